//! Reasons why an injected fault or other user action is not possible.

use super::FailureModel;
use super::{MessageId, ProcessId, TimerId};

/// The reason why an injected fault or other user action is not possible at the current step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum InterventionRefusal {
    /// The process does not exist.
    #[error("there is no process {process}; the processes are p0 to p{}", .processes.saturating_sub(1))]
    NoSuchProcess {
        /// The requested process.
        process: ProcessId,
        /// The number of processes.
        processes: u32,
    },
    /// The message is not in flight.
    #[error("the message is not in flight")]
    NoSuchMessage(MessageId),
    /// The timer is not pending.
    #[error("the timer is not pending")]
    NoSuchTimer(TimerId),
    /// The process is down.
    #[error("{0} is down")]
    Down(ProcessId),
    /// The process is not down, so that it cannot recover.
    #[error("{0} is not down")]
    NotDown(ProcessId),
    /// A crash-stop process does not recover.
    #[error("{0} crashed permanently: under crash-stop a process does not restart")]
    PermanentlyDown(ProcessId),
    /// The process is paused already.
    #[error("{0} is paused")]
    Paused(ProcessId),
    /// The process is not paused.
    #[error("{0} is not paused")]
    NotPaused(ProcessId),
    /// The message is already held back from delivery.
    #[error("the message is already held")]
    Held(MessageId),
    /// The message is not held back from delivery.
    #[error("the message is not held")]
    NotHeld(MessageId),
    /// The network link is already cut.
    #[error("the link from {0} to {1} is already cut")]
    AlreadyCut(ProcessId, ProcessId),
    /// The network link is not cut.
    #[error("the link from {0} to {1} is not cut")]
    NotCut(ProcessId, ProcessId),
    /// A process cannot be disconnected from itself.
    #[error("{0} cannot be partitioned from itself")]
    SelfLink(ProcessId),
    /// The message has the maximum number of duplicates.
    #[error("a message may have at most {max} copies", max = u16::MAX)]
    TooManyCopies(MessageId),
    /// The protocol or this process does not support the Byzantine behaviour. Holds the supported
    /// ones.
    #[error("{0} has no such Byzantine behaviour; there are: {known}, honest", known = .1.join(", "))]
    NoSuchBehaviour(ProcessId, &'static [&'static str]),
    /// The process is correct: only a Byzantine sender's messages can be forged.
    #[error("{0} follows the protocol: only a Byzantine process's messages can be forged")]
    NotByzantine(ProcessId),
    /// The message has no such field.
    #[error("the message has no such field")]
    NoSuchField(MessageId),
    /// The field is signed by another process.
    #[error("{signer} signed this part: it can be copied and withheld, never forged")]
    Unforgeable {
        id: MessageId,
        /// The signer of the field.
        signer: ProcessId,
    },
    /// The forged field would get a request of a process that makes none.
    #[error("{0} is not a client")]
    NotClient(ProcessId),
    /// The forged field would get a request that the sender does not have.
    #[error("no request of {client} has reached {sender} yet, and only {client} can sign one")]
    NoRequest { sender: ProcessId, client: ProcessId },
    /// The forged field would get the request that it already has.
    #[error("the message already has the only request of {client} that has reached {sender}")]
    SameRequest { sender: ProcessId, client: ProcessId },
    /// The text of a `send` denotes no message of the protocol.
    #[error("the protocol has no message of this kind with these arguments")]
    InvalidMessage,
    /// No Byzantine process has recorded the message, so none can replay it.
    #[error("no Byzantine process has recorded the message")]
    NotRemembered(MessageId),
    /// On a FIFO link, the second message has to arrive before the first.
    #[error("an earlier message has to arrive first: links are FIFO here")]
    FifoViolation(MessageId, MessageId),
    /// A number out of range.
    #[error("{field} must be between {low} and {high}")]
    OutOfRange {
        /// The name of the parameter.
        field: &'static str,
        low: i64,
        high: i64,
    },
    /// The process has no random choice to make.
    #[error("{0} has no random choice to make now")]
    NothingToChoose(ProcessId),
    /// The process's failure model does not allow this fault.
    #[error("{0} cannot fail in this way. Its failure model is {model}", model = .1.title().en)]
    OutsideFailureModel(ProcessId, FailureModel),
    /// The failure model can be set only before the first failure.
    #[error("{0} has already failed: its failure model must be set before that")]
    HasFailed(ProcessId),
    /// The run replays a trace.
    #[error("a trace has only the events in its text: edit the text")]
    Recorded,
    // New variants come last: their indexes are part of digests.
}
