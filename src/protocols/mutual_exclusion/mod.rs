//! Lamport's distributed mutual exclusion: L. Lamport, *Time, Clocks, and the Ordering of Events in
//! a Distributed System*, CACM 21(7), 1978.
//!
//! The processes share a resource that only one may hold at a time, without a coordinator. Each
//! keeps a queue of requests, ordered by timestamp and then by process ID:
//!
//! 1. To request the resource, a process sends a timestamped REQUEST to all others and adds it to
//!    its own queue.
//! 2. A process that receives a REQUEST queues it and sends an ACK with a later timestamp.
//! 3. To release the resource, a process removes its request and sends a RELEASE to all others.
//! 4. A process that receives a RELEASE removes the sender's request.
//! 5. A process holds the resource when its request is first in its own queue and it has received a
//!    later timestamp from every other process, so that no earlier request can still arrive.
//!
//! Each entry to the critical section costs 3(n-1) messages. An ACK may be omitted if a later
//! message was already sent (footnote 5), which brings the cost to between 2(n-1) and 3(n-1).
//!
//! All processes compute the same queue independently: this is the first replicated state machine.
//! A single crash blocks all of them, however. To continue, the others would have to agree on which
//! processes have crashed, which is consensus.
//!
//! In the paper, one process holds the resource initially. Here it starts out free.
//!
//! The injected bugs are common mistakes. `removes-first` alone is harmless, because requests are
//! granted in queue order. It does harm once a process can withdraw its request (`patience`). With
//! `scheduler`, p0 grants requests in arrival order: the paper's example of how arrival order
//! differs from happened-before.

mod causes;
mod explanation;
pub mod messages;
mod outcome;
mod picture;
pub mod process;
mod properties;
mod rules;
#[cfg(test)]
mod tests;

use crate::shared::access::Workload;
use crate::shared::picture::picture_hooks;
use crate::shared::{content, labels};
use bivalent_engine::check::{
    Liveness, Monitor, always_eventually_monitor, always_monitor, invariant_monitor,
    mutual_exclusion_violators,
};
use bivalent_engine::run::{
    Cause, EnumOption, Explanation, Goal, GoalText, Guarantee, InputError, InputSpec, LazyTrace,
    Parameter, ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose,
    Scenario, ScenarioSpec, StateEntry, Step, Transition, option_names,
};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet, Time};
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::PROGRESS;
use bivalent_wire::words::{Language, Phrase, join_or_dash, or_dash};
use bivalent_wire::{MessageComplexityView, phrase, say};
use messages::{Message, MessageKind, MutexOutput, Reason, RequestInput, Timer};
use process::{Bug, Config, MutexProcess, has_no_waiting_request, starved_processes};
use properties::GrantOrder;

#[derive(Clone, Copy, Debug, Default)]
pub struct MutualExclusion;

const BUGS: [EnumOption<Bug>; 6] = [
    (Bug::None, "none", labels::NO_BUG),
    (Bug::NonFifo, "overtaking", phrase!("links are not FIFO", "链路不是 FIFO（先进先出）的")),
    (
        Bug::OwnFirst,
        "own-first",
        phrase!(
            "on a timestamp tie, each process puts its own request first",
            "时间戳相同时，各自把自己的请求排在前面"
        ),
    ),
    (
        Bug::NoClockUpdate,
        "no-jump",
        phrase!(
            "a receive does not advance the clock past the message's timestamp",
            "收到消息后，不把时钟推进到其时间戳之后"
        ),
    ),
    (
        Bug::RemovesFirst,
        "removes-first",
        phrase!(
            "a RELEASE removes the first request, regardless of its sender",
            "收到释放消息后移除队首的请求，不管是谁发的"
        ),
    ),
    (
        Bug::CentralScheduler,
        "scheduler",
        phrase!("p0 alone grants requests, in order of arrival", "只由 p0 决定，先到先得"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS))
    .implying(&[("removes-first", &[("patience", "100")])]);

const TURNS: Parameter = Parameter::new_number(
    "turns",
    phrase!("requests", "请求次数"),
    phrase!(
        "How many times each process requests the resource on its own.",
        "每个进程自发请求资源多少次。"
    ),
    (0, 20),
    2,
)
.in_group(ParameterGroup::Basics)
.giving_work();

const HOLD_TIME: Parameter = Parameter::new_number(
    "stay",
    phrase!("hold time (ms)", "占用时长（毫秒）"),
    phrase!(
        "The minimum time that a process holds the resource. The maximum is twice that.",
        "进程占用资源的最短时间，最长为其两倍。"
    ),
    (1, 10_000),
    20,
)
.in_group(ParameterGroup::Timing);

const GIVE_UP_AFTER: Parameter = Parameter::new_number(
    "patience",
    phrase!("timeout (ms)", "超时（毫秒）"),
    phrase!(
        "The minimum time that a process waits before it withdraws its request. The maximum is twice that. 0: no timeout.",
        "进程撤回请求前的最短等待时间，最长为其两倍。0 表示一直等。"
    ),
    (0, 10_000),
    0,
)
.in_group(ParameterGroup::Timing);

const OMIT_ACKS: Parameter = Parameter::new_flag(
    "spare",
    phrase!("fewer ACKs", "省去多余的确认"),
    phrase!(
        "Omit an ACK if a message with a later timestamp was already sent.",
        "如果已经发过时间戳更晚的消息，就不再单独确认。"
    ),
);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "mutex",
    title: phrase!("Mutual exclusion", "互斥"),
    summary: phrase!(
        "Lamport's algorithm: at most one process is in the critical section, with no coordinator.",
        "Lamport 算法：不靠协调者，保证同一时刻至多一个进程处于临界区。",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[TURNS, BUG, OMIT_ACKS, Parameter::OPERATION_PAUSE, HOLD_TIME, GIVE_UP_AFTER],
    inputs: &[InputSpec::new("request", phrase!("request the resource", "请求资源"))],
    kinds: &[
        ("request", phrase!("request", "请求")),
        ("ack", phrase!("ack", "确认")),
        ("release", phrase!("release", "释放")),
        ("grant", phrase!("grant", "许可")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Grid),
    lesson: Some("mutex"),
    milestone: None,
};

impl Protocol for MutualExclusion {
    type Process = MutexProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::mutual_exclusion::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, n: u32, settings: &ProtocolSettings) -> MutexProcess {
        let bug = settings.selected_option(&BUG, &BUGS);
        let patience =
            Some(settings.get(&GIVE_UP_AFTER)).filter(|it| *it > 0 && bug != Bug::CentralScheduler);
        let rules = Config {
            bug,
            omits_acks: settings.is_on(&OMIT_ACKS),
            workload: Workload::from_settings(settings, &TURNS),
            hold_time: Time::millis(settings.get(&HOLD_TIME).into()),
            give_up_after: patience.map(|it| Time::millis(it.into())),
        };
        MutexProcess::new(rules, n)
    }

    fn logical_clock(&self, member: &MutexProcess) -> Option<u64> {
        Some(member.peer.clock)
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::despite_delays(PROGRESS)]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<MutexProcess>>> {
        let exclusion = phrase!("mutual exclusion", "互斥");
        let granted = phrase!("no starvation", "无饥饿");
        vec![
            always_monitor(
                "exclusion",
                exclusion,
                |it| it.process.holds_resource() && !it.status.is_down(),
                mutual_exclusion_violators,
                |who, language| {
                    say!(language, "{who} hold the resource at once.", "{who} 同时占有资源。")
                },
            ),
            invariant_monitor::<_, GrantOrder>(),
            always_eventually_monitor(Liveness {
                name: "progress",
                title: granted,
                predicate: has_no_waiting_request,
                obstacles: starved_processes,
                missing: process::describe_missing_messages,
            }),
        ]
    }

    fn parse_input(&self, text: &str) -> Result<RequestInput, InputError> {
        InputSpec::parse(ABOUT.inputs, text).map(|_| RequestInput)
    }
}

impl ProtocolText for MutualExclusion {
    fn find_cause(&self, trace: LazyTrace<'_, MutexProcess>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn process_summary(
        &self,
        it: &MutexProcess,
        (): &(),
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let inside = it.holds_resource().then(|| say!(language, "in use", "使用中"));
        let queue = join_or_dash(it.queue.iter().map(ToString::to_string), " ");
        let state = vec![
            StateEntry::new(phrase!("C", "C"), it.peer.clock),
            StateEntry::new(phrase!("queue", "队列"), queue),
            StateEntry::new(phrase!("resource", "资源"), or_dash(inside)),
        ];
        let request = it.waiting_request().filter(|_| it.config.bug != Bug::CentralScheduler);
        let quorum = request.map(|request| it.peer.quorum_progress(request.stamp, n, language));
        ProcessSummary { highlights: state.clone(), state, quorum, ..ProcessSummary::default() }
    }

    picture_hooks!(labels, message_label, arrow_label, grid);

    fn rules(&self, step: &Step<'_, MutexProcess>, _: &MutexProcess) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, MutexProcess>) -> Explanation {
        Explanation::because(explanation::of_step(transition))
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message.body.kind {
            MessageKind::Request => 0,
            MessageKind::Ack => 1,
            MessageKind::Release => 2,
            MessageKind::Grant => 3,
        }
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        format!("Tm = {}", message.timestamp)
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::NextRequest => phrase!("next request", "下一次请求"),
            Timer::Leave => phrase!("release the resource", "释放资源"),
            Timer::GiveUp => phrase!("timeout", "超时"),
        }
    }

    fn describe_input(&self, p: ProcessId, _: &RequestInput, language: Language) -> String {
        say!(language, "{p} is asked to request the resource", "要求 {p} 请求资源")
    }

    fn describe_output(&self, notice: &MutexOutput, language: Language) -> Option<String> {
        Some(match notice {
            MutexOutput::Requests(stamp) => say!(
                language,
                "requests the resource with timestamp {stamp}",
                "请求资源，时间戳为 {stamp}"
            ),
            MutexOutput::Enters => say!(language, "acquires the resource", "获得资源"),
            MutexOutput::Leaves => say!(language, "releases the resource", "释放资源"),
            MutexOutput::GivesUp => say!(language, "withdraws its request", "撤回请求"),
            MutexOutput::Buffered => say!(
                language,
                "buffers it until an earlier message arrives",
                "先缓存，等更早的消息到了再处理"
            ),
        })
    }

    fn timestamp(&self, notice: &MutexOutput) -> Option<u64> {
        if let MutexOutput::Requests(stamp) = notice { Some(stamp.clock) } else { None }
    }

    fn message_complexity(
        &self,
        all: &dyn GlobalState<MutexProcess>,
    ) -> Option<MessageComplexityView> {
        let rules = all.state_of(ProcessId(0)).process.config;
        let is_plain = rules.bug != Bug::CentralScheduler && !rules.omits_acks;
        let count = all.processes() - 1;
        let prices = [0, 1, 2].map(|kind| (kind, "n-1", count));
        is_plain.then(|| MessageComplexityView::new("3(n-1)", &prices))
    }

    fn starts_request(&self, notice: &MutexOutput) -> bool {
        matches!(notice, MutexOutput::Requests(_))
    }

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal { needs_everyone: true, ..Goal::new(Purpose::Requests).with_request("request") }
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Lock
    }

    /// Says whom a silent run lacks. A central scheduler does not need every process.
    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        let is_central = all.state_of(ProcessId(0)).process.config.bug == Bug::CentralScheduler;
        let needs = |p, q| all.state_of(p).process.needs(p, q);
        let fate = phrase!("can never get the resource", "再也无法获得资源");
        crate::shared::ordering::explain_blocking(all, waiting, fate, language, needs)
            .filter(|_| !is_central)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        let busy = phrase!("it already holds or awaits the resource", "它已经在等待或使用资源");
        reason.describe(busy, language)
    }
}
