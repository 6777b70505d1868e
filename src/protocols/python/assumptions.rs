//! The effects of a program's declarations: its system model, and the defaults of its links.

use super::process::ScriptProcess;
use super::program::load_program;
use super::{ABOUT, CODE};
use bivalent_engine::run::{DeclaredDefaults, Scenario, ScenarioError};
use bivalent_engine::sim::{CrashModel, Process, ProcessId, Recovery, SystemModel, Timing};
use bivalent_python::{
    self as language, Clock, Count, Declarations, Program, ProgramProperty, TemporalOperator,
};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagnosticView, say};
use std::sync::Arc;

/// The number of processes of a program that does not declare it.
const DEFAULT_PROCESSES: u32 = 3;

/// Returns the system model that the program of `process` declares, with the process's settings.
pub fn system_model(process: &language::Process) -> SystemModel {
    let Program { declarations: declared, variables, .. } = &**process.program();
    let resolve = |count: &Count| count.resolve(variables, process.variables()) as u8;
    let is_declared = declared.crashes.is_some() || declared.crash_model.is_some();
    let recovers = declared.crash_model.is_some_and(|model| model != language::CrashModel::Stop);
    let unlimited = if recovers { u8::MAX } else { process.process_count() as u8 };
    let max = declared.crashes.as_ref().map_or(unlimited, resolve);
    // A stopped clock behaves in a search as it does in any run.
    let is_clock_stopped = process.supplied_inputs().clock == Clock::Stopped;
    SystemModel {
        fifo: declared.fifo == Some(true),
        loss: declared.lossy,
        duplication: declared.duplicating,
        crashes: is_declared.then_some(CrashModel { max, recovers }),
        timing: if declared.on_time == Some(true) { Timing::OnTime } else { Timing::Undeclared },
        byzantine: declared.byzantine.as_ref().map_or(0, resolve),
        reads_clocks: process.program().reads_clock && !is_clock_stopped,
        ..SystemModel::default()
    }
}

fn declared_defaults(declared: &Declarations) -> DeclaredDefaults {
    DeclaredDefaults {
        // Links to programs without declarations keep the five processes that they always had.
        processes: (!declared.is_empty()).then(|| declared.processes.unwrap_or(DEFAULT_PROCESSES)),
        fifo: declared.fifo,
        recovery: declared.crash_model.map(|model| match model {
            language::CrashModel::Stop => Recovery::Never,
            language::CrashModel::Recover => Recovery::Stable,
            language::CrashModel::Amnesia => Recovery::Amnesia,
        }),
    }
}

/// Resets each shared parameter whose declaration has changed, unless it is among the `given` ones.
/// A program with errors changes nothing, so that typing loses no setting.
pub fn apply_defaults(scenario: &mut Scenario, given: &[&str]) {
    let Ok(program) = &load_program(scenario.settings.text_value(&CODE)).program else { return };
    let new = declared_defaults(&program.declarations);
    let old = std::mem::replace(&mut scenario.declared, new);
    let defaults = scenario.defaults();
    if new.processes != old.processes && new.processes.is_some() && !given.contains(&"n") {
        scenario.processes = defaults.processes;
    }
    if new.fifo != old.fifo && !given.contains(&"fifo") {
        scenario.fifo = defaults.fifo;
    }
    if new.recovery != old.recovery && !given.contains(&"crashes") {
        scenario.crashes.recovery = defaults.crashes.recovery;
    }
}

/// Returns the scenario that runs a source file.
///
/// # Errors
///
/// Returns an error if the source does not fit in a link.
pub fn scenario_of(source: &str) -> Result<Scenario, ScenarioError> {
    let mut scenario = Scenario::new(ABOUT.name, ABOUT.parameters);
    scenario.processes = DEFAULT_PROCESSES;
    scenario.set(CODE.name, &pack(source))?;
    apply_defaults(&mut scenario, &[]);
    Ok(scenario)
}

/// Returns the subject of an `assume` line in which the program in `code` differs from that of
/// `scenario`, with the same settings. Otherwise a solution could assume its task's faults away.
pub fn changed_assumption(scenario: &Scenario, code: &str) -> Option<&'static str> {
    let assumptions = |code: &str| {
        let mut settings = scenario.settings.clone();
        settings.set(CODE.name, code).ok()?;
        let script =
            ScriptProcess::new(&load_program(code), ProcessId(0), scenario.processes, &settings);
        Some((script.system_model(), script.program().declarations.clone()))
    };
    let (old_model, old) = assumptions(scenario.settings.text_value(&CODE))?;
    let (new_model, new) = assumptions(code)?;

    let links = |it: &Declarations| (it.fifo, it.lossy, it.duplicating);
    let processes = |it: &Declarations| it.processes.unwrap_or(scenario.processes);
    let changes = [
        ("processes", processes(&old) != processes(&new)),
        ("links", links(&old) != links(&new)),
        ("crashes", (old_model.crashes, old.crash_model) != (new_model.crashes, new.crash_model)),
        ("timers", old_model.timing != new_model.timing),
        ("byzantine", old_model.byzantine != new_model.byzantine),
        ("correct", old.correct != new.correct),
        ("problem", old.problem != new.problem),
    ];
    changes.into_iter().find_map(|(subject, is_changed)| is_changed.then_some(subject))
}

/// Warns about the properties that are not checked once a process has failed.
pub fn warnings(program: &Arc<Program>, language: Language) -> Vec<DiagnosticView> {
    let declared = &program.declarations;
    let may_stop = declared.crash_model == Some(language::CrashModel::Stop);
    let may_be_byzantine = !matches!(declared.byzantine, None | Some(Count::Number(0)));

    let warning = |property: &ProgramProperty| {
        let ProgramProperty { name, operator, at, scope, .. } = property;
        let ignores_byzantine = may_be_byzantine && !scope.reads.byzantine;
        let text = match operator.is_liveness() {
            true if may_stop && !scope.reads.crashed => {
                describe_unchecked_goal(property, "crashed", language)
            }
            true if ignores_byzantine => describe_unchecked_goal(property, "byzantine", language),
            false if ignores_byzantine && scope.is_positional => say!(
                language,
                "`{name}` may depend on the positions in its list, so it is not checked once a process that it reads is Byzantine. To check such runs, exempt that process with `p.byzantine`.",
                "`{name}` 可能依赖进程在列表中的位置，所以它读取的进程一旦成为拜占庭节点，就不再检查它。要检查这类运行，请用 `p.byzantine` 排除该进程。"
            ),
            _ => return None,
        };
        let warning = DiagnosticView { line: at.line, column: at.column, text };
        reads_faulty_process(program, property).then_some(warning)
    };
    program.properties.iter().filter_map(warning).collect()
}

fn describe_unchecked_goal(
    property: &ProgramProperty,
    attribute: &str,
    language: Language,
) -> String {
    let name = &property.name;
    let example = match property.operator {
        TemporalOperator::LeadsTo => format!("(..., ... or p.{attribute})"),
        _ => format!("... for p in processes if not p.{attribute}"),
    };
    say!(
        language,
        "`{name}` is not checked once a process that it reads has failed. To check such runs, exempt that process: `{example}`.",
        "`{name}` 读取的进程一旦发生故障，就不再检查它。要检查这类运行，请排除故障进程：`{example}`。"
    )
}

/// False if the program declares all processes that a property can reach `correct`.
fn reads_faulty_process(program: &Arc<Program>, property: &ProgramProperty) -> bool {
    let declared = &program.declarations;
    if declared.correct.is_empty() {
        return true;
    }
    let n = declared.processes.unwrap_or(DEFAULT_PROCESSES);
    let any = language::Process::new(program, 0, n, &[]);
    (0..n).any(|p| property.scope.covers(p, &any) && !declared.correct.contains(&p))
}
