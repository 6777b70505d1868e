//! Animates messages and timers during playback by setting DOM attributes directly, without a
//! Yew render.

use crate::session::PlayheadListener;
use bivalent_draw::{
    Point, PreviousFrame, StageLayout, batch_paths, round_to_tenths, timer_dashes,
};
use bivalent_wire::TimerView;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// Returns a callback that moves the messages and the timers' arcs to a given playback
/// position.
pub fn create_animation_callback(
    drawing: &Element,
    crowd: Option<Element>,
    picture: Rc<StageLayout>,
    drawn: Rc<RefCell<PreviousFrame>>,
) -> PlayheadListener {
    let tokens = message_elements(drawing, &picture);
    let arcs = timer_arcs(drawing, &picture);
    let crowd = crowd.filter(|_| picture.is_crowded());
    let paths = crowd.map_or_else(Vec::new, |crowd| query_selector_all(&crowd, ".points"));
    Rc::new(move |playhead| {
        let now = picture.message_positions(playhead);
        let shrunken = picture.shrunken_messages(&now, playhead);
        for (token, place) in &tokens {
            if let Some(Point { x, y }) = now.get(*place) {
                // Setting a valid attribute name cannot fail.
                let _ = token.set_attribute(
                    "transform",
                    &format!("translate({} {})", round_to_tenths(*x), round_to_tenths(*y)),
                );
                let _ = token.toggle_attribute_with_force("data-shrunken", shrunken[*place]);
            }
        }
        for (arc, timer) in &arcs {
            let dashes = timer_dashes(timer, playhead.time);
            let _ = arc.set_attribute("stroke-dasharray", &dashes);
        }
        if !paths.is_empty() {
            for (path, points) in paths.iter().zip(batch_paths(&picture, &now)) {
                let _ = path.set_attribute("d", &points);
            }
        }
        *drawn.borrow_mut() =
            PreviousFrame { layout: Some(picture.clone()), playhead, positions: now };
    })
}

/// Returns the messages' elements, each with its index in the view's message list.
fn message_elements(drawing: &Element, picture: &StageLayout) -> Vec<(Element, usize)> {
    let group = drawing.query_selector(".messages").ok().flatten();
    let mut next = group.and_then(|group| group.first_element_child());
    let messages = picture.view.messages.iter().enumerate();
    let places: BTreeMap<&str, usize> = messages.map(|(at, m)| (m.id.as_str(), at)).collect();
    let mut tokens = Vec::new();
    while let Some(element) = next {
        let id = element.get_attribute("data-message");
        let place = id.and_then(|id| places.get(id.as_str()).copied());
        next = element.next_element_sibling();
        tokens.extend(place.map(|place| (element, place)));
    }
    tokens
}

/// Returns the arc of each drawn timer.
fn timer_arcs(drawing: &Element, picture: &StageLayout) -> Vec<(Element, TimerView)> {
    let arc = |face: Element| {
        let id = face.get_attribute("data-timer")?;
        let mut timers = picture.view.processes.iter().flat_map(|process| &process.timers);
        Some((face.last_element_child()?, timers.find(|timer| timer.id == id)?.clone()))
    };
    query_selector_all(drawing, ".clock-face").into_iter().filter_map(arc).collect()
}

pub fn query_selector_all(within: &Element, selector: &str) -> Vec<Element> {
    let found = within.query_selector_all(selector).ok();
    let nodes = found.iter().flat_map(|list| (0..list.length()).filter_map(|nth| list.item(nth)));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}
