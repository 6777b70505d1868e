//! Explains why a node forwarded a lookup to another.

use super::view::routing_table;
use crate::peers::{OverlayRouting, Scene, name, to_number};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Choice, Cx, PastryNode, Rule, Side, Tables};
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::routing::{RoutingChoice, excerpt_range};
use bivalent_wire::say;
use bivalent_wire::words::group_digits;

/// The number of rows and columns that are shown of a routing table.
const SHOWN_CELLS: u32 = 4;
/// The number of nodes that are shown of a leaf set.
const SHOWN_LEAVES: u32 = 5;

/// Returns the rule that chose the hop to `to`, unless the node's tables no longer lead there.
pub fn rule(node: &PastryNode, cx: Cx<'_>, key: Id, to: Node) -> Option<Rule> {
    // A put or a get avoids the nodes that have not answered it, although the tables may list them.
    let mut silent = Vec::new();
    loop {
        match node.router(cx, key, &silent).route(None) {
            Choice::Forward { to: next, rule } if next == to => return Some(rule),
            Choice::Forward { to: next, .. } => silent.push(next),
            Choice::Deliver => return None,
        }
    }
}

impl OverlayRouting for PastryNode {
    /// Explains the hop to `to`, unless the node's tables no longer lead there.
    fn explain_hop(&self, scene: &Scene<'_, Self>, key: Id, to: Node) -> Option<RoutingChoice> {
        let Scene { cx, language, .. } = *scene;
        let rule = rule(self, cx, key, to)?;
        if rule == Rule::LeafSet {
            return Some(by_leaf_set(self.tables(), scene, key, to));
        }
        let (b, me, next) = (cx.config.bits, name(cx.me), name(to));
        let row = cx.my_id().shared(key, b);
        let column = key.digit(row, b);
        let cell = |r, c| PeerCell {
            is_used: (r, c) == (row, column),
            ..self.tables().entry(r, c).map_or_default(PeerCell::node)
        };
        let rows = excerpt_range(row, SHOWN_CELLS, cx.bits.div_ceil(b));
        let table =
            routing_table(cx, rows, excerpt_range(column, SHOWN_CELLS, 1 << b), cell, language);
        let plural = if row == 1 { "" } else { "s" };
        let (rule, why) = match rule {
            Rule::Table => (
                say!(language, "table row {row}", "路由表第 {row} 行"),
                say!(
                    language,
                    "{me} shares {row} digit{plural} with the key, whose next digit is {column:x}.",
                    "{me} 与键有 {row} 位公共前缀，键的下一位是 {column:x}。"
                ),
            ),
            // Only an injected bug forwards to such a node.
            _ if key.distance(cx.id(to)) >= key.distance(cx.my_id()) => (
                say!(language, "rare case", "罕见情形"),
                say!(
                    language,
                    "Row {row} has no usable entry for the digit {column:x}. {next} shares at least as many digits with the key, but is no closer to it.",
                    "第 {row} 行没有数字 {column:x} 的可用表项。{next} 与键的公共前缀不会更短，但数值上并不更接近。"
                ),
            ),
            _ => (
                say!(language, "closer node", "更近的节点"),
                say!(
                    language,
                    "Row {row} has no usable entry for the digit {column:x}. {next} shares at least as many digits with the key, and is numerically closer.",
                    "第 {row} 行没有数字 {column:x} 的可用表项。{next} 与键的公共前缀不会更短，而且数值上更接近。"
                ),
            ),
        };
        Some(RoutingChoice { rule, why, table, ..RoutingChoice::default() })
    }
}

fn by_leaf_set(tables: &Tables, scene: &Scene<'_, PastryNode>, key: Id, to: Node) -> RoutingChoice {
    let Scene { cx, world, language } = *scene;
    let space = &world.setup.space;
    let [smaller, larger] = [Side::Smaller, Side::Larger].map(|side| tables.side(side));
    let mut leaves: Vec<Node> = smaller.iter().rev().copied().chain([cx.me]).collect();
    leaves.extend(larger.iter().filter(|leaf| !smaller.contains(leaf)));
    let cell = |index: u32| {
        let leaf = leaves[index as usize];
        let distance = group_digits(to_number(space, Id(key.distance(cx.id(leaf)))).into());
        PeerCell {
            is_used: leaf == to,
            note: Some(say!(language, "{distance} away", "相差 {distance}")),
            ..if leaf == cx.me { PeerCell::itself(language) } else { PeerCell::node(leaf) }
        }
    };
    let (used, count) = (leaves.iter().position(|leaf| *leaf == to).unwrap_or(0), leaves.len());
    let rows = vec![excerpt_range(used as u32, SHOWN_LEAVES, count as u32).map(cell).collect()];
    let [first, last] = [0, count - 1].map(|index| to_number(space, cx.id(leaves[index])));
    let (me, rule) = (name(cx.me), say!(language, "leaf set", "叶集"));
    RoutingChoice {
        why: say!(
            language,
            "The key is within the leaf set of {me}, so it goes to the closest leaf.",
            "键落在 {me} 的叶集范围内，所以发给最接近的叶节点。"
        ),
        table: PeerTable { title: rule.clone(), columns: Vec::new(), rows },
        rule,
        referrer: None,
        // If the two sides overlap, the leaf set covers the whole ring.
        range: (count > smaller.len() + larger.len()).then_some((first, last)),
    }
}
