//! Integrity: no process decides twice.

use super::Consensus;
use super::decisions::{Decision, ReportedDecisions, decision_digest};
use crate::check::verdict::describe_storage_losses;
use crate::check::{Monitor, PropertyVerdict};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Integrity: a process decides at most once. Reporting the same decision again is allowed.
#[derive(Clone, Debug, Default)]
pub struct Integrity {
    announced: ReportedDecisions,
    decided: BTreeMap<ProcessId, Decision>,
    twice: Option<(Decision, Decision)>,
}

impl<P: Consensus> Monitor<P> for Integrity {
    fn property(&self) -> (&'static str, Phrase) {
        ("integrity", phrase!("integrity", "完整性"))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(notice) = P::consensus_event(output) {
            self.announced.record(step, process, notice);
        }
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, P>) {
        let Self { announced, decided, twice } = self;
        announced.drain_decisions(step, process, state, |decision| {
            let first = *decided.entry(decision.process).or_insert(decision);
            if first.value != decision.value {
                twice.get_or_insert((first, decision));
            }
        });
    }

    fn input_digest(&self, outputs: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        decision_digest(outputs, state)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.twice.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = Monitor::<P>::status(self, engine);
        let Some((Decision { process, value, step, .. }, again)) = self.twice else {
            let why =
                say!(language, "No process changed a decision.", "没有进程改变过自己的决定。");
            return PropertyVerdict { status, why, witness: Vec::new() };
        };

        let Decision { value: other, step: later, .. } = again;
        let why = say!(
            language,
            "{process} decided {value} at step {step} and {other} at step {later}.",
            "{process} 在第 {step} 步决定了 {value}，在第 {later} 步又决定了 {other}。",
        );
        let verdict = PropertyVerdict { status, why, witness: vec![step, later] };
        let itself = ProcessSet::from_iter([process]);
        verdict.with_cause(describe_storage_losses(engine, itself, later, language), language)
    }

    fn fingerprint(&self) -> u128 {
        let decided: Vec<(ProcessId, _)> =
            self.decided.iter().map(|(p, d)| (*p, d.value)).collect();
        digest_of(&(decided, self.twice.is_some()))
    }
}
