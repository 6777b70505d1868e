//! A program's message as text in a link: its kind and its arguments, separated by dots.
//!
//! `vote.3.tuple-2.s-yes.none` is the message `vote` with the arguments `3` and `("yes", None)`. The
//! request and the reply of a call end with its number, as in `get.call-0`.

use super::messages::Message;
use bivalent_python::{self as language, Program, Value};
use std::str::Split;
use std::sync::Arc;

/// The maximum nesting of collections.
const MAX_DEPTH: u32 = 8;

fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// Formats a message whose kind has this index in the program's list.
pub fn format(program: &Program, kind: usize, fields: &[Value], call: Option<u32>) -> String {
    let name = &program.messages[kind].name;
    let mut words = vec![if is_plain(name) { name.to_string() } else { format!("kind-{kind}") }];
    fields.iter().for_each(|field| write_value(field, &mut words));
    words.extend(call.map(|number| format!("call-{number}")));
    words.join(".")
}

fn write_value(value: &Value, words: &mut Vec<String>) {
    if let Some((class, _)) = value.as_record() {
        words.push(format!("record-{}", class.index));
    }
    words.push(match value {
        Value::Member(index, class) => format!("member-{}-{index}", class.index),
        Value::None | Value::Function(_) => "none".to_owned(),
        Value::Bool(is_true) => is_true.to_string(),
        Value::Int(number) => number.to_string(),
        Value::Text(text) if is_plain(text) => format!("s-{text}"),
        Value::Text(text) => {
            text.chars().fold("u".to_owned(), |all, c| all + &format!("-{:x}", u32::from(c)))
        }
        Value::Tuple(items) | Value::Record(items) => format!("tuple-{}", items.len()),
        Value::List(items) => format!("list-{}", items.len()),
        Value::Set(items) => format!("set-{}", items.len()),
        Value::Dict(entries) => format!("dict-{}", entries.len()),
    });
    match value {
        Value::Tuple(items) | Value::List(items) | Value::Set(items) | Value::Record(items) => {
            items.iter().for_each(|item| write_value(item, words))
        }
        Value::Dict(entries) => entries
            .in_order()
            .flat_map(|(key, value)| [key, value])
            .for_each(|it| write_value(it, words)),
        _ => {}
    }
}

/// Parses a message. Returns `None` unless it has one argument for each parameter of its handler.
pub fn parse(program: &Arc<Program>, text: &str) -> Option<Message> {
    let mut words = text.split('.');
    let name = words.next()?;
    let named = program.messages.iter().position(|it| *it.name == *name);
    let kind = named.or_else(|| name.strip_prefix("kind-")?.parse().ok())?;
    let handler = program.messages.get(kind)?;
    let fields = read_values(program, &mut words, handler.fields.len(), MAX_DEPTH)?;
    let call = match words.next() {
        Some(word) => Some(word.strip_prefix("call-")?.parse().ok()?),
        None => None,
    };
    let inner = language::Message { kind: handler.name.clone(), fields: Arc::new(fields), call };
    words.next().is_none().then(|| Message { inner, kind, program: program.clone() })
}

fn read_values(
    program: &Program,
    words: &mut Split<'_, char>,
    count: usize,
    depth: u32,
) -> Option<Vec<Value>> {
    (0..count).map(|_| read_value(program, words, depth)).collect()
}

fn read_value(program: &Program, words: &mut Split<'_, char>, depth: u32) -> Option<Value> {
    let word = words.next()?;
    let (tag, rest) = word.split_once('-').unwrap_or((word, ""));
    let mut items = |each: usize| {
        let count = each * usize::from(rest.parse::<u8>().ok()?);
        read_values(program, words, count, depth.checked_sub(1)?)
    };
    let find_class = |index: &str| program.classes.get(index.parse::<usize>().ok()?);
    let character = |digits| char::from_u32(u32::from_str_radix(digits, 16).ok()?);
    Some(match tag {
        "none" => Value::None,
        "true" | "false" => Value::Bool(tag == "true"),
        "member" => {
            let (class, index) = rest.split_once('-')?;
            find_class(class)?.member(index.parse().ok()?)?
        }
        "record" => find_class(rest)?
            .instance(read_value(program, words, depth.checked_sub(1)?)?.items()?.to_vec())?,
        "s" => Value::text(rest),
        "u" => Value::text(&rest.split('-').map(character).collect::<Option<String>>()?),
        "tuple" => Value::tuple(items(1)?),
        "list" => Value::list(items(1)?),
        "set" => Value::set(items(1)?),
        "dict" => {
            Value::dict(items(2)?.chunks(2).map(|it| (it[0].clone(), it[1].clone())).collect())
        }
        _ => Value::Int(word.parse().ok()?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_round_trip_and_malformed_ones_are_refused() {
        let program =
            language::compile("def on_m(sender, a, b):\n    pass\n").expect("it compiles");
        for text in
            ["m.-3.tuple-2.s-yes.none", "m.1.2.call-4", "m.dict-1.u-8fdb-20.set-0.list-2.true.s-"]
        {
            let message = parse(&program, text).expect(text);
            let language::Message { fields, call, .. } = &message.inner;
            assert_eq!(format(&program, message.kind, fields, *call), text);
        }
        let deep = format!("m.0.{}0", "list-1.".repeat(20));
        for text in ["m.1", "m.1.2.3", "n.1.2", "m.1.list-3.0", "m.1.u-d800", &deep] {
            assert_eq!(parse(&program, text), None, "{text}");
        }
    }
}
