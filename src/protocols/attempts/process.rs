//! A process that tries to agree in one of the ways that come to mind first.

use super::messages::{Input, Memory, Message, Output, Reason, Timer};
use bivalent_engine::check::{Ballot, Notice, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet};

/// How the processes try to agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rule {
    /// Each decides what it proposed.
    Own,
    /// Each decides the same constant.
    Constant,
    /// Each decides the first value that it hears from another.
    First,
    /// One process decides, and tells the others.
    Appointed,
    /// Each waits for everybody's value and picks one of them.
    All,
    /// Each waits for all values but one and picks one of them.
    AllButOne,
    /// Each accepts the first value that it hears; what a majority accepted is decided.
    VoteOnce,
    /// Each accepts every value that it hears; what a majority accepted is decided.
    VoteAgain,
    /// Two-phase commit: one process asks all to vote, commits if all vote for it, and tells them.
    TwoPhase,
    /// The same, but a majority of the votes is enough to commit.
    TwoPhaseMajority,
    /// Each takes over any other value that it hears, and says so to whom it heard it from; if it hears its own, it decides.
    GiveWay,
}

/// Which of the values heard is picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pick {
    /// The most frequent, of several such the lowest.
    Most,
    Lowest,
    /// The one that all heard agree on, or else the constant.
    Unanimous,
}

/// What a process is told once for all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// How the processes try to agree.
    pub rule: Rule,
    /// Which of the values heard is picked, where the rule waits for several.
    pub pick: Pick,
    /// What the process proposes when it starts.
    pub proposal: Option<Value>,
}

/// The process that decides where one is appointed.
pub const APPOINTED: ProcessId = ProcessId(0);
/// The value of those who decide without asking; nobody proposes it by himself.
pub const CONSTANT: Value = Value(0);
/// The two outcomes of two-phase commit, which are also its votes.
pub const ABORT: Value = Value(0);
pub const COMMIT: Value = Value(1);
/// No attempt has ballots.
const NO_BALLOT: Ballot = Ballot { round: 0, leader: APPOINTED };

/// A process that has not read the paper.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Novice {
    rules: Rules,
    /// All that it knows.
    pub memory: Memory,
}

/// How many processes are a majority of `n`.
pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

impl Rule {
    /// How many values of `n` the rule waits for, if it waits for several.
    pub fn awaits(self, n: u32) -> Option<u32> {
        match self {
            Rule::All => Some(n),
            Rule::AllButOne => Some(n.saturating_sub(1).max(1)),
            _ => None,
        }
    }

    /// Whether processes accept values.
    pub fn votes(self) -> bool {
        matches!(self, Rule::VoteOnce | Rule::VoteAgain) || self.commits()
    }

    /// Whether it is two-phase commit, or what is left of it.
    pub fn commits(self) -> bool {
        matches!(self, Rule::TwoPhase | Rule::TwoPhaseMajority)
    }

    /// How many votes of `n` it takes to decide on a value.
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
    /// A process that was never started.
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default() }
    }

    /// By which rule it tries.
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

    /// Decides what this process proposes, or tells those whom the rule concerns.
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
            // The others say what they want when they are asked.
            Rule::TwoPhase | Rule::TwoPhaseMajority if cx.me != APPOINTED => {}
            _ => fx.send_all(cx.everyone(), &message),
        }
    }

    /// In two-phase commit the coordinator can abort until it has decided, and anybody else until it has voted.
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

    /// Votes in two-phase commit, always the same however often it is asked. Who votes against it knows that all
    /// will abort.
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

    /// Decides, and tells the others if it decides for them.
    fn announce(&mut self, cx: Context, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        self.decide(value, voters, fx);
        if self.leads(cx) {
            fx.send_all(cx.others(), &Message::Decision(value));
        }
    }

    /// Whether it decides for all.
    fn leads(&self, cx: Context) -> bool {
        match self.rules.rule {
            Rule::GiveWay => true,
            rule => cx.me == APPOINTED && (rule == Rule::Appointed || rule.commits()),
        }
    }

    /// What a decision rests on is written with it, so that a crash leaves both or neither.
    fn decide(&mut self, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        if let Some(decided) = self.memory.decided {
            return fx.ignored(Reason::Decided(decided));
        }
        self.memory.decided = Some(value);
        fx.persist(self.memory.clone());
        fx.output(Notice::Decided { value, ballot: NO_BALLOT, voters });
    }

    /// Sends again what was sent: the proposal, the vote, the appointed one's decision.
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
