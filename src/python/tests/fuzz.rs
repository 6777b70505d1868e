//! Fuzz tests: compiling and running any input terminates within its budget and without a panic.

use crate::harness::{
    EXAMPLES, body_diagnostics, example_source, format_diagnostics, library_names, property_holds,
};
use bivalent_python::{
    Faults, FlowGraph, MAX_MEMORY, Message, Process, Program, Shown, Stimulus, Value, compile,
};
use bivalent_testing::sample_size;
use bivalent_wire::words::Language;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use std::sync::Arc;

/// Source fragments from which random programs are built.
const PIECES: &str = "\n¦\n    ¦\n        ¦\t¦ ¦(¦)¦[¦]¦{¦}¦,¦:¦.¦=¦==¦+=¦-¦*¦//¦%¦|¦<¦\"¦'¦f\"{¦}\"¦#¦def on_x(a):¦def f():¦\
    if ¦elif ¦else:¦for x in ¦ in ¦ if ¦ else ¦ and ¦ not ¦return ¦pass¦assert ¦x¦y¦votes¦f()¦f(x)¦me¦others¦\
    range(¦send(others, \"x\", 1)¦set_timer(\"x\", 1)¦choice(others)¦x = [x, x]¦x = x + x¦x.append(x)¦x[0]¦\
    while ¦break¦del ¦global ¦nonlocal ¦lambda ¦lambda x=¦:=¦;¦**¦->¦\\¦\"\"\"¦import ¦key=¦math.¦set.¦\
    async ¦await ¦async with ¦Lock()¦gather(¦create_task(¦try:¦except TimeoutError:¦class ¦@¦/¦: show = ¦x[1:]¦0¦1¦9999999999¦None¦True¦é¦：¦“¦\u{3000}¦\u{feff}¦\r\n";

/// Programs with the constructs that no example has.
const OTHER_PROGRAMS: [&str; 6] = [
    include_str!("../../../tests/samples/program-asyncio-gather.py"),
    include_str!("../../../tests/samples/program-asyncio-lock.py"),
    include_str!("cpython/classes.py"),
    include_str!("../../../tests/programs/calls/idempotency.py"),
    include_str!("../../../tests/programs/calls/oversell.py"),
    include_str!("../../../tests/programs/calls/retry.py"),
];

/// Computes a value's size independently of the interpreter's own accounting.
fn size(value: &Value) -> u32 {
    match value {
        Value::Text(text) => 1 + text.len() as u32 / 16,
        Value::Tuple(items) | Value::List(items) | Value::Set(items) => {
            1 + items.iter().map(size).sum::<u32>()
        }
        Value::Dict(entries) => {
            1 + entries.iter().map(|(key, value)| size(key) + size(value)).sum::<u32>()
        }
        _ => 1,
    }
}

/// Returns one event for each of the program's handlers, and the result of a random choice.
fn stimuli(program: &Program, value: &Value) -> Vec<Stimulus> {
    let mut all = vec![Stimulus::Start, Stimulus::Chosen(1)];
    for handler in &program.messages {
        let fields = Arc::new(vec![value.clone(); handler.fields.len()]);
        all.push(Stimulus::Receive(
            1,
            Message { kind: handler.name.clone(), fields, call: Some(0) },
        ));
    }
    all.extend(program.timers.iter().map(|timer| Stimulus::Timer(timer.name.clone(), [None; 2])));
    all.extend(program.inputs.iter().map(|input| Stimulus::Input(input.name.clone(), Some(3))));
    all
}

/// Compiles a program and, if it is valid, feeds a process every event with three different values.
fn assert_survives(source: &str) {
    let program = match compile(source) {
        Ok(program) => program,
        Err(diagnostics) => {
            assert!(
                !diagnostics.is_empty() && diagnostics.len() <= 40,
                "{source}\n{diagnostics:?}"
            );
            let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
            let are_chinese =
                diagnostics.iter().all(|one| one.message(Language::Chinese).contains(is_chinese));
            assert!(are_chinese, "{diagnostics:?}");
            return;
        }
    };
    let values = [Value::Int(2), Value::None, Value::list(vec![Value::Int(-1); 3])];
    for value in values {
        let mut process = Process::new(&program, 0, 3, &[]);
        let mut graph = FlowGraph::new(&program);
        for (step, stimulus) in (0..).zip(stimuli(&program, &value)) {
            graph.add_step(step, 0, &process, &stimulus, step, None);
            let reaction = process.react(stimulus);
            assert!(reaction.effects.len() <= 20_001, "{source}");
            process = process.after_crash(&process.disk());
        }
        process.quorums();
        for (_, subject) in Shown::ALL {
            let _ = process.shown(subject);
        }
        graph.key_events(&graph.arguments_of("decide"), &[], &[1], 1);
        let sizes: u32 = process.variables().iter().map(size).sum();
        assert!(sizes <= 3 * MAX_MEMORY, "{source}: {sizes}");
        for property in &program.properties {
            let view = process.view_with_faults(property, Faults::default());
            if let Some(finding) = graph.explain(property, &process, &[(0, view)]) {
                graph.key_events(&finding.witnesses, &[], &[1], 1);
            }
            let _ = property_holds(
                property,
                &process,
                vec![process.view_with_faults(property, Faults::default()); 3],
            );
        }
    }
}

/// Generates an example with a random span replaced by random fragments.
fn damaged() -> impl Strategy<Value = String> {
    let piece = vec(any_of(PIECES), 0..3).prop_map(|pieces| pieces.concat());
    let sources = EXAMPLES.into_iter().map(example_source);
    let example = select(sources.chain(OTHER_PROGRAMS.map(str::to_owned)).collect::<Vec<_>>());
    (example, any::<Index>(), 0..12_usize, piece).prop_map(|(source, at, length, piece)| {
        let letters: Vec<char> = source.chars().collect();
        let at = at.index(letters.len());
        let (before, rest) = letters.split_at(at);
        let after = &rest[length.min(rest.len())..];
        before.iter().copied().chain(piece.chars()).chain(after.iter().copied()).collect()
    })
}

/// Generates a random sequence of parts of the examples, split at `between`.
fn spliced(between: &'static str, most: usize) -> impl Strategy<Value = String> {
    let all = EXAMPLES.map(example_source).join(between);
    let parts: Vec<String> = all.split(between).map(str::to_owned).collect();
    vec(select(parts), 0..most).prop_map(move |parts| parts.join(between))
}

/// Leaf expressions of all types.
const LEAVES: &str = "x¦y¦votes¦me¦others¦1¦-3¦9223372036854775807¦\"ab\"¦None¦True¦[]¦{}¦set()¦(1, 2)¦[x, y]¦range(3)¦\
    f\"{x}\"¦(-9223372036854775807 - 1)¦0¦\"é{}%s\"¦f¦max¦list¦votes.get¦(lambda a=1: y)¦Counter(others)¦defaultdict(list)";

/// Expression templates with the operands `A` and `B`.
const EXPRESSIONS: &str = "(A + B)¦(A - B)¦(A * B)¦(A // B)¦(A % B)¦(A | B)¦(A & B)¦(A < B)¦(A == B)¦(A in B)¦(A and B)¦(not A)¦\
    (-A)¦round(A / B - A)¦(A < B / A)¦(A < B <= A)¦A[B]¦A[B:]¦A[:B]¦(A, B)¦[A, B]¦{A, B}¦{A: B}¦[A for y in B if A]¦{y: A for y in B}¦\
    (A if B else B)¦len(A)¦min(A, B)¦max(A)¦sum(A)¦any(A)¦sorted(A)¦list(A)¦set(A)¦range(A)¦choice(A)¦\
    A.get(B)¦A.items()¦A.count(B)¦f(A)¦(A ** B)¦(A << B)¦(A >> B)¦(A ^ B)¦A[B:A:B]¦A[::B]¦[*A, *B]¦{**A}¦\
    (A)(B)¦f(*A)¦(y := A)¦f'{A:{B}}'¦sorted(A, key=B)¦any(A for y in B for x in A)¦(lambda y: A)(B)";

/// Statement templates with the operands `A` and `B`.
const STATEMENTS: &str = "x = A¦y = A¦x += A¦x *= A¦votes[A] = B¦x[A] = B¦x, y = A¦x.append(A)¦x.add(A)¦x.pop(A)¦x.remove(A)¦\
    if A: x = B¦for y in A: x = B¦for y in A: x = [x, y]¦send(A, \"ask\", B)¦set_timer(\"look\", A, B)¦\
    decide(A)¦stamp(A)¦log(A)¦assert A, B¦return A¦while A: x = B¦del x[A]¦del x[A:B]¦x[A:B] = A¦x, *y = A¦x = y = A¦\
    votes.setdefault(A, B).append(A)¦votes.get(A, B)[A] = B¦send(0, A, *B)¦x.sort(key=A)";

fn any_of(all: &'static str) -> impl Strategy<Value = &'static str> {
    select(all.split('¦').collect::<Vec<_>>())
}

/// Substitutes two operands into a template.
fn fill((form, a, b): (&str, String, String)) -> String {
    form.replace('B', "\u{1}").replace('A', &a).replace('\u{1}', &b)
}

/// Generates expressions, most of which are ill-typed.
fn expression() -> impl Strategy<Value = String> {
    any_of(LEAVES).prop_map(str::to_owned).prop_recursive(3, 12, 2, |inner| {
        (any_of(EXPRESSIONS), inner.clone(), inner).prop_map(fill)
    })
}

fn statement() -> impl Strategy<Value = String> {
    (any_of(STATEMENTS), expression(), expression()).prop_map(fill)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(150, 1500),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn arbitrary_text_is_handled_safely(text in "\\PC{0,200}") {
        assert_survives(&text);
    }

    #[test]
    fn random_fragments_are_handled_safely(pieces in vec(any_of(PIECES), 0..60)) {
        assert_survives(&format!("x = [1]\nvotes = {{}}\n{}", pieces.concat()));
    }

    #[test]
    fn random_statements_are_handled_safely(lines in vec(statement(), 1..8)) {
        let lines = lines.join("\n    ");
        assert_survives(&format!(
            "x = [1]\ny = 2\nvotes = {{}}\n\ndef f(x):\n    return [x, y]\n\ndef on_look():\n    pass\n\ndef on_ask(sender, y):\n    {lines}\n"
        ));
    }

    #[test]
    fn mutated_examples_are_handled_safely(text in damaged()) {
        assert_survives(&text);
    }

    #[test]
    fn spliced_lines_are_handled_safely(text in spliced("\n", 40)) {
        assert_survives(&text);
    }

    #[test]
    fn spliced_functions_are_handled_safely(text in spliced("\n\n", 6)) {
        assert_survives(&text);
    }
}

#[test]
fn every_function_and_method_handles_any_arguments() {
    let arguments = [
        "[[2], 1]",
        "{1: 2}",
        "{1}",
        "'é{} %d'",
        "''",
        "2",
        "-9223372036854775807 - 1",
        "9223372036854775807",
        "None",
        "max",
    ];
    let list = arguments.join(", ");
    let names: Vec<&str> = library_names().collect();
    assert!(names.len() > 100);
    let calls = names.iter().flat_map(|name| [format!("{name}(*all)"), format!("x.{name}(*all)")]);
    for call in calls {
        let source = format!(
            "V = [{list}]\ndef on_ask(sender, a, b, c, count):\n    x = V[c]\n    \
             all = [V[a], V[b], V[c]][:count]\n    {call}\n"
        );
        let Ok(program) = compile(&source) else { continue };
        let process = Process::new(&program, 0, 3, &[]);
        // The numbers 0 to 999 select three arguments each. A stride of 7 keeps the test short.
        for code in (0..1000).step_by(7) {
            for count in 0..4 {
                let fields = [code % 10, code / 10 % 10, code / 100, count].map(Value::Int);
                let message = Message::new("ask", fields.into());
                let mut process = process.clone();
                process.react(Stimulus::Receive(1, message));
                assert!(process.variables().iter().map(size).sum::<u32>() < 100, "{call}");
            }
        }
    }
}

#[test]
fn expensive_operations_are_stopped() {
    for line in [
        "x = 'ab' * 10 ** 15",
        "x = f'{1:99999999999}'",
        "x = '1'.zfill(10 ** 15)",
        "x = ('a' * 99999).replace('', 'b' * 99999)",
        "x = ('a' * 99999).join(['b'] * 9999)",
        "x = list(product(range(99), repeat=9))",
        "x = product([1], repeat=10 ** 15)",
        "x = permutations(range(20))",
        "x = combinations(range(99), 50)",
        "x = list(range(40000))\nx = [*x, *x]",
        "x = [0] * 20000\nx = dict.fromkeys(range(999), x)",
        "x = tuple(range(20000))\nx = {x: 0 for i in range(9999)}",
        "x = [0] * 20000\nx = sorted(range(999), key=lambda i: x)",
        "x = tuple(range(9999))\ny = {x: 0}\nwhile True:\n    z = y[x]",
        "x = {}\nwhile True:\n    x = {0: x.get}",
        "x = None\nwhile True:\n    x = defaultdict(lambda: x)",
    ] {
        let errors = body_diagnostics(line);
        let is_explained =
            ["too large", "too long", "too deeply"].iter().any(|why| errors.contains(why));
        assert!(is_explained, "{line}: {errors}");
    }
}

#[test]
fn unbounded_growth_is_stopped() {
    let growing = [
        "x = [x, x]",
        "x = [x]",
        "x += x",
        "x = x + x + [1]",
        "x.append(x[:])",
        "x = [x for i in range(3)]",
        "x = x * 10",
        "votes[len(votes)] = x",
    ];
    for line in growing {
        let source = format!(
            "x = [1]\nvotes = {{}}\n\ndef on_ask(sender, value):\n    for i in range(40000):\n        {line}\n"
        );
        let errors = format_diagnostics(&source);
        let is_explained =
            ["too large", "too long", "too deeply"].iter().any(|why| errors.contains(why));
        assert!(is_explained, "{line}: {errors}");
    }
    let texts = "x = \"abc\"\nfor i in range(99):\n    x = f\"{x}{x}\"";
    assert!(body_diagnostics(texts).contains("too large"));
    let numbers = "x = 2\nfor i in range(99):\n    x *= x";
    assert!(body_diagnostics(numbers).contains("This number is too large"));
}

#[test]
fn deeply_nested_programs_fit_a_small_stack() {
    let deepest = || {
        let parentheses = |count| "(".repeat(count) + "1" + &")".repeat(count);
        assert_eq!(body_diagnostics(&format!("ballot = {}", parentheses(20))), "");
        assert!(
            body_diagnostics(&format!("ballot = {}", parentheses(5000)))
                .contains("nested too deeply")
        );
        assert!(
            body_diagnostics(&format!("ballot = 1{}", " + 1".repeat(5000))).contains("too long")
        );
        assert!(
            body_diagnostics(&format!("ballot = {}1", "not ".repeat(5000)))
                .contains("nested too deeply")
        );
        assert!(
            body_diagnostics(&format!("ballot = {}1", "- ".repeat(5000)))
                .contains("nested too deeply")
        );
        let blocks: String =
            (1..5000).map(|depth| format!("{}if me:\n", " ".repeat(depth))).take(200).collect();
        assert!(format_diagnostics(&format!("def f():\n{blocks}")).contains("nested too deeply"));
        let recursive = "def f(x):\n    if x:\n        return max([1 + f(x + 1)])\n\ndef on_ask(sender, value):\n    f(1)\n";
        assert!(format_diagnostics(recursive).contains("recurses too deeply"));
        for call in [
            "f(x)",
            "sorted([x], key=f)",
            "log.sort(key=lambda y: f(x))",
            "any(f(x) for a in log for b in log)",
            "defaultdict(lambda: f(x))",
            "list(map(f, log))",
            "send(0, 'ask', f(x=x))",
            "log[f(x)].append(1)",
        ] {
            let source =
                format!("log = [0]\ndef f(x):\n    {call}\ndef on_ask(sender, x):\n    f(1)\n");
            assert!(format_diagnostics(&source).contains("recurses too deeply"), "{call}");
        }
        for deep in ["lambda: ".repeat(5000) + "1", "2 ** ".repeat(5000) + "1"] {
            assert!(body_diagnostics(&format!("ballot = {deep}")).contains("nested too deeply"));
        }
        let loops = format!("ballot = [1{}]", " for x in others".repeat(100));
        assert!(body_diagnostics(&loops).contains("too long"));
    };
    // Half of the stack of a WebAssembly program.
    let thread = std::thread::Builder::new().stack_size(512 << 10).spawn(deepest);
    thread.expect("a thread").join().expect("a result");
}
