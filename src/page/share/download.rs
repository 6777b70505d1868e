//! The layout of a tab that downloads a file: its preview, its options and its button.

use super::archive;
use crate::components::{alert_line, choice_chip, plain_button};
use crate::platform::files;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, ExportFormat, ExportedFile, FileContent, phrase};
use yew::prelude::*;

const KIND: Phrase = phrase!("Kind of file", "文件类型");
const COLOURS: Phrase = phrase!("Colours", "配色");
const LIGHT: Phrase = phrase!("Light", "浅色");
const DARK: Phrase = phrase!("Dark", "深色");
const DOWNLOAD: Phrase = phrase!("Download", "下载");
const PREVIEW: Phrase = phrase!("Preview", "预览");
const GENERATING: Phrase = phrase!("Making the file", "正在生成文件");
/// The maximum number of lines in a text preview, and of characters per line.
const MAX_PREVIEW_LINES: usize = 14;
const MAX_PREVIEW_COLUMNS: usize = 160;

/// The exported file or an error message. `None` while the export is in progress.
pub type ExportResult = Option<Result<ExportedFile, String>>;

/// Renders an export with its `options`. `percent` is its progress, if that is known, and `actions`
/// are further buttons beside *Download*.
pub fn file_panel(
    result: &ExportResult,
    percent: Option<u32>,
    options: Html,
    actions: Html,
    language: Language,
) -> Html {
    let file = result.as_ref().and_then(|result| result.as_ref().ok());
    let facts = file.map(|file| {
        format!("{} · {}", file.name, files::format_size(language, file.content.bytes().len()))
    });
    html! {
        <>
            <div class="share-preview" role="region" aria-label={PREVIEW.say(language)} tabindex="0">
                if let Some(file) = file { { preview(file) } }
                if result.is_none() {
                    <progress aria-label={GENERATING.say(language)} max="100" value={percent.map(|it| it.to_string())} />
                }
            </div>
            <div class="share-panel">
                <>{ options }</>
                if let Some(Err(error)) = result { { alert_line(error) } }
                <p class="quiet" role="status">{ file.and_then(|file| file.remark.clone()) }</p>
                <div class="share-actions">
                    <span class="quiet">{ facts }</span>
                    <>{ actions }</>
                    { download_button(file.cloned(), language) }
                </div>
            </div>
        </>
    }
}

/// Renders the button that downloads `file`. It is disabled until there is one.
pub fn download_button(file: Option<ExportedFile>, language: Language) -> Html {
    let has_file = file.is_some();
    let onclick = move |_| file.iter().for_each(files::download_file);
    plain_button("button primary", DOWNLOAD.say(language).into(), has_file, onclick.into())
}

/// Renders chips that are alternatives. `label` names the choice for screen readers.
pub fn chip_group(label: &'static str, chips: Vec<Html>) -> Html {
    html! { <div class="chips" role="group" aria-label={label}>{ for chips }</div> }
}

/// Renders the choice of a kind of file. `chosen` is an index into `titles`.
pub fn kind_chips(
    titles: impl Iterator<Item = Phrase>,
    chosen: &UseStateHandle<usize>,
    language: Language,
) -> Html {
    let chip = |(index, title): (usize, Phrase)| choice_chip(title.say(language), chosen, index);
    chip_group(KIND.say(language), titles.enumerate().map(chip).collect())
}

pub fn theme_chips(shade: &UseStateHandle<ColourTheme>, language: Language) -> Html {
    let light = choice_chip(LIGHT.say(language), shade, ColourTheme::Light);
    let dark = choice_chip(DARK.say(language), shade, ColourTheme::Dark);
    chip_group(COLOURS.say(language), vec![light, dark])
}

fn preview(file: &ExportedFile) -> Html {
    let source = match &file.content {
        // An archive is not compressed, so its first picture can be read in place.
        FileContent::Bytes(bytes) if file.media == archive::MEDIA => {
            files::svg_data_url(svg_in(&String::from_utf8_lossy(bytes)))
        }
        FileContent::Bytes(bytes) => files::image_data_url(&file.media, bytes),
        FileContent::Text(text) if file.media == ExportFormat::Svg.media() => {
            files::svg_data_url(text)
        }
        FileContent::Text(text) if file.media == ExportFormat::Html.media() => {
            files::svg_data_url(svg_in(text))
        }
        FileContent::Text(text) => return text_preview(text),
    };
    html! { <img src={source} alt="" /> }
}

/// Shows the first lines of a text file.
fn text_preview(text: &str) -> Html {
    let lines = text.lines().take(MAX_PREVIEW_LINES);
    let lines: Vec<String> =
        lines.map(|line| line.chars().take(MAX_PREVIEW_COLUMNS).collect()).collect();
    let more = if text.lines().nth(MAX_PREVIEW_LINES).is_some() { "\n…" } else { "" };
    html! { <pre translate="no">{ lines.join("\n") }{ more }</pre> }
}

/// Returns the first `<svg>` element in `text`, or an empty string.
fn svg_in(text: &str) -> &str {
    let inside = text.find("<svg").and_then(|from| {
        let to = text[from..].find("</svg>")? + from + "</svg>".len();
        text.get(from..to)
    });
    inside.unwrap_or_default()
}
