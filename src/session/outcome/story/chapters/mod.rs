//! The chapters of a run: at most three stops between a move and its result, which show how the
//! algorithm recovers. Free play, links and figures all read them from the run's script.
//!
//! They lie ahead of the current step, so they come from a second replay. `moves` divides the run,
//! `choice` chooses among the protocol's moments, and `spotlight` says which messages a chapter is
//! about. A protocol without moments has only the titles of its `milestones`, to which an `overlay`
//! adds its lookup and its repair.

mod choice;
mod milestones;
mod moves;
mod overlay;
mod spotlight;

use crate::outcome::MAX_EAGER_PROCESSES;
use crate::outcome::cursor::Cursor;
use crate::outcome::request::Request;
use crate::outcome::trial::Trial;
use crate::{Link, OpenRun, open_at_link_step};
use bivalent_engine::check::Value;
use bivalent_engine::run::{MomentKind, ProtocolText, Purpose, Scenario};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, capitalize, join_chinese, join_sentences};
use bivalent_wire::{Chapter, OverwrittenEntry, RunView, Stop, StopKind, say};

/// The number of chapters that a move can have.
const MAX_CHAPTERS: usize = 3;

/// The last step up to which a run is replayed for its chapters.
const MAX_REPLAYED_STEPS: u32 = 20_000;

/// A chapter, with what its pictures need.
struct Told {
    stop: Stop,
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
        let stop = Stop {
            step,
            kind: StopKind::Event,
            process: process.map(|p| p.0),
            caption: say!(language, "{title}.", "{title}。"),
            title,
            is_milestone: true,
            chapter: Some(Chapter::default()),
            ..Stop::default()
        };
        Self {
            stop,
            clause,
            since: 0,
            kind: None,
            attempt: None,
            log_index: None,
            overwritten: None,
        }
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

/// The chapters of a run's latest moves, in order.
#[derive(Default)]
struct Chapters {
    all: Vec<Told>,
    /// The request whose answer is the result, if several are ordered at once.
    awaited: Option<Value>,
}

/// The chapters of the scenario that was last shown.
#[derive(Default)]
pub(crate) struct ChapterCache(Option<(CacheKey, Chapters)>);

/// The scenario, the step of its outcome and the language.
type CacheKey = (Scenario, Option<u32>, Language);

impl OpenRun {
    /// Adds the chapters to a view that has its outcome and its names.
    pub(crate) fn add_chapters(&mut self, view: &mut RunView, language: Language) {
        if !has_chapters(view) {
            return;
        }

        let result = view.outcome.as_ref().and_then(|_| Some(self.analysis()?.step()));
        let key = (self.scenario().clone(), result, language);
        let cached = self.chapters.0.take().filter(|(known, _)| *known == key);
        let chapters = match cached {
            Some((_, chapters)) => chapters,
            None => self.find_chapters(result.is_some(), language).unwrap_or_default(),
        };

        // An author's captions take precedence.
        let stops = &mut view.script.stops;
        let written = stops.iter().rfind(|stop| stop.kind != StopKind::Event);
        let written_until = written.map(|stop| stop.step);
        let shown: Vec<&Told> =
            chapters.all.iter().filter(|told| Some(told.stop.step) > written_until).collect();
        for told in &shown {
            // A chapter at the step of a fault says more than the fault's own stop.
            stops.retain(|stop| stop.step != told.stop.step);
            stops.insert(stops.partition_point(|it| it.step < told.stop.step), told.stop.clone());
        }

        self.tell_skipped_chapter(view, &shown, language);
        if let Some(result) = result {
            self.add_spotlight(view, &shown, (result, chapters.awaited), language);
        }
        self.chapters.0 = Some((key, chapters));
    }

    /// Begins the acknowledgement of a button with the last chapter that passed while the button
    /// waited for its moment.
    fn tell_skipped_chapter(&self, view: &mut RunView, chapters: &[&Told], language: Language) {
        let pressed_at = self.performed().and_then(|performed| performed.pressed_at);
        let Some((pressed_at, action)) = pressed_at.zip(view.screen.acted.last_mut()) else {
            return;
        };

        let skipped = pressed_at + 1..action.step;
        if let Some(Told { clause, .. }) =
            chapters.iter().rfind(|told| skipped.contains(&told.stop.step))
        {
            let meanwhile = say!(language, "Meanwhile, {clause}.", "在此期间，{clause}。");
            action.text = join_sentences(&[&meanwhile, &action.text], language);
        }
    }

    fn find_chapters(&self, has_outcome: bool, language: Language) -> Option<Chapters> {
        let analysis = has_outcome.then(|| self.analysis()).flatten();
        let (acted_at, result) = match &analysis {
            Some(analysis) => (analysis.start.step(), analysis.step()),
            None => (0, self.first_service()?),
        };
        if result > MAX_REPLAYED_STEPS {
            return None;
        }

        let scenario = Scenario { at: result, ..self.scenario().clone() };
        let replay = open_at_link_step(Link { scenario, checks: Vec::new() }).ok()?;
        let aftermaths = moves::aftermaths(self, acted_at, result);

        let mut all = Vec::new();
        for steps in &aftermaths {
            let mut of_move = match self.protocol().has_moments() {
                true => choice::chapters(&replay, steps.clone(), language),
                false => {
                    let major =
                        self.repairs_itself().then(|| overlay::chapters(&replay, steps, language));
                    milestones::chapters(
                        &replay,
                        steps.clone(),
                        major.unwrap_or_default(),
                        language,
                    )
                }
            };
            for told in &mut of_move {
                told.since = steps.start;
                told.stop.chapter.get_or_insert_default().is_latest =
                    Some(steps) == aftermaths.last();
                // Only the replay has seen the requests that are still to come, and has letters for them.
                replay.names().apply(&mut told.stop);
                replay.names().apply(&mut told.clause);
                spotlight::find_entries(&replay, told, language);
            }
            all.append(&mut of_move);
        }

        let answer = analysis.and_then(|analysis| analysis.trial.answer);
        Some(Chapters {
            all,
            awaited: answer.and_then(|it| spotlight::answered_request(&replay, it)),
        })
    }

    /// Returns the step by which a run without interventions has served every process.
    fn first_service(&self) -> Option<u32> {
        if matches!(self.goal().purpose, Purpose::Properties | Purpose::Lookup) {
            return None;
        }

        let start = Cursor::at(self, 0);
        let trial = Trial::run(&start, Request::passive(&start), moves::MAX_STEPS);
        Some(trial.served_at.unwrap_or(trial.cursor.step()))
    }
}

/// True unless something else tells the run: its author, the key steps of a violation, or the
/// comparison with a run without some rule.
fn has_chapters(view: &RunView) -> bool {
    let script = &view.script;
    let is_algorithm =
        view.program.is_none() && view.trace.is_none() && view.opens.0 != ViewKind::Game;
    let is_authors = !view.notes.is_empty() && !script.is_changed;
    if !is_algorithm || is_authors || script.failure().is_some() || view.difference.is_some() {
        return false;
    }

    let is_untouched = script.length == 0
        && script.stops.is_empty()
        && script.faults.is_empty()
        && view.screen.acted.is_empty();
    let is_small = view.processes.len() as u32 <= MAX_EAGER_PROCESSES;
    view.outcome.is_some() || is_untouched && is_small && view.timed
}
