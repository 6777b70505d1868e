//! A process of Chandra-Toueg consensus with its failure detector, and the analysis of whether it
//! can still decide.

use super::messages::{Estimate, Input, Memory, Message, Reason, Task, Timer};
use bivalent_engine::check::{
    Ballot, Consensus, Missing, Notice, Obstacle, Prospect, Terms, Value, Wait, too_few_left,
    under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

/// The interval between retransmissions of unanswered messages.
const AGAIN: Time = Time::millis(200);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// A coordinator proposes the oldest estimate, not the newest.
    OldestEstimate,
    /// A coordinator decides despite a nack.
    IgnoresNacks,
    /// A process adopts a proposal without updating its timestamp.
    NoStamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub proposal: Value,
    /// The initial timeout for suspecting a coordinator, in milliseconds.
    pub patience: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub memory: Memory,
    /// The processes suspected of having crashed.
    pub suspects: ProcessSet,
    /// The number of false suspicions so far. Each one increases the timeout.
    pub mistakes: u32,
}

pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

/// Returns the coordinator of a round.
pub fn coordinator(round: u32, n: u32) -> ProcessId {
    ProcessId(round.saturating_sub(1) % n)
}

impl Memory {
    /// Returns the senders of the estimates received for the current round.
    pub fn collected(&self) -> ProcessSet {
        self.estimates.keys().filter(|(round, _)| *round == self.round).map(|(_, p)| *p).collect()
    }
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default(), suspects: ProcessSet::default(), mistakes: 0 }
    }

    fn enter(&mut self, cx: Context, round: u32, fx: &mut Effects<Self>) {
        let coordinator = coordinator(round, cx.processes);
        let memory = &mut self.memory;
        memory.round = round;
        memory.estimates.retain(|(of, _), _| *of >= round);
        memory.proposals.retain(|of, _| *of >= round);
        fx.set_timer(Timer::Again, AGAIN, AGAIN);
        if coordinator == cx.me {
            memory.task = Task::Collects;
            let own = memory.estimate.map(|estimate| ((round, cx.me), estimate));
            memory.estimates.extend(own);
            fx.cancel_timer(Timer::Silence);
            return self.collect(cx, fx);
        }
        memory.task = Task::Waits;
        self.tell_estimate(cx, fx);
        self.watch(fx);
        if let Some(value) = self.memory.proposals.remove(&round) {
            self.take_over(cx, value, fx);
        } else if self.suspects.contains(coordinator) {
            self.give_up(cx, fx);
        }
    }

    fn tell_estimate(&self, cx: Context, fx: &mut Effects<Self>) {
        let Memory { round, estimate, .. } = self.memory;
        if let Some(estimate) = estimate {
            fx.send(coordinator(round, cx.processes), Message::Estimate(round, estimate));
        }
    }

    /// Restarts the failure detector's timeout for the coordinator.
    fn watch(&self, fx: &mut Effects<Self>) {
        let patience = Time::millis(u64::from(self.rules.patience) * u64::from(self.mistakes + 1));
        fx.set_timer(Timer::Silence, patience, patience);
    }

    /// Phase 2, at the coordinator: proposes the newest estimate once a majority of estimates has
    /// arrived.
    fn collect(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let round = self.memory.round;
        if self.memory.task != Task::Collects
            || self.memory.collected().len() < majority(cx.processes)
        {
            return;
        }
        let known = self.memory.estimates.iter().filter(|((of, _), _)| *of == round);
        let known = known.map(|(_, estimate)| *estimate);
        let pick = match self.rules.bug {
            Bug::OldestEstimate => known.min(),
            _ => known.max(),
        };
        let Some(Estimate { value, .. }) = pick else { return };
        self.adopt(value);
        let acks = ProcessSet::from_iter([cx.me]);
        self.memory.task = Task::Asks { acks, nacks: ProcessSet::default() };
        fx.send_all(cx.others(), &Message::Proposal(round, value));
        self.count(cx, fx);
    }

    fn adopt(&mut self, value: Value) {
        let since = if self.rules.bug == Bug::NoStamp { 0 } else { self.memory.round };
        self.memory.estimate = Some(Estimate { since, value });
    }

    fn take_over(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        let round = self.memory.round;
        self.adopt(value);
        fx.send(coordinator(round, cx.processes), Message::Ack(round));
        self.enter(cx, round + 1, fx);
    }

    /// Sends a nack to the suspected coordinator and enters the next round.
    fn give_up(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let round = self.memory.round;
        fx.send(coordinator(round, cx.processes), Message::Nack(round));
        self.enter(cx, round + 1, fx);
    }

    /// Phase 4, at the coordinator: once a majority has replied, decides if all replies are acks,
    /// and otherwise enters the next round.
    fn count(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Task::Asks { acks, nacks } = self.memory.task else { return };
        if acks.or(nacks).len() < majority(cx.processes) {
            return;
        }
        let value = self.memory.estimate.map(|estimate| estimate.value);
        match value.filter(|_| nacks.is_empty() || self.rules.bug == Bug::IgnoresNacks) {
            Some(value) => self.decide(cx, value, fx),
            None => self.enter(cx, self.memory.round + 1, fx),
        }
    }

    /// Decides and relays the decision to all, because the coordinator may crash partway through
    /// its broadcast.
    fn decide(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        self.adopt(value);
        self.memory.decided = Some(value);
        let ballot = Ballot { round: 0, leader: cx.me };
        fx.output(Notice::Decided { value, ballot, voters: ProcessSet::default() });
        fx.send_all(cx.others(), &Message::Decide(value));
        fx.cancel_timer(Timer::Again);
        fx.cancel_timer(Timer::Silence);
    }

    fn suspect(&mut self, cx: Context, p: ProcessId, fx: &mut Effects<Self>) {
        self.suspects.insert(p);
        if self.memory.task == Task::Waits && coordinator(self.memory.round, cx.processes) == p {
            self.give_up(cx, fx);
        }
    }

    /// Stops suspecting `p` after receiving a message from it.
    fn trust(&mut self, cx: Context, p: ProcessId, fx: &mut Effects<Self>) {
        if self.suspects.contains(p) {
            self.suspects = self.suspects.without(ProcessSet::from_iter([p]));
            self.mistakes += 1;
        }
        let Memory { task, round, decided, .. } = self.memory;
        let is_watched = task == Task::Waits && coordinator(round, cx.processes) == p;
        if is_watched && decided.is_none() {
            self.watch(fx);
        }
    }

    fn on_estimate(
        &mut self,
        cx: Context,
        (from, round, estimate): (ProcessId, u32, Estimate),
        fx: &mut Effects<Self>,
    ) {
        let Memory { round: now, task, .. } = self.memory;
        if round < now {
            // The sender may have missed the proposal. The heartbeat lets it catch up.
            return fx.send(from, Message::Here(now));
        }
        let is_late = round == now && task != Task::Collects;
        if is_late || self.memory.estimates.insert((round, from), estimate).is_some() {
            return fx.ignored(Reason::NotNeeded);
        }
        self.collect(cx, fx);
    }

    fn on_proposal(
        &mut self,
        cx: Context,
        (from, round, value): (ProcessId, u32, Value),
        fx: &mut Effects<Self>,
    ) {
        let now = self.memory.round;
        if round < now {
            let has_taken_over = self.memory.estimate.is_some_and(|it| it.since == round);
            let answer = if has_taken_over { Message::Ack } else { Message::Nack };
            return fx.send(from, answer(round));
        }
        let is_known = self.memory.proposals.insert(round, value).is_some();
        if round == now {
            self.memory.proposals.remove(&round);
            self.take_over(cx, value, fx);
        } else if is_known && self.memory.task == Task::Collects {
            // A retransmitted proposal means that the others have moved on and are waiting for this
            // process, so it skips to their round.
            self.enter(cx, round, fx);
        }
    }

    fn on_answer(
        &mut self,
        cx: Context,
        (from, round, agrees): (ProcessId, u32, bool),
        fx: &mut Effects<Self>,
    ) {
        let now = self.memory.round;
        let Task::Asks { acks, nacks } = &mut self.memory.task else {
            return fx.ignored(Reason::Over(round));
        };
        if round != now {
            return fx.ignored(Reason::Over(round));
        }
        if acks.or(*nacks).contains(from) {
            return fx.ignored(Reason::NotNeeded);
        }
        if agrees {
            acks.insert(from)
        } else {
            nacks.insert(from)
        };
        self.count(cx, fx);
    }

    fn hear(&mut self, cx: Context, from: ProcessId, message: Message, fx: &mut Effects<Self>) {
        match message {
            Message::Estimate(round, estimate) => self.on_estimate(cx, (from, round, estimate), fx),
            Message::Proposal(round, value) => self.on_proposal(cx, (from, round, value), fx),
            Message::Ack(round) => self.on_answer(cx, (from, round, true), fx),
            Message::Nack(round) => self.on_answer(cx, (from, round, false), fx),
            Message::Decide(value) => self.decide(cx, value, fx),
            // This process has missed messages, so it skips to the sender's round.
            Message::Here(round) if round > self.memory.round => self.enter(cx, round, fx),
            Message::Here(_) => {}
        }
    }

    fn again(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Memory { round, task, estimate, .. } = self.memory;
        match (task, estimate) {
            (Task::Waits, _) => self.tell_estimate(cx, fx),
            (Task::Asks { acks, nacks }, Some(Estimate { value, .. })) => {
                let silent = cx.others().filter(|p| !acks.or(nacks).contains(*p));
                fx.send_all(silent, &Message::Proposal(round, value));
            }
            _ => fx.send_all(cx.others(), &Message::Here(round)),
        }
        fx.set_timer(Timer::Again, AGAIN, AGAIN);
    }

    /// Persists the state before any message of this step is sent.
    fn write(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.memory.clone());
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timer;
    type Stable = Memory;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.rules.proposal;
        self.memory.proposed = Some(value);
        self.memory.estimate = Some(Estimate { since: 0, value });
        fx.output(Notice::Proposed(value));
        self.enter(cx, 1, fx);
        self.write(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (self.memory.decided, message) {
            (Some(value), Message::Decide(_) | Message::Ack(_) | Message::Nack(_)) => {
                fx.ignored(Reason::Decided(value));
            }
            // The sender has not learned the decision yet.
            (Some(value), _) => fx.send(from, Message::Decide(value)),
            (None, _) => {
                self.trust(cx, from, fx);
                self.hear(cx, from, *message, fx);
                self.write(fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Again => self.again(cx, fx),
            Timer::Silence => {
                self.suspect(cx, coordinator(self.memory.round, cx.processes), fx);
                self.write(fx);
            }
        }
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        let Input::Suspect(p) = *input;
        match self.memory.decided {
            Some(value) => fx.ignored(Reason::Decided(value)),
            None if p == cx.me || self.suspects.contains(p) || p.0 >= cx.processes => {
                fx.ignored(Reason::CannotSuspect(p));
            }
            None => {
                self.suspect(cx, p, fx);
                self.write(fx);
            }
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, memory: &Memory, fx: &mut Effects<Self>) {
        self.memory = memory.clone();
        match (self.memory.proposed, self.memory.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => {
                self.again(cx, fx);
                if self.memory.task == Task::Waits {
                    self.watch(fx);
                }
            }
        }
    }
}

fn memory(configuration: &dyn GlobalState<Member>, p: ProcessId) -> &Memory {
    configuration.slot(p).known(|process| &process.memory)
}

/// True if `q` can still take part in `round`: it has not left the round, or its disk is `wiped`.
fn reaches(
    configuration: &dyn GlobalState<Member>,
    q: ProcessId,
    round: u32,
    forgets: ProcessSet,
) -> bool {
    memory(configuration, q).round <= round || forgets.contains(q)
}

/// Returns the survivors that can still ack the proposal of `round`. A process that has left the
/// round acks only if it adopted the proposal.
fn agreeable(
    configuration: &dyn GlobalState<Member>,
    round: u32,
    forgets: ProcessSet,
) -> ProcessSet {
    let has_agreed = |q| memory(configuration, q).estimate.is_some_and(|it| it.since == round);
    let is_able = |q: &ProcessId| reaches(configuration, *q, round, forgets) || has_agreed(*q);
    configuration.left().iter().filter(is_able).collect()
}

/// True if `p` can decide although too few processes survive to answer a new proposal, assuming
/// that the `wiped` processes lose their disks. Either the decision is known or in flight to `p`,
/// or a majority has acked its current proposal or still can.
fn may_decide(configuration: &dyn GlobalState<Member>, p: ProcessId, forgets: ProcessSet) -> bool {
    let Memory { decided, task, round, .. } = *memory(configuration, p);
    let is_told = || !under_way(configuration, p, |it| Member::outcome(it).is_some()).is_empty();
    if decided.is_some() || is_told() {
        return true;
    }
    let others = forgets.without(ProcessSet::from_iter([p]));
    if [others, forgets].iter().any(|who| has_answers_to_come(configuration, p, *who)) {
        return true;
    }
    let ignores_nacks = configuration.slot(p).process.rules.bug == Bug::IgnoresNacks;
    let Task::Asks { acks, nacks } = task else { return false };
    let coming = under_way(configuration, p, |it| match it {
        Message::Ack(of) => *of == round,
        Message::Nack(of) => *of == round && ignores_nacks,
        _ => false,
    });
    let able = match ignores_nacks {
        true => configuration.left(),
        false => agreeable(configuration, round, others),
    };
    let all = acks.or(nacks).or(coming).or(able);
    (nacks.is_empty() || ignores_nacks) && all.len() >= majority(configuration.processes())
}

/// True if enough replies are in flight to `p` for a proposal that it has yet to make. These are
/// nacks, if a seeded bug counts them, or acks to an earlier proposal, if `p` is `wiped` and starts
/// over.
fn has_answers_to_come(
    configuration: &dyn GlobalState<Member>,
    p: ProcessId,
    forgets: ProcessSet,
) -> bool {
    let (memory, n) = (memory(configuration, p), configuration.processes());
    let begins_anew = forgets.contains(p);
    let ignores_nacks = configuration.slot(p).process.rules.bug == Bug::IgnoresNacks;
    let answered = |message: &Message| match *message {
        Message::Ack(round) if begins_anew => Some(round),
        Message::Nack(round) if ignores_nacks => Some(round),
        _ => None,
    };
    let messages = configuration.messages().map(|(_, it)| it).filter(|it| it.to == p);
    let mut rounds = messages.filter_map(|it| answered(it.message));
    rounds.any(|round| {
        let is_made =
            round < memory.round || round == memory.round && memory.task != Task::Collects;
        let told = memory.estimates.keys().filter(|(of, _)| *of == round && !begins_anew);
        let told: ProcessSet = told.map(|(_, q)| *q).collect();
        let estimates = under_way(
            configuration,
            p,
            |it| matches!(it, Message::Estimate(of, _) if *of == round),
        );
        let left = configuration.left();
        let tellers = left.iter().filter(|q| reaches(configuration, *q, round, forgets)).collect();
        let answers = under_way(configuration, p, |it| answered(it) == Some(round));
        let able = match ignores_nacks {
            true => left,
            false => agreeable(configuration, round, forgets),
        };
        (begins_anew || !is_made)
            && answers.or(able).len() >= majority(n)
            && estimates.or(told).or(tellers).len() >= majority(n)
    })
}

impl Consensus for Member {
    const TERMS: Terms = Terms { outcome: phrase!("decide", "已决定"), ..Terms::BALLOTS };

    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn outcome(message: &Message) -> Option<Value> {
        if let Message::Decide(value) = message { Some(*value) } else { None }
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.decided
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.proposed
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let (memory, n) = (memory(configuration, p), configuration.processes());
        let (round, coordinator) = (memory.round, coordinator(memory.round, n));
        let others = configuration.left().without(ProcessSet::from_iter([p]));
        let can_begin = configuration.left().len() >= majority(n);
        let round_of = |q| self::memory(configuration, q).round;
        // It keeps retransmitting, and processes that have decided reply with the decision.
        let knows = |q: &ProcessId| self::memory(configuration, *q).decided.is_some();
        let informed: ProcessSet = others.iter().filter(knows).collect();
        let nobody = ProcessSet::default();
        if !can_begin && !may_decide(configuration, p, nobody) {
            let can = |q: &ProcessId| may_decide(configuration, *q, nobody);
            return Missing::Outcome(others.iter().filter(can).collect());
        }
        let (kind, have, need, sent) = match memory.task {
            Task::Waits if informed.contains(coordinator) => {
                return Missing::Outcome(ProcessSet::from_iter([coordinator]));
            }
            Task::Waits => {
                let is_such = |it: &Message| matches!(it, Message::Proposal(of, _) if *of == round);
                let sent = under_way(configuration, p, is_such);
                let from = ProcessSet::from_iter([coordinator]);
                let is_due = others.contains(coordinator);
                let kind = match sent.is_empty() && round_of(coordinator) > round {
                    // The coordinator will reply with a heartbeat from its later round.
                    true => phrase!("message", "条消息"),
                    false => phrase!("proposal", "个提议"),
                };
                return match is_due || !sent.is_empty() {
                    true => Missing::Answers(Wait { sent, ..Wait::new(p, kind, 1, from) }),
                    // It will suspect the crashed coordinator and enter the next round.
                    false => Missing::Retry,
                };
            }
            Task::Collects => {
                let is_such = |it: &Message| matches!(it, Message::Estimate(of, _) if *of == round);
                let sent = under_way(configuration, p, is_such);
                (phrase!("estimate", "个估计值"), memory.collected(), majority(n), sent)
            }
            Task::Asks { acks, nacks } => {
                let is_such = |it: &Message| matches!(it, Message::Ack(of) | Message::Nack(of) if *of == round);
                let sent = under_way(configuration, p, is_such);
                (phrase!("reply", "个答复"), acks.or(nacks), majority(n), sent)
            }
        };
        let sent = sent.without(have);
        let need = need.saturating_sub(have.len()).max(1);
        if sent.len() < need && !informed.is_empty() {
            return Missing::Outcome(informed);
        }
        let from = others.or(sent).without(have);
        let is_past = |q: ProcessId| round_of(q) > round && !sent.contains(q);
        let kind = match memory.task {
            // A process in a later round sends no estimate for this one.
            Task::Collects if from.iter().any(is_past) => phrase!("message", "条消息"),
            _ => kind,
        };
        match from.len() < need {
            true => Missing::Retry,
            false => Missing::Answers(Wait { sent, ..Wait::new(p, kind, need, from) }),
        }
    }

    fn retries(_: &dyn GlobalState<Self>, _: ProcessId) -> bool {
        true
    }

    /// With a surviving majority, a later round can succeed. Without one, replies already received
    /// or in flight may suffice.
    fn prospect(configuration: &dyn GlobalState<Self>, _: ProcessId) -> Prospect {
        let (left, need) = (configuration.left(), majority(configuration.processes()));
        let may_decide = |forgets| left.iter().any(|q| self::may_decide(configuration, q, forgets));
        if left.len() >= need || may_decide(ProcessSet::default()) {
            return Prospect::Open;
        }
        match may_decide(left) {
            true => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn helps_to_forget(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        who: ProcessSet,
    ) -> bool {
        configuration.left().iter().any(|q| may_decide(configuration, q, who))
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.slot(p).process.rules.bug == Bug::None)
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> Obstacle {
        too_few_left(configuration, majority(configuration.processes()), language)
    }
}
