//! Measures the speed of the simulator.
//!
//! Each target is a ratio to a bare event queue in the same run. The best of a few rounds counts,
//! because other load on the machine can only make a round slower.
//!
//! An event costs 9.8 bare events in Paxos, 31 with the event log, 12.4 with logical clocks, and 47
//! in PBFT.
//!
//! PBFT spends about 40% of its time allocating, copying and freeing, and 12% on SHA-256.

use bivalent::protocols::{AnyProcess, AnyProtocol};
use bivalent::run::{Protocol, Scenario, TimeMachine};
use bivalent::sim::{
    Engine, Event, KeyedRng, NullObserver, ObservedEffect, Observer, Process, RngStream, Time,
};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::fmt::Display;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
use std::time::Instant;

/// The targets, in events of a [bare queue](bare_queue). They leave a fifth for noise.
const MAX_EVENT_COST: f64 = 12.0;
const MAX_LOGGED_EVENT_COST: f64 = 42.0;
const MAX_PBFT_MESSAGE_COST: f64 = 45.0;

fn main() {
    println!("{:<58} {:>14}  {:>12}", "figure", "measured", "target");
    // Runs first, so that earlier allocations do not distort the memory measurement.
    many_processes();
    engine_without_log();
    pbft_messages();
    run_with_log();
    seek();
}

/// Prints a table row. `good` is `None` if there is no target.
fn line(figure: &str, measured: impl Display, target: impl Display, good: Option<bool>) {
    let word = match good {
        Some(true) => "  ok",
        Some(false) => "  NOT REACHED",
        None => "",
    };
    println!("{figure:<58} {measured:>14}  {target:>12}{word}");
}

/// Prints a rate in millions per second, and the cost of one item in events of a bare queue.
fn rate_line(figure: &str, rate: f64, max_cost: f64) {
    line(figure, format!("{rate:.2} M/s"), "", None);
    let cost = best_rate(bare_queue) / rate;
    let target = format!("<= {max_cost}");
    line("  cost, in events of a bare queue", format!("{cost:.1}"), target, Some(cost <= max_cost));
}

/// Runs the least that any simulator does: takes the earliest event from a queue, and schedules
/// another. Returns the number of events. It measures the machine, so it uses none of our code.
fn bare_queue() -> u64 {
    const EVENTS: u64 = 2_000_000;
    const PENDING: u64 = 16;
    const MAX_DELAY: u64 = 1000;
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    let mut queue: BinaryHeap<Reverse<u64>> = (0..PENDING).map(Reverse).collect();
    for event in 0..EVENTS {
        let Reverse(now) = queue.pop().expect("every event schedules another");
        queue.push(Reverse(now + hasher.hash_one(event) % MAX_DELAY));
    }
    std::hint::black_box(queue);
    EVENTS
}

/// Runs `work`, and returns the seconds it took and its result.
#[allow(
    clippy::disallowed_types,
    reason = "a measurement reads the machine's clock; a run never does"
)]
fn cpu_seconds<T>(work: impl FnOnce() -> T) -> (f64, T) {
    let start = Instant::now();
    let result = work();
    (start.elapsed().as_secs_f64(), result)
}

/// Returns the best rate of five rounds, in millions per second. `round` returns the number of
/// items it processed.
fn best_rate(mut round: impl FnMut() -> u64) -> f64 {
    let rate = |(seconds, count): (f64, u64)| count as f64 / seconds / 1e6;
    (0..5).map(|_| rate(cpu_seconds(&mut round))).fold(0.0, f64::max)
}

fn scenario(protocol: AnyProtocol, set: &[(&str, &str)]) -> Scenario {
    let mut scenario = protocol.default_scenario();
    for (name, value) in set {
        scenario.set(name, value).expect("the settings of a measurement are allowed");
    }
    scenario
}

/// Five messages that circulate forever in a ring of five processes.
fn ring() -> Scenario {
    scenario(AnyProtocol::LamportClocks, &[("pattern", "ring")])
}

/// Five duelling proposers, which retry sooner than a reply can arrive and never finish.
fn duel() -> Scenario {
    scenario(AnyProtocol::Paxos, &[("proposers", "5"), ("retry", "20"), ("spread", "0")])
}

fn engine(protocol: AnyProtocol, scenario: &Scenario) -> Engine<AnyProcess> {
    let n = scenario.processes;
    let processes = scenario.ids().map(|p| protocol.process(p, n, &scenario.settings));
    Engine::new(scenario.surroundings(), processes, &mut NullObserver)
}

fn run_engine(protocol: AnyProtocol, scenario: &Scenario, events: u64) -> f64 {
    best_rate(|| {
        let mut engine = engine(protocol, scenario);
        (0..events).take_while(|_| engine.step(&mut NullObserver)).count() as u64
    })
}

fn engine_without_log() {
    let events = 2_000_000;
    rate_line(
        "events, log off: logical clocks, ring of 5",
        run_engine(AnyProtocol::LamportClocks, &ring(), events),
        MAX_EVENT_COST,
    );
    rate_line(
        "events, log off: Paxos, 5 duelling proposers",
        run_engine(AnyProtocol::Paxos, &duel(), events),
        MAX_EVENT_COST,
    );
}

/// Counts delivered messages.
#[derive(Default)]
struct Deliveries(u64);

impl<P: Process> Observer<P> for Deliveries {
    fn event(&mut self, _: Time, event: &Event<P>) {
        self.0 += u64::from(matches!(event, Event::Deliver { .. }));
    }

    fn effect(&mut self, _: ObservedEffect<'_, P>) -> u32 {
        0
    }
}

/// Benchmarks PBFT with four replicas and two closed-loop clients. A replica persists its state
/// before it sends, and every request and checkpoint is hashed.
fn pbft_messages() {
    let scenario =
        scenario(AnyProtocol::Pbft, &[("n", "6"), ("clients", "2"), ("requests", "10000")]);
    let rate = best_rate(|| {
        let mut engine = engine(AnyProtocol::Pbft, &scenario);
        let mut deliveries = Deliveries::default();
        while deliveries.0 < 300_000 && engine.step(&mut deliveries) {}
        deliveries.0
    });
    rate_line("messages handled, log off: PBFT, 4 replicas", rate, MAX_PBFT_MESSAGE_COST);
}

fn run_machine(protocol: AnyProtocol, name: &str, scenario: &Scenario) {
    let mut bytes = 0;
    let rate = best_rate(|| {
        let mut machine = TimeMachine::new(protocol, scenario).expect("the scenario asks nothing");
        let reached = machine.seek(200_000);
        bytes = machine.log().bytes_per_event();
        reached.into()
    });
    rate_line(&format!("events, log on: {name}"), rate, MAX_LOGGED_EVENT_COST);
    line(&format!("bytes per logged event: {name}"), format!("{bytes} B"), "", None);
}

fn run_with_log() {
    run_machine(AnyProtocol::LamportClocks, "logical clocks, ring of 5", &ring());
    run_machine(AnyProtocol::Paxos, "Paxos, 5 duelling proposers", &duel());
}

fn seek() {
    let mut machine =
        TimeMachine::new(AnyProtocol::Paxos, &duel()).expect("the scenario asks nothing");
    machine.seek(100_000);
    let mut rng = KeyedRng::keyed(1, RngStream::Workload, 0, 0);
    let mut times: Vec<f64> = (0..301)
        .map(|_| {
            let step = rng.below(100_000);
            cpu_seconds(|| machine.seek(step)).0 * 1e3
        })
        .collect();
    times.sort_by(f64::total_cmp);
    let (median, worst) = (times[times.len() / 2], times[times.len() - 1]);
    line("seek in a run of 100,000 steps, median", format!("{median:.2} ms"), "", None);
    line("seek in a run of 100,000 steps, worst of 301", format!("{worst:.2} ms"), "", None);
}

/// Returns this program's resident memory in bytes, if the system reports it.
fn memory() -> Option<u64> {
    let pages = std::fs::read_to_string("/proc/self/statm").ok()?;
    let resident: u64 = pages.split(' ').nth(1)?.parse().ok()?;
    Some(resident * 4096)
}

fn many_processes() {
    let n = 100_000;
    let scenario = Scenario { processes: n, ..ring() };
    let before = memory();
    let mut engine = engine(AnyProtocol::LamportClocks, &scenario);
    let rate =
        best_rate(|| (0..500_000).take_while(|_| engine.step(&mut NullObserver)).count() as u64);
    line("events, log off: 100,000 processes in a ring", format!("{rate:.2} M/s"), "", None);
    if let (Some(before), Some(after)) = (before, memory()) {
        let each = after.saturating_sub(before) / u64::from(n);
        line("memory of each, its message under way included", format!("{each} B"), "", None);
    }
}
