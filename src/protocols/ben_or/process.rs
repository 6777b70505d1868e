//! A process of Ben-Or's protocol, and the analysis of whether it can still decide.

use super::messages::{Disk, Input, Message, Phase, Reason, RetryTimer, RoundPhase};
use crate::shared::consensus::max_faults;
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};

/// The time that a process waits before it requests a retransmission.
const RETRY_TIMEOUT: Time = Time::millis(400);

/// A dummy ballot for consensus events, since Ben-Or's protocol has no leaders or ballots.
const NO_BALLOT: Ballot = Ballot::new(0, ProcessId(0));

/// A bug that can be deliberately injected into Ben-Or's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Votes for the most frequent value received, even without a majority of all processes.
    Plurality,
    /// Decides on a single vote.
    DecidesOnOneVote,
    /// Flips a coin even after receiving a vote for a value.
    AlwaysFlips,
    /// Keeps its value instead of flipping a coin.
    NoCoin,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub proposal: Value,
}

impl Config {
    /// Returns the number of votes for a value that let a process decide it: t + 1.
    pub(super) fn votes_needed(self, n: u32) -> u32 {
        if self.bug == Bug::DecidesOnOneVote { 1 } else { max_faults(n) + 1 }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOrProcess {
    pub(super) config: Config,
    pub state: Disk,
    /// True while the process waits for the result of a coin flip.
    pub(super) is_flipping: bool,
    /// The process that was last asked for a retransmission.
    last_asked: ProcessId,
}

/// Returns n - t, the number of messages that a process waits for in each phase.
pub fn quorum(n: u32) -> u32 {
    n - max_faults(n)
}

impl Disk {
    /// Returns the reports or votes received for the given round and phase, with their senders.
    pub fn received_in(
        &self,
        stage: RoundPhase,
    ) -> impl Iterator<Item = (ProcessId, Option<Value>)> {
        let of_stage = self.received.iter().filter(move |((of, _), _)| *of == stage);
        of_stage.map(|((_, p), said)| (*p, *said))
    }

    pub fn current_phase_senders(&self) -> ProcessSet {
        self.received_in(self.stage).map(|(p, _)| p).collect()
    }
}

impl BenOrProcess {
    pub fn new(config: Config) -> Self {
        Self { config, state: Disk::default(), is_flipping: false, last_asked: ProcessId(0) }
    }

    /// Enters the given round and phase, and broadcasts this process's report or vote.
    fn enter_phase(
        &mut self,
        cx: Context,
        stage: RoundPhase,
        value: Option<Value>,
        fx: &mut Effects<Self>,
    ) {
        let state = &mut self.state;
        state.stage = stage;
        state.received.retain(|(of, p), _| *of >= stage || *p == cx.me && of.round == stage.round);
        state.received.insert((stage, cx.me), value);
        fx.send_all(cx.others(), &Message::ReportOrVote(stage, value));
        fx.set_timer(RetryTimer, RETRY_TIMEOUT, RETRY_TIMEOUT);
        self.try_advance(cx, fx);
    }

    /// Advances to the next phase if a quorum of messages has arrived.
    fn try_advance(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let RoundPhase { round, phase } = self.state.stage;
        let said: Vec<Option<Value>> =
            self.state.received_in(self.state.stage).map(|(_, said)| said).collect();
        if self.is_flipping || (said.len() as u32) < quorum(cx.processes) {
            return;
        }
        let times = |value: Value| said.iter().filter(|said| **said == Some(value)).count() as u32;
        let most = said.iter().flatten().copied().max_by_key(|value| (times(*value), *value));
        match phase {
            Phase::Report => {
                let is_majority = |value: &Value| {
                    2 * times(*value) > cx.processes || self.config.bug == Bug::Plurality
                };
                let stage = RoundPhase { round, phase: Phase::Vote };
                self.enter_phase(cx, stage, most.filter(is_majority), fx);
            }
            Phase::Vote => {
                let enough = self.config.votes_needed(cx.processes);
                match most {
                    Some(value) if times(value) >= enough => self.decide(cx, value, fx),
                    Some(value) if self.config.bug != Bug::AlwaysFlips => {
                        self.begin_round(cx, round + 1, value, fx);
                    }
                    _ if self.config.bug == Bug::NoCoin => {
                        let own = self.state.value.unwrap_or(self.config.proposal);
                        self.begin_round(cx, round + 1, own, fx);
                    }
                    _ => {
                        self.is_flipping = true;
                        fx.choose(2);
                    }
                }
            }
        }
    }

    fn begin_round(&mut self, cx: Context, round: u32, value: Value, fx: &mut Effects<Self>) {
        self.state.value = Some(value);
        self.enter_phase(cx, RoundPhase { round, phase: Phase::Report }, Some(value), fx);
    }

    fn decide(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        self.state.decided = Some(value);
        self.is_flipping = false;
        let voters = ProcessSet::default();
        fx.output(ConsensusEvent::Decided { value, ballot: NO_BALLOT, voters });
        fx.send_all(cx.others(), &Message::Decided(value));
        fx.cancel_timer(RetryTimer);
    }

    /// Requests a retransmission from one process whose message for this phase is missing, in
    /// round-robin order.
    fn request_resend(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let heard = self.state.current_phase_senders();
        let next =
            (1..=cx.processes).map(|more| ProcessId((self.last_asked.0 + more) % cx.processes));
        if let Some(silent) = next.into_iter().find(|p| !heard.contains(*p)) {
            self.last_asked = silent;
            fx.send(silent, Message::Resend(self.state.stage));
        }
        fx.set_timer(RetryTimer, RETRY_TIMEOUT, RETRY_TIMEOUT);
    }

    fn on_report_or_vote(
        &mut self,
        cx: Context,
        (from, stage, said): (ProcessId, RoundPhase, Option<Value>),
        fx: &mut Effects<Self>,
    ) {
        if stage < self.state.stage {
            return fx.ignored(Reason::Stale(stage));
        }
        if self.state.received.contains_key(&(stage, from)) {
            return fx.ignored(Reason::AlreadyReceived(from));
        }
        self.state.received.insert((stage, from), said);
        self.try_advance(cx, fx);
    }

    /// Resends this process's message for `stage`. A requester that is a round or more behind gets
    /// the currently reported value instead. That is safe, because it equals any value decided in
    /// the meantime.
    fn on_resend(&self, cx: Context, (to, stage): (ProcessId, RoundPhase), fx: &mut Effects<Self>) {
        let Disk { stage: now, value, received, .. } = &self.state;
        match (received.get(&(stage, cx.me)), value) {
            (Some(said), _) => fx.send(to, Message::ReportOrVote(stage, *said)),
            (None, Some(value)) if stage < *now => fx.send(to, Message::CatchUp(now.round, *value)),
            _ => fx.ignored(Reason::NotReached(stage)),
        }
    }

    /// Persists the state before any message of this step is sent.
    fn persist(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.state.clone());
    }
}

impl Process for BenOrProcess {
    type Message = Message;
    type Timer = RetryTimer;
    type Stable = Disk;
    type Input = Input;
    type Output = ConsensusEvent;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.config.proposal;
        self.state.proposed = Some(value);
        fx.output(ConsensusEvent::Proposed(value));
        self.begin_round(cx, 1, value, fx);
        self.persist(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (*message, self.state.decided) {
            (Message::Resend(_), Some(value)) => fx.send(from, Message::Decided(value)),
            (Message::Resend(stage), None) => self.on_resend(cx, (from, stage), fx),
            (_, Some(value)) => fx.ignored(Reason::AlreadyDecided(value)),
            (Message::ReportOrVote(stage, said), None) => {
                self.on_report_or_vote(cx, (from, stage, said), fx);
                self.persist(fx);
            }
            (Message::CatchUp(round, value), None) if round > self.state.stage.round => {
                self.is_flipping = false;
                self.begin_round(cx, round, value, fx);
                self.persist(fx);
            }
            (Message::CatchUp(round, _), None) => {
                fx.ignored(Reason::Stale(RoundPhase { round, phase: Phase::Report }));
            }
            (Message::Decided(value), None) => {
                self.decide(cx, value, fx);
                self.persist(fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, _: RetryTimer, fx: &mut Effects<Self>) {
        self.request_resend(cx, fx);
    }

    /// Handles the result of the coin flip.
    fn chosen(&mut self, cx: Context, side: u32, fx: &mut Effects<Self>) {
        if self.is_flipping {
            self.is_flipping = false;
            self.begin_round(cx, self.state.stage.round + 1, Value(side), fx);
            self.persist(fx);
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, cx: Context, state: &Disk, fx: &mut Effects<Self>) {
        self.state = state.clone();
        match (self.state.proposed, self.state.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => {
                self.request_resend(cx, fx);
                self.try_advance(cx, fx);
                self.persist(fx);
            }
        }
    }
}
