//! Checks whether the responses that clients received are linearizable or sequentially consistent.

use super::replication::{KEYS, Key};
use super::verdict::Verdict;
use crate::sim::{ProcessId, digest_of};
use bivalent_consistency::{Incremental, Operation, Order, RegisterAction, Value};
use bivalent_history::{self as history, Record};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{Deed, Item, OperationView, Status};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The budget of the checker, in stored numbers: a base, and an increment for each operation.
const PATIENCE: usize = 1_000_000;
const PATIENCE_EACH: usize = 100;

/// Returns the script name and display name of the consistency model with this constraint.
pub fn named(order: Order) -> (&'static str, Phrase) {
    match order {
        Order::RealTime => ("linearizable", phrase!("linearizability", "线性一致性")),
        Order::Program => ("sequential", phrase!("sequential consistency", "顺序一致性")),
    }
}

/// The invocation or the response of an operation on a register.
#[derive(Clone, Debug)]
pub enum Event {
    Begins(RegisterAction),
    /// The invocation of the client's operation with this number. Repetitions are ignored.
    Asks(u32, RegisterAction),
    Ends(RegisterAction),
}

/// A history of operations on registers that start at 0, checked incrementally. Each process has
/// one operation at a time. A crash leaves an operation pending, with an unknown outcome.
#[derive(Clone, Debug)]
pub struct Answers {
    order: Order,
    operations: Vec<Operation<RegisterAction>>,
    /// The step of each invocation and response. Times in `operations` are indexes of this list, so that the history
    /// does not depend on unrelated steps.
    steps: Vec<u32>,
    /// The pending operation of each process.
    current: BTreeMap<ProcessId, usize>,
    /// The number of each client's last invocation, if operations are numbered.
    asked: BTreeMap<ProcessId, u32>,
    explained: Incremental,
    /// The checker's verdict, once it fails to find a legal order.
    unexplained: Option<history::Verdict>,
}

impl Answers {
    pub fn new(order: Order) -> Self {
        Self {
            order,
            operations: Vec::new(),
            steps: Vec::new(),
            current: BTreeMap::new(),
            asked: BTreeMap::new(),
            explained: Incremental::new(order, number(0)),
            unexplained: None,
        }
    }

    pub fn order(&self) -> Order {
        self.order
    }

    /// Returns the record needed to explain the verdict. It includes the operations only if there
    /// is a conflict.
    fn record(&self) -> Record {
        let (operations, steps) = match self.is_broken() {
            true => (self.operations.clone(), self.steps.clone()),
            false => (Vec::new(), Vec::new()),
        };
        let keys = (0..KEYS as u8).map(|key| Key(key).to_string()).collect();
        let has_keys = operations.iter().any(|one| one.object > 0);
        let keys = if has_keys { keys } else { vec![String::new()] };
        Record::of_run(number(0), operations, keys, steps)
    }

    /// Adds an invocation or a response.
    pub fn hear(&mut self, step: u32, p: ProcessId, key: Key, event: Event) {
        match event {
            Event::Begins(action) => self.begin(step, p, key, action),
            Event::Asks(number, action) => {
                if self.asked.insert(p, number) != Some(number) {
                    self.begin(step, p, key, action);
                }
            }
            Event::Ends(action) => self.end(step, p, action),
        }
    }

    /// True if a process has invoked an operation.
    pub fn know(&self, p: ProcessId) -> bool {
        self.operations.iter().any(|one| one.client == p.0)
    }

    fn begin(&mut self, step: u32, p: ProcessId, Key(key): Key, action: RegisterAction) {
        self.current.insert(p, self.operations.len());
        self.explained.call(p.0, self.operations.len());
        self.operations.push(Operation {
            client: p.0,
            object: key.into(),
            start: self.steps.len() as u64,
            end: None,
            action,
        });
        self.steps.push(step);
    }

    fn end(&mut self, step: u32, p: ProcessId, action: RegisterAction) {
        if let Some(place) = self.current.remove(&p) {
            let end = Some(self.steps.len() as u64);
            let operation = &mut self.operations[place];
            *operation = Operation { end, action, ..operation.clone() };
            // A history that is not linearizable stays so, and a check that ran out of budget would again: keep the
            // verdict.
            if self.unexplained.is_none() {
                let limit = PATIENCE + PATIENCE_EACH * self.operations.len();
                self.unexplained = self.explained.answer(place, &self.operations, limit).err();
            }
        }
        self.steps.push(step);
    }

    /// The steps of an operation's invocation and response; the last step for one that is pending.
    fn steps_of(&self, place: usize) -> (u32, u32) {
        let Operation { start, end, .. } = self.operations[place];
        let step = |time: u64| self.steps.get(time as usize).copied().unwrap_or_default();
        (step(start), end.map_or_else(|| self.steps.last().copied().unwrap_or_default(), step))
    }

    /// The evidence: the steps at which the conflicting operations began and ended.
    fn witness(&self) -> Vec<u32> {
        let Some(history::Verdict::No(conflict)) = &self.unexplained else { return Vec::new() };
        let all = conflict.operations.iter().map(|place| self.steps_of(*place));
        let mut steps: Vec<u32> = all.flat_map(|(from, to)| [from, to]).collect();
        steps.sort_unstable();
        steps.dedup();
        steps
    }

    pub fn is_broken(&self) -> bool {
        matches!(self.unexplained, Some(history::Verdict::No(_)))
    }

    pub fn status(&self) -> Status {
        match self.unexplained {
            None | Some(history::Verdict::Yes { .. }) => Status::Holds,
            Some(history::Verdict::No(_)) => Status::Violated,
            Some(history::Verdict::Unknown { .. }) => Status::Unknown,
        }
    }

    pub fn verdict(&self, language: Language) -> Verdict {
        let record = self.record();
        let explained = history::Verdict::Yes { order: Vec::new() };
        let mut why = record.explain(self.unexplained.as_ref().unwrap_or(&explained), language);
        if let Some(history::Verdict::No(conflict)) = &self.unexplained {
            let one = |place: &usize| {
                let told = record.told(*place, language);
                match self.steps_of(*place) {
                    (from, to) if from == to => {
                        say!(language, "{told} (step {to})", "{told}（第 {to} 步）")
                    }
                    (from, to) => say!(
                        language,
                        "{told} (steps {from} to {to})",
                        "{told}（第 {from} 至 {to} 步）"
                    ),
                }
            };
            let all = list(language, conflict.operations.iter().map(one));
            why +=
                &say!(language, " These contradict each other: {all}.", "互相矛盾的操作：{all}。");
        }
        Verdict { status: self.status(), why, witness: self.witness() }
    }

    /// Returns the history for display. Times are steps.
    pub fn history(&self) -> Vec<OperationView> {
        let view = |(place, one): (usize, &Operation<RegisterAction>)| {
            let (start, end) = self.steps_of(place);
            let (deed, value, expected) = told(&one.action);
            let end = one.end.map(|_| end);
            let (client, of) = (one.client, one.object);
            OperationView {
                client,
                start,
                end,
                of,
                deed,
                value,
                expected,
                ..OperationView::default()
            }
        };
        self.operations.iter().enumerate().map(view).collect()
    }

    pub fn memory(&self) -> u128 {
        let of = |one: &Operation<RegisterAction>| {
            let (deed, value, expected) = told(&one.action);
            let number = |item| if let Item::Number(number) = item { number } else { 0 };
            let (value, expected) = (number(value), number(expected));
            (one.client, one.object, one.start, one.end, deed.letter(), value, expected)
        };
        digest_of(&self.operations.iter().map(of).collect::<Vec<_>>())
    }
}

pub fn number(value: u32) -> Value {
    i64::from(value).into()
}

/// The kind of an operation, its value, and the expected value of a compare-and-set. An unknown value is 0.
fn told(action: &RegisterAction) -> (Deed, Item, Item) {
    let item = |value: i64| Item::Number(u32::try_from(value).unwrap_or_default());
    let told = |value: &Value| match value {
        Value::Number(number) => item(*number),
        Value::Text(_) => Item::Nothing,
    };
    match action {
        RegisterAction::Write(new) => (Deed::Write, told(new), Item::Nothing),
        RegisterAction::Add(more) => (Deed::Add, item(*more), Item::Nothing),
        RegisterAction::CompareAndSet { expected, new, .. } => {
            (Deed::Swap, told(new), told(expected))
        }
        RegisterAction::Read(Some(read)) => (Deed::Read, told(read), Item::Nothing),
        RegisterAction::Read(None) | RegisterAction::Append { .. } => {
            (Deed::Read, item(0), Item::Nothing)
        }
    }
}
