//! The places where an author publishes a figure, each with its download or its code.

use super::animation::{AnimationFormat, use_animation};
use super::preview::{address_at, use_preview_page};
use super::renderer::renderer_notice;
use super::standalone::{standalone_code, use_standalone_archive};
use crate::components::{CopyField, LinkField, Tabs};
use crate::context::use_page_context;
use crate::platform::{browser, files};
use crate::session::SessionHandle;
use crate::state::IdentityRc;
use crate::texts;
use bivalent_wire::block::{Block, fenced};
use bivalent_wire::check::CheckedFigure;
use bivalent_wire::snippet::{Recording, Snippet};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, ExportedFile, phrase};
use yew::prelude::*;

const WHERE: Phrase = phrase!("Where to publish", "发布到哪里");
const CODE: Phrase = phrase!("Embed code", "嵌入代码");
const COPY: Phrase = phrase!("Copy the code", "复制代码");
const COPY_BLOCK: Phrase = phrase!("Copy the block", "复制代码块");
const COPY_MARKDOWN: Phrase = phrase!("Copy the Markdown", "复制 Markdown");
const SCRIPT: Phrase = phrase!("Script line", "脚本行");
const COPY_SCRIPT: Phrase = phrase!("Copy the script line", "复制脚本行");
const SAVE_FILES: Phrase = phrase!("Download the files", "下载文件包");
const SAVE_GIF: Phrase = phrase!("Download the GIF", "下载 GIF");
const SAVE_PANELS: Phrase = phrase!("Download the panels", "下载分图");
const NARROW: Phrase = phrase!("Layout for phones", "手机版式");
const OPEN: Phrase = phrase!("See it as the recipient", "以接收者的视角查看");

#[derive(Clone, Copy, PartialEq)]
enum Place {
    Markdown,
    Site,
    Frame,
    Gif,
    Print,
    Chat,
}

/// Each place with its name and its instructions.
const PLACES: [(Place, Phrase, Phrase); 6] = [
    (
        Place::Markdown,
        phrase!("Markdown", "Markdown"),
        phrase!(
            "Paste the block into your post, where you can go on editing it. Add the script line to your site once.",
            "把代码块粘贴到文章里，之后可以直接在那里修改。脚本行只需在网站中添加一次。"
        ),
    ),
    (
        Place::Site,
        phrase!("HTML", "HTML"),
        phrase!(
            "Paste the code, and unpack the files beside your page. Repeat both after a change.",
            "粘贴代码，并把文件包解压到网页旁边。修改之后，两者都要更新。"
        ),
    ),
    (
        Place::Frame,
        phrase!("Wiki or course", "Wiki 或课程平台"),
        phrase!(
            "An iframe needs no script or files, but loads the simulator before it plays.",
            "iframe 不需要脚本和文件，但要先加载模拟器才能播放。"
        ),
    ),
    (
        Place::Gif,
        phrase!("GitHub, Medium", "公众号、知乎、GitHub"),
        phrase!("For sites that allow no scripts.", "适用于不允许脚本的网站。"),
    ),
    (
        Place::Print,
        phrase!("Print, slides", "印刷、幻灯片"),
        phrase!("An SVG with one panel for each caption.", "一张 SVG，每条说明文字对应一幅分图。"),
    ),
    (
        Place::Chat,
        phrase!("Chat, mail", "聊天、邮件"),
        phrase!(
            "This link opens the figure as a story, without the editor.",
            "这个链接以图文讲解的形式打开插图，不显示编辑器。"
        ),
    ),
];

#[derive(PartialEq, Properties)]
pub struct PublishProps {
    /// The text of the block.
    pub text: AttrValue,
    pub figure: IdentityRc<CheckedFigure>,
}

#[component]
pub fn Publish(PublishProps { text, figure }: &PublishProps) -> Html {
    let language = use_page_context().language;
    let CheckedFigure { title, link, files, .. } = &**figure;
    let open = use_state_eq(|| 0);
    let is_narrow = use_state_eq(|| false);
    let preview = use_preview_page(Some(link), Some(title.clone()), language);
    let (place, _, about) = PLACES[*open];

    // A bare program has no attributes.
    let mut block = Block::parse(text, language).map(|(block, _)| block).unwrap_or_default();
    if block.attribute("lang").is_none() {
        block.attributes.insert(0, ("lang", texts::language_tag(language).to_owned()));
    }
    let is_dark = block.attribute("theme") == Some("dark");
    let shade = if is_dark { ColourTheme::Dark } else { ColourTheme::Light };
    let is_english = block.attribute("lang") == Some("en");
    let figure_language = if is_english { Language::English } else { Language::Chinese };

    let format = match place {
        Place::Gif if *is_narrow => Some(AnimationFormat::NarrowGif),
        Place::Gif => Some(AnimationFormat::Gif),
        Place::Print => Some(AnimationFormat::Panels),
        _ => None,
    };
    let (made, percent) = use_animation(&link.clone().into(), format, shade, figure_language);
    let archive = use_standalone_archive((place == Place::Site).then_some(files), language);
    let made = made.or(archive);
    let file = made.clone().and_then(Result::ok);

    let (home, recording) = (browser::base_url(), Recording::from(files));
    let snippet = Snippet {
        home: &home,
        link,
        title,
        attributes: &block.attributes,
        folder: "./",
        recording: Some(&recording),
    };
    let download = |label: Phrase, file: Option<ExportedFile>| {
        let disabled = file.is_none();
        let onclick = move |_| file.iter().for_each(files::download_file);
        html! { <button type="button" class="button primary" {disabled} {onclick}>{ label.say(language) }</button> }
    };
    let code = |text: String, copy: Phrase, more: Html| {
        html! { <CopyField label={CODE.say(language)} {text} {copy} rows={2}>{ more }</CopyField> }
    };
    let content = match place {
        Place::Markdown => html! {
            <>
                <CopyField label={CODE.say(language)} text={fenced(text)} copy={COPY_BLOCK} rows={5} />
                <CopyField label={SCRIPT.say(language)} text={snippet.script()} copy={COPY_SCRIPT} />
            </>
        },
        Place::Site => {
            code(standalone_code(&snippet, files), COPY, download(SAVE_FILES, file.clone()))
        }
        Place::Frame => code(snippet.iframe(), COPY, Html::default()),
        Place::Gif => {
            let (checked, set_narrow) = (*is_narrow, is_narrow.setter());
            let text = snippet.markdown(if checked { "narrow.gif" } else { "gif" });
            html! {
                <>
                    <label class="tick">
                        <input type="checkbox" {checked} onchange={move |_| set_narrow.set(!checked)} />{ NARROW.say(language) }
                    </label>
                    { code(text, COPY_MARKDOWN, download(SAVE_GIF, file.clone())) }
                </>
            }
        }
        Place::Print => download(SAVE_PANELS, file.clone()),
        Place::Chat => {
            let address = SessionHandle::story_address(link);
            let address = AttrValue::from(address_at(preview, address));
            html! {
                <>
                    <LinkField title={title.clone()} address={&address} />
                    <p><a href={address} target="_blank">{ OPEN.say(language) }</a></p>
                </>
            }
        }
    };

    let words: Vec<AttrValue> = PLACES.iter().map(|it| it.1.say(language).into()).collect();
    let set_open = open.setter();
    html! {
        <section class="publish">
            <Tabs label={WHERE.say(language)} {words} open={*open} onopen={move |index| set_open.set(index)} />
            <p class="quiet">{ about.say(language) }</p>
            <div>{ content }</div>
            if format.is_some() && made.is_none() {
                <progress aria-label={PLACES[*open].1.say(language)} max="100" value={percent.unwrap_or(0).to_string()} />
                if place == Place::Gif { { renderer_notice(language) } }
            }
            if let Some(remark) = made.and_then(Result::err).or(file.and_then(|file| file.remark)) {
                <p class="warning" role="alert">{ remark }</p>
            }
        </section>
    }
}
