//! What a link may set of One-Hop.

use crate::open::parameters::MOST_NODES;
use bivalent_engine::run::Parameter;
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

/// All of them, in the order in which they are shown.
pub const ALL: [Parameter; 13] = [
    NODES,
    SLICES,
    UNITS,
    T_BIG,
    T_WAIT,
    T_SMALL,
    MISSES,
    SESSION,
    RATE,
    REPAIR,
    REPRESENTATIVES,
    VARIANT,
    WATCH,
];

pub const NODES: Parameter = Parameter::number(
    "nodes",
    phrase!("nodes up", "在线节点数"),
    phrase!(
        "How many nodes are up on average. As many others are away and may join.",
        "平均有多少个节点在线；另有同样多的节点离线，随时可能加入。"
    ),
    (1, MOST_NODES / 2),
    64,
)
.in_group(ParameterGroup::Basics);

pub const SLICES: Parameter = Parameter::number(
    "slices",
    phrase!("slices", "切片数"),
    phrase!(
        "Into how many slices the ring is cut. 0: enough for units of about 20 nodes.",
        "环被切成多少个切片；0 表示使每个单元约有 20 个节点。"
    ),
    (0, 1000),
    0,
);

pub const UNITS: Parameter = Parameter::number(
    "units",
    phrase!("units", "单元数"),
    phrase!(
        "How many units a slice has. An odd number, so that the slice leader also leads a unit. 0: chosen by the number of nodes.",
        "每个切片有多少个单元；取奇数，使切片领导者同时领导一个单元；0 表示按节点数选取。"
    ),
    (0, 99),
    0,
);

pub const T_BIG: Parameter = Parameter::number(
    "t_big",
    phrase!("t_big (s)", "t_big（秒）"),
    phrase!(
        "How often a slice leader reports to each other slice leader.",
        "切片领导者每隔这么久告知其他每个切片领导者一次。"
    ),
    (1, 10_000),
    23,
)
.in_group(ParameterGroup::Timing);

pub const T_WAIT: Parameter = Parameter::number(
    "t_wait",
    phrase!("t_wait (s)", "t_wait（秒）"),
    phrase!(
        "How long a slice leader collects news before it tells its unit leaders.",
        "切片领导者积攒多久的消息，再告知单元领导者。"
    ),
    (0, 10_000),
    5,
)
.in_group(ParameterGroup::Timing);

pub const T_SMALL: Parameter = Parameter::number(
    "t_small",
    phrase!("t_small (s)", "t_small（秒）"),
    phrase!("The time between two keep-alives.", "两次保活之间的时间。"),
    (1, 1000),
    1,
)
.in_group(ParameterGroup::Timing);

pub const MISSES: Parameter = Parameter::number(
    "misses",
    phrase!("missed keep-alives", "漏收保活次数"),
    phrase!(
        "After this many unanswered keep-alives in a row, the neighbour counts as failed.",
        "连续这么多次保活没有响应，就认为邻居已失效。"
    ),
    (1, 20),
    3,
)
.in_group(ParameterGroup::Timing);

pub const SESSION: Parameter = Parameter::number(
    "session",
    phrase!("session (s)", "在线时长（秒）"),
    phrase!(
        "How long a node is up on average, and then away. 0: no node joins or leaves by itself.",
        "一个节点平均在线多久，之后又离线多久；0 表示没有节点自行加入或离开。"
    ),
    (0, 10_000_000),
    10_440,
)
.in_group(ParameterGroup::Churn);

pub const RATE: Parameter = Parameter::number(
    "rate",
    phrase!("lookups per second", "每秒查找数"),
    phrase!(
        "How many lookups all nodes together start per second of virtual time.",
        "所有节点每秒（虚拟时间）共发起多少次查找。"
    ),
    (0, 10_000),
    10,
)
.in_group(ParameterGroup::Churn);

pub const REPAIR: Parameter = Parameter::choice(
    "repair",
    phrase!("catching up", "补漏"),
    phrase!(
        "Whether news that only a failed node had is asked for again. Otherwise it is lost.",
        "只有失效节点知道的消息，是否会被重新索取；否则就丢失了。"
    ),
    &[("on", phrase!("on", "开")), ("off", phrase!("off", "关"))],
);

pub const REPRESENTATIVES: Parameter = Parameter::number(
    "representatives",
    phrase!("representatives", "代表数"),
    phrase!(
        "The two-hop scheme: a node knows its own slice, and this many representatives of each other slice. 0: every node knows every other.",
        "两跳方案：节点只认识本切片，以及其他每个切片的这么多个代表；0 表示认识所有节点。"
    ),
    (0, 16),
    0,
);

pub const VARIANT: Parameter = Parameter::variant(
    "variant",
    phrase!("protocol", "协议"),
    phrase!("As described, or an easy mistake.", "按描述实现，或一种容易犯的错误。"),
    &[
        ("sound", phrase!("as described", "与描述一致")),
        (
            "crosses-units",
            phrase!("events are passed on into the next unit", "事件越过单元边界继续传播"),
        ),
        (
            "leader-anywhere",
            phrase!("a slice may be led by a node outside it", "切片的领导者可能不在该切片中"),
        ),
        (
            "all-at-once",
            phrase!(
                "a slice leader tells all others at the same moment",
                "切片领导者同时通知所有其他领导者"
            ),
        ),
    ],
);

pub const WATCH: Parameter = Parameter::choice(
    "watch",
    phrase!("an event's path", "事件的传播"),
    phrase!(
        "Whether the path of the last event made by hand is kept.",
        "是否保留最近一次手动制造的事件的传播路径。"
    ),
    &[("on", phrase!("kept", "保留")), ("off", phrase!("not kept", "不保留"))],
);
