//! Explains why a node sent a lookup to another: its membership table names that node as the owner.

use crate::peers::{OverlayRouting, Scene, name, to_number};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::one_hop::node::OneHopNode;
use bivalent_wire::overlays::identifiers::{PeerCell, PeerTable};
use bivalent_wire::overlays::routing::{RoutingChoice, excerpt_range};
use bivalent_wire::say;

/// The number of members that are shown of a table.
const SHOWN_MEMBERS: u32 = 4;

impl OverlayRouting for OneHopNode {
    fn explain_hop(&self, scene: &Scene<'_, Self>, key: Id, to: Node) -> Option<RoutingChoice> {
        let Scene { cx, world, language } = *scene;
        let space = &world.setup.space;
        let members: Vec<Node> =
            world.setup.ring.iter().copied().filter(|other| self.believes(*other)).collect();
        let count = members.len();
        let cell = |index: u32| {
            let member = members[index as usize];
            let before = members[(index as usize + count - 1) % count];
            let first = space.format.write(space.format.after(to_number(space, cx.id(before)), 1));
            let last = space.format.write(to_number(space, cx.id(member)));
            let note = Some(say!(language, "keys {first}–{last}", "键 {first}–{last}"));
            PeerCell { is_used: member == to, note, ..PeerCell::node(member) }
        };
        let used = members.iter().position(|member| *member == to)? as u32;
        let rows = vec![excerpt_range(used, SHOWN_MEMBERS, count as u32).map(cell).collect()];
        let (me, next) = (name(cx.me), name(to));
        let owner = cx.config.from_key(cx.ids, key).find(|other| self.believes(*other));
        let why = if owner == Some(to) {
            say!(
                language,
                "{me} lists {count} members. The first at or after the key is {next}.",
                "{me} 的成员表有 {count} 个成员，从键开始顺时针的第一个是 {next}。"
            )
        } else {
            say!(
                language,
                "The owner in the table of {me} did not answer, so it tries {next}.",
                "{me} 的成员表中的负责节点没有应答，所以改发给 {next}。"
            )
        };
        let rule = say!(language, "membership table", "成员表");
        let table = PeerTable { title: rule.clone(), columns: Vec::new(), rows };
        Some(RoutingChoice { rule, why, table, ..RoutingChoice::default() })
    }
}
