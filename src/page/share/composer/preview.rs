//! The live preview: the light player itself, which `www/preview.js` runs in a shadow root.

use crate::context::use_page_context;
use crate::platform::browser;
use crate::share::exports::chip;
use crate::state::IdentityRc;
use bivalent_wire::figure::FigureFiles;
use bivalent_wire::words::Phrase;
use bivalent_wire::{FileContent, phrase};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

const PREVIEW: Phrase = phrase!("Preview", "预览");
const ARTICLE: Phrase = phrase!("Article", "文章");
const PHONE: Phrase = phrase!("Phone", "手机");
const DRAWING: Phrase = phrase!("Drawing the figure", "正在绘制插图");

fn call(name: &str, argument: JsValue) {
    browser::call_boot_script("preview", &[name.into(), argument]);
}

/// Shows a step of the original.
pub fn seek(step: u32) {
    call("seek", step.into());
}

#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    pub files: Option<IdentityRc<FigureFiles>>,
    pub is_stale: bool,
    pub is_dark: bool,
    pub is_phone: UseStateHandle<bool>,
    /// Receives the step of the original to which the author has moved.
    pub onstep: Callback<u32>,
}

#[component]
pub fn Preview(PreviewProps { files, is_stale, is_dark, is_phone, onstep }: &PreviewProps) -> Html {
    let language = use_page_context().language;
    use_effect_with(files.clone(), |files| {
        if let Some(FileContent::Text(page)) = files.as_ref().map(|files| &files.player.content) {
            call("show", page.into());
        }
    });
    use_effect_with((), |()| || call("close", JsValue::NULL));
    let onchange = onstep.filter_reform(|event: Event| {
        event.target_dyn_into::<Element>()?.get_attribute("data-step")?.parse().ok()
    });
    let class = classes!("figure-preview", is_phone.then_some("phone"), is_dark.then_some("dark"));
    html! {
        <section class="composer-preview" aria-label={PREVIEW.say(language)} aria-busy={is_stale.to_string()}>
            <div class="chips">
                <span class="quiet">{ is_stale.then(|| DRAWING.say(language)) }</span>
                { chip(ARTICLE.say(language), !**is_phone, is_phone, false) }
                { chip(PHONE.say(language), **is_phone, is_phone, true) }
            </div>
            <div {class} onchange={move |event| { onchange.emit(event); }} />
        </section>
    }
}
