//! Remembers the latest results of a pure function.

use std::cell::RefCell;

/// The number of results that are kept. That covers the moves of one story.
const CAPACITY: usize = 16;

/// The latest arguments of a function with their results, the newest first.
pub(crate) struct Recent<K, V>(RefCell<Vec<(K, V)>>);

impl<K: PartialEq, V: Clone> Recent<K, V> {
    pub const fn new() -> Self {
        Self(RefCell::new(Vec::new()))
    }

    pub fn get_or(&self, key: K, compute: impl FnOnce(&K) -> V) -> V {
        if let Some((_, value)) = self.0.borrow().iter().find(|(known, _)| *known == key) {
            return value.clone();
        }

        let value = compute(&key);
        let mut all = self.0.borrow_mut();
        all.insert(0, (key, value.clone()));
        all.truncate(CAPACITY);
        value
    }
}

/// The latest argument of a function with its result.
#[derive(Default)]
pub(crate) struct Latest<K, V>(RefCell<Option<(K, V)>>);

impl<K: PartialEq, V: Clone> Latest<K, V> {
    /// Returns the result for `key`. `compute` must not use this cache.
    pub fn get_or(&self, key: K, compute: impl FnOnce() -> V) -> V {
        let mut latest = self.0.borrow_mut();
        latest.take_if(|(known, _)| *known != key);
        latest.get_or_insert_with(|| (key, compute())).1.clone()
    }
}
