//! The checks that a program makes progress, after an exhaustive search has found it safe.
//!
//! Whether a check applies depends on the program and its start, and never on a search's size.

use super::Driver;
use super::properties::FAIR;
use super::query::Query;
use crate::explore::{
    Check, CounterexampleKind, CounterexampleTrace, Deadlock, FaultCounts, Limits, ModelChecker,
    Obstacle, TracedRun, Waits, checks_liveness,
};
use bivalent_engine::check::Monitor;
use bivalent_engine::sim::Action;
use bivalent_protocols::AnyProcess;
use bivalent_protocols::python::Wait;
use bivalent_wire::property::{NO_DEADLOCK, NO_ERRORS, as_noun, describe_deadlock};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{
    FaultBudget, Observations, PropertyResult, PropertyRow, RoundResult, SearchTarget, StuckCause,
    say,
};

/// The subject of the checks of progress, and the way in which they run.
#[derive(Clone, Copy)]
pub(super) struct ProgressCheck {
    pub query: Query,
    pub limits: Limits,
    pub max_presses: u8,
    /// True if runs that the bounds cut off are a final answer. Otherwise the check counts as having
    /// given up, so that a larger search replaces it.
    pub needs_whole_runs: bool,
    pub language: Language,
}

impl Driver<'_> {
    /// Runs the checks that apply to the program, and enters what they find into `result`.
    pub(super) fn check_progress(&self, check: ProgressCheck, result: &mut RoundResult) {
        self.unless_clock_is_read(result, |result| {
            if self.can_judge_progress(check.query) && self.has_unsearched_goals() {
                self.check_goals(check, result);
            }
            if result.finding.is_none() {
                self.check_locks(check, result);
            }
            if result.finding.is_none() && result.stuck.is_none() {
                self.check_calls(check, result);
            }
        });
    }

    /// Runs a check, and discards what it has entered if the program has read its clock by then.
    /// The check may be the first to fire the timer that leads to `now()`.
    pub(super) fn unless_clock_is_read(
        &self,
        result: &mut RoundResult,
        check: impl FnOnce(&mut RoundResult),
    ) {
        let mut checked = result.clone();
        check(&mut checked);
        if !self.has_read_clock() {
            *result = checked;
        }
    }

    /// False once a program has read its clock: it may seem to wait forever, and gets no tick anyway.
    fn can_judge_progress(&self, query: Query) -> bool {
        query.target == SearchTarget::Violation && !self.has_read_clock()
    }

    /// Returns the monitors of the properties that must hold eventually.
    pub(super) fn goals(&self) -> impl Iterator<Item = &dyn Monitor<AnyProcess>> {
        self.start().monitors().iter().map(Box::as_ref).filter(|it| it.must_hold_eventually())
    }

    /// True if the program has a goal that the search for violations ignores, because its links may
    /// lose messages or it may read its clock. A program with buttons may rightly wait for one.
    fn has_unsearched_goals(&self) -> bool {
        self.goals().next().is_some() && !checks_liveness(self.start()) && self.buttons().is_empty()
    }

    /// Checks that every fair run reaches the goals, within the faults that the program declares.
    fn check_goals(&self, check: ProgressCheck, result: &mut RoundResult) {
        let ProgressCheck { query, limits, needs_whole_runs, language, .. } = check;

        // A program that declares nothing is also tried with crashes, which it need not survive.
        let declared = self.declared_part(query);
        let undeclared_crashes =
            if self.system_model().is_declared() { 0 } else { query.faults.crashes };

        // Losses come last, because a counterexample that needs none says more.
        let without_loss = (0..=undeclared_crashes).map(|more| (more, false));
        let with_loss = (self.system_model().loss == Some(true)).then_some((0, true));

        let mut obstacle = None;
        for (more, is_lossy) in without_loss.chain(with_loss) {
            let budget = FaultCounts { crashes: declared.crashes + more, ..declared };
            match ModelChecker::check_goals(self.start(), budget, is_lossy, limits) {
                Check::Proved => {}
                Check::Refuted(run) => {
                    let is_promised = more == 0 && !self.has_past_faults();
                    return self.enter_missed_goal(&run, is_promised, result, language);
                }
                Check::GaveUp(Obstacle::CutOff) => obstacle = Some(Obstacle::CutOff),
                Check::GaveUp(other) => {
                    obstacle = Some(other);
                    break;
                }
            }
        }

        let is_claimed = self.why_goals_are_unchecked().is_none();
        match obstacle {
            None if is_claimed => self.enter_proved_goals(result, language),
            None => result.besides = self.describe_reached_goals(language),
            Some(Obstacle::CutOff) if !needs_whole_runs && !is_claimed => result.gave_up = true,
            Some(obstacle) => {
                let is_cut_off = obstacle == Obstacle::CutOff && !needs_whole_runs;
                result.gave_up |= obstacle == Obstacle::Resources || is_cut_off;
                for goal in self.goals() {
                    leave_unproved(result, goal.name(), obstacle.phrase().say(language).to_owned());
                }
            }
        }
    }

    /// Enters the proof of the goals that the search for violations ignores.
    fn enter_proved_goals(&self, result: &mut RoundResult, language: Language) {
        // Whatever keeps the search from proving safety, such as a warning, applies to the goals too.
        let of_errors = result.outcomes.iter().find(|row| row.name == NO_ERRORS);
        let Some(PropertyRow { result: safety, note, .. }) = of_errors.cloned() else { return };
        let note = if safety == PropertyResult::Holds { FAIR.say(language).into() } else { note };

        for goal in self.goals() {
            let row = result.outcomes.iter_mut().find(|row| row.name == goal.name());
            if let Some(row) = row.filter(|row| row.result == PropertyResult::NotProved) {
                (row.result, row.note) = (safety, note.clone());
            }
        }
    }

    /// True if a goal still cannot be evaluated when a run has ended.
    fn ends_in_goal_error(&self, run: &CounterexampleTrace) -> bool {
        let actions = run.trace.iter().map(|it| &it.action);
        let Some(TracedRun { run, .. }) = TracedRun::after(self.start(), actions) else {
            return false;
        };
        let has_error = run.monitors().iter().any(|it| it.goal_error(Language::English).is_some());
        run.engine().is_quiescent() && has_error
    }

    /// Enters a run that misses a goal. It is a counterexample only if the goal `is_promised` under
    /// the run's faults, or has an error.
    fn enter_missed_goal(
        &self,
        run: &CounterexampleTrace,
        is_promised: bool,
        result: &mut RoundResult,
        language: Language,
    ) {
        let text = self.describe_missed_goal(run, language);
        leave_unproved(result, run.property.0, text.clone());
        result.besides = language.gap().to_owned() + &text;

        if is_promised || self.ends_in_goal_error(run) {
            let mut finding = self.explain(SearchTarget::Violation, run, language);
            // The search that confirms a suggestion does not include this check.
            finding.suggestions.clear();
            result.finding = Some(finding);
        } else {
            result.stuck = Some(run.actions_text());
            result.stuck_cause = Some(StuckCause { text, deadlock_line: None });
        }
    }

    /// True if the run has a program with an `async with`.
    pub(super) fn takes_locks(&self) -> bool {
        self.compiled_program().is_some_and(|it| it.takes_locks())
    }

    /// Checks that no task waits for a lock forever. Other endless waits may be long polls.
    pub(super) fn check_locks(&self, check: ProgressCheck, result: &mut RoundResult) {
        let ProgressCheck { query, limits, max_presses, language, .. } = check;

        // A wait that follows a crash or a loss is a matter for an `eventually_` property.
        if !self.takes_locks() || !self.can_judge_progress(query) || self.has_past_faults() {
            return;
        }

        let driver = self.clone().with_limits(limits);
        let mut waits = driver.check_waits(query.faults, max_presses, &|it| it.is_for_lock);
        if matches!(waits, Check::Proved) {
            waits = driver.check_restarts(query, max_presses);
        }
        let note = match waits {
            Check::Proved => return,
            Check::Refuted(deadlock) => enter_deadlock(result, deadlock, language),
            Check::GaveUp(obstacle) => {
                result.gave_up |= obstacle == Obstacle::Resources;
                obstacle.phrase().say(language).to_owned()
            }
        };
        doubt_deadlock_freedom(result, note, language);
    }

    /// Checks that no tasks wait for each other in the runs with the declared restarts.
    fn check_restarts(&self, query: Query, max_presses: u8) -> Check<Deadlock> {
        let budget = FaultCounts { byzantine: 0, ..self.declared_part(query) };
        if budget.crashes == 0 || !self.system_model().crashes.is_some_and(|it| it.recovers) {
            return Check::Proved;
        }
        let buttons = (self.buttons(), max_presses);
        ModelChecker::check_waits(self.start(), budget, buttons, self.limits, Waits::LockCycles)
    }

    /// Looks for a call that stays unanswered without any fault. It may be a long poll, so a tick
    /// only mentions it.
    fn check_calls(&self, check: ProgressCheck, result: &mut RoundResult) {
        let ProgressCheck { query, limits, max_presses, language, .. } = check;

        // Without faults, nothing else blocks a handler.
        let program = self.compiled_program();
        let may_block =
            program.is_some_and(|it| it.waits_for_conditions() && it.calls_async_handler());
        if !may_block || !self.can_judge_progress(query) || self.has_past_faults() {
            return;
        }

        let driver = self.clone().with_limits(limits);
        match driver.check_waits(query.faults, max_presses, &|it| it.owes_reply) {
            Check::Proved => {}
            Check::Refuted(Deadlock { line, .. }) => {
                let unanswered_call_line = Some(line);
                result.observed =
                    Some(Observations { unanswered_call_line, ..Observations::default() });
            }
            Check::GaveUp(obstacle) => {
                result.gave_up |= obstacle == Obstacle::Resources;
                let note = say!(
                    language,
                    "The search could not check that every call is answered.",
                    "搜索无法确认每个调用都能得到回复。"
                );
                doubt_deadlock_freedom(result, note, language);
            }
        }
    }

    /// Checks that the waits which `must_end` selects can always end. Of `faults`, only the
    /// timeouts and the declared duplicates apply.
    pub fn check_waits(
        &self,
        faults: FaultBudget,
        max_presses: u8,
        must_end: &dyn Fn(&Wait) -> bool,
    ) -> Check<Deadlock> {
        let declared = self.declared_part(self.query(SearchTarget::Violation, faults));
        let budget = FaultCounts { crashes: 0, byzantine: 0, ..declared };
        let (buttons, waits) = ((self.buttons(), max_presses), Waits::Selected(must_end));
        ModelChecker::check_waits(self.start(), budget, buttons, self.limits, waits)
    }

    /// Returns the timeouts of a query, and those of its faults that the program declares.
    fn declared_part(&self, query: Query) -> FaultCounts {
        let (model, all) = (self.system_model(), query.fault_counts());
        FaultCounts {
            timeouts: all.timeouts,
            crashes: if model.crashes.is_some() { all.crashes } else { 0 },
            duplicates: if model.duplication == Some(true) { all.duplicates } else { 0 },
            byzantine: all.byzantine.min(model.byzantine),
        }
    }

    /// True if a fault may have preceded the start of the search.
    pub(super) fn has_past_faults(&self) -> bool {
        let is_ordinary = |action: &Action<String>| {
            use Action::{Choose, Delay, Deliver, Fire, Hurry, Input, SetSchedule, Wait};
            let is_timing = matches!(action, Delay(..) | Hurry(..) | SetSchedule(_) | Wait(_));
            is_timing || matches!(action, Deliver(_) | Fire(_) | Choose(..) | Input(..))
        };
        let has_begun = self.run.current_step() > 0;
        let may_have_lost = has_begun && self.start().engine().network().quality.loss > 0;
        may_have_lost || !self.past_interventions().all(|it| is_ordinary(&it.action))
    }

    /// Returns the sentence to append once the goals are proved for links that lose nothing.
    fn describe_reached_goals(&self, language: Language) -> String {
        match self.pending_goals(language) {
            titles if titles.is_empty() => titles,
            titles => say!(
                language,
                " If every message arrives and nothing fails, every run reaches {titles} at some step.",
                "只要所有消息都能到达且没有故障，每次运行都会在某一步达到{titles}。",
            ),
        }
    }

    /// Names the crashes and losses of a run, and the property that it misses.
    pub(super) fn describe_missed_goal(
        &self,
        run: &CounterexampleTrace,
        language: Language,
    ) -> String {
        let (mut faults, mut losses) = (Vec::new(), 0);
        for intervention in self.past_interventions().chain(&run.trace) {
            match intervention.action {
                Action::Crash(p) | Action::CrashDuring(p, _) | Action::CrashDuringRestart(p, _) => {
                    faults.push(self.run.with_names(say!(language, "{p} crashes", "{p} 崩溃")));
                }
                Action::Drop(_) => losses += 1,
                _ => {}
            }
        }
        if self.has_cuts() {
            faults.push(say!(language, "a link is cut", "有链路被切断"));
        }
        match losses {
            0 => {}
            1 => faults.push(say!(language, "a message is lost", "1 条消息丢失")),
            _ => faults.push(say!(language, "{losses} messages are lost", "{losses} 条消息丢失")),
        }

        let title = as_noun(run.property.0, run.property.1.say(language), language);
        let ending = match run.kind {
            CounterexampleKind::Loop { .. } => {
                say!(
                    language,
                    "loops forever without satisfying {title}",
                    "陷入无限循环，无法满足{title}"
                )
            }
            _ => say!(language, "ends without satisfying {title}", "直到结束也没有满足{title}"),
        };
        match language {
            _ if faults.is_empty() => say!(language, "A run {ending}.", "有一次运行{ending}。"),
            Language::English => format!("After {}, the run {ending}.", list(language, faults)),
            Language::Chinese => format!("{}之后，运行{ending}。", faults.join("、")),
        }
    }
}

/// Enters a run that deadlocks, and returns its description.
pub(super) fn enter_deadlock(
    result: &mut RoundResult,
    deadlock: Deadlock,
    language: Language,
) -> String {
    let text = describe_deadlock(deadlock.line, language);
    result.besides = language.gap().to_owned() + &text;
    result.stuck = Some(deadlock.actions);
    result.stuck_cause =
        Some(StuckCause { text: text.clone(), deadlock_line: Some(deadlock.line) });
    text
}

/// Adds the row that withholds the tick because of a wait, unless there is one.
fn doubt_deadlock_freedom(result: &mut RoundResult, note: String, language: Language) {
    if result.outcomes.iter().all(|row| row.name != NO_DEADLOCK) {
        result.outcomes.push(PropertyRow {
            name: NO_DEADLOCK.to_owned(),
            title: say!(language, "deadlock freedom", "无死锁"),
            result: PropertyResult::NotProved,
            note,
        });
    }
}

fn leave_unproved(result: &mut RoundResult, property: &str, note: String) {
    let row = result.outcomes.iter_mut().find(|row| row.name == property);
    if let Some(row) = row.filter(|row| row.result != PropertyResult::Refuted) {
        (row.result, row.note) = (PropertyResult::NotProved, note);
    }
}
