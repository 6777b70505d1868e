//! Replacements for functions of the standard library that add much to the download.

use std::cmp::Ordering;

/// Stable sorting that is compiled once. Each use of the standard library's sort adds about 1 kB to
/// the compressed program; it is faster, so hot loops should keep it.
pub trait CompactSort<T> {
    fn compact_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn compact_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.compact_sort_by(|a, b| key(a).cmp(&key(b)));
    }

    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        self.compact_sort_by(T::cmp);
    }
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        for (index, other) in swaps.into_iter().enumerate() {
            self.swap(index, other);
        }
    }
}

/// Returns, for each index in turn, the index to swap it with so that the items end up sorted.
fn sorting_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|a, b| compare(*a, *b));
    for index in 0..len {
        // Follow the item through the earlier swaps.
        while order[index] < index {
            order[index] = order[order[index]];
        }
    }
    order
}

/// Collecting into a `BTreeMap` or a `BTreeSet` by insertion. Their own `collect` sorts first, with a
/// copy of the standard library's sort for each type.
pub trait CompactCollect: Iterator + Sized {
    fn compact_collect<C: Default + Extend<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> CompactCollect for I {}

/// Parses a decimal number without an exponent, such as `-12.5`. The standard parser needs a table
/// of 10 kB to round the last bit correctly.
pub fn parse_decimal(text: &str) -> Option<f64> {
    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    let digits = text.trim_prefix(['-', '+']);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let append = |value: f64, digit: char| Some(value * 10.0 + f64::from(digit.to_digit(10)?));
    let value = whole.chars().chain(fraction.chars()).try_fold(0.0, append)?;
    let scale = fraction.chars().fold(1.0, |scale, _| scale * 10.0);
    (whole.len() + fraction.len() > 0).then_some(sign * value / scale)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorts_like_the_standard_library() {
        for len in 0..60_u32 {
            let mut items: Vec<_> = (0..len).map(|n| ((n * n * 7 + len * n) % 13, n)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            items.compact_sort_by_key(|item| item.0);
            assert_eq!(items, expected);
        }
    }

    #[test]
    fn parses_decimals_like_the_standard_library() {
        for text in ["16", "-12.5", "+3.", ".25", "17.6", "", ".", "-", "1.2.3", "4px"] {
            assert_eq!(parse_decimal(text), text.parse().ok(), "{text}");
        }
    }
}
