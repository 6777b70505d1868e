//! The moves of a run that a search has found, by what happens in them and not by names, which change when the run is
//! shortened.

use super::lies::Lie;
use super::requests::Request;
use bivalent_engine::sim::{Engine, MessageId, Process, ProcessId};
use std::rc::Rc;

/// A message on its link.
#[derive(Clone, PartialEq, Hash)]
pub(super) struct Letter<M> {
    pub from: ProcessId,
    pub to: ProcessId,
    pub message: M,
}

impl<M: Clone> Letter<M> {
    /// The messages in transit, those of each sender in the order in which it sent them.
    pub fn in_transit<P: Process<Message = M>>(engine: &Engine<P>) -> Vec<Self> {
        let all: Vec<_> = engine.configuration().buffer.iter().map(|(_, one)| one).collect();
        // Messages are ordered by their names, so that their types need no order of their own.
        let mut order: Vec<(MessageId, usize)> =
            all.iter().enumerate().map(|(place, one)| (one.id, place)).collect();
        order.sort_unstable();
        let ordered = order.into_iter().map(|(_, place)| all[place]);
        ordered
            .map(|it| Self { from: it.id.from, to: it.to, message: it.message.clone() })
            .collect()
    }
}

/// What one process does, or what is done to it.
#[derive(Clone)]
pub(super) struct Move<P: Process> {
    pub process: ProcessId,
    pub what: What<P>,
    /// The process crashed after so many effects of the move, and recovered.
    pub crashed_after: Option<u32>,
}

#[derive(Clone)]
pub(super) enum What<P: Process> {
    Receive {
        letter: Rc<Letter<P::Message>>,
        /// True if the message stays in transit as well: the network duplicated it.
        is_copy: bool,
    },
    Fire(P::Timer),
    Choose(u32),
    /// A crash with recovery.
    Reboot,
    /// A crash for good.
    Stop,
    Recover,
    Resume,
    /// It becomes Byzantine, with this behaviour of its protocol.
    Turn(u8),
    /// A person asks it for something.
    Ask(Request<P>),
    /// It forges messages that it has sent.
    Lie(Rc<Lie<P::Message>>),
}

impl<P: Process> Move<P> {
    pub fn new(process: ProcessId, what: What<P>) -> Self {
        Self { process, what, crashed_after: None }
    }
}
