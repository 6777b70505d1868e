//! Tests the model checker: it finds the injected bugs from the initial state, its counterexamples
//! replay, and its state counts match stateright's.

use crate::support::exhaustive::{self, explore};
use crate::support::rival;
use bivalent::check::VerdictStatus;
use bivalent::explore::{CounterexampleTrace, FaultCounts, ModelChecker, Reductions, SearchStatus};
use bivalent::protocols::AnyProtocol;
use bivalent::protocols::attempts::{Attempts, process::NaiveProcess};
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::pbft::Pbft;
use bivalent::protocols::raft::Raft;
use bivalent::run::{BuiltInScenario, Protocol, Scenario, TimeMachine};
use bivalent::session::{Link, ParallelOptions, Session, first_link, gallery, open, open_at_start};
use bivalent::sim::Process;
use bivalent::wire::{ExplorationStatus, FaultBudget, SearchTarget};
use bivalent::words::{Language, Phrase};
use std::fmt::Debug;

const REBOOT: FaultCounts = FaultCounts { crashes: 1, ..FaultCounts::NONE };
const TIMEOUT: FaultCounts = FaultCounts { timeouts: 1, ..FaultCounts::NONE };

fn scenario<P: Protocol + Default>(settings: &[(&str, &str)]) -> Scenario {
    let mut scenario = P::default().default_scenario();
    for (name, value) in settings {
        scenario.set(name, value).expect("these can be set");
    }
    scenario
}

fn search<P: Protocol + Default>(
    scenario: &Scenario,
    budget: FaultCounts,
    own_first: bool,
) -> ModelChecker<P> {
    let machine = TimeMachine::new(P::default(), scenario).expect("the scenario runs");
    ModelChecker::new(machine.state(), budget, own_first).expect("there is something to judge")
}

/// Asserts that a counterexample, opened from its link, violates the reported property.
fn assert_replays(mut scenario: Scenario, found: CounterexampleTrace) {
    scenario.at = found.trace.last().expect("a way has steps").step;
    scenario.interventions.extend(found.trace);
    let link = Link { scenario, checks: Vec::new() };
    let text = link.text();
    let mut run = open_at_start(link).expect("a way is a scenario");
    run.seek(u32::MAX);
    let verdicts = run.verdicts(Language::English);
    let verdict = verdicts.iter().find(|(name, _)| *name == found.property.0);
    assert_eq!(verdict.map(|(_, it)| it.status), Some(VerdictStatus::Violated), "{text}");
}

#[test]
fn injected_paxos_bugs_are_found_at_their_shortest_lengths_and_replay() {
    // These are the shortest lengths if processes receive their own messages first.
    for (bug, budget, steps) in [
        ("promise-amnesia", REBOOT, 14),
        ("vote-amnesia", REBOOT, 14),
        ("late-persist", REBOOT, 14),
        ("wrong-pick", TIMEOUT, 18),
        ("no-raise", TIMEOUT, 18),
        ("stale-replies", TIMEOUT, 13),
        ("count-twice", FaultCounts { duplicates: 1, ..FaultCounts::NONE }, 12),
        ("count-by-value", FaultCounts { timeouts: 2, ..FaultCounts::NONE }, 26),
        ("ballot-reuse", FaultCounts { timeouts: 1, crashes: 1, duplicates: 1, byzantine: 0 }, 19),
    ] {
        let scenario = scenario::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)]);
        let mut search = search::<Paxos>(&scenario, budget, true);
        let SearchStatus::Violation(to) = search.advance(20_000_000) else {
            panic!("{bug}: not among {} configurations", search.visited_count())
        };
        let found = search.counterexample_to(to).expect("an ordinary run does the same");
        assert_eq!(found.trace.len(), steps, "{bug}");
        assert_replays(scenario, found);
    }
}

/// The page visits a million configurations in one or two seconds.
#[test]
#[ignore = "slow"]
fn rarest_paxos_bugs_are_found_within_two_million_configurations() {
    let two_timeouts = FaultBudget { timeouts: 2, ..FaultBudget::default() };
    let one_of_each = FaultBudget { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };
    for (bug, faults, limit) in
        [("count-by-value", two_timeouts, 1_100_000), ("ballot-reuse", one_of_each, 1_900_000)]
    {
        let run = open(&format!("#v1/paxos?n=3&learn=off&bug={bug}")).expect("it opens");
        let ExplorationStatus { configurations, trace, .. } =
            explore(&run, SearchTarget::Violation, faults);
        assert!(trace.is_some() && configurations < limit, "{bug}: {configurations}");
    }
}

/// Omits two bugs for which this takes too long: `count-by-value` needs 26 steps, as
/// `--reduce merging` shows, and the minimum for `ballot-reuse` is unknown.
#[test]
#[ignore = "slow"]
fn search_continues_until_it_has_a_lower_bound_on_the_counterexample() {
    let crash = FaultBudget { crashes: 1, ..FaultBudget::default() };
    let timeout = FaultBudget { timeouts: 1, ..FaultBudget::default() };
    let duplicate = FaultBudget { duplicates: 1, ..FaultBudget::default() };
    // A crash with its restart takes two steps, and so does a duplicated message.
    for (bug, faults, first, last) in [
        ("promise-amnesia", crash, 14, "14 steps. Within these bounds, at least 13 are"),
        ("vote-amnesia", crash, 14, "14 steps. Within these bounds, at least 13 are"),
        ("late-persist", crash, 14, "14 steps. Within these bounds, at least 13 are"),
        ("wrong-pick", timeout, 18, "18 steps. Within these bounds, no shorter run"),
        ("no-raise", timeout, 18, "18 steps. Within these bounds, no shorter run"),
        ("stale-replies", timeout, 13, "13 steps. Within these bounds, no shorter run"),
        ("count-twice", duplicate, 12, "12 steps. Within these bounds, at least 11 are"),
    ] {
        let run = open(&format!("#v1/paxos?n=3&learn=off&bug={bug}")).expect("it opens");
        let found = explore(&run, SearchTarget::Violation, faults).description;
        let expected = format!("Counterexample: two values are chosen in {first} steps.");
        assert_eq!(found, Some(expected), "{bug}");

        let options = exhaustive::options(SearchTarget::Violation, faults);
        let options = ParallelOptions { finds_shortest: true, ..options };
        let shortest = exhaustive::search(&run, options, u64::MAX).expect("it is searched");
        let end = shortest.description.expect("it has ended");
        assert!(
            end.starts_with(&format!("Counterexample: two values are chosen in {last}")),
            "{bug}: {end}"
        );
    }
}

/// Asserts that both model checkers exhaust the state space with the same count and no violation.
fn both_exhaust<P: Protocol + Default, D: PartialEq + Debug + 'static>(
    scenario: &Scenario,
    decision: fn(&P::Process) -> Option<D>,
    vote: rival::VoteIn<P::Process>,
) where
    <P::Process as Process>::Message: Ord,
{
    let theirs = rival::exhaust::<P, D>(scenario, decision, vote);
    let mut ours = search::<P>(scenario, FaultCounts::NONE, false);
    let progress = ours.advance(usize::MAX >> 1);
    assert_eq!((ours.visited_count(), progress), (theirs.configurations, SearchStatus::Exhausted));
    assert!(theirs.agrees);
}

#[test]
#[ignore = "slow"]
fn stateright_agrees_on_state_counts_and_verdicts() {
    for settings in [&[][..], &[("acceptor", "strict")], &[("n", "4"), ("proposers", "1")]] {
        let settings = [&[("n", "3"), ("learn", "off")], settings].concat();
        both_exhaust::<Paxos, _>(
            &scenario::<Paxos>(&settings),
            |process| process.disk.outcome,
            rival::paxos_vote,
        );
    }
    for yes in ["4", "3", "0"] {
        let settings = [("n", "4"), ("rule", "two-phase"), ("proposers", yes)];
        let decision = |process: &NaiveProcess| process.state.decided;
        both_exhaust::<Attempts, _>(&scenario::<Attempts>(&settings), decision, |_| None);
    }
}

#[test]
fn two_phase_commit_needs_all_votes_to_commit() {
    let settings = [("n", "3"), ("rule", "two-phase-majority"), ("proposers", "2")];
    let scenario = scenario::<Attempts>(&settings);
    let theirs =
        rival::exhaust::<Attempts, _>(&scenario, |process| process.state.decided, |_| None);
    assert!(!theirs.agrees);
    let mut search = search::<Attempts>(&scenario, FaultCounts::NONE, false);
    let SearchStatus::Violation(to) = search.advance(10_000) else { panic!("a majority commits") };
    assert_replays(scenario, search.counterexample_to(to).expect("an ordinary run does the same"));
}

#[test]
#[ignore = "slow"]
fn random_searches_find_injected_pbft_bugs() {
    let two_clients = [("n", "6"), ("clients", "2")];
    let two_requests = [("requests", "2"), ("auth", "macs")];
    let two_short = [("n", "6"), ("clients", "2"), ("requests", "1")];
    let lie = FaultBudget { lies: 1, ..FaultBudget::default() };
    let view_change = FaultBudget { timeouts: 12, ..FaultBudget::default() };
    for (bug, settings, faults) in [
        ("first-reply", &[][..], lie),
        ("no-water-marks", &[], lie),
        ("quorum-off-by-one", &two_clients, lie),
        ("unchecked-digest", &two_clients, lie),
        ("commit-on-prepared", &two_clients, view_change),
        ("stay-in-view", &two_clients, view_change),
        ("drop-prepared", &two_clients, view_change),
        ("no-recompute", &[("requests", "1")], FaultBudget { lies: 2, timeouts: 8, ..lie }),
        ("believe-claims", &two_requests, FaultBudget { timeouts: 12, ..lie }),
        ("not-highest-view", &two_short, FaultBudget { timeouts: 16, ..view_change }),
    ] {
        let scenario = scenario::<Pbft>(&[settings, &[("bug", bug)]].concat());
        let mut run = open_at_start(Link { scenario, checks: Vec::new() }).expect("it opens");
        let trace = first_random_finding(&run, faults, 200).and_then(|found| found.trace);
        run.act(&trace.unwrap_or_else(|| panic!("{bug} is not found"))).expect("it replays");
        assert!(run.first_property_with_status(VerdictStatus::Violated).is_some(), "{bug}");
    }
}

/// Returns the first result of `explore --random` that has a counterexample.
fn first_random_finding(
    run: &Session,
    faults: FaultBudget,
    seeds: u64,
) -> Option<ExplorationStatus> {
    let search = |seed| {
        run.driver().run_random_search(faults, seed, Language::English).expect("it is searched")
    };
    (0..seeds).map(search).find(|result| result.trace.is_some())
}

/// The search starts just after a client is asked to write a value and read it back.
#[test]
#[ignore = "slow"]
fn random_search_finds_a_byzantine_stale_read_in_pbft() {
    let asks = "do=ask.4.put-a.7;ask.4.get-a";
    let mut run =
        open(&format!("#v1/pbft?requests=0&reads=on&bug=cheap-reads&{asks}")).expect("it opens");
    run.seek(2);
    let faults = FaultBudget { lies: 1, ..FaultBudget::default() };
    let found = first_random_finding(&run, faults, 200).expect("it is found");
    assert!(found.description.is_some_and(|description| {
        description.starts_with("Counterexample: a client accepts a wrong result")
    }));
}

#[test]
#[ignore = "slow"]
fn correct_pbft_tolerates_one_byzantine_replica() {
    let faults = FaultBudget { lies: 1, timeouts: 1, ..FaultBudget::default() };
    assert_eq!(first_random_finding(&open("#v1/pbft").expect("it opens"), faults, 10), None);
}

/// Runs a search to its end. Returns the depth of the violation, if any, and the number of
/// configurations visited.
fn outcome<P: Protocol + Default>(mut search: ModelChecker<P>) -> (Option<u32>, usize) {
    let depth = match search.advance(3_000_000) {
        SearchStatus::Violation(to) => {
            assert!(search.counterexample_to(to).is_some(), "an ordinary run does the same");
            Some(search.depth())
        }
        SearchStatus::Exhausted => None,
        SearchStatus::InProgress => panic!("this is no small model"),
    };
    (depth, search.visited_count())
}

const SYMMETRY: Reductions = Reductions { symmetry: true, ..Reductions::NONE };
const ORDER: Reductions = Reductions { order: true, ..Reductions::NONE };
const ALL: Reductions = Reductions { merging: true, symmetry: true, order: true };

/// The total configurations visited without reductions, and with each set of reductions.
#[derive(Default)]
struct ReductionCounts {
    unreduced: usize,
    reduced: [usize; 4],
}

impl ReductionCounts {
    const BY: [Reductions; 4] = [Reductions::MERGING, SYMMETRY, ORDER, ALL];

    /// Asserts that every reduced search gets the verdict of the unreduced one.
    fn compare<P: Protocol + Default>(&mut self, settings: &[(&str, &str)], budget: FaultCounts) {
        let scenario = scenario::<P>(settings);
        let (broken, count) = outcome(search::<P>(&scenario, budget, false));
        self.unreduced += count;
        for (fewer, reductions) in self.reduced.iter_mut().zip(Self::BY) {
            let mut search = search::<P>(&scenario, budget, false);
            search.apply_reductions(reductions, 400_000);
            let found = outcome(search);
            let description = format!("{settings:?} within {budget:?}, with {reductions:?}");
            match reductions.order {
                // Partial-order reduction may skip the interleaving of the shortest trace.
                true => assert_eq!(found.0.is_some(), broken.is_some(), "{description}"),
                false => assert_eq!(found.0, broken, "{description}"),
            }
            *fewer += found.1;
        }
    }
}

#[test]
#[ignore = "more"]
fn reductions_preserve_the_verdicts_of_small_searches() {
    let mut counts = ReductionCounts::default();
    for (rule, _) in Attempts.info().parameters[0].kind.options() {
        let settings = [("n", "3"), ("rule", rule), ("proposers", "2")];
        counts.compare::<Attempts>(&settings, FaultCounts::NONE);
    }
    for bug in ["none", "ignore-votes"] {
        counts.compare::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)], FaultCounts::NONE);
    }
    counts.compare::<Attempts>(
        &[("n", "4"), ("rule", "two-phase"), ("proposers", "4")],
        FaultCounts::NONE,
    );

    // A reduction that leaves out nothing would agree trivially.
    let ReductionCounts { unreduced, reduced } = counts;
    assert!(reduced.iter().all(|count| *count < unreduced), "{reduced:?} of {unreduced}");
}

#[test]
#[ignore = "slow"]
fn reductions_preserve_verdicts() {
    let mut attempts = ReductionCounts::default();
    let duplicate = FaultCounts { duplicates: 1, ..FaultCounts::NONE };
    for (rule, _) in Attempts.info().parameters[0].kind.options() {
        for (proposers, budget) in [("1", REBOOT), ("2", duplicate), ("3", FaultCounts::NONE)] {
            let settings = [("n", "3"), ("rule", rule), ("proposers", proposers)];
            attempts.compare::<Attempts>(&settings, budget);
        }
    }
    let mut paxos = ReductionCounts::default();
    for (bug, budget) in
        [("none", FaultCounts::NONE), ("vote-amnesia", REBOOT), ("stale-replies", TIMEOUT)]
    {
        paxos.compare::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)], budget);
    }
    let mut commit = ReductionCounts::default();
    let settings = [("n", "5"), ("rule", "two-phase"), ("proposers", "5")];
    commit.compare::<Attempts>(&settings, FaultCounts::NONE);
    for ReductionCounts { unreduced, reduced } in [&attempts, &paxos, &commit] {
        println!("{reduced:?} of {unreduced}");
    }
    assert!(paxos.unreduced > 5 * paxos.reduced[0], "merging");
    assert!(commit.unreduced > 4 * commit.reduced[1], "symmetry");
    assert!(commit.unreduced > 4 * commit.reduced[2], "order");
    assert!(attempts.unreduced > 2 * attempts.reduced[3], "all");
}

/// Raft has too many monitor states to enumerate, so its reductions compare the monitors' inputs.
#[test]
#[ignore = "slow"]
fn reductions_preserve_the_verdicts_of_raft() {
    let mut raft = ReductionCounts::default();
    for bug in ["none", "vote-for-anybody"] {
        let budget = FaultCounts { timeouts: 2, ..FaultCounts::NONE };
        raft.compare::<Raft>(&[("n", "3"), ("bug", bug)], budget);
    }
    assert!(raft.unreduced > 2 * raft.reduced[0], "merging");
}

#[test]
fn impossible_verdicts_are_confirmed_by_exhaustive_search() {
    let proven: u32 = AnyProtocol::ALL.iter().map(|one| count_proven_impossible(*one)).sum();
    assert!(proven >= 6, "only {proven} runs");
}

/// Searches exhaustively from each scenario whose termination is reported as impossible. Returns
/// how many were proven.
fn count_proven_impossible(protocol: AnyProtocol) -> u32 {
    let is_such =
        |one: &BuiltInScenario| one.expect.contains(&("termination", VerdictStatus::Impossible));
    let mut proven = 0;
    for one in protocol.scenarios().into_iter().filter(is_such) {
        let mut machine = TimeMachine::new(protocol, &one.scenario).expect("the scenario runs");
        machine.seek(one.scenario.at);
        let budget = FaultCounts { timeouts: 1, duplicates: 1, ..REBOOT };
        let search = ModelChecker::for_liveness_goal(machine.state(), budget, false);
        let mut search = search.expect("what is awaited has not come");
        // With unbounded rounds, the state space is infinite.
        let most = if protocol.info().name == "dls" { 100_000 } else { 1_000_000 };
        match search.advance(most) {
            SearchStatus::Exhausted => proven += 1,
            SearchStatus::InProgress => assert_eq!(protocol.info().name, "dls", "{}", one.name),
            SearchStatus::Violation(_) => panic!("{}", one.name),
        }
    }
    proven
}

/// Searches for a violation without faults.
fn explored(run: &mut Session) -> ExplorationStatus {
    searched(run, SearchTarget::Violation)
}

fn searched(run: &mut Session, target: SearchTarget) -> ExplorationStatus {
    explore(run, target, FaultBudget::default())
}

#[test]
fn landing_scenario_has_a_counterexample() {
    let mut run = open(&first_link()).expect("the first scenario opens");
    let trace = explored(&mut run).trace.expect("hearing one other is not enough to agree");
    run.act(&trace).expect("the way is possible");
    let verdicts = run.verdicts(Language::English);
    assert!(verdicts.iter().any(|(_, it)| it.status == VerdictStatus::Violated), "{trace}");
}

/// p0 has sent its prepare requests, and p1 has not yet.
#[test]
fn value_is_final_only_if_no_run_decides_another() {
    let link = "#v1/paxos?n=3&learn=off&retry=5000";
    let mut run = open(link).expect("it opens");
    let found = searched(&mut run, SearchTarget::DecisionOtherThan(1));
    run.act(&found.trace.expect("2 can be decided at first")).expect("the way is possible");
    let processes = run.view(Language::English).processes;
    assert_eq!(processes.iter().find_map(|process| process.decided), Some(2));

    let sealed = searched(&mut run, SearchTarget::DecisionOtherThan(2));
    assert_eq!(sealed.trace, None);
    let description = sealed.description.expect("it is over");
    assert!(description.starts_with("Only Y can be decided now. All "), "{description}");
}

#[test]
#[ignore = "slow"]
fn counterexamples_from_built_in_scenarios_replay() {
    let mut found = 0;
    for scenario in gallery(Language::English).protocols.iter().flat_map(|one| &one.scenarios) {
        let end = open(&scenario.link).map_or(0, |run| run.link().scenario.at);
        for at in [0, end / 2] {
            let mut run = open(&scenario.link).expect("a built-in scenario opens");
            run.seek(at);
            let faults = FaultBudget { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };
            let options = exhaustive::options(SearchTarget::Violation, faults);
            let explored = exhaustive::search(&run, options, 10_000);
            let refused = |why: Phrase| {
                let description = Some(why.say(Language::English).to_owned());
                ExplorationStatus { description, ..ExplorationStatus::default() }
            };
            let explored = explored.unwrap_or_else(refused);
            let Some(trace) = explored.trace.filter(|_| !explored.is_stuck) else {
                let description = explored.description.unwrap_or_default();
                assert!(!description.contains("bug in Bivalent"), "{}", scenario.link);
                continue;
            };
            let broken = |run: &mut Session| {
                let verdicts = run.verdicts(Language::English);
                verdicts.iter().filter(|(_, it)| it.status == VerdictStatus::Violated).count()
            };
            let before = broken(&mut run);
            run.act(&trace).unwrap_or_else(|error| panic!("{} at {at}: {error}", scenario.link));
            assert!(broken(&mut run) > before, "{} at {at}: {trace}", scenario.link);
            found += 1;
        }
    }
    assert!(found > 10, "only {found} runs were found");
}

#[test]
fn unsearchable_run_is_rejected_with_a_reason() {
    for (link, why) in
        [("#v1/lamport", "no property"), ("#v1/paxos?n=100&proposers=100", "too many")]
    {
        let run = open(link).expect("a plain scenario opens");
        let options = exhaustive::options(SearchTarget::Violation, FaultBudget::default());
        let refused = exhaustive::search(&run, options, 1000);
        let refused = refused.expect_err(link).say(Language::English);
        assert!(refused.contains(why), "{refused}");
    }
}

#[test]
fn negative_result_states_its_coverage() {
    let mut run = open("#v1/paxos?n=3&learn=off").expect("a plain scenario opens");
    let description = explored(&mut run).description.expect("it is over");
    assert!(description.starts_with("No run violates agreement, validity"), "{description}");
    assert!(
        description.contains("without crashes, timeouts and duplicated messages"),
        "{description}"
    );
    assert!(
        description.contains("Indistinguishable states") && !description.contains("says little"),
        "{description}"
    );

    let mut run = open("#v1/attempts?n=4&rule=vote-once&proposers=2&at=24").expect("it opens");
    run.seek(24);
    let description = explored(&mut run).description.expect("it is over");
    assert!(description.contains("none of them reaches termination"), "{description}");
}

#[test]
#[ignore = "slow"]
fn deadlocks_are_found_or_proven_absent() {
    for (link, crashes, is_stuck) in [
        ("#v1/attempts?rule=appointed&n=3", 0, false),
        ("#v1/attempts?rule=appointed&n=3", 1, true),
        ("#v1/attempts?rule=two-phase&n=3&proposers=3", 0, false),
        ("#v1/attempts?rule=two-phase&n=3&proposers=3", 1, true),
        ("#v1/attempts?rule=vote-once&n=4&proposers=4", 0, true),
    ] {
        let mut run = open(link).expect("a plain scenario opens");
        let faults = FaultBudget { crashes, ..FaultBudget::default() };
        let explored = explore(&run, SearchTarget::Violation, faults);
        let description = explored.description.unwrap_or_default();
        assert_eq!(explored.is_stuck, is_stuck, "{link}, {crashes} crashes: {description}");
        match explored.trace {
            Some(trace) => {
                run.act(&trace).expect("the way is possible");
                let view = run.view(Language::English);
                let property =
                    view.properties.iter().find(|property| property.name == "termination");
                let why = property.map_or_default(|property| property.why.as_str());
                let is_over = why.contains("Nothing more happens") || why.contains("never decide");
                assert!(is_over, "{link}, {crashes} crashes: {why}");
            }
            None => assert!(description.contains("Every fair run"), "{description}"),
        }
    }
}

#[test]
fn deadlock_replays_on_fifo_links() {
    let mut run = open("#v1/attempts?n=3&rule=all&fifo=1").expect("it opens");
    run.seek(1);
    let faults = FaultBudget { crashes: 1, ..FaultBudget::default() };
    let explored = explore(&run, SearchTarget::Violation, faults);
    assert!(explored.is_stuck, "{:?}", explored.description);
    run.act(&explored.trace.expect("there is a trace")).expect("the trace replays");
    assert!(run.view(Language::English).quiescent);
}

#[test]
fn livelock_is_reported_as_a_cycle() {
    let mut run = open("#v1/attempts?n=2&rule=give-way").expect("a plain scenario opens");
    let explored = explored(&mut run);
    let found = explored.finding.expect("there is a livelock");
    assert!(found.kind.is_proof() && found.loop_steps == 4, "{found:?}");
    let values = |run: &mut Session| -> Vec<String> {
        let fields = run.view(Language::English).processes.into_iter().flat_map(|it| it.state);
        fields.map(|field| field.value).collect()
    };
    run.act(&found.trace).expect("the way is possible");
    let after = values(&mut run);
    run.seek(found.last_step - found.loop_steps);
    assert_eq!(values(&mut run), after);
}
