//! Correct delivery, judged by the lookups and puts of a run.

use super::monitors::{Evidence, unpromised_verdict};
use super::{
    LOOKUP, NodeState, Output, Overlay, OverlayProtocol, OverlayText, PeerProcess, Setup, State,
    World, key_ref, name,
};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits};
use bivalent_engine::run::{LookupResult, OverlayEvent, OverlayQueries};
use bivalent_engine::sim::{ProcessId, ProcessSet, SearchRequest, digest_of};
use bivalent_overlay::id::Id;
use bivalent_wire::property::CORRECT_DELIVERY;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

const HOLDS: Phrase = phrase!("No lookup has ended at a wrong node.", "没有查找停在错误的节点。");

/// Monitors that each lookup returns a node that owned its key at some step of the lookup. `caveat`
/// says when the overlay's paper does not promise that.
///
/// Only a lookup's first answer counts. A lookup that is routed around a slow node also continues
/// at that node, so its origin can get more answers later.
pub fn correct_delivery<P: OverlayText>(caveat: Phrase) -> Box<dyn Monitor<PeerProcess<P>>> {
    Box::new(Delivery {
        caveat,
        is_selected: false,
        setup: None,
        members: ProcessSet::default(),
        lookups: Vec::new(),
        violation: None,
    })
}

/// A node's part in the lookups of a key that are in progress.
#[derive(Clone, Hash)]
struct OpenLookup {
    node: ProcessId,
    key: Id,
    /// The owners of the key since the node's first request.
    owners: ProcessSet,
    /// The number of the node's pending requests for the key.
    pending: usize,
    /// The number of answers that the node may still expect. Monitors do not see inputs, so each
    /// additional pending request counts as a new lookup. A retry only replaces a request.
    unanswered: usize,
}

#[derive(Clone)]
struct Delivery<P: Overlay> {
    caveat: Phrase,
    is_selected: bool,
    /// `None` until the first process is seen.
    setup: Option<Arc<Setup<P>>>,
    /// The members that are up.
    members: ProcessSet,
    /// Sorted by node and key.
    lookups: Vec<OpenLookup>,
    violation: Option<(u32, Evidence)>,
}

fn is_live_member<P: Overlay>(state: NodeState<'_, P>) -> bool {
    !state.status.is_down() && state.process.is_member()
}

fn key_of(result: LookupResult) -> Id {
    Id(u128::from(result.key.0) << (Id::BITS - u32::BITS))
}

impl<P: Overlay> Delivery<P> {
    fn owner(&self, key: Id) -> Option<ProcessId> {
        let setup = self.setup.as_ref()?;
        self.members.iter().min_by_key(|member| P::owner_rank(key, setup.id(member.0)))
    }

    fn find(&self, node: ProcessId, key: Id) -> Result<usize, usize> {
        self.lookups.binary_search_by_key(&(node, key), |lookup| (lookup.node, lookup.key))
    }

    fn set_member(&mut self, node: ProcessId, is_member: bool) {
        if self.members.contains(node) == is_member {
            return;
        }
        self.members.set(node, is_member);
        for index in 0..self.lookups.len() {
            if let Some(owner) = self.owner(self.lookups[index].key) {
                self.lookups[index].owners.insert(owner);
            }
        }
    }

    /// Counts an answer to a request of `origin`. Returns false if all its lookups of the key have
    /// already been answered.
    fn count_answer(&mut self, origin: ProcessId, key: Id) -> bool {
        let Ok(index) = self.find(origin, key) else { return true };
        let lookup = &mut self.lookups[index];
        let is_expected = lookup.unanswered > 0;
        lookup.unanswered = lookup.unanswered.saturating_sub(1);
        is_expected
    }

    fn misdelivery(&self, origin: ProcessId, result: LookupResult) -> Option<Evidence> {
        let key = key_of(result);
        let (found, owner) = (result.found.filter(|_| !result.is_replica)?, self.owner(key)?);
        let was_owner =
            self.find(origin, key).is_ok_and(|index| self.lookups[index].owners.contains(found));
        let key = key_ref(key);
        (found != owner && !was_owner).then(|| {
            Evidence::new(move |language| {
                say!(
                    language,
                    "{origin} looked up key {key} and found {found}, but the key belongs to {owner}.",
                    "{origin} 查找键 {key}，得到的是 {found}，而这个键属于 {owner}。"
                )
            })
        })
    }
}

impl<P: OverlayText> Monitor<PeerProcess<P>> for Delivery<P> {
    fn property(&self) -> (&'static str, Phrase) {
        (CORRECT_DELIVERY, phrase!("correct delivery", "正确送达"))
    }

    fn on_output(&mut self, step: u32, node: ProcessId, output: &Output<P::Output>) {
        match OverlayProtocol::<P>::NEW.event(output) {
            Some(OverlayEvent::Joined) => self.set_member(node, true),
            Some(OverlayEvent::Finished(result)) if self.violation.is_none() => {
                let origin = result.origin.unwrap_or(node);

                // An origin that knows the answer itself has sent no request that could be counted.
                let is_local = match output {
                    Output::Lookup(trace) => trace.requests == 0,
                    _ => result.found == Some(origin),
                };
                if is_local || self.count_answer(origin, key_of(result)) {
                    self.violation =
                        self.misdelivery(origin, result).map(|evidence| (step, evidence));
                }
            }
            _ => {}
        }
    }

    fn on_state(&mut self, _: u32, node: ProcessId, state: NodeState<'_, P>) {
        self.setup.get_or_insert_with(|| state.process.setup.clone());
        for key in state.process.sought_keys() {
            if let Err(index) = self.find(node, key) {
                let owners = self.owner(key).into_iter().collect();
                self.lookups
                    .insert(index, OpenLookup { node, key, owners, pending: 0, unanswered: 0 });
            }
        }

        for lookup in self.lookups.iter_mut().filter(|lookup| lookup.node == node) {
            let pending = state.process.sought_keys().filter(|key| *key == lookup.key).count();
            lookup.unanswered += pending.saturating_sub(lookup.pending);
            lookup.pending = pending;
        }

        self.set_member(node, is_live_member(state));
    }

    fn on_step_end(&mut self, state: State<'_, P>) {
        if !self.lookups.is_empty() {
            let sought = World::new(state).sought_keys();
            self.lookups.retain(|lookup| sought.binary_search(&lookup.key).is_ok());
        }
    }

    fn input_digest(&self, outputs: &[Output<P::Output>], state: NodeState<'_, P>) -> Option<u128> {
        let sought: Vec<Id> = state.process.sought_keys().collect();
        Some(digest_of(&(outputs, is_live_member(state), sought)))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn search_traits(&self) -> SearchTraits {
        SearchTraits { is_on_request: !self.is_selected, ..SearchTraits::default() }
    }

    fn select(&mut self) {
        self.is_selected = true;
    }

    /// Offers lookups of the identifiers of the joining nodes, or else of all nodes.
    fn search_requests(&self, process: &PeerProcess<P>) -> Vec<SearchRequest> {
        let (space, count) = (&process.setup.space, process.setup.count());
        let first = if space.members < count { space.members } else { 0 };
        let keys = (first..count).map(|node| space.id(name(node)));
        keys.filter_map(|key| process.search_request(LOOKUP.name, key)).collect()
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    fn verdict(&self, _: State<'_, P>, language: Language) -> PropertyVerdict {
        unpromised_verdict(self.violation.as_ref(), HOLDS, self.caveat, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.members, &self.lookups, self.violation.is_some()))
    }
}
