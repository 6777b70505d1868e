//! Places that random runs have come to, kept so that later runs can go on from the rare ones.

use bivalent_engine::sim::Dice;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The rarest of so many places is taken.
const RAREST_OF: usize = 32;

/// So many traits are kept, which bounds the memory.
const MOST: usize = 2_000;

/// For each trait, the cheapest place known that has it.
pub struct Archive<T> {
    numbers: BTreeMap<u64, usize>,
    kept: Vec<Kept<T>>,
}

struct Kept<T> {
    place: Rc<T>,
    price: u64,
    /// How often runs came there, or began there.
    visits: u64,
}

impl<T> Default for Archive<T> {
    fn default() -> Self {
        Self { numbers: BTreeMap::new(), kept: Vec::new() }
    }
}

impl<T: Clone> Archive<T> {
    /// Notes a place with these traits, and its price. Returns true if it is kept.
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

    /// A place that is rare and cheap, if any is known.
    pub fn draw(&mut self, dice: &mut Dice) -> Option<Rc<T>> {
        let count = self.kept.len();
        let few = (0..RAREST_OF.min(count)).map(|_| dice.below(count as u32) as usize);
        let cost = |Kept { visits, price, .. }: &Kept<T>| (visits + 1) * price;
        let number = few.min_by_key(|number| cost(&self.kept[*number]))?;
        self.kept[number].visits += 1;
        Some(Rc::clone(&self.kept[number].place))
    }
}
