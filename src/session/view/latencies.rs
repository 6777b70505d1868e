//! The latencies that result from moving a process or delaying a message.

use crate::OpenRun;
use crate::describe::sent_message_text;
use crate::run::timely::TIMELY;
use bivalent_engine::run::{LogReader, Protocol};
use bivalent_engine::sim::{Action, Event, MessageId, ProcessId};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{describe_latency, say};

/// With more links than this, only the range of their latencies is given.
const MAX_LISTED: usize = 4;

/// The number of steps of an undisturbed run whose timers count as the protocol's timeouts.
const TIMER_STEPS: u32 = 60;

/// The least lag at the edge. It exceeds the default timeouts that a run may not have set yet.
const MIN_EDGE_LAG_MS: u64 = 600;

/// The longest duration that a link can express.
const MAX_EDGE_LAG_MS: u64 = 3_600_000;

/// Lags are multiples of this, so that they do not depend on the draw of a random timeout.
const LAG_UNIT_MS: u64 = 200;

impl OpenRun {
    /// Returns the lag of a process at the edge of the stage, in milliseconds: twice the configured
    /// timeout. It is 0 if a lag would have no effect.
    pub(super) fn edge_lag(&mut self) -> u32 {
        let is_timed = self.tree.current_run().engine().is_timed();
        if !(is_timed || self.is_asynchronous_for_script()) || self.trace().is_some() {
            return 0;
        }

        let branch = self.tree.current_branch().id;
        if let Some((_, lag)) = self.known_edge_lag.filter(|(known, _)| *known == branch) {
            return lag;
        }

        let lag = (2 * self.configured_timeout_ms()).next_multiple_of(LAG_UNIT_MS);
        let lag = lag.clamp(MIN_EDGE_LAG_MS, MAX_EDGE_LAG_MS) as u32;
        self.known_edge_lag = Some((branch, lag));
        lag
    }

    /// Returns the longest timer with which the run begins if nothing disturbs it. Many protocols and
    /// all programs have no parameter for it, and the timers of the open run grow with every backoff.
    fn configured_timeout_ms(&self) -> u64 {
        let mut state = self.tree.current_run().nearest_state(0).with_monitors(Vec::new());
        for action in [TIMELY].iter().chain(self.script.opening_requests()) {
            if let Ok(action) = action.clone().try_map_input(|it| self.protocol().parse_input(&it))
            {
                state.intervene(action);
            }
        }

        // A service that has no request sets no timer.
        let mut longest = self.scenario().settings.number("timeout").map_or(0, u64::from);
        for _ in 0..TIMER_STEPS {
            let (all, now) = (state.engine().configuration(), state.engine().now());
            for timer in all.process_ids().flat_map(|p| all.state_of(p).timers.iter()) {
                longest = longest.max(timer.due.since(now).0 / 1000);
            }
            if !state.step() {
                break;
            }
        }
        longest
    }
}

/// Describes a step that delays a message of a program, with the duration that its arrow shows. Returns
/// `None` if the step does something else, or if the arrow shows none.
pub(crate) fn describe_delay(
    log: LogReader<'_, AnyProtocol>,
    id: MessageId,
    step: u32,
    language: Language,
) -> Option<String> {
    let Event::Intervention(action) = &log.step_record(step)?.event else { return None };
    if !matches!(**action, Action::Delay(delayed, _) if delayed == id) {
        return None;
    }
    python::script_of(log.current_state().state_of(id.from).process)?;

    let millis = log.scheduled_latency(id, step)?.0 / 1000;
    let time = describe_latency(millis as u32, language);
    let message = sent_message_text(log, id, step, language);
    Some(say!(
        language,
        "{message} is delayed, and takes {time}",
        "{message}推迟送达，共耗时 {time}"
    ))
}

/// Describes a step in which `p` was moved. Returns `None` if there is no other process.
pub(crate) fn describe_move(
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
