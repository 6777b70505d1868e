//! An interner: equal values get the same id.

use super::id_map::IdMap;
use bivalent_engine::sim::Digest;
use bivalent_statespace::Id;
use std::hash::Hash;
use std::sync::Arc;

/// The approximate memory cost of an interned value, in bytes: a fixed overhead, plus a cost per
/// hashed word.
const BYTES_PER_VALUE: u64 = 400;
const BYTES_PER_WORD: u64 = 16;

pub(super) struct Interner<T> {
    pub values: Vec<Arc<T>>,
    /// The hash of each value, which does not depend on the order of interning.
    pub hashes: Vec<u64>,
    /// The other half of each value's 128-bit digest.
    checks: Vec<u64>,
    ids: IdMap,
    /// The approximate memory use in bytes.
    pub bytes: u64,
}

impl<T> Default for Interner<T> {
    fn default() -> Self {
        Self {
            values: Vec::new(),
            hashes: Vec::new(),
            checks: Vec::new(),
            ids: IdMap::default(),
            bytes: 0,
        }
    }
}

impl<T: Hash> Interner<T> {
    /// Returns the id of a value. Ids count up from 0.
    pub fn intern(&mut self, value: T) -> Id {
        let mut digest = Digest::default();
        value.hash(&mut digest);
        let words = digest.word_count();
        let digest = digest.finish128();
        let (hash, check) = (digest as u64, (digest >> 64) as u64);

        // Two values may agree in 64 bits. The second then takes the next free key.
        let new_id = self.values.len() as Id;
        let mut key = hash;
        loop {
            let id = self.ids.get_or_insert(key, new_id);
            if id == new_id {
                break;
            }
            if (self.hashes[id as usize], self.checks[id as usize]) == (hash, check) {
                return id;
            }
            key = key.wrapping_add(1);
        }

        self.bytes += BYTES_PER_VALUE + BYTES_PER_WORD * words;
        self.values.push(Arc::new(value));
        self.hashes.push(hash);
        self.checks.push(check);
        new_id
    }
}
