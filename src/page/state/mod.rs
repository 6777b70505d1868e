//! The page's state and its reducer: the latest data from the engine, and the user's selection,
//! layout and settings.

pub mod address;
mod challenge;
mod course;
pub mod demonstration;
mod document;
pub mod drafts;
mod editor;
pub mod event_log;
mod figure;
mod focus;
mod game;
mod handed_in;
mod import;
mod layout;
mod lies;
mod moves;
pub mod narration;
pub mod narrator;
pub mod outcome;
pub mod overlay;
pub mod pacing;
pub mod panes;
pub mod playback;
pub mod progress;
mod question;
pub mod reading;
pub mod remark;
mod rules;
mod screen;
mod search;
mod selection;
mod tabs;
pub mod worksheet;

pub use self::challenge::{ChallengeAction, ChallengeStage, ChallengeState};
pub use self::course::{CourseAction, CourseState};
pub use self::document::Document;
pub use self::editor::{Edit, EditorAction, EditorState, OpenedText, Storage};
pub use self::figure::{FigureAction, FigureState, Recording, Version};
pub use self::game::{GameAction, GameState};
pub use self::handed_in::{HandedInWork, ReplacedWork};
pub use self::import::ImportError;
pub use self::layout::{BeforeShare, Dialog, LayoutAction, LayoutState, Menu, Pane};
pub use self::lies::other_claim;
pub use self::moves::is_single_step;
use self::overlay::OverlayState;
pub use self::panes::tab_title;
pub use self::playback::{PlaybackAction, PlaybackState};
pub use self::question::{OpenQuestion, QuestionStart, TaskSearch};
pub use self::reading::OpenLesson;
pub use self::screen::Screen;
pub use self::search::{SearchGoal, SearchRequest, SearchState, SearchStatus};
pub use self::selection::{PropertyHighlight, SelectionAction, SelectionState, direct_action};
pub use self::tabs::{Route, Tab, TabAction, TabState};
use crate::manual::ManualPage;
use crate::platform::theme::Theme;
use crate::platform::{location, storage};
use bivalent_draw::EventCache;
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::overlays::overlay::OverlayAnswer;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{Command, EventBatch, Gallery, HistoryView, LogUpdate, MessageMatrix, RunView};
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::Reducible;

pub use bivalent_draw::Selection;
pub use bivalent_wire::IdentityRc;

/// The storage key of the setting that enables single-key shortcuts.
pub const SHORTCUTS_STORAGE_KEY: &str = "bivalent.shortcuts";

/// Maps the text form of each user action to the reason why it is currently impossible, or to
/// `None` if it is possible.
pub type ActionRejectionReasons = BTreeMap<String, Option<String>>;

/// A failure of the engine's worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EngineFailure {
    /// The worker terminated with this error message.
    Stopped(String),
    /// The worker has not responded for ten seconds. It may be busy or hung.
    Unresponsive,
}

/// The state from which all components render.
#[derive(Clone, Default, PartialEq)]
pub struct PageState {
    pub language: Language,
    pub theme: Theme,
    pub screen: Screen,
    /// The open run, overlay network or operation history; `None` until the engine has opened one.
    pub document: Option<Document>,
    pub layout: LayoutState,
    pub selection: SelectionState,
    pub playback: PlaybackState,
    pub course: CourseState,
    pub challenge: ChallengeState,
    pub game: GameState,
    pub figure: FigureState,
    pub editor: EditorState,
    pub tabs: TabState,
    /// The catalog, which the header and its lists show, once it is loaded.
    pub catalog: Option<IdentityRc<Catalog>>,
    /// True if the last attempt to load the catalog failed.
    pub is_catalog_unavailable: bool,
    /// The catalogue of built-in protocols and scenarios, once loaded.
    pub gallery: Option<IdentityRc<Gallery>>,
    /// The events of the run that have been fetched.
    pub log: IdentityRc<EventCache>,
    /// True if single-key shortcuts are enabled.
    pub shortcuts: bool,
    /// The results of checking which user actions are possible at the current step.
    pub refusals: ActionRejectionReasons,
    /// The latest message counts by sender and receiver.
    pub matrix: Option<IdentityRc<MessageMatrix>>,
    /// The search for a counterexample, until the user leaves its run.
    pub search: Option<SearchState>,
    /// The error that the dialog for opening a file shows.
    pub import_error: Option<IdentityRc<ImportError>>,
    /// True while a file takes long to open.
    pub is_opening_file: bool,
    /// The error toast: an id that distinguishes it from the previous one, and its message.
    pub toast: Option<(u32, String)>,
    /// The page of the manual to which the toast links.
    pub toast_help: Option<ManualPage>,
    /// True if the toast says why the address cannot be opened. It then stays as long as that address.
    pub toast_stays: bool,
    /// The id of the next toast. Ids are not reused, so an old timer cannot dismiss a new toast.
    next_toast: u32,
    /// The current failure of the engine's worker, if any.
    pub failure: Option<EngineFailure>,
}

/// An action for the reducer of [`PageState`].
pub enum PageAction {
    /// Shows a screen.
    Enter(Screen),
    Layout(LayoutAction),
    Selection(SelectionAction),
    Playback(PlaybackAction),
    Course(CourseAction),
    Challenge(ChallengeAction),
    Game(GameAction),
    Figure(FigureAction),
    Editor(EditorAction),
    Tabs(TabAction),
    /// Sets a new view of the run, and applies the changes to its event log.
    View(IdentityRc<RunView>, Option<LogUpdate>),
    /// Applies the worker's response about the overlay network.
    Overlay(OverlayAnswer),
    /// Sets a new view of the operation history.
    History(Box<HistoryView>),
    Events(EventBatch),
    Catalog(Gallery, IdentityRc<Catalog>),
    /// Records whether the last attempt to load the catalog failed.
    CatalogUnavailable(bool),
    /// Records for each user action why it is impossible, or `None` if it is possible.
    AddRefusals(Vec<(String, Option<String>)>),
    /// Sets the message counts by sender and receiver.
    Matrix(MessageMatrix),
    /// Starts or updates a search, or closes it.
    Search(Option<SearchState>),
    /// Clears the selection, highlights and results that belong to the previous run.
    ResetSelection,
    /// Shows or hides the progress of opening a file.
    OpeningFile(bool),
    /// Says why a file or a text could not be opened.
    RefuseImport(ImportError),
    /// Shows an error toast.
    ShowToast(String),
    /// Links the current toast to the manual.
    SetToastHelp(Option<ManualPage>),
    /// Keeps the current toast until the user closes it or leaves the address.
    KeepToast,
    /// Dismisses such a toast.
    LeaveAddress,
    /// Dismisses the toast with this id.
    DismissToast(u32),
    /// Records that the worker terminated or is unresponsive.
    Fail(EngineFailure),
    /// Clears the worker failure, because the worker responds again or was replaced.
    Recover,
    /// Enables or disables single-key shortcuts.
    Shortcuts(bool),
    SetLanguage(Language),
    SetTheme(Theme),
}

impl From<LayoutAction> for PageAction {
    fn from(action: LayoutAction) -> Self {
        Self::Layout(action)
    }
}

impl From<SelectionAction> for PageAction {
    fn from(action: SelectionAction) -> Self {
        Self::Selection(action)
    }
}

impl From<PlaybackAction> for PageAction {
    fn from(action: PlaybackAction) -> Self {
        Self::Playback(action)
    }
}

impl From<CourseAction> for PageAction {
    fn from(action: CourseAction) -> Self {
        Self::Course(action)
    }
}

impl From<FigureAction> for PageAction {
    fn from(action: FigureAction) -> Self {
        Self::Figure(action)
    }
}

impl From<EditorAction> for PageAction {
    fn from(action: EditorAction) -> Self {
        Self::Editor(action)
    }
}

impl PageState {
    /// Creates the initial state, with no document open.
    pub fn new(language: Language, theme: Theme) -> Self {
        Self {
            language,
            theme,
            screen: if location::is_embedded() { Screen::Embed } else { Screen::default() },
            layout: LayoutState::load(),
            challenge: ChallengeState::load(),
            shortcuts: storage::load_local(SHORTCUTS_STORAGE_KEY)
                .is_none_or(|saved| saved != "off"),
            ..Self::default()
        }
    }

    /// Returns the view of the open run, or `None` if no run is open.
    pub fn run_view(&self) -> Option<&IdentityRc<RunView>> {
        match &self.document {
            Some(Document::Run(view)) => Some(view),
            _ => None,
        }
    }

    /// Returns the script of the open run. Lessons and questions have none, because its stops would
    /// give their answers away.
    pub fn script(&self) -> Option<&bivalent_wire::ScriptView> {
        let is_free = !self.is_reading();
        self.run_view().filter(|_| is_free).map(|view| &view.script)
    }

    /// Returns the state of the open overlay network, or `None` if none is open.
    pub fn overlay_network(&self) -> Option<&OverlayState> {
        match &self.document {
            Some(Document::Overlay(overlay)) => Some(overlay),
            _ => None,
        }
    }

    /// Returns the display names of the values that processes can propose. Empty if values are
    /// shown as numbers.
    pub fn value_names(&self) -> Vec<String> {
        self.run_view().map_or_default(|view| view.values.clone())
    }

    /// Returns true if a run, overlay network or operation history is open.
    pub fn has_open_document(&self) -> bool {
        self.document.is_some()
    }

    /// Returns true if an overlay network or an operation history is open, neither of which has
    /// steps to play.
    pub fn has_no_timeline(&self) -> bool {
        matches!(self.document, Some(Document::Overlay(_) | Document::History(_)))
    }

    /// Returns the scenario URL of whatever is open.
    pub fn scenario_url(&self) -> Option<&String> {
        self.document.as_ref().map(Document::scenario_url)
    }

    fn show_toast(&mut self, message: String) {
        self.toast = Some((self.next_toast, message));
        (self.toast_help, self.toast_stays) = (None, false);
        self.next_toast = self.next_toast.wrapping_add(1);
    }

    /// Dismisses the error toast if the scenario URL has changed outside playback, since the error
    /// is then out of date.
    fn dismiss_stale_toast(&mut self, link: &str) {
        let is_other = self.scenario_url().is_some_and(|before| before != link);
        if is_other && !self.playback.is_advancing() && !self.toast_stays {
            self.toast = None;
        }
    }

    /// True if a lesson, a question or a task is open.
    pub fn is_reading(&self) -> bool {
        self.course.open_lesson.is_some() || self.course.open_question.is_some()
    }

    /// Applies a change of the open lesson or question. Nothing may cover a new one.
    fn apply_course_action(&mut self, action: CourseAction) {
        if matches!(action, CourseAction::SetLesson(_) | CourseAction::SetQuestion(Some(_))) {
            self.layout.apply(LayoutAction::Uncover);
        }
        if matches!(action, CourseAction::SetLesson(_) | CourseAction::GoToBeat(_)) {
            // Each section opens the views that its text refers to.
            self.layout.chosen.clear();
        }
        self.course.apply(action);
    }

    /// Returns true if `command` would reveal the answer to a question that the user has not
    /// answered yet.
    pub fn reveals_answer(&self, command: &Command) -> bool {
        let (step, steps) = self.run_view().map_or((0, 0), |view| (view.step, view.steps));
        self.course.has_unanswered_question()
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

    /// Returns the first step that `command` could display and whose event has not been fetched
    /// yet.
    pub fn first_missing_step(&self, command: &Command) -> u32 {
        let Some(view) = self.run_view() else { return 0 };
        let from = match command {
            Command::Seek { step } => view.step.min(*step),
            Command::Back { steps } => view.step.saturating_sub(*steps),
            _ => view.step,
        };
        self.log.missing_range(from, view.steps).map_or(view.steps + 1, |(first, _)| first)
    }

    fn apply_log_update(&mut self, LogUpdate { changed, events }: LogUpdate) {
        match changed {
            Some(0) => self.log = IdentityRc::new(EventCache::default()),
            Some(step) => self.log.make_mut().truncate_after(step - 1),
            None => {}
        }
        self.selection.hovered_step.take_if(|step| changed.is_some_and(|changed| *step >= changed));
        self.add_events(events);
    }

    fn add_events(&mut self, events: EventBatch) {
        if !events.events.is_empty() {
            event_log::add_to_cache(self.log.make_mut(), events);
        }
    }

    fn reset_selection(&mut self) {
        self.selection = SelectionState::default();
        (self.matrix, self.search) = (None, None);
    }
}

impl Reducible for PageState {
    type Action = PageAction;

    fn reduce(self: Rc<Self>, action: PageAction) -> Rc<Self> {
        let mut state = (*self).clone();
        match action {
            PageAction::Enter(screen) => state.enter(screen),
            PageAction::Layout(action) => {
                state.selection.is_menu_open &= !action.closes_menu();
                state.layout.apply(action);
                if !state.shows_import_dialog() {
                    state.import_error = None;
                }
            }
            PageAction::Selection(action) => {
                let selects_node = matches!(
                    action,
                    SelectionAction::Select(Selection::Process(_))
                        | SelectionAction::Inspect(Selection::Process(_))
                );
                if selects_node
                    && !self.shows_card()
                    && self.run_view().is_some_and(|view| ViewKind::Route.has_tab(view))
                {
                    state.layout.show_panel(ViewKind::Inspector);
                }
                state.selection.apply(action);
                if state.selection.is_menu_in_network() && !self.selection.is_menu_in_network() {
                    state.layout.show_panel(ViewKind::Network);
                }
            }
            PageAction::Playback(action) => {
                state.selection.is_menu_open &= !matches!(action, PlaybackAction::Play);
                state.playback.apply(action, self.run_view().map_or(0, |view| view.step));
            }
            PageAction::Course(action) => state.apply_course_action(action),
            PageAction::View(view, log_update) => {
                state.remember_failure(&view);
                state.dismiss_stale_toast(&view.link);
                if self.run_view().is_some_and(|before| before.protocol != view.protocol) {
                    state.layout.chosen.clear();
                }
                // A new lookup or event replaces the tables that selecting a node has opened.
                if self.run_view().and_then(|it| panes::route_subject(it))
                    != panes::route_subject(&view)
                {
                    state.layout.chosen.retain(|panel| *panel != ViewKind::Inspector);
                }
                log_update.into_iter().for_each(|log_update| state.apply_log_update(log_update));
                if state.is_story() && view.step == view.steps {
                    state.figure.whole = Some(view.clone());
                }
                state.search.take_if(|search| !search.applies_to(&view));
                let has_lie = |id: &str| view.message(id).is_some_and(|it| it.lie.is_some());
                state.selection.lies.retain(|id, _| has_lie(id));
                state.document = Some(Document::Run(view));
                state.refusals.clear();
            }
            PageAction::Overlay(answer) => {
                if let OverlayAnswer::View(view) = &answer {
                    state.dismiss_stale_toast(&view.link);
                }
                state.document =
                    OverlayState::apply_response(self.overlay_network().cloned(), answer)
                        .map(Document::Overlay);
            }
            PageAction::History(lab) => {
                state.dismiss_stale_toast(&lab.link);
                state.document = Some(Document::History(IdentityRc::new(*lab)));
            }
            PageAction::AddRefusals(answers) => state.refusals.extend(answers),
            PageAction::Figure(action) => state.figure.apply(action),
            PageAction::Challenge(action) => state.challenge.apply(action),
            PageAction::Game(action) => {
                if matches!(action, GameAction::PlayProof(true)) {
                    state.challenge.stage = ChallengeStage::Demonstration;
                }
                state.game.apply(action);
            }
            PageAction::Matrix(matrix) => state.matrix = Some(IdentityRc::new(matrix)),
            PageAction::Search(search) => state.search = search,
            PageAction::Shortcuts(on) => state.shortcuts = on,
            PageAction::Events(events) => state.add_events(events),
            PageAction::Catalog(gallery, catalog) => {
                state.gallery = Some(IdentityRc::new(gallery));
                state.catalog = Some(catalog);
            }
            PageAction::CatalogUnavailable(is) => state.is_catalog_unavailable = is,
            PageAction::ResetSelection => state.reset_selection(),
            PageAction::OpeningFile(is_opening) => state.show_opening(is_opening),
            PageAction::RefuseImport(error) => state.show_import_error(error),
            PageAction::ShowToast(message) => state.show_toast(message),
            PageAction::SetToastHelp(page) => state.toast_help = page,
            PageAction::KeepToast => state.toast_stays = true,
            PageAction::LeaveAddress => state.toast = state.toast.filter(|_| !self.toast_stays),
            PageAction::DismissToast(number) => {
                state.toast = state.toast.filter(|(shown, _)| *shown != number);
            }
            PageAction::Fail(failure) => {
                // A worker that is only busy may still answer.
                let is_busy = failure == EngineFailure::Unresponsive;
                let stop = if is_busy { PlaybackAction::Halt } else { PlaybackAction::Pause };
                state.playback.apply(stop, 0);
                state.failure = Some(failure);
            }
            PageAction::Recover => {
                state.failure = None;
                if let Some(Document::Overlay(overlay)) = &mut state.document {
                    overlay.drop_unfinished_comparison();
                }
            }
            PageAction::SetLanguage(language) => {
                // The search's workers have written its texts in the old language.
                (state.language, state.search) = (language, None);
            }
            PageAction::Editor(action) => state.editor.apply(action),
            PageAction::SetTheme(theme) => state.theme = theme,
            PageAction::Tabs(action) => state.apply_tab_action(action),
        }
        if let Some((before, now)) = self.document.as_ref().zip(state.document.as_ref()) {
            state.tabs.follow_link(before.scenario_url(), now.scenario_url());
        }

        // Yew skips rendering if the reducer returns the same `Rc`.
        if state == *self { self } else { Rc::new(state) }
    }
}

/// Returns the id of the view's current branch.
pub fn current_branch_id(view: &RunView) -> u32 {
    view.branches.iter().find(|branch| branch.current).map_or(0, |branch| branch.id)
}
