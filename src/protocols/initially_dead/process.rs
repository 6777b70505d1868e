//! A process of the protocol for initially dead processes, and the analysis of whether it can still
//! decide.

use super::messages::{Again, Input, Memory, Message, Reason, Told};
use bivalent_engine::check::{
    Ballot, Consensus, Missing, Notice, Obstacle, Prospect, Value, Wait, under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// The time that a process waits before it requests retransmissions.
const PATIENCE: Time = Time::millis(400);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Decides before it has the reports of all its ancestors.
    Hasty,
    /// Waits for one process too few in stage 1, so that two cliques can form.
    TooFew,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub proposal: Value,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    rules: Rules,
    pub memory: Memory,
}

/// Returns the number of processes that must be alive: more than half.
pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

/// Returns `of` and its known ancestors: the transitive closure of the `heard` relation.
fn ancestors(of: ProcessId, heard: impl Fn(ProcessId) -> ProcessSet) -> ProcessSet {
    let mut all = ProcessSet::from_iter([of]);
    loop {
        let more = all.iter().fold(all, |more, p| more.or(heard(p)));
        if more == all {
            return all;
        }
        all = more;
    }
}

/// Returns the initial clique: the processes that are ancestors of all others and heard only from
/// each other. It is unique, so every process computes the same one.
fn initial_clique(me: ProcessId, told: &BTreeMap<ProcessId, Told>) -> ProcessSet {
    let heard = |p: ProcessId| told.get(&p).map_or(ProcessSet::default(), |it| it.heard);
    let of = |p: ProcessId| ancestors(p, heard);
    of(me).iter().filter(|p| of(*p).iter().all(|other| of(other).contains(*p))).collect()
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default() }
    }

    fn need(&self, n: u32) -> u32 {
        majority(n) - 1 - u32::from(self.rules.bug == Bug::TooFew && majority(n) > 1)
    }

    /// Returns the processes whose reports are still needed for a decision.
    pub fn awaited(&self, me: ProcessId) -> ProcessSet {
        let Memory { heard, told, .. } = &self.memory;
        let known = |p: ProcessId| told.get(&p).map_or(ProcessSet::default(), |it| it.heard);
        let all = ancestors(me, known).or(*heard);
        all.without(told.keys().copied().collect()).without([me].into_iter().collect())
    }

    fn go_on(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let need = self.need(cx.processes);
        let Some(value) = self.memory.proposed else { return };
        if self.memory.heard.len() >= need && !self.memory.told.contains_key(&cx.me) {
            let told = Told { value, heard: self.memory.heard };
            self.memory.told.insert(cx.me, told);
            fx.send_all(cx.others(), &Message::Heard(told));
        }
        let is_hasty = self.rules.bug == Bug::Hasty && self.memory.told.len() as u32 > need;
        let is_done = self.memory.told.contains_key(&cx.me)
            && (self.awaited(cx.me).is_empty() || is_hasty)
            && self.memory.decided.is_none();
        if is_done {
            let clique = initial_clique(cx.me, &self.memory.told);
            let first = clique.iter().find_map(|p| self.memory.told.get(&p));
            let value = first.map_or(value, |told| told.value);
            self.memory.decided = Some(value);
            let (ballot, voters) = (Ballot { round: 0, leader: cx.me }, ProcessSet::default());
            fx.output(Notice::Decided { value, ballot, voters });
            fx.cancel_timer(Again);
        }
    }

    /// Returns this process's message for its current stage.
    fn words(&self, me: ProcessId) -> Message {
        self.memory.told.get(&me).map_or(Message::Alive, |told| Message::Heard(*told))
    }

    fn ask(&self, cx: Context, fx: &mut Effects<Self>) {
        let is_second = self.memory.told.contains_key(&cx.me);
        let silent = cx.others().filter(|p| !self.memory.heard.contains(*p)).collect();
        let whom = if is_second { self.awaited(cx.me) } else { silent };
        fx.send_all(whom.iter(), &Message::Repeat);
        fx.set_timer(Again, PATIENCE, PATIENCE);
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Again;
    type Stable = Memory;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.memory.proposed = Some(self.rules.proposal);
        fx.output(Notice::Proposed(self.rules.proposal));
        fx.send_all(cx.others(), &Message::Alive);
        fx.set_timer(Again, PATIENCE, PATIENCE);
        self.go_on(cx, fx);
        fx.persist_first(self.memory.clone());
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        if *message == Message::Repeat {
            return fx.send(from, self.words(cx.me));
        }
        if let Some(value) = self.memory.decided {
            return fx.ignored(Reason::Decided(value));
        }
        let is_first = !self.memory.told.contains_key(&cx.me);
        let is_new = is_first && self.memory.heard.insert(from);
        // A process that lost its disk may send a different report later. The first one stays.
        let told = match message {
            Message::Heard(told) if !self.memory.told.contains_key(&from) => {
                self.memory.told.insert(from, *told).is_none()
            }
            _ => false,
        };
        if !is_new && !told {
            return fx.ignored(Reason::NotNeeded);
        }
        self.go_on(cx, fx);
        fx.persist_first(self.memory.clone());
    }

    fn timer(&mut self, cx: Context, _: Again, fx: &mut Effects<Self>) {
        self.ask(cx, fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, memory: &Memory, fx: &mut Effects<Self>) {
        self.memory = memory.clone();
        match (self.memory.proposed, self.memory.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => self.ask(cx, fx),
        }
    }
}

fn memory(configuration: &dyn GlobalState<Member>, p: ProcessId) -> &Memory {
    configuration.slot(p).known(|process| &process.memory)
}

/// Returns the processes for which `p` can still get the reports of all ancestors. A survivor can
/// resend its report, while that of a crashed process must have arrived or be in flight. A process
/// that is still in stage 1, or that restarts with a `wiped` disk, can choose whom it hears from.
fn helpful(configuration: &dyn GlobalState<Member>, p: ProcessId, fresh: ProcessSet) -> ProcessSet {
    let left = configuration.left();
    let known = |q: ProcessId| Some(memory(configuration, q)).filter(|_| !fresh.contains(q));
    // The first report received stays, whatever its sender says after losing its disk.
    let heard_by = |q: ProcessId| known(p)?.told.get(&q).map(|it| it.heard);
    let told: ProcessSet = known(p).iter().flat_map(|it| it.told.keys().copied()).collect();
    let mut signs = vec![left; configuration.processes() as usize];
    for (_, sent) in configuration.messages().filter(|(_, it)| *it.message != Message::Repeat) {
        signs[sent.to.0 as usize].insert(sent.id.from);
    }
    let mut all = left.or(told).or(accounts(configuration, p));
    loop {
        let is_helpful = |q: &ProcessId| {
            if let Some(heard) = heard_by(*q) {
                return heard.without(all).is_empty();
            }
            let heard = known(*q).map_or(ProcessSet::default(), |it| it.heard);
            let signs = signs[q.0 as usize].and(all);
            let need = configuration.slot(*q).process.need(configuration.processes());
            let can_choose = || heard.or(signs).without([*q].into_iter().collect()).len() >= need;
            let has_told = known(*q).is_some_and(|it| it.told.contains_key(q));
            heard.without(all).is_empty() && (has_told || can_choose())
        };
        let still: ProcessSet = all.iter().filter(is_helpful).collect();
        if still == all {
            return all;
        }
        all = still;
    }
}

/// Returns the senders of the reports in flight to `p`.
fn accounts(configuration: &dyn GlobalState<Member>, p: ProcessId) -> ProcessSet {
    under_way(configuration, p, |it| matches!(it, Message::Heard(_)))
}

/// True if `p` can still decide, given that the `wiped` processes may restart with empty disks.
fn may_decide(configuration: &dyn GlobalState<Member>, p: ProcessId, fresh: ProcessSet) -> bool {
    let Member { rules, .. } = &configuration.slot(p).process;
    let need = configuration.slot(p).process.need(configuration.processes());
    let helpful = helpful(configuration, p, fresh);
    let is_sure = helpful.contains(p) && helpful.len() > need;
    is_sure || rules.bug == Bug::Hasty && may_hasten(configuration, p, fresh)
}

/// True if `p` can get enough reports, from any senders, for `Bug::DecidesEarly`. Reports already
/// sent are resent only on request, and `p` asks only its known ancestors.
fn may_hasten(configuration: &dyn GlobalState<Member>, p: ProcessId, fresh: ProcessSet) -> bool {
    let coming = accounts(configuration, p);
    let named = |q: ProcessId| {
        let is_told = configuration.left().contains(q) || coming.contains(q);
        let told = memory(configuration, p).told.get(&q).map(|it| it.heard);
        told.unwrap_or(if is_told { memory(configuration, q).heard } else { ProcessSet::default() })
    };
    let asked = ancestors(p, named);
    let has_told = |q: ProcessId| memory(configuration, q).told.contains_key(&q);
    let may_hear_of_all = !has_told(p) || fresh.contains(p);
    let gives = |q: &ProcessId| {
        may_hear_of_all || *q == p || !has_told(*q) || fresh.contains(*q) || asked.contains(*q)
    };
    let given: ProcessSet = configuration.left().iter().filter(gives).collect();
    let told: ProcessSet = memory(configuration, p).told.keys().copied().collect();
    let all = given.or(told).or(coming);
    all.len() > configuration.slot(p).process.need(configuration.processes())
}

impl Consensus for Member {
    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.decided
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.proposed
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let member = &configuration.slot(p).process;
        let Memory { heard, told, .. } = &member.memory;
        let coming = under_way(configuration, p, |it| *it != Message::Repeat);
        let others = configuration.left().without([p].into_iter().collect());
        let (kind, need, from) = match told.contains_key(&p) {
            false => {
                let need = member.need(configuration.processes()).saturating_sub(heard.len());
                (phrase!("sign", "个存活信号"), need, others.or(coming).without(*heard))
            }
            true => {
                // A process that has sent its report has fixed its set of predecessors.
                let named = |q: ProcessId| {
                    let own = memory(configuration, q).told.get(&q);
                    told.get(&q).or(own).map_or(ProcessSet::default(), |it| it.heard)
                };
                let from = ancestors(p, named).without(told.keys().copied().collect());
                let need = match member.rules.bug {
                    Bug::Hasty => member.need(configuration.processes()) + 1 - told.len() as u32,
                    _ => from.len(),
                };
                (phrase!("account", "份名单"), need, from)
            }
        };
        let wait = Wait::new(p, kind, need.max(1), from);
        Missing::Answers(Wait { sent: coming.and(from), ..wait })
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.slot(p).process.rules.bug == Bug::None)
    }

    /// A crash during the run can block the others, because only the crashed process knew whom it
    /// heard from.
    fn prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Prospect {
        let left = configuration.left();
        match left.len() == configuration.processes() {
            true => Prospect::Open,
            false if may_decide(configuration, p, ProcessSet::default()) => Prospect::Open,
            false if may_decide(configuration, p, left) => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn helps_to_forget(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        who: ProcessSet,
    ) -> bool {
        may_decide(configuration, p, who)
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> Obstacle {
        let heard = |q: ProcessId| memory(configuration, q).heard;
        let gone = ancestors(p, heard).without(configuration.left());
        let lost = gone.without(helpful(configuration, p, ProcessSet::default()));
        let need = majority(configuration.processes());
        let is_hasty = configuration.slot(p).process.rules.bug == Bug::Hasty;
        if lost.is_empty() || is_hasty {
            let why = say!(
                language,
                "{need} processes have to be alive from the beginning",
                "从一开始就必须有 {need} 个进程活着"
            );
            let all = ProcessSet::first(configuration.processes());
            return Obstacle::of_crashes(why, all.without(configuration.left()));
        }
        let who = list(language, lost.iter());
        let why = say!(
            language,
            "the outcome rests on what {who} heard, which nobody can tell any more: {who} crashed for good",
            "结果取决于 {who} 听到过谁，而这已经没有谁能说出来：{who} 已永久停止"
        );
        Obstacle::of_crashes(why, lost)
    }
}
