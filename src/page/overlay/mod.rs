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
mod hooks;
mod key_form;
mod manual_lookup;
mod metrics;
mod node;
mod picture;
mod route;
mod scene;
mod status_bar;
mod tabs;
mod units;

use self::actions::actions_panel;
use self::dissemination::DisseminationSlider;
use self::hooks::{
    use_automatic_tab_switch, use_clear_invalid_selection, use_fetch_node,
    use_follow_manual_lookup, use_node_selection_from_lesson, use_verdict_announcement,
    use_visible_hops,
};
use self::key_form::KeyForm;
use self::manual_lookup::manual_route_panel;
use self::metrics::{ComparePanel, MeasurementsPanel};
use self::node::node_panel;
use self::picture::{OverlayPicture, PictureInput};
use self::route::route_panel;
use self::scene::PictureKind;
use self::status_bar::status_bar;
use self::tabs::{COMPARE_TAB, MEASUREMENTS_TAB, NODE_TAB, ROUTE_TAB, TAB_TITLES};
use crate::components::{
    PaneView, Panes, action_button, action_row, icons, state_setter, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_is_narrow_layout, use_resolved_theme};
use crate::session::SessionHandle;
use crate::state::overlay::OverlayState;
use crate::state::{LayoutState, OpenLesson, Pane};
use crate::texts;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::overlays::overlay::{OverlayPropertyStatus, SPREAD_SECONDS};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const PICK_KEY: Phrase = phrase!("Look up a key", "查找一个键");
const PICK_KEY_HINT: Phrase =
    phrase!("Choose a point on the ring as the key.", "点一下环上的某处，作为要查找的键。");
const RING: Phrase = phrase!("Ring", "环");
const BOTH: Phrase = phrase!("Ring and plane", "环与平面");
const PLANE: Phrase = phrase!("Plane", "平面");
const STABILIZE: Phrase = phrase!("Stabilize", "稳定化");
const MAINTAIN: Phrase = phrase!("Maintain", "维护");
const SHOW: Phrase = phrase!("Show the witness", "显示证据");
const LOADING: Phrase = phrase!("Opening the overlay", "正在打开覆盖网络");

#[derive(PartialEq, Properties)]
pub struct OverlayPageProps {
    pub theme: Theme,
    pub overlay: OverlayState,
    /// The open lesson, if any.
    pub reading: Option<OpenLesson>,
    /// True beside the text of a lesson or an exercise.
    pub is_on_card: bool,
    pub layout: LayoutState,
    /// The buttons that inject and remove bugs.
    pub bugs: Html,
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
    let kind = use_state_eq(|| PictureKind::Ring);
    let shows_panel = use_state_eq(|| None::<bool>);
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
    // A replayed event hides the lookup, until the user returns to that.
    let routed = routed && moment.is_none();
    let lookup = view.route.as_ref().map(|route| (route.from, route.key.clone()));
    use_effect_with(lookup.filter(|_| **tab == ROUTE_TAB), {
        let moment = moment.setter();
        move |lookup| {
            if lookup.is_some() {
                moment.set(None);
            }
        }
    });
    let picture = |kind: PictureKind| {
        html! {
            <OverlayPicture {kind} {shade} overlay={overlay.clone()} selected={**selected} hovered={**hovered}
                hops={routed.then_some(*hops)} moment={*moment} aiming={**is_picking_key} zooms_by_wheel=true
                ongesture={ongesture.clone()} />
        }
    };
    // Only Pastry chooses its routes by positions in the plane.
    let can_split = !narrow && !props.is_on_card && view.name == "pastry";
    let shows_both = props.layout.is_side_by_side && can_split;
    let kinds = [PictureKind::Ring, PictureKind::Plane];
    let first = PaneView {
        pane: Pane::First,
        titles: titles(if shows_both { &[BOTH] } else { &[RING, PLANE] }, page.language),
        open: usize::from(!shows_both && *kind == PictureKind::Plane),
        onopen: state_setter(&kind).reform(move |index: usize| kinds[index]),
        more: None,
        can_split,
        can_present: false,
        content: html! {
            <div class="overlay-pictures">
                if overlay.outline.is_none() {
                    <p class="waiting" role="status">{ LOADING.say(language) }</p>
                } else if shows_both {
                    { for kinds.map(picture) }
                } else {
                    <div key={usize::from(*kind == PictureKind::Plane)} class="overlay-single">{ picture(*kind) }</div>
                }
                { for view.warnings.iter().map(|warning| html! {
                    <p class="warning overlay-warning" role="alert">{ warning }</p>
                }) }
                if !view.wave.is_empty() && view.work.is_none() {
                    <DisseminationSlider view={view.clone()} moment={*moment} onmoment={state_setter(&moment)} />
                }
            </div>
        },
    };
    // Both sections scroll and may have no focusable content, so they must be focusable themselves.
    let second = PaneView {
        pane: Pane::Second,
        titles: titles(&TAB_TITLES, page.language),
        open: **tab,
        onopen: state_setter(tab),
        more: None,
        can_split: false,
        can_present: false,
        content: html! {
            <>
                <div class="panel overlay-panel" tabindex="0">
                    { active_panel(page, overlay, &selection, &hops, narrow) }
                </div>
                <section class="panel lanes" aria-label={texts::PROPERTIES_TITLE.say(language)} tabindex="0">
                    <p class="hidden narration" aria-live="polite">{ (*announcement).clone() }</p>
                    <ul class="plain">{ for view.properties.iter().map(|property| property_row(page, property, tab)) }</ul>
                </section>
            </>
        },
    };
    let status = html! {
        <div class="status-line">
            <p class="overlay-caption" aria-live="polite">
                if **is_picking_key {
                    { PICK_KEY_HINT.say(language) }
                } else {
                    { caption(language, overlay, **selected, routed) }
                }
            </p>
            if narrow { { embedded::verdict_line(language, view, &Figure::default()) } }
            if narrow && props.is_on_card {
                { view.properties.iter().find_map(|property| witness_button(page, property, tab)) }
            }
        </div>
    };
    let layout = &props.layout;
    // Beside a text, a phone has room for one pane.
    let (first, second) = match narrow && props.is_on_card {
        true => {
            let shows_second = shows_panel.unwrap_or(view.hand.is_some());
            (first.merge(second, shows_second, state_setter(&shows_panel).reform(Some)), None)
        }
        false => (first, Some(second)),
    };
    html! {
        <>
            { action_row(language, html! { <>{ actions(page, overlay, &selection) }{ props.bugs.clone() }</> }) }
            <Panes class="overlay-places" first={first.render(page, layout)} second={second.map(|pane| pane.render(page, layout))}
                {status} usual={if shows_both { 66 } else { 57 }} alone={layout.maximized} />
            { status_bar(page, view) }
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

/// The content of the active tab. The panels have keys, so that none inherits the elements of another.
fn active_panel(
    page: &PageContext,
    overlay: &OverlayState,
    selection: &OverlaySelection,
    hops: &UseStateHandle<usize>,
    narrow: bool,
) -> Html {
    let view = &overlay.view;
    let OverlaySelection { selected, tab, .. } = selection;
    let choose = {
        let selection = selection.clone();
        Callback::from(move |node| selection.select(node))
    };
    // Selecting a hop's node keeps the route tab open.
    let look_at = state_setter(selected).reform(Some);
    match **tab {
        ROUTE_TAB if let Some(panel) = manual_route_panel(page, overlay, narrow) => panel,
        ROUTE_TAB => html! {
            <>
                <KeyForm overlay={overlay.clone()} selected={**selected} />
                { route_panel(page.language, overlay, hops, &look_at) }
            </>
        },
        NODE_TAB => node_panel(page, overlay, **selected, &choose),
        MEASUREMENTS_TAB => html! { <MeasurementsPanel view={view.clone()} /> },
        COMPARE_TAB => html! { <ComparePanel compared={overlay.comparison.clone()} /> },
        _ => actions_panel(page, view),
    }
}

/// The main actions: look up a key, crash a node, repair the routing tables.
fn actions(page: &PageContext, overlay: &OverlayState, selection: &OverlaySelection) -> Html {
    let language = page.language;
    let view = &overlay.view;
    let node = overlay.source(*selection.selected);
    let onaim = {
        let selection = selection.clone();
        Callback::from(move |_: MouseEvent| {
            selection.selected.set(node);
            selection.is_picking_key.set(!*selection.is_picking_key);
        })
    };
    let act = |icon: Html, label: String, act: String| {
        action_button(icon, label, page.session.on_action_text(act))
    };
    let repair = if view.name == "chord" { STABILIZE } else { MAINTAIN };
    let crash = node.filter(|_| view.supports("kill")).map(|node| {
        let name = overlay.names().name(node);
        let label = say!(language, "Crash {name}", "使 {name} 崩溃");
        let spread =
            if view.arcs.is_empty() { String::new() } else { format!(";live.{SPREAD_SECONDS}") };
        act(icons::crash(), label, format!("kill.{node}{spread}"))
    });
    html! {
        <>
            <button type="button" class="button action aim" aria-pressed={selection.is_picking_key.to_string()}
                disabled={node.is_none()} onclick={onaim}>
                { icons::key() }<span>{ PICK_KEY.say(language) }</span>
            </button>
            { crash }
            if view.supports("repair") {
                { act(icons::redo(), repair.say(language).to_owned(), "repair".to_owned()) }
            }
        </>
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
    reading.lesson.as_ref()?.sections.get(reading.section)?.look
}

/// Formats an identifier's top 32 bits in hexadecimal, as commands to the engine expect.
fn hex(top: u32) -> String {
    format!("{top:08x}")
}

/// Returns the result of the displayed lookup, or a hint on what to do next.
fn caption(
    language: Language,
    overlay: &OverlayState,
    chosen: Option<u32>,
    routed: bool,
) -> String {
    if let Some(route) = overlay.view.route.as_ref().filter(|_| routed) {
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
    let name = chosen.map_or_default(|node| overlay.names().name(node));
    match chosen {
        None if !overlay.view.wave.is_empty() => say!(
            language,
            "The event goes to all slice leaders, then to the unit leaders, and then along each unit.",
            "事件先传给各切片领导者，再传给单元领导者，最后沿各单元传开。"
        ),
        None => say!(
            language,
            "Choose a node to see which nodes it knows.",
            "点一个节点，看看它认识哪些节点。"
        ),
        Some(node) if !overlay.is_up(node) => say!(
            language,
            "Node {name} is down. Look up keys from another node, or restart it.",
            "节点 {name} 已失效：请从别的节点查找键，或重启它。"
        ),
        Some(_) => say!(
            language,
            "Node {name} is selected. Now choose a point on the ring as the key to look up.",
            "已选择节点 {name}。再点一下环上的某处，作为要查找的键。"
        ),
    }
}

/// Renders the button that shows a lookup which violates the property, if there is one.
fn witness_button(
    page: &PageContext,
    property: &OverlayPropertyStatus,
    tab: &UseStateHandle<usize>,
) -> Option<Html> {
    property.witness.clone().map(|act| {
        let tab = tab.setter();
        let onclick = page.session.callback(move |session| {
            // Open the route tab even if the example lookup is already the latest one, because the
            // node tab would hide it.
            tab.set(ROUTE_TAB);
            session.apply_action_text(act.clone());
        });
        text_button("chip", SHOW.say(page.language), onclick)
    })
}

fn property_row(
    page: &PageContext,
    property: &OverlayPropertyStatus,
    tab: &UseStateHandle<usize>,
) -> Html {
    let language = page.language;
    let witness = witness_button(page, property, tab);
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

fn titles(tabs: &[Phrase], language: Language) -> Vec<String> {
    tabs.iter().map(|tab| tab.say(language).to_owned()).collect()
}

/// Starts a lookup of a random key at a node.
fn look_up_random_key(session: &SessionHandle, from: u32) {
    if let Some(key) = browser::random_seed() {
        session.apply_action_text(format!("route.{from}.{}", hex(key)));
    }
}
