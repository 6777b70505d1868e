//! A text that is there to be copied.

use crate::context::use_page;
use crate::platform::browser;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const COPIED: Phrase = phrase!("Copied.", "已复制。");
const COPY_BY_HAND: Phrase = phrase!(
    "Your browser blocked copying. The text is selected: copy it yourself.",
    "浏览器不允许自动复制。内容已选中，请手动复制。"
);

/// What a [`CopyField`] shows.
#[derive(PartialEq, Properties)]
pub struct CopyFieldProps {
    /// What the text is.
    pub label: AttrValue,
    pub text: AttrValue,
    /// The words of the button that copies it.
    pub copy: Phrase,
    /// How many lines of it are shown.
    #[prop_or(1)]
    pub rows: u32,
    /// What else can be done with it.
    #[prop_or_default]
    pub children: Html,
}

/// The text in a field, and a button that copies it.
#[component]
pub fn CopyField(props: &CopyFieldProps) -> Html {
    let CopyFieldProps { label, text, copy, rows, children } = props;
    let language = use_page().language;
    let field = use_node_ref();
    let outcome = use_state_eq(|| None::<Phrase>);
    let onclick = {
        let (field, text, outcome) = (field.clone(), text.clone(), outcome.setter());
        Callback::from(move |_: MouseEvent| {
            select(&field);
            let outcome = outcome.clone();
            browser::copy(&text, move |copied| {
                outcome.set(Some(if copied { COPIED } else { COPY_BY_HAND }));
            });
        })
    };
    html! {
        <>
            <div class={classes!("link-row", (*rows > 1).then_some("lines"))}>
                if *rows > 1 {
                    <textarea ref={field} class="link-field" readonly=true rows={rows.to_string()}
                        spellcheck="false" value={text.clone()} aria-label={label.clone()} />
                } else {
                    <input ref={field} type="text" class="link-field" readonly=true value={text.clone()}
                        aria-label={label.clone()} />
                }
                <button type="button" class="deed primary" {onclick}>{ copy.say(language) }</button>
                { children.clone() }
            </div>
            <p role="status">{ (*outcome).map(|phrase| phrase.say(language)) }</p>
        </>
    }
}

fn select(field: &NodeRef) {
    if let Some(field) = field.cast::<HtmlInputElement>() {
        field.select();
    } else if let Some(field) = field.cast::<HtmlTextAreaElement>() {
        field.select();
    }
}
