//! What moves with the playhead, without asking Yew to draw anything anew: messages on their ways, and the
//! hands of timers.

use crate::session::Mover;
use bivalent_draw::stage::{Drawn, Picture, points, tenths};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// How long each pending timer waits in all, as far as it was seen, in microseconds.
pub type Spans = BTreeMap<String, f64>;

/// What puts everything where it is at a moment.
pub fn mover(
    drawing: &Element,
    crowd: Option<Element>,
    picture: Rc<Picture>,
    spans: &mut Spans,
    drawn: Rc<RefCell<Drawn>>,
) -> Mover {
    let tokens = tokens(drawing, &picture);
    let hands = hands(drawing, &picture, spans);
    let crowd = crowd.filter(|_| picture.is_crowded());
    let paths = crowd.map_or_else(Vec::new, |crowd| all(&crowd, ".points"));
    Rc::new(move |playhead| {
        let now = picture.places(playhead);
        for (token, place) in &tokens {
            if let Some((x, y)) = now.get(*place) {
                // An attribute of a drawing can always be set.
                let _ = token.set_attribute(
                    "transform",
                    &format!("translate({} {})", tenths(*x), tenths(*y)),
                );
            }
        }
        for hand in &hands {
            hand.turn(picture.time(playhead));
        }
        if !paths.is_empty() {
            for (path, points) in paths.iter().zip(points(&picture, &now)) {
                let _ = path.set_attribute("d", &points);
            }
        }
        *drawn.borrow_mut() = Drawn { picture: Some(picture.clone()), playhead, places: now };
    })
}

/// The elements of the messages, each with its place in the view's list.
fn tokens(drawing: &Element, picture: &Picture) -> Vec<(Element, usize)> {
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

/// The hand of a timer, which goes round once until it fires.
struct Hand {
    element: Element,
    due: f64,
    span: f64,
}

impl Hand {
    fn turn(&self, time: f64) {
        let left = ((self.due - time) / self.span).clamp(0.0, 1.0);
        let degrees = 360.0 * (1.0 - left);
        let _ =
            self.element.set_attribute("transform", &format!("rotate({})", degrees.round() as i64));
    }
}

fn hands(drawing: &Element, picture: &Picture, spans: &mut Spans) -> Vec<Hand> {
    let now = picture.view.now as f64;
    let before = std::mem::take(spans);
    let mut faces = faces(drawing);
    let mut hands = Vec::new();
    let timers = picture.view.processes.iter().flat_map(|process| &process.timers);
    for timer in timers {
        let due = timer.due as f64;
        let known = before.get(&timer.id).copied().unwrap_or(0.0);
        let span = known.max(due - now).max(1.0);
        spans.insert(timer.id.clone(), span);
        hands.extend(faces.remove(&timer.id).map(|element| Hand { element, due, span }));
    }
    hands
}

/// The hand of each timer that is drawn, by the timer's name.
fn faces(drawing: &Element) -> BTreeMap<String, Element> {
    let named =
        |face: Element| Some((face.get_attribute("data-timer")?, face.last_element_child()?));
    all(drawing, ".clock-face").into_iter().filter_map(named).collect()
}

pub fn all(within: &Element, selector: &str) -> Vec<Element> {
    let found = within.query_selector_all(selector).ok();
    let nodes = found.iter().flat_map(|list| (0..list.length()).filter_map(|nth| list.item(nth)));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}
