//! Says what a run has come to at one step, without reference to an action.

use super::analysis::Analysis;
use super::difference::continuation_after;
use super::request::Request;
use super::wording::{Sentence, Wording};
use super::{MAX_EAGER_PROCESSES, Outcomes};
use crate::run::{Cursor, Run};
use crate::script_view::{end_on_violation, known_failure, plan_script};
use bivalent_engine::run::ProtocolText;
use bivalent_wire::property::{as_noun, describe_violation};
use bivalent_wire::words::{Clause, Language};
use bivalent_wire::{Outcome, OutcomeKind, RunView, ScriptView, StopKind, VerdictStatus, say};

impl Outcomes<'_> {
    /// Says what the run has achieved by the current step, or why it is blocked there, for a
    /// comparison with another run. `None` if its verdicts say as much.
    pub fn ending(self, language: Language) -> Option<String> {
        let result = self.result_here(language).filter(|it| it.kind != OutcomeKind::Safe)?;
        Some(self.run.with_names(result.text(language)))
    }

    /// Returns the conclusion that a view shows. It spares the look ahead before the run's end.
    pub(super) fn conclusion_of_view(self, view: &RunView, language: Language) -> Option<Outcome> {
        if self.run.is_table() && view.step == self.run.last_intervention_step() {
            return self.interim_conclusion(view, language);
        }

        let script = &view.script;
        let has_stop = |kind| script.stops.iter().any(|stop| stop.kind == kind);
        let is_last = view.quiescent || script.length > 0 && view.step == script.length;
        let is_small = self.run.scenario().processes <= MAX_EAGER_PROCESSES;
        let failure =
            || failure_of(self.run, view, language).or_else(|| self.stall(view, language));
        if !is_last || !is_small || has_stop(StopKind::Note) {
            return failure();
        }
        if !has_stop(StopKind::Caption) {
            return self.conclusion(view, language);
        }

        // A scenario's captions tell what it achieves, but a blocked goal still needs its verdict.
        let is_blocked = |it: &Outcome| it.kind == OutcomeKind::Blocked;
        failure().or_else(|| self.conclusion(view, language).filter(is_blocked))
    }

    /// Returns the verdict at the end of a scenario that makes no progress because a clause is off.
    fn stall(self, view: &RunView, language: Language) -> Option<Outcome> {
        let script = &view.script;
        let is_prepared = script.is_built_in && script.length > 0 && view.off_rule.is_some();
        let is_beyond = view.step > script.length && self.run.is_where_author_stopped();
        if !is_prepared || !(view.step == script.length || is_beyond) {
            return None;
        }

        let analysis = continuation_after(self.run, view.step);
        if analysis.kind != OutcomeKind::Stalled {
            return None;
        }

        let Outcome { kind, headline, reason, .. } =
            Wording::new(self, &analysis, language).outcome();
        let (headline, reason) = (self.run.with_names(headline), self.run.with_names(reason));
        Some(Outcome { kind, headline, reason, step: view.step, ..Outcome::default() })
    }

    /// Says what the run of `view` has come to: a violation, an obstacle, or what it has achieved.
    pub(crate) fn conclusion(self, view: &RunView, language: Language) -> Option<Outcome> {
        let failure = failure_of(self.run, view, language);
        if failure.as_ref().is_some_and(|failure| failure.kind == OutcomeKind::Violated) {
            return failure;
        }

        // An obstacle says in the protocol's terms why a property has become impossible.
        let result = self.result_here(language).filter(|_| view.step > 0);
        let is_obstacle = |result: &Outcome| result.kind == OutcomeKind::Blocked;
        let Some(mut result) = result.filter(|it| failure.is_none() || is_obstacle(it)) else {
            return failure;
        };
        self.run.names().apply(&mut result);
        Some(result)
    }

    /// Says what the run of `view` has come to before its outcome: a violation, or its decisions.
    pub fn interim_conclusion(self, view: &RunView, language: Language) -> Option<Outcome> {
        let failure = failure_of(self.run, view, language);
        if failure.as_ref().is_some_and(|failure| failure.kind == OutcomeKind::Violated) {
            return failure;
        }

        let decisions = self.decisions_so_far(language)?;
        let mut outcome = decisions.outcome(OutcomeKind::Stalled, view.step, language);
        self.run.names().apply(&mut outcome);
        Some(outcome)
    }

    /// Says what is chosen or decided at the current step, without names.
    pub(crate) fn decisions_so_far(self, language: Language) -> Option<Sentence> {
        if !self.run.decides_once() {
            return None;
        }

        let state = self.run.machine().state();
        let votes =
            self.run.protocol().describe_votes(state.engine(), state.locked_value(), language);
        if let Some((headline, reason)) = votes {
            return Some(Sentence { headline, reason });
        }

        let analysis = Analysis::of_step(Cursor::here(self.run));
        let wording = Wording::new(self, &analysis, language);
        let Some(decisions) = wording.decisions() else { return wording.summary_of_property() };
        let headline = Clause::new(say!(language, "{decisions} so far", "目前 {decisions}"));
        Some(Sentence { headline, reason: String::new() })
    }

    /// Returns the obstacle or the achievement at the current step, without names.
    fn result_here(self, language: Language) -> Option<Outcome> {
        // The events of a trace are its author's, and have no result.
        let now = self.run.trace().is_none().then(|| Cursor::here(self.run))?;
        let request = Request::passive(&now);
        Wording::new(self, &Analysis::of_continuation(now, request), language).result_at_start()
    }

    /// Returns the script of the current branch, without its chapters and its author's notes. It has
    /// the sentence about its violation, which may lie ahead of the current step.
    pub(crate) fn planned_script(self, language: Language) -> ScriptView {
        let key = (self.run.branch_id(), language, known_failure(self.run));
        self.cache.script.get_or(key, || self.word_script(language))
    }

    fn word_script(self, language: Language) -> ScriptView {
        let (mut script, failure) = plan_script(self.run, language);
        if let Some((failure, view)) = failure.zip(script.violation.as_mut()) {
            let analysis = Analysis::of_step(Cursor::at(self.run, failure.step));
            let wording = Wording::new(self, &analysis, language);
            let sentence = wording.with_assumption(wording.violation(failure.property, Some(view)));
            (view.headline, view.reason) = sentence.texts(language);
        }
        end_on_violation(&mut script, language);
        script
    }
}

/// Returns the sentence about the failed property of a view.
fn failure_of(run: &Run, view: &RunView, language: Language) -> Option<Outcome> {
    let failure = run.failure(VerdictStatus::Violated);
    let failure = failure.or_else(|| run.failure(VerdictStatus::Impossible))?;
    let property = view.properties.get(failure.property)?;
    let explained = view.script.violation.as_ref().filter(|it| it.step <= view.step);

    let (kind, clause) = match property.verdict {
        VerdictStatus::Violated => {
            let clause = describe_violation(&property.name, &property.title, language);
            (OutcomeKind::Violated, clause)
        }
        _ => {
            let title = as_noun(&property.name, &property.title, language);
            (OutcomeKind::Blocked, say!(language, "now {title} is impossible", "{title}已无法实现"))
        }
    };
    // A very long run has no explained violation, since that takes a replay.
    let (headline, reason, step) = match explained {
        Some(it) => (it.headline.clone(), it.reason.clone(), it.step),
        None => (Clause::new(clause).sentence(language), property.why.clone(), failure.step),
    };
    Some(Outcome { kind, headline, reason, step, ..Outcome::default() })
}
