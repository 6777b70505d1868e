//! Edits a run in which messages are sent on request, so that all its other events stay.

use super::Run;
use super::performed::Performed;
use bivalent_engine::run::{RunError, RunTree};
use bivalent_engine::sim::MessageId;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::has_graph;

impl Run {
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

        let (step, branch) = (self.current_step(), self.branch_id());
        let earlier_runs = self.run_number() - 1;

        // The edit covers all known steps, and *Undo* returns to the step at which it was made.
        self.seek(u32::MAX);
        self.seek(step);
        let edited_message = edit(&mut self.tree)?;

        let edited_branch = self.branch_id();
        if edited_branch != branch {
            let performed = Performed { edited_message, earlier_runs, ..Performed::default() };
            self.performed.insert(edited_branch, performed);
        }
        Ok(())
    }

    /// Returns the message that was drawn, moved or dropped to create the current branch.
    pub(crate) fn edited_message(&self) -> Option<MessageId> {
        self.action_of_branch()?.edited_message
    }

    /// Moves the delivery of a message to another step.
    ///
    /// # Errors
    /// Returns the reason if that is not possible. The run is then unchanged.
    pub fn reschedule_delivery(&mut self, message: &str, step: u32) -> Result<(), RunError> {
        let id = MessageId::parse(message);
        let id = id.ok_or_else(|| RunError::NotAMessage(message.chars().take(40).collect()))?;
        match self.trace() {
            Some(trace) => self.move_arrival(&trace, id, step),
            None => self.edit_drawing(|tree| tree.reschedule_delivery(id, step).map(|()| Some(id))),
        }
    }

    /// Makes one process send a message to another, given as `(from, to)`. In a hand-drawn diagram
    /// it is sent at step `sent` and delivered at step `arrival`.
    ///
    /// # Errors
    /// Returns the reason if that is not possible. The run is then unchanged.
    pub fn send_message(
        &mut self,
        link: (u32, u32),
        sent: u32,
        arrival: u32,
    ) -> Result<(), RunError> {
        self.edit_drawing(|tree| tree.send_message(link, sent, arrival))
    }

    /// True if the user draws the run. An opening, a game or a bug's scenario may also consist only
    /// of requests and deliveries, but is no drawing.
    pub(crate) fn is_drawn_by_hand(&self) -> bool {
        let name = self.scenario().name.as_deref();
        let is_played = name == Some(OPENING) || has_graph(name) || self.script.demonstrates_bug();
        !is_played && self.tree.is_manual()
    }
}
