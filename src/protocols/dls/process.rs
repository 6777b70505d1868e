//! A process of the DLS protocol, and the analysis of whether it can still decide.

use super::messages::{Disk, Input, Message, Payload, Reason, RoundTimer};
use crate::shared::consensus::max_faults;
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};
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
    pub(super) fn lists_needed(self, n: u32) -> u32 {
        match self.bug {
            Bug::OneListSuffices => 1,
            _ => n - max_faults(n),
        }
    }

    /// Returns the number of processes that must lock a value before the coordinator decides it.
    pub(super) fn acks_needed(self, n: u32) -> u32 {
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
        let acks = received.iter().filter(|(_, payload)| **payload == Payload::Ack);
        let voters: ProcessSet = acks.map(|(p, _)| *p).collect();
        let need = self.config.acks_needed(cx.processes);
        if voters.len() >= need {
            let ballot = Ballot::new(phase_of_round(*round), cx.me);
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
                let lists: Vec<_> = state.received.values().filter_map(Payload::list).collect();
                let need = self.config.lists_needed(cx.processes);
                let listed = |value: &Value| lists.iter().filter(|it| it.contains(value)).count();
                let is_acceptable = |value: &&Value| listed(value) as u32 >= need;
                state.chosen = state.proper.iter().rev().find(is_acceptable).copied();
            }
            RoundKind::Lock => {
                for payload in state.received.values() {
                    if let Payload::Lock(value) = payload {
                        state.locks.insert(*value, phase);
                        let ballot = Ballot::new(phase, coordinator(state.round, cx.processes));
                        fx.output(ConsensusEvent::Voted { ballot, value: *value });
                    }
                }
            }
            RoundKind::Release if self.config.bug != Bug::KeepsLocks => {
                let mut known_locks = Vec::from_iter(state.locks.clone());
                for payload in state.received.values() {
                    if let Payload::Locks(locks) = payload {
                        known_locks.extend(locks.clone());
                    }
                }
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
                let ballot = Ballot::new(0, from);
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
