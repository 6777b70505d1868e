//! The budgets and the schedule of the search for counterexamples.
//!
//! The search is a sequence of bounded searches, called rounds. Budgets count states, steps, bytes
//! or *work*, never time, so results are the same on every machine. One unit of work is one step
//! whose result is already cached.
//!
//! After changing a constant, run the slow tests of `search`, as `docs/testing.md` describes.

// The schedule of the portfolio.

/// The limits of successive exhaustive searches: (total faults, maximum states). Each entry gives
/// one search for every fault budget with at most that total.
pub const EXHAUSTIVE_SEARCH_LIMITS: [(u8, u32); 4] =
    [(1, 20_000), (2, 100_000), (1, 1_000_000), (3, 1_000_000)];

/// The place and the limits of the exhaustive search with a protocol's tolerated faults.
pub const EARLY_PROOF_ROUND: u32 = 10;
pub const EARLY_PROOF_PROCESSES: u32 = 3;
pub const EARLY_PROOF_STATES: u32 = 1_000_000;

/// Sets the mix of searches: before an exhaustive search, one randomized search runs for every this
/// many states that the exhaustive one may visit.
pub const EXHAUSTIVE_STATES_PER_RANDOM_BATCH: u32 = 25_000;

/// The work budget of one batch of randomized searches, in cached steps. It is small because a
/// result waits for all earlier batches.
pub const RANDOM_BATCH_WORK_BUDGET: u32 = 100_000;

/// The maximum length, in steps, of a counterexample that ends the search at once. Longer ones are
/// rarely minimal.
pub const MAX_SHORT_TRACE_STEPS: u32 = 12;

/// The number of extra bounded searches that look for a shorter counterexample after a long one is
/// found.
pub const SEARCHES_FOR_SHORTER_TRACE: u32 = 3;

/// The number of first rounds that end before a tick, if their random runs have faults that no
/// proof covers.
pub const ROUNDS_BEFORE_TICK: u32 = 16;

/// The maximum number of bounded searches when the caller sets no limit.
pub const MAX_SEARCHES: u32 = 1_000_000;

/// The number of bounded searches that check the solution of a programming task, in the page and in
/// grading.
pub const SEARCHES_PER_TASK_CHECK: u32 = 40;

/// The limits of the search that judges a fix when its figure is made: rounds, and the states after
/// which no further round starts. The states of the proof do not count.
pub const SEARCHES_PER_FIX_CHECK: u32 = 60;
pub const STATES_PER_FIX_CHECK: u64 = 500_000;

/// The number of operations of the program after which no further round of that search starts.
pub const OPERATIONS_PER_FIX_CHECK: u64 = 2 * MAX_PROGRAM_OPERATIONS;

// The proof of a program.

/// The timeouts that an automatic tick must cover. Repeating timers make many more unaffordable.
pub const MIN_PROOF_TIMEOUTS: u8 = 4;

/// One share of the work that the proof may do for each other round.
pub const PROOF_WORK_PER_ROUND: u32 = 80_000;

/// The number of rounds after each of which the proof gets another share. Random search finds most
/// bugs in its first rounds, so the longer it has found none, the likelier the proof is to succeed.
pub const ROUNDS_PER_PROOF_SHARE: u32 = 5;

/// The number of first rounds whose counterexample is preferred to the proof's. They try fewer
/// faults, and published captions describe the runs that they find.
pub const PREFERRED_ROUNDS: u32 = 15;

// The simulated runs of a program with message delays.

/// The longest delay, in milliseconds. It is the largest of the tried sizes that a link can store.
pub const MAX_SIMULATED_DELAY_MS: u32 = 2_000_000;

/// The longest delay of the runs that precede the model checking of a program without a clock.
pub const MAX_BRIEF_DELAY_MS: u32 = 10_000;

/// The first steps of a run. Messages that are sent later keep their latency.
pub const DISTURBED_STEPS: u32 = 150;

/// The steps of the ordinary run. A figure shows fewer, and so cannot contradict the verdict.
pub const ORDINARY_RUN_STEPS: u32 = 300;

/// The number of runs for each size of delay, and the steps of each. The model checker finds most
/// failures that delays cause, unless the program reads its clock.
pub const DELAYED_RUNS: (u32, u32) = (3, 120);
pub const DELAYED_RUNS_WITH_CLOCKS: (u32, u32) = (24, 300);
pub const DELAYED_RUNS_OF_TASK: (u32, u32) = (10, 2_000);

/// The maximum number of runs that a thorough simulation adds for each size of delay, and the steps
/// in all after which none of them starts.
pub const ADDED_RUNS: (u32, u64) = (200, 2_000);

/// The same under `"on time"`. Its only batch of runs gets about as many as all sizes do otherwise.
pub const ADDED_RUNS_ON_TIME: (u32, u64) = (3_000, 30_000);

/// The steps in which a task's solution must reach its goals after the last slow message has arrived.
pub const STEPS_TO_RECOVER: u32 = 2 * ORDINARY_RUN_STEPS;

/// The number of operations of the program after which no further run is simulated.
pub const MAX_SIMULATED_OPERATIONS: u64 = MAX_PROGRAM_OPERATIONS / 4;

// The app's series of systems.

/// The rounds that the first system gets before the others are searched.
pub const HEAD_START_ROUNDS: u32 = 16;

/// The maximum number of rounds that look for a shorter counterexample in the user's own system.
pub const MAX_COMPARISON_ROUNDS: u32 = 16;

// Simulated rounds.

/// One round in this many is simulated.
pub const SIMULATED_ROUND_INTERVAL: u32 = 5;

/// The number of steps of a simulated round.
pub const SIMULATED_ROUND_STEPS: u64 = 30_000;

/// The random searches that join a simulated round about what clients read.
pub const RANDOM_SEARCHES_PER_SIMULATED_ROUND: usize = 4;

/// The number of simulated rounds of a search that would otherwise have ended.
pub const MIN_SIMULATED_ROUNDS: u32 = 12;

/// The number of rounds that look for a safety violation after a simulated run has not terminated.
pub const SEARCHES_AFTER_NONTERMINATION: u32 = 20;

/// The maximum number of states of the search of all fair runs, in the first simulated round.
pub const MAX_FAIR_STATES: usize = 10_000;

// Exhaustive search.

/// The memory limit for the visited states of a proof, and for a check of progress, on one thread.
pub const MAX_STANDALONE_BYTES: usize = 400 * 1024 * 1024;

/// The states and the random searches in which real runs must confirm that a reduced search of a
/// program reaches a handler or changes a variable.
pub const CONFIRMING_STATES: usize = 10_000;
pub const CONFIRMING_SAMPLES: u64 = 8;

/// The memory limit of one bounded search, in bytes. Several run at once, also on a phone.
pub const MAX_BOUNDED_SEARCH_BYTES: u64 = 100_000_000;

/// The number of states that a search visits between two checks of its memory use.
pub const STATES_PER_MEMORY_CHECK: usize = 2_000;

/// The maximum number of messages in flight at the start of a search. Each is a possible next step.
pub const MAX_MESSAGES_IN_FLIGHT: usize = 1000;

/// The maximum number of nodes of an overlay that is searched.
pub const MAX_OVERLAY_NODES: u32 = 16;

/// The maximum number of button presses per process when an exhaustive search checks a user's
/// program.
pub const MAX_EXHAUSTIVE_BUTTON_PRESSES: u8 = 1;

/// The maximum number of messages that Byzantine processes make up in a run of an exhaustive search.
pub const MAX_INVENTED_MESSAGES: u8 = 2;

// State-space reductions. Their cost is counted in calls of the protocol.

/// The maximum number of calls of the protocol's handlers spent on computing the bisimulation
/// reduction.
pub const MAX_REDUCTION_CALLS: usize = 1_000_000;

/// The maximum number of calls of the protocol's handlers spent on state-space reductions that the
/// user asked for: about half a minute.
pub const MAX_REQUESTED_REDUCTION_CALLS: usize = 20_000_000;

/// The points at which an exhaustive search tries the bisimulation reduction: (states visited so
/// far, maximum calls of the protocol's handlers). Small searches end sooner without it.
pub const REDUCTION_ATTEMPTS: [(usize, usize); 2] =
    [(50_000, 200_000), (2_000_000, MAX_REDUCTION_CALLS)];

/// The same for a program, whose states rarely merge enough to repay an early attempt.
pub const PROGRAM_REDUCTION_ATTEMPTS: [(usize, usize); 1] = [(1_000_000, MAX_REDUCTION_CALLS)];

/// The bytes that a bounded search may spend on state-space reduction, per state that it may visit.
pub const REDUCTION_BYTES_PER_STATE: u64 = 300;

/// The maximum memory that a bounded search spends on state-space reduction, in bytes.
pub const MAX_REDUCTION_BYTES: u64 = MAX_BOUNDED_SEARCH_BYTES / 2;

// The liveness check that follows an exhaustive search without a counterexample.

/// The maximum number of states that the liveness check visits after an exhaustive search that runs
/// on its own.
pub const MAX_LIVENESS_STATES: usize = 100_000;

/// The ratio of the states that a bounded search may visit to those of the liveness check after it.
pub const SAFETY_TO_LIVENESS_STATE_RATIO: usize = 10;

/// The calls of the protocol's handlers spent on state-space reduction, per state that the liveness
/// check may visit.
pub const LIVENESS_CALLS_PER_STATE: usize = 10;

/// The memory limit, in bytes, for deciding whether progress is reachable at all.
pub const MAX_LIVENESS_BYTES: u64 = 50_000_000;

/// Returns the memory limit of a liveness check of at most `max_states` states, in bytes.
pub fn liveness_bytes(max_states: usize) -> u64 {
    (1_000 * max_states as u64).min(MAX_LIVENESS_BYTES)
}

// Random search. A sample is one short search. It draws one entry of each list, so repeats are weights.

/// A batch of randomized searches ends after this many counterexamples, and returns the shortest.
pub const MAX_COUNTEREXAMPLES_PER_BATCH: usize = 3;

/// The maximum number of client requests or button presses per process in a randomized search.
pub const MAX_REQUESTS_PER_PROCESS: u8 = 3;

/// The maximum number of steps in a sample without coverage guidance.
pub const MAX_EPISODE_STEPS: u64 = 6_000;

/// The step limits for a coverage-guided sample.
pub const GUIDED_EPISODE_STEPS: &[u64] = &[8_000, 16_000, 32_000];

/// The probability, in thousandths, that a sample runs in lockstep. It applies to programs in which
/// every process has a timer.
pub const LOCKSTEP_PER_MILLE: u16 = 125;

/// The ratio of the periodic rounds and made-up messages in a random run to those in an exhaustive
/// search.
pub const RANDOM_ROUNDS_FACTOR: u8 = 3;

/// The numbers of faults from which a sample draws its budget. It injects a fault only where that
/// has an effect, and so can afford many.
pub const SAMPLED_CRASHES: &[u8] = &[0, 0, 1, 2];
pub const SAMPLED_TIMEOUTS: &[u8] = &[u8::MAX];
pub const SAMPLED_DUPLICATES: &[u8] = &[0, 1, 1];
pub const SAMPLED_LIES: &[u8] = &[0, 1, 2, 2];

/// The probability, in thousandths, that the clients of a sample send requests.
pub const REQUESTS_PER_MILLE: u16 = 750;

// The cost model.

/// The cost of starting one short randomized search, in units of one cached step.
pub const WORK_PER_SAMPLE: u64 = 1_000;

/// The cost of one step of a sample, in units of one cached step.
pub const WORK_PER_EPISODE_STEP: u64 = 3;

/// The cost of calling a handler or a property, in units of one cached step.
pub const WORK_PER_CALL: u64 = 10;

/// The cost of a state of an exhaustive search with global moves. One in the tables costs 1.
pub const WORK_PER_GLOBAL_STATE: u64 = 5;

/// The number of operations of a user's program that cost as much as one cached step. Matters only
/// for slow programs.
pub const OPERATIONS_PER_WORK: u64 = 1_000;

/// The maximum number of operations of a user's program in a search with a memory limit: about a
/// second.
pub const MAX_PROGRAM_OPERATIONS: u64 = 100_000_000;

/// The maximum number of steps tried while shrinking a counterexample.
pub const MAX_SHRINK_MOVES: u64 = 150_000;
