//! Batches of lookups, and the check of where each was delivered.

use super::route::Walk;
use super::{Aim, Fallback, Job, Pastry};
use crate::dht::{End, Lookup, Stats};
use crate::id::Id;
use crate::measure::{Histogram, LookupResult};
use crate::{Node, Progress};
use bivalent_engine::sim::{KeyedRng, RngStream};

/// The keys of the random draws for a lookup, together with its number.
const SOURCE: u64 = 0x736f << 40;
const KEY: u64 = 0x6b65 << 40;

/// The distribution of the keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Keys {
    /// The identifiers of members, as in figures 4 to 6 of the paper.
    #[default]
    Nodes,
    Uniform,
}

pub type Outcome = Stats<Counts>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The hops of all attempts.
    pub hops: u64,
    /// The hops by the rare case.
    pub rare: u64,
    /// For replica lookups, the number of replicas nearer to the source than the one found.
    pub nearer: Histogram,
}

/// Random lookups. Each starts when the repairs that the previous one caused have finished.
#[derive(Clone, Debug)]
pub struct Lookups {
    keys: Keys,
    per_key: u64,
    attempts: u32,
    count: u64,
    done: u64,
}

impl Lookups {
    pub fn new(keys: Keys, count: u64) -> Self {
        Self { keys, per_key: 1, attempts: 1, count, done: 0 }
    }

    /// Sets the number of consecutive lookups that share a key.
    pub fn per_key(mut self, lookups: u64) -> Self {
        self.per_key = lookups.max(1);
        self
    }

    /// Sets the maximum number of attempts for a lookup that is dropped.
    pub fn attempts(mut self, attempts: u32) -> Self {
        self.attempts = attempts.max(1);
        self
    }

    /// Makes one lookup. `number` keys its source, its key and its random choices.
    pub fn look_up(&self, pastry: &mut Pastry, number: u64) {
        let seed = pastry.settings().seed;
        let rng =
            |purpose, number: u64| KeyedRng::keyed(seed, RngStream::Workload, 0, purpose | number);
        let Some(source) = pastry.members().choose(&mut rng(SOURCE, number)) else { return };
        let mut rng = rng(KEY, number / self.per_key);
        let key = match self.keys {
            Keys::Uniform => Id::random(&mut rng),
            Keys::Nodes => {
                pastry.population().id(pastry.members().choose(&mut rng).unwrap_or(source))
            }
        };
        for attempt in 1..=self.attempts {
            let is_last = attempt == self.attempts;
            if pastry.attempt(source, key, number << 8 | u64::from(attempt), is_last) {
                break;
            }
        }
    }
}

impl Job for Lookups {
    fn advance(&mut self, pastry: &mut Pastry, budget: u64) -> Progress {
        let is_done = pastry.run_in_sequence(budget, |pastry| {
            let has_next = self.done < self.count;
            if has_next {
                self.look_up(pastry, self.done);
                self.done += 1;
            }
            has_next
        });
        let awaits_repairs = !is_done && self.done == self.count;
        Progress { done: self.done - u64::from(awaits_repairs), total: self.count }
    }
}

impl Pastry {
    /// Judges a lookup that has ended. It is correct at the closest member or at another replica.
    pub fn judge_walk(&self, walk: &Walk) -> Lookup {
        let Walk { source, key, at, hops, timeouts, travelled, .. } = *walk;
        let (end, owner) = (walk.end.unwrap_or(End::Lost), self.owner(key));
        let is_random = self.settings().best < 1000 || self.settings().fallback == Fallback::Any;
        let result = LookupResult {
            right: end == End::Delivered && (owner == Some(at) || walk.replicas.contains(&at)),
            hops,
            messages: hops + timeouts,
            timeouts,
            travelled,
            direct: self.population().distance(source, at),
        };
        Lookup { source, key, number: is_random.then_some(walk.number), at, end, owner, result }
    }

    /// Makes and counts one attempt of a lookup. Returns false if it was dropped and is not the last.
    pub(super) fn attempt(&mut self, source: Node, key: Id, number: u64, is_last: bool) -> bool {
        let mut walk = self.walk(source, key, number);
        while self.forward(&mut walk).is_some() {}
        self.stats.counts.hops += u64::from(walk.hops);
        self.stats.counts.rare += u64::from(walk.rare);
        if walk.end == Some(End::Dropped) && !is_last {
            self.stats.timeouts += u64::from(walk.timeouts);
            return false;
        }
        let lookup = self.judge_walk(&walk);
        self.record(&lookup);
        if lookup.result.right && self.settings().aim != Aim::Closest {
            self.stats.counts.nearer.add(self.nearer_replicas(&walk));
        }
        true
    }

    fn nearer_replicas(&self, walk: &Walk) -> u64 {
        let population = self.population();
        let distance = |node| population.position(walk.source).square(population.position(node));
        walk.replicas.iter().filter(|it| distance(**it) < distance(walk.at)).count() as u64
    }
}
