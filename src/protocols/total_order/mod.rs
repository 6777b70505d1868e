//! Totally ordered multicast with Lamport clocks: L. Lamport, *Time, Clocks, and the Ordering of
//! Events in a Distributed System*, CACM 21(7), 1978.
//!
//! Each process holds a replica of a register, and reads and writes it through commands that all
//! processes execute. If they use the same order, all replicas go through the same states. This is
//! the paper's state machine approach, the origin of replicated logs.
//!
//! 1. A command is sent to all processes with its timestamp.
//! 2. A receiver queues it and sends all others an ACK with a later timestamp.
//! 3. A process executes the first command in its queue once it has received a later timestamp from
//!    every other process. It then knows all earlier commands.
//!
//! Each command costs n(n-1) messages and needs every process, so one crash blocks all. Raft and
//! Paxos need only a majority.
//!
//! The order extends happened-before, but knows nothing of causality outside the system. If one
//! user issues a command and telephones another, who then issues a second command, the second may
//! be ordered first. The paper gives two remedies: the caller passes on the timestamp, or
//! timestamps follow physical clocks that differ by less than the duration of a call.

pub mod messages;
mod outcome;
mod picture;
pub mod process;
mod progress;
mod properties;
#[cfg(test)]
mod tests;

use crate::shared::access::{self, INPUTS, Workload, colour_value};
use crate::shared::picture::picture_hooks;
use crate::shared::{content, labels};
use bivalent_engine::check::{Monitor, Value, consistency_monitors, invariant_monitor};
use bivalent_engine::run::{
    EnumOption, Goal, GoalText, Guarantee, InputError, InputSpec, Parameter, ProcessSummary,
    Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario, ScenarioSpec,
    StateEntry, Voice, option_names,
};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::PROGRESS;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    LogEntryView, LogRowView, MessageComplexityView, ParameterGroup, ReplicaView, ReplicatedLogView,
};
use bivalent_wire::{phrase, say};
use messages::{
    Body, ClientInput, Command, Message, NextOperationTimer, PhoneCall, Reason, ReplicaOutput,
};
use process::{Bug, Config, Replica};
use progress::Progress;
use properties::{ExternalOrder, SameOrder};

#[derive(Clone, Copy, Debug, Default)]
pub struct TotalOrder;

const BUGS: [EnumOption<Bug>; 4] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::ExecutesEarly,
        "hasty",
        phrase!(
            "a command is executed although an earlier one may still arrive",
            "更早的命令还可能到达，就先执行当前命令"
        ),
    ),
    (
        Bug::OwnFirst,
        "own-first",
        phrase!(
            "on a timestamp tie, each replica puts its own command first",
            "时间戳相同时，各自把自己的命令排在前面"
        ),
    ),
    (Bug::NonFifo, "overtaking", phrase!("links are not FIFO", "链路不是 FIFO（先进先出）的")),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const CLOCKS: [EnumOption<bool>; 2] = [
    (false, "logical", phrase!("logical clocks", "逻辑时钟")),
    (true, "physical", phrase!("physical clocks", "物理时钟")),
];

const STAMPS: Parameter = Parameter::new_choice(
    "stamps",
    phrase!("timestamps from", "时间戳来自"),
    phrase!(
        "The clocks that order commands. A physical clock advances on receiving a later timestamp.",
        "命令按什么排序。消息的时间戳更晚时，物理时钟会向前拨。"
    ),
    &option_names(CLOCKS),
)
.in_group(ParameterGroup::Basics);

const OPERATIONS: Parameter = Parameter::new_operation_count(2);

const MAX_ROWS: usize = 12;

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "total-order",
    title: phrase!("Total order broadcast", "全序广播"),
    summary: phrase!(
        "Timestamps put all commands in one total order. Is it the order that users observe?",
        "用时间戳给所有命令排出全序。它和用户观察到的顺序一致吗？",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[OPERATIONS, STAMPS, BUG, Parameter::OPERATION_PAUSE],
    inputs: &[
        INPUTS[0],
        INPUTS[1],
        InputSpec::new("called", phrase!("write after a phone call", "接到电话后写入")),
        InputSpec::new(
            "told",
            phrase!("write after a call that gives a timestamp", "电话里得知时间戳后写入"),
        )
        .with_number(phrase!("timestamp", "时间戳"), u32::MAX),
    ],
    kinds: &[("command", phrase!("command", "命令")), ("ack", phrase!("ack", "确认"))],
    is_store: true,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Log).with_main_properties(&[
        "order",
        "linearizable",
        "progress",
    ]),
    lesson: Some("mutex"),
    milestone: None,
};

impl Protocol for TotalOrder {
    type Process = Replica;

    const SCENARIOS: &'static [ScenarioSpec] = content::total_order::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, n: u32, settings: &ProtocolSettings) -> Replica {
        let rules = Config {
            bug: settings.selected_option(&BUG, &BUGS),
            is_physical: settings.selected_option(&STAMPS, &CLOCKS),
            workload: Workload::from_settings(settings, &OPERATIONS),
        };
        Replica::new(rules, n)
    }

    fn logical_clock(&self, replica: &Replica) -> Option<u64> {
        Some(replica.peer.clock)
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee { requests: Some(("called", 3)), ..Guarantee::despite_delays(PROGRESS) }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<Replica>>> {
        let [linearizable, sequential] = consistency_monitors();
        vec![
            invariant_monitor::<_, SameOrder>(),
            linearizable,
            sequential,
            Box::new(Progress::default()),
            Box::new(ExternalOrder::default()),
        ]
    }

    fn parse_input(&self, text: &str) -> Result<ClientInput, InputError> {
        let (verb, number) = InputSpec::parse(ABOUT.inputs, text)?;
        let call = match verb {
            "called" => Some(PhoneCall { timestamp: None }),
            "told" => Some(PhoneCall { timestamp: Some(number) }),
            _ => None,
        };

        // A phone call always leads to a write.
        let operation = access::parse_input(&INPUTS, if call.is_some() { "write" } else { text })?;
        Ok(ClientInput { operation, call })
    }
}

/// Returns the value that a command writes, if any, which selects the command's display colour.
fn write_mark(command: Command) -> Option<Value> {
    if let Command::Write(value) = command { colour_value(value) } else { None }
}

fn describe_command(command: Command, language: Language) -> String {
    match command {
        Command::Read => say!(language, "read", "读取"),
        Command::Write(value) => say!(language, "write {value}", "写 {value}"),
    }
}

impl ProtocolText for TotalOrder {
    fn process_summary(&self, it: &Replica, (): &(), n: u32, language: Language) -> ProcessSummary {
        let state = vec![
            StateEntry::new(phrase!("C", "C"), it.peer.clock),
            StateEntry::new(phrase!("value", "值"), it.value)
                .with_proposed_value(colour_value(it.value)),
            StateEntry::new(phrase!("executed", "已执行"), it.log.len()),
        ];
        let quorum = it.pending.map(|stamp| it.peer.quorum_progress(stamp, n, language));
        ProcessSummary { highlights: state.clone(), state, quorum, ..ProcessSummary::default() }
    }

    picture_hooks!(labels, message_label, arrow_label);

    fn kind_of(&self, message: &Message) -> usize {
        match message.body {
            Body::Command(_) => 0,
            Body::Ack => 1,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        let timestamp = message.timestamp;
        match message.body {
            Body::Command(command) => {
                let command = describe_command(command, language);
                say!(language, "{command}, Tm = {timestamp}", "{command}，Tm = {timestamp}")
            }
            Body::Ack => format!("Tm = {timestamp}"),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        if let Body::Command(command) = message.body { write_mark(command) } else { None }
    }

    fn timer_title(&self, _: NextOperationTimer) -> Phrase {
        labels::NEXT_OPERATION_TIMER
    }

    fn input_voice(&self, input: &ClientInput) -> Voice {
        if input.call.is_some() { Voice::Active } else { Voice::Passive }
    }

    fn describe_input(&self, p: ProcessId, request: &ClientInput, language: Language) -> String {
        match request.call {
            None => access::describe_input(p, request.operation, language),
            Some(PhoneCall { timestamp: None }) => say!(
                language,
                "{p} gets a phone call and is asked to write",
                "{p} 接到电话，要求它写入"
            ),
            Some(PhoneCall { timestamp: Some(timestamp) }) => say!(
                language,
                "{p} gets a phone call and is asked to write with a timestamp above {timestamp}",
                "{p} 接到电话，要求它写入，时间戳要晚于 {timestamp}"
            ),
        }
    }

    fn describe_output(&self, notice: &ReplicaOutput, language: Language) -> Option<String> {
        Some(match notice {
            ReplicaOutput::Client(output) => output.describe(language),
            ReplicaOutput::Issued { stamp, .. } => {
                say!(language, "stamps the command {stamp}", "时间戳为 {stamp}")
            }
            ReplicaOutput::Buffered => say!(
                language,
                "buffers it until an earlier message arrives",
                "先缓存，等更早的消息到了再处理"
            ),
        })
    }

    fn final_value(&self, notice: &ReplicaOutput) -> Option<Value> {
        let ReplicaOutput::Client(output) = notice else { return None };
        output.value_read().and_then(colour_value)
    }

    fn timestamp(&self, notice: &ReplicaOutput) -> Option<u64> {
        if let ReplicaOutput::Issued { stamp, .. } = notice { Some(stamp.clock) } else { None }
    }

    fn replicated_log(
        &self,
        all: &dyn GlobalState<Replica>,
        language: Language,
    ) -> Option<ReplicatedLogView> {
        let replicas: Vec<(ProcessId, &Replica)> =
            all.ids().map(|p| (p, all.state_of(p).process)).collect();
        let length = |it: &Replica| it.log.len() + it.queue.len();
        let last = replicas.iter().map(|(_, it)| length(it)).max()?;
        let cell = |it: &Replica, index: usize| {
            let done = it.log.get(index);
            let known = it.log.iter().chain(&it.queue).nth(index);
            known.map_or_default(|&(stamp, command)| LogEntryView {
                what: Some(format!("{stamp}: {}", describe_command(command, language))),
                mark: write_mark(command).map(|value| value.0),
                stage: 1 + u32::from(done.is_some()),
                ..LogEntryView::default()
            })
        };
        let row = |index| LogRowView {
            index: index as u32 + 1,
            cells: replicas.iter().map(|(_, it)| cell(it, index)).collect(),
        };
        let holder = |(p, it): &(ProcessId, &Replica)| ReplicaView {
            process: p.0,
            commit_index: it.log.len() as u32,
            ..ReplicaView::default()
        };
        let stages = [phrase!("waiting", "等待"), phrase!("executed", "已执行")];
        Some(ReplicatedLogView {
            title: phrase!("Commands", "命令").say(language).to_owned(),
            stages: stages.map(|stage| stage.say(language).to_owned()).into(),
            holders: replicas.iter().map(holder).collect(),
            rows: (last.saturating_sub(MAX_ROWS)..last).map(row).collect(),
            focus: (last > 0).then_some(last as u32),
            index_title: say!(language, "order", "顺序"),
            commit_title: say!(language, "last executed", "已执行到"),
            ..ReplicatedLogView::default()
        })
    }

    fn message_complexity(&self, all: &dyn GlobalState<Replica>) -> Option<MessageComplexityView> {
        let others = all.processes() - 1;
        let prices = [(0, "n-1", others), (1, "(n-1)²", others * others)];
        Some(MessageComplexityView::new("n(n-1)", &prices))
    }

    fn starts_request(&self, notice: &ReplicaOutput) -> bool {
        matches!(notice, ReplicaOutput::Issued { .. })
    }

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal { needs_everyone: true, ..Goal::new(Purpose::Requests).with_request("write") }
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Commands
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        progress::explain_blocking(all, waiting, language)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        let busy =
            phrase!("its last command has not been executed yet", "它的上一条命令还没有执行");
        reason.describe(busy, language)
    }
}
