//! Tests that searches of user programs claim only what they have visited, and state their bounds.

use bivalent::check::Status;
use bivalent::protocols::own;
use bivalent::session::task::judge;
use bivalent::session::{Opened, Session, open};
use bivalent::widening::{PROGRAM_ROUNDS, Widening};
use bivalent::wire::fragment::{pack, unpack};
use bivalent::wire::{Assignment, Attempt, Explored, Faults, Means, Sought};
use bivalent::words::Language::English;
use serde_json::Value;
use std::process::Command;

const GAP: &str = "got = []
def on_start():
    if me == 0:
        send(1, \"m\", 1)
        send(1, \"m\", 2)
def on_m(sender, k):
    got.append(k)
def never_a_gap(processes):
    return processes[1].got == [2]
";

fn link(source: &str, parameters: &str) -> String {
    format!("#v1/own?n=3&code={}{parameters}", pack(source))
}

fn session(source: &str, parameters: &str) -> Box<Session> {
    open(&link(source, parameters)).expect("the link opens")
}

/// Runs `rounds` rounds of the portfolio search, as the page does.
fn widen(run: &Session, rounds: u32) -> Widening {
    let mut search = Widening::new(Sought::Violation, None).with_rounds(rounds);
    while let Some((nth, round)) = search.hand_out() {
        search.hear(nth, run.search(Sought::Violation, round, English).expect("it is searched"));
    }
    assert!(search.is_over());
    search
}

/// Runs the exhaustive search without faults.
fn exhaust(run: &mut Session) -> Explored {
    let go_on = || run.explore(Sought::Violation, Faults::default(), 100_000, English);
    let mut pieces = std::iter::repeat_with(go_on).map(|it| it.expect("it is searched"));
    pieces.find(|it| it.told.is_some()).expect("it ends")
}

fn assert_violates(mut run: Box<Session>, way: &str) {
    run.act(way).expect("the simulator takes the steps");
    assert!(run.verdicts(English).iter().any(|(_, it)| it.status == Status::Violated), "{way}");
}

/// Returns the exit code, standard output and standard error of `bivalent explore`.
fn explore(link: &str, options: &[&str]) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["explore", link]).args(options).output().expect("it runs");
    let [out, err] = [output.stdout, output.stderr].map(|it| String::from_utf8_lossy(&it).into());
    (output.status.code(), out, err)
}

fn attempt(start: &str, solution: &str, condition: &str, faults: Faults) -> Attempt {
    let means = Means { program: Some(faults), ..Means::default() };
    let task = Assignment { condition: condition.to_owned(), means, ..Assignment::default() };
    let mut opened = Opened::open(solution).expect("the link opens");
    judge(&task, start, &mut opened, English).expect("it is a task")
}

#[test]
fn wrong_programs_are_refuted_within_the_rounds_of_the_page() {
    for (source, parameters, needs) in [
        (include_str!("programs/raft_election-vote_not_on_disk.py"), "", "crash"),
        (include_str!("programs/alternating_bit-any_ack.py"), "&fifo=1&crashes=stop", "drop"),
        (include_str!("programs/ricart_button-tie.py"), "&crashes=stop", "ask"),
    ] {
        let run = session(source, parameters);
        let search = widen(&run, PROGRAM_ROUNDS);
        let way = &search.finding().unwrap_or_else(|| panic!("{needs}: not found")).way;
        assert!(way.contains(needs), "{way}");
        assert_violates(run, way);
    }
}

#[test]
fn a_search_that_is_cut_off_is_not_a_proof() {
    let run = session(include_str!("programs/alternating_bit.py"), "&fifo=1&crashes=stop");
    let search = widen(&run, 3);
    assert!(search.finding().is_none() && !search.is_exhausted());
    let bounds = search.bounds(English);
    assert!(!bounds.is_complete);
    for told in [search.safety(English), bounds.told] {
        assert!(told.starts_with("No counterexample within "), "{told}");
        assert!(told.contains("30 timeouts") && told.contains("not a proof"), "{told}");
        assert!(!told.contains("lies"), "{told}");
    }
}

#[test]
fn fifo_links_drop_messages_only_where_the_counterexample_needs_it() {
    let mut run = session(GAP, "&fifo=1&crashes=stop");
    let way = exhaust(&mut run).way.expect("the first message can be lost");
    assert_eq!(way, "drop.0-1;next.0-2");
    assert_violates(run, &way);
    let mut run = session(&GAP.replace("got == [2]", "got[-1:] == [2]"), "&fifo=1");
    assert_eq!(exhaust(&mut run).way.as_deref(), Some("next.0-1;next.0-2"));
    let mut run = session(&GAP.replace("[2]", "[2, 1]"), "&fifo=1");
    assert_eq!(exhaust(&mut run).way, None, "no message overtakes another");
}

#[test]
fn buttons_are_pressed_with_and_without_limits() {
    // No message or timer results from the button, so an exhaustive search without it visits one configuration.
    let source = "x = 0\ndef on_add(k):\n    x += k\n\
        def never_too_much(processes):\n    return processes[0].x > 1\n";
    let way = exhaust(&mut session(source, "")).way.expect("one press is enough");
    assert_eq!(way, "ask.0.add.2");
    let twice = source.replace("> 1", "> 3");
    let told = exhaust(&mut session(&twice, "")).told.unwrap_or_default();
    assert!(told.contains("at most one button press at each process"), "{told}");
    assert!(widen(&session(&twice, ""), PROGRAM_ROUNDS).finding().is_some());
    let search = widen(&session(&source.replace("> 1", "> 6"), ""), 2);
    let told = search.told(English);
    assert!(!search.is_exhausted() && told.contains("as long as no button is pressed"), "{told}");
}

#[test]
fn liveness_properties_are_reported_apart_from_safety() {
    let source = GAP.replace("never_a_gap", "eventually_both").replace("[2]", "[1, 2]");
    let mut run = session(&source, "&fifo=1&crashes=stop");
    for told in [widen(&run, 1).told(English), exhaust(&mut run).told.unwrap_or_default()] {
        let (safety, rest) = told.split_once(". ").expect("there are several sentences");
        assert!(safety.contains("breaks “no errors”") && !safety.contains("eventually"), "{told}");
        assert!(rest.contains("does not check “eventually both”"), "{told}");
        assert!(rest.contains("every run reaches “eventually both”"), "{told}");
    }
}

#[test]
fn a_run_is_stuck_if_any_liveness_property_stays_false() {
    let source = GAP.replace("never_a_gap", "eventually_both").replace("[2]", "[1, 2]")
        + "def eventually_three(processes):\n    return len(processes[1].got) == 3\n";
    assert!(exhaust(&mut session(&source, "&fifo=1")).is_stuck);
}

#[test]
fn explore_warns_about_what_checks_nothing() {
    let source = GAP.replace("return processes[1].got == [2]", "any(p.got for p in processes)")
        + "def on_lost(sender):\n    pass\n";
    let (code, out, err) = explore(&link(&source, ""), &["--lies", "1"]);
    assert_eq!(code, Some(0), "{err}");
    assert!(err.contains("line 8: `never_a_gap` returns nothing"), "{err}");
    assert!(err.contains("no process can be Byzantine"), "{err}");
    for told in [out, widen(&session(&source, ""), 2).told(English)] {
        assert!(told.contains("the search never reached `on_lost`."), "{told}");
    }
    assert!(open("#v1/pbft").expect("the link opens").can_lie());
}

#[test]
fn explore_reports_a_violation_at_the_start_and_exits_with_1() {
    let (attempts, no_property) = ("#v1/attempts?n=2&rule=own", "#v1/lamport?bug=no-jump&at=60");
    for link in [attempts, no_property] {
        for options in [&[][..], &["--crashes", "0"], &["--random", "2"]] {
            let (code, out, err) = explore(link, options);
            assert_eq!(code, Some(1), "{link} {options:?}: {err}");
            assert!(out.contains("is already violated"), "{out}");
            let (code, out, _) = explore(link, &[options, &["--json"]].concat());
            let json: Value = serde_json::from_str(&out).expect("it is JSON");
            assert_eq!((code, &json["already_violated"]), (Some(1), &Value::Bool(true)), "{out}");
        }
    }
}

#[test]
fn wrong_paxos_acceptors_do_not_solve_the_task() {
    let start = own::exercise_on("paxos").expect("there is one").scenario;
    let start = link(&unpack(start.settings.text(&own::CODE)).expect("it is a program"), "");
    let right = include_str!("../src/language/programs/paxos.py");
    for (old, new) in [
        ("        promised = number\n        accepted", "        accepted"),
        ("        promised = number\n        send", "        send"),
        ("if number >= promised:", "if True:"),
        ("if number >= promised:", "if number >= accepted[0]:"),
        ("if number > promised:", "if True:"),
        ("\"promise\", number, accepted", "\"promise\", number, (0, None)"),
        ("accepted = (number, value)", "accepted = accepted if accepted[0] else (number, value)"),
        (
            "promised = number\n        send",
            "promised = number\n        accepted = (0, None)\n        send",
        ),
    ] {
        assert!(right.contains(old), "{old}");
        let solution = link(&right.replace(old, new), "");
        let faults = Faults { timeouts: 1, ..Faults::default() };
        let judged = attempt(&start, &solution, "validity is holds", faults);
        let why = judged.refused.unwrap_or_default();
        assert!(!judged.solved && why.starts_with("Found: agreement"), "{new}: {why}");
    }
}

#[test]
fn a_task_loses_messages_on_fifo_links_only_if_it_says_so() {
    let judged = |parameters, timeouts| {
        let link = link(GAP, parameters);
        attempt(&link, &link, "no-errors is holds", Faults { timeouts, ..Faults::default() })
    };
    let bounds = judged("&fifo=1", 0).bounds.expect("it is solved");
    assert!(
        bounds.is_complete && bounds.told.contains("Not searched: lost messages"),
        "{bounds:?}"
    );
    assert!(!judged("&fifo=1", 2).solved);
    assert!(!judged("&fifo=1&loss=1", 0).solved);
}

#[test]
fn a_task_is_not_solved_by_a_program_that_begins_with_a_violation() {
    let link = link(&GAP.replace("[2]", "[]"), "");
    let why = attempt(&link, &link, "no-errors is holds", Faults::default()).refused;
    assert!(why.is_some_and(|why| why.contains("already violated")));
}
