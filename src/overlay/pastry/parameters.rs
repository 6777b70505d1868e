//! The parameters of a large Pastry overlay.

pub use crate::open::parameters::{ABSENCE, NODES, RATE, SESSION};
use bivalent_engine::run::{Parameter, ParameterKind};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

/// All parameters, in display order.
pub const ALL: [Parameter; 18] = [
    NODES, BUILD, B, L, M, VARIANT, JOIN, REPAIR, FALLBACK, KEYS, COPIES, HEURISTIC, BEST,
    ATTEMPTS, KEEPALIVE, SESSION, ABSENCE, RATE,
];

pub const BUILD: Parameter = Parameter::new_choice(
    "build",
    phrase!("tables", "路由表来源"),
    phrase!(
        "Whether tables are ideal, or built by nodes joining one by one.",
        "各节点的表是理想的，还是由节点逐个加入得到的。"
    ),
    &[("ideal", phrase!("ideal", "理想")), ("joins", phrase!("by joins", "逐个加入"))],
);

pub const B: Parameter = Parameter::new_number(
    "b",
    phrase!("b (bits per digit)", "b（每位数字的比特数）"),
    phrase!(
        "A larger b means fewer hops and larger routing tables.",
        "b 越大，跳数越少，路由表越大。"
    ),
    (1, 8),
    4,
);

pub const L: Parameter = Parameter::new_number(
    "l",
    phrase!("|L| (leaf set)", "|L|（叶集大小）"),
    phrase!(
        "How many adjacent nodes on the ring a node knows, counting both sides. An even number.",
        "节点在环上认识两侧共多少个相邻节点；取偶数。"
    ),
    (2, 128),
    16,
);

pub const M: Parameter = Parameter::new_number(
    "m",
    phrase!("|M| (neighbours)", "|M|（邻居集大小）"),
    phrase!(
        "How many of its nearest nodes in the plane a node knows.",
        "在平面上离自己最近的节点中，每个节点认识多少个。"
    ),
    (0, 128),
    32,
);

pub const VARIANT: Parameter = Parameter::new_variant(
    "variant",
    phrase!("routing", "路由规则"),
    phrase!("The paper's rules, or an injected bug.", "论文的规则，或注入的缺陷。"),
    &[
        ("sound", phrase!("as in the paper", "与论文一致")),
        (
            "leaf-set-on-a-line",
            phrase!("the leaf set does not wrap around the ring", "把叶集当成直线，而不是环"),
        ),
        (
            "leaf-set-without-itself",
            phrase!("a node omits itself from its leaf set", "节点不把自己算进叶集"),
        ),
        (
            "table-first",
            phrase!("the routing table is checked before the leaf set", "先查路由表，后查叶集"),
        ),
        (
            "no-rare-case",
            phrase!(
                "a lookup ends at an empty routing table entry",
                "路由表中有空缺时，查找就此结束"
            ),
        ),
        (
            "careless-rare-case",
            phrase!(
                "at an empty routing table entry, a lookup may move away from its key",
                "路由表中有空缺时，查找可能离目标更远"
            ),
        ),
    ],
);

pub const JOIN: Parameter = Parameter::new_choice(
    "join",
    phrase!("joining", "加入方式"),
    phrase!("The state that a joining node requests.", "新节点加入时请求哪些状态。"),
    &[
        ("wtf", phrase!("whole tables, in two rounds", "整张表，再取一轮")),
        ("wt", phrase!("whole tables", "整张表")),
        ("sl", phrase!("one row per node", "每个节点一行")),
    ],
);

pub const REPAIR: Parameter = Parameter::new_choice(
    "repair",
    phrase!("repair", "修复"),
    phrase!(
        "Whether nodes remove unresponsive entries and look for replacements.",
        "节点是否删去没有响应的表项，并寻找替代。"
    ),
    &[("on", phrase!("on", "开")), ("off", phrase!("off", "关"))],
);

pub const FALLBACK: Parameter = Parameter::new_choice(
    "fallback",
    phrase!("rare case", "罕见情形"),
    phrase!(
        "Which eligible node the third routing rule chooses. The paper leaves this open.",
        "第三条规则在允许的节点中取哪个；论文没有规定。"
    ),
    &[("closest", phrase!("the closest", "最接近者")), ("any", phrase!("any of them", "任意一个"))],
)
.in_group(ParameterGroup::Lookups);

pub const KEYS: Parameter = Parameter::new_choice(
        "keys",
        phrase!("keys", "键"),
        phrase!(
            "Whether lookups are for random keys, or for the identifiers of nodes, as in the paper's figures 4 to 6.",
            "查找任意键，还是节点的标识符（如论文图 4 至图 6）。"
        ),
        &[("any", phrase!("any", "任意")), ("nodes", phrase!("node IDs", "节点的标识符"))],
    )
.in_group(ParameterGroup::Lookups);

pub const COPIES: Parameter = Parameter::new_number(
        "copies",
        phrase!("replicas", "副本数"),
        phrase!(
            "How many of the closest nodes store a key's object. A lookup ends at the first replica it reaches.",
            "键所对应的内容存放在最接近的多少个节点上：查找在遇到第一个时结束。"
        ),
        (1, 32),
        1,
    )
.in_group(ParameterGroup::Lookups);

pub const HEURISTIC: Parameter = Parameter::new_choice(
    "heuristic",
    phrase!("nearest replica", "最近副本"),
    phrase!("How the nearest replica in the plane is found.", "如何寻找平面上最近的副本。"),
    &[
        ("standard", phrase!("within the leaf set", "叶集之内")),
        ("plain", phrase!("not at all", "不寻找")),
        ("estimation", phrase!("by estimation", "按估计")),
        ("perfect", phrase!("by perfect knowledge", "按完全信息")),
    ],
)
.in_group(ParameterGroup::Lookups);

pub const BEST: Parameter = Parameter::new(
        "best",
        phrase!("best hop", "取最佳下一跳"),
        phrase!(
            "The fraction of hops that go to the best node. The rest go to any eligible node, so no malicious node can drop every attempt.",
            "选择最佳节点的跳所占的比例；其余任选一个合格节点，使恶意节点无法丢弃每一次尝试。"
        ),
        ParameterKind::Fraction,
        1000,
    )
.in_group(ParameterGroup::Lookups);

pub const ATTEMPTS: Parameter = Parameter::new_number(
    "attempts",
    phrase!("attempts", "尝试次数"),
    phrase!("The maximum number of attempts for a dropped lookup.", "被丢弃的查找最多尝试几次。"),
    (1, 100),
    1,
)
.in_group(ParameterGroup::Lookups);

pub const KEEPALIVE: Parameter = Parameter::new_number(
    "keepalive",
    phrase!("keep-alive (s)", "保活间隔（秒）"),
    phrase!(
        "How often a node probes its leaf set and neighbours.",
        "节点探测叶集与邻居是否在线的间隔。"
    ),
    (1, 100_000),
    30,
)
.in_group(ParameterGroup::Timing);
