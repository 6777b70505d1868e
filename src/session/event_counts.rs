//! Counts of the events in a run.

use bivalent_engine::run::{LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, Event, LossReason, Process};
use bivalent_protocols::{AnyProcess, AnyProtocol};

/// The number of deliveries, losses, crashes and other events in a run. They show whether the run
/// exercised the protocol.
#[derive(Default)]
pub struct EventCounts {
    delivered: u64,
    lost: u64,
    duplicated: u64,
    timers: u64,
    crashes: u64,
    recoveries: u64,
    partitions: u64,
    decisions: u64,
    ignored: u64,
}

impl EventCounts {
    /// Adds the event that triggered a step (a delivery, a timer or an injected fault) to the
    /// counts.
    pub fn count_event<P: Process>(&mut self, event: &Event<P>) {
        match event {
            Event::Deliver { .. } => self.delivered += 1,
            Event::Fire { .. } => self.timers += 1,
            Event::Intervention(action) => self.count_action(action),
            _ => {}
        }
    }

    fn count_action<I>(&mut self, action: &Action<I>) {
        match action {
            Action::Crash(_) => self.crashes += 1,
            Action::Recover(..) => self.recoveries += 1,
            Action::Partition(_) | Action::Cut(..) => self.partitions += 1,
            _ => {}
        }
    }

    /// Adds one effect of a step, such as a lost message or a decision, to the counts.
    pub fn count_effect(&mut self, protocol: &AnyProtocol, happening: &LoggedEffect<AnyProcess>) {
        match happening {
            // The forgery takes the place of its original, so no message is lost.
            LoggedEffect::Lost { why: LossReason::Forged, .. } => {}
            LoggedEffect::Lost { .. } => self.lost += 1,
            LoggedEffect::Sent { id, .. } if id.copy > 0 => self.duplicated += 1,
            LoggedEffect::CrashedMidStep(_) => self.crashes += 1,
            LoggedEffect::Ignored(..) => self.ignored += 1,
            LoggedEffect::Output(_, output) if protocol.values(output).0.is_some() => {
                self.decisions += 1
            }
            _ => {}
        }
    }

    /// Returns the counts with their names.
    pub fn named_counts(&self) -> Vec<(&'static str, u64)> {
        vec![
            ("delivered", self.delivered),
            ("lost", self.lost),
            ("duplicated", self.duplicated),
            ("timers", self.timers),
            ("crashes", self.crashes),
            ("recoveries", self.recoveries),
            ("partitions", self.partitions),
            ("decisions", self.decisions),
            ("ignored", self.ignored),
        ]
    }
}
