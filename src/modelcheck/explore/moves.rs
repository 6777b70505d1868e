//! The moves of a trace. They are identified by content, because message and timer ids change when
//! the trace is shrunk.

use super::forgery::Forgery;
use super::requests::Request;
use bivalent_engine::sim::{Engine, MessageId, Process, ProcessId};
use std::rc::Rc;

/// A message with its sender and receiver.
#[derive(Clone, PartialEq, Hash)]
pub struct LinkMessage<M> {
    pub from: ProcessId,
    pub to: ProcessId,
    pub message: M,
}

impl<M: Clone> LinkMessage<M> {
    /// Returns the messages in transit, each sender's in the order in which it sent them.
    pub fn in_transit<P: Process<Message = M>>(engine: &Engine<P>) -> Vec<Self> {
        Self::in_transit_with_keys(engine).into_iter().map(|(_, message)| message).collect()
    }

    /// Like [`Self::in_transit`], with each message's key in the message buffer.
    pub fn in_transit_with_keys<P: Process<Message = M>>(engine: &Engine<P>) -> Vec<(u32, Self)> {
        let all: Vec<_> = engine.configuration().buffer.iter().collect();
        // Sort by message id, so that message types need not implement `Ord`.
        let mut order: Vec<(MessageId, usize)> =
            all.iter().enumerate().map(|(index, (_, one))| (one.id, index)).collect();
        order.sort_unstable();
        let ordered = order.into_iter().map(|(_, index)| all[index]);
        ordered
            .map(|(key, it)| {
                (key, Self { from: it.id.from, to: it.to, message: it.message.clone() })
            })
            .collect()
    }
}

/// One transition of a trace: a step of a process, or a fault that affects it.
#[derive(Clone)]
pub struct Move<P: Process> {
    pub process: ProcessId,
    pub kind: MoveKind<P>,
    /// `Some(n)` if the process crashed in the middle of this move, after `n` of its effects (such
    /// as sends). Its recovery is a move of its own.
    pub crashed_after: Option<u32>,
}

#[derive(Clone)]
pub enum MoveKind<P: Process> {
    Receive {
        envelope: Rc<LinkMessage<P::Message>>,
        /// True if the network duplicated the message, so that a copy stays in transit.
        is_duplicate: bool,
    },
    Fire(P::Timer),
    Choose(u32),
    /// A crash followed by recovery.
    Reboot,
    Recover,
    Resume,
    /// The process becomes Byzantine. The number is an index into the protocol's list of Byzantine
    /// behaviours.
    BecomeByzantine(u8),
    ClientRequest(Request<P>),
    /// A Byzantine process alters messages that it has sent and that are still in transit.
    Forge(Rc<Forgery<P::Message>>),
}

impl<P: Process> Move<P> {
    pub fn new(process: ProcessId, move_kind: MoveKind<P>) -> Self {
        Self { process, kind: move_kind, crashed_after: None }
    }
}
