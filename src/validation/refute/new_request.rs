//! Compares two runs of a service by making a new request at each process.

use super::State;
use super::interventions::to_typed_action;
use super::outcomes::waiting_in;
use bivalent_engine::run::{OverlayEvent, Protocol, ProtocolText, Purpose, Scenario};
use bivalent_engine::sim::{Action, ObservedEffect, ProcessId};
use bivalent_protocols::AnyProcess;
use bivalent_session::network_repairs;

/// The number of steps within which a request must succeed.
const MAX_STEPS: u32 = 2000;

/// Returns a process at which a new request succeeds in `usual`, but fails in `ours`.
pub fn find_blocked(scenario: &Scenario, ours: &State, usual: &State) -> Option<ProcessId> {
    let (protocol, engine) = (usual.protocol(), usual.engine());
    let goal = protocol.goal(scenario, engine);
    // In an unreliable network, a request can fail by chance.
    let is_reliable = engine.is_timed() && network_repairs(engine).is_empty();
    let verb = goal.request.filter(|_| goal.purpose.is_service() && is_reliable)?;

    let mut inputs = protocol.inputs(&scenario.settings).iter();
    let takes_number = inputs.any(|spec| spec.name == verb && spec.number.is_some());
    let request = match protocol.id_space(scenario.processes, &scenario.settings) {
        Some(space) => format!("{verb}.{}", space.format.write(0)),
        None if takes_number => format!("{verb}.1"),
        None => verb.to_owned(),
    };

    scenario.ids().find(|p| {
        let result = |state: &State| succeeds(state.clone(), *p, &request, goal.purpose);
        result(ours) == Some(false) && result(usual) == Some(true)
    })
}

/// Returns whether a request at `p` succeeds, or `None` if `p` does not take it.
fn succeeds(mut state: State, p: ProcessId, request: &str, purpose: Purpose) -> Option<bool> {
    let protocol = *state.protocol();
    let action = to_typed_action(&protocol, &Action::Input(p, request.to_owned()))?;
    state.engine().check_action(&action).ok()?;

    let finds_node = |effect: &ObservedEffect<'_, AnyProcess>| {
        let ObservedEffect::Output(_, output) = effect else { return false };
        let event = protocol.overlay().and_then(|it| it.event(output));
        matches!(event, Some(OverlayEvent::Finished(result)) if result.found.is_some())
    };
    let (mut is_refused, mut has_found) = (false, false);
    state.step_with(|engine, observer| engine.intervene(action, observer), &mut |effect| {
        is_refused |= matches!(effect, ObservedEffect::Ignored(..) | ObservedEffect::Rejected(..));
        has_found |= finds_node(effect);
    });
    if is_refused {
        return None;
    }

    for _ in 0..MAX_STEPS {
        if has_found || purpose != Purpose::Lookup && !waiting_in(&state).contains(p) {
            return Some(true);
        }
        let has_moved = state.step_with(|engine, observer| engine.step(observer), &mut |effect| {
            has_found |= finds_node(effect);
        });
        if !has_moved {
            break;
        }
    }
    Some(false)
}
