//! Reproduces results of the Raft paper: the elections of figure 7, message counts, and the time
//! without a leader (figure 16).

use super::cells::{compared_integers, from_integer, published_cell};
use super::{ExperimentSize, Heading, PaperFigure, ProgressMeter, ResultRow, ResultTable, XAxis};
use bivalent_engine::run::{Protocol, Scenario};
use bivalent_engine::sim::{
    Engine, EngineSettings, Event, KeyedRng, Network, ObservedEffect, Observer, ProcessId,
    RngStream, Time,
};
use bivalent_protocols::raft::messages::{AppendResult, Message, ServerOutput};
use bivalent_protocols::{AnyMessage, AnyOutput, AnyProcess, AnyProtocol};
use bivalent_wire::phrase;

const SOURCE: &str = "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, extended version, 2014";

pub(super) const FIGURES: &[PaperFigure] = &[
    PaperFigure {
        name: "raft-figure-7",
        title: phrase!("Raft: votes and rejections in figure 7", "Raft：图 7 中的得票与拒绝次数"),
        source: SOURCE,
        setup: phrase!(
            "The figure's seven logs; each server starts one election, then the leader of term 8 replicates its log to the others. The paper shows the logs; these numbers follow from them",
            "图中的七份日志；每个服务器各发起一次选举，然后任期 8 的领导者把自己的日志复制给其他服务器。论文只画出日志，这些数字由此得出"
        ),
        x_axis: XAxis::Categorical(phrase!("server", "服务器"), SERVERS),
        experiment: |_, _, _| figure_7(),
    },
    PaperFigure {
        name: "raft-messages",
        title: phrase!("Raft: messages without failures", "Raft：无故障时的消息数"),
        source: SOURCE,
        setup: phrase!(
            "An election with its first heartbeats, and one command; by the rules of figure 2 that is 4(n-1) and 2(n-1)",
            "一次选举连同首轮心跳，以及一条命令；按图 2 的规则应为 4(n-1) 和 2(n-1)"
        ),
        x_axis: XAxis::Linear(phrase!("servers", "服务器数")),
        experiment: |_, _, _| ResultTable::new(MESSAGES, [3, 5, 7, 9].map(message_counts).into()),
    },
    PaperFigure {
        name: "raft-figure-16",
        title: phrase!("Raft: time without a leader", "Raft：没有领导者的时间"),
        source: SOURCE,
        setup: phrase!(
            "Five servers; two of the four survivors have logs too short to win; the leader crashes at a random time between heartbeats; 1,000 trials; messages take 1.5 to 4.5 ms, the interpretation that reproduces the figure",
            "五个服务器，剩下的四个中有两个日志太短；领导者在两次心跳之间的随机时刻崩溃；1000 次试验；消息需 1.5 到 4.5 毫秒——按这种读法可重现原图"
        ),
        x_axis: XAxis::Categorical(phrase!("timeouts in ms", "超时（毫秒）"), TIMEOUTS),
        experiment: figure_16,
    },
];

const SERVERS: &[Heading] = &[
    Heading::new(phrase!("leader", "领导者")),
    Heading::new(phrase!("a", "a")),
    Heading::new(phrase!("b", "b")),
    Heading::new(phrase!("c", "c")),
    Heading::new(phrase!("d", "d")),
    Heading::new(phrase!("e", "e")),
    Heading::new(phrase!("f", "f")),
];
const ELECTED: &[Heading] = &[
    Heading::new(phrase!("votes, of 7", "得票（共 7 票）")),
    Heading::new(phrase!("rejections", "拒绝次数")).with_json_name("refusals"),
];
const MESSAGES: &[Heading] =
    &[Heading::new(phrase!("election", "选举")), Heading::new(phrase!("command", "命令"))];
const LEADERLESS: &[Heading] = &[
    Heading::new(phrase!("median, ms", "中位数（毫秒）")),
    Heading::new(phrase!("90th percentile, ms", "第 90 百分位（毫秒）")),
];

/// The message counts, votes, rejections and leader observed during a Raft run.
#[derive(Default)]
struct Observations {
    sent: u64,
    votes: u64,
    /// The servers that rejected entries, once per rejection.
    refused: Vec<ProcessId>,
    leader: Option<ProcessId>,
}

impl Observer<AnyProcess> for Observations {
    fn event(&mut self, _: Time, _: &Event<AnyProcess>) {}

    fn effect(&mut self, what: ObservedEffect<'_, AnyProcess>) -> u32 {
        match what {
            ObservedEffect::Sent { id, message: AnyMessage::Raft(message), .. } => {
                self.sent += 1;
                match &**message {
                    Message::RequestVoteReply { granted: true, .. } => self.votes += 1,
                    Message::AppendEntriesReply {
                        result: AppendResult::Conflict { .. }, ..
                    } => {
                        self.refused.push(id.from);
                    }
                    _ => {}
                }
            }
            ObservedEffect::Output(p, AnyOutput::Raft(ServerOutput::BecameLeader(_))) => {
                self.leader = Some(p)
            }
            _ => {}
        }
        0
    }
}

/// A simulated Raft cluster without client commands, and the counts observed while it runs.
struct ObservedCluster {
    engine: Engine<AnyProcess>,
    observations: Observations,
}

const RAFT: AnyProtocol = AnyProtocol::Raft;

impl ObservedCluster {
    fn begin(set: &[(&str, &str)], network: Network) -> Self {
        let set = [&[("no-op", "off"), ("commands", "0")], set].concat();
        let scenario: Scenario = RAFT.scripted_scenario(&set, "", 0);
        let n = scenario.processes;
        let processes = scenario.ids().map(|p| RAFT.process(p, n, &scenario.settings));
        let mut observations = Observations::default();
        let settings = EngineSettings { network, ..scenario.surroundings() };
        Self { engine: Engine::new(settings, processes, &mut observations), observations }
    }

    /// Applies actions, such as crashes and timeouts, written in the syntax of scenario URLs.
    fn intervene(&mut self, interventions: &str) {
        for one in RAFT.scripted_scenario(&[], interventions, 0).interventions {
            if let Ok(action) = one.action.try_map_input(|text| RAFT.parse_input(&text)) {
                self.engine.intervene(action, &mut self.observations);
            }
        }
    }

    /// Runs until no message is in flight.
    fn settle(&mut self) {
        while self.engine.configuration().buffer.iter().next().is_some()
            && self.engine.step(&mut self.observations)
        {}
    }
}

const FIGURE_7: &str = "1114455666/111445566/1114/11144556666/111445566677/1114444/11122233333";
const VOTES: [u64; 7] = [5, 4, 2, 6, 7, 3, 1];
const REFUSALS: [Option<u64>; 7] = [None, Some(1), Some(1), Some(0), Some(0), Some(2), Some(2)];

/// An election timeout so long that no server starts an election by itself.
const LONG_TIMEOUT: (&str, &str) = ("timeout", "60000");

/// Measures each server's votes as a candidate with figure 7's logs, and how often it rejects the
/// leader's `AppendEntries`.
fn figure_7() -> ResultTable {
    let stand = |p: usize| {
        let set = [("n", "7"), ("logs", FIGURE_7), LONG_TIMEOUT];
        let mut cluster = ObservedCluster::begin(&set, Network::default());
        cluster.intervene(&format!("fire.{p}-1"));
        cluster.settle();
        cluster.observations
    };
    let refused = stand(0).refused;
    let row = |p: usize| {
        let refusals = refused.iter().filter(|q| q.0 as usize == p).count() as u64;
        let refusals = REFUSALS[p].map_or_default(|paper| compared_integers(refusals, paper, 0));
        // A candidate's vote for itself is not a message.
        let votes = compared_integers(1 + stand(p).votes, VOTES[p], 0);
        ResultRow { at: p as u64, cells: vec![votes, refusals] }
    };
    ResultTable::new(ELECTED, (0..VOTES.len()).map(row).collect())
}

/// Counts the messages of an election and of a command, for `n` servers.
fn message_counts(n: u64) -> ResultRow {
    let mut cluster =
        ObservedCluster::begin(&[("n", &n.to_string()), LONG_TIMEOUT], Network::default());
    cluster.intervene("fire.0-1");
    cluster.settle();
    let election = cluster.observations.sent;
    cluster.intervene("ask.0.command.1");
    cluster.settle();
    let command = cluster.observations.sent - election;

    let others = n - 1;
    let cells =
        vec![compared_integers(election, 4 * others, 0), compared_integers(command, 2 * others, 0)];
    ResultRow { at: n, cells }
}

const TIMEOUTS: &[Heading] = &[
    Heading::new(phrase!("150-151", "150-151")),
    Heading::new(phrase!("150-155", "150-155")),
    Heading::new(phrase!("150-175", "150-175")),
    Heading::new(phrase!("150-200", "150-200")),
    Heading::new(phrase!("150-300", "150-300")),
    Heading::new(phrase!("100-200", "100-200")),
    Heading::new(phrase!("50-100", "50-100")),
    Heading::new(phrase!("25-50", "25-50")),
    Heading::new(phrase!("12-24", "12-24")),
];

/// For each of `TIMEOUTS`: the minimum timeout, its random spread, and the published median and
/// 90th percentile, in milliseconds.
const FIGURE_16: [(u32, u32, u64, u64); 9] = [
    (150, 1, 1200, 3130),
    (150, 5, 287, 610),
    (150, 25, 141, 291),
    (150, 50, 147, 194),
    (150, 150, 171, 244),
    (100, 100, 120, 166),
    (50, 50, 67, 96),
    (25, 25, 43, 74),
    (12, 12, 30, 53),
];

fn figure_16(size: ExperimentSize, seed: u64, meter: ProgressMeter) -> ResultTable {
    let (points, trials): (&[usize], u64) = match size {
        ExperimentSize::Small => (&[2, 4, 7], 300),
        ExperimentSize::Full => (&[0, 1, 2, 3, 4, 5, 6, 7, 8], 1000),
    };
    let mut rows = Vec::new();
    for (&row, _) in meter.split(points) {
        let mut downtimes: Vec<u64> = (0..trials).map(|nth| downtime(row, nth, seed)).collect();
        downtimes.sort_unstable();
        let at = |hundredths: usize| (downtimes[downtimes.len() * hundredths / 100] * 10) as i64;
        let (_, spread, median, p90) = FIGURE_16[row];
        // With only 1 ms of randomness the result depends on the latency, which the paper does not
        // state.
        let tolerance = (spread > 1).then_some(from_integer(median) / 4);
        let cells = vec![
            published_cell(at(50), from_integer(median), tolerance),
            published_cell(at(90), from_integer(p90), None),
        ];
        rows.push(ResultRow { at: row as u64, cells });
    }
    ResultTable::new(LEADERLESS, rows)
}

/// Returns the microseconds from a leader's crash to the next leader, in the `nth` trial for a row
/// of [`FIGURE_16`].
fn downtime(row: usize, nth: u64, seed: u64) -> u64 {
    let (timeout, spread, ..) = FIGURE_16[row];
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 16, (row as u64) << 32 | nth);
    let seed = rng.next_u32().to_string();
    let timeout = timeout.to_string();
    let spread = spread.to_string();
    let set = [
        ("seed", &*seed),
        ("crashes", "stop"),
        ("logs", "11/11/11/1/1"),
        ("timeout", &timeout),
        ("spread", &spread),
    ];
    let network =
        Network { base: Time(1_500), per_unit: Time(0), jitter: Time(3_000), ..Network::default() };
    // The run starts when p0's last heartbeat arrives. p0 crashed between sending that one and
    // the next.
    let mut cluster = ObservedCluster::begin(&set, network);
    cluster.intervene("crash.0");
    while cluster.observations.leader.is_none() && cluster.engine.step(&mut cluster.observations) {}
    let heartbeat = u64::from(FIGURE_16[row].0) * 1000 / 2;
    let latency = rng.between(1_500, 4_500);
    let crash = rng.between(0, heartbeat);
    (cluster.engine.now().0 + latency).saturating_sub(crash)
}
