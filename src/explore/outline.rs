//! The outline of a value: what is left of it without its numbers.

use crate::sim::Digest;
use std::hash::{Hash, Hasher};

/// Longer collections count as equally long.
const MANY: usize = 3;

/// A hash of the variants and sizes in a value. Values share it that differ only in who takes part, and in their
/// ballots or terms.
pub(super) fn outline(value: &impl Hash) -> u64 {
    let mut outline = Outline(Digest::default());
    value.hash(&mut outline);
    outline.finish()
}

struct Outline(Digest);

impl Hasher for Outline {
    fn finish(&self) -> u64 {
        self.0.finish()
    }

    /// Numbers and texts come here.
    fn write(&mut self, _: &[u8]) {}

    fn write_isize(&mut self, variant: isize) {
        self.0.write_isize(variant);
    }

    fn write_usize(&mut self, length: usize) {
        self.0.write_usize(length.min(MANY));
    }
}
