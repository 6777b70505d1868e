//! Tells the user of `bivalent.html` that the browser gives it no storage.

use super::update::banner;
use crate::components::on_set;
use crate::context::use_page_context;
use crate::platform::{location, storage};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const UNSAVED: Phrase = phrase!(
    "Nothing is saved here, because the browser’s storage is full or blocked. To keep your work, copy its link from Share.",
    "浏览器的存储空间已满或被禁用，这里的内容都不会保存。如需保留，请在“分享”中复制链接。"
);

/// A banner that is shown until the user closes it. Mail programs and course platforms often show
/// a file in a sandbox, which has no storage.
#[component]
pub fn StorageBanner() -> Html {
    let language = use_page_context().language;
    let is_shown = use_state_eq(|| location::is_single_file() && !storage::can_save_local());
    let close = on_set(&is_shown, false);
    html! { if *is_shown { { banner(UNSAVED.say(language), texts::CLOSE_LABEL.say(language), close) } } }
}
