//! Monitors the order in which requests are granted.

use super::process::{MutexProcess, Phase, Request};
use bivalent_engine::check::Invariant;
use bivalent_engine::sim::{LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The invariant that requests are granted in happened-before order (condition II of Lamport's
/// paper). Concurrent requests may be granted in either order.
#[derive(Clone, Debug, Default)]
pub struct GrantOrder {
    /// The waiting request of each process: its number, and the step that made it.
    waiting: BTreeMap<ProcessId, (u32, u32)>,
}

/// A violation of [`GrantOrder`]: a request was granted while an earlier one was still waiting.
#[derive(Clone, Copy, Debug)]
pub struct GrantOrderViolation {
    earlier: (ProcessId, u32),
    granted: (ProcessId, u32),
}

impl Invariant<MutexProcess> for GrantOrder {
    const NAME: &'static str = "order";
    const TITLE: Phrase = phrase!("happened-before order", "遵守先于关系");
    type Violation = GrantOrderViolation;

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        it: LocalState<'_, MutexProcess>,
    ) -> Option<GrantOrderViolation> {
        let before = self.waiting.remove(&p);
        match &it.process.phase {
            // The request of a crashed process is dropped.
            _ if it.status.is_down() => None,
            Phase::Idle => None,
            Phase::Waiting(_) => {
                let nth = it.process.request_count;
                let made = before.filter(|(known, _)| *known == nth);
                self.waiting.insert(p, made.unwrap_or((nth, step)));
                None
            }
            Phase::Holding(Request { past, .. }) => {
                let is_earlier = |q: &ProcessId, nth: u32| past[q.0 as usize] >= nth;
                let mut others = self.waiting.iter().filter(|_| before.is_some());
                let (q, (_, made)) = others.find(|(q, (nth, _))| is_earlier(q, *nth))?;
                Some(GrantOrderViolation { earlier: (*q, *made), granted: (p, step) })
            }
        }
    }

    fn describe(breach: &GrantOrderViolation, language: Language) -> (String, Vec<u32>) {
        let GrantOrderViolation { earlier: (q, made), granted: (p, step) } = *breach;
        let why = say!(
            language,
            "{q} requested the resource at step {made}, before {p} did. But {p} got it first, at step {step}.",
            "{q} 在第 {made} 步先提出请求，{p} 的请求在它之后；但第 {step} 步先得到资源的是 {p}。",
        );
        (why, vec![made, step])
    }

    fn input_digest(it: LocalState<'_, MutexProcess>) -> u128 {
        digest_of(&(&it.process.phase, it.process.request_count, it.status))
    }

    fn fingerprint(&self) -> u128 {
        let waiting: Vec<(&ProcessId, u32)> =
            self.waiting.iter().map(|(p, (nth, _))| (p, *nth)).collect();
        digest_of(&waiting)
    }
}
