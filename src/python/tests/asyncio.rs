//! Tests the forms and errors of locks, `gather` and `create_task`. `cpython` compares their order
//! of execution with asyncio's.

use crate::harness::format_diagnostics;
use bivalent_python::{Effect, Process, Stimulus, compile};

/// Returns a program whose `on_start` has this body from line 2 on.
fn program(body: &str) -> String {
    let body = body.replace('\n', "\n    ");
    format!(
        "async def on_start():\n    {body}\n\
         seen = []\n\
         lock = asyncio.Lock()\n\
         is_open = False\n\
         def on_open():\n    is_open = True\n\
         def on_get(sender, key=0, other=0):\n    return key\n\
         async def note(value, *more, last=0):\n    seen.append((value, more, last))\n    \
             return value\n\
         async def hold(held, name):\n    async with held:\n        seen.append(name)\n        \
             await wait_until(lambda: is_open)\n"
    )
}

fn started(source: &str) -> Process {
    let program = compile(source).unwrap_or_else(|errors| panic!("{source}\n{}", errors[0]));
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);
    process
}

/// Returns the value of `seen` in a process without errors or warnings.
fn seen(process: &Process) -> String {
    let program = process.program();
    assert_eq!(process.failure(), None);
    assert_eq!((&program.warnings[..], &process.differences()[..]), (&[][..], &[][..]));

    let index = program.variables.iter().position(|it| it.name == "seen").expect("a variable");
    process.variables()[index].to_literal()
}

#[test]
fn task_starts_after_its_creator_and_spawn_before() {
    let body = "asyncio.create_task(note(1))\nspawn(note(2))\nseen.append(3)";
    assert_eq!(seen(&started(&program(body))), "[(2, (), 0), 3, (1, (), 0)]");
}

#[test]
fn arguments_of_a_task_are_evaluated_when_it_is_created() {
    let body = "x = [1]\nasyncio.create_task(note(len(x), *x, last=x))\nx.append(2)";
    assert_eq!(seen(&started(&program(body))), "[(1, (1,), [1, 2])]");

    let body = "x = [7]\nasyncio.create_task(call(1, 'get', *x))\nx.append(8)";
    let mut process = Process::new(&compile(&program(body)).expect("it compiles"), 0, 3, &[]);
    let effects = process.react(Stimulus::Start).effects;
    let [Effect::Send { message, .. }] = &effects[..] else { panic!("{effects:?}") };
    assert_eq!(format!("{} {}", message.fields[0], message.fields[1]), "7 0");
}

#[test]
fn every_form_of_import_works() {
    for (import, prefix) in [
        ("", ""),
        ("import asyncio", "asyncio."),
        ("import asyncio as aio", "aio."),
        ("from asyncio import Lock, create_task, gather", ""),
    ] {
        let source = format!(
            "{import}\nseen = []\nlock: {prefix}Lock = {prefix}Lock()\n\
             async def one():\n    async with lock:\n        seen.append(1)\n\
             async def on_start():\n    {prefix}create_task(one())\n    \
                 await {prefix}gather(one())\n"
        );
        assert_eq!(seen(&started(&source)), "[1, 1]", "{import}");
    }
}

#[test]
fn each_key_of_a_defaultdict_gets_its_own_lock() {
    for factory in ["asyncio.Lock", "Lock", "lambda: asyncio.Lock()"] {
        let body = format!(
            "locks = defaultdict({factory})\n\
             await asyncio.gather(*[hold(locks[key], key) for key in 'aab'])"
        );
        let mut process = started(&program(&body));
        assert_eq!((&*seen(&process), process.waits_for_lock()), ("['a', 'b']", true));

        process.react(Stimulus::Input("open".into(), None));
        assert_eq!((&*seen(&process), process.waiting()), ("['a', 'b', 'a']", Vec::new()));
    }
}

#[test]
fn lock_is_not_reentrant_and_a_restart_frees_it() {
    let process = started(&program("async with lock:\n    await hold(lock, 'inner')"));
    assert_eq!((&*seen(&process), process.waits_for_lock()), ("[]", true));
    assert_eq!(process.after_crash(&process.disk()), process.initial());
}

#[test]
fn finished_tasks_leave_nothing_in_the_state() {
    let body = "await asyncio.gather(hold(lock, 1), hold(lock, 2))\nseen.clear()\nis_open = False";
    let mut process = started(&program(body));
    process.react(Stimulus::Input("open".into(), None));
    assert_eq!(process, process.initial());
}

#[test]
fn endless_chain_of_tasks_is_a_runtime_error() {
    let source = "async def again():\n    create_task(again())\n\
                  def on_start():\n    create_task(again())\n";
    assert!(format_diagnostics(source).contains("takes too long"));
}

#[test]
fn each_error_says_what_to_write_instead() {
    for (body, advice) in [
        ("task = asyncio.create_task(note(1))", "a line of its own"),
        ("seen.append(asyncio.create_task(note(1)))", "a line of its own"),
        ("await asyncio.create_task(note(1))", "`await helper(...)`"),
        ("asyncio.create_task(note)", "one call of an `async def`"),
        ("asyncio.create_task(call(1, 'get', timeout=5))", "`except TimeoutError:`"),
        ("asyncio.gather(note(1))", "`results = await asyncio.gather("),
        ("await asyncio.gather(*seen)", "Write the calls inside `gather`"),
        ("await asyncio.gather(note(x) for x in seen)", "Write the calls inside `gather`"),
        ("await asyncio.gather(await note(1))", "without `await`"),
        ("await asyncio.gather(note(await note(1)))", "`result = await ...`"),
        ("await asyncio.gather(note(1), return_exceptions=True)", "catches `TimeoutError`"),
        ("await asyncio.gather(call(1, 'get', timeout=5))", "`except TimeoutError:`"),
        ("await asyncio.gather(call(1, 'gte'))", "`get`?"),
        ("await asyncio.gather(on_start())", "Write a loop"),
        ("await asyncio.wait_for(note(1), 5)", "`timeout=100`"),
        ("await asyncio.gather(asyncio.sleep(1))", "milliseconds"),
        ("from asyncio import sleep", "milliseconds"),
        ("from asyncio import *", "only `Lock`, `gather`, `create_task` and"),
        ("import threading", "`await sleep(1)` at its start"),
        ("seen = asyncio.Event()", "`await wait_until("),
        ("await lock.acquire()", "`async with lock:`"),
        ("lock.release()", "`async with lock:`"),
        ("with lock:\n    pass", "`async with lock:`"),
        ("async with lock as held:\n    pass", "`async with lock:`"),
        // A runtime error.
        ("async with seen:\n    pass", "needs a lock, but this is a list"),
    ] {
        let found = format_diagnostics(&program(body));
        let is_expected =
            found.starts_with("2:") && found.contains(advice) && !found.contains('\n');
        assert!(is_expected, "{body}\n{found}");
    }

    let plain = "lock = Lock()\ndef on_start():\n    async with lock:\n        pass\n";
    assert!(format_diagnostics(plain).contains("write `async def on_start`"));
}

#[test]
fn number_of_locks_in_one_statement_is_limited() {
    let body = format!("async with {}:\n    pass", ["lock"; 100].join(", "));
    assert!(format_diagnostics(&program(&body)).contains("nested too deeply"));
}

#[test]
fn loop_over_a_deque_fails_if_another_task_has_resized_it() {
    for (change, fails) in [
        ("queue.append(3)", true),
        ("queue.popleft()", true),
        ("queue.append(queue.popleft())", true),
        ("queue += [3]", true),
        ("del queue[0]", true),
        ("queue[0] = 3", false),
        ("queue[0].append(3)", false),
        ("queue.extend([])", false),
        ("queue = deque()", false),
    ] {
        let mut process = started(&format!(
            "queue = deque([[], []])\nis_open = False\n\
             async def on_start():\n    for item in queue:\n        await wait_until(lambda: is_open)\n\
             def on_change():\n    {change}\n\
             def on_open():\n    is_open = True\n"
        ));
        process.react(Stimulus::Input("change".into(), None));
        assert_eq!(process.failure(), None, "{change}");

        process.react(Stimulus::Input("open".into(), None));
        let error = process.failure().map_or_default(ToString::to_string);
        assert_eq!(error.contains("deque has changed"), fails, "{change}: {error}");
    }
}

#[test]
fn earlier_changes_to_a_deque_are_no_part_of_the_state() {
    let first = started("queue = deque([1])\ndef on_turn():\n    queue.append(queue.popleft())\n");
    let mut second = first.clone();
    second.react(Stimulus::Input("turn".into(), None));
    assert_eq!(first, second);
}
