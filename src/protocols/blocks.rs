//! A list with structural sharing. Clones share all but the last few items, so a run can keep a log
//! of 100,000 entries at every step.

use std::sync::Arc;

/// The number of items in a full block.
const BLOCK: usize = 128;

/// A copy-on-write list of fixed-size blocks. Clones share the blocks, and a block is copied when
/// it changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Blocks<T> {
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// The final block, which is never full.
    last: Arc<Vec<T>>,
}

impl<T> Default for Blocks<T> {
    fn default() -> Self {
        Self { full: Arc::default(), last: Arc::default() }
    }
}

impl<T: Clone + Eq> Blocks<T> {
    pub fn len(&self) -> usize {
        self.full.len() * BLOCK + self.last.len()
    }

    pub fn get(&self, place: usize) -> Option<&T> {
        let block = self
            .full
            .get(place / BLOCK)
            .or((place / BLOCK == self.full.len()).then_some(&self.last));
        block?.get(place % BLOCK)
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.full.iter().flat_map(|block| &**block).chain(&*self.last)
    }

    pub fn push(&mut self, item: T) {
        let last = Arc::make_mut(&mut self.last);
        last.push(item);
        if last.len() == BLOCK {
            let full = std::mem::take(&mut self.last);
            Arc::make_mut(&mut self.full).push(full);
        }
    }

    pub fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        let blocks = length / BLOCK;
        if let Some(cut) = self.full.get(blocks) {
            self.last = cut.clone();
            Arc::make_mut(&mut self.full).truncate(blocks);
        }
        Arc::make_mut(&mut self.last).truncate(length % BLOCK);
    }

    /// Replaces an item. Does nothing if the index is out of bounds.
    pub fn set(&mut self, place: usize, item: T) {
        let (block, place) = (place / BLOCK, place % BLOCK);
        let items = match Arc::make_mut(&mut self.full).get_mut(block) {
            Some(full) => full,
            None => &mut self.last,
        };
        if let Some(old) = Arc::make_mut(items).get_mut(place) {
            *old = item;
        }
    }

    /// True if both lists share all their storage.
    pub fn is(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.full, &other.full) && Arc::ptr_eq(&self.last, &other.last)
    }

    /// Returns the length of the common prefix.
    pub fn shared(&self, other: &Self) -> usize {
        let blocks = self.full.iter().zip(&*other.full);
        let same = blocks.take_while(|(ours, theirs)| Arc::ptr_eq(ours, theirs)).count() * BLOCK;
        let is_same =
            |place: &usize| self.get(*place).is_some_and(|it| other.get(*place) == Some(it));
        (same..).take_while(is_same).count() + same
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(items: impl IntoIterator<Item = u32>) -> Blocks<u32> {
        let mut list = Blocks::default();
        items.into_iter().for_each(|item| list.push(item));
        list
    }

    #[test]
    fn a_copy_shares_what_it_does_not_change() {
        let whole = list(0..10_000);
        let mut copy = whole.clone();
        copy.push(1);
        copy.set(300, 7);
        let blocks = whole.full.iter().zip(&*copy.full);
        assert_eq!(blocks.filter(|(one, other)| !Arc::ptr_eq(one, other)).count(), 1);
        assert_eq!(
            (whole.get(300), copy.get(300), copy.get(299)),
            (Some(&300), Some(&7), Some(&299))
        );
    }

    #[test]
    fn an_item_is_replaced_wherever_it_stands() {
        for length in [1, 127, 128, 129, 300] {
            for place in [0, length / 2, length - 1] {
                let mut items: Vec<u32> = (0..length).collect();
                let mut blocks = list(items.clone());
                blocks.set(place as usize, 999);
                items[place as usize] = 999;
                assert_eq!(blocks, list(items));
            }
        }
    }
}
