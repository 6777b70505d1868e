//! Bounded log: no sequence number above the high water mark is assigned.

use super::{EventRule, ReplicationEvent, SequenceNumber};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// Bounded log: a correct replica assigns no sequence number above its high water mark. Otherwise a faulty primary
/// could exhaust the numbers.
#[derive(Clone, Debug, Hash)]
pub struct BoundedLog;

impl EventRule for BoundedLog {
    type Violation = (SequenceNumber, SequenceNumber);

    const NAME: &'static str = "bounded";

    const TITLE: Phrase = phrase!("bounded log", "日志有界");

    fn check(
        &mut self,
        _: ProcessId,
        event: ReplicationEvent,
        _: ProcessSet,
    ) -> Option<Self::Violation> {
        match event {
            ReplicationEvent::Assigned { sequence, high } => {
                (sequence > high).then_some((sequence, high))
            }
            _ => None,
        }
    }

    fn describe_violation(
        p: ProcessId,
        (sequence, high): Self::Violation,
        language: Language,
    ) -> String {
        say!(
            language,
            "{p} accepted sequence number {sequence}, though its log ends at {high}.",
            "{p} 接受了序号 {sequence}，而它的日志到 {high} 为止。",
        )
    }

    fn describe_holding(language: Language) -> String {
        say!(
            language,
            "No correct replica went beyond its high water mark.",
            "没有正确副本越过自己的高水位。",
        )
    }
}
