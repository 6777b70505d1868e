//! The runs that the card plays for the visitor, and what it says during them. It uses no browser APIs.

use super::narration::BEGINNING;
use super::outcome::paced_outcome_step;
use super::remark::{Remark, RemarkKind, latest_move, latest_remark, stop_captions};
use super::{PageState, Screen};
use bivalent_wire::words::{Language, first_sentence, join_sentences};
use bivalent_wire::{RunView, StepNote, Stop, StopKind, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DemonstrationKind {
    Opening,
    /// A built-in scenario, such as that of *Show me*.
    Scenario,
    Counterexample,
    /// *Replay with the rule*, up to the step at which the rule matters.
    Replay,
    /// The rest of that replay.
    RestOfReplay,
    /// The steps from the visitor's own move to its result.
    Aftermath,
}

/// A run that plays with time to read, until the visitor acts in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Demonstration {
    pub kind: DemonstrationKind,
    pub start: u32,
    /// The step of the result. An opening has none.
    pub end: Option<u32>,
}

impl PageState {
    /// Returns the demonstration that the card shows, even if it is paused or has ended.
    pub fn demonstration(&self) -> Option<Demonstration> {
        self.demonstration_at(self.run_view()?.step)
    }

    /// Returns the demonstration that would play from `step`.
    pub fn demonstration_at(&self, step: u32) -> Option<Demonstration> {
        self.prepared_demonstration(step).or_else(|| {
            let end = Some(paced_outcome_step(self)?);
            let start = self.run_view()?.screen.acted.last().map_or(0, |action| action.step);
            Some(Demonstration { kind: DemonstrationKind::Aftermath, start, end })
        })
    }

    /// Returns the demonstration of a run that was prepared or found for the visitor.
    fn prepared_demonstration(&self, step: u32) -> Option<Demonstration> {
        use DemonstrationKind::*;

        let view = self.run_view()?;
        if !self.shows_card_at_desk() || !self.plays_to_outcome() || view.challenge.is_some() {
            return None;
        }

        let is_unchanged = view.outcome.is_none() && !view.script.is_changed;
        let (kind, start, end) = if self.search.is_some() {
            let found = self.current_counterexample()?;
            (Counterexample, found.last_step - found.steps, Some(found.last_step))
        } else if let Some(difference) = &view.difference {
            match difference.step.unwrap_or(0) {
                pause if step < pause => (Replay, 0, Some(pause)),
                pause => (RestOfReplay, pause, Some(view.outcome.as_ref()?.step)),
            }
        } else if self.screen != Screen::Play || !is_unchanged {
            return None;
        } else if view.screen.is_opening {
            // The invitation to break the algorithm, or a presenter, replaces the captions.
            let is_narrated = view.off_rule.is_none() && !self.layout.is_presenting();
            is_narrated.then_some((Opening, 0, None))?
        } else {
            (view.script.length > 0).then_some((Scenario, 0, Some(view.script.length)))?
        };
        Some(Demonstration { kind, start, end })
    }

    /// True if the card's moves were prepared or found, so that they mean nothing for another clause.
    pub fn shows_scripted_moves(&self) -> bool {
        let Some((demonstration, view)) = self.demonstration().zip(self.run_view()) else {
            return false;
        };
        match demonstration.kind {
            DemonstrationKind::Opening | DemonstrationKind::Aftermath => false,
            DemonstrationKind::Scenario | DemonstrationKind::Counterexample => true,
            DemonstrationKind::Replay | DemonstrationKind::RestOfReplay => {
                view.difference.as_ref().is_some_and(|difference| difference.is_scripted)
            }
        }
    }
}

impl Demonstration {
    pub fn is_aftermath(self) -> bool {
        self.kind == DemonstrationKind::Aftermath
    }

    /// Returns the next step whose sentence must not be left out, or else that of the result.
    pub fn next_stop(self, view: &RunView) -> Option<u32> {
        let is_ahead = |step: &u32| *step > view.step;
        let stop = if self.is_aftermath() {
            let explained = view.script.chapters().filter(|(_, chapter)| chapter.is_explained());
            explained.map(|(stop, _)| stop.step).chain([self.start]).filter(is_ahead).min()
        } else {
            view.script.lettered_stops().map(|stop| stop.step).find(is_ahead)
        };
        stop.into_iter().chain(self.end.filter(is_ahead)).min()
    }

    /// True if a remark is told at its own step, even if the picture must wait for it.
    pub fn stops_for(self, remark: &Remark, view: &RunView) -> bool {
        match remark.kind {
            // After a move, the captions of the opening are old news.
            RemarkKind::Caption(_) => !self.is_aftermath(),
            RemarkKind::Action(_) | RemarkKind::Introduction => self.is_aftermath(),
            RemarkKind::Chapter { .. } => {
                view.script.chapter_at(remark.step).is_some_and(|(_, it)| it.is_explained())
            }
        }
    }

    /// Returns the latest stop, action or chapter, in the words that are shown during playback.
    /// `shown` is the remark that it would replace.
    pub fn latest_remark(
        self,
        view: &RunView,
        shown: Option<&Remark>,
        language: Language,
    ) -> Option<Remark> {
        if !self.is_aftermath() {
            let latest = latest_remark(view, &brief_captions(view, language), true)?;
            // A demonstration that continues a run does not repeat what has been said.
            return (self.start == 0 || latest.step > self.start).then_some(latest);
        }

        let latest = latest_remark(view, &stop_captions(view), true)?;
        let shown_here = shown.filter(|shown| shown.step == latest.step);
        match shown_here {
            // A chapter keeps its reason until the next one.
            Some(shown) if shown.is_chapter() => Some(shown.clone()),
            // A move is acknowledged before the chapter at its step.
            None => latest_move(view).filter(|own| own.step == latest.step).or(Some(latest)),
            Some(_) => Some(latest),
        }
    }

    /// Returns the sentence before the first remark.
    pub fn introduction(self, state: &PageState, view: &RunView) -> Remark {
        let language = state.language;
        let text = match self.kind {
            DemonstrationKind::Opening => String::new(),
            DemonstrationKind::Scenario => view.about.clone(),
            DemonstrationKind::Counterexample => announcement(state, view),
            DemonstrationKind::Replay => {
                say!(language, "The same moves, with the rule.", "恢复规则，重放同样的操作。")
            }
            DemonstrationKind::RestOfReplay => say!(language, "The run continues.", "运行继续。"),
            DemonstrationKind::Aftermath => BEGINNING.say(language).to_owned(),
        };
        let step = if self.is_aftermath() { 0 } else { self.start };
        Remark { step, text, kind: RemarkKind::Introduction }
    }
}

/// Says that the search has succeeded, and whether the number of processes has changed.
fn announcement(state: &PageState, view: &RunView) -> String {
    let language = state.language;
    if state.current_counterexample().is_some_and(|found| !found.is_conclusive()) {
        return say!(language, "Found a run that may be stuck.", "找到一次可能卡住的运行。");
    }

    let now = view.processes.len();
    let before = state.search.as_ref().map_or(now, |search| search.request.view.processes.len());
    if now == before {
        return say!(language, "Found a counterexample.", "找到了反例。");
    }
    say!(
        language,
        "Found a counterexample, with {now} processes instead of {before}.",
        "找到了反例，它用了 {now} 个进程，而不是原来的 {before} 个。"
    )
}

/// Returns the captions of the lettered stops. Written ones stay whole. Of the others, only the step
/// that breaks the rule says more than its title.
fn brief_captions(view: &RunView, language: Language) -> Vec<StepNote> {
    let cause = view.script.stops.iter().rfind(|stop| stop.kind == StopKind::Cause);
    let brief = |stop: &Stop| {
        if matches!(stop.kind, StopKind::Caption | StopKind::Note) {
            return stop.note();
        }

        let title = &stop.title;
        let mut text = say!(language, "{title}.", "{title}。");
        if cause == Some(stop) {
            // A step's line begins with its event, and goes on with the reason.
            let line = stop.caption.trim();
            let reason = first_sentence(&line[first_sentence(line).len()..]);
            text = join_sentences(&[&text, reason], language);
        }
        StepNote { step: stop.step, text }
    };
    view.script.lettered_stops().map(brief).collect()
}
