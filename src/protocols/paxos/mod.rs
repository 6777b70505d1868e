//! Single-decree Paxos, as in L. Lamport, *Paxos Made Simple*, 2001, with the state variables of
//! *The Part-Time Parliament*, TOCS 16(2), 1998. In the latter, an acceptor votes only in the
//! ballot that it last promised; `acceptor=strict` selects that rule.
//!
//! The processes choose one value, although messages may be lost, duplicated, delayed or reordered,
//! and processes may crash and restart from stable storage.
//!
//! A single vote is not enough: it may split, and a crashed process may never answer. Paxos
//! therefore runs many ballots, numbered (round, process). Three conditions make them safe:
//!
//! * **B1**: each ballot has a unique number.
//! * **B2**: the quorums of any two ballots intersect. Here, quorums are majorities.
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
//! learners would ask.
//!
//! Each of the nine seeded bugs in [`bugs`] breaks one rule. For each, a scenario violates
//! agreement with the bug and satisfies it without.

pub mod ballots;
pub mod bugs;
mod captions;
mod causes;
pub mod messages;
pub mod process;
mod scenarios;
#[cfg(test)]
mod tests;

use crate::consensus_text::consensus_output_text;
use crate::proposals::{self, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use bivalent_engine::check::{Monitor, Value, consensus_monitors};
use bivalent_engine::run::{
    self, BuiltInScenario, EnumOption, InputError, InputSpec, Milestone, Parameter, ProcessSummary,
    Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, StateEntry, option_names,
};
use bivalent_engine::run::{Captions, Cause, Trace};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::presentation::Presentation;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{MessageLabel, ParameterGroup, QuorumProgress, RoleKind, RoleView};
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

const PROPOSALS: [EnumOption<Proposal>; 2] = [DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS];

const PROPOSERS: Parameter = Parameter::new_process_count(
    "proposers",
    phrase!("proposers", "提案者数"),
    phrase!("How many processes propose a value when they start.", "启动时有多少个进程提出值。",),
    2,
)
.in_group(ParameterGroup::Basics);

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
            "还不知道结果的进程，是否自己发起一轮来得知。",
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

const RETRY: Parameter = Parameter::new_number(
    "retry",
    phrase!("retry after (ms)", "重试间隔（毫秒）"),
    phrase!("The minimum backoff before a new ballot.", "发起下一轮之前的最短退避时间。"),
    (1, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

const SPREAD: Parameter = Parameter::new_number(
    "spread",
    phrase!("retry jitter (ms)", "重试抖动（毫秒）"),
    phrase!("The maximum random delay added to the backoff.", "在退避时间上随机增加的最大延迟。"),
    (0, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "paxos",
    title: phrase!("Paxos", "Paxos"),
    summary: phrase!(
        "Processes crash and messages get lost, yet no two values are ever chosen.",
        "进程会崩溃，消息会丢失，却绝不会选定两个值。",
    ),
    paper: "Lamport, The Part-Time Parliament, TOCS 16(2), 1998; \
        Paxos Made Simple, 2001",
    parameters: &[PROPOSERS, VALUES, BUG, ELECT, LEARN, ACCEPTOR, RETRY, SPREAD],
    inputs: &[
        InputSpec {
            name: "propose",
            title: phrase!("propose a value", "提出一个值"),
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
    presentation: Presentation::DEFAULT,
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

impl Protocol for Paxos {
    type Process = PaxosProcess;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> PaxosProcess {
        let value = settings.selected_option(&VALUES, &PROPOSALS)(p);
        let retry = settings.get(&RETRY);
        let spread = settings.get(&SPREAD);
        PaxosProcess::new(Config {
            bug: settings.selected_option(&BUG, &BUGS),
            retry: (retry, retry + spread),
            learn: settings.is_on(&LEARN),
            elect: settings.is_on(&ELECT),
            strict: settings.selected_option(&ACCEPTOR, &ACCEPTORS),
            proposal: (p.0 < settings.get(&PROPOSERS)).then_some(Value(value)),
        })
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<PaxosProcess>>> {
        consensus_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        Ok(match InputSpec::parse(ABOUT.inputs, text)? {
            ("propose", value) => Input::Propose(Value(value)),
            _ => Input::StartBallot,
        })
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        scenarios::all()
    }
}

fn format_vote(vote: Option<Vote>) -> String {
    or_dash(vote.map(|Vote { ballot, value }| format!("{ballot}: {value}")))
}

fn disk_entries(disk: &Disk) -> Vec<StateEntry> {
    vec![
        StateEntry::new(phrase!("last ballot", "最近使用的轮次"), disk.last_tried)
            .with_name(phrase!("last tried", "最近使用的轮次")),
        StateEntry::new(phrase!("promised", "已承诺"), or_dash(disk.promised)),
        StateEntry::new(phrase!("accepted", "已接受"), format_vote(disk.accepted))
            .with_proposed_value(disk.accepted.map(|vote| vote.value)),
        StateEntry::new(phrase!("chosen", "已选定"), or_dash(disk.outcome))
            .with_name(phrase!("outcome", "结果"))
            .with_proposed_value(disk.outcome),
    ]
}

fn describe_ballot(attempt: &ProposerState, language: Language) -> String {
    match attempt {
        ProposerState::Idle => say!(language, "none", "无"),
        ProposerState::Preparing { ballot, promises, .. } => {
            let who = format_voters(promises, language);
            say!(language, "{ballot}, promises: {who}", "第 {ballot} 轮，承诺：{who}")
        }
        ProposerState::Proposing { ballot, value, votes, .. } => {
            let who = format_voters(votes, language);
            say!(
                language,
                "{ballot} for {value}, votes: {who}",
                "第 {ballot} 轮，值 {value}，得票：{who}"
            )
        }
    }
}

fn format_voters(who: &ProcessSet, language: Language) -> String {
    or_dash((!who.is_empty()).then(|| list(language, who.iter())))
}

/// Returns the display entry for the process's proposer role, if it is active. Every process is
/// also an acceptor.
fn proposer_entry(process: &PaxosProcess) -> Option<StateEntry> {
    match process.proposer {
        ProposerState::Preparing { ballot, .. } => {
            Some(StateEntry::new(phrase!("prepares", "正在准备"), ballot))
        }
        ProposerState::Proposing { ballot, value, .. } => {
            let proposal = format_vote(Some(Vote { ballot, value }));
            Some(
                StateEntry::new(phrase!("proposes", "正在提议"), proposal)
                    .with_proposed_value(Some(value)),
            )
        }
        ProposerState::Idle => {
            let wanted = process.own_value.filter(|_| process.disk.outcome.is_none())?;
            Some(
                StateEntry::new(phrase!("own value", "自己的值"), wanted)
                    .with_name(phrase!("wants", "想提出"))
                    .with_proposed_value(Some(wanted)),
            )
        }
    }
}

fn quorum_progress(attempt: &ProposerState, n: u32, language: Language) -> Option<QuorumProgress> {
    let progress = |title, have: ProcessSet, mark| {
        run::quorum_progress(title, have.iter(), n / 2 + 1, mark, language)
    };
    match *attempt {
        ProposerState::Idle => None,
        ProposerState::Preparing { promises, highest_vote, .. } => Some(progress(
            phrase!("promises", "承诺"),
            promises,
            highest_vote.map(|vote| vote.value),
        )),
        ProposerState::Proposing { votes, value, .. } => {
            Some(progress(phrase!("votes", "得票"), votes, Some(value)))
        }
    }
}

impl ProtocolText for Paxos {
    fn process_summary(
        &self,
        process: &PaxosProcess,
        stable: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let mut state = disk_entries(&process.disk);
        state.push(
            StateEntry::new(phrase!("own value", "自己的值"), or_dash(process.own_value))
                .with_name(phrase!("wants", "希望的值"))
                .with_proposed_value(process.own_value),
        );
        state.push(StateEntry::new(
            phrase!("ballot", "当前轮次"),
            describe_ballot(&process.proposer, language),
        ));
        if let Some(leader) = process.leader {
            state.push(
                StateEntry::new(phrase!("distinguished proposer", "主提案者"), leader)
                    .with_name(phrase!("distinguished", "主提案者")),
            );
        }
        let promised = process.disk.promised;
        let mut highlights: Vec<StateEntry> = proposer_entry(process).into_iter().collect();
        highlights.push(StateEntry::new(phrase!("promised", "承诺"), or_dash(promised)));
        highlights.push(
            StateEntry::new(phrase!("accepted", "接受"), format_vote(process.disk.accepted))
                .with_proposed_value(process.disk.accepted.map(|vote| vote.value)),
        );
        ProcessSummary {
            highlights,
            state,
            stable: disk_entries(stable),
            quorum: quorum_progress(&process.proposer, n, language),
            decided: stable.outcome,
        }
    }

    fn role(
        &self,
        process: &PaxosProcess,
        p: ProcessId,
        _: u32,
        language: Language,
    ) -> Option<RoleView> {
        let kind = match process.proposer {
            ProposerState::Proposing { .. } => RoleKind::Leader,
            _ if process.leader == Some(p) => RoleKind::Leader,
            ProposerState::Preparing { .. } => RoleKind::Candidate,
            ProposerState::Idle => RoleKind::Follower,
        };
        let title = match kind == RoleKind::Follower && proposer_entry(process).is_none() {
            true => phrase!("acceptor", "接受者"),
            false => phrase!("proposer", "提案者"),
        };
        Some(RoleView::new(kind, title, language))
    }

    fn message_label(&self, message: &Message, _: Language) -> MessageLabel {
        match message {
            Message::Promise(ballot, _) | Message::Accepted(ballot, _) => {
                MessageLabel::reply(true).with_detail(ballot.to_string())
            }
            Message::Accept(ballot, _) => MessageLabel::default().with_detail(ballot.to_string()),
            _ => MessageLabel::default(),
        }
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
                say!(language, "{ballot}, nothing accepted", "{ballot}，尚未接受任何值")
            }
            Message::Promise(ballot, Some(Vote { ballot: of, value })) => {
                say!(
                    language,
                    "{ballot}, accepted {value} in {of}",
                    "{ballot}，在第 {of} 轮接受过 {value}"
                )
            }
            Message::Accept(ballot, value) | Message::Accepted(ballot, value) => {
                format!("{ballot}: {value}")
            }
            Message::Chosen(_, value, _) | Message::Forward(value) => format!("{value}"),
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
            Input::Propose(value) => {
                say!(language, "{p} is asked to propose {value}", "要求 {p} 提出 {value}")
            }
            Input::StartBallot => {
                say!(language, "{p} is asked to start a ballot", "要求 {p} 发起新的一轮")
            }
        }
    }

    consensus_output_text!();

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
                say!(language, "a majority has already replied", "多数派已经答复")
            }
            Reason::AlreadyCounted => {
                say!(language, "this reply has already been counted", "这个答复已经计入")
            }
            Reason::AlreadyDecided(value) => {
                say!(
                    language,
                    "it already knows that {value} is chosen",
                    "它已经知道选定的是 {value}"
                )
            }
            Reason::NothingToPropose => {
                say!(language, "there is nothing to propose", "没有可提出的值")
            }
            Reason::NotDistinguished => {
                say!(language, "it is not the distinguished proposer", "它不是主提案者")
            }
        }
    }

    fn captions(&self) -> Captions {
        captions::CAPTIONS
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
