//! Runs the consistency checkers on the history in the editor.

use super::DrawnHistory;
use crate::failure::{FailedOperation, FailureKind};
use crate::{ConsistencyVerdict, OrderFlaw, RecordedHistory, TypedHistory};
use bivalent_consistency::{
    DataModel, History, Lock, LockAction, Operation, Queue, QueueAction, Register, RegisterAction,
    Value,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    ConsistencyVerdictView, HistoryValue, ObjectType, OperationKind, OperationView, VerdictStatus,
    object_name,
};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// The maximum number of states searched for a verdict, so that the page stays responsive while an
/// operation is dragged.
pub(super) const MAX_STATES: usize = 200_000;
/// The maximum number of operations for which the possible results of each read are computed.
const MAX_OPERATIONS_FOR_HINTS: usize = 24;
/// The maximum number of states searched for each possible result of a read.
const MAX_STATES_PER_HINT: usize = 5000;

const PROPOSED: (&str, Phrase) = ("proposed", phrase!("your order", "你的顺序"));

impl DrawnHistory {
    /// Returns the history in the form that the checkers take.
    pub fn to_recorded(&self) -> RecordedHistory {
        let all = &self.operations;
        let operations = match self.object() {
            ObjectType::Register => {
                let own = (0..).zip(self.initial.iter().map(value)).collect();
                let register =
                    Register::new(value(self.initial_of(u32::MAX))).with_own_initial_values(own);
                TypedHistory::Register(history(register, all, register_action))
            }
            ObjectType::Queue => TypedHistory::Queue(history(Queue::default(), all, queue_action)),
            ObjectType::Lock => TypedHistory::Lock(history(Lock, all, lock_action)),
        };
        let most = all.iter().map(|one| one.of).max().unwrap_or_default();
        let letter = |of: u32| if most > 0 { object_name(of).to_string() } else { String::new() };
        let name = |of: u32| self.objects.get(of as usize).cloned().unwrap_or_else(|| letter(of));
        let record = RecordedHistory::of(operations, (0..=most).map(name).collect());
        let failures = all.iter().filter(|it| it.has_failed).map(failure).collect();
        let clients = self.clients.clone();
        RecordedHistory { is_untimed: self.is_untimed, clients, failures, ..record }
    }

    /// Returns the index that each operation has in [`Self::to_recorded`], where the failed ones
    /// follow all others.
    pub fn recorded_indices(&self) -> Vec<u32> {
        let mut next = [0, self.checked_count()];
        let take_next = |operation: &OperationView| {
            let next = &mut next[usize::from(operation.has_failed)];
            std::mem::replace(next, *next + 1)
        };
        self.operations.iter().map(take_next).collect()
    }

    /// Returns the number of operations that did not fail.
    pub fn checked_count(&self) -> u32 {
        self.operations.iter().filter(|it| !it.has_failed).count() as u32
    }

    pub fn verdicts(
        &self,
        record: &RecordedHistory,
        language: Language,
    ) -> Vec<ConsistencyVerdictView> {
        if record.is_empty() && self.excerpt.is_none() {
            return Vec::new();
        }
        let found = record.strong_verdicts(MAX_STATES);
        let indices = self.recorded_indices();
        let answer = |(model, it)| record.answer_for_drawing(model, it, language).within(&indices);
        let mut verdicts: Vec<ConsistencyVerdictView> =
            record.strong_models().iter().copied().zip(&found).map(answer).collect();
        if !self.order.is_empty() {
            verdicts.push(self.check_proposed_order(record, language));
        }
        verdicts
    }

    /// Returns the verdict on the order that the user proposes.
    pub fn check_proposed_order(
        &self,
        record: &RecordedHistory,
        language: Language,
    ) -> ConsistencyVerdictView {
        let indices = self.recorded_indices();
        let order = self.order.iter().map(|index| indices[*index as usize] as usize);
        let order: Vec<usize> = order.filter(|index| *index < record.len()).collect();
        let returned = (0..record.len()).filter(|index| record.operation(*index).end.is_some());
        let left = returned.filter(|index| !order.contains(index)).count();
        let describe = |index: usize| record.describe_operation(index, language);
        let flaw = record.flaw(&order);
        let (status, conflict) = match flaw {
            Some(OrderFlaw::Answer(index)) => {
                let place = indices.iter().position(|it| *it as usize == index);
                (VerdictStatus::Violated, Vec::from_iter(place.map(|place| place as u32)))
            }
            Some(OrderFlaw::Program(_)) => (VerdictStatus::Violated, Vec::new()),
            _ if left > 0 => (VerdictStatus::Pending, Vec::new()),
            _ => (VerdictStatus::Holds, Vec::new()),
        };

        let why = match flaw {
            Some(OrderFlaw::Answer(index)) => {
                let describe = describe(index);
                say!(
                    language,
                    "{describe}: not possible at this position in your order.",
                    "{describe}：在你的顺序中，此处不可能得到这个结果。"
                )
            }
            Some(OrderFlaw::Program([later, first])) => {
                let later = describe(later);
                let first = describe(first);
                say!(
                    language,
                    "This violates the client's program order: {first}, and then {later}.",
                    "这违反了该客户端的程序顺序：{first}，然后{later}。"
                )
            }
            _ if left > 0 => say!(
                language,
                "So far every result is valid. Operations left: {left}.",
                "到目前为止，每个返回值都对。剩余操作：{left} 个。"
            ),
            _ if self.is_untimed => say!(
                language,
                "It explains every result, so the history is sequentially consistent.",
                "它能解释每个返回值，所以历史是顺序一致的。"
            ),
            Some(OrderFlaw::RealTime([later, first])) => {
                let later = describe(later);
                let first = describe(first);
                say!(
                    language,
                    "It explains every result, so the history is sequentially consistent. But it violates real-time order: {first}, and only later {later}.",
                    "它能解释每个返回值，所以历史是顺序一致的；但它与真实时间不符：{first}，之后才{later}。"
                )
            }
            None => say!(
                language,
                "It explains every result and respects real-time order, so the history is linearizable.",
                "它能解释每个返回值，也符合真实时间。所以历史是线性一致的。"
            ),
        };
        let name = PROPOSED.0.to_owned();
        let title = PROPOSED.1.say(language).to_owned();
        let order = self.order.clone();
        ConsistencyVerdictView { name, title, status, why, order, conflict, arrows: Vec::new() }
    }

    /// Returns the results with which the operation at `index` would leave the history
    /// linearizable. Empty if that is unknown.
    pub fn linearizable_results(&self, index: usize) -> Vec<HistoryValue> {
        let asked = &self.operations[index];
        let is_known = asked.end.is_some() && self.operations.len() <= MAX_OPERATIONS_FOR_HINTS;
        if !asked.kind.asks() || !is_known || self.is_untimed || self.excerpt.is_some() {
            return Vec::new();
        }
        let others = self.operations.iter().filter(|it| it.of == asked.of && !it.kind.asks());
        let nothing = if asked.kind == OperationKind::Read {
            self.initial_of(asked.of).clone()
        } else {
            HistoryValue::Nothing
        };
        if others.clone().any(|it| it.kind.adds()) {
            return Vec::new();
        }
        let values: BTreeSet<HistoryValue> =
            others.map(|it| it.value.clone()).chain([nothing]).collect();
        let mut fitting = Vec::new();
        for value in values {
            let mut other = self.clone();
            other.operations[index].value = value.clone();
            match other.to_recorded().linearizable(MAX_STATES_PER_HINT) {
                ConsistencyVerdict::Yes { .. } => fitting.push(value),
                ConsistencyVerdict::No(_) => {}
                ConsistencyVerdict::Unknown { .. } => return Vec::new(),
            }
        }
        fitting
    }
}

fn value(item: &HistoryValue) -> Value {
    match item {
        HistoryValue::Nothing => Value::default(),
        HistoryValue::Number(number) => i64::from(*number).into(),
        // The names that a figure gives its values keep `4` and `"4"` apart.
        HistoryValue::Text(text) if let Some(number) = plain_number(text) => number.into(),
        HistoryValue::Text(text) => {
            let quoted = text.strip_circumfix('"', '"').filter(|it| plain_number(it).is_some());
            quoted.unwrap_or(text).into()
        }
    }
}

fn plain_number(text: &str) -> Option<i64> {
    text.parse().ok().filter(|number: &i64| number.to_string() == text)
}

fn history<O: DataModel>(
    object: O,
    operations: &[OperationView],
    action: fn(&OperationView) -> O::Action,
) -> History<O> {
    let operation = |one: &OperationView| Operation {
        client: one.client,
        object: one.of,
        start: one.start.into(),
        end: one.end.map(u64::from),
        action: action(one),
    };
    let checked = operations.iter().filter(|it| !it.has_failed);
    History { object, operations: checked.map(operation).collect() }
}

fn failure(one: &OperationView) -> FailedOperation {
    let kind = match one.kind {
        OperationKind::Write => FailureKind::Write(value(&one.value)),
        _ => FailureKind::Append(one.value.to_string().as_str().into()),
    };
    let (start, end) = (one.start.into(), one.end.map(u64::from));
    FailedOperation { line: 0, index: 0, client: one.client, object: one.of, start, end, kind }
}

fn register_action(one: &OperationView) -> RegisterAction {
    let it = value(&one.value);
    let is_known = one.end.is_some();
    match one.kind {
        OperationKind::Write => RegisterAction::Write(it),
        OperationKind::Append => {
            RegisterAction::Append { end: one.value.to_string().as_str().into(), before: None }
        }
        OperationKind::Add => RegisterAction::Add(one.value.number().unwrap_or(0).into()),
        OperationKind::Swap | OperationKind::Miss => RegisterAction::CompareAndSet {
            expected: value(&one.expected),
            new: it,
            was_set: is_known.then_some(one.kind == OperationKind::Swap),
        },
        _ => RegisterAction::Read(is_known.then_some(it)),
    }
}

fn queue_action(one: &OperationView) -> QueueAction {
    let it = value(&one.value);
    if one.kind == OperationKind::Enqueue {
        return QueueAction::Enqueue(it);
    }
    QueueAction::Dequeue(one.end.map(|_| (one.value != HistoryValue::Nothing).then_some(it)))
}

fn lock_action(one: &OperationView) -> LockAction {
    if one.kind == OperationKind::Acquire { LockAction::Acquire } else { LockAction::Release }
}
