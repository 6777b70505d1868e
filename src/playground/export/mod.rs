//! Exports a run as a file.
//!
//! Every format depends only on the run's scenario link, the language and the drawing options, so
//! the page and the CLI write the same bytes. `text`, `mermaid` and `plantuml` list the events, `figure`
//! builds self-contained HTML pages with the network animation from `film`, and `picture` draws an
//! SVG. JSON is written by `session`, which also reads it. `gate` takes out of a link what its
//! figure does not show.
//!
//! The rasterizer for PNG, with its font, is the crate in `raster/`. It is larger than everything
//! else together, so the caller passes it in: the CLI links it, and the page fetches it when a PNG
//! is first requested.

mod animation;
mod figure;
mod film;
mod gate;
mod mermaid;
mod picture;
mod plantuml;
mod text;

pub(crate) use crate::notation::block::block_link;
pub use crate::notation::block::{
    ProgramDiagnostics, ResolvedBlock, block_diagnostics, block_start, block_warnings,
    locate_figure_error, locate_figure_warning, resolve_block, without_files,
};
pub use crate::what_if::{fix_verdicts, judge_fixes};
pub use figure::{
    ExportWarning, FigureFrame, FigureSource, Film, FilmError, HOMEPAGE, WarningSubject,
    figure_warnings, run_warnings,
};
pub use gate::{Extent, OutgoingLink, outgoing_link, shown_document};
pub use picture::{link_svg, poster_svg, session_svg};

use crate::notation::NotationError;
use crate::{Document, Link, OpenError, Session, open_at_link_step};
use bivalent_draw as draw;
use bivalent_history::lab;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{
    EventMessage, EventView, ExportFormat, ExportedFile, FigureOptions, FileContent, HistoryView,
    RunView, title_with_bugs,
};
use sha2::{Digest, Sha256};

/// The maximum number of events in an export. The latest ones are kept.
const MAX_EVENTS: u32 = 10_000;
/// The maximum number of nodes in an exported image of an overlay network. More would make a file
/// of megabytes.
const MAX_NODES: u32 = 2000;
/// The number of PNG pixels per SVG unit.
const PNG_SCALE: f32 = 2.0;

/// A rasterized drawing.
pub struct RasterImage {
    /// The bytes of a PNG file.
    pub png: Vec<u8>,
    /// The number of characters that the font lacks.
    pub missing: usize,
}

/// A function that rasterizes an SVG at a scale factor, or returns an error message.
pub type Rasterizer = dyn Fn(&str, f32) -> Result<RasterImage, String>;

/// Rasterizes an SVG natively.
///
/// # Errors
/// Returns an error if the SVG is invalid or too large.
#[cfg(feature = "cli")]
pub fn rasterize(svg: &str, scale: f32) -> Result<RasterImage, String> {
    let picture = bivalent_raster::rasterize(svg, scale).map_err(|error| error.to_string())?;
    Ok(RasterImage { png: picture.png, missing: picture.missing })
}

/// The reason why an export failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExportError {
    /// The run's own scenario link does not open, which is a bug in this program.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// No rasterizer was provided.
    #[error(
        "the PNG renderer could not be loaded: check your connection and try again, or export an SVG"
    )]
    NoRaster,
    /// The rasterizer failed.
    #[error("this PNG could not be rendered ({0}): export an SVG")]
    Raster(String),
    /// The run has no client operations.
    #[error("this run has no operation history: only runs of a register or a store have one")]
    NoHistory,
    /// The requested format is not available for an overlay network or an operation history.
    #[error("this can be exported only as an image: choose SVG or PNG")]
    OnlyPictures,
    /// An overlay network has more nodes than an image can show.
    #[error("an image shows at most {MAX_NODES} nodes, and there are {0}")]
    TooManyNodes(u32),
    /// The figure in the link does not fit its run.
    #[error(transparent)]
    Figure(#[from] FilmError),
    /// An animation exceeds the size limit.
    #[error("this animation would be larger than 20 MB: choose fewer steps")]
    LongAnimation,
}

impl LocalizedError for ExportError {
    fn chinese(&self) -> String {
        match self {
            Self::Open(error) => error.chinese(),
            Self::Figure(error) => error.chinese(),
            Self::NoRaster => {
                "未能取得绘制 PNG 的程序：请检查网络连接后重新选择，或改用 SVG".to_owned()
            }
            Self::Raster(why) => format!("无法绘制这张 PNG（{why}）：请改用 SVG"),
            Self::NoHistory => "此运行没有操作历史：只有寄存器或存储的运行才有".to_owned(),
            Self::OnlyPictures => "这里只能导出为图片：请选择 SVG 或 PNG".to_owned(),
            Self::LongAnimation => "此动画将超过 20 MB：请减少步数".to_owned(),
            Self::TooManyNodes(nodes) => {
                format!("一张图最多显示 {MAX_NODES} 个节点，而这里有 {nodes} 个")
            }
        }
    }
}

/// Exports the open run up to its current step, without what its figure hides. `raster` is needed
/// only for PNG.
///
/// # Errors
/// Returns an error if the run's own scenario link does not open, EDN is requested for a run
/// without client operations, `hide` names nothing, or a PNG cannot be rasterized.
pub fn export(
    session: &mut Session,
    format: ExportFormat,
    figure: FigureOptions,
    language: Language,
    raster: Option<&Rasterizer>,
) -> Result<ExportedFile, ExportError> {
    // The data of other runs lists every event, whatever their pictures hide.
    let hides = format.is_picture() || format == ExportFormat::Html || session.trace().is_some();
    let mut shown = match hides && !format.is_figure() {
        true => shown_document(&session.link().write(), session.current_step())?,
        false => None,
    };
    let session = if let Some(Document::Run(run)) = &mut shown { run.as_mut() } else { session };

    let text = match format {
        ExportFormat::Json => session.json_with(figure.clocks, language),
        ExportFormat::Text => text::render_text(&RunReport::of(session, figure, language)),
        ExportFormat::Mermaid => {
            let report = RunReport::of(session, figure, language);
            // Writing timestamps would turn the branches into one history.
            let keeps_text =
                !report.timestamps.is_any_shown() || report.view.outline.has_branches();
            let trace = session.trace().filter(|_| keeps_text);
            trace.map_or_else(|| mermaid::render_mermaid(&report), |it| it.source.clone())
        }
        ExportFormat::Plantuml => {
            plantuml::render_plantuml(&RunReport::of(session, figure, language))
        }
        ExportFormat::Html => figure::render_report(session, figure, language),
        ExportFormat::AnimatedSvg | ExportFormat::Panels => {
            return export_figure(&session.link().write(), format, figure, language);
        }
        ExportFormat::Edn => {
            let history = session.history();
            if history.is_empty() {
                return Err(ExportError::NoHistory);
            }
            lab::to_recorded_history(history).edn()
        }
        ExportFormat::Svg | ExportFormat::Png => {
            let link = picture::link_so_far(session);
            return export_poster(&link, format, figure, language, raster);
        }
    };
    Ok(ExportedFile::text(file_name(&session.view(language), format), format, text))
}

/// Exports the picture of a run's link as SVG or PNG.
///
/// # Errors
/// Returns an error if the link cannot be opened, its figure does not fit the run, or rasterizing
/// fails.
pub fn export_poster(
    link: &str,
    format: ExportFormat,
    options: FigureOptions,
    language: Language,
    raster: Option<&Rasterizer>,
) -> Result<ExportedFile, ExportError> {
    let mut run = open_at_link_step(Link::read(link).map_err(OpenError::from)?)?;
    let end = run.shared_end();
    run.seek(end);
    let name = file_name(&run.view_without_outcome(language), format);
    image_file(poster_svg(link, options, language)?, name, format, language, raster)
}

/// Exports the figure that a link describes, as panels or else as an animation.
///
/// # Errors
/// Returns an error if the link cannot be opened or an animation would exceed 20 MB.
pub fn export_figure<'a>(
    source: impl Into<FigureSource<'a>>,
    format: ExportFormat,
    options: FigureOptions,
    language: Language,
) -> Result<ExportedFile, ExportError> {
    let film = Film::record(source, language)?;
    if format == ExportFormat::Panels {
        return Ok(film.panels_file(options.shade));
    }
    let film = if options.small { film.into_narrow() } else { film };
    animation::animate(&film, options.shade)
}

/// Exports a slide for each caption of the figure that a link describes: as SVG, and with `raster`
/// also as PNG.
///
/// # Errors
/// Returns an error if the link cannot be opened or rasterizing fails.
pub fn export_slides<'a>(
    source: impl Into<FigureSource<'a>>,
    options: FigureOptions,
    language: Language,
    raster: Option<&Rasterizer>,
) -> Result<Vec<ExportedFile>, ExportError> {
    let film = Film::record(source, language)?;
    let film = if options.small { film.into_narrow() } else { film.into_wide()? };

    let mut files = Vec::new();
    for (svg, stem) in film.slides(options.shade) {
        for format in [ExportFormat::Svg].into_iter().chain(raster.map(|_| ExportFormat::Png)) {
            let name = format!("{stem}.{}", format.extension());
            files.push(image_file(svg.clone(), name, format, language, raster)?);
        }
    }
    Ok(files)
}

/// Exports any document. An overlay network or an operation history becomes an image or an
/// animation, and a history also EDN for external consistency checkers.
///
/// # Errors
/// Returns an error if the document has no such format, it has too many nodes, or rasterizing fails.
pub fn export_document(
    document: &mut Document,
    format: ExportFormat,
    figure: FigureOptions,
    language: Language,
    raster: Option<&Rasterizer>,
) -> Result<ExportedFile, ExportError> {
    let (stem, link) = match document {
        Document::Run(run) => return export(run, format, figure, language, raster),
        Document::Overlay(overlay) => (overlay.view(language).name, overlay.link().write()),
        Document::History(editor) => {
            let view = editor.view(language);
            (history_file_stem(&view), view.link)
        }
    };
    let name = format!("{stem}.{}", format.extension());
    let source = FigureSource { link: &link, file: document.history_editor() };
    if format.is_figure() {
        return export_figure(source, format, figure, language);
    }
    if format.is_picture() {
        return image_file(poster_svg(source, figure, language)?, name, format, language, raster);
    }

    let editor = source.file.filter(|_| format == ExportFormat::Edn);
    let editor = editor.ok_or(ExportError::OnlyPictures)?;
    if editor.lacks_file() {
        let refusal = NotationError::new(None, |it| lab::ONLY_EXCERPT.say(it).to_owned());
        return Err(OpenError::from(refusal).into());
    }
    Ok(ExportedFile::text(name, format, editor.record().edn()))
}

/// Wraps an SVG in a file, rasterizing it if the format is PNG.
fn image_file(
    svg: String,
    name: String,
    format: ExportFormat,
    language: Language,
    raster: Option<&Rasterizer>,
) -> Result<ExportedFile, ExportError> {
    if format != ExportFormat::Png {
        return Ok(ExportedFile::text(name, format, svg));
    }

    let raster = raster.ok_or(ExportError::NoRaster)?;
    let drawn = raster(&svg, PNG_SCALE).map_err(ExportError::Raster)?;
    let content = FileContent::Bytes(drawn.png);
    let remark = missing_glyphs_warning(drawn.missing, language);
    Ok(ExportedFile { name, media: format.media().to_owned(), content, remark })
}

/// Returns a warning about characters that the font lacks, if there are any.
fn missing_glyphs_warning(characters: usize, language: Language) -> Option<String> {
    let are = if characters == 1 { "character is" } else { "characters are" };
    (characters > 0).then(|| {
        say!(
            language,
            "{characters} {are} missing from the image's font and drawn as boxes; the SVG has them",
            "图片字体中缺少 {characters} 个字符，已画成方框；SVG 中保留了它们"
        )
    })
}

/// Returns the suggested file name for an export of a run.
fn file_name(view: &RunView, format: ExportFormat) -> String {
    let scenario = view.scenario.iter().map(|name| format!("-{name}")).collect::<String>();
    format!("{}{scenario}-step{}.{}", view.protocol, view.step, format.extension())
}

/// Names a history's file after its scenario, or else after its size and a hash of its link.
fn history_file_stem(view: &HistoryView) -> String {
    match &view.scenario {
        Some(name) => format!("history-{name}"),
        None => {
            let hash = Sha256::digest(view.link.as_bytes());
            format!("history-{}-operations-{:02x}{:02x}", view.operations.len(), hash[0], hash[1])
        }
    }
}

/// Returns the view of a run with a sealed link, under the title that its author has given it, if any.
fn titled_view(session: &mut Session, language: Language) -> RunView {
    let mut view = session.view(language);
    view.link = seal(&view.link);
    match session.link().scenario.figure.title {
        Some(title) => RunView { title: single_line(&title), ..view },
        None => view,
    }
}

/// The input of the text-based exports: a run's current view and its events.
struct RunReport {
    view: RunView,
    events: Vec<EventView>,
    timestamps: draw::Timestamps,
    language: Language,
}

impl RunReport {
    fn of(session: &mut Session, figure: FigureOptions, language: Language) -> Self {
        let view = titled_view(session, language);
        let events = crate::recent_events(session, MAX_EVENTS, language);
        Self { view, events, timestamps: session.timestamps(figure.clocks), language }
    }

    /// Returns the run's title, followed by the bugs deliberately enabled in the protocol.
    fn heading(&self) -> String {
        title_with_bugs(&self.view.title, &self.view.broken_rules)
    }

    /// Returns the user's note at a step.
    fn note(&self, step: u32) -> Option<&str> {
        let found = self.view.notes.iter().find(|note| note.step == step);
        found.map(|note| note.text.as_str())
    }

    /// Prefixes a text with its step number.
    fn numbered(&self, step: u32, text: &str) -> String {
        say!(self.language, "{step}: {text}", "{step}：{text}")
    }

    /// Returns the text on a message's arrow in a sequence diagram.
    fn describe_message(&self, step: u32, message: &EventMessage) -> String {
        let (kind, text) = (self.kind_title(&message.kind), &message.text);
        let what = match text.is_empty() {
            _ if self.view.trace.is_some() => return text.clone(),
            true => kind.to_owned(),
            false => say!(self.language, "{kind} ({text})", "{kind}（{text}）"),
        };
        let why = message.lost.as_ref().map(|why| say!(self.language, ", {why}", "，{why}"));
        self.numbered(step, &(what + &why.unwrap_or_default()))
    }

    /// Returns the notes of an event in a sequence diagram.
    fn remarks(&self, event: &EventView) -> Vec<String> {
        let (step, language) = (event.step, self.language);
        let mut all = Vec::new();
        if self.view.trace.is_some() && event.turn.is_none() {
            all.extend(event.labels.iter().filter_map(|label| label.note.clone()));
        } else if event.received.is_none() {
            all.push(self.numbered(step, &event.text));
        } else {
            if let Some(value) = event.decided.map(|value| self.view.value_name(value)) {
                all.push(say!(language, "{step}: decides {value}", "{step}：决定 {value}"));
            }
            if let Some(why) = &event.ignored {
                all.push(say!(language, "{step}: ignored, {why}", "{step}：忽略，{why}"));
            }
        }
        all.extend(self.timestamps.format_label(event));
        all
    }

    /// Returns the display name of a message kind.
    fn kind_title<'a>(&'a self, kind: &'a str) -> &'a str {
        let found = self.view.kinds.iter().find(|(name, _)| name == kind);
        found.map_or(kind, |(_, title)| title)
    }
}

/// Puts untrusted text on one line by replacing line breaks and control characters with spaces.
fn single_line(text: &str) -> String {
    let printable =
        |c: char| if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') { ' ' } else { c };
    text.chars().map(printable).collect()
}

/// Formats virtual time in milliseconds.
fn milliseconds(microseconds: u64) -> String {
    format!("{}.{:03}", microseconds / 1000, microseconds % 1000)
}
