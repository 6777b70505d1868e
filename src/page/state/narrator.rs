//! Decides how long each sentence of a playing run stays. It uses no browser APIs.
//!
//! A demonstration waits at each lettered stop, and shows short titles in between. A title that is
//! overtaken before its turn is left out. After the visitor's own move, it waits only at chapters
//! that the visit has not explained yet. A figure pauses as its author has chosen.

use super::demonstration::{Demonstration, DemonstrationKind};
use super::pacing::{EVENT_MS, speed_factor};
use super::playback::Mode;
use super::remark::{Remark, RemarkKind};
use super::{PageState, Screen, current_branch_id};
use bivalent_wire::link::figure::{CaptionPause, Figure, LOOP_PAUSE_MS};
use bivalent_wire::{Chapter, RunView, Story, VerdictStatus};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The least time for which a sentence stays at normal speed, in milliseconds.
pub const TITLE_MS: u32 = 1500;

/// The shortest hold at a chapter at normal speed, in milliseconds. Its picture needs time too.
const MIN_CHAPTER_MS: u32 = 3000;

/// The longest such hold. The chapter's sentence stays after that.
const MAX_CHAPTER_MS: u32 = 5000;

/// The pause of the simple screen before a run repeats, in milliseconds.
const REST_MS: u32 = 3000;

/// The narrator's instructions to the player.
#[derive(Debug, Default)]
pub struct Cue {
    /// The sentence to show, unless it is left to the current step.
    pub remark: Option<Remark>,
    pub pause: Option<Pause>,
    /// The step beyond which the run must not go for now.
    pub limit: Option<u32>,
    /// The step that playback must reach within one stretch.
    pub waypoint: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// Waits, and then plays on, or repeats from the step `from`.
    Timed {
        milliseconds: u32,
        from: Option<u32>,
    },
    UntilPlay,
}

#[derive(Default)]
pub struct Narrator {
    /// The figure that the card plays, until the reader intervenes.
    figure: Option<Rc<Figure>>,
    /// True once a challenge's loop has shown its captions.
    is_repeating: bool,
    /// The branch and the step of the previous cue.
    position: (u32, u32),
    /// The time at which the present remark has been read.
    read_at: f64,
    /// The kinds of chapter that this visit has held at or skipped.
    explained: BTreeSet<String>,
}

/// Returns the first step of a figure, if playback at `step` must go back to it. *Play* at the
/// figure's end replays it.
pub fn restart_step(figure: &Figure, step: u32, has_just_started: bool) -> Option<u32> {
    let from = figure.from.unwrap_or(0);
    let is_at_end = has_just_started && figure.to.is_some_and(|end| step >= end);
    (step < from || is_at_end).then_some(from)
}

impl Narrator {
    pub fn set_figure(&mut self, figure: Option<Rc<Figure>>) {
        (self.figure, self.is_repeating) = (figure, false);
    }

    /// Returns the step at which the card's figure pauses or repeats.
    pub fn last_step(&self) -> Option<u32> {
        self.figure.as_ref()?.to
    }

    /// Notes that the visitor has skipped to the result, and so does not want its chapters.
    pub fn skip(&mut self, view: &RunView) {
        for (_, chapter) in view.script.chapters().filter(|(_, chapter)| chapter.is_latest) {
            self.explain(chapter);
        }
    }

    /// Notes that a chapter is explained. Returns true if the visit had not yet explained all of it.
    fn explain(&mut self, chapter: &Chapter) -> bool {
        let known = self.explained.len();
        self.explained.extend(chapter.kinds.iter().cloned());
        self.explained.len() > known
    }

    /// Returns the cue at the time `now`, in milliseconds. It must be asked for at every new view,
    /// with `was_playing` if playback has led there, and on every frame.
    pub fn cue(&mut self, state: &PageState, was_playing: bool, now: f64) -> Cue {
        let Some(view) = state.run_view() else { return Cue::default() };
        let position = (current_branch_id(view), view.step);
        let (branch, step) = std::mem::replace(&mut self.position, position);
        let came_from = (was_playing && branch == position.0 && step < view.step).then_some(step);

        if matches!(state.playback.mode(), Mode::Awaiting(_) | Mode::Holding { .. }) {
            return Cue { remark: state.playback.remark.clone(), ..Cue::default() };
        }

        let of_figure = self.in_figure(state, view, came_from);
        let Some(demonstration) = state.demonstration() else { return of_figure };

        // The figure of an opening only says where it ends, and whether it repeats.
        let is_opening = demonstration.kind == DemonstrationKind::Opening;
        let end = if is_opening { self.last_step() } else { demonstration.end };
        if view.quiescent || end.is_some_and(|end| view.step >= end) {
            return if is_opening { of_figure } else { Cue::default() };
        }
        let demonstration = Demonstration { end, ..demonstration };
        self.in_demonstration(state, view, demonstration, came_from.is_some(), now)
    }

    fn in_demonstration(
        &mut self,
        state: &PageState,
        view: &RunView,
        demonstration: Demonstration,
        has_arrived: bool,
        now: f64,
    ) -> Cue {
        if !state.playback.is_advancing() {
            return Cue::default();
        }

        let shown = state.playback.remark.as_ref().filter(|remark| remark.step <= view.step);
        let mut remark = match shown {
            Some(shown) if now < self.read_at => shown.clone(),
            _ => next_remark(state, view, demonstration, shown),
        };

        let mut pause = None;
        if shown != Some(&remark) {
            // A visitor who presses Play at a stop has read it.
            let is_unread = has_arrived || view.step == demonstration.start;
            let is_here = remark.step == view.step;
            let chapter =
                view.script.chapter_at(view.step).filter(|_| is_here && remark.is_chapter());
            let is_stop = match remark.kind {
                RemarkKind::Caption(_) => !demonstration.is_aftermath(),
                // The search has replaced the picture, so the visitor needs a moment.
                RemarkKind::Introduction => demonstration.kind == DemonstrationKind::Counterexample,
                RemarkKind::Action(_) | RemarkKind::Chapter { .. } => false,
            };

            self.read_at = now;
            match chapter {
                Some(_) if !is_unread => remark = remark.in_full(view),
                Some((stop, chapter)) if self.explain(chapter) => {
                    remark = remark.in_full(view);
                    let hold = reading_time(&stop.caption).clamp(MIN_CHAPTER_MS, MAX_CHAPTER_MS);
                    pause = Some(Pause::Timed { milliseconds: at_speed(state, hold), from: None });
                }
                _ if is_stop && is_unread && is_here => pause = pause_at_stop(state, &remark.text),
                _ => self.read_at += f64::from(at_speed(state, time_in_passing(&remark))),
            }
        }

        // The next stop would replace a sentence that is still being read.
        let is_being_read = now < self.read_at;
        let next_stop = demonstration.next_stop(view);
        let has_chapter_to_tell =
            view.script.chapter_at(view.step).is_some() && !remark.is_chapter();
        let limit = match is_being_read {
            true if has_chapter_to_tell && remark.step == view.step => Some(view.step),
            true => next_stop.map(|stop| stop - 1),
            false => next_stop,
        };

        let mut chapters = view.script.chapters();
        let has_stretches =
            chapters.any(|(_, chapter)| chapter.is_latest && chapter.is_explained());
        Cue { remark: Some(remark), pause, limit, waypoint: next_stop.filter(|_| has_stretches) }
    }

    /// Returns the cue of the card's figure. Playback has just come from the step `came_from`, if any.
    fn in_figure(&mut self, state: &PageState, view: &RunView, came_from: Option<u32>) -> Cue {
        let Some(figure) = &self.figure else { return Cue::default() };
        let (step, end) = (view.step, figure.to);
        let has_captions = state.is_story() || !figure.captions.is_empty();
        let captions =
            if has_captions { figure.captions.clone() } else { Figure::captions_of(view) };

        let next = captions.iter().map(|caption| caption.step).find(|next| *next > step);
        let limit = next.into_iter().chain(end.filter(|end| *end >= step)).min();
        let waypoint = next_waypoint(figure, view);
        let Some(before) = came_from else { return Cue { limit, waypoint, ..Cue::default() } };

        let caption = captions.iter().rfind(|caption| (before + 1..=step).contains(&caption.step));
        let unread = caption.filter(|_| !self.is_repeating);
        let milliseconds = unread.map_or(0, |caption| figure.pause.duration(&caption.text));

        let violation = (step, VerdictStatus::Violated);
        let is_violation =
            view.properties.iter().any(|property| property.timeline.contains(&violation));
        // An author who composed a sequence wants it to continue after a violation.
        let is_composed = figure.looping || figure.to.is_some() || !view.notes.is_empty();
        let resumes = if is_violation { is_composed } else { milliseconds > 0 };

        let is_end = view.quiescent || end.is_some_and(|end| step >= end);
        let awaits_reader = caption.is_some() && figure.pause == CaptionPause::Wait;
        let pause = if awaits_reader || (is_end && !figure.looping) {
            Some(Pause::UntilPlay)
        } else if is_end {
            let is_embedded = state.screen == Screen::Embed;
            let rest = if is_embedded { LOOP_PAUSE_MS } else { REST_MS };
            // A reader may turn to a figure or an opening during any of its loops.
            self.is_repeating = !is_embedded && state.has_challenge();
            let from = Some(figure.from.unwrap_or(0));
            Some(Pause::Timed { milliseconds: milliseconds.max(rest), from })
        } else {
            resumes.then_some(Pause::Timed { milliseconds, from: None })
        };
        Cue { remark: None, pause, limit, waypoint }
    }
}

/// Returns the next stop of a figure's story, or else its end, unless the run keeps its own pace.
fn next_waypoint(figure: &Figure, view: &RunView) -> Option<u32> {
    // An embed has no stops until the engine has told its story.
    if figure.stops.is_empty() || !Story::has_stretches(view) {
        return None;
    }

    figure.stops.iter().copied().chain(figure.to).find(|step| *step > view.step)
}

/// Returns the remark of a demonstration once `shown` has been read.
fn next_remark(
    state: &PageState,
    view: &RunView,
    demonstration: Demonstration,
    shown: Option<&Remark>,
) -> Remark {
    let introduction = || demonstration.introduction(state, view);
    let is_found = demonstration.kind == DemonstrationKind::Counterexample;
    if is_found && shown.is_none() && view.step == demonstration.start {
        return introduction();
    }

    // The picture would stand still for most of a sentence that begins just before a stop.
    let steps_left = demonstration.next_stop(view).map_or(u32::MAX, |stop| stop - view.step);
    let fits = |remark: &Remark| {
        demonstration.stops_for(remark, view)
            || 2.0 * EVENT_MS * f64::from(steps_left) >= f64::from(time_in_passing(remark))
    };

    match (demonstration.latest_remark(view, shown, state.language), shown) {
        (Some(latest), Some(shown)) if !fits(&latest) => shown.clone(),
        (Some(latest), _) => latest,
        (None, Some(shown)) => shown.clone(),
        (None, None) if fits(&introduction()) => introduction(),
        (None, None) => Remark { text: String::new(), ..introduction() },
    }
}

/// Returns the least time for a remark during which the picture moves on.
fn time_in_passing(remark: &Remark) -> u32 {
    match remark.kind {
        _ if remark.text.is_empty() => 0,
        RemarkKind::Introduction => reading_time(&remark.text),
        _ => TITLE_MS,
    }
}

fn pause_at_stop(state: &PageState, text: &str) -> Option<Pause> {
    let milliseconds = match state.open_figure().pause {
        CaptionPause::Wait => return Some(Pause::UntilPlay),
        CaptionPause::Reading => at_speed(state, reading_time(text)),
        fixed @ CaptionPause::Seconds(_) => fixed.duration(text),
    };
    (milliseconds > 0).then_some(Pause::Timed { milliseconds, from: None })
}

fn reading_time(text: &str) -> u32 {
    CaptionPause::Reading.duration(text).max(TITLE_MS)
}

/// Shortens a time for a visitor who has chosen a higher speed.
fn at_speed(state: &PageState, milliseconds: u32) -> u32 {
    (f64::from(milliseconds) / speed_factor(state.playback.speed).max(1.0)) as u32
}
