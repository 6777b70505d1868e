//! Converts a counterexample of a declared model into actions, and checks it in an ordinary run.

use super::fairness::{Ending, Trace};
use super::state::{Interruption, Move, MoveKind, State};
use super::system::System;
use super::timeline::waits_before;
use crate::explore::counterexample::{TracedRun, to_counterexample};
use crate::explore::{CounterexampleKind, CounterexampleTrace};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{Action, MessageId, Process, ProcessId, Time, TimerId, TimerRole};
use bivalent_statespace::Id;
use bivalent_wire::compact::CompactCollect;
use std::collections::BTreeSet;

/// The maximum number of steps of a request that shows the effect of a violation.
const MAX_DEMONSTRATION_STEPS: usize = 60;

/// Returns `None` if the ordinary run diverges from the trace.
pub fn replay<P: Protocol>(
    start: &RunState<P>,
    system: &mut System<P>,
    trace: &Trace,
) -> Option<CounterexampleTrace> {
    TracedRun::attempts(start).find_map(|replay| follow_trace(start, replay, system, trace))
}

fn follow_trace<P: Protocol>(
    start: &RunState<P>,
    mut replay: TracedRun<P>,
    system: &mut System<P>,
    trace: &Trace,
) -> Option<CounterexampleTrace> {
    let mut state = system.start.clone();
    let loop_start = match trace.ending {
        Ending::Loop { length, .. } => trace.moves.len() - length,
        _ => usize::MAX,
    };
    let mut prefix_steps = 0;
    let waits = waits_before(system, &trace.moves)?;
    for (index, (&one, wait)) in trace.moves.iter().zip(waits).enumerate() {
        let is_on_time = system.rules().is_on_time() && matches!(one.kind, MoveKind::Fire(_));
        if is_on_time || index == loop_start {
            deliver_to_stopped(&mut replay, system, &state)?;
        }
        if index == loop_start {
            prefix_steps = replay.trace.len();
        }
        state = follow(&mut replay, system, &state, (one, wait))?;
    }
    let (monitor, kind) = match trace.ending {
        Ending::Target => {
            let target = system.cache.environment.target;
            let mut replay = with_losses_at_crashes(start, replay);
            let found = to_counterexample(start, target, &replay)?;
            demonstrate(&mut replay, found.property.0);
            let demonstration_steps = replay.trace.len() - found.trace.len();
            let kind = CounterexampleKind::Safety { demonstration_steps };
            return Some(CounterexampleTrace { trace: replay.trace, kind, ..found });
        }
        Ending::Stuck { monitor } => {
            state.messages.iter().try_for_each(|it| drop_message(&mut replay, system, it.id))?;
            deliver_to_stopped(&mut replay, system, &state)?;
            (replay.run.engine().is_quiescent().then_some(monitor)?, CounterexampleKind::Stuck)
        }
        Ending::Loop { monitor, .. } => {
            deliver_to_stopped(&mut replay, system, &state)?;
            (monitor, CounterexampleKind::Loop { steps: replay.trace.len() - prefix_steps })
        }
    };
    let replay = with_losses_at_crashes(start, replay);
    let name = system.cache.monitor_set(0).monitors[monitor].name();
    let mut all = replay.run.monitors().iter();
    let unmet = all.find(|it| it.name() == name && it.is_goal_reached() == Some(false))?;
    let property = (name, unmet.title());
    Some(CounterexampleTrace::new(replay.trace, property, kind))
}

/// Returns the actions that take these moves in an ordinary run, or `None` if it diverges.
pub fn actions_of<P: Protocol>(
    start: &RunState<P>,
    system: &mut System<P>,
    moves: &[Move],
) -> Option<Vec<Action<String>>> {
    TracedRun::attempts(start).find_map(|mut replay| {
        follow_all(&mut replay, system, moves)?;
        Some(replay.trace.into_iter().map(|it| it.action).collect())
    })
}

/// Returns the ordinary run after these moves, or `None` if it diverges.
#[cfg(test)]
pub fn run_after<P: Protocol>(
    start: &RunState<P>,
    system: &mut System<P>,
    moves: &[Move],
) -> Option<RunState<P>> {
    let mut replay = TracedRun::new(start);
    follow_all(&mut replay, system, moves)?;
    Some(replay.run)
}

fn follow_all<P: Protocol>(
    replay: &mut TracedRun<P>,
    system: &mut System<P>,
    moves: &[Move],
) -> Option<()> {
    let mut state = system.start.clone();
    for timed in moves.iter().copied().zip(waits_before(system, moves)?) {
        state = follow(replay, system, &state, timed)?;
    }
    Some(())
}

/// Applies a move to both the model and the run, after a wait. Returns the model's next state.
fn follow<P: Protocol>(
    replay: &mut TracedRun<P>,
    system: &mut System<P>,
    state: &State,
    (one, wait): (Move, Time),
) -> Option<State> {
    let next = system.apply(state, one)?;
    next.lost.iter().try_for_each(|id| drop_message(replay, system, *id))?;
    if wait > Time(0) {
        deliver_to_stopped(replay, system, state)?;
        // A timer with a range has drawn a duration of its own, which may be shorter.
        replay.apply(Action::Wait(replay.run.engine().possible_wait(wait)))?;
    }
    if let Some(Interruption::AtPoint(nth)) = one.crash {
        let (effects, _) = system.cache.step(next.step).crashes[usize::from(nth)];
        replay.plan_crash(one.process, effects)?;
    }
    apply_move(replay, system, one)?;
    Some(next.state)
}

/// Returns the oldest message in transit that equals an interned one.
fn find<P: Protocol>(replay: &TracedRun<P>, system: &System<P>, id: Id) -> Option<MessageId> {
    let info = system.cache.message(id);
    replay.in_transit((info.from, info.to), system.cache.content(id)).min()
}

fn drop_message<P: Protocol>(replay: &mut TracedRun<P>, system: &System<P>, id: Id) -> Option<()> {
    replay.apply(Action::Drop(find(replay, system, id)?))
}

/// Lets the messages to stopped processes arrive, which the model has discarded.
fn deliver_to_stopped<P: Protocol>(
    replay: &mut TracedRun<P>,
    system: &System<P>,
    state: &State,
) -> Option<()> {
    let configuration = replay.run.engine().configuration();
    let all = configuration.buffer.iter().filter(|(_, it)| system.local(state, it.to).is_stopped);
    let ids: BTreeSet<_> = all.map(|(_, it)| it.id).compact_collect();
    ids.into_iter().try_for_each(|id| replay.apply(Action::Deliver(id)))
}

fn apply_move<P: Protocol>(replay: &mut TracedRun<P>, system: &System<P>, one: Move) -> Option<()> {
    let (cache, process) = (&system.cache, one.process);
    match one.kind {
        MoveKind::Deliver { message, forgery, is_duplicate } => {
            let id = find(replay, system, message.id)?;
            if is_duplicate {
                replay.apply(Action::Duplicate(id))?;
            }
            let forgery = forgery.map(|index| &cache.forgeries(message.id)[usize::from(index)]);
            for &(field, value) in forgery.iter().flat_map(|it| &it.changes) {
                replay.apply(Action::Forge(id, field.to_owned(), value))?;
            }
            replay.apply(Action::Deliver(id))
        }
        MoveKind::Invent(message) => {
            replay.apply(cache.invention_action(message)?)?;
            let link = (cache.message(message).from, process);
            let id = replay.in_transit(link, cache.content(message)).max()?;
            replay.apply(Action::Deliver(id))
        }
        MoveKind::Fire(timer) => {
            replay.apply(Action::Fire(replay.find_timer(process, cache.timer(timer))?))
        }
        MoveKind::Choose(option) => replay.apply(Action::Choose(process, option)),
        MoveKind::Request(id) | MoveKind::Press(id) => {
            replay.apply(Action::Input(process, cache.request(id).0.clone()))
        }
        MoveKind::Crash => replay.apply(Action::Crash(process)),
        MoveKind::Recover => replay.apply(Action::Recover(process, None)),
        MoveKind::Resume => replay.apply(Action::Resume(process)),
        MoveKind::BecomeByzantine => replay.make_byzantine(process, 0),
    }?;
    match one.crash {
        Some(Interruption::WhileSending) => replay.apply(Action::Crash(process)),
        None | Some(Interruption::AtPoint(_)) => Some(()),
    }
}

/// Moves the loss of each message from a crashed process to just after the crash, which explains it.
fn with_losses_at_crashes<P: Protocol>(start: &RunState<P>, replay: TracedRun<P>) -> TracedRun<P> {
    let mut actions: Vec<Action<String>> = Vec::new();
    for action in replay.trace.iter().map(|it| it.action.clone()) {
        let crash = match action {
            Action::Drop(id) => actions.iter().rposition(|it| *it == Action::Crash(id.from)),
            _ => None,
        };
        actions.insert(crash.map_or(actions.len(), |index| index + 1), action);
    }
    TracedRun::after(start, actions.iter()).unwrap_or(replay)
}

/// Appends the request that shows the effect of a violation, if its monitor names one, and the steps
/// that this request causes.
fn demonstrate<P: Protocol>(replay: &mut TracedRun<P>, property: &str) -> Option<()> {
    let monitor = replay.run.monitors().iter().find(|it| it.name() == property)?;
    let (process, request) = monitor.demonstration(replay.run.engine())?;
    let earlier = pending_events(&replay.run);
    replay.apply(Action::Input(process, request))?;
    for _ in 0..MAX_DEMONSTRATION_STEPS {
        let next = pending_events(&replay.run).into_iter().find(|it| !earlier.contains(it))?;
        replay.apply(next)?;
    }
    Some(())
}

/// Returns the deliveries that are pending, and then the timeouts of requests that no reply can end.
fn pending_events<P: Protocol>(run: &RunState<P>) -> Vec<Action<String>> {
    let (network, configuration) = (run.engine().network(), run.engine().configuration());
    let is_down = |p: ProcessId| configuration.get(p).is_none_or(|it| it.status.is_down());
    let messages = configuration.buffer.iter().filter(|(_, it)| !is_down(it.to));
    let ids: BTreeSet<_> = messages.map(|(_, it)| it.id).compact_collect();
    let mut events: Vec<_> = ids.into_iter().map(Action::Deliver).collect();
    for process in configuration.process_ids().filter(|p| !is_down(*p)) {
        let state = configuration.state_of(process);
        for pending in &state.timers {
            if let TimerRole::Awaits(q) = state.process.timer_role(pending.timer)
                && (is_down(q) || network.is_cut(process, q) || network.is_cut(q, process))
            {
                events.push(Action::Fire(TimerId { process, nth: pending.nth }));
            }
        }
    }
    events
}
