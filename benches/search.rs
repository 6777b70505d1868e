//! Measures the model checker. Without arguments it runs all parts, otherwise the named ones.
//!
//! | part | measurement |
//! |---|---|
//! | `bugs` | the time that the default search takes to find each injected bug |
//! | `paxos`, `raft` | an exhaustive search on one thread, two threads and two processes |
//! | `sequential` | the search of Paxos that the page uses, without and with merging |
//! | `declared` | programs with declarations: without and with merging, and on several workers |
//! | `defaults` | searches that choose their own reductions, on one thread and on two |
#![allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]

#[path = "../tests/support/variants/mod.rs"]
#[allow(dead_code)]
mod variants;

use bivalent::explore::{FaultCounts, ModelChecker, Reductions, SearchStatus};
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::python;
use bivalent::run::{Protocol, Scenario, TimeMachine};
use bivalent::session::link_of;
use bivalent::wire::SearchTarget;
use bivalent::words::Language;
use bivalent_portfolio::SearchPortfolio;
use serde_json::Value;
use std::fs;
use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;
use std::thread;
use std::time::{Duration, Instant};

/// The arguments of `bivalent explore` for the two workloads. `PAXOS` is [`scenario`].
const PAXOS: &str = "#v1/paxos?n=3&proposers=3&learn=off&at=0 --reduce none";
const RAFT: &str = "#v1/raft?n=3&at=0 --timeouts 2 --crashes 1 --duplicates 1 --reduce none";

/// Searches that choose their own order and reductions. Those with `--memory` reach that limit.
const DEFAULT_SEARCHES: [&str; 7] = [
    "#v1/paxos?n=3&proposers=2&at=0 --timeouts 1",
    "#v1/commit?n=4&at=0 --timeouts 2 --crashes 1",
    "#v1/paxos?n=3&proposers=2&at=0 --timeouts 2 --memory 400M",
    "#v1/raft?n=3&at=0 --timeouts 2",
    "#v1/multi-paxos?n=3&at=0 --timeouts 1",
    "#v1/mutex?n=3&at=0 --timeouts 0 --memory 400M",
    "#v1/register?n=3&at=0 --timeouts 0 --memory 400M",
];

/// The time between two readings of a process's peak memory.
const SAMPLING_INTERVAL: Duration = Duration::from_millis(5);

/// The time and memory that a search used.
struct Cost {
    configurations: usize,
    seconds: f64,
    /// Peak memory, if the system reports it.
    bytes: Option<f64>,
    /// The bytes that processes sent to each other.
    exchanged_bytes: f64,
}

impl Cost {
    fn of(search: impl FnOnce() -> usize) -> Self {
        // Resets the kernel's record of peak memory.
        let _ = fs::write("/proc/self/clear_refs", "5");
        let (before, start) = (memory("self", "VmRSS"), Instant::now());
        let configurations = search();
        let seconds = start.elapsed().as_secs_f64();
        let bytes = memory("self", "VmHWM").zip(before).map(|(peak, before)| peak - before);
        Self { configurations, seconds, bytes, exchanged_bytes: 0.0 }
    }

    fn rate(&self) -> f64 {
        self.configurations as f64 / self.seconds
    }

    fn bytes_per_configuration(&self) -> f64 {
        self.bytes.unwrap_or(f64::NAN) / self.configurations as f64
    }

    fn print(&self, name: &str) {
        let Self { configurations, seconds, .. } = self;
        let (rate, each) = (self.rate() / 1e6, self.bytes_per_configuration());
        println!("{name:<16} {configurations:>12} {seconds:>8.2} s {rate:>8.2} M/s {each:>8.1} B");
    }
}

/// Returns a memory field of a process's status in `/proc`, in bytes.
fn memory(process: &str, name: &str) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find(|line| line.starts_with(name))?;
    Some(line.split_whitespace().nth(1)?.parse::<f64>().ok()? * 1024.0)
}

fn scenario() -> Scenario {
    let mut scenario = Paxos.default_scenario();
    for (name, value) in [("n", "3"), ("proposers", "3"), ("learn", "off")] {
        scenario.set(name, value).expect("these can be set");
    }
    scenario
}

/// Searches on two cores until a counterexample is found, as the page and the command do. Returns
/// the number of configurations visited.
fn find_bug_on_two_cores(protocol: &str, bug: &str) -> usize {
    let search =
        Mutex::new(SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds());
    let search = || search.lock().expect("no worker fails");
    let work = || {
        let run = variants::open_with_bug(protocol, bug);
        loop {
            let Some((nth, round)) = search().assign_next_search() else { return };
            let searched = run.search(SearchTarget::Violation, round, Language::English);
            search().record_result(nth, searched.expect("there is something to judge"));
            if search().counterexample().is_some() {
                return;
            }
        }
    };
    thread::scope(|scope| {
        scope.spawn(work);
        scope.spawn(work);
    });
    search().visited_state_count() as usize
}

/// Prints the time to find each injected bug, and how many are found within one and five seconds.
fn find_all_bugs() {
    println!("Injected bugs, found from the initial state without hints, on one core and on two");
    let mut times = Vec::new();
    for (protocol, bug) in variants::searchable_bugs() {
        let mut samples = 0;
        let alone = Cost::of(|| {
            let run = variants::open_with_bug(protocol, bug);
            let portfolio = variants::run_portfolio(&run, variants::max_states(protocol, bug));
            samples = portfolio.random_search_count();
            portfolio.visited_state_count() as usize
        });
        let together = Cost::of(|| find_bug_on_two_cores(protocol, bug));
        let both = [alone.seconds, together.seconds];
        println!(
            "{protocol:<16}{bug:<30} {:>10} states {samples:>5} samples {:>8.2} s {:>8.2} s",
            alone.configurations, both[0], both[1]
        );
        times.push(both);
    }
    for (core, cores) in ["one core", "two cores"].into_iter().enumerate() {
        let within = |most: f64| times.iter().filter(|both| both[core] < most).count();
        let (one, five) = (within(1.0), within(5.0));
        println!("{cores}: {one} of {} within a second, {five} within five", times.len());
    }
    println!();
}

/// Measures `bivalent explore` from start to exit, in `processes` processes on the loopback
/// interface with `threads` threads each. The memory is that of the process that uses most.
fn explore(arguments: &str, processes: usize, threads: usize) -> Cost {
    let hosts = Path::new(env!("CARGO_TARGET_TMPDIR")).join("bench-hosts");
    if processes > 1 {
        let listen = |_| TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let ports: Vec<_> = (0..processes).map(listen).collect();
        let lines = ports.iter().map(|it| format!("{}\n", it.local_addr().expect("it is bound")));
        fs::write(&hosts, lines.collect::<String>()).expect("the file is written");
    }
    let spawn = |process: usize| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.arg("explore").args(arguments.split(' '));
        command.args(["--json", "--workers", &threads.to_string()]);
        if processes > 1 {
            command.args(["--process", &process.to_string(), "--hosts"]).arg(&hosts);
        }
        command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the command starts")
    };
    let start = Instant::now();
    let mut children: Vec<Child> = (0..processes).map(spawn).collect();
    let mut bytes = None;
    while children.iter_mut().any(|child| child.try_wait().is_ok_and(|code| code.is_none())) {
        let peaks = children.iter().filter_map(|child| memory(&child.id().to_string(), "VmHWM"));
        bytes = peaks.chain(bytes).reduce(f64::max);
        thread::sleep(SAMPLING_INTERVAL);
    }
    let seconds = start.elapsed().as_secs_f64();
    let output = children.swap_remove(0).wait_with_output().expect("it has ended");
    let result: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    let number = |key: &str| result[key].as_f64().expect("a number");
    let configurations = number("configurations") as usize;
    Cost { configurations, seconds, bytes, exchanged_bytes: number("exchanged_bytes") }
}

fn print_heading(title: &str) {
    println!("\n{title}");
    println!("{:<16} {:>12} {:>10} {:>12} {:>10}", "", "states", "time", "rate", "per state");
}

/// Prints a figure and, if it has a target, whether it is within that.
fn print_figure(name: &str, figure: f64, target: Option<Target>) {
    let word = |is_met| if is_met { "ok" } else { "NOT REACHED" };
    let target = target.map(|target| match target {
        Target::AtLeast(limit) => format!("  target at least {limit}: {}", word(figure >= limit)),
        Target::AtMost(limit) => format!("  target at most {limit}: {}", word(figure <= limit)),
    });
    println!("{name:<58} {figure:>8.2}{}", target.unwrap_or_default());
}

#[derive(Clone, Copy)]
enum Target {
    AtLeast(f64),
    AtMost(f64),
}

/// Compares one thread, two threads and, with the `cluster` feature, two processes.
fn compare_workers(title: &str, arguments: &str, has_targets: bool) {
    print_heading(title);
    let print = |name, figure, target| print_figure(name, figure, has_targets.then_some(target));
    let [one, two] = [1, 2].map(|threads| explore(arguments, 1, threads));
    let processes = cfg!(feature = "cluster").then(|| explore(arguments, 2, 1));
    one.print("one thread");
    two.print("two threads");
    processes.iter().for_each(|cost| cost.print("two processes"));
    assert!(processes.iter().chain([&two]).all(|it| it.configurations == one.configurations));
    print("two threads against one", one.seconds / two.seconds, Target::AtLeast(1.6));
    print("bytes per state with two threads", two.bytes_per_configuration(), Target::AtMost(48.0));
    if let Some(both) = processes {
        let memory = both.bytes_per_configuration() / one.bytes_per_configuration();
        print(
            "two processes: peak memory of each against one process",
            memory,
            Target::AtMost(0.7),
        );
        print_figure("two processes against one", one.seconds / both.seconds, None);
        let exchanged = both.exchanged_bytes / both.configurations as f64;
        print_figure("two processes: bytes exchanged per state", exchanged, None);
    }
}

/// Measures the sequential search of Paxos, which the page uses.
fn search_sequentially(reductions: Reductions) -> Cost {
    Cost::of(|| {
        let machine = TimeMachine::new(Paxos, &scenario()).expect("the scenario runs");
        let mut search = ModelChecker::<Paxos>::new(machine.state(), FaultCounts::default(), false)
            .expect("agreement can be judged");
        if reductions != Reductions::NONE {
            search.apply_reductions(reductions, usize::MAX);
        }
        let status = search.advance(usize::MAX >> 1);
        assert_eq!((status, search.reductions()), (SearchStatus::Exhausted, reductions));
        search.visited_count()
    })
}

fn compare_sequential_searches() {
    print_heading("Paxos in the sequential search");
    search_sequentially(Reductions::MERGING).print("merged");
    search_sequentially(Reductions::NONE).print("no reduction");
}

/// Returns the arguments that search an example program with five processes and one crash.
fn program_arguments(source: &str, options: &str) -> String {
    let lines: Vec<_> = source.lines().filter(|it| !it.starts_with("processes:")).collect();
    let source = lines.join("\n") + "\nprocesses: assume = 5\n";
    let link = link_of(python::scenario_of(&source).expect("it fits in a link"));
    format!("{link} --crashes 1 {options}")
}

fn compare_declared_searches() {
    print_heading("Reliable broadcast as a program, with liveness, on two threads");
    let broadcast = include_str!("../src/protocols/cases/reliable-broadcast/program.py");
    for (name, options) in [("no reduction", "--reduce none"), ("merged", "--reduce merging")] {
        explore(&program_arguments(broadcast, options), 1, 2).print(name);
    }
    // Processes divide only a search for safety violations.
    let flooding = include_str!("../src/protocols/cases/flooding/program.py");
    let arguments = program_arguments(flooding, "--reduce merging --property agreement");
    compare_workers("Flooding consensus as a program, with merging", &arguments, false);
}

fn compare_default_searches() {
    println!("\nSearches that choose their own reductions, on one thread and on two");
    for arguments in DEFAULT_SEARCHES {
        let [one, two] = [1, 2].map(|threads| explore(arguments, 1, threads));
        assert_eq!(one.configurations, two.configurations);
        print!("{arguments:<58} {:>10} states", one.configurations);
        for Cost { seconds, bytes, .. } in [&one, &two] {
            print!(" {seconds:>6.2} s {:>4.0} MB", bytes.unwrap_or(f64::NAN) / 1e6);
        }
        println!(" {:>5.2} times as fast", one.seconds / two.seconds);
    }
}

fn main() {
    let parts: [(&str, fn()); 6] = [
        ("bugs", find_all_bugs),
        ("paxos", || compare_workers(PAXOS, PAXOS, true)),
        ("sequential", compare_sequential_searches),
        ("raft", || compare_workers(RAFT, RAFT, false)),
        ("declared", compare_declared_searches),
        ("defaults", compare_default_searches),
    ];
    let names: Vec<String> = std::env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    for (name, part) in parts {
        if names.is_empty() || names.iter().any(|it| it == name) {
            part();
        }
    }
}
