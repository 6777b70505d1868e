//! A part that is opened when it is wanted.

use crate::platform::browser;
use web_sys::Element;
use yew::prelude::*;

/// What a [`Fold`] is made of.
#[derive(PartialEq, Properties)]
pub struct FoldProps {
    pub title: AttrValue,
    /// What is in it; made only once it is opened.
    pub children: Html,
}

/// A title that opens what belongs to it.
#[component]
pub fn Fold(props: &FoldProps) -> Html {
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            let fold = event.target_dyn_into::<Element>();
            is_open.set(fold.is_some_and(|fold| fold.has_attribute("open")));
            // What is in it is there with the next picture.
            browser::next_frame(move |_| browser::reveal_opened(&event, ".sheet"));
        })
    };
    html! {
        <details class="fold" {ontoggle}>
            <summary>{ &props.title }</summary>
            if *is_open { <div class="fold-body">{ props.children.clone() }</div> }
        </details>
    }
}
