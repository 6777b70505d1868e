//! `overlay one-hop`: measures One-Hop.

use super::super::{CommandResult, OutputFormat};
use super::{Measurements, format_fixed_point, run_with_progress, seconds};
use bivalent_engine::sim::Time;
use bivalent_overlay::one_hop::{Kind, OneHop, Role, Settings, formula};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

#[derive(clap::Args)]
pub struct Arguments {
    /// Mean number of live nodes
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    nodes: u32,
    /// Duration in virtual time, after the warm-up
    #[arg(long, value_name = "SECONDS", default_value = "600", value_parser = seconds)]
    time: Time,
    /// Number of slices [default: enough for units of about 20 nodes]
    #[arg(long, value_name = "K", value_parser = clap::value_parser!(u32).range(1..=100_000))]
    slices: Option<u32>,
    /// Number of units per slice, which is odd [default: grows with the number of nodes]
    #[arg(long, value_name = "U", value_parser = clap::value_parser!(u32).range(1..=1_000))]
    units: Option<u32>,
    /// Interval at which a slice leader sends events to each other slice leader
    #[arg(long, value_name = "SECONDS", default_value = "23", value_parser = seconds)]
    t_big: Time,
    /// Time for which a slice leader batches events for its unit leaders
    #[arg(long, value_name = "SECONDS", default_value = "5", value_parser = seconds)]
    t_wait: Time,
    /// Keep-alive interval
    #[arg(long, value_name = "SECONDS", default_value = "1", value_parser = seconds)]
    t_small: Time,
    /// Mean session length of a node
    #[arg(long, value_name = "SECONDS", default_value = "10440", value_parser = seconds)]
    session: Time,
    /// Lookups per second, over all nodes [default: one per 100 nodes, at most 1000]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(0..=100_000))]
    lookups: Option<u32>,
    /// Disables catch-up: events lost in a leader's failure are not requested again
    #[arg(long)]
    no_catch_up: bool,
    /// Uses the two-hop scheme, with N representatives per slice
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000))]
    two_hops: Option<u32>,
    /// Prints how membership event N spread from node to node (logs every message, so use a small
    /// system)
    #[arg(long, value_name = "N")]
    event: Option<u32>,
    /// Random seed
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    format: OutputFormat,
}

impl Arguments {
    fn settings(&self) -> Settings {
        let usual = Settings::for_nodes(self.nodes);
        Settings {
            slices: self.slices.unwrap_or(usual.slices),
            units: self.units.unwrap_or(usual.units),
            t_big: self.t_big,
            t_wait: self.t_wait,
            t_small: self.t_small,
            session: self.session,
            lookups: self.lookups.unwrap_or(usual.lookups),
            catch_up: !self.no_catch_up,
            representatives: self.two_hops,
            log: self.event.is_some(),
            seed: self.seed,
            ..usual
        }
    }
}

/// Simulates One-Hop and reports its measurements.
pub fn measure_one_hop(arguments: &Arguments, language: Language) -> CommandResult {
    let mut system = OneHop::new(arguments.settings());
    let settings = system.settings().clone();
    // Warm up for four `t_big` plus the longest dissemination path, so that the first events have
    // reached every node.
    let warm = Time(4 * settings.t_big.0 + 2 * settings.t_wait.0 + 60 * settings.t_small.0);
    let until = warm + arguments.time;
    let mut took = run_with_progress("one-hop", |budget| system.run_until(warm, budget));
    system.reset_statistics();
    let before = system.history().len();
    took += run_with_progress("one-hop", |budget| system.run_until(until, budget));
    let measurements = measure(&system, arguments.time, system.history().len() - before);
    let done = system.done();
    let heard = system.spread().heard;
    // Count each delivery of an event to a node, although a whole unit is notified in one
    // simulation task.
    let rate = (done + heard) as f64 / took.max(0.001);
    let notices = vec![say!(
        language,
        "{done} tasks done, events received {heard} times, in {took:.1} s; {rate:.0} events per second",
        "共处理 {done} 项，节点获知事件 {heard} 次，用时 {took:.1} 秒；每秒 {rate:.0} 个事件"
    )];
    let mut outcome = measurements.report(&arguments.format, language, notices)?;
    if let Some(event) = arguments.event.filter(|_| !arguments.format.json) {
        outcome.text += &format_event_path(&system, event, language);
    }
    Ok(outcome)
}

fn measure(system: &OneHop, span: Time, events: u32) -> Measurements {
    let settings = system.settings();
    let rate = u64::from(events) * 1_000_000_000 / span.0;
    let spread = system.spread();
    let lookups = system.lookups();
    let mut measurements = Measurements::default();
    measurements.add("nodes", phrase!("nodes up", "在线节点"), system.live());
    measurements.add("slices", phrase!("slices", "切片"), settings.slices);
    measurements.add("units", phrase!("units per slice", "每切片单元数"), settings.units);
    let label = phrase!("events per second", "每秒事件数");
    measurements.add_thousandths("events_per_second", label, rate);
    let label = phrase!("mean dissemination time, s", "平均传播时间（秒）");
    measurements.add_thousandths("seconds_to_hear", label, spread.mean_delay().0 / 1000);
    measurements.add("lookups", phrase!("lookups", "查找"), lookups.asked);
    let label = phrase!("first attempt failed, %", "首次失败（%）");
    let percent = format_fixed_point(lookups.failed_in_a_million(), 4);
    measurements.add("percent_first_try_failed", label, percent);

    let label = phrase!("r t / N, % (this project's formula)", "r t / N（%，本项目公式）");
    let percent = format_fixed_point(system.predicted_failures(rate), 4);
    measurements.add("percent_by_formula", label, percent);
    let label = phrase!("lookups of 0, 1, 2, ... hops", "0、1、2……跳的查找数");
    measurements.add("hops", label, lookups.hops.to_vec());
    measurements.add("abandoned", phrase!("lookups abandoned", "放弃的查找"), lookups.abandoned);
    let label = phrase!("events received twice", "重复获知的事件");
    measurements.add("heard_twice", label, spread.twice);
    measurements.add("lost", phrase!("events lost", "途中丢失的事件"), spread.lost);
    let label = phrase!("slice leaders that failed", "失效的切片领导者");
    measurements.add("leaders_lost", label, spread.leaders_lost);
    for role in Role::ALL {
        bandwidth(&mut measurements, system, role, rate);
    }
    let across = system.traffic().messages[Kind::ToSlice as usize];
    let label = phrase!("messages between slice leaders", "切片领导者间消息");
    measurements.add("messages_across", label, across);
    measurements.add_memory(system.table_bytes(), system.live());
    let label = phrase!("entries without table sharing", "若各节点自存的表项数");
    measurements.add("table_entries", label, system.table_entries());
    measurements
}

fn bandwidth(measurements: &mut Measurements, system: &OneHop, role: Role, rate: u64) {
    let ([sent, predicted, received], sends) = match role {
        Role::Ordinary => (
            ["ordinary_sent", "ordinary_formula", "ordinary_received"],
            phrase!("ordinary node sends, B/s", "普通节点发送（字节/秒）"),
        ),
        Role::UnitLeader => (
            ["unit_leader_sent", "unit_leader_formula", "unit_leader_received"],
            phrase!("unit leader sends, B/s", "单元领导者发送（字节/秒）"),
        ),
        Role::SliceLeader => (
            ["slice_leader_sent", "slice_leader_formula", "slice_leader_received"],
            phrase!("slice leader sends, B/s", "切片领导者发送（字节/秒）"),
        ),
    };
    let by_formula = phrase!("  by this project's formula", "  按本项目公式");
    let receives = phrase!("  receives", "  接收");

    let (settings, traffic) = (system.settings(), system.traffic());
    measurements.add_thousandths(sent, sends, traffic.rate(role, true, settings));
    measurements.add_thousandths(predicted, by_formula, formula(role, settings, rate));
    measurements.add_thousandths(received, receives, traffic.rate(role, false, settings));
}

/// Formats how a join or failure notification spread through the network, one line per message.
fn format_event_path(system: &OneHop, event: u32, language: Language) -> String {
    if event >= system.history().len() {
        let count = system.history().len();
        return say!(language, "\nEvents so far: {count}.\n", "\n至今的事件数：{count}。\n");
    }
    let said = system.history().event(event);
    let node = said.node;
    let at = said.at;
    let mut text = match said.alive {
        true => {
            say!(language, "\n{at} ms: node #{node} joins\n", "\n{at} 毫秒：节点 #{node} 加入\n")
        }
        false => {
            say!(language, "\n{at} ms: node #{node} fails\n", "\n{at} 毫秒：节点 #{node} 失效\n")
        }
    };
    let mut rows = Vec::new();
    for step in system.path(event) {
        let link = format!("{} -> {}", step.from, step.to);
        rows.push(vec![step.arrived.to_string(), step.kind.name().to_owned(), link]);
    }
    text += &super::text::align_columns(2, &rows);
    text
}
