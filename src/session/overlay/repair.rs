//! The maintenance with which an overlay repairs itself in free play.
//!
//! If every node ran its periodic task, a hundred messages would hide the few that matter. So
//! whenever the run is at rest, a *wave* asks only those nodes whose task changes some node's
//! neighbours. The requests are ordinary interventions, which a link records.
//!
//! No wave is planned while the network has a fault. Nodes would forget those that they cannot
//! reach, and might never find them again. Once the fault has ended, the nodes that have failed to
//! join are asked to try again.

use super::join::asked_to_join;
use super::upkeep::{asked_to_maintain, repairs_itself};
use crate::actions::network_repairs;
use crate::run::{Cursor, Run};
use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{Intervention, ProtocolText};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet, ProcessStatus};
use bivalent_protocols::AnyProcess;
use bivalent_protocols::peers::JOIN;
use bivalent_wire::RepairResult;
use std::sync::Arc;

/// The maximum number of waves in one repair. An opening needs at most four after any one fault.
const MAX_WAVES: u32 = 6;

/// The number of steps after its last intervention within which a run must come to rest.
const RESTING_STEPS: u32 = 1000;

/// The source of the maintenance in a trial.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Maintenance {
    /// There is none. A request for it is an action of the user, like any other.
    Manual,
    /// The waves that the run has, and no others.
    Recorded,
    /// The waves that the run has, and those that it still needs.
    Planned,
}

impl Maintenance {
    pub fn of(run: &Run) -> Self {
        if repairs_itself(run) { Self::Recorded } else { Self::Manual }
    }

    /// Returns the run at rest after the waves that follow `now`, if there are any. `recorded` are
    /// all interventions of the open run, and a violation that `before` lacks stops the waves.
    /// The nodes that are `outside` repeat their joins.
    pub fn after(
        self,
        now: &Cursor,
        before: &Cursor,
        recorded: &[Intervention],
        outside: ProcessSet,
    ) -> Option<Cursor> {
        if self == Self::Manual {
            return None;
        }

        let known = &now.scenario.interventions[..];
        let later = recorded.strip_prefix(known).or(known.starts_with(recorded).then_some(&[]))?;
        let is_wave = |done: &&Intervention| {
            let repeats_join = asked_to_join(&done.action).is_some_and(|p| outside.contains(p));
            let maintains = asked_to_maintain(&done.action, now.goal).is_some();
            done.step > now.step() && (maintains || repeats_join)
        };
        let waves = &later[..later.iter().take_while(is_wave).count()];
        let may_plan = self == Self::Planned && waves.len() == later.len();
        if waves.is_empty() && !may_plan {
            return None;
        }

        let mut end = now.clone();
        Arc::make_mut(&mut end.scenario).interventions.extend_from_slice(waves);
        end = at_rest(end)?;
        if may_plan {
            end = after_waves(end, before);

            // A join is safest in a repaired overlay, and if it overlaps with no other.
            for p in outside.iter() {
                let join = [Action::Input(p, JOIN.name.to_owned())];
                let joined = may_go_on(&end, before).then(|| at_rest(end.after(&join)?));
                let Some(joined) = joined.flatten() else { break };
                end = after_waves(joined, before);
            }
        }
        (end.scenario.interventions.len() > known.len()).then_some(end)
    }

    /// Returns the step until which the lookup waits that tests a node's return: that at which the
    /// run is at rest, unless the lookup is recorded already.
    pub fn step_before_lookup(self, now: &Cursor, recorded: &[Intervention]) -> u32 {
        match (self, recorded.get(now.scenario.interventions.len())) {
            (Self::Manual, _) => 0,
            (_, Some(lookup)) => lookup.step - 1,
            (_, None) => at_rest(now.clone()).map_or(0, |end| end.step()),
        }
    }
}

/// True if the action ends a lag or a partition. The nodes may go on acting on their suspicions, so
/// a violation that follows is still the result of that fault.
pub(crate) fn reconnects(action: &Action) -> bool {
    action.is_repair() && !matches!(action, Action::Recover(..))
}

/// True if the repair may make a further request.
fn may_go_on(now: &Cursor, before: &Cursor) -> bool {
    // A new violation is the gesture's result, and the run ends with it.
    let has_new_violation =
        now.violated() != before.violated() || now.unpromised_failure_since(before).is_some();
    !has_new_violation && !is_paused(now)
}

/// Returns the run at rest after the waves that it needs.
fn after_waves(mut now: Cursor, before: &Cursor) -> Cursor {
    for _ in 0..MAX_WAVES {
        let needs_wave = may_go_on(&now, before) && status(&now) == Some(VerdictStatus::Pending);
        let Some(next) = needs_wave.then(|| after_wave(&now)).flatten() else { break };
        now = next;
    }
    now
}

/// Returns the run at rest after the next wave, unless that is empty.
fn after_wave(now: &Cursor) -> Option<Cursor> {
    let wave = Some(wave(now)).filter(|wave| !wave.is_empty())?;
    at_rest(now.after(&wave)?)
}

/// Returns the requests for maintenance that would each change some node's neighbours, or else one
/// that makes such a change possible.
fn wave(now: &Cursor) -> Vec<Action> {
    let effective = effective_requests(now);
    if !effective.is_empty() {
        return effective;
    }

    // A node takes back a neighbour that it has suspected only after it has heard from that node.
    let enabling = trials(now).find(|(_, end)| !effective_requests(end).is_empty());
    enabling.map_or_default(|(request, _)| vec![request])
}

fn effective_requests(now: &Cursor) -> Vec<Action> {
    let tables = neighbours(now);
    trials(now).filter(|(_, end)| neighbours(end) != tables).map(|(request, _)| request).collect()
}

/// Returns each running node's request for maintenance, with the run at rest after it alone.
fn trials(now: &Cursor) -> impl Iterator<Item = (Action, Cursor)> {
    now.running().iter().filter_map(move |p| {
        let request = Action::Input(p, now.goal.upkeep?.request.to_owned());
        let end = at_rest(now.after(std::slice::from_ref(&request))?)?;
        Some((request, end))
    })
}

fn neighbours(now: &Cursor) -> Vec<Vec<ProcessId>> {
    let Some(queries) = now.protocol().overlay() else { return Vec::new() };
    let all = now.engine().configuration();
    all.process_ids().map(|p| queries.neighbours(&all.state_of(p).process)).collect()
}

pub(crate) fn at_rest(now: Cursor) -> Option<Cursor> {
    watch_until_rest(now, |_| {})
}

/// Plays on until no message or timeout is left, and shows `watch` each step.
fn watch_until_rest(mut now: Cursor, mut watch: impl FnMut(&Cursor)) -> Option<Cursor> {
    let limit = now.step().max(now.last_planned_step()) + RESTING_STEPS;
    while now.step() < limit && now.advance() {
        watch(&now);
    }
    now.engine().is_quiescent().then_some(now)
}

/// Returns the monitor of the property that maintenance restores.
pub(crate) fn convergence(now: &Cursor) -> Option<&dyn Monitor<AnyProcess>> {
    let name = now.goal.upkeep?.property;
    now.state.monitors().iter().map(Box::as_ref).find(|monitor| monitor.name() == name)
}

fn status(now: &Cursor) -> Option<VerdictStatus> {
    Some(convergence(now)?.status(now.engine()))
}

/// True if maintenance has nothing left to repair.
pub(crate) fn is_repaired(now: &Cursor) -> bool {
    status(now) == Some(VerdictStatus::Holds)
}

fn is_paused(now: &Cursor) -> bool {
    !resumption(now).is_empty()
}

/// Returns the actions after which maintenance runs again.
pub(crate) fn resumption(now: &Cursor) -> Vec<Action> {
    let heal = (!now.engine().network().cuts.is_empty()).then_some(Action::HealAll);
    let paused = now.processes(|state| state.status == ProcessStatus::Paused);

    // A slow node that has crashed since can be neither reached nor forgotten by mistake.
    let is_down = |p: &ProcessId| now.engine().configuration().state_of(*p).status.is_down();
    let mut repairs = network_repairs(now.engine());
    repairs.retain(|repair| !matches!(repair, Action::Lag(p, _) if is_down(p)));

    let repairs = repairs.into_iter().flat_map(|it| move_back(&it, now).into_iter().chain([it]));
    heal.into_iter().chain(paused.iter().map(Action::Resume)).chain(repairs).collect()
}

/// Returns the move that goes with the end of a lag, if the node was dragged away from the ring.
fn move_back(repair: &Action, now: &Cursor) -> Option<Action> {
    let Action::Lag(p, _) = *repair else { return None };
    let home = now.id_space()?.positions()[p.0 as usize];
    (now.engine().position(p) != home).then_some(Action::Move(p, home))
}

/// The result of the maintenance that follows a gesture.
pub(crate) struct Repair {
    pub result: RepairResult,
    /// The nodes that have run their maintenance.
    pub asked: ProcessSet,
    /// The nodes whose requests to a crashed node have timed out, and those crashed nodes.
    pub noticing: ProcessSet,
    pub silent: ProcessSet,
    /// True if some table was wrong before the repair.
    pub was_needed: bool,
    /// The run at rest.
    pub end: Cursor,
}

impl Repair {
    /// Follows the run from the gesture's `action` on. `start` plans the trial's requests. Returns
    /// `None` if there is nothing to tell.
    pub fn find(action: &Action, start: &Cursor) -> Option<Self> {
        let is_right_at_start = status(start)? == VerdictStatus::Holds;
        let later = start.scenario.interventions.iter().filter(|done| done.step > start.step());
        let asked: ProcessSet =
            later.filter_map(|done| asked_to_maintain(&done.action, start.goal)).collect();

        let (mut noticing, mut silent) = (ProcessSet::default(), ProcessSet::default());
        let end = watch_until_rest(start.clone(), |now| {
            let timeout = now.effects.timeout.filter(|(_, to)| !now.running().contains(*to));
            if let Some((from, to)) = timeout {
                noticing.insert(from);
                silent.insert(to);
            }
        })?;

        // A node that restarts counts for the property only once it has joined.
        let restarts = matches!(action, Action::Recover(..));
        let was_needed = !is_right_at_start || !asked.is_empty() || restarts;
        let has_agent = !asked.is_empty() || !noticing.is_empty() || action.is_repair();
        let is_partitioned = !end.engine().network().cuts.is_empty();
        let result = match status(&end)? {
            // Right tables would hide that real maintenance makes the sides forget each other.
            _ if is_partitioned => RepairResult::Paused,
            VerdictStatus::Holds if was_needed && has_agent || *action == Action::HealAll => {
                RepairResult::Repaired
            }
            VerdictStatus::Holds => return None,
            _ if is_paused(&end) => RepairResult::Paused,
            // A link may lack the waves that would help.
            VerdictStatus::Pending if asked.is_empty() && !wave(&end).is_empty() => return None,
            _ => RepairResult::Failed,
        };
        Some(Self { result, asked, noticing, silent, was_needed, end })
    }
}
