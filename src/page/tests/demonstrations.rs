//! Tests that a demonstration can be read, and that the next click does what it says.
//!
//! With `--nocapture`, the tests print each sentence with its duration.

use super::visit::{Said, Visit};
use crate::state::narration::{Button, Line};
use crate::state::remark::stop_captions;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::link::figure::CaptionPause;
use bivalent_wire::words::Language::English;
use bivalent_wire::{CLEAN_RUN, Command, Move, OutcomeKind};

/// Like `assert!`, but the visit goes on, so that one run reports the problems of all switches.
macro_rules! check {
    ($visit:expr, $condition:expr, $($message:tt)+) => {{
        let holds: bool = $condition;
        if !holds {
            $visit.problems.borrow_mut().push(format!($($message)+));
        }
    }};
}

/// Plays a demonstration, and checks the time of each sentence. Returns the sentences.
fn watch(visit: &mut Visit) -> Vec<Said> {
    let start = visit.view().step;
    let log = visit.watch();
    let view = visit.view();
    let link = &view.link;

    for said in log.iter().filter(|said| !said.text.is_empty()) {
        println!("{:6} ms  {}", said.milliseconds, said.text);
        let wait = said.stop.map_or(0, |_| CaptionPause::Reading.duration(&said.text));
        check!(visit, said.milliseconds >= 1500 && said.at_stop_ms >= wait, "{link}: {said:?}");
    }
    let total: u32 = log.iter().map(|said| said.milliseconds).sum();
    visit.read(|_, text, _| println!("After {total} ms, at step {}: {text}", view.step));

    // The visitor has read the step at which a replay has paused.
    let unread = if start == 0 { 0..view.step } else { start + 1..view.step };
    for stop in stop_captions(&view).iter().filter(|stop| unread.contains(&stop.step)) {
        check!(visit, log.iter().any(|said| said.stop == Some(stop.step)), "{link} skips {stop:?}");
    }
    log
}

fn press(name: &str) -> Command {
    Command::Perform { action: Move::Button(name.to_owned()), rules: FreePlay }
}

fn gesture(act: &str) -> Command {
    Command::Perform { action: Move::Gesture(act.to_owned()), rules: FreePlay }
}

/// Drags a running process to the edge, and takes that back.
fn try_drag(visit: &mut Visit) {
    let view = visit.view();
    check!(visit, view.edge_lag > 0, "{} cannot be slowed", view.link);
    let p = view.processes.iter().rfind(|it| !it.status.is_down()).unwrap().id;
    try_action(visit, gesture(&format!("move.{p}.1000.699;lag.{p}.{}", view.edge_lag)));
}

/// Checks that an action reaches an outcome on a timely network, and takes it back.
fn try_action(visit: &mut Visit, action: Command) {
    let before = visit.state.clone();
    let about = format!("{action:?} in {}", visit.view().link);
    visit.state.search = None;
    if let Err(refusal) = visit.try_send(action) {
        // A run about joins has no route on which a node could crash.
        check!(visit, refusal.contains("Look up a key first"), "{about}: {refusal}");
        visit.state = before;
        return;
    }

    let view = visit.view();
    let outcome = view.outcome.as_ref().expect(&about);
    let act = view.screen.acted.last().map_or("", |action| action.act.as_str());
    println!("  {act}, steps {} to {}: {}", view.step, outcome.step, outcome.text(English));
    check!(visit, view.timed && visit.state.shows_card(), "{about}");
    let is_endless = outcome.reason.contains("still waiting after");
    // An action in the middle of a script takes the place of the moves that would heal its links.
    let stays_cut = before.is_at_difference() && !view.cuts.is_empty();
    check!(
        visit,
        !is_endless || view.off_rule.is_some() || stays_cut,
        "{about}: {}",
        outcome.reason
    );

    visit.send(Command::Undo);
    visit.state = before;
}

fn try_all_actions(visit: &mut Visit) {
    for button in &visit.view().screen.buttons {
        try_action(visit, press(&button.name));
    }
    try_drag(visit);
}

/// Goes on from the end of a failing run: replays it with the rule, acts, and uses another switch.
fn replay_and_act(visit: &mut Visit, switch: &str) {
    check!(visit, visit.state.shows_scripted_moves(), "{switch}");
    let is_violated = visit.view().script.violation.is_some();

    visit.restore_rule();
    watch(visit);
    visit.read(|line, text, _| check!(visit, line == Line::Difference, "{switch}: {text}"));
    try_drag(visit);

    watch(visit);
    let view = visit.view();
    let outcome = view.outcome.as_ref().expect(switch);
    check!(visit, view.timed && outcome.step == view.step, "{}", view.link);
    check!(
        visit,
        outcome.headline.starts_with("With the rule") == is_violated,
        "{switch}: {outcome:?}"
    );
    check!(visit, outcome.kind != OutcomeKind::Stalled, "{switch}: {outcome:?}");
    try_all_actions(visit);

    let mut switches = visit.state.rules().unwrap().switches.iter();
    let other = switches.find(|it| it.name != switch).unwrap().name.clone();
    visit.switch_off(&other);
    visit.read(|line, text, _| {
        check!(visit, matches!(line, Line::ClauseOff(_)), "{switch}: {text}")
    });
    check!(visit, visit.view().screen.is_opening && visit.view().timed, "{switch}");
}

#[test]
#[ignore = "more"]
fn every_switch_has_a_readable_demonstration_and_free_play_works_after_it() {
    let visit = &mut Visit::new();
    let catalog = visit.state.catalog.clone().unwrap();
    for algorithm in &catalog.algorithms {
        for switch in &algorithm.rules.switches {
            println!("\n{} {}", algorithm.name, switch.name);
            visit.open_opening(&algorithm.name);
            visit.switch_off(&switch.name);
            visit.show_me();
            watch(visit);

            let view = visit.view();
            let last_stop = stop_captions(&view).last().map_or(0, |stop| stop.step);
            check!(visit, view.step <= last_stop + 1, "{} plays on after {last_stop:?}", view.link);
            visit.read(|line, text, button| {
                let is_verdict = matches!(line, Line::Conclusion(_) | Line::Remark(_, Some(_)));
                check!(visit, is_verdict && button == Some(Button::ReplayWithRule), "{text}");
            });
            replay_and_act(visit, &switch.name);
        }
    }
    visit.assert_no_problems();
}

#[test]
#[ignore = "more"]
fn a_found_counterexample_is_readable_and_free_play_works_after_it() {
    let visit = &mut Visit::new();
    for (algorithm, switch, announcement) in [
        ("paxos", "ignore-votes", "Found a counterexample, with 3 processes instead of 5."),
        ("raft", "forget-vote", "Found a counterexample, with 3 processes instead of 5."),
        ("pbft", "quorum-off-by-one", "Found a counterexample"),
    ] {
        println!("\n{algorithm} {switch}");
        visit.open_opening(algorithm);
        visit.switch_off(switch);
        visit.find_counterexample();

        let log = watch(visit);
        check!(visit, log[0].text.starts_with(announcement), "{log:?}");
        visit.read(|line, _, _| assert_eq!(line, Line::Search));
        try_all_actions(visit);
        replay_and_act(visit, switch);
    }
    visit.assert_no_problems();
}

fn visit_without(algorithm: &str, switch: &str) -> Visit {
    let mut visit = Visit::new();
    visit.open_opening(algorithm);
    visit.switch_off(switch);
    visit
}

fn seek_outcome(visit: &mut Visit) {
    visit.send(Command::Seek { step: visit.view().outcome.as_ref().unwrap().step });
}

#[test]
fn a_late_button_after_a_replay_starts_a_timely_new_run() {
    let visit = &mut visit_without("paxos", "ignore-votes");
    visit.show_me();
    visit.restore_rule();
    seek_outcome(visit);
    visit.send(press("propose"));

    let view = visit.view();
    assert!(view.timed && !view.link.contains("next."), "{}", view.link);
    let outcome = view.outcome.as_ref().unwrap();
    assert!(outcome.headline.starts_with("Run 2: ") && outcome.step < 60, "{outcome:?}");
    assert_eq!(outcome.kind, OutcomeKind::Survived);
}

#[test]
fn a_run_about_asynchrony_stays_asynchronous() {
    let visit = &mut Visit::new();
    for link in [bivalent_wire::FLP_LINK, "#v1/paxos?n=3&schedule=async&at=2"] {
        visit.open(link);
        visit.send(gesture("crash.2"));
        assert!(!visit.view().timed, "{link}");
    }
}

#[test]
#[ignore = "more"]
fn the_textbook_attack_on_paxos_works_at_any_pace() {
    let visit = &mut visit_without("paxos", "ignore-votes");
    visit.send(press("crash-proposer"));
    let view = visit.view();
    for step in view.step..=view.outcome.as_ref().unwrap().step {
        visit.send(Command::Seek { step });
        visit.send(press("propose"));
        let kind = visit.view().outcome.as_ref().unwrap().kind;
        check!(visit, kind == OutcomeKind::Violated, "from step {step}: {}", visit.view().link);
        visit.send(Command::Undo);
    }
    visit.assert_no_problems();
}

#[test]
fn a_coordinator_that_logs_late_crashes_after_sending_commit() {
    let visit = &mut visit_without("commit", "late-log");
    visit.send(press("crash-coordinator"));
    seek_outcome(visit);
    visit.send(gesture("recover.0"));
    let view = visit.view();
    assert_eq!(view.outcome.as_ref().unwrap().kind, OutcomeKind::Violated, "{}", view.link);
}

#[test]
fn a_clause_stays_off_at_another_size() {
    let visit = &mut visit_without("paxos", "small-quorums");
    for n in [4, 3, 2, 7] {
        visit.send(Command::Set { parameter: CLEAN_RUN.to_owned(), value: format!("n={n}") });
        assert_eq!(visit.state.off_switch(), Some(&visit.switch("small-quorums")), "{n}");
    }
}

#[test]
fn a_restored_clause_brings_back_the_settings_of_the_opening() {
    for (algorithm, switch) in [("raft", "count-old-terms"), ("pbft", "no-null")] {
        let visit = &mut visit_without(algorithm, switch);
        visit.restore_rule();
        assert!(visit.view().script.is_built_in, "{}", visit.view().link);
    }
}

#[test]
fn a_switch_is_not_called_an_action() {
    let visit = &mut Visit::new();
    visit.open_opening("lamport");
    visit.send(Command::Seek { step: visit.view().script.length });
    for send in ["ask.0.send.1", "ask.1.send.2"] {
        visit.send(gesture(send));
        seek_outcome(visit);
    }

    visit.switch_off("no-jump");
    let outcome = visit.view().outcome.clone().unwrap();
    assert_eq!(outcome.kind, OutcomeKind::Violated);
    assert!(!outcome.reason.contains("this action"), "{outcome:?}");
}
