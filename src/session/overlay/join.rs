//! Follows the latest join of a small overlay through the log.

use super::SmallOverlay;
use super::lookup::{KeyRequest, MAX_LOOKUP_STEPS};
use super::route::RouteExplainer;
use bivalent_engine::run::{Intervention, LoggedEffect, OverlayEvent, Step};
use bivalent_engine::sim::{Action, GlobalState, ProcessId};
use bivalent_protocols::AnyProcess;
use bivalent_wire::overlays::routing::{JoinView, RoutedHop, RoutingChoice, Transit};
use bivalent_wire::say;
use std::ops::RangeInclusive;

impl SmallOverlay<'_> {
    /// Returns the recent steps in which a join takes the place of the latest lookup: those after it,
    /// and that of a join which the lookup only tests, by asking for the new node's identifier.
    fn join_steps(&self, lookup: Option<KeyRequest>) -> RangeInclusive<u32> {
        let now = self.run.current_step();
        let oldest = now.saturating_sub(MAX_LOOKUP_STEPS);
        let Some(lookup) = lookup else { return oldest..=now };

        // Others may find the new node only after some maintenance, as in Chord.
        let earlier =
            self.run.scenario().interventions.iter().take_while(|it| it.step < lookup.step);
        let previous = earlier.filter(|it| !self.is_maintenance(&it.action)).last();
        let tested = previous.filter(|previous| {
            self.is_accepted(previous.step)
                && asked_to_join(&previous.action).is_some_and(|p| self.space.id(p) == lookup.key)
        });
        tested.map_or(lookup.step + 1, |join| join.step.max(oldest))..=now
    }

    /// True if an action is a request that neither names a key nor changes the membership.
    pub(super) fn is_maintenance(&self, action: &Action) -> bool {
        let Action::Input(_, request) = action else { return false };
        let changes_membership = request == "leave" || asked_to_join(action).is_some();
        !changes_membership && self.run.requested_key(&self.space, action).is_none()
    }

    /// Returns the node that was asked to join last, unless a lookup has taken its place.
    pub(super) fn newcomer(&self, lookup: Option<KeyRequest>) -> Option<u32> {
        let recent = self.join_steps(lookup);
        self.run.scenario().interventions.iter().rev().find_map(|intervention| {
            let p = asked_to_join(&intervention.action)?;
            (recent.contains(&intervention.step) && self.is_accepted(intervention.step))
                .then_some(p.0)
        })
    }

    /// Returns a contact across the ring from a new identifier, if joins are routed. The nearest
    /// node would be a neighbour on the ring, and leave no route to see.
    pub fn distant_contact(&self, id: u32) -> Option<ProcessId> {
        let view = self.bare_view(self.run.engine());
        view.digit_bits?;
        let far_side = self.space.format.after(id, self.space.format.last() / 3);
        let members = self.live_members(&view);
        members.iter().min_by_key(|p| self.space.format.distance(far_side, self.space.id(*p)))
    }
}

impl RouteExplainer<'_> {
    /// Describes the latest attempt of a routed join, unless a lookup has taken its place.
    pub fn latest_join(&self, lookup: Option<KeyRequest>) -> Option<JoinView> {
        let Self { overlay, language, .. } = *self;
        let run = overlay.run.machine();
        let (start, joiner) = overlay.join_steps(lookup).rev().find_map(|step| {
            run.log().effects(step).iter().find_map(|effect| match effect {
                LoggedEffect::Sent { id, message, .. }
                | LoggedEffect::Lost { id, message, origin: None, .. } => {
                    (overlay.queries.joiner(message) == Some(id.from)).then_some((step, id.from))
                }
                _ => None,
            })
        })?;
        let mut steps = Vec::new();
        for step in (start..=run.step()).flat_map(|number| run.log().reactions(number)) {
            let mut events = step.outputs.iter().filter_map(|output| overlay.queries.event(output));
            let is_last =
                step.process == joiner && events.any(|event| matches!(event, OverlayEvent::Joined));
            steps.push(step);
            if is_last {
                break;
            }
        }
        let route = self.join_route(joiner, &steps);
        steps.retain(|step| step.process == joiner);
        Some(JoinView { route, ..overlay.queries.routed_join(steps, run.engine(), language)? })
    }

    /// Returns the requests of a join in `steps`, without repetitions.
    fn join_route(&self, joiner: ProcessId, steps: &[Step<'_, AnyProcess>]) -> Vec<RoutedHop> {
        let Self { overlay, language, .. } = *self;
        let is_request = |message| overlay.queries.joiner(message) == Some(joiner);
        let mut route: Vec<RoutedHop> = Vec::new();
        for step in steps {
            let from = step.process;
            if let Some((sender, message)) = step.received()
                && is_request(message)
                && let Some(hop) = hop_between(&mut route, sender, from)
            {
                hop.transit = Transit::Delivered;
            }
            for &(to, message) in &step.sent {
                if is_request(message)
                    && (from == joiner || route.iter().any(|hop| hop.to == from.0))
                    && hop_between(&mut route, from, to).is_none()
                {
                    route.push(self.hop(step.number, (from, to), overlay.space.id(joiner)));
                }
            }
        }
        let state: &dyn GlobalState<_> = overlay.run.engine();
        for (_, envelope) in state.messages() {
            if is_request(envelope.message)
                && let Some(hop) = hop_between(&mut route, envelope.id.from, envelope.to)
                && hop.transit == Transit::Lost
            {
                hop.transit = Transit::InFlight;
            }
        }
        if let Some(first) = route.first_mut() {
            let contact = ProcessId(first.to);
            let why = say!(
                language,
                "{joiner} asks {contact} to route a request, with its own identifier as the key.",
                "{joiner} 请 {contact} 路由一个请求，键就是它自己的标识符。"
            );
            let rule = say!(language, "contact", "引导节点");
            first.choice = RoutingChoice { rule, why, ..RoutingChoice::default() };
        }
        route
    }
}

/// Returns the node that an action asks to join.
pub(crate) fn asked_to_join(action: &Action) -> Option<ProcessId> {
    let Action::Input(p, request) = action else { return None };
    request.starts_with("join").then_some(*p)
}

/// True if an intervention asks a node to join that was asked or restarted earlier in `all`.
pub(crate) fn is_repeated_join(request: &Intervention, all: &[Intervention]) -> bool {
    let Some(p) = asked_to_join(&request.action) else { return false };
    let mut earlier = all.iter().take_while(|done| done.step < request.step);
    earlier.any(|done| joining_node(&done.action) == Some(p))
}

/// Returns the node whose join an action starts, by a request or by a restart.
pub(crate) fn joining_node(action: &Action) -> Option<ProcessId> {
    match action {
        Action::Recover(p, _) => Some(*p),
        _ => asked_to_join(action),
    }
}

fn hop_between(route: &mut [RoutedHop], from: ProcessId, to: ProcessId) -> Option<&mut RoutedHop> {
    route.iter_mut().find(|hop| (hop.from, hop.to) == (from.0, to.0))
}
