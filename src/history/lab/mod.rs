//! The history editor: a history of operations that the user draws or imports from a file, with the
//! checkers' verdicts on it.
//!
//! ```text
//! link       = "#v1/history?ops=" operation *( ";" operation ) [ "&initial=" [ value ] ] [ "&order=" indices ]
//! operation  = client "." action "." start "-" [ end ]
//! action     = ( "w" / "r" / "a" / "p" / "e" / "d" ) [ value ] / ( "c" / "x" ) value "-" value / "l" / "u"  [ "_" object ]
//! edit       = [ "~" ] ( "add." operation / "set." index "." operation / "remove." index / "share." object /
//!                        "order." indices )
//! indices    = index *( "-" index )
//! ```
//!
//! `1.w5.10-25` means that client 1 wrote 5 between times 10 and 25. Without an end the outcome is
//! unknown. Registers start at `initial` (default: 0). An edit prefixed with `~` joins the previous
//! undo group, so that one undo reverts a whole drag.

mod check;
mod gallery;
mod import;

pub use crate::{RecordedHistory, is_history};
pub use gallery::gallery;

use crate::{HistoryError, read};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::figure::Figure;
use bivalent_wire::fragment::{
    FragmentError, LinkEncoding, LinkFragment, PARTIAL_LINK_WARNING, shareable_link, write,
};
use bivalent_wire::words::{Language, LocalizedError, Phrase, clip};
use bivalent_wire::{
    ConsistencyVerdictView, HistoryValue, HistoryView, ObjectType, OperationKind, OperationView,
    VerdictStatus,
};
use bivalent_wire::{phrase, say};
use gallery::{BuiltInHistory, find_built_in};
use import::ImportedHistory;

/// The name that identifies the history editor in URLs, as in `#v1/history`.
pub const NAME: &str = "history";

const MAX_OPERATIONS: usize = 60;
/// The default initial value of registers.
const DEFAULT_INITIAL: HistoryValue = HistoryValue::Number(0);

const CUSTOM_TITLE: Phrase = phrase!("Your own history", "你画的操作历史");
const CUSTOM_ABOUT: Phrase = phrase!(
    "Operations of several clients. Drag them, and see which order explains them.",
    "多个客户端的操作。拖动它们，看看什么顺序能解释它们。"
);

/// An editable history with its undo and redo stacks.
#[derive(Clone, Debug)]
pub struct HistoryEditor {
    current: DrawnHistory,
    undo_stack: Vec<DrawnHistory>,
    redo_stack: Vec<DrawnHistory>,
    /// The error that caused part of a malformed URL to be ignored, if any.
    salvage_error: Option<HistoryEditorError>,
    /// The imported file, as long as the history has not been edited.
    imported: Option<ImportedHistory>,
    /// The presentation of the history in an article.
    figure: Figure,
}

#[derive(Clone, Debug, PartialEq)]
struct DrawnHistory {
    /// The name of the built-in history, if this is one.
    name: Option<String>,
    operations: Vec<OperationView>,
    /// The initial value of the registers.
    initial: HistoryValue,
    /// The order that the user proposes, as operation indices.
    order: Vec<u32>,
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
        "`{0}` is not an edit: expected add, set, remove, share or order, as in add.1.w5.10-25"
    )]
    Act(String),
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
                "`{text}` 不是改动：应为 add、set、remove、share 或 order，例如 add.1.w5.10-25"
            ),
            Self::Place(index) => format!("没有第 {index} 个操作"),
            Self::Mixed => "一段历史只能涉及同一类对象：寄存器、队列或锁".to_owned(),
            Self::TooMany => {
                format!("这里的历史最多有 {MAX_OPERATIONS} 个操作；`bivalent check` 不限数量")
            }
        }
    }
}

impl DrawnHistory {
    fn of(operations: Vec<OperationView>, initial: HistoryValue) -> Self {
        Self { name: None, operations, initial, order: Vec::new() }
    }

    /// Returns the type of object that the clients share.
    fn object(&self) -> ObjectType {
        self.operations.first().map(|first| first.deed.object()).unwrap_or_default()
    }

    fn validated(self) -> Result<Self, HistoryEditorError> {
        let object = self.object();
        if self.operations.len() > MAX_OPERATIONS {
            return Err(HistoryEditorError::TooMany);
        }
        if self.operations.iter().any(|one| one.deed.object() != object) {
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
        let overlaps = |pair: &&[usize]| {
            let one = &self.operations[pair[0]];
            let other = &self.operations[pair[1]];
            one.client == other.client && one.end.is_some_and(|end| end > other.start)
        };
        all.windows(2).find(overlaps).map(|pair| [pair[0], pair[1]])
    }

    /// Adjusts an added or moved operation so that it overlaps no other of its client. If only one
    /// end was moved, it stops at the neighbouring operation; otherwise the operation shifts to the
    /// next free interval.
    fn resolve_overlap(&mut self, index: usize, previous: Option<&OperationView>) {
        let now = self.operations[index].clone();
        let others = self.operations.iter().enumerate();
        let others = others.filter(|(at, one)| *at != index && one.client == now.client);
        let mut taken: Vec<(u32, u32)> =
            others.map(|(_, one)| (one.start, one.end.unwrap_or(one.start))).collect();
        taken.compact_sort();
        let mut start = now.start;
        let mut end = now.end;
        let previous = previous.filter(|previous| previous.client == now.client);
        if previous.is_some_and(|previous| previous.start == start && previous.end != end) {
            let next = taken.iter().find(|(from, _)| *from > start);
            let most = next.map_or(u32::MAX, |(from, _)| from.saturating_sub(1).max(start));
            end = end.map(|end| end.min(most));
        } else if previous.is_some_and(|previous| previous.end == end && previous.start != start) {
            let before = taken.iter().rfind(|(_, to)| end.is_none_or(|end| *to < end));
            start = before.map_or(start, |(_, to)| start.max(to + 1));
        } else {
            for (from, to) in taken {
                if from <= end.unwrap_or(start) && start <= to {
                    end = end.map(|end| end - start + to + 1);
                    start = to + 1;
                }
            }
        }
        let operation = &mut self.operations[index];
        (operation.start, operation.end) = (start, end);
    }

    /// Converts the history to another type of object.
    fn with_object(mut self, object: ObjectType) -> Self {
        for one in &mut self.operations {
            let asks = one.deed.asks() || one.deed == OperationKind::Release;
            one.deed = object.deeds()[usize::from(asks)];
            one.expected = HistoryValue::Nothing;
            match (one.deed.has_value(), &one.value) {
                (true, HistoryValue::Nothing) if !asks => one.value = HistoryValue::Number(1),
                (false, _) => one.value = HistoryValue::Nothing,
                _ => {}
            }
        }
        Self::of(self.operations, DEFAULT_INITIAL)
    }
}

impl HistoryEditor {
    /// Opens the history encoded in a URL fragment, or the first built-in history if there is none.
    ///
    /// # Errors
    /// Returns an error if the fragment is malformed or the history is invalid.
    pub fn of_fragment(fragment: &LinkFragment) -> Result<Self, HistoryEditorError> {
        let mut name = None;
        let mut operations = None;
        let mut initial = DEFAULT_INITIAL;
        let mut order = Vec::new();
        let mut figure = Figure::default();
        for (key, value) in fragment.fields() {
            match key {
                "name" => name = Some(bivalent_wire::fragment::scenario_name(value)?),
                "ops" => {
                    let all = value.split(';').filter(|text| !text.is_empty());
                    operations = Some(all.map(parse_operation).collect::<Result<Vec<_>, _>>()?);
                }
                "initial" => {
                    initial = HistoryValue::read(value)
                        .ok_or_else(|| HistoryEditorError::Operation(clip(value)))?;
                }
                "order" => order = parse_indices(value)?,
                _ if Figure::has_field(key) => {
                    figure.set(key, value).map_err(FragmentError::from)?
                }
                _ => {}
            }
        }
        let named = name.as_deref().and_then(find_built_in);
        let Some(operations) = operations else {
            let history = named.unwrap_or(&gallery::BUILT_IN_HISTORIES[0]).to_drawn();
            return Ok(Self { figure, ..Self::of(history) });
        };
        if let Some(index) = order.iter().find(|index| **index as usize >= operations.len()) {
            return Err(HistoryEditorError::Place(*index as usize));
        }
        // Keep the name only if the operations are exactly those of the built-in history.
        let is_unchanged = |named: &&BuiltInHistory| {
            named.operations() == operations && initial == DEFAULT_INITIAL
        };
        let name = named.filter(is_unchanged).map(|it| it.name.to_owned());
        let history = DrawnHistory { name, operations, initial, order }.validated()?;
        Ok(Self { figure, ..Self::of(history) })
    }

    /// Opens a possibly malformed URL fragment, keeping the operations that can be parsed.
    ///
    /// # Errors
    /// Returns an error if there are too many operations or they mix object types.
    pub fn mend(fragment: &LinkFragment) -> Result<Self, HistoryEditorError> {
        let wrong = match Self::of_fragment(fragment) {
            Ok(editor) => return Ok(editor),
            Err(wrong) => wrong,
        };
        let texts = fragment.fields().filter(|(key, _)| *key == "ops");
        let all = texts.flat_map(|(_, value)| value.split(';'));
        let mut history = DrawnHistory::of(
            all.filter_map(|text| parse_operation(text).ok()).collect(),
            DEFAULT_INITIAL,
        );
        // Of two overlapping operations, the later one is dropped.
        while let Some([_, other]) = history.find_overlap() {
            history.operations.remove(other);
        }
        Ok(Self { salvage_error: Some(wrong), ..Self::of(history.validated()?) })
    }

    /// Imports a history file. If it is too large to draw, shows a prefix or the conflicting
    /// operations.
    ///
    /// # Errors
    /// Returns an error if the file cannot be read as a history.
    pub fn import(text: &str) -> Result<Self, HistoryEditorError> {
        let (history, imported) = import::check_and_draw(read(text, None)?);
        Ok(Self { imported: Some(imported), ..Self::of(history) })
    }

    fn of(current: DrawnHistory) -> Self {
        Self {
            current,
            undo_stack: Vec::new(),
            redo_stack: Vec::new(),
            salvage_error: None,
            imported: None,
            figure: Figure::default(),
        }
    }

    pub fn set_figure(&mut self, figure: Figure) {
        self.figure = figure;
    }

    /// Applies an edit such as `add.1.w5.10-25`. The module's documentation gives the grammar.
    ///
    /// # Errors
    /// Returns an error if the edit is malformed or makes the history invalid. The history is then
    /// unchanged.
    pub fn act(&mut self, act: &str) -> Result<(), HistoryEditorError> {
        let (joins_undo_group, text) =
            act.strip_prefix('~').map_or((false, act), |text| (true, text));
        let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
        let mut next = DrawnHistory { name: None, ..self.current.clone() };
        let operations = &mut next.operations;
        let count = operations.len();
        let index = |text: &str| {
            let index = text.parse().map_err(|_| HistoryEditorError::Act(clip(act)))?;
            if index < count { Ok(index) } else { Err(HistoryEditorError::Place(index)) }
        };
        match verb {
            "add" => {
                operations.push(parse_operation(rest)?);
                next.resolve_overlap(count, None);
            }
            "set" => {
                let (which, what) = rest.split_once('.').unwrap_or((rest, ""));
                let index: usize = index(which)?;
                let was = std::mem::replace(&mut operations[index], parse_operation(what)?);
                next.resolve_overlap(index, Some(&was));
            }
            "remove" => {
                let index = index(rest)?;
                operations.remove(index);
                next.order.clear();
            }
            "share" => {
                let object = match rest {
                    "register" => ObjectType::Register,
                    "queue" => ObjectType::Queue,
                    "lock" => ObjectType::Lock,
                    _ => return Err(HistoryEditorError::Act(clip(act))),
                };
                next = next.with_object(object);
            }
            "order" => {
                next.order = parse_indices(rest)?;
                next.order.iter().try_for_each(|it| index(&it.to_string()).map(|_| ()))?;
                next.name = self.current.name.clone();
            }
            _ => return Err(HistoryEditorError::Act(clip(act))),
        }
        let before = std::mem::replace(&mut self.current, next.validated()?);
        if !joins_undo_group || self.undo_stack.is_empty() {
            self.undo_stack.push(before);
        }
        self.redo_stack.clear();
        // Proposing an order does not change the imported history.
        self.imported = self.imported.take().filter(|_| verb == "order");
        Ok(())
    }

    pub fn undo(&mut self) {
        if let Some(before) = self.undo_stack.pop() {
            self.redo_stack.push(std::mem::replace(&mut self.current, before));
        }
    }

    pub fn redo(&mut self) {
        if let Some(after) = self.redo_stack.pop() {
            self.undo_stack.push(std::mem::replace(&mut self.current, after));
        }
    }

    /// Returns the URL fragment that reopens this history in the editor.
    pub fn link(&self, form: LinkEncoding) -> String {
        let DrawnHistory { name, operations, initial, order } = &self.current;
        let name = name.as_ref().map(|name| format!("name={name}"));
        let operations: Vec<String> = operations.iter().map(OperationView::text).collect();
        let initial = (*initial != DEFAULT_INITIAL).then(|| format!("initial={initial}"));
        let order: Vec<String> = order.iter().map(u32::to_string).collect();
        let order = (!order.is_empty()).then(|| format!("order={}", order.join("-")));
        let operations = Some(format!("ops={}", operations.join(";")));
        let fields: Vec<String> = [name, operations, initial, order]
            .into_iter()
            .flatten()
            .chain(self.figure.fields())
            .collect();
        write(form, NAME, &fields)
    }

    pub fn view(&self, language: Language) -> HistoryView {
        let named = self.current.name.as_deref().and_then(find_built_in);
        let (title, about) =
            named.map_or((CUSTOM_TITLE, CUSTOM_ABOUT), |named| (named.title, named.about));
        let about = match &self.salvage_error {
            None => about.say(language).to_owned(),
            Some(wrong @ HistoryEditorError::File(_)) => {
                let why = wrong.explain(language);
                say!(
                    language,
                    "Part of this link was ignored: {why}.",
                    "这个链接的一部分被略去：{why}。"
                )
            }
            Some(_) => PARTIAL_LINK_WARNING.say(language).to_owned(),
        };
        let (title, about) = match &self.imported {
            Some(imported) => (imported.title(language), imported.description(language)),
            None => (title.say(language).to_owned(), about),
        };
        let record = self.current.to_recorded();
        let imported = self.imported.as_ref();
        let told = |index| imported.and_then(|it| it.describe_operation(index, language));
        let operations =
            self.current.operations.iter().enumerate().map(|(index, operation)| OperationView {
                told: told(index).unwrap_or_else(|| record.told(index, language)),
                may_return: self.current.linearizable_results(index),
                ..operation.clone()
            });
        let mut view = HistoryView {
            title,
            about,
            scenario: self.current.name.clone(),
            link: shareable_link(|form| self.link(form)),
            object: self.current.object(),
            initial: self.current.initial.clone(),
            operations: operations.collect(),
            zones: self.current.current_value_intervals(&record, language),
            proposed: self.current.order.clone(),
            clients: imported.map(ImportedHistory::drawn_client_names).unwrap_or_default(),
            is_drawn: imported.is_none_or(ImportedHistory::is_drawn),
            listed: imported.map(|it| it.conflict_descriptions(language)).unwrap_or_default(),
            lanes: self.verdicts(&record, language),
            weaker: match imported {
                Some(imported) => imported.weak_verdicts(language),
                None => self.current.weak_verdicts(&record, language),
            },
            can_undo: !self.undo_stack.is_empty(),
            can_redo: !self.redo_stack.is_empty(),
        };
        self.name_clients(&mut view);
        view
    }

    /// Gives the clients the names that the figure's author chose.
    fn name_clients(&self, view: &mut HistoryView) {
        if self.figure.names.is_empty() {
            return;
        }
        let name = |client| self.figure.name(client).map_or(client.to_string(), str::to_owned);
        view.clients = (0..self.figure.names.len()).map(name).collect();
        let told = view.operations.iter_mut().map(|operation| &mut operation.told);
        let reasons = view.lanes.iter_mut().chain(&mut view.weaker).map(|it| &mut it.why);
        for text in told.chain(reasons).chain([&mut view.about]) {
            ["client ", "Client ", "客户端 "].iter().for_each(|it| self.figure.rename(it, text));
        }
    }

    /// Returns the verdicts. For an imported and unedited history they cover the whole file.
    fn verdicts(
        &self,
        record: &RecordedHistory,
        language: Language,
    ) -> Vec<ConsistencyVerdictView> {
        let Some(imported) = &self.imported else { return self.current.verdicts(record, language) };
        let proposed = (!self.current.order.is_empty())
            .then(|| self.current.check_proposed_order(record, language));
        imported.verdict_views(language).into_iter().chain(proposed).collect()
    }

    /// Returns the status of each consistency model by name, for evaluating conditions.
    pub fn statuses(&self) -> Vec<(String, VerdictStatus)> {
        let record = self.current.to_recorded();
        let language = Language::English;
        let verdicts = self.verdicts(&record, language).into_iter();
        verdicts
            .chain(self.current.weak_verdicts(&record, language))
            .map(|verdict| (verdict.name, verdict.status))
            .collect()
    }

    /// Returns the history in the form that the checkers and exports take.
    pub fn record(&self) -> RecordedHistory {
        self.current.to_recorded()
    }
}

/// Converts the operations of a run into the form that the checkers and exports take.
pub fn to_recorded_history(operations: Vec<OperationView>) -> RecordedHistory {
    DrawnHistory::of(operations, DEFAULT_INITIAL).to_recorded()
}

/// Returns a URL fragment that opens the given operations in the history editor, or `None` if the
/// editor cannot represent them.
pub fn link_of(operations: Vec<OperationView>) -> Option<String> {
    let fits = |one: &OperationView| OperationView::read(&one.text()).is_some();
    if operations.is_empty() || !operations.iter().all(fits) {
        return None;
    }
    let editor = HistoryEditor::of(DrawnHistory::of(operations, DEFAULT_INITIAL).validated().ok()?);
    Some(shareable_link(|form| editor.link(form)))
}

/// Parses an operation such as `1.w5.10-25`.
fn parse_operation(text: &str) -> Result<OperationView, HistoryEditorError> {
    OperationView::read(text).ok_or_else(|| HistoryEditorError::Operation(clip(text)))
}

/// Parses distinct indices such as `0-2-1`.
fn parse_indices(text: &str) -> Result<Vec<u32>, HistoryEditorError> {
    let all: Result<Vec<u32>, _> =
        text.split('-').filter(|it| !it.is_empty()).map(str::parse).collect();
    let all = all.map_err(|_| HistoryEditorError::Act(clip(text)))?;
    let is_new = |(at, index): (usize, &u32)| !all[..at].contains(index);
    if all.len() <= MAX_OPERATIONS && all.iter().enumerate().all(is_new) {
        Ok(all)
    } else {
        Err(HistoryEditorError::Act(clip(text)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(link: &str) -> Result<HistoryEditor, HistoryEditorError> {
        HistoryEditor::of_fragment(&LinkFragment::read(link).expect("it is a link"))
    }

    #[test]
    fn built_in_histories_have_their_expected_verdicts() {
        for scenario in gallery(Language::English).scenarios {
            let editor = open(&scenario.link).expect("it can be read");
            let view = editor.view(Language::English);
            assert_eq!(view.title, scenario.title);
            let stands = editor.statuses();
            for expected in &scenario.expect {
                let found = stands.iter().find(|(name, _)| *name == expected.lane);
                assert_eq!(found.map(|it| it.1), Some(expected.verdict), "{}", scenario.link);
            }
        }
    }

    #[test]
    fn drag_is_one_undo_group_and_edited_history_loses_its_title() {
        let mut editor = open("#v1/history?name=stale-read").expect("it is built in");
        let first = editor.link(LinkEncoding::Readable);
        editor.act("set.1.1.r0.12-25").expect("it can be moved");
        editor.act("~set.1.1.r0.5-25").expect("it can be moved on");
        assert_eq!(editor.view(Language::English).title, CUSTOM_TITLE.en);
        assert_eq!(editor.statuses()[0].1, VerdictStatus::Holds);
        let last = editor.link(LinkEncoding::Readable);
        editor.undo();
        assert_eq!(editor.link(LinkEncoding::Readable), first);
        editor.redo();
        assert_eq!(editor.link(LinkEncoding::Readable), last);
        for bad in [
            "",
            "add",
            "add.24.w1.0-5",
            "add.0.w.0-5",
            "order.0-0",
            "add.0.w1.7-5",
            "remove.7",
            "set.0",
        ] {
            assert!(editor.act(bad).is_err(), "{bad}");
        }
        assert_eq!(editor.link(LinkEncoding::Readable), last, "nothing was changed");
    }

    #[test]
    fn operations_of_one_client_never_overlap() {
        let both = "#v1/history?ops=0.w1.0-10;0.r0.2-8";
        let error = open(both).expect_err("they overlap").to_string();
        assert!(error.contains("`0.w1.0-10` and `0.r0.2-8`"), "{error}");
        assert_eq!(
            HistoryEditor::mend(&LinkFragment::read(both).expect("a link"))
                .expect("one")
                .current
                .operations
                .len(),
            1
        );
        let mut editor =
            open("#v1/history?ops=0.w1.0-10;1.r0.15-25;0.w2.12-20").expect("it is right");
        // An operation dropped on another of the same client shifts to the next free interval.
        editor.act("set.1.0.r0.5-15").expect("there is room later");
        assert_eq!(editor.current.operations[1].text(), "0.r0.21-31");
        editor.act("add.0.w3.3-4").expect("there is room later");
        assert_eq!(editor.current.operations[3].text(), "0.w3.32-33");
        // A dragged end stops at the neighbouring operation.
        editor.act("set.0.0.w1.0-14").expect("it is shortened");
        assert_eq!(editor.current.operations[0].text(), "0.w1.0-11");
        editor.act("set.2.0.w2.3-20").expect("it begins later");
        assert_eq!(editor.current.operations[2].text(), "0.w2.12-20");
    }

    #[test]
    fn linearizable_history_is_sequentially_consistent() {
        for (operations, holds) in [
            ("0.w1.0-10;0.r0.10-20", false),
            ("0.w1.0-10;0.r1.10-20", true),
            ("0.w1.0-10;0.r1.10-20;1.r0.10-20", true),
        ] {
            let editor = open(&format!("#v1/history?ops={operations}")).expect("it can be read");
            let is_so: Vec<bool> =
                editor.statuses().iter().map(|it| it.1 == VerdictStatus::Holds).collect();
            assert_eq!(is_so[..2], [holds, holds], "{operations}");
        }
    }

    #[test]
    fn read_concurrent_with_write_may_return_either_value() {
        let editor = open("#v1/history?ops=0.w1.0-20;1.r1.5-10").expect("it can be read");
        let view = editor.view(Language::English);
        assert_eq!(view.operations[1].may_return, [0, 1].map(HistoryValue::Number));
    }

    #[test]
    fn history_converts_between_object_types() {
        let mut editor = open("#v1/history?name=stale-read").expect("it is built in");
        for (object, link) in [
            ("queue", "ops=0.e1.0-10;1.d0.15-25"),
            ("lock", "ops=0.l.0-10;1.u.15-25"),
            ("register", "ops=0.w1.0-10;1.r.15-25"),
        ] {
            editor.act(&format!("share.{object}")).expect("it can be shared");
            assert_eq!(editor.link(LinkEncoding::Readable), format!("#v1/history?{link}"));
        }
        assert_eq!(editor.act("add.0.e1.0-5"), Err(HistoryEditorError::Mixed));
    }

    #[test]
    fn proposed_order_is_checked_incrementally_and_saved_in_the_link() {
        let mut editor = open("#v1/history?name=new-then-old").expect("it is built in");
        for (order, status, said) in [
            ("1", VerdictStatus::Violated, "client 1 read 1: not possible"),
            ("0", VerdictStatus::Pending, "Operations left: 2"),
            ("0-1-2", VerdictStatus::Violated, "client 2 read 0: not possible"),
            (
                "2-0-1",
                VerdictStatus::Holds,
                "violates real-time order: client 1 read 1, and only later client 2 read 0",
            ),
        ] {
            editor.act(&format!("order.{order}")).expect("it can be proposed");
            let link = editor.link(LinkEncoding::Readable);
            let view = open(&link).expect("it can be read").view(Language::English);
            let verdict = view.lanes.last().expect("there are lanes");
            assert_eq!((verdict.name.as_str(), verdict.status), ("proposed", status), "{link}");
            assert!(verdict.why.contains(said), "{link}: {}", verdict.why);
        }
        let editor = open("#v1/history?name=either&ops=0.w1.0-30;1.r0.4-12;2.r1.8-22&order=1-0-2");
        let view = editor.expect("it can be read").view(Language::English);
        assert!(view.lanes[2].why.contains("is linearizable"), "{}", view.lanes[2].why);
        assert!(open("#v1/history?ops=0.w1.0-30&order=3").is_err());
    }

    #[test]
    fn damaged_link_is_salvaged() {
        let link = LinkFragment::read("#v1/history?ops=0.w1.0-20;1.r1.5-").expect("it is a link");
        assert_eq!(HistoryEditor::mend(&link).expect("some of it").current.operations.len(), 2);
        let link = LinkFragment::read("#v1/history?ops=0.w1.0-20;1.r1").expect("it is a link");
        let editor = HistoryEditor::mend(&link).expect("some of it");
        assert_eq!((editor.current.operations.len(), editor.salvage_error.is_some()), (1, true));
        let link = "#v1/history?ops=0.w1.0-20;0.r1.10-30;1.r1.5-9";
        let editor = HistoryEditor::mend(&LinkFragment::read(link).expect("it is a link"))
            .expect("some of it");
        let view = editor.view(Language::English);
        assert_eq!(view.operations.len(), 2);
        assert!(
            view.about.contains("0.w1.0-20") && view.about.contains("0.r1.10-30"),
            "{}",
            view.about
        );
    }
}
