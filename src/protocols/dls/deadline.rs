//! Monitors the termination bound of the DLS paper: all processes decide within 4(N + 1) rounds
//! after the global stabilization time (GST).

use super::messages::Message;
use super::process::{DlsProcess, ROUNDS_PER_PHASE};
use crate::shared::consensus::max_faults;
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Time, digest_of};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// Returns the maximum number of rounds from the global stabilization time (GST) until all `n`
/// processes have decided: 4(n + 1).
pub fn round_bound(n: u32) -> u32 {
    ROUNDS_PER_PHASE * (n + 1)
}

/// Checks that all processes decide within 4(N + 1) rounds after the global stabilization time
/// (GST).
///
/// GST is known only in hindsight. The monitor takes it to be the round after the last user action
/// or the last round in which a message could be lost or late.
#[derive(Clone, Debug, Default)]
pub struct DeadlineMonitor {
    /// True if a bug is injected, in which case the paper's termination bound does not apply.
    has_bug: bool,
    /// The first round of the current synchronous period, or `None` if the system is not
    /// synchronous now.
    gst_round: Option<u32>,
    /// The conditions at the last check: the number of user actions, the running processes, and
    /// whether messages were delivered by simulated time.
    seen: Option<(u32, ProcessSet, bool)>,
    /// The first process that missed the deadline, with its round and the step.
    missed: Option<(ProcessId, u32, u32)>,
}

impl DeadlineMonitor {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }
}

fn is_synchronous(engine: &dyn GlobalState<DlsProcess>, up: ProcessSet) -> bool {
    let n = engine.processes();
    // Rounds need not start simultaneously: a process that is half a round late still receives all
    // messages.
    let span = Time(engine.state_of(ProcessId(0)).process.config.round_duration.0 / 2);
    let has_true_clock = |p: ProcessId| engine.clock(p).drift == 0;
    let is_between = |(a, b): &(ProcessId, ProcessId)| up.contains(*a) && up.contains(*b);
    engine.is_timed()
        && n - up.len() <= max_faults(n)
        && up.iter().all(has_true_clock)
        && !engine.untimely_links(span).iter().any(is_between)
}

impl Monitor<DlsProcess> for DeadlineMonitor {
    fn property(&self) -> (&'static str, Phrase) {
        ("deadline", phrase!("deadline", "期限"))
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<DlsProcess>) {
        let up: ProcessSet = engine.ids().filter(|p| engine.stays_up(*p)).collect();
        let round = |p: ProcessId| engine.state_of(p).process.state.round;
        let now = (engine.intervention_count(), up, engine.is_timed());
        if self.seen != Some(now) || engine.has_rescheduled() {
            let is_new = self.seen.replace(now) != Some(now);
            // A message of a later round, even from a crashed process, makes its receiver skip ahead.
            let in_flight = engine.messages().filter_map(|(_, envelope)| match envelope.message {
                Message::Round(round, ..) if up.contains(envelope.to) => Some(*round),
                _ => None,
            });
            let next = up.iter().map(round).chain(in_flight).max().unwrap_or_default() + 1;
            let since = self.gst_round.filter(|_| !is_new).unwrap_or(next);
            self.gst_round = is_synchronous(engine, up).then_some(since);
        }
        if let (None, Some(from)) = (self.missed, self.gst_round) {
            let is_undecided = |p: &ProcessId| engine.state_of(*p).process.state.decided.is_none();
            let last = from + round_bound(engine.processes());
            let late = up.iter().filter(is_undecided).find(|p| round(*p) > last);
            self.missed = late.map(|p| (p, round(p), engine.step_count()));
        }
    }

    fn status(&self, _: &dyn GlobalState<DlsProcess>) -> VerdictStatus {
        if self.missed.is_some() { VerdictStatus::Violated } else { VerdictStatus::Holds }
    }

    fn verdict(&self, engine: &dyn GlobalState<DlsProcess>, language: Language) -> PropertyVerdict {
        let within = round_bound(engine.processes());
        let is_undecided = |p: &ProcessId| engine.state_of(*p).stable.decided.is_none();
        let owing: Vec<ProcessId> = engine.running().filter(is_undecided).collect();
        let who = list(language, &owing);
        let why = match (self.missed, self.gst_round) {
            (Some((p, round, _)), _) => say!(
                language,
                "{p} is in round {round} without a decision. Messages have arrived in time for more than \
                 {within} rounds.",
                "{p} 到了第 {round} 轮还没有做出决定，而消息按时送达已超过 {within} 轮。"
            ),
            _ if owing.is_empty() => {
                say!(language, "Every running process has decided.", "正在运行的进程都已做出决定。")
            }
            (None, Some(from)) if self.has_bug => {
                let last = from + within;
                say!(
                    language,
                    "The paper's bound for {who} is round {last}, if messages keep arriving in time. With the injected bug it may be missed.",
                    "如果消息继续按时送达，论文给 {who} 的期限是第 {last} 轮。由于注入了缺陷，可能会超过这个期限。"
                )
            }
            (None, None) if self.has_bug => say!(
                language,
                "No deadline applies: messages can be lost or late, or too many processes are down. Once the system stabilizes, the paper's bound is {within} rounds. With the injected bug it may be missed.",
                "目前消息可能丢失或迟到，或者崩溃的进程太多，期限还没有开始计算。系统稳定后，论文给出的上限是 {within} 轮。由于注入了缺陷，可能会超过这个上限。"
            ),
            (None, Some(from)) => {
                let last = from + within;
                say!(
                    language,
                    "If messages keep arriving in time, {who} will have decided by round {last}, the paper's bound.",
                    "按论文给出的上限，如果消息继续按时送达，{who} 最迟在第 {last} 轮做出决定。"
                )
            }
            (None, None) => say!(
                language,
                "No deadline applies: messages can be lost or late, or too many processes are down. Once the system stabilizes, every process decides within {within} rounds.",
                "目前消息可能丢失或迟到，或者崩溃的进程太多，期限还没有开始计算。系统稳定后，所有进程都会在 {within} 轮之内做出决定。"
            ),
        };
        let witness = self.missed.map(|(.., step)| step).into_iter().collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.gst_round, self.missed))
    }
}
