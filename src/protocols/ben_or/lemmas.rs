//! The safety proof of Ben-Or's protocol, as checks for the random tester.
//!
//! 1. A process sends one report and one vote in each round.
//! 2. It votes for a value only if a majority has reported it. Majorities intersect, so all votes of
//!    a round that name a value name the same one.
//! 3. A value is decided only if it has more than t votes in one round.
//! 4. A process enters the next round with v only if n - t votes are for v or for no value.
//!
//! If v is decided, fewer than n - t votes are for anything else. By 4, every report of the next
//! round is then v, and by 2, no other value gets a vote again.

use super::BenOr;
use super::messages::{Disk, Message, Phase, RoundPhase};
use super::process::BenOrProcess;
use crate::shared::swarm::{Checked, Lemmas, Transition, require};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeMap;

pub struct BenOrLemmas {
    n: u32,
    /// The number of crashes tolerated.
    t: u32,
    /// The reports or votes of each phase, by sender.
    sent: BTreeMap<RoundPhase, BTreeMap<ProcessId, Option<Value>>>,
}

impl Lemmas for BenOrLemmas {
    type Process = BenOrProcess;
    type Protocol = BenOr;

    fn new(_: &BenOrProcess, n: u32) -> Self {
        Self { n, t: (n - 1) / 2, sent: BTreeMap::new() }
    }

    fn must_remember(process: &BenOrProcess) -> Disk {
        process.state.clone()
    }

    fn check(&mut self, step: &Transition<'_, BenOrProcess>) -> Checked {
        for (_, message) in step.sent {
            if let Message::ReportOrVote(stage, value) = *message {
                self.check_message(step.me, stage, value)?;
            }
        }

        let Some(decided) = step.after().state.decided else { return Ok(()) };
        let has_votes = |stage: &RoundPhase| {
            self.count(stage.round, Phase::Vote, |it| it == Some(decided)) > self.t
        };
        require(self.sent.keys().any(has_votes), "a decided value has more than t votes in a round")
    }
}

impl BenOrLemmas {
    fn check_message(&mut self, me: ProcessId, stage: RoundPhase, value: Option<Value>) -> Checked {
        if let Some(earlier) = self.sent.entry(stage).or_default().insert(me, value) {
            return require(earlier == value, "a process sends one value in each phase");
        }

        match stage {
            RoundPhase { round, phase: Phase::Vote } if value.is_some() => require(
                2 * self.count(round, Phase::Report, |it| it == value) > self.n,
                "a process votes only for a value that a majority has reported",
            ),
            RoundPhase { round, phase: Phase::Report } if round > 1 => require(
                self.count(round - 1, Phase::Vote, |it| it.is_none() || it == value)
                    >= self.n - self.t,
                "a process enters a round with a value that n - t votes do not contradict",
            ),
            _ => Ok(()),
        }
    }

    /// Counts the reports or votes of a round that satisfy `condition`.
    fn count(&self, round: u32, phase: Phase, condition: impl Fn(Option<Value>) -> bool) -> u32 {
        let sent = self.sent.get(&RoundPhase { round, phase }).into_iter().flatten();
        sent.filter(|(_, value)| condition(**value)).count() as u32
    }
}
