//! Explains why a lookup went to a node: by a finger, or to a successor.

use crate::peers::{OverlayRouting, OverlayTables, Scene, name};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{ChordNode, Purpose};
use bivalent_overlay::id::Id;
use bivalent_wire::overlays::identifiers::PeerTable;
use bivalent_wire::overlays::routing::{RoutingChoice, excerpt_range};
use bivalent_wire::say;

/// The number of rows that are shown of a finger table.
const SHOWN_FINGERS: u32 = 6;

impl OverlayRouting for ChordNode {
    /// Explains the request that the node has just sent, unless no table leads to its receiver.
    fn explain_hop(&self, scene: &Scene<'_, Self>, key: Id, to: Node) -> Option<RoutingChoice> {
        let Scene { cx, world, language } = *scene;
        let sender = cx.me;
        let process = |node: Node| world.state.state_of(name(node)).process;
        let lookup = process(sender).pending().find_map(|(receiver, request)| {
            request.lookup().filter(|lookup| {
                receiver == to && lookup.key == key && lookup.purpose == Purpose::User
            })
        });
        // In an iterative lookup, the origin sends the requests and the last node of the path routes.
        let router = lookup.and_then(|lookup| lookup.path.last().copied()).unwrap_or(sender);
        let (node, cx) = (process(router).peer()?, process(router).context());
        let [mut fingers, mut neighbours]: [PeerTable; 2] =
            node.view(&Scene { cx, world, language }, None).tables.try_into().ok()?;

        let (me, next) = (name(router), name(to));
        let is_owner = (1..=cx.my_id().clockwise(cx.id(to))).contains(&cx.my_id().clockwise(key));
        let candidates = if is_owner || !cx.config.uses_fingers { 1 } else { cx.bits };
        let finger = (0..candidates).rfind(|index| node.finger(cx, *index) == Some(to));
        let is_successor = node.successors().contains(&to);
        let skipped = node.successor().filter(|first| is_successor && *first != to).map(name);
        let (rule, why) = match finger.map(|index| index + 1) {
            _ if let Some(first) = skipped.filter(|_| is_owner || !cx.config.uses_fingers) => (
                say!(language, "successor list", "后继列表"),
                say!(
                    language,
                    "{me}'s successor {first} did not answer, so it takes {next} from its successor list.",
                    "{me} 的后继 {first} 没有应答，于是它从后继列表中选出 {next}。"
                ),
            ),
            _ if is_owner && is_successor => (
                say!(language, "successor", "后继"),
                say!(
                    language,
                    "The key lies between {me} and its successor {next}.",
                    "键位于 {me} 与它的后继 {next} 之间。"
                ),
            ),
            _ if is_successor && !cx.config.uses_fingers => (
                say!(language, "successor", "后继"),
                say!(
                    language,
                    "Without fingers, {me} can only ask its successor {next}.",
                    "不用指针表时，{me} 只能询问它的后继 {next}。"
                ),
            ),
            Some(number) => (
                say!(language, "finger {number}", "指针 {number}"),
                say!(
                    language,
                    "Of the usable fingers of {me}, {next} is the last before the key.",
                    "在 {me} 可用的指针中，{next} 是键之前的最后一个。"
                ),
            ),
            None if is_successor => (
                say!(language, "successor list", "后继列表"),
                say!(
                    language,
                    "{me} has no usable finger before the key, and takes {next} from its successor list.",
                    "{me} 在键之前没有可用的指针，于是从后继列表中选出 {next}。"
                ),
            ),
            None if node.predecessor() == Some(to) => (
                say!(language, "predecessor", "前驱"),
                say!(
                    language,
                    "{me} knows that its predecessor {next} is closer to the key.",
                    "{me} 知道它的前驱 {next} 离键更近。"
                ),
            ),
            None => return None,
        };
        let table = if let Some(index) = finger {
            fingers.rows[index as usize].last_mut()?.is_used = true;
            let shown = excerpt_range(index, SHOWN_FINGERS, cx.bits);
            fingers.rows = shown.map(|row| fingers.rows[row as usize].clone()).collect();
            fingers
        } else {
            neighbours.rows[0].iter_mut().rfind(|cell| cell.node == Some(to))?.is_used = true;
            neighbours
        };
        let referrer = (router != sender).then_some(router);
        Some(RoutingChoice { rule, why, table, range: None, referrer })
    }
}
