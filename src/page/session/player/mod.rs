//! Moves the run through time: play, pause, seek and "Run until".

mod remarks;

use self::remarks::RemarkTimer;
use super::SessionHandle;
use crate::platform::browser;
use crate::platform::client::PendingRequest;
use crate::state::outcome::{halting_step, paced_outcome_step, reached_outcome};
use crate::state::pacing::{Destination, OUTCOME_MS, PLAY_TO_MS, PacingDecision, Playback};
use crate::state::{
    PageAction, PageState, PlaybackAction, PropertyHighlight, Selection, SelectionAction,
};
use crate::texts;
use bivalent_draw::{Playhead, StageMotion};
use bivalent_wire::identifiers::LookupStatus;
use bivalent_wire::{
    Answer, Command, LogUpdate, Outcome, OutcomeKind, QuestionKind, Response, RunView,
    StopCondition, VerdictStatus,
};
use std::rc::Rc;

/// The number of steps per request of "Run until". It is small enough to show progress and allow
/// cancelling.
const RUN_UNTIL_BATCH_STEPS: u32 = 500;

/// The selector of the menus and forms that offer actions.
const MENUS: &str = ".menu, .arrow-menu";

/// A callback that receives the playback position on every frame.
pub type PlayheadListener = Rc<dyn Fn(Playhead)>;

#[derive(Clone, Copy, PartialEq)]
enum AfterLookup {
    Pause,
    Continue,
}

/// The reason for a pause that only serves to choose an action.
#[derive(Clone, Copy, PartialEq)]
enum Interruption {
    /// The pointer has pressed a process, or is dragging.
    Gesture,
    Menu,
}

fn has_running_lookup(view: &RunView) -> bool {
    let lookup = view.overlay.as_ref().and_then(|space| space.lookup.as_ref());
    lookup.is_some_and(|lookup| lookup.status == LookupStatus::Running)
}

/// True if the protocol never ends, and has got over the user's last action. A challenge's verdict
/// stays in view.
fn keeps_running(view: &RunView) -> bool {
    let has_survived =
        |outcome: &Outcome| matches!(outcome.kind, OutcomeKind::Survived | OutcomeKind::Unchanged);
    view.screen.is_endless
        && view.script.is_changed
        && reached_outcome(view).is_some_and(has_survived)
        && view.challenge.is_none()
}

/// True if the user has acted, and none of those actions is still to come.
fn has_passed_actions(view: &RunView, step: u32) -> bool {
    view.script.is_changed && view.screen.acted.last().is_some_and(|last| last.step <= step)
}

/// True if the goal of the open exercise is the violation of a property that still holds.
fn awaits_other_violation(state: &PageState, view: &RunView) -> bool {
    let question = state.course.open_question.as_ref().map(|open| &open.question.asks);
    let Some(QuestionKind::Task(task)) = question else { return false };
    let mut intact = view.lanes.iter().filter(|it| it.verdict != VerdictStatus::Violated);
    intact.any(|property| task.condition.contains(&format!("{} is violated", property.name)))
}

/// The state of playback and seeking.
#[derive(Default)]
pub(super) struct Player {
    playback: Playback,
    /// True if the run being opened should play as soon as it is loaded.
    autoplay: bool,
    /// True if the next view is that of an action, and plays on to its outcome.
    expects_outcome: bool,
    /// The reason for the last pause, unless the user asked for it.
    interruption: Option<Interruption>,
    /// The step at which playback should pause.
    stop_at: Option<u32>,
    /// The last step of the figure that is shown. Its own playback pauses or repeats there.
    figure_end: Option<u32>,
    /// The action of playback when the lookup that it follows has ended.
    after_lookup: Option<AfterLookup>,
    /// The id of the unanswered seek request, and the latest step that the user has asked for
    /// since.
    seeking: Option<(u32, Option<u32>)>,
    /// A playback response that is deferred to the next frame.
    pub deferred: Option<(Response, PendingRequest)>,
    is_ticking: bool,
    /// True while the user aims at a message or holds a process.
    is_clock_held: bool,
    playhead_listener: Option<PlayheadListener>,
    remark_timer: RemarkTimer,
}

impl Player {
    /// Resets the autoplay and stop settings for a run that is about to be opened.
    pub fn prepare_for_open(&mut self, autoplay: bool) {
        (self.autoplay, self.stop_at, self.after_lookup) = (autoplay, None, None);
    }

    pub fn expect_outcome(&mut self) {
        self.prepare_for_open(false);
        self.expects_outcome = true;
    }

    /// True on the way to a given step or to a lookup's answer, where nothing else pauses playback.
    fn has_destination(&self) -> bool {
        self.stop_at.is_some() || self.after_lookup.is_some()
    }

    /// Moves the playback position to the step that is now shown.
    pub fn show(&mut self, view: &RunView, is_playing: bool) {
        self.playback.show(view, is_playing);
    }

    /// Forgets all unanswered requests, because the worker has terminated.
    pub fn clear_pending_requests(&mut self) {
        (self.playback.pending_request, self.seeking, self.deferred) = (None, None, None);
    }

    /// Returns true if playback is waiting for the response to request `id`.
    pub fn is_awaiting_response(&self, id: u32) -> bool {
        self.playback.pending_request == Some(id)
    }

    /// Marks request `id` as answered. Returns true if playback was waiting for it.
    pub fn complete_request(&mut self, id: u32) -> bool {
        self.playback.pending_request.take_if(|request_id| *request_id == id).is_some()
    }

    fn notify_playhead(&self) {
        if let Some(listener) = &self.playhead_listener {
            listener(self.playback.playhead);
        }
    }
}

impl SessionHandle {
    /// Returns the animation state, or `None` if the user prefers reduced motion.
    pub fn animation_state(&self) -> Option<StageMotion> {
        let playing = self.state().playback.playing;
        let motion = || self.player.borrow().playback.animation_state(playing);
        (!browser::prefers_reduced_motion()).then(motion)
    }

    /// Seeks to a step. While a seek is pending, only the latest requested step is remembered.
    pub fn seek(&self, step: u32) {
        self.pause();
        if let Some((_, wanted)) = &mut self.player.borrow_mut().seeking {
            *wanted = Some(step);
            return;
        }
        let request_id = self.send_request(Command::Seek { step });
        self.player.borrow_mut().seeking = Some((request_id, None));
    }

    /// Seeks to the latest requested step if response `id` completes the seek in progress.
    pub(super) fn continue_seek(&self, id: u32) {
        let done = self.player.borrow_mut().seeking.take_if(|(request_id, _)| *request_id == id);
        if let Some((_, Some(step))) = done {
            let request_id = self.send_request(Command::Seek { step });
            self.player.borrow_mut().seeking = Some((request_id, None));
        }
    }

    pub fn set_figure_end(&self, end: Option<u32>) {
        self.player.borrow_mut().figure_end = end;
    }

    /// Plays or pauses. A run that waits at a caption counts as playing.
    pub fn toggle_playback(&self) {
        if self.state().playback.is_paused() { self.play() } else { self.pause() }
    }

    /// Starts playback. A finished run restarts from step 0.
    pub fn play(&self) {
        let state = self.state();
        let is_over = state.run_view().is_some_and(|view| view.quiescent);
        if state.is_stepped() {
            return;
        }
        if state.has_chosen_lies() {
            return self.send_lies();
        }
        if state.is_time_stopped() && !is_over {
            return self.let_time_pass();
        }
        self.play_from(is_over.then_some(0));
    }

    /// Starts playback from `step`, or from the current step.
    pub fn play_from(&self, step: Option<u32>) {
        let state = self.state();
        let Some(view) = state.run_view().cloned() else { return };
        let is_empty = view.quiescent && view.step == 0;
        if is_empty || state.playback.playing {
            return;
        }
        self.dispatch(PlaybackAction::Play(true));
        {
            let player = &mut *self.player.borrow_mut();
            let start = step.unwrap_or(view.step);
            let seeks_outcome = if state.is_simple() {
                // An author's figure has its own end.
                player.figure_end.is_none() && (view.script.is_changed || !browser::is_embedded())
            } else {
                // Until then, the workbench pauses at each stop.
                has_passed_actions(&view, start)
            };
            let has_outcomes = state.is_free_play() || state.open_challenge().is_some();
            let is_open_ended = has_outcomes && seeks_outcome;
            let ahead = halting_step(&view).filter(|end| is_open_ended && *end > start);
            player.stop_at = player.stop_at.or(ahead);
            let within_ms =
                if std::mem::take(&mut player.expects_outcome) { OUTCOME_MS } else { PLAY_TO_MS };
            let deadline = player.stop_at.filter(|step| Some(*step) != paced_outcome_step(&state));
            player.playback.start(deadline.map(|step| Destination { step, within_ms }));
        }
        if let Some(step) = step {
            self.dispatch(SelectionAction::SetHighlight(None));
            let request_id = self.send_request(Command::Seek { step });
            self.player.borrow_mut().playback.pending_request = Some(request_id);
        }
        self.update_remark();
        self.next_tick();
    }

    /// Goes to the outcome of the last action at once.
    pub fn skip_to_outcome(&self) {
        let state = self.state();
        let Some((step, view)) = paced_outcome_step(&state).zip(state.run_view()) else { return };
        self.pause_for_action();

        // A run that never ends may have passed its outcome while a remark was being read.
        let step = step.max(view.step);
        let session = self.clone();
        self.send_request_then(Command::Seek { step }, move |_| session.release_sentence());
    }

    /// Plays a run that has just started again on the simple screen, once the worker has answered.
    pub fn play_restarted_run(&self) {
        let session = self.clone();
        self.send_request_then(Command::Look, move |_| {
            if session.state().is_simple() && !browser::prefers_reduced_motion() {
                session.play_from(None);
            }
        });
    }

    /// Plays up to `step`. Jumps there without animation if `step` is already reached, the run is
    /// finished or the user prefers reduced motion.
    pub fn play_to(&self, step: u32) {
        let state = self.state();
        let is_over = state.run_view().is_none_or(|view| view.quiescent || view.step >= step);
        if is_over || state.is_stepped() || browser::prefers_reduced_motion() {
            return self.seek(step);
        }
        self.player.borrow_mut().stop_at = Some(step);
        self.play();
    }

    /// Plays from step `start` to step `end` without pausing at stops, once the worker has answered
    /// all earlier requests.
    pub fn replay(&self, start: u32, end: u32) {
        self.pause();
        self.dispatch(SelectionAction::SetHighlight(None));
        self.send_request(Command::Seek { step: start });
        let session = self.clone();
        self.send_request_then(Command::Look, move |_| {
            session.player.borrow_mut().stop_at = Some(end);
            session.play_from(None);
        });
    }

    /// Plays until the lookup that was just requested ends. A run that the user had paused then
    /// pauses again. In free play, the outcome of the request does this.
    pub fn play_to_answer(&self) {
        let state = self.state();
        if state.is_free_play() {
            return;
        }
        let is_paused = !state.playback.playing && state.run_view().is_some_and(|it| !it.quiescent);
        let then = if is_paused { AfterLookup::Pause } else { AfterLookup::Continue };
        let session = self.clone();
        self.send_request_then(Command::Look, move |answer| {
            if matches!(answer, Answer::View(view) if has_running_lookup(view)) {
                browser::next_frame(move |_| {
                    session.player.borrow_mut().after_lookup = Some(then);
                    session.play_from(None);
                });
            }
        });
    }

    /// Returns the next step at which the script pauses playback. It pauses only in the workbench,
    /// and not on the way to a destination.
    fn next_pause(&self) -> Option<u32> {
        let state = self.state();
        let is_free = !state.is_simple() && !self.player.borrow().has_destination();
        let script = state.script().filter(|script| is_free && script.length > 0)?;
        script.next_pause(state.run_view()?.step)
    }

    /// Pauses until the user moves the run.
    pub fn pause(&self) {
        self.halt();
        self.end_hold();
        self.release_sentence();
    }

    /// Pauses until the worker has answered an action. The sentence of a playing run stays.
    pub(super) fn pause_for_action(&self) {
        if self.state().playback.playing {
            self.dispatch(PlaybackAction::AwaitAction(true));
        }
        self.halt();
        self.end_hold();
    }

    fn end_hold(&self) {
        if self.state().playback.is_holding {
            self.dispatch(PlaybackAction::Hold(false));
        }
    }

    /// Stops the run. Unlike [`Self::pause`], this lets a remark or a caption have its time.
    pub fn halt(&self) {
        self.player.borrow_mut().after_lookup = None;
        self.player.borrow_mut().interruption = None;
        if self.state().playback.playing {
            self.dispatch(PlaybackAction::Play(false));
            self.fetch();
        }
    }

    /// Pauses while a menu is open. Its action then counts as taken during playback.
    pub fn pause_for_menu(&self) {
        self.interrupt(Interruption::Menu);
    }

    /// Pauses until a press becomes a click or [`Self::end_gesture`] is called. An action before
    /// that counts as taken during playback.
    pub fn pause_for_gesture(&self) {
        self.interrupt(Interruption::Gesture);
    }

    pub fn end_gesture(&self) {
        self.player.borrow_mut().interruption.take_if(|it| *it == Interruption::Gesture);
    }

    fn interrupt(&self, interruption: Interruption) {
        let was_playing = self.state().playback.playing || self.is_interrupted();
        self.pause();
        self.player.borrow_mut().interruption = was_playing.then_some(interruption);
    }

    /// True if playback is paused only because the user is choosing an action.
    pub(super) fn is_interrupted(&self) -> bool {
        match self.player.borrow().interruption {
            Some(Interruption::Gesture) => true,
            Some(Interruption::Menu) => browser::has_element(MENUS),
            None => false,
        }
    }

    /// Seeks to a step and selects its event.
    pub fn go_to_event(&self, step: u32) {
        self.seek(step);
        self.dispatch(SelectionAction::Select(Selection::Event(step)));
    }

    /// Sets the callback that moves the drawn messages on every frame of playback.
    pub fn set_playhead_listener(&self, listener: PlayheadListener) {
        let mut player = self.player.borrow_mut();
        player.playhead_listener = Some(listener);
        player.notify_playhead();
    }

    /// Stops or releases the clock, without pausing playback.
    pub fn hold_clock(&self, is_held: bool) {
        self.player.borrow_mut().is_clock_held = is_held;
    }

    fn next_tick(&self) {
        if std::mem::replace(&mut self.player.borrow_mut().is_ticking, true) {
            return;
        }
        let session = self.clone();
        browser::next_frame(move |now| {
            session.player.borrow_mut().is_ticking = false;
            session.handle_deferred();
            session.tick(now);
        });
    }

    fn tick(&self, now: f64) {
        let state = self.state();
        let (true, Some(view)) = (state.playback.playing, state.run_view()) else { return };
        if self.player.borrow().is_clock_held {
            return self.next_tick();
        }
        let action = {
            let playback = &mut self.player.borrow_mut().playback;
            playback.tick(now, view, state.playback.speed, browser::prefers_reduced_motion())
        };
        match action {
            PacingDecision::Wait => {}
            PacingDecision::Steps(steps) => {
                // A slow frame takes several steps, which must not pass the end of the playback.
                let end = self.next_pause().or(self.player.borrow().stop_at);
                let end = end.or(self.player.borrow().figure_end.filter(|end| *end >= view.step));
                let steps = end.map_or(steps, |end| steps.min(end.saturating_sub(view.step)));
                let request_id =
                    self.send_request(Command::Until { until: StopCondition::Violation, steps });
                self.player.borrow_mut().playback.pending_request = Some(request_id);
            }
            PacingDecision::Stop => return self.halt(),
        }
        self.player.borrow().notify_playhead();
        self.next_tick();
    }

    /// Pauses playback at the end of the run or at the target step, or starts autoplay, once a new
    /// view is shown.
    pub(super) fn after_view_shown(&self, view: &RunView) {
        if self.player.borrow().expects_outcome {
            return self.play_to_outcome(view);
        }
        let step = view.step;
        let is_playing = self.state().playback.playing;
        let is_opening = self.client.borrow().is_opening_document();
        let (stop, autoplay) = {
            let mut player = self.player.borrow_mut();
            let stop = player.stop_at.take_if(|stop| step >= *stop);
            // A late view of the previous run must not trigger autoplay.
            let autoplay = !is_opening && std::mem::take(&mut player.autoplay);
            (stop, autoplay)
        };
        let plays_on = self.state().is_simple() && keeps_running(view);
        let stop = stop.filter(|_| !plays_on || self.state().is_at_difference());
        let answered = self.player.borrow_mut().after_lookup.take_if(|_| !has_running_lookup(view));
        if view.quiescent || stop.is_some() || answered == Some(AfterLookup::Pause) {
            self.halt();
        }
        self.update_remark();
        // A user who has paused may move past the target.
        if let Some(stop) = stop.filter(|stop| is_playing && step > *stop) {
            self.seek(stop);
        }
        if autoplay && step == 0 {
            self.play();
        }
    }

    /// Plays from an action to its outcome. An action that only changed a setting has none.
    fn play_to_outcome(&self, view: &RunView) {
        self.pause();
        let end = halting_step(view).unwrap_or(view.script.length);
        if end > view.step {
            self.play_to(end);
        } else if (view.outcome.is_none() || keeps_running(view))
            && view.challenge.is_none()
            && !browser::prefers_reduced_motion()
        {
            self.play_from(None);
        }
        self.player.borrow_mut().expects_outcome = false;
    }

    /// Runs the simulation in batches until the condition `until` holds, the run ends or the user
    /// cancels.
    pub fn run_until(&self, until: StopCondition) {
        self.pause();
        self.dispatch(PlaybackAction::RunUntil(Some(until.clone())));
        self.send_request(Command::Until { until, steps: RUN_UNTIL_BATCH_STEPS });
    }

    /// Cancels "Run until" at the current step.
    pub fn cancel_run_until(&self) {
        self.dispatch(PlaybackAction::RunUntil(None));
    }

    pub(super) fn continue_run_until(
        &self,
        view: Box<RunView>,
        news: Option<LogUpdate>,
        met: bool,
    ) {
        let is_over = view.quiescent;
        self.show_view(view, news);
        let state = self.state();
        let Some((until, _)) = state.playback.running_until.clone() else { return };
        if !met && !is_over {
            self.send_request(Command::Until { until, steps: RUN_UNTIL_BATCH_STEPS });
            return;
        }
        self.cancel_run_until();
        if !met {
            let told = texts::CONDITION_NEVER_MET_NOTICE.say(state.language);
            self.dispatch(PageAction::ShowToast(told.to_owned()));
        }
    }

    /// Shows the result of a playback request. Pauses at a stop. On a violation, highlights the
    /// property and pauses, unless playing to a given step.
    pub(super) fn show_playback_result(
        &self,
        view: Box<RunView>,
        news: Option<LogUpdate>,
        is_violated: bool,
    ) {
        let is_playing = self.state().playback.playing;
        let is_at_pause = self.next_pause() == Some(view.step);
        self.show_view(view, news);
        if is_at_pause {
            self.pause();
        }
        let state = self.state();
        let Some(view) = state.run_view().filter(|_| is_playing && is_violated) else { return };
        let is_here = |(step, verdict): &(u32, VerdictStatus)| {
            *step == view.step && *verdict == VerdictStatus::Violated
        };
        let Some(property) = view.lanes.iter().find(|property| property.strip.iter().any(is_here))
        else {
            return;
        };
        if !self.player.borrow().has_destination() && !awaits_other_violation(&state, view) {
            self.halt();
        }
        // The sentence of a card, or of an outcome, already gives the reason.
        let is_expanded = !state.is_simple() && view.outcome.is_none();
        let highlight = PropertyHighlight {
            property: property.name.clone(),
            witness: property.witness.clone(),
            is_expanded,
        };
        self.dispatch(SelectionAction::SetHighlight(Some(highlight)));
    }
}
