//! The built-in example programs and exercises.

use super::{CODE, Python, source_in_language};
use crate::shared::content::python::SCENARIOS;
use bivalent_engine::run::{BuiltInScenario, Protocol, RunSpec, Scenario, ScenarioSpec};
use bivalent_wire::link::fragment::{pack, unpack};
use bivalent_wire::words::Language;
use std::sync::OnceLock;

/// The program of a link that has none.
const DEFAULT_PROGRAM: &str = include_str!("../cases/lamport-clocks/program.py");

pub(super) fn default_source(language: Language) -> String {
    source_in_language(DEFAULT_PROGRAM, language)
}

/// Returns the scenario with the default program.
pub fn default_scenario() -> Scenario {
    let about = Python.info();
    let mut scenario = Scenario::new(about.name, about.parameters);
    let set = scenario.set(CODE.name, &pack(&default_source(Language::English)));
    debug_assert!(set.is_ok(), "{set:?}");
    scenario
}

fn built_in(spec: &ScenarioSpec) -> BuiltInScenario {
    debug_assert!(spec.program.is_some(), "own/scenarios.toml: `{}` has no program", spec.name);
    let code = pack(&source_in_language(spec.program.unwrap_or_default(), Language::English));
    BuiltInScenario::new(spec, &|run: &RunSpec| {
        let settings = [&[(CODE.name, &*code)], run.settings].concat();
        Python.scripted_scenario(&settings, run.interventions, run.until)
    })
}

pub fn scenarios() -> Vec<BuiltInScenario> {
    // Cached, because every view of a run searches these for its title, and packing a program takes
    // longer than a step.
    static ALL: OnceLock<Vec<BuiltInScenario>> = OnceLock::new();
    ALL.get_or_init(|| SCENARIOS.iter().map(built_in).collect()).clone()
}

/// Maps a protocol to the exercise that implements it.
const EXERCISES: [(&str, &str); 5] = [
    ("lamport", "write-lamport-clocks"),
    ("commit", "write-two-phase-commit"),
    ("paxos", "write-paxos"),
    ("raft", "write-raft-election"),
    ("total-order", "write-lamport-order"),
];

/// Returns the programming exercise for a protocol, if there is one.
pub fn exercise_on(protocol: &str) -> Option<BuiltInScenario> {
    let (_, name) = EXERCISES.iter().find(|(of, _)| *of == protocol)?;
    scenarios().into_iter().find(|one| one.name == *name)
}

/// Returns the scenario with the comments of a built-in program translated to `language`. Other
/// programs are unchanged.
pub fn in_language(scenario: &Scenario, language: Language) -> Scenario {
    let mut scenario = scenario.clone();
    if !crate::parts::python::PART.is_linked() {
        return scenario;
    }
    let code = scenario.settings.text_value(&CODE);
    if code.is_empty() {
        return scenario;
    }
    let Ok(source) = unpack(code) else { return scenario };
    let mut programs = SCENARIOS.iter().filter_map(|spec| spec.program);
    if let Some(text) = programs.find(|it| source_in_language(it, Language::English) == source) {
        let set = scenario.set(CODE.name, &pack(&source_in_language(text, language)));
        debug_assert!(set.is_ok(), "{set:?}");
    }
    scenario
}

/// Returns `original` with the program of `now`, if the two differ only in comments and `show` lines.
pub fn with_equivalent_program(original: &Scenario, now: &Scenario) -> Option<Scenario> {
    if !crate::parts::python::PART.is_linked() || !super::is_user_program(now) {
        return None;
    }
    let [before, code] = [original, now].map(|it| it.settings.text_value(&CODE));
    let mut scenario = original.clone();
    scenario.set(CODE.name, code).ok()?;
    (super::without_comments(before)? == super::without_comments(code)?).then_some(scenario)
}
