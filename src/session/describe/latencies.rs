//! Describes the latencies that result from moving a process or delaying a message.

use super::sent_message_text;
use bivalent_engine::run::LogReader;
use bivalent_engine::sim::{Action, MessageId, ProcessId};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{describe_latency, say};

/// With more links than this, only the range of their latencies is given.
const MAX_LISTED: usize = 4;

/// Describes a step that delays a message of a program, with the duration that its arrow shows. Returns
/// `None` if the step does something else, or if the arrow shows none.
pub(crate) fn describe_delay(
    log: LogReader<'_, AnyProtocol>,
    id: MessageId,
    step: u32,
    language: Language,
) -> Option<String> {
    if !matches!(*log.intervention(step)?, Action::Delay(delayed, _) if delayed == id) {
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
