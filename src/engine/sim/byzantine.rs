//! The state of Byzantine processes, and the forging of messages.

use super::envelope::Envelope;
use super::{MessageId, ProcessId};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// The number of messages that a Byzantine process records for replay.
const MAX_RECORDED_MESSAGES: usize = 200;

/// The extra state of a process that is or was Byzantine. Only a process without it is correct.
#[derive(Clone, Debug)]
pub struct ByzantineState<M> {
    /// The current behaviour, as an index into its protocol's list; `None` if it follows the
    /// protocol again.
    pub behaviour: Option<u8>,
    /// The last messages that the process sent or received since it became Byzantine.
    seen: VecDeque<Envelope<M>>,
}

impl<M: Clone> ByzantineState<M> {
    pub(super) fn new(behaviour: Option<u8>) -> Self {
        Self { behaviour, seen: VecDeque::new() }
    }

    /// Records a message that the Byzantine process sent or received, for later replay.
    pub(super) fn record_message(&mut self, id: MessageId, to: ProcessId, message: &M) {
        if self.seen.len() == MAX_RECORDED_MESSAGES {
            self.seen.pop_front();
        }
        self.seen.push_back(Envelope { id, to, message: message.clone(), forged: false });
    }

    /// Finds a recorded message by its ID.
    pub fn find_recorded_message(&self, id: MessageId) -> Option<&M> {
        self.seen.iter().rev().find(|e| e.id == id).map(|e| &e.message)
    }

    /// Returns the messages that the Byzantine process can replay, the oldest first.
    pub fn recorded_messages(&self) -> impl Iterator<Item = &Envelope<M>> {
        self.seen.iter()
    }
}

/// Compares behaviour and recorded messages, ignoring message IDs.
impl<M: PartialEq> PartialEq for ByzantineState<M> {
    fn eq(&self, other: &Self) -> bool {
        let mut pairs = self.seen.iter().zip(&other.seen);
        self.behaviour == other.behaviour
            && self.seen.len() == other.seen.len()
            && pairs.all(|(a, b)| a.to == b.to && a.message == b.message)
    }
}
impl<M: Eq> Eq for ByzantineState<M> {}

impl<M: Hash> Hash for ByzantineState<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.behaviour.hash(state);
        self.seen.iter().for_each(|e| (e.to, &e.message).hash(state));
    }
}

/// The reason why a field of a message cannot be forged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ForgeError {
    /// The message has no such field.
    NoSuchField,
    /// Another process signed the field.
    SignedBy(ProcessId),
    /// The field would take a request of this process, which makes none.
    NotClient(ProcessId),
    /// The sender has received no request of this client.
    NoRequest(ProcessId),
    /// The sender has received no request of this client but the one in the message.
    SameRequest(ProcessId),
}

/// A field of a message that a Byzantine sender may try to forge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MessageField {
    /// The field's name in scenario URLs.
    pub name: &'static str,
    /// The field's current value, if that is a number.
    pub value: Option<u32>,
    /// The process that signed the field, if that is not the sender. Then the field cannot be
    /// forged.
    pub signer: Option<ProcessId>,
}
