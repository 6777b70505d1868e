//! Gathers what the processes of one run have observed, in that run and in all searches from it.

use super::process::ScriptProcess;
use super::properties::quoted_title;
use super::script_of;
use crate::AnyProcess;
use bivalent_engine::sim::{Engine, Process};
use bivalent_python::{Assertion, Difference};
use bivalent_wire::words::Language;
use bivalent_wire::{Observations, RunWarning, UnreachedAssertion};
use std::collections::BTreeSet;

/// Returns the processes of a run; empty unless it is of a user's program.
pub fn scripts(engine: &Engine<AnyProcess>) -> Vec<&ScriptProcess> {
    let all = engine.configuration();
    all.process_ids().filter_map(|p| script_of(&all.state_of(p).process)).collect()
}

/// Returns all that the processes have observed so far.
pub fn observe(scripts: &[&ScriptProcess], language: Language) -> Observations {
    let Some(program) = scripts.first().map(|it| it.program()) else {
        return Observations::default();
    };
    let records = || scripts.iter().map(|it| it.inner.observations());

    // `assert False` marks code that must not run. Assertions with one title are one property.
    let is_checked = |(index, it): &(usize, &Assertion)| {
        it.always_fails || records().any(|record| record.has_checked(*index))
    };
    let checked = program.assertions.iter().enumerate().filter(is_checked);
    let checked: BTreeSet<&str> = checked.map(|(_, it)| it.title.as_str()).collect();
    let quoted = |title: &str| quoted_title(title).say(language).to_owned();
    let unreached = program.assertions.iter().filter(|it| !checked.contains(it.title.as_str()));
    let unreached =
        unreached.map(|it| UnreachedAssertion { line: it.at.line, title: quoted(&it.title) });

    let variables = 0..program.variables.len();
    let changed = variables.filter(|index| records().any(|record| record.has_changed(*index)));
    Observations {
        compiler_warning_line: program.difference_line,
        warnings: run_warnings(scripts, language),
        unreached_assertions: unreached.collect(),
        has_checked_assertion: !checked.is_empty(),
        assertion_titles: program.assertions.iter().map(|it| quoted(&it.title)).collect(),
        changed_variables: changed.map(|index| index as u32).collect(),
        unanswered_call_line: None,
        has_read_clock: has_read_clock(scripts),
    }
}

/// True if a process has called `now()`, unless a task has stopped its clock.
pub fn has_read_clock(scripts: &[&ScriptProcess]) -> bool {
    scripts
        .iter()
        .any(|it| it.inner.observations().has_read_clock() && it.system_model().reads_clocks)
}

fn differences(scripts: &[&ScriptProcess]) -> BTreeSet<(u32, Difference)> {
    scripts.iter().flat_map(|it| it.inner.differences()).collect()
}

/// True if a process has stopped at a limit of the interpreter. A wait for it is no deadlock.
pub fn is_at_limit(scripts: &[&ScriptProcess]) -> bool {
    scripts.iter().any(|it| it.limit().is_some())
}

/// Returns each limit of the interpreter that a run or a search has met, after its line.
pub fn met_limits(scripts: &[&ScriptProcess]) -> Vec<(u32, Difference)> {
    differences(scripts).into_iter().filter(|(_, difference)| difference.is_limit()).collect()
}

/// Returns the warnings that only running the program has shown, in source order.
pub(super) fn run_warnings(scripts: &[&ScriptProcess], language: Language) -> Vec<RunWarning> {
    let all = differences(scripts).into_iter();
    all.filter_map(|(line, difference)| run_warning(line, difference as u32, language)).collect()
}

/// Returns the warning of a [kind](RunWarning::kind), if this version knows it.
pub fn run_warning(line: u32, kind: u32, language: Language) -> Option<RunWarning> {
    let warning = Difference::from_number(kind)?.warning(line);
    Some(RunWarning { line, kind, text: warning.message(language).to_owned() })
}

/// Returns the line of a warning that withholds the tick, such as a difference from Python.
pub fn warning_line(scripts: &[&ScriptProcess]) -> Option<u32> {
    let of_compiler = scripts.first()?.program().difference_line;
    of_compiler.or_else(|| Some(differences(scripts).first()?.0))
}
