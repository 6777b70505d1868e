//! The parameters of PBFT.

use super::bugs::Bug;
use super::config::QuorumRule;
use crate::shared::labels;
use bivalent_engine::run::{EnumOption, Parameter, option_names};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

pub const BUGS: [EnumOption<Option<Bug>>; 16] = [
    (None, "none", labels::NO_BUG),
    (
        Some(Bug::CommitOnPrepared),
        "commit-on-prepared",
        phrase!("requests are executed without a commit phase", "没有提交阶段就执行请求"),
    ),
    (
        Some(Bug::QuorumOffByOne),
        "quorum-off-by-one",
        phrase!("quorums are one replica too small", "法定人数少算了一个"),
    ),
    (
        Some(Bug::NotHighestView),
        "not-highest-view",
        phrase!(
            "a new view adopts the oldest prepared request, not the newest",
            "新视图沿用最旧的已准备请求，而不是最新的"
        ),
    ),
    (
        Some(Bug::DropPrepared),
        "drop-prepared",
        phrase!("prepared requests are forgotten in a view change", "切换视图时忘掉已准备的请求"),
    ),
    (
        Some(Bug::NoRecompute),
        "no-recompute",
        phrase!("backups do not verify NEW-VIEW messages", "备份节点不验证新视图消息"),
    ),
    (
        Some(Bug::NoWaterMarks),
        "no-water-marks",
        phrase!("without water marks, the log is unbounded", "没有水位，日志可以无限增长"),
    ),
    (
        Some(Bug::NoJoin),
        "no-join",
        phrase!(
            "replicas do not join a view change of f+1 others",
            "f+1 个副本要求切换视图，其他副本也不理会"
        ),
    ),
    (
        Some(Bug::TimerReset),
        "timer-reset",
        phrase!("executing any request resets the view timer", "执行任何请求都会重置视图定时器"),
    ),
    (
        Some(Bug::FirstReply),
        "first-reply",
        phrase!("the client accepts the first reply", "客户端接受第一个应答"),
    ),
    (
        Some(Bug::NoNull),
        "no-null",
        phrase!("gaps are not filled after a view change", "切换视图后不填补空缺的序号"),
    ),
    (
        Some(Bug::UncheckedDigest),
        "unchecked-digest",
        phrase!("requests are not checked against their digests", "不检查请求与摘要是否相符"),
    ),
    (
        Some(Bug::BelieveClaims),
        "believe-claims",
        phrase!(
            "with MACs, claims of prepared requests need no proof",
            "使用 MAC 时，无需证明即可声称已准备"
        ),
    ),
    (
        Some(Bug::NoForwardTimer),
        "no-forward-timer",
        phrase!("forwarding a request starts no timer", "转发请求时不启动定时器"),
    ),
    (
        Some(Bug::StayInView),
        "stay-in-view",
        phrase!(
            "replicas stay in the old view after sending VIEW-CHANGE",
            "要求切换视图后仍参与旧视图"
        ),
    ),
    (
        Some(Bug::CheapReads),
        "cheap-reads",
        phrase!("read-only requests may miss a completed write", "只读请求可能读不到已完成的写入"),
    ),
];

pub const QUORUMS: [EnumOption<QuorumRule>; 2] = [
    (
        QuorumRule::Safe,
        "safe",
        phrase!(
            "more than (n+f)/2: any two share a correct replica",
            "多于 (n+f)/2：任意两个的交集都含正确副本"
        ),
    ),
    (
        QuorumRule::Live,
        "live",
        phrase!("n-f: never waits for a faulty replica", "n-f：从不等待故障副本"),
    ),
];

pub const AUTHENTICATION: [EnumOption<bool>; 2] = [
    (false, "signatures", phrase!("signatures", "签名")),
    (true, "macs", phrase!("MAC authenticators", "MAC 认证码")),
];

pub const CLIENTS: Parameter = Parameter::new_number(
    "clients",
    phrase!("clients", "客户端数"),
    phrase!(
        "How many of the processes are clients; the others are replicas.",
        "有多少个进程是客户端；其余的是副本。",
    ),
    (0, 10),
    1,
)
.in_group(ParameterGroup::Basics);

pub const F: Parameter = Parameter::new_number(
    "f",
    phrase!("f (0: the maximum)", "f（0：尽可能多）"),
    phrase!(
        "How many Byzantine replicas to tolerate. This requires 3f+1 replicas.",
        "要容忍多少个拜占庭节点；这需要 3f+1 个副本。",
    ),
    (0, 10),
    0,
);

pub const QUORUM: Parameter = Parameter::new_choice(
    "quorum",
    phrase!("quorum", "法定人数"),
    phrase!(
        "With 3f+1 replicas both are the same. With fewer, one loses safety and the other liveness.",
        "有 3f+1 个副本时两者相同；更少时，一个失去安全性，另一个失去活性。",
    ),
    &option_names(QUORUMS),
);

pub const REQUESTS: Parameter = Parameter::new_number(
    "requests",
    phrase!("requests", "请求数"),
    phrase!("How many requests each client makes.", "每个客户端发出多少个请求。"),
    (0, 10_000),
    1,
)
.in_group(ParameterGroup::Basics)
.giving_work();

pub const INTERVAL: Parameter = Parameter::new_number(
    "interval",
    phrase!("checkpoint interval K", "检查点间隔 K"),
    phrase!("How many sequence numbers lie between checkpoints.", "每隔多少个序号建立检查点。"),
    (1, 1000),
    4,
);

pub const WINDOW: Parameter = Parameter::new_number(
    "window",
    phrase!("log size L", "日志大小 L"),
    phrase!(
        "How many sequence numbers lie between the water marks; in practice at least 2K.",
        "高低水位之间有多少个序号；实践中至少为 2K。",
    ),
    (1, 1000),
    8,
);

pub const TIMEOUT: Parameter = Parameter::new_number(
    "timeout",
    phrase!("view timeout T (ms)", "视图超时 T（毫秒）"),
    phrase!(
        "How long a backup waits for a request to be executed. It doubles each time.",
        "备份节点等待请求执行的时间；每次加倍。",
    ),
    (1, 60_000),
    600,
)
.in_group(ParameterGroup::Timing);

pub const RETRY: Parameter = Parameter::new_number(
    "retry",
    phrase!("client timeout (ms)", "客户端超时（毫秒）"),
    phrase!(
        "How long a client waits before it retransmits to all replicas. It doubles each time.",
        "客户端等待多久后向所有副本重发请求；每次加倍。",
    ),
    (1, 60_000),
    600,
)
.in_group(ParameterGroup::Timing);

pub const AUTH: Parameter = Parameter::new_choice(
    "auth",
    phrase!("authentication", "认证方式"),
    phrase!(
        "MACs are cheaper, but prove nothing to third parties.",
        "MAC 的开销更小，但无法向第三方证明什么。",
    ),
    &option_names(AUTHENTICATION),
);

pub const TENTATIVE: Parameter = Parameter::new_flag(
    "tentative",
    phrase!("tentative execution", "试探执行"),
    phrase!(
        "Execute as soon as prepared: one message delay less, but 2f+1 replies instead of f+1.",
        "已准备（prepared）即执行：少一次消息延迟，应答需 2f+1 个而不是 f+1 个。",
    ),
);

pub const READ_ONLY_REQUESTS_PARAMETER: Parameter = Parameter::new_flag(
    "reads",
    phrase!("read-only requests", "只读请求"),
    phrase!(
        "Reads are not ordered and take two message delays. Writes then need 2f+1 replies.",
        "读请求不占用序号，只需两次消息延迟；写请求则需 2f+1 个应答。",
    ),
);

pub const DIGESTS: Parameter = Parameter::new_flag(
    "digests",
    phrase!("digest replies", "摘要应答"),
    phrase!(
        "One replica sends the result, the others only its digest.",
        "一个副本发送结果，其余的只发送摘要。",
    ),
);

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS)).implying(&[
    ("believe-claims", &[("auth", "macs")]),
    ("cheap-reads", &[("reads", "on")]),
    // Two requests must compete for one sequence number.
    ("not-highest-view", &[("n", "6"), ("clients", "2")]),
    // A gap needs a later request.
    ("no-null", &[("n", "6"), ("clients", "2")]),
]);
