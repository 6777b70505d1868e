//! Moves the run through time: play, pause, seek and "Run until".

mod cues;

use super::{OnAnswer, SessionHandle};
use crate::platform::client::PendingRequest;
use crate::platform::{browser, location, media, timers};
use crate::state::demonstration::DemonstrationKind;
use crate::state::narrator::Narrator;
use crate::state::outcome::{deadline, halting_step, keeps_running, result_step};
use crate::state::pacing::{OUTCOME_MS, Pacer, PacingDecision};
use crate::state::playback::{AfterAnswer, Chooser, Destination, Mode, Position};
use crate::state::{
    PageAction, PageState, PlaybackAction, PropertyHighlight, Selection, SelectionAction,
    current_branch_id,
};
use crate::texts;
use bivalent_draw::{Playhead, StageMotion};
use bivalent_wire::overlays::identifiers::LookupStatus;
use bivalent_wire::{
    Command, LogUpdate, QuestionKind, Response, RunView, StopCondition, VerdictStatus,
};
use std::rc::Rc;

/// The number of steps per request of "Run until". It is small enough to show progress and allow
/// cancelling.
const RUN_UNTIL_BATCH_STEPS: u32 = 500;

/// The selector of the menus and forms that offer actions.
const MENUS: &str = ".menu, .arrow-menu";

/// A callback that receives the playback position on every frame.
pub type PlayheadListener = Rc<dyn Fn(Playhead)>;

fn has_running_lookup(view: &RunView) -> bool {
    let lookup = view.overlay.as_ref().and_then(|space| space.lookup.as_ref());
    lookup.is_some_and(|lookup| lookup.status == LookupStatus::Running)
}

/// True if the user has acted, and none of those actions is still to come.
fn has_passed_actions(view: &RunView, step: u32) -> bool {
    view.script.is_changed && view.screen.acted.last().is_some_and(|last| last.step <= step)
}

/// True if the goal of the open exercise is the violation of a property that still holds.
fn awaits_other_violation(state: &PageState, view: &RunView) -> bool {
    let question = state.course.open_question.as_ref().map(|open| &open.question.asks);
    let Some(QuestionKind::Task(task)) = question else { return false };
    let mut intact = view.properties.iter().filter(|it| it.verdict != VerdictStatus::Violated);
    intact.any(|property| task.condition.contains(&format!("{} is violated", property.name)))
}

/// The clock, timers and requests that carry out the [`PlaybackState`](crate::state::PlaybackState).
#[derive(Default)]
pub(super) struct Player {
    pub pacer: Pacer,
    narrator: Narrator,
    /// The id of the unanswered seek request, and the latest step that the user has asked for
    /// since.
    seeking: Option<(u32, Option<u32>)>,
    /// A playback response that is deferred to the next frame.
    pub deferred: Option<(Response, PendingRequest)>,
    is_ticking: bool,
    /// True while the user aims at a message or holds a process.
    is_clock_held: bool,
    playhead_listener: Option<PlayheadListener>,
    /// The id of the latest timer. Timers cannot be cancelled, so each checks that it still counts.
    last_timer: u32,
}

impl Player {
    fn new_timer(&mut self) -> u32 {
        self.last_timer = self.last_timer.wrapping_add(1);
        self.last_timer
    }

    /// Forgets all unanswered requests, because the worker has terminated.
    pub fn clear_pending_requests(&mut self) {
        (self.pacer.pending_request, self.seeking, self.deferred) = (None, None, None);
    }

    /// Marks request `id` as answered. Returns true if playback was waiting for it.
    pub fn complete_request(&mut self, id: u32) -> bool {
        self.pacer.pending_request.take_if(|request_id| *request_id == id).is_some()
    }

    fn notify_playhead(&self) {
        if let Some(listener) = &self.playhead_listener {
            listener(self.pacer.playhead);
        }
    }
}

impl SessionHandle {
    /// Returns the animation state, or `None` if the user prefers reduced motion.
    pub fn animation_state(&self) -> Option<StageMotion> {
        let playing = self.state().playback.is_playing();
        let motion = || self.player.borrow().pacer.animation_state(playing);
        (!media::prefers_reduced_motion()).then(motion)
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

    /// Takes up to `steps` steps. A shared run goes no further than its author has.
    pub fn step_forward(&self, steps: u32) {
        let state = self.state();
        let end = self.player.borrow().narrator.last_step().filter(|_| state.is_shared());
        let left = end.zip(state.run_view()).map(|(end, view)| end.saturating_sub(view.step));
        self.execute_command(Command::Step { steps: left.map_or(steps, |left| left.min(steps)) });
    }

    /// Plays or pauses. "Run until", and a run that waits at a caption, count as playing.
    pub fn toggle_playback(&self) {
        let playback = &self.state().playback;
        let is_at_rest = playback.is_paused() && playback.running_until.is_none();
        if is_at_rest { self.play() } else { self.pause() }
    }

    /// Starts playback. A finished run restarts from step 0.
    pub fn play(&self) {
        let state = self.state();
        let is_over = state.run_view().is_some_and(|view| view.quiescent);
        if state.is_stepped() {
            return;
        }
        // The view is about to be replaced, so it does not say how to play.
        if matches!(state.playback.mode(), Mode::Awaiting(_)) {
            return self.dispatch(PlaybackAction::Play);
        }
        if state.has_chosen_lies() {
            return self.send_lies();
        }
        if state.is_time_stopped() && !is_over {
            return self.let_time_pass();
        }

        // Like a scenario, a counterexample has nothing to show beyond its end.
        let step = state.run_view().map(|view| view.step);
        let found = state.demonstration().filter(|it| it.kind == DemonstrationKind::Counterexample);
        let restart = found.filter(|found| step >= found.end).map(|found| found.start);
        self.play_from(restart.or(is_over.then_some(0)));
    }

    /// Starts playback from `step`, or from the current step.
    pub fn play_from(&self, step: Option<u32>) {
        let state = self.state();
        let Some(view) = state.run_view().cloned() else { return };
        let is_empty = view.quiescent && view.step == 0;
        if is_empty || state.playback.is_playing() {
            return;
        }
        self.dispatch(PlaybackAction::Play);

        let start = step.unwrap_or(view.step);
        let result = state.demonstration_at(start).and_then(|it| it.end).filter(|end| *end > start);
        let nearest = state.playback.stop().into_iter().chain(result).min();
        let stop = nearest.or(self.outcome_ahead(&view, start));
        if let Some(stop) = stop {
            self.aim(&view, Destination::Step(stop));
        }
        self.player.borrow_mut().pacer.start(stop.and_then(|stop| deadline(&state, stop)));

        if let Some(step) = step {
            self.dispatch(SelectionAction::SetHighlight(None));
            let request_id = self.send_request(Command::Seek { step });
            self.player.borrow_mut().pacer.pending_request = Some(request_id);
        }
        self.follow_cue(false);
        self.next_tick();
    }

    /// Returns the step of the outcome at which playback from `start` should pause.
    fn outcome_ahead(&self, view: &RunView, start: u32) -> Option<u32> {
        let state = self.state();
        let seeks_outcome = if state.shows_card() {
            // An author's figure has its own end.
            let has_end = self.player.borrow().narrator.last_step().is_some();
            !has_end && (view.script.is_changed || !location::is_embedded())
        } else {
            // Until then, the workbench pauses at each stop.
            has_passed_actions(view, start)
        };
        let has_outcomes = state.plays_to_outcome() || state.open_challenge().is_some();
        halting_step(view).filter(|end| has_outcomes && seeks_outcome && *end > start)
    }

    /// Sets the destination for the branch of `view`.
    pub(super) fn aim(&self, view: &RunView, destination: Destination) {
        self.dispatch(PlaybackAction::Aim { branch: current_branch_id(view), destination });
    }

    /// Sends a command, and takes no steps until it is answered. Unless the user pauses meanwhile,
    /// `then` follows. `listener` is called before the page's state changes.
    pub(super) fn send_and_wait(
        &self,
        command: Command,
        then: AfterAnswer,
        listener: impl OnAnswer,
    ) -> u32 {
        let request = self.send(command, Some(Box::new(listener)));
        self.dispatch(PlaybackAction::Await { request, then });
        request
    }

    /// Continues after response `id`, if playback has waited for it.
    pub(super) fn end_wait(&self, id: u32, is_error: bool) {
        let state = self.state();
        let wait = match state.playback.mode() {
            Mode::Awaiting(wait) if wait.request == id => wait,
            _ => return,
        };
        self.dispatch(PlaybackAction::Answer(id));

        let Some(view) = state.run_view() else { return };
        match if is_error { wait.on_error } else { wait.on_answer } {
            AfterAnswer::Autoplay if view.step == 0 => self.play(),
            AfterAnswer::Autoplay | AfterAnswer::Resume if wait.is_playing => self.play(),
            AfterAnswer::Autoplay | AfterAnswer::Resume | AfterAnswer::Pause => {}
            AfterAnswer::PlayTo(end) => {
                self.aim(view, Destination::Step(end));
                self.play_from(None);
            }
            AfterAnswer::PlayToOutcome => self.play_to_outcome(view),
        }
    }

    /// Goes to the end of a demonstration, or to the outcome of the last action, at once.
    pub fn skip_to_outcome(&self) {
        let state = self.state();
        let Some((step, view)) = result_step(&state).zip(state.run_view()) else { return };

        self.player.borrow_mut().narrator.skip(view);
        self.send_and_wait(Command::Seek { step }, AfterAnswer::Pause, |_, _| {});
    }

    /// Plays a run that has just started again on the simple screen, once the worker has answered.
    pub fn play_restarted_run(&self) {
        self.send_request_then(Command::View, |session, _| {
            if session.state().shows_card() && !media::prefers_reduced_motion() {
                session.play_from(None);
            }
        });
    }

    /// Plays up to `step`. Jumps there without animation if `step` is already reached, the run is
    /// finished or the user prefers reduced motion.
    pub fn play_to(&self, step: u32) {
        let state = self.state();
        let Some(view) = state.run_view() else { return self.seek(step) };
        let is_over = view.quiescent || view.step >= step;
        if is_over || state.is_stepped() || media::prefers_reduced_motion() {
            return self.seek(step);
        }
        self.aim(view, Destination::Step(step));
        self.play();
    }

    /// Plays from step `start` to step `end` without pausing at stops, once the worker has answered
    /// all earlier requests.
    pub fn replay(&self, start: u32, end: u32) {
        self.pause();
        self.dispatch(SelectionAction::SetHighlight(None));
        self.send_and_wait(Command::Seek { step: start }, AfterAnswer::PlayTo(end), |_, _| {});
        self.dispatch(PlaybackAction::Play);
    }

    /// Plays until the lookup that was just requested ends. A run that the user had paused then
    /// pauses again. In free play, the outcome of the request does this.
    pub fn play_to_answer(&self) {
        let state = self.state();
        if state.plays_to_outcome() {
            return;
        }
        let pauses =
            !state.playback.is_playing() && state.run_view().is_some_and(|it| !it.quiescent);
        self.when_answered(move |session| {
            if let Some(view) = session.state().run_view().filter(|it| has_running_lookup(it)) {
                session.aim(view, Destination::Lookup { pauses });
                session.play_from(None);
            }
        });
    }

    /// Returns the next step at which the script pauses playback. It pauses only in the workbench,
    /// and not on the way to a destination.
    fn next_pause(&self) -> Option<u32> {
        let state = self.state();
        let is_free = !state.shows_card() && !state.playback.has_destination();
        let script = state.script().filter(|script| is_free && script.length > 0)?;
        script.next_pause(state.run_view()?.step)
    }

    /// Pauses until the user moves the run.
    pub fn pause(&self) {
        self.stop(PlaybackAction::Pause);
    }

    /// Applies an event that stops the run, and fetches the events that playback has put off.
    fn stop(&self, action: PlaybackAction) {
        let was_playing = self.state().playback.is_playing();
        self.dispatch(action);
        if was_playing {
            self.fetch();
        }
    }

    /// Pauses while a menu is open. Its action then counts as taken during playback.
    pub fn pause_for_menu(&self) {
        self.interrupt(Chooser::Menu);
    }

    /// Pauses until a press becomes a click or [`Self::end_gesture`] is called. An action before
    /// that counts as taken during playback.
    pub fn pause_for_gesture(&self) {
        self.interrupt(Chooser::Gesture);
    }

    pub fn end_gesture(&self) {
        self.dispatch(PlaybackAction::EndChoice(Chooser::Gesture));
    }

    fn interrupt(&self, chooser: Chooser) {
        self.notice_closed_menu();
        self.stop(PlaybackAction::Choose(chooser));
    }

    /// Ends the pause for a menu that is gone. Menus close in many ways, and do not report it.
    pub(super) fn notice_closed_menu(&self) {
        if !browser::has_element(MENUS) {
            self.dispatch(PlaybackAction::EndChoice(Chooser::Menu));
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
        timers::next_frame(move |now| {
            session.player.borrow_mut().is_ticking = false;
            session.handle_deferred();
            session.tick(now);
        });
    }

    fn tick(&self, now: f64) {
        let limit = self.follow_cue(false);
        let state = self.state();
        let (true, Some(view)) = (state.playback.is_advancing(), state.run_view()) else { return };
        // Steps that are counted from the view before a seek could pass a stop.
        let is_seeking = self.player.borrow().seeking.is_some();
        if is_seeking || self.player.borrow().is_clock_held {
            return self.next_tick();
        }
        let (speed, is_reduced) = (state.playback.speed, media::prefers_reduced_motion());
        let decision = self.player.borrow_mut().pacer.tick(now, view, speed, is_reduced);
        match decision {
            PacingDecision::Wait => {}
            PacingDecision::Steps(_) if limit == Some(view.step) => {}
            PacingDecision::Steps(steps) => {
                // A slow frame takes several steps, which must not pass the end of the playback.
                let end = self.next_pause().or(state.playback.stop());
                let end = end.into_iter().chain(limit).min();
                let steps = end.map_or(steps, |end| steps.min(end.saturating_sub(view.step)));
                let request_id =
                    self.send_request(Command::Until { until: StopCondition::Violation, steps });
                self.player.borrow_mut().pacer.pending_request = Some(request_id);
            }
            PacingDecision::Stop => self.stop(PlaybackAction::Halt),
        }
        self.player.borrow().notify_playhead();
        self.next_tick();
    }

    /// Tells playback about a new view, at which it may end.
    pub(super) fn after_view_shown(&self, view: &RunView) {
        let state = self.state();
        let was_playing = state.playback.is_advancing();
        let stop = state.playback.stop().filter(|_| was_playing);
        self.dispatch(PlaybackAction::Show(Position {
            branch: current_branch_id(view),
            step: view.step,
            is_over: view.quiescent,
            has_lookup: has_running_lookup(view),
            plays_on: state.shows_card() && keeps_running(view) && view.difference.is_none(),
        }));
        self.follow_cue(was_playing);

        // Steps that were requested before the stop was chosen may have passed it.
        let has_halted = self.state().playback.is_paused();
        if let Some(stop) = stop.filter(|stop| has_halted && view.step > *stop) {
            self.seek(stop);
        }
    }

    /// Plays from an action to its outcome. An action that only changed a setting has none.
    fn play_to_outcome(&self, view: &RunView) {
        let end = halting_step(view).unwrap_or(view.script.length);
        if end > view.step {
            self.play_to(end);
        } else if (view.outcome.is_none() || keeps_running(view))
            && view.challenge.is_none()
            && !media::prefers_reduced_motion()
        {
            self.play_from(None);
        }
        self.player.borrow_mut().pacer.allow(OUTCOME_MS);
    }

    /// Runs the simulation in batches until the condition `until` holds, the run ends or the user
    /// cancels.
    pub fn run_until(&self, until: StopCondition) {
        self.pause();
        self.dispatch(PlaybackAction::RunUntil(Some(until.clone())));
        self.send_request(Command::Until { until, steps: RUN_UNTIL_BATCH_STEPS });
    }

    pub(super) fn continue_run_until(
        &self,
        view: Box<RunView>,
        log_update: Option<LogUpdate>,
        met: bool,
    ) {
        let is_over = view.quiescent;
        self.show_view(view, log_update);
        let state = self.state();
        let Some((until, _)) = state.playback.running_until.clone() else { return };
        if !met && !is_over {
            self.send_request(Command::Until { until, steps: RUN_UNTIL_BATCH_STEPS });
            return;
        }
        self.dispatch(PlaybackAction::RunUntil(None));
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
        log_update: Option<LogUpdate>,
        is_violated: bool,
    ) {
        let is_playing = self.state().playback.is_advancing();
        let is_at_pause = self.next_pause() == Some(view.step);
        self.show_view(view, log_update);
        if is_at_pause {
            self.stop(PlaybackAction::Halt);
        }
        let state = self.state();
        let Some(view) = state.run_view().filter(|_| is_playing && is_violated) else { return };
        let violation = (view.step, VerdictStatus::Violated);
        let violated = view.properties.iter().find(|it| it.timeline.contains(&violation));
        let Some(property) = violated else { return };
        let ends_later = self.player.borrow().narrator.last_step() > Some(view.step);
        if !ends_later && !state.playback.has_destination() && !awaits_other_violation(&state, view)
        {
            self.stop(PlaybackAction::Halt);
        }
        // The sentence of a card, or of an outcome, already gives the reason.
        let is_expanded = !state.shows_card() && view.outcome.is_none();
        let highlight = PropertyHighlight::new(property, is_expanded);
        self.dispatch(SelectionAction::SetHighlight(Some(highlight)));
    }
}
