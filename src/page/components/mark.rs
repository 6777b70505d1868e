//! The badge of a proposed value. Each value has the same colour, shape and number everywhere.

use super::drawing::render_svg_element;
use crate::context::use_page_context;
use bivalent_draw::{Point, draw_value_badge};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ValueBadgeProps {
    pub value: u32,
    /// True for a decided value, which gets a double outline.
    #[prop_or_default]
    pub double: bool,
}

/// A value's badge for use in a line of text, next to the value's name.
#[component]
pub fn ValueBadge(props: &ValueBadgeProps) -> Html {
    let page = use_page_context();
    html! {
        <svg class="mark" viewBox="-16 -16 32 32" aria-hidden="true" focusable="false">
            { render_svg_element(&draw_value_badge(&page.values, props.value, Point::ZERO, 10.0, props.double)) }
        </svg>
    }
}

/// Renders the badge of a value, if there is one.
pub fn optional_badge(value: Option<u32>) -> Html {
    html! { if let Some(value) = value { <ValueBadge {value} /> } }
}
