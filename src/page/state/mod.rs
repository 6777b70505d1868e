//! What the page knows: the run as last heard, and what the reader has chosen, opened and set.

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

/// Where it is kept whether single keys do something.
pub const SHORTCUTS: &str = "bivalent.shortcuts";

/// For interventions: why each is not possible now, or nothing if it is.
pub type Hindrances = BTreeMap<String, Option<String>>;

/// What can be wrong with the engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EngineFailure {
    /// It ended, with these last words.
    Stopped(String),
    /// It has not answered for a while: it is busy, or gone.
    Silent,
}

/// Everything that the page draws.
#[derive(Clone, PartialEq)]
pub struct State {
    /// The language of every word.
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
    /// The events known of the run.
    pub log: Shared<Story>,
    /// Whether single keys do something.
    pub shortcuts: bool,
    /// For interventions that were asked about: why they are not possible at the present step, or
    /// nothing if they are.
    pub hindrances: Hindrances,
    /// Two branches that are compared.
    pub comparison: Option<Shared<Comparison>>,
    /// Who sent what to whom, as last heard of.
    pub matrix: Option<Shared<Matrix>>,
    /// What a search found, and the branch that plays it.
    pub found: Option<(u32, Shared<Finding>)>,
    /// Something that could not be done, and why; with a number, to tell it from the one before.
    pub toast: Option<(u32, String)>,
    /// What is wrong with the engine.
    pub failure: Option<EngineFailure>,
}

/// What changes the state.
pub enum Action {
    Layout(LayoutAction),
    Selection(SelectionAction),
    Playback(PlaybackAction),
    Course(CourseAction),
    /// A new view was heard, and how the run's log changed.
    View(Shared<View>, Option<News>),
    /// An overlay was heard of.
    Overlay(OverlayAnswer),
    /// A history of operations was heard of.
    Lab(Box<LabView>),
    Events(Events),
    /// The gallery was heard.
    Gallery(Gallery),
    /// Why interventions are not possible was heard.
    Possible(Vec<(String, Option<String>)>),
    /// How two branches differ was heard.
    Compared(Box<Comparison>),
    /// Who sent what to whom was heard.
    Matrix(Matrix),
    /// What a search found is played in this branch.
    Found(u32, Finding),
    /// Another run is being opened: what was chosen in this one is not in it.
    ForgetChoices,
    /// Something could not be done.
    Complain(String),
    /// The complaint of this number was read.
    Calm(u32),
    /// The engine ended or is silent.
    Fail(EngineFailure),
    /// The engine answers again, or there is a new one.
    Recover,
    /// Single keys do something, or nothing.
    Shortcuts(bool),
    /// No branches are compared any more.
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
    /// A page that knows nothing yet.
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

    /// What the values of the run are called; nothing where they are numbers.
    pub fn values(&self) -> Vec<String> {
        self.view().map(|view| view.values.clone()).unwrap_or_default()
    }

    /// What a search found, if that is the run that is open.
    pub fn finding(&self) -> Option<&Finding> {
        let (place, finding) = self.found.as_ref()?;
        (branch(self.view()?) == *place).then_some(&**finding)
    }

    /// Whether anything is open.
    pub fn is_open(&self) -> bool {
        self.document.is_some()
    }

    /// Whether what is open is no run, and has no steps.
    pub fn is_timeless(&self) -> bool {
        matches!(self.document, Some(Document::Overlay(_) | Document::History(_)))
    }

    /// The link of what is open.
    pub fn link(&self) -> Option<&String> {
        self.document.as_ref().map(Document::link)
    }

    fn complain(&mut self, message: String) {
        let number = self.toast.as_ref().map_or(0, |(number, _)| number.wrapping_add(1));
        self.toast = Some((number, message));
    }

    /// Something was done since: a complaint about what could not be done is no longer news.
    fn calm_after(&mut self, link: &str) {
        let is_other = self.link().is_some_and(|before| before != link);
        if is_other && !self.playback.playing {
            self.toast = None;
        }
    }

    /// Whether a lesson speaks of what is read off the diagram, and not of something to do on the stage.
    pub fn reads_diagram(&self) -> bool {
        let is_about_time = self.view().is_some_and(|view| view.protocol == "lamport");
        let reading = self.course.reading.as_ref();
        let beat = reading.and_then(|it| it.lesson.as_ref()?.beats.get(it.beat));
        is_about_time && beat.is_some_and(|beat| beat.task.is_none())
    }

    /// Whether a command would show what the link's question is about before it is answered.
    pub fn tells_answer(&self, command: &Command) -> bool {
        let (step, steps) = self.view().map_or((0, 0), |view| (view.step, view.steps));
        self.course.awaits_answer()
            && match command {
                // What has happened already can be seen again.
                Command::Seek { step } => *step > steps,
                Command::Step { steps: more } | Command::Until { steps: more, .. } => {
                    step.saturating_add(*more) > steps
                }
                Command::Back { .. } | Command::Note { .. } | Command::Overlay(_) => false,
                command => command.moves() && !command.opens(),
            }
    }

    /// The first step that a command may show and whose event is not known.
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
        // Yew draws nothing anew when it is given back what it had.
        if state == *self { self } else { Rc::new(state) }
    }
}

/// The branch that a view shows.
pub fn branch(view: &View) -> u32 {
    current_branch(view).map_or(0, |branch| branch.id)
}

/// The branch that a view shows, as it describes it.
pub fn current_branch(view: &View) -> Option<&BranchView> {
    view.branches.iter().find(|branch| branch.current)
}
