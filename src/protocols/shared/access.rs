//! Client operations on shared registers: read and write requests, their invocations and responses,
//! and the automatic workload.

use bivalent_engine::check::{ReadWriteEvent, RegisterEvent, StoreKey, Value};
use bivalent_engine::run::{InputError, InputSpec, Parameter, ProtocolSettings, StateEntry};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};
use std::fmt;
use std::hash::{Hash, Hasher};

/// The number of keys in a key-value store.
pub const KEY_COUNT: usize = 2;

/// The key that an operation refers to, or `None` if there is only one register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OptionalKey(pub Option<StoreKey>);

impl OptionalKey {
    pub fn key_or_default(self) -> StoreKey {
        self.0.unwrap_or(StoreKey(0))
    }

    /// Formats `key sign value`, such as `a := 3`, or only the value if there is no key.
    pub fn format_value(self, sign: &str, value: Value) -> String {
        self.0.map_or_else(|| value.to_string(), |key| format!("{key} {sign} {value}"))
    }

    /// Formats a value for a picture, where space is short: `a=7`, or `7` if there is no key.
    pub fn format_briefly(self, value: Value) -> String {
        self.0.map_or_else(|| value.to_string(), |key| format!("{key}={value}"))
    }
}

/// Hashes only the key, if any, so that the run digests stored in existing single-register URLs
/// stay valid.
impl Hash for OptionalKey {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Some(key) = self.0 {
            key.hash(state);
        }
    }
}

/// Formats the key with a leading space, to follow a verb. Empty if there is no key.
impl fmt::Display for OptionalKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.map_or(Ok(()), |key| write!(f, " {key}"))
    }
}

/// An operation that a process can be asked to perform.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Read(OptionalKey),
    /// Writes a fresh value that no earlier write has used.
    Write(OptionalKey),
}

/// The inputs for a single register (the first two), then those for a key-value store.
pub const INPUTS: [InputSpec; 6] = [
    InputSpec::new("read", phrase!("read", "读取")),
    InputSpec::new("write", phrase!("write a new value", "写入一个新值")),
    InputSpec::new("read-a", phrase!("read a", "读取 a")),
    InputSpec::new("read-b", phrase!("read b", "读取 b")),
    InputSpec::new("write-a", phrase!("write a new value to a", "向 a 写入新值")),
    InputSpec::new("write-b", phrase!("write a new value to b", "向 b 写入新值")),
];

/// Parses a read or write request, such as `write-a`, from a scenario URL.
///
/// # Errors
/// Returns an error that lists the valid inputs if `text` matches none of `forms`.
pub fn parse_input(forms: &[InputSpec], text: &str) -> Result<Input, InputError> {
    let (name, _) = InputSpec::parse(forms, text)?;
    let (verb, key) = name.split_once('-').unwrap_or((name, ""));
    let of = OptionalKey(match key {
        "a" => Some(StoreKey(0)),
        "b" => Some(StoreKey(1)),
        _ => None,
    });
    Ok(if verb == "read" { Input::Read(of) } else { Input::Write(of) })
}

/// Describes a read or write request to process `p`, for the event log.
pub fn describe_input(p: ProcessId, input: Input, language: Language) -> String {
    match input {
        Input::Read(of) => say!(language, "{p} is asked to read{of}", "要求 {p} 读取{of}"),
        Input::Write(of) => say!(language, "{p} is asked to write{of}", "要求 {p} 写入{of}"),
    }
}

/// The invocation or response of a read or write operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Output(pub OptionalKey, pub ReadWriteEvent);

impl Output {
    /// Converts the output to an event for the consistency checker.
    pub fn to_register_event(self) -> (StoreKey, RegisterEvent) {
        (self.0.key_or_default(), self.1.into())
    }

    /// Creates the invocation of a write, or of a read if `writes` is `None`.
    pub fn invocation(key: OptionalKey, writes: Option<Value>) -> Self {
        Self(key, writes.map_or(ReadWriteEvent::InvokeRead, ReadWriteEvent::InvokeWrite))
    }

    /// Creates the response to a write, or to a read of `found` if `writes` is `None`.
    pub fn response(key: OptionalKey, writes: Option<Value>, found: Value) -> Self {
        Self(key, writes.map_or(ReadWriteEvent::ReadReturned(found), ReadWriteEvent::WriteReturned))
    }

    /// Returns the value read, if this is the response to a read.
    pub fn value_read(self) -> Option<Value> {
        if let ReadWriteEvent::ReadReturned(value) = self.1 { Some(value) } else { None }
    }

    /// True if an operation begins, and false if it returns.
    pub fn is_invocation(self) -> bool {
        matches!(self.1, ReadWriteEvent::InvokeRead | ReadWriteEvent::InvokeWrite(_))
    }

    pub fn describe(self, language: Language) -> String {
        let Self(of, moment) = self;
        match moment {
            ReadWriteEvent::InvokeRead => say!(language, "starts reading{of}", "开始读取{of}"),
            ReadWriteEvent::InvokeWrite(value) => {
                let value = of.format_value(":=", value);
                say!(language, "starts writing {value}", "开始写入 {value}")
            }
            ReadWriteEvent::ReadReturned(value) => {
                let value = of.format_value("=", value);
                say!(language, "has read {value}", "读到 {value}")
            }
            ReadWriteEvent::WriteReturned(value) => {
                let value = of.format_value(":=", value);
                say!(language, "has written {value}", "已写入 {value}")
            }
        }
    }
}

/// The operations that a client issues automatically.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Workload {
    /// The total number of operations.
    operations: u32,
    /// The minimum pause between two operations, in milliseconds. The maximum is twice as long.
    pause: u32,
}

impl Workload {
    pub fn from_settings(settings: &ProtocolSettings, operations: &Parameter) -> Self {
        Self {
            operations: settings.get(operations),
            pause: settings.get(&Parameter::OPERATION_PAUSE),
        }
    }

    /// Returns the 0-based numbers of the operations still to be issued, given that `begun` have
    /// started.
    pub fn remaining(self, begun: u32) -> std::ops::Range<u32> {
        begun..self.operations
    }

    /// Sets the timer for the next operation, if any remain.
    pub fn schedule_next<P: Process>(self, begun: u32, next: P::Timer, fx: &mut Effects<P>) {
        if !self.remaining(begun).is_empty() {
            let pause = u64::from(self.pause);
            fx.set_timer(next, Time::millis(pause), Time::millis(2 * pause));
        }
    }
}

/// True if the automatic operation that follows `begun` earlier ones is a write. Every third
/// operation is a write, staggered across processes.
pub fn is_next_write(me: ProcessId, begun: u32) -> bool {
    (me.0 + begun).is_multiple_of(3)
}

/// Returns the value that `p` writes in its `nth` operation, counted from 1. Values are unique, so
/// a read identifies the write that it observed.
pub fn value_to_write(cx: Context, p: ProcessId, nth: u32) -> Value {
    Value((nth - 1) * cx.processes + p.0 + 1)
}

/// Returns the value that determines the display colour, or `None` for the initial value 0, which
/// is not coloured.
pub fn colour_value(value: Value) -> Option<Value> {
    Some(value).filter(|value| value.0 > 0)
}

/// Returns a row of the process's state panel for each key of the key-value store.
pub fn store_entries(values: [Value; KEY_COUNT]) -> Vec<StateEntry> {
    let names = [phrase!("a", "a"), phrase!("b", "b")];
    let entries = names.into_iter().zip(values);
    entries
        .map(|(name, value)| StateEntry::new(name, value).with_proposed_value(colour_value(value)))
        .collect()
}
