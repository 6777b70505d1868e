//! Tests the property *one value chosen* of Paxos and Multi-Paxos.

use super::verdicts::{assert_verdict, verdicts};
use crate::support::exhaustive::explore;
use bivalent::check::VerdictStatus::{Holds, Violated};
use bivalent::session::open;
use bivalent::wire::{FaultBudget, SearchRound, SearchTarget};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::collections::{BTreeMap, BTreeSet};

const BY_HAND: &str = "#v1/paxos?n=3&schedule=async&proposers=0&learn=off";

/// The answer to a question of MIT 6.824's quiz of 2012.
const QUIZ: &str = "bug=wrong-pick&do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;\
    ask.1.propose.2;next.1-3;next.1-4;next.1-5;next.2-1;next.1-7;next.1-8;drop.1-9;drop.2-2;\
    ask.2.propose.3;next.2-3;next.2-5;next.0-9;next.2-6;next.2-7;next.2-8;next.2-9;next.0-10;\
    next.2-10;next.2-11;next.2-12";

/// p0 has asked for votes for 1, and has voted itself.
const ONE_VOTE: &str = "do=ask.0.propose.1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5";

#[test]
fn two_chosen_values_are_a_violation_although_only_one_is_learned() {
    let at = |step| format!("{BY_HAND}&{QUIZ}&at={step}");
    assert_verdict(&at(12), "one-chosen", Holds, &["No value is chosen"]);
    assert_verdict(&at(21), "one-chosen", Holds, &["2 is chosen"]);
    let evidence = ["(p1 and p2) accepted 2 in ballot 5", "(p0 and p1) accepted 1 in ballot 9"];
    assert_verdict(&at(22), "one-chosen", Violated, &evidence);
    assert_eq!(verdicts(&at(27), "one-chosen")[0].witness, [12, 13, 21, 22]);
    assert_verdict(&at(27), "agreement", Holds, &[]);
    let violation = open(&at(27)).expect("it opens").view(English).script.violation;
    let violation = violation.expect("the run has one");
    assert_eq!(violation.cause.as_deref(), Some("p2 adopted 1 instead of 2"));
}

#[test]
fn vote_counts_only_if_it_was_stored_or_sent() {
    // A vote is an output, a write and a reply. With `late-persist` the last two are exchanged.
    for (bug, effects, is_chosen) in [
        ("none", 1, false),
        ("none", 2, true),
        ("late-persist", 1, false),
        ("late-persist", 2, true),
        ("vote-amnesia", 2, false),
        ("vote-amnesia", 3, true),
    ] {
        let link = format!("{BY_HAND}&bug={bug}&{ONE_VOTE};crashduring.1.{effects};next.0-6&at=8");
        let why = if is_chosen { "1 is chosen" } else { "No value is chosen" };
        assert_verdict(&link, "one-chosen", Holds, &[why]);
    }
}

#[test]
#[ignore = "slow"]
fn verdict_matches_the_accepted_messages_of_random_runs() {
    let mut violated = 0;
    for seed in 0..150 {
        let link = format!(
            "#v1/paxos?n=3&proposers=3&schedule=async&loss=200&bug=stale-replies&seed={seed}"
        );
        let mut run = open(&link).expect("it opens");
        run.seek(150);
        let mut voters: BTreeMap<_, BTreeSet<u32>> = BTreeMap::new();
        let sends = run.events(0, 151, English).events.into_iter().flat_map(|event| event.sends);
        for vote in sends.filter(|message| message.kind == "accepted") {
            voters.entry((vote.mark, vote.text)).or_default().insert(vote.from);
        }
        let majorities = voters.iter().filter(|(_, who)| who.len() >= 2);
        let chosen: BTreeSet<_> = majorities.map(|((value, _), _)| value).collect();
        let (_, verdict) = run.verdicts(English).pop().expect("it is the last property");
        assert_eq!(verdict.status == Violated, chosen.len() > 1, "{link}");
        assert_eq!(verdict.why.starts_with("No value"), chosen.is_empty(), "{link}");
        violated += u32::from(chosen.len() > 1);
    }
    assert!(violated > 0);
}

#[test]
fn multi_paxos_chooses_per_slot() {
    let initial = "(p0 and p1) accepted";
    let link = "#v1/multi-paxos?n=3&logs=11/10/0&at=0";
    assert_verdict(link, "one-chosen", Holds, &["in slot 1", initial, "before the run"]);
    assert_verdict("#v1/multi-paxos?n=1&at=5", "one-chosen", Holds, &["is chosen in slot 1"]);

    let mut run = open("#v1/multi-paxos?n=3&bug=vote-amnesia").expect("it opens");
    let faults = FaultBudget { crashes: 1, timeouts: 2, ..FaultBudget::default() };
    let found = explore(&run, SearchTarget::Violation, faults);
    run.act(&found.trace.expect("there is a counterexample")).expect("it replays");
    let link = run.link().text();
    assert_verdict(&link, "one-chosen", Violated, &["Both", "are chosen in slot 1"]);
    assert_verdict(&link, "one-value", Holds, &[]);
    let violation = run.view(English).script.violation.expect("the run has one");
    assert!(violation.cause.is_some_and(|it| it.contains("forgot its vote")), "{link}");
}

#[test]
fn search_says_only_of_a_chosen_value() {
    let result = |link: String, value| {
        let mut run = open(&link).expect("it opens");
        run.seek(run.link().scenario.at.max(7));
        let target = SearchTarget::DecisionOtherThan(value);
        explore(&run, target, FaultBudget::default()).description.expect("it has ended")
    };
    let open = result(format!("{BY_HAND}&{ONE_VOTE};drop.0-6"), 1);
    assert!(open.starts_with("No run within these bounds decides"), "{open}");
    let chosen = result(format!("{BY_HAND}&{ONE_VOTE};next.0-6"), 1);
    assert!(chosen.starts_with("Only 1 can be decided now"), "{chosen}");
    let decided = result("#v1/paxos?n=1&proposers=1".to_owned(), 77);
    assert!(decided.starts_with("Found: p0 has already decided X"), "{decided}");
}

#[test]
fn outlook_asks_who_knows_exactly_when_a_value_is_chosen() {
    for seed in 0..sample_size(4, 30) {
        let link = format!("#v1/paxos?n=3&proposers=3&schedule=async&loss=200&seed={seed}");
        let mut run = open(&link).expect("it opens");
        for step in (10..=150).step_by(5) {
            run.seek(step);
            let (_, chosen) = run.verdicts(English).pop().expect("it is the last property");
            let outlook = run.view(English).summary.expect("Paxos has one");
            let asks = outlook.parts.iter().any(|part| part.title.starts_with("Who knows"));
            assert_eq!(asks, !chosen.witness.is_empty(), "{link}&at={step}");
        }
    }
}

#[test]
fn event_lines_say_what_is_wanted_adopted_and_chosen() {
    let link = format!(
        "{BY_HAND}&{ONE_VOTE};next.0-6;ask.2.propose.2;next.2-2;next.2-3;next.1-3;next.2-4"
    );
    let mut run = open(&link).expect("it opens");
    run.seek(12);
    let events = run.events(0, 13, English).events;
    for (words, step) in [
        ("is now chosen", 7),
        ("wants 2", 8),
        ("adopts 1 from ballot 1 instead of its own 2", 12),
        ("proposes", 5),
    ] {
        let steps =
            events.iter().filter(|event| event.text.contains(words)).map(|event| event.step);
        assert_eq!(steps.collect::<Vec<_>>(), [step], "{words}");
    }
}

#[test]
fn paxos_is_safe_exactly_if_the_quorums_of_its_phases_intersect() {
    for (q1, q2) in [(1, 1), (1, 2), (2, 1), (1, 3), (3, 1), (9, 1)] {
        let link = format!("#v1/paxos?n=3&learn=off&q1={q1}&q2={q2}");
        let run = open(&link).expect("it opens");
        let round = SearchRound::Exhaustive { faults: FaultBudget::default(), most: 100_000 };
        let result = run.search(SearchTarget::Violation, round, English).expect("it is searched");
        assert_eq!(result.excluded.is_some(), q1 + q2 > 3, "{link}");
        let cause = result.finding.map(|found| run.driver().refine(found, English).finding.cause);
        assert_eq!(
            cause.is_some_and(|cause| cause.contains("do not intersect")),
            q1 + q2 <= 3,
            "{link}"
        );
    }
}

#[test]
fn new_multi_paxos_leader_says_what_it_adopts() {
    let logs = "#v1/multi-paxos?n=3&schedule=async&commands=0&logs=42/402/102&heartbeats=off";
    let mut run =
        open(&format!("{logs}&do=crash.0;ask.2.lead;next.2-2;next.1-1")).expect("it opens");
    run.seek(4);
    let events = run.events(0, 5, English).events;
    let lines: Vec<_> = events.iter().filter(|event| event.text.contains("adopts")).collect();
    assert_eq!(lines.len(), 1, "{events:?}");
    assert!(lines[0].text.contains("in slot 1, fills slot 2 with a no-op"), "{}", lines[0].text);
}
