//! Tests the diagram of figures: its direction, filters, key and bands, and histories on it.

use bivalent::draw::{
    DiagramPicture, EventCache, PictureOptions, Point, Primitive, Rect, ShapeRole, draw_history,
    draw_history_board, draw_run,
};
use bivalent::export::Film;
use bivalent::history::lab::HistoryEditor;
use bivalent::session::{Document, open};
use bivalent::wire::link::block::Block;
use bivalent::wire::link::figure::{Figure, TimeDirection};
use bivalent::wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent::wire::{ColourTheme, EventView, FileContent, HistoryView, RunView};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_testing::sample;

const COMPRESSED_LENGTH: f64 = 2400.0;
const RUNS: &str = include_str!("../diagram-runs.txt");
/// A later proposer adopts the earlier value.
const PAXOS: &str = "#v1/paxos?schedule=async&proposers=0&learn=off&do=ask.0.propose.1;next.0-1;next.0-2;next.0-3;\
    next.0-6;next.1-1;next.2-1;next.0-9;ask.4.propose.2;next.4-3;next.4-4;next.4-5;next.2-3;next.3-1;next.4-6;\
    next.0-7;next.0-8;next.4-9;next.4-10;next.4-11&at=20&fig-values=1:X,2:Y&fig-view=diagram";
/// A read returns the new value, and a later read the old one.
const QUORUM: &str = "#v1/register?n=6&copies=3&operations=0&schedule=async&bug=no-write-back&do=ask.3.write;\
    next.3-1;next.3-2;next.0-1;next.1-1;next.3-4;ask.4.read;next.4-1;next.4-2;next.0-3;next.1-2;ask.5.read;\
    next.5-2;next.5-3;next.1-3;next.2-1&at=16&fig-values=4:1&fig-view=diagram";
const HISTORY: &str =
    "#v1/history?ops=0.w1.4-46;1.w2.16-34;2.r0.0-14;2.r2.20-35;1.c1-3.50-76;2.r1.42-56;0.r3.64-86";

pub fn load(link: &str, language: Language) -> (RunView, Vec<EventView>) {
    let mut run = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    let target = run.view(language).target;
    run.seek(target);
    (run.view(language), run.events(0, target + 1, language).events)
}

pub fn draw((view, events): &(RunView, Vec<EventView>), width: f64) -> DiagramPicture {
    let (figure, events) =
        (Figure::of_link(&view.link), events.iter().cloned().collect::<EventCache>());
    let options = PictureOptions::new(&figure, width, English);
    draw_run(view, &events, &PictureOptions { bands: &view.notes, ..options })
}

fn history(link: &str) -> HistoryView {
    let fragment = LinkFragment::read(link).expect("a link");
    HistoryEditor::of_fragment(&fragment).expect("a history").view(English)
}

/// Returns the lines of text, each with its position along time and across the lines.
fn texts(picture: &DiagramPicture) -> Vec<(String, Point)> {
    let texts = picture.at_step(u32::MAX).into_iter().filter_map(|shape| match shape.form {
        Primitive::Text { text, at, .. } => Some((text, at.turned(picture.time))),
        _ => None,
    });
    texts.collect()
}

/// Counts the occurrences of a text, however it is wrapped.
pub fn count(picture: &DiagramPicture, text: &str) -> usize {
    let all: String = texts(picture).into_iter().map(|it| it.0).collect();
    all.replace(' ', "").matches(&text.replace(' ', "")).count()
}

fn time_of(picture: &DiagramPicture, text: &str) -> f64 {
    texts(picture).iter().find(|it| it.0 == text).unwrap_or_else(|| panic!("no {text}")).1.x
}

/// Describes the words that are dropped, cut or covered.
pub fn word_faults(picture: &DiagramPicture, link: &str) -> Vec<String> {
    let mut faults = Vec::new();
    // A run of many screens is compressed, and its labels give way to symbols.
    let is_compressed = picture.time.is_down() && picture.plan.length > COMPRESSED_LENGTH;
    if !is_compressed && !picture.dropped_words.is_empty() {
        faults.push(format!("{link}: no room for {:?}", picture.dropped_words));
    }
    let (all, areas) = (Rect::from_size(picture.size), &picture.word_areas);
    for (nth, area) in areas.iter().enumerate() {
        if !all.contains(area) || areas[..nth].iter().any(|it| it.intersects(area)) {
            faults.push(format!("{link}: {area:?} is cut or covered"));
        }
    }
    faults
}

fn assert_whole(picture: &DiagramPicture, link: &str) {
    assert_eq!(word_faults(picture, link), Vec::<String>::new());
}

#[test]
fn no_word_is_dropped_cut_or_covered_at_either_width() {
    let mut faults = Vec::new();
    for (link, language) in sample(RUNS.lines().zip([English, Chinese].into_iter().cycle())) {
        let run = load(link, language);
        for width in [360.0, 700.0] {
            faults.extend(word_faults(&draw(&run, width), &format!("{link}, width {width}")));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    let squeezed = draw(&load(&format!("{PAXOS}&fig-time=across"), English), 240.0);
    assert!(!squeezed.dropped_words.is_empty(), "a dropped label is noticed");
}

#[test]
fn time_runs_down_on_a_phone_or_if_labels_do_not_fit() {
    let time = |link: &str, width| draw(&load(link, English), width).time;
    assert_eq!([700.0, 360.0].map(|width| time(PAXOS, width)), TimeDirection::ALL);
    assert!(time("#v1/paxos?n=5&learn=off&retry=45&spread=0&jitter=0&at=150", 700.0).is_down());
    assert!(time(&format!("{PAXOS}&fig-time=down"), 700.0).is_down());
    assert!(!time(&format!("{PAXOS}&fig-time=across"), 360.0).is_down());
}

#[test]
fn ballots_values_and_results_are_written_in_both_directions() {
    for width in [360.0, 700.0] {
        let paxos = draw(&load(PAXOS, English), width);
        let words = ["promise 1", "vote X in 1", "wants Y", "adopts X", "vote X in 5"];
        assert_eq!(words.map(|it| count(&paxos, it)), [3, 3, 1, 1, 3], "{width}");
        let quorum = draw(&load(QUORUM, English), width);
        assert_eq!(
            ["write 1", "read → 1", "read → 0"].map(|it| count(&quorum, it)),
            [1; 3],
            "{width}"
        );
    }
}

#[test]
fn a_frame_shows_no_result_before_the_operation_returns() {
    let film = Film::record(QUORUM, English).expect("a figure");
    let [before, after] = [15, 16].map(|step| film.frame(step, ColourTheme::Light).svg);
    assert!(before.contains(">read<") && !before.contains(">read → 0<"));
    assert!(!after.contains(">read<") && after.contains(">read → 0<"));
}

#[test]
fn filters_hide_arrows_and_lines_but_keep_the_causal_order() {
    let picture =
        draw(&load(&format!("{PAXOS}&fig-hide=prepare,promise,accept,p1"), English), 700.0);
    assert!(picture.shapes.iter().all(|shape| shape.role != ShapeRole::Head));
    assert_eq!(["p0", "p1", "promise 1"].map(|it| count(&picture, it)), [1, 0, 2]);
    assert!(
        ["wants X", "promise 1", "vote X in 1", "promise 5", "vote X in 5"]
            .map(|it| time_of(&picture, it))
            .is_sorted_by(|a, b| a < b)
    );
}

#[test]
fn long_texts_of_arrows_are_whole() {
    let mut run = load("#v1/lamport?n=4&at=40&fig-time=down", English);
    let text = "put report.csv, with fencing token 33";
    for event in &mut run.1 {
        event.labels.iter_mut().for_each(|label| {
            *label = bivalent::wire::EventLabel { process: label.process, ..Default::default() }
        });
        event.received.iter_mut().for_each(|message| message.label.text = Some(text.to_owned()));
    }
    let delivered = run.1.iter().filter(|event| event.received.is_some()).count();
    for width in [360.0, 700.0] {
        let picture = draw(&run, width);
        assert_whole(&picture, text);
        assert!(delivered > 5 && count(&picture, text) == delivered, "{width}: {delivered}");
    }
}

#[test]
fn every_band_has_its_caption_and_starts_after_the_previous_one() {
    let run = load(
        &format!("{PAXOS}&notes=8:Only%20p2%20accepts.;15:It%20tells%20p4.;20:So%20X%20wins."),
        English,
    );
    for width in [360.0, 490.0, 1080.0] {
        let picture = draw(&run, width);
        assert!(run.0.notes.iter().all(|note| count(&picture, &note.text) == 1), "{width}");
        assert!(
            ["a", "vote X in 1", "b", "c"].map(|it| time_of(&picture, it)).is_sorted(),
            "{width}"
        );
    }
}

#[test]
fn linearization_points_lie_on_their_operations_in_a_valid_order() {
    let (view, figure) = (history(HISTORY), Figure::default());
    for width in [360.0, 700.0] {
        let options = PictureOptions::new(&figure, width, English);
        let board = draw_history_board(&view, view.properties.first(), 100, &options);
        let points = board.picture.layers()[2].iter().filter_map(|shape| match shape.form {
            Primitive::Circle(at, _) => Some(at),
            _ => None,
        });
        let points: Vec<Point> = points.collect();
        assert_eq!(points.len(), view.operations.len());
        assert!(points.is_sorted_by_key(|at| at.turned(board.picture.time).x));
        for (index, at) in view.properties[0].order.iter().zip(points) {
            assert!(board.bars[*index as usize].distance_to(at) < 0.1);
        }
        let picture = draw_history(&view, &options);
        assert_whole(&picture, HISTORY);
        assert_eq!(count(&picture, "0 2 1 3"), 1, "the register's values");
        let stale = draw_history(&history(&HISTORY.replace("0.r3", "0.r2")), &options);
        let key = ["linearization point", "Not sequentially consistent, so not linearizable"];
        assert_eq!(key.map(|it| count(&stale, it)), [0, 1]);
    }
}

#[test]
fn names_of_values_reach_sentences_but_never_change_a_verdict() {
    let stale = "#v1/history?ops=0.w1.0-10;1.r0.20-30";
    assert!(
        history(&format!("{stale}&fig-values=1:new")).operations[0].description.contains("new")
    );
    assert_eq!(
        history(&format!("{stale}&fig-values=0:x,1:x")).properties,
        history(stale).properties
    );
    assert!(load(QUORUM, English).1.iter().any(|event| event.text.contains("has read 1")));
}

#[test]
fn strip_has_a_panel_for_each_caption() {
    let film = Film::record(&format!("{PAXOS}&fig-title=%3Cx%3E&notes=8:One;20:Two"), English)
        .expect("a figure");
    let FileContent::Text(svg) = film.panels_file(ColourTheme::Light).content else {
        panic!("not text")
    };
    let counts = [">(a)<", ">(b)<", ">(c)<", ">wants X<", ">wants Y<", "<x>"]
        .map(|it| svg.matches(it).count());
    assert_eq!(counts, [1, 1, 0, 2, 1, 0]);
}

#[test]
fn a_phone_keeps_the_variable_that_changes_at_a_caption() {
    let shows_result = |step: u32| {
        let link = format!("#v1/pbft?jitter=0&at=29&fig-from=27&fig-view=stage&notes={step}:Done");
        let film = Film::record(&link, English).expect("a figure").into_narrow();
        film.frame(0, ColourTheme::Light).svg.contains(">0 (request 1)<")
    };
    // The client accepts its result at step 27.
    assert_eq!([29, 27].map(shows_result), [false, true]);
}

#[test]
fn a_figure_shows_two_pictures_at_both_widths() {
    let cases = [
        (
            "#v1/raft?do=62:split.3-4&at=66&fig-from=64&fig-view=network,logs",
            [">Follower</tspan>", ">Log index<"],
        ),
        (
            "#v1/chord?n=6&do=ask.1.lookup.54&at=3&fig-view=tables,network",
            ["Finger table<", "<circle"],
        ),
        ("#v1/commit?n=3&at=4&fig-view=grid,diagram", [">at p0<", ">in doubt<"]),
    ];
    for (link, texts) in cases {
        let film = Film::record(link, English).expect(link);
        for file in
            [film.poster_file(ColourTheme::Light), film.narrow_poster_file(ColourTheme::Light)]
        {
            let FileContent::Text(svg) = file.content else { panic!("not text") };
            assert_eq!(texts.map(|text| svg.contains(text)), [true; 2], "{link}");
        }
    }
    assert!(Film::record("#v1/paxos?at=4&fig-view=network,tables", English).is_err());
    assert!(Film::record(&format!("{HISTORY}&fig-view=history,logs"), English).is_err());
}

#[test]
fn two_views_survive_a_block_and_a_link() {
    let link = |views: &str| {
        let block = Block::parse(&format!("#v1/raft\nview: {views}"), English);
        block.ok().map(|(block, _)| block.link())
    };
    for views in ["network, logs", "Network，Log", "stage + logs"] {
        assert_eq!(link(views).as_deref(), Some("#v1/raft?fig-view=stage,logs"), "{views}");
    }
    for views in ["logs, log", "network,", "network, logs, diagram"] {
        assert_eq!(link(views), None, "{views}");
    }
}

#[test]
fn value_of_a_replica_is_interrupted_while_it_is_down() {
    let link = "#v1/register?n=3&operations=0&do=crash.2;ask.0.write;12:recover.2&at=12";
    let picture = draw(&load(link, English), 700.0);
    let line = picture.shapes.iter().find_map(|shape| match (shape.role, &shape.form) {
        (ShapeRole::ProcessDown, Primitive::Line(from, to)) => Some((*from, *to)),
        _ => None,
    });
    let (crash, restart) = line.expect("p2 is down");

    let is_covered = |x: f64| {
        picture.shapes.iter().any(|shape| match (shape.role, &shape.form) {
            (ShapeRole::ValueLine(_), Primitive::Box(corner, size)) => {
                let area = Rect::from_size(*size).translated_by(*corner);
                area.distance_to(Point::new(x, crash.y)) == 0.0
            }
            _ => false,
        })
    };
    let places = [crash.x - 2.0, f64::midpoint(crash.x, restart.x), restart.x + 2.0];
    assert_eq!(places.map(is_covered), [true, false, true]);
}

#[test]
fn timeout_that_causes_a_violation_is_drawn_with_the_late_messages() {
    let run = load("#v1/commit?n=3&bug=silence-is-yes&do=fire.0-1&at=1", English);
    for width in [360.0, 700.0] {
        let picture = draw(&run, width);
        assert_eq!(["timeout", "commits", "Prepare"].map(|text| count(&picture, text)), [1; 3]);
        assert_eq!(
            picture.messages,
            [
                "p0 to p1, not delivered: prepare",
                "p0 to p2, not delivered: prepare",
                "p0 to p1, not delivered: commit",
                "p0 to p2, not delivered: commit",
            ]
        );
    }
}

fn poster(film: &Film) -> String {
    let FileContent::Text(svg) = film.poster_file(ColourTheme::Light).content else {
        panic!("a poster is text")
    };
    svg
}

fn film_of_trace(statements: &str) -> Film {
    let trace = Document::import(&format!("sequenceDiagram\n{statements}")).expect("a trace");
    Film::record(&trace.link(LinkEncoding::Readable), English).expect("a figure")
}

#[test]
fn untitled_trace_shows_only_its_diagram_and_describes_its_messages() {
    let film = film_of_trace("A->>B: a < b; B-xA: pong");
    assert_eq!(film.description, "Sequence diagram. Messages: A to B: a < b; B to A, lost: pong.");
    assert!(!poster(&film).contains("Sequence diagram</text>"));

    let has_caption = |text| poster(&film_of_trace(text)).contains("from A.</text>");
    assert_eq!(["A->>B: hi", "title Hello\nA->>B: hi"].map(has_caption), [false, true]);

    let long = film_of_trace(&"A->>B: hi;".repeat(33));
    assert!(long.description.ends_with("A to B: hi; and 3 more."), "{}", long.description);
}

#[test]
fn poster_of_an_outcome_counts_the_messages_in_flight() {
    let link = "#v1/pbft?n=6&clients=2&do=turn.0.equivocate;turn.0-1.collude&fig-view=network";
    let has_count = |step: u32| {
        let film = Film::record(&format!("{link}&at={step}"), English).expect("a figure");
        poster(&film).contains(" messages in flight<")
    };
    let outcome = load(&format!("{link}&at=3"), English).0.outcome.expect("a violation").step;
    assert_eq!([outcome - 1, outcome].map(has_count), [false, true]);
}
