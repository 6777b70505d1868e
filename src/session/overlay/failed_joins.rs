//! The joins of an overlay that have failed.

use super::nodes;
use super::repair::at_rest;
use crate::run::Cursor;
use bivalent_engine::run::{OverlayEvent, ProtocolText};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

/// The running nodes that stay outside the overlay, each with the step in which its join fails.
#[derive(Default)]
pub(crate) struct FailedJoins(BTreeMap<ProcessId, u32>);

impl FailedJoins {
    /// Examines the run that goes on from `now` until it is at rest. A run with periodic maintenance
    /// never is, and its nodes keep trying.
    pub fn ahead_of(now: &Cursor) -> Self {
        Self::find(now).unwrap_or_default()
    }

    fn find(now: &Cursor) -> Option<Self> {
        // The replay is costly, and needless where every node is a member.
        now.id_space()?;
        let nodes = nodes(now);
        now.running().iter().find(|p| !nodes[p.0 as usize].is_member)?;
        let end = at_rest(now.clone())?;
        let replay = end.replay()?;

        let (queries, log) = (end.protocol().overlay()?, replay.log());
        let is_failure = |output: &_| queries.event(output) == Some(OverlayEvent::JoinFailed);
        let mut failures = BTreeMap::new();
        for step in (0..=end.step()).flat_map(|number| log.reactions(number)) {
            if step.outputs.iter().any(|output| is_failure(output)) {
                failures.insert(step.process, step.number);
            } else if !step.sent.is_empty() {
                // A node that is outside sends nothing until it tries again.
                failures.remove(&step.process);
            }
        }
        failures.retain(|p, _| end.running().contains(*p));
        Some(Self(failures))
    }

    /// Returns the nodes whose joins have failed by a step.
    pub fn by(&self, step: u32) -> ProcessSet {
        self.0.iter().filter(|(_, failure)| **failure <= step).map(|(p, _)| *p).collect()
    }

    pub fn all(&self) -> ProcessSet {
        self.0.keys().copied().collect()
    }

    /// Returns the step of the last failure, or 0.
    pub fn last_step(&self) -> u32 {
        self.0.values().copied().max().unwrap_or(0)
    }
}
