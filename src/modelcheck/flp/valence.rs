//! Estimates the valence of a configuration by simulating it to a decision, once with each process
//! paused and once with none.

use super::DecisionObserver;
use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, ProcessStatus};

/// The process that is paused from now on, if any. It takes no steps and keeps its state; messages
/// to it wait.
pub type SilentProcess = Option<ProcessId>;

/// The maximum number of steps simulated while waiting for a decision.
const MAX_STEPS_TO_DECISION: u32 = 400;

/// The maximum number of steps that `run_to_critical_step` takes.
const MAX_STEPS_TO_CRITICAL: u32 = 100;

/// The predicted decision: the first value decided if `silent` is paused from now on and no other
/// fault occurs. `value` is `None` if no process decides within `MAX_STEPS_TO_DECISION` steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PredictedDecision {
    pub silent: SilentProcess,
    pub value: Option<Value>,
}

/// The estimated valence of a configuration (the values that can still be decided): one predicted
/// decision for each choice of a process to pause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Valence(pub Vec<PredictedDecision>);

impl Valence {
    pub fn estimate<P: ProtocolText>(protocol: &P, engine: &Engine<P::Process>) -> Self {
        let future =
            |silent| PredictedDecision { silent, value: first_decision(protocol, engine, silent) };
        Self(silent_choices(engine).map(future).collect())
    }

    /// True if at least two different values can still be decided.
    pub fn is_bivalent(&self) -> bool {
        let mut values = self.0.iter().filter_map(|future| future.value);
        let first = values.next();
        values.any(|value| Some(value) != first)
    }
}

fn silent_choices<P: Process>(engine: &Engine<P>) -> impl Iterator<Item = SilentProcess> + use<P> {
    [None].into_iter().chain(engine.configuration().process_ids().map(Some))
}

/// Returns the actions that pause `silent` and resume all other processes.
pub fn actions_to_pause_only<P: Process, I>(
    engine: &Engine<P>,
    silent: SilentProcess,
) -> Vec<Action<I>> {
    let status = |p| engine.configuration().state_of(p).status;
    let others = engine.configuration().process_ids().filter(|p| Some(*p) != silent);
    let resumed = others.filter(|p| status(*p) == ProcessStatus::Paused).map(Action::Resume);
    let paused = silent.filter(|p| status(*p) == ProcessStatus::Up).map(Action::Pause);
    resumed.chain(paused).collect()
}

fn first_decision<P: ProtocolText>(
    protocol: &P,
    engine: &Engine<P::Process>,
    silent: SilentProcess,
) -> Option<Value> {
    let mut run = engine.clone();
    let mut observer = DecisionObserver::new(protocol, 0);
    actions_to_pause_only(engine, silent)
        .into_iter()
        .for_each(|action| run.intervene(action, &mut observer));
    let mut steps = (0..MAX_STEPS_TO_DECISION)
        .map_while(|_| run.step(&mut observer).then_some(observer.decided));
    steps.find_map(|decided| decided)
}

/// Advances `run` until just before the critical step, which makes a bivalent configuration
/// univalent. Also stops if no choice of a paused process leads to a decision. Returns true if no
/// process has decided.
pub fn run_to_critical_step<P: ProtocolText>(protocol: &P, run: &mut Engine<P::Process>) -> bool {
    let mut observer = DecisionObserver::new(protocol, 0);
    let mut was_bivalent = false;
    for _ in 0..MAX_STEPS_TO_CRITICAL {
        let before = run.clone();
        if !run.step(&mut observer) {
            return true;
        }
        if observer.decided.is_some() {
            return false;
        }
        let valence = Valence::estimate(protocol, run);
        let is_bivalent = valence.is_bivalent();
        if was_bivalent && !is_bivalent {
            *run = before;
            return true;
        }
        if valence.0.iter().all(|future| future.value.is_none()) {
            return true;
        }
        was_bivalent = is_bivalent;
    }
    true
}

/// Returns the process to pause so that no process decides during the next `1 + more` critical
/// steps (steps that would fix the decision), or `None` if no choice achieves that.
pub fn suggest_silent_process<P: ProtocolText>(
    protocol: &P,
    engine: &Engine<P::Process>,
    more: u32,
) -> Option<SilentProcess> {
    silent_choices(engine).find(|silent| {
        let mut run = engine.clone();
        let mut observer = DecisionObserver::new(protocol, 0);
        actions_to_pause_only(engine, *silent)
            .into_iter()
            .for_each(|action| run.intervene(action, &mut observer));
        run_to_critical_step(protocol, &mut run)
            && (more == 0 || suggest_silent_process(protocol, &run, more - 1).is_some())
    })
}
