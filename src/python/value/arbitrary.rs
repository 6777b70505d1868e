//! Dicts whose order comes from a set, and so is arbitrary in Python.
//!
//! Such a dict carries a mark into variables, messages and the disk. Each step that starts with it is
//! repeated with its other orders, which shows whether the order matters. A change of the order
//! removes the mark, and the repetitions of that step then set it again.

use super::dict::{Entry, Order};
use super::{Identity, Items, Measure, Value};
use std::sync::Arc;

/// The part of a dict's order that is arbitrary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Arbitrary {
    /// The line that has iterated over the set.
    line: u32,
    /// The first and the last position whose key may be another.
    first: usize,
    last: usize,
}

/// Reorders the arbitrary part of a dict. It also gets the line of the set, and the dict's identity.
type Arrange<'a> = &'a mut dyn FnMut(&mut [u32], u32, Option<Identity>);

impl Value {
    /// Returns the value with each marked dict in it rearranged, or `None` if it has none.
    pub(crate) fn rearranged(&self, arrange: Arrange<'_>) -> Option<Self> {
        let value = self.replace_parts(&mut |part| part.rearranged(arrange));
        let Self::Dict(entries) = self else { return value };
        let Some(Arbitrary { line, first, last }) = entries.arbitrary() else { return value };

        let mut value = value.unwrap_or_else(|| self.clone());
        if let Self::Dict(copy) = &mut value
            && let Some(order) = &mut Arc::make_mut(copy).order
        {
            arrange(&mut order.indexes[first..=last], line, entries.identity);
        }
        Some(value)
    }

    /// Returns the value with the items of each set as `arrange` leaves them. The sets of the result may
    /// be unsorted, so it is only for a text.
    pub(crate) fn with_unsorted_sets(
        &self,
        arrange: &mut dyn FnMut(&mut Arc<Items<Self>>),
    ) -> Self {
        let mut value = self.clone();
        if let Self::Set(items) = &mut value {
            arrange(items);
        }
        if self.size().depth < 2 || self.is_process() {
            return value;
        }

        let mut visit = |part: &mut Self| *part = part.with_unsorted_sets(arrange);
        match &mut value {
            Self::Tuple(items) | Self::List(items) | Self::Set(items) | Self::Record(items) => {
                Arc::make_mut(items).all.iter_mut().for_each(visit);
            }
            Self::Dict(entries) => {
                for (key, value) in &mut Arc::make_mut(entries).all {
                    visit(key);
                    visit(value);
                }
            }
            _ => {}
        }
        value
    }

    /// Marks the dicts in `own` that have another order in `other`, because of a set on `line`.
    /// Returns false if the values differ in anything else.
    pub(crate) fn merge_orders(own: &mut [Self], other: &[Self], line: u32) -> bool {
        own.len() == other.len() && own.iter_mut().zip(other).all(|(a, b)| a.merge_order(b, line))
    }

    fn merge_order(&mut self, other: &Self, line: u32) -> bool {
        if self == other {
            return true;
        }
        match (self, other) {
            (Self::Tuple(a), Self::Tuple(b))
            | (Self::List(a), Self::List(b))
            | (Self::Record(a), Self::Record(b)) => {
                a.has_same_form(b) && Self::merge_orders(&mut Arc::make_mut(a).all, b, line)
            }
            (Self::Dict(a), Self::Dict(b)) if a.has_same_form(b) => {
                let a = Arc::make_mut(a);
                a.mark_differing_positions(b, line);
                let mut pairs = a.all.iter_mut().zip(b.iter());
                pairs.all(|(a, b)| a.0 == b.0 && a.1.merge_order(&b.1, line))
            }
            _ => false,
        }
    }
}

impl<T> Items<T> {
    /// True if two collections can differ only in their items and their order.
    fn has_same_form(&self, other: &Self) -> bool {
        self.len() == other.len()
            && self.identity.is_some() == other.identity.is_some()
            && self.is_deque() == other.is_deque()
            && (&self.missing, &self.class) == (&other.missing, &other.class)
    }
}

impl Items<Entry> {
    fn arbitrary(&self) -> Option<Arbitrary> {
        self.order.as_ref()?.arbitrary
    }

    fn mark_differing_positions(&mut self, other: &Self, line: u32) {
        let differs = |nth: &usize| self.index_of_nth(*nth) != other.index_of_nth(*nth);
        let mut differing = (0..self.len()).filter(differs);
        let (Some(first), Some(last)) = (differing.next(), differing.next_back()) else { return };

        let known = self.arbitrary().unwrap_or(Arbitrary { line, first, last });
        let arbitrary =
            Some(Arbitrary { first: known.first.min(first), last: known.last.max(last), ..known });
        self.order = Some(Box::new(Order { indexes: self.indexes().collect(), arbitrary }));
    }
}
