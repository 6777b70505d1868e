//! The latest lookup of an overlay, with the nodes that it has missed and the reason why it fails.

use super::lookup::RequestKind;
use crate::OpenRun;
use crate::recent::Recent;
use crate::run::cursor::Cursor;
use bivalent_engine::run::{
    IdSpace, LoggedEffect, OverlayEvent, Protocol, ProtocolText, Scenario, Trigger,
};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_protocols::parts::ID_SPACES;
use bivalent_protocols::peers::ACK;
use bivalent_wire::overlays::identifiers::{LookupStatus, LookupTrace};
use bivalent_wire::words::Language;

thread_local! {
    /// The lookups that were last read. Each costs a replay, and every trial of a move asks again.
    static READ: Recent<Scenario, Option<Lookup>> = const { Recent::new() };
}

/// The latest lookup of an overlay.
#[derive(Clone)]
pub(crate) struct Lookup {
    pub trace: LookupTrace,
    pub kind: RequestKind,
    /// The step of its request.
    pub started: u32,
    /// The step of its answer.
    pub ended: Option<u32>,
    /// True for a get that has found no value, because no live node has it any more.
    pub is_value_lost: bool,
    /// The nodes that have acknowledged a put, in an overlay with replicas.
    pub replicas: ProcessSet,
    /// The nodes to which it was sent, but which it has not reached.
    pub missed: ProcessSet,
    /// The sender and the receiver of the last hop that was sent on a timeout.
    pub retry: Option<(ProcessId, ProcessId)>,
}

impl Lookup {
    pub fn of_run(run: &OpenRun) -> Option<Self> {
        let space = run.id_space()?;
        let request = run.latest_key_request(&space)?;
        let (protocol, machine) = (run.protocol(), run.tree.current_run());
        let mut overlay = protocol.overlay(&space, machine.engine(), None, Language::English);
        let (trace, ended) = run.trace_lookup(&space, request, &overlay)?;

        run.complete_keys(&space, &mut overlay);
        let is_value_lost =
            trace.is_absent && overlay.keys.iter().any(|it| it.key == trace.key && it.is_lost());

        let last_steps = ended.into_iter().flat_map(|step| machine.log().reactions(step));
        let replicas = last_steps.flat_map(|step| step.outputs).find_map(|output| {
            let OverlayEvent::Finished(it) = protocol.overlay_event(output)? else { return None };
            (it.key == space.key_ref(request.key)).then_some(it.replicas)
        });

        let steps = (request.step..=machine.step()).flat_map(|step| machine.log().reactions(step));
        let mut asked = ProcessSet::default();
        let mut retry = None;
        for step in steps {
            let is_timeout = matches!(step.trigger, Trigger::Timer(_));
            for (to, message) in step.sent {
                if run.is_hop_of(&space, request, step.process, message) {
                    asked.insert(to);
                    if is_timeout {
                        retry = Some((step.process, to));
                    }
                }
            }
        }
        let missed = asked.without(trace.hops.iter().map(|(_, to)| ProcessId(*to)).collect());
        Some(Self {
            trace,
            kind: request.kind,
            started: request.step,
            ended,
            is_value_lost,
            replicas: replicas.unwrap_or_default(),
            missed,
            retry,
        })
    }

    pub fn at(cursor: &Cursor) -> Option<Self> {
        id_space(cursor)?;
        let read = |_: &Scenario| Self::of_run(&*cursor.replay()?);
        READ.with(|known| known.get_or(cursor.scenario_here(), read))
    }

    pub fn is_running(&self) -> bool {
        self.trace.status == LookupStatus::Running
    }

    pub fn origin(&self) -> ProcessId {
        ProcessId(self.trace.origin)
    }

    /// True if a request has not reached its node, or has timed out.
    pub fn has_missed_node(&self) -> bool {
        !self.missed.is_empty() || self.retry.is_some()
    }

    pub fn involves(&self, p: ProcessId) -> bool {
        let LookupTrace { hops, owner, origin, .. } = &self.trace;
        self.missed.contains(p)
            || *origin == p.0
            || *owner == Some(p.0)
            || hops.iter().any(|(_, to)| *to == p.0)
    }
}

/// Inlined so that engines without overlays omit the code that uses the result.
#[inline(always)]
pub(crate) fn id_space(cursor: &Cursor) -> Option<IdSpace> {
    if !ID_SPACES.is_linked() {
        return None;
    }
    cursor.protocol().id_space(cursor.scenario.processes, &cursor.scenario.settings)
}

/// The reason why the last node that a lookup has reached gives it no result.
pub(crate) enum DeadEnd {
    Joining(ProcessId),
    LostAnswer(ProcessId),
}

impl DeadEnd {
    /// Examines the latest lookup of a run, which has failed.
    pub fn find(run: &OpenRun) -> Option<Self> {
        let space = run.id_space()?;
        let request = run.latest_key_request(&space)?;
        let (protocol, machine) = (run.protocol(), run.tree.current_run());
        let log = machine.log();

        let (arrival, last) = (request.step..=machine.step()).rev().find_map(|step| {
            let reaction = log.reactions(step).next()?;
            let Trigger::Message(from, message) = reaction.trigger else { return None };
            run.is_hop_of(&space, request, from, message).then_some((step, reaction.process))
        })?;

        let loses_answer = |step: u32| {
            log.effects(step).iter().any(|effect| {
                let LoggedEffect::Lost { to, message, origin, .. } = effect else { return false };
                let sent = origin.map_or(step, |index| log.step_of_effect(index));
                sent == arrival && *to == request.origin && protocol.kind(message).0 != ACK.0
            })
        };
        if (arrival..=machine.step()).any(loses_answer) {
            return Some(Self::LostAnswer(last));
        }

        let then = protocol.overlay(&space, &machine.engine_at(arrival), None, Language::English);
        // A node that has left is no member either.
        let has_left = (0..arrival).flat_map(|step| log.effects(step)).any(|effect| {
            let LoggedEffect::Output(p, output) = effect else { return false };
            *p == last && protocol.overlay_event(output) == Some(OverlayEvent::Left)
        });
        (!then.nodes[last.0 as usize].is_member && !has_left).then_some(Self::Joining(last))
    }
}
