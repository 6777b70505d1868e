//! Runs a search on a pool of web workers, separate from the worker of the open run.
//!
//! A timer owns the pool. It reports the progress, and drops the workers once the page's state no
//! longer has this search running.

use super::show_finding;
use crate::platform::client::{WORKER_NOT_LOADED, WorkerConnection};
use crate::platform::{browser, media, timers};
use crate::session::SessionHandle;
use crate::state::{IdentityRc, PageAction, SearchGoal, SearchRequest, SearchState, SearchStatus};
use bivalent_portfolio::series::{Job, SearchSeries};
use bivalent_portfolio::tuning::MIN_SIMULATED_ROUNDS;
use bivalent_portfolio::{SEARCHES_PER_TASK_CHECK, SearchPortfolio};
use bivalent_wire::words::{Phrase, join_sentences};
use bivalent_wire::{Answer, Command, Request, Response, SearchAssumptions, SearchTarget, phrase};
use bivalent_wire::{SearchPlan, SearchSystem, ShownFinding, SystemKind};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::Callback;

/// The maximum number of search workers. Each uses up to 150 MB, and the page's budget is 500 MB,
/// or 200 MB on a phone.
const MAX_WORKERS: u32 = 3;
const MAX_WORKERS_ON_PHONE: u32 = 1;

pub const TICK_MS: u32 = 250;

/// The time without an answer after which the workers count as killed. The browser reports no error
/// then.
const MAX_SILENCE_MS: u32 = 45_000;

/// The ratio of the time that an essential round may take to that of all rounds before it. On a slow
/// device, that is more than [`MAX_SILENCE_MS`].
const ESSENTIAL_ROUND_RATIO: u32 = 20;

const NO_ANSWER: Phrase = phrase!(
    "It no longer responds, perhaps for lack of memory. Close other tabs and try again.",
    "搜索没有响应，可能是内存不足。请关闭其他标签页后重试。"
);

struct Pool {
    session: SessionHandle,
    request: IdentityRc<SearchRequest>,
    series: Option<SearchSeries>,
    workers: Vec<Worker>,
    phase: Phase,
    /// The time since the search was planned. Loading the engine does not count.
    elapsed_ms: u32,
    silent_ms: u32,
}

#[derive(Clone, Copy, PartialEq)]
enum Phase {
    Searching,
    /// A worker prepares the best counterexample for display.
    Refining,
    Done,
}

struct Worker {
    connection: WorkerConnection,
    /// The index of the system that the worker has open.
    system: Option<usize>,
    job: Option<Job>,
}

impl Worker {
    fn send(&self, command: Command) {
        self.connection.send(&Request { id: 0, command, events_from: None });
    }

    fn open(&self, system: &SearchSystem, request: &SearchRequest) {
        let assumed = request.task.as_ref().map(|task| SearchAssumptions::of_task(task.faults));
        self.send(Command::Open { link: system.link.clone() });
        self.send(Command::Seek { step: system.step });
        self.send(Command::Assume { assumed: assumed.unwrap_or_default() });
    }
}

/// Starts one worker per processor, up to the maximum for the device. With a `series`, they continue it.
pub fn start(session: &SessionHandle, request: SearchRequest, series: Option<SearchSeries>) {
    let language = session.state().language;
    let shared = Rc::new(RefCell::new(Pool {
        session: session.clone(),
        request: IdentityRc::new(request),
        series,
        workers: Vec::new(),
        phase: Phase::Searching,
        elapsed_ms: 0,
        silent_ms: 0,
    }));
    let spawn = |index: u32| {
        let (hearing, failing) = (Rc::downgrade(&shared), Rc::downgrade(&shared));
        let hear = move |response: Response| {
            update(&hearing, |pool| pool.receive(index as usize, response.answer))
        };
        let fail = move |message| update(&failing, |pool| pool.end(SearchStatus::Failed(message)));
        let connection =
            WorkerConnection::open(language, hear.into(), Callback::noop(), fail.into())?;
        let worker = Worker { connection, system: None, job: None };
        worker.send(Command::SetLanguage { language });
        Some(worker)
    };
    let most = if media::has_coarse_pointer() { MAX_WORKERS_ON_PHONE } else { MAX_WORKERS };
    let workers = (0..browser::processor_count().clamp(1, most)).map_while(spawn).collect();
    shared.borrow_mut().begin(workers);
    tick_later(shared);
}

fn tick_later(pool: Rc<RefCell<Pool>>) {
    timers::set_timeout(TICK_MS as i32, move || {
        if pool.borrow().is_wanted() {
            pool.borrow_mut().tick();
            tick_later(pool);
        }
    });
}

fn update(pool: &Weak<RefCell<Pool>>, change: impl FnOnce(&mut Pool)) {
    if let Some(pool) = pool.upgrade().filter(|pool| pool.borrow().is_wanted()) {
        change(&mut pool.borrow_mut());
    }
}

impl Pool {
    fn is_wanted(&self) -> bool {
        let is_this = |search: &SearchState| search.request == self.request && search.is_running();
        self.phase != Phase::Done && self.session.state().search.as_ref().is_some_and(is_this)
    }

    fn state(&self, status: SearchStatus) -> SearchState {
        let series = self.series.clone().map(IdentityRc::new);
        SearchState { request: self.request.clone(), series, status }
    }

    fn report(&self, status: SearchStatus) {
        self.session.dispatch(PageAction::Search(Some(self.state(status))));
    }

    fn end(&mut self, status: SearchStatus) {
        self.phase = Phase::Done;
        self.report(status);
    }

    fn own_system(&self) -> SearchSystem {
        let SearchRequest { view, step, .. } = &*self.request;
        SearchSystem { link: view.link.clone(), step: *step, ..SearchSystem::default() }
    }

    fn begin(&mut self, workers: Vec<Worker>) {
        self.workers = workers;
        self.report(SearchStatus::Running { percent: 0 });
        if self.workers.is_empty() {
            let why = WORKER_NOT_LOADED.say(self.session.state().language);
            self.end(SearchStatus::Failed(why.to_owned()));
        } else if let Some(series) = &mut self.series {
            series.abandon_running_jobs();
            self.assign_jobs();
        } else {
            // Each worker loads the whole engine for this, and the first answer counts.
            for worker in &self.workers {
                worker.open(&self.own_system(), &self.request);
                worker.send(Command::PlanSearch);
            }
        }
    }

    /// Returns the series for the part of a plan that answers the request.
    fn series_for(&self, mut plan: SearchPlan) -> SearchSeries {
        let SearchRequest { goal, limits, task, .. } = &*self.request;
        if *goal != SearchGoal::Violation || limits.is_some() {
            let first = plan.systems.first().map(|system| system.kind);
            plan.systems
                .retain(|system| system.kind != SystemKind::Scenario || Some(system.kind) == first);
            plan.systems.iter_mut().for_each(|system| system.proof = None);
            plan.prepared = None;
        }
        // A lesson and a task refer to the open run.
        if self.session.state().script().is_none() {
            (plan.systems, plan.prepared) = (vec![self.own_system()], None);
        }
        let portfolio = match (goal, task) {
            (SearchGoal::Nontermination, _) => {
                SearchPortfolio::simulation_only(*limits).with_max_searches(MIN_SIMULATED_ROUNDS)
            }
            (_, Some(task)) => SearchPortfolio::new(SearchTarget::Violation, Some(task.faults))
                .with_max_searches(SEARCHES_PER_TASK_CHECK),
            (_, None) => {
                SearchPortfolio::new(SearchTarget::Violation, *limits).with_simulated_rounds()
            }
        };
        SearchSeries::new(plan, &portfolio)
    }

    fn tick(&mut self) {
        if self.silent_ms > self.max_silence_ms() {
            let why = NO_ANSWER.say(self.session.state().language).to_owned();
            return self.show_prepared_or(SearchStatus::Failed(why));
        }
        self.silent_ms += TICK_MS;
        let Some(series) = &self.series else { return };
        self.elapsed_ms += TICK_MS;

        let percent = if self.request.task.is_some() {
            let (done, rounds) = series.reported().1.progress();
            100 * done / rounds
        } else {
            // Time alone never ends the search, so that a slow device gives the same verdict.
            let of_time = self.elapsed_ms / (10 * self.request.seconds);
            of_time.min(series.essential_percent())
        };
        match self.phase {
            Phase::Searching if percent >= 100 => self.conclude(),
            _ => self.report(SearchStatus::Running { percent: percent.min(100) }),
        }
    }

    fn max_silence_ms(&self) -> u32 {
        let is_essential = self.series.as_ref().is_some_and(|it| it.essential_percent() < 100);
        if !is_essential {
            return MAX_SILENCE_MS;
        }
        let earlier_rounds_ms = self.elapsed_ms.saturating_sub(self.silent_ms);
        MAX_SILENCE_MS.max(ESSENTIAL_ROUND_RATIO * earlier_rounds_ms)
    }

    fn receive(&mut self, worker: usize, answer: Answer) {
        self.silent_ms = 0;
        let is_searching = self.phase == Phase::Searching;
        let running = self.series.as_mut().zip(self.workers[worker].job);
        match (answer, running) {
            (Answer::Searched(result), Some((series, job))) if is_searching => {
                series.record(job, *result)
            }
            (Answer::Error { message }, running) => {
                if !running.is_some_and(|(series, job)| series.skip(job)) {
                    return self.show_prepared_or(SearchStatus::Failed(message));
                }
            }
            (Answer::Planned(plan), None) => {
                let series = self.series_for(*plan);
                self.series.get_or_insert(series);
            }
            (Answer::Refined(shown), _) => return self.show_found(*shown),
            _ => return,
        }
        self.workers[worker].job = None;
        if is_searching {
            self.assign_jobs();
        }
    }

    fn assign_jobs(&mut self) {
        let Some(series) = &mut self.series else { return };
        for worker in self.workers.iter_mut().filter(|worker| worker.job.is_none()) {
            let Some(job) = series.assign() else { break };
            if worker.system.replace(job.system) != Some(job.system) {
                worker.open(&series.plan().systems[job.system], &self.request);
            }
            worker.job = Some(job);
            worker.send(Command::Search { target: SearchTarget::Violation, round: job.round });
        }
        if series.is_over() {
            self.conclude();
        }
    }

    fn conclude(&mut self) {
        let series = self.series.as_ref();
        let found = series.and_then(|it| Some((it.reported().0, it.best_finding()?.1)));
        let worker = self.workers.iter().min_by_key(|worker| worker.job.is_some());
        let Some(((system, finding), worker)) = found.zip(worker) else {
            return self.show_prepared_or(SearchStatus::Ended);
        };
        worker.open(system, &self.request);
        worker.send(Command::Refine { finding: Box::new(finding.clone()) });
        self.phase = Phase::Refining;
    }

    fn show_found(&mut self, mut shown: ShownFinding) {
        let Some((system, _)) = self.series.as_ref().map(SearchSeries::reported) else { return };
        shown.finding.cause =
            join_sentences(&[&shown.finding.cause, &system.note], self.session.state().language);
        self.show(shown, system.kind == SystemKind::Own);
    }

    /// Shows the injected bug's own scenario if there is one, and otherwise ends with `status`.
    fn show_prepared_or(&mut self, status: SearchStatus) {
        match self.series.as_ref().and_then(|series| series.plan().prepared.clone()) {
            Some(prepared) => self.show(prepared, false),
            None => self.end(status),
        }
    }

    fn show(&mut self, shown: ShownFinding, is_own: bool) {
        self.phase = Phase::Done;
        show_finding(&self.session, self.state(SearchStatus::Ended), shown, is_own);
    }
}
