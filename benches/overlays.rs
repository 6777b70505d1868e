//! Measures the time and peak memory of `bivalent overlay` with 100,000 nodes.
//!
//! Only the memory has a target, because the time depends on the machine. Set
//! `BIVALENT` to measure another build of the command. Memory is measured only on Linux.
#![allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

struct Experiment {
    arguments: &'static str,
    max_megabytes: f64,
}

const EXPERIMENTS: [Experiment; 4] = [
    Experiment { arguments: "pastry --lookups 200000", max_megabytes: 130.0 },
    Experiment { arguments: "one-hop --time 300", max_megabytes: 66.0 },
    Experiment { arguments: "chord --lookups 200000", max_megabytes: 32.0 },
    Experiment { arguments: "kademlia --lookups 20000", max_megabytes: 224.0 },
];

const ROUNDS: usize = 3;
const SAMPLING_INTERVAL: Duration = Duration::from_millis(2);

fn peak_megabytes(process: u32) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.split_whitespace().next()?.parse::<f64>().ok()? * 1024.0 / 1e6)
}

/// Runs an experiment once, and returns its seconds and peak megabytes.
fn measure(arguments: &str) -> (f64, Option<f64>) {
    let program = env::var_os("BIVALENT").unwrap_or_else(|| env!("CARGO_BIN_EXE_bivalent").into());
    let mut command = Command::new(program);
    command.arg("overlay").args(arguments.split(' ')).args(["--nodes", "100000"]);
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let start = Instant::now();
    let mut child = command.spawn().expect("the command starts");
    let mut megabytes = None;
    while child.try_wait().expect("it is a child").is_none() {
        megabytes = peak_megabytes(child.id()).or(megabytes);
        thread::sleep(SAMPLING_INTERVAL);
    }
    assert!(child.wait().is_ok_and(|status| status.success()), "overlay {arguments} failed");
    (start.elapsed().as_secs_f64(), megabytes)
}

fn main() {
    println!("\n{:<28} {:>8} {:>8} {:>16}", "100,000 nodes", "time", "memory", "limit");
    for Experiment { arguments, max_megabytes } in EXPERIMENTS {
        let rounds = (0..ROUNDS).map(|_| measure(arguments));
        let (seconds, megabytes) = rounds.min_by(|a, b| a.0.total_cmp(&b.0)).expect("a round");
        let is_met = megabytes.is_none_or(|it| it <= max_megabytes);
        let memory = megabytes.map_or_else(|| "-".to_owned(), |it| format!("{it:.0} MB"));
        let limit = format!("{max_megabytes:.0} MB");
        let verdict = if is_met { "ok" } else { "NOT REACHED" };
        println!("{arguments:<28} {seconds:>6.2} s {memory:>8} {limit:>16}  {verdict}");
    }
}
