//! Tests the errors, warnings and lines of programs that await. `cpython` tests their meaning.

use crate::harness::format_diagnostics;
use bivalent_python::{Effect, Message, Process, Stimulus, Value, compile};
use std::assert_matches;

/// Returns a program whose `on_start` has this body from line 2 on, with a handler and helpers.
fn program(body: &str) -> String {
    let body = body.replace('\n', "\n    ");
    format!(
        "async def on_start():\n    {body}\n\
         items = []\n\
         seen = 0\n\
         def on_get(sender):\n    return seen\n\
         def on_add(sender):\n    items.append(1)\n\
         async def pause(value):\n    await sleep(1)\n    return value\n\
         def plain():\n    pass\n"
    )
}

fn started(source: &str) -> (Process, Vec<Effect>) {
    let mut process = Process::new(&compile(source).expect("it compiles"), 0, 3, &[]);
    let effects = process.react(Stimulus::Start).effects;
    (process, effects)
}

fn sent(effects: &[Effect]) -> Message {
    let message = effects.iter().find_map(|effect| match effect {
        Effect::Send { message, .. } => Some(message.clone()),
        _ => None,
    });
    message.expect("a message")
}

#[test]
fn each_error_says_what_to_write_instead() {
    for (body, at, advice) in [
        ("seen = [await pause(x) for x in items]", "2:13", "`result = await ...`"),
        ("seen = seen or await pause(1)", "2:20", "`result = await ...`"),
        ("items[await pause(0)] = 1", "2:11", "`result = await ...`"),
        ("await pause(await pause(1))", "2:17", "`result = await ...`"),
        ("seen = call(1, 'get')", "2:12", "`await call(to,"),
        ("pause(1)", "2:5", "`await pause(...)`"),
        ("await plain()", "2:5", "Remove `await`"),
        ("await send(1, 'get')", "2:11", "`await call(to,"),
        ("await asyncio.sleep(1)", "2:11", "`await sleep(100)`"),
        ("await call(1, seen)", "2:11", "in quotes"),
        ("await call(1, 'gte')", "2:11", "`get`?"),
        ("await call(1, 'get', 5)", "2:11", "`def on_get(sender):`"),
        ("await call(1, 'get', timeout=5)", "2:34", "`except TimeoutError:`"),
        ("await wait_until(seen > 0)", "2:11", "`await wait_until(lambda: condition)`"),
        ("await on_start()", "2:5", "loop"),
        ("raise TimeoutError", "2:5", "return a value"),
        ("try:\n    pass\nexcept KeyError:\n    pass", "4:5", "Check first"),
        ("try:\n    pass\nexcept TimeoutError:\n    raise", "5:9", "by `finally`"),
        ("items = deque(maxlen=1)", "2:13", "`if len(queue) > limit:"),
        ("items.popitem(last=False)", "2:11", "removes the oldest"),
        ("spawn(plain())", "2:5", "one call of an `async def`"),
        ("spawn(pause)", "2:5", "one call of an `async def`"),
        ("seen = sorted(items, key=pause)", "2:30", "`await pause(...)`"),
        ("seen = lambda: await pause(1)", "2:20", "at the top level"),
        // Runtime errors.
        ("await call(others, 'get')", "2:11", "one process"),
    ] {
        let found = format_diagnostics(&program(body));
        let is_expected = found.starts_with(at) && found.contains(advice) && !found.contains('\n');
        assert!(is_expected, "{body}\n{found}");
    }
}

#[test]
fn a_first_draft_gets_all_its_errors_at_once() {
    let draft = "import socket\n\
                 limit: setting = 1\n\
                 def on_start():\n    limit = await call(1, 'get')\n    send(1, 'put')\n\
                 async def on_get(sender):\n    total = me and await sleep(1)\n    \
                 return total or await sleep(1)\n";
    let errors = compile(draft).expect_err("it has errors");
    let lines: Vec<u32> = errors.iter().map(|error| error.at.line).collect();
    assert_eq!(lines, [1, 3, 4, 5, 7, 8], "{errors:#?}");
}

#[test]
fn a_program_may_still_define_call_and_sleep() {
    let source = "def call(x):\n    return x\ndef sleep():\n    pass\n\
                  def on_start():\n    sleep()\n    assert call(1) == 1\n";
    assert_eq!(format_diagnostics(source), "");
}

#[test]
fn a_variable_stays_unassigned_across_an_await() {
    let body = "if me > 0:\n    late = 1\nawait call(1, 'get')\nseen = late";
    let (mut caller, effects) = started(&program(body));
    let reply = sent(&caller.clone().react(Stimulus::Receive(0, sent(&effects))).effects);
    caller.react(Stimulus::Receive(1, reply));
    assert_eq!(caller.failure().map(|error| error.at.line), Some(5));
}

#[test]
fn steps_and_waits_have_the_lines_and_names_of_the_author() {
    let body =
        "key = 7\ndead = key\nrow = await call(dead - 6, 'get')\nseen = row + key\nprint(seen)";
    let (mut caller, effects) = started(&program(body));
    let waiting = caller.waiting();
    assert_eq!((waiting[0].line, &waiting[0].variables[..]), (4, &[("key", &Value::Int(7))][..]));

    let answer = caller.clone().react(Stimulus::Receive(0, sent(&effects)));
    assert_eq!(answer.lines, Some((9, 10)));
    let reply = sent(&answer.effects);
    assert_eq!(caller.react(Stimulus::Receive(1, reply)).lines, Some((4, 6)));
    assert_eq!(caller.waiting(), []);
}

#[test]
fn only_the_callee_answers_and_only_a_call_of_this_incarnation() {
    let (mut caller, effects) = started(&program("await call(1, 'get')"));
    let reply = sent(&caller.clone().react(Stimulus::Receive(0, sent(&effects))).effects);
    caller.react(Stimulus::Receive(2, reply.clone()));
    assert_eq!(caller.waiting().len(), 1);

    let mut restarted = caller.after_crash(&[]);
    restarted.react(Stimulus::Start);
    let effects = restarted.react(Stimulus::Receive(1, reply)).effects;
    assert_matches!(&effects[..], [Effect::Ignore(why)] if why.starts_with("too late"));
    assert_eq!(restarted.waiting().len(), 1);
}

#[test]
fn a_spawned_invocation_must_catch_its_timeouts() {
    let source = |handler: &str| {
        format!(
            "def on_start():\n    spawn(ask())\ndef on_get(sender):\n    pass\n\
             async def ask():\n    try:\n        await call(1, 'get', timeout=5)\n    \
             {handler}:\n        pass\n"
        )
    };
    assert!(format_diagnostics(&source("finally")).contains("which `ask` does not catch"));
    assert_eq!(format_diagnostics(&source("except TimeoutError")), "");
}

#[test]
fn only_a_handler_can_spawn() {
    let source = "async def idle():\n    await wait_until(lambda: False)\n\
                  def begin():\n    spawn(idle())\nstarted = begin()\n";
    assert!(format_diagnostics(source).contains("Only an event handler"));
}

#[test]
fn a_runtime_error_does_not_run_finally() {
    for body in ["seen = 1 // me", "await pause(1 // me)"] {
        let source = program(&format!("try:\n    {body}\nfinally:\n    send(1, 'get')"));
        let (process, effects) = started(&source);
        assert!(process.failure().is_some() && effects.is_empty(), "{body}");
    }
}

#[test]
fn a_waiting_loop_sees_the_changes_of_other_handlers() {
    let run = |items: &str| {
        let (mut process, _) = started(&format!(
            "rows = {{'a': 1, 'b': 2}}\ngo = False\nseen = []\n\
             async def on_start():\n    for row in {items}:\n        \
                 await wait_until(lambda: go)\n        seen.append(row)\n\
             def on_go():\n    go = True\n    rows['b'] = 3\n"
        ));
        process.react(Stimulus::Input("go".into(), None));
        (process.variables()[9].to_literal(), process.differences().len())
    };
    assert_eq!(run("enumerate(rows.values())"), ("[(0, 1), (1, 3)]".to_owned(), 0));
    assert_eq!(run("list(rows.values())"), ("[1, 2]".to_owned(), 0));
    assert_eq!(run("chain(rows.values())"), ("[1, 2]".to_owned(), 1));
}
