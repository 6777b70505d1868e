//! Follows the latest lookup of a small overlay through the log, and judges its result.

use super::SmallOverlay;
use bivalent_engine::run::{LoggedEffect, LookupResult, OverlayEvent};
use bivalent_engine::sim::{Action, Event, GlobalState, Process, ProcessId, ProcessSet};
use bivalent_protocols::AnyProcess;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus, LookupTrace, PeerView};

/// The number of steps after its request for which a lookup is shown.
pub(crate) const MAX_LOOKUP_STEPS: u32 = 5000;

/// A lookup, put or get that a node has accepted.
#[derive(Clone, Copy)]
pub(crate) struct KeyRequest {
    pub step: u32,
    pub origin: ProcessId,
    pub key: u32,
    pub kind: RequestKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RequestKind {
    Lookup,
    Put,
    Get,
}

impl RequestKind {
    /// Returns the kind of a request that names a key.
    pub fn of(action: &Action) -> Self {
        match action {
            Action::Input(_, request) if request.starts_with("put.") => Self::Put,
            Action::Input(_, request) if request.starts_with("get.") => Self::Get,
            _ => Self::Lookup,
        }
    }
}

/// A change of a node's membership.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    Join,
    Leave,
    Crash,
}

impl SmallOverlay<'_> {
    pub(super) fn latest_key_request(&self) -> Option<KeyRequest> {
        let now = self.run.current_step();
        let past = self.run.past_interventions().iter().rev();
        past.take_while(|it| now - it.step < MAX_LOOKUP_STEPS).find_map(|intervention| {
            let (origin, key) = self.run.requested_key(&self.space, &intervention.action)?;
            let (step, kind) = (intervention.step, RequestKind::of(&intervention.action));
            self.is_accepted(step).then_some(KeyRequest { step, origin, key, kind })
        })
    }

    /// True if the request of a step has reached its node, and was not rejected.
    pub(super) fn is_accepted(&self, step: u32) -> bool {
        let log = self.run.log();
        let is_rejection =
            |it: &_| matches!(it, &LoggedEffect::Ignored(..) | &LoggedEffect::Rejected(..));
        log.intervention(step).is_some() && !log.effects(step).iter().any(is_rejection)
    }

    /// True if a message is a hop of the request, and not of another node's request for its key.
    pub(super) fn is_hop_of(
        &self,
        request: KeyRequest,
        sender: ProcessId,
        message: &<AnyProcess as Process>::Message,
    ) -> bool {
        self.queries.lookup_key(message) == Some(self.space.key_ref(request.key))
            && self.queries.lookup_origin(message).unwrap_or(sender) == request.origin
    }

    /// Returns the progress of a request, and the step of its answer if it has one. `overlay` is that
    /// of the current step.
    pub(super) fn trace_lookup(
        &self,
        request: KeyRequest,
        overlay: &IdSpaceView,
    ) -> Option<(LookupTrace, Option<u32>)> {
        let run = self.run.machine();
        let KeyRequest { step: start, origin, key, .. } = request;
        let (log, target) = (run.log(), self.space.key_ref(key));
        let mut lookup = LookupTrace { key, origin: origin.0, ..LookupTrace::default() };
        for step in start..=self.run.current_step() {
            let effects = log.effects(step);
            if let Event::Deliver { id, to, origin } = log.step_record(step)?.event
                && let Some(sent) = log.sent_message(origin).filter(|sent| sent.step >= start)
                && self.is_hop_of(request, id.from, sent.message)
                && !effects
                    .iter()
                    .any(|it| matches!(it, LoggedEffect::Lost { id: lost, .. } if *lost == id))
                && !lookup.hops.contains(&(id.from.0, to.0))
            {
                lookup.hops.push((id.from.0, to.0));
            }
            let result = log.outputs(step).find_map(|(p, output)| {
                let OverlayEvent::Finished(it) = self.queries.event(output)? else {
                    return None;
                };
                // An earlier lookup of the same key can end at a node that this one has not reached.
                let is_reached = p == origin || lookup.hops.iter().any(|hop| hop.1 == p.0);
                (is_reached && it.key == target && it.origin.unwrap_or(p) == origin).then_some(it)
            });
            let Some(LookupResult { found, is_replica, is_absent, .. }) = result else { continue };

            // A get that misses a stored value has failed, whatever it was told.
            let is_stored = overlay.keys.iter().any(|it| it.key == key && !it.is_lost());
            if is_absent && is_stored || !is_absent && found.is_none() {
                return Some((LookupTrace { status: LookupStatus::Failed, ..lookup }, Some(step)));
            }
            lookup.is_absent = is_absent;
            let Some(found) = found else {
                return Some((LookupTrace { status: LookupStatus::Correct, ..lookup }, Some(step)));
            };

            let owners = self.owners_during(request, step, &overlay.nodes);
            let has_value = is_replica && !is_absent;
            let (status, true_owner) = match has_value || owners.contains(&found) {
                true => (LookupStatus::Correct, None),
                false => (LookupStatus::Misdelivered, owners.last().map(|owner| owner.0)),
            };
            let answered = LookupTrace { owner: Some(found.0), status, true_owner, ..lookup };
            return Some((answered, Some(step)));
        }
        if !self.queries.is_lookup_active(&self.space, run.engine(), key) {
            lookup.status = LookupStatus::Failed;
        }
        Some((lookup, None))
    }

    /// Returns the successive owners of a key from its request to the step `end`. A lookup that
    /// overlaps with a join or a crash may return any of them.
    fn owners_during(&self, request: KeyRequest, end: u32, nodes: &[PeerView]) -> Vec<ProcessId> {
        let mut members = self.members_before(request.step, nodes);
        let owner = |members| self.queries.key_owner(&self.space, request.key, members);
        let mut owners = Vec::from_iter(owner(members));
        for (p, change) in (request.step..=end).flat_map(|step| self.membership_changes(step)) {
            members.set(p, change == Change::Join);
            owners.extend(owner(members));
        }
        owners
    }

    /// Returns the live members before a step. It reasons back from the current step, because reading
    /// the whole log of a long run is slow.
    fn members_before(&self, step: u32, nodes: &[PeerView]) -> ProcessSet {
        let engine = self.run.engine();
        let later: Vec<_> =
            (step..=self.run.current_step()).flat_map(|it| self.membership_changes(it)).collect();
        let was_member = |p: &ProcessId| {
            let (is_down, is_member) =
                (engine.state_of(*p).status.is_down(), nodes[p.0 as usize].is_member);
            let mut own = later.iter().filter(|it| it.0 == *p).map(|it| it.1);
            match (own.next(), own.next()) {
                (None, _) if !is_down => is_member,
                (None, _) | (Some(Change::Join), _) => false,
                (Some(Change::Leave), _) => true,
                (Some(Change::Crash), None) if is_down => is_member,
                // A restart has erased whether the node had joined.
                (Some(Change::Crash), _) => {
                    let mut earlier = (0..step)
                        .rev()
                        .flat_map(|it| self.membership_changes(it).into_iter().rev());
                    earlier
                        .find(|it| it.0 == *p)
                        .map_or(p.0 < self.space.members, |it| it.1 == Change::Join)
                }
            }
        };
        (0..engine.processes()).map(ProcessId).filter(was_member).collect()
    }

    /// Returns the changes of membership in a step, in order.
    fn membership_changes(&self, step: u32) -> Vec<(ProcessId, Change)> {
        let log = self.run.log();
        let mut changes = Vec::new();
        if let Some(&Action::Crash(p)) = log.intervention(step) {
            changes.push((p, Change::Crash));
        }
        changes.extend(log.effects(step).iter().filter_map(|effect| match effect {
            LoggedEffect::CrashedMidStep(p) => Some((*p, Change::Crash)),
            LoggedEffect::Output(p, output) => match self.queries.event(output)? {
                OverlayEvent::Joined => Some((*p, Change::Join)),
                OverlayEvent::Left => Some((*p, Change::Leave)),
                _ => None,
            },
            _ => None,
        }));
        changes
    }
}
