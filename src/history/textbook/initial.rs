//! Finds the initial values that a textbook's history states.

use super::syntax::value;
use crate::edn::EdnForm;
use crate::initial::StatedValue;
use crate::source::RawOperation;
use bivalent_wire::notation::SyntaxError;
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::{BTreeMap, BTreeSet};

const INITIAL: Phrase = phrase!(
    "one initial value for each register, as in `initially x = 1, y = 2`",
    "每个寄存器唯一的初始值，例如 `初始 x = 1, y = 2`"
);
const NO_EQUATION: Phrase = phrase!(
    "no equation below the operations (begin it with `initially` if it gives an initial value, or with # if it is a comment)",
    "操作下方没有等式（如果它给出初始值，请以“初始”开头；如果它是注释，请以 # 开头）"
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

/// Splits a line into Latin words, numbers, names of registers, other Chinese characters and the
/// signs `=` and `:`.
fn words<'a>(line: &'a str, registers: &BTreeSet<&str>) -> Vec<&'a str> {
    let is_latin = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let mut words = Vec::new();
    let mut rest = line;
    while let Some(first) = rest.chars().next() {
        let latin = rest.find(|c| !is_latin(c)).unwrap_or(rest.len());
        let name = registers.iter().rfind(|name| rest.starts_with(**name)).map_or(0, |it| it.len());
        let (word, after) = rest.split_at(latin.max(name).max(first.len_utf8()));
        words.push(word.trim_matches('.'));
        rest = after;
    }
    words.retain(|word| word.contains(|c: char| c.is_alphanumeric() || "=:⊥".contains(c)));
    words
}

/// Returns the value that the word at `index` gives, if it is one.
fn value_at<'a>(
    words: &[&'a str],
    index: usize,
    registers: &BTreeSet<&str>,
) -> Option<EdnForm<'a>> {
    let (before, word) = (words[index.checked_sub(1)?], words[index]);
    let is_zero = ["zero", "zeros", "zeroed", "零"].contains(&word.to_lowercase().as_str());
    let form = value(if is_zero { "0" } else { word });
    let is_value = match form {
        EdnForm::Symbol(_) if word.starts_with(char::is_alphabetic) => {
            let is_last = index + 1 == words.len();
            !registers.contains(word)
                && (before == "=" && words.get(index + 1) != Some(&"=") || before == ":" && is_last)
        }
        _ if ["=", ":"].contains(&word) => false,
        _ => {
            registers.contains(before)
                || BEFORE_VALUE.split(' ').any(|known| known.eq_ignore_ascii_case(before))
        }
    };
    is_value.then_some(form)
}

/// Returns the register that the word at `index` names. In `z = 1`, the history need not use it.
fn name_at<'a>(words: &[&'a str], index: usize, registers: &BTreeSet<&'a str>) -> Option<&'a str> {
    let (word, next) = (words[index], words.get(index + 1).copied().unwrap_or_default());
    let is_article = word.eq_ignore_ascii_case("a") && ["value", "default"].contains(&next);
    let similar = || registers.iter().find(|name| name.eq_ignore_ascii_case(word));
    let known = registers.get(word).or_else(similar).filter(|_| !is_article);

    let is_letter = word.trim_end_matches(|c: char| c.is_ascii_digit()).len() == 1;
    let is_unused = is_letter && next == "=" && !registers.is_empty();
    known.copied().or(is_unused.then_some(word))
}

/// Returns the values in a line, each for the registers that are named since the previous one.
/// Returns `None` if the line lists values apart from their names, as in `x, y = 1, 2`.
fn stated_in<'a>(words: &[&'a str], registers: &BTreeSet<&str>) -> Option<Vec<StatedValue<'a>>> {
    let mut stated = Vec::new();
    let mut names = Vec::new();
    let mut follows_value = false;
    for (index, word) in words.iter().enumerate() {
        let value = value_at(words, index, registers);
        match &value {
            Some(value) if names.is_empty() => stated.push((None, value.clone())),
            Some(value) => stated.extend(names.drain(..).map(|name| (Some(name), value.clone()))),
            None if follows_value && word.parse::<i64>().is_ok() => return None,
            None => names.extend(name_at(words, index, registers).map(str::to_owned)),
        }
        follows_value = value.is_some() || !stated.is_empty() && ["and", "和"].contains(word);
    }
    Some(stated)
}

/// Returns the values in lines such as `initially 0` or `x = 1, y = 2`.
pub fn stated<'a>(
    text: &'a str,
    entries: &[RawOperation<'_>],
) -> Result<Vec<StatedValue<'a>>, SyntaxError> {
    let registers: BTreeSet<&str> =
        entries.iter().filter_map(|entry| entry.key.as_ref()?.as_name()).collect();
    let rows: BTreeSet<usize> = entries.iter().map(|entry| entry.line).collect();
    let mut values = BTreeMap::new();
    for (line, content) in (1..).zip(text.lines()).filter(|(line, _)| !rows.contains(line)) {
        let error = |expected| SyntaxError { line, expected, found: clip(content) };
        let words = words(content, &registers);
        let lowercase = content.to_lowercase();
        let has = |signs: &[&str]| signs.iter().any(|sign| lowercase.contains(sign));
        let has_subject = has(&REGISTER_NOUNS) || words.iter().any(|it| registers.contains(it));

        if !(has(&INITIALLY) || has(&AT_FIRST) && has_subject) {
            let is_equation =
                words.get(1) == Some(&"=") && name_at(&words, 0, &registers).is_some();
            if !(is_equation && has_subject) {
                continue;
            }
            // Below the operations, it may as well give the final state.
            if rows.first() < Some(&line) {
                return Err(error(NO_EQUATION));
            }
        }
        for (key, value) in stated_in(&words, &registers).ok_or_else(|| error(INITIAL))? {
            if *values.entry(key).or_insert_with(|| value.clone()) != value {
                return Err(error(INITIAL));
            }
        }
    }
    Ok(values.into_iter().collect())
}
