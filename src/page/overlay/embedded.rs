//! The embedded form of an overlay: the ring with the latest lookup, the verdicts and a few
//! controls.

use super::hooks::use_hops;
use super::picture::{Gesture, Picture};
use super::scene::Kind;
use super::status_bar::{progress_of, told};
use super::{WAITING, hex};
use crate::components::icons;
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_shade;
use crate::state::overlay::Overlay;
use bivalent_wire::overlay::{LaneView, OverlayView};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const ANOTHER: Phrase = phrase!("Look up another key", "查找另一个键");

#[derive(PartialEq, Properties)]
pub struct StillRingProps {
    pub theme: Theme,
    pub overlay: Overlay,
}

/// A non-interactive ring, so that scrolling over it scrolls the host page.
#[component]
pub fn StillRing(props: &StillRingProps) -> Html {
    let language = use_page().language;
    let overlay = &props.overlay;
    let view = &overlay.view;
    let shade = use_shade(props.theme);
    let hops = use_hops(view.route.as_ref(), view.hand.is_some());
    let ongesture = Callback::from(|_: Gesture| ());
    html! {
        <div class="embed-overlay" inert=true>
            if overlay.outline.is_none() {
                <p class="waiting" role="status">{ WAITING.say(language) }</p>
            } else {
                <Picture kind={Kind::Ring} {shade} overlay={overlay.clone()}
                    chosen={None::<u32>} pointed={None::<u32>} hops={Some(*hops)}
                    moment={None::<u64>} aiming=false told={told(language, view)} {ongesture} />
            }
        </div>
    }
}

/// Returns the outcome of the latest lookup, or else the number of nodes that are up.
pub fn happened(language: Language, view: &OverlayView) -> String {
    view.route.as_ref().map_or_else(|| told(language, view), |route| route.outcome.clone())
}

/// All properties with their verdict icons, on one line.
pub fn lane_signs(language: Language, view: &OverlayView) -> Html {
    let sign = |lane: &LaneView| {
        html! {
            <span class="lane-sign" title={lane.why.clone()}>
                { icons::verdict(lane.status) }
                <span>{ &lane.title }</span>
                <span class="hidden">{ lane.status.title().say(language) }</span>
            </span>
        }
    };
    html! { <p class="lane-line">{ for view.lanes.iter().map(sign) }</p> }
}

/// The progress of a running computation, or else a button that looks up a random key from the
/// first node that is up.
pub fn controls(page: &Page, overlay: &Overlay, readonly: bool) -> Html {
    if let Some(work) = &overlay.view.work {
        return progress_of(&page.session, page.language, work);
    }
    if readonly {
        return html! {};
    }
    let (session, overlay) = (page.session.clone(), overlay.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let from = (0..overlay.view.nodes).find(|node| overlay.is_up(*node));
        if let (Some(from), Some(key)) = (from, browser::seed()) {
            session.act(format!("route.{from}.{}", hex(key)));
        }
    });
    html! {
        <button type="button" class="chip" {onclick}>{ ANOTHER.say(page.language) }</button>
    }
}
