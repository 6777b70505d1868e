//! The texts of Pastry's routes and measurements.

use crate::dht::{End, Lookup};
use crate::id::Id;
use crate::open::dht::Hop;
use crate::open::digits::{digit, digits};
use crate::pastry::{Pastry, Rule};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// Describes the end of a lookup. `is_up` is true if its last node is still up.
pub fn outcome(lookup: &Lookup, is_up: bool, language: Language) -> String {
    let (end, owner) = (lookup.at, lookup.owner.unwrap_or(lookup.at));
    match lookup.end {
        End::Dropped => say!(
            language,
            "node #{end} dropped it instead of forwarding it",
            "节点 #{end} 没有转发，而是把它丢弃了"
        ),
        End::Delivered if lookup.result.right && end == owner && !is_up => say!(
            language,
            "delivered at node #{end}, which was the closest live node then",
            "到达节点 #{end}，即当时离键最近的在线节点"
        ),
        End::Delivered if lookup.result.right && end == owner => say!(
            language,
            "delivered at node #{end}, the closest live node",
            "到达节点 #{end}，即离键最近的在线节点"
        ),
        End::Delivered if lookup.result.right => {
            say!(
                language,
                "found at node #{end}, which holds a replica",
                "在持有副本的节点 #{end} 找到"
            )
        }
        End::Delivered => say!(
            language,
            "delivered at node #{end}, though node #{owner} is closer",
            "到达节点 #{end}，而节点 #{owner} 更接近"
        ),
        _ => say!(
            language,
            "abandoned at node #{end}: routing loop",
            "在节点 #{end} 放弃：路由陷入环路"
        ),
    }
}

pub fn rule_name(rule: Rule) -> &'static str {
    match rule {
        Rule::LeafSet => "leaf-set",
        Rule::Table => "table",
        Rule::Rare => "rare",
        Rule::Replica => "replica",
        Rule::Chance => "chance",
    }
}

pub fn explain(pastry: &Pastry, hop: &Hop, key: Id, language: Language) -> String {
    let Hop { from, to, reason: (rule, _), .. } = *hop;
    let (bits, (row, column)) = (pastry.settings().bits, pastry.cell_of(from, key));
    let (prefix, next) = (digits(key, 0, row, bits), digit(column, bits));
    match rule {
        "leaf-set" => say!(
            language,
            "the key lies within the leaf set, where node #{to} is the closest",
            "键落在叶集范围内，其中节点 #{to} 最接近"
        ),
        "table" if row == 0 => say!(
            language,
            "no digit of the key matches yet; its first is {next}, and row 0, column {next} of the routing table holds node #{to}",
            "键还没有一位匹配；它的第一位是 {next}，路由表第 0 行 {next} 列是节点 #{to}"
        ),
        "table" => say!(
            language,
            "the key matches the prefix {prefix}; its next digit is {next}, and row {row}, column {next} of the routing table holds node #{to}",
            "键已匹配到 {prefix}；下一位是 {next}，路由表第 {row} 行 {next} 列是节点 #{to}"
        ),
        "rare" => say!(
            language,
            "row {row} of the routing table has no entry for {next}, and the leaf set does not cover the key: of all known nodes, node #{to} matches as many digits and is closer",
            "路由表第 {row} 行的 {next} 列没有节点，键也不在叶集范围内：在已知的节点中，节点 #{to} 匹配的位数不比现在少，而且更接近"
        ),
        "replica" => say!(
            language,
            "the replicas are close: node #{to} is the nearest in the plane that holds one or knows a node that does",
            "持有副本的节点已在附近：节点 #{to} 是平面上持有副本或知道谁持有的最近者"
        ),
        _ => say!(
            language,
            "randomized routing: node #{to} is eligible, though not the best",
            "随机选择，没有取最佳节点：节点 #{to} 也符合规则"
        ),
    }
}

pub const KIND_TITLES: &[Phrase] = &[
    phrase!("join requests", "加入请求"),
    phrase!("state sent to new nodes", "告知新节点的状态"),
    phrase!("table requests", "请求整张表"),
    phrase!("tables", "整张表"),
    phrase!("join announcements", "新节点的通告"),
    phrase!("join acknowledgements", "加入确认"),
    phrase!("leaf set requests", "请求叶集"),
    phrase!("leaf sets", "叶集"),
    phrase!("entry requests", "请求表项"),
    phrase!("entries", "表项"),
    phrase!("neighbourhood requests", "请求邻居集"),
    phrase!("neighbourhoods", "邻居集"),
    phrase!("leaf probes", "探测叶节点"),
    phrase!("entry probes", "探测表项"),
    phrase!("neighbour probes", "探测邻居"),
    phrase!("keep-alives", "保活"),
    phrase!("keep-alive replies", "保活应答"),
    phrase!("entry requests", "请求表项"),
];
