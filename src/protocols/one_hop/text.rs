//! The kinds and descriptions of One-Hop's messages, events and timers.

use crate::peers::{ACK, OverlayText, STORAGE_KINDS, key_ref, name, names};
use bivalent_overlay::one_hop::node::{Change, Message, OneHopNode, Output, Route, Timer};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

pub const KINDS: &[(&str, Phrase)] = &[
    ("keep-alive", phrase!("keep-alive", "保活")),
    ("events", phrase!("events", "事件")),
    ("report", phrase!("report", "上报")),
    ("to-slice", phrase!("slice update", "切片通报")),
    ("to-unit", phrase!("unit update", "单元通报")),
    ("suspected", phrase!("suspected", "被怀疑")),
    ("join", phrase!("join", "加入")),
    ("table", phrase!("table", "成员表")),
    ("leave", phrase!("leave", "离开")),
    ("lookup", phrase!("lookup", "查找")),
    ("answer", phrase!("answer", "应答")),
    ("redirect", phrase!("redirect", "重定向")),
    ACK,
    STORAGE_KINDS[0],
    STORAGE_KINDS[1],
    STORAGE_KINDS[2],
    STORAGE_KINDS[3],
];

impl OverlayText for OneHopNode {
    /// Returns the index among the kinds of message.
    fn kind_of(message: &Message) -> usize {
        match message {
            Message::Notify { route, changes, .. } => match route {
                Route::Successor | Route::Predecessor => usize::from(!changes.is_empty()),
                Route::Leader => 2,
                Route::Slice(_) => 3,
                Route::Unit(_) => 4,
            },
            Message::Suspected(_) => 5,
            Message::Join { .. } => 6,
            Message::Table(_) => 7,
            Message::Leave(_) => 8,
            Message::Lookup(..) => 9,
            Message::Answer(_) => 10,
            Message::AskLeader(_) | Message::Redirect(..) => 11,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        match message {
            Message::Notify { changes, .. } => {
                let changes = changes.iter().map(|change| describe_change(*change, language));
                changes.collect::<Vec<_>>().join(", ")
            }
            Message::Suspected(change) | Message::Leave(change) => {
                describe_change(*change, language)
            }
            Message::Join { silent } if silent.is_empty() => String::new(),
            Message::Join { silent } => {
                let silent = names(silent.iter().map(|incarnation| incarnation.node));
                say!(language, "no answer from {silent}", "{silent} 无应答")
            }
            Message::AskLeader(None) => say!(language, "still joining", "仍在加入"),
            Message::AskLeader(Some(Change { node, .. }))
            | Message::Redirect(_, Change { node, .. }) => {
                let node = name(*node);
                say!(language, "ask {node}", "请询问 {node}")
            }
            Message::Table(versions) => {
                let count = versions.iter().filter(|version| *version % 2 == 1).count();
                say!(language, "{count} members", "{count} 个成员")
            }
            Message::Lookup(lookup, _) | Message::Answer(lookup) => {
                let key = key_ref(lookup.key);
                say!(language, "key {key}", "键 {key}")
            }
        }
    }

    fn timer_title(timer: Timer) -> Phrase {
        match timer {
            Timer::KeepAlive => phrase!("next keep-alive", "下一次保活"),
            Timer::Units => phrase!("notify the unit leaders", "通报单元领导者"),
            Timer::Slice(_) => phrase!("notify a slice leader", "通报切片领导者"),
        }
    }

    fn describe_output(output: &Output, language: Language) -> Option<String> {
        Some(match *output {
            Output::Suspected(node) => {
                let node = name(node);
                say!(language, "declares {node} failed", "判定 {node} 已失效")
            }
            Output::Learned(change) => {
                let change = describe_change(change, language);
                say!(language, "learns that {change}", "得知 {change}")
            }
            // The event line states every change of role already.
            Output::TookOver => return None,
        })
    }
}

pub fn describe_change(change: Change, language: Language) -> String {
    let node = name(change.node);
    if change.is_join() {
        say!(language, "{node} joined", "{node} 已加入")
    } else {
        say!(language, "{node} is gone", "{node} 已离线")
    }
}
