//! Chang-Roberts leader election in a ring: E. Chang and R. Roberts, *An Improved Algorithm for
//! Decentralized Extrema-Finding in Circular Configurations of Processes*, CACM 22(5), 1979.
//!
//! The processes form a unidirectional ring, and each has a unique number. They elect the one with
//! the highest number.
//!
//! 1. An initiator sends its number to the next process.
//! 2. A process forwards a number that is higher than its own. It discards a lower one, and sends
//!    its own instead if it has not done so yet.
//! 3. A number that returns to its owner has passed all processes and is therefore the highest. Its
//!    owner is elected, and announces that with a second message round the ring.
//!
//! The message count depends on the order of the numbers: 2n-1 if each meets a higher one at once,
//! n(n+1)/2 if each travels as far as possible, and about n ln n on average. The announcement adds
//! n.
//!
//! The paper assumes that no process fails and no message is lost. Here both can happen. The
//! election then stalls until a process starts a new one.

pub mod messages;
mod outcome;
mod picture;
pub mod process;
#[cfg(test)]
mod tests;

use crate::shared::picture::picture_hooks;
use crate::shared::roles;
use crate::shared::{content, labels};
use bivalent_engine::check::{
    Liveness, Monitor, Value, always_monitor, eventually_monitor, mutual_exclusion_violators,
};
use bivalent_engine::run::{
    EnumOption, Goal, GoalText, Guarantee, InputError, InputSpec, Milestone, Parameter,
    ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario,
    ScenarioSpec, StateEntry, option_names,
};
use bivalent_engine::run::{Role, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::Presentation;
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{Message, Reason, RingOutput, StartElection};
use process::{
    Bug, Config, RingProcess, describe_missing_message, successor, termination_obstacles,
};

#[derive(Clone, Copy, Debug, Default)]
pub struct Ring;

const BUGS: [EnumOption<Bug>; 3] = [
    (Bug::None, "none", labels::NO_BUG),
    (Bug::ForwardsAll, "passes-all", phrase!("lower IDs are also forwarded", "较小的编号也被转发")),
    (
        Bug::DuplicateNumbers,
        "twins",
        phrase!("the two highest IDs are equal", "最大的两个编号相同"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

/// Maps process `p` of `n` to its number, from 1 to `n`.
type Numbering = fn(u32, u32) -> u32;

const NUMBERINGS: [EnumOption<Numbering>; 3] = [
    (
        |p, n| if p.is_multiple_of(2) { n - p / 2 } else { p.div_ceil(2) },
        "mixed",
        phrase!("alternating high, low", "高低交替"),
    ),
    (|p, _| p + 1, "rising", phrase!("ascending: fewest messages", "递增：消息最少")),
    (|p, n| n - p, "falling", phrase!("descending: most messages", "递减：消息最多")),
];

const NUMBERS: Parameter = Parameter::new_choice(
    "numbers",
    phrase!("IDs", "编号"),
    phrase!("How the IDs are arranged around the ring.", "编号在环上如何排列。"),
    &option_names(NUMBERINGS),
)
.in_group(ParameterGroup::Basics);

const INITIATORS: Parameter = Parameter::new_process_count(
    "beginners",
    phrase!("initiators", "发起者数"),
    phrase!("How many processes initiate an election at startup.", "启动时有多少个进程发起选举。"),
    bivalent_engine::run::MAX_PROCESSES,
)
.in_group(ParameterGroup::Basics);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "ring",
    title: phrase!("Ring election", "环选举"),
    summary: phrase!(
        "Chang-Roberts leader election: each process knows only its successor, and the highest ID wins.",
        "Chang-Roberts 领导者选举：每个进程只知道自己的后继，编号最大者当选。",
    ),
    paper: "Chang, Roberts, An Improved Algorithm for Decentralized Extrema-Finding in Circular \
        Configurations of Processes, CACM 22(5), 1979",
    parameters: &[NUMBERS, INITIATORS, BUG],
    inputs: &[InputSpec::new("begin", phrase!("start an election", "发起选举"))],
    kinds: &[("number", phrase!("ID", "编号")), ("elected", phrase!("elected", "当选"))],
    is_store: false,
    presentation: Presentation::DEFAULT,
    lesson: None,
    milestone: Some(Milestone {
        year: 1979,
        idea: phrase!(
            "Each process knows only its successor, yet all elect the highest ID.",
            "每个进程只知道自己的后继，却能选出编号最大者。"
        ),
        run: Some(""),
    }),
};

impl Protocol for Ring {
    type Process = RingProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::ring::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> RingProcess {
        let bug = settings.selected_option(&BUG, &BUGS);
        let number = settings.selected_option(&NUMBERS, &NUMBERINGS)(p.0, n);
        let number = if bug == Bug::DuplicateNumbers { number.min(n.max(2) - 1) } else { number };
        RingProcess::new(Config { bug, number, is_initiator: p.0 < settings.get(&INITIATORS) })
    }

    fn sends(&self, from: ProcessId, to: ProcessId, n: u32) -> bool {
        to == successor(from, n)
    }

    fn standing(&self, process: &RingProcess, _: ProcessId, _: u32) -> Standing {
        const ELECTED: Role = Role { entered: phrase!("is elected", "当选"), ..roles::LEADER[0] };
        let role =
            |leader| if leader == process.config.number { &ELECTED } else { &roles::LEADER[1] };
        Standing { role: process.leader.map(role), ..Standing::default() }
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let is_started =
            scenario.settings.get(&INITIATORS) + scenario.count_requests(&["begin"]) > 0;
        let unmet =
            (!is_started).then_some(phrase!("a process starts an election", "有进程发起选举"));
        vec![Guarantee { unmet, ..Guarantee::despite_delays(TERMINATION) }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<RingProcess>>> {
        let one = phrase!("one leader", "领导者唯一");
        let known = phrase!("termination", "可终止性");
        vec![
            always_monitor(
                "one-leader",
                one,
                |it| it.process.is_elected(),
                mutual_exclusion_violators,
                |who, language| {
                    say!(language, "{who} each claim to lead.", "{who} 都自认为是领导者。")
                },
            ),
            eventually_monitor(Liveness {
                name: TERMINATION,
                title: known,
                predicate: |it| it.process.leader.is_some(),
                obstacles: termination_obstacles,
                missing: describe_missing_message,
            }),
        ]
    }

    fn parse_input(&self, text: &str) -> Result<StartElection, InputError> {
        InputSpec::parse(ABOUT.inputs, text).map(|_| StartElection)
    }
}

impl ProtocolText for Ring {
    fn process_summary(
        &self,
        member: &RingProcess,
        (): &(),
        _: u32,
        _: Language,
    ) -> ProcessSummary {
        let leader = member.leader.map(Value);
        let known = vec![
            StateEntry::new(phrase!("ID", "编号"), member.config.number)
                .with_name(phrase!("number", "编号"))
                .with_proposed_value(Some(Value(member.config.number))),
            StateEntry::of_value(phrase!("leader", "领导者"), leader),
        ];
        ProcessSummary {
            highlights: known.clone(),
            state: known,
            decided: leader,
            ..ProcessSummary::default()
        }
    }

    picture_hooks!(labels, arrow_label);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Election(_) => 0,
            Message::Elected(_) => 1,
        }
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        message.number().to_string()
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        Some(Value(message.number()))
    }

    fn timer_title(&self, (): ()) -> Phrase {
        phrase!("none", "无")
    }

    fn describe_input(&self, p: ProcessId, _: &StartElection, language: Language) -> String {
        say!(language, "{p} is asked to start an election", "要求 {p} 发起选举")
    }

    fn describe_output(&self, notice: &RingOutput, language: Language) -> Option<String> {
        Some(match notice {
            RingOutput::Elected(_) => return None,
            RingOutput::Follows(leader) => {
                say!(language, "learns that {leader} is elected", "得知 {leader} 当选")
            }
        })
    }

    fn values(&self, notice: &RingOutput) -> (Option<Value>, Option<Value>) {
        let (RingOutput::Elected(leader) | RingOutput::Follows(leader)) = notice;
        (Some(Value(*leader)), None)
    }

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Decision).with_request("begin")
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Election
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        process::explain_blocking(all, waiting, language)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::OwnNumberIsHigher(own) => {
                say!(language, "its own ID is higher: {own}", "它自己的编号更大：{own}")
            }
            Reason::RoundTrip => {
                say!(language, "the message has circled the ring", "这条消息已经绕环一周")
            }
        }
    }
}
