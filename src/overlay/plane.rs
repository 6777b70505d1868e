//! Positions in the plane, which determine latency, and nearest-neighbour search.

use super::{NO_NODE, Node};
use bivalent_engine::sim::KeyedRng;

/// A point in a square of 1000 by 1000 units, in thousandths of a unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub x: u32,
    pub y: u32,
}

impl Position {
    /// The side of the square, in thousandths of a unit.
    pub const SIDE: u32 = 1_000_000;

    pub fn random(rng: &mut KeyedRng) -> Self {
        Self { x: rng.below(Self::SIDE + 1), y: rng.below(Self::SIDE + 1) }
    }

    /// Returns the squared distance.
    pub const fn square(self, other: Position) -> u64 {
        let (dx, dy) = (self.x.abs_diff(other.x) as u64, self.y.abs_diff(other.y) as u64);
        dx * dx + dy * dy
    }

    /// Returns the Euclidean distance, rounded down, in thousandths of a unit.
    pub const fn distance(self, other: Position) -> u64 {
        self.square(other).isqrt()
    }
}

/// A uniform grid of points, for nearest-neighbour queries.
#[derive(Clone, Debug, Default)]
pub struct Grid {
    /// The number of cells along a side.
    side: u32,
    /// The side of a cell, in thousandths of a unit.
    cell: u32,
    /// The index of each cell's first point, followed by the number of points.
    starts: Vec<u32>,
    /// The points with their nodes, sorted by cell.
    points: Vec<(Position, Node)>,
}

/// The mean number of points in a cell.
const POINTS_PER_CELL: u32 = 2;

impl Grid {
    pub fn of(points: impl Iterator<Item = (Position, Node)> + Clone) -> Self {
        let count = points.clone().count() as u32;
        let side = (count / POINTS_PER_CELL).isqrt().clamp(1, 1 << 12);
        let cell = Position::SIDE / side + 1;
        let mut grid = Self { side, cell, starts: Vec::new(), points: Vec::new() };
        let mut starts = vec![0u32; (side * side + 1) as usize];
        points.clone().for_each(|(position, _)| starts[grid.cell_of(position) + 1] += 1);
        (1..starts.len()).for_each(|i| starts[i] += starts[i - 1]);
        let mut next = starts.clone();
        grid.points = vec![(Position::default(), 0); count as usize];
        for (position, node) in points {
            let index = &mut next[grid.cell_of(position)];
            grid.points[*index as usize] = (position, node);
            *index += 1;
        }
        grid.starts = starts;
        grid
    }

    /// Returns all points, sorted by cell.
    pub fn points(&self) -> &[(Position, Node)] {
        &self.points
    }

    fn cell_of(&self, position: Position) -> usize {
        (position.y / self.cell * self.side + position.x / self.cell) as usize
    }

    /// Visits the cells at Chebyshev distance `ring` from the cell of `at`.
    fn ring(&self, at: Position, ring: u32, mut visit: impl FnMut(&[(Position, Node)])) {
        let (column, row) = (at.x / self.cell, at.y / self.cell);
        let last = self.side - 1;
        let (left, right) = (column.saturating_sub(ring), (column + ring).min(last));
        let mut span = |row: u32, from: u32, to: u32| {
            let first = self.starts[(row * self.side + from) as usize] as usize;
            let end = self.starts[(row * self.side + to) as usize + 1] as usize;
            visit(&self.points[first..end]);
        };
        for y in row.saturating_sub(ring)..=(row + ring).min(last) {
            if y.abs_diff(row) == ring {
                span(y, left, right);
                continue;
            }
            if let Some(x) = column.checked_sub(ring) {
                span(y, x, x);
            }
            if column + ring <= last {
                span(y, column + ring, column + ring);
            }
        }
    }

    /// Returns the squared distance from `at` to the nearest cell outside `ring`, or `None` if there
    /// is no such cell.
    fn margin(&self, at: Position, ring: u32) -> Option<u64> {
        let (column, row) = (at.x / self.cell, at.y / self.cell);
        let reach = |at: u32, index: u32| {
            let before = index.checked_sub(ring).filter(|first| *first > 0);
            let before = before.map(|first| at - first * self.cell + 1);
            let after = (index + ring + 1 < self.side).then(|| (index + ring + 1) * self.cell - at);
            before.into_iter().chain(after).min()
        };
        let margin = reach(at.x, column).into_iter().chain(reach(at.y, row)).min()?;
        Some(u64::from(margin).pow(2))
    }

    /// Returns the nearest node with its squared distance. Ties go to the lower number.
    pub fn nearest(&self, at: Position) -> Option<(u64, Node)> {
        let mut best = (u64::MAX, NO_NODE);
        for ring in 0.. {
            self.ring(at, ring, |points| {
                for (position, node) in points {
                    let found = (at.square(*position), *node);
                    if found < best {
                        best = found;
                    }
                }
            });
            match self.margin(at, ring) {
                Some(margin) if best.0 >= margin => {}
                _ => break,
            }
        }
        (best.1 != NO_NODE).then_some(best)
    }

    /// Replaces `found` with the `wanted` nearest nodes other than `except`, nearest first.
    pub fn nearest_few(
        &self,
        at: Position,
        wanted: usize,
        except: Node,
        found: &mut Vec<(u64, Node)>,
    ) {
        found.clear();
        for ring in 0.. {
            self.ring(at, ring, |points| {
                for (position, node) in points.iter().filter(|(_, node)| *node != except) {
                    let candidate = (at.square(*position), *node);
                    if found.len() < wanted || found.last().is_some_and(|last| candidate < *last) {
                        let index = found.partition_point(|other| *other < candidate);
                        found.insert(index, candidate);
                        found.truncate(wanted);
                    }
                }
            });
            match self.margin(at, ring) {
                Some(margin)
                    if found.len() < wanted
                        || found.last().is_some_and(|last| last.0 >= margin) => {}
                _ => break,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn nearest_matches_brute_force(
            count in 0u32..300, at: u64, wanted in 1usize..40, spread in 1u32..Position::SIDE
        ) {
            let mut rng = KeyedRng::new(at, 7);
            // A small spread puts all points in one corner.
            let mut point = || Position { x: rng.below(spread), y: rng.below(spread) };
            let points: Vec<(Position, Node)> = (0..count).map(|node| (point(), node)).collect();
            let grid = Grid::of(points.iter().copied());
            let at = Position::random(&mut KeyedRng::new(at, 3));
            let mut all: Vec<(u64, Node)> =
                points.iter().map(|(position, node)| (position.square(at), *node)).collect();
            all.sort_unstable();
            prop_assert_eq!(grid.nearest(at), all.first().copied());
            all.retain(|(_, node)| *node != 5);
            all.truncate(wanted);
            let mut found = Vec::new();
            grid.nearest_few(at, wanted, 5, &mut found);
            prop_assert_eq!(found, all);
        }
    }
}
