//! The labels of Ben-Or's protocol in the diagram, and its grid of reports and votes by rounds.

use super::messages::{Message, Phase, RoundPhase};
use super::process::BenOrProcess;
use crate::shared::consensus::max_faults;
use crate::shared::picture::{decided, decision_label, proposed};
use crate::shared::rounds::{Decision, Rounds, round_title, text_cell, value_cell};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, CellForm, EventLabel, GridCell, GridGroup, GridRemark, GridSymbol, GridView, say,
};
use std::collections::BTreeMap;

const REPORT: u32 = 0;
const VOTE: u32 = 1;

/// Returns the reports and votes that the process sent in a step, each once.
fn announced(step: &Step<'_, BenOrProcess>) -> Vec<(RoundPhase, Option<Value>)> {
    let own = step.messages().filter_map(|message| match *message {
        Message::ReportOrVote(stage, value) => Some((stage, value)),
        _ => None,
    });
    let mut own: Vec<_> = own.collect();
    own.dedup();
    // A process that is alone sends nothing.
    let alone = proposed(step).filter(|_| step.processes == 1);
    let phases = [Phase::Report, Phase::Vote].map(|phase| RoundPhase { round: 1, phase });
    own.extend(alone.into_iter().flat_map(|value| phases.map(|stage| (stage, Some(value)))));
    own
}

fn is_learned(step: &Step<'_, BenOrProcess>) -> bool {
    matches!(step.trigger, Trigger::Message(_, Message::Decided(_)))
}

pub fn labels(step: &Step<'_, BenOrProcess>, language: Language) -> Vec<EventLabel> {
    if matches!(step.trigger, Trigger::Message(_, Message::Resend(_))) {
        return Vec::new();
    }
    let label = |(nth, (stage, value)): (usize, (RoundPhase, Option<Value>))| {
        let name = value.map_or_else(|| "?".to_owned(), |value| value.to_string());
        let label = match (stage.phase, &step.trigger) {
            (Phase::Vote, _) => EventLabel::new(say!(language, "vote {name}", "投 {name}")),
            (_, Trigger::Choice(_)) if nth == 0 => {
                EventLabel::start(say!(language, "coin {name}", "硬币 {name}"))
            }
            _ => EventLabel::start(name),
        };
        label.with_mark(value.map(|value| value.0))
    };
    let decision = decision_label(step, is_learned(step), language);
    announced(step).into_iter().enumerate().map(label).chain(decision).collect()
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    match message {
        Message::ReportOrVote(stage, _) => ArrowLabel::default().in_instance(stage.round),
        Message::Decided(_) | Message::CatchUp(..) => ArrowLabel::default(),
        Message::Resend(_) => ArrowLabel::new(say!(language, "retry", "重试")).minor(),
    }
}

fn cell(
    p: ProcessId,
    phase: Phase,
    value: Option<Value>,
    is_flipped: bool,
    language: Language,
) -> GridCell {
    let Some(value) = value else {
        let about = say!(language, "{p} votes for no value", "{p} 不投给任何值");
        return text_cell("?".to_owned(), about);
    };
    let (form, about) = match phase {
        Phase::Vote => {
            (CellForm::Tentative, say!(language, "{p} votes for {value}", "{p} 投给 {value}"))
        }
        Phase::Report if is_flipped => (
            CellForm::Ringed,
            say!(language, "{p} flips a coin and reports {value}", "{p} 抛硬币，报告 {value}"),
        ),
        Phase::Report => {
            (CellForm::Badge, say!(language, "{p} reports {value}", "{p} 报告 {value}"))
        }
    };
    value_cell(form, value, about)
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, BenOrProcess>>,
    all: &dyn GlobalState<BenOrProcess>,
    language: Language,
) -> GridView {
    let n = all.processes();
    let heading = |round| GridGroup {
        title: round_title(round, language),
        columns: vec![say!(language, "report", "报告"), say!(language, "vote", "投票")],
        ..GridGroup::default()
    };
    let mut rounds = Rounds::new(&say!(language, "Rounds", "轮次"), n, &heading);
    // The senders of each value that a process has received in a phase, itself included.
    let mut heard: BTreeMap<(ProcessId, RoundPhase, Option<Value>), ProcessSet> = BTreeMap::new();
    let mut latest = BTreeMap::new();
    for step in steps() {
        let (p, number) = (step.process, step.number);
        if let Some((from, &Message::ReportOrVote(stage, value))) = step.received() {
            heard.entry((p, stage, value)).or_default().insert(from);
        }
        for (nth, (stage, value)) in announced(&step).into_iter().enumerate() {
            let RoundPhase { round, phase } = stage;
            heard.entry((p, stage, value)).or_default().insert(p);
            latest.insert(p, round);
            let is_flipped = nth == 0 && matches!(step.trigger, Trigger::Choice(_));
            let has_skipped =
                nth == 0 && matches!(step.trigger, Trigger::Message(_, Message::CatchUp(..)));
            let place = (round, if phase == Phase::Vote { VOTE } else { REPORT }, p);
            if !rounds.fill(place, number, cell(p, phase, value, is_flipped, language))
                || value.is_none()
            {
                continue;
            }
            let senders = |round, phase| {
                heard.get(&(p, RoundPhase { round, phase }, value)).copied().unwrap_or_default()
            };
            if phase == Phase::Vote {
                let reporters = senders(round, Phase::Report);
                if 2 * reporters.len() > n && rounds.outline((round, REPORT), reporters, number) {
                    let source =
                        if reporters.contains(p) { Some(p) } else { reporters.iter().next() };
                    rounds.link((round, REPORT, source.unwrap_or(p)), place);
                }
            } else if !is_flipped && !has_skipped {
                let voters = senders(round - 1, Phase::Vote);
                if let Some(voter) = voters.iter().min_by_key(|q| q.0.abs_diff(p.0)) {
                    rounds.link((round - 1, VOTE, voter), place);
                }
            }
        }
        if let Some((value, &round)) =
            decided(&step).filter(|_| !is_learned(&step)).zip(latest.get(&p))
        {
            let stage = RoundPhase { round, phase: Phase::Vote };
            let voters = heard.get(&(p, stage, Some(value))).copied().unwrap_or_default();
            let needed = max_faults(n) + 1;
            let place = (round, VOTE, p);
            rounds.decide(Decision { place, step: number, value, voters, needed });
        }
    }
    let mut grid = rounds.finish(language);
    for group in grid.groups.iter_mut().filter(|group| group.footer.is_empty()) {
        group.footer.extend(tally(group, language));
    }
    grid.quorum_title = say!(language, "quorum", "法定人数");
    grid.key = vec![
        (GridSymbol::Cell(CellForm::Ringed), say!(language, "Coin flip", "抛硬币")),
        (GridSymbol::Cell(CellForm::Plain), say!(language, "Votes for no value", "不投给任何值")),
        (GridSymbol::Link, say!(language, "Forces the value", "决定了取值")),
    ];
    grid
}

/// Counts the votes of a round in which no process has decided.
fn tally(group: &GridGroup, language: Language) -> Option<GridRemark> {
    let votes = || group.cells.iter().filter(|cell| cell.column == VOTE);
    votes().next()?;
    let mark = votes().find_map(|cell| cell.mark);
    let text = match (mark, votes().filter(|cell| cell.mark == mark).count()) {
        (None, _) => say!(language, "no majority seen", "没有看到多数"),
        (_, 1) => say!(language, "1 vote for", "1 票投给"),
        (_, count) => say!(language, "{count} votes for", "{count} 票投给"),
    };
    Some(GridRemark::new(text, mark))
}
