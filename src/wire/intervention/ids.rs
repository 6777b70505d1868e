//! The ids of processes, messages and timers.

use std::fmt;

/// The id of a process, shown as `p0`, `p1`, ...
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessId(pub u32);

impl fmt::Display for ProcessId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "p{}", self.0)
    }
}

/// The stable ID of a message: its sender, its send number (from 1), and a copy number for
/// duplicates. Shown as `2-4`, or `2-4.1` for the first duplicate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId {
    pub from: ProcessId,
    /// The position of the message among those its sender has sent, from 1.
    pub nth: u32,
    /// 0 for the original, 1, 2, ... for duplicates.
    pub copy: u16,
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.from.0, self.nth)?;
        if self.copy > 0 { write!(f, ".{}", self.copy) } else { Ok(()) }
    }
}

/// The stable ID of a timer: its process and its timer number (from 1). Shown as `2-4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimerId {
    /// The process that set the timer.
    pub process: ProcessId,
    /// The timer number, from 1.
    pub nth: u32,
}

impl fmt::Display for TimerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.process.0, self.nth)
    }
}
