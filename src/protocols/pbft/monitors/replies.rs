//! Replies: clients' results match one sequential execution.

use super::{
    Output, PbftProcess, ReplicationEvent, RequestId, SequenceNumber, replication_digest,
    with_faulty_replicas,
};
use bivalent_engine::check::{
    KeyValueOperation, KeyValueStore, Monitor, PropertyVerdict, VerdictStatus,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// A result that a correct client accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct AcceptedResult {
    step: u32,
    request: RequestId,
    operation: KeyValueOperation,
    result: u32,
    /// The number of results that clients accepted before this one.
    nth: usize,
    /// For a read-only request: the interval of its execution.
    read: Option<ReadInterval>,
}

/// The interval of a read-only request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReadInterval {
    /// The number of results that clients had accepted when the request was invoked.
    after: usize,
    /// The last sequence number that had been executed when the client accepted the result.
    until: SequenceNumber,
}

/// Replies: every result that a correct client accepts matches a single execution in sequence
/// number order. A read-only request must return the state after a sequence number that is no
/// earlier than that of any result (including reads) accepted before its invocation.
///
/// The monitor executes the requests itself.
#[derive(Clone, Debug, Default)]
pub struct ReplyConsistency {
    faulty: ProcessSet,
    /// Requests executed by correct replicas, whose predecessors are not known yet.
    ahead: BTreeMap<SequenceNumber, (Option<RequestId>, Option<KeyValueOperation>)>,
    /// The state after each sequence number; the first is the initial one.
    stores: Vec<KeyValueStore>,
    /// The sequence number and the result of each request.
    results: BTreeMap<RequestId, (SequenceNumber, u32)>,
    accepted: usize,
    /// The sequence numbers of accepted results, by their position in acceptance order.
    sequences: BTreeMap<usize, SequenceNumber>,
    /// Element i is the highest sequence number among the first i accepted results, as far as they
    /// are known.
    latest: Vec<SequenceNumber>,
    /// For each pending read-only request, the number of results accepted at its invocation.
    reads: BTreeMap<RequestId, usize>,
    /// Accepted results that cannot be checked until correct replicas have executed more.
    unchecked: Vec<AcceptedResult>,
    wrong: Option<(AcceptedResult, Option<u32>)>,
}

impl ReplyConsistency {
    /// Creates the monitor of a run that starts with an empty store, at sequence number 0.
    pub fn new() -> Self {
        Self { stores: vec![KeyValueStore::default()], latest: vec![0], ..Self::default() }
    }

    /// Executes the next requests, and checks the results that waited for them.
    fn execute(&mut self) {
        while let Some((request, done)) = self.ahead.remove(&(self.stores.len() as SequenceNumber))
        {
            let sequence = self.stores.len() as SequenceNumber;
            let mut store = self.stores.last().copied().unwrap_or_default();
            if let (Some(request), Some(operation)) = (request, done) {
                let result = store.apply(operation);
                self.results.entry(request).or_insert((sequence, result));
            }
            self.stores.push(store);
        }
        for answer in std::mem::take(&mut self.unchecked) {
            match self.sequence_of(&answer) {
                None => self.unchecked.push(answer),
                Some(Ok(sequence)) => {
                    self.sequences.insert(answer.nth, sequence);
                    self.extend_latest();
                }
                Some(Err(right)) => {
                    self.wrong.get_or_insert((answer, right));
                }
            }
        }
    }

    /// The sequence number that a result corresponds to. An error, with the correct result, if there is none; `None`
    /// while that is unknown.
    fn sequence_of(&self, answer: &AcceptedResult) -> Option<Result<SequenceNumber, Option<u32>>> {
        let Some(ReadInterval { after, until }) = answer.read else {
            let (sequence, result) = *self.results.get(&answer.request)?;
            return Some(if result == answer.result { Ok(sequence) } else { Err(Some(result)) });
        };
        let first = *self.latest.get(after)?;
        let fits = |sequence: &SequenceNumber| {
            let mut store = self.stores[*sequence as usize];
            store.apply(answer.operation) == answer.result
        };
        Some((first..=until.max(first)).find(fits).ok_or(None))
    }

    /// Extends `latest` by the results whose sequence numbers are known by now.
    fn extend_latest(&mut self) {
        while let Some(sequence) = self.sequences.remove(&(self.latest.len() - 1)) {
            let last = self.latest.last().copied().unwrap_or_default();
            self.latest.push(last.max(sequence));
        }
    }
}

impl Monitor<PbftProcess> for ReplyConsistency {
    fn property(&self) -> (&'static str, Phrase) {
        ("replies", phrase!("replies", "应答"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        if self.faulty.contains(p) {
            return;
        }
        match output.event() {
            Some(ReplicationEvent::Executed { sequence, request, operation: done, .. }) => {
                if sequence as usize >= self.stores.len() {
                    self.ahead.entry(sequence).or_insert((request, done));
                }
                self.execute();
            }
            Some(ReplicationEvent::Issued { request, read: true, .. }) => {
                self.reads.entry(request).or_insert(self.accepted);
            }
            Some(ReplicationEvent::Accepted { request, operation, read, result }) => {
                let until = self.stores.len() as SequenceNumber - 1;
                let after = self.reads.remove(&request).unwrap_or_default();
                let read = read.then_some(ReadInterval { after, until });
                let nth = self.accepted;
                self.accepted += 1;
                self.unchecked.push(AcceptedResult { step, request, operation, result, nth, read });
                self.execute();
            }
            Some(ReplicationEvent::LostStorage) => {
                self.faulty.insert(p);
            }
            _ => {}
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.faulty.insert(p);
    }

    fn input_digest(&self, outputs: &[Output], _: LocalState<'_, PbftProcess>) -> Option<u128> {
        replication_digest(outputs)
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.wrong.is_some())
    }

    fn status(&self, _: &dyn GlobalState<PbftProcess>) -> VerdictStatus {
        match (&self.wrong, self.unchecked.is_empty()) {
            (Some(_), _) => VerdictStatus::Violated,
            (None, true) => VerdictStatus::Holds,
            (None, false) => VerdictStatus::Pending,
        }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        if let Some((AcceptedResult { step, request, operation, result, .. }, right)) = self.wrong {
            let client = request.client;
            let why = match right {
                Some(right) => say!(
                    language,
                    "{client} accepted {result} for {request} ({operation}); sequential execution gives {right}.",
                    "{client} 接受了 {request}（{operation}）的结果 {result}，而按顺序执行的结果是 {right}。",
                ),
                None => say!(
                    language,
                    "{client} accepted {result} for {request} ({operation}), a value that the store never held after the results that clients had already received.",
                    "{client} 接受了 {request}（{operation}）的结果 {result}，但自客户端此前得知的那些结果以来，存储中从未出现过这个值。",
                ),
            };
            let verdict = PropertyVerdict { status, why, witness: vec![step] };
            return with_faulty_replicas(engine, verdict, language);
        }
        if let Some(AcceptedResult { step, request, result, .. }) = self.unchecked.first() {
            let client = request.client;
            let why = say!(
                language,
                "{client} accepted {result} for {request}, which no correct replica has irrevocably executed yet.",
                "{client} 接受了 {request} 的结果 {result}，但还没有正确副本正式执行该请求。",
            );
            return PropertyVerdict { status, why, witness: vec![*step] };
        }
        let why = match self.accepted {
            0 => say!(language, "No result has been accepted yet.", "还没有接受任何结果。"),
            1 => say!(
                language,
                "The accepted result matches a sequential execution of the requests.",
                "已接受的结果与按顺序执行的结果一致。",
            ),
            accepted => say!(
                language,
                "All {accepted} accepted results match a sequential execution of the requests.",
                "已接受的 {accepted} 个结果都与按顺序执行的结果一致。",
            ),
        };
        PropertyVerdict { status, why, witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        let executed = (&self.ahead, &self.stores, &self.results);
        let accepted = (self.accepted, &self.sequences, &self.latest);
        let is_violated = self.wrong.is_some();
        digest_of(&(self.faulty, executed, accepted, &self.reads, &self.unchecked, is_violated))
    }
}
