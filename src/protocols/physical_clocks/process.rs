//! A process with a drifting physical clock.

use super::messages::{ClockAdjusted, Input, Message, NotBehind, SyncTimer};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// The minimum message delay, known to all processes: μ in the paper.
pub const MIN_DELAY: Time = Time::millis(2);

/// A deliberate bug that can be enabled in clock synchronization.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// No process sends its time.
    Silent,
    /// A process also sets its clock back when a neighbour's is behind.
    SetBack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SyncConfig {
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
    pub config: SyncConfig,
    /// The offset added to the hardware clock, in microseconds. The hardware clock itself cannot be
    /// set.
    pub correction: i64,
}

impl Node {
    pub fn new(config: SyncConfig) -> Self {
        Self { config, correction: 0 }
    }

    /// Returns the time between sync messages, shortened so that even the slowest clock keeps to
    /// the configured period.
    fn period(&self) -> Time {
        let drift = u64::from(self.config.drift);
        let million = 1_000_000;
        Time(self.config.period.0 * (million - drift) / million)
    }

    fn set_sync_timer(&self, fx: &mut Effects<Self>) {
        fx.set_timer(SyncTimer, self.period(), self.period());
    }

    /// Sends the clock's reading to the neighbours (rule IR2' (a) in Lamport's paper).
    fn send_time(&self, cx: Context, fx: &mut Effects<Self>) {
        if self.config.bug != Bug::Silent {
            let message = Message { timestamp: corrected_time(cx.clock, self.correction) };
            fx.send_all(cx.others().filter(|p| is_neighbour(cx.me, *p)), &message);
        }
    }
}

/// Returns the hardware clock's reading plus the process's correction, in microseconds.
pub fn corrected_time(hardware: Time, correction: i64) -> i64 {
    i64::try_from(hardware.0).unwrap_or(i64::MAX).saturating_add(correction)
}

/// True if the two processes exchange their time. The processes form a line.
pub fn is_neighbour(p: ProcessId, q: ProcessId) -> bool {
    p.0.abs_diff(q.0) == 1
}

impl Process for Node {
    type Message = Message;
    type Timer = SyncTimer;
    type Stable = i64;
    type Input = Input;
    type Output = ClockAdjusted;
    type Reason = NotBehind;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.send_time(cx, fx);
        self.set_sync_timer(fx);
    }

    /// Advances the clock to at least the message's timestamp plus the minimum delay (rule IR2' (b)
    /// in Lamport's paper).
    fn receive(&mut self, cx: Context, _: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        let least = message.timestamp.saturating_add(MIN_DELAY.0 as i64);
        let ahead = least.saturating_sub(corrected_time(cx.clock, self.correction));
        if ahead > 0 || self.config.bug == Bug::SetBack {
            self.correction = self.correction.saturating_add(ahead);
            fx.persist(self.correction);
            fx.output(ClockAdjusted(ahead));
            if self.config.relays {
                self.send_time(cx, fx);
            }
        } else {
            fx.ignored(NotBehind);
        }
    }

    fn timer(&mut self, cx: Context, _: SyncTimer, fx: &mut Effects<Self>) {
        self.send_time(cx, fx);
        self.set_sync_timer(fx);
    }

    fn is_routine_timer(_: SyncTimer) -> bool {
        true
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, _: Context, correction: &i64, fx: &mut Effects<Self>) {
        self.correction = *correction;
        self.set_sync_timer(fx);
    }
}
