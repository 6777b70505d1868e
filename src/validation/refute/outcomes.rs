//! Checks the outcome of a run's last action: its sentence against a fresh replay, a blocked run
//! against a much longer one, and the remedy by applying it. Checks the title and the captions of
//! the run's story in the same way.

use super::budget::Budget;
use super::narration::{Facts, Pattern, Reading, is_running};
use super::{CheckAborted, FalseClaim, State, forecasts, sentences, unchanged};
use bivalent_engine::run::{Goal, ProtocolText, Purpose, Scenario};
use bivalent_engine::sim::{Action, ObservedEffect, ProcessId, ProcessSet};
use bivalent_protocols::AnyProcess;
use bivalent_session::{Link, OpenRun, OutcomeClaims, open_at_link_step, story};
use bivalent_wire::overlays::identifiers::LookupStatus;
use bivalent_wire::property::{NO_FAULT, PROGRESS, TERMINATION, is_assumption};
use bivalent_wire::words::Language::{Chinese, English};
use bivalent_wire::{
    Outcome, OutcomeKind, ProcessView, PropertyStatus, RepairResult, RunView, VerdictStatus,
};
use std::collections::BTreeSet;

/// The factor by which a blocked run is continued beyond the look-ahead.
const LONGER: u32 = 50;

/// The number of other seeds with which it is continued, each for a tenth of those steps.
const OTHER_SEEDS: u64 = 5;

/// The work of a step is the number of messages in flight, plus this much per effect.
const WORK_PER_EFFECT: usize = 20;

/// The mean work per step at which a continuation is cut short, because messages flood it.
const MAX_MEAN_WORK: usize = 200;

/// The steps that computing an outcome is charged.
const OUTCOME_STEPS: u32 = 5000;

/// An outcome, with a fresh replay up to the step that shows it.
struct ReplayedOutcome {
    outcome: Outcome,
    claims: OutcomeClaims,
    action_step: u32,
    goal: Goal,
    run: Box<OpenRun>,
    view: RunView,
}

pub(super) fn open(scenario: Scenario) -> Option<Box<OpenRun>> {
    open_at_link_step(Link { scenario, checks: Vec::new() }).ok()
}

/// Checks the outcome of the last action. Returns the patterns that its sentence matches.
pub fn check_outcome(
    scenario: &Scenario,
    budget: &Budget<'_>,
) -> Result<BTreeSet<Pattern>, CheckAborted> {
    budget.spend(OUTCOME_STEPS)?;
    let Some(mut replay) = open(scenario.clone()).and_then(|run| ReplayedOutcome::of(&run)) else {
        return Ok(BTreeSet::new());
    };
    replay.check_link()?;
    replay.check_kind()?;
    let matched = replay.check_sentence()?;
    replay.check_remedy()?;
    if matches!(replay.outcome.kind, OutcomeKind::Blocked | OutcomeKind::Partial) {
        replay.check_stays_blocked(budget)?;
    }
    if replay.outcome.kind == OutcomeKind::Unchanged {
        replay.check_unchanged(budget)?;
    }
    Ok(matched)
}

/// Checks the stories that end at the run's outcome, at its last action and at its last step.
/// Returns the patterns that their titles and captions match.
pub fn check_story(
    scenario: &Scenario,
    budget: &Budget<'_>,
) -> Result<BTreeSet<Pattern>, CheckAborted> {
    let last_action = scenario.interventions.last().map(|last| last.step);
    let early_end = last_action.filter(|step| *step < scenario.at);

    let mut matched = check_story_up_to(scenario, None, budget)?;
    for end in early_end.into_iter().chain([scenario.at]) {
        matched.extend(check_story_up_to(scenario, Some(end), budget)?);
    }
    Ok(matched)
}

/// Checks the title of a story at the step of its outcome, and each caption at its own.
fn check_story_up_to(
    scenario: &Scenario,
    end: Option<u32>,
    budget: &Budget<'_>,
) -> Result<BTreeSet<Pattern>, CheckAborted> {
    budget.spend(OUTCOME_STEPS)?;
    let mut matched = BTreeSet::new();
    let told = story(scenario.clone(), end, English).ok();
    let Some((told, mut run)) = told.zip(open(scenario.clone())) else { return Ok(matched) };
    let horizon = run.outcomes().outcome_claims().map_or(0, |claims| claims.story_horizon);
    extend_log(&mut run, horizon.max(told.end));

    // Those who have decided may crash between the outcome and the last step.
    let titled_step = told.outcome.as_ref().map_or(told.end, |outcome| outcome.step);
    let captions = told.stops.iter().map(|stop| (stop.step, &stop.caption, "a caption"));
    for (step, text, claim) in captions.chain([(titled_step, &told.title, "a title")]) {
        // An earlier move's result foretells the run without the moves that follow.
        let has_forecast = text.contains(forecasts::CONDITION);
        let mut left_alone = has_forecast.then(|| before_next_move(&mut run, step)).flatten();
        let run = left_alone.as_mut().unwrap_or(&mut run);

        run.seek(step);
        let view = run.view_without_outcome(English);
        let is_violated = view.script.violation.as_ref().is_some_and(|it| it.step <= told.end);
        let checked = if is_violated { assumption_in(text) } else { text };

        let goal = run.goal();
        let facts = Facts { run, view: &view, goal, answer: None, has_added_request: None };
        let reading = facts.read(checked);
        matched.extend(reading.matched);
        if let Some(flaw) = sentences::gap(text).or(reading.false_claim) {
            let description = format!("step {step} differs at `{flaw}`: {text}");
            return Err(FalseClaim { claim, description }.into());
        }
    }

    run.seek(told.end);
    forecasts::check(&mut run, &told)?;
    Ok(matched)
}

/// Opens a run without its moves after `step`, with the log up to its horizon. `None` if it has none.
fn before_next_move(run: &mut OpenRun, step: u32) -> Option<Box<OpenRun>> {
    let moves = run.view_without_outcome(English).screen.acted;
    let next = moves.iter().find(|action| action.step > step)?.step;

    // A drag is listed at its second step.
    let mut scenario = Scenario { at: step, ..run.scenario().clone() };
    scenario.interventions.retain(|done| done.step < next);
    scenario
        .interventions
        .pop_if(|done| done.step > step && matches!(done.action, Action::Move(..)));

    let mut cut = open(scenario)?;
    let horizon = cut.outcomes().outcome_claims()?.story_horizon;
    extend_log(&mut cut, horizon);
    Some(cut)
}

/// Returns the first sentence of a text about a violation, if it counts faults against a limit.
fn assumption_in(text: &str) -> &str {
    text.split(['.', ':']).next().filter(|first| first.contains("tolerates")).unwrap_or_default()
}

/// Computes the log up to step `end`, and stays at the current step.
fn extend_log(run: &mut OpenRun, end: u32) {
    let step = run.current_step();
    run.seek(end.max(step));
    run.seek(step);
}

impl ReplayedOutcome {
    fn of(original: &OpenRun) -> Option<Self> {
        let (outcome, claims) = (original.outcome(English)?, original.outcomes().outcome_claims()?);
        let mut run = open(Link::read(&outcome.link).ok()?.scenario)?;
        let goal = run.goal();
        let view = run.view_without_outcome(English);
        let action_step = original.outcomes().outcome_action_step()?;
        Some(Self { outcome, claims, action_step, goal, run, view })
    }

    fn require(&self, is_true: bool, claim: &'static str, truth: &str) -> Result<(), FalseClaim> {
        let description = || format!("{truth}: {}", self.outcome.text(English));
        is_true.ok_or_else(|| FalseClaim { claim, description: description() })
    }

    fn running(&self) -> impl Iterator<Item = &ProcessView> {
        self.view.processes.iter().filter(|it| is_running(it))
    }

    fn check_link(&self) -> Result<(), FalseClaim> {
        let again = self.run.outcome(Chinese).unwrap_or_default();
        let is_same = again.kind == self.outcome.kind
            && again.assumed.is_none()
            && again.step == self.view.step;
        self.require(is_same, "an outcome's link", "the link has another outcome")?;
        let (english, chinese) = (self.outcome.text(English), again.text(Chinese));
        let gap = sentences::gap(&english).or_else(|| sentences::gap(&chinese));
        self.require(gap.is_none(), "an outcome's text", &format!("{gap:?} in {chinese}"))
    }

    fn check_kind(&self) -> Result<(), FalseClaim> {
        let (view, kind) = (&self.view, self.outcome.kind);
        let require = |is_true, truth| self.require(is_true, "an outcome's kind", truth);
        let lookup =
            view.overlay.as_ref().and_then(|overlay| Some(overlay.lookup.as_ref()?.status));
        let is_guarantee = |it: &&PropertyStatus| !is_assumption(&it.name) && it.name != NO_FAULT;
        let guarantees = view.properties.iter().filter(is_guarantee);
        let mut violated = guarantees.filter(|it| it.verdict == VerdictStatus::Violated);
        if kind == OutcomeKind::Violated {
            let is_misdelivered = lookup == Some(LookupStatus::Misdelivered);
            return require(violated.next().is_some() || is_misdelivered, "nothing is violated");
        }
        // An unpromised property that failed earlier does not decide the outcomes that follow. In a
        // service, no earlier failure does.
        let state = self.run.machine().state();
        let is_old = |property: &PropertyStatus| {
            let mut earlier = property.timeline.iter().filter(|(step, _)| *step < self.action_step);
            self.goal.purpose.is_service() && earlier.any(|(_, it)| *it == VerdictStatus::Violated)
        };
        let is_violated = violated.any(|it| state.promises(&it.name) && !is_old(it));
        require(!is_violated, "a property is violated")?;
        if !matches!(kind, OutcomeKind::Survived | OutcomeKind::Unchanged | OutcomeKind::TooLate) {
            return Ok(());
        }
        let mut since_action =
            self.run.scenario().interventions.iter().filter(|done| done.step >= self.action_step);
        match self.goal.purpose {
            Purpose::Lookup => require(
                lookup.is_none_or(|status| status == LookupStatus::Correct),
                "the lookup has not succeeded",
            ),
            purpose if purpose.decides_once() => {
                let waiting = waiting_in(state);
                let mut undecided = self.running().filter(|it| waiting.contains(ProcessId(it.id)));
                // The result need not wait for a slow process, but it must admit that.
                let is_admitted = self.outcome.reason.contains(" still wait");
                let is_excused = undecided.all(|process| process.lag > 0 && is_admitted);
                require(is_excused, "a running process has not decided")
            }
            purpose if purpose.is_service() && view.warnings.is_empty() => {
                let has_fault =
                    self.running().count() < view.processes.len() || !view.cuts.is_empty();
                let is_tested = since_action.any(|done| matches!(done.action, Action::Input(..)));
                let log = self.run.log();
                let is_at_start =
                    log.step_record(self.action_step).is_some_and(|record| record.time.0 == 0);
                require(is_tested || is_at_start || !has_fault, "no request follows the fault")
            }
            _ => Ok(()),
        }
    }

    fn check_sentence(&mut self) -> Result<BTreeSet<Pattern>, FalseClaim> {
        let text = match self.outcome.kind {
            // Verdicts word the reasons of violations, and are checked elsewhere.
            OutcomeKind::Violated => assumption_in(&self.outcome.reason).to_owned(),
            _ => self.outcome.text(English),
        };
        let mut later = self.run.scenario().interventions.iter();
        let has_added_request = later
            .any(|done| done.step >= self.action_step && matches!(done.action, Action::Input(..)));

        extend_log(&mut self.run, self.claims.horizon);
        let facts = Facts {
            run: &self.run,
            view: &self.view,
            goal: self.goal,
            answer: self.claims.answer,
            has_added_request: Some(has_added_request),
        };
        let Reading { matched, false_claim } = facts.read(&text);
        let truth = false_claim.map(|rest| format!("the replay differs at `{rest}`"));
        self.require(truth.is_none(), "an outcome's sentence", &truth.unwrap_or_default())?;
        Ok(matched)
    }

    fn check_remedy(&self) -> Result<(), FalseClaim> {
        let Some(remedy) = &self.outcome.remedy else { return Ok(()) };
        let is_blocked = matches!(
            self.outcome.kind,
            OutcomeKind::Blocked | OutcomeKind::Partial | OutcomeKind::Stalled
        );
        if self.outcome.repair == Some(RepairResult::Paused) && !is_blocked {
            return self.check_resumption(&remedy.act);
        }

        let apply = |act: &str| {
            let mut run = open(self.run.scenario().clone())?;
            run.act(act).ok()?;
            Self::of(&run).filter(|after| self.is_repaired_in(after))
        };
        let repaired = apply(&remedy.act);
        self.require(repaired.is_some(), "a remedy", &format!("`{}` does not help", remedy.act))?;
        repaired.iter().try_for_each(Self::check_kind)?;
        let parts: Vec<&str> = remedy.act.split(';').collect();
        for (index, part) in parts.iter().enumerate() {
            let others = [&parts[..index], &parts[index + 1..]].concat().join(";");
            let truth = format!("`{part}` is needless in `{}`", remedy.act);
            self.require(apply(&others).is_none(), "a remedy", &truth)?;
        }
        Ok(())
    }

    /// True if the outcome `after` a remedy serves every process that waits in this one.
    fn is_repaired_in(&self, after: &Self) -> bool {
        let waiting = self.claims.waiting;
        let process = |p: ProcessId| &after.view.processes[p.0 as usize];
        let is_served = match after.outcome.kind {
            OutcomeKind::Survived | OutcomeKind::Unchanged | OutcomeKind::Safe => true,
            OutcomeKind::Violated => false,
            _ => {
                let have_decided = waiting.iter().all(|p| process(p).decided.is_some());
                self.goal.purpose.decides_once() && !waiting.is_empty() && have_decided
            }
        };
        is_served && waiting.iter().all(|p| is_running(process(p)))
    }

    /// Checks the actions that are offered where an overlay's maintenance is paused.
    fn check_resumption(&self, act: &str) -> Result<(), FalseClaim> {
        let resumed = open(self.run.scenario().clone()).and_then(|mut run| {
            run.act(act).ok()?;
            run.outcome(English)
        });
        let resumes = resumed.is_some_and(|it| it.repair != Some(RepairResult::Paused));
        self.require(resumes, "a remedy", &format!("maintenance stays paused after `{act}`"))
    }

    fn check_unchanged(&self, budget: &Budget<'_>) -> Result<(), CheckAborted> {
        let (scenario, horizon) = (self.run.scenario(), self.claims.horizon);
        budget.spend(2 * horizon + unchanged::EXTRA_STEPS)?;

        // "X is chosen" does not say when the moved process hears of it.
        let is_about_all = self.outcome.headline.contains("no difference");
        let action = scenario.interventions.iter().find(|done| done.step == self.action_step);
        let excused = match action.map(|done| &done.action) {
            Some(Action::Move(p, _)) if !is_about_all => Some(*p),
            _ => None,
        };

        let difference = unchanged::find_difference(scenario, self.action_step, horizon, excused);
        Ok(self.require(difference.is_none(), "no difference", &difference.unwrap_or_default())?)
    }

    fn check_stays_blocked(&mut self, budget: &Budget<'_>) -> Result<(), CheckAborted> {
        let OutcomeClaims { waiting, horizon, .. } = self.claims;
        let steps = LONGER * (horizon - self.action_step).max(1);
        self.run.seek(horizon);
        if self.goal.purpose == Purpose::Lookup {
            budget.spend(steps.min(OUTCOME_STEPS))?;
            self.run.step(steps.min(OUTCOME_STEPS / 2));
            let lookup =
                self.run.view_without_outcome(English).overlay.and_then(|overlay| overlay.lookup);
            let is_lost = waiting.is_empty() || lookup.is_none_or(|lookup| lookup.owner.is_none());
            return Ok(self.require(is_lost, "blocked", "the lookup ends later")?);
        }
        let state = self.run.machine().state();
        let goals = state.monitors().iter().filter(|it| is_goal(it.name()));
        let state = state.with_monitors(goals.cloned().collect());
        // A log without a quorum commits nothing, although its followers may have nothing to wait for.
        let is_blocked_log =
            self.goal.purpose == Purpose::Log && self.outcome.kind == OutcomeKind::Blocked;
        let reseeded =
            (1..=OTHER_SEEDS).map(|seed| (state.with_negligible_latency(seed), steps / 10));
        for (mut later, steps) in [(state.clone(), steps)].into_iter().chain(reseeded) {
            let (mut is_served, mut work) = (false, 0);
            for _ in 0..steps {
                budget.spend(1)?;
                work += later.engine().configuration().buffer.len();
                let is_flooded = work > MAX_MEAN_WORK * steps as usize
                    || later.engine().memory_overrun().is_some();
                if is_served || is_flooded {
                    break;
                }
                let add_work = &mut |_: &ObservedEffect<'_, AnyProcess>| work += WORK_PER_EFFECT;
                if !later.step_with(|engine, observer| engine.step(observer), add_work) {
                    break;
                }

                let is_down = |p| later.engine().configuration().state_of(p).status.is_down();
                let no_longer_waiting = waiting.without(waiting_in(&later));
                is_served = !is_blocked_log && !no_longer_waiting.iter().all(is_down);
            }
            is_served |= is_blocked_log && commit_index(&later) > commit_index(&state);
            let truth =
                format!("a waiting process is served by step {}", later.engine().step_count());
            self.require(!is_served, "blocked", &truth)?;
        }
        Ok(())
    }
}

fn is_goal(property: &str) -> bool {
    matches!(property, TERMINATION | PROGRESS)
}

pub(super) fn waiting_in(state: &State) -> ProcessSet {
    let goal = state.monitors().iter().find(|it| is_goal(it.name()));
    goal.map_or_default(|goal| goal.waiting_processes())
}

fn commit_index(state: &State) -> Option<u32> {
    let log = state.protocol().replicated_log(state.engine(), English)?;
    log.holders.iter().map(|replica| replica.commit_index).max()
}
