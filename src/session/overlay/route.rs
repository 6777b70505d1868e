//! Explains the hops of a small overlay's latest lookup, and dates the spread of its latest event.

use super::SmallOverlay;
use super::lookup::KeyRequest;
use bivalent_engine::run::{LoggedEffect, OverlayEvent};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::overlays::identifiers::LookupTrace;
use bivalent_wire::overlays::routing::{RoutedHop, RoutingChoice, SpreadView, Transit};
use bivalent_wire::words::Language;
use std::cell::RefCell;

/// The number of latest steps in which the messages of a membership event are sought.
const SPREAD_STEPS: u32 = 5000;

/// The number of choices that are remembered: enough for a lookup that asks every node, and a join.
const CACHED_CHOICES: usize = 256;

/// The sending of a request, and the language of its explanation.
#[derive(Clone, Copy, PartialEq)]
struct Sending {
    branch: u32,
    step: u32,
    ends: (ProcessId, ProcessId),
    key: u32,
    language: Language,
}

/// The choices of the routes that were shown last. Each needs a replay, which is too slow to repeat
/// for every view.
#[derive(Default)]
pub(crate) struct ChoiceCache(RefCell<Vec<(Sending, RoutingChoice)>>);

/// Explains the hops of lookups and joins in one language.
pub(super) struct RouteExplainer<'a> {
    pub overlay: &'a SmallOverlay<'a>,
    pub choices: &'a ChoiceCache,
    pub language: Language,
}

impl RouteExplainer<'_> {
    /// Returns the requests of a lookup so far, without repetitions.
    pub fn lookup(&self, request: KeyRequest, lookup: &LookupTrace) -> Vec<RoutedHop> {
        let overlay = self.overlay;
        let state: &dyn GlobalState<_> = overlay.run.machine().engine();
        let hop = |(step, ends): (u32, (ProcessId, ProcessId))| {
            let (from, to) = ends;
            let mut on_link = state.messages().filter(|(_, it)| (it.id.from, it.to) == ends);
            let transit = if lookup.hops.contains(&(from.0, to.0)) {
                Transit::Delivered
            } else if on_link.any(|(_, it)| overlay.is_hop_of(request, from, it.message)) {
                Transit::InFlight
            } else {
                Transit::Lost
            };
            RoutedHop { transit, ..self.hop(step, ends, request.key) }
        };
        overlay.requests_sent(request).into_iter().map(hop).collect()
    }

    /// Explains a request for `key` that was sent in `step`. The caller fills in its fate.
    pub fn hop(&self, step: u32, ends: (ProcessId, ProcessId), key: u32) -> RoutedHop {
        let Self { overlay, choices, language } = *self;
        let (run, (from, to)) = (overlay.run.machine(), ends);
        let sending = Sending { branch: overlay.run.branch_id(), step, ends, key, language };
        let mut cache = choices.0.borrow_mut();
        let known = cache.iter().find(|(known, _)| *known == sending);
        let choice = known.map(|(_, choice)| choice.clone()).unwrap_or_else(|| {
            let state = run.engine_at(step);
            let choice =
                overlay.queries.explain_hop(&state, ends, key, language).unwrap_or_default();
            if cache.len() == CACHED_CHOICES {
                cache.clear();
            }
            cache.push((sending, choice.clone()));
            choice
        });
        let latency = run.log().latency(from, to, step).0;
        RoutedHop { from: from.0, to: to.0, transit: Transit::Lost, latency, choice }
    }
}

impl SmallOverlay<'_> {
    /// Returns the step, the sender and the receiver of each request of a lookup.
    fn requests_sent(&self, request: KeyRequest) -> Vec<(u32, (ProcessId, ProcessId))> {
        let log = self.run.log();
        let target = self.space.key_ref(request.key);
        let mut sent: Vec<(u32, (ProcessId, ProcessId))> = Vec::new();
        for step in request.step..=self.run.current_step() {
            for effect in log.effects(step) {
                match effect {
                    LoggedEffect::Sent { id, to, message, .. }
                    | LoggedEffect::Lost { id, to, message, origin: None, .. }
                        if self.is_hop_of(request, id.from, message) =>
                    {
                        let is_reached = id.from == request.origin
                            || sent.iter().any(|(_, ends)| ends.1 == id.from);
                        if is_reached && !sent.iter().any(|(_, ends)| *ends == (id.from, *to)) {
                            sent.push((step, (id.from, *to)));
                        }
                    }
                    LoggedEffect::Output(p, output) => {
                        if let Some(OverlayEvent::Finished(it)) = self.queries.event(output)
                            && (it.key, it.origin.unwrap_or(*p)) == (target, request.origin)
                            && (*p == request.origin || sent.iter().any(|(_, ends)| ends.1 == *p))
                        {
                            return sent;
                        }
                    }
                    _ => {}
                }
            }
        }
        sent
    }

    pub(super) fn spread(&self, language: Language) -> Option<SpreadView> {
        let run = self.run.machine();
        let numbers = run.step().saturating_sub(SPREAD_STEPS)..=run.step();
        let steps = || numbers.clone().flat_map(|number| run.log().reactions(number)).collect();
        let mut spread = self.queries.spread(&steps, run.engine(), language)?;
        for node in &mut spread.informed {
            node.time = node.step.and_then(|step| Some(run.log().step_record(step)?.time.0));
        }
        Some(spread)
    }
}
