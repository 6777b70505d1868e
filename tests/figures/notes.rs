//! Tests the notes that point at events of a diagram: the cause of a violation, and `point at`.

use super::choice::{link_of, poster};
use super::story::scenarios;
use bivalent::draw::{EventCache, PictureOptions, Primitive, draw_run};
use bivalent::export::{Extent, Film, outgoing_link, resolve_block};
use bivalent::session::open;
use bivalent::wire::ColourTheme;
use bivalent::wire::link::block::Block;
use bivalent::wire::link::figure::Figure;
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::sample;

const RUN: &str = "#v1/commit?n=3&at=8";

fn resolve(lines: &str) -> Block {
    let text = format!("{RUN}\n{lines}");
    resolve_block(&text, English, &|_| Ok(String::new())).expect("a valid block").block
}

#[test]
fn every_note_of_a_scenario_is_drawn_in_an_article_and_on_a_phone() {
    let mut missing = Vec::new();
    for (name, scenario) in sample(scenarios()) {
        let Ok(mut run) = open(&scenario.link) else { continue };
        let script = run.view(English).script;
        if script.points.is_empty() || script.length > 100 {
            continue;
        }

        run.seek(script.length);
        for (language, width) in [(English, 700.0), (English, 360.0), (Chinese, 360.0)] {
            let view = run.view(language);
            let events: EventCache =
                run.events(0, view.step + 1, language).events.into_iter().collect();
            let figure = Figure::default();
            let picture = draw_run(&view, &events, &PictureOptions::new(&figure, width, language));

            let texts = picture.shapes.iter().filter_map(|shape| match &shape.form {
                Primitive::Text { text, .. } => Some(text.replace(' ', "")),
                _ => None,
            });
            let drawn: String = texts.collect();
            // If the first state violates a property, no event is to blame.
            for note in view.script.points.iter().filter(|note| note.step > 0) {
                if !drawn.contains(&note.text.replace(' ', "")) {
                    missing.push(format!("{name} at {width}: {}", note.text));
                }
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn cause_appears_with_the_violation() {
    let film = Film::record(&link_of("paxos/ignore-promise"), English).expect("a figure");
    let has_cause =
        |frame: usize| film.frame(frame, ColourTheme::Light).svg.contains(">p2 broke its promise<");
    let last = film.frame_count() - 1;
    assert_eq!([last - 1, last].map(has_cause), [false, true]);
}

#[test]
fn authors_note_replaces_the_cause_and_stays_text() {
    let svg = poster(&format!("{}&fig-point=6:%3Cb%3E", link_of("paxos/ignore-promise")));
    assert!(svg.contains(">&lt;b&gt;<") && !svg.contains(">p2 broke its promise<"));
}

#[test]
fn block_points_at_a_step_by_its_number_or_its_words() {
    let block = resolve("point at 1: One\npoint at p2 receives Prepare: Two\nPoint at end: Last");
    let points: Vec<_> = block.figure.points.iter().map(|it| (it.step, &*it.text)).collect();
    assert_eq!(points, [(1, "One"), (2, "Two"), (8, "Last")]);
    assert_eq!(Block::parse(&block.to_string(), English).expect("it is valid").0, block);

    let svg = poster(&block.link());
    assert!(points.iter().all(|(_, text)| svg.contains(&format!(">{text}<"))));
}

#[test]
fn invalid_note_is_an_error_at_its_line() {
    let long = format!("point at 2: {}", "x".repeat(61));
    for lines in ["point at: Here", "point at 2", "point at 2:", &long] {
        let error = Block::parse(&format!("{RUN}\n{lines}"), English).expect_err(lines);
        assert!(error.line == 2 && error.message.contains("`point at STEP: TEXT`"), "{error:?}");
    }
}

#[test]
fn published_link_omits_the_notes_that_its_figure_does_not_show() {
    for (setting, has_warning) in [("to: 1", true), ("view: network", true), ("hide: p2", false)] {
        let link = resolve(&format!("{setting}\npoint at 2: SECRET")).link();
        let files = Film::record(&link, English).expect("a figure").files(ColourTheme::Light, None);
        assert!(!format!("{files:?}").contains("SECRET"), "{setting}");
        let warnings = outgoing_link(&link, Extent::Figure).expect("a link").warnings(English);
        assert_eq!(!warnings.is_empty(), has_warning, "{setting}");
    }
}

#[test]
fn note_ends_where_a_reader_changes_the_run() {
    let mut run = open(&format!("{RUN}&fig-point=1:Early;6:Late")).expect("it opens");
    run.seek(2);
    run.act("crash.0").expect("a crash");
    let points = run.view(English).script.points;
    assert_eq!(Vec::from_iter(points.iter().map(|it| &*it.text)), ["Early"]);
}
