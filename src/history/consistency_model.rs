//! The consistency models against which a history is checked, and the verdicts as text.

use super::{ConsistencyVerdict, RecordedHistory, TypedHistory};

use bivalent_consistency::{
    Conflict, ConflictReason, Operation, OrderConstraint, RegisterAction, WeakModel, WeakVerdict,
    check_weak_model,
};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{ConsistencyVerdictView, VerdictStatus};
use bivalent_wire::{phrase, say};

/// A consistency model to check a history against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsistencyModel {
    /// Linearizability: a total order that respects real time.
    Linearizable,
    /// Sequential consistency: a total order that respects each client's program order.
    Sequential,
    /// Causal consistency or a session guarantee, neither of which needs a total order.
    Kept(WeakModel),
}

impl ConsistencyModel {
    /// The models that require a total order.
    pub const STRONG: [Self; 2] = [Self::Linearizable, Self::Sequential];
    pub const WEAK: [Self; 5] = [
        Self::Kept(WeakModel::Causal),
        Self::Kept(WeakModel::ReadYourWrites),
        Self::Kept(WeakModel::MonotonicReads),
        Self::Kept(WeakModel::MonotonicWrites),
        Self::Kept(WeakModel::WritesFollowReads),
    ];

    /// The model's identifier in conditions and in JSON, such as `read_your_writes`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Sequential => "sequential",
            Self::Kept(WeakModel::Causal) => "causal",
            Self::Kept(WeakModel::ReadYourWrites) => "read_your_writes",
            Self::Kept(WeakModel::MonotonicReads) => "monotonic_reads",
            Self::Kept(WeakModel::MonotonicWrites) => "monotonic_writes",
            Self::Kept(WeakModel::WritesFollowReads) => "writes_follow_reads",
        }
    }

    pub fn title(self) -> Phrase {
        match self {
            Self::Linearizable => phrase!("linearizable", "线性一致"),
            Self::Sequential => phrase!("sequentially consistent", "顺序一致"),
            Self::Kept(WeakModel::Causal) => phrase!("causally consistent", "因果一致"),
            Self::Kept(WeakModel::ReadYourWrites) => phrase!("read your writes", "读己之写"),
            Self::Kept(WeakModel::MonotonicReads) => phrase!("monotonic reads", "单调读"),
            Self::Kept(WeakModel::MonotonicWrites) => phrase!("monotonic writes", "单调写"),
            Self::Kept(WeakModel::WritesFollowReads) => phrase!("writes follow reads", "写跟随读"),
        }
    }

    /// Returns a verdict for this model that cites no operations.
    fn view(
        self,
        status: VerdictStatus,
        why: String,
        language: Language,
    ) -> ConsistencyVerdictView {
        let name = self.name().to_owned();
        let title = self.title().say(language).to_owned();
        ConsistencyVerdictView { name, title, status, why, ..ConsistencyVerdictView::default() }
    }
}

/// Returns a one-sentence definition of a weak consistency model.
fn definition(guarantee: WeakModel) -> Phrase {
    match guarantee {
        WeakModel::Causal => {
            phrase!(
                "No client sees an effect without its cause.",
                "没有客户端会看到结果却看不到原因。"
            )
        }
        WeakModel::ReadYourWrites => {
            phrase!("A client sees its own writes.", "客户端总能看到自己写入的内容。")
        }
        WeakModel::MonotonicReads => {
            phrase!(
                "Once a client has seen a write, it keeps seeing it.",
                "客户端看到过的内容不会消失。"
            )
        }
        WeakModel::MonotonicWrites => phrase!(
            "A client's writes are seen in the order in which it issued them.",
            "一个客户端的写入，会按其写入的顺序被看到。"
        ),
        WeakModel::WritesFollowReads => phrase!(
            "A client that sees a write also sees what the writer had read before it.",
            "看到一次写入的客户端，也能看到写入者此前读到的内容。"
        ),
    }
}

/// Says that a weak consistency model holds.
fn success_text(guarantee: WeakModel, language: Language) -> String {
    let meaning = definition(guarantee).say(language);
    say!(language, "{meaning} This held for every client.", "{meaning}所有客户端都得到了这一保证。")
}

/// Returns a sentence that describes a violation of a weak consistency model.
fn violation_text(guarantee: WeakModel, came_late: bool) -> Phrase {
    match guarantee {
        WeakModel::Causal => phrase!(
            "No order that respects causality explains what a client saw.",
            "任何符合因果关系的顺序，都无法解释某个客户端看到的内容。"
        ),
        WeakModel::ReadYourWrites => {
            phrase!("A client did not see its own write.", "有客户端看不到自己写入的内容。")
        }
        WeakModel::MonotonicReads => {
            phrase!(
                "A client no longer saw a write that it had seen before.",
                "有客户端已经看到的内容又消失了。"
            )
        }
        WeakModel::MonotonicWrites => phrase!(
            "A client saw writes in a different order than they were issued.",
            "有客户端看到的写入顺序与写入者的顺序不同。"
        ),
        WeakModel::WritesFollowReads if came_late => phrase!(
            "A client saw a write first, and only later what the writer had read before it.",
            "有客户端先看到了一次写入，后来才看到写入者此前读到的内容。"
        ),
        WeakModel::WritesFollowReads => phrase!(
            "A client saw a write, but not what the writer had read before it.",
            "有客户端看到了一次写入，却看不到写入者此前读到的内容。"
        ),
    }
}

/// True if two clients in the conflict read the same value, so that the client that missed it at
/// first saw it later.
fn was_seen_later(operations: &[Operation<RegisterAction>], conflict: &[usize]) -> bool {
    let reads = || {
        let all = conflict.iter().map(|index| &operations[*index]);
        all.filter(|one| matches!(one.action, RegisterAction::Read(_)))
    };
    let is_like = |a: &Operation<_>, b: &Operation<_>| {
        (a.object, &a.action) == (b.object, &b.action) && a.client != b.client
    };
    reads().any(|one| reads().any(|other| is_like(one, other)))
}

impl RecordedHistory {
    /// Checks the history against a consistency model. The search visits at most `limit` states.
    pub fn judge(
        &self,
        question: ConsistencyModel,
        limit: usize,
        language: Language,
    ) -> ConsistencyVerdictView {
        let verdict = match question {
            ConsistencyModel::Linearizable => self.linearizable(limit),
            ConsistencyModel::Sequential => self.sequential(limit),
            ConsistencyModel::Kept(guarantee) => return self.check_guarantee(guarantee, language),
        };
        self.answer(question, &verdict, language)
    }

    /// Checks the history against several models, the strongest first. A model that follows from
    /// an earlier one is not checked again.
    pub fn judge_all(
        &self,
        questions: &[ConsistencyModel],
        limit: usize,
        language: Language,
    ) -> Vec<ConsistencyVerdictView> {
        let mut linearizable = None;
        let mut answers = Vec::new();
        for &question in questions {
            let answer = match (question, &linearizable) {
                (ConsistencyModel::Linearizable, _) => {
                    self.answer(question, linearizable.insert(self.linearizable(limit)), language)
                }
                (ConsistencyModel::Sequential, Some(known)) => {
                    self.answer(question, &self.sequential_given(known, limit), language)
                }
                _ => self.judge_given(question, &answers, limit, language),
            };
            answers.push(answer);
        }
        answers
    }

    /// Returns the verdicts for causal consistency and the session guarantees, given those for the
    /// strong models. Empty unless the objects are registers.
    pub(crate) fn weak_verdicts(
        &self,
        strong: &[ConsistencyVerdictView],
        language: Language,
    ) -> Vec<ConsistencyVerdictView> {
        let is_register = matches!(self.operations, TypedHistory::Register(_));
        let questions = ConsistencyModel::WEAK.into_iter().filter(|_| is_register);
        questions.map(|question| self.judge_given(question, strong, 0, language)).collect()
    }

    /// Like [`Self::judge`]. If `earlier` has a total order of a register's operations, the weak
    /// models follow without their slower check.
    fn judge_given(
        &self,
        question: ConsistencyModel,
        earlier: &[ConsistencyVerdictView],
        limit: usize,
        language: Language,
    ) -> ConsistencyVerdictView {
        let is_strong = |name: &str| ConsistencyModel::STRONG.iter().any(|it| it.name() == name);
        let has_total_order =
            earlier.iter().any(|it| it.status == VerdictStatus::Holds && is_strong(&it.name));
        match (question, &self.operations) {
            (ConsistencyModel::Kept(guarantee), TypedHistory::Register(_)) if has_total_order => {
                question.view(VerdictStatus::Holds, success_text(guarantee, language), language)
            }
            _ => self.judge(question, limit, language),
        }
    }

    /// Checks a weak consistency model.
    fn check_guarantee(&self, guarantee: WeakModel, language: Language) -> ConsistencyVerdictView {
        let (kept, operations) = match &self.operations {
            TypedHistory::Register(history) => {
                (check_weak_model(history, guarantee), &history.operations[..])
            }
            _ => (WeakVerdict::Unknown, &[][..]),
        };
        let (status, conflict) = match &kept {
            WeakVerdict::Yes => (VerdictStatus::Holds, Vec::new()),
            WeakVerdict::No(conflict) => (VerdictStatus::Violated, indices(conflict)),
            // A session guarantee is about the order of writes, and this read saw none.
            WeakVerdict::NeverWritten(read) if guarantee == WeakModel::Causal => {
                (VerdictStatus::Violated, indices(&[*read]))
            }
            _ => (VerdictStatus::Unknown, Vec::new()),
        };

        let why = match kept {
            WeakVerdict::Yes => success_text(guarantee, language),
            WeakVerdict::NeverWritten(read) => {
                let reason = ConflictReason::NeverWritten { read };
                let constraint = OrderConstraint::Program;
                let conflict =
                    Conflict { operations: vec![read], is_minimal: true, reason, constraint };
                self.explain(&ConsistencyVerdict::No(conflict), language)
            }
            WeakVerdict::No(conflict) => {
                let why = violation_text(guarantee, was_seen_later(operations, &conflict));
                let why = why.say(language);
                match self.explain_weak_conflict(guarantee, &conflict, language) {
                    Some(cycle) => say!(language, "{why} {cycle}", "{why}{cycle}"),
                    None => why.to_owned(),
                }
            }
            WeakVerdict::TooLong(limit) => {
                let limit = group_digits(limit as u64);
                say!(
                    language,
                    "This can be checked only for histories of up to {limit} operations.",
                    "只有操作不超过 {limit} 个时，才能判断。"
                )
            }
            WeakVerdict::Ambiguous => say!(
                language,
                "Too many reads could have returned either an initial value or a written one.",
                "有太多读操作分不清读到的是初始值还是写入的值。"
            ),
            WeakVerdict::Unknown => say!(
                language,
                "This can be checked only for read/write registers where every write has a distinct value.",
                "只有对寄存器的读写，并且每次写入的值都不同时，才能判断。"
            ),
        };
        let view = ConsistencyModel::Kept(guarantee).view(status, why, language);
        ConsistencyVerdictView { conflict, ..view }
    }

    /// Converts a consistency checker's verdict into the form shown to the user, with an
    /// explanation.
    pub fn answer(
        &self,
        question: ConsistencyModel,
        verdict: &ConsistencyVerdict,
        language: Language,
    ) -> ConsistencyVerdictView {
        let (status, order, conflict): (_, &[usize], &[usize]) = match verdict {
            ConsistencyVerdict::Yes { order } => (VerdictStatus::Holds, order, &[]),
            ConsistencyVerdict::No(conflict) => {
                (VerdictStatus::Violated, &[], &conflict.operations)
            }
            ConsistencyVerdict::Unknown { .. } => (VerdictStatus::Unknown, &[], &[]),
        };
        let view = question.view(status, self.explain(verdict, language), language);
        ConsistencyVerdictView { order: indices(order), conflict: indices(conflict), ..view }
    }

    /// Like [`Self::answer`], but with its arrows, and marks every operation that the explanation
    /// refers to. One may be a [failed write](Self::aborted_read).
    pub(crate) fn answer_for_drawing(
        &self,
        question: ConsistencyModel,
        verdict: &ConsistencyVerdict,
        language: Language,
    ) -> ConsistencyVerdictView {
        let mut answer = self.answer(question, verdict, language);
        let ConsistencyVerdict::No(conflict) = verdict else { return answer };
        match self.aborted_read(conflict) {
            // Arrows would blame a later write of the same value.
            Some((read, failed_write)) => answer.conflict = indices(&[read, failed_write]),
            None => {
                answer.conflict = indices(&self.listed(conflict));
                answer.arrows = self.arrows(conflict);
            }
        }
        answer
    }
}

fn indices(operations: &[usize]) -> Vec<u32> {
    operations.iter().map(|index| *index as u32).collect()
}
