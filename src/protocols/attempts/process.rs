//! A process that runs one of the naive consensus algorithms.

use super::messages::{Input, Memory, Message, Output, Reason, Timer};
use bivalent_engine::check::{Ballot, Notice, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet};

/// A naive consensus algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rule {
    /// Each process decides its own proposal.
    Own,
    /// Each process decides the same constant.
    Constant,
    /// Each process decides the first value that it receives from another.
    First,
    /// One process decides and informs the others.
    Appointed,
    /// Each process waits for all `n` values and picks one.
    All,
    /// Each process waits for `n - 1` values and picks one.
    AllButOne,
    /// Each process accepts only the first value that it receives. A value accepted by a majority
    /// is decided.
    VoteOnce,
    /// Each process accepts every value that it receives. A value accepted by a majority is
    /// decided.
    VoteAgain,
    /// Two-phase commit: the coordinator collects votes, commits if all vote yes, and announces the
    /// outcome.
    TwoPhase,
    /// Like `TwoPhase`, but a majority of the votes suffices to commit.
    TwoPhaseMajority,
    /// Each process adopts any other value that it receives and echoes it to the sender. It decides
    /// when it receives the value that it holds.
    GiveWay,
}

/// The rule for picking one of several received values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pick {
    /// The most frequent value. Ties go to the lowest.
    Most,
    Lowest,
    /// The common value if all are equal, otherwise `CONSTANT`.
    Unanimous,
}

/// The fixed configuration of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub rule: Rule,
    /// The rule for picking a value, if the strategy waits for several.
    pub pick: Pick,
    /// The value that the process proposes at startup, if any.
    pub proposal: Option<Value>,
}

/// The deciding process of `Appointed`, and the coordinator of two-phase commit.
pub const APPOINTED: ProcessId = ProcessId(0);
/// The default decision. No process proposes it on its own.
pub const CONSTANT: Value = Value(0);
/// The two outcomes of two-phase commit, which are also its votes.
pub const ABORT: Value = Value(0);
pub const COMMIT: Value = Value(1);
/// A placeholder: these algorithms have no ballots.
const NO_BALLOT: Ballot = Ballot { round: 0, leader: APPOINTED };

/// A process that runs a naive consensus algorithm.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Novice {
    rules: Rules,
    /// The in-memory copy of the persistent state.
    pub memory: Memory,
}

/// Returns the size of a majority of `n` processes.
pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

impl Rule {
    /// Returns the number of values that a process waits for, or `None` if the strategy does not
    /// collect values.
    pub fn awaits(self, n: u32) -> Option<u32> {
        match self {
            Rule::All => Some(n),
            Rule::AllButOne => Some(n.saturating_sub(1).max(1)),
            _ => None,
        }
    }

    /// True if processes vote for values.
    pub fn votes(self) -> bool {
        matches!(self, Rule::VoteOnce | Rule::VoteAgain) || self.commits()
    }

    /// True for both variants of two-phase commit.
    pub fn commits(self) -> bool {
        matches!(self, Rule::TwoPhase | Rule::TwoPhaseMajority)
    }

    /// Returns the number of votes, out of `n`, needed to decide `value`.
    pub fn quorum(self, value: Value, n: u32) -> u32 {
        match self {
            Rule::TwoPhase | Rule::TwoPhaseMajority if value == ABORT => 1,
            Rule::TwoPhase => n,
            _ => majority(n),
        }
    }
}

impl Pick {
    fn of(self, heard: impl Iterator<Item = Value> + Clone) -> Option<Value> {
        let lowest = heard.clone().min()?;
        let times = |value: Value| heard.clone().filter(|other| *other == value).count();
        Some(match self {
            Pick::Lowest => lowest,
            // Of several maxima `max_by_key` takes the last, hence the reversed second key.
            Pick::Most => heard.clone().max_by_key(|v| (times(*v), std::cmp::Reverse(*v)))?,
            Pick::Unanimous if heard.clone().all(|value| value == lowest) => lowest,
            Pick::Unanimous => CONSTANT,
        })
    }
}

impl Novice {
    /// Creates a process in its initial state.
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default() }
    }

    pub fn rule(&self) -> Rule {
        self.rules.rule
    }

    fn propose(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(proposed) = self.memory.proposed {
            return match value == ABORT && self.may_abort(cx.me) {
                true => {
                    fx.output(Notice::Proposed(ABORT));
                    self.announce(cx, ABORT, ProcessSet::default(), fx);
                }
                false => fx.ignored(Reason::Proposed(proposed)),
            };
        }
        self.memory.proposed = Some(value);
        fx.persist(self.memory.clone());
        fx.output(Notice::Proposed(value));
        self.pursue(cx, value, fx);
    }

    /// Acts on this process's proposal: decides it, or sends it to the processes that the strategy
    /// requires.
    fn pursue(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        let message = Message::Value(value);
        match self.rules.rule {
            Rule::Own => self.decide(value, ProcessSet::default(), fx),
            Rule::Constant => self.decide(CONSTANT, ProcessSet::default(), fx),
            Rule::Appointed => fx.send(APPOINTED, message),
            Rule::First => fx.send_all(cx.others(), &message),
            Rule::GiveWay => {
                let held = *self.memory.accepted.get_or_insert(value);
                fx.persist(self.memory.clone());
                fx.send_all(cx.others(), &Message::Value(held));
            }
            // Participants vote only when the coordinator asks.
            Rule::TwoPhase | Rule::TwoPhaseMajority if cx.me != APPOINTED => {}
            _ => fx.send_all(cx.everyone(), &message),
        }
    }

    /// True if the process can still abort in two-phase commit: the coordinator until it decides, a
    /// participant until it votes.
    pub fn may_abort(&self, me: ProcessId) -> bool {
        let Memory { accepted, decided, .. } = self.memory;
        self.rules.rule.commits() && decided.is_none() && (me == APPOINTED || accepted.is_none())
    }

    fn on_value(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        match self.rules.rule {
            Rule::Own | Rule::Constant => {}
            Rule::First => self.decide(value, ProcessSet::default(), fx),
            Rule::Appointed => self.appoint(cx, value, fx),
            Rule::All | Rule::AllButOne => self.collect(cx, from, value, fx),
            Rule::VoteOnce | Rule::VoteAgain => self.accept(cx, value, fx),
            Rule::TwoPhase | Rule::TwoPhaseMajority => self.vote(cx, fx),
            Rule::GiveWay => self.give_way(cx, from, value, fx),
        }
    }

    fn give_way(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        if self.memory.accepted == Some(value) {
            return self.announce(cx, value, ProcessSet::default(), fx);
        }
        self.memory.accepted = Some(value);
        fx.persist(self.memory.clone());
        fx.send(from, Message::Value(value));
    }

    /// The appointed process decides the first value that reaches it.
    fn appoint(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        self.announce(cx, value, ProcessSet::default(), fx);
    }

    /// Votes in two-phase commit. A repeated request gets the same vote. A participant that votes
    /// no aborts at once.
    fn vote(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Memory { proposed, accepted, decided, .. } = self.memory;
        let vote = accepted.or(decided).or(proposed).unwrap_or(ABORT);
        if accepted.is_none() {
            self.memory.accepted = Some(vote);
            fx.output(Notice::Voted { ballot: NO_BALLOT, value: vote });
            match vote == ABORT && decided.is_none() {
                true => self.announce(cx, ABORT, ProcessSet::default(), fx),
                false => fx.persist(self.memory.clone()),
            }
        }
        fx.send(APPOINTED, Message::Accepted(vote));
    }

    fn collect(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        if self.memory.heard.contains_key(&from) {
            return fx.ignored(Reason::Heard(from));
        }
        self.memory.heard.insert(from, value);
        let heard = &self.memory.heard;
        let enough = self.rules.rule.awaits(cx.processes) <= Some(heard.len() as u32);
        match self.rules.pick.of(heard.values().copied()).filter(|_| enough) {
            Some(value) => self.decide(value, ProcessSet::default(), fx),
            None => fx.persist(self.memory.clone()),
        }
    }

    fn accept(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(accepted) = self.memory.accepted
            && self.rules.rule == Rule::VoteOnce
        {
            return fx.ignored(Reason::Accepted(accepted));
        }
        self.memory.accepted = Some(value);
        fx.persist(self.memory.clone());
        fx.output(Notice::Voted { ballot: NO_BALLOT, value });
        fx.send_all(cx.everyone(), &Message::Accepted(value));
    }

    fn on_accepted(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        let voters = self.memory.votes.entry(value).or_default();
        if !voters.insert(from) {
            return fx.ignored(Reason::Heard(from));
        }
        let voters = *voters;
        match voters.len() >= self.rules.rule.quorum(value, cx.processes) {
            true => self.announce(cx, value, voters, fx),
            false => fx.persist(self.memory.clone()),
        }
    }

    /// Decides, and broadcasts the decision if this process decides for all.
    fn announce(&mut self, cx: Context, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        self.decide(value, voters, fx);
        if self.leads(cx) {
            fx.send_all(cx.others(), &Message::Decision(value));
        }
    }

    /// True if this process decides for all.
    fn leads(&self, cx: Context) -> bool {
        match self.rules.rule {
            Rule::GiveWay => true,
            rule => cx.me == APPOINTED && (rule == Rule::Appointed || rule.commits()),
        }
    }

    /// Persists the decision together with its evidence, so that a crash keeps both or neither.
    fn decide(&mut self, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        self.memory.decided = Some(value);
        fx.persist(self.memory.clone());
        fx.output(Notice::Decided { value, ballot: NO_BALLOT, voters });
    }

    /// Resends the proposal, the vote or the appointed process's decision.
    fn repeat(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let commits = self.rules.rule.commits();
        let Memory { proposed, accepted, decided, .. } = self.memory;
        let is_silent = proposed.is_none() || commits && cx.me != APPOINTED;
        match decided {
            Some(value) if self.leads(cx) => {
                return fx.send_all(cx.others(), &Message::Decision(value));
            }
            _ if is_silent && accepted.is_none() => fx.ignored(Reason::NothingToSay),
            _ => {}
        }
        if let Some(value) = proposed {
            self.pursue(cx, value, fx);
        }
        if let Some(value) = accepted.filter(|_| self.rules.rule.votes()) {
            let counts = |p: &ProcessId| !commits || *p == APPOINTED;
            fx.send_all(cx.everyone().filter(counts), &Message::Accepted(value));
        }
    }
}

impl Process for Novice {
    type Message = Message;
    type Timer = Timer;
    type Stable = Memory;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if let Some(value) = self.rules.proposal {
            self.propose(cx, value, fx);
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Value(value) => self.on_value(cx, from, value, fx),
            Message::Accepted(value) => self.on_accepted(cx, from, value, fx),
            Message::Decision(value) => self.decide(value, ProcessSet::default(), fx),
        }
    }

    fn timer(&mut self, _: Context, timer: Timer, _: &mut Effects<Self>) {
        match timer {}
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match *input {
            Input::Propose(value) => self.propose(cx, value, fx),
            Input::Repeat => self.repeat(cx, fx),
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, memory: &Memory, fx: &mut Effects<Self>) {
        self.memory = memory.clone();
        match (self.memory.proposed, self.rules.proposal) {
            (None, Some(value)) => self.propose(cx, value, fx),
            (None, None) if self.memory.accepted.is_none() => {}
            _ => self.repeat(cx, fx),
        }
    }
}
