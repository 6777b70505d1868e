//! Arranges the views of a run for wide and narrow screens.

use crate::components::{Divider, IconButton, Tabs, icons};
use crate::context::use_page_context;
use crate::course::lesson::{LessonPanel, LessonSubject};
use crate::platform::throttle::{THROTTLE_MS, use_throttle};
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::curve::TimeSeriesChart;
use crate::run::diagram::Diagram;
use crate::run::events::EventList;
use crate::run::flp_game::{FlpGame, is_flp_game};
use crate::run::inspector::Inspector;
use crate::run::matrix::MessageMatrixPanel;
use crate::run::pending::PendingEventList;
use crate::run::program::{ProgramPanel, ProgramTask};
use crate::run::properties::PropertyList;
use crate::run::replicated_log::LogPanel;
use crate::run::stage::render_network_view;
use crate::run::timeline::Timeline;
use crate::session::{SessionHandle, layout};
use crate::state::{IdentityRc, LayoutAction, PageState, Pane, Panel};
use crate::texts;
use bivalent_draw::EventCache;
use bivalent_wire::RunView;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const BELOW: Phrase = phrase!("Views below the stage", "舞台下方的视图");
const SIDEBAR_DIVIDER: Phrase =
    phrase!("Divider between the pictures and the panels", "图与面板之间的分隔线");
const DIAGRAM_DIVIDER: Phrase =
    phrase!("Divider between stage and diagram", "舞台与时空图之间的分隔线");
const INSPECTOR_DIVIDER: Phrase =
    phrase!("Divider between inspector and lists", "详情与列表之间的分隔线");
const LISTS: Phrase = phrase!("Lists", "列表");
const RESTORE_VIEWS: Phrase = phrase!("Restore all views", "还原所有视图");
const PRESENT: Phrase = phrase!("Present: stage and explanation only", "演示：只显示舞台和解说");

#[derive(PartialEq, Properties)]
pub struct LayoutProps {
    pub state: PageState,
}

/// Arranges the network view, panels and timeline of a run, or shows a loading message until a run
/// is open.
#[component]
pub fn RunLayout(props: &LayoutProps) -> Html {
    let page = &use_page_context();
    let narrow = use_is_narrow_layout();
    let places = use_node_ref();
    let pictures = use_node_ref();
    let reasons = use_node_ref();
    // The drawings update on every frame. Text is throttled to a readable rate.
    let state = &props.state;
    let latest = (state.run_view().cloned(), state.log.clone());
    let calm: [_; THROTTLED_REGIONS] = use_throttle(latest, state.playback.playing, THROTTLE_MS);
    let Some(view) = state.run_view() else {
        return html! {
            <main class="waiting"><p role="status">{ texts::LOADING_RUN_TEXT.say(state.language) }</p></main>
        };
    };
    let [captions, room, lists, time] = calm.each_ref().map(|(calm, log)| RegionRenderer {
        session: &page.session,
        state,
        view: calm.as_ref().unwrap_or(view),
        log,
    });
    let diagram = diagram(state, view);
    let picture = match narrow && state.prefers_diagram() {
        true => {
            html! { <div class="stage"><div class="stage-room">{ diagram.clone() }</div></div> }
        }
        false => render_network_view(state, view, captions.view),
    };
    let stage = html! { <>{ picture }{ captions.game() }{ captions.properties() }</> };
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
    let lesson = room.side_text();
    let is_open = |panel: Pane| lesson.is_none() && state.layout.panes.contains(&panel);
    let below = match &lesson {
        Some(_) => Some(lists.under_stage(diagram)),
        None => is_open(Pane::Diagram).then_some(diagram),
    };
    let [inspector, tabs] = [Pane::Inspector, Pane::Tabs].map(is_open);
    let has_panels = lesson.is_none();
    // Lines of a program are longer than those of a text.
    let is_written = state.course.open_lesson.is_none() && view.program.is_some();
    let usual = if is_written { 58 } else { 70 };
    // Beside a lesson or program, the diagram shares its area with tabs.
    let above = if has_panels { 64 } else { 60 };
    let is_beside = lesson.is_some() || inspector || tabs;
    let class = classes!(
        "places",
        below.is_some().then_some("with-diagram"),
        is_beside.then_some("with-panels")
    );
    html! {
        <>
            <main ref={places.clone()} {class} data-alone={state.layout.maximized.map(Pane::name)}>
                <div ref={pictures.clone()} class="pictures">
                    { room.pane(Pane::Stage, texts::NETWORK_VIEW_TITLE, stage) }
                    if let Some(below) = below {
                        <Divider key={above} name="pictures" label={DIAGRAM_DIVIDER.say(language)} upright={false}
                            usual={above} low={25} high={85} room={pictures} />
                        { room.pane(Pane::Diagram, texts::DIAGRAM_TITLE, below) }
                    }
                </div>
                if is_beside {
                    <Divider key={usual} name="places" label={SIDEBAR_DIVIDER.say(language)} upright={true}
                        usual={usual} low={40} high={82} room={places} />
                    <div ref={reasons.clone()}
                        class={classes!("reasons", lesson.is_some().then_some("reading"))}>
                        { lesson }
                        if inspector {
                            { room.pane(Pane::Inspector, texts::INSPECTOR_TITLE, room.inspector()) }
                        }
                        if inspector && tabs {
                            <Divider name="reasons" label={INSPECTOR_DIVIDER.say(language)} upright={false}
                                usual={62} low={45} high={85} room={reasons} />
                        }
                        if tabs { { room.pane(Pane::Tabs, LISTS, lists.tabbed()) } }
                    </div>
                }
            </main>
            { time.timeline(has_panels.then(|| state.layout.panes.clone())) }
        </>
    }
}

fn diagram(state: &PageState, view: &IdentityRc<RunView>) -> Html {
    html! {
        <Diagram theme={state.theme} view={view.clone()} log={state.log.clone()}
            hovered_step={state.selection.hovered_step} highlight={state.selection.highlight.clone()} />
    }
}

/// The number of page regions that refresh at their own reduced rate during playback: captions and
/// properties, inspector, lists, and timeline.
const THROTTLED_REGIONS: usize = 4;

/// Renders the text panels of one page region from a copy of the run that updates less often during
/// playback.
struct RegionRenderer<'a> {
    session: &'a SessionHandle,
    state: &'a PageState,
    view: &'a IdentityRc<RunView>,
    log: &'a IdentityRc<EventCache>,
}

impl RegionRenderer<'_> {
    fn session(&self) -> SessionHandle {
        self.session.clone()
    }

    /// Wraps a view in its pane, with a button that maximizes or restores it.
    fn pane(&self, place: Pane, title: Phrase, view: Html) -> Html {
        let language = self.state.language;
        let is_alone = self.state.layout.maximized == Some(place);
        let (icon, label, key_hint) = match (is_alone, place) {
            (true, _) => (icons::restore(), RESTORE_VIEWS.say(language).to_owned(), Some("Esc")),
            (_, Pane::Stage) => (icons::maximize(), PRESENT.say(language).to_owned(), Some("F")),
            _ => (
                icons::maximize(),
                texts::maximize_button_label(language, title.say(language)),
                None,
            ),
        };
        let session = self.session();
        let to = (!is_alone).then_some(place);
        let onclick = Callback::from(move |()| match place {
            Pane::Stage => layout::set_presentation_mode(&session, to.is_some()),
            _ => session.dispatch(LayoutAction::Maximize(to)),
        });
        html! {
            <div class={classes!("place", format!("place-{}", place.name()))}>
                <IconButton class="alone-button" {icon} {label} key_hint={key_hint.map(AttrValue::from)} {onclick} />
                { view }
            </div>
        }
    }

    /// The timeline. It has buttons that toggle the panels if `panels` is `Some`.
    fn timeline(&self, panels: Option<Vec<Pane>>) -> Html {
        let state = self.state;
        html! {
            <Timeline view={self.view.clone()} playing={state.playback.playing} speed={state.playback.speed}
                searching={state.playback.running_until.as_ref().map(|(_, from)| *from)} {panels} />
        }
    }

    /// The text beside the run: a lesson, or the editor of a user-written protocol.
    fn side_text(&self) -> Option<Html> {
        self.lesson().or_else(|| self.program())
    }

    fn program(&self) -> Option<Html> {
        let program = self.view.program.clone()?;
        let task =
            match self.state.course.open_question.as_ref().filter(|asked| asked.allows_editing()) {
                Some(asked) => match asked.start.as_ref().and_then(|start| start.program.clone()) {
                    Some(original) => Some(ProgramTask { link: asked.opened.clone(), original }),
                    // The view is still that of the previous run.
                    None => return Some(html! { <section class="panel lesson program" /> }),
                },
                None => None,
            };
        let key = task.as_ref().map(|task| task.link.clone()).unwrap_or_default();
        Some(
            html! { <ProgramPanel {key} {program} {task} restarts={self.session.worker_restart_count()} /> },
        )
    }

    fn lesson(&self) -> Option<Html> {
        let reading = self.state.course.open_lesson.clone()?;
        Some(html! {
            <LessonPanel {reading} beside={LessonSubject::from_run(self.view)} />
        })
    }

    fn game(&self) -> Html {
        // The key resets the score and the computer player for each new game.
        let key = format!("{}/{}", lesson_section_key(self.state), self.view.processes.len());
        html! {
            <>
                if is_flp_game(self.view) {
                    <FlpGame {key} view={self.view.clone()} playing={self.state.playback.playing} />
                }
                if let Some(curve) = self.view.curve.clone() { <TimeSeriesChart {curve} now={self.view.now} /> }
            </>
        }
    }

    fn properties(&self) -> Html {
        html! {
            <PropertyList view={self.view.clone()} highlight={self.state.selection.highlight.clone()} />
        }
    }

    fn inspector(&self) -> Html {
        html! {
            <Inspector view={self.view.clone()} log={self.log.clone()}
                selected={self.state.selection.selected.clone()} />
        }
    }

    fn events(&self) -> Html {
        let state = self.state;
        html! {
            <EventList view={self.view.clone()} log={self.log.clone()} hovered_step={state.selection.hovered_step}
                highlight={state.selection.highlight.clone()} />
        }
    }

    fn pending(&self) -> Html {
        let state = self.state;
        html! {
            <PendingEventList view={self.view.clone()} refusals={state.refusals.clone()}
                playing={state.playback.playing} />
        }
    }

    fn matrix(&self) -> Html {
        let state = self.state;
        html! {
            <MessageMatrixPanel view={self.view.clone()} matrix={state.matrix.clone()}
                playing={state.playback.playing} />
        }
    }

    fn has_ledger(&self) -> bool {
        self.view.ledger.is_some()
    }

    fn ledger(&self) -> Html {
        html! {
            <LogPanel view={self.view.clone()} />
        }
    }

    /// Returns the panels available for this run. The program editor is one of them only while a
    /// lesson occupies the sidebar.
    fn panels(&self) -> impl Iterator<Item = Panel> {
        Panel::ALL.into_iter().filter(|panel| match panel {
            Panel::Program => {
                self.view.program.is_some() && self.state.course.open_lesson.is_some()
            }
            Panel::Log => self.has_ledger(),
            _ => true,
        })
    }

    /// Renders a panel. Returns `None` if the run lacks it, and for the diagram, which the caller
    /// renders on every frame.
    fn panel(&self, panel: Panel) -> Option<Html> {
        match panel {
            Panel::Program => self.program(),
            Panel::Diagram => None,
            Panel::Inspector => Some(self.inspector()),
            Panel::Events => Some(self.events()),
            Panel::Pending => Some(self.pending()),
            Panel::Matrix => Some(self.matrix()),
            Panel::Log => self.has_ledger().then(|| self.ledger()),
        }
    }

    /// A tab for each of `panels`, above the content of the active one. The first tab is active if
    /// `active` is none of them.
    fn with_tabs(
        &self,
        label: Phrase,
        panels: Vec<Panel>,
        active: Option<Panel>,
        action: fn(Panel) -> LayoutAction,
        content: Html,
    ) -> Html {
        let language = self.state.language;
        let open = panels.iter().position(|panel| Some(*panel) == active).unwrap_or(0);
        let words: Vec<AttrValue> =
            panels.iter().map(|it| it.title().say(language).into()).collect();
        let title = words.get(open).cloned();
        let session = self.session();
        let onopen = Callback::from(move |index: usize| {
            if let Some(panel) = panels.get(index) {
                session.dispatch(action(*panel));
            }
        });
        html! {
            <>
                <Tabs label={label.say(language)} {words} {open} {onopen} />
                <div class="tab-panel" role="tabpanel" aria-label={title}>{ content }</div>
            </>
        }
    }

    /// Renders the pane with tabs for events, upcoming events, message counts and the replicated
    /// log.
    fn tabbed(&self) -> Html {
        let tab = self.state.layout.tab;
        let panels = self.panels().filter(|panel| panel.is_tabbed()).collect();
        let content = self.panel(tab).unwrap_or_else(|| self.events());
        self.with_tabs(LISTS, panels, Some(tab), LayoutAction::ShowTab, content)
    }

    /// Renders the panel that is open below the network view, if any.
    fn open_panel(&self) -> Option<Html> {
        self.panel(self.state.layout.drawer?)
    }

    /// Renders the area below the network view while a lesson or program fills the sidebar: the
    /// diagram or another panel.
    fn under_stage(&self, diagram: Html) -> Html {
        let layout = &self.state.layout;
        let usual = || {
            self.program().filter(|_| {
                self.state.course.open_lesson.is_some() && !layout.has_dialog_or_drawer()
            })
        };
        let view = self.open_panel().or_else(usual).unwrap_or(diagram);
        self.with_tabs(
            BELOW,
            self.panels().collect(),
            layout.drawer,
            LayoutAction::OpenDrawer,
            view,
        )
    }

    /// Renders the single panel below the network view on a narrow screen.
    fn drawer(&self, diagram: Html) -> Html {
        let open = match self.state.layout.drawer {
            Some(Panel::Diagram) => diagram,
            _ => self.open_panel().or_else(|| self.side_text()).unwrap_or_default(),
        };
        html! { <div class="drawer">{ open }</div> }
    }

    /// The tab bar that opens panels in the narrow layout.
    fn tabs(&self) -> Html {
        let tab = |panel: Panel| {
            let session = self.session();
            let onclick = Callback::from(move |_: MouseEvent| {
                session.dispatch(LayoutAction::ToggleDrawer(panel))
            });
            let is_open = self.state.layout.drawer == Some(panel);
            html! {
                <button type="button" class="tab" aria-expanded={is_open.to_string()} {onclick}>
                    { panel.title().say(self.state.language) }
                </button>
            }
        };
        let views = self.panels().map(tab);
        html! { <nav class="tabs" aria-label={LISTS.say(self.state.language)}>{ for views }</nav> }
    }
}

/// Returns a Yew key for the current lesson section, so that components are reset when the section
/// changes.
pub fn lesson_section_key(state: &PageState) -> String {
    let reading = state.course.open_lesson.as_ref();
    reading.map(|reading| format!("{}/{}", reading.id, reading.beat)).unwrap_or_default()
}
