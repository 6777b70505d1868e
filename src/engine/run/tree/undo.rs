//! Moves between branches, and undoes and redoes changes.

use super::{Branch, BranchCause, RunError, RunTree};
use crate::run::protocol::Protocol;

/// A position in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct TreePosition {
    pub(super) branch: u32,
    step: u32,
}

/// An undo entry: a position, and the note there if that was changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct UndoEntry {
    pub(super) position: TreePosition,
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
                self.go(here);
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
        self.go(TreePosition { branch: id, step });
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
        let Some(note) = before.note else {
            let now = UndoEntry { position: self.here(), note: None };
            self.go(before.position);
            return now;
        };
        self.go(before.position);
        let note = Some(self.replace_note(&note));
        UndoEntry { position: before.position, note }
    }

    pub(super) fn here(&self) -> TreePosition {
        TreePosition { branch: self.current, step: self.machine.step() }
    }

    /// Adds an undo entry for `position`.
    pub(super) fn push_undo(&mut self, position: TreePosition) {
        self.undo.push(UndoEntry { position, note: None });
        self.redo.clear();
    }

    fn go(&mut self, TreePosition { branch, step }: TreePosition) {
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
        self.undo.push(UndoEntry { position: self.here(), note: Some(before) });
        self.redo.clear();
    }

    /// Sets the note at the current step, and returns the old one.
    fn replace_note(&mut self, text: &str) -> String {
        let step = self.machine.step();
        let current = self.current;
        let Some(branch) = self.branches.iter_mut().find(|branch| branch.id == current) else {
            return String::new();
        };
        let notes = &mut branch.scenario.notes;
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
        Some(UndoEntry { position: TreePosition { branch: parent.id, step }, note: None })
    };
    let ancestors = std::iter::successors(find(current), |branch| find(branch.parent?));
    let mut undo: Vec<UndoEntry> = ancestors.filter_map(left).collect();
    undo.reverse();
    undo
}
