//! Validity: every decision was proposed.

use super::decisions::{Decision, ReportedDecisions, decision_digest};
use super::{Consensus, ConsensusEvent, Value};
use crate::check::{Monitor, PropertyVerdict};
use crate::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::property::VALIDITY;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Validity: every decision was proposed. So if all processes propose the same value, that is decided.
#[derive(Clone, Debug, Default)]
pub struct Validity {
    proposed: BTreeMap<Value, (u32, ProcessId)>,
    announced: ReportedDecisions,
    decided: Option<Decision>,
    invented: Option<Decision>,
}

impl<P: Consensus> Monitor<P> for Validity {
    fn property(&self) -> (&'static str, Phrase) {
        (VALIDITY, phrase!("validity", "有效性"))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        match P::consensus_event(output) {
            Some(ConsensusEvent::Proposed(value)) => {
                self.proposed.entry(value).or_insert((step, process));
            }
            Some(notice) => self.announced.record(step, process, notice),
            None => {}
        }
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, P>) {
        let Self { proposed, announced, decided, invented } = self;
        if let Some(value) = P::proposal(state) {
            proposed.entry(value).or_insert((step, process));
        }
        announced.drain_decisions(step, process, state, |decision| {
            decided.get_or_insert(decision);
            if !proposed.contains_key(&decision.value) {
                invented.get_or_insert(decision);
            }
        });
    }

    fn input_digest(&self, outputs: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        decision_digest(outputs, state)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.invented.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = Monitor::<P>::status(self, engine);
        let values = list(language, self.proposed.keys());
        if let Some(Decision { step, process, value, .. }) = self.invented {
            let why = match self.proposed.is_empty() {
                true => say!(
                    language,
                    "{process} decided {value} at step {step}, though no process had proposed a value.",
                    "{process} 在第 {step} 步决定了 {value}，但没有进程提议过任何值。",
                ),
                false => say!(
                    language,
                    "{process} decided {value} at step {step}, which no process had proposed; proposed: {values}.",
                    "{process} 在第 {step} 步决定了 {value}，但没有进程提议过它；提议过的值：{values}。",
                ),
            };
            return PropertyVerdict { status, why, witness: vec![step] };
        }
        let found = self.decided.and_then(|it| Some((it, *self.proposed.get(&it.value)?)));
        let Some((Decision { value, step, .. }, (proposal, by))) = found else {
            let why = match self.proposed.is_empty() {
                true => say!(
                    language,
                    "Nothing has been proposed or decided yet.",
                    "还没有进程提议，也没有进程做出决定。"
                ),
                false => say!(
                    language,
                    "Nothing has been decided yet; proposed: {values}.",
                    "还没有进程做出决定；已提议的值：{values}。",
                ),
            };
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let why = match self.proposed.len() {
            1 => say!(
                language,
                "Only {value} was proposed, and {value} was decided.",
                "提议的值只有 {value}，决定的也是 {value}。",
            ),
            _ => say!(
                language,
                "{value} was decided, and {by} had proposed it at step {proposal}.",
                "决定的 {value} 由 {by} 在第 {proposal} 步提议。",
            ),
        };
        let mut witness = vec![proposal, step];
        witness.dedup();
        PropertyVerdict { status, why, witness }
    }

    fn fingerprint(&self) -> u128 {
        let proposed: Vec<&Value> = self.proposed.keys().collect();
        digest_of(&(proposed, self.invented.is_some()))
    }
}
