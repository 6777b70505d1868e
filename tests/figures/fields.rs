//! Figures: their fields in links, the names of processes, and their recorded frames.

use bivalent::export::Film;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::{Answer, ColourTheme, Command, FileContent, Request, RunView};
use bivalent::words::Language;
use bivalent::worker::Worker;
use std::assert_matches;

const RUN: &str = "#v1/paxos?n=3&do=6:crash.0&at=12";
const FIELDS: &str = "fig-view=diagram&fig-names=Alice,%E5%8C%97%E4%BA%AC&fig-from=2&fig-to=12\
                      &fig-poster=7&fig-pause=3&fig-show=agreement&fig-loop=1&notes=4:Look\
                      &fig-title=A%26B&fig-about=Why&fig-values=1:a%2Cb&fig-hide=chosen&fig-time=down";

pub fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answer = Answer::Nothing;
    worker.handle(Request { id: 0, command, events_from: None }, &mut |it| answer = it.answer);
    answer
}

pub fn open(link: &str) -> (Worker, Answer) {
    let mut worker = Worker::default();
    let answer = ask(&mut worker, Command::Open { link: link.to_owned() });
    (worker, answer)
}

pub fn run(answer: Answer) -> RunView {
    match answer {
        Answer::View(view) => *view,
        other => panic!("{other:?}"),
    }
}

fn film(link: &str) -> Film {
    Film::record(link, Language::English).unwrap_or_else(|error| panic!("{link}: {error}"))
}

#[test]
fn figure_keeps_the_digest_and_survives_interventions_and_storage() {
    // The title and the description belong to the run without the intervention.
    let figure =
        Figure { title: None, about: None, ..Figure::parse(FIELDS).expect("valid fields") };
    let (mut worker, composed) = open(&format!("{RUN}&{FIELDS}"));
    assert_eq!(run(composed).digest, run(open(RUN).1).digest);
    let changed = run(ask(&mut worker, Command::Act { act: "crash.1".to_owned() }));
    assert_eq!(Figure::of_link(&changed.link), figure);
    let Answer::Saved(saved) = ask(&mut worker, Command::Save) else { panic!("not saved") };
    assert_eq!(run(ask(&mut worker, Command::Restore { saved })).link, changed.link);

    let mut session = bivalent::session::open(&changed.link).expect("it opens");
    let text = bivalent::session::json(&mut session, Language::English);
    assert_eq!(Figure::of_link(&run(ask(&mut worker, Command::Import { text })).link), figure);
}

#[test]
fn set_command_stores_a_figure_in_every_kind_of_link() {
    for link in [RUN, "#v1/pastry?nodes=16", "#v1/history?name=stale-read"] {
        let (mut worker, _) = open(link);
        let parameter = Figure::PARAMETER.to_owned();
        ask(&mut worker, Command::Set { parameter, value: FIELDS.to_owned() });
        for packed in [false, true] {
            let Answer::Link(link) = ask(&mut worker, Command::Link { packed }) else { panic!() };
            let reopened = ask(&mut open(&link).0, Command::Link { packed });
            assert_eq!(reopened, Answer::Link(link.clone()));
            assert_eq!(Ok(Figure::of_link(&link)), Figure::parse(FIELDS), "{link}");
        }
    }
}

#[test]
fn names_replace_numbers_in_every_text_but_not_in_conditions() {
    for (protocol, at) in [("paxos", 30), ("raft", 60), ("lamport", 12), ("mutex", 12)] {
        let link = format!("#v1/{protocol}?n=3&do=9:crash.0&at={at}&fig-names=Ann,Bo,Cy");
        let (mut worker, view) = open(&link);
        let view = run(view);
        let events = ask(&mut worker, Command::Events { from: 0, to: at });
        let texts =
            format!("{:?} {:?} {:?} {events:?}", view.processes, view.properties, view.messages);
        assert!(texts.contains("Ann crashes"), "{texts}");
        let words: Vec<&str> = texts.split(|c: char| !c.is_alphanumeric()).collect();
        assert!(!words.iter().any(|word| ["p0", "p1", "p2"].contains(word)), "{texts}");
        let judged = ask(&mut worker, Command::Judge { conditions: vec!["p0 is crashed".into()] });
        assert_matches!(&judged, Answer::Judged(results) if results[0].met);
    }
    let mut text = "p0, p1 and p10 step1 p1x p2。p0".to_owned();
    Figure::parse("fig-names=p1,p2").expect("valid names").rename("p", &mut text);
    assert_eq!(text, "p1, p2 and p10 step1 p1x p2。p1");
    let mut text = "p0 发给 p1 和 p0 的消息".to_owned();
    Figure::parse("fig-names=北京,Bo").expect("valid names").rename("p", &mut text);
    assert_eq!(text, "北京发给 Bo 和北京的消息");
}

#[test]
fn errors_name_the_field_and_what_it_accepts() {
    for (fields, expected) in [
        ("fig-view=movie", "`fig-view` must be network, diagram"),
        ("fig-names=Abcdefghijklmnopqrstuvwxy", "at most 24 characters"),
        ("fig-values=X", "such as 1:X,2:Y"),
        ("fig-time=up", "across or down"),
        ("fig-from=-1", "a step from 0"),
        ("fig-pause=61", "0 to 60 seconds"),
        ("fig-colour=red", "must be view, names"),
        ("fig-view=logs", "the view `logs` is not available"),
        ("fig-from=9&fig-to=3", "starts at step 9 but ends at step 3"),
        ("fig-show=luck", "there is no property `luck`; there are: "),
    ] {
        let error = Film::record(&format!("{RUN}&{fields}"), Language::English).err();
        assert!(error.as_ref().is_some_and(|it| it.to_string().contains(expected)), "{error:?}");
    }
    let long = Film::record("#v1/raft?n=3&fig-from=0&fig-to=1001", Language::English).err();
    assert!(long.is_some_and(|error| error.to_string().contains("at most 1000 steps")));
}

#[test]
fn frames_follow_the_range_the_poster_and_the_captions() {
    let film = film(&format!("{RUN}&{FIELDS}"));
    let frames: Vec<_> =
        (0..film.frame_count()).map(|i| film.frame(i, ColourTheme::Light)).collect();
    assert_eq!((frames[0].step, frames[film.poster].step, frames.len()), (2, 7, 11));
    assert_ne!(frames[1].caption, "Look");
    assert!(frames[2..].iter().all(|frame| frame.caption == "Look"));
    assert!(frames[2].duration > 3000 && frames[3].duration < 3000);
    let poster = &frames[film.poster].svg;
    assert!(poster.contains(">北京<") && poster.contains(">Agreement<"), "{poster}");
    assert!(!poster.contains("validity"));
    assert!(film.description.ends_with("Look. agreement: holds."), "{}", film.description);
}

#[test]
fn every_view_has_different_frames_that_need_no_css() {
    for link in [
        "#v1/paxos?n=3",
        "#v1/lamport?n=3&name=happened-before",
        "#v1/raft?n=3&at=60",
        "#v1/paxos?n=3&jitter=0&name=undecided&at=8",
        "#v1/register?fig-view=history&at=40",
        "#v1/own?fig-view=code&at=10",
        "#v1/history?name=stale-read",
        "#v1/pastry?nodes=64&do=route.3.9f2c",
    ] {
        let film = film(link);
        assert_eq!(film.poster + 1, film.frame_count(), "{link}: the poster shows the end");
        let [start, end] = [0, film.poster].map(|index| film.frame(index, ColourTheme::Dark).svg);
        assert_ne!(start, end, "{link}");
        assert!(!end.contains("var(") && !end.contains("class="), "{link}: {end}");
    }
}

#[test]
fn names_and_captions_never_become_markup() {
    for view in ["stage", "diagram"] {
        let markup = "%3C%2Fscript%3E%3Cx%3E";
        let film = film(&format!("{RUN}&fig-view={view}&fig-names={markup}&notes=3:{markup}"));
        for file in [film.poster_file(ColourTheme::Light), film.player_file()] {
            let FileContent::Text(text) = file.content else { panic!("not text") };
            assert!(!text.contains("<x>") && text.contains("&lt;x&gt;"), "{}", file.name);
        }
    }
}

#[test]
fn the_quorums_figure_has_the_sizes_of_its_run() {
    let film = film("#v1/pbft?n=8&fig-view=quorums&at=2");
    let svg = film.frame(film.poster, ColourTheme::Light).svg;
    assert_eq!(svg.matches("<circle").count(), 5, "five of seven replicas are correct: {svg}");
    assert!(!svg.contains(">p0<"), "the replicas are not those of the run: {svg}");
    assert!(svg.contains(">5<") && svg.contains("n − 3f") && !svg.contains("var("), "{svg}");
}
