//! Simulates a program: first its ordinary run, and then runs in which some messages are slow.
//!
//! Time passes in these runs, unlike in those of the model checker. Their other faults are among those
//! that the program declares, so they keep to its assumptions. Under `"on time"`, no message is slow.
//!
//! A run that merely misses a goal does not end the search, because a violation of safety says more.

pub(crate) use super::changes::DeclaredFaults;
use super::changes::{Change, FAST_MS, Generator, Plan, disturb_messages};
use crate::explore::{CounterexampleKind, CounterexampleTrace, Deadlock, TracedRun, system_model};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::RunState;
use bivalent_engine::sim::{
    Action, KeyedRng, Process, ProcessId, ProcessStatus, Schedule, Time, Timing,
};
use bivalent_portfolio::tuning::{
    ADDED_RUNS, ADDED_RUNS_ON_TIME, DISTURBED_STEPS, MAX_BRIEF_DELAY_MS, MAX_SIMULATED_DELAY_MS,
    MAX_SIMULATED_OPERATIONS, ORDINARY_RUN_STEPS, STEPS_TO_RECOVER,
};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::property::TERMINATION;
use std::collections::BTreeSet;

/// The shortest latency that is slower than an ordinary message.
const MIN_SLOW_MS: u32 = 50;

/// The probabilities, in thousandths, that a message gets another latency. Each run draws one.
const CHANCES: [u16; 4] = [60, 200, 400, 700];

/// The probabilities, in thousandths, of the declared faults. The added runs take turns with them.
const FAULT_CHANCES: [u16; 3] = [0, 100, 300];

/// Whether the messages that are not slow are fast. The added runs take turns with these too, and the
/// lengths of the three lists are coprime, so that every combination occurs.
const HURRIES_OTHERS: [bool; 5] = [true, false, true, false, false];

/// The first digits of the latencies that a counterexample names.
const DIGITS: [u32; 9] = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/// The steps for which a task's run is still watched after it has recovered.
const STEPS_AFTER_RECOVERY: u32 = 60;

#[derive(Clone, Copy)]
pub(crate) struct DelayOptions {
    /// The number of runs for each size of delay.
    pub runs: u32,
    /// The maximum number of steps of each.
    pub steps: u32,
    /// True if a run must not end without its goals.
    pub requires_goals: bool,
    /// True if that also applies to a run with faults.
    pub requires_goals_despite_faults: bool,
    /// True if a task must not wait for a lock when the run ends.
    pub requires_locks: bool,
    pub effort: DelayEffort,
    /// The faults of the added runs.
    pub faults: DeclaredFaults,
}

/// The extent of a simulation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DelayEffort {
    /// Short delays and no faults, because the model checker covers the rest.
    Brief,
    /// All sizes of delay, each with added runs that have faults and fast messages.
    Thorough,
    /// Delays that outlast the timers of a task's solution, which must also reach its goals soon
    /// after the delays end.
    Task,
}

/// The way in which a run fails. A `monitor` is an index into those of the start.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Failure {
    Violation { monitor: usize },
    Stuck { monitor: usize },
    Stall { monitor: usize },
    Deadlock { line: u32 },
}

/// A run that fails.
struct Found {
    run: TracedRun<AnyProtocol>,
    failure: Failure,
}

/// The result of the simulated runs.
#[derive(Default)]
pub(crate) struct DelayResult {
    pub counterexample: Option<CounterexampleTrace>,
    pub deadlock: Option<Deadlock>,
    pub steps: u64,
    /// The first line of each handler that has run.
    pub handlers: BTreeSet<u32>,
}

pub(crate) struct DelaySearch<'a> {
    start: &'a RunState<AnyProtocol>,
    options: DelayOptions,
    /// The operation count at which the search ends.
    max_operations: u64,
    /// The operations of the added runs so far, which have a limit of their own.
    added_operations: u64,
    /// The longest time for which a timer was set.
    longest_timer: Time,
    /// True once a run without faults has missed a goal.
    misses_goal_without_faults: bool,
    result: DelayResult,
}

impl<'a> DelaySearch<'a> {
    pub fn new(start: &'a RunState<AnyProtocol>, options: DelayOptions) -> Self {
        Self {
            start,
            options,
            max_operations: python::operation_count() + MAX_SIMULATED_OPERATIONS,
            added_operations: 0,
            longest_timer: Time(0),
            misses_goal_without_faults: false,
            result: DelayResult::default(),
        }
    }

    /// Tries growing delays until a run ends the search.
    pub fn search(mut self) -> DelayResult {
        if self.try_plan(Plan::default(), ORDINARY_RUN_STEPS) {
            return self.result;
        }

        for (level, max_latency) in (0..).zip(self.latencies()) {
            for seed in 0..self.options.runs {
                if self.is_spent() || self.try_generator(self.generator(seed, level, max_latency)) {
                    return self.result;
                }
            }
            if self.options.effort == DelayEffort::Thorough
                && self.try_added_runs(level, max_latency)
            {
                return self.result;
            }
        }
        self.result
    }

    fn is_spent(&self) -> bool {
        python::operation_count() - self.added_operations > self.max_operations
    }

    /// Simulates further runs with one size of delay. Returns true if one ends the search.
    fn try_added_runs(&mut self, level: u64, max_latency: Option<u32>) -> bool {
        let (runs, steps) = if max_latency.is_some() { ADDED_RUNS } else { ADDED_RUNS_ON_TIME };
        let last_step = self.result.steps + steps;

        for seed in self.options.runs..self.options.runs + runs {
            if self.result.steps >= last_step || self.added_operations > MAX_SIMULATED_OPERATIONS {
                break;
            }
            let generator = Generator {
                fault_chance: FAULT_CHANCES[seed as usize % FAULT_CHANCES.len()],
                hurries_others: HURRIES_OTHERS[seed as usize % HURRIES_OTHERS.len()],
                ..self.generator(seed, level, max_latency)
            };
            let before = python::operation_count();
            if self.try_generator(generator) {
                return true;
            }
            self.added_operations += python::operation_count() - before;
        }
        false
    }

    /// Returns the generator of a run that has only one size of delay.
    fn generator(&self, seed: u32, level: u64, max_latency: Option<u32>) -> Generator {
        Generator {
            rng: KeyedRng::new(seed.into(), level),
            max_latency,
            chance: CHANCES[(seed as usize + level as usize) % CHANCES.len()],
            hurries_others: false,
            faults: self.options.faults,
            fault_chance: 0,
        }
    }

    /// Simulates one random run. Returns true if it ends the search.
    fn try_generator(&mut self, generator: Generator) -> bool {
        self.try_plan(Plan { changes: Vec::new(), generator: Some(generator) }, self.options.steps)
    }

    /// Returns the longest latency of each batch of runs, in ascending order.
    fn latencies(&self) -> Vec<Option<u32>> {
        if system_model(self.start).timing == Timing::OnTime {
            return vec![None];
        }

        let (brief, longest) = (MAX_BRIEF_DELAY_MS, MAX_SIMULATED_DELAY_MS);
        let max = match self.options.effort {
            DelayEffort::Brief => brief,
            DelayEffort::Thorough => longest,
            DelayEffort::Task => {
                (5 * self.longest_timer.0 / 1000).clamp(brief.into(), longest.into()) as u32
            }
        };
        let slow = round_numbers(&[1, 2, 5]).filter(|it| (MIN_SLOW_MS..=max).contains(it));
        [FAST_MS].into_iter().chain(slow).map(Some).collect()
    }

    /// Simulates one run, and records its failure. Returns true if that ends the search.
    fn try_plan(&mut self, mut plan: Plan, steps: u32) -> bool {
        let Some(found) = self.simulate(&mut plan, steps) else { return false };
        let is_known = match found.failure {
            Failure::Deadlock { .. } => self.result.deadlock.is_some(),
            Failure::Stuck { .. } if plan.has_faults() => self.result.counterexample.is_some(),
            // A run that needs no fault says more, and so replaces one that does.
            Failure::Stuck { .. } => std::mem::replace(&mut self.misses_goal_without_faults, true),
            Failure::Violation { .. } | Failure::Stall { .. } => false,
        };
        if is_known {
            return false;
        }

        let Found { run, failure } = self.shrink(found, plan.changes, steps);
        let simulated = Some(self.start.engine().step_count()..run.run.engine().step_count());
        let (monitor, kind) = match failure {
            Failure::Violation { monitor } => {
                (monitor, CounterexampleKind::Safety { demonstration_steps: 0 })
            }
            Failure::Stuck { monitor } => (monitor, CounterexampleKind::Stuck),
            Failure::Stall { monitor } => {
                (monitor, CounterexampleKind::Stall { steps: STEPS_TO_RECOVER })
            }
            Failure::Deadlock { line } => {
                let end = run.run.engine().step_count();
                let actions = bivalent_wire::intervention::format_continuation(&run.trace, end);
                self.result.deadlock = Some(Deadlock { actions, line });
                return false;
            }
        };

        let monitor = &run.run.monitors()[monitor];
        let property = (monitor.name(), monitor.title());
        let found = CounterexampleTrace::new(run.trace, property, kind);
        self.result.counterexample = Some(CounterexampleTrace { simulated, ..found });
        // Any failure refutes a task's solution.
        matches!(failure, Failure::Violation { .. }) || self.options.effort == DelayEffort::Task
    }

    /// Removes the changes that the failure does not need, and leaves few and short delays.
    fn shrink(&mut self, mut found: Found, mut changes: Vec<Change>, steps: u32) -> Found {
        let failure = found.failure;
        let is_repeated = self.options.effort == DelayEffort::Thorough;
        // `found` keeps the run of the last success.
        let mut fails_with = |changes: &[Change]| {
            let shorter = self.simulate(&mut Plan::of(changes.to_vec()), steps);
            let shorter = shorter.filter(|it| it.failure == failure);
            shorter.map(|it| found = it).is_some()
        };

        // Shorter delays can make further changes needless, and the other way round.
        loop {
            let before = changes.clone();
            remove_needless(&mut changes, &mut fails_with);
            merge_delays(&mut changes, &mut fails_with);
            shorten_delays(&mut changes, &mut fails_with);
            if changes == before || !is_repeated {
                return found;
            }
        }
    }

    /// Simulates up to `steps` steps with the changes of `plan`. Returns the run if it fails.
    fn simulate(&mut self, plan: &mut Plan, steps: u32) -> Option<Found> {
        let mut run = TracedRun::new(self.start);
        run.make_links_reliable()?;
        let is_ordinary = plan.changes.is_empty() && plan.generator.is_none();
        if !is_ordinary && !run.run.engine().is_timed() {
            run.apply(Action::SetSchedule(Schedule::Timed))?;
        }

        let mut seen = BTreeSet::new();
        let mut choices = 0;
        let mut recovery = Recovery::default();
        for step in 0..steps {
            let is_disturbed = step < DISTURBED_STEPS;
            for action in plan.outages(&run.run, step, &seen) {
                run.apply(action);
                if let Some(failure) = self.violation(&run.run, plan) {
                    return Some(Found { run, failure });
                }
            }
            if is_disturbed && let Some(arrival) = disturb_messages(&mut run, plan, &mut seen) {
                recovery.restart(arrival);
            }
            if plan.has_later_restart(step) && run.run.engine().is_quiescent() {
                continue;
            }

            let choice =
                pending_choice(&run.run).filter(|_| is_disturbed).and_then(|(p, options)| {
                    choices += 1;
                    Some(Action::Choose(p, plan.choice(choices, options)?))
                });
            let has_moved = choice.and_then(|it| run.apply(it)).is_some() || run.run.step();
            self.observe(&run.run);

            let failure = self.violation(&run.run, plan).or_else(|| match has_moved {
                true if plan.has_faults() => None,
                true => self.lock_cycle(&run.run),
                false => self.failure_at_end(&run.run, plan.has_faults()),
            });
            if let Some(failure) = failure {
                return Some(Found { run, failure });
            }
            if !has_moved {
                return None;
            }

            if self.options.effort == DelayEffort::Task {
                let open = open_goal(&run.run).filter(|_| self.options.requires_goals);
                recovery.count_step(run.run.engine().now(), open.is_none());
                match open {
                    _ if recovery.is_complete() => return None,
                    Some(monitor) if recovery.has_failed() => {
                        return Some(Found { run, failure: Failure::Stall { monitor } });
                    }
                    _ => {}
                }
            }
        }
        None
    }

    fn observe(&mut self, run: &RunState<AnyProtocol>) {
        let (engine, all) = (run.engine(), run.engine().configuration());
        self.result.steps += 1;
        for state in all.process_ids().map(|p| all.state_of(p)) {
            self.result.handlers.extend(state.process.last_handler());
            let longest = state.timers.iter().map(|timer| timer.due.since(engine.now())).max();
            self.longest_timer = self.longest_timer.max(longest.unwrap_or(Time(0)));
        }
    }

    fn violation(&self, run: &RunState<AnyProtocol>, plan: &Plan) -> Option<Failure> {
        let is_violated = |run: &RunState<AnyProtocol>, monitor: usize| {
            run.monitors()[monitor].status(run.engine()) == VerdictStatus::Violated
        };
        let is_promised_safety = |monitor: &usize| {
            let monitor = &run.monitors()[*monitor];
            monitor.is_violated().is_some() && !monitor.search_traits().is_on_request
        };
        let has_faults = plan.has_faults();
        let mut all = (0..run.monitors().len()).filter(|it| !has_faults || is_promised_safety(it));
        let monitor = all.find(|it| is_violated(run, *it) && !is_violated(self.start, *it))?;
        Some(Failure::Violation { monitor })
    }

    /// Finds a deadlock while other tasks go on. A missed goal says more, so a run that has one
    /// continues.
    fn lock_cycle(&self, run: &RunState<AnyProtocol>) -> Option<Failure> {
        if !self.options.requires_locks {
            return None;
        }
        let scripts = python::scripts(run.engine());
        let script = scripts.iter().find(|it| !it.inner.deadlocked_waits().is_empty())?;
        let line = script.inner.deadlocked_waits().first()?.line;

        let may_miss_goal = self.result.deadlock.is_some() && open_goal(run).is_some();
        (!may_miss_goal).then_some(Failure::Deadlock { line })
    }

    fn failure_at_end(&self, run: &RunState<AnyProtocol>, has_faults: bool) -> Option<Failure> {
        // A run also stops at its memory limit.
        if !run.engine().is_quiescent() {
            return None;
        }
        let is_excused = has_faults && !self.options.requires_goals_despite_faults;
        let requires_goals = self.options.requires_goals && !is_excused;
        if let Some(monitor) = open_goal(run).filter(|_| requires_goals) {
            return Some(Failure::Stuck { monitor });
        }

        // The model checker decides which waits for a lock a fault excuses.
        let scripts = python::scripts(run.engine());
        if has_faults || python::is_at_limit(&scripts) {
            return None;
        }
        let line = scripts.iter().find_map(|script| script.inner.lock_wait_line())?;
        self.options.requires_locks.then_some(Failure::Deadlock { line })
    }
}

/// The progress of a run since its last slow message.
#[derive(Default)]
struct Recovery {
    /// The time at which that message arrives.
    calm_from: u64,
    steps: u32,
    has_reached_goals: bool,
}

impl Recovery {
    fn restart(&mut self, arrival: Time) {
        *self = Self { calm_from: self.calm_from.max(arrival.0), ..Self::default() };
    }

    fn count_step(&mut self, now: Time, has_reached_goals: bool) {
        if now.0 > self.calm_from {
            self.steps += 1;
            self.has_reached_goals |= has_reached_goals;
        }
    }

    fn is_complete(&self) -> bool {
        self.has_reached_goals && self.steps >= STEPS_AFTER_RECOVERY
    }

    fn has_failed(&self) -> bool {
        !self.has_reached_goals && self.steps >= STEPS_TO_RECOVER
    }
}

/// Removes each change without which the run still fails.
fn remove_needless(changes: &mut Vec<Change>, fails_with: &mut dyn FnMut(&[Change]) -> bool) {
    // Most runs need few of their changes, so large parts go first.
    let mut size = changes.len().div_ceil(2);
    while size > 0 {
        for start in (0..changes.len()).step_by(size).rev() {
            let mut fewer = changes.clone();
            fewer.drain(start..(start + size).min(changes.len()));
            if fails_with(&fewer) {
                *changes = fewer;
            }
        }
        size /= 2;
    }
}

/// Replaces several slow messages by one that takes as long as all of them, if the run still fails.
fn merge_delays(changes: &mut Vec<Change>, fails_with: &mut dyn FnMut(&[Change]) -> bool) {
    let plan = Plan::of(changes.clone());
    let slow: Vec<_> = plan.latencies().filter(|(_, millis)| *millis != FAST_MS).collect();
    if slow.len() < 2 {
        return;
    }

    let total: u32 = slow.iter().map(|(_, millis)| millis).sum();
    let rounded = round_numbers(&DIGITS).find(|it| *it >= total);
    let latency = rounded.unwrap_or(total).min(MAX_SIMULATED_DELAY_MS);

    // The latest message is the closest to the failure, and so explains it best.
    for &(kept, _) in slow.iter().rev() {
        let merge = |change: &Change| match *change {
            Change::Latency(id, _) if id == kept => Some(Change::Latency(id, latency)),
            Change::Latency(_, millis) if millis != FAST_MS => None,
            other => Some(other),
        };
        let merged: Vec<_> = plan.changes.iter().filter_map(merge).collect();
        if fails_with(&merged) {
            *changes = merged;
            return;
        }
    }
}

/// Limits all latencies to the smallest round number with which a binary search sees the run fail.
fn shorten_delays(changes: &mut Vec<Change>, fails_with: &mut dyn FnMut(&[Change]) -> bool) {
    let plan = Plan::of(changes.clone());
    let slowest = plan.latencies().map(|(_, millis)| millis).max().unwrap_or(0);
    let limits: Vec<_> = round_numbers(&DIGITS).take_while(|it| *it < slowest).collect();

    let (mut low, mut high) = (0, limits.len());
    while low < high {
        let middle = (low + high) / 2;
        let limit = |change: &Change| match *change {
            Change::Latency(id, millis) => Change::Latency(id, millis.min(limits[middle])),
            other => other,
        };
        let shorter: Vec<_> = plan.changes.iter().map(limit).collect();
        if fails_with(&shorter) {
            (*changes, high) = (shorter, middle);
        } else {
            low = middle + 1;
        }
    }
}

/// Returns the numbers from 10 to a few millions that have one of `digits` and then zeros.
fn round_numbers(digits: &[u32]) -> impl Iterator<Item = u32> {
    (1..=6).flat_map(move |zeros| digits.iter().map(move |digit| digit * 10_u32.pow(zeros)))
}

/// Returns a process that waits for a random choice, and its number of options.
fn pending_choice(run: &RunState<AnyProtocol>) -> Option<(ProcessId, u32)> {
    let all = run.engine().configuration();
    let mut running = all.process_ids().filter(|p| all.state_of(*p).status == ProcessStatus::Up);
    running.find_map(|p| Some((p, *all.state_of(p).choices.first()?)))
}

/// Returns the index of a monitor whose goal must hold eventually, and does not hold now.
fn open_goal(run: &RunState<AnyProtocol>) -> Option<usize> {
    let is_down = |p| run.engine().configuration().state_of(p).status.is_down();
    run.monitors().iter().position(|monitor| {
        let is_open = monitor.must_hold_eventually() && monitor.is_goal_reached() == Some(false);
        // A process that stays down need not decide. The other monitors make their own exemptions.
        let is_exempt =
            monitor.name() == TERMINATION && monitor.waiting_processes().iter().all(is_down);
        is_open && !is_exempt
    })
}
