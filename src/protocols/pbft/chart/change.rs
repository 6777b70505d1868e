//! The view changes of a chart: each replica's report, and what the new primary makes of them.

use super::record::{Change, Mail, Record, Report};
use super::story::proposals;
use super::{identifier, message, without_copies};
use crate::pbft::bugs::BugSelection;
use crate::pbft::claims::claims_at;
use crate::pbft::config::Config;
use crate::pbft::digest::Digest;
use crate::pbft::messages::{NewView, View};
use crate::pbft::monitors::SequenceNumber;
use crate::pbft::view_change::compute_view_start;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::{
    ChartChange, ChartMark, ChartMessage, ChartPhase, ChartView, Fate, MarkNote, NewViewChoice,
};

impl Record {
    /// Adds the change to a view, with its reports and their way to the new primary.
    pub(super) fn add_change(&self, part: &mut ChartView, sequence: SequenceNumber) {
        let Some(change) = self.changes.get(&part.view) else { return };
        let reports: Vec<ChartMark> =
            change.reports.iter().map(|it| self.report(sequence, it)).collect();

        let new_view = change.begun.as_ref().map(|(new_view, _)| &***new_view);
        let mail = without_copies(&change.mail);
        for mail in &mail {
            let Some(report) = reports.iter().find(|it| it.process == mail.from.0) else {
                continue;
            };
            let fate = match new_view {
                None => mail.fate,
                Some(it) if it.view_changes.iter().any(|used| used.signer() == mail.from) => {
                    Fate::Arrived
                }
                // A report that was not used matters only if it might have changed the proposal.
                Some(_) if report.request.is_none_or(|it| part.proposals().contains(&it)) => {
                    continue;
                }
                Some(_) if mail.fate == Fate::Arrived => Fate::Uncounted,
                Some(_) => mail.fate,
            };
            let sent = message(&Mail { fate, ..**mail });
            part.messages.push(ChartMessage { request: report.request, ..sent });
        }

        let (decision, lost) = match new_view {
            Some(new_view) => self.decision(sequence, new_view, &reports),
            None => {
                let primary = self.config.primary(part.view).0;
                let own = reports.iter().filter(|it| it.process == primary).count();
                let heard = mail.iter().filter(|it| it.fate == Fate::Arrived).count();
                (NewViewChoice::Waits((own + heard) as u32), None)
            }
        };
        let Change { trigger, awaited, .. } = *change;
        part.change =
            Some(ChartChange { trigger, awaited: awaited.map(identifier), decision, lost });
        part.marks.extend(reports);
    }

    /// Returns what a VIEW-CHANGE says about a sequence number, checked against what its sender did.
    fn report(&self, sequence: SequenceNumber, Report { step, change }: &Report) -> ChartMark {
        let p = change.signer();
        let claim = claims_at(&change.prepared, sequence).next().map(|it| (it.view, it.digest));
        let mut earlier = self.slots_of(sequence).rev().filter(|(view, _)| *view < change.view);
        let owed = earlier.find_map(|(view, rows)| {
            let (digest, _) = rows.get(p.0 as usize)?.prepared.filter(|(_, at)| at <= step)?;
            Some((view, digest))
        });

        let note = match (claim, owed) {
            _ if change.stable >= sequence => Some(MarkNote::Checkpointed),
            (None, Some(_)) => Some(MarkNote::Omits),
            (Some(_), _) if claim != owed && self.byzantine.contains(p) && self.first == 0 => {
                Some(MarkNote::MadeUp)
            }
            _ => None,
        };
        let omitted = owed.filter(|_| note == Some(MarkNote::Omits));
        ChartMark {
            phase: ChartPhase::Report,
            process: p.0,
            step: *step,
            request: claim.map(|(_, digest)| identifier(digest)),
            voters: Vec::new(),
            prepared_in: claim.map(|(view, _)| view),
            note,
            other: omitted.map(|(_, digest)| identifier(digest)),
        }
    }

    /// True if the change to a view has a false report about a sequence number, or leaves it out.
    pub(super) fn has_fault(&self, sequence: SequenceNumber, view: View) -> bool {
        let Some(change) = self.changes.get(&view) else { return false };
        let reports: Vec<ChartMark> =
            change.reports.iter().map(|it| self.report(sequence, it)).collect();
        let is_false = |it: &ChartMark| matches!(it.note, Some(MarkNote::Omits | MarkNote::MadeUp));

        // A replica may make up claims for numbers that nobody has used yet.
        let mut earlier = self.slots_of(sequence).filter(|(other, _)| *other < view);
        let was_proposed = earlier.any(|(_, rows)| !proposals(rows).is_empty());
        let is_wrong =
            |new_view: &NewView| self.decision(sequence, new_view, &reports).0.is_wrong();
        was_proposed && reports.iter().any(is_false)
            || change.begun.as_ref().is_some_and(|(it, _)| is_wrong(it))
    }

    /// Judges the primary's proposal by the reports in its NEW-VIEW. Also returns the prepared request
    /// that a wrong decision passes over.
    fn decision(
        &self,
        sequence: SequenceNumber,
        new_view: &NewView,
        reports: &[ChartMark],
    ) -> (NewViewChoice, Option<u32>) {
        let changes = &new_view.view_changes;
        let proposed = self.slots.get(&(sequence, new_view.view)).map(|rows| proposals(rows));
        let chosen = match proposed.as_deref().unwrap_or_default() {
            [] => None,
            [(digest, _)] => Some(identifier(*digest)),
            _ => return (NewViewChoice::Lies, None),
        };
        if chosen.is_none() && changes.iter().any(|change| change.stable >= sequence) {
            return (NewViewChoice::Skips, None);
        }

        let is_used =
            |it: &&ChartMark| changes.iter().any(|change| change.signer().0 == it.process);
        let used = || reports.iter().filter(is_used);
        let truthful = || used().filter(|it| it.request.is_some() && it.note.is_none());
        let newest = truthful().max_by_key(|it| it.prepared_in).and_then(|it| it.request);
        if newest.is_some() && chosen == newest {
            let is_contested = truthful().any(|it| it.request != newest);
            let kept = if is_contested { NewViewChoice::KeepsNewer } else { NewViewChoice::Keeps };
            return (kept, None);
        }

        // With MACs, the rules may pass over a claim that too few replicas share.
        let rules = Config { bug: BugSelection(None), ..self.config };
        let order = compute_view_start(&rules, changes).map(|start| start.order);
        let required =
            order.as_ref().and_then(|order| order.iter().find(|(it, _)| *it == sequence));
        let follows =
            order.is_some() && required.is_none_or(|(_, it)| chosen == Some(identifier(*it)));

        let liar = used().find(|it| it.note == Some(MarkNote::MadeUp) && it.request == chosen);
        let mut correct = used().filter(|it| !self.byzantine.contains(ProcessId(it.process)));
        let forgotten =
            correct.find_map(|it| it.other).filter(|it| chosen.is_some_and(|own| own != *it));
        match (newest, liar) {
            (Some(_), Some(liar)) if !follows => (NewViewChoice::Believes(liar.process), newest),
            (Some(_), None) if !follows && truthful().any(|it| it.request == chosen) => {
                (NewViewChoice::PicksOlder, newest)
            }
            (Some(_), None) if !follows => (NewViewChoice::Drops, newest),
            _ if forgotten.is_some() => (NewViewChoice::Loses, forgotten),
            _ if chosen.is_none() && required.is_some() => (NewViewChoice::LeavesGap, None),
            _ if chosen == Some(identifier(Digest::NULL)) => (NewViewChoice::FillsGap, None),
            _ => (NewViewChoice::IsFree, None),
        }
    }
}
