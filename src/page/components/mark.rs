//! A proposed value: one colour, one shape and its number, the same wherever it shows.

use super::drawing::drawing;
use crate::context::use_page;
use bivalent_draw::stage::badge;
use yew::prelude::*;

/// Which value a [`Mark`] shows.
#[derive(PartialEq, Properties)]
pub struct MarkProps {
    pub value: u32,
    /// Whether it is decided.
    #[prop_or_default]
    pub double: bool,
}

/// A value's badge in a line of text, where its name is said beside it.
#[component]
pub fn Mark(props: &MarkProps) -> Html {
    let page = use_page();
    html! {
        <svg class="mark" viewBox="-16 -16 32 32" aria-hidden="true" focusable="false">
            { drawing(&badge(&page.values, props.value, (0.0, 0.0), 10.0, props.double)) }
        </svg>
    }
}
