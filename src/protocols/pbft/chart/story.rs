//! Chooses the sequence number that a run is about, and the views that tell what became of it.

use super::record::{Change, Exchange, Record, Row};
use crate::pbft::digest::Digest;
use crate::pbft::messages::View;
use crate::pbft::monitors::SequenceNumber;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{ChartPhase, OutageKind};

/// The subject of a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChartStory {
    pub sequence: SequenceNumber,
    /// The step from which the run is about this sequence number.
    pub since: u32,
    /// True if the client is shown for as long as its request meets no rival and no view change.
    pub has_client: bool,
    /// True if correct replicas have different results for the sequence number.
    pub is_disputed: bool,
}

/// Returns the requests that a primary has proposed, each with the first step that did.
pub(super) fn proposals(rows: &[Row]) -> Vec<(Digest, u32)> {
    let mut found: Vec<(Digest, u32)> = Vec::new();
    let mail = rows.iter().flat_map(|row| &row.inbox);
    for mail in mail.filter(|mail| mail.phase == ChartPhase::PrePrepare) {
        match found.iter_mut().find(|(digest, _)| *digest == mail.digest) {
            Some((_, step)) => *step = mail.sent.min(*step),
            None => found.push((mail.digest, mail.sent)),
        }
    }
    found
}

/// The choice of the sequence number.
impl Record {
    /// Returns the story of the run up to the last step that has been read.
    pub fn story(&self) -> ChartStory {
        let sequence = self.conflict.map_or_else(|| self.main_number(), |it| it.sequence);
        ChartStory {
            sequence,
            since: self.story_step,
            has_client: self.is_plain(sequence),
            is_disputed: self.conflict.is_some(),
        }
    }

    /// Returns the sequence numbers that any message has named, in ascending order.
    pub(super) fn numbers(&self) -> Vec<SequenceNumber> {
        let is_used = |row: &Row| !row.inbox.is_empty() || row.prepared.is_some();
        let used = self.slots.iter().filter(|(_, rows)| rows.iter().any(is_used));
        let mut numbers: Vec<_> = used.map(|((sequence, _), _)| *sequence).collect();
        numbers.dedup();
        numbers
    }

    fn main_number(&self) -> SequenceNumber {
        let mut numbers = self.numbers();
        numbers.retain(|sequence| *sequence > self.story_floor);
        let first =
            |test: &dyn Fn(SequenceNumber) -> bool| numbers.iter().copied().find(|it| test(*it));

        // A record that lacks the start of the run also lacks the ends of its first numbers.
        let settled = if self.first > 0 { numbers.first().copied() } else { None };
        first(&|it| {
            self.rivals(it) > 1 || self.changes.keys().any(|view| self.has_fault(it, *view))
        })
        .or_else(|| first(&|it| self.has_differing_replies(it)))
        .or_else(|| self.number_of_view_change())
        .or_else(|| first(&|it| Some(it) != settled && !self.is_done(it, u32::MAX)))
        .or_else(|| self.number_of_open_request(numbers.last().copied()))
        .unwrap_or(self.story_floor + 1)
    }

    /// Returns the latest number, or the one after it if a request still has none.
    fn number_of_open_request(&self, latest: Option<SequenceNumber>) -> Option<SequenceNumber> {
        let is_open = |it: &Exchange| it.accepted.is_none() && it.executed_by.is_empty();
        let is_waiting = self.exchanges.values().any(is_open) && !self.config.fast_reads;
        latest.map(|latest| latest.saturating_add(u32::from(is_waiting)))
    }

    /// Counts the different requests that have been proposed for a sequence number.
    fn rivals(&self, sequence: SequenceNumber) -> usize {
        let all = self.slots_of(sequence).flat_map(|(_, rows)| proposals(rows));
        let mut digests: Vec<Digest> = all.map(|(digest, _)| digest).collect();
        digests.compact_sort();
        digests.dedup();
        digests.len()
    }

    /// Returns a number that the story's first view change carries, or else the one that it is for.
    fn number_of_view_change(&self) -> Option<SequenceNumber> {
        let (change, step) = self.changes.values().find_map(|change| {
            let step = self.first_correct_report(change).filter(|step| *step > self.story_step)?;
            Some((change, step))
        })?;

        let claims = change.reports.iter().flat_map(|report| &report.change.prepared);
        let carried =
            claims.map(|claim| claim.sequence).filter(|it| self.slots_of(*it).next().is_some());
        let unfinished = carried.clone().filter(|it| !self.is_done(*it, step)).min();
        let mut later = self.story_floor + 1..;
        unfinished.or(carried.max()).or_else(|| later.find(|it| !self.is_done(*it, step)))
    }

    fn first_correct_report(&self, change: &Change) -> Option<u32> {
        let correct =
            change.reports.iter().filter(|it| !self.byzantine.contains(it.change.signer()));
        correct.map(|report| report.step).min()
    }

    /// True if some replica, and every correct one that was up, had passed a number before `step`.
    fn is_done(&self, sequence: SequenceNumber, step: u32) -> bool {
        let has_passed = |p: ProcessId| {
            let own = self.slots_of(sequence).find_map(|(_, rows)| rows[p.0 as usize].executed);
            own.map_or(self.last_executed[p.0 as usize] >= sequence, |(_, at)| at < step)
        };
        let is_excused = |p: ProcessId| {
            let mut own = self.outages.iter().filter(|it| it.process == p.0);
            self.byzantine.contains(p)
                || own.any(|it| it.kind != OutageKind::Pause && it.covers(step))
        };
        self.config.replica_ids().any(has_passed)
            && self.config.replica_ids().all(|p| has_passed(p) || is_excused(p))
    }

    /// True if a sequence number has met neither a second request nor a view change.
    pub(super) fn is_plain(&self, sequence: SequenceNumber) -> bool {
        let is_disputed = self.conflict.is_some_and(|it| it.sequence == sequence);
        !is_disputed && self.rivals(sequence) < 2 && self.views_of(sequence).len() == 1
    }
}

/// The choice of the views.
impl Record {
    /// Returns the views that concern a sequence number, in ascending order. There is at least one.
    pub(super) fn views_of(&self, sequence: SequenceNumber) -> Vec<View> {
        let start = self.first_view(sequence);
        let proposed = self.slots_of(sequence).filter(|(_, rows)| !proposals(rows).is_empty());
        let proposed: Vec<View> = proposed.map(|(view, _)| view).collect();
        let committed = self.first_commit(sequence);

        let mut views = vec![start];
        for (&view, change) in self.changes.iter().filter(|(view, _)| **view > start) {
            let is_real = change.begun.is_some() || self.first_correct_report(change).is_some();

            // After a commit, only a view that proposes the number, or the next attempt, adds anything.
            let is_covered = change.reports.iter().any(|it| it.change.stable >= sequence);
            let is_idle = committed.is_some_and(|it| it < view && (is_covered || view > it + 1));
            if proposed.contains(&view) || is_real && !is_idle {
                views.push(view);
            }
        }

        let last = self.last_view(sequence, &views);
        views.retain(|view| *view <= last.max(start));
        views
    }

    /// Returns the view that was active when the request for a sequence number was issued.
    fn first_view(&self, sequence: SequenceNumber) -> View {
        let first = self
            .slots_of(sequence)
            .find_map(|(view, rows)| Some((view, *proposals(rows).first()?)));
        let issued = first.and_then(|(_, (digest, _))| Some(self.exchange_of(digest)?.1.issued));
        let (limit, step) =
            (first.map_or(View::MAX, |(view, _)| view), issued.unwrap_or(self.story_step));

        let has_begun = |change: &Change| change.begun.as_ref().is_some_and(|(_, at)| *at < step);
        let active = self.changes.range(..=limit).rfind(|(_, change)| has_begun(change));
        let unrecorded =
            first.filter(|(view, _)| !self.changes.contains_key(view)).map(|(view, _)| view);
        active.map(|(view, _)| *view).max(unrecorded).unwrap_or(0)
    }

    /// Returns the view with which a story ends: that of a conflict, or else the one by which all
    /// have the result and one view change has carried it.
    fn last_view(&self, sequence: SequenceNumber, views: &[View]) -> View {
        if let Some(conflict) = self.conflict.filter(|it| it.sequence == sequence) {
            return conflict.sides[0].0.max(conflict.sides[1].0);
        }
        let Some(first) = self.first_commit(sequence) else { return View::MAX };
        if !self.is_done(sequence, u32::MAX) {
            return View::MAX;
        }

        let prepared = self.views_with(sequence, |row| row.prepared.is_some());
        let carrying = prepared.into_iter().find(|view| *view > views[0] && *view >= first);
        let faulty = views.iter().copied().find(|view| self.has_fault(sequence, *view));
        let last_result = self.views_with(sequence, |row| row.committed.is_some()).last().copied();
        carrying.map_or(View::MAX, |view| view.max(faulty.max(last_result).unwrap_or(0)))
    }

    /// Returns the views in which the row of a correct replica passes a test, in ascending order.
    fn views_with(&self, sequence: SequenceNumber, test: fn(&Row) -> bool) -> Vec<View> {
        let correct = || self.config.replica_ids().filter(|p| !self.byzantine.contains(*p));
        let passes = |rows: &[Row]| correct().any(|p| test(&rows[p.0 as usize]));
        self.slots_of(sequence).filter(|(_, rows)| passes(rows)).map(|(view, _)| view).collect()
    }

    fn first_commit(&self, sequence: SequenceNumber) -> Option<View> {
        self.views_with(sequence, |row| row.committed.is_some()).first().copied()
    }

    fn view_of_lie(&self, sequence: SequenceNumber) -> Option<View> {
        self.slots_of(sequence).find(|(_, rows)| proposals(rows).len() > 1).map(|(view, _)| view)
    }

    /// Orders the views of a sequence number by how much they are needed, for a picture that has no
    /// room for all.
    pub(super) fn by_priority(&self, sequence: SequenceNumber, views: &[View]) -> Vec<View> {
        let mut wanted = Vec::new();
        if let Some(conflict) = self.conflict.filter(|it| it.sequence == sequence) {
            wanted.extend(conflict.sides.map(|(view, _)| view));
        }
        wanted.extend(self.first_commit(sequence));
        wanted.extend(self.view_of_lie(sequence));
        wanted.extend(views.iter().find(|view| self.has_fault(sequence, **view)));
        wanted.extend(views.last());
        wanted.extend(self.views_with(sequence, |row| row.prepared.is_some()));
        wanted.extend(views);

        let mut ordered = Vec::new();
        for view in wanted {
            if views.contains(&view) && !ordered.contains(&view) {
                ordered.push(view);
            }
        }
        ordered
    }

    /// Returns the view whose votes matter most: that of a lie, of a disputed result, of the first
    /// prepared request, or else the latest.
    pub(super) fn main_view(&self, sequence: SequenceNumber, views: &[View]) -> View {
        let prepared = self.views_with(sequence, |row| row.prepared.is_some()).first().copied();
        let disputed = self.conflict.filter(|it| it.sequence == sequence).map(|it| it.sides[0].0);
        let wanted = self.view_of_lie(sequence).or(disputed).or(prepared);
        wanted.filter(|view| views.contains(view)).or(views.last().copied()).unwrap_or(0)
    }
}
