//! A process of Chandra-Toueg consensus with its failure detector, and the analysis of whether it
//! can still decide.

use super::messages::{Disk, Estimate, Input, Message, Reason, RoundState, Timer};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value, majority};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};

/// The interval between retransmissions of unanswered messages.
const RETRANSMIT_INTERVAL: Time = Time::millis(200);

/// A bug that can be deliberately injected into Chandra-Toueg consensus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A coordinator proposes the oldest estimate, not the newest.
    OldestEstimate,
    /// A coordinator decides despite a nack.
    IgnoresNacks,
    /// A process adopts a proposal without updating its timestamp.
    NoTimestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub proposal: Value,
    /// The initial timeout for suspecting a coordinator, in milliseconds.
    pub suspicion_timeout: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ChandraTouegProcess {
    pub config: Config,
    pub state: Disk,
    /// The processes suspected of having crashed.
    pub suspects: ProcessSet,
    /// The number of false suspicions so far. Each one increases the timeout.
    pub false_suspicions: u32,
}

/// Returns the process that coordinates `round`. The role rotates among the `n` processes.
pub fn coordinator(round: u32, n: u32) -> ProcessId {
    ProcessId(round.saturating_sub(1) % n)
}

impl Disk {
    /// Returns the senders of the estimates received for the current round.
    pub fn estimate_senders(&self) -> ProcessSet {
        self.estimates.keys().filter(|(round, _)| *round == self.round).map(|(_, p)| *p).collect()
    }
}

impl ChandraTouegProcess {
    pub fn new(config: Config) -> Self {
        let suspects = ProcessSet::default();
        Self { config, state: Disk::default(), suspects, false_suspicions: 0 }
    }

    fn enter_round(&mut self, cx: Context, round: u32, fx: &mut Effects<Self>) {
        let coordinator = coordinator(round, cx.processes);
        let state = &mut self.state;
        state.round = round;
        state.estimates.retain(|(of, _), _| *of >= round);
        state.proposals.retain(|of, _| *of >= round);
        fx.set_timer(Timer::Retransmit, RETRANSMIT_INTERVAL, RETRANSMIT_INTERVAL);
        if coordinator == cx.me {
            state.round_state = RoundState::CollectingEstimates;
            let own = state.estimate.map(|estimate| ((round, cx.me), estimate));
            state.estimates.extend(own);
            fx.cancel_timer(Timer::Suspicion);
            return self.try_propose(cx, fx);
        }
        state.round_state = RoundState::AwaitingProposal;
        self.send_estimate(cx, fx);
        self.reset_suspicion_timer(fx);
        if let Some(value) = self.state.proposals.remove(&round) {
            self.ack_proposal(cx, value, fx);
        } else if self.suspects.contains(coordinator) {
            self.nack_coordinator(cx, fx);
        }
    }

    fn send_estimate(&self, cx: Context, fx: &mut Effects<Self>) {
        let Disk { round, estimate, .. } = self.state;
        if let Some(estimate) = estimate {
            fx.send(coordinator(round, cx.processes), Message::Estimate(round, estimate));
        }
    }

    /// Restarts the failure detector's timeout for the coordinator.
    fn reset_suspicion_timer(&self, fx: &mut Effects<Self>) {
        let factor = u64::from(self.false_suspicions + 1);
        let timeout = Time::millis(u64::from(self.config.suspicion_timeout) * factor);
        fx.set_timer(Timer::Suspicion, timeout, timeout);
    }

    /// Phase 2, at the coordinator: proposes the newest estimate once a majority of estimates has
    /// arrived.
    fn try_propose(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let round = self.state.round;
        if self.state.round_state != RoundState::CollectingEstimates
            || self.state.estimate_senders().len() < majority(cx.processes)
        {
            return;
        }
        let known = self.state.estimates.iter().filter(|((of, _), _)| *of == round);
        let known = known.map(|(_, estimate)| *estimate);
        let pick = match self.config.bug {
            Bug::OldestEstimate => known.min(),
            _ => known.max(),
        };
        let Some(Estimate { value, .. }) = pick else { return };
        self.adopt(value);
        let acks = ProcessSet::from_iter([cx.me]);
        self.state.round_state = RoundState::AwaitingAcks { acks, nacks: ProcessSet::default() };
        fx.send_all(cx.others(), &Message::Proposal(round, value));
        self.try_decide(cx, fx);
    }

    fn adopt(&mut self, value: Value) {
        let timestamp = if self.config.bug == Bug::NoTimestamp { 0 } else { self.state.round };
        self.state.estimate = Some(Estimate { timestamp, value });
    }

    fn ack_proposal(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        let round = self.state.round;
        self.adopt(value);
        fx.send(coordinator(round, cx.processes), Message::Ack(round));
        self.enter_round(cx, round + 1, fx);
    }

    /// Sends a nack to the suspected coordinator and enters the next round.
    fn nack_coordinator(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let round = self.state.round;
        fx.send(coordinator(round, cx.processes), Message::Nack(round));
        self.enter_round(cx, round + 1, fx);
    }

    /// Phase 4, at the coordinator: once a majority has replied, decides if all replies are acks,
    /// and otherwise enters the next round.
    fn try_decide(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let RoundState::AwaitingAcks { acks, nacks } = self.state.round_state else { return };
        if acks.union(nacks).len() < majority(cx.processes) {
            return;
        }
        let value = self.state.estimate.map(|estimate| estimate.value);
        match value.filter(|_| nacks.is_empty() || self.config.bug == Bug::IgnoresNacks) {
            Some(value) => self.decide(cx, value, fx),
            None => self.enter_round(cx, self.state.round + 1, fx),
        }
    }

    /// Decides and relays the decision to all, because the coordinator may crash partway through
    /// its broadcast.
    fn decide(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        self.adopt(value);
        self.state.decided = Some(value);
        let ballot = Ballot::new(0, cx.me);
        fx.output(ConsensusEvent::Decided { value, ballot, voters: ProcessSet::default() });
        fx.send_all(cx.others(), &Message::Decide(value));
        fx.cancel_timer(Timer::Retransmit);
        fx.cancel_timer(Timer::Suspicion);
    }

    fn suspect(&mut self, cx: Context, p: ProcessId, fx: &mut Effects<Self>) {
        self.suspects.insert(p);
        if self.state.round_state == RoundState::AwaitingProposal
            && coordinator(self.state.round, cx.processes) == p
        {
            self.nack_coordinator(cx, fx);
        }
    }

    /// Stops suspecting `p` after receiving a message from it.
    fn trust(&mut self, cx: Context, p: ProcessId, fx: &mut Effects<Self>) {
        if self.suspects.contains(p) {
            self.suspects.remove(p);
            self.false_suspicions += 1;
        }
        let Disk { round_state, round, decided, .. } = self.state;
        let is_watched =
            round_state == RoundState::AwaitingProposal && coordinator(round, cx.processes) == p;
        if is_watched && decided.is_none() {
            self.reset_suspicion_timer(fx);
        }
    }

    fn on_estimate(
        &mut self,
        cx: Context,
        (from, round, estimate): (ProcessId, u32, Estimate),
        fx: &mut Effects<Self>,
    ) {
        let Disk { round: now, round_state, .. } = self.state;
        if round < now {
            // The sender may have missed the proposal. The heartbeat lets it catch up.
            return fx.send(from, Message::Heartbeat(now));
        }
        let is_late = round == now && round_state != RoundState::CollectingEstimates;
        if is_late || self.state.estimates.insert((round, from), estimate).is_some() {
            // The sender waits for this process in a later round, and the heartbeats of a collecting
            // coordinator keep it from ever suspecting this one.
            if round > now && round_state == RoundState::CollectingEstimates {
                return self.enter_round(cx, round, fx);
            }
            return fx.ignored(Reason::Redundant);
        }
        self.try_propose(cx, fx);
    }

    fn on_proposal(
        &mut self,
        cx: Context,
        (from, round, value): (ProcessId, u32, Value),
        fx: &mut Effects<Self>,
    ) {
        let now = self.state.round;
        if round < now {
            let has_taken_over = self.state.estimate.is_some_and(|it| it.timestamp == round);
            let answer = if has_taken_over { Message::Ack } else { Message::Nack };
            return fx.send(from, answer(round));
        }
        let is_known = self.state.proposals.insert(round, value).is_some();
        if round == now {
            self.state.proposals.remove(&round);
            self.ack_proposal(cx, value, fx);
        } else if is_known && self.state.round_state == RoundState::CollectingEstimates {
            // A retransmitted proposal means that the others have moved on and are waiting for this
            // process, so it skips to their round.
            self.enter_round(cx, round, fx);
        }
    }

    fn on_reply(
        &mut self,
        cx: Context,
        (from, round, agrees): (ProcessId, u32, bool),
        fx: &mut Effects<Self>,
    ) {
        let now = self.state.round;
        let RoundState::AwaitingAcks { acks, nacks } = &mut self.state.round_state else {
            return fx.ignored(Reason::StaleRound(round));
        };
        if round != now {
            return fx.ignored(Reason::StaleRound(round));
        }
        if acks.union(*nacks).contains(from) {
            return fx.ignored(Reason::Redundant);
        }
        let replies = if agrees { acks } else { nacks };
        replies.insert(from);
        self.try_decide(cx, fx);
    }

    fn dispatch(&mut self, cx: Context, from: ProcessId, message: Message, fx: &mut Effects<Self>) {
        match message {
            Message::Estimate(round, estimate) => self.on_estimate(cx, (from, round, estimate), fx),
            Message::Proposal(round, value) => self.on_proposal(cx, (from, round, value), fx),
            Message::Ack(round) => self.on_reply(cx, (from, round, true), fx),
            Message::Nack(round) => self.on_reply(cx, (from, round, false), fx),
            Message::Decide(value) => self.decide(cx, value, fx),
            // This process has missed messages, so it skips to the sender's round.
            Message::Heartbeat(round) if round > self.state.round => {
                self.enter_round(cx, round, fx)
            }
            Message::Heartbeat(_) => {}
        }
    }

    fn retransmit(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Disk { round, round_state, estimate, .. } = self.state;
        match (round_state, estimate) {
            (RoundState::AwaitingProposal, _) => self.send_estimate(cx, fx),
            (RoundState::AwaitingAcks { acks, nacks }, Some(Estimate { value, .. })) => {
                let silent = cx.others().filter(|p| !acks.union(nacks).contains(*p));
                fx.send_all(silent, &Message::Proposal(round, value));
            }
            _ => fx.send_all(cx.others(), &Message::Heartbeat(round)),
        }
        fx.set_timer(Timer::Retransmit, RETRANSMIT_INTERVAL, RETRANSMIT_INTERVAL);
    }

    /// Persists the state before any message of this step is sent.
    fn persist(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.state.clone());
    }
}

impl Process for ChandraTouegProcess {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = ConsensusEvent;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.config.proposal;
        self.state.proposed = Some(value);
        self.state.estimate = Some(Estimate { timestamp: 0, value });
        fx.output(ConsensusEvent::Proposed(value));
        self.enter_round(cx, 1, fx);
        self.persist(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (self.state.decided, message) {
            (Some(value), Message::Decide(_) | Message::Ack(_) | Message::Nack(_)) => {
                fx.ignored(Reason::AlreadyDecided(value));
            }
            // The sender has not learned the decision yet.
            (Some(value), _) => fx.send(from, Message::Decide(value)),
            (None, _) => {
                self.trust(cx, from, fx);
                self.dispatch(cx, from, *message, fx);
                self.persist(fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Retransmit => self.retransmit(cx, fx),
            Timer::Suspicion => {
                self.suspect(cx, coordinator(self.state.round, cx.processes), fx);
                self.persist(fx);
            }
        }
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        let Input::Suspect(p) = *input;
        match self.state.decided {
            Some(value) => fx.ignored(Reason::AlreadyDecided(value)),
            None if p == cx.me || self.suspects.contains(p) || p.0 >= cx.processes => {
                fx.ignored(Reason::CannotSuspect(p));
            }
            None => {
                self.suspect(cx, p, fx);
                self.persist(fx);
            }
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
                self.retransmit(cx, fx);
                if self.state.round_state == RoundState::AwaitingProposal {
                    self.reset_suspicion_timer(fx);
                }
            }
        }
    }
}
