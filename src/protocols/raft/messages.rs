//! The messages, timers, inputs and persistent state of Raft.

use super::log::Log;
use super::membership::MembershipChange;
use super::snapshots::Snapshot;
use crate::shared::access;
pub use crate::shared::service::ServerOutput;
use crate::shared::service::{ClientIgnoreReason, Request};
use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub term: u32,
    pub content: EntryPayload,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EntryPayload {
    /// The no-op by which a new leader learns which entries are committed.
    NoOp,
    /// A command submitted directly to the leader.
    Command(Value),
    /// A client request. After retries, it may appear at several indices.
    Request(Request),
    /// A membership change, which takes effect from this entry on.
    Change(MembershipChange),
}

impl Entry {
    /// Returns the value written to the state machine, if any.
    pub fn command(&self) -> Option<Value> {
        match self.content {
            EntryPayload::Command(value) => Some(value),
            EntryPayload::Request(request) => request.writes,
            EntryPayload::NoOp | EntryPayload::Change(_) => None,
        }
    }
}

/// The term and index of a log entry. The ordering is Raft's "up to date" comparison of last
/// entries: by term, then by index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    pub term: u32,
    /// The index, from 1. 0 precedes the first entry.
    pub index: u32,
}

/// The persistent state of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub current_term: u32,
    /// The candidate that received this server's vote in the current term.
    pub voted_for: Option<ProcessId>,
    pub log: Log,
    /// The state that results from the compacted entries.
    pub snapshot: Arc<Snapshot>,
}

/// A Raft message. The RPCs of figure 2 come first. The others are sent only when options enable
/// them.
///
/// A receiver knows who sent a message, so none has the paper's `candidateId` or `leaderId`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    RequestVote {
        term: u32,
        /// The paper's `lastLogIndex` and `lastLogTerm`.
        last_log: LogPosition,
    },
    RequestVoteReply {
        term: u32,
        /// The paper's `voteGranted`.
        granted: bool,
    },
    /// Replicates the entries that follow `prev_log`. Without entries, it is a heartbeat.
    AppendEntries {
        term: u32,
        /// The paper's `prevLogIndex` and `prevLogTerm`.
        prev_log: LogPosition,
        entries: Arc<Vec<Entry>>,
        /// The leader's commit index.
        leader_commit: u32,
    },
    AppendEntriesReply {
        term: u32,
        result: AppendResult,
    },
    /// Asks whether the receiver would vote for the sender in `term`, which the sender has not
    /// entered yet.
    PreVote {
        term: u32,
        last_log: LogPosition,
    },
    PreVoteReply {
        /// The requested term if granted, otherwise the sender's current term.
        term: u32,
        granted: bool,
    },
    /// Tells the target of a leadership transfer to start an election immediately.
    TimeoutNow {
        term: u32,
    },
    /// A RequestVote that follows a TimeoutNow. It overrides leader stickiness.
    RequestTransferVote {
        term: u32,
        last_log: LogPosition,
    },
    /// Asks a follower to confirm that the sender is still leader, for ReadIndex and lease reads.
    ConfirmLeader {
        term: u32,
        round: u32,
    },
    ConfirmLeaderReply {
        term: u32,
        /// The term of the `ConfirmLeader` that this answers.
        request_term: u32,
        round: u32,
    },
    /// Sends a snapshot in place of entries that the leader has compacted.
    InstallSnapshot {
        term: u32,
        last_included: LogPosition,
        snapshot: Arc<Snapshot>,
    },
    /// A client request, or a retry of one.
    ClientRequest(Request),
    /// The reply to a client, with the value read or written.
    ClientReply {
        number: u32,
        value: Value,
    },
    /// The sender cannot serve the request. It redirects the client to `leader`, if it knows one.
    NotLeader {
        number: u32,
        leader: Option<ProcessId>,
    },
}

/// A follower's result for AppendEntries or InstallSnapshot: the paper's `success`, with details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AppendResult {
    /// The follower's log matches the leader's up to this index.
    Success(u32),
    /// The consistency check failed. `term` is that of the conflicting entry, if any, and `first`
    /// is the follower's first index of that term, or its first free index. They let the leader
    /// skip a whole term at once.
    Conflict { term: Option<u32>, first: u32 },
    /// The follower lacks the preceding entry, although it is from the leader's own term. The
    /// leader uses such an entry as `prev_log` only after it was acknowledged, so the follower must
    /// have lost its log.
    LogLost,
}

impl Message {
    /// Returns the sender's current term, if the message carries it.
    pub fn term(&self) -> Option<u32> {
        match self {
            Self::RequestVote { term, .. }
            | Self::RequestVoteReply { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::AppendEntriesReply { term, .. }
            | Self::PreVoteReply { term, granted: false }
            | Self::TimeoutNow { term }
            | Self::RequestTransferVote { term, .. }
            | Self::ConfirmLeader { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::ConfirmLeaderReply { term, .. } => Some(*term),
            Self::PreVote { .. }
            | Self::PreVoteReply { .. }
            | Self::ClientRequest(_)
            | Self::ClientReply { .. }
            | Self::NotLeader { .. } => None,
        }
    }

    /// True for the messages with which a leader replicates its log.
    pub fn carries_log(&self) -> bool {
        matches!(self, Self::AppendEntries { .. } | Self::InstallSnapshot { .. })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// The leader sends heartbeats.
    Heartbeat,
    /// The minimum election timeout has passed since the last contact with a leader.
    LeaderContact,
    /// The leader checks that a majority still replies.
    CheckQuorum,
    /// The leader's read lease expires.
    Lease,
    /// The leadership transfer has not completed in time.
    Transfer,
    /// The client invokes its next operation.
    NextOperation,
    /// The client retries its request.
    ClientRetry,
}

/// A request from the user to a server or its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    Command(Value),
    /// Transfers leadership to this server.
    Transfer(ProcessId),
    /// Adds the given server to the cluster.
    Add(ProcessId),
    Remove(ProcessId),
    Replace(ProcessId),
    Client(access::Input),
}

/// Hashes a command without its variant's name, so that the run digests in existing scenario URLs
/// stay valid.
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

/// The reason why a message or input was ignored or rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message is from the given term, which is older than the server's.
    StaleTerm(u32),
    /// The server is no longer a candidate or pre-candidate.
    NotCandidate,
    /// The server is not the leader. The field is the leader, if known.
    NotLeader(Option<ProcessId>),
    /// The server ignores RequestVote, because it has recently heard from a leader.
    LeaderStickiness,
    /// The leader is transferring leadership to this server.
    TransferInProgress(ProcessId),
    /// The previous membership change is incomplete, or the leader has not committed an entry of
    /// its own term.
    ChangeNotAllowedYet,
    /// The server does not exist, or the change would have no effect.
    NoChange,
    /// The client that runs on this server ignored the message or input.
    Client(ClientIgnoreReason),
    /// The pre-vote was granted for the given term, which is not the server's next term.
    WrongPreVoteTerm(u32),
    /// The request is from an earlier term, or is a pre-vote for a term that has already begun. The
    /// field is the server's current term.
    TermTooLow(u32),
    /// The server has already voted for this candidate in its current term.
    AlreadyVoted(ProcessId),
    /// The server's log is more up to date than the candidate's. The field is the position of its
    /// last entry.
    NewerLog(LogPosition),
    /// The server is the leader, or has heard from one within the minimum election timeout.
    HasRecentLeader,
    /// The AppendEntries consistency check failed: the server lacks the given preceding entry. The
    /// second field is the term of its own entry at that index, if any.
    LogMismatch(LogPosition, Option<u32>),
}
