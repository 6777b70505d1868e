//! Tests the warnings about properties that check nothing, and about differences from Python.

use crate::harness::{EXAMPLES, example_source};
use bivalent_python::{Faults, Process, compile};

fn find_warnings(source: &str) -> String {
    let program = compile(source).expect("a warning does not reject the program");
    program.warnings.iter().map(ToString::to_string).collect()
}

#[test]
fn ineffective_property_withholds_the_tick_and_names_its_line() {
    let condition = "any(p.x for p in processes)";
    for (function, expected) in [
        (format!("never_x(processes):\n    {condition}"), "`never_x` returns nothing"),
        (format!("never_x(processes):\n    if {condition}:\n        return"), "in every run"),
        (format!("always_x(processes):\n    assert {condition}"), "is never true"),
        ("eventually_x(processes):\n    pass".to_owned(), "is never true"),
        (format!("at_most_one(processes):\n    return {condition}"), "is never called"),
        ("safe(nodes):\n    return nodes[0].x".to_owned(), "`safe` is never called"),
        ("Never_x(nodes):\n    return False".to_owned(), "`Never_x` is never called"),
        (format!("nevr_x(processes):\n    return {condition}"), "`nevr_x` is never called"),
        ("allways_x(nodes):\n    return first(nodes)".to_owned(), "is never called"),
        ("safe(processes):\n    return [p.x < 2 for p in processes]".to_owned(), "is never called"),
        ("safe(processes):\n    assert processes[0].x".to_owned(), "is never called"),
        (format!("nevr_x(processes):\n    {condition}"), "`nevr_x` is never called"),
        ("leads_to_x(nodes):\n    return True, True".to_owned(), "is never called"),
    ] {
        let rest =
            "def first(ps):\n    return ps[0].x\ndef always_fine(ps):\n    return first(ps)\n";
        let source = format!("x = 0\ndef {function}\n{rest}");
        assert_eq!(compile(&source).map(|it| it.difference_line), Ok(Some(2)), "{function}");
        let output = find_warnings(&source);
        assert!(output.starts_with("line 2,") && output.contains(expected), "{function}: {output}");
    }
}

#[test]
fn effective_properties_and_helpers_get_no_warning() {
    for functions in [
        "def never_x(processes):\n    for p in processes:\n        if p.x:\n            return True",
        "def never_x(processes):\n    assert not processes[0].x",
        "def some(processes):\n    return processes[0].x\ndef never_x(ps):\n    return some(ps)",
        "def dump(processes):\n    for p in processes:\n        print(p)",
        "def dump(processes):\n    return ', '.join(str(p) for p in processes)",
        "def dump(processes):\n    return [p.x for p in processes]\ndef never_x(ps):\n    return ps[0].x",
        "def unused(number):\n    return number",
        "Entry = namedtuple('Entry', 'term')\ndef unused(entry):\n    return entry.term",
    ] {
        assert_eq!(find_warnings(&format!("x = 0\n{functions}\n")), "", "{functions}");
    }
    for example in EXAMPLES {
        assert_eq!(find_warnings(&example_source(example)), "", "{example}");
    }
}

#[test]
fn assertion_that_cannot_fail_withholds_the_tick() {
    for (condition, is_slip) in [
        ("(x > 0, 'positive')", true),
        ("(x > 0,)", true),
        ("'x is positive'", true),
        ("[x > 0, x < 9]", true),
        ("[p > x for p in others]", true),
        ("(x > 0), 'positive'", false),
        ("(x, 1) > (0, 0)", false),
        ("[p for p in others if p > x]", false),
    ] {
        let source = format!("x = 1\ndef on_start():\n    assert {condition}\n");
        let program = compile(&source).expect("it compiles");
        assert_eq!(program.difference_line, is_slip.then_some(3), "{condition}");
    }
}

#[test]
fn property_that_returns_a_collection_of_conditions_gets_a_warning_in_a_run() {
    for (name, result, is_slip) in [
        ("always_x", "[p.x > 0 for p in processes]", true),
        ("always_x", "{p.me: p.x > 0 for p in processes}", true),
        ("always_x", "processes[0].x > 0, 'positive'", true),
        ("eventually_x", "{p.x > 5 for p in processes}", true),
        ("never_x", "[p.x > 5 for p in processes]", true),
        ("never_x", "[True for p in processes if p.x]", false),
        ("always_x", "[p for p in processes if p.x]", false),
        ("leads_to_x", "processes[0].x > 0, True", false),
    ] {
        let source = format!("x = 1\ndef {name}(processes):\n    return {result}\n");
        let program = compile(&source).expect("it compiles");
        let (process, property) = (Process::new(&program, 0, 1, &[]), &program.properties[0]);
        let views = vec![process.view_with_faults(property, Faults::default())];
        process.evaluate_property(property, views).expect("no error");
        assert_eq!(process.differences().len(), usize::from(is_slip), "{name}: {result}");
    }
}

#[test]
fn links_that_declare_only_their_order_get_a_note_that_costs_no_tick() {
    for (links, has_note) in
        [("'fifo'", true), ("'unordered'", true), ("'fifo', 'reliable'", false), ("'lossy'", false)]
    {
        let program = compile(&format!("links: assume = {links}\n")).expect("it compiles");
        assert_eq!((!program.warnings.is_empty(), program.difference_line), (has_note, None));
    }
}

/// Returns the warnings for a helper function whose body starts at line 3.
fn helper_warnings(body: &str) -> String {
    find_warnings(&format!("d = {{}}\ndef f(items):\n    {}\n", body.replace('\n', "\n    ")))
}

#[test]
fn differences_from_python_are_reported_with_their_line() {
    for (body, line, expected) in [
        ("return float('inf')", 3, "10 ** 18"),
        ("return lambda k=items: k", 3, "at each call"),
        ("keep = lambda: items\nd[1] = (0, keep)", 3, "storing it is an error"),
        ("global extra\nd = 1", 4, "Add `global d`"),
    ] {
        let output = helper_warnings(body);
        assert!(
            output.starts_with(&format!("line {line},")) && output.contains(expected),
            "{body}: {output}"
        );
    }
}

#[test]
fn code_that_works_as_in_python_gets_no_warning() {
    for body in [
        "x = d[1]\nx.append(5)",
        "for e in d.values():\n    e['ok'] = True",
        "items.append(1)\nreturn items",
        "return next(iter(d)), list(d.values())[0], Counter(items).most_common(1)[0]",
        "d.setdefault(1, []).append(items)",
        "return any(x for x in items)",
        "for k in d:\n    send(k, items)",
        "return sum(d.values()), max(d), sorted(d)[0], max(sorted(d), key=d.get)",
        "return max(d, key=lambda k: (d[k], k))",
        "x = {p: 0 for p in others}\nreturn list(x)[0]",
        "d[1] = lambda x: x\nd[2] = max(items, key=lambda k: items[k])",
    ] {
        assert_eq!(helper_warnings(body), "", "{body}");
    }
}
