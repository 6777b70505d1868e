//! A run as a file to give away.
//!
//! Every kind of file follows from the run's link, the language and, where there is a diagram in it,
//! from how that is drawn: the page and the command write the same bytes. `text` and `sequence` tell
//! the events, `player` makes a page that plays by itself, and `film` the stage in it; `picture` draws an SVG;
//! JSON is `session`'s, which also reads it.
//!
//! What draws those in pixels, with a font of its own, is the crate in `raster/`. It is larger than
//! all else together, so it is lent to this room: the command has it in itself, and the page fetches
//! it once somebody asks for a PNG.

mod film;
mod picture;
mod player;
mod sequence;
mod text;

pub use picture::{figure, of_link};

use crate::{OpenError, Session, json};
use bivalent_draw as draw;
use bivalent_history::lab::{self, Lab};
use bivalent_overlay::open::OverlaySession;
use bivalent_wire::say;
use bivalent_wire::words::{Explain, Language};
use bivalent_wire::{Content, EventView, Figure, File, Format, View, heading};

/// The most events that a file tells: the last ones.
const MOST_EVENTS: u32 = 10_000;
/// The most nodes of an overlay's picture: with more of them the file would be megabytes.
const MOST_NODES: u32 = 2000;
/// How many pixels of a PNG make one of the SVG's.
const DENSITY: f32 = 2.0;

/// A drawing in pixels.
pub struct Picture {
    /// The bytes of a PNG file.
    pub png: Vec<u8>,
    /// How many of its characters the font has not.
    pub missing: usize,
}

/// What draws an SVG in pixels, so many times as large, or says why it cannot.
pub type Raster = dyn Fn(&str, f32) -> Result<Picture, String>;

/// What draws an SVG in pixels natively.
///
/// # Errors
/// If it is no SVG, or too large.
#[cfg(feature = "cli")]
pub fn raster(svg: &str, scale: f32) -> Result<Picture, String> {
    let picture = bivalent_raster::picture(svg, scale).map_err(|error| error.to_string())?;
    Ok(Picture { png: picture.png, missing: picture.missing })
}

/// Why a run is not given away as a file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExportError {
    /// Its own link does not open, which would be this program's fault.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// What draws in pixels is not there.
    #[error(
        "what draws a PNG did not come: see whether you are connected and choose it again, or take the SVG"
    )]
    NoRaster,
    /// What draws in pixels could not.
    #[error("this PNG could not be drawn ({0}): take the SVG")]
    Raster(String),
    /// The run has no clients that read and write.
    #[error("this run has no history of operations: runs of a register or of a store have one")]
    NoHistory,
    /// An overlay is to be another kind of file.
    #[error("of this there are pictures only: take the SVG or the PNG")]
    OnlyPictures,
    /// An overlay has more nodes than a picture can show.
    #[error("a picture shows at most {MOST_NODES} nodes, and there are {0}")]
    TooManyNodes(u32),
}

impl Explain for ExportError {
    fn chinese(&self) -> String {
        match self {
            Self::Open(error) => error.chinese(),
            Self::NoRaster => {
                "未能取得绘制 PNG 的程序：请检查网络连接后重新选择，或改用 SVG".to_owned()
            }
            Self::Raster(why) => format!("无法绘制这张 PNG（{why}）：请改用 SVG"),
            Self::NoHistory => "此运行没有操作历史：只有寄存器或存储的运行才有".to_owned(),
            Self::OnlyPictures => "这里只能导出为图片：请选择 SVG 或 PNG".to_owned(),
            Self::TooManyNodes(nodes) => {
                format!("一张图最多显示 {MOST_NODES} 个节点，而这里有 {nodes} 个")
            }
        }
    }
}

/// The open run up to its present step as a file; `raster` is what draws in pixels, if it is there.
///
/// # Errors
/// If its own link does not open, or there are to be pixels and they cannot be drawn.
pub fn export(
    session: &mut Session,
    format: Format,
    figure: Figure,
    language: Language,
    raster: Option<&Raster>,
) -> Result<File, ExportError> {
    let content = match format {
        Format::Json => Content::Text(json(session, language)),
        Format::Text => Content::Text(text::text(&Told::of(session, language))),
        Format::Mermaid => Content::Text(sequence::mermaid(&Told::of(session, language))),
        Format::Plantuml => Content::Text(sequence::plantuml(&Told::of(session, language))),
        Format::Html => Content::Text(player::html(session, figure, language)),
        Format::Edn => {
            let history = session.history();
            if history.is_empty() {
                return Err(ExportError::NoHistory);
            }
            Content::Text(lab::record(history).edn())
        }
        Format::Svg | Format::Png => {
            let svg = picture::figure(session, figure, language);
            return picture(svg, name(&session.view(language), format), format, language, raster);
        }
    };
    let name = name(&session.view(language), format);
    Ok(File { name, media: format.media().to_owned(), content, remark: None })
}

/// The open overlay as a picture, which is the only kind of file that there is of one.
///
/// # Errors
/// If another kind is asked for, there are too many nodes for a picture, or it cannot be drawn.
pub fn export_overlay(
    overlay: &OverlaySession,
    format: Format,
    figure: Figure,
    language: Language,
    raster: Option<&Raster>,
) -> Result<File, ExportError> {
    if !format.is_picture() {
        return Err(ExportError::OnlyPictures);
    }
    let view = overlay.view(language);
    if view.nodes > MOST_NODES {
        return Err(ExportError::TooManyNodes(view.nodes));
    }
    let svg = draw::ring(&view, &overlay.outline(), figure, language);
    picture(svg, format!("{}.{}", view.name, format.extension()), format, language, raster)
}

/// A history of operations as a picture, or as other checkers read it.
///
/// # Errors
/// If another kind is asked for, or it cannot be drawn.
pub fn export_history(
    lab: &Lab,
    format: Format,
    figure: Figure,
    language: Language,
    raster: Option<&Raster>,
) -> Result<File, ExportError> {
    let name = format!("history.{}", format.extension());
    if format == Format::Edn {
        let content = Content::Text(lab.record().edn());
        return Ok(File { name, media: format.media().to_owned(), content, remark: None });
    }
    if !format.is_picture() {
        return Err(ExportError::OnlyPictures);
    }
    let svg = draw::history(&lab.view(language), figure, language);
    picture(svg, name, format, language, raster)
}

/// A drawing as a file, as it is or in pixels.
fn picture(
    svg: String,
    name: String,
    format: Format,
    language: Language,
    raster: Option<&Raster>,
) -> Result<File, ExportError> {
    let (content, remark) = if format == Format::Png {
        let raster = raster.ok_or(ExportError::NoRaster)?;
        let drawn = raster(&svg, DENSITY).map_err(ExportError::Raster)?;
        (Content::Bytes(drawn.png), missing(drawn.missing, language))
    } else {
        (Content::Text(svg), None)
    };
    Ok(File { name, media: format.media().to_owned(), content, remark })
}

/// What is said of characters that the font has not.
fn missing(characters: usize, language: Language) -> Option<String> {
    let are = if characters == 1 { "character is" } else { "characters are" };
    (characters > 0).then(|| {
        say!(
            language,
            "{characters} {are} not in the picture's font and drawn as boxes; the SVG has them",
            "图片字体中缺少 {characters} 个字符，已画成方框；SVG 中保留了它们"
        )
    })
}

/// What a file of a run may be called.
fn name(view: &View, format: Format) -> String {
    let scenario = view.scenario.iter().map(|name| format!("-{name}")).collect::<String>();
    format!("{}{scenario}-step{}.{}", view.protocol, view.step, format.extension())
}

/// A run as it is told: how it stands, and what happened.
struct Told {
    view: View,
    events: Vec<EventView>,
    language: Language,
}

impl Told {
    fn of(session: &mut Session, language: Language) -> Self {
        let view = session.view(language);
        let events = crate::events_of(session, MOST_EVENTS, language);
        Self { view, events, language }
    }

    /// What the run is called, and which rules are broken in it.
    fn heading(&self) -> String {
        heading(&self.view.title, &self.view.broken_rules)
    }

    /// The note at a step.
    fn note(&self, step: u32) -> Option<&str> {
        let found = self.view.notes.iter().find(|note| note.step == step);
        found.map(|note| note.text.as_str())
    }

    /// A kind of messages in words.
    fn kind<'a>(&'a self, kind: &'a str) -> &'a str {
        let found = self.view.kinds.iter().find(|(name, _)| name == kind);
        found.map_or(kind, |(_, title)| title)
    }
}

/// Somebody else's text on one line: what ends a line or is not to be seen becomes a space.
fn line(text: &str) -> String {
    let seen =
        |c: char| if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') { ' ' } else { c };
    text.chars().map(seen).collect()
}

/// Virtual time in milliseconds.
fn milliseconds(microseconds: u64) -> String {
    format!("{}.{:03}", microseconds / 1000, microseconds % 1000)
}
