//! Tests the parallel search on a synthetic model against the sequential search.

use super::{Cluster, Network};
use crate::tables::splitmix64;
use crate::{
    Explorer, FaultCounts, Id, Model, SearchStatus, StepOutcome, TraceStep, TransitionTables,
};
use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};

const PROCESSES: u32 = 4;

/// Processes that count to `limit`, either on their own or when they receive a message. They tell
/// their neighbour of every fourth number. The monitor sums the counts that messages cause.
struct Counters {
    limit: u32,
    forbidden_sum: u32,
    /// The ids and values of local states, messages and monitor states.
    ids: [BTreeMap<(u32, u32), Id>; 3],
    values: [Vec<(u32, u32)>; 3],
}

impl Counters {
    fn intern(&mut self, tables: &mut TransitionTables, kind: usize, value: (u32, u32)) -> Id {
        let (process, count) = value;
        let hash = splitmix64(1 << 50 | (kind as u64) << 40 | u64::from(process << 16 | count));
        *self.ids[kind].entry(value).or_insert_with(|| {
            self.values[kind].push(value);
            match kind {
                0 => tables.add_state(hash, process, false),
                1 => tables.add_message(hash, (process, (process + 1) % PROCESSES), 0),
                _ => tables.add_monitor_state(hash, count == self.forbidden_sum),
            }
        })
    }
}

impl Model for Counters {
    fn compute_steps(
        &mut self,
        tables: &mut TransitionTables,
        state: Id,
        message: Option<Id>,
    ) -> Vec<StepOutcome> {
        let (process, count) = self.values[0][state as usize];
        if count == self.limit {
            return Vec::new();
        }
        let sent = (count % 4 == 0).then(|| self.intern(tables, 1, (process, count)));
        vec![StepOutcome {
            after: self.intern(tables, 0, (process, count + 1)),
            sent: sent.into_iter().collect(),
            cost: FaultCounts::NONE,
            transition: message.map_or(0, |_| count + 1),
        }]
    }

    fn observation(&self, transition: Id) -> u64 {
        transition.into()
    }

    fn step_monitors(&mut self, tables: &mut TransitionTables, state: Id, transition: Id) -> Id {
        let (_, sum) = self.values[2][state as usize];
        self.intern(tables, 2, (0, sum + transition))
    }
}

/// A network of threads.
struct Channels {
    process: usize,
    senders: Vec<Sender<Vec<u8>>>,
    receivers: Mutex<Vec<Receiver<Vec<u8>>>>,
}

impl Network for Channels {
    fn process(&self) -> usize {
        self.process
    }

    fn process_count(&self) -> usize {
        self.senders.len()
    }

    fn send(&self, to: usize, message: Vec<u8>) {
        self.senders[to].send(message).expect("the peer is running");
    }

    fn receive(&self, from: usize) -> Vec<u8> {
        self.receivers.lock().expect("no thread failed")[from].recv().expect("the peer is running")
    }

    fn abort_diverged(&self, peer: usize) -> ! {
        panic!("process {peer} diverged")
    }
}

/// The status, the number of states, the depth and the counterexample.
type Outcome = (SearchStatus, usize, u32, Vec<TraceStep>);

fn search(limit: u32, forbidden_sum: u32, cluster: Option<Cluster>) -> Outcome {
    let (ids, values) = Default::default();
    let mut model = Counters { limit, forbidden_sum, ids, values };
    let mut tables = TransitionTables::default();
    let states = (0..PROCESSES).map(|process| model.intern(&mut tables, 0, (process, 0))).collect();
    let start = (states, model.intern(&mut tables, 2, (0, 0)), Vec::new());
    let mut explorer = Explorer::new(&tables, start, FaultCounts::NONE, false);
    if let Some(cluster) = cluster {
        explorer.parallelize(&Arc::new(cluster), u64::MAX);
    }
    let status = explorer.advance(&mut model, &mut tables, usize::MAX / 2);
    let trace = match status {
        SearchStatus::Violation(state) => explorer.trace_to(&mut tables, state),
        _ => Vec::new(),
    };
    (status, explorer.progress().states, explorer.progress().depth, trace)
}

/// Runs `work` for each of `processes` connected clusters, each on a pool of `threads` threads.
fn run<T: Send>(
    processes: usize,
    threads: usize,
    work: impl Fn(Cluster) -> T + Sync,
) -> Vec<std::thread::Result<T>> {
    let mut senders = vec![Vec::new(); processes];
    let receivers: Vec<Vec<_>> = (0..processes)
        .map(|_| {
            let connect = |senders: &mut Vec<_>| {
                let (sender, receiver) = channel();
                senders.push(sender);
                receiver
            };
            senders.iter_mut().map(connect).collect()
        })
        .collect();
    std::thread::scope(|scope| {
        let start = |(process, (senders, receivers))| {
            let network = Channels { process, senders, receivers: Mutex::new(receivers) };
            let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build();
            let work = &work;
            scope.spawn(move || {
                pool.expect("threads start").install(|| work(Cluster::new(Box::new(network))))
            })
        };
        let threads: Vec<_> = senders.into_iter().zip(receivers).enumerate().map(start).collect();
        threads.into_iter().map(|thread| thread.join()).collect()
    })
}

#[test]
#[ignore = "slow"]
fn parallel_search_equals_sequential_search_for_any_number_of_workers() {
    for (forbidden_sum, is_violated) in [(u32::MAX, false), (29, true)] {
        let expected = search(6, forbidden_sum, None);
        assert_eq!(expected.0 != SearchStatus::Exhausted, is_violated);
        assert!(expected.1 > 50_000, "only {} states", expected.1);
        for (processes, threads) in [(1, 1), (1, 3), (2, 1), (3, 2)] {
            for outcome in run(processes, threads, |it| search(6, forbidden_sum, Some(it))) {
                assert_eq!(outcome.ok().as_ref(), Some(&expected), "{processes} x {threads}");
            }
        }
    }
}

#[test]
fn processes_with_different_models_abort() {
    let outcomes = run(2, 1, |it| search(2 + it.process() as u32, u32::MAX, Some(it)));
    for outcome in outcomes {
        let message = outcome.expect_err("there is no result").downcast::<String>();
        assert!(message.is_ok_and(|message| message.contains("diverged")));
    }
}
