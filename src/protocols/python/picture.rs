//! Turns a program's `show` lines into the roles, links and logs that built-in protocols supply.

use super::process::Global;
use super::truncated;
use crate::shared::logs::{LogCell, LogRow, log_table_view};
use bivalent_engine::run::Appearance;
use bivalent_engine::sim::{ProcessId, digest_of};
use bivalent_python::{Diagnostic, Process, Shown, Value};
use bivalent_wire::link::figure::MAX_NAME_CHARS;
use bivalent_wire::words::{Language, Phrase, verbatim};
use bivalent_wire::{ReplicatedLogView, RoleKind, RoleView, phrase};

/// The maximum lengths of a title, of a role or badge, and of a log entry, in characters.
const MAX_TITLE_CHARS: usize = 80;
const MAX_LABEL_CHARS: usize = 24;
const MAX_ENTRY_CHARS: usize = 14;

const CONFLICT: Phrase = phrase!("conflicts with a committed entry", "与已提交的条目冲突");

fn value(process: &Process, subject: Shown) -> Option<Value> {
    process.shown(subject).ok().filter(|it| *it != Value::None)
}

/// Returns one half of a text of the form `English | Chinese`, and any other text whole.
pub fn in_language(text: &str, language: Language) -> &str {
    match text.split_once(" | ").filter(|(_, it)| !it.is_ascii()) {
        Some((english, _)) if language == Language::English => english,
        Some((_, chinese)) => chinese,
        None => text,
    }
}

/// Returns a value as one line of text.
pub fn label_of(value: &Value, language: Language) -> String {
    let text = match value {
        Value::Text(text) => truncated(in_language(text, language), MAX_TITLE_CHARS),
        member @ Value::Member(..) => member.to_label().to_lowercase().replace('_', " "),
        other => other.to_label(),
    };
    text.replace(char::is_control, " ").trim().to_owned()
}

fn text(process: &Process, subject: Shown, max: usize, language: Language) -> Option<String> {
    Some(truncated(&label_of(&value(process, subject)?, language), max)).filter(|it| !it.is_empty())
}

pub fn badge(process: &Process, language: Language) -> Option<String> {
    text(process, Shown::Badge, MAX_LABEL_CHARS, language)
}

pub fn is_leader(process: &Process) -> bool {
    value(process, Shown::Leader).is_some_and(|it| it.is_true())
}

pub fn title(process: &Process, language: Language) -> Option<String> {
    text(process, Shown::Title, MAX_TITLE_CHARS, language)
}

/// Returns the number that selects a label's colour: the first number in it, or else its hash.
fn colour(label: &str) -> u32 {
    let number = label.split(|c: char| !c.is_ascii_digit()).find_map(|digits| digits.parse().ok());
    number.unwrap_or_else(|| 1 + u32::from(digest_of(&label) as u8))
}

pub fn appearance(process: &Process, language: Language) -> Appearance {
    let [title, badge] =
        [Shown::Role, Shown::Badge].map(|it| text(process, it, MAX_LABEL_CHARS, language));
    let leads = value(process, Shown::Leader).map(|it| it.is_true());
    let role = (title.is_some() || badge.is_some() || leads.is_some()).then(|| RoleView {
        kind: if leads == Some(true) { RoleKind::Leader } else { RoleKind::Follower },
        title: title.unwrap_or_default(),
        term: badge.map(|badge| (colour(&badge), badge)),
        is_unelected: false,
    });
    let id =
        |it: &Value| if let Value::Int(p) = it.plain() { Some(ProcessId(*p as u32)) } else { None };
    let neighbours = value(process, Shown::Neighbours)
        .and_then(|all| Some(all.items()?.iter().filter_map(id).collect()));
    Appearance { name: text(process, Shown::Name, MAX_NAME_CHARS, language), role, neighbours }
}

pub fn replicated_log(all: Global<'_>, language: Language) -> Option<ReplicatedLogView> {
    let process = |p| &all.state_of(p).process.inner;
    let program = process(ProcessId(0)).program();
    let line = program.line(program.show_line(Shown::Log)?);
    let has_commit = program.show_line(Shown::Commit).is_some();
    let log = |p| {
        let entries = value(process(p), Shown::Log)?.items()?;
        let committed = match value(process(p), Shown::Commit) {
            Some(Value::Int(count)) => count.clamp(0, entries.len() as i64) as usize,
            _ => 0,
        };
        Some((p, entries, committed))
    };
    let logs: &Vec<_> = &all.ids().filter_map(log).collect();
    let rows = logs.iter().map(|(p, entries, committed)| {
        let cell = move |number: u32| {
            let index = number as usize - 1;
            let entry = entries.get(index)?;
            let first = match entry {
                Value::Tuple(fields) | Value::Record(fields) => fields.first(),
                _ => None,
            };
            let differs = logs
                .iter()
                .any(|(_, other, committed)| index < *committed && !other[index].equals(entry));
            Some(LogCell {
                number: colour(&first.unwrap_or(entry).to_label()),
                label: verbatim(truncated(&entry.to_label(), MAX_ENTRY_CHARS)),
                mark: None,
                is_committed: index < *committed || !has_commit,
                note: (index < *committed && differs).then_some(CONFLICT),
            })
        };
        let role = appearance(process(*p), language).role.unwrap_or_default();
        LogRow {
            p: *p,
            is_leader: role.kind == RoleKind::Leader,
            role: verbatim(role.title),
            length: entries.len() as u32,
            commit_index: *committed as u32,
            progress: None,
            cell: Box::new(cell),
        }
    });
    let none = phrase!("", "");
    let commit = if has_commit { phrase!("Commit point", "提交点") } else { none };
    let mut view = log_table_view([none, none, commit], &rows.collect::<Vec<_>>(), language);
    if !has_commit {
        view.stages[1] = view.stages[0].clone();
    }

    // A word inside a string does not name the list.
    let code = line.split_once('=')?.1.split(['"', '\'']).step_by(2);
    let mut words = code.flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let name = words.find(|word| {
        let index = program.variables.iter().position(|it| it.name == *word);
        index.is_some_and(|index| all.ids().any(|p| process(p).is_mutated(index)))
    });
    let index_title = truncated(program.label(name.unwrap_or_default(), language), MAX_ENTRY_CHARS);
    (!logs.is_empty()).then_some(ReplicatedLogView { index_title, is_list: true, ..view })
}

/// Returns the first error of each `show` line in the current state.
pub fn errors(all: Global<'_>) -> Vec<Diagnostic> {
    let error =
        |(_, subject)| all.ids().find_map(|p| all.state_of(p).process.inner.shown(subject).err());
    Shown::ALL.into_iter().filter_map(error).collect()
}
