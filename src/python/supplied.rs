//! The inputs that a grader supplies to a process, in place of those that its program would get.

/// The shortest jump of a racing clock, in milliseconds. No timer lasts longer.
const MIN_JUMP_MILLIS: i64 = 1_000_000;

/// Returns the reading of a racing clock that has been read `readings` times before. Equal jumps
/// would look like a stopped clock to a program whose period divides them.
pub(crate) fn racing_time(readings: u32) -> i64 {
    let nth = i64::from(readings) + 1;
    let scrambled = (nth as u64).wrapping_pow(3).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 32;
    2 * MIN_JUMP_MILLIS * nth - scrambled as i64 % MIN_JUMP_MILLIS
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SuppliedInputs {
    /// The values from which the first call of `propose` picks one at random, whatever its argument.
    /// Later calls repeat that value. Empty if the argument counts.
    pub proposals: Vec<u32>,
    pub clock: Clock,
}

/// The source of the results of `now()`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clock {
    /// The simulator's clock.
    #[default]
    Real,
    /// Always 0.
    Stopped,
    /// A clock that jumps ahead before each step that reads it. It is part of the state, so it also
    /// advances in a search.
    Racing,
}
