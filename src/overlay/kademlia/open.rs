//! The parameters, tables and texts of a large Kademlia network that is opened by a link.

use crate::Node;
use crate::dht::Lookup;
use crate::id::Id;
use crate::kademlia::node::{Config, KademliaNode, level};
use crate::kademlia::{Kademlia, parameters};
use crate::open::dht::{DhtView, Hop, traced_route};
use crate::open::digits::digits;
use crate::open::link::OverlayLink;
use crate::open::names::{row, table};
use crate::open::overlay::TableCell;
use crate::open::simulation::SECOND;
use bivalent_engine::sim::Time;
use bivalent_wire::overlays::overlay::TableView;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// Returns the buckets that have contacts, farthest first, each with its level.
fn buckets(kademlia: &Kademlia, node: Node) -> impl Iterator<Item = (u32, &[Node])> {
    let cx = kademlia.network.context(node);
    let level_of = move |contact: Node| level(cx, cx.id(contact));
    let contacts = kademlia.network.peer(node).buckets().contacts();
    let buckets = contacts.chunk_by(move |a, b| level_of(*a) == level_of(*b));
    buckets.map(move |bucket| (level_of(bucket[0]), bucket))
}

/// Returns the name of the rule that chose a hop, and the table entry that it used.
fn rule(dht: &Kademlia, (from, to): (Node, Node), _: Id) -> (&'static str, Option<TableCell>) {
    let cell = (0..).zip(buckets(dht, from)).find_map(|(row, (_, contacts))| {
        Some((0, row, contacts.iter().position(|contact| *contact == to)? as u32))
    });
    ("bucket", cell)
}

impl DhtView for KademliaNode {
    const KIND_TITLES: &'static [Phrase] = &[
        phrase!("lookups", "查找"),
        phrase!("joins and bucket refreshes", "加入与刷新 k 桶"),
        phrase!("stores", "存储"),
        phrase!("pings", "ping"),
    ];

    type Controls = ();

    fn config(link: &OverlayLink) -> Config {
        let get = |parameter| link.settings.get(parameter);
        Config {
            k: get(&parameters::K),
            alpha: get(&parameters::ALPHA),
            refresh: Time(u64::from(get(&parameters::REFRESH)) * SECOND),
            // A link stores no values.
            republish: Time::NEVER,
            ..Config::default()
        }
    }

    fn route(dht: &mut Kademlia, from: Node, key: Id, _: u64) -> (Lookup, Vec<Hop>) {
        traced_route(dht, from, key, rule)
    }

    fn explain(dht: &Kademlia, hop: &Hop, key: Id, language: Language) -> String {
        let Hop { from, to, .. } = *hop;
        let shared = dht.population().id(to).shared(key, 1);
        let plural = if shared == 1 { "" } else { "s" };
        say!(
            language,
            "node #{from} names node #{to}, which shares {shared} leading bit{plural} with the key",
            "节点 #{from} 给出节点 #{to}，它与键的前 {shared} 位相同"
        )
    }

    fn tables(dht: &Kademlia, node: Node, language: Language) -> Vec<TableView> {
        let rows = buckets(dht, node).map(|(level, contacts)| {
            let prefix = digits(dht.population().id(contacts[0]), 0, level + 1, 1);
            row(prefix + "…", contacts, dht.network.up())
        });
        let about = say!(
            language,
            "Each bucket holds up to k nodes with the given prefix, least recently seen first. The farthest bucket is at the top.",
            "每个桶最多容纳 k 个具有所示前缀的节点，最久未联系的在前。最远的桶在最上面。"
        );
        vec![table("buckets", say!(language, "k-buckets", "k 桶"), about, rows.collect())]
    }

    fn gap_width(config: &Config) -> u32 {
        config.k
    }
}
