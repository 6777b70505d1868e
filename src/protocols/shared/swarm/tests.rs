//! Runs the tester on every algorithm that has lemmas.
//!
//! The longer test of each algorithm takes fixed seeds in CI, and new ones on each day in the nightly
//! run. `BIVALENT_SEEDS=5000..9000` makes it take those instead.

use super::run::Failure;
use super::shrink::shrink;
use super::{Lemmas, find_failure};
use crate::shared::test_link::replay;
use bivalent_engine::sim::Event;
use bivalent_testing::sample_size;
use std::assert_matches;
use std::ops::Range;
use std::panic::catch_unwind;
use std::time::UNIX_EPOCH;

/// Defines the tests of each algorithm, given its lemmas, the number of runs that take about a
/// minute with optimization, and an injected bug that breaks a lemma.
macro_rules! test_algorithms {
    ($($module:ident: $Lemmas:ident, $runs:literal, $bug:literal;)*) => {$(
        mod $module {
            use super::*;
            use crate::$module::lemmas::$Lemmas;

            const FEW: u64 = $runs / 2000;

            #[test]
            fn passes_a_few_random_runs() {
                assert_passes::<$Lemmas>(0..FEW);
            }

            #[test]
            #[ignore = "more"]
            fn passes_many_random_runs() {
                let own = sample_size(FEW..$runs / 100, seeds_of_today($runs));
                assert_passes::<$Lemmas>(seeds_from_environment().unwrap_or(own));
            }

            #[test]
            #[ignore = "more"]
            fn injected_bug_breaks_a_lemma_in_a_short_link() {
                assert_finds::<$Lemmas>($bug);
            }
        }
    )*};
}

test_algorithms! {
    paxos: PaxosLemmas, 40_000, "ignore-votes";
    multi_paxos: MultiPaxosLemmas, 12_000, "skip-prepare";
    raft: RaftLemmas, 12_000, "count-old-terms";
    pbft: PbftLemmas, 7_000, "commit-on-prepared";
    commit: CommitLemmas, 250_000, "impatient";
    register: RegisterLemmas, 20_000, "no-write-back";
    ben_or: BenOrLemmas, 75_000, "one-is-enough";
    chandra_toueg: ChandraTouegLemmas, 90_000, "ignores-nacks";
    dls: DlsLemmas, 55_000, "hasty";
}

/// Returns `count` seeds that no other date has.
fn seeds_of_today(count: u64) -> Range<u64> {
    const SECONDS_PER_DAY: u64 = 24 * 60 * 60;

    let day = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs() / SECONDS_PER_DAY;
    day * count..(day + 1) * count
}

fn seeds_from_environment() -> Option<Range<u64>> {
    let text = std::env::var("BIVALENT_SEEDS").ok()?;
    let parse = |(start, end): (&str, &str)| Some(start.parse().ok()?..end.parse().ok()?);
    Some(text.split_once("..").and_then(parse).expect("BIVALENT_SEEDS is a range, such as 0..100"))
}

/// Fails with a shrunk link if the run of any seed fails.
fn assert_passes<L: Lemmas>(seeds: Range<u64>) {
    for seed in seeds {
        let found = catch_unwind(|| find_failure::<L>(seed, &[]));
        let found = found.unwrap_or_else(|_| panic!("seed {seed} has caused the panic above"));
        if let Some((run, failure)) = found {
            panic!("seed {seed}: {failure:?}\n{}", shrink(run, failure).link(failure));
        }
    }
}

/// Asserts that a lemma fails with the injected bug, and that the printed link replays that run.
fn assert_finds<L: Lemmas>(bug: &str) {
    const MAX_SEEDS: u64 = 500;
    const MAX_FOUND_STEPS: usize = 300;
    const MAX_SHRUNK_STEPS: usize = 60;

    let mut failures = (0..MAX_SEEDS).filter_map(|seed| find_failure::<L>(seed, &[("bug", bug)]));

    // A longer run would take seconds to shrink without optimization.
    let found = failures.find(|(run, _)| run.actions.len() <= MAX_FOUND_STEPS);
    let (run, failure) = found.expect("the tester finds the bug");
    assert_matches!(failure, Failure::Lemma(_));

    let run = shrink(run, failure);
    let link = run.link(failure);
    assert!(run.actions.len() <= MAX_SHRUNK_STEPS, "{link}");

    let machine = replay(L::Protocol::default(), &link);
    assert_eq!(machine.engine().configuration().fingerprint(), run.all().fingerprint(), "{link}");
    let mut events = (1..=machine.step()).filter_map(|step| machine.log().step_record(step));
    assert!(events.all(|it| !matches!(it.event, Event::Refused(_))), "{link}");
}
