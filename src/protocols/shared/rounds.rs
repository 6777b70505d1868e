//! The grid of a consensus protocol that runs in rounds: a group of columns per round.

use super::picture::describe_decision;
use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{
    CellForm, GridCell, GridGroup, GridLink, GridQuorum, GridRemark, GridView, LabelTone, say,
};

/// The place of a cell: (round, column, process).
pub type Place = (u32, u32, ProcessId);

/// A decision that a process made by counting the cells of one column.
pub struct Decision {
    /// The round and the column of the cells that were counted, and the process that decided.
    pub place: Place,
    pub step: u32,
    pub value: Value,
    /// The processes that supported the value.
    pub voters: ProcessSet,
    /// The size of a quorum in the correct protocol.
    pub needed: u32,
}

/// A grid under construction.
pub struct Rounds<'a> {
    grid: GridView,
    /// Creates the empty group of a round.
    heading: &'a dyn Fn(u32) -> GridGroup,
    decisions: Vec<Decision>,
}

/// Creates a cell that shows a value.
pub fn value_cell(form: CellForm, value: Value, about: String) -> GridCell {
    GridCell { form, mark: Some(value.0), about, ..GridCell::default() }
}

pub fn text_cell(text: String, about: String) -> GridCell {
    GridCell { text, about, ..GridCell::default() }
}

pub fn round_title(round: u32, language: Language) -> String {
    say!(language, "Round {round}", "第 {round} 轮")
}

pub fn coordinator_remark(p: ProcessId, language: Language) -> GridRemark {
    GridRemark::new(say!(language, "coordinator {p}", "协调者 {p}"), None)
}

pub fn proposal_remark(value: Value, language: Language) -> GridRemark {
    GridRemark::new(say!(language, "proposes", "提议"), Some(value.0))
}

impl<'a> Rounds<'a> {
    pub fn new(title: &str, processes: u32, heading: &'a dyn Fn(u32) -> GridGroup) -> Self {
        Self { grid: GridView::new(title, 0..processes), heading, decisions: Vec::new() }
    }

    pub fn round(&mut self, round: u32) -> &mut GridGroup {
        self.grid.group(round, || (self.heading)(round))
    }

    /// Fills a cell, and returns true, unless it is filled already: a retransmission adds nothing.
    /// After a loss of storage, a process may send another value, which then replaces the first.
    pub fn fill(&mut self, (round, column, p): Place, step: u32, cell: GridCell) -> bool {
        let cells = &mut self.round(round).cells;
        let old = cells.iter().rfind(|it| (it.column, it.process) == (column, p.0));
        let is_new = old.is_none_or(|old| cell.mark.is_some() && old.mark != cell.mark);
        if is_new {
            cells.push(GridCell { process: p.0, column, step: Some(step), ..cell });
        }
        is_new
    }

    /// Outlines a quorum that settles nothing yet. Returns false if the column has one already.
    pub fn outline(&mut self, (round, column): (u32, u32), members: ProcessSet, step: u32) -> bool {
        let quorums = &mut self.round(round).quorums;
        let is_first = quorums.iter().all(|it| it.column != column);
        if is_first {
            let members = members.iter().map(|p| p.0).collect();
            quorums.push(GridQuorum { column, members, step, ..GridQuorum::default() });
        }
        is_first
    }

    /// Draws an arrow from the cell that determines the value of another.
    pub fn link(&mut self, from: Place, to: Place) {
        let [from, to] = [from, to].map(|(round, column, p)| (round, column, p.0));
        self.grid.links.push(GridLink { from, to, tone: LabelTone::Start });
    }

    /// Records a decision, if it is the first of its value in its round.
    pub fn decide(&mut self, decision: Decision) {
        let is_same = |it: &Decision| (it.place.0, it.value) == (decision.place.0, decision.value);
        if !self.decisions.iter().any(is_same) {
            self.decisions.push(decision);
        }
    }

    /// Adds the decisions to the grid. One that lacks a quorum is named, but fills no cell.
    pub fn finish(mut self, language: Language) -> GridView {
        let decisions = std::mem::take(&mut self.decisions);
        let is_conflict = decisions.iter().any(|it| it.value != decisions[0].value);
        for Decision { place: (round, column, p), step, value, voters, needed } in decisions {
            let outcome = describe_decision(p, value, language);
            let count = voters.len();
            let tone = match is_conflict {
                true => LabelTone::Fault,
                false if count >= needed => LabelTone::Final,
                false => LabelTone::Start,
            };
            let group = self.round(round);
            group.footer.push(GridRemark::new(outcome.clone(), None).with_tone(tone));
            if count < needed {
                continue;
            }
            let is_counted = |it: &&mut GridCell| {
                (it.column, it.mark) == (column, Some(value.0))
                    && voters.contains(ProcessId(it.process))
            };
            group.cells.iter_mut().filter(is_counted).for_each(|it| it.form = CellForm::Final);
            group.quorums.push(GridQuorum {
                column,
                members: voters.iter().map(|p| p.0).collect(),
                step,
                mark: Some(value.0),
                about: say!(
                    language,
                    "A quorum supports {value}: {outcome}",
                    "支持 {value} 的进程达到法定人数：{outcome}"
                ),
                outcome: Some(outcome),
                is_conflict,
            });
        }
        self.grid
    }
}
