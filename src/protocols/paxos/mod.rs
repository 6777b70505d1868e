//! Single-decree Paxos, as in L. Lamport, *Paxos Made Simple*, 2001, with the state variables of
//! *The Part-Time Parliament*, TOCS 16(2), 1998. In the latter, an acceptor votes only in the
//! ballot that it last promised; `acceptor=strict` selects that rule.
//!
//! The processes choose one value, although messages may be lost, duplicated, delayed or reordered,
//! and processes may crash and restart from stable storage.
//!
//! A single vote is not enough: it may split, and a crashed process may never answer. Paxos
//! therefore runs many ballots. Of n processes, p owns the ballots p + 1, p + 1 + n and so on.
//! Three conditions make them safe:
//!
//! * **B1**: each ballot has a unique number.
//! * **B2**: the quorums of any two ballots intersect. By default, quorums are majorities; `q1` and
//!   `q2` set the sizes for the two phases.
//! * **B3**: if any process in a ballot's quorum voted in an earlier ballot, the ballot has the
//!   value of the latest such ballot.
//!
//! A ballot has six steps ([`process::PaxosProcess`] has one handler per message):
//!
//! 1. A proposer picks a number higher than any that it has tried (`lastTried`) and sends
//!    *prepare*.
//! 2. If the number is higher than any that an acceptor has promised (`nextBal`), the acceptor
//!    promises not to vote in lower ballots and reports its latest vote (`prevVote`).
//! 3. With promises from a majority, the proposer takes the value that B3 requires, or otherwise
//!    its own. It sends *accept* to all, because the voters need not be the acceptors that
//!    promised.
//! 4. An acceptor votes unless it has promised a higher ballot. Its vote also promises this ballot.
//! 5. With votes from a majority, the value is chosen, and the proposer announces it.
//! 6. The learners persist the outcome.
//!
//! State is written to stable storage *before* any reply that depends on it is sent. Safety never
//! depends on timing, but progress does: two proposers can preempt each other forever. A
//! distinguished proposer (`elect=on`) prevents that. It is elected as in section 2.4 of *The
//! Part-Time Parliament*: the highest process ID heard from wins. With `learn=on`, a process that
//! has not heard the outcome for a long time starts a ballot to learn it, where the paper's
//! learners would ask. It keeps asking until it knows the outcome. With `backoff=on`, all waits
//! double in each round, so that they eventually exceed any constant message delay.
//!
//! Each injected bug in [`bugs`] breaks one rule. For each, a scenario violates
//! agreement with the bug and satisfies it without.

pub mod ballots;
pub mod bugs;
mod causes;
mod labels;
pub mod messages;
mod outcome;
mod outlook;
mod picture;
pub mod process;
mod properties;
mod state;
pub mod table;
mod termination;
#[cfg(test)]
mod tests;
mod values;

use crate::shared::chosen::one_value_chosen;
use crate::shared::phase_quorums::PhaseQuorums;
use crate::shared::proposals::{self, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use bivalent_engine::check::{Consensus, ConsensusEvent, Monitor, Value, consensus_monitors};
use bivalent_engine::run::{
    BuiltInScenario, EnumOption, Guarantee, InputError, InputSpec, Milestone, Parameter,
    ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, StateEntry, Survivor,
    option_names,
};
use bivalent_engine::run::{Cause, Scenario, Trace};
use bivalent_engine::run::{Epoch, Role, Standing};
use bivalent_engine::run::{Goal, GoalText, Purpose, Step};
use bivalent_engine::sim::ProcessId;
use bivalent_engine::sim::{GlobalState, ProcessSet};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{ArrowLabel, EventLabel, GridView};
use bivalent_wire::{MessageLabel, ParameterGroup, RoleKind, SummaryView};
use bivalent_wire::{phrase, say};
use bugs::BUGS;
use messages::{Disk, Input, Message, Reason, Timer, Vote};
use process::{Config, PaxosProcess, ProposerState};

#[derive(Clone, Copy, Debug, Default)]
pub struct Paxos;

const ACCEPTORS: [EnumOption<bool>; 2] = [
    (false, "simple", phrase!("unless they promised a higher ballot", "除非已承诺更高的轮次")),
    (true, "strict", phrase!("only in the ballot they last promised", "只在最近承诺的那一轮")),
];

const NOTATIONS: [EnumOption<bool>; 2] = [
    (false, "numbers", phrase!("1, 2, 3", "1、2、3")),
    (true, "pairs", phrase!("1.1, 1.2, 2.1", "1.1、1.2、2.1")),
];

/// The highest round that a request can name.
const MAX_ROUND: u32 = 999_999;

const PROPOSALS: [EnumOption<Proposal>; 2] =
    [DISTINCT_PROPOSALS, (IDENTICAL_PROPOSALS.0, "same", phrase!("all X", "全部为 X"))];

const PROPOSERS: Parameter = Parameter::new_process_count(
    "proposers",
    phrase!("proposers", "提案者数"),
    phrase!(
        "How many processes propose a value when they start.",
        "启动时有多少个进程提议自己的值。",
    ),
    2,
)
.in_group(ParameterGroup::Basics)
.giving_work();

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const ELECT: Parameter = Parameter::new_flag(
    "elect",
    phrase!("distinguished proposer", "主提案者"),
    phrase!(
        "Whether only an elected process starts ballots.",
        "是否只有当选的进程才发起新的一轮。"
    ),
);

const LEARN: Parameter = Parameter {
    default: 1,
    ..Parameter::new_flag(
        "learn",
        phrase!("learn the outcome", "主动询问结果"),
        phrase!(
            "Whether a process that does not know the chosen value starts a ballot to learn it.",
            "还不知道结果的进程是否自行发起一轮，以获知结果。",
        ),
    )
};

const ACCEPTOR: Parameter = Parameter::new_choice(
    "acceptor",
    phrase!("acceptors accept", "接受者何时接受"),
    phrase!(
        "Paxos Made Simple has the first rule, The Part-Time Parliament the second.",
        "前一条出自《Paxos Made Simple》，后一条出自《The Part-Time Parliament》。",
    ),
    &option_names(ACCEPTORS),
);

const PROMISE_QUORUM: Parameter = Parameter::new_process_count(
    "q1",
    phrase!("phase 1 quorum (0: a majority)", "第一阶段法定人数（0：多数派）"),
    phrase!("How many promises a proposer needs.", "提案者需要多少个承诺。"),
    0,
);

const VOTE_QUORUM: Parameter = Parameter::new_process_count(
    "q2",
    phrase!("phase 2 quorum (0: a majority)", "第二阶段法定人数（0：多数派）"),
    phrase!(
        "How many votes choose a value. Paxos is safe if the two quorums add up to more than the number of processes.",
        "选定一个值需要多少票。两个法定人数之和大于进程数时，Paxos 才是安全的。"
    ),
    0,
);

fn configured_quorums(settings: &ProtocolSettings, n: u32) -> PhaseQuorums {
    let size = |parameter: &Parameter| match settings.get(parameter) {
        0 => process::majority(n),
        size => size.min(n),
    };
    PhaseQuorums { promises: size(&PROMISE_QUORUM), votes: size(&VOTE_QUORUM) }
}

const BALLOTS: Parameter = Parameter::new_choice(
    "ballots",
    phrase!("ballot numbers", "提案编号"),
    phrase!(
        "A pair is a counter and the number of the proposer, from 1.",
        "两段式编号由计数器和提案者的序号（从 1 开始）组成。"
    ),
    &option_names(NOTATIONS),
);

const RETRY: Parameter = Parameter::new_number(
    "retry",
    phrase!("retry after (ms)", "重试间隔（毫秒）"),
    phrase!("The minimum wait before a new ballot.", "发起下一轮之前的最短等待时间。"),
    (1, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

const SPREAD: Parameter = Parameter::new_number(
    "spread",
    phrase!("retry jitter (ms)", "重试抖动（毫秒）"),
    phrase!("The maximum random delay added to that wait.", "在等待时间上随机增加的最大延迟。"),
    (0, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

const BACKOFF: Parameter = Parameter::new_flag(
    "backoff",
    phrase!("exponential backoff", "指数退避"),
    phrase!(
        "Whether the wait before a new ballot doubles in each round.",
        "发起下一轮之前的等待时间是否逐轮加倍。"
    ),
)
.in_group(ParameterGroup::Timing)
.curing(phrase!(
    "A new ballot always starts before the last one can finish, because the wait between ballots never grows.",
    "两轮之间的等待时间从不增加，上一轮还没完成，下一轮就开始了。"
));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "paxos",
    title: phrase!("Paxos", "Paxos"),
    summary: phrase!(
        "Processes crash and messages get lost, yet no two values are ever chosen.",
        "进程会崩溃，消息会丢失，却绝不会选定两个值。",
    ),
    paper: "Lamport, The Part-Time Parliament, TOCS 16(2), 1998; \
        Paxos Made Simple, 2001",
    parameters: &[
        PROPOSERS,
        VALUES,
        BUG,
        ELECT,
        LEARN,
        ACCEPTOR,
        RETRY,
        SPREAD,
        BALLOTS,
        PROMISE_QUORUM,
        VOTE_QUORUM,
        BACKOFF,
    ],
    inputs: &[
        InputSpec {
            name: "propose",
            title: phrase!("propose a value", "提议一个值"),
            number: Some(phrase!("value", "值")),
            high: 999,
            is_process: false,
        },
        InputSpec {
            name: "ballot",
            title: phrase!("start a ballot", "发起新的一轮"),
            number: None,
            high: 0,
            is_process: false,
        },
    ],
    kinds: &[
        ("prepare", phrase!("prepare", "准备")),
        ("promise", phrase!("promise", "承诺")),
        ("accept", phrase!("accept", "接受请求")),
        ("accepted", phrase!("accepted", "已接受")),
        ("chosen", phrase!("chosen", "已选定")),
        ("here", phrase!("heartbeat", "心跳")),
        ("suggest", phrase!("suggest", "建议")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Network, ViewKind::Grid),
    lesson: Some("paxos"),
    milestone: Some(Milestone {
        year: 1998,
        idea: phrase!(
            "Paxos: consensus that stays safe despite crashes and delays.",
            "Paxos：崩溃和延迟都不影响安全性的共识。"
        ),
        run: None,
    }),
};

const WAITING: Role = Role::new(
    RoleKind::Follower,
    phrase!("proposer", "提案者"),
    phrase!("becomes a proposer", "成为提案者"),
);
const PROPOSING: Role = Role { kind: RoleKind::Candidate, ..WAITING };
const DISTINGUISHED: Role = Role {
    kind: RoleKind::Leader,
    entered: phrase!("becomes the distinguished proposer", "成为主提案者"),
    left: Some(phrase!("is no longer the distinguished proposer", "不再是主提案者")),
    ..PROPOSING
};
const ONLY_ACCEPTING: Role = Role::new(
    RoleKind::Follower,
    phrase!("acceptor", "接受者"),
    phrase!("stops proposing", "不再提案"),
);

impl Protocol for Paxos {
    type Process = PaxosProcess;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> PaxosProcess {
        let value = settings.selected_option(&VALUES, &PROPOSALS)(p);
        let retry = settings.get(&RETRY);
        let spread = settings.get(&SPREAD);
        PaxosProcess::new(Config {
            bug: settings.selected_option(&BUG, &BUGS),
            quorums: configured_quorums(settings, n),
            retry: (retry, retry + spread),
            backoff: settings.is_on(&BACKOFF),
            learn: settings.is_on(&LEARN),
            elect: settings.is_on(&ELECT),
            strict: settings.selected_option(&ACCEPTOR, &ACCEPTORS),
            has_pairs: settings.selected_option(&BALLOTS, &NOTATIONS),
            proposal: (p.0 < settings.get(&PROPOSERS)).then_some(Value(value)),
        })
    }

    fn standing(&self, process: &PaxosProcess, p: ProcessId, _: u32) -> Standing {
        let (role, ballot) = match process.proposer {
            ProposerState::Preparing { ballot, .. } | ProposerState::Proposing { ballot, .. } => {
                (&PROPOSING, Some(ballot))
            }
            _ if process.own_value.is_some() && process.disk.outcome.is_none() => (&WAITING, None),
            ProposerState::Idle => (&ONLY_ACCEPTING, None),
        };
        Standing {
            role: Some(if process.leader == Some(p) { &DISTINGUISHED } else { role }),
            epoch: ballot.map(Epoch::Proposal),
            promised: process.disk.promised,
            ..Standing::default()
        }
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let proposers = scenario.settings.get(&PROPOSERS).min(scenario.processes);
        let survivor = (proposers > 0).then_some(Survivor {
            among: ProcessSet::from_count(proposers),
            failure: phrase!("every proposer crashes", "所有提案者都崩溃"),
            assumption: phrase!("a proposer survives", "至少有一个提案者存活"),
            consequence: phrase!(
                "The other processes have no value of their own.",
                "其他进程没有自己的值可以提议。"
            ),
        });
        // A requested value is lost in a restart, so it suffices only where none is tolerated.
        let is_requested =
            !scenario.settings.is_on(&LEARN) && scenario.count_requests(&["propose"]) > 0;
        let unmet = (proposers == 0 && !is_requested)
            .then_some(phrase!("a process starts with a value", "有进程带着初始值启动"));
        // Without learning, a process that misses the announcement never asks for it.
        let base = match scenario.settings.is_on(&LEARN) {
            true => Guarantee {
                max_faulty: scenario.processes
                    - configured_quorums(&scenario.settings, scenario.processes).larger(),
                ..Guarantee::with_majority(TERMINATION, scenario.processes)
            },
            false => Guarantee::despite_delays(TERMINATION),
        };
        vec![Guarantee { survivor, unmet, ..base }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<PaxosProcess>>> {
        let mut all = consensus_monitors();
        all.push(one_value_chosen());
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        if let Some((request, round)) = text.split_once(".r")
            && let Ok(round @ 1..=MAX_ROUND) = round.parse()
        {
            return Ok(match self.parse_input(request)? {
                Input::Propose(value) => Input::StartRound(round, Some(value)),
                _ => Input::StartRound(round, None),
            });
        }
        if let Some(value) = text.strip_prefix("propose.").and_then(values::of_letter) {
            return Ok(Input::Propose(value));
        }
        Ok(match InputSpec::parse(ABOUT.inputs, text)? {
            ("propose", value) => Input::Propose(Value(value)),
            _ => Input::StartBallot,
        })
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        BuiltInScenario::all(self, crate::shared::content::paxos::SCENARIOS)
    }
}

impl ProtocolText for Paxos {
    fn process_summary(
        &self,
        process: &PaxosProcess,
        stable: &Disk,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        state::summary(process, stable, language)
    }

    fn script_entries(&self, process: &PaxosProcess, language: Language) -> Vec<StateEntry> {
        state::script_entries(process, language)
    }

    fn placeholder_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let Scenario { settings, processes, .. } = scenario;
        let proposers = (0..settings.get(&PROPOSERS).min(*processes)).map(ProcessId);
        let highest = proposers.map(settings.selected_option(&VALUES, &PROPOSALS)).max();
        Some(values::names(scenario, highest.unwrap_or(0)))
    }

    fn progress_summary(
        &self,
        all: &dyn GlobalState<PaxosProcess>,
        chosen: Option<Value>,
        language: Language,
    ) -> Option<SummaryView> {
        outlook::summary(all, chosen, language)
    }

    fn message_label(&self, message: &Message, _: Language) -> MessageLabel {
        match message {
            Message::Promise(ballot, _) | Message::Accepted(ballot, _) => {
                MessageLabel::reply(true).with_detail(ballot.to_string())
            }
            Message::Accept(ballot, _) => MessageLabel::default().with_detail(ballot.to_string()),
            // The badge shows the value.
            Message::Chosen(..) | Message::Forward(_) => {
                MessageLabel::default().with_detail(String::new())
            }
            Message::Prepare(_) => MessageLabel::default(),
            Message::Heartbeat => MessageLabel::default().routine(),
        }
    }

    fn labels_in_run<'a>(
        &self,
        step: &Step<'a, PaxosProcess>,
        earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
        all: &dyn GlobalState<PaxosProcess>,
        language: Language,
    ) -> Vec<EventLabel> {
        labels::of_step(step, earlier, process::quorums(all), language)
    }

    fn arrow_label(&self, message: &Message, language: Language) -> ArrowLabel {
        labels::arrow_label(message, language)
    }

    fn grid<'a>(
        &self,
        steps: impl FnOnce() -> Vec<Step<'a, PaxosProcess>>,
        all: &dyn GlobalState<PaxosProcess>,
        language: Language,
    ) -> Option<GridView> {
        Some(picture::grid(&steps(), all, language))
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Prepare(..) => 0,
            Message::Promise(..) => 1,
            Message::Accept(..) => 2,
            Message::Accepted(..) => 3,
            Message::Chosen(..) => 4,
            Message::Heartbeat => 5,
            Message::Forward(..) => 6,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Prepare(ballot) => format!("{ballot}"),
            Message::Promise(ballot, None) => {
                say!(language, "{ballot}, no vote yet", "{ballot}，尚未投票")
            }
            Message::Promise(ballot, Some(Vote { ballot: of, value })) => {
                say!(
                    language,
                    "{ballot}, voted {value} in {of}",
                    "{ballot}，在第 {of} 轮投给过 {value}"
                )
            }
            Message::Accept(ballot, value) | Message::Accepted(ballot, value) => {
                say!(language, "{value} in ballot {ballot}", "第 {ballot} 轮，值 {value}")
            }
            Message::Chosen(_, value, _) | Message::Forward(value) => value.to_string(),
            Message::Heartbeat => String::new(),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Accept(_, value) | Message::Accepted(_, value) | Message::Forward(value) => {
                Some(*value)
            }
            Message::Chosen(_, value, _) => Some(*value),
            Message::Promise(_, vote) => vote.map(|vote| vote.value),
            Message::Prepare(_) | Message::Heartbeat => None,
        }
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Retry => phrase!("try a new ballot", "再发起一轮"),
            Timer::Heartbeat => phrase!("heartbeat", "心跳"),
            Timer::Election => phrase!("leader timeout", "主提案者超时"),
        }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Propose(value) | Input::StartRound(_, Some(value)) => {
                say!(language, "{p} is asked to propose {value}", "要求 {p} 提议 {value}")
            }
            Input::StartBallot | Input::StartRound(_, None) => {
                say!(language, "{p} is asked to start a ballot", "要求 {p} 发起新的一轮")
            }
        }
    }

    fn describe_output(
        &self,
        _: ProcessId,
        event: &ConsensusEvent,
        language: Language,
    ) -> Option<String> {
        let (ConsensusEvent::Proposed(value)
        | ConsensusEvent::Voted { value, .. }
        | ConsensusEvent::Decided { value, .. }) = *event;
        Some(match event {
            ConsensusEvent::Proposed(_) => say!(language, "wants {value}", "想提议 {value}"),
            ConsensusEvent::Voted { ballot, .. } => {
                say!(
                    language,
                    "votes for {value} in ballot {ballot}",
                    "在第 {ballot} 轮投票给 {value}"
                )
            }
            ConsensusEvent::Decided { .. } => say!(language, "decides {value}", "决定 {value}"),
        })
    }

    fn values(&self, event: &ConsensusEvent) -> (Option<Value>, Option<Value>) {
        event.values()
    }

    fn goal(&self, _: &Scenario, all: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Decision)
            .with_request("propose.Y")
            .with_quorum(Consensus::quorum_size(all), all.processes())
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Choice
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        termination::explain_blocking(all, waiting, language)
    }

    fn describe_votes(
        &self,
        all: &dyn GlobalState<PaxosProcess>,
        locked: Option<Value>,
        language: Language,
    ) -> Option<(Clause, String)> {
        outlook::describe_votes(all, locked, language)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::AlreadyPromised(ballot) => {
                say!(language, "it has promised ballot {ballot}", "它已承诺第 {ballot} 轮")
            }
            Reason::NotPromised => {
                say!(language, "it has not promised this ballot", "它没有承诺过这一轮")
            }
            Reason::Stale(ballot) => {
                say!(language, "ballot {ballot} is stale", "第 {ballot} 轮已过期")
            }
            Reason::QuorumReached => {
                say!(language, "enough acceptors have already replied", "已有足够多的接受者应答")
            }
            Reason::AlreadyCounted => {
                say!(language, "this reply has already been counted", "这个应答已经计入")
            }
            Reason::AlreadyDecided(value) => {
                say!(
                    language,
                    "it already knows that {value} is chosen",
                    "它已经知道选定的是 {value}"
                )
            }
            Reason::NothingToPropose => {
                say!(language, "there is nothing to propose", "没有可提议的值")
            }
            Reason::NotDistinguished => {
                say!(language, "it is not the distinguished proposer", "它不是主提案者")
            }
        }
    }

    fn find_cause<'a>(
        &self,
        trace: impl FnOnce() -> Trace<'a, Self::Process>,
        language: Language,
    ) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
        causes::NEED_RESTARTS
    }
}
