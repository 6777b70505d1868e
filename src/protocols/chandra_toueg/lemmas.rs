//! The safety proof of Chandra-Toueg consensus, as checks for the random tester.
//!
//! The argument is that of Paxos ([`Synod`]), with rounds for ballots. It never mentions the failure
//! detector, so no suspicion can violate agreement.
//!
//! 1. A process that has sent its estimate for a round adopts no proposal of an earlier round. The
//!    estimate is therefore a promise, and an ack is a vote.
//! 2. An estimate has the last proposal that its sender adopted, with that round as its timestamp.
//! 3. A coordinator proposes once, and takes the latest of the estimates of a majority.
//! 4. A value is decided only after a majority has adopted it in one round. It is then locked: all
//!    later coordinators propose it.
//!
//! A coordinator sends no messages to itself. Its proposal implies its own estimate and ack, which
//! bind it as any others do.

use super::ChandraToueg;
use super::messages::{Disk, Estimate, Message, RoundState};
use super::process::ChandraTouegProcess;
use crate::shared::phase_quorums::PhaseQuorums;
use crate::shared::swarm::{Checked, Lemmas, Synod, Transition};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;

/// The only slot.
const SLOT: u32 = 1;

pub struct ChandraTouegLemmas {
    synod: Synod<u32, Value>,
}

impl Lemmas for ChandraTouegLemmas {
    type Process = ChandraTouegProcess;
    type Protocol = ChandraToueg;

    fn new(_: &ChandraTouegProcess, n: u32) -> Self {
        Self { synod: Synod::new(PhaseQuorums::majorities(n)) }
    }

    fn must_remember(process: &ChandraTouegProcess) -> Disk {
        process.state.clone()
    }

    fn check(&mut self, step: &Transition<'_, ChandraTouegProcess>) -> Checked {
        for (_, message) in step.sent {
            self.check_message(step.me, *message)?;
        }

        let state = &step.after().state;
        if let RoundState::AwaitingAcks { acks, .. } = state.round_state {
            self.synod.count_votes(SLOT, state.round, acks)?;
        }
        state.decided.map_or(Ok(()), |value| self.synod.learn(SLOT, value))
    }
}

impl ChandraTouegLemmas {
    fn check_message(&mut self, me: ProcessId, message: Message) -> Checked {
        match message {
            Message::Estimate(round, Estimate { timestamp, value }) => {
                self.synod.promise(me, round);
                self.synod.report(me, SLOT, (timestamp > 0).then_some((timestamp, value)))
            }
            Message::Proposal(round, value) => {
                self.synod.promise(me, round);
                self.synod.propose(SLOT, round, value)?;
                self.synod.vote(me, SLOT, round)
            }
            Message::Ack(round) => self.synod.vote(me, SLOT, round),
            _ => Ok(()),
        }
    }
}
