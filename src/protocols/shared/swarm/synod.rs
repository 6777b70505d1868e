//! The safety proof of Paxos, which also serves for each slot of Multi-Paxos and for the rounds of
//! Chandra-Toueg. The names P1a and P2c are from *Paxos Made Simple*.
//!
//! Suppose that a quorum votes for v in ballot b. Any higher ballot has promises from a quorum, so
//! one of them is from a voter of b. That acceptor voted before it promised (P1a), and has reported
//! this vote or a later one. By induction, all those later votes are for v. The higher ballot takes
//! the value of the latest reported vote (P2c), and so proposes v too.
//!
//! An acceptor may repeat a vote after a higher promise. That adds no voter, and the network could
//! have delayed a copy of the first message just as long.

use super::{Checked, require};
use crate::shared::phase_quorums::PhaseQuorums;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use std::collections::BTreeMap;

/// All promises, proposals and votes of a run, for ballots `B` and values `V`. A promise covers
/// every slot.
pub struct Synod<B, V> {
    pub quorums: PhaseQuorums,
    /// The highest ballot that each acceptor has promised or voted in.
    highest: BTreeMap<ProcessId, B>,
    promises: BTreeMap<B, ProcessSet>,
    /// For each slot and ballot, the proposed value and its voters.
    proposals: BTreeMap<u32, BTreeMap<B, (V, ProcessSet)>>,
}

impl<B: Copy + Ord, V: Copy + Eq> Synod<B, V> {
    pub fn new(quorums: PhaseQuorums) -> Self {
        Self {
            quorums,
            highest: BTreeMap::new(),
            promises: BTreeMap::new(),
            proposals: BTreeMap::new(),
        }
    }

    /// Records a promise.
    pub fn promise(&mut self, acceptor: ProcessId, ballot: B) {
        let highest = self.highest.entry(acceptor).or_insert(ballot);
        *highest = ballot.max(*highest);
        self.promises.entry(ballot).or_default().insert(acceptor);
    }

    /// Checks the vote that an acceptor reports for a slot, together with a promise.
    pub fn report(&self, acceptor: ProcessId, slot: u32, vote: Option<(B, V)>) -> Checked {
        let latest = self.votes_of(acceptor, slot).next_back();
        require(vote == latest, "a promise reports the acceptor's latest vote")
    }

    /// Checks and records a proposal, which may be a retransmission.
    pub fn propose(&mut self, slot: u32, ballot: B, value: V) -> Checked {
        if let Some(earlier) = self.proposal(slot, ballot) {
            return require(earlier == value, "a ballot proposes only one value");
        }

        let promised = self.promised(ballot);
        let needed = self.quorums.promises as usize;
        require(promised.len() as usize >= needed, "a proposal has promises from a quorum")?;

        // P2c. The proposer may have heard from any quorum of these acceptors. In the sorted list,
        // each report from the `needed`-th on is the latest of some quorum.
        let report = |p| self.votes_of(p, slot).rfind(|(voted, _)| *voted < ballot);
        let mut reports: Vec<Option<(B, V)>> = promised.iter().map(report).collect();
        reports.sort_by_key(|vote| vote.map(|(voted, _)| voted));
        let allows = |vote: &Option<(B, V)>| vote.is_none_or(|(_, reported)| reported == value);
        require(
            reports[needed - 1..].iter().any(allows),
            "a proposal has the value of the latest vote in a quorum, if there is one",
        )?;

        self.proposals.entry(slot).or_default().insert(ballot, (value, ProcessSet::default()));
        Ok(())
    }

    /// Checks and records a vote, which may be a retransmission.
    pub fn vote(&mut self, acceptor: ProcessId, slot: u32, ballot: B) -> Checked {
        let proposal = self.proposals.get_mut(&slot).and_then(|it| it.get_mut(&ballot));
        let (_, voters) = proposal.ok_or("an acceptor votes only for a proposal")?;
        if !voters.insert(acceptor) {
            return Ok(());
        }

        // P1a.
        let highest = self.highest.insert(acceptor, ballot);
        require(highest <= Some(ballot), "an acceptor does not vote below a promise or a vote")
    }

    /// Checks that a process may take `value` to be chosen.
    pub fn learn(&self, slot: u32, value: V) -> Checked {
        let is_chosen = self.ballots(slot).any(|(_, (proposed, voters))| {
            *proposed == value && voters.len() >= self.quorums.votes
        });
        require(is_chosen, "a value is learned only after a quorum has voted for it in one ballot")
    }

    /// Checks the promises that a proposer has counted so far.
    pub fn count_promises(&self, ballot: B, counted: ProcessSet) -> Checked {
        let are_real = counted.without(self.promised(ballot)).is_empty();
        require(are_real, "a proposer counts only promises for its current ballot")
    }

    /// Checks the votes that a proposer has counted so far.
    pub fn count_votes(&self, slot: u32, ballot: B, counted: ProcessSet) -> Checked {
        let proposal = self.proposals.get(&slot).and_then(|it| it.get(&ballot));
        let voters = proposal.map_or_default(|(_, voters)| *voters);
        require(counted.without(voters).is_empty(), "a proposer counts only votes in its ballot")
    }

    pub fn proposal(&self, slot: u32, ballot: B) -> Option<V> {
        self.proposals.get(&slot)?.get(&ballot).map(|(value, _)| *value)
    }

    /// Returns the highest slot that has a proposal, or 0.
    pub fn last_slot(&self) -> u32 {
        self.proposals.keys().next_back().copied().unwrap_or_default()
    }

    fn promised(&self, ballot: B) -> ProcessSet {
        self.promises.get(&ballot).copied().unwrap_or_default()
    }

    fn ballots(&self, slot: u32) -> impl DoubleEndedIterator<Item = (&B, &(V, ProcessSet))> {
        self.proposals.get(&slot).into_iter().flatten()
    }

    /// Returns an acceptor's votes in a slot, by increasing ballot.
    fn votes_of(&self, acceptor: ProcessId, slot: u32) -> impl DoubleEndedIterator<Item = (B, V)> {
        let voted = self.ballots(slot).filter(move |(_, (_, voters))| voters.contains(acceptor));
        voted.map(|(ballot, (value, _))| (*ballot, *value))
    }
}
