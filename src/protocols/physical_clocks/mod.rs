//! Lamport's physical clock synchronization: L. Lamport, *Time, Clocks, and the Ordering of Events
//! in a Distributed System*, CACM 21(7), 1978.
//!
//! Every hardware clock runs slightly fast or slow, so clocks drift apart however well they were
//! set. There is no reference clock. Each process sends its time to its neighbours, and a process
//! that learns that it is behind sets its clock forward:
//!
//! * **IR2'** (a): a message carries the time Tm of its sending.
//! * **IR2'** (b): on receipt the clock becomes at least Tm + μ, where μ is the minimum message
//!   delay.
//!
//! No clock is ever set back, so the clock condition holds here as well.
//!
//! If no clock drifts by more than κ, each link carries a message every τ, delays exceed μ by at
//! most ξ, and the network's diameter is d, then the skew is at most about **d(2κτ + ξ)** once
//! every process has heard from every other, directly or indirectly. Here the processes form a line
//! with the fastest clock at one end, which approaches the bound.

mod causes;
pub mod messages;
mod picture;
pub mod process;
mod properties;
#[cfg(test)]
mod tests;

use crate::shared::{content, labels};
use bivalent_engine::check::{Monitor, invariant_monitor};
use bivalent_engine::run::{
    Cause, EnumOption, Guarantee, LazyTrace, Parameter, ProcessSummary, Protocol, ProtocolInfo,
    ProtocolSettings, ProtocolText, Scenario, ScenarioSpec, StateEntry, option_names,
};
use bivalent_engine::sim::{LocalClock, ProcessId, Time};
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{ClockAdjusted, Message, NotBehind, SyncTimer};
use process::{Bug, Node, SyncConfig, is_neighbour};
use properties::{BoundedSkew, MonotonicClocks};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, Default)]
pub struct PhysicalClocks;

const BUGS: [EnumOption<Bug>; 3] = [
    (Bug::None, "none", labels::NO_BUG),
    (Bug::Silent, "silent", phrase!("clocks are never synchronized", "时钟从不同步")),
    (
        Bug::SetBack,
        "set-back",
        phrase!("synchronization can set a clock back", "同步时可能把时钟往回拨"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const DRIFT: Parameter = Parameter::new_number(
    "drift",
    phrase!("drift (ppm)", "漂移（百万分之一）"),
    phrase!(
        "How fast p0's clock runs, and how slow all others run. A quartz clock drifts by one part per million.",
        "p0 的时钟走快多少，其余的走慢多少。石英钟约为百万分之一。"
    ),
    (0, 100_000),
    10_000,
)
.in_group(ParameterGroup::Basics);

const PERIOD: Parameter = Parameter::new_number(
    "period",
    phrase!("sync period (ms)", "同步周期（毫秒）"),
    phrase!("The maximum time between two messages to a neighbour.", "向邻居发送时间的最长间隔。"),
    (1, 10_000),
    200,
)
.in_group(ParameterGroup::Basics);

const INITIAL_SKEW: Parameter = Parameter::new_number(
    "apart",
    phrase!("initial skew (ms)", "初始偏差（毫秒）"),
    phrase!(
        "How far p0's clock is ahead of the others at the start.",
        "运行开始时，p0 的时钟比其余的快多少。"
    ),
    (0, 10_000),
    300,
)
.in_group(ParameterGroup::Basics);

const RELAYS: Parameter = Parameter::new_flag(
    "relay",
    phrase!("relay at once", "立即转发"),
    phrase!(
        "A process that advances its clock tells its neighbours at once, not in the next period.",
        "拨快时钟后立即告诉邻居，而不是等到下一次。"
    ),
);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "physical-clocks",
    title: phrase!("Physical clocks", "物理时钟"),
    summary: phrase!(
        "Every clock drifts. How large can the skew get if processes synchronize their clocks?",
        "每个时钟都会漂移。如果进程互相同步时钟，偏差最大能有多少？",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[DRIFT, PERIOD, INITIAL_SKEW, BUG, RELAYS],
    inputs: &[],
    kinds: &[("time", phrase!("time", "时间"))],
    is_store: false,
    presentation: Presentation::new(ViewKind::Curve, ViewKind::Network),
    lesson: Some("time"),
    milestone: None,
};

impl Protocol for PhysicalClocks {
    type Process = Node;

    const SCENARIOS: &'static [ScenarioSpec] = content::physical_clocks::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, _: u32, settings: &ProtocolSettings) -> Node {
        Node::new(SyncConfig {
            bug: settings.selected_option(&BUG, &BUGS),
            drift: settings.get(&DRIFT),
            period: Time::millis(settings.get(&PERIOD).into()),
            relays: settings.is_on(&RELAYS),
        })
    }

    fn clocks(&self, n: u32, settings: &ProtocolSettings) -> BTreeMap<ProcessId, LocalClock> {
        let drift = settings.get(&DRIFT) as i32;
        let ahead = i64::from(settings.get(&INITIAL_SKEW)) * 1000;
        let clock = |p: u32| match p {
            0 => LocalClock { offset: ahead, drift },
            _ => LocalClock { offset: 0, drift: -drift },
        };
        (0..n).map(|p| (ProcessId(p), clock(p))).collect()
    }

    fn sends(&self, from: ProcessId, to: ProcessId, _: u32) -> bool {
        is_neighbour(from, to)
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::safety("together")]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<Node>>> {
        vec![
            Box::new(BoundedSkew::new(settings.has_bug())),
            invariant_monitor::<_, MonotonicClocks>(),
        ]
    }
}

/// Formats microseconds as milliseconds, with a sign.
fn signed(by: i64) -> String {
    let sign = if by < 0 { "-" } else { "+" };
    format!("{sign}{}", Time(by.unsigned_abs()))
}

impl ProtocolText for PhysicalClocks {
    fn find_cause(&self, trace: LazyTrace<'_, Node>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn process_summary(
        &self,
        it: &Node,
        stable: &i64,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let entry = |by: i64| {
            vec![
                StateEntry::new(phrase!("adjustment (ms)", "校正量（毫秒）"), signed(by))
                    .with_name(phrase!("set by (ms)", "拨动（毫秒）")),
            ]
        };
        // The summary shows whole milliseconds, which fit on a phone.
        let sign = if it.correction < 0 { "-" } else { "+" };
        let by = it.correction.unsigned_abs() / 1000;
        let by = say!(language, "{sign}{by} ms", "{sign}{by} 毫秒");
        let highlights = vec![
            StateEntry::new(phrase!("adjusted", "校正"), by).with_name(phrase!("set", "拨动")),
        ];
        let state = entry(it.correction);
        ProcessSummary { highlights, state, stable: entry(*stable), ..ProcessSummary::default() }
    }

    fn kind_of(&self, _: &Message) -> usize {
        0
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        let by = message.timestamp;
        format!("Tm = {}{}", if by < 0 { "-" } else { "" }, Time(by.unsigned_abs()))
    }

    fn timer_title(&self, _: SyncTimer) -> Phrase {
        phrase!("clock sync", "时钟同步")
    }

    fn describe_output(&self, set: &ClockAdjusted, language: Language) -> Option<String> {
        let by = Time(set.0.unsigned_abs());
        Some(match set.0 >= 0 {
            true => say!(language, "sets its clock forward by {by} ms", "把时钟向前拨 {by} 毫秒"),
            false => say!(language, "sets its clock back by {by} ms", "把时钟往回拨 {by} 毫秒"),
        })
    }

    fn describe_reason(&self, _: &NotBehind, language: Language) -> String {
        say!(language, "its clock is not behind", "它的时钟并不落后")
    }
}
