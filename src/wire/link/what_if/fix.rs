//! The search's result for a fix: a what-if that changes a setting of a program.
//!
//! ```text
//! check = result "." digest *( "." count "-" number )  ; bounded.5f3c09aa.losses-255.rev-1
//! ```

use crate::words::Phrase;
use crate::{VerdictStatus, phrase};
use serde::{Deserialize, Serialize};
use std::fmt;

pub const CHECKED_EARLIER: Phrase =
    phrase!("Checked when this figure was made.", "以上是生成插图时的检测结果。");
pub const SEARCH_AGAIN: Phrase = phrase!("Search again", "重新搜索");

/// What the replay of the failing order, and then the search, found for a fix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FixResult {
    FailsInSameOrder,
    /// The run that the author has written for the fix fails, and its order is not the original's.
    FailsInWrittenOrder,
    FailsInOtherOrder,
    /// No run reaches the goal of a reachability property.
    MissesGoal,
    /// An exhaustive search covered every run that the program's assumptions allow.
    HoldsInAllRuns,
    HoldsWithinBounds,
    /// No run violates a property, but a task can wait forever: for a lock, or in a call at a line
    /// where it cannot in the original.
    Deadlocks,
    /// No run violates a property, but one misses a goal after a fault that is not declared.
    Stuck,
    /// No run that keeps to the program's assumptions fails, but the replayed run, which breaks
    /// them, does.
    FailsBeyondAssumptions,
    /// No run violates a property, but none reaches the assertion that fails in the original, or
    /// the program has only assertions and no run reaches any.
    SkipsAssertion,
    /// No run violates a property, but none changes a variable that the failed property reads. The
    /// original changes one before it fails.
    Idle,
    #[default]
    NotProved,
}

impl FixResult {
    /// The results, with their names in links.
    const NAMES: [(Self, &str); 12] = [
        (Self::FailsInSameOrder, "replayed"),
        (Self::FailsInWrittenOrder, "written"),
        (Self::FailsInOtherOrder, "refuted"),
        (Self::MissesGoal, "unreached"),
        (Self::HoldsInAllRuns, "proved"),
        (Self::HoldsWithinBounds, "bounded"),
        (Self::Deadlocks, "deadlocks"),
        (Self::Stuck, "stuck"),
        (Self::FailsBeyondAssumptions, "beyond"),
        (Self::SkipsAssertion, "vacuous"),
        (Self::Idle, "idle"),
        (Self::NotProved, "unproved"),
    ];

    fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(result, _)| *result == self).map_or("", |(_, name)| name)
    }

    /// Returns the verdict whose mark stands for the result.
    pub fn status(self) -> VerdictStatus {
        match self {
            Self::FailsInSameOrder
            | Self::FailsInWrittenOrder
            | Self::FailsInOtherOrder
            | Self::MissesGoal => VerdictStatus::Violated,
            Self::HoldsInAllRuns | Self::HoldsWithinBounds => VerdictStatus::Holds,
            Self::Deadlocks
            | Self::Stuck
            | Self::FailsBeyondAssumptions
            | Self::SkipsAssertion
            | Self::Idle
            | Self::NotProved => VerdictStatus::Unknown,
        }
    }

    pub fn fails(self) -> bool {
        self.status() == VerdictStatus::Violated
    }

    /// True if the run of the fix violates a property, or misses a goal.
    pub fn shows_failure(self) -> bool {
        self.fails() && self != Self::MissesGoal
    }

    /// True if the figure plays a run that the search has found, instead of the original's order.
    pub fn has_found_run(self) -> bool {
        matches!(self, Self::FailsInOtherOrder | Self::Deadlocks | Self::Stuck)
    }

    pub fn is_proved(self) -> bool {
        self.status() == VerdictStatus::Holds
    }
}

/// A result with its bounds, as a link stores it. `Display` writes what [`Self::parse`] reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FixCheck {
    pub result: FixResult,
    /// The digest of the program, its settings and the run. The result says nothing about others.
    pub digest: u32,
    /// The [`Self::REVISION`] of the version that has searched.
    pub revision: u32,
    /// The maximum number of each fault in a run, or [`Self::UNBOUNDED`].
    pub losses: u32,
    pub crashes: u32,
    pub timeouts: u32,
    pub duplicates: u32,
    pub byzantine: u32,
    /// The number of random searches, if they are all that the result rests on.
    pub random_searches: u32,
    /// The number of steps at the end of a counterexample that can repeat forever.
    pub loop_steps: u32,
    /// The handlers that the search never reached, with one bit for each of the program's first 32.
    pub unreached_handlers: u32,
    /// The line of the program at which a task can wait for a lock forever, or 0.
    pub deadlock_line: u32,
    /// The number of a property that is not proved, counted from 1, or 0.
    pub open_property: u32,
    /// The line of the first assertion that no run has reached, or 0.
    pub assertion_line: u32,
    /// The line at which the handler of a call can wait forever, or 0.
    pub call_line: u32,
    /// The line of the first warning that the search's runs have met, or 0.
    pub warning_line: u32,
    /// The [kind](crate::RunWarning::kind) of that warning.
    pub warning_kind: u32,
}

impl FixCheck {
    pub const UNBOUNDED: u32 = 255;

    /// The revision of the rules that results depend on. Increase it whenever a change to the
    /// interpreter or to the search can change the result for some program.
    pub const REVISION: u32 = 9;

    /// True if this version would get the same result.
    pub fn is_current(self) -> bool {
        self.revision == Self::REVISION
    }

    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('.');
        let name = parts.next()?;
        let (result, _) = FixResult::NAMES.into_iter().find(|(_, known)| *known == name)?;
        let digest = u32::from_str_radix(parts.next()?, 16).ok()?;
        let mut check = Self { result, digest, ..Self::default() };
        for part in parts {
            let (name, number) = part.split_once('-')?;
            let (_, count) = check.counts().into_iter().find(|(known, _)| *known == name)?;
            *count = number.parse().ok()?;
        }
        Some(check)
    }

    /// Returns each number with its name in links.
    fn counts(&mut self) -> [(&'static str, &mut u32); 15] {
        [
            ("losses", &mut self.losses),
            ("crashes", &mut self.crashes),
            ("timeouts", &mut self.timeouts),
            ("duplicates", &mut self.duplicates),
            ("byzantine", &mut self.byzantine),
            ("random", &mut self.random_searches),
            ("loop", &mut self.loop_steps),
            ("handlers", &mut self.unreached_handlers),
            ("line", &mut self.deadlock_line),
            ("property", &mut self.open_property),
            ("assertion", &mut self.assertion_line),
            ("call", &mut self.call_line),
            ("warned", &mut self.warning_line),
            ("warning", &mut self.warning_kind),
            ("rev", &mut self.revision),
        ]
    }
}

impl fmt::Display for FixCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:08x}", self.result.name(), self.digest)?;
        let mut copy = *self;
        let mut counts = copy.counts().into_iter().filter(|(_, count)| **count > 0);
        counts.try_for_each(|(name, count)| write!(f, ".{name}-{count}"))
    }
}

/// The result for a fix, in one language.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JudgedFix {
    /// `holds` only after an exhaustive search.
    pub status: VerdictStatus,
    /// The answer: `It still fails.`
    pub headline: String,
    /// The evidence, in one sentence. May be empty.
    pub text: String,
    /// The bounds and assumptions of a search that found no failure; otherwise empty.
    pub bounds: String,
    /// The sentence of a tick, as its claim and its assumptions: `No run breaks it` and `with …, if …`.
    #[serde(default)]
    pub tick: Option<(String, String)>,
    /// The sentence that names the handlers that the proof of a tick never reached. May be empty.
    #[serde(default)]
    pub unreached: String,
    /// The sentence that says that a warning may affect the result. May be empty.
    #[serde(default)]
    pub difference: String,
    /// The sentence that names the property which a failing fix breaks. May be empty.
    #[serde(default)]
    pub broken: String,
    /// True if the original run fails.
    pub has_failure: bool,
    /// The link of the fixed program at step 0, from which a reader can search again.
    pub start: String,
}
