//! The inputs that a grader supplies to a process, in place of those that its program would get.

/// The time by which a racing clock jumps, in milliseconds. No timer lasts longer.
pub(crate) const CLOCK_JUMP_MILLIS: i64 = 1_000_000;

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
