//! Compares the exhaustive search of Paxos with stateright, and with Spin if that is installed.
//!
//! Every search is a process of its own, and the checkers take turns. `PROPOSERS=2` makes the model
//! small, for trying the benchmark itself.
//!
//! On one thread, the target is 2.5 times the speed of the compact model. Listing moves takes about
//! 30% of the search's time, the visited set 20%, and writing successors 15%.

mod actors;
mod compact;
mod paxos;
#[path = "../support/mod.rs"]
mod support;

use stateright::{Checker, Model};
use std::env;
use std::hash::Hash;
use std::path::Path;
use std::process::Command;
use support::{Cost, measure};

/// The speedup over the compact model on one thread.
const TARGET_SPEEDUP: f64 = 2.5;

const ROUNDS: usize = 3;

/// The folder in which Spin's verifier is built.
const SCRATCH: &str = env!("CARGO_TARGET_TMPDIR");

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tool {
    Bivalent,
    Compact,
    Actors,
    Spin,
}

impl Tool {
    fn description(self) -> &'static str {
        match self {
            Self::Bivalent => "Bivalent, breadth first",
            Self::Compact => "stateright, compact model, depth first",
            Self::Actors => "stateright, actors, depth first",
            Self::Spin => "Spin, whole states, depth first",
        }
    }

    /// Searches all states, and returns the cost and their number.
    fn search(self, threads: usize) -> (Cost, u64) {
        match self {
            Self::Bivalent => run_bivalent(threads),
            Self::Compact => run_stateright("compact", threads),
            Self::Actors => run_stateright("actors", threads),
            Self::Spin => run_spin(threads),
        }
    }
}

fn proposers() -> u8 {
    let proposers = env::var("PROPOSERS").map_or(Ok(paxos::PROCESSES), |it| it.parse());
    proposers.expect("PROPOSERS is 1, 2 or 3")
}

fn run_bivalent(threads: usize) -> (Cost, u64) {
    let link = format!("#v1/paxos?n=3&proposers={}&learn=off&at=0", proposers());
    let options = ["--reduce", "none", "--json", "--workers", &threads.to_string()];
    let (cost, output) = measure(support::bivalent().args(["explore", &link]).args(options));

    let result: serde_json::Value = serde_json::from_str(&output).expect("it prints JSON");
    (cost, result["configurations"].as_u64().expect("it counts the states"))
}

fn run_stateright(model: &str, threads: usize) -> (Cost, u64) {
    let mut this = Command::new(env::current_exe().expect("this program has a path"));
    let (cost, output) = measure(this.args(["--stateright", model, &threads.to_string()]));
    (cost, output.trim().parse().expect("it prints the number of states"))
}

/// Builds Spin's verifier and runs it. Only the run is timed.
fn run_spin(cores: usize) -> (Cost, u64) {
    let model = concat!(env!("CARGO_MANIFEST_DIR"), "/benches/peers/paxos.pml");
    let size = format!("-DPROPOSERS={}", proposers());
    measure(Command::new("spin").current_dir(SCRATCH).args([&size, "-a", model]));

    // Hash compaction (-DHC4) would save memory, but misses some states of this model.
    let mut compiler = Command::new("cc");
    compiler.args("-O2 -w -DSAFETY -DNOREDUCE -DNOFAIR -DNOBOUNDCHECK -o pan pan.c".split(' '));

    // A table of 2^25 slots never has to grow.
    let mut verifier = Command::new(Path::new(SCRATCH).join("pan"));
    verifier.args(["-n", "-w25"]);

    if cores > 1 {
        compiler.args([&format!("-DNCORE={cores}"), "-DMEMLIM=4000", "-DVMAX=96"]);
        // The runs are short, so handing states over at depth 8 is faster than at the default 20.
        verifier.arg("-z8");
    }

    measure(compiler.current_dir(SCRATCH));
    let (cost, output) = measure(verifier.current_dir(SCRATCH));
    assert!(output.contains("errors: 0"), "{output}");

    let stored = output.lines().find_map(|line| line.trim().strip_suffix(" states, stored"));
    let stored: u64 = stored.and_then(|it| it.parse().ok()).expect("it counts the states");
    // Spin also counts the state before the model's initialization.
    (cost, stored - 1)
}

/// Searches a model with stateright, and prints the number of its states.
fn print_state_count<M>(model: M, threads: &str)
where
    M: Model + Send + Sync + 'static,
    M::State: Hash + Send + Sync + Clone + PartialEq,
    M::Action: Clone + PartialEq,
{
    // Breadth first, stateright is slower and needs ten times the memory.
    let threads = threads.parse().expect("a number of threads");
    let checker = model.checker().threads(threads).spawn_dfs().join();
    assert!(checker.discovery(paxos::PROPERTY).is_none(), "the model is unsafe");
    println!("{}", checker.unique_state_count());
}

/// Prints every search, and the median of each peer's ratios to Bivalent within a round.
fn compare(peers: &[Tool], threads: usize) {
    println!("\nPaxos without reductions; threads: {threads}");
    let search = |tool: Tool| {
        let (cost, states) = tool.search(threads);
        println!("{:<40} {states:>10} states {cost}", tool.description());
        (cost.seconds, states)
    };

    let mut ratios = vec![Vec::new(); peers.len()];
    for _ in 0..ROUNDS {
        let (our_seconds, our_states) = search(Tool::Bivalent);
        for (peer, ratios) in peers.iter().zip(&mut ratios) {
            let (seconds, states) = search(*peer);
            assert_eq!(states, our_states, "all checkers visit the same states");
            ratios.push(seconds / our_seconds);
        }
    }

    for (peer, mut ratios) in peers.iter().zip(ratios) {
        ratios.sort_by(f64::total_cmp);
        let median = ratios[ROUNDS / 2];
        println!("{:<40} takes {median:.2} times as long", peer.description());
        if *peer == Tool::Compact && threads == 1 {
            let verdict = if median >= TARGET_SPEEDUP { "ok" } else { "NOT REACHED" };
            println!("  target at least {TARGET_SPEEDUP}: {verdict}");
        }
    }
}

fn compare_all() {
    let mut peers = vec![Tool::Compact, Tool::Actors];
    if Command::new("spin").arg("-V").output().is_ok() {
        peers.push(Tool::Spin);
    } else {
        println!("Skipping Spin, which is not installed.");
    }

    compare(&peers, 1);
    compare(&peers, 2);
}

fn main() {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["--stateright", "compact", threads] => {
            print_state_count(compact::Paxos { proposers: proposers() }, threads);
        }
        ["--stateright", "actors", threads] => {
            print_state_count(actors::model(proposers()), threads);
        }
        _ => compare_all(),
    }
}
