//! Total order: all replicas execute the same sequence.

use super::statements::{ReplicaStatement, ReplicaStatements, list_replicas};
use super::{
    Replication, ReplicationEvent, SequenceNumber, replication_digest, with_faulty_replicas,
};
use crate::check::{Monitor, PropertyVerdict};
use crate::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase, concat_spaced};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Total order: correct replicas execute requests by sequence number, without gaps, and have the same state after
/// each.
#[derive(Clone, Debug, Default)]
pub struct TotalOrder {
    claims: ReplicaStatements,
    last: BTreeMap<ProcessId, SequenceNumber>,
    out_of_order: Option<(u32, ProcessId, SequenceNumber, SequenceNumber)>,
}

impl<P: Replication> Monitor<P> for TotalOrder {
    fn name(&self) -> &'static str {
        "order"
    }

    fn title(&self) -> Phrase {
        phrase!("total order", "全序")
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        match P::replication_event(output) {
            Some(ReplicationEvent::Executed { sequence, request, state, .. }) => {
                let claim =
                    ReplicaStatement { digest: state, view: 0, request, replicas: Vec::new() };
                self.claims.record(sequence, (p, step), claim);
                let last = self.last.insert(p, sequence).unwrap_or(0);
                if sequence <= last && !self.claims.faulty.contains(p) {
                    self.out_of_order.get_or_insert((step, p, last, sequence));
                }
            }
            Some(ReplicationEvent::Restored { sequence }) => {
                self.last.insert(p, sequence);
            }
            Some(ReplicationEvent::LostStorage) => self.claims.exclude_faulty(p),
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.claims.exclude_faulty(p);
    }

    fn input_digest(&self, outputs: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        replication_digest::<P>(outputs)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.out_of_order.is_some() || self.claims.conflict.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = Monitor::<P>::status(self, engine);
        if let Some((step, p, last, sequence)) = self.out_of_order {
            let why = say!(
                language,
                "{p} executed sequence number {sequence} after {last}.",
                "{p} 在序号 {last} 之后执行了序号 {sequence}。",
            );
            return with_faulty_replicas(
                engine,
                PropertyVerdict { status, why, witness: vec![step] },
                language,
            );
        }
        let null = || say!(language, "the null request", "空请求");
        let why = match &self.claims.conflict {
            Some((sequence, one, other)) => {
                let these = list_replicas(one, language);
                let those = list_replicas(other, language);
                let name =
                    |claim: &ReplicaStatement| claim.request.map_or_else(null, |r| r.to_string());
                let this = name(one);
                let that = name(other);
                let done = |what: &str| concat_spaced("执行了", what);
                let did_this = done(&this);
                let did_that = done(&that);
                say!(
                    language,
                    "The states diverge at sequence number {sequence}: {these} executed {this}, {those} executed {that}.",
                    "状态从序号 {sequence} 起分叉：{these} {did_this}，{those} {did_that}。",
                )
            }
            None => match self.claims.by_sequence.keys().next_back() {
                Some(last) => say!(
                    language,
                    "After each sequence number executed so far (up to {last}), correct replicas are in the same state.",
                    "到目前为止（直到序号 {last}），每执行一个序号，正确副本的状态都相同。",
                ),
                None => say!(language, "Nothing has been executed yet.", "还没有执行任何请求。"),
            },
        };
        with_faulty_replicas(
            engine,
            PropertyVerdict { status, why, witness: self.claims.conflict_steps() },
            language,
        )
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.claims.fingerprint(), &self.last, self.out_of_order.is_some()))
    }

    fn clone_box(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
