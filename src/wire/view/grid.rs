//! A grid with a row per process and a group of columns per ballot, round or slot.

use crate::{LabelTone, ProcessStatus, Proposal, RoleView};
use serde::{Deserialize, Serialize};

/// The data of a grid.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridView {
    /// The name of the grid and of its tab, such as `Ballots`.
    pub title: String,
    /// The heading above the names of the processes.
    pub corner: String,
    pub rows: Vec<GridRow>,
    /// The groups from left to right. If they do not all fit, the first ones are folded.
    pub groups: Vec<GridGroup>,
    pub links: Vec<GridLink>,
    /// The word on the outline of each quorum, such as `majority`.
    #[serde(default)]
    pub quorum_title: String,
    /// The symbols in use, with their meanings.
    pub key: Vec<(GridSymbol, String)>,
    /// A sentence that stands in for the groups while there are none.
    pub placeholder: String,
    /// The `id` of the group that a chapter is about, which is folded last.
    #[serde(default)]
    pub pinned: Option<u32>,
}

/// The row of a process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridRow {
    pub process: u32,
    pub name: String,
    /// The role, if it is shown beside the name.
    pub role: Option<RoleView>,
    pub status: ProcessStatus,
    pub byzantine: bool,
    pub leads: bool,
    /// Further facts, for tooltips and screen readers.
    pub about: Vec<String>,
    /// Symbols at the row's cells, each with the `id` of its group.
    pub markers: Vec<(GridSymbol, u32)>,
}

/// The columns of one ballot, round or slot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridGroup {
    /// The number by which links and markers refer to the group.
    pub id: u32,
    /// The ballot as the labels of its messages name it, if chapters can be about it.
    #[serde(default)]
    pub attempt: Option<String>,
    pub title: String,
    pub subtitle: Option<GridRemark>,
    /// The headings of the columns. A group with one column may leave it empty.
    pub columns: Vec<String>,
    /// The cells that are not empty. Of several at one place, the last counts.
    pub cells: Vec<GridCell>,
    pub quorums: Vec<GridQuorum>,
    /// The lines below the cells.
    pub footer: Vec<GridRemark>,
}

/// A short line of text, optionally followed by a value's badge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridRemark {
    pub text: String,
    pub mark: Option<u32>,
    /// `start` highlights the text. `final` and `fault` put it on a filled label.
    pub tone: LabelTone,
}

impl GridRemark {
    pub fn new(text: String, mark: Option<u32>) -> Self {
        Self { text, mark, tone: LabelTone::Plain }
    }

    pub fn with_tone(self, tone: LabelTone) -> Self {
        Self { tone, ..self }
    }
}

/// The content of one column of a group at one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridCell {
    pub process: u32,
    /// The index of the column in its group.
    pub column: u32,
    /// The step that filled the cell, if it is known.
    pub step: Option<u32>,
    pub form: CellForm,
    /// The main text. If it is empty, the name of the value is shown. It replaces a badge if it fits.
    pub text: String,
    /// The text to show if the main one does not fit.
    pub short: Option<String>,
    /// A second line.
    pub note: String,
    /// The second line to show if `note` does not fit.
    #[serde(default)]
    pub short_note: Option<String>,
    /// The value that determines the cell's colour.
    pub mark: Option<u32>,
    /// The term that determines the cell's colour, in place of a value.
    pub term: Option<u32>,
    /// True if the cell contradicts another one.
    pub is_conflict: bool,
    /// True if the cell is a reply that its receiver has not counted. Its symbol is faint, and
    /// it has no background.
    #[serde(default)]
    pub is_faint: bool,
    /// A description, for tooltips and screen readers.
    pub about: String,
    /// The move that a click on the cell makes in a challenge.
    #[serde(default)]
    pub click: Option<Box<Proposal>>,
}

/// The appearance of a cell.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CellForm {
    /// Text without colour.
    #[default]
    Plain,
    Check,
    /// The badge of the value.
    Badge,
    /// The badge of the value in a ring.
    Ringed,
    /// A dashed outline in the value's colour.
    Tentative,
    /// Filled with the value's colour.
    Final,
}

/// The cells of one column that form a quorum.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridQuorum {
    pub column: u32,
    pub members: Vec<u32>,
    /// The step that completed the quorum.
    pub step: u32,
    /// The value that the quorum supports.
    pub mark: Option<u32>,
    /// The outcome of the quorum, such as `Y is chosen`; null if it is not final.
    pub outcome: Option<String>,
    /// A sentence about a final quorum: `A majority voted for Y in ballot 8: Y is chosen`.
    pub about: String,
    /// True if the outcome contradicts that of another quorum.
    pub is_conflict: bool,
}

/// An arrow from one cell to a later one that depends on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GridLink {
    /// The earlier cell: (`id` of its group, column, process).
    pub from: (u32, u32, u32),
    pub to: (u32, u32, u32),
    /// `start` if the arrow determines a value, and `fault` if it does so wrongly.
    pub tone: LabelTone,
}

/// A symbol of a grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum GridSymbol {
    Cell(CellForm),
    Link,
    Conflict,
    /// A number in a cell.
    Number,
    /// A word of the grid, with which the entry's text begins.
    Word,
    /// A bar after a cell.
    Bar,
    /// A triangle below a cell.
    Triangle,
    /// A dot below a cell.
    Dot,
}

impl GridView {
    /// Creates a grid with a row for each of `processes`. The session fills in the rows.
    pub fn new(title: &str, processes: impl IntoIterator<Item = u32>) -> Self {
        let rows = processes.into_iter().map(|process| GridRow { process, ..GridRow::default() });
        Self { title: title.to_owned(), rows: rows.collect(), ..Self::default() }
    }

    /// Removes the oldest groups until at most `cells` cells remain. The last group and those with
    /// an outcome stay.
    pub fn keep_latest(&mut self, cells: usize) {
        let last = self.groups.last().map(|group| group.id);
        let mut total: usize = self.groups.iter().map(|group| group.cells.len()).sum();
        self.groups.retain(|group| {
            let has_outcome = group.quorums.iter().any(|quorum| quorum.outcome.is_some());
            let stays = total <= cells || has_outcome || Some(group.id) == last;
            total -= if stays { 0 } else { group.cells.len() };
            stays
        });
        let has = |id: u32| self.groups.iter().any(|group| group.id == id);
        self.links.retain(|link| has(link.from.0) && has(link.to.0));
    }

    /// Returns the group with this `id`, adding it in the order of IDs if it is new.
    pub fn group(&mut self, id: u32, new: impl FnOnce() -> GridGroup) -> &mut GridGroup {
        let index = self.groups.partition_point(|group| group.id < id);
        if self.groups.get(index).is_none_or(|group| group.id != id) {
            self.groups.insert(index, GridGroup { id, ..new() });
        }
        &mut self.groups[index]
    }
}
