//! The built-in example histories. Most have a verdict that people often dispute.

use super::link::parse_operation;
use super::{DrawnHistory, NAME};
use crate::ConsistencyModel;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    ExpectedVerdict, MilestoneTarget, MilestoneView, OperationView, ProtocolView, ScenarioView,
    VerdictStatus,
};

pub struct BuiltInHistory {
    /// The name that identifies this history in URLs.
    pub name: &'static str,
    pub title: Phrase,
    pub about: Phrase,
    operations: &'static str,
    /// The expected verdicts: `[linearizable, sequentially consistent]`.
    expected: [bool; 2],
    /// The question, the fork and the operations of an alternative.
    pub what_if: Option<(Phrase, u32, &'static str)>,
}

const TITLE: Phrase = phrase!("Consistency", "一致性模型");
const ABOUT: Phrase = phrase!(
    "Linearizability and sequential consistency of registers, queues and locks. Draw a history, and see which order explains it.",
    "寄存器、队列和锁的线性一致性与顺序一致性。画出操作历史，看看哪种顺序能解释它。"
);
const PAPER: &str =
    "Lamport, How to Make a Multiprocessor Computer, 1979; Herlihy, Wing, Linearizability, 1990";
const IDEA: Phrase = phrase!("Is it consistent?", "一致吗？");

/// The entries of `histories.toml`.
pub static BUILT_IN_HISTORIES: &[BuiltInHistory] =
    include!(concat!(env!("OUT_DIR"), "/histories.rs"));

/// Returns the built-in history with this name.
pub fn find_built_in(name: &str) -> Option<&'static BuiltInHistory> {
    BUILT_IN_HISTORIES.iter().find(|one| one.name == name)
}

impl BuiltInHistory {
    pub fn operations(&self) -> Vec<OperationView> {
        self.operations.split(';').filter_map(|text| parse_operation(text).ok()).collect()
    }

    pub(super) fn to_drawn(&self) -> DrawnHistory {
        let history = DrawnHistory::of(self.operations());
        DrawnHistory { name: Some(self.name.to_owned()), ..history }
    }
}

/// Returns the gallery entry that lists all built-in histories.
pub fn gallery(language: Language) -> ProtocolView {
    let expected = |(question, holds): (ConsistencyModel, bool)| ExpectedVerdict {
        property: question.name().to_owned(),
        title: question.title().say(language).to_owned(),
        verdict: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
    };
    let scenario = |one: &BuiltInHistory| ScenarioView {
        name: one.name.to_owned(),
        title: one.title.say(language).to_owned(),
        about: one.about.say(language).to_owned(),
        idea: IDEA.say(language).to_owned(),
        link: format!("#v1/{NAME}?name={}&ops={}", one.name, one.operations),
        until: 0,
        expect: ConsistencyModel::STRONG.into_iter().zip(one.expected).map(expected).collect(),
        broken: Vec::new(),
    };
    ProtocolView {
        name: NAME.to_owned(),
        title: TITLE.say(language).to_owned(),
        about: ABOUT.say(language).to_owned(),
        paper: PAPER.to_owned(),
        scenarios: BUILT_IN_HISTORIES.iter().map(scenario).collect(),
        milestones: milestones(language),
        exercise: None,
    }
}

/// Returns the landmark papers on consistency models.
fn milestones(language: Language) -> Vec<MilestoneView> {
    let link = |link: &str| MilestoneTarget::Link(link.to_owned());
    let milestone = |year, paper: &str, idea: Phrase, play| MilestoneView {
        year,
        idea: idea.say(language).to_owned(),
        paper: paper.to_owned(),
        play,
    };
    vec![
        milestone(
            1979,
            "Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs",
            phrase!(
                "Sequential consistency: one order explains all results, though not always the real-time order.",
                "顺序一致性：所有返回值符合同一种顺序，但不一定是真实时间的顺序。"
            ),
            link(
                "#v1/register?n=3&operations=1&bug=own-copy&do=fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;fire.2-1",
            ),
        ),
        milestone(
            1990,
            "Herlihy, Wing, Linearizability: A Correctness Condition for Concurrent Objects",
            phrase!(
                "Linearizability: as if there were one replica, used by one client at a time.",
                "线性一致性：仿佛只有一份副本，而且每次只有一个客户端在使用。"
            ),
            MilestoneTarget::Lesson("registers".to_owned()),
        ),
        milestone(
            1994,
            "Terry et al., Session Guarantees for Weakly Consistent Replicated Data",
            phrase!(
                "Replicas may differ, as long as each client sees its own writes and never goes back in time.",
                "副本之间可以不同，只要每个客户端都能看到自己写的内容，并且不会退回过去。"
            ),
            link("#v1/history?name=backwards"),
        ),
    ]
}
