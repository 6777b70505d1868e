//! The constants that `build.rs` generates from the content files, in one module per protocol.
//!
//! Each is a separate static, so that a program contains only those that it uses.

use super::challenge::{ChallengeSpec, Ring};
use super::screen::{ButtonSpec, Moment, Promise, ScreenSpec};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Caption, RunSpec, Scenario, ScenarioSpec};
use bivalent_wire::words::Phrase;
use bivalent_wire::{ActionKind, FaultBudget, Gesture, TaskRestrictions};

include!(concat!(env!("OUT_DIR"), "/content.rs"));

/// An algorithm's `catalog.toml`, `exercises.toml` and `rules.toml`.
pub struct AlgorithmContent {
    /// The path of the folder that contains them.
    pub folder: &'static str,
    pub listing: Listing,
    pub exercises: &'static [Exercise],
    pub rules: RulesSpec,
}

/// An algorithm's rules in both languages. `bivalent_content::rules` describes the fields.
pub struct RulesSpec {
    pub rules: &'static [RuleSpec],
    pub switches: &'static [SwitchSpec],
    pub variants: &'static [&'static str],
    pub omits: Option<Phrase>,
    pub code: &'static str,
}

pub struct RuleSpec {
    pub key: &'static str,
    pub role: Phrase,
    pub name: Phrase,
    pub text: Phrase,
    pub source: Option<Phrase>,
}

/// A switch that is a setting, and not an injected bug.
pub struct SwitchSpec {
    pub name: &'static str,
    pub title: Phrase,
    pub zero: Option<&'static str>,
    pub quorums: Option<[&'static str; 2]>,
}

impl SwitchSpec {
    /// True if the clause is off in a scenario.
    pub fn is_off(&self, scenario: &Scenario) -> bool {
        let number = |name| scenario.settings.number(name);
        let Some(quorums) = self.quorums else { return self.zero.and_then(number) == Some(0) };

        let n = scenario.processes;
        let [first, second] = quorums.map(|name| match number(name) {
            None | Some(0) => n / 2 + 1,
            Some(size) => size,
        });
        first + second <= n
    }

    /// Returns the parameters and values that switch the clause off among `n` processes.
    pub fn off_settings(&self, n: u32) -> impl Iterator<Item = (&'static str, u32)> {
        let quorums = self.quorums.into_iter().flatten().map(move |name| (name, n / 2));
        quorums.chain(self.zero.map(|name| (name, 0)))
    }
}

/// An algorithm's entry in the catalog.
pub struct Listing {
    pub group: &'static str,
    /// Algorithms with lower positions come first in their group.
    pub position: u32,
    /// Replaces a title that does not say what people look for.
    pub title: Option<Phrase>,
    /// Other names that an address may use.
    pub aliases: &'static [&'static str],
    /// Lessons, most relevant first.
    pub lessons: &'static [&'static str],
}

/// An exercise in both languages.
#[derive(Clone, Copy)]
pub struct Exercise {
    /// The identifier used in URLs.
    pub name: &'static str,
    /// The name of its group in the list of exercises.
    pub group: &'static str,
    /// Exercises with lower positions come first in their group.
    pub position: u32,
    pub minutes: u32,
    pub title: Phrase,
    pub text: Phrase,
    /// The starting link. For a programming exercise, the name of the built-in starter program.
    pub start: &'static str,
    pub kind: ExerciseKind,
}

#[derive(Clone, Copy)]
pub enum ExerciseKind {
    /// A multiple-choice or free-text question whose answer the run demonstrates.
    Quiz {
        answers: &'static [QuizAnswer],
        is_typed: bool,
        until: Option<u32>,
        interventions: Option<&'static str>,
        /// A condition that holds once the run has continued.
        expected: &'static str,
    },
    Task {
        condition: &'static str,
        allowed: TaskRestrictions,
        hint: Phrase,
        solution: &'static str,
    },
    /// A programming exercise. `solution` names a built-in program.
    Program {
        condition: &'static str,
        faults: FaultBudget,
        worlds: &'static str,
        hint: Phrase,
        solution: &'static str,
    },
}

/// A possible answer, with the feedback shown to those who choose it.
#[derive(Clone, Copy)]
pub struct QuizAnswer {
    pub text: Phrase,
    pub is_correct: bool,
    pub feedback: Phrase,
}
