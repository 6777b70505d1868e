//! A form for looking up a typed key.

use crate::components::on_form_submit;
use crate::context::use_page_context;
use crate::state::overlay::OverlayState;
use bivalent_wire::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct KeyFormProps {
    pub overlay: OverlayState,
    /// The selected node.
    pub selected: Option<u32>,
}

/// Looks up a key that is typed in the overlay's base.
#[component]
pub fn KeyForm(props: &KeyFormProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let field = use_node_ref();
    let is_invalid = use_state_eq(|| false);
    let Some(from) = props.overlay.source(props.selected) else { return html! {} };
    let (session, overlay) = (page.session.clone(), props.overlay.clone());
    let set_invalid = is_invalid.setter();
    let onsubmit = on_form_submit([&field], move |[text]| {
        let key = overlay.names().parse_key(&text);
        set_invalid.set(key.is_none());
        if let Some(key) = key {
            session.apply_action_text(format!("route.{from}.{key}"));
        }
    });
    let names = props.overlay.names();
    let (base, example, from) = (names.base(), names.key("9f2c"), names.name(from));
    html! {
        <form class="route-form" {onsubmit}>
            <label>
                { say!(language, "Key", "键") }{ " " }
                <input ref={field} type="text" placeholder={example.clone()} maxlength="128"
                    autocomplete="off" autocapitalize="off" spellcheck="false"
                    aria-invalid={is_invalid.then_some("true")} />
            </label>
            <button type="submit" class="chip">{ say!(language, "Route from {from}", "从 {from} 查找") }</button>
            if *is_invalid {
                <p class="warning" role="alert">{ say!(
                    language,
                    "Type the first digits of a key in base {base}, such as {example}.",
                    "请用 {base} 进制输入键的前几位，例如 {example}。"
                ) }</p>
            }
        </form>
    }
}
