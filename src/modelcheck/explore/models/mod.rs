//! The three models of a protocol that a search can explore. Each enumerates the moves in its own
//! way, for speed, so a new kind of fault concerns all three.
//!
//! | Model | Moves | Search |
//! |---|---|---|
//! | [`transition_tables`] | Depend on one process, and are cached | Exhaustive |
//! | [`global_moves`] | Depend on the whole state, and are five times slower | Exhaustive or random |
//! | [`rollout`] | Run the processes directly | Random |
//!
//! Rollouts bypass the cache because about three quarters of their steps in Raft or PBFT are new.
//! Filling the cache would take up to twice as long as the whole search.
//!
//! Tables without FIFO links allow merging, symmetry and partial-order reduction. Declared FIFO
//! links and global moves allow only merging, which also preserves liveness. Overlays and other
//! FIFO links allow no reduction.

pub(crate) mod global_moves;
pub(crate) mod rollout;
pub(crate) mod transition_tables;
