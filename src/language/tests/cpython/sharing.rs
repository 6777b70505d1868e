//! Checks that a program without a warning computes what CPython computes. `sharing.py` generates
//! the programs and runs them.

use bivalent_language::{Effect, Process, Stimulus, Value, compile};
use std::process::Command;

/// The number of predefined variables, which come first.
const PREDEFINED: usize = 7;

#[derive(Debug, Default)]
struct Tally {
    programs: usize,
    /// The programs with a warning, and those among them that do differ from CPython.
    warned: usize,
    rightly_warned: usize,
    /// The programs without a warning that change a nested collection.
    trusted_and_nested: usize,
}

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
    values.extend(process.variables()[PREDEFINED..].iter().map(Value::to_literal));

    let result = process.failure().map_or_else(|| values.join(" "), ToString::to_string);
    (result, program.differs_from_python || !program.runtime_warnings().is_empty())
}

fn compare_with_cpython(output: &str, count: usize) {
    let mut tally = Tally::default();
    let mut silent_differences = Vec::new();
    let mut source = String::new();
    for line in output.lines().skip(1) {
        let Some((kind, expected)) = line.strip_prefix("#= ").and_then(|it| it.split_once(' '))
        else {
            source += line;
            source.push('\n');
            continue;
        };

        let (found, is_warned) = run(&source);
        tally.programs += 1;
        if is_warned {
            tally.warned += 1;
            tally.rightly_warned += usize::from(found != expected);
        } else if found == expected {
            tally.trusted_and_nested += usize::from(kind == "nested");
        } else {
            silent_differences.push(format!("{source}CPython: {expected}\nfound:   {found}\n"));
        }
        source.clear();
    }

    println!("{tally:?}");
    silent_differences.sort_by_key(String::len);
    let shortest = &silent_differences[..silent_differences.len().min(5)];
    assert!(shortest.is_empty(), "{} differ:\n{}", silent_differences.len(), shortest.join("\n"));

    // Neither a warning for everything nor programs without sharing would pass.
    assert_eq!(tally.programs, count);
    assert!(tally.trusted_and_nested * 3 >= count, "{tally:?}");
    assert!(tally.rightly_warned * 10 >= count, "{tally:?}");
}

#[test]
fn recorded_programs_without_a_warning_run_as_in_cpython() {
    compare_with_cpython(include_str!("sharing.golden"), 300);
}

#[test]
#[ignore = "slow"]
fn ten_thousand_programs_without_a_warning_run_as_in_cpython() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cpython/sharing.py");
    let seed = std::env::var("SEED").unwrap_or_else(|_| "2".to_owned());
    let output = Command::new("python3").args([script, "10000", &seed]).output().expect("python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    compare_with_cpython(&String::from_utf8_lossy(&output.stdout), 10_000);
}
