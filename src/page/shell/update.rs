//! Notifies the user that a new version of the page is ready.

use crate::context::use_page_context;
use crate::platform::browser;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use wasm_bindgen::{JsCast, closure::Closure};
use yew::prelude::*;

const READY: Phrase = phrase!(
    "A new version is ready. This page keeps the old one until you reload it.",
    "新版本已就绪。重新加载之前，此页面继续使用旧版本。"
);
const RELOAD: Phrase = phrase!("Reload", "重新加载");

/// The window event by which www/boot.js announces a new version.
const EVENT: &str = "bivalent-update";

/// A banner with a reload button, shown once a new version is waiting.
#[component]
pub fn UpdateBanner() -> Html {
    let page = &use_page_context();
    let waits = use_state_eq(browser::is_update_waiting);
    let set_waiting = waits.setter();
    let waits_now = waits.setter();
    use_effect_with((), move |()| {
        let on_update = Closure::<dyn Fn()>::new(move || set_waiting.set(true));
        let window = browser::window();
        let listener = on_update.as_ref().unchecked_ref();
        if let Some(window) = &window {
            // Adding a function as a listener cannot fail.
            let _ = window.add_event_listener_with_callback(EVENT, listener);
        }
        // The event may have fired before the listener was added.
        waits_now.set(browser::is_update_waiting());
        move || {
            if let Some(window) = window {
                let _ = window
                    .remove_event_listener_with_callback(EVENT, on_update.as_ref().unchecked_ref());
            }
        }
    });
    if !*waits {
        return html! {};
    }
    html! {
        <div class="update" role="status">
            <p>{ READY.say(page.language) }</p>
            <button type="button" class="button" onclick={|_: MouseEvent| browser::apply_update()}>
                { RELOAD.say(page.language) }
            </button>
        </div>
    }
}
