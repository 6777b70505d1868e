//! An interner: equal values get the same id.

use bivalent_engine::sim::Digest;
use bivalent_statespace::Id;
use std::collections::BTreeMap;
use std::hash::Hash;
use std::sync::Arc;

/// The approximate memory cost of an interned value, in bytes: a fixed overhead, plus a cost per
/// hashed word.
const VALUE: u64 = 400;
const NUMBER: u64 = 16;

pub(super) struct Numbered<T> {
    pub all: Vec<Arc<T>>,
    numbers: BTreeMap<u128, Id>,
    /// The approximate memory use in bytes.
    pub bytes: u64,
}

impl<T> Default for Numbered<T> {
    fn default() -> Self {
        Self { all: Vec::new(), numbers: BTreeMap::new(), bytes: 0 }
    }
}

impl<T: Hash> Numbered<T> {
    /// Returns the id of a value. For a new value, `add` receives its hash and allocates the id.
    pub fn number(&mut self, thing: T, add: impl FnOnce(u64) -> Id) -> Id {
        let mut digest = Digest::default();
        thing.hash(&mut digest);
        let (words, digest) = (digest.words(), digest.finish128());
        *self.numbers.entry(digest).or_insert_with(|| {
            self.bytes += VALUE + NUMBER * words;
            self.all.push(Arc::new(thing));
            add(digest as u64)
        })
    }
}
