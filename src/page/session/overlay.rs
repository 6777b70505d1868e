//! Drives the long computations of an overlay.
//!
//! The worker does nothing unless it is asked, so work that takes long is asked for piece by piece:
//! each piece as large as is done between two pictures, so that one sees how far it is, and can
//! break it off.

use super::{Handle, SHOWN};
use crate::platform::browser;
use crate::state::Action;
use bivalent_wire::Command;
use bivalent_wire::overlay::{OverlayAnswer, OverlayCommand};
use std::cell::Cell;

/// A piece of work is to take about this long, in milliseconds: long enough that drawing how far it
/// is takes little of the whole, short enough to give up at once.
const PIECE_MS: f64 = 48.0;

/// The least and the most of it that is asked for at once.
const BUDGETS: (f64, f64) = (1.0, 1_000_000.0);

/// What drives an overlay's long work.
pub struct Driver {
    /// How much is asked for at once.
    budget: Cell<f64>,
    /// When the piece under way was asked for.
    asked: Cell<Option<f64>>,
    /// Whether places or identifiers may be others than those last heard of.
    pub(super) is_outline_due: Cell<bool>,
}

impl Default for Driver {
    fn default() -> Self {
        Self { budget: Cell::new(64.0), asked: Cell::new(None), is_outline_due: Cell::new(true) }
    }
}

impl Driver {
    /// Learns from how long a piece took how large the next one may be.
    fn learn(&self) {
        if let Some(asked) = self.asked.take() {
            let took = (browser::now() - asked).max(1.0);
            // Never more than fourfold at once: the first pieces are too short to be measured.
            let factor = (PIECE_MS / took).clamp(0.25, 4.0);
            self.budget.set((self.budget.get() * factor).clamp(BUDGETS.0, BUDGETS.1));
        }
    }
}

impl Handle {
    /// Asks something of the overlay that is open.
    pub fn overlay(&self, command: OverlayCommand) {
        if command == OverlayCommand::Cancel {
            self.driver.is_outline_due.set(true);
        }
        self.ask(Command::Overlay(command));
    }

    /// Learns what the overlay answered, and goes on with work that is under way.
    pub fn hear_overlay(&self, answer: OverlayAnswer) {
        let (is_first, had_run) = {
            let state = self.state();
            (state.overlay().is_none(), state.view().is_some())
        };
        let is_under_way = match &answer {
            OverlayAnswer::View(view) => {
                self.write_later(view.link.clone());
                self.fetch_outline(is_first, view.work.is_some());
                view.work.is_some() || view.comparing
            }
            OverlayAnswer::Compared { work, .. } => work.is_some(),
            OverlayAnswer::Outline(_) | OverlayAnswer::Node(_) => false,
        };
        let moves = matches!(answer, OverlayAnswer::View(_) | OverlayAnswer::Compared { .. });
        self.dispatch(Action::Overlay(answer));
        if is_first {
            self.pause();
            if !had_run {
                browser::tell(SHOWN);
            }
        }
        if moves {
            self.driver.learn();
            if is_under_way {
                self.driver.asked.set(Some(browser::now()));
                self.overlay(OverlayCommand::Advance { budget: self.driver.budget.get() as u32 });
            }
        }
    }

    /// Asks for everybody's places, at the beginning and after each change of them.
    fn fetch_outline(&self, is_first: bool, is_under_way: bool) {
        if is_first || (self.driver.is_outline_due.get() && !is_under_way) {
            self.driver.is_outline_due.set(is_under_way);
            self.overlay(OverlayCommand::Outline);
        }
    }
}
