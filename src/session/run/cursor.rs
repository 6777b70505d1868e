//! A copy of a run at one step, without a log, and the questions that an outcome asks of it.

use super::Run;
use bivalent_engine::check::{GoalKind, Monitor, Value, VerdictStatus};
use bivalent_engine::run::{
    Epoch, Goal, IdSpace, Intervention, MAX_INTERVENTIONS, MAX_STEPS, OverlayEvent, Protocol,
    ProtocolText, Purpose, RunState, Scenario, Standing, random_faults,
};
use bivalent_engine::sim::{
    Action, Engine, ObservedEffect, Observer, ProcessId, ProcessSet, ProcessState, ProcessStatus,
    Time,
};
use bivalent_protocols::parts::ID_SPACES;
use bivalent_protocols::{AnyProcess, AnyProtocol, AnyReason};
use bivalent_wire::RoleKind;
use bivalent_wire::property::{CLOCK_CONDITION, NO_FAULT, PROGRESS, TERMINATION, is_assumption};
use bivalent_wire::words::Language;
use std::sync::Arc;

/// The effects of a step that an outcome depends on.
#[derive(Clone, Default)]
pub(crate) struct Effects {
    /// True if the step was an intervention that is not possible.
    pub is_refused: bool,
    /// The reason why the process ignored or rejected the event.
    pub ignored: Option<AnyReason>,
    /// The value that was decided or read.
    pub value: Option<Value>,
    pub proposed: Option<Value>,
    /// The process that has given up its ballot, because it has no value to propose.
    pub lacks_value: Option<ProcessId>,
    /// The process that has decided, with its last value. For a replica that has executed a
    /// client's request, that is the sequence number.
    pub decided: Option<(ProcessId, Value)>,
    pub ends_lookup: bool,
    /// The sender and the receiver of an overlay's request that has timed out.
    pub timeout: Option<(ProcessId, ProcessId)>,
}

/// A process in one of its terms, views or rounds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Tenure {
    pub process: ProcessId,
    pub epoch: Option<Epoch>,
}

/// A run at one step. It takes the same steps as a replay of its scenario.
#[derive(Clone)]
pub(crate) struct Cursor {
    pub state: RunState<AnyProtocol>,
    pub scenario: Arc<Scenario>,
    pub goal: Goal,
    pub effects: Effects,
    random_faults: Arc<Vec<Intervention>>,
}

/// True if the monitor checks that a protocol achieves its purpose.
pub(crate) fn is_goal(monitor: &dyn Monitor<AnyProcess>, purpose: Purpose) -> bool {
    match purpose {
        Purpose::Lookup => false,
        Purpose::Properties => {
            monitor.is_goal_reached().is_some()
                && monitor.search_traits().goal != GoalKind::Reachable
        }
        Purpose::Decision => monitor.name() == TERMINATION,
        Purpose::Log | Purpose::Requests => matches!(monitor.name(), TERMINATION | PROGRESS),
    }
}

impl Cursor {
    /// Copies a run at a step, without its later interventions.
    pub fn at(run: &Run, step: u32) -> Self {
        let mut scenario = run.scenario().clone();
        let Scenario { seed, processes, random_fault_count, crashes, .. } = scenario;
        let faults = random_faults(seed, processes, random_fault_count, crashes.recovery);
        let state = run.machine().nearest_state(step).clone();
        let mut cursor = Self {
            goal: state.protocol().goal(&scenario, state.engine()),
            state,
            scenario: Arc::new(scenario.clone()),
            effects: Effects::default(),
            random_faults: Arc::new(faults),
        };
        cursor.seek(step);
        scenario.interventions.retain(|intervention| intervention.step <= step);
        Self { scenario: Arc::new(scenario), ..cursor }
    }

    /// Copies a run at its current step, without its later interventions.
    pub fn here(run: &Run) -> Self {
        Self::at(run, run.current_step())
    }

    /// Returns a copy that will take the same steps as `later` did.
    pub fn following(&self, later: &Self) -> Self {
        Self { scenario: later.scenario.clone(), ..self.clone() }
    }

    /// Replays the run up to this step with a log.
    pub fn replay(&self) -> Option<Box<Run>> {
        Run::replay(self.scenario_here())
    }

    /// Returns the scenario that opens at this step.
    pub fn scenario_here(&self) -> Scenario {
        Scenario { at: self.step(), ..(*self.scenario).clone() }
    }

    /// Returns the step of the last intervention or random fault.
    pub fn last_planned_step(&self) -> u32 {
        let last_fault = self.random_faults.last().map_or(0, |fault| fault.step);
        self.scenario.last_intervention_step().max(last_fault)
    }

    /// Takes one step. Returns false if there is none.
    pub fn advance(&mut self) -> bool {
        let (step, protocol) = (self.step() + 1, self.protocol());
        if step > MAX_STEPS || self.engine().memory_overrun().is_some() {
            return false;
        }
        let planned_in = |all: &[Intervention]| {
            let index = all.binary_search_by_key(&step, |it| it.step).ok()?;
            Some(all[index].action.clone())
        };
        let planned = planned_in(&self.scenario.interventions).or(planned_in(&self.random_faults));
        let action =
            planned.and_then(|it| it.try_map_input(|text| protocol.parse_input(&text)).ok());
        let is_refused =
            action.as_ref().is_some_and(|action| self.engine().check_action(action).is_err());
        let may_idle = step < self.last_planned_step();
        let take = |engine: &mut Engine<AnyProcess>, observer: &mut dyn Observer<AnyProcess>| {
            if let Some(action) = action {
                engine.intervene(action, observer);
            } else if !engine.step(observer) && may_idle {
                engine.take_idle_step(observer);
            }
        };
        let mut effects = Effects { is_refused, ..Effects::default() };
        self.state.step_with(take, &mut |effect| match effect {
            ObservedEffect::Ignored(p, reason) | ObservedEffect::Rejected(p, reason) => {
                if protocol.is_lack_of_value(reason) {
                    effects.lacks_value = Some(*p);
                }
                effects.ignored = Some((*reason).clone());
            }
            ObservedEffect::Output(p, output) => {
                effects.value = protocol.final_value(output).or(effects.value);
                let (decided, proposed) = protocol.values(output);
                effects.decided = decided.map(|value| (*p, value)).or(effects.decided);
                effects.proposed = proposed.or(effects.proposed);
                match protocol.overlay().and_then(|overlay| overlay.event(output)) {
                    Some(OverlayEvent::Finished(_)) => effects.ends_lookup = true,
                    Some(OverlayEvent::Timeout(suspect)) => effects.timeout = Some((*p, suspect)),
                    _ => {}
                }
            }
            _ => {}
        });
        self.effects = effects;
        // The members of a log can change, and its quorum with them.
        if self.goal.purpose == Purpose::Log {
            self.goal = protocol.goal(&self.scenario, self.engine());
        }
        self.step() == step
    }

    pub fn seek(&mut self, step: u32) {
        while self.step() < step && self.advance() {}
    }

    /// Returns a copy after these actions, which replace all later interventions. `None` if one is
    /// not possible.
    pub fn after(&self, actions: &[Action]) -> Option<Self> {
        let mut next = self.clone();
        for action in actions {
            let step = next.step() + 1;
            let interventions = &mut Arc::make_mut(&mut next.scenario).interventions;
            interventions.retain(|intervention| intervention.step < step);
            interventions.push(Intervention { step, action: action.clone() });
            if interventions.len() > MAX_INTERVENTIONS || !next.advance() || next.effects.is_refused
            {
                return None;
            }
        }
        Some(next)
    }
}

/// Methods that inspect the current step.
impl Cursor {
    pub fn protocol(&self) -> AnyProtocol {
        *self.state.protocol()
    }

    pub fn engine(&self) -> &Engine<AnyProcess> {
        self.state.engine()
    }

    pub fn step(&self) -> u32 {
        self.engine().step_count()
    }

    pub fn now(&self) -> Time {
        self.engine().now()
    }

    pub fn processes(&self, is_wanted: impl Fn(&ProcessState<AnyProcess>) -> bool) -> ProcessSet {
        self.engine().configuration().processes_where(is_wanted)
    }

    /// True if the run is about logical clocks.
    pub fn has_logical_clocks(&self) -> bool {
        self.state.monitors().first().is_some_and(|monitor| monitor.name() == CLOCK_CONDITION)
    }

    /// Returns the identifiers of an overlay's nodes. It is inlined so that engines without overlays
    /// omit the code that uses the result.
    #[inline(always)]
    pub fn id_space(&self) -> Option<IdSpace> {
        if !ID_SPACES.is_linked() {
            return None;
        }
        self.protocol().id_space(self.scenario.processes, &self.scenario.settings)
    }

    /// Returns the processes that are up and have never been Byzantine.
    pub fn running(&self) -> ProcessSet {
        self.processes(|state| state.status == ProcessStatus::Up && state.byzantine.is_none())
    }

    /// Returns the running processes whose messages have an extra delay.
    pub fn slow(&self) -> ProcessSet {
        let lagging: ProcessSet = self.engine().network().lags.keys().copied().collect();
        lagging.intersection(self.running())
    }

    pub fn goal_monitors(&self) -> impl Iterator<Item = &dyn Monitor<AnyProcess>> {
        let monitors = self.state.monitors().iter().map(Box::as_ref);
        monitors.filter(|monitor| is_goal(*monitor, self.goal.purpose))
    }

    /// Returns the running processes that wait. All wait for a property of the whole system.
    pub fn waiting(&self) -> ProcessSet {
        let running = self.running();
        let waiting_for = |monitor: &dyn Monitor<AnyProcess>| match monitor.waiting_processes() {
            named if self.goal.purpose != Purpose::Properties || !named.is_empty() => named,
            _ if monitor.is_goal_reached() == Some(false) => running,
            none => none,
        };
        let waiting =
            self.goal_monitors().map(waiting_for).fold(ProcessSet::default(), ProcessSet::union);
        waiting.intersection(running)
    }

    /// Returns the indices of the guarantees that are violated.
    pub fn violated(&self) -> Vec<usize> {
        let monitors = self.state.monitors();
        let is_violated = |index: &usize| {
            let monitor = &monitors[*index];
            // The status of a built-in liveness property is costly, and never a violation.
            let can_fail = match monitor.name() {
                TERMINATION | PROGRESS => monitor.is_violated().is_some(),
                name => !is_assumption(name) && name != NO_FAULT,
            };
            can_fail
                && monitor.status(self.engine()) == VerdictStatus::Violated
                && !monitor.search_traits().is_on_request
        };
        (0..monitors.len()).filter(is_violated).collect()
    }

    /// Returns the index of a property that the algorithm does not promise, and that has failed
    /// since `before`. The run can go on from such a failure, so it decides only one outcome.
    pub fn unpromised_failure_since(&self, before: &Self) -> Option<usize> {
        self.state.monitors().iter().zip(before.state.monitors()).position(|(now, before)| {
            now.search_traits().is_on_request && now.is_violated() != before.is_violated()
        })
    }

    pub fn decision(&self, p: ProcessId) -> Option<Value> {
        let state = self.engine().configuration().state_of(p);
        let n = self.scenario.processes;
        self.protocol().process_summary(&state.process, &state.stable, n, Language::English).decided
    }

    /// Returns the decision of a running process.
    pub fn decided_value(&self) -> Option<Value> {
        self.running().iter().find_map(|p| self.decision(p))
    }

    pub fn standing(&self, p: ProcessId) -> Standing {
        let process = &self.engine().configuration().state_of(p).process;
        self.protocol().standing(process, p, self.scenario.processes)
    }

    pub fn tenure(&self, process: ProcessId) -> Tenure {
        Tenure { process, epoch: self.standing(process).epoch }
    }

    pub fn leads(&self, p: ProcessId) -> bool {
        self.standing(p).has_role(RoleKind::Leader)
    }

    /// Returns the leader of the latest term or view among the processes that are up.
    pub fn leader(&self) -> Option<Tenure> {
        let up = self.processes(|state| state.status == ProcessStatus::Up);
        let leaders = up.iter().filter(|p| self.leads(*p));
        leaders.map(|p| self.tenure(p)).max_by_key(|leader| leader.epoch)
    }
}
