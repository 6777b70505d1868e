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

use self::actions::DeedsPanel;
use self::dissemination::WaveLine;
use self::hooks::{use_begun, use_held, use_hops, use_look, use_present, use_tab, use_tidings};
use self::manual_lookup::HandPanel;
use self::metrics::{ComparePanel, MeasuresPanel};
use self::node::NodePanel;
use self::picture::{Gesture, Picture};
use self::route::RoutePanel;
use self::scene::Kind;
use self::status_bar::{bar, told};
use self::tabs::{COMPARE, MEASURES, NODE, PANELS, ROUTE, TABS, chooser, show_panel};
use crate::components::{Tabs, icons};
use crate::context::{Page, use_page};
use crate::course::lesson::{Beside, LessonPanel};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_narrow, use_shade};
use crate::session::Handle;
use crate::state::Reading;
use crate::state::overlay::{Overlay, is_set};
use crate::texts;
use bivalent_wire::overlay::{LaneView, OverlayView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const AIM: Phrase = phrase!("Look up a key", "查找一个键");
const AIMING: Phrase =
    phrase!("Choose a point on the ring as the key.", "点一下环上的某处，作为要查找的键。");
const RING: Phrase = phrase!("Ring", "环");
const PLANE: Phrase = phrase!("Plane", "平面");
const PICTURES: Phrase = phrase!("Which picture", "显示哪幅图");
const SHOW: Phrase = phrase!("Show the witness", "显示证据");
const WAITING: Phrase = phrase!("Opening the overlay", "正在打开覆盖网络");

#[derive(PartialEq, Properties)]
pub struct RingProps {
    pub theme: Theme,
    pub overlay: Overlay,
    /// The open lesson, if any.
    pub reading: Option<Reading>,
}

/// The ring and the plane, the side panels and the status bar.
#[component]
pub fn RingPage(props: &RingProps) -> Html {
    let page = &use_page();
    let Page { session, language, .. } = page;
    let overlay = &props.overlay;
    let (language, view) = (*language, &overlay.view);
    let (narrow, shade) = (use_narrow(), use_shade(props.theme));
    let open = use_state_eq(|| false);
    let kind = use_state_eq(|| Kind::Ring);
    let moment = use_state_eq(|| None::<u64>);
    let hops = use_hops(view.route.as_ref(), view.hand.is_some());
    let tidings = use_tidings(language, view);
    let held = view.hand.as_ref().filter(|hand| !hand.over).map(|hand| hand.at);
    let desk = use_selection(props, held);
    let Desk { chosen, pointed, aiming, tab } = &desk;
    let ongesture = {
        let (desk, session, overlay) = (desk.clone(), session.clone(), overlay.clone());
        Callback::from(move |gesture| desk.obey(&session, &overlay, held, gesture))
    };
    // While a node's tab is open, show its routing entries instead of the route, unless a lookup is
    // routed by hand.
    let routed = **tab != NODE || chosen.is_none() || view.hand.is_some();
    let picture = |kind: Kind| {
        html! {
            <Picture {kind} {shade} overlay={overlay.clone()} chosen={**chosen} pointed={**pointed}
                hops={routed.then_some(*hops)} moment={*moment} aiming={**aiming}
                told={told(language, view)} ongesture={ongesture.clone()} />
        }
    };
    let words: Vec<AttrValue> = TABS.iter().map(|word| word.say(language).into()).collect();
    // Beside a lesson the list scrolls and may have no focusable content, so it must be focusable
    // itself.
    let reached = props.reading.is_some().then_some("0");
    let lanes = html! {
        <section class="panel lanes" aria-label={texts::LANES.say(language)} tabindex={reached}>
            <p class="hidden narration" aria-live="polite">{ (*tidings).clone() }</p>
            <ul class="plain">{ for view.lanes.iter().map(|lane| lane_of(page, lane, tab)) }</ul>
        </section>
    };
    let panel = html! {
        <div class="panel overlay-panel" role="tabpanel" aria-label={TABS[**tab].say(language)}
            tabindex="0">
            { active_panel(session, overlay, &desk, &hops) }
        </div>
    };
    let tabs = html! {
        <Tabs label={PANELS.say(language)} {words} open={**tab}
            onopen={let tab = tab.setter(); Callback::from(move |to| show_panel(&tab, to))} />
    };
    let line = html! {
        <>
            { lookup_line(language, overlay, &desk, routed) }
            { for view.warnings.iter().map(|warning| html! {
                <p class="warning overlay-warning" role="alert">{ warning }</p>
            }) }
            if !view.wave.is_empty() {
                <WaveLine view={view.clone()} moment={*moment} onmoment={set(&moment)} />
            }
        </>
    };
    if let Some(reading) = &props.reading {
        let lesson = html! {
            <LessonPanel reading={reading.clone()} beside={Beside::overlay(view)} />
        };
        return html! {
            <>
                <main class="overlay-places overlay-lesson">
                    <div class="overlay-pictures">
                        { one_picture(overlay.outline.is_some(), language, &kind, &picture) }
                        { line }
                    </div>
                    if narrow {
                        <div class="lane-strip">{ lanes }</div>
                        <div class="drawer">
                            if *open { { panel } }
                            // Hide the lesson instead of unmounting it, so that it keeps its state.
                            <div class="under" hidden={*open}>{ lesson }</div>
                        </div>
                        { chooser(language, tab, &open) }
                    } else {
                        <div class="overlay-beside">{ tabs }{ panel }{ lanes }</div>
                        <div class="overlay-side reading">{ lesson }</div>
                    }
                </main>
                { bar(session, language, view) }
            </>
        };
    }
    html! {
        <>
            <main class="overlay-places">
                <div class="overlay-pictures">
                    if overlay.outline.is_none() {
                        <p class="waiting" role="status">{ WAITING.say(language) }</p>
                    } else if narrow {
                        { switch(language, &kind) }
                        { picture(*kind) }
                    } else {
                        { picture(Kind::Ring) }
                        { picture(Kind::Plane) }
                    }
                    { line }
                </div>
                <div class="overlay-side">
                    { lanes }
                    <div class="overlay-panels">{ tabs }{ panel }</div>
                </div>
            </main>
            { bar(session, language, view) }
        </>
    }
}

/// Creates the selection and keeps it in step with the overlay. `held` is the node that holds a
/// manually routed lookup.
#[hook]
fn use_selection(props: &RingProps, held: Option<u32>) -> Desk {
    let session = &use_page().session;
    let overlay = &props.overlay;
    let view = &overlay.view;
    let looked = looked_at(props);
    let chosen = use_state_eq(|| looked);
    let pointed = use_state_eq(|| None::<u32>);
    let aiming = use_state_eq(|| false);
    let tab = use_state_eq(|| if looked.is_some() { NODE } else { ROUTE });
    use_held(held, chosen.setter());
    use_begun(looked, chosen.setter(), tab.setter());
    use_present(view.nodes, &chosen);
    use_look(session, overlay, *chosen);
    use_tab(view, tab.setter());
    Desk { chosen, pointed, aiming, tab }
}

/// The content of the active tab.
fn active_panel(
    session: &Handle,
    overlay: &Overlay,
    desk: &Desk,
    hops: &UseStateHandle<usize>,
) -> Html {
    let view = &overlay.view;
    let Desk { chosen, tab, .. } = desk;
    let choose = {
        let desk = desk.clone();
        Callback::from(move |node| desk.choose(node))
    };
    // Selecting a hop's node keeps the route tab open.
    let look_at = {
        let chosen = chosen.setter();
        Callback::from(move |node| chosen.set(Some(node)))
    };
    let onpass = {
        let session = session.clone();
        Callback::from(move |node: u32| session.act(format!("pass.{node}")))
    };
    let onrandom = {
        let session = session.clone();
        Callback::from(move |node: u32| {
            if let Some(key) = browser::seed() {
                session.act(format!("route.{node}.{}", hex(key)));
            }
        })
    };
    match (**tab, &view.hand, &view.route) {
        (ROUTE, Some(hand), Some(route)) => html! {
            <HandPanel hand={hand.clone()} route={route.clone()}
                node={overlay.node.clone().filter(|node| node.node == hand.at)} {onpass} />
        },
        (ROUTE, ..) => html! {
            <RoutePanel view={view.clone()} hops={**hops} onhops={set(hops)}
                onnode={look_at} />
        },
        (NODE, ..) => html! {
            <NodePanel view={view.clone()}
                node={overlay.node.clone().filter(|node| Some(node.node) == **chosen)}
                onnode={choose} {onrandom} />
        },
        (MEASURES, ..) => html! { <MeasuresPanel view={view.clone()} /> },
        (COMPARE, ..) => html! {
            <ComparePanel compared={overlay.compared.clone()} />
        },
        _ => html! { <DeedsPanel view={view.clone()} /> },
    }
}

/// The button that starts a lookup, and the caption beside it.
fn lookup_line(language: Language, overlay: &Overlay, desk: &Desk, routed: bool) -> Html {
    let view = &overlay.view;
    let Desk { chosen, aiming, .. } = desk;
    let onaim = {
        let aiming = aiming.clone();
        Callback::from(move |_: MouseEvent| aiming.set(!*aiming))
    };
    let can_aim = chosen.is_some_and(|node| overlay.is_up(node));
    html! {
        <div class="overlay-line">
            <button type="button" class="chip aim" aria-pressed={aiming.to_string()}
                disabled={!can_aim} onclick={onaim}>
                { AIM.say(language) }
            </button>
            <p class="overlay-caption" aria-live="polite">
                if **aiming {
                    { AIMING.say(language) }
                } else {
                    { caption(language, view, **chosen, routed) }
                }
            </p>
        </div>
    }
}

/// The selection state that the pictures and panels share.
#[derive(Clone)]
struct Desk {
    chosen: UseStateHandle<Option<u32>>,
    pointed: UseStateHandle<Option<u32>>,
    /// True if the next click picks the key to look up.
    aiming: UseStateHandle<bool>,
    tab: UseStateHandle<usize>,
}

impl Desk {
    fn choose(&self, node: u32) {
        self.chosen.set(Some(node));
        self.tab.set(NODE);
    }

    /// Handles input from a picture. `held` is the node that holds a lookup which is routed by
    /// hand.
    fn obey(&self, session: &Handle, overlay: &Overlay, held: Option<u32>, gesture: Gesture) {
        match gesture {
            Gesture::Point(node) => self.pointed.set(node),
            Gesture::Node(node) if *self.aiming => {
                self.look_up(session, overlay, id(overlay, node))
            }
            Gesture::Node(node) if held.is_some_and(|at| at != node) => {
                session.act(format!("pass.{node}"));
            }
            Gesture::Node(node) => self.choose(node),
            Gesture::Place(top) => self.look_up(session, overlay, top),
            Gesture::LookUp(node) => self.look_up(session, overlay, id(overlay, node)),
            Gesture::Move(node, x, y) => session.act(format!("move.{node}.{x}.{y}")),
            Gesture::Toggle(node) => {
                let verb = if overlay.is_up(node) { "kill" } else { "revive" };
                session.act(format!("{verb}.{node}"));
            }
        }
    }

    /// Looks up `key` from the selected node, if that node is up.
    fn look_up(&self, session: &Handle, overlay: &Overlay, key: u32) {
        if let Some(from) = self.chosen.filter(|node| overlay.is_up(*node)) {
            self.aiming.set(false);
            self.tab.set(ROUTE);
            session.act(format!("route.{from}.{}", hex(key)));
        }
    }
}

/// Returns the top 32 bits of a node's identifier.
fn id(overlay: &Overlay, node: u32) -> u32 {
    let ids = overlay.outline.as_ref().map(|outline| &outline.ids);
    ids.and_then(|ids| ids.get(node as usize)).copied().unwrap_or_default()
}

/// Returns the node that the current lesson beat selects initially.
fn looked_at(props: &RingProps) -> Option<u32> {
    let reading = props.reading.as_ref()?;
    reading.lesson.as_ref()?.beats.get(reading.beat)?.look
}

/// The single picture shown beside a lesson, with a switch between ring and plane.
fn one_picture(
    is_there: bool,
    language: Language,
    kind: &UseStateHandle<Kind>,
    picture: &impl Fn(Kind) -> Html,
) -> Html {
    if !is_there {
        return html! { <p class="waiting" role="status">{ WAITING.say(language) }</p> };
    }
    html! { <>{ switch(language, kind) }{ picture(**kind) }</> }
}

/// Formats an identifier's top 32 bits for an intervention.
fn hex(top: u32) -> String {
    format!("{top:08x}")
}

fn set<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

/// The switch between ring and plane, for layouts with one picture.
fn switch(language: Language, kind: &UseStateHandle<Kind>) -> Html {
    let button = |word: Phrase, to: Kind| {
        let (pressed, kind) = (**kind == to, kind.setter());
        let onclick = Callback::from(move |_: MouseEvent| kind.set(to));
        html! {
            <button type="button" class="chip" aria-pressed={pressed.to_string()} {onclick}>
                { word.say(language) }
            </button>
        }
    };
    html! {
        <div class="overlay-switch" role="group" aria-label={PICTURES.say(language)}>
            { button(RING, Kind::Ring) }
            { button(PLANE, Kind::Plane) }
        </div>
    }
}

/// Returns the outcome of the displayed lookup, or a hint on what to do next.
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
        Some(node) if !is_set(&view.up, node) => say!(
            language,
            "Node #{node} does not answer. Look up keys from another node, or bring it back.",
            "节点 #{node} 没有响应：请从别的节点查找键，或让它恢复。"
        ),
        Some(node) => say!(
            language,
            "Node #{node} is chosen. Now choose a point on the ring as the key to look up.",
            "已选择节点 #{node}。再点一下环上的某处，作为要查找的键。"
        ),
    }
}

fn lane_of(page: &Page, lane: &LaneView, tab: &UseStateHandle<usize>) -> Html {
    let language = page.language;
    let witness = lane.witness.clone().map(|act| {
        let (session, tab) = (page.session.clone(), tab.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            // Open the route tab even if the witness is the latest lookup, which the node tab would
            // hide.
            tab.set(ROUTE);
            session.act(act.clone());
        });
        html! { <button type="button" class="chip" {onclick}>{ SHOW.say(language) }</button> }
    });
    html! {
        <li class="lane" key={lane.name.clone()}>
            <div class="lane-head">
                { icons::verdict(lane.status) }
                <span class="lane-title">{ &lane.title }</span>
                <span class={classes!("verdict-word", format!("verdict-{}", lane.status))}>
                    { lane.status.title().say(language) }
                </span>
            </div>
            <p class="lane-why">{ &lane.why }</p>
            if let Some(witness) = witness { <p class="lane-witness">{ witness }</p> }
        </li>
    }
}
