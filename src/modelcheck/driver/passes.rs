//! The passes of a search with explicit bounds: when it reduces the state space, restarts and gives up.

use super::Driver;
use super::exhaustive::{ExhaustiveSearch, Outcome};
use super::parallel::PassSummary;
use super::query::Query;
use crate::explore::{CounterexampleTrace, ModelChecker, Reductions, SearchStrategy};
use bivalent_portfolio::tuning::{
    MAX_EXHAUSTIVE_BUTTON_PRESSES, MAX_REDUCTION_CALLS, MAX_REQUESTED_REDUCTION_CALLS,
    PROGRAM_REDUCTION_ATTEMPTS, REDUCTION_ATTEMPTS,
};
use bivalent_protocols::AnyProtocol;
use bivalent_statespace::Cluster;
use bivalent_wire::SearchTarget;
use bivalent_wire::words::Phrase;
use std::sync::Arc;

/// The depth-first pass uses only one thread. It ends after as many states as the earlier passes
/// had, but no fewer than these, and a breadth-first pass follows.
const MIN_DEPTH_FIRST_STATES: usize = 250_000;

/// The result of [`Passes::advance`].
pub(super) struct Snapshot {
    /// The states visited, including those before restarts.
    pub states: u64,
    /// The pass that was advanced. The search may have restarted since.
    pub pass: PassSummary,
    pub depth: u32,
    /// Holds the shortest counterexample so far, if there is one.
    pub outcome: Outcome,
    /// A lower bound on the steps of any counterexample, if one is proven.
    pub min_steps: Option<u32>,
}

/// A search that restarts with other shortcuts.
///
/// Without a plan, it first skips the runs in which a process's messages to itself are delayed.
/// Once it has grown large, it restarts depth first with the bisimulation reduction.
pub(super) struct Passes {
    /// The search since the last restart.
    pub current: ExhaustiveSearch,
    /// The user's order, and the reductions that wait until the search [may](Driver::may_reduce)
    /// use them.
    plan: Option<SearchStrategy>,
    /// The states visited before the last restart.
    earlier_states: usize,
    /// The entries of [`REDUCTION_ATTEMPTS`] that have not been tried yet.
    reduction_attempts: &'static [(usize, usize)],
    /// The shortest counterexample so far, while the search looks for a shorter one.
    shortest: Option<CounterexampleTrace>,
    cluster: Arc<Cluster>,
    /// The memory limit of each process, in bytes.
    max_bytes: u64,
}

impl Passes {
    pub fn new(
        driver: &Driver,
        query: Query,
        plan: Option<SearchStrategy>,
        cluster: Arc<Cluster>,
        max_bytes: u64,
    ) -> Result<Self, Phrase> {
        let mut passes = Self {
            current: ExhaustiveSearch::new(query, new_pass(driver, query, plan.is_none())?),
            plan,
            earlier_states: 0,
            reduction_attempts: if plan.is_none() { reduction_attempts(driver) } else { &[] },
            shortest: None,
            cluster,
            max_bytes,
        };
        if plan.is_some_and(|it| it.is_deep) {
            passes.current.checker.switch_to_depth_first();
        }

        // A pass that is replaced before it has begun has visited nothing.
        passes.try_requested_reductions(driver)?;
        passes.earlier_states = 0;
        Ok(passes)
    }

    fn checker(&self) -> &ModelChecker<AnyProtocol> {
        &self.current.checker
    }

    /// Continues the search for about `more` states.
    pub fn advance(&mut self, driver: &Driver, more: usize) -> Result<Snapshot, Phrase> {
        self.current.checker.parallelize(&self.cluster, self.max_bytes);
        let outcome = self.current.advance(driver, more)?;
        self.current.spare_bytes = self.max_bytes.saturating_sub(self.checker().process_bytes());

        // Read before a restart resets them.
        let states = self.earlier_states as u64 + self.current.states();
        let (pass, depth) = (PassSummary::of(self.checker()), self.checker().depth());
        let (outcome, min_steps) = match (self.shortest.take(), outcome) {
            (Some(shortest), outcome) => self.find_shorter(driver, outcome, shortest)?,
            (None, Outcome::Found(first)) => {
                self.find_shorter(driver, Outcome::Exhausted, first)?
            }
            (None, outcome) => (self.find_first(driver, outcome)?, None),
        };
        Ok(Snapshot { states, pass, depth, outcome, min_steps })
    }

    /// True if further passes may find a shorter counterexample.
    pub fn seeks_shorter(&self) -> bool {
        self.shortest.is_some()
    }

    /// Restarts with the user's reductions, unless they have been tried or must still wait.
    fn try_requested_reductions(&mut self, driver: &Driver) -> Result<(), Phrase> {
        let Some(plan) = &mut self.plan else { return Ok(()) };
        if plan.reductions == Reductions::NONE || !driver.may_reduce() {
            return Ok(());
        }

        let reductions = std::mem::take(&mut plan.reductions);
        let mut search = self.reduced(driver, false, reductions, MAX_REQUESTED_REDUCTION_CALLS)?;
        if self.checker().is_depth_first() {
            search.switch_to_depth_first();
        }
        self.restart(search, &[]);
        Ok(())
    }

    /// Handles the `outcome` of a pass while no counterexample is known.
    fn find_first(&mut self, driver: &Driver, outcome: Outcome) -> Result<Outcome, Phrase> {
        match outcome {
            // A proof must include the runs that were skipped.
            Outcome::Exhausted if self.checker().has_skipped_runs() => {
                // The reduction delivers each message any number of times. For a program that
                // counts or appends, that can take far longer than a small search.
                let states = self.earlier_states + self.checker().visited_count();
                let is_small = states < PROGRAM_REDUCTION_ATTEMPTS[0].0;
                if (is_small && driver.program().is_some()) || !driver.may_reduce() {
                    let search = new_pass(driver, self.current.query, false)?;
                    self.restart(search, &PROGRAM_REDUCTION_ATTEMPTS);
                } else {
                    let search =
                        self.reduced(driver, false, Reductions::MERGING, MAX_REDUCTION_CALLS)?;
                    self.restart(search, &[]);
                }
            }
            Outcome::Running if self.try_reduction(driver)? => {
                // Global moves are too slow to leave them to one thread.
                if !self.checker().has_global_moves() {
                    self.current.checker.switch_to_depth_first();
                }
            }
            Outcome::Running if self.is_out_of_memory() => return Ok(Outcome::OutOfMemory),
            Outcome::Running if self.is_depth_first_pass_over() => {
                self.earlier_states += self.checker().visited_count();
                self.current.checker.switch_to_breadth_first();
            }
            Outcome::Running => self.try_requested_reductions(driver)?,
            ended => return Ok(ended),
        }
        Ok(Outcome::Running)
    }

    /// Handles the `outcome` of a pass that looks for a counterexample shorter than `shortest`.
    /// Returns the shorter one, and the lower bound on its steps if that is proven.
    fn find_shorter(
        &mut self,
        driver: &Driver,
        outcome: Outcome,
        mut shortest: CounterexampleTrace,
    ) -> Result<(Outcome, Option<u32>), Phrase> {
        let is_running = matches!(outcome, Outcome::Running);
        if let Outcome::Found(other) = outcome
            && other.trace.len() < shortest.trace.len()
        {
            shortest = other;
        }

        let next_depth = self.checker().depth() + 1;
        let has_ended = !is_running || next_depth as usize >= shortest.trace.len();
        let min_steps = (has_ended && self.checker().finds_shortest()).then_some(next_depth);
        let is_violation = self.current.query.target == SearchTarget::Violation;
        if min_steps.is_none() && is_violation && (has_ended || !self.is_out_of_memory()) {
            if has_ended {
                self.restart_for_shorter(driver)?;
            } else {
                self.try_reduction(driver)?;
            }
            self.shortest = Some(shortest.clone());
        }
        Ok((Outcome::Found(shortest), min_steps))
    }

    fn is_depth_first_pass_over(&self) -> bool {
        self.plan.is_none()
            && self.checker().is_depth_first()
            && self.checker().visited_count() >= self.earlier_states.max(MIN_DEPTH_FIRST_STATES)
    }

    fn is_out_of_memory(&self) -> bool {
        self.checker().progress().is_halted || self.checker().process_bytes() > self.max_bytes
    }

    fn restart(&mut self, search: ModelChecker<AnyProtocol>, attempts: &'static [(usize, usize)]) {
        self.earlier_states += self.checker().visited_count();
        self.current.checker = search;
        self.reduction_attempts = attempts;
    }

    /// Restarts with one shortcut fewer: depth first becomes breadth first, and then no runs are skipped.
    fn restart_for_shorter(&mut self, driver: &Driver) -> Result<(), Phrase> {
        let search = new_pass(driver, self.current.query, self.checker().is_depth_first())?;
        self.restart(search, reduction_attempts(driver));
        Ok(())
    }

    /// Restarts with the bisimulation reduction if an attempt is due and succeeds. Returns true if it did.
    fn try_reduction(&mut self, driver: &Driver) -> Result<bool, Phrase> {
        let [(min_states, max_calls), later @ ..] = self.reduction_attempts else {
            return Ok(false);
        };
        if self.checker().visited_count() < *min_states || !driver.may_reduce() {
            return Ok(false);
        }
        self.reduction_attempts = later;
        let own_first = self.checker().delivers_self_messages_first();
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
        let query = self.current.query;
        let create = || new_pass(driver, query, own_first);
        driver
            .reduced(query, &create, &|it| it.reduce_within(reductions, max_calls, self.max_bytes))
    }
}

fn reduction_attempts(driver: &Driver) -> &'static [(usize, usize)] {
    if driver.program().is_some() { &PROGRAM_REDUCTION_ATTEMPTS } else { &REDUCTION_ATTEMPTS }
}

/// Creates a search that also tries the inputs (buttons) of a user-written program.
fn new_pass(
    driver: &Driver,
    query: Query,
    own_first: bool,
) -> Result<ModelChecker<AnyProtocol>, Phrase> {
    Ok(driver
        .new_search(query, own_first)?
        .with_button_presses(driver.buttons(), MAX_EXHAUSTIVE_BUTTON_PRESSES))
}
