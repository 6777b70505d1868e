//! Turns a table of what each acceptor did, as lectures and exams print it, into a run:
//!
//! ```text
//! S1: p1 a1X
//! S2: p1     p2 a2X
//! S3: p1 a1X p2 a2X
//! ```
//!
//! The table leaves out the proposers' steps. `replay` supplies them and runs the real protocol,
//! which thus decides whether an entry is possible. `refusal` only words the reason.

mod answer;
mod doubts;
mod names;
mod promises;
mod refusal;
mod remarks;
mod replay;
mod rows;
mod syntax;

use super::bugs::BUGS;
use super::messages::Input;
use super::{ABOUT, MAX_ROUND, Paxos, values};
use bivalent_engine::check::{Ballot, Value};
use bivalent_engine::run::{Intervention, Protocol, Scenario};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet, Schedule};
use bivalent_wire::link::figure::{MAX_NAME_CHARS, MAX_NAMED_VALUE};
use bivalent_wire::notation::{self, Row, SyntaxError};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use replay::TableRun;
use std::convert::Infallible;

/// The key of the line that injects a bug.
pub const BUG: &str = "bug";

const MAX_ACCEPTORS: u32 = 9;
const MAX_ENTRIES: usize = 200;

/// The meaning of an entry.
#[derive(Clone, Copy, PartialEq)]
enum Event<B = Ballot, V = Value> {
    Prepare(B),
    /// A vote. Without a value, it is for the one that the proposer must adopt.
    Accept(B, Option<V>),
    Decide(V),
    /// The value that the process would like to propose.
    Want(V),
    Crash,
    Restart,
}

impl Event {
    fn ballot(self) -> Option<Ballot> {
        match self {
            Self::Prepare(ballot) | Self::Accept(ballot, _) => Some(ballot),
            _ => None,
        }
    }
}

#[derive(Clone)]
struct Entry {
    acceptor: ProcessId,
    event: Event,
    /// True if the acceptor receives the request but does not grant it.
    is_rejected: bool,
    text: String,
    /// The first remark about the entry that the parser has skipped.
    remark: Option<String>,
    line: usize,
    column: usize,
}

#[derive(Clone, Default)]
struct Table {
    names: Vec<String>,
    /// The values as written. Until the link is made, a [`Value`] is an index into them.
    values: Vec<String>,
    /// The entries, line by line.
    entries: Vec<Entry>,
    has_pairs: bool,
    /// True if the table lists no promise, so that they were inferred.
    has_inferred_promises: bool,
    /// The injected bug, as an index into [`BUGS`].
    bug: usize,
}

/// The reason why a table is no run of Paxos.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableError {
    /// The line of the text, counted from 1.
    pub line: usize,
    reasons: [String; 2],
}

impl TableError {
    fn new(line: usize, explain: impl Fn(Language) -> String) -> Self {
        Self { line, reasons: [Language::English, Language::Chinese].map(explain) }
    }

    /// Returns the message without its line.
    pub fn reason(&self, language: Language) -> String {
        let [en, zh] = &self.reasons;
        say!(language, "{en}", "{zh}")
    }
}

impl From<SyntaxError> for TableError {
    fn from(SyntaxError { line, expected, found }: SyntaxError) -> Self {
        Self::new(line, |language| {
            let expected = expected.say(language);
            say!(language, "expected {expected}, found `{found}`", "应为{expected}，实为 `{found}`")
        })
    }
}

/// True if the text is meant to be a table, even a malformed one.
pub fn is_table(text: &str) -> bool {
    let is_row = |row: Row| !row.name.is_empty() && row.begins_with(syntax::is_request);
    notation::lines(&notation::normalize(text), syntax::is_entry).any(is_row)
}

/// True if a line is a name followed by an entry, or by the dash of an idle acceptor.
pub fn is_row(line: &str) -> bool {
    let is_row = |row: Row| {
        !row.name.is_empty() && row.begins_with(syntax::is_entry) || rows::is_marked_idle(row)
    };
    notation::lines(&notation::normalize(line), syntax::is_entry).any(is_row)
}

/// Returns the run that a table describes, opened at its last entry.
///
/// # Errors
/// Returns an error that names the first entry that is malformed or that Paxos forbids, and an
/// injected bug that would allow it.
pub fn read(text: &str) -> Result<Scenario, TableError> {
    let plain = notation::normalize(text);
    let rows = rows::read(text, &plain)?;
    doubts::check(&plain, &rows)?;

    let written = syntax::parse(&plain, &rows.acceptors, 0)?;
    let table = promises::infer(written.clone())?;
    if text.len() > notation::MAX_BYTES || table.names.is_empty() {
        let found = format!("{} KiB", text.len().div_ceil(1024));
        return Err(SyntaxError { line: 1, expected: syntax::SIZE, found }.into());
    }
    let replay = TableRun::of(&table, table.bug);
    if !replay.is_complete() {
        return Err(refusal::explain(&replay));
    }

    remarks::check(&written)?;
    Ok(table.scenario(replay.actions))
}

/// True if a run has only the steps with which [`read`] replays a table.
pub fn is_replay(scenario: &Scenario) -> bool {
    let is_supplied = |(done, step): (&Intervention, u32)| {
        let is_entry = matches!(
            done.action,
            Action::Deliver(_) | Action::Duplicate(_) | Action::Crash(_) | Action::Recover(..)
        );
        done.step == step && (is_entry || is_own_request(scenario, &done.action))
    };
    let all = &scenario.interventions;
    all.iter().zip(1..).all(is_supplied)
        && all.iter().any(|done| is_own_request(scenario, &done.action))
}

/// True for a request with which [`read`] starts a ballot. The table's author has not written it.
pub fn is_own_request(scenario: &Scenario, action: &Action) -> bool {
    let Action::Input(_, text) = action else { return false };
    scenario.protocol == ABOUT.name
        && scenario.schedule == Schedule::Asynchronous
        && matches!(Paxos.parse_input(text), Ok(Input::StartRound(..)))
}

impl Table {
    /// Returns the settings of the run, in which no process acts by itself.
    fn settings(&self, bug: usize) -> Scenario {
        let settings = [
            ("n", &*self.names.len().to_string()),
            ("schedule", "async"),
            ("proposers", "0"),
            ("learn", "off"),
            ("bug", BUGS[bug].1),
            ("ballots", if self.has_pairs { "pairs" } else { "numbers" }),
        ];
        Paxos.scripted_scenario(&settings, "", 0)
    }

    fn scenario(&self, actions: Vec<Action<Input>>) -> Scenario {
        let mut scenario = self.settings(self.bug);
        let short = |name: &String| name.chars().take(MAX_NAME_CHARS).collect::<String>();
        let is_number = |name: &String| {
            name.parse().is_ok_and(|it: u32| it <= MAX_NAMED_VALUE && it.to_string() == *name)
        };
        let are_plain = self.values.iter().all(is_number)
            || self.values.iter().all(|name| values::of_letter(name).is_some());
        scenario.figure.names = self.names.iter().map(short).collect();
        if !are_plain {
            scenario.figure.values = (1..).zip(self.values.iter().map(short)).collect();
        }
        let request = |input| match input {
            Input::StartRound(round, Some(Value(index))) if are_plain => {
                format!("propose.{}.r{round}", self.values[index as usize])
            }
            Input::StartRound(round, Some(Value(index))) => {
                format!("propose.{}.r{round}", index + 1)
            }
            Input::StartRound(round, None) => format!("ballot.r{round}"),
            Input::Propose(_) | Input::StartBallot => unreachable!("a replay names each round"),
        };
        for (action, step) in actions.into_iter().zip(1..) {
            let Ok(action) = action.try_map_input(|input| Ok::<_, Infallible>(request(input)));
            scenario.interventions.push(Intervention { step, action });
            scenario.at = step;
        }
        scenario
    }

    /// Returns the number of acceptors that grant a request anywhere in the table.
    fn granting(&self, matches: impl Fn(Event) -> bool) -> usize {
        let all = self.entries.iter().filter(|it| !it.is_rejected && matches(it.event));
        all.map(|entry| entry.acceptor).collect::<ProcessSet>().len() as usize
    }

    /// Returns the values that the entries of a ballot name, from left to right.
    fn values_of(&self, ballot: Ballot) -> Vec<Option<Value>> {
        let mut all = Vec::new();
        for entry in &self.entries {
            if let Event::Accept(of, value) = entry.event
                && of == ballot
            {
                all.push((value.is_none(), entry.column, entry.line, value));
            }
        }
        all.sort_unstable();
        all.into_iter().map(|(.., value)| value).collect()
    }

    /// True if an acceptor's last vote before it promised `ballot` may be for `value`.
    fn reports(&self, ballot: Ballot, value: Value) -> bool {
        let mut vote = None;
        self.entries.iter().filter(|entry| !entry.is_rejected).any(|entry| {
            if let Event::Accept(_, value) = entry.event {
                vote = Some((entry.acceptor, value));
            }
            entry.event == Event::Prepare(ballot) && vote == Some((entry.acceptor, Some(value)))
        })
    }
}
