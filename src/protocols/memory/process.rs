//! A process that stores a replica of the balance.

use super::messages::{Input, Message, Output, Reason, Report};
use super::word::{Protection, Reading};
use bivalent_engine::check::{Held, Incident, Safekeeping};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, Time};

/// The process that takes deposits.
const FIRST: ProcessId = ProcessId(0);

/// The balance before any deposit.
const START: u8 = 10;

/// A balance in its encoded form, in memory or on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Copy {
    /// The number of deposits included.
    pub deposits: u32,
    pub word: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Keeper {
    pub protection: Protection,
    /// The time between two reports, in milliseconds.
    pace: u32,
    /// The stored balance. `None` after a restart with a wiped disk, until a report arrives.
    pub copy: Option<Copy>,
}

impl Keeper {
    pub fn new(protection: Protection, pace: u32) -> Self {
        let copy = Copy { deposits: 0, word: protection.write(START) };
        Self { protection, pace, copy: Some(copy) }
    }

    pub fn reading(&self) -> Option<Reading> {
        self.copy.map(|copy| self.protection.read(copy.word))
    }

    /// Reads the balance, and writes it back if the read corrected a flipped bit.
    fn read(&mut self, fx: &mut Effects<Self>) -> Option<Message> {
        let Copy { deposits, .. } = self.copy?;
        match self.reading()? {
            Reading::Fine(balance) => Some(Message { deposits, balance }),
            Reading::Repaired(balance) => {
                fx.output(Output(Incident::Repaired));
                self.write(Message { deposits, balance }, fx);
                Some(Message { deposits, balance })
            }
            Reading::Unreadable => None,
        }
    }

    fn write(&mut self, Message { deposits, balance }: Message, fx: &mut Effects<Self>) {
        self.copy = Some(Copy { deposits, word: self.protection.write(balance) });
        fx.persist(self.copy);
    }

    /// Sends the balance to the next process, if there is one. Stays silent if the balance is
    /// unreadable.
    fn report(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let next = ProcessId(cx.me.0 + 1);
        if let Some(message) = self.read(fx).filter(|_| next.0 < cx.processes) {
            fx.send(next, message);
        }
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        let pace = Time::millis(self.pace.into());
        fx.set_timer(Report, pace, pace);
    }

    fn deposit(&mut self, cx: Context, amount: u8, fx: &mut Effects<Self>) {
        if cx.me != FIRST {
            return fx.ignored(Reason::NotFirst(FIRST));
        }
        let Some(Message { deposits, balance }) = self.read(fx) else {
            return fx.ignored(Reason::NoBalance);
        };
        let now = Message { deposits: deposits + 1, balance: balance.wrapping_add(amount) };
        fx.output(Output(Incident::Deposited { amount }));
        self.write(now, fx);
        self.report(cx, fx);
    }

    fn flip(&mut self, bit: u32, fx: &mut Effects<Self>) {
        let width = self.protection.width();
        match &mut self.copy {
            None => fx.ignored(Reason::NoBalance),
            Some(_) if bit >= width => fx.ignored(Reason::NoSuchBit(width)),
            Some(copy) => {
                copy.word ^= 1 << bit;
                fx.output(Output(Incident::Flipped { bit }));
            }
        }
    }
}

impl Process for Keeper {
    type Message = Message;
    type Timer = Report;
    type Stable = Option<Copy>;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        fx.persist(self.copy);
        self.rest(fx);
    }

    fn receive(&mut self, _: Context, from: ProcessId, told: &Message, fx: &mut Effects<Self>) {
        let mine = self.copy.map_or(0, |copy| copy.deposits);
        if told.deposits < mine {
            return fx.ignored(Reason::Older);
        }
        let known = self.reading().and_then(Reading::value);
        if (mine, known) == (told.deposits, Some(told.balance)) {
            return fx.ignored(Reason::Known);
        }
        let Message { deposits, balance } = *told;
        fx.output(Output(Incident::Told { from, deposits, balance }));
        self.write(*told, fx);
    }

    fn timer(&mut self, cx: Context, _: Report, fx: &mut Effects<Self>) {
        self.report(cx, fx);
        self.rest(fx);
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match *input {
            Input::Deposit(amount) => self.deposit(cx, amount, fx),
            Input::Flip(bit) => self.flip(bit, fx),
        }
    }

    fn rebooted(&self) -> Self {
        Self { copy: None, ..self.clone() }
    }

    fn recover(&mut self, _: Context, stable: &Option<Copy>, fx: &mut Effects<Self>) {
        self.copy = *stable;
        self.rest(fx);
    }
}

impl Safekeeping for Keeper {
    const START: u8 = START;

    fn incident(output: &Output) -> Option<Incident> {
        Some(output.0)
    }

    fn held(&self) -> Held {
        match (self.copy, self.reading().map(Reading::value)) {
            (Some(Copy { deposits, .. }), Some(Some(balance))) => {
                Held::Balance { deposits, balance }
            }
            (Some(_), _) => Held::Unreadable,
            (None, _) => Held::Nothing,
        }
    }
}
