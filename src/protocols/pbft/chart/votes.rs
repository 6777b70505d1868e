//! The normal case of a chart: the proposal, each correct replica's votes, and its result.

use super::record::{Mail, Record, Row};
use super::story::proposals;
use super::{identifier, mark, message, without_copies};
use crate::pbft::digest::Digest;
use crate::pbft::messages::View;
use crate::pbft::monitors::SequenceNumber;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{ChartMark, ChartPhase, ChartView, Fate, MarkNote};

/// The number of replicas up to which a chart also has the votes that are in no tally.
const MAX_REPLICAS_WITH_ALL_VOTES: u32 = 5;

/// The number of replicas up to which votes have arrows.
const MAX_REPLICAS_WITH_ARROWS: u32 = 10;

/// One replica's part in the view that is being charted.
#[derive(Clone, Copy)]
struct Seat<'a> {
    sequence: SequenceNumber,
    view: View,
    p: ProcessId,
    row: &'a Row,
}

/// Returns the senders of the votes for a request that a replica has counted, with their steps.
fn counted(row: &Row, phase: ChartPhase, digest: Digest) -> Vec<(u32, ProcessId)> {
    let is_counted = |it: &&Mail| (it.phase, it.digest, it.fate) == (phase, digest, Fate::Arrived);
    row.inbox.iter().filter(is_counted).map(|mail| (mail.ended, mail.from)).collect()
}

/// Creates a tally of at most `size` different voters, from votes in the order of their counting.
fn tally(
    seat: Seat<'_>,
    phase: ChartPhase,
    digest: Digest,
    votes: &[(u32, ProcessId)],
    size: u32,
) -> ChartMark {
    let mut tally = mark(phase, seat.p, (digest, 0));
    for &(step, voter) in votes {
        if (tally.voters.len() as u32) < size && !tally.voters.contains(&voter.0) {
            tally.voters.push(voter.0);
            tally.step = tally.step.max(step);
        }
    }
    tally
}

/// Returns the execution or the commit of a replica.
fn result(p: ProcessId, row: &Row) -> Option<ChartMark> {
    let result = mark(ChartPhase::Execute, p, row.executed.or(row.committed)?);
    Some(ChartMark { note: row.executed.is_none().then_some(MarkNote::Unexecuted), ..result })
}

/// Returns the proposal that a backup has received.
fn received_proposal(Seat { p, row, .. }: Seat<'_>) -> Option<ChartMark> {
    if let Some(accepted) = row.accepted {
        let (note, other) = (row.attached.map(|_| MarkNote::Swapped), row.attached.map(identifier));
        return Some(ChartMark { note, other, ..mark(ChartPhase::PrePrepare, p, accepted) });
    }

    let fate = if row.refusal.is_some() { Fate::Uncounted } else { Fate::Arrived };
    let mail = row.inbox.iter().find(|it| (it.phase, it.fate) == (ChartPhase::PrePrepare, fate))?;
    Some(ChartMark { note: row.refusal, ..mark(mail.phase, p, (mail.digest, mail.ended)) })
}

impl Record {
    /// Adds the marks and messages of the three phases. `is_last` is true for the latest view.
    pub(super) fn add_votes(&self, part: &mut ChartView, sequence: SequenceNumber, is_last: bool) {
        let view = part.view;
        let Some(rows) = self.slots.get(&(sequence, view)) else { return };
        let primary = self.config.primary(view);
        let proposed = proposals(rows);
        part.marks.extend(proposed.iter().map(|it| mark(ChartPhase::Propose, primary, *it)));

        let conflict = self.conflict.filter(|it| it.sequence == sequence);
        let is_live = is_last && conflict.is_none();
        for (p, row) in self.config.replica_ids().zip(rows) {
            let seat = Seat { sequence, view, p, row };

            // The progress of a Byzantine replica proves nothing, unless it was correct at the time.
            let is_witness = conflict.is_some_and(|it| it.sides.contains(&(view, p)));
            if !self.byzantine.contains(p) || is_witness {
                part.marks.extend(received_proposal(seat).filter(|_| p != primary));
                part.marks.extend(self.prepare_tally(seat));
                part.marks.extend(self.commit_tally(seat, is_live && proposed.len() == 1));
                part.marks.extend(result(p, row));
            }

            for mail in without_copies(&row.inbox) {
                let fate = match mail.phase {
                    ChartPhase::PrePrepare => self.fate_of_proposal(part, mail, is_last),
                    _ => self.fate_of_vote(part, mail, is_live),
                };
                part.messages.extend(fate.map(|fate| message(&Mail { fate, ..*mail })));
            }
        }
    }

    /// Counts the primary's proposal, the replica's own PREPARE, and those of others.
    fn prepare_tally(&self, seat: Seat<'_>) -> Option<ChartMark> {
        let Seat { view, p, row, .. } = seat;
        let (digest, accepted_at) = row.accepted?;
        let mut votes = counted(row, ChartPhase::Prepare, digest);
        votes.compact_sort();
        votes.splice(0..0, [(accepted_at, self.config.primary(view)), (accepted_at, p)]);

        // A replica that lacks the request itself is not prepared, however many votes it has.
        let size = self.config.quorum - u32::from(row.prepared.is_none());
        let mut tally = tally(seat, ChartPhase::Prepare, digest, &votes, size);
        let Some((_, step)) = row.prepared else {
            return (tally.voters.len() > 1).then_some(tally);
        };

        let later = self.changes.range(view..).filter(|(other, _)| **other > view);
        let mut reports = later.flat_map(|(_, change)| &change.reports);
        let is_late = reports.any(|report| report.change.signer() == p && report.step < step);
        tally.note = is_late.then_some(MarkNote::Late);
        Some(ChartMark { step, ..tally })
    }

    /// Counts the COMMITs of a replica that is prepared, or that `may_prepare` yet.
    fn commit_tally(&self, seat: Seat<'_>, may_prepare: bool) -> Option<ChartMark> {
        let Seat { sequence, view, p, row } = seat;
        let (digest, _) = row.prepared.or(row.accepted.filter(|_| may_prepare))?;
        let quorum = self.config.quorum;

        // One slot is kept for the replica's own COMMIT, without which it cannot commit.
        let mut votes = counted(row, ChartPhase::Commit, digest);
        votes.retain(|(step, _)| row.committed.is_none_or(|(_, last)| *step <= last));
        votes.compact_sort();
        let others = tally(seat, ChartPhase::Commit, digest, &votes, quorum - 1).voters;
        votes.retain(|(_, voter)| others.contains(&voter.0));
        votes.extend(row.prepared.map(|(_, step)| (step, p)));
        votes.compact_sort_by_key(|(step, _)| *step);

        // A replica commits a request only once, but votes for it again in each later view.
        let mut so_far = self.slots_of(sequence).filter(|(other, _)| *other <= view);
        let has_committed = so_far.any(|(_, rows)| rows[p.0 as usize].committed.is_some());
        let tally =
            tally(seat, ChartPhase::Commit, digest, &votes, quorum - u32::from(!has_committed));
        (!tally.voters.is_empty()).then_some(tally)
    }

    /// Returns the fate with which a PRE-PREPARE is drawn, or `None` if it is left out.
    fn fate_of_proposal(&self, part: &ChartView, mail: &Mail, is_last: bool) -> Option<Fate> {
        let tile = part.mark(ChartPhase::PrePrepare, mail.to.0);
        match mail.fate {
            _ if self.byzantine.contains(mail.to) && self.byzantine.contains(mail.from) => None,
            _ if let Some(tile) = tile => {
                (tile.request == Some(identifier(mail.digest))).then_some(Fate::Arrived)
            }
            Fate::InFlight => is_last.then_some(Fate::InFlight),
            Fate::Lost => (!self.is_away(mail.to, mail.ended)).then_some(Fate::Lost),
            fate => Some(fate),
        }
    }

    /// Returns the fate with which a PREPARE or a COMMIT is drawn, or `None` if it is left out.
    fn fate_of_vote(&self, part: &ChartView, mail: &Mail, is_live: bool) -> Option<Fate> {
        let replicas = self.config.replicas;
        let has_room = replicas <= MAX_REPLICAS_WITH_ALL_VOTES;
        if replicas > MAX_REPLICAS_WITH_ARROWS || mail.from == mail.to {
            return None;
        }

        let tally = part.mark(mail.phase, mail.to.0);
        let is_short = tally.is_none_or(|it| (it.voters.len() as u32) < self.config.quorum);
        let is_contested = part.proposals().len() > 1;
        if mail.fate == Fate::InFlight {
            let is_awaited =
                !self.byzantine.contains(mail.to) && (is_short || has_room && !is_contested);
            return (is_live && is_awaited).then_some(Fate::InFlight);
        }

        // Besides the votes in it, a tally that is short shows why it has no others.
        let tally = tally?;
        let matches = tally.request == Some(identifier(mail.digest));
        let is_explained = self.is_away(mail.from, mail.ended) || self.is_away(mail.to, mail.ended);
        match mail.fate {
            Fate::Arrived if matches => {
                (has_room || tally.voters.contains(&mail.from.0)).then_some(Fate::Arrived)
            }
            _ if !is_short || !has_room => None,
            Fate::Lost => (matches && !is_explained).then_some(Fate::Lost),
            _ => (mail.phase == ChartPhase::Prepare).then_some(Fate::Uncounted),
        }
    }

    /// True if a replica is down, paused or cut off at a step.
    fn is_away(&self, p: ProcessId, step: u32) -> bool {
        self.outages.iter().any(|outage| outage.process == p.0 && outage.covers(step))
    }

    /// Returns the two results that differ at a sequence number, if any do.
    pub(super) fn conflict_marks(&self, sequence: SequenceNumber) -> Vec<ChartMark> {
        let sides =
            self.conflict.iter().filter(|it| it.sequence == sequence).flat_map(|it| it.sides);
        sides
            .filter_map(|(view, p)| result(p, &self.slots[&(sequence, view)][p.0 as usize]))
            .collect()
    }
}
