//! The page's state and its reducer: the latest data from the engine, and the user's selection,
//! layout and settings.

mod course;
mod document;
pub mod event_log;
mod layout;
pub mod outcome;
pub mod overlay;
pub mod pacing;
mod playback;
pub mod progress;
mod question;
pub mod reading;
mod selection;
pub mod worksheet;

pub use self::course::{CourseAction, CourseState};
pub use self::document::Document;
pub use self::layout::{Dialog, LayoutAction, LayoutState, Panel, Place};
use self::overlay::Overlay;
pub use self::playback::{PlaybackAction, PlaybackState};
pub use self::question::{Asked, Start};
pub use self::reading::Reading;
pub use self::selection::{Lit, SelectionAction, SelectionState};
use crate::platform::browser;
use crate::platform::theme::Theme;
use bivalent_draw::Story;
use bivalent_wire::overlay::OverlayAnswer;
use bivalent_wire::words::Language;
use bivalent_wire::{
    BranchView, Command, Comparison, Events, Finding, Gallery, LabView, Matrix, News, View,
};
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::Reducible;

pub use bivalent_draw::Thing;
pub use bivalent_wire::Shared;

/// The storage key of the setting that enables single-key shortcuts.
pub const SHORTCUTS: &str = "bivalent.shortcuts";

/// Maps each intervention to the reason why it is currently impossible, or to `None` if it is
/// possible.
pub type Hindrances = BTreeMap<String, Option<String>>;

/// A failure of the engine's worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EngineFailure {
    /// The worker terminated with this error message.
    Stopped(String),
    /// The worker has not answered for a while. It may be busy or dead.
    Silent,
}

/// The state from which all components render.
#[derive(Clone, PartialEq)]
pub struct State {
    pub language: Language,
    pub theme: Theme,
    /// The open document; `None` until the engine has opened one.
    pub document: Option<Document>,
    pub layout: LayoutState,
    pub selection: SelectionState,
    pub playback: PlaybackState,
    pub course: CourseState,
    /// The protocols and scenarios.
    pub gallery: Option<Shared<Gallery>>,
    /// The events of the run that have been fetched.
    pub log: Shared<Story>,
    /// True if single-key shortcuts are enabled.
    pub shortcuts: bool,
    /// The results of checking which interventions are possible at the current step.
    pub hindrances: Hindrances,
    /// The comparison of two branches.
    pub comparison: Option<Shared<Comparison>>,
    /// The latest matrix of messages by sender and receiver.
    pub matrix: Option<Shared<Matrix>>,
    /// The id of the branch that replays a search result, and that result.
    pub found: Option<(u32, Shared<Finding>)>,
    /// The error toast: an id that distinguishes it from the previous one, and its message.
    pub toast: Option<(u32, String)>,
    /// The current failure of the engine's worker, if any.
    pub failure: Option<EngineFailure>,
}

/// An action for the reducer of [`State`].
pub enum Action {
    Layout(LayoutAction),
    Selection(SelectionAction),
    Playback(PlaybackAction),
    Course(CourseAction),
    /// Sets a new view of the run, and applies the changes to its event log.
    View(Shared<View>, Option<News>),
    /// Applies an answer about the overlay.
    Overlay(OverlayAnswer),
    /// Sets a new view of the operation history.
    Lab(Box<LabView>),
    Events(Events),
    Gallery(Gallery),
    /// Records for each intervention why it is impossible, or `None` if it is possible.
    Possible(Vec<(String, Option<String>)>),
    /// Sets the comparison of two branches.
    Compared(Box<Comparison>),
    /// Sets the message matrix.
    Matrix(Matrix),
    /// Records a search result and the id of the branch that replays it.
    Found(u32, Finding),
    /// Clears the selection, highlights and results that belong to the previous run.
    ForgetChoices,
    /// Shows an error toast.
    Complain(String),
    /// Dismisses the toast with this id.
    Calm(u32),
    /// Records that the worker terminated or is unresponsive.
    Fail(EngineFailure),
    /// Clears the failure: the worker responds again or was replaced.
    Recover,
    /// Enables or disables single-key shortcuts.
    Shortcuts(bool),
    Uncompare,
    Speak(Language),
    Dress(Theme),
}

impl From<LayoutAction> for Action {
    fn from(action: LayoutAction) -> Self {
        Self::Layout(action)
    }
}

impl From<SelectionAction> for Action {
    fn from(action: SelectionAction) -> Self {
        Self::Selection(action)
    }
}

impl From<PlaybackAction> for Action {
    fn from(action: PlaybackAction) -> Self {
        Self::Playback(action)
    }
}

impl From<CourseAction> for Action {
    fn from(action: CourseAction) -> Self {
        Self::Course(action)
    }
}

impl State {
    /// Creates the initial state, with no document open.
    pub fn new(language: Language, theme: Theme) -> Self {
        Self {
            language,
            theme,
            document: None,
            layout: LayoutState::load(),
            selection: SelectionState::default(),
            playback: PlaybackState::default(),
            course: CourseState::from_url(),
            gallery: None,
            log: Shared::new(Story::default()),
            shortcuts: browser::kept(SHORTCUTS).is_none_or(|kept| kept != "off"),
            hindrances: BTreeMap::new(),
            comparison: None,
            matrix: None,
            found: None,
            toast: None,
            failure: None,
        }
    }

    /// Returns the view of the open run, if the document is a run.
    pub fn view(&self) -> Option<&Shared<View>> {
        match &self.document {
            Some(Document::Run(view)) => Some(view),
            _ => None,
        }
    }

    /// Returns the open overlay, if the document is an overlay.
    pub fn overlay(&self) -> Option<&Overlay> {
        match &self.document {
            Some(Document::Overlay(overlay)) => Some(overlay),
            _ => None,
        }
    }

    /// Returns the names of the run's values. Empty if values are shown as numbers.
    pub fn values(&self) -> Vec<String> {
        self.view().map(|view| view.values.clone()).unwrap_or_default()
    }

    /// Returns the search result if the current branch replays it.
    pub fn finding(&self) -> Option<&Finding> {
        let (place, finding) = self.found.as_ref()?;
        (branch(self.view()?) == *place).then_some(&**finding)
    }

    /// Returns true if a run, overlay or history is open.
    pub fn is_open(&self) -> bool {
        self.document.is_some()
    }

    /// Returns true if an overlay or history is open. These have no steps.
    pub fn is_timeless(&self) -> bool {
        matches!(self.document, Some(Document::Overlay(_) | Document::History(_)))
    }

    /// Returns the link of the open document.
    pub fn link(&self) -> Option<&String> {
        self.document.as_ref().map(Document::link)
    }

    fn complain(&mut self, message: String) {
        let number = self.toast.as_ref().map_or(0, |(number, _)| number.wrapping_add(1));
        self.toast = Some((number, message));
    }

    /// Dismisses the toast if the link has changed outside playback, since the error is then out of
    /// date.
    fn calm_after(&mut self, link: &str) {
        let is_other = self.link().is_some_and(|before| before != link);
        if is_other && !self.playback.playing {
            self.toast = None;
        }
    }

    /// Returns true if the lesson's current beat is about the diagram instead of a task on the
    /// stage.
    pub fn reads_diagram(&self) -> bool {
        let is_about_time = self.view().is_some_and(|view| view.protocol == "lamport");
        let reading = self.course.reading.as_ref();
        let beat = reading.and_then(|it| it.lesson.as_ref()?.beats.get(it.beat));
        is_about_time && beat.is_some_and(|beat| beat.task.is_none())
    }

    /// Returns true if `command` would reveal the answer to the link's unanswered question.
    pub fn tells_answer(&self, command: &Command) -> bool {
        let (step, steps) = self.view().map_or((0, 0), |view| (view.step, view.steps));
        self.course.awaits_answer()
            && match command {
                // Steps that have already happened may be replayed.
                Command::Seek { step } => *step > steps,
                Command::Step { steps: more } | Command::Until { steps: more, .. } => {
                    step.saturating_add(*more) > steps
                }
                Command::Back { .. } | Command::Note { .. } | Command::Overlay(_) => false,
                command => command.moves() && !command.opens(),
            }
    }

    /// Returns the first step that `command` may show whose event has not been fetched.
    pub fn lacks_from(&self, command: &Command) -> u32 {
        let Some(view) = self.view() else { return 0 };
        let from = match command {
            Command::Seek { step } => view.step.min(*step),
            Command::Back { steps } => view.step.saturating_sub(*steps),
            _ => view.step,
        };
        self.log.lacks(from, view.steps).map_or(view.steps + 1, |(first, _)| first)
    }

    fn learn(&mut self, News { changed, events }: News) {
        match changed {
            Some(0) => self.log = Shared::new(Story::default()),
            Some(step) => self.log.make_mut().forget_after(step - 1),
            None => {}
        }
        self.selection.pointed =
            self.selection.pointed.filter(|step| changed.is_none_or(|changed| *step < changed));
        self.add(events);
    }

    fn add(&mut self, events: Events) {
        if !events.events.is_empty() {
            event_log::add(self.log.make_mut(), events);
        }
    }

    fn forget_choices(&mut self) {
        self.selection = SelectionState::default();
        (self.comparison, self.matrix, self.found) = (None, None, None);
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut state = (*self).clone();
        match action {
            Action::Layout(action) => {
                state.selection.menu &= !action.closes_menu();
                state.layout.apply(action);
            }
            Action::Selection(action) => state.selection.apply(action),
            Action::Playback(action) => {
                state.selection.menu &= !matches!(action, PlaybackAction::Play(true));
                state.playback.apply(action, self.view().map_or(0, |view| view.step));
            }
            Action::Course(action) => {
                if matches!(action, CourseAction::Read(_)) {
                    state.layout.uncover();
                }
                state.course.apply(action);
            }
            Action::View(view, news) => {
                state.calm_after(&view.link);
                news.into_iter().for_each(|news| state.learn(news));
                state.document = Some(Document::Run(view));
                state.hindrances.clear();
            }
            Action::Overlay(answer) => {
                if let OverlayAnswer::View(view) = &answer {
                    state.calm_after(&view.link);
                }
                state.document =
                    Overlay::heard(self.overlay().cloned(), answer).map(Document::Overlay);
            }
            Action::Lab(lab) => {
                state.calm_after(&lab.link);
                state.document = Some(Document::History(Shared::new(*lab)));
            }
            Action::Possible(answers) => state.hindrances.extend(answers),
            Action::Compared(comparison) => state.comparison = Some(Shared::new(*comparison)),
            Action::Matrix(matrix) => state.matrix = Some(Shared::new(matrix)),
            Action::Found(branch, finding) => state.found = Some((branch, Shared::new(finding))),
            Action::Shortcuts(on) => state.shortcuts = on,
            Action::Uncompare => state.comparison = None,
            Action::Events(events) => state.add(events),
            Action::Gallery(gallery) => state.gallery = Some(Shared::new(gallery)),
            Action::ForgetChoices => state.forget_choices(),
            Action::Complain(message) => state.complain(message),
            Action::Calm(number) => {
                state.toast = state.toast.filter(|(shown, _)| *shown != number);
            }
            Action::Fail(failure) => {
                state.failure = Some(failure);
                state.playback.playing = false;
            }
            Action::Recover => {
                state.failure = None;
                if let Some(Document::Overlay(overlay)) = &mut state.document {
                    overlay.recover();
                }
            }
            Action::Speak(language) => state.language = language,
            Action::Dress(theme) => state.theme = theme,
        }
        // Yew skips rendering if the reducer returns the same `Rc`.
        if state == *self { self } else { Rc::new(state) }
    }
}

/// Returns the id of the view's current branch.
pub fn branch(view: &View) -> u32 {
    current_branch(view).map_or(0, |branch| branch.id)
}

pub fn current_branch(view: &View) -> Option<&BranchView> {
    view.branches.iter().find(|branch| branch.current)
}
