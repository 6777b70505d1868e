//! Tests what CPython cannot confirm about objects: copies, limits, and the equality of states.

use crate::harness::{body_diagnostics, format_diagnostics};
use bivalent_python::{Effect, Message, Process, Stimulus, Value, compile};
use std::hash::{DefaultHasher, Hash, Hasher};

fn new_process(source: &str) -> Process {
    let program = compile(source).unwrap_or_else(|errors| panic!("{source}{errors:?}"));
    Process::new(&program, 0, 3, &[])
}

/// Returns a process after the inputs of these names.
fn after(process: &Process, inputs: &str) -> Process {
    let mut process = process.clone();
    for name in inputs.split_whitespace() {
        process.react(Stimulus::Input(name.into(), None));
    }
    assert_eq!(process.failure(), None);
    process
}

fn hash_of(write: impl FnOnce(&mut DefaultHasher)) -> u64 {
    let mut hasher = DefaultHasher::new();
    write(&mut hasher);
    hasher.finish()
}

/// True if a search takes two processes for one. Their hashes must agree with that.
fn are_merged(a: &Process, b: &Process) -> bool {
    assert_eq!(hash_of(|it| a.hash(it)) == hash_of(|it| b.hash(it)), a == b);
    a == b
}

fn last_variable(process: &Process) -> String {
    process.variables().last().map(Value::to_literal).expect("a variable")
}

#[test]
fn states_differ_by_sharing_but_not_by_identities() {
    let process = new_process(
        "log = []\nbackup = []\n\
         def on_share():\n    backup = log\n\
         def on_copy():\n    backup = list(log)\n\
         def on_freeze():\n    backup = frozenset()\n\
         def on_thaw():\n    backup = set()\n",
    );
    assert!(are_merged(&process, &after(&process, "share copy")));
    assert!(are_merged(&after(&process, "share"), &after(&process, "copy share")));
    assert!(!are_merged(&after(&process, "share"), &after(&process, "copy")));
    assert!(!are_merged(&after(&process, "freeze"), &after(&process, "thaw")));
}

#[test]
fn states_differ_by_the_order_of_a_dict_only_if_the_program_can_see_it() {
    let is_order_dropped = |line: &str| {
        let process = new_process(&format!(
            "votes = {{}}\nother = None\n\
             def on_a():\n    votes['a'] = 1\ndef on_b():\n    votes['b'] = 1\n\
             def on_use():\n    {line}\n"
        ));
        are_merged(&after(&process, "a b"), &after(&process, "b a"))
    };

    for line in [
        "log(len(votes) + votes.get('a', 0) + sum(votes.values()))",
        "log(sorted(votes.items()) if 'a' in votes else max(votes.values()))",
        "votes = {'b': 0, 'a': 0}",
    ] {
        assert!(is_order_dropped(line), "{line}");
    }
    for line in [
        "log(list(votes))",
        "log(f'{votes}')",
        "log(max(votes, key=votes.get))",
        "log(votes.popitem())",
        "other = votes",
        "votes = other",
        "votes = other = {}",
        "log([vote for vote in votes.values()])",
        "pass\ndef never_b(processes):\n    return list(processes[0].votes) == ['b', 'a']",
    ] {
        assert!(!is_order_dropped(line), "{line}");
    }
}

#[test]
fn order_of_a_dict_in_a_message_counts_for_a_search_but_not_for_a_digest() {
    let message = |keys: [i64; 2]| {
        let entries = keys.map(|key| (Value::Int(key), Value::None));
        Message::new("bids", vec![Value::dict(entries.to_vec())])
    };
    let (sorted, reversed) = (message([1, 2]), message([2, 1]));
    assert_ne!(hash_of(|it| sorted.hash(it)), hash_of(|it| reversed.hash(it)));
    assert_eq!(hash_of(|it| sorted.digest(it)), hash_of(|it| reversed.digest(it)));
}

#[test]
fn each_delivery_of_a_message_is_a_copy_without_sharing() {
    let mut process = new_process(
        "row = []\nseen = []\n\
         def on_start():\n    send(0, 'rows', [row, row])\n\
         def on_rows(sender, rows):\n    seen.append(rows)\n    rows[0].append(len(seen))\n",
    );
    let effects = process.react(Stimulus::Start).effects;
    let [Effect::Send { message, .. }] = &effects[..] else { panic!("{effects:?}") };

    process.react(Stimulus::Receive(0, message.clone()));
    process.react(Stimulus::Receive(0, message.clone()));
    assert_eq!(last_variable(&process), "[[[1], []], [[2], []]]");
}

#[test]
fn change_through_another_name_reaches_the_disk_which_shares_nothing() {
    let mut process = new_process(
        "row = []\nrows: disk = [row, row]\n\
         def on_add():\n    first = rows[0]\n    first.append(1)\n",
    );
    let effects = process.react(Stimulus::Input("add".into(), None)).effects;
    assert_eq!(effects, [Effect::Persist(process.disk())]);
    assert!(process.is_mutated(process.variables().len() - 1));

    let restarted = after(&process.after_crash(&process.disk()), "add");
    assert_eq!(last_variable(&restarted), "[[1, 1], [1]]");
}

#[test]
fn each_read_of_others_is_a_new_list() {
    let lines = "waiting = others\nwaiting.remove(1)\nassert (waiting, others) == ([2], [1, 2])";
    assert_eq!(body_diagnostics(lines), "");
}

#[test]
fn impossible_changes_are_errors_that_say_why() {
    for (lines, expected) in [
        ("row = {}\nlog.append(row)\nrow['log'] = log", "contain itself"),
        ("frozen = frozenset([1])\nfrozen.add(2)", "cannot be changed"),
        ("heard.add(log)\nlog.append(1)\nmin(heard).append(2)", "cannot be changed"),
        ("votes[0] = 0\nfor key in votes:\n    votes[1] = 0", "changed during the loop"),
        ("heard.add(0)\nfor p in heard:\n    heard.remove(p)", "changed during the loop"),
        ("rows = [log] * 1000\nlog.extend(range(1000))\nprint(len(rows))", "too large"),
        ("last = log\nwhile True:\n    last.append([])\n    last = last[0]", "nested too deeply"),
    ] {
        let found = body_diagnostics(lines);
        assert!(found.contains(expected), "{lines}: {found}");
    }
}

#[test]
fn object_that_only_an_operand_holds_keeps_to_the_limits() {
    let source = "last = []\n\
        def deepen():\n    global last\n    for i in range(20000):\n        \
            last.append([])\n        last = last[0]\n\
        def on_start():\n    print(last == deepen())\n";
    assert!(format_diagnostics(source).contains("nested too deeply"));
}

#[test]
fn constant_of_a_property_cannot_change_through_another_name() {
    let source = |copy: &str| {
        format!(
            "ITEMS = [1]\nleft = {copy}(ITEMS)\ndef on_start():\n    left.pop()\n\
             def always_some(processes):\n    return processes[0].left != ITEMS\n"
        )
    };
    assert!(format_diagnostics(&source("")).contains("reads as a constant"));
    assert_eq!(format_diagnostics(&source("list")), "");
}
