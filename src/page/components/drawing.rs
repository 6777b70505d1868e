//! Converts drawing elements to Yew nodes.

use bivalent_draw::{SvgElement, round_to_tenths};
use yew::prelude::*;
use yew::virtual_dom::{Key, VNode, VTag, VText};

#[derive(PartialEq, Properties)]
pub struct DrawingProps {
    pub element: SvgElement,
}

/// An SVG element of a drawing. It re-renders only when the element changes.
#[component]
pub fn Drawing(props: &DrawingProps) -> Html {
    render_svg_element(&props.element)
}

pub fn render_svg_element(element: &SvgElement) -> Html {
    let mut tag = VTag::new(element.name);
    tag.key = element.key.as_deref().map(Key::from);
    for (name, value) in &element.attributes {
        tag.add_attribute(name, value.clone());
    }
    if !element.text.is_empty() {
        tag.add_child(VText::new(element.text.clone()).into());
    }
    tag.add_children(element.children.iter().map(render_svg_element));
    VNode::from(tag)
}

/// Formats an SVG length, rounded to one decimal place.
pub fn format_tenths(number: f64) -> String {
    round_to_tenths(number).to_string()
}
