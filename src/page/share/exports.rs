//! Exports the open document as a file: format selection, preview and download.

use super::content::Given;
use super::snapshot;
use crate::context::use_page;
use crate::platform::files;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_shade;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command, Content, Figure, File, Format, Shade};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const KIND: Phrase = phrase!("Kind of file", "文件类型");
const SHADE: Phrase = phrase!("Colours", "配色");
const LIGHT: Phrase = phrase!("Light", "浅色");
const DARK: Phrase = phrase!("Dark", "深色");
const SAVE: Phrase = phrase!("Download", "下载");
const PREVIEW: Phrase = phrase!("Preview", "预览");
const COMING: Phrase = phrase!("Making the file", "正在生成文件");
/// The maximum number of lines in a text preview, and of characters per line.
const LINES: usize = 14;
const CHARACTERS: usize = 160;

const NO_STAGE: Phrase =
    phrase!("The stage could not be made into a picture.", "无法将舞台保存为图片。");

/// An export option with its title and description.
#[derive(Clone, Copy)]
struct Kind {
    format: Format,
    /// True for a snapshot of the stage, false for an export of the whole run.
    of_stage: bool,
    title: Phrase,
    about: Phrase,
}

const KINDS: [Kind; 10] = [
    Kind {
        format: Format::Html,
        of_stage: false,
        title: phrase!("Web page", "网页"),
        about: phrase!(
            "A single file that works offline: play, pause, step, scrub.",
            "单个文件，无需网络即可播放：前进、后退、播放、拖动。"
        ),
    },
    Kind {
        format: Format::Svg,
        of_stage: false,
        title: phrase!("SVG", "SVG"),
        about: phrase!("The space-time diagram, sharp at every size.", "时空图，任意放大都清晰。"),
    },
    Kind {
        format: Format::Png,
        of_stage: false,
        title: phrase!("PNG", "PNG"),
        about: phrase!(
            "The space-time diagram in pixels. The first one downloads about 2 MB of drawing code and fonts.",
            "时空图的位图。第一次需要下载绘图程序和字体，约 2 MB。"
        ),
    },
    Kind {
        format: Format::Svg,
        of_stage: true,
        title: phrase!("Stage (SVG)", "舞台（SVG）"),
        about: phrase!(
            "The stage as you see it now, sharp at every size.",
            "舞台现在的样子，任意放大都清晰。"
        ),
    },
    Kind {
        format: Format::Png,
        of_stage: true,
        title: phrase!("Stage (PNG)", "舞台（PNG）"),
        about: phrase!(
            "The stage as you see it now, in pixels, for slides.",
            "舞台现在样子的位图，适合放进幻灯片。"
        ),
    },
    Kind {
        format: Format::Text,
        of_stage: false,
        title: phrase!("Text", "文本"),
        about: phrase!("One line per event, then the verdicts.", "每个事件一行，最后是各项判定。"),
    },
    Kind {
        format: Format::Mermaid,
        of_stage: false,
        title: phrase!("Mermaid", "Mermaid"),
        about: phrase!(
            "A sequence diagram for Markdown: GitHub, GitLab, Notion and others draw it.",
            "用于 Markdown 的时序图：GitHub、GitLab、Notion 等都能显示。"
        ),
    },
    Kind {
        format: Format::Plantuml,
        of_stage: false,
        title: phrase!("PlantUML", "PlantUML"),
        about: phrase!("A sequence diagram for PlantUML.", "用于 PlantUML 的时序图。"),
    },
    Kind {
        format: Format::Json,
        of_stage: false,
        title: phrase!("JSON", "JSON"),
        about: phrase!(
            "Everything, for scripts: scenario, events, verdicts. You can open it here again.",
            "供脚本使用的全部内容：场景、事件、判定。可以在这里重新打开。"
        ),
    },
    Kind {
        format: Format::Edn,
        of_stage: false,
        title: phrase!("Jepsen (EDN)", "Jepsen（EDN）"),
        about: phrase!(
            "The operations of the clients, for Jepsen, Porcupine and other checkers. You can open it here again.",
            "各客户端的操作，供 Jepsen、Porcupine 等检查工具使用。可以在这里重新打开。"
        ),
    },
];

#[derive(PartialEq, Properties)]
pub struct ExportsProps {
    pub theme: Theme,
    pub given: Given,
}

/// The exported file or an error message. `None` while the export is in progress.
pub type Made = Option<Result<File, String>>;

/// Exports the open document, and again whenever it changes. Does nothing if `format` is `None`.
#[hook]
pub fn use_file(given: &Given, format: Option<Format>, shade: Shade) -> Made {
    let page = &use_page();
    let file = use_state_eq(Made::default);
    use_effect_with((format, shade, page.language, given.link.clone()), {
        let (session, file) = (page.session.clone(), file.setter());
        move |&(format, shade, ..)| {
            file.set(None);
            let is_wanted = Rc::new(Cell::new(true));
            let figure = Figure { shade, small: false, ..Figure::default() };
            let heard = {
                let is_wanted = is_wanted.clone();
                move |answer: &Answer| match answer {
                    Answer::File(made) if is_wanted.get() => file.set(Some(Ok(made.clone()))),
                    Answer::Error { message } if is_wanted.get() => {
                        file.set(Some(Err(message.clone())));
                    }
                    _ => {}
                }
            };
            if let Some(format) = format {
                session.ask_for(Command::Export { format, figure }, heard);
            }
            move || is_wanted.set(false)
        }
    });
    (*file).clone()
}

/// Takes a snapshot of the stage, and again at each new step. Does nothing if `format` is `None`.
#[hook]
fn use_snapshot(given: &Given, format: Option<Format>) -> Made {
    let language = use_page().language;
    let file = use_state_eq(Made::default);
    let view = given.run.as_ref();
    let name = view.map(|view| format!("{}-step{}-stage", view.protocol, view.step));
    use_effect_with((name, format), {
        let file = file.setter();
        move |(name, format)| {
            file.set(None);
            if let Some((name, format)) = name.clone().zip(*format) {
                spawn_local(async move {
                    let made = snapshot::file(&name, format == Format::Png).await;
                    file.set(Some(made.ok_or_else(|| NO_STAGE.say(language).to_owned())));
                });
            }
        }
    });
    (*file).clone()
}

/// The export formats available for the open document, with a preview and a download button.
#[component]
pub fn Exports(props: &ExportsProps) -> Html {
    let page = &use_page();
    let (language, given) = (page.language, &props.given);
    let fits = |kind: &Kind| match kind.format {
        Format::Edn => given.has_history,
        format => given.run.is_some() || (format.is_picture() && !kind.of_stage),
    };
    let kinds: Vec<Kind> = KINDS.into_iter().filter(fits).collect();
    let kind = use_state_eq(|| 0_usize);
    let usual = use_shade(props.theme);
    let chosen = use_state_eq(|| None::<Shade>);
    let shade = (*chosen).unwrap_or(usual);
    let Kind { format, of_stage, about, .. } = kinds[*kind];
    let of_run = use_file(given, (!of_stage).then_some(format), shade);
    let seen = use_snapshot(given, of_stage.then_some(format));
    let made = if of_stage { seen } else { of_run };
    let is_coming = made.is_none();
    let (file, trouble) = match made {
        Some(Ok(file)) => (Some(file), None),
        Some(Err(trouble)) => (None, Some(trouble)),
        None => (None, None),
    };
    let save = {
        let file = file.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(file) = &file {
                files::save(file);
            }
        })
    };
    let has_shade = matches!(format, Format::Svg | Format::Png | Format::Html) && !of_stage;
    html! {
        <section class="exports">
            <div class="chips" role="group" aria-label={KIND.say(language)}>
                { for (0..).zip(kinds).map(|(place, one)| chip(one.title.say(language), *kind == place, &kind, place)) }
            </div>
            <p class="export-about">{ about.say(language) }</p>
            <div class="export-deeds">
                <button type="button" class="deed primary" onclick={save} disabled={file.is_none()}>
                    { if is_coming { COMING } else { SAVE }.say(language) }
                </button>
                if let Some(file) = &file {
                    <span class="quiet">
                        { &file.name }{ " · " }{ files::size(language, file.content.bytes().len()) }
                    </span>
                }
                if has_shade {
                    <span class="chips" role="group" aria-label={SHADE.say(language)}>
                        { chip(LIGHT.say(language), shade == Shade::Light, &chosen, Some(Shade::Light)) }
                        { chip(DARK.say(language), shade == Shade::Dark, &chosen, Some(Shade::Dark)) }
                    </span>
                }
            </div>
            if let Some(trouble) = trouble {
                <p class="warning" role="alert">{ trouble }</p>
            }
            if let Some(remark) = file.as_ref().and_then(|file| file.remark.as_ref()) {
                <p class="export-about" role="status">{ remark }</p>
            }
            { preview(language, file.as_ref(), format, is_coming) }
        </section>
    }
}

/// A toggle button that sets `which` to `value`.
fn chip<T: PartialEq + Copy + 'static>(
    word: &'static str,
    is_on: bool,
    which: &UseStateHandle<T>,
    value: T,
) -> Html {
    let setter = which.setter();
    let onclick = Callback::from(move |_: MouseEvent| setter.set(value));
    html! {
        <button type="button" class="chip" aria-pressed={is_on.to_string()} {onclick}>{ word }</button>
    }
}

/// A preview of the exported file.
fn preview(language: Language, file: Option<&File>, format: Format, is_coming: bool) -> Html {
    let Some(file) = file else {
        let words = if is_coming { COMING.say(language) } else { "" };
        return html! { <p class="export-preview quiet" role="status">{ words }</p> };
    };
    match (&file.content, format) {
        (Content::Bytes(bytes), _) => picture(language, files::picture(&file.media, bytes)),
        (Content::Text(text), Format::Svg | Format::Html) => {
            picture(language, files::drawing(svg_in(text)))
        }
        (Content::Text(text), _) => beginning(language, text),
    }
}

fn picture(language: Language, source: String) -> Html {
    html! {
        <div class="export-preview" role="region" aria-label={PREVIEW.say(language)} tabindex="0">
            <img src={source} alt="" />
        </div>
    }
}

/// Shows the first lines of a text file.
fn beginning(language: Language, text: &str) -> Html {
    let lines = text.lines().take(LINES);
    let lines: Vec<String> = lines.map(|line| line.chars().take(CHARACTERS).collect()).collect();
    let more = if text.lines().nth(LINES).is_some() { "\n…" } else { "" };
    html! {
        <pre class="export-preview" role="region" aria-label={PREVIEW.say(language)} tabindex="0">
            { lines.join("\n") }{ more }
        </pre>
    }
}

/// Returns the first `<svg>` element in `text`, or an empty string.
fn svg_in(text: &str) -> &str {
    let inside = text.find("<svg").and_then(|from| {
        let to = text[from..].find("</svg>")? + from + "</svg>".len();
        text.get(from..to)
    });
    inside.unwrap_or_default()
}
