//! Parses the initial logs of a run, as used in exam questions. `1112/113` gives the terms (or
//! ballots) of the entries of p0 and p1.

use bivalent_engine::check::Value;
use bivalent_engine::run::{MAX_PROCESSES, TextError};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip, or_dash};

/// The maximum length of an initial log.
const MAX_ENTRIES: usize = 99;

/// The maximum term or ballot of an initial entry.
const MAX_TERM: u32 = 9999;

/// Returns the entry terms of each initial log in `text`, or no logs if it is malformed. 0 marks a
/// missing entry.
pub fn parse_or_empty(text: &str) -> Vec<Vec<u32>> {
    parse_logs(text).map_or_default(|(_, logs)| logs)
}

/// Parses initial logs in URL syntax (`112/9.10`) or as the page displays them (`1 1 2 / 9 10`,
/// also with commas). Returns the text in URL syntax and the entry terms of each log.
pub fn parse_logs(text: &str) -> Result<(String, Vec<Vec<u32>>), TextError> {
    if text.split('/').count() > MAX_PROCESSES as usize {
        return Err(TextError::from_constraint(|language| {
            say!(
                language,
                "at most {MAX_PROCESSES} initial logs are allowed",
                "初始日志最多 {MAX_PROCESSES} 份"
            )
        }));
    }
    let text = text.replace("%20", " ").replace("%2C", ",").replace("%2c", ",");
    let logs: Vec<&str> = text.split('/').map(str::trim).collect();
    let is_separated = logs.iter().any(|log| log.contains(is_separator));
    let parse_log = |(p, log): (u32, &&str)| parse_terms(ProcessId(p), log, is_separated);
    let all: Vec<Vec<u32>> = (0..).zip(&logs).map(parse_log).collect::<Result<_, _>>()?;
    let is_link = |c: char| c.is_ascii_digit() || matches!(c, '.' | '/');
    if text.chars().all(is_link) {
        return Ok((text, all));
    }
    Ok((all.iter().map(|log| format_log(log)).collect::<Vec<_>>().join("/"), all))
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | '，' | '、')
}

/// Parses the terms of one log: separated by dots or separators, or else one digit each.
fn parse_terms(p: ProcessId, text: &str, is_separated: bool) -> Result<Vec<u32>, TextError> {
    let words: Vec<&str> = if text == or_dash(None::<u32>) {
        Vec::new()
    } else if text.contains('.') && !text.contains(is_separator) {
        text.trim_end_matches('.').split('.').take(MAX_ENTRIES + 1).collect()
    } else if is_separated {
        text.split(is_separator).filter(|word| !word.is_empty()).take(MAX_ENTRIES + 1).collect()
    } else {
        text.split_inclusive(|_| true).take(MAX_ENTRIES + 1).collect()
    };
    if words.len() > MAX_ENTRIES {
        return Err(TextError::from_constraint(|language| {
            say!(
                language,
                "the log of {p} has more than {MAX_ENTRIES} entries",
                "{p} 的日志超过了 {MAX_ENTRIES} 个条目"
            )
        }));
    }
    let number = |(index, word): (u32, &str)| {
        // The page displays a gap as a dot.
        let number = if word == "·" { Some(0) } else { word.parse().ok() };
        number.filter(|number| *number <= MAX_TERM).ok_or_else(|| {
            let word = clip(word);
            TextError::from_constraint(|language| {
                say!(
                    language,
                    "{p} has `{word}` at index {index}, where a whole number up to {MAX_TERM} is expected, as in 112/13 or 1 1 2 / 1 3",
                    "{p} 在索引 {index} 处是 `{word}`，这里应是不超过 {MAX_TERM} 的整数，如 112/13 或 1 1 2 / 1 3"
                )
            })
        })
    };
    (1..).zip(words).map(number).collect()
}

/// Formats the terms of one log in URL syntax, such as `112` or `9.10`.
fn format_log(log: &[u32]) -> String {
    let numbers: Vec<String> = log.iter().map(u32::to_string).collect();
    match log {
        _ if log.iter().all(|number| *number < 10) => numbers.concat(),
        [only] => format!("{only}."),
        _ => numbers.join("."),
    }
}

/// A warning if more logs are given than there are servers. Empty logs at the end do not count.
pub fn extra_logs_warning(logs: &[Vec<u32>], n: u32, language: Language) -> Option<String> {
    let count = logs.iter().rposition(|log| !log.is_empty())? + 1;
    (count > n as usize).then(|| {
        say!(
            language,
            "There are {count} initial logs, but the number of servers is {n}: the logs from p{n} on are ignored. Set the number of processes to {count} (n={count}) to use them all.",
            "有 {count} 份初始日志，但只有 {n} 台服务器：从 p{n} 起的日志被忽略。把进程数设为 {count}（n={count}）即可全部使用。"
        )
    })
}

/// Returns the command of an initial entry, which encodes its term and index: 203 is entry 3 of
/// term 2.
pub fn entry_command(number: u32, index: u32) -> Value {
    Value(number * 100 + index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn multi_digit_terms_are_separated_by_dots() {
        assert_eq!(parse_or_empty("9.10.0/12/12."), [vec![9, 10, 0], vec![1, 2], vec![12]]);
        assert_eq!(parse_or_empty("//1"), [vec![], vec![], vec![1]]);
        for wrong in ["1..2", "1a", "-1", "1.99999999999", "2.10000"] {
            assert!(parse_logs(wrong).is_err(), "{wrong}");
        }
        assert!(parse_logs(&"1".repeat(MAX_ENTRIES + 1)).is_err());
        assert!(parse_logs(&"/".repeat(MAX_PROCESSES as usize)).is_err());
    }

    #[test]
    fn typed_logs_are_normalized_to_link_syntax() {
        let empty = format!("1 · 2 / {} / 1", or_dash(None::<u32>));
        for (typed, link) in [
            ("1 1 2 / 1 1 / 1 3", "112/11/13"),
            ("1,1,2/1, 1/1，3", "112/11/13"),
            ("1%201%202%20/%201", "112/1"),
            (" 112 / 11 ", "112/11"),
            ("9 10 / 10", "9.10/10."),
            (&empty, "102//1"),
            ("1.1.2/11", "1.1.2/11"),
        ] {
            let (text, logs) = parse_logs(typed).expect(typed);
            assert_eq!((&*text, logs), (link, parse_or_empty(link)), "{typed}");
        }
    }
}
