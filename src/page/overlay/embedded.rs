//! An overlay network as other sites embed it: the ring with the latest lookup, the verdicts and a
//! few controls.

use super::hooks::use_visible_hops;
use super::picture::{OverlayPicture, PictureInput};
use super::scene::PictureKind;
use super::status_bar::{describe_live_nodes, progress_bar};
use super::{LOADING, hex};
use crate::components::icons;
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::state::overlay::OverlayState;
use bivalent_wire::figure::Figure;
use bivalent_wire::overlay::{OverlayPropertyStatus, OverlayView};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const ANOTHER: Phrase = phrase!("Look up another key", "查找另一个键");

#[derive(PartialEq, Properties)]
pub struct StaticRingProps {
    pub theme: Theme,
    pub overlay: OverlayState,
}

/// A non-interactive view of the identifier ring, so that scrolling over it scrolls the host page.
#[component]
pub fn StaticRing(props: &StaticRingProps) -> Html {
    let language = use_page_context().language;
    let overlay = &props.overlay;
    let view = &overlay.view;
    let shade = use_resolved_theme(props.theme);
    let hops = use_visible_hops(view.route.as_ref(), view.hand.is_some());
    let ongesture = Callback::from(|_: PictureInput| ());
    html! {
        <div class="embed-overlay" inert=true>
            if overlay.outline.is_none() {
                <p class="waiting" role="status">{ LOADING.say(language) }</p>
            } else {
                <OverlayPicture kind={PictureKind::Ring} {shade} overlay={overlay.clone()}
                    selected={None::<u32>} hovered={None::<u32>} hops={Some(*hops)}
                    moment={None::<u64>} aiming=false summary={describe_live_nodes(language, view)} {ongesture} />
            }
        </div>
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
                <span class="hidden">{ property.status.title().say(language) }</span>
            </span>
        }
    };
    html! { <p class="lane-line">{ for view.lanes.iter().filter(|it| figure.shows(&it.name)).map(sign) }</p> }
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
    let session = page.session.clone();
    let overlay = overlay.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let from = (0..overlay.view.nodes).find(|node| overlay.is_up(*node));
        if let (Some(from), Some(key)) = (from, browser::random_seed()) {
            session.apply_action_text(format!("route.{from}.{}", hex(key)));
        }
    });
    html! {
        <button type="button" class="chip" {onclick}>{ ANOTHER.say(page.language) }</button>
    }
}
