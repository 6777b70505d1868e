//! The forms in which a menu asks for the argument of an action.

use super::MenuContext;
use crate::components::{
    labelled_field, name_option, on_form_submit, on_submit, on_text, select_option, text_button,
    use_field_value,
};
use bivalent_wire::RunView;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct NumberFormProps {
    /// The label of the number field.
    pub label: AttrValue,
    #[prop_or_default]
    pub low: i64,
    pub high: i64,
    /// The initial value.
    pub value: i64,
    /// The buttons, each with a label and a callback that receives the number.
    pub buttons: Vec<(AttrValue, Callback<i64>)>,
}

/// A number field with buttons that submit its value. Enter triggers the first button.
#[component]
pub fn NumberForm(props: &NumberFormProps) -> Html {
    let field = use_field_value(props.value.to_string());
    let press = |on_submit: &Callback<i64>| {
        let (field, on_submit) = (field.clone(), on_submit.clone());
        Callback::from(move |()| {
            if let Some(field) = field.cast::<HtmlInputElement>()
                && field.report_validity()
            {
                on_submit.emit(field.value_as_number() as i64);
            }
        })
    };
    let first = props.buttons.first().map_or_default(|(_, on_submit)| press(on_submit));
    let onsubmit = on_submit(move || first.emit(()));
    let button = |(word, on_submit): &(AttrValue, Callback<i64>)| {
        text_button("button", word, press(on_submit).reform(|_| ()))
    };
    html! {
        <form class="ask" {onsubmit}>
            { for props.buttons.iter().map(button) }
            { number_field(&props.label, field.clone(), props.low, props.high) }
        </form>
    }
}

#[derive(PartialEq, Properties)]
pub struct ChoiceFormProps {
    /// The label of the list.
    pub label: AttrValue,
    /// The numbers on offer, with their names.
    pub options: Vec<(u32, String)>,
    /// The number that is selected at first.
    pub value: u32,
    /// The label of the submit button.
    pub word: AttrValue,
    /// Called with the selected number.
    pub on_submit: Callback<i64>,
}

/// A list of named numbers with a button that submits the selected one.
#[component]
pub fn ChoiceForm(props: &ChoiceFormProps) -> Html {
    let choice = use_node_ref();
    let on_submit = props.on_submit.clone();
    let onsubmit = on_form_submit([&choice], move |[choice]| {
        if let Ok(number) = choice.parse() {
            on_submit.emit(number);
        }
    });
    let option =
        |(number, name): &(u32, String)| select_option(number, name, props.value == *number);
    html! {
        <form class="ask" {onsubmit}>
            <button class="button">{ &props.word }</button>
            { select_field(&props.label, choice, props.options.iter().map(option).collect()) }
        </form>
    }
}

/// Renders a labelled field that requires a number from `low` to `high`.
pub fn number_field(label: &str, field: NodeRef, low: i64, high: i64) -> Html {
    let (min, max) = (low.to_string(), high.to_string());
    labelled_field(label, html! { <input ref={field} type="number" {min} {max} required=true /> })
}

/// Renders a labelled drop-down list.
pub fn select_field(label: &str, field: NodeRef, options: Html) -> Html {
    labelled_field(label, html! { <select ref={field}>{ options }</select> })
}

/// Renders a labelled choice of one process. `first` is an option that precedes the processes.
pub fn process_choice(
    label: &str,
    view: &RunView,
    (first, processes): (Option<Html>, &[u32]),
    shown: Option<u32>,
    chosen: UseStateSetter<Option<u32>>,
) -> Html {
    let onchange = on_text(move |value| chosen.set(value.parse().ok()));
    let options = processes.iter().map(|p| name_option(*p, &view.name(*p), Some(*p) == shown));

    let select = html! { <select {onchange}>{ for first.into_iter().chain(options) }</select> };
    html! { <div class="ask">{ labelled_field(label, select) }</div> }
}

/// The properties of a form that needs only its menu or popover.
#[derive(PartialEq, Properties)]
pub struct FormProps {
    pub menu: MenuContext,
}
