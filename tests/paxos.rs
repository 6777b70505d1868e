//! Runs Paxos under thousands of random fault schedules.

use crate::sweep::{Sums, attempt, sweep};
use bivalent::check::{Status, Verdict};
use bivalent::protocols::paxos::Paxos;
use bivalent::run::{Protocol, Scenario};
use bivalent::session::{Link, start};
use bivalent::words::Language;

/// Returns a scenario with all kinds of faults, which depends on the seed.
fn stormy(seed: u64) -> Scenario {
    let mut scenario = Paxos.plain();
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
fn weather(seed: u64, sums: &mut Sums<&'static str>) -> Result<(), String> {
    let link = Link { scenario: stormy(seed), checks: Vec::new() };
    let text = link.write();
    let endures = || {
        let mut run = start(link).expect("a stormy scenario opens");
        run.step(3000);
        for (name, count) in run.tally() {
            *sums.entry(name).or_default() += count;
        }
        let is_bad = |(lane, verdict): &(&str, Verdict)| match *lane {
            "termination" => verdict.status != Status::Holds,
            _ => verdict.status == Status::Violated,
        };
        match run.verdicts(Language::English).into_iter().find(is_bad) {
            Some((lane, verdict)) => Err(format!("{lane}: {}", verdict.why)),
            None => Ok(()),
        }
    };
    let played = attempt(endures).and_then(|played| played);
    played.map_err(|error| format!("{error}\n{text}"))
}

#[test]
fn thousands_of_stormy_runs_violate_nothing_all_decide_and_they_are_not_empty() {
    let (total, sums) = sweep(5000, weather);
    println!("{total} runs: {sums:?}");
    assert!(sums.values().all(|sum| *sum > total), "something never happened: {sums:?}");
}
