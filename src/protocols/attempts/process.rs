//! A process that runs one of the naive consensus algorithms.

use super::messages::{Disk, Input, Message, Output, Reason, Timer};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value, majority};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet};

/// A naive consensus algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Strategy {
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
pub enum PickRule {
    /// The most frequent value. Ties go to the lowest.
    MostFrequent,
    Lowest,
    /// The common value if all received values are equal, otherwise `FALLBACK_VALUE`.
    Unanimous,
}

/// The fixed configuration of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub rule: Strategy,
    /// The rule for picking a value, if the strategy waits for several.
    pub pick: PickRule,
    /// The value that the process proposes at startup, if any.
    pub proposal: Option<Value>,
}

/// The process (p0) that decides for all in [`Strategy::Appointed`] and coordinates two-phase
/// commit.
pub const APPOINTED: ProcessId = ProcessId(0);
/// The fallback decision, 0. No process proposes it unless asked to.
pub const FALLBACK_VALUE: Value = Value(0);
/// The abort vote and the abort decision of two-phase commit.
pub const ABORT: Value = Value(0);
pub const COMMIT: Value = Value(1);
/// A dummy ballot for consensus events, since the naive algorithms have no ballots.
const NO_BALLOT: Ballot = Ballot::new(0, APPOINTED);

/// A process that runs a naive consensus algorithm.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NaiveProcess {
    pub config: Config,
    /// The in-memory copy of the persistent state.
    pub state: Disk,
}

impl Strategy {
    /// Returns the number of values that a process waits for, or `None` if the strategy does not
    /// collect values.
    pub fn values_needed(self, n: u32) -> Option<u32> {
        match self {
            Strategy::All => Some(n),
            Strategy::AllButOne => Some(n.saturating_sub(1).max(1)),
            _ => None,
        }
    }

    /// True if processes vote for values.
    pub fn uses_votes(self) -> bool {
        matches!(self, Strategy::VoteOnce | Strategy::VoteAgain) || self.is_two_phase_commit()
    }

    /// True for both variants of two-phase commit.
    pub fn is_two_phase_commit(self) -> bool {
        matches!(self, Strategy::TwoPhase | Strategy::TwoPhaseMajority)
    }

    /// Returns the number of votes, out of `n`, needed to decide `value`.
    pub fn quorum(self, value: Value, n: u32) -> u32 {
        match self {
            Strategy::TwoPhase | Strategy::TwoPhaseMajority if value == ABORT => 1,
            Strategy::TwoPhase => n,
            _ => majority(n),
        }
    }
}

impl PickRule {
    fn apply(self, heard: impl Iterator<Item = Value> + Clone) -> Option<Value> {
        let lowest = heard.clone().min()?;
        let times = |value: Value| heard.clone().filter(|other| *other == value).count();
        Some(match self {
            PickRule::Lowest => lowest,
            // Of several maxima `max_by_key` takes the last, hence the reversed second key.
            PickRule::MostFrequent => {
                heard.clone().max_by_key(|v| (times(*v), std::cmp::Reverse(*v)))?
            }
            PickRule::Unanimous if heard.clone().all(|value| value == lowest) => lowest,
            PickRule::Unanimous => FALLBACK_VALUE,
        })
    }
}

impl NaiveProcess {
    /// Creates a process in its initial state.
    pub fn new(config: Config) -> Self {
        Self { config, state: Disk::default() }
    }

    pub fn strategy(&self) -> Strategy {
        self.config.rule
    }

    fn propose(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(proposed) = self.state.proposed {
            return match value == ABORT && self.may_abort(cx.me) {
                true => {
                    fx.output(ConsensusEvent::Proposed(ABORT));
                    self.announce(cx, ABORT, ProcessSet::default(), fx);
                }
                false => fx.ignored(Reason::AlreadyProposed(proposed)),
            };
        }
        self.state.proposed = Some(value);
        fx.persist(self.state.clone());
        fx.output(ConsensusEvent::Proposed(value));
        self.send_proposal(cx, value, fx);
    }

    /// Acts on this process's proposal: decides it, or sends it to the processes that the strategy
    /// requires.
    fn send_proposal(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        let message = Message::Value(value);
        match self.config.rule {
            Strategy::Own => self.decide(value, ProcessSet::default(), fx),
            Strategy::Constant => self.decide(FALLBACK_VALUE, ProcessSet::default(), fx),
            Strategy::Appointed => fx.send(APPOINTED, message),
            Strategy::First => fx.send_all(cx.others(), &message),
            Strategy::GiveWay => {
                let held = *self.state.accepted.get_or_insert(value);
                fx.persist(self.state.clone());
                fx.send_all(cx.others(), &Message::Value(held));
            }
            // Participants vote only when the coordinator asks.
            Strategy::TwoPhase | Strategy::TwoPhaseMajority if cx.me != APPOINTED => {}
            _ => fx.send_all(cx.everyone(), &message),
        }
    }

    /// True if the process can still abort in two-phase commit: the coordinator until it decides, a
    /// participant until it votes.
    pub fn may_abort(&self, me: ProcessId) -> bool {
        let Disk { accepted, decided, .. } = self.state;
        self.config.rule.is_two_phase_commit()
            && decided.is_none()
            && (me == APPOINTED || accepted.is_none())
    }

    fn on_value(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        match self.config.rule {
            Strategy::Own | Strategy::Constant => {}
            Strategy::VoteOnce | Strategy::VoteAgain => self.accept(cx, value, fx),
            Strategy::TwoPhase | Strategy::TwoPhaseMajority => self.vote(cx, fx),

            // A process that has decided still votes, but has no other use for a value.
            _ if let Some(decided) = self.state.decided => {
                fx.ignored(Reason::AlreadyDecided(decided))
            }
            Strategy::First => self.decide(value, ProcessSet::default(), fx),
            // The appointed process decides the first value that reaches it.
            Strategy::Appointed => self.announce(cx, value, ProcessSet::default(), fx),
            Strategy::All | Strategy::AllButOne => self.collect(cx, from, value, fx),
            Strategy::GiveWay => self.give_way(cx, from, value, fx),
        }
    }

    fn give_way(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if self.state.accepted == Some(value) {
            return self.announce(cx, value, ProcessSet::default(), fx);
        }
        self.state.accepted = Some(value);
        fx.persist(self.state.clone());
        fx.send(from, Message::Value(value));
    }

    /// Votes in two-phase commit. A repeated request gets the same vote. A participant that votes
    /// no aborts at once.
    fn vote(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Disk { proposed, accepted, decided, .. } = self.state;
        let vote = accepted.or(decided).or(proposed).unwrap_or(ABORT);
        if accepted.is_none() {
            self.state.accepted = Some(vote);
            fx.output(ConsensusEvent::Voted { ballot: NO_BALLOT, value: vote });
            match vote == ABORT && decided.is_none() {
                true => self.announce(cx, ABORT, ProcessSet::default(), fx),
                false => fx.persist(self.state.clone()),
            }
        }
        fx.send(APPOINTED, Message::Accepted(vote));
    }

    fn collect(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if self.state.received.contains_key(&from) {
            return fx.ignored(Reason::AlreadyReceived(from));
        }
        self.state.received.insert(from, value);
        let heard = &self.state.received;
        let enough = self.config.rule.values_needed(cx.processes) <= Some(heard.len() as u32);
        match self.config.pick.apply(heard.values().copied()).filter(|_| enough) {
            Some(value) => self.decide(value, ProcessSet::default(), fx),
            None => fx.persist(self.state.clone()),
        }
    }

    fn accept(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(accepted) = self.state.accepted
            && self.config.rule == Strategy::VoteOnce
        {
            return fx.ignored(Reason::AlreadyAccepted(accepted));
        }
        self.state.accepted = Some(value);
        fx.persist(self.state.clone());
        fx.output(ConsensusEvent::Voted { ballot: NO_BALLOT, value });
        fx.send_all(cx.everyone(), &Message::Accepted(value));
    }

    fn on_accepted(&mut self, cx: Context, from: ProcessId, value: Value, fx: &mut Effects<Self>) {
        if let Some(decided) = self.state.decided {
            return fx.ignored(Reason::AlreadyDecided(decided));
        }
        let voters = self.state.votes.entry(value).or_default();
        if !voters.insert(from) {
            return fx.ignored(Reason::AlreadyReceived(from));
        }
        let voters = *voters;
        match voters.len() >= self.config.rule.quorum(value, cx.processes) {
            true => self.announce(cx, value, voters, fx),
            false => fx.persist(self.state.clone()),
        }
    }

    /// Decides, and broadcasts the decision if this process decides for all.
    fn announce(&mut self, cx: Context, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        self.decide(value, voters, fx);
        if self.decides_for_all(cx) {
            fx.send_all(cx.others(), &Message::Decision(value));
        }
    }

    /// True if this process broadcasts its decision for the others to adopt.
    fn decides_for_all(&self, cx: Context) -> bool {
        match self.config.rule {
            Strategy::GiveWay => true,
            rule => {
                cx.me == APPOINTED && (rule == Strategy::Appointed || rule.is_two_phase_commit())
            }
        }
    }

    /// Records and persists the decision in one write with the votes behind it, so that a crash
    /// keeps both or neither.
    fn decide(&mut self, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        if let Some(decided) = self.state.decided {
            return fx.ignored(Reason::AlreadyDecided(decided));
        }
        self.state.decided = Some(value);
        fx.persist(self.state.clone());
        fx.output(ConsensusEvent::Decided { value, ballot: NO_BALLOT, voters });
    }

    /// Resends the proposal, the vote or the appointed process's decision.
    fn resend(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let commits = self.config.rule.is_two_phase_commit();
        let Disk { proposed, accepted, decided, .. } = self.state;
        let is_silent = proposed.is_none() || commits && cx.me != APPOINTED;
        match decided {
            Some(value) if self.decides_for_all(cx) => {
                return fx.send_all(cx.others(), &Message::Decision(value));
            }
            _ if is_silent && accepted.is_none() => fx.ignored(Reason::NothingToSend),
            _ => {}
        }
        if let Some(value) = proposed {
            self.send_proposal(cx, value, fx);
        }
        if let Some(value) = accepted.filter(|_| self.config.rule.uses_votes()) {
            let counts = |p: &ProcessId| !commits || *p == APPOINTED;
            fx.send_all(cx.everyone().filter(counts), &Message::Accepted(value));
        }
    }
}

impl Process for NaiveProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if let Some(value) = self.config.proposal {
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
            Input::Resend => self.resend(cx, fx),
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, cx: Context, state: &Disk, fx: &mut Effects<Self>) {
        self.state = state.clone();
        match (self.state.proposed, self.config.proposal) {
            (None, Some(value)) => self.propose(cx, value, fx),
            (None, None) if self.state.accepted.is_none() => {}
            _ => self.resend(cx, fx),
        }
    }
}
