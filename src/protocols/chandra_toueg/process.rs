//! A process of Chandra-Toueg consensus with its failure detector, and the analysis of whether it
//! can still decide.

use super::messages::{Disk, Estimate, Input, Message, Reason, RoundState, Timer};
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, ConsensusTerminology, DecisionProspect, MessageWait,
    ProgressObstacle, Value, WaitingFor, explain_too_few_survivors, senders_in_transit,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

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

pub fn majority(n: u32) -> u32 {
    n / 2 + 1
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
        Self {
            config,
            state: Disk::default(),
            suspects: ProcessSet::default(),
            false_suspicions: 0,
        }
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
        let timeout = Time::millis(
            u64::from(self.config.suspicion_timeout) * u64::from(self.false_suspicions + 1),
        );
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
        let ballot = Ballot { round: 0, leader: cx.me };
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
            self.suspects = self.suspects.without(ProcessSet::from_iter([p]));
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
        if agrees {
            acks.insert(from)
        } else {
            nacks.insert(from)
        };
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

fn state_of(configuration: &dyn GlobalState<ChandraTouegProcess>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// True if `q` can still take part in `round`: it has not left the round, or its disk is `wiped`.
fn can_reach_round(
    configuration: &dyn GlobalState<ChandraTouegProcess>,
    q: ProcessId,
    round: u32,
    wiped: ProcessSet,
) -> bool {
    state_of(configuration, q).round <= round || wiped.contains(q)
}

/// Returns the survivors that can still ack the proposal of `round`. A process that has left the
/// round acks only if it adopted the proposal.
fn possible_ackers(
    configuration: &dyn GlobalState<ChandraTouegProcess>,
    round: u32,
    wiped: ProcessSet,
) -> ProcessSet {
    let has_agreed =
        |q| state_of(configuration, q).estimate.is_some_and(|it| it.timestamp == round);
    let is_able =
        |q: &ProcessId| can_reach_round(configuration, *q, round, wiped) || has_agreed(*q);
    configuration.surviving().iter().filter(is_able).collect()
}

/// True if `p` can decide although too few processes survive to answer a new proposal, assuming
/// that the `wiped` processes lose their disks. Either the decision is known or in flight to `p`,
/// or a majority has acked its current proposal or still can.
fn may_decide(
    configuration: &dyn GlobalState<ChandraTouegProcess>,
    p: ProcessId,
    wiped: ProcessSet,
) -> bool {
    let Disk { decided, round_state, round, .. } = *state_of(configuration, p);
    let is_told = || {
        !senders_in_transit(configuration, p, |it| {
            ChandraTouegProcess::announced_decision(it).is_some()
        })
        .is_empty()
    };
    if decided.is_some() || is_told() {
        return true;
    }
    let others = wiped.without(ProcessSet::from_iter([p]));
    if [others, wiped].iter().any(|who| has_replies_in_flight(configuration, p, *who)) {
        return true;
    }
    let ignores_nacks = configuration.state_of(p).process.config.bug == Bug::IgnoresNacks;
    let RoundState::AwaitingAcks { acks, nacks } = round_state else { return false };
    let coming = senders_in_transit(configuration, p, |it| match it {
        Message::Ack(of) => *of == round,
        Message::Nack(of) => *of == round && ignores_nacks,
        _ => false,
    });
    let able = match ignores_nacks {
        true => configuration.surviving(),
        false => possible_ackers(configuration, round, others),
    };
    let all = acks.union(nacks).union(coming).union(able);
    (nacks.is_empty() || ignores_nacks) && all.len() >= majority(configuration.processes())
}

/// True if enough replies are in flight to `p` for a proposal that it has yet to make. The replies
/// are nacks, if an injected bug counts them, or acks to an earlier proposal, if `p` is `wiped` and
/// starts over.
fn has_replies_in_flight(
    configuration: &dyn GlobalState<ChandraTouegProcess>,
    p: ProcessId,
    wiped: ProcessSet,
) -> bool {
    let state = state_of(configuration, p);
    let n = configuration.processes();
    let begins_anew = wiped.contains(p);
    let ignores_nacks = configuration.state_of(p).process.config.bug == Bug::IgnoresNacks;
    let answered = |message: &Message| match *message {
        Message::Ack(round) if begins_anew => Some(round),
        Message::Nack(round) if ignores_nacks => Some(round),
        _ => None,
    };
    let messages = configuration.messages().map(|(_, it)| it).filter(|it| it.to == p);
    let mut rounds = messages.filter_map(|it| answered(it.message));
    rounds.any(|round| {
        let is_made = round < state.round
            || round == state.round && state.round_state != RoundState::CollectingEstimates;
        let told = state.estimates.keys().filter(|(of, _)| *of == round && !begins_anew);
        let told: ProcessSet = told.map(|(_, q)| *q).collect();
        let estimates = senders_in_transit(
            configuration,
            p,
            |it| matches!(it, Message::Estimate(of, _) if *of == round),
        );
        let left = configuration.surviving();
        let tellers =
            left.iter().filter(|q| can_reach_round(configuration, *q, round, wiped)).collect();
        let answers = senders_in_transit(configuration, p, |it| answered(it) == Some(round));
        let able = match ignores_nacks {
            true => left,
            false => possible_ackers(configuration, round, wiped),
        };
        (begins_anew || !is_made)
            && answers.union(able).len() >= majority(n)
            && estimates.union(told).union(tellers).len() >= majority(n)
    })
}

impl Consensus for ChandraTouegProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        outcome: phrase!("decide", "已决定"),
        ..ConsensusTerminology::PAXOS_TERMS
    };

    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Decide(value) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let state = state_of(configuration, p);
        let n = configuration.processes();
        let (round, coordinator) = (state.round, coordinator(state.round, n));
        let others = configuration.surviving().without(ProcessSet::from_iter([p]));
        let can_begin = configuration.surviving().len() >= majority(n);
        let round_of = |q| self::state_of(configuration, q).round;
        // It keeps retransmitting, and processes that have decided reply with the decision.
        let knows = |q: &ProcessId| self::state_of(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        let nobody = ProcessSet::default();
        if !can_begin && !may_decide(configuration, p, nobody) {
            let can = |q: &ProcessId| may_decide(configuration, *q, nobody);
            return WaitingFor::Decision(others.iter().filter(can).collect());
        }
        let (kind, have, need, sent) = match state.round_state {
            RoundState::AwaitingProposal if informed.contains(coordinator) => {
                return WaitingFor::Decision(ProcessSet::from_iter([coordinator]));
            }
            RoundState::AwaitingProposal => {
                let is_match =
                    |it: &Message| matches!(it, Message::Proposal(of, _) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                let from = ProcessSet::from_iter([coordinator]);
                let is_due = others.contains(coordinator);
                let kind = match sent.is_empty() && round_of(coordinator) > round {
                    // The coordinator will reply with a heartbeat from its later round.
                    true => phrase!("message", "条消息"),
                    false => phrase!("proposal", "个提议"),
                };
                return match is_due || !sent.is_empty() {
                    true => WaitingFor::Messages(MessageWait {
                        sent,
                        ..MessageWait::new(p, kind, 1, from)
                    }),
                    // It will suspect the crashed coordinator and enter the next round.
                    false => WaitingFor::Retry,
                };
            }
            RoundState::CollectingEstimates => {
                let is_match =
                    |it: &Message| matches!(it, Message::Estimate(of, _) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                (phrase!("estimate", "个估计值"), state.estimate_senders(), majority(n), sent)
            }
            RoundState::AwaitingAcks { acks, nacks } => {
                let is_match = |it: &Message| matches!(it, Message::Ack(of) | Message::Nack(of) if *of == round);
                let sent = senders_in_transit(configuration, p, is_match);
                (phrase!("reply", "个答复"), acks.union(nacks), majority(n), sent)
            }
        };
        let sent = sent.without(have);
        let need = need.saturating_sub(have.len()).max(1);
        if sent.len() < need && !informed.is_empty() {
            return WaitingFor::Decision(informed);
        }
        let from = others.union(sent).without(have);
        let is_past = |q: ProcessId| round_of(q) > round && !sent.contains(q);
        let kind = match state.round_state {
            // A process in a later round sends no estimate for this one.
            RoundState::CollectingEstimates if from.iter().any(is_past) => {
                phrase!("message", "条消息")
            }
            _ => kind,
        };
        match from.len() < need {
            true => WaitingFor::Retry,
            false => {
                WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need, from) })
            }
        }
    }

    fn retries_by_itself(_: &dyn GlobalState<Self>, _: ProcessId) -> bool {
        true
    }

    /// Returns whether a decision is still possible: always if a majority survives, and otherwise
    /// only if replies already received or in flight suffice.
    fn decision_prospect(configuration: &dyn GlobalState<Self>, _: ProcessId) -> DecisionProspect {
        let left = configuration.surviving();
        let need = majority(configuration.processes());
        let may_decide = |wiped| left.iter().any(|q| self::may_decide(configuration, q, wiped));
        if left.len() >= need || may_decide(ProcessSet::default()) {
            return DecisionProspect::Possible;
        }
        match may_decide(left) {
            true => DecisionProspect::IfStorageLost,
            false => DecisionProspect::Impossible,
        }
    }

    fn can_decide_after_storage_loss(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        who: ProcessSet,
    ) -> bool {
        configuration.surviving().iter().any(|q| may_decide(configuration, q, who))
    }

    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        explain_too_few_survivors(configuration, majority(configuration.processes()), language)
    }
}
