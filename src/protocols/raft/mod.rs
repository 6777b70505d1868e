//! Raft: D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm*, USENIX
//! ATC 2014, figure 2 of the extended version; and D. Ongaro's dissertation, *Consensus: Bridging
//! Theory and Practice*, 2014.
//!
//! The servers replicate a log of commands and apply them in log order, so that all reach the same
//! state. One server, the leader, accepts commands and replicates its log to the others.
//!
//! * **Terms.** Each server votes at most once per term, so at most one candidate wins a majority.
//!   A server that sees a later term adopts it, and a leader of an earlier term steps down.
//! * **Leader election.** A server that hears from no leader within its election timeout increments
//!   its term and sends RequestVote. A server votes only for a candidate whose log is at least as
//!   up to date as its own: the last terms are compared first, then the lengths.
//! * **Log replication.** AppendEntries carries the index and term of the preceding entry. A
//!   follower without that entry rejects it, and the leader backs up until the logs match. From
//!   there on, the leader's entries overwrite the follower's.
//! * **Commitment.** An entry of the leader's current term is committed once a majority stores it,
//!   and with it all earlier entries. An entry from an earlier term is never committed by counting
//!   replicas (figure 8), because a later leader could still overwrite it.
//!
//! State is persisted before any reply that depends on it is sent. `commitIndex` is volatile: a
//! restarted server learns it from the leader. Unless `no-op=off`, a new leader appends a no-op
//! entry (section 8), which commits the entries that it inherited.
//!
//! The extensions from the paper's later sections and the dissertation are options: clients with
//! three ways to read, PreVote, CheckQuorum, leadership transfer, snapshots and membership changes.
//!
//! Each injected bug breaks one rule, and most have occurred in real systems. The monitors in
//! [`properties`] detect those that violate safety.
//!
//! # Files to read, in order
//!
//! 1. `messages.rs`: the two RPCs of figure 2, and the persistent state.
//! 2. `process.rs`: the volatile state, and what every message passes through.
//! 3. `elections.rs`: terms, RequestVote, and the rules for followers and candidates.
//! 4. `replication.rs`: AppendEntries, and the rules for leaders and for committing.
//! 5. `properties.rs`: the five guarantees of figure 3, as monitors.
//! 6. `bugs.rs`: the rule that each injected bug breaks.
//! 7. The extensions: `membership.rs` (section 6), `snapshots.rs` (section 7), `clients.rs`
//!    (section 8) and `leadership.rs` (PreVote, CheckQuorum and leadership transfer).
//! 8. `lemmas.rs`: an outline of the safety proof, which the tests check in random runs.

pub mod bugs;
mod causes;
mod clients;
mod durability;
mod elections;
mod explanation;
mod initial_logs;
mod leadership;
mod lease;
#[cfg(test)]
pub(crate) mod lemmas;
mod log;
mod membership;
pub mod messages;
mod moments;
mod picture;
pub mod process;
mod progress;
pub mod properties;
mod replication;
mod rules;
mod settings;
mod snapshots;
#[cfg(test)]
mod tests;
mod text;

use crate::shared::broadcast::{TotalOrder, broadcast_monitors};
use crate::shared::roles;
use crate::shared::service;
use crate::shared::{access, content};
use bivalent_engine::check::{Monitor, Value, consistency_monitors, invariant_monitor};
use bivalent_engine::run::{Epoch, LogEnd, Role, Standing};
use bivalent_engine::run::{
    Guarantee, InputError, InputSpec, Milestone, Parameter, Protocol, ProtocolInfo,
    ProtocolSettings, Scenario, ScenarioSpec,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::RoleKind;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::{AGREEMENT, PROGRESS, VALIDITY};
use bivalent_wire::words::Phrase;
use clients::ReadMode;
use messages::Input;
use process::Server;
use properties::{ElectionSafety, LeaderAppendOnly, LeaderCompleteness, LogMatching};
use settings::{
    BUG, CHECK_QUORUM, COMMANDS_PER_LEADER, ELECTION_TIMEOUT, ELECTION_TIMEOUT_JITTER,
    INITIAL_LOGS, INITIAL_MEMBERS, LEADER_STICKINESS, NO_OP_PARAMETER, OPERATIONS_PER_CLIENT,
    PRE_VOTE, READ_MODE_PARAMETER, SNAPSHOT_INTERVAL,
};

#[derive(Clone, Copy, Debug, Default)]
pub struct Raft;

const fn server_input(name: &'static str, title: Phrase) -> InputSpec {
    InputSpec::new(name, title).with_process(phrase!("server", "服务器"))
}

/// The inputs of a server, followed by those of its client, if there are clients.
const INPUTS: [InputSpec; 7] = [
    service::SUBMIT_COMMAND_INPUT,
    server_input("transfer", phrase!("transfer leadership to", "转移领导权给")),
    server_input("add", phrase!("add server", "加入服务器")),
    server_input("remove", phrase!("remove server", "移除服务器")),
    server_input("replace", phrase!("replace server", "替换服务器")),
    access::INPUTS[0],
    access::INPUTS[1],
];

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "raft",
    title: phrase!("Raft", "Raft"),
    summary: phrase!(
        "A replicated log: the servers elect a leader, which replicates its log to the followers.",
        "复制日志：服务器选出领导者，由它把日志复制给跟随者。",
    ),
    paper: "Ongaro, Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC \
        2014, extended version; Ongaro, Consensus: Bridging Theory and Practice, 2014",
    parameters: &[
        COMMANDS_PER_LEADER,
        INITIAL_LOGS,
        BUG,
        READ_MODE_PARAMETER,
        OPERATIONS_PER_CLIENT,
        NO_OP_PARAMETER,
        PRE_VOTE,
        CHECK_QUORUM,
        LEADER_STICKINESS,
        SNAPSHOT_INTERVAL,
        INITIAL_MEMBERS,
        ELECTION_TIMEOUT,
        ELECTION_TIMEOUT_JITTER,
        Parameter::OPERATION_PAUSE,
    ],
    inputs: &INPUTS,
    kinds: &[
        ("request-vote", phrase!("RequestVote", "请求投票")),
        ("vote", phrase!("vote", "投票")),
        ("append", phrase!("AppendEntries", "追加条目")),
        ("heartbeat", phrase!("heartbeat", "心跳")),
        ("appended", phrase!("append reply", "追加应答")),
        ("pre-vote", phrase!("PreVote", "预投票请求")),
        ("pre-voted", phrase!("PreVote reply", "预投票应答")),
        ("timeout-now", phrase!("TimeoutNow", "立即选举")),
        ("confirm", phrase!("leader check", "领导权检查")),
        ("confirmed", phrase!("confirmed", "确认")),
        ("install", phrase!("InstallSnapshot", "安装快照")),
        ("request", phrase!("request", "请求")),
        ("done", phrase!("reply", "应答")),
        ("elsewhere", phrase!("redirect", "重定向")),
    ],
    is_store: true,
    presentation: Presentation::new(ViewKind::Network, ViewKind::Log)
        .with_main_properties(&["election-safety", "state-machine-safety", "progress"])
        .with_leader(phrase!("leader", "领导者")),
    lesson: Some("log"),
    milestone: Some(Milestone {
        year: 2014,
        idea: phrase!(
            "Raft: a replicated log, designed to be understandable.",
            "Raft：为易于理解而设计的复制日志。"
        ),
        run: None,
    }),
};

impl Protocol for Raft {
    type Process = Server;

    const SCENARIOS: &'static [ScenarioSpec] = content::raft::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
        const FIRST_CLIENT_INPUT: usize = 5;
        if settings::read_mode(settings).is_some() {
            ABOUT.inputs
        } else {
            &ABOUT.inputs[..FIRST_CLIENT_INPUT]
        }
    }

    fn process(&self, p: ProcessId, _: u32, settings: &ProtocolSettings) -> Server {
        let disk = initial_logs::initial_disk(settings.text_value(&INITIAL_LOGS), p.0);
        Server { disk, ..Server::new(settings::server_config(settings)) }
    }

    fn standing(&self, server: &Server, _: ProcessId, _: u32) -> Standing {
        const PRE_CANDIDATE: Role = Role::new(
            RoleKind::Candidate,
            phrase!("pre-candidate", "预候选人"),
            phrase!("becomes a pre-candidate", "成为预候选人"),
        );
        let standing = match server.role {
            process::Role::Candidate { .. } => Standing::of_role(&roles::CANDIDATE),
            process::Role::PreCandidate { .. } => Standing::of_role(&PRE_CANDIDATE),
            _ => roles::leader_or_not(server.is_leader(), &roles::LEADER),
        };
        let last = server.disk.log.last();
        let log_end = LogEnd { index: last.index, term: last.term };
        Standing { log_end, ..standing }.in_epoch(Epoch::Term(server.disk.current_term))
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let config = settings::server_config(&scenario.settings);
        let unmet = if config.election_timeout.0 == config.election_timeout.1 {
            Some(phrase!("election timeouts are random", "选举超时是随机的"))
        } else {
            let has_changed = scenario.count_requests(&["add", "remove", "replace"]) > 0;
            has_changed.then_some(phrase!("the membership is stable", "集群成员保持稳定"))
        };
        vec![Guarantee {
            unmet,
            requests: Some(("command", 6)),
            related: &[AGREEMENT, VALIDITY],
            ..Guarantee::with_majority(PROGRESS, config.initial_members.min(scenario.processes))
        }]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<Server>>> {
        let mut all = vec![
            invariant_monitor::<_, ElectionSafety>(),
            invariant_monitor::<_, LeaderAppendOnly>(),
            invariant_monitor::<_, LogMatching>(),
            invariant_monitor::<_, LeaderCompleteness>(),
            invariant_monitor::<_, TotalOrder<_>>(),
            crate::shared::progress::progress_monitor(),
        ];
        let reads = settings::read_mode(settings);
        if reads.is_some() {
            all.extend(consistency_monitors());
            all.extend(broadcast_monitors());
        }
        if reads == Some(ReadMode::Lease) {
            all.push(Box::new(lease::LeaseAssumptions::default()));
        }
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        let (name, value) = InputSpec::parse(ABOUT.inputs, text)?;
        let server = ProcessId(value);
        Ok(match name {
            "command" => Input::Command(Value(value)),
            "transfer" => Input::Transfer(server),
            "add" => Input::Add(server),
            "remove" => Input::Remove(server),
            "replace" => Input::Replace(server),
            _ => Input::Client(access::parse_input(&access::INPUTS, text)?),
        })
    }
}
