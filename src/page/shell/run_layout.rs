//! Arranges the views of a run for wide and narrow screens.

use crate::components::{Divider, Tabs, Tool, icons};
use crate::context::use_page;
use crate::course::lesson::{Beside, LessonPanel};
use crate::platform::throttle::{CALM_MS, use_calm};
use crate::platform::viewport::use_narrow;
use crate::run::curve::Curve;
use crate::run::diagram::Diagram;
use crate::run::events::EventList;
use crate::run::flp_game::{Undecided, is_game};
use crate::run::inspector::Inspector;
use crate::run::matrix::MessageMatrix;
use crate::run::pending::Pending;
use crate::run::program::{ProgramPanel, ProgramTask};
use crate::run::properties::Lanes;
use crate::run::replicated_log::LedgerPanel;
use crate::run::stage::stage;
use crate::run::timeline::Timeline;
use crate::session::{Handle, layout};
use crate::state::{Action, Place, Shared, Sheet, State, Tab};
use crate::texts;
use bivalent_draw::Story;
use bivalent_wire::View;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const BELOW: Phrase = phrase!("Views below the stage", "舞台下方的视图");
const STAGE_AND_REASONS: Phrase =
    phrase!("Divider between the pictures and the panels", "图与面板之间的分隔线");
const STAGE_AND_DIAGRAM: Phrase =
    phrase!("Divider between stage and diagram", "舞台与时空图之间的分隔线");
const INSPECTOR_AND_TABS: Phrase =
    phrase!("Divider between inspector and lists", "详情与列表之间的分隔线");
const LISTS: Phrase = phrase!("Lists", "列表");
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

#[derive(PartialEq, Properties)]
pub struct PlacesProps {
    pub state: State,
}

/// The views of a run; before there is one, that it is coming.
#[component]
pub fn Places(props: &PlacesProps) -> Html {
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

/// The beat that is read, if one is: with another one, another overlay begins.
pub fn beat(state: &State) -> String {
    let reading = state.reading.as_ref();
    reading.map(|reading| format!("{}/{}", reading.id, reading.beat)).unwrap_or_default()
}

/// What [`UnderStage`] shows.
#[derive(PartialEq, Properties)]
struct UnderStageProps {
    open: Option<Sheet>,
    /// What can be opened.
    views: Vec<(Sheet, Phrase)>,
    /// The view that is open.
    children: Html,
}

/// Beside a lesson, which has the place of the lists: the diagram and the lists take turns.
#[component]
fn UnderStage(props: &UnderStageProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let views = props.views.clone();
    let open = views.iter().position(|(sheet, _)| Some(*sheet) == props.open).unwrap_or(0);
    let said =
        views.iter().map(|(_, word)| AttrValue::from(word.say(language))).collect::<Vec<_>>();
    let label = said[open].clone();
    let session = page.session.clone();
    let onopen = Callback::from(move |place: usize| {
        if let Some((sheet, _)) = views.get(place) {
            session.dispatch(Action::Open(*sheet));
        }
    });
    html! {
        <>
            <Tabs label={BELOW.say(language)} words={said} {open} {onopen} />
            <div class="tab-panel" role="tabpanel" aria-label={label}>{ props.children.clone() }</div>
        </>
    }
}
