//! The tab *Picture*: a figure as a PNG, a GIF, an SVG, panels for print or slides, and the
//! comparisons that are related to it.

use super::animation::{AnimationFormat, use_animation};
use super::download::{chip_group, file_panel, kind_chips, theme_chips};
use super::figure::SharedFigure;
use super::link::state_checkbox;
use super::renderer::renderer_notice;
use super::still::{Still, use_still};
use crate::components::{choice_chip, text_button, use_copy_field};
use crate::context::use_page_context;
use crate::platform::location;
use bivalent_wire::link::figure::OfferedComparison;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ExportFormat, phrase};
use yew::prelude::*;

const NARROW: Phrase = phrase!("Layout for phones", "手机版式");
const MARKDOWN: Phrase = phrase!("Markdown", "Markdown");
const COPY_MARKDOWN: Phrase = phrase!("Copy the Markdown", "复制 Markdown");
const CANCEL: Phrase = phrase!("Cancel", "取消");
const CANCELLED: Phrase = phrase!("Cancelled.", "已取消。");
const COMPARISONS: Phrase = phrase!("What to compare", "对比的内容");
const NOTHING_TO_COMPARE: Phrase = phrase!(
    "A comparison needs a second run. Add a what-if to this one in the editor.",
    "对比图需要另一次运行。请在编辑器中为这次运行添加一个假设情形。"
);
const EDIT: Phrase = phrase!("Open in the editor", "在编辑器中打开");
const RETRY: Phrase = phrase!("Try again", "重试");

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Poster(ExportFormat),
    Animation(AnimationFormat),
    Comparison,
}

const GIF: Kind = Kind::Animation(AnimationFormat::Gif);

/// Each kind of picture with its name and its description.
const KINDS: [(Kind, Phrase, Phrase); 7] = [
    (
        Kind::Poster(ExportFormat::Png),
        phrase!("PNG", "PNG"),
        phrase!("A still picture, for chats and slides.", "静态图片，适合聊天和幻灯片。"),
    ),
    (
        GIF,
        phrase!("GIF", "GIF"),
        phrase!(
            "An animation, for sites that allow no scripts, such as GitHub.",
            "动图，适合公众号、知乎、GitHub 等不允许脚本的网站。"
        ),
    ),
    (
        Kind::Poster(ExportFormat::Svg),
        phrase!("SVG", "SVG"),
        phrase!("A still picture, sharp at every size.", "静态图片，任意放大都清晰。"),
    ),
    (
        Kind::Animation(AnimationFormat::Svg),
        phrase!("Animated SVG", "SVG 动画"),
        phrase!(
            "An animation that is sharp at every size. It needs no scripts.",
            "动画，任意放大都清晰，无需脚本。"
        ),
    ),
    (
        Kind::Animation(AnimationFormat::Panels),
        phrase!("Panels", "分图"),
        phrase!(
            "An SVG for print, with one panel for each caption.",
            "适合印刷的 SVG，每条说明文字对应一幅分图。"
        ),
    ),
    (
        Kind::Animation(AnimationFormat::Slides),
        phrase!("Slides", "幻灯片"),
        phrase!(
            "One picture for each caption, all of one size, as SVG and PNG.",
            "每条说明文字对应一张图片，尺寸相同，含 SVG 和 PNG。"
        ),
    ),
    (
        Kind::Comparison,
        phrase!("Comparison", "对比图"),
        phrase!(
            "Several runs side by side, as PNG. The editor can change it, embed it or save it as SVG.",
            "并排显示几次运行的 PNG 图片。在编辑器中可以修改、嵌入或保存为 SVG。"
        ),
    ),
];

#[derive(PartialEq, Properties)]
pub struct PictureTabProps {
    pub figure: SharedFigure,
}

#[component]
pub fn PictureTab(PictureTabProps { figure }: &PictureTabProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let chosen = use_state_eq(|| 0);
    let chosen_comparison = use_state_eq(|| 0);
    let shade = use_state_eq(|| figure.theme());
    let is_narrow = use_state_eq(|| false);
    // The kind whose export the user has cancelled.
    let cancelled = use_state_eq(|| None);
    let attempt = use_state_eq(|| 0);

    let comparisons = figure.recorded().map_or(&[][..], |files| &files.comparisons);
    // `bivalent.html` lacks the renderer of GIFs.
    let is_offered =
        |(kind, ..): &(Kind, Phrase, Phrase)| *kind != GIF || !location::is_single_file();
    let kinds: Vec<_> = KINDS.into_iter().filter(is_offered).collect();
    let (kind, _, about) = kinds[*chosen];
    let comparison = comparisons.get(*chosen_comparison).filter(|_| kind == Kind::Comparison);
    let is_cancelled = *cancelled == Some(kind);
    let (link, poster) = figure.shown();
    let (still, format, animation) = match kind {
        _ if poster.is_none() || is_cancelled => (None, ExportFormat::Svg, None),
        Kind::Poster(format) if *shade == figure.theme() => {
            (poster.cloned().map(Still::Drawn), format, None)
        }
        Kind::Poster(format) => (Some(Still::Poster(link.clone())), format, None),
        Kind::Comparison => {
            (comparison.map(|it| Still::Poster(it.link.clone().into())), ExportFormat::Png, None)
        }
        GIF if *is_narrow => (None, ExportFormat::Svg, Some(AnimationFormat::NarrowGif)),
        Kind::Animation(format) => (None, ExportFormat::Svg, Some(format)),
    };
    let of_poster = use_still(still, format, *shade, figure.language());
    let (of_animation, percent) =
        use_animation(&link, animation, *shade, figure.language(), *attempt);

    let has_failed = matches!(of_animation, Some(Err(_)));
    let is_animating = animation.is_some() && of_animation.is_none();
    let result = match kind {
        _ if let Some(Err(error)) = &figure.files => Some(Err(error.clone())),
        _ if is_cancelled => Some(Err(CANCELLED.say(language).to_owned())),
        Kind::Comparison if poster.is_some() && comparisons.is_empty() => {
            Some(Err(NOTHING_TO_COMPARE.say(language).to_owned()))
        }
        Kind::Poster(_) | Kind::Comparison => of_poster,
        Kind::Animation(_) => of_animation,
    };

    let gif = match &result {
        Some(Ok(file)) if kind == GIF => Some(file),
        _ => None,
    };
    let markdown = gif.map_or_default(|gif| figure.markdown_for(gif));
    let copy = use_copy_field(MARKDOWN.say(language).into(), markdown.into(), COPY_MARKDOWN, 1);
    let has_markdown = gif.is_some();

    let set_cancelled = cancelled.setter();
    let toggle = move |_| {
        set_cancelled.set(is_animating.then_some(kind));
        attempt.set(*attempt + 1);
    };
    let label = if is_animating { CANCEL } else { RETRY };
    let edit = comparison.map(|comparison| {
        let link = comparison.link.clone();
        page.session.callback(move |session| session.open_text(&link))
    });
    let comparison_chip = |(index, comparison): (usize, &OfferedComparison)| {
        choice_chip(&comparison.title, &chosen_comparison, index)
    };
    let actions = html! {
        if let Some(edit) = edit {
            { text_button("button", EDIT.say(language), edit) }
        } else if has_markdown {
            { copy.button("button") }
        } else if is_animating || is_cancelled || has_failed {
            { text_button("button", label.say(language), Callback::from(toggle)) }
        }
    };

    let options = html! {
        <>
            { kind_chips(kinds.iter().map(|kind| kind.1), &chosen, language) }
            <p>{ about.say(language) }</p>
            if kind == Kind::Comparison && comparisons.len() > 1 {
                { chip_group(COMPARISONS.say(language), comparisons.iter().enumerate().map(comparison_chip).collect()) }
            }
            { theme_chips(&shade, language) }
            if kind == GIF { { state_checkbox(NARROW.say(language), &is_narrow) } }
            if kind == GIF && is_animating { { renderer_notice(language) } }
            if has_markdown { { copy.field }{ figure.program_notice(language) }{ copy.status } }
        </>
    };
    file_panel(&result, percent, options, actions, language)
}
