//! Sends requests to the engine and turns its responses into reducer actions.
//!
//! All rendered state is in [`State`]. The session holds only the machinery: the worker connection,
//! playback, event fetching and the address bar.

mod address;
mod api;
pub mod import;
pub mod layout;
pub mod lesson;
mod opening;
mod overlay;
mod player;
mod saved_runs;

use self::address::Address;
use self::overlay::Driver;
pub use self::player::Mover;
use self::player::Player;
use self::saved_runs::Shelf;
use crate::platform::browser;
use crate::platform::client::{Client, Listener, Pending};
use crate::state::event_log::{Consumer, Fetcher};
use crate::state::{
    Action, EngineFailure, LayoutAction, Panel, Place, SelectionAction, Shared, State, Thing,
};
use crate::{script, texts};
use bivalent_wire::intervention::{Action as RunAction, ProcessId, gesture};
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Clocks, Command, LabView, News, Response, View};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::UseReducerHandle;

/// The window event that tells www/boot.js that the first document is shown.
const SHOWN: &str = "bivalent-shown";

/// The time for which a toast stays visible.
const TOAST_MS: i32 = 8000;

/// The time without a response after which the user is asked whether to keep waiting.
const SILENCE_MS: i32 = 10_000;

pub struct Session {
    state: UseReducerHandle<State>,
    client: RefCell<Client>,
    /// True while the watchdog timer is running.
    watching: Cell<bool>,
    /// The number of times the worker was replaced after a failure.
    restarts: Cell<u32>,
    player: RefCell<Player>,
    fetcher: RefCell<Fetcher>,
    address: Address,
    /// The saved branch trees, including that of the open run.
    shelf: RefCell<Shelf>,
    driver: Driver,
}

/// A shared reference to the session. Handles are compared by pointer.
#[derive(Clone)]
pub struct Handle(Rc<Session>);

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for Handle {
    type Target = Session;

    fn deref(&self) -> &Session {
        &self.0
    }
}

impl Handle {
    /// Starts a worker and opens the document named in the URL.
    pub fn start(state: UseReducerHandle<State>) -> Self {
        let language = state.language;
        let session = Self(Rc::new(Session {
            state,
            client: RefCell::default(),
            watching: Cell::default(),
            restarts: Cell::default(),
            player: RefCell::default(),
            fetcher: RefCell::default(),
            address: Address::default(),
            shelf: RefCell::new(Shelf::load()),
            driver: Driver::default(),
        }));
        session.connect();
        session.ask(Command::Speak { language });
        if browser::is_embedded() {
            session.open_embedded();
        } else {
            api::offer(&session);
            session.open_first();
        }
        session.ask(Command::List);
        session
    }

    /// Returns the current state of the page.
    pub fn state(&self) -> UseReducerHandle<State> {
        self.state.clone()
    }

    pub fn dispatch(&self, action: impl Into<Action>) {
        self.state.dispatch(action.into());
    }

    /// Returns how often the worker was replaced after a failure.
    pub fn restarts(&self) -> u32 {
        self.restarts.get()
    }

    /// Returns true if the worker has answered every request.
    pub fn is_idle(&self) -> bool {
        !self.client.borrow().is_waiting()
    }

    fn connect(&self) {
        let (hearing, failing) = (self.clone(), self.clone());
        let client = Client::start(
            move |response| hearing.receive(response),
            move |message| {
                script::complain(&message);
                failing.dispatch(Action::Fail(EngineFailure::Stopped(message)));
            },
        );
        self.client.replace(client);
    }

    /// Sends a request and returns its id.
    pub fn ask(&self, command: Command) -> u32 {
        self.send(command, None)
    }

    /// Sends a request. `then` is called with the answer before the page's state changes.
    pub fn ask_for(&self, command: Command, then: impl FnOnce(&Answer) + 'static) {
        self.send(command, Some(Box::new(then)));
    }

    fn send(&self, command: Command, listener: Option<Listener>) -> u32 {
        let state = self.state();
        let command = if state.tells_answer(&command) {
            self.report_error(texts::ANSWER_FIRST.say(state.language).to_owned());
            Command::Look
        } else {
            command
        };
        if command.moves() && !matches!(command, Command::Overlay(_)) {
            self.driver.is_outline_due.set(true);
        }
        let lacks = self.state().lacks_from(&command);
        let id = self.client.borrow_mut().ask(command, lacks, listener);
        self.watch();
        id
    }

    /// Checks periodically, while requests are pending, that the worker still responds. A hung
    /// worker reports no error.
    fn watch(&self) {
        if self.watching.replace(true) {
            return;
        }
        let (session, heard) = (self.clone(), self.client.borrow().heard);
        // On a slow connection, downloading the engine takes longer than any response.
        let could_answer = browser::is_engine_there();
        browser::after(SILENCE_MS, move || {
            session.watching.set(false);
            let (is_waiting, now) = {
                let client = session.client.borrow();
                (client.is_waiting(), client.heard)
            };
            let has_stopped = matches!(session.state().failure, Some(EngineFailure::Stopped(_)));
            if is_waiting && !has_stopped {
                if now == heard && could_answer {
                    session.dispatch(Action::Fail(EngineFailure::Silent));
                }
                session.watch();
            }
        });
    }

    /// Handles a response. During playback, the response to a step request is deferred to the next
    /// frame, so that the page renders once per frame.
    fn receive(&self, response: Response) {
        let state = self.state();
        if state.failure == Some(EngineFailure::Silent) {
            self.dispatch(Action::Recover);
        }
        let waits = state.playback.playing && self.player.borrow().awaits(response.id);
        if !waits {
            self.handle_held();
        }
        let is_refused = matches!(response.answer, Answer::Error { .. });
        let request = self.client.borrow_mut().settle(response.id, is_refused);
        let Some(request) = request else { return };
        if waits {
            self.player.borrow_mut().held = Some((response, request));
        } else {
            self.handle(response, request);
        }
    }

    fn handle_held(&self) {
        let held = self.player.borrow_mut().held.take();
        if let Some((response, request)) = held {
            self.handle(response, request);
        }
    }

    fn handle(&self, Response { id, answer, news }: Response, request: Pending) {
        let is_of_playback = self.player.borrow_mut().settle(id);
        if let Some(listener) = request.listener {
            listener(&answer);
        }
        match answer {
            Answer::View(view) => self.show(view, news),
            Answer::Ran { view, met } if is_of_playback => self.show_played(view, news, met),
            Answer::Ran { view, met } => self.continue_search(view, news, met),
            Answer::Events(events) => self.dispatch(Action::Events(events)),
            Answer::Gallery(gallery) => self.dispatch(Action::Gallery(gallery)),
            Answer::Comparison(comparison) => self.dispatch(Action::Compared(comparison)),
            Answer::Matrix(matrix) => self.dispatch(Action::Matrix(matrix)),
            Answer::Overlay(answer) => self.hear_overlay(answer),
            Answer::Lab(lab) => self.hear_lab(lab),
            // The request was meant for the previous run.
            Answer::Error { .. } if request.is_stale => {}
            Answer::Error { message } if request.is_of_script => script::complain(&message),
            Answer::Error { message } => self.report_error(message),
            // The listener has dealt with these.
            Answer::Possible(_)
            | Answer::Explored(_)
            | Answer::Searched(_)
            | Answer::Outlook(_)
            | Answer::Retried { .. }
            | Answer::Failures(_)
            | Answer::SideBySide(_)
            | Answer::Kept(_)
            | Answer::Drawing(_)
            | Answer::File(_)
            | Answer::Link(_)
            | Answer::Judged(_)
            | Answer::Attempted(_)
            | Answer::Checklist(_)
            | Answer::Posed(_)
            | Answer::Outcome(_)
            | Answer::Mistakes(_)
            | Answer::Nothing => {}
        }
        self.continue_seek(id);
        self.fetch();
    }

    fn hear_lab(&self, lab: Box<LabView>) {
        let is_first = !self.state().is_open();
        self.write_later(lab.link.clone());
        self.dispatch(Action::Lab(lab));
        if is_first {
            browser::tell(SHOWN);
        }
    }

    fn show(&self, view: Box<View>, news: Option<News>) {
        let before = self.state().view().cloned();
        let view = Shared::new(*view);
        if news.as_ref().is_some_and(|news| news.changed.is_some()) {
            self.fetcher.borrow_mut().start_over();
        }
        self.player.borrow_mut().arrive(view.step);
        self.write_later(view.link.clone());
        self.dispatch(Action::View(view.clone(), news));
        // Logical timestamps are drawn in the diagram, so open it when they are turned on.
        if view.clocks.any() && !before.as_ref().is_some_and(|before| before.clocks.any()) {
            self.dispatch(match browser::narrow() {
                true => LayoutAction::OpenDrawer(Panel::Diagram),
                false => LayoutAction::ShowPane(Place::Diagram, true),
            });
        }
        script::report(before.as_deref(), &view);
        if before.is_none() {
            browser::tell(SHOWN);
        }
        self.arrive(&view);
    }

    /// Fetches the events of these inclusive step ranges for a view, if they are missing.
    pub fn want(&self, consumer: Consumer, steps: Vec<(u32, u32)>) {
        if self.fetcher.borrow_mut().want(consumer, steps) {
            self.fetch();
        }
    }

    /// Requests the next missing events, if any.
    fn fetch(&self) {
        let state = self.state();
        let Some(view) = state.view() else { return };
        let next = self.fetcher.borrow_mut().next(&state.log, view.steps, !state.playback.playing);
        if let Some((from, to)) = next {
            self.ask(Command::Events { from, to });
        }
    }

    /// Executes a user command. Playback pauses if the command moves the run.
    pub fn carry_out(&self, command: Command) {
        if let Command::Seek { step } = command {
            return self.seek(step);
        }
        self.prepare(&command);
        self.ask(command);
    }

    /// Executes a command from a script and passes the answer to `then`.
    pub fn command(&self, command: Command, then: impl FnOnce(&Answer) + 'static) {
        let command = match command {
            Command::Speak { language } => {
                self.speak(language);
                Command::Look
            }
            command => command,
        };
        self.prepare(&command);
        let id = self.send(command, Some(Box::new(then)));
        // Visitors of a host page did not write its scripts, so they are not shown the errors.
        if browser::is_embedded() {
            self.client.borrow_mut().note_script(id);
        }
    }

    /// Pauses for a command that moves the run, and clears the selection for one that replaces it.
    fn prepare(&self, command: &Command) {
        if command.moves() && !matches!(command, Command::Act { .. } | Command::Overlay(_)) {
            self.pause();
        }
        if command.opens() || matches!(command, Command::Set { .. }) {
            self.dispatch(Action::ForgetChoices);
        }
    }

    /// Intervenes at the current step. In a lesson, a finished run then resumes playback.
    pub fn act(&self, act: impl Into<String>) {
        let goes_on = self.state().course.reading.is_some();
        self.intervene(act.into(), goes_on);
    }

    /// Applies interventions to the run at the present step, as one undo entry.
    pub fn apply(&self, actions: &[RunAction]) {
        self.act(gesture(actions));
    }

    /// Makes one process send a message to another, after a drag between them. A finished run
    /// resumes playback.
    pub fn send_message(&self, from: u32, to: u32) {
        let request = RunAction::Input(ProcessId(from), format!("send.{to}"));
        self.intervene(request.to_string(), true);
    }

    /// Adds a hand-drawn message that is sent at step `sent` and received at step `arrival`.
    pub fn draw_message(&self, (from, to): (u32, u32), sent: u32, arrival: u32) {
        self.pause();
        self.ask(Command::Send { from, to, sent, arrival });
    }

    /// Selects the logical clocks whose timestamps are shown at events.
    pub fn show_clocks(&self, clocks: Clocks) {
        self.ask(Command::Set { parameter: Clocks::FIELD.to_owned(), value: clocks.to_string() });
    }

    /// Intervenes at the current step. If `resume` is true, a finished run resumes playback.
    fn intervene(&self, act: String, goes_on: bool) {
        let was_over = self.state().view().is_some_and(|view| view.quiescent);
        let (session, goes_on) = (self.clone(), goes_on && was_over);
        self.ask_for(Command::Act { act }, move |answer| {
            if goes_on && matches!(answer, Answer::View(view) if !view.quiescent) {
                browser::next_frame(move |_| session.play_from(None));
            }
        });
    }

    /// Sets the note on the current step. Empty text removes it.
    pub fn note(&self, text: &str) {
        self.carry_out(Command::Note { text: text.trim().to_owned() });
    }

    /// Moves the delivery of a message to another step. On failure, `on_error` receives the reason.
    pub fn redeliver(&self, message: String, step: u32, refused: impl FnOnce(&str) + 'static) {
        self.pause();
        self.ask_for(Command::Redeliver { message, step }, move |answer| {
            if let Answer::Error { message } = answer {
                refused(message);
            }
        });
    }

    /// Asks the engine which of these interventions are possible at the current step.
    pub fn ask_possible(&self, actions: &[RunAction]) {
        let acts: Vec<String> = actions.iter().map(RunAction::to_string).collect();
        let session = self.clone();
        self.ask_for(Command::Possible { acts: acts.clone() }, move |answer| {
            if let Answer::Possible(reasons) = answer {
                let reasons = acts.into_iter().zip(reasons.iter().cloned());
                session.dispatch(Action::Possible(reasons.collect()));
            }
        });
    }

    /// Selects an item, and pauses so that the user can act on it.
    pub fn choose(&self, thing: Thing) {
        self.pause();
        self.dispatch(SelectionAction::Choose(thing));
    }

    /// Switches the language and saves the preference.
    pub fn speak(&self, language: Language) {
        browser::keep("bivalent.language", texts::code(language));
        if browser::query("lang").is_some() {
            self.write_query("lang", texts::code(language));
        }
        self.dispatch(Action::Speak(language));
        self.ask(Command::Speak { language });
        self.ask(Command::List);
        if let Some(reading) = &self.state().course.reading {
            lesson::translate(self, language, &reading.id);
        }
    }

    /// Reports an error to the user and to scripts. An embed with no open document emits `failed`,
    /// so that the host page shows its fallback image.
    pub fn report_error(&self, message: String) {
        self.pause();
        match browser::is_embedded() && !self.state().is_open() {
            true => script::fail(&message),
            false => script::complain(&message),
        }
        self.dispatch(Action::Complain(message));
    }

    /// Dismisses the toast with this id after a delay.
    pub fn calm_later(&self, number: u32) {
        let session = self.clone();
        browser::after(TOAST_MS, move || session.dispatch(Action::Calm(number)));
    }
}
