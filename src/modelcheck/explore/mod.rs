//! Presents a protocol as a transition system, and searches it for a counterexample.
//!
//! Any message in flight may be delivered next or delayed forever, so losses and slow links need no
//! transitions of their own. On a FIFO link, delivering a message drops those before it.
//!
//! Within a fault budget ([`FaultCounts`]), processes also crash and recover, even in the middle of
//! a step, timers fire, messages are duplicated, and one process is Byzantine. A search without a
//! counterexample proves nothing beyond the budget that it covered.
//!
//! A protocol that declares a system model restricts these runs; see `models::global_moves`.
#![deny(clippy::float_arithmetic)]

mod archive;
mod cache;
mod check;
mod counterexample;
mod environment;
mod episodes;
mod forgery;
mod id_map;
mod interner;
mod models;
mod moves;
#[cfg(feature = "cli")]
mod parallel;
mod requests;
mod rules;
mod shape;
mod shrinking;

pub use bivalent_statespace::{FaultCounts, SearchStatus, TraceStep};
pub use check::{Check, Limits, Obstacle};
pub(crate) use counterexample::TracedRun;
pub use episodes::{EpisodeConfig, Guidance};
pub use models::global_moves::Deadlock;
pub(crate) use models::global_moves::Waits;
pub use rules::{checks_liveness, max_faults, system_model};
pub use shrinking::{ShrinkableMove, shrink_list};

use bivalent_engine::check::{Monitor, VerdictStatus};
use bivalent_engine::run::{InputSpec, Intervention, Protocol, RunState, format_actions};
use bivalent_engine::sim::{Action, KeyedRng, Process, ProcessId};
use bivalent_portfolio::tuning::{MAX_PROGRAM_OPERATIONS, WORK_PER_CALL, WORK_PER_GLOBAL_STATE};
use bivalent_protocols::python;
use bivalent_statespace::{Explorer, InitialState, Progress, TransitionTables};
use bivalent_wire::intervention::format_continuation;
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::property::describe_violation;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, property_name};
use cache::Cache;
use environment::Environment;
use episodes::DirectRun;
use models::global_moves::GlobalSearch;
use models::rollout::Rollout;
use models::rollout::replayer::replay_without_loss;
use models::transition_tables::TableModel;
use moves::Move;
use requests::ClientRequests;
use rules::Rules;
use std::collections::BTreeSet;
use std::ops::Range;

/// A model-checking search from one state of a run. It can be paused and resumed.
pub struct ModelChecker<P: Protocol> {
    start: RunState<P>,
    initial_state: InitialState,
    budget: FaultCounts,
    own_first: bool,
    is_depth_first: bool,
    reductions: Reductions,
    model: TableModel<P>,
    tables: TransitionTables,
    explorer: Explorer,
    /// `None` if the protocol declares no system model.
    rules: Option<Rules>,
    /// The exhaustive search of a model with global moves, once it has begun. It replaces `explorer`.
    declared: Option<Box<GlobalSearch<P>>>,
}

/// The state-space reductions to apply. None of them can hide a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reductions {
    /// Bisimulation reduction: equivalent states are merged.
    pub merging: bool,
    /// Symmetry reduction: states that differ only by a permutation of processes are merged.
    pub symmetry: bool,
    /// Partial-order reduction: steps that commute are taken in one order only.
    pub order: bool,
}

impl Reductions {
    /// No reduction.
    pub const NONE: Self = Self { merging: false, symmetry: false, order: false };
    /// Bisimulation reduction only, which is the most effective one.
    pub const MERGING: Self = Self { merging: true, ..Self::NONE };
}

/// An explicit choice of reductions and search order that overrides the default strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchStrategy {
    pub reductions: Reductions,
    /// True for depth-first search, false for breadth-first search.
    pub is_deep: bool,
}

/// The target of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TargetKind {
    /// A violation of a property that holds at the start.
    Violation,
    /// The event that satisfies a liveness property, such as a decision.
    LivenessGoal,
    /// A run that ends or loops without reaching the goal of a liveness property.
    Nontermination,
}

impl TargetKind {
    /// True if the monitor has reached the target; `None` if the model checker cannot evaluate its
    /// property.
    fn is_reached<P: Process>(self, monitor: &dyn Monitor<P>) -> Option<bool> {
        match self {
            TargetKind::Violation if monitor.search_traits().is_on_request => None,
            TargetKind::Violation => monitor.is_violated(),
            TargetKind::LivenessGoal => monitor.is_goal_reached(),
            TargetKind::Nontermination => monitor.is_goal_reached().map(|_| false),
        }
    }

    /// Returns the monitors of `run` that have not reached the target yet.
    fn monitors<P: Protocol>(self, run: &RunState<P>) -> Vec<Box<dyn Monitor<P::Process>>> {
        let all = run.monitors().iter();
        all.filter(|one| self.is_reached(one.as_ref()) == Some(false)).cloned().collect()
    }
}

/// A replayable trace that reaches the target of a search, usually a property violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterexampleTrace {
    /// The actions (deliveries, timeouts and faults) that lead from the start of the search to its
    /// target.
    pub trace: Vec<Intervention>,
    /// The identifier and the display name of the violated property.
    pub property: (&'static str, Phrase),
    /// False if the trace breaks a timing assumption on which the protocol's safety depends, or needs
    /// a program's clock to stand still while a timer runs out.
    pub is_timely: bool,
    pub kind: CounterexampleKind,
    /// For a simulated run, its steps. The simulator schedules those that `trace` does not name.
    pub simulated: Option<Range<u32>>,
}

/// The way in which a trace violates its property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterexampleKind {
    /// The trace reaches a violation. Its last `demonstration_steps` actions then show the effect.
    Safety { demonstration_steps: usize },
    /// The run makes no more progress, and a liveness property does not hold.
    Stuck,
    /// The last `steps` actions can repeat forever, which violates a liveness property.
    Loop { steps: usize },
    /// A liveness property has not held in the last `steps` steps, in which no message was slow.
    Stall { steps: u32 },
}

/// The result of a random search.
pub struct RandomSearchResult {
    pub steps: u64,
    /// The CPU cost of the search, in units that are the same on every machine.
    pub work: u64,
    /// `None` if the target was not reached; `Some(None)` if it was, but the trace does not replay
    /// in an ordinary run.
    pub counterexample: Option<Option<CounterexampleTrace>>,
}

impl CounterexampleTrace {
    /// Creates a timely counterexample whose trace names every step.
    pub(crate) fn new(
        trace: Vec<Intervention>,
        property: (&'static str, Phrase),
        kind: CounterexampleKind,
    ) -> Self {
        Self { trace, property, is_timely: true, kind, simulated: None }
    }

    /// Returns the trace's actions as text that a run can apply, and undo, all at once.
    pub fn actions_text(&self) -> String {
        if let Some(steps) = &self.simulated {
            return format_continuation(&self.trace, steps.end);
        }
        let actions: Vec<_> = self.trace.iter().map(|one| one.action.clone()).collect();
        format_actions(&actions)
    }

    /// Returns the number of steps from the start of the search.
    pub fn steps(&self) -> usize {
        self.simulated.as_ref().map_or(self.trace.len(), ExactSizeIterator::len)
    }

    /// The number of actions at the end that only show the effect of the violation.
    pub fn demonstration_steps(&self) -> usize {
        match self.kind {
            CounterexampleKind::Safety { demonstration_steps } => demonstration_steps,
            _ => 0,
        }
    }

    /// Returns a sentence that names the violated property and the length of the trace.
    pub fn describe(&self, language: Language) -> String {
        let title = property_name(language, self.property.1.say(language));
        let total = self.steps() - self.demonstration_steps();
        let happened = describe_violation(self.property.0, self.property.1.say(language), language);
        let count = |steps| match steps {
            1 => say!(language, "one step", "1 步"),
            _ => say!(language, "{steps} steps", "{steps} 步"),
        };
        let steps = count(total);
        match (self.kind, total) {
            (CounterexampleKind::Stuck, 0) => say!(
                language,
                "Counterexample: the run has ended, and {title} does not hold.",
                "找到反例：运行已经结束，而{title}不成立。"
            ),
            (CounterexampleKind::Stuck, _) => say!(
                language,
                "Counterexample: the run ends after {steps}, and {title} does not hold.",
                "找到反例：再走 {steps}，运行就会结束，而{title}不成立。"
            ),
            (CounterexampleKind::Loop { steps: length }, _) => {
                let (prefix, length) = (count(total - length), count(length));
                say!(
                    language,
                    "Counterexample: after {prefix}, a loop of {length} can repeat forever, which violates {title}.",
                    "找到反例：再走 {prefix}，就进入一个长 {length}的循环。它可以永远重复，因而违反{title}。"
                )
            }
            (CounterexampleKind::Stall { .. }, _) => say!(
                language,
                "Counterexample: after some slow messages, the run does not satisfy {title}.",
                "找到反例：部分消息变慢之后，运行一直没有满足{title}。"
            ),
            _ => say!(
                language,
                "Counterexample: {happened} in {steps}.",
                "找到反例：再走 {steps}，即{happened}。"
            ),
        }
    }
}

impl<P: Protocol> ModelChecker<P> {
    /// Creates a search from `start` for a violation of a property that holds there. Returns `None`
    /// if the protocol has no property that the model checker can evaluate.
    ///
    /// With `own_first`, a process receives the messages it sent to itself before any other. This
    /// omits the runs in which those are delayed and lets the search go much deeper.
    pub fn new(start: &RunState<P>, budget: FaultCounts, own_first: bool) -> Option<Self> {
        Self::with_target(start, budget, TargetKind::Violation, own_first)
    }

    /// Creates a reachability search from `start` for the event that a liveness property awaits. If
    /// an exhaustive search does not find it, the event is impossible.
    pub fn for_liveness_goal(
        start: &RunState<P>,
        budget: FaultCounts,
        own_first: bool,
    ) -> Option<Self> {
        Self::with_target(start, budget, TargetKind::LivenessGoal, own_first)
    }

    /// Limits the search and its reductions to about `max_bytes` of states and messages, and a user's
    /// program to `MAX_PROGRAM_OPERATIONS` more operations.
    pub fn with_memory_limit(mut self, max_bytes: u64) -> Self {
        self.model.max_bytes = max_bytes;
        self.allow_operations(MAX_PROGRAM_OPERATIONS);
        self
    }

    /// Lets a user's program execute `count` operations on this thread from now on.
    pub(crate) fn allow_operations(&mut self, count: u64) {
        let max = python::operation_count().saturating_add(count);
        self.model.cache.environment.max_operations = max;
        if let Some(search) = &mut self.declared {
            search.space.system.cache.environment.max_operations = max;
        }
    }

    /// True if an exhaustive search cannot continue within `limits`.
    pub(crate) fn has_reached(&self, limits: Limits) -> bool {
        self.progress().is_halted
            || self.visited_count() >= limits.states
            || self.total_bytes() >= limits.bytes
    }

    /// Returns the cost of the exhaustive search so far, in units of one cached step.
    pub(crate) fn work(&self) -> u64 {
        let per_state = if self.has_global_moves() { WORK_PER_GLOBAL_STATE } else { 1 };
        per_state * self.visited_count() as u64 + WORK_PER_CALL * self.cache().evaluations
    }

    /// Returns the capacity of a property's monitor, if a visited run has exceeded it.
    pub(crate) fn exceeded_capacity(&self, property: &str) -> Option<usize> {
        let mut states = self.cache().states_of_monitor(property);
        states.find_map(|monitor| monitor.search_traits().exceeded_capacity)
    }

    /// Returns the cache that the exhaustive search uses.
    fn cache(&self) -> &Cache<P> {
        self.declared.as_ref().map_or(&self.model.cache, |search| &search.space.system.cache)
    }

    /// Makes the search assume that FIFO network links lose no message.
    pub fn with_lossless_links(mut self) -> Self {
        self.model.cache.environment.is_lossy_fifo = false;
        self.tables.set_lossy(false);
        self.rules.iter_mut().for_each(|rules| rules.is_lossy = false);
        self
    }

    /// Lets the search trigger the inputs (buttons) of a user-written program at any time, up to
    /// `max_presses` times at each process. [`Self::search_episodes`] has its own limit.
    pub fn with_button_presses(mut self, buttons: &[InputSpec], max_presses: u8) -> Self {
        let n = self.start.engine().configuration().process_count();
        self.model.requests = ClientRequests::from_buttons(self.start.protocol(), buttons, n);
        self.model.max_requests = max_presses;
        self
    }

    /// Returns the first line numbers of the handlers of a user's program that the search has
    /// executed.
    pub fn reached_handlers(&self) -> BTreeSet<u32> {
        self.model.cache.environment.reached_handlers().clone()
    }

    /// Replaces the [reached handlers](Self::reached_handlers).
    pub(crate) fn set_reached_handlers(&self, lines: BTreeSet<u32>) {
        self.model.cache.environment.set_reached_handlers(lines);
    }

    /// True if a search from `start` can make any process Byzantine.
    pub fn has_byzantine_candidate(start: &RunState<P>) -> bool {
        let rules = Rules::new(start, FaultCounts::NONE, TargetKind::Violation);
        if !rules.is_default {
            return rules.max_faults.byzantine > 0 && !rules.may_be_byzantine.is_empty();
        }
        let candidates =
            Environment::from_engine(start.engine(), TargetKind::Violation).may_be_byzantine;
        candidates.iter().any(|p| tolerates_byzantine(start, p))
    }

    /// Lets episodes make client requests. With a seed, only a sample of the request kinds is used;
    /// that works better for most searches.
    pub fn with_client_requests(mut self, inputs: &[InputSpec], sample: Option<u64>) -> Self {
        let n = self.start.engine().configuration().process_count();
        let all = ClientRequests::from_protocol(self.start.protocol(), inputs, n);
        self.model.requests = match sample {
            Some(seed) => all.sampled(seed),
            None => all,
        };
        self
    }

    fn with_target(
        start: &RunState<P>,
        budget: FaultCounts,
        target: TargetKind,
        own_first: bool,
    ) -> Option<Self> {
        let mut tables = TransitionTables::default();
        let mut environment = Environment::from_engine(start.engine(), target);
        let rules = Rules::new(start, budget, target);
        let budget = if rules.is_default { budget } else { rules.budget };
        if !rules.is_default {
            environment.is_lossy_fifo &= rules.is_lossy;
            environment.may_be_byzantine = rules.may_be_byzantine;
        } else if budget.byzantine > 0 {
            let all = environment.may_be_byzantine.iter();
            environment.may_be_byzantine = all.filter(|p| tolerates_byzantine(start, *p)).collect();
        }
        let mut model = TableModel::new(Cache::new(start, environment, rules.clone()), budget);
        let initial_state = model.initial_state(&mut tables, start)?;
        let budget = model.effective_budget(budget);
        let explorer = Explorer::new(&tables, initial_state.clone(), budget, own_first);
        Some(Self {
            start: start.clone(),
            initial_state,
            budget,
            own_first,
            is_depth_first: false,
            reductions: Reductions::NONE,
            model,
            tables,
            explorer,
            rules: (!rules.is_default).then_some(rules),
            declared: None,
        })
    }

    /// Restarts the search with the given state-space reductions. Does nothing if computing them
    /// would take more than `max_calls` calls of the protocol, or if it meets a warning of a program.
    /// Only a search without reductions can tell whether a run meets that warning too.
    pub fn apply_reductions(&mut self, reductions: Reductions, max_calls: usize) {
        let rules = self.rules.clone();
        if !python::speculate(|| self.compute_reductions(reductions, max_calls)) {
            return;
        }

        (self.rules, self.reductions, self.declared) = (rules, Reductions::NONE, None);
        self.model = self.model.without_steps(&self.start);
        self.tables = TransitionTables::default();
        if let Some(initial_state) = self.model.initial_state(&mut self.tables, &self.start) {
            self.initial_state = initial_state;
        }
        self.explorer = self.new_explorer();
    }

    fn compute_reductions(&mut self, reductions: Reductions, max_calls: usize) {
        if self.needs_global_reduction() {
            if reductions.merging {
                self.reduce_globally(max_calls);
            }
            return;
        }
        let model = &mut self.model;
        let tables = &mut self.tables;
        let Some(closure) =
            tables.reachable_set(model, &self.initial_state, self.budget, max_calls)
        else {
            return;
        };
        if reductions.merging {
            tables.merge_bisimilar(model, &closure);
        }
        #[cfg(feature = "cli")]
        if reductions.symmetry {
            tables.enable_symmetry_reduction(model, &self.initial_state, &closure);
        }
        #[cfg(feature = "cli")]
        if reductions.order {
            tables.enable_partial_order_reduction(model, &closure);
        }
        let symmetry = reductions.symmetry && tables.is_symmetric();
        self.reductions = Reductions { symmetry, ..reductions };
        self.explorer = self.new_explorer();
    }

    /// Restarts the search as a depth-first search.
    pub fn switch_to_depth_first(&mut self) {
        self.declared = self.declared.take().map(|search| Box::new(search.into_depth_first()));
        (self.explorer, self.is_depth_first) = (self.new_explorer().into_depth_first(), true);
    }

    /// Returns a breadth-first search of the tables that has not begun.
    fn new_explorer(&self) -> Explorer {
        Explorer::new(&self.tables, self.initial_state.clone(), self.budget, self.own_first)
    }

    /// True if processes receive the messages they sent to themselves first.
    pub fn delivers_self_messages_first(&self) -> bool {
        self.own_first
    }

    pub fn is_depth_first(&self) -> bool {
        self.is_depth_first
    }

    /// The state-space reductions in use.
    pub fn reductions(&self) -> Reductions {
        self.reductions
    }

    /// Resumes the search for up to `more` further states.
    pub fn advance(&mut self, more: usize) -> SearchStatus {
        let max_bytes = self.model.max_bytes;
        match self.global_search() {
            Some(search) => search.advance(more, max_bytes),
            None => self.explorer.advance(&mut self.model, &mut self.tables, more),
        }
    }

    pub(crate) fn progress(&self) -> Progress {
        self.declared.as_ref().map_or_else(|| self.explorer.progress(), |search| search.progress())
    }

    /// Generates random runs, each made of a few episodes (an action and the messages it causes),
    /// until one reaches the target or the step limit. Deterministic for a seed.
    pub fn search_episodes(&self, episodes: EpisodeConfig, seed: u64) -> RandomSearchResult {
        // Rollouts check only safety, but they reach deep violations twice as often.
        if let Some(rules) = self.rules.as_ref().filter(|it| it.has_global_moves)
            && !(rules.allows_rollouts && KeyedRng::new(seed, 2).chance(500))
        {
            return self.search_global_episodes(rules.clone(), episodes, seed);
        }
        let played = episodes.search(self.direct_run(), seed);
        let counterexample = played.found.map(|run| self.shrink_and_replay(run.rollout.trace));
        RandomSearchResult { steps: played.steps, work: played.work, counterexample }
    }

    /// Returns whether episodes reach the target within about `steps` steps, and the steps taken.
    pub fn reaches_target_at_random(&self, steps: u64) -> (bool, u64) {
        let played = EpisodeConfig::unguided(steps).search(self.direct_run(), 0);
        (played.found.is_some(), played.steps)
    }

    /// Returns the largest fault budget covered by an exhaustive search within `budget` that found
    /// no violation. Kinds of faults that have no effect here are reported as `u8::MAX`.
    pub fn covered_faults(&self, budget: FaultCounts) -> FaultCounts {
        self.covered_declared_faults(self.model.covered_faults(budget))
    }

    /// True if some visited run has used up the timeouts of the budget.
    pub fn has_met_timeout_limit(&self) -> bool {
        self.progress().marks & FaultCounts::NO_TIMEOUT_LEFT != 0
    }

    /// True if some visited run has used up the duplicates of the budget.
    pub fn has_met_duplicate_limit(&self) -> bool {
        self.progress().marks & FaultCounts::NO_DUPLICATE_LEFT != 0
    }

    /// The number of visited states.
    pub fn visited_count(&self) -> usize {
        self.progress().states
    }

    /// True if the search has skipped possible runs, because it delivers self-addressed messages
    /// first. It then cannot prove a property.
    pub fn has_skipped_runs(&self) -> bool {
        self.explorer.has_omitted_moves()
    }

    /// True if the first counterexample found is guaranteed to be a shortest one.
    pub fn finds_shortest(&self) -> bool {
        !self.is_depth_first && !self.reductions.order && !self.has_skipped_runs()
    }

    /// True if the depth of a state is a lower bound on the steps of a run that reaches it.
    pub fn depth_counts_steps(&self) -> bool {
        !self.has_global_moves() && self.model.unsent.iter().all(Vec::is_empty)
    }

    /// The number of steps from the start to the states that the search is now expanding.
    pub fn depth(&self) -> u32 {
        self.progress().depth
    }

    /// The approximate total memory use in bytes, including interned local states and messages.
    pub fn total_bytes(&self) -> u64 {
        self.explorer_bytes() as u64 + self.model.estimated_bytes()
    }

    /// The memory used by the visited set and the frontier, in bytes.
    pub fn explorer_bytes(&self) -> usize {
        self.progress().bytes as usize
    }

    /// The display names of the checked properties.
    pub fn property_titles(&self) -> Vec<Phrase> {
        let checks_liveness = self.rules.as_ref().is_some_and(|rules| rules.checks_liveness);
        let eventual =
            self.start.monitors().iter().filter(|it| checks_liveness && it.must_hold_eventually());
        self.model.property_titles().into_iter().chain(eventual.map(|it| it.title())).collect()
    }

    /// Returns the counterexample that ends in the visited state with index `to`. `None` if it does
    /// not replay in an ordinary run, which would be a bug in the model checker.
    pub fn counterexample_to(&mut self, to: u32) -> Option<CounterexampleTrace> {
        if self.has_global_moves() {
            return self.declared_counterexample();
        }
        let steps = self.explorer.trace_to(&mut self.tables, to);
        self.shrink_and_replay(self.model.trace_to_moves(&steps))
    }

    fn shrink_and_replay(&self, mut trace: Vec<Move<P::Process>>) -> Option<CounterexampleTrace> {
        let mut environment = self.model.cache.environment.clone();
        environment.max_operations = python::operation_count() + MAX_PROGRAM_OPERATIONS;
        // A counterexample drops messages only if it needs to.
        if environment.is_lossy_fifo {
            environment.is_lossy_fifo = false;
            let start = Rollout::from_run(&self.start, &environment, self.budget);
            match replay_without_loss(start, &trace) {
                Some(lossless) => trace = lossless,
                None => environment.is_lossy_fifo = true,
            }
        }
        let start = Rollout::from_run(&self.start, &environment, self.budget);
        let trace = shrinking::shrink(&mut start.clone(), start, trace);
        counterexample::replay(&self.start, self.model.cache.environment.target, &trace)
    }

    fn direct_run(&self) -> DirectRun<'_, P::Process> {
        let rollout = Rollout::from_run(&self.start, &self.model.cache.environment, self.budget);
        DirectRun { rollout, requests: &self.model.requests }
    }
}

/// True if the protocol's fault assumptions still hold with this process Byzantine, or are already
/// violated. A counterexample that needs more Byzantine processes than the protocol tolerates says
/// nothing about it.
fn tolerates_byzantine<P: Protocol>(start: &RunState<P>, process: ProcessId) -> bool {
    let is_off =
        |run: &RunState<P>| run.statuses().any(|it| it == (ASSUMPTIONS, VerdictStatus::Impossible));
    let Some(behaviour) = start.engine().configuration().byzantine_behaviours().first() else {
        return true;
    };
    let turn = Action::SetBehaviour(vec![process], (*behaviour).to_owned());
    if is_off(start) || start.engine().check_action(&turn).is_err() {
        return true;
    }
    let mut run = start.clone();
    run.intervene(turn);
    !is_off(&run)
}
