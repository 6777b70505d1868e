//! The formats in which a run can be exported.

use serde::{Deserialize, Serialize};

/// The format of an exported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum ExportFormat {
    /// The complete run, which can be imported again. The format is defined in
    /// `src/session/link/file.rs`.
    Json,
    /// Plain text, one line per event.
    Text,
    /// A [Mermaid](https://mermaid.js.org/syntax/sequenceDiagram.html) sequence diagram.
    Mermaid,
    /// A [PlantUML](https://plantuml.com/sequence-diagram) sequence diagram.
    Plantuml,
    Svg,
    /// The space-time diagram as a bitmap.
    Png,
    /// A self-contained web page that plays the run without a server.
    Html,
    /// The clients' operations as a Jepsen history.
    Edn,
    /// The figure that the link describes, as an SVG that plays without scripts.
    AnimatedSvg,
    /// The figure's captioned steps as an SVG with the panels (a), (b), (c).
    Panels,
}

impl ExportFormat {
    pub const ALL: [Self; 10] = [
        Self::Html,
        Self::Svg,
        Self::Png,
        Self::Text,
        Self::Mermaid,
        Self::Plantuml,
        Self::Json,
        Self::Edn,
        Self::AnimatedSvg,
        Self::Panels,
    ];

    /// True for the image formats, SVG and PNG. Overlay networks can be exported in these too.
    pub fn is_picture(self) -> bool {
        matches!(self, Self::Svg | Self::Png)
    }

    /// True for the formats that show the figure which the link describes.
    pub fn is_figure(self) -> bool {
        matches!(self, Self::AnimatedSvg | Self::Panels)
    }

    /// Returns the format's identifier, such as `svg`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Json => "json",
            Self::Text => "text",
            Self::Mermaid => "mermaid",
            Self::Plantuml => "plantuml",
            Self::Svg => "svg",
            Self::Png => "png",
            Self::Html => "html",
            Self::Edn => "edn",
            Self::AnimatedSvg => "animated-svg",
            Self::Panels => "panels",
        }
    }

    /// Returns the file name extension.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Json => "bivalent.json",
            Self::Text => "txt",
            Self::Mermaid => "mmd",
            Self::Plantuml => "puml",
            Self::Svg => "svg",
            Self::Png => "png",
            Self::Html => "html",
            Self::Edn => "edn",
            Self::AnimatedSvg => "animated.svg",
            Self::Panels => "panels.svg",
        }
    }

    /// Returns the media (MIME) type.
    pub fn media(self) -> &'static str {
        match self {
            Self::Json => "application/json",
            Self::Text | Self::Mermaid | Self::Plantuml | Self::Edn => "text/plain;charset=utf-8",
            Self::Svg | Self::AnimatedSvg | Self::Panels => "image/svg+xml",
            Self::Png => "image/png",
            Self::Html => "text/html;charset=utf-8",
        }
    }
}
