//! Chooses the arguments on each arrow, and adds the duration of a slow message.

use super::writing::{Identity, Word, Writer, is_collection, is_self_explanatory};
use super::{RecordedMessage, Recording};
use crate::python::messages::Message;
use bivalent_python::{Family, ResultUse, Value, answered_kind};
use bivalent_wire::{TokenForm, describe_latency, say};
use std::collections::{BTreeMap, BTreeSet};

/// The label of an arrow before colours are assigned.
pub struct Label<'a> {
    pub sent: &'a RecordedMessage,
    pub words: Vec<Word>,
}

/// A field of a message.
struct Argument<'a> {
    name: &'a str,
    value: &'a Value,
    family: Family,
    /// True if another message of this kind has another value in this field.
    varies: bool,
}

/// Returns the labels of all messages, in the order in which they were sent.
pub fn of_run<'a>(run: &'a Recording, writer: Writer<'_>) -> Vec<Label<'a>> {
    let (mut firsts, mut varying) = (BTreeMap::new(), BTreeSet::new());
    for RecordedMessage { message, .. } in &run.messages {
        for (nth, value) in message.inner.fields.iter().enumerate() {
            if *firsts.entry((message.kind, nth)).or_insert(value) != value {
                varying.insert((message.kind, nth));
            }
        }
    }
    let label = |sent: &'a RecordedMessage| {
        let Message { inner, kind, .. } = &sent.message;
        let handler = writer.subject.program.messages.get(*kind);
        let fields = sent.message.arguments().enumerate();
        let arguments = fields.filter_map(|(nth, (name, value))| {
            let family = writer.subject.families.of_field(handler?, nth);
            Some(Argument { name, value, family, varies: varying.contains(&(*kind, nth)) })
        });
        let arguments: Vec<_> = arguments.collect();
        let mut words = if answered_kind(&inner.kind).is_some() {
            write_reply(writer, writer.subject.program.use_of_reply(inner), arguments.first())
        } else {
            let kind = writer.identifier(TokenForm::Value, &inner.kind);
            [vec![kind], write(writer, &arguments)].concat()
        };
        if let Some(millis) = sent.latency {
            words.push(Word::new(TokenForm::Clock, ""));
            words.push(Word::new(TokenForm::Value, describe_latency(millis, writer.language)));
        }
        Label { sent, words }
    };
    run.messages.iter().map(label).collect()
}

/// Writes the result of a call, after the name of the variable that receives it.
fn write_reply(
    writer: Writer<'_>,
    usage: Option<&ResultUse>,
    result: Option<&Argument<'_>>,
) -> Vec<Word> {
    let is_discarded = usage == Some(&ResultUse::Discarded);
    let Some(result) = result.filter(|it| !is_discarded || *it.value != Value::None) else {
        return vec![Word::new(TokenForm::Value, say!(writer.language, "done", "完成"))];
    };
    let name = match usage {
        Some(ResultUse::Variable(name)) => Some(writer.identifier(TokenForm::Name, name)),
        _ => None,
    };
    name.into_iter().chain(write_value(writer, result)).collect()
}

fn write_value(writer: Writer<'_>, Argument { value, family, .. }: &Argument<'_>) -> Vec<Word> {
    let mut words = if is_collection(value) {
        writer.cells(value, *family)
    } else {
        vec![writer.word(value, *family)]
    };
    // A dict often stands for a request, of which only the followed fields matter.
    let is_followed = |word: &Word| matches!(word.identity, Some(Identity::Value(..)));
    if matches!(value, Value::Dict(_)) && words.len() > 2 && words.iter().any(is_followed) {
        words.retain(is_followed);
    }
    if let [only] = &mut words[..] {
        only.token.form = TokenForm::Value;
    }
    words
}

/// Writes the argument that the property follows, and one more that varies or that a band shows.
fn write(writer: Writer<'_>, arguments: &[Argument<'_>]) -> Vec<Word> {
    let subject = writer.subject;
    let rank = |argument: &Argument<'_>| match subject.has_followed_values(argument.family) {
        true if is_collection(argument.value) => Some(0),
        true => Some(1),
        false => is_self_explanatory(argument.value).then_some(2),
    };
    let ranked = arguments.iter().filter_map(|it| Some((rank(it)?, it)));
    let main = ranked
        .min_by_key(|(rank, it)| (!subject.has_declared_values(it.family), *rank))
        .map(|(_, argument)| argument);
    let mut words = main.map_or_default(|it| write_value(writer, it));

    // A string may be only a key, and then what follows it is the news: "set price 10".
    if let [key, value] = arguments
        && is_self_explanatory(key.value)
        && !subject.has_followed_values(key.family)
        && !is_collection(value.value)
    {
        return [write_value(writer, key), write_value(writer, value)].concat();
    }

    let helper_names = |argument: &Argument<'_>| -> Vec<&str> {
        let helpers =
            subject.helpers.iter().filter(|it| subject.family_of(**it) == argument.family);
        helpers.map(|it| subject.program.variables[*it].name.as_str()).collect()
    };
    let second = arguments.iter().find(|it| {
        main.is_none_or(|main| main.name != it.name)
            && !is_collection(it.value)
            && (it.varies || !helper_names(it).is_empty())
    });
    // Without another argument, even a constant one says what the message is about.
    let only = arguments.iter().find(|it| main.is_none() && !is_collection(it.value));
    if let Some(second) = second.or(only) {
        let helpers = helper_names(second);
        let needs_name = arguments.len() + helpers.len() > 1;
        // The variable's name would not tell two arguments of one family apart.
        let helpers =
            helpers.into_iter().filter(|_| main.is_none_or(|it| it.family != second.family));
        let name = helpers.fold(second.name, |a, b| if b.len() < a.len() { b } else { a });
        let name = needs_name.then(|| writer.identifier(TokenForm::Name, name));
        for mut word in name.into_iter().chain([writer.word(second.value, second.family)]) {
            word.token.is_secondary = true;
            words.push(word);
        }
    }
    words
}
