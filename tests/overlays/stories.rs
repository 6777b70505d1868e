//! Tests that the words about a move in an overlay agree with its pictures, and fit a phone.

use crate::figures::fields::ask;
use crate::simulator::actions::{button, gesture, opening, play};
use bivalent::export::Film;
use bivalent::session::{Session, open};
use bivalent::wire::{Answer, ColourTheme, Command, RunView, Story, VerdictStatus};
use bivalent::words::Language::{Chinese, English};
use bivalent::worker::Worker;
use bivalent_testing::sample_size;
use bivalent_wire::Outcome;
use bivalent_wire::property::is_assumption;

const OVERLAYS: [&str; 4] = ["pastry", "chord", "one-hop", "kademlia"];

/// The letters that fit a line of a result on a phone, and the number of such lines.
const PHONE_COLUMNS: usize = 42;
const MAX_LINES: usize = 6;

fn at_rest(protocol: &str) -> Box<Session> {
    let mut session = opening(protocol);
    session.seek(5000);
    session
}

fn story(link: &str) -> Story {
    match ask(&mut Worker::default(), Command::Story { link: link.to_owned(), end: None }) {
        Answer::Story(story) => *story,
        other => panic!("{link}: {other:?}"),
    }
}

/// Returns the content of each `text` element of a drawing.
fn texts(svg: &str) -> Vec<String> {
    let content = |element: &str| {
        let (inner, _) = element.split_once("</text>")?;
        Some(inner.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect())
    };
    svg.split("<text").skip(1).filter_map(content).collect()
}

/// Returns the words of a sentence that name a node or a key.
fn identifiers(text: &str) -> impl Iterator<Item = &str> {
    let is_identifier = |word: &&str| word.trim_start_matches('N').parse::<u32>().is_ok();
    text.split(|c: char| !c.is_ascii_alphanumeric()).filter(is_identifier)
}

#[test]
fn poster_of_every_button_shows_what_its_title_names() {
    for protocol in OVERLAYS {
        let mut session = at_rest(protocol);
        let rest = session.current_step();

        for offered in session.view(English).screen.buttons {
            play(&mut session, &button(&offered.name));
            let link = session.link().write();
            let Story { title, poster, end, .. } = story(&link);
            let place = format!("{link}\n{title}");
            assert!(poster == end && identifiers(&title).next().is_some(), "{place}");

            let space = session.view(English).overlay.expect("an overlay");
            let key = space.lookup.as_ref().map(|it| space.format.write(it.key)).expect(&place);
            let speaks_of_lookup = title.contains("lookup");
            assert_eq!(space.shown_lookup().is_some(), speaks_of_lookup, "{place}");
            assert!(!space.shown_route().is_empty(), "{place}");

            let wide = Film::record(&link, English).expect(&link);
            let poster_of = |film: &Film| texts(&film.frame(film.poster, ColourTheme::Light).svg);
            for shown in [poster_of(&wide), poster_of(&wide.into_narrow())] {
                // A label is a whole text, so the title and the caption do not count.
                for name in identifiers(&title).chain(speaks_of_lookup.then_some(&*key)) {
                    assert!(shown.iter().any(|text| text == name), "{place}\n{name}: {shown:?}");
                }

                if let Some(repair) = space.shown_repair() {
                    let is_listed = repair.changes.iter().any(|it| shown.contains(&it.text));
                    assert!(is_listed, "{place}\n{shown:?}");
                }
            }

            session.undo();
            session.seek(rest);
        }
    }
}

#[test]
fn lookup_and_repair_each_have_a_stop() {
    for (protocol, name, [first, second]) in [
        ("chord", "crash-hop", ["The lookup finds N56.", "every successor list is right again"]),
        ("pastry", "crash-hop", ["The lookup finds 2331.", "every leaf set is right again"]),
        ("one-hop", "crash-leader", ["The lookup finds N54.", "table is right again"]),
        ("chord", "add-node", ["Every successor list is right again.", " finds N26."]),
    ] {
        let mut session = at_rest(protocol);
        play(&mut session, &button(name));
        let stops = story(&session.link().write()).stops;

        let position = |words| stops.iter().position(|stop| stop.caption.contains(words));
        assert!(position(first).is_some() && position(first) < position(second), "{stops:?}");

        for stop in &stops {
            session.seek(stop.step);
            let space = session.view_without_outcome(English).overlay.expect("an overlay");
            let has_route = space.shown_lookup().is_some() && !space.route.is_empty();
            assert!(has_route || !stop.caption.contains(" finds "), "{stop:?}");
            assert!(space.repair.is_some() || !stop.caption.starts_with("Every"), "{stop:?}");
        }
    }
}

#[test]
fn sentence_names_the_new_owner_of_the_key() {
    for (protocol, crash, words) in [
        ("pastry", "crash.9", "2320 now owns the key in place of 2331."),
        ("chord", "crash.9", "N1 now owns the key in place of N56."),
        ("one-hop", "crash.9", "N54 now owns the key in place of N49."),
        ("kademlia", "crash.3", "0101 now owns the key in place of 0100."),
    ] {
        let mut session = at_rest(protocol);
        let reason = play(&mut session, &gesture(crash)).reason;
        assert!(reason.contains(words), "{reason}");

        let Outcome { headline, reason, .. } = session.outcome(Chinese).expect("an outcome");
        assert!(!headline.contains("仍然") && reason.contains("已接替"), "{headline}{reason}");
    }
}

#[test]
fn value_is_stored_read_and_lost() {
    for overlay in ["chord?base=16", "one-hop?base=16", "pastry?b=4", "kademlia?base=16&k=1"] {
        let mut session = open(&format!("#v1/{overlay}&bits=8&ids=10,40,80,c0")).expect(overlay);
        for (act, words, has_tick) in [
            ("ask.0.get.40", "no value", true),
            ("ask.0.put.40", "The put stores the value at 40.", true),
            ("ask.2.get.40", "The get reads the value from 40.", true),
            ("ask.1.get.40", "The get reads the value from 40.", true),
            ("crash.1", "", true),
            ("ask.2.get.40", "the value is lost.", false),
        ] {
            let Outcome { headline, is_unproved, .. } = play(&mut session, &gesture(act));
            assert!(headline.contains(words), "{overlay} {act}: {headline}");
            assert_eq!(is_unproved, !has_tick, "{overlay} {act}: {headline}");
            session.step(1000);
        }
    }
}

#[test]
fn put_names_every_replica() {
    let mut session = open("#v1/kademlia?ids=0001,0100,1000,1110").expect("it opens");
    let outcome = play(&mut session, &gesture("ask.0.put.1011"));
    assert_eq!(outcome.headline, "The put stores the value at 1000 and 1110.");
}

#[test]
fn result_tells_of_the_crash_that_breaks_kademlias_assumption() {
    let mut session = at_rest("kademlia");
    for (crash, is_told) in [("crash.7", false), ("crash.2", true), ("crash.10", false)] {
        let reason = play(&mut session, &gesture(crash)).reason;
        assert_eq!(reason.contains("reached k = 2"), is_told, "{reason}");
    }
}

fn breaks_assumption(view: &RunView) -> bool {
    let is_broken = |status| matches!(status, VerdictStatus::Violated | VerdictStatus::Impossible);
    view.properties.iter().any(|it| is_assumption(&it.name) && is_broken(it.verdict))
}

#[test]
fn crash_during_the_opening_join_breaks_no_assumption() {
    let mut session = opening("one-hop");
    for step in (0..42).step_by(sample_size(12, 1)) {
        session.seek(step);
        let p = step % 11;
        let outcome = play(&mut session, &gesture(&format!("crash.{p}")));

        let view = session.view(English);
        assert!(!breaks_assumption(&view), "{}", outcome.link);
        assert_eq!(view.overlay.and_then(|it| it.spread).map(|it| it.subject), Some(p));
        session.undo();
    }

    // A new run begins with that join again.
    session.seek(42);
    play(&mut session, &gesture("lag.4.4000"));
    play(&mut session, &gesture("crash.2"));
    let view = session.view(English);
    assert!(view.screen.run_number == 2 && !breaks_assumption(&view), "{}", view.link);
}

#[test]
fn added_node_is_a_member_in_the_next_run() {
    for (protocol, addition) in [
        ("pastry", button("add-node")),
        ("chord", button("add-node")),
        ("one-hop", gesture("add-node=30")),
        ("kademlia", button("add-node")),
    ] {
        let mut session = at_rest(protocol);
        play(&mut session, &addition);
        let names = |view: RunView| Vec::from_iter(view.processes.into_iter().map(|it| it.name));
        let before = names(session.view(English));

        // A lookup of the node that is cut off goes wrong, so the next fault starts a new run.
        play(&mut session, &gesture(&format!("split.{}", before.len() - 1)));
        play(&mut session, &gesture("crash.2"));
        let view = session.view(English);
        assert_eq!(view.screen.run_number, 2, "{}", view.link);

        let space = view.overlay.as_ref().expect("an overlay");
        assert!(space.nodes.iter().all(|node| node.is_member), "{}", view.link);
        let mut reopened = open(&view.link).expect("it opens");
        reopened.seek(session.current_step());
        assert_eq!(reopened.digest(), session.digest(), "{}", view.link);
        assert_eq!(names(view), before);
    }
}

#[test]
fn node_that_was_only_cut_off_is_back() {
    let mut session = at_rest("one-hop");
    let title = |session: &mut Session| {
        session.view(English).overlay.and_then(|it| it.spread).expect("an event").title
    };
    assert_eq!(title(&mut session), "N59 joined");

    play(&mut session, &gesture("split.7"));
    play(&mut session, &gesture("join"));
    assert_eq!(title(&mut session), "N38 is back");
}

#[test]
fn crosses_of_timeouts_end_with_the_next_move() {
    let mut session = at_rest("chord");
    for p in [6, 2] {
        play(&mut session, &gesture(&format!("crash.{p}")));
        let losses = session.view(English).losses;
        assert!(!losses.is_empty() && losses.iter().all(|loss| loss.to == p), "{losses:?}");
    }
}

/// Counts the lines of a text on a phone. A Chinese character is as wide as two letters.
fn lines_on_phone(text: &str) -> usize {
    let (mut lines, mut used) = (1, 0);
    for word in text.split_inclusive(|c: char| c == ' ' || !c.is_ascii()) {
        let width =
            |text: &str| text.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum::<usize>();
        if used + width(word.trim_end()) > PHONE_COLUMNS {
            (lines, used) = (lines + 1, 0);
        }
        used += width(word);
    }
    lines
}

#[test]
#[ignore = "more"]
fn result_takes_at_most_six_lines_on_a_phone() {
    let mut too_long = Vec::new();
    for protocol in OVERLAYS {
        let view = opening(protocol).view(English);
        let (count, lag) = (view.processes.len(), view.edge_lag);

        for p in (1..count).step_by(sample_size(5, 1)) {
            let half: Vec<String> = (p..p + count / 2).map(|q| (q % count).to_string()).collect();
            let (split, other) = (format!("split.{}", half.join("-")), (p + 3) % count);
            for moves in [
                [format!("crash.{p}"), format!("crash.{}", p - 1), split.clone()],
                [split.clone(), "join".to_owned(), format!("lag.{p}.{lag}")],
                [format!("split.{p}"), format!("crash.{other}"), format!("lag.{p}.{lag}")],
            ] {
                let mut session = at_rest(protocol);
                for act in moves {
                    play(&mut session, &gesture(&act));
                    for language in [English, Chinese] {
                        let outcome = session.outcome(language).expect("an outcome");
                        let text = outcome.text(language);
                        if lines_on_phone(&text) > MAX_LINES {
                            too_long.push(format!("{}\n{text}", outcome.link));
                        }
                    }
                }
            }
        }
    }
    assert!(too_long.is_empty(), "{}", too_long.join("\n"));
}
