//! The tab *Embed*: an iframe, a block of Markdown, or files that need no host.

use super::download::{chip, download_button};
use super::figure::SharedFigure;
use super::link::{is_app_local, local_notice};
use super::standalone::{standalone_code, use_standalone_archive};
use crate::components::use_copy_field;
use crate::context::use_page_context;
use crate::manual::ManualPage;
use bivalent_wire::block::fenced;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const WHERE: Phrase = phrase!("Where to publish", "发布到哪里");
const CODE: Phrase = phrase!("Embed code", "嵌入代码");
const COPY: Phrase = phrase!("Copy the code", "复制代码");

#[derive(Clone, Copy, PartialEq)]
enum Place {
    Frame,
    Markdown,
    Files,
}

impl Place {
    const ALL: [Self; 3] = [Self::Frame, Self::Markdown, Self::Files];

    fn title(self) -> Phrase {
        match self {
            Self::Frame => phrase!("Any web page", "任何网页"),
            Self::Markdown => phrase!("Markdown", "Markdown"),
            Self::Files => phrase!("Files", "文件"),
        }
    }

    fn instructions(self) -> Phrase {
        match self {
            Self::Frame => phrase!(
                "Paste this iframe into a page, a wiki or a course.",
                "把这个 iframe 粘贴到网页、Wiki 或课程平台里。"
            ),
            Self::Markdown => phrase!(
                "Paste this into a post. A page needs the script line only once.",
                "把这段代码粘贴到文章里。每个页面只需要一行脚本。"
            ),
            Self::Files => phrase!(
                "Unpack the download beside your page, and paste these lines. The figure then plays on any static site.",
                "把下载的文件解压到网页旁边，再粘贴这几行，插图就能在任何静态网站上播放。"
            ),
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct EmbedTabProps {
    pub figure: SharedFigure,
    /// The control at the start of the row of buttons.
    pub more: Html,
}

#[component]
pub fn EmbedTab(EmbedTabProps { figure, more }: &EmbedTabProps) -> Html {
    let language = use_page_context().language;
    let place = use_state_eq(|| if is_app_local() { Place::Files } else { Place::Frame });
    let is_files = *place == Place::Files;
    let files = figure.recorded();

    // A figure that cannot be recorded, such as a very long one, still works in a frame.
    let has_frame = figure.files.is_some() && !figure.link.is_empty();
    let code = figure.code(|snippet| match (*place, files) {
        (Place::Frame, _) if has_frame => snippet.iframe(),
        (Place::Markdown, _) => format!("{}\n{}\n", fenced(&figure.block), snippet.script()),
        (Place::Files, Some(files)) => standalone_code(&snippet, files),
        _ => String::new(),
    });
    let has_code = !code.is_empty();
    let copy = use_copy_field(CODE.say(language).into(), code.into(), COPY, 4);

    let archive = use_standalone_archive(if is_files { files } else { None }, language);
    let error = match (&figure.files, &archive) {
        (Some(Err(error)), _) if !has_code => Some(error.clone()),
        (_, Some(Err(error))) => Some(error.clone()),
        _ => None,
    };

    let guide = ManualPage::Embedding;
    html! {
        <div class="share-panel">
            <div class="chips" role="group" aria-label={WHERE.say(language)}>
                { for Place::ALL.map(|it| chip(it.title().say(language), &place, it)) }
            </div>
            <p>
                { place.instructions().say(language) }{ language.gap() }
                <a href={guide.path(language)} target="_blank">{ guide.title().say(language) }</a>
            </p>
            { copy.field.clone() }
            if let Some(error) = error { <p class="warning" role="alert">{ error }</p> }
            if !is_files { { local_notice(language) } }
            { copy.status.clone() }
            <div class="share-actions">
                <span>{ more.clone() }</span>
                { copy.button(if is_files { "button" } else { "button primary" }) }
                if is_files { { download_button(archive.and_then(Result::ok), language) } }
            </div>
        </div>
    }
}
