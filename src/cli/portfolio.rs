//! `explore` without options: tries several search strategies and fault budgets on all cores until
//! a counterexample is found or time runs out.
#![allow(clippy::disallowed_types, reason = "the time limit does not affect the result of a round")]

use super::print_notice;
use super::seeds::interrupt_flag;
use super::start::SearchStart;
use bivalent_playground::Session;
use bivalent_portfolio::SearchPortfolio;
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{RoundResult, SearchRound, SearchTarget, say};
use std::error::Error;
use std::io::IsTerminal;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The default time limit, in seconds.
pub const DEFAULT_TIME_LIMIT_SECONDS: u32 = 10;

/// The interval between checks of the deadline.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

/// The resources of a search.
#[derive(Clone, Copy)]
pub struct Resources {
    pub seconds: u32,
    pub threads: usize,
    /// The memory of a program's proof, in bytes.
    pub proof_bytes: u64,
}

/// The run that takes every turn of a program's proof, so that only one thread holds its states.
struct Prover {
    run: Mutex<Box<Session>>,
    bytes: u64,
}

/// Searches for a counterexample until the portfolio or the time ends.
///
/// # Errors
/// Returns an error if the run cannot be opened or searched.
pub fn run_portfolio_search(
    from: &SearchStart,
    portfolio: SearchPortfolio,
    target: SearchTarget,
    Resources { seconds, threads, proof_bytes }: Resources,
    language: Language,
) -> Result<SearchPortfolio, Box<dyn Error>> {
    let shared = Arc::new(Shared { portfolio: Mutex::new(portfolio), has_result: Condvar::new() });
    // This reports an invalid link before any thread starts.
    let prover = Arc::new(Prover { run: Mutex::new(from.open()?), bytes: proof_bytes });
    let (done, rounds) = mpsc::channel();
    for _ in 0..threads {
        let run = from.open()?;
        let (prover, shared, done) = (prover.clone(), shared.clone(), done.clone());
        // A thread that is still in a round at the deadline ends with the process.
        thread::spawn(move || run_rounds(&run, &prover, target, &shared, &done, language));
    }
    drop(done);
    let start = Instant::now();
    let interrupted = interrupt_flag();
    let end = start + Duration::from_secs(seconds.into());
    let mut next_line = start + PROGRESS_INTERVAL;
    loop {
        let received = rounds.recv_timeout(POLL_INTERVAL);
        if let Ok(Err(why)) = received {
            return Err(why.say(language).into());
        }
        let is_over = matches!(received, Err(mpsc::RecvTimeoutError::Disconnected));
        let search = lock(&shared.portfolio);
        let now = Instant::now();
        if is_over || search.is_over() || now >= end || interrupted.load(Ordering::Relaxed) {
            return Ok(search.clone());
        }
        if now >= next_line && std::io::stderr().is_terminal() {
            next_line = now + PROGRESS_INTERVAL;
            let states = group_digits(search.visited_state_count());
            print_notice(&say!(language, "{states} states so far…", "已检查 {states} 个状态……"));
        }
    }
}

/// The portfolio that the threads share.
struct Shared {
    portfolio: Mutex<SearchPortfolio>,
    has_result: Condvar,
}

impl Shared {
    /// Returns the next round, and waits while the portfolio holds it back.
    fn next_round(&self) -> Option<(u32, SearchRound)> {
        let mut portfolio = lock(&self.portfolio);
        loop {
            let next = portfolio.assign_next_search();
            if next.is_some() || !portfolio.holds_back_rounds() {
                return next;
            }
            portfolio = self.has_result.wait(portfolio).unwrap_or_else(PoisonError::into_inner);
        }
    }

    fn record(&self, nth: u32, result: RoundResult) {
        lock(&self.portfolio).record_result(nth, result);
        self.has_result.notify_all();
    }
}

/// Takes search jobs from the shared portfolio and runs them until none are left.
fn run_rounds(
    run: &Session,
    prover: &Prover,
    target: SearchTarget,
    shared: &Shared,
    done: &mpsc::Sender<Result<(), Phrase>>,
    language: Language,
) {
    loop {
        let Some((nth, round)) = shared.next_round() else { return };
        let searched = match round {
            SearchRound::Proof { .. } => {
                lock(&prover.run).search_with_memory(target, round, prover.bytes, language)
            }
            _ => run.search(target, round, language),
        };
        let result = searched.map(|searched| shared.record(nth, searched));
        let is_refused = result.is_err();

        // The receiver is dropped when time is up.
        if done.send(result).is_err() || is_refused {
            return;
        }
    }
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
