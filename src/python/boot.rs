//! Runs the top level of a program, which happens whenever a process starts or restarts.

use crate::diagnostic::Diagnostic;
use crate::differences::runtime::Difference;
use crate::interpreter::{EvalStop, Interpreter};
use crate::observations::Observations;
use crate::parse::PREDEFINED_VARIABLES;
use crate::program::Program;
use crate::value::Value;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The values, by the index of their variable, that replace initial values in the source. They are
/// those of the predefined variables, of the settings and, after a restart, of the disk.
pub type GivenValues = BTreeMap<usize, Value>;

/// The state of a process after its top level has run.
#[derive(PartialEq, Eq)]
pub struct BootState {
    pub variables: Arc<[Value]>,
    /// The runtime error at which the top level has stopped.
    pub failure: Option<Arc<Diagnostic>>,
}

pub fn boot(program: &Program, given: &GivenValues, observations: &Observations) -> BootState {
    let mut variables = vec![Value::None; program.variables.len()];
    for (&index, value) in given.range(..PREDEFINED_VARIABLES.len()) {
        variables[index] = value.clone();
    }

    let variables: Arc<[Value]> = variables.into();
    let create = || Interpreter::without_effects(program, variables.clone());
    let mut interpreter = create();
    interpreter.observations = Some(observations);
    let (failure, first_disk_write) = run_top_level(program, given, &mut interpreter);
    interpreter.count_operations();
    match &failure {
        Some(error) => observations.note_error(error),
        None => interpreter.check_set_order(&variables, create, |other| {
            run_top_level(program, given, other).0.is_none()
        }),
    }

    // The top level has no effects, so its changes to a restored variable cannot reach the disk.
    // They may be meant for the first start only or for every start, so they get a warning.
    for &index in &program.disk {
        let Some(stored) = given.get(&index) else { continue };
        if interpreter.variables[index] == *stored {
            continue;
        }
        interpreter.set_variable(index, stored.unshared());
        if let Some(line) = first_disk_write {
            observations.note_difference(line, Difference::DiskWriteAtTopLevel);
        }
    }
    BootState { variables: interpreter.variables, failure }
}

/// Returns the runtime error of the top level, and the first line that changes a `disk` variable.
fn run_top_level(
    program: &Program,
    given: &GivenValues,
    interpreter: &mut Interpreter<'_>,
) -> (Option<Arc<Diagnostic>>, Option<u32>) {
    let mut first_disk_write = None;
    for initializer in &program.initializers {
        if let Some(index) = initializer.declared
            && let Some(value) = given.get(&index)
        {
            let value = interpreter.in_dict_order(value.unshared());
            interpreter.set_variable(index, value);
            continue;
        }

        let result = interpreter.call(&initializer.code, std::iter::empty());
        if interpreter.has_written_disk() {
            first_disk_write.get_or_insert(initializer.code.at.line);
        }
        if let Err(EvalStop::Error(error)) = result {
            return (Some(error.into()), first_disk_write);
        }
    }
    (None, first_disk_write)
}
