//! The menu *Share*: the editor's link, the text as Markdown, or a picture.

use super::check::{Check, Phase};
use super::drafts::title;
use super::figure::Position;
use crate::components::{CopyField, Dialog, Popover, icons};
use crate::context::use_page_context;
use crate::manual::{ManualPage, manual_links};
use crate::platform::browser;
use crate::platform::files::download_file;
use crate::share::preview::{address_at, use_preview_page};
use crate::share::{AnimationFormat, Publish, download_png, use_animation};
use crate::texts;
use bivalent_wire::block::fenced;
use bivalent_wire::check::CheckedTrack;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ColourTheme, phrase};
use yew::prelude::*;

const LINK: Phrase = phrase!("Copy link", "复制链接");
const ABOUT_LINK: Phrase =
    phrase!("Opens this screen, with your text", "链接会打开此界面，并带上你的文本");
const MARKDOWN: Phrase = phrase!("Copy as Markdown", "复制为 Markdown");
const ABOUT_MARKDOWN: Phrase =
    phrase!("Your text in a bivalent block", "把文本放进 bivalent 代码块");
const PICTURE: Phrase = phrase!("Save a picture", "保存图片");
const ABOUT_PICTURE: Phrase = phrase!("Of the run shown", "保存当前显示的运行");
const EMBED: Phrase = phrase!("More ways to embed", "更多嵌入方式");
const ABOUT_EMBED: Phrase = phrase!("For a blog, a wiki or slides", "用于博客、Wiki 或幻灯片");
const COPIED: Phrase = phrase!("Copied.", "已复制。");
const COPY: Phrase = phrase!("Copy", "复制");
const MAKING_GIF: Phrase = phrase!("Making the GIF", "正在生成 GIF");
const CANCEL: Phrase = phrase!("Cancel", "取消");

#[derive(PartialEq, Properties)]
pub struct ShareMenuProps {
    pub text: AttrValue,
    pub check: Check,
    pub position: Position,
}

#[component]
pub fn ShareMenu(ShareMenuProps { text, check, position }: &ShareMenuProps) -> Html {
    let language = use_page_context().language;
    let is_open = use_state_eq(|| false);
    let is_embedding = use_state_eq(|| false);
    let track = check.current_figure().map(|figure| position.track_of(figure).clone());
    // A published figure must have the verdicts that its readers would get.
    let finished = check.current_figure().filter(|_| check.phase == Phase::Done).cloned();

    let (set_open, set_embedding) = (is_open.setter(), is_embedding.setter());
    let embed = move |_| {
        set_open.set(false);
        set_embedding.set(true);
    };
    let (set_open, set_embedding) = (is_open.setter(), is_embedding.setter());
    html! {
        <div class="editor-share">
            <Popover class="top-share" icon={icons::share()} label={texts::SHARE_LABEL.say(language)}
                is_open={*is_open} ontoggle={move |opens| set_open.set(opens)}>
                <div class="screen-menu editor-menu">
                    <CopyRows {text} start={check.answer.as_ref().and_then(|answer| answer.start.clone())} />
                    if let Some(track) = track { <PictureRow {track} /> }
                    <button type="button" class="row" disabled={finished.is_none()} onclick={embed}>
                        <b>{ EMBED.say(language) }</b><small>{ ABOUT_EMBED.say(language) }</small>
                    </button>
                </div>
            </Popover>
            if let Some(figure) = finished.filter(|_| *is_embedding) {
                <Dialog title={EMBED.say(language)} class="wide" onclose={move |()| set_embedding.set(false)}>
                    <Publish {text} {figure} />
                    { manual_links(&[ManualPage::Embedding, ManualPage::Exports], language) }
                </Dialog>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct CopyRowsProps {
    text: AttrValue,
    /// The link of the text's run.
    start: Option<String>,
}

#[component]
fn CopyRows(CopyRowsProps { text, start }: &CopyRowsProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let preview = use_preview_page(start.as_deref(), Some(title(text, language)), language);
    let address = address_at(preview, browser::page_url() + &page.session.editor_link());

    // The row that was pressed, and whether the browser has allowed it.
    let copied = use_state_eq(|| None::<(Phrase, bool)>);
    let row = |label: Phrase, about: Phrase, text: String| {
        let (set_copied, copy) = (copied.setter(), text.clone());
        let onclick = move |_| {
            let set_copied = set_copied.clone();
            browser::copy_to_clipboard(&copy, move |is_done| {
                set_copied.set(Some((label, is_done)))
            });
        };
        let about = if *copied == Some((label, true)) { COPIED } else { about };
        html! {
            <>
                <button type="button" class="row" {onclick}>
                    <b>{ label.say(language) }</b><small aria-live="polite">{ about.say(language) }</small>
                </button>
                if *copied == Some((label, false)) { <CopyField label={label.say(language)} {text} copy={COPY} rows={2} /> }
            </>
        }
    };
    html! {
        <>
            { row(LINK, ABOUT_LINK, address) }
            { row(MARKDOWN, ABOUT_MARKDOWN, fenced(text)) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct PictureRowProps {
    track: CheckedTrack,
}

#[component]
fn PictureRow(PictureRowProps { track }: &PictureRowProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let wants_gif = use_state_eq(|| false);
    let format = wants_gif.then_some(AnimationFormat::Gif);
    let (made, percent) =
        use_animation(&track.link.clone().into(), format, ColourTheme::Light, language);
    let (session, set_wants_gif) = (page.session.clone(), wants_gif.setter());
    use_effect_with(made, move |made| {
        let Some(result) = made else { return };
        set_wants_gif.set(false);
        match result {
            Ok(file) => download_file(file),
            Err(why) => session.report_error(why.clone()),
        }
    });

    let (png, svg) = (track.poster.clone(), track.poster.clone());
    let (is_making, set_wants_gif) = (*wants_gif, wants_gif.setter());
    html! {
        <div class="editor-pictures" role="group" aria-label={PICTURE.say(language)}>
            <p><b>{ PICTURE.say(language) }</b><small>{ ABOUT_PICTURE.say(language) }</small></p>
            <button type="button" class="chip" onclick={move |_| download_png(&page.session, &png)}>{ "PNG" }</button>
            <button type="button" class="chip" onclick={move |_| download_file(&svg)}>{ "SVG" }</button>
            <button type="button" class="chip" onclick={move |_| set_wants_gif.set(!is_making)}>
                { if is_making { CANCEL.say(language) } else { "GIF" } }
            </button>
            if is_making { <progress aria-label={MAKING_GIF.say(language)} max="100" value={percent.unwrap_or(0).to_string()} /> }
        </div>
    }
}
