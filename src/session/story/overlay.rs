//! Reads what came of the actions from an overlay's picture. An outcome is about a lookup, so a
//! join or a crash alone has none, and neither has a run with many nodes.

use super::Narrator;
use crate::outcome::{Wording, affected, copied_tables, lookup_result};
use crate::overlay::{Lookup, RequestKind};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, list};

impl Narrator<'_> {
    /// True if the story has an outcome or a violation to end with.
    fn has_verdict(&self) -> bool {
        self.script.violation.is_some() || self.wording.as_ref().is_some_and(Wording::has_result)
    }

    /// Returns a clause about what the overlay has achieved by the last step, if no verdict says so.
    pub(super) fn overlay_result(&self) -> Option<Clause> {
        let space = self.view.overlay.as_ref().filter(|_| !self.has_verdict())?;
        self.finished_lookup(space)
            .or_else(|| self.finished_spread(space))
            .or_else(|| self.finished_join(space))
    }

    /// Tells of the lookup that the picture shows, unless it or the run has gone wrong.
    pub(super) fn lookup_with_key(&self) -> Option<Clause> {
        let space = self.view.overlay.as_ref().filter(|_| self.script.violation.is_none())?;
        let lookup = space.shown_lookup().and_then(|_| Lookup::of_run(self.run))?;
        if lookup.kind != RequestKind::Lookup {
            return None;
        }

        let (language, key) = (self.language, space.format.write(lookup.trace.key));
        Some(Clause::new(match (lookup.trace.status, lookup.trace.owner.map(ProcessId)) {
            (LookupStatus::Correct, Some(p)) => {
                say!(
                    language,
                    "a lookup of key {key} finds its owner {p}",
                    "对键 {key} 的查找到达了负责节点 {p}"
                )
            }
            (LookupStatus::Running, _) => {
                say!(language, "a lookup of key {key} is in progress", "正在查找键 {key}")
            }
            _ => return None,
        }))
    }

    /// Tells of a lookup that ended after the last action.
    fn finished_lookup(&self, space: &IdSpaceView) -> Option<Clause> {
        let lookup = space.shown_lookup().and_then(|_| Lookup::of_run(self.run))?;
        let is_last = lookup.ended? > self.actions.last()?.step;
        lookup_result(&lookup, false, "", self.language).filter(|_| is_last)
    }

    fn finished_spread(&self, space: &IdSpaceView) -> Option<Clause> {
        let spread = space.spread.as_ref()?;
        let subject = ProcessId(spread.subject);
        let is_caused = self.actions.iter().any(|told| affected(&told.action).contains(subject));
        let mut members = self.view.processes.iter().filter(|process| {
            !process.status.is_down() && space.nodes[process.id as usize].is_member
        });
        let event = &spread.title;
        (is_caused && members.all(|member| spread.of(member.id).is_some())).then(|| {
            Clause::new(say!(
                self.language,
                "every node learns that {event}",
                "所有节点都得知 {event}"
            ))
        })
    }

    fn finished_join(&self, space: &IdSpaceView) -> Option<Clause> {
        let join = space.join.as_ref().filter(|join| {
            space.nodes[join.node as usize].is_member && !join.suppliers.is_empty()
        })?;
        let suppliers = list(self.language, join.suppliers.iter().map(|it| ProcessId(it.node)));
        Some(copied_tables(&suppliers, self.language))
    }
}
