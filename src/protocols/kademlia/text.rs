//! The tables and texts of a Kademlia node.

use crate::peers::{
    OverlaySteps, OverlayTables, OverlayText, Scene, key_list, key_ref, name, names,
};
use bivalent_engine::run::{ProcessSummary, StateEntry};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::{Context, KademliaNode, Message, Output, Purpose, Record};
use bivalent_wire::overlays::identifiers::{
    PeerCell, PeerPointer, PeerTable, PeerView, PointerKind,
};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

impl OverlayTables for KademliaNode {
    fn summary(&self, _: Context<'_>, _: Language) -> ProcessSummary {
        let stored = key_list(self.records().map(|record| record.key));
        let stored = StateEntry::new(phrase!("stores", "存有"), stored);
        let lookups = key_list(self.lookups().iter().map(|lookup| lookup.query.key));
        let pinged = names(self.pings().iter().map(|(oldest, _)| *oldest));
        ProcessSummary {
            highlights: Vec::from_iter(self.records().next().map(|_| stored.clone())),
            state: vec![
                StateEntry::new(phrase!("contacts", "联系人数"), self.buckets().contacts().len()),
                stored,
                StateEntry::new(phrase!("looking up", "正在查找"), lookups),
                StateEntry::new(phrase!("pinging", "正在 ping"), pinged),
            ],
            ..ProcessSummary::default()
        }
    }

    fn view(&self, scene: &Scene<'_, Self>, key: Option<Id>) -> PeerView {
        let Scene { cx, language, .. } = *scene;
        let closest = key.map_or_default(|key| self.buckets().closest(cx, key, |_| true));
        let cell = |it: &Node| PeerCell { is_used: closest.contains(it), ..PeerCell::node(*it) };
        let bucket = |level| self.buckets().bucket(cx, level);
        let width = (0..cx.bits).map(|level| bucket(level).len()).max().unwrap_or(0).max(1);
        let (mut rows, mut pointers) = (Vec::new(), Vec::new());
        for level in 0..cx.bits {
            let index = cx.bits - 1 - level;
            let distances = format!("[{}, {})", 1_u64 << index, 2_u64 << index);
            let mut row =
                [index.to_string(), distances, prefix(cx, level)].map(PeerCell::text).to_vec();
            row.extend(bucket(level).iter().map(cell));
            row.resize(3 + width, PeerCell::text("–"));
            rows.push(row);
            let pointer = |to: &Node| PeerPointer { to: *to, kind: PointerKind::Contact, index };
            pointers.extend(bucket(level).iter().map(pointer));
        }
        let mut columns = vec![
            "i".to_owned(),
            say!(language, "distance", "距离"),
            say!(language, "range", "范围"),
            say!(language, "contacts", "联系人"),
        ];
        columns.resize(3 + width, String::new());
        let title =
            say!(language, "k-buckets (least recently seen first)", "k 桶（最久未联系的在前）");
        PeerView {
            pointers,
            tables: vec![PeerTable { title, columns, rows }],
            ..PeerView::default()
        }
    }
}

/// Returns the identifiers of the bucket at a level, such as `00xx`.
fn prefix(cx: Context<'_>, level: u32) -> String {
    let digit = |index: u32| match cx.my_id().digit(index, 1) == u32::from(index == level) {
        _ if index > level => 'x',
        true => '0',
        false => '1',
    };
    (0..cx.bits).map(digit).collect()
}

impl OverlaySteps for KademliaNode {}

impl OverlayText for KademliaNode {
    fn kind_of(message: &Message) -> usize {
        match message {
            Message::Find(query) if query.purpose.is_maintenance() => 8,
            Message::Nodes(query, _) if query.purpose.is_maintenance() => 9,
            Message::Find(query) => usize::from(query.purpose == Purpose::Get),
            Message::Nodes(..) => 2,
            Message::Value(_) => 3,
            Message::Store(_) => 4,
            Message::Stored(_) => 5,
            Message::Ping => 6,
            Message::Pong => 7,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        match message {
            Message::Find(query) => key_ref(query.key).to_string(),
            Message::Stored(key) => key_ref(*key).to_string(),
            Message::Nodes(_, nodes) => names(nodes.iter().copied()),
            Message::Value(Record { key, publisher })
            | Message::Store(Record { key, publisher }) => {
                let (key, publisher) = (key_ref(*key), name(*publisher));
                say!(language, "{key}, published by {publisher}", "{key}，由 {publisher} 发布")
            }
            Message::Ping | Message::Pong => String::new(),
        }
    }

    fn describe_output(output: &Output, language: Language) -> Option<String> {
        Some(match output {
            Output::GetStarted(_) => return None,
            Output::Put(key, replicas) if replicas.is_empty() => {
                let key = key_ref(*key);
                say!(
                    language,
                    "fails to store key {key} at any node",
                    "未能把键 {key} 存入任何节点"
                )
            }
            Output::Put(key, replicas) => {
                let (key, replicas) = (key_ref(*key), names(replicas.iter().copied()));
                say!(language, "has put key {key} at {replicas}", "已把键 {key} 存入 {replicas}")
            }
            Output::Got(trace, publisher) => {
                let key = key_ref(trace.key);
                match trace.owner.map(name).zip(publisher.map(name)) {
                    Some((replica, publisher)) => say!(
                        language,
                        "gets the value of key {key} from {replica}; {publisher} published it",
                        "从 {replica} 读到键 {key} 的值，发布者是 {publisher}"
                    ),
                    None => say!(language, "finds no value for key {key}", "未找到键 {key} 的值"),
                }
            }
            Output::Removed(contact) => {
                let contact = name(*contact);
                say!(language, "removes {contact}, which did not answer", "移除未应答的 {contact}")
            }
            Output::Evicted(contact, new) => {
                let (contact, new) = (name(*contact), name(*new));
                say!(
                    language,
                    "replaces {contact} with {new} without a ping",
                    "未经 ping 就用 {new} 替换 {contact}"
                )
            }
        })
    }
}
