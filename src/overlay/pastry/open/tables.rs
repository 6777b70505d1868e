//! A node's tables, laid out as in figure 1 of the paper.

use crate::open::digits::digit;
use crate::open::names::{entry, row, table};
use crate::open::overlay::TableCell;
use crate::pastry::{Hop, Pastry, Side};
use crate::{NO_NODE, Node};
use bivalent_wire::overlays::overlay::{ColumnView, EntryView, TableRowView, TableView};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The tables in the order in which they are shown.
const LEAF_SET: u32 = 0;
const ROUTING_TABLE: u32 = 1;
const NEIGHBOURHOOD: u32 = 2;

/// Returns the entry of the sender's tables that holds the receiver of a hop.
pub fn cell_of(pastry: &Pastry, hop: &Hop) -> Option<TableCell> {
    let tables = pastry.tables(hop.from);
    if tables.entry(hop.row, hop.column) == Some(hop.to) {
        return Some((ROUTING_TABLE, hop.row, hop.column));
    }
    let index_in = |list: &[Node]| Some(list.iter().position(|node| *node == hop.to)? as u32);
    let width = tables.width() as u32;
    let cells = [
        index_in(tables.side(Side::Smaller)).map(|index| (LEAF_SET, 0, index)),
        index_in(tables.side(Side::Larger)).map(|index| (LEAF_SET, 1, index)),
        index_in(tables.neighbours()).map(|index| (NEIGHBOURHOOD, 0, index)),
        index_in(tables.rows()).map(|index| (ROUTING_TABLE, index / width, index % width)),
    ];
    cells.into_iter().flatten().next()
}

pub fn leaf_set(pastry: &Pastry, node: Node, language: Language) -> TableView {
    let (tables, up) = (pastry.tables(node), pastry.network.up());
    let rows = vec![
        row(say!(language, "smaller", "较小"), tables.side(Side::Smaller), up),
        row(say!(language, "larger", "较大"), tables.side(Side::Larger), up),
    ];
    let half = pastry.settings().leaves / 2;
    let about = say!(
        language,
        "Its {half} predecessors and {half} successors on the ring, the nearest first. They ensure correct delivery.",
        "它在环上的 {half} 个前驱和 {half} 个后继，近的在前。叶集保证正确送达。"
    );
    table("leaf-set", say!(language, "leaf set", "叶集"), about, rows)
}

pub fn routing_table(pastry: &Pastry, node: Node, language: Language) -> TableView {
    let (tables, bits) = (pastry.tables(node), pastry.settings().bits);
    let rows = (0..).zip(tables.rows().chunks(tables.width())).map(|(row, entries)| {
        let own = pastry.population().id(node).digit(row, bits);
        let entries = (0..).zip(entries).map(|(column, other)| match *other {
            NO_NODE => {
                EntryView { digit: digit(column, bits), own: column == own, ..EntryView::default() }
            }
            other => entry(other, pastry.network.up().contains(other)),
        });
        TableRowView { title: row.to_string(), entries: entries.collect() }
    });
    let columns = (0..1 << bits).map(|it| ColumnView { title: digit(it, bits) }).collect();
    let title = say!(language, "routing table", "路由表");
    let about = say!(
        language,
        "Each row shares one more prefix digit with this node; the column gives the next digit. Each entry is the nearest such node in the plane that it knows. They keep routes short.",
        "每往下一行，与它的公共前缀就多一位；各列对应下一位的取值。每个表项是它所知的、平面上最近的此类节点。路由表使路径较短。"
    );
    TableView { columns, ..table("routing-table", title, about, rows.collect()) }
}

pub fn neighbourhood(pastry: &Pastry, node: Node, language: Language) -> TableView {
    let rows = vec![row(String::new(), pastry.tables(node).neighbours(), pastry.network.up())];
    let about = say!(
        language,
        "The nodes nearest to it in the plane: joining nodes use them to find nearby nodes. Routing rarely uses them.",
        "平面上离它最近的节点：新节点由此得知附近有谁。路由几乎不用它。"
    );
    table("neighbourhood", say!(language, "neighbourhood set", "邻居集"), about, rows)
}
