//! Runs the command on the sample files in `tests/samples/`, once for each row of `expected.tsv`.
//! The argument `OUT` stands for a temporary folder.
#![cfg(feature = "cli")]

use std::path::Path;
use std::process::Command;

/// Splits at spaces, and keeps text between single quotes together.
fn arguments(line: &str) -> Vec<&str> {
    let split = |(index, part): (usize, _)| match index % 2 {
        0 => str::split_whitespace(part).collect(),
        _ => vec![part],
    };
    line.split('\'').enumerate().flat_map(split).collect()
}

/// True if the row's command runs the model checker, which takes seconds without optimization.
fn is_search(row: &str) -> bool {
    let has_block = row.contains(".md ");
    row.starts_with("explore ") || has_block
}

#[test]
fn sample_files_give_the_expected_exit_code_and_output() {
    check_rows("samples", |row| !is_search(row));
}

#[test]
#[ignore = "more"]
fn searches_of_sample_files_give_the_expected_exit_code_and_output() {
    check_rows("searches", is_search);
}

/// Runs the chosen rows. `name` keeps the output folders of parallel tests apart.
fn check_rows(name: &str, is_chosen: fn(&str) -> bool) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/samples");
    let out = std::env::temp_dir().join(format!("bivalent-{name}-{}", std::process::id()));
    std::fs::create_dir_all(&out).expect("the folder can be created");

    let mut failures = Vec::new();
    let rows = include_str!("../samples/expected.tsv").lines().skip(1);
    for row in rows.filter(|row| is_chosen(row)) {
        let [line, code, expected, _] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("a row has four columns: {row}")
        };
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        for argument in arguments(line) {
            command.arg(if argument == "OUT" { out.as_os_str() } else { argument.as_ref() });
        }
        let output = command.current_dir(&folder).output().expect("the command starts");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        if output.status.code() != code.parse().ok() || !text.contains(expected) {
            failures.push(format!("{row}\n{}\n{text}", output.status));
        }
    }

    std::fs::remove_dir_all(out).expect("the folder can be removed");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
