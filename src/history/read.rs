//! Reads a history file: detects its format and infers its data model.

use super::action::{InFiles, arity, names, value};
use super::events::{Event, Pairing};
use super::failure::{self, Failure, FailureKind};
use super::form::{Form, each_map};
use super::source::{Entry, Own, Source, wrong};
use super::{BadHistory, Events, FileKind, MAX_FILE, Model, Record, log};
use bivalent_consistency::{
    Bag, History, Lock, Operation, OwnedLock, Queue, Register, Set, Versioned,
};
use bivalent_wire::phrase;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// True if the text is meant to be a history, even a malformed one.
pub fn is_history(text: &str) -> bool {
    let signs = ["\"bivalent-history\"", "\"operations\"", ":process", "\"process\""];
    let is_blank = text.trim().is_empty();
    let is_own = text.contains("\"client\"") && text.contains("\"do\"");
    is_blank || is_own || signs.iter().any(|sign| text.contains(sign)) || log::is_log(text)
}

/// Reads a history. If `model` is `None`, it is taken from the file or inferred from the operation
/// names.
///
/// # Errors
/// Returns an error that names the faulty line and what was expected there, or says why there is
/// nothing to check.
pub fn read(text: &str, model: Option<Model>) -> Result<Record, BadHistory> {
    if let Some(kind) = FileKind::by_signature(text) {
        return Err(BadHistory::OtherKind(kind));
    }
    if text.len() > MAX_FILE {
        return Err(BadHistory::TooLarge);
    }
    // Classic Mac OS line endings.
    let text = match text.contains('\r') && !text.trim_end().contains('\n') {
        true => text.replace('\r', "\n").into(),
        false => Cow::Borrowed(text),
    };
    let logged = log::logged_events(&text)?;
    let mut source = match (&logged, first_data(&text)) {
        (None, Some((line, rest))) => data(&text, rest, line)?,
        _ => {
            let mut events = Pairing::default();
            log::read(logged.as_deref().unwrap_or(&text), logged.is_some(), &mut events)?;
            events.source()
        }
    };
    if source.entries.is_empty() {
        return Err(other_kind(&text, BadHistory::Empty));
    }
    source.check_overlaps()?;
    source.split_keys();
    take_initial(&mut source);
    let named = match source.model.take() {
        None => None,
        Some(name) => {
            let named = name.name().map(|name| name.trim().to_lowercase());
            let model = named.as_deref().and_then(Model::named);
            Some(model.ok_or_else(|| wrong(1, Model::EXPECTED, Some(&name)))?)
        }
    };
    let model = match model.or(named) {
        Some(model) => model,
        None => guess(&source.entries)?,
    };
    if source.entries.iter().all(|entry| entry.has_failed) {
        let has_operations = !source.entries.is_empty();
        return Err(if has_operations { BadHistory::AllFailed } else { BadHistory::Empty });
    }
    match model {
        Model::Queue => record(Queue::default(), model, source),
        Model::Bag => record(Bag::default(), model, source),
        Model::Set => record(Set, model, source),
        Model::Versioned => record(Versioned::default(), model, source),
        Model::Lock => record(Lock, model, source),
        Model::OwnedLock => record(OwnedLock, model, source),
        Model::Counter => {
            let initial = source.initial.as_ref().map_or(0.into(), |form| value(model, form));
            record(Register::new(initial), model, source)
        }
        Model::Register | Model::CasRegister | Model::Store => {
            let initial = source.initial.as_ref().map(|form| value(model, form));
            record(initial.map_or_else(Register::unknown, Register::new), model, source)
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

/// Names a file in which no operation was found, or returns `error` if the file is of no other known kind.
fn other_kind(text: &str, error: BadHistory) -> BadHistory {
    FileKind::of(text)
        .filter(|kind| *kind != FileKind::History)
        .map_or(error, BadHistory::OtherKind)
}

/// Parses Jepsen's event maps or Bivalent's JSON. `rest` is the part of `text` from line `line` on.
fn data<'a>(text: &str, rest: &'a str, line: usize) -> Result<Source<'a>, BadHistory> {
    let (mut events, mut own) = (Pairing::default(), Own::default());
    let head = each_map(rest, line, |map| {
        let has = |names: &[&str]| names.iter().any(|name| map.get(name).is_some());
        if has(&["do", "client"]) {
            own.take(map)
        } else if events.is_empty()
            && own.is_empty()
            && !has(&["process", "f"])
            && !is_history(text)
        {
            Err(BadHistory::OtherKind(FileKind::Data))
        } else {
            events.take(Event::of(map)?)
        }
    });
    // After the first operation, an error means a malformed history and not another format.
    let is_unread = events.is_empty() && own.is_empty();
    let head = head.map_err(|error| if is_unread { other_kind(text, error) } else { error })?;
    Ok(match events.is_empty() {
        true => own.source(head.unwrap_or_default()),
        false => events.source(),
    })
}

/// Infers the data model from the operation names.
fn guess(entries: &[Entry]) -> Result<Model, BadHistory> {
    let mut has: BTreeSet<&str> = BTreeSet::new();
    for Entry { line, written, .. } in entries {
        if !has.contains(&*written.name) {
            if matches!(&*written.name, "txn" | "transaction") {
                return Err(BadHistory::Transactions { line: *line });
            }
            has.insert(&written.name);
        }
    }
    let known = entries.iter().find(|entry| arity(&entry.written.name).is_some());
    let model = known.map(|entry| match &*entry.written.name {
        "get" | "put" | "append" if is_versioned(entries) => Model::Versioned,
        "get" | "put" | "append" => Model::Store,
        "acquire" | "release" => Model::Lock,
        "enqueue" | "dequeue" | "drain" if has.contains("drain") => Model::Bag,
        "enqueue" | "dequeue" => Model::Queue,
        _ if has.contains("cas") => Model::CasRegister,
        _ if !has.contains("add") => Model::Register,
        _ if has.contains("write") => Model::CasRegister,
        _ if adds_to_a_set(entries) => Model::Set,
        _ => Model::Counter,
    });
    let unknown = entries.iter().find(|entry| arity(&entry.written.name).is_none());
    if let Some(Entry { line, written, .. }) = unknown {
        const ALL: bivalent_wire::words::Phrase = phrase!(
            "read, write, cas, add, get, put, append, enqueue, dequeue, drain, acquire or release",
            " read、write、cas、add、get、put、append、enqueue、dequeue、drain、acquire 或 release"
        );
        let expected = model.map_or(ALL, names);
        return Err(wrong(*line, expected, Some(&Form::Word(&written.name))));
    }
    model.ok_or(BadHistory::Empty)
}

/// True if every put has a version besides its value.
fn is_versioned(entries: &[Entry]) -> bool {
    let mut puts = entries.iter().filter(|entry| entry.written.name == "put").peekable();
    let has_version = |entry: &Entry| {
        let asked = entry.written.asked.as_ref().and_then(Form::list);
        matches!(asked, Some([_, Form::Number(_)]))
    };
    puts.peek().is_some() && puts.all(has_version)
}

/// True if an argument is not a number or a read returns a list.
fn adds_to_a_set(entries: &[Entry]) -> bool {
    entries.iter().any(|Entry { written, .. }| match &*written.name {
        "read" => written.answered.as_ref().and_then(Form::list).is_some(),
        _ => !matches!(written.asked, Some(Form::Number(_))),
    })
}

/// Moves the writes that only set initial values into `source.initial`, if they all write the same
/// value.
fn take_initial<'a>(source: &mut Source<'a>) {
    let initial = |entry: &&Entry<'a>| entry.is_initial;
    let mut values = source.entries.iter().filter(initial).map(|entry| entry.written.asked.clone());
    let Some(first) = values.next().flatten() else { return };
    if values.all(|value| value.as_ref() == Some(&first)) {
        source.entries.retain(|entry| !entry.is_initial);
        source.initial = Some(first);
    }
}

/// True if appends return the previous text. In other files they echo their argument.
fn tells_before(entries: &[Entry]) -> bool {
    let mut appends = entries.iter().filter(|entry| entry.written.name == "append");
    appends.any(|Entry { written, .. }| {
        written.answered.is_some() && written.answered != written.asked
    })
}

fn record<O: InFiles>(object: O, model: Model, source: Source) -> Result<Record, BadHistory> {
    let Source { clients, entries, lines, indices, decimals, .. } = source;
    let shares_lines = lines.windows(2).any(|pair| pair[0] == pair[1])
        || entries.windows(2).any(|pair| pair[0].line == pair[1].line);
    let mut numbers: BTreeMap<String, u32> = BTreeMap::new();
    let mut drained = BTreeSet::new();
    let mut record = Record { clients: clients.into_names(), ..Record::empty(model) };
    let enqueued = entries.iter().filter(|entry| entry.written.name == "enqueue").count();
    let tells_before = tells_before(&entries);
    let mut operations = Vec::with_capacity(entries.len());
    for Entry { line, index, client, key, start, end, has_failed, mut written, .. } in entries {
        let key = match key {
            None | Some(Form::Nil) => String::new(),
            Some(key) => key.name().map_or_else(|| key.write("nil"), str::to_owned),
        };
        let object = *numbers.entry(key).or_insert_with_key(|key| {
            record.keys.push(key.clone());
            record.keys.len() as u32 - 1
        });
        if tells_before {
            written.before = written.answered.clone().filter(|answer| *answer != Form::Nil);
        }
        // One drain with unknown outcome stands for all: it was invoked first and may have dequeued
        // everything.
        let is_endless = written.name == "drain" && end.is_none();
        let most = if is_endless && !drained.insert(object) { 0 } else { enqueued };
        let actions = O::read_all(model, &written, most).map_err(|expected| {
            let name = Form::Word(&written.name);
            let found = if expected == names(model) { Some(&name) } else { written.asked.as_ref() };
            wrong(line, expected, found)
        })?;
        let failure = |kind| Failure { line, index, client, object, start, kind };
        record.failures.extend(FailureKind::of(model, &written, has_failed).map(failure));
        if has_failed {
            continue;
        }
        record.lines.resize(record.lines.len() + actions.len(), line);
        if shares_lines {
            record.indices.resize(record.lines.len(), index);
        }
        let operation = |action| Operation { client, object, start, end, action };
        operations.extend(actions.into_iter().map(operation));
    }
    record.exclusions = failure::exclusions(&record.failures);
    record.events = match (lines.is_empty(), shares_lines) {
        (true, _) => Events::Timed(decimals),
        (false, true) => Events::Indices(indices),
        (false, false) => Events::Lines(lines),
    };
    record.operations = O::wrap(History { object, operations });
    Ok(record)
}
