//! Scrolls elements into view.

use super::browser::find;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

/// Returns the distance in pixels by which `holder` must scroll down to show the elements from
/// `first` to `last`, or a negative one if it must scroll up. If they do not all fit, `first` stays
/// in view, below any sticky header. A story's sticky sentence counts as its lower edge.
fn scroll_distance(first: &Element, last: &Element, holder: &Element) -> i32 {
    const MARGIN: f64 = 12.0;
    const HEADER: &str =
        ":scope > .sheet-head, :scope > .sheet-body > .sheet-head, :scope.story .pinned-names";
    const FOOTER: &str = ":scope.story .card-foot";

    let room = holder.get_bounding_client_rect();
    let head = holder.query_selector(HEADER).ok().flatten();
    let top = head.map_or(room.top(), |head| head.get_bounding_client_rect().bottom());
    let foot = holder.query_selector(FOOTER).ok().flatten();
    let bottom = foot.map_or(room.bottom(), |foot| foot.get_bounding_client_rect().top());

    let [first, last] = [first, last].map(Element::get_bounding_client_rect);
    let hidden_below = (last.bottom() + MARGIN - bottom).max(0.0);
    let space_above = first.top() - MARGIN - top;
    hidden_below.min(space_above) as i32
}

/// Scrolls the ancestor that matches `holder` down, but never up, until the elements from `first`
/// to `last` are visible.
pub fn scroll_into_view(first: &Element, last: &Element, holder: &str) {
    let Ok(Some(holder)) = last.closest(holder) else { return };
    holder.set_scroll_top(holder.scroll_top() + scroll_distance(first, last, &holder).max(0));
}

/// Scrolls the ancestor that matches `holder` up or down to the first element that matches `part`.
pub fn scroll_to_selector(part: &str, holder: &str) {
    let Some(part) = find(part) else { return };
    let Ok(Some(holder)) = part.closest(holder) else { return };
    holder.set_scroll_top(holder.scroll_top() + scroll_distance(&part, &part, &holder));
}

/// Scrolls to the target of a toggle event if it is now open. At the bottom edge it would otherwise
/// open out of view.
pub fn scroll_to_opened_section(event: &Event, holder: &str) {
    let part = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if let Some(part) = part.filter(|part| part.has_attribute("open")) {
        scroll_into_view(&part, &part, holder);
    }
}
