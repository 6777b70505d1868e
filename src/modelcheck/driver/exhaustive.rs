//! The resumable exhaustive search: when it reduces the state space, restarts and gives up.

use super::Driver;
#[cfg(feature = "cli")]
use super::parallel::PassSummary;
use super::query::Query;
#[cfg(feature = "cli")]
use crate::explore::SearchStrategy;
use crate::explore::{CounterexampleTrace, FaultCounts, ModelChecker, Reductions, SearchStatus};
#[cfg(feature = "cli")]
use bivalent_portfolio::tuning::MAX_REQUESTED_REDUCTION_CALLS;
use bivalent_portfolio::tuning::{
    MAX_BOUNDED_SEARCH_BYTES, MAX_EXHAUSTIVE_BUTTON_PRESSES, MAX_REDUCTION_BYTES,
    MAX_REDUCTION_CALLS, MAX_STANDALONE_BYTES, PROGRAM_REDUCTION_ATTEMPTS, REDUCTION_ATTEMPTS,
    REDUCTION_BYTES_PER_STATE,
};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Phrase;
use bivalent_wire::{FaultBudget, SearchTarget};

/// The depth-first pass of a search with [`Resources`] uses only one thread. It ends after as many
/// states as the earlier passes had, but no fewer than these, and a breadth-first pass follows.
#[cfg(feature = "cli")]
const MIN_DEPTH_FIRST_STATES: usize = 250_000;

/// The processes and the memory of a parallel search.
#[cfg(feature = "cli")]
pub(super) struct Resources {
    pub cluster: std::sync::Arc<bivalent_statespace::Cluster>,
    /// The memory limit of each process, in bytes.
    pub max_bytes: u64,
}

/// The search order, reductions and memory limit of an exhaustive search.
#[derive(Clone, Copy)]
pub(super) enum Strategy {
    /// A search without a limit on states. It first skips the runs in which a process's messages to
    /// itself are delayed. Once it has grown large, it restarts depth first with the bisimulation
    /// reduction.
    Adaptive,
    /// A search in the user's order, with the reductions that it has yet to try. It restarts with
    /// them as soon as it [may](Driver::may_reduce).
    #[cfg(feature = "cli")]
    Planned(SearchStrategy),
    /// A breadth-first search of at most `max_states` states. It uses the bisimulation reduction if
    /// computing that takes at most `max_states` calls of the protocol.
    Round { max_states: usize },
    /// A breadth-first search within the driver's limits. It uses the bisimulation reduction if
    /// computing that takes at most `max_calls` calls of the protocol.
    Proof { max_calls: usize },
}

/// The result of [`ExhaustiveSearch::advance`].
pub(super) struct Snapshot {
    /// The states visited, including those before restarts.
    pub states: u64,
    /// The pass that was advanced. The search may have restarted since.
    #[cfg(feature = "cli")]
    pub pass: PassSummary,
    pub depth: u32,
    pub outcome: Outcome,
}

pub(super) enum Outcome {
    Running,
    Found {
        /// The shortest counterexample found so far.
        counterexample: CounterexampleTrace,
        /// A lower bound on the steps of any counterexample, if one is proven.
        min_steps: Option<u32>,
        /// False if further search may find a shorter counterexample.
        is_final: bool,
    },
    /// Every reachable state was visited without reaching the target.
    Exhausted,
    OutOfMemory,
    /// The search reached the target, but only because clocks stand still.
    NeedsStillClocks,
}

/// An exhaustive search that can be paused and resumed.
pub struct ExhaustiveSearch {
    query: Query,
    strategy: Strategy,
    /// The search since the last restart.
    current: ModelChecker<AnyProtocol>,
    /// The states visited before the last restart.
    earlier_states: usize,
    /// The entries of [`REDUCTION_ATTEMPTS`] that have not been tried yet.
    reduction_attempts: &'static [(usize, usize)],
    /// The shortest counterexample so far, while the search looks for a shorter one.
    shortest: Option<CounterexampleTrace>,
    /// `None` for a search on one thread.
    #[cfg(feature = "cli")]
    resources: Option<Resources>,
}

impl ExhaustiveSearch {
    pub(super) fn new(driver: &Driver, query: Query, strategy: Strategy) -> Result<Self, Phrase> {
        let (current, reduction_attempts): (_, &[_]) = match strategy {
            Strategy::Adaptive => (standalone(driver, query, true)?, reduction_attempts(driver)),
            #[cfg(feature = "cli")]
            Strategy::Planned(_) => (standalone(driver, query, false)?, &[]),
            Strategy::Round { max_states } => (round(driver, query, max_states)?, &[]),
            Strategy::Proof { max_calls } => (proof(driver, query, max_calls)?, &[]),
        };
        Ok(Self {
            query,
            strategy,
            current,
            earlier_states: 0,
            reduction_attempts,
            shortest: None,
            #[cfg(feature = "cli")]
            resources: None,
        })
    }

    /// Creates a search whose breadth-first passes run in parallel. Without a `plan` it is adaptive.
    #[cfg(feature = "cli")]
    pub(super) fn with_resources(
        driver: &Driver,
        query: Query,
        plan: Option<SearchStrategy>,
        resources: Resources,
    ) -> Result<Self, Phrase> {
        let strategy = plan.map_or(Strategy::Adaptive, Strategy::Planned);
        let mut search = Self::new(driver, query, strategy)?;
        search.resources = Some(resources);
        if plan.is_some_and(|it| it.is_deep) {
            search.current.switch_to_depth_first();
        }

        // A pass that is replaced before it has begun has visited nothing.
        search.try_requested_reductions(driver)?;
        search.earlier_states = 0;
        Ok(search)
    }

    /// Restarts with the user's reductions, unless they have been tried or must still wait.
    #[cfg(feature = "cli")]
    fn try_requested_reductions(&mut self, driver: &Driver) -> Result<(), Phrase> {
        let Strategy::Planned(plan) = &mut self.strategy else { return Ok(()) };
        if plan.reductions == Reductions::NONE || !driver.may_reduce() {
            return Ok(());
        }

        let reductions = std::mem::take(&mut plan.reductions);
        let mut search = self.reduced(driver, false, reductions, MAX_REQUESTED_REDUCTION_CALLS)?;
        if self.current.is_depth_first() {
            search.switch_to_depth_first();
        }
        self.restart(search, &[]);
        Ok(())
    }

    pub(super) fn query(&self) -> Query {
        self.query
    }

    pub(super) fn current(&self) -> &ModelChecker<AnyProtocol> {
        &self.current
    }

    /// See [`ModelChecker::allow_operations`].
    pub(super) fn allow_operations(&mut self, count: u64) {
        self.current.allow_operations(count);
    }

    /// The states visited, including those before restarts.
    pub(super) fn states(&self) -> u64 {
        (self.earlier_states + self.current.visited_count()) as u64
    }

    /// The fault budget that the search covers, with `u8::MAX` for faults that have no effect.
    pub(super) fn covered_faults(&self) -> FaultBudget {
        let FaultCounts { crashes, timeouts, duplicates, byzantine } =
            self.current.covered_faults(self.query.fault_counts());
        FaultBudget { crashes, timeouts, duplicates, lies: byzantine }
    }

    /// Returns the [covered faults](Self::covered_faults) of an exhausted search, without the
    /// limits that no run has met. Higher ones would add no run.
    pub(super) fn covered_faults_without_unmet_limits(&self) -> FaultBudget {
        let mut covered = self.covered_faults();
        if !self.current.has_met_timeout_limit() {
            covered.timeouts = u8::MAX;
        }
        if !self.current.has_met_duplicate_limit() {
            covered.duplicates = u8::MAX;
        }
        covered
    }

    /// Continues the search for about `more` states.
    pub(super) fn advance(&mut self, driver: &Driver, more: usize) -> Result<Snapshot, Phrase> {
        #[cfg(feature = "cli")]
        if let Some(Resources { cluster, max_bytes }) = &self.resources {
            self.current.parallelize(cluster, *max_bytes);
        }
        let progress = self.current.advance(more);
        // Read before a restart resets them.
        let states = self.states();
        #[cfg(feature = "cli")]
        let pass = PassSummary::of(&self.current);
        let depth = self.current.depth();
        let outcome = match self.shortest.take() {
            None => self.find_first(driver, progress)?,
            Some(shortest) => self.find_shorter(driver, progress, shortest)?,
        };
        if let Outcome::Found { counterexample, is_final: false, .. } = &outcome {
            self.shortest = Some(counterexample.clone());
        }
        Ok(Snapshot {
            states,
            #[cfg(feature = "cli")]
            pass,
            depth,
            outcome,
        })
    }

    /// Handles `progress` while no counterexample is known.
    fn find_first(&mut self, driver: &Driver, progress: SearchStatus) -> Result<Outcome, Phrase> {
        Ok(match progress {
            SearchStatus::Violation(state) => {
                let min_steps = self.current.finds_shortest().then_some(self.current.depth() + 1);
                let Some(counterexample) = driver.confirm(self.current.counterexample_to(state))?
                else {
                    return Ok(Outcome::NeedsStillClocks);
                };
                let is_final = min_steps.is_some() || self.query.target != SearchTarget::Violation;
                if !is_final {
                    self.restart_for_shorter(driver)?;
                }
                Outcome::Found { counterexample, min_steps, is_final }
            }
            // A proof must include the runs that were skipped.
            SearchStatus::Exhausted if self.current.has_skipped_runs() => {
                // The reduction delivers each message any number of times. For a program that
                // counts or appends, that can take far longer than a small search.
                let is_small = self.states() < PROGRAM_REDUCTION_ATTEMPTS[0].0 as u64;
                if (is_small && driver.program().is_some()) || !driver.may_reduce() {
                    let search = standalone(driver, self.query, false)?;
                    self.restart(search, &PROGRAM_REDUCTION_ATTEMPTS);
                } else {
                    let search =
                        self.reduced(driver, false, Reductions::MERGING, MAX_REDUCTION_CALLS)?;
                    self.restart(search, &[]);
                }
                Outcome::Running
            }
            SearchStatus::Exhausted => Outcome::Exhausted,
            SearchStatus::InProgress if self.try_reduction(driver)? => {
                // Global moves are too slow to leave them to one thread.
                if !self.current.has_global_moves() {
                    self.current.switch_to_depth_first();
                }
                Outcome::Running
            }
            SearchStatus::InProgress if self.is_out_of_memory() => Outcome::OutOfMemory,
            #[cfg(feature = "cli")]
            SearchStatus::InProgress if self.is_depth_first_pass_over() => {
                self.earlier_states += self.current.visited_count();
                self.current.switch_to_breadth_first();
                Outcome::Running
            }
            SearchStatus::InProgress => {
                #[cfg(feature = "cli")]
                self.try_requested_reductions(driver)?;
                Outcome::Running
            }
        })
    }

    /// Handles `progress` while looking for a counterexample shorter than `shortest`.
    fn find_shorter(
        &mut self,
        driver: &Driver,
        progress: SearchStatus,
        mut shortest: CounterexampleTrace,
    ) -> Result<Outcome, Phrase> {
        let next_depth = self.current.depth() + 1;
        if let SearchStatus::Violation(state) = progress
            && let Some(other) = driver.confirm(self.current.counterexample_to(state))?
            && other.trace.len() < shortest.trace.len()
        {
            shortest = other;
        }
        let has_ended =
            progress != SearchStatus::InProgress || next_depth as usize >= shortest.trace.len();
        let min_steps = (has_ended && self.current.finds_shortest()).then_some(next_depth);
        let is_final = min_steps.is_some() || self.is_out_of_memory();
        if !is_final {
            if has_ended {
                self.restart_for_shorter(driver)?;
            } else {
                self.try_reduction(driver)?;
            }
        }
        Ok(Outcome::Found { counterexample: shortest, min_steps, is_final })
    }

    #[cfg(feature = "cli")]
    fn is_depth_first_pass_over(&self) -> bool {
        self.resources.is_some()
            && matches!(self.strategy, Strategy::Adaptive)
            && self.current.is_depth_first()
            && self.current.visited_count() >= self.earlier_states.max(MIN_DEPTH_FIRST_STATES)
    }

    /// The memory that another search may use while this one exists, in bytes.
    pub(super) fn spare_bytes(&self) -> u64 {
        #[cfg(feature = "cli")]
        if let Some(resources) = &self.resources {
            return resources.max_bytes.saturating_sub(self.current.process_bytes());
        }
        u64::MAX
    }

    fn is_out_of_memory(&self) -> bool {
        #[cfg(feature = "cli")]
        if let Some(resources) = &self.resources {
            return self.current.progress().is_halted
                || self.current.process_bytes() > resources.max_bytes;
        }
        match self.strategy {
            Strategy::Round { .. } => self.current.total_bytes() >= MAX_BOUNDED_SEARCH_BYTES,
            _ => self.current.explorer_bytes() > MAX_STANDALONE_BYTES,
        }
    }

    fn restart(&mut self, search: ModelChecker<AnyProtocol>, attempts: &'static [(usize, usize)]) {
        self.earlier_states += self.current.visited_count();
        self.current = search;
        self.reduction_attempts = attempts;
    }

    /// Restarts with one shortcut fewer: depth first becomes breadth first, and then no runs are skipped.
    fn restart_for_shorter(&mut self, driver: &Driver) -> Result<(), Phrase> {
        let search = standalone(driver, self.query, self.current.is_depth_first())?;
        self.restart(search, reduction_attempts(driver));
        Ok(())
    }

    /// Restarts with the bisimulation reduction if an attempt is due and succeeds. Returns true if it did.
    fn try_reduction(&mut self, driver: &Driver) -> Result<bool, Phrase> {
        let [(min_states, max_calls), later @ ..] = self.reduction_attempts else {
            return Ok(false);
        };
        if self.current.visited_count() < *min_states || !driver.may_reduce() {
            return Ok(false);
        }
        self.reduction_attempts = later;
        let own_first = self.current.delivers_self_messages_first();
        let search = self.reduced(driver, own_first, Reductions::MERGING, *max_calls)?;
        let is_reduced = search.reductions().merging;
        if is_reduced {
            self.restart(search, &[]);
        }
        Ok(is_reduced)
    }

    /// Creates a pass with `reductions`, or without them if they take more than `max_calls` calls
    /// of the protocol.
    fn reduced(
        &self,
        driver: &Driver,
        own_first: bool,
        reductions: Reductions,
        max_calls: usize,
    ) -> Result<ModelChecker<AnyProtocol>, Phrase> {
        let mut search = standalone(driver, self.query, own_first)?;
        #[cfg(feature = "cli")]
        if let Some(resources) = &self.resources {
            // A new search frees the tables that a failed reduction has filled.
            let is_reduced = search.reduce_within(reductions, max_calls, resources.max_bytes);
            return if is_reduced { Ok(search) } else { standalone(driver, self.query, own_first) };
        }
        search.apply_reductions(reductions, max_calls);
        Ok(search)
    }
}

fn reduction_attempts(driver: &Driver) -> &'static [(usize, usize)] {
    if driver.program().is_some() { &PROGRAM_REDUCTION_ATTEMPTS } else { &REDUCTION_ATTEMPTS }
}

/// Creates a search that also tries the inputs (buttons) of a user-written program.
fn standalone(
    driver: &Driver,
    query: Query,
    own_first: bool,
) -> Result<ModelChecker<AnyProtocol>, Phrase> {
    Ok(driver
        .new_search(query, own_first)?
        .with_button_presses(driver.buttons(), MAX_EXHAUSTIVE_BUTTON_PRESSES))
}

fn round(
    driver: &Driver,
    query: Query,
    max_states: usize,
) -> Result<ModelChecker<AnyProtocol>, Phrase> {
    let max_bytes = (REDUCTION_BYTES_PER_STATE * max_states as u64).min(MAX_REDUCTION_BYTES);
    let mut search = driver.new_search(query, false)?.with_memory_limit(max_bytes);
    // A small search with global moves ends sooner than its reduction.
    let may_pay = max_states >= REDUCTION_ATTEMPTS[0].0 || !search.needs_global_reduction();
    // Asking `Driver::may_reduce` would make the result depend on the worker's earlier rounds.
    if may_pay && !driver.start().has_assertions() {
        search.apply_reductions(Reductions::MERGING, max_states);
    }
    if !search.reductions().merging {
        // Frees the tables that the failed reduction filled.
        search = driver.new_search(query, false)?;
    }
    Ok(search.with_memory_limit(MAX_BOUNDED_SEARCH_BYTES))
}

fn proof(
    driver: &Driver,
    query: Query,
    max_calls: usize,
) -> Result<ModelChecker<AnyProtocol>, Phrase> {
    let mut search = driver.new_search(query, false)?;
    if max_calls > 0 && driver.may_reduce() {
        search = search.with_memory_limit(driver.limits.bytes.min(MAX_REDUCTION_BYTES));
        search.apply_reductions(Reductions::MERGING, max_calls);
    }
    Ok(search.with_memory_limit(driver.limits.bytes))
}
