//! The texts of the storage's messages and outputs.

use super::{Message, Outcome, Output};
use crate::peers::{key_list, key_ref, name};
use bivalent_overlay::id::Id;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// The kinds of the storage's messages.
pub const KINDS: [(&str, Phrase); 4] = [
    ("get", phrase!("get", "读取")),
    ("put", phrase!("put", "存入")),
    ("result", phrase!("result", "结果")),
    ("keys", phrase!("handover", "移交")),
];

fn describe_keys(keys: &[Id], language: Language) -> String {
    let (plural, keys) = (if keys.len() == 1 { "" } else { "s" }, key_list(keys.iter().copied()));
    say!(language, "key{plural} {keys}", "键 {keys}")
}

impl Message {
    /// Returns the name of the message's kind.
    pub fn kind(&self) -> &'static str {
        let index = match self {
            Self::Route(operation) => operation.is_put.into(),
            Self::Done(_) => 2,
            Self::Handover { .. } => 3,
        };
        KINDS[index].0
    }

    /// Lists the keys in the message.
    pub fn detail(&self) -> String {
        key_list(self.handed_keys().iter().copied().chain(self.served_key()))
    }

    pub fn describe(&self, language: Language) -> String {
        let key = self.detail();
        match self {
            Self::Route(operation) => describe_keys(&[operation.key], language),
            Self::Handover { keys, .. } => describe_keys(keys, language),
            Self::Done(Outcome { holder: None, .. }) => {
                say!(language, "no key {key}", "没有键 {key}")
            }
            Self::Done(_) => say!(language, "has key {key}", "存有键 {key}"),
        }
    }
}

impl Output {
    pub fn describe(&self, language: Language) -> String {
        let outcome = match self {
            Self::Stored(keys) => {
                let keys = describe_keys(keys, language);
                return say!(language, "stores {keys}", "保存{keys}");
            }
            Self::Done(outcome) => outcome,
        };
        let key = key_ref(outcome.key);
        match (outcome.is_put, outcome.holder.map(name)) {
            (true, Some(node)) => {
                say!(language, "has put key {key} at {node}", "已把键 {key} 存入 {node}")
            }
            (true, None) => say!(language, "fails to store key {key}", "未能存入键 {key}"),
            (false, Some(node)) => say!(
                language,
                "gets the value of key {key} from {node}",
                "从 {node} 读到键 {key} 的值"
            ),
            (false, None) => say!(language, "finds no value for key {key}", "未找到键 {key} 的值"),
        }
    }
}
