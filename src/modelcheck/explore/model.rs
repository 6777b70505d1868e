//! The transition system of a protocol, with local states, messages and monitor states interned as
//! ids.

use super::TargetKind;
use super::environment::{Environment, MidStepCrash};
use super::forgery::{Forgery, forged_values, sent_messages};
use super::interner::Interner;
use super::moves::{LinkMessage, Move, MoveKind};
use super::process_groups::ProcessGroups;
use super::requests::ClientRequests;
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    CrashRetention, Effect, LocalEvent, Process, ProcessId, ProcessState, ProcessStatus, digest_of,
};
use bivalent_statespace::{FaultCounts, Id, Model, StepOutcome, TraceStep, TransitionTables};
use bivalent_wire::widening::tuning::MAX_REQUESTS_PER_PROCESS;
use bivalent_wire::words::Phrase;
use std::collections::BTreeMap;
use std::hash::Hash;
use std::rc::Rc;

/// A protocol as a model for the state-space search: the environment, and the interned components
/// of global states.
pub(super) struct ProtocolModel<P: Process> {
    pub environment: Environment,
    /// The fault budget: if no timer may fire, timers are left out of the states.
    budget: FaultCounts,
    /// True once a timer was seen whose firing counts as a fault.
    has_timers: bool,
    /// The seed for sampling forgeries; `None` considers all of them.
    pub seed: Option<u64>,
    pub groups: ProcessGroups,
    pub requests: ClientRequests<P>,
    /// The maximum number of client requests per process in a run.
    pub max_requests: u8,
    /// The memory limit in bytes.
    pub max_bytes: u64,
    /// The initial local states.
    initial_states: Vec<Id>,
    states: Interner<InternedState<P>>,
    /// The messages, each with its sequence number on the link (from 1) if links are FIFO.
    messages: Interner<(LinkMessage<P::Message>, u32)>,
    monitor_states: Vec<Vec<Box<dyn Monitor<P>>>>,
    monitor_state_ids: BTreeMap<u128, Id>,
    transitions: Interner<Transition<P>>,
}

/// Random searches consider one in this many forgeries. All variants of one forgery would crowd out
/// the others.
const FORGERY_SAMPLING_RATE: u64 = 8;

/// The approximate size of a copy of a monitor, in bytes.
const BYTES_PER_MONITOR: u64 = 500;

/// The local state of a process.
#[derive(Clone, Hash)]
struct InternedState<P: Process> {
    process: ProcessId,
    slot: ProcessState<P>,
    /// The number of messages sent to each process, if links are FIFO.
    sent: Vec<u32>,
    /// The number of client requests handled.
    request_count: u8,
}

/// A local transition of one process, apart from the message that it receives.
#[derive(Clone, Debug, Hash)]
struct Transition<P: Process> {
    process: ProcessId,
    kind: TransitionKind<P::Timer>,
    /// `Some(n)` if the process crashed after `n` effects of the step and then recovered.
    crashed_after: Option<u32>,
    forgery: Option<Forgery<P::Message>>,
    outputs: Vec<P::Output>,
    after: Id,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum TransitionKind<T> {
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
    BecomeByzantine(u8),
    /// A client request: the index of its kind and of its argument.
    ClientRequest(usize, usize),
}

impl<P: Process> Transition<P> {
    fn new(process: ProcessId, kind: TransitionKind<P::Timer>) -> Self {
        Self { process, kind, crashed_after: None, forgery: None, outputs: Vec::new(), after: 0 }
    }

    /// True if this transition makes the process Byzantine.
    fn is_byzantine(&self) -> bool {
        self.forgery.is_some() || matches!(self.kind, TransitionKind::BecomeByzantine(_))
    }
}

impl<P: Process> ProtocolModel<P> {
    pub fn new(environment: Environment, budget: FaultCounts, seed: Option<u64>) -> Self {
        Self {
            environment,
            budget,
            has_timers: false,
            seed,
            groups: ProcessGroups::default(),
            requests: ClientRequests::default(),
            max_requests: MAX_REQUESTS_PER_PROCESS,
            max_bytes: u64::MAX,
            initial_states: Vec::new(),
            states: Interner::default(),
            messages: Interner::default(),
            monitor_states: Vec::new(),
            monitor_state_ids: BTreeMap::new(),
            transitions: Interner::default(),
        }
    }

    /// Interns the initial state. Returns the ids of the local states, the monitor state and the
    /// messages in transit, or `None` if no monitor can reach the target.
    pub fn initial_state<Q: Protocol<Process = P>>(
        &mut self,
        tables: &mut TransitionTables,
        start: &RunState<Q>,
    ) -> Option<(Vec<Id>, Id, Vec<Id>)> {
        let configuration = start.engine().configuration();
        let monitors = self.environment.target.monitors(start);
        if monitors.is_empty() {
            return None;
        }
        tables.set_lossy(self.environment.is_lossy_fifo);
        let memory = self.intern_monitors(tables, monitors);
        let mut sent: Vec<Vec<u32>> = vec![Vec::new(); configuration.process_count() as usize];
        let messages = LinkMessage::in_transit(start.engine()).into_iter().filter_map(|envelope| {
            let sent = &mut sent[envelope.from.0 as usize];
            self.intern_message(tables, envelope, sent)
        });
        let messages: Vec<Id> = messages.collect();
        let states = configuration.process_ids().zip(sent).map(|(process, sent)| {
            self.intern_state(
                tables,
                InternedState {
                    process,
                    slot: configuration.state_of(process).clone(),
                    sent,
                    request_count: 0,
                },
            )
        });
        self.initial_states = states.collect();
        Some((self.initial_states.clone(), memory, messages))
    }

    fn can_reboot(&self, p: ProcessId) -> bool {
        self.environment.can_reboot(p) && !self.groups.is_follower(p)
    }

    fn can_crash(&self, p: ProcessId) -> bool {
        self.can_reboot(p) || self.environment.may_stop.contains(p)
    }

    fn can_any_crash(&self) -> bool {
        self.environment.processes().iter().any(|p| self.can_crash(p))
    }

    /// Returns the budget without the faults that cannot occur in this model.
    pub fn effective_budget(&self, budget: FaultCounts) -> FaultCounts {
        FaultCounts {
            crashes: if self.can_any_crash() { budget.crashes } else { 0 },
            byzantine: if self.environment.may_be_byzantine.is_empty() {
                0
            } else {
                budget.byzantine
            },
            ..budget
        }
    }

    /// Returns the largest fault budget that an exhaustive search within `budget` has covered, with
    /// `u8::MAX` for faults that have no effect.
    pub fn covered_faults(&self, budget: FaultCounts) -> FaultCounts {
        FaultCounts {
            // A permanent crash is equivalent to delaying messages forever.
            crashes: match (self.environment.models_all_crashes(), self.can_any_crash()) {
                (false, _) => 0,
                (true, true) => budget.crashes,
                (true, false) => u8::MAX,
            },
            timeouts: if self.has_timers { budget.timeouts } else { u8::MAX },
            byzantine: if self.environment.may_be_byzantine.is_empty() {
                u8::MAX
            } else {
                budget.byzantine
            },
            ..budget
        }
    }

    /// The approximate memory use in bytes, identical on every platform.
    pub fn estimated_bytes(&self) -> u64 {
        let monitors = self.monitor_states.len() as u64 * self.monitor_states[0].len() as u64;
        self.states.bytes
            + self.messages.bytes
            + self.transitions.bytes
            + monitors * BYTES_PER_MONITOR
    }

    /// The titles of the properties that are searched. A program's `eventually_` function is evaluated too, since it
    /// may fail with an error, but no finite run violates it.
    pub fn property_titles(&self) -> Vec<Phrase> {
        let is_safety_search = self.environment.target == TargetKind::Violation;
        let all = self.monitor_states[0]
            .iter()
            .filter(|it| !is_safety_search || it.is_goal_reached().is_none());
        all.map(|monitor| monitor.title()).collect()
    }

    fn message(&self, message: Id) -> &LinkMessage<P::Message> {
        &self.messages.values[message as usize].0
    }

    fn transition(&self, transition: Id) -> &Transition<P> {
        &self.transitions.values[transition as usize]
    }

    /// Converts a trace of interned transitions into moves.
    pub fn trace_to_moves(&self, steps: &[TraceStep]) -> Vec<Move<P>> {
        let mut moves = Vec::new();
        for &TraceStep { message, is_duplicate, transition } in steps {
            let Transition { process, kind, crashed_after, ref forgery, .. } =
                *self.transition(transition);
            let move_kind = match kind {
                TransitionKind::Receive => {
                    let envelope = self.message(message.expect("something is received"));
                    MoveKind::Receive { envelope: Rc::new(envelope.clone()), is_duplicate }
                }
                TransitionKind::Fire(timer) => MoveKind::Fire(timer),
                TransitionKind::Choose(option) => MoveKind::Choose(option),
                TransitionKind::Reboot => MoveKind::Reboot,
                TransitionKind::Stop => MoveKind::Stop,
                TransitionKind::Recover => MoveKind::Recover,
                TransitionKind::Resume => MoveKind::Resume,
                TransitionKind::BecomeByzantine(behaviour) => MoveKind::BecomeByzantine(behaviour),
                TransitionKind::ClientRequest(kind, form) => {
                    MoveKind::ClientRequest(self.requests.for_process(process)[kind][form].clone())
                }
            };
            moves.push(Move { process, kind: move_kind, crashed_after });
            moves.extend(
                forgery
                    .clone()
                    .map(|forgery| Move::new(process, MoveKind::Forge(Rc::new(forgery)))),
            );
        }
        moves
    }

    /// Interns a local state.
    fn intern_state(&mut self, tables: &mut TransitionTables, mut state: InternedState<P>) -> Id {
        let mut timers = state.slot.timers.iter();
        self.has_timers |= timers.any(|pending| !P::is_routine_timer(pending.timer));
        if self.budget.timeouts == 0 && self.environment.target != TargetKind::Nontermination {
            state.slot.timers.retain(|pending| P::is_routine_timer(pending.timer));
        }
        let process = state.process.0;
        let is_byzantine = state.slot.byzantine.is_some();
        self.states.intern(state, |weight| tables.add_state(weight, process, is_byzantine))
    }

    /// Interns a message. Returns `None` if it can never be delivered.
    fn intern_message(
        &mut self,
        tables: &mut TransitionTables,
        envelope: LinkMessage<P::Message>,
        sent: &mut Vec<u32>,
    ) -> Option<Id> {
        let LinkMessage { from, to, .. } = envelope;
        if !self.environment.is_connected(from, to) || self.groups.blocks_link(from, to) {
            return None;
        }
        let nth = if self.environment.fifo {
            sent.resize(self.environment.processes().len() as usize, 0);
            sent[to.0 as usize] += 1;
            sent[to.0 as usize]
        } else {
            0
        };
        let add = |weight| tables.add_message(weight, (from.0, to.0), nth);
        let id = self.messages.intern((envelope, nth), add);
        if self.groups.is_same_group(from, to) {
            tables.mark_self_sent(id);
        }
        Some(id)
    }

    fn intern_monitors(
        &mut self,
        tables: &mut TransitionTables,
        monitors: Vec<Box<dyn Monitor<P>>>,
    ) -> Id {
        let memories: Vec<u128> = monitors.iter().map(|monitor| monitor.fingerprint()).collect();
        let digest = digest_of(&("memory", memories));
        *self.monitor_state_ids.entry(digest).or_insert_with(|| {
            let target = self.environment.target;
            let mut reached =
                monitors.iter().map(|it| target.is_reached(it.as_ref()) == Some(true));
            // A run can get stuck as long as any liveness property is pending.
            let is_found = if target == TargetKind::Nontermination {
                reached.all(|it| it)
            } else {
                reached.any(|it| it)
            };
            self.monitor_states.push(monitors);
            tables.add_monitor_state(digest as u64, is_found)
        })
    }

    /// Returns all possible results of an event: the process completes the step, crashes in the
    /// middle of it, or forges a message.
    fn outcomes(
        &mut self,
        tables: &mut TransitionTables,
        (before, state): (Id, &InternedState<P>),
        (kind, stimulus): (TransitionKind<P::Timer>, &LocalEvent<P>),
        cost: FaultCounts,
    ) -> Vec<StepOutcome> {
        let mut completed = state.clone();
        let effects = self.environment.step(state.process, &mut completed.slot, stimulus);
        if matches!(kind, TransitionKind::ClientRequest(..)) {
            // A button may change variables and do nothing else.
            let is_changed = self.requests.are_buttons && completed.slot != state.slot;
            if !is_changed && effects.iter().all(|effect| matches!(effect, Effect::Ignored(_))) {
                return Vec::new();
            }
            completed.request_count += 1;
        }
        let transition = Transition::new(state.process, kind);
        let normal = self.outcome(tables, completed.clone(), transition, &effects, cost);
        // On FIFO links, a message without effect still holds back the next one.
        let is_idle = !self.environment.fifo
            && normal.after == before
            && normal.sent.is_empty()
            && self.transition(normal.transition).outputs.is_empty();
        let mut all: Vec<StepOutcome> = (!is_idle).then_some(normal).into_iter().collect();
        if matches!(kind, TransitionKind::Receive | TransitionKind::Fire(_)) {
            let crashes = cost.crashes + 1;
            if self.budget.crashes > 0 && self.can_reboot(state.process) {
                let torn = (state, &completed);
                let cost = FaultCounts { crashes, ..cost };
                all.extend(self.crash_outcomes(tables, torn, kind, &effects, cost));
            }
            if self.budget.byzantine > 0
                && self.environment.may_be_byzantine.contains(state.process)
            {
                all.extend(self.forgery_outcomes(
                    tables,
                    completed,
                    kind,
                    effects,
                    FaultCounts { byzantine: 1, ..cost },
                ));
            }
        }
        all
    }

    /// Returns the results of a step in which the process forges one message, for one receiver or
    /// for all.
    fn forgery_outcomes(
        &mut self,
        tables: &mut TransitionTables,
        mut state: InternedState<P>,
        kind: TransitionKind<P::Timer>,
        mut effects: Vec<Effect<P>>,
        cost: FaultCounts,
    ) -> Vec<StepOutcome> {
        let me = state.process;
        let mut all = Vec::new();
        if state.slot.behaviour().is_none() {
            effects.extend(self.environment.step(
                me,
                &mut state.slot,
                &LocalEvent::BecomeByzantine(0),
            ));
        }
        for (original, outputs) in sent_messages(&effects) {
            let each = outputs.iter().map(|p| vec![*p]).filter(|_| outputs.len() > 1);
            let groups: Vec<Vec<ProcessId>> = each.chain([outputs.clone()]).collect();
            for (field, value) in P::forgeable_fields(me, &original).iter().flat_map(forged_values)
            {
                for to in &groups {
                    if !self.is_sampled(&(me, field, value, to)) {
                        continue;
                    }
                    let forged = state.slot.process.forge(
                        self.environment.context(me),
                        &original,
                        field,
                        value,
                    );
                    let Some(forged) = forged.ok().filter(|it| *it != original) else { continue };
                    let said: Vec<Effect<P>> = effects
                        .iter()
                        .map(|effect| match effect {
                            Effect::Send { to: p, message, .. }
                                if *message == original && to.contains(p) =>
                            {
                                Effect::Send { to: *p, message: forged.clone(), forged: true }
                            }
                            other => other.clone(),
                        })
                        .collect();
                    let forgery =
                        Some(Forgery { original: original.clone(), field, value, to: to.clone() });
                    let transition = Transition { forgery, ..Transition::new(me, kind) };
                    all.push(self.outcome(tables, state.clone(), transition, &said, cost));
                }
            }
        }
        all
    }

    /// True if the seed selects this Byzantine fault for the search. Without a seed, all are
    /// selected.
    fn is_sampled(&self, forgery: &impl Hash) -> bool {
        self.seed.is_none_or(|seed| {
            (digest_of(&(seed, forgery)) as u64).is_multiple_of(FORGERY_SAMPLING_RATE)
        })
    }

    /// Returns the possible results of a crash in the middle of a step.
    fn crash_outcomes(
        &mut self,
        tables: &mut TransitionTables,
        (state, after): (&InternedState<P>, &InternedState<P>),
        kind: TransitionKind<P::Timer>,
        effects: &[Effect<P>],
        cost: FaultCounts,
    ) -> Vec<StepOutcome> {
        let crashes =
            self.environment.mid_step_crashes(state.process, (&state.slot, &after.slot), effects);
        let outcome = |MidStepCrash { effects_done, state: slot, effects }| {
            let transition = Transition {
                crashed_after: Some(effects_done),
                ..Transition::new(state.process, kind)
            };
            self.outcome(
                tables,
                InternedState { slot, ..state.clone() },
                transition,
                &effects,
                cost,
            )
        };
        crashes.into_iter().map(outcome).collect()
    }

    /// Interns the result of a step.
    fn outcome(
        &mut self,
        tables: &mut TransitionTables,
        mut state: InternedState<P>,
        mut transition: Transition<P>,
        effects: &[Effect<P>],
        cost: FaultCounts,
    ) -> StepOutcome {
        let process = state.process;
        let mut sent = Vec::new();
        for effect in effects {
            match effect {
                Effect::Send { to, message, .. } => {
                    let envelope = LinkMessage { from: process, to: *to, message: message.clone() };
                    sent.extend(self.intern_message(tables, envelope, &mut state.sent));
                }
                Effect::Output(output) => transition.outputs.push(output.clone()),
                _ => {}
            }
        }
        let after = self.intern_state(tables, state);
        transition.after = after;
        let next = self.transitions.values.len() as Id;
        StepOutcome { after, sent, cost, transition: self.transitions.intern(transition, |_| next) }
    }
}

impl<P: Process> Model for ProtocolModel<P> {
    fn compute_steps(
        &mut self,
        tables: &mut TransitionTables,
        id: Id,
        message: Option<Id>,
    ) -> Vec<StepOutcome> {
        let state = self.states.values[id as usize].clone();
        let is_up = state.slot.status == ProcessStatus::Up;
        // A process makes its random choice before it receives anything.
        let options = state.slot.choices.first().copied().filter(|_| is_up);
        if let Some(message) = message {
            if options.is_some() {
                return Vec::new();
            }
            let LinkMessage { from, message, .. } = self.message(message).clone();
            let stimulus = LocalEvent::Receive(from, message);
            return match is_up {
                true => self.outcomes(
                    tables,
                    (id, &state),
                    (TransitionKind::Receive, &stimulus),
                    FaultCounts::NONE,
                ),
                false => Vec::new(),
            };
        }
        let mut next = (*state).clone();
        let (kind, effects, cost) = match state.slot.status {
            ProcessStatus::Up if self.environment.target == TargetKind::Nontermination => {
                next.slot.crash(ProcessStatus::Stopped, CrashRetention::Lost);
                (TransitionKind::Stop, Vec::new(), FaultCounts { crashes: 1, ..FaultCounts::NONE })
            }
            ProcessStatus::Up => (
                TransitionKind::Reboot,
                self.environment.reboot(state.process, &mut next.slot),
                FaultCounts { crashes: 1, ..FaultCounts::NONE },
            ),
            ProcessStatus::Crashed => (
                TransitionKind::Recover,
                self.environment.recover(state.process, &mut next.slot),
                FaultCounts::NONE,
            ),
            ProcessStatus::Paused => {
                next.slot.status = ProcessStatus::Up;
                (TransitionKind::Resume, Vec::new(), FaultCounts::NONE)
            }
            ProcessStatus::Stopped => return Vec::new(),
        };
        let mut all = Vec::new();
        if !is_up || self.can_crash(state.process) {
            let transition = Transition::new(state.process, kind);
            all.push(self.outcome(tables, next, transition, &effects, cost));
        }
        for option in 0..options.unwrap_or_default() {
            let happens = (TransitionKind::Choose(option), &LocalEvent::Choose(option));
            all.extend(self.outcomes(tables, (id, &state), happens, FaultCounts::NONE));
        }
        if options.is_some() {
            return all;
        }
        let may_lie =
            self.budget.byzantine > 0 && self.environment.may_be_byzantine.contains(state.process);
        if is_up && may_lie && self.initial_states.contains(&id) {
            // Becoming Byzantine later is the same as behaving correctly until then.
            let can_turn = |behaviour: &u8| state.slot.process.supports_behaviour(*behaviour);
            for behaviour in (1..self.environment.behaviour_count).filter(can_turn) {
                if self.is_sampled(&(state.process, behaviour)) {
                    let turns = (
                        TransitionKind::BecomeByzantine(behaviour),
                        &LocalEvent::BecomeByzantine(behaviour),
                    );
                    let forgery = FaultCounts { byzantine: 1, ..FaultCounts::NONE };
                    all.extend(self.outcomes(tables, (id, &state), turns, forgery));
                }
            }
        }
        for timer in state.slot.timers.iter().filter(|_| is_up).map(|pending| pending.timer) {
            let happens = (TransitionKind::Fire(timer), &LocalEvent::Fire(timer));
            let is_free = P::is_routine_timer(timer) || state.slot.process.needs_timeout(timer);
            if !is_free && self.groups.is_passive(state.process) {
                continue;
            }
            let cost = FaultCounts { timeouts: u8::from(!is_free), ..FaultCounts::NONE };
            all.extend(self.outcomes(tables, (id, &state), happens, cost));
        }
        let may_ask = is_up
            && state.request_count < self.max_requests
            && !self.groups.is_passive(state.process);
        let kinds = if may_ask { self.requests.for_process(state.process).len() } else { 0 };
        for kind in 0..kinds {
            let count = self.requests.for_process(state.process)[kind].len();
            let drawn = (digest_of(&(self.seed, kind, id)) as u64 % count as u64) as usize;
            let is_exhaustive = self.seed.is_none() && self.requests.are_buttons;
            for form in if is_exhaustive { 0..count } else { drawn..drawn + 1 } {
                let input = self.requests.for_process(state.process)[kind][form].1.clone();
                let happens =
                    (TransitionKind::ClientRequest(kind, form), &LocalEvent::Request(input));
                all.extend(self.outcomes(tables, (id, &state), happens, FaultCounts::NONE));
            }
        }
        all
    }

    fn observation(&self, transition: Id) -> u64 {
        let Transition { process, outputs, after, .. } = self.transition(transition);
        let slot = self.states.values[*after as usize].slot.local_state();
        let is_byzantine = self.transition(transition).is_byzantine();
        let relevant: Vec<_> =
            self.monitor_states[0].iter().map(|one| one.input_digest(outputs, slot)).collect();
        let is_silent = !is_byzantine && relevant.iter().all(Option::is_none);
        if is_silent { 0 } else { digest_of(&(process, relevant, is_byzantine)) as u64 }
    }

    fn is_at_resource_limit(&self) -> bool {
        self.estimated_bytes() > self.max_bytes || self.environment.is_out_of_operations()
    }

    fn step_monitors(&mut self, tables: &mut TransitionTables, memory: Id, transition: Id) -> Id {
        let transition = self.transition(transition);
        let Transition { process, outputs, after, .. } = transition;
        let mut monitors = self.monitor_states[memory as usize].clone();
        for monitor in &mut monitors {
            outputs.iter().for_each(|output| monitor.on_output(0, *process, output));
            if transition.is_byzantine() {
                monitor.on_byzantine(0, *process);
            }
            monitor.on_state(0, *process, self.states.values[*after as usize].slot.local_state());
        }
        self.intern_monitors(tables, monitors)
    }
}
