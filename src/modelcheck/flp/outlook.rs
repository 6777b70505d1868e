//! What a run comes to, and what it comes to if one process falls silent.

use super::Watch;
use bivalent_engine::check::Value;
use bivalent_engine::run::Words;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, Status};

/// Who is silent from now on: one process, or nobody. It does nothing and forgets nothing; what arrives waits.
pub type Silent = Option<ProcessId>;

/// For so many steps a run is followed to a decision.
const PATIENCE: u32 = 400;

/// For so many steps a run goes on until somebody has to choose.
const FAR: u32 = 100;

/// What is decided first if this process is silent from now on and nobody intervenes; nothing if nobody decides
/// for long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Future {
    pub silent: Silent,
    pub value: Option<Value>,
}

/// A future for each choice of who is silent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook(pub Vec<Future>);

impl Outlook {
    pub fn of<P: Words>(protocol: &P, engine: &Engine<P::Process>) -> Self {
        let future = |silent| Future { silent, value: ending(protocol, engine, silent) };
        Self(choices(engine).map(future).collect())
    }

    /// Whether two values are still possible.
    pub fn is_open(&self) -> bool {
        let mut values = self.0.iter().filter_map(|future| future.value);
        let first = values.next();
        values.any(|value| Some(value) != first)
    }
}

fn choices<P: Process>(engine: &Engine<P>) -> impl Iterator<Item = Silent> + use<P> {
    [None].into_iter().chain(engine.configuration().ids().map(Some))
}

/// What has to be done so that this process is silent and no other.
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

/// Goes on until somebody has to choose: before the step that settles what was open. Whether nobody has decided.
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

/// Who is to be silent next, so that nobody decides before so many more choices; nothing if there is no such way.
pub fn advice<P: Words>(protocol: &P, engine: &Engine<P::Process>, more: u32) -> Option<Silent> {
    choices(engine).find(|silent| {
        let (mut run, mut watch) = (engine.clone(), Watch::new(protocol, 0));
        silence(engine, *silent).into_iter().for_each(|action| run.act(action, &mut watch));
        go_on(protocol, &mut run) && (more == 0 || advice(protocol, &run, more - 1).is_some())
    })
}
