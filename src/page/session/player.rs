//! Moves the run through time: play, pause, seek and "Run until".

use super::Handle;
use crate::platform::browser;
use crate::platform::client::Pending;
use crate::state::pacing::{Playback, Wish};
use crate::state::{Action, Lit, PlaybackAction, SelectionAction, Thing};
use crate::texts;
use bivalent_draw::Motion;
use bivalent_wire::{Command, News, Response, Status, Until, View};
use std::rc::Rc;

/// The number of steps per request of "Run until". It is small enough to show progress and allow
/// cancelling.
const SEARCH_STEPS: u32 = 500;

/// A callback that receives the playhead position on every frame.
pub type Mover = Rc<dyn Fn(f64)>;

/// The state of playback and seeking.
#[derive(Default)]
pub(super) struct Player {
    playback: Playback,
    /// True if the run being opened should play as soon as it is loaded.
    is_eager: bool,
    /// The step at which playback should pause.
    stop: Option<u32>,
    /// The id of the pending seek request, and the latest step requested since.
    seeking: Option<(u32, Option<u32>)>,
    /// A playback response that is deferred to the next frame.
    pub held: Option<(Response, Pending)>,
    is_ticking: bool,
    mover: Option<Mover>,
}

impl Player {
    /// Prepares for a run that is about to be opened.
    pub fn expect(&mut self, eager: bool) {
        (self.is_eager, self.stop) = (eager, None);
    }

    /// Moves the playhead to the step that is now shown.
    pub fn arrive(&mut self, step: u32) {
        self.playback.arrive(step);
    }

    /// Forgets pending requests, because the worker has terminated.
    pub fn forget_requests(&mut self) {
        (self.playback.asked, self.seeking, self.held) = (None, None, None);
    }

    /// Returns true if `id` is the pending playback request.
    pub fn awaits(&self, id: u32) -> bool {
        self.playback.asked == Some(id)
    }

    /// Clears the pending playback request if it is `id`. Returns true if it was.
    pub fn settle(&mut self, id: u32) -> bool {
        self.playback.asked.take_if(|asked| *asked == id).is_some()
    }

    fn place(&self) {
        if let Some(mover) = &self.mover {
            mover(self.playback.playhead);
        }
    }
}

impl Handle {
    /// Returns the animation state, or `None` if the user prefers reduced motion.
    pub fn motion(&self) -> Option<Motion> {
        let state = self.state();
        let motion =
            || self.player.borrow().playback.motion(state.playback.playing, state.playback.speed);
        (!browser::still()).then(motion)
    }

    /// Seeks to a step. While a seek is pending, only the latest requested step is remembered.
    pub fn seek(&self, step: u32) {
        self.pause();
        if let Some((_, wanted)) = &mut self.player.borrow_mut().seeking {
            *wanted = Some(step);
            return;
        }
        let asked = self.ask(Command::Seek { step });
        self.player.borrow_mut().seeking = Some((asked, None));
    }

    /// Sends the remembered seek, if `id` answered the pending one.
    pub(super) fn continue_seek(&self, id: u32) {
        let done = self.player.borrow_mut().seeking.take_if(|(asked, _)| *asked == id);
        if let Some((_, Some(step))) = done {
            let asked = self.ask(Command::Seek { step });
            self.player.borrow_mut().seeking = Some((asked, None));
        }
    }

    pub fn toggle(&self) {
        if self.state().playback.playing { self.pause() } else { self.play() }
    }

    /// Starts playback. A finished run restarts from step 0.
    pub fn play(&self) {
        let is_over = self.state().view().is_some_and(|view| view.quiescent);
        self.play_from(is_over.then_some(0));
    }

    /// Starts playback from `step`, or from the current step.
    pub fn play_from(&self, step: Option<u32>) {
        let state = self.state();
        let Some(view) = state.view().cloned() else { return };
        let is_empty = view.quiescent && view.step == 0;
        if is_empty || state.playback.playing {
            return;
        }
        self.dispatch(PlaybackAction::Play(true));
        {
            let player = &mut *self.player.borrow_mut();
            player.playback.start(player.stop.map(|stop| stop.saturating_sub(view.step)));
        }
        if let Some(step) = step {
            self.dispatch(SelectionAction::Explain(None));
            let asked = self.ask(Command::Seek { step });
            self.player.borrow_mut().playback.asked = Some(asked);
        }
        self.next_tick();
    }

    /// Plays up to `step`. Seeks there instead if it is not ahead, the run is finished or the user
    /// prefers reduced motion.
    pub fn play_to(&self, step: u32) {
        let state = self.state();
        let is_over = state.view().is_none_or(|view| view.quiescent || view.step >= step);
        if is_over || browser::still() {
            return self.seek(step);
        }
        self.player.borrow_mut().stop = Some(step);
        self.play();
    }

    pub fn pause(&self) {
        if self.state().playback.playing {
            self.dispatch(PlaybackAction::Play(false));
            self.fetch();
        }
    }

    /// Seeks to a step and selects its event.
    pub fn visit(&self, step: u32) {
        self.seek(step);
        self.dispatch(SelectionAction::Choose(Thing::Event(step)));
    }

    /// Sets the callback that moves the stage's messages with the playhead.
    pub fn set_mover(&self, mover: Mover) {
        let mut player = self.player.borrow_mut();
        player.mover = Some(mover);
        player.place();
    }

    fn next_tick(&self) {
        if std::mem::replace(&mut self.player.borrow_mut().is_ticking, true) {
            return;
        }
        let session = self.clone();
        browser::next_frame(move |now| {
            session.player.borrow_mut().is_ticking = false;
            session.handle_held();
            session.tick(now);
        });
    }

    fn tick(&self, now: f64) {
        let state = self.state();
        let (true, Some(view)) = (state.playback.playing, state.view()) else { return };
        let wish = {
            let playback = &mut self.player.borrow_mut().playback;
            playback.tick(now, view, state.playback.speed, browser::still())
        };
        match wish {
            Wish::Nothing => {}
            Wish::Steps(steps) => {
                let asked = self.ask(Command::Until { until: Until::Violation, steps });
                self.player.borrow_mut().playback.asked = Some(asked);
            }
            Wish::Stop => return self.pause(),
        }
        self.player.borrow().place();
        self.next_tick();
    }

    /// Pauses, or starts autoplay, as required after a new view is shown.
    pub(super) fn arrive(&self, view: &View) {
        let (step, is_opening) = (view.step, self.client.borrow().is_opening());
        let (stop, is_eager) = {
            let mut player = self.player.borrow_mut();
            let stop = player.stop.take_if(|stop| step >= *stop);
            // A late view of the previous run must not trigger autoplay.
            let is_eager = !is_opening && std::mem::take(&mut player.is_eager);
            (stop, is_eager)
        };
        if view.quiescent || stop.is_some() {
            self.pause();
        }
        if let Some(stop) = stop.filter(|stop| step > *stop) {
            self.seek(stop);
        }
        if is_eager && step == 0 {
            self.play();
        }
    }

    /// Runs in batches until the condition holds, the run ends or the user cancels.
    pub fn search(&self, until: Until) {
        self.pause();
        self.dispatch(PlaybackAction::Search(Some(until.clone())));
        self.ask(Command::Until { until, steps: SEARCH_STEPS });
    }

    /// Cancels "Run until" at the current step.
    pub fn stop_search(&self) {
        self.dispatch(PlaybackAction::Search(None));
    }

    pub(super) fn continue_search(&self, view: Box<View>, news: Option<News>, met: bool) {
        let is_over = view.quiescent;
        self.show(view, news);
        let state = self.state();
        let Some((until, _)) = state.playback.searching.clone() else { return };
        if !met && !is_over {
            self.ask(Command::Until { until, steps: SEARCH_STEPS });
            return;
        }
        self.stop_search();
        if !met {
            let told = texts::NEVER_HELD.say(state.language);
            self.dispatch(Action::Complain(told.to_owned()));
        }
    }

    /// Shows the result of a playback request. On a violation, highlights the property and pauses,
    /// unless playing to a given step.
    pub(super) fn show_played(&self, view: Box<View>, news: Option<News>, is_violated: bool) {
        let is_playing = self.state().playback.playing;
        self.show(view, news);
        let state = self.state();
        let Some(view) = state.view().filter(|_| is_playing && is_violated) else { return };
        let is_here =
            |(step, verdict): &(u32, Status)| *step == view.step && *verdict == Status::Violated;
        let Some(lane) = view.lanes.iter().find(|lane| lane.strip.iter().any(is_here)) else {
            return;
        };
        if self.player.borrow().stop.is_none() {
            self.pause();
        }
        // Do not expand the explanation in an embed, where it would cover the processes, or in a
        // lesson on a small screen, whose text explains it and needs the space.
        let told =
            !browser::is_embedded() && (state.course.reading.is_none() || !browser::narrow());
        let lit = Lit { lane: lane.name.clone(), witness: lane.witness.clone(), told };
        self.dispatch(SelectionAction::Explain(Some(lit)));
    }
}
