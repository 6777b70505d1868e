//! Measures how soon the command's default search proves designs that need over 100 MB, and how the
//! time of an animation grows.
//!
//! On one thread, the automatic search takes 0.9 to 1.6 times as long as the best explicit bounds for
//! a lock, an election and a nightly job, and 2.0 to 2.1 times for a job queue with ten million
//! states. With five, eight and nine replicas, the nightly job takes under 0.01, 0.3 and 0.4 times
//! as long as Spin with its compilation.

use super::{print_ratio, print_row, spin};
use bivalent::session;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{Conclusion, SearchRound, SearchTarget};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::tuning::MAX_BOUNDED_SEARCH_BYTES;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// The memory that `bivalent explore --workers 1` gives to the proof.
const PROOF_BYTES: u64 = (2 << 30) - MAX_BOUNDED_SEARCH_BYTES;
/// The number of rounds after which a search without its result fails the benchmark.
const MAX_ROUNDS: u32 = 500;

pub fn compare() {
    let seconds = search_until(&link(&source("quorum-register.py")), has_tick);
    print_row("quorum-register.py: seconds until the tick", &format!("{seconds:.2}"), "tick", true);

    // A tick covers four timeouts, but the election's goal needs runs that no bound cuts off.
    for (file, timeouts) in [("lock-service.py", 4), ("lease-election.py", 30), ("job-queue.py", 4)]
    {
        let link = link(&source(file));
        let explicit = explore(&link, &format!("--timeouts {timeouts} --reduce none"));
        let ratio = search_until(&link, has_tick) / explicit;
        print_ratio(&format!("{file}: until the tick / explicit"), ratio, 2.0);
    }

    let nine = cron(9);
    let ratio = search_until(&nine, covers_any_timeouts) / explore(&nine, "--timeouts 30");
    print_ratio("cron.py: any number of timeouts / --timeouts 30", ratio, 2.0);

    print_ratio("animated SVG: 500 messages / 100", animate(500) / animate(100), 6.0);

    if !spin::is_installed() {
        return;
    }
    for replicas in [5, 8, 9] {
        let of_spin = spin::verify("cron.pml", &[&format!("-DN={replicas}")]);
        let ratio = search_until(&cron(replicas), covers_any_timeouts) / of_spin;
        let figure = format!("cron.py, {replicas} replicas: automatic / Spin with compilation");
        println!("{figure:<58} {ratio:>18.2}");
    }
}

fn source(file: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs/checker").join(file);
    fs::read_to_string(path).expect("a readable program")
}

fn link(source: &str) -> String {
    format!("#v1/own?code={}", pack(source))
}

/// Returns the link of the nightly job with its database and `replicas` other processes.
fn cron(replicas: u32) -> String {
    let declaration = format!("processes: assume = {}", replicas + 1);
    link(&source("cron.py").replace("processes: assume = 10", &declaration))
}

fn has_tick(portfolio: &SearchPortfolio) -> bool {
    portfolio.summary(English).conclusion == Conclusion::Verified
}

fn covers_any_timeouts(portfolio: &SearchPortfolio) -> bool {
    has_tick(portfolio) && portfolio.covers_all_delays()
}

/// Returns the seconds after which the command's schedule has a result for which `is_reached` holds.
fn search_until(link: &str, is_reached: fn(&SearchPortfolio) -> bool) -> f64 {
    let start = Instant::now();
    let run = session::open(link).expect("a valid link");
    let target = SearchTarget::Violation;
    let portfolio = SearchPortfolio::new(target, None);
    let mut portfolio = portfolio.with_simulated_rounds().with_max_searches(MAX_ROUNDS);

    while !is_reached(&portfolio) {
        let (nth, round) = portfolio.assign_next_search().expect("a round before the result");
        let result = match round {
            SearchRound::Proof { .. } => {
                run.search_with_memory(target, round, PROOF_BYTES, English)
            }
            _ => run.search(target, round, English),
        };
        portfolio.record_result(nth, result.expect("a run that can be searched"));
    }
    start.elapsed().as_secs_f64()
}

/// Returns the seconds of a proof with explicit bounds.
fn explore(link: &str, bounds: &str) -> f64 {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["explore", link, "--workers", "1", "--require-proof"]).args(bounds.split(' '));
    time(&mut command)
}

/// Returns the seconds in which a diagram of five processes is exported as an animated SVG.
fn animate(messages: usize) -> f64 {
    let arrow = |nth: usize| format!("P{}->>P{}: m{nth}\n", nth % 5, (nth + 1 + nth % 3) % 5);
    let arrows: String = (0..messages).map(arrow).collect();
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR"));
    fs::write(scratch.join("messages.mmd"), format!("sequenceDiagram\n{arrows}"))
        .expect("a writable folder");

    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args("export messages.mmd --format animated-svg -o messages.svg".split(' '));
    time(command.current_dir(scratch))
}

fn time(command: &mut Command) -> f64 {
    let start = Instant::now();
    let output = command.output().expect("the command starts");
    assert!(output.status.success(), "{output:?}");
    start.elapsed().as_secs_f64()
}
