//! Tests the warnings about properties that check nothing.

use bivalent_language::{EXAMPLES, compile};
use bivalent_wire::words::Language;

fn find_warnings(source: &str) -> String {
    let program = compile(source).expect("a warning does not reject the program");
    program.warnings.iter().map(ToString::to_string).collect()
}

#[test]
fn ineffective_properties_are_reported_with_their_line() {
    let condition = "any(p.x for p in processes)";
    for (function, expected) in [
        (format!("never_x(processes):\n    {condition}"), "`never_x` returns nothing"),
        (format!("never_x(processes):\n    if {condition}:\n        return"), "in every run"),
        (format!("always_x(processes):\n    assert {condition}"), "is never true"),
        ("eventually_x(processes):\n    pass".to_owned(), "is never true"),
        (format!("at_most_one(processes):\n    return {condition}"), "is never called"),
        ("safe(nodes):\n    return nodes[0].x".to_owned(), "`safe` is never called"),
        ("Never_x(nodes):\n    return False".to_owned(), "`Never_x` is never called"),
    ] {
        let rest = "def always_fine(processes):\n    return True\n";
        let output = find_warnings(&format!("x = 0\ndef {function}\n{rest}"));
        assert!(output.starts_with("line 2,") && output.contains(expected), "{function}: {output}");
    }
}

#[test]
fn effective_properties_and_helpers_get_no_warning() {
    for functions in [
        "def never_x(processes):\n    for p in processes:\n        if p.x:\n            return True",
        "def never_x(processes):\n    assert not processes[0].x",
        "def some(processes):\n    return processes[0].x\ndef never_x(ps):\n    return some(ps)",
        "def unused(number):\n    return number",
    ] {
        assert_eq!(find_warnings(&format!("x = 0\n{functions}\n")), "", "{functions}");
    }
    for example in EXAMPLES {
        assert_eq!(find_warnings(&example.source(Language::English)), "", "{}", example.name);
    }
}
