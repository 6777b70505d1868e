//! The common kinds of button.

use super::{icons, on_set};
use crate::context::PageContext;
use crate::session::SessionHandle;
use crate::texts;
use bivalent_wire::Command;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

type OnClick = Callback<MouseEvent>;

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

/// Renders an [`IconButton`] that has none of the options.
pub fn icon_button(icon: Html, label: &'static str, onclick: Callback<()>) -> Html {
    html! { <IconButton {icon} {label} {onclick} /> }
}

/// Renders a button with an icon that sends `command` to the engine.
pub fn command_button(
    page: &PageContext,
    icon: Html,
    label: Phrase,
    command: Command,
    disabled: bool,
) -> Html {
    let onclick = page.session.on_command(command);
    html! { <IconButton {icon} label={label.say(page.language)} {disabled} {onclick} /> }
}

/// Renders a button with an icon that moves to a neighbouring item, if there is one. It is never
/// `disabled`, so that it keeps the focus at the end of a list.
pub fn step_tool(icon: Html, label: &'static str, onclick: Option<OnClick>) -> Html {
    html! {
        <button type="button" class="tool" aria-label={label} title={label}
            aria-disabled={onclick.is_none().to_string()} {onclick}>{ icon }</button>
    }
}

/// Renders the head of a dialog or a menu: its title, and a button that closes it.
pub fn sheet_head(title: Html, language: Language, onclick: Callback<()>) -> Html {
    html! {
        <header class="sheet-head">
            { title }
            <IconButton icon={icons::close()} label={texts::CLOSE_LABEL.say(language)} key_hint="Esc" {onclick} />
        </header>
    }
}

/// Renders a button that acts on the session.
pub fn session_button(
    session: &SessionHandle,
    class: &'static str,
    content: Html,
    act: impl Fn(&SessionHandle) + 'static,
) -> Html {
    plain_button(class, content, true, session.callback(act))
}

/// Renders a button whose only content is its label.
pub fn text_button(class: &'static str, label: &str, onclick: OnClick) -> Html {
    plain_button(class, label.into(), true, onclick)
}

/// Renders a button that is disabled unless it is `enabled`. It keeps the markup out of the generic
/// [`session_button`], which is compiled once per caller.
pub fn plain_button(class: &'static str, content: Html, enabled: bool, onclick: OnClick) -> Html {
    html! { <button type="button" {class} disabled={!enabled} {onclick}>{ content }</button> }
}

/// Renders a button that stays pressed while `is_on`.
pub fn toggle_button(class: &'static str, label: &str, is_on: bool, onclick: OnClick) -> Html {
    html! { <button type="button" {class} aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
}

/// Renders a chip with the name of a process, which the browser must not translate.
pub fn name_chip(name: &str, onclick: OnClick) -> Html {
    html! { <button type="button" class="chip" translate="no" {onclick}>{ name }</button> }
}

/// Renders a chip that is on or off. `title` is its tooltip.
pub fn toggle_chip(
    label: &str,
    title: Option<&'static str>,
    is_on: bool,
    onclick: OnClick,
) -> Html {
    html! { <button type="button" class="chip" aria-pressed={is_on.to_string()} {title} {onclick}>{ label }</button> }
}

/// Renders a chip that sets `state` to `value`, and is on while it has that value.
pub fn choice_chip<T: PartialEq + Copy + 'static>(
    label: &str,
    state: &UseStateHandle<T>,
    value: T,
) -> Html {
    toggle_chip(label, None, **state == value, on_set(state, value))
}
