//! A process of the DLS protocol, and the analysis of whether it can still decide.

use super::messages::{Disk, Input, Message, Payload, Reason, RoundTimer};
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, ConsensusTerminology, DecisionProspect, MessageWait,
    ProgressObstacle, Value, WaitingFor, explain_too_few_survivors, senders_in_transit,
    waiting_for_crashed_senders,
};

use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

pub const ROUNDS_PER_PHASE: u32 = 4;

/// A bug that can be deliberately injected into the DLS protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A coordinator proposes a value that is acceptable to a single process.
    OneListSuffices,
    /// A process treats every value as acceptable, regardless of its locks.
    IgnoresLocks,
    /// A coordinator decides as soon as it has locked the value itself.
    DecidesWithoutAcks,
    /// Locks are never released.
    KeepsLocks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub proposal: Value,
    pub round_duration: Time,
}

impl Config {
    /// Returns the number of processes to which a value must be acceptable before a coordinator
    /// chooses it.
    fn lists_needed(self, n: u32) -> u32 {
        match self.bug {
            Bug::OneListSuffices => 1,
            _ => n - max_faults(n),
        }
    }

    /// Returns the number of processes that must lock a value before the coordinator decides it.
    fn acks_needed(self, n: u32) -> u32 {
        if self.bug == Bug::DecidesWithoutAcks { 1 } else { max_faults(n) + 1 }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DlsProcess {
    pub config: Config,
    pub state: Disk,
}

/// The purpose of a round within its phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundKind {
    /// Each process sends the coordinator its list of acceptable values.
    List,
    /// The coordinator asks all to lock a value.
    Lock,
    /// Each process that locked the value acknowledges.
    Ack,
    /// All processes exchange their locks and release outdated ones.
    Release,
}

/// Returns the 1-based number of the phase (a group of four rounds) that contains `round`.
pub fn phase_of_round(round: u32) -> u32 {
    (round - 1) / ROUNDS_PER_PHASE + 1
}

pub fn round_kind(round: u32) -> RoundKind {
    match (round - 1) % ROUNDS_PER_PHASE {
        0 => RoundKind::List,
        1 => RoundKind::Lock,
        2 => RoundKind::Ack,
        _ => RoundKind::Release,
    }
}

/// Returns the coordinator of a round. The role rotates from phase to phase.
pub fn coordinator(round: u32, n: u32) -> ProcessId {
    ProcessId((phase_of_round(round) - 1) % n)
}

/// Returns t, the number of faults tolerated among `n` processes: fewer than half.
pub fn max_faults(n: u32) -> u32 {
    n.saturating_sub(1) / 2
}

impl DlsProcess {
    pub fn new(config: Config) -> Self {
        Self { config, state: Disk::default() }
    }

    fn send(
        &self,
        to: impl IntoIterator<Item = ProcessId>,
        payload: Payload,
        fx: &mut Effects<Self>,
    ) {
        let Disk { round, proper, .. } = &self.state;
        fx.send_all(to, &Message::Round(*round, payload, proper.clone()));
    }

    /// Returns the acceptable values: each proposed value, unless a different one is locked.
    fn acceptable(&self) -> BTreeSet<Value> {
        let Disk { proper, locks, .. } = &self.state;
        let has_locked_another = |value: &Value| locks.keys().any(|locked| locked != value);
        let is_acceptable =
            |value: &&Value| self.config.bug == Bug::IgnoresLocks || !has_locked_another(value);
        proper.iter().filter(is_acceptable).copied().collect()
    }

    fn begin_round(&mut self, cx: Context, round: u32, fx: &mut Effects<Self>) {
        let before = std::mem::replace(&mut self.state.round, round);
        if before == 0 || phase_of_round(before) != phase_of_round(round) {
            self.state.chosen = None;
        }
        let leader = coordinator(round, cx.processes);
        let leads = leader == cx.me;
        let mut heard = BTreeMap::new();
        match (round_kind(round), self.state.chosen) {
            (RoundKind::List, _) => {
                let payload = Payload::Acceptable(self.acceptable());
                match leads {
                    true => _ = heard.insert(cx.me, payload),
                    false => self.send([leader], payload, fx),
                }
            }
            (RoundKind::Lock, Some(value)) if leads => {
                heard.insert(cx.me, Payload::Lock(value));
                self.send(cx.others(), Payload::Lock(value), fx);
            }
            (RoundKind::Ack, _)
                if self.state.locks.values().any(|since| *since == phase_of_round(round)) =>
            {
                match leads {
                    true => _ = heard.insert(cx.me, Payload::Ack),
                    false => self.send([leader], Payload::Ack, fx),
                }
            }
            (RoundKind::Release, _) => {
                self.send(cx.others(), Payload::Locks(self.state.locks.clone()), fx);
            }
            _ => {}
        }
        self.state.received = heard;
        fx.set_timer(RoundTimer, self.config.round_duration, self.config.round_duration);
        self.try_decide(cx, fx);
    }

    /// At the coordinator: decides once enough processes have locked the chosen value.
    fn try_decide(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Disk { round, received, chosen: Some(value), .. } = &self.state else { return };
        let voters: ProcessSet = received
            .iter()
            .filter(|(_, payload)| **payload == Payload::Ack)
            .map(|(p, _)| *p)
            .collect();
        let need = self.config.acks_needed(cx.processes);
        if voters.len() >= need {
            let ballot = Ballot { round: phase_of_round(*round), leader: cx.me };
            self.decide(cx, (*value, ballot, voters), fx);
        }
    }

    fn decide(
        &mut self,
        cx: Context,
        (value, ballot, voters): (Value, Ballot, ProcessSet),
        fx: &mut Effects<Self>,
    ) {
        self.state.decided = Some(value);
        fx.output(ConsensusEvent::Decided { value, ballot, voters });
        fx.send_all(cx.others(), &Message::Decided(value));
        fx.cancel_timer(RoundTimer);
    }

    /// Processes the messages received in the round that is ending.
    fn end_round(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let state = &mut self.state;
        let phase = phase_of_round(state.round);
        match round_kind(state.round) {
            RoundKind::List => {
                let lists: Vec<&BTreeSet<Value>> = state
                    .received
                    .values()
                    .filter_map(|payload| match payload {
                        Payload::Acceptable(values) => Some(values),
                        _ => None,
                    })
                    .collect();
                let need = self.config.lists_needed(cx.processes);
                let listed = |value: &Value| lists.iter().filter(|it| it.contains(value)).count();
                let is_acceptable = |value: &&Value| listed(value) as u32 >= need;
                state.chosen = state.proper.iter().rev().find(is_acceptable).copied();
            }
            RoundKind::Lock => {
                for payload in state.received.values() {
                    if let Payload::Lock(value) = payload {
                        state.locks.insert(*value, phase);
                        let ballot =
                            Ballot { round: phase, leader: coordinator(state.round, cx.processes) };
                        fx.output(ConsensusEvent::Voted { ballot, value: *value });
                    }
                }
            }
            RoundKind::Release if self.config.bug != Bug::KeepsLocks => {
                let known_locks = state.received.values().flat_map(|payload| match payload {
                    Payload::Locks(locks) => {
                        locks.iter().map(|(value, since)| (*value, *since)).collect()
                    }
                    _ => Vec::new(),
                });
                let known_locks: Vec<(Value, u32)> =
                    known_locks.chain(state.locks.clone()).collect();
                state.locks.retain(|value, since| {
                    !known_locks.iter().any(|(other, later)| other != value && later >= since)
                });
            }
            RoundKind::Ack | RoundKind::Release => {}
        }
    }

    /// Persists the state before any message of this step is sent.
    fn persist(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.state.clone());
    }
}

impl Process for DlsProcess {
    type Message = Message;
    type Timer = RoundTimer;
    type Stable = Disk;
    type Input = Input;
    type Output = ConsensusEvent;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.config.proposal;
        self.state.proposed = Some(value);
        self.state.proper = [value].into();
        fx.output(ConsensusEvent::Proposed(value));
        self.begin_round(cx, 1, fx);
        self.persist(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (message, self.state.decided) {
            // A process that has decided stops running rounds, and replies with its decision
            // instead.
            (Message::Round(..), Some(value)) => fx.send(from, Message::Decided(value)),
            (Message::Decided(_), Some(value)) => fx.ignored(Reason::AlreadyDecided(value)),
            (Message::Decided(value), None) => {
                let ballot = Ballot { round: 0, leader: from };
                self.decide(cx, (*value, ballot, ProcessSet::default()), fx);
                self.persist(fx);
            }
            (Message::Round(round, ..), None) if *round < self.state.round => {
                fx.ignored(Reason::Late(*round));
            }
            (Message::Round(round, payload, proper), None) => {
                // The local clock is behind, so skip to the sender's round.
                if *round > self.state.round {
                    self.end_round(cx, fx);
                    self.begin_round(cx, *round, fx);
                }
                if self.state.decided.is_none() {
                    if self.state.received.contains_key(&from) {
                        return fx.ignored(Reason::AlreadyReceived(from));
                    }
                    self.state.proper.extend(proper);
                    self.state.received.insert(from, payload.clone());
                    self.try_decide(cx, fx);
                }
                self.persist(fx);
            }
        }
    }

    fn is_routine_timer(_: RoundTimer) -> bool {
        true
    }

    fn timer(&mut self, cx: Context, _: RoundTimer, fx: &mut Effects<Self>) {
        self.end_round(cx, fx);
        self.begin_round(cx, self.state.round + 1, fx);
        self.persist(fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, cx: Context, state: &Disk, fx: &mut Effects<Self>) {
        self.state = state.clone();
        match (self.state.proposed, self.state.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => fx.set_timer(RoundTimer, self.config.round_duration, self.config.round_duration),
        }
    }
}

fn state_of(configuration: &dyn GlobalState<DlsProcess>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// Returns the senders of the in-flight messages to `p` for `round`.
fn in_flight(configuration: &dyn GlobalState<DlsProcess>, p: ProcessId, round: u32) -> ProcessSet {
    senders_in_transit(configuration, p, |it| matches!(it, Message::Round(of, ..) if *of == round))
}

/// If in-flight messages would complete the quorum that coordinator `p` needs in this round,
/// returns (message kind, number missing, senders).
fn pending_quorum(
    configuration: &dyn GlobalState<DlsProcess>,
    p: ProcessId,
) -> Option<(Phrase, u32, ProcessSet)> {
    let n = configuration.processes();
    let state = state_of(configuration, p);
    let (kind, need) = match round_kind(state.round) {
        _ if coordinator(state.round, n) != p => return None,
        RoundKind::List => (phrase!("list", "张清单"), lists_needed(configuration)),
        RoundKind::Ack if state.chosen.is_some() => {
            (phrase!("ack", "个确认"), acks_needed(configuration))
        }
        _ => return None,
    };
    let heard: ProcessSet = state.received.keys().copied().collect();
    let need = need.saturating_sub(heard.len());
    let sent = in_flight(configuration, p, state.round).without(heard);
    (need > 0 && sent.len() >= need).then_some((kind, need, sent))
}

/// True if coordinator `p` can choose a value in `round`: enough lists with a common value have
/// arrived, are in flight or can still be sent. A process that has left the round sends a list
/// again only if it loses its disk.
fn can_choose(
    configuration: &dyn GlobalState<DlsProcess>,
    p: ProcessId,
    round: u32,
    may_lose_disk: bool,
) -> bool {
    let now = state_of(configuration, p);
    let is_its_own =
        round_kind(round) == RoundKind::List && coordinator(round, configuration.processes()) == p;
    if !is_its_own || now.round > round && !may_lose_disk {
        return false;
    }
    let heard =
        now.received.iter().filter(|_| now.round == round).map(|(q, payload)| (*q, payload));
    let coming = configuration.messages().filter_map(|(_, one)| match one.message {
        Message::Round(of, payload, _) if one.to == p && *of == round => {
            Some((one.id.from, payload))
        }
        _ => None,
    });
    let lists: Vec<(ProcessId, &BTreeSet<Value>)> = heard
        .chain(coming)
        .filter_map(|(q, payload)| match payload {
            Payload::Acceptable(values) => Some((q, values)),
            _ => None,
        })
        .collect();
    let is_enough = |value: Value| {
        // In the first round, each process knows only its own proposal.
        let can_list = |q: &ProcessId| {
            (state_of(configuration, *q).round < round || may_lose_disk)
                && (round > 1 || configuration.state_of(*q).process.config.proposal == value)
        };
        let able: ProcessSet = configuration.surviving().iter().filter(can_list).collect();
        let told = lists.iter().filter(|(_, values)| values.contains(&value)).map(|(q, _)| *q);
        able.union(told.collect()).len() >= self::lists_needed(configuration)
    };
    let proposals = configuration.ids().map(|q| configuration.state_of(q).process.config.proposal);
    proposals.collect::<BTreeSet<Value>>().into_iter().any(is_enough)
}

/// Returns the number of acceptable-value lists that a coordinator needs in order to choose a
/// value.
fn lists_needed(configuration: &dyn GlobalState<DlsProcess>) -> u32 {
    configuration.state_of(ProcessId(0)).process.config.lists_needed(configuration.processes())
}

/// Returns the number of acks that a coordinator needs in order to decide.
fn acks_needed(configuration: &dyn GlobalState<DlsProcess>) -> u32 {
    configuration.state_of(ProcessId(0)).process.config.acks_needed(configuration.processes())
}

/// Returns the number of processes that a decision needs: the larger of the quorums for choosing a
/// value and for acknowledging it.
fn processes_needed(configuration: &dyn GlobalState<DlsProcess>) -> u32 {
    lists_needed(configuration).max(acks_needed(configuration))
}

impl Consensus for DlsProcess {
    const TERMINOLOGY: ConsensusTerminology = ConsensusTerminology {
        accepted: phrase!("locked", "锁定"),
        later: phrase!("later phases", "以后的阶段"),
        outcome: phrase!("decided", "已决定"),
    };

    fn describe_ballot(Ballot { round, .. }: Ballot, language: Language) -> String {
        say!(language, "phase {round}", "第 {round} 阶段")
    }

    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn announced_decision(message: &Message) -> Option<Value> {
        if let Message::Decided(value) = message { Some(*value) } else { None }
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let others = configuration.surviving().without([p].into_iter().collect());
        // A process that has decided replies with its decision to any that still runs rounds.
        let knows = |q: &ProcessId| state_of(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        if !informed.is_empty() {
            return WaitingFor::Decision(informed);
        }
        match pending_quorum(configuration, p) {
            Some((kind, need, sent)) => {
                WaitingFor::Messages(MessageWait { sent, ..MessageWait::new(p, kind, need, sent) })
            }
            None if configuration.surviving().len() >= processes_needed(configuration) => {
                WaitingFor::Retry
            }
            None => waiting_for_crashed_senders(configuration, p),
        }
    }

    fn retries_by_itself(_: &dyn GlobalState<Self>, _: ProcessId) -> bool {
        true
    }

    fn quorum_size(configuration: &dyn GlobalState<Self>) -> u32 {
        configuration.processes() - max_faults(configuration.processes())
    }

    /// Returns whether a decision is still possible: always if enough processes survive, and
    /// otherwise only with messages that the crashed processes have already sent.
    fn decision_prospect(configuration: &dyn GlobalState<Self>, _: ProcessId) -> DecisionProspect {
        let left = configuration.surviving();
        let n = configuration.processes();
        if left.len() >= processes_needed(configuration) {
            return DecisionProspect::Possible;
        }
        let to_left = || {
            let all = configuration.messages().map(|(_, envelope)| envelope);
            all.filter(|one| left.contains(one.to))
        };
        // A process that is past the ack round acknowledges again only if it loses its disk.
        let may_confirm = |p: ProcessId, of: u32, may_lose_disk: bool| {
            let Disk { round, received, .. } = state_of(configuration, p);
            let count = (phase_of_round(of) - 1) * ROUNDS_PER_PHASE + 3;
            let received = received.keys().copied().filter(|_| *round == count).collect();
            let can_confirm = |q: &ProcessId| {
                *q == p || may_lose_disk || state_of(configuration, *q).round < count
            };
            let able: ProcessSet = left.iter().filter(can_confirm).collect();
            let all = able.union(received).union(in_flight(configuration, p, count));
            of <= count && all.len() >= acks_needed(configuration)
        };
        let may_count = |p: ProcessId, may_lose_disk: bool| {
            let Disk { round, chosen, .. } = state_of(configuration, p);
            coordinator(*round, n) == p && chosen.is_some() && may_confirm(p, *round, may_lose_disk)
        };
        let is_told = to_left().any(|one| matches!(one.message, Message::Decided(_)));
        let is_known = left.iter().any(|p| state_of(configuration, p).decided.is_some());
        if is_told || is_known || left.iter().any(|p| may_count(p, false)) {
            return DecisionProspect::Possible;
        }
        let rounds_of = |p: ProcessId| {
            let all =
                to_left().filter(move |one| one.to == p).filter_map(|one| match one.message {
                    Message::Round(round, ..) => Some(*round),
                    Message::Decided(_) => None,
                });
            all.chain([state_of(configuration, p).round])
        };
        // Looks for a round in which a coordinator could still get enough lists and acks.
        let may_choose = |may_lose_disk: bool| {
            left.iter().any(|p| {
                rounds_of(p).any(|round| {
                    can_choose(configuration, p, round, may_lose_disk)
                        && may_confirm(p, round, may_lose_disk)
                })
            })
        };
        if may_choose(false) {
            return DecisionProspect::Possible;
        }
        match may_choose(true) || left.iter().any(|p| may_count(p, true)) {
            true => DecisionProspect::IfStorageLost,
            false => DecisionProspect::Impossible,
        }
    }

    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }

    /// True if the locks of `voters` rule out every value other than `value`, since choosing a
    /// value needs n - t processes to accept it.
    fn locks_value(
        configuration: &dyn GlobalState<Self>,
        ballot: Ballot,
        value: Value,
        voters: ProcessSet,
    ) -> bool {
        let locked = |p| configuration.state_of(p).stable.locks.get(&value).copied();
        Self::guarantees_agreement(configuration)
            && voters.iter().all(|p| locked(p) >= Some(ballot.round))
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        explain_too_few_survivors(configuration, processes_needed(configuration), language)
    }
}
