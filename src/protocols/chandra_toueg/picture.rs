//! The labels of Chandra-Toueg consensus in the diagram, and its grid of estimates and acks.

use super::messages::{Estimate, Input, Message, Timer};
use super::process::{Bug, ChandraTouegProcess, coordinator};
use crate::shared::picture::{decided, decision_label, proposal_label, proposed};
use crate::shared::rounds::{
    Decision, Rounds, coordinator_remark, proposal_remark, round_title, text_cell, value_cell,
};
use bivalent_engine::check::{Value, majority};
use bivalent_engine::run::{Epoch, Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, CellForm, EventLabel, GridCell, GridGroup, GridSymbol, GridView, say,
};
use std::collections::BTreeMap;

const ESTIMATE: u32 = 0;
const ACK: u32 = 1;

/// Returns the messages of a step, with a broadcast counted once.
fn distinct_messages(step: &Step<'_, ChandraTouegProcess>) -> Vec<Message> {
    let mut messages: Vec<Message> = step.messages().copied().collect();
    messages.dedup();
    messages
}

fn is_learned(step: &Step<'_, ChandraTouegProcess>) -> bool {
    matches!(step.trigger, Trigger::Message(_, Message::Decide(_)))
}

pub fn labels(step: &Step<'_, ChandraTouegProcess>, language: Language) -> Vec<EventLabel> {
    if matches!(step.trigger, Trigger::Timer(Timer::Retransmit) | Trigger::Restart)
        && step.outputs.is_empty()
    {
        return Vec::new();
    }
    let p = step.process;
    let is_suspicion = matches!(
        step.trigger,
        Trigger::Timer(Timer::Suspicion) | Trigger::Input(Input::Suspect(_))
    );
    let label = |(nth, message)| match message {
        Message::Proposal(_, value) => Some(proposal_label(value, language)),
        Message::Ack(round) => {
            Some(EventLabel::new(say!(language, "ack {round}", "采纳 {round}")).repeating())
        }
        Message::Nack(round) if nth == 0 && is_suspicion => {
            let q = coordinator(round, step.processes);
            let label = EventLabel::start(say!(language, "suspects {q}", "怀疑 {q}"));
            Some(label.with_milestone(say!(language, "{p} suspects {q}", "{p} 怀疑 {q}")))
        }
        Message::Nack(round) => {
            Some(EventLabel::new(say!(language, "nack {round}", "拒绝 {round}")).repeating())
        }
        Message::Estimate(..) | Message::Decide(_) | Message::Heartbeat(_) => None,
    };
    let start = proposed(step).map(|value| EventLabel::start(value.to_string()).with_mark(value.0));
    let sent = distinct_messages(step).into_iter().enumerate().filter_map(label);
    start.into_iter().chain(sent).chain(decision_label(step, is_learned(step), language)).collect()
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match message {
        Message::Estimate(round, estimate) => {
            ArrowLabel::new(estimate.value.to_string()).in_instance(round)
        }
        Message::Proposal(round, _) | Message::Ack(round) | Message::Nack(round) => {
            ArrowLabel::default().in_instance(round)
        }
        Message::Decide(_) => ArrowLabel::default(),
        Message::Heartbeat(_) => ArrowLabel::default().minor(),
    }
}

/// The messages that the coordinator of a round has received, and its proposal.
#[derive(Default)]
struct Collected {
    estimates: BTreeMap<ProcessId, Estimate>,
    proposal: Option<Value>,
    acks: ProcessSet,
}

/// Builds the grid step by step.
struct Builder<'a> {
    rounds: Rounds<'a>,
    collected: BTreeMap<u32, Collected>,
    /// The estimate of each process, where it is known. A coordinator does not send its own.
    estimates: BTreeMap<ProcessId, Estimate>,
    has_timestamps: bool,
    language: Language,
}

impl Builder<'_> {
    fn estimate(&mut self, round: u32, p: ProcessId, step: u32) {
        let language = self.language;
        let Some(&Estimate { timestamp, value }) = self.estimates.get(&p) else { return };
        let (note, about) = match timestamp {
            0 => (
                String::new(),
                say!(language, "{p}'s estimate is {value}", "{p} 的估计值是 {value}"),
            ),
            _ => (
                say!(language, "from {timestamp}", "第 {timestamp} 轮"),
                say!(
                    language,
                    "{p}'s estimate is {value}, adopted in round {timestamp}",
                    "{p} 的估计值是 {value}，在第 {timestamp} 轮采纳"
                ),
            ),
        };
        let cell = GridCell { note, ..value_cell(CellForm::Badge, value, about) };
        self.rounds.fill((round, ESTIMATE, p), step, cell);
    }

    fn adopt(&mut self, round: u32, p: ProcessId, step: u32) {
        let Some(value) = self.collected.get(&round).and_then(|it| it.proposal) else {
            self.estimates.remove(&p);
            return;
        };
        self.estimates
            .insert(p, Estimate { timestamp: round * u32::from(self.has_timestamps), value });
        let about = say!(self.language, "{p} adopts {value}", "{p} 采纳 {value}");
        self.rounds.fill((round, ACK, p), step, value_cell(CellForm::Tentative, value, about));
    }

    fn propose(&mut self, (round, value): (u32, Value), step: &Step<'_, ChandraTouegProcess>) {
        let (p, number) = (step.process, step.number);
        if self.collected.entry(round).or_default().proposal.replace(value) == Some(value) {
            return;
        }
        // In a retransmission, the coordinator has already adopted its proposal.
        let is_resent =
            matches!(step.trigger, Trigger::Timer(Timer::Retransmit) | Trigger::Restart);
        if !is_resent {
            self.estimate(round, p, number);
        }
        let collected = self.collected.entry(round).or_default();
        collected.acks.insert(p);
        let own = self.estimates.get(&p).filter(|_| !is_resent);
        collected.estimates.extend(own.map(|own| (p, *own)));
        let senders: ProcessSet = collected.estimates.keys().copied().chain([p]).collect();
        if senders.len() >= majority(step.processes) {
            self.rounds.outline((round, ESTIMATE), senders, number);
        }
        let newest = collected.estimates.iter().max_by_key(|(_, estimate)| **estimate);
        if let Some((&q, newest)) = newest.filter(|(_, it)| it.timestamp > 0 && it.value == value) {
            self.rounds.link((newest.timestamp, ACK, q), (round, ESTIMATE, q));
        }
        self.rounds.round(round).footer = vec![proposal_remark(value, self.language)];
        self.adopt(round, p, number);
    }

    fn add(&mut self, step: &Step<'_, ChandraTouegProcess>) {
        let (p, number, language) = (step.process, step.number, self.language);
        match step.received() {
            Some((from, &Message::Estimate(round, estimate))) => {
                self.collected.entry(round).or_default().estimates.insert(from, estimate);
            }
            Some((from, &Message::Ack(round))) => {
                _ = self.collected.entry(round).or_default().acks.insert(from)
            }
            _ if matches!(step.trigger, Trigger::Restart) => _ = self.estimates.remove(&p),
            _ => {}
        }
        if let Some(value) = proposed(step) {
            self.estimates.insert(p, Estimate { timestamp: 0, value });
            self.estimate(1, p, number);
            // A process that is alone sends nothing.
            if step.processes == 1 {
                self.propose((1, value), step);
            }
        }
        for message in distinct_messages(step) {
            match message {
                Message::Estimate(round, estimate) => {
                    self.estimates.insert(p, estimate);
                    self.estimate(round, p, number);
                }
                Message::Proposal(round, value) => self.propose((round, value), step),
                Message::Ack(round) => self.adopt(round, p, number),
                Message::Nack(round) => {
                    let about = say!(language, "{p} sends a nack", "{p} 回复拒绝");
                    let cell = text_cell(say!(language, "nack", "拒绝"), about);
                    self.rounds.fill((round, ACK, p), number, cell);
                }
                Message::Decide(_) | Message::Heartbeat(_) => {}
            }
        }
        if let Some(value) = decided(step).filter(|_| !is_learned(step)) {
            let needed = majority(step.processes);
            let is_own = |round: u32, it: &Collected| {
                coordinator(round, step.processes) == p && it.proposal == Some(value)
            };
            if let Some((&round, it)) =
                self.collected.iter().rfind(|(round, it)| is_own(**round, it))
            {
                let (place, voters) = ((round, ACK, p), it.acks);
                self.rounds.decide(Decision { place, step: number, value, voters, needed });
            }
        } else if let Some(change) = step.change.filter(|it| it.before.epoch != it.after.epoch)
            && let Some(Epoch::Round(round @ 1..)) = change.after.epoch
            && coordinator(round, step.processes) == p
        {
            self.estimate(round, p, number);
        }
    }
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, ChandraTouegProcess>>,
    all: &dyn GlobalState<ChandraTouegProcess>,
    language: Language,
) -> GridView {
    let n = all.processes();
    let heading = |round| GridGroup {
        title: round_title(round, language),
        subtitle: Some(coordinator_remark(coordinator(round, n), language)),
        columns: vec![say!(language, "estimate", "估计值"), say!(language, "ack", "采纳")],
        ..GridGroup::default()
    };
    let mut builder = Builder {
        rounds: Rounds::new(&say!(language, "Rounds", "轮次"), n, &heading),
        collected: BTreeMap::new(),
        estimates: BTreeMap::new(),
        has_timestamps: all.state_of(ProcessId(0)).process.config.bug != Bug::NoTimestamp,
        language,
    };
    steps().iter().for_each(|step| builder.add(step));
    let mut grid = builder.rounds.finish(language);
    grid.quorum_title = say!(language, "majority", "多数派");
    grid.key = vec![
        (GridSymbol::Cell(CellForm::Tentative), say!(language, "Adopts the proposal", "采纳提议")),
        (GridSymbol::Link, say!(language, "Estimate that is proposed", "被提议的估计值")),
    ];
    grid
}
