//! Compiles the steps of a [`Cache`] into transition tables, in which every move depends on one process.

use crate::explore::TargetKind;
use crate::explore::cache::{Cache, Event, MessageOf, Step};
use crate::explore::forgery::{Forgery, forged_values};
use crate::explore::id_map::KeyedList;
use crate::explore::moves::{LinkMessage, Move, MoveKind};
use crate::explore::requests::ClientRequests;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{Process, ProcessId, ProcessStatus, digest_of};
use bivalent_portfolio::tuning::MAX_REQUESTS_PER_PROCESS;
use bivalent_statespace::{
    FaultCounts, Id, InitialState, Model, StepOutcome, TraceStep, TransitionTables,
};
use bivalent_wire::words::Phrase;
use std::rc::Rc;

/// The approximate size of a local state, message or transition in the tables, in bytes.
const BYTES_PER_ENTRY: u64 = 300;

pub(in crate::explore) struct TableModel<P: Protocol> {
    pub cache: Cache<P>,
    budget: FaultCounts,
    /// For each process that may forge messages, those that it has in transit at the start. Its first
    /// transition sends them, and can forge them like any others.
    pub unsent: Vec<Vec<Id>>,
    pub requests: ClientRequests<P::Process>,
    /// The maximum number of client requests per process in a run.
    pub max_requests: u8,
    /// The memory limit in bytes.
    pub max_bytes: u64,
    initial_states: Vec<Id>,
    states: KeyedList<TableState>,
    /// The cache's id of each message. On a FIFO link, the tables tell messages apart by their position.
    messages: KeyedList<Id>,
    transitions: KeyedList<Transition<MessageOf<P>>>,
    /// The cache's id of each monitor state.
    monitor_sets: KeyedList<Id>,
}

/// A local state, with the parts of the global state that only its process changes.
#[derive(Clone, Default)]
struct TableState {
    local: Id,
    /// The number of messages sent to each process, if links are FIFO.
    sent: Vec<u32>,
    request_count: u8,
    /// True until the process has sent its messages of [`TableModel::unsent`].
    has_unsent: bool,
}

/// A move of one process, apart from the message that it receives.
#[derive(Clone, Hash)]
struct Transition<M> {
    process: ProcessId,
    /// `None` if the process sends its messages of [`TableModel::unsent`].
    event: Option<Event>,
    /// `Some(n)` if the process crashed after `n` effects of the step.
    crashed_after: Option<u32>,
    forgery: Option<Forgery<M>>,
    /// The observations of the step, and of the process becoming Byzantine after it.
    observations: [Option<Id>; 2],
}

impl<M> Transition<M> {
    fn new(process: ProcessId) -> Self {
        Self { process, event: None, crashed_after: None, forgery: None, observations: [None; 2] }
    }
}

/// A transition with its results, before they enter the tables.
#[derive(Clone)]
struct Draft<M> {
    transition: Transition<M>,
    state: TableState,
    sent: Vec<Id>,
    cost: FaultCounts,
}

impl<P: Protocol> TableModel<P> {
    pub fn new(mut cache: Cache<P>, budget: FaultCounts) -> Self {
        cache.omits_timeouts = budget.timeouts == 0;
        Self {
            cache,
            budget,
            unsent: Vec::new(),
            requests: ClientRequests::default(),
            max_requests: MAX_REQUESTS_PER_PROCESS,
            max_bytes: u64::MAX,
            initial_states: Vec::new(),
            states: KeyedList::default(),
            messages: KeyedList::default(),
            transitions: KeyedList::default(),
            monitor_sets: KeyedList::default(),
        }
    }

    /// Moves the settings of this model to one that has computed nothing yet.
    pub fn without_steps(&mut self, start: &RunState<P>) -> Self {
        let cache = Cache::new(start, self.cache.environment.clone(), self.cache.rules.clone());
        Self {
            requests: std::mem::take(&mut self.requests),
            max_requests: self.max_requests,
            max_bytes: self.max_bytes,
            ..Self::new(cache, self.budget)
        }
    }

    /// Enters the initial state into the tables. Returns `None` if no monitor can reach the target.
    pub fn initial_state(
        &mut self,
        tables: &mut TransitionTables,
        start: &RunState<P>,
    ) -> Option<InitialState> {
        let configuration = start.engine().configuration();
        self.cache.searched_monitors().next()?;
        tables.set_lossy(self.cache.environment.is_lossy_fifo);
        let mut states = vec![TableState::default(); configuration.process_count() as usize];
        self.unsent = vec![Vec::new(); states.len()];
        let mut messages = Vec::new();
        for envelope in LinkMessage::in_transit(start.engine()) {
            let (from, sender) = (envelope.from, &mut states[envelope.from.0 as usize]);
            let id = self.cache.intern_sent(envelope, configuration.state_of(from), false);
            if self.may_lie(from) {
                self.unsent[from.0 as usize].extend(id);
                sender.has_unsent = true;
            } else {
                messages.extend(id.map(|id| self.add_message(tables, id, sender)));
            }
        }
        let states = configuration.process_ids().zip(states).map(|(p, state)| {
            let local = self.cache.intern_local(p, configuration.state_of(p).clone());
            self.add_state(tables, TableState { local, ..state })
        });
        self.initial_states = states.collect();
        Some((self.initial_states.clone(), self.add_monitors(tables, 0), messages))
    }

    fn may_lie(&self, p: ProcessId) -> bool {
        self.budget.byzantine > 0 && self.cache.environment.may_be_byzantine.contains(p)
    }

    fn can_any_crash(&self) -> bool {
        self.cache.environment.processes().iter().any(|p| self.cache.environment.can_crash(p))
    }

    fn can_any_lie(&self) -> bool {
        !self.cache.environment.may_be_byzantine.is_empty()
    }

    /// Returns the budget without the faults that cannot occur in this model.
    pub fn effective_budget(&self, budget: FaultCounts) -> FaultCounts {
        FaultCounts {
            crashes: if self.can_any_crash() { budget.crashes } else { 0 },
            byzantine: if self.can_any_lie() { budget.byzantine } else { 0 },
            ..budget
        }
    }

    /// Returns the largest fault budget that an exhaustive search within `budget` has covered, with
    /// `u8::MAX` for faults that have no effect.
    pub fn covered_faults(&self, budget: FaultCounts) -> FaultCounts {
        // Between two steps, a permanent crash is equivalent to delaying messages forever.
        let environment = &self.cache.environment;
        let crashes_matter = environment.processes().iter().any(|p| environment.can_reboot(p))
            || self.can_any_crash() && self.cache.has_torn_steps;
        FaultCounts {
            crashes: if crashes_matter { budget.crashes } else { u8::MAX },
            timeouts: if self.cache.has_timeouts { budget.timeouts } else { u8::MAX },
            byzantine: if self.can_any_lie() { budget.byzantine } else { u8::MAX },
            ..budget
        }
    }

    /// The approximate memory use in bytes, identical on every platform.
    pub fn estimated_bytes(&self) -> u64 {
        let entries = self.states.len() + self.messages.len() + self.transitions.len();
        self.cache.bytes() + entries as u64 * BYTES_PER_ENTRY
    }

    /// The titles of the properties that are searched. A program's `eventually_` function is evaluated too, since it
    /// may fail with an error, but no finite run violates it.
    pub fn property_titles(&self) -> Vec<Phrase> {
        let is_safety_search = self.cache.environment.target == TargetKind::Violation;
        let all = self.cache.searched_monitors();
        all.filter(|it| !is_safety_search || it.is_goal_reached().is_none())
            .map(|it| it.title())
            .collect()
    }

    /// Converts a trace of the tables into moves.
    pub fn trace_to_moves(&self, steps: &[TraceStep]) -> Vec<Move<P::Process>> {
        let mut moves = Vec::new();
        for &TraceStep { message, is_duplicate, transition } in steps {
            let Transition { process, event, crashed_after, ref forgery, .. } =
                self.transitions[transition as usize];
            let kind = event.map(|event| match event {
                Event::Receive(_) => {
                    let id = self.messages[message.expect("something is received") as usize];
                    let envelope = Rc::new(self.cache.envelope(id).clone());
                    MoveKind::Receive { envelope, is_duplicate }
                }
                Event::Fire(timer) => MoveKind::Fire(self.cache.timer(timer)),
                Event::Choose(option) => MoveKind::Choose(option),
                Event::Request(id) => MoveKind::ClientRequest(self.cache.request(id).clone()),
                Event::Reboot => MoveKind::Reboot,
                Event::Recover => MoveKind::Recover,
                Event::Resume => MoveKind::Resume,
                Event::BecomeByzantine(behaviour) => MoveKind::BecomeByzantine(behaviour),
                Event::Crash => unreachable!("in the tables, a crash between steps is a reboot"),
            });
            moves.extend(kind.map(|kind| Move { process, kind, crashed_after }));
            moves
                .extend(forgery.clone().map(|it| Move::new(process, MoveKind::Forge(Rc::new(it)))));
        }
        moves
    }

    fn add_state(&mut self, tables: &mut TransitionTables, state: TableState) -> Id {
        let TableState { local, ref sent, request_count, has_unsent } = state;
        let hash =
            digest_of(&(self.cache.local_hash(local), sent, request_count, has_unsent)) as u64;
        self.states.intern(hash, || {
            let is_byzantine = self.cache.process_state(local).byzantine.is_some();
            tables.add_state(hash, self.cache.local(local).process.0, is_byzantine);
            state
        })
    }

    fn add_message(
        &mut self,
        tables: &mut TransitionTables,
        id: Id,
        sender: &mut TableState,
    ) -> Id {
        let (message, mut nth) = (self.cache.message(id), 0);
        if self.cache.environment.fifo {
            sender.sent.resize(self.cache.environment.processes().len() as usize, 0);
            sender.sent[message.to.0 as usize] += 1;
            nth = sender.sent[message.to.0 as usize];
        }
        let hash = digest_of(&(self.cache.message_hash(id), nth)) as u64;
        self.messages.intern(hash, || {
            tables.add_message(hash, (message.from.0, message.to.0), nth);
            id
        })
    }

    fn add_monitors(&mut self, tables: &mut TransitionTables, id: Id) -> Id {
        let set = self.cache.monitor_set(id);
        self.monitor_sets.intern(set.fingerprint, || {
            tables.add_monitor_state(set.fingerprint, set.is_target);
            id
        })
    }

    fn add_outcome(
        &mut self,
        tables: &mut TransitionTables,
        draft: Draft<MessageOf<P>>,
    ) -> StepOutcome {
        let Draft { transition, mut state, mut sent, cost } = draft;
        sent.iter_mut().for_each(|id| *id = self.add_message(tables, *id, &mut state));
        let transition = self.transitions.intern(digest_of(&transition) as u64, || transition);
        StepOutcome { after: self.add_state(tables, state), sent, cost, transition }
    }

    /// Returns the events of a process that need no message, each with its cost.
    fn spontaneous_events(&mut self, id: Id) -> Vec<(Event, FaultCounts)> {
        let (state, free) = (&self.states[id as usize], FaultCounts::NONE);
        let (local, environment) = (self.cache.local(state.local), &self.cache.environment);
        let p = local.process;
        match local.status {
            ProcessStatus::Up => {}
            ProcessStatus::Crashed => return vec![(Event::Recover, free)],
            ProcessStatus::Paused => return vec![(Event::Resume, free)],
            ProcessStatus::Stopped => return Vec::new(),
        }
        let reboot = (Event::Reboot, FaultCounts { crashes: 1, ..free });
        let may_reboot = environment.can_reboot(p) && self.cache.rules.max_faults.crashes > 0;
        let mut all = Vec::from_iter(may_reboot.then_some(reboot));
        if let Some(options) = local.choice {
            all.extend((0..options).map(|option| (Event::Choose(option), free)));
            return all;
        }
        // Becoming Byzantine later is the same as behaving correctly until then.
        if self.may_lie(p) && self.initial_states.contains(&id) {
            let process = &self.cache.process_state(state.local).process;
            let behaviours =
                (1..environment.behaviour_count).filter(|it| process.supports_behaviour(*it));
            let cost = FaultCounts { byzantine: 1, ..free };
            all.extend(behaviours.map(|it| (Event::BecomeByzantine(it), cost)));
        }
        for timer in &local.timers {
            let cost = FaultCounts { timeouts: u8::from(!timer.is_routine), ..free };
            all.push((Event::Fire(timer.id), cost));
        }
        if state.request_count < self.max_requests {
            let requests = self.requests.for_process(p).iter().flatten();
            let ids = requests.filter_map(|it| self.cache.intern_request(&it.0));
            all.extend(ids.map(|id| (Event::Request(id), free)));
        }
        all
    }

    /// Adds the results of an event: the process completes the step, crashes in the middle of it, or
    /// forges a message.
    fn draft_event(
        &mut self,
        state: &TableState,
        (event, cost): (Event, FaultCounts),
        all: &mut Vec<Draft<MessageOf<P>>>,
    ) {
        let process = self.cache.local(state.local).process;
        let is_request = matches!(event, Event::Request(_));
        // On FIFO links, a message without effect still holds back the next one.
        let skips_idle = is_request || !self.cache.environment.fifo && event != Event::Reboot;
        let Some((step, crashes)) = self.cache.take_step(state.local, event, skips_idle) else {
            return;
        };
        let is_idle =
            !is_request && step.next == state.local && step.sent.is_empty() && !step.has_output;
        let event = if matches!(event, Event::Receive(_)) { Event::Receive(0) } else { event };
        let request_count = state.request_count + u8::from(is_request);
        let draft = |step: Step, crashed_after: Option<u32>| Draft {
            transition: Transition {
                event: Some(event),
                crashed_after,
                observations: [Some(step.observation), None],
                ..Transition::new(process)
            },
            state: TableState { local: step.next, request_count, ..state.clone() },
            sent: step.sent,
            cost: FaultCounts { crashes: cost.crashes + u8::from(crashed_after.is_some()), ..cost },
        };
        let completed = draft(step, None);
        let forged = match event {
            Event::Reboot | Event::Recover | Event::BecomeByzantine(_) => Vec::new(),
            _ => self.forged_variants(&completed),
        };
        all.extend((!(skips_idle && is_idle)).then_some(completed));
        if self.cache.environment.can_crash(process) {
            all.extend(crashes.into_iter().map(|(effects, step)| draft(step, Some(effects))));
        }
        all.extend(forged);
    }

    /// Returns the variants of a transition that forge one message, for one receiver or for all.
    fn forged_variants(&mut self, honest: &Draft<MessageOf<P>>) -> Vec<Draft<MessageOf<P>>> {
        let (from, mut all) = (honest.transition.process, Vec::new());
        if !self.may_lie(from) || honest.sent.is_empty() {
            return all;
        }
        let (cache, mut base) = (&mut self.cache, honest.clone());
        base.cost.byzantine = 1;
        if cache.process_state(base.state.local).behaviour().is_none()
            && let Some((step, _)) =
                cache.take_step(base.state.local, Event::BecomeByzantine(0), false)
        {
            (base.state.local, base.transition.observations[1]) =
                (step.next, Some(step.observation));
            base.sent.extend(step.sent);
        }
        let mut rest = base.sent.clone();
        while let Some(&first) = rest.first() {
            let original = cache.content(first).clone();
            let copies: Vec<Id> =
                rest.extract_if(.., |id| *cache.content(*id) == original).collect();
            let fields = P::Process::forgeable_fields(from, &original);
            for (field, value) in fields.iter().flat_map(forged_values) {
                let sender = &cache.process_state(base.state.local).process;
                let forged = sender.forge(cache.environment.context(from), &original, field, value);
                let Some(forged) = forged.ok().filter(|it| *it != original) else { continue };
                for group in copies.chunks(1).filter(|_| copies.len() > 1).chain([&copies[..]]) {
                    let to: Vec<_> = group.iter().map(|id| cache.message(*id).to).collect();
                    let mut draft = base.clone();
                    for (id, &to) in group.iter().zip(&to) {
                        if let Some(latest) = draft.sent.iter_mut().rfind(|it| **it == *id) {
                            let message = forged.clone();
                            *latest = cache.intern_message(LinkMessage { from, to, message });
                        }
                    }
                    draft.transition.forgery =
                        Some(Forgery { original: original.clone(), field, value, to });
                    all.push(draft);
                }
            }
        }
        all
    }
}

impl<P: Protocol> Model for TableModel<P> {
    fn compute_steps(
        &mut self,
        tables: &mut TransitionTables,
        id: Id,
        message: Option<Id>,
    ) -> Vec<StepOutcome> {
        let (state, mut drafts) = (self.states[id as usize].clone(), Vec::new());
        let local = self.cache.local(state.local);
        // A process makes its random choice before it receives anything.
        let is_ready = local.status == ProcessStatus::Up && local.choice.is_none();
        match message {
            Some(_) if state.has_unsent || !is_ready => {}
            Some(message) => {
                let event = Event::Receive(self.messages[message as usize]);
                self.draft_event(&state, (event, FaultCounts::NONE), &mut drafts);
            }
            None if state.has_unsent => {
                let honest = Draft {
                    transition: Transition::new(local.process),
                    state: TableState { has_unsent: false, ..state.clone() },
                    sent: self.unsent[local.process.0 as usize].clone(),
                    cost: FaultCounts::NONE,
                };
                drafts = self.forged_variants(&honest);
                drafts.insert(0, honest);
            }
            None => {
                for event in self.spontaneous_events(id) {
                    self.draft_event(&state, event, &mut drafts);
                }
            }
        }
        let all: Vec<_> = drafts.into_iter().map(|it| self.add_outcome(tables, it)).collect();
        self.initial_states.extend(all.first().filter(|_| state.has_unsent).map(|it| it.after));
        all
    }

    fn observation(&self, transition: Id) -> u64 {
        let all = self.transitions[transition as usize].observations.into_iter().flatten();
        all.filter(|id| !self.cache.is_silent(*id))
            .fold(0, |bits, id| bits << 32 | (u64::from(id) + 1))
    }

    fn is_at_resource_limit(&self) -> bool {
        self.estimated_bytes() > self.max_bytes || self.cache.environment.is_out_of_operations()
    }

    fn step_monitors(&mut self, tables: &mut TransitionTables, before: Id, transition: Id) -> Id {
        let all = self.transitions[transition as usize].observations.into_iter().flatten();
        let after = all
            .fold(self.monitor_sets[before as usize], |set, id| self.cache.step_monitors(set, id));
        self.add_monitors(tables, after)
    }
}
