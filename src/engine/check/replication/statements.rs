//! The statements of correct replicas about each sequence number, and the first contradiction.

use super::{RequestId, SequenceNumber};
use crate::sim::{ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, list};
use std::collections::{BTreeMap, BTreeSet};

/// A report by one or more replicas about a sequence number: the request committed there, or the
/// state after it.
#[derive(Clone, Debug)]
pub(super) struct ReplicaStatement {
    /// The digest of the committed request or of the state.
    pub(super) digest: u64,
    /// The view in which the statement was made.
    pub(super) view: u32,
    /// The request, if it is known.
    pub(super) request: Option<RequestId>,
    /// The replicas that made the statement, each with the step at which it first did.
    pub(super) replicas: Vec<(ProcessId, u32)>,
}

/// The commits or states that correct replicas reported for each sequence number, and the first
/// contradiction.
#[derive(Clone, Debug, Default)]
pub(super) struct ReplicaStatements {
    pub(super) by_sequence: BTreeMap<SequenceNumber, Vec<ReplicaStatement>>,
    pub(super) faulty: ProcessSet,
    pub(super) conflict: Option<(SequenceNumber, ReplicaStatement, ReplicaStatement)>,
}

impl ReplicaStatements {
    pub(super) fn record(
        &mut self,
        sequence: SequenceNumber,
        (p, step): (ProcessId, u32),
        claim: ReplicaStatement,
    ) {
        if self.faulty.contains(p) {
            return;
        }
        let claims = self.by_sequence.entry(sequence).or_default();
        match claims.iter_mut().find(|known| known.digest == claim.digest) {
            Some(known) if known.replicas.iter().any(|(q, _)| *q == p) => {}
            Some(known) => known.replicas.push((p, step)),
            None => claims.push(ReplicaStatement { replicas: vec![(p, step)], ..claim }),
        }
        if let [one, other, ..] = &claims[..]
            && self.conflict.is_none()
        {
            self.conflict = Some((sequence, one.clone(), other.clone()));
        }
    }

    /// Excludes `p` as faulty. Violations from the time when it was correct remain.
    pub(super) fn exclude_faulty(&mut self, p: ProcessId) {
        if self.faulty.insert(p) {
            for claims in self.by_sequence.values_mut() {
                claims.iter_mut().for_each(|claim| claim.replicas.retain(|(q, _)| *q != p));
                claims.retain(|claim| !claim.replicas.is_empty());
            }
            self.by_sequence.retain(|_, claims| !claims.is_empty());
        }
    }

    pub(super) fn conflict_steps(&self) -> Vec<u32> {
        let conflict = self.conflict.iter();
        let claims = conflict.flat_map(|(_, one, other)| [one, other]);
        let steps: BTreeSet<u32> =
            claims.flat_map(|claim| claim.replicas.iter().map(|(_, step)| *step)).collect();
        steps.into_iter().collect()
    }

    pub(super) fn fingerprint(&self) -> u128 {
        let says: Vec<(SequenceNumber, Vec<u64>)> = self
            .by_sequence
            .iter()
            .map(|(sequence, claims)| {
                (*sequence, claims.iter().map(|claim| claim.digest).collect())
            })
            .collect();
        digest_of(&(says, self.faulty, self.conflict.is_some()))
    }
}

pub(super) fn list_replicas(claim: &ReplicaStatement, language: Language) -> String {
    list(language, claim.replicas.iter().map(|(p, _)| p))
}
