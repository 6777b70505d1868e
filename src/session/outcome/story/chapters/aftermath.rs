//! Tells what follows each of a run's latest moves, as free play did when that move was the last.

use super::{MAX_CHAPTERS, Told, choice, milestones, overlay, spotlight};
use crate::outcome::analysis::Analysis;
use crate::outcome::cursor::Cursor;
use crate::outcome::request::Request;
use crate::outcome::trial::Trial;
use crate::{Link, OpenRun, open_at_link_step};
use bivalent_engine::check::Value;
use bivalent_engine::run::{ProtocolText, Purpose, Scenario};
use bivalent_wire::words::Language;
use bivalent_wire::{Outcome, OutcomeKind, ScriptView, Stop, StopKind};
use std::ops::Range;

/// The number of latest moves that have chapters and results.
pub(in crate::outcome::story) const MAX_MOVES: usize = 4;

/// The number of steps after a move in which its chapters are sought.
const MAX_STEPS: u32 = 1000;

/// The last step up to which a run is replayed for its chapters.
const MAX_REPLAYED_STEPS: u32 = 20_000;

/// The chapters and the result of one move.
#[derive(Clone)]
pub(in crate::outcome::story) struct Aftermath {
    /// The run that ends with this move and its requests.
    scenario: Scenario,
    /// The steps from the move up to its result.
    pub steps: Range<u32>,
    /// The step of the next move, if there is one.
    next: Option<u32>,
    chapters: Vec<Told>,
    /// The result. The run's last move has its own in the view.
    result: Option<Outcome>,
    /// The request whose answer is the result, if several are ordered at once.
    pub(super) awaited: Option<Value>,
    /// The clause of the last chapter that passed while the move's button waited for its moment.
    pub(super) skipped: Option<String>,
}

impl Aftermath {
    /// Returns the chapters that precede the next move.
    pub fn chapters(&self) -> impl Iterator<Item = &Told> {
        self.chapters.iter().filter(|told| self.precedes_next(told.stop.step))
    }

    /// Returns the result, if it precedes the next move and is no forecast.
    pub fn result(&self) -> Option<&Outcome> {
        self.result.as_ref().filter(|it| self.precedes_next(it.step) && it.assumed.is_none())
    }

    fn precedes_next(&self, step: u32) -> bool {
        self.next.is_none_or(|next| step < next)
    }

    /// True if this is the last move of `cut`, and both runs are the same up to the end of `steps`.
    fn is_of(&self, cut: &Scenario, steps: &Range<u32>) -> bool {
        let mut own = Scenario { at: cut.at, ..self.scenario.clone() };
        own.interventions.retain(|done| done.step < steps.end);
        self.steps.start == steps.start && own == *cut
    }

    /// Returns the aftermath of an earlier move, whose successor is at step `next`.
    fn followed_at(mut self, next: u32) -> Self {
        for told in &mut self.chapters {
            told.stop.chapter.get_or_insert_default().is_latest = false;
        }
        Self { next: Some(next), ..self }
    }
}

impl OpenRun {
    /// Tells the latest moves up to `step`. A run without moves counts from its start. The aftermaths
    /// that are `known` are not sought again.
    pub(super) fn find_aftermaths(
        &self,
        step: u32,
        known: &[Aftermath],
        language: Language,
    ) -> Vec<Aftermath> {
        let Some(analysis) = self.analysis() else { return Vec::new() };
        let mut starts: Vec<u32> = self.moves().iter().map(|steps| *steps.start()).collect();
        starts.retain(|start| *start <= analysis.start.step());
        if starts.is_empty() {
            starts.push(0);
        }

        let tell = |index: usize| {
            let start = starts[index];
            let Some(&next) = starts.get(index + 1) else {
                let is_known = |it: &&Aftermath| {
                    it.scenario == *self.scenario() && it.steps == (start..analysis.step())
                };
                let last = known.last().filter(is_known).filter(|it| it.next.is_none());
                let find = || self.aftermath(start..analysis.step(), Some(&analysis), language);
                return last.cloned().or_else(find);
            };

            let mut cut = self.scenario().clone();
            cut.interventions.retain(|done| done.step < next);
            let same = known.iter().find(|it| it.is_of(&cut, &(start..next))).cloned();
            let told = same.or_else(|| earlier_aftermath(cut, start..next, language))?;
            Some(told.followed_at(next))
        };
        let count = starts.partition_point(|start| *start <= step);
        (count.saturating_sub(MAX_MOVES)..count).filter_map(tell).collect()
    }

    /// Tells a run without interventions, up to the step by which it has served every process.
    pub(super) fn untouched_aftermath(&self, language: Language) -> Option<Aftermath> {
        if matches!(self.goal().purpose, Purpose::Properties | Purpose::Lookup) {
            return None;
        }

        let start = Cursor::at(self, 0);
        let trial = Trial::run(&start, Request::passive(&start), MAX_STEPS);
        self.aftermath(0..trial.served_at.unwrap_or(trial.cursor.step()), None, language)
    }

    /// Tells the last move of this run, which has its result at the end of `steps`.
    fn aftermath(
        &self,
        steps: Range<u32>,
        analysis: Option<&Analysis>,
        language: Language,
    ) -> Option<Aftermath> {
        if steps.end > MAX_REPLAYED_STEPS {
            return None;
        }

        let scenario = self.scenario().clone();
        let mut replay = open(Scenario { at: steps.end, ..scenario.clone() })?;
        let sought = steps.start..steps.end.min(steps.start + MAX_STEPS);

        // Stops at the causes explain a violation better than a recovery that has failed.
        let is_violated = analysis.is_some_and(|it| it.kind == OutcomeKind::Violated);
        let script =
            if is_violated { replay.planned_script(language) } else { ScriptView::default() };
        let mut chapters = match script.violation.filter(|it| it.step >= steps.start) {
            None => chapters(&replay, sought, language),
            // Without a recognized cause, the titles are whole lines of the event log.
            Some(violation) if violation.cause.is_none() => Vec::new(),
            Some(_) => {
                let is_cause = |it: &&Stop| it.kind == StopKind::Cause && sought.contains(&it.step);
                let causes = script.stops.iter().filter(is_cause).take(MAX_CHAPTERS);
                causes.map(|cause| Told::of_cause(cause, language)).collect()
            }
        };

        for told in &mut chapters {
            told.since = steps.start;
            told.stop.chapter.get_or_insert_default().is_latest = true;
            // Only the replay has seen the requests that are still to come, and has letters for them.
            replay.names().apply(&mut told.stop);
            spotlight::find_entries(&replay, told, language);
        }

        let answer = analysis.and_then(|analysis| analysis.trial.answer);
        let awaited = answer.and_then(|it| spotlight::answered_request(&replay, it));
        let skipped = self.skipped_chapter(&replay, steps.start, language);
        Some(Aftermath { scenario, steps, next: None, chapters, result: None, awaited, skipped })
    }

    /// Returns the last chapter between the press of a button and its move at step `start`. It may
    /// come after the result of the move before.
    fn skipped_chapter(&self, replay: &OpenRun, start: u32, language: Language) -> Option<String> {
        // The opening's own course is no news.
        let scripted = self.script.built_in_interventions();
        let own = self.scenario().interventions.iter().find(|done| !scripted.contains(done))?;
        let pressed_at =
            self.performed()?.pressed_at.filter(|it| (own.step..start).contains(it))?;

        let last = chapters(replay, pressed_at + 1..start, language).pop()?;
        Some(replay.with_names(last.clause))
    }
}

/// Tells the last move of a scenario that is cut before the next one. `steps` lie between the two.
fn earlier_aftermath(
    mut cut: Scenario,
    steps: Range<u32>,
    language: Language,
) -> Option<Aftermath> {
    cut.at = cut.interventions.last()?.step;
    let mut run = open(cut.clone()).filter(|run| run.has_own_action())?;

    // The next move may have come before requests that free play had planned by then.
    let mut missing = run.outcome_requests(true);
    match missing.first() {
        None => {}
        // A run that went on without its test, as in a link written by hand, has no result.
        Some(request) if request.step < steps.end => return run.aftermath(steps, None, language),
        Some(_) => {
            cut.interventions.append(&mut missing);
            run = open(cut)?;
        }
    }

    let analysis = run.analysis()?;
    let aftermath = run.aftermath(steps.start..analysis.step(), Some(&analysis), language)?;
    Some(Aftermath { result: run.outcome(language), ..aftermath })
}

fn chapters(replay: &OpenRun, steps: Range<u32>, language: Language) -> Vec<Told> {
    if replay.protocol().has_moments() {
        return choice::chapters(replay, steps, language);
    }

    let major = replay.repairs_itself().then(|| overlay::chapters(replay, &steps, language));
    milestones::chapters(replay, steps, major.unwrap_or_default(), language)
}

fn open(scenario: Scenario) -> Option<Box<OpenRun>> {
    open_at_link_step(Link { scenario, checks: Vec::new() }).ok()
}
