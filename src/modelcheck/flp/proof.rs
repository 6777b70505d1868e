//! The FLP adversary's strategy, following Völzer's constructive proof (2004).
//!
//! Invariant: there is a process `silent` and two runs from the current configuration in which it
//! takes no step and which decide different values, so no process can have decided. For fairness,
//! each stage delivers the oldest pending event. If that would make the configuration univalent,
//! the adversary first takes other steps that keep it bivalent.

use super::Watch;
use bivalent_engine::check::Value;
use bivalent_engine::run::Words;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, Schedule};

/// The maximum number of steps simulated while waiting for a decision.
const PATIENCE: u32 = 500;

type Act<P> = Action<<P as Process>::Input>;

/// A run from the current configuration that ends in a decision.
struct Run<P: Process> {
    value: Value,
    way: Vec<Act<P>>,
}

impl<P: Process> Clone for Run<P> {
    fn clone(&self) -> Self {
        Self { value: self.value, way: self.way.clone() }
    }
}

/// The status of the adversary's game against a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// No process has decided, and both values are still possible.
    Open,
    /// No deciding run was found in which this process is silent: the protocol does not tolerate
    /// its failure.
    Blocked(ProcessId),
    /// A process has decided, and another can still decide a different value.
    Split,
    /// Every deciding run that was found decides this value.
    Settled(Value),
}

/// The record of the adversary's moves.
#[derive(Clone, Debug)]
pub struct Game<I> {
    /// The number of completed stages. Each delivers the oldest pending event.
    pub stages: u32,
    /// All actions taken, in order.
    pub way: Vec<Action<I>>,
    /// The number of steps of each process.
    pub steps: Vec<u32>,
    /// The longest time that an event stayed pending, counted in actions.
    pub longest_wait: u32,
    moves: Vec<Move>,
}

/// An event without its ever-growing numbers (ballots, rounds, message ids), so that repetitions
/// compare equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Move {
    at: ProcessId,
    from: ProcessId,
    /// The message kind, or a sentinel for timeouts and random choices.
    kind: usize,
    value: Option<Value>,
}

/// A sequence of `length` moves that occurs `times` times in a row at the end of the game.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loop {
    pub length: usize,
    pub times: usize,
}

impl<I> Game<I> {
    pub fn new(processes: usize) -> Self {
        Self {
            stages: 0,
            way: Vec::new(),
            steps: vec![0; processes],
            longest_wait: 0,
            moves: Vec::new(),
        }
    }

    /// Returns the shortest cycle that repeats at least three times at the end of the game.
    pub fn ends_in(&self) -> Option<Loop> {
        let moves = &self.moves;
        let repeated = |length: usize| {
            let pairs = moves.iter().rev().zip(moves.iter().rev().skip(length));
            pairs.take_while(|(later, earlier)| later == earlier).count()
        };
        let all = (1..=moves.len() / 3).map(|length| (length, repeated(length) / length + 1));
        all.map(|(length, times)| Loop { length, times }).find(|it| it.times >= 3)
    }
}

/// The FLP adversary and the run that it keeps bivalent.
pub struct Proof<P: Words> {
    engine: Engine<P::Process>,
    watch: Watch<P>,
    silent: ProcessId,
    /// Two runs in which `silent` takes no step and which decide different values.
    runs: [Run<P::Process>; 2],
    pub game: Game<<P::Process as Process>::Input>,
}

/// An enabled event: when it became pending, the process at which it occurs, and its sender.
struct Pending<P: Process> {
    since: u32,
    at: ProcessId,
    from: ProcessId,
    act: Act<P>,
}

fn pending<P: Process>(engine: &Engine<P>) -> Vec<Pending<P>> {
    let configuration = engine.configuration();
    let messages = configuration.buffer.iter().map(|(key, envelope)| {
        let (since, id) = (engine.flight(key).origin, envelope.id);
        Pending { since, at: envelope.to, from: id.from, act: Action::Deliver(id) }
    });
    let timers = configuration.ids().flat_map(|p| {
        let timers = configuration.slot(p).timers.iter();
        timers.map(move |timer| {
            let id = bivalent_engine::sim::TimerId { process: p, nth: timer.nth };
            Pending { since: timer.origin, at: p, from: p, act: Action::Fire(id) }
        })
    });
    let choices = configuration.ids().flat_map(|p| {
        let options = configuration.slot(p).choices.first().copied().unwrap_or_default();
        let choice = move |option| Action::Choose(p, option);
        // A random choice is resolved before any other event, so it counts as the oldest.
        (0..options).map(move |option| Pending { since: 0, at: p, from: p, act: choice(option) })
    });
    let all = messages.chain(timers).chain(choices);
    all.filter(|one| engine.possible(&one.act).is_ok()).collect()
}

/// Returns deciding runs in which `silent` takes no step. It tries orders that favour no process
/// (which round-based protocols need) and orders that favour each other process in turn.
fn runs<P: Words>(
    protocol: &P,
    engine: &Engine<P::Process>,
    silent: ProcessId,
) -> impl Iterator<Item = Run<P::Process>> {
    let others = engine.configuration().ids().filter(move |p| *p != silent);
    let first = [None].into_iter().chain(others.map(Some));
    let orders = first.flat_map(|first| [false, true].map(|newest| Order { first, newest }));
    orders.filter_map(move |order| run(protocol, engine, silent, order))
}

/// A scheduling policy. Events of the process `first` have priority. If `newest`, the newest event
/// goes first and coins show 1; otherwise the oldest goes first and coins show 0.
#[derive(Clone, Copy)]
struct Order {
    first: Option<ProcessId>,
    newest: bool,
}

fn run<P: Words>(
    protocol: &P,
    engine: &Engine<P::Process>,
    silent: ProcessId,
    Order { first, newest }: Order,
) -> Option<Run<P::Process>> {
    let (mut engine, mut watch) = (engine.clone(), Watch::new(protocol, u32::MAX / 2));
    let mut way = Vec::new();
    for _ in 0..PATIENCE {
        let others = pending(&engine).into_iter().filter(|one| one.at != silent);
        // Messages come before timeouts, and events that involve `first` before the others.
        let next = others.min_by_key(|one| {
            let rank = match one.act {
                Action::Choose(_, option) if option == u32::from(newest) => 0,
                Action::Fire(_) => 2,
                _ => 1,
            };
            let age = if newest { u32::MAX - one.since } else { one.since };
            (rank, ![one.at, one.from].map(Some).contains(&first), age)
        })?;
        way.push(next.act.clone());
        engine.act(next.act, &mut watch);
        if let Some(value) = watch.decided {
            return Some(Run { value, way });
        }
    }
    None
}

impl<P: Words> Proof<P> {
    /// Creates an adversary that starts from the configuration of `start`.
    ///
    /// # Errors
    /// Returns the game's status if no bivalent configuration is found.
    pub fn new(protocol: &P, start: &Engine<P::Process>) -> Result<Self, Ending> {
        let (mut engine, mut watch) = (start.clone(), Watch::new(protocol, u32::MAX / 4));
        engine.act(Action::SetSchedule(Schedule::Asynchronous), &mut watch);
        let ids: Vec<ProcessId> = engine.configuration().ids().collect();
        let (mut ending, mut settled) = (Ending::Open, Vec::<(ProcessId, Run<P::Process>)>::new());
        for &silent in &ids {
            let mut found = runs(protocol, &engine, silent);
            let Some(one) = found.next() else {
                ending = Ending::Blocked(silent);
                continue;
            };
            if let Some(other) = found.find(|run| run.value != one.value) {
                drop(found);
                let game = Game::new(ids.len());
                return Ok(Self { engine, watch, silent, runs: [one, other], game });
            }
            settled.push((silent, one));
        }
        let Some((silent, one)) = settled.first().cloned() else { return Err(ending) };
        match settled.into_iter().find(|(_, other)| other.value != one.value) {
            // The outcome depends on which process is silent, so the run to the other value passes
            // through a bivalent configuration.
            Some((_, other)) if ending == Ending::Open => {
                let (runs, game) = ([one, other], Game::new(ids.len()));
                let mut proof = Self { engine, watch, silent, runs, game };
                proof.detour(silent)?.into_iter().for_each(|act| proof.act(act));
                Ok(proof)
            }
            None if ending == Ending::Open => Err(Ending::Settled(one.value)),
            _ => Err(ending),
        }
    }

    /// Plays one stage: moves to a configuration in which the oldest pending event preserves
    /// bivalence, then delivers it.
    pub fn stage(&mut self) -> Ending {
        let all = pending(&self.engine);
        let Some(oldest) = all.into_iter().min_by_key(|one| one.since) else { return Ending::Open };
        let mut is_delivered = false;
        if oldest.at != self.silent {
            let way = match self.detour(oldest.at) {
                Ok(way) => way,
                Err(ending) => return ending,
            };
            is_delivered = way.contains(&oldest.act);
            way.into_iter().for_each(|act| self.act(act));
        }
        // A step of the same process may have reset the timer or resolved the choice.
        if !is_delivered && self.engine.possible(&oldest.act).is_ok() {
            self.act(oldest.act);
        }
        self.game.stages += 1;
        if self.watch.decided.is_some() { Ending::Split } else { Ending::Open }
    }

    /// Returns a trace to a configuration that is bivalent while `p` is silent.
    ///
    /// At the start of one of the two known runs, silencing `p` leads to one value; at its end, to
    /// the other. Binary search finds a step at which the value changes, and both values are
    /// possible there.
    fn detour(&mut self, p: ProcessId) -> Result<Vec<Act<P::Process>>, Ending> {
        let protocol = self.watch.protocol.clone();
        let without = |engine: &_| runs(&protocol, engine, p).next().ok_or(Ending::Blocked(p));
        let now = without(&self.engine)?;
        let Some(other) = self.runs.iter().find(|run| run.value != now.value).cloned() else {
            return Err(Ending::Settled(now.value));
        };
        let mut places = vec![self.engine.clone()];
        for act in &other.way {
            let mut next = places[places.len() - 1].clone();
            next.act(act.clone(), &mut Watch::new(&protocol, u32::MAX / 2));
            places.push(next);
        }
        let mut low = (0, now);
        let mut high = (other.way.len(), Run { value: other.value, way: Vec::new() });
        while high.0 - low.0 > 1 {
            let middle = low.0.midpoint(high.0);
            let run = without(&places[middle])?;
            if run.value == low.1.value { low = (middle, run) } else { high = (middle, run) }
        }
        let (step, before) = (&other.way[low.0], &places[low.0]);
        // A step of `p` leaves the runs without `p` valid. A step of another process becomes the
        // first step of such a run.
        let is_own = pending(before).iter().any(|one| one.act == *step && one.at == p);
        let until = if is_own { high.0 } else { low.0 };
        if !is_own {
            high.1.way.insert(0, step.clone());
        }
        (self.silent, self.runs) = (p, [low.1, high.1]);
        Ok(other.way[..until].to_vec())
    }

    fn kind(&self, act: &Act<P::Process>) -> (usize, Option<Value>) {
        let protocol = &self.watch.protocol;
        // A sentinel greater than every message kind.
        let others = usize::MAX - 1;
        let buffer = &self.engine.configuration().buffer;
        match act {
            Action::Deliver(id) => buffer
                .find(*id)
                .and_then(|key| buffer.get(key))
                .map(|one| (protocol.kind_of(&one.message), protocol.mark(&one.message)))
                .unwrap_or_default(),
            Action::Choose(_, option) => (others + 1, Some(Value(*option))),
            _ => (others, None),
        }
    }

    fn act(&mut self, act: Act<P::Process>) {
        let all = pending(&self.engine);
        if let Some(one) = all.iter().find(|one| one.act == act) {
            self.game.steps[one.at.0 as usize] += 1;
            // Events that were pending before the game began have smaller numbers.
            let wait = self.watch.next - one.since.max(u32::MAX / 4);
            self.game.longest_wait = self.game.longest_wait.max(wait);
            let (kind, value) = self.kind(&one.act);
            self.game.moves.push(Move { at: one.at, from: one.from, kind, value });
        }
        self.engine.act(act.clone(), &mut self.watch);
        self.game.way.push(act);
    }
}
