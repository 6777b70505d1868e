//! The adversary of the FLP impossibility proof (Fischer, Lynch and Paterson 1985). It only delays
//! messages, yet prevents a decision.
//!
//! `valence` estimates a configuration's valence: it compares the value decided without further
//! faults with the values decided when one process is paused. While they differ, the configuration
//! is bivalent. `proof` plays the strategy of the proof against any protocol.
#![deny(clippy::float_arithmetic)]

mod foresee;
mod outlook;
mod proof;
#[cfg(feature = "cli")]
mod resist;

pub use foresee::foresee;
pub use outlook::{Future, Outlook, Silent, advice, go_on, silence};
pub use proof::{Ending, Game, Loop, Proof};
#[cfg(feature = "cli")]
pub use resist::resist;

use bivalent_engine::check::Value;
use bivalent_engine::run::Words;
use bivalent_engine::sim::{Event, Observer, Performed, Time};

/// An observer that records the first decided value (or the first reply of a store) and numbers the
/// performed actions.
#[derive(Clone)]
struct Watch<P> {
    protocol: P,
    decided: Option<Value>,
    next: u32,
}

impl<P: Words> Watch<P> {
    fn new(protocol: &P, next: u32) -> Self {
        Self { protocol: protocol.clone(), decided: None, next }
    }
}

impl<P: Words> Observer<P::Process> for Watch<P> {
    fn event(&mut self, _: Time, _: &Event<P::Process>) {}

    fn performed(&mut self, what: Performed<'_, P::Process>) -> u32 {
        if let Performed::Output(_, output) = what {
            self.decided = self.decided.or(self.protocol.settles(output));
        }
        self.next += 1;
        self.next - 1
    }
}
