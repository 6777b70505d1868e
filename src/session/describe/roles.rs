//! The roles of processes, as their status modifies them.

use bivalent_engine::run::{Epoch, Protocol, ProtocolText};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::words::Language;
use bivalent_wire::{ReplicatedLogView, RoleKind, RoleView, say};

/// Returns the role of `p`. A crashed server loses its role and keeps its term. Of several
/// proposers, only the one with the highest ballot leads.
pub(crate) fn role(
    protocol: &AnyProtocol,
    all: &dyn GlobalState<AnyProcess>,
    p: ProcessId,
    language: Language,
) -> Option<RoleView> {
    let state = all.state_of(p);
    let standing = protocol.standing(state.process, p, all.processes());
    let role = standing.role.map(|it| RoleView::new(it.kind, it.title, language));
    let mut role = role.or_else(|| protocol.appearance(state.process, language).role)?;
    if let Some((word, number)) = standing.epoch.and_then(Epoch::tenure) {
        role = role.with_term(word, number, language);
    }
    if let (RoleKind::Candidate, Some(Epoch::Proposal(_))) = (role.kind, standing.epoch) {
        let is_ahead = |q| {
            let other = protocol.standing(all.state_of(q).process, q, all.processes());
            other.epoch.max(other.promised.map(Epoch::Proposal)) > standing.epoch
        };
        role.is_unelected = !state.status.is_down() && !all.ids().any(is_ahead);
        role.kind = if role.is_unelected { RoleKind::Leader } else { RoleKind::Follower };
    }
    // All replicas take part in a view change, but only the one whose turn it is stands to lead.
    if let (RoleKind::Candidate, Some(Epoch::View(view))) = (role.kind, standing.epoch) {
        let has_view = |q: &ProcessId| {
            protocol.standing(all.state_of(*q).process, *q, all.processes()).epoch.is_some()
        };
        let replicas = all.ids().filter(has_view).count() as u32;
        if view % replicas != p.0 {
            role.kind = RoleKind::Follower;
        }
    }
    if state.status.is_down() {
        role.title = say!(language, "crashed", "已崩溃");
        if role.kind != RoleKind::Client {
            role.kind = RoleKind::Follower;
        }
    }
    Some(role)
}

/// Returns the replicated log, with the role and status of each replica.
pub(crate) fn replicated_log(
    protocol: &AnyProtocol,
    all: &dyn GlobalState<AnyProcess>,
    language: Language,
) -> Option<ReplicatedLogView> {
    let mut log = protocol.replicated_log(all, language)?;
    for replica in &mut log.holders {
        let p = ProcessId(replica.process);
        replica.name = p.to_string();
        replica.status = all.state_of(p).status;
        replica.byzantine = all.state_of(p).is_byzantine;
        replica.role = role(protocol, all, p, language);
        if let Some(role) = replica.role.as_ref().filter(|_| replica.status.is_down()) {
            replica.leads = false;
            replica.part.clone_from(&role.title);
        }
    }
    Some(log)
}
