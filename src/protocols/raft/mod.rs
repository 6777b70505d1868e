//! Raft: D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm*, USENIX ATC 2014, figure 2 of
//! its extended version; and D. Ongaro, *Consensus: Bridging Theory and Practice*, 2014.
//!
//! Servers keep copies of one log of commands. Each applies the commands in the order of the log, so that all come to the
//! same state. One server leads, takes the commands, and has the others copy its log.
//!
//! * **Terms** are numbered. In each a server votes once, so that at most one is elected by a majority. Whoever sees a later
//!   term moves on to it, and a leader of an earlier one steps down.
//! * **Elections.** Who hears no leader for a while raises the term and asks for votes. A server votes only for a log that
//!   is at least as up to date as its own: the later last term counts, then the length.
//! * **Replication.** The leader sends its entries together with the place before them. A follower that has another entry
//!   there refuses, and the leader goes back until they agree; from there on the follower's log becomes the leader's.
//! * **Commitment.** An entry of the leader's own term is committed once a majority has it, and with it everything before. An
//!   older entry is never committed by counting copies alone (figure 8): a later leader could still remove it.
//!
//! What an answer rests on is on disk before the answer leaves. `commitIndex` is not: a server that comes back learns it
//! from the leader. `no-op=on` has a new leader append an empty entry (section 8), by which it commits what it inherited.
//!
//! The paper's later sections and the dissertation are options: clients and four ways to read, pre-vote, check-quorum,
//! handing over, snapshots, and servers that come and go. [`process`] says where each stands.
//!
//! Each variant breaks one rule. Most happened in real systems; [`properties`] convicts those that are dangerous.

mod clients;
mod elections;
mod fate;
mod given;
mod lease;
mod log;
mod members;
pub mod messages;
pub mod process;
mod progress;
pub mod properties;
mod replication;
mod scenarios;
mod settings;
mod snapshots;
#[cfg(test)]
mod tests;
mod words;

use crate::access;
use crate::broadcast::{TotalOrder, broadcast_monitors};
use crate::service;
use bivalent_engine::check::{Monitor, Value, consistency_monitors, invariant};
use bivalent_engine::run::{
    About, BadInput, BuiltIn, InputForm, MAX_PROCESSES, Milestone, Parameter, Protocol, Settings,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use clients::Reads;
use messages::Input;
use process::Server;
use properties::{AppendOnly, ElectionSafety, LeaderCompleteness, LogMatching};
use settings::{
    BUG, CHECK_QUORUM, COMMANDS, LOGS, LOYAL, MEMBERS, NO_OP, OPERATIONS, PRE_VOTE, READS,
    SNAPSHOTS, SPREAD, TIMEOUT,
};

#[derive(Clone, Copy, Debug, Default)]
pub struct Raft;

const fn asks_for(name: &'static str, title: Phrase) -> InputForm {
    let number = Some(phrase!("server", "服务器"));
    InputForm { name, title, number, high: MAX_PROCESSES - 1, is_process: true }
}

/// What a server can be asked. After those come what its client can be asked, if there are clients.
const INPUTS: [InputForm; 7] = [
    service::COMMAND,
    asks_for("transfer", phrase!("hand over to", "移交给")),
    asks_for("add", phrase!("add server", "加入服务器")),
    asks_for("remove", phrase!("remove server", "移除服务器")),
    asks_for("replace", phrase!("replace server", "换下服务器")),
    access::INPUTS[0],
    access::INPUTS[1],
];

pub const ABOUT: About = About {
    name: "raft",
    title: phrase!("Raft", "Raft"),
    summary: phrase!(
        "One log for everybody: a leader is elected, and the others copy its log.",
        "大家共用一份日志：选出领导者，其他服务器复制它的日志。",
    ),
    paper: "Ongaro, Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC \
        2014, extended version; Ongaro, Consensus: Bridging Theory and Practice, 2014",
    parameters: &[
        COMMANDS,
        LOGS,
        BUG,
        READS,
        OPERATIONS,
        NO_OP,
        PRE_VOTE,
        CHECK_QUORUM,
        LOYAL,
        SNAPSHOTS,
        MEMBERS,
        TIMEOUT,
        SPREAD,
        Parameter::PAUSE,
    ],
    inputs: &INPUTS,
    kinds: &[
        ("request-vote", phrase!("request vote", "拉票")),
        ("vote", phrase!("vote", "投票")),
        ("append", phrase!("append", "追加")),
        ("heartbeat", phrase!("heartbeat", "心跳")),
        ("appended", phrase!("answer", "应答")),
        ("pre-vote", phrase!("pre-vote", "预投票请求")),
        ("pre-voted", phrase!("pre-vote answer", "预投票应答")),
        ("timeout-now", phrase!("stand now", "请参选")),
        ("confirm", phrase!("still leader?", "仍是领导者？")),
        ("confirmed", phrase!("confirmed", "确认")),
        ("install", phrase!("snapshot", "快照")),
        ("request", phrase!("request", "请求")),
        ("done", phrase!("reply", "答复")),
        ("elsewhere", phrase!("ask another", "问别人")),
    ],
    answers: true,
    lesson: Some("log"),
    milestone: Some(Milestone {
        year: 2014,
        idea: phrase!(
            "Raft: one log for everybody, made to be understood.",
            "Raft：大家共用一份日志，为易懂而设计。"
        ),
        run: None,
    }),
};

impl Protocol for Raft {
    type Process = Server;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn inputs(&self, settings: &Settings) -> &'static [InputForm] {
        const CLIENTS: usize = 5;
        if settings::reads(settings).is_some() { ABOUT.inputs } else { &ABOUT.inputs[..CLIENTS] }
    }

    fn companions(&self, parameter: &str, value: &str) -> &'static [(&'static str, &'static str)] {
        match (parameter, value) {
            // A leader that begins with an entry of its own sends it with everything else, which hides these.
            ("bug", "count-old-terms" | "ack-whole-log") => &[("no-op", "off"), ("commands", "0")],
            ("bug", "members-too-soon") => &[("members", "4")],
            ("bug", "same-name-new-disk") => &[("members", "3")],
            _ => &[],
        }
    }

    fn process(&self, p: ProcessId, _: u32, settings: &Settings) -> Server {
        let disk = given::disk(settings.text(&LOGS), p.0);
        Server { disk, ..Server::new(settings::rules(settings)) }
    }

    fn monitors(&self, settings: &Settings) -> Vec<Box<dyn Monitor<Server>>> {
        let mut all = vec![
            invariant::<_, ElectionSafety>(),
            invariant::<_, AppendOnly>(),
            invariant::<_, LogMatching>(),
            invariant::<_, LeaderCompleteness>(),
            invariant::<_, TotalOrder<_>>(),
            crate::progress::monitor(),
        ];
        let reads = settings::reads(settings);
        if reads.is_some() {
            all.extend(consistency_monitors());
            all.extend(broadcast_monitors());
        }
        if reads == Some(Reads::Lease) {
            all.push(Box::new(lease::Promise::default()));
        }
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, BadInput> {
        let (name, value) = InputForm::read(ABOUT.inputs, text)?;
        let server = ProcessId(value);
        Ok(match name {
            "command" => Input::Command(Value(value)),
            "transfer" => Input::Transfer(server),
            "add" => Input::Add(server),
            "remove" => Input::Remove(server),
            "replace" => Input::Replace(server),
            _ => Input::Client(access::parse(&access::INPUTS, text)?),
        })
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}
