//! The result table of `explore` as text.

use super::text::{align_columns, replace_controls};
use bivalent_wire::words::Language;
use bivalent_wire::{PropertyResult, ResultTable, say};

/// Formats the table, with a blank line before each of its parts. Omits the notes that
/// `description` contains, unless they qualify a proof.
pub fn format(table: &ResultTable, description: &str, language: Language) -> String {
    let mut properties = vec![vec![
        ResultTable::PROPERTY.say(language).to_owned(),
        ResultTable::RESULT.say(language).to_owned(),
    ]];
    for row in &table.properties {
        let (result, note) = (row.result.title().say(language), replace_controls(&row.note));
        let result = match note.is_empty()
            || row.result != PropertyResult::Holds && description.contains(&row.note)
        {
            true => result.to_owned(),
            false => say!(language, "{result}. {note}", "{result}。{note}"),
        };
        properties.push(vec![replace_controls(&row.title), result]);
    }
    let titles = [ResultTable::FAULT].into_iter().chain(table.searches.iter().map(|it| it.title()));
    let mut faults = vec![titles.map(|it| it.say(language).to_owned()).collect::<Vec<_>>()];
    faults.extend(
        table
            .faults
            .iter()
            .map(|row| [row.title.clone()].into_iter().chain(row.cells(language)).collect()),
    );
    let tables = [properties, faults]
        .into_iter()
        .filter(|rows| rows.len() > 1)
        .map(|rows| align_columns(0, &rows));
    let parts = tables.chain([table.describe_omissions(language)]).filter(|it| !it.is_empty());
    parts.map(|part| format!("\n{}\n", part.trim_end())).collect()
}

/// Returns the opening of a result whose search had no fault budget.
pub fn describe_missing_faults(table: &ResultTable, language: Language) -> Option<String> {
    let counted = table.faults.iter().filter(|row| row.name != "losses");
    let has_none =
        counted.flat_map(|row| &row.bounds).all(|bound| bound.is_none_or(|count| count == 0));
    has_none.then(|| {
        say!(
            language,
            "No fault was injected: only the order of events was searched. Add faults with --timeouts, --crashes, --duplicates or --lies, as far as the assumptions allow.",
            "没有注入任何故障，只搜索了事件的先后顺序。可以在假设允许的范围内，用 --timeouts、--crashes、--duplicates 或 --lies 加入故障。"
        )
    })
}
