//! Tests Kademlia against the bound in its paper, and the comparison of routing geometries.

use bivalent::overlay::id::Id;
use bivalent::overlay::kademlia::{Live, Settings, bucket};
use bivalent::papers::{ExperimentSize, ResultTable, all_figures};
use bivalent::sim::Time;

fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let mut experiment = (figure.start)(ExperimentSize::Small, 1);
    experiment.finish();
    let table = experiment.table();
    assert_eq!(table.cells_outside_tolerance(), [], "{name} is too far from what is known");
    assert!(!table.rows.is_empty());
    table
}

#[test]
fn kademlia_lookup_depth_is_at_most_log_n() {
    for row in figure("kademlia-hops").rows {
        let value = |column: usize| row.cells[column].measured.expect("it was measured");
        let (mean, p99, bound, questions) = (value(0), value(1), value(2), value(3));
        assert!(mean < bound && p99 <= bound, "at {}", row.at);
        assert!(questions > mean, "questions are not hops");
    }
}

#[test]
fn kademlia_finds_nearly_every_key_under_churn() {
    let table = figure("kademlia-churn");
    let failed = table.rows[0].cells[0].measured.expect("it was measured");
    assert!(failed < 200, "{failed} of ten thousand lookups failed");
}

#[test]
fn kademlia_values_figure_shows_the_benefit_of_republishing() {
    let table = figure("kademlia-values");
    let [kept, lost] = [0, 1].map(|nth| table.rows[0].cells[nth].measured.unwrap_or(0));
    assert!(kept > 8_000 && lost * 2 < kept, "{kept} and {lost} in ten thousand after four hours");
}

#[test]
fn geometry_hop_counts_match_the_published_values() {
    figure("geometries-hops");
}

#[test]
fn geometry_resilience_at_30_percent_failures_has_the_published_order() {
    let table = figure("geometries-failures");
    let cells = table.rows[0].cells.iter().map(|cell| cell.measured.expect("it was measured"));
    let [xor, ring, tree, hypercube, hybrid] = cells.collect::<Vec<_>>()[..] else {
        panic!("there are five")
    };
    assert!(tree > 2 * xor.max(hybrid) && xor.min(hybrid) > 3 * ring.max(hypercube) / 2);
    // With k differing bits left, routing is stuck if all k next hops have failed. So the failure
    // rate is 1 - (1 - 0.3^2) (1 - 0.3^3) ... = 0.124, slightly less for pairs that are close.
    assert!((1_000..1_450).contains(&hypercube), "{hypercube}");
}

fn busy(evicts_live: bool) -> Settings {
    // Use small buckets, so that they are often full when a new contact is seen.
    let session = Time::NEVER;
    Settings { k: 4, session, evicts_live, ..Settings::for_nodes(150) }
}

#[test]
fn full_bucket_keeps_live_contacts_unless_the_bug_is_seeded() {
    for evicts_live in [false, true] {
        let mut live = Live::new(busy(evicts_live));
        let before: Vec<Vec<u32>> = (0..live.pool()).map(|node| full(&live, node)).collect();
        live.run_until(Time::millis(60_000), u64::MAX);
        let kept = (0..live.pool()).all(|node| {
            let now = full(&live, node);
            before[node as usize].iter().all(|contact| now.contains(contact))
        });
        assert_eq!(kept, !evicts_live);
        assert_eq!(live.counts().evicted_live > 0, evicts_live);
    }
}

/// Returns the contacts in a node's full buckets.
fn full(live: &Live, node: u32) -> Vec<u32> {
    live.buckets(node).iter().filter(|held| held.len() == 4).flatten().copied().collect()
}

#[test]
fn buckets_hold_distinct_contacts_at_the_right_distance() {
    let session = Time::millis(600_000);
    let mut live = Live::new(Settings { session, k: 8, ..Settings::for_nodes(120) });
    live.run_until(Time::millis(600_000), u64::MAX);
    assert!(live.counts().changes > 100);
    for node in 0..live.pool() {
        for (index, held) in live.buckets(node).iter().enumerate() {
            assert!(held.len() <= 8);
            let mut sorted = held.clone();
            sorted.sort_unstable();
            sorted.dedup();
            assert_eq!(sorted.len(), held.len());
            for &contact in held {
                assert_eq!(bucket(live.id(node), live.id(contact)), Some(index as u32));
            }
        }
    }
}

#[test]
fn unresponsive_contacts_are_evicted() {
    let mut live = Live::new(Settings { k: 4, ..busy(false) });
    for node in (0..live.pool()).step_by(3) {
        live.kill(node);
    }
    live.run_until(Time::millis(120_000), u64::MAX);
    assert!(live.counts().evicted_silent > 100 && live.counts().evicted_live == 0);
    assert!(live.counts().failed_in_ten_thousand() < 300);
}

#[test]
fn run_is_independent_of_the_step_budget() {
    let run = |budget| {
        let session = Time::millis(300_000);
        let mut live = Live::new(Settings { session, ..Settings::for_nodes(60) });
        while !live.run_until(Time::millis(60_000), budget).is_done() {}
        live.counts().clone()
    };
    assert_eq!(run(u64::MAX), run(5));
}

/// Publishes 100 values, runs churn for `minutes` minutes, and returns how many can still be found.
fn found_after(minutes: u64, republish: Time) -> u64 {
    let settings = Settings {
        k: 4,
        session: Time::millis(30 * 60_000),
        refresh: Time::millis(600_000),
        lookup_every: Time::NEVER,
        republish,
        ..Settings::for_nodes(100)
    };
    let mut live = Live::new(settings);
    let keys: Vec<Id> = (0..100).map(|nth| Id(nth << 121 | 7)).collect();
    let up =
        |live: &Live| (0..live.pool()).find(|&node| live.is_live(node)).expect("somebody is up");
    let from = up(&live);
    keys.iter().for_each(|&key| live.publish(from, key));
    live.run_until(Time::millis(minutes * 60_000), u64::MAX);
    let from = up(&live);
    keys.iter().for_each(|&key| live.find_value(from, key));
    live.run_until(Time::millis(minutes * 60_000 + 20_000), u64::MAX);
    let [found, missing] = live.counts().values;
    assert_eq!(found + missing, 100);
    found
}

#[test]
fn values_survive_churn_only_with_republishing() {
    assert_eq!(found_after(1, Time::NEVER), 100);
    let (kept, lost) = (found_after(120, Time::millis(300_000)), found_after(120, Time::NEVER));
    assert!(kept >= 98, "{kept} of a hundred are found");
    // Without republishing, only the handover to joining nodes renews a value's four replicas.
    assert!(lost < 90, "{lost} of a hundred are found");
}
