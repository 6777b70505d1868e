//! A collapsible section.

use crate::platform::{scroll, timers};
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CollapsibleProps {
    pub title: AttrValue,
    /// The content, which is rendered only while the section is open.
    pub children: Html,
}

/// A `<details>` element with lazily rendered content.
#[component]
pub fn Collapsible(props: &CollapsibleProps) -> Html {
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            let fold = event.target_dyn_into::<Element>();
            is_open.set(fold.is_some_and(|fold| fold.has_attribute("open")));
            // The content is rendered by the next frame.
            timers::next_frame(move |_| scroll::scroll_to_opened_section(&event, ".sheet"));
        })
    };
    html! {
        <details class="fold" {ontoggle}>
            <summary>{ &props.title }</summary>
            if *is_open { <div class="fold-body">{ props.children.clone() }</div> }
        </details>
    }
}
