//! `draw`: draws a run's space-time diagram, an overlay network's ring or a history's timeline.

use super::export::{figure_link, notices_of, open_document};
use super::{CommandResult, atomic, files};
use bivalent_draw::{MAX_VISIBLE_STEPS, render_sketch_svg};
use bivalent_history::lab::HistoryEditor;
use bivalent_playground::export::{
    Extent, FigureSource, link_svg, outgoing_link, poster_svg, shown_document,
};
use bivalent_playground::{Document, recent_events};
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, DiagramAxis, FigureOptions, FileContent, ShownClocks, say};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Arguments {
    /// The run, overlay or history: a URL, the part after its #, or a file
    pub link: String,
    /// Writes SVG to FILE, or to standard output if FILE is - or omitted
    #[arg(long, value_name = "FILE", required = true, num_args = 0..=1)]
    svg: Option<Option<PathBuf>>,
    /// The last step to draw [default: the link's `at`, or else the end of its figure]
    #[arg(long, value_name = "STEP")]
    pub to: Option<u32>,
    /// Colour theme
    #[arg(long, value_name = "THEME", default_value = "light", value_parser = theme_parser())]
    theme: ColourTheme,
    /// The horizontal axis: the events that matter by causality, phases, or every step by order, Lamport time or virtual time
    #[arg(long, value_name = "AXIS", default_value = "causal", value_enum)]
    axis: Axis,
    /// The clocks whose timestamps label the events; `hidden` shows question marks instead
    /// [default: the link's]
    #[arg(long, value_name = "CLOCKS", value_delimiter = ',', value_parser = ["lamport", "vector", "hybrid", "hidden"])]
    clocks: Vec<String>,
    /// Draws a thumbnail
    #[arg(long)]
    small: bool,
    /// Draws a run's figure without its words, as on the tile of a case
    #[arg(long, conflicts_with_all = ["small", "axis", "clocks"])]
    sketch: bool,
}

/// Runs `bivalent draw`: writes the picture of a link as SVG. `history` has the link's file open.
pub fn draw_diagram(
    arguments: &Arguments,
    history: Option<&HistoryEditor>,
    language: Language,
) -> CommandResult {
    let Arguments { axis, theme: shade, small, .. } = *arguments;
    let clocks = ShownClocks::read(&arguments.clocks.join(".")).unwrap_or_default();
    let figure = FigureOptions { axis: axis.of_diagram(), shade, small, clocks };
    let file = arguments.svg.clone().flatten().unwrap_or_else(|| "-".into());
    check_output(&file, language)?;

    let (link, to) = (&arguments.link, arguments.to);
    let mut document = open_document(link, to, language)?;
    let run = document.run(language).ok();
    let step = run.as_ref().map_or(0, |run| run.current_step());
    let mut notices: Vec<_> =
        run.and_then(|run| run.memory_limit_warning(language)).into_iter().collect();
    if !small && !arguments.sketch {
        let link = &figure_link(link, to, axis, language)?;
        let source = FigureSource { link, file: history };
        let poster = poster_svg(source, figure, language)?;
        notices.extend(notices_of(
            outgoing_link(source, Extent::Figure)?.warnings(language),
            language,
        ));
        return files::write_result(&file, FileContent::Text(poster), notices, language);
    }

    let shown = shown_document(&document.link(LinkEncoding::Readable), step)?;
    let picture = match shown.unwrap_or(document) {
        Document::Run(mut run) if arguments.sketch => {
            let events = recent_events(run.as_mut(), MAX_VISIBLE_STEPS + 1, language);
            render_sketch_svg(&run.view(language), events, shade)
        }
        _ if arguments.sketch => return Err("--sketch needs the link of a run".into()),
        shown => link_svg(&shown.link(LinkEncoding::Readable), None, figure, language)?,
    };
    files::write_result(&file, FileContent::Text(picture), notices, language)
}

/// Refuses an output that is no SVG file. In `--svg *`, the shell puts an input in that place.
fn check_output(file: &Path, language: Language) -> Result<(), String> {
    files::check_extension(file, &["svg"], language)?;
    let is_stream = files::is_standard_stream(file) || atomic::standard_stream(file).is_some();
    if file.extension().is_some() || is_stream || !file.is_file() {
        return Ok(());
    }

    let mut start = Vec::new();
    let length = File::open(file).and_then(|file| file.take(4).read_to_end(&mut start));
    if length.is_ok_and(|length| length == 0 || start == b"<svg") {
        return Ok(());
    }
    let name = file.display();
    Err(say!(
        language,
        "{name} is not an SVG file, so it is not replaced: choose another name",
        "{name} 不是 SVG 文件，因此不会被覆盖：请换一个文件名"
    ))
}

/// Parses `--theme`.
pub fn theme_parser() -> impl TypedValueParser<Value = ColourTheme> {
    PossibleValuesParser::new(["light", "dark"]).map(|name| match name.as_str() {
        "dark" => ColourTheme::Dark,
        _ => ColourTheme::Light,
    })
}

/// A value of `--axis`.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Axis {
    Causal,
    Phase,
    Order,
    Lamport,
    Time,
}

impl Axis {
    /// Returns the axis of the diagram, which stands in where a run has no chart of phases.
    pub fn of_diagram(self) -> DiagramAxis {
        match self {
            Self::Causal | Self::Phase => DiagramAxis::Causal,
            Self::Order => DiagramAxis::Order,
            Self::Lamport => DiagramAxis::Lamport,
            Self::Time => DiagramAxis::Time,
        }
    }
}
