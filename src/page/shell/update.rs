//! Notifies the user that a new version of the page is ready.

use crate::components::text_button;
use crate::context::use_page_context;
use crate::platform::{boot, listeners};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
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
    let waits = use_state_eq(boot::is_update_waiting);
    let set_waiting = waits.setter();
    use_effect_with((), move |()| {
        // The event may have fired since the component was rendered.
        set_waiting.set(boot::is_update_waiting());
        listeners::add_removable_listener(EVENT, move |_| set_waiting.set(true))
    });
    if !*waits {
        return html! {};
    }
    let reload = Callback::from(|_| boot::apply_update());
    banner(READY.say(page.language), RELOAD.say(page.language), reload)
}

/// Renders a notice at the top of the page, with one button.
pub(super) fn banner(text: &str, label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <div class="update" role="status"><p>{ text }</p>{ text_button("button", label, onclick) }</div> }
}
