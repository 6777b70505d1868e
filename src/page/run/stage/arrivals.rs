//! Briefly lights the receiver of each message. The animation is in www/style/stage.css.

use crate::state::IdentityRc;
use bivalent_draw::{EventCache, StageLayout};
use bivalent_wire::EventKind;
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

/// The most steps between two pictures that count as playback, and not as a jump.
const MAX_STEPS: u32 = 8;

/// The radius of the light, relative to that of a process.
const SCALE: f64 = 1.45;

#[derive(PartialEq, Properties)]
pub struct ArrivalsProps {
    pub picture: Rc<StageLayout>,
    pub log: IdentityRc<EventCache>,
}

#[component]
pub fn Arrivals(ArrivalsProps { picture, log }: &ArrivalsProps) -> Html {
    let step = picture.view.step;
    let shown = use_mut_ref(|| step);
    let latest = use_mut_ref(BTreeMap::new);
    let (before, mut latest) = (shown.replace(step), latest.borrow_mut());

    if (before..=before + MAX_STEPS).contains(&step) && !picture.is_crowded() {
        let events = (before + 1..=step).filter_map(|step| log.get(&step));
        let deliveries = events.filter(|event| event.kind == EventKind::Deliver);
        latest.extend(deliveries.filter_map(|event| Some((event.process?, event.step))));
    } else {
        latest.clear();
    }

    // A new key replaces the element, which restarts its animation.
    let radius = picture.viewport.radius * SCALE;
    let light = |(receiver, step): (&u32, &u32)| {
        let at = picture.position_of_process(*receiver)?;
        let [cx, cy, r] = [at.x, at.y, radius].map(|length| format!("{length:.1}"));
        Some(html! { <circle key={*step} class="arrival-light" {cx} {cy} {r} /> })
    };
    html! { <g>{ for latest.iter().filter_map(light) }</g> }
}
