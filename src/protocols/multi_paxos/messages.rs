//! The messages, timers, inputs and persistent state of Multi-Paxos.

use crate::shared::access;
use crate::shared::blocks::BlockList;
pub use crate::shared::service::ServerOutput;
use crate::shared::service::{ClientIgnoreReason, Request};
use bivalent_engine::check::Value;
use bivalent_engine::sim::{Context, ProcessId};
use std::sync::Arc;

/// A ballot number. 0 precedes all ballots. Server p of n owns p + 1, p + 1 + n, p + 1 + 2n and so
/// on, so ballots are unique.
pub type Ballot = u32;

/// Returns this server's lowest ballot that is higher than `other`.
pub fn ballot_above(cx: Context, other: Ballot) -> Ballot {
    let first = cx.me.0 + 1;
    first + (other + cx.processes).saturating_sub(first) / cx.processes * cx.processes
}

/// The value in one log slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SlotValue {
    /// A no-op that fills a gap.
    NoOp,
    /// A command submitted directly to the leader.
    Command(Value),
    /// A client request. After retries, it may appear in several slots.
    Request(Request),
}

impl SlotValue {
    /// Returns the value written to the state machine, if any.
    pub fn command(self) -> Option<Value> {
        match self {
            Self::Command(value) => Some(value),
            Self::Request(request) => request.writes,
            Self::NoOp => None,
        }
    }
}

/// The proposal that a server has accepted in one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The highest ballot in which the server accepted a value in this slot.
    pub ballot: Ballot,
    pub content: SlotValue,
    /// True if the server knows that this value was chosen.
    pub is_chosen: bool,
}

/// A server's log, indexed from 1. It may have gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(BlockList<Option<Entry>>);

impl Log {
    /// Returns the last index that has an entry.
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

    /// Returns the entries after `index`, with their indices.
    pub fn entries_after(&self, index: u32) -> impl Iterator<Item = (u32, Entry)> {
        (index + 1..=self.length()).filter_map(|index| Some((index, self.get(index)?)))
    }
}

/// The persistent state of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The highest ballot promised. The server rejects lower ballots in every slot.
    pub promised: Ballot,
    pub log: Log,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1a of Paxos: asks for a promise that covers all log slots after index `after`.
    Prepare {
        ballot: Ballot,
        after: u32,
    },
    /// Phase 1b: the sender will reject lower ballots. `entries` are those that it has in the
    /// requested slots.
    Promise {
        ballot: Ballot,
        entries: Arc<Vec<(u32, Entry)>>,
    },
    /// Phase 2a of Paxos: asks the receiver to accept a value in one log slot.
    Accept {
        ballot: Ballot,
        index: u32,
        content: SlotValue,
        /// The index up to which the leader knows all slots to be chosen.
        chosen: u32,
    },
    Accepted {
        ballot: Ballot,
        index: u32,
    },
    /// Rejects a request because the sender has promised a higher ballot.
    Rejected {
        promised: Ballot,
    },
    /// Announces that the leader is alive and that all log slots up to index `chosen` are decided.
    Heartbeat {
        ballot: Ballot,
        chosen: u32,
    },
    /// Requests the chosen entries after index `after`.
    CatchUp {
        after: u32,
    },
    Chosen {
        entries: Arc<Vec<(u32, Entry)>>,
    },
    /// A client request, or a retry of one.
    ClientRequest(Request),
    /// The reply to a client, with the value read or written.
    ClientReply {
        number: u32,
        value: Value,
    },
    /// The sender is not the leader. It redirects the client to `leader`, if it knows one.
    NotLeader {
        number: u32,
        leader: Option<ProcessId>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The server has not heard from a leader within the timeout.
    Election,
    /// Sends a heartbeat and retransmits unanswered messages.
    Heartbeat,
    /// The client invokes its next operation.
    NextOperation,
    /// The client retries its request.
    ClientRetry,
}

/// A request from the user to a server or its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Command(Value),
    /// Starts phase 1, even if another server is leader.
    Lead,
    Client(access::Input),
}

/// The reason why a message or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The reply belongs to an outdated ballot.
    Stale(Ballot),
    /// A quorum has already replied.
    QuorumReached,
    /// The server is not the leader. The field is the leader, if known.
    NotLeader(Option<ProcessId>),
    /// The server's client ignored the event.
    Client(ClientIgnoreReason),
    /// The rejection names the server's own ballot, so it answers a message of an earlier one.
    EarlierBallotRejected,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_server_owns_distinct_ballots() {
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
