//! Total order: all replicas execute the same sequence.

use super::{
    Output, PbftProcess, ReplicationEvent, RequestId, SequenceNumber, replication_digest,
    with_faulty_replicas,
};
use crate::shared::common_order::{CommonOrder, Divergence};
use bivalent_engine::check::{Monitor, PropertyVerdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase, concat_spaced, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Total order: correct replicas execute requests by sequence number, without gaps, and have the same state after
/// each.
#[derive(Clone, Debug, Default)]
pub struct TotalOrder {
    /// The digest of the state after each sequence number, with the request executed there.
    states: CommonOrder<u64, Option<RequestId>>,
    last: BTreeMap<ProcessId, SequenceNumber>,
    out_of_order: Option<(u32, ProcessId, SequenceNumber, SequenceNumber)>,
}

impl Monitor<PbftProcess> for TotalOrder {
    fn property(&self) -> (&'static str, Phrase) {
        ("order", phrase!("total order", "全序"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        match output.event() {
            Some(ReplicationEvent::Executed { sequence, request, state, .. }) => {
                self.states.record(sequence, (p, step), state, request);
                let last = self.last.insert(p, sequence).unwrap_or(0);
                if sequence <= last && !self.states.is_faulty(p) {
                    self.out_of_order.get_or_insert((step, p, last, sequence));
                }
            }
            Some(ReplicationEvent::Restored { sequence }) => {
                self.last.insert(p, sequence);
            }
            Some(ReplicationEvent::LostStorage) => self.states.exclude_faulty(p),
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.states.exclude_faulty(p);
    }

    fn input_digest(&self, outputs: &[Output], _: LocalState<'_, PbftProcess>) -> Option<u128> {
        replication_digest(outputs)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.out_of_order.is_some() || self.states.divergence().is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        if let Some((step, p, last, sequence)) = self.out_of_order {
            let why = say!(
                language,
                "{p} executed sequence number {sequence} after {last}.",
                "{p} 在序号 {last} 之后执行了序号 {sequence}。",
            );
            let verdict = PropertyVerdict { status, why, witness: vec![step] };
            return with_faulty_replicas(engine, verdict, language);
        }
        let null = || say!(language, "the null request", "空请求");
        let why = match self.states.divergence() {
            Some(Divergence { position: sequence, earlier: one, later: other }) => {
                let these = list(language, one.processes());
                let those = list(language, other.processes());
                let name =
                    |request: Option<RequestId>| request.map_or_else(null, |it| it.to_string());
                let this = name(one.detail);
                let that = name(other.detail);
                let done = |what: &str| concat_spaced("执行了", what);
                let did_this = done(&this);
                let did_that = done(&that);
                say!(
                    language,
                    "The states diverge at sequence number {sequence}: {these} executed {this}, {those} executed {that}.",
                    "状态从序号 {sequence} 起分叉：{these} {did_this}，{those} {did_that}。",
                )
            }
            None => match self.states.positions().next_back() {
                Some(last) => say!(
                    language,
                    "After each sequence number executed so far (up to {last}), correct replicas are in the same state.",
                    "到目前为止（直到序号 {last}），每执行一个序号，正确副本的状态都相同。",
                ),
                None => say!(language, "Nothing has been executed yet.", "还没有执行任何请求。"),
            },
        };
        let witness = self.states.divergence().map_or_default(Divergence::steps);
        with_faulty_replicas(engine, PropertyVerdict { status, why, witness }, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.states.fingerprint(), &self.last, self.out_of_order.is_some()))
    }
}
