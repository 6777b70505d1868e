//! A read-only text field with a copy button.

use super::plain_button;
use crate::context::use_page_context;
use crate::platform::browser;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const COPIED: Phrase = phrase!("Copied.", "已复制。");
const COPY_BLOCKED: Phrase = phrase!(
    "Your browser blocked copying. The text is selected: copy it yourself.",
    "浏览器不允许自动复制。内容已选中，请手动复制。"
);

#[derive(PartialEq, Properties)]
pub struct CopyFieldProps {
    /// The accessible name of the field.
    pub label: AttrValue,
    pub text: AttrValue,
    /// The label of the copy button.
    pub copy: Phrase,
    /// Extra buttons after the copy button.
    #[prop_or_default]
    pub children: Html,
}

/// A read-only text field with a button that copies its text.
#[component]
pub fn CopyField(props: &CopyFieldProps) -> Html {
    let CopyFieldProps { label, text, copy, children } = props;
    let parts = use_copy_field(label.clone(), text.clone(), *copy, 1);
    html! {
        <>
            <div class="link-row">{ parts.field.clone() }{ parts.button("button primary") }{ children.clone() }</div>
            { parts.status }
        </>
    }
}

/// The parts of a [`CopyField`], for a layout that separates them.
pub struct CopyParts {
    pub field: Html,
    /// The line that says whether the text was copied.
    pub status: Html,
    label: &'static str,
    is_empty: bool,
    onclick: Callback<MouseEvent>,
}

impl CopyParts {
    pub fn button(&self, class: &'static str) -> Html {
        plain_button(class, self.label.into(), !self.is_empty, self.onclick.clone())
    }
}

/// Returns a field of `rows` lines named `label`, and the button `copy` that copies its text.
#[hook]
pub fn use_copy_field(label: AttrValue, text: AttrValue, copy: Phrase, rows: u32) -> CopyParts {
    let language = use_page_context().language;
    let node = use_node_ref();
    // The text that the user tried to copy last, and whether the browser allowed it.
    let copied = use_state_eq(|| None::<(AttrValue, bool)>);

    let (selected, wanted, set_copied) = (node.clone(), text.clone(), copied.setter());
    let onclick = Callback::from(move |_| {
        select(&selected);
        let (text, set_copied) = (wanted.clone(), set_copied.clone());
        browser::copy_to_clipboard(&wanted, move |is_done| {
            set_copied.set(Some((text.clone(), is_done)));
        });
    });

    let status = match &*copied {
        Some((copied, true)) if *copied == text => COPIED.say(language),
        Some((copied, false)) if *copied == text => COPY_BLOCKED.say(language),
        _ => "",
    };
    let status = html! { <p role="status">if !status.is_empty() { { status } }</p> };

    let is_empty = text.is_empty();
    let field = html! {
        if rows > 1 {
            <textarea ref={node} class="link-field" readonly=true rows={rows.to_string()} wrap="off"
                spellcheck="false" value={text} aria-label={label} />
        } else {
            <input ref={node} type="text" class="link-field" readonly=true value={text} aria-label={label} />
        }
    };
    CopyParts { field, status, label: copy.say(language), is_empty, onclick }
}

fn select(field: &NodeRef) {
    if let Some(field) = field.cast::<HtmlInputElement>() {
        field.select();
    } else if let Some(field) = field.cast::<HtmlTextAreaElement>() {
        field.select();
    }
}
