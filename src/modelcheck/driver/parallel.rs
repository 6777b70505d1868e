//! The command line's exhaustive search: on several threads and processes, within a memory limit.
//!
//! Every process runs this code with the same options and takes the same decisions. The processes
//! divide the breadth-first passes among themselves, and each repeats everything else.
//!
//! Reductions, depth-first passes and the liveness check run on one thread in every process. A
//! program with reliable links and a liveness property needs its whole state graph to find fair
//! cycles, so threads share that search, but each process repeats it.

use super::Driver;
use super::bounded_report::append_liveness;
use super::exhaustive::Outcome;
use super::passes::{Passes, Snapshot};
use crate::explore::{ModelChecker, Reductions, SearchStrategy};
use bivalent_portfolio::tuning::MAX_LIVENESS_STATES;
use bivalent_protocols::AnyProtocol;
use bivalent_statespace::Cluster;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExplorationStatus, FaultBudget, RoundResult, SearchTarget, say};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver};

/// The least number of states between two checks of the memory limit.
const STATES_PER_CHECK: usize = 10_000;

/// The approximate memory use of the liveness check per state that it may visit, in bytes.
const BYTES_PER_LIVENESS_STATE: u64 = 2_000;

/// The part of the memory limit that is kept for the program itself, the liveness check and the
/// error of the estimates. It is at most half of the limit.
const RESERVED_BYTES: u64 = 128 << 20;

/// The options of a parallel search. All processes of a cluster need the same.
#[derive(Clone, Copy, Debug)]
pub struct ParallelOptions {
    pub target: SearchTarget,
    pub faults: FaultBudget,
    /// The search order and reductions; `None` lets the search choose them.
    pub strategy: Option<SearchStrategy>,
    /// True to continue after the first counterexample until a shortest one is known.
    pub finds_shortest: bool,
    /// The memory limit of each process, in bytes.
    pub max_bytes: u64,
}

/// The progress of a parallel search.
#[derive(Clone, Copy, Debug, Default)]
pub struct SearchProgress {
    /// The states that all processes have visited, in all passes.
    pub states: u64,
    /// The depth of the states being expanded.
    pub depth: u32,
    /// The estimated memory use of the process that uses most, in bytes.
    pub bytes: u64,
}

/// The reason why a search ended before it had an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EarlyStop {
    MemoryLimit,
    Interrupted,
}

/// The result of a parallel search. It is the same in all processes.
#[derive(Clone, Debug, Default)]
pub struct ParallelResult {
    pub status: ExplorationStatus,
    /// The states of the last pass. `status` also counts those of the earlier passes.
    pub distinct_states: u64,
    /// The reductions of the last pass.
    pub reductions: Reductions,
    pub early_stop: Option<EarlyStop>,
    /// After an early stop, the depth up to which the last breadth-first pass visited every state.
    pub completed_depth: Option<u32>,
    /// True if that pass left out runs, so that `completed_depth` holds only for the others.
    pub omits_runs: bool,
    /// The bytes that all processes together have sent to each other.
    pub exchanged_bytes: u64,
}

/// The coverage of one pass of a search. A restart begins a new pass.
#[derive(Clone, Copy)]
pub(super) struct PassSummary {
    states: u64,
    reductions: Reductions,
    has_skipped_runs: bool,
    /// `None` for a depth-first pass.
    completed_depth: Option<u32>,
}

impl PassSummary {
    pub fn of(pass: &ModelChecker<AnyProtocol>) -> Self {
        Self {
            states: pass.visited_count() as u64,
            reductions: pass.reductions(),
            has_skipped_runs: pass.has_skipped_runs(),
            completed_depth: (!pass.is_depth_first()).then(|| pass.depth()),
        }
    }
}

impl Driver<'_> {
    /// Runs an exhaustive search to its end, on the threads of the current `rayon` pool and the
    /// processes of `cluster`. Calls `on_progress` regularly, and stops if it returns false in any
    /// process.
    ///
    /// # Errors
    /// Returns an error if no search can start from the current step, or if a counterexample does
    /// not replay.
    pub fn search_in_parallel(
        &self,
        options: ParallelOptions,
        cluster: Cluster,
        language: Language,
        on_progress: &mut dyn FnMut(SearchProgress) -> bool,
    ) -> Result<ParallelResult, Phrase> {
        if let SearchTarget::DecisionOtherThan(value) = options.target
            && let description @ Some(_) = self.describe_other_decision(value, language)
        {
            let trace = Some(String::new());
            let status = ExplorationStatus { description, trace, ..ExplorationStatus::default() };
            return Ok(ParallelResult { status, ..ParallelResult::default() });
        }

        let query = self.query(options.target, options.faults);
        let cluster = Arc::new(cluster);
        let max_bytes = options.max_bytes - (options.max_bytes / 2).min(RESERVED_BYTES);
        let liveness = self.spawn_liveness_check(options, language);
        let mut passes = Passes::new(self, query, options.strategy, cluster.clone(), max_bytes)?;
        let needs_shortest = options.finds_shortest && query.target == SearchTarget::Violation;
        let mut breadth_first = None;
        let (mut snapshot, early_stop) = loop {
            let snapshot = passes.advance(self, STATES_PER_CHECK)?;
            if snapshot.pass.completed_depth.is_some() {
                breadth_first = Some(snapshot.pass);
            }
            let early_stop = match snapshot.outcome {
                Outcome::Running => None,
                Outcome::OutOfMemory => Some(EarlyStop::MemoryLimit),
                Outcome::Found(_) if needs_shortest && snapshot.min_steps.is_none() => {
                    (!passes.seeks_shorter()).then_some(EarlyStop::MemoryLimit)
                }
                Outcome::Found(_) | Outcome::Exhausted | Outcome::NeedsStillClocks => {
                    break (snapshot, None);
                }
            };
            if early_stop.is_some() {
                break (snapshot, early_stop);
            }
            let Snapshot { states, depth, .. } = snapshot;
            let bytes = passes.current.checker.process_bytes();
            let wants_to_stop = !on_progress(SearchProgress { states, depth, bytes });
            if cluster.sum(states, wants_to_stop.into()) > 0 {
                break (snapshot, Some(EarlyStop::Interrupted));
            }
        };

        // Only another process of the cluster may have taken the step that reads the clock.
        let may_read_clock = self.system_model().reads_clocks;
        if may_read_clock && cluster.sum(snapshot.states, self.has_read_clock().into()) > 0 {
            for script in bivalent_protocols::python::scripts(self.start().engine()) {
                script.inner.observations().note_clock_reading();
            }
        }

        let search = passes.current;
        let covering = breadth_first.filter(|_| early_stop.is_some()).unwrap_or(snapshot.pass);
        let completed_depth = covering.completed_depth.filter(|_| early_stop.is_some());
        snapshot.depth = completed_depth.unwrap_or(snapshot.depth);
        let table = self.result_table(&search, &snapshot.outcome, language);
        let mut text = self.describe_progress(&search, &snapshot, table.as_deref(), language);
        if let Some(depth) = completed_depth {
            text += &describe_depth(depth, covering, language);
        }
        let mut result = ParallelResult {
            status: ExplorationStatus {
                configurations: snapshot.states,
                steps: snapshot.depth,
                description: Some(text),
                table,
                ..ExplorationStatus::default()
            },
            distinct_states: snapshot.pass.states,
            reductions: snapshot.pass.reductions,
            early_stop,
            completed_depth,
            omits_runs: covering.has_skipped_runs || covering.reductions.order,
            exchanged_bytes: cluster.sum(snapshot.states, cluster.sent_bytes()),
        };
        drop(search);
        if let Outcome::Found(counterexample) = snapshot.outcome {
            result.status.trace = Some(counterexample.actions_text());
            result.status.finding =
                Some(Box::new(self.explain(query.target, &counterexample, language)));
        } else if early_stop.is_none() && self.program().is_some() {
            self.append_progress(query, max_bytes, &mut result.status, language);
        } else if early_stop.is_none() {
            let liveness = liveness
                .and_then(|report| report.recv().ok())
                .unwrap_or_else(|| self.check_liveness(options, language));
            append_liveness(&mut result.status, liveness, language);
        }
        Ok(result)
    }

    /// Checks the liveness of a built-in protocol.
    fn check_liveness(&self, options: ParallelOptions, language: Language) -> RoundResult {
        let query = self.query(options.target, options.faults);
        let affordable = options.max_bytes / BYTES_PER_LIVENESS_STATE;
        let max_states = affordable.min(MAX_LIVENESS_STATES as u64) as usize;
        let besides = self.describe_vacuity(query, max_states, language);

        let is_simulated =
            query.target == SearchTarget::Violation && self.has_liveness_assumptions();
        let round = is_simulated.then(|| self.simulated_round(0, query.faults, false, language));
        RoundResult { besides, ..round.unwrap_or_default() }
    }

    /// Starts the liveness check on a second thread, if there is one and memory allows. That
    /// thread would otherwise be idle while the first computes the reductions.
    fn spawn_liveness_check(
        &self,
        options: ParallelOptions,
        language: Language,
    ) -> Option<Receiver<RoundResult>> {
        let has_room = rayon::current_num_threads() > 1 && options.max_bytes >= 2 * RESERVED_BYTES;
        // The checks of a program need as much memory as its search, so they follow it.
        if !has_room || self.program().is_some() {
            return None;
        }
        let (link, assumed) = (self.run.link(), self.assumed);
        let (sender, receiver) = mpsc::channel();
        rayon::spawn(move || {
            if let Ok(run) = bivalent_session::open_at_link_step(link) {
                // Nobody receives the report if the search has found a counterexample.
                let _ = sender.send(Driver::new(&run, assumed).check_liveness(options, language));
            }
        });
        Some(receiver)
    }
}

/// Describes the depth that a breadth-first pass has completed, as a sentence to append.
fn describe_depth(depth: u32, pass: PassSummary, language: Language) -> String {
    if pass.has_skipped_runs {
        say!(
            language,
            " Depth {depth} was completed for the runs in which processes receive their own messages first.",
            "对于进程优先接收自己发给自己的消息的运行，已完成深度 {depth} 的搜索。"
        )
    } else if pass.reductions.order {
        say!(
            language,
            " Depth {depth} was completed for the runs that partial-order reduction keeps.",
            "对于偏序约简保留的运行，已完成深度 {depth} 的搜索。"
        )
    } else {
        say!(
            language,
            " Depth {depth} was completed: every run of up to {depth} steps was searched.",
            "已完成深度 {depth} 的搜索：不超过 {depth} 步的运行都已检查。"
        )
    }
}
