//! DLS consensus under partial synchrony: C. Dwork, N. Lynch, L. Stockmeyer, *Consensus in the
//! Presence of Partial Synchrony*, JACM 35(2), 1988, algorithm 1, for crash and omission faults.
//!
//! Messages may be lost or late until an unknown global stabilization time (GST), after which they
//! arrive in time. The protocol is always safe, and all processes decide within 4(N + 1) rounds
//! after GST.
//!
//! Rounds are driven by local clocks. A phase consists of four rounds and has one coordinator:
//!
//! 1. Each process sends the coordinator its acceptable values: the proposed values, unless it has
//!    locked a different one.
//! 2. If a value is acceptable to n - t processes, the coordinator asks all to lock it.
//! 3. Each process that locked the value acknowledges. With t + 1 acks, the coordinator decides.
//! 4. All processes exchange their locks. A process releases a lock when it learns of a newer lock
//!    on another value.
//!
//! In the paper, the processes share a clock and keep running after they decide. Here a process
//! that hears of a later round skips to it, and a process that has decided replies to further
//! messages with its decision.

mod deadline;
#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod picture;
pub mod process;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::consensus::max_faults;
use crate::shared::picture::picture_hooks;
use crate::shared::proposals::{
    self, ALTERNATING_PROPOSALS, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal,
};
use crate::shared::reasons;
use crate::shared::roles;
use crate::shared::{content, labels};
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, Monitor, Value, consensus_monitors,
};
use bivalent_engine::run::{
    self, EnumOption, Goal, Guarantee, Milestone, Parameter, ProcessSummary, Protocol,
    ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario, ScenarioSpec, StateEntry,
    option_names,
};
use bivalent_engine::run::{Epoch, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId, Time};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, join_or_dash, list, or_dash};
use bivalent_wire::{ParameterGroup, QuorumProgress};
use bivalent_wire::{phrase, say};
use deadline::DeadlineMonitor;
use messages::{Disk, Message, Payload, Reason, RoundTimer};
use process::{Bug, Config, DlsProcess, RoundKind, coordinator, round_kind};

#[derive(Clone, Copy, Debug, Default)]
pub struct Dls;

const BUGS: [EnumOption<Bug>; 5] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::OneListSuffices,
        "one-is-enough",
        phrase!(
            "a coordinator proposes what a single process could accept",
            "只要有一个进程能接受，协调者就提议"
        ),
    ),
    (
        Bug::IgnoresLocks,
        "forgets-locks",
        phrase!(
            "a process ignores its locks and accepts any value",
            "进程无视自己的锁定，接受任何值"
        ),
    ),
    (
        Bug::DecidesWithoutAcks,
        "hasty",
        phrase!(
            "a coordinator decides as soon as it has locked the value itself",
            "协调者自己一锁定就做出决定"
        ),
    ),
    (Bug::KeepsLocks, "keeps-locks", phrase!("locks are never released", "锁定从不释放")),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const PROPOSALS: [EnumOption<Proposal>; 3] =
    [ALTERNATING_PROPOSALS, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS];

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

const ROUND: Parameter = Parameter::new_number(
    "round",
    phrase!("round (ms)", "一轮（毫秒）"),
    phrase!(
        "The length of a round. Slower messages miss their round.",
        "一轮的时长。延迟更长的消息会错过这一轮。",
    ),
    (1, 10_000),
    100,
)
.in_group(ParameterGroup::Timing);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "dls",
    title: phrase!("Dwork-Lynch-Stockmeyer", "Dwork-Lynch-Stockmeyer"),
    summary: phrase!(
        "Consensus under partial synchrony: once messages are timely, every process soon decides.",
        "部分同步下的共识：消息可以任意延迟；一旦开始按时送达，所有进程很快就会做出决定。",
    ),
    paper: "Dwork, Lynch, Stockmeyer, Consensus in the Presence of Partial \
        Synchrony, JACM 35(2), 1988",
    parameters: &[VALUES, BUG, ROUND],
    inputs: &[],
    kinds: &[
        ("acceptable", phrase!("acceptable", "可接受")),
        ("lock", phrase!("lock", "锁定请求")),
        ("locked", phrase!("ack", "确认")),
        ("locks", phrase!("locks", "锁定情况")),
        ("decided", phrase!("decided", "已决定")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Grid, ViewKind::Network),
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1988,
        idea: phrase!(
            "Partial synchrony: consensus is possible if messages are eventually timely.",
            "部分同步：只要消息最终按时送达，就能达成共识。"
        ),
        run: Some("n=4&schedule=gst.60"),
    }),
};

impl Protocol for Dls {
    type Process = DlsProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::dls::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> DlsProcess {
        let proposal = Value(settings.selected_option(&VALUES, &PROPOSALS)(p));
        let round_duration = Time::millis(settings.get(&ROUND).into());
        let bug = settings.selected_option(&BUG, &BUGS);
        DlsProcess::new(Config { bug, proposal, round_duration })
    }

    fn standing(&self, process: &DlsProcess, p: ProcessId, n: u32) -> Standing {
        let state = &process.state;
        let leads = state.round > 0 && state.decided.is_none() && coordinator(state.round, n) == p;
        roles::leader_or_not(leads, &roles::COORDINATOR).in_epoch(Epoch::Round(state.round))
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::with_majority(TERMINATION, scenario.processes)]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<DlsProcess>>> {
        let deadline: Box<dyn Monitor<DlsProcess>> =
            Box::new(DeadlineMonitor::new(settings.has_bug()));
        consensus_monitors().into_iter().chain([deadline]).collect()
    }
}

fn locks_entry(state: &Disk, language: Language) -> StateEntry {
    let one = |(value, phase): (&Value, &u32)| {
        say!(language, "{value} (phase {phase})", "{value}（第 {phase} 阶段）")
    };
    let all = join_or_dash(state.locks.iter().map(one), ", ");
    let newest = state.locks.iter().max_by_key(|(_, phase)| **phase).map(|(value, _)| *value);
    StateEntry::new(phrase!("locked", "锁定"), all).with_proposed_value(newest)
}

fn state_entries(state: &Disk, language: Language) -> Vec<StateEntry> {
    let proper = list(language, &state.proper);
    vec![
        StateEntry::of_value(phrase!("proposes", "提议"), state.proposed),
        StateEntry::new(phrase!("round", "轮次"), state.round),
        StateEntry::new(phrase!("known proposals", "已知提议"), proper),
        locks_entry(state, language),
        StateEntry::of_value(phrase!("decided", "已决定"), state.decided),
    ]
}

/// Returns the coordinator's progress towards a quorum of acceptable-value lists or of acks.
fn quorum_progress(state: &Disk, n: u32, language: Language) -> Option<QuorumProgress> {
    let (title, need) = match round_kind(state.round) {
        RoundKind::List => (phrase!("acceptable sets", "可接受集合"), n - max_faults(n)),
        RoundKind::Ack => (phrase!("acks", "确认"), max_faults(n) + 1),
        RoundKind::Lock | RoundKind::Release => return None,
    };
    let have = state.received.keys().copied();
    Some(run::quorum_progress(title, have, need, state.chosen, language))
}

impl ProtocolText for Dls {
    fn placeholder_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let proposal = scenario.settings.selected_option(&VALUES, &PROPOSALS);
        proposals::letters(scenario, scenario.processes, proposal)
    }

    fn process_summary(
        &self,
        member: &DlsProcess,
        disk: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let memory = &member.state;
        let is_active = memory.round > 0 && memory.decided.is_none();
        let leader = is_active.then(|| coordinator(memory.round, n));
        // Only the coordinator receives messages in the rounds that collect a quorum.
        let leads = is_active && !memory.received.is_empty();
        let mut state = state_entries(memory, language);
        state.insert(2, StateEntry::new(phrase!("coordinator", "协调者"), or_dash(leader)));
        let round = StateEntry::new(phrase!("round", "轮次"), memory.round);
        ProcessSummary {
            highlights: vec![round, locks_entry(memory, language)],
            state,
            stable: state_entries(disk, language),
            quorum: if leads { quorum_progress(memory, n, language) } else { None },
            decided: disk.decided,
        }
    }

    picture_hooks!(labels, arrow_label, grid);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Round(_, Payload::Acceptable(_), _) => 0,
            Message::Round(_, Payload::Lock(_), _) => 1,
            Message::Round(_, Payload::Ack, _) => 2,
            Message::Round(_, Payload::Locks(_), _) => 3,
            Message::Decided(_) => 4,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        let Message::Round(round, payload, _) = message else {
            return or_dash(self.proposed_value(message));
        };
        let none = || say!(language, "none", "无");
        let said = match payload {
            Payload::Acceptable(values) if values.is_empty() => none(),
            Payload::Acceptable(values) => list(language, values),
            Payload::Lock(value) => value.to_string(),
            Payload::Ack => return say!(language, "round {round}", "第 {round} 轮"),
            Payload::Locks(locks) if locks.is_empty() => none(),
            Payload::Locks(locks) => list(language, locks.keys()),
        };
        say!(language, "round {round}: {said}", "第 {round} 轮：{said}")
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Round(_, Payload::Lock(value), _) | Message::Decided(value) => Some(*value),
            Message::Round(..) => None,
        }
    }

    fn timer_title(&self, _: RoundTimer) -> Phrase {
        phrase!("end of the round", "本轮结束")
    }

    fn describe_output(&self, notice: &ConsensusEvent, language: Language) -> Option<String> {
        Some(match notice {
            ConsensusEvent::Voted { ballot: Ballot { round, .. }, value } => {
                say!(language, "locks {value} in phase {round}", "在第 {round} 阶段锁定 {value}")
            }
            _ => notice.describe(language),
        })
    }

    fn values(&self, notice: &ConsensusEvent) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn goal(&self, scenario: &Scenario, all: &dyn GlobalState<Self::Process>) -> Goal {
        let goal = Goal::new(Purpose::Decision);
        match scenario.settings.selected_option(&BUG, &BUGS) {
            // With these bugs, fewer processes than a quorum can decide.
            Bug::OneListSuffices | Bug::DecidesWithoutAcks => goal,
            _ => goal.with_quorum(Consensus::quorum_size(all), all.processes()),
        }
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Late(round) => reasons::describe_finished_round(*round, language),
            Reason::AlreadyReceived(p) => reasons::describe_already_received(*p, language),
            Reason::AlreadyDecided(value) => reasons::describe_already_decided(*value, language),
        }
    }
}
