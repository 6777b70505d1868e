//! The ABD register, in its multi-writer form: H. Attiya, A. Bar-Noy, D. Dolev, *Sharing Memory
//! Robustly in Message-Passing Systems*, JACM 42(1), 1995.
//!
//! Several processes replicate one value, and all reads and writes are linearizable. An operation
//! has two phases, each of which waits for a majority of the replicas:
//!
//! 1. The query phase finds the newest version. A write then picks the next number and tags it with
//!    the writer's ID.
//! 2. The update phase stores a version: the new one for a write, or the one found for a read (the
//!    write-back).
//!
//! Majorities intersect, so every later query finds that version or a newer one. Crashes of fewer
//! than half the replicas block no operation. Reads need the write-back, because otherwise one read
//! could return a version that few replicas have, and the next read miss it.
//!
//! The paper's processes do not restart. Here they do, so a writer persists the number of its write
//! before it sends the update, and never uses a number twice.
//!
//! A key-value store is one register per key. Linearizability composes: if each key is
//! linearizable, so is the store (M. Herlihy, J. Wing, *Linearizability*, TOPLAS 12(3), 1990).
//! Sequential consistency does not compose.
//!
//! The injected bugs are shortcuts that many systems take for speed:
//!
//! * `no-write-back`: reads have only one phase. The register is then *regular*: during a write,
//!   one read may return the new value and a later read the old one.
//! * `own-copy`: a read returns the local replica, like a cache. All processes still see the writes
//!   in one order, so a single register is sequentially consistent but not linearizable (H. Attiya,
//!   J. Welch, *Sequential Consistency versus Linearizability*, TOCS 12(2), 1994). Two registers
//!   are neither: two processes can each write one key and then miss the other's write.
//! * `no-wait`: a write returns before other replicas have it, as with asynchronous replication.
//! * `shared-number`: two writes can have the same version number, so replicas can diverge
//!   permanently.

mod causes;
#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod outcome;
mod picture;
pub mod process;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::access::{self, INPUTS, Input, OptionalKey, Output, Workload, colour_value};
use crate::shared::picture::picture_hooks;
use crate::shared::reasons;
use crate::shared::{content, labels};
use bivalent_engine::check::{Monitor, Value, register_monitors};
use bivalent_engine::run::{
    self, Cause, EnumOption, Goal, GoalText, Guarantee, InputError, InputSpec, LazyTrace,
    Milestone, Parameter, ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText,
    Purpose, Scenario, ScenarioSpec, StateEntry, option_names,
};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{Body, Disk, Message, Reason, Timer, Version};
use process::{AbdProcess, Bug, Config, PendingOperation, Phase};

#[derive(Clone, Copy, Debug, Default)]
pub struct Register;

const BUGS: [EnumOption<Bug>; 5] = [
    (Bug::None, "none", phrase!("none", "无")),
    (
        Bug::NoWriteBack,
        "no-write-back",
        phrase!("reads skip the write-back to a majority", "读操作不把值写回多数派"),
    ),
    (
        Bug::LocalReads,
        "own-copy",
        phrase!("reads use only the local replica", "读操作只读本地副本"),
    ),
    (
        Bug::NoWait,
        "no-wait",
        phrase!("writes do not wait for other replicas", "写操作不等别的副本收到就返回"),
    ),
    (
        Bug::NoWriterId,
        "shared-number",
        phrase!("two writes can have the same timestamp", "两次写入可能使用同一个时间戳"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const REPLICAS: Parameter = Parameter::new_process_count(
    "copies",
    phrase!("replicas", "副本数"),
    phrase!(
        "How many processes hold a replica, from one to all. The others are only clients.",
        "有多少个进程保存副本：一个到全部。其余的只是客户端。",
    ),
    run::MAX_PROCESSES,
)
.in_group(ParameterGroup::Basics);

const STORES: [EnumOption<bool>; 2] = [
    (false, "one", phrase!("one", "一个")),
    (true, "two", phrase!("two: a and b", "两个：a 和 b")),
];

const REGISTERS: Parameter = Parameter::new_choice(
    "registers",
    phrase!("registers", "寄存器"),
    phrase!(
        "One register, or a store with two keys, each a register with the same algorithm.",
        "只有一个，或是一个有两个键的存储：每个键各是一个寄存器，算法相同。",
    ),
    &option_names(STORES),
)
.in_group(ParameterGroup::Basics);

const OPERATIONS: Parameter = Parameter::new_operation_count(2);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "register",
    title: phrase!("ABD register", "ABD 寄存器"),
    summary: phrase!(
        "A register replicated with majority quorums. Does it behave like a single copy?",
        "基于多数派复制的寄存器。它能表现得像只有一个副本吗？",
    ),
    paper: "Attiya, Bar-Noy, Dolev, Sharing Memory Robustly in Message-Passing \
        Systems, JACM 42(1), 1995; Attiya, Welch, Sequential Consistency versus Linearizability, \
        TOCS 12(2), 1994",
    parameters: &[REPLICAS, REGISTERS, OPERATIONS, BUG, Parameter::OPERATION_PAUSE],
    inputs: &INPUTS,
    kinds: &[
        ("ask", phrase!("query", "查询")),
        ("answer", phrase!("reply", "应答")),
        ("store", phrase!("store", "存储")),
        ("stored", phrase!("stored", "已存储")),
    ],
    is_store: true,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Grid).with_history(),
    lesson: Some("registers"),
    milestone: Some(Milestone {
        year: 1995,
        idea: phrase!(
            "A crash-tolerant register: query a majority, and make readers write back.",
            "能容忍崩溃的寄存器：查询多数派，并让读操作写回。"
        ),
        run: Some("n=3&do=12:crash.2"),
    }),
};

impl Protocol for Register {
    type Process = AbdProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::register::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, n: u32, settings: &ProtocolSettings) -> AbdProcess {
        AbdProcess::new(Config {
            bug: settings.selected_option(&BUG, &BUGS),
            replicas: settings.get(&REPLICAS).clamp(1, n),
            has_keys: settings.selected_option(&REGISTERS, &STORES),
            workload: Workload::from_settings(settings, &OPERATIONS),
        })
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let replicas = scenario.settings.get(&REPLICAS).clamp(1, scenario.processes);
        vec![Guarantee::with_majority(TERMINATION, replicas)]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<AbdProcess>>> {
        register_monitors()
    }

    fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
        let (one, store) = INPUTS.split_at(2);
        if settings.selected_option(&REGISTERS, &STORES) { store } else { one }
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        access::parse_input(ABOUT.inputs, text)
    }
}

fn format_tag(Version { tag: (number, writer), .. }: Version) -> String {
    if number == 0 { "0".to_owned() } else { format!("{number}.{}", writer.0) }
}

/// Formats the key and the version that a message carries.
fn format_message(target: OptionalKey, version: Option<Version>) -> String {
    match (target.0, version) {
        (None, None) => String::new(),
        (Some(key), None) => format!("{key}?"),
        (_, Some(version)) => target.format_briefly(version.value()),
    }
}

fn describe_operation(
    PendingOperation { key, writes, .. }: &PendingOperation,
    language: Language,
) -> String {
    match writes {
        Some(value) => {
            let value = key.format_value(":=", *value);
            say!(language, "write {value}", "写入 {value}")
        }
        None => say!(language, "read{key}", "读取{key}"),
    }
}

impl ProtocolText for Register {
    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Operations
    }

    fn find_cause(&self, trace: LazyTrace<'_, AbdProcess>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn process_summary(
        &self,
        member: &AbdProcess,
        disk: &Disk,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let values = |disk: &Disk| match member.config.has_keys {
            true => access::store_entries(disk.versions.map(Version::value)),
            false => {
                let value = disk.versions[0].value();
                let entry = StateEntry::new(phrase!("value", "值"), value)
                    .with_name(phrase!("copy", "副本"));
                vec![entry.with_proposed_value(colour_value(value))]
            }
        };
        let keys = if member.config.has_keys { disk.versions.len() } else { 1 };
        let numbered = |disk: &Disk| {
            let tags: Vec<String> = disk.versions[..keys].iter().copied().map(format_tag).collect();
            let held = StateEntry::new(phrase!("timestamp", "时间戳"), tags.join(" "))
                .with_name(phrase!("number", "编号"));

            let numbers = &disk.last_written[..keys];
            let written = numbers.iter().any(|number| *number > 0).then(|| {
                let numbers: Vec<String> = numbers.iter().map(u32::to_string).collect();
                StateEntry::new(phrase!("last write number", "上次写入的序号"), numbers.join(" "))
            });
            [held].into_iter().chain(written)
        };
        let does = member.operation.iter().map(|operation| {
            StateEntry::new(phrase!("operation", "操作"), describe_operation(operation, language))
                .with_proposed_value(operation.writes)
        });
        let quorum =
            member.operation.map(|PendingOperation { phase, replied, version, writes, .. }| {
                let (title, mark) = match phase {
                    Phase::Query => (phrase!("replies", "应答"), writes),
                    Phase::Update => (phrase!("acks", "确认"), colour_value(version.value())),
                };
                run::quorum_progress(title, replied.iter(), member.majority(), mark, language)
            });
        let memory = &member.disk;
        ProcessSummary {
            highlights: values(memory).into_iter().chain(does.clone()).collect(),
            state: values(memory).into_iter().chain(numbered(memory)).chain(does).collect(),
            stable: values(disk).into_iter().chain(numbered(disk)).collect(),
            quorum,
            ..ProcessSummary::default()
        }
    }

    picture_hooks!(labels_in_run, message_label, arrow_label, grid);

    fn kind_of(&self, message: &Message) -> usize {
        match message.body {
            Body::Query => 0,
            Body::QueryReply(_) => 1,
            Body::Update(_) => 2,
            Body::UpdateAck => 3,
        }
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        format_message(message.key, message.version())
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        message.version().and_then(|version| colour_value(version.value()))
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::NextOperation => labels::NEXT_OPERATION_TIMER,
            Timer::Retry => labels::RETRY_TIMER,
        }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        access::describe_input(p, *input, language)
    }

    fn describe_output(&self, output: &Output, language: Language) -> Option<String> {
        Some(output.describe(language))
    }

    fn final_value(&self, output: &Output) -> Option<Value> {
        output.value_read()
    }

    fn goal(&self, scenario: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        let replicas = scenario.settings.get(&REPLICAS).clamp(1, scenario.processes);
        Goal::new(Purpose::Requests)
            .with_request("write")
            .with_read("read")
            .never_giving_up()
            .with_majority(replicas)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Busy => reasons::describe_operation_in_progress(language),
            Reason::StaleReply => reasons::describe_stale_reply(language),
        }
    }
}
