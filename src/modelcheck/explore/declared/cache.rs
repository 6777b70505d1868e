//! The interned parts of global states, and the cached steps of processes and monitors.
//!
//! A lookup only reads, and reports a [`Miss`]. Computing a miss also only reads, so threads can
//! share both. Ids depend only on the order in which results are inserted.

use super::fairness::Goal;
use super::id_map::IdMap;
use super::rules::Rules;
use crate::explore::environment::{Environment, MidStepCrash};
use crate::explore::forgery::forged_values;
use crate::explore::interner::Interner;
use crate::explore::moves::LinkMessage;
use bivalent_engine::check::{GoalKind, Monitor};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    Action, CrashRetention, Effect, LocalEvent, Process, ProcessId, ProcessState, ProcessStatus,
    Recovery, TimerRole, Timing, digest_of,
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Event {
    Receive(Id),
    Fire(Id),
    Choose(u32),
    Request(Id),
    Crash,
    Recover,
    Resume,
    BecomeByzantine,
}

/// A result that is not in the cache yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Miss {
    Step { local: Id, event: Event },
    Monitors { monitors: Id, step: Id },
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
                Event::BecomeByzantine => (local, 7, 0),
            },
            Self::Monitors { monitors, step } => (monitors, 8, step),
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
            7 => Event::BecomeByzantine,
            _ => return Self::Monitors { monitors: row, step: column },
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
    NewMonitors(u64, MonitorSet<P>),
}

pub struct StepResult<P: Protocol> {
    state: ProcessState<P::Process>,
    effects: Vec<Effect<P::Process>>,
    /// A hash of everything that the monitors can observe of the step.
    observation: u64,
}

/// The facts about a local state that decide which moves are enabled.
pub struct LocalInfo {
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
pub struct Step<P: Protocol> {
    process: ProcessId,
    after: Id,
    /// The local state that enters the global state. All stopped states of a process share one,
    /// because only the monitors can tell them apart.
    pub next: Id,
    pub sent: Vec<Id>,
    /// The timers that the step sets, each with its minimum and maximum duration.
    pub timers_set: Vec<(Id, u64, u64)>,
    outputs: Vec<<P::Process as Process>::Output>,
    pub event: Event,
    /// The steps that result from a restart before a disk write, each with its number of effects.
    pub restarts: Vec<(u32, Id)>,
    /// The first step that looked the same to the monitors.
    representative: Id,
    /// True if the step changes nothing.
    pub is_idle: bool,
}

/// A state of all monitors.
pub struct MonitorSet<P: Protocol> {
    pub monitors: Monitors<P>,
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
    messages: Interner<LinkMessage<MessageOf<P>>>,
    message_infos: Vec<MessageInfo>,
    timers: Interner<<P::Process as Process>::Timer>,
    requests: Interner<(String, <P::Process as Process>::Input)>,
    steps: Vec<Step<P>>,
    step_ids: IdMap,
    observations: IdMap,
    monitor_sets: Vec<MonitorSet<P>>,
    monitor_ids: IdMap,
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

fn intern<T: std::hash::Hash>(interner: &mut Interner<T>, value: T) -> Id {
    let next = interner.values.len() as Id;
    interner.intern(value, |_| next)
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
            let is_assumed = monitor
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
            observations: IdMap::default(),
            monitor_sets: Vec::new(),
            monitor_ids: IdMap::default(),
            monitor_steps: IdMap::default(),
            is_searched,
            assumptions,
            evaluations: 0,
            invented: Vec::new(),
        };
        cache.monitor_ids.get_or_insert(fingerprint::<P>(&monitors), 0);
        cache.monitor_sets.push(cache.evaluate_monitors(monitors));
        cache
    }

    /// The approximate memory use in bytes, identical on every platform.
    pub fn bytes(&self) -> u64 {
        let monitors = (self.monitor_sets.len() * self.is_searched.len()) as u64;
        let maps = [&self.step_ids, &self.observations, &self.monitor_ids, &self.monitor_steps];
        self.locals.bytes
            + self.messages.bytes
            + self.steps.len() as u64 * BYTES_PER_STEP
            + monitors * BYTES_PER_MONITOR
            + maps.into_iter().map(IdMap::bytes).sum::<u64>()
    }

    pub fn local(&self, id: Id) -> &LocalInfo {
        &self.local_infos[id as usize]
    }

    pub fn message(&self, id: Id) -> &MessageInfo {
        &self.message_infos[id as usize]
    }

    pub fn content(&self, id: Id) -> &MessageOf<P> {
        &self.messages.values[id as usize].message
    }

    pub fn forgeries(&self, id: Id) -> &[Forgery] {
        self.message(id).forgeries.as_deref().unwrap_or_default()
    }

    pub fn timer(&self, id: Id) -> <P::Process as Process>::Timer {
        *self.timers.values[id as usize]
    }

    pub fn request_text(&self, id: Id) -> &str {
        &self.requests.values[id as usize].0
    }

    pub fn step(&self, id: Id) -> &Step<P> {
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

    /// Returns the id of the monitor set after a step.
    pub fn observe(&self, monitors: Id, step: Id) -> Result<Id, Miss> {
        let miss = Miss::Monitors { monitors, step: self.step(step).representative };
        self.monitor_steps.get(miss.key()).ok_or(miss)
    }

    pub fn compute(&self, miss: Miss) -> Computed<P> {
        match miss {
            Miss::Step { local, event } => self.compute_step(local, event),
            Miss::Monitors { monitors, step } => self.compute_monitors(monitors, self.step(step)),
        }
    }

    fn compute_step(&self, local: Id, event: Event) -> Computed<P> {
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
            Event::BecomeByzantine => handle(LocalEvent::BecomeByzantine(0)),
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
        let may_restart = self.rules.budget.crashes > 0
            && self.rules.recovers()
            && self.rules.may_recover.contains(p)
            && self.local(local).may_crash
            && !is_down;
        let restarts = if may_restart {
            environment.mid_step_crashes(p, (before, &state), &effects)
        } else {
            Vec::new()
        };
        let restart = |MidStepCrash { effects_done, state, mut effects }| {
            if self.rules.crash_semantics[p.0 as usize].outbound == CrashRetention::Lost {
                effects
                    .extract_if(..effects_done as usize, |it| matches!(it, Effect::Send { .. }))
                    .for_each(drop);
            }
            (effects_done, self.step_result((p, event), state, effects))
        };
        let restarts = restarts.into_iter().take(u8::MAX.into()).map(restart).collect();
        Computed::Step(self.step_result((p, event), state, effects), restarts)
    }

    fn step_result(
        &self,
        (p, event): (ProcessId, Event),
        state: ProcessState<P::Process>,
        effects: Vec<Effect<P::Process>>,
    ) -> StepResult<P> {
        let outputs = outputs(&effects);
        let monitors = self.monitor_set(0).monitors.iter();
        let inputs: Vec<_> =
            monitors.map(|it| it.input_digest(&outputs, state.local_state())).collect();
        let faults = (state.status, state.byzantine.is_some(), event == Event::BecomeByzantine);
        let observation = digest_of(&(p, faults, inputs)) as u64;
        StepResult { state, effects, observation }
    }

    fn compute_monitors(&self, monitors: Id, step: &Step<P>) -> Computed<P> {
        let mut monitors = self.monitor_set(monitors).monitors.clone();
        let state = self.locals.values[step.after as usize].1.local_state();
        for monitor in &mut monitors {
            step.outputs.iter().for_each(|output| monitor.on_output(0, step.process, output));
            if step.event == Event::BecomeByzantine {
                monitor.on_byzantine(0, step.process);
            }
            monitor.on_state(0, step.process, state);
        }
        let fingerprint = fingerprint::<P>(&monitors);
        match self.monitor_ids.get(fingerprint) {
            Some(id) => Computed::KnownMonitors(id),
            None => Computed::NewMonitors(fingerprint, self.evaluate_monitors(monitors)),
        }
    }

    fn evaluate_monitors(&self, monitors: Monitors<P>) -> MonitorSet<P> {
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
        MonitorSet { monitors, is_target, unmet }
    }

    pub fn insert(&mut self, miss: Miss, computed: Computed<P>) {
        self.evaluations += 1;
        match (miss, computed) {
            (Miss::Step { local, event }, Computed::Step(result, restarts)) => {
                let id = self.intern_step((local, event), result);
                for (effects_done, result) in restarts {
                    let restart = self.intern_step((local, event), result);
                    self.steps[id as usize].restarts.push((effects_done, restart));
                }
                self.step_ids.get_or_insert(miss.key(), id);
            }
            (_, Computed::KnownMonitors(id)) => {
                _ = self.monitor_steps.get_or_insert(miss.key(), id)
            }
            (_, Computed::NewMonitors(fingerprint, set)) => {
                let next = self.monitor_sets.len() as Id;
                let id = self.monitor_ids.get_or_insert(fingerprint, next);
                if id == next {
                    self.monitor_sets.push(set);
                }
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
        StepResult { state, effects, observation }: StepResult<P>,
    ) -> Id {
        let id = self.steps.len() as Id;
        let representative = self.observations.get_or_insert(observation, id);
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
        let is_idle =
            after == before && sent.is_empty() && timers_set.is_empty() && outputs.is_empty();
        self.steps.push(Step {
            process,
            after,
            next,
            sent,
            timers_set,
            outputs,
            event,
            restarts: Vec::new(),
            representative,
            is_idle,
        });
        id
    }

    pub fn intern_timer(&mut self, timer: <P::Process as Process>::Timer) -> Id {
        intern(&mut self.timers, timer)
    }

    pub fn intern_request(&mut self, text: &str) -> Option<Id> {
        let input = self.protocol.parse_input(text).ok()?;
        Some(intern(&mut self.requests, (text.to_owned(), input)))
    }

    pub fn intern_local(&mut self, p: ProcessId, state: ProcessState<P::Process>) -> Id {
        let id = intern(&mut self.locals, (p, state));
        if id as usize == self.local_infos.len() {
            let local = self.locals.values[id as usize].clone();
            let info = self.describe_local(p, &local.1);
            self.local_infos.push(info);
        }
        id
    }

    fn describe_local(&mut self, p: ProcessId, state: &ProcessState<P::Process>) -> LocalInfo {
        let (model, process) = (self.rules.model, &state.process);
        let has_roles = model.rounds > 0 || model.timing == Timing::AccurateTimeouts;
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
            requests: requests.collect(),
            status: state.status,
            is_stopped,
            is_byzantine: state.behaviour().is_some() && model.byzantine > 0,
            may_crash: self.rules.may_crash.contains(p)
                && process.may_crash()
                && state.byzantine.is_none(),
            choice: state.choices.first().copied(),
            timers,
        }
    }

    fn intern_message(&mut self, envelope: LinkMessage<MessageOf<P>>) -> Id {
        let LinkMessage { from, to, .. } = envelope;
        let id = intern(&mut self.messages, envelope);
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
        if may_be_forged && self.message(id).forgeries.is_none() {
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
