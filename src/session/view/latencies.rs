//! Describes the move of a process by the latencies that result from it.

use bivalent_engine::run::LogReader;
use bivalent_engine::sim::ProcessId;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

/// With more links than this, only the range of their latencies is given.
const MAX_LISTED: usize = 4;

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
