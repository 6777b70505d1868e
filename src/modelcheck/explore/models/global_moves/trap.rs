//! Finds a trap: a set of states that miss a goal, and that no random choice leaves.
//!
//! A gossip protocol settles only after more timeouts than an exhaustive search can afford, and one
//! random run cannot show that every choice stays in its loop. So one run leads to the settled
//! states, and these are then searched exhaustively.

use super::cycles::Cycles;
use super::fairness::{Ending, Repetition, Trace};
use super::graph::{Edge, Graph};
use super::state::{Cost, Move, State};
use super::system::{Successor, System};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::KeyedRng;
use std::collections::{BTreeSet, VecDeque};

/// The number of moves within which a run must settle.
const SETTLING_MOVES: usize = 1_500;

/// The maximum number of states of a trap.
const MAX_STATES: usize = 2_000;

/// The number of messages in transit at which a run is taken to grow without bound.
const MAX_MESSAGES: usize = 64;

/// Returns a run without faults that ends with a fair loop inside a trap.
pub fn find<P: Protocol>(system: &mut System<P>, seed: u64, max_bytes: u64) -> Option<Trace> {
    let (mut moves, settled) = settle(system, seed, max_bytes)?;
    let goals = Some(system.unmet(&settled).to_vec()).filter(|goals| !goals.is_empty())?;
    let graph = explore(system, settled, max_bytes)?;
    let (goal, cycle) = goals
        .into_iter()
        .find_map(|goal| Some((goal, Cycles::new(&graph, system, goal)?.fair_cycle_through(0)?)))?;
    moves.extend(cycle.iter().map(|edge| edge.one));
    Some(Trace { moves, ending: Ending::Loop { monitor: goal.monitor, length: cycle.len() } })
}

/// Takes random moves. Returns them without their loops, and the last state.
fn settle<P: Protocol>(
    system: &mut System<P>,
    seed: u64,
    max_bytes: u64,
) -> Option<(Vec<Move>, State)> {
    let (mut rng, mut state) = (KeyedRng::new(seed, 0), system.start.clone());
    let (mut moves, mut visited) = (Vec::new(), vec![state.loop_fingerprint()]);
    for _ in 0..SETTLING_MOVES {
        let mut options =
            successors(system, &state, max_bytes).filter(|options| !options.is_empty())?;
        let (one, next) = options.swap_remove(rng.below(options.len() as u32) as usize);
        state = next.state;
        let fingerprint = state.loop_fingerprint();
        moves.push(one);
        visited.push(fingerprint);
        let first = visited.iter().position(|known| *known == fingerprint)?;
        moves.truncate(first);
        visited.truncate(first + 1);
    }
    Some((moves, state))
}

/// Returns the graph of the states nearest to `start`, which is its first node.
fn explore<P: Protocol>(system: &mut System<P>, start: State, max_bytes: u64) -> Option<Graph> {
    let (mut graph, mut seen) = (Graph::default(), BTreeSet::from([start.loop_fingerprint()]));
    let mut queue = VecDeque::from([start]);
    while let Some(state) = queue.pop_front().filter(|_| seen.len() <= MAX_STATES) {
        let (mut edges, mut words) = (Vec::new(), Vec::new());
        for (one, next) in successors(system, &state, max_bytes)? {
            let to = next.state.loop_fingerprint();
            edges.push(Edge { to, one, step: next.step, repetition: next.repetition });
            queue.extend(seen.insert(to).then_some(next.state));
        }
        state.write(&mut words);
        graph.insert(&state, &words, edges, false);
    }
    Some(graph)
}

/// Returns the moves that can repeat forever, whatever the number of timeouts so far. Returns
/// `None` after a safety violation, or if the resources are used up.
fn successors<P: Protocol>(
    system: &mut System<P>,
    state: &State,
    max_bytes: u64,
) -> Option<Vec<(Move, Successor)>> {
    let is_spent =
        system.cache.environment.is_out_of_operations() || system.cache.bytes() > max_bytes;
    if is_spent || system.ending(state).is_some() || state.messages.len() > MAX_MESSAGES {
        return None;
    }
    let (mut moves, is_quiet) = (Vec::new(), system.is_quiet(state));
    system.list_moves(state, &mut moves);
    moves.retain(|one| is_quiet || one.cost != Cost::Timeout);
    let apply = |one| {
        let mut next =
            system.apply(state, one).filter(|next| next.repetition != Repetition::Never)?;
        next.state.usage.timeouts = 0;
        Some((one, next))
    };
    Some(moves.into_iter().filter_map(apply).collect())
}
