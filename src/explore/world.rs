//! The transition system of a protocol: local states, messages and states of the monitors, as ids.

use super::Aim;
use super::blocs::Blocs;
use super::numbered::Numbered;
use super::outline::outline;
use crate::check::Monitor;
use crate::run::{Moment, Protocol};
use crate::sim::{
    Context, CrashSemantics, Editable, Effect, Engine, FailureModel, Keep, Memory, MessageId,
    Process, ProcessId, ProcessSet, Recovery, Slot, Status, Stimulus, digest_of,
};
use crate::words::Phrase;
use bivalent_search::{Budget, Id, Model, Outcome, Step, Tables};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

/// The interned parts of configurations, and the environment of the search.
pub(super) struct World<P: Process> {
    contexts: Vec<Context>,
    /// The crash semantics of each process.
    crashes: Vec<CrashSemantics>,
    /// The processes that may stop for good, in a search for deadlocks.
    may_stop: ProcessSet,
    /// The processes that a search may have lie.
    pub may_lie: ProcessSet,
    /// The Byzantine behaviours of the protocol.
    conducts: &'static [&'static str],
    /// The links that are cut.
    cuts: BTreeSet<(ProcessId, ProcessId)>,
    /// True if links are FIFO.
    fifo: bool,
    /// The fault budget: if no timer may fire, timers are left out of the states.
    budget: Budget,
    /// True once a timer was met that fires only by a fault.
    has_timers: bool,
    /// Samples the lies that are considered; `None` for all.
    pub seed: Option<u64>,
    /// How often each field could have been forged, if lies are sampled anew for each step and not once for all.
    pub occasions: Option<BTreeMap<&'static str, u64>>,
    pub blocs: Blocs,
    /// What people may ask of each process; empty if nobody asks for anything.
    pub questions: Vec<Questions<P>>,
    pub aim: Aim,
    /// The most memory for computing reductions.
    pub room: u64,
    /// The initial local states.
    first: Vec<Id>,
    states: Numbered<State<P>>,
    messages: Numbered<Letter<P::Message>>,
    memories: Vec<Vec<Box<dyn Monitor<P>>>>,
    known_memories: BTreeMap<u128, Id>,
    deeds: Numbered<Deed<P>>,
}

/// The sampling rate of lies in random searches. A lie in all its forms would hide all others.
const CONSIDERED: u64 = 8;

/// After so many occasions to forge a field, they are sampled ever more thinly.
const OCCASIONS: u64 = 200;

/// How many kinds of requests a search draws: more would hide everything else from it.
const ASKED: usize = 2;

/// How many requests one process follows in a search.
const MOST_ASKED: u8 = 3;

/// About how many bytes a copy of a monitor takes.
const MONITOR: u64 = 500;

/// A number beyond every limit.
const FAR: u32 = 1000;

/// What a process can be asked, by the kind of request: as in a link, and as the process takes it.
pub(super) type Questions<P> = Vec<Vec<(String, <P as Process>::Input)>>;

pub(super) fn questions<Q: Protocol>(protocol: &Q, p: ProcessId, n: u32) -> Questions<Q::Process> {
    let all = protocol.about().inputs.iter().map(|form| {
        let numbers = match form.number {
            None => vec![String::new()],
            Some(_) if form.is_process => (0..n).map(|q| format!(".{q}")).collect(),
            // Each process is given another value, so that they can be told apart.
            Some(_) => vec![format!(".{}", form.high.saturating_sub(p.0))],
        };
        let texts = numbers.into_iter().map(|number| format!("{}{number}", form.name));
        let read = texts.filter_map(|text| {
            let input = protocol.parse_input(&text).ok()?;
            Some((text, input))
        });
        read.collect::<Vec<_>>()
    });
    all.filter(|kind| !kind.is_empty()).collect()
}

/// The local state of a process.
#[derive(Clone, Hash)]
struct State<P: Process> {
    process: ProcessId,
    slot: Slot<P>,
    /// How many messages it has sent to each process, if links are FIFO.
    sent: Vec<u32>,
    /// How many requests of people it has followed.
    asked: u8,
}

/// A message on its link.
#[derive(Clone, Hash)]
pub(super) struct Letter<M> {
    pub from: ProcessId,
    pub to: ProcessId,
    pub message: M,
    /// Its sequence number on the link, from 1, if links are FIFO.
    nth: u32,
}

/// What happened in a step, besides the arrival of a message.
#[derive(Clone, Debug, Hash)]
pub(super) struct Deed<P: Process> {
    pub process: ProcessId,
    pub kind: Kind<P::Timer>,
    /// The process crashed after so many effects of the step, and recovered.
    pub crashed_after: Option<u32>,
    pub lie: Option<Lie<P::Message>>,
    told: Vec<P::Output>,
    after: Id,
}

/// A forged statement.
#[derive(Clone, Debug, Hash)]
pub(super) struct Lie<M> {
    /// The original message.
    pub meant: M,
    /// The field that is forged.
    pub field: &'static str,
    pub value: u32,
    /// The receivers of the forged message.
    pub to: Vec<ProcessId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Kind<T> {
    Receive,
    Fire(T),
    Choose(u32),
    /// A crash with recovery.
    Reboot,
    /// A crash for good.
    Stop,
    /// The recovery of a process that was down at the start of the search.
    Recover,
    /// The resumption of a process that was paused at the start of the search.
    Resume,
    /// The process became Byzantine, with this behaviour of its protocol.
    Turn(u8),
    /// A person asked for something: its kind, and which of that kind.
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
    pub fn around(engine: &Engine<P>, budget: Budget, aim: Aim, seed: Option<u64>) -> Self {
        let configuration = engine.configuration();
        Self {
            contexts: configuration.ids().map(|p| configuration.context(p)).collect(),
            crashes: configuration.ids().map(|p| engine.crashes_of(p)).collect(),
            may_stop: configuration
                .ids()
                .filter(|p| engine.failures(*p) != FailureModel::Correct)
                .filter(|_| aim == Aim::End && engine.crashes().outbound == Keep::Kept)
                .collect(),
            may_lie: configuration
                .ids()
                .filter(|p| engine.failures(*p) == FailureModel::Any)
                .collect(),
            conducts: configuration.conducts(),
            cuts: engine.network().cuts.clone(),
            fifo: engine.network().fifo,
            budget,
            has_timers: false,
            seed,
            occasions: None,
            blocs: Blocs::default(),
            questions: Vec::new(),
            aim,
            room: u64::MAX,
            first: Vec::new(),
            states: Numbered::default(),
            messages: Numbered::default(),
            memories: Vec::new(),
            known_memories: BTreeMap::new(),
            deeds: Numbered::default(),
        }
    }

    /// The ids of the initial configuration: local states, state of the monitors, and messages in transit.
    pub fn begin<Q: Protocol<Process = P>>(
        &mut self,
        tables: &mut Tables,
        start: &Moment<Q>,
    ) -> Option<(Vec<Id>, Id, Vec<Id>)> {
        let configuration = start.engine().configuration();
        let open = start.monitors().iter();
        let open = open.filter(|one| self.aim.is_reached(one.as_ref()) == Some(false));
        let monitors: Vec<Box<dyn Monitor<P>>> = open.cloned().collect();
        if monitors.is_empty() {
            return None;
        }
        let memory = self.remember(tables, monitors);
        let mut sent: Vec<Vec<u32>> = vec![Vec::new(); self.contexts.len()];
        let under_way: Vec<_> = configuration.buffer.iter().map(|(_, one)| one).collect();
        // Messages are ordered by their names, so that their types need no order of their own.
        let mut order: Vec<(MessageId, usize)> =
            under_way.iter().enumerate().map(|(place, one)| (one.id, place)).collect();
        order.sort_unstable();
        let messages = order.into_iter().filter_map(|(_, place)| {
            let one = under_way[place];
            let sent = &mut sent[one.id.from.0 as usize];
            self.post(tables, one.id.from, one.to, &one.message, sent)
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

    /// True if the search has this process crash and recover. A crash for good is the same as late messages. If a
    /// crash takes the process's messages along, the search cannot model it.
    fn can_reboot(&self, p: ProcessId) -> bool {
        let crashes = self.crashes[p.0 as usize];
        self.aim != Aim::End
            && !self.blocs.follows(p)
            && crashes.recovery != Recovery::Never
            && crashes.outbound == Keep::Kept
    }

    fn can_crash(&self, p: ProcessId) -> bool {
        self.can_reboot(p) || self.may_stop.contains(p)
    }

    /// The budget without faults that cannot happen here.
    pub fn possible(&self, budget: Budget) -> Budget {
        let can_crash = self.contexts.iter().any(|cx| self.can_crash(cx.me));
        Budget {
            crashes: if can_crash { budget.crashes } else { 0 },
            lies: if self.conducts.is_empty() || self.may_lie.is_empty() { 0 } else { budget.lies },
            ..budget
        }
    }

    /// The largest budget that an exhaustive search within `budget` has covered.
    pub fn covered(&self, budget: Budget) -> Budget {
        let knows_crashes = self.crashes.iter().all(|crash| crash.outbound == Keep::Kept);
        let can_crash = self.contexts.iter().any(|cx| self.can_crash(cx.me));
        let knows_lies = !self.conducts.is_empty() && !self.may_lie.is_empty();
        Budget {
            // A crash for good is the same as late messages.
            crashes: match (knows_crashes, can_crash) {
                (false, _) => 0,
                (true, true) => budget.crashes,
                (true, false) => u8::MAX,
            },
            timeouts: if self.has_timers { budget.timeouts } else { u8::MAX },
            lies: if knows_lies { budget.lies } else { u8::MAX },
            ..budget
        }
    }

    /// About how much memory it takes: the same on every platform.
    pub fn bytes(&self) -> u64 {
        let monitors = self.memories.len() as u64 * self.memories[0].len() as u64;
        self.states.bytes + self.messages.bytes + self.deeds.bytes + monitors * MONITOR
    }

    pub fn properties(&self) -> Vec<Phrase> {
        self.memories[0].iter().map(|monitor| monitor.title()).collect()
    }

    pub fn letter(&self, message: Id) -> &Letter<P::Message> {
        &self.messages.all[message as usize]
    }

    pub fn deed(&self, deed: Id) -> &Deed<P> {
        &self.deeds.all[deed as usize]
    }

    /// Interns a local state.
    fn live(&mut self, tables: &mut Tables, mut state: State<P>) -> Id {
        let mut timers = state.slot.timers.iter();
        self.has_timers |= timers.any(|pending| !P::is_ordinary(pending.timer));
        if self.budget.timeouts == 0 && self.aim != Aim::End {
            state.slot.timers.retain(|pending| P::is_ordinary(pending.timer));
        }
        let (process, is_liar) = (state.process.0, state.slot.treason.is_some());
        self.states.number(state, |weight| tables.add_state(weight, process, is_liar))
    }

    /// Interns a message. `None` if it never arrives.
    fn post(
        &mut self,
        tables: &mut Tables,
        from: ProcessId,
        to: ProcessId,
        message: &P::Message,
        sent: &mut Vec<u32>,
    ) -> Option<Id> {
        if self.cuts.contains(&(from, to))
            || self.blocs.part(from, to)
            || to.0 as usize >= self.contexts.len()
        {
            return None;
        }
        let nth = if self.fifo {
            sent.resize(self.contexts.len(), 0);
            sent[to.0 as usize] += 1;
            sent[to.0 as usize]
        } else {
            0
        };
        let letter = Letter { from, to, message: message.clone(), nth };
        let add = |weight| tables.add_message(weight, (from.0, to.0), nth);
        let id = self.messages.number(letter, add);
        if self.blocs.is_inner(from, to) {
            tables.make_own(id);
        }
        Some(id)
    }

    fn remember(&mut self, tables: &mut Tables, monitors: Vec<Box<dyn Monitor<P>>>) -> Id {
        let memories: Vec<u128> = monitors.iter().map(|monitor| monitor.memory()).collect();
        let digest = digest_of(&("memory", memories));
        *self.known_memories.entry(digest).or_insert_with(|| {
            let is_found =
                monitors.iter().any(|one| self.aim.is_reached(one.as_ref()) == Some(true));
            self.memories.push(monitors);
            tables.add_memory(digest as u64, is_found)
        })
    }

    /// All outcomes of a stimulus: the process completes the step, crashes in the middle of it, or lies.
    fn outcomes(
        &mut self,
        tables: &mut Tables,
        (before, state): (Id, &State<P>),
        (kind, stimulus): (Kind<P::Timer>, &Stimulus<P>),
        cost: Budget,
    ) -> Vec<Outcome> {
        let mut whole = state.clone();
        let effects = self.follow(&mut whole, stimulus);
        if matches!(kind, Kind::Ask(..)) {
            if effects.iter().all(|effect| matches!(effect, Effect::Ignored(_))) {
                return Vec::new();
            }
            whole.asked += 1;
        }
        let deed = Deed::new(state.process, kind);
        let seen_through = self.outcome(tables, whole.clone(), deed, &effects, cost);
        // On FIFO links, a message without effect still holds back the next one.
        let is_idle = !self.fifo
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
            if self.budget.lies > 0 && self.may_lie.contains(state.process) {
                all.extend(self.lies(tables, whole, kind, effects, Budget { lies: 1, ..cost }));
            }
        }
        all
    }

    /// Lets a process react to a stimulus, and performs the effects.
    fn follow(&self, state: &mut State<P>, stimulus: &Stimulus<P>) -> Vec<Effect<P>> {
        let effects = state.slot.react(self.context(state.process), stimulus);
        effects.iter().for_each(|effect| state.slot.perform(effect));
        effects
    }

    /// The outcomes if the process forges one statement of the step, to one receiver or to all.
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
            effects.extend(self.follow(&mut liar, &Stimulus::Turn(0)));
        }
        for (meant, told) in statements(&effects) {
            let each = told.iter().map(|p| vec![*p]).filter(|_| told.len() > 1);
            let groups: Vec<Vec<ProcessId>> = each.chain([told.clone()]).collect();
            for (field, value) in P::editable(me, &meant).iter().flat_map(other_words) {
                for to in &groups {
                    let is_considered = match &mut self.occasions {
                        Some(occasions) => {
                            let so_far = occasions.entry(field).or_default();
                            *so_far += 1;
                            let (so_far, rarer) =
                                (*so_far, if *to == told { 1 } else { groups.len() as u64 });
                            self.draws(&(field, so_far), rarer * (1 + so_far / OCCASIONS))
                        }
                        None => self.considers(&(me, field, value, to)),
                    };
                    if !is_considered {
                        continue;
                    }
                    let forged = liar.slot.process.forge(self.context(me), &meant, field, value);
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

    /// True if the lie is in the sample.
    fn considers(&self, lie: &impl Hash) -> bool {
        self.draws(lie, CONSIDERED)
    }

    /// True for one in so many things.
    fn draws(&self, thing: &impl Hash, rate: u64) -> bool {
        self.seed.is_none_or(|seed| (digest_of(&(seed, thing)) as u64).is_multiple_of(rate))
    }

    /// The requests that are in the sample: the same kinds for all processes.
    fn asked(&self, p: ProcessId, state: Id) -> Vec<(usize, usize)> {
        let Some(all) = self.questions.get(p.0 as usize).filter(|all| !all.is_empty()) else {
            return Vec::new();
        };
        let drawn = |key: (usize, Option<Id>), count: usize| {
            (digest_of(&(self.seed, key)) as u64 % count as u64) as usize
        };
        // Always in the sample: the first kind (a command, a put), and the first without a number (a get).
        let looks = all.iter().position(|kind| !kind[0].0.contains('.'));
        let kinds =
            [0].into_iter().chain(looks).chain((0..ASKED).map(|nth| drawn((nth, None), all.len())));
        kinds.map(|kind| (kind, drawn((kind, Some(state)), all[kind].len()))).collect()
    }

    /// A request as in a link.
    pub fn question(&self, p: ProcessId, (kind, which): (usize, usize)) -> &str {
        &self.questions[p.0 as usize][kind][which].0
    }

    /// The outcomes of crashes in the middle of a step, just before a write to stable storage. Any other crash is
    /// equivalent to one before or after the step, with some messages late.
    fn torn(
        &mut self,
        tables: &mut Tables,
        (state, after): (&State<P>, &State<P>),
        kind: Kind<P::Timer>,
        effects: &[Effect<P>],
        cost: Budget,
    ) -> Vec<Outcome> {
        let mut all = Vec::new();
        let mut torn = state.clone();
        let mut is_begun = false;
        for (done, effect) in effects.iter().enumerate() {
            let is_change = matches!(effect, Effect::Persist(disk) if *disk != torn.slot.stable);
            if is_begun && is_change {
                let mut back = torn.clone();
                back.slot.process.interrupted(&after.slot.process);
                let mut effects = effects[..done].to_vec();
                effects.extend(self.reboot(&mut back));
                let crashed_after = Some(done as u32);
                let deed = Deed { crashed_after, ..Deed::new(state.process, kind) };
                all.push(self.outcome(tables, back, deed, &effects, cost));
            }
            is_begun |= is_change || matches!(effect, Effect::Send { .. } | Effect::Output(_));
            torn.slot.perform(effect);
        }
        all
    }

    /// Crashes and recovers a process. Returns the effects.
    fn reboot(&self, state: &mut State<P>) -> Vec<Effect<P>> {
        state.slot.crash(Status::Crashed, self.crashes[state.process.0 as usize].timers);
        self.recover(state)
    }

    fn recover(&self, state: &mut State<P>) -> Vec<Effect<P>> {
        let memory = match self.crashes[state.process.0 as usize].recovery {
            Recovery::Amnesia => Memory::Nothing,
            Recovery::Stable | Recovery::Never => Memory::Stable,
        };
        self.follow(state, &Stimulus::Recover(memory))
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
                    sent.extend(self.post(tables, process, *to, message, &mut state.sent));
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

    fn context(&self, process: ProcessId) -> Context {
        self.contexts[process.0 as usize]
    }
}

/// The messages that are sent in a step, with their receivers.
fn statements<P: Process>(effects: &[Effect<P>]) -> Vec<(P::Message, Vec<ProcessId>)> {
    let mut all: Vec<(P::Message, Vec<ProcessId>)> = Vec::new();
    for effect in effects {
        if let Effect::Send { to, message, .. } = effect {
            match all.iter_mut().find(|(known, _)| known == message) {
                Some((_, told)) => told.push(*to),
                None => all.push((message.clone(), vec![*to])),
            }
        }
    }
    all
}

/// Other values for a part of a message: its neighbours and the extremes.
fn other_words(part: &Editable) -> Vec<(&'static str, u32)> {
    let near = part.value.map(|value| [value.saturating_sub(1), value.saturating_add(1)]);
    let values: BTreeSet<u32> = near.into_iter().flatten().chain([0, 1, FAR]).collect();
    let is_other = |value: &u32| part.sealed.is_none() && part.value != Some(*value);
    values.into_iter().filter(is_other).map(|value| (part.name, value)).collect()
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
            Status::Up if self.aim == Aim::End => {
                back.slot.crash(Status::Stopped, Keep::Lost);
                (Kind::Stop, Vec::new(), Budget { crashes: 1, ..Budget::NONE })
            }
            Status::Up => {
                (Kind::Reboot, self.reboot(&mut back), Budget { crashes: 1, ..Budget::NONE })
            }
            Status::Crashed => (Kind::Recover, self.recover(&mut back), Budget::NONE),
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
        let may_lie = self.budget.lies > 0 && self.may_lie.contains(state.process);
        if is_up && may_lie && self.first.contains(&id) {
            // Becoming Byzantine later is the same as behaving correctly until then.
            let can_turn = |conduct: &u8| state.slot.process.can_turn(*conduct);
            for conduct in (1..self.conducts.len() as u8).filter(can_turn) {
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
        let may_ask = is_up && state.asked < MOST_ASKED && !self.blocs.is_quiet(state.process);
        let asked = if may_ask { self.asked(state.process, id) } else { Vec::new() };
        for (kind, which) in asked {
            let input = self.questions[state.process.0 as usize][kind][which].1.clone();
            let happens = (Kind::Ask(kind, which), &Stimulus::Ask(input));
            all.extend(self.outcomes(tables, (id, &state), happens, Budget::NONE));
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
        self.bytes() > self.room
    }

    fn sort(&self, deed: Id) -> u64 {
        let Deed { kind, crashed_after, lie, .. } = self.deed(deed);
        let kind = match *kind {
            Kind::Ask(request, _) => Kind::Ask(request, 0),
            Kind::Choose(_) => Kind::Choose(0),
            other => other,
        };
        digest_of(&(kind, crashed_after.is_some(), lie.as_ref().map(|lie| lie.field))) as u64
    }

    fn outline(&self, Step { message, deed, .. }: Step, sent: &[Id]) -> (u64, Option<u64>) {
        let of = |message: &Id| outline(&self.letter(*message).message);
        let told = Some(&self.deed(deed).told).filter(|told| !told.is_empty()).map(outline);
        let sent = (sent.first().map(of), sent.len());
        (digest_of(&(message.as_ref().map(of), self.sort(deed), told, sent)) as u64, told)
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
