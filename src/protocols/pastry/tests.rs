//! Tests of Pastry against the paper's figure 1, and of its joins and repairs.

mod guards;

use super::Pastry;
use super::claims::claims;
use crate::peers::{Output, OverlayTables, PeerProcess, Scene, World, name, to_id};
use bivalent_engine::check::VerdictStatus::{self, Holds, Violated};
use bivalent_engine::run::{LoggedEffect, Protocol, Scenario, TimeMachine};
use bivalent_engine::sim::{KeyedRng, RngStream};
use bivalent_overlay::Node;
use bivalent_overlay::pastry::PastryNode;
use bivalent_overlay::peer::{NextHop, Peer};
use bivalent_testing::sample_size;
use bivalent_wire::overlays::identifiers::PeerCell;
use bivalent_wire::words::Language::English;

const TWELVE_NODES: &str = "0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300";

type Run = TimeMachine<Pastry>;

/// Runs a scenario until it is quiescent or reaches its step `at`.
fn play(scenario: &Scenario) -> Run {
    let mut run = TimeMachine::new(Pastry, scenario).expect("the scenario is valid");
    while run.step() < scenario.at && run.advance() {}
    run
}

/// Performs each action once the run is quiescent.
fn run(set: &[(&str, &str)], actions: &str) -> Run {
    let mut scenario = Pastry.scripted_scenario(set, "", 5000);
    for action in actions.split_terminator(';') {
        let step = play(&scenario).step() + 1;
        scenario.intervene(step, action.parse().expect("the action is valid"));
    }
    play(&scenario)
}

fn built_in(name: &str) -> Scenario {
    Pastry.scenarios().into_iter().find(|it| it.name == name).expect("the scenario exists").scenario
}

fn process(run: &Run, node: Node) -> &PeerProcess<PastryNode> {
    &run.engine().configuration().state_of(name(node)).process
}

fn id(run: &Run, node: Node) -> String {
    process(run, 0).setup.space.name(name(node))
}

/// Returns the rows of a node's leaf set and routing table, as the inspector shows them.
fn tables(run: &Run, node: Node) -> Vec<String> {
    let (process, world) = (process(run, node), World::new(run.engine()));
    let peer = process.peer().expect("it has joined");
    let text = |cell: &PeerCell| cell.node.map_or_else(|| cell.text.clone(), |it| id(run, it));
    let scene = Scene { cx: process.context(), world: &world, language: English };
    let tables = peer.view(&scene, None).tables;
    let rows = tables.iter().flat_map(|table| &table.rows);
    let lines = rows.map(|row| row[1..].iter().map(text).collect::<Vec<_>>().join(" "));
    lines.map(|line| line.replace(&crate::peers::names(None), "-")).collect()
}

/// Returns the path of the last lookup, which ends with the owner.
fn last_lookup(run: &Run) -> String {
    let effects = (0..=run.step()).flat_map(|step| run.log().effects(step));
    let traces = effects.filter_map(|effect| match effect {
        LoggedEffect::Output(_, Output::Lookup(trace)) => Some(trace.clone()),
        _ => None,
    });
    let trace = traces.last().expect("a lookup has finished");
    assert_eq!(trace.owner.as_ref(), trace.path.last());
    trace.path.iter().map(|node| id(run, *node)).collect::<Vec<_>>().join(" ")
}

fn statuses(run: &Run) -> Vec<VerdictStatus> {
    run.state().statuses().map(|(_, status)| status).collect()
}

fn member_count(run: &Run) -> usize {
    World::<PastryNode>::new(run.engine()).members.len()
}

#[test]
fn scenarios_have_their_expected_verdicts() {
    let wrong = Pastry.scenarios().into_iter().filter_map(|one| {
        let actual: Vec<_> = play(&one.scenario).state().statuses().collect();
        (actual != one.expect).then_some((one.name, actual))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), []);
}

#[test]
fn figure_1_has_the_papers_tables() {
    let expected = [
        "10233033 10233021 10233001 10233000",
        "10233120 10233122 10233230 10233232",
        "02212102 itself 22301203 31203203",
        "itself 11301233 12230203 13021022",
        "10031203 10132102 itself 10323302",
        "10200230 10211302 10222302 itself",
        "10230322 10231000 10232121 itself",
        "10233001 itself 10233232 -",
        "itself - 10233120 -",
        "- - itself -",
    ];
    assert_eq!(tables(&play(&built_in("figure-1")), 0), expected);
}

#[test]
fn lookups_take_the_paths_that_their_scenarios_describe() {
    for (name, path) in [
        ("lookup", "0210 2001 2302 2331"),
        ("proximity", "0210 2331"),
        ("adjacent-failures", "2210"),
        ("announce", "000"),
        ("timestamps", "000"),
        ("probes", "030"),
        ("leases", "110"),
    ] {
        assert_eq!(last_lookup(&play(&built_in(name))), path, "{name}");
    }
    let detour = play(&built_in("detour"));
    assert!(last_lookup(&detour).starts_with("0210 2001 2210"), "{}", last_lookup(&detour));
    assert!(last_lookup(&detour).ends_with("2331"));
}

#[test]
fn joining_node_takes_a_row_from_each_node_on_the_route() {
    let expected = [
        "2331 2320",
        "3110 3300",
        "0010 1020 itself 3110",
        "2001 2130 2210 itself",
        "2302 - 2320 itself",
        "- 2331 - itself",
    ];
    assert_eq!(tables(&play(&built_in("join")), 12), expected);
}

#[test]
fn races_violate_delivery_at_their_last_delivery_and_lupastry_does_not() {
    for (name, step) in [("announce", 3), ("timestamps", 11), ("probes", 14), ("leases", 31)] {
        let mut scenario = built_in(name);
        let verdict = play(&scenario).properties(English).remove(0).verdict;
        let why = &verdict.why;
        assert_eq!(verdict.witness.iter().max(), Some(&step), "{name}: {why}");
        assert_eq!(why.contains("two owners"), name != "timestamps", "{name}: {why}");
        scenario.set("bug", "none").expect("the option exists");
        scenario.at = 1000;
        let corrected = play(&scenario);
        assert_eq!(statuses(&corrected), [Holds; 4], "{name}");
        assert_eq!(member_count(&corrected), scenario.processes as usize, "{name}");
    }
}

#[test]
fn claims_match_the_routing_rule_for_every_key() {
    let bugs = ["none", "leaf-set-on-a-line", "no-rare-case"];
    for (b, bug) in ["1", "2", "4"].into_iter().flat_map(|b| bugs.map(|bug| (b, bug))) {
        let set = [("n", "9"), ("b", b), ("l", "2"), ("bug", bug)];
        // The crash empties a side of two leaf sets.
        let scenario =
            Pastry.scripted_scenario(&set, "1:crash.4;ask.3.keep-alive;ask.5.keep-alive", 9);
        let run = play(&scenario);
        for process in (0..9).map(|node| process(&run, node)) {
            let Some(peer) = process.peer() else { continue };
            let (cx, space) = (process.context(), &process.setup.space);
            let delivers =
                |key: &u32| peer.next_hop(cx, to_id(space, *key), &[]) == NextHop::Owner(cx.me);
            let claimed = claims(peer, cx).into_iter().flat_map(|(first, last)| first..=last);
            assert!(claimed.eq((0..256).filter(delivers)), "b = {b}, {bug}, node {}", cx.me);
        }
    }
}

#[test]
fn concurrent_joins_keep_delivery_correct_and_finish() {
    for (seed, l) in (0..12).zip(["2", "4", "8"].into_iter().cycle()) {
        let seed = seed.to_string();
        let joins = "0100,0101,0110,0200,0300,1000,3333";
        let set = [("ids", "0000,2000"), ("joins", joins), ("l", l), ("seed", &*seed)];
        let script: String = (2..9).map(|p| format!("ask.{p}.join;")).collect();
        let run = play(&Pastry.scripted_scenario(&set, &script, 3000));
        assert_eq!((statuses(&run)[0], member_count(&run)), (Holds, 9), "seed {seed}");
    }
}

#[test]
fn leaving_and_restarting_nodes_keep_the_leaf_sets() {
    for l in ["2", "4"] {
        let set = [("ids", TWELVE_NODES), ("l", l)];
        assert_eq!(statuses(&run(&set, "ask.7.leave")), [Holds; 4], "l = {l}");
        let restarted = run(&set, "crash.7;recover.7;ask.0.lookup.2302");
        assert_eq!(statuses(&restarted)[..2], [Holds; 2], "l = {l}");
        assert!(last_lookup(&restarted).ends_with("2302"));
    }
    let alone = run(&[("ids", "0000,2000")], "crash.1;ask.0.lookup.2000");
    assert_eq!((last_lookup(&alone).as_str(), statuses(&alone)), ("0000", vec![Holds; 4]));
}

#[test]
fn join_finishes_although_a_neighbour_or_an_earlier_joiner_has_crashed() {
    let set = [("ids", TWELVE_NODES), ("joins", "2310,2303")];
    for (script, members) in [
        ("1:crash.8;ask.12.join", 12),
        ("1:ask.13.join-via.7;next.13-1;crash.13;ask.12.join-via.7", 13),
        ("1:ask.12.join-via.7;next.12-1;drop.7-1", 13),
    ] {
        let run = play(&Pastry.scripted_scenario(&set, script, 2000));
        assert!(run.step() < 2000 && process(&run, 12).is_member(), "{script}");
        assert_eq!((statuses(&run)[0], member_count(&run)), (Holds, members), "{script}");
    }
}

/// True if every node becomes a member with the right leaves, and delivery stays correct.
fn recovers(set: &[(&str, &str)], script: &str) -> bool {
    let scenario = Pastry.scripted_scenario(set, script, 3000);
    let last = scenario.interventions.last().expect("there is a script").step;
    let is_timed = set.contains(&("upkeep", "timed"));
    let mut run = TimeMachine::new(Pastry, &scenario).expect("the scenario is valid");
    while run.step() < scenario.at && run.advance() {
        let is_complete = run.step() > last && member_count(&run) == scenario.processes as usize;
        // Only maintenance corrects the further leaves.
        if is_complete && (!is_timed || statuses(&run)[1] == Holds) {
            return statuses(&run)[0] == Holds;
        }
    }
    false
}

#[test]
fn restart_beside_a_join_does_not_deadlock() {
    let mut stuck = Vec::new();
    for seed in 0..sample_size(20, 500) {
        let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 0, 0);
        let members = 2 + rng.below(5);
        let joiners = 1 + rng.below(2);
        let mut unused: Vec<String> =
            (0..64).map(|id| format!("{}{}{}", id / 16, id / 4 % 4, id % 4)).collect();
        let [ids, joins] = [members, joiners].map(|count| {
            let picked =
                (0..count).map(|_| unused.swap_remove(rng.below(unused.len() as u32) as usize));
            picked.collect::<Vec<_>>().join(",")
        });
        let restarted = rng.below(members);
        let mut actions = vec![format!("crash.{restarted}"), format!("recover.{restarted}")];
        for joiner in members..members + joiners {
            actions
                .insert(rng.below(actions.len() as u32 + 1) as usize, format!("ask.{joiner}.join"));
        }
        let max_gap = 1 + rng.below(12);
        let mut step = 0;
        for action in &mut actions {
            step += 1 + rng.below(max_gap);
            *action = format!("{step}:{action}");
        }
        let script = actions.join(";");
        let seed = seed.to_string();
        let set = [
            ("bits", "6"),
            ("ids", &*ids),
            ("joins", &*joins),
            ("seed", &*seed),
            ("upkeep", "timed"),
            ("attempts", "3"),
        ];
        if !recovers(&set, &script) {
            stuck.push(format!("seed={seed}&ids={ids}&joins={joins}&do={script}"));
        }
    }
    assert!(stuck.is_empty(), "{stuck:#?}");
}

#[test]
fn restarted_nodes_join_without_maintenance() {
    for (ids, script) in [
        ("000,220", "1:crash.1;recover.1;ask.2.join"),
        ("000,120,230", "1:crash.2;recover.2;ask.3.join"),
        ("000,110,120,230,300", "1:crash.1;recover.1;crash.2;recover.2;ask.5.join"),
    ] {
        assert!(recovers(&[("bits", "6"), ("ids", ids), ("joins", "030")], script), "{script}");
    }
}

#[test]
fn lease_for_one_side_does_not_count_for_the_other() {
    // 030 suspects 000, which restarts, and so takes 220 for its neighbour on both sides.
    let script = "1:ask.2.join;next.2-1;next.0-1;crash.0;fire.2-3;recover.0;next.0-3;next.1-1;next.0-4;next.1-3;next.0-5;next.1-4;next.2-3;next.1-5;next.2-6;next.1-6";
    assert!(recovers(&[("bits", "6"), ("ids", "000,220"), ("joins", "030")], script));
}

#[test]
fn periodic_maintenance_restores_the_leaf_sets() {
    for (seed, l, crashes) in
        [("1", "4", "1:crash.3"), ("2", "4", "1:crash.3;crash.4"), ("3", "2", "1:crash.7")]
    {
        let set = [
            ("ids", TWELVE_NODES),
            ("joins", "0333"),
            ("l", l),
            ("upkeep", "timed"),
            ("seed", seed),
        ];
        let run = play(&Pastry.scripted_scenario(&set, crashes, 3000));
        assert!(process(&run, 12).is_member(), "seed {seed}");
        assert_eq!(statuses(&run)[1], Holds, "seed {seed}");
    }
}

#[test]
fn false_suspicion_gives_a_key_two_owners() {
    let run = run(&[("ids", "0000,2000")], "split.0;ask.0.lookup.2000");
    assert_eq!(statuses(&run)[0], Violated);
}

#[test]
fn identifiers_have_whole_digits() {
    let settled = |fields: &[(&str, &str)]| {
        let mut scenario = Pastry.default_scenario();
        fields.iter().for_each(|(name, value)| assert!(scenario.set(name, value).is_ok()));
        let given: Vec<&str> = fields.iter().map(|field| field.0).collect();
        Pastry.settle(&mut scenario, &given).map(|()| scenario.settings.get(&super::settings::BITS))
    };
    assert_eq!(settled(&[("b", "3"), ("ids", "000,777")]).ok(), Some(9));
    assert!(settled(&[("bits", "7")]).is_err());
}
