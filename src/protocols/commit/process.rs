//! The coordinator and the participants of two-phase commit.

use super::messages::{
    AbortCause, CommitOutput, LogRecord, Message, OperatorDecision, Outcome, Reason, Timeout,
    TransactionState,
};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};

/// The time that a process waits before it aborts or retransmits.
pub const RESPONSE_TIMEOUT: Time = Time::millis(400);

/// The process that collects the votes and decides. It also has a vote.
pub const COORDINATOR: ProcessId = ProcessId(0);

/// A bug that can be deliberately injected into two-phase commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A participant votes yes without logging the vote.
    UnloggedVote,
    /// An uncertain participant aborts on a timeout.
    AbortsWhenUncertain,
    /// The coordinator counts a missing vote as a yes.
    SilenceIsYes,
    /// The coordinator logs a commit only after all have acknowledged it.
    LateLog,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub processes: u32,
    /// True if the process can commit its part, and therefore votes yes.
    pub can_commit: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitProcess {
    pub config: Config,
    pub record: LogRecord,
    /// The yes votes that the coordinator has received.
    pub votes: ProcessSet,
    /// The participants that have acknowledged the commit.
    pub acknowledged: ProcessSet,
}

impl CommitProcess {
    pub fn new(config: Config) -> Self {
        let votes = ProcessSet::default();
        let acknowledged = ProcessSet::default();
        Self { config, record: LogRecord::default(), votes, acknowledged }
    }

    fn start_timer(fx: &mut Effects<Self>) {
        fx.set_timer(Timeout, RESPONSE_TIMEOUT, RESPONSE_TIMEOUT);
    }

    /// Persists the commit or abort decision, then reports it as an output.
    fn decide(&mut self, outcome: Outcome, fx: &mut Effects<Self>) {
        self.record.stage = TransactionState::Decided(outcome);
        fx.persist(self.record);
        fx.output(CommitOutput::Decided(self.record));
        fx.cancel_timer(Timeout);
    }

    /// Aborts unilaterally. The coordinator's abort applies to all.
    fn abort(&mut self, cx: Context, cause: AbortCause, fx: &mut Effects<Self>) {
        fx.output(CommitOutput::UnilateralAbort(cause));
        match cx.me == COORDINATOR {
            true => self.decide_as_coordinator(cx, Outcome::Abort, fx),
            false => self.decide(Outcome::Abort, fx),
        }
    }

    /// Decides as the coordinator. A commit is resent until all have acknowledged it. An abort is
    /// not: a participant that misses it asks.
    fn decide_as_coordinator(&mut self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        match outcome == Outcome::Commit && self.config.bug == Bug::LateLog && cx.processes > 1 {
            true => self.record.stage = TransactionState::Decided(outcome),
            false => self.decide(outcome, fx),
        }
        self.send_outcome(cx, outcome, fx);
    }

    fn send_outcome(&self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        let missing: ProcessSet = cx.others().filter(|p| !self.acknowledged.contains(*p)).collect();
        fx.send_all(missing.iter(), &Message::Outcome(outcome));
        if outcome == Outcome::Commit && !missing.is_empty() {
            Self::start_timer(fx);
        }
    }

    fn on_prepare(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.record.stage {
            TransactionState::Working if !self.config.can_commit => {
                self.abort(cx, AbortCause::VotedNo, fx);
                fx.send(COORDINATOR, Message::No);
            }
            TransactionState::Working | TransactionState::Prepared => {
                self.record.stage = TransactionState::Prepared;
                if self.config.bug != Bug::UnloggedVote {
                    fx.persist(self.record);
                }
                fx.output(CommitOutput::VotedYes);
                fx.send(COORDINATOR, Message::Yes);
                Self::start_timer(fx);
            }
            TransactionState::Decided(Outcome::Abort) => fx.send(COORDINATOR, Message::No),
            TransactionState::Decided(outcome) => fx.ignored(Reason::AlreadyDecided(outcome)),
        }
    }

    fn on_vote(&mut self, cx: Context, from: ProcessId, is_yes: bool, fx: &mut Effects<Self>) {
        if let TransactionState::Decided(outcome) = self.record.stage {
            return fx.ignored(Reason::AlreadyDecided(outcome));
        }
        if !is_yes {
            return self.decide_as_coordinator(cx, Outcome::Abort, fx);
        }
        if !self.votes.insert(from) {
            return fx.ignored(Reason::AlreadyCounted);
        }
        if self.votes.len() == cx.processes {
            self.decide_as_coordinator(cx, Outcome::Commit, fx);
        }
    }

    fn on_outcome(&mut self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        match self.record.stage {
            TransactionState::Decided(known) if known == outcome => {
                fx.ignored(Reason::AlreadyDecided(known))
            }
            TransactionState::Decided(_) => fx.output(CommitOutput::Contradicted(outcome)),
            _ => self.decide(outcome, fx),
        }
        if outcome == Outcome::Commit && cx.me != COORDINATOR {
            fx.send(COORDINATOR, Message::Acknowledgement);
        }
    }

    fn on_acknowledgement(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        if let TransactionState::Decided(outcome @ Outcome::Abort) = self.record.stage {
            return fx.ignored(Reason::AlreadyDecided(outcome));
        }
        if !self.acknowledged.insert(from) {
            return fx.ignored(Reason::AlreadyCounted);
        }
        if self.acknowledged.len() + 1 == cx.processes {
            match self.config.bug {
                Bug::LateLog => self.decide(Outcome::Commit, fx),
                _ => fx.cancel_timer(Timeout),
            }
        }
    }

    /// Handles a request from an uncertain process (cooperative termination protocol).
    fn on_decision_request(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        match self.record {
            LogRecord { is_heuristic: true, .. } => fx.ignored(Reason::HeuristicDecision),
            LogRecord { stage: TransactionState::Decided(outcome), .. } => {
                fx.send(from, Message::Outcome(outcome));
            }
            LogRecord { stage: TransactionState::Prepared, .. } => fx.ignored(Reason::Uncertain),
            _ if cx.me == COORDINATOR => fx.ignored(Reason::Collecting),
            // No process can have committed without this one's vote.
            _ => {
                self.abort(cx, AbortCause::DecisionRequested, fx);
                fx.send(from, Message::Outcome(Outcome::Abort));
            }
        }
    }

    /// Asks all other processes whether the transaction committed or aborted.
    fn request_decision(cx: Context, fx: &mut Effects<Self>) {
        fx.send_all(cx.others(), &Message::DecisionRequest);
        Self::start_timer(fx);
    }
}

impl Process for CommitProcess {
    type Message = Message;
    type Timer = Timeout;
    type Stable = LogRecord;
    type Input = OperatorDecision;
    type Output = CommitOutput;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if cx.me != COORDINATOR {
            return Self::start_timer(fx);
        }
        if !self.config.can_commit {
            return self.abort(cx, AbortCause::VotedNo, fx);
        }
        fx.output(CommitOutput::VotedYes);
        fx.send_all(cx.others(), &Message::Prepare);
        Self::start_timer(fx);
        self.on_vote(cx, cx.me, true, fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Prepare => self.on_prepare(cx, fx),
            Message::Yes => self.on_vote(cx, from, true, fx),
            Message::No => self.on_vote(cx, from, false, fx),
            Message::Outcome(outcome) => self.on_outcome(cx, outcome, fx),
            Message::Acknowledgement => self.on_acknowledgement(cx, from, fx),
            Message::DecisionRequest => self.on_decision_request(cx, from, fx),
        }
    }

    fn timer(&mut self, cx: Context, _: Timeout, fx: &mut Effects<Self>) {
        match self.record.stage {
            TransactionState::Working
                if cx.me == COORDINATOR && self.config.bug == Bug::SilenceIsYes =>
            {
                self.decide_as_coordinator(cx, Outcome::Commit, fx);
            }
            TransactionState::Working => self.abort(cx, AbortCause::Timeout, fx),
            TransactionState::Prepared if self.config.bug == Bug::AbortsWhenUncertain => {
                self.abort(cx, AbortCause::Timeout, fx);
            }
            TransactionState::Prepared => Self::request_decision(cx, fx),
            TransactionState::Decided(outcome) if cx.me == COORDINATOR => {
                self.send_outcome(cx, outcome, fx)
            }
            TransactionState::Decided(outcome) => fx.ignored(Reason::AlreadyDecided(outcome)),
        }
    }

    /// Handles an operator's order. A process that has not voted may abort freely. For a prepared
    /// process, the order is a heuristic decision.
    fn input(&mut self, cx: Context, input: &OperatorDecision, fx: &mut Effects<Self>) {
        let OperatorDecision(outcome) = *input;
        match (self.record.stage, outcome) {
            (TransactionState::Decided(known), _) => fx.ignored(Reason::AlreadyDecided(known)),
            (TransactionState::Working, Outcome::Commit) => fx.ignored(Reason::NotPrepared),
            (TransactionState::Working, Outcome::Abort) => self.abort(cx, AbortCause::Operator, fx),
            (TransactionState::Prepared, _) => {
                self.record.is_heuristic = true;
                self.decide(outcome, fx);
            }
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    /// Recovers from the log record. A process with an empty log has not voted yes or committed, so
    /// it can safely abort.
    fn recover(&mut self, cx: Context, record: &LogRecord, fx: &mut Effects<Self>) {
        self.record = *record;
        match record.stage {
            TransactionState::Working => self.abort(cx, AbortCause::EmptyLog, fx),
            TransactionState::Prepared => Self::request_decision(cx, fx),
            TransactionState::Decided(outcome) if cx.me == COORDINATOR => {
                self.send_outcome(cx, outcome, fx)
            }
            TransactionState::Decided(_) => {}
        }
    }
}
