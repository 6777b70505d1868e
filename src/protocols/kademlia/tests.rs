//! Tests of Kademlia on the common engine.

mod guards;

use super::Kademlia;
use crate::peers::{OverlayTables, Scene, World};
use bivalent_engine::check::VerdictStatus::{self, Holds, Pending, Violated};
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_overlay::kademlia::node::KademliaNode;
use bivalent_wire::words::Language;
use std::assert_matches;

const FOUR: (&str, &str) = ("ids", "0001,0100,1000,1110");

/// Runs phases separated by spaces. Each begins when the previous one has come to rest.
fn run(settings: &[(&str, &str)], phases: &str) -> TimeMachine<Kademlia> {
    let run_script = |script: &str| {
        let scenario = Kademlia.scripted_scenario(settings, script, 0);
        let mut machine = TimeMachine::new(Kademlia, &scenario).expect("the script is valid");
        while machine.advance() {
            assert!(machine.step() < 5000, "`{script}` does not come to rest");
        }
        machine
    };
    let mut script = String::new();
    let mut machine = run_script("");
    for phase in phases.split_whitespace() {
        script += &format!("{}:{phase};", machine.step() + 1);
        machine = run_script(&script);
    }
    machine
}

/// Returns the statuses of the two properties, without the assumptions.
fn statuses(machine: &TimeMachine<Kademlia>) -> Vec<VerdictStatus> {
    machine.state().statuses().take(2).map(|(_, status)| status).collect()
}

fn peer(machine: &TimeMachine<Kademlia>, node: u32) -> &KademliaNode {
    let process = GlobalState::state_of(machine.engine(), ProcessId(node)).process;
    process.peer().expect("the node is in the overlay")
}

#[test]
fn buckets_of_0101_match_the_course_question() {
    let machine = run(&[("n", "16"), ("bits", "4"), ("k", "2")], "");
    let process = GlobalState::state_of(machine.engine(), ProcessId(5)).process;
    let world = World::new(machine.engine());
    let scene = Scene { cx: process.context(), world: &world, language: Language::English };
    let view = peer(&machine, 5).view(&scene, None);
    let rows = &view.tables[0].rows;
    let ranges: Vec<&str> = rows.iter().map(|row| row[2].text.as_str()).collect();
    assert_eq!(ranges, ["1xxx", "00xx", "011x", "0100"]);
    // With all 16 identifiers in use, a node's number is its identifier.
    let bucket = |row: usize| rows[row].iter().filter_map(|cell| cell.node).collect::<Vec<_>>();
    assert_matches!(bucket(0)[..], [a @ 8..16, b @ 8..16] if a != b);
    assert_matches!(bucket(1)[..], [a @ 0..4, b @ 0..4] if a != b);
    assert_eq!((bucket(2), bucket(3)), (vec![0b0110, 0b0111], vec![0b0100]));
}

#[test]
fn value_survives_any_single_crash_under_any_schedule() {
    for seed in 0..32_u32 {
        let (key, crashed, text) = (seed * 7 % 16, 1 + seed % 14, seed.to_string());
        let alpha = ["1", "3"][seed as usize / 16];
        // Reordered messages are late, and must not be taken for crashes.
        let network = [("seed", &*text), ("reorder", "500"), ("timeout", "60000")];
        let settings = [&[("n", "16"), ("alpha", alpha)], &network[..]].concat();
        let phases = format!("ask.0.put.{key:04b} crash.{crashed} ask.15.get.{key:04b}");
        let machine = run(&settings, &phases);
        assert_eq!(statuses(&machine), [Holds, Holds], "seed {seed}");
        for replica in [key, key ^ 1].into_iter().filter(|it| *it != crashed) {
            assert_eq!(peer(&machine, replica).records().count(), 1, "seed {seed}");
        }
    }
}

#[test]
fn full_bucket_replaces_its_oldest_contact_only_if_that_is_down() {
    let settings = [FOUR, ("joins", "1011")];
    let far_bucket = |phases| {
        let machine = run(&settings, phases);
        [2, 3, 4].map(|node| peer(&machine, 0).buckets().contacts().contains(&node))
    };
    assert_eq!(far_bucket("ask.4.join-via.0"), [true, true, false]);
    assert_eq!(far_bucket("crash.2 ask.4.join-via.0"), [false, true, true]);
}

#[test]
fn joining_node_receives_its_values() {
    let machine = run(&[FOUR, ("joins", "1011")], "ask.0.put.1011 ask.4.join");
    assert_eq!(peer(&machine, 4).records().count(), 1);
}

#[test]
fn value_outlives_its_replicas_only_if_republished() {
    let kept = run(&[FOUR], "ask.0.put.1011 crash.2 ask.3.republish crash.3 ask.1.get.1011");
    assert_eq!(statuses(&kept), [Holds, Holds]);
    let lost = run(&[FOUR], "ask.0.put.1011 crash.2 ask.3.leave ask.0.put.1011");
    assert_eq!(statuses(&lost), [Violated, Holds], "a later put does not erase the violation");
}

#[test]
fn eclipsed_node_is_reported_before_its_get_fails() {
    let settings = [FOUR, ("joins", "1010,1011")];
    let eclipse = "ask.1.put.1110 turn.4-5.deny ask.4.join ask.5.join \
        crash.0;ask.4.ping.0;ask.5.ping.0;recover.0";
    assert_eq!(statuses(&run(&settings, eclipse)), [Pending, Holds]);
    assert_eq!(statuses(&run(&settings, &format!("{eclipse} ask.0.get.1110"))), [Violated, Holds]);
}

#[test]
fn scenarios_have_their_verdicts() {
    for built_in in Kademlia.scenarios() {
        let mut machine = TimeMachine::new(Kademlia, &built_in.scenario).expect("it is valid");
        machine.seek(built_in.scenario.at);
        let statuses: Vec<_> = machine.state().statuses().collect();
        assert_eq!(statuses, built_in.expect, "{}", built_in.name);
    }
}
