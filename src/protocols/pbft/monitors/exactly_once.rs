//! Exactly-once execution, however often a request was sent.

use super::{EventRule, ReplicationEvent, RequestId};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Exactly-once execution: no correct replica executes a request twice.
#[derive(Clone, Debug, Default, Hash)]
pub struct ExactlyOnce {
    /// The last request that each replica executed for each client.
    last: BTreeMap<(ProcessId, ProcessId), u32>,
}

impl EventRule for ExactlyOnce {
    type Violation = RequestId;

    const NAME: &'static str = "exactly-once";

    const TITLE: Phrase = phrase!("exactly once", "恰好一次");

    fn check(&mut self, p: ProcessId, event: ReplicationEvent, _: ProcessSet) -> Option<RequestId> {
        let ReplicationEvent::Executed { request: Some(request), operation: Some(_), .. } = event
        else {
            return None;
        };
        let last = self.last.entry((p, request.client)).or_default();
        let again = request.timestamp <= *last;
        *last = request.timestamp.max(*last);
        again.then_some(request)
    }

    fn describe_violation(p: ProcessId, request: RequestId, language: Language) -> String {
        say!(language, "{p} executed {request} again.", "{p} 再次执行了 {request}。",)
    }

    fn describe_holding(language: Language) -> String {
        say!(
            language,
            "No correct replica executed a request twice, however often it was sent.",
            "无论请求被发送多少次，正确副本都没有重复执行。",
        )
    }
}
