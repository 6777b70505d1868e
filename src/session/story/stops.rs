//! Lists the stops of a story: each move, its chapters and its result. A counterexample has its key
//! steps instead.

use super::Narrator;
use super::actions::ToldAction;
use crate::actions::is_scheduled;
use crate::chapters::{Aftermath, MAX_MOVES};
use crate::outcome::{Scope, Sentence, Wording};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Clause, join_chinese, join_sentences};
use bivalent_wire::{Outcome, Stop, StopKind, Story};

/// The maximum number of stops at moves.
const MAX_ACTION_STOPS: usize = 6;

impl Narrator<'_> {
    /// Returns the result of the last move and its stop, if the story reaches it.
    pub(super) fn last_result(&self, aftermath: Option<&Aftermath>) -> Option<(Outcome, Stop)> {
        if self.ends_at_chapter(aftermath) {
            return None;
        }

        // The reader of an opening gets the words that its sender has read.
        let scope = if self.view.screen.is_opening { Scope::LastAction } else { self.scope() };
        let wording = Wording::new(self.outcomes, self.analysis?, self.language).with_scope(scope);
        if !wording.has_result() {
            return None;
        }

        let mut outcome = wording.outcome();
        outcome.step = outcome.step.min(self.view.step);
        let stop = self.stop(outcome.step, &wording.sentence().headline);
        let caption = outcome.text(self.language);
        Some((outcome, Stop { caption, ..stop }))
    }

    /// True if the last step has a chapter. The result may be certain by then, but the sender has
    /// seen only that chapter.
    fn ends_at_chapter(&self, aftermath: Option<&Aftermath>) -> bool {
        let mut chapters = aftermath.into_iter().flat_map(|aftermath| &aftermath.chapters);
        chapters.any(|told| told.stop.step == self.view.step && !told.is_cause)
    }

    /// Returns the stops in order, with the names of processes and values.
    pub(super) fn stops(&self, aftermaths: &[Aftermath], last_result: Option<Stop>) -> Vec<Stop> {
        let misses_goal = self.script.missed_goal.is_some() && is_scheduled(self.run.scenario());
        let has_key_steps = self.is_counterexample() || misses_goal;
        let aftermaths = if has_key_steps { &[] } else { aftermaths };
        let (chapters, mut results) = (self.chapters(aftermaths), self.earlier_results(aftermaths));

        let mut stops = match has_key_steps {
            true => self.key_steps(),
            false => [self.scripted_stops(aftermaths), self.action_stops(&chapters)].concat(),
        };
        let mut last = Vec::from_iter(last_result.filter(|_| !self.is_counterexample()));
        if !self.ends_at_chapter(aftermaths.last()) {
            last.extend(self.interim_result());
        }

        // The chapters and the earlier results have their names already.
        self.run.names().apply(&mut stops);
        self.run.names().apply(&mut last);

        // A result includes the cause of its violation.
        results.append(&mut last);
        stops.retain(|it| it.kind != StopKind::Cause || results.iter().all(|r| r.step != it.step));
        let mut stops = [stops, chapters, results].concat();
        stops.extend(self.missing_key_steps(&stops));
        self.merged(stops)
    }

    /// Returns the steps that free play has lettered for the sender, and that `stops` lack.
    fn missing_key_steps(&self, stops: &[Stop]) -> Vec<Stop> {
        if !Story::letters_key_steps(self.view) {
            return Vec::new();
        }

        // The story's own script has no notes, which would replace stops.
        let is_missing =
            |key: &&Stop| key.step <= self.view.step && stops.iter().all(|it| it.step != key.step);
        let mut missing: Vec<Stop> = self.script.stops.iter().filter(is_missing).cloned().collect();
        self.run.names().apply(&mut missing);
        missing
    }

    /// Returns the step that tells the violation, if later moves follow the one that has caused it.
    pub(super) fn stop_of_old_violation(&self, aftermaths: &[Aftermath]) -> Option<u32> {
        let step = self.old_violation()?.step;
        self.actions.iter().find(|told| told.step > step && !told.is_added)?;
        Some(result_of_violation(step, aftermaths).unwrap_or(step))
    }

    fn chapters(&self, aftermaths: &[Aftermath]) -> Vec<Stop> {
        // Once the story reaches a violation, its script has the causes in full.
        let causes = || self.script.stops.iter().filter(|stop| stop.kind == StopKind::Cause);
        let all = aftermaths.iter().flat_map(|aftermath| &aftermath.chapters);
        let all = all.filter(|told| !told.is_cause || causes().all(|it| it.step != told.stop.step));

        let is_shown =
            |it: &&Stop| self.last_caption() < Some(it.step) && it.step <= self.view.step;
        all.map(|told| &told.stop).filter(is_shown).cloned().collect()
    }

    /// Returns the results of all moves but the last, which the story tells as it stands at its end.
    fn earlier_results(&self, aftermaths: &[Aftermath]) -> Vec<Stop> {
        let stop = |result: &Outcome| {
            let title = result.headline.trim_end_matches(['.', '。']).to_owned();
            Stop::event(result.step, title, result.text(self.language))
        };
        let earlier = &aftermaths[..aftermaths.len().saturating_sub(1)];
        let results = earlier.iter().filter_map(|aftermath| aftermath.result.as_ref());
        results.filter(|result| self.last_caption() < Some(result.step)).map(stop).collect()
    }

    /// Says what the run has achieved by the last step, if no outcome does.
    fn interim_result(&self) -> Option<Stop> {
        if let Some(result) = self.overlay_result() {
            return Some(self.stop(self.view.step, &result));
        }

        let Sentence { headline, reason } = self.decisions()?;
        let stop = self.stop(self.view.step, &headline);
        let caption = join_chinese(&join_sentences(&[&stop.caption, &reason], self.language));
        Some(Stop { caption, ..stop })
    }

    fn key_steps(&self) -> Vec<Stop> {
        let last = self.script.violation.as_ref().map(|violation| violation.step);
        let shorten = |stop: &Stop| match stop.kind {
            StopKind::Event | StopKind::Cause if Some(stop.step) != last => {
                self.stop(stop.step, &Clause::starting_with_name(stop.title.clone()))
            }
            _ => stop.clone(),
        };
        self.script.stops.iter().map(shorten).collect()
    }

    /// Returns a scenario's captions, the causes of a violation, and the violation itself unless a
    /// result tells it.
    fn scripted_stops(&self, aftermaths: &[Aftermath]) -> Vec<Stop> {
        let is_kept = |stop: &&Stop| match stop.kind {
            StopKind::Caption => !self.view.screen.is_opening,
            StopKind::Event if self.stop_of_old_violation(aftermaths).is_some() => {
                result_of_violation(stop.step, aftermaths).is_none()
            }
            StopKind::Event => self.analysis.is_none(),
            kind => kind == StopKind::Cause,
        };
        self.script.captioned_stops().filter(is_kept).cloned().collect()
    }

    /// Returns the step up to which the captions of a built-in scenario tell the run.
    fn last_caption(&self) -> Option<u32> {
        let last = self.script.stops.iter().rfind(|stop| stop.kind == StopKind::Caption)?;
        Some(last.step)
    }

    /// Returns the stops at the moves. A chapter at the step of an action replaces its sentence.
    fn action_stops(&self, chapters: &[Stop]) -> Vec<Stop> {
        let own: Vec<&ToldAction> = self.actions.iter().filter(|told| !told.is_added).collect();
        let mut moves: Vec<_> = own.chunk_by(|one, next| one.leads_to(next)).collect();

        // Among the early moves of a long run, a workload must not crowd out the faults.
        let latest = moves.split_off(moves.len().saturating_sub(MAX_MOVES));
        let room = MAX_ACTION_STOPS - MAX_MOVES;
        let is_request = |actions: &[&ToldAction]| actions.iter().all(|told| told.is_request());
        if moves.len() > room && !moves.iter().all(|actions| is_request(actions)) {
            moves.retain(|actions| !is_request(actions));
        }
        if moves.len() > room {
            moves.drain(1..=moves.len() - room);
        }

        let captioned = self.last_caption().filter(|_| !self.view.screen.is_opening);
        let stop = |actions: &[&ToldAction]| {
            let mut actions = actions.to_vec();
            actions.retain(|told| chapters.iter().all(|chapter| chapter.step != told.step));
            let step = actions.last().map(|last| last.step).filter(|it| captioned < Some(*it))?;

            let caption = self.sentences(&actions);
            let stop = self.stop(step, &Clause::new(&actions[0].clause));
            let title = if actions.len() == 1 { stop.title.clone() } else { caption.clone() };
            Some(Stop { title, caption, ..stop })
        };
        moves.into_iter().chain(latest).filter_map(stop).collect()
    }

    fn stop(&self, step: u32, clause: &Clause) -> Stop {
        Stop::event(step, clause.title(), clause.sentence(self.language))
    }

    /// Orders stops, and joins those of one step.
    fn merged(&self, mut stops: Vec<Stop>) -> Vec<Stop> {
        stops.compact_sort_by_key(|stop| stop.step);
        stops.dedup_by(|later, earlier| {
            if later.step == earlier.step {
                earlier.caption.extend([self.language.gap(), &later.caption]);
            }
            later.step == earlier.step
        });
        stops
    }
}

/// Returns the step of the earlier result that reports the violation at `step`, if there is one.
fn result_of_violation(step: u32, aftermaths: &[Aftermath]) -> Option<u32> {
    let causing = aftermaths.iter().rfind(|aftermath| aftermath.steps.start <= step)?;
    causing.result.as_ref().map(|result| result.step).filter(|result| *result >= step)
}
