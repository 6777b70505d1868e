//! The tables and pointers of Pastry's nodes, laid out as in figure 1 of the paper.

use super::claims::{arc_around, claims};
use super::properties::side_name;
use crate::peers::{
    EntryName, OverlayTables, Scene, changed_set, entry_cell, name, names, to_number,
};
use bivalent_engine::run::{ProcessSummary, StateEntry};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Choice, Cx, PastryNode, Rule, Side, Stage, Tables};
use bivalent_overlay::peer::Peer;
use bivalent_wire::overlays::identifiers::{
    PeerCell, PeerPointer, PeerTable, PeerView, PointerKind,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::ops::Range;

fn stage_title(stage: Stage) -> Phrase {
    match stage {
        Stage::Routing => phrase!("awaits its tables", "等待路由状态"),
        Stage::Fetching => phrase!("fetches tables", "获取路由表"),
        Stage::Announcing => phrase!("announces itself", "发出通告"),
        Stage::Probing => phrase!("probes its leaves", "探测叶节点"),
        Stage::Leasing => phrase!("awaits leases", "等待租约"),
    }
}

impl OverlayTables for PastryNode {
    fn summary(&self, _: Cx<'_>, language: Language) -> ProcessSummary {
        let nearest = |side| self.tables().side(side).first().copied();
        let adjacent = names([Side::Smaller, Side::Larger].into_iter().filter_map(nearest));
        let adjacent = StateEntry::new(phrase!("nearest leaves", "最近的叶节点"), adjacent);
        let mut state = vec![adjacent.clone()];
        if let Some(stage) = self.stage() {
            state.push(StateEntry::new(phrase!("stage", "阶段"), stage_title(stage).say(language)));
        }
        for (title, nodes) in [
            (phrase!("awaits answers from", "等待应答的节点"), self.awaited()),
            (phrase!("admits", "正在接纳"), Vec::from_iter(self.admitting())),
            (
                phrase!("defers requests from", "请求被推迟的节点"),
                self.deferred().iter().map(|(from, _)| *from).collect(),
            ),
        ] {
            state.extend((!nodes.is_empty()).then(|| StateEntry::new(title, names(nodes))));
        }
        ProcessSummary { highlights: vec![adjacent], state, ..ProcessSummary::default() }
    }

    fn changed_entries(&self, before: &Self, cx: Cx<'_>, language: Language) -> Vec<String> {
        let entry = EntryName { singular: "leaf", plural: "leaves", chinese_table: "叶集" };
        changed_set(before, self, cx, entry, language)
    }

    fn view(&self, scene: &Scene<'_, Self>, key: Option<Id>) -> PeerView {
        let Scene { cx, world, language } = *scene;
        let (space, tables, is_member) =
            (&world.setup.space, self.tables(), world.is_member(cx.me));
        // A joining node is not a stale entry, but neither is it missing from other tables yet.
        let known = tables.known().filter(|other| world.peer(*other).is_some());
        let eligible: Vec<Node> = world.members.iter().copied().chain(known).collect();
        let ideal = is_member.then(|| PastryNode::converged(cx, &eligible));
        let hop = match key.filter(|_| is_member).map(|key| self.router(cx, key, &[]).route(None)) {
            Some(Choice::Forward { to, rule }) => Some((to, rule)),
            _ => None,
        };
        let ideal = ideal.as_ref().map_or(tables, PastryNode::tables);
        let comparison = Comparison { cx, actual: tables, ideal, hop, language };

        let leaves = |side, kind| {
            let pointer = move |(index, &to)| PeerPointer { to, kind, index };
            (1..).zip(tables.side(side)).map(pointer)
        };
        let entry =
            |to| PeerPointer { to, kind: PointerKind::Row, index: tables.cell_of(cx, to).0 };
        let pointers = leaves(Side::Larger, PointerKind::Successor)
            .chain(leaves(Side::Smaller, PointerKind::Leaf))
            .chain(tables.entries().map(entry));
        let admits =
            self.admitting().map(name).map(|it| say!(language, "admits {it}", "正在接纳 {it}"));
        let own = to_number(space, cx.my_id());
        let mut shown = vec![comparison.leaf_set(), comparison.routing_table()];
        shown.extend(comparison.neighbourhood_set());
        PeerView {
            pointers: pointers.collect(),
            claim: arc_around(&claims(self, cx), own, space.format.last()).filter(|_| is_member),
            mark: admits.filter(|_| is_member),
            tables: shown,
            ..PeerView::default()
        }
    }
}

/// Lays out a part of a routing table. `entry` creates the cell of a row and a column.
pub fn routing_table(
    cx: Cx<'_>,
    rows: Range<u32>,
    columns: Range<u32>,
    entry: impl Fn(u32, u32) -> PeerCell,
    language: Language,
) -> PeerTable {
    let row = |row: u32| {
        let cell = |column: u32| match column == cx.my_id().digit(row, cx.config.bits) {
            true => PeerCell::itself(language),
            false => entry(row, column),
        };
        let heading = PeerCell::heading(say!(language, "row {row}", "第 {row} 行"));
        [heading].into_iter().chain(columns.clone().map(cell)).collect()
    };
    let digits = columns.clone().map(|digit| format!("{digit:x}"));
    PeerTable {
        title: say!(language, "Routing table", "路由表"),
        columns: [say!(language, "digit", "下一位")].into_iter().chain(digits).collect(),
        rows: rows.map(row).collect(),
    }
}

/// A node's tables beside those that it should have.
struct Comparison<'a> {
    cx: Cx<'a>,
    actual: &'a Tables,
    ideal: &'a Tables,
    /// The next hop of the latest lookup's key.
    hop: Option<(Node, Rule)>,
    language: Language,
}

impl Comparison<'_> {
    /// Creates the cell of an entry in a table that the given rules read.
    fn cell(&self, entry: impl Fn(&Tables) -> Option<Node>, rules: &[Rule]) -> PeerCell {
        let (actual, correct) = (entry(self.actual), entry(self.ideal));
        let is_used =
            self.hop.is_some_and(|(to, rule)| actual == Some(to) && rules.contains(&rule));
        entry_cell(actual, correct, is_used)
    }

    fn leaf_set(&self) -> PeerTable {
        let row = |side: Side| {
            let leaf = |index| {
                self.cell(|it| it.side(side).get(index).copied(), &[Rule::LeafSet, Rule::Rare])
            };
            let leaves = (0..self.cx.config.leaves as usize / 2).map(leaf);
            let heading = PeerCell::heading(side_name(side).say(self.language));
            [heading].into_iter().chain(leaves).collect()
        };
        let rows = vec![row(Side::Smaller), row(Side::Larger)];
        PeerTable { title: say!(self.language, "Leaf set", "叶集"), columns: Vec::new(), rows }
    }

    fn routing_table(&self) -> PeerTable {
        let b = self.cx.config.bits;
        let cell = |row, column| self.cell(|it| it.entry(row, column), &[Rule::Table, Rule::Rare]);
        routing_table(self.cx, 0..self.cx.bits.div_ceil(b), 0..1 << b, cell, self.language)
    }

    fn neighbourhood_set(&self) -> Option<PeerTable> {
        let size = self.cx.config.neighbours as usize;
        let cell = |index| self.cell(|it| it.neighbours().get(index).copied(), &[Rule::Rare]);
        let row = |start: usize| (start..size.min(start + 4)).map(cell).collect();
        (size > 0).then(|| PeerTable {
            title: say!(self.language, "Neighbourhood set", "邻居集"),
            columns: Vec::new(),
            rows: (0..size).step_by(4).map(row).collect(),
        })
    }
}
