//! The coordinator and the participants of two-phase commit.

use super::messages::{Cause, End, Message, Notice, Outcome, Reason, Record, Stage, Timeout};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};

/// The time that a process waits before it aborts or retransmits.
pub const PATIENCE: Time = Time::millis(400);

/// The process that collects the votes and decides. It also has a vote.
pub const COORDINATOR: ProcessId = ProcessId(0);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A participant votes yes without logging the vote.
    UnloggedVote,
    /// An uncertain participant aborts on a timeout.
    Impatient,
    /// The coordinator counts a missing vote as a yes.
    SilenceIsYes,
    /// The coordinator logs a commit only after all have acknowledged it.
    LateLog,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub processes: u32,
    /// True if the process can commit its part, and therefore votes yes.
    pub can_commit: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub record: Record,
    /// The yes votes that the coordinator has received.
    pub votes: ProcessSet,
    /// The participants that have acknowledged the commit.
    pub acknowledged: ProcessSet,
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        let (votes, acknowledged) = (ProcessSet::default(), ProcessSet::default());
        Self { rules, record: Record::default(), votes, acknowledged }
    }

    fn wait(fx: &mut Effects<Self>) {
        fx.set_timer(Timeout, PATIENCE, PATIENCE);
    }

    /// Logs the outcome, then outputs it.
    fn end(&mut self, outcome: Outcome, fx: &mut Effects<Self>) {
        self.record.stage = Stage::Ended(outcome);
        fx.persist(self.record);
        fx.output(Notice::Decided(self.record));
        fx.cancel_timer(Timeout);
    }

    /// Aborts unilaterally. The coordinator's abort applies to all.
    fn abort(&mut self, cx: Context, cause: Cause, fx: &mut Effects<Self>) {
        fx.output(Notice::Aborts(cause));
        match cx.me == COORDINATOR {
            true => self.conclude(cx, Outcome::Abort, fx),
            false => self.end(Outcome::Abort, fx),
        }
    }

    /// Decides as the coordinator. A commit is resent until all have acknowledged it. An abort is
    /// not: a participant that misses it asks.
    fn conclude(&mut self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        match outcome == Outcome::Commit && self.rules.bug == Bug::LateLog && cx.processes > 1 {
            true => self.record.stage = Stage::Ended(outcome),
            false => self.end(outcome, fx),
        }
        self.tell(cx, outcome, fx);
    }

    fn tell(&self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        let missing: ProcessSet = cx.others().filter(|p| !self.acknowledged.contains(*p)).collect();
        fx.send_all(missing.iter(), &Message::Outcome(outcome));
        if outcome == Outcome::Commit && !missing.is_empty() {
            Self::wait(fx);
        }
    }

    fn on_prepare(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match self.record.stage {
            Stage::Working if !self.rules.can_commit => {
                self.abort(cx, Cause::VotedNo, fx);
                fx.send(COORDINATOR, Message::No);
            }
            Stage::Working | Stage::Prepared => {
                self.record.stage = Stage::Prepared;
                if self.rules.bug != Bug::UnloggedVote {
                    fx.persist(self.record);
                }
                fx.output(Notice::VotedYes);
                fx.send(COORDINATOR, Message::Yes);
                Self::wait(fx);
            }
            Stage::Ended(Outcome::Abort) => fx.send(COORDINATOR, Message::No),
            Stage::Ended(outcome) => fx.ignored(Reason::Decided(outcome)),
        }
    }

    fn on_vote(&mut self, cx: Context, from: ProcessId, is_yes: bool, fx: &mut Effects<Self>) {
        if let Stage::Ended(outcome) = self.record.stage {
            return fx.ignored(Reason::Decided(outcome));
        }
        if !is_yes {
            return self.conclude(cx, Outcome::Abort, fx);
        }
        if !self.votes.insert(from) {
            return fx.ignored(Reason::Counted);
        }
        if self.votes.len() == cx.processes {
            self.conclude(cx, Outcome::Commit, fx);
        }
    }

    fn on_outcome(&mut self, cx: Context, outcome: Outcome, fx: &mut Effects<Self>) {
        match self.record.stage {
            Stage::Ended(known) if known == outcome => fx.ignored(Reason::Decided(known)),
            Stage::Ended(_) => fx.output(Notice::Contradicted(outcome)),
            _ => self.end(outcome, fx),
        }
        if outcome == Outcome::Commit && cx.me != COORDINATOR {
            fx.send(COORDINATOR, Message::Acknowledgement);
        }
    }

    fn on_acknowledgement(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        if let Stage::Ended(outcome @ Outcome::Abort) = self.record.stage {
            return fx.ignored(Reason::Decided(outcome));
        }
        if !self.acknowledged.insert(from) {
            return fx.ignored(Reason::Counted);
        }
        if self.acknowledged.len() + 1 == cx.processes {
            match self.rules.bug {
                Bug::LateLog => self.end(Outcome::Commit, fx),
                _ => fx.cancel_timer(Timeout),
            }
        }
    }

    /// Handles a request from an uncertain process (cooperative termination protocol).
    fn on_ask(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        match self.record {
            Record { is_by_hand: true, .. } => fx.ignored(Reason::ByHand),
            Record { stage: Stage::Ended(outcome), .. } => {
                fx.send(from, Message::Outcome(outcome));
            }
            Record { stage: Stage::Prepared, .. } => fx.ignored(Reason::Uncertain),
            _ if cx.me == COORDINATOR => fx.ignored(Reason::Collecting),
            // No process can have committed without this one's vote.
            _ => {
                self.abort(cx, Cause::Asked, fx);
                fx.send(from, Message::Outcome(Outcome::Abort));
            }
        }
    }

    /// Asks all other processes for the outcome.
    fn ask(cx: Context, fx: &mut Effects<Self>) {
        fx.send_all(cx.others(), &Message::Ask);
        Self::wait(fx);
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timeout;
    type Stable = Record;
    type Input = End;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if cx.me != COORDINATOR {
            return Self::wait(fx);
        }
        if !self.rules.can_commit {
            return self.abort(cx, Cause::VotedNo, fx);
        }
        fx.output(Notice::VotedYes);
        fx.send_all(cx.others(), &Message::Prepare);
        Self::wait(fx);
        self.on_vote(cx, cx.me, true, fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Prepare => self.on_prepare(cx, fx),
            Message::Yes => self.on_vote(cx, from, true, fx),
            Message::No => self.on_vote(cx, from, false, fx),
            Message::Outcome(outcome) => self.on_outcome(cx, outcome, fx),
            Message::Acknowledgement => self.on_acknowledgement(cx, from, fx),
            Message::Ask => self.on_ask(cx, from, fx),
        }
    }

    fn timer(&mut self, cx: Context, _: Timeout, fx: &mut Effects<Self>) {
        match self.record.stage {
            Stage::Working if cx.me == COORDINATOR && self.rules.bug == Bug::SilenceIsYes => {
                self.conclude(cx, Outcome::Commit, fx);
            }
            Stage::Working => self.abort(cx, Cause::Timeout, fx),
            Stage::Prepared if self.rules.bug == Bug::Impatient => {
                self.abort(cx, Cause::Timeout, fx);
            }
            Stage::Prepared => Self::ask(cx, fx),
            Stage::Ended(outcome) if cx.me == COORDINATOR => self.tell(cx, outcome, fx),
            Stage::Ended(outcome) => fx.ignored(Reason::Decided(outcome)),
        }
    }

    /// Handles an operator's order. A process that has not voted may abort freely. For a prepared
    /// process, the order is a heuristic decision.
    fn input(&mut self, cx: Context, End(outcome): &End, fx: &mut Effects<Self>) {
        match (self.record.stage, outcome) {
            (Stage::Ended(known), _) => fx.ignored(Reason::Decided(known)),
            (Stage::Working, Outcome::Commit) => fx.ignored(Reason::NotPrepared),
            (Stage::Working, Outcome::Abort) => self.abort(cx, Cause::Operator, fx),
            (Stage::Prepared, _) => {
                self.record.is_by_hand = true;
                self.end(*outcome, fx);
            }
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    /// A process with an empty log has not voted yes or committed, so it can safely abort.
    fn recover(&mut self, cx: Context, record: &Record, fx: &mut Effects<Self>) {
        self.record = *record;
        match record.stage {
            Stage::Working => self.abort(cx, Cause::EmptyLog, fx),
            Stage::Prepared => Self::ask(cx, fx),
            Stage::Ended(outcome) if cx.me == COORDINATOR => self.tell(cx, outcome, fx),
            Stage::Ended(_) => {}
        }
    }
}
