//! Tests the guarantee of the Pastry paper (sections 2.2 and 2.4) on random failures: unless |L|/2
//! adjacent nodes fail at once, every lookup reaches its owner and the leaf sets are repaired.

use super::pastry::{converged, ideal_leaf_sets, leaf_sets};
use bivalent::overlay::Node;
use bivalent::overlay::pastry::{End, Job, Pastry, Settings, Upkeep};
use bivalent::session::open;
use bivalent::sim::KeyedRng;
use bivalent::wire::VerdictStatus;
use bivalent::words::Language::English;
use bivalent_testing::sample_size;

/// The number of times that nodes fail in one overlay, each followed by one round of keep-alives.
const WAVES: u32 = 3;

/// Removes random arcs of fewer than `half` nodes from a ring, and returns their nodes.
fn failures(ring: &mut Vec<Node>, half: u32, rng: &mut KeyedRng) -> Vec<Node> {
    let start = rng.below(ring.len() as u32);
    ring.rotate_left(start as usize);

    let mut failed = Vec::new();
    let mut rest = &ring[..];
    while let Some((_survivor, after)) = rest.split_first() {
        let length = if rng.below(3) == 0 { rng.below(half) as usize } else { 0 };
        let arc;
        (arc, rest) = after.split_at(length.min(after.len()));
        failed.extend(arc);
    }

    ring.retain(|node| !failed.contains(node));
    failed
}

/// Looks up the identifier of each node, also a failed one, from a random survivor.
fn assert_delivery(mut pastry: Pastry, ring: &[Node], rng: &mut KeyedRng, place: &str) {
    for node in 0..pastry.population().len() {
        let key = pastry.population().id(node);
        let owner = ring.iter().min_by_key(|it| key.closeness(pastry.population().id(**it)));
        let source = ring[rng.below(ring.len() as u32) as usize];

        let (walk, _) = pastry.route(source, key, 1);
        assert_eq!((walk.end, Some(&walk.at)), (Some(End::Delivered), owner), "{place}");
    }
}

#[test]
fn large_overlay_survives_fewer_than_half_a_leaf_set_of_adjacent_failures() {
    for seed in 0..sample_size(24, 1500) {
        let mut rng = KeyedRng::new(seed, 1);
        let (half, count) = (2 + rng.below(7), 3 + rng.below(80));
        let settings = Settings { leaves: 2 * half, neighbours: 4, seed, ..Settings::default() };
        let mut pastry = converged(count, settings);
        let mut ring: Vec<Node> = (0..count).collect();

        for wave in 0..WAVES {
            let failed = failures(&mut ring, half, &mut rng);
            let place =
                format!("seed {seed}, {count} nodes, {half} a side, wave {wave}: {failed:?}");
            failed.iter().for_each(|node| pastry.network.crash(*node));
            assert_delivery(pastry.clone(), &ring, &mut rng, &place);

            // The nodes notice the failures either in turn or all at once.
            if seed % 2 == 0 {
                Upkeep::default().finish(&mut pastry);
            } else {
                ring.iter().for_each(|node| pastry.network.run_tasks(*node));
                pastry.network.settle();
            }
            for (actual, ideal) in leaf_sets(&pastry).into_iter().zip(ideal_leaf_sets(&pastry)) {
                assert_eq!(actual, ideal, "{place}");
            }
            assert_delivery(pastry.clone(), &ring, &mut rng, &place);
        }
    }
}

#[test]
#[ignore = "more"]
fn small_overlay_survives_fewer_than_half_a_leaf_set_of_adjacent_failures() {
    for seed in 0..sample_size(1, 40) {
        let mut rng = KeyedRng::new(seed, 2);
        let (half, count) = (3 + rng.below(2), 6 + rng.below(10));
        let mut ring: Vec<Node> = (0..count).collect();
        let (mut actions, mut step) = (Vec::new(), 0);

        for _ in 0..WAVES {
            let failed = failures(&mut ring, half, &mut rng);
            let crashes = failed.iter().map(|p| format!("crash.{p}"));
            for action in crashes.chain(ring.iter().map(|p| format!("ask.{p}.keep-alive"))) {
                step += 1;
                actions.push(format!("{step}:{action}"));
            }

            let (leaves, actions) = (2 * half, actions.join(";"));
            let link = format!("#v1/pastry?n={count}&l={leaves}&seed={seed}&do={actions}");
            let mut run = open(&link).expect(&link);
            run.seek(step + 10_000);
            step = run.current_step();

            let view = run.view_without_outcome(English);
            assert!(view.quiescent, "{link}");
            for property in view.properties {
                assert_eq!(property.verdict, VerdictStatus::Holds, "{link}: {}", property.why);
            }
        }
    }
}

#[test]
fn each_failed_neighbour_is_replaced() {
    let mut pastry = converged(200, Settings { neighbours: 8, ..Settings::default() });
    let failed = pastry.tables(0).neighbours()[..3].to_vec();
    failed.iter().for_each(|node| pastry.network.crash(*node));

    pastry.network.run_tasks(0);
    pastry.network.settle();
    let neighbours = pastry.tables(0).neighbours();
    assert!(neighbours.len() == 8 && neighbours.iter().all(|it| !failed.contains(it)));
}
