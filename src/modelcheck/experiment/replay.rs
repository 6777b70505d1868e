//! Plays a changed list of moves in the simulator, and skips those that have become impossible.
//!
//! A change renumbers the messages after it. So a message is recognized by the move that sends it,
//! its receiver and its kind.

use super::Requirement;
use super::recording::{Move, Recording, action_of, named_message};
use bivalent_engine::run::{Intervention, Protocol, ProtocolText, RunState};
use bivalent_engine::sim::{
    Action, Engine, Event, MessageId, ObservedEffect, Observer, Process, ProcessId, Time, TimerId,
};
use bivalent_protocols::python::{self, ProgramValue};
use bivalent_protocols::{AnyMessage, AnyOutput, AnyProcess, AnyProtocol};
use std::collections::BTreeMap;

/// The number of steps for which a run is watched after its last move.
const MAX_FINISHING_STEPS: u32 = 40;

/// The effects of one move of a process.
#[derive(Default, PartialEq)]
pub struct Reaction {
    /// The new values of the variables that change, by their indices.
    pub writes: BTreeMap<usize, ProgramValue>,
    /// The receiver, the kind and the fields of each message.
    pub sends: Vec<(ProcessId, String, Vec<ProgramValue>)>,
    outputs: Vec<AnyOutput>,
}

/// The reactions to the moves that were possible, by their steps in the counterexample.
pub type Reactions = BTreeMap<u32, Reaction>;

/// The sender, the receiver and the kind of a message.
type Channel = (ProcessId, ProcessId, &'static str);

fn channel(id: MessageId, to: ProcessId, message: &AnyMessage) -> Channel {
    (id.from, to, AnyProtocol::Python.kind(message).0)
}

pub struct Replay<'a> {
    recording: &'a Recording,
    pub run: RunState<AnyProtocol>,
    pub interventions: Vec<Intervention>,
    pub reactions: Reactions,
    /// The id in this run of each message of the counterexample.
    ids: BTreeMap<MessageId, MessageId>,
    /// The messages that their moves do not send in the counterexample.
    added: Vec<(Channel, MessageId)>,
}

impl<'a> Replay<'a> {
    /// Plays moves until a property is violated. Returns `None` if they would make a clock lie.
    pub fn of(recording: &'a Recording, moves: &[Move], requirement: &Requirement) -> Option<Self> {
        let initial = recording.messages.iter().filter(|(_, sent)| sent.step == 0);
        let mut replay = Self {
            recording,
            run: recording.start.clone(),
            interventions: Vec::new(),
            reactions: Reactions::new(),
            ids: BTreeMap::new(),
            added: Vec::new(),
        };
        replay.ids.extend(initial.map(|(id, _)| (*id, *id)));

        let all = recording.start.engine().configuration();
        let reads_clocks = all.state_of(ProcessId(0)).process.system_model().reads_clocks;
        for one in moves {
            if requirement.is_violated(&replay.run) {
                break;
            }
            let Some(action) = replay.translate(one) else { continue };

            // Time passes only in the steps that the simulator takes by itself. A forced timer would
            // run out while the program's clock stands still.
            let is_scheduled = one.is_scheduled && replay.next_action().as_ref() == Some(&action);
            if reads_clocks && one.timer.is_some() && one.is_scheduled && !is_scheduled {
                return None;
            }
            replay.take(one, action, is_scheduled);
        }
        Some(replay)
    }

    /// Lets the simulator go on. Returns the step at which to show the run: its end, or if it has
    /// none, the first step without a message in transit.
    pub fn finish(&mut self, requirement: &Requirement) -> u32 {
        let last_move = self.run.engine().step_count();
        let mut calm = None;
        for _ in 0..MAX_FINISHING_STEPS {
            let engine = self.run.engine();
            let step = engine.step_count();
            if engine.configuration().buffer.is_empty() {
                calm.get_or_insert(step);
            }
            if requirement.is_violated(&self.run) || !self.run.step() {
                return step;
            }
        }
        calm.unwrap_or(last_move)
    }

    /// Returns the action of a move with this run's ids, unless its message or timer is missing.
    fn translate(&mut self, one: &Move) -> Option<Action> {
        if let Some((process, timer)) = one.process.zip(one.timer) {
            // The timer of an `await` has a number that depends on the other waiting handlers.
            let title = |timer| AnyProtocol::Python.timer_title(timer).en;
            let pending = &self.run.engine().configuration().state_of(process).timers;
            let same = pending.iter().find(|it| it.timer == timer);
            let found =
                same.or_else(|| pending.iter().find(|it| title(it.timer) == title(timer)))?;
            return Some(Action::Fire(TimerId { process, nth: found.nth }));
        }

        let mut action = one.action.clone();
        if let Some(id) = named_message(&mut action) {
            *id = MessageId { copy: id.copy, ..self.id_of(MessageId { copy: 0, ..*id })? };
        }
        Some(action)
    }

    /// Returns a message's id in this run. If its move has not sent it, another move's may stand in.
    fn id_of(&mut self, original: MessageId) -> Option<MessageId> {
        if let Some(id) = self.ids.get(&original) {
            return Some(*id);
        }
        let sent = self.recording.messages.get(&original)?;
        let wanted = channel(original, sent.to, &sent.message);
        let (_, id) = self.added.remove(self.added.iter().position(|(it, _)| *it == wanted)?);
        self.ids.insert(original, id);
        Some(id)
    }

    /// Returns the step that the simulator would take by itself.
    fn next_action(&self) -> Option<Action> {
        let mut next = NextAction(None);
        self.run.engine().clone().step(&mut next);
        next.0
    }

    fn take(&mut self, one: &Move, action: Action, is_scheduled: bool) {
        let typed = action.clone().try_map_input(|text| self.run.protocol().parse_input(&text));
        let Ok(typed) = typed else { return };
        let engine = self.run.engine();
        if engine.check_action(&typed).is_err() || engine.memory_overrun().is_some() {
            return;
        }

        let before = one.process.map(|p| engine.configuration().state_of(p).process.clone());
        let (mut sent, mut outputs, mut is_lost) = (Vec::new(), Vec::new(), false);
        let step = |engine: &mut Engine<AnyProcess>, observer: &mut dyn Observer<AnyProcess>| {
            if is_scheduled {
                engine.step(observer);
            } else {
                engine.intervene(typed, observer);
            }
        };
        self.run.step_with(step, &mut |effect| match *effect {
            ObservedEffect::Sent { id, to, message, original: None, .. } => {
                sent.push((id, to, message.clone()));
            }
            ObservedEffect::Output(_, output) => outputs.push(output.clone()),
            ObservedEffect::Lost { id, .. } => is_lost |= action == Action::Deliver(id),
            _ => {}
        });
        if !is_scheduled {
            self.interventions.push(Intervention { step: self.run.engine().step_count(), action });
        }

        let mut reaction = Reaction { outputs, ..Reaction::default() };
        for (id, to, message) in sent {
            self.recognize(one.step, id, channel(id, to, &message));
            if let AnyMessage::Python(message) = &message {
                let content = &message.inner;
                reaction.sends.push((to, content.kind.to_string(), content.fields.to_vec()));
            }
        }
        if let Some((p, before)) = one.process.zip(before).filter(|_| !is_lost) {
            let after = &self.run.engine().configuration().state_of(p).process;
            reaction.writes = writes(&before, after).unwrap_or_default();
            self.reactions.insert(one.step, reaction);
        }
    }

    /// Pairs a new message with the next of its channel that the same move sends in the counterexample.
    fn recognize(&mut self, step: u32, id: MessageId, new: Channel) {
        let original = self.recording.messages.iter().find(|(original, sent)| {
            sent.step == step
                && !self.ids.contains_key(*original)
                && channel(**original, sent.to, &sent.message) == new
        });
        match original {
            Some((original, _)) => _ = self.ids.insert(*original, id),
            None => self.added.push((new, id)),
        }
    }
}

/// Returns the author's variables that differ between two states of a process.
fn writes(before: &AnyProcess, after: &AnyProcess) -> Option<BTreeMap<usize, ProgramValue>> {
    let (before, after) = (python::script_of(before)?, python::script_of(after)?);
    let mut changed = BTreeMap::new();
    for (index, value) in after.inner.variables().iter().enumerate() {
        let is_generated = after.program().variables[index].is_generated;
        if !is_generated && before.inner.variables().get(index) != Some(value) {
            changed.insert(index, value.clone());
        }
    }
    Some(changed)
}

/// An observer that keeps the event of a step.
struct NextAction(Option<Action>);

impl Observer<AnyProcess> for NextAction {
    fn event(&mut self, _: Time, event: &Event<AnyProcess>) {
        self.0 = action_of(event);
    }

    fn effect(&mut self, _: ObservedEffect<'_, AnyProcess>) -> u32 {
        0
    }
}
