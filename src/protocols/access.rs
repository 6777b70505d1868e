//! How processes read and write what they share: what they are asked, what they tell, and what they do by themselves.

use bivalent_engine::check::{Event, Key, Moment, Value};
use bivalent_engine::run::{BadInput, Entry, InputForm, Parameter, Settings};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::fmt;
use std::hash::{Hash, Hasher};

/// How many keys a store has.
pub const KEYS: usize = 2;

/// Which key something is about; nothing where there is only one register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Of(pub Option<Key>);

impl Of {
    pub fn key(self) -> Key {
        self.0.unwrap_or(Key(0))
    }

    /// A value together with its key.
    pub fn holds(self, sign: &str, value: Value) -> String {
        self.0.map_or_else(|| value.to_string(), |key| format!("{key} {sign} {value}"))
    }
}

/// The digest of a run with one register is the same as before there were several.
impl Hash for Of {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Some(key) = self.0 {
            key.hash(state);
        }
    }
}

/// What follows a verb.
impl fmt::Display for Of {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.map_or(Ok(()), |key| write!(f, " {key}"))
    }
}

/// What a process can be asked to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Read(Of),
    /// To write a value that nobody has written yet.
    Write(Of),
}

const fn asks(name: &'static str, title: Phrase) -> InputForm {
    InputForm { name, title, number: None, high: 0, is_process: false }
}

/// What can be asked where there is one register, and after those where there is a store.
pub const INPUTS: [InputForm; 6] = [
    asks("read", phrase!("read", "读取")),
    asks("write", phrase!("write a new value", "写入一个新值")),
    asks("read-a", phrase!("read a", "读取 a")),
    asks("read-b", phrase!("read b", "读取 b")),
    asks("write-a", phrase!("write a new value to a", "向 a 写入新值")),
    asks("write-b", phrase!("write a new value to b", "向 b 写入新值")),
];

/// Reads an input from a link.
///
/// # Errors
/// Says what can be asked.
pub fn parse(forms: &[InputForm], text: &str) -> Result<Input, BadInput> {
    let (name, _) = InputForm::read(forms, text)?;
    let (verb, key) = name.split_once('-').unwrap_or((name, ""));
    let of = Of(match key {
        "a" => Some(Key(0)),
        "b" => Some(Key(1)),
        _ => None,
    });
    Ok(if verb == "read" { Input::Read(of) } else { Input::Write(of) })
}

/// What is asked of a process, in words.
pub fn asked(p: ProcessId, input: Input, language: Language) -> String {
    match input {
        Input::Read(of) => say!(language, "{p} is to read{of}", "要求 {p} 读取{of}"),
        Input::Write(of) => say!(language, "{p} is to write{of}", "要求 {p} 写入{of}"),
    }
}

/// An operation begins or ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Output(pub Of, pub Moment);

impl Output {
    /// The same for those who judge the answers.
    pub fn event(self) -> (Key, Event) {
        (self.0.key(), self.1.into())
    }

    /// What was read.
    pub fn answer(self) -> Option<Value> {
        if let Moment::HasRead(value) = self.1 { Some(value) } else { None }
    }

    pub fn told(self, language: Language) -> String {
        let Self(of, moment) = self;
        match moment {
            Moment::Reads => say!(language, "begins to read{of}", "开始读取{of}"),
            Moment::Writes(value) => {
                let value = of.holds(":=", value);
                say!(language, "begins to write {value}", "开始写入 {value}")
            }
            Moment::HasRead(value) => {
                let value = of.holds("=", value);
                say!(language, "has read {value}", "读到 {value}")
            }
            Moment::HasWritten(value) => {
                let value = of.holds(":=", value);
                say!(language, "has written {value}", "已写入 {value}")
            }
        }
    }
}

/// What a process does by itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Habit {
    /// How many operations it begins.
    operations: u32,
    /// The shortest time between two of them, in milliseconds; the longest is twice that.
    pause: u32,
}

impl Habit {
    pub fn of(settings: &Settings, operations: &Parameter) -> Self {
        Self { operations: settings.get(operations), pause: settings.get(&Parameter::PAUSE) }
    }

    /// The operations that it will still begin, after so many.
    pub fn left(self, begun: u32) -> std::ops::Range<u32> {
        begun..self.operations
    }

    /// Sets the timer for its next operation, if there is one.
    pub fn rest<P: Process>(self, begun: u32, next: P::Timer, fx: &mut Effects<P>) {
        if !self.left(begun).is_empty() {
            let pause = u64::from(self.pause);
            fx.set_timer(next, Time::millis(pause), Time::millis(2 * pause));
        }
    }
}

/// Whether a process writes, after so many operations, if nobody says what to do: every third time, and not all at once.
pub fn would_write(me: ProcessId, begun: u32) -> bool {
    (me.0 + begun).is_multiple_of(3)
}

/// What the process writes in its operation of this number, from 1. No other write has this value, so that an answer
/// tells which one it comes from.
pub fn written(cx: Context, p: ProcessId, nth: u32) -> Value {
    Value((nth - 1) * cx.processes + p.0 + 1)
}

/// A value, coloured by who wrote it; the first one is nobody's.
pub fn mark(value: Value) -> Option<Value> {
    Some(value).filter(|value| value.0 > 0)
}

/// What a store holds, key by key.
pub fn entries(values: [Value; KEYS]) -> Vec<Entry> {
    let names = [phrase!("a", "a"), phrase!("b", "b")];
    let entries = names.into_iter().zip(values);
    entries.map(|(name, value)| Entry::new(name, value).marked(mark(value))).collect()
}
