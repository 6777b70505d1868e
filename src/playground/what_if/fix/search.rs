//! Searches for a counterexample, within a limit on work, and stores the verdict of the judge.
//!
//! The limit counts states and the program's operations instead of time, so that every build of a
//! figure gets the same result. The tick of a fix needs at least as many timeouts, crashes and
//! duplicates as the original's failure has.

use super::{OnProgress, describe, failure, handlers};
use crate::what_if::open;
use crate::{Session, open_at_link_step, open_at_start};
use bivalent_engine::sim::{Action, Event};
use bivalent_portfolio::tuning::{
    MIN_PROOF_TIMEOUTS, OPERATIONS_PER_FIX_CHECK, SEARCHES_PER_FIX_CHECK, STATES_PER_FIX_CHECK,
};
use bivalent_portfolio::{DELAY_ROUND, SearchPortfolio};
use bivalent_protocols::python;
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::link::what_if::{FixCheck, FixResult, JudgedFix};
use bivalent_wire::words::{Language, LocalizedError, join_sentences};
use bivalent_wire::{
    Conclusion, Coverage, Doubt, FaultBudget, Observations, ResultTable, SearchRound, SearchScope,
    SearchTarget, StuckCause, Verdict,
};

/// The verdict of a search that lacks only a few short rounds for its tick.
const AWAITS_SAMPLES: Verdict = Verdict::Unproved(Doubt::FewSamples);

/// What a proof must cover to say anything about the original's failure.
#[derive(Clone, Copy)]
pub struct OriginalFailure {
    pub property: Option<&'static str>,
    pub faults: FaultBudget,
}

impl OriginalFailure {
    /// Inspects a run up to its current step.
    pub fn of(run: &Session) -> Self {
        let log = run.machine().log();
        let mut faults = FaultBudget::default();
        for record in (1..=run.current_step()).filter_map(|step| log.step_record(step)) {
            let count = match &record.event {
                Event::Fire { .. } => &mut faults.timeouts,
                Event::Intervention(action) => match **action {
                    Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
                        &mut faults.crashes
                    }
                    Action::Duplicate(_) => &mut faults.duplicates,
                    _ => continue,
                },
                _ => continue,
            };
            *count = count.saturating_add(1);
        }
        faults.timeouts = faults.timeouts.min(DEFAULT_FAULT_BUDGET.timeouts);
        Self { property: failure::property(run), faults }
    }

    /// Returns the faults that a tick must cover. `run` is the original, and `start` its step 0.
    ///
    /// If time passes in the original, timers also fire that have no part in its failure. The
    /// model checker may then break the same property with fewer.
    pub fn required_faults(self, run: &Session, mut start: Box<Session>) -> FaultBudget {
        let language = Language::English;
        let has_many = self.faults.timeouts > MIN_PROOF_TIMEOUTS && self.property.is_some();
        // The search of a program with a clock ends with its simulation, and so finds no other run.
        if !has_many || forces_timer(run) || start.driver().scope(language).reads_clocks {
            return self.faults;
        }

        let mut search = || {
            let portfolio = run_rounds(&start, FaultBudget::default(), &|_| {}, language).ok()?;
            play(&mut start, &portfolio.searched_counterexample()?.trace, language).ok()?;
            Some(Self::of(&start)).filter(|found| found.property == self.property)
        };
        let timeouts = search().map_or(u8::MAX, |found| found.faults.timeouts);
        FaultBudget { timeouts: timeouts.min(self.faults.timeouts), ..self.faults }
    }
}

/// A search that has ended.
pub struct Searched {
    /// The run from which it started.
    pub start: Box<Session>,
    pub portfolio: SearchPortfolio,
    pub verdict: Verdict,
}

impl Searched {
    /// Searches from the current step of `start`. A tick must cover the `required` faults.
    pub fn of(
        start: Box<Session>,
        required: FaultBudget,
        on_progress: OnProgress<'_>,
        language: Language,
    ) -> Result<Self, String> {
        let portfolio = run_rounds(&start, required, on_progress, language)?;
        let verdict = portfolio.verdict();

        let fails = portfolio.counterexample().is_some() || failure::violated(&start).is_some();
        match with_late_start(&start).filter(|_| !fails) {
            Some(late) => Self::of(late, required, on_progress, language),
            None => Ok(Self { start, portfolio, verdict }),
        }
    }

    /// Continues the start with the run that the search has found, if it has found one.
    pub fn play(&mut self, language: Language) -> Result<(), String> {
        let found = self.portfolio.counterexample().map(|found| &*found.trace);
        let trace = found.or(self.portfolio.stuck_trace()).unwrap_or_default();
        play(&mut self.start, trace, language)
    }

    /// Returns the verdict in the form that a link stores.
    pub fn check(&self) -> FixCheck {
        let Self { start, portfolio, verdict } = self;
        let Some(table) = portfolio.table(Language::English) else { return FixCheck::default() };
        let of_result = |result| FixCheck { result, ..FixCheck::default() };
        let check = match *verdict {
            Verdict::Counterexample => {
                let loop_steps = portfolio.counterexample().map_or(0, |found| found.loop_steps);
                return FixCheck { loop_steps, ..of_result(FixResult::FailsInOtherOrder) };
            }
            Verdict::Refuted { .. } => of_result(FixResult::MissesGoal),
            Verdict::Stalled | Verdict::Stuck => of_result(FixResult::Stuck),
            Verdict::Deadlock { line } => {
                FixCheck { deadlock_line: line, ..of_result(FixResult::Deadlocks) }
            }
            Verdict::Proved { search } => {
                let result = match covers_model(table.budgets[search], portfolio.scope()) {
                    true => FixResult::HoldsInAllRuns,
                    false => FixResult::HoldsWithinBounds,
                };
                FixCheck { result, ..bounds(&table, search) }
            }
            Verdict::Unproved(Doubt::UnreachedAssertion { .. }) => {
                of_result(FixResult::SkipsAssertion)
            }
            Verdict::Unproved(Doubt::Property { row }) if self.has_reason(&table, row) => {
                FixCheck { open_property: row as u32 + 1, ..self.random_bounds(&table) }
            }
            Verdict::Unproved(_) => self.random_bounds(&table),
        };

        let Observations { warnings, unreached_assertions, unanswered_call_line, .. } =
            table.observed;
        FixCheck {
            unreached_handlers: handlers::unreached(start, portfolio),
            assertion_line: unreached_assertions.first().map_or(0, |it| it.line),
            call_line: unanswered_call_line.unwrap_or(0),
            warning_line: warnings.first().map_or(0, |it| it.line),
            warning_kind: warnings.first().map_or(0, |it| it.kind),
            ..check
        }
    }

    /// False if a link that names this row would blame a clock which no run has read.
    fn has_reason(&self, table: &ResultTable, row: usize) -> bool {
        let scope = self.portfolio.scope();
        let is_explained = scope.properties.get(row).is_some_and(|it| !it.note.is_empty());
        is_explained || !scope.reads_clocks || table.observed.has_read_clock
    }

    fn random_bounds(&self, table: &ResultTable) -> FixCheck {
        let random = table.first_search(Coverage::Random);
        random.map_or_default(|(search, _)| FixCheck {
            random_searches: self.portfolio.random_search_count() as u32,
            ..bounds(table, search)
        })
    }
}

/// True if a run has fired a timer regardless of its deadline, up to its current step.
pub fn forces_timer(run: &Session) -> bool {
    let mut interventions = run.link().scenario.interventions;
    interventions.retain(|it| it.step <= run.current_step());
    run.driver().forces_timer(&interventions)
}

/// Continues `start` with a simulated run that fails, if one does. If it `replaces_violation`, a
/// missed goal does not count.
pub fn simulate_failure(
    mut start: Box<Session>,
    replaces_violation: bool,
    language: Language,
) -> Option<Box<Session>> {
    let result = start.search(SearchTarget::Violation, SearchRound::MoreDelays, language).ok()?;
    let finding = result.finding.filter(|it| !(replaces_violation && it.is_liveness))?;
    play(&mut start, &finding.trace, language).ok()?;
    Some(start)
}

/// Returns the start from which a search also tries a crash inside the first `on_start`, if that
/// crash can lose a disk write.
pub fn with_late_start(start: &Session) -> Option<Box<Session>> {
    start.driver().unsaved_start_line()?;
    let mut link = start.link();
    link.checks.clear();
    link.scenario.interventions.clear();
    link.scenario.set(python::LATE_START.name, "on").ok()?;

    // A property need not hold before `on_start` has run.
    open_at_start(link).ok().filter(|late| failure::violated(late).is_none())
}

/// The result of [`search_for_failure`].
pub struct FailureSearch {
    pub end: SearchEnd,
    pub observed: Observations,
    /// True if a longer search would try nothing new.
    pub is_exhausted: bool,
}

pub enum SearchEnd {
    /// The link of a counterexample at its last step.
    Failure(String),
    /// The link of a stuck run that is no counterexample, at its last step.
    Stuck(String, StuckCause),
    /// What the search has shown instead.
    NoFailure(Box<JudgedFix>),
}

/// Searches for a counterexample from the step of a link, within the limits that apply to a fix, and
/// tries to prove a run that has none.
pub fn search_for_failure(
    link: &str,
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<FailureSearch, String> {
    let link = open(link, language)?.run(language)?.link();
    let start = open_at_link_step(link).map_err(|error| error.explain(language))?;
    let is_from_start = start.current_step() == 0 && start.link().scenario.interventions.is_empty();

    let mut searched = Searched::of(start, FaultBudget::default(), on_progress, language)?;
    let (observed, is_exhausted) =
        (searched.portfolio.observations(), searched.portfolio.is_exhausted());
    let found = searched.portfolio.counterexample().filter(|found| found.is_conclusive());
    let end = if let Some(found) = found {
        SearchEnd::Failure(searched.start.driver().refine(found.clone(), language).link)
    } else if failure::violated(&searched.start).is_some() {
        SearchEnd::Failure(searched.start.link().text())
    } else if searched.verdict.conclusion() == Conclusion::Suspected {
        searched.play(language)?;
        let link = searched.start.link().text();
        match searched.portfolio.stuck_cause() {
            Some(cause) => SearchEnd::Stuck(link, cause.clone()),
            // A built-in algorithm has stalled.
            None if !failure::missed_goals(&searched.start).is_empty() => SearchEnd::Failure(link),
            None => describe_search(&searched, false, language),
        }
    } else {
        describe_search(&searched, is_from_start, language)
    };
    Ok(FailureSearch { end, observed, is_exhausted })
}

/// Describes a search that has no run to show. One from a later step says nothing about the program.
fn describe_search(searched: &Searched, is_from_start: bool, language: Language) -> SearchEnd {
    let Searched { start, portfolio, verdict } = searched;
    let check = if is_from_start { searched.check() } else { FixCheck::default() };
    let mut result = describe(check, start, false, language);

    // The table has more precise reasons than a link can store.
    if is_from_start
        && let Verdict::Unproved(Doubt::Property { row }) = *verdict
        && let Some(table) = portfolio.table(language)
        && let Some(text) = table.describe_partial_proof(row, portfolio.scope(), language)
    {
        result.text = text;
    }
    if let Some(breach) = &portfolio.scope().breach {
        result.text.clone_from(breach);
    }
    let start = portfolio.scope().describe_start(language);
    result.text = join_sentences(&[&result.text, &start], language);
    SearchEnd::NoFailure(Box::new(result))
}

/// Continues `run` with the actions of a trace, which may be empty.
pub fn play(run: &mut Session, trace: &str, language: Language) -> Result<(), String> {
    if !trace.is_empty() {
        run.act(trace).map_err(|error| run.explain(&error, language))?;
    }
    Ok(())
}

/// Runs the automatic search, with a limit on work in place of the command's limit on time. A tick
/// must cover the `required` faults.
fn run_rounds(
    start: &Session,
    required: FaultBudget,
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<SearchPortfolio, String> {
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None)
        .with_simulated_rounds()
        .with_required_faults(required)
        .with_max_searches(SEARCHES_PER_FIX_CHECK);
    let (driver, mut proof) = (start.driver(), None);
    let (mut operations, mut simulated_steps) = (0, 0);

    while let Some((nth, round)) = portfolio.assign_next_search() {
        let before = python::operation_count();
        let result = driver.run_search_round(&mut proof, SearchTarget::Violation, round, language);
        let result = result.map_err(|why| why.say(language).to_owned())?;

        // The simulation has its own limits, and must not use up those of a proof.
        match nth {
            DELAY_ROUND => simulated_steps = result.configurations,
            _ => operations += python::operation_count() - before,
        }
        portfolio.record_result(nth, result);

        let rounds = 100 * u64::from(portfolio.progress().0) / u64::from(SEARCHES_PER_FIX_CHECK);
        let states = portfolio.state_count_without_proof() - simulated_steps;
        let states = 100 * states / STATES_PER_FIX_CHECK;
        // A slow program takes long for few states.
        let work = 100 * operations / OPERATIONS_PER_FIX_CHECK;
        let percent = rounds.max(states).max(work).min(100);
        on_progress(percent as u32);
        if percent == 100 && !portfolio.awaits_delays() && portfolio.verdict() != AWAITS_SAMPLES {
            break;
        }
    }
    Ok(portfolio)
}

/// True if a search within `budget` leaves out no run that the declared assumptions allow.
fn covers_model(budget: FaultBudget, scope: &SearchScope) -> bool {
    scope.model_bounds.is_empty() && scope.max_faults.is_some_and(|max| max.is_within(budget))
}

/// Returns the bounds of one search of the table.
fn bounds(table: &ResultTable, column: usize) -> FixCheck {
    let bound = |name: &str| {
        let row = table.faults.iter().find(|row| row.name == name);
        row.map_or(0, |row| row.bounds[column].map_or(FixCheck::UNBOUNDED, u32::from))
    };
    FixCheck {
        losses: bound("losses"),
        crashes: bound("crashes"),
        timeouts: bound("timeouts"),
        duplicates: bound("duplicates"),
        byzantine: bound("lies"),
        ..FixCheck::default()
    }
}
