//! Execution of scheduled events (deliveries, timers, choices) and of a step's effects.

use super::queue::Pending;
use super::{Engine, Flight};
use crate::sim::footprint::size_of_payload;
use crate::sim::{
    Configuration, Context, Dice, Effect, Effects, Envelope, Event, Fate, Loss, MessageId,
    Observer, Part, PendingTimer, Performed, Process, ProcessId, Status, Time, TimerId,
};
use std::hash::{Hash, Hasher};

/// The payload size, in bytes, from which the copies of a broadcast share their memory.
const SHARED_PAYLOAD: u64 = 1024;

impl<P: Process> Engine<P> {
    pub(super) fn begin(&mut self, event: &Event<P>, observer: &mut dyn Observer<P>) {
        self.around.step += 1;
        self.around.digest.write_u64(self.around.now.0);
        observer.event(self.around.now, event);
    }

    pub(super) fn deliver(&mut self, key: u32, observer: &mut dyn Observer<P>) {
        let Some(Envelope { id, to, message, .. }) = self.configuration.buffer.remove(key) else {
            return;
        };
        self.move_up(id.from, to);
        let origin = self.around.flights[key as usize].origin;
        self.begin(&Event::Deliver { id, to, origin }, observer);
        (id, to, &message).hash(&mut self.around.digest);
        let why = match self.configuration.slot(to).status {
            Status::Up | Status::Paused if !self.around.network.is_cut(id.from, to) => {
                self.remember(to, id, to, &message);
                self.react(to, observer, |p, cx, fx| p.receive(cx, id.from, &message, fx));
                return;
            }
            Status::Up | Status::Paused => Loss::Cut,
            Status::Crashed | Status::Stopped => Loss::ReceiverDown,
        };
        observer.performed(Performed::Lost {
            id,
            to,
            message: &message,
            why,
            origin: Some(origin),
        });
    }

    pub(super) fn fire_ticket(
        &mut self,
        p: ProcessId,
        ticket: u64,
        observer: &mut dyn Observer<P>,
    ) {
        let timers = &self.configuration.slot(p).timers;
        if let Some(timer) = timers.iter().find(|t| t.ticket == ticket).map(|t| t.timer) {
            self.fire(p, timer, observer);
        }
    }

    pub(super) fn fire(&mut self, p: ProcessId, timer: P::Timer, observer: &mut dyn Observer<P>) {
        let Some(pending) = self.configuration.disarm(p, timer) else { return };
        let id = TimerId { process: p, nth: pending.nth };
        self.begin(&Event::Fire { id, timer, origin: pending.origin }, observer);
        (id, timer).hash(&mut self.around.digest);
        self.react(p, observer, |process, cx, fx| process.timer(cx, timer, fx));
    }

    pub(super) fn choose(&mut self, p: ProcessId, observer: &mut dyn Observer<P>) {
        let nth = u64::from(self.around.choices_made[p.0 as usize]) + 1;
        let mut dice = Dice::keyed(self.around.seed, Part::Choice, p.0, nth);
        self.pick(p, |options| dice.below(options), observer);
    }

    /// Resolves the oldest pending choice of a process.
    pub(super) fn pick(
        &mut self,
        p: ProcessId,
        option: impl FnOnce(u32) -> u32,
        observer: &mut dyn Observer<P>,
    ) {
        self.around.choices_made[p.0 as usize] += 1;
        let slot = self.configuration.slot_mut(p);
        if slot.choices.is_empty() {
            return;
        }
        let option = option(slot.choices.remove(0));
        self.begin(&Event::Choose { process: p, option }, observer);
        (p, option).hash(&mut self.around.digest);
        self.react(p, observer, |process, cx, fx| process.chosen(cx, option, fx));
    }

    pub(super) fn react(
        &mut self,
        p: ProcessId,
        observer: &mut dyn Observer<P>,
        stimulus: impl FnOnce(&mut P, Context, &mut Effects<P>),
    ) {
        let now = self.around.now;
        let clock = if self.around.clocks.is_empty() { now } else { self.clock(p).reading(now) };
        self.change(p, observer, |configuration, fx| {
            configuration.react(p, fx, |process, cx, fx| stimulus(process, cx.at(clock), fx));
        });
    }

    /// Applies a state change at process `p` and performs its effects.
    pub(super) fn change(
        &mut self,
        p: ProcessId,
        observer: &mut dyn Observer<P>,
        change: impl FnOnce(&mut Configuration<P>, &mut Effects<P>),
    ) {
        let doom = self.doom(p);
        let before = doom.map(|after| (after, self.configuration.slot(p).process.clone()));
        let mut effects = std::mem::take(&mut self.effects);
        let size = self.configuration.slot(p).process.size();
        change(&mut self.configuration, &mut effects);
        self.count(&effects);
        self.perform(p, &mut effects, observer);
        self.effects = effects;
        // A process that crashed mid-step has not reached the state after that step.
        if let Some((done, mut before)) = before {
            let process = &mut self.configuration.slot_mut(p).process;
            if done > 0 {
                before.interrupted(process);
            }
            *process = before;
        }
        self.around.footprint.resize(size, self.configuration.slot(p).process.size());
    }

    /// Adds effects to the memory footprint of the run.
    fn count(&mut self, fx: &Effects<P>) {
        let mut shared = None;
        for (index, effect) in fx.list.iter().enumerate() {
            let source = fx.sources.get(index).copied().flatten();
            let bytes = match (source, effect) {
                (Some(source), _) => source.bytes,
                (_, Effect::Send { message, .. }) if shared != Some(message) => {
                    let bytes = size_of_payload(message);
                    shared = (bytes >= SHARED_PAYLOAD).then_some(message);
                    bytes
                }
                _ => 0,
            };
            self.around.footprint.add_effect(bytes, source.map(|source| source.line));
        }
    }

    fn perform(&mut self, p: ProcessId, fx: &mut Effects<P>, observer: &mut dyn Observer<P>) {
        let doom = if self.around.doomed.is_empty() { None } else { self.around.doomed.remove(&p) };
        let until = doom.map_or(usize::MAX, |after| after as usize);
        for effect in fx.list.drain(..).take(until) {
            match effect {
                Effect::Send { to, message, forged } => {
                    self.send(p, to, (message, forged), observer)
                }
                Effect::SetTimer { timer, from, to } => {
                    self.set_timer(p, timer, (from, to), observer)
                }
                Effect::CancelTimer(timer) => {
                    if self.configuration.disarm(p, timer).is_some() {
                        observer.performed(Performed::TimerCancelled(p, timer));
                    }
                }
                Effect::Persist(stable) => {
                    observer.performed(Performed::Persisted(p, &stable));
                    self.configuration.slot_mut(p).stable = stable;
                }
                Effect::Output(output) => {
                    output.hash(&mut self.around.digest);
                    observer.performed(Performed::Output(p, &output));
                }
                Effect::Choose(options) => {
                    observer.performed(Performed::Choosing(p, options));
                    self.configuration.slot_mut(p).choices.push(options);
                    self.around.to_choose.push_back(p);
                }
                Effect::Ignored(reason) => {
                    observer.performed(Performed::Ignored(p, &reason));
                }
                Effect::Rejected(reason) => {
                    observer.performed(Performed::Rejected(p, &reason));
                }
            }
        }
        fx.sources.clear();
        if doom.is_some() {
            observer.performed(Performed::CrashedHere(p));
            self.crash(p, observer);
        }
    }

    pub(super) fn send(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        (message, forged): (P::Message, bool),
        observer: &mut dyn Observer<P>,
    ) {
        let nth = &mut self.around.sent[from.0 as usize];
        *nth += 1;
        let id = MessageId { from, nth: *nth, copy: 0 };
        self.remember(from, id, to, &message);
        let mut dice = Dice::keyed(self.around.seed, Part::Network, from.0, u64::from(id.nth));
        let distance = self.distance(from, to);
        match self.around.network.fate((from, to), distance, self.around.now, &mut dice) {
            Fate::Lost(why) => {
                observer.performed(Performed::Lost {
                    id,
                    to,
                    message: &message,
                    why,
                    origin: None,
                });
            }
            Fate::Arrives(due) => {
                self.launch(Envelope { id, to, message, forged }, due, None, observer);
            }
            Fate::ArrivesTwice(due, again) => {
                self.around.copies.insert((from, id.nth), 1);
                let original = Envelope { id, to, message, forged };
                let copy = Envelope { id: MessageId { copy: 1, ..id }, ..original.clone() };
                let origin = self.launch(original, due, None, observer);
                self.launch(copy, again, Some(origin), observer);
            }
        }
    }

    fn distance(&self, from: ProcessId, to: ProcessId) -> u64 {
        // A message to a process that does not exist is a bug of the protocol, and has no effect.
        let place =
            |p: ProcessId| self.around.places.get(p.0 as usize).copied().unwrap_or_default();
        place(from).distance(place(to))
    }

    /// Puts a message in transit, or a duplicate or forgery of an `original`. Returns the number of the effect.
    pub(super) fn launch(
        &mut self,
        envelope: Envelope<P::Message>,
        due: Time,
        original: Option<u32>,
        observer: &mut dyn Observer<P>,
    ) -> u32 {
        let Envelope { id, to, ref message, forged } = envelope;
        let origin = observer.performed(Performed::Sent { id, to, message, due, forged, original });
        let key = self.configuration.buffer.insert(envelope);
        let ticket = self.enqueue(due, Pending::Message(key));
        let flight = Flight { sent: self.around.now, due, held: false, origin, ticket };
        match self.around.flights.get_mut(key as usize) {
            Some(slot) => *slot = flight,
            None => self.around.flights.push(flight),
        }
        origin
    }

    fn set_timer(
        &mut self,
        p: ProcessId,
        timer: P::Timer,
        (from, to): (Time, Time),
        observer: &mut dyn Observer<P>,
    ) {
        let nth = &mut self.around.timers_set[p.0 as usize];
        *nth += 1;
        let id = TimerId { process: p, nth: *nth };
        let mut dice = Dice::keyed(self.around.seed, Part::Timer, p.0, u64::from(id.nth));
        let span = Time(dice.between(from.0, to.0));
        let due = self.around.now
            + if self.around.clocks.is_empty() { span } else { self.clock(p).real(span) };
        let origin = observer.performed(Performed::TimerSet { id, timer, due });
        let ticket = self.enqueue(due, Pending::Timer(p.0));
        let pending = PendingTimer { timer, nth: id.nth, due, ticket, origin };
        self.configuration.slot_mut(p).arm(pending);
    }
}
