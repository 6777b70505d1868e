//! Tests of each condition under which two-phase commit refuses to act on a message.

use crate::commit::TwoPhaseCommit;
use crate::commit::messages::Outcome::{Abort, Commit};
use crate::commit::messages::TransactionState::{Decided, Working};
use crate::commit::messages::{Message, OperatorDecision, Timeout};
use crate::commit::process::CommitProcess;
use crate::shared::test_process::TestProcess;

/// Starts one of three processes. p0 is the coordinator.
fn start(me: u32) -> TestProcess<CommitProcess> {
    TestProcess::start(TwoPhaseCommit, me, &[("n", "3"), ("against", "0")])
}

#[test]
fn participant_votes_no_if_it_cannot_commit_or_has_aborted() {
    assert_eq!(start(1).receive(0, Message::Prepare), [Message::Yes]);

    let mut unable = start(1);
    unable.process.config.can_commit = false;
    assert_eq!(unable.receive(0, Message::Prepare), [Message::No]);

    let mut aborted = start(1);
    aborted.fire(Timeout);
    assert_eq!(aborted.refusal(0, Message::Prepare), [Message::No]);
}

#[test]
fn coordinator_commits_only_with_a_yes_from_everyone() {
    for (from, vote, stage) in [
        (1, Message::Yes, Working),
        (2, Message::No, Decided(Abort)),
        (2, Message::Yes, Decided(Commit)),
    ] {
        let mut coordinator = start(0);
        coordinator.receive(1, Message::Yes);
        coordinator.receive(from, vote);
        assert_eq!(coordinator.record.stage, stage, "{vote:?} from p{from}");
    }
}

#[test]
fn coordinator_ignores_votes_after_it_has_aborted() {
    let mut coordinator = start(0);
    coordinator.receive(1, Message::Yes);
    coordinator.fire(Timeout);
    assert!(coordinator.ignores(2, Message::Yes));
}

#[test]
fn decision_is_final() {
    let mut participant = start(1);
    participant.receive(0, Message::Prepare);
    participant.receive(0, Message::Outcome(Commit));
    assert!(participant.ignores(0, Message::Prepare));
    assert!(participant.ignores(2, Message::Outcome(Abort)));

    participant.input(OperatorDecision(Abort));
    assert_eq!(participant.record.stage, Decided(Commit));
}

#[test]
fn participant_that_does_not_know_the_outcome_reports_none() {
    let mut participant = start(1);
    participant.receive(0, Message::Prepare);
    assert!(participant.ignores(2, Message::DecisionRequest), "it is uncertain");

    participant.input(OperatorDecision(Commit));
    assert!(participant.ignores(2, Message::DecisionRequest), "its operator has only guessed");
}

#[test]
fn operator_cannot_commit_before_the_vote() {
    let mut participant = start(1);
    participant.input(OperatorDecision(Commit));
    assert_eq!(participant.record.stage, Working);
}
