//! A part of a drawing, as elements of the page.

use bivalent_draw::stage::{self, Element};
use yew::prelude::*;
use yew::virtual_dom::{Key, VNode, VTag, VText};

/// What a [`Drawing`] shows.
#[derive(PartialEq, Properties)]
pub struct DrawingProps {
    pub element: Element,
}

/// An element of a drawing, which is touched only where it changed.
#[component]
pub fn Drawing(props: &DrawingProps) -> Html {
    drawing(&props.element)
}

pub fn drawing(element: &Element) -> Html {
    let mut tag = VTag::new(element.name);
    tag.key = element.key.as_deref().map(Key::from);
    for (name, value) in &element.attributes {
        tag.add_attribute(name, value.clone());
    }
    if !element.text.is_empty() {
        tag.add_child(VText::new(element.text.clone()).into());
    }
    tag.add_children(element.children.iter().map(drawing));
    VNode::from(tag)
}

/// A length, rounded as in all drawings.
pub fn tenths(number: f64) -> String {
    stage::tenths(number).to_string()
}
