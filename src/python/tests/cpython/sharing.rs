//! Checks that programs that share and change objects compute what CPython computes. `sharing.py`
//! generates the programs and runs them.

use bivalent_python::{Effect, Process, Stimulus, Value, compile};
use std::process::Command;

/// The number of predefined variables, which come first.
const PREDEFINED: usize = 7;

/// Runs the events of `sharing.py`. Returns the result, and whether there was a warning.
fn run(source: &str) -> (String, bool) {
    let program = compile(source).unwrap_or_else(|errors| panic!("{source}\n{errors:?}"));
    let mut process = Process::new(&program, 0, 3, &[]);
    let inputs = ["first", "second", "first", "second"].map(|it| Stimulus::Input(it.into(), None));

    let mut values = Vec::new();
    for stimulus in [Stimulus::Start].into_iter().chain(inputs) {
        for effect in process.react(stimulus).effects {
            if let Effect::Send { message, .. } = effect {
                values.push(message.fields[0].to_literal());
            }
        }
    }

    // The dict in a variable keeps its order only if the program looks at that.
    for value in &process.variables()[PREDEFINED..] {
        values.push(match value {
            Value::Dict(sorted) => Value::dict(sorted.to_vec()).to_literal(),
            _ => value.to_literal(),
        });
    }

    let result = match process.failure().map(ToString::to_string) {
        None => values.join(" "),
        Some(error) if error.contains("changed during the loop") => "changed in a loop".to_owned(),
        Some(error) => error,
    };
    (result, program.difference_line.is_some() || !process.differences().is_empty())
}

fn compare_with_cpython(output: &str, count: usize) {
    let mut kinds = Vec::new();
    let mut differences = Vec::new();
    let mut source = String::new();
    for line in output.lines().skip(1) {
        let Some((kind, expected)) = line.strip_prefix("#= ").and_then(|it| it.split_once(' '))
        else {
            source += line;
            source.push('\n');
            continue;
        };

        // Only the differences that the manual lists may be excused by their warnings.
        let (found, is_warned) = run(&source);
        let is_excused = kind == "lazy" && is_warned;
        if found != expected && !is_excused {
            differences.push(format!("{source}CPython: {expected}\nfound:   {found}\n"));
        }
        kinds.push(kind);
        source.clear();
    }

    differences.sort_by_key(String::len);
    let shortest = &differences[..differences.len().min(5)];
    assert!(shortest.is_empty(), "{} differ:\n{}", differences.len(), shortest.join("\n"));

    let nested = kinds.iter().filter(|kind| **kind == "nested").count();
    assert_eq!(kinds.len(), count);
    assert!(nested * 2 >= count, "only {nested} programs change a nested collection");
}

#[test]
fn recorded_programs_that_share_objects_run_as_in_cpython() {
    compare_with_cpython(include_str!("sharing.golden"), 300);
}

#[test]
#[ignore = "slow"]
fn ten_thousand_programs_that_share_objects_run_as_in_cpython() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cpython/sharing.py");
    let seed = std::env::var("SEED").unwrap_or_else(|_| "2".to_owned());
    let output = Command::new("python3").args([script, "10000", &seed]).output().expect("python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    compare_with_cpython(&String::from_utf8_lossy(&output.stdout), 10_000);
}
