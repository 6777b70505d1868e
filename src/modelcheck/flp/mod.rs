//! The adversary of the FLP impossibility proof (Fischer, Lynch and Paterson 1985). It only delays
//! messages, yet prevents a decision.
//!
//! | file | contents |
//! |---|---|
//! | `graph`, `moves` | the graph of configurations that the user walks |
//! | `valency` | the valencies in that graph, from the model checker |
//! | `proof`, `play` | the strategy of the proof against any protocol, for the command |
//! | `livelock` | a periodic schedule without a decision, for the search |
//! | `valence` | the decision that a run reaches if one process is paused |
#![deny(clippy::float_arithmetic)]

mod coverage;
mod graph;
mod livelock;
mod moves;
#[cfg(feature = "cli")]
mod play;
mod proof;
mod valence;
mod valency;

pub use graph::GraphSearch;
pub(crate) use livelock::{LOOP_REPETITIONS, livelocks};
#[cfg(feature = "cli")]
pub use play::play_adversary;
pub use proof::{FlpAdversary, GameRecord, GameStatus, MoveCycle};
pub use valence::estimate_valence;

use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{Event, ObservedEffect, Observer, Time};

/// An observer that records the first decided value (or the first reply of a store) and numbers the
/// performed actions.
#[derive(Clone)]
struct DecisionObserver<P> {
    protocol: P,
    decided: Option<Value>,
    next_number: u32,
}

impl<P: ProtocolText> DecisionObserver<P> {
    fn new(protocol: &P, next_number: u32) -> Self {
        Self { protocol: protocol.clone(), decided: None, next_number }
    }
}

impl<P: ProtocolText> Observer<P::Process> for DecisionObserver<P> {
    fn event(&mut self, _: Time, _: &Event<P::Process>) {}

    fn effect(&mut self, what: ObservedEffect<'_, P::Process>) -> u32 {
        if let ObservedEffect::Output(_, output) = what {
            self.decided = self.decided.or(self.protocol.final_value(output));
        }
        self.next_number += 1;
        self.next_number - 1
    }
}
