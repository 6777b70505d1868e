//! Termination analysis: whether a process can still decide in some continuation of the run.

use super::messages::{Memory, Message};
use super::process::{APPOINTED, COMMIT, Novice, Rule, majority};
use bivalent_engine::check::{
    Consensus, Missing, Notice, Obstacle, Prospect, Value, Wait, under_way,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Status};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

/// Computes which messages an undecided process can still receive.
struct Outlook<'a> {
    configuration: &'a dyn GlobalState<Novice>,
    /// The processes that have not crashed permanently.
    left: ProcessSet,
    /// True if a process may restart with a wiped disk.
    may_forget: bool,
}

impl<'a> Outlook<'a> {
    fn of(configuration: &'a dyn GlobalState<Novice>, may_forget: bool) -> Self {
        let stays = |p: &ProcessId| configuration.slot(*p).status != Status::Stopped;
        Self { configuration, left: configuration.ids().filter(stays).collect(), may_forget }
    }

    /// Returns the senders of in-flight messages to `to` that satisfy `is_match`.
    fn under_way(&self, to: ProcessId, is_such: impl Fn(&Message) -> bool) -> ProcessSet {
        under_way(self.configuration, to, is_such)
    }

    /// Returns the state of `p`. After a crash in the middle of a step, its disk may be ahead of
    /// its last volatile state.
    fn memory(&self, p: ProcessId) -> &'a Memory {
        self.configuration.slot(p).known(|process| &process.memory)
    }

    fn rule(&self, p: ProcessId) -> Rule {
        self.configuration.slot(p).process.rule()
    }

    /// Returns the values that some process may still accept.
    fn values(&self) -> BTreeSet<Value> {
        let known = self.configuration.ids().flat_map(|q| {
            let Memory { proposed, accepted, votes, .. } = self.memory(q);
            proposed.iter().chain(accepted).chain(votes.keys()).copied()
        });
        let sent = self.configuration.messages().map(|(_, sent)| match *sent.message {
            Message::Value(value) | Message::Accepted(value) | Message::Decision(value) => value,
        });
        // One placeholder stands for all values that have not been proposed yet.
        known.chain(sent).chain([Value(u32::MAX)]).collect()
    }

    /// True if a surviving process can still propose `value` to the others.
    fn is_proposed(&self, value: Value) -> bool {
        let may = |q: ProcessId| self.memory(q).proposed.is_none_or(|it| it == value);
        self.may_forget || self.left.iter().any(may)
    }

    /// Returns the processes whose votes for `value` `p` has counted or may still count.
    fn may_accept(&self, p: ProcessId, value: Value) -> ProcessSet {
        let counted = self.memory(p).votes.get(&value).copied().unwrap_or_default();
        let sent = self.under_way(p, |message| *message == Message::Accepted(value));
        let changes = self.may_forget || self.rule(p) == Rule::VoteAgain;
        let is_proposed = self.is_proposed(value);
        let may = |q: &ProcessId| match self.memory(*q).accepted {
            Some(accepted) if accepted == value => true,
            Some(_) if !changes => false,
            _ => {
                let told = self.under_way(*q, |message| *message == Message::Value(value));
                is_proposed || !told.is_empty()
            }
        };
        counted.or(sent).or(self.left.iter().filter(may).collect())
    }

    /// Finds the value closest to a majority at `p`. Returns its counted voters and its possible
    /// voters.
    fn leading(&self, p: ProcessId) -> Option<(ProcessSet, ProcessSet)> {
        let need = majority(self.configuration.processes());
        let counted = |value| self.memory(p).votes.get(&value).copied().unwrap_or_default();
        let all =
            self.values().into_iter().map(|value| (counted(value), self.may_accept(p, value)));
        all.filter(|(_, may)| may.len() >= need).max_by_key(|(counted, _)| counted.len())
    }

    /// Returns the processes whose values `p` has received or may still receive.
    fn may_hear(&self, p: ProcessId) -> ProcessSet {
        let heard: ProcessSet = self.memory(p).heard.keys().copied().collect();
        heard.or(self.under_way(p, |message| matches!(message, Message::Value(_)))).or(self.left)
    }

    /// True if the surviving processes can reach a decision on their own. This is the common case.
    fn is_easy(&self, rule: Rule) -> bool {
        let (n, left) = (self.configuration.processes(), self.left.len());
        match rule {
            Rule::Own | Rule::Constant => true,
            Rule::First | Rule::GiveWay => left > 1,
            Rule::Appointed | Rule::TwoPhase | Rule::TwoPhaseMajority => {
                self.left.contains(APPOINTED)
            }
            Rule::All | Rule::AllButOne => rule.awaits(n) <= Some(left),
            Rule::VoteAgain => left >= majority(n),
            Rule::VoteOnce if self.may_forget => left >= majority(n),
            Rule::VoteOnce => {
                let (mut free, mut cast) = (0, BTreeMap::<Value, u32>::new());
                for q in self.left.iter() {
                    match self.memory(q).accepted {
                        Some(value) => *cast.entry(value).or_default() += 1,
                        None => free += 1,
                    }
                }
                let mut cast = cast.into_iter();
                cast.any(|(value, votes)| votes + free >= majority(n) && self.is_proposed(value))
            }
        }
    }

    /// True if `p` may still decide.
    fn may_decide(&self, p: ProcessId) -> bool {
        if self.is_easy(self.rule(p)) {
            return true;
        }
        let me = ProcessSet::from_iter([p]);
        match self.rule(p) {
            Rule::Own | Rule::Constant => true,
            Rule::First => !self.may_hear(p).without(me).is_empty(),
            Rule::GiveWay => self.may_meet(p),
            rule @ (Rule::Appointed | Rule::TwoPhase | Rule::TwoPhaseMajority) => {
                let told = self.under_way(p, |message| matches!(message, Message::Decision(_)));
                let has_voted = self.memory(p).accepted.is_some() && !self.may_forget;
                self.left.contains(APPOINTED) || !told.is_empty() || rule.commits() && !has_voted
            }
            rule @ (Rule::All | Rule::AllButOne) => {
                rule.awaits(self.configuration.processes()) <= Some(self.may_hear(p).len())
            }
            Rule::VoteOnce | Rule::VoteAgain => self.leading(p).is_some(),
        }
    }

    /// True if `p`, the only survivor, may still receive the value that it holds. Any in-flight
    /// message can be duplicated.
    fn may_meet(&self, p: ProcessId) -> bool {
        !self.under_way(p, |message| !matches!(message, Message::Accepted(_))).is_empty()
    }

    /// Explains why no value can get a majority of the votes.
    fn no_majority(&self, p: ProcessId, language: Language) -> Obstacle {
        let n = self.configuration.processes();
        let (need, mut votes, mut lost) = (majority(n), Vec::new(), Vec::new());
        let mut voters = ProcessSet::default();
        for q in self.configuration.ids() {
            let accepted = self.memory(q).accepted;
            match accepted.filter(|value| self.may_accept(p, *value).contains(q)) {
                Some(value) => {
                    voters.insert(q);
                    votes.push(say!(language, "{q} for {value}", "{q} 投给 {value}"));
                }
                None if self.left.contains(q) => {}
                None => lost.push(q),
            }
        }
        let (cast, gone) = (list(language, &votes), list(language, &lost));
        let why = match (votes.is_empty(), lost.is_empty()) {
            (_, true) => say!(
                language,
                "no value can get {need} of {n} votes any more: {cast}, and nobody votes twice",
                "没有任何值还能得到 {n} 票中的 {need} 票：{cast}，而谁都不会再投第二次",
            ),
            (true, false) => say!(
                language,
                "no value can get {need} of {n} votes any more, for no vote will come from {gone}",
                "没有任何值还能得到 {n} 票中的 {need} 票，因为 {gone} 的票不会再来",
            ),
            (false, false) => say!(
                language,
                "no value can get {need} of {n} votes any more: {cast}, and no vote will come from {gone}",
                "没有任何值还能得到 {n} 票中的 {need} 票：{cast}，而 {gone} 的票不会再来",
            ),
        };
        Obstacle { why, gone: lost.into_iter().collect(), voters }
    }
}

impl Consensus for Novice {
    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn outcome(message: &Message) -> Option<Value> {
        if let Message::Decision(value) = message { Some(*value) } else { None }
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.decided
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.proposed
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let outlook = Outlook::of(configuration, false);
        let (rule, me) = (outlook.rule(p), ProcessSet::from_iter([p]));
        let (n, appointed) = (configuration.processes(), ProcessSet::from_iter([APPOINTED]));
        let value = |message: &Message| matches!(message, Message::Value(_));
        let vote = |message: &Message| matches!(message, Message::Accepted(_));
        // Messages are resent only on request. The `busy` processes are about to send one.
        let is_asked = |q: ProcessId| !outlook.under_way(q, value).is_empty();
        let busy: ProcessSet = configuration.ids().filter(|q| is_asked(*q)).collect();
        let abort = Missing::Asked(phrase!("abort", "中止"));
        let (kind, need, from, sent, busy) = match rule {
            Rule::Own | Rule::Constant => return Missing::Proposal,
            Rule::First => {
                let from = outlook.may_hear(p).without(me);
                (phrase!("value", "个提议"), 1, from, outlook.under_way(p, value), me)
            }
            Rule::GiveWay => {
                let from = outlook.may_hear(p).without(me);
                (phrase!("equal value", "个相同的值"), 1, from, outlook.under_way(p, value), busy)
            }
            Rule::Appointed if p == APPOINTED => {
                let sent = outlook.under_way(p, value);
                (phrase!("value", "个提议"), 1, outlook.may_hear(p), sent, ProcessSet::default())
            }
            rule if rule.commits() && p == APPOINTED => {
                let votes = outlook.memory(p).votes.get(&COMMIT).copied().unwrap_or_default();
                let need = rule.quorum(COMMIT, n).saturating_sub(votes.len());
                let sent = outlook.under_way(p, vote);
                let from = outlook.left.or(sent).without(votes);
                if from.len() < need {
                    return abort;
                }
                (phrase!("vote", "张赞成票"), need, from, sent, busy)
            }
            rule if rule.commits() && outlook.memory(p).accepted.is_none() => {
                let sent = outlook.under_way(p, value);
                if outlook.left.or(sent).and(appointed).is_empty() {
                    return abort;
                }
                (phrase!("proposal", "个提议"), 1, appointed, sent, ProcessSet::default())
            }
            Rule::Appointed | Rule::TwoPhase | Rule::TwoPhaseMajority => {
                // Any in-flight message may lead to a decision.
                let is_settled = busy.is_empty() && outlook.under_way(APPOINTED, vote).is_empty();
                let busy = if is_settled { busy } else { appointed };
                (phrase!("decision", "个决定"), 1, appointed, ProcessSet::default(), busy)
            }
            Rule::All | Rule::AllButOne => {
                let heard: ProcessSet = outlook.memory(p).heard.keys().copied().collect();
                let all = rule.awaits(n).unwrap_or_default();
                let from = outlook.may_hear(p).without(heard);
                let (need, sent) = (all.saturating_sub(heard.len()), outlook.under_way(p, value));
                (phrase!("value", "个提议"), need, from, sent, ProcessSet::default())
            }
            Rule::VoteOnce | Rule::VoteAgain => {
                let (counted, may) = outlook.leading(p).unwrap_or_default();
                let need = majority(n).saturating_sub(counted.len());
                (
                    phrase!("vote", "张赞成票"),
                    need,
                    may.without(counted),
                    outlook.under_way(p, vote),
                    busy,
                )
            }
        };
        // A second proposal is ignored, except for an abort that is still possible.
        let is_done = |q: &ProcessId| {
            let slot = configuration.slot(*q);
            Self::proposal(slot).is_some() && !slot.process.may_abort(*q)
        };
        let quiet = from.without(sent).without(busy);
        let spent: ProcessSet = quiet.iter().filter(is_done).collect();
        let idle = quiet.without(spent);
        Missing::Answers(Wait { sent, idle, spent, ..Wait::new(p, kind, need.max(1), from) })
    }

    /// Only these rules guarantee agreement. The others violate it by design, even without lost
    /// state.
    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        let rules = [Rule::Constant, Rule::Appointed, Rule::All, Rule::VoteOnce, Rule::TwoPhase];
        configuration.ids().all(|p| rules.contains(&configuration.slot(p).process.rule()))
    }

    /// Only a permanent crash or an irrevocable vote can rule out a decision.
    fn prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Prospect {
        let may = |may_forget| Outlook::of(configuration, may_forget).may_decide(p);
        match may(false) {
            true => Prospect::Open,
            false if may(true) => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> Obstacle {
        let outlook = Outlook::of(configuration, false);
        let (n, rule) = (configuration.processes(), outlook.rule(p));
        let gone = ProcessSet::first(n).without(outlook.may_hear(p));
        let who = list(language, gone.iter());
        let (why, gone) = match rule {
            Rule::VoteOnce | Rule::VoteAgain => return outlook.no_majority(p, language),
            Rule::Appointed | Rule::TwoPhase | Rule::TwoPhaseMajority => {
                let why = say!(
                    language,
                    "only {APPOINTED} may choose, it crashed for good, and no decision of its is on the way there",
                    "只有 {APPOINTED} 可以选择，它已永久停止，途中也没有发往那里的决定",
                );
                (why, ProcessSet::from_iter([APPOINTED]))
            }
            Rule::GiveWay => {
                let why = say!(
                    language,
                    "nobody is left to tell it the value that it holds",
                    "已经没有谁会告诉它一个与它手里相同的值",
                );
                (why, gone)
            }
            _ if n == 1 => {
                let why = say!(
                    language,
                    "there is nobody else to hear a value from",
                    "没有别的进程可以告诉它一个值",
                );
                (why, gone)
            }
            _ => {
                let need = rule.awaits(n).unwrap_or(1);
                let why = say!(
                    language,
                    "a decision needs {need} of {n} values, and none will come from {who}",
                    "做出决定需要 {n} 个提议中的 {need} 个，而 {who} 的提议不会再来",
                );
                (why, gone)
            }
        };
        Obstacle::of_crashes(why, gone)
    }
}
