//! Estimates the valence of a configuration by simulating it to a decision, once with each process
//! paused and once with none.

use super::DecisionObserver;
use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, ProcessStatus};

/// The process that is paused from now on, if any. It takes no steps and keeps its state; messages
/// to it wait.
type SilentProcess = Option<ProcessId>;

/// The maximum number of steps simulated while waiting for a decision.
const MAX_STEPS_TO_DECISION: u32 = 400;

/// Estimates the values that can still be decided. Returns the first decision if no process is
/// paused from now on, and then if each process in turn is. No other fault occurs. `None` means that
/// no process decides within `MAX_STEPS_TO_DECISION` steps.
pub fn estimate_valence<P: ProtocolText>(
    protocol: &P,
    engine: &Engine<P::Process>,
) -> Vec<Option<Value>> {
    let choices = [None].into_iter().chain(engine.configuration().process_ids().map(Some));
    choices.map(|silent| first_decision(protocol, engine, silent)).collect()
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
