//! Finds the cause of a violation in a run of Paxos.

use super::Paxos;
use super::messages::{Message, Vote};
use crate::shared::ballot_causes::{Fact, Instance, Proposal};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::run::{Cause, Protocol, Trace};
use bivalent_wire::words::Language;

pub const NEED_RESTARTS: &[&str] =
    &["promise-amnesia", "vote-amnesia", "ballot-reuse", "late-persist"];

fn proposal(ballot: Ballot, value: Value) -> Proposal {
    (ballot, value.0.into())
}

pub fn find(run: &Trace<<Paxos as Protocol>::Process>, language: Language) -> Option<Cause> {
    let report = |vote: Option<Vote>| vote.map(|it| proposal(it.ballot, it.value));
    let mut facts = Vec::new();
    for sent in &run.sent {
        let fact = match *sent.message {
            Message::Promise(ballot, vote) => Fact::Promises(ballot, report(vote)),
            Message::Accept(ballot, value) => Fact::Proposes(proposal(ballot, value)),
            Message::Accepted(ballot, value) => Fact::Accepts(proposal(ballot, value)),
            _ => continue,
        };
        facts.push((sent.step, sent.from, fact));
    }
    for got in &run.received {
        let fact = match *got.message {
            Message::Promise(b, vote) => Fact::GetsPromise(got.from, b, report(vote)),
            Message::Accepted(ballot, _) => Fact::GetsVote(got.from, ballot),
            _ => continue,
        };
        facts.push((got.step, got.to, fact));
    }
    for &(step, p, output) in &run.outputs {
        match *output {
            ConsensusEvent::Decided { value, .. } => {
                facts.push((step, p, Fact::Decides(value.0.into())));
            }
            ConsensusEvent::Voted { ballot, value } => {
                facts.push((step, p, Fact::Accepts(proposal(ballot, value))));
            }
            ConsensusEvent::Proposed(_) => {}
        }
    }
    let name = &|value| Value(value as u32).to_string();
    let (.., process) = run.states.first()?;
    let (processes, restarts) = (run.processes, &run.restarts);
    let quorums = process.config.quorums;
    Instance { facts, quorums, processes, restarts, name, language }.find_cause()
}
