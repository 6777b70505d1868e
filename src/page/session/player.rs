//! Where the run is: playing, standing still, going to a step or to where something holds.

use super::Handle;
use crate::platform::browser;
use crate::platform::client::Pending;
use crate::state::pacing::{Playback, Wish};
use crate::state::{Action, Lit, PlaybackAction, SelectionAction, Thing};
use crate::texts;
use bivalent_draw::Motion;
use bivalent_wire::{Command, News, Response, Status, Until, View};
use std::rc::Rc;

/// How many steps are taken at once while the run is taken to something: few enough that it can be
/// seen to go on, and broken off.
const SEARCH_STEPS: u32 = 500;

/// What moves with the playhead.
pub type Mover = Rc<dyn Fn(f64)>;

/// What takes the run from step to step.
#[derive(Default)]
pub(super) struct Player {
    playback: Playback,
    /// Whether the run that is being opened is to play as soon as it is there.
    is_eager: bool,
    /// The step at which the run that plays is to stand still.
    stop: Option<u32>,
    /// The pending seek, and the step wanted since.
    seeking: Option<(u32, Option<u32>)>,
    /// The response to playback, which is handled with the next frame.
    pub held: Option<(Response, Pending)>,
    is_ticking: bool,
    mover: Option<Mover>,
}

impl Player {
    /// Another run is about to be opened.
    pub fn expect(&mut self, eager: bool) {
        (self.is_eager, self.stop) = (eager, None);
    }

    /// The run is at this step now.
    pub fn arrive(&mut self, step: u32) {
        self.playback.arrive(step);
    }

    /// Forgets pending requests, because the worker has ended.
    pub fn forget_requests(&mut self) {
        (self.playback.asked, self.seeking, self.held) = (None, None, None);
    }

    /// Whether playback waits for the response to this request.
    pub fn awaits(&self, id: u32) -> bool {
        self.playback.asked == Some(id)
    }

    /// Whether this is the response that playback waited for; it may then ask again.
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
    /// How the run moves; not at all for readers who want less motion.
    pub fn motion(&self) -> Option<Motion> {
        let state = self.state();
        let motion =
            || self.player.borrow().playback.motion(state.playback.playing, state.playback.speed);
        (!browser::still()).then(motion)
    }

    /// Goes to a step; while a seek is under way only the last one wanted is remembered.
    pub fn seek(&self, step: u32) {
        self.pause();
        if let Some((_, wanted)) = &mut self.player.borrow_mut().seeking {
            *wanted = Some(step);
            return;
        }
        let asked = self.ask(Command::Seek { step });
        self.player.borrow_mut().seeking = Some((asked, None));
    }

    /// Goes to the step wanted since, if this was the response to a seek.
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

    /// Lets the run go on by itself; at its end, from the start again.
    pub fn play(&self) {
        let is_over = self.state().view().is_some_and(|view| view.quiescent);
        self.play_from(is_over.then_some(0));
    }

    /// Lets the run go on by itself from a step, or from where it is.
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

    /// Lets the run go on by itself up to a step.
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

    /// Goes to a step and shows what happened in it.
    pub fn visit(&self, step: u32) {
        self.seek(step);
        self.dispatch(SelectionAction::Choose(Thing::Event(step)));
    }

    /// What is to be moved with the playhead: the stage's messages.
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

    /// The run is at another step now: it stands still where it is to, and plays if it is to.
    pub(super) fn arrive(&self, view: &View) {
        let (step, is_opening) = (view.step, self.client.borrow().is_opening());
        let (stop, is_eager) = {
            let mut player = self.player.borrow_mut();
            let stop = player.stop.take_if(|stop| step >= *stop);
            // A step of what was open before may come in between: it is not what is to play.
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

    /// Takes the run to where something holds, piece by piece, until it does or is over or the search
    /// is broken off.
    pub fn search(&self, until: Until) {
        self.pause();
        self.dispatch(PlaybackAction::Search(Some(until.clone())));
        self.ask(Command::Until { until, steps: SEARCH_STEPS });
    }

    /// Breaks a search off where it is.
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

    /// Shows what came of steps that playback asked for. Where a property was violated the reason
    /// opens, and the run stops unless it is on its way to a step.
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
        // The text of a lesson says it, and on a small screen needs the room; in an embed the reason would
        // cover those whom it is about.
        let told =
            !browser::is_embedded() && (state.course.reading.is_none() || !browser::narrow());
        let lit = Lit { lane: lane.name.clone(), witness: lane.witness.clone(), told };
        self.dispatch(SelectionAction::Explain(Some(lit)));
    }
}
