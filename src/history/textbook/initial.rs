//! Reads the initial values that a textbook's history states.
//!
//! They are stated in a few forms, each of which is a whole line. Prose is never interpreted. It is
//! skipped, or refused if it may state a value.

use super::syntax::value;
use crate::edn::EdnForm;
use crate::initial::StatedValue;
use crate::source::RawOperation;
use bivalent_wire::notation::{Scanner, SyntaxError};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};
use std::collections::{BTreeMap, BTreeSet};

const FORM: Phrase = phrase!(
    "initial values on a line of their own, as in `initially 5` or `initially x = 1, y = 2` (or # first, if the line is a comment)",
    "单独占一行的初始值，例如 `初始值为 5` 或 `初始 x = 1, y = 2`（如果这一行是注释，请以 # 开头）"
);
const ONE_VALUE: Phrase = phrase!("one initial value for each register", "每个寄存器唯一的初始值");
const NO_EQUATION: Phrase = phrase!(
    "no equation below the operations (begin it with `initially` if it gives an initial value, or with # if it is a comment)",
    "操作下方没有等式（如果它给出初始值，请以“初始”开头；如果它是注释，请以 # 开头）"
);
const EMPTY_QUEUE: Phrase = phrase!(
    "no initial value, because a queue starts empty (or # first, if the line is a comment)",
    "没有初始值的文本，因为队列最初为空（如果这一行是注释，请以 # 开头）"
);

/// The beginnings of the forms, longest first. One value or a list of equations follows.
const OPENINGS: [&str; 8] = [
    "all registers are initially",
    "all variables are initially",
    "initially",
    "init",
    "所有寄存器的初始值为",
    "所有变量的初始值为",
    "初始值为",
    "初始",
];

/// The greatest distance, in words, at which a value may belong to a word before or after it.
const NEAR: usize = 4;

/// Returns the values in lines such as `initially 0` or `x = 1, y = 2`.
///
/// # Errors
/// Returns an error if another line may state a value, or if a register gets two.
pub fn stated<'a>(
    text: &'a str,
    entries: &[RawOperation<'_>],
) -> Result<Vec<StatedValue<'a>>, SyntaxError> {
    let history = Terms::of(entries);
    let rows: BTreeSet<usize> = entries.iter().map(|entry| entry.line).collect();
    let mut values = BTreeMap::new();
    let mut first_hint = None;

    for (line, rest) in (1..).zip(text.lines()).filter(|(line, _)| !rows.contains(line)) {
        let error = |expected| SyntaxError { line, expected, found: clip(rest.trim()) };
        let mut scanner = Scanner { line, column: 0, rest };
        scanner.gap();
        let has_opening = take_opening(&mut scanner);

        let Some(stated) = history.read_form(scanner, has_opening) else {
            let words = words(rest);
            let is_unknown_word = has_opening && !history.is_queue && only_word(scanner).is_some();
            if is_unknown_word || history.may_state_value(&words) {
                return Err(error(if history.is_queue { EMPTY_QUEUE } else { FORM }));
            }
            if first_hint.is_none() && history.names_unwritten_value(&words) {
                first_hint = Some(error(FORM));
            }
            continue;
        };

        // Below the operations, it may as well give the final state.
        if !has_opening && rows.first() < Some(&line) {
            return Err(error(NO_EQUATION));
        }
        for (key, value) in stated {
            if *values.entry(key).or_insert_with(|| value.clone()) != value {
                return Err(error(ONE_VALUE));
            }
        }
    }

    match first_hint {
        Some(error) if values.is_empty() => Err(error),
        _ => Ok(values.into_iter().collect()),
    }
}

/// Takes one of the [`OPENINGS`] with its punctuation. Returns false if none comes next.
fn take_opening(scanner: &mut Scanner<'_>) -> bool {
    let mut after = *scanner;
    let is_opening = after.take_any(&OPENINGS);
    let taken = &scanner.rest[..scanner.rest.len() - after.rest.len()];

    // Only Chinese needs no space before the next word.
    let is_whole = !taken.is_ascii() || after.rest.starts_with([' ', ',', ':']);
    if is_opening && is_whole {
        after.skip(" ,:");
        *scanner = after;
    }
    is_opening && is_whole
}

/// True if at most a full stop is left.
fn is_at_end(mut scanner: Scanner<'_>) -> bool {
    scanner.skip(" .。,;");
    scanner.rest.is_empty()
}

/// Returns the next word, if it is the last. Chinese prose has no spaces, so it does not count.
fn only_word<'a>(mut scanner: Scanner<'a>) -> Option<&'a str> {
    let word = scanner.word().filter(|_| is_at_end(scanner))?;
    (word.is_ascii() || value(word) == EdnForm::Nil).then_some(word)
}

/// Reads `x = 1, y = z = 2` up to the end of the line, as pairs of a name and a value.
fn equations(mut scanner: Scanner<'_>) -> Option<Vec<(&str, &str)>> {
    let (mut pairs, mut names) = (Vec::new(), Vec::new());
    while !is_at_end(scanner) {
        let word = scanner.word()?;
        scanner.skip(" ");
        if scanner.take_any(&["=", ":="]) {
            names.push(word);
        } else if names.is_empty() {
            return None;
        } else {
            pairs.extend(names.drain(..).map(|name| (name, word)));
            scanner.skip(" ,;、");
            scanner.take_any(&["and "]);
        }
        scanner.skip(" ");
    }
    (names.is_empty() && !pairs.is_empty()).then_some(pairs)
}

/// Splits a line into Latin words and numbers, runs of other letters, and single signs.
fn words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while let Some(first) = rest.chars().next() {
        let is_latin = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let is_other_letter = |c: char| c.is_alphabetic() && !c.is_ascii();
        let end = match is_latin(first) {
            true => rest.find(|c| !is_latin(c)),
            false => rest.find(|c| !is_other_letter(c)),
        };

        let (word, after) = rest.split_at(end.unwrap_or(rest.len()).max(first.len_utf8()));
        words.push(word);
        rest = after.trim_start();
    }
    words
}

/// The names and values that the operations of a history use.
#[derive(Default)]
struct Terms<'a> {
    registers: BTreeSet<&'a str>,
    /// The values that an operation stores, as text.
    written: BTreeSet<String>,
    /// The values that an operation finds, as text.
    read: BTreeSet<String>,
    is_queue: bool,
}

impl<'a> Terms<'a> {
    fn of(entries: &'a [RawOperation<'_>]) -> Self {
        let mut terms = Self::default();
        for RawOperation { key, action, .. } in entries {
            terms.registers.extend(key.as_ref().and_then(EdnForm::as_name));
            terms.is_queue |= matches!(&*action.name, "enqueue" | "dequeue");

            let (read, written) = match action.argument.as_ref().and_then(EdnForm::as_list) {
                Some(compare_and_set) => (compare_and_set.first(), compare_and_set.last()),
                None => (action.result.as_ref(), action.argument.as_ref()),
            };
            terms.read.extend(read.map(EdnForm::to_error_excerpt));
            terms.written.extend(written.map(EdnForm::to_error_excerpt));
        }
        terms
    }

    /// Returns the register with this name, in any letter case.
    fn register(&self, name: &str) -> Option<&'a str> {
        let similar = || self.registers.iter().find(|it| it.eq_ignore_ascii_case(name));
        self.registers.get(name).or_else(similar).copied()
    }

    /// True for a number, for nil, and for a word that an operation has as its value.
    fn is_value(&self, word: &str) -> bool {
        match value(word) {
            EdnForm::Symbol(_) => self.written.contains(word) || self.read.contains(word),
            EdnForm::Nil => !self.is_queue,
            _ => true,
        }
    }

    /// Reads the rest of a line after its opening, if any. Returns `None` if the line is no form.
    fn read_form<'b>(&self, rest: Scanner<'b>, has_opening: bool) -> Option<Vec<StatedValue<'b>>> {
        if self.is_queue {
            return None;
        }
        if let Some(word) = only_word(rest) {
            return (has_opening && self.is_value(word)).then(|| vec![(None, value(word))]);
        }

        // An opening may name registers that the history does not use. But `n = 3` alone is prose.
        let pairs = equations(rest).filter(|_| !self.registers.is_empty())?;
        if !has_opening && pairs.iter().all(|(name, _)| self.register(name).is_none()) {
            return None;
        }
        let key = |name| self.register(name).unwrap_or(name).to_owned();
        Some(pairs.into_iter().map(|(name, word)| (Some(key(name)), value(word))).collect())
    }

    /// Returns the indices of the values in prose. A word such as `a` is one only at the end of a
    /// clause, or after an equals sign.
    fn values_in(&self, words: &[&str]) -> Vec<usize> {
        let is_value_at = |&index: &usize| {
            let word = words[index];
            let is_number = word.starts_with(|c: char| c.is_ascii_digit());
            let ends_clause =
                words.get(index + 1).is_none_or(|next| !next.contains(char::is_alphanumeric));
            let is_assigned = !self.is_queue && words[..index].ends_with(&["="]);
            self.is_value(word) && (is_number || ends_clause)
                || is_assigned && word.contains(char::is_alphanumeric)
        };
        (0..words.len()).filter(is_value_at).collect()
    }

    /// True if prose has a value shortly after the name of a register, or beside "initial".
    fn may_state_value(&self, words: &[&str]) -> bool {
        let is_initial = |word: &&str| {
            let word = word.to_ascii_lowercase();
            word == "init" || word.contains("initial") || word.contains("初始")
        };
        let names_register = |word: &&str| {
            let is_within = |name: &&str| !name.is_ascii() && word.contains(name);
            self.register(word).is_some() || self.registers.iter().any(is_within)
        };

        let first_initial = words.iter().position(is_initial);
        self.values_in(words).into_iter().any(|index| {
            first_initial.is_some_and(|initial| initial < index + NEAR)
                || words[index.saturating_sub(NEAR)..index].iter().any(names_register)
        })
    }

    /// True if prose names a value that only a stated initial value can explain: one that is read,
    /// but is neither written nor ever assumed.
    fn names_unwritten_value(&self, words: &[&str]) -> bool {
        let is_unwritten = |word: &str| {
            self.read.contains(word)
                && !self.written.contains(word)
                && !["0", "nil"].contains(&word)
        };
        !self.is_queue && self.values_in(words).into_iter().any(|at| is_unwritten(words[at]))
    }
}
