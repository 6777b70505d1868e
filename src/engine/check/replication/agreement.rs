//! Agreement: one request per sequence number.

use super::statements::{ReplicaStatement, ReplicaStatements, list_replicas};
use super::{Replication, ReplicationEvent, replication_digest, with_faulty_replicas};
use crate::check::{Monitor, PropertyVerdict};
use crate::sim::{GlobalState, LocalState, ProcessId};
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// Agreement: no two correct replicas commit different requests with the same sequence number.
#[derive(Clone, Debug, Default)]
pub struct CommitAgreement(ReplicaStatements);

impl<P: Replication> Monitor<P> for CommitAgreement {
    fn name(&self) -> &'static str {
        AGREEMENT
    }

    fn title(&self) -> Phrase {
        phrase!("agreement", "一致性")
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        match P::replication_event(output) {
            Some(ReplicationEvent::Committed { sequence, view, digest }) => {
                let claim = ReplicaStatement { digest, view, request: None, replicas: Vec::new() };
                self.0.record(sequence, (p, step), claim);
            }
            Some(ReplicationEvent::LostStorage) => self.0.exclude_faulty(p),
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.0.exclude_faulty(p);
    }

    fn input_digest(&self, outputs: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        replication_digest::<P>(outputs)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.0.conflict.is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let why = match &self.0.conflict {
            Some((sequence, one, other)) => {
                let these = list_replicas(one, language);
                let those = list_replicas(other, language);
                let (view, later) = (one.view, other.view);
                say!(
                    language,
                    "Different requests are committed at sequence number {sequence}: one by {these} in view {view}, another by {those} in view {later}.",
                    "序号 {sequence} 上提交了不同的请求：{these} 在视图 {view} 中提交了一个，{those} 在视图 {later} 中提交了另一个。",
                )
            }
            None => match self.0.by_sequence.len() {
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
        let status = Monitor::<P>::status(self, engine);
        let witness = self.0.conflict_steps();
        with_faulty_replicas(engine, PropertyVerdict { status, why, witness }, language)
    }

    fn fingerprint(&self) -> u128 {
        self.0.fingerprint()
    }

    fn clone_box(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
