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
//! the digest.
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
//! The replicated service is a deterministic key-value store, so section 4.6 (non-determinism) does
//! not apply. Requests are not batched.
//!
//! **Signatures** are symbolic: only the signer's own [`Context`](bivalent_engine::sim::Context) can create a
//! [`Signed`](bivalent_engine::sim::Signed). A Byzantine process, whether scripted ([`byzantine`]) or
//! controlled by the user ([`forgery`]), can copy, withhold and replay what others signed, but
//! cannot forge it. Digests are SHA-256.
//!
//! The papers' optimizations are options. `auth=macs` replaces signatures with MAC authenticators,
//! except on VIEW-CHANGE and NEW-VIEW. MACs prove nothing to third parties, so certificates become
//! unproven claims, and a new view is decided as in TOCS'02. `tentative=on` executes a request once
//! it is prepared, which saves a message delay but needs 2f+1 replies from one view. `reads=on`
//! answers read-only requests in one round trip. With `digests=on`, one replica sends the result and
//! the others only its digest.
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
//!
//! # Files to read, in order
//!
//! 1. `messages.rs` and `state.rs`: the messages, and what a replica logs.
//! 2. `client.rs`: the client (section 4.1 of OSDI'99).
//! 3. `normal.rs`: the three phases (4.2). `execution.rs` continues from there to the reply.
//! 4. `checkpoints.rs`: garbage collection and the water marks (4.3).
//! 5. `view_change.rs`: view changes (4.4) and their rules for liveness (4.5.2). The timer that
//!    starts one is in `timers.rs`.
//! 6. `catch_up.rs`: state transfer and retransmission.
//! 7. `claims.rs`: the start of a new view with MACs (TOCS'02).
//! 8. `bugs.rs`: the rule that each injected bug breaks.
//! 9. `byzantine.rs`: what faulty replicas do instead.
//! 10. `lemmas.rs`: an outline of the safety proof, which the tests check in random runs.

pub mod bugs;
pub mod byzantine;
mod catch_up;
mod causes;
pub mod chart;
pub mod checkpoints;
mod claims;
pub mod client;
pub mod config;
pub mod digest;
mod execution;
mod explanation;
pub mod forgery;
#[cfg(test)]
pub(crate) mod lemmas;
mod lies;
pub mod messages;
mod moments;
pub mod monitors;
mod normal;
mod outcome;
mod picture;
pub mod process;
pub mod replica;
mod rules;
mod settings;
pub mod state;
mod termination;
#[cfg(test)]
mod tests;
mod text;
mod timers;
mod totality;
mod transition;
pub mod view_change;
mod views;

use crate::shared::{content, roles};
use bivalent_engine::check::{KeyValueOperation, Monitor, StoreKey, consistency_monitors};
use bivalent_engine::run::{Epoch, Role, Standing};
use bivalent_engine::run::{
    Guarantee, InputError, InputSpec, Milestone, Protocol, ProtocolInfo, ProtocolSettings,
    Scenario, ScenarioSpec,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::RoleKind;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::Phrase;
use config::Config;
use messages::Input;
use monitors::{
    AssumptionMonitor, BoundedLog, CommitAgreement, ExactlyOnce, ReplyConsistency,
    RequestTermination, RequestValidity, RuleMonitor, TotalOrder,
};
use process::PbftProcess;
pub use settings::READ_ONLY_REQUESTS_PARAMETER;
use settings::{
    AUTH, BUG, CLIENTS, DIGESTS, F, INTERVAL, QUORUM, REQUESTS, RETRY, TENTATIVE, TIMEOUT, WINDOW,
};
use totality::Totality;

/// Practical Byzantine fault tolerance.
#[derive(Clone, Copy, Debug, Default)]
pub struct Pbft;

const fn input_form(name: &'static str, title: Phrase, number: Option<Phrase>) -> InputSpec {
    InputSpec { name, title, number, high: 9999, is_process: false }
}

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

    const SCENARIOS: &'static [ScenarioSpec] = content::pbft::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> PbftProcess {
        PbftProcess::new(p, Config::new(n, settings))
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
            Box::new(Totality::default()),
            Box::new(RuleMonitor::new(RequestValidity::default())),
            Box::new(RuleMonitor::new(ExactlyOnce::default())),
            Box::new(ReplyConsistency::new()),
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
}
