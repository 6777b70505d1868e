//! Pairs Jepsen's invocation and completion events into operations.

use super::HistoryError;
use super::action::{RawAction, returns_value};
use super::edn::{EdnForm, EdnMap};
use super::source::{ClientIds, RawHistory, RawOperation, key_name, line_error, overlap_error};
use super::time::Time;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The invocation or completion of an operation.
#[derive(Default)]
pub struct JepsenEvent<'a> {
    pub line: usize,
    /// The event's `:index`.
    pub index: Option<u64>,
    pub time: Option<Time>,
    /// True if the time is a date with a zone.
    pub has_zone: bool,
    pub process: EdnForm<'a>,
    pub kind: EventType,
    pub name: Cow<'a, str>,
    pub key: Option<EdnForm<'a>>,
    pub value: Option<EdnForm<'a>>,
    pub error: Option<EdnForm<'a>>,
    /// False if a compare-and-set found another value. Jepsen does not distinguish this from other
    /// failures.
    pub was_set: Option<bool>,
    /// True if the operation only sets an object's initial value.
    pub is_initial: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum EventType {
    #[default]
    Invoke,
    Ok,
    Fail,
    Info,
}

const KIND: Phrase = phrase!(":invoke, :ok, :fail or :info", " :invoke、:ok、:fail 或 :info");
const PROCESS: Phrase = phrase!(":process with a number or a name", " :process 和一个编号或名称");
const NAME: Phrase = phrase!(":f with a name", " :f 和一个名称");
const INVOKE: Phrase = phrase!("an earlier :invoke for this operation", "该操作之前的 :invoke");

const EXCERPT: Phrase = phrase!(
    "an earlier :invoke for this operation (the file looks like an excerpt, and a verdict needs the history from its start)",
    "该操作之前的 :invoke（文件像是一段节选，而检查需要从头开始的完整历史）"
);

const KEY: Phrase = phrase!("a :key, as the other operations have", " :key，因为其他操作都有");
const SAME_KEY: Phrase =
    phrase!("the :key of the operation's :invoke", "与该操作的 :invoke 相同的 :key");

const DATE: Phrase = phrase!(
    "a :time that is a number or a date such as 2026-01-31T10:00:00+01:00 (if the lines are in the order of the events, you can remove that field)",
    " :time 为数或 2026-01-31T10:00:00+01:00 这样的日期（如果各行已按事件发生的顺序排列，可以删除这个字段）"
);
const ZONES: Phrase =
    phrase!("a time zone in every :time or in none", "全部带时区或全部不带时区的 :time");
const RESULT: Phrase = phrase!(
    "the :value that this operation returned (nil if it found none)",
    "该操作返回的 :value（没有读到值时写 nil）"
);

impl EventType {
    /// Parses an event type in any letter case, with or without its leading colon.
    pub fn from_name(name: &str) -> Option<Self> {
        let name = name.trim_prefix(':');
        let all = [
            ("invoke", Self::Invoke),
            ("ok", Self::Ok),
            ("fail", Self::Fail),
            ("info", Self::Info),
        ];
        all.into_iter().find(|(known, _)| name.eq_ignore_ascii_case(known)).map(|(_, kind)| kind)
    }

    pub fn parse_at_line(name: &str, line: usize) -> Result<Self, HistoryError> {
        Self::from_name(name).ok_or_else(|| line_error(line, KIND, Some(&EdnForm::Symbol(name))))
    }
}

impl<'a> JepsenEvent<'a> {
    /// Parses an event from a map.
    pub fn from_map(mut map: EdnMap<'a>) -> Result<Self, HistoryError> {
        let line = map.line;
        let process = map.take("process").ok_or_else(|| line_error(line, PROCESS, None))?;
        let kind = map.take("type").and_then(EdnForm::into_name).unwrap_or_default();
        let name = map.take("f");
        let time = map.get("time").map(|time| read_time(time, line)).transpose()?.flatten();
        Ok(Self {
            line,
            index: map.get("index").and_then(EdnForm::as_u64),
            time: time.map(|(time, _)| time),
            has_zone: time.is_some_and(|(_, has_zone)| has_zone),
            process,
            kind: EventType::parse_at_line(&kind, line)?,
            name: match name {
                // Nemesis events need no `:f`.
                None => "".into(),
                Some(name) => name.into_name().ok_or_else(|| line_error(line, NAME, None))?,
            },
            key: map.take("key"),
            value: map.take("value"),
            error: map.take("error"),
            was_set: map.get("was-set").and_then(EdnForm::as_bool),
            is_initial: map.get("initial").and_then(EdnForm::as_bool) == Some(true),
        })
    }
}

/// Returns the time of an event, and true if it is a date with a zone.
///
/// # Errors
/// Returns an error for a date that cannot be read. Without it, a late event would stay misplaced.
fn read_time(form: &EdnForm, line: usize) -> Result<Option<(Time, bool)>, HistoryError> {
    let is_date =
        |text: &&str| text.starts_with(|c: char| c.is_ascii_digit()) && text.contains(':');
    match form.as_name().map(str::trim).filter(is_date) {
        Some(date) => {
            Time::of_date(date).map(Some).ok_or_else(|| line_error(line, DATE, Some(form)))
        }
        None => Ok(Time::of(form).map(|time| (time, false))),
    }
}

/// Pairs events into operations. Event numbers serve as timestamps.
#[derive(Default)]
pub struct EventPairer<'a> {
    clients: ClientIds,
    /// The index of each client's pending operation.
    pending: BTreeMap<u32, usize>,
    entries: Vec<RawOperation<'a>>,
    lines: Vec<usize>,
    indices: Vec<u64>,
    /// The line and the `:index` of the latest event that had one of its own.
    last_index: Option<(usize, u64)>,
    /// The `:time` of the events that have one.
    times: Vec<Time>,
    /// True if those times are dates with a zone.
    has_zones: bool,
    /// The greatest `:time` so far, with its line.
    latest: Option<(Time, usize)>,
    /// For each client, the value of `latest` after its last invocation.
    invoked: BTreeMap<u32, (Time, usize)>,
    /// The first line whose `:time` is less than an earlier one, after that earlier line.
    first_inversion: Option<[usize; 2]>,
    /// The number of events so far, including those of the nemesis (Jepsen's fault injector).
    count: u64,
    /// The last line of a log, if it ends in the middle of an event.
    pub cut_line: Option<usize>,
}

impl<'a> EventPairer<'a> {
    /// Adds the next event.
    ///
    /// # Errors
    /// Returns an error if it completes an operation that was not invoked, if its client already
    /// has a pending operation, or if its fields contradict its place in the file.
    pub fn push(&mut self, event: JepsenEvent<'a>) -> Result<(), HistoryError> {
        let index = event.index.unwrap_or(self.count);
        self.count += 1;
        // The nemesis is not a client, so its events need not pair up.
        if event.process.as_name() == Some("nemesis") {
            return Ok(());
        }
        let client = self.clients.intern(&event.process, event.line, PROCESS)?;
        self.check_index(&event, client)?;
        self.check_time(&event, client)?;

        let JepsenEvent { line, kind, name, key, value, error, .. } = event;
        self.lines.push(line);
        self.indices.push(index);
        let now = self.lines.len() as u64;
        if kind == EventType::Invoke {
            let entry = RawOperation {
                line,
                index,
                client,
                key,
                start: now,
                is_initial: event.is_initial,
                action: RawAction { name, argument: value, ..RawAction::default() },
                ..RawOperation::default()
            };
            if let Some(before) = self.pending.insert(client, self.entries.len()) {
                let client = self.clients.name(client);
                return Err(overlap_error(client, &self.entries[before], &entry));
            }
            self.entries.push(entry);
            return Ok(());
        }
        let is_first = !self.pending.contains_key(&client)
            && self.entries.iter().all(|it| it.client != client);
        let expected = if is_first { EXCERPT } else { INVOKE };
        let invoked = self.pending.remove(&client).map(|place| &mut self.entries[place]);
        let entry = invoked
            .filter(|entry| entry.action.name == name)
            .ok_or_else(|| line_error(line, expected, Some(&EdnForm::Text(name))))?;
        match (&entry.key, key) {
            (_, None | Some(EdnForm::Nil)) => {}
            (None | Some(EdnForm::Nil), key) => entry.key = key,
            (Some(first), Some(key)) if key_name(first) == key_name(&key) => {}
            (_, key) => return Err(line_error(line, SAME_KEY, key.as_ref())),
        }

        // Without its value, a read would explain anything. An error such as `ErrNoKey` is a result too.
        let has_result = value.is_some() || error.as_ref().is_some_and(|it| *it != EdnForm::Nil);
        if kind == EventType::Ok && returns_value(&entry.action.name) && !has_result {
            return Err(line_error(line, RESULT, None));
        }

        let was_refused = kind == EventType::Fail && event.was_set == Some(false);
        entry.has_failed = kind == EventType::Fail && !was_refused;
        if kind != EventType::Info {
            entry.end = Some(now);
            entry.action.result = value;
            entry.action.error = error.map(Box::new);
            entry.action.was_set = Some(!was_refused);
        }
        Ok(())
    }

    /// Fails if an `:index` does not increase. Some files repeat that of an invocation at its
    /// completion, which says nothing about the order.
    fn check_index(&mut self, event: &JepsenEvent, client: u32) -> Result<(), HistoryError> {
        let Some(index) = event.index else { return Ok(()) };
        if self.pending.get(&client).is_some_and(|at| self.entries[*at].index == index) {
            return Ok(());
        }
        match self.last_index.replace((event.line, index)) {
            Some((line, last)) if index <= last => {
                Err(HistoryError::OutOfOrder { field: ":index", lines: [line, event.line] })
            }
            _ => Ok(()),
        }
    }

    /// Fails if an operation ends before the `:time` of a line up to its invocation.
    ///
    /// An event may be logged late, by a race or because a harness logs both events on completion.
    /// That never explains such an end. Either logs were joined or the clocks differ, and the file
    /// does not say whether to trust its times or its lines.
    fn check_time(&mut self, event: &JepsenEvent, client: u32) -> Result<(), HistoryError> {
        let Some(time) = event.time else { return Ok(()) };
        if !self.times.is_empty() && event.has_zone != self.has_zones {
            return Err(line_error(event.line, ZONES, Some(&EdnForm::Symbol(":time"))));
        }
        self.has_zones = event.has_zone;
        self.times.push(time);
        match self.latest {
            Some((latest, line)) if time < latest => {
                self.first_inversion.get_or_insert([line, event.line]);
            }
            _ => self.latest = Some((time, event.line)),
        }

        if event.kind == EventType::Invoke {
            self.invoked.extend(self.latest.map(|latest| (client, latest)));
        } else if let Some((invoked, line)) = self.invoked.remove(&client)
            && time < invoked
        {
            return Err(HistoryError::OutOfOrder { field: ":time", lines: [line, event.line] });
        }
        Ok(())
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Returns the operations. Events that were logged late are numbered by their `:time`.
    ///
    /// # Errors
    /// Returns an error if that is necessary but some events have no time, or if only some
    /// operations have a key.
    pub fn into_raw_history(self) -> Result<RawHistory<'a>, HistoryError> {
        let Self { clients, entries, lines, indices, times, first_inversion, cut_line, .. } = self;
        let effective = || entries.iter().filter(|entry| !entry.is_void());
        if effective().any(|entry| entry.key.is_some())
            && let Some(entry) = effective().find(|entry| entry.key.is_none())
        {
            return Err(line_error(entry.line, KEY, None));
        }

        let mut history =
            RawHistory { clients, entries, lines, indices, cut_line, ..RawHistory::default() };
        let Some(lines) = first_inversion else { return Ok(history) };
        if times.len() < history.lines.len() {
            return Err(HistoryError::OutOfOrder { field: ":time", lines });
        }

        let mut order = Vec::from_iter(0..times.len());
        order.sort_by_key(|event| times[*event]);
        // Events with equal times get equal numbers, so that their operations are concurrent.
        let renumber = |number: u64| {
            1 + order.partition_point(|event| times[*event] < times[number as usize - 1]) as u64
        };
        for entry in &mut history.entries {
            entry.start = renumber(entry.start);
            entry.end = entry.end.map(renumber);
        }
        history.lines = order.iter().map(|event| history.lines[*event]).collect();
        history.indices = order.iter().map(|event| history.indices[*event]).collect();
        history.is_reordered = true;
        Ok(history)
    }
}
