//! The steps of processes and monitors, on interned states. Every exhaustive search takes its steps here.
//!
//! A lookup only reads, and reports a [`Miss`]. Computing a miss also only reads, so threads can
//! share both. Ids depend only on the order in which results are inserted.

use super::environment::{Environment, MidStepCrash};
use super::forgery::forged_values;
use super::id_map::{IdMap, KeyedList};
use super::interner::Interner;
use super::moves::LinkMessage;
use super::requests::Request;
use super::rules::Rules;
use bivalent_engine::check::{GoalKind, Monitor};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    Action, CrashRetention, Effect, LocalEvent, Process, ProcessId, ProcessState, ProcessStatus,
    Recovery, TimerRole, digest_of,
};
use bivalent_statespace::Id;

/// The approximate sizes of a cached step and of a copy of a monitor, in bytes.
const BYTES_PER_STEP: u64 = 160;
const BYTES_PER_MONITOR: u64 = 500;

/// The maximum number of forged variants of one message.
const MAX_FORGERIES: usize = 64;

/// The approximate maximum number of made-up messages over all links.
const MAX_INVENTIONS: usize = 10_000;

type ProcessOf<P> = <P as Protocol>::Process;
pub type MessageOf<P> = <ProcessOf<P> as Process>::Message;
type Monitors<P> = Vec<Box<dyn Monitor<ProcessOf<P>>>>;

/// An event at one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    Receive(Id),
    Fire(Id),
    Choose(u32),
    Request(Id),
    Crash,
    Recover,
    Resume,
    /// Holds an index into the protocol's Byzantine behaviours.
    BecomeByzantine(u8),
    /// A crash followed by recovery.
    Reboot,
}

/// A result that is not in the cache yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Miss {
    Step { local: Id, event: Event },
    Monitors { monitors: Id, observation: Id },
}

impl Miss {
    /// Returns the miss as a row and a column of 32 bits each.
    pub fn to_numbers(self) -> [u64; 2] {
        let (row, kind, column) = match self {
            Self::Step { local, event } => match event {
                Event::Receive(message) => (local, 0, message),
                Event::Fire(timer) => (local, 1, timer),
                Event::Choose(option) => (local, 2, option),
                Event::Request(request) => (local, 3, request),
                Event::Crash => (local, 4, 0),
                Event::Recover => (local, 5, 0),
                Event::Resume => (local, 6, 0),
                Event::BecomeByzantine(behaviour) => (local, 7, behaviour.into()),
                Event::Reboot => (local, 8, 0),
            },
            Self::Monitors { monitors, observation } => (monitors, 9, observation),
        };
        [row.into(), u64::from(column) << 4 | kind]
    }

    pub fn from_numbers([row, column]: [u64; 2]) -> Self {
        let (row, kind, column) = (row as u32, column & 15, (column >> 4) as u32);
        let event = match kind {
            0 => Event::Receive(column),
            1 => Event::Fire(column),
            2 => Event::Choose(column),
            3 => Event::Request(column),
            4 => Event::Crash,
            5 => Event::Recover,
            6 => Event::Resume,
            7 => Event::BecomeByzantine(column as u8),
            8 => Event::Reboot,
            _ => return Self::Monitors { monitors: row, observation: column },
        };
        Self::Step { local: row, event }
    }

    fn key(self) -> u64 {
        let [row, column] = self.to_numbers();
        row << 32 | column
    }
}

/// The result for a [`Miss`], before it is interned.
pub enum Computed<P: Protocol> {
    /// A step, and its variants with a restart after some number of effects.
    Step(StepResult<P>, Vec<(u32, StepResult<P>)>),
    KnownMonitors(Id),
    NewMonitors(MonitorSet<P>),
}

pub struct StepResult<P: Protocol> {
    state: ProcessState<P::Process>,
    effects: Vec<Effect<P::Process>>,
    /// A hash of everything that the monitors can observe of the step.
    observation: u64,
    is_silent: bool,
}

/// The first of the steps that look the same to the monitors.
struct Observation<P: Protocol> {
    after: Id,
    outputs: Vec<<P::Process as Process>::Output>,
    turns_byzantine: bool,
    /// True if the monitors ignore these steps.
    is_silent: bool,
}

/// The facts about a local state that decide which moves are enabled.
#[derive(Hash)]
pub struct LocalInfo {
    pub process: ProcessId,
    pub status: ProcessStatus,
    /// True if the process is down and never recovers.
    pub is_stopped: bool,
    pub is_byzantine: bool,
    pub may_crash: bool,
    /// The number of options of the random choice that the process waits for.
    pub choice: Option<u32>,
    pub timers: Vec<TimerInfo>,
    /// The requests that the process offers, each with whether it starts a periodic round.
    pub requests: Vec<(Id, bool)>,
}

#[derive(Hash)]
pub struct TimerInfo {
    pub id: Id,
    pub role: TimerRole,
    /// True if firing the timer is part of normal operation.
    pub is_routine: bool,
}

pub struct MessageInfo {
    pub from: ProcessId,
    pub to: ProcessId,
    /// The variants that a Byzantine sender can send instead; `None` if none were needed yet.
    forgeries: Option<Vec<Forgery>>,
}

/// A forged variant of a message.
pub struct Forgery {
    pub message: Id,
    /// The changed fields with their values, in order.
    pub changes: Vec<(&'static str, u32)>,
}

/// The result of an event at a process.
pub struct Step {
    /// The local state that enters the global state. All stopped states of a process share one,
    /// because only the monitors can tell them apart.
    pub next: Id,
    pub sent: Vec<Id>,
    /// The timers that the step sets, each with its minimum and maximum duration.
    pub timers_set: Vec<(Id, u64, u64)>,
    pub has_output: bool,
    pub event: Event,
    /// The steps that result from a restart before a disk write, each with its number of effects.
    pub restarts: Vec<(u32, Id)>,
    /// Equal for steps that look the same to the monitors.
    pub observation: Id,
    /// True if the step changes nothing.
    pub is_idle: bool,
}

impl Step {
    pub fn is_more_than_reply(&self) -> bool {
        self.has_output || self.sent.len() > 1
    }
}

/// The goal of a liveness property, or one process's part of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Goal {
    /// The index of the property's monitor.
    pub monitor: usize,
    pub process: Option<ProcessId>,
    /// True if a loop violates the property by leaving the goal, and not only by never reaching it.
    pub is_stable: bool,
}

/// A state of all monitors.
pub struct MonitorSet<P: Protocol> {
    pub monitors: Monitors<P>,
    pub fingerprint: u64,
    pub is_target: bool,
    /// The goals that must be reached eventually and are not reached now.
    pub unmet: Vec<Goal>,
}

pub struct Cache<P: Protocol> {
    protocol: P,
    pub environment: Environment,
    pub rules: Rules,
    locals: Interner<(ProcessId, ProcessState<P::Process>)>,
    local_infos: Vec<LocalInfo>,
    stopped_locals: Vec<Option<Id>>,
    /// For each local state, the equivalent one that takes its place; empty without reduction.
    pub representatives: Vec<Id>,
    /// True if timers whose firing counts as a fault are left out of the local states.
    pub omits_timeouts: bool,
    /// True once a process has had such a timer.
    pub has_timeouts: bool,
    messages: Interner<LinkMessage<MessageOf<P>>>,
    message_infos: Vec<MessageInfo>,
    timers: Interner<<P::Process as Process>::Timer>,
    requests: Interner<(String, <P::Process as Process>::Input)>,
    steps: Vec<Step>,
    step_ids: IdMap,
    observations: KeyedList<Observation<P>>,
    monitor_sets: KeyedList<MonitorSet<P>>,
    monitor_steps: IdMap,
    /// For each monitor, whether the search looks for its target.
    is_searched: Vec<bool>,
    /// The indices of the monitors that check assumptions.
    pub assumptions: Vec<usize>,
    /// The number of results that were computed.
    pub evaluations: u64,
    /// The messages that Byzantine processes can make up, each with its text.
    invented: Vec<(String, MessageOf<P>)>,
}

impl<P: Protocol> Cache<P> {
    /// Creates a cache whose monitor set 0 is that of `start`.
    pub fn new(start: &RunState<P>, environment: Environment, rules: Rules) -> Self {
        let configuration = start.engine().configuration();
        let all = configuration.buffer.iter().map(|(_, it)| (it.to, &it.message));
        let in_transit: Vec<_> =
            all.filter(|(to, _)| !configuration.state_of(*to).status.is_down()).collect();
        let (mut monitors, mut is_searched, mut assumptions) = (Vec::new(), Vec::new(), Vec::new());
        for monitor in start.monitors() {
            let is_open = environment.target.is_reached(monitor.as_ref()) == Some(false);
            // An assumption that the user has already broken would rule out every move.
            let is_assumed = !rules.is_default
                && monitor
                    .assumptions_hold(&in_transit)
                    .is_some_and(|holds| holds || monitor.constrains_only_crashes());
            if is_assumed {
                assumptions.push(monitors.len());
            }
            if is_open || is_assumed || rules.requires_goal(monitor.as_ref()) {
                monitors.push(monitor.clone());
                is_searched.push(is_open);
            }
        }
        let mut cache = Self {
            protocol: start.protocol().clone(),
            environment,
            rules,
            locals: Interner::default(),
            local_infos: Vec::new(),
            stopped_locals: vec![None; configuration.process_count() as usize],
            messages: Interner::default(),
            message_infos: Vec::new(),
            timers: Interner::default(),
            requests: Interner::default(),
            steps: Vec::new(),
            step_ids: IdMap::default(),
            observations: KeyedList::default(),
            monitor_sets: KeyedList::default(),
            monitor_steps: IdMap::default(),
            is_searched,
            assumptions,
            evaluations: 0,
            representatives: Vec::new(),
            omits_timeouts: false,
            has_timeouts: false,
            invented: Vec::new(),
        };
        let fingerprint = fingerprint::<P>(&monitors);
        let first = cache.evaluate_monitors(monitors, fingerprint);
        cache.monitor_sets.intern(fingerprint, || first);
        cache
    }

    /// Returns the monitors whose target the search looks for, as they are at the start.
    pub fn searched_monitors(&self) -> impl Iterator<Item = &dyn Monitor<P::Process>> {
        let all = self.monitor_set(0).monitors.iter().zip(&self.is_searched);
        all.filter(|(_, is_searched)| **is_searched).map(|(monitor, _)| monitor.as_ref())
    }

    /// The approximate memory use in bytes, identical on every platform.
    pub fn bytes(&self) -> u64 {
        let monitors = (self.monitor_sets.len() * self.is_searched.len()) as u64;
        self.locals.bytes
            + self.messages.bytes
            + (self.steps.len() + self.observations.len()) as u64 * BYTES_PER_STEP
            + monitors * BYTES_PER_MONITOR
            + self.step_ids.bytes()
            + self.monitor_steps.bytes()
    }

    pub fn local(&self, id: Id) -> &LocalInfo {
        &self.local_infos[id as usize]
    }

    pub fn local_count(&self) -> Id {
        self.local_infos.len() as Id
    }

    pub fn local_hash(&self, id: Id) -> u64 {
        self.locals.hashes[id as usize]
    }

    pub fn process_state(&self, id: Id) -> &ProcessState<P::Process> {
        &self.locals.values[id as usize].1
    }

    pub fn message_count(&self) -> Id {
        self.message_infos.len() as Id
    }

    pub fn message_hash(&self, id: Id) -> u64 {
        self.messages.hashes[id as usize]
    }

    pub fn envelope(&self, id: Id) -> &LinkMessage<MessageOf<P>> {
        &self.messages.values[id as usize]
    }

    pub fn message(&self, id: Id) -> &MessageInfo {
        &self.message_infos[id as usize]
    }

    pub fn content(&self, id: Id) -> &MessageOf<P> {
        &self.envelope(id).message
    }

    pub fn forgeries(&self, id: Id) -> &[Forgery] {
        self.message(id).forgeries.as_deref().unwrap_or_default()
    }

    pub fn timer(&self, id: Id) -> <P::Process as Process>::Timer {
        *self.timers.values[id as usize]
    }

    pub fn request(&self, id: Id) -> &Request<P::Process> {
        &self.requests.values[id as usize]
    }

    pub fn step(&self, id: Id) -> &Step {
        &self.steps[id as usize]
    }

    pub fn monitor_set(&self, id: Id) -> &MonitorSet<P> {
        &self.monitor_sets[id as usize]
    }

    /// Returns the id of the step that `event` causes in a local state.
    pub fn step_id(&self, local: Id, event: Event) -> Result<Id, Miss> {
        let miss = Miss::Step { local, event };
        self.step_ids.get(miss.key()).ok_or(miss)
    }

    /// Returns the [id of a step](Self::step_id), which it computes if it is missing.
    pub fn step_process(&mut self, local: Id, event: Event) -> Id {
        self.step_id(local, event).unwrap_or_else(|miss| {
            self.insert(miss, self.compute(miss));
            self.step_process(local, event)
        })
    }

    /// Returns the outputs of a step, or others that look the same to the monitors.
    pub fn outputs(&self, step: &Step) -> &[<P::Process as Process>::Output] {
        &self.observations[step.observation as usize].outputs
    }

    /// Returns the id of the monitor set after a step with this observation.
    pub fn observe(&self, monitors: Id, observation: Id) -> Result<Id, Miss> {
        let miss = Miss::Monitors { monitors, observation };
        self.monitor_steps.get(miss.key()).ok_or(miss)
    }

    /// Like [`Self::observe`], but computes a result that is missing.
    pub fn step_monitors(&mut self, monitors: Id, observation: Id) -> Id {
        self.observe(monitors, observation).unwrap_or_else(|miss| {
            self.insert(miss, self.compute(miss));
            self.step_monitors(monitors, observation)
        })
    }

    /// True if the monitors ignore the steps with this observation.
    pub fn is_silent(&self, observation: Id) -> bool {
        self.observations[observation as usize].is_silent
    }

    /// Returns a step and its variants with a restart, for a caller that stores them itself. With
    /// `skips_ignored`, returns `None` if the process ignores the event.
    pub fn take_step(
        &mut self,
        local: Id,
        event: Event,
        skips_ignored: bool,
    ) -> Option<(Step, Vec<(u32, Step)>)> {
        let (state, effects) = self.handle(local, event);
        let is_ignored = effects.iter().all(|it| matches!(it, Effect::Ignored(_)));
        if skips_ignored && is_ignored && state == *self.process_state(local) {
            return None;
        }
        let restarts = self.restarts((local, event), &state, &effects);
        let step =
            self.intern_step((local, event), self.step_result((local, event), state, effects));
        let intern =
            |(effects_done, result)| (effects_done, self.intern_step((local, event), result));
        Some((step, restarts.into_iter().map(intern).collect()))
    }

    pub fn compute(&self, miss: Miss) -> Computed<P> {
        match miss {
            Miss::Step { local, event } => {
                let (state, effects) = self.handle(local, event);
                let restarts = self.restarts((local, event), &state, &effects);
                Computed::Step(self.step_result((local, event), state, effects), restarts)
            }
            Miss::Monitors { monitors, observation } => {
                self.compute_monitors(monitors, &self.observations[observation as usize])
            }
        }
    }

    /// Returns the state after an event, and its effects.
    fn handle(
        &self,
        local: Id,
        event: Event,
    ) -> (ProcessState<P::Process>, Vec<Effect<P::Process>>) {
        let (p, ref before) = *self.locals.values[local as usize];
        let mut state = before.clone();
        let environment = &self.environment;
        let is_down = state.status.is_down();
        let mut handle = |event| environment.step(p, &mut state, &event);
        let effects = match event {
            Event::Receive(_) if is_down => Vec::new(),
            Event::Receive(id) => {
                handle(LocalEvent::Receive(self.message(id).from, self.content(id).clone()))
            }
            Event::Fire(id) => handle(LocalEvent::Fire(self.timer(id))),
            Event::Choose(option) => handle(LocalEvent::Choose(option)),
            Event::Request(id) => {
                handle(LocalEvent::Request(self.requests.values[id as usize].1.clone()))
            }
            Event::BecomeByzantine(behaviour) => handle(LocalEvent::BecomeByzantine(behaviour)),
            Event::Reboot => environment.reboot(p, &mut state),
            Event::Recover => environment.recover(p, &mut state),
            Event::Resume => {
                state.status = ProcessStatus::Up;
                Vec::new()
            }
            Event::Crash => {
                let semantics = self.rules.crash_semantics[p.0 as usize];
                let status = match semantics.recovery {
                    _ if self.rules.checks_liveness && !self.rules.recovers() => {
                        ProcessStatus::Stopped
                    }
                    Recovery::Never => ProcessStatus::Stopped,
                    Recovery::Stable | Recovery::Amnesia => ProcessStatus::Crashed,
                };
                state.crash(status, semantics.timers);
                Vec::new()
            }
        };
        (state, effects)
    }

    /// Returns the variants of a step with a restart after some number of its effects.
    fn restarts(
        &self,
        (local, event): (Id, Event),
        after: &ProcessState<P::Process>,
        effects: &[Effect<P::Process>],
    ) -> Vec<(u32, StepResult<P>)> {
        let (p, ref before) = *self.locals.values[local as usize];
        let may_restart = self.rules.budget.crashes > 0
            && self.rules.recovers()
            && self.rules.may_recover.contains(p)
            && self.local(local).may_crash
            && !before.status.is_down()
            && !matches!(event, Event::Reboot | Event::BecomeByzantine(_));
        if !may_restart {
            return Vec::new();
        }
        let restarts = self.environment.mid_step_crashes(p, (before, after), effects);
        let restart = |MidStepCrash { effects_done, state, mut effects }| {
            if self.rules.crash_semantics[p.0 as usize].outbound == CrashRetention::Lost {
                effects
                    .extract_if(..effects_done as usize, |it| matches!(it, Effect::Send { .. }))
                    .for_each(drop);
            }
            (effects_done, self.step_result((local, event), state, effects))
        };
        restarts.into_iter().take(u8::MAX.into()).map(restart).collect()
    }

    /// Returns each monitor's digest of some outputs and a local state.
    pub fn monitor_inputs(
        &self,
        outputs: &[<P::Process as Process>::Output],
        state: &ProcessState<P::Process>,
    ) -> Vec<Option<u128>> {
        let monitors = self.monitor_set(0).monitors.iter();
        monitors.map(|it| it.input_digest(outputs, state.local_state())).collect()
    }

    fn step_result(
        &self,
        (local, event): (Id, Event),
        state: ProcessState<P::Process>,
        effects: Vec<Effect<P::Process>>,
    ) -> StepResult<P> {
        let inputs = self.monitor_inputs(&outputs(&effects), &state);
        let turns_byzantine = matches!(event, Event::BecomeByzantine(_));
        let is_silent = !turns_byzantine && inputs.iter().all(Option::is_none);
        let faults = (state.status, state.byzantine.is_some(), turns_byzantine);
        let observation = digest_of(&(self.local(local).process, faults, inputs)) as u64;
        StepResult { state, effects, observation, is_silent }
    }

    fn compute_monitors(&self, monitors: Id, step: &Observation<P>) -> Computed<P> {
        let mut monitors = self.monitor_set(monitors).monitors.clone();
        let (p, ref state) = *self.locals.values[step.after as usize];
        for monitor in &mut monitors {
            step.outputs.iter().for_each(|output| monitor.on_output(0, p, output));
            if step.turns_byzantine {
                monitor.on_byzantine(0, p);
            }
            monitor.on_state(0, p, state.local_state());
        }
        let fingerprint = fingerprint::<P>(&monitors);
        match self.monitor_sets.id(fingerprint) {
            Some(id) => Computed::KnownMonitors(id),
            None => Computed::NewMonitors(self.evaluate_monitors(monitors, fingerprint)),
        }
    }

    fn evaluate_monitors(&self, monitors: Monitors<P>, fingerprint: u64) -> MonitorSet<P> {
        let (mut is_target, mut unmet) = (false, Vec::new());
        for (index, monitor) in monitors.iter().enumerate() {
            is_target |= self.is_searched[index]
                && self.environment.target.is_reached(monitor.as_ref()) == Some(true);
            if self.rules.requires_goal(monitor.as_ref())
                && monitor.is_goal_reached() == Some(false)
            {
                let is_stable = monitor.search_traits().goal == GoalKind::Stable;
                let waiting = monitor.waiting_processes();
                let parts = waiting.iter().map(Some).chain(waiting.is_empty().then_some(None));
                unmet.extend(parts.map(|process| Goal { monitor: index, process, is_stable }));
            }
        }
        MonitorSet { monitors, fingerprint, is_target, unmet }
    }

    pub fn insert(&mut self, miss: Miss, computed: Computed<P>) {
        self.evaluations += 1;
        match (miss, computed) {
            (Miss::Step { local, event }, Computed::Step(result, restarts)) => {
                let mut step = self.intern_step((local, event), result);
                for (effects_done, result) in restarts {
                    let restart = self.intern_step((local, event), result);
                    step.restarts.push((effects_done, self.steps.len() as Id));
                    self.steps.push(restart);
                }
                self.step_ids.get_or_insert(miss.key(), self.steps.len() as Id);
                self.steps.push(step);
            }
            (_, Computed::KnownMonitors(id)) => {
                _ = self.monitor_steps.get_or_insert(miss.key(), id)
            }
            (_, Computed::NewMonitors(set)) => {
                let id = self.monitor_sets.intern(set.fingerprint, || set);
                self.monitor_steps.get_or_insert(miss.key(), id);
            }
            (Miss::Monitors { .. }, Computed::Step(..)) => {
                unreachable!("a result belongs to its miss")
            }
        }
    }

    fn intern_step(
        &mut self,
        (before, event): (Id, Event),
        StepResult { state, effects, observation, is_silent }: StepResult<P>,
    ) -> Step {
        let process = self.locals.values[before as usize].0;
        let outputs = outputs(&effects);
        let (mut sent, mut timers_set) = (Vec::new(), Vec::new());
        for effect in effects {
            match effect {
                Effect::Send { to, message, .. } => {
                    let envelope = LinkMessage { from: process, to, message };
                    sent.extend(self.intern_sent(envelope, &state, state.behaviour().is_some()));
                }
                Effect::SetTimer { timer, from, to } => {
                    timers_set.push((self.intern_timer(timer), from.0, to.0));
                }
                _ => {}
            }
        }
        let after = self.intern_local(process, state);
        let next = match self.local(after).is_stopped {
            true => *self.stopped_locals[process.0 as usize].get_or_insert(after),
            false => after,
        };
        let next = self.representatives.get(next as usize).copied().unwrap_or(next);
        let has_output = !outputs.is_empty();
        let is_same = after == before || next == before && matches!(event, Event::Receive(_));
        let is_idle = is_same && sent.is_empty() && timers_set.is_empty() && !has_output;
        let turns_byzantine = matches!(event, Event::BecomeByzantine(_));
        let observation = self.observations.intern(observation, || Observation {
            after,
            outputs,
            turns_byzantine,
            is_silent,
        });
        Step {
            next,
            sent,
            timers_set,
            has_output,
            event,
            restarts: Vec::new(),
            observation,
            is_idle,
        }
    }

    pub fn intern_timer(&mut self, timer: <P::Process as Process>::Timer) -> Id {
        self.timers.intern(timer)
    }

    pub fn intern_request(&mut self, text: &str) -> Option<Id> {
        let input = self.protocol.parse_input(text).ok()?;
        Some(self.requests.intern((text.to_owned(), input)))
    }

    pub fn intern_local(&mut self, p: ProcessId, mut state: ProcessState<P::Process>) -> Id {
        self.has_timeouts |= state.timers.iter().any(|it| !P::Process::is_routine_timer(it.timer));
        if self.omits_timeouts {
            state.timers.retain(|it| P::Process::is_routine_timer(it.timer));
        }
        let id = self.locals.intern((p, state));
        if id as usize == self.local_infos.len() {
            let local = self.locals.values[id as usize].clone();
            let info = self.describe_local(p, &local.1);
            self.local_infos.push(info);
        }
        id
    }

    fn describe_local(&mut self, p: ProcessId, state: &ProcessState<P::Process>) -> LocalInfo {
        let (model, process) = (self.rules.model, &state.process);
        let has_roles = self.rules.has_timer_roles();
        let is_stopped = state.status == ProcessStatus::Stopped
            || state.status == ProcessStatus::Crashed && !self.rules.may_recover.contains(p);
        let mut timers = Vec::new();
        for timer in state.timers.iter().map(|it| it.timer).filter(|_| !is_stopped) {
            let role = if has_roles { process.timer_role(timer) } else { TimerRole::Timeout };
            let is_routine = P::Process::is_routine_timer(timer) || process.needs_timeout(timer);
            if role != TimerRole::Irrelevant {
                timers.push(TimerInfo { id: self.intern_timer(timer), role, is_routine });
            }
        }
        let offered = if has_roles { process.search_requests() } else { Vec::new() };
        let requests =
            offered.iter().filter_map(|it| Some((self.intern_request(&it.text)?, it.is_round)));
        LocalInfo {
            process: p,
            requests: requests.collect(),
            status: state.status,
            is_stopped,
            is_byzantine: state.behaviour().is_some() && model.byzantine > 0,
            may_crash: self.rules.may_crash.contains(p)
                && process.may_crash()
                && (state.byzantine.is_none() || !model.is_declared()),
            choice: state.choices.first().copied(),
            timers,
        }
    }

    pub fn intern_message(&mut self, envelope: LinkMessage<MessageOf<P>>) -> Id {
        let LinkMessage { from, to, .. } = envelope;
        let id = self.messages.intern(envelope);
        if id as usize == self.message_infos.len() {
            self.message_infos.push(MessageInfo { from, to, forgeries: None });
        }
        id
    }

    /// Interns a message, and its forged variants if `may_be_forged`. Returns `None` if its link is
    /// cut.
    pub fn intern_sent(
        &mut self,
        envelope: LinkMessage<MessageOf<P>>,
        sender: &ProcessState<P::Process>,
        may_be_forged: bool,
    ) -> Option<Id> {
        let LinkMessage { from, to, .. } = envelope;
        if !self.environment.is_connected(from, to) {
            return None;
        }
        let id = self.intern_message(envelope);
        if may_be_forged && self.rules.model.byzantine > 0 && self.message(id).forgeries.is_none() {
            let variants = self.forged_variants(from, &sender.process, self.content(id));
            let forgeries = variants.into_iter().map(|(message, changes)| Forgery {
                message: self.intern_message(LinkMessage { from, to, message }),
                changes,
            });
            self.message_infos[id as usize].forgeries = Some(forgeries.collect());
        }
        Some(id)
    }

    /// Interns the messages that each process can make up once it is Byzantine.
    pub fn intern_inventions(&mut self, run: &RunState<P>) -> Vec<Vec<Id>> {
        let configuration = run.engine().configuration();
        let Some(first) = configuration.get(ProcessId(0)).filter(|_| self.rules.inventions > 0)
        else {
            return Vec::new();
        };
        let fits_in_link = |text: &String| format!("send.0-0.{text}").parse::<Action>().is_ok();
        let (texts, n) =
            (first.process.invented_messages(), configuration.process_count() as usize);
        let stride = 1 + texts.len() * n * n / MAX_INVENTIONS;
        let texts = texts.into_iter().filter(fits_in_link).step_by(stride);
        let invented: Vec<_> = texts
            .filter_map(|text| first.process.parse_message(&text).map(|it| (text, it)))
            .collect();
        let mut all = vec![Vec::new(); n];
        for from in self.rules.may_be_byzantine.iter() {
            for to in configuration.process_ids().filter(|to| *to != from) {
                for (_, message) in &invented {
                    let envelope = LinkMessage { from, to, message: message.clone() };
                    all[from.0 as usize].extend(self.intern_sent(envelope, first, false));
                }
            }
        }
        self.invented = invented;
        all
    }

    /// Returns the action that sends a message of [`Self::intern_inventions`].
    pub fn invention_action(&self, id: Id) -> Option<Action> {
        let (text, _) = self.invented.iter().find(|(_, it)| it == self.content(id))?;
        Some(Action::Send(self.message(id).from, self.message(id).to, text.clone()))
    }

    /// Returns up to [`MAX_FORGERIES`] variants of a message, those with fewer changes first.
    #[allow(clippy::type_complexity, reason = "each variant is paired with its changed fields")]
    fn forged_variants(
        &self,
        from: ProcessId,
        sender: &P::Process,
        original: &MessageOf<P>,
    ) -> Vec<(MessageOf<P>, Vec<(&'static str, u32)>)> {
        let fields = P::Process::forgeable_fields(from, original);
        let changes: Vec<_> = fields.iter().flat_map(forged_values).collect();
        let mut all = vec![(original.clone(), Vec::<(&'static str, u32)>::new())];
        let mut index = 0;
        while index < all.len() {
            let (base, done) = all[index].clone();
            for &(field, value) in changes.iter().filter(|it| done.iter().all(|d| d.0 != it.0)) {
                if all.len() <= MAX_FORGERIES
                    && let Ok(forged) =
                        sender.forge(self.environment.context(from), &base, field, value)
                    && all.iter().all(|(known, _)| *known != forged)
                {
                    all.push((forged, [&done[..], &[(field, value)]].concat()));
                }
            }
            index += 1;
        }
        all.split_off(1)
    }
}

fn fingerprint<P: Protocol>(monitors: &Monitors<P>) -> u64 {
    digest_of(&monitors.iter().map(|it| it.fingerprint()).collect::<Vec<_>>()) as u64
}

fn outputs<P: Process>(effects: &[Effect<P>]) -> Vec<P::Output> {
    let output = |effect: &Effect<P>| match effect {
        Effect::Output(output) => Some(output.clone()),
        _ => None,
    };
    effects.iter().filter_map(output).collect()
}
