//! Tests that the commands judge, draw and report a program as the editor does.
#![cfg(feature = "cli")]

use super::files::Folder;
use bivalent::wire::link::block::fenced;
use serde_json::Value;

const BREAKER: &str = include_str!("../programs/verdicts/breaker.py");
const CANCEL: &str = include_str!("../programs/verdicts/cancel.py");
const CLOSE: &str = include_str!("../programs/verdicts/close-under-lock.py");
const DEADLOCK: &str = include_str!("../programs/verdicts/deadlock.py");
const DEFENSIVE: &str = include_str!("../programs/verdicts/defensive.py");
const EPOCH: &str = include_str!("../programs/verdicts/epoch.py");
const GROWING_LIST: &str = include_str!("../programs/verdicts/growing-list.py");
const INVOICE: &str = include_str!("../programs/verdicts/send-then-save.py");
const OVERDRAFT: &str = include_str!("../programs/verdicts/overdraft.py");
const REBUILD: &str = include_str!("../programs/verdicts/rebuild.py");

const EXPLORE: &str = "explore a.py --workers 1 --seconds 600";

/// Returns a folder that has a program as `a.py`, and as the block of `a.md`.
fn folder_with(test: &str, program: &str) -> Folder {
    let folder = Folder::new(&format!("program-{test}"));
    folder.write("a.py", program);
    folder.write("a.md", &fenced(program));
    folder
}

/// Removes the labels of the fixes, which saves their searches.
fn without_fixes(program: &str) -> String {
    program.replace("# fix:", "#")
}

#[track_caller]
fn assert_has(printed: &str, expected: &[&str]) {
    for text in expected {
        assert!(printed.contains(text), "no `{text}` in {printed}");
    }
}

#[test]
fn deadlock_gets_no_tick_from_any_command() {
    let folder = folder_with("deadlock", DEADLOCK);
    for (line, code) in [
        (EXPLORE, 1),
        ("explore a.py --timeouts 0", 1),
        ("export a.py -o a.svg", 0),
        ("markdown a.md --out b", 0),
    ] {
        let printed = folder.run(line, code);
        assert_has(&printed, &["It can deadlock.", "line 16"]);
        assert!(!printed.contains('✓'), "{printed}");
    }
    assert_has(&folder.run("run a.py", 0), &["waits for the lock on line 16"]);
}

#[test]
fn cycle_of_waits_counts_after_a_restart() {
    let subscribe = "await call(ORIGIN, \"subscribe\")";
    let invalidate = "await call(sender, \"invalidate\")";
    let impatient = "try:\n            await call(sender, \"invalidate\", timeout=100)\n        \
        except TimeoutError:\n            pass";
    let helper = format!("async def subscribe():\n    return {subscribe}\n");

    for (old, new, deadlocks) in [
        ("", "", true),
        (subscribe, "await subscribe()", true),
        (subscribe, "(await asyncio.gather(subscribe()))[0]", true),
        (invalidate, "await asyncio.gather(call(sender, \"invalidate\"))", true),
        ("\"reliable\"", "\"duplicating\"", true),
        (invalidate, impatient, false),
        (invalidate, "send(sender, \"invalidate\")", false),
    ] {
        assert!(REBUILD.contains(old), "{old}");
        let folder = folder_with("cycle", &(REBUILD.replace(old, new) + &helper));
        let line = "explore a.py --crashes 1 --timeouts 2 --require-proof";
        let (code, expected) = if deadlocks { (1, "It can deadlock.") } else { (0, "✓") };
        assert_has(&folder.run(line, code), &[expected]);
    }
}

#[test]
fn call_whose_callee_has_crashed_is_no_deadlock() {
    // The origin forgets the call, while the cache holds the lock that the invalidation needs.
    let program = REBUILD
        .replace("correct: assume = 0", "correct: assume = 1")
        .replace("if sender in subscribers:", "if True:")
        .replace(
            "await call(sender, \"invalidate\")",
            "send(sender, \"invalidate\"); await sleep(1)",
        );
    let line = "explore a.py --crashes 1 --timeouts 2 --require-proof";
    assert_has(&folder_with("orphan", &program).run(line, 0), &["✓"]);
}

#[test]
fn tick_names_only_the_assertions_that_were_checked() {
    let reached = DEFENSIVE.replace("assert False,", "pass\n    assert mode,");
    for program in [DEFENSIVE, &reached] {
        let folder = folder_with("defensive", program);
        for line in ["explore a.py --timeouts 0 --details", &format!("{EXPLORE} --json")] {
            let printed = folder.run(line, 0);
            assert_has(&printed, &["“Upgrades are not supported”", "“One writer at a time”"]);
            assert!(!printed.contains("every assertion"), "{printed}");
        }
        let headline = "breaks “Upgrades are not supported”.";
        assert_has(&folder.run(EXPLORE, 0), &[headline, "Not checked: “One writer at a time”"]);
    }
}

#[test]
fn depth_first_search_requests_no_reduction() {
    let printed = folder_with("deep", GROWING_LIST).run("explore a.py --depth-first", 0);
    assert!(printed.contains('✓') && !printed.contains("reduction"), "{printed}");
}

#[test]
fn figure_names_a_lock_by_its_key() {
    let program = DEADLOCK
        .replace("asyncio.Lock()", "{'a': asyncio.Lock(), 'b': asyncio.Lock()}")
        .replace("with lock", "with lock['a']");
    let picture = folder_with("keys", &program).run("export a.py --format svg", 0);
    assert_has(&picture, &["a: held, 2 waiting"]);
}

#[test]
#[ignore = "more"]
fn figure_shows_a_crash_in_the_first_start() {
    let folder = folder_with("start-figure", INVOICE);
    assert_has(&folder.run("markdown a.md --out b", 0), &["✗ Mark it"]);

    folder.write("a.py", &without_fixes(INVOICE).replace("if remember:", "if True:"));
    assert_has(&folder.run("export a.py --format text", 0), &["p0 runs on_start", "violated"]);
}

#[test]
fn crash_interrupts_the_first_start() {
    let saves_late = without_fixes(INVOICE).replace("if remember:", "if True:");
    let folder = folder_with("start", &saves_late);
    assert_has(&folder.run("explore a.py --crashes 1", 1), &["late-start=on", "crashduring.0.1"]);

    folder.write("a.py", &saves_late.replace("inbox.append(\"invoice 7\")", "inbox = [7]"));
    assert_has(&folder.run(EXPLORE, 0), &["✓"]);
}

#[test]
fn start_that_cannot_be_interrupted_withholds_the_tick() {
    let program = without_fixes(INVOICE).replace("if remember:", "if True:")
        + "def always_sent(processes):\n    return processes[0].is_sent\n";
    let printed = folder_with("unsaved", &program).run("explore a.py --crashes 1", 0);
    assert_has(&printed, &["no proof", "line 12", "await sleep(1)"]);
}

#[test]
fn python_file_exports_the_figure_of_its_block() {
    let folder = folder_with("figure", &without_fixes(CLOSE));
    let poster = folder.run("export a.py --format poster", 0);
    assert_eq!(poster, folder.run("export a.md --format poster", 0));
    assert_has(
        &poster,
        &[">Closing after a timeout", "Violated", ">lock", "held, 1 waiting", "not done"],
    );

    let link = folder.run("program a.py", 0);
    let export = |input: &str| folder.run(&format!("export {input} --format text --to 2"), 0);
    assert_eq!(export("a.py"), export(link.trim()));
}

#[test]
fn figure_shows_the_state_behind_a_flag() {
    let folder = folder_with("flag", &without_fixes(BREAKER));
    assert_has(&folder.run("export a.py --format poster", 0), &[">state", "wrongly closed"]);
}

#[test]
fn explore_judges_fixes_of_any_name() {
    let folder = folder_with("fixes", OVERDRAFT);
    let json = folder.run(&format!("{EXPLORE} --json"), 1);
    let json: Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!(json["fixes"][0]["status"], "holds");

    for name in ["after", "end"] {
        folder.write("a.py", &OVERDRAFT.replace("locked", name));
        assert_has(&folder.run(EXPLORE, 1), &["a.py:6: ✓ Take a lock"]);
    }
}

#[test]
fn shortest_keeps_the_counterexample_and_names_its_budget() {
    let folder = folder_with("shortest", &without_fixes(OVERDRAFT));
    let printed = folder.run(&format!("{EXPLORE} --shortest"), 1);
    assert_has(
        &printed,
        &["Counterexample", "Fault budget: ", "timeouts", "no shorter run exists"],
    );
}

#[test]
fn search_in_which_no_timer_fires_is_no_proof() {
    let folder = folder_with("timers", OVERDRAFT);
    for bound in ["--timeouts 0", "--crashes 1"] {
        assert_has(&folder.run(&format!("explore a.py {bound}"), 0), &["no proof", "sets a timer"]);
    }
}

#[test]
fn require_proof_succeeds_only_with_a_tick() {
    let correct = OVERDRAFT.replace("if locked:", "if True:");
    for (program, code) in [(&*correct, 0), (OVERDRAFT, 1), (DEADLOCK, 1), ("", 4)] {
        folder_with("proof", program).run("explore a.py --timeouts 3 --require-proof", code);
    }
}

#[test]
fn error_names_its_place_and_shows_its_line() {
    let folder = folder_with("error", "def on_start():\n    x = = 1\n");
    assert_has(
        &folder.run("program a.py", 2),
        &["a.py:2:9: ", "\n 2 |     x = = 1\n   |         ^\n"],
    );
    for line in ["explore a.md", "markdown a.md --out b"] {
        assert_has(&folder.run(line, 2), &["a.md:3:9: ", " 3 |     x = = 1"]);
    }
}

#[test]
fn explore_prints_the_warnings_of_its_runs() {
    let folder = folder_with("warning", EPOCH);
    assert_has(&folder.run("explore a.py --crashes 1", 1), &["a.py:7:", "discarded"]);
    assert_has(&folder.run("explore a.md --crashes 1", 1), &["a.md:8:", "discarded"]);
}

#[test]
fn lost_update_is_explained_by_its_stale_read() {
    let printed = folder_with("reads", CANCEL).run("explore a.py --timeouts 0", 1);
    let cause = printed.find("DB handles `get` from Worker (step 2) before `put('cancelled')`");
    assert!(cause.is_some() && cause < printed.find("DB answers get with 'queued'"), "{printed}");
    assert!(!printed.contains("creates True"), "{printed}");

    let json = folder_with("reads-json", CANCEL).run("explore a.py --timeouts 0 --json", 1);
    assert_has(&json, &["\"causes\": [", "\"kind\": \"order\""]);
}

#[test]
fn small_program_is_searched_without_a_reduction() {
    let program =
        "def on_start():\n    send(everyone, 'a')\ndef on_a(sender):\n    assert sender < n\n";
    let json = folder_with("small", program).run("explore a.py --timeouts 0 --json", 0);
    assert_has(&json, &["\"reductions\": []", "\"holds\""]);
}

#[test]
fn timeout_error_is_a_member_of_asyncio() {
    let qualified = CLOSE.replace("TimeoutError", "asyncio.TimeoutError");
    let imported = format!("from asyncio import TimeoutError\n{CLOSE}");
    for program in [qualified, imported] {
        let printed = folder_with("timeout", &program).run("explore a.py --timeouts 1", 1);
        assert_has(&printed, &["waits forever"]);
    }
}

#[test]
fn check_refers_a_program_to_explore() {
    assert_has(&folder_with("check", CANCEL).run("check a.py", 2), &["bivalent explore a.py"]);
}
