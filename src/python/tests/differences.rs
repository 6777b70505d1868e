//! Tests each kind of difference from Python: its warning, and that following its advice works.

use bivalent_python::{Process, Stimulus, compile, in_language};
use bivalent_wire::words::Language;
use std::path::Path;

/// The outcome of starting a program.
struct Started {
    compiler_warnings: String,
    runtime_warnings: String,
}

/// Starts a program, which must not fail. ` ; ` stands for the end of a line, and `> ` at its start
/// for one level of indentation.
fn start(text: &str) -> Started {
    let indent = |line: &str| {
        let code = line.trim_start_matches("> ");
        "  ".repeat(line.len() - code.len()) + code + "\n"
    };
    let source: String = text.split(" ; ").map(indent).collect();
    let program = compile(&source).unwrap_or_else(|errors| panic!("{source}{errors:?}"));
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);
    assert_eq!(process.failure(), None, "{source}");

    assert_eq!(program.difference_line.is_some(), !program.warnings.is_empty(), "{source}");
    let differences = process.differences().into_iter();
    Started {
        compiler_warnings: program.warnings.iter().map(ToString::to_string).collect(),
        runtime_warnings: differences.map(|(line, it)| it.warning(line).to_string()).collect(),
    }
}

fn assert_no_warning(text: &str) {
    let Started { compiler_warnings, runtime_warnings } = start(text);
    assert_eq!(compiler_warnings + &runtime_warnings, "", "{text}");
}

/// Puts the lines of `body` into `on_start`, below some variables and helpers.
fn in_handler(body: &str) -> String {
    let head = "Point = namedtuple('Point', 'x y') ; @dataclass ; class Box: ; > value: list ; \
                rows = {'a': [1], 'b': [2]} ; items = [3, 1] ; kept = None ; \
                def row(key): ; > return rows[key] ; def take(): ; > return items.pop() ; \
                def on_ping(sender): ; > pass";
    format!("{head} ; def on_start(): ; > {}", body.replace(" ; ", " ; > "))
}

/// Code with a warning from the compiler, a part of the warning, and the code that it advises. The
/// assertions hold in CPython.
const COMPILER_WARNINGS: [(&str, &str, &str); 11] = [
    (
        "kept = 1 ; for kept in items: ; > pass",
        "local variable",
        "x = 1 ; for x in items: ; > pass",
    ),
    (
        "def add(x=[]): ; > x.append(1) ; add()",
        "at each call",
        "def add(x): ; > x.append(1) ; add([])",
    ),
    ("kept = send(0, 'ping')", "always `None`", "send(0, 'ping')"),
    ("x = rows.keys() ; log(len(x))", "list(...)", "x = list(rows.keys()) ; assert len(x) == 2"),
    (
        "x = zip(items, items) ; log(len(list(x)))",
        "list(...)",
        "x = list(zip(items, items)) ; assert len(x) == 2",
    ),
    (
        "y = 0 ; for x in (i for i in items if i > y): ; > y = x",
        "in advance",
        "y = 0 ; for x in list(i for i in items if i > y): ; > y = x ; assert y == 1",
    ),
    (
        "items.extend(i for i in [5, 5] if i not in items)",
        "in advance",
        "items.extend(list(i for i in [5, 5] if i not in items)) ; assert len(items) == 4",
    ),
    (
        "x = defaultdict(lambda: take()) ; log(x[1])",
        "only once",
        "x = {} ; if 1 not in x: ; > x[1] = take() ; assert x[1] == 1",
    ),
    ("kept = hash('a') % n", "`hash`", "assert sum(ord(c) for c in 'a') % n == 1"),
    ("kept = '\\101'", "escape", "assert '\\x41' == 'A'"),
    ("kept = '\\N{BULLET}'", "escape", "assert '\\u2022' == '•'"),
];

/// The same for the warnings that only a run gives.
const RUNTIME_WARNINGS: [(&str, &str, &str); 16] = [
    (
        "kept = len({asyncio.Lock(), asyncio.Lock()})",
        "what it protects",
        "x = {'a': asyncio.Lock(), 'b': asyncio.Lock()} ; assert len(set(x)) == 2",
    ),
    (
        "kept = sorted([asyncio.Lock(), asyncio.Lock()])",
        "cannot order",
        "x = {'b': asyncio.Lock(), 'a': asyncio.Lock()} ; assert [x[it] for it in sorted(x)][0] == x['a']",
    ),
    (
        "kept = next(iter(dict.fromkeys({8, 1})))",
        "Sets are sorted",
        "x = dict.fromkeys(sorted({8, 1})) ; assert next(iter(x)) == 1",
    ),
    ("kept = list({8, 1})", "Sets are sorted", "kept = sorted({8, 1}) ; assert kept == [1, 8]"),
    (
        "x = {'votes': {8, 1}} ; kept = x['votes'].pop()",
        "min(...)",
        "x = {'votes': {8, 1}} ; assert min(x['votes']) == 1",
    ),
    (
        "x = items ; kept = [x.pop() for i in chain(items)]",
        "in advance",
        "x = items ; assert [x.pop() for i in list(chain(items))] == [1, 3]",
    ),
    (
        "kept = defaultdict(lambda: rows)",
        "share one object",
        "x = defaultdict(lambda: list(others)) ; x[1].pop() ; assert x[2] == others",
    ),
    (
        "kept = asdict(Box([Box([])]))",
        "field by field",
        "assert asdict(Box([1])) == {'value': [1]}",
    ),
    ("kept = 1 in [True]", "int(...)", "assert 1 in [int(True)]"),
    ("kept = {0: 'a'}.get(False)", "int(...)", "assert {0: 'a'}.get(int(False)) == 'a'"),
    (
        "kept = max([None, 1])",
        "cannot order",
        "assert max(x for x in [None, 1] if x is not None) == 1",
    ),
    ("kept = (1, None) < (1, 2)", "cannot order", "assert (0, None) < (1, 2)"),
    ("kept = sorted([{2}, {1}])", "key=", "assert sorted([{2}, {1}], key=min) == [{1}, {2}]"),
    (
        "kept = (n, 1) is (3, 1)",
        "Write `==`",
        "assert items is not [3, 1] and kept is None and (n > 1) is True",
    ),
    ("kept = Counter('a') in [{'a': 1}]", "dict(...)", "assert dict(Counter('a')) in [{'a': 1}]"),
    (
        "kept = Counter({'a': 0}) == Counter()",
        "dict(...)",
        "assert dict(Counter({'a': 0})) != dict(Counter())",
    ),
];

#[test]
fn compiler_warns_and_its_advice_works() {
    for (body, expected, advised) in COMPILER_WARNINGS {
        let warnings = start(&in_handler(body)).compiler_warnings;
        assert!(warnings.contains(expected), "{body}: {warnings}");
        assert_no_warning(&in_handler(advised));
    }
}

#[test]
fn run_warns_at_its_line_and_the_advice_works() {
    for (body, expected, advised) in RUNTIME_WARNINGS {
        let source = in_handler(body);
        let Started { compiler_warnings, runtime_warnings } = start(&source);
        let line = format!("line {},", source.split(" ; ").count());
        assert_eq!(compiler_warnings, "", "{body}");
        assert!(runtime_warnings.starts_with(&line), "{body}: {runtime_warnings}");
        assert!(runtime_warnings.contains(expected), "{body}: {runtime_warnings}");
        assert_no_warning(&in_handler(advised));
    }
}

#[test]
fn everyday_code_gets_no_warning() {
    for body in [
        "x = row('a') ; x.append(2) ; assert rows['a'] == [1, 2]",
        "for key, value in rows.items(): ; > value.append(1) ; > log(key)",
        "for i, x in enumerate(items): ; > items[i] = x + 1",
        "for x in reversed(items): ; > items.remove(x) ; assert items == []",
        "x = [] ; for i in (i for i in items if i > 1): ; > x.append(i)",
        "kept = next(iter(rows)) ; kept = max(rows, key=lambda key: len(rows[key]))",
        "x = defaultdict(set) ; if not x[1]: ; > assert len(x) == 1",
        "assert rows.keys() == {'a', 'b'} and any(take() for i in range(2)) and items == [3]",
        "[send(p, 'ping') for p in others]",
    ] {
        assert_no_warning(&in_handler(body));
    }
}

#[test]
fn dict_that_gets_objects_after_losing_its_order_has_a_warning() {
    let program = |first| {
        format!(
            "logs = {{}} ; def on_start(): ; > logs[2] = {first} ; > logs[1] = {first} ; \
             > logs[1], logs[2] = [], [] ; > max(logs.values()).append(0)"
        )
    };
    assert!(start(&program("None")).runtime_warnings.contains("order was not kept"));
    assert_no_warning(&(program("[0]") + " ; > assert logs[2] == [0]"));
}

#[test]
fn runtime_warning_names_the_line_of_its_expression() {
    // `MET` meets a difference, and is true. The handler's body begins on line 4.
    for (body, line) in [
        ("if a > b: ; > pass ; elif MET: ; > pass", 6),
        ("if a > b: ; > pass ; elif not MET: ; > pass", 6),
        ("b -= 1 ; while not MET: ; > b += 1 ; > log(b)", 5),
        ("while b < 1001: ; > b += 1 ; > seen = {1: a} ; > seen[True] = b", 7),
        ("log([a, ; > MET])", 5),
        ("if a > b: ; > await sleep(1) ; elif MET: ; > pass", 6),
        ("b -= 1 ; asyncio.create_task(grow()) ; await wait_until(lambda: MET)", 6),
    ] {
        let body = body.replace("MET", "(a is b)").replace(" ; ", " ; > ");
        let head = if body.contains("await") { "async def" } else { "def" };
        let grow = "async def grow(): ; > b += 1";
        let text = format!("a = 1000 ; b = 1000 ; {head} on_start(): ; > {body} ; {grow}");

        let warnings = start(&text).runtime_warnings;
        assert!(warnings.starts_with(&format!("line {line},")), "{body}: {warnings}");
        assert_eq!(warnings.matches("line ").count(), 1, "{body}: {warnings}");
    }
}

#[test]
fn shipped_programs_do_not_differ_from_python() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols/cases");
    let folders = std::fs::read_dir(root).expect("a folder").flatten();
    let files =
        folders.flat_map(|it| ["program.py", "exercise.py"].map(|name| it.path().join(name)));

    let mut count = 0;
    for path in files.filter(|path| path.is_file()) {
        let source = std::fs::read_to_string(&path).expect("a program");
        let program = compile(&in_language(&source, Language::English)).expect("no errors");
        assert!(program.difference_line.is_none(), "{}: {:?}", path.display(), program.warnings);
        count += 1;
    }
    assert!(count >= 40, "{count}");
}
