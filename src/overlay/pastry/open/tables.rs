//! A node's tables, laid out as in figure 1 of the paper.

use crate::id::Id;
use crate::open::digits::digit;
use crate::open::names::entry;
use crate::open::overlay::TableCell;
use crate::pastry::{Hop, Pastry, Side, Tables};
use crate::{NO_NODE, Node};
use bivalent_wire::overlays::overlay::{ColumnView, EntryView, TableRowView, TableView};
use bivalent_wire::phrase;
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
    [
        index_in(tables.side(Side::Smaller)).map(|index| (LEAF_SET, 0, index)),
        index_in(tables.side(Side::Larger)).map(|index| (LEAF_SET, 1, index)),
        index_in(tables.neighbours()).map(|index| (NEIGHBOURHOOD, 0, index)),
        index_in(tables.rows()).map(|index| (ROUTING_TABLE, index / width, index % width)),
    ]
    .into_iter()
    .find_map(|cell| cell)
}

pub fn tables(pastry: &Pastry, node: Node, language: Language) -> Vec<TableView> {
    let (id, tables) = (pastry.population().id(node), pastry.tables(node));
    let views = Views { pastry, id, tables, language };
    vec![views.leaf_set(), views.routing_table(), views.neighbourhood()]
}

struct Views<'a> {
    pastry: &'a Pastry,
    id: Id,
    tables: &'a Tables,
    language: Language,
}

impl Views<'_> {
    fn entry(&self, node: Node) -> EntryView {
        entry(node, self.pastry.network.up().contains(node))
    }

    fn row(&self, title: String, nodes: &[Node]) -> TableRowView {
        TableRowView { title, entries: nodes.iter().map(|node| self.entry(*node)).collect() }
    }

    fn leaf_set(&self) -> TableView {
        let language = self.language;
        let half = self.pastry.settings().leaves / 2;
        let smaller = phrase!("smaller", "较小").say(language).to_owned();
        let larger = phrase!("larger", "较大").say(language).to_owned();
        TableView {
            name: "leaf-set".to_owned(),
            title: phrase!("leaf set", "叶集").say(language).to_owned(),
            about: say!(
                language,
                "Its {half} predecessors and {half} successors on the ring, the nearest first. They ensure correct delivery.",
                "它在环上的 {half} 个前驱和 {half} 个后继，近的在前。叶集保证正确送达。"
            ),
            columns: Vec::new(),
            rows: vec![
                self.row(smaller, self.tables.side(Side::Smaller)),
                self.row(larger, self.tables.side(Side::Larger)),
            ],
        }
    }

    fn routing_table(&self) -> TableView {
        let (language, bits) = (self.language, self.pastry.settings().bits);
        let rows =
            (0..).zip(self.tables.rows().chunks(self.tables.width())).map(|(row, entries)| {
                let own = self.id.digit(row, bits);
                let entries = (0..).zip(entries).map(|(column, entry)| match *entry {
                    NO_NODE => EntryView {
                        digit: digit(column, bits),
                        own: column == own,
                        ..EntryView::default()
                    },
                    node => self.entry(node),
                });
                TableRowView { title: row.to_string(), entries: entries.collect() }
            });
        TableView {
            name: "routing-table".to_owned(),
            title: phrase!("routing table", "路由表").say(language).to_owned(),
            about: say!(
                language,
                "Each row shares one more prefix digit with this node; the column gives the next digit. Each entry is the nearest such node in the plane that it knows. They keep routes short.",
                "每往下一行，与它的公共前缀就多一位；各列对应下一位的取值。每个表项是它所知的、平面上最近的此类节点。路由表使路径较短。"
            ),
            columns: (0..1 << bits).map(|it| ColumnView { title: digit(it, bits) }).collect(),
            rows: rows.collect(),
        }
    }

    fn neighbourhood(&self) -> TableView {
        let language = self.language;
        TableView {
            name: "neighbourhood".to_owned(),
            title: phrase!("neighbourhood set", "邻居集").say(language).to_owned(),
            about: phrase!(
                "The nodes nearest to it in the plane: joining nodes use them to find nearby nodes. Routing rarely uses them.",
                "平面上离它最近的节点：新节点由此得知附近有谁。路由几乎不用它。"
            )
            .say(language)
            .to_owned(),
            columns: Vec::new(),
            rows: vec![self.row(String::new(), self.tables.neighbours())],
        }
    }
}
