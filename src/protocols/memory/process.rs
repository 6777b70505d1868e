//! A process that stores a replica of the balance.

use super::messages::{Input, Message, Output, Reason, ReportTimer};
use super::monitors::BalanceEvent;
use super::word::{Protection, ReadResult};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// The process that takes deposits.
const FIRST: ProcessId = ProcessId(0);

/// The balance before any deposit.
pub const INITIAL_BALANCE: u8 = 10;

/// A balance in its encoded form, in memory or on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct StoredBalance {
    /// The number of deposits included.
    pub deposits: u32,
    pub word: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BalanceReplica {
    pub protection: Protection,
    /// The interval at which the process sends its balance to the next process, in milliseconds.
    report_interval: u32,
    /// The stored balance. `None` after a restart with a wiped disk, until the previous process
    /// sends its balance.
    pub stored: Option<StoredBalance>,
}

impl BalanceReplica {
    pub fn new(protection: Protection, report_interval: u32) -> Self {
        let copy = StoredBalance { deposits: 0, word: protection.encode(INITIAL_BALANCE) };
        Self { protection, report_interval, stored: Some(copy) }
    }

    pub fn decode_balance(&self) -> Option<ReadResult> {
        self.stored.map(|copy| self.protection.decode(copy.word))
    }

    /// Reads the balance, and writes it back if the read corrected a flipped bit.
    fn read(&mut self, fx: &mut Effects<Self>) -> Option<Message> {
        let result = self.decode_balance()?;
        let message = Message { deposits: self.stored?.deposits, balance: result.value()? };
        if matches!(result, ReadResult::Corrected(_)) {
            fx.output(Output(BalanceEvent::Repaired));
            self.write(message, fx);
        }
        Some(message)
    }

    fn write(&mut self, Message { deposits, balance }: Message, fx: &mut Effects<Self>) {
        self.stored = Some(StoredBalance { deposits, word: self.protection.encode(balance) });
        fx.persist(self.stored);
    }

    /// Sends the balance to the next process, if there is one. Stays silent if the balance is
    /// unreadable.
    fn report(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let next = ProcessId(cx.me.0 + 1);
        if let Some(message) = self.read(fx).filter(|_| next.0 < cx.processes) {
            fx.send(next, message);
        }
    }

    fn schedule_report(&self, fx: &mut Effects<Self>) {
        let report_interval = Time::millis(self.report_interval.into());
        fx.set_timer(ReportTimer, report_interval, report_interval);
    }

    fn deposit(&mut self, cx: Context, amount: u8, fx: &mut Effects<Self>) {
        if cx.me != FIRST {
            return fx.ignored(Reason::NotFirst(FIRST));
        }
        let Some(Message { deposits, balance }) = self.read(fx) else {
            return fx.ignored(Reason::NoBalance);
        };
        let now = Message { deposits: deposits + 1, balance: balance.wrapping_add(amount) };
        fx.output(Output(BalanceEvent::Deposited { amount }));
        self.write(now, fx);
        self.report(cx, fx);
    }

    fn flip(&mut self, bit: u32, fx: &mut Effects<Self>) {
        let width = self.protection.width();
        match &mut self.stored {
            None => fx.ignored(Reason::NoBalance),
            Some(_) if bit >= width => fx.ignored(Reason::NoSuchBit(width)),
            Some(copy) => {
                copy.word ^= 1 << bit;
                fx.output(Output(BalanceEvent::Flipped { bit }));
            }
        }
    }
}

impl Process for BalanceReplica {
    type Message = Message;
    type Timer = ReportTimer;
    type Stable = Option<StoredBalance>;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        fx.persist(self.stored);
        self.schedule_report(fx);
    }

    fn receive(&mut self, _: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        let mine = self.stored.map_or(0, |copy| copy.deposits);
        if message.deposits < mine {
            return fx.ignored(Reason::Outdated);
        }
        let known = self.decode_balance().and_then(ReadResult::value);
        if (mine, known) == (message.deposits, Some(message.balance)) {
            return fx.ignored(Reason::SameBalance);
        }
        let Message { deposits, balance } = *message;
        fx.output(Output(BalanceEvent::Adopted { from, deposits, balance }));
        self.write(*message, fx);
    }

    fn timer(&mut self, cx: Context, _: ReportTimer, fx: &mut Effects<Self>) {
        self.report(cx, fx);
        self.schedule_report(fx);
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match *input {
            Input::Deposit(amount) => self.deposit(cx, amount, fx),
            Input::Flip(bit) => self.flip(bit, fx),
        }
    }

    fn rebooted(&self) -> Self {
        Self { stored: None, ..self.clone() }
    }

    fn recover(&mut self, _: Context, stable: &Option<StoredBalance>, fx: &mut Effects<Self>) {
        self.stored = *stable;
        self.schedule_report(fx);
    }
}
