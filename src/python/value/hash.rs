//! The two hashes of a value.
//!
//! A search identifies states and messages by their hashes, so `Hash` covers all that `Eq` compares.
//! The digest of a run is stored in links, and cannot change. It leaves out the order of a dict, and
//! whether a collection is frozen or a deque.

use super::{Items, Missing, Value};
use std::hash::{Hash, Hasher};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Search,
    Digest,
}

impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.write_hash(hasher, Purpose::Search);
    }
}

impl Value {
    /// Adds the value to the digest of a run.
    pub fn digest(&self, hasher: &mut impl Hasher) {
        self.write_hash(hasher, Purpose::Digest);
    }

    /// Hashes like an enum with the default representation. The digests of links depend on the numbers.
    fn write_hash(&self, hasher: &mut impl Hasher, purpose: Purpose) {
        let (tag, items) = match self {
            Self::None => return 0_isize.hash(hasher),
            Self::Bool(is) => return (1_isize, is).hash(hasher),
            Self::Int(number) => return (2_isize, number).hash(hasher),
            Self::Text(text) => return (3_isize, text).hash(hasher),
            Self::Tuple(items) => (4_isize, items),
            Self::List(items) => (5, items),
            Self::Set(items) => (6, items),
            Self::Dict(entries) => return write_dict(entries, hasher, purpose),
            Self::Function(callable) => return (8_isize, callable).hash(hasher),
            Self::Record(fields) => (9, fields),
            Self::Member(index, class) => return (10_isize, class, index).hash(hasher),
        };

        (tag, items.len()).hash(hasher);
        for item in items.iter() {
            item.write_hash(hasher, purpose);
        }
        if let Some(class) = &items.class {
            class.hash(hasher);
        }

        let is_frozen = items.identity.is_none() && !matches!(self, Self::Tuple(_));
        if is_frozen && purpose == Purpose::Search {
            hasher.write_u8(FROZEN);
        }
        if items.is_deque() && purpose == Purpose::Search {
            hasher.write_u8(DEQUE);
        }
    }
}

/// Marks that no other part of a hash starts with.
const FROZEN: u8 = 0xf0;
const ORDERED: u8 = 0xf1;
const DEQUE: u8 = 0xf2;

fn write_dict(entries: &Items<(Value, Value)>, hasher: &mut impl Hasher, purpose: Purpose) {
    (7_isize, entries.len()).hash(hasher);
    for (key, value) in entries.iter() {
        key.write_hash(hasher, purpose);
        value.write_hash(hasher, purpose);
    }

    match entries.missing() {
        None => {}
        Some(Missing::Counter) => 0_isize.hash(hasher),
        Some(Missing::Default(value)) => {
            1_isize.hash(hasher);
            value.write_hash(hasher, purpose);
        }
    }

    if purpose == Purpose::Search {
        if entries.identity.is_none() {
            hasher.write_u8(FROZEN);
        }
        if let Some(order) = &entries.order {
            hasher.write_u8(ORDERED);
            order.indexes.iter().for_each(|index| hasher.write_u32(*index));
            order.arbitrary.iter().for_each(|arbitrary| arbitrary.hash(hasher));
        }
    }
}
