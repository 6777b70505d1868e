//! Execution of scheduled events (deliveries, timers, choices) and of a step's effects.

use super::queue::PendingEvent;
use super::{DeliveryState, Engine};
use crate::sim::footprint::size_of_payload;
use crate::sim::{
    Context, Effect, Effects, Envelope, Event, KeyedRng, LossReason, MessageId, ObservedEffect,
    Observer, PendingTimer, Process, ProcessId, ProcessState, ProcessStatus, RngStream,
    SendOutcome, Time, TimerId,
};
use std::hash::{Hash, Hasher};

/// The payload size, in bytes, from which the copies of a broadcast share their memory.
const SHARED_PAYLOAD: u64 = 1024;

impl<P: Process> Engine<P> {
    pub(super) fn begin_step(&mut self, event: &Event<P>, observer: &mut dyn Observer<P>) {
        self.env.step += 1;
        self.env.digest.write_u64(self.env.now.0);
        observer.event(self.env.now, event);
    }

    pub(super) fn deliver(&mut self, key: u32, observer: &mut dyn Observer<P>) {
        let Some(Envelope { id, to, message, .. }) = self.configuration.buffer.remove(key) else {
            return;
        };
        self.advance_fifo(id.from, to);
        let origin = self.env.deliveries[key as usize].origin;
        self.begin_step(&Event::Deliver { id, to, origin }, observer);
        (id, to).hash(&mut self.env.digest);
        P::digest_message(&message, &mut self.env.digest);
        let why = match self.configuration.state_of(to).status {
            ProcessStatus::Up | ProcessStatus::Paused if !self.env.network.is_cut(id.from, to) => {
                self.record_for_replay(to, id, to, &message);
                self.run_handler(to, observer, |p, cx, fx| p.receive(cx, id.from, &message, fx));
                return;
            }
            ProcessStatus::Up | ProcessStatus::Paused => LossReason::Cut,
            ProcessStatus::Crashed | ProcessStatus::Stopped => LossReason::ReceiverDown,
        };
        let origin = Some(origin);
        observer.effect(ObservedEffect::Lost { id, to, message: &message, why, origin });
    }

    pub(super) fn fire_queued_timer(
        &mut self,
        p: ProcessId,
        ticket: u64,
        observer: &mut dyn Observer<P>,
    ) {
        let timers = &self.configuration.state_of(p).timers;
        if let Some(timer) = timers.iter().find(|t| t.ticket == ticket).map(|t| t.timer) {
            self.fire_timer(p, timer, observer);
        }
    }

    pub(super) fn fire_timer(
        &mut self,
        p: ProcessId,
        timer: P::Timer,
        observer: &mut dyn Observer<P>,
    ) {
        let Some(pending) = self.configuration.remove_timer(p, timer) else { return };
        let id = TimerId { process: p, nth: pending.nth };
        self.begin_step(&Event::Fire { id, timer, origin: pending.origin }, observer);
        (id, timer).hash(&mut self.env.digest);
        self.run_handler(p, observer, |process, cx, fx| process.timer(cx, timer, fx));
    }

    pub(super) fn choose_randomly(&mut self, p: ProcessId, observer: &mut dyn Observer<P>) {
        let nth = u64::from(self.env.choices_made[p.0 as usize]) + 1;
        let mut rng = KeyedRng::keyed(self.env.seed, RngStream::Choice, p.0, nth);
        self.resolve_choice(p, |options| rng.below(options), observer);
    }

    /// Resolves the oldest pending choice of a process.
    pub(super) fn resolve_choice(
        &mut self,
        p: ProcessId,
        option: impl FnOnce(u32) -> u32,
        observer: &mut dyn Observer<P>,
    ) {
        self.env.choices_made[p.0 as usize] += 1;
        let slot = self.configuration.state_mut(p);
        if slot.choices.is_empty() {
            return;
        }
        let option = option(slot.choices.remove(0));
        self.begin_step(&Event::Choose { process: p, option }, observer);
        (p, option).hash(&mut self.env.digest);
        self.run_handler(p, observer, |process, cx, fx| process.chosen(cx, option, fx));
    }

    pub(super) fn run_handler(
        &mut self,
        p: ProcessId,
        observer: &mut dyn Observer<P>,
        handler: impl FnOnce(&mut P, Context, &mut Effects<P>),
    ) {
        let now = self.env.now;
        let clock = if self.env.clocks.is_empty() { now } else { self.clock(p).reading(now) };
        self.apply_state_change(p, observer, |state, cx, fx| {
            handler(&mut state.process, cx.with_clock(clock), fx)
        });
    }

    /// Applies a state change at process `p` and performs its effects.
    pub(super) fn apply_state_change(
        &mut self,
        p: ProcessId,
        observer: &mut dyn Observer<P>,
        change: impl FnOnce(&mut ProcessState<P>, Context, &mut Effects<P>),
    ) {
        let crash_after = self.planned_crash(p);
        let before =
            crash_after.map(|after| (after, self.configuration.state_of(p).process.clone()));
        let mut effects = std::mem::take(&mut self.effects);
        let size = self.configuration.state_of(p).process.size();
        let cx = self.configuration.context(p);
        change(self.configuration.state_mut(p), cx, &mut effects);
        self.add_to_footprint(&effects);
        let done = effects.list.iter().take(crash_after.unwrap_or(0) as usize);
        let lasting = done.filter(|effect| effect.is_lasting()).count();
        self.perform(p, &mut effects, observer);
        self.effects = effects;
        // A process that crashed mid-step has not reached the state after that step.
        if let Some((done, mut before)) = before {
            let state = self.configuration.state_mut(p);
            if done > 0 {
                before.interrupted(&state.process);
            }
            if lasting > 0 {
                before.keep_progress(&state.process, lasting);
            }
            state.process = before;
        }
        self.env.footprint.update_state_size(size, self.configuration.state_of(p).process.size());
    }

    /// Adds effects to the memory footprint of the run.
    fn add_to_footprint(&mut self, fx: &Effects<P>) {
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
            self.env.footprint.add_effect(bytes, source.map(|source| source.line));
        }
    }

    fn perform(&mut self, p: ProcessId, fx: &mut Effects<P>, observer: &mut dyn Observer<P>) {
        let crash_after = if self.env.planned_crashes.is_empty() {
            None
        } else {
            self.env.planned_crashes.remove(&p)
        };
        let until = crash_after.map_or(usize::MAX, |after| after as usize);
        for effect in fx.list.drain(..).take(until) {
            match effect {
                Effect::Send { to, message, forged } => {
                    self.send(p, to, (message, forged), observer)
                }
                Effect::SetTimer { timer, from, to } => {
                    self.set_timer(p, timer, (from, to), observer)
                }
                Effect::CancelTimer(timer) => {
                    if self.configuration.remove_timer(p, timer).is_some() {
                        observer.effect(ObservedEffect::TimerCancelled(p, timer));
                    }
                }
                Effect::Persist(stable) => {
                    observer.effect(ObservedEffect::Persisted(p, &stable));
                    self.configuration.state_mut(p).stable = stable;
                }
                Effect::Output(output) => {
                    P::digest_output(&output, &mut self.env.digest);
                    observer.effect(ObservedEffect::Output(p, &output));
                }
                Effect::Choose(options) => {
                    observer.effect(ObservedEffect::Choosing(p, options));
                    self.configuration.state_mut(p).choices.push(options);
                    self.env.pending_choosers.push_back(p);
                }
                Effect::Ignored(reason) => {
                    observer.effect(ObservedEffect::Ignored(p, &reason));
                }
                Effect::Rejected(reason) => {
                    observer.effect(ObservedEffect::Rejected(p, &reason));
                }
            }
        }
        fx.sources.clear();
        if crash_after.is_some() {
            observer.effect(ObservedEffect::CrashedMidStep(p));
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
        let nth = &mut self.env.sent[from.0 as usize];
        *nth += 1;
        let id = MessageId { from, nth: *nth, copy: 0 };
        self.record_for_replay(from, id, to, &message);
        let mut rng = KeyedRng::keyed(self.env.seed, RngStream::Network, from.0, u64::from(id.nth));
        let distance = self.distance(from, to);
        match self.env.network.transmit((from, to), distance, self.env.now, &mut rng) {
            SendOutcome::Lost(why) => {
                let lost = ObservedEffect::Lost { id, to, message: &message, why, origin: None };
                observer.effect(lost);
            }
            SendOutcome::Arrives(due) => {
                self.put_in_transit(Envelope { id, to, message, forged }, due, None, observer);
            }
            SendOutcome::ArrivesTwice(due, again) => {
                self.env.copies.insert((from, id.nth), 1);
                let original = Envelope { id, to, message, forged };
                let copy = Envelope { id: MessageId { copy: 1, ..id }, ..original.clone() };
                let origin = self.put_in_transit(original, due, None, observer);
                self.put_in_transit(copy, again, Some(origin), observer);
            }
        }
    }

    pub(super) fn distance(&self, from: ProcessId, to: ProcessId) -> u64 {
        // A message to a process that does not exist is a bug of the protocol, and has no effect.
        let place =
            |p: ProcessId| self.env.positions.get(p.0 as usize).copied().unwrap_or_default();
        place(from).distance(place(to))
    }

    /// Puts a message in transit, or a duplicate or forgery of an `original`. Returns the number of the effect.
    pub(super) fn put_in_transit(
        &mut self,
        envelope: Envelope<P::Message>,
        due: Time,
        original: Option<u32>,
        observer: &mut dyn Observer<P>,
    ) -> u32 {
        let Envelope { id, to, ref message, forged } = envelope;
        let origin =
            observer.effect(ObservedEffect::Sent { id, to, message, due, forged, original });
        let key = self.configuration.buffer.insert(envelope);
        let ticket = self.enqueue(due, PendingEvent::Message(key));
        let sent = self.env.now;
        let flight = DeliveryState { sent, due, held: false, is_delayed: false, origin, ticket };
        match self.env.deliveries.get_mut(key as usize) {
            Some(slot) => *slot = flight,
            None => self.env.deliveries.push(flight),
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
        let state = self.configuration.state_of(p);
        let pending = state.timers.iter().find(|it| it.timer == timer);
        let postponed = pending.filter(|_| state.process.keeps_number(timer));
        let nth = postponed.map(|it| it.nth).unwrap_or_else(|| {
            self.env.timers_set[p.0 as usize] += 1;
            self.env.timers_set[p.0 as usize]
        });

        let id = TimerId { process: p, nth };
        let mut rng = KeyedRng::keyed(self.env.seed, RngStream::Timer, p.0, u64::from(id.nth));
        let span = Time(rng.between(from.0, to.0));
        let due = self.env.now
            + if self.env.clocks.is_empty() { span } else { self.clock(p).to_virtual(span) };
        let origin = observer.effect(ObservedEffect::TimerSet { id, timer, due });
        let ticket = self.enqueue(due, PendingEvent::Timer(p.0));
        let slack =
            [span.since(from), to.since(span)].map(|it| it.0.try_into().unwrap_or(u32::MAX));
        let pending = PendingTimer { timer, nth: id.nth, due, slack, ticket, origin };
        self.configuration.state_mut(p).insert_timer(pending);
    }
}
