//! Names the failed properties that stand beside a sentence about something else.

use super::Wording;
use bivalent_engine::run::Purpose;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::property::{CORRECT_DELIVERY, RING_INVARIANTS, is_assumption};
use bivalent_wire::words::{Clause, agreeing, list};
use bivalent_wire::{OutcomeKind, RepairResult, VerdictStatus, say};

impl Wording<'_> {
    /// Names the failures beside a success. An overlay's properties fail independently, so one of
    /// its violations does not speak for the others either.
    pub(super) fn other_failures(&self) -> Option<String> {
        let language = self.language;
        let is_violation = match self.analysis.kind {
            OutcomeKind::Survived | OutcomeKind::Unchanged if !self.may_repeat_violation() => false,
            OutcomeKind::Violated if self.purpose == Purpose::Lookup => true,
            _ => return None,
        };

        let violated = self.untold_properties(VerdictStatus::Violated);
        let (which, count) = (list(language, &violated), violated.len() as u32);
        let (is, was) = (agreeing(count, "is", "are"), agreeing(count, "was", "were"));
        let clause = match (count, is_violation) {
            (0, true) => return None,
            (0, false) => self.impossible_properties()?,
            (_, true) => say!(language, "{which} {is} violated too", "此外还违反了{which}"),
            (_, false) => say!(language, "{which} {was} violated earlier", "此前违反过{which}"),
        };
        Some(Clause::new(clause).sentence(language))
    }

    /// Says which goals are out of reach, or else that an assumption is broken.
    fn impossible_properties(&self) -> Option<String> {
        let (language, now) = (self.language, self.now);

        // The sentence about failed maintenance tells of the goal that it has missed.
        let impossible = self.untold_properties(VerdictStatus::Impossible);
        if !impossible.is_empty() && self.analysis.repair_result() != Some(RepairResult::Failed) {
            let is = agreeing(impossible.len() as u32, "is", "are");
            let which = list(language, impossible);
            return Some(say!(language, "{which} {is} now impossible", "{which}已无法实现"));
        }

        let mut assumptions = now.state.monitors().iter().filter(|it| is_assumption(it.name()));
        let is_broken = assumptions.any(|it| it.status(now.engine()) == VerdictStatus::Impossible);
        (is_broken && !self.states_assumption())
            .then(|| say!(language, "this run breaks an assumption", "本次运行不满足算法的前提"))
    }

    /// Returns the titles of the guarantees with this status, except the one that the headline is
    /// about. As on a card, the first of Chord's invariants stands for all.
    pub(super) fn untold_properties(&self, status: VerdictStatus) -> Vec<String> {
        let monitors = self.now.state.monitors();
        let told = match self.analysis.violated {
            Some(index) => Some(monitors[index].name()),
            None => (self.analysis.kind == OutcomeKind::Violated).then_some(CORRECT_DELIVERY),
        };

        let mut has_ring_invariant = told.is_some_and(|name| RING_INVARIANTS.contains(&name));
        let mut titles = Vec::new();
        for monitor in monitors.iter().filter(|it| it.status(self.now.engine()) == status) {
            let name = monitor.name();
            let is_ring_invariant = RING_INVARIANTS.contains(&name);
            let is_told = told == Some(name) || is_ring_invariant && has_ring_invariant;
            has_ring_invariant |= is_ring_invariant;
            if !is_told && !is_assumption(name) {
                titles.push(self.noun(monitor.as_ref()));
            }
        }
        titles
    }

    /// Says where the lookup ended that a healing has interrupted, if that was the wrong node.
    pub(super) fn earlier_misdelivery(&self) -> Option<String> {
        let has_succeeded = self.analysis.kind == OutcomeKind::Survived;
        let trace = self.analysis.misdelivery.as_ref().filter(|_| has_succeeded)?;
        let (found, owner) = (ProcessId(trace.owner?), ProcessId(trace.true_owner?));
        Some(say!(
            self.language,
            "The previous lookup found {found} instead of {owner}.",
            "前一次查找到达的是 {found}，而不是 {owner}。"
        ))
    }
}
