//! The names of the properties that several crates refer to. Scripts and lessons use the same names.

use crate::say;
use crate::words::{Language, property_name, quoted};

/// Safety: no two processes decide differently.
pub const AGREEMENT: &str = "agreement";

/// Safety of Paxos: majorities accept at most one value, in each slot.
pub const ONE_CHOSEN: &str = "one-chosen";

/// No process takes the wrong one for the leader, of a ring or of a slice of One-Hop.
pub const ONE_LEADER: &str = "one-leader";

/// Only proposed values are decided; in broadcast, a correct sender's message is delivered.
pub const VALIDITY: &str = "validity";

/// Liveness: every correct process decides, or every request is answered.
pub const TERMINATION: &str = "termination";

/// Liveness of a service that never ends, such as a replicated log.
pub const PROGRESS: &str = "progress";

/// The run stays within the failure and timing assumptions of the algorithm.
pub const ASSUMPTIONS: &str = "assumptions";

pub const CLOCK_CONDITION: &str = "clock-condition";

/// The property that every program has: it raises no error, and its assertions hold.
pub const NO_ERRORS: &str = "no-errors";

/// No bit of memory has flipped. An injected flip violates it, whatever the protection.
pub const NO_FAULT: &str = "no-fault";

/// The name of Raft's property that a leader has every committed entry.
pub const LEADER_COMPLETENESS: &str = "leader-completeness";

/// The name of PBFT's property that every correct replica executes what one has.
pub const TOTALITY: &str = "totality";

/// One-Hop's assumption that no join overlaps with another membership event.
pub const SEPARATE_JOINS: &str = "separate-joins";

/// In an overlay, every lookup ends at the owner of its key.
pub const CORRECT_DELIVERY: &str = "correct-delivery";

/// In an overlay, every stored value can be retrieved.
pub const RETRIEVABLE: &str = "retrievable";

/// In One-Hop, every member knows of every membership event.
pub const COMPLETE_TABLES: &str = "complete-tables";

pub const AT_LEAST_ONE_RING: &str = "at-least-one-ring";
pub const AT_MOST_ONE_RING: &str = "at-most-one-ring";

/// Chord's invariants. On a card, the first stands for all of them.
pub const RING_INVARIANTS: [&str; 4] =
    [AT_LEAST_ONE_RING, AT_MOST_ONE_RING, "ordered-ring", "connected-appendages"];

/// The name of [`CORRECT_DELIVERY`] in the JSON of a large overlay.
pub const OWNER: &str = "owner";

/// True if `given` is a name of the property.
pub fn is_named(property: &str, given: &str) -> bool {
    property == given || (property, given) == (OWNER, CORRECT_DELIVERY)
}

/// True if the property is a condition on the run, and not a guarantee of the algorithm.
pub fn is_assumption(property: &str) -> bool {
    matches!(property, ASSUMPTIONS | SEPARATE_JOINS)
}

/// The properties whose English titles can be clauses, such as "no starvation".
const CLAUSES: [&str; 12] = [
    "forward",
    "live-contacts",
    ONE_CHOSEN,
    PROGRESS,
    ONE_LEADER,
    "one-value",
    "no-fault",
    "no-error",
    "no-failure",
    RETRIEVABLE,
    AT_LEAST_ONE_RING,
    AT_MOST_ONE_RING,
];

/// Returns the title of the property `name` as a noun phrase, for use inside a sentence.
pub fn as_noun(name: &str, title: &str, language: Language) -> String {
    match language {
        Language::English if CLAUSES.contains(&name) => quoted(title),
        Language::English if name == CLOCK_CONDITION => format!("the {title}"),
        _ => property_name(language, title),
    }
}

/// Says what has happened if the property `name` is violated, as a clause.
pub fn describe_violation(name: &str, title: &str, language: Language) -> String {
    match name {
        ONE_CHOSEN => say!(language, "two values are chosen", "选定了两个值"),
        "one-value" => say!(language, "one slot gets two values", "同一个槽位出现了两个值"),
        ONE_LEADER => {
            say!(language, "the wrong process is taken for a leader", "错误的进程被当成了领导者")
        }
        "election-safety" => say!(language, "one term has two leaders", "同一任期出现了两个领导者"),
        LEADER_COMPLETENESS => {
            say!(language, "a leader lacks a committed entry", "领导者缺少已提交的条目")
        }
        "state-machine-safety" => say!(
            language,
            "different commands are applied at one index",
            "同一索引上执行了不同的命令"
        ),
        "replies" => say!(language, "a client accepts a wrong result", "客户端接受了错误的结果"),
        NO_FAULT => say!(language, "a fault occurs", "发生了故障"),
        "no-error" => say!(language, "a fault causes an error", "故障造成了错误"),
        "no-failure" => say!(language, "an error causes a failure", "错误造成了失效"),
        "exclusion" => say!(language, "two processes hold the resource", "两个进程同时占有资源"),
        RETRIEVABLE => say!(language, "a stored value cannot be retrieved", "已存入的值读不到了"),
        AT_LEAST_ONE_RING => say!(language, "the ring is broken", "环断开了"),
        AT_MOST_ONE_RING => say!(language, "the ring splits", "环分裂了"),
        "exactly-once" => say!(language, "a request is executed twice", "一个请求执行了两次"),
        "forward" => say!(language, "a clock runs backwards", "有时钟倒退了"),
        "live-contacts" => say!(language, "a live contact is evicted", "在线的联系人被逐出"),
        _ => {
            let subject = as_noun(name, title, language);
            say!(language, "{subject} is violated", "违反{subject}")
        }
    }
}

/// Returns the sentence that qualifies a verdict on a program with a warning on `line`.
pub fn describe_difference(line: u32, language: Language) -> String {
    say!(
        language,
        "A warning may affect this result: see line {line} of the program.",
        "有警告可能影响这个结论：请看程序第 {line} 行。"
    )
}

/// The name of the row that a search adds to its result if it cannot rule out a deadlock.
pub const NO_DEADLOCK: &str = "no-deadlock";

/// Returns the sentence that names the `line` at which a program can deadlock.
pub fn describe_deadlock(line: u32, language: Language) -> String {
    say!(
        language,
        "A task can wait forever for the lock on line {line} of the program.",
        "任务可能在程序第 {line} 行永远等不到锁。"
    )
}

/// Returns the sentence that names the `line` of an assertion that a search has not checked.
pub fn describe_unreached_assertion(line: u32, language: Language) -> String {
    say!(
        language,
        "No run reaches the assertion on line {line} of the program.",
        "没有任何运行执行到程序第 {line} 行的断言。"
    )
}

/// Returns the sentence that names the `line` at which the handler of a call can wait forever.
pub fn describe_unanswered_call(line: u32, language: Language) -> String {
    say!(
        language,
        "A call can stay unanswered: its handler waits on line {line} of the program.",
        "有调用可能永远得不到回复：它的处理函数停在程序第 {line} 行。"
    )
}

/// The maximum number of main properties.
pub const MAX_MAIN: usize = 3;

/// Returns the main properties among `all`, in their order: the `preferred` ones, agreement,
/// validity and termination, and then the first others. [`NO_ERRORS`] is never among them.
pub fn main_properties(all: &[&str], preferred: &[&str]) -> Vec<String> {
    let ranked = preferred.iter().chain(&[AGREEMENT, VALIDITY, TERMINATION]).chain(all);
    let mut main = Vec::new();
    let is_candidate = |name: &str| !is_assumption(name) && name != NO_ERRORS;
    for name in ranked.filter(|name| all.contains(name) && is_candidate(name)) {
        if main.len() < MAX_MAIN && !main.contains(&name) {
            main.push(name);
        }
    }
    all.iter().filter(|name| main.contains(name)).map(|name| (*name).to_owned()).collect()
}
