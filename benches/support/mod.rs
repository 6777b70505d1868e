//! Measures a command from its start to its exit.
#![allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fmt, fs, thread};

const SAMPLING_INTERVAL: Duration = Duration::from_millis(2);

pub struct Cost {
    pub seconds: f64,
    /// The peak resident set, which only Linux reports.
    pub megabytes: Option<f64>,
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let memory = self.megabytes.map_or_else(|| "-".to_owned(), |it| format!("{it:.0} MB"));
        write!(f, "{:>6.2} s {memory:>8}", self.seconds)
    }
}

/// Returns the command that `BIVALENT` names, or else that of this build.
pub fn bivalent() -> Command {
    Command::new(env::var_os("BIVALENT").unwrap_or_else(|| env!("CARGO_BIN_EXE_bivalent").into()))
}

/// Runs a command that must succeed, and returns its cost and its output.
pub fn measure(command: &mut Command) -> (Cost, String) {
    let start = Instant::now();
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let child = child.expect("the command starts");
    let process = child.id();

    let waiting = thread::spawn(|| child.wait_with_output().expect("it is a child"));
    let mut megabytes = None;
    while !waiting.is_finished() {
        megabytes = peak_megabytes(process).or(megabytes);
        thread::sleep(SAMPLING_INTERVAL);
    }
    let seconds = start.elapsed().as_secs_f64();

    let output = waiting.join().expect("the command has ended");
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    (Cost { seconds, megabytes }, String::from_utf8_lossy(&output.stdout).into_owned())
}

fn peak_megabytes(process: u32) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.split_whitespace().next()?.parse::<f64>().ok()? * 1024.0 / 1e6)
}
