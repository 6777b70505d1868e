//! Replies: clients' results match one sequential execution.

use super::{Deed, Operation, Replication, RequestId, Sequence, Store, blaming, heeded};
use crate::check::{Monitor, Status, Verdict};
use crate::sim::{GlobalState, LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// A result that a correct client accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Answer {
    step: u32,
    request: RequestId,
    operation: Operation,
    result: u32,
    /// The number of results accepted before it.
    nth: usize,
    /// For a read-only request: the interval of its execution.
    read: Option<Period>,
}

/// The interval of a read-only request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Period {
    /// The number of results that had been accepted at its invocation.
    after: usize,
    /// The last sequence number that was executed at its response.
    until: Sequence,
}

/// Replies: every result that a correct client accepts matches a single execution in sequence
/// number order. A read-only request must return the state after a sequence number that is no
/// earlier than that of any result (including reads) accepted before its invocation.
///
/// The monitor executes the requests itself.
#[derive(Clone, Debug)]
pub struct OneExecution {
    traitors: ProcessSet,
    /// Requests executed by correct replicas, whose predecessors are not known yet.
    ahead: BTreeMap<Sequence, (Option<RequestId>, Option<Operation>)>,
    /// The state after each sequence number; the first is the initial one.
    stores: Vec<Store>,
    /// The sequence number and the result of each request.
    results: BTreeMap<RequestId, (Sequence, u32)>,
    accepted: usize,
    /// The sequence numbers of accepted results, by their position in acceptance order.
    places: BTreeMap<usize, Sequence>,
    /// Element i is the highest sequence number among the first i accepted results, as far as they
    /// are known.
    latest: Vec<Sequence>,
    /// For each pending read-only request, the number of results accepted at its invocation.
    reads: BTreeMap<RequestId, usize>,
    /// Accepted results that cannot be checked until correct replicas have executed more.
    open: Vec<Answer>,
    wrong: Option<(Answer, Option<u32>)>,
}

impl Default for OneExecution {
    fn default() -> Self {
        Self {
            traitors: ProcessSet::default(),
            ahead: BTreeMap::new(),
            stores: vec![Store::default()],
            results: BTreeMap::new(),
            accepted: 0,
            places: BTreeMap::new(),
            latest: vec![0],
            reads: BTreeMap::new(),
            open: Vec::new(),
            wrong: None,
        }
    }
}

impl OneExecution {
    /// Executes the next requests, and checks the results that waited for them.
    fn execute(&mut self) {
        while let Some((request, done)) = self.ahead.remove(&(self.stores.len() as Sequence)) {
            let place = self.stores.len() as Sequence;
            let mut store = self.stores.last().copied().unwrap_or_default();
            if let (Some(request), Some(operation)) = (request, done) {
                let result = store.apply(operation);
                self.results.entry(request).or_insert((place, result));
            }
            self.stores.push(store);
        }
        for answer in std::mem::take(&mut self.open) {
            match self.place(&answer) {
                None => self.open.push(answer),
                Some(Ok(place)) => {
                    self.places.insert(answer.nth, place);
                    self.go_on();
                }
                Some(Err(right)) => {
                    self.wrong.get_or_insert((answer, right));
                }
            }
        }
    }

    /// The sequence number that a result corresponds to. An error, with the correct result, if there is none; `None`
    /// while that is unknown.
    fn place(&self, answer: &Answer) -> Option<Result<Sequence, Option<u32>>> {
        let Some(Period { after, until }) = answer.read else {
            let (place, result) = *self.results.get(&answer.request)?;
            return Some(if result == answer.result { Ok(place) } else { Err(Some(result)) });
        };
        let first = *self.latest.get(after)?;
        let fits = |place: &Sequence| {
            let mut store = self.stores[*place as usize];
            store.apply(answer.operation) == answer.result
        };
        Some((first..=until.max(first)).find(fits).ok_or(None))
    }

    /// Extends `latest` by the results whose sequence numbers are known by now.
    fn go_on(&mut self) {
        while let Some(place) = self.places.remove(&(self.latest.len() - 1)) {
            let last = self.latest.last().copied().unwrap_or_default();
            self.latest.push(last.max(place));
        }
    }
}

impl<P: Replication> Monitor<P> for OneExecution {
    fn name(&self) -> &'static str {
        "replies"
    }

    fn title(&self) -> Phrase {
        phrase!("replies", "应答")
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        if self.traitors.contains(p) {
            return;
        }
        match P::deed(output) {
            Some(Deed::Executed { place, request, done, .. }) => {
                if place as usize >= self.stores.len() {
                    self.ahead.entry(place).or_insert((request, done));
                }
                self.execute();
            }
            Some(Deed::Issued { request, read: true, .. }) => {
                self.reads.entry(request).or_insert(self.accepted);
            }
            Some(Deed::Accepted { request, operation, read, result }) => {
                let until = self.stores.len() as Sequence - 1;
                let after = self.reads.remove(&request).unwrap_or_default();
                let read = read.then_some(Period { after, until });
                let nth = self.accepted;
                self.accepted += 1;
                self.open.push(Answer { step, request, operation, result, nth, read });
                self.execute();
            }
            Some(Deed::Forgot) => {
                self.traitors.insert(p);
            }
            _ => {}
        }
    }

    fn turned(&mut self, _: u32, p: ProcessId) {
        self.traitors.insert(p);
    }

    fn heeds(&self, told: &[P::Output], _: LocalState<'_, P>) -> Option<u128> {
        heeded::<P>(told)
    }

    fn is_broken(&self) -> Option<bool> {
        Some(self.wrong.is_some())
    }

    fn status(&self, _: &dyn GlobalState<P>) -> Status {
        match (&self.wrong, self.open.is_empty()) {
            (Some(_), _) => Status::Violated,
            (None, true) => Status::Holds,
            (None, false) => Status::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        if let Some((Answer { step, request, operation, result, .. }, right)) = self.wrong {
            let client = request.client;
            let why = match right {
                Some(right) => say!(
                    language,
                    "{client} accepted {result} for {request} ({operation}); executed in sequence it gives {right}.",
                    "{client} 为 {request}（{operation}）接受了 {result}；按序执行的结果是 {right}。",
                ),
                None => say!(
                    language,
                    "{client} accepted {result} for {request} ({operation}), a value that the store never held after what clients had already been told.",
                    "{client} 为 {request}（{operation}）接受了 {result}，而在客户端此前已得知的结果之后，存储从未有过这个值。",
                ),
            };
            return blaming(engine, Verdict { status, why, witness: vec![step] }, language);
        }
        if let Some(Answer { step, request, result, .. }) = self.open.first() {
            let client = request.client;
            let why = say!(
                language,
                "{client} accepted {result} for {request}, which no correct replica has executed for good yet.",
                "{client} 为 {request} 接受了 {result}，而还没有正确副本最终执行它。",
            );
            return Verdict { status, why, witness: vec![*step] };
        }
        let why = match self.accepted {
            0 => say!(language, "No result has been accepted yet.", "还没有接受任何结果。"),
            1 => say!(
                language,
                "The accepted result is the one that executing the requests in sequence gives.",
                "已接受的结果与按顺序执行的结果一致。",
            ),
            accepted => say!(
                language,
                "All {accepted} accepted results are those that executing the requests in sequence gives.",
                "已接受的 {accepted} 个结果都与按顺序执行的结果一致。",
            ),
        };
        Verdict { status, why, witness: Vec::new() }
    }

    fn memory(&self) -> u128 {
        let executed = (&self.ahead, &self.stores, &self.results);
        let accepted = (self.accepted, &self.places, &self.latest);
        digest_of(&(
            self.traitors,
            executed,
            accepted,
            &self.reads,
            &self.open,
            self.wrong.is_some(),
        ))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
