//! Explains why a lookup asked a node: its XOR distance from the key, and who named it.

use crate::peers::{OverlayRouting, Scene, name, to_number};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::KademliaNode;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::routing::{RoutingChoice, excerpt_range};
use bivalent_wire::say;
use bivalent_wire::words::group_digits;

/// The number of a lookup's candidates that are shown.
const SHOWN_CANDIDATES: u32 = 5;

impl OverlayRouting for KademliaNode {
    fn explain_hop(&self, scene: &Scene<'_, Self>, key: Id, to: Node) -> Option<RoutingChoice> {
        let Scene { cx, world, language } = *scene;
        let space = &world.setup.space;
        let lookup = self.lookups().iter().find(|lookup| {
            lookup.query.key == key
                && !lookup.query.purpose.is_maintenance()
                && lookup.referrer(cx, to).is_some()
        })?;
        let referrer =
            |candidate| lookup.referrer(cx, candidate).filter(|referrer| *referrer != cx.me);
        let xor = |candidate| to_number(space, Id(key.xor(cx.id(candidate))));
        let candidates: Vec<Node> = lookup.candidates().collect();
        let row = |index: u32| {
            let candidate = candidates[index as usize];
            let mut distance = group_digits(xor(candidate).into());
            if space.format.radix != 10 {
                distance = format!("{} = {distance}", space.format.write(xor(candidate)));
            }
            let source = match referrer(candidate) {
                Some(referrer) => PeerCell::node(referrer),
                None if candidate == cx.me => PeerCell::itself(language),
                None => PeerCell::text(say!(language, "own bucket", "自己的 k 桶")),
            };
            vec![
                PeerCell { is_used: candidate == to, ..PeerCell::node(candidate) },
                PeerCell::text(distance),
                source,
            ]
        };
        let used = candidates.iter().position(|candidate| *candidate == to)? as u32;
        let table = PeerTable {
            title: say!(language, "Closest known nodes", "已知的最近节点"),
            columns: vec![
                say!(language, "node", "节点"),
                say!(language, "XOR distance", "异或距离"),
                say!(language, "named by", "来源"),
            ],
            rows: excerpt_range(used, SHOWN_CANDIDATES, candidates.len() as u32).map(row).collect(),
        };
        let (me, next, distance) = (name(cx.me), name(to), group_digits(xor(to).into()));
        Some(RoutingChoice {
            rule: say!(language, "XOR {distance}", "异或 {distance}"),
            why: say!(
                language,
                "{next} is the closest known node that {me} has not asked yet.",
                "在 {me} 已知但尚未询问的节点中，{next} 离键最近。"
            ),
            table,
            range: None,
            referrer: referrer(to),
        })
    }
}
