//! The labels of the DLS protocol in the diagram, and its grid of lists, locks and acks by phases.

use super::messages::{Message, Payload};
use super::process::{Bug, DlsProcess, ROUNDS_PER_PHASE, coordinator, phase_of_round};
use crate::shared::consensus::max_faults;
use crate::shared::picture::{decision_label, proposal_label, proposed};
use crate::shared::rounds::{
    Decision, Rounds, coordinator_remark, proposal_remark, text_cell, value_cell,
};
use bivalent_engine::check::{ConsensusEvent, Value};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, join_or_dash};
use bivalent_wire::{
    ArrowLabel, CellForm, EventLabel, GridCell, GridGroup, GridRemark, GridSymbol, GridView, say,
};
use std::collections::{BTreeMap, BTreeSet};

const LIST: u32 = 0;
const LOCK: u32 = 1;
const ACK: u32 = 2;

/// Returns the first message of a round that the process sent in a step, with its phase.
fn sent<'a>(step: &Step<'a, DlsProcess>) -> Option<(u32, &'a Payload)> {
    step.messages().find_map(|message| match message {
        Message::Round(round, payload, _) => Some((phase_of_round(*round), payload)),
        Message::Decided(_) => None,
    })
}

fn format_list(values: &BTreeSet<Value>) -> String {
    join_or_dash(values.iter().map(Value::to_string), " ")
}

pub fn labels(step: &Step<'_, DlsProcess>, language: Language) -> Vec<EventLabel> {
    let start = proposed(step).map(|value| EventLabel::start(value.to_string()).with_mark(value.0));
    let lock = step.outputs.iter().find_map(|event| match event {
        ConsensusEvent::Voted { value, .. } => Some(
            EventLabel::new(say!(language, "locks {value}", "锁定 {value}")).with_mark(value.0),
        ),
        _ => None,
    });
    let request = match (sent(step), &step.trigger) {
        (Some((_, Payload::Lock(value))), _) => Some(proposal_label(*value, language)),
        (_, Trigger::Message(_, Message::Round(_, payload, _)))
            if step.is_ignored && !matches!(payload, Payload::Locks(_)) =>
        {
            Some(EventLabel::new(say!(language, "ignored", "忽略")).repeating())
        }
        _ => None,
    };
    let is_learned = matches!(step.trigger, Trigger::Message(_, Message::Decided(_)));
    let decision = decision_label(step, is_learned, language);
    [start, lock, request, decision].into_iter().flatten().collect()
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match message {
        Message::Round(round, Payload::Acceptable(values), _) => {
            ArrowLabel::new(format_list(values)).in_instance(round)
        }
        Message::Round(round, Payload::Locks(_), _) => {
            ArrowLabel::default().in_instance(round).minor()
        }
        Message::Round(round, ..) => ArrowLabel::default().in_instance(round),
        Message::Decided(_) => ArrowLabel::default(),
    }
}

fn ack_cell(p: ProcessId, value: Value, language: Language) -> GridCell {
    let about = say!(language, "{p} acknowledges its lock on {value}", "{p} 确认已锁定 {value}");
    value_cell(CellForm::Tentative, value, about)
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, DlsProcess>>,
    all: &dyn GlobalState<DlsProcess>,
    language: Language,
) -> GridView {
    let n = all.processes();
    let leader = |phase: u32| coordinator(phase * ROUNDS_PER_PHASE, n);
    let heading = |phase| GridGroup {
        title: say!(language, "Phase {phase}", "第 {phase} 阶段"),
        subtitle: Some(coordinator_remark(leader(phase), language)),
        columns: vec![
            say!(language, "accepts", "可接受"),
            say!(language, "lock", "锁定"),
            say!(language, "ack", "确认"),
        ],
        ..GridGroup::default()
    };
    let mut rounds = Rounds::new(&say!(language, "Phases", "阶段"), n, &heading);
    let obeys_locks = all.state_of(ProcessId(0)).process.config.bug != Bug::IgnoresLocks;
    // The latest lock of each process, with its phase.
    let mut locks = BTreeMap::new();
    for step in steps() {
        let (p, number) = (step.process, step.number);
        for event in &step.outputs {
            match **event {
                ConsensusEvent::Proposed(_) => {
                    locks.remove(&p);
                    rounds.round(1);
                }
                ConsensusEvent::Voted { ballot, value } => {
                    locks.insert(p, (ballot.round, value));
                    let about = say!(language, "{p} locks {value}", "{p} 锁定 {value}");
                    let cell = value_cell(CellForm::Badge, value, about);
                    rounds.fill((ballot.round, LOCK, p), number, cell);
                }
                ConsensusEvent::Decided { value, ballot, voters } if ballot.round > 0 => {
                    let place = (ballot.round, ACK, p);
                    // The coordinator counts its own lock without sending an ack.
                    if voters.contains(p) {
                        rounds.fill(place, number, ack_cell(p, value, language));
                    }
                    let needed = max_faults(n) + 1;
                    rounds.decide(Decision { place, step: number, value, voters, needed });
                }
                ConsensusEvent::Decided { .. } => {}
            }
        }
        match (sent(&step), locks.get(&p)) {
            (Some((phase, Payload::Acceptable(values))), lock) => {
                let text = format_list(values);
                let about = say!(language, "Acceptable to {p}: {text}", "{p} 可接受的值：{text}");
                let count = values.len();
                let short = (count > 2).then(|| say!(language, "{count} values", "{count} 个"));
                rounds.fill((phase, LIST, p), number, GridCell { short, ..text_cell(text, about) });
                if let Some(&(since, _)) =
                    lock.filter(|(_, value)| obeys_locks && values.iter().eq([value]))
                {
                    rounds.link((since, LOCK, p), (phase, LIST, p));
                }
            }
            (Some((phase, Payload::Lock(value))), _) => {
                rounds.round(phase).footer = vec![proposal_remark(*value, language)];
            }
            (Some((phase, Payload::Ack)), Some(&(since, value))) if since == phase => {
                rounds.fill((phase, ACK, p), number, ack_cell(p, value, language));
            }
            _ => {}
        }
    }
    let mut grid = rounds.finish(language);
    let earlier = grid.groups.len().saturating_sub(1);
    for group in grid.groups[..earlier].iter_mut().filter(|group| group.footer.is_empty()) {
        if group.cells.iter().all(|cell| cell.column == LIST) {
            group.footer.push(GridRemark::new(say!(language, "no proposal", "没有提议"), None));
        }
    }
    grid.quorum_title = say!(language, "t + 1 acks", "t + 1 个确认");
    grid.key = vec![
        (GridSymbol::Cell(CellForm::Badge), say!(language, "Lock", "锁定")),
        (GridSymbol::Link, say!(language, "A lock admits only its value", "锁定后只接受该值")),
    ];
    grid
}
