//! Tests small versions of the Pastry paper's figures (Middleware 2001), and properties of the
//! protocol. `bivalent figures pastry` runs the full versions.

use bivalent::overlay::Node;
use bivalent::overlay::dht::{Lookup, Workload};
use bivalent::overlay::id::Id;
use bivalent::overlay::pastry::{
    Aim, Contact, End, Fallback, Heuristic, Job, Joins, Keys, Lookups, Pastry, PastryNode, Rule,
    Settings, Side, Upkeep, Variant,
};
use bivalent::overlay::peer::{Context, Peer};
use bivalent::overlay::plane::Position;
use bivalent::papers::{ExperimentSize, ResultTable, all_figures};
use bivalent::sim::{KeyedRng, Time};
use bivalent_testing::sample_size;
use proptest::prelude::*;

/// Runs the small version of a figure and asserts that it is within its tolerances.
fn figure(name: &str) -> ResultTable {
    let figure =
        all_figures().find(|figure| figure.name == name).expect("the figure is in the list");
    let table = figure.measure(ExperimentSize::Small, 1, &|_| {});
    assert!(!table.rows.is_empty(), "{name} measures nothing");
    let measured = table.rows.iter().flat_map(|row| &row.cells).all(|cell| cell.measured.is_some());
    assert!(measured, "{name} leaves something out");
    assert_eq!(table.cells_outside_tolerance(), [], "{name} is too far from the paper's");
    table
}

fn measured(table: &ResultTable, row: usize, column: usize) -> i64 {
    table.rows[row].cells[column].measured.expect("it was measured")
}

#[test]
#[ignore = "slow"]
fn pastry_figure_4_average_hops() {
    figure("pastry-figure-4");
}

#[test]
#[ignore = "slow"]
fn pastry_figure_5_distribution_of_hops() {
    figure("pastry-figure-5");
}

#[test]
#[ignore = "slow"]
fn pastry_figure_6_distance_travelled() {
    figure("pastry-figure-6");
}

#[test]
#[ignore = "slow"]
fn pastry_figure_7_quality_of_tables_after_joins() {
    let table = figure("pastry-figure-7");
    for row in 0..2 {
        let optimal = [0, 3, 6].map(|column| measured(&table, row, column));
        assert!(optimal.is_sorted(), "SL, WT, WTF in this order: {optimal:?}");
        assert!(measured(&table, row, 7) < 10_000, "WTF: less than one entry is not the nearest");
    }
}

#[test]
#[ignore = "slow"]
fn pastry_figure_8_ranking_of_join_methods_and_heuristics() {
    let table = figure("pastry-figure-8");
    let nearest: Vec<i64> = (0..9).map(|column| measured(&table, 0, column)).collect();
    for three in 0..3 {
        let by_heuristic = &nearest[three * 3..three * 3 + 3];
        assert!(by_heuristic[0] < by_heuristic[1] && by_heuristic[0] < by_heuristic[2]);
        let by_join = [nearest[three], nearest[three + 3], nearest[three + 6]];
        assert!(by_join.is_sorted(), "SL, WT, WTF in this order: {by_join:?}");
    }
    let sum = |column: usize| nearest[column] + nearest[column + 3] + nearest[column + 6];
    assert!(sum(1) < sum(2), "perfect estimation is better than estimation");
}

#[test]
#[ignore = "slow"]
fn pastry_figure_9_quality_of_tables_after_failures() {
    figure("pastry-figure-9");
}

#[test]
#[ignore = "slow"]
fn pastry_figure_10_hops_after_failures_and_repair() {
    let table = figure("pastry-figure-10");
    let [before, after, repaired] = [0, 1, 2].map(|stage| measured(&table, stage, 0));
    let ratio = after * 1000 / before;
    assert!((1064..=1104).contains(&ratio), "failures cost 8.4 %, give or take 2: {ratio}");
    assert!(repaired < (before + after) / 2);
}

#[test]
#[ignore = "slow"]
fn pastry_repair_requests_add_up_by_table() {
    let table = figure("pastry-repair");
    let [leaves, entries, neighbours, all, asked] =
        [0, 1, 2, 3, 4].map(|kind| measured(&table, kind, 0));
    assert!(leaves > 160_000, "sixteen leaf sets lack somebody, and each asks at least once");
    assert!((leaves + entries + neighbours - all).abs() <= 2);
    assert!(asked < all);
}

#[test]
#[ignore = "slow"]
fn pastry_tables_grow_like_n_log_n_and_lookups_like_log_n() {
    let table = figure("pastry-cost");
    let rows: Vec<usize> = (0..table.rows.len()).collect();
    for &[row, next] in rows.array_windows() {
        let grew = |column| (measured(&table, row, column), measured(&table, next, column));
        let (before, after) = grew(4);
        assert!(after <= before, "bytes a node over log2 N grew from {before} to {after}");
        // Ten times as many nodes add less than one base-16 digit.
        let (before, after) = grew(3);
        assert!(after - before < 10_000, "hops grew from {before} to {after}");
        let (before, after) = grew(1);
        assert!(after - before < 150_000, "entries grew from {before} to {after}");
    }
}

pub fn converged(count: u32, settings: Settings) -> Pastry {
    let mut pastry = Pastry::all_down(settings, count);
    pastry.start(|_| true);
    pastry.converged()
}

/// Makes `count` lookups for random keys, and returns the first that is misrouted.
fn find_misdelivery(pastry: &mut Pastry, count: u64) -> Option<Lookup> {
    Lookups::new(Keys::Uniform, count).finish(pastry);
    pastry.take_stats().misrouted.pop_front()
}

pub fn leaf_sets(pastry: &Pastry) -> Vec<[Vec<Node>; 2]> {
    let nodes = pastry.members().iter();
    nodes.map(|node| Side::BOTH.map(|side| pastry.tables(node).side(side).to_vec())).collect()
}

/// Returns the correct leaf sets of the live nodes.
pub fn ideal_leaf_sets(pastry: &Pastry) -> Vec<[Vec<Node>; 2]> {
    leaf_sets(&pastry.with_empty_tables().converged())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample_size(3, 24)))]

    #[test]
    fn lookups_reach_the_closest_node_for_any_parameters(
        seed: u64, count in 1u32..300, bits in 1u32..=8, half in 1u32..=8, neighbours in 0u32..12, joins: bool
    ) {
        let settings = Settings { bits, leaves: half * 2, neighbours, seed, ..Settings::default() };
        let mut pastry = Pastry::all_down(settings, count);
        if joins {
            Joins::all(&pastry, 3).finish(&mut pastry);
        } else {
            pastry.start(|_| true);
            pastry.build(u64::MAX);
        }
        prop_assert_eq!(pastry.members().len(), count);
        let mut rng = KeyedRng::new(seed, 9);
        for number in 0..40 {
            let (source, key) = (rng.below(count), Id::random(&mut rng));
            let closest = (0..count)
                .min_by_key(|node| key.closeness(pastry.population().id(*node)))
                .expect("there is somebody");
            let (walk, hops) = pastry.route(source, key, number);
            prop_assert_eq!((walk.end, walk.at), (Some(End::Delivered), closest));
            prop_assert_eq!(walk.hops as usize, hops.len());
            for hop in hops {
                let far = |node| key.distance(pastry.population().id(node));
                prop_assert!(hop.shared > hop.row || far(hop.to) < far(hop.from));
                prop_assert!(hop.rule != Rule::Table || hop.shared > hop.row);
            }
        }
    }

    #[test]
    fn ideal_tables_match_brute_force(seed: u64, count in 2u32..150, bits in 1u32..=5) {
        let settings = Settings { bits, leaves: 8, neighbours: 5, seed, ..Settings::default() };
        let pastry = converged(count, settings.clone());
        let (ids, positions) = (pastry.population().ids(), pastry.population().positions());
        let members: Vec<Node> = (0..count).collect();
        for me in 0..count {
            let cx = Context { me, config: &settings, ids, positions, bits: Id::BITS, seed, now: Time(0) };
            let expected = PastryNode::converged(cx, &members);
            prop_assert_eq!(pastry.tables(me), expected.tables());
        }
    }
}

#[test]
fn ideal_tables_are_independent_of_the_step_budget() {
    let whole = converged(500, Settings::default());
    for budget in [1, 7, 1 << 20] {
        let mut pastry = Pastry::all_down(Settings::default(), 500);
        pastry.start(|_| true);
        while !pastry.build(budget).is_done() {}
        assert_eq!(pastry.members().len(), 500);
        assert!((0..500).all(|node| pastry.tables(node) == whole.tables(node)));
    }
}

#[test]
#[ignore = "slow"]
fn concurrent_joins_produce_correct_leaf_sets() {
    for (at_once, contact) in [(1, Contact::Nearest), (50, Contact::NearestOf(4))] {
        for seed in 1..=2 {
            let settings = Settings { seed, contact, ..Settings::default() };
            let mut pastry = Pastry::all_down(settings, 600);
            Joins::all(&pastry, at_once).finish(&mut pastry);
            assert_eq!(pastry.members().len(), 600);
            assert_eq!(leaf_sets(&pastry), ideal_leaf_sets(&pastry), "{at_once} at once");
            assert!(pastry.join_requests() > 600, "joins are messages, and counted");
        }
    }
}

#[test]
fn joins_terminate_in_every_variant() {
    for (name, variant) in Variant::ALL {
        let settings = Settings { variant, ..Settings::default() };
        let mut pastry = Pastry::all_down(settings, 30);
        let mut joins = Joins::all(&pastry, 1);
        assert!(joins.advance(&mut pastry, 100_000).is_done(), "{name}");
        assert_eq!(pastry.members().len(), 30, "{name}");
    }
}

#[test]
fn leaf_sets_are_repaired_after_a_tenth_of_nodes_fail() {
    let mut pastry = converged(1_000, Settings::default());
    (0..1_000).step_by(10).for_each(|node| pastry.network.crash(node));
    assert_ne!(leaf_sets(&pastry), ideal_leaf_sets(&pastry));
    Upkeep::default().finish(&mut pastry);
    assert_eq!(leaf_sets(&pastry), ideal_leaf_sets(&pastry));
    let repairs = pastry.repairs();
    assert!(repairs.leaves >= 1_600 && repairs.neighbours > 0 && repairs.checks > 0);
}

/// True if a lookup for a key near an arc of failed nodes is misdelivered.
fn misdelivers(base: &Pastry, first: Node, arc: u32) -> bool {
    let mut pastry = base.clone();
    pastry.crash_arc(first, arc);
    Upkeep::default().finish(&mut pastry);
    let count = pastry.population().len();
    (0..arc + 2).any(|nth| {
        let key = pastry.population().id((first + nth) % count);
        [count / 2, count - 9].into_iter().any(|away| {
            let (walk, _) = pastry.route((first + away) % count, key, 1);
            pastry.judge_walk(&walk).is_misrouted()
        })
    })
}

#[test]
#[ignore = "slow"]
fn delivery_breaks_at_half_a_leaf_set_of_adjacent_failures_and_not_before() {
    let base = converged(600, Settings { leaves: 8, ..Settings::default() });
    let broken = |arc| (0..600).step_by(60).filter(|first| misdelivers(&base, *first, arc)).count();
    assert_eq!([1, 2, 3].map(broken), [0, 0, 0]);
    assert!(broken(4) > 0, "four adjacent of |L| = 8 leave somebody without a side");
}

#[test]
#[ignore = "slow"]
fn only_buggy_variants_have_a_misdelivery_witness() {
    for (name, variant) in Variant::ALL {
        let mut pastry = converged(1_000, Settings { variant, ..Settings::default() });
        let witness = find_misdelivery(&mut pastry, 20_000);
        assert_eq!(witness.is_none(), variant == Variant::Sound, "{name}: {witness:?}");
        let Some(found) = witness else { continue };
        let far = |node| found.key.closeness(pastry.population().id(node));
        assert!(
            found.end == End::Lost || found.owner.is_some_and(|it| far(it) < far(found.at)),
            "{name}"
        );
        assert_eq!(pastry.owner(found.key), found.owner, "{name}");
    }
}

#[test]
fn randomized_routing_with_retries_avoids_malicious_nodes() {
    let share = |best, attempts| {
        let mut pastry = converged(1_000, Settings { best, ..Settings::default() });
        (0..1_000).step_by(10).for_each(|node| pastry.set_dropper(node, true));
        let mut lookups = Lookups::new(Keys::Uniform, 2_000).attempts(attempts);
        lookups.finish(&mut pastry);
        assert_eq!(pastry.stats().lookups.failed, pastry.stats().dropped);
        pastry.stats().lookups.hops.total()
    };
    assert_eq!(share(1_000, 1), share(1_000, 10), "the same way meets the same node");
    let (once, often) = (share(700, 1), share(700, 10));
    assert!(once < often && often > 1_900, "{once} then {often} of 2,000");
}

#[test]
fn replica_lookup_ends_at_one_of_the_k_closest_under_every_heuristic() {
    for heuristic in
        [Heuristic::Plain, Heuristic::Standard, Heuristic::Estimation, Heuristic::Perfect]
    {
        let aim = Aim::Replica { k: 5, heuristic };
        let settings =
            Settings { aim, leaves: 8, bits: 3, fallback: Fallback::Any, ..Settings::default() };
        let mut pastry = converged(2_000, settings);
        let mut lookups = Lookups::new(Keys::Uniform, 3_000);
        lookups.finish(&mut pastry);
        assert_eq!(pastry.stats().lookups.hops.total(), 3_000, "{heuristic:?}");
    }
}

#[test]
fn neighbourhood_sets_stay_sorted_after_a_node_moves() {
    let mut pastry = converged(300, Settings::default());
    let corner = Position { x: 0, y: 0 };
    pastry.move_to(7, corner);
    pastry.network.settle();
    for node in 0..300 {
        let far = |other: &Node| pastry.population().distance(node, *other);
        let neighbours = pastry.tables(node).neighbours().to_vec();
        assert!(neighbours.is_sorted_by_key(far));
        let mut different = neighbours.clone();
        different.sort_unstable();
        different.dedup();
        assert_eq!(different.len(), neighbours.len());
    }
    assert_eq!(find_misdelivery(&mut pastry, 500), None);
}

fn run_with_churn() -> (u64, u64, u64) {
    let mut pastry = Pastry::all_down(Settings::default(), 300);
    let half = (0..300).filter(|node| node % 2 == 0).collect();
    Joins::new(half, 10).finish(&mut pastry);
    pastry.set_workload(Workload::churn(Time::millis(3_600_000)).with_lookups(Time::millis(2_000)));
    pastry.run_until(pastry.network.now() + Time::millis(1_800_000), u64::MAX);
    let outcome = pastry.stats();
    assert!(outcome.joins > 30 && outcome.changes - outcome.joins > 30);
    assert!(outcome.lookups.hops.total() * 100 > outcome.lookups.total() * 97, "{outcome:?}");
    (outcome.lookups.hops.total(), outcome.timeouts, pastry.network.events())
}

#[test]
#[ignore = "slow"]
fn lookups_under_churn_nearly_all_succeed_and_are_deterministic() {
    assert_eq!(run_with_churn(), run_with_churn());
}

#[test]
fn recovered_node_rejoins_and_serves_its_keys() {
    let mut pastry = converged(200, Settings::default());
    pastry.network.crash(50);
    Upkeep::default().finish(&mut pastry);
    pastry.network.join(50);
    pastry.network.settle();
    let key = pastry.population().id(50);
    let (walk, _) = pastry.route(120, key, 1);
    assert_eq!((walk.end, walk.at), (Some(End::Delivered), 50));
    assert_eq!(leaf_sets(&pastry), ideal_leaf_sets(&pastry));
}
