//! Finds a command that another entry replaces in a replicated log, and whether it was committed.

use crate::run::{Cursor, Run};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Epoch, ProtocolText, Purpose};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Clause, Language, verbatim};
use bivalent_wire::{LogEntryView, LogRowView, OverwrittenEntry, ReplicatedLogView, say};

/// The number of steps that are followed, times the number of processes.
pub(crate) const MAX_PROCESS_STEPS: u32 = 10_000;

#[derive(Clone)]
pub(crate) struct Overwrite {
    pub step: u32,
    pub process: ProcessId,
    pub index: u32,
    /// The entry's term, if that can never change.
    term: Option<u32>,
    pub command: u32,
    /// True if another entry of the run has a command with the same number.
    has_namesake: bool,
    /// The entry as the log writes it, unless that is just the command's number.
    label: Option<String>,
    /// True if the logs of all steps that were followed show that the command was not committed.
    pub was_never_committed: bool,
}

impl Overwrite {
    /// Follows `now` up to step `end`. Returns the command `preferred` if a replica loses it, or
    /// else the first that the leader at the start loses, or else that any replica does.
    pub fn find(
        run: &Run,
        mut now: Cursor,
        end: u32,
        preferred: Option<u32>,
        language: Language,
    ) -> Option<Self> {
        if now.goal.purpose != Purpose::Log {
            return None;
        }
        let end = end.min(now.step() + MAX_PROCESS_STEPS / now.scenario.processes);
        let leader = now.leader().map(|leader| leader.process);
        let priority = |it: &Self| (Some(it.command) == preferred, Some(it.process) == leader);
        let highest_priority = (preferred.is_some(), true);

        let mut first: Option<Self> = None;
        let mut before = logs(&now, language)?;
        while now.step() < end && now.advance() {
            let after = logs(&now, language)?;
            for (row, replica) in lost_entries(&before, &after, &now) {
                let found = Self::of_entry(&before, row, replica, &now);
                if found.as_ref().map(priority) > first.as_ref().map(priority) {
                    first = found;
                }
            }
            if first.as_ref().map(priority) == Some(highest_priority) {
                break;
            }
            before = after;
        }

        let mut first = first?;
        let start = Cursor::at(run, 0).following(&now);
        first.read_history(start, end);
        Some(first)
    }

    /// Describes the command that a replica had in a row of `old`, and has lost in the last step.
    fn of_entry(
        old: &ReplicatedLogView,
        row: &LogRowView,
        replica: usize,
        now: &Cursor,
    ) -> Option<Self> {
        let entry = &row.cells[replica];
        let command = entry.mark?;
        Some(Self {
            step: now.step(),
            process: ProcessId(old.holders.get(replica)?.process),
            index: row.index,
            term: entry.term.filter(|_| keeps_terms(now)),
            command,
            has_namesake: false,
            label: entry.what.clone().filter(|label| *label != Value(command).to_string()),
            was_never_committed: false,
        })
    }

    /// Follows the run from its start to step `end`, and looks for a commit and for a namesake.
    fn read_history(&mut self, mut now: Cursor, end: u32) {
        if self.step > MAX_PROCESS_STEPS / now.scenario.processes {
            return;
        }

        let mut may_be_committed = false;
        while let Some(logs) = logs(&now, Language::English) {
            let is_hidden = now.step() < self.step && self.may_be_in_hidden_row(&logs);
            may_be_committed |= is_hidden || self.may_be_committed(&logs);
            self.has_namesake |= self.has_namesake_in(&logs);

            if now.step() >= end || !now.advance() {
                self.was_never_committed = !may_be_committed;
                return;
            }
        }
    }

    /// True if the view leaves out the row as an old one, of which only a commit index is known.
    fn may_be_in_hidden_row(&self, logs: &ReplicatedLogView) -> bool {
        let is_shown = logs.rows.iter().any(|row| row.index == self.index);
        !is_shown && logs.holders.iter().any(|replica| replica.commit_index >= self.index)
    }

    /// True if the entry at `index` holds this very command, and not just one with its number.
    fn is_copy(&self, index: u32, entry: &LogEntryView) -> bool {
        let is_same_entry =
            index == self.index && self.term.is_none_or(|it| entry.term == Some(it));
        // A client repeats its request, which may then commit as another entry.
        let is_from_client = self.label.is_some();
        entry.mark == Some(self.command) && (is_same_entry || is_from_client)
    }

    fn has_namesake_in(&self, logs: &ReplicatedLogView) -> bool {
        logs.rows.iter().any(|row| {
            row.cells.iter().any(|it| it.mark == Some(self.command) && !self.is_copy(row.index, it))
        })
    }

    fn may_be_committed(&self, logs: &ReplicatedLogView) -> bool {
        logs.rows.iter().any(|row| {
            let copies: Vec<_> =
                row.cells.iter().filter(|it| self.is_copy(row.index, it)).collect();

            // In Multi-Paxos, a majority chooses a command before any replica knows that.
            let is_on_majority = 2 * copies.len() > row.cells.len();
            is_on_majority || copies.iter().any(|copy| copy.stage as usize == logs.stages.len())
        })
    }

    /// Names the command: `command 7`.
    pub fn name(&self, language: Language) -> String {
        let (command, index) = (Value(self.command), self.index);
        match self.label.as_ref().map(verbatim) {
            Some(label) => say!(language, "entry “{label}”", "条目“{label}”"),
            None if self.has_namesake => match self.term {
                Some(term) => say!(
                    language,
                    "command {command} (term {term}, index {index})",
                    "命令 {command}（任期 {term}，索引 {index}）"
                ),
                None => say!(
                    language,
                    "command {command} (slot {index})",
                    "命令 {command}（槽位 {index}）"
                ),
            },
            None => say!(language, "command {command}", "命令 {command} "),
        }
    }

    /// Returns what the pictures show. They have the cell, so the name needs no index.
    pub fn entry(&self, language: Language) -> OverwrittenEntry {
        let number = Value(self.command);
        let numbered = || say!(language, "command {number}", "命令 {number}");
        let command = self.label.clone().unwrap_or_else(numbered);
        OverwrittenEntry { process: self.process.0, index: self.index, command }
    }

    pub fn clause(&self, language: Language) -> Clause {
        let (p, name) = (self.process, self.name(language));
        Clause::new(say!(language, "{p}'s {name} is overwritten", "{p} 上的{name}被覆盖了"))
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
    now: &Cursor,
) -> impl Iterator<Item = (&'a LogRowView, usize)> {
    let keeps_terms = keeps_terms(now);
    old.rows.iter().flat_map(move |before| {
        let after = new.rows.iter().find(|row| row.index == before.index);
        let pairs = before.cells.iter().zip(after.into_iter().flat_map(|row| &row.cells));
        pairs.enumerate().filter_map(move |(replica, (was, is))| {
            let differs = was.mark != is.mark || keeps_terms && was.term != is.term;
            let is_replaced = was.mark.is_some() && is.what.is_some() && differs;
            is_replaced.then_some((before, replica))
        })
    })
}

/// Like [`replaced_entries`], followed by all that Raft deletes because they come after a conflicting
/// entry. The leader may have no entry to put in their place.
fn lost_entries<'a>(
    old: &'a ReplicatedLogView,
    new: &'a ReplicatedLogView,
    now: &Cursor,
) -> Vec<(&'a LogRowView, usize)> {
    let mut lost: Vec<_> = replaced_entries(old, new, now).collect();
    if !keeps_terms(now) {
        return lost;
    }

    for replica in 0..old.holders.len() {
        let conflicts = |before: &LogRowView| {
            let after = new.rows.iter().find(|row| row.index == before.index);
            let terms = before.cells[replica].term.zip(after.and_then(|it| it.cells[replica].term));
            terms.is_some_and(|(was, is)| was != is)
        };
        let later_rows = old.rows.iter().skip_while(|row| !conflicts(row)).skip(1);
        lost.extend(later_rows.map(|row| (row, replica)));
    }
    lost
}

/// True if an entry keeps its term, as in Raft. Multi-Paxos proposes it again in a later ballot.
fn keeps_terms(now: &Cursor) -> bool {
    matches!(now.standing(ProcessId(0)).epoch, Some(Epoch::Term(_)))
}

pub(crate) fn logs(now: &Cursor, language: Language) -> Option<ReplicatedLogView> {
    now.protocol().replicated_log(now.engine(), language)
}
