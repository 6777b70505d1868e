//! Shows from which node of its route a new node has copied each row of its tables.

use super::view::routing_table;
use crate::peers::{PeerProcess, World, name, names};
use bivalent_engine::run::Step;
use bivalent_overlay::pastry::node::{
    Cx, JoinRequest, Message, PastryNode, Side, Stage, State, Tables,
};
use bivalent_overlay::{NO_NODE, Node};
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::routing::{JoinSupplier, JoinView};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The number of entries in a line. A wider routing table loses its empty columns.
const LINE_LENGTH: usize = 4;

type PastryStep<'a> = Step<'a, PeerProcess<PastryNode>>;

/// The state that a node on the route has sent to the new node.
struct Supply<'a> {
    state: &'a State,
    hop: u32,
    /// The row that the new node copies.
    row: u32,
    is_last: bool,
}

impl Supply<'_> {
    /// Returns the nodes that the new node takes from this state.
    fn offered(&self) -> Vec<Node> {
        let State { tables, owner, .. } = self.state;
        let mut nodes = tables.row(self.row).to_vec();
        nodes.retain(|node| *node != NO_NODE);
        nodes.push(*owner);
        if self.hop == 0 {
            nodes.extend(tables.neighbours());
        }
        if self.is_last {
            nodes.extend(tables.leaves());
        }
        nodes
    }

    fn has_row(&self) -> bool {
        self.state.tables.row(self.row).iter().any(|node| *node != NO_NODE)
    }

    fn supplier(&self, all: &[Self], language: Language) -> JoinSupplier {
        let row = self.row;
        let is_first_of_row = all.iter().all(|other| other.row != row || other.hop >= self.hop);
        let part = match self.is_last {
            true if self.has_row() && is_first_of_row => {
                say!(language, "row {row}, leaf set", "第 {row} 行和叶集")
            }
            true => say!(language, "leaf set", "叶集"),
            false if !is_first_of_row => say!(language, "more of row {row}", "第 {row} 行的补充"),
            false => say!(language, "row {row}", "第 {row} 行"),
        };
        JoinSupplier { node: self.state.owner, part }
    }
}

/// Returns the states that answer the request of the first step, in the order of the route.
fn supplies<'a>(steps: &[PastryStep<'a>], cx: Cx<'_>) -> Vec<Supply<'a>> {
    let request = steps[0].messages().find_map(|message| JoinRequest::of(message.payload()?));
    let current = request.map(|request| request.attempt);
    let mut supplies: Vec<Supply<'a>> = Vec::new();
    for message in steps.iter().filter_map(|step| step.received()?.1.payload()) {
        if let Message::JoinState { state, attempt, hop, is_last } = message
            && Some(*attempt) == current
        {
            let row = cx.my_id().shared(cx.id(state.owner), cx.config.bits).min(*hop);
            supplies.retain(|supply| supply.hop != *hop);
            let index = supplies.partition_point(|supply| supply.hop < *hop);
            supplies.insert(index, Supply { state, hop: *hop, row, is_last: *is_last });
        }
    }
    supplies
}

/// A new node's tables, and the states from which it has made them.
struct NewTables<'a> {
    cx: Cx<'a>,
    tables: Tables,
    supplies: Vec<Supply<'a>>,
    language: Language,
}

impl NewTables<'_> {
    fn source_of(&self, entry: Node) -> Option<&Supply<'_>> {
        self.supplies.iter().find(|supply| supply.offered().contains(&entry))
    }

    /// Returns the state whose row was copied. On a short route, other rows fill up from the leaves.
    fn source_of_row(&self, row: u32) -> Option<&Supply<'_>> {
        let copied = self.supplies.iter().find(|supply| supply.row == row);
        copied.or_else(|| self.tables.row(row).iter().find_map(|entry| self.source_of(*entry)))
    }

    /// Creates the cell of an entry, with a note unless it came from the `usual` state of its row.
    fn entry(&self, entry: Node, usual: Option<&Supply<'_>>) -> PeerCell {
        let is_usual = usual.is_some_and(|supply| supply.offered().contains(&entry));
        let note = match self.source_of(entry).map(|supply| name(supply.state.owner)) {
            _ if is_usual => None,
            Some(source) => Some(say!(self.language, "from {source}", "来自 {source}")),
            None => Some(say!(self.language, "added later", "后来补入")),
        };
        PeerCell { note, ..PeerCell::node(entry) }
    }

    fn routing_table(&self) -> PeerTable {
        let (cx, language) = (self.cx, self.language);
        let cell = |row, column| match self.tables.entry(row, column) {
            Some(entry) => self.entry(entry, self.source_of_row(row)),
            None => PeerCell::text(names(None)),
        };
        let digits = cx.bits.div_ceil(cx.config.bits);
        let mut table = routing_table(cx, 0..digits, 0..1 << cx.config.bits, cell, language);
        if self.tables.width() > LINE_LENGTH {
            remove_empty_columns(&mut table);
        }
        table.columns[0].clear();
        table.columns.push(say!(language, "source", "来源"));
        for (row, cells) in (0..).zip(&mut table.rows) {
            cells.push(supplier_cell(self.source_of_row(row)));
        }
        let last = table.rows.iter().rposition(|row| row.iter().any(|cell| cell.node.is_some()));
        table.rows.truncate(last.map_or(0, |row| row + 1).max(LINE_LENGTH));
        table
    }

    fn leaf_set(&self) -> PeerTable {
        let source = self.supplies.iter().find(|supply| supply.is_last);
        let [smaller, larger] = [Side::Smaller, Side::Larger].map(|side| self.tables.side(side));
        let mut leaves: Vec<Node> = smaller.iter().rev().copied().collect();
        leaves.extend(larger.iter().filter(|leaf| !smaller.contains(leaf)));
        let mut cells: Vec<PeerCell> =
            leaves.iter().map(|leaf| self.entry(*leaf, source)).collect();
        cells.resize(self.cx.config.leaves as usize, PeerCell::text(names(None)));

        let title = match source.map(|supply| name(supply.state.owner)) {
            Some(source) => say!(self.language, "Leaf set, from {source}", "叶集（来自 {source}）"),
            None => say!(self.language, "Leaf set", "叶集"),
        };
        let rows = cells.chunks(LINE_LENGTH).map(<[_]>::to_vec).collect();
        PeerTable { title, columns: Vec::new(), rows }
    }
}

fn supplier_cell(supply: Option<&Supply<'_>>) -> PeerCell {
    match supply {
        Some(supply) => PeerCell { is_used: true, ..PeerCell::node(supply.state.owner) },
        None => PeerCell::text(names(None)),
    }
}

fn remove_empty_columns(table: &mut PeerTable) {
    for column in (1..table.columns.len()).rev() {
        if table.rows.iter().all(|row| row[column].node.is_none()) {
            table.columns.remove(column);
            for row in &mut table.rows {
                row.remove(column);
            }
        }
    }
}

/// Describes the join that begins with the first of a node's `steps`, unless the node is gone.
pub fn view(
    steps: &[PastryStep<'_>],
    world: &World<'_, PastryNode>,
    language: Language,
) -> Option<JoinView> {
    let joiner = steps.first()?.process;
    let (node, cx) = (world.peer(joiner.0)?, world.state.state_of(joiner).process.context());
    let (supplies, mut tables) = (supplies(steps, cx), node.tables().clone());
    // The node copies the rows only when it has them all. The picture shows each as it arrives.
    if node.stage() == Some(Stage::Routing) {
        for supply in &supplies {
            for entry in supply.offered() {
                if entry != cx.me && tables.cell_of(cx, entry).0 == supply.row {
                    tables.insert_entry(cx, entry);
                }
            }
        }
    }
    let suppliers = supplies.iter().map(|supply| supply.supplier(&supplies, language)).collect();
    let new = NewTables { cx, tables, supplies, language };
    let tables = vec![new.routing_table(), new.leaf_set()];
    Some(JoinView { node: joiner.0, route: Vec::new(), suppliers, tables })
}
