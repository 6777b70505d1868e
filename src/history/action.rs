//! Converts the operations of each data model from and to their representation in files.

use super::form::Form;
use super::{Model, Operations};
use bivalent_consistency::{
    Bag, History, Lock, LockAction, Object, OwnedLock, PutAnswer, Queue, QueueAction, Register,
    RegisterAction, Set, SetAction, Value, Versioned, VersionedAction,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::borrow::Cow;
use std::sync::Arc;

/// An operation as read from a file, before its data model interprets it.
#[derive(Clone, Debug, Default)]
pub struct Written<'a> {
    pub name: Cow<'a, str>,
    /// The argument of the invocation, and the value of the response.
    pub asked: Option<Form<'a>>,
    pub answered: Option<Form<'a>>,
    pub error: Option<Form<'a>>,
    /// True if a compare-and-set found the expected value.
    pub was_set: Option<bool>,
    /// The previous text that an append returned.
    pub before: Option<Form<'a>>,
}

/// An operation as it is written to a file.
#[derive(Default)]
pub struct Fields<'a> {
    pub name: &'static str,
    pub asked: Option<Form<'a>>,
    pub answered: Option<Form<'a>>,
    /// An extra field of Bivalent's JSON format.
    pub more: Option<(&'static str, Form<'a>)>,
}

impl<'a> Fields<'a> {
    /// Returns the extra field if it has this name.
    pub fn more_named(&self, name: &str) -> Option<&Form<'a>> {
        self.more.as_ref().filter(|(named, _)| *named == name).map(|(_, value)| value)
    }
}

/// A data model whose operations can be read from and written to files.
pub trait InFiles: Object {
    /// Interprets a raw operation. The error describes what was expected.
    fn read(model: Model, written: &Written) -> Result<Self::Action, Phrase>;
    fn write(model: Model, action: &Self::Action) -> Fields<'_>;
    fn wrap(history: History<Self>) -> Operations;

    /// Like `read`, but may expand one operation into several: draining a queue becomes one dequeue
    /// per value.
    fn read_all(model: Model, written: &Written, _: usize) -> Result<Vec<Self::Action>, Phrase> {
        Self::read(model, written).map(|action| vec![action])
    }

    /// The inverse of `read_all`: merges simultaneous operations into one. `None` if they are
    /// written separately.
    fn write_all<'a>(_actions: &[&'a Self::Action]) -> Option<Fields<'a>> {
        None
    }

    /// True if the object rejected the operation, which Jepsen records as `:fail`.
    fn is_refused(_action: &Self::Action) -> bool {
        false
    }
}

const PAIR: Phrase =
    phrase!("what is expected and what to set, as [0 1]", "期望值和新值，如 [0 1]");
const VALUE: Phrase = phrase!("a value", "一个值");
const NUMBER: Phrase = phrase!("a whole number", "整数");
const VALUES: Phrase = phrase!("a list of values", "值的列表");
const VERSIONED: Phrase =
    phrase!("a value and its version, as [\"a\" 1]", "值及其版本，如 [\"a\" 1]");

/// Lists the operation names of a data model, for error messages.
pub fn names(model: Model) -> Phrase {
    match model {
        Model::Register => phrase!("read or write", " read 或 write"),
        Model::CasRegister => phrase!("read, write, cas or add", " read、write、cas 或 add"),
        Model::Store => phrase!("get, put or append", " get、put 或 append"),
        Model::Versioned => phrase!("get or put", " get 或 put"),
        Model::Counter | Model::Set => phrase!("add or read", " add 或 read"),
        Model::Queue => phrase!("enqueue or dequeue", " enqueue 或 dequeue"),
        Model::Bag => phrase!("enqueue, dequeue or drain", " enqueue、dequeue 或 drain"),
        Model::Lock | Model::OwnedLock => phrase!("acquire or release", " acquire 或 release"),
    }
}

/// Returns the number of arguments of the operation with this name, or `None` if it is unknown.
pub fn arity(name: &str) -> Option<usize> {
    match name {
        "read" | "get" | "dequeue" | "drain" | "acquire" | "release" => Some(0),
        "write" | "put" | "append" | "add" | "enqueue" => Some(1),
        "cas" => Some(2),
        _ => None,
    }
}

/// Converts a form to a value. In key-value stores all values are strings, so that they can be
/// appended. In other models a quoted number counts as a number.
pub fn value(model: Model, form: &Form) -> Value {
    match form {
        Form::Nil => Value::default(),
        Form::Number(number) if has_texts(model) => number.to_string().as_str().into(),
        Form::Number(number) => (*number).into(),
        _ => {
            let text = form.name().map_or_else(|| form.write("nil").into(), Cow::Borrowed);
            let number: Option<i64> = text.parse().ok().filter(|_| !has_texts(model));
            let is_plain = |number: &i64| number.to_string() == text;
            number.filter(is_plain).map_or_else(|| (&*text).into(), Value::from)
        }
    }
}

fn has_texts(model: Model) -> bool {
    matches!(model, Model::Store | Model::Versioned)
}

pub fn form(value: &Value) -> Form<'_> {
    match value {
        Value::Number(number) => Form::Number(*number),
        Value::Text(text) if text.is_empty() => Form::Nil,
        Value::Text(text) => Form::Text((&**text).into()),
    }
}

fn asked(model: Model, written: &Written) -> Result<Value, Phrase> {
    Ok(value(model, written.asked.as_ref().ok_or(VALUE)?))
}

fn answered(model: Model, written: &Written) -> Option<Value> {
    written.answered.as_ref().map(|answer| value(model, answer))
}

/// Returns the fields of an operation whose response only echoes its argument.
fn done<'a>(name: &'static str, value: Form<'a>) -> Fields<'a> {
    Fields { name, asked: Some(value.clone()), answered: Some(value), more: None }
}

fn told<'a>(name: &'static str, answered: Option<Form<'a>>) -> Fields<'a> {
    Fields { name, answered, ..Fields::default() }
}

impl InFiles for Register {
    fn read(model: Model, written: &Written) -> Result<RegisterAction, Phrase> {
        match (model, &*written.name) {
            (Model::Register | Model::CasRegister | Model::Counter, "read")
            | (Model::Store, "get") => Ok(RegisterAction::Read(answered(model, written))),
            (Model::Register | Model::CasRegister, "write") | (Model::Store, "put") => {
                Ok(RegisterAction::Write(asked(model, written)?))
            }
            (Model::Store, "append") => match asked(model, written)? {
                Value::Text(end) => {
                    let before = written.before.as_ref().map(|before| match value(model, before) {
                        Value::Text(text) => text,
                        Value::Number(number) => number.to_string().into(),
                    });
                    Ok(RegisterAction::Append { end, before })
                }
                Value::Number(_) => Err(VALUE),
            },
            (Model::CasRegister | Model::Counter, "add") => match asked(model, written)? {
                Value::Number(more) => Ok(RegisterAction::Add(more)),
                Value::Text(_) => Err(NUMBER),
            },
            (Model::CasRegister, "cas") => match written.asked.as_ref().and_then(Form::list) {
                Some([expected, new]) => Ok(RegisterAction::CompareAndSet {
                    expected: value(model, expected),
                    new: value(model, new),
                    was_set: written.was_set,
                }),
                _ => Err(PAIR),
            },
            _ => Err(names(model)),
        }
    }

    fn write(model: Model, action: &RegisterAction) -> Fields<'_> {
        let is_store = model == Model::Store;
        match action {
            RegisterAction::Read(value) => {
                told(if is_store { "get" } else { "read" }, value.as_ref().map(form))
            }
            RegisterAction::Write(value) => {
                done(if is_store { "put" } else { "write" }, form(value))
            }
            RegisterAction::Append { end, before } => {
                let asked = Form::Text((&**end).into());
                let before =
                    before.as_ref().map(|before| ("before", Form::Text((&**before).into())));
                Fields { more: before, ..done("append", asked) }
            }
            RegisterAction::Add(more) => done("add", Form::Number(*more)),
            RegisterAction::CompareAndSet { expected, new, was_set } => {
                let more = was_set.map(|was_set| ("was_set", Form::Truth(was_set)));
                Fields { more, ..done("cas", Form::List(vec![form(expected), form(new)])) }
            }
        }
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Register(history)
    }

    fn is_refused(action: &RegisterAction) -> bool {
        matches!(action, RegisterAction::CompareAndSet { was_set: Some(false), .. })
    }
}

fn read_queue(model: Model, written: &Written) -> Result<QueueAction, Phrase> {
    match &*written.name {
        "enqueue" => Ok(QueueAction::Enqueue(asked(model, written)?)),
        "dequeue" => {
            let is_empty = written.answered == Some(Form::Nil);
            let taken = answered(model, written);
            Ok(QueueAction::Dequeue(taken.map(|value| Some(value).filter(|_| !is_empty))))
        }
        _ => Err(names(model)),
    }
}

fn write_queue(action: &QueueAction) -> Fields<'_> {
    match action {
        QueueAction::Enqueue(value) => done("enqueue", form(value)),
        QueueAction::Dequeue(taken) => {
            told("dequeue", taken.as_ref().map(|taken| taken.as_ref().map_or(Form::Nil, form)))
        }
    }
}

impl InFiles for Queue {
    fn read(model: Model, written: &Written) -> Result<QueueAction, Phrase> {
        read_queue(model, written)
    }

    fn write(_: Model, action: &QueueAction) -> Fields<'_> {
        write_queue(action)
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Queue(history)
    }
}

impl InFiles for Bag {
    fn read(model: Model, written: &Written) -> Result<QueueAction, Phrase> {
        read_queue(model, written)
    }

    /// A drain dequeues every value and then finds the queue empty. Without a response it may have
    /// dequeued up to `max_taken` values.
    fn read_all(model: Model, written: &Written, most: usize) -> Result<Vec<QueueAction>, Phrase> {
        if written.name != "drain" {
            return Self::read(model, written).map(|action| vec![action]);
        }
        let take = |form| QueueAction::Dequeue(Some(Some(value(model, form))));
        match &written.answered {
            None => Ok(vec![QueueAction::Dequeue(None); most]),
            Some(Form::Nil) => Ok(vec![QueueAction::Dequeue(Some(None))]),
            Some(Form::List(all)) => {
                Ok(all.iter().map(take).chain([QueueAction::Dequeue(Some(None))]).collect())
            }
            Some(_) => Err(VALUES),
        }
    }

    fn write(_: Model, action: &QueueAction) -> Fields<'_> {
        write_queue(action)
    }

    fn write_all<'a>(actions: &[&'a QueueAction]) -> Option<Fields<'a>> {
        let (last, taken) = actions.split_last()?;
        let value = |action: &&'a QueueAction| match action {
            QueueAction::Dequeue(Some(Some(value))) => Some(form(value)),
            _ => None,
        };
        match last {
            QueueAction::Dequeue(None) if !taken.is_empty() => Some(told("drain", None)),
            QueueAction::Dequeue(Some(None)) => {
                let values: Option<Vec<Form>> = taken.iter().map(value).collect();
                Some(told("drain", Some(Form::List(values?))))
            }
            _ => None,
        }
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Bag(history)
    }
}

impl InFiles for Set {
    fn read(model: Model, written: &Written) -> Result<SetAction, Phrase> {
        match &*written.name {
            "add" => Ok(SetAction::Add(asked(model, written)?)),
            "read" => match &written.answered {
                None | Some(Form::Nil) => Ok(SetAction::Read(None)),
                Some(Form::List(all)) => {
                    let values = all.iter().map(|form| value(model, form)).collect();
                    Ok(SetAction::Read(Some(Arc::new(values))))
                }
                Some(_) => Err(VALUES),
            },
            _ => Err(names(model)),
        }
    }

    fn write(_: Model, action: &SetAction) -> Fields<'_> {
        match action {
            SetAction::Add(value) => done("add", form(value)),
            SetAction::Read(values) => {
                let values = values.as_ref();
                told("read", values.map(|all| Form::List(all.iter().map(form).collect())))
            }
        }
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Set(history)
    }
}

impl InFiles for Versioned {
    fn read(model: Model, written: &Written) -> Result<VersionedAction, Phrase> {
        let pair = |form: &Form| match form.list() {
            Some([first, Form::Number(version)]) if *version >= 0 => {
                Ok((value(model, first), *version as u64))
            }
            _ => Err(VERSIONED),
        };
        let error = written.error.as_ref().and_then(Form::name).unwrap_or_default();
        match &*written.name {
            "get" => Ok(VersionedAction::Get(match &written.answered {
                _ if error == "ErrNoKey" => Some(None),
                None => None,
                Some(Form::Nil) => Some(None),
                // Version 0 means that the key does not exist.
                Some(answer) => Some(Some(pair(answer)?).filter(|it| *it != (Value::default(), 0))),
            })),
            "put" => {
                let (value, version) = pair(written.asked.as_ref().unwrap_or(&Form::Nil))?;
                let answer = match error {
                    "ErrMaybe" => PutAnswer::Maybe,
                    "ErrVersion" | "ErrNoKey" => PutAnswer::Refused,
                    _ if written.was_set == Some(false) => PutAnswer::Refused,
                    _ if written.answered.is_none() => PutAnswer::Maybe,
                    _ => PutAnswer::Done,
                };
                Ok(VersionedAction::Put { value, version, answer })
            }
            _ => Err(names(model)),
        }
    }

    fn write(_: Model, action: &VersionedAction) -> Fields<'_> {
        match action {
            VersionedAction::Get(None) => told("get", None),
            VersionedAction::Get(Some(None)) => told("get", Some(Form::Nil)),
            VersionedAction::Get(Some(Some((value, version)))) => {
                told("get", Some(versioned(value, *version)))
            }
            VersionedAction::Put { value, version, answer } => {
                let error = match answer {
                    PutAnswer::Done => None,
                    PutAnswer::Refused => Some("ErrVersion"),
                    PutAnswer::Maybe => Some("ErrMaybe"),
                };
                let more = error.map(|error| ("error", Form::Text(error.into())));
                Fields { more, ..done("put", versioned(value, *version)) }
            }
        }
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Versioned(history)
    }
}

fn versioned(value: &Value, version: u64) -> Form<'_> {
    Form::List(vec![form(value), Form::Number(version as i64)])
}

fn read_lock(model: Model, written: &Written) -> Result<LockAction, Phrase> {
    match &*written.name {
        "acquire" => Ok(LockAction::Acquire),
        "release" => Ok(LockAction::Release),
        _ => Err(names(model)),
    }
}

fn write_lock(action: LockAction) -> Fields<'static> {
    told(if action == LockAction::Acquire { "acquire" } else { "release" }, None)
}

impl InFiles for Lock {
    fn read(model: Model, written: &Written) -> Result<LockAction, Phrase> {
        read_lock(model, written)
    }

    fn write(_: Model, action: &LockAction) -> Fields<'_> {
        write_lock(*action)
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::Lock(history)
    }
}

impl InFiles for OwnedLock {
    fn read(model: Model, written: &Written) -> Result<LockAction, Phrase> {
        read_lock(model, written)
    }

    fn write(_: Model, action: &LockAction) -> Fields<'_> {
        write_lock(*action)
    }

    fn wrap(history: History<Self>) -> Operations {
        Operations::OwnedLock(history)
    }
}
