//! A simulated run that monitors one property and records its interventions.

use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{Intervention, Protocol, RunState};
use bivalent_engine::sim::{
    Action, Engine, FailureModel, MessageId, Process, ProcessId, ProcessSet, ProcessState,
    RecoveredState, Recovery, Schedule,
};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_session::{network_repairs, process_repairs};
use std::cell::Cell;
use std::rc::Rc;

/// The bytes of replicated logs that make a step twice as expensive.
const LOG_BYTES_PER_WORK: u64 = 10_000;

#[derive(Clone, Copy, Default)]
pub(super) struct Cost {
    pub steps: u64,
    pub work: u64,
}

#[derive(Clone)]
pub(super) struct Run {
    pub state: RunState<AnyProtocol>,
    pub interventions: Vec<Intervention>,
    /// The cost of this run and all its clones.
    cost: Rc<Cell<Cost>>,
}

impl Run {
    pub fn new(state: &RunState<AnyProtocol>, property: &str) -> Option<Self> {
        let monitor = state.monitors().iter().find(|it| it.name() == property)?;
        let state = state.with_only_monitor(monitor.clone());
        Some(Self { state, interventions: Vec::new(), cost: Rc::default() })
    }

    pub fn engine(&self) -> &Engine<AnyProcess> {
        self.state.engine()
    }

    pub fn monitor(&self) -> &dyn Monitor<AnyProcess> {
        self.state.monitors()[0].as_ref()
    }

    pub fn cost(&self) -> Cost {
        self.cost.get()
    }

    fn count_step(&self) {
        let all = self.engine().configuration();
        let logs: u64 = all.process_ids().map(|p| all.state_of(p).process.size().log).sum();
        let Cost { steps, work } = self.cost();
        self.cost.set(Cost { steps: steps + 1, work: work + 1 + logs / LOG_BYTES_PER_WORK });
    }

    pub fn step_count(&self) -> u32 {
        self.engine().step_count()
    }

    pub fn status(&self) -> VerdictStatus {
        self.monitor().status(self.engine())
    }

    pub fn is_satisfied(&self) -> bool {
        self.monitor().is_goal_reached().unwrap_or_else(|| self.status() == VerdictStatus::Holds)
    }

    pub fn processes(&self, is_wanted: impl Fn(&ProcessState<AnyProcess>) -> bool) -> ProcessSet {
        self.engine().configuration().processes_where(is_wanted)
    }

    pub fn messages(&self) -> impl Iterator<Item = MessageId> {
        self.engine().configuration().buffer.iter().map(|(_, it)| it.id)
    }

    /// Takes the next scheduled step. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        self.count_step();
        self.state.step()
    }

    /// Takes up to `steps` steps, until `is_done`. Returns true if that happened.
    pub fn run_until(&mut self, steps: u32, mut is_done: impl FnMut(&Self) -> bool) -> bool {
        is_done(self) || (0..steps).map_while(|_| self.step().then(|| is_done(self))).any(|it| it)
    }

    pub fn run(&mut self, steps: u32) {
        self.run_until(steps, |_| false);
    }

    /// Applies an action if it is possible, and returns true if it was.
    pub fn act(&mut self, action: Action) -> bool {
        let typed = action.clone().try_map_input(|text| self.state.protocol().parse_input(&text));
        let Some(typed) = typed.ok().filter(|it| self.engine().check_action(it).is_ok()) else {
            return false;
        };
        self.count_step();
        self.state.intervene(typed);
        self.interventions.push(Intervention { step: self.step_count(), action });
        true
    }

    /// Crashes `p` permanently, unless its failure model forbids that. Of its messages in transit,
    /// only the first `sent` arrive, as if the crash had interrupted a broadcast.
    pub fn stop(&mut self, p: ProcessId, sent: usize) {
        let may_recover = self.engine().crash_semantics_of(p).recovery != Recovery::Never;
        if may_recover {
            let is_free = self.engine().failure_model_of(p) == FailureModel::Any;
            if !(is_free && self.act(Action::SetFailures(p, FailureModel::Stop))) {
                return;
            }
        }
        if self.act(Action::Crash(p)) {
            let mut own: Vec<_> = self.messages().filter(|id| id.from == p).collect();
            own.sort_unstable();
            own.into_iter().skip(sent).for_each(|id| _ = self.act(Action::Drop(id)));
        }
    }

    /// Ends partitions and pauses, and restarts the processes that can recover.
    pub fn reconnect(&mut self) {
        for repair in process_repairs(self.engine(), Some(RecoveredState::Stable)) {
            self.act(repair);
        }
    }

    /// Ends every fault that can end. Clocks keep drifting.
    pub fn stabilize(&mut self) {
        let engine = self.engine();
        let doomed =
            engine.configuration().process_ids().filter(|p| engine.planned_crash(*p).is_some());
        let actions: Vec<_> = network_repairs(engine)
            .into_iter()
            .chain(doomed.flat_map(|p| [Action::Resume(p), Action::Crash(p)]))
            .chain((!engine.is_timed()).then_some(Action::SetSchedule(Schedule::Timed)))
            .collect();
        actions.into_iter().for_each(|action| _ = self.act(action));
        self.reconnect();
    }
}
