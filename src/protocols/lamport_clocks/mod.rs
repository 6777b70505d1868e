//! Lamport clocks (logical clocks), as in L. Lamport, *Time, Clocks, and the Ordering of Events in
//! a Distributed System*, CACM 21(7), 1978.
//!
//! Lamport defines *happened before* without any clock: an event precedes the next one in its own
//! process, a send precedes the receipt of the same message, and the relation is transitive. Two
//! events that it does not order are concurrent.
//!
//! A logical clock C gives each event a number such that a → b implies C(a) < C(b) (the *clock
//! condition*). Two rules are enough:
//!
//! * **IR1**: a process increments its clock between any two successive events.
//! * **IR2**: a message carries the timestamp Tm of its sending; on receipt the clock is set to a
//!   value not below its present one and *greater than* Tm.
//!
//! The converse does not hold: a smaller timestamp does not imply happened before. Ordering events
//! by timestamp and breaking ties by process gives one of many total orders that extend
//! happened-before, which is why timestamps are shown as `clock.process`.
//!
//! There are two injected bugs: `no-jump` sets the clock to at least Tm instead of above it, and
//! `no-tick` omits IR1. The monitor computes its own vector clocks and detects both.
//!
//! # Files to read, in order
//!
//! 1. `messages.rs`: the message with its timestamp Tm.
//! 2. `process.rs`: the rules IR1 and IR2, followed by the workload that exercises them.
//! 3. `bugs.rs`: the rule that each injected bug breaks.

pub mod bugs;
mod causes;
mod explanation;
pub mod messages;
pub mod process;
mod rules;
mod settings;
#[cfg(test)]
mod tests;
mod text;

use crate::shared::content;
use crate::shared::events::{self, INPUTS, Input};
use bivalent_engine::check::{ClockCondition, LogicalClock, Monitor};
use bivalent_engine::run::{
    Guarantee, InputError, Milestone, Protocol, ProtocolInfo, ProtocolSettings, Scenario,
    ScenarioSpec,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use process::LamportProcess;
use settings::{BUG, BUGS, PACE, PATTERN, PATTERNS};

#[derive(Clone, Copy, Debug, Default)]
pub struct LamportClocks;

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "lamport",
    title: phrase!("Logical clocks", "逻辑时钟"),
    summary: phrase!(
        "Lamport timestamps: if a happened before b, then a has the smaller timestamp.",
        "Lamport 时间戳：若事件 a 先于 b，则 a 的时间戳更小。",
    ),
    paper: "Lamport, Time, Clocks, and the Ordering of Events in a \
        Distributed System, CACM 21(7), 1978",
    parameters: &[BUG, PATTERN, PACE],
    inputs: &INPUTS,
    kinds: &[("message", phrase!("message", "消息"))],
    is_store: false,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Events),
    lesson: Some("clocks"),
    milestone: Some(Milestone {
        year: 1978,
        idea: phrase!(
            "How can events be ordered without a global clock?",
            "没有全局时钟，如何给事件排序？"
        ),
        run: None,
    }),
};

impl Protocol for LamportClocks {
    type Process = LamportProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::lamport_clocks::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, _: u32, settings: &ProtocolSettings) -> LamportProcess {
        let bug = settings.selected_option(&BUG, &BUGS);
        let pattern = settings.selected_option(&PATTERN, &PATTERNS);
        LamportProcess::new(bug, pattern, settings.get(&PACE))
    }

    fn logical_clock(&self, process: &LamportProcess) -> Option<u64> {
        Some(process.clock())
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        let safety = Guarantee::safety("clock-condition");
        vec![Guarantee { requests: Some(("send", 4)), tolerates_loss: true, ..safety }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<LamportProcess>>> {
        vec![Box::new(ClockCondition::default())]
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        events::parse_input(text)
    }
}
