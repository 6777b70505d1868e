//! The property of causal broadcast, after Birman, Schiper and Stephenson, "Lightweight Causal and
//! Atomic Group Multicast".

use super::broadcast::broadcast_events;
use super::messages::Output;
use super::process::{Global, Local, ScriptProcess};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits, VerdictStatus};
use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};
use bivalent_python::Value;
use bivalent_wire::words::{Language, Phrase, verbatim};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::sync::Arc;

pub const NAME: &str = "causal-order";

/// The maximum number of different messages that are checked. Each may list all earlier ones.
const MAX_MESSAGES: usize = 200;

/// Causal order: a process delivers a message only after those that its sender had broadcast or
/// delivered before. Longer chains of causes follow by induction.
#[derive(Clone, Default)]
pub struct CausalOrder {
    records: BTreeMap<Value, Record>,
    byzantine: ProcessSet,
    /// True if a message was not recorded because of [`MAX_MESSAGES`].
    is_full: bool,
    violation: Option<Violation>,
}

/// A message that was broadcast. Equal values are the same message.
#[derive(Clone, Hash)]
struct Record {
    senders: ProcessSet,
    receivers: ProcessSet,
    /// The messages that preceded each of its broadcasts, in ascending order.
    causes: Arc<[Value]>,
}

#[derive(Clone)]
struct Violation {
    step: u32,
    process: ProcessId,
    message: Value,
    /// A cause of the message that the process had not delivered.
    missing: Value,
}

impl CausalOrder {
    fn add_broadcast(&mut self, p: ProcessId, message: &Value) {
        if self.records.len() == MAX_MESSAGES && !self.records.contains_key(message) {
            self.is_full = true;
            return;
        }
        let earlier = self.records.get(message);
        // A delivery may belong to any broadcast of the value, so only their common causes count.
        let is_common = |cause| earlier.is_none_or(|it| it.causes.binary_search(cause).is_ok());
        let known =
            self.records.iter().filter(|(_, it)| it.senders.union(it.receivers).contains(p));
        let causes = known.map(|(cause, _)| cause).filter(|it| is_common(*it)).cloned().collect();
        let (mut senders, receivers) = earlier.map_or_default(|it| (it.senders, it.receivers));
        senders.insert(p);
        self.records.insert(message.clone(), Record { senders, receivers, causes });
    }

    fn add_delivery(&mut self, step: u32, p: ProcessId, message: &Value) {
        let Some(record) = self.records.get_mut(message) else { return };
        record.receivers.insert(p);
        let causes = record.causes.clone();
        if let Some(missing) = causes.iter().find(|it| !self.records[*it].receivers.contains(p)) {
            let (message, missing) = (message.clone(), missing.clone());
            self.violation.get_or_insert(Violation { step, process: p, message, missing });
        }
    }
}

impl Monitor<ScriptProcess> for CausalOrder {
    fn property(&self) -> (&'static str, Phrase) {
        (NAME, phrase!("causal order", "因果顺序"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        match output {
            _ if self.byzantine.contains(p) => {}
            Output::Submitted(message) => self.add_broadcast(p, message),
            Output::Delivered(message) => self.add_delivery(step, p, message),
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.byzantine.insert(p);
    }

    fn input_digest(&self, outputs: &[Output], _: Local<'_>) -> Option<u128> {
        let outputs = broadcast_events(outputs);
        (!outputs.is_empty()).then(|| digest_of(&outputs))
    }

    fn search_traits(&self) -> SearchTraits {
        let exceeded_capacity = self.is_full.then_some(MAX_MESSAGES);
        SearchTraits { exceeded_capacity, ..SearchTraits::default() }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.violation.is_some())
    }

    fn status(&self, _: Global<'_>) -> VerdictStatus {
        match self.violation {
            Some(_) => VerdictStatus::Violated,
            None if self.is_full => VerdictStatus::Unknown,
            None => VerdictStatus::Holds,
        }
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let why = match &self.violation {
            Some(Violation { process: p, message, missing, .. }) => {
                let [message, missing] =
                    [message, missing].map(|it| verbatim(it.to_short_literal()));
                say!(
                    language,
                    "{p} delivered {message} before {missing}, which causally precedes it.",
                    "{p} 交付了 {message}，却还没有交付因果上先于它的 {missing}。"
                )
            }
            None if self.is_full => say!(
                language,
                "Only the first {MAX_MESSAGES} different messages were checked.",
                "只检查了前 {MAX_MESSAGES} 条不同的消息。"
            ),
            None => say!(
                language,
                "No message was delivered before one that causally precedes it.",
                "每条消息都是在因果上先于它的消息之后交付的。"
            ),
        };
        let witness = self.violation.iter().map(|violation| violation.step).collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.records, self.byzantine, self.violation.is_some()))
            ^ u128::from(self.is_full)
    }
}
