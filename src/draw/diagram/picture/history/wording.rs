//! The words of a history's reason: its heading, and the label and the sentence of each arrow.

use super::Scene;
use bivalent_wire::words::{capitalize, group_digits};
use bivalent_wire::{
    ArrowCause, ConsistencyVerdictView, HistoryValue, OperationKind, OperationView, OrderArrow,
    VerdictStatus, say,
};

impl Scene<'_> {
    pub(super) fn operation(&self, index: u32) -> &OperationView {
        &self.planner.history.operations[index as usize]
    }

    pub(super) fn client(&self, index: u32) -> &str {
        &self.view.processes[self.operation(index).client as usize].name
    }

    /// Returns the verdict in a few words, with the number of operations if some are left out.
    pub(super) fn heading(&self, verdict: &ConsistencyVerdictView) -> String {
        let (history, language) = (self.planner.history, self.options.language);
        let refutes_both = !history.is_untimed && self.options.figure.shows("linearizable");
        let title = capitalize(&verdict.title);
        let answer = match (verdict.status, verdict.name.as_str()) {
            (VerdictStatus::Violated, "linearizable") => {
                say!(language, "Not linearizable", "不满足线性一致性")
            }
            (VerdictStatus::Violated, "sequential") if refutes_both => say!(
                language,
                "Not sequentially consistent, so not linearizable",
                "不满足顺序一致性，因而也不满足线性一致性"
            ),
            (VerdictStatus::Violated, "sequential") => {
                say!(language, "Not sequentially consistent", "不满足顺序一致性")
            }
            (VerdictStatus::Violated, _) => {
                say!(language, "{title}: violated", "{title}：不成立")
            }
            (VerdictStatus::Holds, _) => title,
            _ => say!(language, "Excerpt", "节选"),
        };

        let drawn = history.operations.iter().filter(|it| !it.has_failed).count();
        let total = group_digits(history.total.into());
        match drawn {
            _ if drawn >= history.total as usize => answer,
            0 => say!(language, "{answer} ({total} operations)", "{answer}（共 {total} 个操作）"),
            _ => say!(
                language,
                "{answer} ({drawn} of {total} operations)",
                "{answer}（{total} 个操作中的 {drawn} 个）"
            ),
        }
    }

    /// Returns the words beside an arrow.
    pub(super) fn label(&self, arrow: &OrderArrow) -> String {
        let language = self.options.language;
        let value = |index: u32| self.planner.name(&self.operation(index).value);
        let (first, second) = (value(arrow.from), value(arrow.to));
        let reader = arrow.support.first().map_or("", |read| self.client(*read));
        match arrow.cause {
            ArrowCause::RealTime => say!(language, "ended before", "结束后才开始"),
            ArrowCause::ProgramOrder => say!(language, "then", "然后"),
            ArrowCause::Source => say!(language, "is seen by", "被读到"),
            ArrowCause::Result | ArrowCause::InitialValue => {
                let finding = self.finding(arrow);
                say!(language, "{finding}, so must come before", "{finding}，所以必须在前")
            }
            ArrowCause::SeenInTurn => say!(
                language,
                "{reader} saw {first}, then {second}",
                "{reader} 先读到 {first}，后读到 {second}"
            ),
            ArrowCause::SeenLast => say!(
                language,
                "{reader} saw {second} after both",
                "{reader} 在两者之后读到 {second}"
            ),
            ArrowCause::DequeuedFirst => say!(language, "{first} came out first", "{first} 先出队"),
        }
    }

    /// Says what the operation at an arrow's tail found in its object.
    fn finding(&self, arrow: &OrderArrow) -> String {
        let language = self.options.language;
        let operation = self.operation(arrow.from);
        let found = found_value(operation);
        let value = self.planner.name(found);
        let is_initial = arrow.cause == ArrowCause::InitialValue;
        match operation.kind {
            OperationKind::Acquire => say!(language, "found the lock free", "发现锁空闲"),
            OperationKind::Release => say!(language, "found the lock held", "发现锁被持有"),
            OperationKind::Miss => say!(language, "did not find {value}", "发现值不是 {value}"),
            _ if *found == HistoryValue::Nothing && is_initial => {
                say!(language, "found it still empty", "发现仍为空")
            }
            _ if *found == HistoryValue::Nothing => say!(language, "found it empty", "发现为空"),
            OperationKind::Dequeue => say!(language, "got {value}", "取出 {value}"),
            _ if is_initial => say!(language, "saw the initial {value}", "读到初始值 {value}"),
            _ => say!(language, "saw {value}", "读到 {value}"),
        }
    }

    /// Returns the write that an arrow's result goes back to, and the note that says so.
    pub(super) fn origin_note(&self, arrow: &OrderArrow) -> Option<(u32, String)> {
        let write = *arrow.support.first().filter(|_| arrow.cause == ArrowCause::Result)?;
        let (reader, writer) = (self.operation(arrow.from), self.operation(write));
        let stores = matches!(writer.kind, OperationKind::Write | OperationKind::Swap);
        if !stores || reader.kind == OperationKind::Miss || writer.value != *found_value(reader) {
            return None;
        }

        let value = self.planner.name(&writer.value);
        let note = say!(self.options.language, "latest write of {value}", "最近一次写入 {value}");
        Some((write, note))
    }

    /// Names an operation with its client, for a screen reader.
    pub(super) fn full_name(&self, index: u32) -> String {
        let (client, text) = (self.client(index), self.planner.text(self.operation(index)));
        say!(self.options.language, "{client}'s “{text}”", "{client} 的“{text}”")
    }

    /// Returns an arrow as a sentence, for a screen reader.
    pub(super) fn sentence(&self, arrow: &OrderArrow) -> String {
        let language = self.options.language;
        let because = match arrow.cause {
            ArrowCause::RealTime => {
                say!(language, "it ended before the other began", "前者结束后，后者才开始")
            }
            ArrowCause::ProgramOrder => {
                say!(language, "the client invoked it first", "该客户端先调用了前者")
            }
            ArrowCause::Source => {
                say!(language, "the other saw its value", "后者读到了前者写入的值")
            }
            ArrowCause::Result | ArrowCause::InitialValue => {
                let finding = self.finding(arrow);
                say!(language, "it {finding}", "前者{finding}")
            }
            _ => self.label(arrow),
        };

        let (from, to) = (self.full_name(arrow.from), self.full_name(arrow.to));
        say!(
            language,
            "{from} must come before {to}, because {because}.",
            "{from}必须先于{to}，因为{because}。"
        )
    }
}

/// Returns the value that an operation's result is about.
fn found_value(operation: &OperationView) -> &HistoryValue {
    if operation.kind.has_expected() { &operation.expected } else { &operation.value }
}
