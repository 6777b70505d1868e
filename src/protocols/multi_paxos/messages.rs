//! What servers send, are asked and tell, and what is on their disks.

use crate::access;
use crate::blocks::Blocks;
pub use crate::service::Notice;
use crate::service::{Refusal, Request};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{Context, ProcessId};
use std::sync::Arc;

/// The number of a ballot; 0 is before the first. Server p of n has p + 1, p + 1 + n, p + 1 + 2n, ..., so that no two
/// servers ever use the same.
pub type Ballot = u32;

/// The server's first ballot above another one.
pub fn ballot_above(cx: Context, other: Ballot) -> Ballot {
    let first = cx.me.0 + 1;
    first + (other + cx.processes).saturating_sub(first) / cx.processes * cx.processes
}

/// What one place of a log can hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// It fills a gap.
    Empty,
    /// A command that somebody gave the leader.
    Command(Value),
    /// What a client asks for, in each place to which a leader wrote it.
    Request(Request),
}

impl Content {
    /// The value that it gives the store.
    pub fn command(self) -> Option<Value> {
        match self {
            Self::Command(value) => Some(value),
            Self::Request(request) => request.writes,
            Self::Empty => None,
        }
    }
}

/// What a server accepted at one index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The last ballot in which it did.
    pub ballot: Ballot,
    pub content: Content,
    /// True if it knows that this was chosen.
    pub is_chosen: bool,
}

/// The entries of a server, from index 1 on, with gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(Blocks<Option<Entry>>);

impl Log {
    /// The last index that has an entry.
    pub fn length(&self) -> u32 {
        self.0.len() as u32
    }

    pub fn get(&self, index: u32) -> Option<Entry> {
        self.0.get(index.checked_sub(1)? as usize).copied().flatten()
    }

    pub fn set(&mut self, index: u32, entry: Entry) {
        while self.length() < index {
            self.0.push(None);
        }
        self.0.set(index as usize - 1, Some(entry));
    }

    /// The entries behind an index, with theirs.
    pub fn after(&self, index: u32) -> impl Iterator<Item = (u32, Entry)> {
        (index + 1..=self.length()).filter_map(|index| Some((index, self.get(index)?)))
    }
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// It takes part in no ballot below this one, at any index.
    pub promised: Ballot,
    pub log: Log,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1 for all places behind an index.
    Prepare {
        ballot: Ballot,
        after: u32,
    },
    /// The sender takes part in no lower ballot. These are the entries that it has there.
    Promise {
        ballot: Ballot,
        entries: Arc<Vec<(u32, Entry)>>,
    },
    /// Phase 2 for one place.
    Accept {
        ballot: Ballot,
        index: u32,
        content: Content,
        /// Up to where the leader knows everything to be chosen.
        chosen: u32,
    },
    Accepted {
        ballot: Ballot,
        index: u32,
    },
    /// The sender has promised a higher ballot.
    Refused {
        promised: Ballot,
    },
    /// The leader is there.
    Heartbeat {
        ballot: Ballot,
        chosen: u32,
    },
    /// The sender does not know what was chosen behind this index.
    Behind {
        after: u32,
    },
    Chosen {
        entries: Arc<Vec<(u32, Entry)>>,
    },
    /// A client asks, or repeats what it asked.
    Ask(Request),
    /// What a read found, or a write wrote.
    Done {
        number: u32,
        value: Value,
    },
    /// The receiver does not lead, and knows who does, if anybody.
    Elsewhere {
        number: u32,
        leader: Option<ProcessId>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// It has heard no leader for too long.
    Lead,
    /// Time for a heartbeat, and for what was not answered.
    Beat,
    /// The client begins its next operation.
    Next,
    /// The client has waited long enough for an answer.
    Again,
}

/// What somebody asks of a server, or of the client beside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Command(Value),
    /// To lead, whoever else does.
    Lead,
    Client(access::Input),
}

/// Why a stimulus was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The answer is about a ballot that is over.
    Stale(Ballot),
    /// It has enough answers to this already.
    Enough,
    /// It does not lead, and knows who does, if anybody.
    NoLeader(Option<ProcessId>),
    /// It is about a client.
    Client(Refusal),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_server_has_numbers_of_its_own() {
        for (me, other, next) in [
            (0, 0, 1),
            (0, 1, 6),
            (0, 5, 6),
            (0, 6, 11),
            (4, 0, 5),
            (4, 4, 5),
            (4, 5, 10),
            (2, 7, 8),
        ] {
            assert_eq!(
                ballot_above(Context::in_test(ProcessId(me), 5), other),
                next,
                "{me} {other}"
            );
        }
    }
}
