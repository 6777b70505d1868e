//! The summary and the result table of `explore` as text.

use crate::text::{align_columns, replace_controls};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Conclusion, ResultTable, SearchSummary, say};

/// Formats the table, with a blank line before each of its parts.
pub fn format(table: &ResultTable, language: Language) -> String {
    let heading = |title: Phrase| title.say(language).to_owned();
    let mut properties = vec![vec![heading(ResultTable::PROPERTY), heading(ResultTable::RESULT)]];
    for row in table.asked_properties() {
        let (result, note) = (row.result.title().say(language), replace_controls(&row.note));
        let result = match note.is_empty() {
            true => result.to_owned(),
            false => say!(language, "{result}. {note}", "{result}。{note}"),
        };
        properties.push(vec![replace_controls(&row.title), result]);
    }
    let titles = [ResultTable::FAULT].into_iter().chain(table.searches.iter().map(|it| it.title()));
    let mut faults = vec![titles.map(heading).collect::<Vec<_>>()];
    for row in table.possible_faults() {
        faults.push([row.title.clone()].into_iter().chain(row.cells(language)).collect());
    }

    let filled = [properties, faults].into_iter().filter(|rows| rows.len() > 1);
    let tables = filled.map(|rows| align_columns(0, &rows));
    let parts = tables.chain([table.describe_omissions(language)]).filter(|it| !it.is_empty());
    parts.map(|part| format!("\n{}\n", part.trim_end())).collect()
}

/// Formats the two lines of a result. Only a verified one has a tick.
pub fn format_summary(summary: &SearchSummary) -> String {
    let tick = if summary.conclusion == Conclusion::Verified { "✓ " } else { "" };
    let lines = [&summary.headline, &summary.text].into_iter().filter(|line| !line.is_empty());
    tick.to_owned() + &lines.map(|line| replace_controls(line) + "\n").collect::<String>()
}
