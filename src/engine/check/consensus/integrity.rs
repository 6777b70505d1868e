//! Integrity: no process decides twice.

use super::Consensus;
use super::decisions::{Announced, Decision, heeded};
use crate::check::verdict::lost_disks;
use crate::check::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Integrity: a process decides at most once. Reporting the same decision again is allowed.
#[derive(Clone, Debug, Default)]
pub struct Integrity {
    announced: Announced,
    decided: BTreeMap<ProcessId, Decision>,
    twice: Option<(Decision, Decision)>,
}

impl<P: Consensus> Monitor<P> for Integrity {
    fn name(&self) -> &'static str {
        "integrity"
    }

    fn title(&self) -> Phrase {
        phrase!("integrity", "完整性")
    }

    fn output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        if let Some(notice) = P::notice(output) {
            self.announced.hear(step, process, notice);
        }
    }

    fn state(&mut self, step: u32, process: ProcessId, slot: LocalState<'_, P>) {
        let Self { announced, decided, twice } = self;
        announced.each(step, process, slot, |decision| {
            let first = *decided.entry(decision.process).or_insert(decision);
            if first.value != decision.value {
                twice.get_or_insert((first, decision));
            }
        });
    }

    fn heeds(&self, told: &[P::Output], slot: LocalState<'_, P>) -> Option<u128> {
        heeded(told, slot)
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.twice.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        match self.twice {
            Some((Decision { process, value, step, .. }, again)) => {
                let (other, later) = (again.value, again.step);
                let why = say!(
                    language,
                    "{process} decided {value} at step {step} and {other} at step {later}.",
                    "{process} 在第 {step} 步决定了 {value}，在第 {later} 步又决定了 {other}。",
                );
                let verdict = Verdict { status, why, witness: vec![step, later] };
                let itself = ProcessSet::from_iter([process]);
                match lost_disks(engine, itself, later, language) {
                    Some(cause) => verdict.because(cause, language),
                    None => verdict,
                }
            }
            None => Verdict {
                status,
                why: say!(language, "No process changed a decision.", "没有进程改变过自己的决定。",),
                witness: Vec::new(),
            },
        }
    }

    fn memory(&self) -> u128 {
        let decided: Vec<(ProcessId, _)> =
            self.decided.iter().map(|(p, d)| (*p, d.value)).collect();
        digest_of(&(decided, self.twice.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
