//! The kinds and descriptions of Pastry's messages.

use super::properties::side_name;
use crate::peers::{ACK, OverlayText, STORAGE_KINDS, key_ref, name, names};
use bivalent_overlay::pastry::node::{
    EntrySearch, JoinRequest, JoinTimer, Message, PastryNode, Purpose,
};
use bivalent_overlay::{NO_NODE, Node};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

pub const KINDS: &[(&str, Phrase)] = &[
    ("lookup", phrase!("lookup", "查找")),
    ("join", phrase!("join", "加入")),
    ("state", phrase!("state", "状态")),
    ("probe", phrase!("probe", "探测")),
    ("probe-reply", phrase!("probe reply", "探测应答")),
    ("lease-request", phrase!("lease request", "租约请求")),
    ("lease-reply", phrase!("lease reply", "租约应答")),
    ("ready", phrase!("ready", "就绪")),
    ("announce", phrase!("announce", "通告")),
    ("welcome", phrase!("welcome", "欢迎")),
    ("leave", phrase!("leave", "离开")),
    ("repair", phrase!("repair", "修复")),
    ("candidates", phrase!("candidates", "候选节点")),
    ("ping", phrase!("ping", "存活检测")),
    ("pong", phrase!("pong", "存活应答")),
    ("refresh", phrase!("refresh", "刷新")),
    ("tables", phrase!("tables", "路由状态")),
    ACK,
    STORAGE_KINDS[0],
    STORAGE_KINDS[1],
    STORAGE_KINDS[2],
    STORAGE_KINDS[3],
];

pub const MAINTENANCE_KINDS: &[&str] = &["ping", "pong", "refresh", "tables", ACK.0];

impl OverlayText for PastryNode {
    /// Returns the index among the kinds of message.
    fn kind_of(message: &Message) -> usize {
        match message {
            Message::Lookup(_) => 0,
            Message::Join { .. } | Message::Rejoin(_) => 1,
            Message::JoinState { .. } => 2,
            Message::Probe(_) => 3,
            Message::ProbeReply(_) => 4,
            Message::LeaseRequest { .. } => 5,
            Message::LeaseReply { .. } => 6,
            Message::Ready => 7,
            Message::Announce { .. } => 8,
            Message::Welcome { .. } => 9,
            Message::Leave(_) => 10,
            Message::LeafSetRequest(_)
            | Message::EntryRequest(_)
            | Message::NeighboursRequest(_)
            | Message::Suspect(_) => 11,
            Message::LeafSetReply(..) | Message::EntryReply(..) | Message::NeighboursReply(..) => {
                12
            }
            Message::Ping(_) | Message::ReadyRequest => 13,
            Message::Pong(_) => 14,
            Message::StateRequest { .. } => 15,
            Message::StateReply { .. } => 16,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        let detail = Self::message_detail(message, language).unwrap_or_default();
        match message {
            Message::Lookup(_) => say!(language, "key {detail}", "键 {detail}"),
            Message::Join { .. } => say!(language, "for {detail}", "为 {detail}"),
            Message::Rejoin(_) => {
                say!(language, "for {detail}, which rejoins", "为重新加入的 {detail}")
            }
            Message::ReadyRequest => say!(language, "asking whether it is ready", "询问是否已就绪"),
            Message::Suspect(leaf) => {
                let leaf = name(*leaf);
                say!(language, "{leaf} did not answer", "{leaf} 没有应答")
            }
            Message::JoinState { state, hop, is_last, .. } => {
                let row = list(state.tables.row(*hop).iter().copied());
                let leaves = leaves(state.tables.leaves(), language);
                match is_last {
                    true => {
                        say!(language, "row {hop}: {row}; {leaves}", "第 {hop} 行：{row}；{leaves}")
                    }
                    false => say!(language, "row {hop}: {row}", "第 {hop} 行：{row}"),
                }
            }
            Message::Announce { state, .. } | Message::Welcome { state: Some(state), .. } => {
                leaves(state.tables.leaves(), language)
            }
            Message::StateReply { state, .. } => list(state.tables.known()),
            Message::Probe(nodes)
            | Message::ProbeReply(nodes)
            | Message::LeafSetReply(_, nodes) => leaves(nodes.iter().copied(), language),
            Message::LeaseReply { leaves: nodes, .. } => {
                let leaves = leaves(nodes.iter().copied(), language);
                say!(language, "{detail}; {leaves}", "{detail}；{leaves}")
            }
            Message::Leave(sides) => leaves(sides.iter().flatten().copied(), language),
            Message::LeafSetRequest(side) | Message::Ping(Purpose::Leaf(side, _)) => {
                let side = side_name(*side).say(language);
                say!(language, "for a leaf on the {side} side", "为{side}一侧补充叶节点")
            }
            Message::EntryRequest(search) | Message::Ping(Purpose::Entry(search)) => {
                let cell = cell(search, language);
                say!(language, "for {cell}", "为{cell}")
            }
            Message::EntryReply(entry, search) => {
                let (cell, entry) = (cell(search, language), names(*entry));
                say!(language, "{cell}: {entry}", "{cell}：{entry}")
            }
            Message::NeighboursRequest(_) | Message::Ping(Purpose::Neighbour(..)) => {
                say!(language, "for the neighbourhood set", "为邻居集补充节点")
            }
            Message::NeighboursReply(nodes, _) => list(nodes.iter().copied()),
            Message::Ping(Purpose::KeepAlive) => say!(language, "keep-alive", "保活"),
            Message::StateRequest { .. }
            | Message::Welcome { state: None, .. }
            | Message::Pong(_)
            | Message::LeaseRequest { .. }
            | Message::Ready => String::new(),
        }
    }

    fn message_detail(message: &Message, language: Language) -> Option<String> {
        Some(match message {
            Message::Lookup(trace) => key_ref(trace.key).to_string(),
            Message::Join { joiner, .. } | Message::Rejoin(JoinRequest { joiner, .. }) => {
                name(*joiner).to_string()
            }
            Message::JoinState { hop, .. } => say!(language, "row {hop}", "第 {hop} 行"),
            Message::LeaseReply { is_granted: true, .. } => say!(language, "granted", "同意"),
            Message::LeaseReply { is_granted: false, .. } => say!(language, "refused", "拒绝"),
            _ => return None,
        })
    }

    fn timer_title(_: JoinTimer) -> Phrase {
        phrase!("join timeout", "加入超时")
    }
}

/// Lists nodes without repetitions or empty entries.
fn list(nodes: impl IntoIterator<Item = Node>) -> String {
    let mut distinct = Vec::new();
    for node in nodes {
        if node != NO_NODE && !distinct.contains(&node) {
            distinct.push(node);
        }
    }
    names(distinct)
}

fn leaves(nodes: impl IntoIterator<Item = Node>, language: Language) -> String {
    let nodes = list(nodes);
    say!(language, "leaves {nodes}", "叶节点 {nodes}")
}

fn cell(EntrySearch { row, column, .. }: &EntrySearch, language: Language) -> String {
    say!(language, "row {row}, column {column:x}", "第 {row} 行第 {column:x} 列")
}
