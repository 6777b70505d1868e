//! Built-in scenarios: as a content file describes them, and ready to run.

use super::scenario::Scenario;
use crate::check::VerdictStatus;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use std::ops::Deref;

/// An entry of a `scenarios.toml`.
#[derive(Clone, Copy, Debug)]
pub struct ScenarioSpec {
    /// The scenario's name in URLs and scripts.
    pub name: &'static str,
    /// The display name.
    pub title: Phrase,
    /// A description of the scenario.
    pub about: Phrase,
    /// The idea that the scenario illustrates.
    pub idea: Phrase,
    /// True if the scenario invites the user to act, so playback does not pause at its end.
    pub invites: bool,
    /// The source to run, with comments in both languages, if the protocol runs programs.
    pub program: Option<&'static str>,
    pub run: RunSpec,
    /// The expected verdicts, by property.
    pub expect: &'static [(&'static str, VerdictStatus)],
    /// The run of [`BuiltInScenario::control`].
    pub control: Option<RunSpec>,
    /// The first step at which a replay with the restored rule may pause. Earlier differences do
    /// not show what the rule is for.
    pub compare_from: u32,
    /// The equivalent scenario under another protocol: (protocol name, scenario name).
    pub counterpart: Option<(&'static str, &'static str)>,
    /// The steps at which this scenario and its `counterpart` are compared, each with a caption. If
    /// empty, they are compared after their last steps.
    pub scenes: &'static [(u32, Phrase)],
    pub captions: &'static [Caption],
    /// The picture of the scenario's figure; `None` for the usual one.
    pub picture: Option<ViewKind>,
    /// The steps at which a figure's diagram writes a few words.
    pub points: &'static [(u32, Phrase)],
    pub what_ifs: &'static [WhatIfSpec],
}

/// An alternative to a built-in scenario.
#[derive(Clone, Copy, Debug)]
pub struct WhatIfSpec {
    pub question: Phrase,
    pub answer: Phrase,
    /// The number of steps that it shares with the scenario.
    pub fork: u32,
    /// The link fields that differ.
    pub changes: &'static [(&'static str, &'static str)],
    pub until: u32,
}

/// The parameters and interventions of a run, written as in a link.
#[derive(Clone, Copy, Debug)]
pub struct RunSpec {
    pub settings: &'static [(&'static str, &'static str)],
    pub interventions: &'static str,
    /// The step at which the verdicts are expected.
    pub until: u32,
}

/// A step at which playback pauses, with its explanation.
#[derive(Clone, Copy, Debug)]
pub struct Caption {
    pub step: u32,
    pub title: Phrase,
    pub text: Phrase,
    /// The view that opens at this step.
    pub view: Option<ViewKind>,
    /// The steps that are highlighted.
    pub focus: &'static [u32],
}

/// A built-in scenario that is ready to run. It dereferences to its [`ScenarioSpec`].
#[derive(Clone, Debug)]
pub struct BuiltInScenario {
    pub spec: ScenarioSpec,
    /// The scenario; `at` is the step at which the verdicts are expected.
    pub scenario: Scenario,
    /// The control experiment: this scenario without the fault or bug that its title names. All its
    /// properties hold in the end, except progress at a process that stays partitioned.
    pub control: Option<Scenario>,
}

impl BuiltInScenario {
    /// Builds a scenario, using `scenario_of` for its run and its control experiment.
    pub fn new(spec: &ScenarioSpec, scenario_of: &dyn Fn(&RunSpec) -> Scenario) -> Self {
        let control = spec.control.as_ref().map(scenario_of);
        Self { spec: *spec, scenario: scenario_of(&spec.run), control }
    }
}

impl Deref for BuiltInScenario {
    type Target = ScenarioSpec;

    fn deref(&self) -> &ScenarioSpec {
        &self.spec
    }
}
