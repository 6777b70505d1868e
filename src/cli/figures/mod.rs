//! `figures`: reproduces figures from the papers and prints measured and published values side by
//! side.

mod plot;

use super::overlay::{format_fixed_point, progress_bar};
use super::{CommandResult, NOT_WRITTEN, OutputFormat, Report, VIOLATED, files, print, text};
use bivalent_validation::papers::{
    ExperimentSize, PaperFigure, ProgressMeter, ResultCell, ResultRow, ResultTable, all_figures,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip};
use serde_json::{Value, json};
use std::path::PathBuf;

#[derive(clap::Args)]
pub struct Arguments {
    /// Only the figures whose names start with NAME: `chord`, `chord-figure-10a`, `one-hop`
    #[arg(value_name = "NAME")]
    name: Option<String>,
    /// Writes an SVG plot of each figure into this folder
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Runs the smallest experiments that are still conclusive, instead of the papers' full sizes
    #[arg(long)]
    small: bool,
    /// Random seed
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    format: OutputFormat,
}

/// Runs the experiments and reports where they differ from the papers by more than the tolerance.
/// Each figure is printed when it is done, except in JSON, which is one document.
pub fn reproduce_figures(arguments: &Arguments, language: Language) -> CommandResult {
    let prefix = arguments.name.as_deref().unwrap_or_default();
    let size = if arguments.small { ExperimentSize::Small } else { ExperimentSize::Full };
    let mut report = Report::default();
    let mut values = Vec::new();
    if let Some(folder) = &arguments.out {
        files::create_folder(folder)?;
    }
    for figure in all_figures().filter(|figure| figure.name.starts_with(prefix)) {
        let bar = progress_bar(figure.name, ProgressMeter::END);
        let table = figure.measure(size, arguments.seed, &|position| bar.set_position(position));
        bar.finish_and_clear();
        let (name, took) = (figure.name, bar.elapsed().as_secs_f64());
        let notices = vec![say!(language, "{name}: {took:.1} s", "{name}：{took:.1} 秒")];
        if !table.cells_outside_tolerance().is_empty() {
            report.code = VIOLATED;
        }
        if let Some(folder) = &arguments.out {
            let plot = plot::render_svg(figure, &table, language);
            files::write(&folder.join(format!("{name}.svg")), plot.as_bytes())?;
        }
        let text =
            if arguments.format.json { String::new() } else { as_text(figure, &table, language) };
        if print(&Report { text, notices, code: 0 }) == NOT_WRITTEN {
            return Ok(Report { code: NOT_WRITTEN, ..report });
        }
        values.push(as_json(figure, &table));
    }
    if values.is_empty() {
        let prefix = clip(prefix);
        let known = all_figures().map(|figure| figure.name);
        let known = known.collect::<Vec<_>>().join(", ");
        return Err(say!(
            language,
            "no figure name starts with `{prefix}`; available: {known}",
            "没有以 `{prefix}` 开头的图；现有：{known}",
        )
        .into());
    }
    if arguments.format.json {
        report.text = text::format_json(&values)?;
    }
    Ok(report)
}

fn decimal(value: i64) -> String {
    let sign = if value < 0 { "-" } else { "" };
    format!("{sign}{}", format_fixed_point(value.unsigned_abs(), 4))
}

/// Formats a value given in ten-thousandths as a decimal without trailing zeros.
fn short_decimal(value: i64) -> String {
    let text = decimal(value);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

fn format_cell(cell: &ResultCell) -> String {
    let measured = cell.measured.map_or("-".to_owned(), short_decimal);
    match cell.paper.map(|paper| (short_decimal(paper), cell.tolerance)) {
        None => measured,
        Some((paper, None)) => format!("{measured} [{paper}]"),
        Some((paper, _)) if cell.is_within_tolerance() => format!("{measured} ({paper})"),
        Some((paper, _)) => format!("{measured} != {paper}"),
    }
}

fn as_text(figure: &PaperFigure, table: &ResultTable, language: Language) -> String {
    let head = std::iter::once(figure.x_axis.label())
        .chain(table.columns.iter().map(|column| column.title));
    let mut rows = vec![head.map(|name| name.say(language).to_owned()).collect::<Vec<_>>()];
    let at = |row: &ResultRow| match figure.x_axis.category(row.at) {
        Some(category) => category.title.say(language).to_owned(),
        None => row.at.to_string(),
    };
    for row in &table.rows {
        let cells = row.cells.iter().map(format_cell);
        rows.push(std::iter::once(at(row)).chain(cells).collect());
    }
    let notes = table.notes.iter().map(|note| format!("  {}\n", note.say(language)));
    let title = figure.title.say(language);
    let setup = figure.setup.say(language);
    let legend = say!(
        language,
        "measured (source value, checked within a tolerance) [source value, not checked]",
        "测量值（来源值，须在容差内）[来源值，仅供对照]"
    );
    let head = format!("{}: {title}\n  {}\n  {setup}\n  {legend}\n", figure.name, figure.source);
    head + &notes.collect::<String>() + &text::align_columns(2, &rows) + "\n"
}

fn as_json(figure: &PaperFigure, table: &ResultTable) -> Value {
    let cell = |cell: &ResultCell| {
        json!({
            "measured": cell.measured.map(decimal),
            "paper": cell.paper.map(decimal),
            "within": cell.tolerance.map(decimal),
            "agrees": cell.is_within_tolerance(),
        })
    };
    let row = |row: &ResultRow| {
        json!({
            "at": row.at,
            "name": figure.x_axis.category(row.at).map(|category| category.json_name),
            "cells": row.cells.iter().map(cell).collect::<Vec<_>>(),
        })
    };
    json!({
        "figure": figure.name,
        "source": figure.source,
        "columns": table.columns.iter().map(|column| column.json_name).collect::<Vec<_>>(),
        "rows": table.rows.iter().map(row).collect::<Vec<_>>(),
    })
}
