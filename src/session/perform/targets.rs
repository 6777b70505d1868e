//! Evaluates the targets of buttons, such as `{leader}`, and their guards, at the current step.

use super::{PerformError, is_request};
use crate::OpenRun;
use crate::command_number::unused_command;
use crate::describe::roles::role;
use bivalent_engine::run::{LoggedEffect, Protocol, ProtocolText, Purpose};
use bivalent_engine::sim::{Action, GlobalState, LocalState, MessageId, ProcessId, Time};
use bivalent_protocols::AnyProcess;
use bivalent_protocols::shared::screen::Guard;
use bivalent_wire::overlays::identifiers::{LookupStatus, LookupTrace};
use bivalent_wire::words::{Language, Phrase, VALUE_LETTERS};
use bivalent_wire::{ProcessStatus, RoleKind, phrase};
use std::cmp::Reverse;

const NO_PROCESS: Phrase = phrase!(
    "No suitable process is running. Restart one, or undo an action.",
    "没有合适的进程在运行。请重启一个进程，或撤销一个操作。"
);
const NO_LEADER: Phrase = phrase!(
    "No process leads, and none takes over. Repair a fault, or undo an action.",
    "现在没有领导者，也没有进程接任。请修复一个故障，或撤销一个操作。"
);
const NO_CLIENT: Phrase = phrase!(
    "No client is running. Restart one, or add one in the settings.",
    "没有客户端在运行。请重启一个客户端，或在设置中添加。"
);
const NO_MESSAGE: Phrase = phrase!(
    "No such message is sent in this run. Repair a fault, or undo an action.",
    "这次运行不会发出这种消息。请修复一个故障，或撤销一个操作。"
);
const NO_ROUTE: Phrase = phrase!(
    "There is no route through another node. Look up a key first.",
    "还没有经过其他节点的路由，请先查找一个键。"
);
const NO_IDENTIFIER: Phrase = phrase!(
    "Every identifier is taken. Increase the identifier bits in the settings.",
    "所有标识符都已被占用，请在设置中增加标识符的位数。"
);

/// The largest value that every protocol accepts in a request.
const MAX_VALUE: u32 = 999;

/// The bits of a byte in the order in which they are flipped.
const BITS: [u32; 8] = [6, 3, 0, 5, 2, 7, 4, 1];

/// 2³² divided by the golden ratio. Its multiples spread evenly over a ring.
const GOLDEN_STRIDE: u32 = 0x9E37_79B9;

impl OpenRun {
    /// Replaces each target in a template by its value.
    pub(super) fn fill(&self, template: &str) -> Result<String, PerformError> {
        let mut text = String::new();
        for part in template.split('{') {
            match part.split_once('}') {
                Some((target, rest)) => {
                    let value = self.resolve(target).map_err(PerformError::Unavailable)?;
                    text.extend([&value, rest]);
                }
                None => text.push_str(part),
            }
        }
        Ok(text)
    }

    /// True if each count or parameter of the guard has its value.
    pub(crate) fn satisfies(&self, guard: Guard) -> bool {
        let network = self.tree.current_run().engine().network();
        guard.iter().all(|&(name, expected)| {
            let count = match name {
                "servers" => self.servers().count(),
                "down" => self.servers().filter(|p| self.local(*p).status.is_down()).count(),
                "byzantine" => self.byzantine_servers().count(),
                "requests" => self.request_count(),
                "partitioned" => usize::from(!network.cuts.is_empty()),
                _ => {
                    let mut all = self.scenario().settings.all_values();
                    return all
                        .any(|(parameter, value)| parameter.name == name && value == expected);
                }
            };
            expected.parse() == Ok(count)
        })
    }

    fn resolve(&self, target: &str) -> Result<String, Phrase> {
        if let Some(kind) = target.strip_prefix("message") {
            let kind = kind.strip_prefix(':');
            let latest =
                self.messages_in_flight(kind).min_by_key(|(id, sent)| (Reverse(*sent), *id));
            return latest.map(|(id, _)| id.to_string()).ok_or(NO_MESSAGE);
        }
        let scenario = self.scenario();
        let requests = self.request_count();
        Ok(match target {
            "value" if self.goal().purpose == Purpose::Log => self.unused_command().to_string(),
            "value" => self.unused_value().to_string(),
            "letter" => {
                let named = self.value_names(Language::English).len() as u32;
                let value = self.unused_value().max(named);
                let letter = VALUE_LETTERS.chars().nth(value as usize - 1);
                letter.map_or_else(|| value.to_string(), String::from)
            }
            "bit" => BITS[requests % BITS.len()].to_string(),
            "seed" => scenario.seed.wrapping_add(1).to_string(),
            "key" => {
                let format = self.id_space().ok_or(NO_ROUTE)?.format;
                let fraction = GOLDEN_STRIDE.wrapping_mul(requests as u32);
                format.write(fraction >> (u32::BITS - format.bits))
            }
            "free-id" => self.free_identifier().ok_or(NO_IDENTIFIER)?,
            "accomplices" => {
                let mut running = self.running_servers().into_iter();
                let recruit = running.find(|p| self.local(*p).behaviour.is_none());
                let group = self.byzantine_servers().chain([recruit.ok_or(NO_PROCESS)?]);
                group.map(|p| p.0.to_string()).collect::<Vec<_>>().join("-")
            }
            _ => self.resolve_process(target)?.0.to_string(),
        })
    }

    fn resolve_process(&self, target: &str) -> Result<ProcessId, Phrase> {
        let interventions = &self.scenario().interventions;
        let running = || self.running_servers().into_iter();
        let follows = |p: &ProcessId| !self.has_role(*p, RoleKind::Leader);
        match target {
            "leader" => self.reachable_leader().ok_or(NO_LEADER),
            "follower" => running().find(follows).ok_or(NO_PROCESS),
            "first" => running().next().ok_or(NO_PROCESS),
            "second" => running().take(2).next_back().ok_or(NO_PROCESS),
            "last" => running().max_by_key(follows).ok_or(NO_PROCESS),
            "any" => running().rev().cycle().nth(interventions.len()).ok_or(NO_PROCESS),
            "client" => {
                let is_client = |p: &ProcessId| self.has_role(*p, RoleKind::Client);
                self.scenario().ids().filter(is_client).find(|p| self.is_up(*p)).ok_or(NO_CLIENT)
            }
            "crashed" => {
                let mut crashed = interventions.iter().filter_map(|done| match done.action {
                    Action::Crash(p) if p.0 < self.scenario().processes => Some(p),
                    _ => None,
                });
                crashed.rfind(|p| self.local(*p).status == ProcessStatus::Crashed).ok_or(NO_PROCESS)
            }
            "restarted" => match interventions.last().map(|last| &last.action) {
                Some(Action::Recover(p, _)) => Ok(*p),
                _ => Err(NO_PROCESS),
            },
            "hop" => {
                let LookupTrace { hops, origin, owner, .. } =
                    self.finished_lookup().ok_or(NO_ROUTE)?;
                let visited = hops.into_iter().map(|(_, to)| ProcessId(to));
                let others = visited.filter(|p| p.0 != origin && self.is_up(*p));
                others.max_by_key(|p| Some(p.0) != owner).ok_or(NO_ROUTE)
            }
            _ => Err(NO_PROCESS),
        }
    }

    fn request_count(&self) -> usize {
        self.scenario().interventions.iter().filter(|done| is_request(&done.action)).count()
    }

    fn local(&self, p: ProcessId) -> LocalState<'_, AnyProcess> {
        self.tree.current_run().engine().state_of(p)
    }

    fn is_up(&self, p: ProcessId) -> bool {
        self.local(p).status == ProcessStatus::Up
    }

    fn has_role(&self, p: ProcessId, kind: RoleKind) -> bool {
        let engine = self.tree.current_run().engine();
        role(self.protocol(), engine, p, Language::English).is_some_and(|role| role.kind == kind)
    }

    /// Returns the processes that are not clients.
    pub(super) fn servers(&self) -> impl Iterator<Item = ProcessId> {
        self.scenario().ids().filter(|p| !self.has_role(*p, RoleKind::Client))
    }

    fn byzantine_servers(&self) -> impl Iterator<Item = ProcessId> {
        self.servers().filter(|p| self.local(*p).behaviour.is_some())
    }

    /// Returns the servers that are up. In an overlay, these are among the initial members.
    fn running_servers(&self) -> Vec<ProcessId> {
        let members = self.id_space().map_or(u32::MAX, |space| space.members);
        self.servers().filter(|p| p.0 < members && self.is_up(*p)).collect()
    }

    /// Returns the leader with the highest term, among those that are not cut off from all others.
    fn reachable_leader(&self) -> Option<ProcessId> {
        let (scenario, network) = (self.scenario(), self.tree.current_run().engine().network());
        let n = scenario.processes;
        let is_isolated = |p| n > 1 && scenario.ids().all(|q| q == p || network.is_cut(p, q));
        let leaders = scenario.ids().filter(|p| self.has_role(*p, RoleKind::Leader));
        leaders
            .filter(|p| self.is_up(*p) && !is_isolated(*p))
            .max_by_key(|p| self.protocol().standing(self.local(*p).process, *p, n).epoch)
    }

    /// Returns the messages on their way to another running process, optionally of one kind, with
    /// the times at which they were sent.
    pub(super) fn messages_in_flight(
        &self,
        kind: Option<&str>,
    ) -> impl Iterator<Item = (MessageId, Time)> {
        let engine = self.tree.current_run().engine();
        engine.configuration().buffer.iter().filter_map(move |(key, envelope)| {
            let has_kind =
                kind.is_none_or(|kind| self.protocol().kind(&envelope.message).0 == kind);
            let is_awaited = envelope.to != envelope.id.from && self.is_up(envelope.to);
            (has_kind && is_awaited).then(|| (envelope.id, engine.delivery_state(key).sent))
        })
    }

    /// Returns an overlay's latest lookup, if it has ended.
    fn finished_lookup(&self) -> Option<LookupTrace> {
        let space = self.id_space()?;
        let request = self.latest_key_request(&space)?;
        let engine = self.tree.current_run().engine();
        let overlay = self.protocol().overlay(&space, engine, None, Language::English);
        let (lookup, _) = self.trace_lookup(&space, request, &overlay)?;
        (lookup.status != LookupStatus::Running).then_some(lookup)
    }

    pub(crate) fn unused_command(&self) -> u32 {
        unused_command(self.scenario(), self.tree.current_run().state())
    }

    /// Returns a number above those of all requests and of the initial proposals.
    pub(crate) fn unused_value(&self) -> u32 {
        let scenario = self.scenario();
        let requested = scenario.interventions.iter().filter_map(|done| match &done.action {
            Action::Input(_, request) => request.rsplit_once('.')?.1.parse::<u32>().ok(),
            _ => None,
        });
        let initial = self.tree.current_run().log().effects(0).iter();
        let proposed = initial.filter_map(|effect| match effect {
            LoggedEffect::Output(_, output) => {
                self.protocol().values(output).1.map(|value| value.0)
            }
            _ => None,
        });
        requested.chain(proposed).max().unwrap_or(0) % MAX_VALUE + 1
    }

    /// Returns the identifier near the middle of the largest gap between an overlay's nodes.
    fn free_identifier(&self) -> Option<String> {
        let space = self.id_space()?;
        let gap_after = |id: u32| {
            let others = space.ids.iter().filter(|other| **other != id);
            others.map(|other| space.format.distance(id, *other)).min()
        };
        let (gap, id) = space.ids.iter().filter_map(|id| Some((gap_after(*id)?, *id))).max()?;

        // In the exact middle, only a tie-break would explain where Pastry's join ends.
        let offset = (gap.saturating_sub(1) / 2).max(1);
        (gap > 1).then(|| space.format.write(space.format.after(id, offset)))
    }
}
