//! What the processes send, are asked and tell.

use bivalent_engine::check::Incident;
use bivalent_engine::sim::ProcessId;

/// The balance, with the number of deposits that are in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub deposits: u32,
    pub balance: u8,
}

/// When it fires, a process reads its memory and reports its balance to the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report;

/// What can be done to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Deposit(u8),
    /// A bit of its memory flips.
    Flip(u32),
}

/// Something happened that matters for what is right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Output(pub Incident);

/// Why something was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// It has the same balance already.
    Known,
    /// It has a newer one.
    Older,
    /// Somebody else takes deposits.
    NotFirst(ProcessId),
    /// It has no balance, or cannot read it.
    NoBalance,
    /// Its memory has only so many bits.
    NoSuchBit(u32),
}
