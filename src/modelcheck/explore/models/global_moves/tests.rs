//! Tests of each assumption: a program is cleared with it, and refuted without it.

use super::path::Path;
use super::state::{Interruption, MoveKind};
use crate::Driver;
use crate::explore::episodes::tests::sample_runs;
use crate::explore::{FaultCounts, ModelChecker};
use bivalent_engine::run::RunState;
use bivalent_engine::sim::{Action, MessageId, ProcessId, TimerId, digest_of};
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::tuning::RANDOM_BATCH_WORK_BUDGET;
use bivalent_protocols::AnyProtocol;
use bivalent_session::{Link, OpenRun, open_at_link_step};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::words::Language;
use bivalent_wire::{
    Counterexample, FaultBudget, RoundResult, SearchAssumptions, SearchRound, SearchTarget,
    VerdictStatus,
};
use std::cell::RefCell;
use std::collections::BTreeSet;

const RELIABLE: &str = "links: assume = \"reliable\"\n";
const NO_CRASH: &str = "crashes: assume = 0\n";
const ON_TIME: &str = "timers: assume = \"on time\"\n";
const ONE_STOP: &str = "crashes: assume = 1, \"stop\"\n";

/// A budget that is larger than what the tests' programs declare.
const BUDGET: FaultBudget = FaultBudget { crashes: 2, timeouts: 3, duplicates: 1, lies: 2 };

const SEQUENCE: &str = "
got = []
def on_start():
    if me == 0:
        send(1, 'm', 1)
        send(1, 'm', 2)
def on_m(sender, k):
    got.append(k)
def always_a_prefix(processes):
    return processes[1].got in ([], [1], [1, 2])
";

const BROADCAST: &str = "
got = False
def on_start():
    if me == 0:
        send(0, 'go')
def on_go(sender):
    on_data(me)
def on_data(sender):
    if not got:
        got = True
        if RELAYS or me == 0:
            send(others, 'data')
def eventually_all_or_none(processes):
    return len({p.got for p in processes if not p.crashed}) <= 1
";

const FLOODING: &str = "
least = me
round = 0
def on_start():
    propose(me)
    on_tick()
def on_tick():
    round += 1
    if round > ROUNDS:
        decide(least)
    else:
        send(others, 'value', least)
        set_timer('tick', 500, 500)
def on_value(sender, value):
    least = min(least, value)
";

/// A token goes back and forth between p0 and p1, until p2's message stops it or forever.
const TOKEN: &str = "
processes: assume = 3
done = False
def on_start():
    if me == 0:
        send(1, 'token')
    if me == 2 and STOPS:
        send(0, 'stop')
def on_token(sender):
    if not done:
        send(sender, 'token')
def on_stop(sender):
    done = True
def eventually_done(processes):
    return processes[0].done
";

fn open(link: &str) -> Box<OpenRun> {
    open_at_link_step(Link::read(link).expect("it is a link")).expect("it runs")
}

/// Returns the link to a program that consists of these parts.
fn program(parts: &[&str]) -> String {
    format!("#v1/own?at=0&n=3&code={}", pack(&parts.concat()))
}

fn run_round(link: &str, round: SearchRound) -> RoundResult {
    let run = open(link);
    assert_eq!(run.tree().current_run().state().statuses().find(is_violated), None);
    let driver = Driver::new(&run, SearchAssumptions::default());
    let result =
        driver.run_search_round(&mut None, SearchTarget::Violation, round, Language::English);
    result.unwrap_or_else(|error| panic!("{}", error.en))
}

fn is_violated((_, status): &(&str, VerdictStatus)) -> bool {
    *status == VerdictStatus::Violated
}

fn exhaustive(link: &str) -> RoundResult {
    run_round(link, SearchRound::Exhaustive { faults: BUDGET, most: 20_000 })
}

fn random(link: &str) -> Option<Counterexample> {
    let work = RANDOM_BATCH_WORK_BUDGET;
    run_round(link, SearchRound::Random { limits: BUDGET, from: 0, work }).finding
}

/// Checks that the exhaustive search covers every run, and that no search finds a counterexample.
#[track_caller]
fn assert_cleared(link: &str) {
    let result = exhaustive(link);
    assert_eq!(result.finding, None);
    assert!(result.excluded.is_some());
    assert_eq!(random(link), None);
}

/// Returns the exhaustive search's counterexample, after checking it in an ordinary run.
#[track_caller]
fn refute(link: &str) -> Counterexample {
    let found = exhaustive(link).finding.expect("there is a counterexample");
    let run = replayed(link, &found.trace);
    let mut statuses = run.tree().current_run().state().statuses();
    assert_eq!(statuses.any(|it| is_violated(&it)), !found.is_liveness);
    found
}

fn replayed(link: &str, actions: &str) -> Box<OpenRun> {
    let mut run = open(link);
    run.act(actions).expect("every action is possible");
    run
}

fn suggested(found: &Counterexample) -> Vec<&str> {
    found.suggestions.iter().map(|it| &*it.line).collect()
}

#[test]
fn following_the_suggestions_clears_a_correct_program() {
    let mut source = format!("crashes: assume = 0\n{SEQUENCE}");
    let mut lines = Vec::new();
    while let Some(found) = exhaustive(&program(&[&source])).finding {
        let suggestion = found.suggestions.first().expect("an undeclared fault is named");
        lines.push(suggestion.line.clone());
        source = suggestion.add_to(&source);
    }
    assert_eq!(lines, ["links: assume = \"fifo\", \"reliable\""]);
    assert_cleared(&program(&[&source]));
}

#[test]
fn no_line_is_suggested_if_the_program_is_wrong_with_it_too() {
    let found = refute(&program(&[NO_CRASH, &SEQUENCE.replace(", [1, 2])", ")")]));
    assert_eq!((&*found.trace, suggested(&found).len()), ("next.0-2", 0));
}

#[test]
fn declared_link_faults_are_searched_and_not_questioned() {
    for (links, action) in [("'fifo', 'lossy'", "drop"), ("'fifo', 'duplicating'", "dup")] {
        let found = refute(&program(&["links: assume = ", links, "\n", NO_CRASH, SEQUENCE]));
        assert!(found.trace.contains(action), "{}", found.trace);
        assert_eq!(suggested(&found), [""; 0]);
    }
}

#[test]
fn interrupted_step_loses_only_a_suffix_on_a_fifo_link() {
    assert_cleared(&program(&["links: assume = 'fifo', 'reliable'\n", ONE_STOP, SEQUENCE]));
}

#[test]
fn crash_interrupts_a_broadcast() {
    assert_cleared(&program(&[RELIABLE, ONE_STOP, "RELAYS = True", BROADCAST]));
    assert_cleared(&program(&[RELIABLE, NO_CRASH, "RELAYS = False", BROADCAST]));
    let link = program(&[RELIABLE, ONE_STOP, "RELAYS = False", BROADCAST]);
    let found = refute(&link);
    assert!(found.trace.starts_with("next.0-1;crash.0;drop.0-"), "{}", found.trace);
    assert!(replayed(&link, &found.trace).tree().current_run().engine().is_quiescent());
    assert_eq!(random(&link).map(|it| it.steps), Some(found.steps));
}

#[test]
fn flooding_needs_synchronous_rounds_and_one_more_than_crashes() {
    assert_cleared(&program(&[RELIABLE, ON_TIME, ONE_STOP, "ROUNDS = 2", FLOODING]));
    let found = refute(&program(&[RELIABLE, ON_TIME, ONE_STOP, "ROUNDS = 1", FLOODING]));
    assert_eq!((found.trace.matches("crash").count(), suggested(&found).len()), (1, 0));
    let found = refute(&program(&[RELIABLE, NO_CRASH, "ROUNDS = 1", FLOODING]));
    assert_eq!(suggested(&found), [ON_TIME.trim()]);
    let found = refute(&program(&[ON_TIME, NO_CRASH, "ROUNDS = 1", FLOODING]));
    assert_eq!(suggested(&found), [RELIABLE.trim()]);
}

#[test]
fn repaired_program_is_cleared_from_every_step_of_the_old_counterexample() {
    let found = refute(&program(&[RELIABLE, ON_TIME, ONE_STOP, "ROUNDS = 1", FLOODING]));
    let repaired = program(&[RELIABLE, ON_TIME, ONE_STOP, "ROUNDS = 2", FLOODING]);
    for step in 1..=found.steps {
        let link = repaired.replace("at=0", &format!("do={}&at={step}", found.trace));
        assert_eq!(exhaustive(&link).finding, None, "from step {step}");
    }
}

#[test]
fn earliest_timer_fires_first() {
    let race = "
fired = False
def on_start():
    send(me, 'begin')
def on_begin(sender):
    if me == 0:
        set_timer('go', 100, 200)
    else:
        set_timer('go', FROM, 400)
def on_go():
    fired = True
def always_p0_first(processes):
    return processes[0].fired or not processes[1].fired
";
    let with = |from| program(&[RELIABLE, ON_TIME, NO_CRASH, "FROM = ", from, race]);
    assert_cleared(&with("201"));
    refute(&with("199"));
}

/// p0 is busy from 100 to 110 ms. p1 is busy for 10 ms, from 30 ms after each event that begins it.
const PAUSES: &str = "
is_busy = False
def on_start():
    if me == 0:
        set_timer('begin', 100)
    elif me == 1 and BEGINS_AT_START:
        set_timer('begin', 30)
def on_begin():
    is_busy = True
    set_timer('end', 10)
def on_end():
    is_busy = False
def never_both_busy(processes):
    return all(p.is_busy and not p.crashed for p in processes[:2])
";

#[test]
fn event_that_no_timer_controls_comes_at_any_time() {
    let restart =
        "crashes: assume = 1, 'recover'\ncorrect: assume = 0, 2\nBEGINS_AT_START = True\n";
    let lie = "crashes: assume = 0\nbyzantine: assume = 1\ncorrect: assume = 0, 1\n\
        BEGINS_AT_START = False\ndef on_go(sender):\n    if me == 1:\n        set_timer('begin', 30)\n";
    for (assumptions, event) in [(restart, "recover.1"), (lie, "send.2-1.go")] {
        let link = program(&[RELIABLE, ON_TIME, assumptions, PAUSES]);
        let trace = refute(&link).trace;
        let (before, _) = trace.split_once(&format!(";{event}")).expect(&trace);
        let (_, millis) = before.split_once("wait.").expect(&trace);
        assert!((60..=80).contains(&millis.parse::<u32>().expect(&trace)), "{trace}");

        let run = replayed(&link, &trace);
        assert!(
            Driver::new(&run, SearchAssumptions::default()).keeps_assumptions(false),
            "{trace}"
        );
    }
}

#[test]
fn restart_fits_between_deadlines_that_are_a_millisecond_apart() {
    let narrow = "
crashes: assume = 1, 'recover'
correct: assume = 0, 2
starts: disk = 0
phase = 0
is_hit = False
def on_start():
    starts += 1
    if me == 0:
        set_timer('tick', 100)
    elif starts == 2:
        set_timer('probe', 30)
def on_tick():
    phase += 1
    if phase == 1:
        send(1, 'open')
        set_timer('tick', 1)
def on_open(sender):
    phase = 1
def on_probe():
    send(0, 'hit', phase)
def on_hit(sender, seen):
    is_hit = phase == seen == 1
def never_hit(processes):
    return processes[0].is_hit
";
    let link = program(&[RELIABLE, ON_TIME, narrow]);
    let trace = refute(&link).trace;
    let run = replayed(&link, &trace);
    assert!(trace.contains("wait.70."), "{trace}");
    assert!(Driver::new(&run, SearchAssumptions::default()).keeps_assumptions(false), "{trace}");
}

#[test]
fn crashes_inside_a_step_are_listed_before_it_is_cached() {
    let torn = "d: disk = 0\ndef on_start():\n    send(me, 'go')\n\
        def on_go(sender):\n    send(me, 'go')\n    d = 1\n";
    let run = open(&program(&[RELIABLE, ONE_STOP, torn]));
    let budget = FaultCounts { crashes: 1, ..FaultCounts::NONE };
    let search =
        ModelChecker::new(run.machine().state(), budget, false).expect("it has a property");
    let mut system = search.system(search.rules.clone().expect("it declares a model"));

    let (start, mut moves) = (system.start.clone(), Vec::new());
    system.list_moves(&start, &mut moves);
    let variants = system.all_variants(&start, moves[0]);
    assert!(variants.iter().any(|it| it.crash == Some(Interruption::AtPoint(0))), "{variants:?}");
}

#[test]
fn crash_model_decides_whether_a_process_restarts() {
    let once = "
starts: disk = 0
def on_start():
    starts += 1
def never_restarted(processes):
    return any(p.starts > LIMIT for p in processes)
";
    let recover = "crashes: assume = 1, 'recover'\n";
    assert_cleared(&program(&[ONE_STOP, "LIMIT = 1", once]));
    assert_cleared(&program(&[recover, "LIMIT = 2", once]));
    assert_cleared(&program(&[recover, "correct: assume = 0, 1, 2\nLIMIT = 1", once]));
    assert_eq!(refute(&program(&[recover, "LIMIT = 1", once])).trace, "crash.0;recover.0");
    assert_eq!(suggested(&refute(&program(&["LIMIT = 1", once]))), [ONE_STOP.trim()]);
}

#[test]
fn byzantine_process_tells_receivers_different_values() {
    let trusting = "
value = None
def on_start():
    if me == 0:
        send(others, 'order', 1)
def on_order(sender, v):
    if sender == 0:
        value = v
def never_disagreement(processes):
    return len({p.value for p in processes if p.value is not None}) > 1
";
    let byzantine = "byzantine: assume = 1\n";
    assert_cleared(&program(&[RELIABLE, NO_CRASH, byzantine, "correct: assume = 0\n", trusting]));
    let link = program(&[RELIABLE, NO_CRASH, byzantine, trusting]);
    assert!(refute(&link).trace.starts_with("turn.0."));
    assert!(random(&link).is_some());
}

#[test]
fn byzantine_process_makes_up_and_repeats_messages() {
    let counting = "
byzantine: assume = 1
correct: assume = 0
votes = []
def on_start():
    if me == 1:
        send(0, 'vote', 'yes')
def on_vote(sender, vote):
    if vote == 'no':
        votes.append(sender)
def never_outvoted(processes):
    return len(processes[0].votes) > 1
";
    let link = program(&[RELIABLE, NO_CRASH, counting]);
    assert_eq!(refute(&link).trace.matches("-0.vote.s-no").count(), 2);
    assert!(random(&link).is_some());
    let senders = counting.replace("'no':", "'no' and sender not in votes:");
    assert_cleared(&program(&[RELIABLE, NO_CRASH, &senders]));
}

#[test]
fn timer_fires_anywhere_in_its_range_but_keeps_its_distance_to_later_ones() {
    let chain = "
seen = ''
def on_start():
    if me == 0:
        set_timer('a', 100, 300)
        set_timer('x', 200)
        set_timer('y', 400)
        set_timer('z', 500)
def on_a():
    seen += 'a'
    set_timer('b', 250)
def on_b():
    seen += 'b'
def on_x():
    seen += 'x'
def on_y():
    seen += 'y'
def on_z():
    seen += 'z'
def never_in_this_order(processes):
    return processes[0].seen == ";
    let with = |order| program(&[RELIABLE, ON_TIME, NO_CRASH, chain, order]);
    for order in ["'axbyz'", "'axybz'", "'xaybz'", "'xayzb'"] {
        refute(&with(order));
    }
    for order in ["'axyzb'", "'xabyz'"] {
        assert_cleared(&with(order));
    }
}

#[test]
fn restart_interrupts_a_step_between_two_disk_writes() {
    let torn = "
d: disk = 0
def on_start():
    if me == 0:
        send(1, 'go')
def on_go(sender):
    if me == 1:
        d = 1
        send(0, 'go')
        d = 2
def never_halfway(processes):
    return processes[1].d == 1
";
    for links in [RELIABLE, "links: assume = 'fifo', 'reliable'\n"] {
        let found = refute(&program(&[links, "crashes: assume = 1, 'recover'", torn]));
        assert!(found.trace.starts_with("crashduring.1"), "{}", found.trace);
    }
}

/// p0 and p1 hold a token in turn, forever. p2 never gets it.
const PASSING: &str = "
inside = False
def on_start():
    if me == 0:
        send(1, 'token')
def on_token(sender):
    inside = True
    send(me, 'leave')
def on_leave(sender):
    inside = False
    send(1 - me, 'token')
";

#[test]
#[ignore = "slow"]
fn temporal_operators_differ_on_an_endless_run() {
    for (name, result, holds) in [
        ("eventually_in", "processes[0].inside", true),
        ("eventually_always_in", "processes[0].inside", false),
        ("eventually_always_out", "not processes[2].inside", true),
        ("leads_to_in", "(processes[0].inside, processes[1].inside)", true),
        ("leads_to_in", "(processes[0].inside, processes[2].inside)", false),
        ("leads_to_in", "(processes[2].inside, False)", true),
        // Some process waits at every step, but none waits forever.
        ("leads_to_in", "[(p.me < 2, p.inside) for p in processes]", true),
        ("leads_to_in", "[(True, p.inside) for p in processes]", false),
    ] {
        let property = format!("def {name}(processes):\n    return {result}\n");
        let link = program(&[RELIABLE, NO_CRASH, PASSING, &property]);
        for found in [exhaustive(&link).finding, random(&link)] {
            assert_eq!(found.map(|it| it.loop_steps), (!holds).then_some(4), "{property}");
        }
    }
}

#[test]
fn termination_is_required_under_the_declared_crashes() {
    let waiting = "
seen = set()
def on_start():
    propose(me)
    send(everyone, 'value')
def on_value(sender):
    seen.add(sender)
    if len(seen) == n:
        decide(0)
";
    assert_cleared(&program(&[RELIABLE, NO_CRASH, waiting]));
    assert_cleared(&program(&[NO_CRASH, waiting]));
    assert!(refute(&program(&[ONE_STOP, waiting])).description.contains("termination"));
    assert!(refute(&program(&[RELIABLE, ONE_STOP, waiting])).description.contains("termination"));
}

#[test]
#[ignore = "slow"]
fn only_a_fair_loop_is_a_counterexample() {
    assert_cleared(&program(&[RELIABLE, NO_CRASH, "STOPS = True", TOKEN]));
    let lossy = |stops| program(&["links: assume = 'lossy'\n", NO_CRASH, stops, TOKEN]);
    assert!(refute(&lossy("STOPS = True")).trace.contains("drop"), "nobody sends `stop` again");
    assert_eq!(refute(&lossy("STOPS = False")).loop_steps, 2, "the loop needs no loss");
    let link = program(&[RELIABLE, NO_CRASH, "STOPS = False", TOKEN]);
    for found in [refute(&link), random(&link).expect("it loops")] {
        let actions: Vec<_> = found.trace.split(';').collect();
        assert_eq!(found.loop_steps, 2);
        let [entry, end] = [actions.len() - 2, actions.len()].map(|len| match len {
            0 => snapshot(open(&link).tree().current_run().state()),
            _ => snapshot(replayed(&link, &actions[..len].join(";")).tree().current_run().state()),
        });
        assert_eq!(entry, end);
    }
}

#[test]
fn loop_that_a_random_choice_can_leave_is_no_counterexample() {
    let coin = "
done = False
def on_start():
    if me == 0:
        send(0, 'toss')
def on_toss(sender):
    if choice([0, 1]) == WINS:
        done = True
    else:
        send(0, 'toss')
def eventually_done(processes):
    return processes[0].done
";
    assert_cleared(&program(&[RELIABLE, NO_CRASH, "WINS = 1", coin]));
    assert!(refute(&program(&[RELIABLE, NO_CRASH, "WINS = 2", coin])).loop_steps > 0);
}

#[test]
fn timer_that_repeats_without_progress_is_a_loop() {
    let retry = "
def on_start():
    if me == 0:
        on_retry()
def on_retry():
    set_timer('retry', 100, 100)
def eventually_done(processes):
    return False
";
    assert_eq!(refute(&program(&[RELIABLE, ON_TIME, NO_CRASH, retry])).loop_steps, 1);
    assert_eq!(refute(&program(&[RELIABLE, NO_CRASH, retry])).loop_steps, 1);
    let found = random(&program(&[RELIABLE, NO_CRASH, retry]));
    assert_eq!(found.map(|it| it.loop_steps), Some(1));
}

/// Returns a digest of the local states and the messages in transit.
fn snapshot(run: &RunState<AnyProtocol>) -> u128 {
    let configuration = run.engine().configuration();
    let messages = configuration.buffer.iter().map(|(_, it)| (it.id.from, it.to, &it.message));
    let locals: Vec<_> = configuration.process_ids().map(|p| configuration.state_of(p)).collect();
    messages.map(|it| digest_of(&it)).fold(digest_of(&locals), u128::wrapping_add)
}

/// Returns the digests of the live processes' states.
fn outcome(run: &RunState<AnyProtocol>) -> Vec<Option<u128>> {
    let configuration = run.engine().configuration();
    let states = configuration.process_ids().map(|p| configuration.state_of(p));
    states.map(|it| (!it.status.is_down()).then(|| digest_of(&it.process))).collect()
}

/// Finds the outcomes of synchronous rounds with the simulator alone. In each round every timer
/// fires, at most one process in all crashes and loses any subset of its messages, and the rest arrive.
fn synchronous_outcomes(run: &RunState<AnyProtocol>, outcomes: &mut BTreeSet<Vec<Option<u128>>>) {
    let configuration = run.engine().configuration();
    let sent: Vec<MessageId> = configuration.buffer.iter().map(|(_, it)| it.id).collect();
    let mut faults = vec![Vec::new()];
    let may_crash = outcome(run).iter().all(Option::is_some);
    for p in configuration.process_ids().filter(|_| may_crash) {
        let own: Vec<_> = sent.iter().filter(|id| id.from == p).collect();
        for subset in 0..1 << own.len() {
            let lost = (0..own.len()).filter(|nth| subset >> nth & 1 == 1);
            faults.push(
                [Action::Crash(p)]
                    .into_iter()
                    .chain(lost.map(|it| Action::Drop(*own[it])))
                    .collect(),
            );
        }
    }
    for actions in faults {
        let mut run = run.clone();
        actions
            .into_iter()
            .chain(sent.iter().map(|id| Action::Deliver(*id)))
            .for_each(|it| run.intervene(it));
        let configuration = run.engine().configuration();
        let timer = |process: ProcessId| {
            let state = Some(configuration.state_of(process)).filter(|it| !it.status.is_down())?;
            Some(TimerId { process, nth: state.timers.first()?.nth })
        };
        let timers: Vec<_> = configuration.process_ids().filter_map(timer).collect();
        timers.iter().for_each(|id| run.intervene(Action::Fire(*id)));
        match timers.is_empty() {
            true => _ = outcomes.insert(outcome(&run)),
            false => synchronous_outcomes(&run, outcomes),
        }
    }
}

#[test]
fn synchronous_runs_end_as_those_of_a_brute_force_simulation() {
    let counting = "
heard = set()
round = 0
def on_start():
    on_tick()
def on_tick():
    round += 1
    if round <= 2:
        send(others, 'hello', round)
        set_timer('tick', 500, 500)
def on_hello(sender, sent):
    heard.add((sender, sent, round))
";
    let run = open(&program(&[RELIABLE, ON_TIME, ONE_STOP, counting]));
    let start = run.tree().current_run().state();
    let mut expected = BTreeSet::new();
    synchronous_outcomes(start, &mut expected);

    let budget = FaultCounts { crashes: 2, timeouts: 2, duplicates: 2, byzantine: 2 };
    let search = ModelChecker::new(start, budget, false).expect("it has a property");
    let mut system = search.system(search.rules.clone().expect("it declares a model"));
    let (mut stack, mut visited) = (vec![Path::start(&system)], BTreeSet::new());
    let (mut outcomes, mut moves) = (BTreeSet::new(), Vec::new());
    while let Some(path) = stack.pop() {
        if system.obligations(&path.state).next().is_none() {
            let run =
                super::replay::run_after(start, &mut system, &path.moves()).expect("it replays");
            outcomes.insert(outcome(&run));
        }
        system.list_moves(&path.state, &mut moves);
        let mut all = Vec::new();
        moves.iter().for_each(|one| system.variants(&path.state, *one, |it| all.push(it)));
        let next = all.into_iter().filter_map(|one| path.extend(&mut system, one));
        stack.extend(next.filter(|it| visited.insert(it.state.fingerprint())));
    }
    assert_eq!((expected.len(), &outcomes), (22, &expected));
}

#[test]
#[ignore = "slow"]
fn episodes_take_only_enabled_moves_and_match_the_simulator() {
    let flooding = |assumed: &[&str]| program(&[&assumed.concat(), "ROUNDS = 3", FLOODING]);
    let links = [
        flooding(&[RELIABLE, ON_TIME, ONE_STOP]),
        flooding(&[RELIABLE, ON_TIME, NO_CRASH, "byzantine: assume = 1\n"]),
        flooding(&["links: assume = 'fifo', 'lossy', 'duplicating'\n", ON_TIME]),
        flooding(&["links: assume = 'fifo', 'reliable'\ncrashes: assume = 2, 'recover'\n"]),
        "#v1/paxos?n=3&bug=late-persist&crashes=stable.lost.lost.lost&at=0".to_owned(),
        "#v1/chord?ids=8,24,40,56&joins=16".to_owned(),
        "#v1/pastry?bits=6&ids=000,220&joins=030,130&l=4".to_owned(),
    ];
    let mut faults = [false; 5];
    for link in links {
        let run = open(&link);
        let start = run.tree().current_run().state();
        let budget = FaultCounts { crashes: 2, timeouts: 5, duplicates: 1, byzantine: 1 };
        let search = ModelChecker::new(start, budget, false).expect("it has a property");
        let system = RefCell::new(search.system(search.rules.clone().expect("it has rules")));
        for run in sample_runs(search.global_run(&system)) {
            let (system, moves) = (&mut *system.borrow_mut(), run.path.moves());
            for (nth, one) in moves.iter().enumerate() {
                let (state, mut listed) = (&run.path.prefix(nth).state, Vec::new());
                system.list_moves(state, &mut listed);
                let mut enabled = Vec::new();
                listed.iter().for_each(|it| system.variants(state, *it, |it| enabled.push(it)));
                assert!(enabled.contains(one), "{link}: {one:?}");
                faults[0] |= one.crash == Some(Interruption::WhileSending);
                faults[1] |= matches!(one.crash, Some(Interruption::AtPoint(_)));
                faults[2] |= matches!(one.kind, MoveKind::Deliver { is_duplicate: true, .. });
                faults[3] |= matches!(one.kind, MoveKind::Deliver { forgery: Some(_), .. });
                faults[4] |= matches!(one.kind, MoveKind::Invent(_));
            }
            let simulated = super::replay::run_after(start, system, &moves);
            let states = run.path.state.locals.iter().map(|id| system.cache.process_state(*id));
            let ours = states.map(|it| (!it.status.is_down()).then(|| digest_of(&it.process)));
            assert_eq!(simulated.as_ref().map(outcome), Some(ours.collect()), "{link}: {moves:?}");
        }
    }
    assert_eq!(faults, [true; 5]);
}

#[test]
#[ignore = "slow"]
fn episodes_find_a_chain_of_crashes_in_successive_rounds() {
    let assumed = "processes: assume = 4\ncrashes: assume = 2, 'stop'\n";
    let found = |rounds| {
        let link = program(&[RELIABLE, ON_TIME, assumed, rounds, FLOODING]).replace("n=3&", "n=4&");
        let work = 8 * RANDOM_BATCH_WORK_BUDGET;
        run_round(&link, SearchRound::Random { limits: BUDGET, from: 0, work }).finding
    };
    assert_eq!(found("ROUNDS = 2").map(|it| it.trace.matches("crash").count()), Some(2));
    assert_eq!(found("ROUNDS = 3"), None);
}

#[test]
fn episodes_duplicate_a_message_whose_copy_has_only_a_local_effect() {
    let links = "links: assume = 'fifo', 'reliable', 'duplicating'\n";
    for timers in [ON_TIME, ""] {
        let found = random(&program(&[links, timers, NO_CRASH, SEQUENCE]));
        assert!(found.is_some_and(|it| it.trace.contains("dup")), "{timers}");
    }
}

/// Runs the first rounds of the search that the page and the command run.
fn portfolio(link: &str, rounds: u32) -> SearchPortfolio {
    let mut search = SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(rounds);
    while search.counterexample().is_none()
        && let Some((nth, round)) = search.assign_next_search()
    {
        search.record_result(nth, run_round(link, round));
    }
    search
}

#[test]
#[ignore = "slow"]
fn result_names_the_assumptions_and_covers_all_declared_crashes() {
    let three = "processes: assume = 3\ncrashes: assume = 3, 'stop'\n";
    let search = portfolio(&program(&[RELIABLE, three, "RELAYS = True", BROADCAST]), 20);
    let text = search.describe(Language::English);
    assert!(search.is_exhausted() && text.starts_with("No run with at most 3 crashes"), "{text}");
    assert!(text.contains("eventually all or none") && !text.contains("does not check"), "{text}");
    assert!(text.contains("Assumed: no message loss; no duplicates; at most 3 crashes"), "{text}");
}

#[test]
#[ignore = "slow"]
fn published_overlays_are_refuted_and_corrected_ones_are_not() {
    for (link, bugs) in [
        ("chord?ids=8,24,40,56&joins=16", ["paper", "short-join", "blind"]),
        ("pastry?bits=6&ids=000,220&joins=030,130&l=2", ["announce", "timestamps", "probes"]),
    ] {
        for bug in bugs {
            let search = portfolio(&format!("#v1/{link}&bug={bug}"), 8);
            let found = search.counterexample().unwrap_or_else(|| panic!("{bug} is missed"));
            assert!(found.is_rule_at_fault && found.trace.contains("lookup"), "{bug}: {found:?}");
        }
        assert_eq!(portfolio(&format!("#v1/{link}"), 4).counterexample(), None);
    }
}

#[test]
fn large_overlay_is_declined() {
    let run = open("#v1/chord?n=17");
    let round = SearchRound::Exhaustive { faults: BUDGET, most: 1 };
    let driver = Driver::new(&run, SearchAssumptions::default());
    let result =
        driver.run_search_round(&mut None, SearchTarget::Violation, round, Language::English);
    assert!(result.is_err_and(|error| error.en.contains("up to 16 nodes")));
}
