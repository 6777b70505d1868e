//! The four overlays, their common parameters, and their size limits.

use crate::open::link::{OverlayError, OverlayLink};
use crate::{chord, kademlia, one_hop, pastry};
use bivalent_engine::run::{Parameter, seed_parameter_view};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ParameterGroup, ParameterView};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OverlayKind {
    Pastry,
    OneHop,
    Chord,
    Kademlia,
}

impl OverlayKind {
    /// All overlays, in display order.
    pub const ALL: [OverlayKind; 4] =
        [OverlayKind::Pastry, OverlayKind::OneHop, OverlayKind::Chord, OverlayKind::Kademlia];

    /// Returns the overlay with this name in links.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Returns the large overlay that a link opens, if any.
    pub fn of_link(link: &str) -> Option<Self> {
        Self::named(LinkFragment::read(link).ok().filter(LinkFragment::is_large_overlay)?.name())
    }

    /// The name in links.
    pub const fn name(self) -> &'static str {
        bivalent_wire::overlays::overlay::OVERLAY_NAMES[self as usize]
    }

    /// Returns the overlay's texts, parameters and verbs.
    pub const fn info(self) -> &'static OverlayInfo {
        match self {
            Self::Pastry => &PASTRY,
            Self::OneHop => &ONE_HOP,
            Self::Chord => &CHORD,
            Self::Kademlia => &KADEMLIA,
        }
    }
}

/// The constant description of an overlay.
pub struct OverlayInfo {
    /// The display name.
    pub title: Phrase,
    /// A one-sentence description.
    pub about: Phrase,
    /// The citation of the paper.
    pub paper: &'static str,
    /// The year of the paper.
    pub year: u32,
    /// The main idea of the paper.
    pub idea: Phrase,
    /// The name of the lesson about the overlay.
    pub lesson: Option<&'static str>,
    /// The parameters, except the seed.
    pub parameters: &'static [Parameter],
    /// The verbs of the actions that the overlay supports.
    pub verbs: &'static [&'static str],
}

const PASTRY: OverlayInfo = OverlayInfo {
    title: phrase!("Pastry", "Pastry"),
    about: phrase!(
        "Finds the node closest to a key by matching one more digit with every hop.",
        "每一跳多匹配一位数字，从而找到与键最接近的节点。"
    ),
    paper: "Rowstron, Druschel: Pastry: Scalable, Decentralized Object Location and Routing for Large-Scale Peer-to-Peer Systems (2001)",
    year: 2001,
    idea: phrase!(
        "Pastry: prefix routing with network locality.",
        "Pastry：兼顾网络邻近性的前缀路由。"
    ),
    lesson: Some("keys"),
    parameters: &pastry::parameters::ALL,
    verbs: &[
        "kill", "fail", "revive", "move", "turn", "traitors", "repair", "route", "hand", "pass",
        "lookups", "live",
    ],
};

const ONE_HOP: OverlayInfo = OverlayInfo {
    title: phrase!("One-Hop", "One-Hop"),
    about: phrase!(
        "Every node knows every other, so a key is one hop away. The cost: every membership change must reach every node. At this size an aggregate model stands in for the nodes.",
        "每个节点都认识所有其他节点，一跳就能找到键；代价是每次变动都要通知所有节点。此规模下用聚合模型代替逐个节点的模拟。"
    ),
    paper: "Gupta, Liskov, Rodrigues: One Hop Lookups for Peer-to-Peer Overlays (2003)",
    year: 2003,
    idea: phrase!(
        "One hop is enough if every node learns of every change.",
        "只要每个节点都能得知所有变化，一跳就够了。"
    ),
    lesson: None,
    parameters: &one_hop::parameters::ALL,
    verbs: &["kill", "fail", "revive", "route", "lookups", "live"],
};

const CHORD: OverlayInfo = OverlayInfo {
    title: phrase!("Chord", "Chord"),
    about: phrase!(
        "Consistent hashing: nodes and keys on one ring. Each node knows its successors, and fingers that halve the remaining distance.",
        "一致性哈希（consistent hashing）：节点与键排在同一个环上。每个节点知道自己的后继，指针表使剩余距离逐次减半。"
    ),
    paper: "Stoica, Morris, Karger, Kaashoek, Balakrishnan: Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications (2001)",
    year: 2001,
    idea: phrase!(
        "Chord: key lookup with fingers at doubling distances.",
        "Chord：以倍增的距离，在众多节点中找到一个键。"
    ),
    lesson: None,
    parameters: &chord::parameters::ALL,
    verbs: &["kill", "fail", "revive", "move", "repair", "route", "lookups", "live"],
};

const KADEMLIA: OverlayInfo = OverlayInfo {
    title: phrase!("Kademlia", "Kademlia"),
    about: phrase!(
        "The distance between identifiers is their XOR. A lookup queries the closest known nodes for closer ones.",
        "两个标识符的距离是它们的异或。查找时，不断向已知最近的节点询问更近的节点。"
    ),
    paper: "Maymounkov, Mazières: Kademlia: A Peer-to-peer Information System Based on the XOR Metric (2002)",
    year: 2002,
    idea: phrase!("Kademlia: XOR as the distance metric.", "Kademlia：用异或来度量距离。"),
    lesson: None,
    parameters: &kademlia::parameters::ALL,
    verbs: CHORD.verbs,
};

pub const MAX_NODES: u32 = 200_000;
/// The maximum number of nodes whose tables are built by joins.
const MAX_JOINS: u32 = 20_000;
/// The maximum size of all tables, in bytes. A page must hold them.
const MAX_BYTES: u64 = 256 << 20;

pub const NODES: Parameter = Parameter::new_number(
    "nodes",
    phrase!("nodes", "节点数"),
    phrase!("The number of nodes.", "一共有多少个节点。"),
    (1, MAX_NODES),
    64,
)
.in_group(ParameterGroup::Basics);
pub const SESSION: Parameter = Parameter::new_number(
    "session",
    phrase!("session (s)", "在线时长（秒）"),
    phrase!("The mean time a node stays online before it leaves.", "一个节点平均在线多久后离开。"),
    (1, 10_000_000),
    3600,
)
.in_group(ParameterGroup::Churn);
pub const ABSENCE: Parameter = Parameter::new_number(
    "absence",
    phrase!("downtime (s)", "离线时长（秒）"),
    phrase!(
        "The mean time a node stays offline before it rejoins.",
        "一个节点平均离线多久后重新加入。"
    ),
    (1, 10_000_000),
    600,
)
.in_group(ParameterGroup::Churn);
pub const RATE: Parameter = Parameter::new_number(
    "rate",
    phrase!("lookups per second", "每秒查找数"),
    phrase!(
        "The total number of lookups started per second of virtual time.",
        "所有节点每秒（虚拟时间）共发起多少次查找。"
    ),
    (1, 10_000),
    10,
)
.in_group(ParameterGroup::Churn);

/// Returns the number of nodes, including those that start offline.
pub fn total_nodes(link: &OverlayLink) -> u32 {
    let nodes = link.nodes();
    if link.kind == OverlayKind::OneHop { 2 * nodes } else { nodes }
}

/// Returns the bits per digit, if the overlay compares identifiers digit by digit.
pub fn prefix_bits(link: &OverlayLink) -> Option<u32> {
    match link.kind {
        OverlayKind::Pastry => Some(link.settings.get(&pastry::parameters::B)),
        OverlayKind::Kademlia => Some(1),
        OverlayKind::OneHop | OverlayKind::Chord => None,
    }
}

/// Returns the bits per digit of the base in which the overlay's nodes and keys are written.
pub fn digit_bits(link: &OverlayLink) -> u32 {
    prefix_bits(link).unwrap_or(4)
}

/// Checks the size limits.
///
/// # Errors
/// Returns the limit that is exceeded.
pub fn check_size(link: &OverlayLink) -> Result<(), OverlayError> {
    let nodes = link.nodes();
    let need = u64::from(nodes) * bytes_per_node(link);
    if need > MAX_BYTES {
        return Err(OverlayError::Memory { nodes, need: need >> 20, most: MAX_BYTES >> 20 });
    }
    let by_joins =
        link.kind == OverlayKind::Pastry && link.settings.get(&pastry::parameters::BUILD) == 1;
    match by_joins && nodes > MAX_JOINS {
        true => Err(OverlayError::Joins { nodes, most: MAX_JOINS }),
        false => Ok(()),
    }
}

/// Estimates the size of a node with its tables, in bytes.
fn bytes_per_node(link: &OverlayLink) -> u64 {
    let get = |parameter| u64::from(link.settings.get(parameter));
    let doublings = u64::from(link.nodes().max(2).ilog2());
    let entries = match link.kind {
        OverlayKind::Pastry => {
            get(&pastry::parameters::L)
                + get(&pastry::parameters::M)
                + ((doublings / get(&pastry::parameters::B) + 2) << get(&pastry::parameters::B))
        }
        OverlayKind::OneHop => 64,
        OverlayKind::Chord => get(&chord::parameters::LIST) + doublings + 2,
        OverlayKind::Kademlia => get(&kademlia::parameters::K) * (doublings + 1),
    };
    64 + 4 * entries
}

/// Returns the parameters with their labels and values.
pub fn view(link: &OverlayLink, language: Language) -> Vec<ParameterView> {
    link.settings
        .parameter_views(0, language)
        .chain([seed_parameter_view(link.seed, language)])
        .collect()
}
