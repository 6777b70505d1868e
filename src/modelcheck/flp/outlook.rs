//! Estimates the valence of a configuration by simulating it to a decision, once with each process
//! paused and once with none.

use super::Watch;
use bivalent_engine::check::Value;
use bivalent_engine::run::Words;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, Status};

/// The process that is paused from now on, if any. It takes no steps and keeps its state; messages
/// to it wait.
pub type Silent = Option<ProcessId>;

/// The maximum number of steps simulated while waiting for a decision.
const PATIENCE: u32 = 400;

/// The maximum number of steps that `run_to_critical_step` takes.
const FAR: u32 = 100;

/// The first value decided if `silent` is paused from now on and there are no other interventions.
/// `value` is `None` if no process decides within `MAX_STEPS_TO_DECISION` steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Future {
    pub silent: Silent,
    pub value: Option<Value>,
}

/// The estimated valence of a configuration: one continuation for each choice of the silent
/// process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook(pub Vec<Future>);

impl Outlook {
    pub fn of<P: Words>(protocol: &P, engine: &Engine<P::Process>) -> Self {
        let future = |silent| Future { silent, value: ending(protocol, engine, silent) };
        Self(choices(engine).map(future).collect())
    }

    /// True if at least two different values can still be decided.
    pub fn is_open(&self) -> bool {
        let mut values = self.0.iter().filter_map(|future| future.value);
        let first = values.next();
        values.any(|value| Some(value) != first)
    }
}

fn choices<P: Process>(engine: &Engine<P>) -> impl Iterator<Item = Silent> + use<P> {
    [None].into_iter().chain(engine.configuration().ids().map(Some))
}

/// Returns the actions that pause `silent` and resume all other processes.
pub fn silence<P: Process, I>(engine: &Engine<P>, silent: Silent) -> Vec<Action<I>> {
    let status = |p| engine.configuration().slot(p).status;
    let others = engine.configuration().ids().filter(|p| Some(*p) != silent);
    let freed = others.filter(|p| status(*p) == Status::Paused).map(Action::Resume);
    let stopped = silent.filter(|p| status(*p) == Status::Up).map(Action::Pause);
    freed.chain(stopped).collect()
}

fn ending<P: Words>(protocol: &P, engine: &Engine<P::Process>, silent: Silent) -> Option<Value> {
    let (mut run, mut watch) = (engine.clone(), Watch::new(protocol, 0));
    silence(engine, silent).into_iter().for_each(|action| run.act(action, &mut watch));
    let mut steps = (0..PATIENCE).map_while(|_| run.step(&mut watch).then_some(watch.decided));
    steps.find_map(|decided| decided)
}

/// Advances `run` until just before the critical step, which makes a bivalent configuration
/// univalent. Also stops if no continuation decides. Returns true if no process has decided.
pub fn go_on<P: Words>(protocol: &P, run: &mut Engine<P::Process>) -> bool {
    let mut watch = Watch::new(protocol, 0);
    let mut was_open = false;
    for _ in 0..FAR {
        let before = run.clone();
        if !run.step(&mut watch) {
            return true;
        }
        if watch.decided.is_some() {
            return false;
        }
        let outlook = Outlook::of(protocol, run);
        let is_open = outlook.is_open();
        if was_open && !is_open {
            *run = before;
            return true;
        }
        if outlook.0.iter().all(|future| future.value.is_none()) {
            return true;
        }
        was_open = is_open;
    }
    true
}

/// Returns the process to pause next so that no process decides through this critical step and
/// `more` further ones, or `None` if no choice achieves that.
pub fn advice<P: Words>(protocol: &P, engine: &Engine<P::Process>, more: u32) -> Option<Silent> {
    choices(engine).find(|silent| {
        let (mut run, mut watch) = (engine.clone(), Watch::new(protocol, 0));
        silence(engine, *silent).into_iter().for_each(|action| run.act(action, &mut watch));
        go_on(protocol, &mut run) && (more == 0 || advice(protocol, &run, more - 1).is_some())
    })
}
