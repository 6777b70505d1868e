//! Tests Kademlia against the bound in its paper, and the comparison of routing geometries.

use bivalent::overlay::dht::Workload;
use bivalent::overlay::id::Id;
use bivalent::overlay::kademlia::node::{Command, Config, level};
use bivalent::overlay::kademlia::{Counts, Kademlia};
use bivalent::papers::{ExperimentSize, ResultTable, all_figures};
use bivalent::sim::Time;

fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let table = figure.measure(ExperimentSize::Small, 1, &|_| {});
    assert_eq!(table.cells_outside_tolerance(), [], "{name} is too far from what is known");
    assert!(!table.rows.is_empty());
    table
}

#[test]
#[ignore = "slow"]
fn kademlia_lookup_depth_is_at_most_log_n() {
    for row in figure("kademlia-hops").rows {
        let value = |column: usize| row.cells[column].measured.expect("it was measured");
        let (mean, p99, bound, questions) = (value(0), value(1), value(2), value(3));
        assert!(mean < bound && p99 <= bound, "at {}", row.at);
        assert!(questions > mean, "questions are not hops");
    }
}

#[test]
#[ignore = "slow"]
fn kademlia_finds_nearly_every_key_under_churn() {
    let table = figure("kademlia-churn");
    let failed = table.rows[0].cells[0].measured.expect("it was measured");
    assert!(failed < 200, "{failed} of ten thousand lookups failed");
}

#[test]
#[ignore = "slow"]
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

/// Returns a network with ten lookups per second, and with small buckets that are often full.
fn busy(session: Time, evicts_live: bool) -> Kademlia {
    let config = Config { k: 4, evicts_live, ..Config::default() };
    let workload = Workload::churn(session).with_lookups(Time::millis(100));
    Kademlia::half_up(150, config, workload, 1).converged()
}

fn contacts(dht: &Kademlia, node: u32) -> &[u32] {
    dht.network.peer(node).buckets().contacts()
}

#[test]
fn full_bucket_keeps_live_contacts_unless_the_bug_is_injected() {
    for evicts_live in [false, true] {
        let mut dht = busy(Time::NEVER, evicts_live);
        let before = dht.clone();
        dht.run_until(Time::millis(60_000), u64::MAX);
        let keeps_all =
            |node| contacts(&before, node).iter().all(|it| contacts(&dht, node).contains(it));
        assert_eq!(dht.members().iter().all(keeps_all), !evicts_live);
        assert_eq!(dht.stats().counts.evicted_live > 0, evicts_live);
    }
}

#[test]
fn buckets_hold_distinct_contacts_at_the_right_distance() {
    let mut dht = busy(Time::millis(300_000), false);
    dht.run_until(Time::millis(200_000), u64::MAX);
    assert!(dht.stats().changes > 100);
    for node in dht.members().iter() {
        let (cx, contacts) = (dht.network.context(node), contacts(&dht, node));
        let levels: Vec<u32> = contacts.iter().map(|it| level(cx, cx.id(*it))).collect();
        assert!(levels.is_sorted() && levels.chunk_by(u32::eq).all(|bucket| bucket.len() <= 4));
        assert!((0..contacts.len()).all(|nth| !contacts[..nth].contains(&contacts[nth])));
        assert!(!contacts.contains(&node));
    }
}

#[test]
fn unresponsive_contacts_are_evicted() {
    let mut dht = busy(Time::NEVER, false);
    (0..300).step_by(3).for_each(|node| dht.network.crash(node));
    dht.run_until(Time::millis(120_000), u64::MAX);
    let stats = dht.stats();
    assert!(stats.counts.evicted_silent > 100 && stats.counts.evicted_live == 0);
    assert!(stats.lookups.failed * 100 < stats.lookups.total() * 3, "{:?}", stats.lookups);
}

#[test]
fn run_is_independent_of_the_step_budget() {
    let run = |budget| {
        let mut dht = busy(Time::millis(300_000), false);
        while !dht.run_until(Time::millis(30_000), budget).is_done() {}
        dht.stats().clone()
    };
    assert_eq!(run(u64::MAX), run(5));
}

/// Publishes 100 values, runs churn for `minutes` minutes, and returns how many can still be found.
fn found_after(minutes: u64, republish: Time) -> u64 {
    let config = Config { k: 4, refresh: Time::millis(600_000), republish, ..Config::default() };
    let workload = Workload::churn(Time::millis(30 * 60_000));
    let mut dht = Kademlia::half_up(100, config, workload, 1).converged();
    let request_all = |dht: &mut Kademlia, command: fn(Id) -> Command| {
        let source = dht.members().next(0).expect("a node is up");
        (0..100).for_each(|nth| dht.command(source, command(Id(nth << 121 | 7))));
    };
    request_all(&mut dht, Command::Put);
    dht.run_until(Time::millis(minutes * 60_000), u64::MAX);
    request_all(&mut dht, Command::Get);
    dht.run_until(Time::millis(minutes * 60_000 + 20_000), u64::MAX);
    let Counts { values_found, values_missed, .. } = dht.stats().counts;
    assert_eq!(values_found + values_missed, 100);
    values_found
}

#[test]
#[ignore = "slow"]
fn values_survive_churn_only_with_republishing() {
    assert_eq!(found_after(1, Time::NEVER), 100);
    let (kept, lost) = (found_after(120, Time::millis(300_000)), found_after(120, Time::NEVER));
    assert!(kept >= 98, "{kept} of a hundred are found");
    // Without republishing, only the transfer to joining nodes renews a value's four replicas.
    assert!(lost < 90, "{lost} of a hundred are found");
}
