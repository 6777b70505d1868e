//! The chapters of a run: at most three stops between a move and its result, which show how the
//! algorithm recovers. Free play, links and figures all have the same.
//!
//! They lie ahead of the current step, so they come from a second replay. Each move has an
//! `aftermath`, `choice` chooses among the protocol's moments, and `spotlight` says which messages a
//! chapter is about. A protocol without moments has only the titles of its `milestones`, to which an
//! `overlay` adds its lookup and its repair.

mod aftermath;
mod choice;
mod milestones;
mod overlay;
mod spotlight;

pub(crate) use aftermath::{Aftermath, MAX_MOVES};

use crate::actions::is_scheduled;
use crate::outcome::{MAX_EAGER_PROCESSES, Outcomes};
use crate::run::Run;
use aftermath::{find_aftermaths, untouched_aftermath};
use bivalent_engine::run::{MomentKind, Scenario};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, capitalize, join_chinese, join_sentences};
use bivalent_wire::{Chapter, OverwrittenEntry, RunView, Stop, StopKind, say};
use spotlight::add_spotlight;

/// The number of chapters that a move can have.
const MAX_CHAPTERS: usize = 3;

/// A chapter, with what its pictures need.
#[derive(Clone, Default)]
pub(crate) struct Told {
    pub stop: Stop,
    /// True if it stands in for a cause of a violation that the run has yet to reach.
    pub is_cause: bool,
    /// The title as a part of a sentence.
    clause: String,
    /// The first step of its move.
    since: u32,
    /// The kind of its most important moment, if it has a reason.
    kind: Option<&'static MomentKind>,
    attempt: Option<String>,
    /// The first index of a replicated log at which its step writes an entry.
    log_index: Option<u32>,
    overwritten: Option<OverwrittenEntry>,
}

impl Told {
    /// Creates a chapter without a reason.
    fn new(step: u32, process: Option<ProcessId>, clause: &str, language: Language) -> Self {
        let clause = join_chinese(clause);
        let title = capitalize(&clause);
        let caption = say!(language, "{title}.", "{title}。");
        let stop = Stop {
            process: process.map(|p| p.0),
            is_milestone: true,
            chapter: Some(Chapter::default()),
            ..Stop::event(step, title, caption)
        };
        Self { stop, clause, ..Self::default() }
    }

    fn of_cause(cause: &Stop, language: Language) -> Self {
        let told = Self::new(cause.step, cause.process.map(ProcessId), &cause.title, language);
        Self { is_cause: true, ..told }
    }

    /// Adds the reason of the chapter.
    fn explained(mut self, chapter: Chapter, language: Language) -> Self {
        self.stop.caption = join_sentences(&[&self.stop.caption, &chapter.reason], language);
        self.stop.chapter = Some(chapter);
        self
    }

    fn is_latest(&self) -> bool {
        self.stop.chapter.as_ref().is_some_and(|chapter| chapter.is_latest)
    }
}

/// The aftermaths of the scenario that was last shown.
#[derive(Default)]
pub(crate) struct ChapterCache(Option<(CacheKey, Vec<Aftermath>)>);

/// The scenario, the step of its outcome, the step at which a button was pressed, and the language.
type CacheKey = (Scenario, Option<u32>, Option<u32>, Language);

impl ChapterCache {
    /// Adds the chapters to a view that has its outcome and its names.
    pub fn add_to(&mut self, outcomes: Outcomes<'_>, view: &mut RunView, language: Language) {
        if !has_chapters(outcomes.run, view) {
            return;
        }

        let result = view.outcome.as_ref().and_then(|_| Some(outcomes.analysis()?.step()));
        let pressed_at = outcomes.run.performed().and_then(|performed| performed.pressed_at);
        let key = (outcomes.run.scenario().clone(), result, pressed_at, language);
        let aftermaths = match self.0.take_if(|(known, _)| *known == key) {
            Some((_, aftermaths)) => aftermaths,
            None if result.is_none() => Vec::from_iter(untouched_aftermath(outcomes, language)),
            None => find_aftermaths(outcomes, u32::MAX, language),
        };

        // A built-in scenario's captions tell its own part of the run.
        let stops = &mut view.script.stops;
        let captioned = stops.iter().rfind(|it| it.kind == StopKind::Caption).map(|it| it.step);
        let all = aftermaths.iter().flat_map(|aftermath| &aftermath.chapters);
        let shown: Vec<&Told> = all.filter(|told| Some(told.stop.step) > captioned).collect();
        for Told { stop, .. } in &shown {
            match stops.binary_search_by_key(&stop.step, |other| other.step) {
                // A chapter says more than a fault's own stop, but yields to a note or a cause.
                Ok(index) if stops[index].kind == StopKind::Event => stops[index] = stop.clone(),
                Ok(_) => {}
                Err(index) => stops.insert(index, stop.clone()),
            }
        }

        let last = aftermaths.last();
        let skipped = last.and_then(|last| last.skipped.as_ref());
        if let Some((clause, action)) = skipped.zip(view.screen.acted.last_mut()) {
            let meanwhile = say!(language, "Meanwhile, {clause}.", "在此期间，{clause}。");
            action.text = join_sentences(&[&meanwhile, &action.text], language);
        }

        if let Some(result) = result {
            let awaited = last.and_then(|last| last.awaited);
            add_spotlight(outcomes.run, view, &shown, (result, awaited), language);
        }
        self.0 = Some((key, aftermaths));
    }

    /// Returns the aftermaths of the latest moves up to the step of `view`, a view of the same run.
    pub fn aftermaths(
        &self,
        outcomes: Outcomes<'_>,
        view: &RunView,
        language: Language,
    ) -> Vec<Aftermath> {
        let is_told = view.outcome.is_some() && has_chapters(outcomes.run, view);
        match self.0.as_ref().filter(|_| is_told) {
            Some((_, all)) if all.iter().all(|it| it.steps.start <= view.step) => all.clone(),
            Some(_) => find_aftermaths(outcomes, view.step, language),
            None => Vec::new(),
        }
    }
}

/// True unless something else tells the run: the key steps of a counterexample, or the
/// comparison with a run without some rule.
fn has_chapters(run: &Run, view: &RunView) -> bool {
    let script = &view.script;
    let is_algorithm =
        view.program.is_none() && view.trace.is_none() && view.opens.0 != ViewKind::Game;
    let has_key_steps = script.is_counterexample && is_scheduled(run.scenario());
    if !is_algorithm || has_key_steps || view.difference.is_some() {
        return false;
    }

    let is_untouched = script.length == 0
        && script.stops.is_empty()
        && script.faults.is_empty()
        && script.failure().is_none()
        && view.screen.acted.is_empty();
    let is_small = view.processes.len() as u32 <= MAX_EAGER_PROCESSES;
    view.outcome.is_some() || is_untouched && is_small && view.timed
}
