//! The tab *Link*.

use crate::components::{LinkField, on_set, system_share_button, use_copy_field};
use crate::context::use_page_context;
use crate::platform::location;
use crate::texts;
use bivalent_wire::link::fragment::seal_address;
use bivalent_wire::link::snippet::is_local_address;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const LONG: Phrase = phrase!(
    "Some chat programs cut off links longer than 2,000 characters. Data has a file to send instead.",
    "有些聊天软件会截断超过 2000 个字符的链接，可以改为发送“数据”里的文件。"
);
const LOCAL: Phrase = phrase!(
    "This address is local, so no one else can open a link or an iframe. To publish, choose Embed, and then Files.",
    "这是本地地址，别人打不开链接和 iframe。要发布，请选择“嵌入”里的“文件”。"
);
const ON_DISK: Phrase = phrase!(
    "The reader of this link needs this file too. They open the file, and paste the link anywhere on its page.",
    "对方也需要这个文件：先打开文件，再把链接粘贴到页面任意处。"
);
const CUT: Phrase = phrase!(
    "The link that opened this page is incomplete, so this may not be its author's run. Ask for the link again, or change the run to share it as your own.",
    "打开本页的链接不完整，这可能不是作者的那次运行。请让对方重新发送，或者改变运行后作为你自己的运行分享。"
);
/// The length above which some chat programs truncate a URL.
const LONG_LINK_CHARS: usize = 2000;

/// A link, and what its reader gets.
#[derive(Clone, PartialEq)]
pub struct OfferedLink {
    pub title: AttrValue,
    /// The full URL.
    pub address: AttrValue,
    /// The sentence that says what the link opens.
    pub about: Phrase,
}

pub fn is_app_local() -> bool {
    is_local_address(&location::base_url())
}

/// Renders the notice that readers cannot reach this copy of the app, if that is so.
pub fn local_notice(language: Language) -> Html {
    html! { if is_app_local() { { paragraph("share-local", LOCAL.say(language)) } } }
}

/// Renders all that *Share* offers for a truncated link. A new link, a picture or a file of its
/// readable part would pass for the author's run.
pub fn cut_link_panel(title: AttrValue, received: &str, language: Language) -> Html {
    html! {
        <div class="share share-panel">
            { paragraph("warning", CUT.say(language)) }
            <LinkField {title} address={location::page_url() + received} />
        </div>
    }
}

/// Renders a paragraph of plain text. Each `html!` element would add to the page's download.
pub fn paragraph(class: &'static str, text: &str) -> Html {
    html! { <p {class}>{ text }</p> }
}

/// Renders a checkbox that toggles `is_checked`.
pub fn state_checkbox(label: &str, is_checked: &UseStateHandle<bool>) -> Html {
    let checked = **is_checked;
    html! {
        <label class="tick">
            <input type="checkbox" {checked} onchange={on_set(is_checked, !checked)} />{ label }
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub struct LinkTabProps {
    pub link: OfferedLink,
    pub choice: Html,
    /// The control at the start of the row of buttons.
    pub more: Html,
}

#[component]
pub fn LinkTab(LinkTabProps { link, choice, more }: &LinkTabProps) -> Html {
    let language = use_page_context().language;
    let OfferedLink { title, address, about } = link;
    let address = &AttrValue::from(seal_address(address));
    let label = texts::SCENARIO_URL_LABEL.say(language);
    let copy = use_copy_field(label.into(), address.clone(), texts::COPY_LINK_LABEL, 1);
    let is_on_disk = location::is_single_file() && location::page_url().starts_with("file:");
    html! {
        <div class="share-panel">
            <p>{ about.say(language) }</p>
            { copy.field.clone() }
            <>{ choice.clone() }</>
            if address.len() > LONG_LINK_CHARS { { paragraph("warning", LONG.say(language)) } }
            if is_on_disk { { paragraph("share-local", ON_DISK.say(language)) } } else { { local_notice(language) } }
            { copy.status.clone() }
            <div class="share-actions">
                <span>{ more.clone() }</span>
                { system_share_button(title, address, language) }
                { copy.button("button primary") }
            </div>
        </div>
    }
}
