//! The properties that fail at the current step of a run.

use crate::Session;
use bivalent_engine::run::{LoggedEffect, Protocol};
use bivalent_protocols::AnyOutput;
use bivalent_protocols::python::{self, LimitReached, messages::Output};
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, VerdictStatus, say};

/// Returns the name of a violated property or, failing that, of a liveness property that is false.
pub fn property(run: &Session) -> Option<&'static str> {
    violated(run).or(open_goals(run).first().copied())
}

pub fn violated(run: &Session) -> Option<&'static str> {
    run.failed_property(VerdictStatus::Violated)
}

/// Returns the line of the program's assertion that has failed.
pub fn assertion(run: &Session) -> Option<u32> {
    run.machine().state().monitors().iter().find_map(|monitor| monitor.failed_assertion())
}

/// Returns the first stop of a program at a limit of the interpreter, up to the current step.
pub fn limit(run: &Session) -> Option<LimitReached> {
    let log = run.machine().log();
    (0..=run.current_step()).find_map(|step| {
        log.effects(step).iter().find_map(|effect| match effect {
            LoggedEffect::Output(process, AnyOutput::Python(Output::Failed(error))) => error
                .limit
                .map(|_| LimitReached { step, process: *process, error: (**error).clone() }),
            _ => None,
        })
    })
}

/// Returns the liveness properties that are false.
pub fn open_goals(run: &Session) -> Vec<&'static str> {
    let state = run.machine().state();
    let goals = state.monitors().iter().filter(|monitor| monitor.must_hold_eventually());
    let open = goals.filter(|goal| {
        matches!(goal.status(state.engine()), VerdictStatus::Pending | VerdictStatus::Impossible)
    });
    open.map(|goal| goal.name()).collect()
}

/// Returns the liveness properties that are false, if nothing more happens.
pub fn missed_goals(run: &Session) -> Vec<&'static str> {
    if has_ended(run) { open_goals(run) } else { Vec::new() }
}

/// Returns a line at which a task waits for a lock, if nothing more happens.
pub fn blocked_line(run: &Session) -> Option<u32> {
    if !has_ended(run) || python::is_at_limit(&python::scripts(run.machine().engine())) {
        return None;
    }
    let all = run.machine().engine().configuration();
    let mut running = all.process_ids().map(|p| all.state_of(p)).filter(|it| !it.status.is_down());
    running.find_map(|it| python::script_of(&it.process)?.inner.lock_wait_line())
}

/// True if nothing more happens in a run.
pub fn has_ended(run: &Session) -> bool {
    run.machine().is_over() && run.machine().engine().is_quiescent()
}

/// Marks the missed goals of a program as violated, for a picture that ends at the current step.
///
/// The run's own verdict stays pending, because a user could still intervene.
pub fn mark_missed_goals(run: &Session, view: &mut RunView, language: Language) {
    let missed = missed_goals(run);
    let scenario = run.link().scenario;
    if missed.is_empty() || !python::is_user_program(&scenario) {
        return;
    }

    // A program that waits for its first button has not begun.
    let has_buttons = !run.machine().protocol().inputs(&scenario.settings).is_empty();
    if has_buttons && run.current_step() == 0 {
        return;
    }

    let monitors = run.machine().state().monitors();
    for property in view.properties.iter_mut().filter(|it| missed.contains(&it.name.as_str())) {
        // A process that stays down need not decide, so the model checker accepts this run too.
        if property.awaits_only_crashed {
            continue;
        }

        property.verdict = VerdictStatus::Violated;
        property.is_stuck = false;
        view.failed_property.get_or_insert_with(|| property.name.clone());
        property.verdict_title = VerdictStatus::Violated.title().say(language).to_owned();

        // The reason of a goal that cannot be evaluated names the error.
        let monitor = monitors.iter().find(|monitor| monitor.name() == property.name);
        if monitor.and_then(|monitor| monitor.goal_error(language)).is_none() {
            property.why = say!(
                language,
                "The run ends, and the property is still false.",
                "直到运行结束，这条性质仍不成立。"
            );
        }
    }
}
