//! Consensus with initially dead processes: M. J. Fischer, N. Lynch, M. Paterson, *Impossibility of
//! Distributed Consensus with One Faulty Process*, JACM 32(2), 1985, section 4.
//!
//! This protocol from the FLP paper always decides, provided that a majority of the processes is
//! alive and none crashes during the run.
//!
//! 1. Each process announces that it is alive, and waits until it has heard from enough others to
//!    form a majority with them.
//! 2. Each process broadcasts a report: its proposal and the processes that it heard from. It waits
//!    for the reports of all its ancestors: those processes, the ones that they heard from, and so
//!    on.
//!
//! All processes then compute the same initial clique, a group whose members heard only from each
//! other, and decide the value of its first member. The clique is unique, because each such group
//! is a majority.
//!
//! Because links can lose messages here, a process that times out requests retransmissions.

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
use bivalent_engine::check::{Monitor, Value, consensus_monitors, majority};
use bivalent_engine::run::{
    self, EnumOption, Goal, Guarantee, Milestone, Parameter, ProcessSummary, Protocol,
    ProtocolInfo, ProtocolSettings, ProtocolText, Purpose, Scenario, ScenarioSpec, StateEntry,
    option_names,
};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::presentation::Presentation;
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{phrase, say};
use messages::{Disk, Message, Reason, Report, RetryTimer};
use process::{Bug, Config, InitiallyDeadProcess};

#[derive(Clone, Copy, Debug, Default)]
pub struct InitiallyDead;

const BUGS: [EnumOption<Bug>; 3] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::DecidesEarly,
        "hasty",
        phrase!(
            "a process decides before all its ancestors have reported",
            "还没有收齐所有祖先进程的名单，进程就做出决定"
        ),
    ),
    (
        Bug::TooFew,
        "too-few",
        phrase!("a process waits for one process too few", "进程少等一个别的进程"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const PROPOSALS: [EnumOption<Proposal>; 2] = [ALTERNATING_PROPOSALS, IDENTICAL_PROPOSALS];

const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "initially-dead",
    title: phrase!("Initially dead processes", "从未启动的进程"),
    summary: phrase!(
        "Faulty processes never start. With a live majority, consensus terminates despite any delays.",
        "故障进程从未启动。只要多数进程存活，消息延迟再大，也总能达成共识。",
    ),
    paper: "Fischer, Lynch, Paterson, Impossibility of Distributed Consensus \
        with One Faulty Process, JACM 32(2), 1985, section 4",
    parameters: &[VALUES, BUG],
    inputs: &[],
    kinds: &[
        ("alive", phrase!("alive", "存活")),
        ("heard", phrase!("predecessors", "前驱名单")),
        ("repeat", phrase!("retry", "重试")),
    ],
    is_store: false,
    presentation: Presentation::DEFAULT,
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1985,
        idea: phrase!(
            "FLP: no deterministic protocol always decides if one process may crash and delays are unbounded.",
            "FLP：只要有一个进程可能崩溃，消息延迟又没有上界，就没有总能做出决定的确定性协议。"
        ),
        run: None,
    }),
};

impl Protocol for InitiallyDead {
    type Process = InitiallyDeadProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::initially_dead::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> InitiallyDeadProcess {
        let proposal = Value(settings.selected_option(&VALUES, &PROPOSALS)(p));
        InitiallyDeadProcess::new(Config { bug: settings.selected_option(&BUG, &BUGS), proposal })
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::despite_delays(TERMINATION)]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<InitiallyDeadProcess>>> {
        consensus_monitors()
    }
}

/// The maximum number of processes listed by name. Larger sets are shown as a count.
const MAX_LISTED: u32 = 6;

fn list_or_count(all: ProcessSet, language: Language) -> String {
    match all.len() {
        0 => say!(language, "none", "无"),
        1..=MAX_LISTED => list(language, all.iter()),
        more => say!(language, "{more} others", "{more} 个进程"),
    }
}

fn state_entries(state: &Disk, language: Language) -> Vec<StateEntry> {
    let report = |(p, Report { value, heard }): (&ProcessId, &Report)| {
        let heard = list_or_count(*heard, language);
        say!(language, "{p}: {value}, predecessors: {heard}", "{p}：{value}，前驱：{heard}")
    };
    let report = match state.reports.len() {
        0 => None,
        few if few <= MAX_LISTED as usize => {
            Some(state.reports.iter().map(report).collect::<Vec<_>>().join("; "))
        }
        _ => Some(list_or_count(state.reports.keys().copied().collect(), language)),
    };
    vec![
        StateEntry::of_value(phrase!("proposes", "提议"), state.proposed),
        heard_entry(state, language),
        StateEntry::new(phrase!("reports", "收到的报告"), or_dash(report))
            .with_name(phrase!("was told", "得知")),
        StateEntry::of_value(phrase!("decided", "已决定"), state.decided),
    ]
}

fn heard_entry(state: &Disk, language: Language) -> StateEntry {
    let who = (!state.heard.is_empty()).then(|| list_or_count(state.heard, language));
    StateEntry::new(phrase!("heard from", "前驱"), or_dash(who))
        .with_name(phrase!("heard of", "听到过"))
}

impl ProtocolText for InitiallyDead {
    fn placeholder_names(&self, scenario: &Scenario) -> Option<Vec<String>> {
        let proposal = scenario.settings.selected_option(&VALUES, &PROPOSALS);
        proposals::letters(scenario, scenario.processes, proposal)
    }

    fn process_summary(
        &self,
        member: &InitiallyDeadProcess,
        disk: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let state = &member.state;
        let is_first = state.decided.is_none() && state.heard.len() + 1 < majority(n);
        let title = phrase!("alive", "存活进程");
        ProcessSummary {
            highlights: vec![
                StateEntry::of_value(phrase!("proposes", "提议"), state.proposed),
                heard_entry(state, language),
            ],
            state: state_entries(state, language),
            stable: state_entries(disk, language),
            quorum: is_first.then(|| {
                run::quorum_progress(title, state.heard.iter(), majority(n) - 1, None, language)
            }),
            decided: disk.decided,
        }
    }

    picture_hooks!(labels, arrow_label);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Alive => 0,
            Message::Report(_) => 1,
            Message::Resend => 2,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Report(Report { value, heard }) => {
                let heard = list_or_count(*heard, language);
                say!(language, "{heard}; proposes {value}", "{heard}；提议 {value}")
            }
            Message::Alive | Message::Resend => String::new(),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Report(report) => Some(report.value),
            Message::Alive | Message::Resend => None,
        }
    }

    fn timer_title(&self, _: RetryTimer) -> Phrase {
        labels::RESEND_TIMER
    }

    consensus_output_text!();

    fn goal(&self, scenario: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Decision).with_majority(scenario.processes).never_giving_up()
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Redundant => {
                say!(language, "it has enough of these messages", "这类消息它已收够")
            }
            Reason::AlreadyDecided(value) => reasons::describe_already_decided(*value, language),
        }
    }
}
