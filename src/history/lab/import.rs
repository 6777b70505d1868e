//! Converts a history file into one that can be drawn: all of it, a prefix, or the conflicting
//! operations. The verdicts always cover the whole file.

use super::{DEFAULT_INITIAL, DrawnHistory, MAX_OPERATIONS};
use crate::{
    ConsistencyModel, ConsistencyVerdict, Evidence, RecordedHistory, TimeBase, TypedHistory,
    textbook,
};
use bivalent_consistency::{
    History, LockAction, Operation, QueueAction, Register, RegisterAction, Value,
};
use bivalent_wire::figure::{Figure, MAX_NAME_CHARS};
use bivalent_wire::say;
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{
    ConsistencyVerdictView, HistoryValue, MAX_CLIENTS, MAX_OBJECTS, OperationKind, OperationView,
    VerdictStatus,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of states searched for a verdict on a whole file, which takes a second or
/// two.
const MAX_STATES: usize = 10_000_000;

/// The maximum number of initial values other than nil that are tried for the link of a history.
const MAX_INITIAL_VALUES: usize = 3;

/// An imported history with its verdicts, which cover all operations even if few are drawn.
#[derive(Clone, Debug)]
pub struct ImportedHistory {
    record: Arc<RecordedHistory>,
    verdicts: Vec<ConsistencyVerdict>,
    /// The drawn operations, as indices into the file's history.
    drawn: Vec<usize>,
}

impl ImportedHistory {
    pub fn title(&self, language: Language) -> String {
        say!(language, "A history from a file", "来自文件的历史")
    }

    pub fn description(&self, language: Language) -> String {
        let all = group_digits(self.record.len() as u64);
        let shown = self.drawn.len();
        match &self.verdicts[0] {
            _ if !self.is_excerpt() => {
                say!(language, "All {all} operations of the file.", "文件中的全部 {all} 个操作。")
            }
            _ if shown == 0 => say!(
                language,
                "The file has {all} operations. All were checked, and none are drawn.",
                "文件有 {all} 个操作。全部都已检查，但没有画出。"
            ),
            ConsistencyVerdict::No(_) if shown == 1 => say!(
                language,
                "The file has {all} operations, and all were checked. This one shows the contradiction.",
                "文件有 {all} 个操作，全部都已检查。这里的 1 个说明了矛盾所在。"
            ),
            ConsistencyVerdict::No(_) => say!(
                language,
                "The file has {all} operations, and all were checked. These {shown} show the contradiction.",
                "文件有 {all} 个操作，全部都已检查。这里的 {shown} 个说明了矛盾所在。"
            ),
            _ => say!(
                language,
                "The file has {all} operations, and all were checked. The first {shown} are drawn.",
                "文件有 {all} 个操作，全部都已检查。这里只画出最前面的 {shown} 个。"
            ),
        }
    }

    /// Returns the verdicts on the whole history, with indices translated to the drawn operations.
    pub fn verdict_views(&self, language: Language) -> Vec<ConsistencyVerdictView> {
        let drawn = |indices: &[u32]| {
            let index = |it: &u32| self.drawn.iter().position(|drawn| *drawn == *it as usize);
            indices.iter().filter_map(index).map(|index| index as u32).collect()
        };
        let answers = self.record.strong_models().iter().zip(&self.verdicts);
        let answers =
            answers.map(|(question, it)| self.record.answer_for_drawing(*question, it, language));
        answers
            .map(|answer| ConsistencyVerdictView {
                order: drawn(&answer.order),
                conflict: drawn(&answer.conflict),
                ..answer
            })
            .collect()
    }

    /// Returns the verdicts for causal consistency and the session guarantees. Empty unless the
    /// objects are registers.
    pub fn weak_verdicts(&self, language: Language) -> Vec<ConsistencyVerdictView> {
        let is_asked = matches!(self.record.operations, TypedHistory::Register(_));
        let questions = ConsistencyModel::WEAK.into_iter().filter(|_| is_asked);
        let answers = questions.map(|question| self.record.judge(question, MAX_STATES, language));
        let without_indices =
            |answer| ConsistencyVerdictView { order: Vec::new(), conflict: Vec::new(), ..answer };
        answers.map(without_indices).collect()
    }

    /// True if some operations of the file are not drawn.
    pub fn is_excerpt(&self) -> bool {
        self.drawn.len() < self.record.len()
    }

    pub fn is_drawn(&self) -> bool {
        !self.drawn.is_empty()
    }

    /// Returns the names of the clients whose operations the editor draws.
    pub fn drawn_client_names(&self) -> Vec<String> {
        self.drawn_clients().into_iter().map(|client| self.record.client_name(client)).collect()
    }

    fn drawn_clients(&self) -> BTreeSet<u32> {
        self.drawn.iter().map(|index| self.record.client_number(*index)).collect()
    }

    /// Returns the history with a figure's names for the drawn clients.
    pub fn with_names(&self, figure: &Figure) -> Self {
        let client_titles = client_titles(self.drawn_clients(), figure);
        let record = Arc::new(RecordedHistory { client_titles, ..(*self.record).clone() });
        Self { record, ..self.clone() }
    }

    /// Describes the `nth` of the imported operations that the editor draws.
    pub fn describe_operation(&self, nth: usize, language: Language) -> Option<String> {
        self.drawn.get(nth).map(|index| self.record.told(*index, language))
    }

    /// Describes the operations that violate linearizability, or the linearization of a short
    /// history. Empty if the editor draws any part of the history.
    pub fn evidence_descriptions(&self, language: Language) -> Vec<String> {
        let rows = match &self.verdicts[0] {
            _ if self.is_drawn() => Vec::new(),
            ConsistencyVerdict::Yes { order } => self.record.order_evidence(order, language),
            ConsistencyVerdict::No(conflict) => {
                self.record.evidence(&conflict.operations, language)
            }
            ConsistencyVerdict::Unknown { .. } => Vec::new(),
        };
        let describe = |row: Evidence| {
            let position = row.position(language).unwrap_or_default();
            let Evidence { client, action, key, .. } = row;
            match key.as_str() {
                "" => {
                    say!(language, "{position}: {client} {action}", "{position}：{client} {action}")
                }
                _ => say!(
                    language,
                    "{position}: {client} {action} at {key}",
                    "{position}：{client} {action}（{key}）"
                ),
            }
        };
        rows.into_iter().take(MAX_OPERATIONS).map(describe).collect()
    }
}

/// Pairs the clients, in the order of their rows, with the names that a figure gives them.
pub fn client_titles(
    clients: impl IntoIterator<Item = u32>,
    figure: &Figure,
) -> BTreeMap<u32, String> {
    let title = |(row, client)| Some((client, figure.name(row)?.to_owned()));
    (0..figure.names.len()).zip(clients).filter_map(title).collect()
}

/// An operation of the file, before its values and times are renamed for drawing.
struct ImportedOperation {
    client: u32,
    object: u32,
    start: u64,
    end: Option<u64>,
    kind: OperationKind,
    value: Value,
    expected: Value,
}

impl ImportedOperation {
    fn of<A>(one: &Operation<A>, (kind, value, expected): (OperationKind, Value, Value)) -> Self {
        let Operation { client, object, start, end, .. } = *one;
        Self { client, object, start, end, kind, value, expected }
    }

    /// True if this operation may have written all or part of the value that `other` observed.
    fn may_have_written(&self, other: &Self) -> bool {
        let observed = if other.kind.has_expected() { &other.expected } else { &other.value };
        let observes = other.kind.asks() || other.kind.has_expected();
        let writes = !self.kind.asks() && self.kind != OperationKind::Miss && self.kind.has_value();
        let is_part = match (observed, &self.value) {
            (Value::Text(observed), Value::Text(part)) if self.kind == OperationKind::Append => {
                observed.contains(&**part)
            }
            (observed, value) => observed == value,
        };
        observes && writes && self.object == other.object && is_part
    }
}

/// Returns an initial value for all registers that changes no verdict, because a link has only one.
fn common_initial(record: &RecordedHistory) -> Option<Value> {
    let TypedHistory::Register(history) = &record.operations else { return Some(Value::default()) };
    if let Some(known) = history.object.initial_value() {
        return Some(known.clone());
    }
    let statuses = |record: &RecordedHistory| -> Vec<_> {
        let models = record.strong_models().iter().chain(&ConsistencyModel::WEAK);
        models.map(|model| record.judge(*model, MAX_STATES, Language::English).status).collect()
    };
    let expected = statuses(record);
    let candidates = textbook::initial::candidates(&history.operations, record.is_untimed);
    let values: BTreeSet<Value> = candidates.into_iter().map(|(_, value)| value.clone()).collect();
    let mut values: Vec<Value> = values.into_iter().take(MAX_INITIAL_VALUES).collect();
    // A history that fails anyway should not be blamed for reading its initial value.
    let place_of_nil = if expected[0] == VerdictStatus::Holds { 0 } else { values.len() };
    values.insert(place_of_nil, Value::default());
    values.into_iter().find(|value| {
        let history = History { object: Register::new(value.clone()), ..history.clone() };
        let operations = TypedHistory::Register(history);
        statuses(&RecordedHistory { operations, ..record.clone() }) == expected
    })
}

/// Draws a history that has one line per client, with its own names, so that its link and edits keep
/// them. Returns `None` for other files, and if it does not fit.
pub fn draw_textbook(record: &RecordedHistory) -> Option<(DrawnHistory, Figure)> {
    if !matches!(record.time_base, TimeBase::Columns) || record.len() > MAX_OPERATIONS {
        return None;
    }
    let all = imported_operations(record);
    let (mut drawn, mapping) =
        draw_subset(&all, &(0..all.len()).collect(), &common_initial(record)?)?;
    let short = |name: &str| name.chars().take(MAX_NAME_CHARS).collect::<String>();
    let clients = ranks(all.iter().map(|one| one.client)).into_keys();
    let names = clients.map(|client| short(&record.client_name(client))).collect();
    let mut figure = Figure { names, ..Figure::default() };
    if let ValueMapping::Ranks(values) = mapping {
        let name = |value: &Value| match value {
            Value::Number(number) => short(&number.to_string()),
            Value::Text(text) => short(text),
        };
        // The editor has values such as `a` itself. Others stay numbers, with the figure's names.
        let own = |value: &Value| match value {
            Value::Text(text) => HistoryValue::read(text),
            number => small(number),
        };
        match values.iter().map(own).collect::<Option<Vec<_>>>() {
            Some(own) => {
                let ranked =
                    drawn.operations.iter_mut().flat_map(|it| [&mut it.value, &mut it.expected]);
                for value in ranked.chain([&mut drawn.initial]) {
                    if let Some(rank) = value.number() {
                        *value = own[rank as usize - 1].clone();
                    }
                }
            }
            None => figure.values = (1..).zip(values.iter().map(name)).collect(),
        }
    }
    let objects = record.keys.iter().filter(|key| !key.is_empty()).map(|key| short(key)).collect();
    Some((DrawnHistory { objects, is_untimed: record.is_untimed, ..drawn }, figure))
}

/// Checks a file's history and draws as much as fits: all of it, a prefix of its linearization, or
/// its conflict.
pub fn check_and_draw(record: RecordedHistory) -> (DrawnHistory, ImportedHistory) {
    let verdicts = record.strong_verdicts(MAX_STATES);
    let all = imported_operations(&record);
    let parts: Vec<BTreeSet<usize>> = match &verdicts[0] {
        _ if all.is_empty() => Vec::new(),
        // A prefix of a linearization is itself linearizable.
        ConsistencyVerdict::Yes { order } => {
            let first = |count: usize| order.iter().copied().take(count).collect();
            [all.len(), MAX_OPERATIONS, 30, 15, 8].map(first).to_vec()
        }
        // A conflict is self-explanatory together with the writes of its values.
        ConsistencyVerdict::No(conflict) => {
            let core: Vec<&ImportedOperation> =
                conflict.operations.iter().map(|it| &all[*it]).collect();
            let writes = |index: &usize| core.iter().any(|one| all[*index].may_have_written(one));
            let writers = (0..all.len()).filter(writes);
            let core = conflict.operations.iter().copied();
            let part = writers.chain(core.clone()).collect();
            let nearest = record.with_sources(&conflict.operations);
            vec![(0..all.len()).collect(), part, nearest, core.collect()]
        }
        ConsistencyVerdict::Unknown { .. } => vec![(0..all.len()).collect()],
    };
    let initial = initial_value(&record, &verdicts[0]);
    let drawn =
        parts.into_iter().find_map(|part| Some((draw_subset(&all, &part, &initial)?.0, part)));
    let (history, drawn) =
        drawn.unwrap_or_else(|| (DrawnHistory::of(Vec::new(), DEFAULT_INITIAL), BTreeSet::new()));
    let drawn = drawn.into_iter().collect();
    let history = DrawnHistory { is_untimed: record.is_untimed, ..history };
    (history, ImportedHistory { record: Arc::new(record), verdicts, drawn })
}

/// Returns the initial value of the registers: the known one, the one that the linearization
/// assumes, or the default.
fn initial_value(record: &RecordedHistory, verdict: &ConsistencyVerdict) -> Value {
    let TypedHistory::Register(history) = &record.operations else { return Value::default() };
    let assumed = || match verdict {
        ConsistencyVerdict::Yes { order } => {
            record.exclusions.assumed_initial_values(history, order).into_iter().next()
        }
        _ => None,
    };
    // The editor has no counters, but it can add to an empty register.
    let reads_nil = |one: &Operation<_>| one.action == RegisterAction::Read(Some(Value::default()));
    if history.object.is_counter() && history.operations.iter().any(reads_nil) {
        return Value::default();
    }
    let initial = history.object.initial_value().cloned();
    initial.or_else(|| Some(assumed()?.1)).unwrap_or_default()
}

/// Converts the operations to the editor's kinds. Empty if the editor does not support the data
/// model.
fn imported_operations(record: &RecordedHistory) -> Vec<ImportedOperation> {
    let nothing = Value::default;
    match &record.operations {
        TypedHistory::Register(history) => {
            let of = |one: &Operation<RegisterAction>| {
                let kind = match one.action.clone() {
                    RegisterAction::Read(value) => {
                        (OperationKind::Read, value.unwrap_or_default(), nothing())
                    }
                    RegisterAction::Write(value) => (OperationKind::Write, value, nothing()),
                    RegisterAction::Append { end, .. } => {
                        (OperationKind::Append, Value::Text(end), nothing())
                    }
                    RegisterAction::Add(more) => (OperationKind::Add, more.into(), nothing()),
                    RegisterAction::CompareAndSet { expected, new, was_set } => {
                        let kind = if was_set == Some(false) {
                            OperationKind::Miss
                        } else {
                            OperationKind::Swap
                        };
                        (kind, new, expected)
                    }
                };
                ImportedOperation::of(one, kind)
            };
            history.operations.iter().map(of).collect()
        }
        TypedHistory::Queue(history) => {
            let of = |one: &Operation<QueueAction>| {
                let (kind, value) = match one.action.clone() {
                    QueueAction::Enqueue(value) => (OperationKind::Enqueue, value),
                    QueueAction::Dequeue(value) => {
                        (OperationKind::Dequeue, value.flatten().unwrap_or_default())
                    }
                };
                ImportedOperation::of(one, (kind, value, nothing()))
            };
            history.operations.iter().map(of).collect()
        }
        TypedHistory::Lock(history) => {
            let of = |one: &Operation<LockAction>| {
                let is_first = one.action == LockAction::Acquire;
                let kind = if is_first { OperationKind::Acquire } else { OperationKind::Release };
                ImportedOperation::of(one, (kind, nothing(), nothing()))
            };
            history.operations.iter().map(of).collect()
        }
        TypedHistory::Versioned(_)
        | TypedHistory::Set(_)
        | TypedHistory::Bag(_)
        | TypedHistory::OwnedLock(_) => Vec::new(),
    }
}

/// Draws the selected operations, with clients, objects, times and values renamed to small
/// equivalents. Returns `None` if there are too many of any.
fn draw_subset(
    all: &[ImportedOperation],
    indices: &BTreeSet<usize>,
    initial: &Value,
) -> Option<(DrawnHistory, ValueMapping)> {
    if indices.is_empty() || indices.len() > MAX_OPERATIONS {
        return None;
    }
    let some = || indices.iter().map(|index| &all[*index]);
    let clients = ranks(some().map(|one| one.client));
    let objects = ranks(some().map(|one| one.object));
    if clients.len() > MAX_CLIENTS as usize || objects.len() > MAX_OBJECTS as usize {
        return None;
    }
    let times = ranks(some().flat_map(|one| [Some(one.start), one.end]).flatten());
    let values = some().flat_map(|one| [&one.value, &one.expected]).chain([initial]);
    let items = ValueMapping::of(values, some().filter(|one| one.kind == OperationKind::Append))?;
    // Additions are correct only if numbers keep their values.
    if !matches!(items, ValueMapping::Numbers) && some().any(|one| one.kind == OperationKind::Add) {
        return None;
    }
    let view = |one: &ImportedOperation| {
        let view = OperationView {
            client: clients[&one.client],
            start: times[&one.start] * 4,
            end: one.end.map(|end| times[&end] * 4),
            of: objects[&one.object],
            deed: one.kind,
            value: items.item(&one.value)?,
            expected: items.item(&one.expected)?,
            ..OperationView::default()
        };
        OperationView::read(&view.text())
    };
    let operations: Option<Vec<_>> = some().map(view).collect();
    Some((DrawnHistory::of(operations?, items.item(initial)?), items))
}

/// Maps each distinct item to its rank in increasing order.
fn ranks<T: Ord>(all: impl Iterator<Item = T>) -> BTreeMap<T, u32> {
    let all: BTreeSet<T> = all.collect();
    all.into_iter().zip(0..).collect()
}

/// The mapping from a file's values to drawn values.
enum ValueMapping {
    /// Small numbers are drawn unchanged.
    Numbers,
    /// Other values are drawn as their rank.
    Ranks(Vec<Value>),
    /// Strings built by appends are drawn with one letter per appended part.
    Parts(Vec<Value>),
}

impl ValueMapping {
    fn of<'a>(
        values: impl Iterator<Item = &'a Value>,
        appended: impl Iterator<Item = &'a ImportedOperation>,
    ) -> Option<Self> {
        let mut parts: Vec<Value> = appended.map(|one| one.value.clone()).collect();
        let values: BTreeSet<&Value> = values.collect();
        if parts.is_empty() {
            let is_small = values.iter().all(|value| small(value).is_some());
            let others = values.into_iter().filter(|value| **value != Value::default());
            return Some(if is_small {
                Self::Numbers
            } else {
                Self::Ranks(others.cloned().collect())
            });
        }
        parts.sort();
        parts.dedup();
        (parts.len() <= 26).then_some(Self::Parts(parts))
    }

    fn item(&self, value: &Value) -> Option<HistoryValue> {
        if *value == Value::default() {
            return Some(HistoryValue::Nothing);
        }
        match self {
            Self::Numbers => small(value),
            Self::Ranks(all) => {
                all.iter().position(|it| it == value).map(|at| HistoryValue::Number(at as u32 + 1))
            }
            Self::Parts(parts) => {
                let Value::Text(text) = value else { return None };
                let mut rest = &**text;
                let mut letters = String::new();
                while !rest.is_empty() {
                    let starts = |part: &Value| matches!(part, Value::Text(part) if rest.starts_with(&**part));
                    // The parts are sorted, so the last match is the longest.
                    let at = parts.iter().rposition(starts)?;
                    let Value::Text(part) = &parts[at] else { return None };
                    letters.push(char::from(b'a' + at as u8));
                    rest = &rest[part.len()..];
                }
                Some(HistoryValue::Text(letters))
            }
        }
    }
}

/// Converts a value for the editor if it can be drawn unchanged.
fn small(value: &Value) -> Option<HistoryValue> {
    let text = match value {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => text.to_string(),
    };
    HistoryValue::read(&text).filter(|item| !matches!(item, HistoryValue::Text(_)))
}
