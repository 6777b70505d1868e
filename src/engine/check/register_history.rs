//! Checks whether the responses that clients received are linearizable or sequentially consistent.

use super::store::{KEY_COUNT, StoreKey};
use super::verdict::PropertyVerdict;
use crate::sim::{ProcessId, digest_of};
use bivalent_consistency::{IncrementalChecker, Operation, OrderConstraint, RegisterAction, Value};
use bivalent_history::{self as history, RecordedHistory};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{HistoryValue, OperationKind, OperationView, VerdictStatus};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The initial memory budget of the consistency checker, in stored numbers. Each operation adds
/// `BUDGET_PER_OPERATION`.
const BASE_BUDGET: usize = 1_000_000;
const BUDGET_PER_OPERATION: usize = 100;

/// The invocation or the response of an operation on a register.
#[derive(Clone, Debug)]
pub enum RegisterEvent {
    Invoke(RegisterAction),
    /// The invocation of the client's operation with this number. Repetitions are ignored.
    InvokeNumbered(u32, RegisterAction),
    Respond(RegisterAction),
}

/// A history of operations on registers that start at 0, checked incrementally. Each process has
/// one operation at a time. A crash leaves an operation pending, with an unknown outcome.
#[derive(Clone, Debug)]
pub struct RegisterHistory {
    order: OrderConstraint,
    operations: Vec<Operation<RegisterAction>>,
    /// The step of each invocation and response. Times in `operations` are indexes of this list, so that the history
    /// does not depend on unrelated steps.
    steps: Vec<u32>,
    /// The pending operation of each process.
    current: BTreeMap<ProcessId, usize>,
    /// The number of each client's last invocation, if operations are numbered.
    last_invoked: BTreeMap<ProcessId, u32>,
    checker: IncrementalChecker,
    /// The checker's verdict, once it fails to find a legal order.
    failure: Option<history::ConsistencyVerdict>,
}

impl RegisterHistory {
    pub fn new(order: OrderConstraint) -> Self {
        Self {
            order,
            operations: Vec::new(),
            steps: Vec::new(),
            current: BTreeMap::new(),
            last_invoked: BTreeMap::new(),
            checker: IncrementalChecker::new(order, to_history_value(0)),
            failure: None,
        }
    }

    /// Returns the name in scripts and the display name of the consistency model that is checked.
    pub fn model_names(&self) -> (&'static str, Phrase) {
        match self.order {
            OrderConstraint::RealTime => ("linearizable", phrase!("linearizability", "线性一致性")),
            OrderConstraint::Program => {
                ("sequential", phrase!("sequential consistency", "顺序一致性"))
            }
        }
    }

    /// Returns the record needed to explain the verdict. It includes the operations only if there
    /// is a conflict.
    fn record(&self) -> RecordedHistory {
        let (mut operations, steps) = match self.is_violated() {
            true => (self.operations.clone(), self.steps.clone()),
            false => (Vec::new(), Vec::new()),
        };
        let keys = (0..KEY_COUNT as u8).map(|key| StoreKey(key).to_string()).collect();
        let has_keys = operations.iter().any(|one| one.object > 0);
        let keys = if has_keys { keys } else { vec![String::new()] };
        // Values that are only read and written can have names, so they become placeholders.
        let mut initial = to_history_value(0);
        let values = operations.iter_mut().map(|one| match &mut one.action {
            RegisterAction::Read(value) => Some(value.as_mut()),
            RegisterAction::Write(value) => Some(Some(value)),
            _ => None,
        });
        let values: Option<Vec<_>> = values.chain([Some(Some(&mut initial))]).collect();
        for value in values.unwrap_or_default().into_iter().flatten() {
            if let Value::Number(number) = *value {
                *value = super::Value(number as u32).to_string().as_str().into();
            }
        }
        RecordedHistory::of_run(initial, operations, keys, steps)
    }

    /// Adds an invocation or a response.
    pub fn add_event(&mut self, step: u32, p: ProcessId, key: StoreKey, event: RegisterEvent) {
        match event {
            RegisterEvent::Invoke(action) => self.begin(step, p, key, action),
            RegisterEvent::InvokeNumbered(number, action) => {
                if self.last_invoked.insert(p, number) != Some(number) {
                    self.begin(step, p, key, action);
                }
            }
            RegisterEvent::Respond(action) => self.end(step, p, action),
        }
    }

    /// True if a process has invoked an operation.
    pub fn has_client(&self, p: ProcessId) -> bool {
        self.operations.iter().any(|one| one.client == p.0)
    }

    fn begin(&mut self, step: u32, p: ProcessId, StoreKey(key): StoreKey, action: RegisterAction) {
        self.current.insert(p, self.operations.len());
        self.checker.record_invocation(p.0, self.operations.len());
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
        if let Some(index) = self.current.remove(&p) {
            let end = Some(self.steps.len() as u64);
            let operation = &mut self.operations[index];
            *operation = Operation { end, action, ..operation.clone() };
            // A history that is not linearizable stays so, and a check that ran out of budget would again: keep the
            // verdict.
            if self.failure.is_none() {
                let limit = BASE_BUDGET + BUDGET_PER_OPERATION * self.operations.len();
                self.failure = self.checker.record_response(index, &self.operations, limit).err();
            }
        }
        self.steps.push(step);
    }

    /// The steps of an operation's invocation and response; the last step for one that is pending.
    fn steps_of(&self, index: usize) -> (u32, u32) {
        let Operation { start, end, .. } = self.operations[index];
        let step = |time: u64| self.steps.get(time as usize).copied().unwrap_or_default();
        (step(start), end.map_or_else(|| self.steps.last().copied().unwrap_or_default(), step))
    }

    /// Returns the steps at which the conflicting operations began and ended.
    fn witness(&self) -> Vec<u32> {
        let Some(history::ConsistencyVerdict::No(conflict)) = &self.failure else {
            return Vec::new();
        };
        let all = conflict.operations.iter().map(|index| self.steps_of(*index));
        all.flat_map(|(from, to)| [from, to]).collect()
    }

    pub fn is_violated(&self) -> bool {
        matches!(self.failure, Some(history::ConsistencyVerdict::No(_)))
    }

    pub fn status(&self) -> VerdictStatus {
        match self.failure {
            None | Some(history::ConsistencyVerdict::Yes { .. }) => VerdictStatus::Holds,
            Some(history::ConsistencyVerdict::No(_)) => VerdictStatus::Violated,
            Some(history::ConsistencyVerdict::Unknown { .. }) => VerdictStatus::Unknown,
        }
    }

    pub fn verdict(&self, language: Language) -> PropertyVerdict {
        let record = self.record();
        let explained = history::ConsistencyVerdict::Yes { order: Vec::new() };
        let mut why = record.explain(self.failure.as_ref().unwrap_or(&explained), language);
        if let Some(history::ConsistencyVerdict::No(conflict)) = &self.failure {
            let one = |index: &usize| {
                let told = record.describe_operation(*index, language);
                match self.steps_of(*index) {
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
            let all = list(language, record.listed(conflict).iter().map(one));
            why +=
                &say!(language, " These contradict each other: {all}.", "互相矛盾的操作：{all}。");
        }
        PropertyVerdict::new(self.status(), why, &self.witness())
    }

    /// Returns the history for display. Times are steps.
    pub fn operation_views(&self) -> Vec<OperationView> {
        let view = |(index, one): (usize, &Operation<RegisterAction>)| {
            let (start, end) = self.steps_of(index);
            let (kind, value, expected) = operation_parts(&one.action);
            OperationView {
                client: one.client,
                start,
                end: one.end.map(|_| end),
                of: one.object,
                kind,
                value,
                expected,
                ..OperationView::default()
            }
        };
        self.operations.iter().enumerate().map(view).collect()
    }

    pub fn fingerprint(&self) -> u128 {
        let of = |one: &Operation<RegisterAction>| {
            let (kind, value, expected) = operation_parts(&one.action);
            let number = |item| if let HistoryValue::Number(number) = item { number } else { 0 };
            let value = number(value);
            let expected = number(expected);
            (one.client, one.object, one.start, one.end, kind.letter(), value, expected)
        };
        digest_of(&self.operations.iter().map(of).collect::<Vec<_>>())
    }
}

pub fn to_history_value(value: u32) -> Value {
    i64::from(value).into()
}

/// The kind of an operation, its value, and the expected value of a compare-and-set. An unknown value is 0.
fn operation_parts(action: &RegisterAction) -> (OperationKind, HistoryValue, HistoryValue) {
    let item = |value: i64| HistoryValue::Number(u32::try_from(value).unwrap_or_default());
    let told = |value: &Value| match value {
        Value::Number(number) => item(*number),
        _ => HistoryValue::Nothing,
    };
    match action {
        RegisterAction::Write(new) => (OperationKind::Write, told(new), HistoryValue::Nothing),
        RegisterAction::Add(more) => (OperationKind::Add, item(*more), HistoryValue::Nothing),
        RegisterAction::CompareAndSet { expected, new, .. } => {
            (OperationKind::Swap, told(new), told(expected))
        }
        RegisterAction::Read(Some(read)) => {
            (OperationKind::Read, told(read), HistoryValue::Nothing)
        }
        RegisterAction::Read(None) | RegisterAction::Append { .. } => {
            (OperationKind::Read, item(0), HistoryValue::Nothing)
        }
    }
}
