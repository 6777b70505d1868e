//! The property that stored values can be retrieved, for the storage with one copy per key.

use super::Outcome;
use crate::peers::monitors::{Evidence, unpromised_verdict};
use crate::peers::{
    GET, NodeState, Output, Overlay, PUT, PeerProcess, State, World, key_ref, to_number,
};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits};
use bivalent_engine::sim::{ProcessId, ProcessSet, SearchRequest, digest_of};
use bivalent_overlay::id::Id;
use bivalent_wire::property::RETRIEVABLE;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

const EMPTY: Phrase = phrase!("No value has been stored yet.", "还没有存入任何值。");
const HOLDS: Phrase = phrase!(
    "No stored value is lost, and no get has missed one.",
    "已存入的值都没有丢失，也没有读取落空。"
);
const CAVEAT: Phrase = phrase!(
    "The paper does not promise this without replication.",
    "没有副本时，论文不保证数据不丢。"
);

/// Monitors that no stored value is lost, and that a get which begins after a put finds its value.
pub fn retrievable<P: Overlay>() -> Box<dyn Monitor<PeerProcess<P>>> {
    Box::new(Retrievable::default())
}

#[derive(Clone, Hash)]
struct StoredValue {
    key: Id,
    /// The live nodes that store it, or are handing it over.
    holders: ProcessSet,
    last_holder: ProcessId,
    /// True if a message may carry it. The model checker shows no messages, so there it stays true.
    may_be_in_transit: bool,
    /// True while a get from before the end of its put may be in progress.
    is_new: bool,
}

#[derive(Clone, Default)]
struct Retrievable {
    is_selected: bool,
    /// Sorted by key.
    values: Vec<StoredValue>,
    violation: Option<(u32, Evidence)>,
}

impl Retrievable {
    fn find(&self, key: Id) -> Result<usize, usize> {
        self.values.binary_search_by_key(&key, |value| value.key)
    }

    fn add(&mut self, key: Id, holder: ProcessId, is_new: bool) {
        if let Err(index) = self.find(key) {
            let holders = ProcessSet::from_iter([holder]);
            let value =
                StoredValue { key, holders, last_holder: holder, may_be_in_transit: false, is_new };
            self.values.insert(index, value);
        }
    }

    fn on_storage_output(&mut self, step: u32, node: ProcessId, output: &super::Output) {
        match *output {
            super::Output::Stored(ref keys) => {
                keys.iter().for_each(|key| self.add(*key, node, true))
            }
            super::Output::Done(Outcome { key, is_put: false, holder: None, .. }) => {
                let value = self.find(key).ok().map(|index| &self.values[index]);
                let Some(value) = value.filter(|value| !value.is_new) else { return };
                let (key, holder) = (key_ref(key), value.last_holder);
                let text = move |language| {
                    say!(
                        language,
                        "A get at {node} found no value for key {key}, which was stored at {holder}.",
                        "{node} 没有读到键 {key} 的值，而它已存入 {holder}。"
                    )
                };
                self.violation.get_or_insert((step, Evidence::new(text)));
            }
            super::Output::Done(_) => {}
        }
    }

    fn loss(&self) -> Option<Evidence> {
        let is_lost = |value: &&StoredValue| value.holders.is_empty() && !value.may_be_in_transit;
        let value = self.values.iter().find(is_lost)?;
        let (key, holder) = (key_ref(value.key), value.last_holder);
        Some(Evidence::new(move |language| {
            say!(
                language,
                "Key {key} is lost with {holder}, which had its only copy.",
                "键 {key} 唯一的副本在 {holder} 上，已随之丢失。"
            )
        }))
    }
}

impl<P: Overlay> Monitor<PeerProcess<P>> for Retrievable {
    fn property(&self) -> (&'static str, Phrase) {
        (RETRIEVABLE, phrase!("retrievable data", "值可读取"))
    }

    fn on_output(&mut self, step: u32, node: ProcessId, output: &Output<P::Output>) {
        if let Output::Storage(output) = output {
            self.on_storage_output(step, node, output);
        }
    }

    fn on_state(&mut self, _: u32, node: ProcessId, state: NodeState<'_, P>) {
        let (stored, outgoing) = (state.process.store().keys(), state.process.outgoing_keys());
        // Only the initial keys are stored without an output.
        stored.iter().for_each(|key| self.add(*key, node, false));
        for value in &mut self.values {
            let is_outgoing = outgoing.contains(&value.key);
            value.may_be_in_transit |= is_outgoing;
            let has_key = is_outgoing || stored.binary_search(&value.key).is_ok();
            value.holders.set(node, has_key && !state.status.is_down());
            value.last_holder = value.holders.iter().next().unwrap_or(value.last_holder);
        }
    }

    fn on_step_end(&mut self, state: State<'_, P>) {
        let is_unsettled = |value: &StoredValue| {
            value.is_new || value.may_be_in_transit || value.holders.is_empty()
        };
        if self.violation.is_some() || !self.values.iter().any(is_unsettled) {
            return;
        }
        let sought = World::new(state).sought_keys();
        let messages = state.messages().filter_map(|(_, sent)| sent.message.body()?.storage());
        let handed: Vec<Id> = messages.flat_map(super::Message::handed_keys).copied().collect();
        for value in &mut self.values {
            value.may_be_in_transit = handed.contains(&value.key);
            value.is_new &= sought.binary_search(&value.key).is_ok();
        }
        self.violation = self.loss().map(|evidence| (state.step_count(), evidence));
    }

    fn input_digest(&self, outputs: &[Output<P::Output>], node: NodeState<'_, P>) -> Option<u128> {
        let NodeState { process, status, .. } = node;
        Some(digest_of(&(outputs, status, process.store().keys(), process.outgoing_keys())))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some() || self.loss().is_some())
    }

    fn search_traits(&self) -> SearchTraits {
        SearchTraits { is_on_request: !self.is_selected, ..SearchTraits::default() }
    }

    fn select(&mut self) {
        self.is_selected = true;
    }

    /// Offers a get of each stored key. If there is none, offers a put.
    fn search_requests(&self, process: &PeerProcess<P>) -> Vec<SearchRequest> {
        let space = &process.setup.space;
        if self.values.is_empty() {
            return Vec::from_iter(process.search_request(PUT.name, space.ids[0]));
        }
        let keys = self.values.iter().map(|value| to_number(space, value.key));
        keys.filter_map(|key| process.search_request(GET.name, key)).collect()
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    fn verdict(&self, _: State<'_, P>, language: Language) -> PropertyVerdict {
        let holds = if self.values.is_empty() { EMPTY } else { HOLDS };
        unpromised_verdict(self.violation.as_ref(), holds, CAVEAT, language)
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.values, self.violation.is_some()))
    }
}
