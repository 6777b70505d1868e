//! The votes of a Paxos acceptor, from which follows the value that is chosen.

use super::messages::Vote;
use super::process::PaxosProcess;
use crate::shared::chosen::{Acceptor, AcceptorStep, Proposal};
use crate::shared::phase_quorums::PhaseQuorums;
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_wire::words::Language;

impl Acceptor for PaxosProcess {
    type Ballot = Ballot;
    type Value = Value;

    const HAS_SLOTS: bool = false;

    /// Returns the vote of the last step, unless a crash in that step left no trace of it.
    fn accepted(step: AcceptorStep<'_, Self>, _: u32, _: u32) -> Vec<Proposal<Self>> {
        let held = step.state.persistent_state(|process| &process.disk).accepted;
        // A search interrupts a step only before a write, when just this bug has sent the reply.
        let is_sent =
            step.has_sent.unwrap_or(!step.state.process.config.bug.persists_before_reply());
        let cast = step.outputs.iter().filter_map(|output| match *output {
            ConsensusEvent::Voted { ballot, value } => Some(Vote { ballot, value }),
            _ => None,
        });
        cast.filter(|vote| is_sent || held == Some(*vote))
            .map(|it| (1, it.value, it.ballot))
            .collect()
    }

    fn quorums(&self, _: u32) -> PhaseQuorums {
        self.config.quorums
    }

    fn describe_value(value: Value, _: Language) -> String {
        value.to_string()
    }
}
