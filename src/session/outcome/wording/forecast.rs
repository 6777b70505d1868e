//! Tells what a run has come to from what lies ahead, and words the latter as a forecast.

use super::summary::takeover;
use super::{Scope, Sentence, Wording};
use crate::outcome::analysis::Analysis;
use crate::outcome::obstacle::Obstacle;
use crate::run::Cursor;
use bivalent_engine::run::Purpose;
use bivalent_wire::words::Clause;
use bivalent_wire::{OutcomeKind, RepairResult, say};

impl Wording<'_> {
    /// True if the open run bears out the outcome by this step, even if messages are still in flight.
    pub fn is_fact_at(&self, step: u32) -> bool {
        let Analysis { kind, shown, trial, assumed, was_violated, .. } = self.analysis;
        if self.analysis.told_disruption().is_some_and(|disruption| step < disruption.step) {
            return false;
        }
        if self.analysis.side_effects.step().is_some_and(|first| step < first) {
            return false;
        }
        if assumed.is_empty() && shown.step() <= step {
            return true;
        }
        let has_failed_join_ahead = self.analysis.failed_joins.by(step) != self.outsiders();
        // A join that has failed needs no lookup to show that.
        if self.failed_join().is_some() && !has_failed_join_ahead {
            return true;
        }
        if self.analysis.ends_with_repair() || has_failed_join_ahead {
            return false;
        }

        match kind {
            OutcomeKind::Blocked | OutcomeKind::Partial => {
                self.is_obstructed(&Cursor::at(self.run, step))
            }
            OutcomeKind::Survived | OutcomeKind::Unchanged => {
                let is_served = trial.served_at.is_some_and(|served| served <= step);
                assumed.is_empty() && is_served && self.has_final_decisions(step)
            }
            OutcomeKind::Violated => *was_violated && self.analysis.start.step() <= step,
            OutcomeKind::Safe | OutcomeKind::Stalled | OutcomeKind::TooLate => false,
        }
    }

    /// True if every process has, at `step`, the decision of which the sentence tells. One that has
    /// lost its decision with its disk counts as served before it decides again.
    fn has_final_decisions(&self, step: u32) -> bool {
        let (now, shown) = (Cursor::at(self.run, step), &self.analysis.shown);
        shown.running().iter().all(|p| now.decision(p) == shown.decision(p))
    }

    /// True if the reason for which processes stay blocked already holds at `now`.
    pub(super) fn is_obstructed(&self, now: &Cursor) -> bool {
        let Analysis { kind, start, shown, trial, obstacle, assumed, .. } = self.analysis;
        if now.step() < start.step() {
            return false;
        }

        // Without a quorum, a service is blocked whether or not a request is waiting.
        let lacks_quorum = *kind == OutcomeKind::Blocked && self.analysis.lacks_quorum();
        let has_stopped = assumed.is_empty()
            && trial.last_progress <= now.step()
            && (*kind == OutcomeKind::Blocked || now.leader() == shown.leader());
        if !has_stopped && !lacks_quorum {
            return false;
        }

        let here = self.at(now);
        now.running() == shown.running()
            && Obstacle::find(now, trial.waiting()) == *obstacle
            && here.obstacle() == self.obstacle()
            && here.broken_assumption() == self.broken_assumption()
    }

    /// Returns the step from which the obstacle holds without interruption, after all interventions.
    pub fn obstructed_from(&self) -> u32 {
        let Analysis { start, shown, .. } = self.analysis;
        let mut now = start.following(shown);
        now.seek(self.run.last_intervention_step());

        let mut first = now.step();
        while now.step() < shown.step() {
            if !self.is_obstructed(&now) {
                first = now.step() + 1;
            }
            if !now.advance() {
                break;
            }
        }
        first
    }

    /// Returns the headline and the reason for a step at which the outcome is no fact yet.
    pub fn before_outcome(&self, step: u32) -> (String, String) {
        let (language, now) = (self.language, Cursor::at(self.run, step));
        let Sentence { mut headline, reason } = self.forecast(&now);

        let here = self.at(&now);
        let assumption = here.broken_assumption().map(|it| it.sentence(language));
        let mut sentences = vec![assumption, here.equivocation()];
        if let Some(takeover) = self.takeover().filter(|_| self.has_new_leader(&now)) {
            sentences.push(Some(headline.sentence(language)));
            headline = takeover;
        }

        sentences.extend([Some(reason), self.doubt()]);
        self.explained(headline, &sentences).texts(language)
    }

    /// Says what happens if the run goes on from `now`, and why.
    pub fn forecast(&self, now: &Cursor) -> Sentence {
        let language = self.language;
        let ahead = Self { scope: Scope::Forecast, ..self.at(self.now) };
        let (condition, result) = (self.condition_of_forecast(now), ahead.prediction(now));
        let space = if result.to_string().starts_with(|c: char| c.is_ascii()) { " " } else { "" };
        let forecast = Clause::new(say!(
            language,
            "{condition}, {result}",
            "{condition}，就会看到{space}{result}"
        ));

        // The reasons tell of later steps as if they were past, so they need a condition too.
        let reason = match ahead.reason_of_prediction(now) {
            reason if reason.is_empty() => reason,
            reason => say!(language, "In that run: {reason}", "到那时，{reason}"),
        };

        // The fate of the author's own request comes before that of an assumed one.
        let has_acted = self.analysis.start.step() <= now.step();
        match self.interrupted_request().filter(|_| has_acted) {
            Some(headline) => {
                self.explained(headline, &[Some(forecast.sentence(language)), Some(reason)])
            }
            None => Sentence { headline: forecast, reason },
        }
    }

    fn condition_of_forecast(&self, now: &Cursor) -> String {
        let language = self.language;
        if now.step() < self.run.last_intervention_step() {
            return say!(language, "if the run goes on as recorded", "如果按记录继续运行");
        }
        if self.analysis.assumed.is_empty() || self.awaits_new_leader(now) {
            return say!(language, "if the run goes on", "如果继续运行");
        }

        let request = match self.purpose {
            _ if let Some(who) = self.owners_of_values() => {
                say!(language, "with a proposal by {who}", "由 {who} 提议自己的值")
            }
            Purpose::Lookup => say!(language, "with a new lookup", "发起新的查找"),
            _ => say!(language, "with a new request", "发出新的请求"),
        };
        let step = self.analysis.step();
        if step < self.run.current_step() {
            say!(
                language,
                "if the run goes on from step {step} {request}",
                "如果从第 {step} 步继续运行并{request}"
            )
        } else {
            say!(language, "if the run goes on {request}", "如果继续运行并{request}")
        }
    }

    /// Returns the outcome's reasons, without those that are facts at `now`.
    fn reason_of_prediction(&self, now: &Cursor) -> String {
        // The other reasons may concern a request, which this forecast does not assume.
        if self.awaits_new_leader(now) {
            return self.mistaken_for_crashed().unwrap_or_default();
        }

        let here = self.at(now);
        let is_safe = self.analysis.kind == OutcomeKind::Safe;
        if is_safe || self.is_violated_at(now) || here.equivocation().is_some() {
            return String::new();
        }

        match here.broken_assumption() {
            Some(_) => self.sentence().reason,
            None => self.with_assumption(self.sentence()).reason,
        }
    }

    /// True if the violation that the outcome reports has occurred by `now`.
    fn is_violated_at(&self, now: &Cursor) -> bool {
        self.analysis.violated.is_some_and(|property| now.violated().contains(&property))
    }

    fn prediction(&self, now: &Cursor) -> Clause {
        let (language, analysis) = (self.language, self.analysis);
        if let Some(leader) = analysis.new_leader().filter(|_| self.awaits_new_leader(now)) {
            return takeover(leader.process, language);
        }
        let is_disruption_ahead = analysis.told_disruption().is_some_and(|it| now.step() < it.step);
        if is_disruption_ahead && let Some(deposing) = self.deposing() {
            return deposing;
        }

        if let Some(failure) = self.failed_join().or_else(|| self.failed_healing()) {
            return failure;
        }

        let has_answer = analysis.trial.answer.is_some_and(|answer| answer.step <= now.step());
        let is_repaired = analysis.repair_result() == Some(RepairResult::Repaired);
        if is_repaired && (has_answer || self.is_violated_at(now)) {
            return Clause::new(say!(language, "the overlay repairs itself", "覆盖网络自行恢复"));
        }

        // To forecast that a value is chosen would suggest that it is not chosen yet.
        let is_settled = self.purpose.decides_once()
            && (now.state.locked_value().is_some() || !self.at(now).deciders().is_empty());
        match analysis.kind {
            OutcomeKind::Survived | OutcomeKind::Unchanged | OutcomeKind::TooLate if is_settled => {
                let result = self.achievement(false);
                Clause::new(say!(
                    language,
                    "every running process learns that {result}",
                    "运行中的进程都得知 {result}"
                ))
            }
            OutcomeKind::Survived | OutcomeKind::Unchanged | OutcomeKind::TooLate => {
                self.achievement_with_suspicion().unwrap_or_else(|| self.achievement(false))
            }
            OutcomeKind::Violated if self.is_violated_at(now) => {
                Clause::new(say!(language, "the violation remains", "性质仍然不成立"))
            }
            OutcomeKind::Partial => self.partial_achievement(),
            OutcomeKind::Stalled if !self.is_partly_served() => {
                let horizon = self.horizon();
                Clause::new(say!(
                    language,
                    "there is still no result after {horizon}",
                    "{horizon}之后仍没有结果"
                ))
            }
            _ => self.clause().unwrap_or_else(|| self.sentence().headline),
        }
    }

    fn has_new_leader(&self, now: &Cursor) -> bool {
        self.analysis.new_leader().is_some_and(|leader| now.leader() == Some(leader))
    }

    /// True if another process takes over after `now`, and needs no further request for that.
    fn awaits_new_leader(&self, now: &Cursor) -> bool {
        let Analysis { kind, start, shown, assumed, .. } = self.analysis;
        let is_served = matches!(kind, OutcomeKind::Survived | OutcomeKind::Partial);
        if !is_served || self.analysis.new_leader().is_none() || self.has_new_leader(now) {
            return false;
        }
        if assumed.is_empty() {
            return true;
        }

        let mut before_request = start.following(shown);
        before_request.seek(self.analysis.step());
        self.has_new_leader(&before_request)
    }

    /// Words what the look-ahead has found, as a forecast if it went beyond the step that is described.
    pub(super) fn foreseen(&self, finding: String) -> String {
        let language = self.language;
        let has_condition = self.scope == Scope::Forecast;
        if has_condition || self.analysis.trial.cursor.step() <= self.now.step() {
            return Clause::new(finding).sentence(language);
        }
        say!(language, "If the run goes on, {finding}.", "如果继续运行，{finding}。")
    }
}
