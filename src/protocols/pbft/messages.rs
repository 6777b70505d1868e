//! The messages, timers, inputs and outputs of PBFT.

use super::digest::Digest;
use super::state::ServiceState;
use bivalent_engine::check::{KeyValueOperation, ReplicationEvent, SequenceNumber};
use bivalent_engine::sim::{ProcessId, ProcessSet, Signed};
use std::sync::Arc;

/// A view number. Each view has one primary.
pub type View = u32;

/// REQUEST(o, t, c), where the client c is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// t: a client's requests have increasing timestamps.
    pub timestamp: u32,
    /// o: the operation.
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

/// The signed part of PRE-PREPARE(v, n, d), PREPARE(v, n, d, i) and COMMIT(v, n, d, i), where i is
/// the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub phase: Phase,
    /// v: the view.
    pub view: View,
    /// n: the sequence number.
    pub sequence: SequenceNumber,
    /// d: the digest D(m) of the request.
    pub digest: Digest,
}

/// The result in a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReplyResult {
    /// The result itself.
    Full(u32),
    /// Only its digest: another replica sends the result.
    Digest(Digest),
}

/// REPLY(v, t, c, i, r), where i is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// v: the current view, from which the client learns the primary.
    pub view: View,
    /// t: the timestamp of the request.
    pub timestamp: u32,
    /// c: the client.
    pub client: ProcessId,
    /// r: the result.
    pub outcome: ReplyResult,
    /// True for a tentative execution or a read-only request. The result may not be committed.
    pub tentative: bool,
}

/// CHECKPOINT(n, d, i), where i is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// n: the last sequence number reflected in the state.
    pub sequence: SequenceNumber,
    /// d: the digest of the state.
    pub digest: Digest,
}

/// A claim that a request prepared, or pre-prepared, at a replica.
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

/// VIEW-CHANGE(v, n, C, P, i), where i is the signer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// v: the requested view.
    pub view: View,
    /// n: the last stable checkpoint.
    pub stable: SequenceNumber,
    /// C: 2f+1 CHECKPOINTs that prove it.
    pub proof: Vec<Signed<Checkpoint>>,
    /// P: the requests that prepared after n.
    pub prepared: Vec<Arc<PreparedClaim>>,
    /// Q (MACs only, as in TOCS'02): the requests that pre-prepared after n, with the latest view
    /// for each digest.
    pub pre_prepared: Vec<Arc<PreparedClaim>>,
    /// The checkpoints that the sender holds (MACs only, as in TOCS'02).
    pub checkpoints: Vec<Checkpoint>,
}

/// NEW-VIEW(v, V, O), signed by the primary of v.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    /// v: the new view.
    pub view: View,
    /// V: the VIEW-CHANGEs that justify the new view.
    pub view_changes: Vec<Arc<Signed<ViewChange>>>,
    /// O: a PRE-PREPARE for each sequence number between the last stable checkpoint and the highest
    /// prepared request.
    pub pre_prepares: Vec<Signed<Vote>>,
}

/// A replica's status, from which the others infer what to retransmit. It comes from TOCS'02: the
/// OSDI'99 library did not retransmit.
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
    /// PRE-PREPARE, with the request outside the signed part.
    PrePrepare(Signed<Vote>, Option<SignedRequest>),
    /// PREPARE or COMMIT.
    Vote(Signed<Vote>),
    /// REPLY.
    Reply(Signed<Reply>),
    /// CHECKPOINT.
    Checkpoint(Signed<Checkpoint>),
    /// VIEW-CHANGE.
    ViewChange(Arc<Signed<ViewChange>>),
    /// NEW-VIEW.
    NewView(Arc<Signed<NewView>>),
    /// The sender's status, which triggers retransmissions.
    ProcessStatus(Signed<ReplicaStatus>),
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
    ProcessStatus,
    /// A client waited too long for replies.
    Retry,
    /// A deliberately slow Byzantine primary sends its delayed proposal.
    DelayedProposal,
}

/// An operation that the user asks a client to request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Input(pub KeyValueOperation);

/// An output of a replica or a client.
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

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message is for a view other than this one.
    OtherView(View),
    /// The replica is in a view change, during which it ignores normal-case messages.
    ChangingView(View),
    /// The sequence number is not between these water marks.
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
