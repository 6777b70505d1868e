//! The messages, timers, inputs and outputs of PBFT.

use super::digest::Digest;
use super::memory::State;
use bivalent_engine::check::{Deed, Operation, Sequence};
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
    pub operation: Operation,
    /// True for a read-only request, which is answered without being assigned a sequence number.
    pub read: bool,
    /// The replica designated to send the full result. If `None`, all do.
    pub full: Option<ProcessId>,
    /// With MACs: the replicas for which the authenticator is invalid. Empty for a correct client.
    pub unreadable: ProcessSet,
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
    pub place: Sequence,
    /// d: the digest D(m) of the request.
    pub digest: Digest,
}

/// The result in a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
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
    pub outcome: Outcome,
    /// True for a tentative execution or a read-only request. The result may not be committed.
    pub tentative: bool,
}

/// CHECKPOINT(n, d, i), where i is the signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// n: the last sequence number reflected in the state.
    pub place: Sequence,
    /// d: the digest of the state.
    pub digest: Digest,
}

/// A claim that a request prepared, or pre-prepared, at a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prepared {
    /// The view in which the request prepared.
    pub view: View,
    /// The request's sequence number.
    pub place: Sequence,
    /// The request's digest.
    pub digest: Digest,
    /// The PRE-PREPARE and 2f PREPAREs that prove the claim. `None` with MACs, which prove nothing
    /// to third parties.
    pub proof: Option<Certificate>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate {
    /// The PRE-PREPARE, without the request.
    pub proposal: Signed<Vote>,
    /// Matching PREPAREs of different backups.
    pub prepares: Vec<Signed<Vote>>,
}

/// VIEW-CHANGE(v, n, C, P, i), where i is the signer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// v: the requested view.
    pub view: View,
    /// n: the last stable checkpoint.
    pub stable: Sequence,
    /// C: 2f+1 CHECKPOINTs that prove it.
    pub proof: Vec<Signed<Checkpoint>>,
    /// P: the requests that prepared after n.
    pub prepared: Vec<Arc<Prepared>>,
    /// Q (MACs only, as in TOCS'02): the requests that pre-prepared after n, with the latest view
    /// for each digest.
    pub proposed: Vec<Arc<Prepared>>,
    /// The checkpoints that the sender holds (MACs only, as in TOCS'02).
    pub checkpoints: Vec<Checkpoint>,
}

/// NEW-VIEW(v, V, O), signed by the primary of v.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    /// v: the new view.
    pub view: View,
    /// V: the VIEW-CHANGEs that justify the new view.
    pub changes: Vec<Arc<Signed<ViewChange>>>,
    /// O: a PRE-PREPARE for each sequence number between the last stable checkpoint and the highest
    /// prepared request.
    pub order: Vec<Signed<Vote>>,
}

/// A replica's status, from which the others infer what to retransmit. It comes from TOCS'02: the
/// OSDI'99 library did not retransmit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The sender's view.
    pub view: View,
    /// The sender's last stable checkpoint.
    pub stable: Sequence,
    /// The last sequence number that the sender executed.
    pub executed: Sequence,
}

/// Data that a replica is missing and can verify by its digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lack {
    /// A request of which the replica has only the digest.
    Request(Digest),
    /// The service state at this sequence number.
    State(Sequence),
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
    Status(Signed<Progress>),
    /// Asks for a missing request or state.
    Fetch(Signed<Lack>),
    /// Reply to `Fetch`: the body of a request.
    Body(SignedRequest),
    /// Reply to `Fetch`: the service state at this sequence number. The receiver verifies its
    /// digest.
    State(Sequence, Arc<State>),
}

/// A timer of a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A backup waited too long for a request to be executed.
    Request,
    /// A view change took too long.
    Change,
    /// The replica is still missing messages, and multicasts its status.
    Status,
    /// A client waited too long for replies.
    Retry,
    /// A deliberately slow Byzantine primary sends its delayed proposal.
    Dawdle,
}

/// An operation that the user asks a client to request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Input(pub Operation);

/// An output of a replica or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    /// An event that the property monitors observe.
    Deed(Deed),
    /// A request prepared: (view, sequence number, digest).
    Prepared(View, Sequence, Digest),
    /// The request at this sequence number was executed tentatively.
    Tentative(Sequence),
    /// The tentative execution at this sequence number was rolled back.
    Undone(Sequence),
    /// The replica started a view change to this view.
    Suspects(View),
    /// The replica entered this view.
    Entered(View),
    /// This checkpoint became stable, and the log up to it was discarded.
    Stable(Sequence),
}

/// The reason why a message, timer or input was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The message is for a view other than this one.
    OtherView(View),
    /// The replica is in a view change, during which it ignores normal-case messages.
    Changing(View),
    /// The sequence number is not between these water marks.
    OutsideMarks(Sequence, Sequence),
    /// The sender's role does not allow this message. For example, only the primary sends
    /// PRE-PREPARE, and it sends no PREPARE.
    WrongRole,
    /// A different request was proposed for this view and sequence number.
    OtherProposal,
    /// The request or state does not match the signed digest.
    WrongDigest,
    /// The sender's message has already been counted.
    Counted,
    /// The message has no new information.
    Known,
    /// The request is older than the last one executed for its client.
    Old,
    /// The message is incomplete, or its proof does not justify it.
    Invalid,
    /// The VIEW-CHANGEs do not yet determine the new view's initial requests.
    Undecided,
    /// The MAC authenticator is invalid for this replica.
    Unreadable,
    /// The message is not meant for this kind of process.
    NotForMe,
    /// The replica does not have the requested data.
    HaveNot,
    /// The reply does not match an outstanding request of the client.
    NotAsked,
}
