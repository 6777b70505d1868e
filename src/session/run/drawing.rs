//! Edits a run in which messages are sent on request, so that all its other events stay.

use crate::OpenRun;
use crate::perform::Performed;
use bivalent_engine::run::{RunError, RunTree};
use bivalent_engine::sim::MessageId;
use bivalent_protocols::AnyProtocol;

impl OpenRun {
    /// True if the run plays like any other, but a message can be drawn, moved or dropped anywhere
    /// in it. The opening of the logical clocks is such a run, also after faults.
    pub(crate) fn keeps_drawing(&self) -> bool {
        self.tree.can_be_drawn_in() && !self.is_drawn_by_hand()
    }

    /// Applies an edit that returns the message which it concerns. A run that
    /// [keeps its drawing](Self::keeps_drawing) plays to its end first, so that no message stays in
    /// flight, and its outcome is about that message.
    pub(crate) fn edit_drawing(
        &mut self,
        edit: impl FnOnce(&mut RunTree<AnyProtocol>) -> Result<Option<MessageId>, RunError>,
    ) -> Result<(), RunError> {
        if !self.keeps_drawing() {
            return edit(&mut self.tree).map(|_| ());
        }

        let (step, branch) = (self.current_step(), self.tree.current_branch().id);
        let earlier_runs = self.run_number() - 1;

        // The edit covers all known steps, and *Undo* returns to the step at which it was made.
        self.seek(u32::MAX);
        self.seek(step);
        let edited_message = edit(&mut self.tree)?;

        let edited_branch = self.tree.current_branch().id;
        if edited_branch != branch {
            let performed = Performed { edited_message, earlier_runs, ..Performed::default() };
            self.script.performed.insert(edited_branch, performed);
        }
        Ok(())
    }

    /// Returns the message that was drawn, moved or dropped to create the current branch.
    pub(crate) fn edited_message(&self) -> Option<MessageId> {
        self.script.performed.get(&self.tree.current_branch().id)?.edited_message
    }
}
