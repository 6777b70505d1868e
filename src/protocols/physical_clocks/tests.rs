//! Tests that the theorem's bound is never exceeded, and is approached where the paper says so.

use super::PhysicalClocks;
use super::process::{MIN_DELAY, corrected_time};
use super::properties::BoundParameters;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_engine::sim::{ProcessId, Time};
use bivalent_testing::sample_size;

fn machine(set: &[(&str, &str)]) -> TimeMachine<PhysicalClocks> {
    let scenario = PhysicalClocks.scripted_scenario(set, "", 0);
    TimeMachine::new(PhysicalClocks, &scenario).expect("it is a run")
}

/// Returns the difference between the highest and the lowest clock, measured without the monitor.
fn skew(machine: &TimeMachine<PhysicalClocks>) -> u64 {
    let engine = machine.engine();
    let shown = |p: ProcessId| {
        let quartz = engine.clock(p).reading(engine.now());
        corrected_time(quartz, engine.configuration().state_of(p).process.correction)
    };
    let all: Vec<i64> = engine.configuration().process_ids().map(shown).collect();
    all.iter().max().zip(all.iter().min()).map_or(0, |(first, last)| first.abs_diff(*last))
}

/// Returns the maximum delay of a message to a neighbour.
fn max_delay(machine: &TimeMachine<PhysicalClocks>) -> u64 {
    let engine = machine.engine();
    let links =
        (1..engine.configuration().process_count()).map(|p| (ProcessId(p - 1), ProcessId(p)));
    let longest = |(p, q)| {
        engine.network().max_latency(p, q, engine.position(p).distance(engine.position(q)))
    };
    links.map(longest).max().map_or(0, |longest| longest.0)
}

#[test]
fn skew_stays_within_the_bound_after_convergence() {
    for seed in 0..sample_size(12, 60u32) {
        let n = (1 + seed % 7).to_string();
        let seed_text = seed.to_string();
        let drift = [0, 1, 1000, 100_000][seed as usize % 4].to_string();
        let set = [
            ("n", &*n),
            ("seed", &*seed_text),
            ("drift", &*drift),
            ("reorder", if seed % 3 == 0 { "300" } else { "0" }),
            ("jitter", if seed % 5 == 0 { "60" } else { "5" }),
            ("period", if seed % 2 == 0 { "50" } else { "900" }),
        ];
        let mut machine = machine(&set);
        let mut held = false;
        for _ in 0..1500 {
            machine.advance();
            let statuses: Vec<VerdictStatus> =
                machine.state().statuses().map(|(_, it)| it).collect();
            held |= statuses[0] == VerdictStatus::Holds;
            assert!(!statuses.contains(&VerdictStatus::Violated), "{set:?}");
        }
        assert!(held, "{set:?}");
    }
}

#[test]
fn skew_approaches_the_bound_with_the_fast_clock_at_the_end_of_the_line() {
    // Every message takes the maximum delay, but receivers can assume only μ.
    let mut machine = machine(&[("jitter", "0"), ("period", "1000"), ("apart", "0")]);
    let longest = max_delay(&machine);
    let network =
        BoundParameters { diameter: 4, drift: 10_000, period: 1_000_000, max_delay: longest };
    let mut worst = 0;
    while machine.engine().now() < Time::millis(300_000) && machine.advance() {
        worst = worst.max(skew(&machine));
    }
    let approximate = network.approximate_bound();
    let bound = network.exact_bound();
    assert!(worst <= bound, "{worst} of {bound}");
    assert!(2 * worst > approximate, "{worst} of {approximate}");
    println!("{worst} of d(2κτ + ξ) = {approximate}, exactly {bound}; μ = {MIN_DELAY}");
}

#[test]
fn large_skew_converges_quickly_with_immediate_relaying() {
    let rarely = [("apart", "10000"), ("period", "10000"), ("drift", "1000"), ("jitter", "0")];
    let longest = max_delay(&machine(&rarely));
    let network = BoundParameters { diameter: 4, drift: 1000, period: longest, max_delay: longest };
    let after = |relay| {
        let mut machine = machine(&[&rarely[..], &[("relay", relay)]].concat());
        assert_eq!(skew(&machine), 10_000_000);
        // The paper's convergence time is 2d(μ + ξ).
        let mut left = skew(&machine);
        while machine.advance() && machine.engine().now() < Time(2 * 4 * longest) {
            left = skew(&machine);
        }
        left
    };
    assert!(after("on") <= network.exact_bound());
    assert!(after("off") > 9_000_000, "nobody but p1 has heard of it");
}
