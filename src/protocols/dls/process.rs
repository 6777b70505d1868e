//! A process of the DLS protocol, and the analysis of whether it can still decide.

use super::messages::{Input, Memory, Message, Reason, RoundOver, Says};
use bivalent_engine::check::{
    Ballot, Consensus, Missing, Notice, Obstacle, Prospect, Terms, Value, Wait, last_words,
    too_few_left, under_way,
};

use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

pub const ROUNDS: u32 = 4;

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A coordinator proposes a value that is acceptable to a single process.
    OneIsEnough,
    /// A process treats every value as acceptable, regardless of its locks.
    ForgetsLocks,
    /// A coordinator decides as soon as it has locked the value itself.
    Hasty,
    /// Locks are never released.
    KeepsLocks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub proposal: Value,
    /// The duration of a round.
    pub round: Time,
}

impl Rules {
    /// Returns the number of processes to which a value must be acceptable before a coordinator
    /// chooses it.
    fn lists(self, n: u32) -> u32 {
        match self.bug {
            Bug::OneIsEnough => 1,
            _ => n - tolerated(n),
        }
    }

    /// Returns the number of processes that must lock a value before the coordinator decides it.
    fn confirmations(self, n: u32) -> u32 {
        if self.bug == Bug::Hasty { 1 } else { tolerated(n) + 1 }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub memory: Memory,
}

/// The purpose of a round within its phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Each process sends the coordinator its list of acceptable values.
    Ask,
    /// The coordinator asks all to lock a value.
    Lock,
    /// Each process that locked the value acknowledges.
    Count,
    /// All processes exchange their locks and release outdated ones.
    Release,
}

/// Returns the phase of a round, from 1.
pub fn phase(round: u32) -> u32 {
    (round - 1) / ROUNDS + 1
}

pub fn part(round: u32) -> Part {
    match (round - 1) % ROUNDS {
        0 => Part::Ask,
        1 => Part::Lock,
        2 => Part::Count,
        _ => Part::Release,
    }
}

/// Returns the coordinator of a round. The role rotates from phase to phase.
pub fn coordinator(round: u32, n: u32) -> ProcessId {
    ProcessId((phase(round) - 1) % n)
}

/// Returns t, the number of faults tolerated among `n` processes: fewer than half.
pub fn tolerated(n: u32) -> u32 {
    n.saturating_sub(1) / 2
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default() }
    }

    fn tell(&self, to: impl IntoIterator<Item = ProcessId>, says: Says, fx: &mut Effects<Self>) {
        let Memory { round, proper, .. } = &self.memory;
        fx.send_all(to, &Message::Round(*round, says, proper.clone()));
    }

    /// Returns the acceptable values: each proposed value, unless a different one is locked.
    fn acceptable(&self) -> BTreeSet<Value> {
        let Memory { proper, locks, .. } = &self.memory;
        let has_locked_another = |value: &Value| locks.keys().any(|locked| locked != value);
        let is_acceptable =
            |value: &&Value| self.rules.bug == Bug::ForgetsLocks || !has_locked_another(value);
        proper.iter().filter(is_acceptable).copied().collect()
    }

    fn begin(&mut self, cx: Context, round: u32, fx: &mut Effects<Self>) {
        let before = std::mem::replace(&mut self.memory.round, round);
        if before == 0 || phase(before) != phase(round) {
            self.memory.chosen = None;
        }
        let leader = coordinator(round, cx.processes);
        let leads = leader == cx.me;
        let mut heard = BTreeMap::new();
        match (part(round), self.memory.chosen) {
            (Part::Ask, _) => {
                let says = Says::Acceptable(self.acceptable());
                match leads {
                    true => _ = heard.insert(cx.me, says),
                    false => self.tell([leader], says, fx),
                }
            }
            (Part::Lock, Some(value)) if leads => {
                heard.insert(cx.me, Says::Lock(value));
                self.tell(cx.others(), Says::Lock(value), fx);
            }
            (Part::Count, _) if self.memory.locks.values().any(|since| *since == phase(round)) => {
                match leads {
                    true => _ = heard.insert(cx.me, Says::Locked),
                    false => self.tell([leader], Says::Locked, fx),
                }
            }
            (Part::Release, _) => {
                self.tell(cx.others(), Says::Locks(self.memory.locks.clone()), fx);
            }
            _ => {}
        }
        self.memory.heard = heard;
        fx.set_timer(RoundOver, self.rules.round, self.rules.round);
        self.count(cx, fx);
    }

    /// At the coordinator: decides once enough processes have locked the chosen value.
    fn count(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Memory { round, heard, chosen: Some(value), .. } = &self.memory else { return };
        let voters: ProcessSet =
            heard.iter().filter(|(_, says)| **says == Says::Locked).map(|(p, _)| *p).collect();
        let need = self.rules.confirmations(cx.processes);
        if voters.len() >= need {
            let ballot = Ballot { round: phase(*round), leader: cx.me };
            self.decide(cx, (*value, ballot, voters), fx);
        }
    }

    fn decide(
        &mut self,
        cx: Context,
        (value, ballot, voters): (Value, Ballot, ProcessSet),
        fx: &mut Effects<Self>,
    ) {
        self.memory.decided = Some(value);
        fx.output(Notice::Decided { value, ballot, voters });
        fx.send_all(cx.others(), &Message::Decided(value));
        fx.cancel_timer(RoundOver);
    }

    /// Processes the messages received in the round that is ending.
    fn end(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let memory = &mut self.memory;
        let phase = phase(memory.round);
        match part(memory.round) {
            Part::Ask => {
                let lists: Vec<&BTreeSet<Value>> = memory
                    .heard
                    .values()
                    .filter_map(|says| match says {
                        Says::Acceptable(values) => Some(values),
                        _ => None,
                    })
                    .collect();
                let need = self.rules.lists(cx.processes);
                let listed = |value: &Value| lists.iter().filter(|it| it.contains(value)).count();
                let is_acceptable = |value: &&Value| listed(value) as u32 >= need;
                memory.chosen = memory.proper.iter().rev().find(is_acceptable).copied();
            }
            Part::Lock => {
                for says in memory.heard.values() {
                    if let Says::Lock(value) = says {
                        memory.locks.insert(*value, phase);
                        let ballot = Ballot {
                            round: phase,
                            leader: coordinator(memory.round, cx.processes),
                        };
                        fx.output(Notice::Voted { ballot, value: *value });
                    }
                }
            }
            Part::Release if self.rules.bug != Bug::KeepsLocks => {
                let told = memory.heard.values().flat_map(|says| match says {
                    Says::Locks(locks) => {
                        locks.iter().map(|(value, since)| (*value, *since)).collect()
                    }
                    _ => Vec::new(),
                });
                let told: Vec<(Value, u32)> = told.chain(memory.locks.clone()).collect();
                memory.locks.retain(|value, since| {
                    !told.iter().any(|(other, later)| other != value && later >= since)
                });
            }
            Part::Count | Part::Release => {}
        }
    }

    /// Persists the state before any message of this step is sent.
    fn write(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.memory.clone());
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = RoundOver;
    type Stable = Memory;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.rules.proposal;
        self.memory.proposed = Some(value);
        self.memory.proper = [value].into();
        fx.output(Notice::Proposed(value));
        self.begin(cx, 1, fx);
        self.write(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (message, self.memory.decided) {
            // A process that has decided stops running rounds, and replies with its decision
            // instead.
            (Message::Round(..), Some(value)) => fx.send(from, Message::Decided(value)),
            (Message::Decided(_), Some(value)) => fx.ignored(Reason::Decided(value)),
            (Message::Decided(value), None) => {
                let ballot = Ballot { round: 0, leader: from };
                self.decide(cx, (*value, ballot, ProcessSet::default()), fx);
                self.write(fx);
            }
            (Message::Round(round, ..), None) if *round < self.memory.round => {
                fx.ignored(Reason::Late(*round));
            }
            (Message::Round(round, says, proper), None) => {
                // The local clock is behind, so skip to the sender's round.
                if *round > self.memory.round {
                    self.end(cx, fx);
                    self.begin(cx, *round, fx);
                }
                if self.memory.decided.is_none() {
                    if self.memory.heard.contains_key(&from) {
                        return fx.ignored(Reason::Heard(from));
                    }
                    self.memory.proper.extend(proper);
                    self.memory.heard.insert(from, says.clone());
                    self.count(cx, fx);
                }
                self.write(fx);
            }
        }
    }

    fn is_ordinary(_: RoundOver) -> bool {
        true
    }

    fn timer(&mut self, cx: Context, _: RoundOver, fx: &mut Effects<Self>) {
        self.end(cx, fx);
        self.begin(cx, self.memory.round + 1, fx);
        self.write(fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, memory: &Memory, fx: &mut Effects<Self>) {
        self.memory = memory.clone();
        match (self.memory.proposed, self.memory.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => fx.set_timer(RoundOver, self.rules.round, self.rules.round),
        }
    }
}

fn memory(configuration: &dyn GlobalState<Member>, p: ProcessId) -> &Memory {
    configuration.slot(p).known(|process| &process.memory)
}

/// Returns the senders of the in-flight messages to `p` for `round`.
fn coming(configuration: &dyn GlobalState<Member>, p: ProcessId, round: u32) -> ProcessSet {
    under_way(configuration, p, |it| matches!(it, Message::Round(of, ..) if *of == round))
}

/// If in-flight messages would complete the quorum that coordinator `p` needs in this round,
/// returns (message kind, number missing, senders).
fn gathered(
    configuration: &dyn GlobalState<Member>,
    p: ProcessId,
) -> Option<(Phrase, u32, ProcessSet)> {
    let n = configuration.processes();
    let memory = memory(configuration, p);
    let (kind, need) = match part(memory.round) {
        _ if coordinator(memory.round, n) != p => return None,
        Part::Ask => (phrase!("list", "张清单"), lists(configuration)),
        Part::Count if memory.chosen.is_some() => {
            (phrase!("confirmation", "个确认"), confirmations(configuration))
        }
        _ => return None,
    };
    let heard: ProcessSet = memory.heard.keys().copied().collect();
    let need = need.saturating_sub(heard.len());
    let sent = coming(configuration, p, memory.round).without(heard);
    (need > 0 && sent.len() >= need).then_some((kind, need, sent))
}

/// True if coordinator `p` can choose a value in `round`: enough lists with a common value have
/// arrived, are in flight or can still be sent. A process that has left the round sends a list
/// again only if it loses its disk.
fn can_choose(
    configuration: &dyn GlobalState<Member>,
    p: ProcessId,
    round: u32,
    can_forget: bool,
) -> bool {
    let now = memory(configuration, p);
    let is_its_own = part(round) == Part::Ask && coordinator(round, configuration.processes()) == p;
    if !is_its_own || now.round > round && !can_forget {
        return false;
    }
    let heard = now.heard.iter().filter(|_| now.round == round).map(|(q, says)| (*q, says));
    let coming = configuration.messages().filter_map(|(_, one)| match one.message {
        Message::Round(of, says, _) if one.to == p && *of == round => Some((one.id.from, says)),
        _ => None,
    });
    let lists: Vec<(ProcessId, &BTreeSet<Value>)> = heard
        .chain(coming)
        .filter_map(|(q, says)| match says {
            Says::Acceptable(values) => Some((q, values)),
            _ => None,
        })
        .collect();
    let is_enough = |value: Value| {
        // In the first round, each process knows only its own proposal.
        let can_list = |q: &ProcessId| {
            (memory(configuration, *q).round < round || can_forget)
                && (round > 1 || configuration.slot(*q).process.rules.proposal == value)
        };
        let able: ProcessSet = configuration.left().iter().filter(can_list).collect();
        let told = lists.iter().filter(|(_, values)| values.contains(&value)).map(|(q, _)| *q);
        able.or(told.collect()).len() >= self::lists(configuration)
    };
    let proposals = configuration.ids().map(|q| configuration.slot(q).process.rules.proposal);
    proposals.collect::<BTreeSet<Value>>().into_iter().any(is_enough)
}

/// Returns the number of lists that a coordinator needs.
fn lists(configuration: &dyn GlobalState<Member>) -> u32 {
    configuration.slot(ProcessId(0)).process.rules.lists(configuration.processes())
}

/// Returns the number of acks that a coordinator needs.
fn confirmations(configuration: &dyn GlobalState<Member>) -> u32 {
    configuration.slot(ProcessId(0)).process.rules.confirmations(configuration.processes())
}

/// Returns the number of processes that a decision needs: the larger of the two quorums.
fn needed(configuration: &dyn GlobalState<Member>) -> u32 {
    lists(configuration).max(confirmations(configuration))
}

impl Consensus for Member {
    const TERMS: Terms = Terms {
        accepted: phrase!("locked", "锁定"),
        later: phrase!("later phases", "以后的阶段"),
        outcome: phrase!("decided", "已决定"),
    };

    fn attempt(Ballot { round, .. }: Ballot, language: Language) -> String {
        say!(language, "phase {round}", "第 {round} 阶段")
    }

    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn outcome(message: &Message) -> Option<Value> {
        if let Message::Decided(value) = message { Some(*value) } else { None }
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.decided
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.proposed
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let others = configuration.left().without([p].into_iter().collect());
        // A process that has decided replies with its decision to any that still runs rounds.
        let knows = |q: &ProcessId| memory(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        if !informed.is_empty() {
            return Missing::Outcome(informed);
        }
        match gathered(configuration, p) {
            Some((kind, need, sent)) => {
                Missing::Answers(Wait { sent, ..Wait::new(p, kind, need, sent) })
            }
            None if configuration.left().len() >= needed(configuration) => Missing::Retry,
            None => last_words(configuration, p),
        }
    }

    fn retries(_: &dyn GlobalState<Self>, _: ProcessId) -> bool {
        true
    }

    fn quorum(configuration: &dyn GlobalState<Self>) -> u32 {
        configuration.processes() - tolerated(configuration.processes())
    }

    /// With enough survivors, a later phase can succeed. With fewer, a decision needs messages that
    /// the crashed processes have already sent.
    fn prospect(configuration: &dyn GlobalState<Self>, _: ProcessId) -> Prospect {
        let (left, n) = (configuration.left(), configuration.processes());
        if left.len() >= needed(configuration) {
            return Prospect::Open;
        }
        let to_left = || {
            let all = configuration.messages().map(|(_, envelope)| envelope);
            all.filter(|one| left.contains(one.to))
        };
        // A process that is past the ack round acknowledges again only if it loses its disk.
        let may_confirm = |p: ProcessId, of: u32, can_forget: bool| {
            let Memory { round, heard, .. } = memory(configuration, p);
            let count = (phase(of) - 1) * ROUNDS + 3;
            let heard = heard.keys().copied().filter(|_| *round == count).collect();
            let can_confirm =
                |q: &ProcessId| *q == p || can_forget || memory(configuration, *q).round < count;
            let able: ProcessSet = left.iter().filter(can_confirm).collect();
            let all = able.or(heard).or(coming(configuration, p, count));
            of <= count && all.len() >= confirmations(configuration)
        };
        let may_count = |p: ProcessId, can_forget: bool| {
            let Memory { round, chosen, .. } = memory(configuration, p);
            coordinator(*round, n) == p && chosen.is_some() && may_confirm(p, *round, can_forget)
        };
        let is_told = to_left().any(|one| matches!(one.message, Message::Decided(_)));
        let is_known = left.iter().any(|p| memory(configuration, p).decided.is_some());
        if is_told || is_known || left.iter().any(|p| may_count(p, false)) {
            return Prospect::Open;
        }
        let rounds_of = |p: ProcessId| {
            let all =
                to_left().filter(move |one| one.to == p).filter_map(|one| match one.message {
                    Message::Round(round, ..) => Some(*round),
                    Message::Decided(_) => None,
                });
            all.chain([memory(configuration, p).round])
        };
        // Looks for a round in which a coordinator could still get enough lists and acks.
        let may_choose = |can_forget: bool| {
            left.iter().any(|p| {
                rounds_of(p).any(|round| {
                    can_choose(configuration, p, round, can_forget)
                        && may_confirm(p, round, can_forget)
                })
            })
        };
        if may_choose(false) {
            return Prospect::Open;
        }
        match may_choose(true) || left.iter().any(|p| may_count(p, true)) {
            true => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.slot(p).process.rules.bug == Bug::None)
    }

    /// Processes that hold a lock block every other value, because choosing one needs n - t lists.
    fn binds(
        configuration: &dyn GlobalState<Self>,
        ballot: Ballot,
        value: Value,
        voters: ProcessSet,
    ) -> bool {
        let locked = |p| configuration.slot(p).stable.locks.get(&value).copied();
        Self::is_sound(configuration) && voters.iter().all(|p| locked(p) >= Some(ballot.round))
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> Obstacle {
        too_few_left(configuration, needed(configuration), language)
    }
}
