//! Tests each kind of difference from Python: its warning, and that following its advice works.

use bivalent_language::{Process, Stimulus, compile, in_language};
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

    assert_eq!(program.differs_from_python, !program.warnings.is_empty(), "{source}");
    Started {
        compiler_warnings: program.warnings.iter().map(ToString::to_string).collect(),
        runtime_warnings: program.runtime_warnings().iter().map(ToString::to_string).collect(),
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
const COMPILER_WARNINGS: [(&str, &str, &str); 27] = [
    (
        "x = row('a') ; x.append(2)",
        "Change the original",
        "rows['a'].append(2) ; assert row('a') == [1, 2]",
    ),
    (
        "if x := rows.get('a'): ; > x += [2]",
        "`x` is a copy",
        "rows['a'] += [2] ; assert row('a') == [1, 2]",
    ),
    (
        "x = rows.copy() ; x['a'].append(2)",
        "deepcopy",
        "x = deepcopy(rows) ; x['a'].append(2) ; assert row('a') == [1]",
    ),
    (
        "kept = items ; items.append(2)",
        "`items` and `kept`",
        "kept = deepcopy(items) ; items.append(2) ; assert kept == [3, 1]",
    ),
    (
        "kept = [[]] * n ; kept[0].append(1)",
        "separately",
        "kept = [[] for p in everyone] ; kept[0].append(1) ; assert kept[1] == []",
    ),
    (
        "x = [] ; kept = [x, x] ; kept[0].append(1)",
        "deepcopy(item)",
        "x = [] ; kept = [deepcopy(x), deepcopy(x)] ; kept[0].append(1) ; assert kept[1] == []",
    ),
    (
        "x = deepcopy([[]] * 2) ; x[0].append(1) ; log(x)",
        "several items",
        "x = deepcopy([[], []]) ; x[0].append(1) ; assert x == [[1], []]",
    ),
    (
        "for x in items: ; > items.remove(x)",
        "deepcopy(items)",
        "for x in deepcopy(items): ; > items.remove(x) ; assert items == []",
    ),
    (
        "for x in items: ; > items[1] = x",
        "range(len(items))",
        "for i in range(len(items)): ; > items[1] = items[i] ; assert items == [3, 3]",
    ),
    ("log((items, take()))", "in use elsewhere", "assert (deepcopy(items), take()) == ([3, 1], 1)"),
    (
        "def add(x=[]): ; > x.append(1) ; add()",
        "default value",
        "def add(x=[]): ; > x = deepcopy(x) ; > x.append(1) ; add()",
    ),
    (
        "def add(x): ; > x.append(1) ; y = [] ; add(y) ; log(y)",
        "does not change `y`",
        "def add(x): ; > x.append(1) ; y = [] ; add(deepcopy(y)) ; assert y == []",
    ),
    ("kept = send(0, 'ping')", "always `None`", "send(0, 'ping')"),
    ("kept = list({8, 1})", "Sets are sorted", "kept = sorted({8, 1}) ; assert kept == [1, 8]"),
    (
        "x = {'votes': {8, 1}} ; kept = x['votes'].pop()",
        "min(...)",
        "x = {'votes': {8, 1}} ; assert min(x['votes']) == 1",
    ),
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
        "x = defaultdict(int) ; log(x[1]) ; log(len(x))",
        "missing key",
        "x = defaultdict(int) ; log(x.get(1, 0)) ; assert len(x) == 0",
    ),
    (
        "x = defaultdict(lambda: take()) ; log(x[1])",
        "only once",
        "x = {} ; if 1 not in x: ; > x[1] = take() ; assert x[1] == 1",
    ),
    (
        "x = [3] ; heappush(x, 1) ; heappush(x, 2) ; log(x[1])",
        "A heap",
        "x = [3] ; heappush(x, 1) ; heappush(x, 2) ; assert sorted(x)[1] == 2 and x[0] == 1",
    ),
    (
        "items.append(take())",
        "another order",
        "x = take() ; items.append(x) ; assert items == [3, 1]",
    ),
    (
        "items[take() - 1] = 0",
        "another order",
        "x = take() - 1 ; items[x] = 0 ; assert items == [0]",
    ),
    ("kept = hash('a') % n", "`hash`", "assert sum(ord(c) for c in 'a') % n == 1"),
    ("kept = '\\101'", "escape", "assert '\\x41' == 'A'"),
    ("kept = '\\N{BULLET}'", "escape", "assert '\\u2022' == '•'"),
];

/// The same for the warnings that only a run gives.
const RUNTIME_WARNINGS: [(&str, &str, &str); 12] = [
    (
        "x = items ; x += row('a')",
        "x = x + y",
        "x = items ; x = x + row('a') ; assert items == [3, 1]",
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
        "kept = items is [3, 1]",
        "Write `==`",
        "assert items == [3, 1] and kept is None and (n > 1) is True",
    ),
    (
        "x = {1: defaultdict(int)} ; log(x[1][2])",
        "missing key",
        "x = {1: defaultdict(int)} ; assert x[1].get(2, 0) == 0",
    ),
    ("kept = Counter('a') in [{'a': 1}]", "dict(...)", "assert dict(Counter('a')) in [{'a': 1}]"),
    (
        "kept = Counter({'a': 0}) == Counter()",
        "dict(...)",
        "assert dict(Counter({'a': 0})) != dict(Counter())",
    ),
    (
        "x = [3, 1] ; kept = heappop(x)",
        "heapify",
        "x = [3, 1] ; heapify(x) ; assert heappop(x) == 1",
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
fn everyday_code_with_one_reference_gets_no_warning() {
    for body in [
        "x = row('a') ; if x: ; > rows['a'].append(2)",
        "kept = items ; items = [] ; items.append(1)",
        "x = items ; items = [] ; for i in x: ; > items.append(i)",
        "x = rows.pop('a') ; x.append(1) ; rows['c'] = x ; rows['c'].append(2)",
        "for key in rows: ; > rows[key].append(1) ; > log(key)",
        "for key, value in rows.items(): ; > rows[key] = value + [1]",
        "for i, x in enumerate(items): ; > items[i] = x + 1",
        "for x in items: ; > if x == 1: ; > > items.remove(x) ; > > break",
        "kept = [Box([]), Box([])] ; kept = [b for b in kept if not b.value] ; kept[0].value.append(1)",
        "kept = [None] * n ; kept[0] = [] ; kept[0].append(1)",
        "x = {'term': 1, 'log': []} ; kept = x['term'] ; x['log'].append(kept)",
        "kept = max(sorted(rows), key=lambda key: len(rows[key])) ; rows['a'].append(1)",
        "x = len(items) ; kept = x ; kept += items[0]",
        "def grown(x): ; > x.append(1) ; > return x ; kept = grown([])",
        "x = defaultdict(set) ; x[1].add(2) ; if len(x[1]) > 0: ; > log(len(x))",
        "kept = Point([], []) ; x = kept.x ; kept.y.append(1) ; log(x)",
        "[send(p, 'ping') for p in others]",
    ] {
        assert_no_warning(&in_handler(body));
    }
}

#[test]
fn sharing_is_followed_between_handlers_and_into_properties() {
    for text in [
        "a = [] ; b = None ; def on_start(): ; > b = a ; def on_go(): ; > a.append(1)",
        "a = [] ; b = [] ; c = [] ; def on_go(): ; > c.append(1) ; def on_move(): ; > c, b = b, [] ; def on_start(): ; > b = a",
        "a = list([[]] * 2) ; def on_start(): ; > a[0].append(1)",
        "a = [[]] * 2 ; def on_start(): ; > b = deepcopy(a) ; > b[0].append(1) ; > log(b)",
        "a = [] ; def never_long(processes): ; > x = processes[0].a ; > x.append(1) ; > return False",
        "a = [[]] ; def walk(x, depth): ; > if depth: ; > > walk(x[0], depth - 1) ; > else: ; > > x.append(1) ; def on_start(): ; > walk(a, 1)",
    ] {
        assert!(start(text).compiler_warnings.contains("copy"), "{text}");
    }
    assert_no_warning(
        "a = [] ; b = [] ; def on_go(): ; > a.append(1) ; def on_start(): ; > b, a = a, []",
    );
}

#[test]
fn long_chain_of_calls_is_analysed_once_for_each_function() {
    let call = |index: usize| format!("def f{index}(x): ; > f{0}(x) ; > f{0}(x) ; ", index + 1);
    let chain: String = (0..1000).map(call).collect();
    let program =
        |last| format!("a = [] ; def on_go(): ; > f0(a) ; {chain}def f1000(x): ; > {last}");
    assert_no_warning(&program("log(x)"));
    assert!(start(&program("x.append(1)")).compiler_warnings.contains("`x` is a copy"));
}

#[test]
fn program_beyond_the_budget_gets_a_warning() {
    let variables: String = (0..200).map(|index| format!("v{index} = [] ; ")).collect();
    let moves: String = (1..200).map(|index| format!(" ; > v{index} = v{}", index - 1)).collect();
    let warnings = start(&format!("{variables}def on_go():{moves}")).compiler_warnings;
    assert!(warnings.contains("too many variables"), "{warnings}");
}

#[test]
fn shipped_programs_do_not_differ_from_python() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols/programs");
    let folders = std::fs::read_dir(root).expect("a folder").flatten();
    let files =
        folders.flat_map(|it| ["program.py", "exercise.py"].map(|name| it.path().join(name)));

    let mut count = 0;
    for path in files.filter(|path| path.is_file()) {
        let source = std::fs::read_to_string(&path).expect("a program");
        let program = compile(&in_language(&source, Language::English)).expect("no errors");
        assert!(!program.differs_from_python, "{}: {:?}", path.display(), program.warnings);
        count += 1;
    }
    assert!(count >= 40, "{count}");
}

#[test]
fn order_of_a_set_is_followed_through_calls_and_messages() {
    let head = "out = [] ; def keep(x): ; > out.append(x) ; def voters(): ; > return {8, 1}";
    for rest in [
        "def on_start(): ; > for x in voters(): ; > > keep(x)",
        "def on_start(): ; > send(0, 'set', voters()) ; def on_set(sender, s): ; > keep(next(iter(s)))",
    ] {
        let warnings = start(&format!("{head} ; {rest}")).compiler_warnings;
        assert!(warnings.contains("Sets are sorted"), "{rest}: {warnings}");
    }
}
