//! Groups processes so that a large system behaves like one of three processes.
//!
//! Quorum bugs show with three processes; with five they are lost among a thousand times as many
//! runs. So two processes get followers, which hear from them immediately and from no one else,
//! until each group is one short of a majority. These are ordinary runs with slow links: a
//! counterexample found this way is real, but finding none proves nothing.

use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};

/// A division of the processes into groups, each with one head and its followers. By default each
/// process is alone in its group.
#[derive(Clone, Debug, Default)]
pub(super) struct ProcessGroups {
    heads: Vec<ProcessId>,
    /// The processes that only respond to messages: they get no timeouts and no client requests.
    passive: ProcessSet,
}

impl ProcessGroups {
    /// Forms two random groups and leaves one or two processes outside them. The processes in
    /// `active_senders` are preferred as heads.
    pub fn random(n: u32, active_senders: ProcessSet, seed: u64) -> Self {
        let mut heads: Vec<ProcessId> = (0..n).map(ProcessId).collect();
        let rank = |p: &ProcessId| (!active_senders.contains(*p), digest_of(&(seed, p)));
        let mut order: Vec<ProcessId> = Vec::new();
        for p in &heads {
            order.insert(order.partition_point(|other| rank(other) < rank(p)), *p);
        }
        let alone = 4 - n as usize % 2;
        for (nth, follower) in order.iter().skip(alone).enumerate() {
            heads[follower.0 as usize] = order[nth % 2];
        }
        let active = if (digest_of(&seed) as u64).is_multiple_of(3) { alone } else { 2 };
        Self { heads, passive: order.into_iter().skip(active).collect() }
    }

    /// True if the grouping restricts the search, so that some possible runs are never explored.
    pub fn restricts_search(&self) -> bool {
        !self.passive.is_empty()
    }

    fn head(&self, p: ProcessId) -> ProcessId {
        self.heads.get(p.0 as usize).copied().unwrap_or(p)
    }

    pub fn is_follower(&self, p: ProcessId) -> bool {
        self.head(p) != p
    }

    pub fn is_passive(&self, p: ProcessId) -> bool {
        self.passive.contains(p)
    }

    /// True if both processes are in the same group.
    pub fn is_same_group(&self, from: ProcessId, to: ProcessId) -> bool {
        self.head(from) == self.head(to)
    }

    /// True if messages from `from` to `to` are never delivered.
    pub fn blocks_link(&self, from: ProcessId, to: ProcessId) -> bool {
        !self.is_same_group(from, to) && (self.is_follower(from) || self.is_follower(to))
    }
}
