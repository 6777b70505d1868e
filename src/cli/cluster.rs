//! Parallel exhaustive search across threads and processes, on one machine or many.
//!
//! Configurations are partitioned among the workers by fingerprint. The workers advance one
//! breadth-first level at a time, so the first counterexample is a shortest one.

use bivalent_playground::{
    DistributedSearch, Link, Session, VisitedSet, WorkItem, open_at_link_step,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{ExplorationStatus, FaultBudget};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::error::Error;
use std::path::PathBuf;
use std::rc::Rc;
use timely::WorkerConfig;
use timely::communication::Config;
use timely::dataflow::channels::pact::Exchange;
use timely::dataflow::operators::generic::operator::Operator;
use timely::dataflow::operators::{Capability, Concat, ConnectLoop, Feedback, ToStream};
use timely::execute::execute_from;
use timely::worker::Worker;

const REPLAY_MISMATCH: &str =
    "the search found a counterexample that does not replay: please report this bug";

#[derive(clap::Args)]
pub struct ClusterArguments {
    /// Number of search threads
    #[arg(long, value_name = "N", default_value_t = 1, conflicts_with_all = ["other_than", "reduce", "depth_first"])]
    workers: usize,
    /// Distributes the search over several processes. FILE lists their addresses, one host:port per
    /// line. Start each with the same link and options and its own --process. A process reports on
    /// standard output while it waits for the others
    #[arg(long, value_name = "FILE", requires = "process", conflicts_with_all = ["other_than", "reduce", "depth_first"])]
    hosts: Option<PathBuf>,
    /// This process's line in --hosts, counted from 0. Process 0 prints the result
    #[arg(long, value_name = "I", requires = "hosts")]
    process: Option<usize>,
}

impl ClusterArguments {
    /// True if the options request more than one worker.
    pub fn is_enabled(&self) -> bool {
        self.workers > 1 || self.hosts.is_some()
    }

    /// Runs the parallel search until a counterexample is found or the state space is exhausted.
    /// Returns `None` if the options request only one worker.
    pub fn search(
        &self,
        link: &Link,
        faults: FaultBudget,
        language: Language,
    ) -> Result<Option<ExplorationStatus>, Box<dyn Error>> {
        if !self.is_enabled() {
            return Ok(None);
        }
        let mut shared = worker_search(&*open_at_link_step(link.clone())?, faults, language)?;
        let WorkerResult { configurations, steps, counterexample } =
            run_workers(self.config()?, link, faults)?;
        let found = counterexample
            .map(|moves| shared.replay_counterexample(&moves).ok_or(REPLAY_MISMATCH))
            .transpose()?;
        let description = match &found {
            Some(found) => found.describe(language),
            None if self.process.is_some_and(|process| process > 0) => {
                say!(language, "The first process prints the result.", "结果由第一个进程给出。")
            }
            None => {
                let configurations = group_digits(configurations);
                let limits = open_at_link_step(link.clone())?.search_limits(faults, language);
                let limits = limits.map_err(|why| why.say(language))?;
                say!(
                    language,
                    "No counterexample was found {limits}. All {configurations} states were visited; equivalent states counted as one.",
                    "{limits}时没有发现反例。全部 {configurations} 个状态都已检查；等价的状态只算作一个。"
                )
            }
        };
        let trace = found.map(|found| found.actions_text());
        Ok(Some(ExplorationStatus {
            configurations,
            steps,
            told: Some(description),
            way: trace,
            ..ExplorationStatus::default()
        }))
    }

    fn config(&self) -> Result<Config, Box<dyn Error>> {
        let (Some(hosts), Some(process)) = (&self.hosts, self.process) else {
            return Ok(Config::Process(self.workers));
        };
        let file = std::fs::read_to_string(hosts);
        let file = file.map_err(|error| format!("{}: {error}", hosts.display()))?;
        let addresses: Vec<String> = file
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty())
            .map(str::to_owned)
            .collect();
        if process >= addresses.len() {
            return Err(format!("--process {process}: there are {} hosts", addresses.len()).into());
        }
        let threads = self.workers;
        let report = false;
        let zerocopy = false;
        Ok(Config::Cluster { threads, process, addresses, report, zerocopy })
    }
}

/// A message between workers.
#[derive(Clone, Serialize, Deserialize)]
enum WorkerMessage {
    Visit(WorkItem),
    /// A trace of moves that leads to a violation.
    Broken(Vec<u32>),
    /// The number of global states that a worker has newly visited.
    Visited(u64),
}

/// The search result as known to one worker.
#[derive(Clone, Default)]
struct WorkerResult {
    /// The total number of global states visited. Only worker 0 of process 0 has this count.
    configurations: u64,
    /// The depth of the last breadth-first level, in steps.
    steps: u32,
    /// The moves that lead to a violation, if one was found.
    counterexample: Option<Vec<u32>>,
}

/// Creates a worker's search, starting from the run's current step.
fn worker_search(
    run: &Session,
    faults: FaultBudget,
    language: Language,
) -> Result<Box<dyn DistributedSearch>, Box<dyn Error>> {
    Ok(run.share(faults).map_err(|why| why.say(language))?)
}

/// Runs all workers of this process and returns the result of the first.
fn run_workers(
    config: Config,
    link: &Link,
    faults: FaultBudget,
) -> Result<WorkerResult, Box<dyn Error>> {
    let (builders, others) = config.try_build()?;
    let link = link.clone();
    let work = move |worker: &mut Worker| {
        let searched = Rc::new(RefCell::new(WorkerResult::default()));
        build_dataflow(worker, &link, faults, &searched);
        while worker.step_or_park(None) {}
        searched.take()
    };
    let workers = execute_from(builders, others, WorkerConfig::default(), work)?;
    let all: Result<Vec<WorkerResult>, String> = workers.join().into_iter().collect();
    Ok(all?.swap_remove(0))
}

/// Builds the dataflow for one worker's part of the search.
fn build_dataflow(
    worker: &mut Worker,
    link: &Link,
    faults: FaultBudget,
    searched: &Rc<RefCell<WorkerResult>>,
) {
    // The caller has already checked that this search can be created.
    let run = open_at_link_step(link.clone()).ok();
    let Some(mut shared) = run.and_then(|run| run.share(faults).ok()) else { return };
    let index = worker.index();
    let peers = worker.peers() as u64;
    let searched = searched.clone();
    let first = (index == 0).then(|| (0, WorkerMessage::Visit(shared.initial_item())));
    worker.dataflow::<u32, _, _>(move |scope| {
        let (handle, again) = scope.feedback(1);
        let source = first.into_iter().to_stream(scope).container::<Vec<_>>();
        let to_worker = Exchange::new(|(worker, _): &(u64, WorkerMessage)| *worker);
        let mut seen = VisitedSet::default();
        let level = source.concat(again).unary_frontier(to_worker, "level", move |_, _| {
            let mut levels: BTreeMap<u32, (Capability<u32>, Vec<WorkerMessage>)> = BTreeMap::new();
            move |(input, frontier), output| {
                input.for_each_stamp(|capability, data| {
                    if let Some(capability) = capability.retain_least(output.output_index()) {
                        let step = *capability.time();
                        let level = levels.entry(step).or_insert_with(|| (capability, Vec::new()));
                        data.for_each(|batch| level.1.extend(batch.drain(..).map(|(_, it)| it)));
                    }
                });
                while let Some(entry) = levels.first_entry()
                    && !frontier.frontier().less_equal(entry.key())
                {
                    let (step, (capability, messages)) = entry.remove_entry();
                    let mut output = output.session(&capability);
                    let mut visits = Vec::new();
                    let mut searched = searched.borrow_mut();
                    for one in messages {
                        match one {
                            WorkerMessage::Visit(visit) => visits.push(visit),
                            WorkerMessage::Visited(more) => {
                                searched.configurations += more;
                                searched.steps = step - 1;
                            }
                            WorkerMessage::Broken(moves) => {
                                searched.steps = step - 1;
                                let known = searched.counterexample.take();
                                searched.counterexample = known.into_iter().chain([moves]).min();
                            }
                        }
                    }
                    if searched.counterexample.is_some() {
                        continue;
                    }
                    let before = seen.len();
                    for visit in visits {
                        if !seen.insert(visit.0) {
                            continue;
                        }
                        if shared.is_violation(&visit) {
                            // Every worker is notified before it starts the next level.
                            for worker in 0..peers {
                                output.give((worker, WorkerMessage::Broken(visit.1.clone())));
                            }
                        } else {
                            shared.expand(&visit, &mut |next| {
                                output.give(((next.0 >> 7) % peers, WorkerMessage::Visit(next)));
                            });
                        }
                    }
                    let more = (seen.len() - before) as u64;
                    if more > 0 {
                        output.give((0, WorkerMessage::Visited(more)));
                    }
                }
            }
        });
        level.connect_loop(handle);
    });
}
