//! The message for a run that has reached a memory limit.

use crate::sim::{MAX_MEMORY, MemoryOverrun};
use bivalent_wire::say;
use bivalent_wire::words::{Language, group_digits};

/// Explains which limit ended a run at `step`, and what to change.
pub(super) fn describe_memory_overrun(
    exceeded: MemoryOverrun,
    step: u32,
    language: Language,
) -> String {
    let megabytes = MAX_MEMORY / 1_000_000;
    let memory = say!(
        language,
        "The run stops at step {step}: it has reached its memory limit of {megabytes} MB",
        "运行在第 {step} 步停止：已达到 {megabytes} MB 的内存上限",
    );
    match exceeded {
        MemoryOverrun::Effects { in_flight, line } => {
            let in_flight = group_digits(in_flight as u64);
            let advice = match line {
                Some(line) => say!(
                    language,
                    "The messages or output of line {line} take the most memory; produce fewer or smaller ones there.",
                    "第 {line} 行产生的消息或输出占用内存最多；请减少其数量或大小。",
                ),
                None => say!(
                    language,
                    "Use fewer processes, commands or faults.",
                    "请减少进程、命令或故障的数量。",
                ),
            };
            say!(
                language,
                "{memory} (messages in flight: {in_flight}). {advice}",
                "{memory}（在途消息：{in_flight}）。{advice}",
            )
        }
        MemoryOverrun::State => say!(
            language,
            "{memory}. The logs and variables of the processes take most of it; use fewer processes or store less.",
            "{memory}。大部分内存被进程的日志和变量占用；请减少进程数或保存的数据。",
        ),
    }
}
