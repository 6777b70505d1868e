//! The latencies that result from moving a process.

use bivalent_engine::run::{LogReader, LoggedEffect, TimeMachine};
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{ProcessView, say};

/// With more links than this, only the range of their latencies is given.
const MAX_LISTED: usize = 4;

/// The number of recent steps whose timers count as the protocol's timeouts.
const TIMER_STEPS: u32 = 200;

/// The least lag at the edge. It exceeds the default timeouts that a run may not have set yet.
const MIN_EDGE_LAG_MS: u64 = 600;

/// The longest duration that a link can express.
const MAX_EDGE_LAG_MS: u64 = 3_600_000;

/// Lags are multiples of this, so that random timeouts do not change them from step to step.
const LAG_UNIT_MS: u64 = 200;

/// Returns the lag of a process at the edge of the stage, in milliseconds: twice the longest timer
/// that is pending or was recently set.
pub(super) fn edge_lag(machine: &TimeMachine<AnyProtocol>, processes: &[ProcessView]) -> u32 {
    let log = machine.log();
    let pending = processes.iter().flat_map(|process| &process.timers);
    let mut longest = pending.map(|timer| timer.due.saturating_sub(timer.set)).max().unwrap_or(0);
    for step in machine.step().saturating_sub(TIMER_STEPS)..=machine.step() {
        for effect in log.effects(step) {
            if let LoggedEffect::TimerSet { due, .. } = effect
                && let Some(record) = log.step_record(step)
            {
                longest = longest.max(due.since(record.time).0);
            }
        }
    }
    let lag = (longest / 1000 * 2).next_multiple_of(LAG_UNIT_MS);
    lag.clamp(MIN_EDGE_LAG_MS, MAX_EDGE_LAG_MS) as u32
}

/// Describes a step in which `p` was moved. Returns `None` if there is no other process.
pub(super) fn describe_move(
    log: LogReader<'_, AnyProtocol>,
    p: ProcessId,
    step: u32,
    language: Language,
) -> Option<String> {
    let others = (0..log.process_count()).map(ProcessId).filter(|other| *other != p);
    let latencies: Vec<(ProcessId, u64)> =
        others.map(|to| (to, (log.latency(p, to, step).0 + 500) / 1000)).collect();
    let all = || latencies.iter().map(|(_, ms)| ms);
    let (least, most) = (all().min()?, all().max()?);
    if latencies.len() > MAX_LISTED {
        return Some(say!(
            language,
            "{p} moves and is now {least} to {most} ms from the others",
            "{p} 移动后，与其他进程相距 {least} 至 {most} 毫秒"
        ));
    }
    let link =
        |(to, ms): &(ProcessId, u64)| say!(language, "{ms} ms from {to}", "距 {to} {ms} 毫秒");
    let links: Vec<String> = latencies.iter().map(link).collect();
    let links =
        if language == Language::Chinese { links.join("，") } else { list(language, links) };
    Some(say!(language, "{p} moves and is now {links}", "{p} 移动后，{links}"))
}
