//! Finds the maintenance in a run of a small overlay, and what it has changed.
//!
//! The waves that free play adds are planned in `repair`.

use super::SmallOverlay;
use super::join::{asked_to_join, joining_node};
use crate::run::Run;
use bivalent_engine::run::{Goal, Intervention};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_protocols::shared::screen::OPENING;
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::{RepairView, TableChange};
use bivalent_wire::say;
use bivalent_wire::words::{Language, join_chinese, list, spell_count};

/// The maximum number of nodes that are named as doing something.
pub(crate) const MAX_NAMED: u32 = 4;

/// Returns the node that an action asks to run the overlay's maintenance.
pub(crate) fn asked_to_maintain(action: &Action, goal: Goal) -> Option<ProcessId> {
    let Action::Input(p, request) = action else { return None };
    (request == goal.upkeep?.request).then_some(*p)
}

/// Names a few nodes, or counts more.
pub(crate) fn some_nodes(nodes: ProcessSet, language: Language) -> String {
    match nodes.len() {
        ..=MAX_NAMED => list(language, nodes.iter()),
        count => {
            let count = spell_count(count, language);
            say!(language, "{count} nodes", "{count} 个节点")
        }
    }
}

impl SmallOverlay<'_> {
    /// Describes the maintenance since the latest lookup or join, once it has changed an entry. `view`
    /// has the current nodes, and that lookup has ended in the step `lookup_end`.
    pub(super) fn repair_view(
        &self,
        view: &IdSpaceView,
        lookup_end: Option<u32>,
        language: Language,
    ) -> Option<RepairView> {
        let (damage, machine) = (self.repaired_damage()?, self.run.machine());
        let (before, now) = (machine.engine_at(damage.step - 1), machine.engine());

        let of_node = |node: u32| {
            let lines = self.queries.changed_entries(ProcessId(node), &before, now, language);
            lines.into_iter().map(move |text| TableChange { node, text: join_chinese(&text) })
        };
        let changes: Vec<TableChange> = view.order().into_iter().flat_map(of_node).collect();

        // A node that is back or new is looked up only after the repair.
        let adds_node = damage.action.is_repair() || asked_to_join(&damage.action).is_some();
        let title = match damage.action {
            Action::Crash(p) => say!(language, "Repair after the crash of {p}", "{p} 崩溃后的修复"),
            _ => say!(language, "Repair of the ring", "环的修复"),
        };
        (!changes.is_empty()).then(|| RepairView {
            title,
            changes,
            hides_lookup: adds_node && lookup_end.is_some_and(|end| end < damage.step),
        })
    }

    /// Returns the fault or join that the latest maintenance answers. `None` if a lookup or a join
    /// has come since, or if the run has its own story to show.
    fn repaired_damage(&self) -> Option<&Intervention> {
        let (goal, all) = (self.run.goal(), &self.run.scenario().interventions);
        let past = self.run.past_interventions();

        let is_upkeep = |done: &Intervention| asked_to_maintain(&done.action, goal).is_some();
        let is_lookup =
            |done: &Intervention| self.run.requested_key(&self.space, &done.action).is_some();
        let is_join = |done: &Intervention| joining_node(&done.action).is_some();
        let since = past.iter().rposition(|done| is_lookup(done) || is_join(done)).unwrap_or(0);
        let first = since + past[since..].iter().position(is_upkeep)?;

        let is_scripted = self.run.script.built_in_interventions().contains(&past[first]);
        let is_counterexample = all.iter().any(|done| done.action.is_scheduling());
        if is_scripted || is_counterexample {
            return None;
        }

        let damage = past[..first].iter().rfind(|done| !is_upkeep(done) && !is_lookup(done));
        Some(damage.unwrap_or(&past[first]))
    }
}

/// True for an overlay in free play. Scenarios, challenges, lessons and the workbench leave
/// maintenance to the user.
pub(crate) fn repairs_itself(run: &Run) -> bool {
    is_overlay_opening(run) && run.performed().is_none_or(|action| !action.is_manual)
}

pub(crate) fn is_overlay_opening(run: &Run) -> bool {
    run.id_space().is_some() && run.scenario().name.as_deref() == Some(OPENING)
}

/// Returns the first step and a title for each repair that has begun in free play.
pub(crate) fn repairs(run: &Run, language: Language) -> Vec<(u32, String)> {
    if !repairs_itself(run) {
        return Vec::new();
    }

    let goal = run.goal();
    let asked = |done: &Intervention| asked_to_maintain(&done.action, goal);
    let describe = |requests: &[Intervention]| {
        let first_wave = requests.chunk_by(|one, next| one.step + 1 == next.step).next()?;
        let nodes = first_wave.iter().map(asked).collect::<Option<ProcessSet>>()?;
        let who = some_nodes(nodes, language);
        let title = say!(language, "maintenance begins at {who}", "{who} 开始维护");
        Some((first_wave[0].step, join_chinese(&title)))
    };

    let all = &run.scenario().interventions;
    let groups = all.chunk_by(|one, next| asked(one).is_some() && asked(next).is_some());
    groups.take_while(|it| it[0].step <= run.current_step()).filter_map(describe).collect()
}
