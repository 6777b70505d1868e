//! Computes the steps of processes, and interns their results.

use super::{Cache, Computed, Event, Miss, Observation, Step};
use crate::explore::moves::LinkMessage;
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Effect, LocalEvent, Process, ProcessState, ProcessStatus, digest_of};
use bivalent_statespace::Id;
use std::borrow::Cow;

pub struct StepResult<P: Protocol> {
    state: ProcessState<P::Process>,
    effects: Vec<Effect<P::Process>>,
    /// A hash of everything that the monitors can observe of the step.
    observation: u64,
    is_silent: bool,
}

impl<P: Protocol> Cache<P> {
    /// Returns a step and its variants with a crash, for a caller that stores them itself. With
    /// `skips_ignored`, returns `None` if the process ignores the event.
    pub fn take_step(
        &mut self,
        local: Id,
        event: Event,
        skips_ignored: bool,
    ) -> Option<(Step, Vec<(u32, Step)>)> {
        self.evaluations += 1;
        let (state, effects) = self.handle(local, event);
        let is_ignored = effects.iter().all(|it| matches!(it, Effect::Ignored(_)));
        if skips_ignored && is_ignored && state == *self.process_state(local) {
            return None;
        }
        let crashes = self.crashes((local, event), &state, &effects);
        if !self.has_torn_steps && event != Event::Reboot {
            self.has_torn_steps = !self.crash_points((local, event), &state, &effects).is_empty();
        }
        let step =
            self.intern_step((local, event), self.step_result((local, event), state, effects));
        let intern =
            |(effects_done, result)| (effects_done, self.intern_step((local, event), result));
        Some((step, crashes.into_iter().map(intern).collect()))
    }

    pub fn compute(&self, miss: Miss) -> Computed<P> {
        match miss {
            Miss::Step { local, event } => {
                let (state, effects) = self.handle(local, event);
                let crashes = self.crashes((local, event), &state, &effects);
                Computed::Step(self.step_result((local, event), state, effects), crashes)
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
                environment.crash(p, &mut state);
                self.stop_unless_recovering(&mut state);
                Vec::new()
            }
        };
        (state, effects)
    }

    /// Makes a crash permanent if this search for a missed goal injects only those.
    fn stop_unless_recovering(&self, state: &mut ProcessState<P::Process>) {
        if self.rules.checks_liveness && !self.rules.recovers() {
            state.status = ProcessStatus::Stopped;
        }
    }

    /// Returns the numbers of effects after which a crash may interrupt a step.
    fn crash_points(
        &self,
        (local, event): (Id, Event),
        after: &ProcessState<P::Process>,
        effects: &[Effect<P::Process>],
    ) -> Vec<u32> {
        let info = self.local(local);
        if !info.may_crash || effects.len() < 2 || matches!(event, Event::BecomeByzantine(_)) {
            return Vec::new();
        }
        let stable = &self.state_before((local, event)).stable;
        self.environment.crash_points(info.process, (stable, &after.process), effects)
    }

    /// Returns the state to which the effects of a step apply.
    fn state_before(&self, (local, event): (Id, Event)) -> Cow<'_, ProcessState<P::Process>> {
        let (p, ref state) = *self.locals.values[local as usize];
        match event {
            Event::Reboot | Event::Recover => Cow::Owned(self.environment.before_restart(p, state)),
            _ => Cow::Borrowed(state),
        }
    }

    /// Returns the variants of a step that end in a crash, each with its number of effects.
    fn crashes(
        &self,
        (local, event): (Id, Event),
        after: &ProcessState<P::Process>,
        effects: &[Effect<P::Process>],
    ) -> Vec<(u32, StepResult<P>)> {
        // A reboot has spent one crash already.
        if self.rules.budget.crashes <= u8::from(event == Event::Reboot) {
            return Vec::new();
        }

        let (p, before) = (self.local(local).process, self.state_before((local, event)));
        let fired = if let Event::Fire(id) = event { Some(self.timer(id)) } else { None };
        let crash = |count: u32| {
            let done = &effects[..count as usize];
            let mut state = self.environment.crash_during(p, (&before, after), fired, done);
            self.stop_unless_recovering(&mut state);
            (count, self.step_result((local, event), state, done.to_vec()))
        };
        self.crash_points((local, event), after, effects).into_iter().map(crash).collect()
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

    /// Computes a missing result, and stores it.
    pub fn fill(&mut self, miss: Miss) {
        self.insert(miss, self.compute(miss));
    }

    pub fn insert(&mut self, miss: Miss, computed: Computed<P>) {
        self.evaluations += 1;
        match (miss, computed) {
            (Miss::Step { local, event }, Computed::Step(result, crashes)) => {
                let mut step = self.intern_step((local, event), result);
                for (effects_done, result) in crashes {
                    let torn = self.intern_step((local, event), result);
                    step.crashes.push((effects_done, self.steps.len() as Id));
                    self.steps.push(torn);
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
                    // Even the shortest timer waits for the messages in transit.
                    let earliest = from.0.max(1);
                    timers_set.push((self.intern_timer(timer), earliest, to.0.max(earliest)));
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
            crashes: Vec::new(),
            observation,
            is_idle,
        }
    }
}

fn outputs<P: Process>(effects: &[Effect<P>]) -> Vec<P::Output> {
    let output = |effect: &Effect<P>| match effect {
        Effect::Output(output) => Some(output.clone()),
        _ => None,
    };
    effects.iter().filter_map(output).collect()
}
