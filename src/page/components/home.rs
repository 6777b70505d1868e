//! The link to the start page.

use super::Controller;
use crate::platform::location;
use crate::platform::press::intercept_click;
use crate::session::SessionHandle;
use yew::prelude::*;

/// The product name, as a link to the home page.
pub fn home_link(session: &SessionHandle) -> Html {
    let onclick = session.on(|session, event: &MouseEvent| {
        // With a modifier key, let the browser open the link in a new tab or window.
        if intercept_click(event) {
            session.go_home();
        }
    });
    html! { <a class="brand" href={location::page_url()} {onclick}><span>{ "Bivalent" }</span></a> }
}
