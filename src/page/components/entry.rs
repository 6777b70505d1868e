//! Form fields: reading and setting their values, and the handlers of their events.

use std::str::FromStr;
use wasm_bindgen::{JsCast, JsValue};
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

/// Returns the value of an input, textarea or select element, and an empty string for any other.
fn value_of(field: &JsValue) -> String {
    if let Some(field) = field.dyn_ref::<HtmlInputElement>() {
        field.value()
    } else if let Some(field) = field.dyn_ref::<HtmlTextAreaElement>() {
        field.value()
    } else {
        field.dyn_ref().map_or_default(HtmlSelectElement::value)
    }
}

/// Returns the value of a field, or an empty string if the field is not rendered.
pub fn field_value(field: &NodeRef) -> String {
    field.get().map_or_default(|field| value_of(&field))
}

/// Returns the value of the field that an event targets.
pub fn event_value(event: &Event) -> String {
    event.target().map_or_default(|field| value_of(&field))
}

/// Returns a handler that passes the value of the edited field to `then`.
pub fn on_text<E: AsRef<Event>>(then: impl Fn(String) + 'static) -> Callback<E> {
    Callback::from(move |event: E| then(event_value(event.as_ref())))
}

/// Returns a handler that passes the field's number to `then`, and ignores other text.
pub fn on_number<E: AsRef<Event>, T: FromStr>(then: impl Fn(T) + 'static) -> Callback<E> {
    on_text(move |text| {
        if let Ok(number) = text.parse() {
            then(number);
        }
    })
}

/// Returns a form's handler, which calls `then` and loads no page.
pub fn on_submit(then: impl Fn() + 'static) -> Callback<SubmitEvent> {
    on_form_submit([], move |_| then())
}

/// Returns a form's handler, which passes the values of `fields` to `then` and loads no page.
pub fn on_form_submit<const N: usize>(
    fields: [&NodeRef; N],
    then: impl Fn([String; N]) + 'static,
) -> Callback<SubmitEvent> {
    let fields = fields.map(NodeRef::clone);
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        then(fields.each_ref().map(field_value));
    })
}

/// Renders an option of a select element.
pub fn select_option(value: impl ToString, label: &str, selected: bool) -> Html {
    html! { <option value={value.to_string()} {selected}>{ label }</option> }
}

/// Renders the option of a process, whose name the browser must not translate.
pub fn name_option(process: u32, name: &str, selected: bool) -> Html {
    html! { <option translate="no" value={process.to_string()} {selected}>{ name }</option> }
}
