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
}

fn silent_choices<P: Process>(engine: &Engine<P>) -> impl Iterator<Item = SilentProcess> + use<P> {
    [None].into_iter().chain(engine.configuration().process_ids().map(Some))
}

/// Returns the actions that pause `silent` and resume all other processes.
fn actions_to_pause_only<P: Process, I>(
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
