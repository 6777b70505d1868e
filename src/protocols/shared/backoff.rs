//! Exponential backoff.

/// The maximum number of doublings. It lets the default waits grow to minutes.
const MAX_DOUBLINGS: u32 = 10;

/// Returns the factor by which a wait has grown after a number of failed attempts.
pub fn backoff_factor(failures: u32) -> u64 {
    1 << failures.min(MAX_DOUBLINGS)
}
