//! `overlay pastry`: measures Pastry.

use super::super::{CommandResult, OutputFormat, VIOLATED};
use super::{BYTES_PER_NODE, Measurements, run_with_progress, seconds};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_overlay::dht::{Lookup, Workload};
use bivalent_overlay::pastry::{
    Aim, Heuristic, Job, JoinMode, Joins, Keys, Lookups, Outcome as Found, Pastry, Settings,
    Upkeep, Variant,
};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};
use clap::ValueEnum;

#[derive(clap::Args)]
pub struct Arguments {
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    nodes: u32,
    /// Bits per digit of a node id
    #[arg(long, value_name = "BITS", default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..=8))]
    b: u32,
    /// Size of the leaf set, both sides together
    #[arg(long, value_name = "N", default_value_t = 16, value_parser = clap::value_parser!(u32).range(2..=128))]
    leaves: u32,
    /// Size of the neighbourhood set (nearest nodes by network proximity)
    #[arg(long, value_name = "N", default_value_t = 32, value_parser = clap::value_parser!(u32).range(0..=128))]
    neighbours: u32,
    /// Construction of the routing tables: ideal, or by the join protocol
    #[arg(long, value_enum, default_value_t = JoinMethod::Ideal)]
    join: JoinMethod,
    /// Number of concurrent joins
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    at_once: u32,
    /// Number of lookups
    #[arg(long, value_name = "N", default_value_t = 200_000)]
    lookups: u64,
    /// Looks up uniformly random keys, not only node ids
    #[arg(long)]
    any_key: bool,
    /// Ends a lookup at the first of the K replicas closest to the key, using the heuristic for the
    /// nearest replica
    #[arg(long, value_name = "K", value_parser = clap::value_parser!(u32).range(1..=64))]
    copies: Option<u32>,
    /// Nodes per thousand that fail silently before the lookups
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..1000))]
    fail: u16,
    /// Number of adjacent nodes on the ring that fail silently before the lookups
    #[arg(long, value_name = "N", default_value_t = 0)]
    fail_arc: u32,
    /// Disables the repair of routing state
    #[arg(long)]
    no_repair: bool,
    /// Nodes per thousand that drop messages instead of forwarding them
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..1000))]
    malicious: u16,
    /// Hops per thousand that go to the best next node; the rest go to a random valid one
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u16).range(0..=1000))]
    best: u16,
    /// Maximum attempts for a lookup that is dropped
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
    attempts: u32,
    /// The routing algorithm: `sound` (Table 1 of the paper), or a variant with an injected bug
    #[arg(long, value_name = "NAME", default_value = "sound", value_parser = parse_variant)]
    variant: Variant,
    /// Enables churn, with this mean session length
    #[arg(long, value_name = "SECONDS", value_parser = seconds)]
    session: Option<Time>,
    /// Duration of the churn, in virtual time
    #[arg(long, value_name = "SECONDS", default_value = "3600", value_parser = seconds)]
    time: Time,
    /// Interval at which a node probes its leaf set and neighbourhood set
    #[arg(long, value_name = "SECONDS", default_value = "30", value_parser = seconds)]
    keep_alive: Time,
    /// Random seed
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    format: OutputFormat,
}

/// The method that builds the routing tables.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum JoinMethod {
    /// Ideal tables, as in a network that has fully converged
    Ideal,
    /// Join protocol: takes one routing table row from each node on the route
    Sl,
    /// Join protocol: takes the whole state of each node on the route
    Wt,
    /// Like wt, and also fetches the tables of the nodes found; the paper's method
    Wtf,
}

fn parse_variant(name: &str) -> Result<Variant, String> {
    let name = if name == "none" { "sound" } else { name };
    let known = Variant::ALL.iter().find(|(known, _)| *known == name);
    known.map(|(_, variant)| *variant).ok_or_else(|| {
        let names: Vec<&str> = Variant::ALL.iter().map(|(name, _)| *name).collect();
        format!("expected one of {}", names.join(", "))
    })
}

/// Simulates Pastry and reports its measurements.
pub fn measure_pastry(arguments: &Arguments, language: Language) -> CommandResult {
    let mut pastry = Pastry::all_down(settings(arguments), arguments.nodes);
    let mut measurements = Measurements::default();
    let mut seconds = vec![build_tables(&mut pastry, arguments)];
    measurements.add("nodes", phrase!("nodes", "节点"), pastry.members().len());
    add_costs(&mut measurements, &pastry);
    let found = match arguments.session {
        Some(session) => {
            run_with_churn(&mut pastry, arguments, session, &mut measurements, &mut seconds)
        }
        None => look_up(&mut pastry, arguments, &mut measurements, &mut seconds),
    };
    add_lookup_statistics(&mut measurements, &pastry, &found);
    let all: f64 = seconds.iter().sum();
    // Events are messages, timeouts and lookup hops.
    let rate = (pastry.network.events() + found.counts.hops) as f64 / all.max(0.001);
    let times = seconds.iter().map(|it| format!("{it:.1}")).collect::<Vec<_>>().join(" + ");
    let notices = vec![say!(
        language,
        "in {times} s (tables, then the rest); {rate:.0} events per second",
        "用时 {times} 秒（建表与其后）；每秒 {rate:.0} 个事件"
    )];
    let mut report = measurements.report(&arguments.format, language, notices)?;
    if !found.misrouted.is_empty() {
        report.code = VIOLATED;
    }
    Ok(report)
}

fn settings(arguments: &Arguments) -> Settings {
    let replica = |k| Aim::Replica { k, heuristic: Heuristic::Estimation };
    Settings {
        bits: arguments.b,
        leaves: arguments.leaves,
        neighbours: arguments.neighbours,
        join: match arguments.join {
            JoinMethod::Sl => JoinMode::SingleLevel,
            JoinMethod::Wt => JoinMode::WholeTables,
            JoinMethod::Ideal | JoinMethod::Wtf => JoinMode::WholeTablesAndFetch,
        },
        aim: arguments.copies.map_or(Aim::Closest, replica),
        best: arguments.best,
        repair: !arguments.no_repair,
        keep_alive: arguments.keep_alive,
        variant: arguments.variant,
        seed: arguments.seed,
        ..Settings::default()
    }
}

/// Runs a job to completion with a progress bar. Returns the elapsed seconds.
fn run_job(what: &str, job: &mut impl Job, pastry: &mut Pastry, slice: u64) -> f64 {
    run_with_progress(what, |budget| job.advance(pastry, budget.div_ceil(slice)))
}

/// Builds the routing tables of all nodes, directly from global knowledge or with the join
/// protocol. Returns the elapsed seconds.
fn build_tables(pastry: &mut Pastry, arguments: &Arguments) -> f64 {
    if arguments.join != JoinMethod::Ideal {
        let mut joins = Joins::all(pastry, arguments.at_once);
        return run_job("joins", &mut joins, pastry, 400);
    }
    pastry.start(|_| true);
    run_with_progress("tables", |budget| pastry.build(budget))
}

fn add_costs(measurements: &mut Measurements, pastry: &Pastry) {
    let nodes = u64::from(pastry.members().len()).max(1);
    measurements.add("bytes_per_node", BYTES_PER_NODE, pastry.bytes() / nodes);
    if pastry.join_requests() > 0 {
        let label = phrase!("requests per join", "每次加入的请求数");
        measurements.add("requests_per_join", label, pastry.join_requests() / nodes);
    }
}

/// Injects any requested failures, then runs the lookups in sequence.
fn look_up(
    pastry: &mut Pastry,
    arguments: &Arguments,
    measurements: &mut Measurements,
    seconds: &mut Vec<f64>,
) -> Found {
    let failed = inject_faults(pastry, arguments);
    pastry.network.reset_traffic();
    if failed > 0 && !arguments.no_repair {
        seconds.push(run_job("repairs", &mut Upkeep::default(), pastry, 100));
    }
    let keys = if arguments.any_key { Keys::Uniform } else { Keys::Nodes };
    let mut lookups = Lookups::new(keys, arguments.lookups).attempts(arguments.attempts);
    seconds.push(run_job("lookups", &mut lookups, pastry, 1));
    if failed > 0 {
        measurements.add("failed_nodes", phrase!("nodes that failed", "静默失效的节点"), failed);
        let each = pastry.repairs().all() * 1000 / u64::from(failed);
        let label = phrase!("repair requests per failed node", "每个失效节点的修复请求数");
        measurements.add_thousandths("requests_per_failure", label, each);
    }
    pastry.take_stats()
}

/// RNG keys for choosing the failed and the malicious nodes.
const FAILURE_KEY: u64 = 71;
const MALICIOUS_KEY: u64 = 72;

/// Fails some nodes and makes some malicious. Returns the number that failed.
fn inject_faults(pastry: &mut Pastry, arguments: &Arguments) -> u32 {
    let before = pastry.members().len();
    let drawn = |what, chance| {
        let mut rng = KeyedRng::keyed(arguments.seed, RngStream::Workload, 0, what);
        let drawn = (0..pastry.population().len()).filter(|_| rng.chance(chance));
        drawn.collect::<Vec<_>>()
    };
    let fails = drawn(FAILURE_KEY, arguments.fail);
    let drops = drawn(MALICIOUS_KEY, arguments.malicious);
    // At least one node must survive to start lookups.
    let most = before.saturating_sub(1) as usize;
    fails.into_iter().take(most).for_each(|node| pastry.network.crash(node));
    drops.into_iter().for_each(|node| pastry.set_dropper(node, true));
    let left = pastry.members().len().saturating_sub(1);
    pastry.crash_arc(0, arguments.fail_arc.min(left));
    before - pastry.members().len()
}

/// Runs lookups under churn.
fn run_with_churn(
    pastry: &mut Pastry,
    arguments: &Arguments,
    session: Time,
    measurements: &mut Measurements,
    seconds: &mut Vec<f64>,
) -> Found {
    pastry.network.reset_traffic();
    let interval = Time((arguments.time.0 / arguments.lookups.max(1)).max(1));
    pastry.set_workload(Workload::churn(session).with_lookups(interval));
    let until = pastry.network.now() + arguments.time;
    seconds.push(run_with_progress("churn", |budget| pastry.run_until(until, budget.div_ceil(10))));
    let (came, went) = (pastry.stats().joins, pastry.stats().changes - pastry.stats().joins);
    measurements.add("came", phrase!("nodes that joined", "加入的节点"), came);
    measurements.add("went", phrase!("nodes that left", "离开的节点"), went);
    let label = phrase!("nodes at the end", "结束时的节点");
    measurements.add("at_the_end", label, pastry.members().len());
    let bytes = pastry.network.bytes_sent();
    let up = u128::from(pastry.network.up().len()).max(1);
    let spent = (up * u128::from(arguments.time.0)).max(1);
    let label =
        phrase!("joins and maintenance, B/s per node", "加入与维护开销（每节点每秒字节数）");
    let rate = (u128::from(bytes) * 1_000_000_000 / spent) as u64;
    measurements.add_thousandths("upkeep_bytes", label, rate);
    pastry.take_stats()
}

fn add_lookup_statistics(measurements: &mut Measurements, pastry: &Pastry, found: &Found) {
    measurements.add("lookups", phrase!("lookups", "查找"), found.lookups.total());
    let label = phrase!("average hops", "平均跳数");
    measurements.add_thousandths("mean_hops", label, found.lookups.hops.mean());
    measurements.add("max_hops", phrase!("maximum hops", "最大跳数"), found.lookups.hops.max());
    let label = phrase!("lookups by hops from 0", "按跳数（从 0 起）的查找数");
    measurements.add("hops", label, found.lookups.hops.counts().to_vec());
    let label = phrase!("stretch (route distance / direct distance)", "路由距离与直线距离之比");
    measurements.add_thousandths("stretch", label, found.lookups.stretch());
    for (key, name, count) in [
        ("rare", phrase!("hops routed by the rare case", "罕见情形的跳数"), found.counts.rare),
        ("timeouts", phrase!("timeouts", "超时"), found.timeouts),
        (
            "right",
            phrase!("delivered at the closest node", "到达最近节点"),
            found.lookups.hops.total(),
        ),
        ("wrong", phrase!("delivered elsewhere", "到达其他节点"), found.wrong),
        ("dropped", phrase!("dropped by malicious nodes", "被恶意节点丢弃"), found.dropped),
        (
            "lost",
            phrase!("routing loops", "路由环路"),
            found.lookups.failed - found.wrong - found.dropped,
        ),
    ] {
        measurements.add(key, name, count);
    }
    if let Some(&Lookup { source, key, at, owner: Some(closer), .. }) = found.misrouted.front() {
        let id = |node| pastry.population().id(node);
        let label = phrase!("first misrouted lookup", "第一次路由错误的查找");
        let witness = format!("{source}: {key} -> {at} ({}), {closer} ({})", id(at), id(closer));
        measurements.add("witness", label, witness);
    }
    let label = phrase!("messages and timeouts", "消息与超时事件");
    measurements.add("events", label, pastry.network.events());
}
