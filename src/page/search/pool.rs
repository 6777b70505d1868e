//! Runs several counterexample search strategies on a pool of web workers, separate from the worker
//! of the open run.

use crate::platform::browser;
use crate::platform::client::{WORKER_NOT_LOADED, WorkerConnection};
use bivalent_wire::search::schedule::SearchPortfolio;
use bivalent_wire::search::schedule::tuning::MIN_SIMULATED_ROUNDS;
use bivalent_wire::words::Language;
use bivalent_wire::{
    Answer, Command, FaultBudget, Request, Response, SearchAssumptions, SearchTarget,
};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::Callback;

/// The maximum number of search workers. Each uses up to 150 MB, and the page's budget is 500 MB,
/// or 200 MB on a phone.
const MAX_WORKERS: u32 = 3;
const MAX_WORKERS_ON_PHONE: u32 = 1;

/// The parameters of a counterexample search.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchRequest {
    /// The scenario URL of the run. The search starts at step `step` of that run.
    pub link: String,
    pub step: u32,
    pub goal: SearchTarget,
    /// The maximum number of faults of each kind, if the user set limits.
    pub limits: Option<FaultBudget>,
    pub assumed: SearchAssumptions,
    /// The number of search jobs after which the search stops, or `None` for no limit.
    pub rounds: Option<u32>,
    /// True to look only for a run that never terminates, also outside the liveness assumptions.
    pub drops_assumptions: bool,
    pub language: Language,
}

/// The progress and results of a counterexample search.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchProgress {
    pub search: SearchPortfolio,
    /// The error that stopped the search, if any.
    pub error: Option<String>,
    /// True until the search finishes or fails.
    pub is_running: bool,
}

/// The web workers of one counterexample search. They terminate when the search ends or the pool is
/// dropped.
pub struct WorkerPool(Rc<RefCell<PoolState>>);

struct PoolState {
    request: SearchRequest,
    progress: SearchProgress,
    workers: Vec<WorkerConnection>,
    on_progress: Callback<SearchProgress>,
}

impl WorkerPool {
    /// Starts one worker per processor, up to the maximum for the device.
    pub fn start(request: SearchRequest, on_progress: Callback<SearchProgress>) -> Self {
        let search = match request.drops_assumptions {
            true => SearchPortfolio::simulation_only(request.limits),
            false => SearchPortfolio::new(request.goal, request.limits),
        };
        let search = match request.rounds {
            Some(rounds) => search.with_max_searches(rounds),
            None if request.drops_assumptions => search.with_max_searches(MIN_SIMULATED_ROUNDS),
            None => search.with_simulated_rounds(),
        };
        let progress = SearchProgress { search, error: None, is_running: true };
        let work = PoolState { request, progress, workers: Vec::new(), on_progress };
        let pool = Self(Rc::new(RefCell::new(work)));
        let most = if browser::has_coarse_pointer() { MAX_WORKERS_ON_PHONE } else { MAX_WORKERS };
        (0..browser::processor_count().clamp(1, most)).for_each(|_| pool.spawn_worker());
        pool
    }

    pub fn progress(&self) -> SearchProgress {
        self.0.borrow().progress.clone()
    }

    fn spawn_worker(&self) {
        let index = self.0.borrow().workers.len();
        let hearing = Rc::downgrade(&self.0);
        let failing = Rc::downgrade(&self.0);
        let hear =
            move |response| update_pool(&hearing, |work| work.handle_response(index, response));
        let fail = move |message: String| {
            update_pool(&failing, |work| work.stop_with_error(message.clone()))
        };
        let mut work = self.0.borrow_mut();
        let SearchRequest { link, step, assumed, language, .. } = work.request.clone();
        let Some(engine) = WorkerConnection::open(language, hear, fail) else {
            return work.stop_with_error(WORKER_NOT_LOADED.say(language).to_owned());
        };
        for command in [
            Command::Speak { language },
            Command::Open { link },
            Command::Seek { step },
            Command::Assume { assumed },
        ] {
            engine.send(&Request { id: 0, command, lacks: None });
        }
        work.workers.push(engine);
        work.assign_round(index);
    }
}

/// Updates the pool's state and reports the progress, unless the pool has been dropped.
fn update_pool(work: &Weak<RefCell<PoolState>>, change: impl FnOnce(&mut PoolState)) {
    let Some(work) = work.upgrade() else { return };
    // Another worker may still answer after the end, which must be reported only once.
    if !work.borrow().progress.is_running {
        return;
    }
    change(&mut work.borrow_mut());
    let (on_progress, progress) = {
        let work = work.borrow();
        (work.on_progress.clone(), work.progress.clone())
    };
    if !progress.is_running {
        // A worker must not be dropped inside its own message handler.
        let engines = std::mem::take(&mut work.borrow_mut().workers);
        browser::set_timeout(0, move || drop(engines));
    }
    on_progress.emit(progress);
}

impl PoolState {
    fn handle_response(&mut self, engine: usize, response: Response) {
        match response.answer {
            Answer::Searched(searched) => {
                self.progress.search.record_result(response.id, *searched)
            }
            Answer::Error { message } => return self.stop_with_error(message),
            _ => return,
        }
        self.progress.is_running &= !self.progress.search.is_over();
        self.assign_round(engine);
    }

    fn stop_with_error(&mut self, why: String) {
        self.progress.error = Some(why);
        self.progress.is_running = false;
    }

    /// Sends the next search job to a worker.
    fn assign_round(&mut self, engine: usize) {
        let (Some(engine), sought) = (self.workers.get(engine), self.request.goal) else { return };
        if let Some((id, round)) = self.progress.search.assign_next_search() {
            engine.send(&Request { id, command: Command::Search { sought, round }, lacks: None });
        }
    }
}
