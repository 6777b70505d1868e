//! The transition system of a protocol, with local states, messages and monitor states interned as
//! ids.

use super::Aim;
use super::blocs::Blocs;
use super::lies::{Lie, other_words, statements};
use super::moves::{Letter, Move, What};
use super::numbered::Numbered;
use super::requests::Requests;
use super::setting::{Setting, Tear};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Moment, Protocol};
use bivalent_engine::sim::{Effect, Keep, Process, ProcessId, Slot, Status, Stimulus, digest_of};
use bivalent_statespace::{Budget, Id, Model, Outcome, Step, Tables};
use bivalent_wire::widening::tuning::MAX_REQUESTS_PER_PROCESS;
use bivalent_wire::words::Phrase;
use std::collections::BTreeMap;
use std::hash::Hash;
use std::rc::Rc;

/// A protocol as a model for the state-space search: the environment, and the interned components
/// of global states.
pub(super) struct World<P: Process> {
    pub setting: Setting,
    /// The fault budget: if no timer may fire, timers are left out of the states.
    budget: Budget,
    /// True once a timer was seen whose firing counts as a fault.
    has_timers: bool,
    /// The seed for sampling forgeries; `None` considers all of them.
    pub seed: Option<u64>,
    pub blocs: Blocs,
    pub requests: Requests<P>,
    /// The maximum number of client requests per process in a run.
    pub max_requests: u8,
    /// The memory limit in bytes.
    pub room: u64,
    /// The initial local states.
    first: Vec<Id>,
    states: Numbered<State<P>>,
    /// The messages, each with its sequence number on the link (from 1) if links are FIFO.
    messages: Numbered<(Letter<P::Message>, u32)>,
    memories: Vec<Vec<Box<dyn Monitor<P>>>>,
    known_memories: BTreeMap<u128, Id>,
    deeds: Numbered<Deed<P>>,
}

/// Random searches consider one in this many forgeries. All variants of one forgery would crowd out
/// the others.
const CONSIDERED: u64 = 8;

/// The approximate size of a copy of a monitor, in bytes.
const MONITOR: u64 = 500;

/// The local state of a process.
#[derive(Clone, Hash)]
struct State<P: Process> {
    process: ProcessId,
    slot: Slot<P>,
    /// The number of messages sent to each process, if links are FIFO.
    sent: Vec<u32>,
    /// The number of client requests handled.
    asked: u8,
}

/// A local transition of one process, apart from the message that it receives.
#[derive(Clone, Debug, Hash)]
struct Deed<P: Process> {
    process: ProcessId,
    kind: Kind<P::Timer>,
    /// `Some(n)` if the process crashed after `n` effects of the step and then recovered.
    crashed_after: Option<u32>,
    lie: Option<Lie<P::Message>>,
    told: Vec<P::Output>,
    after: Id,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Kind<T> {
    Receive,
    Fire(T),
    Choose(u32),
    /// A crash followed by recovery.
    Reboot,
    /// A permanent crash.
    Stop,
    /// The recovery of a process that was down at the start of the search.
    Recover,
    /// The resumption of a process that was paused at the start of the search.
    Resume,
    /// The process became Byzantine, with the protocol's behaviour of this index.
    Turn(u8),
    /// A client request: the index of its kind and of its argument.
    Ask(usize, usize),
}

impl<P: Process> Deed<P> {
    fn new(process: ProcessId, kind: Kind<P::Timer>) -> Self {
        Self { process, kind, crashed_after: None, lie: None, told: Vec::new(), after: 0 }
    }

    /// True if it makes the process Byzantine.
    fn is_treason(&self) -> bool {
        self.lie.is_some() || matches!(self.kind, Kind::Turn(_))
    }
}

impl<P: Process> World<P> {
    pub fn new(setting: Setting, budget: Budget, seed: Option<u64>) -> Self {
        Self {
            setting,
            budget,
            has_timers: false,
            seed,
            blocs: Blocs::default(),
            requests: Requests::default(),
            max_requests: MAX_REQUESTS_PER_PROCESS,
            room: u64::MAX,
            first: Vec::new(),
            states: Numbered::default(),
            messages: Numbered::default(),
            memories: Vec::new(),
            known_memories: BTreeMap::new(),
            deeds: Numbered::default(),
        }
    }

    /// Interns the initial state. Returns the ids of the local states, the monitor state and the
    /// messages in transit, or `None` if no monitor can reach the target.
    pub fn begin<Q: Protocol<Process = P>>(
        &mut self,
        tables: &mut Tables,
        start: &Moment<Q>,
    ) -> Option<(Vec<Id>, Id, Vec<Id>)> {
        let configuration = start.engine().configuration();
        let monitors = self.setting.aim.monitors(start);
        if monitors.is_empty() {
            return None;
        }
        tables.set_lossy(self.setting.drops);
        let memory = self.remember(tables, monitors);
        let mut sent: Vec<Vec<u32>> = vec![Vec::new(); configuration.processes() as usize];
        let messages = Letter::in_transit(start.engine()).into_iter().filter_map(|letter| {
            let sent = &mut sent[letter.from.0 as usize];
            self.post(tables, letter, sent)
        });
        let messages: Vec<Id> = messages.collect();
        let states = configuration.ids().zip(sent).map(|(process, sent)| {
            self.live(
                tables,
                State { process, slot: configuration.slot(process).clone(), sent, asked: 0 },
            )
        });
        self.first = states.collect();
        Some((self.first.clone(), memory, messages))
    }

    fn can_reboot(&self, p: ProcessId) -> bool {
        self.setting.can_reboot(p) && !self.blocs.follows(p)
    }

    fn can_crash(&self, p: ProcessId) -> bool {
        self.can_reboot(p) || self.setting.may_stop.contains(p)
    }

    fn can_any_crash(&self) -> bool {
        self.setting.processes().iter().any(|p| self.can_crash(p))
    }

    /// Returns the budget without the faults that cannot occur in this model.
    pub fn possible(&self, budget: Budget) -> Budget {
        Budget {
            crashes: if self.can_any_crash() { budget.crashes } else { 0 },
            lies: if self.setting.may_lie.is_empty() { 0 } else { budget.lies },
            ..budget
        }
    }

    /// The largest budget that an exhaustive search within `budget` has covered.
    pub fn covered(&self, budget: Budget) -> Budget {
        Budget {
            // A permanent crash is equivalent to delaying messages forever.
            crashes: match (self.setting.knows_crashes(), self.can_any_crash()) {
                (false, _) => 0,
                (true, true) => budget.crashes,
                (true, false) => u8::MAX,
            },
            timeouts: if self.has_timers { budget.timeouts } else { u8::MAX },
            lies: if self.setting.may_lie.is_empty() { u8::MAX } else { budget.lies },
            ..budget
        }
    }

    /// The approximate memory use in bytes, identical on every platform.
    pub fn bytes(&self) -> u64 {
        let monitors = self.memories.len() as u64 * self.memories[0].len() as u64;
        self.states.bytes + self.messages.bytes + self.deeds.bytes + monitors * MONITOR
    }

    /// The titles of the properties that are searched. A program's `eventually_` function is evaluated too, since it
    /// may fail with an error, but no finite run violates it.
    pub fn properties(&self) -> Vec<Phrase> {
        let is_safety_search = self.setting.aim == Aim::Violation;
        let all = self.memories[0].iter().filter(|it| !is_safety_search || it.has_come().is_none());
        all.map(|monitor| monitor.title()).collect()
    }

    fn letter(&self, message: Id) -> &Letter<P::Message> {
        &self.messages.all[message as usize].0
    }

    fn deed(&self, deed: Id) -> &Deed<P> {
        &self.deeds.all[deed as usize]
    }

    /// Converts a trace of interned transitions into moves.
    pub fn moves(&self, steps: &[Step]) -> Vec<Move<P>> {
        let mut moves = Vec::new();
        for &Step { message, is_copy, deed } in steps {
            let Deed { process, kind, crashed_after, ref lie, .. } = *self.deed(deed);
            let what = match kind {
                Kind::Receive => {
                    let letter = self.letter(message.expect("something is received"));
                    What::Receive { letter: Rc::new(letter.clone()), is_copy }
                }
                Kind::Fire(timer) => What::Fire(timer),
                Kind::Choose(option) => What::Choose(option),
                Kind::Reboot => What::Reboot,
                Kind::Stop => What::Stop,
                Kind::Recover => What::Recover,
                Kind::Resume => What::Resume,
                Kind::Turn(conduct) => What::Turn(conduct),
                Kind::Ask(kind, form) => What::Ask(self.requests.to(process)[kind][form].clone()),
            };
            moves.push(Move { process, what, crashed_after });
            moves.extend(lie.clone().map(|lie| Move::new(process, What::Lie(Rc::new(lie)))));
        }
        moves
    }

    /// Interns a local state.
    fn live(&mut self, tables: &mut Tables, mut state: State<P>) -> Id {
        let mut timers = state.slot.timers.iter();
        self.has_timers |= timers.any(|pending| !P::is_ordinary(pending.timer));
        if self.budget.timeouts == 0 && self.setting.aim != Aim::End {
            state.slot.timers.retain(|pending| P::is_ordinary(pending.timer));
        }
        let (process, is_liar) = (state.process.0, state.slot.treason.is_some());
        self.states.number(state, |weight| tables.add_state(weight, process, is_liar))
    }

    /// Interns a message. Returns `None` if it can never be delivered.
    fn post(
        &mut self,
        tables: &mut Tables,
        letter: Letter<P::Message>,
        sent: &mut Vec<u32>,
    ) -> Option<Id> {
        let Letter { from, to, .. } = letter;
        if !self.setting.links(from, to) || self.blocs.part(from, to) {
            return None;
        }
        let nth = if self.setting.fifo {
            sent.resize(self.setting.processes().len() as usize, 0);
            sent[to.0 as usize] += 1;
            sent[to.0 as usize]
        } else {
            0
        };
        let add = |weight| tables.add_message(weight, (from.0, to.0), nth);
        let id = self.messages.number((letter, nth), add);
        if self.blocs.is_inner(from, to) {
            tables.make_own(id);
        }
        Some(id)
    }

    fn remember(&mut self, tables: &mut Tables, monitors: Vec<Box<dyn Monitor<P>>>) -> Id {
        let memories: Vec<u128> = monitors.iter().map(|monitor| monitor.memory()).collect();
        let digest = digest_of(&("memory", memories));
        *self.known_memories.entry(digest).or_insert_with(|| {
            let aim = self.setting.aim;
            let mut reached = monitors.iter().map(|it| aim.is_reached(it.as_ref()) == Some(true));
            // A run can get stuck as long as any liveness property is pending.
            let is_found =
                if aim == Aim::End { reached.all(|it| it) } else { reached.any(|it| it) };
            self.memories.push(monitors);
            tables.add_memory(digest as u64, is_found)
        })
    }

    /// Returns all outcomes of a stimulus: the process completes the step, crashes in the middle of
    /// it, or forges a message.
    fn outcomes(
        &mut self,
        tables: &mut Tables,
        (before, state): (Id, &State<P>),
        (kind, stimulus): (Kind<P::Timer>, &Stimulus<P>),
        cost: Budget,
    ) -> Vec<Outcome> {
        let mut whole = state.clone();
        let effects = self.setting.follow(state.process, &mut whole.slot, stimulus);
        if matches!(kind, Kind::Ask(..)) {
            // A button may change variables and do nothing else.
            let is_changed = self.requests.are_buttons && whole.slot != state.slot;
            if !is_changed && effects.iter().all(|effect| matches!(effect, Effect::Ignored(_))) {
                return Vec::new();
            }
            whole.asked += 1;
        }
        let deed = Deed::new(state.process, kind);
        let seen_through = self.outcome(tables, whole.clone(), deed, &effects, cost);
        // On FIFO links, a message without effect still holds back the next one.
        let is_idle = !self.setting.fifo
            && seen_through.after == before
            && seen_through.sent.is_empty()
            && self.deed(seen_through.deed).told.is_empty();
        let mut all: Vec<Outcome> = (!is_idle).then_some(seen_through).into_iter().collect();
        if matches!(kind, Kind::Receive | Kind::Fire(_)) {
            let crashes = cost.crashes + 1;
            if self.budget.crashes > 0 && self.can_reboot(state.process) {
                let (torn, cost) = ((state, &whole), Budget { crashes, ..cost });
                all.extend(self.torn(tables, torn, kind, &effects, cost));
            }
            if self.budget.lies > 0 && self.setting.may_lie.contains(state.process) {
                all.extend(self.lies(tables, whole, kind, effects, Budget { lies: 1, ..cost }));
            }
        }
        all
    }

    /// Returns the outcomes in which the process forges one message of the step, for one receiver
    /// or for all.
    fn lies(
        &mut self,
        tables: &mut Tables,
        mut liar: State<P>,
        kind: Kind<P::Timer>,
        mut effects: Vec<Effect<P>>,
        cost: Budget,
    ) -> Vec<Outcome> {
        let (me, mut all) = (liar.process, Vec::new());
        if liar.slot.conduct().is_none() {
            effects.extend(self.setting.follow(me, &mut liar.slot, &Stimulus::Turn(0)));
        }
        for (meant, told) in statements(&effects) {
            let each = told.iter().map(|p| vec![*p]).filter(|_| told.len() > 1);
            let groups: Vec<Vec<ProcessId>> = each.chain([told.clone()]).collect();
            for (field, value) in P::editable(me, &meant).iter().flat_map(other_words) {
                for to in &groups {
                    if !self.considers(&(me, field, value, to)) {
                        continue;
                    }
                    let forged =
                        liar.slot.process.forge(self.setting.context(me), &meant, field, value);
                    let Some(forged) = forged.ok().filter(|it| *it != meant) else { continue };
                    let said: Vec<Effect<P>> = effects
                        .iter()
                        .map(|effect| match effect {
                            Effect::Send { to: p, message, .. }
                                if *message == meant && to.contains(p) =>
                            {
                                Effect::Send { to: *p, message: forged.clone(), forged: true }
                            }
                            other => other.clone(),
                        })
                        .collect();
                    let lie = Some(Lie { meant: meant.clone(), field, value, to: to.clone() });
                    let deed = Deed { lie, ..Deed::new(me, kind) };
                    all.push(self.outcome(tables, liar.clone(), deed, &said, cost));
                }
            }
        }
        all
    }

    /// True if the Byzantine fault is in the sample.
    fn considers(&self, lie: &impl Hash) -> bool {
        self.seed.is_none_or(|seed| (digest_of(&(seed, lie)) as u64).is_multiple_of(CONSIDERED))
    }

    /// The outcomes of crashes in the middle of a step.
    fn torn(
        &mut self,
        tables: &mut Tables,
        (state, after): (&State<P>, &State<P>),
        kind: Kind<P::Timer>,
        effects: &[Effect<P>],
        cost: Budget,
    ) -> Vec<Outcome> {
        let tears = self.setting.tears(state.process, (&state.slot, &after.slot), effects);
        let outcome = |Tear { done, slot, effects }| {
            let deed = Deed { crashed_after: Some(done), ..Deed::new(state.process, kind) };
            self.outcome(tables, State { slot, ..state.clone() }, deed, &effects, cost)
        };
        tears.into_iter().map(outcome).collect()
    }

    /// Interns the result of a step.
    fn outcome(
        &mut self,
        tables: &mut Tables,
        mut state: State<P>,
        mut deed: Deed<P>,
        effects: &[Effect<P>],
        cost: Budget,
    ) -> Outcome {
        let (process, mut sent) = (state.process, Vec::new());
        for effect in effects {
            match effect {
                Effect::Send { to, message, .. } => {
                    let letter = Letter { from: process, to: *to, message: message.clone() };
                    sent.extend(self.post(tables, letter, &mut state.sent));
                }
                Effect::Output(output) => deed.told.push(output.clone()),
                _ => {}
            }
        }
        let after = self.live(tables, state);
        deed.after = after;
        let next = self.deeds.all.len() as Id;
        Outcome { after, sent, cost, deed: self.deeds.number(deed, |_| next) }
    }
}

impl<P: Process> Model for World<P> {
    fn react(&mut self, tables: &mut Tables, id: Id, message: Option<Id>) -> Vec<Outcome> {
        let state = self.states.all[id as usize].clone();
        let is_up = state.slot.status == Status::Up;
        // A process makes its random choice before it receives anything.
        let options = state.slot.choices.first().copied().filter(|_| is_up);
        if let Some(message) = message {
            if options.is_some() {
                return Vec::new();
            }
            let Letter { from, message, .. } = self.letter(message).clone();
            let stimulus = Stimulus::Receive(from, message);
            return match is_up {
                true => {
                    self.outcomes(tables, (id, &state), (Kind::Receive, &stimulus), Budget::NONE)
                }
                false => Vec::new(),
            };
        }
        let mut back = (*state).clone();
        let (kind, effects, cost) = match state.slot.status {
            Status::Up if self.setting.aim == Aim::End => {
                back.slot.crash(Status::Stopped, Keep::Lost);
                (Kind::Stop, Vec::new(), Budget { crashes: 1, ..Budget::NONE })
            }
            Status::Up => (
                Kind::Reboot,
                self.setting.reboot(state.process, &mut back.slot),
                Budget { crashes: 1, ..Budget::NONE },
            ),
            Status::Crashed => {
                (Kind::Recover, self.setting.recover(state.process, &mut back.slot), Budget::NONE)
            }
            Status::Paused => {
                back.slot.status = Status::Up;
                (Kind::Resume, Vec::new(), Budget::NONE)
            }
            Status::Stopped => return Vec::new(),
        };
        let mut all = Vec::new();
        if !is_up || self.can_crash(state.process) {
            let deed = Deed::new(state.process, kind);
            all.push(self.outcome(tables, back, deed, &effects, cost));
        }
        for option in 0..options.unwrap_or_default() {
            let happens = (Kind::Choose(option), &Stimulus::Choose(option));
            all.extend(self.outcomes(tables, (id, &state), happens, Budget::NONE));
        }
        if options.is_some() {
            return all;
        }
        let may_lie = self.budget.lies > 0 && self.setting.may_lie.contains(state.process);
        if is_up && may_lie && self.first.contains(&id) {
            // Becoming Byzantine later is the same as behaving correctly until then.
            let can_turn = |conduct: &u8| state.slot.process.can_turn(*conduct);
            for conduct in (1..self.setting.conducts).filter(can_turn) {
                if self.considers(&(state.process, conduct)) {
                    let turns = (Kind::Turn(conduct), &Stimulus::Turn(conduct));
                    let lie = Budget { lies: 1, ..Budget::NONE };
                    all.extend(self.outcomes(tables, (id, &state), turns, lie));
                }
            }
        }
        for timer in state.slot.timers.iter().filter(|_| is_up).map(|pending| pending.timer) {
            let happens = (Kind::Fire(timer), &Stimulus::Fire(timer));
            let is_free = P::is_ordinary(timer) || state.slot.process.needs(timer);
            if !is_free && self.blocs.is_quiet(state.process) {
                continue;
            }
            let cost = Budget { timeouts: u8::from(!is_free), ..Budget::NONE };
            all.extend(self.outcomes(tables, (id, &state), happens, cost));
        }
        let may_ask =
            is_up && state.asked < self.max_requests && !self.blocs.is_quiet(state.process);
        let kinds = if may_ask { self.requests.to(state.process).len() } else { 0 };
        for kind in 0..kinds {
            let count = self.requests.to(state.process)[kind].len();
            let drawn = (digest_of(&(self.seed, kind, id)) as u64 % count as u64) as usize;
            let is_exhaustive = self.seed.is_none() && self.requests.are_buttons;
            for form in if is_exhaustive { 0..count } else { drawn..drawn + 1 } {
                let input = self.requests.to(state.process)[kind][form].1.clone();
                let happens = (Kind::Ask(kind, form), &Stimulus::Ask(input));
                all.extend(self.outcomes(tables, (id, &state), happens, Budget::NONE));
            }
        }
        all
    }

    fn heard(&self, deed: Id) -> u64 {
        let Deed { process, told, after, .. } = self.deed(deed);
        let (slot, is_treason) =
            (self.states.all[*after as usize].slot.state(), self.deed(deed).is_treason());
        let heeded: Vec<_> = self.memories[0].iter().map(|one| one.heeds(told, slot)).collect();
        let is_silent = !is_treason && heeded.iter().all(Option::is_none);
        if is_silent { 0 } else { digest_of(&(process, heeded, is_treason)) as u64 }
    }

    fn is_full(&self) -> bool {
        self.bytes() > self.room || self.setting.is_out_of_operations()
    }

    fn hear(&mut self, tables: &mut Tables, memory: Id, deed: Id) -> Id {
        let deed = self.deed(deed);
        let Deed { process, told, after, .. } = deed;
        let mut monitors = self.memories[memory as usize].clone();
        for monitor in &mut monitors {
            told.iter().for_each(|output| monitor.output(0, *process, output));
            if deed.is_treason() {
                monitor.turned(0, *process);
            }
            monitor.state(0, *process, self.states.all[*after as usize].slot.state());
        }
        self.remember(tables, monitors)
    }
}
