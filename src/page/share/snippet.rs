//! Generates the code that puts a figure into another page.

use bivalent_wire::ColourTheme;
use bivalent_wire::figure::FigureFiles;
use bivalent_wire::words::Language;

/// The options of an embed that belong to the page around it, not to the figure.
#[derive(Clone, Copy, PartialEq)]
pub struct EmbedAttributes {
    pub width: &'static str,
    pub theme: &'static str,
    pub language: &'static str,
    pub controls: &'static str,
    pub autoplay: bool,
    pub readonly: bool,
}

impl EmbedAttributes {
    /// Returns the colours of the figure's pictures.
    pub fn shade(self) -> ColourTheme {
        if self.theme == "dark" { ColourTheme::Dark } else { ColourTheme::Light }
    }

    pub fn language(self) -> Language {
        if self.language == "en" { Language::English } else { Language::Chinese }
    }

    /// Returns the options that differ from their defaults. A flag has an empty value.
    fn pairs(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let all = [
            ("lang", self.language, true),
            ("theme", self.theme, self.theme != "auto"),
            ("controls", self.controls, self.controls != "min"),
            ("autoplay", "", self.autoplay),
            ("readonly", "", self.readonly),
        ];
        all.into_iter().filter(|(.., is_set)| *is_set).map(|(name, value, _)| (name, value))
    }
}

/// The input of every kind of embed code.
pub struct Snippet<'a> {
    /// The base URL of this copy of Bivalent.
    pub home: &'a str,
    pub link: &'a str,
    pub title: &'a str,
    pub attributes: EmbedAttributes,
    /// The figure's files; `None` if it cannot be recorded.
    pub files: Option<&'a FigureFiles>,
}

impl Snippet<'_> {
    /// Returns the script and the element. A page may repeat the script for each figure.
    pub fn block(&self) -> String {
        format!("<script src=\"{}embed.js\" async></script>\n{}", escape(self.home), self.element())
    }

    /// Returns the lines of one figure. Markdown keeps them together because they start with
    /// `<div>` and have no blank line.
    fn element(&self) -> String {
        let [home, link, title] = [self.home, self.link, self.title].map(escape);
        let mut attributes = String::new();
        let width = Some(("width", self.attributes.width)).filter(|(_, width)| !width.is_empty());
        for (name, value) in self.attributes.pairs().chain(width) {
            attributes += &match value {
                "" => format!(" {name}"),
                _ => format!(" {name}=\"{value}\""),
            };
        }
        let mut fallback = String::new();
        if let Some(FigureFiles { poster, narrow_poster, player, description, heights, .. }) =
            self.files
        {
            let (name, (height, narrow)) = (&player.name, heights);
            attributes +=
                &format!(" player=\"{name}\" height=\"{height}\" narrow-height=\"{narrow}\"");
            // Unlike a style, the attribute `width` survives feed readers and strict policies.
            fallback = format!(
                "\n  <a href=\"{home}{link}\"><picture><source media=\"(max-width: 529px)\" \
                 srcset=\"./{}\"><img src=\"./{}\" width=\"100%\" alt=\"{}\"></picture></a>\n",
                narrow_poster.name,
                poster.name,
                escape(description),
            );
        }
        format!(
            "<div><bivalent-run src=\"{link}\" label=\"{title}\"{attributes}>{fallback}\
             </bivalent-run></div>"
        )
    }

    /// Returns a frame that needs neither the script nor any file.
    pub fn iframe(&self) -> String {
        let [home, link, title] = [self.home, self.link, self.title].map(escape);
        let query: Vec<String> =
            self.attributes.pairs().map(|(name, value)| format!("{name}={value}")).collect();
        let query = query.join("&amp;");
        let width = if self.attributes.width.is_empty() { "100%" } else { self.attributes.width };
        let height = self.files.map_or(0, |files| files.heights.0).max(540);
        format!(
            "<iframe src=\"{home}embed.html?{query}{link}\" title=\"{title}\" width=\"{width}\" \
             height=\"{height}\" frameborder=\"0\" loading=\"lazy\"></iframe>"
        )
    }

    /// Returns Markdown for a GIF that links to the run.
    pub fn markdown(&self, is_narrow: bool) -> String {
        let Self { home, link, title, files, .. } = self;
        match files {
            Some(FigureFiles { description, poster, narrow_poster, .. }) => {
                let poster = if is_narrow { narrow_poster } else { poster };
                format!(
                    "[![{}](./{})]({home}{link})",
                    escape(description),
                    poster.name.replace(".svg", ".gif")
                )
            }
            None => format!("[{}]({home}{link})", escape(title)),
        }
    }
}

/// Escapes text for an HTML attribute or a Markdown label. Braces would start a tag in the
/// templates of site generators.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        match c {
            '&' => escaped += "&amp;",
            '"' | '<' | '>' | '{' | '}' | '[' | ']' | '\\' | '`' | '*' => {
                escaped += &format!("&#{};", u32::from(c));
            }
            _ => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::{ExportedFile, FileContent};

    #[test]
    fn snippets_are_complete_and_escape_text() {
        let file = |name: &str| ExportedFile {
            name: name.to_owned(),
            media: String::new(),
            content: FileContent::Text(String::new()),
            remark: None,
        };
        let files = FigureFiles {
            poster: file("duel.svg"),
            player: file("duel.html"),
            description: "{{x}} [y]".to_owned(),
            size: (700, 480),
            preview: String::new(),
            steps: (0, 4, 4),
            narrow_poster: file("duel.narrow.svg"),
            heights: (480, 600),
            what_ifs: Vec::new(),
        };
        let snippet = Snippet {
            home: "https://bivalent.example/",
            link: "#v1/paxos?n=3&at=4",
            title: "\"Duel\" <b>",
            attributes: EmbedAttributes {
                width: "640",
                theme: "dark",
                language: "zh-Hans",
                controls: "min",
                autoplay: true,
                readonly: false,
            },
            files: Some(&files),
        };
        let alt = "&#123;&#123;x&#125;&#125; &#91;y&#93;";
        let element = format!(
            "<div><bivalent-run src=\"#v1/paxos?n=3&amp;at=4\" label=\"&#34;Duel&#34; &#60;b&#62;\" \
             lang=\"zh-Hans\" theme=\"dark\" autoplay width=\"640\" player=\"duel.html\" \
             height=\"480\" narrow-height=\"600\">\n  <a href=\"https://bivalent.example/#v1/paxos?n=3&amp;at=4\">\
             <picture><source media=\"(max-width: 529px)\" srcset=\"./duel.narrow.svg\">\
             <img src=\"./duel.svg\" width=\"100%\" alt=\"{alt}\"></picture></a>\n\
             </bivalent-run></div>"
        );
        assert_eq!(snippet.element(), element);
        let markdown =
            format!("[![{alt}](./duel.gif)](https://bivalent.example/#v1/paxos?n=3&at=4)");
        assert_eq!(snippet.markdown(false), markdown);
        let frame = "embed.html?lang=zh-Hans&amp;theme=dark&amp;autoplay=#v1/paxos?n=3&amp;at=4\"";
        assert!(snippet.iframe().contains(frame), "{}", snippet.iframe());
    }
}
