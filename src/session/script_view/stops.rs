//! Lists the faults of a run, and derives stops from them.

use crate::describe;
use bivalent_engine::run::{Intervention, Scenario, TimeMachine};
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::{Language, capitalize, first_sentence, join_sentences};
use bivalent_wire::{ScriptView, ScriptedFault, Stop, StopKind, say};

/// The maximum number of faults that a view lists.
const MAX_FAULTS: usize = 40;

/// The maximum number of stops that are derived from faults.
const MAX_FAULT_STOPS: usize = 6;

pub(super) fn faults(
    protocol: &AnyProtocol,
    scenario: &Scenario,
    language: Language,
) -> Vec<ScriptedFault> {
    let fault = |Intervention { step, action }: &Intervention| {
        let kind = action.fault_kind()?;
        let title = describe::describe_planned(protocol, action, language)?;
        Some(ScriptedFault { step: *step, kind, title })
    };
    scenario.interventions.iter().filter_map(fault).take(MAX_FAULTS).collect()
}

/// Returns stops for the script's faults, except for dropped messages.
pub(super) fn of_faults(scenario: &Scenario, script: &ScriptView) -> Vec<Stop> {
    let is_drop = |step| {
        let mut all = scenario.interventions.iter();
        all.any(|done| done.step == step && matches!(done.action, Action::Drop(_)))
    };
    // Faults in consecutive steps, such as the cuts of one partition, share the stop of the last.
    let groups = script.faults.chunk_by(|one, next| one.step + 1 == next.step);
    let last = groups.filter_map(|group| group.iter().rfind(|fault| !is_drop(fault.step)));
    let shown = last.filter(|fault| fault.step <= script.length).take(MAX_FAULT_STOPS);
    shown.map(|fault| Stop::event(fault.step, fault.title.clone(), String::new())).collect()
}

/// Adds the process of a stop's step, and the step's description if the stop has no other.
pub(super) fn complete(
    mut stop: Stop,
    machine: &TimeMachine<AnyProtocol>,
    language: Language,
) -> Stop {
    if let Some(event) = describe::event_view(machine.log(), stop.step, language) {
        stop.process = event.process;
        let sentence = event.text.trim_end_matches(['.', '。']);
        if let Some(p) = event.process.filter(|_| stop.title.is_empty() && event.decided.is_some())
        {
            stop.title = say!(language, "p{p} decides", "p{p} 做出决定");
        }
        if stop.title.is_empty() {
            stop.title = first_sentence(&event.text).trim_end_matches(['.', '。']).to_owned();
        } else if stop.caption.is_empty() && sentence != stop.title {
            stop.caption = event.text;
        }
    }
    stop.title = capitalize(&stop.title);
    stop
}

/// Gives the last key step of a violation its sentence, in place of a line of the event log.
pub(crate) fn end_on_violation(script: &mut ScriptView, language: Language) {
    // A program's key steps quote its values, which say more than the name of its property.
    let Some(violation) = script.violation.as_ref().filter(|it| it.data_flow.is_none()) else {
        return;
    };
    let last = script.stops.iter_mut().find(|stop| stop.step == violation.step);
    if let Some(stop) = last.filter(|stop| stop.kind != StopKind::Caption) {
        stop.caption = join_sentences(&[&violation.headline, &violation.reason], language);
    }
}

/// Inserts a stop in the order of steps, unless its step already has one.
pub(super) fn insert(stops: &mut Vec<Stop>, stop: Stop) {
    if let Err(index) = stops.binary_search_by_key(&stop.step, |other| other.step) {
        stops.insert(index, stop);
    }
}
