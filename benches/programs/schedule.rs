//! Measures what the automatic search of a program costs, relative to the best choice by hand.
//!
//! Everything runs on one thread, so on an idle machine the times are processor times.
//!
//! These ratios of time are from one run with the profile `optimized`:
//!
//! | Task | Compared with | Ratio |
//! |---|---|---|
//! | Refuting a wrong fix of termination detection | The best explicit settings | 1.6 |
//! | Proving the fix of Suzuki-Kasami | The best explicit settings | 1.6 |
//! | Finding five deep bugs of Paxos and Raft | The same search without the proof | 1.0 to 1.1 |
//! | Proving the right fix of termination detection | Spin 6.5, which mostly compiles | 0.7 |

use super::print_ratio;
use super::spin;
use bivalent::session::{self, Session};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{Conclusion, SearchRound, SearchTarget};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;
use std::assert_matches;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// The bugs that random runs find in about a second, and that are too deep for an exhaustive search.
const DEEP_BUGS: [&str; 5] = [
    "paxos-accept_keeps_promise.py",
    "paxos-old_promises.py",
    "raft_log-commits_old_terms.py",
    "raft_log-no_log_check.py",
    "raft_log-vote_by_length.py",
];

/// The number of rounds after which a search without a verdict fails the benchmark.
const MAX_ROUNDS: u32 = 500;

pub fn compare() {
    for (file, setting, verdict) in
        [("counting.py", "twice", Conclusion::Refuted), ("suzuki.py", "scan", Conclusion::Verified)]
    {
        let run = open(&format!("checker/{file}"), &format!("&{setting}=on"));
        let ratio = search_automatically(&run, verdict).total / search_explicitly(&run);
        print_ratio(&format!("{file}, {setting}: automatic / explicit"), ratio, 4.0);
    }

    for file in DEEP_BUGS {
        let run = open(&format!("textbook/{file}"), "&n=3");
        let Seconds { total, of_proof } = search_automatically(&run, Conclusion::Refuted);
        print_ratio(&format!("{file}: with / without the proof"), total / (total - of_proof), 2.5);
    }

    if !spin::is_installed() {
        return;
    }
    let start = Instant::now();
    search_automatically(&open("checker/counting.py", "&unchanged=on"), Conclusion::Verified);
    let ratio = start.elapsed().as_secs_f64() / spin::verify("counting.pml", &["-DN=3", "-DFIX=2"]);
    print_ratio("counting.py, unchanged: automatic / Spin with compilation", ratio, 2.0);
}

fn open(file: &str, fields: &str) -> Box<Session> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs").join(file);
    let source = fs::read_to_string(path).expect("a readable program");
    session::open(&format!("#v1/own?code={}{fields}", pack(&source))).expect("a valid link")
}

struct Seconds {
    total: f64,
    of_proof: f64,
}

/// Times the command's schedule, which must end with `verdict`.
fn search_automatically(run: &Session, verdict: Conclusion) -> Seconds {
    let portfolio = SearchPortfolio::new(SearchTarget::Violation, None);
    let mut portfolio = portfolio.with_simulated_rounds().with_max_searches(MAX_ROUNDS);
    let (start, mut of_proof) = (Instant::now(), 0.0);

    while let Some((nth, round)) = portfolio.assign_next_search() {
        let round_start = Instant::now();
        let result = run.search(SearchTarget::Violation, round, English);
        portfolio.record_result(nth, result.expect("a run that can be searched"));
        if matches!(round, SearchRound::Proof { .. }) {
            of_proof += round_start.elapsed().as_secs_f64();
        }
    }

    assert_eq!(portfolio.summary(English).conclusion, verdict);
    Seconds { total: start.elapsed().as_secs_f64(), of_proof }
}

/// Returns the seconds of a breadth-first search without reductions, the best setting for these programs.
fn search_explicitly(run: &Session) -> f64 {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.arg("explore").arg(run.link().text());
    command.args("--timeouts 30 --reduce none --workers 1 --require-proof".split(' '));

    let start = Instant::now();
    let output = command.output().expect("the command starts");
    assert_matches!(output.status.code(), Some(0 | 1), "{output:?}");
    start.elapsed().as_secs_f64()
}
