//! Finds a command that another entry replaces in a replicated log, and whether it was committed.

use super::cursor::Cursor;
use crate::OpenRun;
use bivalent_engine::check::Value;
use bivalent_engine::run::{ProtocolText, Purpose};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Clause, Language, verbatim};
use bivalent_wire::{LogRowView, ReplicatedLogView, say};

/// The number of steps that are followed, times the number of processes.
pub(super) const MAX_PROCESS_STEPS: u32 = 10_000;

#[derive(Clone)]
pub(super) struct Overwrite {
    pub step: u32,
    pub process: ProcessId,
    pub index: u32,
    pub command: u32,
    /// The entry as the log writes it, unless that is just the command's number.
    label: Option<String>,
    /// True if the logs of all steps that were followed show that the command was not committed.
    pub was_never_committed: bool,
}

impl Overwrite {
    /// Follows `now` up to step `end`. Returns the first command that the leader at the start
    /// loses, or else that any replica does.
    pub fn find(run: &OpenRun, mut now: Cursor, end: u32, language: Language) -> Option<Self> {
        if now.goal.purpose != Purpose::Log {
            return None;
        }
        let end = end.min(now.step() + MAX_PROCESS_STEPS / now.scenario.processes);
        let leader = now.leader().map(|leader| leader.process);

        let mut first = None;
        let mut before = logs(&now, language)?;
        while now.step() < end && now.advance() {
            let after = logs(&now, language)?;
            if let Some(found) = Self::between(&before, &after, now.step()) {
                if Some(found.process) == leader {
                    first = Some(found);
                    break;
                }
                first.get_or_insert(found);
            }
            before = after;
        }

        let first = first?;
        let start = Cursor::at(run, 0).following(&now);
        let was_never_committed = first.was_never_committed_in(start, end);
        Some(Self { was_never_committed, ..first })
    }

    /// Returns a command whose place another entry has taken.
    fn between(old: &ReplicatedLogView, new: &ReplicatedLogView, step: u32) -> Option<Self> {
        let (row, replica) = replaced_entries(old, new).next()?;
        let entry = &row.cells[replica];
        let command = entry.mark?;
        Some(Self {
            step,
            process: ProcessId(old.holders.get(replica)?.process),
            index: row.place,
            command,
            label: entry.what.clone().filter(|label| *label != Value(command).to_string()),
            was_never_committed: false,
        })
    }

    fn was_never_committed_in(&self, mut now: Cursor, end: u32) -> bool {
        if self.step > MAX_PROCESS_STEPS / now.scenario.processes {
            return false;
        }
        loop {
            let Some(logs) = logs(&now, Language::English) else { return false };
            let is_hidden = now.step() < self.step && self.may_be_in_hidden_row(&logs);
            if is_hidden || self.may_be_committed(&logs) {
                return false;
            }
            if now.step() >= end || !now.advance() {
                return true;
            }
        }
    }

    /// True if the view leaves out the row as an old one, of which only a commit index is known.
    fn may_be_in_hidden_row(&self, logs: &ReplicatedLogView) -> bool {
        let is_shown = logs.rows.iter().any(|row| row.place == self.index);
        !is_shown && logs.holders.iter().any(|replica| replica.commit_index >= self.index)
    }

    /// Looks at every index, because a command that is repeated may commit at another one.
    fn may_be_committed(&self, logs: &ReplicatedLogView) -> bool {
        logs.rows.iter().any(|row| {
            let copies: Vec<_> =
                row.cells.iter().filter(|it| it.mark == Some(self.command)).collect();

            // In Multi-Paxos, a majority chooses a command before any replica knows that.
            let is_on_majority = 2 * copies.len() > row.cells.len();
            is_on_majority || copies.iter().any(|copy| copy.stage as usize == logs.stages.len())
        })
    }

    /// True if the replica holds the command at the step of `now`.
    pub fn is_held(&self, now: &Cursor) -> bool {
        let entry = || {
            let logs = logs(now, Language::English)?;
            let replica = logs.holders.iter().position(|it| it.process == self.process.0)?;
            logs.rows.iter().find(|row| row.place == self.index)?.cells.get(replica)?.mark
        };
        entry() == Some(self.command)
    }

    /// Names the command: `command 7`.
    pub fn name(&self, language: Language) -> String {
        let command = Value(self.command);
        match self.label.as_ref().map(verbatim) {
            Some(label) => say!(language, "entry “{label}”", "条目“{label}”"),
            None => say!(language, "command {command}", "命令 {command} "),
        }
    }

    pub fn clause(&self, language: Language) -> Clause {
        let (p, name) = (self.process, self.name(language));
        Clause::new(say!(language, "{p}'s {name} is overwritten", "{p} 的{name}被覆盖了"))
    }

    /// Says in a sentence that no promise is broken, if the logs show that.
    pub fn excuse(&self, language: Language) -> Option<String> {
        let text = say!(language, "It was never committed.", "它从未提交。");
        self.was_never_committed.then_some(text)
    }
}

/// Returns the row of `old` and the replica for each command whose place another entry has taken.
pub(super) fn replaced_entries<'a>(
    old: &'a ReplicatedLogView,
    new: &'a ReplicatedLogView,
) -> impl Iterator<Item = (&'a LogRowView, usize)> {
    old.rows.iter().flat_map(|before| {
        let after = new.rows.iter().find(|row| row.place == before.place);
        let pairs = before.cells.iter().zip(after.into_iter().flat_map(|row| &row.cells));
        pairs.enumerate().filter_map(move |(replica, (was, is))| {
            let is_replaced = was.mark.is_some() && is.what.is_some() && was.mark != is.mark;
            is_replaced.then_some((before, replica))
        })
    })
}

pub(super) fn logs(now: &Cursor, language: Language) -> Option<ReplicatedLogView> {
    now.protocol().replicated_log(now.engine(), language)
}
