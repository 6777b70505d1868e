//! Animates messages and timer icons during playback by setting DOM attributes directly, without a
//! Yew render.

use crate::session::PlayheadListener;
use bivalent_draw::stage::{PreviousFrame, StageLayout, batch_paths, round_to_tenths};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// The longest remaining time seen for each running timer, in microseconds, by timer id. It stands
/// in for the timer's full duration.
pub type TimerDurations = BTreeMap<String, f64>;

/// Returns a callback that moves the messages and the timers' clock hands to a given playback
/// position.
pub fn create_animation_callback(
    drawing: &Element,
    crowd: Option<Element>,
    picture: Rc<StageLayout>,
    spans: &mut TimerDurations,
    drawn: Rc<RefCell<PreviousFrame>>,
) -> PlayheadListener {
    let tokens = message_elements(drawing, &picture);
    let hands = hands(drawing, &picture, spans);
    let crowd = crowd.filter(|_| picture.is_crowded());
    let paths = crowd.map_or_else(Vec::new, |crowd| query_selector_all(&crowd, ".points"));
    Rc::new(move |playhead| {
        let now = picture.message_positions(playhead);
        for (token, place) in &tokens {
            if let Some((x, y)) = now.get(*place) {
                // Setting a valid attribute name cannot fail.
                let _ = token.set_attribute(
                    "transform",
                    &format!("translate({} {})", round_to_tenths(*x), round_to_tenths(*y)),
                );
            }
        }
        for hand in &hands {
            hand.turn(picture.virtual_time_at(playhead));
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

/// The hand of a timer's clock face, which makes one turn until the timer fires.
struct TimerHand {
    element: Element,
    due: f64,
    span: f64,
}

impl TimerHand {
    fn turn(&self, time: f64) {
        let left = ((self.due - time) / self.span).clamp(0.0, 1.0);
        let degrees = 360.0 * (1.0 - left);
        let _ =
            self.element.set_attribute("transform", &format!("rotate({})", degrees.round() as i64));
    }
}

fn hands(drawing: &Element, picture: &StageLayout, spans: &mut TimerDurations) -> Vec<TimerHand> {
    let now = picture.view.now as f64;
    let before = std::mem::take(spans);
    let mut faces = hand_elements(drawing);
    let mut hands = Vec::new();
    let timers = picture.view.processes.iter().flat_map(|process| &process.timers);
    for timer in timers {
        let due = timer.due as f64;
        let known = before.get(&timer.id).copied().unwrap_or(0.0);
        let span = known.max(due - now).max(1.0);
        spans.insert(timer.id.clone(), span);
        hands.extend(faces.remove(&timer.id).map(|element| TimerHand { element, due, span }));
    }
    hands
}

/// Returns the hand element of each drawn timer, by timer id.
fn hand_elements(drawing: &Element) -> BTreeMap<String, Element> {
    let named =
        |face: Element| Some((face.get_attribute("data-timer")?, face.last_element_child()?));
    query_selector_all(drawing, ".clock-face").into_iter().filter_map(named).collect()
}

pub fn query_selector_all(within: &Element, selector: &str) -> Vec<Element> {
    let found = within.query_selector_all(selector).ok();
    let nodes = found.iter().flat_map(|list| (0..list.length()).filter_map(|nth| list.item(nth)));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}
