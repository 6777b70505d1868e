//! Tells a finger that drags something from one that scrolls or pinches.

use super::{browser, listeners, location};
use bivalent_draw::Point;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{AddEventListenerOptions, Element};
use yew::prelude::*;

/// The overflow in pixels for which a swipe on a picture does not scroll. So little can be reached
/// from beside the picture, and a vertical line for a partition is the likelier wish.
const IGNORED_OVERFLOW: i32 = 48;

/// True for a finger that touches the screen while another is down. It belongs to a pinch.
pub fn is_second_finger(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch" && !event.is_primary()
}

/// True if a vertical swipe on `element` may scroll something. An embed cannot see the article
/// around it, and a magnified page always has more to show.
pub fn can_scroll(element: Element) -> bool {
    location::is_embedded()
        || browser::has_element(".is-magnified")
        || std::iter::successors(Some(element), |it| it.parent_element()).any(|it| scrolls(&it))
}

/// True if the element has more content than its height shows, and lets the user scroll to it.
fn scrolls(element: &Element) -> bool {
    if element.scroll_height() <= element.client_height() + IGNORED_OVERFLOW {
        return false;
    }

    let style = browser::window().and_then(|window| window.get_computed_style(element).ok()?);
    let overflow = style.and_then(|style| style.get_property_value("overflow-y").ok());
    let is_root = element.parent_element().is_none();
    is_root || matches!(overflow.as_deref(), Some("auto" | "scroll"))
}

/// Calls `cancel_drag` when a second finger lands anywhere on the page. The closure of the first
/// render is kept.
#[hook]
pub fn use_second_finger<F: Fn() + 'static>(cancel_drag: F) {
    use_effect_with((), move |()| {
        listeners::add_removable_listener("pointerdown", move |event| {
            if event.dyn_ref().is_some_and(is_second_finger) {
                cancel_drag();
            }
        })
    });
}

/// Prevents a touch within `node`, or within its card if it has one, from scrolling while
/// `is_dragging` returns true. The closure of the first render is kept.
///
/// CSS cannot do this for a part of a drawing: a canvas has no inner elements, and WebKit ignores
/// `touch-action` on those of an SVG.
#[hook]
pub fn use_touch_drag<F: Fn() -> bool + 'static>(node: &NodeRef, is_dragging: F) {
    use_effect_with(node.clone(), move |node| {
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            if event.cancelable() && is_dragging() {
                event.prevent_default();
            }
        });
        // Yew's listeners are passive. Cancelling `touchstart` instead would also suppress taps.
        let options = AddEventListenerOptions::new();
        options.set_passive(false);
        let element = node.cast::<Element>();
        let element = element.map(|it| it.closest(".card").ok().flatten().unwrap_or(it));
        if let Some(element) = &element {
            // Adding a function as a listener cannot fail.
            let _ = element.add_event_listener_with_callback_and_add_event_listener_options(
                "touchmove",
                listener.as_ref().unchecked_ref(),
                &options,
            );
        }
        move || {
            if let Some(element) = element {
                let listener = listener.as_ref().unchecked_ref();
                let _ = element.remove_event_listener_with_callback("touchmove", listener);
            }
        }
    });
}

/// Returns the distance between two points, such as two fingers.
pub fn distance(a: Point, b: Point) -> f64 {
    (a.x - b.x).hypot(a.y - b.y)
}
