//! Manual runs, which the user draws in the space-time diagram. No event happens by itself, so an
//! event can be added or moved anywhere while all others keep their order.

use super::log::LoggedEffect;
use super::protocol::Protocol;
use super::scenario::Scenario;
use super::time_machine::TimeMachine;
use super::tree::RunError;
use crate::sim::{Action, Event, InterventionRefusal, LossReason, MessageId, ProcessId};
use bivalent_wire::intervention::Intervention;

/// The maximum length of a manual run, since every edit replays it.
const MAX_STEPS: u32 = 1000;

/// An event of a manual run.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ManualEvent {
    /// A request to a process, and the messages that it sends.
    Request(Action<String>, Vec<MessageId>),
    Arrival(MessageId),
    Drop(MessageId),
    /// A fault or a repair of a process or of the network.
    Fault(Action<String>),
    /// A change of a message's latency. The order of the arrivals already shows its effect, so an
    /// edit leaves it out.
    Delay,
}

/// The events of a run that the user draws by hand in the space-time diagram, from step 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ManualRun(Vec<ManualEvent>);

/// True if a scenario plans nothing but requests and arrivals.
pub(super) fn is_faultless(scenario: &Scenario) -> bool {
    let mut all = scenario.interventions.iter();
    all.all(|done| matches!(done.action, Action::Input(..) | Action::Deliver(_)))
}

/// True if the processes of a protocol send messages on request.
pub(super) fn sends_on_request<P: Protocol>(protocol: &P) -> bool {
    protocol.info().inputs.iter().any(|input| input.is_process && input.name == "send")
}

impl ManualEvent {
    /// Converts an action that has sent these messages. Returns `None` if its effect would change
    /// with the events around it.
    fn of_action(action: &Action<String>, sent: Vec<MessageId>) -> Option<Self> {
        match action {
            Action::Input(..) => Some(Self::Request(action.clone(), sent)),
            _ if !sent.is_empty() => None,
            Action::Deliver(id) => Some(Self::Arrival(*id)),
            Action::Drop(id) => Some(Self::Drop(*id)),
            Action::Delay(..) | Action::Hurry(..) => Some(Self::Delay),
            Action::Crash(_)
            | Action::Recover(..)
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::Cut(..)
            | Action::Heal(..)
            | Action::Partition(_)
            | Action::HealAll
            | Action::Mute(_)
            | Action::Deafen(_)
            | Action::Move(..)
            | Action::Lag(..)
            | Action::Slow(..)
            | Action::SetFailures(..)
            | Action::SetCrashSemantics(_) => Some(Self::Fault(action.clone())),
            _ => None,
        }
    }

    fn sent(&self) -> &[MessageId] {
        match self {
            Self::Request(_, sent) => sent,
            _ => &[],
        }
    }

    /// True for the arrival or the drop of a message.
    fn ends(&self, message: MessageId) -> bool {
        matches!(self, Self::Arrival(id) | Self::Drop(id) if *id == message)
    }
}

impl ManualRun {
    /// Converts a run up to step `last` into a manual run. Returns `None` if anything other than
    /// requests and the arrivals of their messages happens or is planned. Where messages are sent
    /// on request, the run may also have faults.
    pub(super) fn from_run<P: Protocol>(
        machine: &TimeMachine<P>,
        scenario: &Scenario,
        last: u32,
    ) -> Option<Self> {
        let has_faults = !is_faultless(scenario);
        let fits = |done: &Intervention| ManualEvent::of_action(&done.action, Vec::new()).is_some();
        let is_planned = scenario.random_fault_count == 0
            && (!has_faults
                || sends_on_request(machine.protocol()) && scenario.interventions.iter().all(fits));
        // An idle overlay looks like an empty diagram, but its requests cause further events.
        let is_overlay =
            machine.protocol().id_space(scenario.processes, &scenario.settings).is_some();
        if last > MAX_STEPS || scenario.fifo || !is_planned || is_overlay || machine.is_recorded() {
            return None;
        }

        let log = machine.log();
        let mut drawn = Vec::new();
        for step in 0..=last {
            let mut sent = Vec::new();
            for done in log.effects(step) {
                match done {
                    LoggedEffect::Sent { id, .. } => sent.push(*id),
                    // A random loss would hit another message after an edit.
                    LoggedEffect::Lost { why, .. } if !has_faults || *why == LossReason::Link => {
                        return None;
                    }
                    LoggedEffect::Lost { id, origin: None, .. } => sent.push(*id),
                    LoggedEffect::TimerSet | LoggedEffect::Choosing(..) => return None,
                    _ => {}
                }
            }
            match &log.step_record(step)?.event {
                Event::Start if sent.is_empty() => {}
                Event::Deliver { id, .. } if sent.is_empty() => {
                    drawn.push(ManualEvent::Arrival(*id))
                }
                Event::Intervention(_) => {
                    let index = scenario.interventions.binary_search_by_key(&step, |it| it.step);
                    let action = &scenario.interventions[index.ok()?].action;
                    drawn.push(ManualEvent::of_action(action, sent)?);
                }
                _ => return None,
            }
        }
        Some(Self(drawn))
    }

    /// Returns the index at which to insert an event so that it becomes `step`, but at least
    /// `first`.
    fn insertion_index(&self, step: u32, first: usize) -> usize {
        (step.saturating_sub(1) as usize).clamp(first, self.0.len())
    }

    /// Adds a message that `request` makes `from` send. It is sent as step `sent` and received as
    /// step `arrival`. Returns the name that it has in the edited run.
    pub(super) fn insert_message(
        &mut self,
        from: ProcessId,
        request: Action<String>,
        sent: u32,
        arrival: u32,
    ) -> MessageId {
        // A placeholder number that no message has. `actions` renumbers all messages.
        let new = MessageId { from, nth: u32::MAX, copy: 0 };
        let sent = self.insertion_index(sent, 0);
        self.0.insert(sent, ManualEvent::Request(request, vec![new]));
        let arrival = self.insertion_index(arrival, sent + 1);
        self.0.insert(arrival, ManualEvent::Arrival(new));

        self.renumbered(new)
    }

    /// Returns the name that a message has in the present order of sends.
    fn renumbered(&self, message: MessageId) -> MessageId {
        let all = self.0.iter().flat_map(ManualEvent::sent);
        let index = all.filter(|id| id.from == message.from).position(|id| *id == message);
        index.map_or(message, |index| MessageId { nth: index as u32 + 1, ..message })
    }

    /// Adds a request that sends nothing, as step `step`.
    pub(super) fn insert_event(&mut self, request: Action<String>, step: u32) {
        self.0.insert(self.insertion_index(step, 0), ManualEvent::Request(request, Vec::new()));
    }

    /// Moves the arrival of a message to `step`, but not before its send.
    pub(super) fn move_arrival(&mut self, message: MessageId, step: u32) {
        self.0.retain(|drawn| !drawn.ends(message));
        let send = self.0.iter().position(|drawn| drawn.sent().contains(&message));
        let index = self.insertion_index(step, send.map_or(0, |send| send + 1));
        self.0.insert(index, ManualEvent::Arrival(message));
    }

    /// Drops a message in place of its arrival.
    pub(super) fn drop_message(&mut self, message: MessageId) {
        match self.0.iter_mut().find(|drawn| **drawn == ManualEvent::Arrival(message)) {
            Some(arrival) => *arrival = ManualEvent::Drop(message),
            None => self.0.push(ManualEvent::Drop(message)),
        }
    }

    /// Returns the user actions that produce this run, one per step. Messages are renumbered in
    /// their new send order.
    fn actions(&self) -> impl Iterator<Item = Action<String>> {
        self.0.iter().filter_map(|drawn| match drawn {
            ManualEvent::Request(action, _) | ManualEvent::Fault(action) => Some(action.clone()),
            ManualEvent::Arrival(id) => Some(Action::Deliver(self.renumbered(*id))),
            ManualEvent::Drop(id) => Some(Action::Drop(self.renumbered(*id))),
            ManualEvent::Delay => None,
        })
    }

    /// Plays the events with the settings of `scenario`. Returns their scenario, and its run at the
    /// last step.
    ///
    /// # Errors
    ///
    /// Returns the reason if an event is not possible, such as a send by a crashed process.
    pub(super) fn play<P: Protocol>(
        self,
        protocol: &P,
        scenario: &Scenario,
    ) -> Result<(Scenario, TimeMachine<P>), RunError> {
        let mut scenario = Scenario { interventions: Vec::new(), ..scenario.clone() };
        let mut machine = TimeMachine::new(protocol.clone(), &scenario)?;

        for action in self.actions() {
            let typed = action.clone().try_map_input(|input| protocol.parse_input(&input))?;
            match (machine.engine().check_action(&typed), &action) {
                // A partition or the crash of its sender has lost the message on its way.
                (Err(InterventionRefusal::NoSuchMessage(_)), Action::Deliver(_)) => continue,
                (checked, _) => checked?,
            }

            machine.replace_future_with(typed);
            machine.advance();
            scenario.interventions.push(Intervention { step: machine.step(), action });
        }
        Ok((scenario, machine))
    }
}
