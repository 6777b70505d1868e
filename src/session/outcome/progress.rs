//! The words beside a property's name: `3 of 5 decided`, `waits for p3` or `stuck`. Also decides
//! whether a goal that waits only for crashed processes gets a tick.

use super::Outcomes;
use super::obstacle::Obstacle;
use crate::run::{Run, is_goal};
use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{ProtocolText, Purpose};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_protocols::AnyProcess;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{OutcomeKind, ProcessStatus, RunView, say};

/// The maximum number of waiting processes that are named.
const MAX_NAMED: u32 = 2;

impl Outcomes<'_> {
    /// Marks the goals that do not hold as stuck. If a quorum goes on, they say whom it leaves out.
    pub(super) fn mark_stuck(self, view: &mut RunView, language: Language) {
        let purpose = self.run.goal().purpose;
        let awaits_minority = self.analysis().is_some_and(|analysis| {
            analysis.kind == OutcomeKind::Partial && analysis.obstacle == Some(Obstacle::CutOff)
        });

        for (property, monitor) in
            view.properties.iter_mut().zip(self.run.machine().state().monitors())
        {
            let is_open =
                matches!(property.verdict, VerdictStatus::Pending | VerdictStatus::Impossible);
            if is_open && is_goal(monitor.as_ref(), purpose) {
                property.is_stuck = true;
                property.awaits_minority = awaits_minority;
                property.progress = if awaits_minority {
                    exceptions(monitor.as_ref(), language)
                } else {
                    Some(say!(language, "stuck", "受阻"))
                };
            }
        }
    }

    /// Marks the pending goals that wait only for crashed processes, if the others are done.
    pub(super) fn mark_survivors_done(self, view: &mut RunView) {
        let state = self.run.machine().state();
        let all = state.engine().configuration();
        let purpose = self.run.goal().purpose;

        for (index, monitor) in state.monitors().iter().enumerate() {
            let property = &view.properties[index];
            let is_open = property.verdict == VerdictStatus::Pending && !property.is_stuck;
            if !is_open || !is_goal(monitor.as_ref(), purpose) {
                continue;
            }

            let waiting = monitor.waiting_processes();
            let are_crashed = waiting.iter().all(|p| all.state_of(p).status.is_down());
            view.properties[index].awaits_only_crashed = !waiting.is_empty()
                && are_crashed
                && have_survivors_finished(self.run, view)
                && !self.is_blocked(view);
        }
    }

    /// True if the result is that the run is blocked, or if a service has too few processes left for
    /// another request. A built-in scenario has no outcome that would say so.
    fn is_blocked(self, view: &RunView) -> bool {
        let (goal, survivors) = (self.run.goal(), survivors(self.run));
        let lacks_quorum =
            goal.quorum.is_some_and(|it| survivors.intersection(it.servers).len() < it.size);
        if goal.purpose.is_service() && (goal.needs_everyone || lacks_quorum) {
            return true;
        }

        // An outcome says nothing about the steps before its action.
        let has_acted = || self.outcome_action_step().is_none_or(|step| step <= view.step);
        let outcome = view.outcome.as_ref().filter(|_| has_acted());
        outcome.or(view.conclusion.as_ref()).is_some_and(|it| it.kind == OutcomeKind::Blocked)
    }
}

/// Adds the progress of the pending goals to a view, and marks the unproved properties.
pub(crate) fn add_progress(run: &Run, view: &mut RunView, language: Language) {
    let goal = run.goal();
    let (purpose, is_unproved) = (goal.purpose, run.is_unproved());
    let decided = view.processes.iter().filter(|process| process.decided.is_some()).count();
    let n = view.processes.len();
    for (property, monitor) in view.properties.iter_mut().zip(run.machine().state().monitors()) {
        property.is_unproved = is_unproved;
        if property.verdict == VerdictStatus::Pending && is_goal(monitor.as_ref(), purpose) {
            property.progress = match purpose {
                Purpose::Decision => {
                    Some(run.protocol().goal_text().progress(decided, n, language))
                }
                // Where every process is needed, the reader should see who is held up.
                Purpose::Requests if !goal.needs_everyone => answered_operations(run, language),
                _ => awaited_processes(monitor.as_ref(), language),
            };
        }
    }
}

/// Returns the processes that are up and have never been Byzantine.
fn survivors(run: &Run) -> ProcessSet {
    let all = run.engine().configuration();
    all.processes_where(|state| state.status == ProcessStatus::Up && state.byzantine.is_none())
}

/// True if a running process has a result. To have nothing to wait for is not enough.
fn have_survivors_finished(run: &Run, view: &RunView) -> bool {
    let survivors = survivors(run);
    let survives = |p: u32| survivors.contains(ProcessId(p));

    match run.goal().purpose {
        Purpose::Decision => {
            view.processes.iter().any(|it| survives(it.id) && it.decided.is_some())
        }
        Purpose::Log => {
            let replicas = view.log.iter().flat_map(|log| &log.holders);
            let running = || replicas.clone().filter(|it| survives(it.process));
            // Without a leader, the survivors could not commit another command.
            running().any(|it| it.leads) && running().any(|it| it.commit_index > 0)
        }
        // In the step of an answer, a client does not count as waiting for its next request yet.
        Purpose::Requests => {
            let mut operations = run.history();
            operations.retain(|it| survives(it.client));
            !operations.is_empty() && operations.iter().all(|it| it.end.is_some())
        }
        Purpose::Properties | Purpose::Lookup => false,
    }
}

fn answered_operations(run: &Run, language: Language) -> Option<String> {
    let history = run.history();
    let (answered, all) =
        (history.iter().filter(|operation| operation.end.is_some()).count(), history.len());
    (answered < all)
        .then(|| say!(language, "{answered} of {all} answered", "{answered}/{all} 已应答"))
}

/// Names the processes without which a quorum goes on. "Waits for" would suggest that it has stopped.
fn exceptions(goal: &dyn Monitor<AnyProcess>, language: Language) -> Option<String> {
    let waiting = goal.waiting_processes();
    let who = list(language, waiting.iter());
    match waiting.len() {
        1..=MAX_NAMED => Some(say!(language, "pending only for {who}", "只差 {who}")),
        _ => awaited_processes(goal, language),
    }
}

fn awaited_processes(goal: &dyn Monitor<AnyProcess>, language: Language) -> Option<String> {
    let waiting = goal.waiting_processes();
    let who = list(language, waiting.iter());
    match waiting.len() {
        0 => None,
        1..=MAX_NAMED => Some(say!(language, "waits for {who}", "还差 {who}")),
        count => Some(say!(language, "{count} waiting", "{count} 个在等待")),
    }
}
