//! One-Hop's parameters in links.

use crate::open::parameters::{self, MAX_NODES};
use bivalent_engine::run::{Parameter, ParameterKind};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

/// All parameters, in display order.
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

pub const NODES: Parameter = Parameter::new_number(
    "nodes",
    phrase!("nodes up", "在线节点数"),
    phrase!(
        "The mean number of nodes online. As many again are offline and may join.",
        "平均有多少个节点在线；另有同样多的节点离线，随时可能加入。"
    ),
    (1, MAX_NODES / 2),
    64,
)
.in_group(ParameterGroup::Basics);

pub const SLICES: Parameter = Parameter::new_number(
    "slices",
    phrase!("slices", "切片数"),
    phrase!(
        "How many slices the ring is divided into. 0: enough for units of about 20 nodes.",
        "环被切成多少个切片；0 表示使每个单元约有 20 个节点。"
    ),
    (0, 1000),
    0,
);

pub const UNITS: Parameter = Parameter::new_number(
    "units",
    phrase!("units", "单元数"),
    phrase!(
        "How many units a slice has. An odd number, so that the slice leader also leads a unit. 0: chosen by the number of nodes.",
        "每个切片有多少个单元；取奇数，使切片领导者同时领导一个单元；0 表示按节点数选取。"
    ),
    (0, 99),
    0,
);

pub const T_BIG: Parameter = Parameter::new_number(
    "t_big",
    phrase!("t_big (s)", "t_big（秒）"),
    phrase!(
        "How often a slice leader reports to each other slice leader.",
        "切片领导者向其他每个切片领导者通报的间隔。"
    ),
    (1, 10_000),
    23,
)
.in_group(ParameterGroup::Timing);

pub const T_WAIT: Parameter = Parameter::new_number(
    "t_wait",
    phrase!("t_wait (s)", "t_wait（秒）"),
    phrase!(
        "How long a slice leader batches events before it sends them to its unit leaders.",
        "切片领导者把事件汇总多久，再发给单元领导者。"
    ),
    (0, 10_000),
    5,
)
.in_group(ParameterGroup::Timing);

pub const T_SMALL: Parameter = Parameter::new_number(
    "t_small",
    phrase!("t_small (s)", "t_small（秒）"),
    phrase!("The interval between keep-alives.", "两次保活之间的时间。"),
    (1, 1000),
    1,
)
.in_group(ParameterGroup::Timing);

pub const MISSES: Parameter = Parameter::new_number(
    "misses",
    phrase!("missed keep-alives", "漏收保活次数"),
    phrase!(
        "After this many unanswered keep-alives in a row, the neighbour is considered failed.",
        "连续这么多次保活没有响应，就认为邻居已失效。"
    ),
    (1, 20),
    3,
)
.in_group(ParameterGroup::Timing);

pub const SESSION: Parameter = Parameter::new_number(
    "session",
    phrase!("session (s)", "在线时长（秒）"),
    phrase!(
        "The mean time a node stays online, and then offline. 0: no churn.",
        "一个节点平均在线多久，之后又离线多久；0 表示没有节点自行加入或离开。"
    ),
    (0, 10_000_000),
    10_440,
)
.in_group(ParameterGroup::Churn);

pub const RATE: Parameter =
    Parameter { kind: ParameterKind::Number { low: 0, high: 10_000 }, ..parameters::RATE };

pub const REPAIR: Parameter = Parameter::new_choice(
    "repair",
    phrase!("event recovery", "事件补发"),
    phrase!(
        "Whether events that only a failed node knew are requested again. Otherwise they are lost.",
        "是否重新请求只有失效节点知道的事件；否则这些事件会丢失。"
    ),
    &[("on", phrase!("on", "开")), ("off", phrase!("off", "关"))],
);

pub const REPRESENTATIVES: Parameter = Parameter::new_number(
    "representatives",
    phrase!("representatives", "代表数"),
    phrase!(
        "The two-hop scheme: a node knows its own slice, and this many representatives of each other slice. 0: every node knows every other.",
        "两跳方案：节点只认识本切片，以及其他每个切片的这么多个代表；0 表示认识所有节点。"
    ),
    (0, 16),
    0,
);

pub const VARIANT: Parameter = Parameter::new_variant(
    "variant",
    phrase!("protocol", "协议"),
    phrase!("As described, or with an injected bug.", "按描述实现，或注入缺陷。"),
    &[
        ("sound", phrase!("as described", "与描述一致")),
        (
            "crosses-units",
            phrase!("events are forwarded into the next unit", "事件越过单元边界继续传播"),
        ),
        (
            "leader-anywhere",
            phrase!("a slice may be led by a node outside it", "切片的领导者可能不在该切片中"),
        ),
        (
            "all-at-once",
            phrase!(
                "a slice leader notifies all others at once",
                "切片领导者同时通知所有其他领导者"
            ),
        ),
    ],
);

pub const WATCH: Parameter = Parameter::new_choice(
    "watch",
    phrase!("event path", "事件的传播"),
    phrase!(
        "Whether to record how the last manually triggered event propagates.",
        "是否记录最近一次手动触发的事件的传播路径。"
    ),
    &[("on", phrase!("recorded", "记录")), ("off", phrase!("not recorded", "不记录"))],
);
