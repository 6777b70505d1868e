//! Differential tests against CPython. `generate.py` writes the golden file and runs the program.

mod coroutines;
mod edges;
mod sharing;

use crate::harness::format_diagnostics;
use bivalent_python::{Process, Stimulus, Value, compile};

/// Returns the `repr` of an expression's value, or `error` after a runtime error.
fn evaluate(expression: &str) -> String {
    // A dict directly in a variable that is never read would drop its order.
    let source = format!("result = None\ndef on_start():\n    result = [{expression}]\n");
    let program = match compile(&source) {
        Ok(program) => program,
        Err(errors) => return errors[0].to_string(),
    };
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);
    match (process.failure(), process.variables().last()) {
        (None, Some(Value::List(result))) => result[0].to_literal(),
        _ => "error".to_owned(),
    }
}

#[test]
fn generated_expressions_evaluate_as_in_cpython() {
    let cases = include_str!("expressions.golden").lines().skip(1);
    let mismatch = |line: &str| {
        let (expression, expected) = line.split_once('\t').expect("two columns");
        let found = evaluate(expression);
        (found != expected)
            .then(|| format!("{expression}\n  CPython: {expected}\n  found: {found}"))
    };
    assert!(cases.clone().count() >= 2000);
    let mismatches: Vec<String> = cases.filter_map(mismatch).take(20).collect();
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn everyday_statements_run_as_in_cpython() {
    assert_eq!(format_diagnostics(include_str!("statements.py")), "");
}

#[test]
fn classes_and_division_run_as_in_cpython() {
    assert_eq!(format_diagnostics(include_str!("classes.py")), "");
}
