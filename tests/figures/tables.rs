//! Tests that the story of a Paxos table tells only what its author wrote.

use bivalent::export::Film;
use bivalent::session::{Document, Session, open};
use bivalent::wire::link::fragment::LinkEncoding;
use bivalent::wire::{ColourTheme, Story};
use bivalent::words::Language::{Chinese, English};

const PROMISES: &str = "X: p2 p4 / Y: p2 p4 / Z: p4 p2 (rejected)";

/// Tables, each with the end of its title and the start of its last caption.
const TABLES: [(&str, &str, &str); 7] = [
    (PROMISES, "Paxos: no value is chosen yet", "No value is chosen yet."),
    (
        "S1: p10 a10X p12 / S2: p10 p11 a11Y / S3: p11 p12",
        "Paxos: no value is chosen yet",
        "No value is chosen yet. X or Y can still be chosen.",
    ),
    ("A: p1 a1X / B: p1 a1X / C:", "Paxos: X is chosen", "X is chosen."),
    ("A: p1 a1X dX / B: p1 a1X dX / C: dX", "Paxos: X is chosen", "X is chosen."),
    ("A: p1 a1X crash / B: p1 / C:", " crashes, and no value is chosen yet", "A crashes. No value"),
    ("A: p1 a1X crash / B: p1 a1X crash / C:", "A and B crash, and X is chosen", "A crashes."),
    (
        "bug: no-raise / A: p1 p100 / B: p1 p100 a100b a1a (rejected) / C: a100b a1a",
        "): b is chosen",
        "b is chosen. A majority (B and C) accepted b in ballot 100",
    ),
];

fn link(table: &str) -> String {
    Document::import(&table.replace(" / ", "\n")).expect(table).link(LinkEncoding::Readable)
}

fn run(table: &str) -> Box<Session> {
    let mut run = open(&link(table)).expect(table);
    let end = run.view(English).target;
    run.seek(end);
    run
}

fn story(run: &Session) -> Story {
    bivalent_session::story(run.link().scenario, None, English).expect("a story")
}

#[test]
fn a_tables_story_ends_with_what_is_chosen_at_its_last_entry() {
    for (table, title, caption) in TABLES {
        let run = run(table);
        let told = story(&run);
        assert!(told.title.ends_with(title), "{table}: {}", told.title);
        assert_eq!((told.end, &told.forecast), (run.current_step(), &None), "{table}");

        let last = told.captions.last().expect(table);
        assert!(last.step == told.end && last.text.starts_with(caption), "{table}: {last:?}");
        assert!(told.captions.iter().all(|it| !it.text.contains("asked")), "{:?}", told.captions);
    }
}

#[test]
fn a_table_is_never_blocked_or_stuck() {
    for (table, ..) in TABLES {
        let mut run = run(table);
        for language in [English, Chinese] {
            let view = run.view_so_far(language);
            assert!(view.outcome.is_none() && view.conclusion.is_some(), "{table}");
            assert!(view.properties.iter().all(|property| !property.is_stuck), "{table}");
        }
    }
}

#[test]
fn a_table_shows_termination_only_if_its_author_asks() {
    let has_termination = |fields: &str| {
        let film = Film::record(&(link(PROMISES) + fields), English).expect("a figure");
        film.frame(usize::MAX, ColourTheme::Light).svg.contains("Termination")
    };
    assert_eq!(["", "&fig-show=termination"].map(has_termination), [false, true]);
}

#[test]
fn a_move_after_a_table_has_an_outcome() {
    let mut run = run(TABLES[2].0);
    run.act("crash.2").expect("a crash");
    assert!(run.view(English).outcome.is_some());
}
