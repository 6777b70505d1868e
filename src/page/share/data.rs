//! The tab *Data* of an open run, overlay network or history: its exports and its digest.

use super::content::ShareTarget;
use super::download::{ExportResult, chip_group, file_panel, kind_chips, theme_chips};
use super::renderer::renderer_notice;
use crate::components::choice_chip;
use crate::context::use_page_context;
use crate::platform::job::use_job;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, ColourTheme, Command, ExportFormat, FigureOptions, phrase, say};
use yew::prelude::*;

const EXTENT: Phrase = phrase!("Steps to include", "包含的步骤");
const RING_SVG: Phrase =
    phrase!("The identifier ring, sharp at every size.", "标识符环，任意放大都清晰。");
const RING_PNG: Phrase = phrase!(
    "The identifier ring in pixels. The first one downloads about 2 MB of drawing code and fonts.",
    "标识符环的位图。第一次需要下载绘图程序和字体，约 2 MB。"
);

/// An export option with its title and description.
#[derive(Clone, Copy)]
struct ExportKind {
    format: ExportFormat,
    title: Phrase,
    about: Phrase,
}

const KINDS: [ExportKind; 8] = [
    ExportKind {
        format: ExportFormat::Html,
        title: phrase!("Web page", "网页"),
        about: phrase!(
            "A single file that works offline: play, pause, step, scrub.",
            "单个文件，无需网络即可播放：前进、后退、播放、拖动。"
        ),
    },
    ExportKind {
        format: ExportFormat::Svg,
        title: phrase!("Diagram (SVG)", "示意图（SVG）"),
        about: phrase!("The space-time diagram, sharp at every size.", "时空图，任意放大都清晰。"),
    },
    ExportKind {
        format: ExportFormat::Png,
        title: phrase!("Diagram (PNG)", "示意图（PNG）"),
        about: phrase!(
            "The space-time diagram in pixels. The first one downloads about 2 MB of drawing code and fonts.",
            "时空图的位图。第一次需要下载绘图程序和字体，约 2 MB。"
        ),
    },
    ExportKind {
        format: ExportFormat::Text,
        title: phrase!("Text", "文本"),
        about: phrase!("One line per event, then the verdicts.", "每个事件一行，最后是各项判定。"),
    },
    ExportKind {
        format: ExportFormat::Mermaid,
        title: phrase!("Mermaid", "Mermaid"),
        about: phrase!(
            "A sequence diagram for Markdown: GitHub, GitLab, Notion and others draw it.",
            "用于 Markdown 的时序图：GitHub、GitLab、Notion 等都能显示。"
        ),
    },
    ExportKind {
        format: ExportFormat::Plantuml,
        title: phrase!("PlantUML", "PlantUML"),
        about: phrase!("A sequence diagram for PlantUML.", "用于 PlantUML 的时序图。"),
    },
    ExportKind {
        format: ExportFormat::Json,
        title: phrase!("JSON", "JSON"),
        about: phrase!(
            "Everything, for scripts: scenario, events, verdicts. You can open it here again.",
            "供脚本使用的全部内容：场景、事件、判定。可以在这里重新打开。"
        ),
    },
    ExportKind {
        format: ExportFormat::Edn,
        title: phrase!("Jepsen (EDN)", "Jepsen（EDN）"),
        about: phrase!(
            "The operations of the clients, for Jepsen, Porcupine and other checkers. You can open it here again.",
            "各客户端的操作，供 Jepsen、Porcupine 等检查工具使用。可以在这里重新打开。"
        ),
    },
];

impl ExportKind {
    fn fits(&self, target: &ShareTarget) -> bool {
        match self.format {
            ExportFormat::Edn => target.has_history,
            _ if target.run.is_some() => true,
            format => format.is_picture(),
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct DataTabProps {
    pub theme: Theme,
    pub target: ShareTarget,
}

#[component]
pub fn DataTab(DataTabProps { theme, target }: &DataTabProps) -> Html {
    let language = use_page_context().language;
    let page_theme = use_resolved_theme(*theme);
    let shade = use_state_eq(|| page_theme);
    let is_whole = use_state_eq(|| true);
    let chosen = use_state_eq(|| 0);

    let kinds: Vec<ExportKind> = KINDS.into_iter().filter(|kind| kind.fits(target)).collect();
    let ExportKind { format, about, .. } = kinds[*chosen];
    let about = match format {
        ExportFormat::Svg if target.is_overlay => RING_SVG,
        ExportFormat::Png if target.is_overlay => RING_PNG,
        _ => about,
    };

    let last = if *is_whole { target.later_end } else { None };
    let result = use_exported_file(target, last, format, *shade);
    let awaits_renderer = format == ExportFormat::Png && result.is_none();
    let options = html! {
        <>
            { kind_chips(kinds.iter().map(|kind| kind.title), &chosen, language) }
            <p>{ about.say(language) }</p>
            { extent_chips(target, &is_whole, language) }
            if format.is_picture() || format == ExportFormat::Html { { theme_chips(&shade, language) } }
            if awaits_renderer { { renderer_notice(language) } }
            if let Some(run) = &target.run {
                <p class="quiet">{ digest_label(run.step, language) }{ " " }<code translate="no" class="digest">{ &run.digest }</code></p>
            }
        </>
    };
    file_panel(&result, None, options, Html::default(), language)
}

/// Names the step of the digest, because a file of the whole run has a later one.
fn digest_label(step: u32, language: Language) -> String {
    say!(language, "Digest at step {step}", "第 {step} 步的摘要")
}

/// Renders the choice between the whole run and its steps so far, if they differ.
fn extent_chips(
    target: &ShareTarget,
    is_whole: &UseStateHandle<bool>,
    language: Language,
) -> Option<Html> {
    let (current, end) = (target.run.as_ref()?.step, target.later_end?);
    let whole = say!(language, "Whole run, to step {end}", "整个运行，到第 {end} 步");
    let part = say!(language, "Only to step {current}", "只到第 {current} 步");
    let chips = vec![choice_chip(&whole, is_whole, true), choice_chip(&part, is_whole, false)];
    Some(chip_group(EXTENT.say(language), chips))
}

/// Exports `target` up to step `last` as a file, and again whenever it changes.
#[hook]
fn use_exported_file(
    target: &ShareTarget,
    last: Option<u32>,
    format: ExportFormat,
    shade: ColourTheme,
) -> ExportResult {
    let page = use_page_context();
    use_job((format, shade, last, page.language, target.link.clone()), move |_, report| {
        let figure = FigureOptions { shade, ..FigureOptions::default() };
        let export = Command::Export { format, figure };
        let command = match last {
            Some(step) => Command::At { step, query: Box::new(export) },
            None => export,
        };
        page.session.send_request_then(command, move |_, answer| match answer {
            Answer::File(made) => report.emit(Ok(made.clone())),
            Answer::Error { message } => report.emit(Err(message.clone())),
            _ => {}
        });
    })
}
