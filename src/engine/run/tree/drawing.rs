//! The edits of a space-time diagram: sending, moving and dropping a message.

use super::{BranchCause, RunError, RunTree, truncated};
use crate::run::manual::{ManualRun, is_faultless, sends_on_request};
use crate::run::protocol::Protocol;
use crate::sim::{Action, InterventionRefusal, MessageId, ProcessId};

impl<P: Protocol> RunTree<P> {
    /// Moves the arrival of a message to `step`, in a new branch. Earlier steps are unchanged. To
    /// arrive later, the message is held at its old step and delivered at the new one. In a manual
    /// run, all other events keep their order instead.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if that is not possible.
    pub fn reschedule_delivery(&mut self, message: MessageId, step: u32) -> Result<(), RunError> {
        let log = self.machine.log();
        let sent = log.send_step(message).ok_or(InterventionRefusal::NoSuchMessage(message))?;
        if step <= sent {
            return Err(RunError::BeforeSent { sent });
        }
        let arrival = log.arrival_step(message);
        if arrival == Some(step) {
            return Ok(());
        }
        if let Some(mut drawing) = self.manual_run() {
            drawing.move_arrival(message, step);
            return self.branch_with_manual_run(drawing, &Action::Deliver(message));
        }
        self.check_fifo(message, step)?;
        self.undo_group(|tree| tree.move_arrival(message, arrival, step))
    }

    /// True for a run that the user draws by hand: it has no faults, and no event happens by itself.
    pub fn is_manual(&self) -> bool {
        is_faultless(&self.current_branch().scenario) && self.is_manual_so_far()
    }

    /// True if [`RunTree::send_message`] can insert a message anywhere. The run may have faults.
    pub fn can_be_drawn_in(&self) -> bool {
        sends_on_request(self.protocol()) && self.is_manual_so_far()
    }

    fn is_manual_so_far(&self) -> bool {
        ManualRun::from_run(&self.machine, &self.current_branch().scenario, self.machine.step())
            .is_some()
    }

    /// Returns the whole run as a manual run, if it is one.
    fn manual_run(&mut self) -> Option<ManualRun> {
        let here = self.machine.step();
        let last = self.current_branch().scenario.last_intervention_step();
        self.machine.seek(last.max(self.machine.log().last_step()));
        let last = self.machine.log().last_step();
        let drawing = ManualRun::from_run(&self.machine, &self.current_branch().scenario, last);
        self.machine.seek(here);
        drawing
    }

    /// Makes `from` send a message to `to`. In a manual run it is sent as step `sent` and arrives
    /// as step `arrival`, all other events keep their order, and its name is returned. In other
    /// runs it is sent now and arrives when it is due.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if the protocol or the process does not accept the
    /// request.
    pub fn send_message(
        &mut self,
        (from, to): (u32, u32),
        sent: u32,
        arrival: u32,
    ) -> Result<Option<MessageId>, RunError> {
        let request = Action::Input(ProcessId(from), format!("send.{to}"));
        let Some(mut drawing) = self.manual_run() else {
            return self.intervene(&[request]).map(|()| None);
        };

        // The sender would ignore the request, but the drawing would count a message.
        let (process, processes) = (ProcessId(to), self.current_branch().scenario.processes);
        if to >= processes {
            return Err(InterventionRefusal::NoSuchProcess { process, processes }.into());
        }

        if from == to && self.protocol().parse_input("event").is_ok() {
            let event = Action::Input(ProcessId(from), "event".to_owned());
            drawing.insert_event(event.clone(), sent);
            return self.branch_with_manual_run(drawing, &event).map(|()| None);
        }

        let message = drawing.insert_message(ProcessId(from), request.clone(), sent, arrival);
        self.branch_with_manual_run(drawing, &request)?;
        Ok(Some(message))
    }

    /// Drops a message. In a manual run the drop replaces its arrival, and all other events keep
    /// their order. In other runs it is dropped now.
    ///
    /// # Errors
    ///
    /// Returns an error and changes nothing if there is no such message to drop.
    pub fn drop_message(&mut self, message: MessageId) -> Result<(), RunError> {
        let action = Action::Drop(message);
        let Some(mut drawing) = self.manual_run() else { return self.intervene(&[action]) };
        drawing.drop_message(message);
        self.branch_with_manual_run(drawing, &action)
    }

    /// Switches to a new branch with an edited manual run, at its last step.
    fn branch_with_manual_run(
        &mut self,
        drawing: ManualRun,
        intervention: &Action,
    ) -> Result<(), RunError> {
        let now = self.current_branch();
        let (scenario, machine) = drawing.play(self.protocol(), &now.scenario)?;
        // An arrival that was due differs from a chosen one in its time, and so in its digest.
        let same = now.scenario.parts_from(&scenario).map_or(machine.step(), |step| step - 1);
        let (_, checks) = truncated(&now.scenario, &now.checks, same);

        self.push_undo(self.here());
        self.save_known_steps();
        let cause = BranchCause::Intervention(intervention.to_string());
        self.branch_off(same, cause, scenario, checks);
        self.machine = machine;
        self.check_invariants();
        Ok(())
    }

    fn move_arrival(
        &mut self,
        message: MessageId,
        arrival: Option<u32>,
        step: u32,
    ) -> Result<(), RunError> {
        if let Some(arrival) = arrival.filter(|arrival| *arrival < step) {
            self.machine.seek(arrival - 1);
            self.branch_with(&Action::Hold(message))?;
        }
        self.machine.seek(step - 1);
        self.branch_with(&Action::Deliver(message))
    }

    /// Checks that links stay FIFO if `message` arrives as step `step`.
    fn check_fifo(&self, message: MessageId, step: u32) -> Result<(), RunError> {
        if !self.machine.engine().network().fifo {
            return Ok(());
        }
        let log = self.machine.log();
        let receiver = log.receiver(message);
        let same_link = |other: MessageId, to| other.from == message.from && Some(to) == receiver;
        for (other, _, arrival) in log.arrivals().filter(|(id, to, _)| same_link(*id, *to)) {
            let is_before = arrival < step;
            if other.nth != message.nth && is_before != (other.nth < message.nth) {
                return Err(RunError::Overtakes);
            }
        }
        Ok(())
    }
}
