//! What the page knows: the run as last heard, and what the reader has chosen, opened and set.

pub mod event_log;
pub mod outcome;
pub mod overlay;
pub mod pacing;
pub mod progress;
pub mod reading;
pub mod worksheet;

use self::overlay::Overlay;
pub use self::reading::Reading;
use self::worksheet::Working;
use crate::platform::browser;
use crate::platform::theme::Theme;
use bivalent_draw::Story;
use bivalent_wire::overlay::OverlayAnswer;
use bivalent_wire::words::Language;
use bivalent_wire::{
    Asks, BranchView, Command, Comparison, Events, Finding, Gallery, LabView, Lesson, Matrix, News,
    Question, Until, View,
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

/// A lane whose proof is lit, wherever in the run the reader goes to look at it.
#[derive(Clone, Debug, PartialEq)]
pub struct Lit {
    pub lane: String,
    /// The steps that prove its verdict.
    pub witness: Vec<u32>,
    /// Whether the reason is read as well, which takes room.
    pub told: bool,
}

/// What lies over the page, one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The protocols and scenarios.
    Gallery,
    Lessons,
    Exercises,
    /// Which protocol survives which way to fail.
    Failures,
    /// The story of the run under two protocols.
    SideBySide,
    /// The parameters of the scenario.
    Setup,
    Share,
    /// The keys and the signs.
    Help,
    /// The kept branches, and how two of them differ.
    Branches,
    /// What the run can be taken to.
    Until,
    /// The search for a run that violates a property.
    Explore,
    /// The note at the present step.
    Note,
    /// The space-time diagram, where there is little room.
    Diagram,
    /// The inspector, where there is little room.
    Inspector,
    /// The list of events, where there is little room.
    Events,
    /// What may happen next, where there is little room.
    Next,
    /// Who sent what to whom, where there is little room.
    Messages,
    Program,
    Ledger,
}

impl Sheet {
    /// Whether it is a view that has a place of its own where there is room for it; the others
    /// lie over everything until they are closed.
    pub fn is_view(self) -> bool {
        matches!(
            self,
            Self::Diagram
                | Self::Inspector
                | Self::Events
                | Self::Next
                | Self::Messages
                | Self::Program
                | Self::Ledger
        )
    }
}

/// The views that share one place, one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The list of events.
    Events,
    /// What may happen next.
    Next,
    /// Who sent what to whom.
    Messages,
    Ledger,
}

/// A place of the page: the stage, which is always there, and the panels around it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Stage,
    Diagram,
    Inspector,
    /// The place with tabs.
    Tabs,
}

impl Place {
    /// The panels, which open on demand.
    pub const PANELS: [Self; 3] = [Self::Diagram, Self::Inspector, Self::Tabs];

    /// As the style sheet knows it, and as the browser keeps it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Diagram => "diagram",
            Self::Inspector => "inspector",
            Self::Tabs => "tabs",
        }
    }
}

/// Where the browser keeps which panels are open.
const PANELS: &str = "bivalent.panels";

/// What can be wrong with the engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EngineFailure {
    /// It ended, with these last words.
    Stopped(String),
    /// It has not answered for a while: it is busy, or gone.
    Silent,
}

/// What the link asks of the reader.
#[derive(Clone, Debug, PartialEq)]
pub struct Asked {
    /// The link, with the question.
    pub link: String,
    pub question: Question,
    /// The places of the answers that were given; none if what was typed was not expected.
    pub answer: Option<Vec<usize>>,
    /// What was typed.
    pub typed: String,
    /// The link of the first run that solved the task.
    pub solved: Option<String>,
    /// The link that was opened: `link`, or a solution of it.
    pub opened: String,
    /// The run of that link, once the engine has opened it.
    pub start: Option<Start>,
}

/// The run at which a question begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Start {
    pub step: u32,
    pub program: Option<String>,
}

impl Asked {
    /// Creates the state of a link's question: unanswered, unless the link is a solution.
    pub fn new(link: &str, question: Question) -> Self {
        let (mut answer, mut typed) = (None, String::new());
        if let (Some(solution), Asks::Answers(answers)) = (&question.solution, &question.asks) {
            answer = Some(answers.given(&solution.answer));
            if answers.is_typed {
                typed.clone_from(&solution.answer);
            }
        }
        let opened = link.to_owned();
        let unsolved = question.solution.as_ref().and_then(|_| Question::unsolved_link(link));
        let link = unsolved.unwrap_or_else(|| opened.clone());
        Self { link, question, answer, typed, solved: None, opened, start: None }
    }

    /// Whether the task lets its solver edit the program.
    pub fn allows_editing(&self) -> bool {
        matches!(&self.question.asks, Asks::Task(it) if it.means.program.is_some() || it.means.setup)
    }

    /// The answer as it is handed in.
    pub fn given(&self) -> String {
        if !self.typed.is_empty() {
            return self.typed.clone();
        }
        let places = self.answer.iter().flatten().map(|place| (place + 1).to_string());
        places.collect::<Vec<_>>().join(" ")
    }

    /// Whether the search would solve a task for the reader.
    pub fn forbids_search(&self) -> bool {
        matches!(&self.question.asks, Asks::Task(task) if !task.means.search)
    }

    /// Whether an answer is still to be chosen. Until then the run does not go on.
    pub fn waits(&self) -> bool {
        matches!(self.question.asks, Asks::Answers(_)) && self.answer.is_none()
    }
}

/// Everything that the page draws.
#[derive(Clone, PartialEq)]
pub struct State {
    /// The language of every word.
    pub language: Language,
    pub theme: Theme,
    /// The run as last heard of.
    pub view: Option<Shared<View>>,
    /// The overlay that is open in place of a run.
    pub overlay: Option<Overlay>,
    /// The history of operations that is open in place of a run.
    pub lab: Option<Shared<LabView>>,
    /// The protocols and scenarios.
    pub gallery: Option<Shared<Gallery>>,
    /// The events known of the run.
    pub log: Shared<Story>,
    /// The process or message that was chosen.
    pub chosen: Option<Thing>,
    /// Whether the menu of what was chosen is open.
    pub menu: bool,
    /// The step under the pointer or the focus.
    pub pointed: Option<u32>,
    /// The lane whose witness is lit.
    pub lit: Option<Lit>,
    /// The lesson that is open.
    pub reading: Option<Reading>,
    /// What the link asks that was opened.
    pub asked: Option<Asked>,
    /// The worksheet to which that belongs.
    pub working: Option<Working>,
    /// What lies over the page.
    pub sheet: Option<Sheet>,
    /// The view that shows in the place that several share.
    pub tab: Tab,
    /// The panels that are open, where there is room for them beside the stage.
    pub panels: Vec<Place>,
    /// The place that has all the room; the stage has it while the run is presented.
    pub alone: Option<Place>,
    /// Whether the screen is black, while the run is presented.
    pub black: bool,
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
    /// What the run is being taken to, and from which step on.
    pub searching: Option<(Until, u32)>,
    /// Whether the run goes on by itself.
    pub playing: bool,
    /// How fast: a place in [`SPEEDS`](pacing::SPEEDS).
    pub speed: usize,
    /// Something that could not be done, and why; with a number, to tell it from the one before.
    pub toast: Option<(u32, String)>,
    /// What is wrong with the engine.
    pub failure: Option<EngineFailure>,
}

/// What changes the state.
pub enum Action {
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
    /// The run is taken to something, or no longer.
    Search(Option<Until>),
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
    /// Something was chosen, and its menu is to be shown.
    Choose(Thing),
    /// Something was chosen to be looked at, without its menu.
    Inspect(Thing),
    /// The menu is to be closed.
    CloseMenu,
    /// Nothing is chosen any more.
    Unchoose,
    /// The pointer or the focus is at a step, or at none.
    Point(Option<u32>),
    /// A lane's witness is to be lit; a second time, to be put out.
    Light(Lit),
    /// The reason of a lane is to be open, or that of none.
    Explain(Option<Lit>),
    /// A sheet is to be opened.
    Open(Sheet),
    /// A sheet is to be opened, or closed if it is open.
    Toggle(Sheet),
    /// The sheet is to be closed.
    Close,
    /// A view is to be shown in the place that several share.
    Show(Tab),
    /// A panel is to be open, or closed.
    Panel(Place, bool),
    /// A place is to have all the room, or none.
    Alone(Option<Place>),
    /// The screen is to be black, or no longer.
    Black(bool),
    /// Single keys do something, or nothing.
    Shortcuts(bool),
    /// No branches are compared any more.
    Uncompare,
    /// The run goes on by itself, or no longer.
    Play(bool),
    Speed(usize),
    /// A lesson is to be read, or none any more.
    Read(Option<Reading>),
    /// The lesson that is to be read has come, and what was answered in it before, by beat.
    Lesson(Shared<Lesson>, BTreeMap<usize, usize>),
    /// Another beat of it is to be read.
    Turn(usize),
    /// The question of its beat was answered, or is to be asked again.
    Answer(Option<usize>),
    /// The link asks this, or nothing any more.
    Ask(Option<Asked>),
    /// The engine has opened this link of a question.
    Started(String, Start),
    /// What the link asks was answered: the places of the answers, and what was typed.
    Reply(Vec<usize>, String),
    /// The task of a link was solved by a run.
    Solve {
        task: String,
        way: String,
    },
    /// A worksheet is worked on, or none any more.
    Work(Option<Working>),
    /// Another tab has changed the stored progress.
    ReloadProgress,
    Speak(Language),
    Dress(Theme),
}

impl State {
    /// A page that knows nothing yet.
    pub fn new(language: Language, theme: Theme) -> Self {
        Self {
            language,
            theme,
            view: None,
            overlay: None,
            lab: None,
            gallery: None,
            log: Shared::new(Story::default()),
            chosen: None,
            menu: false,
            pointed: None,
            lit: None,
            reading: reading::asked(),
            asked: None,
            working: None,
            sheet: None,
            tab: Tab::Events,
            panels: kept_panels(),
            alone: None,
            black: false,
            shortcuts: browser::kept(SHORTCUTS).is_none_or(|kept| kept != "off"),
            hindrances: BTreeMap::new(),
            comparison: None,
            matrix: None,
            found: None,
            searching: None,
            playing: false,
            speed: pacing::NORMAL,
            toast: None,
            failure: None,
        }
    }

    /// What the values of the run are called; nothing where they are numbers.
    pub fn values(&self) -> Vec<String> {
        self.view.as_ref().map(|view| view.values.clone()).unwrap_or_default()
    }

    /// What a search found, if that is the run that is open.
    pub fn finding(&self) -> Option<&Finding> {
        let (place, finding) = self.found.as_ref()?;
        (branch(self.view.as_ref()?) == *place).then_some(&**finding)
    }

    /// Whether anything is open.
    pub fn is_open(&self) -> bool {
        self.link().is_some()
    }

    /// Whether what is open is no run, and has no steps.
    pub fn is_timeless(&self) -> bool {
        self.overlay.is_some() || self.lab.is_some()
    }

    /// The link of what is open.
    pub fn link(&self) -> Option<&String> {
        let overlay = self.overlay.as_ref().map(|overlay| &overlay.view.link);
        let lab = self.lab.as_ref().map(|lab| &lab.link);
        self.view.as_ref().map(|view| &view.link).or(overlay).or(lab)
    }

    fn complain(&mut self, message: String) {
        let number = self.toast.as_ref().map_or(0, |(number, _)| number.wrapping_add(1));
        self.toast = Some((number, message));
    }

    /// Something was done since: a complaint about what could not be done is no longer news.
    fn calm_after(&mut self, link: &str) {
        let is_other = self.link().is_some_and(|before| before != link);
        if is_other && !self.playing {
            self.toast = None;
        }
    }

    fn choose(&mut self, thing: Thing) {
        self.menu = thing.has_menu();
        self.chosen = Some(thing);
    }

    fn open_panel(&mut self, panel: Place, is_open: bool) {
        self.panels.retain(|other| *other != panel);
        self.panels.extend(is_open.then_some(panel));
    }

    /// Whether a lesson speaks of what is read off the diagram, and not of something to do on the stage.
    pub fn reads_diagram(&self) -> bool {
        let is_about_time = self.view.as_ref().is_some_and(|view| view.protocol == "lamport");
        let reading = self.reading.as_ref();
        let beat = reading.and_then(|it| it.lesson.as_ref()?.beats.get(it.beat));
        is_about_time && beat.is_some_and(|beat| beat.task.is_none())
    }

    /// Has the browser keep which panels are open.
    pub fn keep_panels(&self) {
        let names: Vec<&str> = self.panels.iter().map(|panel| panel.name()).collect();
        browser::keep(PANELS, &names.join(" "));
    }

    fn read(&mut self, reading: Option<Reading>) {
        (self.reading, self.sheet, self.alone) = (reading, None, None);
    }

    fn answer(&mut self, answer: Option<usize>) {
        if let Some(reading) = &mut self.reading {
            match answer {
                Some(answer) => reading.answers.insert(reading.beat, answer),
                None => reading.answers.remove(&reading.beat),
            };
        }
    }

    fn start(&mut self, link: &str, start: Start) {
        if let Some(asked) = self.asked.as_mut().filter(|asked| asked.opened == link) {
            asked.start = Some(start);
        }
    }

    fn reply(&mut self, chosen: Vec<usize>, typed: String) {
        if let Some(asked) = &mut self.asked {
            (asked.answer, asked.typed) = (Some(chosen), typed);
            if let Some(working) = &mut self.working {
                working.finish(&asked.link, &asked.link, asked.given());
            }
        }
    }

    fn solve(&mut self, task: &str, way: String) {
        let asked = self.asked.as_mut().filter(|it| it.link == task && it.solved.is_none());
        if let Some(asked) = asked {
            if let Some(working) = &mut self.working {
                working.finish(task, &way, String::new());
            }
            asked.solved = Some(way);
        }
    }

    /// Whether the link's question still waits for its answer.
    pub fn awaits_answer(&self) -> bool {
        self.asked.as_ref().is_some_and(Asked::waits)
    }

    /// Whether a lesson asks for a prediction that is still to be made.
    pub fn awaits_prediction(&self) -> bool {
        self.reading.as_ref().is_some_and(|reading| {
            let lesson = reading.lesson.as_ref();
            let beat = lesson.and_then(|lesson| lesson.beats.get(reading.beat));
            beat.is_none_or(|beat| beat.prediction.is_some()) && reading.answer().is_none()
        })
    }

    /// Whether a command would show what the link's question is about before it is answered.
    pub fn tells_answer(&self, command: &Command) -> bool {
        let (step, steps) = self.view.as_ref().map_or((0, 0), |view| (view.step, view.steps));
        self.awaits_answer()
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

    fn search(&mut self, until: Option<Until>) {
        let step = self.view.as_ref().map_or(0, |view| view.step);
        self.searching = until.map(|until| (until, step));
    }

    fn light(&mut self, lit: Lit) {
        let again = self.lit.as_ref().is_some_and(|before| before.told && before.lane == lit.lane);
        self.lit = (!again).then_some(lit);
    }

    fn toggle(&mut self, sheet: Sheet) {
        self.sheet = if self.sheet == Some(sheet) { None } else { Some(sheet) };
        self.menu = false;
    }

    /// The first step that a command may show and whose event is not known.
    pub fn lacks_from(&self, command: &Command) -> u32 {
        let Some(view) = &self.view else { return 0 };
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
        self.pointed = self.pointed.filter(|step| changed.is_none_or(|changed| *step < changed));
        self.add(events);
    }

    fn add(&mut self, events: Events) {
        if !events.events.is_empty() {
            event_log::add(self.log.make_mut(), events);
        }
    }

    fn forget_choices(&mut self) {
        (self.chosen, self.menu, self.pointed, self.lit) = (None, false, None, None);
        (self.comparison, self.matrix, self.found) = (None, None, None);
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut state = (*self).clone();
        match action {
            Action::View(view, news) => {
                state.calm_after(&view.link);
                news.into_iter().for_each(|news| state.learn(news));
                (state.view, state.overlay, state.lab) = (Some(view), None, None);
                state.hindrances.clear();
            }
            Action::Overlay(answer) => {
                if let OverlayAnswer::View(view) = &answer {
                    state.calm_after(&view.link);
                }
                (state.view, state.lab) = (None, None);
                state.overlay = Overlay::heard(state.overlay.take(), answer);
            }
            Action::Lab(lab) => {
                state.calm_after(&lab.link);
                (state.view, state.overlay) = (None, None);
                state.lab = Some(Shared::new(*lab));
            }
            Action::Possible(answers) => state.hindrances.extend(answers),
            Action::Compared(comparison) => state.comparison = Some(Shared::new(*comparison)),
            Action::Matrix(matrix) => state.matrix = Some(Shared::new(matrix)),
            Action::Found(branch, finding) => state.found = Some((branch, Shared::new(finding))),
            Action::Search(until) => state.search(until),
            Action::Show(tab) => {
                state.tab = tab;
                state.open_panel(Place::Tabs, true);
            }
            Action::Panel(panel, is_open) => state.open_panel(panel, is_open),
            Action::Alone(place) => {
                (state.alone, state.menu, state.black) = (place, false, false);
            }
            Action::Black(is_black) => state.black = is_black,
            Action::Shortcuts(on) => state.shortcuts = on,
            Action::Uncompare => state.comparison = None,
            Action::Events(events) => state.add(events),
            Action::Gallery(gallery) => state.gallery = Some(Shared::new(gallery)),
            Action::ForgetChoices => state.forget_choices(),
            Action::Complain(message) => state.complain(message),
            Action::Calm(number) => {
                state.toast = state.toast.filter(|(shown, _)| *shown != number);
            }
            Action::Fail(failure) => (state.failure, state.playing) = (Some(failure), false),
            Action::Recover => {
                state.failure = None;
                state.overlay.iter_mut().for_each(Overlay::recover);
            }
            Action::Choose(thing) => state.choose(thing),
            Action::Inspect(thing) => (state.chosen, state.menu) = (Some(thing), false),
            Action::CloseMenu => state.menu = false,
            Action::Unchoose => (state.chosen, state.menu) = (None, false),
            Action::Point(step) => state.pointed = step,
            Action::Light(lit) => state.light(lit),
            Action::Explain(lit) => state.lit = lit,
            Action::Open(sheet) => (state.sheet, state.menu) = (Some(sheet), false),
            Action::Toggle(sheet) => state.toggle(sheet),
            Action::Close => state.sheet = None,
            Action::Play(playing) => {
                (state.playing, state.menu) = (playing, state.menu && !playing);
            }
            Action::Speed(speed) => state.speed = speed,
            Action::Read(reading) => state.read(reading),
            Action::Lesson(lesson, answers) => {
                let lesson = Some(lesson);
                state.reading = state.reading.map(|open| Reading { lesson, answers, ..open });
            }
            Action::Turn(beat) => {
                state.reading = state.reading.map(|open| Reading { beat, ..open });
            }
            Action::Answer(answer) => state.answer(answer),
            Action::Ask(asked) => state.asked = asked,
            Action::Started(link, start) => state.start(&link, start),
            Action::ReloadProgress => state.working.iter_mut().for_each(Working::reload),
            Action::Reply(chosen, typed) => state.reply(chosen, typed),
            Action::Solve { task, way } => state.solve(&task, way),
            Action::Work(working) => state.working = working,
            Action::Speak(language) => state.language = language,
            Action::Dress(theme) => state.theme = theme,
        }
        // Yew draws nothing anew when it is given back what it had.
        if state == *self { self } else { Rc::new(state) }
    }
}

/// The panels that were open when the browser was last told.
fn kept_panels() -> Vec<Place> {
    let kept = browser::kept(PANELS).unwrap_or_default();
    let is_open = |panel: &Place| kept.split(' ').any(|name| name == panel.name());
    Place::PANELS.into_iter().filter(is_open).collect()
}

/// The branch that a view shows.
pub fn branch(view: &View) -> u32 {
    current_branch(view).map_or(0, |branch| branch.id)
}

/// The branch that a view shows, as it describes it.
pub fn current_branch(view: &View) -> Option<&BranchView> {
    view.branches.iter().find(|branch| branch.current)
}
