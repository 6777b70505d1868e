//! The page of an overlay network: all nodes on the identifier ring and in the plane, with panels
//! for routes, nodes and measurements.

mod actions;
mod background;
mod bitmap;
mod brush;
mod camera;
mod chart;
mod dissemination;
pub mod embedded;
mod foreground;
mod hooks;
mod manual_lookup;
mod metrics;
mod node;
mod picture;
mod route;
mod scene;
mod status_bar;
mod tabs;
mod units;

use self::actions::ActionsPanel;
use self::dissemination::DisseminationSlider;
use self::hooks::{
    use_automatic_tab_switch, use_clear_invalid_selection, use_fetch_node,
    use_follow_manual_lookup, use_node_selection_from_lesson, use_verdict_announcement,
    use_visible_hops,
};
use self::manual_lookup::ManualRoutePanel;
use self::metrics::{ComparePanel, MeasurementsPanel};
use self::node::NodePanel;
use self::picture::{OverlayPicture, PictureInput};
use self::route::RoutePanel;
use self::scene::PictureKind;
use self::status_bar::{describe_live_nodes, status_bar};
use self::tabs::{
    COMPARE_TAB, MEASUREMENTS_TAB, NODE_TAB, PANELS_LABEL, ROUTE_TAB, TAB_TITLES, drawer_tabs,
    show_panel,
};
use crate::components::{Tabs, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::lesson::{LessonPanel, LessonSubject};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_is_narrow_layout, use_resolved_theme};
use crate::session::SessionHandle;
use crate::state::OpenLesson;
use crate::state::overlay::{OverlayState, is_bit_set};
use crate::texts;
use bivalent_wire::overlay::{OverlayPropertyStatus, OverlayView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const PICK_KEY: Phrase = phrase!("Look up a key", "查找一个键");
const PICK_KEY_HINT: Phrase =
    phrase!("Choose a point on the ring as the key.", "点一下环上的某处，作为要查找的键。");
const RING: Phrase = phrase!("Ring", "环");
const PLANE: Phrase = phrase!("Plane", "平面");
const PICTURES: Phrase = phrase!("View", "视图");
const SHOW: Phrase = phrase!("Show the witness", "显示证据");
const LOADING: Phrase = phrase!("Opening the overlay", "正在打开覆盖网络");

#[derive(PartialEq, Properties)]
pub struct OverlayPageProps {
    pub theme: Theme,
    pub overlay: OverlayState,
    /// The open lesson, if any.
    pub reading: Option<OpenLesson>,
}

/// The page of an overlay network: its nodes on the identifier ring and in the plane, the side
/// panels and the status bar.
#[component]
pub fn OverlayPage(props: &OverlayPageProps) -> Html {
    let page = &use_page_context();
    let PageContext { session, language, .. } = page;
    let overlay = &props.overlay;
    let language = *language;
    let view = &overlay.view;
    let narrow = use_is_narrow_layout();
    let shade = use_resolved_theme(props.theme);
    let open = use_state_eq(|| false);
    let kind = use_state_eq(|| PictureKind::Ring);
    let moment = use_state_eq(|| None::<u64>);
    let hops = use_visible_hops(view.route.as_ref(), view.hand.is_some());
    let announcement = use_verdict_announcement(language, view);
    let held = view.hand.as_ref().filter(|hand| !hand.over).map(|hand| hand.at);
    let selection = use_selection(props, held);
    let OverlaySelection { selected, hovered, is_picking_key, tab } = &selection;
    let ongesture = {
        let selection = selection.clone();
        let session = session.clone();
        let overlay = overlay.clone();
        Callback::from(move |gesture| selection.handle_input(&session, &overlay, held, gesture))
    };
    // While a node's tab is open, show its routing entries instead of the route, unless a lookup is
    // routed by hand.
    let routed = **tab != NODE_TAB || selected.is_none() || view.hand.is_some();
    let picture = |kind: PictureKind| {
        html! {
            <OverlayPicture {kind} {shade} overlay={overlay.clone()} selected={**selected} hovered={**hovered}
                hops={routed.then_some(*hops)} moment={*moment} aiming={**is_picking_key}
                summary={describe_live_nodes(language, view)} ongesture={ongesture.clone()} />
        }
    };
    let words: Vec<AttrValue> = TAB_TITLES.iter().map(|word| word.say(language).into()).collect();
    // Beside a lesson the list scrolls and may have no focusable content, so it must be focusable
    // itself.
    let reached = props.reading.is_some().then_some("0");
    let properties = html! {
        <section class="panel lanes" aria-label={texts::PROPERTIES_TITLE.say(language)} tabindex={reached}>
            <p class="hidden narration" aria-live="polite">{ (*announcement).clone() }</p>
            <ul class="plain">{ for view.lanes.iter().map(|property| property_row(page, property, tab)) }</ul>
        </section>
    };
    let panel = html! {
        <div class="panel overlay-panel" role="tabpanel" aria-label={TAB_TITLES[**tab].say(language)}
            tabindex="0">
            { active_panel(session, overlay, &selection, &hops) }
        </div>
    };
    let tabs = html! {
        <Tabs label={PANELS_LABEL.say(language)} {words} open={**tab}
            onopen={let tab = tab.setter(); Callback::from(move |to| show_panel(&tab, to))} />
    };
    let line = html! {
        <>
            { lookup_line(language, overlay, &selection, routed) }
            { for view.warnings.iter().map(|warning| html! {
                <p class="warning overlay-warning" role="alert">{ warning }</p>
            }) }
            if !view.wave.is_empty() {
                <DisseminationSlider view={view.clone()} moment={*moment} onmoment={set(&moment)} />
            }
        </>
    };
    if let Some(reading) = &props.reading {
        let lesson = html! {
            <LessonPanel reading={reading.clone()} beside={LessonSubject::from_overlay(view)} />
        };
        return html! {
            <>
                <main class="overlay-places overlay-lesson">
                    <div class="overlay-pictures">
                        { one_picture(overlay.outline.is_some(), language, &kind, &picture) }
                        { line }
                    </div>
                    if narrow {
                        <div class="lane-strip">{ properties }</div>
                        <div class="drawer">
                            if *open { { panel } }
                            // Hide the lesson instead of unmounting it, so that it keeps its state.
                            <div class="under" hidden={*open}>{ lesson }</div>
                        </div>
                        { drawer_tabs(language, tab, &open) }
                    } else {
                        <div class="overlay-beside">{ tabs }{ panel }{ properties }</div>
                        <div class="overlay-side reading">{ lesson }</div>
                    }
                </main>
                { status_bar(session, language, view) }
            </>
        };
    }
    html! {
        <>
            <main class="overlay-places">
                <div class="overlay-pictures">
                    if overlay.outline.is_none() {
                        <p class="waiting" role="status">{ LOADING.say(language) }</p>
                    } else if narrow {
                        { picture_switch(language, &kind) }
                        { picture(*kind) }
                    } else {
                        { picture(PictureKind::Ring) }
                        { picture(PictureKind::Plane) }
                    }
                    { line }
                </div>
                <div class="overlay-side">
                    { properties }
                    <div class="overlay-panels">{ tabs }{ panel }</div>
                </div>
            </main>
            { status_bar(session, language, view) }
        </>
    }
}

/// Creates the selection state and keeps it valid as the overlay network changes. `held` is the
/// node at which a manually routed lookup waits.
#[hook]
fn use_selection(props: &OverlayPageProps, held: Option<u32>) -> OverlaySelection {
    let session = &use_page_context().session;
    let overlay = &props.overlay;
    let view = &overlay.view;
    let looked = lesson_node(props);
    let selected = use_state_eq(|| looked);
    let hovered = use_state_eq(|| None::<u32>);
    let is_picking_key = use_state_eq(|| false);
    let tab = use_state_eq(|| if looked.is_some() { NODE_TAB } else { ROUTE_TAB });
    use_follow_manual_lookup(held, selected.setter());
    use_node_selection_from_lesson(looked, selected.setter(), tab.setter());
    use_clear_invalid_selection(view.nodes, &selected);
    use_fetch_node(session, overlay, *selected);
    use_automatic_tab_switch(view, tab.setter());
    OverlaySelection { selected, hovered, is_picking_key, tab }
}

/// The content of the active tab.
fn active_panel(
    session: &SessionHandle,
    overlay: &OverlayState,
    selection: &OverlaySelection,
    hops: &UseStateHandle<usize>,
) -> Html {
    let view = &overlay.view;
    let OverlaySelection { selected, tab, .. } = selection;
    let choose = {
        let selection = selection.clone();
        Callback::from(move |node| selection.select(node))
    };
    // Selecting a hop's node keeps the route tab open.
    let look_at = {
        let selected = selected.setter();
        Callback::from(move |node| selected.set(Some(node)))
    };
    let onpass = {
        let session = session.clone();
        Callback::from(move |node: u32| session.apply_action_text(format!("pass.{node}")))
    };
    let onrandom = {
        let session = session.clone();
        Callback::from(move |node: u32| {
            if let Some(key) = browser::random_seed() {
                session.apply_action_text(format!("route.{node}.{}", hex(key)));
            }
        })
    };
    match (**tab, &view.hand, &view.route) {
        (ROUTE_TAB, Some(hand), Some(route)) => html! {
            <ManualRoutePanel hand={hand.clone()} route={route.clone()}
                node={overlay.node.clone().filter(|node| node.node == hand.at)} {onpass} />
        },
        (ROUTE_TAB, ..) => html! {
            <RoutePanel view={view.clone()} hops={**hops} onhops={set(hops)}
                onnode={look_at} />
        },
        (NODE_TAB, ..) => html! {
            <NodePanel view={view.clone()}
                node={overlay.node.clone().filter(|node| Some(node.node) == **selected)}
                onnode={choose} {onrandom} />
        },
        (MEASUREMENTS_TAB, ..) => html! { <MeasurementsPanel view={view.clone()} /> },
        (COMPARE_TAB, ..) => html! {
            <ComparePanel compared={overlay.comparison.clone()} />
        },
        _ => html! { <ActionsPanel view={view.clone()} /> },
    }
}

/// The button that starts a lookup, and the caption beside it.
fn lookup_line(
    language: Language,
    overlay: &OverlayState,
    selection: &OverlaySelection,
    routed: bool,
) -> Html {
    let view = &overlay.view;
    let OverlaySelection { selected, is_picking_key, .. } = selection;
    let onaim = {
        let is_picking_key = is_picking_key.clone();
        Callback::from(move |_: MouseEvent| is_picking_key.set(!*is_picking_key))
    };
    let can_aim = selected.is_some_and(|node| overlay.is_up(node));
    html! {
        <div class="overlay-line">
            <button type="button" class="chip aim" aria-pressed={is_picking_key.to_string()}
                disabled={!can_aim} onclick={onaim}>
                { PICK_KEY.say(language) }
            </button>
            <p class="overlay-caption" aria-live="polite">
                if **is_picking_key {
                    { PICK_KEY_HINT.say(language) }
                } else {
                    { caption(language, view, **selected, routed) }
                }
            </p>
        </div>
    }
}

/// The selection state that the pictures and panels share.
#[derive(Clone)]
struct OverlaySelection {
    selected: UseStateHandle<Option<u32>>,
    hovered: UseStateHandle<Option<u32>>,
    /// True if the next click picks the key to look up.
    is_picking_key: UseStateHandle<bool>,
    tab: UseStateHandle<usize>,
}

impl OverlaySelection {
    fn select(&self, node: u32) {
        self.selected.set(Some(node));
        self.tab.set(NODE_TAB);
    }

    /// Handles input from the ring or plane view. `held` is the node at which a manually routed
    /// lookup waits.
    fn handle_input(
        &self,
        session: &SessionHandle,
        overlay: &OverlayState,
        held: Option<u32>,
        gesture: PictureInput,
    ) {
        match gesture {
            PictureInput::Hover(node) => self.hovered.set(node),
            PictureInput::ClickNode(node) if *self.is_picking_key => {
                self.look_up(session, overlay, id_prefix(overlay, node))
            }
            PictureInput::ClickNode(node) if held.is_some_and(|at| at != node) => {
                session.apply_action_text(format!("pass.{node}"));
            }
            PictureInput::ClickNode(node) => self.select(node),
            PictureInput::ClickRing(top) => self.look_up(session, overlay, top),
            PictureInput::LookUp(node) => self.look_up(session, overlay, id_prefix(overlay, node)),
            PictureInput::Move(node, x, y) => {
                session.apply_action_text(format!("move.{node}.{x}.{y}"))
            }
            PictureInput::Toggle(node) => {
                let verb = if overlay.is_up(node) { "kill" } else { "revive" };
                session.apply_action_text(format!("{verb}.{node}"));
            }
        }
    }

    /// Looks up `key` from the selected node, if that node is up.
    fn look_up(&self, session: &SessionHandle, overlay: &OverlayState, key: u32) {
        if let Some(from) = self.selected.filter(|node| overlay.is_up(*node)) {
            self.is_picking_key.set(false);
            self.tab.set(ROUTE_TAB);
            session.apply_action_text(format!("route.{from}.{}", hex(key)));
        }
    }
}

/// Returns the top 32 bits of a node's identifier.
fn id_prefix(overlay: &OverlayState, node: u32) -> u32 {
    let ids = overlay.outline.as_ref().map(|outline| &outline.ids);
    ids.and_then(|ids| ids.get(node as usize)).copied().unwrap_or_default()
}

/// Returns the node that the current lesson section selects initially.
fn lesson_node(props: &OverlayPageProps) -> Option<u32> {
    let reading = props.reading.as_ref()?;
    reading.lesson.as_ref()?.beats.get(reading.beat)?.look
}

/// The single picture shown beside a lesson, with a switch between ring and plane.
fn one_picture(
    is_there: bool,
    language: Language,
    kind: &UseStateHandle<PictureKind>,
    picture: &impl Fn(PictureKind) -> Html,
) -> Html {
    if !is_there {
        return html! { <p class="waiting" role="status">{ LOADING.say(language) }</p> };
    }
    html! { <>{ picture_switch(language, kind) }{ picture(**kind) }</> }
}

/// Formats an identifier's top 32 bits in hexadecimal, as commands to the engine expect.
fn hex(top: u32) -> String {
    format!("{top:08x}")
}

fn set<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

/// The switch between ring and plane, for layouts with one picture.
fn picture_switch(language: Language, kind: &UseStateHandle<PictureKind>) -> Html {
    let button = |word: Phrase, to: PictureKind| {
        let pressed = **kind == to;
        let kind = kind.setter();
        let onclick = Callback::from(move |_: MouseEvent| kind.set(to));
        html! {
            <button type="button" class="chip" aria-pressed={pressed.to_string()} {onclick}>
                { word.say(language) }
            </button>
        }
    };
    html! {
        <div class="overlay-switch" role="group" aria-label={PICTURES.say(language)}>
            { button(RING, PictureKind::Ring) }
            { button(PLANE, PictureKind::Plane) }
        </div>
    }
}

/// Returns the result of the displayed lookup, or a hint on what to do next.
fn caption(language: Language, view: &OverlayView, chosen: Option<u32>, routed: bool) -> String {
    if let Some(route) = view.route.as_ref().filter(|_| routed) {
        let outcome = &route.outcome;
        return match chosen {
            Some(_) => outcome.clone(),
            None => say!(
                language,
                "{outcome}. To look up another key, choose a node first.",
                "{outcome}。要查找别的键，请先选择一个节点。"
            ),
        };
    }
    match chosen {
        None => say!(
            language,
            "Choose a node to see which nodes it knows.",
            "点一个节点，看看它认识哪些节点。"
        ),
        Some(node) if !is_bit_set(&view.up, node) => say!(
            language,
            "Node #{node} is down. Look up keys from another node, or restart it.",
            "节点 #{node} 已失效：请从别的节点查找键，或重启它。"
        ),
        Some(node) => say!(
            language,
            "Node #{node} is selected. Now choose a point on the ring as the key to look up.",
            "已选择节点 #{node}。再点一下环上的某处，作为要查找的键。"
        ),
    }
}

fn property_row(
    page: &PageContext,
    property: &OverlayPropertyStatus,
    tab: &UseStateHandle<usize>,
) -> Html {
    let language = page.language;
    let witness = property.witness.clone().map(|act| {
        let session = page.session.clone();
        let tab = tab.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            // Open the route tab even if the example lookup is already the latest one, because the
            // node tab would hide it.
            tab.set(ROUTE_TAB);
            session.apply_action_text(act.clone());
        });
        html! { <button type="button" class="chip" {onclick}>{ SHOW.say(language) }</button> }
    });
    html! {
        <li class="lane" key={property.name.clone()}>
            <div class="lane-head">
                { icons::verdict(property.status) }
                <span class="lane-title">{ &property.title }</span>
                <span class={classes!("verdict-word", format!("verdict-{}", property.status))}>
                    { property.status.title().say(language) }
                </span>
            </div>
            <p class="lane-why">{ &property.why }</p>
            if let Some(witness) = witness { <p class="lane-witness">{ witness }</p> }
        </li>
    }
}
