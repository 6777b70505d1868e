//! Unit tests for each rule of Paxos, and for the paper's example ballots.

mod ballots;
mod guards;

use super::Paxos;
use super::messages::{Disk, Input, Message, Reason, Vote};
use super::process::{PaxosProcess, ProposerState};
use ballots::{BallotRecord, BallotViolation, check_ballot_conditions, parse_process_letters};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Context, Effect, Effects, Process, ProcessId, ProcessSet};

const ME: ProcessId = ProcessId(0);

fn cx() -> Context {
    Context::in_test(ME, 3)
}

fn ballot(round: u32, leader: u32) -> Ballot {
    Ballot::new(round, ProcessId(leader))
}

fn paxos_process(bug: &str) -> PaxosProcess {
    let mut scenario = Paxos.default_scenario();
    for (name, value) in [("n", "3"), ("proposers", "0"), ("bug", bug)] {
        scenario.set(name, value).expect("these can be set");
    }
    Paxos.process(ME, 3, &scenario.settings)
}

/// Delivers a message to a process and returns its effects.
fn receive(process: &mut PaxosProcess, from: u32, message: Message) -> Vec<Effect<PaxosProcess>> {
    let mut fx = Effects::default();
    process.receive(cx(), ProcessId(from), &message, &mut fx);
    fx.list().to_vec()
}

fn sends(effects: &[Effect<PaxosProcess>]) -> Vec<Message> {
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { message, .. } => Some(*message),
        _ => None,
    });
    sent.collect()
}

fn ignored(effects: &[Effect<PaxosProcess>]) -> Option<Reason> {
    effects.iter().find_map(|effect| match effect {
        Effect::Ignored(reason) => Some(*reason),
        _ => None,
    })
}

fn last_written(effects: &[Effect<PaxosProcess>]) -> Option<Disk> {
    effects.iter().rev().find_map(|effect| match effect {
        Effect::Persist(disk) => Some(*disk),
        _ => None,
    })
}

#[test]
fn acceptor_promises_only_higher_ballots() {
    let mut p = paxos_process("none");
    let promised = receive(&mut p, 1, Message::Prepare(ballot(2, 1)));
    assert_eq!(sends(&promised), [Message::Promise(ballot(2, 1), None)]);
    for lower in [ballot(1, 2), ballot(2, 0), ballot(2, 1)] {
        let effects = receive(&mut p, 1, Message::Prepare(lower));
        assert_eq!(ignored(&effects), Some(Reason::AlreadyPromised(ballot(2, 1))), "{lower}");
        assert!(sends(&effects).is_empty());
    }
    let higher = receive(&mut p, 2, Message::Prepare(ballot(2, 2)));
    assert_eq!(sends(&higher), [Message::Promise(ballot(2, 2), None)]);
}

#[test]
fn acceptor_vote_respects_and_raises_its_promise() {
    let mut p = paxos_process("none");
    receive(&mut p, 1, Message::Prepare(ballot(2, 1)));
    let below = receive(&mut p, 1, Message::Accept(ballot(1, 1), Value(7)));
    assert_eq!(ignored(&below), Some(Reason::AlreadyPromised(ballot(2, 1))));
    let above = receive(&mut p, 2, Message::Accept(ballot(3, 2), Value(7)));
    assert_eq!(
        sends(&above),
        [Message::Accepted(ballot(3, 2), Value(7))],
        "it was not asked before"
    );
    let between = receive(&mut p, 0, Message::Prepare(ballot(3, 0)));
    assert_eq!(
        ignored(&between),
        Some(Reason::AlreadyPromised(ballot(3, 2))),
        "its vote is a promise"
    );
    let reply = receive(&mut p, 2, Message::Prepare(ballot(4, 2)));
    let vote = Vote { ballot: ballot(3, 2), value: Value(7) };
    assert_eq!(sends(&reply), [Message::Promise(ballot(4, 2), Some(vote))]);
}

#[test]
fn strict_acceptor_votes_only_in_its_promised_ballot() {
    let mut scenario = Paxos.default_scenario();
    for (name, value) in [("proposers", "0"), ("acceptor", "strict")] {
        scenario.set(name, value).expect("these can be set");
    }
    let mut p = Paxos.process(ME, 3, &scenario.settings);
    receive(&mut p, 1, Message::Prepare(ballot(2, 1)));
    let above = receive(&mut p, 2, Message::Accept(ballot(3, 2), Value(7)));
    assert_eq!(ignored(&above), Some(Reason::NotPromised), "b = nextBal, not b >= nextBal");
    let voted = receive(&mut p, 1, Message::Accept(ballot(2, 1), Value(9)));
    assert_eq!(sends(&voted), [Message::Accepted(ballot(2, 1), Value(9))]);
}

#[test]
fn acceptor_persists_before_replying() {
    let order = |effects: &[Effect<PaxosProcess>]| {
        let position = |wanted: fn(&Effect<PaxosProcess>) -> bool| effects.iter().position(wanted);
        let written = position(|e| matches!(e, Effect::Persist(_)));
        let sent = position(|e| matches!(e, Effect::Send { .. }));
        written.expect("it is written") < sent.expect("it is sent")
    };
    for (bug, first) in [("none", true), ("late-persist", false)] {
        let mut p = paxos_process(bug);
        let promised = receive(&mut p, 1, Message::Prepare(ballot(2, 1)));
        assert_eq!(order(&promised), first, "{bug}: promise");
        assert_eq!(last_written(&promised).and_then(|d| d.promised), Some(ballot(2, 1)));
        let voted = receive(&mut p, 1, Message::Accept(ballot(2, 1), Value(9)));
        assert_eq!(order(&voted), first, "{bug}: vote");
    }
}

#[test]
fn proposer_adopts_the_highest_reported_vote() {
    let vote = |round, value| Some(Vote { ballot: ballot(round, 1), value: Value(value) });
    for (bug, chosen) in [("none", Value(5)), ("wrong-pick", Value(4))] {
        let mut p = paxos_process(bug);
        receive(&mut p, 1, Message::Prepare(ballot(6, 1)));
        let mut fx = Effects::default();
        p.input(cx(), &Input::Propose(Value(1)), &mut fx);
        let mine = ballot(7, 0);
        assert_eq!(sends(fx.list())[0], Message::Prepare(mine), "above all it has heard of");
        receive(&mut p, 1, Message::Promise(mine, vote(2, 4)));
        let effects = receive(&mut p, 2, Message::Promise(mine, vote(3, 5)));
        assert_eq!(sends(&effects)[0], Message::Accept(mine, chosen), "{bug}");
    }
}

#[test]
fn ballot_needs_a_majority_of_distinct_current_votes() {
    let mut p = paxos_process("none");
    let mut fx = Effects::default();
    p.input(cx(), &Input::Propose(Value(1)), &mut fx);
    let mine = ballot(1, 0);
    receive(&mut p, 1, Message::Promise(mine, None));
    let again = receive(&mut p, 1, Message::Promise(mine, None));
    assert_eq!(ignored(&again), Some(Reason::AlreadyCounted));
    receive(&mut p, 2, Message::Promise(mine, None));
    let stale = receive(&mut p, 1, Message::Accepted(ballot(0, 0), Value(1)));
    assert_eq!(ignored(&stale), Some(Reason::Stale(ballot(0, 0))));
    receive(&mut p, 1, Message::Accepted(mine, Value(1)));
    let twice = receive(&mut p, 1, Message::Accepted(mine, Value(1)));
    assert_eq!(ignored(&twice), Some(Reason::AlreadyCounted));
    let decided = receive(&mut p, 2, Message::Accepted(mine, Value(1)));
    let voters: ProcessSet = [ProcessId(1), ProcessId(2)].into_iter().collect();
    let notice = ConsensusEvent::Decided { value: Value(1), ballot: mine, voters };
    assert!(decided.contains(&Effect::Output(notice)));
    assert_eq!(p.proposer, ProposerState::Idle);
}

/// Figure 1 of *The Part-Time Parliament*, with the five priests A, B, Γ, Δ, E as A to E.
fn figure_1() -> Vec<BallotRecord> {
    let record = |number, value: u32, quorum, voted| BallotRecord {
        number,
        value: Value(value),
        quorum: parse_process_letters(quorum),
        voted: parse_process_letters(voted),
    };
    let (a, b) = (1, 2);
    vec![
        record(2, a, "ABCD", "D"),
        record(5, b, "ABCE", "C"),
        record(14, a, "BDE", "BE"),
        record(27, b, "ACD", "ACD"),
        record(29, b, "BCD", "B"),
    ]
}

#[test]
fn figure_1_of_the_paper_meets_the_three_conditions() {
    let ballots = figure_1();
    assert_eq!(check_ballot_conditions(&ballots), Ok(()));
    let successful: Vec<u32> =
        ballots.iter().filter(|b| b.is_successful()).map(|b| b.number).collect();
    assert_eq!(successful, [27]);
}

#[test]
fn check_detects_each_violated_condition() {
    let spoiled = |spoil: fn(&mut Vec<BallotRecord>)| {
        let mut ballots = figure_1();
        spoil(&mut ballots);
        check_ballot_conditions(&ballots)
    };
    assert_eq!(spoiled(|b| b[1].number = 2), Err(BallotViolation::DuplicateNumber(2)));
    assert_eq!(
        spoiled(|b| b[4].quorum = parse_process_letters("BE")),
        Err(BallotViolation::DisjointQuorums(27, 29))
    );
    assert_eq!(spoiled(|b| b[2].value = Value(2)), Err(BallotViolation::WrongValue(14, 2)));
    assert_eq!(spoiled(|b| b[3].value = Value(1)), Err(BallotViolation::WrongValue(27, 5)));
    assert_eq!(spoiled(|b| b[4].value = Value(1)), Err(BallotViolation::WrongValue(29, 27)));
}
