//! The spellings of operations, values and the names of processes.

use crate::action::RawAction;
use crate::edn::{EdnForm, parse_line};
use bivalent_wire::compact::parse_decimal;
use bivalent_wire::notation::{MAX_NAME_CHARS, Scanner};

/// The words that can precede the number or letter of a process in the middle of a line.
const PROCESS_NOUNS: [&str; 8] =
    ["process ", "processor ", "client ", "thread ", "node ", "进程 ", "客户端 ", "线程 "];

/// The operation that is an enqueue only in a history that also removes elements.
pub const ADD: &str = "add";

/// The spellings of each operation, longest first.
const VERBS: [(&str, &[&str]); 6] = [
    ("write", &["write", "store", "put", "set", "w", "写入", "写"]),
    ("read", &["read", "load", "get", "r", "读取", "读"]),
    ("cas", &["cas"]),
    ("enqueue", &["enqueue", "enq", "入队"]),
    ("dequeue", &["dequeue", "deq", "poll", "pop", "出队"]),
    (ADD, &["add"]),
];

/// True if an operation comes next, or the start of one such as `W(`.
pub fn is_operation(scanner: Scanner<'_>) -> bool {
    operation(&mut { scanner }).is_some() || { scanner }.take_any(&["w(", "r("])
}

pub fn value(word: &str) -> EdnForm<'_> {
    match word.to_lowercase().as_str() {
        "nil" | "null" | "none" | "⊥" | "空" => EdnForm::Nil,
        _ if parse_decimal(word).is_some() => parse_line(word, 1).pop().unwrap_or(EdnForm::Nil),
        _ => EdnForm::Symbol(word),
    }
}

/// Takes a result such as `1`, `= 1` or `→ 1`.
fn result<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    let mut after = *scanner;
    after.skip(" ");
    let has_sign = after.take_any(&["->", "=>", "==", ":=", "=", ":", "→", "⇒", "/", "returns"]);
    after.skip(" ");
    let mut ahead = after;
    let is_next_operation =
        !has_sign && after.column > scanner.column && call(&mut ahead).is_some();
    let is_next_process = after.column > scanner.column && inner_label(&mut { after }).is_some();
    let word = after.word().filter(|_| !is_next_operation && !is_next_process)?;
    *scanner = after;
    Some(word)
}

/// Takes the `q.` of `q.enq(1)`, and returns the object's name.
fn receiver<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    let mut after = *scanner;
    after.rest.chars().take(MAX_NAME_CHARS + 1).find(|c| *c == '.')?;
    let name = after.take_while(|c| c.is_ascii_alphanumeric() || c == '_');
    // In `Wx1.Rx(1)`, the full stop separates two operations.
    let is_name = name.starts_with(char::is_alphabetic)
        && call(&mut Scanner { rest: name, ..after }).is_none();
    if !is_name || !after.take_any(&["."]) || !is_call(after) {
        return None;
    }
    *scanner = after;
    Some(name)
}

/// Takes the name and the arguments of `W(x,1)`, `W1(x)`, `Wx(1)`, `Wx1` or `x.write(1)`.
fn call<'a>(scanner: &mut Scanner<'a>) -> Option<(&'static str, Vec<&'a str>)> {
    let object = receiver(scanner);
    let start = scanner.column;
    let (name, _) = VERBS.iter().find(|(_, spellings)| scanner.take_any(spellings))?;
    let is_letter = scanner.column == start + 1;
    // A subscript repeats the number of the process.
    scanner.skip("_0123456789");
    let register = scanner.take_while(|c| is_letter && c.is_ascii_lowercase());
    if register.len() > 1 {
        return None;
    }
    let mut words = Vec::from_iter(object);
    words.extend((!register.is_empty()).then_some(register));
    if !scanner.take_any(&["(", " (", "["]) {
        if register.is_empty() {
            return None;
        }
        words.push(scanner.word()?);
        return Some((name, words));
    }
    loop {
        scanner.skip(" ,:=→");
        if scanner.take_any(&[")", "]"]) {
            return Some((name, words));
        }
        words.push(scanner.word()?);
    }
}

/// Takes an operation, and returns it with its register if it names one.
pub fn operation<'a>(scanner: &mut Scanner<'a>) -> Option<(Option<&'a str>, RawAction<'a>)> {
    let has_receiver = receiver(&mut { *scanner }).is_some();
    let (name, mut words) = call(scanner)?;
    let mut action = RawAction { name: name.into(), was_set: Some(true), ..RawAction::default() };
    if let Some(word) = result(scanner) {
        match (name, word.to_lowercase().as_str()) {
            ("cas", "ok" | "true") => {}
            ("cas", "error" | "false" | "fail" | "fails" | "failed") => {
                action.was_set = Some(false)
            }
            ("cas", _) => return None,
            ("dequeue", "empty") => words.push("nil"),
            ("enqueue", "ok" | "void") | (ADD, "ok" | "void" | "true") => {}
            ("write", "ok" | "void")
                if words.len() == 2 || value(words.first()?).as_name().is_none() => {}
            _ => words.push(word),
        }
    }
    let last = value(words.pop()?);
    match name {
        "read" | "dequeue" => action.result = Some(last),
        "write" | "enqueue" | ADD => action.argument = Some(last),
        _ => action.argument = Some(EdnForm::List(vec![value(words.pop()?), last])),
    }
    (words.len() == 1 || words.is_empty() && !has_receiver).then(|| (words.pop(), action))
}

/// Takes the gap before an operation. Returns the columns at which it closes and opens an interval.
///
/// Bars also separate the cells of a table. So one opens an interval only if dashes follow it, or if
/// the history `has_timeline`.
pub fn interval_ends(scanner: &mut Scanner<'_>, has_timeline: bool) -> [Option<u64>; 2] {
    let start = scanner.column;
    let gap = scanner.gap();
    let column = |at: usize| (start + gap[..at].chars().count()) as u64;
    let opens = gap.rfind(['|', '[']).filter(|at| has_timeline || gap[*at..].contains('-'));
    [gap.find(['|', ']']), opens].map(|at| at.map(column))
}

/// True if a row's first operation stands between bars on a dashed line: `--|W(x)1|--`.
pub fn is_timeline(mut entries: Scanner<'_>) -> bool {
    let before = entries.gap().trim_end();
    if operation(&mut entries).is_none() {
        return false;
    }

    let after = entries.gap().trim_start();
    match (before.strip_suffix(['|', '[']), after.strip_prefix(['|', ']'])) {
        (Some(left), Some(right)) => left.ends_with("--") || right.starts_with("--"),
        _ => false,
    }
}

/// Takes a label such as `P1:` or `Process three (slow):`, and returns the name in it.
pub fn label<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    let mut after = *scanner;
    after.skip(" /");
    let start = after;
    after.rest.chars().take(MAX_NAME_CHARS + 1).find(|c| *c == ':')?;
    let words = after.take_while(|c| c.is_alphanumeric() || " _-#\"′".contains(c));
    let last_word = words.trim_end().rfind(' ').map_or(0, |space| space + 1);
    let is_call = [0, last_word]
        .iter()
        .any(|at| call(&mut Scanner { rest: &start.rest[*at..], ..start }).is_some());
    if after.take_any(&["(", "["]) {
        after.take_while(|c| !")]:".contains(c));
        after.skip(")] ");
    }
    let name = start.rest[..start.rest.len() - after.rest.len()].trim_end();
    if words.is_empty() || is_call || !after.take_any(&[":"]) {
        return None;
    }
    *scanner = after;
    Some(name)
}

/// Takes a [`label`] in the middle of a line, where a word before it could be a value.
pub fn inner_label<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    let mut after = *scanner;
    let name = label(&mut after)?;
    let mut words = Scanner { rest: without_remark(name), ..after };
    words.take_any(&PROCESS_NOUNS);
    if words.rest.contains(' ') {
        return None;
    }
    *scanner = after;
    Some(name)
}

/// Returns a name without a remark such as `(slow)`.
pub fn without_remark(name: &str) -> &str {
    name.split(['(', '[']).next().unwrap_or(name).trim_end()
}

/// True if a call such as `inc(x)` comes next, even of an unknown operation.
pub fn is_call(mut scanner: Scanner<'_>) -> bool {
    let name = scanner.take_while(|c| c.is_ascii_alphabetic() || c == '.');
    !name.is_empty() && scanner.rest.starts_with('(')
}

/// Returns the names of the calls in a text that are no known operation: `inc` of `c.inc(1)`.
pub fn unknown_calls(text: &str) -> impl Iterator<Item = &str> {
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let names = text
        .match_indices('(')
        .filter_map(move |(at, _)| text[..at].rsplit(|c| !is_in_name(c)).next());

    names.filter(|name| {
        let without_arguments = format!("{name}()");
        let is_known =
            call(&mut Scanner { line: 0, column: 0, rest: &without_arguments }).is_some();
        name.starts_with(char::is_alphabetic) && !is_known
    })
}

/// Returns the first operation anywhere in a line, as it is written.
pub fn find_operation(mut line: Scanner<'_>) -> Option<&str> {
    let is_word = |c: char| c.is_ascii_alphanumeric();
    while let Some(first) = line.rest.chars().next() {
        let mut after = line;
        if operation(&mut after).is_some() {
            let text = &line.rest[..line.rest.len() - after.rest.len()];
            // Words such as "we're" and "read (carefully)" can be parsed as operations too.
            let is_prose = match text.split_once(['(', '[']) {
                Some((verb, _)) => verb.ends_with(' ') && verb.trim_end().len() > 1,
                None => text.contains('"'),
            };
            if !is_prose || text.contains(|c: char| c.is_ascii_digit()) {
                return Some(text);
            }
        }
        if line.take_while(is_word).is_empty() {
            line.rest = &line.rest[first.len_utf8()..];
        }
    }
    None
}
