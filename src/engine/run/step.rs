//! What one process did in one step, from which its protocol derives labels and cells.
//!
//! Steps are read from the event log, so annotations affect neither digests nor searches.

use super::log::{LogReader, LoggedEffect};
use super::protocol::Protocol;
use super::standing::StandingChange;
use crate::sim::{Action, Event, Process, ProcessId};

/// The event to which a process reacted.
pub enum Trigger<'a, P: Process> {
    Start,
    /// A message, with its sender.
    Message(ProcessId, &'a P::Message),
    Timer(P::Timer),
    Input(&'a P::Input),
    /// The outcome of a random choice.
    Choice(u32),
    Crash,
    Restart,
}

/// The reaction of one process to one event.
pub struct Step<'a, P: Process> {
    pub number: u32,
    pub process: ProcessId,
    /// The number of processes in the run.
    pub processes: u32,
    pub trigger: Trigger<'a, P>,
    pub outputs: Vec<&'a P::Output>,
    /// The messages sent, lost or not, with their receivers.
    pub sent: Vec<(ProcessId, &'a P::Message)>,
    /// The change of the process's role, term, view or ballot.
    pub change: Option<StandingChange>,
    /// True if the process wrote to stable storage.
    pub has_persisted: bool,
    pub is_ignored: bool,
    pub is_rejected: bool,
}

impl<'a, P: Process> Step<'a, P> {
    /// Returns the message that the process received and did not ignore, with its sender.
    pub fn received(&self) -> Option<(ProcessId, &'a P::Message)> {
        match self.trigger {
            Trigger::Message(from, message) if !self.is_ignored => Some((from, message)),
            _ => None,
        }
    }

    /// False if the event was ignored, or is a start or a timer without a message or an output.
    pub fn has_effect(&self) -> bool {
        let is_silent = self.sent.is_empty() && self.outputs.is_empty();
        let is_idle = is_silent && matches!(self.trigger, Trigger::Start | Trigger::Timer(_));
        !is_idle && !self.is_ignored
    }

    /// Returns the messages sent, without their receivers.
    pub fn messages(&self) -> impl Iterator<Item = &'a P::Message> {
        self.sent.iter().map(|(_, message)| *message)
    }
}

impl<'a, P: Protocol> LogReader<'a, P> {
    /// Returns the reactions in a step: one per process at the start, and at most one later.
    pub fn reactions(self, number: u32) -> impl Iterator<Item = Step<'a, P::Process>> {
        let event = self.event(number);
        let acting = match event.map(|event| (event, event.process())) {
            Some((Event::Start, _)) => 0..self.process_count(),
            Some((_, Some(p))) => p.0..p.0 + 1,
            _ => 0..0,
        };
        acting.filter_map(move |p| self.reaction(number, event?, ProcessId(p)))
    }

    fn reaction(
        self,
        number: u32,
        event: &'a Event<P::Process>,
        process: ProcessId,
    ) -> Option<Step<'a, P::Process>> {
        let mut delivered = None;
        let trigger = match event {
            Event::Start => Trigger::Start,
            Event::Deliver { id, origin, .. } => {
                delivered = Some(*id);
                Trigger::Message(id.from, self.sent_message(*origin)?.message)
            }
            Event::Fire { timer, .. } => Trigger::Timer(*timer),
            Event::Choose { option, .. } => Trigger::Choice(*option),
            Event::Intervention(action) => match &**action {
                Action::Input(_, input) => Trigger::Input(input),
                Action::Crash(_) => Trigger::Crash,
                Action::Recover(..) => Trigger::Restart,
                _ => return None,
            },
            Event::Idle | Event::Refused(_) => return None,
        };
        let mut step = Step {
            number,
            process,
            processes: self.process_count(),
            trigger,
            outputs: Vec::new(),
            sent: Vec::new(),
            change: self.standing_changes(number).find(|change| change.process == process),
            has_persisted: false,
            is_ignored: false,
            is_rejected: false,
        };
        for effect in self.effects(number) {
            match effect {
                LoggedEffect::Lost { id, .. } if Some(*id) == delivered => return None,
                LoggedEffect::Sent { id, to, message, .. }
                | LoggedEffect::Lost { id, to, message, origin: None, .. }
                    if id.from == process && id.copy == 0 =>
                {
                    step.sent.push((*to, message));
                }
                LoggedEffect::Output(p, output) if *p == process => step.outputs.push(output),
                LoggedEffect::Persisted(p) if *p == process => step.has_persisted = true,
                LoggedEffect::Ignored(p, _) if *p == process => step.is_ignored = true,
                LoggedEffect::Rejected(p, _) if *p == process => step.is_rejected = true,
                _ => {}
            }
        }
        Some(step)
    }
}
