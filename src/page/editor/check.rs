//! Checks the text after each pause in typing, in a worker that a new edit ends.
//!
//! The worker limits its searches by work, so a slow device gets the same result, only later.

use crate::context::use_page_context;
use crate::platform::client::{WORKER_NOT_LOADED, WorkerConnection};
use crate::platform::{boot, timers};
use crate::session::SessionHandle;
use crate::state::{Edit, EditorState, IdentityRc};
use bivalent_wire::worker::check::{CheckedFigure, TextCheck};
use bivalent_wire::{Answer, Command, Request, Response};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The pause in typing after which the text is checked, in milliseconds.
const PAUSE_MS: i32 = 400;
/// The time after which a check shows its progress. A quicker one would only flicker.
const SLOW_MS: i32 = 300;
/// The time without an answer or progress after which the worker is taken to hang. One round of a
/// search takes a few seconds at most on a laptop.
const HUNG_MS: i32 = 60_000;

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Phase {
    /// The text has changed, and the screen still shows the previous result.
    #[default]
    Waiting,
    Loading,
    Searching,
    Done,
    Stopped,
    /// The engine could not be loaded.
    Unavailable,
}

/// What the screen shows of the check.
#[derive(Clone, Default, PartialEq)]
pub struct Check {
    pub phase: Phase,
    /// The answer on the screen.
    pub answer: Option<IdentityRc<TextCheck>>,
    /// True if that answer is about the text as it is now.
    pub is_current: bool,
    /// The latest figure, which may be that of an earlier text.
    pub figure: Option<IdentityRc<CheckedFigure>>,
    /// True if that figure is the answer's.
    is_figure_current: bool,
    /// The share of its limit that the running search has used, in percent.
    pub percent: u32,
    /// An answer that is held back, because the next one will probably come at once.
    held: Option<Box<TextCheck>>,
}

impl Check {
    pub fn current_answer(&self) -> Option<&TextCheck> {
        self.answer.as_deref().filter(|_| self.is_current)
    }

    pub fn current_figure(&self) -> Option<&IdentityRc<CheckedFigure>> {
        self.figure.as_ref().filter(|_| self.is_current && self.is_figure_current)
    }

    fn show_held(&mut self) {
        let Some(mut answer) = self.held.take() else { return };
        self.is_figure_current = answer.figure.is_some();
        self.figure = answer.figure.take().map(IdentityRc::new).or(self.figure.take());
        (self.answer, self.is_current) = (Some(IdentityRc::new(*answer)), true);
    }
}

pub enum Progress {
    Opened,
    Edited,
    Searched(u32),
    Answered(Box<TextCheck>),
    Reached(Phase),
}

impl Reducible for Check {
    type Action = Progress;

    fn reduce(self: Rc<Self>, progress: Progress) -> Rc<Self> {
        let mut check = Rc::unwrap_or_clone(self);
        if matches!(progress, Progress::Edited | Progress::Answered(_)) {
            check.percent = 0;
        }
        match progress {
            Progress::Searched(percent) => check.percent = percent,
            Progress::Opened => check = Self::default(),
            Progress::Edited => {
                (check.phase, check.is_current, check.held) = (Phase::Waiting, false, None);
            }
            Progress::Answered(answer) if answer.has_more => check.held = Some(answer),
            Progress::Answered(answer) => (check.phase, check.held) = (Phase::Done, Some(answer)),
            Progress::Reached(phase) => check.phase = phase,
        }
        if check.phase != Phase::Waiting {
            check.show_held();
        }
        Rc::new(check)
    }
}

/// Runs the checks of one editor.
pub struct Checker {
    session: SessionHandle,
    report: UseReducerDispatcher<Check>,
    worker: RefCell<Option<WorkerConnection>>,
    is_engine_loaded: Cell<bool>,
    /// Counts the checks. The timers of an earlier one do nothing.
    turn: Cell<u32>,
    /// Counts the requests.
    request: Cell<u32>,
    /// True while the worker owes an answer.
    is_busy: Cell<bool>,
    /// Counts the requests and the reports of progress. Only the latest one's timer counts.
    activity: Cell<u32>,
    /// True if the user has resumed this check. The clock never stops it again, so that even the
    /// slowest device gets a result.
    is_resumed: Cell<bool>,
}

impl Checker {
    /// Cancels the running check, and starts another after `delay_ms`.
    pub fn restart(self: &Rc<Self>, delay_ms: i32) {
        self.cancel();
        self.is_resumed.set(false);
        self.report.dispatch(Progress::Edited);
        self.after(delay_ms, |checker| {
            checker.after(SLOW_MS, |checker| checker.report_progress());
            spawn_local(checker.clone().start());
        });
    }

    /// Runs a stopped check to its end. It starts over, because stopping has ended its worker.
    pub fn resume(self: &Rc<Self>) {
        self.restart(0);
        self.is_resumed.set(true);
    }

    pub fn stop(&self) {
        self.end(Phase::Stopped);
    }

    fn end(&self, phase: Phase) {
        self.cancel();
        self.report.dispatch(Progress::Reached(phase));
    }

    fn cancel(&self) {
        self.turn.set(self.turn.get() + 1);
        // Only terminating a worker interrupts it.
        if self.is_busy.take() {
            self.worker.take();
        }
    }

    /// Calls `then` after a delay, unless the check has ended by then.
    fn after(self: &Rc<Self>, delay_ms: i32, then: impl FnOnce(&Rc<Self>) + 'static) {
        let (checker, turn) = (Rc::downgrade(self), self.turn.get());
        timers::set_timeout(delay_ms, move || {
            if let Some(checker) = checker.upgrade().filter(|it| it.turn.get() == turn) {
                then(&checker);
            }
        });
    }

    fn report_progress(&self) {
        let phase = if self.is_engine_loaded.get() { Phase::Searching } else { Phase::Loading };
        self.report.dispatch(Progress::Reached(phase));
    }

    async fn start(self: Rc<Self>) {
        if !self.is_engine_loaded.get() {
            let turn = self.turn.get();
            let is_loaded = boot::load_full_engine().await;
            self.is_engine_loaded.set(is_loaded || self.is_engine_loaded.get());
            match is_loaded {
                _ if self.turn.get() != turn => return,
                true => self.after(SLOW_MS, |checker| checker.report_progress()),
                false => return self.end(Phase::Unavailable),
            }
        }
        if self.worker.borrow().is_none() {
            self.worker.replace(self.connect());
        }
        let state = self.session.state();
        self.send(Command::SetLanguage { language: state.language });
        self.send(Command::CheckText { text: state.editor.text.to_string() });
    }

    fn connect(self: &Rc<Self>) -> Option<WorkerConnection> {
        let language = self.session.state().language;
        let (answered, failed) = (Rc::downgrade(self), Rc::downgrade(self));
        let progressed = Rc::downgrade(self);
        let on_response = Callback::from(move |response: Response| {
            if let Some(checker) = answered.upgrade().filter(|it| it.is_awaited(response.id)) {
                checker.receive(response.answer);
            }
        });
        let on_progress = Callback::from(move |percent| {
            if let Some(checker) = progressed.upgrade().filter(|it| it.is_busy.get()) {
                checker.report.dispatch(Progress::Searched(percent));
                checker.restart_watchdog();
            }
        });
        let on_error = Callback::from(move |message: String| {
            let is_missing = message == WORKER_NOT_LOADED.say(language);
            let phase = if is_missing { Phase::Unavailable } else { Phase::Stopped };
            failed.upgrade().inspect(|checker| checker.end(phase));
        });
        WorkerConnection::open(language, on_response, on_progress, on_error)
    }

    fn is_awaited(&self, request: u32) -> bool {
        self.is_busy.get() && self.request.get() == request
    }

    fn send(self: &Rc<Self>, command: Command) {
        let id = self.request.get() + 1;
        self.request.set(id);
        self.is_busy.set(true);
        if let Some(worker) = &*self.worker.borrow() {
            worker.send(&Request { id, command, events_from: None });
        }
        self.restart_watchdog();
    }

    /// Stops the check if the worker stays silent from now on.
    fn restart_watchdog(self: &Rc<Self>) {
        if self.is_resumed.get() {
            return;
        }
        let activity = self.activity.get() + 1;
        self.activity.set(activity);
        self.after(HUNG_MS, move |checker| {
            if checker.is_busy.get() && checker.activity.get() == activity {
                checker.stop();
            }
        });
    }

    fn receive(self: &Rc<Self>, answer: Answer) {
        self.is_busy.set(false);
        let Answer::Checked(answer) = answer else { return self.stop() };
        if let Some(block) = &answer.converted
            && self.session.state().editor.may_convert
        {
            return self.session.edit_text(block.clone(), Edit::Converted);
        }
        match answer.has_more {
            true => self.send(Command::CheckFurther),
            false => self.cancel(),
        }
        self.report.dispatch(Progress::Answered(answer));
    }
}

/// Checks the editor's text whenever it or the language changes.
#[hook]
pub fn use_check(editor: &EditorState) -> (Check, Rc<Checker>) {
    let page = use_page_context();
    let check = use_reducer(Check::default);
    let report = check.dispatcher();
    let checker = use_memo((), |()| Checker {
        session: page.session.clone(),
        report: report.clone(),
        worker: RefCell::default(),
        is_engine_loaded: Cell::default(),
        turn: Cell::default(),
        request: Cell::default(),
        is_busy: Cell::default(),
        activity: Cell::default(),
        is_resumed: Cell::default(),
    });
    use_effect_with(editor.opened, move |_| report.dispatch(Progress::Opened));

    let (restarting, delay_ms) = (checker.clone(), if editor.is_typed { PAUSE_MS } else { 0 });
    use_effect_with((editor.text.clone(), editor.opened, page.language), move |_| {
        restarting.restart(delay_ms);
    });
    ((*check).clone(), checker)
}
