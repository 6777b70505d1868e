//! Tests the model checker: it finds the seeded bugs from the initial state, its counterexamples
//! replay, and its state counts match stateright's.

use crate::rival;
use bivalent::check::Status;
use bivalent::explore::{Budget, Found, Progress, Reductions, Search};
use bivalent::protocols::AnyProtocol;
use bivalent::protocols::attempts::{Attempts, process::Novice};
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::pbft::Pbft;
use bivalent::run::{BuiltIn, Machine, Protocol, Scenario};
use bivalent::session::{Link, Session, first_link, gallery, open, start};
use bivalent::sim::Process;
use bivalent::wire::{Explored, Faults, Sought};
use bivalent::words::{Language, Phrase};
use std::fmt::Debug;

const REBOOT: Budget = Budget { crashes: 1, ..Budget::NONE };
const TIMEOUT: Budget = Budget { timeouts: 1, ..Budget::NONE };

fn scenario<P: Protocol + Default>(settings: &[(&str, &str)]) -> Scenario {
    let mut scenario = P::default().plain();
    for (name, value) in settings {
        scenario.set(name, value).expect("these can be set");
    }
    scenario
}

fn search<P: Protocol + Default>(
    scenario: &Scenario,
    budget: Budget,
    own_first: bool,
) -> Search<P> {
    let machine = Machine::new(P::default(), scenario).expect("the scenario runs");
    Search::new(machine.moment(), budget, own_first).expect("there is something to judge")
}

/// Asserts that a counterexample, opened from its link, violates the reported property.
fn repeats(mut scenario: Scenario, found: Found) {
    scenario.at = found.way.last().expect("a way has steps").step;
    scenario.interventions.extend(found.way);
    let link = Link { scenario, checks: Vec::new() };
    let text = link.text();
    let mut run = start(link).expect("a way is a scenario");
    run.seek(u32::MAX);
    let verdicts = run.verdicts(Language::English);
    let verdict = verdicts.iter().find(|(name, _)| *name == found.property.0);
    assert_eq!(verdict.map(|(_, it)| it.status), Some(Status::Violated), "{text}");
}

#[test]
fn every_broken_rule_of_paxos_is_found_from_a_fresh_start_and_the_run_repeats() {
    // These are the shortest lengths if processes receive their own messages first.
    for (bug, budget, steps) in [
        ("promise-amnesia", REBOOT, 18),
        ("vote-amnesia", REBOOT, 18),
        ("late-persist", REBOOT, 18),
        ("wrong-pick", TIMEOUT, 22),
        ("no-raise", TIMEOUT, 22),
        ("stale-replies", TIMEOUT, 17),
        ("count-twice", Budget { duplicates: 1, ..Budget::NONE }, 16),
        ("count-by-value", Budget { timeouts: 2, ..Budget::NONE }, 26),
        ("ballot-reuse", Budget { timeouts: 1, crashes: 1, duplicates: 1, lies: 0 }, 29),
    ] {
        let scenario = scenario::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)]);
        let mut search = search::<Paxos>(&scenario, budget, true);
        let Progress::Broken(to) = search.go_on(20_000_000) else {
            panic!("{bug}: not among {} configurations", search.visited())
        };
        let found = search.way(to).expect("an ordinary run does the same");
        assert_eq!(found.way.len(), steps, "{bug}");
        repeats(scenario, found);
    }
}

/// The page visits a million configurations in one or two seconds.
#[test]
fn the_rarest_violations_are_found_among_a_million_configurations() {
    let two_timeouts = Faults { timeouts: 2, ..Faults::default() };
    let one_of_each = Faults { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };
    for (bug, faults) in [("count-by-value", two_timeouts), ("ballot-reuse", one_of_each)] {
        let mut run = open(&format!("#v1/paxos?n=3&learn=off&bug={bug}")).expect("it opens");
        let mut go_on = || {
            let explored = run.explore(Sought::Violation, faults, 50_000, Language::English);
            explored.expect("it is searched")
        };
        let all = std::iter::repeat_with(&mut go_on).find(|it| it.told.is_some());
        let Explored { configurations, way, .. } = all.expect("it goes on until it is over");
        assert!(way.is_some() && configurations < 1_000_000, "{bug}: {configurations}");
    }
}

/// Omits two bugs for which this takes too long: `count-by-value` needs 26 steps, as
/// `--reduce merging` shows, and the minimum for `ballot-reuse` is unknown.
#[test]
fn after_a_violation_a_shorter_run_is_looked_for_until_none_can_be() {
    let crash = Faults { crashes: 1, ..Faults::default() };
    let timeout = Faults { timeouts: 1, ..Faults::default() };
    let duplicate = Faults { duplicates: 1, ..Faults::default() };
    // A crash with its restart takes two steps, and so does a duplicated message.
    for (bug, faults, first, last) in [
        ("promise-amnesia", crash, 18, "18 steps. Within these limits at least 17 are"),
        ("vote-amnesia", crash, 18, "18 steps. Within these limits at least 17 are"),
        ("late-persist", crash, 18, "18 steps. Within these limits at least 16 are"),
        ("wrong-pick", timeout, 22, "22 steps. Within these limits no run"),
        ("no-raise", timeout, 22, "22 steps. Within these limits no run"),
        ("stale-replies", timeout, 17, "17 steps. Within these limits no run"),
        ("count-twice", duplicate, 16, "16 steps. Within these limits at least 15 are"),
    ] {
        let mut run = open(&format!("#v1/paxos?n=3&learn=off&bug={bug}")).expect("it opens");
        let mut told = Vec::new();
        loop {
            let explored = run.explore(Sought::Violation, faults, 200_000, Language::English);
            let Explored { told: news, goes_on, .. } = explored.expect("it is searched");
            told.extend(news);
            if !goes_on && !told.is_empty() {
                break;
            }
        }
        assert_eq!(told[0], format!("Found: agreement breaks in {first} steps."), "{bug}");
        let end = &told[told.len() - 1];
        assert!(end.starts_with(&format!("Found: agreement breaks in {last}")), "{bug}: {end}");
    }
}

/// Asserts that both model checkers exhaust the state space with the same count and no violation.
fn both_exhaust<P: Protocol + Default, D: PartialEq + Debug + 'static>(
    scenario: &Scenario,
    decision: fn(&P::Process) -> Option<D>,
) where
    <P::Process as Process>::Message: Ord,
{
    let theirs = rival::exhaust::<P, D>(scenario, 1, decision);
    let mut ours = search::<P>(scenario, Budget::NONE, false);
    let progress = ours.go_on(usize::MAX >> 1);
    assert_eq!((ours.visited(), progress), (theirs.configurations, Progress::Exhausted));
    assert!(theirs.agrees);
}

#[test]
fn another_model_checker_counts_the_same_configurations_and_comes_to_the_same_verdicts() {
    for settings in [&[][..], &[("acceptor", "strict")], &[("n", "4"), ("proposers", "1")]] {
        let settings = [&[("n", "3"), ("learn", "off")], settings].concat();
        both_exhaust::<Paxos, _>(&scenario::<Paxos>(&settings), |process| process.disk.outcome);
    }
    for yes in ["4", "3", "0"] {
        let settings = [("n", "4"), ("rule", "two-phase"), ("proposers", yes)];
        let decision = |process: &Novice| process.memory.decided;
        both_exhaust::<Attempts, _>(&scenario::<Attempts>(&settings), decision);
    }
}

#[test]
fn two_phase_commit_needs_all_votes_to_commit() {
    let settings = [("n", "3"), ("rule", "two-phase-majority"), ("proposers", "2")];
    let scenario = scenario::<Attempts>(&settings);
    let theirs = rival::exhaust::<Attempts, _>(&scenario, 1, |process| process.memory.decided);
    assert!(!theirs.agrees);
    let mut search = search::<Attempts>(&scenario, Budget::NONE, false);
    let Progress::Broken(to) = search.go_on(10_000) else { panic!("a majority commits") };
    repeats(scenario, search.way(to).expect("an ordinary run does the same"));
}

#[test]
fn random_searches_find_broken_rules_of_pbft() {
    let two_clients = [("n", "6"), ("clients", "2")];
    let two_requests = [("requests", "2"), ("auth", "macs")];
    let two_short = [("n", "6"), ("clients", "2"), ("requests", "1")];
    let lie = Budget { lies: 1, ..Budget::NONE };
    let view_change = Budget { timeouts: 12, ..Budget::NONE };
    for (bug, settings, budget, first) in [
        ("first-reply", &[][..], lie, 1),
        ("no-water-marks", &[], lie, 0),
        ("quorum-off-by-one", &two_clients, lie, 9),
        ("unchecked-digest", &two_clients, lie, 2),
        ("commit-on-prepared", &two_clients, view_change, 2),
        ("stay-in-view", &two_clients, view_change, 9),
        // These are rare: it takes up to 500 searches to find one.
        ("drop-prepared", &two_clients, view_change, 105),
        ("no-recompute", &[("requests", "1")], Budget { lies: 2, timeouts: 8, ..lie }, 476),
        ("believe-claims", &two_requests, Budget { timeouts: 12, ..lie }, 53),
        ("not-highest-view", &two_short, Budget { timeouts: 16, ..view_change }, 366),
    ] {
        let scenario = scenario::<Pbft>(&[settings, &[("bug", bug)]].concat());
        let machine = Machine::new(Pbft, &scenario).expect("the scenario runs");
        // Seed `first` finds the bug. If the protocol changes, a nearby seed is likely to.
        let found = (first..first + 50).find_map(|seed| {
            let mut search = Search::<Pbft>::at_random(machine.moment(), budget, seed)?;
            let way = search.wander(5000).way?;
            Some(search.repeat(&way).expect("an ordinary run does the same"))
        });
        repeats(scenario, found.unwrap_or_else(|| panic!("{bug} is not found")));
    }
}

/// The search starts just after a client is asked to write a value and read it back.
#[test]
fn a_random_search_finds_the_lie_that_makes_a_fast_read_miss_a_write() {
    let asks = "do=ask.4.put-a.7;ask.4.get-a";
    let mut run =
        open(&format!("#v1/pbft?requests=0&reads=on&bug=cheap-reads&{asks}")).expect("it opens");
    run.seek(2);
    let faults = Faults { lies: 1, ..Faults::default() };
    // One search in two hundred finds it.
    let found = run.wander(faults, 48, Language::English).expect("it is searched");
    assert!(found.told.is_some_and(|told| told.starts_with("Found: replies breaks")));
}

#[test]
fn one_liar_breaks_nothing_of_pbft_as_it_is() {
    let machine = Machine::new(Pbft, &Pbft.plain()).expect("the scenario runs");
    let lie = Budget { lies: 1, timeouts: 1, ..Budget::NONE };
    for seed in 0..10 {
        let search = Search::<Pbft>::at_random(machine.moment(), lie, seed);
        let wandered = search.expect("there is something to judge").wander(500);
        assert_eq!((wandered.steps, wandered.way), (500, None), "seed {seed}");
    }
}

/// Runs a search to its end. Returns the depth of the violation, if any, and the number of
/// configurations visited.
fn outcome<P: Protocol + Default>(mut search: Search<P>) -> (Option<u32>, usize) {
    let depth = match search.go_on(3_000_000) {
        Progress::Broken(to) => {
            assert!(search.way(to).is_some(), "an ordinary run does the same");
            Some(search.depth())
        }
        Progress::Exhausted => None,
        Progress::Going => panic!("this is no small model"),
    };
    (depth, search.visited())
}

const SYMMETRY: Reductions = Reductions { symmetry: true, ..Reductions::NONE };
const ORDER: Reductions = Reductions { order: true, ..Reductions::NONE };
const ALL: Reductions = Reductions { merging: true, symmetry: true, order: true };

/// The total configurations visited without reductions, and with each set of reductions.
#[derive(Default)]
struct Reduced {
    whole: usize,
    fewer: [usize; 4],
}

impl Reduced {
    const BY: [Reductions; 4] = [Reductions::MERGING, SYMMETRY, ORDER, ALL];

    /// Asserts that every reduced search gets the verdict of the unreduced one.
    fn compare<P: Protocol + Default>(&mut self, settings: &[(&str, &str)], budget: Budget) {
        let scenario = scenario::<P>(settings);
        let (broken, count) = outcome(search::<P>(&scenario, budget, false));
        self.whole += count;
        for (fewer, reductions) in self.fewer.iter_mut().zip(Self::BY) {
            let mut search = search::<P>(&scenario, budget, false);
            search.reduce(reductions, 400_000);
            let found = outcome(search);
            let told = format!("{settings:?} within {budget:?}, with {reductions:?}");
            match reductions.order {
                // Partial-order reduction may skip the interleaving of the shortest trace.
                true => assert_eq!(found.0.is_some(), broken.is_some(), "{told}"),
                false => assert_eq!(found.0, broken, "{told}"),
            }
            *fewer += found.1;
        }
    }
}

#[test]
fn what_a_search_leaves_out_changes_no_verdict() {
    let mut attempts = Reduced::default();
    let duplicate = Budget { duplicates: 1, ..Budget::NONE };
    for (rule, _) in Attempts.about().parameters[0].kind.options() {
        for (proposers, budget) in [("1", REBOOT), ("2", duplicate), ("3", Budget::NONE)] {
            let settings = [("n", "3"), ("rule", rule), ("proposers", proposers)];
            attempts.compare::<Attempts>(&settings, budget);
        }
    }
    let mut paxos = Reduced::default();
    for (bug, budget) in
        [("none", Budget::NONE), ("vote-amnesia", REBOOT), ("stale-replies", TIMEOUT)]
    {
        paxos.compare::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)], budget);
    }
    let mut commit = Reduced::default();
    let settings = [("n", "5"), ("rule", "two-phase"), ("proposers", "5")];
    commit.compare::<Attempts>(&settings, Budget::NONE);
    for Reduced { whole, fewer } in [&attempts, &paxos, &commit] {
        println!("{fewer:?} of {whole}");
    }
    assert!(paxos.whole > 5 * paxos.fewer[0], "merging");
    assert!(commit.whole > 4 * commit.fewer[1], "symmetry");
    assert!(commit.whole > 4 * commit.fewer[2], "order");
    assert!(attempts.whole > 2 * attempts.fewer[3], "all");
}

#[test]
fn what_is_called_impossible_in_a_built_in_run_is_proven_by_a_search() {
    let proven: u32 = AnyProtocol::ALL.iter().map(|one| impossible(*one)).sum();
    assert!(proven >= 6, "only {proven} runs");
}

/// Searches exhaustively from each scenario whose termination is reported as impossible. Returns
/// how many were proven.
fn impossible(protocol: AnyProtocol) -> u32 {
    let is_such = |one: &BuiltIn| one.expect.contains(&("termination", Status::Impossible));
    let mut proven = 0;
    for one in protocol.scenarios().into_iter().filter(is_such) {
        let mut machine = Machine::new(protocol, &one.scenario).expect("the scenario runs");
        machine.seek(one.scenario.at);
        let budget = Budget { timeouts: 1, duplicates: 1, ..REBOOT };
        let search = Search::for_arrival(machine.moment(), budget, false);
        let mut search = search.expect("what is awaited has not come");
        // With unbounded rounds, the state space is infinite.
        let most = if protocol.about().name == "dls" { 100_000 } else { 1_000_000 };
        match search.go_on(most) {
            Progress::Exhausted => proven += 1,
            Progress::Going => assert_eq!(protocol.about().name, "dls", "{}", one.name),
            Progress::Broken(_) => panic!("{}", one.name),
        }
    }
    proven
}

/// Searches for a violation without faults.
fn explored(run: &mut Session) -> Explored {
    searched(run, Sought::Violation)
}

fn searched(run: &mut Session, sought: Sought) -> Explored {
    let mut go_on = || run.explore(sought, Faults::default(), 1_000_000, Language::English);
    std::iter::repeat_with(|| go_on().expect("something can be judged"))
        .find(|it| it.told.is_some())
        .expect("it goes on until it is over")
}

#[test]
fn a_simple_attempt_is_broken_from_the_page_s_own_start() {
    let mut run = open(&first_link()).expect("the first scenario opens");
    let way = explored(&mut run).way.expect("hearing one other is not enough to agree");
    run.act(&way).expect("the way is possible");
    let verdicts = run.verdicts(Language::English);
    assert!(verdicts.iter().any(|(_, it)| it.status == Status::Violated), "{way}");
}

/// p0 has sent its prepare requests, and p1 has not yet.
#[test]
fn a_value_is_sealed_only_when_no_run_decides_another() {
    let link = "#v1/paxos?n=3&learn=off&retry=5000";
    let mut run = open(link).expect("it opens");
    let found = searched(&mut run, Sought::DecisionOtherThan(1));
    run.act(&found.way.expect("2 can be decided at first")).expect("the way is possible");
    let processes = run.view(Language::English).processes;
    assert_eq!(processes.iter().find_map(|process| process.decided), Some(2));

    let sealed = searched(&mut run, Sought::DecisionOtherThan(2));
    assert_eq!(sealed.way, None);
    let told = sealed.told.expect("it is over");
    assert!(told.starts_with("Only 2 can be decided now. All "), "{told}");
}

#[test]
fn whatever_is_found_from_anywhere_in_a_built_in_run_is_repeated_by_an_ordinary_one() {
    let mut found = 0;
    for scenario in gallery(Language::English).protocols.iter().flat_map(|one| &one.scenarios) {
        let end = open(&scenario.link).map_or(0, |run| run.link().scenario.at);
        for at in [0, end / 2] {
            let mut run = open(&scenario.link).expect("a built-in scenario opens");
            run.seek(at);
            let faults = Faults { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };
            let explored = run.explore(Sought::Violation, faults, 10_000, Language::English);
            let refused = |why: Phrase| {
                let told = Some(why.say(Language::English).to_owned());
                Explored { told, ..Explored::default() }
            };
            let explored = explored.unwrap_or_else(refused);
            let Some(way) = explored.way.filter(|_| !explored.is_stuck) else {
                let told = explored.told.unwrap_or_default();
                assert!(!told.contains("mistake"), "{}", scenario.link);
                continue;
            };
            let broken = |run: &mut Session| {
                let verdicts = run.verdicts(Language::English);
                verdicts.iter().filter(|(_, it)| it.status == Status::Violated).count()
            };
            let before = broken(&mut run);
            run.act(&way).unwrap_or_else(|error| panic!("{} at {at}: {error}", scenario.link));
            assert!(broken(&mut run) > before, "{} at {at}: {way}", scenario.link);
            found += 1;
        }
    }
    assert!(found > 10, "only {found} runs were found");
}

#[test]
fn what_cannot_be_searched_is_refused_with_the_reason() {
    for (link, why) in
        [("#v1/lamport", "no property"), ("#v1/paxos?n=100&proposers=100", "too many")]
    {
        let mut run = open(link).expect("a plain scenario opens");
        let refused = run.explore(Sought::Violation, Faults::default(), 1000, Language::English);
        let refused = refused.expect_err(link).say(Language::English);
        assert!(refused.contains(why), "{refused}");
    }
}

#[test]
fn what_holds_is_said_with_what_was_covered() {
    let mut run = open("#v1/paxos?n=3&learn=off").expect("a plain scenario opens");
    let told = explored(&mut run).told.expect("it is over");
    assert!(told.starts_with("Nothing breaks agreement, validity"), "{told}");
    assert!(told.contains("without crashes, timeouts and duplicated messages"), "{told}");
    assert!(told.contains("nobody can tell apart") && !told.contains("put to the test"), "{told}");

    let mut run = open("#v1/attempts?n=4&rule=vote-once&proposers=2&at=24").expect("it opens");
    run.seek(24);
    let told = explored(&mut run).told.expect("it is over");
    assert!(told.contains("none of them leads to termination"), "{told}");

    // Crashes that lose in-flight messages are not searched, so the result must not claim them.
    let mut run = open("#v1/paxos?n=3&learn=off&crashes=stable.lost.lost.lost").expect("it opens");
    let faults = Faults { crashes: 1, ..Faults::default() };
    let mut go_on = || {
        run.explore(Sought::Violation, faults, 1_000_000, Language::English)
            .expect("it is searched")
    };
    let told = std::iter::repeat_with(&mut go_on).find_map(|it| it.told).expect("it is over");
    assert!(told.contains("without crashes"), "{told}");
}

#[test]
fn other_runs_from_before_a_violation_may_avoid_it_and_from_after_it_none_can() {
    let violated = |run: &mut Session| {
        run.view(Language::English)
            .lanes
            .iter()
            .any(|lane| lane.name == "agreement" && lane.verdict == Status::Violated)
    };
    let mut avoidable = 0;
    for scenario in gallery(Language::English).protocols.into_iter().flat_map(|it| it.scenarios) {
        let Ok(mut run) = open(&scenario.link) else { continue };
        run.seek(scenario.until);
        if !violated(run.as_mut()) {
            continue;
        }
        let (now, runs) = run.retry("agreement", run.at());
        assert_eq!(now, runs, "{}: what is violated stays so", scenario.link);
        assert_eq!(run.at(), scenario.until, "{}: the run is where it was", scenario.link);
        avoidable += u32::from(run.retry("agreement", 0).0 < runs);
    }
    assert!(avoidable > 0, "no violation could have been avoided");
}

#[test]
fn a_run_that_can_get_stuck_is_found_and_where_none_can_that_is_proven() {
    for (link, crashes, is_stuck) in [
        ("#v1/attempts?rule=appointed&n=3", 0, false),
        ("#v1/attempts?rule=appointed&n=3", 1, true),
        ("#v1/attempts?rule=two-phase&n=3&proposers=3", 0, false),
        ("#v1/attempts?rule=two-phase&n=3&proposers=3", 1, true),
        ("#v1/attempts?rule=vote-once&n=4&proposers=4", 0, true),
    ] {
        let mut run = open(link).expect("a plain scenario opens");
        let faults = Faults { crashes, ..Faults::default() };
        let mut go_on = || run.explore(Sought::Violation, faults, 1_000_000, Language::English);
        let explored = std::iter::repeat_with(|| go_on().expect("it is searched"))
            .find(|it| it.told.is_some())
            .expect("it is over");
        let told = explored.told.unwrap_or_default();
        assert_eq!(explored.is_stuck, is_stuck, "{link}, {crashes} crashes: {told}");
        match explored.way {
            Some(way) => {
                run.act(&way).expect("the way is possible");
                let view = run.view(Language::English);
                let lane = view.lanes.iter().find(|lane| lane.name == "termination");
                let why = lane.map(|lane| lane.why.as_str()).unwrap_or_default();
                let is_over = why.contains("Nothing more happens") || why.contains("never decide");
                assert!(is_over, "{link}, {crashes} crashes: {why}");
            }
            None => assert!(told.contains("Nor does a run get stuck"), "{told}"),
        }
    }
}

#[test]
fn a_livelock_is_shown_as_a_circle_that_leads_back_to_where_it_began() {
    let mut run = open("#v1/attempts?n=2&rule=give-way").expect("a plain scenario opens");
    let explored = explored(&mut run);
    let told = explored.told.unwrap_or_default();
    assert!(told.contains("can go round in a circle for ever: the same 4 steps"), "{told}");
    let values = |run: &mut Session| -> Vec<String> {
        let fields = run.view(Language::English).processes.into_iter().flat_map(|it| it.state);
        fields.map(|field| field.value).collect()
    };
    let before = values(&mut run);
    run.act(&explored.way.expect("the circle is shown")).expect("the way is possible");
    assert_eq!(values(&mut run), before);
}

/// Two processes share each search, connected by TCP.
#[cfg(feature = "cluster")]
#[test]
fn several_processes_visit_together_what_one_visits_and_come_to_the_same_verdict() {
    use std::net::TcpListener;
    use std::process::{Command, Stdio};

    for bug in ["none", "stale-replies"] {
        let scenario = scenario::<Paxos>(&[("n", "3"), ("learn", "off"), ("bug", bug)]);
        let mut alone = search::<Paxos>(&scenario, TIMEOUT, false);
        alone.reduce(Reductions::MERGING, 400_000);
        let progress = alone.go_on(usize::MAX >> 1);

        // Binding both at once guarantees distinct ports.
        let ports = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").expect("a port is free"));
        let hosts = ports.map(|port| format!("{}\n", port.local_addr().expect("it is bound")));
        let file = std::env::temp_dir().join(format!("bivalent-{}-{bug}", std::process::id()));
        std::fs::write(&file, hosts.concat()).expect("the file is written");
        let link = Link { scenario, checks: Vec::new() }.text();
        let processes = ["0", "1"].map(|process| {
            let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
            command.args(["explore", &link, "--timeouts", "1", "--json", "--process", process]);
            command.arg("--hosts").arg(&file).stdout(Stdio::piped());
            command.spawn().expect("the command starts")
        });
        let outputs = processes.map(|it| it.wait_with_output().expect("it ends").stdout);
        std::fs::remove_file(&file).expect("the file is there");
        // The dataflow library first prints that it is waiting for the other process.
        let json = outputs[0].iter().position(|byte| *byte == b'{').expect("there is JSON");
        let told: serde_json::Value =
            serde_json::from_slice(&outputs[0][json..]).expect("and no more");
        match progress {
            Progress::Exhausted => assert_eq!(told["configurations"], alone.visited()),
            _ => {
                assert_eq!(told["steps"], alone.depth() + 1, "{told}");
                assert!(told["link"].is_string(), "{told}");
            }
        }
    }
}
