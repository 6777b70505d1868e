//! Multi-Paxos: the log of L. Lamport, *The Part-Time Parliament*, TOCS 16(2), 1998, section 3, and *Paxos Made Simple*,
//! 2001, section 3. What these leave open follows the exam sheet of D. Ongaro, *Consensus: Bridging Theory and Practice*,
//! 2014.
//!
//! Servers keep one log, and agree on each place of it by Paxos ([`crate::paxos`]).
//!
//! * **Phase 1, once.** Who wants to lead takes a ballot above all that it knows, and asks for promises for *all* places that
//!   are open at once. Each server tells what it has accepted there. With the promises of a majority it leads.
//! * **Phase 2, place by place.** The leader first proposes again what it was told, under its own ballot, and fills gaps with
//!   empty entries. From then on a command takes one round trip.
//! * **Chosen** is what a majority accepted in one ballot. Places can be chosen in any order. They are applied in order.
//! * **Learning.** The leader tells up to where all is chosen. Who accepted its proposal there in the same ballot knows
//!   what; who did not asks for it.
//!
//! Who leads does not matter for what is promised: several may. So that one lasts, the others wait as long as they hear
//! it, and the one with the highest number waits shortest.
//!
//! A server answers only when what the answer rests on is on its disk.

mod fate;
mod given;
pub mod messages;
pub mod process;
mod properties;
mod scenarios;
mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::access;
use crate::broadcast::{TotalOrder, broadcast_monitors};
use crate::service;
use bivalent_engine::check::{Monitor, Value, consistency_monitors, invariant};
use bivalent_engine::run::{
    About, BadInput, BuiltIn, InputForm, Milestone, Parameter, Protocol, Settings,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;
use messages::Input;
use process::Server;
use properties::OneValue;
use settings::{BUG, CLIENTS, COMMANDS, HEARTBEATS, LOGS, OPERATIONS, TIMEOUT};

#[derive(Clone, Copy, Debug, Default)]
pub struct MultiPaxos;

/// What a server can be asked. After those come what its client can be asked, if there are clients.
const INPUTS: [InputForm; 4] = [
    service::COMMAND,
    InputForm {
        name: "lead",
        title: phrase!("have it lead", "让它领导"),
        number: None,
        high: 0,
        is_process: false,
    },
    access::INPUTS[0],
    access::INPUTS[1],
];

pub const ABOUT: About = About {
    name: "multi-paxos",
    title: phrase!("Multi-Paxos", "Multi-Paxos"),
    summary: phrase!(
        "One log for everybody, each place of it decided by Paxos.",
        "大家共用一份日志，每一处都由 Paxos 决定。",
    ),
    paper: "Lamport, Paxos Made Simple, SIGACT News 32(4), 2001, section 3; The Part-Time Parliament, TOCS 16(2), 1998, \
        section 3",
    parameters: &[COMMANDS, LOGS, BUG, CLIENTS, OPERATIONS, TIMEOUT, HEARTBEATS, Parameter::PAUSE],
    inputs: &INPUTS,
    kinds: &[
        ("prepare", phrase!("prepare", "准备")),
        ("promise", phrase!("promise", "承诺")),
        ("accept", phrase!("accept", "接受请求")),
        ("accepted", phrase!("accepted", "已接受")),
        ("refused", phrase!("refused", "拒绝")),
        ("heartbeat", phrase!("heartbeat", "心跳")),
        ("behind", phrase!("what was chosen?", "选定了什么？")),
        ("chosen", phrase!("chosen", "已选定")),
        ("request", phrase!("request", "请求")),
        ("done", phrase!("reply", "答复")),
        ("elsewhere", phrase!("ask another", "问别人")),
    ],
    answers: true,
    lesson: Some("log"),
    milestone: Some(Milestone {
        year: 2001,
        idea: phrase!(
            "Multi-Paxos: ask for promises once, and agree on a whole log.",
            "Multi-Paxos：只请求一次承诺，就能对整份日志达成一致。"
        ),
        run: Some(""),
    }),
};

impl Protocol for MultiPaxos {
    type Process = Server;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn inputs(&self, settings: &Settings) -> &'static [InputForm] {
        const CLIENTS: usize = 2;
        if settings::has_clients(settings) { ABOUT.inputs } else { &ABOUT.inputs[..CLIENTS] }
    }

    fn process(&self, p: ProcessId, n: u32, settings: &Settings) -> Server {
        let disk = given::disk(settings.text(&LOGS), p, n);
        Server { disk, ..Server::new(settings::rules(settings)) }
    }

    fn monitors(&self, settings: &Settings) -> Vec<Box<dyn Monitor<Server>>> {
        let mut all = vec![
            invariant::<_, OneValue>(),
            invariant::<_, TotalOrder<_>>(),
            crate::progress::monitor(),
        ];
        if settings::has_clients(settings) {
            all.extend(consistency_monitors());
            all.extend(broadcast_monitors());
        }
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, BadInput> {
        let (name, value) = InputForm::read(ABOUT.inputs, text)?;
        Ok(match name {
            "command" => Input::Command(Value(value)),
            "lead" => Input::Lead,
            _ => Input::Client(access::parse(&access::INPUTS, text)?),
        })
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}
