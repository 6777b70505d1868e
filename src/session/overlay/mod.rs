//! The small overlays, which run on the common engine.
//!
//! [`SmallOverlay`] reads one from the log of its run: the latest `lookup` with its `route`, the latest
//! `join`, the `stored_keys`, the `upkeep`, and the nodes that are `cited` by a violation. For an
//! outcome, a `lookup_report` says how a lookup has gone, `repair` plans the maintenance, and
//! `failed_joins` finds the nodes that stay outside.

mod cited;
mod failed_joins;
mod join;
mod large_link;
mod lookup;
mod lookup_report;
mod repair;
mod route;
mod settings;
mod stored_keys;
mod upkeep;

pub(crate) use failed_joins::FailedJoins;
pub(crate) use join::{asked_to_join, is_repeated_join, joining_node};
pub(crate) use lookup::RequestKind;
pub(crate) use lookup_report::{DeadEnd, Lookup};
pub(crate) use repair::{
    Maintenance, Repair, at_rest, convergence, is_repaired, reconnects, resumption,
};
pub(crate) use route::ChoiceCache;
pub(crate) use settings::{
    add_node, has_new_identifiers, is_own_network, set_identifiers, set_overlay_parameter,
    settings_warnings,
};
pub(crate) use upkeep::{
    MAX_NAMED, asked_to_maintain, is_overlay_opening, repairs, repairs_itself, some_nodes,
};

use crate::run::{Cursor, Run};
use bivalent_engine::run::{IdSpace, OverlayQueries, ProtocolText};
use bivalent_engine::sim::{Action, Engine, GlobalState, ProcessId, ProcessSet};
use bivalent_protocols::AnyProcess;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus, PeerView};
use bivalent_wire::words::Language;

/// A run of a small overlay, with the identifiers of its nodes.
pub(crate) struct SmallOverlay<'a> {
    run: &'a Run,
    space: IdSpace,
    queries: &'static dyn OverlayQueries<AnyProcess>,
}

impl<'a> SmallOverlay<'a> {
    /// Returns `None` unless the run is of an overlay. It is inlined so that engines without
    /// overlays omit the code that uses the result.
    #[inline(always)]
    pub fn of(run: &'a Run) -> Option<Self> {
        Some(Self { run, space: run.id_space()?, queries: run.protocol().overlay()? })
    }

    /// Returns the nodes and keys of a state, without anything that only the log tells.
    fn bare_view(&self, state: &Engine<AnyProcess>) -> IdSpaceView {
        self.queries.view(&self.space, state, None, Language::English)
    }

    /// Returns the members that are up. `view` is that of the current step.
    fn live_members(&self, view: &IdSpaceView) -> ProcessSet {
        let is_member = |p: &ProcessId| view.nodes[p.0 as usize].is_member;
        let engine = self.run.engine();
        let members = (0..engine.processes()).map(ProcessId).filter(is_member);
        members.filter(|p| !engine.state_of(*p).status.is_down()).collect()
    }

    /// Returns the view of the current step.
    pub fn view(&self, choices: &ChoiceCache, language: Language) -> IdSpaceView {
        let engine = self.run.engine();
        let request = self.latest_key_request();
        let key = request.map(|request| request.key);
        let mut view = self.queries.view(&self.space, engine, key, language);
        for ((p, node), home) in
            (0..).map(ProcessId).zip(&mut view.nodes).zip(self.space.positions())
        {
            node.id = self.space.id(p);
            node.is_moved = engine.position(p) != home;
            node.is_named =
                self.space.is_named(p) || self.run.scenario().figure.name(p.0 as usize).is_some();
        }
        let routes = route::RouteExplainer { overlay: self, choices, language };
        let traced = request.and_then(|request| self.trace_lookup(request, &view));
        let (lookup, lookup_end) = traced.unzip();
        self.complete_keys(&mut view);
        if let (Some(request), Some(lookup)) = (request, &lookup) {
            view.route = routes.lookup(request, lookup);
        }
        view.cited = self.cited_nodes();
        if let (Some(request), Some(lookup), false) = (request, &lookup, view.cited.is_empty()) {
            view.is_lookup_aside = self.is_aside(lookup, request.step, lookup_end.flatten());
        }
        self.mark_eviction(&mut view);
        view.newcomer = self.newcomer(request);
        if view.cited.is_empty() {
            view.repair = self.repair_view(&view, lookup_end.flatten(), language);
        }
        if view.repair.as_ref().is_some_and(|repair| repair.hides_lookup) {
            view.route.clear();
        }
        if view.repair.is_none() && view.cited.is_empty() && view.digit_bits.is_some() {
            // A lookup that misses the new node matters more than its join.
            let missed = lookup.as_ref().filter(|lookup| {
                matches!(lookup.status, LookupStatus::Misdelivered | LookupStatus::Failed)
            });
            view.join = routes.latest_join(request).filter(|join| {
                missed.is_none_or(|lookup| lookup.key != self.space.id(ProcessId(join.node)))
            });
        }
        view.spread = self.spread(language);
        view.large_link = self.large_link(&view);
        IdSpaceView { format: self.space.format, is_tree: self.space.is_tree, lookup, ..view }
    }
}

/// Returns the step of the latest fault, join or lookup in an overlay, or else 0. The timeouts of
/// earlier moves would crowd its ring.
pub(crate) fn latest_overlay_move(run: &Run) -> u32 {
    let Some(overlay) = SmallOverlay::of(run) else { return 0 };
    let is_move = |action: &Action| !action.is_scheduling() && !overlay.is_maintenance(action);
    let mut past = run.past_interventions().iter();
    past.rfind(|done| is_move(&done.action)).map_or(0, |done| done.step)
}

/// Returns the nodes of an overlay, by process number.
pub(crate) fn nodes(now: &Cursor) -> Vec<PeerView> {
    let Some(space) = now.id_space() else { return Vec::new() };
    let queries = now.protocol().overlay();
    queries.map_or_default(|it| it.view(&space, now.engine(), None, Language::English).nodes)
}
