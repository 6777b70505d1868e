//! Naive consensus algorithms: the first ideas that come to mind, and the flaw in each.
//!
//! The processes must choose one of the proposed values. Consensus requires that all correct
//! processes eventually decide (termination), that no two decide differently (agreement), and that
//! the decided value was proposed, so that if all propose v then v is decided (validity). Any two
//! of the three are easy. Each attempt here gives up at least one:
//!
//! * `own`: each process decides its own proposal. Violates agreement.
//! * `constant`: all decide 0. Violates only validity. M. Fischer, N. Lynch and M. Paterson
//!   (*Impossibility of Distributed Consensus with One Faulty Process*, JACM 32(2), 1985) rule it
//!   out by requiring that both 0 and 1 be possible decisions.
//! * `first`: each process decides the first value that it receives from another. Violates
//!   agreement.
//! * `appointed`: p0 decides and informs the others. This is the single acceptor of L. Lamport,
//!   *Paxos Made Simple* (2001), section 2.2. Its failure makes progress impossible.
//! * `all`: each process waits for all values and picks one by a common rule. One crash blocks it.
//! * `all-but-one`: waiting for n - 1 values survives a crash, but two processes may receive
//!   different sets: with inputs 1, 2, 2, one receives {1, 2} and another {2, 2}. The FLP proof
//!   would find the two decisions of such a protocol.
//! * `vote-once`: an acceptor accepts the first value that it receives (P1 of *Paxos Made Simple*),
//!   and a value accepted by a majority is chosen. After a split vote, no value is ever chosen.
//! * `vote-again`: an acceptor must therefore be allowed to accept more than one proposal (same
//!   section). If it accepts every proposal, two majorities can choose different values in turn.
//! * `two-phase`: two-phase commit (J. Gray, *Notes on Data Base Operating Systems*, 1978) decides
//!   whether a transaction takes effect everywhere (1, commit) or nowhere (0, abort). The
//!   coordinator p0 collects votes, commits if all are 1, and announces the outcome. It is safe but
//!   blocking: a participant that voted 1 must wait for p0.
//! * `two-phase-majority`: the same, but a majority suffices to commit. A participant that voted 0
//!   has already aborted by then.
//! * `give-way`: each process adopts and announces any other value that it receives, and decides
//!   when it receives its own. Two processes in lockstep swap values forever: a livelock without
//!   any failure.
//!
//! Atomic commitment is checked with the consensus properties. A process that votes 0 aborts at
//! once, so a commit despite its vote violates agreement. If all vote 1, abort was never proposed,
//! so validity requires a commit. There are no timers: to make p0 stop waiting for votes, the user
//! asks it to propose 0.
//!
//! The `pick` parameter selects among several received values: the most frequent, the lowest, or
//! the unanimous value with 0 as the fallback. The last option satisfies only weak validity: if all
//! propose v then v is decided, but 0 may be decided without having been proposed.
//!
//! All state is persistent, and messages are resent only on request, so every failure here is due
//! to the algorithm's idea. The solution is [`paxos`](super::paxos).

mod explanation;
pub mod messages;
mod outcome;
mod picture;
pub mod process;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::consensus_text::consensus_output_text;
use crate::shared::picture::picture_hooks;
use crate::shared::proposals::{self, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use crate::shared::{content, reasons};
use bivalent_engine::check::{Monitor, Value, consensus_monitors};
use bivalent_engine::run::{
    self, EnumOption, Explanation, Goal, Guarantee, InputError, InputSpec, Parameter,
    ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario,
    ScenarioSpec, StateEntry, Transition, option_names,
};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::MessageLabel;
use bivalent_wire::presentation::Presentation;
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{ParameterGroup, QuorumProgress};
use bivalent_wire::{phrase, say};
use messages::{Disk, Input, Message, Reason, Timer};
use process::{ABORT, COMMIT, Config, NaiveProcess, PickRule, Strategy};

/// Naive consensus algorithms.
#[derive(Clone, Copy, Debug, Default)]
pub struct Attempts;

const RULES: [EnumOption<Strategy>; 11] = [
    (Strategy::Appointed, "appointed", phrase!("p0 decides for all", "由 p0 统一决定")),
    (Strategy::Own, "own", phrase!("each decides its own value", "各自决定自己的值")),
    (Strategy::Constant, "constant", phrase!("all decide 0", "一律决定 0")),
    (Strategy::First, "first", phrase!("the first value received", "决定最先收到的值")),
    (Strategy::All, "all", phrase!("wait for all, then pick", "等齐所有进程再挑选")),
    (
        Strategy::AllButOne,
        "all-but-one",
        phrase!("wait for all but one, then pick", "只差一个进程时就挑选"),
    ),
    (
        Strategy::VoteOnce,
        "vote-once",
        phrase!("majority vote, one vote each", "多数表决，每个进程只投一次"),
    ),
    (
        Strategy::VoteAgain,
        "vote-again",
        phrase!("majority vote, accepting every value", "多数表决，接受每个值"),
    ),
    (
        Strategy::TwoPhase,
        "two-phase",
        phrase!("two-phase commit, if all vote yes", "两阶段提交，须全体赞成"),
    ),
    (
        Strategy::TwoPhaseMajority,
        "two-phase-majority",
        phrase!("two-phase commit, if a majority votes yes", "两阶段提交，多数赞成即可"),
    ),
    (Strategy::GiveWay, "give-way", phrase!("each adopts the others' value", "各自改用对方的值")),
];

const PICKS: [EnumOption<PickRule>; 3] = [
    (PickRule::MostFrequent, "most", phrase!("the most frequent", "出现最多的")),
    (PickRule::Lowest, "lowest", phrase!("the lowest", "最小的")),
    (
        PickRule::Unanimous,
        "unanimous",
        phrase!("the unanimous value, else 0", "全体相同的那个，否则取 0"),
    ),
];

const PROPOSALS: [EnumOption<Proposal>; 3] = [
    DISTINCT_PROPOSALS,
    IDENTICAL_PROPOSALS,
    (|p| if p.0 == 0 { 1 } else { 2 }, "odd-one-out", phrase!("only p0 differs", "只有 p0 不同")),
];

const RULE: Parameter = Parameter::new_choice(
    "rule",
    phrase!("rule", "规则"),
    phrase!("How the processes try to agree.", "进程用什么办法达成一致。"),
    &option_names(RULES),
)
.in_group(ParameterGroup::Basics);

const PICK: Parameter = Parameter::new_choice(
    "pick",
    phrase!("pick", "挑选"),
    phrase!("Which of the received values a process picks.", "收到多个值时取哪一个。",),
    &option_names(PICKS),
);

const PROPOSERS: Parameter = Parameter::new_process_count(
    "proposers",
    phrase!("proposers", "提案者数"),
    phrase!(
        "How many processes propose a value when they start. In two-phase commit they vote 1, and the others 0.",
        "启动时有多少个进程提议值。在两阶段提交中，它们投 1，其余的投 0。",
    ),
    bivalent_engine::run::MAX_PROCESSES,
)
.in_group(ParameterGroup::Basics).giving_work();

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "attempts",
    title: phrase!("Naive consensus", "朴素共识"),
    summary: phrase!(
        "The obvious approaches to consensus, each with its flaw.",
        "就一个值达成共识时最先想到的办法，各有各的缺陷。",
    ),
    paper: "Lamport, Paxos Made Simple, 2001, section 2.2; Fischer, Lynch, \
        Paterson, Impossibility of Distributed Consensus with One Faulty Process, JACM 32(2), 1985",
    parameters: &[RULE, PICK, PROPOSERS, VALUES],
    inputs: &[
        InputSpec::new("propose", phrase!("propose a value", "提议一个值"))
            .with_number(phrase!("value", "值"), 999),
        InputSpec::new("repeat", phrase!("resend its messages", "重发消息")),
    ],
    kinds: &[
        ("value", phrase!("value", "提议")),
        ("accepted", phrase!("accepted", "已接受")),
        ("decision", phrase!("decision", "决定")),
    ],
    is_store: false,
    presentation: Presentation::DEFAULT,
    lesson: Some("consensus"),
    milestone: None,
};

impl Protocol for Attempts {
    type Process = NaiveProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::attempts::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> NaiveProcess {
        let rule = settings.selected_option(&RULE, &RULES);
        let proposes = p.0 < settings.get(&PROPOSERS);
        let proposal = match rule.is_two_phase_commit() {
            true => Some(if proposes { COMMIT } else { ABORT }),
            false => proposes.then(|| Value(settings.selected_option(&VALUES, &PROPOSALS)(p))),
        };
        NaiveProcess::new(Config { rule, pick: settings.selected_option(&PICK, &PICKS), proposal })
    }

    /// Each attempt is held to the requirement of FLP: it must tolerate one crash.
    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let n = scenario.processes;
        let proposes = |p| self.process(p, n, &scenario.settings).config.proposal.is_some();
        let unmet = (!scenario.ids().all(proposes))
            .then_some(phrase!("every process starts with a value", "每个进程都有初始值"));
        let max_faulty = 1.min(n - 1);
        vec![Guarantee { max_faulty, unmet, ..Guarantee::despite_delays(TERMINATION) }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<NaiveProcess>>> {
        consensus_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        Ok(match InputSpec::parse(ABOUT.inputs, text)? {
            ("propose", value) => Input::Propose(Value(value)),
            _ => Input::Resend,
        })
    }
}

fn proposed_entry(disk: &Disk) -> StateEntry {
    StateEntry::of_value(phrase!("proposes", "提议"), disk.proposed)
}

fn accepted_entry(disk: &Disk) -> StateEntry {
    StateEntry::of_value(phrase!("accepted", "已接受"), disk.accepted)
}

fn preference_entry(disk: &Disk) -> StateEntry {
    StateEntry::of_value(phrase!("prefers", "偏好"), disk.accepted)
        .with_name(phrase!("now wants", "现在想要"))
}

fn received_entry(disk: &Disk) -> StateEntry {
    let all = disk.received.iter().map(|(p, value)| format!("{p}: {value}"));
    StateEntry::new(phrase!("received", "已收到"), all.collect::<Vec<_>>().join(", "))
        .with_name(phrase!("heard", "已收到"))
}

fn votes_entry(disk: &Disk, language: Language) -> StateEntry {
    let all = disk.votes.iter().map(|(value, voters)| {
        let who = list(language, voters.iter());
        say!(language, "{value} by {who}", "{value}：{who}")
    });
    StateEntry::new(phrase!("votes", "得票"), all.collect::<Vec<_>>().join("; "))
}

fn state_entries(rule: Strategy, disk: &Disk, language: Language) -> Vec<StateEntry> {
    let mut entries = vec![proposed_entry(disk)];
    if rule.values_needed(1).is_some() {
        entries.push(received_entry(disk));
    }
    if rule == Strategy::GiveWay {
        entries.push(preference_entry(disk));
    }
    if rule.uses_votes() {
        entries.extend([accepted_entry(disk), votes_entry(disk, language)]);
    }
    entries.push(StateEntry::of_value(phrase!("decided", "已决定"), disk.decided));
    entries
}

fn quorum_progress(process: &NaiveProcess, n: u32, language: Language) -> Option<QuorumProgress> {
    let disk = &process.state;
    if disk.decided.is_some() {
        return None;
    }
    if let Some(need) = process.strategy().values_needed(n) {
        let have = disk.received.keys().copied();
        return Some(run::quorum_progress(phrase!("values", "已有"), have, need, None, language));
    }
    let (value, voters) = disk.votes.iter().max_by_key(|(_, voters)| voters.len())?;
    let title = phrase!("votes", "赞成票");
    let need = process.strategy().quorum(*value, n);
    Some(run::quorum_progress(title, voters.iter(), need, Some(*value), language))
}

impl ProtocolText for Attempts {
    fn process_summary(
        &self,
        process: &NaiveProcess,
        stable: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let rule = process.strategy();
        let mut highlights = vec![proposed_entry(&process.state)];
        if rule == Strategy::GiveWay {
            highlights.push(preference_entry(&process.state));
        }
        if rule.uses_votes() {
            highlights.push(accepted_entry(&process.state));
        }
        ProcessSummary {
            highlights,
            state: state_entries(rule, &process.state, language),
            stable: state_entries(rule, stable, language),
            quorum: quorum_progress(process, n, language),
            decided: stable.decided,
        }
    }

    /// Gives the initial proposals letters. The votes of two-phase commit stay numbers.
    fn placeholder_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let settings = &scenario.settings;
        if settings.selected_option(&RULE, &RULES).is_two_phase_commit() {
            return None;
        }
        let proposal = settings.selected_option(&VALUES, &PROPOSALS);
        proposals::letters(scenario, settings.get(&PROPOSERS), proposal)
    }

    fn message_label(&self, message: &Message, _: Language) -> MessageLabel {
        // A proposal is drawn as its value alone.
        let name = matches!(message, Message::Value(_)).then(String::new);
        MessageLabel { name, ..MessageLabel::default() }
    }

    picture_hooks!(labels, arrow_label);

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, NaiveProcess>) -> Explanation {
        Explanation::because(explanation::of_step(transition))
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Value(_) => 0,
            Message::Accepted(_) => 1,
            Message::Decision(_) => 2,
        }
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        let (Message::Value(value) | Message::Accepted(value) | Message::Decision(value)) = message;
        value.to_string()
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        let (Message::Value(value) | Message::Accepted(value) | Message::Decision(value)) = message;
        Some(*value)
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {}
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Propose(value) => {
                say!(language, "{p} is asked to propose {value}", "要求 {p} 提议 {value}")
            }
            Input::Resend => {
                say!(language, "{p} is asked to resend", "要求 {p} 重发")
            }
        }
    }

    consensus_output_text!();

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal { is_naive: true, ..Goal::new(Purpose::Decision).with_request("repeat") }
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        outcome::explain_blocking(all, waiting, language)
    }

    fn explain_decision(
        &self,
        all: &dyn GlobalState<Self::Process>,
        language: Language,
    ) -> Option<(ProcessId, String)> {
        outcome::explain_decision(all, language)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::AlreadyProposed(value) => {
                say!(language, "it has proposed {value}", "它已提议 {value}")
            }
            Reason::AlreadyDecided(value) => reasons::describe_already_decided(*value, language),
            Reason::AlreadyReceived(p) => {
                say!(language, "it already has {p}'s value", "它已收到过 {p} 的值")
            }
            Reason::AlreadyAccepted(value) => say!(
                language,
                "it has accepted {value}, and accepts only once",
                "它已接受 {value}，而每个进程只接受一次",
            ),
            Reason::NothingToSend => {
                say!(language, "it has nothing to send", "它没有可发的消息")
            }
        }
    }
}
