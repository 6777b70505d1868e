//! Runs Paxos under thousands of random fault schedules.

use crate::support::sweep::{EventCounts, catch_panic, sweep};
use bivalent::check::{PropertyVerdict, VerdictStatus};
use bivalent::protocols::paxos::Paxos;
use bivalent::run::{Protocol, Scenario};
use bivalent::session::{Link, open_at_start};
use bivalent::words::Language;
use bivalent_testing::sample_size;

/// Returns a scenario with all kinds of faults, which depends on the seed.
fn faulty_scenario(seed: u64) -> Scenario {
    let mut scenario = Paxos.default_scenario();
    let elect = if seed.is_multiple_of(4) { "on" } else { "off" };
    for (name, value) in [
        ("n", (3 + seed % 5).to_string()),
        ("proposers", (1 + seed % 3).to_string()),
        ("seed", seed.to_string()),
        ("elect", elect.to_owned()),
        ("loss", "60".to_owned()),
        ("dup", "80".to_owned()),
        ("reorder", "200".to_owned()),
        ("storm", "30".to_owned()),
    ] {
        scenario.set(name, &value).expect("these can be set");
    }
    scenario
}

/// Runs one seed until long after its faults end. Returns the violation as an error, if any.
fn check_seed(seed: u64, sums: &mut EventCounts<&'static str>) -> Result<(), String> {
    let link = Link { scenario: faulty_scenario(seed), checks: Vec::new() };
    let text = link.write();
    let check = || {
        let mut run = open_at_start(link).expect("a stormy scenario opens");
        run.step(3000);
        for (name, count) in run.event_counts() {
            *sums.entry(name).or_default() += count;
        }
        let is_bad = |(property, verdict): &(&str, PropertyVerdict)| match *property {
            "termination" => verdict.status != VerdictStatus::Holds,
            _ => verdict.status == VerdictStatus::Violated,
        };
        match run.verdicts(Language::English).into_iter().find(is_bad) {
            Some((property, verdict)) => Err(format!("{property}: {}", verdict.why)),
            None => Ok(()),
        }
    };
    let result = catch_panic(check).and_then(|result| result);
    result.map_err(|error| format!("{error}\n{text}"))
}

#[test]
fn paxos_is_safe_and_terminates_under_random_faults() {
    let (total, sums) = sweep(sample_size(150, 5000), check_seed);
    println!("{total} runs: {sums:?}");
    assert!(sums.values().all(|sum| *sum > total), "something never happened: {sums:?}");
}
