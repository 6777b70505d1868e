//! The page: the state, the session, and where each view has its place.

use crate::components::{Dialog, Divider, Tabs, Tool, icons};
use crate::context::{Page, use_page};
use crate::course::authoring::AskForm;
use crate::course::exercises::ExerciseList;
use crate::course::lesson::{Beside, LessonPanel, UnderStage};
use crate::course::question::question;
use crate::gallery::fault_tolerance::{self, Failures};
use crate::gallery::lessons::LessonList;
use crate::gallery::scenarios::GalleryList;
use crate::history::{HISTORY, Lab};
use crate::overlay::RingPage;
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::throttle::{CALM_MS, use_calm};
use crate::platform::viewport::use_narrow;
use crate::run::announcer::Narrator;
use crate::run::branches::Branches;
use crate::run::curve::Curve;
use crate::run::diagram::Diagram;
use crate::run::events::EventList;
use crate::run::flp_game::{Undecided, is_game};
use crate::run::inspector::Inspector;
use crate::run::matrix::MessageMatrix;
use crate::run::note::NoteForm;
use crate::run::pending::Pending;
use crate::run::program::{ProgramPanel, ProgramTask};
use crate::run::properties::Lanes;
use crate::run::replicated_log::LedgerPanel;
use crate::run::side_by_side::{self, SideBySide};
use crate::run::stage::Stage;
use crate::run::suggestions::Prompts;
use crate::run::timeline::Timeline;
use crate::run::until::UntilForm;
use crate::search::form::ExploreForm;
use crate::session::{Handle, import, layout};
use crate::share::{Given, Share};
use crate::shell::engine_error::Failure;
use crate::shell::header::{Header, Heading};
use crate::shell::help::Help;
use crate::shell::keyboard;
use crate::shell::setup::Setup;
use crate::shell::update::Update;
use crate::state::overlay::Overlay;
use crate::state::{Action, Place, Shared, Sheet, State, Tab};
use crate::texts;
use bivalent_draw::Story;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, ParameterView, View};
use wasm_bindgen::{JsCast, closure::Closure};
use yew::prelude::*;

const STAGE_AND_REASONS: Phrase =
    phrase!("Divider between the pictures and the panels", "图与面板之间的分隔线");
const STAGE_AND_DIAGRAM: Phrase =
    phrase!("Divider between stage and diagram", "舞台与时空图之间的分隔线");
const INSPECTOR_AND_TABS: Phrase =
    phrase!("Divider between inspector and lists", "详情与列表之间的分隔线");
const LISTS: Phrase = phrase!("Lists", "列表");
const SETUP_OVERLAY: Phrase = phrase!(
    "Changes rebuild the overlay and repeat what you did to it. Undo takes you back.",
    "改动会重建网络，并重做你做过的操作。可以撤销。"
);
const SETUP_HISTORY: Phrase = phrase!(
    "A history has nothing to set up. You change it by hand.",
    "操作历史没有可设置的参数，请直接动手修改。"
);
const BACK_AMONG: Phrase = phrase!("Restore all views", "还原所有视图");
const PRESENT: Phrase = phrase!("Present: stage and explanation only", "演示：只显示舞台和解说");

/// The views that take turns where there is no room for all. The first is there where a lesson has the place of the
/// program, the last where the run has a ledger.
const VIEWS: [(Sheet, Phrase); 7] = [
    (Sheet::Program, texts::PROGRAM),
    (Sheet::Diagram, texts::DIAGRAM_SHORT),
    (Sheet::Inspector, texts::INSPECTOR),
    (Sheet::Events, texts::EVENTS),
    (Sheet::Next, texts::NEXT),
    (Sheet::Messages, texts::MESSAGES),
    (Sheet::Ledger, texts::LEDGER),
];

/// The tabs of the place that several views share; the last only where the run has a ledger.
const TABS: [(Tab, Phrase); 4] = [
    (Tab::Events, texts::EVENTS),
    (Tab::Next, texts::NEXT),
    (Tab::Messages, texts::MESSAGES),
    (Tab::Ledger, texts::LEDGER),
];

#[component]
pub fn App() -> Html {
    let state = use_reducer(|| State::new(language(), theme()));
    let session = use_memo((), |()| Handle::start(state.clone()));
    let page =
        Page { session: (*session).clone(), language: state.language, values: state.values() };
    use_effect_with(page.session.clone(), |session| {
        keyboard::listen(session);
        import::listen(session);
        listen_to_address(session);
        listen_to_screen(session);
    });
    use_effect_with((state.language, state.theme), |(language, theme)| dress(*language, *theme));
    use_effect_with((*state).clone(), |state| state.keep_panels());
    let has_cover = state.menu || state.sheet.is_some() || state.alone.is_some();
    use_effect_with((page.session.clone(), has_cover), |(session, is)| session.cover(*is));
    // Beside panels, a lesson or a question the run is one thing of several; without them it is all there is.
    let is_narrow = use_narrow();
    let is_free = state.reading.is_none() && state.overlay.is_none() && state.asked.is_none();
    let has_program = state.view.as_ref().is_some_and(|view| view.program.is_some());
    let is_bare = state.panels.is_empty() && !has_program;
    let is_calm = is_free && (is_narrow || is_bare || state.alone == Some(Place::Stage));
    let heading = heading(&state);
    if !state.is_open() && state.toast.is_none() && state.failure.is_none() {
        return Html::from_html_unchecked(browser::first_picture().trim().to_owned().into());
    }
    let session = page.session.clone();
    let light = move |_: MouseEvent| session.dispatch(Action::Black(false));
    html! {
        <ContextProvider<Page> context={page}>
            { question(&state) }
            <Header theme={state.theme} {heading} {is_calm}>
                if let Some(view) = state.view.clone().filter(|view| is_free && !is_game(view)) {
                    <Prompts {view} is_found={state.finding().is_some()} playing={state.playing} />
                }
            </Header>
            <Update />
            if let Some(overlay) = &state.overlay {
                <RingPage key={beat(&state)} theme={state.theme} overlay={overlay.clone()}
                    reading={state.reading.clone()} />
            } else if let Some(lab) = &state.lab {
                <main class="lab-places">
                    <Lab view={lab.clone()} waits={state.awaits_answer() || state.awaits_prediction()} />
                    if let Some(reading) = state.reading.clone() {
                        <div class="reasons reading"><LessonPanel {reading} beside={Beside::lab(lab)} /></div>
                    }
                </main>
            } else {
                <Places state={(*state).clone()} />
            }
            if let Some(view) = &state.view {
                <Narrator view={view.clone()} playing={state.playing} speed={state.speed} />
            }
            if !is_covered(&state) { { toast(&state) } }
            if let Some(failure) = state.failure.clone() {
                <Failure {failure} link={link(&state)} />
            }
            if state.black { <div class="black" onclick={light} /> }
            // Last, as it may be empty: what is inserted before an empty component while what follows it is
            // removed ends the program (yewstack/yew#4092).
            <SheetOver state={(*state).clone()} />
        </ContextProvider<Page>>
    }
}

/// The beat that is read, if one is: with another one, another overlay begins.
fn beat(state: &State) -> String {
    let reading = state.reading.as_ref();
    reading.map(|reading| format!("{}/{}", reading.id, reading.beat)).unwrap_or_default()
}

/// What is open. In a lesson that is the lesson: what its run is called may answer the question.
fn heading(state: &State) -> Heading {
    let of_run = match (&state.overlay, &state.view) {
        (None, None) if let Some(lab) = &state.lab => Heading::of_run(&lab.title, &lab.about, &[]),
        (Some(Overlay { view, .. }), _) => {
            Heading::of_run(&view.title, &view.about, &view.broken_rules)
        }
        (None, Some(_)) if let Some(finding) = state.finding() => {
            Heading::of_finding(finding, state.language)
        }
        (None, Some(view)) => Heading::of_outcome(view, state.lit.as_ref(), state.language),
        (None, None) => Heading::default(),
    };
    match &state.reading {
        // What the run is called may answer the question.
        None if state.awaits_answer() => {
            Heading::of_run(texts::QUESTION.say(state.language), "", &[])
        }
        Some(reading) => Heading::of_lesson(reading, of_run.rules, state.language),
        None => of_run,
    }
}

#[derive(PartialEq, Properties)]
struct PlacesProps {
    state: State,
}

/// The views of a run; before there is one, that it is coming.
#[component]
fn Places(props: &PlacesProps) -> Html {
    let page = &use_page();
    let narrow = use_narrow();
    let (places, pictures, reasons) = (use_node_ref(), use_node_ref(), use_node_ref());
    // The pictures move with every frame; what is read is drawn anew no oftener than it can be.
    let state = &props.state;
    let latest = (state.view.clone(), state.log.clone());
    let calm: [_; PARTS] = use_calm(latest, state.playing, CALM_MS);
    let Some(view) = &state.view else {
        return html! {
            <main class="waiting"><p role="status">{ texts::LOADING.say(state.language) }</p></main>
        };
    };
    let [sayings, room, lists, time] = calm.each_ref().map(|(calm, log)| Room {
        session: &page.session,
        state,
        view: calm.as_ref().unwrap_or(view),
        log,
    });
    let diagram = diagram(state, view);
    let picture = match narrow && state.reads_diagram() {
        true => {
            html! { <div class="stage"><div class="stage-room">{ diagram.clone() }</div></div> }
        }
        false => stage(state, view, sayings.view),
    };
    let stage = html! { <>{ picture }{ sayings.game() }{ sayings.lanes() }</> };
    if narrow {
        return html! {
            <>
                <main class="places">
                    { stage }
                    { lists.drawer(diagram) }
                </main>
                { lists.tabs() }
                { time.timeline(None) }
            </>
        };
    }
    let language = state.language;
    let lesson = room.text();
    let is_open = |panel: Place| lesson.is_none() && state.panels.contains(&panel);
    let below = match &lesson {
        Some(_) => Some(lists.under_stage(diagram)),
        None => is_open(Place::Diagram).then_some(diagram),
    };
    let [inspector, tabs] = [Place::Inspector, Place::Tabs].map(is_open);
    let has_panels = lesson.is_none();
    // Lines of a program are longer than those of a text.
    let is_written = state.reading.is_none() && view.program.is_some();
    let usual = if is_written { 58 } else { 70 };
    // Beside a text the diagram shares its place with tabs.
    let above = if has_panels { 64 } else { 60 };
    let is_beside = lesson.is_some() || inspector || tabs;
    let class = classes!(
        "places",
        below.is_some().then_some("with-diagram"),
        is_beside.then_some("with-panels")
    );
    html! {
        <>
            <main ref={places.clone()} {class} data-alone={state.alone.map(Place::name)}>
                <div ref={pictures.clone()} class="pictures">
                    { room.place(Place::Stage, texts::STAGE, stage) }
                    if let Some(below) = below {
                        <Divider key={above} name="pictures" label={STAGE_AND_DIAGRAM.say(language)} upright={false}
                            usual={above} low={25} high={85} room={pictures} />
                        { room.place(Place::Diagram, texts::DIAGRAM, below) }
                    }
                </div>
                if is_beside {
                    <Divider key={usual} name="places" label={STAGE_AND_REASONS.say(language)} upright={true}
                        usual={usual} low={40} high={82} room={places} />
                    <div ref={reasons.clone()}
                        class={classes!("reasons", lesson.is_some().then_some("reading"))}>
                        { lesson }
                        if inspector {
                            { room.place(Place::Inspector, texts::INSPECTOR, room.inspector()) }
                        }
                        if inspector && tabs {
                            <Divider name="reasons" label={INSPECTOR_AND_TABS.say(language)} upright={false}
                                usual={62} low={45} high={85} room={reasons} />
                        }
                        if tabs { { room.place(Place::Tabs, LISTS, lists.tabbed()) } }
                    </div>
                }
            </main>
            { time.timeline(has_panels.then(|| state.panels.clone())) }
        </>
    }
}

fn stage(state: &State, view: &Shared<View>, calm: &Shared<View>) -> Html {
    html! {
        <Stage view={view.clone()} calm={calm.clone()} log={state.log.clone()}
            chosen={state.chosen.clone()} menu={state.menu} hindrances={state.hindrances.clone()}
            pointed={state.pointed} lit={state.lit.clone()} complaint={state.toast.as_ref().map(|toast| toast.0)} />
    }
}

fn diagram(state: &State, view: &Shared<View>) -> Html {
    html! {
        <Diagram theme={state.theme} view={view.clone()} log={state.log.clone()}
            pointed={state.pointed} lit={state.lit.clone()} />
    }
}

/// What is read is drawn anew in so many parts: what is said of the stage and of the properties, the
/// inspector, the lists, and the timeline.
const PARTS: usize = 4;

/// What is read rather than watched.
struct Room<'a> {
    session: &'a Handle,
    state: &'a State,
    view: &'a Shared<View>,
    log: &'a Shared<Story>,
}

impl Room<'_> {
    fn session(&self) -> Handle {
        self.session.clone()
    }

    /// A view in its place, with the button that gives it all the room.
    fn place(&self, place: Place, title: Phrase, view: Html) -> Html {
        let language = self.state.language;
        let is_alone = self.state.alone == Some(place);
        let (icon, label, key_hint) = match (is_alone, place) {
            (true, _) => (icons::together(), BACK_AMONG.say(language).to_owned(), Some("Esc")),
            (_, Place::Stage) => (icons::alone(), PRESENT.say(language).to_owned(), Some("F")),
            _ => (icons::alone(), texts::alone(language, title.say(language)), None),
        };
        let session = self.session();
        let to = (!is_alone).then_some(place);
        let onclick = Callback::from(move |()| match place {
            Place::Stage => layout::present(&session, to.is_some()),
            _ => session.dispatch(Action::Alone(to)),
        });
        html! {
            <div class={classes!("place", format!("place-{}", place.name()))}>
                <Tool class="alone-button" {icon} {label} key_hint={key_hint.map(AttrValue::from)} {onclick} />
                { view }
            </div>
        }
    }

    /// The controls, with buttons for the panels where those can be opened.
    fn timeline(&self, panels: Option<Vec<Place>>) -> Html {
        let state = self.state;
        html! {
            <Timeline view={self.view.clone()} playing={state.playing} speed={state.speed}
                searching={state.searching.as_ref().map(|(_, from)| *from)} {panels} />
        }
    }

    /// What is read or written beside the run: a lesson, or the program of a visitor's own protocol.
    fn text(&self) -> Option<Html> {
        self.lesson().or_else(|| self.program())
    }

    fn program(&self) -> Option<Html> {
        let program = self.view.program.clone()?;
        let task = match self.state.asked.as_ref().filter(|asked| asked.allows_editing()) {
            Some(asked) => match asked.start.as_ref().and_then(|start| start.program.clone()) {
                Some(original) => Some(ProgramTask { link: asked.opened.clone(), original }),
                // The view is still that of the previous run.
                None => return Some(html! { <section class="panel lesson program" /> }),
            },
            None => None,
        };
        let key = task.as_ref().map(|task| task.link.clone()).unwrap_or_default();
        Some(html! { <ProgramPanel {key} {program} {task} restarts={self.session.restarts()} /> })
    }

    /// The lesson that is open.
    fn lesson(&self) -> Option<Html> {
        let reading = self.state.reading.clone()?;
        Some(html! {
            <LessonPanel {reading} beside={Beside::run(self.view)} />
        })
    }

    fn game(&self) -> Html {
        // Another game takes over neither the score nor the computer as its player.
        let key = format!("{}/{}", beat(self.state), self.view.processes.len());
        html! {
            <>
                if is_game(self.view) {
                    <Undecided {key} view={self.view.clone()} playing={self.state.playing} />
                }
                if let Some(curve) = self.view.curve.clone() { <Curve {curve} now={self.view.now} /> }
            </>
        }
    }

    fn lanes(&self) -> Html {
        html! {
            <Lanes view={self.view.clone()} lit={self.state.lit.clone()} />
        }
    }

    fn inspector(&self) -> Html {
        html! {
            <Inspector view={self.view.clone()} log={self.log.clone()}
                chosen={self.state.chosen.clone()} />
        }
    }

    fn events(&self) -> Html {
        let state = self.state;
        html! {
            <EventList view={self.view.clone()} log={self.log.clone()} pointed={state.pointed}
                lit={state.lit.clone()} />
        }
    }

    fn pending(&self) -> Html {
        let state = self.state;
        html! {
            <Pending view={self.view.clone()} hindrances={state.hindrances.clone()}
                playing={state.playing} />
        }
    }

    fn matrix(&self) -> Html {
        let state = self.state;
        html! {
            <MessageMatrix view={self.view.clone()} matrix={state.matrix.clone()}
                playing={state.playing} />
        }
    }

    fn has_ledger(&self) -> bool {
        self.view.ledger.is_some()
    }

    fn ledger(&self) -> Html {
        html! {
            <LedgerPanel view={self.view.clone()} />
        }
    }

    /// The views that share a place, one at a time.
    fn tabbed(&self) -> Html {
        let language = self.state.language;
        let tabs = || TABS.iter().filter(|(tab, _)| *tab != Tab::Ledger || self.has_ledger());
        let words = tabs().map(|(_, word)| AttrValue::from(word.say(language))).collect::<Vec<_>>();
        let open = tabs().position(|(tab, _)| *tab == self.state.tab).unwrap_or(0);
        let session = self.session();
        let onopen = Callback::from(move |place: usize| {
            if let Some((tab, _)) = TABS.get(place) {
                session.dispatch(Action::Show(*tab));
            }
        });
        let view = match TABS[open].0 {
            Tab::Events => self.events(),
            Tab::Ledger => self.ledger(),
            Tab::Next => self.pending(),
            Tab::Messages => self.matrix(),
        };
        html! {
            <>
                <Tabs label={LISTS.say(language)} {words} {open} {onopen} />
                <div class="tab-panel" role="tabpanel" aria-label={TABS[open].1.say(language)}>{ view }</div>
            </>
        }
    }

    /// The list that is open, if one is.
    fn opened(&self) -> Option<Html> {
        let view = match self.state.sheet? {
            Sheet::Program => return self.program(),
            Sheet::Inspector => self.inspector(),
            Sheet::Events => self.events(),
            Sheet::Next => self.pending(),
            Sheet::Messages => self.matrix(),
            Sheet::Ledger if self.has_ledger() => self.ledger(),
            _ => return None,
        };
        Some(view)
    }

    /// The diagram, or one of the lists whose place the lesson has.
    fn under_stage(&self, diagram: Html) -> Html {
        let usual = || {
            self.program().filter(|_| self.state.reading.is_some() && self.state.sheet.is_none())
        };
        let view = self.opened().or_else(usual).unwrap_or(diagram);
        html! {
            <UnderStage open={self.state.sheet} views={self.views()}>
                { view }
            </UnderStage>
        }
    }

    /// The one view that is open below the stage, where there is little room.
    fn drawer(&self, diagram: Html) -> Html {
        let open = match self.state.sheet {
            Some(Sheet::Diagram) => diagram,
            _ => self.opened().or_else(|| self.text()).unwrap_or_default(),
        };
        html! { <div class="drawer">{ open }</div> }
    }

    /// The views that can be opened below the stage.
    fn tabs(&self) -> Html {
        let tab = |(sheet, word): (Sheet, Phrase)| {
            let session = self.session();
            let onclick =
                Callback::from(move |_: MouseEvent| session.dispatch(Action::Toggle(sheet)));
            let is_open = self.state.sheet == Some(sheet);
            html! {
                <button type="button" class="tab" aria-expanded={is_open.to_string()} {onclick}>
                    { word.say(self.state.language) }
                </button>
            }
        };
        let views = self.views().into_iter().map(tab);
        html! { <nav class="tabs" aria-label={LISTS.say(self.state.language)}>{ for views }</nav> }
    }

    /// The views that take turns where there is no room for all.
    fn views(&self) -> Vec<(Sheet, Phrase)> {
        let has = |sheet| match sheet {
            Sheet::Program => self.view.program.is_some() && self.state.reading.is_some(),
            Sheet::Ledger => self.has_ledger(),
            _ => true,
        };
        VIEWS.into_iter().filter(|(sheet, _)| has(*sheet)).collect()
    }
}

/// Whether a sheet lies over the page, which then neither shows nor says anything.
fn is_covered(state: &State) -> bool {
    state.sheet.is_some_and(|sheet| !sheet.is_view())
}

/// What lies over the page.
#[component]
fn SheetOver(props: &PlacesProps) -> Html {
    let page = &use_page();
    let (session, state) = (&page.session, &props.state);
    let language = state.language;
    let (sheet, view) = (state.sheet, state.view.clone());
    let (title, content) = match (sheet, view, &state.gallery) {
        (Some(Sheet::Gallery), view, Some(gallery)) => {
            let (gallery, protocol) = (gallery.clone(), protocol(state));
            let of_run = view.and_then(|view| view.scenario.clone());
            let scenario = of_run.or_else(|| state.lab.as_ref()?.scenario.clone());
            let scenario = scenario.map(AttrValue::from);
            let theme = state.theme;
            (texts::GALLERY, html! { <GalleryList {theme} {gallery} {protocol} {scenario} /> })
        }
        (Some(Sheet::Lessons), ..) => {
            (texts::LESSONS, html! { <LessonList gallery={state.gallery.clone()} /> })
        }
        (Some(Sheet::Exercises), ..) => (texts::EXERCISES, html! { <ExerciseList /> }),
        (Some(Sheet::Failures), ..) => {
            (fault_tolerance::TITLE, html! { <Failures theme={state.theme} /> })
        }
        (Some(Sheet::Setup), Some(view), _) => {
            (texts::SETUP, setup(session, state, texts::SETUP_ABOUT, &view.parameters))
        }
        (Some(Sheet::Setup), None, _) => match &state.overlay {
            Some(overlay) => {
                (texts::SETUP, setup(session, state, SETUP_OVERLAY, &overlay.view.parameters))
            }
            None if state.lab.is_some() => {
                (texts::SETUP, setup(session, state, SETUP_HISTORY, &[]))
            }
            None => return toast(state),
        },
        (Some(Sheet::Share), ..) => match Given::of(state) {
            Some(given) => {
                let authoring = html! { <AskForm given={given.clone()} /> };
                (texts::SHARE, html! { <Share theme={state.theme} {given} {authoring} /> })
            }
            None => return toast(state),
        },
        (Some(Sheet::Branches), Some(view), _) => {
            let comparison = state.comparison.clone();
            (texts::BRANCHES, html! { <Branches {view} {comparison} /> })
        }
        (Some(Sheet::SideBySide), Some(_), _) => (side_by_side::TITLE, html! { <SideBySide /> }),
        (Some(Sheet::Until), Some(view), _) => (texts::UNTIL, html! { <UntilForm {view} /> }),
        (Some(Sheet::Explore), Some(view), _) => (texts::EXPLORE, html! { <ExploreForm {view} /> }),
        (Some(Sheet::Note), Some(view), _) => (texts::NOTE, html! { <NoteForm {view} /> }),
        (Some(Sheet::Help), ..) => (texts::HELP, html! { <Help shortcuts={state.shortcuts} /> }),
        _ if is_covered(state) => return toast(state),
        _ => return html! {},
    };
    let closing = session.clone();
    let onclose = Callback::from(move |()| closing.dispatch(Action::Close));
    let wide = matches!(
        sheet,
        Some(
            Sheet::Branches
                | Sheet::Help
                | Sheet::Gallery
                | Sheet::Share
                | Sheet::Failures
                | Sheet::Exercises
        )
    );
    html! {
        <Dialog title={title.say(language)} class={classes!(wide.then_some("wide"))} {onclose}>
            { content }
            { toast(state) }
        </Dialog>
    }
}

/// The algorithm of what is open, by its name in links.
fn protocol(state: &State) -> AttrValue {
    let run = state.view.as_ref().map(|view| view.protocol.clone());
    let overlay = || Some(state.overlay.as_ref()?.view.name.clone());
    let lab = || state.lab.as_ref().map(|_| HISTORY.to_owned());
    let name = run.or_else(overlay).or_else(lab);
    name.unwrap_or_default().into()
}

/// The parameters of the run or the overlay; `about` says what a change leads to.
fn setup(session: &Handle, state: &State, about: Phrase, parameters: &[ParameterView]) -> Html {
    let session = session.clone();
    let onset = Callback::from(move |(parameter, value)| {
        session.carry_out(Command::Set { parameter, value })
    });
    html! {
        <Setup about={about.say(state.language)} gallery={state.gallery.clone()}
            protocol={protocol(state)} parameters={parameters.to_vec()} {onset} />
    }
}

/// Something that could not be done, and why.
fn toast(state: &State) -> Html {
    let Some((number, message)) = state.toast.clone() else { return html! {} };
    html! { <Toast {number} {message} /> }
}

#[derive(PartialEq, Properties)]
struct ToastProps {
    number: u32,
    message: AttrValue,
}

#[component]
fn Toast(props: &ToastProps) -> Html {
    let page = &use_page();
    use_effect_with((page.session.clone(), props.number), |(session, number)| {
        session.calm_later(*number);
    });
    let (session, number) = (page.session.clone(), props.number);
    let onclick = Callback::from(move |()| session.dispatch(Action::Calm(number)));
    html! {
        <div class="toast" role="alert">
            <p>{ &props.message }</p>
            <Tool icon={icons::close()} label={texts::CLOSE.say(page.language)} {onclick} />
        </div>
    }
}

fn link(state: &State) -> AttrValue {
    // Before there is a run, what the address asks for is what failed.
    state.link().cloned().unwrap_or_else(browser::fragment).into()
}

/// Follows who goes back or forth, or puts a link into the address bar.
fn listen_to_address(session: &Handle) {
    let session = session.clone();
    browser::on("popstate", move |_: Event| session.follow_address());
}

/// Who leaves the full screen by the browser's own key is back among all views.
fn listen_to_screen(session: &Handle) {
    let session = session.clone();
    let hear = Closure::<dyn Fn()>::new(move || {
        if !browser::fills_screen() {
            session.dispatch(Action::Alone(None));
        }
    });
    if let Some(document) = browser::document() {
        document.set_onfullscreenchange(Some(hear.as_ref().unchecked_ref()));
        hear.forget();
    }
}

/// The language that the address, the last visit or the browser asks for.
pub(super) fn language() -> Language {
    let asked = browser::query("lang").or_else(|| browser::kept("bivalent.language"));
    let asked = asked.into_iter().chain(browser::languages());
    asked.filter_map(|name| texts::language(&name)).next().unwrap_or_default()
}

fn theme() -> Theme {
    browser::kept("bivalent.theme").map_or(Theme::System, |name| Theme::named(&name))
}

/// Tells the document its language and its theme.
pub(super) fn dress(language: Language, theme: Theme) {
    if let Some(root) = browser::root() {
        // Both attributes can always be set.
        let _ = root.set_attribute("lang", texts::code(language));
        let _ = root.set_attribute("data-theme", theme.name());
    }
}
