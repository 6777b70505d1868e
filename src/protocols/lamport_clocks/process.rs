//! A process with a logical clock.

use super::messages::{Message, Reason, Tick, TimestampedEvent};
use crate::shared::events::Input;
use bivalent_engine::check::{ClockEventKind, LogicalClock, StampedEvent};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// A deliberately injected bug that violates one of Lamport's rules for updating the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// On receipt, the clock is set to at least the message's timestamp instead of above it.
    NoJump,
    NoTick,
}

/// The events that a process generates by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Workload {
    /// Internal events and messages to random processes, at random times.
    Random,
    /// Each message received is answered by one to the next process.
    Ring,
    Quiet,
}

/// A process with a logical clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LamportProcess {
    bug: Option<Bug>,
    workload: Workload,
    max_pause_ms: u32,
    clock: u64,
    /// The number of events at this process.
    pub events: u32,
}

impl LamportProcess {
    /// Creates a process whose clock is 0. `max_pause_ms` is the longest wait between its own events, in
    /// ms.
    pub fn new(bug: Option<Bug>, workload: Workload, max_pause_ms: u32) -> Self {
        Self { bug, workload, max_pause_ms, clock: 0, events: 0 }
    }

    /// Increments the clock, as required between any two successive events (Lamport's rule IR1).
    fn tick(&mut self) {
        if self.bug != Some(Bug::NoTick) {
            self.clock += 1;
        }
    }

    /// Outputs an event with its timestamp; the total order is by (clock, process). The clock is
    /// persisted, so that a recovered process does not restart from 0.
    pub fn record_event(&mut self, event: ClockEventKind, fx: &mut Effects<Self>) {
        self.events += 1;
        fx.persist(self.clock);
        fx.output(TimestampedEvent(StampedEvent { event, clock: self.clock }));
    }

    fn internal(&mut self, fx: &mut Effects<Self>) {
        self.tick();
        self.record_event(ClockEventKind::Internal, fx);
    }

    /// Sends a message that carries the timestamp of its send event (Lamport's rule IR2 (a)).
    fn send(&mut self, to: ProcessId, fx: &mut Effects<Self>) {
        self.tick();
        self.record_event(ClockEventKind::Send, fx);
        fx.send(to, Message { timestamp: self.clock });
    }

    fn schedule_tick(&self, fx: &mut Effects<Self>) {
        fx.set_timer(Tick, Time::millis(1), Time::millis(self.max_pause_ms.into()));
    }

    fn next(cx: Context) -> ProcessId {
        ProcessId((cx.me.0 + 1) % cx.processes)
    }

    fn start_workload(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.workload {
            Workload::Random => self.schedule_tick(fx),
            Workload::Ring => self.send(Self::next(cx), fx),
            Workload::Quiet => {}
        }
    }
}

impl Process for LamportProcess {
    type Message = Message;
    type Timer = Tick;
    type Stable = u64;
    type Input = Input;
    type Output = TimestampedEvent;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.start_workload(cx, fx);
    }

    /// Advances the clock past the timestamp of the received message (Lamport's rule IR2 (b)).
    fn receive(&mut self, cx: Context, _: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        let Message { timestamp } = *message;
        self.clock = match self.bug {
            None => self.clock.max(timestamp) + 1,
            Some(Bug::NoJump) => (self.clock + 1).max(timestamp),
            Some(Bug::NoTick) => self.clock.max(timestamp + 1),
        };
        self.record_event(ClockEventKind::Receive, fx);
        if self.workload == Workload::Ring {
            self.send(Self::next(cx), fx);
        }
    }

    fn timer(&mut self, cx: Context, _: Tick, fx: &mut Effects<Self>) {
        fx.choose(cx.processes);
        self.schedule_tick(fx);
    }

    /// Performs an internal event if the process chose itself, and otherwise sends to the chosen
    /// process.
    fn chosen(&mut self, cx: Context, option: u32, fx: &mut Effects<Self>) {
        match ProcessId(option) {
            me if me == cx.me => self.internal(fx),
            other => self.send(other, fx),
        }
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match *input {
            Input::Event => self.internal(fx),
            Input::Send(to) if to.0 < cx.processes => self.send(to, fx),
            Input::Send(to) => fx.ignored(Reason::NoSuchProcess(to)),
        }
    }

    fn rebooted(&self) -> Self {
        Self { clock: 0, events: 0, ..self.clone() }
    }

    fn recover(&mut self, cx: Context, clock: &u64, fx: &mut Effects<Self>) {
        self.clock = *clock;
        self.start_workload(cx, fx);
    }
}

impl LogicalClock for LamportProcess {
    fn stamped_event(output: &TimestampedEvent) -> Option<StampedEvent> {
        Some(output.0)
    }

    fn clock(&self) -> u64 {
        self.clock
    }
}
