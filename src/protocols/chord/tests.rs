//! Tests of Chord against course questions and Zave's counterexamples.

mod guards;

use super::Chord;
use crate::peers::{Output, OverlayTables, PeerProcess, Scene, World, name, to_id};
use bivalent_engine::check::VerdictStatus::{self, Holds, Impossible, Pending, Violated};
use bivalent_engine::run::{LoggedEffect, Protocol, Scenario, TimeMachine};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::ChordNode;
use bivalent_wire::overlays::identifiers::PeerTable;
use bivalent_wire::words::Language::English;

/// The ring of the paper's figures.
const PAPER_RING: &str = "1,8,14,21,32,38,42,48,51,56";
const SIX_NODES: &str = "0,4,7,12,32,50";

type Run = TimeMachine<Chord>;

/// Runs a scenario until it is quiescent or reaches its step `at`.
fn play(scenario: &Scenario) -> Run {
    let mut run = TimeMachine::new(Chord, scenario).expect("the scenario is valid");
    while run.step() < scenario.at && run.advance() {}
    run
}

/// Performs each action once the run is quiescent.
fn continue_with(mut scenario: Scenario, actions: impl IntoIterator<Item = String>) -> Run {
    scenario.at = 5000;
    for action in actions {
        let step = play(&scenario).step() + 1;
        scenario.intervene(step, action.parse().expect("the action is valid"));
    }
    play(&scenario)
}

fn run(set: &[(&str, &str)], actions: &str) -> Run {
    let actions = actions.split_terminator(';').map(str::to_owned);
    continue_with(Chord.scripted_scenario(set, "", 0), actions)
}

fn built_in(name: &str) -> Scenario {
    Chord.scenarios().into_iter().find(|it| it.name == name).expect("the scenario exists").scenario
}

/// Lets every node run its periodic tasks four times after a scenario.
fn maintained(scenario: Scenario) -> Run {
    let n = scenario.processes;
    let round = (0..n).flat_map(|p| ["stabilize", "copy-list"].map(|it| format!("ask.{p}.{it}")));
    continue_with(scenario, round.cycle().take(8 * n as usize))
}

fn process(run: &Run, node: Node) -> &PeerProcess<ChordNode> {
    &run.engine().configuration().state_of(name(node)).process
}

fn ids(run: &Run, nodes: impl IntoIterator<Item = Node>) -> Vec<u32> {
    nodes.into_iter().map(|node| process(run, 0).setup.space.id(name(node))).collect()
}

fn successors(run: &Run, node: Node) -> Vec<u32> {
    ids(run, process(run, node).peer().expect("it has joined").successors().iter().copied())
}

fn finger_table(run: &Run, node: Node, key: Option<u32>) -> PeerTable {
    let (process, world) = (process(run, node), World::new(run.engine()));
    let key = key.map(|key| to_id(&process.setup.space, key));
    let peer = process.peer().expect("it has joined");
    let scene = Scene { cx: process.context(), world: &world, language: English };
    peer.view(&scene, key).tables.remove(0)
}

fn fingers(run: &Run, node: Node) -> Vec<u32> {
    ids(run, finger_table(run, node, None).rows.iter().filter_map(|row| row[3].node))
}

/// Returns the path of the last lookup, followed by the owner that it found.
fn last_lookup(run: &Run) -> Vec<u32> {
    let effects = (0..=run.step()).flat_map(|step| run.log().effects(step));
    let traces = effects.filter_map(|effect| match effect {
        LoggedEffect::Output(_, Output::Lookup(trace)) => Some(trace.clone()),
        _ => None,
    });
    let trace = traces.last().expect("a lookup has finished");
    ids(run, trace.path.iter().copied().chain(trace.owner))
}

fn verdict(run: &Run, property: &str) -> (VerdictStatus, String) {
    let found = run.properties(English).into_iter().find(|it| it.name == property);
    let verdict = found.expect("the property exists").verdict;
    (verdict.status, verdict.why)
}

fn all_hold(run: &Run) -> bool {
    run.state().statuses().all(|(_, status)| status == Holds)
}

#[test]
fn lookup_on_the_papers_ring_matches_its_figures() {
    for routing in ["recursive", "iterative"] {
        let run = run(&[("ids", PAPER_RING), ("routing", routing)], "ask.1.lookup.54");
        assert_eq!(fingers(&run, 1), [14, 14, 14, 21, 32, 42]);
        assert_eq!(last_lookup(&run), [8, 42, 51, 56]);
        let rows = finger_table(&run, 1, Some(54)).rows;
        let texts: Vec<&str> = rows[5][..3].iter().map(|cell| &*cell.text).collect();
        assert_eq!(texts, ["6", "40", "[40, 8)"]);
        assert_eq!(rows.iter().position(|row| row[3].is_used), Some(5));
    }
}

#[test]
fn homework_ring_has_the_expected_fingers_and_path() {
    let set = [("ids", SIX_NODES), ("joins", "45")];
    let looked_up = run(&set, "ask.2.lookup.3");
    assert_eq!(fingers(&looked_up, 2), [12, 12, 12, 32, 32, 50]);
    assert_eq!(last_lookup(&looked_up), [7, 50, 0, 4]);

    let joined = run(&set, "ask.6.join-via.2;ask.6.fix-fingers");
    assert_eq!(fingers(&joined, 6), [50, 50, 50, 0, 0, 32]);
    let stale = &finger_table(&joined, 2, None).rows[5][3];
    assert_eq!((stale.node, stale.correction.as_deref()), (Some(5), Some("p6")));
}

#[test]
fn stabilize_replaces_a_failed_successor_from_the_list() {
    let run = run(&[("ids", SIX_NODES)], "crash.3;ask.2.stabilize;ask.0.lookup.10");
    assert_eq!(successors(&run, 2), [32, 50]);
    assert_eq!(last_lookup(&run).last(), Some(&32));
}

#[test]
fn scenarios_have_their_expected_verdicts() {
    for one in Chord.scenarios() {
        let run = play(&one.scenario);
        assert_eq!(run.state().statuses().collect::<Vec<_>>(), one.expect, "{}", one.name);
    }
}

#[test]
#[ignore = "more"]
fn broken_rings_stay_broken_and_the_corrected_rules_survive() {
    let names = [
        "lost-ring",
        "short-join",
        "two-rings",
        "disordered-ring",
        "blind",
        "replaces",
        "lazy-list",
    ];
    for name in names {
        let mut scenario = built_in(name);
        assert_ne!(verdict(&maintained(scenario.clone()), "ideal-ring").0, Holds, "{name}");
        scenario.set("bug", "none").expect("the option exists");
        let corrected = maintained(scenario);
        assert!(corrected.state().statuses().all(|(_, status)| status != Violated), "{name}");
        assert_eq!(verdict(&corrected, "ideal-ring").0, Holds, "{name}");
    }
}

#[test]
fn published_rules_lose_the_ring_in_six_steps() {
    let (status, why) = verdict(&play(&built_in("lost-ring")), "at-least-one-ring");
    let expected = "The only successor of p0 is p1, which crashed at step 1.";
    assert!(status == Violated && why.starts_with(expected), "{why}");
}

#[test]
fn invalid_lists_and_misordered_merges_are_named_and_heal() {
    for (name, text) in [("invalid-list", "list is invalid"), ("misordered-merge", "out of order")]
    {
        let (status, why) = verdict(&play(&built_in(name)), "ideal-ring");
        assert!(status == Pending && why.contains(text), "{name}: {why}");
        assert!(all_hold(&maintained(built_in(name))), "{name}");
    }
}

#[test]
fn cut_link_misroutes_until_it_is_restored() {
    assert_eq!(last_lookup(&play(&built_in("cut-link"))), [8, 40]);
    assert_eq!(verdict(&maintained(built_in("cut-link")), "ideal-ring").0, Pending);
    let actions = ["join", "ask.0.stabilize"].map(str::to_owned);
    let healed = continue_with(built_in("cut-link"), actions);
    assert_eq!(verdict(&healed, "ideal-ring").0, Holds);
    assert_eq!(verdict(&healed, "assumptions").0, Impossible, "it stays on record");
}

#[test]
fn assumptions_count_lists_in_transit() {
    let set = [("ids", "8,24,40,48,56"), ("joins", "16"), ("timeout", "60000")];
    let script = "1:ask.5.join;3:hold.0-1;crash.1;ask.0.stabilize;7:fire.0-1;10:crash.2";
    let (status, why) = verdict(&play(&Chord.scripted_scenario(&set, script, 10)), "assumptions");
    assert!(status == Impossible && why.contains("in transit to p5 (p1, p2)"), "{why}");
}

#[test]
fn leaving_and_restarting_nodes_keep_the_ring() {
    let set = [("ids", SIX_NODES)];
    assert!(all_hold(&run(&set, "ask.3.leave;ask.1.stabilize")));
    let restart = "crash.3;recover.3;ask.3.stabilize;ask.2.stabilize;ask.1.stabilize";
    assert!(all_hold(&run(&set, restart)));
    let alone = run(&[("ids", "8,40")], "crash.1;ask.0.lookup.30");
    assert_eq!(last_lookup(&alone), [8, 8], "a lone node owns every key");
}

#[test]
fn choosing_a_bug_of_joins_adds_a_joining_node() {
    let mut scenario = Chord.scripted_scenario(&[("ids", SIX_NODES)], "", 0);
    scenario.set("bug", "short-join").expect("the option exists");
    Chord.settle(&mut scenario, &["bug"]).expect("there is room");
    assert_eq!(ids(&play(&scenario), 0..scenario.processes), [0, 4, 7, 12, 32, 50, 22]);
}

#[test]
fn periodic_maintenance_corrects_every_table() {
    for seed in 0..6 {
        let seed = seed.to_string();
        let set = [("n", "9"), ("joins", "3,5,62"), ("upkeep", "timed"), ("seed", &*seed)];
        let run = play(&Chord.scripted_scenario(&set, "1:crash.3", 2000));
        assert!(all_hold(&run), "seed {seed}");
        for node in (0..9).filter(|node| *node != 3) {
            let rows = finger_table(&run, node, None).rows;
            assert!(rows.iter().all(|row| row[3].correction.is_none()), "seed {seed}: {rows:?}");
        }
    }
}

/// Returns the status of correct delivery, and the nodes that the run's lookups have found.
fn delivery_and_answers(run: &Run) -> (VerdictStatus, Vec<u32>) {
    let effects = (1..=run.step()).flat_map(|step| run.log().effects(step));
    let answers = effects.filter_map(|effect| match effect {
        LoggedEffect::Output(_, Output::Lookup(trace)) => trace.owner,
        _ => None,
    });
    let delivery = run.state().statuses().find(|(name, _)| *name == "correct-delivery");
    (delivery.expect("it is monitored").1, ids(run, answers))
}

#[test]
fn lookup_with_a_slow_node_is_judged_by_its_first_answer() {
    let mut late_wrong_answers = 0;
    for (key, owner) in [(5, 8), (10, 14), (30, 32), (40, 42), (54, 56), (60, 1)] {
        for slow in 0..10 {
            let actions = format!("ask.1.lookup.{key};lag.{slow}.600");
            let run = play(&Chord.scripted_scenario(&[("ids", PAPER_RING)], &actions, 60));
            let (status, answers) = delivery_and_answers(&run);

            let is_right = answers.first().is_none_or(|first| *first == owner);
            assert_eq!(status, if is_right { Holds } else { Violated }, "{actions}: {answers:?}");
            late_wrong_answers += u32::from(is_right && answers.iter().any(|it| *it != owner));
        }
    }
    assert!(late_wrong_answers > 0);
}

#[test]
fn second_lookup_is_judged_while_a_copy_of_the_first_is_in_transit() {
    let actions = "ask.1.lookup.54;hold.1-1;20:split.9;ask.1.lookup.54";
    let at = |step| {
        let scenario = Chord.scripted_scenario(&[("ids", PAPER_RING)], actions, step);
        delivery_and_answers(&play(&scenario))
    };
    assert_eq!(at(19), (Holds, vec![56]));
    assert_eq!(at(60), (Violated, vec![56, 1]));
}
