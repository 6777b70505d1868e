//! Parses a table.

use super::super::bugs::BUGS;
use super::{Entry, Event, MAX_ACCEPTORS, MAX_ENTRIES, MAX_ROUND, Table, TableError, rows};
use bivalent_engine::check::{Ballot, Value};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::notation::{self, Row, Scanner, SyntaxError};
use bivalent_wire::phrase;
use bivalent_wire::words::{Phrase, clip};

const ENTRY: Phrase = phrase!(
    "an entry such as p1, a1X, dX, crash or reboot",
    " p1、a1X、dX、crash 或 reboot 这样的表项"
);
const NAME: Phrase =
    phrase!("the name of an acceptor first, as in S1:", "以接受者名字开头的一行，例如 S1:");
const BALLOT: Phrase = phrase!(
    "ballots that are all numbers from 1 to 999999, or all pairs such as 3.1, in which 1 is the proposer's line",
    "统一的提案编号：或者都是 1 到 999999 的整数，或者都形如 3.1（其中 1 是提案者所在的行）"
);
const BUG: Phrase =
    phrase!("an injected bug of Paxos, such as no-raise", " Paxos 的注入缺陷，例如 no-raise");
pub const SIZE: Phrase =
    phrase!("at most 9 acceptors, 200 entries and 64 KiB", "最多 9 个接受者、200 个表项、64 KiB");

/// The words for a request that an acceptor refuses, longest first.
const REJECTIONS: [&str; 8] =
    ["rejected", "rejects", "reject", "refused", "ignored", "nack", "被拒绝", "拒绝"];

/// The words by which a remark may say that its entry did not happen. Such a remark is an error,
/// because skipping it could change what is chosen.
const DENIALS: [&str; 17] = [
    "lost",
    "drop",
    "fail",
    "reject",
    "refus",
    "ignor",
    "denied",
    "delay",
    "never",
    "not rec",
    "not acc",
    "not deliv",
    "丢",
    "拒",
    "失败",
    "未收",
    "没收",
];

/// The remarks that confirm their entry.
const CONFIRMATIONS: [&str; 7] =
    ["(chosen)", "(ok)", "(accepted)", "(promised)", "(选定)", "(已选定)", "(已接受)"];

/// An entry whose ballot and value are still text. The value `?` is left to the protocol.
type Written<'a> = Event<&'a str, &'a str>;

/// The beginnings that show an entry to be a request, even if the rest is malformed.
const CALLS: [&str; 3] = ["prepare(", "promise(", "accept("];

pub fn is_entry(mut scanner: Scanner<'_>) -> bool {
    is_request(scanner) || rejected_request(&mut scanner).or_else(|| event(&mut scanner)).is_some()
}

pub fn is_request(mut scanner: Scanner<'_>) -> bool {
    scanner.take_any(&CALLS)
        || matches!(
            event(&mut scanner),
            Some(Event::Prepare(_) | Event::Accept(..) | Event::Want(_))
        )
}

fn ballot<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    scanner.skip(" _(<⟨");
    scanner.take_any(&["n=", "n = "]);
    // Lectures also call the ballots n1, n2 or b1, b2.
    scanner.take_any(&["n_", "n", "b_", "b"]);
    let number = scanner.take_while(|c| c.is_ascii_digit() || c == '.').trim_end_matches('.');
    (!number.is_empty()).then_some(number)
}

fn value<'a>(scanner: &mut Scanner<'a>) -> Option<&'a str> {
    let start = scanner.column;
    scanner.skip(" ,:=·/(");
    let mut ahead = *scanner;
    if scanner.column > start
        && ahead.take_any(&["p", "a"])
        && ahead.rest.starts_with(|c: char| c.is_ascii_digit())
    {
        return None;
    }
    scanner.take_any(&["v=", "v = "]);
    if scanner.take_any(&["v?", "?"]) {
        scanner.skip("?");
        return Some("?");
    }
    let is_joined = scanner.column == start;
    let word = scanner.word()?;
    // In `a1v7`, the `v` only separates the ballot from the value.
    Some(word.strip_prefix(['v', 'V']).filter(|it| is_joined && !it.is_empty()).unwrap_or(word))
}

/// Reads a vote that is written as a pair: `(1, X)`.
fn pair<'a>(scanner: &mut Scanner<'a>) -> Option<Written<'a>> {
    let mut ahead = *scanner;
    ahead.take_any(&["(", "⟨"]).then_some(())?;
    let number = ballot(&mut ahead).filter(|_| ahead.rest.trim_start().starts_with(','))?;
    let value = value(&mut ahead)?;
    ahead.skip(" ");
    ahead.take_any(&[")", "⟩"]).then(|| *scanner = ahead)?;
    Some(Event::Accept(number, Some(value).filter(|value| *value != "?")))
}

fn event<'a>(scanner: &mut Scanner<'a>) -> Option<Written<'a>> {
    if let Some(vote) = pair(scanner) {
        return Some(vote);
    }
    scanner.skip("(");
    let event = if scanner.take_any(&["reboot", "restart", "recover", "重启", "恢复"]) {
        scanner.take_any(&["s", "ed"]);
        Event::Restart
    } else if scanner.take_any(&["crashes", "crashed", "crash", "dead", "down", "崩溃", "宕机"])
    {
        Event::Crash
    } else if scanner.take_any(&["wants", "想提议", "想提出"]) {
        Event::Want(value(scanner)?)
    } else if scanner.take_any(&["prepare", "promised", "promise", "p", "准备", "承诺"]) {
        Event::Prepare(ballot(scanner)?)
    } else if scanner.take_any(&["accepted", "accept", "a", "接受"]) {
        Event::Accept(ballot(scanner)?, Some(value(scanner)?).filter(|it| *it != "?"))
    } else if scanner.take_any(&["decided", "decides", "decide", "决定"]) {
        Event::Decide(value(scanner)?)
    } else if scanner.take_any(&["d"]) {
        // Words such as "does" are prose.
        let is_prose = scanner.rest.starts_with(|c: char| c.is_lowercase() && c != 'v');
        Event::Decide(value(scanner).filter(|it| !is_prose || it.len() == 1)?)
    } else {
        return None;
    };
    scanner.skip(")>⟩");
    (!scanner.rest.starts_with(char::is_alphanumeric)).then_some(event)
}

/// Takes a word such as `rejected`, or a remark that begins with one.
fn rejection(scanner: &mut Scanner<'_>) -> bool {
    let mut ahead = *scanner;
    ahead.skip(" ");
    let is_remark = ahead.take_any(&["("]);
    if !ahead.take_any(&REJECTIONS) && !ahead.take_any(&["✗", "×"]) {
        return false;
    }
    if is_remark {
        ahead.take_while(|c| c != ')');
    }
    let is_whole = !is_remark || ahead.take_any(&[")"]);
    if is_whole {
        *scanner = ahead;
    }
    is_whole
}

/// Reads `a1`. Only a rejected request may lack its value.
fn bare_accept<'a>(scanner: &mut Scanner<'a>) -> Option<Written<'a>> {
    let mut ahead = *scanner;
    ahead.take_any(&["accept", "a"]).then_some(())?;
    let number = ballot(&mut ahead).filter(|_| !ahead.rest.starts_with(char::is_alphanumeric))?;
    let mut next = ahead;
    next.skip(" ");
    let is_bare = next.rest.starts_with('(') && next.column > ahead.column
        || rejection(&mut { next })
        || event(&mut next).is_some()
        || value(&mut { ahead }).is_none();
    is_bare.then(|| *scanner = ahead)?;
    Some(Event::Accept(number, None))
}

/// Reads `rejected a1`, `(rejected p1)` or `a1 (rejected)`.
fn rejected_request<'a>(scanner: &mut Scanner<'a>) -> Option<Written<'a>> {
    let mut ahead = *scanner;
    ahead.skip("(");
    let request = if ahead.take_any(&REJECTIONS) {
        ahead.skip(" ");
        bare_accept(&mut ahead).or_else(|| event(&mut ahead))
    } else {
        bare_accept(&mut ahead).filter(|_| rejection(&mut ahead))
    };
    ahead.skip(")");
    request
        .filter(|request| matches!(request, Event::Prepare(_) | Event::Accept(..)))
        .inspect(|_| *scanner = ahead)
}

/// True if the `rejected` after an entry belongs to the next one: that has a lower ballot or no
/// value, is nearer, or shares its parentheses.
fn rejects_next(mut scanner: Scanner<'_>, is_lower: impl FnOnce(&str) -> bool) -> bool {
    let before = scanner.take_while(|c| c == ' ').len();
    let Some(Event::Prepare(number) | Event::Accept(number, _)) =
        rejected_request(&mut { scanner })
    else {
        return false;
    };
    scanner.take_any(&REJECTIONS);
    let after = scanner.take_while(|c| c == ' ').len();
    is_lower(number)
        || scanner.rest.starts_with('(')
        || after < before
        || bare_accept(&mut scanner).is_some()
}

/// Skips the gap before an entry, and the remarks in it. Returns the first that is no confirmation.
fn skip_remarks(scanner: &mut Scanner<'_>) -> Option<String> {
    let mut first = None;
    loop {
        scanner.gap();
        if scanner.take_any(&CONFIRMATIONS) {
            continue;
        }

        let Some(end) = scanner.rest.strip_prefix('(').and_then(|rest| rest.find(')')) else {
            return first;
        };
        let mut inside = Scanner { rest: &scanner.rest[..end + "()".len()], ..*scanner };
        let lower = inside.rest.to_ascii_lowercase();
        if DENIALS.iter().any(|word| lower.contains(word)) {
            return first;
        }
        while event(&mut inside).is_some() {
            inside.gap();
            if inside.rest.is_empty() {
                return first;
            }
        }
        let remark = scanner.take_while(|c| c != ')');
        first.get_or_insert_with(|| format!("{})", clip(remark)));
        scanner.skip(")");
    }
}

/// Parses `10`, which belongs to the process whose turn it is, or `3.1`, which belongs to the first.
fn parse_ballot(text: &str, n: u32, has_pairs: bool) -> Option<Ballot> {
    let number = |text: &str, most| text.parse().ok().filter(|it: &u32| (1..=most).contains(it));
    if has_pairs {
        let (round, server) = text.split_once('.')?;
        let leader = ProcessId(number(server, n)? - 1);
        return Some(Ballot::among(n, number(round, MAX_ROUND)?, leader).written_as_pair(true));
    }
    let index = number(text, MAX_ROUND)? - 1;
    Some(Ballot::among(n, index / n + 1, ProcessId(index % n)))
}

/// Parses the rows of a normalized text, without checking that Paxos allows them. The table gets
/// `idle` further acceptors.
pub fn parse(plain: &str, rows: &[Row<'_>], idle: usize) -> Result<Table, TableError> {
    let mut table = Table::default();
    if let Some(Row { entries, .. }) = notation::lines(plain, is_entry).find(rows::is_bug) {
        let bug =
            BUGS.iter().position(|(_, name, _)| name.eq_ignore_ascii_case(entries.rest.trim()));
        table.bug = bug.ok_or_else(|| entries.error(BUG))?;
    }
    let n = (rows.len() + idle) as u32;
    let mut has_pairs = None;
    for (Row { name, entries: mut scanner, .. }, p) in rows.iter().copied().zip(0..) {
        scanner.gap();
        if name.is_empty() || p == MAX_ACCEPTORS {
            return Err(scanner.error(if name.is_empty() { NAME } else { SIZE }).into());
        }
        table.names.push(name.to_owned());
        let mut leading_remark = skip_remarks(&mut scanner);
        while !scanner.rest.is_empty() {
            let start = scanner;
            if table.entries.len() == MAX_ENTRIES {
                return Err(start.error(SIZE).into());
            }
            let rejected = rejected_request(&mut scanner);
            let written =
                rejected.or_else(|| event(&mut scanner)).ok_or_else(|| start.error(ENTRY))?;
            let text = clip(&start.rest[..start.rest.len() - scanner.rest.len()]);
            let mut ballot = |number: &str| {
                parse_ballot(number, n, *has_pairs.get_or_insert(number.contains('.')))
                    .ok_or_else(|| SyntaxError { found: text.clone(), ..start.error(BALLOT) })
            };
            let event = match written {
                Event::Prepare(number) => Event::Prepare(ballot(number)?),
                Event::Accept(number, value) => {
                    Event::Accept(ballot(number)?, value.map(|it| table.intern(it)))
                }
                Event::Decide(value) => Event::Decide(table.intern(value)),
                Event::Want(value) => Event::Want(table.intern(value)),
                Event::Crash => Event::Crash,
                Event::Restart => Event::Restart,
            };
            let is_lower = |number: &str| ballot(number).ok() < event.ballot();
            let is_rejected = rejected.is_some()
                || event.ballot().is_some()
                    && !rejects_next(scanner, is_lower)
                    && rejection(&mut scanner);
            let Scanner { line, column, .. } = start;
            let remark = skip_remarks(&mut scanner).or(leading_remark.take());
            let acceptor = ProcessId(p);
            table.entries.push(Entry { acceptor, event, is_rejected, text, remark, line, column });
        }
    }
    table.names.resize(n as usize, String::new());
    table.has_pairs = has_pairs == Some(true);
    Ok(table)
}

impl Table {
    fn intern(&mut self, name: &str) -> Value {
        let known = self.values.iter().position(|it| it == name);
        self.values.extend(known.is_none().then(|| name.to_owned()));
        Value(known.unwrap_or(self.values.len() - 1) as u32)
    }
}
