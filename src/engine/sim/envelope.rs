//! A message with the metadata that the simulator keeps for it.

use super::{MessageId, ProcessId};

/// A message in transit. Its ID is simulator metadata and is ignored when configurations are
/// compared.
#[derive(Clone, Debug)]
pub struct Envelope<M> {
    pub id: MessageId,
    pub to: ProcessId,
    pub message: M,
    /// True if a Byzantine process forged the message or sent it outside the protocol. Processes
    /// cannot observe this, so comparisons ignore it.
    pub forged: bool,
}

impl<M> Envelope<M> {
    pub fn as_ref(&self) -> Envelope<&M> {
        let Self { id, to, ref message, forged } = *self;
        Envelope { id, to, message, forged }
    }
}
