//! The invariants of a tree of runs, which debug builds check after every edit.

use super::RunTree;
use crate::run::protocol::Protocol;

impl<P: Protocol> RunTree<P> {
    /// Panics in a debug build if the tree is inconsistent.
    pub(super) fn check_invariants(&self) {
        if !cfg!(debug_assertions) {
            return;
        }

        let exists = |id: u32| self.branches.binary_search_by_key(&id, |it| it.id).is_ok();
        let mut previous = None;
        for branch in &self.branches {
            let id = branch.id;
            assert!(previous < Some(id) && id < self.next_id, "branch {id} is out of order");
            let is_rooted = branch.parent.map_or(previous.is_none(), |it| it < id && exists(it));
            assert!(is_rooted, "branch {id} has no parent before it");
            previous = Some(id);
        }

        let mut history = self.undo.iter().chain(&self.redo);
        assert!(history.all(|it| exists(it.branch)), "undo leads to a pruned branch");

        // The plan has one intervention per step, in order. A link with any others would not open,
        // or would show another run.
        let written = self.current_branch().scenario.interventions.iter().map(|it| it.step);
        assert!(written.eq(self.machine.planned_steps()), "the run does not follow its scenario");
    }
}
