//! Classifies the actions that a scenario lists.

mod command_number;
mod repairs;

pub(crate) use command_number::{submitted_command, unused_command};
pub use repairs::{network_repairs, process_repairs};

use bivalent_engine::run::{Intervention, RunError, Scenario};
use bivalent_engine::sim::{Action, Schedule};
use bivalent_wire::ActionKind;

/// The intervention that makes messages timely.
pub(crate) const TIMELY: Action = Action::SetSchedule(Schedule::Timed);

/// Parses actions that are separated by semicolons.
pub(crate) fn parse_actions(text: &str) -> Result<Vec<Action>, RunError> {
    Ok(text.split(';').map(str::parse).collect::<Result<_, _>>()?)
}

pub(crate) fn is_request(action: &Action) -> bool {
    matches!(action, Action::Input(..))
}

/// True if a scenario has no interventions, or some that choose the order of events.
pub(crate) fn is_scheduled(scenario: &Scenario) -> bool {
    let all = &scenario.interventions;
    all.is_empty() || all.iter().any(|done| done.action.is_scheduling())
}

/// The classification of a run's interventions.
///
/// A timer that is fired among chosen deliveries is part of a schedule, such as a search writes.
/// Any other was fired by hand, and is a timing fault like a delay.
pub(crate) struct ActionKinds {
    /// The steps of the timers that were fired by hand, in order.
    fired_by_hand: Vec<u32>,
}

impl ActionKinds {
    pub fn of(all: &[Intervention]) -> Self {
        let is_fire = |done: &&Intervention| matches!(done.action, Action::Fire(_));
        let is_choice =
            |done: &Intervention| matches!(done.action, Action::Deliver(_) | Action::Choose(..));

        let bursts = all.chunk_by(|one, next| one.step + 1 == next.step);
        let by_hand = bursts.filter(|burst| !burst.iter().any(is_choice)).flatten();
        Self { fired_by_hand: by_hand.filter(is_fire).map(|done| done.step).collect() }
    }

    /// Returns the kind of an intervention, or `None` if it only orders events.
    pub fn get(&self, done: &Intervention) -> Option<ActionKind> {
        let is_fired_by_hand = self.fired_by_hand.binary_search(&done.step).is_ok();
        if is_fired_by_hand { Some(ActionKind::Delay) } else { done.action.kind() }
    }
}

/// True for the two interventions of a drag to the stage's edge, or back from it.
pub(crate) fn is_one_drag(one: &Intervention, next: &Intervention) -> bool {
    one.step + 1 == next.step
        && matches!((&one.action, &next.action), (Action::Move(p, _), Action::Lag(q, _)) if p == q)
}
