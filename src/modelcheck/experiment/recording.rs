//! A counterexample as a list of moves, each with the step that enabled it.

use super::Requirement;
use bivalent_engine::run::{LoggedEffect, RunState, Scenario, TimeMachine};
use bivalent_engine::sim::{Action, Event, MessageId, Process, ProcessId};
use bivalent_protocols::{AnyMessage, AnyProcess, AnyProtocol};
use std::collections::BTreeMap;

/// The length of the longest counterexample that is explained.
const MAX_STEPS: u32 = 400;

/// The step of the arrival of a message that the counterexample does not deliver.
pub const NEVER: u32 = u32::MAX;

/// A step of the counterexample.
#[derive(Clone, PartialEq)]
pub struct Move {
    pub step: u32,
    /// The intervention that takes this step, with the counterexample's ids.
    pub action: Action,
    /// The process that reacts.
    pub process: Option<ProcessId>,
    /// The timer that fires.
    pub timer: Option<<AnyProcess as Process>::Timer>,
    /// The step that sent its message, or set its timer.
    pub origin: Option<u32>,
    /// True if the simulator took this step without an intervention.
    pub is_scheduled: bool,
    /// True if the message does not reach its handler.
    pub is_lost: bool,
    /// True if the process crashes in the middle of the step.
    pub is_interrupted: bool,
}

impl Move {
    /// Returns the message that the move names. A duplicate counts as its original.
    pub fn message(&self) -> Option<MessageId> {
        let id = *named_message(&mut self.action.clone())?;
        Some(MessageId { copy: 0, ..id })
    }
}

pub fn named_message(action: &mut Action) -> Option<&mut MessageId> {
    match action {
        Action::Deliver(id)
        | Action::Drop(id)
        | Action::Duplicate(id)
        | Action::Delay(id, _)
        | Action::Hurry(id, _)
        | Action::Hold(id)
        | Action::Release(id)
        | Action::Forge(id, ..)
        | Action::Replay(id, _) => Some(id),
        _ => None,
    }
}

/// A message as its sender has sent it.
pub struct Sent {
    pub step: u32,
    pub to: ProcessId,
    pub message: AnyMessage,
}

pub struct Recording {
    pub scenario: Scenario,
    pub start: RunState<AnyProtocol>,
    /// The run at its failure.
    pub machine: TimeMachine<AnyProtocol>,
    pub moves: Vec<Move>,
    /// The messages, without the network's duplicates.
    pub messages: BTreeMap<MessageId, Sent>,
}

impl Recording {
    /// Records a program's scenario up to its step `at`, or to an earlier violation.
    pub fn new(scenario: Scenario, requirement: &Requirement) -> Option<Self> {
        // Random faults belong to their step numbers, so they cannot be moved.
        if scenario.at > MAX_STEPS || scenario.random_fault_count > 0 {
            return None;
        }
        let machine = TimeMachine::new(AnyProtocol::Python, &scenario).ok()?;
        let start = machine.state().clone();
        let mut recording =
            Self { scenario, start, machine, moves: Vec::new(), messages: BTreeMap::new() };

        recording.add_messages();
        while recording.machine.step() < recording.scenario.at
            && !requirement.is_violated(recording.machine.state())
            && recording.machine.advance()
        {
            recording.add_messages();
            let taken = recording.current_move();
            recording.moves.extend(taken);
        }
        Some(recording)
    }

    fn add_messages(&mut self) {
        let step = self.machine.step();
        for effect in self.machine.log().effects(step) {
            if let LoggedEffect::Sent { id, to, message, .. } = effect
                && id.copy == 0
            {
                // A forgery has the id of its original.
                let sent = || Sent { step, to: *to, message: message.clone() };
                self.messages.entry(*id).or_insert_with(sent);
            }
        }
    }

    fn current_move(&self) -> Option<Move> {
        let (step, log) = (self.machine.step(), self.machine.log());
        let planned = self.scenario.interventions.iter().find(|it| it.step == step);
        let event = log.event(step)?;
        let action = match event {
            Event::Intervention(_) => planned?.action.clone(),
            scheduled => action_of(scheduled)?,
        };

        let effects = log.effects(step);
        let is_lost = |effect: &LoggedEffect<AnyProcess>| match effect {
            LoggedEffect::Lost { id, .. } => action == Action::Deliver(*id),
            _ => false,
        };
        let mut taken = Move {
            step,
            process: event.process(),
            timer: None,
            origin: None,
            is_scheduled: planned.is_none(),
            is_lost: effects.iter().any(is_lost),
            is_interrupted: effects.iter().any(|it| matches!(it, LoggedEffect::CrashedMidStep(_))),
            action,
        };
        if let Event::Fire { timer, origin, .. } = event {
            (taken.timer, taken.origin) = (Some(*timer), Some(log.step_of_effect(*origin)));
        } else {
            taken.origin = self.message_of(&taken).map(|sent| sent.step);
        }
        Some(taken)
    }

    pub fn message_of(&self, one: &Move) -> Option<&Sent> {
        self.messages.get(&one.message()?)
    }

    /// Returns the move that delivers a message at the place of `step`.
    pub fn arrival(&self, id: MessageId, step: u32) -> Option<Move> {
        let sent = self.messages.get(&MessageId { copy: 0, ..id })?;
        Some(Move {
            step,
            action: Action::Deliver(id),
            process: Some(sent.to),
            timer: None,
            origin: Some(sent.step),
            is_scheduled: false,
            is_lost: false,
            is_interrupted: false,
        })
    }
}

/// Returns the intervention that forces an event which the simulator can also take by itself.
pub fn action_of(event: &Event<AnyProcess>) -> Option<Action> {
    match event {
        Event::Deliver { id, .. } => Some(Action::Deliver(*id)),
        Event::Fire { id, .. } => Some(Action::Fire(*id)),
        Event::Choose { process, option } => Some(Action::Choose(*process, *option)),
        Event::Start | Event::Intervention(_) | Event::Idle | Event::Refused(_) => None,
    }
}
