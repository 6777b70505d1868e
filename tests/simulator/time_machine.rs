//! Tests the time machine: the state at a step does not depend on how it was reached.
//!
//! Seeking backwards restores a snapshot and replays steps, and an intervention creates a branch.
//! Neither may be observable: the digest, verdicts, view and events must equal those of a run that
//! went straight to the step. A failure prints the open link and the user's moves.

use crate::support::variants::{is_overlay, run_link};
use bivalent::check::VerdictStatus;
use bivalent::protocols::AnyProtocol;
use bivalent::protocols::lamport_clocks::LamportClocks;
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::pbft::Pbft;
use bivalent::run::{LoggedEffect, Protocol, TimeMachine};
use bivalent::session::{Link, Session, gallery, open, restore};
use bivalent::wire::{EventView, GridView, RunView};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::{sample, sample_size};
use proptest::collection::vec;
use proptest::prelude::*;

fn opened(link: &str) -> Box<Session> {
    open(link).unwrap_or_else(|error| panic!("{link}: {error}"))
}

/// Opens a link and steps forward to `step`, one step at a time.
fn straight(link: &str, step: u32) -> Box<Session> {
    let mut session = opened(link);
    for _ in 0..step {
        session.step(1);
    }
    session
}

/// Returns the view without the fields that depend on how its step was reached.
fn normalized_view(session: &mut Session) -> RunView {
    let view = session.view(English);
    let properties = view.properties.into_iter();
    // A property's future statuses are known only as far as the run has been played.
    let properties = properties.map(|mut property| {
        property.timeline.retain(|(at, _)| *at <= view.step);
        property
    });
    RunView {
        properties: properties.collect(),
        steps: 0,
        target: 0,
        ends: Default::default(),
        // Only the step at which a link opens has a conclusion before the outcome.
        conclusion: if view.outcome.is_some() { None } else { view.conclusion },
        branches: Vec::new(),
        can_undo: false,
        can_redo: false,
        warnings: Vec::new(),
        // The user's own interventions become part of the script only when their link is opened.
        // The script's order of events and its first requests determine the next two fields,
        // and its chapters pin a ballot of the grid.
        script: Default::default(),
        undelivered: Vec::new(),
        edge_lag: 0,
        grid: view.grid.map(|grid| GridView { pinned: None, ..grid }),
        value_bands: None,
        ..view
    }
}

fn events(session: &Session, to: u32) -> Vec<EventView> {
    session.events(0, to + 1, English).events
}

/// Generates links with a random protocol, size, seed and fault setting.
fn link() -> impl Strategy<Value = String> {
    let faults = ["", "&storm=30&loss=50&dup=50&reorder=100", "&schedule=async&storm=8"];
    (0..AnyProtocol::ALL.len(), any::<u16>(), 0..faults.len(), 1..8u32).prop_map(
        move |(protocol, seed, fault_index, n)| {
            let name = AnyProtocol::ALL[protocol].info().name;
            let size = if is_overlay(name) { String::new() } else { format!("n={n}&") };
            run_link(name, &format!("{size}seed={seed}{}", faults[fault_index]))
        },
    )
}

/// A user's action on a run.
#[derive(Clone, Debug)]
enum UserAction {
    Seek(u32),
    Step(u32),
    Back(u32),
    /// Applies the nth available intervention.
    Intervene(u32),
    Undo,
    Redo,
    Branch(u32),
    Look,
    /// Moves the delivery of the nth message in flight to the given step.
    Redeliver(u32, u32),
    /// Changes the seed.
    Seed(u32),
    /// Sets or clears a note.
    Note(bool),
    /// Saves and restores the session, as a page reload does.
    Reload,
}

fn moves() -> impl Strategy<Value = Vec<UserAction>> {
    let one = prop_oneof![
        3 => (0..400u32).prop_map(UserAction::Seek),
        2 => (1..40u32).prop_map(UserAction::Step),
        2 => (1..40u32).prop_map(UserAction::Back),
        4 => any::<u32>().prop_map(UserAction::Intervene),
        2 => Just(UserAction::Undo),
        2 => Just(UserAction::Redo),
        1 => any::<u32>().prop_map(UserAction::Branch),
        1 => Just(UserAction::Look),
        2 => (any::<u32>(), 0..400u32).prop_map(|(nth, step)| UserAction::Redeliver(nth, step)),
        1 => (0..100u32).prop_map(UserAction::Seed),
        1 => any::<bool>().prop_map(UserAction::Note),
        1 => Just(UserAction::Reload),
    ];
    vec(one, 1..25)
}

/// Returns a sample of every kind of intervention for this view, in link syntax.
fn interventions(view: &RunView) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for process in &view.processes {
        let p = process.id;
        for verb in ["crash", "recover", "pause", "resume"] {
            all.push(format!("{verb}.{p}"));
        }
        all.extend([
            format!("crashduring.{p}.1"),
            format!("split.{p}"),
            format!("move.{p}.10.990"),
        ]);
        all.extend(process.timers.iter().map(|timer| format!("fire.{}", timer.id)));
    }
    for message in &view.messages {
        for verb in ["drop", "dup", "next", "hold", "release"] {
            all.push(format!("{verb}.{}", message.id));
        }
        all.extend([format!("delay.{}.30", message.id), format!("hurry.{}.30", message.id)]);
    }
    all.extend(
        ["join", "schedule.async", "schedule.timed", "link.all.100.100.100", "slow.all.20"]
            .map(String::from),
    );
    all
}

fn apply(session: &mut Box<Session>, one: &UserAction) {
    match *one {
        UserAction::Seek(step) => session.seek(step),
        UserAction::Step(steps) => drop(session.step(steps)),
        UserAction::Back(steps) => session.seek(session.current_step().saturating_sub(steps)),
        UserAction::Intervene(nth) => {
            let gestures = interventions(&session.view(English));
            let _ = session.act(&gestures[nth as usize % gestures.len()]);
        }
        UserAction::Undo => session.undo(),
        UserAction::Redo => session.redo(),
        UserAction::Branch(nth) => {
            let branches = session.view(English).branches;
            let branch = &branches[nth as usize % branches.len()];
            session.switch_to_branch(branch.id).expect("it was offered");
        }
        UserAction::Look => drop(session.view(Chinese)),
        UserAction::Redeliver(nth, step) => {
            let messages = session.view(English).messages;
            if let Some(message) = messages.get(nth as usize % messages.len().max(1)) {
                let _ = session.reschedule_delivery(&message.id, step);
            }
        }
        UserAction::Seed(seed) => session.set("seed", &seed.to_string()).expect("any seed will do"),
        UserAction::Note(some) => {
            let _ = session.set_note(if some { "look here" } else { "" });
        }
        UserAction::Reload => {
            *session = restore(&session.serialize_branches()).expect("what was kept can be read")
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(3, 150),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn state_at_a_step_is_independent_of_navigation(link in link(), moves in moves()) {
        let mut session = opened(&link);
        for (made, one) in moves.iter().enumerate() {
            apply(&mut session, one);
            let text = session.link().write();
            let mut other = straight(&text, session.current_step());
            prop_assert_eq!(session.digest(), other.digest(), "after move {} at {}", made, text);
            prop_assert_eq!(normalized_view(&mut session), normalized_view(&mut other), "{}", text);
            prop_assert_eq!(session.verdicts(Chinese), other.verdicts(Chinese), "{}", text);
            let at = session.current_step();
            prop_assert_eq!(events(&session, at), events(&other, at), "{}", text);
        }
    }

    #[test]
    fn redelivery_moves_the_message_or_changes_nothing(
        link in link(), known in 1..200u32, nth in any::<u32>(), to in 1..220u32
    ) {
        let mut session = opened(&link);
        session.seek(known);
        let known = session.current_step();
        let before = events(&session, known);
        let sent = before.iter().flat_map(|event| &event.sends);
        let sent: Vec<_> = sent.filter(|message| message.lost.is_none()).collect();
        prop_assume!(!sent.is_empty());
        let message = sent[nth as usize % sent.len()];
        let arrives = before.iter().position(|event| {
            event.received.as_ref().is_some_and(|received| received.id == message.id)
        });
        match session.reschedule_delivery(&message.id, to) {
            Ok(()) if arrives == Some(to as usize) => prop_assert_eq!(session.current_step(), known),
            Ok(()) => {
                let at = session.current_step();
                prop_assert!(at <= to && at > message.sent_step, "{} at {}", message.id, at);
                let after = events(&session, at);
                let last = after.last().and_then(|event| event.received.as_ref());
                prop_assert_eq!(last.map(|received| &received.id), Some(&message.id));
                let same = arrives.map_or(to, |arrives| to.min(arrives as u32)).min(at);
                let same = (same as usize).min(before.len());
                prop_assert_eq!(&after[..same], &before[..same], "{}", link);
                session.undo();
                prop_assert_eq!(session.current_step(), known, "it is one gesture");
                prop_assert_eq!(events(&session, known), before);
            }
            Err(_) => {
                prop_assert_eq!(session.current_step(), known);
                prop_assert_eq!(events(&session, known), before);
            }
        }
    }

    #[test]
    fn lamport_time_respects_causality(link in link(), known in 1..400u32) {
        let mut session = opened(&link);
        session.seek(known);
        let all = events(&session, session.current_step());
        // `tests/protocols/clocks.rs` checks the protocols whose own clocks number the events.
        let protocol = session.view(English).protocol;
        prop_assume!(!["lamport", "mutex", "total-order", "own"].contains(&protocol.as_str()));
        for event in &all {
            for cause in &event.causes {
                prop_assert!(*cause < event.step, "{} at {}", event.step, link);
                if event.process.is_some() {
                    let before = &all[*cause as usize];
                    prop_assert!(before.lamport < event.lamport, "{} at {}", event.step, link);
                }
            }
            let greatest = event.causes.iter().map(|cause| all[*cause as usize].lamport).max();
            if event.process.is_some() {
                prop_assert_eq!(Some(event.lamport - 1), greatest, "{} at {}", event.step, link);
            }
        }
    }

    #[test]
    fn intervention_leaves_earlier_steps_unchanged(
        link in link(), known in 0..300u32, back in 0..300u32, nth in any::<u32>()
    ) {
        let mut session = opened(&link);
        session.seek(known);
        session.seek(session.current_step().saturating_sub(back));
        let (at, before) = (session.current_step(), events(&session, session.current_step()));
        let gestures = interventions(&session.view(English));
        let intervention = &gestures[nth as usize % gestures.len()];
        if session.act(intervention).is_ok() {
            prop_assert_eq!(session.current_step(), at + 1);
            session.step(50);
            prop_assert_eq!(events(&session, at), before, "{} at {} of {}", intervention, at, link);
        }
    }

    #[test]
    fn undo_and_redo_restore_link_and_view(
        link in link(), start in 0..200u32, choices in vec(any::<u32>(), 1..6)
    ) {
        let mut session = opened(&link);
        session.seek(start);
        let mut seen = vec![(session.link().write(), normalized_view(&mut session))];
        for nth in choices {
            let gestures = interventions(&session.view(English));
            if session.act(&gestures[nth as usize % gestures.len()]).is_ok() {
                seen.push((session.link().write(), normalized_view(&mut session)));
            }
        }
        for (text, view) in seen.iter().rev().skip(1) {
            session.undo();
            prop_assert_eq!(&session.link().write(), text);
            prop_assert_eq!(&normalized_view(&mut session), view);
        }
        prop_assert!(!session.view(English).can_undo);
        for (text, view) in seen.iter().skip(1) {
            session.redo();
            prop_assert_eq!(&session.link().write(), text);
            prop_assert_eq!(&normalized_view(&mut session), view);
        }
        prop_assert!(!session.view(English).can_redo);
    }
}

#[test]
fn intervention_list_is_atomic_and_one_undo_group() {
    let mut session = opened("#v1/paxos?n=3&seed=1");
    session.seek(4);
    let (before, view) = (session.link().write(), normalized_view(&mut session));
    session.act("cut.0-1;cut.1-0").expect("both ways are whole");
    assert_eq!((session.current_step(), session.view(English).cuts), (6, vec![(0, 1), (1, 0)]));
    session.undo();
    assert_eq!(
        (session.link().write(), normalized_view(&mut session)),
        (before.clone(), view.clone())
    );
    session.act("crash.0;crash.0").expect_err("what has crashed cannot crash");
    assert_eq!((session.link().write(), normalized_view(&mut session)), (before, view));
    assert!(!session.view(English).can_undo);
}

#[test]
fn branch_is_unchanged_when_revisited() {
    for name in sample(AnyProtocol::ALL).map(|one| one.info().name) {
        for seed in 0..sample_size(1, 10) {
            let mut session = opened(&run_link(name, &format!("seed={seed}")));
            session.seek(80);
            let (root, whole) = (session.view(English).branches[0].id, events(&session, 80));
            if session.current_step() == 0 {
                // This protocol takes no steps on its own, so there is no future to branch from.
                continue;
            }
            // Some protocols finish early, so branch at a fraction of the actual length.
            session.seek(session.current_step() / 3);
            session.act("crash.1").expect("everybody is up");
            session.step(50);
            let end = session.current_step();
            let other = events(&session, end);
            let branches = session.view(English).branches;
            assert_eq!(branches.len(), 2, "{name} with seed {seed}: {branches:?}");
            session.switch_to_branch(root).expect("it is kept");
            session.seek(80);
            assert_eq!(events(&session, 80), whole, "{name} with seed {seed}");
            session.switch_to_branch(branches[1].id).expect("it is kept");
            session.seek(end);
            assert_eq!(events(&session, end), other, "{name} with seed {seed}");
        }
    }
}

/// Returns the time machine of a link, advanced by `steps` steps.
fn long_run<P: Protocol + Default>(link: &str, steps: u32) -> TimeMachine<P> {
    let scenario = Link::read(link).unwrap_or_else(|error| panic!("{link}: {error}")).scenario;
    let mut machine =
        TimeMachine::new(P::default(), &scenario).unwrap_or_else(|e| panic!("{link}: {e}"));
    assert_eq!(machine.seek(steps), steps, "{link} ends too early");
    machine
}

fn stays_bounded<P: Protocol + Default>(link: &str) {
    let mut machine = long_run::<P>(link, 100_000);
    let kept: Vec<u32> = machine.snapshot_steps().collect();
    assert!((16..=32).contains(&kept.len()), "{link}: {} snapshots", kept.len());
    let apart = kept.array_windows().map(|&[a, b]| b - a).max();
    assert!(apart <= Some(100_000 / 16), "{link}: {apart:?} steps between snapshots");
    let digest = machine.engine().digest();
    let pending = machine.engine().queue_size();
    assert!(pending < 20_000, "{link}: {pending} entries are kept for what is due");
    machine.seek(1);
    machine.seek(99_999);
    machine.seek(100_000);
    assert_eq!(machine.engine().digest(), digest, "{link}");
}

#[test]
#[ignore = "slow"]
fn snapshots_stay_few_and_small_over_100000_steps() {
    stays_bounded::<LamportClocks>("#v1/lamport?pattern=ring");
    stays_bounded::<LamportClocks>("#v1/lamport?schedule=async&n=3&dup=300");
    stays_bounded::<LamportClocks>("#v1/lamport?schedule=gst.4000000000&n=3&dup=300");
    stays_bounded::<Paxos>("#v1/paxos?proposers=5&retry=20&spread=0&dup=100");
}

#[test]
#[ignore = "slow"]
fn log_of_many_processes_is_compact_and_indexes_every_effect() {
    let machine = long_run::<LamportClocks>("#v1/lamport?n=50&pattern=random&pace=14", 5_000);
    let log = machine.log();
    let bytes = log.bytes_per_event();
    assert!(bytes <= 160, "{bytes} bytes an event");
    let mut number = 0;
    for step in 0..=log.last_step() {
        for done in log.effects(step) {
            assert_eq!(log.step_of_effect(number), step);
            let message = log.sent_message(number).map(|message| message.step);
            assert_eq!(message, matches!(done, LoggedEffect::Sent { .. }).then_some(step));
            if let LoggedEffect::Sent { id, to, .. } = *done {
                assert_eq!((log.send_step(id), log.receiver(id)), (Some(step), Some(to)), "{id}");
            }
            number += 1;
        }
    }
    assert!(log.effects(log.last_step() + 1).is_empty());
}

fn assert_evicted_log_is_rebuilt<P: Protocol + Default>(link: &str) {
    let steps = 40_000;
    let mut machine = long_run::<P>(link, 0);
    let mut changes = vec![Vec::new()];
    let mut records =
        vec![(machine.log().step_record(0).cloned(), machine.log().effects(0).to_vec())];
    while machine.step() < steps && machine.advance() {
        let (log, step) = (machine.log(), machine.step());
        records.push((log.step_record(step).cloned(), log.effects(step).to_vec()));
        changes.push(Vec::from_iter(log.standing_changes(step)));
    }
    assert!(machine.step() > 20_000, "{link} ends after {} steps", machine.step());
    let bytes = machine.log().bytes_per_event();
    for (step, (record, done)) in (0..).zip(&records) {
        let log = machine.log();
        assert_eq!(log.step_record(step), record.as_ref(), "{link}, step {step}");
        assert_eq!(log.effects(step), done, "{link}, step {step}");
        assert_eq!(Vec::from_iter(log.standing_changes(step)), changes[step as usize]);
    }
    assert!(bytes < machine.log().bytes_per_event(), "{link}: nothing was let go");
    machine.seek(machine.step() / 2);
    machine.seek(machine.step() / 3);
    assert!(machine.log().bytes_per_event() <= bytes, "{link}: what was read is let go again");
    // Read backwards, so that no log page can continue from the one read before it.
    for (step, (record, _)) in
        (0..).zip(&records).step_by(997).collect::<Vec<_>>().into_iter().rev()
    {
        assert_eq!(machine.log().step_record(step), record.as_ref(), "{link}, step {step}");
    }
}

#[test]
fn causes_of_a_step_do_not_depend_on_later_steps() {
    let link = "#v1/pbft?n=6&clients=2&jitter=0&do=turn.0.hand;4:hold.0-3;9:forge.0-3.request.4";
    let (early, late) = (straight(link, 4), straight(link, 20));
    let held = &events(&early, 4)[4];
    assert_eq!(held.causes.len(), 1, "what sent it: {held:?}");
    assert_eq!(*held, events(&late, 4)[4]);
    let forged = &events(&late, 9)[9];
    assert!(forged.text.contains("is forged"), "{forged:?}");
}

#[test]
#[ignore = "slow"]
fn evicted_log_pages_are_rebuilt_identically() {
    assert_evicted_log_is_rebuilt::<LamportClocks>(
        "#v1/lamport?n=9&pattern=random&storm=400&dup=50",
    );
    assert_evicted_log_is_rebuilt::<Paxos>(
        "#v1/paxos?proposers=5&retry=20&spread=0&dup=100&loss=200",
    );
    assert_evicted_log_is_rebuilt::<Pbft>("#v1/pbft?n=5&requests=10000&loss=20&jitter=90");
}

#[test]
#[ignore = "slow"]
fn log_of_a_long_run_takes_at_most_53_bytes_per_event() {
    let machine = long_run::<LamportClocks>("#v1/lamport?n=50&pattern=random&pace=14", 100_000);
    let bytes = machine.log().bytes_per_event();
    assert!(bytes <= 53, "{bytes} bytes an event");
}

#[test]
#[ignore = "slow"]
fn branch_from_a_long_run_matches_a_straight_run() {
    let mut session = opened("#v1/lamport?n=5&pattern=random");
    for at in [1022, 1023, 1024, 1025, 2048] {
        session.seek(25_000);
        session.seek(at);
        session.act("crash.1").expect("everybody is up");
        session.step(40);
        let (link, end) = (session.link().write(), session.current_step());
        let other = straight(&link, end);
        assert_eq!(events(&session, end), events(&other, end), "{link}");
        session.undo();
    }
}

#[test]
fn crash_between_send_and_persist_exposes_the_late_persist_bug() {
    // An acceptor crashes between two effects of the step in which it votes. If it sends before it
    // persists, it forgets a vote that others count. In the paper's order, the vote is either
    // persisted or never sent, so the same script is harmless.
    let scenarios = gallery(English).protocols.into_iter().flat_map(|protocol| protocol.scenarios);
    let mut scenarios = scenarios.filter(|scenario| scenario.name == "late-persist");
    let broken = scenarios.next().expect("there is a scenario for this bug").link;
    assert!(broken.contains("crashduring."), "{broken}");
    let first = |link: &str| {
        let mut session = opened(link);
        session.seek(400);
        session.first_property_with_status(VerdictStatus::Violated).map(|(property, _)| property)
    };
    assert_eq!(first(&broken), Some("one-chosen"), "{broken}");
    let correct = broken.replace("bug=late-persist", "bug=none");
    assert_eq!(first(&correct), None, "{correct}");
}

#[test]
fn interventions_from_a_link_can_be_undone_one_by_one() {
    let mut session = opened("#v1/paxos?n=3&do=4:crash.1;8:recover.1;20:crash.2&at=12");
    session.seek(12);
    let mut seen = Vec::new();
    while session.view(English).can_undo {
        session.undo();
        let (view, link) = (session.view(English), session.link().scenario);
        let done: Vec<u32> = link.interventions.iter().map(|done| done.step).collect();
        seen.push((view.step, view.processes[1].status.name(), done));
    }
    assert_eq!(seen, [(7, "crashed", vec![4]), (3, "up", vec![])]);
    session.redo();
    session.redo();
    assert_eq!(session.link().scenario.interventions.len(), 3, "what lies ahead is still to come");

    // A built-in scenario's own interventions cannot be undone.
    let built_in = "#v1/paxos?name=partition&do=split.0-4;40:join&at=60";
    assert!(!opened(built_in).view(English).can_undo);
}
