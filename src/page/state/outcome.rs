//! Reads from a view how its run has turned out. It uses no browser APIs.

use super::PageState;
use super::demonstration::DemonstrationKind;
use super::pacing::{Deadline, OUTCOME_MS, PLAY_TO_MS, REPAIR_MS, UNHURRIED_MS};
use bivalent_wire::{
    Answer, ChallengeVerdict, ChallengeView, Outcome, OutcomeKind, PropertyStatus, RepairResult,
    RunView, Story, VerdictStatus,
};

/// Returns the outcome of the last action, once the run has reached it.
pub fn reached_outcome(view: &RunView) -> Option<&Outcome> {
    view.outcome.as_ref().filter(|outcome| outcome.step <= view.step)
}

/// True if the run has yet to reach its outcome or its violation.
pub fn is_result_ahead(view: &RunView) -> bool {
    let violation = view.script.violation.as_ref().map(|violation| violation.step);
    violation.max(halting_step(view)) > Some(view.step)
}

/// True if an outcome has earned a tick.
pub fn has_survived(view: &RunView, outcome: &Outcome) -> bool {
    match outcome.kind {
        _ if outcome.is_forecast || outcome.is_unproved => false,
        _ if outcome.repair == Some(RepairResult::Failed) => false,
        OutcomeKind::Safe => view.properties.iter().all(|it| it.verdict == VerdictStatus::Holds),
        kind => matches!(kind, OutcomeKind::Unchanged | OutcomeKind::Survived),
    }
}

/// True if an outcome suggests a move, has a sequel, or is a failure that can be replayed or undone.
pub fn has_button(view: &RunView, outcome: &Outcome) -> bool {
    let has_move =
        outcome.setting.is_some() || outcome.remedy.is_some() || outcome.earlier.is_some();
    match outcome.kind {
        _ if has_move || outcome.sequel.is_some() => true,
        OutcomeKind::Violated => true,
        _ if outcome.repair == Some(RepairResult::Failed) => view.can_undo,
        OutcomeKind::Blocked | OutcomeKind::Partial | OutcomeKind::Stalled => view.can_undo,
        _ => false,
    }
}

/// True if the protocol never ends, and has got over the user's last action or lives on in a
/// partition. A challenge's verdict stays in view.
pub fn keeps_running(view: &RunView) -> bool {
    let lives_on = |outcome: &Outcome| match outcome.kind {
        OutcomeKind::Survived | OutcomeKind::Unchanged => true,
        // These results hold for as long as the partition does.
        OutcomeKind::Partial | OutcomeKind::Blocked => !view.cuts.is_empty(),
        _ => false,
    };
    view.screen.is_endless
        && view.script.is_changed
        && reached_outcome(view).is_some_and(lives_on)
        && view.challenge.is_none()
}

/// Returns the verdict of the run's challenge, which may lie ahead.
pub fn verdict(view: &RunView) -> Option<&ChallengeVerdict> {
    view.challenge.as_ref()?.verdict.as_ref()
}

/// Returns the challenge of the run or history that the engine has answered with.
pub fn challenge_in(answer: &Answer) -> Option<&ChallengeView> {
    match answer {
        Answer::View(view) => view.challenge.as_ref(),
        Answer::History(view) => view.challenge.as_ref(),
        _ => None,
    }
}

/// Returns the step at which playback halts: where a challenge waits, at its verdict, or else at the
/// outcome of the last action.
pub fn halting_step(view: &RunView) -> Option<u32> {
    let moment = view.challenge.as_ref().and_then(|challenge| challenge.moment);
    let moment = moment.filter(|moment| *moment >= view.step);
    let verdict = verdict(view).map(|verdict| verdict.step);
    moment.or(verdict).or(view.outcome.as_ref().map(|outcome| outcome.step))
}

/// Returns the step of the outcome to which a card in free play plays slowly enough that the
/// visitor can act again on the way.
pub fn paced_outcome_step(state: &PageState) -> Option<u32> {
    let view = state.run_view()?;
    let is_free_play = state.shows_card() && state.plays_to_outcome() && view.challenge.is_none();
    let is_demonstration = state.search.is_some() || state.awaits_difference();
    if !is_free_play || is_demonstration || !view.script.is_changed {
        return None;
    }
    view.outcome.as_ref().map(|outcome| outcome.step)
}

/// Returns the deadline for playback to `step`, unless the run keeps its own pace.
pub fn deadline(state: &PageState, step: u32) -> Option<Deadline> {
    let is_outcome = paced_outcome_step(state) == Some(step);
    match state.demonstration() {
        Some(it) if it.kind == DemonstrationKind::Scenario && it.end == Some(step) => None,
        Some(it) if is_outcome && !it.is_aftermath() => None,
        _ if is_outcome => {
            let repair = state.run_view()?.outcome.as_ref()?.repair;
            let has_repair = repair.is_some_and(|result| result != RepairResult::Paused);
            let unhurried_ms = UNHURRIED_MS + if has_repair { REPAIR_MS } else { 0.0 };
            Some(Deadline { step, unhurried_ms, within_ms: OUTCOME_MS })
        }
        _ => Some(Deadline::new(step, PLAY_TO_MS)),
    }
}

/// Returns the step to which *Skip to the result* leads.
pub fn result_step(state: &PageState) -> Option<u32> {
    state.demonstration()?.end
}

/// True if the network may emphasize a result: the run has stopped, and the visitor is neither
/// acting nor reading the reason of a verdict.
pub fn allows_emphasis(state: &PageState) -> bool {
    let is_acting = state.selection.is_menu_open || state.has_chosen_lies();
    let is_reading = state.selection.highlight.as_ref().is_some_and(|it| it.is_expanded);
    !is_acting && !is_reading && !state.playback.is_passing()
}

/// Returns the liveness property that the user's own faults make impossible at the current step.
fn blocked_property(view: &RunView) -> Option<&PropertyStatus> {
    let is_own = view.scenario.is_none() && !view.script.faults.is_empty();
    let change = (view.step, VerdictStatus::Impossible);
    view.failure().filter(|property| is_own && property.timeline.last() == Some(&change))
}

/// True if the run alone shows that it is a counterexample, which ends at the current step.
pub fn ends_counterexample(view: &RunView) -> bool {
    // A program's counterexample is read in its editor.
    view.program.is_none()
        && (view.script.ends_counterexample(view.step) || blocked_property(view).is_some())
}

/// True if a plain link to the run opens as a story.
pub fn opens_as_story(view: &RunView) -> bool {
    // Hidden clocks are an exercise, and a program's counterexample is read in its editor.
    let needs_tools = view.clocks.hidden || view.program.is_some() && view.script.is_counterexample;
    let has_only_settings = view.screen.is_opening && view.screen.acted.is_empty();
    Story::has_actions(view) && !needs_tools && !has_only_settings
}
