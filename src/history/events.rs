//! Pairs Jepsen's invocation and completion events into operations.

use super::BadHistory;
use super::action::Written;
use super::form::{Form, Map};
use super::source::{Clients, Entry, Source, overlap, wrong};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The invocation or completion of an operation.
pub struct Event<'a> {
    pub line: usize,
    /// The event's `:index`.
    pub index: Option<u64>,
    pub process: Form<'a>,
    pub kind: Kind,
    pub name: Cow<'a, str>,
    pub key: Option<Form<'a>>,
    pub value: Option<Form<'a>>,
    pub error: Option<Form<'a>>,
    /// False if a compare-and-set found another value. Jepsen does not distinguish this from other
    /// failures.
    pub was_set: Option<bool>,
    /// True if the operation only sets an object's initial value.
    pub is_initial: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

const KIND: Phrase = phrase!(":invoke, :ok, :fail or :info", " :invoke、:ok、:fail 或 :info");
const PROCESS: Phrase = phrase!(":process with a number or a name", " :process 和一个编号或名称");
const NAME: Phrase = phrase!(":f with a name", " :f 和一个名称");
const INVOKE: Phrase = phrase!("the :invoke of this operation before", "该操作之前的 :invoke");

impl Kind {
    /// Parses an event type, with or without its leading colon.
    pub fn named(name: &str) -> Option<Self> {
        match name.strip_prefix(':').unwrap_or(name) {
            "invoke" => Some(Self::Invoke),
            "ok" => Some(Self::Ok),
            "fail" => Some(Self::Fail),
            "info" => Some(Self::Info),
            _ => None,
        }
    }

    pub fn read(name: &str, line: usize) -> Result<Self, BadHistory> {
        Self::named(name).ok_or_else(|| wrong(line, KIND, Some(&Form::Word(name))))
    }
}

impl<'a> Event<'a> {
    /// Parses an event from a map.
    pub fn of(mut map: Map<'a>) -> Result<Self, BadHistory> {
        let line = map.line;
        let process = map.take("process").ok_or_else(|| wrong(line, PROCESS, None))?;
        let kind = map.take("type");
        let name = map.take("f");
        Ok(Self {
            line,
            index: map.get("index").and_then(Form::unsigned),
            process,
            kind: Kind::read(kind.as_ref().and_then(Form::name).unwrap_or_default(), line)?,
            name: match name {
                // Nemesis events need no `:f`.
                None => "".into(),
                Some(name) => name.into_name().ok_or_else(|| wrong(line, NAME, None))?,
            },
            key: map.take("key"),
            value: map.take("value"),
            error: map.take("error"),
            was_set: map.get("was-set").and_then(Form::truth),
            is_initial: map.get("initial").and_then(Form::truth) == Some(true),
        })
    }
}

/// Pairs events into operations. Event numbers serve as timestamps.
#[derive(Default)]
pub struct Pairing<'a> {
    clients: Clients,
    /// The index of each client's pending operation.
    open: BTreeMap<u32, usize>,
    entries: Vec<Entry<'a>>,
    lines: Vec<usize>,
    indices: Vec<u64>,
    /// The number of events so far, including those of the nemesis.
    count: u64,
}

impl<'a> Pairing<'a> {
    /// Adds the next event.
    ///
    /// # Errors
    /// Returns an error if it completes an operation that was not invoked, or if its client already
    /// has a pending operation.
    pub fn take(&mut self, event: Event<'a>) -> Result<(), BadHistory> {
        let index = event.index.unwrap_or(self.count);
        self.count += 1;
        // The nemesis is not a client, so its events need not pair up.
        if event.process.name() == Some("nemesis") {
            return Ok(());
        }
        let Event { line, kind, name, key, value, error, .. } = event;
        let client = self.clients.number(&event.process, line, PROCESS)?;
        self.lines.push(line);
        self.indices.push(index);
        let now = self.lines.len() as u64;
        if kind == Kind::Invoke {
            let written = Written { name, asked: value, ..Written::default() };
            let entry = Entry {
                is_initial: event.is_initial,
                ..Entry::new(line, index, client, key, now, written)
            };
            if let Some(before) = self.open.insert(client, self.entries.len()) {
                return Err(overlap(self.clients.name(client), &self.entries[before], &entry));
            }
            self.entries.push(entry);
            return Ok(());
        }
        let began = self.open.remove(&client).map(|place| &mut self.entries[place]);
        let entry = began
            .filter(|entry| entry.written.name == name)
            .ok_or_else(|| wrong(line, INVOKE, Some(&Form::Text(name))))?;
        let was_refused = kind == Kind::Fail && event.was_set == Some(false);
        entry.has_failed = kind == Kind::Fail && !was_refused;
        if kind != Kind::Info {
            entry.end = Some(now);
            entry.written.answered = value;
            entry.written.error = error;
            entry.written.was_set = Some(!was_refused);
        }
        Ok(())
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    pub fn source(self) -> Source<'a> {
        let Self { clients, entries, lines, indices, .. } = self;
        Source { clients, entries, lines, indices, ..Source::default() }
    }
}
