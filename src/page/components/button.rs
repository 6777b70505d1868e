//! A button with an icon.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct IconButtonProps {
    pub icon: Html,
    /// The tooltip and accessible name.
    pub label: AttrValue,
    /// The keyboard shortcut, shown in the tooltip.
    #[prop_or_default]
    pub key_hint: Option<AttrValue>,
    /// True if the label is shown beside the icon.
    #[prop_or_default]
    pub worded: bool,
    #[prop_or_default]
    pub disabled: bool,
    #[prop_or_default]
    pub class: Classes,
    pub onclick: Callback<()>,
}

/// A button with an icon and a tooltip.
#[component]
pub fn IconButton(props: &IconButtonProps) -> Html {
    let onclick = props.onclick.reform(|_: MouseEvent| ());
    let title = match &props.key_hint {
        Some(key) => format!("{} ({key})", props.label),
        None => props.label.to_string(),
    };
    html! {
        <button type="button" class={classes!("tool", props.class.clone())} {title} {onclick}
            disabled={props.disabled} aria-label={props.label.clone()}>
            { props.icon.clone() }
            if props.worded { <span class="tool-word">{ &props.label }</span> }
        </button>
    }
}
