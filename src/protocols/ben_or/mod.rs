//! Ben-Or's randomized consensus for crash faults: M. Ben-Or, *Another Advantage of Free Choice:
//! Completely Asynchronous Agreement Protocols*, PODC 1983.
//!
//! Fischer, Lynch and Paterson showed that an adversarial scheduler can keep any deterministic
//! protocol from deciding. This protocol avoids that result with coin flips. Processes decide 0 or
//! 1, and t < n/2 of them may crash. Each round has two phases, and in each phase a process waits
//! for n - t messages:
//!
//! 1. Each process reports its value.
//! 2. A process that sees the same value from a majority of *all* processes votes for it.
//!    Majorities intersect, so no other value gets a vote in this round.
//!
//! A value with more than t votes is decided: every process that waits for n - t votes then sees
//! one of them and enters the next round with that value. A process that sees no vote for a value
//! flips a coin. Eventually the coins agree, provided that the scheduler cannot predict them.
//!
//! Differences from the paper: there, a process that has decided takes part in one more round; here
//! it broadcasts its decision, and the others adopt it. Because links can lose messages, a process
//! that times out requests a retransmission. If it has missed a whole round, it adopts the value of
//! a process that is ahead.
//!
//! Each injected bug omits one rule. `no-coin` is a deterministic protocol, to which the FLP theorem
//! applies.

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
use crate::shared::proposals::{self, ALTERNATING_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use crate::shared::reasons;
use crate::shared::{content, labels};
use bivalent_engine::check::{Consensus, Monitor, Value, consensus_monitors};
use bivalent_engine::run::{
    self, EnumOption, Goal, Guarantee, Milestone, Parameter, ProcessSummary, Protocol,
    ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario, ScenarioSpec, StateEntry,
    Voice, option_names,
};
use bivalent_engine::run::{Epoch, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{Disk, Message, Phase, Reason, RetryTimer, RoundPhase};
use process::{BenOrProcess, Bug, Config, quorum};

#[derive(Clone, Copy, Debug, Default)]
pub struct BenOr;

const BUGS: [EnumOption<Bug>; 5] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::NoCoin,
        "no-coin",
        phrase!(
            "a process keeps its value instead of flipping a coin",
            "不抛硬币，各进程保留原来的值"
        ),
    ),
    (
        Bug::AlwaysFlips,
        "always-flips",
        phrase!(
            "a process flips a coin despite votes for a value",
            "已经有票投给某个值，进程仍去抛硬币"
        ),
    ),
    (
        Bug::DecidesOnOneVote,
        "one-is-enough",
        phrase!("one vote is enough to decide", "一张票就足以做出决定"),
    ),
    (
        Bug::Plurality,
        "plurality",
        phrase!(
            "a process votes for the most frequent report, even without a majority",
            "投给收到的报告中最多的值，而不要求它占全体的多数"
        ),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const PROPOSALS: [EnumOption<Proposal>; 3] = [
    ALTERNATING_PROPOSALS,
    IDENTICAL_PROPOSALS,
    (|p| u32::from(p.0 == 0), "odd-one-out", phrase!("1 at p0 only", "只有 p0 为 1")),
];

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "ben-or",
    title: phrase!("Ben-Or", "Ben-Or"),
    summary: phrase!(
        "Randomized consensus: coin flips break ties, so delays alone cannot stop it.",
        "随机化共识：靠抛硬币打破僵局，光靠延迟消息阻止不了它。",
    ),
    paper: "Ben-Or, Another Advantage of Free Choice: Completely Asynchronous \
        Agreement Protocols, PODC 1983",
    parameters: &[VALUES, BUG],
    inputs: &[],
    kinds: &[
        ("report", phrase!("report", "报告")),
        ("vote", phrase!("vote", "投票")),
        ("decided", phrase!("decided", "已决定")),
        ("repeat", phrase!("retry", "重试")),
        ("ahead", phrase!("ahead", "已领先")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Grid, ViewKind::Events),
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1983,
        idea: phrase!(
            "Randomized consensus, whatever the message delays.",
            "随机化共识：消息延迟再大也能达成一致。"
        ),
        run: Some("n=3&do=delay.0-2.60;delay.2-1.60;slow.0-2.60;slow.2-0.60"),
    }),
};

impl Protocol for BenOr {
    type Process = BenOrProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::ben_or::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> BenOrProcess {
        let proposal = Value(settings.selected_option(&VALUES, &PROPOSALS)(p));
        BenOrProcess::new(Config { bug: settings.selected_option(&BUG, &BUGS), proposal })
    }

    fn standing(&self, process: &BenOrProcess, _: ProcessId, _: u32) -> Standing {
        Standing::default().in_epoch(Epoch::Round(process.state.stage.round))
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::with_majority(TERMINATION, scenario.processes)]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<BenOrProcess>>> {
        consensus_monitors()
    }
}

fn format_received(state: &Disk, stage: RoundPhase, language: Language) -> String {
    let one = |(p, said): (ProcessId, Option<Value>)| match said {
        Some(value) => format!("{p}: {value}"),
        None => say!(language, "{p}: none", "{p}：无"),
    };
    state.received_in(stage).map(one).collect::<Vec<_>>().join(", ")
}

fn state_entries(state: &Disk, language: Language) -> Vec<StateEntry> {
    let RoundPhase { round, phase } = state.stage;
    let heard = match phase {
        Phase::Report => phrase!("reports", "报告"),
        Phase::Vote => phrase!("votes", "票"),
    };
    vec![
        StateEntry::of_value(phrase!("proposes", "提议"), state.proposed),
        StateEntry::new(phrase!("round", "轮次"), round),
        StateEntry::of_value(phrase!("value", "值"), state.value),
        StateEntry::new(heard, format_received(state, state.stage, language)),
        StateEntry::of_value(phrase!("decided", "已决定"), state.decided),
    ]
}

impl ProtocolText for BenOr {
    fn process_summary(
        &self,
        member: &BenOrProcess,
        disk: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let state = &member.state;
        let (title, mark) = match state.stage.phase {
            Phase::Report => (phrase!("reports", "报告"), None),
            Phase::Vote => {
                let voted = state.received_in(state.stage).find_map(|(_, said)| said);
                (phrase!("votes", "票"), voted)
            }
        };
        let gathering = state.decided.is_none().then(|| {
            let senders = state.current_phase_senders();
            run::quorum_progress(title, senders.iter(), quorum(n), mark, language)
        });
        ProcessSummary {
            highlights: vec![
                StateEntry::new(phrase!("round", "轮次"), state.stage.round),
                StateEntry::of_value(phrase!("value", "值"), state.value),
            ],
            state: state_entries(state, language),
            stable: state_entries(disk, language),
            quorum: gathering,
            decided: disk.decided,
        }
    }

    picture_hooks!(labels, arrow_label, grid);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::ReportOrVote(RoundPhase { phase: Phase::Report, .. }, _) => 0,
            Message::ReportOrVote(..) => 1,
            Message::Decided(_) => 2,
            Message::Resend(_) => 3,
            Message::CatchUp(..) => 4,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::ReportOrVote(RoundPhase { round, .. }, Some(value))
            | Message::CatchUp(round, value) => {
                say!(language, "round {round}: {value}", "第 {round} 轮：{value}")
            }
            Message::ReportOrVote(RoundPhase { round, .. }, None) => {
                say!(language, "round {round}: none", "第 {round} 轮：无")
            }
            Message::Decided(value) => value.to_string(),
            Message::Resend(RoundPhase { round, .. }) => {
                say!(language, "round {round}", "第 {round} 轮")
            }
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::ReportOrVote(_, said) => *said,
            Message::Decided(value) | Message::CatchUp(_, value) => Some(*value),
            Message::Resend(_) => None,
        }
    }

    fn timer_title(&self, _: RetryTimer) -> Phrase {
        labels::RESEND_TIMER
    }

    fn choice_voice(&self) -> Voice {
        Voice::Possessive
    }

    fn describe_choice(&self, p: ProcessId, side: u32, language: Language) -> String {
        say!(language, "{p}'s coin shows {side}", "{p} 抛出的硬币是 {side}")
    }

    consensus_output_text!();

    fn goal(&self, _: &Scenario, all: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Decision).with_quorum(Consensus::quorum_size(all), all.processes())
    }

    /// Names two running processes that keep different values, if no process flips a coin.
    fn explain_stall(
        &self,
        all: &dyn GlobalState<Self::Process>,
        language: Language,
    ) -> Option<String> {
        if all.state_of(ProcessId(0)).process.config.bug != Bug::NoCoin {
            return None;
        }

        let running = all.running();
        let mut values = running.filter_map(|p| Some((p, all.state_of(p).process.state.value?)));
        let (p, x) = values.next()?;
        let (q, y) = values.find(|(_, value)| *value != x)?;
        Some(say!(
            language,
            "Round after round, {p} keeps {x} and {q} keeps {y}, so neither value gets enough votes.",
            "一轮又一轮，{p} 坚持 {x}，{q} 坚持 {y}，哪个值都得不到足够的票。"
        ))
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Stale(RoundPhase { round, phase: Phase::Report }) => say!(
                language,
                "it has enough reports for round {round}",
                "第 {round} 轮的报告它已收够"
            ),
            Reason::Stale(RoundPhase { round, .. }) => {
                reasons::describe_finished_round(*round, language)
            }
            Reason::AlreadyReceived(p) => reasons::describe_already_received(*p, language),
            Reason::AlreadyDecided(value) => reasons::describe_already_decided(*value, language),
            Reason::NotReached(RoundPhase { round, .. }) => say!(
                language,
                "it has not reached that phase of round {round}",
                "它还没有进入第 {round} 轮的那个阶段"
            ),
        }
    }
}
