//! The properties of a program that calls `deliver`, as Cachin, Guerraoui and Rodrigues define them
//! in "Introduction to Reliable and Secure Distributed Programming".

use super::causal_order::CausalOrder;
use super::messages::Output;
use super::process::{Global, Local, ScriptProcess};
use crate::shared::common_order::{CommonOrder, Divergence};
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits, VerdictStatus};
use bivalent_engine::sim::{ProcessId, ProcessSet, digest_of};
use bivalent_python::{Problem, Program, Value};
use bivalent_wire::words::{Language, Phrase, list, verbatim};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The maximum number of different messages that are checked. Every snapshot copies their records.
const MAX_MESSAGES: usize = 500;

/// Returns the monitors of the declared kind of broadcast. Without a declaration, only total order
/// is checked.
pub fn monitors(program: &Program) -> Vec<Box<dyn Monitor<ScriptProcess>>> {
    let problem = program.declarations.problem;
    let agreement = match problem {
        Some(Problem::UniformBroadcast) => Rule::UniformAgreement,
        Some(
            Problem::ReliableBroadcast | Problem::CausalBroadcast | Problem::TotalOrderBroadcast,
        ) => Rule::Agreement,
        _ => return vec![Box::new(TotalOrder::default())],
    };
    let mut all: Vec<Box<dyn Monitor<ScriptProcess>>> = Vec::new();
    // Only `submit` shows which messages precede another.
    if problem == Some(Problem::CausalBroadcast) && program.submits {
        all.push(Box::new(CausalOrder::default()));
    }
    for rule in [Rule::Integrity, Rule::Validity, agreement] {
        if rule != Rule::Validity || program.submits {
            let monitor = Broadcast { rule, submits: program.submits, ..Broadcast::default() };
            all.push(Box::new(monitor));
        }
    }
    if problem == Some(Problem::TotalOrderBroadcast) {
        all.push(Box::new(TotalOrder::default()));
    }
    all
}

/// Returns the submissions and deliveries among the outputs of a step.
pub fn broadcast_events(outputs: &[Output]) -> Vec<&Output> {
    outputs.iter().filter(|it| matches!(it, Output::Submitted(_) | Output::Delivered(_))).collect()
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Rule {
    /// No process delivers a message more often than it was broadcast.
    #[default]
    Integrity,
    /// Every correct process delivers a message that a correct process broadcast.
    Validity,
    /// Every correct process delivers a message that a correct process delivered.
    Agreement,
    /// Every correct process delivers a message that a process delivered, even if it then crashed.
    UniformAgreement,
}

/// The broadcasts and deliveries of one message. Equal values are the same message.
#[derive(Clone, Hash)]
struct Record {
    message: Value,
    senders: ProcessSet,
    broadcasts: u32,
    receivers: ProcessSet,
    /// The number of deliveries after the first, by process. Usually empty.
    repeats: Vec<u32>,
}

/// The monitor of one property of reliable broadcast.
#[derive(Clone, Default)]
struct Broadcast {
    rule: Rule,
    /// True if the program marks each broadcast with `submit`.
    submits: bool,
    /// Ordered by message.
    records: Vec<Record>,
    /// True if a message was not recorded because of [`MAX_MESSAGES`].
    is_full: bool,
    processes: ProcessSet,
    /// The processes that have crashed, including those that recovered.
    crashed: ProcessSet,
    byzantine: ProcessSet,
    /// The first delivery that violates integrity: its step, process and message, and whether the
    /// process had delivered that message before.
    violation: Option<(u32, ProcessId, Value, bool)>,
}

impl Broadcast {
    /// Returns the index of a message's record, which is created if there is room.
    fn record_index(&mut self, message: &Value) -> Option<usize> {
        let index = match self.records.binary_search_by(|record| record.message.cmp(message)) {
            Ok(index) => return Some(index),
            Err(index) => index,
        };
        if self.records.len() == MAX_MESSAGES {
            self.is_full = true;
            return None;
        }
        let (message, nobody) = (message.clone(), ProcessSet::default());
        let record = Record {
            message,
            senders: nobody,
            broadcasts: 0,
            receivers: nobody,
            repeats: Vec::new(),
        };
        self.records.insert(index, record);
        Some(index)
    }

    fn add_delivery(&mut self, step: u32, p: ProcessId, index: usize) {
        let record = &mut self.records[index];
        let is_repeat = !record.receivers.insert(p);
        if self.rule != Rule::Integrity || self.violation.is_some() {
            return;
        }
        let mut deliveries = 1;
        if is_repeat {
            let me = p.0 as usize;
            record.repeats.resize(record.repeats.len().max(me + 1), 0);
            record.repeats[me] += 1;
            deliveries += record.repeats[me];
        }
        // A Byzantine process may broadcast anything without calling `submit`.
        let unmarked = u32::from(!self.submits || !self.byzantine.is_empty());
        if deliveries > record.broadcasts.max(unmarked) {
            self.violation = Some((step, p, record.message.clone(), is_repeat));
        }
    }

    /// Returns the first message that correct processes still have to deliver: the message, a
    /// process that obliges them to, and those processes.
    fn first_missing(&self) -> Option<(&Value, ProcessId, ProcessSet)> {
        let faulty = self.crashed.union(self.byzantine);
        self.records.iter().find_map(|record| {
            let causes = match self.rule {
                Rule::Integrity => return None,
                Rule::Validity => record.senders.without(faulty),
                Rule::Agreement => record.receivers.without(faulty),
                Rule::UniformAgreement => record.receivers.without(self.byzantine),
            };
            let waiting = self.processes.without(faulty).without(record.receivers);
            let cause = causes.iter().next().filter(|_| !waiting.is_empty())?;
            Some((&record.message, cause, waiting))
        })
    }

    fn explain(&self, language: Language) -> String {
        if let Some((step, p, message, is_repeat)) = &self.violation {
            let message = verbatim(message.to_short_string());
            return match is_repeat {
                true => say!(
                    language,
                    "{p} delivered {message} again at step {step}.",
                    "{p} 在第 {step} 步重复交付了 {message}。"
                ),
                false => say!(
                    language,
                    "{p} delivered {message} at step {step}, but no process had broadcast it.",
                    "{p} 在第 {step} 步交付了 {message}，但没有进程广播过它。"
                ),
            };
        }
        if let Some((message, p, waiting)) = self.first_missing() {
            let (message, waiting) =
                (verbatim(message.to_short_string()), list(language, waiting.iter()));
            return match self.rule {
                Rule::Validity => say!(
                    language,
                    "{p} broadcast {message}. Still to deliver it: {waiting}.",
                    "{p} 广播了 {message}。尚未交付它的进程：{waiting}。"
                ),
                _ => say!(
                    language,
                    "{p} delivered {message}. Still to deliver it: {waiting}.",
                    "{p} 交付了 {message}。尚未交付它的进程：{waiting}。"
                ),
            };
        }
        match self.rule {
            _ if self.is_full => say!(
                language,
                "Only the first {MAX_MESSAGES} different messages were checked.",
                "只检查了前 {MAX_MESSAGES} 条不同的消息。"
            ),
            Rule::Integrity => {
                say!(language, "No message was delivered too often.", "没有消息被多次交付。")
            }
            Rule::Validity => say!(
                language,
                "Every correct process has delivered all that correct processes broadcast.",
                "正确进程广播的消息，每个正确进程都已交付。"
            ),
            Rule::Agreement | Rule::UniformAgreement => say!(
                language,
                "All correct processes have delivered the same messages.",
                "所有正确进程交付的消息都相同。"
            ),
        }
    }
}

impl Monitor<ScriptProcess> for Broadcast {
    fn property(&self) -> (&'static str, Phrase) {
        match self.rule {
            Rule::Integrity => ("delivery-integrity", phrase!("integrity", "完整性")),
            Rule::Validity => ("delivery-validity", phrase!("validity", "有效性")),
            Rule::Agreement => ("delivery-agreement", phrase!("agreement", "一致性")),
            Rule::UniformAgreement => {
                ("delivery-agreement", phrase!("uniform agreement", "统一一致性"))
            }
        }
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        let (Output::Submitted(message) | Output::Delivered(message)) = output else { return };
        let Some(index) = self.record_index(message) else { return };
        if let Output::Submitted(_) = output {
            self.records[index].senders.insert(p);
            self.records[index].broadcasts += 1;
        } else if !self.byzantine.contains(p) {
            self.add_delivery(step, p, index);
        }
    }

    fn on_state(&mut self, _: u32, p: ProcessId, local_state: Local<'_>) {
        self.processes.insert(p);
        if local_state.status.is_down() || local_state.process.has_restarted {
            self.crashed.insert(p);
        }
        if local_state.is_byzantine {
            self.byzantine.insert(p);
        }
    }

    fn input_digest(&self, outputs: &[Output], state: Local<'_>) -> Option<u128> {
        let outputs = broadcast_events(outputs);
        let faults = (state.status.is_down() || state.process.has_restarted, state.is_byzantine);
        (!outputs.is_empty() || faults != (false, false)).then(|| digest_of(&(outputs, faults)))
    }

    fn search_traits(&self) -> SearchTraits {
        let exceeded_capacity = self.is_full.then_some(MAX_MESSAGES);
        SearchTraits { exceeded_capacity, ..SearchTraits::default() }
    }

    fn is_violated(&self) -> Option<bool> {
        (self.rule == Rule::Integrity).then(|| self.violation.is_some())
    }

    fn is_goal_reached(&self) -> Option<bool> {
        self.must_hold_eventually().then(|| self.first_missing().is_none())
    }

    fn must_hold_eventually(&self) -> bool {
        self.rule != Rule::Integrity
    }

    fn status(&self, _: Global<'_>) -> VerdictStatus {
        match self.violation {
            Some(_) => VerdictStatus::Violated,
            None if self.first_missing().is_some() => VerdictStatus::Pending,
            None if self.is_full => VerdictStatus::Unknown,
            None => VerdictStatus::Holds,
        }
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let witness = self.violation.iter().map(|(step, ..)| *step).collect();
        PropertyVerdict { status: self.status(engine), why: self.explain(language), witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(&self.records, self.crashed, self.byzantine, self.violation.is_some()))
            ^ u128::from(self.is_full)
    }
}

/// Total order: the sequences of messages that the processes deliver are prefixes of one another.
#[derive(Clone, Default)]
struct TotalOrder {
    order: CommonOrder<Value>,
    /// The number of messages that each correct process has delivered.
    counts: BTreeMap<ProcessId, u32>,
}

impl Monitor<ScriptProcess> for TotalOrder {
    fn property(&self) -> (&'static str, Phrase) {
        ("total-order", phrase!("total order", "全序"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        let Output::Delivered(value) = output else { return };
        if !self.order.is_faulty(p) {
            let count = self.counts.entry(p).or_default();
            *count += 1;
            self.order.record(*count, (p, step), value.clone(), ());
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.order.exclude_faulty(p);
        self.counts.remove(&p);
    }

    fn input_digest(&self, outputs: &[Output], _: Local<'_>) -> Option<u128> {
        let delivered = outputs.iter().filter(|one| matches!(one, Output::Delivered(_)));
        let delivered: Vec<&Output> = delivered.collect();
        (!delivered.is_empty()).then(|| digest_of(&delivered))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.order.divergence().is_some())
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let why = match self.order.divergence() {
            Some(Divergence { position: nth, earlier, later }) => {
                let (mine, theirs) = (verbatim(&later.entry), verbatim(&earlier.entry));
                let (p, q) = (later.by[0].0, earlier.by[0].0);
                say!(
                    language,
                    "As message {nth}, {p} delivered {mine} and {q} delivered {theirs}.",
                    "第 {nth} 条消息，{p} 交付的是 {mine}，{q} 交付的是 {theirs}。"
                )
            }
            None => {
                let most = self.counts.values().copied().max().unwrap_or_default();
                say!(
                    language,
                    "Most messages delivered by one process: {most}. All deliver in the same order.",
                    "单个进程最多交付了 {most} 条消息，顺序都相同。"
                )
            }
        };
        let witness = self.order.divergence().iter().map(|it| it.later.by[0].1).collect();
        PropertyVerdict { status: self.status(engine), why, witness }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.order.fingerprint(), &self.counts))
    }
}
