//! The link to the start page.

use crate::context::use_page_context;
use crate::platform::browser;
use crate::platform::press::intercept_click;
use yew::prelude::*;

/// The product name, as a link to the home page.
#[component]
pub fn HomeLink() -> Html {
    let session = use_page_context().session;
    let onclick = Callback::from(move |event: MouseEvent| {
        // With a modifier key, let the browser open the link in a new tab or window.
        if intercept_click(&event) {
            session.go_home();
        }
    });
    html! { <a class="brand" href={browser::page_url()} {onclick}><span>{ "Bivalent" }</span></a> }
}
