//! The parameters, tables and texts of a large Chord ring that is opened by a link.

use crate::Node;
use crate::chord::node::{Bug, ChordNode, Config};
use crate::chord::{self, Chord, parameters, within};
use crate::dht::{End, Lookup};
use crate::id::Id;
use crate::open::dht::{DhtView, Hop, traced_route};
use crate::open::link::OverlayLink;
use crate::open::names::{row, table};
use crate::open::overlay::TableCell;
use crate::open::simulation::SECOND;
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::{PaperFigureView, TableView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// The indices of the tables.
const FINGERS: u32 = 0;
const SUCCESSORS: u32 = 1;

/// Returns the name of the rule that chose a hop, and the table entry that it used.
fn rule(chord: &Chord, (from, to): (Node, Node), key: Id) -> (&'static str, Option<TableCell>) {
    let (peer, population) = (chord.network.peer(from), chord.population());
    let index = |nodes: &[Node]| nodes.iter().position(|it| *it == to).map(|it| it as u32);
    let listed = index(peer.successors()).map(|column| (SUCCESSORS, 0, column));
    let finger = index(peer.fingers()).map(|row| (FINGERS, row, 0));
    match finger {
        _ if within(key, population.id(from), population.id(to)) => ("successor", listed),
        Some(_) => ("finger", finger),
        None => ("successor-list", listed),
    }
}

impl DhtView for ChordNode {
    const KIND_TITLES: &'static [Phrase] = &[
        phrase!("lookups", "查找"),
        phrase!("joins", "加入"),
        phrase!("finger refreshes", "刷新指针"),
        phrase!("stabilization", "稳定化"),
        phrase!("notifications and pings", "通知与探测"),
    ];
    const PREDECESSOR_REPAIRS_AFTER_JOIN: bool = true;
    const BOUNDS_FAILURES: bool = true;

    type Controls = ();

    fn config(link: &OverlayLink) -> Config {
        let get = |parameter| link.settings.get(parameter);
        let bugs = [Bug::None, Bug::ReturnsFinger, Bug::IgnoresWrap];
        Config {
            bug: bugs[get(&parameters::VARIANT) as usize % bugs.len()],
            period: Time(u64::from(get(&parameters::STABILIZE)) * SECOND),
            ..chord::config(get(&parameters::LIST))
        }
    }

    fn route(dht: &mut Chord, from: Node, key: Id, _: u64) -> (Lookup, Vec<Hop>) {
        traced_route(dht, from, key, rule)
    }

    fn explain(_: &Chord, hop: &Hop, _: Id, language: Language) -> String {
        let Hop { from, to, reason: (rule, _), .. } = *hop;
        match rule {
            "successor" => say!(
                language,
                "the key lies between node #{from} and node #{to}, the first successor at or after the key that responds",
                "键位于节点 #{from} 与节点 #{to} 之间，后者是它的后继中第一个有响应的"
            ),
            "finger" => say!(
                language,
                "of node #{from}'s fingers that respond, node #{to} most closely precedes the key",
                "在节点 #{from} 有响应的指针中，节点 #{to} 在键之前且离键最近"
            ),
            _ => say!(
                language,
                "no finger before the key responds; in the successor list, node #{to} most closely precedes the key",
                "键之前的指针都没有响应；在后继列表中，节点 #{to} 在键之前且离键最近"
            ),
        }
    }

    fn tables(chord: &Chord, node: Node, language: Language) -> Vec<TableView> {
        let (peer, population) = (chord.network.peer(node), chord.population());
        let up = chord.network.up();
        let finger_row = |finger: &Node| {
            // A finger that is the node itself lies a whole turn ahead.
            let distance = population.id(node).clockwise(population.id(*finger));
            let halvings = if distance == 0 { 0 } else { distance.leading_zeros().min(126) };
            row(format!("+1/{}", 2_u128 << halvings), &[*finger], up)
        };

        let title = say!(language, "finger table", "指针表");
        let about = say!(
            language,
            "The first node at least 1/2, 1/4, 1/8, ... of the ring ahead. A node that is the finger for several of these distances is listed once, under the largest.",
            "环上前方至少 1/2、1/4、1/8… 圈处的第一个节点。同一节点对应多个距离时，只列在最大的距离下。"
        );
        let rows = peer.fingers().iter().map(finger_row).collect();
        let fingers = table("fingers", title, about, rows);

        let title = say!(language, "successor list", "后继列表");
        let about = say!(
            language,
            "The next nodes on the ring: if one fails, the next replaces it.",
            "环上紧随其后的节点：一个失效，就由下一个接替。"
        );
        let rows = vec![row(String::new(), peer.successors(), up)];
        vec![fingers, table("successors", title, about, rows)]
    }

    fn gap_width(config: &Config) -> u32 {
        config.list
    }

    fn cause(chord: &Chord, lookup: &Lookup) -> Option<Phrase> {
        let successors = chord.network.peer(lookup.at).successors();
        let is_cut_off = !successors.iter().any(|node| chord.members().contains(*node));
        (lookup.end == End::Lost && is_cut_off).then_some(phrase!(
            "a whole successor list has failed, which breaks Chord's assumption",
            "有一个后继列表全部失效，这违反了 Chord 的前提"
        ))
    }

    fn published(link: &OverlayLink, language: Language) -> Option<PaperFigureView> {
        let settings = [parameters::NODES, parameters::VARIANT].map(|it| link.settings.get(&it));
        (settings == [4096, 0]).then(|| PaperFigureView {
            source: say!(
                language,
                "figure 10(b) of the paper, plus the last hop, which the paper does not count",
                "论文图 10(b)，再加上论文不计的最后一跳"
            ),
            values: vec![0, 0, 33, 180, 571, 1288, 2124, 2254, 1938, 1094, 412, 92, 12, 2],
        })
    }
}
