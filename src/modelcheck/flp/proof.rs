//! The FLP adversary's strategy, following Völzer's constructive proof (2004).
//!
//! Invariant: there is a process `silent` and two runs from the current configuration in which it
//! takes no step and which decide different values, so no process can have decided. For fairness,
//! each stage delivers the oldest pending event. If that would make the configuration univalent,
//! the adversary first takes other steps that keep it bivalent.

use super::DecisionObserver;
use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{Action, Engine, Process, ProcessId, Schedule, TimerId};

/// The maximum number of steps simulated while waiting for a decision.
const MAX_STEPS_TO_DECISION: u32 = 500;

type ActionOf<P> = Action<<P as Process>::Input>;

/// A run from the current configuration that ends in a decision.
#[derive(Clone)]
struct DecidingRun<P: Process> {
    value: Value,
    trace: Vec<ActionOf<P>>,
}

/// The result so far of the FLP adversary's attempt to keep a protocol from deciding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GameStatus {
    /// No process has decided, and both values are still possible.
    Bivalent,
    /// No deciding run was found in which this process is silent: the protocol does not tolerate
    /// its failure.
    Blocked(ProcessId),
    /// A process has decided, and another can still decide a different value.
    Disagreement,
    /// Every deciding run that was found decides this value.
    Univalent(Value),
}

/// The actions that the FLP adversary has taken, with statistics about their fairness.
#[derive(Clone, Debug)]
pub struct GameRecord<I> {
    /// The number of completed stages of the FLP construction. Each stage delivers the oldest
    /// undelivered event.
    pub stages: u32,
    /// All actions taken, in order.
    pub trace: Vec<Action<I>>,
    /// The number of steps of each process.
    pub steps: Vec<u32>,
    /// The longest time that an enabled event had to wait, counted in actions.
    pub longest_wait: u32,
    moves: Vec<AbstractMove>,
}

/// An event without its ever-growing numbers (ballots, rounds, message ids), so that repetitions
/// compare equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct AbstractMove {
    at: ProcessId,
    from: ProcessId,
    /// The message kind, or a sentinel for timeouts and random choices.
    kind: usize,
    value: Option<Value>,
}

/// A sequence of `length` moves that the FLP adversary repeated `times` times in a row as its last
/// moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MoveCycle {
    pub length: usize,
    pub times: usize,
}

impl<I> GameRecord<I> {
    pub fn new(processes: usize) -> Self {
        Self {
            stages: 0,
            trace: Vec::new(),
            steps: vec![0; processes],
            longest_wait: 0,
            moves: Vec::new(),
        }
    }

    /// Returns the shortest sequence of moves that repeats at least three times at the end of the
    /// record.
    pub fn final_cycle(&self) -> Option<MoveCycle> {
        let moves = &self.moves;
        let repeated = |length: usize| {
            let pairs = moves.iter().rev().zip(moves.iter().rev().skip(length));
            pairs.take_while(|(later, earlier)| later == earlier).count()
        };
        let cycle = |length| MoveCycle { length, times: repeated(length) / length + 1 };
        (1..=moves.len() / 3).map(cycle).find(|it| it.times >= 3)
    }
}

/// The FLP adversary and the run that it keeps bivalent.
pub struct FlpAdversary<P: ProtocolText> {
    engine: Engine<P::Process>,
    observer: DecisionObserver<P>,
    silent: ProcessId,
    /// Two runs in which `silent` takes no step and which decide different values.
    runs: [DecidingRun<P::Process>; 2],
    pub game: GameRecord<<P::Process as Process>::Input>,
}

/// A pending event: when it was scheduled, the process at which it occurs, and its sender.
pub(super) struct PendingEvent<P: Process> {
    pub since: u32,
    pub at: ProcessId,
    pub from: ProcessId,
    pub action: ActionOf<P>,
}

/// Returns the pending events that can occur now.
fn enabled_events<P: Process>(engine: &Engine<P>) -> Vec<PendingEvent<P>> {
    let mut events = pending_events(engine);
    events.retain(|one| engine.check_action(&one.action).is_ok());
    events
}

pub(super) fn pending_events<P: Process>(engine: &Engine<P>) -> Vec<PendingEvent<P>> {
    let configuration = engine.configuration();
    let mut events = Vec::new();
    for (key, envelope) in configuration.buffer.iter() {
        let (id, since) = (envelope.id, engine.delivery_state(key).origin);
        let action = Action::Deliver(id);
        events.push(PendingEvent { since, at: envelope.to, from: id.from, action });
    }

    for p in configuration.process_ids() {
        for timer in &configuration.state_of(p).timers {
            let action = Action::Fire(TimerId { process: p, nth: timer.nth });
            events.push(PendingEvent { since: timer.origin, at: p, from: p, action });
        }
    }

    // A random choice is resolved before any other event, so it counts as the oldest.
    for p in configuration.process_ids() {
        let options = configuration.state_of(p).choices.first().copied().unwrap_or_default();
        for action in (0..options).map(|option| Action::Choose(p, option)) {
            events.push(PendingEvent { since: 0, at: p, from: p, action });
        }
    }
    events
}

/// Returns deciding runs in which `silent` takes no step. It tries orders that favour no process
/// (which round-based protocols need) and orders that favour each other process in turn.
fn deciding_runs<P: ProtocolText>(
    protocol: &P,
    engine: &Engine<P::Process>,
    silent: ProcessId,
) -> impl Iterator<Item = DecidingRun<P::Process>> {
    let others = engine.configuration().process_ids().filter(move |p| *p != silent);
    let first = [None].into_iter().chain(others.map(Some));
    let orders =
        first.flat_map(|first| [false, true].map(|newest| DeliveryOrder { first, newest }));
    orders.filter_map(move |order| run_to_decision(protocol, engine, silent, order))
}

/// A scheduling policy. Events of the process `first` have priority. If `newest`, the newest event
/// goes first and coins show 1; otherwise the oldest goes first and coins show 0.
#[derive(Clone, Copy)]
struct DeliveryOrder {
    first: Option<ProcessId>,
    newest: bool,
}

fn run_to_decision<P: ProtocolText>(
    protocol: &P,
    engine: &Engine<P::Process>,
    silent: ProcessId,
    DeliveryOrder { first, newest }: DeliveryOrder,
) -> Option<DecidingRun<P::Process>> {
    let mut engine = engine.clone();
    let mut observer = DecisionObserver::new(protocol, u32::MAX / 2);
    let mut trace = Vec::new();
    for _ in 0..MAX_STEPS_TO_DECISION {
        let mut others = pending_events(&engine);
        others.retain(|one| one.at != silent);
        // Messages come before timeouts, and events that involve `first` before the others.
        let priority = |one: &PendingEvent<_>| {
            let rank = match one.action {
                Action::Choose(_, option) if option == u32::from(newest) => 0,
                Action::Fire(_) => 2,
                _ => 1,
            };
            let age = if newest { u32::MAX - one.since } else { one.since };
            (rank, ![one.at, one.from].map(Some).contains(&first), age)
        };
        // Each check searches the message buffer, so only the best candidate is checked.
        let next = loop {
            let best = (0..others.len()).min_by_key(|index| priority(&others[*index]))?;
            let candidate = others.remove(best);
            if engine.check_action(&candidate.action).is_ok() {
                break candidate;
            }
        };
        trace.push(next.action.clone());
        engine.intervene(next.action, &mut observer);
        if let Some(value) = observer.decided {
            return Some(DecidingRun { value, trace });
        }
    }
    None
}

impl<P: ProtocolText> FlpAdversary<P> {
    /// Creates an adversary that starts from the configuration of `start`.
    ///
    /// # Errors
    /// Returns the game's status if no bivalent configuration is found.
    pub fn new(protocol: &P, start: &Engine<P::Process>) -> Result<Self, GameStatus> {
        let mut engine = start.clone();
        let mut observer = DecisionObserver::new(protocol, u32::MAX / 4);
        engine.intervene(Action::SetSchedule(Schedule::Asynchronous), &mut observer);
        let ids: Vec<ProcessId> = engine.configuration().process_ids().collect();
        let mut status = GameStatus::Bivalent;
        let mut settled = Vec::<(ProcessId, DecidingRun<P::Process>)>::new();
        for &silent in &ids {
            let mut found = deciding_runs(protocol, &engine, silent);
            let Some(one) = found.next() else {
                // A silent client gets no response, whatever the servers tolerate.
                if !engine.configuration().state_of(silent).process.is_client() {
                    status = GameStatus::Blocked(silent);
                }
                continue;
            };
            if let Some(other) = found.find(|run| run.value != one.value) {
                drop(found);
                let game = GameRecord::new(ids.len());
                return Ok(Self { engine, observer, silent, runs: [one, other], game });
            }
            settled.push((silent, one));
        }
        let Some((silent, one)) = settled.first().cloned() else { return Err(status) };
        match settled.into_iter().find(|(_, other)| other.value != one.value) {
            // The outcome depends on which process is silent, so the run to the other value passes
            // through a bivalent configuration.
            Some((_, other)) if status == GameStatus::Bivalent => {
                let runs = [one, other];
                let game = GameRecord::new(ids.len());
                let mut proof = Self { engine, observer, silent, runs, game };
                proof.trace_to_bivalent(silent)?.into_iter().for_each(|action| proof.apply(action));
                Ok(proof)
            }
            None if status == GameStatus::Bivalent => Err(GameStatus::Univalent(one.value)),
            _ => Err(status),
        }
    }

    /// Plays one stage of the FLP construction: moves to a configuration in which the oldest
    /// undelivered event preserves bivalence, then delivers that event.
    pub fn play_stage(&mut self) -> GameStatus {
        let all = enabled_events(&self.engine);
        let Some(oldest) = all.into_iter().min_by_key(|one| one.since) else {
            return GameStatus::Bivalent;
        };
        let mut is_delivered = false;
        if oldest.at != self.silent {
            let trace = match self.trace_to_bivalent(oldest.at) {
                Ok(trace) => trace,
                Err(status) => return status,
            };
            is_delivered = trace.contains(&oldest.action);
            trace.into_iter().for_each(|action| self.apply(action));
        }
        // A step of the same process may have reset the timer or resolved the choice.
        if !is_delivered && self.engine.check_action(&oldest.action).is_ok() {
            self.apply(oldest.action);
        }
        self.game.stages += 1;
        if self.observer.decided.is_some() {
            GameStatus::Disagreement
        } else {
            GameStatus::Bivalent
        }
    }

    /// Returns a trace to a configuration that is bivalent while `p` is silent.
    ///
    /// At the start of one of the two known runs, silencing `p` leads to one value; at its end, to
    /// the other. Binary search finds a step at which the value changes, and both values are
    /// possible there.
    fn trace_to_bivalent(&mut self, p: ProcessId) -> Result<Vec<ActionOf<P::Process>>, GameStatus> {
        let protocol = self.observer.protocol.clone();
        let without =
            |engine: &_| deciding_runs(&protocol, engine, p).next().ok_or(GameStatus::Blocked(p));
        let now = without(&self.engine)?;
        let Some(other) = self.runs.iter().find(|run| run.value != now.value).cloned() else {
            return Err(GameStatus::Univalent(now.value));
        };
        let mut configurations = vec![self.engine.clone()];
        for action in &other.trace {
            let mut next = configurations[configurations.len() - 1].clone();
            next.intervene(action.clone(), &mut DecisionObserver::new(&protocol, u32::MAX / 2));
            configurations.push(next);
        }
        let mut low = (0, now);
        let mut high = (other.trace.len(), DecidingRun { value: other.value, trace: Vec::new() });
        while high.0 - low.0 > 1 {
            let middle = low.0.midpoint(high.0);
            let run = without(&configurations[middle])?;
            if run.value == low.1.value { low = (middle, run) } else { high = (middle, run) }
        }
        let step = &other.trace[low.0];
        let before = &configurations[low.0];
        // A step of `p` leaves the runs without `p` valid. A step of another process becomes the
        // first step of such a run.
        let is_own = enabled_events(before).iter().any(|one| one.action == *step && one.at == p);
        let until = if is_own { high.0 } else { low.0 };
        if !is_own {
            high.1.trace.insert(0, step.clone());
        }
        (self.silent, self.runs) = (p, [low.1, high.1]);
        Ok(other.trace[..until].to_vec())
    }

    fn classify(&self, action: &ActionOf<P::Process>) -> (usize, Option<Value>) {
        let protocol = &self.observer.protocol;
        // A sentinel greater than every message kind.
        let others = usize::MAX - 1;
        let buffer = &self.engine.configuration().buffer;
        match action {
            Action::Deliver(id) => {
                buffer.find(*id).and_then(|key| buffer.get(key)).map_or_default(|one| {
                    (protocol.kind_of(&one.message), protocol.proposed_value(&one.message))
                })
            }
            Action::Choose(_, option) => (others + 1, Some(Value(*option))),
            _ => (others, None),
        }
    }

    fn apply(&mut self, action: ActionOf<P::Process>) {
        let all = enabled_events(&self.engine);
        if let Some(one) = all.iter().find(|one| one.action == action) {
            self.game.steps[one.at.0 as usize] += 1;
            // Events that were pending before the game began have smaller numbers.
            let wait = self.observer.next_number - one.since.max(u32::MAX / 4);
            self.game.longest_wait = self.game.longest_wait.max(wait);
            let (kind, value) = self.classify(&one.action);
            self.game.moves.push(AbstractMove { at: one.at, from: one.from, kind, value });
        }
        self.engine.intervene(action.clone(), &mut self.observer);
        self.game.trace.push(action);
    }
}
