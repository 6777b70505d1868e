//! Finds the nodes and the bucket that the picture of an overlay's counterexample emphasizes.

use super::SmallOverlay;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::VerdictStatus;
use bivalent_wire::link::figure::replace_numbered;
use bivalent_wire::overlays::identifiers::{
    IdSpaceView, LookupStatus, LookupTrace, PeerPointer, PointerKind,
};
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::Language;
use std::cell::RefCell;

/// The number of steps for which a violation is emphasized. Its verdict stays, but the nodes move on.
const EMPHASIZED_STEPS: u32 = 40;

/// The exchange of a contact in a node's bucket.
struct Replacement {
    node: ProcessId,
    old: PeerPointer,
    new: PeerPointer,
}

impl SmallOverlay<'_> {
    /// Returns the properties that were violated recently, each with its step. Any later
    /// intervention ends the emphasis, except a lookup, which may show the harm.
    fn recent_violations(&self) -> Vec<(&'static str, u32)> {
        let run = self.run.machine();
        let now = run.step();
        let mut past = self.run.past_interventions().iter();
        let intervention =
            past.rfind(|it| self.run.requested_key(&self.space, &it.action).is_none());
        let first = intervention.map_or(0, |intervention| intervention.step);
        let recent = first.max(now.saturating_sub(EMPHASIZED_STEPS))..=now;

        let mut violations = Vec::new();
        for (name, timeline) in run.verdict_timelines().filter(|(name, _)| !is_assumption(name)) {
            let violation = timeline
                .iter()
                .find(|(step, status)| *status == VerdictStatus::Violated && recent.contains(step));
            violations.extend(violation.map(|(step, _)| (name, *step)));
        }
        violations
    }

    /// Returns the nodes that the verdicts of recent violations refer to.
    pub(super) fn cited_nodes(&self) -> Vec<u32> {
        let violations = self.recent_violations();
        if violations.is_empty() {
            return Vec::new();
        }
        let cited = RefCell::new(Vec::new());
        for mut property in self.run.machine().properties(Language::English) {
            if violations.iter().any(|(name, _)| *name == property.name) {
                // Until names are applied, a verdict refers to each node by a placeholder.
                replace_numbered("p", &mut property.verdict.why, &|process| {
                    let mut cited = cited.borrow_mut();
                    if process < self.space.ids.len() && !cited.contains(&(process as u32)) {
                        cited.push(process as u32);
                    }
                    None
                });
            }
        }
        cited.into_inner()
    }

    /// True if a lookup from step `start` to `end` has no part in the recent violations: it began
    /// before them, has done no harm, and caused none by ending.
    pub(super) fn is_aside(&self, lookup: &LookupTrace, start: u32, end: Option<u32>) -> bool {
        let is_harmless = matches!(lookup.status, LookupStatus::Running | LookupStatus::Correct)
            && !lookup.is_absent;
        let mut violations = self.recent_violations().into_iter();
        is_harmless && violations.all(|(_, step)| start < step && end != Some(step))
    }

    /// Marks the contact that a node replaced in the step of a recent violation, if there is one.
    pub(super) fn mark_eviction(&self, view: &mut IdSpaceView) {
        // Only a tree has buckets, and comparing them takes a replay.
        if !self.space.is_tree {
            return;
        }
        let mut violations = self.recent_violations().into_iter();
        let replacement = violations.find_map(|(_, step)| self.replacement(step));
        let Some(Replacement { node, old, new }) = replacement else { return };

        let peer = &mut view.nodes[node.0 as usize];
        peer.pointers.push(PeerPointer { kind: PointerKind::Evicted, ..old });
        for cell in peer.tables.iter_mut().flat_map(|table| &mut table.rows).flatten() {
            // The entries that a lookup would use draw the eye to another bucket.
            cell.is_used = false;
            if cell.node == Some(new.to) {
                cell.correction = Some(ProcessId(old.to).to_string());
            }
        }
    }

    /// Returns the change of a bucket in which one contact took the place of another in a step.
    fn replacement(&self, step: u32) -> Option<Replacement> {
        let run = self.run.machine();
        let node = run.log().event(step)?.process()?;
        let contacts = |step| {
            let mut view = self.bare_view(&run.engine_at(step));
            view.nodes.swap_remove(node.0 as usize).pointers
        };
        let (before, after) = (contacts(step.checked_sub(1)?), contacts(step));

        let old = *before.iter().find(|it| !after.contains(it))?;
        let new = *after.iter().find(|it| it.index == old.index && !before.contains(it))?;
        Some(Replacement { node, old, new })
    }
}
