//! A Paxos process, which acts as proposer, acceptor and learner (a "priest" in *The Part-Time
//! Parliament*).
//!
//! The functions follow one ballot. Steps 1 to 6 are those of the basic protocol in section 2.3 of
//! *The Part-Time Parliament*, and phases 1a to 2b those of *Paxos Made Simple*.
//!
//! Each method of `self.config.bug` names a rule, which holds unless an injected bug breaks it.

use super::bugs::BugSelection;
use super::messages::{Disk, Input, Message, Output, Reason, Timer, Vote};
use crate::shared::backoff::backoff_factor;
use crate::shared::phase_quorums::PhaseQuorums;
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::sim::{Context, Effects, GlobalState, Process, ProcessId, ProcessSet, Time};

/// A process that acts as proposer, acceptor and learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PaxosProcess {
    pub config: Config,
    /// The in-memory copy of the persistent state. An injected bug may fail to write parts of it.
    pub disk: Disk,
    /// The highest round seen in any message. Volatile, and only an optimization.
    pub highest_round_seen: u32,
    /// The value to propose if no promise reports an earlier vote.
    pub own_value: Option<Value>,
    pub proposer: ProposerState,
    /// The distinguished proposer, if known.
    pub leader: Option<ProcessId>,
    /// The voters for each value. Used only by the bug that adds up votes across ballots.
    pub(super) tally: Vec<(Value, ProcessSet)>,
}

/// The six steps of a ballot.
impl PaxosProcess {
    /// Starts a ballot above all that this process has seen, because acceptors would refuse a lower
    /// one.
    fn begin_ballot(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.begin_round(cx, self.highest_round_seen + 1, fx);
    }

    /// Step 1, phase 1a: the proposer sends *prepare* (`NextBallot`) for a new ballot, whose round
    /// is at least `lowest`.
    fn begin_round(&mut self, cx: Context, lowest: u32, fx: &mut Effects<Self>) {
        // B1: no ballot number is used twice. Each process has its own numbers, and persists
        // lastTried so that it does not repeat one after a restart.
        let round = lowest.max(self.disk.last_tried + 1);
        let ballot =
            Ballot::among(cx.processes, round, cx.me).written_as_pair(self.config.has_pairs);
        self.disk.last_tried = round;
        self.persist(fx);

        let promises = ProcessSet::default();
        self.proposer = ProposerState::Preparing { ballot, promises, count: 0, highest_vote: None };
        fx.send_all(cx.everyone(), &Message::Prepare(ballot));

        // Acceptors refuse a ballot in silence, so only a timeout shows that it has failed.
        self.wait_to_retry(1, fx);
    }

    /// Step 2, phase 1b: the acceptor answers *prepare* with a *promise* (`LastVote`).
    fn on_prepare(&mut self, ballot: Ballot, fx: &mut Effects<Self>) {
        self.highest_round_seen = self.highest_round_seen.max(ballot.round);

        // Only a ballot above nextBal gets a promise.
        if let Some(promised) = self.disk.promised
            && promised >= ballot
        {
            return fx.ignored(Reason::AlreadyPromised(promised));
        }

        // The acceptor reports prevVote, and promises to cast no more votes in lower ballots. The
        // promise keeps the report true, however late the proposer acts on it.
        self.disk.promised = Some(ballot);
        self.persist_and_reply(ballot.leader, Message::Promise(ballot, self.disk.accepted), fx);
        self.wait_to_learn(fx);
    }

    /// Step 3: the proposer collects promises until it has those of a quorum.
    fn on_promise(
        &mut self,
        cx: Context,
        from: ProcessId,
        promised: Ballot,
        vote: Option<Vote>,
        fx: &mut Effects<Self>,
    ) {
        let bug = self.config.bug;
        let ProposerState::Preparing { ballot, promises, count, highest_vote } = &mut self.proposer
        else {
            return fx.ignored(self.late_reply_reason(promised));
        };

        // A promise for an earlier ballot does not count: its acceptor may have voted since.
        if !bug.counts_promise(*ballot, promised) {
            return fx.ignored(Reason::Stale(promised));
        }

        // A quorum consists of different acceptors, and the network can duplicate a reply.
        let is_duplicate = !promises.insert(from);
        if is_duplicate && !bug.counts_duplicates() {
            return fx.ignored(Reason::AlreadyCounted);
        }
        *count += 1;

        // Of the reported votes, only the one with the highest ballot matters.
        *highest_vote = match (*highest_vote, vote) {
            (Some(highest), Some(vote)) => Some(bug.vote_to_adopt(highest, vote)),
            (highest, vote) => highest.or(vote),
        };

        if *count >= self.config.quorums.promises {
            let (ballot, highest_vote) = (*ballot, *highest_vote);
            self.send_accept(cx, ballot, highest_vote, fx);
        }
    }

    /// Step 3, phase 2a: the proposer picks the ballot's value, and sends *accept* (`BeginBallot`).
    fn send_accept(
        &mut self,
        cx: Context,
        ballot: Ballot,
        highest_vote: Option<Vote>,
        fx: &mut Effects<Self>,
    ) {
        // B3, or P2c in Paxos Made Simple: a reported value comes before the proposer's own. If a
        // lower ballot chooses a value, one of its voters is in this quorum (B2), and the highest
        // reported vote is for that value. If no vote is reported, no lower ballot can succeed.
        let reported = highest_vote.map(|vote| vote.value);
        let value = if self.config.bug.adopts_votes() {
            reported.or(self.own_value)
        } else {
            self.own_value.or(reported)
        };
        let Some(value) = value else { return self.abandon_empty_ballot(fx) };

        // Any quorum may vote, not only the acceptors that have promised.
        let votes = ProcessSet::default();
        self.proposer = ProposerState::Proposing { ballot, value, votes, count: 0 };
        fx.send_all(cx.everyone(), &Message::Accept(ballot, value));
    }

    /// Step 4, phase 2b: the acceptor answers *accept* with its vote, *accepted* (`Voted`).
    fn on_accept(&mut self, ballot: Ballot, value: Value, fx: &mut Effects<Self>) {
        self.highest_round_seen = self.highest_round_seen.max(ballot.round);

        // P1a in Paxos Made Simple: no vote below nextBal. The proposer of that ballot relies on
        // the promise, and would never learn of this vote.
        if let Some(promised) = self.disk.promised
            && promised > ballot
            && self.config.bug.keeps_promise()
        {
            return fx.ignored(Reason::AlreadyPromised(promised));
        }

        // The Part-Time Parliament also allows no vote above nextBal.
        if self.config.strict && self.disk.promised < Some(ballot) {
            return fx.ignored(Reason::NotPromised);
        }

        // A vote is also a promise. Otherwise a delayed accept of a lower ballot could overwrite
        // prevVote, and hide a vote for the chosen value.
        if self.config.bug.vote_raises_promise() {
            self.disk.promised = self.disk.promised.max(Some(ballot));
        }

        // A duplicate gets the same reply, but is not a new vote.
        let vote = Vote { ballot, value };
        if self.disk.accepted != Some(vote) {
            fx.output(ConsensusEvent::Voted { ballot, value });
        }
        self.disk.accepted = Some(vote);
        self.persist_and_reply(ballot.leader, Message::Accepted(ballot, value), fx);
        self.wait_to_learn(fx);
    }

    /// Step 5: the proposer collects votes. With those of a quorum, it knows that its value is
    /// chosen.
    fn on_accepted(&mut self, cx: Context, from: ProcessId, vote: Vote, fx: &mut Effects<Self>) {
        let bug = self.config.bug;
        if bug.counts_votes_across_ballots() {
            return self.count_by_value(cx, from, vote, fx);
        }

        // The votes must all be from one ballot. A majority that has voted for a value in different
        // ballots has not chosen it: a later ballot may still pick another.
        let ProposerState::Proposing { ballot, value, votes, count } = &mut self.proposer else {
            return fx.ignored(self.late_reply_reason(vote.ballot));
        };
        if vote.ballot != *ballot {
            return fx.ignored(Reason::Stale(vote.ballot));
        }

        // As in step 3, each acceptor counts once.
        let is_duplicate = !votes.insert(from);
        if is_duplicate && !bug.counts_duplicates() {
            return fx.ignored(Reason::AlreadyCounted);
        }
        *count += 1;

        if *count >= self.config.quorums.votes {
            let (chosen, voters) = (Vote { ballot: *ballot, value: *value }, *votes);
            self.announce_chosen(cx, chosen, voters, fx);
        }
    }

    /// Step 5: the proposer decides, and sends *chosen* (`Success`) to the other learners.
    fn announce_chosen(
        &mut self,
        cx: Context,
        vote: Vote,
        voters: ProcessSet,
        fx: &mut Effects<Self>,
    ) {
        self.decide(vote, voters, fx);
        fx.send_all(cx.others(), &Message::Chosen(vote.ballot, vote.value, voters));
    }

    /// Step 6: a learner hears which value is chosen. Several ballots may succeed, but all with
    /// the same value, so only the first announcement matters.
    fn on_chosen(&mut self, vote: Vote, voters: ProcessSet, fx: &mut Effects<Self>) {
        match self.disk.outcome {
            Some(outcome) => fx.ignored(Reason::AlreadyDecided(outcome)),
            None => self.decide(vote, voters, fx),
        }
    }

    /// Persists the chosen value as `outcome`, and stops proposing. The process remains an
    /// acceptor, because others may still need a ballot to learn the value.
    fn decide(&mut self, vote: Vote, voters: ProcessSet, fx: &mut Effects<Self>) {
        let Vote { ballot, value } = vote;
        self.disk.outcome = Some(value);
        self.proposer = ProposerState::Idle;
        self.persist(fx);

        for timer in [Timer::Retry, Timer::Heartbeat, Timer::Election] {
            fx.cancel_timer(timer);
        }
        fx.output(ConsensusEvent::Decided { value, ballot, voters });
    }
}

/// The fixed configuration of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The injected bug, if any.
    pub bug: BugSelection,
    pub quorums: PhaseQuorums,
    /// The minimum and maximum wait before the next ballot, in milliseconds.
    pub retry: (u32, u32),
    /// True if that wait doubles in each round.
    pub backoff: bool,
    /// True if a process that has not been told the chosen value starts a ballot to learn it.
    pub learn: bool,
    /// True if only a distinguished proposer starts ballots.
    pub elect: bool,
    /// True if an acceptor votes only in the ballot that it last promised.
    pub strict: bool,
    /// True if ballots are written as `3.1`.
    pub has_pairs: bool,
    /// The value that the process proposes at startup, if any.
    pub proposal: Option<Value>,
}

/// The state of a proposer's current ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProposerState {
    /// No ballot is in progress.
    Idle,
    /// Phase 1: the proposer is collecting promises.
    Preparing {
        ballot: Ballot,
        promises: ProcessSet,
        /// The number of promises counted. It exceeds the size of `promises` only with an injected
        /// bug.
        count: u32,
        /// The highest-ballot vote reported in the promises. The proposer must adopt its value.
        highest_vote: Option<Vote>,
    },
    /// Phase 2: the proposer is collecting votes.
    Proposing {
        ballot: Ballot,
        value: Value,
        votes: ProcessSet,
        /// The number of votes counted.
        count: u32,
    },
}

/// The time between heartbeats.
const HEARTBEAT_INTERVAL: Time = Time::millis(80);
/// The time without a heartbeat from a higher process after which a process becomes the
/// distinguished proposer.
const ELECTION_TIMEOUT: Time = Time::millis(200);
/// The factor by which a learner waits longer than a proposer before it starts a ballot.
const LEARNER_WAIT_FACTOR: u64 = 4;

/// Proposals, retries and the election of a distinguished proposer.
impl PaxosProcess {
    /// Makes `value` the one that this process wants to have chosen.
    fn propose(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::AlreadyDecided(outcome));
        }
        self.own_value = Some(value);
        fx.output(ConsensusEvent::Proposed(value));
        self.propose_or_forward(cx, fx);
    }

    /// Starts a ballot for the process's own value, or forwards the value to the distinguished
    /// proposer.
    fn propose_or_forward(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(value) = self.own_value else { return };
        if self.may_lead(cx) {
            if self.proposer == ProposerState::Idle {
                self.begin_ballot(cx, fx);
            }
        } else if let Some(leader) = self.leader {
            fx.send(leader, Message::Forward(value));
        }
    }

    /// At the distinguished proposer: takes over another process's value, unless it has one.
    fn on_forward(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::AlreadyDecided(outcome));
        }
        if !self.may_lead(cx) {
            return fx.ignored(Reason::NotDistinguished);
        }
        self.own_value.get_or_insert(value);
        self.propose_or_forward(cx, fx);
    }

    /// Ends a ballot that has no value: the process has none of its own, and no promise reported
    /// one.
    fn abandon_empty_ballot(&mut self, fx: &mut Effects<Self>) {
        self.proposer = ProposerState::Idle;
        if self.config.learn {
            // A value may be chosen later, in a ballot that this process never hears of.
            self.wait_to_retry(LEARNER_WAIT_FACTOR, fx);
        } else {
            fx.cancel_timer(Timer::Retry);
        }
        fx.ignored(Reason::NothingToPropose);
    }

    /// Sets the retry timer to `times` the usual wait. The wait is random, so that two proposers
    /// are unlikely to keep preempting each other.
    fn wait_to_retry(&self, times: u64, fx: &mut Effects<Self>) {
        let (low, high) = self.config.retry;
        // The round stands in for a count of failures, which would multiply the states of a search.
        let round = self.highest_round_seen.max(self.disk.last_tried);
        let growth = if self.config.backoff { backoff_factor(round.saturating_sub(1)) } else { 1 };
        let span = |ms: u32| Time::millis(u64::from(ms) * times * growth);
        fx.set_timer(Timer::Retry, span(low), span(high));
    }

    /// Sets the retry timer of a process that has nothing to propose, so that it later starts a
    /// ballot to learn the chosen value.
    fn wait_to_learn(&self, fx: &mut Effects<Self>) {
        let learns_by_ballot = self.config.learn && !self.config.elect;
        let is_proposer = self.proposer != ProposerState::Idle || self.own_value.is_some();
        if learns_by_ballot && !is_proposer && self.disk.outcome.is_none() {
            self.wait_to_retry(LEARNER_WAIT_FACTOR, fx);
        }
    }

    fn start_election_timers(&self, fx: &mut Effects<Self>) {
        if self.config.elect {
            fx.set_timer(Timer::Heartbeat, Time(0), HEARTBEAT_INTERVAL);
            fx.set_timer(Timer::Election, ELECTION_TIMEOUT, ELECTION_TIMEOUT);
        }
    }

    /// Handles a heartbeat. The process with the highest ID becomes the distinguished proposer
    /// (*The Part-Time Parliament*, section 2.4).
    fn on_heartbeat(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        let is_outranked = from < cx.me || Some(from) < self.leader;
        if is_outranked || self.disk.outcome.is_some() {
            return;
        }

        self.leader = Some(from);
        fx.set_timer(Timer::Election, ELECTION_TIMEOUT, ELECTION_TIMEOUT);
        if from != cx.me {
            self.propose_or_forward(cx, fx);
        }
    }

    /// True if this process may start ballots: any may, unless one is elected to.
    fn may_lead(&self, cx: Context) -> bool {
        !self.config.elect || self.leader == Some(cx.me)
    }
}

/// Construction, stable storage and other helpers.
impl PaxosProcess {
    /// Creates a process in its initial state.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            disk: Disk::default(),
            highest_round_seen: 0,
            own_value: None,
            proposer: ProposerState::Idle,
            leader: None,
            tally: Vec::new(),
        }
    }

    /// Writes the process's persistent state to stable storage.
    fn persist(&self, fx: &mut Effects<Self>) {
        fx.persist(self.config.bug.state_to_persist(self.disk));
    }

    /// Persists the acceptor's state, and only then sends its reply. A crash in between must not
    /// erase a promise or a vote that a proposer has already counted.
    fn persist_and_reply(&self, to: ProcessId, message: Message, fx: &mut Effects<Self>) {
        if self.config.bug.persists_before_reply() {
            self.persist(fx);
            fx.send(to, message);
        } else {
            fx.send(to, message);
            self.persist(fx);
        }
    }

    /// Returns why a reply for `ballot` is ignored when its phase is not in progress.
    fn late_reply_reason(&self, ballot: Ballot) -> Reason {
        if let ProposerState::Proposing { ballot: current, .. } = self.proposer
            && current == ballot
        {
            return Reason::QuorumReached;
        }
        match self.disk.outcome {
            Some(outcome) => Reason::AlreadyDecided(outcome),
            None => Reason::Stale(ballot),
        }
    }

    /// Replaces step 5 under the injected bug `count-by-value`: adds up the votes for a value,
    /// whatever their ballots.
    fn count_by_value(&mut self, cx: Context, from: ProcessId, vote: Vote, fx: &mut Effects<Self>) {
        let Vote { ballot, value } = vote;
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::AlreadyDecided(outcome));
        }

        let index = self.tally.iter().position(|(other, _)| *other == value).unwrap_or_else(|| {
            self.tally.push((value, ProcessSet::default()));
            self.tally.len() - 1
        });
        self.tally[index].1.insert(from);
        let voters = self.tally[index].1;

        // The current ballot's votes are still recorded, for display.
        if let ProposerState::Proposing { ballot: current, votes, .. } = &mut self.proposer
            && *current == ballot
        {
            votes.insert(from);
        }

        if voters.len() >= self.config.quorums.votes {
            self.announce_chosen(cx, vote, voters, fx);
        }
    }
}

/// Returns the quorum sizes of a run.
pub(super) fn quorums(all: &dyn GlobalState<PaxosProcess>) -> PhaseQuorums {
    all.state_of(ProcessId(0)).process.config.quorums
}

impl Process for PaxosProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.start_election_timers(fx);
        match self.config.proposal {
            Some(value) => self.propose(cx, value, fx),
            None => self.wait_to_learn(fx),
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Prepare(ballot) => self.on_prepare(ballot, fx),
            Message::Promise(ballot, vote) => self.on_promise(cx, from, ballot, vote, fx),
            Message::Accept(ballot, value) => self.on_accept(ballot, value, fx),
            Message::Accepted(ballot, value) => {
                self.on_accepted(cx, from, Vote { ballot, value }, fx)
            }
            Message::Chosen(ballot, value, voters) => {
                self.on_chosen(Vote { ballot, value }, voters, fx)
            }
            Message::Heartbeat => self.on_heartbeat(cx, from, fx),
            Message::Forward(value) => self.on_forward(cx, value, fx),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Retry if self.may_lead(cx) => self.begin_ballot(cx, fx),
            Timer::Retry => {
                // The ballot is abandoned, so that the process starts a new one if it is re-elected.
                self.proposer = ProposerState::Idle;
                fx.ignored(Reason::NotDistinguished);
            }
            Timer::Heartbeat => {
                fx.send_all(cx.others(), &Message::Heartbeat);
                fx.set_timer(Timer::Heartbeat, HEARTBEAT_INTERVAL, HEARTBEAT_INTERVAL);
            }
            Timer::Election => {
                self.leader = Some(cx.me);
                let needs_ballot = self.own_value.is_some() || self.config.learn;
                if needs_ballot && self.proposer == ProposerState::Idle {
                    self.begin_ballot(cx, fx);
                }
            }
        }
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match (*input, self.disk.outcome) {
            (Input::Propose(value), _) => self.propose(cx, value, fx),
            (Input::StartBallot, Some(outcome)) => fx.ignored(Reason::AlreadyDecided(outcome)),
            (Input::StartBallot, None) => self.begin_ballot(cx, fx),
            (Input::StartRound(round, value), _) => {
                if let Some(value) = value {
                    self.own_value = Some(value);
                    fx.output(ConsensusEvent::Proposed(value));
                }
                self.begin_round(cx, round, fx);
            }
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = *disk;
        self.own_value = self.config.proposal;
        if self.disk.outcome.is_some() {
            return;
        }
        self.start_election_timers(fx);
        if self.own_value.is_some() {
            self.propose_or_forward(cx, fx);
        } else {
            self.wait_to_learn(fx);
        }
    }
}
