//! A sparse row of the transition cache.

use crate::tables::Id;

const UNKNOWN: Id = Id::MAX;

/// The size limit of a row's dense part: (base number of columns, additional columns per entry).
const DENSE_LIMIT: (usize, usize) = (256, 32);

/// A map from columns to ids. An exhaustive search fills most of a few rows, and a random search
/// little of very many. So low columns are stored densely and the others in a sorted list, and
/// memory grows only with the number of entries.
#[derive(Default)]
pub(crate) struct SparseRow {
    dense: Vec<Id>,
    /// Entries sorted by column, all beyond the end of `dense`.
    sparse: Vec<(u32, Id)>,
    count: usize,
}

impl SparseRow {
    #[inline]
    pub fn get(&self, column: u32) -> Option<Id> {
        match self.dense.get(column as usize) {
            Some(&answer) => (answer != UNKNOWN).then_some(answer),
            None => self.find_sparse(column).ok().map(|index| self.sparse[index].1),
        }
    }

    fn find_sparse(&self, column: u32) -> Result<usize, usize> {
        self.sparse.binary_search_by_key(&column, |(column, _)| *column)
    }

    pub fn set(&mut self, column: u32, answer: Id) {
        self.count += 1;
        match self.find_sparse(column) {
            Ok(index) => self.sparse[index].1 = answer,
            Err(index) => self.sparse.insert(index, (column, answer)),
        }
        let limit = DENSE_LIMIT.0 + DENSE_LIMIT.1 * self.count;
        let fitting = self.sparse.partition_point(|(column, _)| (*column as usize) < limit);
        for (column, answer) in self.sparse.drain(..fitting) {
            self.dense.resize(self.dense.len().max(column as usize + 1), UNKNOWN);
            self.dense[column as usize] = answer;
        }
    }

    /// The allocated memory, in bytes.
    #[cfg(feature = "parallel")]
    pub fn memory_bytes(&self) -> usize {
        self.dense.capacity() * size_of::<Id>() + self.sparse.capacity() * size_of::<(u32, Id)>()
    }

    /// Returns all entries in column order.
    pub fn values(&self) -> Vec<Id> {
        let near = self.dense.iter().copied().filter(|answer| *answer != UNKNOWN);
        near.chain(self.sparse.iter().map(|(_, answer)| *answer)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tables::splitmix64;
    use std::collections::BTreeMap;

    #[test]
    fn sparse_row_matches_a_map_and_stays_small() {
        for columns in [100, 5_000, 1_000_000] {
            let mut row = SparseRow::default();
            let mut map = BTreeMap::new();
            for answer in 0..300 {
                let column = (splitmix64(u64::from(answer)) % columns) as u32;
                assert_eq!(row.get(column), map.insert(column, answer));
                row.set(column, answer);
                assert!(map.iter().all(|(column, answer)| row.get(*column) == Some(*answer)));
            }
            assert_eq!(row.values(), map.into_values().collect::<Vec<_>>());
            assert!(row.dense.len() < 10_000);
        }
    }
}
