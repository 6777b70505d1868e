//! The adversary of the FLP impossibility proof (Fischer, Lynch and Paterson 1985). It only delays
//! messages, yet prevents a decision.
//!
//! `valence` estimates a configuration's valence: it compares the value decided without further
//! faults with the values decided when one process is paused. While they differ, the configuration
//! is bivalent. `proof` plays the strategy of the proof against any protocol.
#![deny(clippy::float_arithmetic)]

mod foresee;
mod proof;
#[cfg(feature = "cli")]
mod resist;
mod valence;

pub use foresee::estimate_valence;
pub use proof::{FlpAdversary, GameRecord, GameStatus, MoveCycle};
#[cfg(feature = "cli")]
pub use resist::play_adversary;
pub use valence::{
    PredictedDecision, SilentProcess, Valence, actions_to_pause_only, run_to_critical_step,
    suggest_silent_process,
};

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
