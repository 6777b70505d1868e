//! A process with a drifting physical clock.

use super::messages::{Ask, Message, NotBehind, Set, Tell};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// The minimum message delay, known to all processes: μ in the paper.
pub const LEAST: Time = Time::millis(2);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// No process sends its time.
    Silent,
    /// Clocks are also set back.
    SetBack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// The largest drift of a clock in parts per million: κ in the paper.
    pub drift: u32,
    /// The longest time between two messages to a neighbour: τ in the paper.
    pub period: Time,
    /// True if a process that adjusts its clock notifies its neighbours immediately.
    pub relays: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub rules: Rules,
    /// The offset added to the hardware clock, in microseconds. The hardware clock itself cannot be
    /// set.
    pub correction: i64,
}

impl Node {
    pub fn new(rules: Rules) -> Self {
        Self { rules, correction: 0 }
    }

    /// Returns the period, shortened so that it stays within τ even on the slowest clock.
    fn period(&self) -> Time {
        let (drift, million) = (u64::from(self.rules.drift), 1_000_000);
        Time(self.rules.period.0 * (million - drift) / million)
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        fx.set_timer(Tell, self.period(), self.period());
    }

    /// IR2' (a): sends the clock's reading to the neighbours.
    fn tell(&self, cx: Context, fx: &mut Effects<Self>) {
        if self.rules.bug != Bug::Silent {
            let message = Message { timestamp: shows(cx.clock, self.correction) };
            fx.send_all(cx.others().filter(|p| is_neighbour(cx.me, *p)), &message);
        }
    }
}

/// Returns the corrected clock reading for a reading of the hardware clock.
pub fn shows(quartz: Time, correction: i64) -> i64 {
    i64::try_from(quartz.0).unwrap_or(i64::MAX).saturating_add(correction)
}

/// True if the two processes exchange their time. The processes form a line.
pub fn is_neighbour(p: ProcessId, q: ProcessId) -> bool {
    p.0.abs_diff(q.0) == 1
}

impl Process for Node {
    type Message = Message;
    type Timer = Tell;
    type Stable = i64;
    type Input = Ask;
    type Output = Set;
    type Reason = NotBehind;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.tell(cx, fx);
        self.rest(fx);
    }

    /// IR2' (b): sets the clock to at least the message's timestamp plus the minimum delay.
    fn receive(&mut self, cx: Context, _: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        let least = message.timestamp.saturating_add(LEAST.0 as i64);
        let ahead = least.saturating_sub(shows(cx.clock, self.correction));
        if ahead > 0 || self.rules.bug == Bug::SetBack {
            self.correction = self.correction.saturating_add(ahead);
            fx.persist(self.correction);
            fx.output(Set(ahead));
            if self.rules.relays {
                self.tell(cx, fx);
            }
        } else {
            fx.ignored(NotBehind);
        }
    }

    fn timer(&mut self, cx: Context, _: Tell, fx: &mut Effects<Self>) {
        self.tell(cx, fx);
        self.rest(fx);
    }

    fn is_ordinary(_: Tell) -> bool {
        true
    }

    fn input(&mut self, _: Context, ask: &Ask, _: &mut Effects<Self>) {
        match *ask {}
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, _: Context, correction: &i64, fx: &mut Effects<Self>) {
        self.correction = *correction;
        self.rest(fx);
    }
}
