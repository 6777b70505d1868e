//! The properties of Multi-Paxos: agreement in each slot, and the order in which servers apply
//! their logs.

use super::messages::{Ballot, Message, SlotValue};
use super::process::Server;
use crate::shared::broadcast::AtomicBroadcast;
use crate::shared::chosen::{Acceptor, AcceptorStep, Proposal};
use crate::shared::service::{Client, Request, StateMachine};
use bivalent_engine::check::Invariant;
use bivalent_engine::sim::{LocalState, ProcessId, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

impl AtomicBroadcast for Server {
    type Entry = SlotValue;

    const ORDER_PROPERTY: (&'static str, Phrase) = ("order", phrase!("total order", "全序"));

    fn delivered(&self) -> u32 {
        self.applied
    }

    fn entry(&self, index: u32) -> Option<SlotValue> {
        let chosen = self.disk.log.get(index).filter(|entry| entry.is_chosen);
        Some(chosen.map_or(SlotValue::NoOp, |entry| entry.content))
    }

    fn stores(disk: &Self::Stable, index: u32) -> bool {
        disk.log.get(index).is_some()
    }

    fn carries(message: &Self::Message, index: u32) -> bool {
        match message {
            Self::Message::Accept { index: at, .. } => *at == index,
            Self::Message::Promise { entries, .. } | Self::Message::Chosen { entries } => {
                entries.iter().any(|(at, _)| *at == index)
            }
            _ => false,
        }
    }

    fn is_reply(message: &Message) -> bool {
        matches!(message, Message::ClientReply { .. })
    }

    fn request(entry: SlotValue) -> Option<Request> {
        if let SlotValue::Request(request) = entry { Some(request) } else { None }
    }

    fn store(&self) -> &StateMachine {
        &self.store
    }

    fn client(&self) -> &Client {
        &self.client
    }

    fn order_digest(state: LocalState<'_, Self>) -> u128 {
        digest_of(&(state.process.applied, &state.process.disk.log))
    }
}

impl Acceptor for Server {
    type Ballot = Ballot;
    type Value = SlotValue;

    const HAS_SLOTS: bool = true;

    /// Returns the entries of the log. One that is marked as chosen may be a copy from another
    /// server, and is no vote unless the server is alone.
    fn accepted(step: AcceptorStep<'_, Self>, n: u32, settled: u32) -> Vec<Proposal<Self>> {
        let entries = step.state.persistent_state(|server| &server.disk).log.entries_after(settled);
        let votes = entries.filter(|(_, entry)| !entry.is_chosen || n == 1);
        votes.map(|(slot, entry)| (slot, entry.content, entry.ballot)).collect()
    }

    fn settled(&self) -> u32 {
        self.applied
    }

    fn describe_value(value: SlotValue, language: Language) -> String {
        let text = super::text::describe_value(value, language);
        if matches!(value, SlotValue::Command(_)) { text } else { format!("“{text}”") }
    }
}

/// The invariant that servers never learn two different entries for the same slot.
#[derive(Clone, Debug, Default)]
pub struct SlotAgreement {
    /// The value chosen at each index, with the first server that learned it and the step.
    chosen: BTreeMap<u32, (SlotValue, ProcessId, u32)>,
    /// The index up to which each server's log has been checked.
    checked_up_to: BTreeMap<ProcessId, u32>,
}

impl Invariant<Server> for SlotAgreement {
    const NAME: &'static str = "one-value";
    const TITLE: Phrase = phrase!("one value per slot", "各槽位得知的值一致");
    /// The log index, and the (server, step) of the two conflicting values.
    type Violation = (u32, (ProcessId, u32), (ProcessId, u32));

    fn check(
        &mut self,
        step: u32,
        p: ProcessId,
        state: LocalState<'_, Server>,
    ) -> Option<Self::Violation> {
        let Server { disk, applied, .. } = state.process;
        // Applied entries do not change.
        let before = self.checked_up_to.insert(p, *applied).unwrap_or_default().min(*applied);
        let mut breach = None;
        for (index, entry) in disk.log.entries_after(before).filter(|(_, entry)| entry.is_chosen) {
            let (known, q, then) = *self.chosen.entry(index).or_insert((entry.content, p, step));
            if known != entry.content {
                breach = breach.or(Some((index, (q, then), (p, step))));
            }
        }
        breach
    }

    fn describe(
        (index, (p, then), (q, step)): &Self::Violation,
        language: Language,
    ) -> (String, Vec<u32>) {
        let description = say!(
            language,
            "In slot {index}, {p} learned that one entry was chosen (step {then}), and {q} another (step {step}).",
            "在槽位 {index}，{p} 认为选定了一个条目（第 {then} 步），{q} 认为选定的是另一个（第 {step} 步）。"
        );
        (description, vec![*then, *step])
    }

    fn input_digest(state: LocalState<'_, Server>) -> u128 {
        Server::order_digest(state)
    }

    fn fingerprint(&self) -> u128 {
        let chosen: Vec<_> = self.chosen.iter().map(|(index, it)| (*index, it.0)).collect();
        digest_of(&(chosen, &self.checked_up_to))
    }
}
