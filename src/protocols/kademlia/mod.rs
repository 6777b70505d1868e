//! Kademlia: P. Maymounkov and D. Mazières, *Kademlia: A Peer-to-peer Information System Based on
//! the XOR Metric*, IPTPS 2002.
//!
//! The distance between two identifiers is their XOR. A node keeps up to k contacts for each range
//! of distances from 2^i to 2^(i+1). These k-buckets are the subtrees that branch off the path from
//! the root of the identifier tree to the node.
//!
//! 1. A lookup asks the closest known nodes for closer ones, until the k closest have answered.
//! 2. A put stores a value at the k closest nodes. A get ends at the first node that has it.
//! 3. Every message updates its sender's bucket at the receiver. A full bucket pings its least
//!    recently seen contact, and replaces it only if it does not answer.
//! 4. Nodes periodically refresh their buckets and republish their values.
//!
//! The rules are in [`bivalent_overlay::kademlia::node`]. This module adds the settings, properties
//! and texts of a run.
//!
//! # Model checking
//!
//! The model checker tries one crash or join, and two puts, gets or rounds of maintenance. It makes
//! no node Byzantine.

mod choice;
mod properties;
#[cfg(test)]
mod tests;
mod text;

use crate::peers::{
    self, ACK, ATTEMPTS, Argument, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, Overlay, OverlayProtocol,
    PRESENTATION, PUT, PeerProcess, ROUND, TIMEOUT, UPKEEP, crash_stop, key_ref, name,
};
use crate::shared::labels;
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    EnumOption, IdSpace, InputSpec, LookupResult, Parameter, ProtocolInfo, ProtocolSettings,
    ScenarioSpec, option_names,
};
use bivalent_engine::sim::{SearchRequest, SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::kademlia::node::{
    Command, Config, Context, KademliaNode, Message, Output, Task,
};
use bivalent_overlay::peer::Peer;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ParameterGroup, phrase};

pub type Kademlia = OverlayProtocol<KademliaNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const Kademlia: Kademlia = OverlayProtocol::NEW;

const K: Parameter = Parameter::new_number(
    "k",
    phrase!("k (bucket size)", "k（桶的大小）"),
    phrase!(
        "The number of contacts in a bucket and in a reply, and of replicas of a value.",
        "每个桶和每次应答中的联系人数，也是每个值的副本数。"
    ),
    (1, 32),
    2,
)
.in_group(ParameterGroup::Basics);

const ALPHA: Parameter = Parameter::new_number(
    "alpha",
    phrase!("alpha", "alpha（并发数）"),
    phrase!("The number of parallel requests in a lookup.", "一次查找中并发的请求数。"),
    (1, 16),
    1,
)
.in_group(ParameterGroup::Lookups);

/// Binary by default.
const BASE: Parameter = Parameter { default: 1, ..peers::BASE };

/// A refresh takes one lookup per bucket, so it runs less often than other overlays' maintenance.
const PERIOD: Parameter = Parameter { default: 2000, ..peers::PERIOD };

const BUGS: [EnumOption<bool>; 2] = [
    (false, "none", labels::NO_BUG),
    (
        true,
        "evicts-live",
        phrase!("a full bucket evicts without a ping", "桶满时不先检测存活就替换联系人"),
    ),
];
const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const PING: InputSpec = InputSpec {
    name: "ping",
    title: phrase!("send a ping", "发送存活检测"),
    number: Some(phrase!("receiver", "接收者")),
    ..JOIN_VIA
};
const REFRESH: InputSpec = InputSpec::new("refresh", phrase!("refresh the buckets", "刷新 k 桶"));
const REPUBLISH: InputSpec = InputSpec::new("republish", phrase!("republish values", "重新发布值"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "kademlia",
    title: phrase!("Kademlia", "Kademlia"),
    summary: phrase!(
        "A distributed hash table that stores each value at the k nodes closest to its key by XOR.",
        "一种分布式哈希表：每个值存放在与键的异或距离最近的 k 个节点上。"
    ),
    paper: "Maymounkov, Mazières, Kademlia: A Peer-to-peer Information System Based on the XOR \
        Metric, IPTPS 2002",
    parameters: &[
        IdSpace::bits_parameter(4),
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        BASE,
        K,
        ALPHA,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, PING, REFRESH, REPUBLISH, ROUND, JOIN, JOIN_VIA, LEAVE],
    kinds: &[
        ("find-node", phrase!("find node", "查找节点")),
        ("find-value", phrase!("find value", "查找值")),
        ("nodes", phrase!("nodes", "节点列表")),
        ("value", phrase!("value", "值")),
        ("store", phrase!("store", "存储")),
        ("stored", phrase!("stored", "已存储")),
        ("ping", phrase!("ping", "存活检测")),
        ("pong", phrase!("pong", "存活应答")),
        ("refresh", phrase!("find node (maintenance)", "查找节点（维护）")),
        ("refreshed", phrase!("nodes (maintenance)", "节点列表（维护）")),
        ACK,
    ],
    is_store: false,
    presentation: PRESENTATION.with_behaviours(&[(
        DENY,
        phrase!("Answers every request, but with nothing.", "应答每个请求，但不给出任何内容。"),
    )]),
    lesson: Some("dht"),
    milestone: None,
};

/// The Byzantine behaviour that acknowledges every request but reveals no contact or value.
const DENY: &str = "deny";

impl Overlay for KademliaNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 8;
    const IS_TREE: bool = true;
    const HAS_STORAGE: bool = true;
    const TASKS: &'static [(Task, InputSpec)] =
        &[(Task::Refresh, REFRESH), (Task::Republish, REPUBLISH)];
    const MAINTENANCE_KINDS: &'static [&'static str] = &["ping", "pong", "refresh", "refreshed"];
    const BEHAVIOURS: &'static [&'static str] = &[DENY];
    const SCENARIOS: &'static [ScenarioSpec] = crate::shared::content::kademlia::SCENARIOS;

    fn config(settings: &ProtocolSettings, _: &IdSpace) -> Config {
        let period = Time::millis(settings.get(&PERIOD).into());
        Config {
            k: settings.get(&K),
            alpha: settings.get(&ALPHA),
            refresh: period,
            republish: period,
            skips_recent: false,
            evicts_live: settings.selected_option(&BUG, &BUGS),
        }
    }

    fn monitors(settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<Self>>>> {
        properties::monitors(settings.get(&K))
    }

    fn preload(&mut self, cx: Context<'_>, key: Id, members: &[Node]) {
        self.store_if_close(cx, key, members);
    }

    fn stored_keys(&self) -> Vec<Id> {
        self.records().map(|record| record.key).collect()
    }

    fn carried_key(message: &Message) -> Option<Id> {
        if let Message::Store(record) = message { Some(record.key) } else { None }
    }

    fn contact_rank(cx: Context<'_>, contact: Node) -> u128 {
        cx.id(contact).xor(cx.my_id())
    }

    fn command(cx: Context<'_>, verb: &str, argument: Argument<Id>) -> Result<Command, Phrase> {
        match argument {
            Argument::Key(key) if verb == PUT.name => Ok(Command::Put(key)),
            Argument::Key(key) => Ok(Command::Get(key)),
            Argument::Number(node) if node != cx.me && (node as usize) < cx.ids.len() => {
                Ok(Command::Ping(node))
            }
            Argument::Number(_) => {
                Err(phrase!("the receiver must be another node", "接收者必须是另一个节点"))
            }
        }
    }

    /// A value has k replicas, so with k = 1 no crash is tolerated.
    fn system_model(setup: &peers::Setup<Self>) -> SystemModel {
        crash_stop(u8::from(setup.config.k > 1), 2)
    }

    /// Offers a put and a get of one key: the last node's identifier, which is that of a joining node
    /// if there is one.
    fn search_requests(&self, space: &IdSpace) -> Vec<SearchRequest> {
        let key = space.format.write(space.ids.last().copied().unwrap_or(0));
        let request = |verb: &str| SearchRequest { text: format!("{verb}.{key}"), is_round: true };
        if self.is_member() { vec![request(PUT.name), request(GET.name)] } else { Vec::new() }
    }

    fn set_behaviour(&mut self, behaviour: Option<u8>) {
        self.denies = behaviour.is_some();
    }

    fn behaviour_title(name: &str) -> Option<Phrase> {
        (name == DENY).then_some(phrase!("hides its contacts and values", "隐瞒联系人和值"))
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        let Message::Find(query) = message else { return None };
        (!query.purpose.is_maintenance()).then_some(query.key)
    }

    fn served_key(message: &Message) -> Option<Id> {
        Self::carried_key(message).or_else(|| Self::lookup_key(message))
    }

    fn lookup_result(output: &Output) -> Option<LookupResult> {
        let (key, found, is_replica, replicas) = match output {
            Output::Got(trace, _) => (trace.key, trace.owner, true, &[][..]),
            Output::Put(key, replicas) => (*key, replicas.first().copied(), false, &replicas[..]),
            _ => return None,
        };

        // A get whose every request has timed out has learned nothing.
        let is_absent = matches!(output, Output::Got(trace, None)
            if trace.timeouts == 0 || trace.timeouts < trace.requests);
        let (key, found) = (key_ref(key), found.map(name));
        let replicas = replicas.iter().copied().map(name).collect();
        Some(LookupResult { key, origin: None, found, is_replica, is_absent, replicas })
    }

    fn owner_rank(key: Id, node: Id) -> (u128, u128) {
        (key.xor(node), 0)
    }
}
