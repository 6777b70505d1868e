//! The latest lookup of an overlay, with the nodes that it has missed and the reason why it fails.

use super::SmallOverlay;
use super::lookup::RequestKind;
use crate::recent::Recent;
use crate::run::{Cursor, Run};
use bivalent_engine::run::{LoggedEffect, OverlayEvent, ProtocolText, Scenario, Trigger};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_protocols::peers::ACK;
use bivalent_wire::overlays::identifiers::{LookupStatus, LookupTrace};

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
    pub fn of_run(run: &Run) -> Option<Self> {
        let overlay = SmallOverlay::of(run)?;
        let (request, machine) = (overlay.latest_key_request()?, run.machine());
        let mut view = overlay.bare_view(machine.engine());
        let (trace, ended) = overlay.trace_lookup(request, &view)?;

        overlay.complete_keys(&mut view);
        let is_value_lost =
            trace.is_absent && view.keys.iter().any(|it| it.key == trace.key && it.is_lost());

        let last_steps = ended.into_iter().flat_map(|step| machine.log().reactions(step));
        let replicas = last_steps.flat_map(|step| step.outputs).find_map(|output| {
            let OverlayEvent::Finished(it) = overlay.queries.event(output)? else { return None };
            (it.key == overlay.space.key_ref(request.key)).then_some(it.replicas)
        });

        let steps = (request.step..=machine.step()).flat_map(|step| machine.log().reactions(step));
        let mut asked = ProcessSet::default();
        let mut retry = None;
        for step in steps {
            let is_timeout = matches!(step.trigger, Trigger::Timer(_));
            for (to, message) in step.sent {
                if overlay.is_hop_of(request, step.process, message) {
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
        cursor.id_space()?;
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

/// The reason why the last node that a lookup has reached gives it no result.
pub(crate) enum DeadEnd {
    Joining(ProcessId),
    LostAnswer(ProcessId),
}

impl DeadEnd {
    /// Examines the latest lookup of a run, which has failed.
    pub fn find(run: &Run) -> Option<Self> {
        let overlay = SmallOverlay::of(run)?;
        let (request, machine) = (overlay.latest_key_request()?, run.machine());
        let log = machine.log();

        let (arrival, last) = (request.step..=machine.step()).rev().find_map(|step| {
            let reaction = log.reactions(step).next()?;
            let Trigger::Message(from, message) = reaction.trigger else { return None };
            overlay.is_hop_of(request, from, message).then_some((step, reaction.process))
        })?;

        let loses_answer = |step: u32| {
            log.effects(step).iter().any(|effect| {
                let LoggedEffect::Lost { to, message, origin, .. } = effect else { return false };
                let sent = origin.map_or(step, |index| log.step_of_effect(index));
                sent == arrival && *to == request.origin && run.protocol().kind(message).0 != ACK.0
            })
        };
        if (arrival..=machine.step()).any(loses_answer) {
            return Some(Self::LostAnswer(last));
        }

        let then = overlay.bare_view(&machine.engine_at(arrival));
        // A node that has left is no member either.
        let mut outputs =
            (0..arrival).flat_map(|step| log.outputs(step)).filter(|(p, _)| *p == last);
        let has_left = outputs.any(|(_, it)| overlay.queries.event(it) == Some(OverlayEvent::Left));
        (!then.nodes[last.0 as usize].is_member && !has_left).then_some(Self::Joining(last))
    }
}
