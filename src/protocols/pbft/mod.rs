//! PBFT, as in M. Castro and B. Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999, with
//! signatures. Names follow the paper.
//!
//! PBFT keeps a replicated service correct although some replicas are Byzantine: they may stop,
//! equivocate, withhold information or send false messages. With n = 3f+1 replicas, it tolerates f
//! Byzantine ones. Fewer do not suffice: a process can wait for at most n-f replies, and f of those
//! may be false while f correct replicas are merely slow, so the n-2f correct replies must
//! outnumber f. A quorum is therefore 2f+1. Any two quorums share f+1 replicas, at least one of
//! which is correct.
//!
//! The replicas move through *views*, and replica v mod n is the *primary* of view v. In the normal
//! case (`normal` has one handler per message):
//!
//! 1. A client sends a signed REQUEST to the primary. A timestamp makes it unique.
//! 2. The primary assigns it a sequence number and sends PRE-PREPARE to the backups.
//! 3. A backup that has accepted no other request for this view and sequence number sends PREPARE
//!    to all.
//! 4. With the request, its PRE-PREPARE and 2f PREPAREs from *different backups*, the request is
//!    *prepared*: no correct replica can prepare another one for this view and sequence number. The
//!    primary sends no PREPARE, and none from it is counted. The replica then sends COMMIT to all.
//! 5. With 2f+1 COMMITs, the request is *committed*: f+1 correct replicas have prepared it, so
//!    every later view learns of it. This third phase is needed because being prepared holds only
//!    within one view, and a view change can lose it.
//! 6. A replica executes the request after all earlier ones and replies. The client accepts a
//!    result on which f+1 replicas agree.
//!
//! Every K sequence numbers, a replica signs the digest of its state in a CHECKPOINT. With 2f+1
//! matching ones, the checkpoint is *stable*: the earlier log is discarded and the *water marks*
//! advance. Only sequence numbers between h and H = h + L are accepted, so that a faulty primary
//! cannot exhaust them. A replica that has fallen behind fetches the state and verifies it against
//! the digest ([`checkpoints`]).
//!
//! A backup that waits too long for the first request in its queue starts a view change
//! ([`view_change`]). Its VIEW-CHANGE carries the last stable checkpoint with its proof, and the
//! prepared certificate, from any view, for each later sequence number. From 2f+1 of them, the new
//! primary computes the new view's initial requests: for each sequence number, the request whose
//! certificate has the highest view, or the null request if there is none. NEW-VIEW includes those
//! VIEW-CHANGEs, and every backup repeats the computation. A replica that sees f+1 others ask for
//! later views joins the smallest of them. Timeouts double, and at most f faulty primaries come in
//! a row.
//!
//! Safety never depends on timing. Liveness requires that messages eventually arrive before the
//! timers expire.
//!
//! **Signatures** are symbolic: only the signer's own [`Context`](bivalent_engine::sim::Context) can create a
//! [`Signed`](bivalent_engine::sim::Signed). A Byzantine process, whether scripted ([`byzantine`]) or
//! controlled by the user ([`forgery`]), can copy, withhold and replay what others signed, but
//! cannot forge it. Digests are SHA-256.
//!
//! The papers' optimizations are options. `auth=macs` replaces signatures with MAC authenticators,
//! except on VIEW-CHANGE and NEW-VIEW. MACs prove nothing to third parties, so certificates become
//! unproven claims, and a new view is decided as in TOCS'02. `tentative=on` executes a request once
//! it is prepared, which saves a message delay but needs 2f+1 replies. `reads=on` answers read-only
//! requests in one round trip. With `digests=on`, one replica sends the result and the others only
//! its digest.
//!
//! Fast reads have a cost. A quorum must then confirm each write, or a read could miss it. A
//! Byzantine replica that excludes one correct replica can therefore block a client forever
//! (Berger, Reiser and Bessani, *Making Reads in BFT State Machine Replication Fast, Linearizable,
//! and Live*, SRDS 2021).
//!
//! *Practical Byzantine Fault Tolerance and Proactive Recovery* (TOCS 20(4), 2002) differs as
//! follows. Its VIEW-CHANGEs are unsigned and carry the sets P (prepared) and Q (pre-prepared). The
//! new primary selects a request from P if a quorum does not contradict it (A1) *and* f+1 replicas
//! have it in Q (A2), so one false claim is not enough. If a quorum claims nothing, it selects the
//! null request (B). Otherwise it waits for more messages. A view may start from a checkpoint that
//! only f+1 replicas vouch for. Here no log is discarded until 2f+1 have signed a checkpoint, so
//! the water marks count from the start of the view, and the log may grow to 2L in the meantime.
//! TOCS'02 also has replicas exchange status messages to trigger retransmissions. OSDI'99 leaves
//! that open, and it is implemented here ([`messages::ReplicaStatus`]). The rule that a backup's timer
//! stops only for the *first* request in its queue is also from TOCS'02.
//!
//! Each of the fifteen injected bugs breaks one rule, and has a scenario that shows why the rule is
//! needed.

pub mod byzantine;
mod causes;
pub mod checkpoints;
pub mod client;
pub mod config;
pub mod digest;
mod execution;
pub mod forgery;
mod lies;
pub mod messages;
pub mod monitors;
mod normal;
mod outcome;
mod picture;
pub mod process;
pub mod replica;
pub mod state;
mod termination;
#[cfg(test)]
mod tests;
mod text;
mod timers;
mod totality;
pub mod view_change;
mod views;

use crate::shared::labels;
use crate::shared::roles;
use bivalent_engine::check::{KeyValueOperation, Monitor, StoreKey, consistency_monitors};
use bivalent_engine::run::{
    BuiltInScenario, EnumOption, Guarantee, InputError, InputSpec, Milestone, Parameter, Protocol,
    ProtocolInfo, ProtocolSettings, Scenario, option_names,
};
use bivalent_engine::run::{Epoch, Role, Standing};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::ParameterGroup;
use bivalent_wire::RoleKind;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::Phrase;
use config::{Bug, Config, QuorumRule};
use messages::Input;
use monitors::{
    AssumptionMonitor, BoundedLog, CommitAgreement, ExactlyOnce, ReplyConsistency,
    RequestTermination, RequestValidity, RuleMonitor, TotalOrder,
};
use process::PbftProcess;
use totality::Totality;

/// Practical Byzantine fault tolerance.
#[derive(Clone, Copy, Debug, Default)]
pub struct Pbft;

const BUGS: [EnumOption<Option<Bug>>; 16] = [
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
        phrase!("no water marks: the log is unbounded", "没有水位：日志可以无限增长"),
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

const QUORUMS: [EnumOption<QuorumRule>; 2] = [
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

const AUTHENTICATION: [EnumOption<bool>; 2] = [
    (false, "signatures", phrase!("signatures", "签名")),
    (true, "macs", phrase!("MAC authenticators", "MAC 认证码")),
];

const fn input_form(name: &'static str, title: Phrase, number: Option<Phrase>) -> InputSpec {
    InputSpec { name, title, number, high: 9999, is_process: false }
}

const CLIENTS: Parameter = Parameter::new_number(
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

const F: Parameter = Parameter::new_number(
    "f",
    phrase!("f (0: the maximum)", "f（0：尽可能多）"),
    phrase!(
        "How many Byzantine replicas to tolerate. This requires 3f+1 replicas.",
        "要容忍多少个拜占庭节点；这需要 3f+1 个副本。",
    ),
    (0, 10),
    0,
);

const QUORUM: Parameter = Parameter::new_choice(
    "quorum",
    phrase!("quorum", "法定人数"),
    phrase!(
        "With 3f+1 replicas both are the same. With fewer, one loses safety and the other liveness.",
        "有 3f+1 个副本时两者相同；更少时，一个失去安全性，另一个失去活性。",
    ),
    &option_names(QUORUMS),
);

const REQUESTS: Parameter = Parameter::new_number(
    "requests",
    phrase!("requests", "请求数"),
    phrase!("How many requests each client makes.", "每个客户端发出多少个请求。"),
    (0, 10_000),
    1,
)
.in_group(ParameterGroup::Basics)
.giving_work();

const INTERVAL: Parameter = Parameter::new_number(
    "interval",
    phrase!("checkpoint interval K", "检查点间隔 K"),
    phrase!("How many sequence numbers lie between checkpoints.", "每隔多少个序号建立检查点。"),
    (1, 1000),
    4,
);

const WINDOW: Parameter = Parameter::new_number(
    "window",
    phrase!("log size L", "日志大小 L"),
    phrase!(
        "How many sequence numbers lie between the water marks; in practice at least 2K.",
        "高低水位之间有多少个序号；实践中至少为 2K。",
    ),
    (1, 1000),
    8,
);

const TIMEOUT: Parameter = Parameter::new_number(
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

const RETRY: Parameter = Parameter::new_number(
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

const AUTH: Parameter = Parameter::new_choice(
    "auth",
    phrase!("authentication", "认证方式"),
    phrase!(
        "MACs are cheaper, but prove nothing to third parties.",
        "MAC 的开销更小，但无法向第三方证明什么。",
    ),
    &option_names(AUTHENTICATION),
);

const TENTATIVE: Parameter = Parameter::new_flag(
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

const DIGESTS: Parameter = Parameter::new_flag(
    "digests",
    phrase!("digest replies", "摘要应答"),
    phrase!(
        "One replica sends the result, the others only its digest.",
        "一个副本发送结果，其余的只发送摘要。",
    ),
);

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "pbft",
    title: phrase!("PBFT", "PBFT"),
    summary: phrase!(
        "Byzantine fault tolerance: some replicas behave arbitrarily, yet the replicated store stays correct.",
        "拜占庭（Byzantine）容错：部分副本作恶，存储仍然正确。",
    ),
    paper: "Castro, Liskov, Practical Byzantine Fault Tolerance, OSDI 1999; \
        and Proactive Recovery, TOCS 20(4), 2002",
    parameters: &[
        CLIENTS,
        F,
        QUORUM,
        REQUESTS,
        INTERVAL,
        WINDOW,
        TIMEOUT,
        RETRY,
        AUTH,
        TENTATIVE,
        READ_ONLY_REQUESTS_PARAMETER,
        DIGESTS,
        BUG,
    ],
    inputs: &[
        input_form("put-a", phrase!("set a to", "将 a 设为"), Some(phrase!("value", "值"))),
        input_form("put-b", phrase!("set b to", "将 b 设为"), Some(phrase!("value", "值"))),
        input_form("put-c", phrase!("set c to", "将 c 设为"), Some(phrase!("value", "值"))),
        input_form("add-a", phrase!("add to a", "给 a 加上"), Some(phrase!("number", "数"))),
        input_form("add-b", phrase!("add to b", "给 b 加上"), Some(phrase!("number", "数"))),
        input_form("add-c", phrase!("add to c", "给 c 加上"), Some(phrase!("number", "数"))),
        input_form("get-a", phrase!("read a", "读取 a"), None),
        input_form("get-b", phrase!("read b", "读取 b"), None),
        input_form("get-c", phrase!("read c", "读取 c"), None),
    ],
    kinds: text::MESSAGE_KINDS,
    is_store: true,
    presentation: Presentation::new(ViewKind::Phases, ViewKind::Quorums)
        .with_behaviours(byzantine::EXPLANATIONS)
        .with_phases(picture::PHASES)
        // An accomplice needs the primary's proposals in order, which jitter would prevent.
        .with_quorum_attack(
            "#v1/pbft?n={n+2}&jitter=0&clients=2&f={f}&quorum=live&do=turn.{byzantine}.collude",
        )
        .with_leader(phrase!("primary", "主节点")),
    lesson: Some("liars"),
    milestone: Some(Milestone {
        year: 1999,
        idea: phrase!(
            "Consensus despite Byzantine replicas, fast enough for a file system.",
            "即使有拜占庭节点也能达成共识，而且快得足以用于文件系统。"
        ),
        run: None,
    }),
};

impl Protocol for Pbft {
    type Process = PbftProcess;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> PbftProcess {
        PbftProcess::new(p, Config::new(n, settings))
    }

    fn implied_settings(
        &self,
        parameter: &str,
        value: &str,
    ) -> &'static [(&'static str, &'static str)] {
        match (parameter, value) {
            ("bug", "believe-claims") => &[("auth", "macs")],
            ("bug", "cheap-reads") => &[("reads", "on")],
            // Two requests must compete for one sequence number.
            ("bug", "not-highest-view") => &[("n", "6"), ("clients", "2")],
            // A gap needs a later request.
            ("bug", "no-null") => &[("n", "6"), ("clients", "2")],
            _ => &[],
        }
    }

    fn standing(&self, process: &PbftProcess, p: ProcessId, _: u32) -> Standing {
        const CLIENT: Role = Role::new(
            RoleKind::Client,
            phrase!("client", "客户端"),
            phrase!("is a client", "是客户端"),
        );
        const CHANGING_VIEW: Role = Role::new(
            RoleKind::Candidate,
            phrase!("view change", "视图切换中"),
            phrase!("starts a view change to {}", "发起到{}的视图切换"),
        );
        let Some(replica) = process.as_replica() else { return Standing::of_role(&CLIENT) };
        let view = replica.state.view;
        let standing = match replica.state.active {
            true => roles::leader_or_not(replica.config.primary(view) == p, &roles::PRIMARY),
            false => Standing::of_role(&CHANGING_VIEW),
        };
        standing.in_epoch(Epoch::View(view))
    }

    /// Totality is not guaranteed: a replica may wait alone in a view change.
    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let Config { replicas, faults, quorum, .. } =
            Config::new(scenario.processes, &scenario.settings);
        vec![Guarantee {
            max_faulty: faults.min(replicas - quorum),
            behaviours: &["silent", "equivocate", "starve"],
            requests: Some(("put-a", 2)),
            related: &["totality"],
            flaw: scenario.settings.is_on(&READ_ONLY_REQUESTS_PARAMETER).then_some(phrase!(
                "With read-only requests, a client needs 2f + 1 matching replies, so one faulty replica can keep it waiting (a known flaw: Berger et al., 2021).",
                "启用只读请求后，客户端需要 2f + 1 个一致的应答，一个故障副本就能让它一直等下去（已知缺陷：Berger 等，2021）。"
            )),
            ..Guarantee::with_majority(TERMINATION, replicas)
        }]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<PbftProcess>>> {
        let [linearizable, sequential] = consistency_monitors();
        vec![
            Box::new(CommitAgreement::default()),
            Box::new(TotalOrder::default()),
            Box::new(Totality),
            Box::new(RuleMonitor::new(RequestValidity::default())),
            Box::new(RuleMonitor::new(ExactlyOnce::default())),
            Box::new(ReplyConsistency::default()),
            linearizable,
            sequential,
            Box::new(RequestTermination::default()),
            Box::new(RuleMonitor::new(BoundedLog)),
            Box::new(AssumptionMonitor::new(settings.has_bug())),
        ]
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        let (name, value) = InputSpec::parse(ABOUT.inputs, text)?;
        let (verb, key) = name.split_once('-').unwrap_or((name, "a"));
        let key = StoreKey(match key {
            "a" => 0,
            "b" => 1,
            _ => 2,
        });
        Ok(Input(match verb {
            "put" => KeyValueOperation::Put(key, value),
            "add" => KeyValueOperation::Add(key, value),
            _ => KeyValueOperation::Get(key),
        }))
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        BuiltInScenario::all(self, crate::shared::content::pbft::SCENARIOS)
    }
}
