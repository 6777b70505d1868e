//! The popover that explains an underlined term.

use super::TERM_CLASS;
use crate::components::quiet_span;
use crate::context::use_page_context;
use crate::platform::{browser, focus, media, press};
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const EVENTS: [&str; 3] = ["click", "keydown", "scroll"];

/// Shows the meaning of the term that was last clicked, or selected with Enter or Space. The left
/// and right arrow keys move between the terms of a text.
#[component]
pub fn TermDefinition() -> Html {
    let page = use_page_context();
    let open = use_state_eq(|| None::<Element>);
    let node = use_node_ref();
    let setter = open.setter();
    use_effect_with(((*open).clone(), node.clone()), move |(term, node)| {
        if let (Some(term), Some(popover)) = (term, node.cast::<HtmlElement>()) {
            place(&popover, term);
        }
        let term = term.clone();
        listen(Closure::new(move |event: Event| setter.set(next_term(&event, term.as_ref()))))
    });
    let index = open.as_ref().and_then(|term| term.get_attribute("data-term")?.parse().ok());
    let term = index.and_then(|index: usize| page.catalog.as_ref()?.terms.get(index));
    html! {
        <div ref={node} class="definition" aria-live="polite">
            if let Some(term) = term {
                <p><b>{ &term.title }</b>{ " " }{ quiet_span(&term.translation) }</p>
                <p>{ &term.meaning }</p>
            }
        </div>
    }
}

/// Listens in the capture phase, which sees scrolling and precedes the keyboard shortcuts. Returns
/// a function that stops listening.
fn listen(listener: Closure<dyn Fn(Event)>) -> impl FnOnce() {
    let document = browser::document();
    for (document, name) in document.iter().flat_map(|it| EVENTS.map(|name| (it, name))) {
        let function = listener.as_ref().unchecked_ref();
        let _ = document.add_event_listener_with_callback_and_bool(name, function, true);
    }
    move || {
        for (document, name) in document.iter().flat_map(|it| EVENTS.map(|name| (it, name))) {
            let function = listener.as_ref().unchecked_ref();
            let _ = document.remove_event_listener_with_callback_and_bool(name, function, true);
        }
    }
}

/// Returns the term to explain after `event`, given the one that is explained now.
fn next_term(event: &Event, open: Option<&Element>) -> Option<Element> {
    let target = event.target_dyn_into::<Element>();
    let term = target.clone().filter(|it| it.class_list().contains(TERM_CLASS));
    let Some(key) = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key) else {
        let stays = match event.type_() == "scroll" {
            // Lists elsewhere scroll during playback.
            true => target.is_some_and(|it| !it.contains(open.map(AsRef::as_ref))),
            false => press::is_target_within(event, ".definition"),
        };
        return if stays { open.cloned() } else { term.filter(|term| Some(term) != open) };
    };
    let next = match (key.as_str(), term) {
        ("Escape", _) if open.is_some() => None,
        ("Enter" | " ", Some(term)) => Some(term).filter(|term| Some(term) != open),
        ("ArrowLeft" | "ArrowRight", Some(term)) => {
            let next = neighbour(&term, key == "ArrowRight").unwrap_or(term);
            focus::focus_on(&next);
            open.and(Some(next))
        }
        _ => return None,
    };
    event.prevent_default();
    next
}

/// Returns the next or previous term of the page.
fn neighbour(term: &Element, is_forward: bool) -> Option<Element> {
    let all = browser::document()?.query_selector_all(&format!(".{TERM_CLASS}")).ok()?;
    let index = (0..all.length()).find(|index| term.is_same_node(all.get(*index).as_ref()))?;
    all.get(if is_forward { index + 1 } else { index.checked_sub(1)? })?.dyn_into().ok()
}

/// Places the popover below the term, or above it in the lower half of the window.
fn place(popover: &HtmlElement, term: &Element) {
    const GAP: f64 = 6.0;
    let anchor = term.get_bounding_client_rect();
    let top = match anchor.top() < media::viewport_height() / 2.0 {
        true => anchor.bottom() + GAP,
        false => anchor.top() - GAP - f64::from(popover.offset_height()),
    };
    browser::set_style(popover, "top", &format!("{}px", top as i32));
    browser::set_style(popover, "--anchor", &format!("{}px", anchor.left() as i32));
}
