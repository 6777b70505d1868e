//! What servers send, are asked and tell, and what is on their disks.

use super::log::Log;
use super::members::Change;
use super::snapshots::Snapshot;
use crate::access;
pub use crate::service::Notice;
use crate::service::{Refusal, Request};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// What one place of a log holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub term: u32,
    pub content: Content,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// By this a new leader learns what is committed.
    Empty,
    /// A command that somebody gave the leader.
    Command(Value),
    /// What a client asks for, in each place to which a leader wrote it.
    Request(Request),
    /// Other servers take part from here on.
    Change(Change),
}

impl Entry {
    /// The value that it gives the store.
    pub fn command(&self) -> Option<Value> {
        match self.content {
            Content::Command(value) => Some(value),
            Content::Request(request) => request.writes,
            Content::Empty | Content::Change(_) => None,
        }
    }
}

/// The end of a log, or a place in it. Of two logs the one that ends in the later term is more up to date, and of those
/// the longer one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub term: u32,
    /// From 1; 0 is before the first entry.
    pub index: u32,
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub term: u32,
    /// For whom it voted in this term.
    pub voted: Option<ProcessId>,
    pub log: Log,
    /// What the entries came to that the log has no more.
    pub snapshot: Arc<Snapshot>,
}

/// Those of figure 2 come first. The others are sent only with options.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    RequestVote {
        term: u32,
        /// The end of the candidate's log.
        last: Position,
    },
    Vote {
        term: u32,
        granted: bool,
    },
    /// The leader's entries behind a place, or none: then it is a heartbeat.
    Append {
        term: u32,
        previous: Position,
        entries: Arc<Vec<Entry>>,
        /// Up to where the leader knows its log to be committed.
        commit: u32,
    },
    Appended {
        term: u32,
        answer: Answer,
    },
    /// Whether the receiver would vote for the sender if that stood in this term, which is not yet the sender's.
    PreVote {
        term: u32,
        last: Position,
    },
    PreVoted {
        /// That of the question after a yes, its own after a no.
        term: u32,
        granted: bool,
    },
    /// The leader asks the receiver to stand for election at once.
    TimeoutNow {
        term: u32,
    },
    /// A request for votes that the leader of the term before wished for.
    RequestSuccession {
        term: u32,
        last: Position,
    },
    /// The leader makes sure that it still leads.
    Confirm {
        term: u32,
        round: u32,
    },
    Confirmed {
        term: u32,
        round: u32,
    },
    /// In place of entries that the leader has no more: what they came to, up to the last of them.
    Install {
        term: u32,
        last: Position,
        snapshot: Arc<Snapshot>,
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

/// What a follower says to entries that it was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// Its log is the leader's up to this index.
    Matches(u32),
    /// It has another entry before those, or none. So that the leader need not go back one by one: the term of that
    /// entry, and the first index that it has of it, or that is free.
    Conflict { term: Option<u32>, first: u32 },
    /// It lacks the entry before those, although that is of the leader's own term. A leader sends only behind such an
    /// entry once it is acknowledged, so the follower has lost its log.
    LogLost,
}

impl Message {
    /// The term in which its sender is, if it says so.
    pub fn term(&self) -> Option<u32> {
        match self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::Append { term, .. }
            | Self::Appended { term, .. }
            | Self::PreVoted { term, granted: false }
            | Self::TimeoutNow { term }
            | Self::RequestSuccession { term, .. }
            | Self::Confirm { term, .. }
            | Self::Install { term, .. }
            | Self::Confirmed { term, .. } => Some(*term),
            Self::PreVote { .. }
            | Self::PreVoted { .. }
            | Self::Ask(_)
            | Self::Done { .. }
            | Self::Elsewhere { .. } => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// It has heard no leader for too long.
    Election,
    /// The leader lets its followers know that it is there.
    Heartbeat,
    /// It heard a leader, but not within the shortest time after which anybody stands for election.
    Silence,
    /// The leader looks whether a majority still answers.
    Quorum,
    /// The leader's time of answering reads by itself is over.
    Lease,
    /// The successor has not been elected in time.
    Transfer,
    /// The client begins its next operation.
    Next,
    /// The client has waited long enough for an answer.
    Again,
}

/// What somebody asks of a server, or of the client beside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    Command(Value),
    /// To hand its leadership over.
    Transfer(ProcessId),
    /// To have a server take part, or no longer, or another one in its place.
    Add(ProcessId),
    Remove(ProcessId),
    Replace(ProcessId),
    Client(access::Input),
}

/// Commands have the digests that they had when nothing else could be asked.
impl Hash for Input {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Self::Command(value) => value.hash(state),
            Self::Transfer(p) => ("transfer", p).hash(state),
            Self::Add(p) => ("add", p).hash(state),
            Self::Remove(p) => ("remove", p).hash(state),
            Self::Replace(p) => ("replace", p).hash(state),
            Self::Client(input) => ("client", input).hash(state),
        }
    }
}

/// Why a stimulus was ignored or rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The answer is of an earlier term.
    Stale(u32),
    /// It asks for no votes any more.
    NoCandidate,
    /// It does not lead, and knows who does, if anybody.
    NoLeader(Option<ProcessId>),
    /// It hears a leader, and listens to nobody else.
    Loyal,
    /// It hands its leadership over to this server.
    Leaves(ProcessId),
    /// The change before is not committed, or nothing of the leader's own term.
    NotYet,
    /// There is no such server, or nothing would change.
    NoChange,
    /// It is about a client.
    Client(Refusal),
    /// The pre-vote is for this term, which is not the one that it asks about.
    OtherPreVote(u32),
    /// The request is of a term that is over, or a pre-vote for one that has begun. It is in this term.
    InTerm(u32),
    /// It has voted for this server in its term.
    Voted(ProcessId),
    /// Its log ends here, and is more up to date than the candidate's.
    NewerLog(Position),
    /// It leads, or has heard from a leader within the shortest timeout.
    HasLeader,
    /// It lacks the entry before those that were sent, and has one of this term there, if any.
    Lacks(Position, Option<u32>),
}
