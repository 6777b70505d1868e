//! Tests what a tick needs besides a search without a counterexample, and what it says.

use bivalent::export::{fix_verdicts, resolve_block};
use bivalent::wire::VerdictStatus::{Holds, Unknown};
use bivalent::wire::link::what_if::JudgedFix;
use bivalent::words::Language::{self, Chinese, English};
use bivalent_protocols::python::operation_count;

const LOCK: &str = include_str!("lock.py");
const SEATS: &str = include_str!("../../src/page/session/first-example.py");

/// Returns the verdict on the last fix of a block.
fn verdict_in(block: &str, language: Language) -> JudgedFix {
    let link = resolve_block(block, language, &|_| Err(String::new())).expect("a block").link;
    fix_verdicts(&link, language).pop().expect("a fix").1
}

fn verdict(block: &str) -> JudgedFix {
    verdict_in(block, English)
}

fn replaced(source: &str, old: &str, new: &str) -> String {
    assert!(source.contains(old), "{old}");
    source.replace(old, new)
}

fn assert_deadlocks(fix: &JudgedFix) {
    assert_eq!((fix.status, &*fix.headline, &fix.tick), (Unknown, "It can deadlock.", &None));
    assert!(fix.text.contains("a call unanswered"), "{}", fix.text);
}

#[test]
fn correct_lock_gets_a_tick() {
    let fix = verdict(LOCK);
    assert_eq!((fix.status, &*fix.unreached), (Holds, ""));
}

#[test]
fn lock_that_is_never_granted_gets_a_question_mark() {
    let fix = verdict(&replaced(LOCK, "not locked", "locked"));
    assert_deadlocks(&fix);
    assert!(fix.text.ends_with("never reached on_unlock, on_check or on_buy."), "{}", fix.text);
}

#[test]
fn lock_that_is_never_released_gets_a_question_mark() {
    assert_deadlocks(&verdict(&replaced(LOCK, "send(SHOP, \"unlock\")", "pass")));
}

#[test]
fn deadlock_in_only_some_orders_gets_a_question_mark() {
    // Only Bob keeps the lock, which harms Ann only if he is first.
    let release = "if use_lock:\n            send";
    let source = replaced(LOCK, release, "if use_lock and me == 0:\n            send");
    assert_deadlocks(&verdict(&source));

    let with_sleep = replaced(&source, "        seat =", "        await sleep(10)\n        seat =");
    assert_deadlocks(&verdict(&with_sleep));
}

#[test]
fn call_that_only_a_fault_leaves_unanswered_keeps_the_tick() {
    assert_eq!(verdict(&replaced(LOCK, "\"reliable\"", "\"lossy\"")).status, Holds);
}

#[test]
fn call_that_the_original_leaves_unanswered_too_keeps_the_tick() {
    let poll = "        await call(SHOP, \"poll\")\n\n\
        async def on_poll(sender):\n    await wait_until(lambda: not buyers)\n\n\
        async def on_lock";
    assert_eq!(verdict(&replaced(LOCK, "\nasync def on_lock", poll)).status, Holds);
}

#[test]
fn worker_that_waits_for_more_work_keeps_the_tick() {
    let worker = "async def on_start():\n    if me == SHOP and use_lock:\n        \
        await wait_until(lambda: len(buyers) > 5)\n";
    assert_eq!(verdict(&replaced(LOCK, "async def on_start():\n", worker)).status, Holds);
}

#[test]
fn tick_keeps_unreached_handlers_out_of_its_sentences() {
    let buy = "await call(SHOP, \"buy\")";
    let source = replaced(
        LOCK,
        buy,
        &format!("{buy}\n        elif not use_lock:\n            send(SHOP, \"ask\")"),
    );
    let fix = verdict(&format!("{source}\ndef on_ask(sender):\n    pass\n"));
    assert_eq!((fix.status, &*fix.unreached), (Holds, "The search never reached on_ask."));
    assert!(!fix.text.contains("on_ask"), "{}", fix.text);
}

fn assert_is_idle(fix: &JudgedFix) {
    assert_eq!((fix.status, &*fix.headline), (Unknown, "It may prevent all progress."));
}

#[test]
fn fix_under_which_nobody_buys_gets_a_question_mark() {
    let fix = verdict(&replaced(LOCK, "seat == \"free\"", "seat == \"free\" and not use_lock"));
    assert_is_idle(&fix);
    assert!(fix.text.ends_with("The search never reached on_buy."), "{}", fix.text);

    let refuses = "assert not buyers\n    if not use_lock: buyers.append(sender)";
    let handlers = LOCK.split("\ndef never").next().expect("the handlers");
    assert_is_idle(&verdict(&replaced(handlers, "buyers.append(sender)", refuses)));
}

#[test]
fn variable_that_only_records_the_failure_need_not_change() {
    let source = replaced(
        LOCK,
        "buyers.append(sender)",
        "oversold = bool(buyers)\n    buyers.append(sender)",
    );
    let source = replaced(&source, "len(processes[SHOP].buyers) > 1", "processes[SHOP].oversold");
    assert_eq!(verdict(&format!("{source}oversold = False\n")).status, Holds);
}

#[test]
fn locks_that_are_taken_in_opposite_orders_can_deadlock() {
    let source = |order: &str| {
        format!(
            "# Two tasks lose an update\n\
             processes: assume = 1\ncrashes: assume = 0\n\
             use_lock: setting = False  # fix: Take locks\n\
             locks = [asyncio.Lock(), asyncio.Lock()]\ncount = 0\ndone = 0\n\
             async def add():\n    old = count\n    await sleep(1)\n    \
                 count = old + 1\n    done += 1\n\
             async def add_with(first, second):\n    async with locks[first]:\n        \
                 await sleep(1)\n        async with locks[second]:\n            await add()\n\
             async def on_start():\n    if use_lock:\n        \
                 await asyncio.gather(add_with(0, 1), add_with({order}))\n    \
                 else:\n        await asyncio.gather(add(), add())\n\
             def never_lost(processes):\n    return processes[0].count < processes[0].done\n"
        )
    };
    assert_eq!(verdict(&source("0, 1")).status, Holds);
    let fix = verdict(&source("1, 0"));
    assert_eq!((fix.status, &*fix.headline), (Unknown, "It can deadlock."));
    assert!(fix.text.contains("the lock on line 16"), "{}", fix.text);
}

/// Returns the program with the lock, whose only property is a statement at the end of `on_buy`.
fn lock_with(statement: &str) -> String {
    let handlers = LOCK.split("\ndef never").next().expect("the handlers");
    format!("{handlers}    {statement}\n")
}

#[test]
fn deadlock_gets_a_question_mark_under_an_assertion_too() {
    let source = lock_with("assert len(buyers) == 1");
    assert_eq!(verdict(&source).status, Holds);
    assert_deadlocks(&verdict(&replaced(&source, "not locked", "locked")));
    assert_deadlocks(&verdict(&replaced(&source, "send(SHOP, \"unlock\")", "pass")));
}

#[test]
fn fix_that_never_reaches_the_assertion_gets_a_question_mark() {
    let fix = verdict(&lock_with("if not use_lock: assert len(buyers) == 1"));
    assert_eq!((fix.status, &*fix.headline), (Unknown, "The assertion is never checked."));
}

#[test]
fn assertion_need_not_be_reached_if_it_always_fails_or_has_a_twin() {
    assert_eq!(verdict(&lock_with("if len(buyers) > 1: assert False")).status, Holds);

    let twins =
        "if use_lock: assert len(buyers) < 2, 'One'\n    else: assert len(buyers) == 1, 'One'";
    assert_eq!(verdict(&lock_with(twins)).status, Holds);
}

#[test]
fn fix_of_an_empty_program_gets_no_tick() {
    let block = "what if: Nothing\n  fix: on\nprogram:\nfix: setting = False\n";
    assert_eq!(verdict(block).status, Unknown);
}

#[test]
fn tick_names_only_the_bounds_that_a_run_reaches() {
    let sleep = "        await sleep(100)\n        if twice:";
    let fix = verdict(&replaced(SEATS, "        if twice:", sleep));
    assert_eq!(fix.headline, "No run breaks it.");
    assert_eq!(fix.bounds, "3 processes. No lost messages, duplicates or crashes.");

    let heartbeat = "async def on_start():\n    while me == SHOP:\n        \
        await sleep(5)\n        is_odd = not is_odd\n";
    let source = replaced(SEATS, "async def on_start():\n", heartbeat);
    let fix = verdict(&replaced(&source, "buyers = []", "buyers = []\nis_odd = False"));
    assert_eq!(fix.headline, "No run within the bounds breaks it.");
    assert!(fix.bounds.contains("at most 30 timeouts"), "{}", fix.bounds);
}

#[test]
fn one_sleep_at_most_doubles_the_work_of_a_proof() {
    let work = |source: &str| {
        let before = operation_count();
        let block = format!("at: 1\nwhat if: Atomic\n  atomic: on\nprogram:\n{source}");
        assert_eq!(verdict(&block).status, Holds);
        operation_count() - before
    };
    let sleep = "        await sleep(200)\n        if twice:";
    let (without, with) = (work(SEATS), work(&replaced(SEATS, "        if twice:", sleep)));
    assert!(with <= 2 * without, "{with} operations instead of {without}");
}

#[test]
fn chinese_tick_is_two_sentences() {
    let (claim, condition) = verdict_in(LOCK, Chinese).tick.expect("a tick");
    assert_eq!(claim, "任何运行都不会出错。");
    assert_eq!(condition, "前提是系统有 3 个进程，消息不丢失、不重复，没有进程崩溃。");
}
