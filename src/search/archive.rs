//! Places that random runs have come to, kept so that later runs can go on from the rare ones.

use crate::wander::Dice;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The rarest of so many places is taken.
const RAREST_OF: usize = 8;

/// Counts as so many steps more, so that the very first places do not get all the runs.
const HEAD_START: usize = 10;

/// For each feature, the shortest way known that has it.
pub(crate) struct Archive<T> {
    numbers: BTreeMap<u64, usize>,
    kept: Vec<Kept<T>>,
}

struct Kept<T> {
    place: Rc<T>,
    steps: usize,
    /// How often runs came there, or began there.
    visits: usize,
}

impl<T: Clone> Archive<T> {
    pub fn new() -> Self {
        Self { numbers: BTreeMap::new(), kept: Vec::new() }
    }

    /// Notes a place with these features, which took so many steps.
    pub fn note(&mut self, features: impl Iterator<Item = u64>, place: &T, steps: usize) {
        let mut shared = None;
        let mut shared = || Rc::clone(shared.get_or_insert_with(|| Rc::new(place.clone())));
        for feature in features {
            let number = *self.numbers.entry(feature).or_insert(self.kept.len());
            let Some(kept) = self.kept.get_mut(number) else {
                self.kept.push(Kept { place: shared(), steps, visits: 1 });
                continue;
            };
            kept.visits += 1;
            if steps <= kept.steps {
                (kept.place, kept.steps) = (shared(), steps);
            }
        }
    }

    /// A place that is rare and near, if any is known.
    pub fn draw(&mut self, dice: &mut Dice) -> Option<T> {
        let few = (0..RAREST_OF.min(self.kept.len())).map(|_| dice.below(self.kept.len()));
        let cost = |Kept { visits, steps, .. }: &Kept<T>| (visits + 1) * (steps + HEAD_START);
        let number = few.min_by_key(|number| cost(&self.kept[*number]))?;
        self.kept[number].visits += 1;
        Some(T::clone(&self.kept[number].place))
    }
}
