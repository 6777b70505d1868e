//! Tests that searches of user programs claim only what they have visited, and state their bounds.

use crate::support::exhaustive;
use bivalent::check::VerdictStatus;
use bivalent::protocols::python;
use bivalent::session::course::task::grade;
use bivalent::session::{Document, Session, open};
use bivalent::wire::link::fragment::{pack, unpack};
use bivalent::wire::{
    ExplorationStatus, FaultBudget, PropertyResult, SearchTarget, TaskAttempt, TaskRestrictions,
    TaskSpec,
};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;
use serde_json::Value;
use std::process::Command;

/// The number of rounds that suffices for the bugs of typical programs.
const SEARCHES_PER_PROGRAM_CHECK: u32 = 120;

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
fn run_portfolio(run: &Session, rounds: u32) -> SearchPortfolio {
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(rounds);
    while let Some((nth, round)) = search.assign_next_search() {
        search.record_result(
            nth,
            run.search(SearchTarget::Violation, round, English).expect("it is searched"),
        );
    }
    assert!(search.is_over());
    search
}

/// Runs the exhaustive search without faults.
fn exhaust(run: &mut Session) -> ExplorationStatus {
    exhaustive::explore(run, SearchTarget::Violation, FaultBudget::default())
}

fn assert_violates(mut run: Box<Session>, trace: &str) {
    run.act(trace).expect("the simulator takes the steps");
    assert!(
        run.verdicts(English).iter().any(|(_, it)| it.status == VerdictStatus::Violated),
        "{trace}"
    );
}

/// Returns the exit code, standard output and standard error of `bivalent explore`.
fn explore(link: &str, options: &[&str]) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["explore", link]).args(options).output().expect("it runs");
    let [out, err] = [output.stdout, output.stderr].map(|it| String::from_utf8_lossy(&it).into());
    (output.status.code(), out, err)
}

fn attempt(start: &str, solution: &str, condition: &str, faults: FaultBudget) -> TaskAttempt {
    let means = TaskRestrictions { program: Some(faults), ..TaskRestrictions::default() };
    let task = TaskSpec { condition: condition.to_owned(), means, ..TaskSpec::default() };
    let mut opened = Document::open(solution).expect("the link opens");
    grade(&task, start, &mut opened, English).expect("it is a task")
}

#[test]
#[ignore = "more"]
fn wrong_programs_are_refuted_within_a_fixed_number_of_rounds() {
    for (source, parameters, needs) in [
        (include_str!("../programs/textbook/raft_election-vote_not_on_disk.py"), "", "crash"),
        (
            include_str!("../programs/textbook/alternating_bit-any_ack.py"),
            "&fifo=1&crashes=stop",
            "drop",
        ),
        (include_str!("../programs/textbook/ricart_button-tie.py"), "&crashes=stop", "ask"),
    ] {
        let run = session(source, parameters);
        let search = run_portfolio(&run, SEARCHES_PER_PROGRAM_CHECK);
        let trace = &search.counterexample().unwrap_or_else(|| panic!("{needs}: not found")).trace;
        assert!(trace.contains(needs), "{trace}");
        assert_violates(run, trace);
    }
}

#[test]
fn truncated_search_is_not_reported_as_a_proof() {
    let run =
        session(include_str!("../programs/textbook/alternating_bit.py"), "&fifo=1&crashes=stop");
    let search = run_portfolio(&run, 3);
    assert!(search.counterexample().is_none() && !search.is_exhausted());
    let bounds = search.summarize_bounds(English);
    assert!(!bounds.is_complete);
    let description = bounds.description;
    assert!(description.starts_with("No counterexample within "), "{description}");
    assert!(
        description.contains("30 timeouts") && description.contains("not a proof"),
        "{description}"
    );
    assert!(!description.contains("Byzantine action"), "{description}");
}

#[test]
fn fifo_links_drop_messages_only_where_the_counterexample_needs_it() {
    let mut run = session(GAP, "&fifo=1&crashes=stop");
    let trace = exhaust(&mut run).trace.expect("the first message can be lost");
    assert_eq!(trace, "drop.0-1;next.0-2");
    assert_violates(run, &trace);
    let mut run = session(&GAP.replace("got == [2]", "got[-1:] == [2]"), "&fifo=1");
    assert_eq!(exhaust(&mut run).trace.as_deref(), Some("next.0-1;next.0-2"));
    let mut run = session(&GAP.replace("[2]", "[2, 1]"), "&fifo=1");
    assert_eq!(exhaust(&mut run).trace, None, "no message overtakes another");
}

#[test]
fn buttons_are_pressed_with_and_without_limits() {
    // No message or timer results from the button, so an exhaustive search without it visits one configuration.
    let source = "x = 0\ndef on_add(k):\n    x += k\n\
        def never_too_much(processes):\n    return processes[0].x > 1\n";
    let trace = exhaust(&mut session(source, "")).trace.expect("one press is enough");
    assert_eq!(trace, "ask.0.add.2");
    let twice = source.replace("> 1", "> 3");
    let description = exhaust(&mut session(&twice, "")).description.unwrap_or_default();
    assert!(description.contains("at most one button press at each process"), "{description}");
    assert!(
        run_portfolio(&session(&twice, ""), SEARCHES_PER_PROGRAM_CHECK).counterexample().is_some()
    );
    let search = run_portfolio(&session(&source.replace("> 1", "> 6"), ""), 2);
    let description = search.describe(English);
    assert!(
        !search.is_exhausted() && description.contains("as long as no button is pressed"),
        "{description}"
    );
}

#[test]
fn liveness_properties_are_reported_apart_from_safety() {
    let source = GAP.replace("never_a_gap", "eventually_both").replace("[2]", "[1, 2]");
    let mut run = session(&source, "&fifo=1&crashes=stop");
    for description in [
        run_portfolio(&run, 1).describe(English),
        exhaust(&mut run).description.unwrap_or_default(),
    ] {
        let (safety, rest) = description.split_once(". ").expect("there are several sentences");
        assert!(
            safety.contains("violates “no errors”") && !safety.contains("eventually"),
            "{description}"
        );
        assert!(rest.contains("does not check “eventually both”"), "{description}");
        assert!(rest.contains("every run reaches “eventually both”"), "{description}");
    }
}

#[test]
fn run_is_stuck_if_any_liveness_property_stays_false() {
    let source = GAP.replace("never_a_gap", "eventually_both").replace("[2]", "[1, 2]")
        + "def eventually_three(processes):\n    return len(processes[1].got) == 3\n";
    assert!(exhaust(&mut session(&source, "&fifo=1")).is_stuck);
}

#[test]
fn explore_warns_about_vacuous_properties_and_options() {
    let source = GAP.replace("return processes[1].got == [2]", "any(p.got for p in processes)")
        + "def on_lost(sender):\n    pass\n";
    let (code, out, err) = explore(&link(&source, ""), &["--lies", "1", "--details"]);
    assert_eq!(code, Some(0), "{err}");
    assert!(err.contains("line 8: `never_a_gap` returns nothing"), "{err}");
    assert!(err.contains("no process can be Byzantine"), "{err}");
    for description in [out, run_portfolio(&session(&source, ""), 2).describe(English)] {
        assert!(description.contains("the search never reached `on_lost`."), "{description}");
    }
    assert!(open("#v1/pbft").expect("the link opens").driver().has_byzantine_candidate());
}

#[test]
#[ignore = "slow"]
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
#[ignore = "slow"]
fn wrong_paxos_acceptors_do_not_solve_the_task() {
    let start = python::exercise_on("paxos").expect("there is one").scenario;
    let start =
        link(&unpack(start.settings.text_value(&python::CODE)).expect("it is a program"), "");
    let right = include_str!("../../src/protocols/cases/paxos/program.py");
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
        let faults = FaultBudget { timeouts: 1, crashes: 1, ..FaultBudget::default() };
        let judged = attempt(&start, &solution, "validity is holds", faults);
        let why = judged.refused.unwrap_or_default();
        assert!(!judged.solved && why.starts_with("Counterexample: agreement"), "{new}: {why}");
    }
}

#[test]
fn task_search_drops_fifo_messages_only_if_the_task_allows_it() {
    let judged = |parameters, timeouts| {
        let link = link(GAP, parameters);
        attempt(
            &link,
            &link,
            "no-errors is holds",
            FaultBudget { timeouts, ..FaultBudget::default() },
        )
    };
    let bounds = judged("&fifo=1", 0).bounds.expect("it is solved");
    assert!(
        bounds.is_complete && bounds.description.contains("Not searched: lost messages"),
        "{bounds:?}"
    );
    assert!(!judged("&fifo=1", 2).solved);
    assert!(!judged("&fifo=1&loss=1", 0).solved);
}

#[test]
fn task_is_not_solved_by_an_initially_violating_program() {
    let link = link(&GAP.replace("[2]", "[]"), "");
    let why = attempt(&link, &link, "no-errors is holds", FaultBudget::default()).refused;
    assert!(why.as_ref().is_some_and(|why| why.contains("run violates")), "{why:?}");
}

/// Returns the exit code of `explore`, and its table's result for a property.
fn result_for(link: &str, options: &[&str], property: &str) -> (Option<i32>, String) {
    let (code, out, err) = explore(link, &[options, &["--json"]].concat());
    let json: Value = serde_json::from_str(&out).expect(&err);
    let mut rows = json["table"]["properties"].as_array().expect(&out).iter();
    let row = rows.find(|row| row["name"] == property).expect(&out);
    (code, row["result"].as_str().unwrap_or_default().to_owned())
}

#[test]
#[ignore = "more"]
fn table_gives_a_tick_only_to_what_was_proved() {
    let reliable = "links: assume = 'fifo', 'reliable'\n";
    let counter = "ticks = 0\ndef on_tick():\n    ticks += 1\n    set_timer('tick', 10)\n";
    let ticking = GAP.replace("got.append(k)", "set_timer('tick', 10)") + counter;
    for (crashes, source, name, condition, code, expected) in [
        (0, GAP, "eventually_both", "[1, 2]", 0, "holds"),
        (1, GAP, "eventually_both", "processes[1].got", 0, "not_checked"),
        (0, &ticking, "eventually_both", "[1, 2]", 0, "not_proved"),
        (0, GAP, "reachable_one", "[1]", 0, "reached"),
        (0, GAP, "reachable_gap", "[2]", 1, "refuted"),
        (0, GAP, "never_one", "[1]", 1, "refuted"),
    ] {
        let source = source.replace("never_a_gap", name).replace("[2]", condition);
        let link = link(&format!("{reliable}crashes: assume = {crashes}\n{source}"), "");
        for options in [&["--seconds", "600"][..], &["--crashes", "1", "--timeouts", "2"]] {
            assert_eq!(
                result_for(&link, options, name),
                (Some(code), expected.to_owned()),
                "{source}"
            );
        }
    }
}

#[test]
fn result_states_every_bound_and_omission() {
    let (_, out, _) = explore("#v1/raft?n=3&do=cut.0-1&at=1", &["--timeouts", "1", "--details"]);
    let words = out.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in ["crashes with recovery 0 timeouts ≤ 1", "stay cut", "Not searched: healing"] {
        assert!(words.contains(part), "{part}: {out}");
    }
    let (_, out, _) = explore("#v1/raft?n=3&at=0", &["--timeouts", "0"]);
    assert!(out.contains("no proof") && out.contains("but no crashes or timeouts"), "{out}");
    let (code, _, err) = explore("#v1/register?n=2&operations=1&at=0", &["--other-than", "5"]);
    assert!(code == Some(2) && err.contains("decides no value"), "{err}");
}

#[test]
fn program_with_declared_crashes_is_searched_with_reductions() {
    let source = include_str!("../../src/protocols/cases/two-phase-commit/program.py");
    let link = link(&format!("crashes: assume = 1, 'recover'\n{source}"), "");
    let [all, merged] = ["none", "merging"].map(|reductions| {
        let (code, out, _) = explore(&link, &["--crashes", "1", "--reduce", reductions, "--json"]);
        let json: Value = serde_json::from_str(&out).expect("it is JSON");
        // Every run is safe, but the declared crash can block the protocol.
        assert_eq!((code, json["property"].as_str()), (Some(1), Some("termination")), "{out}");
        json["distinct_states"].as_u64()
    });
    assert!(merged < all, "{merged:?} of {all:?}");
}

#[test]
fn random_search_reports_a_table_and_proves_nothing() {
    for (source, result) in [(GAP.to_owned(), "refuted"), (GAP.replace("[2]", "[3]"), "not_proved")]
    {
        let (_, out, _) = explore(&link(&source, ""), &["--random", "2", "--json"]);
        let json: Value = serde_json::from_str(&out).expect("it is JSON");
        for row in json["table"]["properties"].as_array().expect("it has rows") {
            assert_eq!(
                row["result"],
                if row["name"] == "no-errors" { "not_proved" } else { result }
            );
        }
        assert!(
            explore(&link(&source, ""), &["--random", "2", "--details"]).1.contains("not proved")
        );
    }
}

#[test]
fn input_of_any_name_gives_a_counterexample_whose_link_replays() {
    for name in ["add_item", "_add_", "Add2", "2", "添加", "größe", &"long".repeat(40)] {
        let source = format!(
            "done = False\ndef on_{name}(k):\n    done = True\n\
             def never_done(processes):\n    return processes[0].done\n"
        );
        let mut run = session(&source, "");
        let trace = exhaust(&mut run).trace.expect(name);
        run.act(&trace).expect(name);
        let link = run.link().text();
        assert!(link.is_ascii(), "{link}");
        let mut reopened = open(&link).expect(name);
        reopened.seek(1);
        assert!(reopened.driver().describe_existing_violations(English).is_some(), "{name}");
    }
}

/// A program in which nothing happens without a timeout.
const ALARM: &str = "rings = 0
def on_start():
    if me == 0:
        set_timer('ring', 10)
def on_ring():
    rings += 1
def never_rung(processes):
    return processes[0].rings > 0
";

#[test]
fn resource_options_keep_the_faults_and_the_json_keys() {
    let keys = |options: [&str; 2]| {
        let options = [&options[..], &["--json", "--seconds", "600"]].concat();
        let (code, out, _) = explore(&link(ALARM, ""), &options);
        assert_eq!(code, Some(1), "{options:?}: {out}");
        let json: serde_json::Map<String, Value> = serde_json::from_str(&out).expect("it is JSON");
        json.keys().cloned().collect::<Vec<_>>()
    };
    let bounded = keys(["--timeouts", "1"]);
    assert_eq!(keys(["--workers", "1"]), bounded);
    assert_eq!(keys(["--memory", "50M"]), bounded);
}

#[test]
fn search_that_ran_no_operation_gives_no_tick() {
    let alarm = ALARM.replace("> 0", "> 9");
    let unasked = GAP.replace("[2]", "[3]") + "def on_clear():\n    got = []\n";
    let result = |link: &str, timeouts, name| result_for(link, &["--timeouts", timeouts], name).1;
    assert_eq!(result(&link(&alarm, ""), "1", "never_rung"), "holds");
    assert_eq!(result(&link(&alarm, ""), "0", "never_rung"), "not_checked");
    assert_eq!(result(&link(GAP, "&at=2"), "1", "never_a_gap"), "not_checked");
    assert_eq!(result(&link(&unasked, ""), "0", "never_a_gap"), "holds");
    assert_eq!(result("#v1/register?n=2&operations=0", "1", "linearizable"), "not_proved");
    assert_eq!(result("#v1/register?n=2&operations=1", "0", "linearizable"), "holds");
    assert_eq!(result("#v1/paxos?n=3&proposers=0", "0", "agreement"), "not_proved");
    assert_eq!(result("#v1/paxos?n=3&proposers=0", "1", "agreement"), "not_proved");
    assert_eq!(result("#v1/pbft?n=4&requests=0", "0", "agreement"), "not_proved");
    assert_eq!(result("#v1/attempts?n=2&rule=own&values=same", "0", "agreement"), "holds");

    let has_tick = |source: &str, rounds| {
        let table = run_portfolio(&session(source, ""), rounds).table(English);
        table.expect("a round has ended").has(PropertyResult::Holds)
    };
    assert!(!has_tick(&unasked, 1));
    assert!(has_tick(&alarm, 6), "budgets without a timeout do not hide the others");
}

#[test]
fn program_that_differs_from_python_gets_no_tick() {
    for (line, expected) in [
        ("got.append(hash(k))", "not_proved"),
        ("got.append(float('inf'))", "not_proved"),
        ("got.append(k)\ndef unused(processes):\n    return True", "not_proved"),
    ] {
        let source = GAP.replace("[2]", "[3]").replace("got.append(k)", line);
        assert!(!session(&source, "").driver().program_warnings(English).is_empty(), "{line}");
        let (_, result) = result_for(&link(&source, ""), &["--timeouts", "0"], "never_a_gap");
        assert_eq!(result, expected, "{line}");
    }
}

#[test]
fn difference_that_only_the_search_meets_withholds_the_tick() {
    let source = GAP.replace("[2]", "[3]").replace("got.append(k)", "got.append(k in [True])");
    assert_eq!(session(&source, "").driver().program_warnings(English), []);

    let (_, out, _) = explore(&link(&source, ""), &["--timeouts", "0"]);
    assert!(out.contains("Line 7: Unlike in Python, `True`"), "{out}");
    let (_, result) = result_for(&link(&source, ""), &["--timeouts", "0"], "never_a_gap");
    assert_eq!(result, "not_proved");
}

#[test]
fn counterexample_says_where_python_may_differ() {
    let source = GAP.replace("got.append(k)", "got.append(hash(k))");
    let sentence = "A warning may affect this result: see line 7 of the program.";
    for options in [&[][..], &["--timeouts", "0"], &["--random", "5"]] {
        let (code, out, _) = explore(&link(&source, ""), options);
        assert_eq!((code, out.matches(sentence).count()), (Some(1), 1), "{out}");
    }
    assert!(!explore(&link(GAP, ""), &[]).1.contains("warning"));
}

#[test]
fn table_names_an_assertion_only_if_it_has_failed() {
    let program = GAP.split("def never").next().expect("the handlers");
    for (statement, title) in [
        ("assert got or k == 1, 'In order'", "“In order”"),
        ("assert k == 1 or got[0] == 1, 'In order'", "“no errors”"),
    ] {
        let source = program.replace("got.append", &format!("{statement}; got.append"));
        let mut run = session(&source, "");
        let of_rounds = run_portfolio(&run, 1).table(English).expect("a round has ended");
        let of_search = exhaust(&mut run).table.expect("it has ended");
        for row in [&of_rounds.properties[0], &of_search.properties[0]] {
            let expected = ("no-errors", title, PropertyResult::Refuted);
            assert_eq!((&*row.name, &*row.title, row.result), expected);
        }
    }
}

#[test]
#[ignore = "more"]
fn every_search_reports_the_error_of_a_goal_only_at_the_end_of_a_run() {
    let source = include_str!("../samples/program-goal-reads-key.py");
    let misspelled = source.replace("carts[\"ann\"]", "carts[\"Ann\"]");
    for options in [&["--timeouts", "0"][..], &[], &["--random", "5"]] {
        assert_eq!(explore(&link(source, ""), options).0, Some(0), "{options:?}");
        let (code, out, _) = explore(&link(&misspelled, ""), options);
        assert_eq!((code, out.matches("The key Ann is missing").count()), (Some(1), 1), "{out}");
    }
}
