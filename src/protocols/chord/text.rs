//! The kinds and descriptions of Chord's messages.

use crate::peers::{ACK, OverlayText, STORAGE_KINDS, key_ref, name, names};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{ChordNode, Message, Purpose};
use bivalent_overlay::peer::NextHop;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

pub const KINDS: &[(&str, Phrase)] = &[
    ("lookup", phrase!("lookup", "查找")),
    ("referral", phrase!("referral", "指引")),
    ("found", phrase!("found", "查找结果")),
    ("join", phrase!("join", "加入")),
    ("welcome", phrase!("welcome", "欢迎")),
    ("stabilize", phrase!("stabilize", "稳定化")),
    ("neighbours", phrase!("neighbours", "邻居")),
    ("probe", phrase!("probe", "探测")),
    ("successors", phrase!("successors", "后继列表")),
    ("notify", phrase!("notify", "通知")),
    ("ping", phrase!("ping", "存活检测")),
    ("leave", phrase!("leave", "离开")),
    ("fix-finger", phrase!("fix finger", "修正指针")),
    ACK,
    STORAGE_KINDS[0],
    STORAGE_KINDS[1],
    STORAGE_KINDS[2],
    STORAGE_KINDS[3],
];

impl OverlayText for ChordNode {
    /// Returns the index among the kinds of message.
    fn kind_of(message: &Message) -> usize {
        match (message, message.lookup().map(|lookup| lookup.purpose)) {
            (_, Some(Purpose::Finger(_))) => 12,
            (Message::Find(_), Some(Purpose::Join)) => 3,
            (Message::Find(_) | Message::Confirm(_), _) => 0,
            (Message::Referral(..), _) => 1,
            (Message::Found(..), _) => 2,
            (Message::Welcome(_), _) => 4,
            (Message::Stabilize, _) => 5,
            (Message::Neighbours(..), _) => 6,
            (Message::Probe | Message::CopyList, _) => 7,
            (Message::Successors(_), _) => 8,
            (Message::Notify, _) => 9,
            (Message::Ping(_), _) => 10,
            (Message::Leave(..), _) => 11,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        let successors = |list: &[Node], skipped| {
            let list = names(list.iter().copied().skip(skipped));
            say!(language, "successors {list}", "后继 {list}")
        };
        let neighbours = |predecessor: &Option<Node>, successors: String| {
            let predecessor = names(*predecessor);
            say!(
                language,
                "predecessor {predecessor}; {successors}",
                "前驱 {predecessor}；{successors}"
            )
        };
        let key = message.lookup().map_or_default(|lookup| key_ref(lookup.key).to_string());
        match message {
            Message::Find(_) | Message::Confirm(_) => say!(language, "key {key}", "键 {key}"),
            Message::Referral(_, NextHop::Forward(next)) => {
                let next = name(*next);
                say!(language, "for key {key}, ask {next}", "键 {key} 请询问 {next}")
            }
            Message::Referral(_, NextHop::Owner(owner)) | Message::Found(_, Some(owner)) => {
                let owner = name(*owner);
                say!(language, "{owner} owns key {key}", "{owner} 负责键 {key}")
            }
            Message::Referral(_, NextHop::Stuck) | Message::Found(_, None) => {
                say!(language, "no route to key {key}", "没有通往键 {key} 的路由")
            }
            Message::Welcome(list) => successors(list, 0),
            Message::Successors(list) => successors(list, 1),
            Message::Neighbours(predecessor, list) => neighbours(predecessor, successors(list, 1)),
            Message::Leave(predecessor, list) => neighbours(predecessor, successors(list, 0)),
            Message::Stabilize
            | Message::Probe
            | Message::CopyList
            | Message::Notify
            | Message::Ping(_) => String::new(),
        }
    }

    fn message_detail(message: &Message, language: Language) -> Option<String> {
        Some(match message {
            Message::Find(lookup) | Message::Confirm(lookup) => key_ref(lookup.key).to_string(),
            Message::Referral(_, NextHop::Owner(node) | NextHop::Forward(node))
            | Message::Found(_, Some(node)) => name(*node).to_string(),
            Message::Neighbours(Some(node), _) => {
                let node = name(*node);
                say!(language, "predecessor {node}", "前驱 {node}")
            }
            _ => return None,
        })
    }
}
