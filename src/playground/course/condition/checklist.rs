//! Describes the clauses of a condition as the items of a checklist.

use super::{
    Clause, Condition, ConditionFacts, Fact, MessageCounter, NamedQuantity, Quantity, Relation,
};
use crate::{Document, Session};
use bivalent_wire::property::{CORRECT_DELIVERY, is_named};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChecklistItem, OutcomeKind, RunView, VerdictStatus};
use bivalent_wire::{phrase, say};

/// The display names of the properties, processes, values and message kinds of the open document.
struct Vocabulary {
    language: Language,
    /// Each property's name in conditions, and its display title.
    properties: Vec<(String, String)>,
    /// The view of the run. Empty for an overlay network or an operation history.
    view: RunView,
}

impl Condition {
    /// Describes each clause of the condition and whether it holds. `facts` must be a snapshot of
    /// the document `opened`.
    pub fn checklist(
        &self,
        facts: &ConditionFacts,
        opened: &mut Document,
        language: Language,
    ) -> Vec<ChecklistItem> {
        self.describe(facts, &Vocabulary::of(opened, language))
    }

    /// Like [`Self::checklist`] for a run, without linking the code of the other documents.
    pub(crate) fn run_checklist(
        &self,
        facts: &ConditionFacts,
        run: &mut Session,
        language: Language,
    ) -> Vec<ChecklistItem> {
        self.describe(facts, &Vocabulary::of_run(run, language))
    }

    fn describe(&self, facts: &ConditionFacts, vocabulary: &Vocabulary) -> Vec<ChecklistItem> {
        let check = |clause: &Clause| {
            let status = match &clause.fact {
                fact if facts.holds(fact) != clause.negated => VerdictStatus::Holds,
                Fact::Property(name, VerdictStatus::Holds)
                    if facts.holds(&Fact::Property(name.clone(), VerdictStatus::Violated)) =>
                {
                    VerdictStatus::Violated
                }
                _ => VerdictStatus::Pending,
            };
            let current = match &clause.fact {
                Fact::Compare(Quantity::Number(_), _, quantity) | Fact::Compare(quantity, ..) => {
                    facts.value(quantity)
                }
                _ => None,
            };
            ChecklistItem {
                text: vocabulary.clause(clause),
                status,
                current: current.map(|value| u32::try_from(value).unwrap_or(u32::MAX)),
            }
        };
        self.0.iter().map(check).collect()
    }
}

impl Vocabulary {
    fn of_run(run: &mut Session, language: Language) -> Self {
        let view = run.view_without_outcome(language);
        let properties =
            view.properties.iter().map(|it| (it.name.clone(), it.title.clone())).collect();
        Self { language, properties, view }
    }

    fn of(opened: &mut Document, language: Language) -> Self {
        let mut properties = Vec::new();
        let mut add = |name: &str, title: &str| properties.push((name.into(), title.into()));
        match opened {
            Document::Run(run) => return Self::of_run(run, language),
            Document::Overlay(overlay) => {
                for property in overlay.view(language).properties {
                    add(&property.name, &property.title);
                    if is_named(&property.name, CORRECT_DELIVERY) {
                        add(CORRECT_DELIVERY, &property.title);
                    }
                }
            }
            Document::History(editor) => {
                let view = editor.view(language);
                view.properties
                    .iter()
                    .chain(&view.weaker)
                    .for_each(|property| add(&property.name, &property.title));
            }
        }
        Self { language, properties, view: RunView::default() }
    }

    fn clause(&self, Clause { negated, fact }: &Clause) -> String {
        let language = self.language;
        match fact {
            // "Holds" would read as the verdict, even beside the cross of a goal that has failed.
            Fact::Property(name, VerdictStatus::Holds) if !negated => {
                let title = title(&self.properties, name);
                say!(language, "{title}: must hold", "{title}：必须成立")
            }
            Fact::Property(name, status) => {
                let title = title(&self.properties, name);
                let status = status.title_on(name).say(language);
                match negated {
                    false => say!(language, "{title}: {status}", "{title}：{status}"),
                    true => say!(
                        language,
                        "{title}: any verdict but “{status}”",
                        "{title}：结论不是“{status}”"
                    ),
                }
            }
            Fact::Process(process, state) => {
                let process = self.view.name(*process);
                let state = process_state(state)[usize::from(*negated)].say(language);
                format!("{process} {state}")
            }
            Fact::Lookup(is_right) => {
                let node =
                    if *is_right { phrase!("right", "正确") } else { phrase!("wrong", "错误") };
                let node = node.say(language);
                match negated {
                    false => say!(
                        language,
                        "your last lookup ended at the {node} node",
                        "你的最近一次查找到达了{node}的节点"
                    ),
                    true => say!(
                        language,
                        "your last lookup did not end at the {node} node",
                        "你的最近一次查找没有到达{node}的节点"
                    ),
                }
            }
            Fact::Outcome(kinds) => {
                let titles: Vec<_> =
                    kinds.iter().map(|it| outcome_title(*it).say(language)).collect();
                let titles = titles.join(&say!(language, " or ", "或"));
                match negated {
                    false => say!(language, "outcome: {titles}", "结果：{titles}"),
                    true => {
                        say!(language, "outcome: anything but “{titles}”", "结果：不是“{titles}”")
                    }
                }
            }
            Fact::Compare(left, relation, right) => {
                let relation = if *negated { relation.negated() } else { *relation };
                match left {
                    Quantity::Number(_) => self.comparison(right, relation.mirrored(), left),
                    _ => self.comparison(left, relation, right),
                }
            }
        }
    }

    fn comparison(&self, left: &Quantity, relation: Relation, right: &Quantity) -> String {
        let language = self.language;
        let value_name = match (left, right) {
            (Quantity::Decision(_), Quantity::Number(value)) => {
                self.view.values.get(*value as usize)
            }
            _ => None,
        };
        let right = value_name.cloned().unwrap_or_else(|| self.quantity(right));
        let left = self.quantity(left);
        let relation = match relation {
            Relation::Equal => phrase!("exactly", "等于"),
            Relation::NotEqual => phrase!("not", "不等于"),
            Relation::Less => phrase!("less than", "小于"),
            Relation::AtMost => phrase!("at most", "至多"),
            Relation::Greater => phrase!("more than", "大于"),
            Relation::AtLeast => phrase!("at least", "至少"),
        };
        let relation = relation.say(language);
        say!(language, "{left}: {relation} {right}", "{left}：{relation} {right}")
    }

    fn quantity(&self, quantity: &Quantity) -> String {
        let language = self.language;
        let name = |process: &u32| self.view.name(*process);
        match quantity {
            Quantity::Number(number) => number.to_string(),
            Quantity::Named(named) => named.title().say(language).to_owned(),
            Quantity::Decision(process) => {
                let process = name(process);
                say!(language, "value decided by {process}", "{process} 决定的值")
            }
            Quantity::Clock(process) => {
                let process = name(process);
                say!(
                    language,
                    "timestamp of {process}'s latest event",
                    "{process} 最近事件的时间戳"
                )
            }
            Quantity::Past { of, whose } => {
                let of = name(of);
                let whose = name(whose);
                say!(
                    language,
                    "events of {whose} that happened before {of}'s latest event",
                    "{whose} 的事件中，先于 {of} 最近事件的个数"
                )
            }
            Quantity::Counted { what, kind, by, to } => {
                let kind = title(&self.view.kinds, kind);
                let by = by.as_ref().map(name).map(|by| say!(language, " from {by}", "由 {by} "));
                let to = to.as_ref().map(name).map(|to| say!(language, " to {to}", "向 {to} "));
                let ends = by.unwrap_or_default() + &to.unwrap_or_default();
                match what {
                    MessageCounter::Times => {
                        say!(language, "steps that sent “{kind}”{ends}", "{ends}发送“{kind}”的步数")
                    }
                    MessageCounter::Sent => {
                        say!(language, "“{kind}”{ends} sent", "{ends}发送的“{kind}”数")
                    }
                    MessageCounter::Delivered => {
                        say!(language, "“{kind}”{ends} delivered", "{ends}发送且已送达的“{kind}”数")
                    }
                    MessageCounter::Lost => {
                        say!(language, "“{kind}”{ends} lost", "{ends}发送但丢失的“{kind}”数")
                    }
                }
            }
        }
    }
}

/// Looks up the title of a name, falling back to the name.
fn title<'a>(titles: &'a [(String, String)], name: &'a str) -> &'a str {
    titles.iter().find(|(known, _)| known == name).map_or(name, |(_, title)| title)
}

fn outcome_title(kind: OutcomeKind) -> Phrase {
    match kind {
        OutcomeKind::Violated => phrase!("a property is violated", "有性质被违反"),
        OutcomeKind::Safe => phrase!("no property is violated", "没有性质被违反"),
        OutcomeKind::Stalled => phrase!("no progress", "没有进展"),
        OutcomeKind::Partial => phrase!("some are blocked", "部分进程阻塞"),
        OutcomeKind::Blocked => phrase!("all are blocked", "全部阻塞"),
        OutcomeKind::TooLate => phrase!("the action comes too late", "操作来得太晚"),
        OutcomeKind::Unchanged => phrase!("nothing changes", "没有变化"),
        OutcomeKind::Survived => phrase!("the run succeeds", "运行成功"),
    }
}

/// Returns the phrases for being and for not being in a process state, such as "is paused" and "is
/// not paused".
fn process_state(state: &str) -> [Phrase; 2] {
    match state {
        "up" => [phrase!("is up", "正常运行"), phrase!("is not up", "不在运行")],
        "paused" => [phrase!("is paused", "已暂停"), phrase!("is not paused", "未暂停")],
        "decided" => [phrase!("has decided", "已做出决定"), phrase!("has not decided", "尚未决定")],
        "stopped" => [
            phrase!("has crashed permanently", "已永久崩溃"),
            phrase!("has not crashed permanently", "没有永久崩溃"),
        ],
        _ => [
            phrase!("is crashed and can restart", "已崩溃，可以重启"),
            phrase!("is not waiting for a restart", "不处于等待重启的状态"),
        ],
    }
}

impl Relation {
    fn negated(self) -> Self {
        match self {
            Self::Equal => Self::NotEqual,
            Self::NotEqual => Self::Equal,
            Self::Less => Self::AtLeast,
            Self::AtMost => Self::Greater,
            Self::Greater => Self::AtMost,
            Self::AtLeast => Self::Less,
        }
    }

    /// Returns the relation that holds with the operands swapped.
    fn mirrored(self) -> Self {
        match self {
            Self::Equal | Self::NotEqual => self,
            Self::Less => Self::Greater,
            Self::AtMost => Self::AtLeast,
            Self::Greater => Self::Less,
            Self::AtLeast => Self::AtMost,
        }
    }
}

impl NamedQuantity {
    fn title(self) -> Phrase {
        match self {
            Self::Step => phrase!("steps", "步数"),
            Self::Interventions => {
                phrase!("interventions in the whole run", "整个运行中的干预次数")
            }
            Self::Processes => phrase!("processes", "进程数"),
            Self::Down => phrase!("crashed processes", "崩溃的进程数"),
            Self::Paused => phrase!("paused processes", "暂停的进程数"),
            Self::Decided => phrase!("processes that have decided", "已做出决定的进程数"),
            Self::Values => phrase!("different values decided", "不同决定值的个数"),
            Self::Messages => phrase!("messages in flight", "在途消息数"),
            Self::Cuts => phrase!("cut links, counting each direction", "切断的链路数（按方向计）"),
            Self::Byzantine => phrase!("Byzantine processes", "拜占庭节点数"),
            Self::Rounds => phrase!("fair rounds without a decision", "未做出决定的公平轮次数"),
            Self::Losses => phrase!("lost messages", "丢失的消息数"),
            Self::Forged => phrase!("forged messages", "伪造的消息数"),
            Self::Leaders => phrase!("leaders at the same time", "同时存在的领导者数"),
            Self::Overwritten => phrase!("overwritten log entries", "被覆盖的日志条目数"),
            Self::Inversions => phrase!(
                "pairs of events where the later one has the smaller timestamp",
                "后发生却时间戳更小的事件对数"
            ),
            Self::Ties => phrase!("pairs of events with equal timestamps", "时间戳相同的事件对数"),
            Self::Nodes => phrase!("nodes", "节点数"),
            Self::Silent => phrase!("failed nodes", "失效的节点数"),
            Self::Adjacent => phrase!("adjacent failed nodes", "相邻的失效节点数"),
            Self::Hops => phrase!("hops of your last lookup", "你的最近一次查找的跳数"),
            Self::Lookups => phrase!("lookups since the last change", "上次改动以来的查找次数"),
            Self::Astray => phrase!(
                "wrong or failed lookups since the last change",
                "上次改动以来出错或失败的查找次数"
            ),
            Self::Mean => phrase!("mean hops × 1000", "平均跳数 × 1000"),
            Self::Known => phrase!("routing entries per node", "每个节点的路由表项数"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clauses_are_described_with_their_state() {
        let mut opened = Document::open("#v1/paxos?n=3&do=crash.1&at=1").expect("a valid link");
        let facts = opened.facts(Language::English);
        for (clause, text, is_met, current) in [
            ("agreement is violated", "agreement: violated", false, None),
            ("agreement is holds", "agreement: must hold", true, None),
            ("not p0 is decided", "p0 has not decided", true, None),
            ("down = 0", "crashed processes: exactly 0", false, Some(1)),
            ("not down < 1", "crashed processes: at least 1", true, Some(1)),
            ("2 <= decided", "processes that have decided: at least 2", false, Some(0)),
            ("decision(p2) = 1", "value decided by p2: exactly X", false, None),
            ("leaders >= 3", "leaders at the same time: at least 3", false, Some(0)),
            ("not outcome is safe", "outcome: anything but “no property is violated”", true, None),
            ("lost(accept by p0) > 0", "“accept” from p0 lost: more than 0", false, Some(0)),
        ] {
            let condition: Condition = clause.parse().expect("a valid condition");
            let status = if is_met { VerdictStatus::Holds } else { VerdictStatus::Pending };
            assert_eq!(
                condition.checklist(&facts, &mut opened, Language::English),
                [ChecklistItem { text: text.to_owned(), status, current }]
            );
        }
    }
}
