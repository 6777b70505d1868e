//! Words an outcome as a headline and a reason.
//!
//! The protocol's [`GoalText`] has its own phrases. A reason is given only if the run supports it.

mod achievement;
mod clocks;
mod context;
mod equivocation;
mod failures;
mod forecast;
mod join;
mod latest_move;
mod lookup;
mod proposal;
mod quorum;
mod repair;
mod safety;
mod served;
mod side_effects;
mod slowness;
mod summary;
mod waiting;

pub(crate) use lookup::{copied_tables, lookup_result};
pub(crate) use summary::takeover;

use super::Outcomes;
use super::analysis::Analysis;
use super::overwrite::Overwrite;
use crate::actions::submitted_command;
use crate::link::link_of;
use crate::overlay::ChoiceCache;
use crate::run::{Cursor, NewRun, Run};
use bivalent_engine::run::{GoalText, ProtocolText, Purpose};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::property::describe_difference;
use bivalent_wire::words::{Clause, Language, duration, join_chinese, list, spell_count};
use bivalent_wire::{Outcome, OutcomeKind, run_label, say};
use std::cell::OnceCell;

/// The lengths of a look-ahead that are given as times: from a millisecond to ten minutes.
const READABLE_MICROSECONDS: std::ops::Range<u64> = 1000..600_000_000;

pub(crate) struct Sentence {
    pub headline: Clause,
    /// Any number of whole sentences.
    pub reason: String,
}

impl Sentence {
    /// Returns the headline and the reason as they are shown, but without names.
    pub fn texts(&self, language: Language) -> (String, String) {
        (join_chinese(&self.headline.sentence(language)), join_chinese(&self.reason))
    }

    /// Returns an outcome that has this sentence, and offers nothing.
    pub fn outcome(&self, kind: OutcomeKind, step: u32, language: Language) -> Outcome {
        let (headline, reason) = self.texts(language);
        Outcome { kind, headline, reason, step, ..Outcome::default() }
    }
}

/// What a sentence is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The last action, compared with the same run without it.
    LastAction,
    /// Several actions. "Anyway" or "too late" would seem to judge them all, and so are not said.
    WholeRun,
    /// What lies ahead, after a condition that names any further request.
    Forecast,
}

pub(crate) struct Wording<'a> {
    run: &'a Run,
    outcomes: Outcomes<'a>,
    analysis: &'a Analysis,
    /// The run at the step that is described.
    now: &'a Cursor,
    purpose: Purpose,
    text: &'static dyn GoalText,
    language: Language,
    scope: Scope,
    /// True for a story's title, which is read without the reason and the legend.
    is_title: bool,
    /// The run that the action has started. Its viewer has not seen it without that action.
    new_run: Option<&'a NewRun>,
    replay: OnceCell<Option<Box<Run>>>,
    /// The choices on the route of an overlay in that replay.
    choices: ChoiceCache,
    overwrite: OnceCell<Option<Overwrite>>,
}

impl<'a> Wording<'a> {
    pub fn new(outcomes: Outcomes<'a>, analysis: &'a Analysis, language: Language) -> Self {
        let (run, now) = (outcomes.run, &analysis.shown);
        let (purpose, text) = (now.goal.purpose, run.protocol().goal_text());
        let (replay, choices, overwrite) = Default::default();
        let scope = Scope::LastAction;
        Self {
            run,
            outcomes,
            analysis,
            now,
            purpose,
            text,
            language,
            scope,
            is_title: false,
            new_run: None,
            replay,
            choices,
            overwrite,
        }
    }

    pub fn with_scope(self, scope: Scope) -> Self {
        Self { scope, ..self }
    }

    pub fn for_title(self) -> Self {
        Self { is_title: true, ..self }
    }

    pub fn in_new_run(self, new_run: Option<&'a NewRun>) -> Self {
        Self { new_run, ..self }
    }

    /// Returns the wording for another step of the same analysis.
    fn at(&self, now: &'a Cursor) -> Self {
        Self { now, scope: self.scope, ..Self::new(self.outcomes, self.analysis, self.language) }
    }

    /// Returns the outcome, without the names of processes and values.
    pub fn outcome(&self) -> Outcome {
        let Analysis { kind, assumed, .. } = self.analysis;
        let sentence = self.with_interrupted_request(self.with_assumption(self.sentence()));
        let mut headline = sentence.headline.sentence(self.language);
        // With reduced motion, the result is the first thing that is said about a new run.
        if self.new_run.is_some() {
            let label = run_label(self.run.run_number(), self.language);
            headline = say!(self.language, "{label}: {headline}", "{label}：{headline}");
        }

        let reason = [
            self.earlier_misdelivery(),
            Some(sentence.reason),
            self.other_failures(),
            self.added_request(),
            self.doubt(),
            self.removed_moves(),
        ];

        let requests: Vec<String> = assumed.iter().map(ToString::to_string).collect();
        Outcome {
            kind: *kind,
            headline: join_chinese(&headline),
            reason: join_chinese(&self.join(&reason)),
            step: self.analysis.step(),
            remedy: self.remedy(),
            earlier: self.earlier(),
            sequel: self.sequel(),
            assumed: (!requests.is_empty()).then(|| requests.join(";")),
            link: link_of(self.now.scenario_here()),
            is_unproved: self.run.is_unproved()
                || self.may_repeat_violation()
                || self.is_value_lost()
                || self.analysis.misdelivery.is_some()
                || self.failed_join().is_some(),
            setting: self.setting(),
            is_forecast: false,
            log_index: self.index_of_named_command(),
            overwritten: self.overwrite().map(|overwrite| overwrite.entry(self.language)),
            repair: self.analysis.repair_result(),
            edited_step: self.edited_step(),
        }
    }

    /// True if the answer may violate a property again, which its monitor would not report. A
    /// lookup is checked by itself.
    fn may_repeat_violation(&self) -> bool {
        let Analysis { kind, trial, .. } = self.analysis;
        let is_unchecked = trial.request.old_violations > 0 && self.purpose != Purpose::Lookup;
        is_unchecked && *kind != OutcomeKind::Violated
    }

    /// True if a get has found the right node, but too late for its value.
    fn is_value_lost(&self) -> bool {
        self.analysis.trial.lookup.as_ref().is_some_and(|lookup| lookup.is_value_lost)
    }

    fn removed_moves(&self) -> Option<String> {
        let text = say!(self.language, "Your later moves were removed.", "你之后的操作已被移除。");
        self.run.has_removed_moves().then_some(text)
    }

    fn doubt(&self) -> Option<String> {
        self.run.difference_line().map(|line| describe_difference(line, self.language))
    }

    /// Describes the step at which the analysis starts: why it is stuck, or else what it has achieved.
    pub fn result_at_start(&self) -> Option<Outcome> {
        let Analysis { start, obstacle, kind, .. } = self.analysis;
        let is_stuck =
            obstacle.is_some() && (self.now.step() == start.step() || self.is_obstructed(start));
        let (kind, sentence) = match is_stuck {
            true => (*kind, self.with_assumption(self.sentence())),
            false => self.at(start).achieved_so_far()?,
        };
        let is_unproved = self.run.is_unproved() || self.is_value_lost();
        Some(Outcome { is_unproved, ..sentence.outcome(kind, start.step(), self.language) })
    }

    pub fn sentence(&self) -> Sentence {
        let sentence = match self.analysis.kind {
            OutcomeKind::Violated => self.violated(),
            OutcomeKind::Safe => self.safe(),
            OutcomeKind::Stalled => self.stalled(),
            OutcomeKind::Partial => self.partial(),
            OutcomeKind::Blocked => self.blocked(),
            OutcomeKind::TooLate | OutcomeKind::Unchanged if self.scope != Scope::LastAction => {
                self.survived()
            }
            OutcomeKind::TooLate => self.too_late(),
            OutcomeKind::Unchanged => self.unchanged(),
            OutcomeKind::Survived => self.survived(),
        };
        self.with_joins(self.with_repair(self.with_own_request(sentence)))
    }

    /// True if the app has added the trial's request as a test. Sentences call such a request new.
    pub fn is_test(&self) -> bool {
        let Some((_, step)) = self.analysis.trial.test else { return false };
        if self.scope == Scope::Forecast && !self.analysis.assumed.is_empty() {
            return false;
        }

        let tests = self.outcomes.test_requests();
        tests.iter().chain(&self.analysis.assumed).any(|request| request.step == step)
    }

    /// Returns the run up to the step that is described, with its log.
    fn replay(&self) -> Option<&Run> {
        self.replay.get_or_init(|| self.now.replay()).as_deref()
    }

    /// Returns the command that is overwritten between the action and the step that is described.
    /// Of several, it is the one that the action has sent.
    pub fn overwrite(&self) -> Option<&Overwrite> {
        let find = || {
            let start = self.analysis.start.following(self.now);
            let own = self.analysis.action().and_then(submitted_command);
            Overwrite::find(self.run, start, self.now.step(), own, self.language)
        };
        self.overwrite.get_or_init(find).as_ref()
    }

    fn join(&self, sentences: &[Option<String>]) -> String {
        let present = sentences.iter().flatten().map(String::as_str).filter(|it| !it.is_empty());
        present.collect::<Vec<_>>().join(self.language.gap())
    }

    /// Returns a headline with those of the `reasons` that apply.
    fn explained(&self, headline: Clause, reasons: &[Option<String>]) -> Sentence {
        Sentence { headline, reason: self.join(reasons) }
    }

    fn names(&self, group: ProcessSet) -> String {
        list(self.language, group.iter())
    }

    fn number(&self, count: u32) -> String {
        spell_count(count, self.language)
    }

    /// Writes the distance from the action to the end of the look-ahead, rounded down.
    fn horizon(&self) -> String {
        let (start, end) = (&self.analysis.start, &self.analysis.trial.cursor);
        let (steps, microseconds) = (end.step() - start.step(), end.now().since(start.now()).0);

        // Timeouts that keep doubling give times that mean nothing to a reader.
        if !end.engine().is_timed() || !READABLE_MICROSECONDS.contains(&microseconds) {
            say!(self.language, "{steps} steps", "{steps} 步")
        } else {
            duration(microseconds, self.language)
        }
    }

    /// Returns the protocol's word for its quorum.
    fn quorum_word(&self) -> &'static str {
        self.now.goal.quorum.map_or("", |quorum| self.text.quorum(quorum).say(self.language))
    }
}
