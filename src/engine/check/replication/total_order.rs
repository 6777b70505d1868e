//! Total order: all replicas execute the same sequence.

use super::claims::{Claim, Claims, who};
use super::{Deed, Replication, Sequence, blaming, heeded};
use crate::check::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase, spaced};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Total order: correct replicas execute requests by sequence number, without gaps, and have the same state after
/// each.
#[derive(Clone, Debug, Default)]
pub struct TotalOrder {
    claims: Claims,
    last: BTreeMap<ProcessId, Sequence>,
    back: Option<(u32, ProcessId, Sequence, Sequence)>,
}

impl<P: Replication> Monitor<P> for TotalOrder {
    fn name(&self) -> &'static str {
        "order"
    }

    fn title(&self) -> Phrase {
        phrase!("total order", "全序")
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        match P::deed(output) {
            Some(Deed::Executed { place, request, state, .. }) => {
                let claim = Claim { says: state, view: 0, request, holders: Vec::new() };
                self.claims.hear(place, (p, step), claim);
                let last = self.last.insert(p, place).unwrap_or(0);
                if place <= last && !self.claims.traitors.contains(p) {
                    self.back.get_or_insert((step, p, last, place));
                }
            }
            Some(Deed::Restored { place }) => {
                self.last.insert(p, place);
            }
            Some(Deed::Forgot) => self.claims.strike(p),
            _ => {}
        }
    }

    fn turned(&mut self, _: u32, p: ProcessId) {
        self.claims.strike(p);
    }

    fn heeds(&self, told: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        heeded::<P>(told)
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.back.is_some() || self.claims.conflict.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        if let Some((step, p, last, place)) = self.back {
            let why = say!(
                language,
                "{p} executed sequence number {place} after {last}.",
                "{p} 在序号 {last} 之后执行了序号 {place}。",
            );
            return blaming(engine, Verdict { status, why, witness: vec![step] }, language);
        }
        let null = || say!(language, "the null request", "空请求");
        let why = match &self.claims.conflict {
            Some((place, one, other)) => {
                let (these, those) = (who(one, language), who(other, language));
                let name = |claim: &Claim| claim.request.map_or_else(null, |r| r.to_string());
                let (this, that) = (name(one), name(other));
                let done = |what: &str| spaced("执行了", what);
                let (did_this, did_that) = (done(&this), done(&that));
                say!(
                    language,
                    "The states diverge at sequence number {place}: {these} executed {this}, {those} executed {that}.",
                    "状态从序号 {place} 起分叉：{these} {did_this}，{those} {did_that}。",
                )
            }
            None => match self.claims.places.keys().next_back() {
                Some(last) => say!(
                    language,
                    "After each sequence number executed so far (up to {last}), correct replicas are in the same state.",
                    "到目前为止（直到序号 {last}），每执行一个序号，正确副本的状态都相同。",
                ),
                None => say!(language, "Nothing has been executed yet.", "还没有执行任何请求。"),
            },
        };
        blaming(engine, Verdict { status, why, witness: self.claims.witness() }, language)
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.claims.memory(), &self.last, self.back.is_some()))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
