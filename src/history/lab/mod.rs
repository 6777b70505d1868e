//! The history editor: a history of operations that the user draws or imports from a file, with the
//! checkers' verdicts on it.
//!
//! ```text
//! link       = "#v1/history?ops=" operation *( ";" operation ) [ "&initial=" [ value ] *( "," [ value ] ) ]
//!              [ "&order=" indices ] [ "&objects=" name *( "," name ) ] [ "&clients=" name *( "," name ) ] [ "&times=none" ]
//!              [ "&excerpt=" count [ ".violated" ] ]
//! operation  = client "." [ "f" ] action "." start "-" [ end ]
//! action     = ( "w" / "r" / "a" / "p" / "e" / "d" ) [ value ] / ( "c" / "x" ) value "-" value / "l" / "u"  [ "_" object ]
//! edit       = [ "~" ] ( "add." operation / "set." index "." operation / "remove." index / "share." object /
//!                        "order." indices / "initial." text )
//! indices    = index *( "-" index )
//! ```
//!
//! `1.w5.10-25` means that client 1 wrote 5 between times 10 and 25. Without an end the outcome is
//! unknown, and with `f` a write or an append failed. `initial` lists the registers' initial values (default: 0), and its last one is for all
//! further registers. An edit prefixed with `~` joins the previous undo group, so that one undo reverts a whole drag.

mod check;
mod clients;
mod drawing;
mod edit;
mod excerpt;
mod gallery;
mod import;
mod link;
#[cfg(test)]
mod tests;
mod view;

pub use crate::{RecordedHistory, is_history};
pub use clients::FileClient;
pub use excerpt::ONLY_EXCERPT;
pub use gallery::gallery;
pub use link::link_of;

use crate::{HistoryError, read};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::FragmentError;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{ConsistencyVerdictView, HistoryValue, ObjectType, OperationView};
use excerpt::Excerpt;
use import::ImportedHistory;

/// The name that identifies the history editor in URLs, as in `#v1/history`.
pub const NAME: &str = "history";

const MAX_OPERATIONS: usize = 60;
/// The default initial value of registers.
const DEFAULT_INITIAL: HistoryValue = HistoryValue::Number(0);

/// An editable history with its undo and redo stacks.
#[derive(Clone, Debug, Default)]
pub struct HistoryEditor {
    current: DrawnHistory,
    undo_stack: Vec<DrawnHistory>,
    redo_stack: Vec<DrawnHistory>,
    /// The error that caused part of a malformed URL to be ignored, if any.
    salvage_error: Option<HistoryEditorError>,
    /// The imported file. It stays after an edit, because undo returns to it.
    imported: Option<ImportedHistory>,
    /// True if the imported text has `add`, which was taken for an enqueue.
    assumes_queue: bool,
    /// True if the user has set the initial values of the imported file.
    has_given_initial: bool,
    /// The presentation of the history in an article.
    figure: Figure,
}

#[derive(Clone, Debug, PartialEq)]
struct DrawnHistory {
    /// The name of the built-in history, if this is one.
    name: Option<String>,
    operations: Vec<OperationView>,
    /// The initial value of each register. It is never empty, and its last value is for all further
    /// registers.
    initial: Vec<HistoryValue>,
    /// The order that the user proposes, as operation indices.
    order: Vec<u32>,
    /// The names of the objects, in place of a, b, c and so on.
    objects: Vec<String>,
    /// True if times only order the operations of each client.
    is_untimed: bool,
    /// The names that a file gives the clients, in place of 0, 1, 2 and so on.
    clients: Vec<String>,
    /// True if this is the drawing of the imported file.
    is_imported: bool,
    /// Set if the operations do not suffice for the verdicts of the file that they come from.
    excerpt: Option<Excerpt>,
}

/// The reason why a history cannot be opened or edited.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HistoryEditorError {
    #[error(transparent)]
    Fragment(#[from] FragmentError),
    #[error(transparent)]
    File(#[from] HistoryError),
    #[error(
        "`{0}` is not an operation: expected client, type with a value, start and end, as in 1.w5.10-25"
    )]
    Operation(String),
    #[error(
        "`{0}` is not an edit: expected add, set, remove, share, order or initial, as in add.1.w5.10-25"
    )]
    Act(String),
    #[error("a drawn register holds nil, a number up to 999, or lower-case letters")]
    Value,
    #[error("there is no operation {0}")]
    Place(usize),
    #[error("a history has objects of only one type: registers, queues or locks")]
    Mixed,
    #[error(
        "a history has at most {MAX_OPERATIONS} operations here; `bivalent check` takes any number"
    )]
    TooMany,
}

impl LocalizedError for HistoryEditorError {
    fn chinese(&self) -> String {
        match self {
            Self::Fragment(error) => error.chinese(),
            Self::File(error) => error.chinese(),
            Self::Operation(text) => format!(
                "`{text}` 不是操作：应依次写出客户端、操作字母加上值、开始和结束时刻，例如 1.w5.10-25"
            ),
            Self::Act(text) => format!(
                "`{text}` 不是改动：应为 add、set、remove、share、order 或 initial，例如 add.1.w5.10-25"
            ),
            Self::Value => "画出的寄存器只能存放 nil、不超过 999 的数，或小写字母".to_owned(),
            Self::Place(index) => format!("没有第 {index} 个操作"),
            Self::Mixed => "一段历史只能涉及同一类对象：寄存器、队列或锁".to_owned(),
            Self::TooMany => {
                format!("这里的历史最多有 {MAX_OPERATIONS} 个操作；`bivalent check` 不限数量")
            }
        }
    }
}

impl Default for DrawnHistory {
    fn default() -> Self {
        Self::of(Vec::new())
    }
}

impl DrawnHistory {
    fn of(operations: Vec<OperationView>) -> Self {
        Self {
            name: None,
            operations,
            initial: vec![DEFAULT_INITIAL],
            order: Vec::new(),
            objects: Vec::new(),
            is_untimed: false,
            clients: Vec::new(),
            is_imported: false,
            excerpt: None,
        }
    }

    /// Sets the initial values, without those at the end that repeat their predecessor.
    fn starting_with(self, mut initial: Vec<HistoryValue>) -> Self {
        while matches!(&initial[..], [.., one, other] if one == other) {
            initial.pop();
        }
        Self { initial, ..self }
    }

    fn initial_of(&self, object: u32) -> &HistoryValue {
        &self.initial[(object as usize).min(self.initial.len() - 1)]
    }

    /// Returns the type of object that the clients share.
    fn object(&self) -> ObjectType {
        self.operations.first().map_or_default(|first| first.kind.object())
    }

    fn validated(self) -> Result<Self, HistoryEditorError> {
        let object = self.object();
        if self.operations.len() > MAX_OPERATIONS {
            return Err(HistoryEditorError::TooMany);
        }
        if self.operations.iter().any(|one| one.kind.object() != object) {
            return Err(HistoryEditorError::Mixed);
        }
        if let Some([one, other]) = self.find_overlap() {
            let client = self.operations[one].client;
            let both = [one, other];
            let both = both.map(|index| (0, self.operations[index].text()));
            return Err(HistoryError::Overlap { client: client.to_string(), both }.into());
        }
        Ok(self)
    }

    /// Returns two overlapping operations of one client, if any. An operation without a response
    /// counts as abandoned.
    fn find_overlap(&self) -> Option<[usize; 2]> {
        let key = |index: &usize| {
            let one = &self.operations[*index];
            (one.client, one.start, one.end.unwrap_or(u32::MAX))
        };
        let mut all: Vec<usize> = (0..self.operations.len()).collect();
        all.compact_sort_by_key(key);
        let overlaps = |pair: &[usize; 2]| {
            let [one, other] = pair.map(|index| &self.operations[index]);
            one.client == other.client && one.end.is_some_and(|end| end > other.start)
        };
        all.array_windows().copied().find(overlaps)
    }
}

impl HistoryEditor {
    /// Imports a history file. If it is too large to draw, shows a prefix or the conflicting
    /// operations.
    ///
    /// # Errors
    /// Returns an error if the file cannot be read as a history.
    pub fn import(text: &str) -> Result<Self, HistoryEditorError> {
        let record = read(text, None)?;
        let assumes_queue = record.assumes_queue;
        Ok(Self { assumes_queue, ..import::check_and_draw(record) })
    }

    /// Returns the imported file, unless the history has been edited.
    fn file(&self) -> Option<&ImportedHistory> {
        self.imported.as_ref().filter(|_| self.current.is_imported)
    }

    /// True if the history's link holds too little of a file to give that file's verdicts.
    pub fn is_excerpt(&self) -> bool {
        self.current.excerpt.is_some()
    }

    /// True if the history is an excerpt, and its file is not open.
    pub fn lacks_file(&self) -> bool {
        self.is_excerpt() && self.file().is_none()
    }

    /// Gives an excerpt the verdicts of the file that `source` has open, if it is that file's excerpt.
    pub fn restore_file(&mut self, source: &Self) {
        let (ours, theirs) = (&self.current, &source.current);
        let is_same = ours.excerpt == theirs.excerpt
            && ours.operations == theirs.operations
            && ours.initial == theirs.initial;
        if let Some(file) = source.file().filter(|_| is_same && self.is_excerpt()) {
            self.imported = Some(file.clone());
            self.assumes_queue = source.assumes_queue;
            self.current.is_imported = true;
        }
    }

    /// Returns the description of the imported file, and its verdicts for the strong models.
    pub fn file_verdicts(
        &self,
        language: Language,
    ) -> Option<(String, Vec<ConsistencyVerdictView>)> {
        self.file().map(|file| (file.description(language), file.verdict_views(language)))
    }

    fn of(current: DrawnHistory) -> Self {
        Self { current, ..Self::default() }
    }

    pub fn set_figure(&mut self, figure: Figure) {
        self.figure = figure;
    }

    /// Returns the history in the form that the checkers and exports take. An imported file is
    /// returned whole.
    pub fn record(&self) -> RecordedHistory {
        self.file().map_or_else(|| self.current.to_recorded(), |file| file.record().clone())
    }
}

/// Converts the operations of a run into the form that the checkers and exports take.
pub fn to_recorded_history(operations: Vec<OperationView>) -> RecordedHistory {
    DrawnHistory::of(operations).to_recorded()
}
