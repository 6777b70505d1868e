//! The start of a new view with MACs: the decision procedure in figure 4 of TOCS'02.
//!
//! A MAC convinces only its receiver, so a VIEW-CHANGE can prove nothing. It merely claims that
//! requests have prepared (the set P) or pre-prepared (the set Q) at its sender. Any one claim may
//! be false, so each is checked against the other VIEW-CHANGEs.

use super::config::Config;
use super::digest::Digest;
use super::messages::{Checkpoint, PreparedClaim, ViewChange};
use super::monitors::SequenceNumber;
use super::view_change::ViewStart;
use bivalent_engine::sim::Signed;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Computes the start of a new view, or returns `None` if more VIEW-CHANGEs are needed.
pub fn view_start_from_claims(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
) -> Option<ViewStart> {
    let Checkpoint { sequence: stable, digest: state } = select_checkpoint(config, changes)?;

    // A committed request is claimed by some replica whose stable checkpoint is not after this one,
    // so claims beyond the log's capacity cannot matter.
    let claimed = changes.iter().flat_map(|change| &change.prepared).map(|claim| claim.sequence);
    let last = claimed.max().unwrap_or(stable).min(stable.saturating_add(config.log_capacity()));

    let mut order = Vec::new();
    for sequence in stable + 1..=last {
        order.push((sequence, select_request(config, changes, sequence)?));
    }

    // A null request at the end fills no gap, so its number can be used again. That is safe only
    // under condition B: one that has prepared in an earlier view may also have committed there.
    let is_unused = |&(sequence, digest): &(SequenceNumber, Digest)| {
        digest == Digest::NULL
            && count(changes, |change| claims_nothing(change, sequence)) >= config.quorum
    };
    while order.last().is_some_and(is_unused) {
        order.pop();
    }
    Some(ViewStart { stable, state: Some(state), order })
}

/// Selects the latest checkpoint from which the view can start.
fn select_checkpoint(config: &Config, changes: &[Arc<Signed<ViewChange>>]) -> Option<Checkpoint> {
    let held = changes.iter().flat_map(|change| &change.checkpoints);
    let candidates: BTreeSet<_> = held.map(|it| (it.sequence, it.digest)).collect();

    for (sequence, digest) in candidates.into_iter().rev() {
        // A quorum still has its log from there on, and a correct replica has the state.
        let checkpoint = Checkpoint { sequence, digest };
        if count(changes, |change| change.stable <= sequence) < config.quorum {
            continue;
        }
        let holders = count(changes, |change| change.checkpoints.contains(&checkpoint));
        if holders >= config.weak_quorum() {
            return Some(checkpoint);
        }
    }
    None
}

/// Selects the request for a sequence number, or returns `None` if more VIEW-CHANGEs are needed.
fn select_request(
    config: &Config,
    changes: &[Arc<Signed<ViewChange>>],
    sequence: SequenceNumber,
) -> Option<Digest> {
    let prepared = changes.iter().flat_map(|change| claims_at(&change.prepared, sequence));
    let mut claims: Vec<&PreparedClaim> = prepared.collect();
    claims.sort_by_key(|claim| Reverse((claim.view, claim.digest)));

    for claim in claims {
        // Condition A1: a quorum does not contradict the claim. If another request had committed
        // in that view or a later one, every quorum would have a correct replica that says so.
        if count(changes, |change| claim.is_consistent_with(change)) < config.quorum {
            continue;
        }

        // Condition A2: f+1 replicas vouch for it, so a Byzantine replica has not invented it.
        if count(changes, |change| claim.is_vouched_for_by(change)) >= config.weak_quorum() {
            return Some(claim.digest);
        }
    }

    // Condition B: a quorum has prepared nothing here, so nothing has committed, and the null
    // request is safe.
    if count(changes, |change| claims_nothing(change, sequence)) >= config.quorum {
        return Some(Digest::NULL);
    }
    None
}

impl PreparedClaim {
    /// True if a VIEW-CHANGE counts for condition A1: its P has nothing from a later view, and no
    /// other request from the same view.
    pub fn is_consistent_with(&self, change: &ViewChange) -> bool {
        let is_consistent = |other: &PreparedClaim| {
            other.view < self.view || (other.view == self.view && other.digest == self.digest)
        };
        change.stable < self.sequence
            && claims_at(&change.prepared, self.sequence).all(is_consistent)
    }

    /// True if a VIEW-CHANGE counts for condition A2: its Q has the request, from the same view or
    /// a later one.
    pub fn is_vouched_for_by(&self, change: &ViewChange) -> bool {
        let vouches =
            |other: &PreparedClaim| other.view >= self.view && other.digest == self.digest;
        change.stable < self.sequence && claims_at(&change.pre_prepared, self.sequence).any(vouches)
    }
}

/// True if a VIEW-CHANGE counts for condition B: its log covers `sequence`, and its P has nothing
/// there.
pub fn claims_nothing(change: &ViewChange, sequence: SequenceNumber) -> bool {
    change.stable < sequence && claims_at(&change.prepared, sequence).next().is_none()
}

/// Returns the elements of a set P or Q that are about `sequence`.
pub fn claims_at(
    claims: &[Arc<PreparedClaim>],
    sequence: SequenceNumber,
) -> impl Iterator<Item = &PreparedClaim> + Clone {
    claims.iter().map(|claim| &**claim).filter(move |claim| claim.sequence == sequence)
}

/// Counts the VIEW-CHANGEs that satisfy `condition`.
fn count(changes: &[Arc<Signed<ViewChange>>], condition: impl Fn(&ViewChange) -> bool) -> u32 {
    changes.iter().filter(|change| condition(change)).count() as u32
}
