//! Gives nodes and keys their names in the texts and tables that leave a session.
//!
//! A name depends on the neighbouring identifiers and on the overlay's base. Overlays therefore write
//! a node as `#12` and a key with [`key_ref`], and the session replaces both.

use crate::Node;
use crate::id::Id;
use crate::open::action::write_key;
use crate::population::NodeSet;
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{EntryView, NodeView, OverlayView, TableRowView, TableView};

/// Returns a key in the form that texts use.
pub fn key_ref(key: Id) -> String {
    format!("${}", write_key(key))
}

/// Returns a table entry, whose digits [`rename_tables`] fills in.
pub fn entry(node: Node, up: bool) -> EntryView {
    EntryView { node: Some(node), up, ..EntryView::default() }
}

/// Returns a row with an [`entry`] for each of `nodes`.
pub fn row(title: String, nodes: &[Node], up: &NodeSet) -> TableRowView {
    let entries = nodes.iter().map(|node| entry(*node, up.contains(*node))).collect();
    TableRowView { title, entries }
}

/// Returns a table without column headings.
pub fn table(name: &str, title: String, about: String, rows: Vec<TableRowView>) -> TableView {
    TableView { name: name.to_owned(), title, about, columns: Vec::new(), rows }
}

/// Replaces the references to nodes and keys in a text.
pub fn rename(names: NodeNames<'_>, text: &str) -> String {
    let (mut renamed, mut rest) = (String::new(), text);
    while let Some(start) = rest.find(['#', '$']) {
        let (sign, tail) = rest[start..].split_at(1);
        let radix = if sign == "#" { 10 } else { 16 };
        let length = tail.find(|digit: char| !digit.is_digit(radix)).unwrap_or(tail.len());
        let digits = &tail[..length];
        renamed += &rest[..start];
        renamed += &match digits.parse() {
            Ok(node) if sign == "#" => names.name(node),
            _ if sign == "$" && length > 0 => names.key(digits),
            _ => format!("{sign}{digits}"),
        };
        rest = &tail[length..];
    }
    renamed + rest
}

pub fn rename_view(names: NodeNames<'_>, view: &mut OverlayView) {
    let reasons = view.properties.iter_mut().map(|property| &mut property.why);
    let route = view.route.iter_mut().flat_map(|route| {
        route.hops.iter_mut().map(|hop| &mut hop.why).chain([&mut route.outcome])
    });
    for text in reasons.chain(route) {
        *text = rename(names, text);
    }
}

/// Writes each entry's name, split after the `shared` digits that it has in common with the owner.
pub fn rename_tables(names: NodeNames<'_>, view: &mut NodeView, shared: impl Fn(Node) -> u32) {
    let rows = view.tables.iter_mut().flat_map(|table| &mut table.rows);
    for entry in rows.flat_map(|row| &mut row.entries) {
        if let Some(node) = entry.node {
            [entry.shared, entry.digit, entry.rest] = names.split(node, shared(node));
        }
    }
}
