//! Tests that a still picture is the frame that its author saw in *Free play*.

use crate::simulator::actions::{button, opening, play};
use bivalent::draw::{
    ArrowEnd, Camera, DiagramPlan, EventCache, LayoutCache, PictureOptions, PlanOptions, RunExtent,
    Size, Timestamps, draw_run,
};
use bivalent::export::{Film, figure_warnings};
use bivalent::protocols::AnyProtocol;
use bivalent::session::{Session, open};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{ColourTheme, DiagramAxis, Move, RunView, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_testing::sample;
use std::collections::BTreeSet;

const WIDTH: f64 = 700.0;

/// A partition, its healing and a crash. The healing overwrites command 901.
const THREE_MOVES: &str = "#v1/raft?name=opening&do=32:split.3;ask.3.command.901;\
    56:ask.0.command.902;104:join;ask.0.command.903;170:crash.0&at=190";

/// Returns the messages in transit, except minor ones such as acknowledgements, which a figure may omit.
fn in_flight(plan: &DiagramPlan) -> BTreeSet<&str> {
    let major = plan.arrows.iter().filter(|arrow| !arrow.is_minor);
    let arrows = major.filter(|arrow| matches!(arrow.end, ArrowEnd::InTransit(_)));
    arrows.map(|arrow| arrow.id.as_str()).collect()
}

/// Returns the plan of the diagram in *Free play*, and that of a figure's.
fn diagram_plans(session: &mut Session, view: &RunView) -> (DiagramPlan, DiagramPlan) {
    let view = &RunView { steps: view.step, ..view.clone() };
    let events: EventCache = session.events(0, view.step + 1, English).events.into_iter().collect();
    let rows = view.processes.len();
    let size = Size::new(WIDTH, 400.0);
    let camera = Camera::new(DiagramAxis::Causal, size, rows, RunExtent::default());
    let clocks = Timestamps::new(&events, rows, view.clocks);
    let options = PlanOptions::new(&camera, &clocks, English);
    let on_screen = LayoutCache::new(view, &events).planned(view, &events, options).plan;

    let figure = Figure::of_link(&view.link);
    (on_screen, draw_run(view, &events, &PictureOptions::new(&figure, WIDTH, English)).plan)
}

/// Compares the session's current step with the still picture of its link.
fn assert_still_is_frame(session: &mut Session) {
    let seen = session.view(English);
    let link = &seen.link;
    let film = Film::record(link, English).expect(link);
    let step = film.frame(film.poster, ColourTheme::Light).step;

    let mut reopened = open(link).expect(link);
    reopened.seek(step);
    let still = reopened.view(English);
    let shows_violation = still.properties.iter().any(|it| it.verdict == VerdictStatus::Violated);
    if step < seen.step && shows_violation {
        return;
    }

    assert_eq!(step, seen.step, "{link}");
    assert_eq!(still.messages, seen.messages, "{link}");
    assert_eq!(still.processes, seen.processes, "{link}");
    assert_eq!(still.log, seen.log, "{link}");

    if seen.screen.pictures.contains(&ViewKind::Diagram) {
        let (on_screen, in_figure) = diagram_plans(session, &seen);
        assert_eq!(in_flight(&in_figure), in_flight(&on_screen), "{link}");
    }
}

/// Checks an algorithm's opening, each of its buttons, and the repair that the result offers.
fn assert_stills_are_frames(protocol: &str) {
    let mut scenarios = AnyProtocol::ALL.iter().filter_map(|it| Some(it.opening()?.scenario));
    let rest = scenarios.find(|scenario| scenario.protocol == protocol).expect(protocol).at;
    let at_rest = || {
        let mut session = opening(protocol);
        session.seek(rest);
        session
    };
    let mut session = at_rest();
    assert_still_is_frame(&mut session);

    for offered in session.view(English).screen.buttons {
        let mut session = at_rest();
        let outcome = play(&mut session, &button(&offered.name));
        assert_still_is_frame(&mut session);

        if outcome.remedy.is_some() {
            play(&mut session, &Move::Remedy);
            assert_still_is_frame(&mut session);
        }
    }
}

#[test]
fn still_of_the_clocks_has_their_messages_in_flight() {
    assert_stills_are_frames("lamport");
}

#[test]
#[ignore = "more"]
fn still_of_raft_shows_the_logs_after_a_repair() {
    assert_stills_are_frames("raft");
}

#[test]
#[ignore = "more"]
fn still_of_every_opening_and_button_is_the_frame_of_free_play() {
    for opening in sample(AnyProtocol::ALL.iter().filter_map(|protocol| protocol.opening())) {
        assert_stills_are_frames(opening.scenario.protocol);
    }
}

#[test]
fn title_names_no_overwritten_entry_that_a_later_move_has_unmarked() {
    let film = Film::record(&format!("{THREE_MOVES}&fig-from=189"), English).expect("it plays");
    assert!(!film.title.contains("overwritten"), "{}", film.title);
}

#[test]
fn log_shows_a_second_commit_at_an_executed_number() {
    let mut session = open(
        "#v1/pbft?n=6&jitter=0&clients=2&requests=2&interval=100&window=200&bug=not-highest-view\
         &do=cut.1-0;cut.2-0;cut.1-2;cut.2-1;cut.3-1;cut.3-2;8:delay.0-1.60;16:split.3;39:join;\
         split.3;87:crash.1;118:join",
    )
    .expect("a run");

    for (step, is_disputed) in [(191, false), (192, true)] {
        session.seek(step);
        let log = session.view(English).log.expect("a log");
        assert_eq!(log.is_disputed(&log.rows[0]), is_disputed, "step {step}");
    }
}

#[test]
fn figure_warns_if_it_leaves_out_the_beginning_unasked() {
    let warnings = |fields: &str| figure_warnings(&format!("#v1/raft?n=3&{fields}"), None, English);
    assert_eq!(warnings("at=1000"), []);
    assert_eq!(warnings("at=1006&fig-from=900"), []);
    assert_eq!(warnings("at=1006&fig-to=900"), []);

    let text = &warnings("at=1006")[0].text;
    assert!(text.contains("before step 6.") && text.contains("`fig-from`"), "{text}");
}
