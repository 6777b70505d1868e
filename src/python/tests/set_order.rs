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
        "last = str(s)",
        "last = f'{[{0: s}]!r}'",
        "y = ''\nfor x in s: y = x\nlast = y",
        "for x in s:\n    if (y := x) == 'z': return\nlast = y",
        "for x in s: pass\nlast = (lambda: x)()",
        "y = ''\ndef note(x):\n    nonlocal y\n    y = x\nfor x in s: note(x)\nlast = y",
        "d = defaultdict(int)\nlast = any(x == 'a' or d[x] for x in s), len(d)",
        "for x in s:\n    if x == 'b': saved = 1\n    greet(x)",
        "t = set(s)\nfor x in t:\n    if x == 'c':\n        t.remove(x)\n        t.add('C')",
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
        "last = list(s) == list(s)",
        "text = str(s)\nlog(text)",
        "t = set(s)\nwhile t: mark(t.pop())",
        "last = sample(list(s), 1)",
    ] {
        for set in SETS {
            assert_eq!(warned_lines(&in_handler(body, set)), [], "{body} with {set}");
        }
    }
}

/// Returns the first warning of a handler with the set `s`.
fn difference(body: &str, set: &str) -> Option<Difference> {
    let program = compile(&in_handler(body, set)).expect(body);
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);
    assert_eq!(process.failure(), None, "{body}");
    process.differences().first().map(|(_, difference)| *difference)
}

fn permutations(letters: &str) -> Vec<String> {
    if letters.len() < 2 {
        return vec![letters.to_owned()];
    }
    let starting_with = |first: char| {
        let others = permutations(&letters.replace(first, ""));
        others.into_iter().map(move |rest| format!("{first}{rest}"))
    };
    letters.chars().flat_map(starting_with).collect()
}

#[test]
fn every_order_of_up_to_five_items_is_tried() {
    for letters in ["ab", "abc", "abcd", "abcde"] {
        for order in permutations(letters) {
            let found = difference(
                &format!("last = ''.join(s) == '{order}'"),
                &format!("set('{letters}')"),
            );
            assert_eq!(found, Some(Difference::SetOrder), "{order}");
        }
    }
}

#[test]
fn every_combination_of_the_orders_of_two_sets_is_tried() {
    for first in permutations("abc") {
        for second in permutations("abc") {
            // The second set is met only in one order of the first.
            let body = format!("last = ''.join(s) == '{first}' and ''.join(set(s)) == '{second}'");
            assert_eq!(difference(&body, SETS[0]), Some(Difference::SetOrder), "{body}");
        }
    }
}

#[test]
fn every_order_of_a_dict_from_a_set_is_tried_in_later_steps() {
    for order in permutations("abcd") {
        let source = format!(
            "table = dict.fromkeys(set('abcd'))\nlast = None\n\
             def on_start():\n    last = ''.join(table) == '{order}'\n"
        );
        assert_eq!(warned_lines(&source), [1], "{order}");
    }
}

#[test]
fn warning_names_the_loop_that_matters() {
    let source = in_handler("for x in s: mark(x)\nfor x in s: keep(x)", SETS[0]);
    assert_eq!(warned_lines(&source), [source.lines().count() as u32]);

    let source = in_handler("for x in s: keep(x)\nfor x in s: mark(x)", SETS[0]);
    assert_eq!(warned_lines(&source), [source.lines().count() as u32 - 1]);
}

#[test]
fn large_set_has_no_warning_where_its_order_cannot_matter() {
    for body in [
        "count = sum(s)",
        "count = sum(x for x in s if x % 3 == me)",
        "count = sum([same(x) for x in s])",
        "count = len([x for x in s if x % 2])",
        "last = all(x >= 0 for x in s), all(x > 0 for x in s), any(x == 3 for x in s)",
        "last = any(x + y == 3 for x in s for y in set(range(9)))",
        "marks = {x % 7 for x in s} | set(x % 9 for x in s)",
        "last = sorted(s), sorted(list(s)), sorted((-x for x in s), reverse=True)",
        "last = min(s), max((x % 3 for x in s), default=0)",
        "last = max(s, key=lambda x: x if x > 3 else 0), sorted(s, key=lambda x: -x)",
        "for x in s: assert x >= 0",
        "for x in s:\n    y = x + 1\n    if y == 0: return\nfor x in s: log(x)",
        "for x in s:\n    if x < n: send(x, 'note', x)",
        "log(f'{s}')",
    ] {
        assert_eq!(difference(body, "set(range(500))"), None, "{body}");
    }
}

#[test]
fn large_set_is_never_trusted_untried() {
    for body in [
        "last = ''.join(s) == 'bdface'",
        "for x in s: count += 1",
        "for x in s:\n    if x == 'c': break",
        "y = ''\nfor x in s:\n    assert y + x != 'ac'\n    y = x",
        "last = max(s, key=len)",
        "last = max([[] for x in s])",
        "last = any(x == 'a' or table[x] for x in s)",
        "last = str(s)",
    ] {
        assert_eq!(difference(body, "set('abcdef')"), Some(Difference::TooManyOrders), "{body}");
    }

    let many = "last = len([list(set(s)) for _ in range(9)])";
    assert_eq!(difference(many, SETS[0]), Some(Difference::TooManyOrders));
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
