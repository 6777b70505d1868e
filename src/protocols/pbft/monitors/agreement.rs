//! Agreement: one request per sequence number.

use super::{Replication, ReplicationEvent, replication_digest, with_faulty_replicas};
use crate::shared::common_order::{CommonOrder, Divergence};
use bivalent_engine::check::{Monitor, PropertyVerdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// Agreement: no two correct replicas commit different requests with the same sequence number.
#[derive(Clone, Debug, Default)]
pub struct CommitAgreement(
    /// The digest of each committed request, with its view.
    CommonOrder<u64, u32>,
);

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
                self.0.record(sequence, (p, step), digest, view);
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

    fn conflicting_processes(&self) -> ProcessSet {
        match self.0.divergence() {
            Some(it) => it.earlier.processes().chain(it.later.processes()).collect(),
            None => ProcessSet::default(),
        }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.0.divergence().is_some())
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let why = match self.0.divergence() {
            Some(Divergence { position: sequence, earlier: one, later: other }) => {
                let these = list(language, one.processes());
                let those = list(language, other.processes());
                let (view, later) = (one.detail, other.detail);
                say!(
                    language,
                    "Different requests are committed at sequence number {sequence}: one by {these} in view {view}, another by {those} in view {later}.",
                    "序号 {sequence} 上提交了不同的请求：{these} 在视图 {view} 中提交了一个，{those} 在视图 {later} 中提交了另一个。",
                )
            }
            None => match self.0.positions().count() {
                0 => say!(language, "Nothing has been committed yet.", "尚未提交任何请求。"),
                1 => say!(
                    language,
                    "At the only sequence number so far, the correct replicas that committed a request committed the same one.",
                    "目前只有一个序号，正确副本在该序号上提交的请求都相同。",
                ),
                count => say!(
                    language,
                    "At each of {count} sequence numbers, the correct replicas that committed a request committed the same one.",
                    "共有 {count} 个序号，正确副本在同一序号上提交的请求都相同。",
                ),
            },
        };
        let status = Monitor::<P>::status(self, engine);
        let witness = self.0.divergence().map(Divergence::steps).unwrap_or_default();
        with_faulty_replicas(engine, PropertyVerdict { status, why, witness }, language)
    }

    fn fingerprint(&self) -> u128 {
        self.0.fingerprint()
    }

    fn clone_box(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
