//! The safety proof of Paxos, as checks for the random tester. [`Synod`] has the argument.
//!
//! 1. No ballot number is used twice (B1), and a ballot proposes only one value.
//! 2. Every quorum of phase 1 intersects every quorum of phase 2 (B2). This is a premise.
//! 3. A promise reports the acceptor's latest vote, and the acceptor never votes below it (P1a).
//! 4. A proposal has promises from a quorum, and the value of their latest vote (B3, or P2c).
//! 5. A process decides only a value for which a quorum has voted in one ballot.

use super::Paxos;
use super::messages::{Disk, Message};
use super::process::{PaxosProcess, ProposerState};
use crate::shared::swarm::{Checked, Lemmas, Synod, Transition, require};
use bivalent_engine::check::{Ballot, Value};
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeSet;

/// The only slot.
const SLOT: u32 = 1;

pub struct PaxosLemmas {
    n: u32,
    synod: Synod<Ballot, Value>,
    started: BTreeSet<Ballot>,
}

impl Lemmas for PaxosLemmas {
    type Process = PaxosProcess;
    type Protocol = Paxos;

    /// A proposer is refused in silence, and so gains only one round in each period. It can be dozens
    /// of rounds behind.
    const RECOVERY_PERIODS: u32 = 200;

    fn new(process: &PaxosProcess, n: u32) -> Self {
        Self { n, synod: Synod::new(process.config.quorums), started: BTreeSet::new() }
    }

    fn has_premises(&self) -> bool {
        self.synod.quorums.intersect(self.n)
    }

    fn must_remember(process: &PaxosProcess) -> Disk {
        process.disk
    }

    fn check(&mut self, step: &Transition<'_, PaxosProcess>) -> Checked {
        for (to, message) in step.sent {
            self.check_message(step.me, *to, *message)?;
        }

        let process = step.after();
        match process.proposer {
            ProposerState::Idle => {}
            ProposerState::Preparing { ballot, promises, .. } => {
                self.synod.count_promises(ballot, promises)?;
            }
            ProposerState::Proposing { ballot, votes, .. } => {
                self.synod.count_votes(SLOT, ballot, votes)?;
            }
        }

        process.disk.outcome.map_or(Ok(()), |value| self.synod.learn(SLOT, value))
    }
}

impl PaxosLemmas {
    fn check_message(&mut self, me: ProcessId, to: ProcessId, message: Message) -> Checked {
        match message {
            // A proposer sends each prepare once to every process, including itself.
            Message::Prepare(ballot) if to == me => {
                require(self.started.insert(ballot), "no ballot number is used twice")
            }
            Message::Promise(ballot, vote) => {
                self.synod.promise(me, ballot);
                self.synod.report(me, SLOT, vote.map(|it| (it.ballot, it.value)))
            }
            Message::Accept(ballot, value) => self.synod.propose(SLOT, ballot, value),
            Message::Accepted(ballot, _) => self.synod.vote(me, SLOT, ballot),
            _ => Ok(()),
        }
    }
}
