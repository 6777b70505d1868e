//! Finds a deadlock: a state of a program with a wait that no continuation ends.
//!
//! A cycle of tasks that wait for each other would not do, because a condition has no owner. So
//! the check builds the graph of the runs without crashes and losses, and searches backwards from
//! the states in which a wait is over. A heartbeat is a cycle in that graph, and hides nothing.
//!
//! After a restart, a wait may never end only because its reply was lost in the crash. Runs with
//! restarts are therefore searched for cycles of tasks that wait for each other's locks and replies.

use super::graph::{Edge, Graph, Predecessors};
use super::replay;
use super::state::State;
use super::system::System;
use crate::explore::environment::Environment;
use crate::explore::requests::ClientRequests;
use crate::explore::rules::{Rules, UNLIMITED};
use crate::explore::{Check, FaultCounts, Limits, ModelChecker, Obstacle, TargetKind};
use bivalent_engine::run::{InputSpec, RunState, format_actions};
use bivalent_engine::sim::{KeyedRng, ProcessId};
use bivalent_portfolio::tuning::MAX_REQUESTS_PER_PROCESS;
use bivalent_protocols::python::{self, Wait};
use bivalent_protocols::{AnyMessage, AnyProtocol};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::property::NO_ERRORS;
use std::collections::BTreeSet;

/// The number of moves for which a run is followed beyond the budget, to see a wait end.
const MOVES_BEYOND_BUDGET: usize = 1_000;

/// The size up to which the graph grows although a deadlock is certain, to find a short run to it.
const STATES_FOR_SHORT_RUN: usize = 2_000;

/// The approximate memory use of a state besides its node, in bytes.
const BYTES_PER_SEEN_STATE: u64 = 100;

/// A run after which a task waits forever.
pub struct Deadlock {
    /// The run's actions, as text that a run can apply.
    pub actions: String,
    /// The line at which the task waits.
    pub line: u32,
}

type Waiter = (ProcessId, Wait);

/// The waits that a check is about.
#[derive(Clone, Copy)]
pub(crate) enum Waits<'a> {
    /// Those that the function selects. They count if no continuation ends them.
    Selected(&'a dyn Fn(&Wait) -> bool),
    /// Those for locks whose holders are in a cycle of waits, or wait for one. They count at once.
    LockCycles,
}

impl ModelChecker<AnyProtocol> {
    /// Checks that each of the `waits` can end, from every state within `budget` and
    /// with up to `max_presses` button presses at each process.
    pub(crate) fn check_waits(
        start: &RunState<AnyProtocol>,
        budget: FaultCounts,
        (buttons, max_presses): (&[InputSpec], u8),
        limits: Limits,
        waits: Waits,
    ) -> Check<Deadlock> {
        // The other monitors would only multiply the states.
        let no_errors = start.monitors().iter().filter(|monitor| monitor.name() == NO_ERRORS);
        let start = start.with_monitors(no_errors.cloned().collect());

        let rules = Rules::new(&start, budget, TargetKind::Nontermination);
        let mut environment = Environment::from_engine(start.engine(), TargetKind::Violation);
        environment.max_operations = python::operation_count().saturating_add(limits.operations);
        let processes = start.engine().configuration().process_count();
        let requests = ClientRequests::from_buttons(start.protocol(), buttons, processes);
        let system = System::new(&start, environment, rules, (&requests, max_presses));

        let graph = Graph::default();
        WaitGraph { system, graph, waiters: Vec::new(), limits, waits }.check(&start)
    }
}

struct WaitGraph<'a> {
    system: System<AnyProtocol>,
    graph: Graph,
    /// The waiting tasks of each node.
    waiters: Vec<Vec<Waiter>>,
    limits: Limits,
    waits: Waits<'a>,
}

impl WaitGraph<'_> {
    fn check(mut self, start: &RunState<AnyProtocol>) -> Check<Deadlock> {
        let is_complete = self.build();
        if matches!(self.waits, Waits::LockCycles) {
            return self.check_cycles(start, is_complete);
        }

        let predecessors = self.graph.predecessors();
        let undecided = self.waiters_without_release(&predecessors);

        // Beyond an edge that the graph lacks, any wait may end.
        let is_open = predecessors.reaching(|node| {
            let node = &self.graph.nodes[node];
            node.is_cut_off || node.edges.iter().any(|edge| self.graph.target(edge).is_none())
        });
        let endless = |node: usize| if is_open[node] { &[][..] } else { &undecided[node][..] };
        if (0..is_open.len()).any(|node| !endless(node).is_empty()) {
            let deadlock = self.run_to_deadlock(start, &endless);
            return deadlock.map_or(Check::GaveUp(Obstacle::NoReplay), Check::Refuted);
        }

        if !is_complete {
            return Check::GaveUp(Obstacle::Resources);
        }
        self.check_beyond_budget(&undecided, &predecessors)
    }

    /// Checks that no node of the graph has a waiting task.
    fn check_cycles(mut self, start: &RunState<AnyProtocol>, is_complete: bool) -> Check<Deadlock> {
        let waiters = self.waiters.clone();
        if waiters.iter().any(|waiters| !waiters.is_empty()) {
            let deadlock = self.run_to_deadlock(start, &|node| &waiters[node][..]);
            return deadlock.map_or(Check::GaveUp(Obstacle::NoReplay), Check::Refuted);
        }
        if is_complete { Check::Proved } else { Check::GaveUp(Obstacle::Resources) }
    }

    /// Adds the reachable states to the graph. Returns false if it has stopped early.
    ///
    /// States with fewer timeouts come first, so that each node has all its moves. Among them the
    /// order is depth first, which reaches the ends of runs even if the graph is too large.
    fn build(&mut self) -> bool {
        let mut seen = BTreeSet::new();
        let (mut open, mut after_timeout) = (vec![self.system.start.clone()], Vec::new());
        let mut has_deadlock = false;
        loop {
            if open.is_empty() {
                std::mem::swap(&mut open, &mut after_timeout);
            }
            let Some(state) = open.pop() else { return true };
            if self.graph.contains(&state) {
                continue;
            }

            let size = self.graph.nodes.len();
            let is_enough = has_deadlock && size >= STATES_FOR_SHORT_RUN;
            if is_enough || size >= self.limits.states || self.is_spent(seen.len()) {
                return false;
            }

            let successors = self.expand(&state);
            let has_ended = successors.is_empty() && !self.graph.nodes[size].is_cut_off;
            let is_certain = has_ended || matches!(self.waits, Waits::LockCycles);
            has_deadlock |= is_certain && !self.waiters[size].is_empty();
            for next in successors.into_iter().filter(|next| seen.insert(next.fingerprint())) {
                match next.usage.timeouts > state.usage.timeouts {
                    true => after_timeout.push(next),
                    false => open.push(next),
                }
            }
        }
    }

    /// Adds the node of a state, and returns its successors.
    fn expand(&mut self, state: &State) -> Vec<State> {
        // A runtime error is a failure of its own, which the search for violations reports.
        let has_error = self.has_error(state);
        self.waiters.push(if has_error { Vec::new() } else { self.waiters_of(state) });

        let (system, mut moves, mut variants) = (&mut self.system, Vec::new(), Vec::new());
        let has_timeout = !has_error && system.list_moves(state, &mut moves);
        moves.into_iter().for_each(|one| variants.extend(system.all_variants(state, one)));

        let (mut edges, mut successors) = (Vec::new(), Vec::new());
        for one in variants {
            let Some(next) = system.apply(state, one) else { continue };
            let to = next.state.loop_fingerprint();
            edges.push(Edge { to, one, step: next.step, repetition: next.repetition });
            successors.push(next.state);
        }

        let lacks_timeout = has_timeout && state.usage.timeouts >= system.rules().budget.timeouts;
        let lacks_press = state.presses.contains(&system.max_presses);
        let mut words = Vec::new();
        state.write(&mut words);
        self.graph.insert(state, &words, edges, lacks_timeout || lacks_press);
        successors
    }

    /// Returns for each node the waits that no path in the graph ends.
    fn waiters_without_release(&self, predecessors: &Predecessors) -> Vec<Vec<Waiter>> {
        let mut all = vec![Vec::new(); self.waiters.len()];
        for waiter in self.waiters.iter().flatten().compact_collect::<BTreeSet<_>>() {
            let may_end = predecessors.reaching(|node| !self.waiters[node].contains(waiter));
            for (waiters, _) in all.iter_mut().zip(may_end).filter(|(_, may_end)| !may_end) {
                waiters.push(*waiter);
            }
        }
        all
    }

    /// Returns a shortest run to a node with the most `endless` waits, which shows all tasks of a cycle.
    fn run_to_deadlock<'a>(
        &mut self,
        start: &RunState<AnyProtocol>,
        endless: &dyn Fn(usize) -> &'a [Waiter],
    ) -> Option<Deadlock> {
        let most = (0..self.waiters.len()).map(|node| endless(node).len()).max()?;
        let (mut moves, mut end) = (Vec::new(), 0);
        if endless(0).len() < most {
            let mut is_last = |_: &Edge, to| endless(to).len() == most;
            let path = self.graph.shortest_path(0, &|_, _, _| true, &mut is_last)?;
            end = self.graph.target(path.last()?)?;
            moves.extend(path.iter().map(|edge| edge.one));
        }

        let state = State::read(&self.graph.nodes[end].words);
        let is_cause = |(p, wait): &&Waiter| {
            let process = &self.system.cache.process_state(state.locals[p.0 as usize]).process;
            python::script_of(process).and_then(|it| it.inner.lock_wait_line()) == Some(wait.line)
        };
        let (_, wait) = endless(end).iter().find(is_cause).or(endless(end).first())?;

        let actions = replay::actions_of(start, &mut self.system, &moves)?;
        Some(Deadlock { actions: format_actions(&actions), line: wait.line })
    }

    /// Checks that the waits which the budget has left `undecided` end in a longer run.
    fn check_beyond_budget(
        &mut self,
        undecided: &[Vec<Waiter>],
        predecessors: &Predecessors,
    ) -> Check<Deadlock> {
        self.system.cache.rules.budget.timeouts = UNLIMITED;
        // Endless presses would only queue ever more tasks behind a deadlock.
        self.system.max_presses += MAX_REQUESTS_PER_PROCESS;

        for waiter in undecided.iter().flatten().compact_collect::<BTreeSet<_>>() {
            let mut may_end: Vec<_> = undecided.iter().map(|it| !it.contains(waiter)).collect();
            for node in (0..undecided.len()).rev() {
                if may_end[node] {
                    continue;
                }
                if let Err(obstacle) = self.follow_until_release(node, waiter) {
                    return Check::GaveUp(obstacle);
                }
                predecessors.mark_from(node, &mut may_end);
            }
        }
        Check::Proved
    }

    /// Takes random moves from a node, which is fair, until a wait ends.
    fn follow_until_release(&mut self, node: usize, waiter: &Waiter) -> Result<(), Obstacle> {
        let mut state = State::read(&self.graph.nodes[node].words);
        let (mut rng, mut moves) = (KeyedRng::new(node as u64, 0), Vec::new());
        for _ in 0..MOVES_BEYOND_BUDGET {
            if self.is_spent(self.waiters.len()) {
                return Err(Obstacle::Resources);
            }

            state.usage.timeouts = 0;
            self.system.list_moves(&state, &mut moves);
            if moves.is_empty() {
                break;
            }
            let next = self.system.apply(&state, *rng.pick(&moves)).map(|next| next.state);
            state = next.filter(|next| !self.has_error(next)).unwrap_or(state);
            if !self.waiters_of(&state).contains(waiter) {
                return Ok(());
            }
        }
        Err(Obstacle::StillWaiting)
    }

    fn waiters_of(&self, state: &State) -> Vec<Waiter> {
        let cache = &self.system.cache;
        let processes = state.locals.iter().map(|local| &cache.process_state(*local).process);
        let scripts: Vec<_> = processes.filter_map(python::script_of).collect();

        if python::is_at_limit(&scripts) {
            return Vec::new();
        }

        let Waits::Selected(must_end) = self.waits else {
            let in_transit = state.messages.iter().filter_map(|it| {
                let envelope = cache.envelope(it.id);
                let AnyMessage::Python(message) = &envelope.message else { return None };
                Some((envelope.from, envelope.to, &**message))
            });
            return python::deadlocked_waits(&scripts, &in_transit.collect::<Vec<_>>());
        };

        let mut all = Vec::new();
        for (p, script) in (0..).map(ProcessId).zip(scripts) {
            all.extend(script.inner.waits().into_iter().filter(must_end).map(|wait| (p, wait)));
        }
        all
    }

    fn has_error(&self, state: &State) -> bool {
        self.system.cache.monitor_set(state.monitors).is_target
    }

    /// True if the memory or the program's operations are used up.
    fn is_spent(&self, seen_states: usize) -> bool {
        let cache = &self.system.cache;
        let bytes = cache.bytes() + self.graph.bytes + BYTES_PER_SEEN_STATE * seen_states as u64;
        bytes > self.limits.bytes || cache.environment.is_out_of_operations()
    }
}
