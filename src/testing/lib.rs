//! Sample sizes for tests that check a property on many seeds or inputs.
//!
//! Such a test takes a small, fixed sample, so that it ends within seconds without optimization.
//! With `BIVALENT_SAMPLE=all`, which `make test-all` sets, it takes everything.
//!
//! A table of regressions or expected results must not be sampled; see `docs/testing.md`.

/// The small sample of a list has one item in this many. It is prime, so that it also varies among
/// items that repeat with a short period, such as languages.
const STRIDE: usize = 11;

/// True if tests take all their seeds and inputs.
pub fn is_full_sample() -> bool {
    std::env::var_os("BIVALENT_SAMPLE").is_some_and(|value| value == "all")
}

/// Returns `all` for a full sample, and otherwise `few`.
pub fn sample_size<T>(few: T, all: T) -> T {
    if is_full_sample() { all } else { few }
}

/// Returns all items for a full sample, and otherwise some at equal distances, from the first.
pub fn sample<I: IntoIterator>(items: I) -> impl Iterator<Item = I::Item> {
    items.into_iter().step_by(sample_size(STRIDE, 1))
}
