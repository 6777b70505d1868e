//! Tests that event lines state changes of role, term, view and ballot, and say why a process acts.

use crate::figures::story::built_in;
use crate::support::variants::run_link;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::open;
use bivalent::wire::{EventKind, EventView};
use bivalent::words::Language::{self, Chinese, English};
use std::collections::BTreeSet;

fn event(link: &str, step: u32, language: Language) -> EventView {
    let mut run = open(link).expect("it opens");
    run.seek(step);
    run.events(step, step + 1, language).events.remove(0)
}

#[test]
fn reply_that_deposes_a_leader_is_not_ignored() {
    let link = "#v1/raft?n=3&do=30:split.2;130:join";
    let deposed = event(link, 136, English);
    let effects = "steps down as leader, becomes a follower and raises its term from 2 to 8.";
    assert!(deposed.text.contains(&format!("from p2, {effects}")), "{}", deposed.text);
    assert_eq!(deposed.ignored, None);
    let chinese = event(link, 136, Chinese).text;
    assert!(chinese.contains("，不再是领导者，成为跟随者，任期从 2 升到 8。"), "{chinese}");
    let timeout = event(link, 140, English).text;
    assert!(timeout.contains("so p2 raises its term from 8 to 9 and sends"), "{timeout}");

    let mut run = open(link).expect("it opens");
    run.seek(135);
    assert!(run.view(English).coming.is_some_and(|step| step.matters));
}

#[test]
fn paxos_states_its_ballots() {
    let link = "#v1/paxos?n=3&proposers=0&bug=promise-amnesia&do=ask.0.propose.1;next.0-2;crash.1;recover.1";
    for (step, effects) in [
        (1, "so it becomes a proposer, starts ballot 1, wants 1"),
        (2, "from p0, promises ballot 1 and replies with Promise."),
        (4, "restarts and forgets its promise for ballot 1."),
    ] {
        let text = event(link, step, English).text;
        assert!(text.contains(effects), "{text}");
    }
}

/// Returns the part of an English line that follows its cause, without a repeated subject.
fn effects(line: &str) -> &str {
    // The decision to reject a message comes before its other effects.
    if let Some((_, rest)) = line.split_once(". It also ") {
        return rest;
    }

    let is_outside = |at: usize| line[..at].matches('(').count() == line[..at].matches(')').count();
    let ends = [", ", " and "].into_iter().flat_map(|it| line.match_indices(it));
    let end = ends.filter(|(at, _)| is_outside(*at)).min();
    let rest = end.map_or("", |(at, separator)| &line[at + separator.len()..]);
    let rest = rest.trim_start_matches("and ");
    rest.strip_prefix("so ").and_then(|it| it.split_once(' ')).map_or(rest, |it| it.1)
}

/// Compares the lines with the roles that the network drawing shows before and after each step.
#[test]
fn every_change_of_a_displayed_role_or_term_comes_first() {
    const OPENINGS: [&str; 8] =
        ["steps down", "becomes", "enters", "starts", "stops", "is ", "raises", "falls"];
    let mut changes = 0;
    for protocol in AnyProtocol::ALL {
        let link = run_link(protocol.info().name, "seed=3&storm=12&loss=50");
        let mut run = open(&link).expect("it opens");
        let mut before = run.view(English).processes;
        while run.current_step() < 120
            && before.iter().any(|it| it.role.is_some())
            && run.step(1) > 0
        {
            let after = run.view(English).processes;
            let event =
                run.events(run.current_step(), run.current_step() + 1, English).events.remove(0);
            for (old, new) in before.iter().zip(&after) {
                let [old, new] = [old, new].map(|it| it.role.clone().map(|it| (it.title, it.term)));
                if old == new || event.turn.is_some() || event.kind == EventKind::Refused {
                    continue;
                }
                let effects = effects(&event.text);
                let is_first = OPENINGS.iter().any(|it| effects.starts_with(it));
                assert!(is_first && event.ignored.is_none(), "{link}: {}", event.text);
                let term = new.and_then(|(_, term)| term);
                if let Some((number, _)) =
                    term.filter(|it| old.is_some_and(|old| old.1.as_ref() != Some(it)))
                {
                    assert!(effects.contains(&format!(" {number}")), "{link}: {}", event.text);
                }
                changes += 1;
            }
            before = after;
        }
    }
    assert!(changes > 30, "{changes}");
}

const CHORD_LOOKUP: &str = "chord?ids=1,8,14,21,32,38,42,48,51,56&do=ask.1.lookup.54";
const ONE_HOP_JOIN: &str = "one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=ask.11.join";
const LOST_ELECTION: &str =
    "raft?n=3&schedule=async&do=fire.0-1;fire.2-1;next.0-1;next.1-1;next.0-4";
const TWO_REQUESTS: &str = "mutex?n=3&turns=0&do=ask.0.request;ask.1.request";

/// Runs, steps, and a part of the English line of that step.
const REASONS: &[(&str, u32, &str)] = &[
    ("paxos?n=3", 3, "It has 1 of the 2 promises it needs, from p0."),
    ("paxos?n=3", 16, "p2 ignores p0's Accept (X in ballot 1), because it has promised ballot 2."),
    ("paxos?n=3", 19, "Y has the votes of 2 of 3 in ballot 2"),
    ("paxos?proposers=1&backoff=on&do=3:crash.0", 12, "wants to learn whether one was chosen"),
    ("raft", 2, "votes for p3. It remembers no other vote in term 1"),
    ("raft", 6, "It has 2 of the 3 votes it needs, from p3 and p4."),
    ("raft", 16, "from p2, commits entries 1–2"),
    ("raft", 16, "entry 2 is on 3 of 5 servers: p2, p3 and p4."),
    ("raft?n=3&logs=12/12/1&no-op=off&commands=0", 29, "but it is of an earlier term"),
    ("pbft", 6, "Prepare (X as number 1, view 0) from p1"),
    ("pbft", 6, "2 of 3: its own pre-prepare, and p1's prepare."),
    ("pbft", 11, "It has 2 of the 3 commits it needs, from p1 and p2."),
    ("pbft", 18, "executes X (a := 10)"),
    ("pbft", 26, "It has 1 of the 2 matching replies it needs, from p0."),
    ("pbft?do=crash.0;cut.4-3", 25, "because enough others ask: p1 and p2."),
    (
        "pbft?n=6&jitter=0&clients=2&do=2:drop.0-1;drop.0-2;drop.0-3;14:crash.0",
        78,
        "None reports a request for number 1, so it proposes null.",
    ),
    ("lamport?n=2&pattern=quiet&do=ask.0.send.1", 2, "max(0, 1) + 1 = 2"),
    ("commit?n=3", 3, "It has 2 of the 3 yes votes it needs"),
    (
        "pastry?n=12&ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300&do=ask.1.lookup.2332",
        1,
        "0210 shares 0 digits with the key",
    ),
    (CHORD_LOOKUP, 1, "Of the usable fingers of N8, N42 is the last before the key."),
    (ONE_HOP_JOIN, 2, "By its table, N49 is the slice leader for N59."),
    (TWO_REQUESTS, 4, "number 1 in its queue. Its own request 1.1 waits behind p0's 1.0."),
    (TWO_REQUESTS, 9, "It still needs a timestamp later than 1.0 from p2."),
    (TWO_REQUESTS, 13, "It removes p0's request."),
    ("paxos?proposers=1&do=split.0", 8, "sends Prepare to all"),
    ("paxos?proposers=1&do=split.0", 8, "The messages to p1, p2, p3 and p4 are lost."),
    ("raft?n=3&do=split.0", 3, "sends RequestVote to all others"),
    ("pbft?do=split.3", 2, "Pre-prepare to p1, p2 and p3"),
    ("pbft?do=split.3", 2, "The message to p3 is lost."),
    ("commit?n=7&loss=1000", 0, "Of the messages, 6 are lost."),
    ("commit?n=3&do=dup.0-1", 1, "is duplicated."),
    ("one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=ask.11.join", 6, "new neighbour"),
    ("pbft?do=crash.0", 39, "p3 keeps p1's Pre-prepare"),
    ("pbft?n=6&clients=2&requests=2", 59, "gives Z the sequence number 3"),
    (LOST_ELECTION, 5, "It gives up its campaign, because p0 has already won term 1."),
    (
        "chord?ids=1,8,14,21,32,38,42,48,51,56&do=crash.2;ask.1.lookup.12",
        4,
        "N8's successor N14 did not answer, so it takes N21",
    ),
];

#[test]
fn steps_say_why() {
    for (run, step, expected) in REASONS {
        let text = event(&format!("#v1/{run}"), *step, English).text;
        assert!(text.contains(expected), "{run}, step {step}: {text}");
    }
}

#[test]
fn a_candidate_that_hears_from_the_leader_uses_the_rule_about_terms() {
    let mut run = open(&format!("#v1/{LOST_ELECTION}")).expect("it opens");
    run.seek(5);
    assert_eq!(run.view_without_outcome(English).rules, ["append", "term"]);
}

/// Built-in scenarios with a clause off, steps, and a part of the English line of that step.
const REASONS_WITHOUT_A_CLAUSE: &[(&str, u32, &str)] = &[
    ("paxos/stale-replies", 15, "It counts a majority, and proposes X."),
    ("raft/heartbeat-commits", 17, "The leader has committed up to entry 1."),
    ("pbft/quorum-off-by-one", 5, "a quorum: the primary's pre-prepare, and its own prepare."),
    ("commit/impatient", 8, "It voted yes, but does not wait for the decision."),
    ("lamport/no-jump", 25, "does not add 1 to the larger number"),
    ("mutex/own-first", 6, "It puts its request 1.1 before p0's 1.0"),
    ("mutex/no-jump", 16, "does not move past 7"),
    ("mutex/wrong-request-removed", 15, "removes p0's request, although the release is from p2"),
    ("chord/blind", 12, "becomes its successor without a probe"),
    ("pastry/two-owners-at-a-gap", 5, "It finds no next hop, so it keeps the key."),
    ("one-hop/leader-anywhere", 19, "By its table, N49 leads its slice"),
];

#[test]
fn steps_say_why_with_a_clause_off() {
    for (scenario, step, expected) in REASONS_WITHOUT_A_CLAUSE {
        let text = event(&built_in(scenario).link().write(), *step, English).text;
        assert!(text.contains(expected), "{scenario}, step {step}: {text}");
    }
}

/// The states behind a reason are replayed from earlier ones that the run keeps.
#[test]
fn reasons_do_not_depend_on_the_order_of_reading() {
    const LAST: u32 = 60;
    let stormy = ["paxos", "raft", "pbft"]
        .map(|name| (name, open(&run_link(name, "seed=3&storm=12&loss=50")).expect("it opens")));
    let switched = REASONS_WITHOUT_A_CLAUSE.iter().map(|(name, ..)| (*name, built_in(name)));
    for (name, mut run) in stormy.into_iter().chain(switched) {
        run.seek(LAST);
        let in_order = run.events(0, run.current_step() + 1, English).events;

        for event in in_order.iter().rev().step_by(3) {
            let alone = run.events(event.step, event.step + 1, English).events.remove(0);
            assert_eq!(alone.text, event.text, "{name}");
            run.seek(event.step);
            assert_eq!(run.view_without_outcome(English).happened, event.text, "{name}");
        }
    }
}

#[test]
fn each_request_of_pbft_has_its_own_name_in_texts_and_pictures() {
    let mut run = open("#v1/pbft?n=8&clients=4&requests=8").expect("it opens");
    run.seek(1500);
    let view = run.view_without_outcome(English);

    let mut names = BTreeSet::new();
    for event in run.events(0, run.current_step(), English).events {
        for request in event.sends.iter().filter(|message| message.kind == "request") {
            let name = view.value_name(request.mark.expect("a request has a mark"));
            assert!(request.text.contains(&format!("{name}: ")), "{name}: {}", request.text);
            assert!(name.len() <= 3, "{name}");
            names.insert(name);
        }
    }
    assert_eq!(names.len(), 32, "{names:?}");
}
