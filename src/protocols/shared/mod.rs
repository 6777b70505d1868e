//! The code that several protocols use. Protocols do not import each other.

pub mod access;
pub(crate) mod backoff;
pub(crate) mod ballot_causes;
pub(crate) mod blocks;
pub mod broadcast;
pub mod challenge;
pub(crate) mod chosen;
pub(crate) mod common_order;
pub(crate) mod consensus;
pub(crate) mod consensus_text;
pub mod content;
pub mod events;
pub(crate) mod initial_logs;
pub(crate) mod labels;
pub(crate) mod logs;
pub mod ordering;
pub(crate) mod part;
pub mod phase_quorums;
pub(crate) mod picture;
pub(crate) mod progress;
pub mod proposals;
pub(crate) mod reasons;
pub(crate) mod roles;
pub(crate) mod rounds;
pub mod screen;
pub mod service;
pub(crate) mod stale_read;
#[cfg(test)]
pub(crate) mod swarm;
pub(crate) mod tally;
#[cfg(test)]
pub(crate) mod test_link;
#[cfg(test)]
pub(crate) mod test_process;
pub(crate) mod versions;
