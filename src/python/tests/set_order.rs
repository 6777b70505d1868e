//! Tests that a result which depends on the order of a set gets a warning, and no other does.

use bivalent_python::{Difference, Effect, Faults, Process, Stimulus, compile};

const HEAD: &str = "trace = ''
last = None
count = 0
table = {}
marks = set()
saved: disk = None
def step(x):
    trace = trace + x
def keep(x):
    last = x
def flag(x):
    if x == 'b':
        count = 1
    elif count == 0 and x == 'c':
        last = True
def is_new(x):
    count += 1
    return count == 1 and x == 'b'
def tell(x):
    send(1, 'note', x)
def greet(x):
    send(ord(x) % n, 'note', x)
def mark(x):
    marks.add(x)
    count += 1
def on_note(sender, x):
    pass
def on_tick():
    pass
def pair(x, y, z):
    last = x
def same(s):
    return s
";

/// Expressions for the set `{'a', 'b', 'c'}`, of which the source shows ever less.
const SETS: [&str; 5] = [
    "{'a', 'b', 'c'}",
    "frozenset('abc')",
    "(lambda s: s)(set('abc'))",
    "[s for s, _ in [(set('abc'), 0)]][0]",
    "next(iter({frozenset('abc'): 0}))",
];

/// Returns the lines of the warnings after the start, with every option of a first random choice,
/// and after the properties.
fn warned_lines(source: &str) -> Vec<u32> {
    let program = compile(source).unwrap_or_else(|errors| panic!("{source}{errors:?}"));
    let mut process = Process::new(&program, 0, 3, &[]);
    if let [Effect::Choose(options)] = process.react(Stimulus::Start).effects[..] {
        (0..options).for_each(|option| drop(process.clone().react(Stimulus::Chosen(option))));
    }
    assert_eq!(process.failure(), None, "{source}");
    for property in &program.properties {
        let views = vec![process.view_with_faults(property, Faults::default())];
        process.evaluate_property(property, views).expect(source);
    }
    program.difference_line.into_iter().chain(process.differences().iter().map(|it| it.0)).collect()
}

fn in_handler(body: &str, set: &str) -> String {
    format!("{HEAD}def on_start():\n    s = {set}\n    {}\n", body.replace('\n', "\n    "))
}

#[test]
fn handler_that_depends_on_the_order_has_a_warning() {
    for body in [
        "for x in s: step(x)",
        "for x in s: keep(x)",
        "for x in s: flag(x)",
        "for x in s: tell(x)",
        "for x in s: trace += x",
        "for x in s: count = 2 * count + ord(x)",
        "for x in s: table[x] = len(table)",
        "for x in s: table.setdefault(0, x)",
        "for x in s: set_timer('tick', ord(x))",
        "for x in s: decide(ord(x))",
        "for x in s: pass\nlast = x",
        "for x in s:\n    saved = x == 'a'\n    greet(x)\nsaved = None",
        "for x in s:\n    assert x == 'a' or count\n    count = 1",
        "for x in s: table['last'] = x",
        "last = next(iter(dict.fromkeys(s)))",
        "for x in same(s): keep(x)",
        "pair(*s)",
        "last = list(s) == list(set('cab'))",
        "last = sum(i * ord(x) for i, x in enumerate(s))",
        "last = sum([[x] for x in s], [])",
        "last = sum((count := 2 * count + ord(x)) for x in s)",
        "last = sum(is_new(x) for x in s)",
        "last = all(x != 'a' and table[x] for x in s)",
        "d = defaultdict(int)\ncount = sum(d[x] for x in s)\nlast = list(d)",
        "for x in list(s): keep(x)",
        "for i, x in enumerate(s): table[i] = x",
        "[keep(x) for x in s]",
        "list(map(keep, s))",
        "last = any(is_new(x) for x in s)\ncount = 0",
        "last = set(s).pop()",
        "last = list(s)",
        "last, _, _ = s",
        "last = max(s, key=len)",
        "last = sorted(s, key=len)",
        "last = ''.join(s) == 'bac'",
        "last = reduce(lambda a, b: b, s)",
    ] {
        for set in SETS {
            assert!(!warned_lines(&in_handler(body, set)).is_empty(), "{body} with {set}");
        }
    }
}

#[test]
fn handler_that_does_not_depend_on_the_order_has_none() {
    for body in [
        "for x in sorted(s): step(x)",
        "for x in s: mark(x)",
        "for x in s: greet(x)",
        "for x in s: log(x)",
        "for x in s: count = max(count, ord(x))",
        "for x in s: table[x] = 0",
        "for x in s: table[x] = 0\nsend(1, 'note', table)",
        "saved = [{x: {y: 0 for y in s} for x in s}]",
        "for x in s: set_timer('tick', 100)",
        "count = sum(1 for x in s if x > 'a')",
        "last = any(x == 'b' for x in s), min(s), len(list(s))",
        "marks = {x + x for x in s}",
        "marks.update(s)\nfor x in s: greet(x)\nfor x in marks: count += 1",
        "last = choice(list(s))",
        "last = sample(list(s), 1)",
    ] {
        for set in SETS {
            assert_eq!(warned_lines(&in_handler(body, set)), [], "{body} with {set}");
        }
    }
}

#[test]
fn every_arrangement_of_three_items_is_tried() {
    for order in ["ace", "aec", "cae", "cea", "eac", "eca"] {
        let body =
            format!("for x in s: step(x * (x in 'ace'))\nlast = trace == '{order}'\ntrace = ''");
        assert!(!warned_lines(&in_handler(&body, "set('abcdef')")).is_empty(), "{order}");
    }
}

#[test]
fn warning_names_the_loop_that_matters() {
    let source = in_handler("for x in s: mark(x)\nfor x in s: keep(x)", SETS[0]);
    assert_eq!(warned_lines(&source), [source.lines().count() as u32]);
}

#[test]
fn large_set_may_be_summed_but_is_never_trusted_untried() {
    let difference = |body: &str, size: u32| {
        let program = compile(&in_handler(body, &format!("set(range({size}))"))).expect(body);
        let mut process = Process::new(&program, 0, 3, &[]);
        process.react(Stimulus::Start);
        process.differences().first().map(|(_, difference)| *difference)
    };
    for body in [
        "count = sum(s)",
        "count = sum(x for x in s if x % 3 == me)",
        "count = sum([2 * x for x in s])",
        "last = all(x >= 0 for x in s)",
        "marks = {x % 7 for x in s}",
    ] {
        assert_eq!(difference(body, 5000), None, "{body}");
    }
    assert_eq!(difference("for x in s: count += x", 300), None);
    assert_eq!(difference("for x in s: count += x", 5000), Some(Difference::TooManyOrders));
}

#[test]
fn top_level_and_properties_are_checked_too() {
    let helper = "def number(s):\n    x = 0\n    for i in s: x = 10 * x + i\n    return x\n";
    for code in
        ["first = number({1, 2})", "def always_x(processes):\n    return number({1, 2}) == 12"]
    {
        assert_eq!(warned_lines(&format!("{helper}{code}\n")), [3], "{code}");
    }
}
