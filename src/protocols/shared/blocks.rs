//! A list with structural sharing. Clones share all but the last few items, so a run can keep a log
//! of 100,000 entries at every step.

use std::sync::Arc;

/// The number of items in a full block.
const BLOCK_SIZE: usize = 128;

/// A copy-on-write list of fixed-size blocks. Clones share the blocks, and a block is copied when
/// it changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BlockList<T> {
    full: Arc<Vec<Arc<Vec<T>>>>,
    /// The final block, which is never full.
    last: Arc<Vec<T>>,
}

impl<T> Default for BlockList<T> {
    fn default() -> Self {
        Self { full: Arc::default(), last: Arc::default() }
    }
}

impl<T: Clone + Eq> BlockList<T> {
    pub fn len(&self) -> usize {
        self.full.len() * BLOCK_SIZE + self.last.len()
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        match index.checked_sub(self.full.len() * BLOCK_SIZE) {
            Some(offset) => self.last.get(offset),
            None => self.full[index / BLOCK_SIZE].get(index % BLOCK_SIZE),
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.full.iter().flat_map(|block| &**block).chain(&*self.last)
    }

    pub fn push(&mut self, item: T) {
        let last = Arc::make_mut(&mut self.last);
        last.push(item);
        if last.len() == BLOCK_SIZE {
            let full = std::mem::take(&mut self.last);
            Arc::make_mut(&mut self.full).push(full);
        }
    }

    pub fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        let blocks = length / BLOCK_SIZE;
        if let Some(cut) = self.full.get(blocks) {
            self.last = cut.clone();
            Arc::make_mut(&mut self.full).truncate(blocks);
        }
        Arc::make_mut(&mut self.last).truncate(length % BLOCK_SIZE);
    }

    /// Replaces the item at `index`. Does nothing if the index is out of bounds.
    pub fn set(&mut self, index: usize, item: T) {
        let block = index / BLOCK_SIZE;
        let index = index % BLOCK_SIZE;
        let items = match Arc::make_mut(&mut self.full).get_mut(block) {
            Some(full) => full,
            None => &mut self.last,
        };
        if let Some(old) = Arc::make_mut(items).get_mut(index) {
            *old = item;
        }
    }

    /// True if both lists share all their storage.
    pub fn ptr_eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.full, &other.full) && Arc::ptr_eq(&self.last, &other.last)
    }

    /// Returns the number of leading items that are equal in both lists.
    pub fn common_prefix_len(&self, other: &Self) -> usize {
        let blocks = self.full.iter().zip(&*other.full);
        let same =
            blocks.take_while(|(ours, theirs)| Arc::ptr_eq(ours, theirs)).count() * BLOCK_SIZE;
        let is_same =
            |index: &usize| self.get(*index).is_some_and(|it| other.get(*index) == Some(it));
        (same..).take_while(is_same).count() + same
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(items: impl IntoIterator<Item = u32>) -> BlockList<u32> {
        let mut list = BlockList::default();
        items.into_iter().for_each(|item| list.push(item));
        list
    }

    #[test]
    fn clone_shares_unchanged_blocks() {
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
    fn set_replaces_an_item_in_any_block() {
        for length in [1, 127, 128, 129, 300] {
            for index in [0, length / 2, length - 1] {
                let mut items: Vec<u32> = (0..length).collect();
                let mut blocks = list(items.clone());
                blocks.set(index as usize, 999);
                items[index as usize] = 999;
                assert_eq!(blocks, list(items));
            }
        }
    }
}
