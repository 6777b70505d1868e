//! From a few steps before any violation that the simulator produces, the search finds one, with the
//! fault budget of those steps.

use bivalent::check::VerdictStatus;
use bivalent::explore::{
    Check, CounterexampleKind, FaultCounts, ModelChecker, Reductions, SearchStatus,
};
use bivalent::protocols::AnyProtocol;
use bivalent::protocols::python::Python;
use bivalent::run::{Protocol, RunState, Scenario, TimeMachine};
use bivalent::session::Link;
use bivalent::sim::{Action, Event, KeyedRng, Process, ProcessId, TimerId};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::property::is_assumption;
use bivalent_testing::sample_size;

const MAX_STATES: usize = 30_000;

/// Adds the faults of an action to a budget. Returns `None` for one that results name as not searched.
fn charge<I>(mut budget: FaultCounts, action: &Action<I>) -> Option<FaultCounts> {
    match action {
        Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
            budget.crashes += 1
        }
        Action::Fire(_) => budget.timeouts += 1,
        Action::Duplicate(_) => budget.duplicates += 1,
        Action::Forge(..) => budget.byzantine += 1,
        Action::Deliver(_)
        | Action::Choose(..)
        | Action::Drop(_)
        | Action::Delay(..)
        | Action::Hold(_)
        | Action::Release(_)
        | Action::Recover(_, None)
        | Action::Resume(_) => {}
        _ => return None,
    }
    Some(budget)
}

fn is_violated<P: Protocol>(run: &RunState<P>) -> bool {
    run.monitors().iter().any(|it| it.is_violated() == Some(true))
}

/// Returns `Some(true)` for a counterexample that replays, and `None` if the search is too large.
fn is_refuted<P: Protocol>(start: &RunState<P>, budget: FaultCounts) -> Option<bool> {
    let mut search = ModelChecker::new(start, budget, false).expect("it has a property");
    search.apply_reductions(Reductions::MERGING, 500);
    match search.advance(MAX_STATES) {
        SearchStatus::Violation(state) => Some(search.counterexample_to(state).is_some()),
        SearchStatus::Exhausted => Some(false),
        SearchStatus::InProgress => None,
    }
}

/// Searches from each of the last steps before a scenario's violation. Returns the results by step.
fn search_before_violation(protocol: AnyProtocol, scenario: &Scenario) -> Vec<(u32, bool)> {
    let mut machine = TimeMachine::new(protocol, scenario).expect("the scenario runs");
    let violation = (0..=scenario.at.min(2_000)).find(|step| {
        machine.seek(*step);
        is_violated(machine.state())
    });
    let breaks_assumption = machine
        .state()
        .statuses()
        .any(|(name, status)| is_assumption(name) && status != VerdictStatus::Holds);
    let is_declared = machine
        .engine()
        .configuration()
        .state_of(ProcessId(0))
        .process
        .system_model()
        .is_declared();
    let last = violation.filter(|_| !(is_declared && breaks_assumption)).unwrap_or_default();
    let (mut budget, mut results) = (FaultCounts::NONE, Vec::new());
    for step in (1..=last).rev().take(4) {
        match &machine.log().step_record(step).expect("the step is logged").event {
            Event::Fire { .. } => budget.timeouts += 1,
            Event::Intervention(action) => match charge(budget, action) {
                Some(more) => budget = more,
                None => break,
            },
            _ => {}
        }
        machine.seek(step - 1);
        results.extend(is_refuted(machine.state(), budget).map(|is_found| (step - 1, is_found)));
    }
    results
}

#[test]
#[ignore = "slow"]
fn search_finds_the_violations_of_every_protocols_scenarios() {
    let (mut count, mut missed) = (0, Vec::new());
    for protocol in AnyProtocol::ALL {
        for one in protocol.scenarios() {
            if one.expect.iter().any(|(_, status)| *status == VerdictStatus::Violated) {
                for (step, is_found) in search_before_violation(*protocol, &one.scenario) {
                    count += 1;
                    missed.extend((!is_found).then_some((protocol.info().name, one.name, step)));
                }
            }
        }
    }
    assert!(missed.is_empty() && count > 200, "{missed:?} of {count}");
}

#[test]
fn search_forges_messages_in_flight_and_crashes_with_loss() {
    for link in [
        "#v1/pbft?n=5&bug=first-reply&do=1:turn.1.hand;25:forge.1-7.result.1;next.1-7&at=26",
        "#v1/commit?n=2&bug=unlogged-vote&crashes=stable.lost.lost.lost&do=next.0-1;next.1-1;crash.1;recover.1&at=4",
    ] {
        let scenario = Link::read(link).expect("it is a link").scenario;
        let protocol = AnyProtocol::from_name(scenario.protocol).expect("it is known");
        let results = search_before_violation(protocol, &scenario);
        assert!(results.len() > 1 && results.iter().all(|it| it.1), "{link}: {results:?}");
    }
}

/// Returns a program whose processes record the order of their events in `x` and on disk in `d`.
fn random_program(rng: &mut KeyedRng) -> String {
    let mut source = "x = 0\nd: disk = 0\n".to_owned();
    for (nth, handler) in (1..).zip(["start()", "a(sender, v)", "b(sender, v)", "t()", "u()"]) {
        let value = if handler.contains('v') { " + 7 * v" } else { "" };
        source += &format!("def on_{handler}:\n    x = (x * 11 + {nth}{value}) % 1009\n");
        for _ in 0..2 + rng.below(2) {
            let from = 100 * (1 + rng.below(3));
            let statement = match rng.below(7) {
                0 => "d = x".to_owned(),
                1 => format!("cancel_timer('{}')", rng.pick(&["t", "u"])),
                2 | 3 => format!("send(1 - me, '{}', x % 2)", rng.pick(&["a", "b"])),
                _ => format!(
                    "set_timer('{}', {from}, {})",
                    rng.pick(&["t", "u"]),
                    from + 150 * rng.below(3)
                ),
            };
            source += &format!("    if (x + me) % 3 != {}:\n        {statement}\n", rng.below(4));
        }
    }
    source
}

/// A system model: its declarations, its link parameters, and the verbs that keep to it. `step` is
/// the simulator's own next step.
type Model = (&'static str, &'static str, &'static str);

const ANY_FAULT: &str = "next next fire drop dup crash recover recover";
const MODELS: [Model; 10] = [
    ("", "", ANY_FAULT),
    ("", "&crashes=stop", ANY_FAULT),
    ("", "&fifo=1&crashes=amnesia.kept.kept.kept", ANY_FAULT),
    ("", "&crashes=stable.lost.lost.lost", ANY_FAULT),
    ("crashes: assume = 'recover'", "", ANY_FAULT),
    ("links: assume = 'fifo', 'reliable'", "", "next next fire crash recover recover"),
    ("links: assume = 'reliable'\ncrashes: assume = 'stop'", "", "next next next fire crash"),
    ("links: assume = 'reliable'\ntimers: assume = 'on time'", "", "step"),
    (
        "links: assume = 'reliable'\ntimers: assume = 'on time'",
        "",
        "step step crash recover recover",
    ),
    ("byzantine: assume = 1", "&do=turn.0.hand&at=1", "next next next fire forge drop"),
];

/// Returns the states of a random run, each with the faults that it has had.
fn random_run(link: &str, verbs: &str, rng: &mut KeyedRng) -> Vec<(RunState<Python>, FaultCounts)> {
    let scenario = Link::read(link).expect("it is a link").scenario;
    let mut machine = TimeMachine::new(Python, &scenario).expect("the scenario runs");
    machine.seek(scenario.at);
    let (mut run, mut used) = (machine.state().clone(), FaultCounts::NONE);
    let mut states = vec![(run.clone(), used)];
    for _ in 0..14 {
        let (configuration, p) = (run.engine().configuration(), ProcessId(rng.below(2)));
        let messages: Vec<_> = configuration.buffer.iter().map(|(_, it)| it.id).collect();
        let timers = &configuration.state_of(p).timers;
        let action = match *rng.pick(&verbs.split(' ').collect::<Vec<_>>()) {
            "step" => None,
            "crash" => Some(Action::Crash(p)),
            "recover" => Some(Action::Recover(p, None)),
            "fire" if !timers.is_empty() => {
                Some(Action::Fire(TimerId { process: p, nth: rng.pick(timers).nth }))
            }
            _ if messages.is_empty() => continue,
            "drop" => Some(Action::Drop(*rng.pick(&messages))),
            "dup" => Some(Action::Duplicate(*rng.pick(&messages))),
            "forge" => Some(Action::Forge(*rng.pick(&messages), "v".to_owned(), rng.below(2))),
            _ => Some(Action::Deliver(*rng.pick(&messages))),
        };
        match action {
            None => _ = run.step(),
            Some(action) if run.engine().check_action(&action).is_ok() => {
                used = charge(used, &action).expect("the search has this action");
                run.intervene(action);
            }
            Some(_) => continue,
        }
        states.push((run.clone(), used));
    }
    states
}

/// Returns a property that the state of `run` violates.
fn property_against(run: &RunState<Python>, reads_crashes: bool) -> String {
    let views = [0, 1].map(|p| {
        let state = run.engine().configuration().state_of(ProcessId(p));
        let [.., x, d] = state.process.inner.variables() else { panic!("it has two variables") };
        let not = if state.status.is_down() { "" } else { "not " };
        let status =
            if reads_crashes { format!(" and {not}ps[{p}].crashed") } else { String::new() };
        format!("(ps[{p}].byzantine or ps[{p}].x == {x} and ps[{p}].d == {d}{status})")
    });
    format!("def never_there(ps):\n    return {}\n", views.join(" and "))
}

#[test]
#[ignore = "more"]
fn search_reaches_the_states_of_random_runs_of_random_programs() {
    for (declarations, parameters, verbs) in MODELS {
        let mut count = 0;
        for seed in 0..sample_size(3, 100) {
            let source = format!("{declarations}\n{}", random_program(&mut KeyedRng::new(seed, 0)));
            let play = |source: &str| {
                let link = format!("#v1/own?n=2&seed={seed}&code={}{parameters}", pack(source));
                random_run(&link, verbs, &mut KeyedRng::new(seed, 1))
            };
            let (last, _) = play(&source).pop().expect("a run has a state");
            let source = source.clone() + &property_against(&last, seed % 2 == 0);
            let states = play(&source);
            let end =
                states.iter().position(|(run, _)| is_violated(run)).expect("the runs are equal");
            for (start, used) in states[..end].iter().rev().take(7).step_by(3) {
                let budget = states[end].1.checked_sub(*used).expect("faults add up");
                let (result, step) = (is_refuted(start, budget), start.engine().step_count());
                assert_ne!(
                    result,
                    Some(false),
                    "seed {seed}{parameters}, step {step}, {budget:?}:\n{source}"
                );
                count += u32::from(result.is_some());
            }
        }
        assert!(count > sample_size(0, 80), "{declarations}{parameters}: only {count} searches");
    }
}

/// Returns a program with few local states. Its property reads only `x`, and a process with `h == 2`
/// ignores messages.
pub(super) fn finite_program(rng: &mut KeyedRng) -> String {
    let mut source = "x = 0\nh = 0\nd: disk = 0\n".to_owned();
    for handler in ["start()", "a(sender, v)", "b(sender)", "t()"] {
        source += &format!("def on_{handler}:\n");
        if handler.contains("sender") {
            source += "    if h == 2:\n        return\n";
        }
        let value = if handler.contains('v') { "v" } else { "me" };
        for _ in 0..3 {
            let statement = match rng.below(9) {
                0 => "d = x".to_owned(),
                1 => format!("x = (x + d + {value} + 1) % 3"),
                2 => format!("x = {}", rng.pick(&["h", "1", "choice([0, 2])"])),
                3 | 4 => "h = min(h + 1, 2)".to_owned(),
                5 | 6 => "send(1 - me, 'a', x % 2)".to_owned(),
                7 => "send(1 - me, 'b')".to_owned(),
                _ => format!("set_timer('t', 100, {})", rng.pick(&[100, 200])),
            };
            let (variable, other) = (*rng.pick(&["x", "h", value]), rng.below(3));
            source += &format!("    if {variable} != {other}:\n        {statement}\n");
        }
    }
    let [a, b] = [0, 1].map(|p| {
        format!(
            "(processes[{p}].crashed or processes[{p}].byzantine or processes[{p}].x != {})",
            rng.below(3)
        )
    });
    let name = *rng.pick(&["always", "always", "eventually", "eventually_always", "leads_to"]);
    let operator = if name == "leads_to" { "," } else { " or" };
    source + &format!("def {name}_it(processes):\n    return ({a}{operator} {b})\n")
}

#[test]
#[ignore = "slow"]
fn reduction_preserves_the_verdicts_of_random_programs_with_declarations() {
    let mut loops = 0;
    for (model, declarations) in (0..).zip([
        "links: assume = 'reliable'\ncrashes: assume = 'stop'",
        "links: assume = 'fifo', 'reliable'",
        "links: assume = 'fifo', 'lossy', 'duplicating'",
        "links: assume = 'reliable'\ntimers: assume = 'on time'",
        "links: assume = 'fifo'\ntimers: assume = 'on time'",
        "links: assume = 'reliable'\nbyzantine: assume = 1",
        "links: assume = 'fifo', 'reliable'\ntimers: assume = 'on time'\nbyzantine: assume = 1",
    ]) {
        let (mut refuted, mut smaller) = (0, 0);
        for seed in crate::support::sweep::seeds(60) {
            let rng = &mut KeyedRng::new(seed, model);
            let source = format!("{declarations}\n{}", finite_program(rng));
            let link = format!("#v1/own?n=2&code={}", pack(&source));
            let scenario = Link::read(&link).expect("it is a link").scenario;
            let machine = TimeMachine::new(Python, &scenario).expect("the scenario runs");
            let [crashes, timeouts, duplicates] = [2, 4, 2].map(|bound| rng.below(bound) as u8);
            let budget = FaultCounts { crashes, timeouts, duplicates, byzantine: 1 };
            let context = format!("seed {seed}, {budget:?}:\n{source}");
            let search = |reductions| {
                let mut search = ModelChecker::new(machine.state(), budget, false)?;
                search.apply_reductions(reductions, 100_000);
                assert_eq!(search.reductions(), reductions, "{context}");
                let kind = match search.advance(3_000) {
                    SearchStatus::Violation(state) => {
                        Some(search.counterexample_to(state).expect(&context).kind)
                    }
                    SearchStatus::Exhausted => None,
                    SearchStatus::InProgress => return None,
                };
                Some((kind, search.visited_count(), matches!(search.liveness(), Check::Proved)))
            };
            if let Some(all) = search(Reductions::NONE)
                && let Some(merged) = search(Reductions::MERGING)
            {
                // A loop can close sooner, where the other search runs out of timeouts.
                let is_loop = matches!(merged.0, Some(CounterexampleKind::Loop { .. }));
                assert!(
                    all.0.is_some() == merged.0.is_some() || is_loop && !all.2,
                    "{all:?}, {merged:?}, {context}"
                );
                loops += u32::from(is_loop);
                refuted += u32::from(merged.0.is_some());
                smaller += u32::from(merged.0.is_none() && merged.1 < all.1);
            }
        }
        println!("{declarations:?}: {refuted} refuted, {smaller} smaller, {loops} loops so far");
        assert!(refuted > 0 && smaller > 0, "{declarations}");
    }
    assert!(loops > 0);
}
