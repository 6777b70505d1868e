//! `export`: writes the run that a scenario URL describes to a file.

use super::draw::{axis_parser, theme_parser};
use super::run::{DEFAULT_STEP_COUNT, explicit_step};
use super::{CommandResult, Report, text};
use bivalent_playground::export::{export as file_of, rasterize};
use bivalent_playground::{Link, open_at_start};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, DiagramAxis, ExportFormat, FigureOptions, FileContent};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use std::fs;
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL or the part after its #
    link: String,
    /// File format
    #[arg(long, value_name = "FORMAT", value_parser = format_parser())]
    format: ExportFormat,
    /// Output file, or a folder to write it to under its default name [default: standard output,
    /// for text formats]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The last step to export [default: the link's `at`, or else the end of the run, up to step
    /// 1000]
    #[arg(long, value_name = "STEP", value_parser = text::parse_steps)]
    to: Option<u32>,
    /// Colour theme of images and HTML pages
    #[arg(long, value_name = "THEME", default_value = "light", value_parser = theme_parser())]
    theme: ColourTheme,
    /// The diagram's horizontal axis in images and HTML pages
    #[arg(long, value_name = "AXIS", default_value = "order", value_parser = axis_parser())]
    axis: DiagramAxis,
}

fn format_parser() -> impl TypedValueParser<Value = ExportFormat> {
    let of = |name: String| ExportFormat::ALL.into_iter().find(|format| format.name() == name);
    PossibleValuesParser::new(ExportFormat::ALL.map(ExportFormat::name))
        .try_map(move |name| of(name).ok_or("unknown format"))
}

/// Runs `bivalent export`: writes a run in the requested file format.
pub fn export_run(arguments: &Arguments, language: Language) -> CommandResult {
    let link = Link::read(&arguments.link)?;
    let at = explicit_step(&arguments.link, &link).unwrap_or(DEFAULT_STEP_COUNT);
    let mut session = open_at_start(link)?;
    session.seek(arguments.to.unwrap_or(at));
    let Arguments { axis, theme: shade, format, .. } = *arguments;
    let figure = FigureOptions { axis, shade, ..FigureOptions::default() };
    let file = file_of(session.as_mut(), format, figure, language, Some(&rasterize))?;
    let mut notices: Vec<String> =
        session.memory_limit(language).into_iter().chain(file.remark).collect();
    let Some(out) = &arguments.out else {
        return match file.content {
            FileContent::Text(text) => Ok(Report { text, notices, ..Report::default() }),
            FileContent::Bytes(_) => Err("a binary format needs --out FILE".into()),
        };
    };
    let out = if out.is_dir() { out.join(file.name) } else { out.clone() };
    let name = out.display();
    let written = fs::write(&out, file.content.bytes());
    written.map_err(|error| format!("cannot write {name}: {error}"))?;
    notices.push(say!(language, "wrote {name}", "已写入 {name}"));
    Ok(Report { notices, ..Report::default() })
}
