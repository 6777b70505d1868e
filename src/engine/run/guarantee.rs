//! The properties that a search checks by simulation, and the faults under which they must hold.

use crate::sim::ProcessSet;
use bivalent_wire::words::Phrase;

/// A property with the assumptions under which its protocol guarantees it.
///
/// Every liveness guarantee also assumes that disks survive, that faults end, and that messages
/// eventually arrive before timeouts expire.
#[derive(Clone, Copy, Debug)]
pub struct Guarantee {
    /// The name of the property's monitor.
    pub property: &'static str,
    /// False for a safety property that depends on more than states, such as time or causality.
    pub is_liveness: bool,
    /// The number of servers that may crash permanently or be Byzantine.
    pub max_faulty: u32,
    /// The processes that count toward `max_faulty`, unless they are clients.
    pub servers: ProcessSet,
    /// The behaviours that a search gives to Byzantine processes.
    pub behaviours: &'static [&'static str],
    /// True if messages may be lost or duplicated, and processes may restart.
    pub tolerates_loss: bool,
    pub survivor: Option<Survivor>,
    /// An assumption that the scenario itself breaks, as a clause.
    pub unmet: Option<Phrase>,
    /// A known flaw by which one faulty server can stall the protocol, as a sentence.
    pub flaw: Option<Phrase>,
    /// The verb of the request that a search makes, and its maximum number in a run.
    pub requests: Option<(&'static str, u32)>,
    /// Other liveness properties, which are checked in the same way if the user names them.
    pub related: &'static [&'static str],
}

/// The assumption that at least one process of a group does not crash permanently.
#[derive(Clone, Copy, Debug)]
pub struct Survivor {
    pub among: ProcessSet,
    /// The failure, as a clause: `the coordinator crashes`.
    pub failure: Phrase,
    /// The assumption, as a clause: `the coordinator recovers`.
    pub assumption: Phrase,
    /// The reason why the others cannot go on, as a sentence.
    pub consequence: Phrase,
}

impl Guarantee {
    /// Creates a liveness guarantee that tolerates only delays.
    pub fn despite_delays(property: &'static str) -> Self {
        Self {
            property,
            is_liveness: true,
            max_faulty: 0,
            servers: ProcessSet::from_count(ProcessSet::CAPACITY),
            behaviours: &[],
            tolerates_loss: false,
            survivor: None,
            unmet: None,
            flaw: None,
            requests: None,
            related: &[],
        }
    }

    /// Creates a liveness guarantee that needs only a majority of the first `servers` processes.
    pub fn with_majority(property: &'static str, servers: u32) -> Self {
        Self {
            max_faulty: servers.saturating_sub(1) / 2,
            servers: ProcessSet::from_count(servers),
            tolerates_loss: true,
            ..Self::despite_delays(property)
        }
    }

    /// Creates a safety guarantee that is checked under delays.
    pub fn safety(property: &'static str) -> Self {
        Self { is_liveness: false, ..Self::despite_delays(property) }
    }
}
