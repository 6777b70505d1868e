//! Finds the initial value that a textbook's history states.

use super::syntax::value;
use crate::edn::EdnForm;
use crate::source::RawOperation;
use bivalent_wire::notation::SyntaxError;
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::BTreeSet;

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
