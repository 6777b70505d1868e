//! Checks that the result of a step, a property or the top level does not depend on the order of a set.
//!
//! Sets are sorted here, while their order in Python is arbitrary. Code that has iterated over a set
//! therefore runs again with each rotation of the sorted order, forwards and backwards. Among those
//! orders every item is once the first and once the last, and any three items occur in all their
//! six arrangements.

use super::{Effect, Interpreter, MAX_OPERATIONS, TimerKeys};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::Difference;
use crate::value::{Items, Value};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

#[derive(Default)]
pub(super) struct SetOrder {
    /// The size of the largest set over which each line has iterated.
    sizes: BTreeMap<u32, usize>,
    /// The results of the random choices. A repetition takes them from the first run, because their
    /// positions in `choice(list(a_set))` change with the order.
    chosen: VecDeque<Value>,
    /// `None` in the first run, whose order is sorted.
    repetition: Option<Repetition>,
}

#[derive(Clone, Copy)]
struct Repetition {
    /// The only line whose sets have another order, or `None` for all lines.
    line: Option<u32>,
    rotation: usize,
    is_reversed: bool,
}

impl<'a> Interpreter<'a> {
    /// Returns the items of a set in the order in which this run iterates over them.
    pub(super) fn in_set_order(
        &mut self,
        items: Arc<Items<Value>>,
        at: SourceLocation,
    ) -> Arc<Items<Value>> {
        if items.len() < 2 {
            return items;
        }
        let Some(Repetition { line, rotation, is_reversed }) = self.set_order.repetition else {
            let size = self.set_order.sizes.entry(at.line).or_default();
            *size = items.len().max(*size);
            return items;
        };
        if line.is_some_and(|line| line != at.line) {
            return items;
        }

        let mut all = items.to_vec();
        all.rotate_left(rotation % items.len());
        if is_reversed {
            all.reverse();
        }
        Arc::new(Items::new(all))
    }

    /// True if this run repeats another with a different order of sets.
    pub(super) fn is_repetition(&self) -> bool {
        self.set_order.repetition.is_some()
    }

    /// Returns the position of a randomly chosen item, which was `index` in the first run.
    pub(super) fn position_of_choice(&mut self, items: &[Value], index: usize) -> usize {
        if !self.is_repetition() {
            self.set_order.chosen.push_back(items[index].clone());
            return index;
        }
        let chosen = self.set_order.chosen.pop_front();
        items.iter().position(|item| Some(item) == chosen.as_ref()).unwrap_or(index)
    }

    /// Repeats this finished run with other orders of sets, and records a warning if one ends
    /// differently. `create` returns the interpreter as it was before the run. `repeat` runs the code
    /// again, and returns true if its result is the same.
    pub fn check_set_order(
        &self,
        create: impl Fn() -> Interpreter<'a>,
        repeat: impl Fn(&mut Interpreter<'a>) -> bool,
    ) {
        let sizes = &self.set_order.sizes;
        let (Some(&first_line), Some(&largest)) = (sizes.keys().next(), sizes.values().max())
        else {
            return;
        };
        let single_lines = sizes.iter().map(|(line, size)| (Some(*line), *size));
        let all_lines = (sizes.len() > 1).then_some((None, largest));

        // The repetitions share the budget of one step. Running out of it counts as a difference.
        let mut operations_left = MAX_OPERATIONS;
        for (line, size) in single_lines.chain(all_lines) {
            // Two items have only two orders, which are the first two of this sequence.
            let count = if size == 2 { 2 } else { 2 * size };
            for nth in 1..count {
                let repetition = Repetition { line, rotation: nth / 2, is_reversed: nth % 2 == 1 };
                let mut other = create().limited_to(operations_left);
                other.observations = None;
                other.set_order.repetition = Some(repetition);
                other.set_order.chosen.clone_from(&self.set_order.chosen);

                let is_same = repeat(&mut other)
                    && other.variables == self.variables
                    && comparable(&other.effects) == comparable(&self.effects);
                super::add_operations((operations_left - other.operations_left).into());
                operations_left = other.operations_left;
                if !is_same {
                    return self.note_difference(line.unwrap_or(first_line), Difference::SetOrder);
                }
            }
        }
    }
}

/// The object of an effect. Only effects on the same one have an order that matters.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Target<'a> {
    Link(u32),
    Timer(&'a str, TimerKeys),
    Disk,
    Application,
}

/// Groups effects by their targets, and leaves out those that only annotate the event log.
fn comparable(effects: &[Effect]) -> BTreeMap<Target<'_>, Vec<&Effect>> {
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for effect in effects {
        let target = match effect {
            Effect::Log(_) | Effect::Ignore(_) => continue,
            Effect::Send { to, .. } => Target::Link(*to),
            Effect::SetTimer { name, keys, .. } | Effect::CancelTimer(name, keys) => {
                Target::Timer(name, *keys)
            }
            Effect::Persist(_) => Target::Disk,
            _ => Target::Application,
        };
        all.entry(target).or_default().push(effect);
    }
    all
}
