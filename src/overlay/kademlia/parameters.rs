//! What a link may set of Kademlia.

pub use crate::open::parameters::NODES;
use bivalent_engine::run::Parameter;
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

/// All of them, in the order in which they are shown.
pub const ALL: [Parameter; 3] = [NODES, K, ALPHA];

pub const K: Parameter = Parameter::new_number(
    "k",
    phrase!("k (bucket size)", "k（桶的大小）"),
    phrase!(
        "How many contacts a bucket holds, and how many a reply returns.",
        "每个桶容纳多少个联系人，一次应答给出多少个。"
    ),
    (1, 32),
    20,
);

pub const ALPHA: Parameter = Parameter::new_number(
    "alpha",
    phrase!("alpha", "alpha（并发数）"),
    phrase!("How many nodes are queried in parallel.", "同时询问多少个节点。"),
    (1, 16),
    3,
)
.in_group(ParameterGroup::Lookups);
