//! Multi-Paxos: the replicated log of L. Lamport, *The Part-Time Parliament*, TOCS 16(2), 1998,
//! section 3, and *Paxos Made Simple*, 2001, section 3. Details that these leave open follow the
//! Paxos summary in the user study of D. Ongaro, *Consensus: Bridging Theory and Practice*, 2014.
//!
//! The servers replicate a log and run one instance of Paxos ([`crate::paxos`]) for each slot.
//!
//! * **Phase 1 runs once per leader.** A would-be leader picks a ballot higher than any that it
//!   knows and sends one prepare for *all* open slots. Each server's promise lists what it has
//!   accepted in them. Promises from a majority make it leader.
//! * **Phase 2 runs per slot.** The leader first re-proposes the reported values in its own ballot
//!   and fills gaps with no-ops. After that, a command takes one round trip.
//! * A value is **chosen** once a majority has accepted it in the same ballot. Slots can be chosen
//!   in any order but are applied in order.
//! * **Learning.** The leader announces the index up to which all slots are chosen. A server that
//!   accepted a slot in the leader's ballot knows its value. Any other server requests it.
//!
//! Safety does not depend on a unique leader. To keep leadership stable, a server waits as long as
//! it hears from a leader, and the server with the highest ID has the shortest timeout. With
//! `backoff=on`, the timeouts double in each round until a leader is established.
//!
//! A server persists its state before it sends a reply that depends on it.

mod causes;
mod durability;
mod initial_logs;
#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod picture;
pub mod process;
mod progress;
mod properties;
mod settings;
#[cfg(test)]
mod tests;
mod text;

use crate::shared::broadcast::{TotalOrder, broadcast_monitors};
use crate::shared::{access, content};
use crate::shared::{roles, service};
use bivalent_engine::check::{Monitor, Value, consistency_monitors, invariant_monitor};
use bivalent_engine::run::{Epoch, Standing};
use bivalent_engine::run::{
    Guarantee, InputError, InputSpec, Milestone, Parameter, Protocol, ProtocolInfo,
    ProtocolSettings, Scenario, ScenarioSpec,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::{AGREEMENT, PROGRESS, VALIDITY};
use messages::Input;
use process::Server;
use properties::SlotAgreement;
use settings::{BACKOFF, BUG, CLIENTS, COMMANDS, HEARTBEATS, INITIAL_LOGS, OPERATIONS, TIMEOUT};

#[derive(Clone, Copy, Debug, Default)]
pub struct MultiPaxos;

/// The inputs of a server, followed by those of its client, if there are clients.
const INPUTS: [InputSpec; 4] = [
    service::SUBMIT_COMMAND_INPUT,
    InputSpec::new("lead", phrase!("start phase 1", "发起第一阶段")),
    access::INPUTS[0],
    access::INPUTS[1],
];

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "multi-paxos",
    title: phrase!("Multi-Paxos", "Multi-Paxos"),
    summary: phrase!(
        "A replicated log in which each slot is decided by Paxos.",
        "复制日志，每个槽位都由 Paxos 决定。",
    ),
    paper: "Lamport, Paxos Made Simple, SIGACT News 32(4), 2001, section 3; The Part-Time Parliament, TOCS 16(2), 1998, \
        section 3",
    parameters: &[
        COMMANDS,
        INITIAL_LOGS,
        BUG,
        CLIENTS,
        OPERATIONS,
        TIMEOUT,
        HEARTBEATS,
        Parameter::OPERATION_PAUSE,
        BACKOFF,
    ],
    inputs: &INPUTS,
    kinds: &[
        ("prepare", phrase!("prepare", "准备")),
        ("promise", phrase!("promise", "承诺")),
        ("accept", phrase!("accept", "接受请求")),
        ("accepted", phrase!("accepted", "已接受")),
        ("refused", phrase!("reject", "拒绝")),
        ("heartbeat", phrase!("heartbeat", "心跳")),
        ("behind", phrase!("catch-up request", "追赶请求")),
        ("chosen", phrase!("chosen", "已选定")),
        ("request", phrase!("request", "请求")),
        ("done", phrase!("reply", "应答")),
        ("elsewhere", phrase!("redirect", "重定向")),
    ],
    is_store: true,
    presentation: Presentation::new(ViewKind::Network, ViewKind::Log)
        .with_leader(phrase!("leader", "领导者")),
    lesson: Some("log"),
    milestone: Some(Milestone {
        year: 2001,
        idea: phrase!(
            "Multi-Paxos: run phase 1 once, and agree on a whole log.",
            "Multi-Paxos：第一阶段只需一次，就能对整份日志达成一致。"
        ),
        run: Some(""),
    }),
};

impl Protocol for MultiPaxos {
    type Process = Server;

    const SCENARIOS: &'static [ScenarioSpec] = content::multi_paxos::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
        const FIRST_CLIENT_INPUT: usize = 2;
        if settings::has_clients(settings) {
            ABOUT.inputs
        } else {
            &ABOUT.inputs[..FIRST_CLIENT_INPUT]
        }
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> Server {
        let disk = initial_logs::initial_disk(settings.text_value(&INITIAL_LOGS), p, n);
        Server { disk, ..Server::new(settings::server_config(settings)) }
    }

    fn standing(&self, server: &Server, _: ProcessId, _: u32) -> Standing {
        let standing = match server.role {
            process::Role::Preparing { .. } => Standing::of_role(&roles::CANDIDATE),
            _ => roles::leader_or_not(server.is_leader(), &roles::LEADER),
        };
        standing.in_epoch(Epoch::Ballot(server.ballot().unwrap_or(server.disk.promised)))
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let has_heartbeats = settings::server_config(&scenario.settings).heartbeats;
        vec![Guarantee {
            unmet: (!has_heartbeats)
                .then_some(phrase!("leaders send heartbeats", "领导者会发送心跳")),
            requests: Some(("command", 6)),
            related: &[AGREEMENT, VALIDITY],
            ..Guarantee::with_majority(PROGRESS, scenario.processes)
        }]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<Server>>> {
        let mut all = vec![
            invariant_monitor::<_, SlotAgreement>(),
            invariant_monitor::<_, TotalOrder<_>>(),
            crate::shared::progress::progress_monitor(),
        ];
        if settings::has_clients(settings) {
            all.extend(consistency_monitors());
            all.extend(broadcast_monitors());
        }
        all.push(crate::shared::chosen::one_value_chosen());
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        let (name, value) = InputSpec::parse(ABOUT.inputs, text)?;
        Ok(match name {
            "command" => Input::Command(Value(value)),
            "lead" => Input::Lead,
            _ => Input::Client(access::parse_input(&access::INPUTS, text)?),
        })
    }
}
