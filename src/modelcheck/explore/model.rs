//! The transition system of a protocol, with local states, messages and monitor states interned as
//! ids.

use super::TargetKind;
use super::environment::{Environment, MidStepCrash};
use super::forgery::{Forgery, forged_values, sent_messages};
use super::interner::Interner;
use super::moves::{LinkMessage, Move, MoveKind};
use super::requests::ClientRequests;
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    Effect, LocalEvent, Process, ProcessId, ProcessState, ProcessStatus, digest_of,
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
    /// For each process that may forge messages, those that it has in transit at the start. Its first
    /// transition sends them, and can forge them like any others.
    pub unsent: Vec<Vec<Effect<P>>>,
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
    /// True until the process has sent its messages of [`ProtocolModel::unsent`].
    has_unsent: bool,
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
    /// The process sends the messages that it had in transit at the start of the search.
    Release,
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
    pub fn new(environment: Environment, budget: FaultCounts) -> Self {
        Self {
            environment,
            budget,
            has_timers: false,
            unsent: Vec::new(),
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
        self.unsent = vec![Vec::new(); sent.len()];
        let mut messages = Vec::new();
        for envelope in LinkMessage::in_transit(start.engine()) {
            let from = envelope.from;
            if self.may_lie(from) {
                let LinkMessage { to, message, .. } = envelope;
                self.unsent[from.0 as usize].push(Effect::Send { to, message, forged: false });
            } else {
                messages.extend(self.intern_message(tables, envelope, &mut sent[from.0 as usize]));
            }
        }
        let states = configuration.process_ids().zip(sent).map(|(process, sent)| {
            let slot = configuration.state_of(process).clone();
            let has_unsent = !self.unsent[process.0 as usize].is_empty();
            self.intern_state(
                tables,
                InternedState { process, slot, sent, request_count: 0, has_unsent },
            )
        });
        self.initial_states = states.collect();
        Some((self.initial_states.clone(), memory, messages))
    }

    fn may_lie(&self, p: ProcessId) -> bool {
        self.budget.byzantine > 0 && self.environment.may_be_byzantine.contains(p)
    }

    fn can_any_crash(&self) -> bool {
        self.environment.processes().iter().any(|p| self.environment.can_reboot(p))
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
            crashes: if self.can_any_crash() { budget.crashes } else { u8::MAX },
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
            let forge = forgery.clone().map(|it| Move::new(process, MoveKind::Forge(Rc::new(it))));
            let move_kind = match kind {
                TransitionKind::Receive => {
                    let envelope = self.message(message.expect("something is received"));
                    MoveKind::Receive { envelope: Rc::new(envelope.clone()), is_duplicate }
                }
                TransitionKind::Fire(timer) => MoveKind::Fire(timer),
                TransitionKind::Choose(option) => MoveKind::Choose(option),
                TransitionKind::Reboot => MoveKind::Reboot,
                TransitionKind::Release => {
                    moves.extend(forge);
                    continue;
                }
                TransitionKind::Recover => MoveKind::Recover,
                TransitionKind::Resume => MoveKind::Resume,
                TransitionKind::BecomeByzantine(behaviour) => MoveKind::BecomeByzantine(behaviour),
                TransitionKind::ClientRequest(kind, form) => {
                    MoveKind::ClientRequest(self.requests.for_process(process)[kind][form].clone())
                }
            };
            moves.push(Move { process, kind: move_kind, crashed_after });
            moves.extend(forge);
        }
        moves
    }

    /// Interns a local state.
    fn intern_state(&mut self, tables: &mut TransitionTables, mut state: InternedState<P>) -> Id {
        let mut timers = state.slot.timers.iter();
        self.has_timers |= timers.any(|pending| !P::is_routine_timer(pending.timer));
        if self.budget.timeouts == 0 {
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
        if !self.environment.is_connected(from, to) {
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
        Some(self.messages.intern((envelope, nth), add))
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
            let is_found = monitors.iter().any(|it| target.is_reached(it.as_ref()) == Some(true));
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
            let is_changed = completed.slot != state.slot;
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
        if !matches!(kind, TransitionKind::BecomeByzantine(_)) {
            let crashes = cost.crashes + 1;
            if self.budget.crashes > 0 && self.environment.can_reboot(state.process) {
                let torn = (state, &completed);
                let cost = FaultCounts { crashes, ..cost };
                all.extend(self.crash_outcomes(tables, torn, kind, &effects, cost));
            }
            if self.may_lie(state.process) {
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
                    let forged = state.slot.process.forge(
                        self.environment.context(me),
                        &original,
                        field,
                        value,
                    );
                    let Some(forged) = forged.ok().filter(|it| *it != original) else { continue };
                    let mut said = effects.clone();
                    for &to in to {
                        let is_original = |effect: &&mut Effect<P>| matches!(effect, Effect::Send { to: p, message, .. } if *p == to && *message == original);
                        if let Some(latest) = said.iter_mut().rfind(is_original) {
                            *latest = Effect::Send { to, message: forged.clone(), forged: true };
                        }
                    }
                    let forgery =
                        Some(Forgery { original: original.clone(), field, value, to: to.clone() });
                    let transition = Transition { forgery, ..Transition::new(me, kind) };
                    all.push(self.outcome(tables, state.clone(), transition, &said, cost));
                }
            }
        }
        all
    }

    /// Returns the ways in which a process sends its messages of [`Self::unsent`].
    fn release_outcomes(
        &mut self,
        tables: &mut TransitionTables,
        state: &InternedState<P>,
    ) -> Vec<StepOutcome> {
        let (state, kind) =
            (InternedState { has_unsent: false, ..state.clone() }, TransitionKind::Release);
        let effects = self.unsent[state.process.0 as usize].clone();
        let transition = Transition::new(state.process, kind);
        let honest = self.outcome(tables, state.clone(), transition, &effects, FaultCounts::NONE);
        self.initial_states.push(honest.after);
        let cost = FaultCounts { byzantine: 1, ..FaultCounts::NONE };
        [honest]
            .into_iter()
            .chain(self.forgery_outcomes(tables, state, kind, effects, cost))
            .collect()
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
                InternedState { slot, ..after.clone() },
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
        if state.has_unsent {
            return if message.is_none() {
                self.release_outcomes(tables, &state)
            } else {
                Vec::new()
            };
        }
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
        if !is_up || self.environment.can_reboot(state.process) {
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

        if is_up && self.may_lie(state.process) && self.initial_states.contains(&id) {
            // Becoming Byzantine later is the same as behaving correctly until then.
            let can_turn = |behaviour: &u8| state.slot.process.supports_behaviour(*behaviour);
            for behaviour in (1..self.environment.behaviour_count).filter(can_turn) {
                let turns = (
                    TransitionKind::BecomeByzantine(behaviour),
                    &LocalEvent::BecomeByzantine(behaviour),
                );
                let forgery = FaultCounts { byzantine: 1, ..FaultCounts::NONE };
                all.extend(self.outcomes(tables, (id, &state), turns, forgery));
            }
        }
        for timer in state.slot.timers.iter().filter(|_| is_up).map(|pending| pending.timer) {
            let happens = (TransitionKind::Fire(timer), &LocalEvent::Fire(timer));
            let is_free = P::is_routine_timer(timer) || state.slot.process.needs_timeout(timer);
            let cost = FaultCounts { timeouts: u8::from(!is_free), ..FaultCounts::NONE };
            all.extend(self.outcomes(tables, (id, &state), happens, cost));
        }
        let may_ask = is_up && state.request_count < self.max_requests;
        let kinds = if may_ask { self.requests.for_process(state.process).len() } else { 0 };
        for kind in 0..kinds {
            for form in 0..self.requests.for_process(state.process)[kind].len() {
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
