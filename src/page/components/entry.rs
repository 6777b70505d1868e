//! Uncontrolled form fields, which keep the user's input across renders.

use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement, Node};
use yew::prelude::*;

/// Returns a ref for a field that is set to `value` initially and whenever `value` changes.
///
/// A `value` attribute in `html!` is applied on every render, which would erase the user's typing
/// as soon as the run advances. And `selected` does not reselect an option that the user has
/// changed.
#[hook]
pub fn use_field_value(value: impl Into<AttrValue>) -> NodeRef {
    let field = use_node_ref();
    let value = value.into();
    let filled = use_mut_ref(|| None::<(Node, AttrValue)>);
    use_effect({
        let field = field.clone();
        move || {
            let now = field.get().map(|node| (node, value));
            if *filled.borrow() != now {
                if let Some((_, value)) = &now {
                    set_field_value(&field, value);
                }
                *filled.borrow_mut() = now;
            }
        }
    });
    field
}

/// Sets the value of an input, textarea or select element.
pub fn set_field_value(field: &NodeRef, value: &str) {
    if let Some(field) = field.cast::<HtmlInputElement>() {
        field.set_value(value);
    } else if let Some(field) = field.cast::<HtmlTextAreaElement>() {
        field.set_value(value);
    } else if let Some(field) = field.cast::<HtmlSelectElement>() {
        field.set_value(value);
    }
}
