//! Converts the operations of each data model from and to their representation in files.

use super::DataModelKind;
use super::edn::EdnForm;
use bivalent_consistency::{
    LockAction, PutResult, QueueAction, RegisterAction, SetAction, Value, VersionedAction,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::borrow::Cow;
use std::sync::Arc;

/// An operation as read from a file, before its data model interprets it.
#[derive(Clone, Debug, Default)]
pub struct RawAction<'a> {
    pub name: Cow<'a, str>,
    /// The argument of the invocation.
    pub argument: Option<EdnForm<'a>>,
    pub result: Option<EdnForm<'a>>,
    /// The reported error. Rare fields are boxed, because a file has up to millions of operations.
    pub error: Option<Box<EdnForm<'a>>>,
    /// True if a compare-and-set found the expected value.
    pub was_set: Option<bool>,
    /// The value before an append, if the append returned it.
    pub before: Option<Box<EdnForm<'a>>>,
}

/// An operation as it is written to a file.
#[derive(Default)]
pub struct ActionFields<'a> {
    pub name: &'static str,
    pub argument: Option<EdnForm<'a>>,
    pub result: Option<EdnForm<'a>>,
    /// An extra field of Bivalent's JSON format.
    pub extra: Option<(&'static str, EdnForm<'a>)>,
}

impl<'a> ActionFields<'a> {
    /// Returns the value of the extra JSON field if that field is called `name`.
    pub fn extra_field(&self, name: &str) -> Option<&EdnForm<'a>> {
        self.extra.as_ref().filter(|(named, _)| *named == name).map(|(_, value)| value)
    }
}

/// An action that can be read from and written to files.
pub trait FileCodec: Sized {
    /// Interprets a raw operation. The error describes what was expected.
    fn read(model: DataModelKind, raw: &RawAction) -> Result<Self, Phrase>;
    fn write(model: DataModelKind, action: &Self) -> ActionFields<'_>;

    /// Like `read`, but may expand one operation into several: draining a queue becomes one dequeue
    /// per value.
    fn read_all(model: DataModelKind, raw: &RawAction, _: usize) -> Result<Vec<Self>, Phrase> {
        Self::read(model, raw).map(|action| vec![action])
    }

    /// The inverse of `read_all`: merges simultaneous operations into one. `None` if they are
    /// written separately.
    fn write_all<'a>(_: DataModelKind, _actions: &[&'a Self]) -> Option<ActionFields<'a>> {
        None
    }

    /// True if the object rejected the operation, which Jepsen records as `:fail`.
    fn is_refused(_action: &Self) -> bool {
        false
    }
}

const PAIR: Phrase =
    phrase!("the expected value and the new value, as in [0 1]", "期望值和新值，如 [0 1]");
const VALUE: Phrase = phrase!("a value", "一个值");
const NUMBER: Phrase = phrase!("a whole number", "整数");
const VALUES: Phrase = phrase!("a list of values", "值的列表");
const VERSIONED: Phrase =
    phrase!("a value and its version, as in [\"a\" 1]", "值及其版本，如 [\"a\" 1]");

/// Lists the operation names of a data model, for error messages.
pub fn operation_names(model: DataModelKind) -> Phrase {
    match model {
        DataModelKind::Register => phrase!("read or write", " read 或 write"),
        DataModelKind::CasRegister => {
            phrase!("read, write, cas or add", " read、write、cas 或 add")
        }
        DataModelKind::Store => phrase!("get, put or append", " get、put 或 append"),
        DataModelKind::Versioned => phrase!("get or put", " get 或 put"),
        DataModelKind::Counter | DataModelKind::Set => phrase!("add or read", " add 或 read"),
        DataModelKind::Queue => phrase!("enqueue or dequeue", " enqueue 或 dequeue"),
        DataModelKind::Bag => phrase!("enqueue, dequeue or drain", " enqueue、dequeue 或 drain"),
        DataModelKind::Lock | DataModelKind::OwnedLock => {
            phrase!("acquire or release", " acquire 或 release")
        }
    }
}

/// Returns the number of arguments of the operation with this name, or `None` if it is unknown.
pub fn argument_count(name: &str) -> Option<usize> {
    match name {
        "read" | "get" | "dequeue" | "drain" | "acquire" | "release" => Some(0),
        "write" | "put" | "append" | "add" | "enqueue" => Some(1),
        "cas" => Some(2),
        _ => None,
    }
}

/// True if the operation with this name returns a value.
pub fn returns_value(name: &str) -> bool {
    matches!(name, "read" | "get" | "dequeue" | "drain")
}

/// Converts a parsed EDN or JSON value to a stored value. In key-value stores all values are
/// strings, so that they can be appended, and nil is the empty one.
pub fn parse_value(model: DataModelKind, form: &EdnForm) -> Value {
    let keeps_types = !has_string_values(model);
    match form {
        EdnForm::Nil => Value::default(),
        EdnForm::Number(number) if keeps_types => (*number).into(),
        EdnForm::Decimal(_) | EdnForm::Bool(_) if keeps_types => {
            Value::Literal(form.to_text("nil").into())
        }
        EdnForm::Text(text) if keeps_types && text.is_empty() => Value::EmptyString,
        _ => form.as_name().map_or_else(|| form.to_text("nil").as_str().into(), Value::from),
    }
}

fn has_string_values(model: DataModelKind) -> bool {
    matches!(model, DataModelKind::Store | DataModelKind::Versioned)
}

pub fn value_to_edn(value: &Value) -> EdnForm<'_> {
    match value {
        Value::Number(number) => EdnForm::Number(*number),
        Value::EmptyString => EdnForm::Text("".into()),
        Value::Text(text) if text.is_empty() => EdnForm::Nil,
        Value::Text(text) => EdnForm::Text((&**text).into()),
        Value::Literal(spelling) => {
            spelling.parse().map_or(EdnForm::Decimal((&**spelling).into()), EdnForm::Bool)
        }
    }
}

fn argument(model: DataModelKind, raw: &RawAction) -> Result<Value, Phrase> {
    Ok(parse_value(model, raw.argument.as_ref().ok_or(VALUE)?))
}

fn result(model: DataModelKind, raw: &RawAction) -> Option<Value> {
    raw.result.as_ref().map(|answer| parse_value(model, answer))
}

/// Returns the fields of an operation whose response only echoes its argument.
fn echoing<'a>(name: &'static str, value: EdnForm<'a>) -> ActionFields<'a> {
    ActionFields { name, argument: Some(value.clone()), result: Some(value), extra: None }
}

fn returning<'a>(name: &'static str, result: Option<EdnForm<'a>>) -> ActionFields<'a> {
    ActionFields { name, result, ..ActionFields::default() }
}

impl FileCodec for RegisterAction {
    fn read(model: DataModelKind, raw: &RawAction) -> Result<RegisterAction, Phrase> {
        match (model, &*raw.name) {
            (
                DataModelKind::Register | DataModelKind::CasRegister | DataModelKind::Counter,
                "read",
            )
            | (DataModelKind::Store, "get") => Ok(RegisterAction::Read(result(model, raw))),
            (DataModelKind::Register | DataModelKind::CasRegister, "write")
            | (DataModelKind::Store, "put") => Ok(RegisterAction::Write(argument(model, raw)?)),
            (DataModelKind::Store, "append") => match argument(model, raw)? {
                Value::Text(end) => {
                    let before = raw.before.as_ref().and_then(|it| match parse_value(model, it) {
                        Value::Text(text) => Some(text),
                        _ => None,
                    });
                    Ok(RegisterAction::Append { end, before })
                }
                _ => Err(VALUE),
            },
            (DataModelKind::CasRegister | DataModelKind::Counter, "add") => {
                match argument(model, raw)? {
                    Value::Number(more) => Ok(RegisterAction::Add(more)),
                    _ => Err(NUMBER),
                }
            }
            (DataModelKind::CasRegister, "cas") => {
                match raw.argument.as_ref().and_then(EdnForm::as_list) {
                    Some([expected, new]) => Ok(RegisterAction::CompareAndSet {
                        expected: parse_value(model, expected),
                        new: parse_value(model, new),
                        was_set: raw.was_set,
                    }),
                    _ => Err(PAIR),
                }
            }
            _ => Err(operation_names(model)),
        }
    }

    fn write(model: DataModelKind, action: &RegisterAction) -> ActionFields<'_> {
        let is_store = model == DataModelKind::Store;
        match action {
            RegisterAction::Read(value) => {
                returning(if is_store { "get" } else { "read" }, value.as_ref().map(value_to_edn))
            }
            RegisterAction::Write(value) => {
                echoing(if is_store { "put" } else { "write" }, value_to_edn(value))
            }
            RegisterAction::Append { end, before } => {
                let asked = EdnForm::Text((&**end).into());
                let before =
                    before.as_ref().map(|before| ("before", EdnForm::Text((&**before).into())));
                ActionFields { extra: before, ..echoing("append", asked) }
            }
            RegisterAction::Add(extra) => echoing("add", EdnForm::Number(*extra)),
            RegisterAction::CompareAndSet { expected, new, was_set } => {
                let extra = was_set.map(|was_set| ("was_set", EdnForm::Bool(was_set)));
                let pair = EdnForm::List(vec![value_to_edn(expected), value_to_edn(new)]);
                ActionFields { extra, ..echoing("cas", pair) }
            }
        }
    }

    fn is_refused(action: &RegisterAction) -> bool {
        matches!(action, RegisterAction::CompareAndSet { was_set: Some(false), .. })
    }
}

impl FileCodec for QueueAction {
    fn read(model: DataModelKind, raw: &RawAction) -> Result<QueueAction, Phrase> {
        match &*raw.name {
            "enqueue" => Ok(QueueAction::Enqueue(argument(model, raw)?)),
            "dequeue" => {
                let is_empty = raw.result == Some(EdnForm::Nil);
                let taken = result(model, raw);
                Ok(QueueAction::Dequeue(taken.map(|value| (!is_empty).then_some(value))))
            }
            _ => Err(operation_names(model)),
        }
    }

    /// Expands the drain of an unordered queue, which dequeues every value and then finds the queue
    /// empty. Without a response it may have dequeued up to `max_taken` values.
    fn read_all(
        model: DataModelKind,
        raw: &RawAction,
        max_taken: usize,
    ) -> Result<Vec<QueueAction>, Phrase> {
        if model != DataModelKind::Bag || raw.name != "drain" {
            return Self::read(model, raw).map(|action| vec![action]);
        }
        let take = |form| QueueAction::Dequeue(Some(Some(parse_value(model, form))));
        match &raw.result {
            None => Ok(vec![QueueAction::Dequeue(None); max_taken]),
            Some(EdnForm::Nil) => Ok(vec![QueueAction::Dequeue(Some(None))]),
            Some(EdnForm::List(all) | EdnForm::Set(all)) => {
                Ok(all.iter().map(take).chain([QueueAction::Dequeue(Some(None))]).collect())
            }
            Some(_) => Err(VALUES),
        }
    }

    fn write(_: DataModelKind, action: &QueueAction) -> ActionFields<'_> {
        match action {
            QueueAction::Enqueue(value) => echoing("enqueue", value_to_edn(value)),
            QueueAction::Dequeue(taken) => returning(
                "dequeue",
                taken.as_ref().map(|taken| taken.as_ref().map_or(EdnForm::Nil, value_to_edn)),
            ),
        }
    }

    fn write_all<'a>(
        model: DataModelKind,
        actions: &[&'a QueueAction],
    ) -> Option<ActionFields<'a>> {
        let (last, taken) = actions.split_last().filter(|_| model == DataModelKind::Bag)?;
        let value = |action: &&'a QueueAction| match action {
            QueueAction::Dequeue(Some(Some(value))) => Some(value_to_edn(value)),
            _ => None,
        };
        match last {
            QueueAction::Dequeue(None) if !taken.is_empty() => Some(returning("drain", None)),
            QueueAction::Dequeue(Some(None)) => {
                let values: Option<Vec<EdnForm>> = taken.iter().map(value).collect();
                Some(returning("drain", Some(EdnForm::List(values?))))
            }
            _ => None,
        }
    }
}

impl FileCodec for SetAction {
    fn read(model: DataModelKind, raw: &RawAction) -> Result<SetAction, Phrase> {
        match &*raw.name {
            "add" => Ok(SetAction::Add(argument(model, raw)?)),
            "read" => match &raw.result {
                None | Some(EdnForm::Nil) => Ok(SetAction::Read(None)),
                Some(EdnForm::List(all) | EdnForm::Set(all)) => {
                    let values = all.iter().map(|form| parse_value(model, form)).collect();
                    Ok(SetAction::Read(Some(Arc::new(values))))
                }
                Some(_) => Err(VALUES),
            },
            _ => Err(operation_names(model)),
        }
    }

    fn write(_: DataModelKind, action: &SetAction) -> ActionFields<'_> {
        match action {
            SetAction::Add(value) => echoing("add", value_to_edn(value)),
            SetAction::Read(values) => {
                let items = values.as_ref().map(|all| all.iter().map(value_to_edn).collect());
                returning("read", items.map(EdnForm::List))
            }
        }
    }
}

impl FileCodec for VersionedAction {
    fn read(model: DataModelKind, raw: &RawAction) -> Result<VersionedAction, Phrase> {
        let pair = |form: &EdnForm| match form.as_list() {
            Some([first, EdnForm::Number(version)]) if *version >= 0 => {
                Ok((parse_value(model, first), *version as u64))
            }
            _ => Err(VERSIONED),
        };
        let error = raw.error.as_deref().and_then(EdnForm::as_name).unwrap_or_default();
        match &*raw.name {
            "get" => Ok(VersionedAction::Get(match &raw.result {
                _ if error == "ErrNoKey" => Some(None),
                None => None,
                Some(EdnForm::Nil) => Some(None),
                // Version 0 means that the key does not exist.
                Some(answer) => Some(Some(pair(answer)?).filter(|it| *it != (Value::default(), 0))),
            })),
            "put" => {
                let (value, version) = pair(raw.argument.as_ref().unwrap_or(&EdnForm::Nil))?;
                let answer = match error {
                    "ErrMaybe" => PutResult::Maybe,
                    "ErrVersion" | "ErrNoKey" => PutResult::Refused,
                    _ if raw.was_set == Some(false) => PutResult::Refused,
                    _ if raw.result.is_none() => PutResult::Maybe,
                    _ => PutResult::Done,
                };
                Ok(VersionedAction::Put { value, version, answer })
            }
            _ => Err(operation_names(model)),
        }
    }

    fn write(_: DataModelKind, action: &VersionedAction) -> ActionFields<'_> {
        match action {
            VersionedAction::Get(None) => returning("get", None),
            VersionedAction::Get(Some(None)) => returning("get", Some(EdnForm::Nil)),
            VersionedAction::Get(Some(Some((value, version)))) => {
                returning("get", Some(versioned(value, *version)))
            }
            VersionedAction::Put { value, version, answer } => {
                let error = match answer {
                    PutResult::Done => None,
                    PutResult::Refused => Some("ErrVersion"),
                    PutResult::Maybe => Some("ErrMaybe"),
                };
                let extra = error.map(|error| ("error", EdnForm::Text(error.into())));
                ActionFields { extra, ..echoing("put", versioned(value, *version)) }
            }
        }
    }
}

fn versioned(value: &Value, version: u64) -> EdnForm<'_> {
    EdnForm::List(vec![value_to_edn(value), EdnForm::Number(version as i64)])
}

impl FileCodec for LockAction {
    fn read(model: DataModelKind, raw: &RawAction) -> Result<LockAction, Phrase> {
        match &*raw.name {
            "acquire" => Ok(LockAction::Acquire),
            "release" => Ok(LockAction::Release),
            _ => Err(operation_names(model)),
        }
    }

    fn write(_: DataModelKind, action: &LockAction) -> ActionFields<'_> {
        returning(if *action == LockAction::Acquire { "acquire" } else { "release" }, None)
    }
}
