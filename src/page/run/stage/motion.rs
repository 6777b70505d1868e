//! Animates messages and timers during playback by setting DOM attributes directly, without a
//! Yew render.

use crate::session::PlayheadListener;
use bivalent_draw::{
    MessageToken, Playhead, Point, PreviousFrame, StageLayout, batch_paths, line_path,
    round_to_tenths, timer_dashes,
};
use bivalent_wire::TimerView;
use bivalent_wire::compact::CompactCollect;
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
    let paths = crowd.map_or_default(|crowd| query_selector_all(&crowd, ".points"));
    Rc::new(move |playhead| {
        let now = picture.message_positions(playhead);
        for token in &tokens {
            token.show(&picture, &now, playhead);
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

/// The elements that move with a message.
struct TokenElements {
    token: MessageToken,
    group: Element,
    /// The line from the sender, and its start.
    tail: Option<(Element, Point)>,
}

impl TokenElements {
    // Setting a valid attribute name cannot fail.
    fn show(&self, picture: &StageLayout, positions: &[Point], playhead: Playhead) {
        let at = positions[self.token.message_index];
        let place = format!("translate({} {})", round_to_tenths(at.x), round_to_tenths(at.y));
        let _ = self.group.set_attribute("transform", &place);

        let is_unnamed = picture.shown_name(&self.token, playhead).is_none();
        let _ = self.group.toggle_attribute_with_force("data-unnamed", is_unnamed);

        if let Some((tail, start)) = &self.tail {
            let _ = tail.set_attribute("d", &line_path(*start, at));
        }
    }
}

/// Returns the elements of each drawn message.
fn message_elements(drawing: &Element, picture: &StageLayout) -> Vec<TokenElements> {
    let by_id = |selector: &str, attribute: &str| -> BTreeMap<String, Element> {
        let elements = query_selector_all(drawing, selector).into_iter();
        elements.filter_map(|it| Some((it.get_attribute(attribute)?, it))).compact_collect()
    };
    let mut groups = by_id(".messages > .token", "data-message");
    let mut tails = by_id(".tracks > .track-line", "data-tail");

    let mut all = Vec::new();
    for channel in &picture.channels {
        for token in &channel.tokens {
            let id = &picture.view.messages[token.message_index].id;
            if let Some(group) = groups.remove(id) {
                let tail = tails.remove(id).map(|tail| (tail, channel.line.from));
                all.push(TokenElements { token: token.clone(), group, tail });
            }
        }
    }
    all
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
