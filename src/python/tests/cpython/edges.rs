//! Checks the documented edge cases of every built-in and method against CPython. `edges.py` lists
//! them, and records CPython's results.

use crate::harness::library_names;
use bivalent_python::{Process, Stimulus, Value, compile};

const CASES: &str = include_str!("edges.golden");

const CLASSES: &str = "Pair = namedtuple('Pair', 'x y')\n@dataclass\nclass Box:\n    value: list\n\
    class Word(StrEnum):\n    AB = 'ab'\n";

/// The functions that Python lacks, or whose results are random, vary, or are no values.
const NOT_COMPARABLE: &str = "choice set_timer cancel_timer propose decide deliver stamp ignore log \
    submit respond randint randrange sample print hash now spawn create_task";

/// Returns the `repr` of a case's result, or `error`, and whether there was a warning.
fn run(case: &str) -> (String, bool) {
    let (statements, expression) = case.rsplit_once(" ; ").unwrap_or(("pass", case));
    let statements = statements.replace(" ; ", "\n    ");
    let source = format!(
        "{CLASSES}result = None\ndef on_start():\n    {statements}\n    result = [{expression}]\n"
    );
    let Ok(program) = compile(&source) else { return ("error".to_owned(), false) };
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);

    let result = match (process.failure(), process.variables().last()) {
        (None, Some(Value::List(result))) => result[0].to_literal(),
        _ => "error".to_owned(),
    };
    (result, program.difference_line.is_some() || !process.differences().is_empty())
}

#[test]
fn edge_case_gives_the_result_of_cpython_or_a_warning() {
    let mut mismatches = Vec::new();
    for line in CASES.lines().skip(1) {
        let (case, expected) = line.split_once('\t').expect("two columns");
        let (found, has_warning) = run(case);

        // An error looks like a counterexample even with a warning, so only numbers that do not
        // exist here may cause one.
        let is_other_number = expected.contains('.') || expected.parse::<i128>().is_ok();
        let is_excused = has_warning && (found != "error" || is_other_number);
        if found != expected && !is_excused {
            mismatches.push(format!("{case}\n  CPython: {expected}\n  found: {found}"));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn every_built_in_and_method_has_an_edge_case() {
    for name in library_names() {
        let is_exempt = NOT_COMPARABLE.split_whitespace().any(|it| it == name);
        assert!(is_exempt || CASES.contains(&format!("{name}(")), "{name}");
    }
}
