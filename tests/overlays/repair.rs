//! Tests that the overlays repair themselves in free play, and that the sentence says so truly.

use crate::simulator::actions::{button, gesture, interventions, opening, play};
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::{FreePlay, Workbench};
use bivalent::words::Language::{Chinese, English};
use bivalent_testing::sample_size;
use bivalent_wire::{ActionKind, Move, Outcome, OutcomeKind, RepairResult, RunView, VerdictStatus};

/// The overlays that converge, each with that property.
const OVERLAYS: [(&str, &str); 3] =
    [("pastry", "leaf-sets"), ("chord", "ideal-ring"), ("one-hop", "complete-tables")];

/// The maximum number of steps for the repair after a single crash.
const MAX_REPAIR_STEPS: u32 = 60;

/// A step beyond the end of every run.
const END: u32 = 5000;

fn at_rest(protocol: &str) -> Box<Session> {
    let mut session = opening(protocol);
    session.seek(END);
    session
}

/// Returns the numbers below `count`, of which the small sample has one in `stride`.
fn sampled(count: u32, stride: usize) -> impl Iterator<Item = u32> {
    let stride = sample_size(stride, 1);
    (stride as u32 / 2..count).step_by(stride)
}

/// Returns the steps of the requests for maintenance after the step `since`.
fn waves(session: &Session, since: u32) -> Vec<u32> {
    let all = session.link().scenario.interventions;
    let is_wave = |text: String| text.ends_with(".keep-alive") || text.ends_with(".stabilize");
    let later = all.iter().filter(|done| done.step > since);
    later.filter(|done| is_wave(done.action.to_string())).map(|done| done.step).collect()
}

fn are_tables_right(view: &RunView) -> bool {
    let property =
        view.properties.iter().find(|it| OVERLAYS.iter().any(|(_, name)| it.name == *name));
    property.is_none_or(|it| it.verdict == VerdictStatus::Holds)
}

/// Makes a move, plays to its outcome, and checks what is true of every outcome.
#[track_caller]
fn checked(session: &mut Session, action: &Move) -> Outcome {
    let start = session.current_step();
    let outcome = play(session, action);
    let link = session.link().write();
    let place = format!("{link}\n{}", outcome.text(English));
    println!("{place}");

    let mut reopened = open(&link).expect(&link);
    reopened.seek(session.current_step());
    let again = reopened.outcome(English).expect(&place);
    assert_eq!(reopened.digest(), session.digest(), "{place}");
    assert_eq!(
        (again.kind, again.step, again.repair),
        (outcome.kind, outcome.step, outcome.repair),
        "{place}"
    );
    if outcome.repair == Some(RepairResult::Repaired) {
        let is_told = |sentence: &str| outcome.text(English).contains(sentence);
        assert!(again.reason.split(". ").all(is_told), "{place}\n{}", again.reason);
        assert!(are_tables_right(&session.view_without_outcome(English)), "{place}");
    }

    reopened.seek(END);
    let rest = reopened.view_without_outcome(English);
    // A violation may follow a failed lookup, and maintenance is not planned after one.
    let is_violated = rest.properties.iter().any(|it| it.verdict == VerdictStatus::Violated);
    let is_truthful = match outcome.repair {
        Some(RepairResult::Repaired) => are_tables_right(&rest),
        Some(RepairResult::Failed) => !are_tables_right(&rest),
        Some(RepairResult::Paused) => {
            let has_next_step = outcome.remedy.is_some() || outcome.kind == OutcomeKind::Blocked;
            has_next_step && waves(session, start).is_empty()
        }
        None => is_violated || are_tables_right(&rest) && waves(session, start).is_empty(),
    };
    assert!(rest.quiescent && is_truthful, "{:?} in {place}", outcome.repair);
    outcome
}

/// Like [`checked`], for a move after which the tables must be right.
#[track_caller]
fn healed(session: &mut Session, action: &Move) -> Outcome {
    let outcome = checked(session, action);
    session.seek(END);
    let view = session.view_without_outcome(English);
    assert!(are_tables_right(&view), "{}\n{}", view.link, outcome.text(English));
    outcome
}

/// Presses each button in a healed overlay, and requires the result of that button.
#[track_caller]
fn press_every_button(session: &mut Session) {
    let (step, view) = (session.current_step(), session.view(English));
    let violated = |view: &RunView| {
        view.properties.iter().filter(|it| it.verdict == VerdictStatus::Violated).count()
    };

    for offered in &view.screen.buttons {
        let is_lookup = offered.kind == ActionKind::Lookup;
        // A lookup of one hop has no node on its route.
        if session.perform(&button(&offered.name), FreePlay, English).is_err() {
            assert_eq!(offered.name, "crash-hop", "{}", view.link);
            continue;
        }

        let outcome = session.outcome(English).expect(&view.link);
        let place = format!("{}: {}\n{}", offered.name, outcome.link, outcome.text(English));
        assert!(outcome.step > session.current_step() || is_lookup, "{place}");

        session.seek(outcome.step);
        let after = session.view(English);
        let lookup = after.overlay.as_ref().and_then(|it| it.lookup.as_ref()).expect(&place);
        let owner = &after.processes[lookup.owner.expect(&place) as usize].name;
        assert_eq!(outcome.kind, OutcomeKind::Survived, "{place}");
        let result = match after.overlay.as_ref().and_then(|it| it.join.as_ref()) {
            Some(_) => format!("{owner} has joined"),
            None => format!(" finds {owner}"),
        };
        assert!(outcome.headline.contains(&result), "{place}");
        assert!(!is_lookup || violated(&after) == violated(&view), "{place}");

        session.undo();
        session.seek(step);
    }
}

fn node_count(protocol: &str) -> u32 {
    opening(protocol).link().scenario.processes
}

#[test]
fn crash_and_restart_are_repaired() {
    for (protocol, _) in OVERLAYS {
        for p in sampled(node_count(protocol), 12) {
            let mut session = at_rest(protocol);
            let crash = healed(&mut session, &gesture(&format!("crash.{p}")));
            assert_eq!(crash.repair, Some(RepairResult::Repaired), "{}", crash.link);
            let first_wave = waves(&session, 0).first().copied().unwrap_or(crash.step);
            assert!(crash.step - first_wave < MAX_REPAIR_STEPS, "{}", crash.link);

            let restart = healed(&mut session, &gesture(&format!("recover.{p}")));
            assert_eq!([crash.kind, restart.kind], [OutcomeKind::Survived; 2], "{}", restart.link);
        }
    }
}

#[test]
#[ignore = "more"]
fn end_of_a_lag_or_a_partition_heals_in_place() {
    for (protocol, _) in OVERLAYS {
        let count = node_count(protocol);
        for p in sampled(count, 5) {
            let lag = opening(protocol).view(English).edge_lag;
            let half: Vec<String> = (p..p + count / 2).map(|q| (q % count).to_string()).collect();
            for (fault, reversal) in [
                (format!("move.{p}.1000.877;lag.{p}.{lag}"), format!("move.{p}.450.550;lag.{p}.0")),
                (format!("split.{p}"), "join".to_owned()),
                (format!("split.{}", half.join("-")), "join".to_owned()),
            ] {
                let mut session = at_rest(protocol);
                let outcome = checked(&mut session, &gesture(&fault));
                assert!(waves(&session, 0).is_empty(), "{}", outcome.link);

                healed(&mut session, &gesture(&reversal));
                assert_eq!(session.view(English).screen.run_number, 1, "{}", outcome.link);
                if p % sample_size(2, 1) == 0 {
                    press_every_button(&mut session);
                }
            }
        }
    }
}

#[test]
fn suspected_leaf_is_asked_to_show_that_it_is_up() {
    let mut session = at_rest("pastry");
    checked(&mut session, &gesture("split.11-0-1-2-3-4"));
    assert_eq!(healed(&mut session, &gesture("join")).repair, Some(RepairResult::Repaired));
}

#[test]
fn healing_after_a_violation_and_the_next_moves_get_their_own_results() {
    let mut session = at_rest("pastry");
    assert_eq!(play(&mut session, &gesture("lag.4.600")).kind, OutcomeKind::Violated);

    let outcome = healed(&mut session, &gesture("lag.4.0"));
    assert_eq!(outcome.kind, OutcomeKind::Survived, "{}", outcome.text(English));
    assert!(session.view(English).failed_property.is_some());
    press_every_button(&mut session);
}

#[test]
#[ignore = "more"]
fn healing_is_not_judged_by_a_lookup_from_before_it() {
    for (protocol, _) in OVERLAYS {
        let count = node_count(protocol);
        for p in sampled(count, 6) {
            let half: Vec<String> = (p..p + count / 2).map(|q| (q % count).to_string()).collect();
            let mut session = opening(protocol);
            play(&mut session, &gesture(&format!("split.{}", half.join("-"))));

            let outcome = healed(&mut session, &gesture("join"));
            // One-Hop's suspicions outlast the partition, and can still give a slice a second leader.
            let has_two_leaders = outcome.headline.contains("had a wrong leader");
            assert!(outcome.kind == OutcomeKind::Survived || has_two_leaders, "{}", outcome.link);
        }
    }
}

#[test]
#[ignore = "more"]
fn wrong_leader_that_has_been_replaced_is_told_in_the_past_with_its_step() {
    let (count, mut told) = (node_count("one-hop"), 0);
    for p in 0..count {
        let side: Vec<String> = (p..p + 3).map(|q| (q % count).to_string()).collect();
        let mut session = opening("one-hop");
        play(&mut session, &gesture(&format!("split.{}", side.join("-"))));

        let outcome = healed(&mut session, &gesture("join"));
        assert!(!outcome.headline.contains("is taken for a leader"), "{}", outcome.link);
        if !outcome.headline.contains("had a wrong leader") {
            continue;
        }

        let mut leaders_at = |step: u32| {
            session.seek(step);
            let properties = session.view_without_outcome(English).properties;
            properties.into_iter().find(|it| it.name == "one-leader").expect("a property").verdict
        };
        let (_, evidence) = outcome.reason.split_once("At step ").expect(&outcome.reason);
        let (step, rest) = evidence.split_once(", ").expect(evidence);
        let step: u32 = step.parse().expect(evidence);
        assert_eq!(leaders_at(step - 1), VerdictStatus::Holds);
        assert_eq!(leaders_at(step), VerdictStatus::Violated);
        assert!(rest.starts_with('N') && rest.contains(" slice "), "{rest}");
        told += 1;
    }
    assert!(told > 0);
}

#[test]
fn pastry_calls_a_node_closer_only_if_it_is() {
    // Two nodes in a ring of 16 keys wrongly suspect each other.
    let (mut closer, mut ties) = (0, 0);
    for other in 1..16 {
        let link = format!(
            "#v1/pastry?bits=4&b=2&ids=00,{}{}&do=split.0;ask.0.keep-alive;ask.1.keep-alive&at=60",
            other / 4,
            other % 4
        );
        let mut run = open(&link).expect(&link);
        run.seek(END);
        let view = run.view_without_outcome(English);
        let property =
            view.properties.iter().find(|it| it.name == "correct-delivery").expect("a property");
        if property.verdict != VerdictStatus::Violated {
            continue;
        }

        let words: Vec<&str> = property.why.split([' ', ',']).collect();
        let numbers = words.iter().filter_map(|word| i32::from_str_radix(word, 4).ok());
        let [claimant, key, owner] = numbers.collect::<Vec<_>>()[..] else {
            panic!("{}", property.why)
        };
        let distance = |node: i32| (node - key).rem_euclid(16).min((key - node).rem_euclid(16));
        if distance(owner) < distance(claimant) {
            assert!(property.why.contains("and closer"), "{}", property.why);
            closer += 1;
        } else {
            assert_eq!(distance(owner), distance(claimant), "{}", property.why);
            assert!(property.why.contains("as close"), "{}", property.why);
            ties += 1;
        }
    }
    assert!(closer > 0 && ties > 0);
}

#[test]
#[ignore = "more"]
fn healing_repeats_a_failed_join() {
    for protocol in ["pastry", "chord", "one-hop", "kademlia"] {
        let mut session = at_rest(protocol);
        play(&mut session, &gesture("crash.0"));
        play(&mut session, &gesture("split.0"));
        let restart = play(&mut session, &gesture("recover.0"));
        assert!(restart.headline.ends_with("fails to join.") && restart.is_unproved, "{restart:?}");

        let healing = healed(&mut session, &gesture("join"));
        assert_eq!(healing.text(English).matches("has joined").count(), 1, "{healing:?}");
        assert!(session.view(English).overlay.expect("an overlay").nodes[0].is_member);
    }
}

#[test]
fn healing_that_fails_says_so() {
    // Each side forgets the other.
    let link = "#v1/one-hop?ids=10,40&name=opening&do=split.0;ask.0.lookup.40;20:ask.1.lookup.10";
    let mut session = open(link).expect("it opens");
    session.seek(END);

    let outcome = checked(&mut session, &gesture("join"));
    assert_eq!(outcome.headline, "The overlay does not heal.");
    assert_eq!(outcome.repair, Some(RepairResult::Failed));
}

#[test]
#[ignore = "more"]
fn loss_of_any_message_of_an_opening_is_repaired() {
    for (protocol, _) in OVERLAYS {
        let (mut session, mut dropped) = (opening(protocol), Vec::new());
        for step in sampled(at_rest(protocol).current_step(), 5) {
            session.seek(step);
            for message in session.view_without_outcome(English).messages {
                if dropped.contains(&message.id) {
                    continue;
                }

                let outcome = checked(&mut session, &gesture(&format!("drop.{}", message.id)));
                assert_ne!(outcome.repair, Some(RepairResult::Failed), "{}", outcome.link);
                session.undo();
                dropped.push(message.id);
            }
        }
    }
}

#[test]
#[ignore = "more"]
fn no_single_crash_makes_a_lookup_fail_unless_it_hits_the_origin() {
    for protocol in ["pastry", "chord", "one-hop", "kademlia"] {
        let (mut session, count) = (opening(protocol), node_count(protocol));
        for index in sampled(count * at_rest(protocol).current_step(), 31) {
            let (step, p) = (1 + index / count, index % count);
            session.seek(step);
            let lookup = session.view_without_outcome(English).overlay.and_then(|it| it.lookup);

            let outcome = checked(&mut session, &gesture(&format!("crash.{p}")));
            let is_origin = lookup.is_some_and(|lookup| lookup.origin == p);
            let text = outcome.text(English);
            assert!(outcome.kind == OutcomeKind::Survived || is_origin, "{}\n{text}", outcome.link);
            session.undo();
        }
    }
}

#[test]
#[ignore = "more"]
fn crash_of_a_neighbour_is_survived_once_the_repair_has_ended() {
    for (protocol, _) in OVERLAYS {
        let count = node_count(protocol);
        for p in sampled(count, 12) {
            let mut session = at_rest(protocol);
            let start = session.current_step();
            let end = play(&mut session, &gesture(&format!("crash.{p}"))).step;

            // The openings list their nodes in the order of the ring.
            for neighbour in [(p + 1) % count, (p + count - 1) % count] {
                let crash = gesture(&format!("crash.{neighbour}"));
                for offset in sampled(end - start - 1, 16) {
                    session.seek(start + 1 + offset);
                    checked(&mut session, &crash);
                    session.undo();
                }

                session.seek(end);
                let outcome = healed(&mut session, &crash);
                assert_eq!(outcome.kind, OutcomeKind::Survived, "{}", outcome.link);
                session.undo();
            }
        }
    }
}

#[test]
fn new_node_is_known_before_it_is_looked_up() {
    for protocol in ["pastry", "chord"] {
        let mut session = at_rest(protocol);
        let outcome = healed(&mut session, &button("add-node"));

        let lookup = session.view(English).overlay.and_then(|it| it.lookup).expect("a lookup");
        assert_eq!(lookup.owner, Some(node_count(protocol)), "{}", outcome.link);
    }
}

/// An overlay, the moves, each at the result of the one before, and a part of the last sentence.
const SENTENCES: &[(&str, &[&str], &str)] = &[
    ("pastry", &["crash.7"], "noticed that 2302 is silent, and every leaf set is right again."),
    ("chord", &["crash.6"], "that N42 is silent, and every successor list is right again."),
    ("one-hop", &["crash.0"], "that N1 is silent, and every membership table is right again."),
    ("kademlia", &["crash.7"], "1001, and the others will drop it when they next try it."),
    ("chord", &["lag.6.600", "crash.8"], "Maintenance is paused here until N42 is back."),
    ("one-hop", &["lag.4.4000", "lag.4.0"], "and every membership table is right again."),
    ("chord", &["split.6", "crash.8"], "paused here, because each side would forget the other."),
    ("chord", &["split.6", "join"], "Maintenance during a partition can break the ring."),
    ("pastry", &["lag.4.600", "lag.4.0"], "sent keep-alives, and every leaf set is right again."),
];

#[test]
fn sentence_says_who_noticed_and_what_is_right_again() {
    for (protocol, moves, words) in SENTENCES {
        let mut session = at_rest(protocol);
        for next in *moves {
            play(&mut session, &gesture(next));
        }

        let reason = session.outcome(English).expect("an outcome").reason;
        assert!(reason.contains(words), "{protocol} {moves:?}: {reason}");
        println!("{}", session.outcome(Chinese).expect("an outcome").text(Chinese));
    }
}

#[test]
fn offered_step_brings_a_slow_node_back_to_its_place() {
    let mut session = at_rest("one-hop");
    let paused = play(&mut session, &gesture("move.4.1000.877;lag.4.4000"));
    assert_eq!(paused.remedy.expect("a next step").label, "Bring N22 back");

    healed(&mut session, &Move::Remedy);
    assert!(!session.view(English).overlay.expect("an overlay").nodes[4].is_moved);
}

#[test]
fn repair_names_each_entry_that_has_changed() {
    let pastry = [
        "2130 replaces leaf 2302 by 2320",
        "2210 replaces leaf 2302 by 2331",
        "2320 replaces leaf 2302 by 2130",
        "2331 replaces leaf 2302 by 2210",
    ];
    let chord = [
        "N42's successor list is now N48 and N56",
        "N48's successor is now N56",
        "N56's predecessor is now N48",
    ];

    for (protocol, crash, lines) in
        [("pastry", "crash.7", &pastry[..]), ("chord", "crash.8", &chord)]
    {
        let mut session = at_rest(protocol);
        let start = session.current_step();
        let end = play(&mut session, &gesture(crash)).step;

        let mut changes = Vec::new();
        for step in start..=end {
            session.seek(step);
            let repair = session.view_without_outcome(English).overlay.and_then(|it| it.repair);
            assert!(repair.as_ref().is_none_or(|it| !it.changes.is_empty()), "{protocol} {step}");
            changes = repair.map_or_default(|it| it.changes);
        }
        assert_eq!(Vec::from_iter(changes.iter().map(|change| change.text.as_str())), lines);
    }
}

#[test]
fn one_undo_removes_the_gesture_and_its_repair() {
    let mut session = at_rest("chord");
    play(&mut session, &gesture("crash.6"));
    assert_eq!(session.view(English).screen.acted.len(), 1);

    session.undo();
    assert_eq!(interventions(&session), ["1:ask.1.lookup.54"]);
}

#[test]
fn workbench_and_other_runs_get_no_maintenance() {
    let mut workbench = at_rest("chord");
    workbench.perform(&gesture("crash.6"), Workbench, English).expect("it is possible");

    // Lessons and challenges have such runs.
    let mut other = open("#v1/chord?ids=1,8,14,21,32,38,42,48,51,56").expect("it opens");
    other.perform(&gesture("crash.6"), FreePlay, English).expect("it is possible");

    for session in [workbench, other] {
        assert!(waves(&session, 0).is_empty());
        assert_eq!(session.outcome(English).expect("an outcome").repair, None);
    }
}

#[test]
fn old_acknowledgement_does_not_lose_a_repeated_lookup() {
    let mut session = opening("pastry");
    session.seek(4);
    let outcome = play(&mut session, &gesture("crash.4"));
    assert_eq!(outcome.headline, "A lookup from 0210 finds 2331 anyway.");
}

#[test]
fn get_of_an_absent_key_is_an_answer() {
    for overlay in ["chord?ids=8,24,40,56", "one-hop?ids=8,24,40,56", "pastry?n=6", "kademlia?n=6"]
    {
        let session = open(&format!("#v1/{overlay}&do=ask.1.get.11")).expect(overlay);
        let outcome = session.outcome(English).expect(overlay);
        assert_eq!((outcome.kind, &outcome.remedy), (OutcomeKind::Survived, &None), "{overlay}");
        assert!(outcome.headline.contains("no value"), "{overlay}: {}", outcome.headline);
    }
}
