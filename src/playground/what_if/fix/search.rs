//! Searches for a counterexample, within a limit on work.
//!
//! The limit counts states and the program's operations instead of time, so that every build of a
//! figure gets the same result. A tick needs an exhaustive search of the property that failed, with
//! at least as many timeouts, crashes and duplicates as the original's failure has.

use super::{Judgement, OnProgress, describe, failure, handlers};
use crate::notation::block::has_property;
use crate::what_if::open;
use crate::{Session, open_at_start};
use bivalent_engine::sim::{Action, Event};
use bivalent_protocols::own;
use bivalent_wire::search::schedule::SearchPortfolio;
use bivalent_wire::search::schedule::tuning::{
    DEFAULT_FAULT_BUDGET, OPERATIONS_PER_FIX_CHECK, SEARCHES_PER_FIX_CHECK, STATES_PER_FIX_CHECK,
};
use bivalent_wire::what_if::{FixCheck, FixResult, JudgedFix};
use bivalent_wire::words::Language;
use bivalent_wire::{
    Conclusion, Coverage, FaultBudget, PropertyResult, ResultTable, SearchScope, SearchTarget,
    StuckCause,
};

/// What a proof must cover to say anything about the original's failure.
#[derive(Clone, Copy)]
pub struct OriginalFailure {
    pub property: Option<&'static str>,
    faults: FaultBudget,
}

impl OriginalFailure {
    /// Inspects a run up to its current step.
    pub fn of(run: &Session) -> Self {
        let log = run.machine().log();
        let mut faults = FaultBudget::default();
        for record in (1..=run.at()).filter_map(|step| log.step_record(step)) {
            let count = match &record.event {
                Event::Fire { .. } => &mut faults.timeouts,
                Event::Intervention(action) => match **action {
                    Action::Crash(_) | Action::CrashDuring(..) => &mut faults.crashes,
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
}

/// Returns a counterexample from `start`, or else the result with the run `replayed`.
pub fn search(
    mut start: Box<Session>,
    replayed: Box<Session>,
    failed: OriginalFailure,
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<Judgement, String> {
    let portfolio = run_rounds(&start, failed.faults, on_progress, language)?;
    let deadlock_line = portfolio.stuck_cause().and_then(|cause| cause.deadlock_line);
    let late = with_late_start(&start);
    if play_failure(&portfolio, &mut start, language)? && deadlock_line.is_none() {
        let check = FixCheck {
            result: FixResult::FailsInOtherOrder,
            loop_steps: portfolio.counterexample().map_or(0, |found| found.loop_steps),
            ..FixCheck::default()
        };
        return Ok(Judgement { run: start, check });
    }
    if let Some(late) = late {
        return search(late, replayed, failed, on_progress, language);
    }

    let check = conclude(&portfolio, &start, failed, language);
    let Some(deadlock_line) = deadlock_line else { return Ok(Judgement { run: replayed, check }) };
    let check =
        FixCheck { result: FixResult::Deadlocks, deadlock_line, random_searches: 0, ..check };
    Ok(Judgement { run: start, check })
}

/// Returns the start from which a search also tries a crash inside the first `on_start`, if that
/// crash can lose a disk write.
pub fn with_late_start(start: &Session) -> Option<Box<Session>> {
    start.driver().unsaved_start_line()?;
    let mut link = start.link();
    link.checks.clear();
    link.scenario.interventions.clear();
    link.scenario.set(own::LATE_START.name, "on").ok()?;

    // A property need not hold before `on_start` has run.
    open_at_start(link).ok().filter(|late| failure::violated(late).is_none())
}

/// Searches from the step of a link, within the limits that apply to a fix. Returns the link of a
/// counterexample at its last step.
///
/// # Errors
/// Returns the reason if the link cannot be opened or searched.
pub fn find_counterexample(link: &str, language: Language) -> Result<Option<String>, String> {
    Ok(match search_for_failure(link, &|_| {}, language)? {
        SearchEnd::Failure(link) => Some(link),
        SearchEnd::Stuck(link, cause) => cause.deadlock_line.is_none().then_some(link),
        SearchEnd::NoFailure(_) => None,
    })
}

pub enum SearchEnd {
    /// The link of a counterexample at its last step.
    Failure(String),
    /// The link of a stuck run that is no counterexample, at its last step.
    Stuck(String, StuckCause),
    /// What the search has shown instead.
    NoFailure(Box<JudgedFix>),
}

/// Works like [`find_counterexample`], and tries to prove a run that has none.
pub fn search_for_failure(
    link: &str,
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<SearchEnd, String> {
    let mut document = open(link, language)?;
    let run = document.run(language)?;
    let is_from_start = run.at() == 0 && run.link().scenario.interventions.is_empty();

    let portfolio = run_rounds(run, FaultBudget::default(), on_progress, language)?;
    if let Some(found) = portfolio.counterexample().filter(|found| found.is_conclusive()) {
        return Ok(SearchEnd::Failure(run.refine(found.clone(), language).link));
    }

    let late = with_late_start(run);
    let fails = play_failure(&portfolio, run, language)?;
    // The search does not look for a violation that has already happened.
    let is_wrong = failure::violated(run).is_some() || fails && run.goal_error(language).is_some();
    if is_wrong || fails && portfolio.stuck_cause().is_none() {
        return Ok(SearchEnd::Failure(run.link().text()));
    }
    if let Some(late) = late {
        return search_for_failure(&late.link().write(), on_progress, language);
    }
    if let Some(cause) = portfolio.stuck_cause() {
        return Ok(SearchEnd::Stuck(run.link().text(), cause.clone()));
    }

    let no_failure = OriginalFailure { property: None, faults: FaultBudget::default() };
    let check = match is_from_start {
        true => conclude(&portfolio, run, no_failure, language),
        false => FixCheck::default(),
    };
    let mut result = describe(check, run, false, language);
    let table = portfolio.table(language).filter(|_| is_from_start && !check.result.fails());
    if let Some(text) = table.and_then(|it| it.describe_partial_proof(portfolio.scope(), language))
    {
        result.text = text;
    }
    Ok(SearchEnd::NoFailure(Box::new(result)))
}

/// Continues `run` with what the search has found. Returns true if that is a failure.
fn play_failure(
    portfolio: &SearchPortfolio,
    run: &mut Session,
    language: Language,
) -> Result<bool, String> {
    let found = portfolio.counterexample();
    let Some(trace) = found.map(|found| &*found.way).or(portfolio.stuck_trace()) else {
        return Ok(false);
    };
    play(run, trace, language)?;
    Ok(found.is_some_and(|found| found.is_conclusive()) || !failure::missed_goals(run).is_empty())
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
    let first_operation = own::operation_count();

    while let Some((nth, round)) = portfolio.assign_next_search() {
        let result = driver.run_search_round(&mut proof, SearchTarget::Violation, round, language);
        portfolio.record_result(nth, result.map_err(|why| why.say(language).to_owned())?);

        let rounds = 100 * u64::from(portfolio.progress().0) / u64::from(SEARCHES_PER_FIX_CHECK);
        let states = 100 * portfolio.state_count_without_proof() / STATES_PER_FIX_CHECK;
        // A slow program takes long for few states.
        let work = 100 * (own::operation_count() - first_operation) / OPERATIONS_PER_FIX_CHECK;
        let percent = rounds.max(states).max(work).min(100);
        on_progress(percent as u32);
        if percent == 100 {
            break;
        }
    }
    Ok(portfolio)
}

/// Returns the result of a search that has no run to show.
fn conclude(
    portfolio: &SearchPortfolio,
    run: &Session,
    failed: OriginalFailure,
    language: Language,
) -> FixCheck {
    // An empty program violates nothing. A runtime error in the original stands in for a property.
    if !has_property(run) && failed.property.is_none() {
        return FixCheck::default();
    }
    let check = result_of(portfolio, failed, language);
    FixCheck { unreached_handlers: handlers::unreached(run, portfolio), ..check }
}

fn result_of(portfolio: &SearchPortfolio, failed: OriginalFailure, language: Language) -> FixCheck {
    let Some(table) = portfolio.table(language) else { return FixCheck::default() };
    if table.has(PropertyResult::Refuted) {
        return FixCheck { result: FixResult::MissesGoal, ..FixCheck::default() };
    }
    // A search can verify the other properties without checking the one that failed.
    let is_checked = table
        .asked_properties()
        .filter(|row| failed.property.is_none_or(|name| row.name == name))
        .all(|row| matches!(row.result, PropertyResult::Holds | PropertyResult::Reached));
    let is_proved = is_checked
        && portfolio.summary(language).conclusion == Conclusion::Verified
        && !portfolio.scope().has_buttons;
    let columns = || table.searches.iter().zip(&table.budgets);
    let proof = columns().position(|(coverage, _)| *coverage == Coverage::Exhaustive);
    if let Some(column) = proof.filter(|_| is_proved) {
        let result = match covers_model(table.budgets[column], portfolio.scope()) {
            true => FixResult::HoldsInAllRuns,
            false => FixResult::HoldsWithinBounds,
        };
        return FixCheck { result, ..bounds(&table, column) };
    }
    let random = columns().position(|(coverage, _)| *coverage == Coverage::Random);
    random.map_or_else(FixCheck::default, |column| FixCheck {
        random_searches: portfolio.random_search_count() as u32,
        ..bounds(&table, column)
    })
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
