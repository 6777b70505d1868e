//! The link to the start page.

use crate::context::use_page;
use yew::prelude::*;

/// The name of the page, which leads to where newcomers begin.
#[component]
pub fn Home() -> Html {
    let session = use_page().session;
    let onclick = Callback::from(move |event: MouseEvent| {
        // With a key the browser opens it elsewhere.
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            session.go_home();
        }
    });
    html! { <a class="brand" href="./" {onclick}>{ "Bivalent" }</a> }
}
