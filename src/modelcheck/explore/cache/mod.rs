//! The steps of processes and monitors, on interned states. Every exhaustive search takes its steps here.
//!
//! A lookup only reads, and reports a [`Miss`]. Computing a miss also only reads, so threads can
//! share both. Ids depend only on the order in which results are inserted.

mod byzantine;
mod miss;
mod monitors;
mod steps;

pub use miss::{Event, Miss};
pub use monitors::{Goal, MonitorSet};

use super::environment::Environment;
use super::id_map::{IdMap, KeyedList};
use super::interner::Interner;
use super::moves::LinkMessage;
use super::requests::Request;
use super::rules::Rules;
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{Process, ProcessId, ProcessState, ProcessStatus, TimerRole};
use bivalent_statespace::Id;
use monitors::fingerprint;
use steps::StepResult;

/// The approximate sizes of a cached step and of a copy of a monitor, in bytes.
const BYTES_PER_STEP: u64 = 160;
const BYTES_PER_MONITOR: u64 = 500;

type ProcessOf<P> = <P as Protocol>::Process;
pub type MessageOf<P> = <ProcessOf<P> as Process>::Message;
type Monitors<P> = Vec<Box<dyn Monitor<ProcessOf<P>>>>;

/// The result for a [`Miss`], before it is interned.
pub enum Computed<P: Protocol> {
    /// A step, and its variants with a crash after some number of effects.
    Step(StepResult<P>, Vec<(u32, StepResult<P>)>),
    KnownMonitors(Id),
    NewMonitors(MonitorSet<P>),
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
    /// The variants of this step that end in a crash, each with its number of effects.
    pub crashes: Vec<(u32, Id)>,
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
    /// True once [`Self::take_step`] has met a step that a crash could tear apart.
    pub has_torn_steps: bool,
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
            has_torn_steps: false,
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
            self.fill(miss);
            self.step_process(local, event)
        })
    }

    /// Returns the outputs of a step, or others that look the same to the monitors.
    pub fn outputs(&self, step: &Step) -> &[<P::Process as Process>::Output] {
        &self.observations[step.observation as usize].outputs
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
        let mut offered = Vec::new();
        if has_roles {
            offered = process.search_requests();
            offered.extend(self.searched_monitors().flat_map(|it| it.search_requests(process)));
        }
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
}
