//! Tests that every route by which a run is shared ends where its author has stopped.

use super::visit::Visit;
use crate::embed::authors_figure;
use crate::share::ShareTarget;
use crate::state::narrator::{Pause, restart_step};
use crate::state::{PlaybackAction, Screen};
use bivalent_playground::export::Film;
use bivalent_playground::{Link, plain_link};
use bivalent_testing::sample;
use bivalent_wire::MoveRules::{FreePlay, Paused};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::Language::English;
use bivalent_wire::{
    Answer, ColourTheme, Command, ExportFormat, FigureOptions, FileContent, Move, RunView, Story,
    VerdictStatus,
};
use std::rc::Rc;

const PAXOS: &str = "#v1/paxos?proposers=1&backoff=on&name=opening&do=17:crash.0;27:drop.4-4";

/// An algorithm, and the buttons that an author presses after its opening.
type Presses = (String, Vec<String>);

/// Returns each algorithm with no button, each of its buttons, and each pair of them.
fn all_presses(visit: &mut Visit) -> Vec<Presses> {
    let catalog = visit.state.catalog.clone().expect("a visit has a catalog");
    let mut all = Vec::new();
    for algorithm in catalog.algorithms.iter().map(|it| &it.name) {
        // Programs and the editors have no first screen.
        let plain = visit.try_send(Command::Open { link: plain_link(algorithm) });
        if plain.is_err() || visit.view().screen.buttons.is_empty() {
            continue;
        }

        all.push((algorithm.clone(), Vec::new()));
        for first in buttons_after(visit, &(algorithm.clone(), Vec::new())) {
            let single = (algorithm.clone(), vec![first.clone()]);
            let seconds = buttons_after(visit, &single);
            all.push(single);
            all.extend(seconds.into_iter().map(|it| (algorithm.clone(), vec![first.clone(), it])));
        }
    }
    all
}

fn buttons_after(visit: &mut Visit, presses: &Presses) -> Vec<String> {
    press(visit, presses, Screen::Play);
    visit.view().screen.buttons.iter().map(|button| button.name.clone()).collect()
}

/// Watches an opening, and presses buttons. Free play goes on to each outcome, whereas the author in
/// the workbench stops halfway.
fn press(visit: &mut Visit, (algorithm, buttons): &Presses, screen: Screen) {
    visit.open_opening(algorithm);
    visit.send(Command::Seek { step: visit.view().ends.timeline });

    let rules = if screen == Screen::Workbench { Paused } else { FreePlay };
    for button in buttons {
        let action = Move::Button(button.clone());
        // A refused move leaves a run that can be shared too.
        if visit.try_send(Command::Perform { action, rules }).is_err() {
            continue;
        }

        let view = visit.view();
        let result = view.outcome.as_ref().map_or(view.step, |outcome| outcome.step);
        let step = if screen == Screen::Workbench { view.step.midpoint(result) } else { result };
        visit.send(Command::Seek { step });
    }
}

fn reader(screen: Screen, link: &str) -> Visit {
    let mut visit = Visit::new();
    visit.state.screen = screen;
    visit.open(link);
    visit
}

fn story(visit: &mut Visit, end: Option<u32>) -> Story {
    let link = visit.view().link.clone();
    match visit.ask(Command::Story { link, end }) {
        Answer::Story(story) => *story,
        other => panic!("{other:?}"),
    }
}

/// Presses *Play* on the card of a figure. Returns the steps at which playback begins and stops.
fn play(visit: &mut Visit, figure: Figure) -> (u32, u32) {
    let opened_at = visit.view().step;
    let start = restart_step(&figure, opened_at, true).unwrap_or(opened_at);
    visit.narrator.set_figure(Some(Rc::new(figure)));
    visit.send(Command::Seek { step: start });
    visit.state.playback.apply(PlaybackAction::Play, start);

    let mut cue = visit.narrator.cue(&visit.state, false, 0.0);
    while cue.pause != Some(Pause::UntilPlay) && !visit.view().quiescent {
        let view = visit.view();
        let limit = cue.limit.filter(|limit| *limit > view.step);
        let step = limit.unwrap_or_else(|| panic!("{} never stops", view.link));
        visit.send(Command::Seek { step });
        cue = visit.narrator.cue(&visit.state, true, 0.0);
    }
    (start, visit.view().step)
}

fn play_shared_run(link: &str) -> (Visit, (u32, u32)) {
    let mut visit = reader(Screen::Story, link);
    let end = visit.view().ends.shared;
    let figure = story(&mut visit, Some(end)).complete(Figure::of_link(link));
    let steps = play(&mut visit, figure);
    (visit, steps)
}

/// Plays an embed at once, before the engine has told its story.
fn play_embed(link: &str) -> (Visit, (u32, u32)) {
    let mut visit = reader(Screen::Embed, link);
    let figure = authors_figure(&visit.state, &Figure::of_link(link), None);
    let steps = play(&mut visit, figure);
    (visit, steps)
}

fn last_step_of(film: &Film) -> u32 {
    film.frame(usize::MAX, ColourTheme::Light).step
}

fn verdicts(view: &RunView) -> Vec<(String, VerdictStatus)> {
    view.properties.iter().map(|it| (it.name.clone(), it.verdict)).collect()
}

/// Returns the step at which the file of *Data*'s whole run opens again.
fn last_step_of_whole_run(visit: &mut Visit) -> u32 {
    let target = ShareTarget::from_page_state(&visit.state).expect("a run is open");
    let step = target.later_end.unwrap_or(visit.view().step);
    let export = Command::Export { format: ExportFormat::Json, figure: FigureOptions::default() };
    let Answer::File(file) = visit.ask(Command::At { step, query: Box::new(export) }) else {
        panic!("{} has no file", target.link);
    };
    let FileContent::Text(text) = file.content else { panic!("JSON is text") };
    bivalent_playground::import(&text).expect("the file opens").current_step()
}

/// Shares the open run at its current step by every route, and notes each that ends otherwise.
fn check_routes(author: &mut Visit) {
    let view = author.view();
    let (link, step) = (&view.link, view.step);
    let mut problems = Vec::new();

    for (route, (reader, steps)) in [("link", play_shared_run(link)), ("iframe", play_embed(link))]
    {
        if steps != (0, step) || verdicts(&reader.view()) != verdicts(&view) {
            problems.push(format!("the {route} plays {steps:?}: {:?}", verdicts(&reader.view())));
        }
    }

    // Drawing every frame would take most of the time.
    let film = Film::record(&format!("{link}&fig-from={}", step - 1), English).expect(link);
    if last_step_of(&film) != step {
        problems.push(format!("the figure ends at {}", last_step_of(&film)));
    }

    let result = view.outcome.as_ref().map_or(0, |outcome| outcome.step);
    let exported = last_step_of_whole_run(author);
    if exported != view.ends.timeline || exported < step.max(result).max(view.script.length) {
        problems.push(format!("the whole run ends at {exported}"));
    }

    // Without its step, the link ends at an outcome that its reader has yet to reach.
    let mut open_ended = Link::read(link).expect(link);
    (open_ended.scenario.at, open_ended.checks) = (0, Vec::new());
    let mut reader = reader(Screen::Story, &open_ended.text());
    let (shared, told) = (reader.view().ends.shared, story(&mut reader, None).end);
    reader.send(Command::Seek { step: shared });
    if reader.view().step != told || reader.view().ends.shared != shared {
        problems.push(format!("without `at`, it ends at {shared}, and its story at {told}"));
    }

    author.problems.borrow_mut().extend(problems.iter().map(|it| format!("{link}: {it}")));
}

#[test]
#[ignore = "more"]
fn every_route_ends_at_the_authors_step_after_any_two_buttons() {
    let visit = &mut Visit::new();
    for presses in sample(all_presses(visit)) {
        for screen in [Screen::Play, Screen::Workbench] {
            press(visit, &presses, screen);
            check_routes(visit);
        }
    }
    visit.assert_no_problems();
}

#[test]
fn an_iframe_of_an_endless_run_replays_its_moves_and_stops() {
    for link in [
        "#v1/raft?name=opening&do=35:crash.3;60:ask.0.command.901&at=89",
        "#v1/pbft?n=6&clients=2&name=opening&do=turn.0.equivocate&at=51",
    ] {
        let end = Link::read(link).expect(link).scenario.at;
        assert_eq!(play_embed(link).1, (0, end), "{link}");
    }
}

#[test]
fn the_fields_of_a_link_give_every_route_the_same_end() {
    for (fields, end) in [
        ("", 43),
        ("&at=30", 30),
        ("&at=30&fig-to=20", 20),
        ("&at=20&fig-to=30", 30),
        ("&at=20&fig-poster=25", 25),
        ("&at=20&notes=28:Later", 28),
        ("&at=20&fig-from=40", 43),
    ] {
        let link = format!("{PAXOS}{fields}");
        let film = Film::record(&link, English).expect(&link);
        let ends = [play_shared_run(&link).1.1, play_embed(&link).1.1, last_step_of(&film)];
        assert_eq!(ends, [end; 3], "{fields}");
    }
}

#[test]
fn a_link_without_a_step_ends_at_an_outcome_that_lies_far_ahead() {
    let mut visit = reader(Screen::Story, "#v1/commit?n=3&do=3:crash.0;1200:recover.0");
    let shared = visit.view().ends.shared;
    assert!(shared > 1200 && shared == story(&mut visit, None).end, "{shared}");
}

#[test]
fn an_iframe_plays_on_if_neither_its_link_nor_its_run_has_an_end() {
    assert_eq!(reader(Screen::Embed, "#v1/raft").state.embedded_end(), None);
}

#[test]
fn the_whole_run_reaches_the_outcome_at_which_the_timeline_ends() {
    let link = "#v1/paxos?proposers=1&backoff=on&name=opening&do=2:drop.0-4;6:crash.4;13:crash.0\
                &at=21";
    assert_eq!(last_step_of_whole_run(&mut reader(Screen::Play, link)), 48);
}

#[test]
fn the_editor_takes_a_link_to_its_step_and_the_users_own_move_to_its_outcome() {
    let mut visit = reader(Screen::Workbench, "#v1/commit?n=3&do=5:drop.0-3;crash.0&at=8");
    assert_eq!((visit.state.edited_step(), visit.view().ends.timeline), (8, 13));

    visit.send(Command::Perform { action: Move::Gesture("recover.0".to_owned()), rules: Paused });
    let outcome = visit.view().outcome.clone().expect("a move has an outcome");
    assert!(outcome.step > visit.view().step && outcome.step == visit.state.edited_step());
}
