//! Converts a history file into one that can be drawn: all of it, a prefix, or the conflicting
//! operations. The verdicts always cover the whole file.

use super::{INITIAL, MOST_OPERATIONS, Sheet};
use crate::{Evidence, Operations, Question, Record, Verdict};
use bivalent_consistency::{LockAction, Operation, QueueAction, RegisterAction, Value};
use bivalent_wire::say;
use bivalent_wire::words::{Language, grouped};
use bivalent_wire::{Deed, Item, MOST_CLIENTS, MOST_OBJECTS, OperationView, OrderView};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of states searched for a verdict on a whole file, which takes a second or
/// two.
const PATIENCE: usize = 10_000_000;

/// An imported history with its verdicts, which cover all operations even if few are drawn.
#[derive(Clone, Debug)]
pub struct Imported {
    record: Arc<Record>,
    verdicts: [Verdict; 2],
    /// The drawn operations, as indices into the file's history.
    drawn: Vec<usize>,
}

impl Imported {
    pub fn title(&self, language: Language) -> String {
        say!(language, "A history from a file", "来自文件的历史")
    }

    pub fn about(&self, language: Language) -> String {
        let (all, shown) = (grouped(self.record.len() as u64), self.drawn.len());
        match &self.verdicts[0] {
            _ if self.drawn.len() == self.record.len() => {
                say!(language, "All {all} operations of the file.", "文件中的全部 {all} 个操作。")
            }
            _ if shown == 0 => say!(
                language,
                "The file has {all} operations. All of them are judged, and none are drawn.",
                "文件有 {all} 个操作。全部都已判断，但没有画出。"
            ),
            Verdict::No(_) => say!(
                language,
                "The file has {all} operations, and all are judged. These {shown} show what contradicts itself.",
                "文件有 {all} 个操作，全部都已判断。这里的 {shown} 个说明了矛盾所在。"
            ),
            _ => say!(
                language,
                "The file has {all} operations, and one order explains them all. These are the first {shown} of it.",
                "文件有 {all} 个操作，存在一种顺序能解释全部操作。这里是其中最先的 {shown} 个。"
            ),
        }
    }

    /// Returns the verdicts on the whole history, with indices translated to the drawn operations.
    pub fn lanes(&self, language: Language) -> Vec<OrderView> {
        let drawn = |places: &[u32]| {
            let place = |it: &u32| self.drawn.iter().position(|drawn| *drawn == *it as usize);
            places.iter().filter_map(place).map(|place| place as u32).collect()
        };
        let answers = Question::STRONG.iter().zip(&self.verdicts);
        let answers = answers.map(|(question, it)| self.record.answer(*question, it, language));
        answers
            .map(|answer| OrderView {
                order: drawn(&answer.order),
                conflict: drawn(&answer.conflict),
                ..answer
            })
            .collect()
    }

    /// Returns the verdicts for causal consistency and the session guarantees. Empty unless the
    /// objects are registers.
    pub fn weaker(&self, language: Language) -> Vec<OrderView> {
        let is_asked = matches!(self.record.operations, Operations::Register(_));
        let questions = Question::WEAK.into_iter().filter(|_| is_asked);
        let answers = questions.map(|question| self.record.judge(question, PATIENCE, language));
        let without_places =
            |answer| OrderView { order: Vec::new(), conflict: Vec::new(), ..answer };
        answers.map(without_places).collect()
    }

    pub fn is_drawn(&self) -> bool {
        !self.drawn.is_empty()
    }

    /// The names of the clients that are drawn.
    pub fn clients(&self) -> Vec<String> {
        let clients: BTreeSet<u32> =
            self.drawn.iter().map(|place| self.record.client_number(*place)).collect();
        clients.into_iter().map(|client| self.record.client_name(client)).collect()
    }

    /// Describes the `nth` drawn operation.
    pub fn told(&self, nth: usize, language: Language) -> Option<String> {
        self.drawn.get(nth).map(|place| self.record.told(*place, language))
    }

    /// Describes the conflicting operations, if none are drawn.
    pub fn listed(&self, language: Language) -> Vec<String> {
        let Verdict::No(conflict) = &self.verdicts[0] else { return Vec::new() };
        if self.is_drawn() {
            return Vec::new();
        }
        let told = |row: Evidence| {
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
        let rows = self.record.evidence(&conflict.operations, language);
        rows.into_iter().take(MOST_OPERATIONS).map(told).collect()
    }
}

/// An operation of the file, before its values and times are renamed for drawing.
struct Recorded {
    client: u32,
    object: u32,
    start: u64,
    end: Option<u64>,
    deed: Deed,
    value: Value,
    expected: Value,
}

impl Recorded {
    fn of<A>(one: &Operation<A>, (deed, value, expected): (Deed, Value, Value)) -> Self {
        let Operation { client, object, start, end, .. } = *one;
        Self { client, object, start, end, deed, value, expected }
    }

    /// True if this operation may have written all or part of the value that `other` observed.
    fn wrote_for(&self, other: &Self) -> bool {
        let told = if other.deed.has_expected() { &other.expected } else { &other.value };
        let is_told = other.deed.asks() || other.deed.has_expected();
        let writes = !self.deed.asks() && self.deed != Deed::Miss && self.deed.has_value();
        let is_part = match (told, &self.value) {
            (Value::Text(told), Value::Text(part)) if self.deed == Deed::Append => {
                told.contains(&**part)
            }
            (told, value) => told == value,
        };
        is_told && writes && self.object == other.object && is_part
    }
}

/// Checks a file's history and draws as much as fits: all of it, a prefix of its linearization, or
/// its conflict.
pub fn sheet(record: Record) -> (Sheet, Imported) {
    let verdicts = [record.linearizable(PATIENCE), record.sequential(PATIENCE)];
    let all = recorded(&record);
    let parts: Vec<BTreeSet<usize>> = match &verdicts[0] {
        _ if all.is_empty() => Vec::new(),
        // A prefix of a linearization is itself linearizable.
        Verdict::Yes { order } => {
            let first = |count: usize| order.iter().copied().take(count).collect();
            [all.len(), MOST_OPERATIONS, 30, 15, 8].map(first).to_vec()
        }
        // A conflict is self-explanatory together with the writes of its values.
        Verdict::No(conflict) => {
            let core: Vec<&Recorded> = conflict.operations.iter().map(|it| &all[*it]).collect();
            let writes = |place: &usize| core.iter().any(|one| all[*place].wrote_for(one));
            let writers = (0..all.len()).filter(writes);
            let core = conflict.operations.iter().copied();
            let part = writers.chain(core.clone()).collect();
            let nearest = record.with_sources(&conflict.operations);
            vec![(0..all.len()).collect(), part, nearest, core.collect()]
        }
        Verdict::Unknown { .. } => vec![(0..all.len()).collect()],
    };
    let initial = first_value(&record, &verdicts[0]);
    let drawn = parts.into_iter().find_map(|part| Some((drawn(&all, &part, &initial)?, part)));
    let (sheet, drawn) = drawn.unwrap_or_else(|| (Sheet::of(Vec::new(), INITIAL), BTreeSet::new()));
    let drawn = drawn.into_iter().collect();
    (sheet, Imported { record: Arc::new(record), verdicts, drawn })
}

/// Returns the initial value of the registers: the known one, the one that the linearization
/// assumes, or the default.
fn first_value(record: &Record, verdict: &Verdict) -> Value {
    let Operations::Register(history) = &record.operations else { return Value::default() };
    let assumed = || match verdict {
        Verdict::Yes { order } => record.exclusions.assumed(history, order).into_iter().next(),
        _ => None,
    };
    let initial = history.object.initial().cloned();
    initial.or_else(|| Some(assumed()?.1)).unwrap_or_default()
}

/// Converts the operations to the editor's kinds. Empty if the editor does not support the data
/// model.
fn recorded(record: &Record) -> Vec<Recorded> {
    let nothing = Value::default;
    match &record.operations {
        Operations::Register(history) => {
            let of = |one: &Operation<RegisterAction>| {
                let deed = match one.action.clone() {
                    RegisterAction::Read(value) => {
                        (Deed::Read, value.unwrap_or_default(), nothing())
                    }
                    RegisterAction::Write(value) => (Deed::Write, value, nothing()),
                    RegisterAction::Append { end, .. } => {
                        (Deed::Append, Value::Text(end), nothing())
                    }
                    RegisterAction::Add(more) => (Deed::Add, more.into(), nothing()),
                    RegisterAction::CompareAndSet { expected, new, was_set } => {
                        let deed = if was_set == Some(false) { Deed::Miss } else { Deed::Swap };
                        (deed, new, expected)
                    }
                };
                Recorded::of(one, deed)
            };
            history.operations.iter().map(of).collect()
        }
        Operations::Queue(history) => {
            let of = |one: &Operation<QueueAction>| {
                let (deed, value) = match one.action.clone() {
                    QueueAction::Enqueue(value) => (Deed::Enqueue, value),
                    QueueAction::Dequeue(value) => {
                        (Deed::Dequeue, value.flatten().unwrap_or_default())
                    }
                };
                Recorded::of(one, (deed, value, nothing()))
            };
            history.operations.iter().map(of).collect()
        }
        Operations::Lock(history) => {
            let of = |one: &Operation<LockAction>| {
                let is_first = one.action == LockAction::Acquire;
                let deed = if is_first { Deed::Acquire } else { Deed::Release };
                Recorded::of(one, (deed, nothing(), nothing()))
            };
            history.operations.iter().map(of).collect()
        }
        Operations::Versioned(_)
        | Operations::Set(_)
        | Operations::Bag(_)
        | Operations::OwnedLock(_) => Vec::new(),
    }
}

/// Draws the selected operations, with clients, objects, times and values renamed to small
/// equivalents. Returns `None` if there are too many of any.
fn drawn(all: &[Recorded], places: &BTreeSet<usize>, initial: &Value) -> Option<Sheet> {
    if places.is_empty() || places.len() > MOST_OPERATIONS {
        return None;
    }
    let some = || places.iter().map(|place| &all[*place]);
    let clients = ranks(some().map(|one| one.client));
    let objects = ranks(some().map(|one| one.object));
    if clients.len() > MOST_CLIENTS as usize || objects.len() > MOST_OBJECTS as usize {
        return None;
    }
    let times = ranks(some().flat_map(|one| [Some(one.start), one.end]).flatten());
    let values = some().flat_map(|one| [&one.value, &one.expected]).chain([initial]);
    let items = Items::of(values, some().filter(|one| one.deed == Deed::Append))?;
    // Additions are correct only if numbers keep their values.
    if !matches!(items, Items::Numbers) && some().any(|one| one.deed == Deed::Add) {
        return None;
    }
    let view = |one: &Recorded| {
        let view = OperationView {
            client: clients[&one.client],
            start: times[&one.start] * 4,
            end: one.end.map(|end| times[&end] * 4),
            of: objects[&one.object],
            deed: one.deed,
            value: items.item(&one.value)?,
            expected: items.item(&one.expected)?,
            ..OperationView::default()
        };
        OperationView::read(&view.text())
    };
    let operations: Option<Vec<_>> = some().map(view).collect();
    Some(Sheet::of(operations?, items.item(initial)?))
}

/// Maps each distinct item to its rank in increasing order.
fn ranks<T: Ord>(all: impl Iterator<Item = T>) -> BTreeMap<T, u32> {
    let all: BTreeSet<T> = all.collect();
    all.into_iter().zip(0..).collect()
}

/// The mapping from a file's values to drawn values.
enum Items {
    /// Small numbers are drawn unchanged.
    Numbers,
    /// Other values are drawn as their rank.
    Places(Vec<Value>),
    /// Strings built by appends are drawn with one letter per appended part.
    Parts(Vec<Value>),
}

impl Items {
    fn of<'a>(
        values: impl Iterator<Item = &'a Value>,
        appended: impl Iterator<Item = &'a Recorded>,
    ) -> Option<Self> {
        let mut parts: Vec<Value> = appended.map(|one| one.value.clone()).collect();
        let values: BTreeSet<&Value> = values.collect();
        if parts.is_empty() {
            let is_small = values.iter().all(|value| small(value).is_some());
            let others = values.into_iter().filter(|value| **value != Value::default());
            return Some(if is_small {
                Self::Numbers
            } else {
                Self::Places(others.cloned().collect())
            });
        }
        parts.sort();
        parts.dedup();
        (parts.len() <= 26).then_some(Self::Parts(parts))
    }

    fn item(&self, value: &Value) -> Option<Item> {
        if *value == Value::default() {
            return Some(Item::Nothing);
        }
        match self {
            Self::Numbers => small(value),
            Self::Places(all) => {
                all.iter().position(|it| it == value).map(|at| Item::Number(at as u32 + 1))
            }
            Self::Parts(parts) => {
                let Value::Text(text) = value else { return None };
                let (mut rest, mut letters) = (&**text, String::new());
                while !rest.is_empty() {
                    let starts = |part: &Value| matches!(part, Value::Text(part) if rest.starts_with(&**part));
                    // The parts are sorted, so the last match is the longest.
                    let at = parts.iter().rposition(starts)?;
                    let Value::Text(part) = &parts[at] else { return None };
                    letters.push(char::from(b'a' + at as u8));
                    rest = &rest[part.len()..];
                }
                Some(Item::Text(letters))
            }
        }
    }
}

/// Returns the value as an item if it can be drawn unchanged.
fn small(value: &Value) -> Option<Item> {
    let text = match value {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => text.to_string(),
    };
    Item::read(&text).filter(|item| !matches!(item, Item::Text(_)))
}
