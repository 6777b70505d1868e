//! Tests of One-Hop's dissemination and recovery on the common engine.

mod guards;

use super::OneHop;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, Scenario, TimeMachine};
use bivalent_engine::sim::{KeyedRng, ProcessId, RngStream};
use bivalent_testing::sample_size;
use bivalent_wire::words::Language;

fn verdicts_after(scenario: &Scenario, steps: u32) -> Vec<(&'static str, VerdictStatus, String)> {
    let mut run = TimeMachine::new(OneHop, scenario).expect("the scenario is valid");
    while run.step() < steps && run.advance() {}
    let properties = run.properties(Language::English).into_iter();
    properties.map(|it| (it.name, it.verdict.status, it.verdict.why)).collect()
}

#[test]
fn scenarios_have_their_verdicts() {
    let mut wrong = Vec::new();
    for one in OneHop.scenarios() {
        let verdicts = verdicts_after(&one.scenario, one.scenario.at);
        for ((_, expected), found) in one.expect.iter().zip(verdicts) {
            if found.1 != *expected {
                wrong.push(format!("{}: {found:?}", one.name));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Crashes three nodes and restarts one, at random steps of a run with periodic keep-alives.
fn churn(seed: u64, bug: &str) -> Scenario {
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 0, 0);
    let first = rng.below(9);
    let mut step = 0;
    let actions = [("crash", 0), ("crash", 1 + rng.below(4)), ("recover", 0), ("crash", 5)];
    let script = actions.map(|(verb, offset)| {
        step += 1 + rng.below(90);
        format!("{step}:{verb}.{}", (first + offset) % 9)
    });
    let settings = [("n", "9"), ("slices", "3"), ("upkeep", "timed"), ("bug", bug)];
    OneHop.scripted_scenario(&settings, &script.join(";"), 0)
}

#[test]
fn recovery_completes_the_tables_after_overlapping_failures() {
    let is_complete = |seed, bug| {
        let verdicts = verdicts_after(&churn(seed, bug), 1_500);
        (verdicts[0].1, verdicts[2].1) == (VerdictStatus::Holds, VerdictStatus::Holds)
    };
    for seed in 0..sample_size(3, 20) {
        assert!(is_complete(seed, "none"), "{:#?}", verdicts_after(&churn(seed, "none"), 1_500));
    }
    assert!((0..20).any(|seed| !is_complete(seed, "no-recovery")));
}

/// Returns `rounds` rounds of keep-alives among `count` nodes, from the step `first` on.
fn keep_alives(count: u32, first: u32, rounds: u32) -> String {
    let all: Vec<String> = (0..count).map(|p| format!("ask.{p}.keep-alive")).collect();
    let round = |nth| format!("{}:{}", first + nth * 25 * count, all.join(";"));
    (0..rounds).map(round).collect::<Vec<_>>().join(";")
}

#[track_caller]
fn assert_tables_complete(ids: &str, joins: &str, script: &str, end: u32) {
    let scenario = OneHop.scripted_scenario(&[("ids", ids), ("joins", joins)], script, 0);
    let (_, status, why) = verdicts_after(&scenario, end).swap_remove(2);
    assert_eq!(status, VerdictStatus::Holds, "{script}: {why}");
}

#[test]
fn restart_during_a_join_leaves_the_tables_complete() {
    for restart in 3..16 {
        let script = format!("crash.0;ask.3.join;{restart}:recover.0;{}", keep_alives(4, 100, 3));
        assert_tables_complete("5,40,55", "20", &script, 500);
    }
}

#[test]
fn join_gets_past_a_crashed_leader_of_any_incarnation() {
    for past in ["", "crash.1;recover.1;"] {
        let script = format!("{past}50:crash.1;ask.2.join");
        let scenario = OneHop.scripted_scenario(&[("ids", "10,20"), ("joins", "12")], &script, 0);
        let mut run = TimeMachine::new(OneHop, &scenario).expect("the scenario is valid");
        while run.advance() {}
        assert!(
            run.engine().configuration().state_of(ProcessId(2)).process.is_member(),
            "{script}"
        );
    }
}

#[test]
fn third_leader_reunites_a_split_slice() {
    let partition = "38:split.0-1;ask.5.lookup.1;53:ask.0.lookup.15;65:ask.0.lookup.54;70:join";
    let script = format!("ask.11.join;{partition};{}", keep_alives(12, 154, 3));
    assert_tables_complete("1,6,11,17,22,27,33,38,43,49,54", "59", &script, 1200);
}
