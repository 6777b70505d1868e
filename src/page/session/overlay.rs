//! Drives the long computations of an overlay network, such as a Chord ring.
//!
//! The worker computes only on request, so long work is requested in short batches. The user sees
//! the progress and can cancel.

use super::{SHOWN_EVENT, SessionHandle};
use crate::platform::{listeners, timers};
use crate::state::PageAction;
use bivalent_wire::Command;
use bivalent_wire::overlays::overlay::{OverlayAnswer, OverlayCommand};
use std::cell::Cell;

/// The target duration of a batch of overlay network computation, in milliseconds: much longer than
/// rendering the progress, yet short enough to cancel promptly.
const BATCH_MS: f64 = 48.0;

/// The minimum and maximum amount of work requested from the worker in one batch.
const BUDGET_RANGE: (f64, f64) = (1.0, 1_000_000.0);

/// Splits an overlay network's long computations into batches that take about `BATCH_MS` each.
pub struct OverlayBatchSizer {
    /// The amount of work to request in the next batch.
    budget: Cell<f64>,
    /// The time that even the smallest batch takes, in milliseconds. On a slow device it can exceed
    /// `BATCH_MS`, and batches would otherwise stay at their minimum.
    overhead: Cell<f64>,
    /// The time at which the unanswered batch was requested, in milliseconds.
    requested_at: Cell<Option<f64>>,
    /// True if node positions or identifiers may have changed since they were fetched.
    pub(super) is_outline_stale: Cell<bool>,
}

impl Default for OverlayBatchSizer {
    fn default() -> Self {
        Self {
            budget: Cell::new(64.0),
            overhead: Cell::new(0.0),
            requested_at: Cell::new(None),
            is_outline_stale: Cell::new(true),
        }
    }
}

impl OverlayBatchSizer {
    /// Scales the amount of work after a batch that took `took` milliseconds, so that the work of the
    /// next one takes about `BATCH_MS`.
    fn adapt_budget(&self, took: f64) {
        let (budget, took) = (self.budget.get(), took.max(1.0));
        let overhead = if budget <= BUDGET_RANGE.0 { took } else { self.overhead.get().min(took) };
        self.overhead.set(overhead);
        // Limit the factor, because the first batches are too short to measure.
        let factor = ((BATCH_MS + overhead) / took).clamp(0.25, 4.0);
        self.budget.set((budget * factor).clamp(BUDGET_RANGE.0, BUDGET_RANGE.1));
    }
}

impl SessionHandle {
    /// Sends a command to the open overlay network.
    pub fn send_overlay_command(&self, command: OverlayCommand) {
        if command == OverlayCommand::Cancel {
            self.driver.is_outline_stale.set(true);
        }
        self.send_request(Command::Overlay(command));
    }

    /// Applies the worker's response about the overlay network, and requests the next batch if work
    /// remains.
    pub fn handle_overlay_response(&self, answer: OverlayAnswer) {
        let is_first = self.state().overlay_network().is_none();
        let had_run = self.state().run_view().is_some();
        let is_under_way = match &answer {
            OverlayAnswer::View(view) => {
                self.schedule_url_update(view.link.clone());
                self.fetch_outline(is_first, view.work.is_some());
                view.work.is_some() || view.comparing
            }
            OverlayAnswer::Compared { work, .. } => work.is_some(),
            OverlayAnswer::Outline(_) | OverlayAnswer::Node(_) => false,
        };
        let moves = matches!(answer, OverlayAnswer::View(_) | OverlayAnswer::Compared { .. });
        self.dispatch(PageAction::Overlay(answer));
        if is_first {
            self.pause();
            if !had_run {
                listeners::dispatch_window_event(SHOWN_EVENT);
            }
        }
        if moves {
            if let Some(asked) = self.driver.requested_at.take() {
                self.driver.adapt_budget(timers::now_ms() - asked);
            }
            if is_under_way {
                self.driver.requested_at.set(Some(timers::now_ms()));
                let budget = self.driver.budget.get() as u32;
                self.send_overlay_command(OverlayCommand::Advance { budget });
            }
        }
    }

    /// Requests the nodes' positions, initially and whenever they may have changed.
    fn fetch_outline(&self, is_first: bool, is_under_way: bool) {
        if is_first || (self.driver.is_outline_stale.get() && !is_under_way) {
            self.driver.is_outline_stale.set(is_under_way);
            self.send_overlay_command(OverlayCommand::Outline);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_settle_at_their_duration_whatever_the_overhead() {
        const MS_PER_UNIT: f64 = 0.01;
        for overhead in [0.0, 3.0 * BATCH_MS] {
            let sizer = OverlayBatchSizer::default();
            (0..80).for_each(|_| sizer.adapt_budget(overhead + MS_PER_UNIT * sizer.budget.get()));
            let work = MS_PER_UNIT * sizer.budget.get();
            assert!((work - BATCH_MS).abs() < 1.0, "{work} ms of work after {overhead} ms");
        }
    }
}
