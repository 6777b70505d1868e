//! Scripted Pastry experiments: their tasks and results.

use crate::papers::{Experiment, ResultCell, ResultTable};
use bivalent_engine::sim::{KeyedRng, RngStream};
use bivalent_overlay::measure::ratio;
use bivalent_overlay::pastry::{
    Job, Joins, Keys, Lookups, Outcome, Pastry, Quality, Repairs, Settings, Upkeep, quality,
};
use bivalent_overlay::{Node, Progress, Work};

/// One step of an experiment's script.
pub(super) enum ScriptTask {
    /// Starts a new Pastry network with the given number of nodes, all down.
    Start(Box<Settings>, u32),
    /// Brings all nodes up with ideal tables.
    Build,
    /// Joins all nodes by the join protocol.
    Join,
    /// Changes the routing settings.
    Set(Box<Settings>),
    /// Runs lookups: the keys, the total count, and the count per key.
    Lookups(Keys, u64, u64),
    /// Fails the given number of nodes silently.
    Kill(u32),
    /// Has every node check and repair its leaf set and neighbourhood set.
    Upkeep,
    /// Starts recording which routing table entries are used.
    TrackUsedEntries,
    /// Compares the given number of routing table rows with the ideal; only the used entries if the
    /// flag is true.
    CompareWithIdeal(u32, bool),
    /// Counts the repair requests.
    CountRepairs,
    MeasureState,
}

/// The result of a task.
pub(super) enum TaskResult {
    Outcome(Box<Outcome>),
    Quality(Vec<Quality>),
    Repairs(Repairs),
    StateSize { bytes: u64, entries: u64, rows: u64 },
}

/// A long-running task in progress.
enum RunningTask {
    Build,
    Joins(Joins),
    Lookups(Box<Lookups>),
    Upkeep(Upkeep),
    /// Builds ideal routing tables in a copy of the network, for comparison.
    Compare(Box<Pastry>, u32, bool),
}

/// Builds a table from the results so far.
type Tabulate = dyn Fn(&[TaskResult]) -> ResultTable;

/// An experiment that runs a script of tasks in order.
struct ScriptedExperiment {
    tasks: Vec<ScriptTask>,
    at: usize,
    pastry: Pastry,
    running: Option<RunningTask>,
    results: Vec<TaskResult>,
    done: u64,
    total: u64,
    table: Box<Tabulate>,
}

pub(super) fn scripted_experiment(
    tasks: Vec<ScriptTask>,
    table: impl Fn(&[TaskResult]) -> ResultTable + 'static,
) -> Box<dyn Experiment> {
    let mut nodes = 0;
    let total = tasks.iter().map(|task| {
        if let ScriptTask::Start(_, count) = task {
            nodes = *count;
        }
        weight(task, nodes)
    });
    let total = total.sum();
    let pastry = Pastry::all_down(Settings::default(), 0);
    let running = None;
    let results = Vec::new();
    Box::new(ScriptedExperiment {
        tasks,
        at: 0,
        pastry,
        running,
        results,
        done: 0,
        total,
        table: Box::new(table),
    })
}

/// Estimates a task's duration, in units of one lookup.
fn weight(task: &ScriptTask, nodes: u32) -> u64 {
    match task {
        ScriptTask::Build | ScriptTask::CompareWithIdeal(..) => u64::from(nodes) * 4,
        ScriptTask::Join => u64::from(nodes) * 80,
        ScriptTask::Lookups(_, count, _) => *count,
        ScriptTask::Upkeep => u64::from(nodes) * 10,
        _ => 1,
    }
}

impl ScriptedExperiment {
    /// Runs the next task, or starts it if it is long-running.
    fn begin(&mut self) {
        let pastry = &mut self.pastry;
        let running = match &self.tasks[self.at] {
            ScriptTask::Start(settings, count) => {
                *pastry = Pastry::all_down((**settings).clone(), *count);
                None
            }
            ScriptTask::Build => {
                pastry.start(|_| true);
                Some(RunningTask::Build)
            }
            ScriptTask::Join => Some(RunningTask::Joins(Joins::all(pastry, 1))),
            ScriptTask::Set(settings) => {
                pastry.set((**settings).clone());
                None
            }
            ScriptTask::Lookups(keys, count, per_key) => {
                Some(RunningTask::Lookups(Box::new(Lookups::new(*keys, *count).per_key(*per_key))))
            }
            ScriptTask::Kill(count) => {
                kill(pastry, *count);
                None
            }
            ScriptTask::Upkeep => {
                pastry.network.reset_traffic();
                Some(RunningTask::Upkeep(Upkeep::new()))
            }
            ScriptTask::TrackUsedEntries => {
                pastry.track_used_entries();
                None
            }
            ScriptTask::CompareWithIdeal(rows, used) => {
                let copy = Box::new(pastry.with_empty_tables());
                Some(RunningTask::Compare(copy, *rows, *used))
            }
            ScriptTask::CountRepairs => {
                self.results.push(TaskResult::Repairs(pastry.repairs()));
                None
            }
            ScriptTask::MeasureState => {
                self.results.push(measure_state(pastry));
                None
            }
        };
        self.running = running;
        if self.running.is_none() {
            self.end();
        }
    }

    /// Finishes the current task and records its result.
    fn end(&mut self) {
        self.done += weight(&self.tasks[self.at], self.pastry.population().len());
        self.at += 1;
        self.results.extend(match self.running.take() {
            Some(RunningTask::Lookups(_)) => {
                Some(TaskResult::Outcome(Box::new(self.pastry.take_stats())))
            }
            Some(RunningTask::Compare(copy, rows, used)) => {
                Some(TaskResult::Quality(quality(&self.pastry, &copy, rows, used)))
            }
            _ => None,
        });
    }
}

impl Work for ScriptedExperiment {
    fn advance(&mut self, budget: u64) -> Progress {
        let total = self.total;
        if self.at >= self.tasks.len() {
            return Progress { done: total, total };
        }
        let Some(running) = &mut self.running else {
            self.begin();
            return Progress { done: self.done.min(total - 1), total };
        };
        let pastry = &mut self.pastry;
        let part = match running {
            RunningTask::Build => pastry.build(budget),
            RunningTask::Joins(job) => job.advance(pastry, budget.div_ceil(32)),
            RunningTask::Lookups(job) => job.advance(pastry, budget),
            RunningTask::Upkeep(job) => job.advance(pastry, budget.div_ceil(8)),
            RunningTask::Compare(copy, ..) => copy.build(budget),
        };
        let whole = weight(&self.tasks[self.at], pastry.population().len());
        let done = self.done + ratio(part.done.into(), part.total.into(), whole);
        if part.is_done() {
            self.end();
        }
        Progress { done: done.min(total - u64::from(self.at < self.tasks.len())), total }
    }
}

impl Experiment for ScriptedExperiment {
    fn table(&self) -> ResultTable {
        (self.table)(&self.results)
    }
}

/// The RNG key for choosing the nodes that fail.
const FAILURE_KEY: u64 = 0x6661;

fn kill(pastry: &mut Pastry, count: u32) {
    let mut rng = KeyedRng::keyed(pastry.settings().seed, RngStream::Workload, 0, FAILURE_KEY);
    for _ in 0..count {
        let node: Option<Node> = pastry.members().choose(&mut rng);
        node.into_iter().for_each(|node| pastry.network.crash(node));
    }
}

fn measure_state(pastry: &Pastry) -> TaskResult {
    let nodes = pastry.population().len();
    let (mut entries, mut rows) = (0, 0);
    for node in 0..nodes {
        let table = pastry.tables(node).rows();
        entries += table.iter().filter(|entry| **entry != bivalent_overlay::NO_NODE).count() as u64;
        rows += (table.len() / pastry.tables(node).width()) as u64;
    }
    TaskResult::StateSize { bytes: pastry.bytes(), entries, rows }
}

pub(super) fn lookup_results(results: &[TaskResult], nth: usize) -> Option<&Outcome> {
    match results.get(nth)? {
        TaskResult::Outcome(outcome) => Some(outcome),
        _ => None,
    }
}

pub(super) fn routing_table_quality(results: &[TaskResult], nth: usize) -> Option<&[Quality]> {
    match results.get(nth)? {
        TaskResult::Quality(quality) => Some(quality),
        _ => None,
    }
}

pub(super) fn result_cell(
    measured: Option<u64>,
    paper: Option<i64>,
    tolerance: Option<i64>,
) -> ResultCell {
    ResultCell { measured: measured.map(|value| value as i64), paper, tolerance }
}

pub(super) fn start_network_task(settings: &Settings, count: u32) -> ScriptTask {
    ScriptTask::Start(Box::new(settings.clone()), count)
}

pub(super) fn mean_hops(outcome: &Outcome) -> u64 {
    ratio(outcome.lookups.hops.sum(), outcome.lookups.hops.total().into(), 10_000)
}
