//! Starts a new run for an action that the run on the screen has no room for.
//!
//! A new run keeps the parameters, the opening requests and the standing faults, which apply from
//! the first messages on. It forgets interventions in single messages, the visitor's requests and a
//! script's order of events. After a violation it also forgets the faults, or the same violation
//! would return. The nodes that the visitor has added to an overlay become initial members.

use super::draft::Draft;
use crate::outcome::{Outcomes, missing_proposal, violating_variant};
use crate::overlay::{asked_to_join, is_own_network};
use crate::run::Run;
use bivalent_engine::run::{IdSpace, Intervention, Purpose, RunError, Scenario};
use bivalent_engine::sim::{Action, GlobalState, Schedule, Time};
use bivalent_wire::{ActionKind, MoveRules, ProcessStatus, has_graph};

/// The maximum number of messages that a process sends to itself before the first messages leave.
const MAX_LOCAL_MESSAGES: u32 = 4;

/// The treatment of the standing faults in a new run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Faults {
    Kept,
    Forgotten,
}

/// True if the action harms a process or a link until it is repaired.
pub(super) fn is_lasting_fault(action: &Action) -> bool {
    match action.kind() {
        Some(ActionKind::Crash | ActionKind::Move | ActionKind::Partition) => true,
        Some(ActionKind::Repair) => false,
        _ => matches!(
            action,
            Action::Slow(..)
                | Action::SetLink(..)
                | Action::SetClock(..)
                | Action::SetBehaviour(..)
        ),
    }
}

/// True if the action changes the model of the system, which is no fault.
fn changes_model(action: &Action) -> bool {
    matches!(
        action,
        Action::SetFailures(..) | Action::SetSchedule(_) | Action::SetCrashSemantics(_)
    )
}

/// True if `later` leaves nothing of the effect of `earlier`.
fn replaces(later: &Action, earlier: &Action) -> bool {
    match (later, earlier) {
        (Action::Move(p, _), Action::Move(q, _))
        | (Action::Lag(p, _), Action::Lag(q, _))
        | (Action::SetClock(p, _), Action::SetClock(q, _))
        | (
            Action::Recover(p, _),
            Action::Crash(q) | Action::CrashDuring(q, _) | Action::CrashDuringRestart(q, _),
        )
        | (Action::Resume(p), Action::Pause(q)) => p == q,
        (Action::Slow(ours, _), Action::Slow(theirs, _))
        | (Action::SetLink(ours, _), Action::SetLink(theirs, _)) => ours == theirs,
        (Action::SetBehaviour(ours, _), Action::SetBehaviour(theirs, _)) => {
            theirs.iter().all(|p| ours.contains(p))
        }
        (Action::HealAll, Action::Heal(..)) => true,
        (Action::HealAll, _) => earlier.kind() == Some(ActionKind::Partition),
        _ => false,
    }
}

/// Says whether a gesture in free play starts a new run, and with which faults.
pub(super) fn new_run_for(outcomes: Outcomes<'_>, actions: &[Action]) -> Option<Faults> {
    // A drag back from the edge both moves a process and repairs it.
    let is_repair = actions.iter().any(Action::is_repair);
    let is_fault = !is_repair && actions.iter().any(is_lasting_fault);

    // The visitor wants to see an overlay heal, and a held message is part of this run alone.
    let stays_in_run = |action: &Action| match action {
        Action::Lag(_, Time(0)) | Action::HealAll => outcomes.run.id_space().is_some(),
        Action::Release(_) | Action::SetSchedule(_) => true,
        _ => false,
    };
    if !(is_fault || is_repair) || actions.iter().any(stays_in_run) || has_own_rules(outcomes.run) {
        return None;
    }

    if outcomes.has_violation() {
        return Some(Faults::Forgotten);
    }
    (is_fault && outcomes.is_finished()).then_some(Faults::Kept)
}

/// True for FLP's game, a drawn diagram and a network that the visitor has built. A new run would
/// discard that work.
pub(super) fn has_own_rules(run: &Run) -> bool {
    has_graph(run.scenario().name.as_deref())
        || run.is_drawn_by_hand()
        || run.keeps_drawing()
        || is_own_network(run)
}

/// Returns the actions up to the current step that still affect the processes or the network.
fn standing_actions(run: &Run) -> Vec<Action> {
    let past = run.past_interventions().iter().filter(|done| !run.log().is_refused(done.step));
    let past: Vec<&Action> = past.map(|done| &done.action).collect();

    let mut opening = run.script.opening_requests.iter().peekable();
    let mut standing = Vec::new();
    for (index, action) in past.iter().copied().enumerate() {
        let is_opening = opening.next_if_eq(&action).is_some();
        let is_replaced = past[index + 1..].iter().any(|later| replaces(later, action));
        if !is_opening && !is_replaced && may_stand(run, action) {
            standing.push(action.clone());
        }
    }
    standing
}

/// True if an action is still in force, unless a later one has replaced it.
fn may_stand(run: &Run, action: &Action) -> bool {
    let all = run.engine().configuration();
    let status = |p| all.get(p).map(|process| process.status);
    match action {
        // A random fault may have restarted or crashed the process.
        Action::Crash(p) | Action::CrashDuring(p, _) | Action::CrashDuringRestart(p, _) => {
            status(*p).is_some_and(ProcessStatus::is_down)
        }
        Action::Pause(p) => status(*p) == Some(ProcessStatus::Paused),
        // These repairs can end a part of an earlier fault.
        Action::Heal(..) => true,
        Action::SetBehaviour(..) if action.is_repair() => {
            all.process_ids().any(|p| all.state_of(p).behaviour().is_some())
        }
        // Without a decision or a service, a request is a fault, such as a flipped bit.
        Action::Input(..) => run.goal().purpose == Purpose::Properties,
        _ => is_lasting_fault(action) || changes_model(action),
    }
}

/// Delivers the messages that processes have sent to themselves, while those come next.
pub(super) fn deliver_local_messages(run: &mut Run) {
    let machine = run.tree.current_run_mut();
    for _ in 0..MAX_LOCAL_MESSAGES * machine.engine().processes() {
        let Some(next) = machine.preview_next() else { break };
        if next.message.is_none_or(|message| Some(message.from) != next.process) {
            break;
        }
        machine.advance();
    }
}

/// Applies a gesture in a new run.
pub(super) fn gesture_in_new_run(
    run: &Run,
    actions: &[Action],
    faults: Faults,
) -> Result<Draft, RunError> {
    actions.iter().try_for_each(|action| run.tree.check_intervention(action))?;

    // Without the earlier faults, there is nothing to repair.
    if actions.iter().any(Action::is_repair) {
        return begin_new_run(run, run.scenario().clone(), faults, &[], MoveRules::FreePlay);
    }

    let mut draft =
        begin_new_run(run, run.scenario().clone(), faults, actions, MoveRules::FreePlay)?;
    draft.apply(actions)?;

    // In a service, the only other variant would be a lie that the visitor has not chosen.
    let variant = run.decides_once().then(|| violating_variant(&draft.run, actions));
    match variant.flatten() {
        Some(variant) => draft.with_variant(&variant),
        None => Ok(draft),
    }
}

/// Begins a new run with the parameters of `scenario`, for which the faults `coming` are meant.
pub(super) fn begin_new_run(
    run: &Run,
    mut scenario: Scenario,
    faults: Faults,
    coming: &[Action],
    rules: MoveRules,
) -> Result<Draft, RunError> {
    let mut standing = standing_actions(run);
    standing.retain(|action| faults == Faults::Kept || changes_model(action));
    standing.retain(|action| !coming.iter().any(|later| replaces(later, action)));
    if run.has_asynchronous_script() {
        scenario.schedule = Schedule::Timed;
        standing.retain(|action| !matches!(action, Action::SetSchedule(_)));
    }

    keep_added_nodes(run, &mut scenario)?;

    let with_all = [&standing, coming].concat();
    let mut probe = Draft::restarted(run, scenario.clone(), None, &with_all)?;
    if rules == MoveRules::Paused {
        probe.run.withholds_values = true;
    }
    let mut draft = Draft::restarted(run, scenario, missing_proposal(&probe.run), &standing)?;
    draft.finish_opening_join(coming);
    draft.began_at = Some(draft.run.current_step());
    Ok(draft)
}

/// Makes the nodes that the visitor has added to an overlay initial members of `scenario`.
fn keep_added_nodes(run: &Run, scenario: &mut Scenario) -> Result<(), RunError> {
    let Some(mut space) = run.id_space_in(scenario) else { return Ok(()) };
    let is_visitors = |done: &&Intervention| {
        !run.script.is_built_in(&done.action) && !run.script.opening_requests.contains(&done.action)
    };
    let requests = run.past_interventions().iter().filter(is_visitors);
    let last = requests.filter_map(|done| asked_to_join(&done.action)).max();

    // Members come first, so every node keeps its number only if those before it are members too.
    let added = space.members..scenario.processes;
    let Some(last) = last.filter(|p| added.contains(&p.0)) else { return Ok(()) };
    space.members = last.0 + 1;

    let [members, joins, _] = space.lists();
    scenario.set(IdSpace::IDS.name, &members)?;
    Ok(scenario.set(IdSpace::JOINS.name, &joins)?)
}

impl Draft {
    /// Starts `scenario` with the opening requests of `run` and a further `request`, and applies the
    /// `standing` actions as its first messages leave.
    fn restarted(
        run: &Run,
        mut scenario: Scenario,
        request: Option<Action>,
        standing: &[Action],
    ) -> Result<Self, RunError> {
        scenario.interventions.clear();
        scenario.clear_words();
        let mut draft = Self::new(*run.protocol(), scenario)?;
        let members = draft.run.id_space().map_or(0, |space| space.members);
        let is_needed = |it: &Action| asked_to_join(it).is_none_or(|p| p.0 >= members);
        for request in run.script.opening_requests.iter().cloned().chain(request).filter(is_needed)
        {
            draft.try_request(request);
        }

        for action in standing {
            deliver_local_messages(&mut draft.run);
            // Other parameters may rule an action out.
            if draft.run.tree.check_intervention(action).is_ok() {
                draft.run.tree.intervene(std::slice::from_ref(action))?;
            }
        }
        deliver_local_messages(&mut draft.run);

        Ok(Self { is_replayed: true, ..draft })
    }
}
