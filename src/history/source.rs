//! The contents of a history file in a format-independent form, before a data model interprets
//! them.

use super::HistoryError;
use super::action::{self, RawAction};
use super::edn::{EdnForm, EdnMap};
use super::initial::StatedValue;
use super::time::Time;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::collections::{BTreeMap, BTreeSet};

/// The operations of a file.
#[derive(Default)]
pub struct RawHistory<'a> {
    pub model: Option<EdnForm<'a>>,
    pub initial: Vec<StatedValue<'a>>,
    pub clients: ClientIds,
    pub entries: Vec<RawOperation<'a>>,
    /// The line of each event, if timestamps are event numbers.
    pub lines: Vec<usize>,
    /// The `:index` of each event, if timestamps are event numbers.
    pub indices: Vec<u64>,
    /// The file's times in increasing order, if timestamps are their ranks.
    pub ranked: Vec<Time>,
    /// True if the events are numbered by their `:time`, which differs from the order of their lines.
    pub is_reordered: bool,
    /// True if the file has one line per client, and timestamps are columns.
    pub has_rows: bool,
    /// True if timestamps only order the operations of each client.
    pub is_untimed: bool,
    /// True if `add` was taken for an enqueue.
    pub assumes_queue: bool,
    /// True if the writes could have keys, but their pairs were taken for values.
    pub assumes_pairs: bool,
    /// The last line of a log, if it was skipped because it is cut.
    pub cut_line: Option<usize>,
}

/// An operation as read from a file.
#[derive(Default)]
pub struct RawOperation<'a> {
    pub line: usize,
    /// The operation's `index` field, or else its position in the file, counted from 0.
    pub index: u64,
    pub client: u32,
    pub key: Option<EdnForm<'a>>,
    pub start: u64,
    pub end: Option<u64>,
    /// True if the operation definitely did not take effect.
    pub has_failed: bool,
    /// True if the operation only sets its object's initial value.
    pub is_initial: bool,
    pub action: RawAction<'a>,
}

impl<'a> RawOperation<'a> {
    fn is_read(&self) -> bool {
        matches!(&*self.action.name, "read" | "get")
    }

    /// True if the operation neither changed nor showed anything, so that its form says nothing
    /// about the file.
    pub fn is_void(&self) -> bool {
        self.has_failed || self.is_read() && self.end.is_none()
    }

    /// True if the argument has the form `[k v]`, `[k nil]` for an operation without an argument,
    /// or `[k [a b]]` or `[k a b]` for one with two.
    fn has_key_in_value(&self) -> bool {
        let items = self.action.argument.as_ref().and_then(EdnForm::as_list);
        let Some(items) = items.filter(|_| self.key.is_none()) else { return false };
        // A versioned put has two arguments too.
        let takes_two = matches!(&*self.action.name, "cas" | "put");
        match (items, action::argument_count(&self.action.name)) {
            ([_, argument], Some(0)) => *argument == EdnForm::Nil,
            ([_, _], Some(1)) | ([_, EdnForm::List(_)], Some(2)) => true,
            ([_, _, _], _) => takes_two,
            _ => false,
        }
    }

    /// Returns the `k` of a read that has no argument and returned `[k v]`.
    fn key_in_result(&self) -> Option<&EdnForm<'a>> {
        let RawAction { argument, result, .. } = &self.action;
        let [key, _] = result.as_ref()?.as_list()? else { return None };
        let has_no_key = self.key.is_none() && matches!(argument, None | Some(EdnForm::Nil));
        // A list of two lists is what a set of pairs returns.
        (self.is_read() && has_no_key && key.as_list().is_none()).then_some(key)
    }

    /// True if the operation has a pair that is more likely a key with its value than one value: it
    /// begins with a name, ends with nil, or is `[k [a b]]` in a compare-and-set.
    fn suggests_key(&self) -> bool {
        let RawAction { name, argument, result, .. } = &self.action;
        let pair = if self.is_read() { result } else { argument };
        match pair.as_ref().and_then(EdnForm::as_list) {
            Some([first, ..]) if name == "cas" => first.as_list().is_none(),
            Some([first, second]) => first.as_name().is_some() || *second == EdnForm::Nil,
            _ => false,
        }
    }

    /// True if the operation is a transaction, by its name or by its value.
    pub fn is_transaction(&self) -> bool {
        let RawAction { name, argument, result, .. } = &self.action;
        matches!(&**name, "txn" | "transaction")
            || [argument, result].into_iter().flatten().any(has_micro_operations)
    }

    /// Describes the invocation for an error message.
    fn describe(&self) -> String {
        let value = self.action.argument.as_ref().filter(|value| **value != EdnForm::Nil);
        let value = value.map_or_default(|value| format!(" {}", value.to_error_excerpt()));
        format!("{}{value}", self.action.name)
    }
}

/// True for a list such as `[[:r 0 nil] [:w 1 7]]`, also if it has a key before it.
fn has_micro_operations(value: &EdnForm) -> bool {
    let is_micro_operation = |form: &EdnForm| {
        let Some([name, _, ..]) = form.as_list() else { return false };
        name.as_name()
            .is_some_and(|it| matches!(it, "r" | "w") || action::argument_count(it).is_some())
    };
    let is_list_of_them = |form: &EdnForm| {
        form.as_list().is_some_and(|all| !all.is_empty() && all.iter().all(is_micro_operation))
    };
    is_list_of_them(value) || matches!(value.as_list(), Some([_, rest]) if is_list_of_them(rest))
}

/// Assigns consecutive ids to client names.
#[derive(Clone, Debug, Default)]
pub struct ClientIds {
    by_name: BTreeMap<String, u32>,
    /// A cache of `by_name`, which saves formatting a number for every event.
    by_number: BTreeMap<i64, u32>,
    names: Vec<String>,
}

impl ClientIds {
    /// Returns the id of the client with this name or number in the file.
    pub fn intern(
        &mut self,
        name: &EdnForm,
        line: usize,
        expected: Phrase,
    ) -> Result<u32, HistoryError> {
        let EdnForm::Number(number) = name else {
            let text = name.as_name().ok_or_else(|| line_error(line, expected, Some(name)))?;
            return Ok(self.intern_name(text));
        };
        if let Some(id) = self.by_number.get(number) {
            return Ok(*id);
        }

        let id = self.intern_name(&number.to_string());
        self.by_number.insert(*number, id);
        Ok(id)
    }

    fn intern_name(&mut self, name: &str) -> u32 {
        *self.by_name.entry(name.to_owned()).or_insert_with(|| {
            self.names.push(name.to_owned());
            self.names.len() as u32 - 1
        })
    }

    pub fn name(&self, client: u32) -> &str {
        &self.names[client as usize]
    }

    pub fn into_names(self) -> Vec<String> {
        self.names
    }
}

impl RawHistory<'_> {
    fn is_from_events(&self) -> bool {
        !self.lines.is_empty()
    }

    /// Handles reads that are invoked without a key and return a pair, while all updates have pairs.
    /// If all pairs begin alike, that is their key. Otherwise each pair is one value of one register.
    ///
    /// Returns the error for a violation, if the pairs look like keys with their values. The
    /// history of several registers might then have another verdict.
    pub fn take_keys_from_results(&mut self) -> Option<HistoryError> {
        let effective = || self.entries.iter().filter(|entry| !entry.is_void());
        let updates = || effective().filter(|entry| !entry.is_read());
        let late = effective().find(|entry| entry.key_in_result().is_some())?;
        if !self.is_from_events() || !updates().all(RawOperation::has_key_in_value) {
            return None;
        }

        let written = updates().filter_map(|it| it.action.argument.as_ref()?.as_list()?.first());
        let read = effective().filter_map(RawOperation::key_in_result);
        if BTreeSet::from_iter(written.chain(read).map(key_name)).len() > 1 {
            let error = line_error(late.line, EARLY_KEY, Some(&EdnForm::Nil));
            return effective().any(RawOperation::suggests_key).then_some(error);
        }

        if effective().all(|entry| entry.has_key_in_value() || entry.key_in_result().is_some()) {
            for entry in &mut self.entries {
                if let Some(key) = entry.key_in_result().cloned() {
                    entry.action.argument = Some(EdnForm::List(vec![key, EdnForm::Nil]));
                }
            }
        }
        None
    }

    /// Extracts keys from the values if every operation that matters has one there.
    ///
    /// # Errors
    /// Returns an error if a read has an argument that would otherwise be ignored.
    pub fn split_keys(&mut self) -> Result<(), HistoryError> {
        let effective = || self.entries.iter().filter(|entry| !entry.is_void());
        if effective().next().is_none() || !effective().all(RawOperation::has_key_in_value) {
            let mut updates = effective().filter(|entry| !entry.is_read()).peekable();
            self.assumes_pairs =
                updates.peek().is_some() && updates.all(RawOperation::has_key_in_value);
            return self.reject_read_arguments();
        }

        self.entries.retain(RawOperation::has_key_in_value);
        for entry in &mut self.entries {
            let RawAction { argument, result, .. } = &mut entry.action;
            let (key, value) = split(argument.take());
            let items = result.as_ref().and_then(EdnForm::as_list);
            if items.is_some_and(|all| all.first() == key.as_ref()) {
                *result = split(result.take()).1;
            }
            (entry.key, *argument) = (key, value);
        }
        Ok(())
    }

    /// Fails if a read without a key is invoked with a list or a map. That says what to read, so
    /// the file is not about a single object.
    fn reject_read_arguments(&self) -> Result<(), HistoryError> {
        for entry in &self.entries {
            let RawAction { argument, result, .. } = &entry.action;
            let is_structured = argument.as_ref().is_some_and(|it| {
                matches!(it, EdnForm::Map(_))
                    || it.as_collection().is_some_and(|all| !all.is_empty())
            });
            // Bivalent's JSON has one value for both, and some tools copy the result to the invocation.
            let is_ignored = is_structured && argument != result && entry.key.is_none();
            if is_ignored && entry.is_read() && !entry.is_void() {
                return Err(line_error(entry.line, READ_ARGUMENT, argument.as_ref()));
            }
        }
        Ok(())
    }

    /// Checks that no two operations of one client overlap.
    ///
    /// # Errors
    /// Returns an error that cites the first overlapping pair.
    pub fn check_overlaps(&self) -> Result<(), HistoryError> {
        // The pairing of events has already rejected any overlap of their lines.
        if self.is_from_events() && !self.is_reordered {
            return Ok(());
        }

        let mut all: Vec<&RawOperation> = self.entries.iter().collect();
        all.sort_by_key(|entry| (entry.client, entry.start, entry.end.unwrap_or(u64::MAX)));
        for &[one, other] in all.array_windows() {
            // A client has abandoned an operation whose outcome is unknown.
            let is_over = one.end.is_none_or(|end| end <= other.start);
            if one.client == other.client && !is_over {
                return Err(overlap_error(self.clients.name(one.client), one, other));
            }
        }
        Ok(())
    }
}

/// Returns the name of a key, which is empty for nil.
pub fn key_name(key: &EdnForm) -> String {
    match key {
        EdnForm::Nil => String::new(),
        _ => key.as_name().map_or_else(|| key.to_text("nil"), str::to_owned),
    }
}

/// Splits a list into its first item and the rest.
fn split(value: Option<EdnForm>) -> (Option<EdnForm>, Option<EdnForm>) {
    let Some(EdnForm::List(mut items)) = value else { return (None, value) };
    let rest = items.split_off(1);
    let value = match <[EdnForm; 1]>::try_from(rest) {
        Ok([value]) => value,
        Err(rest) => EdnForm::List(rest),
    };
    (items.pop(), Some(value))
}

pub fn overlap_error(client: &str, one: &RawOperation, other: &RawOperation) -> HistoryError {
    let named = |entry: &RawOperation| (entry.line, entry.describe());
    HistoryError::Overlap { client: client.to_owned(), both: [named(one), named(other)] }
}

pub fn line_error(line: usize, expected: Phrase, found: Option<&EdnForm>) -> HistoryError {
    let found = found.map_or_else(|| "nothing".to_owned(), EdnForm::to_error_excerpt);
    HistoryError::Line { line, expected, found }
}

const READ_ARGUMENT: Phrase = phrase!(
    "nil as the argument of a read, or [key nil] if every other operation has a key too",
    "读操作的参数 nil；如果其他操作也都有键，则为 [键 nil]"
);
const EARLY_KEY: Phrase = phrase!(
    "[key nil] as the argument of a read that returns [key value] (if each pair is one value, give all operations the same :key instead)",
    " [键 nil]，因为这个读操作返回 [键 值]（如果每个二元组都是一个值，请改为给所有操作加上相同的 :key）"
);
const START: Phrase = phrase!("\"start\" with a time", " \"start\" 和一个时刻");
const TIME: Phrase = phrase!("a time from 0 to 1e20", " 0 到 1e20 之间的时刻");
const DO: Phrase = phrase!("\"do\" with a name", " \"do\" 和一个名称");
const CLIENT: Phrase =
    phrase!("\"client\" with a number or a name", " \"client\" 和一个编号或名称");
const RESULT: Phrase =
    phrase!("\"value\" with the result of the operation", " \"value\" 和该操作的返回值");

/// The fields of an operation besides its client, name and value.
const OTHER_FIELDS: [&str; 7] = ["start", "end", "key", "index", "error", "was_set", "before"];

/// Collects the operations of Bivalent's JSON format, each with its start and end time.
#[derive(Default)]
pub struct JsonOperations<'a> {
    clients: ClientIds,
    entries: Vec<RawOperation<'a>>,
    /// The start and end time of each operation as written, which may have decimal places.
    times: Vec<[Option<Time>; 2]>,
}

impl<'a> JsonOperations<'a> {
    /// Adds the next operation.
    ///
    /// # Errors
    /// Returns an error if a field is missing or invalid.
    pub fn push(&mut self, mut map: EdnMap<'a>) -> Result<(), HistoryError> {
        let line = map.line;
        let time = |value: Option<&EdnForm>| match value {
            None | Some(EdnForm::Nil) => Ok(None),
            Some(form) => {
                let time = Time::of(form).filter(|time| *time >= Time::default());
                time.map(Some).ok_or_else(|| line_error(line, TIME, Some(form)))
            }
        };
        let start = time(map.get("start"))?.ok_or_else(|| line_error(line, START, None))?;
        let end = time(map.get("end"))?;
        if end.is_some_and(|end| end < start) {
            let expected = phrase!("an end that is not before the start", "不早于开始的结束时刻");
            return Err(line_error(line, expected, map.get("end")));
        }
        let was_set = match map.get("was_set") {
            None | Some(EdnForm::Nil) => None,
            Some(EdnForm::Bool(was_set)) => Some(*was_set),
            other => {
                return Err(line_error(line, phrase!("true or false", " true 或 false"), other));
            }
        };
        let name = map.take("do").and_then(EdnForm::into_name);
        let name = name.ok_or_else(|| line_error(line, DO, None))?;
        let client = map.take("client").ok_or_else(|| line_error(line, CLIENT, None))?;
        let client = self.clients.intern(&client, line, CLIENT)?;
        let value = map.take("value");
        // Exports omit a result that is unknown. But beside an unknown field, it is probably misspelt.
        let lacks_result = action::returns_value(&name) && end.is_some() && value.is_none();
        let is_known =
            |field: &EdnForm| field.as_name().is_some_and(|it| OTHER_FIELDS.contains(&it));
        if lacks_result && let Some((field, _)) = map.fields.iter().find(|it| !is_known(&it.0)) {
            return Err(line_error(line, RESULT, Some(field)));
        }

        let (key, value) = match (map.take("key"), &value) {
            // A compare-and-set may list its key before the expected and the new value.
            (None, Some(EdnForm::List(items))) if name == "cas" && items.len() == 3 => split(value),
            (key, _) => (key, value),
        };
        let action = RawAction {
            name,
            argument: value.clone(),
            result: value.filter(|_| end.is_some()),
            error: map.take("error").map(Box::new),
            was_set,
            before: map.take("before").map(Box::new),
        };
        self.times.push([Some(start), end]);
        let index = map.get("index").and_then(EdnForm::as_u64).unwrap_or(self.entries.len() as u64);
        self.entries.push(RawOperation { line, index, client, key, action, ..Default::default() });
        Ok(())
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Combines the operations with the file's top-level fields.
    pub fn into_raw_history(self, mut head: EdnMap<'a>) -> RawHistory<'a> {
        let Self { clients, mut entries, times } = self;
        // The checkers take integers, so other times are replaced by their ranks.
        let mut ranked: Vec<Time> = Vec::new();
        if times.iter().flatten().flatten().any(|time| time.whole().is_none()) {
            ranked.extend(times.iter().flatten().flatten());
            ranked.sort_unstable();
            ranked.dedup();
        }
        let timestamp = |time: Time| match ranked.binary_search(&time) {
            Ok(rank) => rank as u64,
            Err(_) => time.whole().unwrap_or_default(),
        };
        for (entry, [start, end]) in entries.iter_mut().zip(times) {
            entry.start = start.map_or(0, timestamp);
            entry.end = end.map(timestamp);
        }

        let model = head.take("model").filter(|model| !matches!(model.as_name(), None | Some("")));
        let initial = Vec::from_iter(head.take("initial").map(|value| (None, value)));
        let is_untimed = head.get("times").and_then(EdnForm::as_name) == Some("none");
        RawHistory { model, initial, clients, entries, ranked, is_untimed, ..RawHistory::default() }
    }
}
