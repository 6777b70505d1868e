//! Runs searches from the current step of an open run, and describes their results.

mod explore;
#[cfg(feature = "cli")]
mod headless;
mod liveness;
mod sample;
mod scope;
mod widen;

pub use explore::Exploration;

use bivalent_session::Session;
use bivalent_wire::Assumed;

/// The starting point of searches: an open run and the assumptions that restrict them.
#[derive(Clone, Copy)]
pub struct Driver<'a> {
    run: &'a Session,
    assumed: Assumed,
}

impl<'a> Driver<'a> {
    pub fn new(run: &'a Session, assumed: Assumed) -> Self {
        Self { run, assumed }
    }
}
