//! Byzantine quorums: their sizes, and a run in which the faulty replicas attack them.

use crate::{RoleKind, RunView};

/// n replicas of which f are Byzantine, with quorums of n - f. The correct replicas are a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumSystem {
    replicas: u32,
    faults: u32,
}

impl QuorumSystem {
    /// The maximum number of replicas that fit in one row on a phone.
    pub const MAX_REPLICAS: u32 = 13;
    const MAX_FAULTS: u32 = (Self::MAX_REPLICAS - 1) / 3;

    /// Returns the closest system that can be drawn. `replicas` yields to `faults`.
    pub fn new(replicas: u32, faults: u32) -> Self {
        let faults = faults.clamp(1, Self::MAX_FAULTS);
        Self { replicas: replicas.clamp(2 * faults + 1, Self::MAX_REPLICAS), faults }
    }

    /// Returns the closest system to that of a run, if its protocol has Byzantine faults.
    pub fn of(run: &RunView) -> Option<Self> {
        let roles = run.processes.iter().map(|process| process.role.as_ref());
        let replicas = roles.filter(|role| role.is_none_or(|it| it.kind != RoleKind::Client));
        Some(Self::new(replicas.count() as u32, run.tolerated?))
    }

    pub fn replicas(self) -> u32 {
        self.replicas
    }

    pub fn faults(self) -> u32 {
        self.faults
    }

    /// Returns n - f, the largest quorum that the correct replicas can form alone.
    pub fn quorum(self) -> u32 {
        self.replicas - self.faults
    }

    /// Returns n - 2f, the least number of replicas that two quorums share.
    pub fn shared(self) -> u32 {
        self.replicas - 2 * self.faults
    }

    /// True if any two quorums share a correct replica.
    pub fn is_safe(self) -> bool {
        self.shared() > self.faults
    }

    /// Returns the nearest system with the same f on the other side of the bound n > 3f.
    pub fn across_the_bound(self) -> Self {
        Self { replicas: 3 * self.faults + u32::from(!self.is_safe()), ..self }
    }

    /// Fills in [`RunView::quorum_attack`]. `{f}` becomes f, `{byzantine}` the first f processes,
    /// and `{n+2}` the number of replicas plus 2, for any number.
    pub fn attack_link(self, template: &str) -> String {
        let mut parts = template.split('{');
        let mut link = parts.next().unwrap_or_default().to_owned();
        for (name, rest) in parts.filter_map(|part| part.split_once('}')) {
            let numbers = match name.strip_prefix("n+").and_then(|it| it.parse::<u32>().ok()) {
                Some(more) => vec![self.replicas + more],
                None if name == "f" => vec![self.faults],
                None => (0..self.faults).collect(),
            };
            link += &numbers.iter().map(u32::to_string).collect::<Vec<_>>().join("-");
            link += rest;
        }
        link
    }
}
