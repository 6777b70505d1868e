//! Evaluates the targets of buttons, such as `{leader}`, and their guards, at the current step.

use super::PerformError;
use crate::actions::{is_request, unused_command};
use crate::describe::role;
use crate::outcome::proposals_up_to;
use crate::overlay::Lookup;
use crate::run::Run;
use bivalent_engine::run::{Protocol, ProtocolText, Purpose};
use bivalent_engine::sim::{Action, GlobalState, LocalState, MessageId, ProcessId, Time};
use bivalent_protocols::AnyProcess;
use bivalent_protocols::shared::screen::Guard;
use bivalent_wire::overlays::identifiers::LookupTrace;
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

/// Replaces each target in a template by its value.
pub(super) fn fill(run: &Run, template: &str) -> Result<String, PerformError> {
    let mut text = String::new();
    for part in template.split('{') {
        match part.split_once('}') {
            Some((target, rest)) => {
                let value = resolve(run, target).map_err(PerformError::Unavailable)?;
                text.extend([&value, rest]);
            }
            None => text.push_str(part),
        }
    }
    Ok(text)
}

/// True if each count or parameter of the guard has its value.
pub(crate) fn satisfies(run: &Run, guard: Guard) -> bool {
    let network = run.engine().network();
    guard.iter().all(|&(name, expected)| {
        let count = match name {
            "servers" => servers(run).count(),
            "down" => servers(run).filter(|p| local(run, *p).status.is_down()).count(),
            "byzantine" => byzantine_servers(run).count(),
            "requests" => request_count(run),
            "partitioned" => usize::from(!network.cuts.is_empty()),
            _ => {
                let mut all = run.scenario().settings.all_values();
                return all.any(|(parameter, value)| parameter.name == name && value == expected);
            }
        };
        expected.parse() == Ok(count)
    })
}

fn resolve(run: &Run, target: &str) -> Result<String, Phrase> {
    if let Some(kind) = target.strip_prefix("message") {
        let kind = kind.strip_prefix(':');
        let latest = messages_in_flight(run, kind).min_by_key(|(id, sent)| (Reverse(*sent), *id));
        return latest.map(|(id, _)| id.to_string()).ok_or(NO_MESSAGE);
    }
    let scenario = run.scenario();
    let requests = request_count(run);
    Ok(match target {
        "value" if run.goal().purpose == Purpose::Log => {
            unused_command(scenario, run.machine().state()).to_string()
        }
        "value" => unused_value(run).to_string(),
        "letter" => {
            let named = run.value_names(Language::English).len() as u32;
            let value = unused_value(run).max(named);
            let letter = VALUE_LETTERS.chars().nth(value as usize - 1);
            letter.map_or_else(|| value.to_string(), String::from)
        }
        "bit" => BITS[requests % BITS.len()].to_string(),
        "seed" => scenario.seed.wrapping_add(1).to_string(),
        "key" => {
            let format = run.id_space().ok_or(NO_ROUTE)?.format;
            let fraction = GOLDEN_STRIDE.wrapping_mul(requests as u32);
            format.write(fraction >> (u32::BITS - format.bits))
        }
        "free-id" => free_identifier(run).ok_or(NO_IDENTIFIER)?,
        "accomplices" => {
            let mut running = running_servers(run).into_iter();
            let recruit = running.find(|p| local(run, *p).behaviour.is_none());
            let group = byzantine_servers(run).chain([recruit.ok_or(NO_PROCESS)?]);
            group.map(|p| p.0.to_string()).collect::<Vec<_>>().join("-")
        }
        _ => resolve_process(run, target)?.0.to_string(),
    })
}

fn resolve_process(run: &Run, target: &str) -> Result<ProcessId, Phrase> {
    let interventions = &run.scenario().interventions;
    let running = || running_servers(run).into_iter();
    let follows = |p: &ProcessId| !has_role(run, *p, RoleKind::Leader);
    match target {
        "leader" => reachable_leader(run).ok_or(NO_LEADER),
        "follower" => running().find(follows).ok_or(NO_PROCESS),
        "first" => running().next().ok_or(NO_PROCESS),
        "second" => running().take(2).next_back().ok_or(NO_PROCESS),
        "last" => running().max_by_key(follows).ok_or(NO_PROCESS),
        "any" => running().rev().cycle().nth(interventions.len()).ok_or(NO_PROCESS),
        "client" => {
            let is_client = |p: &ProcessId| has_role(run, *p, RoleKind::Client);
            run.scenario().ids().filter(is_client).find(|p| is_up(run, *p)).ok_or(NO_CLIENT)
        }
        "crashed" => {
            let mut crashed = interventions.iter().filter_map(|done| match done.action {
                Action::Crash(p) if p.0 < run.scenario().processes => Some(p),
                _ => None,
            });
            crashed.rfind(|p| local(run, *p).status == ProcessStatus::Crashed).ok_or(NO_PROCESS)
        }
        "restarted" => match interventions.last().map(|last| &last.action) {
            Some(Action::Recover(p, _)) => Ok(*p),
            _ => Err(NO_PROCESS),
        },
        "hop" => {
            let finished = Lookup::of_run(run).filter(|lookup| !lookup.is_running());
            let LookupTrace { hops, origin, owner, .. } = finished.ok_or(NO_ROUTE)?.trace;
            let visited = hops.into_iter().map(|(_, to)| ProcessId(to));
            let others = visited.filter(|p| p.0 != origin && is_up(run, *p));
            others.max_by_key(|p| Some(p.0) != owner).ok_or(NO_ROUTE)
        }
        _ => Err(NO_PROCESS),
    }
}

fn request_count(run: &Run) -> usize {
    run.scenario().interventions.iter().filter(|done| is_request(&done.action)).count()
}

fn local(run: &Run, p: ProcessId) -> LocalState<'_, AnyProcess> {
    run.engine().state_of(p)
}

fn is_up(run: &Run, p: ProcessId) -> bool {
    local(run, p).status == ProcessStatus::Up
}

fn has_role(run: &Run, p: ProcessId, kind: RoleKind) -> bool {
    let engine = run.engine();
    role(run.protocol(), engine, p, Language::English).is_some_and(|role| role.kind == kind)
}

/// Returns the processes that are not clients.
pub(super) fn servers(run: &Run) -> impl Iterator<Item = ProcessId> {
    run.scenario().ids().filter(|p| !has_role(run, *p, RoleKind::Client))
}

fn byzantine_servers(run: &Run) -> impl Iterator<Item = ProcessId> {
    servers(run).filter(|p| local(run, *p).behaviour.is_some())
}

/// Returns the servers that are up. In an overlay, these are among the initial members.
fn running_servers(run: &Run) -> Vec<ProcessId> {
    let members = run.id_space().map_or(u32::MAX, |space| space.members);
    servers(run).filter(|p| p.0 < members && is_up(run, *p)).collect()
}

/// Returns the leader with the highest term, among those that are not cut off from all others.
fn reachable_leader(run: &Run) -> Option<ProcessId> {
    let (scenario, network) = (run.scenario(), run.engine().network());
    let n = scenario.processes;
    let is_isolated = |p| n > 1 && scenario.ids().all(|q| q == p || network.is_cut(p, q));
    let leaders = scenario.ids().filter(|p| has_role(run, *p, RoleKind::Leader));
    leaders
        .filter(|p| is_up(run, *p) && !is_isolated(*p))
        .max_by_key(|p| run.protocol().standing(local(run, *p).process, *p, n).epoch)
}

/// Returns the messages on their way to another running process, optionally of one kind, with
/// the times at which they were sent.
pub(super) fn messages_in_flight(
    run: &Run,
    kind: Option<&str>,
) -> impl Iterator<Item = (MessageId, Time)> {
    let engine = run.engine();
    engine.configuration().buffer.iter().filter_map(move |(key, envelope)| {
        let has_kind = kind.is_none_or(|kind| run.protocol().kind(&envelope.message).0 == kind);
        let is_awaited = envelope.to != envelope.id.from && is_up(run, envelope.to);
        (has_kind && is_awaited).then(|| (envelope.id, engine.delivery_state(key).sent))
    })
}

/// Returns a number above those of all requests and of the initial proposals.
pub(crate) fn unused_value(run: &Run) -> u32 {
    let scenario = run.scenario();
    let requested = scenario.interventions.iter().filter_map(|done| match &done.action {
        Action::Input(_, request) => request.rsplit_once('.')?.1.parse::<u32>().ok(),
        _ => None,
    });
    let proposed = proposals_up_to(run, 0).into_iter().map(|(_, value)| value.0);
    requested.chain(proposed).max().unwrap_or(0) % MAX_VALUE + 1
}

/// Returns the identifier near the middle of the largest gap between an overlay's nodes.
fn free_identifier(run: &Run) -> Option<String> {
    let space = run.id_space()?;
    let gap_after = |id: u32| {
        let others = space.ids.iter().filter(|other| **other != id);
        others.map(|other| space.format.distance(id, *other)).min()
    };
    let (gap, id) = space.ids.iter().filter_map(|id| Some((gap_after(*id)?, *id))).max()?;

    // In the exact middle, only a tie-break would explain where Pastry's join ends.
    let offset = (gap.saturating_sub(1) / 2).max(1);
    (gap > 1).then(|| space.format.write(space.format.after(id, offset)))
}
