//! Finds the work that a fix must not stop altogether.
//!
//! A shop in which nobody buys never oversells. Work shows as a change to a variable that the failed
//! property reads. A change in the violating step does not count, because that variable may only
//! record the failure, and then a correct fix never changes it.

use super::failure;
use crate::Session;
use bivalent_protocols::python;
use std::collections::BTreeSet;

/// Returns the variables of the property that fails at the current step, if the run changes one of
/// them before it fails. This moves the run to an earlier step.
pub fn working_variables(original: &mut Session) -> Option<BTreeSet<usize>> {
    let variables = variables_of_failure(original)?;
    let end = original.current_step();
    for step in 0..end {
        original.seek(step);
        if failure::violated(original).is_some() {
            break;
        }
        if has_changed(original, &variables) {
            return Some(variables);
        }
    }
    None
}

/// Returns the indexes of the variables that the failed property or assertion reads.
fn variables_of_failure(run: &Session) -> Option<BTreeSet<usize>> {
    let name = failure::property(run)?;
    let scripts = python::scripts(run.machine().engine());
    let program = scripts.first()?.program();

    if let Some(property) = program.properties.iter().find(|it| *it.name == *name) {
        return Some(property.reads.iter().copied().collect());
    }
    let line = failure::assertion(run)?;
    let assertion = program.assertions.iter().find(|it| it.at.line == line)?;
    Some(assertion.reads.iter().copied().collect())
}

/// True if one of the variables lacks its initial value in some process.
fn has_changed(run: &Session, variables: &BTreeSet<usize>) -> bool {
    let scripts = python::scripts(run.machine().engine());
    scripts.iter().any(|it| variables.iter().any(|index| !it.inner.has_initial_value(*index)))
}
