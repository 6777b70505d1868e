//! Tests that the ways in which the interpreter differs from Python change no verdict: its limits are
//! no counterexamples, and the order of a set costs the tick only if it matters.
#![cfg(feature = "cli")]

use super::files::Folder;

const MODEL: &str = "processes: assume = 3\nlinks: assume = 'reliable'\ncrashes: assume = 0\n";
const EXHAUSTIVE: &str = "--timeouts 1 --require-proof";
const NO_PROOF: i32 = 4;

/// Searches a program, checks the exit code, and returns all that is printed.
fn explore(test: &str, source: &str, options: &str, code: i32) -> String {
    let folder = Folder::new(&format!("interpreter-{test}"));
    folder.write("a.py", source);
    println!("{source}");
    folder.run(format!("explore a.py --workers 1 {options}").trim_end(), code)
}

#[test]
fn samples_have_their_results() {
    for (name, options, code, expected) in [
        ("two-leaders", "", 1, "p1 and p2 have leader = True"),
        ("versions", "", 0, "✓"),
        ("one-value", "", 0, "✓"),
        ("highest-ballot", "", 0, "✓"),
        ("sum-of-300", "", 0, "✓"),
        ("vector-clock", "", 0, "✓"),
        ("any-vote", "", 0, "✓"),
        ("correct-client", "", 0, "✓"),
        ("backoff", "--seconds 1", 0, "no proof"),
        ("string-hash", "--seconds 1", 0, "no proof"),
        ("slot", "--timeouts 3", 0, "clocks stand still"),
        ("crossing-offers", "", 1, "sets state to 'connected'"),
        ("waiting-task", "", 1, "line 13  await wait_until"),
    ] {
        let path = format!("{}/tests/programs/interpreter/{name}.py", env!("CARGO_MANIFEST_DIR"));
        let printed =
            explore("samples", &std::fs::read_to_string(path).expect(name), options, code);
        assert!(printed.contains(expected), "{printed}");
        assert!(expected != "✓" || !printed.contains("warning"), "{printed}");
    }
}

/// Returns a program in which p0 runs `body` once it has all three votes, and p1 runs `later` when p0
/// sends it `out`. Its property fails only if `out` is -1.
fn with_votes(body: &str, later: &str) -> String {
    let [body, later] = [body, later].map(|code| code.replace('\n', "\n    "));
    format!(
        "{MODEL}votes = set()\npairs = set()\nout = None\ncount = 0
def on_start():
    send(0, 'vote', 10 * me)
def on_vote(sender, value):
    votes.add(sender)
    pairs.add((sender, value))
    if len(votes) == n:
        finish()
        send(1, 'later', out)
def finish():
    {body}
def on_later(sender, got):
    {later}
def on_ping(sender):
    count += 1
def never_negative(processes):
    return processes[0].out == -1
"
    )
}

const TABLE: &str = "out = {p: 10 * p for p in votes}";

#[test]
fn program_that_ignores_the_order_of_its_sets_is_proved() {
    for (body, later) in [
        ("out = {me}.pop()", "pass"),
        ("out = next(iter({v > 100 for _, v in pairs}))", "pass"),
        ("out = list(votes - {0, 1})[0]", "pass"),
        ("out, = votes & {2}", "pass"),
        ("out = max(pairs, key=lambda pair: pair[0])[1]", "pass"),
        ("out = min(votes, key=lambda p: -p)", "pass"),
        ("out = sorted(pairs, key=lambda pair: pair[1])", "pass"),
        ("out = next(v for p, v in pairs if p == 1)", "pass"),
        ("for p in votes:\n    if p != me:\n        out = True\n        break", "pass"),
        ("for p, v in pairs:\n    if p == 2:\n        out = v\n        return", "pass"),
        ("out = 0\nfor p in votes:\n    if p > out:\n        out = p", "pass"),
        ("out = []\nfor p in votes:\n    out.append(p)\nout.sort()", "pass"),
        ("for p in votes:\n    send(p, 'ping')", "pass"),
        ("while votes:\n    count += votes.pop()", "pass"),
        ("for p in list(votes):\n    votes.discard(p)", "pass"),
        ("out = sum(i for i, _ in enumerate(votes))", "pass"),
        ("out = len(','.join(str(p) for p in votes))", "pass"),
        ("out = reduce(lambda a, b: a + b, votes)", "pass"),
        ("out = Counter(v > 0 for _, v in pairs).most_common(1)[0][0]", "pass"),
        ("out = sum(s for s in set(range(2000)))", "pass"),
        ("out = choice(list(votes))", "pass"),
        ("out = votes", "count = sum(p for p in got)"),
        (TABLE, "count = got[2] + len(got)"),
        (TABLE, "for p, v in got.items():\n    count = max(count, p + v)"),
        (TABLE, "out = dict(got)\nout[7] = 0\nassert out != got"),
        ("out = dict(pairs)", "assert got == {0: 0, 1: 10, 2: 20}"),
        ("out = {9: 0}\nout.update(pairs)", "count = next(iter(got))"),
    ] {
        explore("right-sets", &with_votes(body, later), EXHAUSTIVE, 0);
    }
}

#[test]
fn program_that_depends_on_the_order_of_a_set_is_not_proved() {
    let pass_on = "out = [dict(got)]\nsend(2, 'last', out)";
    let last = "def on_last(sender, tables):\n    count = list(tables[0])[0]\n";
    let property =
        "def always_first(processes):\n    return list(processes[0].out or [0])[0] == 0\n";
    let programs = [
        ("out = votes.pop()", "pass"),
        ("out = list(votes)[1]", "pass"),
        ("out = max(pairs, key=lambda pair: pair[1] > 0)", "pass"),
        ("for p in votes:\n    if p != me:\n        out = p\n        break", "pass"),
        ("out = dict(zip(votes, set(everyone)))", "pass"),
        ("for p in votes:\n    deliver(p)", "pass"),
        ("out = votes", "count = next(iter(got))"),
        (TABLE, "count = next(iter(got))"),
        (TABLE, "count = list(got.values())[1]"),
        (TABLE, "count = got.popitem()[0]"),
        (TABLE, "out = str(got)"),
        (TABLE, "del got[0]\ngot[7] = 0\nfor p in got:\n    count = 10 * count + p"),
        (TABLE, "count = max(got, key=lambda p: p > 0)"),
    ];
    let programs = programs.iter().map(|(body, later)| with_votes(body, later));
    let longer = [with_votes(TABLE, pass_on) + last, with_votes(TABLE, "pass") + property];
    for source in programs.chain(longer) {
        let printed = explore("wrong-sets", &source, EXHAUSTIVE, NO_PROOF);
        assert!(printed.contains("Sets are sorted"), "{printed}");
    }
}

#[test]
fn order_of_a_dict_is_followed_through_the_disk() {
    let program = |read: &str| {
        format!(
            "processes: assume = 1\nlinks: assume = 'reliable'\ncrashes: assume = 1, 'recover'
saved: disk = {{}}\nfirst = {read}
def on_start():
    saved.update({{p: 0 for p in {{1, 2}}}})
def never_nine(processes):
    return processes[0].first == 9
"
        )
    };
    let options = "--crashes 1 --require-proof";
    explore("disk", &program("sorted(saved, key=abs)"), options, 0);
    assert!(
        explore("disk", &program("list(saved)"), options, NO_PROOF).contains("Sets are sorted")
    );
}

/// Code that Python would run, and a part of the warning about the limit that it reaches.
const LIMITS: [(&str, &str); 14] = [
    ("x = 2 ** 64", "64-bit"),
    ("x = int(100 * 2 ** -1)", "64-bit"),
    ("x = 1 << 70", "64-bit"),
    ("x = int('1' * 30)", "64-bit"),
    ("x = ceil(10 ** 18 * 100 / 3)", "64-bit"),
    ("x = sum(range(10 ** 7))", "million operations"),
    ("x = [0] * 100_000", "too large"),
    ("x = depth(500)", "too deeply"),
    ("x = []; x.append(x)", "contain itself"),
    ("set_timer('tick', 2_000_000)", "1,000,000 ms"),
    ("for k in range(300): set_timer(('retry', k), 5)", "256 timers"),
    ("set_timer(('retry', 2 ** 40), 5)", "32 bits"),
    ("propose(2 ** 40)", "32 bits"),
    ("stamp(2 ** 63)", "64-bit"),
];

/// Returns a program that is correct if `code` runs to its end. A stop there would break its
/// invariant, miss its goals and keep its lock forever.
fn around(code: &str) -> String {
    format!(
        "{MODEL}lock = asyncio.Lock()\nbegun = 0\nended = 0\ndone = 0
async def on_start():
    if me == 0:
        await asyncio.gather(ask(), ask())
async def ask():
    async with lock:
        await call(1, 'work')
        done += 1
def on_work(sender):
    begun += 1
    {code}
    ended += 1
def depth(k):
    return k and depth(k - 1)
def unused():
    set_timer('tick', 1)
    set_timer(('retry', 0), 1)
def on_tick():
    pass
def on_retry(k):
    pass
def always_balanced(processes):
    return processes[1].begun == processes[1].ended
def eventually_done(processes):
    return processes[0].done == 2
def reachable_end(processes):
    return processes[1].ended == 2
"
    )
}

#[test]
fn limit_in_a_handler_gives_no_proof_and_its_cause() {
    explore("handlers", &around("pass"), EXHAUSTIVE, 0);
    for (code, cause) in LIMITS {
        let printed = explore("handlers", &around(code), EXHAUSTIVE, NO_PROOF);
        assert!(printed.contains(cause), "{printed}");
    }

    let source = around(LIMITS[0].0);
    assert!(explore("handlers", &source, "--seconds 1", 0).contains("no proof"));
    let folder = Folder::new("interpreter-run");
    folder.write("a.py", &source);
    let printed = folder.run("run a.py", 0);
    assert!(printed.contains("limit of the interpreter"), "{printed}");
}

#[test]
fn limit_in_a_property_gives_no_proof_and_its_cause() {
    for (name, result) in [
        ("always_x", "big > 0"),
        ("never_x", "big < 0"),
        ("eventually_x", "big > 1"),
        ("eventually_always_x", "big > 1"),
        ("leads_to_x", "True, big > 1"),
        ("reachable_x", "big > 1"),
    ] {
        let source = format!(
            "{}def {name}(processes):\n    big = 2 ** (100 * processes[1].ended)\n    return {result}\n",
            around("pass")
        );
        assert!(explore("properties", &source, EXHAUSTIVE, NO_PROOF).contains("64-bit"));
    }
}

#[test]
fn malformed_property_is_an_error_and_no_counterexample() {
    for result in [
        "processes[1].ended",
        "[]",
        "[True, True]",
        "True, True, True",
        "[(True, True)] * 129",
        "[(True, True) for p in processes if not p.ended]",
        "None if processes[1].ended else (True, True)",
    ] {
        let source = format!("{}def leads_to_x(processes):\n    return {result}\n", around("pass"));
        let printed = explore("malformed", &source, EXHAUSTIVE, 2);
        assert!(printed.contains("must return a pair"), "{printed}");
        assert!(!printed.contains("Counterexample") && !printed.contains('✓'), "{printed}");
    }

    let goals = "def leads_to_x(processes):\n    return True, [False for p in processes]\n";
    let printed = explore("malformed", &(around("pass") + goals), EXHAUSTIVE, NO_PROOF);
    assert!(printed.contains("`all(...)`"), "{printed}");
}

#[test]
fn selected_property_is_the_one_explained() {
    // Both properties fail, the first one earlier or in the same step.
    for (other, options) in
        [("> 0", ""), ("> 0", "--timeouts 1"), ("> 1", ""), ("> 1", "--timeouts 1")]
    {
        let source = format!(
            "{MODEL}seen = 0
count = 0
def on_start():
    if me == 0:
        set_timer('retry', 100)
def on_retry():
    send([1, 1], 'charge')
def on_charge(sender):
    seen += 1
    count += 1
def never_seen(processes):
    return processes[1].seen {other}
def never_twice(processes):
    return processes[1].count > 1
"
        );
        let printed = explore("selected", &source, &format!("--property never_twice {options}"), 1);
        assert!(
            printed.contains("“never twice” is violated") && printed.contains("count = 2"),
            "{printed}"
        );
        assert!(!printed.contains("seen"), "{printed}");
    }
}

#[test]
fn limit_hides_neither_an_error_nor_a_violation_in_another_run() {
    for code in ["x = 1 // 0", "x = 0 ** -1", "x = 1 << -1", "set_timer('tick', 0)", "stamp(-1)"] {
        assert!(explore("errors", &around(code), EXHAUSTIVE, 1).contains("Counterexample"));
    }

    let source = with_votes("out = 2 ** 100 if choice([True, False]) else -1", "pass");
    assert!(explore("errors", &source, EXHAUSTIVE, 1).contains("never negative"));
}

#[test]
fn limit_that_only_a_reduction_reaches_costs_no_tick() {
    // A reduction delivers a message any number of times.
    let source = format!(
        "{MODEL}delay = 100
def on_start():
    send(0, 'busy')
def on_busy(sender):
    delay *= 10
    set_timer('retry', delay)
def on_retry():
    pass
def never_zero(processes):
    return processes[0].delay == 0
"
    );
    explore("reduction", &source, &format!("{EXHAUSTIVE} --reduce merging"), 0);
}
