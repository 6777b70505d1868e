//! Cuts the entry that a hop used, with its neighbours, out of the sender's tables.

use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::overlay::{HopView, TableView};
use bivalent_wire::overlays::routing::excerpt_range;
use bivalent_wire::words::Language;

/// The number of entries in an excerpt.
const SHOWN_ENTRIES: u32 = 3;

/// Returns the surroundings of a hop's entry, unless it has changed since. The cells have no names.
pub fn used_entries(tables: &[TableView], hop: &HopView, language: Language) -> Option<PeerTable> {
    let (table, row, column) = hop.used?;
    let table = tables.get(table as usize)?;
    let entries = &table.rows.get(row as usize)?.entries;
    if entries.get(column as usize)?.node != Some(hop.to) {
        return None;
    }
    let columns = excerpt_range(column, SHOWN_ENTRIES, entries.len() as u32);
    let rows = excerpt_range(row, SHOWN_ENTRIES / columns.len() as u32, table.rows.len() as u32);
    let cells = |index: u32| {
        let shown = &table.rows[index as usize];
        let entries = columns.clone().filter_map(|column| shown.entries.get(column as usize));
        let cells = entries.map(|entry| match entry.node {
            None if entry.own => PeerCell::itself(language),
            None => PeerCell::text("–"),
            node => PeerCell { node, is_used: node == Some(hop.to), ..PeerCell::default() },
        });
        [PeerCell::heading(&shown.title)].into_iter().chain(cells).collect()
    };
    let corner = table.columns.first().map(|_| String::new());
    let headings = columns.clone().filter_map(|column| table.columns.get(column as usize));
    Some(PeerTable {
        title: table.title.clone(),
        columns: corner.into_iter().chain(headings.map(|column| column.title.clone())).collect(),
        rows: rows.map(cells).collect(),
    })
}
