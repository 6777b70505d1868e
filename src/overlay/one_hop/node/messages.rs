//! The messages, timers and outputs of a One-Hop node.

use crate::Node;
use crate::peer::LookupTrace;

/// A membership event. Events about one node are ordered by version, so they may arrive in any order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    pub node: Node,
    /// Odd for a join, and even for a departure. The initial members have version 1, and all other
    /// nodes 0.
    pub version: u32,
}

impl Change {
    pub fn is_join(self) -> bool {
        self.version % 2 == 1
    }
}

/// An edge of the dissemination hierarchy, named after the receiver's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Route {
    Successor,
    Predecessor,
    /// The sender's own slice leader.
    Leader,
    /// The leader of a unit in the sender's slice.
    Unit(u32),
    /// The leader of another slice.
    Slice(u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Events for the next node in the hierarchy. To a neighbour, this is the keep-alive.
    Notify {
        route: Route,
        /// The version of the sender's own join.
        version: u32,
        changes: Vec<Change>,
        /// True if the events are repeated because the receiver is new in its role.
        is_recovery: bool,
    },
    /// Reply to a keep-alive from a node that has been declared failed.
    Suspected(Change),
    /// A request for the membership table, with the incarnations that did not answer earlier ones.
    Join { silent: Vec<Change> },
    /// Reply to `Join` that names the responsible slice leader by its join, or `None` if the sender
    /// is itself still joining.
    AskLeader(Option<Change>),
    /// Reply to `Join`: the version of each node.
    Table(Vec<u32>),
    /// A graceful departure, sent to both neighbours.
    Leave(Change),
    /// A lookup with its progress so far, and the departures that make the receiver the owner.
    Lookup(LookupTrace, Vec<Change>),
    /// Reply to `Lookup` that ends it.
    Answer(LookupTrace),
    /// Reply to `Lookup` that names a node closer to the key.
    Redirect(LookupTrace, Change),
}

/// The end of a batching interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// `t_small`: pass events on to the neighbours.
    KeepAlive,
    /// `t_wait`: notify the unit leaders.
    Units,
    /// `t_big`: notify the leader of this slice.
    Slice(u32),
}

/// The periodic keep-alive, which detects failed neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeepAlive;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Output {
    /// The node declared another one failed.
    Suspected(Node),
    /// The node updated its table.
    Learned(Change),
    /// The node became the leader of its slice.
    TookOver,
}
