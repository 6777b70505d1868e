//! The orders in which one run of some code sees its sets, and the enumeration of all of them.
//!
//! Each set has an order of its own, even if it equals another, and keeps it until it changes. A run
//! lists the sets as it meets them. Its *plan* gives the first few an order, and leaves the rest sorted.
//! [`Plan::advance`] goes through the plans depth first, because the order of one set can decide which
//! sets follow.

use crate::value::{Identity, Items, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The size of the largest set whose orders are tried.
const MAX_ITEMS: usize = 5;

/// A set, the arbitrary part of a dict, or a call of `pop`.
struct Unordered {
    /// The number of its order. The sorted one is 0.
    order: u32,
    /// The number of its orders, or `None` if there are too many.
    count: Option<u32>,
    /// The lines that may depend on its order. If there are none, it needs no other.
    lines: Vec<u32>,
}

/// The position of a set among those that a run has met.
#[derive(Clone, Copy)]
pub(super) struct SetIndex(usize);

#[derive(Default)]
pub(super) struct Orders {
    planned: Vec<u32>,
    /// The only line that sees the last planned order, or `None` for all lines.
    only_line: Option<u32>,
    met: Vec<Unordered>,
    /// The sets by the address of their items. Holding the items keeps that address from being reused.
    sets: BTreeMap<usize, (SetIndex, Arc<Items<Value>>)>,
    dicts: Vec<(Identity, SetIndex)>,
}

impl Orders {
    fn add(&mut self, count: Option<u32>) -> SetIndex {
        let order = self.planned.get(self.met.len()).copied().unwrap_or(0);
        self.met.push(Unordered { order, count, lines: Vec::new() });
        SetIndex(self.met.len() - 1)
    }

    fn order_at(&self, SetIndex(index): SetIndex, line: u32) -> u32 {
        let is_other_line = self.only_line.is_some_and(|only| only != line);
        if is_other_line && index + 1 == self.planned.len() { 0 } else { self.met[index].order }
    }

    /// Records that a line may depend on the order of a set.
    pub fn note(&mut self, SetIndex(index): SetIndex, line: u32) {
        self.met[index].add_line(line);
    }

    /// Records that a line may depend on the order of any set so far.
    pub fn note_all(&mut self, line: u32) {
        self.met.iter_mut().for_each(|it| it.add_line(line));
    }

    /// Gives the items of a set their order. Returns `None` if they have only one.
    pub fn arrange_set(&mut self, items: &mut Arc<Items<Value>>, line: u32) -> Option<SetIndex> {
        if items.len() < 2 {
            return None;
        }

        let address = Arc::as_ptr(items).addr();
        let known = self.sets.get(&address).map(|(index, _)| *index);
        let index = known.unwrap_or_else(|| {
            let index = self.add(count_orders(items.len()));
            self.sets.insert(address, (index, items.clone()));
            index
        });

        let order = self.order_at(index, line);
        if order > 0 {
            let mut all = items.to_vec();
            permute(&mut all, order);
            *items = Arc::new(Items::new(all));
        }
        Some(index)
    }

    /// Gives the arbitrary part of a dict its order, on which any code may depend.
    pub fn arrange_dict(&mut self, part: &mut [u32], line: u32, dict: Option<Identity>) {
        let known = self.dicts.iter().find(|(it, _)| Some(*it) == dict).map(|(_, index)| *index);
        let index = known.unwrap_or_else(|| {
            let index = self.add(count_orders(part.len()));
            self.dicts.extend(dict.map(|dict| (dict, index)));
            index
        });

        self.note(index, line);
        permute(part, self.order_at(index, line));
    }

    /// Returns the position of the item that `pop` takes from a set with `size` items.
    pub fn pick(&mut self, size: usize, line: u32) -> usize {
        if size < 2 {
            return 0;
        }
        let index = self.add(u32::try_from(size).ok());
        self.note(index, line);
        self.order_at(index, line) as usize % size
    }
}

impl Unordered {
    fn add_line(&mut self, line: u32) {
        if !self.lines.contains(&line) {
            self.lines.push(line);
        }
    }

    /// Returns the number of orders that must be tried, if that is possible.
    fn needed_orders(&self) -> Option<u32> {
        if self.lines.is_empty() { Some(1) } else { self.count }
    }
}

/// The orders of the latest run, from which those of the next follow.
#[derive(Default)]
pub(super) struct Plan(Vec<Unordered>);

impl Plan {
    /// Appends the sets that a part of the first run has met.
    pub fn append(&mut self, orders: Orders) {
        self.0.extend(orders.met);
    }

    /// Takes over what a run of this plan has met.
    pub fn update(&mut self, orders: Orders) {
        let mut met = orders.met.into_iter();
        for (known, again) in self.0.iter_mut().zip(&mut met) {
            again.lines.into_iter().for_each(|line| known.add_line(line));
        }
        self.0.extend(met);
    }

    /// Returns a line that may depend on the order of a set.
    pub fn first_line(&self) -> Option<u32> {
        self.0.iter().find_map(|it| it.lines.first().copied())
    }

    /// Returns the line of a set at which the sets so far have more than `max_runs` combinations of
    /// orders, or which is too large by itself.
    pub fn line_of_excess(&self, max_runs: u64) -> Option<u32> {
        let mut runs: u64 = 1;
        for set in self.0.iter().filter(|it| !it.lines.is_empty()) {
            runs = runs.saturating_mul(set.count.map_or(u64::MAX, u64::from));
            if runs > max_runs {
                return Some(set.lines[0]);
            }
        }
        None
    }

    /// Moves to the next plan, and returns the lines of the set whose order has changed. Returns `None`
    /// after the last plan.
    pub fn advance(&mut self) -> Option<Vec<u32>> {
        loop {
            let last = self.0.last_mut()?;
            let count = last.needed_orders().expect("a set that is too large ends the enumeration");
            if last.order + 1 < count {
                last.order += 1;
                return Some(last.lines.clone());
            }
            self.0.pop();
        }
    }

    /// Returns the orders for a run of this plan.
    pub fn orders(&self, only_line: Option<u32>) -> Orders {
        let planned = self.0.iter().map(|it| it.order).collect();
        Orders { planned, only_line, ..Orders::default() }
    }
}

fn count_orders(size: usize) -> Option<u32> {
    (size <= MAX_ITEMS).then(|| (1..=size as u32).product())
}

/// Applies the permutation with this number.
fn permute<T>(items: &mut [T], mut number: u32) {
    for position in 0..items.len() {
        let options = (items.len() - position) as u32;
        items.swap(position, position + (number % options) as usize);
        number /= options;
    }
}
