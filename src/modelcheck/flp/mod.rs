//! FLP's adversary: it decides only which messages are late, and keeps a decision open all the same
//! (Fischer, Lynch and Paterson 1985).
//!
//! `outlook` says what a run comes to if nothing more goes wrong, and if one process falls silent: while those
//! differ, nothing is settled. `proof` plays as the proof of the theorem does, against any protocol.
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

/// Looks on until somebody decides, or has an answer from a store, and numbers what is done.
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
