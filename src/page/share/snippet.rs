//! Generates the HTML snippet that embeds the open document in another page.

use super::content::ShareTarget;
use super::exports::use_exported_file;
use crate::components::CopyField;
use crate::context::{PageContext, use_page_context};
use crate::platform::{browser, files};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, ExportFormat, ExportedFile, FileContent};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "Paste this code into your page, for example a blog post. Readers can play and change what they see there.",
    "把下面几行粘贴到你的网页里，例如博客文章。读者可以直接在文中播放和操作。"
);
const CODE: Phrase = phrase!("Embed code", "嵌入代码");
const COPY: Phrase = phrase!("Copy the code", "复制代码");
const WIDTH: Phrase = phrase!("Width", "宽度");
const THEME: Phrase = phrase!("Colours", "配色");
const LANGUAGE: Phrase = phrase!("Language", "语言");
const SAVE: Phrase = phrase!("Download the picture", "下载图片");

const WIDTHS: [(&str, Phrase); 3] = [
    ("", phrase!("as wide as the text", "与正文同宽")),
    ("640", phrase!("at most 640 pixels", "最宽 640 像素")),
    ("480", phrase!("at most 480 pixels", "最宽 480 像素")),
];
const THEMES: [(&str, Phrase); 3] = [
    ("auto", phrase!("light or dark, like the reader's system", "跟随读者的系统")),
    ("light", phrase!("light", "浅色")),
    ("dark", phrase!("dark", "深色")),
];
const LANGUAGES: [(&str, Phrase); 2] =
    [("en", phrase!("English", "English")), ("zh-Hans", phrase!("中文", "中文"))];

fn picture_about(language: Language, name: &str) -> String {
    say!(
        language,
        "Save the picture {name} beside your page. It is shown until the run has loaded, in feed readers, and where scripts are off.",
        "把图片 {name} 保存到你的网页旁边。运行加载完成之前、在订阅阅读器里、以及禁用脚本时，显示的都是它。"
    )
}

/// The attributes of the `<bivalent-run>` element.
#[derive(Clone, Copy, PartialEq)]
struct EmbedAttributes {
    width: &'static str,
    theme: &'static str,
    language: &'static str,
}

#[derive(PartialEq, Properties)]
pub struct EmbedSnippetProps {
    pub given: ShareTarget,
}

/// Shows the HTML embed code with its options, and a button to download the image that is shown
/// until the embed loads.
#[component]
pub fn EmbedSnippet(props: &EmbedSnippetProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let given = &props.given;
    let attributes = use_state_eq(|| EmbedAttributes {
        width: "",
        theme: "auto",
        language: texts::language_tag(language),
    });
    let shade = if attributes.theme == "dark" { ColourTheme::Dark } else { ColourTheme::Light };
    let file = use_exported_file(given, Some(ExportFormat::Svg), shade);
    let picture = file.as_ref().and_then(|made| made.as_ref().ok());
    let text = snippet(&browser::base_url(), given, *attributes, picture);
    let set = |change: fn(EmbedAttributes, &'static str) -> EmbedAttributes| {
        let attributes = attributes.clone();
        Callback::from(move |value| attributes.set(change(*attributes, value)))
    };
    html! {
        <section class="snippet">
            <p>{ ABOUT.say(language) }</p>
            <div class="snippet-look">
                { choice(page, WIDTH, &WIDTHS, attributes.width, set(|attributes, width| EmbedAttributes { width, ..attributes })) }
                { choice(page, THEME, &THEMES, attributes.theme, set(|attributes, theme| EmbedAttributes { theme, ..attributes })) }
                { choice(page, LANGUAGE, &LANGUAGES, attributes.language,
                    set(|attributes, language| EmbedAttributes { language, ..attributes })) }
            </div>
            <CopyField label={CODE.say(language)} {text} copy={COPY} rows={6} />
            { fallback_image_section(language, file.as_ref()) }
        </section>
    }
}

/// A labelled `<select>`.
fn choice(
    page: &PageContext,
    title: Phrase,
    values: &'static [(&'static str, Phrase)],
    chosen: &'static str,
    onchoose: Callback<&'static str>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let index = event.target_dyn_into::<HtmlSelectElement>().map(|it| it.selected_index());
        let index = index.and_then(|index| usize::try_from(index).ok());
        if let Some((value, _)) = index.and_then(|index| values.get(index)) {
            onchoose.emit(value);
        }
    });
    let option = |(value, word): &(&'static str, Phrase)| {
        html! { <option selected={*value == chosen}>{ word.say(page.language) }</option> }
    };
    html! {
        <label>
            { title.say(page.language) }
            <select {onchange}>{ for values.iter().map(option) }</select>
        </label>
    }
}

/// The download button of the fallback image, or the error from generating it.
fn fallback_image_section(language: Language, made: Option<&Result<ExportedFile, String>>) -> Html {
    match made {
        None => html! {},
        Some(Err(error)) => html! { <p class="quiet">{ error }</p> },
        Some(Ok(file)) => {
            let about = picture_about(language, &file.name);
            let file = file.clone();
            let onclick = Callback::from(move |_: MouseEvent| files::download_file(&file));
            html! {
                <>
                    <p>{ about }</p>
                    <button type="button" class="deed" {onclick}>{ SAVE.say(language) }</button>
                </>
            }
        }
    }
}

/// Returns the HTML embed code for a Bivalent installation at the base URL `home`.
fn snippet(
    home: &str,
    given: &ShareTarget,
    attributes: EmbedAttributes,
    picture: Option<&ExportedFile>,
) -> String {
    let title = escape_attribute(&given.title);
    let link = escape_attribute(&given.link);
    let EmbedAttributes { width, theme, language } = attributes;
    let width = if width.is_empty() { String::new() } else { format!(" width=\"{width}\"") };
    let picture = picture.map(|file| {
        let (wide, high) = svg_size(&file.content).unwrap_or_default();
        let name = escape_attribute(&file.name);
        format!("\n  <img src=\"{name}\" width=\"{wide}\" height=\"{high}\" alt=\"{title}\">\n")
    });
    format!(
        "<script src=\"{home}embed.js\" async></script>\n\n\
         <bivalent-run src=\"{link}\" label=\"{title}\" lang=\"{language}\" theme=\"{theme}\"{width}>\
         {}</bivalent-run>",
        picture.unwrap_or_default()
    )
}

/// Escapes text for a double-quoted HTML attribute.
fn escape_attribute(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;")
}

/// Reads the `width` and `height` attributes of an SVG file, rounded to whole pixels.
fn svg_size(content: &FileContent) -> Option<(u32, u32)> {
    let FileContent::Text(svg) = content else { return None };
    let of = |name: &str| {
        let (_, rest) = svg.split_once(&format!(" {name}=\""))?;
        Some(bivalent_wire::compact::parse_decimal(rest.split_once('"')?.0)?.round() as u32)
    };
    Some((of("width")?, of("height")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snippet_is_complete_and_escapes_attributes() {
        let given = ShareTarget {
            title: "\"Duel\" <b>".into(),
            link: "#v1/paxos?n=3&notes=4:x".into(),
            properties: Vec::new(),
            run: None,
            has_history: false,
            scenario: None,
        };
        let attributes = EmbedAttributes { width: "640", theme: "dark", language: "zh-Hans" };
        let svg = "<svg viewBox=\"0 0 640.4 320\" width=\"640.4\" height=\"320\">";
        let file = ExportedFile {
            name: "duel.svg".to_owned(),
            media: String::new(),
            content: FileContent::Text(svg.to_owned()),
            remark: None,
        };
        let text = snippet("https://bivalent.example/", &given, attributes, Some(&file));
        let expected = "\
<script src=\"https://bivalent.example/embed.js\" async></script>

<bivalent-run src=\"#v1/paxos?n=3&amp;notes=4:x\" label=\"&quot;Duel&quot; &lt;b&gt;\" lang=\"zh-Hans\" theme=\"dark\" width=\"640\">
  <img src=\"duel.svg\" width=\"640\" height=\"320\" alt=\"&quot;Duel&quot; &lt;b&gt;\">
</bivalent-run>";
        assert_eq!(text, expected);
    }
}
