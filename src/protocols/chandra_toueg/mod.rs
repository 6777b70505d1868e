//! Chandra-Toueg consensus with the unreliable failure detector ◇S: T. Chandra, S. Toueg,
//! *Unreliable Failure Detectors for Reliable Distributed Systems*, JACM 43(2), 1996.
//!
//! A crashed process is indistinguishable from a slow one, so a failure detector can only guess.
//! The coordinator rotates from round to round, and a round has four phases:
//!
//! 1. Each process sends the coordinator its estimate and a timestamp: the round in which it
//!    adopted the estimate.
//! 2. The coordinator waits for a majority and proposes the estimate with the highest timestamp.
//! 3. Each process adopts the proposal and sends an ack, or suspects the coordinator and sends a
//!    nack. It then enters the next round.
//! 4. The coordinator waits for a majority of replies. If none is a nack, it decides and broadcasts
//!    the decision, which every receiver relays.
//!
//! A value adopted by a majority has the highest timestamp in every majority, so false suspicions
//! cost rounds but never violate agreement. Fewer than half of the processes may crash. Once some
//! correct process is no longer suspected, its round succeeds.
//!
//! The failure detector suspects a coordinator after a timeout. A message from a suspected process
//! reveals a false suspicion and increases the timeout. If delays are bounded, false suspicions
//! eventually stop.
//!
//! The paper assumes reliable links. Here unanswered messages are retransmitted, and a process that
//! has missed a round skips ahead to the round of the others.

#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod picture;
pub mod process;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::consensus_text::consensus_output_text;
use crate::shared::picture::picture_hooks;
use crate::shared::proposals::{self, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use crate::shared::reasons;
use crate::shared::roles;
use crate::shared::{content, labels};
use bivalent_engine::check::{Consensus, Monitor, Value, consensus_monitors, majority};
use bivalent_engine::run::{
    self, EnumOption, Goal, Guarantee, InputError, InputSpec, Milestone, Parameter, ProcessSummary,
    Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario, ScenarioSpec,
    StateEntry, option_names,
};
use bivalent_engine::run::{Epoch, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{ParameterGroup, QuorumProgress};
use bivalent_wire::{phrase, say};
use messages::{Disk, Estimate, Input, Message, Reason, RoundState, Timer};
use process::{Bug, ChandraTouegProcess, Config, coordinator};

#[derive(Clone, Copy, Debug, Default)]
pub struct ChandraToueg;

const BUGS: [EnumOption<Bug>; 4] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::OldestEstimate,
        "oldest-estimate",
        phrase!(
            "a coordinator proposes the oldest estimate, not the newest",
            "协调者提议最旧的估计值，而不是最新的"
        ),
    ),
    (
        Bug::IgnoresNacks,
        "ignores-nacks",
        phrase!("a coordinator decides despite a nack", "有进程拒绝，协调者仍做出决定"),
    ),
    (
        Bug::NoTimestamp,
        "no-stamp",
        phrase!(
            "estimates carry no timestamp (the round of adoption)",
            "估计值不带时间戳（采纳时的轮次）"
        ),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const PROPOSALS: [EnumOption<Proposal>; 2] = [DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS];

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

const SUSPICION_TIMEOUT: Parameter = Parameter::new_number(
    "patience",
    phrase!("timeout (ms)", "超时（毫秒）"),
    phrase!(
        "A coordinator that is silent this long is suspected. Each false suspicion increases the timeout.",
        "超过这段时间没有收到协调者的消息，就怀疑它已崩溃。每误判一次，超时就会延长。",
    ),
    (1, 10_000),
    500,
)
.in_group(ParameterGroup::Timing);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "chandra-toueg",
    title: phrase!("Chandra-Toueg", "Chandra-Toueg"),
    summary: phrase!(
        "Consensus with an unreliable failure detector. A false suspicion never violates agreement.",
        "使用不可靠故障检测器的共识。检测器可能误判，但绝不会因此违反一致性。",
    ),
    paper: "Chandra, Toueg, Unreliable Failure Detectors for Reliable \
        Distributed Systems, JACM 43(2), 1996",
    parameters: &[VALUES, BUG, SUSPICION_TIMEOUT],
    inputs: &[InputSpec::new("suspect", phrase!("suspect", "怀疑"))
        .with_process(phrase!("process", "进程"))],
    kinds: &[
        ("estimate", phrase!("estimate", "估计值")),
        ("proposal", phrase!("proposal", "提议")),
        ("ack", phrase!("ack", "采纳")),
        ("nack", phrase!("nack", "拒绝")),
        ("decide", phrase!("decide", "已决定")),
        ("here", phrase!("heartbeat", "心跳")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Grid, ViewKind::Network),
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1996,
        idea: phrase!(
            "A crash looks like a delay. A failure detector that is eventually accurate is enough.",
            "崩溃和延迟无法区分。但只要故障检测器最终准确，就够用了。"
        ),
        run: Some("n=3&do=1:crash.0"),
    }),
};

impl Protocol for ChandraToueg {
    type Process = ChandraTouegProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::chandra_toueg::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> ChandraTouegProcess {
        let proposal = Value(settings.selected_option(&VALUES, &PROPOSALS)(p));
        let bug = settings.selected_option(&BUG, &BUGS);
        let suspicion_timeout = settings.get(&SUSPICION_TIMEOUT);
        ChandraTouegProcess::new(Config { bug, proposal, suspicion_timeout })
    }

    fn standing(&self, process: &ChandraTouegProcess, p: ProcessId, n: u32) -> Standing {
        let state = &process.state;
        let leads = state.round > 0 && state.decided.is_none() && coordinator(state.round, n) == p;
        roles::leader_or_not(leads, &roles::COORDINATOR).in_epoch(Epoch::Round(state.round))
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::with_majority(TERMINATION, scenario.processes)]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<ChandraTouegProcess>>> {
        consensus_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        let (_, p) = InputSpec::parse(ABOUT.inputs, text)?;
        Ok(Input::Suspect(ProcessId(p)))
    }
}

fn state_entries(state: &Disk, language: Language) -> Vec<StateEntry> {
    let since = state.estimate.map(|estimate| match estimate.timestamp {
        0 => say!(language, "its own", "自己的"),
        round => say!(language, "from round {round}", "来自第 {round} 轮"),
    });
    vec![
        StateEntry::of_value(phrase!("proposes", "提议"), state.proposed),
        StateEntry::new(phrase!("round", "轮次"), state.round),
        estimate_entry(state),
        StateEntry::new(phrase!("estimate origin", "估计值来源"), or_dash(since))
            .with_name(phrase!("taken over", "采纳自")),
        StateEntry::of_value(phrase!("decided", "已决定"), state.decided),
    ]
}

fn estimate_entry(state: &Disk) -> StateEntry {
    let value = state.estimate.map(|estimate| estimate.value);
    StateEntry::of_value(phrase!("estimate", "估计值"), value)
}

/// Returns the coordinator's progress towards a majority of estimates or acks.
fn quorum_progress(state: &Disk, n: u32, language: Language) -> Option<QuorumProgress> {
    let (title, have, mark) = match state.round_state {
        _ if state.decided.is_some() => return None,
        RoundState::AwaitingProposal => return None,
        RoundState::CollectingEstimates => {
            (phrase!("estimates", "估计值"), state.estimate_senders(), None)
        }
        RoundState::AwaitingAcks { acks, .. } => {
            (phrase!("acks", "确认"), acks, state.estimate.map(|estimate| estimate.value))
        }
    };
    Some(run::quorum_progress(title, have.iter(), majority(n), mark, language))
}

impl ProtocolText for ChandraToueg {
    fn placeholder_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let proposal = scenario.settings.selected_option(&VALUES, &PROPOSALS);
        proposals::letters(scenario, scenario.processes, proposal)
    }

    fn process_summary(
        &self,
        member: &ChandraTouegProcess,
        disk: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let memory = &member.state;
        let suspects =
            (!member.suspects.is_empty()).then(|| list(language, member.suspects.iter()));
        let suspects = suspects.map(|who| StateEntry::new(phrase!("suspects", "怀疑"), who));
        let mut state = state_entries(memory, language);
        let leads = coordinator(memory.round, n);
        state.insert(2, StateEntry::new(phrase!("coordinator", "协调者"), leads));
        state.extend(suspects.clone());
        state.push(
            StateEntry::new(phrase!("false suspicions", "误判次数"), member.false_suspicions)
                .with_name(phrase!("wrong suspicions", "误判次数")),
        );
        let round = StateEntry::new(phrase!("round", "轮次"), memory.round);
        ProcessSummary {
            highlights: [round, estimate_entry(memory)].into_iter().chain(suspects).collect(),
            state,
            stable: state_entries(disk, language),
            quorum: quorum_progress(memory, n, language),
            decided: disk.decided,
        }
    }

    picture_hooks!(labels, arrow_label, grid);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Estimate(..) => 0,
            Message::Proposal(..) => 1,
            Message::Ack(_) => 2,
            Message::Nack(_) => 3,
            Message::Decide(_) => 4,
            Message::Heartbeat(_) => 5,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Estimate(round, Estimate { timestamp: 0, value })
            | Message::Proposal(round, value) => {
                say!(language, "round {round}: {value}", "第 {round} 轮：{value}")
            }
            Message::Estimate(round, Estimate { timestamp, value }) => say!(
                language,
                "round {round}: {value}, from round {timestamp}",
                "第 {round} 轮：{value}，来自第 {timestamp} 轮"
            ),
            Message::Ack(round) | Message::Nack(round) | Message::Heartbeat(round) => {
                say!(language, "round {round}", "第 {round} 轮")
            }
            Message::Decide(value) => value.to_string(),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Estimate(_, Estimate { value, .. })
            | Message::Proposal(_, value)
            | Message::Decide(value) => Some(*value),
            Message::Ack(_) | Message::Nack(_) | Message::Heartbeat(_) => None,
        }
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Retransmit => phrase!("retransmit", "重传"),
            Timer::Suspicion => phrase!("suspect the coordinator", "怀疑协调者"),
        }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        let Input::Suspect(who) = input;
        say!(language, "{p} is asked to suspect {who}", "让 {p} 怀疑 {who}")
    }

    consensus_output_text!();

    fn goal(&self, _: &Scenario, all: &dyn GlobalState<Self::Process>) -> Goal {
        let goal = Goal::new(Purpose::Decision).changing_leader_after(1);
        goal.with_quorum(Consensus::quorum_size(all), all.processes())
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::StaleRound(round) => reasons::describe_finished_round(*round, language),
            Reason::AlreadyDecided(value) => reasons::describe_already_decided(*value, language),
            Reason::Redundant => {
                say!(language, "it no longer needs this message", "它已不需要这条消息")
            }
            Reason::CannotSuspect(p) => {
                say!(language, "it cannot suspect {p} now", "它现在不能怀疑 {p}")
            }
        }
    }
}
