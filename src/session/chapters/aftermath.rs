//! Tells what follows each of a run's latest moves, as free play did when that move was the last.

use super::{MAX_CHAPTERS, Told, choice, milestones, overlay, spotlight};
use crate::outcome::{
    Analysis, OutcomeCache, Outcomes, Request, Trial, first_own_step, outcome_requests,
};
use crate::overlay::repairs_itself;
use crate::recent::Recent;
use crate::run::{Cursor, Run};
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

/// Tells the latest moves up to `step`. A run without moves counts from its start.
pub(super) fn find_aftermaths(
    outcomes: Outcomes<'_>,
    step: u32,
    language: Language,
) -> Vec<Aftermath> {
    let Some(analysis) = outcomes.analysis() else { return Vec::new() };
    let mut starts = outcomes.moves();
    starts.retain(|start| *start <= analysis.start.step());
    if starts.is_empty() {
        starts.push(0);
    }

    let tell = |index: usize| match (starts[index], starts.get(index + 1)) {
        (start, Some(&next)) => earlier_aftermath(outcomes.run, start..next, language),
        (start, None) => {
            last_aftermath(outcomes, start..analysis.step(), Some(&analysis), language)
        }
    };
    let count = starts.partition_point(|start| *start <= step);
    (count.saturating_sub(MAX_MOVES)..count).filter_map(tell).collect()
}

/// Tells a run without interventions, up to the step by which it has served every process.
pub(super) fn untouched_aftermath(outcomes: Outcomes<'_>, language: Language) -> Option<Aftermath> {
    let run = outcomes.run;
    if matches!(run.goal().purpose, Purpose::Properties | Purpose::Lookup) {
        return None;
    }

    let start = Cursor::at(run, 0);
    let trial = Trial::run(&start, Request::passive(&start), MAX_STEPS);
    last_aftermath(outcomes, 0..trial.served_at.unwrap_or(trial.cursor.step()), None, language)
}

fn last_aftermath(
    outcomes: Outcomes<'_>,
    steps: Range<u32>,
    analysis: Option<&Analysis>,
    language: Language,
) -> Option<Aftermath> {
    let mut replay = Run::at_start(outcomes.run.scenario().clone())?;
    let aftermath = tell(&mut replay, &OutcomeCache::default(), steps, analysis, language)?;
    let skipped = skipped_chapter(outcomes, &replay, language);
    Some(Aftermath { skipped, ..aftermath })
}

/// Tells the move at the start of `steps`, at whose end the next one comes.
fn earlier_aftermath(run: &Run, steps: Range<u32>, language: Language) -> Option<Aftermath> {
    let mut scenario = Scenario { at: 0, ..run.scenario().clone() };
    scenario.interventions.retain(|done| done.step < steps.end);
    TOLD.with(|told| told.get_or((scenario, steps, language), tell_cut))
}

/// Returns the last chapter between the press of a button and its move. It may come after the
/// result of the move before.
fn skipped_chapter(outcomes: Outcomes<'_>, replay: &Run, language: Language) -> Option<String> {
    let pressed_at = outcomes.run.performed()?.pressed_at?;
    let start = *outcomes.moves().last()?;

    // The opening's own course is no news.
    if !(first_own_step(outcomes.run)?..start).contains(&pressed_at) {
        return None;
    }

    let last = chapters(replay, pressed_at + 1..start, language).pop()?;
    Some(replay.with_names(last.clause))
}

/// Tells the last move of a scenario that is cut, and keeps what precedes the next move.
fn tell_cut((scenario, steps, language): &Cut) -> Option<Aftermath> {
    let mut run = Run::at_start(scenario.clone()).filter(|run| first_own_step(run).is_some())?;
    run.seek(run.last_intervention_step().min(MAX_REPLAYED_STEPS));

    // The next move may have come before requests that free play had planned by then.
    let missing = outcome_requests(&run, true);
    let is_tested = missing.first().is_none_or(|request| request.step >= steps.end);
    if is_tested && !missing.is_empty() {
        let interventions = [&scenario.interventions[..], &missing].concat();
        run = Run::at_start(Scenario { interventions, ..scenario.clone() })?;
    }

    // A run that went on without its test, as in a link that was written by hand, has no result.
    let cache = OutcomeCache::default();
    let analysis = if is_tested { Outcomes::new(&run, &cache).analysis() } else { None };
    let end = analysis.as_ref().map_or(steps.end, |analysis| analysis.step());
    let mut aftermath = tell(&mut run, &cache, steps.start..end, analysis.as_deref(), *language)?;

    aftermath.chapters.retain(|told| told.stop.step < steps.end);
    for told in &mut aftermath.chapters {
        told.stop.chapter.get_or_insert_default().is_latest = false;
    }
    if analysis.is_some_and(|it| it.assumed.is_empty()) && end < steps.end {
        aftermath.result = Outcomes::new(&run, &cache).outcome(*language);
    }
    Some(aftermath)
}

/// Plays a run to the end of `steps`, and tells the move at their start.
fn tell(
    replay: &mut Run,
    cache: &OutcomeCache,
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
    let outcomes = Outcomes::new(replay, cache);
    let script =
        if is_violated { outcomes.planned_script(language) } else { ScriptView::default() };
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

fn chapters(replay: &Run, steps: Range<u32>, language: Language) -> Vec<Told> {
    if replay.protocol().has_moments() {
        return choice::chapters(replay, steps, language);
    }

    let major = repairs_itself(replay).then(|| overlay::chapters(replay, &steps, language));
    milestones::chapters(replay, steps, major.unwrap_or_default(), language)
}
