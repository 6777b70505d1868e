//! `export`: writes the run, overlay network, history or figure that a link describes to a file.

use super::draw::{Axis, theme_parser};
use super::markdown::relative;
use super::run::{DEFAULT_STEP_COUNT, explicit_step};
use super::stepless::finish_simulation;
use super::{CommandResult, Report, files, print_notice, slides};
use bivalent_history::lab::HistoryEditor;
use bivalent_playground::export::{
    ExportWarning, Extent, FigureSource, Film, export_document, export_figure, export_poster,
    export_slides, figure_warnings, outgoing_link, rasterize, run_warnings,
};
use bivalent_playground::{Document, Link};
use bivalent_wire::link::figure::EncodedGif;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, ExportFormat, ExportedFile, FigureOptions};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use indicatif::ProgressBar;
use std::error::Error;
use std::path::{Path, PathBuf, is_separator};
use std::{fs, io};

#[derive(clap::Args)]
pub struct Arguments {
    /// The run, overlay or history: a URL, the part after its #, or a file. Without --to, a
    /// program stands for the figure that the editor shows
    pub link: String,
    /// File format. svg, png, gif, animated-svg, player, poster, panels and slides show the figure that the link describes
    /// [default: by the extension of --out]
    #[arg(long, value_name = "FORMAT", value_parser = format_parser(), required_unless_present = "out")]
    format: Option<Format>,
    /// Output file, a folder to write it to under its default name, or - for standard output
    /// [default: standard output, for text formats]
    #[arg(short, long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The last step of a run to export; a figure's own range takes precedence [default: the link's
    /// `at`, or else the end of the figure or of the run, up to step 1000]
    #[arg(long, value_name = "STEP")]
    pub to: Option<u32>,
    /// Colour theme of images and HTML pages
    #[arg(long, value_name = "THEME", default_value = "light", value_parser = theme_parser())]
    theme: ColourTheme,
    /// Lay a gif, animated-svg, poster or slides out for phones: 360 pixels wide instead of 700
    #[arg(long)]
    narrow: bool,
    /// The diagram's horizontal axis in the formats svg, png and html
    #[arg(long, value_name = "AXIS", default_value = "causal", value_enum)]
    axis: Axis,
    /// Also replaces slides that were edited
    #[arg(long)]
    force: bool,
}

#[derive(Clone, Copy)]
enum Format {
    Engine(ExportFormat),
    Gif,
    /// The light player of a figure.
    Player,
    /// The still picture of a figure.
    Poster,
    /// A folder with a poster for each caption.
    Slides,
}

impl Format {
    /// Returns the extensions that a file of this format may have, the usual one first.
    fn extensions(self) -> &'static [&'static str] {
        use ExportFormat as Engine;
        match self {
            Self::Gif => &["gif"],
            Self::Slides => &[],
            Self::Poster | Self::Engine(Engine::Svg | Engine::AnimatedSvg | Engine::Panels) => {
                &["svg"]
            }
            Self::Player | Self::Engine(Engine::Html) => &["html", "htm"],
            Self::Engine(Engine::Png) => &["png"],
            Self::Engine(Engine::Json) => &["json"],
            Self::Engine(Engine::Edn) => &["edn"],
            Self::Engine(Engine::Text) => &["txt", "text", "log"],
            Self::Engine(Engine::Mermaid) => &["mmd", "mermaid", "txt"],
            Self::Engine(Engine::Plantuml) => &["puml", "plantuml", "pu", "txt"],
        }
    }

    /// Returns the format that a file's extension stands for.
    fn of_file(path: &Path) -> Option<Self> {
        let name = path.file_name()?.to_string_lossy().to_lowercase();
        if name.ends_with(".gif") {
            return Some(Self::Gif);
        }

        let has_ending = |ending: &str| name.ends_with(&format!(".{ending}"));
        let matching = ExportFormat::ALL
            .into_iter()
            .filter(|format| has_ending(format.extension()) || has_ending(format.name()));
        // `a.animated.svg` also ends in `.svg`.
        matching.max_by_key(|format| format.extension().len()).map(Self::Engine)
    }
}

fn format_parser() -> impl TypedValueParser<Value = Format> {
    let engine = ExportFormat::ALL.map(|format| (format.name(), Format::Engine(format)));
    let figure = [
        ("gif", Format::Gif),
        ("player", Format::Player),
        ("poster", Format::Poster),
        ("slides", Format::Slides),
    ];
    let formats = [&engine[..], &figure].concat();
    let names: Vec<&str> = formats.iter().map(|(name, _)| *name).collect();
    PossibleValuesParser::new(names).try_map(move |name| {
        formats.iter().find(|(known, _)| *known == name).map(|it| it.1).ok_or("unknown format")
    })
}

/// Runs `bivalent export`: writes a file in the requested format. `source` is the file that the
/// link comes from, and `history` has it open if it is a history.
pub fn export_run(
    arguments: &Arguments,
    source: Option<&Path>,
    history: Option<&HistoryEditor>,
    language: Language,
) -> CommandResult {
    let out = arguments.out.as_deref().unwrap_or(Path::new("-"));
    let format = arguments.format.or_else(|| Format::of_file(out)).ok_or_else(|| {
        let name = out.display();
        say!(
            language,
            "the name `{name}` does not tell the format: give --format, or an extension such as .svg, .png, .gif or .html",
            "无法从名称 `{name}` 判断格式：请指定 --format，或使用 .svg、.png、.gif、.html 等扩展名"
        )
    })?;
    let is_binary = matches!(format, Format::Gif | Format::Engine(ExportFormat::Png));
    if is_binary && arguments.out.is_none() {
        return Err("a binary format needs --out FILE".into());
    }

    let is_slides = matches!(format, Format::Slides);
    let names_folder = out.extension().is_none() || out.to_string_lossy().ends_with(is_separator);
    let is_folder = (out.is_dir() || is_slides && names_folder) && !files::is_standard_stream(out);
    if is_slides && !is_folder {
        let advice = say!(
            language,
            "slides are several files: give --out FOLDER/",
            "幻灯片包含多个文件：请指定 --out 文件夹/"
        );
        return Err(advice.into());
    }
    if !is_folder {
        files::check_extension(out, format.extensions(), language)?;
    }

    let mut warnings = Vec::new();
    let made = make_files(arguments, history, format, language, &mut warnings)?;
    let notices = notices_of(warnings, language);

    if is_folder {
        files::create_folder(out)?;
    }
    if is_slides {
        notices.iter().for_each(|notice| print_notice(notice));
        let name = deck_name(arguments, source, &made, language)?;
        return slides::replace_deck(out, name, made, arguments.force, language);
    }

    let mut report = Report { notices, ..Report::default() };
    for file in made {
        let path = if is_folder { out.join(file.name) } else { out.to_owned() };
        report.notices.extend(file.remark);
        report = files::write_result(&path, file.content, report.notices, language)?;
    }
    Ok(report)
}

/// Returns the name that the versions of one deck of `slides` share.
fn deck_name(
    Arguments { out, narrow, .. }: &Arguments,
    source: Option<&Path>,
    slides: &[ExportedFile],
    language: Language,
) -> io::Result<String> {
    // Only a file tells a new version of a figure from another figure. A pipe has no such name.
    let Some((out, source)) = out.as_ref().zip(source.filter(|source| source.is_file())) else {
        return Ok(slides.first().map_or_default(|slide| slide.name.clone()));
    };
    let source = relative(&fs::canonicalize(out)?, &fs::canonicalize(source)?);
    let layout = if *narrow { "narrow" } else { "wide" };
    Ok(say!(language, "{source} ({layout}, en)", "{source} ({layout}, zh-Hans)"))
}

/// Returns the lines that report warnings.
pub fn notices_of(warnings: Vec<ExportWarning>, language: Language) -> Vec<String> {
    let notice = |ExportWarning { text, .. }| say!(language, "Warning: {text}", "警告：{text}");
    warnings.into_iter().map(notice).collect()
}

/// Opens a link for drawing or exporting. A run goes to step `to`, or else to the link's step or
/// its end. An overlay network finishes its simulation.
pub fn open_document(
    link: &str,
    to: Option<u32>,
    language: Language,
) -> Result<Document, Box<dyn Error>> {
    let mut document = Document::open(link)?;
    match &mut document {
        Document::Run(run) => {
            let at = explicit_step(link, &Link::read(link)?);
            run.seek(to.or(at).unwrap_or(DEFAULT_STEP_COUNT));
        }
        _ if to.is_some() => return Err("--to applies only to runs".into()),
        Document::Overlay(overlay) => finish_simulation(overlay, language),
        Document::History(_) => {}
    }
    Ok(document)
}

/// Returns the link of the figure to export, which ends at step `to` unless it has its own end.
pub fn figure_link(
    link: &str,
    to: Option<u32>,
    axis: Axis,
    language: Language,
) -> Result<String, Box<dyn Error>> {
    if to.is_none() && axis != Axis::Phase {
        return Ok(link.to_owned());
    }
    let Document::Run(mut run) = open_document(link, to, language)? else {
        return Ok(link.to_owned());
    };

    let mut link = run.link();
    link.scenario.figure.to.get_or_insert(run.current_step());
    if axis == Axis::Phase && ViewKind::Phases.is_available(&run.network_view(language)) {
        link.scenario.figure.set_views(ViewKind::Phases.into());
    }
    Ok(link.write())
}

fn make_files(
    arguments: &Arguments,
    history: Option<&HistoryEditor>,
    format: Format,
    language: Language,
    warnings: &mut Vec<ExportWarning>,
) -> Result<Vec<ExportedFile>, Box<dyn Error>> {
    let Arguments { axis, theme: shade, to, .. } = *arguments;
    let link = &arguments.link;
    let figure_link = figure_link(link, to, axis, language)?;
    let source = FigureSource { link: &figure_link, file: history };
    let options = FigureOptions { shade, small: arguments.narrow, ..FigureOptions::default() };
    if !matches!(format, Format::Engine(format) if !format.is_figure() && !format.is_picture()) {
        *warnings = figure_warnings(link, to, language);
        warnings.extend(outgoing_link(source, Extent::Figure)?.warnings(language));
    }

    let file = match format {
        Format::Slides => {
            return Ok(export_slides(source, options, language, Some(&rasterize))?);
        }
        Format::Player => Film::record(source, language)?.player_file(),
        Format::Poster if arguments.narrow => {
            Film::record(source, language)?.narrow_poster_file(shade)
        }
        Format::Poster => Film::record(source, language)?.poster_file(shade),
        Format::Gif => {
            let svg = export_figure(source, ExportFormat::AnimatedSvg, options, language)?;
            gif(svg, language)?
        }
        Format::Engine(format) if format.is_figure() => {
            export_figure(source, format, options, language)?
        }
        Format::Engine(format) => {
            let figure =
                FigureOptions { axis: axis.of_diagram(), shade, ..FigureOptions::default() };
            let mut document = open_document(link, to, language)?;
            match (&mut document, history) {
                (Document::Run(_), _) if format.is_picture() => {
                    let poster =
                        export_poster(&figure_link, format, figure, language, Some(&rasterize));
                    return Ok(vec![poster?]);
                }
                (Document::Run(run), _) => *warnings = run_warnings(&run.view(language)),
                (Document::History(editor), Some(file)) => editor.restore_file(file),
                _ => {}
            }
            export_document(&mut document, format, figure, language, Some(&rasterize))?
        }
    };
    Ok(vec![file])
}

/// Converts an animated SVG to a GIF, with a progress bar on a terminal.
pub fn gif(svg: ExportedFile, language: Language) -> Result<ExportedFile, Box<dyn Error>> {
    let bar = ProgressBar::no_length();
    let text = str::from_utf8(svg.content.bytes())?;
    let image = bivalent_raster::encode_gif(text, &mut |done, total| {
        bar.set_length(total as u64);
        bar.set_position(done as u64);
    });
    bar.finish_and_clear();
    let image = image.map_err(|why| format!("cannot make this GIF ({why}): choose fewer steps"))?;
    let gif = EncodedGif {
        exceeds_limits: image.exceeds_limits(),
        bytes: image.gif,
        missing: image.missing,
        frames: image.frames,
        merged: image.merged,
    };
    Ok(gif.into_file(&svg.name, language))
}
