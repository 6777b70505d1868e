//! Carries the input's other columns, such as timestamps and written answers, into the CSV output.

use super::table::{StudentRow, Table};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// The columns that are appended. Those of several files share a place if they share a title.
#[derive(Default)]
pub struct CarriedColumns<'a> {
    pub titles: Vec<String>,
    /// The index in `titles` for each file and column.
    places: BTreeMap<(&'a str, usize), usize>,
}

impl<'a> CarriedColumns<'a> {
    /// Selects the columns that have text, unless the output shows it already.
    pub fn new(tables: &'a [(String, Table)], for_totals: bool, language: Language) -> Self {
        let mut carried = Self::default();
        let mut known: BTreeMap<(String, usize), usize> = BTreeMap::new();
        for (file, Table { entries, layout }) in tables {
            let cells = entries.iter().flat_map(|entry| &entry.texts);
            let columns: BTreeSet<usize> = cells.map(|(column, _)| *column).collect();

            let mut repeats: BTreeMap<String, usize> = BTreeMap::new();
            for column in columns.into_iter().filter(|it| !layout.is_in_output(*it, for_totals)) {
                let title = match (layout.titles[column].as_str(), column + 1) {
                    ("", number) => say!(language, "column {number}", "第 {number} 列"),
                    (title, _) => title.to_owned(),
                };
                let count = repeats.entry(title.clone()).or_default();
                *count += 1;

                let place = known.entry((title.clone(), *count)).or_insert_with(|| {
                    carried.titles.push(title);
                    carried.titles.len() - 1
                });
                carried.places.insert((file.as_str(), column), *place);
            }
        }
        carried
    }

    /// Returns the appended cells for some rows, each with its file. Different values are joined.
    pub fn cells(&self, rows: &[(&str, &StudentRow)]) -> Vec<String> {
        let mut values: Vec<Vec<&str>> = vec![Vec::new(); self.titles.len()];
        let mut seen = BTreeSet::new();
        for (file, row) in rows {
            for (column, text) in &row.texts {
                if let Some(&place) = self.places.get(&(*file, *column))
                    && seen.insert((place, text))
                {
                    values[place].push(text);
                }
            }
        }
        values.iter().map(|all| all.join(" | ")).collect()
    }
}
