//! The budgets and the schedule of the search for counterexamples.
//!
//! Budgets count states, steps, bytes or *work*, never time, so results are the same on every machine.
//! One unit of work is one step whose outcome is already cached.

use crate::{FaultBudget, RandomStrategy};

// The schedule of the portfolio.

/// The fault budget of the portfolio when none is given.
pub const DEFAULT_FAULTS: FaultBudget =
    FaultBudget { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };

/// The stages of exhaustive rounds, in order: (total faults, maximum states).
/// A stage has one round for each fault budget with at most that total.
pub const EXHAUSTIVE_STAGES: [(u8, u32); 4] =
    [(1, 20_000), (2, 100_000), (1, 1_000_000), (3, 1_000_000)];

/// The methods that random rounds cycle through. Episodes find the most bugs.
pub const RANDOM_METHODS: [RandomStrategy; 8] = {
    use RandomStrategy::{Beam, Episodes, Walks};
    [Episodes, Beam, Episodes, Episodes, Episodes, Walks, Episodes, Episodes]
};

/// One random round precedes an exhaustive round for each this many states that it may visit.
pub const STATES_PER_RANDOM_ROUND: u32 = 25_000;

/// The work of a random round. It is small because a result waits for all earlier rounds.
pub const RANDOM_ROUND_WORK: u32 = 100_000;

/// The steps up to which a counterexample ends the portfolio at once. Longer ones are rarely minimal.
pub const MAX_SHORT_TRACE_STEPS: u32 = 12;

/// The extra rounds that look for a shorter counterexample after a long one.
pub const SHORTENING_ROUNDS: u32 = 3;

/// The last round of a portfolio that has no other limit.
pub const MAX_ROUNDS: u32 = 1_000_000;

/// The rounds that check a program task, in the page and in grading.
pub const TASK_ROUNDS: u32 = 40;

/// The number of rounds with which the page checks a program that has no task.
pub const PROGRAM_ROUNDS: u32 = 120;

// Exhaustive search.

/// The memory for the visited states of a standalone search. It must fit on a phone.
pub const MAX_STANDALONE_BYTES: usize = 400 * 1024 * 1024;

/// The total memory of one round. Several rounds run at once, also on a phone.
pub const MAX_ROUND_BYTES: u64 = 100_000_000;

/// The states that a round visits between two checks of its memory.
pub const STATES_PER_MEMORY_CHECK: usize = 2_000;

/// The messages in flight at the start of any search. Each is a possible next step.
pub const MAX_MESSAGES_IN_FLIGHT: usize = 1000;

/// The button presses per process when a standalone search checks a user's program.
pub const MAX_EXHAUSTIVE_PRESSES: u8 = 1;

// State-space reductions. Their cost is counted in calls of the protocol.

/// The calls spent on the bisimulation reduction.
pub const MAX_REDUCTION_CALLS: usize = 1_000_000;

/// The calls spent on reductions that the user asked for: about half a minute.
pub const MAX_PLANNED_REDUCTION_CALLS: usize = 20_000_000;

/// The attempts of a standalone search at the bisimulation reduction: (states visited before, maximum calls).
/// Small searches end sooner without it.
pub const REDUCTION_ATTEMPTS: [(usize, usize); 2] =
    [(50_000, 200_000), (2_000_000, MAX_REDUCTION_CALLS)];

/// The memory that a round spends on the reduction, per state that it may visit.
pub const REDUCTION_BYTES_PER_STATE: u64 = 300;

/// The upper bound of that memory.
pub const MAX_REDUCTION_BYTES: u64 = MAX_ROUND_BYTES / 2;

// The liveness check that follows an exhaustive search without a counterexample.

/// The states of the check after a standalone search.
pub const MAX_LIVENESS_STATES: usize = 100_000;

/// The states that a round may visit, per state of the check after it.
pub const ROUND_STATES_PER_LIVENESS_STATE: usize = 10;

/// The calls spent on the reduction, per state that the check may visit.
pub const LIVENESS_CALLS_PER_STATE: usize = 10;

/// The memory for deciding whether progress is reachable at all.
pub const MAX_LIVENESS_BYTES: u64 = 50_000_000;

// Random search. A sample is one short search. It draws one entry of each list, so repeats are weights.

/// A random round ends after this many counterexamples, and returns the shortest.
pub const MAX_COUNTEREXAMPLES_PER_ROUND: usize = 3;

/// The client requests or button presses per process.
pub const MAX_REQUESTS_PER_PROCESS: u8 = 3;

/// The steps of a beam search.
pub const MAX_BEAM_DEPTH: usize = 80;

/// The calls of the protocol in a beam search.
pub const MAX_BEAM_CALLS: u64 = 20_000;

/// The states that a beam search keeps at each depth.
pub const BEAM_WIDTHS: &[usize] = &[20, 20, 60, 150];

/// The steps of a sample of random walks.
pub const MAX_WALK_STEPS: u64 = 1_500;

/// The steps per seed of `explore --random`.
pub const MAX_STANDALONE_WALK_STEPS: u64 = 5_000;

/// The steps of a sample of unguided episodes.
pub const MAX_EPISODE_STEPS: u64 = 6_000;

/// The steps of a sample of coverage-guided episodes.
pub const GUIDED_EPISODE_STEPS: &[u64] = &[8_000, 16_000, 32_000];

/// The chance that a beam or walk groups the processes into blocs.
pub const BLOCS_PER_MILLE: u16 = 600;

/// The distributions from which a sample draws its fault budget and its workload.
#[derive(Clone, Copy, Debug)]
pub struct Sampling {
    pub crashes: &'static [u8],
    pub timeouts: &'static [u8],
    pub duplicates: &'static [u8],
    pub lies: &'static [u8],
    /// The chance that clients send requests.
    pub requests_per_mille: u16,
}

/// The distributions for beam search. Faults that a violation does not need only hide it.
pub const BEAM_SAMPLING: Sampling = Sampling {
    crashes: &[0, 0, 1, 2],
    timeouts: &[0, 1, 1, 2, 2, 3, 4],
    duplicates: &[0, 0, 1],
    lies: &[0, 0, 1, 2],
    requests_per_mille: 400,
};

/// The distributions for random walks.
pub const WALK_SAMPLING: Sampling = Sampling { timeouts: &[0, 1, 2, 4, 12, 12], ..BEAM_SAMPLING };

/// The distributions for episodes, which inject a fault only where it has an effect and so can afford more.
pub const EPISODE_SAMPLING: Sampling = Sampling {
    crashes: &[0, 0, 1, 2],
    timeouts: &[u8::MAX],
    duplicates: &[0, 1, 1],
    lies: &[0, 1, 2, 2],
    requests_per_mille: 750,
};

// The cost model.

/// The work of starting a sample.
pub const WORK_PER_SAMPLE: u64 = 1_000;

/// The work of calling a process or the monitors.
pub const WORK_PER_CALL: u64 = 8;

/// The work of one step of an episode.
pub const WORK_PER_EPISODE_STEP: u64 = 3;

/// The stored bytes that count as one unit of work. Large states are slow.
pub const BYTES_PER_WORK: u64 = 1_000;

/// The operations of a user's program that count as one unit of work. Matters only for slow programs.
pub const OPERATIONS_PER_WORK: u64 = 1_000;

/// The operations of a user's program in a search with a memory limit: about a second.
pub const MAX_PROGRAM_OPERATIONS: u64 = 100_000_000;

/// The moves tried while shrinking a counterexample.
pub const MAX_SHRINK_MOVES: u64 = 150_000;
