//! The keys of the cache.

use bivalent_statespace::Id;

/// An event at one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    Receive(Id),
    Fire(Id),
    Choose(u32),
    Request(Id),
    Crash,
    Recover,
    Resume,
    /// Holds an index into the protocol's Byzantine behaviours.
    BecomeByzantine(u8),
    /// A crash followed by recovery.
    Reboot,
}

/// A result that is not in the cache yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Miss {
    Step { local: Id, event: Event },
    Monitors { monitors: Id, observation: Id },
}

impl Miss {
    /// Returns the miss as a row and a column of 32 bits each.
    pub fn to_numbers(self) -> [u64; 2] {
        let (row, kind, column) = match self {
            Self::Step { local, event } => match event {
                Event::Receive(message) => (local, 0, message),
                Event::Fire(timer) => (local, 1, timer),
                Event::Choose(option) => (local, 2, option),
                Event::Request(request) => (local, 3, request),
                Event::Crash => (local, 4, 0),
                Event::Recover => (local, 5, 0),
                Event::Resume => (local, 6, 0),
                Event::BecomeByzantine(behaviour) => (local, 7, behaviour.into()),
                Event::Reboot => (local, 8, 0),
            },
            Self::Monitors { monitors, observation } => (monitors, 9, observation),
        };
        [row.into(), u64::from(column) << 4 | kind]
    }

    pub fn from_numbers([row, column]: [u64; 2]) -> Self {
        let (row, kind, column) = (row as u32, column & 15, (column >> 4) as u32);
        let event = match kind {
            0 => Event::Receive(column),
            1 => Event::Fire(column),
            2 => Event::Choose(column),
            3 => Event::Request(column),
            4 => Event::Crash,
            5 => Event::Recover,
            6 => Event::Resume,
            7 => Event::BecomeByzantine(column as u8),
            8 => Event::Reboot,
            _ => return Self::Monitors { monitors: row, observation: column },
        };
        Self::Step { local: row, event }
    }

    pub(super) fn key(self) -> u64 {
        let [row, column] = self.to_numbers();
        assert!(column >> 32 == 0, "memory runs out before an id needs more than 28 bits");
        row << 32 | column
    }
}
