//! Chord's parameters, injected bugs and requests, and the checks of their values.

use super::text;
use crate::peers::{
    self, ATTEMPTS, BASE, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, PERIOD, PUT, ROUND, TIMEOUT, UPKEEP,
};
use bivalent_engine::run::{
    EnumOption, IdSpace, InputSpec, Parameter, ParameterKind, ProtocolInfo, ProtocolSettings,
    option_names,
};
use bivalent_overlay::chord::node::Bug;
use bivalent_wire::phrase;
use bivalent_wire::property::{AT_LEAST_ONE_RING, CORRECT_DELIVERY, RETRIEVABLE};

pub const BUGS: [EnumOption<Bug>; 6] = [
    (Bug::None, "none", phrase!("none, with Zave's corrections", "无，采用 Zave 的修正")),
    (
        Bug::Paper,
        "paper",
        phrase!("ring maintenance as published in 2001", "按 2001 年发表的规则维护环"),
    ),
    (
        Bug::ShortJoin,
        "short-join",
        phrase!(
            "a joining node gets one successor, not a list",
            "新节点只得到一个后继，而不是后继列表"
        ),
    ),
    (
        Bug::Blind,
        "blind",
        phrase!("a closer successor is adopted without a check", "不检查是否在线就采用更近的后继"),
    ),
    (
        Bug::Replaces,
        "replaces",
        phrase!("a closer successor overwrites the old one", "更近的后继覆盖原来的后继"),
    ),
    (
        Bug::LazyList,
        "lazy-list",
        phrase!("stabilize does not copy the successor list", "稳定化时不复制后继列表"),
    ),
];

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

pub const LIST: Parameter = Parameter {
    kind: ParameterKind::Number { low: 1, high: 8 },
    default: 2,
    ..bivalent_overlay::chord::parameters::LIST
};

pub const FALLBACK: Parameter = Parameter::new_flag(
    "fallback",
    phrase!("fall back on fingers", "用指针表补充后继"),
    phrase!(
        "A node that has lost all its successors takes its nearest finger, or else its predecessor.",
        "节点失去全部后继时，改用最近的指针；没有指针则改用前驱。"
    ),
);

pub const FINGERS: Parameter = Parameter {
    default: 1,
    ..Parameter::new_flag(
        "fingers",
        phrase!("route by fingers", "按指针表路由"),
        phrase!(
            "Without fingers, a lookup moves from successor to successor.",
            "不用指针表时，查找沿后继逐个前进。"
        ),
    )
};

pub const ROUTING_STYLES: [EnumOption<bool>; 2] = [
    (true, "recursive", phrase!("recursive", "递归")),
    (false, "iterative", phrase!("iterative", "迭代")),
];

pub const ROUTING: Parameter = Parameter::new_choice(
    "routing",
    phrase!("lookups", "查找方式"),
    phrase!(
        "Whether each node forwards a lookup, or the origin contacts each node itself.",
        "由各节点依次转发查找，还是由发起者逐个询问。"
    ),
    &option_names(ROUTING_STYLES),
);

pub const STABILIZE: InputSpec = InputSpec::new("stabilize", phrase!("stabilize", "运行稳定化"));
pub const FIX_FINGERS: InputSpec =
    InputSpec::new("fix-fingers", phrase!("fix fingers", "修正指针表"));
pub const COPY_LIST: InputSpec =
    InputSpec::new("copy-list", phrase!("copy the successor list", "复制后继列表"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "chord",
    title: phrase!("Chord", "Chord"),
    summary: phrase!(
        "Nodes form a ring, and each finger halves the distance to a key. Stabilization repairs the ring.",
        "节点组成一个环，每经过一个指针，到键的距离就减半。稳定化负责修复这个环。",
    ),
    paper: "Stoica, Morris, Karger, Kaashoek, Balakrishnan, Chord, SIGCOMM 2001; Zave, Reasoning \
        About Identifier Spaces: How to Make Chord Correct, TSE 43(12), 2017",
    parameters: &[
        IdSpace::bits_parameter(6),
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        BASE,
        LIST,
        FINGERS,
        FALLBACK,
        ROUTING,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, STABILIZE, FIX_FINGERS, ROUND, JOIN, JOIN_VIA, LEAVE, COPY_LIST],
    kinds: text::KINDS,
    is_store: false,
    presentation: peers::PRESENTATION.with_main_properties(&[
        AT_LEAST_ONE_RING,
        CORRECT_DELIVERY,
        RETRIEVABLE,
    ]),
    lesson: Some("dht"),
    milestone: None,
};

/// True if the injected bug needs a joining node, and the settings have none.
pub fn lacks_joining_node(settings: &ProtocolSettings) -> bool {
    matches!(settings.selected_option(&BUG, &BUGS), Bug::ShortJoin | Bug::Blind | Bug::Replaces)
        && settings.text_value(&IdSpace::JOINS).is_empty()
}
