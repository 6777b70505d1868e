//! Tells what follows each of a run's latest moves, as free play did when that move was the last.

use super::{MAX_CHAPTERS, Told, choice, milestones, overlay, spotlight};
use crate::outcome::analysis::Analysis;
use crate::outcome::request::Request;
use crate::outcome::trial::Trial;
use crate::recent::Recent;
use crate::run::cursor::Cursor;
use crate::{Link, OpenRun, open_at_start};
use bivalent_engine::check::Value;
use bivalent_engine::run::{ProtocolText, Purpose, Scenario};
use bivalent_wire::words::Language;
use bivalent_wire::{Outcome, OutcomeKind, ScriptView, Stop, StopKind};
use std::ops::Range;

/// The number of latest moves that have chapters and results.
pub(crate) const MAX_MOVES: usize = 4;

/// The number of steps after a move in which its chapters are sought.
const MAX_STEPS: u32 = 1000;

/// The last step up to which a run is replayed for its chapters.
const MAX_REPLAYED_STEPS: u32 = 20_000;

/// A scenario that is cut before a move, the steps from the move before to that one, and a language.
type Cut = (Scenario, Range<u32>, Language);

thread_local! {
    /// The earlier moves that were last told. Each costs an analysis, and a link is opened several
    /// times: for its view, for its story and for its figure.
    static TOLD: Recent<Cut, Option<Aftermath>> = const { Recent::new() };
}

/// The chapters and the result of one move.
#[derive(Clone)]
pub(crate) struct Aftermath {
    /// The steps from the move up to its result.
    pub steps: Range<u32>,
    pub chapters: Vec<Told>,
    /// The result, unless the next move comes first. The run's last move has its own in the view.
    pub result: Option<Outcome>,
    /// The request whose answer is the result, if several are ordered at once.
    pub(super) awaited: Option<Value>,
    /// The clause of the last chapter that passed while the move's button waited for its moment.
    pub(super) skipped: Option<String>,
}

impl OpenRun {
    /// Tells the latest moves up to `step`. A run without moves counts from its start.
    pub(super) fn find_aftermaths(&self, step: u32, language: Language) -> Vec<Aftermath> {
        let Some(analysis) = self.analysis() else { return Vec::new() };
        let mut starts = self.moves();
        starts.retain(|start| *start <= analysis.start.step());
        if starts.is_empty() {
            starts.push(0);
        }

        let tell = |index: usize| match (starts[index], starts.get(index + 1)) {
            (start, Some(&next)) => self.earlier_aftermath(start..next, language),
            (start, None) => self.last_aftermath(start..analysis.step(), Some(&analysis), language),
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
        self.last_aftermath(0..trial.served_at.unwrap_or(trial.cursor.step()), None, language)
    }

    fn last_aftermath(
        &self,
        steps: Range<u32>,
        analysis: Option<&Analysis>,
        language: Language,
    ) -> Option<Aftermath> {
        let mut replay = open(self.scenario().clone())?;
        let aftermath = tell(&mut replay, steps, analysis, language)?;
        let skipped = self.skipped_chapter(&replay, language);
        Some(Aftermath { skipped, ..aftermath })
    }

    /// Tells the move at the start of `steps`, at whose end the next one comes.
    fn earlier_aftermath(&self, steps: Range<u32>, language: Language) -> Option<Aftermath> {
        let mut scenario = Scenario { at: 0, ..self.scenario().clone() };
        scenario.interventions.retain(|done| done.step < steps.end);
        TOLD.with(|told| told.get_or((scenario, steps, language), tell_cut))
    }

    /// Returns the last chapter between the press of a button and its move. It may come after the
    /// result of the move before.
    fn skipped_chapter(&self, replay: &OpenRun, language: Language) -> Option<String> {
        let pressed_at = self.performed()?.pressed_at?;
        let start = *self.moves().last()?;

        // The opening's own course is no news.
        if !(self.first_own_step()?..start).contains(&pressed_at) {
            return None;
        }

        let last = chapters(replay, pressed_at + 1..start, language).pop()?;
        Some(replay.with_names(last.clause))
    }
}

/// Tells the last move of a scenario that is cut, and keeps what precedes the next move.
fn tell_cut((scenario, steps, language): &Cut) -> Option<Aftermath> {
    let mut run = open(scenario.clone()).filter(|run| run.first_own_step().is_some())?;
    run.seek(run.last_intervention_step().min(MAX_REPLAYED_STEPS));

    // The next move may have come before requests that free play had planned by then.
    let missing = run.outcome_requests(true);
    let is_tested = missing.first().is_none_or(|request| request.step >= steps.end);
    if is_tested && !missing.is_empty() {
        let interventions = [&scenario.interventions[..], &missing].concat();
        run = open(Scenario { interventions, ..scenario.clone() })?;
    }

    // A run that went on without its test, as in a link that was written by hand, has no result.
    let analysis = if is_tested { run.analysis() } else { None };
    let end = analysis.as_ref().map_or(steps.end, |analysis| analysis.step());
    let mut aftermath = tell(&mut run, steps.start..end, analysis.as_deref(), *language)?;

    aftermath.chapters.retain(|told| told.stop.step < steps.end);
    for told in &mut aftermath.chapters {
        told.stop.chapter.get_or_insert_default().is_latest = false;
    }
    if analysis.is_some_and(|it| it.assumed.is_empty()) && end < steps.end {
        aftermath.result = run.outcome(*language);
    }
    Some(aftermath)
}

/// Plays a run to the end of `steps`, and tells the move at their start.
fn tell(
    replay: &mut OpenRun,
    steps: Range<u32>,
    analysis: Option<&Analysis>,
    language: Language,
) -> Option<Aftermath> {
    if steps.end > MAX_REPLAYED_STEPS {
        return None;
    }
    replay.seek(steps.end);
    let target = steps.start..steps.end.min(steps.start + MAX_STEPS);

    // Stops at the causes explain a violation better than a recovery that has failed.
    let is_violated = analysis.is_some_and(|it| it.kind == OutcomeKind::Violated);
    let script = if is_violated { replay.planned_script(language) } else { ScriptView::default() };
    let mut chapters = match script.violation.filter(|it| it.step >= steps.start) {
        None => chapters(replay, target, language),
        // Without a recognized cause, the titles are whole lines of the event log.
        Some(violation) if violation.cause.is_none() => Vec::new(),
        Some(_) => {
            let is_cause = |it: &&Stop| it.kind == StopKind::Cause && target.contains(&it.step);
            let causes = script.stops.iter().filter(is_cause).take(MAX_CHAPTERS);
            causes.map(|cause| Told::of_cause(cause, language)).collect()
        }
    };

    for told in &mut chapters {
        told.since = steps.start;
        told.stop.chapter.get_or_insert_default().is_latest = true;
        // Only the replay has seen the requests that are still to come, and has letters for them.
        replay.names().apply(&mut told.stop);
        spotlight::find_entries(replay, told, language);
    }

    let answer = analysis.and_then(|analysis| analysis.trial.answer);
    let awaited = answer.and_then(|it| spotlight::answered_request(replay, it));
    Some(Aftermath { steps, chapters, result: None, awaited, skipped: None })
}

fn chapters(replay: &OpenRun, steps: Range<u32>, language: Language) -> Vec<Told> {
    if replay.protocol().has_moments() {
        return choice::chapters(replay, steps, language);
    }

    let major = replay.repairs_itself().then(|| overlay::chapters(replay, &steps, language));
    milestones::chapters(replay, steps, major.unwrap_or_default(), language)
}

fn open(scenario: Scenario) -> Option<Box<OpenRun>> {
    open_at_start(Link { scenario, checks: Vec::new() }).ok()
}
