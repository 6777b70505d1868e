//! An overlay network as other sites embed it: the ring with the latest lookup, the verdicts and a
//! few controls.

use super::hooks::{use_clear_invalid_selection, use_visible_hops};
use super::key_form::KeyForm;
use super::picture::{OverlayPicture, PictureInput};
use super::scene::PictureKind;
use super::status_bar::{describe_live_nodes, progress_bar};
use super::{LOADING, hex, id_prefix};
use crate::components::{hidden_span, icons, plain_button, text_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::state::overlay::OverlayState;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::overlays::overlay::{OverlayPropertyStatus, OverlayView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const ANOTHER: Phrase = phrase!("Look up another key", "查找另一个键");

/// The virtual time that passes at a press of a button, in seconds.
const TIME_STEP: u32 = 30;

#[derive(PartialEq, Properties)]
pub struct EmbeddedRingProps {
    pub theme: Theme,
    pub overlay: OverlayState,
    pub readonly: bool,
    /// The frame of the figure to show; `None` for the last.
    #[prop_or_default]
    pub frame: Option<u32>,
}

/// The identifier ring, on which readers can crash nodes and look up keys.
#[component]
pub fn EmbeddedRing(props: &EmbeddedRingProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let overlay = &props.overlay;
    let view = &overlay.view;
    let shade = use_resolved_theme(props.theme);
    let hops = use_visible_hops(view.route.as_ref(), view.hand.is_some());
    let hops = props.frame.map_or(*hops, |frame| frame as usize);
    let moment = props.frame.filter(|_| view.route.is_none()).and_then(|it| view.wave_time(it));
    let selected = use_state_eq(|| None::<u32>);
    let hovered = use_state_eq(|| None::<u32>);
    use_clear_invalid_selection(view.nodes, &selected);
    let ongesture = {
        let (session, overlay) = (page.session.clone(), overlay.clone());
        let (selected, hovered) = (selected.clone(), hovered.setter());
        Callback::from(move |input| {
            let look_up = |key: u32| {
                if let Some(from) = overlay.source(*selected) {
                    session.apply_action_text(format!("route.{from}.{}", hex(key)));
                }
            };
            match input {
                PictureInput::Hover(node) => hovered.set(node),
                PictureInput::ClickNode(node) => selected.set(Some(node)),
                PictureInput::ClickRing(key) => look_up(key),
                PictureInput::LookUp(node) => look_up(id_prefix(&overlay, node)),
                PictureInput::Toggle(node) => session.apply_action_text(toggle(&overlay, node)),
                PictureInput::Move(..) => {}
            }
        })
    };
    html! {
        <div class="embed-overlay" inert={props.readonly}>
            if overlay.outline.is_none() {
                <p class="waiting" role="status">{ LOADING.say(language) }</p>
            } else {
                <OverlayPicture kind={PictureKind::Ring} {shade} overlay={overlay.clone()}
                    selected={*selected} hovered={*hovered} hops={Some(hops)} {moment}
                    aiming=false zooms_by_wheel=false {ongesture} />
                if !props.readonly {
                    <div class="embed-overlay-actions">
                        { node_buttons(page, overlay, *selected) }
                        <KeyForm overlay={overlay.clone()} selected={*selected} />
                    </div>
                }
            }
        </div>
    }
}

/// Returns the actions that crash or restart a node, and then repeat the lookup that is shown.
fn toggle(overlay: &OverlayState, node: u32) -> String {
    let verb = if overlay.is_up(node) { "kill" } else { "revive" };
    match &overlay.view.route {
        Some(route) if route.from != node => {
            format!("{verb}.{node};route.{}.{}", route.from, route.key)
        }
        _ => format!("{verb}.{node}"),
    }
}

/// The buttons that crash or restart a node, and let time pass. Without a selection, the node is the
/// first hop of the lookup that is shown.
fn node_buttons(page: &PageContext, overlay: &OverlayState, selected: Option<u32>) -> Html {
    let language = page.language;
    let button = |label: String, action: String| {
        let is_idle = overlay.view.work.is_none();
        plain_button("chip", label.into(), is_idle, page.session.on_action_text(action))
    };
    let first_hop = overlay.view.route.as_ref().and_then(|route| Some(route.hops.first()?.to));
    let node = selected.or(first_hop).or(overlay.source(None)).unwrap_or(0);
    let name = overlay.names().name(node);
    let label = match overlay.is_up(node) {
        true => say!(language, "Crash {name}", "使 {name} 崩溃"),
        false => say!(language, "Restart {name}", "重启 {name}"),
    };
    let seconds = TIME_STEP;
    html! {
        <>
            { button(label, toggle(overlay, node)) }
            { button(say!(language, "Advance {seconds} s", "推进 {seconds} 秒"), format!("live.{seconds}")) }
        </>
    }
}

/// Describes the result of the latest lookup or, if there is none, how many nodes are up.
pub fn status_text(language: Language, view: &OverlayView) -> String {
    view.route
        .as_ref()
        .map_or_else(|| describe_live_nodes(language, view), |route| route.outcome.clone())
}

/// The figure's properties with their verdict icons, on one line.
pub fn verdict_line(language: Language, view: &OverlayView, figure: &Figure) -> Html {
    let sign = |property: &OverlayPropertyStatus| {
        html! {
            <span class="lane-sign" title={property.why.clone()}>
                { icons::verdict(property.status) }
                <span>{ &property.title }</span>
                { hidden_span(property.status.title().say(language)) }
            </span>
        }
    };
    html! { <p class="lane-line">{ for view.properties.iter().filter(|it| figure.shows(&it.name)).map(sign) }</p> }
}

/// The progress of a running computation, or else a button that looks up a random key from the
/// first node that is up.
pub fn render_embed_controls(page: &PageContext, overlay: &OverlayState, readonly: bool) -> Html {
    if let Some(work) = &overlay.view.work {
        return progress_bar(&page.session, page.language, work);
    }
    if readonly {
        return html! {};
    }
    let from = overlay.source(None);
    let onclick = page.session.callback(move |session| {
        if let Some(from) = from {
            super::look_up_random_key(session, from);
        }
    });
    text_button("chip", ANOTHER.say(page.language), onclick)
}
