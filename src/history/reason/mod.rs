//! Says why conflicting operations have no valid order, where the checker gives no reason.
//!
//! Three arguments are tried in turn: counting, a cycle of forced orders, and a replay of every
//! order. Each is checked against the whole history, not only the conflict.

mod arrows;
mod counting;
mod cycle;
mod problem;
mod replay;
#[cfg(test)]
mod tests;

use crate::value_text::{format_value, quoted};
use crate::{Action, RecordedHistory, TypedHistory};
use bivalent_consistency::{
    Conflict, LockAction, QueueAction, RegisterAction, SetAction, Value, WeakModel,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, one_of};
use cycle::{Cause, Edge, Graph};
use problem::{Constraint, Problem};
use replay::{Content, DeadEnd};
use std::collections::BTreeSet;

/// The maximum number of constraints or possible values in an explanation.
const MAX_ITEMS: usize = 12;

impl RecordedHistory {
    /// Explains a conflict for which the checker gives no reason.
    pub(crate) fn explain_no_order(&self, conflict: &Conflict, language: Language) -> String {
        let problem = Problem::new(self, Constraint::Total(conflict.constraint));
        if let Some(text) = problem.explain_by_counting(&conflict.operations, language) {
            return text;
        }
        let listed = Vec::from_iter(self.with_sources(&conflict.operations));
        let writer = Writer { problem: &problem, listed: &listed, language };
        let reason = writer.cycle().or_else(|| writer.dead_end(&conflict.operations));
        // The sentence has no count, because a picture may need fewer operations than the list has.
        let summary = match (listed.len(), problem.is_real_time()) {
            (1, _) => return reason.unwrap_or_else(|| writer.unexplained(listed[0])),
            (_, true) => say!(
                language,
                "No order of these operations respects real time and explains every result.",
                "这些操作无论如何排序，都无法既符合真实时间，又解释所有返回值。"
            ),
            (_, false) => say!(
                language,
                "No order of these operations respects program order and explains every result.",
                "这些操作无论如何排序，都无法既符合程序顺序，又解释所有返回值。"
            ),
        };
        match reason {
            // A run's monitor goes on to name the operations that conflict.
            Some(reason) if self.is_from_run() => reason,
            Some(reason) => say!(language, "{summary} {reason}", "{summary}{reason}"),
            None => summary,
        }
    }

    /// Explains by a cycle why one of the clients in `conflict` has no view that `model` allows.
    pub(crate) fn explain_weak_conflict(
        &self,
        model: WeakModel,
        conflict: &[usize],
        language: Language,
    ) -> Option<String> {
        let listed = Vec::from_iter(self.with_sources(conflict));
        let clients = BTreeSet::from_iter(conflict.iter().map(|it| self.client_number(*it)));
        clients.into_iter().find_map(|observer| {
            let problem = Problem::new(self, Constraint::View(model, observer));
            Writer { problem: &problem, listed: &listed, language }.cycle()
        })
    }
}

/// Writes the sentences about one conflict.
struct Writer<'a> {
    problem: &'a Problem<'a>,
    /// The operations that the reader sees, in increasing order.
    listed: &'a [usize],
    language: Language,
}

impl Writer<'_> {
    fn unexplained(&self, index: usize) -> String {
        let told = self.problem.record.describe_operation(index, self.language);
        say!(
            self.language,
            "{told}, and no order of the other operations leads to that result.",
            "{told}，但其他操作无论如何排序，都得不到这个结果。"
        )
    }

    fn cycle(&self) -> Option<String> {
        let language = self.language;
        let mut graph = Graph::new(self.problem, self.listed)?;
        let cycle = graph.find_cycle()?;
        let edges = &graph.edges;
        if let [one, other] = cycle[..]
            && let [order, queue] = [one.min(other), one.max(other)].map(|it| &edges[it])
            && (&order.cause, &queue.cause) == (&Cause::Order, &Cause::DequeuedFirst)
            && queue.premises.is_empty()
        {
            let [first, second] = [order.from, order.to].map(|it| self.value(it));
            return Some(say!(
                language,
                "{first} was enqueued before {second}, so {second} cannot be dequeued first.",
                "{first} 先于 {second} 入队，所以 {second} 不可能先出队。"
            ));
        }
        let mut steps = Vec::new();
        cycle.iter().for_each(|edge| self.add_with_premises(edges, *edge, &mut steps));
        if steps.len() > MAX_ITEMS {
            return None;
        }
        let clauses: Vec<String> = steps.iter().map(|it| self.clause(edges, &edges[*it])).collect();
        let clauses = clauses.join(&say!(language, "; ", "；"));
        Some(say!(
            language,
            "These constraints lead to a cycle: {clauses}.",
            "以下约束构成了环：{clauses}。"
        ))
    }

    fn add_with_premises(&self, edges: &[Edge], edge: usize, steps: &mut Vec<usize>) {
        if steps.contains(&edge) {
            return;
        }
        if self.problem.earlier_read(edges, &edges[edge]).is_none() {
            edges[edge].premises.iter().for_each(|it| self.add_with_premises(edges, *it, steps));
        }
        steps.push(edge);
    }

    fn clause(&self, edges: &[Edge], edge: &Edge) -> String {
        let language = self.language;
        let [from, to] = [edge.from, edge.to].map(|it| self.name(it));
        let because = match &edge.cause {
            Cause::Order if self.problem.is_real_time() => {
                return say!(
                    language,
                    "{from} ended before {to} began",
                    "{from}结束后，{to}才开始"
                );
            }
            Cause::Order => {
                return say!(
                    language,
                    "{from} precedes {to} in program order",
                    "按程序顺序，{from}先于{to}"
                );
            }
            Cause::Source => {
                say!(language, "that value has no other source", "这个值没有别的来源")
            }
            Cause::Initial => say!(language, "it saw the initial value", "前者看到的是初始值"),
            Cause::Lacks(value) => {
                let value = format_value(value);
                say!(language, "it did not find {value}", "前者没有读到 {value}")
            }
            Cause::SeenLast { read } if self.problem.earlier_read(edges, edge).is_some() => {
                let client = self.problem.record.client(*read, language);
                let [first, second] = [edge.from, edge.to].map(|it| self.value(it));
                say!(
                    language,
                    "{client} saw {first} and then {second}",
                    "{client} 先看到 {first}，后看到 {second}"
                )
            }
            Cause::SeenLast { read } => {
                let read = self.name(*read);
                say!(language, "{read} comes after both", "{read}在两者之后")
            }
            Cause::Replaces { source } => {
                let value = self.value(*source);
                say!(language, "the latter replaces {value}", "后者会覆盖 {value}")
            }
            Cause::DequeuedFirst => {
                let value = self.value(edge.from);
                say!(language, "{value} was dequeued first", "先出队的是 {value}")
            }
            Cause::Empty => {
                let value = self.value(edge.to);
                say!(
                    language,
                    "{value} cannot have been dequeued by then",
                    "那时 {value} 还不可能出队"
                )
            }
        };
        say!(
            language,
            "{from} must precede {to}, because {because}",
            "{from}必须先于{to}，因为{because}"
        )
    }

    fn value(&self, index: usize) -> String {
        self.problem.stored(index).map_or_default(format_value)
    }

    /// Names an operation, with its start if another listed one has the same name.
    fn name(&self, index: usize) -> String {
        let name = self.short_name(index);
        if !self.listed.iter().any(|it| *it != index && self.short_name(*it) == name) {
            return name;
        }
        let start = self.problem.operations[index].start;
        let start = self.problem.record.describe_time(start, self.language);
        say!(self.language, "{name} (invoked at {start})", "{name}（始于{start}）")
    }

    /// Names an operation by a noun phrase, such as `client 0's write of 1`.
    fn short_name(&self, index: usize) -> String {
        let record = self.problem.record;
        let client = record.client(index, self.language);
        let action = self.problem.operations[index].action;
        if self.language == Language::Chinese {
            return match action {
                Action::Set(SetAction::Read(_)) => format!("“{client} 读取集合”"),
                _ => format!("“{}”", record.describe_operation(index, self.language)),
            };
        }
        let noun = noun(action);
        match record.key(index) {
            "" => format!("{client}'s {noun}"),
            key => format!("{client}'s {noun} at {key}"),
        }
    }

    fn dead_end(&self, conflict: &[usize]) -> Option<String> {
        let language = self.language;
        match replay::find_dead_end(self.problem, conflict)? {
            DeadEnd::Result { operation, possible } => self.wrong_result(operation, &possible),
            DeadEnd::Blocked { operation, length, is_held } => {
                let name = self.name(operation);
                let state = match (is_held, self.problem.operations[operation].action) {
                    (false, _) => say!(language, "free", "是空闲的"),
                    (true, Action::Lock(LockAction::Acquire)) => say!(language, "held", "已被持有"),
                    (true, _) => say!(language, "held by another client", "由别的客户端持有"),
                };
                let step = length + 1;
                Some(say!(
                    language,
                    "A longest valid order stops at position {step}: {name} cannot follow, because the lock is {state}.",
                    "最长的合法顺序止于第 {step} 个位置：此时锁{state}，{name}无法进行。"
                ))
            }
        }
    }

    fn wrong_result(&self, index: usize, possible: &BTreeSet<Content>) -> Option<String> {
        let language = self.language;
        let told = self.problem.record.describe_operation(index, language);
        let mut values: Vec<String> = possible.iter().map(|it| self.content(it)).collect();
        if values.len() > MAX_ITEMS {
            let more = values.len() - MAX_ITEMS + 1;
            values.truncate(MAX_ITEMS - 1);
            values.push(say!(language, "one of {more} others", "另外 {more} 种之一"));
        }
        let values = one_of(language, values);
        (possible.iter().all(|it| it.len() <= MAX_ITEMS)).then(|| {
            say!(
                language,
                "Given the other operations, only {values} can be found at the point where {told}.",
                "根据其他操作，在“{told}”之时，能看到的只有：{values}。"
            )
        })
    }

    fn content(&self, content: &[Value]) -> String {
        let language = self.language;
        match (&self.problem.record.operations, content) {
            (TypedHistory::Set(_), _) => {
                let values: Vec<String> = content.iter().map(format_value).collect();
                format!("{{{}}}", values.join(", "))
            }
            (_, [_, Value::Number(0)]) => say!(language, "a missing key", "该键不存在"),
            (_, [value, version]) => {
                let [value, version] = [value, version].map(format_value);
                say!(language, "{value} at version {version}", "{value}（版本 {version}）")
            }
            (TypedHistory::Register(history), [value])
                if history.object.is_counter() && *value == Value::default() =>
            {
                say!(language, "0 (or nil)", "0（或 nil）")
            }
            (_, [value]) => format_value(value),
            (TypedHistory::Register(_), _) => say!(language, "an undefined value", "未定义的值"),
            _ => say!(language, "an empty queue", "空队列"),
        }
    }
}

/// Returns the English noun phrase for an action.
fn noun(action: Action) -> String {
    let of = |noun: &str, value: &Value| format!("{noun} of {}", format_value(value));
    match action {
        Action::Register(RegisterAction::Read(Some(value))) => of("read", value),
        Action::Register(RegisterAction::Write(value)) => of("write", value),
        Action::Register(RegisterAction::Add(more)) => format!("addition of {more}"),
        Action::Register(RegisterAction::Append { end, .. }) => {
            format!("append of {}", quoted(end))
        }
        Action::Register(RegisterAction::CompareAndSet { expected, new, .. }) => {
            format!("{} to {}", of("change", expected), format_value(new))
        }
        Action::Register(RegisterAction::Read(None)) | Action::Set(SetAction::Read(_)) => {
            "read".to_owned()
        }
        Action::Set(SetAction::Add(value)) => of("addition", value),
        Action::Queue(QueueAction::Enqueue(value)) => of("enqueue", value),
        Action::Queue(QueueAction::Dequeue(Some(Some(value)))) => of("dequeue", value),
        Action::Queue(QueueAction::Dequeue(Some(None))) => "empty dequeue".to_owned(),
        Action::Queue(QueueAction::Dequeue(None)) => "dequeue".to_owned(),
        Action::Lock(LockAction::Acquire) => "acquire".to_owned(),
        Action::Lock(LockAction::Release) => "release".to_owned(),
        Action::Versioned(_) => "operation".to_owned(),
    }
}
