//! The notice for a PNG or GIF that waits for `make play` to build the renderer.

use crate::platform::boot;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const BEING_BUILT: Phrase = phrase!(
    "“make play” is still building the renderer for PNG and GIF files. The first time, that takes some minutes. This file will then be made.",
    "“make play”还在构建 PNG 和 GIF 的渲染器，首次构建需要几分钟。构建完成后会自动生成此文件。"
);

/// Renders the reason why an unfinished export waits, if the renderer does not exist yet.
pub fn renderer_notice(language: Language) -> Html {
    let answer = boot::call_boot_script("isRendererBeingBuilt", &[]);
    let is_being_built = answer.is_some_and(|answer| answer.is_truthy());
    html! {
        if is_being_built {
            <p class="quiet" role="status">{ BEING_BUILT.say(language) }</p>
        }
    }
}
