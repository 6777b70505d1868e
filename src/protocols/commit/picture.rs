//! The labels and in-doubt bars of two-phase commit in the diagram, and its grid of votes.

use super::causes::decides;
use super::messages::{AbortCause, CommitOutput, Message, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use super::properties::logged_outcome;
use crate::shared::rounds::{Rounds, text_cell, value_cell};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, BarTone, CellForm, EventLabel, GridCell, GridGroup, GridRemark, GridSymbol,
    GridView, LabelTone, say,
};

const VOTE: u32 = 0;
const COUNTED: u32 = 1;
const LOG: u32 = 2;

fn vote_text(outcome: Outcome, language: Language) -> String {
    match outcome {
        Outcome::Commit => say!(language, "yes", "赞成"),
        Outcome::Abort => say!(language, "no", "反对"),
    }
}

fn outcome_text(outcome: Outcome, language: Language) -> String {
    match outcome {
        Outcome::Commit => say!(language, "commit", "提交"),
        Outcome::Abort => say!(language, "abort", "中止"),
    }
}

pub fn labels(step: &Step<'_, CommitProcess>, language: Language) -> Vec<EventLabel> {
    let p = step.process;
    let in_doubt =
        |label: EventLabel| label.opening(BarTone::Waiting, say!(language, "in doubt", "不确定"));
    let asks = step.messages().any(|message| *message == Message::DecisionRequest);
    let mut labels = Vec::new();
    match step.trigger {
        Trigger::Timer(_) if !step.is_ignored => {
            labels.push(EventLabel::start(say!(language, "timeout", "超时")).repeating());
        }
        Trigger::Restart if asks => labels.push(in_doubt(EventLabel::default())),
        _ => {}
    }
    for output in &step.outputs {
        labels.push(match **output {
            CommitOutput::VotedYes if p == COORDINATOR => EventLabel::default(),
            CommitOutput::VotedYes => {
                let note = match step.has_persisted {
                    true => say!(language, "logged", "已写日志"),
                    false => say!(language, "not logged", "未写日志"),
                };
                in_doubt(EventLabel::new(vote_text(Outcome::Commit, language)).with_note(note))
            }
            CommitOutput::UnilateralAbort(AbortCause::VotedNo) => {
                EventLabel::new(vote_text(Outcome::Abort, language))
            }
            CommitOutput::Decided(record) if let Some(outcome) = logged_outcome(&record) => {
                let text = match outcome {
                    Outcome::Commit => say!(language, "commits", "提交"),
                    Outcome::Abort => say!(language, "aborts", "中止"),
                };
                let is_told = matches!(step.trigger, Trigger::Message(_, Message::Outcome(_)));
                EventLabel {
                    note: record.is_heuristic.then(|| say!(language, "by hand", "人工决定")),
                    milestone: (!is_told).then(|| decides(p, outcome, language)),
                    ..EventLabel::result(text).with_mark(outcome.to_value().0).closing()
                }
            }
            CommitOutput::Contradicted(_) => {
                EventLabel::fault(say!(language, "conflict", "冲突")).repeating()
            }
            CommitOutput::UnilateralAbort(_) | CommitOutput::Decided(_) => continue,
        });
    }
    // A vote that a crashed or decided coordinator never uses still shows where it went.
    if labels.is_empty() && matches!(step.received(), Some((_, Message::Yes | Message::No))) {
        labels.push(EventLabel::default());
    }
    labels
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    match *message {
        Message::Prepare => ArrowLabel::new(say!(language, "prepare", "准备")),
        Message::Yes => ArrowLabel::new(vote_text(Outcome::Commit, language)),
        Message::No => ArrowLabel::new(vote_text(Outcome::Abort, language)),
        Message::Outcome(outcome) => {
            ArrowLabel { is_value: true, ..ArrowLabel::new(outcome_text(outcome, language)) }
        }
        Message::Acknowledgement => ArrowLabel::default().minor(),
        Message::DecisionRequest => ArrowLabel::new(say!(language, "outcome?", "结果？")),
    }
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, CommitProcess>>,
    all: &dyn GlobalState<CommitProcess>,
    language: Language,
) -> GridView {
    let heading = |_| GridGroup {
        columns: vec![
            say!(language, "vote", "投票"),
            say!(language, "at {COORDINATOR}", "{COORDINATOR} 收到"),
            say!(language, "log", "日志"),
        ],
        ..GridGroup::default()
    };
    let mut table = Rounds::new(&say!(language, "Votes", "投票"), all.processes(), &heading);
    let vote = |outcome: Outcome| GridCell {
        text: vote_text(outcome, language),
        ..value_cell(CellForm::Tentative, outcome.to_value(), String::new())
    };
    let (mut counted, mut unanimous) = (ProcessSet::default(), None);
    for step in steps() {
        let (p, number) = (step.process, step.number);
        let own = step.outputs.iter().find_map(|output| match output {
            CommitOutput::VotedYes => Some(Outcome::Commit),
            CommitOutput::UnilateralAbort(AbortCause::VotedNo) => Some(Outcome::Abort),
            _ => None,
        });
        let received = match step.received() {
            Some((from, Message::Yes)) => Some((from, Outcome::Commit)),
            Some((from, Message::No)) => Some((from, Outcome::Abort)),
            _ => own.filter(|_| p == COORDINATOR).map(|own| (p, own)),
        };
        let sent_no = step.messages().any(|message| *message == Message::No);
        if let Some(own) = own.or(sent_no.then_some(Outcome::Abort)) {
            table.fill((0, VOTE, p), number, vote(own));
        }
        if let Some((from, outcome)) = received {
            table.fill((0, COUNTED, from), number, vote(outcome));
            if outcome == Outcome::Commit
                && counted.insert(from)
                && counted.len() == all.processes()
            {
                unanimous = Some(number);
            }
        }
    }
    if let Some(step) = unanimous {
        table.outline((0, COUNTED), counted, step);
    }

    let group = table.round(0);
    let mut logged = Vec::new();
    for p in all.ids() {
        let cell = match all.state_of(p).stable.stage {
            TransactionState::Working => continue,
            TransactionState::Prepared => {
                text_cell(say!(language, "prepared", "已准备"), String::new())
            }
            TransactionState::Decided(outcome) => {
                logged.push(outcome);
                let text = outcome_text(outcome, language);
                GridCell { text, ..value_cell(CellForm::Final, outcome.to_value(), String::new()) }
            }
        };
        group.cells.push(GridCell { process: p.0, column: LOG, ..cell });
    }
    let is_conflict = logged.iter().any(|outcome| *outcome != logged[0]);
    for cell in &mut group.cells {
        cell.is_conflict = is_conflict && cell.form == CellForm::Final;
    }

    let (have, need) = (counted.len(), all.processes());
    let (text, tone) = match logged.first() {
        _ if is_conflict => (say!(language, "The outcomes differ", "结果不一致"), LabelTone::Fault),
        Some(Outcome::Commit) => (say!(language, "Committed", "已提交"), LabelTone::Final),
        Some(Outcome::Abort) => (say!(language, "Aborted", "已中止"), LabelTone::Final),
        None => (
            say!(language, "{have} of {need} yes votes", "已有 {have} 张赞成票，需要 {need} 张"),
            LabelTone::Plain,
        ),
    };
    group.footer.push(GridRemark::new(text, None).with_tone(tone));
    let mut grid = table.finish(language);
    grid.quorum_title = say!(language, "all yes", "全体赞成");
    grid.key = vec![
        (GridSymbol::Cell(CellForm::Tentative), say!(language, "Vote", "投票")),
        (GridSymbol::Cell(CellForm::Final), say!(language, "Logged outcome", "已写入日志的结果")),
    ];
    grid
}
