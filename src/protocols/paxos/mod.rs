//! Single-decree Paxos, as in L. Lamport, *Paxos Made Simple*, 2001, with the state variables of
//! *The Part-Time Parliament*, TOCS 16(2), 1998. In the latter, an acceptor votes only in the
//! ballot that it last promised; `acceptor=strict` selects that rule.
//!
//! The processes choose one value, although messages may be lost, duplicated, delayed or reordered,
//! and processes may crash and restart from stable storage.
//!
//! A single vote is not enough: it may split, and a crashed process may never answer. Paxos
//! therefore runs many ballots. Of n processes, p owns the ballots p + 1, p + 1 + n and so on.
//! Three conditions make them safe:
//!
//! * **B1**: each ballot has a unique number.
//! * **B2**: the quorums of any two ballots intersect. By default, quorums are majorities; `q1` and
//!   `q2` set the sizes for the two phases.
//! * **B3**: if any process in a ballot's quorum voted in an earlier ballot, the ballot has the
//!   value of the latest such ballot.
//!
//! A ballot has six steps ([`process::PaxosProcess`] has one handler per message):
//!
//! 1. A proposer picks a number higher than any that it has tried (`lastTried`) and sends
//!    *prepare*.
//! 2. If the number is higher than any that an acceptor has promised (`nextBal`), the acceptor
//!    promises not to vote in lower ballots and reports its latest vote (`prevVote`).
//! 3. With promises from a majority, the proposer takes the value that B3 requires, or otherwise
//!    its own. It sends *accept* to all, because the voters need not be the acceptors that
//!    promised.
//! 4. An acceptor votes unless it has promised a higher ballot. Its vote also promises this ballot.
//! 5. With votes from a majority, the value is chosen, and the proposer announces it.
//! 6. The learners persist the outcome.
//!
//! State is written to stable storage *before* any reply that depends on it is sent. Safety never
//! depends on timing, but progress does: two proposers can preempt each other forever. A
//! distinguished proposer (`elect=on`) prevents that. It is elected as in section 2.4 of *The
//! Part-Time Parliament*: the highest process ID heard from wins. With `learn=on`, a process that
//! has not heard the outcome for a long time starts a ballot to learn it, where the paper's
//! learners would ask. It keeps asking until it knows the outcome. With `backoff=on`, all waits
//! double in each round, so that they eventually exceed any constant message delay.
//!
//! Each injected bug in [`bugs`] breaks one rule. For each, a scenario violates
//! agreement with the bug and satisfies it without.
//!
//! # Files to read, in order
//!
//! 1. `messages.rs`: the five messages and the persistent state, with the papers' names.
//! 2. `process.rs`: the six steps, followed by retries and the distinguished proposer.
//! 3. `tests/ballots.rs`: the conditions B1, B2 and B3, as checks on a set of ballots.
//! 4. `bugs.rs`: the rule that each injected bug breaks.
//! 5. `lemmas.rs`: an outline of the safety proof, which the tests check in random runs.

pub mod bugs;
mod causes;
mod explanation;
mod labels;
#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod moments;
mod outcome;
mod outlook;
mod picture;
pub mod process;
mod properties;
mod rules;
mod settings;
mod state;
pub mod table;
mod termination;
#[cfg(test)]
mod tests;
mod text;
mod values;

use crate::shared::chosen::one_value_chosen;
use crate::shared::content;
use bivalent_engine::check::{Monitor, Value, consensus_monitors};
use bivalent_engine::run::{
    Epoch, Guarantee, InputError, InputSpec, Milestone, Protocol, ProtocolInfo, ProtocolSettings,
    Role, Scenario, ScenarioSpec, Standing, Survivor,
};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::{RoleKind, phrase};
use messages::Input;
use process::{PaxosProcess, ProposerState};
use settings::{
    ACCEPTOR, BACKOFF, BALLOTS, BUG, ELECT, LEARN, PROMISE_QUORUM, PROPOSERS, RETRY, SPREAD,
    VALUES, VOTE_QUORUM, configured_quorums, process_config,
};

#[derive(Clone, Copy, Debug, Default)]
pub struct Paxos;

/// The highest round that a request can name.
const MAX_ROUND: u32 = 999_999;

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "paxos",
    title: phrase!("Paxos", "Paxos"),
    summary: phrase!(
        "Processes crash and messages get lost, yet no two values are ever chosen.",
        "进程会崩溃，消息会丢失，却绝不会选定两个值。",
    ),
    paper: "Lamport, The Part-Time Parliament, TOCS 16(2), 1998; \
        Paxos Made Simple, 2001",
    parameters: &[
        PROPOSERS,
        VALUES,
        BUG,
        ELECT,
        LEARN,
        ACCEPTOR,
        RETRY,
        SPREAD,
        BALLOTS,
        PROMISE_QUORUM,
        VOTE_QUORUM,
        BACKOFF,
    ],
    inputs: &[
        InputSpec::new("propose", phrase!("propose a value", "提议一个值"))
            .with_number(phrase!("value", "值"), 999),
        InputSpec::new("ballot", phrase!("start a ballot", "发起新的一轮")),
    ],
    kinds: &[
        ("prepare", phrase!("prepare", "准备")),
        ("promise", phrase!("promise", "承诺")),
        ("accept", phrase!("accept", "接受请求")),
        ("accepted", phrase!("accepted", "已接受")),
        ("chosen", phrase!("chosen", "已选定")),
        ("here", phrase!("heartbeat", "心跳")),
        ("suggest", phrase!("suggest", "建议")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Network, ViewKind::Grid),
    lesson: Some("paxos"),
    milestone: Some(Milestone {
        year: 1998,
        idea: phrase!(
            "Paxos: consensus that stays safe despite crashes and delays.",
            "Paxos：崩溃和延迟都不影响安全性的共识。"
        ),
        run: None,
    }),
};

const WAITING: Role = Role::new(
    RoleKind::Follower,
    phrase!("proposer", "提案者"),
    phrase!("becomes a proposer", "成为提案者"),
);
const PROPOSING: Role = Role { kind: RoleKind::Candidate, ..WAITING };
const DISTINGUISHED: Role = Role {
    kind: RoleKind::Leader,
    entered: phrase!("becomes the distinguished proposer", "成为主提案者"),
    left: Some(phrase!("is no longer the distinguished proposer", "不再是主提案者")),
    ..PROPOSING
};
const ONLY_ACCEPTING: Role = Role::new(
    RoleKind::Follower,
    phrase!("acceptor", "接受者"),
    phrase!("stops proposing", "不再提案"),
);

impl Protocol for Paxos {
    type Process = PaxosProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::paxos::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> PaxosProcess {
        PaxosProcess::new(process_config(p, n, settings))
    }

    fn standing(&self, process: &PaxosProcess, p: ProcessId, _: u32) -> Standing {
        let (role, ballot) = match process.proposer {
            ProposerState::Preparing { ballot, .. } | ProposerState::Proposing { ballot, .. } => {
                (&PROPOSING, Some(ballot))
            }
            _ if process.own_value.is_some() && process.disk.outcome.is_none() => (&WAITING, None),
            ProposerState::Idle => (&ONLY_ACCEPTING, None),
        };
        Standing {
            role: Some(if process.leader == Some(p) { &DISTINGUISHED } else { role }),
            epoch: ballot.map(Epoch::Proposal),
            promised: process.disk.promised,
            ..Standing::default()
        }
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let proposers = scenario.settings.get(&PROPOSERS).min(scenario.processes);
        let survivor = (proposers > 0).then_some(Survivor {
            among: ProcessSet::from_count(proposers),
            failure: phrase!("every proposer crashes", "所有提案者都崩溃"),
            assumption: phrase!("a proposer survives", "至少有一个提案者存活"),
            consequence: phrase!(
                "The other processes have no value of their own.",
                "其他进程没有自己的值可以提议。"
            ),
        });
        // A requested value is lost in a restart, so it suffices only where none is tolerated.
        let is_requested =
            !scenario.settings.is_on(&LEARN) && scenario.count_requests(&["propose"]) > 0;
        let unmet = (proposers == 0 && !is_requested)
            .then_some(phrase!("a process starts with a value", "有进程带着初始值启动"));
        // Without learning, a process that misses the announcement never asks for it.
        let base = match scenario.settings.is_on(&LEARN) {
            true => Guarantee {
                max_faulty: scenario.processes
                    - configured_quorums(&scenario.settings, scenario.processes).larger(),
                ..Guarantee::with_majority(TERMINATION, scenario.processes)
            },
            false => Guarantee::despite_delays(TERMINATION),
        };
        vec![Guarantee { survivor, unmet, ..base }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<PaxosProcess>>> {
        let mut all = consensus_monitors();
        all.push(one_value_chosen());
        all
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        if let Some((request, round)) = text.split_once(".r")
            && let Ok(round @ 1..=MAX_ROUND) = round.parse()
        {
            return Ok(match self.parse_input(request)? {
                Input::Propose(value) => Input::StartRound(round, Some(value)),
                _ => Input::StartRound(round, None),
            });
        }
        if let Some(value) = text.strip_prefix("propose.").and_then(values::of_letter) {
            return Ok(Input::Propose(value));
        }
        Ok(match InputSpec::parse(ABOUT.inputs, text)? {
            ("propose", value) => Input::Propose(Value(value)),
            _ => Input::StartBallot,
        })
    }
}
