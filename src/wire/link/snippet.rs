//! Generates the code that puts a figure into another page, for *Share* and `bivalent markdown`.

use crate::link::block::Attribute;
use crate::link::figure::FigureFiles;
use crate::link::fragment::{seal, seal_address};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use std::net::IpAddr;

/// The folder beside a post that contains the files of its figures.
pub const FIGURES: &str = "figures";
/// The name of the script that defines the element.
pub const SCRIPT_FILE: &str = "embed.js";

/// The height of an iframe in pixels. It fits a phone's screen, and its picture gets about half.
const IFRAME_HEIGHT: u32 = 640;

/// The characters that would end an address in Markdown or in `srcset`.
const NOT_IN_ADDRESS: &AsciiSet =
    &CONTROLS.add(b' ').add(b'(').add(b')').add(b'<').add(b'>').add(b'\\').add(b'{').add(b'}');

/// The facts about a figure's files that its code needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// The name of the files, without extension.
    pub name: String,
    /// The alternative text of the pictures.
    pub description: String,
    /// The height that the player needs in an article and on a phone, in pixels.
    pub heights: (u32, u32),
    /// The captions to list in print, one per line.
    #[serde(default)]
    pub captions: String,
}

impl From<&FigureFiles> for Recording {
    fn from(files: &FigureFiles) -> Self {
        Self {
            name: files.player.name.trim_end_matches(".html").to_owned(),
            description: files.description.clone(),
            heights: files.heights,
            captions: files.captions.clone(),
        }
    }
}

/// The input of every kind of embed code.
pub struct Snippet<'a> {
    /// The base URL of a copy of Bivalent.
    pub home: &'a str,
    pub link: &'a str,
    pub title: &'a str,
    pub attributes: &'a [Attribute],
    /// The URL of the folder with the figure's files, with a final slash.
    pub folder: &'a str,
    /// The figure's files; `None` if it cannot be recorded.
    pub recording: Option<&'a Recording>,
}

impl Snippet<'_> {
    /// Returns the script tag. A page may repeat it for each figure.
    pub fn script(&self) -> String {
        script_tag(self.home)
    }

    /// Returns the script tag for the copy of [`standalone_script`] among the figure's files.
    pub fn standalone_script(&self) -> String {
        script_tag(&address(self.folder))
    }

    /// Returns the element, on one line. Markdown passes it on unchanged inside a `<div>`.
    /// MDX requires every tag to be closed.
    pub fn element(&self) -> String {
        self.write_element(Some(self.home))
    }

    /// Returns the element for a site without a copy of Bivalent. Its picture is not a link.
    pub fn standalone_element(&self) -> String {
        self.write_element(None)
    }

    fn write_element(&self, home: Option<&str>) -> String {
        let [link, title] = [&seal(self.link), self.title].map(escape);
        let mut attributes = String::new();
        for (name, value) in self.attributes {
            attributes += &match value.as_str() {
                "" => format!(" {name}"),
                _ => format!(" {name}=\"{}\"", escape(value)),
            };
        }
        let mut fallback = String::new();
        if let Some(Recording { name, description, heights, captions }) = self.recording {
            let (height, narrow) = heights;
            let (path, query) = (escape(&address(self.folder)) + name, self.query());
            attributes +=
                &format!(" player=\"{path}.html\" height=\"{height}\" narrow-height=\"{narrow}\"");
            if !captions.is_empty() {
                attributes += &format!(" captions=\"{}\"", escape(captions));
            }
            // Unlike a style, the attribute `width` survives feed readers and strict policies.
            fallback = format!(
                "<picture><source media=\"(max-width: 529px)\" \
                 srcset=\"{path}.narrow.svg\" /><img src=\"{path}.svg\" width=\"100%\" alt=\"{}\" />\
                 </picture>",
                escape(description),
            );
            if let Some(home) = home.map(escape) {
                fallback = format!("<a href=\"{home}{query}{link}\">{fallback}</a>");
            }
        }
        format!(
            "<bivalent-run src=\"{link}\" label=\"{title}\"{attributes}>{fallback}</bivalent-run>"
        )
    }

    /// Returns a frame that needs neither the script nor any file.
    pub fn iframe(&self) -> String {
        let settings = self.attributes.iter().filter(|(name, _)| *name != "width");
        let query: Vec<String> = settings.map(|(name, value)| format!("{name}={value}")).collect();
        let address = format!("{}embed.html?{}{}", self.home, query.join("&"), self.link);
        iframe(&address, self.title, self.attribute("width").unwrap_or("100%"), IFRAME_HEIGHT)
    }

    /// Returns Markdown for a picture that links to the run. Its file name ends in `extension`.
    pub fn markdown(&self, extension: &str) -> String {
        let run = address(&[self.home, self.query(), &seal(self.link)].concat());
        match self.recording {
            Some(Recording { name, description, .. }) => {
                let (text, folder) = (escape(description), address(self.folder));
                format!("[![{text}]({folder}{name}.{extension})]({run})")
            }
            None => format!("[{}]({run})", escape(self.title)),
        }
    }

    fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }

    /// Returns the query that opens a Chinese figure in Chinese.
    fn query(&self) -> &'static str {
        if self.attribute("lang") == Some("zh-Hans") { "?lang=zh-Hans" } else { "" }
    }
}

/// Returns an iframe of any address.
pub fn iframe(address: &str, title: &str, width: &str, height: u32) -> String {
    let [address, title, width] = [&seal_address(address), title, width].map(escape);
    format!(
        "<iframe src=\"{address}\" title=\"{title}\" width=\"{width}\" \
         height=\"{height}\" frameborder=\"0\" loading=\"lazy\" \
         allow=\"clipboard-write; fullscreen\"></iframe>"
    )
}

/// Converts the text of `embed.js` to a copy that does not expect Bivalent in its own folder.
pub fn standalone_script(source: &str) -> String {
    source.replacen("const IS_STANDALONE = false;", "const IS_STANDALONE = true;", 1)
}

/// True if a URL names this computer or a private network, so that the public cannot open it.
pub fn is_local_address(url: &str) -> bool {
    let Some((scheme, rest)) = url.split_once("://") else { return false };
    if scheme == "file" {
        return true;
    }

    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host = match authority.strip_prefix('[') {
        Some(bracketed) => bracketed.split(']').next(),
        None => authority.split(':').next(),
    };
    let host = host.unwrap_or_default().to_ascii_lowercase();
    match host.parse() {
        Ok(IpAddr::V4(ip)) => {
            ip.is_loopback() || ip.is_unspecified() || ip.is_private() || ip.is_link_local()
        }
        Ok(IpAddr::V6(ip)) => ip.is_loopback() || ip.is_unspecified() || ip.is_unique_local(),
        Err(_) => matches!(host.rsplit('.').next(), Some("localhost" | "local")),
    }
}

fn script_tag(folder: &str) -> String {
    // After a navigation with Pjax, Hexo's themes run only the scripts that have `data-pjax`.
    format!("<script src=\"{}{SCRIPT_FILE}\" async data-pjax></script>", escape(folder))
}

fn address(text: &str) -> String {
    utf8_percent_encode(text, NOT_IN_ADDRESS).to_string()
}

/// Escapes text for an HTML attribute or a Markdown label. Braces would start a tag in the
/// templates of site generators.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        match c {
            '&' => escaped += "&amp;",
            '"' | '<' | '>' | '{' | '}' | '[' | ']' | '\\' | '`' | '*' | '\n' => {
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

    #[test]
    fn only_loopback_and_private_addresses_are_local() {
        let local = ["127.0.0.1:8080", "LocalHost", "a.localhost/b", "[::1]:80/", "192.168.0.2"];
        for host in local {
            assert!(is_local_address(&format!("http://{host}")), "{host}");
        }
        for url in ["https://a.example/localhost", "https://localhost.example", "/bivalent/"] {
            assert!(!is_local_address(url), "{url}");
        }
    }

    #[test]
    fn snippets_are_complete_and_escape_text() {
        let recording = Recording {
            name: "duel".to_owned(),
            description: "{{x}} [y]".to_owned(),
            heights: (480, 600),
            captions: "<a>\nb".to_owned(),
        };
        let attributes =
            [("lang", "zh-Hans"), ("theme", "dark"), ("autoplay", ""), ("width", "640")];
        let snippet = Snippet {
            home: "https://bivalent.example/",
            link: "#v1/paxos?n=3&at=4",
            title: "\"Duel\" <b>",
            attributes: &attributes.map(|(name, value)| (name, value.to_owned())),
            folder: "./",
            recording: Some(&recording),
        };
        let alt = "&#123;&#123;x&#125;&#125; &#91;y&#93;";
        let run = "https://bivalent.example/?lang=zh-Hans#v1/paxos?begin";
        let element = format!(
            "<bivalent-run src=\"#v1/paxos?begin&amp;n=3&amp;at=4&amp;.end\" \
             label=\"&#34;Duel&#34; &#60;b&#62;\" \
             lang=\"zh-Hans\" theme=\"dark\" autoplay width=\"640\" player=\"./duel.html\" \
             height=\"480\" narrow-height=\"600\" captions=\"&#60;a&#62;&#10;b\">\
             <a href=\"{run}&amp;n=3&amp;at=4&amp;.end\">\
             <picture><source media=\"(max-width: 529px)\" srcset=\"./duel.narrow.svg\" />\
             <img src=\"./duel.svg\" width=\"100%\" alt=\"{alt}\" /></picture></a></bivalent-run>"
        );
        assert_eq!(snippet.element(), element);
        assert_eq!(snippet.markdown("gif"), format!("[![{alt}](./duel.gif)]({run}&n=3&at=4&.end)"));
        let frame = "embed.html?begin&amp;lang=zh-Hans&amp;theme=dark&amp;autoplay=#v1/paxos?\
                     begin&amp;n=3&amp;at=4&amp;.end\"";
        assert!(snippet.iframe().contains(frame), "{}", snippet.iframe());
    }
}
