//! Forging a program's messages. A Byzantine sender can change each integer and boolean, including
//! those inside collections.

use super::messages::{InternedName, Message};
use bivalent_engine::sim::{ForgeError, MessageField};
use bivalent_python::Value;
use std::sync::Arc;

/// The maximum number of fields of a message, and of numbers in one field, that can be forged. Each
/// is named by a letter.
const MAX_FORGEABLE: usize = 26;

/// The maximum length of a field's name. Links allow 20 characters, and a suffix takes two.
const MAX_NAME_LENGTH: usize = 18;

/// A forgeable number: its name, the index of its field, its position in that field, and its value.
type Slot = (String, usize, usize, Option<u32>);

pub fn forgeable_fields(message: &Message) -> Vec<MessageField> {
    let field = |(name, _, _, value): Slot| MessageField {
        name: InternedName::new(&name).0,
        value,
        signer: None,
    };
    slots(message).into_iter().map(field).collect()
}

/// Returns `message` with the number called `name` replaced by `value`.
pub fn forge(message: &Message, name: &str, value: u32) -> Result<Message, ForgeError> {
    let slot = slots(message).into_iter().find(|(known, ..)| known == name);
    let (_, field, position, _) = slot.ok_or(ForgeError::NoSuchField)?;
    let mut fields = Vec::clone(&message.inner.fields);
    let mut positions = 0..;
    fields[field] = map_numbers(&fields[field], &mut |number| match number {
        _ if positions.next() != Some(position) => number.clone(),
        Value::Bool(_) => Value::Bool(value != 0),
        _ => Value::Int(value.into()),
    });
    let mut forged = message.clone();
    forged.inner.fields = Arc::new(fields);
    Ok(forged)
}

fn slots(message: &Message) -> Vec<Slot> {
    let mut all = Vec::new();
    for (index, (parameter, field)) in message.arguments().enumerate().take(MAX_FORGEABLE) {
        let mut numbers = Vec::new();
        map_numbers(field, &mut |number| {
            numbers.push(match number {
                Value::Int(number) => u32::try_from(*number).ok(),
                other => Some(other.is_true().into()),
            });
            Value::None
        });
        let name = field_name(parameter, index);
        for (position, value) in numbers.into_iter().enumerate().take(MAX_FORGEABLE) {
            let name = match field {
                Value::Int(_) | Value::Bool(_) => name.clone(),
                _ => format!("{name}-{}", letter(position)),
            };
            all.push((name, index, position, value));
        }
    }
    all
}

/// Returns the name of a field in links, which allow only lower-case letters and hyphens.
fn field_name(parameter: &str, index: usize) -> String {
    let is_plain = parameter.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
    match is_plain && parameter.len() <= MAX_NAME_LENGTH {
        true => parameter.replace('_', "-"),
        false => format!("field-{}", letter(index)),
    }
}

fn letter(index: usize) -> char {
    char::from(b'a' + index as u8)
}

/// Rebuilds a value with `change` applied to each integer and boolean, except the keys of dicts.
fn map_numbers(value: &Value, change: &mut dyn FnMut(&Value) -> Value) -> Value {
    map_leaves(value, &mut |leaf| match leaf {
        Value::Int(_) | Value::Bool(_) => change(leaf),
        _ => leaf.clone(),
    })
}

/// Rebuilds a value with `change` applied to all but collections and the keys of dicts.
pub fn map_leaves(value: &Value, change: &mut dyn FnMut(&Value) -> Value) -> Value {
    let mut map_all = |items: &[Value]| items.iter().map(|item| map_leaves(item, change)).collect();
    match value {
        _ if let Some((class, fields)) = value.as_record() => {
            class.instance(map_all(fields)).unwrap_or(Value::None)
        }
        Value::Tuple(items) => Value::tuple(map_all(items)),
        Value::List(items) => Value::list(map_all(items)),
        Value::Set(items) => Value::set(map_all(items)),
        Value::Dict(entries) => {
            // A copy keeps the default of a `Counter` or a `defaultdict`.
            let mut entries = Arc::clone(entries);
            Arc::make_mut(&mut entries).modify_items(|all| {
                all.iter_mut().for_each(|(_, value)| *value = map_leaves(value, change));
            });
            Value::Dict(entries)
        }
        _ => change(value),
    }
}
