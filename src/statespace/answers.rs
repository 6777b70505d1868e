//! A sparse row of the transition cache.

use crate::tables::Id;

const UNKNOWN: Id = Id::MAX;

/// The size limit of a row's dense part: (base number of columns, additional columns per entry).
const ROOM: (usize, usize) = (256, 32);

/// A map from columns to ids. An exhaustive search fills most of a few rows, and a random search
/// little of very many. So low columns are stored densely and the others in a sorted list, and
/// memory grows only with the number of entries.
#[derive(Default)]
pub(crate) struct Answers {
    near: Vec<Id>,
    /// Entries sorted by column, all beyond the end of `dense`.
    far: Vec<(u32, Id)>,
    count: usize,
}

impl Answers {
    #[inline]
    pub fn get(&self, column: u32) -> Option<Id> {
        match self.near.get(column as usize) {
            Some(&answer) => (answer != UNKNOWN).then_some(answer),
            None => self.place(column).ok().map(|place| self.far[place].1),
        }
    }

    fn place(&self, column: u32) -> Result<usize, usize> {
        self.far.binary_search_by_key(&column, |(column, _)| *column)
    }

    pub fn set(&mut self, column: u32, answer: Id) {
        self.count += 1;
        match self.place(column) {
            Ok(place) => self.far[place].1 = answer,
            Err(place) => self.far.insert(place, (column, answer)),
        }
        let room = ROOM.0 + ROOM.1 * self.count;
        let fitting = self.far.partition_point(|(column, _)| (*column as usize) < room);
        for (column, answer) in self.far.drain(..fitting) {
            self.near.resize(self.near.len().max(column as usize + 1), UNKNOWN);
            self.near[column as usize] = answer;
        }
    }

    /// Returns all entries in column order.
    pub fn all(&self) -> Vec<Id> {
        let near = self.near.iter().copied().filter(|answer| *answer != UNKNOWN);
        near.chain(self.far.iter().map(|(_, answer)| *answer)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wander::Dice;
    use std::collections::BTreeMap;

    #[test]
    fn a_row_holds_what_a_map_does_in_room_that_grows_with_its_answers() {
        for columns in [100, 5_000, 1_000_000] {
            let (mut dice, mut row, mut map) = (Dice::new(1), Answers::default(), BTreeMap::new());
            for answer in 0..300 {
                let column = dice.below(columns) as u32;
                assert_eq!(row.get(column), map.insert(column, answer));
                row.set(column, answer);
                assert!(map.iter().all(|(column, answer)| row.get(*column) == Some(*answer)));
            }
            assert_eq!(row.all(), map.into_values().collect::<Vec<_>>());
            assert!(row.near.len() < 10_000);
        }
    }
}
