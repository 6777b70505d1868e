//! Counts of the events in a run. They show whether the run exercised the protocol.

use super::Run;
use bivalent_engine::run::{LoggedEffect, ProtocolText};
use bivalent_engine::sim::{Action, Event, LossReason};

impl Run {
    /// Returns (name, count) for each kind of event in all simulated steps.
    pub fn event_counts(&self) -> Vec<(&'static str, u64)> {
        let log = self.log();
        let [mut delivered, mut lost, mut duplicated, mut timers, mut ignored] = [0; 5];
        let [mut crashes, mut recoveries, mut partitions, mut decisions] = [0; 4];
        for step in 0..=log.last_step() {
            match log.event(step) {
                Some(Event::Deliver { .. }) => delivered += 1,
                Some(Event::Fire { .. }) => timers += 1,
                Some(Event::Intervention(action)) => match **action {
                    Action::Crash(_) => crashes += 1,
                    Action::Recover(..) => recoveries += 1,
                    Action::Partition(_) | Action::Cut(..) => partitions += 1,
                    _ => {}
                },
                _ => {}
            }
            for effect in log.effects(step) {
                match effect {
                    // The forgery takes the place of its original, so no message is lost.
                    LoggedEffect::Lost { why: LossReason::Forged, .. } => {}
                    LoggedEffect::Lost { .. } => lost += 1,
                    LoggedEffect::Sent { id, .. } if id.copy > 0 => duplicated += 1,
                    LoggedEffect::CrashedMidStep(_) => crashes += 1,
                    LoggedEffect::Ignored(..) => ignored += 1,
                    LoggedEffect::Output(_, output)
                        if self.protocol().values(output).0.is_some() =>
                    {
                        decisions += 1
                    }
                    _ => {}
                }
            }
        }
        vec![
            ("delivered", delivered),
            ("lost", lost),
            ("duplicated", duplicated),
            ("timers", timers),
            ("crashes", crashes),
            ("recoveries", recoveries),
            ("partitions", partitions),
            ("decisions", decisions),
            ("ignored", ignored),
        ]
    }
}
