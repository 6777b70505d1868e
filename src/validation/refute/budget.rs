//! The limit on the work of checking one run.

use super::CheckAborted;
use std::cell::Cell;

/// The number of simulated steps that checking a run may take, and likewise shrinking it. It covers
/// all continuations of one pending property, so that an unreachable one is still reported.
const MAX_STEPS: u64 = 4_000_000;

/// A number of steps that are left, and a callback that returns true if checking should stop.
pub struct Budget<'a> {
    left: Cell<u64>,
    stop: &'a (dyn Fn() -> bool + Sync),
}

impl<'a> Budget<'a> {
    pub fn new(stop: &'a (dyn Fn() -> bool + Sync)) -> Self {
        Self::with_steps(MAX_STEPS, stop)
    }

    pub fn with_steps(steps: u64, stop: &'a (dyn Fn() -> bool + Sync)) -> Self {
        Self { left: Cell::new(steps), stop }
    }

    /// Accounts for up to `steps` steps that are about to be simulated, and polls the callback.
    pub fn spend(&self, steps: u32) -> Result<(), CheckAborted> {
        let left = self.left.get().checked_sub(steps.into());
        self.left.set(left.unwrap_or(0));
        left.ok_or(CheckAborted::OverBudget)?;
        if (self.stop)() { Err(CheckAborted::Stopped) } else { Ok(()) }
    }
}
