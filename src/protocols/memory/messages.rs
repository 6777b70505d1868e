//! The messages, inputs and outputs of the bit flip model.

use super::monitors::BalanceEvent;
use bivalent_engine::sim::ProcessId;

/// A balance, with the number of deposits that it includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub deposits: u32,
    pub balance: u8,
}

/// The timer on which a process reads its memory and reports its balance to the next process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReportTimer;

/// A deposit or an injected fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Deposit(u8),
    /// Flips the bit at the given position in the process's memory.
    Flip(u32),
}

/// An event that the fault, error and failure monitors observe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Output(pub BalanceEvent);

/// The reason why a message or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The process already has the same balance.
    SameBalance,
    /// The process has a newer balance.
    Outdated,
    /// Only the given process takes deposits.
    NotFirst(ProcessId),
    /// The process has no balance, or cannot read it.
    NoBalance,
    /// The bit index is out of range. The field is the width of the memory.
    NoSuchBit(u32),
}
