//! One-Hop's parameters, injected bugs and requests.

use super::text;
use crate::peers::{
    self, ATTEMPTS, BASE, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, PERIOD, PUT, ROUND, TIMEOUT, UPKEEP,
};
use crate::shared::labels;
use bivalent_engine::run::{EnumOption, IdSpace, InputSpec, Parameter, ProtocolInfo, option_names};
use bivalent_overlay::one_hop::node::Bug;
use bivalent_wire::property::{COMPLETE_TABLES, CORRECT_DELIVERY, RETRIEVABLE};
use bivalent_wire::{ParameterGroup, phrase};

pub const BUGS: [EnumOption<Option<Bug>>; 3] = [
    (None, "none", labels::NO_BUG),
    (
        Some(Bug::NoRecovery),
        "no-recovery",
        phrase!("events held by a failed node are not sent again", "失效节点持有的事件不再补发"),
    ),
    (
        Some(Bug::LeaderAnywhere),
        "leader-anywhere",
        phrase!("a slice may be led by a node outside it", "切片的领导者可能不在该切片中"),
    ),
];

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

pub const SLICES: Parameter = Parameter::new_number(
    "slices",
    phrase!("slices", "切片数"),
    phrase!("The number of equal slices of the ring.", "环被等分成多少个切片。"),
    (1, 8),
    2,
)
.in_group(ParameterGroup::Basics);

pub const UNITS: Parameter = Parameter::new_number(
    "units",
    phrase!("units", "单元数"),
    phrase!("The number of equal units in each slice.", "每个切片被等分成多少个单元。"),
    (1, 8),
    1,
)
.in_group(ParameterGroup::Basics);

pub const KEEP_ALIVE: InputSpec =
    InputSpec::new("keep-alive", phrase!("send keep-alives", "发送保活消息"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "one-hop",
    title: phrase!("One-Hop", "One-Hop"),
    summary: phrase!(
        "Every node knows every other, so a lookup takes one hop. A hierarchy spreads membership events.",
        "每个节点都知道其他所有节点，查找只需一跳。成员变更事件通过层次结构传播。",
    ),
    paper: "Gupta, Liskov, Rodrigues, Efficient Routing for Peer-to-Peer Overlays, NSDI 2004",
    parameters: &[
        IdSpace::bits_parameter(6),
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        BASE,
        SLICES,
        UNITS,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, KEEP_ALIVE, ROUND, JOIN, JOIN_VIA, LEAVE],
    kinds: text::KINDS,
    is_store: false,
    presentation: peers::PRESENTATION
        .with_leader(phrase!("slice leader", "切片领导者"))
        .with_main_properties(&[COMPLETE_TABLES, CORRECT_DELIVERY, RETRIEVABLE]),
    lesson: Some("dht"),
    milestone: None,
};
