//! Moves between branches, and undoes and redoes changes.

use super::{Branch, BranchCause, RunError, RunTree};
use crate::run::protocol::Protocol;

/// A position in the tree to return to, and the note there if that was changed.
pub(super) struct UndoEntry {
    pub(super) branch: u32,
    step: u32,
    note: Option<String>,
}

impl<P: Protocol> RunTree<P> {
    /// Runs a transaction that is one undo entry. Rolls back if it fails.
    pub(super) fn undo_group(
        &mut self,
        act: impl FnOnce(&mut Self) -> Result<(), RunError>,
    ) -> Result<(), RunError> {
        let here = self.here();
        let next_id = self.next_id;
        let done = act(self);
        match done {
            Ok(()) => self.push_undo(here),
            Err(_) => {
                self.go(here.branch, here.step);
                self.branches.retain(|branch| branch.id < next_id);
            }
        }
        self.check_invariants();
        done
    }

    /// Switches to another branch, at its last known step.
    ///
    /// # Errors
    ///
    /// Returns an error if there is no such branch.
    pub fn switch_to(&mut self, id: u32) -> Result<(), RunError> {
        let Some(branch) = self.branches.iter().find(|branch| branch.id == id) else {
            return Err(RunError::NoSuchBranch(id));
        };
        let step = branch.known_steps;
        self.push_undo(self.here());
        self.go(id, step);
        Ok(())
    }

    /// True if there is a change to undo.
    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    /// True if there is a change to redo.
    pub fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    /// Undoes the last change. The branch that it created stays in the tree.
    pub fn undo(&mut self) {
        if let Some(before) = self.undo.pop() {
            let now = self.return_to(before);
            self.redo.push(now);
        }
    }

    /// Redoes the last undone change.
    pub fn redo(&mut self) {
        if let Some(before) = self.redo.pop() {
            let now = self.return_to(before);
            self.undo.push(now);
        }
    }

    /// Restores an undo entry, and returns the one that reverses it.
    fn return_to(&mut self, before: UndoEntry) -> UndoEntry {
        let now = self.here();
        self.go(before.branch, before.step);
        match &before.note {
            Some(note) => UndoEntry { note: Some(self.replace_note(note)), ..before },
            None => now,
        }
    }

    /// Returns the undo entry that leads to the current step.
    pub(super) fn here(&self) -> UndoEntry {
        UndoEntry { branch: self.current, step: self.machine.step(), note: None }
    }

    pub(super) fn push_undo(&mut self, entry: UndoEntry) {
        self.undo.push(entry);
        self.redo.clear();
    }

    fn go(&mut self, branch: u32, step: u32) {
        if branch != self.current
            && let Some(target) = self.branches.iter().find(|b| b.id == branch)
            && let Ok(machine) = target.replay(self.protocol().clone())
        {
            self.save_known_steps();
            self.current = branch;
            self.machine = machine;
        }
        self.machine.seek(step);
        self.check_invariants();
    }

    /// Sets the note at the current step. An empty text removes it.
    pub fn set_note(&mut self, text: &str) {
        self.is_authoring = true;
        let before = self.replace_note(text);
        self.push_undo(UndoEntry { note: Some(before), ..self.here() });
    }

    /// Sets the note at the current step, and returns the old one.
    fn replace_note(&mut self, text: &str) -> String {
        let step = self.machine.step();
        let notes = &mut self.current_branch_mut().scenario.notes;
        let before = match text.is_empty() {
            true => notes.remove(&step),
            false => notes.insert(step, text.to_owned()),
        };
        before.unwrap_or_default()
    }
}

/// Rebuilds the undo history of a restored branch from the points at which it and its ancestors
/// forked.
pub(super) fn undo_history(branches: &[Branch], current: u32) -> Vec<UndoEntry> {
    let find = |id: u32| branches.iter().find(|branch| branch.id == id);
    let left = |branch: &Branch| {
        let parent = find(branch.parent?)?;
        // A parameter change applies from the start, regardless of the step at which it was made.
        let step = match branch.cause {
            BranchCause::Set { .. } => parent.known_steps,
            _ => branch.at,
        };
        Some(UndoEntry { branch: parent.id, step, note: None })
    };
    let ancestors = std::iter::successors(find(current), |branch| find(branch.parent?));
    let mut undo: Vec<UndoEntry> = ancestors.filter_map(left).collect();
    undo.reverse();
    undo
}
