//! Monitors for totally ordered multicast: a common order, and consistency with causality outside
//! the system.

use super::messages::ReplicaOutput;
use super::process::Replica;
use crate::shared::common_order::{CommonOrder, Divergence};
use crate::shared::ordering::Timestamp;
use bivalent_engine::check::{Invariant, Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Checks that all replicas execute the same commands in the same order.
#[derive(Clone, Debug, Default)]
pub struct SameOrder {
    order: CommonOrder<Timestamp>,
    /// The number of commands already checked for each process.
    compared: BTreeMap<ProcessId, usize>,
}

impl Invariant<Replica> for SameOrder {
    const NAME: &'static str = "order";
    const TITLE: Phrase = phrase!("total order", "全序");
    /// The position from 1, and each command with the process and step that first executed it.
    type Violation = (u32, [(Timestamp, (ProcessId, u32)); 2]);

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        it: LocalState<'_, Replica>,
    ) -> Option<Self::Violation> {
        let compared = self.compared.entry(p).or_default();
        for (nth, (stamp, _)) in (1..).zip(it.process.log.iter()).skip(*compared) {
            self.order.record(nth, (p, step), *stamp, ());
        }
        *compared = it.process.log.len().max(*compared);
        let Divergence { position, earlier, later } = self.order.divergence()?;
        Some((*position, [earlier, later].map(|report| (report.entry, report.by[0]))))
    }

    fn describe(violation: &Self::Violation, language: Language) -> (String, Vec<u32>) {
        let (nth, [(this, (p, before)), (that, (q, after))]) = *violation;
        let why = say!(
            language,
            "The logs diverge at command {nth}: {p} executed {this}, and {q} executed {that}.",
            "日志从第 {nth} 条命令起不同：{p} 执行了 {this}，{q} 执行了 {that}。",
        );
        (why, vec![before, after])
    }

    fn input_digest(it: LocalState<'_, Replica>) -> u128 {
        digest_of(&it.process.log)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.order.fingerprint(), &self.compared))
    }
}

/// A command's timestamp, and the step at which it was issued.
type Issued = (Timestamp, u32);

/// Checks that a command issued after a telephone call is ordered after the caller's. The call is
/// outside the system and not part of happened-before, so this can fail (Lamport's "anomalous
/// behavior").
#[derive(Clone, Debug, Default)]
pub struct ExternalOrder {
    last: Option<Issued>,
    calls: u32,
    /// The caller's command, and the later command that was ordered before it.
    anomaly: Option<(Issued, Issued)>,
}

impl Monitor<Replica> for ExternalOrder {
    fn property(&self) -> (&'static str, Phrase) {
        ("telephone", phrase!("external causality", "外部因果顺序"))
    }

    fn on_output(&mut self, step: u32, _: ProcessId, notice: &ReplicaOutput) {
        let ReplicaOutput::Issued { stamp, after_call } = *notice else { return };
        let caller = self.last.replace((stamp, step)).filter(|_| after_call);
        self.calls += u32::from(caller.is_some());
        let is_anomalous = caller.is_some_and(|(before, _)| stamp < before);
        if is_anomalous && self.anomaly.is_none() {
            self.anomaly = caller.map(|caller| (caller, (stamp, step)));
        }
    }

    fn status(&self, _: &dyn GlobalState<Replica>) -> VerdictStatus {
        if self.anomaly.is_some() { VerdictStatus::Violated } else { VerdictStatus::Holds }
    }

    fn verdict(&self, engine: &dyn GlobalState<Replica>, language: Language) -> PropertyVerdict {
        let status = self.status(engine);
        let Some(((before, made), (after, step))) = self.anomaly else {
            let why = match self.calls {
                0 => say!(language, "There has been no phone call.", "还没有人打过电话。"),
                _ => say!(
                    language,
                    "Every command issued after a phone call has a later timestamp.",
                    "接到电话后发出的命令，时间戳都更晚。"
                ),
            };
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let (p, q) = (before.process, after.process);
        let why = say!(
            language,
            "{q} issued its command after a call from {p}, yet it is ordered first: {after} before {before}. No message told the system about the call.",
            "{q} 接到 {p} 的电话后才发出命令，但 {after} 却排在 {before} 之前。系统没有从任何消息得知这通电话。",
        );
        PropertyVerdict { status, why, witness: vec![made, step] }
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.last.map(|(stamp, _)| stamp), self.anomaly.is_some()))
    }
}
