//! The messages, timers, inputs and outputs of PBFT.

use super::digest::Digest;
use super::monitors::{ReplicationEvent, SequenceNumber};
use super::state::ServiceState;
use bivalent_engine::check::KeyValueOperation;
use bivalent_engine::sim::{ProcessId, ProcessSet, Signed};
use std::sync::Arc;

/// A view number. Each view has one primary.
pub type View = u32;

/// A client's request to execute an operation. The client is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client's timestamp, which increases with each of its requests.
    pub timestamp: u32,
    /// The operation to execute.
    pub operation: KeyValueOperation,
    /// True for a read-only request, which is answered without being assigned a sequence number.
    pub read_only: bool,
    /// The replica designated to send the full result. If `None`, all do.
    pub designated_replier: Option<ProcessId>,
    /// With MACs: the replicas for which the authenticator is invalid. Empty for a correct client.
    pub invalid_macs: ProcessSet,
}

/// A request with its client's signature.
pub type SignedRequest = Arc<Signed<Request>>;

/// A phase of the three-phase protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The primary proposes a sequence number for a request.
    PrePrepare,
    /// A backup accepts the proposal.
    Prepare,
    /// A replica has prepared the request.
    Commit,
}

/// The signed part of a PRE-PREPARE, PREPARE or COMMIT message: one replica's support for a request
/// at a sequence number in a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub phase: Phase,
    /// The view in which the vote is cast.
    pub view: View,
    /// The sequence number assigned to the request.
    pub sequence: SequenceNumber,
    /// The digest of the request.
    pub digest: Digest,
}

/// The result that a replica sends to a client, in full or as a digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReplyResult {
    /// The full result of the operation.
    Full(u32),
    /// Only the result's digest. Another replica sends the full result.
    Digest(Digest),
}

impl ReplyResult {
    /// Returns the result, if it was sent in full.
    pub fn full(self) -> Option<u32> {
        if let Self::Full(result) = self { Some(result) } else { None }
    }

    pub fn digest(self) -> Digest {
        match self {
            Self::Full(result) => Digest::of_result(result),
            Self::Digest(digest) => digest,
        }
    }
}

/// A replica's reply to a client's request. The replica is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The replica's current view, from which the client learns the primary.
    pub view: View,
    /// The timestamp of the request being answered.
    pub timestamp: u32,
    /// The client that sent the request.
    pub client: ProcessId,
    /// The result of the operation, or its digest.
    pub outcome: ReplyResult,
    /// True for a tentative execution or a read-only request. The result may not be committed.
    pub tentative: bool,
}

/// A CHECKPOINT message: the digest of the signing replica's service state at a sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// The last sequence number executed in the checkpointed state.
    pub sequence: SequenceNumber,
    /// The digest of the checkpointed state.
    pub digest: Digest,
}

/// A replica's claim, in a VIEW-CHANGE, that a request reached the prepared (or pre-prepared) phase
/// there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreparedClaim {
    /// The view in which the request prepared.
    pub view: View,
    /// The request's sequence number.
    pub sequence: SequenceNumber,
    /// The request's digest.
    pub digest: Digest,
    /// The PRE-PREPARE and 2f PREPAREs that prove the claim. `None` with MACs, which prove nothing
    /// to third parties.
    pub proof: Option<PreparedCertificate>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreparedCertificate {
    /// The PRE-PREPARE, without the request.
    pub pre_prepare: Signed<Vote>,
    /// Matching PREPAREs of different backups.
    pub prepares: Vec<Signed<Vote>>,
}

/// A VIEW-CHANGE message: the signing replica's request to move to a new view, with the requests
/// that it has prepared.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// The view that the sender wants to move to.
    pub view: View,
    /// The sequence number of the sender's last stable checkpoint.
    pub stable: SequenceNumber,
    /// The 2f+1 CHECKPOINT messages that prove the sender's last stable checkpoint.
    pub proof: Vec<Signed<Checkpoint>>,
    /// The requests that prepared at the sender after its last stable checkpoint (the paper's set
    /// P).
    pub prepared: Vec<Arc<PreparedClaim>>,
    /// With MACs only: the requests that pre-prepared at the sender after its last stable
    /// checkpoint, each with its latest view (the paper's set Q).
    pub pre_prepared: Vec<Arc<PreparedClaim>>,
    /// With MACs only: the checkpoints that the sender holds.
    pub checkpoints: Vec<Checkpoint>,
}

/// A NEW-VIEW message, with which the new primary starts its view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    /// The view being started.
    pub view: View,
    /// The VIEW-CHANGE messages that justify the new view (the paper's set V).
    pub view_changes: Vec<Arc<Signed<ViewChange>>>,
    /// A PRE-PREPARE for each sequence number between the last stable checkpoint and the highest
    /// prepared request (the paper's set O).
    pub pre_prepares: Vec<Signed<Vote>>,
}

/// A replica's report of its progress, from which the other replicas infer what to retransmit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ReplicaStatus {
    /// The sender's view.
    pub view: View,
    /// The sender's last stable checkpoint.
    pub stable: SequenceNumber,
    /// The last sequence number that the sender executed.
    pub executed: SequenceNumber,
}

/// Data that a replica is missing and can verify by its digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FetchTarget {
    /// A request of which the replica has only the digest.
    Request(Digest),
    /// The service state at this sequence number.
    State(SequenceNumber),
}

/// A PBFT message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// REQUEST, from the client or relayed by a backup.
    Request(SignedRequest),
    /// PRE-PREPARE: the primary proposes a sequence number for a request. The request is attached
    /// outside the signed part.
    PrePrepare(Signed<Vote>, Option<SignedRequest>),
    /// PREPARE or COMMIT: a replica's vote for a request at a sequence number.
    Vote(Signed<Vote>),
    /// REPLY: a replica sends a request's result to the client.
    Reply(Signed<Reply>),
    /// CHECKPOINT: a replica announces the digest of its state.
    Checkpoint(Signed<Checkpoint>),
    /// VIEW-CHANGE: a replica asks to replace the primary.
    ViewChange(Arc<Signed<ViewChange>>),
    /// NEW-VIEW: the new primary starts its view.
    NewView(Arc<Signed<NewView>>),
    /// The sender's status, which triggers retransmissions.
    Status(Signed<ReplicaStatus>),
    /// Asks for a missing request or state.
    Fetch(Signed<FetchTarget>),
    /// Reply to `Fetch`: the body of a request.
    Body(SignedRequest),
    /// Reply to `Fetch`: the service state at this sequence number. The receiver verifies its
    /// digest.
    State(SequenceNumber, Arc<ServiceState>),
}

/// A timer of a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A backup waited too long for a request to be executed.
    Request,
    /// A view change took too long.
    ViewChange,
    /// The replica is still missing messages, and multicasts its status.
    Status,
    /// A client waited too long for replies.
    Retry,
    /// A deliberately slow Byzantine primary sends its delayed proposal.
    DelayedProposal,
}

/// An operation that the user asks a client to request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Input(pub KeyValueOperation);

/// An event that a PBFT replica or client reports for display or property checking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    /// An event that the property monitors observe.
    Event(ReplicationEvent),
    /// A request prepared: (view, sequence number, digest).
    Prepared(View, SequenceNumber, Digest),
    /// The request at this sequence number was executed tentatively.
    Tentative(SequenceNumber),
    /// The tentative execution at this sequence number was rolled back.
    RolledBack(SequenceNumber),
    /// The replica started a view change to this view.
    StartedViewChange(View),
    /// The replica entered this view.
    EnteredView(View),
    /// This checkpoint became stable, and the log up to it was discarded.
    CheckpointStable(SequenceNumber),
}

impl Output {
    /// Returns the event, if the property monitors observe this output.
    pub fn event(&self) -> Option<ReplicationEvent> {
        if let Self::Event(event) = self { Some(*event) } else { None }
    }
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message is not for the replica's current view, which is given here.
    OtherView(View),
    /// The replica is in a view change, during which it ignores normal-case messages.
    ChangingView(View),
    /// The sequence number is outside the range that the replica accepts, given here as (low, high)
    /// water marks.
    OutsideWaterMarks(SequenceNumber, SequenceNumber),
    /// The sender's role does not allow this message. For example, only the primary sends
    /// PRE-PREPARE, and it sends no PREPARE.
    WrongRole,
    /// A different request was proposed for this view and sequence number.
    ConflictingProposal,
    /// The request or state does not match the signed digest.
    WrongDigest,
    /// The sender's message has already been counted.
    AlreadyCounted,
    /// The message has no new information.
    AlreadyKnown,
    /// The request is older than the last one executed for its client.
    StaleRequest,
    /// The message is incomplete, or its proof does not justify it.
    Invalid,
    /// The VIEW-CHANGEs do not yet determine the new view's initial requests.
    Undecided,
    /// The MAC authenticator is invalid for this replica.
    InvalidMac,
    /// The message is not meant for this kind of process.
    WrongRecipient,
    /// The replica does not have the requested data.
    NotAvailable,
    /// The reply does not match an outstanding request of the client.
    UnexpectedReply,
}
