//! The lies that a search tells: one part of one statement says something else.

use bivalent_engine::sim::{Editable, Effect, Process, ProcessId};
use std::collections::BTreeSet;

/// A number beyond every limit.
const FAR: u32 = 1000;

/// A forged statement.
#[derive(Clone, Debug, Hash)]
pub(super) struct Lie<M> {
    /// The original message.
    pub meant: M,
    /// The field that is forged.
    pub field: &'static str,
    pub value: u32,
    /// The receivers of the forged message.
    pub to: Vec<ProcessId>,
}

/// The messages that are sent in a step, with their receivers.
pub(super) fn statements<P: Process>(effects: &[Effect<P>]) -> Vec<(P::Message, Vec<ProcessId>)> {
    let mut all: Vec<(P::Message, Vec<ProcessId>)> = Vec::new();
    for effect in effects {
        if let Effect::Send { to, message, .. } = effect {
            match all.iter_mut().find(|(known, _)| known == message) {
                Some((_, told)) => told.push(*to),
                None => all.push((message.clone(), vec![*to])),
            }
        }
    }
    all
}

/// Other values for a part of a message: those around its own, and the extremes. Its own can mean something else
/// too, as a client's number means another request of that client.
pub(super) fn other_words(part: &Editable) -> Vec<(&'static str, u32)> {
    let near = part.value.map(|value| value.saturating_sub(1)..=value.saturating_add(1));
    let values: BTreeSet<u32> = near.into_iter().flatten().chain([0, 1, FAR]).collect();
    values.into_iter().filter(|_| part.sealed.is_none()).map(|value| (part.name, value)).collect()
}
