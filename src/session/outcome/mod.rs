//! The outcome of a run's last action: what comes of it, why, and what repairs it.
//!
//! It is a function of the scenario. A `trial` plays a copy of the run on, with a `request` if
//! the protocol is a service. The `analysis` finds its `side_effects` against a trial without the
//! action. If processes keep waiting, it looks for an `obstacle` and a `remedy`. If the action came
//! too late, it looks for an `earlier` step. `wording` turns the result into a sentence, and gives
//! only reasons that `influence`, `disruption` and `overwrite` have read from the run.
//!
//! In free play, the trial of an overlay also includes its repair, which repeats a failed join.
//! In Paxos, it gives a `survivor` a value to propose.
//!
//! Until the run has come to its outcome, that is worded as a forecast. An attack that fails ends with
//! the first answer. Past that step, the outcome is its sequel, by which all clients are answered.
//!
//! After its `ending`, a run may be replaced by a new one, which gets an `announcement`.
//!
//! A run to which nothing was done has a `conclusion` instead. Any other consists of `moves`.

mod analysis;
mod announcement;
mod attempt;
mod conclusion;
mod difference;
mod disruption;
mod earlier;
mod ending;
mod influence;
mod moves;
mod obstacle;
mod overwrite;
mod progress;
mod remedy;
mod request;
mod restored;
mod side_effects;
mod survivor;
mod totals;
mod trial;
mod variant;
mod wording;

pub(crate) use analysis::Analysis;
pub(crate) use announcement::announcement;
pub use difference::RunResult;
pub(crate) use disruption::Disruption;
pub(crate) use ending::{decided_value, missing_proposal, proposals_up_to};
pub(crate) use moves::{first_own_step, is_wave};
pub(crate) use overwrite::{MAX_PROCESS_STEPS, Overwrite, logs};
pub(crate) use progress::add_progress;
pub use request::request_targets;
pub(crate) use request::{Request, affected, is_usual};
pub(crate) use survivor::missing_values;
pub use totals::{most_leaders, overwritten_entries};
pub(crate) use trial::{Answer, Trial};
pub(crate) use variant::{Variant, violating_variant};
pub(crate) use wording::{Scope, Sentence, Wording, copied_tables, lookup_result, takeover};

use crate::overlay::{Lookup, Maintenance, is_overlay_opening};
use crate::recent::Latest;
use crate::run::{Cursor, Failure, RestoredRule, Run};
use bivalent_engine::run::{Intervention, Scenario};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Language, join_chinese};
use bivalent_wire::{Outcome, OutcomeKind, RunView, ScriptView, ShownClocks, VerdictStatus};
use difference::continuation;
use obstacle::Obstacle;
use restored::{analyze_restored, word_restored};
use std::cell::{OnceCell, RefCell};
use std::sync::Arc;
use survivor::gives_values;

/// The number of processes up to which a view has an outcome without being asked for one.
pub(crate) const MAX_EAGER_PROCESSES: u32 = 16;

/// The number of steps that a view simulates to reach the last intervention.
const MAX_EAGER_STEPS: u32 = 1000;

/// The outcome of the scenario that was last asked about.
#[derive(Default)]
pub(crate) struct OutcomeCache {
    entry: RefCell<Option<CacheEntry>>,
    /// The requests that were recognized as added, after their scenario.
    added_requests: RefCell<Option<(Scenario, Vec<Intervention>)>>,
    /// The script that was last planned, after its branch, its language and the known failure.
    script: Latest<(u32, Language, Option<Failure>), ScriptView>,
    /// The step that shows the outcome without further requests, after the branch of that outcome.
    result_step: Latest<u32, u32>,
}

impl OutcomeCache {
    /// Forgets what depends on whether the app adds requests.
    pub fn forget_trials(&self) {
        self.entry.take();
        self.added_requests.take();
    }
}

/// The outcomes of a run. They never change it, and remember their look ahead in a cache.
#[derive(Clone, Copy)]
pub struct Outcomes<'a> {
    pub(crate) run: &'a Run,
    cache: &'a OutcomeCache,
}

struct CacheEntry {
    scenario: Scenario,
    has_acted: bool,
    rule: Option<RestoredRule>,
    analysis: Option<Arc<Analysis>>,
    /// The outcome, with the language and the branch for which it was worded.
    worded: Option<((Language, u32), Outcome)>,
    /// The same outcome as it was last worded for a step of the open run, with that step.
    so_far: Option<(u32, Outcome)>,
    /// The outcome with its assumed request put off until a step, with that step and its language.
    postponed: Option<((u32, Language), Option<Outcome>)>,
    /// The step from which the outcome's obstacle holds.
    obstructed_from: OnceCell<u32>,
}

/// The predictions of an outcome, for tests to check.
#[derive(Clone, Copy, Debug)]
pub struct OutcomeClaims {
    /// The processes that are not served.
    pub waiting: ProcessSet,
    /// The last step that was looked at.
    pub horizon: u32,
    /// The same for the run's story, which assumes no further request.
    pub story_horizon: u32,
    /// The process that first decides or answers after the action, and the step in which it does.
    pub answer: Option<(ProcessId, u32)>,
}

/// Says why a run is blocked after its last intervention, if it is.
pub fn blocked_reason(scenario: &Scenario, language: Language) -> Option<String> {
    let (run, cache) = (Run::at_start(scenario.clone())?, OutcomeCache::default());
    let analysis = continuation(&run);
    let reason = Wording::new(Outcomes::new(&run, &cache), &analysis, language).obstacle()?;
    Some(run.with_names(join_chinese(&reason)))
}

impl<'a> Outcomes<'a> {
    /// A cache must always be used with the same run.
    pub(crate) fn new(run: &'a Run, cache: &'a OutcomeCache) -> Self {
        Self { run, cache }
    }

    /// Returns the outcome of the last intervention, unless that belongs to a built-in scenario or a
    /// table. It is worded for the step that shows it.
    pub fn outcome(self, language: Language) -> Option<Outcome> {
        let analysis = self.analysis()?;
        let mut entry = self.cache.entry.borrow_mut();
        let CacheEntry { worded, so_far, .. } = entry.as_mut()?;
        let key = (language, self.run.branch_id());

        if worded.take_if(|(known, _)| *known != key).is_some() {
            *so_far = None;
        }
        let (_, outcome) = worded.get_or_insert_with(|| {
            let wording = Wording::new(self, &analysis, language);
            let mut outcome = wording.in_new_run(self.run.new_run_of_branch()).outcome();
            if let Some(rule) = self.run.restored_rule() {
                word_restored(rule, &mut outcome, &analysis, language);
            }
            self.run.names().apply(&mut outcome);
            (key, outcome)
        });
        Some(outcome.clone())
    }

    /// Returns the outcome as it may be told at the current step: as a forecast, until it is a fact.
    pub fn outcome_so_far(self, language: Language) -> Option<Outcome> {
        self.postponed_outcome(language).or_else(|| self.original_outcome_so_far(language))
    }

    /// Like [`Self::outcome_so_far`], but an assumed request stays at its step.
    fn original_outcome_so_far(self, language: Language) -> Option<Outcome> {
        let (outcome, analysis) = (self.outcome(language)?, self.analysis()?);
        // From this step on, the run has shown the outcome or lacks the request that it assumes.
        let step = self.run.current_step().min(outcome.step + 1);

        let mut entry = self.cache.entry.borrow_mut();
        let so_far = &mut entry.as_mut()?.so_far;
        so_far.take_if(|(known, _)| *known != step);
        let (_, outcome) =
            so_far.get_or_insert_with(|| (step, self.worded_so_far(outcome, &analysis, language)));
        Some(outcome.clone())
    }

    /// Returns the outcome of [`Self::postponed_analysis`], as it may be told at the current step.
    fn postponed_outcome(self, language: Language) -> Option<Outcome> {
        let original = self.analysis()?;
        let key = (self.run.current_step(), language);
        let cached = self.cache.entry.borrow().as_ref()?.postponed.clone();
        if let Some((_, outcome)) = cached.filter(|(known, _)| *known == key) {
            return outcome;
        }

        let outcome = self.postponed_analysis(&original).map(|analysis| {
            let mut outcome = Wording::new(self, &analysis, language).outcome();
            self.run.names().apply(&mut outcome);
            self.worded_so_far(outcome, &analysis, language)
        });
        self.cache.entry.borrow_mut().as_mut()?.postponed = Some((key, outcome.clone()));
        outcome
    }

    /// Repeats an analysis with its request after the current step, if the run has passed the step
    /// at which a forecast assumes it.
    pub(crate) fn postponed_analysis(self, original: &Analysis) -> Option<Analysis> {
        let has_passed = !original.assumed.is_empty() && original.step() < self.run.current_step();
        let wording = Wording::new(self, original, Language::English);
        if !has_passed || wording.is_fact_at(original.step()) {
            return None;
        }
        Analysis::with_request_after(self.run, self.run.current_step())
    }

    fn worded_so_far(self, outcome: Outcome, analysis: &Analysis, language: Language) -> Outcome {
        let step = self.run.current_step().min(outcome.step);
        let wording = Wording::new(self, analysis, language);
        if wording.is_fact_at(step) {
            return outcome;
        }

        let (headline, reason) = wording.before_outcome(step);
        let (headline, reason) = (self.run.with_names(headline), self.run.with_names(reason));
        Outcome { headline, reason, is_forecast: true, ..outcome }
    }

    /// Returns the outcome that a view has. The page shows it from its step on, even if it assumes
    /// a request.
    pub(crate) fn outcome_of_view(self, language: Language) -> Option<Outcome> {
        let outcome = self.outcome(language)?;
        if outcome.assumed.is_none() || self.run.current_step() < outcome.step {
            return Some(outcome);
        }

        // Playback cannot afford a look ahead at every step, so its forecast names an earlier one.
        if self.run.engine().is_quiescent() {
            self.outcome_so_far(language)
        } else {
            self.original_outcome_so_far(language)
        }
    }

    /// Returns the step of the action that the outcome is about. Only its requests come later.
    pub fn outcome_action_step(self) -> Option<u32> {
        let (last, goal) = (self.run.scenario().interventions.last()?, self.run.goal());
        let is_own_value = survivor::is_proposal(&last.action) && gives_values(self.run);
        let may_be_added =
            is_wave(self.run, last) || is_own_value || request::is_usual(&last.action, goal);
        match may_be_added && self.views_have_outcome() {
            true => Some(self.analysis()?.start.step()),
            false => Some(last.step),
        }
    }

    pub fn outcome_claims(self) -> Option<OutcomeClaims> {
        let trial = &self.analysis()?.trial;
        Some(OutcomeClaims {
            waiting: trial.waiting(),
            horizon: trial.cursor.step(),
            story_horizon: self.analysis_without_requests()?.trial.cursor.step(),
            answer: trial.answer.map(|answer| (answer.at.process, answer.step)),
        })
    }

    /// Returns the step at which the run, without further requests, shows its outcome.
    pub fn ending_step(self) -> u32 {
        match self.run.trace() {
            Some(_) => self.run.log().last_step(),
            None => continuation(self.run).shown.step(),
        }
    }

    /// Returns the step at which the run shows the outcome of its last action without further
    /// requests, or 0.
    pub(crate) fn result_step(self) -> u32 {
        let find = || self.analysis_without_requests().map_or(0, |analysis| analysis.first_step());
        self.cache.result_step.get_or(self.run.branch_id(), find)
    }

    /// Adds the outcome to a view, unless that would slow down the opening of a large run.
    pub(crate) fn add_outcome(self, view: &mut RunView, language: Language) {
        if self.views_have_outcome() {
            view.outcome = self.outcome_of_view(language);
        }
        match &view.outcome {
            None => view.conclusion = self.conclusion_of_view(view, language),
            Some(outcome) if view.step < outcome.step && self.run.is_where_author_stopped() => {
                view.conclusion = self.interim_conclusion(view, language);
            }
            Some(_) => {}
        }

        let reached = view.outcome.as_ref().filter(|outcome| outcome.step <= view.step);
        if let Some((log, outcome)) = view.log.as_mut().zip(reached) {
            log.focus = outcome.log_index.or(log.focus);
            // An outcome that assumes a request tells of steps that the run has not taken.
            log.overwritten = outcome.overwritten.clone().filter(|_| outcome.assumed.is_none());
        }

        // A property that is impossible has its own mark, and need not be a goal.
        let ends_blocked =
            view.conclusion.as_ref().is_some_and(|it| it.kind == OutcomeKind::Blocked)
                && self.run.failure(VerdictStatus::Impossible).is_none();
        if ends_blocked || view.outcome.as_ref().is_some_and(|outcome| self.is_stuck(outcome)) {
            self.mark_stuck(view, language);
        }
        self.mark_survivors_done(view);
    }

    /// True if processes are blocked at the current step. That can be before the outcome's step,
    /// which leaves time for a few futile retries.
    fn is_stuck(self, outcome: &Outcome) -> bool {
        let is_blocked = matches!(outcome.kind, OutcomeKind::Blocked | OutcomeKind::Partial);
        if !is_blocked || outcome.assumed.is_some() {
            return false;
        }

        let step = self.run.current_step();
        outcome.step <= step || self.obstructed_from().is_some_and(|first| first <= step)
    }

    fn obstructed_from(self) -> Option<u32> {
        let analysis = self.analysis()?;
        let find = || Wording::new(self, &analysis, Language::English).obstructed_from();
        Some(*self.cache.entry.borrow().as_ref()?.obstructed_from.get_or_init(find))
    }

    fn views_have_outcome(self) -> bool {
        can_look_ahead(self.run)
            || self.run.action_of_branch().is_some()
            || self.has_cached_outcome()
    }

    fn has_cached_outcome(self) -> bool {
        self.cache.entry.borrow().as_ref().is_some_and(|entry| {
            let origin = (self.run.has_acted(), self.run.restored_rule());
            let is_outdated = |it: &Arc<Analysis>| match self.run.current_step() > it.first_step() {
                true => it.sequel_step().is_some(),
                false => it.is_sequel(),
            };
            entry.scenario == *self.run.scenario()
                && (entry.has_acted, entry.rule) == origin
                && !entry.analysis.as_ref().is_some_and(is_outdated)
        })
    }

    pub(crate) fn analysis(self) -> Option<Arc<Analysis>> {
        if !self.has_cached_outcome() {
            let has_acted = self.run.has_acted();
            let rule = self.run.restored_rule();
            let analysis = if let Some(rule) = rule {
                Some(analyze_restored(self.run, rule))
            } else if self.run.is_table() {
                None
            } else if self.run.has_own_action() {
                Analysis::of_last_action(self.run)
            } else {
                (has_acted || is_opening_with_other_settings(self.run))
                    .then(|| continuation(self.run))
            };
            let scenario = self.run.scenario().clone();
            let entry = CacheEntry {
                scenario,
                has_acted,
                rule,
                analysis: analysis.map(|it| Arc::new(it.seen_from(self.run.current_step()))),
                worded: None,
                so_far: None,
                postponed: None,
                obstructed_from: OnceCell::new(),
            };
            self.cache.entry.replace(Some(entry));
        }
        self.cache.entry.borrow().as_ref()?.analysis.clone()
    }

    /// Returns the analysis of the run as it is, even if the outcome assumes further requests. Only
    /// a run that lacks nothing but a survivor's value keeps its forecast.
    pub(crate) fn analysis_without_requests(self) -> Option<Arc<Analysis>> {
        let analysis = self.analysis()?;
        if analysis.assumed.is_empty() {
            return Some(analysis);
        }

        let continuation = continuation(self.run);
        let lacks_value = !analysis.trial.own_values.is_empty()
            && continuation.obstacle == Some(Obstacle::OfProtocol);
        Some(if lacks_value { analysis } else { Arc::new(continuation) })
    }
}

/// Returns the requests that the outcome assumes and the run lacks. In free play, they include
/// the maintenance of an overlay.
pub(crate) fn outcome_requests(run: &Run, is_free_play: bool) -> Vec<Intervention> {
    if !run.goal().purpose.is_service() && !gives_values(run) {
        return Vec::new();
    }

    let repairs = is_free_play && is_overlay_opening(run);
    let maintenance = if repairs { Maintenance::Planned } else { Maintenance::Manual };
    Analysis::missing_requests(run, maintenance)
}

/// True if no running process waits for a decision or an answer at the current step.
pub(crate) fn is_settled(run: &Run) -> bool {
    let is_looking_up = Lookup::of_run(run).is_some_and(|lookup| lookup.is_running());
    !is_looking_up && Cursor::here(run).waiting().is_empty()
}

/// True if a view can afford to simulate the run beyond its last intervention.
fn can_look_ahead(run: &Run) -> bool {
    let is_small = run.scenario().processes <= MAX_EAGER_PROCESSES;
    let known_steps = run.log().last_step();
    is_small && run.last_intervention_step() <= known_steps + MAX_EAGER_STEPS
}

/// True if a parameter of a first screen has changed, other than by injecting a bug.
fn is_opening_with_other_settings(run: &Run) -> bool {
    let Some(opening) = run.original_opening() else { return false };
    let now = run.scenario();
    let bugs = now.settings.bug_settings();
    let parameters = |scenario: &Scenario| {
        let mut changed = scenario.changed();
        changed.retain(|(name, _)| {
            *name != ShownClocks::FIELD && bugs.iter().all(|(bug, _)| bug != name)
        });
        changed
    };
    parameters(&opening) != parameters(now)
}
