//! Compares the four overlays on the same nodes, keys and failures.
//!
//! Without churn, all tables are converged, some nodes crash, and keys are looked up before any repair.
//! That measures the routing geometry alone. Under churn, each overlay repairs itself by its own
//! messages, and the same keys are looked up from the same nodes at the same times. That measures the
//! cost and the benefit of maintenance.

mod churning;
mod converged;
mod with_churn;
mod without_churn;

use super::dht::{Dht, DhtPeer};
use super::measure::{Histogram, LookupStats};
use super::{Node, Progress};
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;
use with_churn::WithChurn;
use without_churn::WithoutChurn;

/// The measurements of one overlay.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub name: &'static str,
    pub found: LookupStats,
    /// The table sizes of a sample of nodes.
    pub state: Histogram,
    /// The size of all tables in the simulator, in bytes. Measured only without churn.
    pub bytes: u64,
    /// Maintenance traffic, in thousandths of a byte per node and second. Measured only under churn.
    pub upkeep: u64,
    /// Lookup traffic, in the same unit.
    pub lookups: u64,
}

impl Summary {
    /// Returns an empty summary of each overlay, in the order in which a comparison has them.
    fn all() -> Vec<Self> {
        OVERLAY_NAMES.map(|name| Self { name, ..Self::default() }).into()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChurnPlan {
    /// The mean time that a node is up, and also that it is down.
    pub session: Time,
    /// The duration of the run. The first quarter is a warm-up, and is not measured.
    pub time: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The number of nodes. Under churn, the mean number that are up.
    pub nodes: u32,
    /// The share of nodes that crash together before the first lookup, in thousandths.
    pub dead: u16,
    pub lookups: u64,
    pub churn: Option<ChurnPlan>,
    /// The seed of nodes, failures and keys.
    pub seed: u64,
}

impl Plan {
    /// Creates the four overlays with the parameters of their papers.
    pub fn start(self) -> Box<dyn Comparison> {
        match self.churn {
            None => Box::new(WithoutChurn::new(self)),
            Some(churn) => Box::new(WithChurn::new(self, churn)),
        }
    }
}

/// A running comparison of the four overlays.
pub trait Comparison {
    /// Takes about `budget` steps: table rows, lookups or events.
    fn advance(&mut self, budget: u64) -> Progress;

    /// Returns the measurements so far.
    fn summaries(&self) -> &[Summary];
}

/// An overlay that takes part in a comparison.
trait Compared {
    /// Builds the initial tables of about `budget` more nodes.
    fn build(&mut self, _budget: u64) -> Progress {
        Progress::default()
    }

    fn crash(&mut self, node: Node);

    /// Returns the number of other nodes in a node's tables.
    fn known(&self, node: Node) -> u32;
}

impl<P: DhtPeer> Compared for Dht<P> {
    fn build(&mut self, budget: u64) -> Progress {
        Dht::build(self, budget)
    }

    fn crash(&mut self, node: Node) {
        self.network.crash(node);
    }

    fn known(&self, node: Node) -> u32 {
        Dht::known(self, node)
    }
}

/// The weight of building one overlay in the total progress.
const SHARE: u64 = 1000;

/// The number of nodes whose table size is measured.
const SAMPLE: u32 = 1000;
