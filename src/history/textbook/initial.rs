//! The initial value of a textbook's registers: the one that the text states, or those that the
//! checker may assume.

use super::syntax::value;
use crate::edn::EdnForm;
use crate::evidence::ValueAccess;
use crate::source::RawOperation;
use crate::{RecordedHistory, TypedHistory};
use bivalent_consistency::{Operation, Register, RegisterAction, Value};
use bivalent_wire::notation::SyntaxError;
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

const INITIAL: Phrase = phrase!(
    "one initial value for all registers, as in `initially x = y = 0`",
    "所有寄存器共同的初始值，例如 `初始 x = y = 0`"
);

/// Words that make a sentence one about initial values.
const INITIALLY: [&str; 5] = ["initial", "init ", "init:", "初始", "初值"];
/// Words that do so if the sentence also mentions the registers.
const AT_FIRST: [&str; 7] = ["original", "at first", "start", "begin", "default", "最初", "开始"];
const REGISTER_NOUNS: [&str; 7] =
    ["variable", "register", "location", "memory", "value", "变量", "寄存器"];
/// The words after which a number is a value, unlike that in `Question 3`.
const BEFORE_VALUE: &str = "= : is are be was were to at as with of all both hold holds contain contains \
    equal equals value values state init initial initially initialized originally 为 是 值 始 于";

/// Splits a line into Latin words, numbers, Chinese characters and the signs `=` and `:`.
fn words(line: &str) -> Vec<&str> {
    let is_latin = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let pieces = line.split_inclusive(|c| !is_latin(c)).flat_map(|piece| {
        let (word, sign) = piece.split_at(piece.find(|c| !is_latin(c)).unwrap_or(piece.len()));
        [word.trim_matches('.'), sign]
    });
    pieces
        .filter(|word| word.contains(|c: char| c.is_alphanumeric() || "=:⊥".contains(c)))
        .collect()
}

/// Returns the values that a line gives as initial ones.
fn stated_in<'a>(line: &'a str, registers: &BTreeSet<&str>) -> Vec<EdnForm<'a>> {
    let words = words(line);
    let lowercase = line.to_lowercase();
    let has = |signs: &[&str]| signs.iter().any(|sign| lowercase.contains(sign));
    let has_subject = has(&REGISTER_NOUNS) || words.iter().any(|word| registers.contains(word));
    let is_equation = line.split_once('=').is_some_and(|(name, _)| registers.contains(name.trim()));
    if !(has(&INITIALLY) || has(&AT_FIRST) && has_subject || is_equation) {
        return Vec::new();
    }
    let stated = |index: usize| {
        let (before, word) = (words[index - 1], words[index]);
        let is_zero = ["zero", "zeros", "zeroed", "零"].contains(&word.to_lowercase().as_str());
        let form = value(if is_zero { "0" } else { word });
        let is_value = match form {
            EdnForm::Symbol(_) if word.starts_with(char::is_alphabetic) => {
                let is_last = index + 1 == words.len();
                !registers.contains(word)
                    && (before == "=" && words.get(index + 1) != Some(&"=")
                        || before == ":" && is_last)
            }
            _ if ["=", ":"].contains(&word) => false,
            _ => {
                registers.contains(before)
                    || BEFORE_VALUE.split(' ').any(|known| known.eq_ignore_ascii_case(before))
            }
        };
        is_value.then_some(form)
    };
    (1..words.len()).filter_map(stated).collect()
}

/// Returns the value in lines such as `initially 0` or `x = y = 0`.
pub fn stated<'a>(
    text: &'a str,
    entries: &[RawOperation<'_>],
) -> Result<Option<EdnForm<'a>>, SyntaxError> {
    let registers = entries.iter().filter_map(|entry| entry.key.as_ref()?.as_name()).collect();
    let rows: BTreeSet<usize> = entries.iter().map(|entry| entry.line).collect();
    let mut initial = None;
    for (line, content) in (1..).zip(text.lines()).filter(|(line, _)| !rows.contains(line)) {
        // Later equations may be about the final state.
        if initial.is_some() && rows.first() < Some(&line) {
            break;
        }
        for value in stated_in(content, &registers) {
            if *initial.get_or_insert_with(|| value.clone()) != value {
                return Err(SyntaxError { line, expected: INITIAL, found: clip(content) });
            }
        }
    }
    Ok(initial)
}

/// A register with one of its values.
type Content<'a> = (u32, &'a Value);

fn observed(operation: &Operation<RegisterAction>) -> Option<Content<'_>> {
    match &operation.action {
        RegisterAction::Read(Some(value))
        | RegisterAction::CompareAndSet { expected: value, was_set: Some(true), .. } => {
            Some((operation.object, value)).filter(|_| *value != Value::default())
        }
        _ => None,
    }
}

fn stored(operation: &Operation<RegisterAction>) -> Option<Content<'_>> {
    Some((operation.object, operation.action.stored()?))
}

/// Returns the values other than nil that a register may have started with: 0, and those that some
/// read cannot have got from a write.
///
/// Textbooks identify a write by its value. If any value could be assumed, two processes could see
/// `W(x)a` and `W(x)b` in opposite orders, because one of them might have read an initial `a`.
pub fn candidates(
    operations: &[Operation<RegisterAction>],
    is_untimed: bool,
) -> BTreeSet<Content<'_>> {
    let mut first_writes = BTreeMap::new();
    for operation in operations {
        if let Some(content) = stored(operation) {
            let start = first_writes.entry(content).or_insert(operation.start);
            *start = operation.start.min(*start);
        }
    }
    let mut candidates = BTreeSet::new();
    for read in operations {
        let Some(content @ (_, value)) = observed(read) else { continue };
        let is_later = |start: &u64| !is_untimed && read.end.is_some_and(|end| end < *start);
        if *value == 0.into() || first_writes.get(&content).is_none_or(is_later) {
            candidates.insert(content);
        }
    }
    candidates.extend(awaited_for_ever(operations, candidates.clone()));
    candidates
}

/// Runs each process on each register until it reads a value that is not yet `available` or written.
/// Returns the values for which processes wait in the end.
fn awaited_for_ever<'a>(
    operations: &'a [Operation<RegisterAction>],
    mut available: BTreeSet<Content<'a>>,
) -> Vec<Content<'a>> {
    let mut programs: BTreeMap<_, VecDeque<_>> = BTreeMap::new();
    for operation in operations {
        programs.entry((operation.client, operation.object)).or_default().push_back(operation);
    }
    let mut ready: Vec<_> = programs.into_values().collect();
    let mut waiting: BTreeMap<Content, Vec<_>> = BTreeMap::new();
    while let Some(mut program) = ready.pop() {
        let Some(&next) = program.front() else { continue };
        if let Some(missing) = observed(next).filter(|content| !available.contains(content)) {
            waiting.entry(missing).or_default().push(program);
            continue;
        }
        if let Some(content) = stored(next) {
            available.insert(content);
            ready.extend(waiting.remove(&content).unwrap_or_default());
        }
        program.pop_front();
        ready.push(program);
    }
    waiting.into_keys().collect()
}

/// Limits the initial values that the checker may assume to the [`candidates`].
pub fn restrict(record: &mut RecordedHistory) {
    let TypedHistory::Register(history) = &mut record.operations else { return };
    if history.object.initial_value().is_some() {
        return;
    }
    let candidates = candidates(&history.operations, record.is_untimed);
    if candidates.is_empty() {
        history.object = Register::new(Value::default());
        return;
    }
    let read = history.operations.iter().filter_map(observed);
    for (register, value) in read.filter(|content| !candidates.contains(content)) {
        record.exclusions.exclude_value(register, value.clone());
    }
}
