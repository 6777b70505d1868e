//! The entries of a dict. They are sorted by key, and a permutation gives their order of insertion.

use super::arbitrary::Arbitrary;
use super::{Items, Value};
use std::sync::Arc;

pub(super) type Entry = (Value, Value);

/// The order of insertion of a dict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Order {
    /// The indexes of the entries.
    pub indexes: Box<[u32]>,
    pub arbitrary: Option<Arbitrary>,
}

/// Binary-searches a dict for `key`. Returns the entry's index, or `Err` with the insertion point.
pub fn find_dict_entry(entries: &[Entry], key: &Value) -> Result<usize, usize> {
    entries.binary_search_by(|(known, _)| known.cmp(key))
}

impl Items<Entry> {
    /// Creates the entries of a dict. A repeated key has its first position and its last value.
    pub(super) fn from_entries(entries: Vec<Entry>) -> Self {
        let entries = entries.into_iter().map(|(key, value)| (key.into_key(), value));
        let mut numbered: Vec<(Entry, u32)> = entries.zip(0..).collect();

        // The sort is stable, and `dedup_by` keeps the first of equal ones.
        numbered.sort_by(|((a, _), _), ((b, _), _)| a.cmp(b));
        numbered.dedup_by(|(later, _), (first, _)| {
            let is_repeated = later.0.is_same_key(&first.0);
            if is_repeated {
                std::mem::swap(&mut later.1, &mut first.1);
            }
            is_repeated
        });

        let mut order: Vec<u32> = (0..numbered.len() as u32).collect();
        order.sort_by_key(|index| numbered[*index as usize].1);
        let mut items = Self::new(numbered.into_iter().map(|(entry, _)| entry).collect());
        items.set_order(order);
        items
    }

    /// Returns the entries in order of insertion.
    pub fn in_order(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        (0..self.len()).map(|nth| &self.all[self.index_of_nth(nth)])
    }

    /// Returns the index of the entry that is `nth` in order of insertion.
    pub(crate) fn index_of_nth(&self, nth: usize) -> usize {
        let index = self.order.as_ref().and_then(|order| order.indexes.get(nth));
        index.map_or(nth, |index| *index as usize)
    }

    /// Sets the value of a key. A new key comes last.
    pub(crate) fn insert(&mut self, key: &Value, value: Value) {
        let index = match find_dict_entry(self, key) {
            Ok(index) => return self.modify_items(|all| all[index].1 = value),
            Err(index) => index,
        };

        let stays_sorted = self.order.is_none() && index == self.len();
        if !stays_sorted {
            let new = index as u32;
            let shifted = self.indexes().map(|old| old + u32::from(old >= new));
            self.set_order(shifted.chain([new]).collect());
        }
        self.modify_items(|all| all.insert(index, (key.clone().into_key(), value)));
    }

    pub(crate) fn remove(&mut self, index: usize) -> Entry {
        if self.order.is_some() {
            let removed = index as u32;
            let kept = self.indexes().filter(|old| *old != removed);
            self.set_order(kept.map(|old| old - u32::from(old > removed)).collect());
        }
        self.modify_items(|all| all.remove(index))
    }

    pub(crate) fn clear(&mut self) {
        self.order = None;
        self.modify_items(Vec::clear);
    }

    pub(super) fn indexes(&self) -> impl Iterator<Item = u32> {
        (0..self.len()).map(|nth| self.index_of_nth(nth) as u32)
    }

    /// Sets the permutation. Each order has one representation, so that equal dicts compare alike.
    fn set_order(&mut self, indexes: Vec<u32>) {
        self.order = (!indexes.is_sorted())
            .then(|| Box::new(Order { indexes: indexes.into(), arbitrary: None }));
    }
}

impl Value {
    /// Gives a dict the order of its keys.
    pub(crate) fn forget_order(&mut self) {
        if let Self::Dict(entries) = self
            && entries.order.is_some()
        {
            Arc::make_mut(entries).order = None;
        }
    }
}
