//! Agreement: one request per sequence number.

use super::executions::{self, Executions};
use super::{Output, PbftProcess, ReplicationEvent, replication_digest, with_faulty_replicas};
use crate::shared::common_order::{CommonOrder, Divergence};
use bivalent_engine::check::{Monitor, PropertyVerdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// Agreement: no two correct replicas commit or execute different requests with the same sequence
/// number.
#[derive(Clone, Debug, Default)]
pub struct CommitAgreement {
    /// The digest of each committed request, with its view.
    commits: CommonOrder<u64, u32>,
    /// The executed requests. They can differ despite equal digests if a replica has not checked a
    /// request against its digest.
    executions: Executions,
}

impl CommitAgreement {
    /// Describes the violation, if there is one, and returns the steps that show it.
    fn describe_violation(&self, language: Language) -> Option<(String, Vec<u32>)> {
        if let Some(divergence) = self.commits.divergence() {
            let Divergence { position: sequence, earlier: one, later: other } = divergence;
            let these = list(language, one.processes());
            let those = list(language, other.processes());
            let (view, later) = (one.detail, other.detail);
            let why = say!(
                language,
                "Different requests are committed at sequence number {sequence}: one by {these} in view {view}, another by {those} in view {later}.",
                "序号 {sequence} 上提交了不同的请求：{these} 在视图 {view} 中提交了一个，{those} 在视图 {later} 中提交了另一个。",
            );
            return Some((why, divergence.steps()));
        }

        let divergence = self.executions.divergence()?;
        let sequence = divergence.position;
        let these = list(language, divergence.earlier.processes());
        let those = list(language, divergence.later.processes());
        let why = say!(
            language,
            "Different requests are executed at sequence number {sequence}: one by {these}, another by {those}.",
            "序号 {sequence} 上执行了不同的请求：{these} 执行了一个，{those} 执行了另一个。",
        );
        Some((why, divergence.steps()))
    }

    fn describe_commits(&self, language: Language) -> String {
        match self.commits.positions().count() {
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
        }
    }
}

impl Monitor<PbftProcess> for CommitAgreement {
    fn property(&self) -> (&'static str, Phrase) {
        (AGREEMENT, phrase!("agreement", "一致性"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        let Some(event) = output.event() else { return };
        executions::record(&mut self.executions, step, p, event);
        match event {
            ReplicationEvent::Committed { sequence, view, digest } => {
                self.commits.record(sequence, (p, step), digest, view);
            }
            ReplicationEvent::LostStorage => self.commits.exclude_faulty(p),
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.commits.exclude_faulty(p);
        self.executions.exclude_faulty(p);
    }

    fn input_digest(&self, outputs: &[Output], _: LocalState<'_, PbftProcess>) -> Option<u128> {
        replication_digest(outputs)
    }

    fn conflicting_processes(&self) -> ProcessSet {
        let committers = self.commits.divergence().map(Divergence::processes);
        let executors = self.executions.divergence().map(Divergence::processes);
        committers.or(executors).unwrap_or_default()
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.commits.divergence().is_some() || self.executions.divergence().is_some())
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let (why, witness) = self
            .describe_violation(language)
            .unwrap_or_else(|| (self.describe_commits(language), Vec::new()));
        with_faulty_replicas(engine, PropertyVerdict { status, why, witness }, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.commits.fingerprint(), self.executions.fingerprint()))
    }
}
