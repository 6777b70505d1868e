//! Sends requests to the engine and turns its responses into reducer actions.
//!
//! All rendered state is in [`PageState`]. The session holds only the machinery: the worker connection,
//! playback, event fetching and the address bar.

mod acting;
mod address;
mod api;
pub mod catalog;
mod challenge;
pub mod clicker;
pub mod course;
mod editor;
mod file_worker;
pub mod import;
pub mod layout;
pub mod lesson;
mod lies;
mod opening;
mod overlay;
mod pending_effects;
mod player;
mod rules;
mod saved_runs;
mod screen;
pub mod search;
mod sharing;
mod tabs;
mod typed_program;
mod what_if;

use self::address::UrlState;
use self::file_worker::FileWorker;
use self::overlay::OverlayBatchSizer;
use self::pending_effects::{PendingEffects, effect_of};
use self::player::Player;
pub use self::player::PlayheadListener;
use self::saved_runs::SavedRuns;
use crate::platform::client::{EngineClient, PendingRequest, WorkerConnection};
use crate::platform::{boot, listeners, location, storage, timers};
use crate::state::event_log::{EventConsumer, EventFetcher};
use crate::state::remark::hide_replaced_chapters;
use crate::state::{
    EngineFailure, IdentityRc, LayoutAction, PageAction, PageState, PlaybackAction, Screen,
    Selection, SelectionAction,
};
use crate::{script, texts};
use bivalent_wire::intervention::Action;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command, HistoryView, LogUpdate, Response, RunView, ShownClocks};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::{Callback, UseReducerHandle};

/// The window event that tells www/boot.js that the page has shown its first run or other content.
const SHOWN_EVENT: &str = "bivalent-shown";

/// The time for which a toast notification stays visible, in milliseconds.
const TOAST_MS: i32 = 8000;

/// The time without a response from the worker after which the user is asked whether to keep
/// waiting, in milliseconds.
const UNRESPONSIVE_MS: i32 = 10_000;

/// A function that receives the answer to a request before the page's state changes.
pub trait OnAnswer: FnOnce(&SessionHandle, &Answer) + 'static {}

impl<F: FnOnce(&SessionHandle, &Answer) + 'static> OnAnswer for F {}

pub struct PageSession {
    state: UseReducerHandle<PageState>,
    client: RefCell<EngineClient>,
    /// The worker that is opening a file.
    file: RefCell<Option<FileWorker>>,
    /// True while the watchdog timer is running.
    is_watchdog_set: Cell<bool>,
    /// The number of times the worker was replaced after a failure.
    restarts: Cell<u32>,
    player: RefCell<Player>,
    pending_effects: RefCell<PendingEffects>,
    fetcher: RefCell<EventFetcher>,
    address: UrlState,
    /// The branch trees of recent runs, saved in the browser, including that of the open run.
    saved_runs: RefCell<SavedRuns>,
    /// The number of documents that have been opened.
    opened_count: Cell<u32>,
    /// The value of `opened_count` when branches were last saved.
    saved_document: Cell<Option<u32>>,
    /// The branch tree of the run whose what-if is open.
    original_tree: RefCell<Option<String>>,
    /// True while a new worker opens the document of a failed one.
    is_taking_over: Cell<bool>,
    /// The text of a task's or a lesson's editor, once it has been changed.
    typed_program: RefCell<Option<String>>,
    driver: OverlayBatchSizer,
}

/// A shared reference to the session. Handles are compared by pointer.
#[derive(Clone)]
pub struct SessionHandle(Rc<PageSession>);

impl PartialEq for SessionHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for SessionHandle {
    type Target = PageSession;

    fn deref(&self) -> &PageSession {
        &self.0
    }
}

impl SessionHandle {
    /// Starts the simulation worker and opens the run, lesson or other content named in the URL.
    pub fn start(state: UseReducerHandle<PageState>) -> Self {
        let language = state.language;
        let session = Self(Rc::new(PageSession {
            state,
            client: RefCell::default(),
            file: RefCell::default(),
            is_watchdog_set: Cell::default(),
            restarts: Cell::default(),
            player: RefCell::default(),
            pending_effects: RefCell::default(),
            fetcher: RefCell::default(),
            address: UrlState::default(),
            saved_runs: RefCell::new(SavedRuns::load()),
            opened_count: Cell::default(),
            saved_document: Cell::default(),
            original_tree: RefCell::default(),
            is_taking_over: Cell::default(),
            typed_program: RefCell::default(),
            driver: OverlayBatchSizer::default(),
        }));
        session.connect();
        session.send_request(Command::SetLanguage { language });
        if location::is_embedded() {
            session.open_embedded();
        } else {
            api::register_script_api(&session);
            session.adopt_earlier_drafts();
            session.open_on_page_load();
        }
        session
    }

    /// Returns the current state of the page.
    pub fn state(&self) -> UseReducerHandle<PageState> {
        self.state.clone()
    }

    pub fn dispatch(&self, action: impl Into<PageAction>) {
        self.state.dispatch(action.into());
    }

    /// Returns an event handler that ignores the event and acts on the session.
    pub fn callback<E>(&self, act: impl Fn(&Self) + 'static) -> Callback<E> {
        let session = self.clone();
        Callback::from(move |_| act(&session))
    }

    /// Calls `then` before the next frame.
    pub fn on_next_frame(&self, then: impl FnOnce(&Self) + 'static) {
        let session = self.clone();
        timers::next_frame(move |_| then(&session));
    }

    /// Returns an event handler that executes `command`.
    pub fn on_command<E>(&self, command: Command) -> Callback<E> {
        self.callback(move |session| session.execute_command(command.clone()))
    }

    /// Returns an event handler that dispatches `action`.
    pub fn on_dispatch<E>(&self, action: impl Into<PageAction> + Clone + 'static) -> Callback<E> {
        self.callback(move |session| session.dispatch(action.clone()))
    }

    /// Returns an event handler that applies an action, which is written as in a link.
    pub fn on_action_text<E>(&self, act: String) -> Callback<E> {
        self.callback(move |session| session.apply_action_text(&act))
    }

    /// Returns how often the worker was replaced after a failure.
    pub fn worker_restart_count(&self) -> u32 {
        self.restarts.get()
    }

    /// Returns true if the worker has answered every request.
    pub fn is_idle(&self) -> bool {
        !self.client.borrow().has_pending_requests()
    }

    fn connect(&self) {
        let (hearing, failing) = (self.clone(), self.clone());
        let on_response = Callback::from(move |response| hearing.receive(response));
        let on_error = Callback::from(move |message| failing.report_stopped_worker(message));
        let language = self.state().language;
        let worker = WorkerConnection::open(language, on_response, Callback::noop(), on_error);
        self.replace_worker(worker);
    }

    /// Ends the present worker, whose pending requests get no answers.
    fn replace_worker(&self, worker: Option<WorkerConnection>) {
        self.player.borrow_mut().clear_pending_requests();
        self.fetcher.borrow_mut().reset();
        self.client.replace(EngineClient::new(worker));
        if self.state().failure.is_some() {
            self.dispatch(PageAction::Recover);
        }
    }

    fn report_stopped_worker(&self, message: String) {
        script::emit_error(&message);
        self.dispatch(PageAction::Fail(EngineFailure::Stopped(message)));
    }

    /// Sends a command to the simulation worker and returns the request's id.
    pub fn send_request(&self, command: Command) -> u32 {
        self.send(command, None)
    }

    /// Sends a command to the simulation worker. `then` is called with the response before the
    /// page's state changes.
    pub fn send_request_then(&self, command: Command, then: impl OnAnswer) {
        self.send(command, Some(Box::new(then)));
    }

    /// Calls `then` once the state reflects the answers to all earlier requests.
    pub fn when_answered(&self, then: impl FnOnce(&Self) + 'static) {
        if self.is_idle() {
            return then(self);
        }
        self.send_request_then(Command::View, move |session, _| then(session));
    }

    /// Like [`Self::send_request_then`], but an error is left to `then` instead of being shown.
    pub fn send_request_quietly(&self, command: Command, then: impl OnAnswer) {
        let id = self.send(command, Some(Box::new(then)));
        self.client.borrow_mut().mark_from_script(id);
    }

    /// Sends a command of the page itself. A crash or a drop shows at once.
    fn send(&self, command: Command, listener: Option<Box<dyn OnAnswer>>) -> u32 {
        let effect = effect_of(&command);
        let is_move = command.edits()
            || matches!(
                command,
                Command::Note { .. } | Command::Undo | Command::Redo | Command::Fork { .. }
            );

        let id = self.submit(command, listener);
        if is_move {
            self.client.borrow_mut().mark_move(id);
        }
        if let Some(effect) = effect {
            self.show_effect(effect, id);
        }
        id
    }

    fn submit(&self, command: Command, listener: Option<Box<dyn OnAnswer>>) -> u32 {
        let state = self.state();
        let command = if state.reveals_answer(&command) {
            self.report(texts::ANSWER_REQUIRED_NOTICE);
            Command::View
        } else {
            command
        };
        // The user has chosen something else, which the file must not replace later.
        if command.opens() {
            self.cancel_import();
        }
        // A presentation shows a challenge's run without its rules.
        if command.edits() && state.layout.is_presenting() && state.open_challenge().is_none() {
            self.leave_challenge();
        }
        if command.moves() && !matches!(command, Command::Overlay(_)) {
            self.driver.is_outline_stale.set(true);
        }
        let events_from = self.state().first_missing_step(&command);
        let session = self.clone();
        let listener = listener.map(|then| Box::new(move |it: &Answer| then(&session, it)) as _);
        let id = self.client.borrow_mut().send(command, events_from, listener);
        self.start_watchdog();
        id
    }

    /// Checks periodically, while requests are pending, that the worker still responds. A hung
    /// worker reports no error.
    fn start_watchdog(&self) {
        if self.is_watchdog_set.replace(true) {
            return;
        }
        let session = self.clone();
        let response_count = self.client.borrow().response_count;
        // On a slow connection, downloading the engine takes longer than any response.
        let could_answer = boot::is_engine_loaded();
        timers::set_timeout(UNRESPONSIVE_MS, move || {
            session.is_watchdog_set.set(false);
            let now = session.client.borrow().response_count;
            let has_stopped = matches!(session.state().failure, Some(EngineFailure::Stopped(_)));
            if !session.is_idle() && !has_stopped {
                if now == response_count && could_answer && boot::is_engine_loaded() {
                    session.dispatch(PageAction::Fail(EngineFailure::Unresponsive));
                }
                session.start_watchdog();
            }
        });
    }

    /// Handles a response. During playback, the response to a step request is deferred to the next
    /// frame, so that the page renders once per frame.
    fn receive(&self, response: Response) {
        let Some(response) = self.pending_effects.borrow_mut().hold(response) else { return };
        let state = self.state();
        if state.failure == Some(EngineFailure::Unresponsive) {
            self.dispatch(PageAction::Recover);
        }
        let is_of_playback = self.player.borrow().pacer.pending_request == Some(response.id);
        let waits = state.playback.is_advancing() && is_of_playback;
        if !waits {
            self.handle_deferred();
        }
        let is_error = matches!(response.answer, Answer::Error { .. });
        let request = self.client.borrow_mut().complete_request(response.id, is_error);
        let Some(request) = request else { return };
        // An ending is handled together with the start of its replay, so that it is never painted.
        if waits || state.playback.rewinds_after(response.id) {
            self.player.borrow_mut().deferred = Some((response, request));
        } else {
            self.handle(response, request);
        }
    }

    fn handle_deferred(&self) {
        let held = self.player.borrow_mut().deferred.take();
        if let Some((response, request)) = held {
            self.handle(response, request);
        }
    }

    fn handle(&self, Response { id, answer, log_update }: Response, request: PendingRequest) {
        let is_of_playback = self.player.borrow_mut().complete_request(id);
        let is_error = matches!(answer, Answer::Error { .. });
        let has_opened = request.opens && !is_error;
        match &answer {
            _ if request.opens => self.count_opening(has_opened),
            Answer::View(view) if !request.edits => self.follow_program(view),
            _ => {}
        }
        if let Some(listener) = request.listener {
            listener(&answer);
        }
        match answer {
            Answer::View(view) => self.show_view(view, log_update),
            Answer::Ran { view, met } if is_of_playback => {
                self.show_playback_result(view, log_update, met)
            }
            Answer::Ran { view, met } => self.continue_run_until(view, log_update, met),
            Answer::Events(events) => self.dispatch(PageAction::Events(events)),
            Answer::Matrix(matrix) => self.dispatch(PageAction::Matrix(matrix)),
            Answer::Overlay(answer) => self.handle_overlay_response(answer),
            Answer::History(lab) => self.show_history(lab),
            // The request was meant for the previous run.
            Answer::Error { .. } if request.is_stale => {}
            Answer::Error { message } if request.is_from_script => script::emit_error(&message),
            Answer::Error { message } => {
                self.report_error(message);
                self.dispatch(PageAction::SetToastHelp(request.help));
                if request.opens {
                    self.dispatch(PageAction::KeepToast);
                }
            }
            // The other answers concern only the request's listener.
            _ => {}
        }
        // A reload right after a move must not lose it.
        if request.is_move && !is_error && !location::is_embedded() {
            self.save_open_run();
        }
        self.end_wait(id, is_error);
        self.settle_effects(id, has_opened);
        self.continue_seek(id);
        self.fetch();
    }

    /// Returns the number of documents that have been opened.
    pub fn opened_count(&self) -> u32 {
        self.opened_count.get()
    }

    fn count_opening(&self, has_opened: bool) {
        let is_same_document = self.is_taking_over.take();
        if has_opened && !is_same_document {
            self.opened_count.set(self.opened_count() + 1);
            self.set_typed_text(None);
        }
    }

    fn show_history(&self, lab: Box<HistoryView>) {
        let is_first = !self.state().has_open_document();
        self.schedule_url_update(lab.link.clone());
        self.dispatch(PageAction::History(lab));
        if is_first {
            listeners::dispatch_window_event(SHOWN_EVENT);
        }
    }

    fn show_view(&self, mut view: Box<RunView>, log_update: Option<LogUpdate>) {
        // A lesson or a task stays asynchronous when the reader acts, so a drag slows nothing.
        if !view.timed && self.state().is_reading() {
            view.edge_lag = 0;
        }
        hide_replaced_chapters(&mut view);

        let before = self.state().run_view().cloned();
        let view = IdentityRc::new(*view);
        if log_update.as_ref().is_some_and(|log_update| log_update.changed.is_some()) {
            self.fetcher.borrow_mut().reset();
        }
        let is_playing = self.state().playback.is_advancing();
        self.player.borrow_mut().pacer.show(&view, is_playing);
        self.schedule_url_update(view.link.clone());
        self.dispatch(PageAction::View(view.clone(), log_update));
        // Logical timestamps are drawn in the diagram, so open it when they are turned on.
        let had_clocks = |before: &RunView| before.clocks.any() && before.protocol == view.protocol;
        let is_reading = self.state().course.open_lesson.is_some();
        if view.clocks.any() && !before.as_deref().is_some_and(had_clocks) && !is_reading {
            self.dispatch(LayoutAction::ShowPanel(ViewKind::Diagram));
        }
        script::emit_change_events(before.as_deref(), &view);
        if before.is_none() {
            listeners::dispatch_window_event(SHOWN_EVENT);
        }
        self.after_view_shown(&view);
    }

    /// Records the inclusive step ranges whose events `consumer` needs, and fetches those that are
    /// not cached.
    pub fn request_events(&self, consumer: EventConsumer, steps: Vec<(u32, u32)>) {
        if self.fetcher.borrow_mut().set_displayed_ranges(consumer, steps) {
            self.fetch();
        }
    }

    /// Requests the next missing events, if any.
    fn fetch(&self) {
        let state = self.state();
        let Some(view) = state.run_view() else { return };
        let is_idle = !state.playback.is_playing();
        let next = self.fetcher.borrow_mut().next_range(&state.log, view.steps, is_idle);
        if let Some((from, to)) = next {
            self.send_request(Command::Events { from, to });
        }
    }

    /// Executes a user command. Playback pauses if the command changes the current step or run.
    pub fn execute_command(&self, command: Command) {
        if let Command::Seek { step } = command {
            return self.seek(step);
        }
        if matches!(command, Command::Undo) && self.undo_lies() {
            return;
        }
        self.prepare(&command);
        self.send_request(command);
    }

    /// Executes a command from a script and passes the answer to `then`.
    pub fn execute_for_script(&self, command: Command, then: impl OnAnswer) {
        let command = match command {
            Command::SetLanguage { language } => {
                self.set_language(language);
                Command::View
            }
            command => command,
        };
        let screen = self.state().screen;
        if command.opens() && matches!(screen, Screen::Home | Screen::Editor) {
            self.enter(Screen::Play);
        }
        self.prepare(&command);
        let id = self.submit(command, Some(Box::new(then)));
        // Visitors of a host page did not write its scripts, so they are not shown the errors.
        if location::is_embedded() {
            self.client.borrow_mut().mark_from_script(id);
        }
    }

    /// Pauses playback if the command changes the current step, and clears the selection if it
    /// replaces the run.
    fn prepare(&self, command: &Command) {
        if matches!(command, Command::Program { .. }) {
            self.set_typed_text(None);
        }
        let lets_play = matches!(
            command,
            Command::Act { .. } | Command::Intervene { .. } | Command::Overlay(_)
        );
        if command.moves() && !lets_play {
            self.pause();
        }
        if command.opens() {
            self.dispatch(PlaybackAction::Leave);
        }
        if command.opens() || matches!(command, Command::Set { .. } | Command::Switch { .. }) {
            self.dispatch(PageAction::ResetSelection);
        }
    }

    /// Returns the display name of a process of the open run.
    pub fn process_name(&self, id: u32) -> String {
        self.state().run_view().map_or_default(|view| view.name(id))
    }

    /// Pauses for an edit in the diagram. In a run that keeps its drawing, the edit is a move of free
    /// play, which ends a story.
    fn pause_for_edit(&self) {
        if self.state().run_view().is_some_and(|view| view.screen.keeps_drawing) {
            self.leave_story();
        }
        self.pause();
    }

    /// Adds a hand-drawn message that is sent at step `sent` and received at step `arrival`.
    pub fn draw_message(&self, (from, to): (u32, u32), sent: u32, arrival: u32) {
        self.pause_for_edit();
        self.send_request(Command::Send { from, to, sent, arrival });
    }

    /// Selects the logical clocks whose timestamps are shown at events.
    pub fn show_clocks(&self, clocks: ShownClocks) {
        let parameter = ShownClocks::FIELD.to_owned();
        self.send_request(Command::Set { parameter, value: clocks.to_string() });
    }

    /// Sets the note on the current step. Empty text removes it.
    pub fn set_note(&self, text: &str) {
        self.execute_command(Command::Note { text: text.trim().to_owned() });
    }

    /// Moves the delivery of a message to another step. On failure, `on_error` receives the reason.
    pub fn reschedule_delivery(
        &self,
        message: String,
        step: u32,
        on_error: impl FnOnce(&str) + 'static,
    ) {
        self.pause_for_edit();
        self.send_request_then(Command::Redeliver { message, step }, move |_, answer| {
            if let Answer::Error { message } = answer {
                on_error(message);
            }
        });
    }

    /// Asks the engine which of `actions` are possible at the current step, and stores the reasons
    /// for those that are not.
    pub fn validate_actions(&self, actions: &[Action]) {
        let acts: Vec<String> = actions.iter().map(Action::to_string).collect();
        let check = Command::CheckActions { acts: acts.clone() };
        self.send_request_then(check, move |session, answer| {
            if let Answer::Refusals(reasons) = answer {
                let reasons = acts.into_iter().zip(reasons.iter().cloned());
                session.dispatch(PageAction::AddRefusals(reasons.collect()));
            }
        });
    }

    /// Selects a process, message or other item, and pauses playback so that the user can act on
    /// it.
    pub fn select_and_pause(&self, thing: Selection) {
        self.pause_for_menu();
        self.dispatch(SelectionAction::Select(thing));
    }

    /// Switches the language and saves the preference.
    pub fn set_language(&self, language: Language) {
        storage::save_local("bivalent.language", language.tag());
        if location::query_parameter("lang").is_some() {
            self.set_query_parameter("lang", language.tag());
        }
        self.dispatch(PageAction::SetLanguage(language));
        self.send_request(Command::SetLanguage { language });
        self.load_catalog(language);
        if let Some(reading) = &self.state().course.open_lesson {
            lesson::reload_in_language(self, language, &reading.id);
        }
    }

    /// Reports an error to the user and to scripts. An embedded page with nothing open emits
    /// `failed`, so that the host page shows its fallback image.
    pub fn report_error(&self, message: String) {
        self.pause();
        match location::is_embedded() && !self.state().has_open_document() {
            true => script::emit_load_failure(&message),
            false => script::emit_error(&message),
        }
        self.dispatch(PageAction::ShowToast(message));
    }

    /// Reports an error in the page's language.
    pub fn report(&self, error: Phrase) {
        self.report_error(error.say(self.state().language).to_owned());
    }

    /// Dismisses the toast with this id after a delay, unless it stays.
    pub fn dismiss_toast_later(&self, number: u32) {
        let session = self.clone();
        timers::set_timeout(TOAST_MS, move || {
            if !session.state().toast_stays {
                session.dispatch(PageAction::DismissToast(number));
            }
        });
    }
}
