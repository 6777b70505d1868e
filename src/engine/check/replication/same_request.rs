//! Agreement: one request per sequence number.

use super::claims::{Claim, Claims, who};
use super::{Deed, Replication, blaming, heeded};
use crate::check::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, ProcessId};
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// Agreement: no two correct replicas commit different requests with the same sequence number.
#[derive(Clone, Debug, Default)]
pub struct SameRequest(Claims);

impl<P: Replication> Monitor<P> for SameRequest {
    fn name(&self) -> &'static str {
        AGREEMENT
    }

    fn title(&self) -> Phrase {
        phrase!("agreement", "一致性")
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        match P::deed(output) {
            Some(Deed::Committed { place, view, digest }) => {
                let claim = Claim { says: digest, view, request: None, holders: Vec::new() };
                self.0.hear(place, (p, step), claim);
            }
            Some(Deed::Forgot) => self.0.strike(p),
            _ => {}
        }
    }

    fn turned(&mut self, _: u32, p: ProcessId) {
        self.0.strike(p);
    }

    fn heeds(&self, told: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        heeded::<P>(told)
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.0.conflict.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let why = match &self.0.conflict {
            Some((place, one, other)) => {
                let (these, those) = (who(one, language), who(other, language));
                let (view, later) = (one.view, other.view);
                say!(
                    language,
                    "Different requests are committed at sequence number {place}: one by {these} in view {view}, another by {those} in view {later}.",
                    "序号 {place} 上提交了不同的请求：{these} 在视图 {view} 中提交了一个，{those} 在视图 {later} 中提交了另一个。",
                )
            }
            None => match self.0.places.len() {
                0 => say!(language, "Nothing has been committed yet.", "尚未提交任何请求。"),
                1 => say!(
                    language,
                    "At the only sequence number so far, the correct replicas that committed a request committed the same one.",
                    "到目前只有一个序号，在它上面提交了请求的正确副本，提交的都是同一个。",
                ),
                count => say!(
                    language,
                    "At each of {count} sequence numbers, the correct replicas that committed a request committed the same one.",
                    "共有 {count} 个序号，在每一个上，提交了请求的正确副本提交的都是同一个。",
                ),
            },
        };
        let (status, witness) = (Monitor::<P>::status(self, engine), self.0.witness());
        blaming(engine, Verdict { status, why, witness }, language)
    }

    fn memory(&self) -> u128 {
        self.0.memory()
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
