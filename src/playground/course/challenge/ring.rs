//! Selects the processes that the picture of a win marks.

use super::attempt::Attempt;
use crate::{Condition, Session};
use bivalent_engine::sim::Action;
use bivalent_protocols::shared::challenge::Ring;
use bivalent_wire::words::Language;
use bivalent_wire::{ProcessView, VerdictStatus};

/// Applies the rules to a run at the step that wins. Without rules, it marks that step's process.
pub(super) fn select(
    rules: &[Ring],
    goal: &Condition,
    attempt: &Attempt,
    run: &mut Session,
) -> Vec<u32> {
    let view = run.view_without_outcome(Language::English);
    let those = |is_so: fn(&ProcessView) -> bool| -> Vec<u32> {
        view.processes.iter().filter(|process| is_so(process)).map(|process| process.id).collect()
    };
    let process_of =
        |step: u32| run.events(step, step + 1, Language::English).events.pop()?.process;

    let mut ringed = Vec::new();
    for rule in if rules.is_empty() { &[Ring::Event] } else { rules } {
        let selected = match *rule {
            Ring::Event => process_of(view.step).into_iter().collect(),
            Ring::Moved => attempt.own.iter().filter_map(|done| moved(&done.action)).collect(),
            Ring::Leaders => those(ProcessView::is_leader),
            Ring::Decided => those(|process| process.decided.is_some()),
            Ring::Undecided => those(|it| it.decided.is_none() && !it.status.is_down()),
            Ring::Witnesses => {
                let violated =
                    view.properties.iter().filter(|it| it.verdict == VerdictStatus::Violated);
                let target = violated.filter(|it| goal.properties().any(|name| name == it.name));
                target.flat_map(|it| &it.witness).filter_map(|step| process_of(*step)).collect()
            }
            Ring::Process(id) => vec![id],
        };

        for id in selected {
            if !ringed.contains(&id) {
                ringed.push(id);
            }
        }
    }
    ringed
}

fn moved(action: &Action) -> Option<u32> {
    match action {
        Action::Crash(process) | Action::Lag(process, _) | Action::Input(process, _) => {
            Some(process.0)
        }
        _ => None,
    }
}
