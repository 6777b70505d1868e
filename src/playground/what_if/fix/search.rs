//! Searches for a counterexample, within a limit on work.

use super::{Judgement, OnProgress, describe, failure, handlers};
use crate::notation::block::has_property;
use crate::what_if::open;
use crate::{Session, open_at_start};
use bivalent_engine::sim::{Action, Event};
use bivalent_modelcheck::explore::find_endless_wait;
use bivalent_protocols::{AnyProcess, own};
use bivalent_wire::search::schedule::SearchPortfolio;
use bivalent_wire::search::schedule::tuning::{
    DEFAULT_FAULT_BUDGET, EXHAUSTIVE_SEARCH_LIMITS, OPERATIONS_PER_FIX_CHECK,
    SEARCHES_BEFORE_FIX_PROOF, SEARCHES_PER_FIX_CHECK, STATES_PER_FIX_CHECK, STATES_PER_FIX_PROOF,
};
use bivalent_wire::what_if::{FixCheck, FixResult, JudgedFix};
use bivalent_wire::words::Language;
use bivalent_wire::{
    Conclusion, Coverage, FaultBudget, PropertyResult, ResultTable, RoundResult, SearchRound,
    SearchScope, SearchTarget,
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
    let budgets = [failed.faults, DEFAULT_FAULT_BUDGET];
    let portfolio = run_rounds(&start, &budgets, on_progress, language)?;
    let late = with_late_start(&start);
    if !play_failure(&portfolio, &mut start, language)? {
        if let Some(late) = late {
            return search(late, replayed, failed, on_progress, language);
        }
        let check = conclude(&portfolio, &start, failed, language);
        return Ok(Judgement { run: replayed, check });
    }
    let check = FixCheck {
        result: FixResult::FailsInOtherOrder,
        loop_steps: portfolio.counterexample().map_or(0, |found| found.loop_steps),
        ..FixCheck::default()
    };
    Ok(Judgement { run: start, check })
}

/// True if a run from the current step can end with a call unanswered, without any fault.
pub fn can_leave_call_unanswered(run: &Session) -> bool {
    // Without faults, nothing else keeps a handler from returning.
    let can_wait = own::waits_for_conditions(run.link().scenario.settings.text_value(&own::CODE));
    let owed_reply = |it: &AnyProcess| own::script_of(it)?.inner.owes_reply().then_some(());
    let timeouts = DEFAULT_FAULT_BUDGET.timeouts;
    can_wait && find_endless_wait(run.machine().state(), timeouts, owed_reply).is_some()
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

/// Returns the verdict on a program that can deadlock from its current step.
pub fn deadlock_verdict(start: &Session, language: Language) -> Option<JudgedFix> {
    Some(describe(find_deadlock(start)?, start, false, language))
}

fn find_deadlock(start: &Session) -> Option<FixCheck> {
    let deadlock_line = start.driver().deadlock_line(DEFAULT_FAULT_BUDGET.timeouts)?;
    Some(FixCheck { result: FixResult::Deadlocks, deadlock_line, ..FixCheck::default() })
}

/// Searches from the step of a link, within the limits that apply to a fix. Returns the link of a
/// counterexample at its last step.
///
/// # Errors
/// Returns the reason if the link cannot be opened or searched.
pub fn find_counterexample(link: &str, language: Language) -> Result<Option<String>, String> {
    Ok(match search_for_failure(link, &|_| {}, language)? {
        SearchEnd::Failure(link) => Some(link),
        SearchEnd::NoFailure(..) => None,
    })
}

pub enum SearchEnd {
    /// The link of a counterexample at its last step.
    Failure(String),
    /// What the search has shown instead.
    NoFailure(Box<JudgedFix>, FixCheck),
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

    // The proof comes last, because captions depend on which counterexample is found.
    let mut portfolio = run_rounds(run, &[], on_progress, language)?;
    if is_from_start && can_prove(&portfolio) {
        prove(&mut portfolio, run, DEFAULT_FAULT_BUDGET, language)?;
    }
    if let Some(found) = portfolio.counterexample().filter(|found| found.is_conclusive()) {
        return Ok(SearchEnd::Failure(run.refine(found.clone(), language).link));
    }

    let late = with_late_start(run);
    // The search does not look for a violation that has already happened.
    if play_failure(&portfolio, run, language)? || failure::violated(run).is_some() {
        return Ok(SearchEnd::Failure(run.link().text()));
    }
    if let Some(late) = late {
        return search_for_failure(&late.link().write(), on_progress, language);
    }

    let no_failure = OriginalFailure { property: None, faults: FaultBudget::default() };
    let check = match is_from_start {
        true => conclude(&portfolio, run, no_failure, language),
        false => FixCheck::default(),
    };
    Ok(SearchEnd::NoFailure(Box::new(describe(check, run, false, language)), check))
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
    if !trace.is_empty() {
        run.act(trace).map_err(|error| run.explain(&error, language))?;
    }
    Ok(found.is_some_and(|found| found.is_conclusive()) || !failure::missed_goals(run).is_empty())
}

/// Runs the usual schedule, and after its small rounds tries to prove each of `budgets`. They must
/// be in increasing order.
fn run_rounds(
    start: &Session,
    budgets: &[FaultBudget],
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<SearchPortfolio, String> {
    // A slow program takes long for few states.
    let first_operation = own::operation_count();
    let operations = || own::operation_count() - first_operation;
    let is_too_slow = || operations() >= OPERATIONS_PER_FIX_CHECK;
    let report = |portfolio: &SearchPortfolio| {
        let rounds = 100 * u64::from(portfolio.progress().0) / u64::from(SEARCHES_PER_FIX_CHECK);
        let states = 100 * portfolio.visited_state_count() / STATES_PER_FIX_CHECK;
        let work = 100 * operations() / OPERATIONS_PER_FIX_CHECK;
        on_progress(rounds.max(states).max(work).min(100) as u32);
    };
    let run_until = |portfolio: SearchPortfolio, rounds| {
        let mut portfolio = portfolio.with_max_searches(rounds);
        while portfolio.visited_state_count() < STATES_PER_FIX_CHECK
            && !is_too_slow()
            && let Some((nth, round)) = portfolio.assign_next_search()
        {
            portfolio.record_result(nth, run_round(start, round, language)?);
            report(&portfolio);
        }
        Ok::<_, String>(portfolio)
    };

    let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds();
    let mut portfolio = run_until(portfolio, 1)?;
    if needs_small_proof(&portfolio) {
        if let Some(proof) = try_small_proof(start, language) {
            portfolio.record_result(0, proof);
        }
        report(&portfolio);
    }

    let mut portfolio = run_until(portfolio, SEARCHES_BEFORE_FIX_PROOF)?;
    for &faults in budgets {
        if !can_prove(&portfolio) || is_too_slow() {
            break;
        }
        prove(&mut portfolio, start, faults, language)?;
        report(&portfolio);
        if !portfolio.is_verified(faults) {
            break;
        }
    }
    run_until(portfolio, SEARCHES_PER_FIX_CHECK)
}

/// True if [`try_small_proof`] should follow the first round of a search.
pub fn needs_small_proof(portfolio: &SearchPortfolio) -> bool {
    portfolio.scope().is_program
        && can_prove(portfolio)
        && !portfolio.is_verified(DEFAULT_FAULT_BUDGET)
}

/// Searches a few states with the full budget. That proves most correct programs, and the schedule
/// then skips its random rounds, which cost far more.
pub fn try_small_proof(start: &Session, language: Language) -> Option<RoundResult> {
    let (_, most) = EXHAUSTIVE_SEARCH_LIMITS[0];
    let round = SearchRound::Exhaustive { faults: DEFAULT_FAULT_BUDGET, most };
    let result = run_round(start, round, language).ok()?;

    // Failures are left to the schedule. It tries fewer faults first, and published captions
    // describe the run that it finds.
    (result.excluded.is_some() && result.stuck.is_none()).then_some(result)
}

fn run_round(
    start: &Session,
    round: SearchRound,
    language: Language,
) -> Result<RoundResult, String> {
    let result = start.search(SearchTarget::Violation, round, language);
    result.map_err(|why| why.say(language).to_owned())
}

fn can_prove(portfolio: &SearchPortfolio) -> bool {
    portfolio.counterexample().is_none() && !portfolio.scope().has_buttons
}

/// Searches exhaustively within `faults`, unless that has been done.
fn prove(
    portfolio: &mut SearchPortfolio,
    start: &Session,
    faults: FaultBudget,
    language: Language,
) -> Result<(), String> {
    if !portfolio.is_verified(faults) {
        let round = SearchRound::Exhaustive { faults, most: STATES_PER_FIX_PROOF };
        // The schedule's first round is exhaustive too, and has ended.
        portfolio.record_result(0, run_round(start, round, language)?);
    }
    Ok(())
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
    let mut check = result_of(portfolio, failed, language);
    if check.result == FixResult::NotProved {
        check = find_deadlock(run).unwrap_or(check);
    }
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
    let needed = portfolio.usable(failed.faults);
    let columns = || table.searches.iter().zip(&table.budgets);
    let proof = columns().position(|(coverage, budget)| {
        *coverage == Coverage::Exhaustive
            && needed.is_within(*budget)
            && portfolio.scope().is_tested_by(*budget)
    });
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
