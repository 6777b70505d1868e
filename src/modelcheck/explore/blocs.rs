//! Many processes that behave like three.
//!
//! What majorities can get wrong shows with three processes, and with five it is lost among a thousand times as many
//! runs. So two processes get followers, who hear them at once and nobody else, until each lacks only one more for a
//! majority. These are ordinary runs with slow links: what is found is real, and nothing is excluded by them.

use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};

/// The head of each process's bloc. By default everybody stands alone.
#[derive(Clone, Debug, Default)]
pub(super) struct Blocs {
    heads: Vec<ProcessId>,
    /// Those who only answer: no timeout, and no request of a person.
    quiet: ProcessSet,
}

impl Blocs {
    /// Two blocs and one or two processes between them. Those who have `begun` something become heads first.
    pub fn drawn(n: u32, begun: ProcessSet, seed: u64) -> Self {
        let mut heads: Vec<ProcessId> = (0..n).map(ProcessId).collect();
        let rank = |p: &ProcessId| (!begun.contains(*p), digest_of(&(seed, p)));
        let mut order: Vec<ProcessId> = Vec::new();
        for p in &heads {
            order.insert(order.partition_point(|other| rank(other) < rank(p)), *p);
        }
        let alone = 4 - n as usize % 2;
        for (nth, follower) in order.iter().skip(alone).enumerate() {
            heads[follower.0 as usize] = order[nth % 2];
        }
        let active = if (digest_of(&seed) as u64).is_multiple_of(3) { alone } else { 2 };
        Self { heads, quiet: order.into_iter().skip(active).collect() }
    }

    /// True if any run is left out.
    pub fn restrict(&self) -> bool {
        !self.quiet.is_empty()
    }

    fn head(&self, p: ProcessId) -> ProcessId {
        self.heads.get(p.0 as usize).copied().unwrap_or(p)
    }

    pub fn follows(&self, p: ProcessId) -> bool {
        self.head(p) != p
    }

    pub fn is_quiet(&self, p: ProcessId) -> bool {
        self.quiet.contains(p)
    }

    /// True if a message stays within a bloc.
    pub fn is_inner(&self, from: ProcessId, to: ProcessId) -> bool {
        self.head(from) == self.head(to)
    }

    /// True if a message is late for ever.
    pub fn part(&self, from: ProcessId, to: ProcessId) -> bool {
        !self.is_inner(from, to) && (self.follows(from) || self.follows(to))
    }
}
