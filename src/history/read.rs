//! Reads a history file: detects its format and infers its data model.

use super::action::{FileCodec, argument_count, operation_names};
use super::edn::{EdnForm, for_each_map};
use super::events::{EventPairer, JepsenEvent};
use super::failure::{FailedOperation, FailureKind};
use super::source::{JsonOperations, RawHistory, RawOperation, key_name, line_error};
use super::{
    ConsistencyVerdict, DEFAULT_LIMIT, DataModelKind, FileKind, HistoryError, MAX_FILE_BYTES,
    RecordedHistory, TimeBase, TypedHistory, log, textbook,
};
use bivalent_consistency::{
    Bag, DataModel, GrowOnlySet, History, Lock, Operation, OwnedLock, Queue, Register,
    VersionedEntry,
};
use bivalent_wire::{notation, phrase};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// True if the text is meant to be a history, even a malformed one.
pub fn is_history(text: &str) -> bool {
    is_recorded(text) || textbook::is_textbook(text)
}

/// Returns an error that names the operations, if the text consists of lines such as `P1: inc(x)`.
pub fn unknown_operations(text: &str) -> Option<HistoryError> {
    textbook::vocabulary::explain_unread(&textbook::normalize(text))
}

/// True if the text is meant to be in one of the formats that programs write.
fn is_recorded(text: &str) -> bool {
    let signs = [":process", "\"process\"", "\"operations\"", "\"bivalent-history\""];
    let is_blank = text.trim().is_empty();
    let is_own = || text.contains("\"client\"") && text.contains("\"do\"");
    is_blank || signs.iter().any(|sign| text.contains(sign)) || is_own() || log::is_log(text)
}

/// Reads a history. If `model` is `None`, it is taken from the file or inferred from the operation
/// names.
///
/// # Errors
/// Returns an error that names the faulty line and what was expected there, or says why there is
/// nothing to check.
pub fn read(text: &str, model: Option<DataModelKind>) -> Result<RecordedHistory, HistoryError> {
    if let Some(kind) = FileKind::by_signature(text) {
        return Err(HistoryError::OtherKind(kind));
    }
    if text.len() > MAX_FILE_BYTES {
        return Err(HistoryError::TooLarge);
    }
    if !is_recorded(text) && textbook::is_textbook(text) {
        if text.len() > notation::MAX_BYTES {
            let expected = phrase!("at most 64 KiB in this notation", "不超过 64 KiB 的文本");
            let found = format!("{} KiB", text.len().div_ceil(1024));
            return Err(HistoryError::Line { line: 1, expected, found });
        }
        return interpret(textbook::read(&textbook::normalize(text))?, model);
    }
    // Classic Mac OS line endings.
    let text = match text.contains('\r') && !text.trim_end().contains('\n') {
        true => text.replace('\r', "\n").into(),
        false => Cow::Borrowed(text),
    };
    let logged = log::extract_logged_events(&text)?;
    let source = match (&logged, first_data(&text)) {
        (None, Some((line, rest))) => parse_maps(&text, rest, line)?,
        _ => {
            let mut events = EventPairer::default();
            log::read_events(logged.as_deref().unwrap_or(&text), logged.is_some(), &mut events)?;
            events.into_raw_history()?
        }
    };
    if source.entries.is_empty() {
        return Err(other_kind(&text, unknown_operations(&text).unwrap_or(HistoryError::Empty)));
    }
    interpret(source, model)
}

/// Gives the operations of a file their meaning in a data model.
fn interpret(
    mut source: RawHistory,
    model: Option<DataModelKind>,
) -> Result<RecordedHistory, HistoryError> {
    source.check_overlaps()?;
    if let Some(transaction) = source.entries.iter().find(|entry| entry.is_transaction()) {
        return Err(HistoryError::Transactions { line: transaction.line });
    }
    // The pairs of a versioned store are values with their versions.
    let has_versions = is_versioned(&source.entries);
    let ambiguity = if has_versions { None } else { source.take_keys_from_results() };
    source.split_keys()?;
    take_initial(&mut source);
    let record = in_model(source, model);

    // An order that explains one register of pairs also explains a register for each key.
    let is_valid = |record: &RecordedHistory| {
        matches!(record.linearizable(DEFAULT_LIMIT), ConsistencyVerdict::Yes { .. })
    };
    match ambiguity {
        Some(error) if !record.as_ref().is_ok_and(is_valid) => Err(error),
        _ => record,
    }
}

/// Builds the history in the given data model, or else in the one that the file names or implies.
fn in_model(
    mut source: RawHistory,
    model: Option<DataModelKind>,
) -> Result<RecordedHistory, HistoryError> {
    let parse_model = |name: EdnForm| {
        let named = name.as_name().map(|name| name.trim().to_lowercase());
        let model = named.as_deref().and_then(DataModelKind::named);
        model.ok_or_else(|| line_error(1, DataModelKind::EXPECTED, Some(&name)))
    };
    let named = source.model.take().map(parse_model).transpose()?;
    let model = match model.or(named) {
        Some(model) => model,
        None => infer_model(&source.entries)?,
    };
    if source.entries.iter().all(|entry| entry.has_failed) {
        let has_operations = !source.entries.is_empty();
        return Err(if has_operations { HistoryError::AllFailed } else { HistoryError::Empty });
    }
    match model {
        DataModelKind::Queue => build_history(TypedHistory::Queue, Queue::default(), model, source),
        DataModelKind::Bag => build_history(TypedHistory::Bag, Bag::default(), model, source),
        DataModelKind::Set => build_history(TypedHistory::Set, GrowOnlySet, model, source),
        DataModelKind::Versioned => {
            build_history(TypedHistory::Versioned, VersionedEntry::default(), model, source)
        }
        DataModelKind::Lock => build_history(TypedHistory::Lock, Lock, model, source),
        DataModelKind::OwnedLock => {
            build_history(TypedHistory::OwnedLock, OwnedLock, model, source)
        }
        DataModelKind::Counter
        | DataModelKind::Register
        | DataModelKind::CasRegister
        | DataModelKind::Store => {
            let is_counter = model == DataModelKind::Counter;
            let register = if is_counter { Register::counter() } else { Register::default() };
            let (initial, assumes_pairs) = (mem::take(&mut source.initial), source.assumes_pairs);
            let mut record = build_history(TypedHistory::Register, register, model, source)?;
            record.assumes_pairs = assumes_pairs;
            record.is_initial_assumed = !is_counter;
            record.state_initial_values(initial);
            Ok(record)
        }
    }
}

/// Finds the first line that starts like EDN or JSON, skipping any title above it. Returns its
/// number and the text from there on.
fn first_data(text: &str) -> Option<(usize, &str)> {
    let mut rest = text;
    for (at, line) in text.split_inclusive('\n').enumerate() {
        let begins = line.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
        if begins.starts_with(['{', '[', '(']) || begins.starts_with("#jepsen") {
            return Some((at + 1, rest));
        }
        if log::is_event(line) {
            return None;
        }
        rest = &rest[line.len()..];
    }
    None
}

/// Returns an error that names the kind of a file without operations, or `error` if the kind is not
/// recognized.
fn other_kind(text: &str, error: HistoryError) -> HistoryError {
    FileKind::of(text)
        .filter(|kind| *kind != FileKind::History)
        .map_or(error, HistoryError::OtherKind)
}

/// Parses Jepsen's event maps or Bivalent's JSON. `rest` is the part of `text` from line `line` on.
fn parse_maps<'a>(text: &str, rest: &'a str, line: usize) -> Result<RawHistory<'a>, HistoryError> {
    let mut events = EventPairer::default();
    let mut own = JsonOperations::default();
    let head = for_each_map(rest, line, |map| {
        let has = |names: &[&str]| names.iter().any(|name| map.get(name).is_some());
        if has(&["do", "client"]) {
            own.push(map)
        } else if events.is_empty()
            && own.is_empty()
            && !has(&["process", "f"])
            && !is_history(text)
        {
            Err(HistoryError::OtherKind(FileKind::Data))
        } else {
            events.push(JepsenEvent::from_map(map)?)
        }
    });
    // After the first operation, an error means a malformed history and not another format.
    let is_unread = events.is_empty() && own.is_empty();
    let head = head.map_err(|error| if is_unread { other_kind(text, error) } else { error })?;
    Ok(match events.is_empty() {
        true => own.into_raw_history(head.unwrap_or_default()),
        false => events.into_raw_history()?,
    })
}

/// Infers the data model from the operation names.
fn infer_model(entries: &[RawOperation]) -> Result<DataModelKind, HistoryError> {
    let mut has: BTreeSet<&str> = BTreeSet::new();
    has.extend(entries.iter().map(|entry| &*entry.action.name));
    let known = entries.iter().find(|entry| argument_count(&entry.action.name).is_some());
    let model = known.map(|entry| match &*entry.action.name {
        "get" | "put" | "append" if is_versioned(entries) => DataModelKind::Versioned,
        "get" | "put" | "append" => DataModelKind::Store,
        "acquire" | "release" => DataModelKind::Lock,
        "enqueue" | "dequeue" | "drain" if has.contains("drain") => DataModelKind::Bag,
        "enqueue" | "dequeue" => DataModelKind::Queue,
        _ if has.contains("cas") => DataModelKind::CasRegister,
        _ if !has.contains("add") => DataModelKind::Register,
        _ if has.contains("write") => DataModelKind::CasRegister,
        _ if adds_to_a_set(entries) => DataModelKind::Set,
        _ => DataModelKind::Counter,
    });
    let unknown = entries.iter().find(|entry| argument_count(&entry.action.name).is_none());
    if let Some(RawOperation { line, action: raw, .. }) = unknown {
        const ALL: bivalent_wire::words::Phrase = phrase!(
            "read, write, cas, add, get, put, append, enqueue, dequeue, drain, acquire or release",
            " read、write、cas、add、get、put、append、enqueue、dequeue、drain、acquire 或 release"
        );
        let expected = model.map_or(ALL, operation_names);
        return Err(line_error(*line, expected, Some(&EdnForm::Symbol(&raw.name))));
    }
    model.ok_or(HistoryError::Empty)
}

/// Returns the operations whose form says something about the file.
fn effective<'a, 'b>(
    entries: &'a [RawOperation<'b>],
) -> impl Iterator<Item = &'a RawOperation<'b>> {
    entries.iter().filter(|entry| !entry.is_void())
}

/// True if every put has a version besides its value.
fn is_versioned(entries: &[RawOperation]) -> bool {
    let puts = || entries.iter().filter(|entry| entry.action.name == "put");
    let has_version = |entry: &RawOperation| {
        let asked = entry.action.argument.as_ref().and_then(EdnForm::as_list);
        matches!(asked, Some([_, EdnForm::Number(_)]))
    };
    puts().any(has_version) && puts().all(|entry| entry.has_failed || has_version(entry))
}

/// True if an argument is not a number or a read returns a list.
fn adds_to_a_set(entries: &[RawOperation]) -> bool {
    effective(entries).any(|RawOperation { action: raw, .. }| match &*raw.name {
        "read" => raw.result.as_ref().and_then(EdnForm::as_collection).is_some(),
        _ => !matches!(raw.argument, Some(EdnForm::Number(_))),
    })
}

/// Moves the writes that only set initial values into `source.initial`.
fn take_initial(source: &mut RawHistory) {
    let writes = source.entries.extract_if(.., |entry| entry.is_initial);
    let stated = writes.filter_map(|it| Some((it.key.as_ref().map(key_name), it.action.argument?)));
    source.initial.extend(stated);
}

/// True if appends return the previous text. In other files they echo their argument.
fn appends_return_previous(entries: &[RawOperation]) -> bool {
    let mut appends = effective(entries).filter(|entry| entry.action.name == "append");
    appends
        .any(|RawOperation { action: raw, .. }| raw.result.is_some() && raw.result != raw.argument)
}

/// Yields the items in order, and frees their memory meanwhile for what is built from them.
fn drain_and_free<T>(mut items: Vec<T>) -> impl Iterator<Item = T> {
    items.reverse();
    std::iter::from_fn(move || {
        if items.len() < items.capacity() / 8 * 7 {
            items.shrink_to_fit();
        }
        items.pop()
    })
}

fn build_history<O: DataModel<Action: FileCodec>>(
    wrap: fn(History<O>) -> TypedHistory,
    object: O,
    model: DataModelKind,
    source: RawHistory,
) -> Result<RecordedHistory, HistoryError> {
    let RawHistory { entries, lines, has_rows, .. } = source;
    let shares_lines = lines.array_windows().any(|[a, b]| a == b)
        || !has_rows && entries.array_windows().any(|[a, b]| a.line == b.line);
    let mut numbers: BTreeMap<Option<String>, u32> = BTreeMap::new();
    let mut drained = BTreeSet::new();
    let mut record = RecordedHistory {
        clients: source.clients.into_names(),
        is_untimed: source.is_untimed,
        assumes_queue: source.assumes_queue,
        is_reordered: source.is_reordered,
        cut_line: source.cut_line,
        ..RecordedHistory::empty(model)
    };
    let enqueued = entries.iter().filter(|entry| entry.action.name == "enqueue").count();
    let returns_previous = appends_return_previous(&entries);
    let mut operations = Vec::with_capacity(entries.len());
    for entry in drain_and_free(entries) {
        let RawOperation { line, index, client, key, start, end, has_failed, .. } = entry;
        let mut raw = entry.action;
        // `memcmp` is slow on the dangling pointer of an empty string, which most files have here.
        let key = key.as_ref().map(key_name).filter(|key| !key.is_empty());
        let object = *numbers.entry(key).or_insert_with_key(|key| {
            record.keys.push(key.clone().unwrap_or_default());
            record.keys.len() as u32 - 1
        });
        if returns_previous {
            raw.before = raw.result.clone().filter(|answer| *answer != EdnForm::Nil).map(Box::new);
        }
        let failure = |kind| FailedOperation { line, index, client, object, start, end, kind };
        record.failures.extend(FailureKind::from_operation(model, &raw, has_failed).map(failure));
        if has_failed {
            record.failed_count += 1;
            continue;
        }
        record.operation_count += 1;

        // One drain with unknown outcome stands for all: it was invoked first and may have dequeued
        // everything.
        let is_endless = raw.name == "drain" && end.is_none();
        let max_taken = if is_endless && !drained.insert(object) { 0 } else { enqueued };
        let actions = O::Action::read_all(model, &raw, max_taken).map_err(|expected| {
            let name = EdnForm::Symbol(&raw.name);
            let is_unknown = expected == operation_names(model);
            line_error(line, expected, if is_unknown { Some(&name) } else { raw.argument.as_ref() })
        })?;
        record.lines.resize(record.lines.len() + actions.len(), line);
        if shares_lines {
            record.indices.resize(record.lines.len(), index);
        }
        let operation = |action| Operation { client, object, start, end, action };
        operations.extend(actions.into_iter().map(operation));
    }
    record.time_base = match (lines.is_empty(), shares_lines) {
        _ if has_rows => TimeBase::Columns,
        (true, _) => TimeBase::Timed(source.ranked),
        (false, true) => TimeBase::Indices(source.indices),
        (false, false) => TimeBase::Lines(lines),
    };
    record.operations = wrap(History { object, operations });
    Ok(record)
}
