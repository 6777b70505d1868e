//! Finds the item of the network view that a pointer means.

use super::PointerController;
use crate::components::position_in;
use crate::platform::press;
use crate::platform::touch::distance;
use crate::state::Selection;
use bivalent_draw::{HIT_RADIUS, Point};
use bivalent_wire::intervention::TimerId;
use yew::prelude::*;

/// The distance within which the pointer aims at a message on the simple screen.
const AIM_RADIUS: f64 = 24.0;

/// The distance beyond its disc within which a drag takes hold of a process, as far as its halo.
const GRIP_MARGIN: f64 = 13.0;

/// The same distance for the nodes of an overlay, which are small and have lines drawn between them.
const NODE_GRIP_MARGIN: f64 = 6.0;

/// The elements that stand for an item.
const ITEMS: &str =
    "[data-process], [data-invited], [data-message], [data-link], [data-timer], [data-key]";

/// The elements that name an item.
const NAMES: &str = ".id-name, .invitation, .name-tag";

/// The item in the network view that a DOM event targets.
#[derive(Debug)]
pub(super) enum StageTarget {
    Thing(Selection),
    Timer(TimerId),
}

impl PointerController {
    /// Returns the process under the pointer, or else a message near it, or else what lies below.
    pub(super) fn aimed_item(&self, event: &Event, at: Point) -> Selection {
        // Messages leave and arrive across the outline of a process.
        let nearest = nearest(&self.picture.points, at);
        if let Some((id, _)) = nearest.filter(|(_, apart)| *apart <= self.picture.viewport.radius) {
            return Selection::Process(id as u32);
        }
        let below = match self.target(event, at) {
            Some(StageTarget::Thing(process @ Selection::Process(_))) => return process,
            Some(StageTarget::Thing(thing)) if press::closest(event, ".name-tag").is_some() => {
                return thing;
            }
            Some(StageTarget::Timer(timer)) => return Selection::Process(timer.process.0),
            Some(StageTarget::Thing(thing)) => thing,
            None => Selection::Network,
        };
        self.message_within(AIM_RADIUS, at).map_or(below, Selection::Message)
    }

    /// True if a drag from a point moves a process. A name beside it takes only clicks.
    pub(super) fn grips(&self, id: u32, at: Point) -> bool {
        let is_node = self.picture.id_layout().is_some();
        let margin = if is_node { NODE_GRIP_MARGIN } else { GRIP_MARGIN };
        let reach = self.picture.viewport.radius + margin;
        self.picture.position_of_process(id).is_some_and(|centre| distance(centre, at) <= reach)
    }

    /// Returns the message at a point, but only if there are too many messages to give each a DOM
    /// element.
    pub(super) fn crowded_message_at(&self, at: Point) -> Option<String> {
        self.picture.is_crowded().then(|| self.message_within(HIT_RADIUS, at)).flatten()
    }

    /// Returns the message nearest to a point, if it is at most `reach` away.
    fn message_within(&self, reach: f64, at: Point) -> Option<String> {
        let drawn = self.drawn.borrow();
        let picture = drawn.layout.as_ref()?;
        let index = picture.message_within(reach, &drawn.positions, at)?;
        Some(picture.view.messages[index].id.clone())
    }

    /// Returns the item that an event targets, even if it has no DOM element. Where processes or
    /// messages overlap, returns the nearest.
    pub(super) fn target(&self, event: &Event, at: Point) -> Option<StageTarget> {
        let thing = match target_of(event) {
            // A name may stand nearer to another node or token than to its own.
            named if press::is_target_within(event, NAMES) => return named,
            Some(StageTarget::Thing(Selection::Process(id))) => {
                let nearest = nearest(&self.picture.points, at);
                Selection::Process(nearest.map_or(id, |(place, _)| place as u32))
            }
            Some(StageTarget::Thing(Selection::Message(id))) => {
                Selection::Message(self.message_within(HIT_RADIUS, at).unwrap_or(id))
            }
            Some(StageTarget::Thing(Selection::Key(_))) => {
                Selection::Key(self.picture.id_layout()?.key_at(at))
            }
            None | Some(StageTarget::Thing(Selection::Link(..)))
                if let Some(id) = self.crowded_message_at(at) =>
            {
                Selection::Message(id)
            }
            other => return other,
        };
        Some(StageTarget::Thing(thing))
    }

    pub(super) fn point_of(&self, event: &MouseEvent) -> Point {
        position_in(&self.drawing, self.picture.viewport.zoom, event).unwrap_or_default()
    }
}

/// Returns the index of the point nearest to `at`, and its distance.
fn nearest(places: &[Point], at: Point) -> Option<(usize, f64)> {
    places.iter().map(|place| distance(*place, at)).enumerate().min_by(|a, b| a.1.total_cmp(&b.1))
}

/// Returns the process, message or network link that a DOM event targets.
pub fn selection_from_event(event: &Event) -> Option<Selection> {
    match target_of(event)? {
        StageTarget::Thing(thing) => Some(thing),
        StageTarget::Timer(_) => None,
    }
}

fn target_of(event: &Event) -> Option<StageTarget> {
    let thing = press::closest(event, ITEMS)?;
    let named = |name: &str| thing.get_attribute(name);
    if let Some(id) = named("data-timer") {
        return TimerId::parse(&id).map(StageTarget::Timer);
    }
    if let Some(id) = named("data-message") {
        return Some(StageTarget::Thing(Selection::Message(id)));
    }
    if let Some(key) = named("data-key") {
        return Some(StageTarget::Thing(Selection::Key(key.parse().ok()?)));
    }
    if let Some(link) = named("data-link") {
        let (a, b) = link.split_once('-')?;
        let link = Selection::from_link_ends(a.parse().ok()?, b.parse().ok()?);
        return Some(StageTarget::Thing(link));
    }
    let process = named("data-process").or_else(|| named("data-invited"))?;
    Some(StageTarget::Thing(Selection::Process(process.parse().ok()?)))
}
