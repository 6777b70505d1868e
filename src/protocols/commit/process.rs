//! The coordinator and the participants.

use super::messages::{Cause, End, Message, Notice, Outcome, Reason, Record, Stage, Timeout};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};

/// How long a process waits before it gives up, or asks again.
pub const PATIENCE: Time = Time::millis(400);

/// The process that asks for votes and decides. It has a vote too.
pub const COORDINATOR: ProcessId = ProcessId(0);

/// A rule that is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A vote is sent and not written.
    UnloggedVote,
    /// Who has voted yes aborts if the outcome does not come.
    Impatient,
    /// The coordinator takes a missing vote for a yes.
    SilenceIsYes,
    /// A commit is written only once all have acknowledged it.
    LateLog,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub processes: u32,
    /// Whether the process can commit its part, and so votes yes.
    pub can_commit: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub record: Record,
    /// Who voted yes, as far as the coordinator knows.
    pub votes: ProcessSet,
    /// Who acknowledged the commit.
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

    /// Writes the outcome, then tells it.
    fn end(&mut self, outcome: Outcome, fx: &mut Effects<Self>) {
        self.record.stage = Stage::Ended(outcome);
        fx.persist(self.record);
        fx.output(Notice::Decided(self.record));
        fx.cancel_timer(Timeout);
    }

    /// Aborts for a reason of its own. The coordinator does so for all.
    fn abort(&mut self, cx: Context, cause: Cause, fx: &mut Effects<Self>) {
        fx.output(Notice::Aborts(cause));
        match cx.me == COORDINATOR {
            true => self.conclude(cx, Outcome::Abort, fx),
            false => self.end(Outcome::Abort, fx),
        }
    }

    /// The coordinator decides. Who never hears of an abort asks; a commit is sent until all have acknowledged it.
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

    /// Another process does not know the outcome.
    fn on_ask(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        match self.record {
            Record { is_by_hand: true, .. } => fx.ignored(Reason::ByHand),
            Record { stage: Stage::Ended(outcome), .. } => {
                fx.send(from, Message::Outcome(outcome));
            }
            Record { stage: Stage::Prepared, .. } => fx.ignored(Reason::Uncertain),
            _ if cx.me == COORDINATOR => fx.ignored(Reason::Collecting),
            // Without its vote nobody can have committed.
            _ => {
                self.abort(cx, Cause::Asked, fx);
                fx.send(from, Message::Outcome(Outcome::Abort));
            }
        }
    }

    /// Asks everybody how it ended.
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

    /// Who has not voted yes aborts as it likes; who has, is overruled.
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

    /// What is not on the disk was never promised to anybody.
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
