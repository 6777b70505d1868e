//! The puzzles of the home page, which lead from naive consensus to Paxos.

use bivalent_wire::words::Phrase;
use bivalent_wire::{ActionKind, OutcomeKind, RunView};

pub const RUNGS: &[Rung] = include!(concat!(env!("OUT_DIR"), "/ladder.rs"));

/// One puzzle. `ladder.toml` describes the fields.
pub struct Rung {
    pub label: Phrase,
    pub link: &'static str,
    pub goal: &'static [OutcomeKind],
    pub needs_one_crash: bool,
    pub solutions: &'static [&'static str],
    pub open: RungText,
    pub solved: Option<RungText>,
    pub next: Phrase,
}

pub struct RungText {
    pub title: Phrase,
    pub accent: Phrase,
    pub text: Phrase,
}

impl Rung {
    /// True if the run has reached an outcome that solves the puzzle.
    pub fn is_solved_by(&self, view: &RunView) -> bool {
        let is_one_crash =
            matches!(&view.screen.acted[..], [only] if only.kind == ActionKind::Crash);
        let outcome = super::outcome::reached_outcome(view);
        outcome.is_some_and(|outcome| self.goal.contains(&outcome.kind))
            && (is_one_crash || !self.needs_one_crash)
    }
}
