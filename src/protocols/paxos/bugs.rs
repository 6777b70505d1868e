//! The injected bugs of Paxos.
//!
//! [`process`](super::process) follows the paper. Wherever a bug could deviate, it consults
//! [`BugSelection`], which gives the paper's behaviour unless that bug is selected.

use super::messages::{Disk, Vote};
use crate::shared::labels;
use bivalent_engine::check::Ballot;
use bivalent_engine::run::EnumOption;
use bivalent_wire::phrase;

/// A deliberate bug that can be enabled in Paxos. `BUGS` describes each one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Bug {
    IgnoresVotes,
    IgnoresPromise,
    PromiseAmnesia,
    VoteAmnesia,
    PicksOldestValue,
    CountByValue,
    BallotReuse,
    AcceptKeepsPromise,
    CountTwice,
    StaleReplies,
    LatePersist,
}

/// The selectable bugs, each with its name in scenario URLs and a description.
pub const BUGS: [EnumOption<BugSelection>; 12] = [
    (BugSelection(None), "none", labels::NO_BUG),
    (
        BugSelection(Some(Bug::IgnoresVotes)),
        "ignore-votes",
        phrase!(
            "a proposer ignores the reported votes and keeps its own value",
            "提案者无视报告的投票，坚持自己的值"
        ),
    ),
    (
        BugSelection(Some(Bug::IgnoresPromise)),
        "ignore-promise",
        phrase!("an acceptor ignores its promise", "接受者无视自己的承诺"),
    ),
    (
        BugSelection(Some(Bug::PromiseAmnesia)),
        "promise-amnesia",
        phrase!("promises are not persisted", "承诺没有持久化"),
    ),
    (
        BugSelection(Some(Bug::VoteAmnesia)),
        "vote-amnesia",
        phrase!("accepted values are not persisted", "已接受的值没有持久化"),
    ),
    (
        BugSelection(Some(Bug::PicksOldestValue)),
        "wrong-pick",
        phrase!(
            "a proposer adopts the oldest accepted value, not the newest",
            "提案者沿用最旧的已接受值，而不是最新的"
        ),
    ),
    (
        BugSelection(Some(Bug::CountByValue)),
        "count-by-value",
        phrase!("votes from different ballots are added up", "不同轮次的票被加在一起"),
    ),
    (
        BugSelection(Some(Bug::BallotReuse)),
        "ballot-reuse",
        phrase!("used ballot numbers are not persisted", "用过的提案编号没有持久化"),
    ),
    (
        BugSelection(Some(Bug::AcceptKeepsPromise)),
        "no-raise",
        phrase!(
            "accepting a value does not raise the promised ballot",
            "接受值时不提高已承诺的轮次"
        ),
    ),
    (
        BugSelection(Some(Bug::CountTwice)),
        "count-twice",
        phrase!("duplicate messages are counted twice", "重复的消息被重复计数"),
    ),
    (
        BugSelection(Some(Bug::StaleReplies)),
        "stale-replies",
        phrase!("promises for earlier ballots are counted", "对更早轮次的承诺也被计入"),
    ),
    (
        BugSelection(Some(Bug::LatePersist)),
        "late-persist",
        phrase!("replies are sent before state is persisted", "先回复，后持久化"),
    ),
];

/// The selected injected bug, if any. Its methods give the rules that a bug can change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct BugSelection(Option<Bug>);

impl BugSelection {
    /// True if no bug is injected.
    pub fn is_correct(self) -> bool {
        self.0.is_none()
    }

    /// Returns the state to persist: all of it, unless a bug omits a field.
    pub fn state_to_persist(self, disk: Disk) -> Disk {
        match self.0 {
            Some(Bug::PromiseAmnesia) => Disk { promised: None, ..disk },
            Some(Bug::VoteAmnesia) => Disk { accepted: None, ..disk },
            Some(Bug::BallotReuse) => Disk { last_tried: 0, ..disk },
            _ => disk,
        }
    }

    /// True if an acceptor persists its state before it replies.
    pub fn persists_before_reply(self) -> bool {
        self.0 != Some(Bug::LatePersist)
    }

    /// True if a promise made for `promised_ballot` counts toward the proposer's `current` ballot.
    /// Without an injected bug, the two must be equal.
    pub fn counts_promise(self, current: Ballot, promised_ballot: Ballot) -> bool {
        current == promised_ballot || self.0 == Some(Bug::StaleReplies)
    }

    /// True if a duplicate reply is counted again.
    pub fn counts_duplicates(self) -> bool {
        self.0 == Some(Bug::CountTwice)
    }

    /// Returns whichever of two reported votes a proposer must take its value from: the one with
    /// the higher ballot, unless an injected bug is enabled.
    pub fn vote_to_adopt(self, a: Vote, b: Vote) -> Vote {
        let is_bound_by_first = match self.0 {
            Some(Bug::PicksOldestValue) => a.ballot <= b.ballot,
            _ => a.ballot >= b.ballot,
        };
        if is_bound_by_first { a } else { b }
    }

    /// True if a reported vote takes precedence over the proposer's own value.
    pub fn adopts_votes(self) -> bool {
        self.0 != Some(Bug::IgnoresVotes)
    }

    /// True if an acceptor refuses to vote below the ballot that it has promised.
    pub fn keeps_promise(self) -> bool {
        self.0 != Some(Bug::IgnoresPromise)
    }

    /// True if voting in a ballot also promises that ballot.
    pub fn vote_raises_promise(self) -> bool {
        self.0 != Some(Bug::AcceptKeepsPromise)
    }

    /// True if votes for a value are added up across ballots.
    pub fn counts_votes_across_ballots(self) -> bool {
        self.0 == Some(Bug::CountByValue)
    }
}
