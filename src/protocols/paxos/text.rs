//! The display text of Paxos's processes, messages and outputs.

use super::messages::{Disk, Input, Message, Reason, Timer, Vote};
use super::process::PaxosProcess;
use super::settings::{PROPOSALS, PROPOSERS, VALUES};
use super::{
    Paxos, causes, explanation, moments, outcome, outlook, picture, rules, state, termination,
    values,
};
use crate::shared::picture::picture_hooks;
use bivalent_engine::check::{Consensus, ConsensusEvent, Value};
use bivalent_engine::run::{
    Cause, Explanation, Goal, GoalText, LazyTrace, Moment, ProcessSummary, ProtocolText, Purpose,
    Scenario, StateEntry, Step, Transition,
};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{MessageLabel, SummaryView};
use bivalent_wire::{phrase, say};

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

    picture_hooks!(labels_in_run, arrow_label, grid);

    fn rules(&self, step: &Step<'_, PaxosProcess>, _: &PaxosProcess) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, PaxosProcess>) -> Explanation {
        Explanation::because(explanation::of_step(transition))
    }

    fn has_moments(&self) -> bool {
        true
    }

    fn moments<'a>(
        &self,
        transition: &Transition<'_, PaxosProcess>,
        earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
    ) -> Vec<Moment> {
        moments::of_step(transition, earlier)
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
            Message::Promise(ballot, Some(Vote { ballot: of, value })) => say!(
                language,
                "{ballot}, voted {value} in {of}",
                "{ballot}，在第 {of} 轮投给过 {value}"
            ),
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

    fn describe_output(&self, event: &ConsensusEvent, language: Language) -> Option<String> {
        Some(match event {
            ConsensusEvent::Proposed(value) => say!(language, "wants {value}", "想提议 {value}"),
            ConsensusEvent::Voted { ballot, value } => say!(
                language,
                "votes for {value} in ballot {ballot}",
                "在第 {ballot} 轮投票给 {value}"
            ),
            ConsensusEvent::Decided { .. } => event.describe(language),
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

    fn is_lack_of_value(&self, reason: &Reason) -> bool {
        matches!(reason, Reason::NothingToPropose)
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
            Reason::AlreadyDecided(value) => say!(
                language,
                "it already knows that {value} is chosen",
                "它已经知道选定的是 {value}"
            ),
            Reason::NothingToPropose => {
                say!(language, "there is nothing to propose", "没有可提议的值")
            }
            Reason::NotDistinguished => {
                say!(language, "it is not the distinguished proposer", "它不是主提案者")
            }
        }
    }

    fn find_cause(&self, trace: LazyTrace<'_, PaxosProcess>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
        causes::NEED_RESTARTS
    }
}
