//! An archive of states reached by rollouts, so that later rollouts can resume from the rare ones.

use bivalent_engine::sim::Dice;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of random entries from which the rarest is chosen.
const RAREST_OF: usize = 32;

/// The maximum number of features stored, which bounds the memory.
const MOST: usize = 2_000;

/// Maps each feature to the cheapest known state that has it.
pub struct Archive<T> {
    numbers: BTreeMap<u64, usize>,
    kept: Vec<Kept<T>>,
}

struct Kept<T> {
    place: Rc<T>,
    price: u64,
    /// The number of rollouts that reached this feature or resumed from it.
    visits: u64,
}

impl<T> Default for Archive<T> {
    fn default() -> Self {
        Self { numbers: BTreeMap::new(), kept: Vec::new() }
    }
}

impl<T: Clone> Archive<T> {
    /// Records a state with its features and its cost. Returns true if the state is stored.
    pub fn note(&mut self, traits: &[u64], place: &T, price: u64) -> bool {
        let mut copy = None;
        let mut shared = || Rc::clone(copy.get_or_insert_with(|| Rc::new(place.clone())));
        for one in traits {
            if let Some(number) = self.numbers.get(one) {
                let kept = &mut self.kept[*number];
                kept.visits += 1;
                if price <= kept.price {
                    (kept.place, kept.price) = (shared(), price);
                }
            } else if self.kept.len() < MOST {
                self.numbers.insert(*one, self.kept.len());
                self.kept.push(Kept { place: shared(), price, visits: 1 });
            }
        }
        copy.is_some()
    }

    /// Picks a state that is rare and cheap, or `None` if the archive is empty.
    pub fn draw(&mut self, dice: &mut Dice) -> Option<Rc<T>> {
        let count = self.kept.len();
        let few = (0..RAREST_OF.min(count)).map(|_| dice.below(count as u32) as usize);
        let cost = |Kept { visits, price, .. }: &Kept<T>| (visits + 1) * price;
        let number = few.min_by_key(|number| cost(&self.kept[*number]))?;
        self.kept[number].visits += 1;
        Some(Rc::clone(&self.kept[number].place))
    }
}
