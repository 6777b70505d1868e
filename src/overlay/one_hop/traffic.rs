//! Traffic by role and message kind, and the formula that predicts it.

use super::Settings;
use crate::queue::{HEADER_BYTES, NODE_BYTES};
use bivalent_engine::sim::Time;

/// A node's role. A slice leader that also leads a unit counts as a slice leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Ordinary,
    UnitLeader,
    SliceLeader,
}

impl Role {
    pub const ALL: [Role; 3] = [Role::Ordinary, Role::UnitLeader, Role::SliceLeader];
}

/// The kind of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A message to a neighbour, once every `t_small`, with any events to pass on.
    KeepAlive,
    /// An event, from its detector to the slice leader.
    Report,
    /// From slice leader to slice leader, once every `t_big`.
    ToSlice,
    /// From a slice leader to a unit leader, `t_wait` after the first event that it carries.
    ToUnit,
    /// A request to join, or its redirection.
    Join,
    /// The membership table for a joining node, or events recovered after a failure.
    Table,
    /// A lookup and its answer.
    Lookup,
}

impl Kind {
    pub const ALL: [Kind; 7] = [
        Kind::KeepAlive,
        Kind::Report,
        Kind::ToSlice,
        Kind::ToUnit,
        Kind::Join,
        Kind::Table,
        Kind::Lookup,
    ];

    pub fn name(self) -> &'static str {
        ["keep-alive", "report", "across", "to unit", "join", "table", "lookup"][self as usize]
    }

    /// True for the kinds that disseminate events, which the formula covers.
    pub fn disseminates(self) -> bool {
        matches!(self, Kind::KeepAlive | Kind::Report | Kind::ToSlice | Kind::ToUnit)
    }
}

/// Bytes sent and received, and the node-time spent in each role.
#[derive(Clone, Debug, Default)]
pub struct TrafficStats {
    /// Bytes sent, by role and kind.
    pub up: [[u64; 7]; 3],
    /// Bytes received, by role and kind.
    pub down: [[u64; 7]; 3],
    /// The number of messages of each kind, without empty keep-alives.
    pub messages: [u64; 7],
    pub presence: [u128; 3],
}

impl TrafficStats {
    pub fn message(&mut self, kind: Kind, sender: Role, receiver: Role, bytes: u64) {
        self.up[sender as usize][kind as usize] += bytes;
        self.down[receiver as usize][kind as usize] += bytes;
        self.messages[kind as usize] += 1;
    }

    /// Returns the bytes per 1,000 seconds that a node of this role sends (`up`) or receives for
    /// dissemination, including empty keep-alives.
    pub fn rate(&self, role: Role, up: bool, settings: &Settings) -> u64 {
        let presence = self.presence[role as usize];
        if presence == 0 {
            return 0;
        }
        let bytes = if up { &self.up } else { &self.down };
        let counted = Kind::ALL.into_iter().filter(|kind| kind.disseminates());
        let carried: u64 = counted.map(|kind| bytes[role as usize][kind as usize]).sum();
        let carried = u128::from(carried) * 1_000_000_000 / presence;
        carried as u64 + keep_alive_rate(settings)
    }

    /// Returns the total bytes sent for maintenance, including empty keep-alives, and for lookups.
    pub fn sent(&self, settings: &Settings) -> [u64; 2] {
        let lookups: u64 = self.up.iter().map(|of| of[Kind::Lookup as usize]).sum();
        let carried = self.up.iter().flatten().sum::<u64>() - lookups;
        let presence: u128 = self.presence.iter().sum();
        let empty = presence * u128::from(keep_alive_rate(settings)) / 1_000_000_000;
        [carried + empty as u64, lookups]
    }
}

/// Returns the bytes per 1,000 seconds of empty keep-alives to both neighbours.
fn keep_alive_rate(settings: &Settings) -> u64 {
    2 * HEADER_BYTES * 1_000_000_000 / settings.t_small.0.max(1)
}

/// Predicts the bytes per 1,000 seconds that a node of this role sends: `m r + 2 v` for an ordinary
/// node, `2 (m r + v)` for a unit leader, and `u (m r + v/t_wait) + (m r + v k/t_big)` plus
/// keep-alives for a slice leader.
///
/// `events` is `r`, in events per 1,000 seconds. The formula is this project's derivation, and is
/// not attributed to the paper.
pub fn formula(role: Role, settings: &Settings, events: u64) -> u64 {
    let stream = NODE_BYTES * events;
    let each = |span: Time| HEADER_BYTES * 1_000_000_000 / span.0.max(1);
    let keep_alives = keep_alive_rate(settings);
    match role {
        Role::Ordinary => stream + keep_alives,
        Role::UnitLeader => 2 * stream + keep_alives,
        Role::SliceLeader => {
            u64::from(settings.units) * (stream + each(settings.t_wait))
                + stream
                + u64::from(settings.slices) * each(settings.t_big)
                + keep_alives
        }
    }
}
