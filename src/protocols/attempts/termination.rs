//! Termination analysis: whether a process can still decide in some possible future of the run.

use super::messages::{Disk, Message};
use super::process::{APPOINTED, COMMIT, NaiveProcess, Strategy};
use bivalent_engine::check::{
    Consensus, ConsensusEvent, MessageWait, ProgressObstacle, Value, WaitingFor, majority,
    senders_in_transit,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

/// Computes which messages an undecided process can still receive.
struct TerminationAnalysis<'a> {
    configuration: &'a dyn GlobalState<NaiveProcess>,
    /// The processes that have not crashed permanently.
    survivors: ProcessSet,
    /// True if a process may restart with a wiped disk.
    may_lose_disk: bool,
}

impl<'a> TerminationAnalysis<'a> {
    fn new(configuration: &'a dyn GlobalState<NaiveProcess>, may_lose_disk: bool) -> Self {
        Self { configuration, survivors: configuration.surviving(), may_lose_disk }
    }

    /// Returns the senders of in-flight messages to `to` that satisfy `is_match`.
    fn in_flight(&self, to: ProcessId, is_match: impl Fn(&Message) -> bool) -> ProcessSet {
        senders_in_transit(self.configuration, to, is_match)
    }

    /// Returns the state of `p`. After a crash in the middle of a step, its disk may be ahead of
    /// its last volatile state.
    fn state(&self, p: ProcessId) -> &'a Disk {
        self.configuration.state_of(p).persistent_state(|process| &process.state)
    }

    fn rule(&self, p: ProcessId) -> Strategy {
        self.configuration.state_of(p).process.strategy()
    }

    /// Returns the values that some process may still accept.
    fn values(&self) -> BTreeSet<Value> {
        let known = self.configuration.ids().flat_map(|q| {
            let Disk { proposed, accepted, votes, .. } = self.state(q);
            proposed.iter().chain(accepted).chain(votes.keys()).copied()
        });
        let sent = self.configuration.messages().map(|(_, sent)| match *sent.message {
            Message::Value(value) | Message::Accepted(value) | Message::Decision(value) => value,
        });
        // One placeholder stands for all values that have not been proposed yet.
        known.chain(sent).chain([Value(u32::MAX)]).compact_collect()
    }

    /// True if a surviving process can still propose `value` to the others.
    fn may_be_proposed(&self, value: Value) -> bool {
        let may = |q: ProcessId| self.state(q).proposed.is_none_or(|it| it == value);
        self.may_lose_disk || self.survivors.iter().any(may)
    }

    /// Returns the processes whose vote for `value` has been or may still be counted by `p`.
    fn may_accept(&self, p: ProcessId, value: Value) -> ProcessSet {
        let counted = self.state(p).votes.get(&value).copied().unwrap_or_default();
        let sent = self.in_flight(p, |message| *message == Message::Accepted(value));
        let changes = self.may_lose_disk || self.rule(p) == Strategy::VoteAgain;
        let is_proposed = self.may_be_proposed(value);
        let may = |q: &ProcessId| match self.state(*q).accepted {
            Some(accepted) if accepted == value => true,
            Some(_) if !changes => false,
            _ => {
                let told = self.in_flight(*q, |message| *message == Message::Value(value));
                is_proposed || !told.is_empty()
            }
        };
        counted.union(sent).union(self.survivors.iter().filter(may).collect())
    }

    /// Finds the value closest to a majority at `p`. Returns its counted voters and its possible
    /// voters.
    fn leading_votes(&self, p: ProcessId) -> Option<(ProcessSet, ProcessSet)> {
        let need = majority(self.configuration.processes());
        let counted = |value| self.state(p).votes.get(&value).copied().unwrap_or_default();
        let all =
            self.values().into_iter().map(|value| (counted(value), self.may_accept(p, value)));
        all.filter(|(_, may)| may.len() >= need).max_by_key(|(counted, _)| counted.len())
    }

    /// Returns the processes whose values `p` has received or may still receive.
    fn possible_senders(&self, p: ProcessId) -> ProcessSet {
        let heard: ProcessSet = self.state(p).received.keys().copied().collect();
        heard
            .union(self.in_flight(p, |message| matches!(message, Message::Value(_))))
            .union(self.survivors)
    }

    /// True if the surviving processes can reach a decision on their own. This is the common case.
    fn survivors_suffice(&self, rule: Strategy) -> bool {
        let n = self.configuration.processes();
        let left = self.survivors.len();
        match rule {
            Strategy::Own | Strategy::Constant => true,
            Strategy::First | Strategy::GiveWay => left > 1,
            Strategy::Appointed | Strategy::TwoPhase | Strategy::TwoPhaseMajority => {
                self.survivors.contains(APPOINTED)
            }
            Strategy::All | Strategy::AllButOne => rule.values_needed(n) <= Some(left),
            Strategy::VoteAgain => left >= majority(n),
            Strategy::VoteOnce if self.may_lose_disk => left >= majority(n),
            Strategy::VoteOnce => {
                let (mut free, mut cast) = (0, BTreeMap::<Value, u32>::new());
                for q in self.survivors.iter() {
                    match self.state(q).accepted {
                        Some(value) => *cast.entry(value).or_default() += 1,
                        None => free += 1,
                    }
                }
                let mut cast = cast.into_iter();
                cast.any(|(value, votes)| {
                    votes + free >= majority(n) && self.may_be_proposed(value)
                })
            }
        }
    }

    /// True if `p` may still decide.
    fn may_decide(&self, p: ProcessId) -> bool {
        if self.survivors_suffice(self.rule(p)) {
            return true;
        }
        let me = ProcessSet::from_iter([p]);
        match self.rule(p) {
            Strategy::Own | Strategy::Constant => true,
            Strategy::First => !self.possible_senders(p).without(me).is_empty(),
            Strategy::GiveWay => self.may_receive_own_value(p),
            rule @ (Strategy::Appointed | Strategy::TwoPhase | Strategy::TwoPhaseMajority) => {
                let told = self.in_flight(p, |message| matches!(message, Message::Decision(_)));
                let has_voted = self.state(p).accepted.is_some() && !self.may_lose_disk;
                self.survivors.contains(APPOINTED)
                    || !told.is_empty()
                    || rule.is_two_phase_commit() && !has_voted
            }
            rule @ (Strategy::All | Strategy::AllButOne) => {
                rule.values_needed(self.configuration.processes())
                    <= Some(self.possible_senders(p).len())
            }
            Strategy::VoteOnce | Strategy::VoteAgain => self.leading_votes(p).is_some(),
        }
    }

    /// True if `p`, the only survivor, may still receive the value that it holds. Any in-flight
    /// message can be duplicated.
    fn may_receive_own_value(&self, p: ProcessId) -> bool {
        !self.in_flight(p, |message| !matches!(message, Message::Accepted(_))).is_empty()
    }

    /// Explains why no value can get a majority of the votes.
    fn no_majority(&self, p: ProcessId, language: Language) -> ProgressObstacle {
        let n = self.configuration.processes();
        let need = majority(n);
        let mut votes = Vec::new();
        let mut lost = Vec::new();
        let mut voters = ProcessSet::default();
        for q in self.configuration.ids() {
            let accepted = self.state(q).accepted;
            match accepted.filter(|value| self.may_accept(p, *value).contains(q)) {
                Some(value) => {
                    voters.insert(q);
                    votes.push(say!(language, "{q} for {value}", "{q} 投给 {value}"));
                }
                None if self.survivors.contains(q) => {}
                None => lost.push(q),
            }
        }
        let cast = list(language, &votes);
        let gone = list(language, &lost);
        let why = match (votes.is_empty(), lost.is_empty()) {
            (_, true) => say!(
                language,
                "no value can still get {need} of {n} votes: {cast}, and no process votes twice",
                "没有任何值还能得到 {n} 票中的 {need} 票：{cast}，而每个进程只投一次",
            ),
            (true, false) => say!(
                language,
                "no value can still get {need} of {n} votes, because no vote will come from {gone}",
                "没有任何值还能得到 {n} 票中的 {need} 票，因为 {gone} 的票不会再来",
            ),
            (false, false) => say!(
                language,
                "no value can still get {need} of {n} votes: {cast}, and no vote will come from {gone}",
                "没有任何值还能得到 {n} 票中的 {need} 票：{cast}，而 {gone} 的票不会再来",
            ),
        };
        ProgressObstacle { why, crashed: lost.into_iter().collect(), voters }
    }
}

impl Consensus for NaiveProcess {
    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Decision(value) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let outlook = TerminationAnalysis::new(configuration, false);
        let rule = outlook.rule(p);
        let me = ProcessSet::from_iter([p]);
        let n = configuration.processes();
        let appointed = ProcessSet::from_iter([APPOINTED]);
        let value = |message: &Message| matches!(message, Message::Value(_));
        let vote = |message: &Message| matches!(message, Message::Accepted(_));
        // Messages are resent only on request. The `busy` processes are about to send one.
        let is_asked = |q: ProcessId| !outlook.in_flight(q, value).is_empty();
        let busy: ProcessSet = configuration.ids().filter(|q| is_asked(*q)).collect();
        let abort = WaitingFor::Request(phrase!("abort", "中止"));
        let (kind, need, from, sent, busy) = match rule {
            Strategy::Own | Strategy::Constant => return WaitingFor::Proposal,
            Strategy::First => {
                let from = outlook.possible_senders(p).without(me);
                (phrase!("value", "个提议"), 1, from, outlook.in_flight(p, value), me)
            }
            Strategy::GiveWay => {
                let from = outlook.possible_senders(p).without(me);
                (phrase!("equal value", "个相同的值"), 1, from, outlook.in_flight(p, value), busy)
            }
            Strategy::Appointed if p == APPOINTED => {
                let sent = outlook.in_flight(p, value);
                let from = outlook.possible_senders(p);
                (phrase!("value", "个提议"), 1, from, sent, ProcessSet::default())
            }
            rule if rule.is_two_phase_commit() && p == APPOINTED => {
                let votes = outlook.state(p).votes.get(&COMMIT).copied().unwrap_or_default();
                let need = rule.quorum(COMMIT, n).saturating_sub(votes.len());
                let sent = outlook.in_flight(p, vote);
                let from = outlook.survivors.union(sent).without(votes);
                if from.len() < need {
                    return abort;
                }
                (phrase!("vote", "张赞成票"), need, from, sent, busy)
            }
            rule if rule.is_two_phase_commit() && outlook.state(p).accepted.is_none() => {
                let sent = outlook.in_flight(p, value);
                if outlook.survivors.union(sent).intersection(appointed).is_empty() {
                    return abort;
                }
                (phrase!("proposal", "个提议"), 1, appointed, sent, ProcessSet::default())
            }
            Strategy::Appointed | Strategy::TwoPhase | Strategy::TwoPhaseMajority => {
                // Any in-flight message may lead to a decision.
                let is_settled = busy.is_empty() && outlook.in_flight(APPOINTED, vote).is_empty();
                let busy = if is_settled { busy } else { appointed };
                (phrase!("decision", "个决定"), 1, appointed, ProcessSet::default(), busy)
            }
            Strategy::All | Strategy::AllButOne => {
                let heard: ProcessSet = outlook.state(p).received.keys().copied().collect();
                let all = rule.values_needed(n).unwrap_or_default();
                let from = outlook.possible_senders(p).without(heard);
                let need = all.saturating_sub(heard.len());
                let sent = outlook.in_flight(p, value);
                (phrase!("value", "个提议"), need, from, sent, ProcessSet::default())
            }
            Strategy::VoteOnce | Strategy::VoteAgain => {
                let (counted, may) = outlook.leading_votes(p).unwrap_or_default();
                let need = majority(n).saturating_sub(counted.len());
                let sent = outlook.in_flight(p, vote);
                (phrase!("vote", "张赞成票"), need, may.without(counted), sent, busy)
            }
        };
        // A second proposal is ignored, except for an abort that is still possible.
        let is_done = |q: &ProcessId| {
            let local_state = configuration.state_of(*q);
            Self::proposal(local_state).is_some() && !local_state.process.may_abort(*q)
        };
        let quiet = from.without(sent).without(busy);
        let spent: ProcessSet = quiet.iter().filter(is_done).collect();
        let idle = quiet.without(spent);
        let wait = MessageWait::new(p, kind, need.max(1), from);
        WaitingFor::Messages(MessageWait { sent, idle, spent, ..wait })
    }

    /// True for the strategies that guarantee agreement. The others violate it by design, even
    /// without lost state.
    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        let rules = [
            Strategy::Constant,
            Strategy::Appointed,
            Strategy::All,
            Strategy::VoteOnce,
            Strategy::TwoPhase,
        ];
        configuration.ids().all(|p| rules.contains(&configuration.state_of(p).process.strategy()))
    }

    /// Returns whether `p` can still decide. Only a permanent crash or an irrevocable vote can rule
    /// that out.
    fn can_decide(configuration: &dyn GlobalState<Self>, p: ProcessId, wiped: ProcessSet) -> bool {
        TerminationAnalysis::new(configuration, !wiped.is_empty()).may_decide(p)
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let outlook = TerminationAnalysis::new(configuration, false);
        let n = configuration.processes();
        let rule = outlook.rule(p);
        let gone = ProcessSet::from_count(n).without(outlook.possible_senders(p));
        let who = list(language, gone.iter());
        let why = match rule {
            Strategy::VoteOnce | Strategy::VoteAgain => return outlook.no_majority(p, language),
            Strategy::Appointed | Strategy::TwoPhase | Strategy::TwoPhaseMajority => {
                let why = say!(
                    language,
                    "only {APPOINTED} may choose, it crashed permanently, and no decision is in flight to this process",
                    "只有 {APPOINTED} 可以选择，它已永久崩溃，也没有发往该进程的在途决定",
                );
                return ProgressObstacle::from_crashes(why, ProcessSet::from_iter([APPOINTED]));
            }
            Strategy::GiveWay => say!(
                language,
                "no remaining process can send it a value equal to its own",
                "已没有进程能发来与它相同的值",
            ),
            _ if n == 1 => say!(
                language,
                "there is no other process to send it a value",
                "没有别的进程能向它发送值",
            ),
            _ => {
                let need = rule.values_needed(n).unwrap_or(1);
                say!(
                    language,
                    "a decision needs {need} of {n} values, and none will come from {who}",
                    "做出决定需要 {n} 个提议中的 {need} 个，而 {who} 的提议不会再来",
                )
            }
        };
        ProgressObstacle::from_crashes(why, gone)
    }
}
