//! The checks that a program makes progress, after an exhaustive search has found it safe.
//!
//! Whether a check applies depends on the program and its start, and never on a search's size.

use super::Driver;
use super::query::Query;
use crate::explore::{
    Check, CounterexampleKind, CounterexampleTrace, Deadlock, FaultCounts, Limits, ModelChecker,
    Obstacle, checks_liveness,
};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_protocols::own::{self, Wait};
use bivalent_wire::property::{NO_DEADLOCK, as_noun, describe_deadlock};
use bivalent_wire::search::schedule::tuning::{
    MAX_EXHAUSTIVE_BUTTON_PRESSES, MAX_STANDALONE_BYTES,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{
    ExplorationStatus, FaultBudget, PropertyResult, PropertyRow, RoundResult, SearchTarget,
    StuckCause, say,
};

/// The way in which the checks of progress run.
#[derive(Clone, Copy)]
pub(super) struct ProgressOptions {
    pub limits: Limits,
    pub max_presses: u8,
    /// True if the goals must be proved for runs of any length. Otherwise it is enough that no run
    /// within the bounds misses them, because the user may have chosen those.
    pub needs_whole_runs: bool,
}

impl Driver<'_> {
    /// Runs the checks that apply to the program, and enters what they find into `result`.
    pub(super) fn check_progress(
        &self,
        query: Query,
        options: ProgressOptions,
        result: &mut RoundResult,
        language: Language,
    ) {
        if self.can_judge_progress(query) && self.has_unsearched_goals() {
            self.check_goals(query, options, result, language);
        }
        if result.finding.is_none() {
            self.check_locks(query, options, result, language);
        }
    }

    /// Adds the checks of progress to the result of a search with explicit bounds.
    pub(super) fn append_progress(
        &self,
        query: Query,
        max_bytes: u64,
        status: &mut ExplorationStatus,
        language: Language,
    ) {
        let Some(table) = &mut status.table else { return };
        let bytes = max_bytes.min(MAX_STANDALONE_BYTES as u64);
        let options = ProgressOptions {
            limits: Limits { states: usize::MAX, bytes, operations: u64::MAX },
            max_presses: MAX_EXHAUSTIVE_BUTTON_PRESSES,
            needs_whole_runs: false,
        };
        let outcomes = std::mem::take(&mut table.properties);
        let mut result = RoundResult { outcomes, ..RoundResult::default() };
        self.check_progress(query, options, &mut result, language);

        table.properties = result.outcomes;
        table.record(None, result.finding.as_ref(), language);
        *status.told.get_or_insert_default() += &result.besides;
        status.way = result.finding.as_ref().map(|found| found.way.clone()).or(result.stuck);
        status.is_stuck = status.way.is_some();
        (status.finding, status.stuck_cause) = (result.finding.map(Box::new), result.stuck_cause);
    }

    /// False for a program that reads its clock: it may seem to wait forever, and gets no tick anyway.
    fn can_judge_progress(&self, query: Query) -> bool {
        query.sought == SearchTarget::Violation && !self.system_model().reads_clocks
    }

    /// True if the program has a goal that the search for violations ignores, because its links may
    /// lose messages. A program with buttons may rightly wait for one.
    fn has_unsearched_goals(&self) -> bool {
        let has_goals = self.start().monitors().iter().any(|it| it.must_hold_eventually());
        has_goals && !checks_liveness(self.start()) && self.buttons().is_empty()
    }

    /// Checks that every fair run reaches the goals, within the faults that the program declares.
    fn check_goals(
        &self,
        query: Query,
        options: ProgressOptions,
        result: &mut RoundResult,
        language: Language,
    ) {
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
            match ModelChecker::check_goals(self.start(), budget, is_lossy, options.limits) {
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

        match obstacle {
            None => result.besides = self.describe_reached_goals(language),
            Some(Obstacle::CutOff) if !options.needs_whole_runs => result.gave_up = true,
            Some(obstacle) => {
                result.gave_up |= obstacle == Obstacle::Resources;
                let goals = self.start().monitors().iter().filter(|it| it.must_hold_eventually());
                goals.for_each(|goal| {
                    leave_unproved(result, goal.name(), obstacle.phrase().say(language).to_owned())
                });
            }
        }
    }

    /// Enters a run that misses a goal. It is a counterexample only if the goal `is_promised` under
    /// the run's faults.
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

        if is_promised {
            let mut finding = self.explain(SearchTarget::Violation, run, language);
            // The search that confirms a suggestion does not include this check.
            finding.suggestions.clear();
            result.finding = Some(finding);
        } else {
            result.stuck = Some(run.actions_text());
            result.stuck_cause = Some(StuckCause { text, deadlock_line: None });
        }
    }

    /// Checks that no task waits for a lock forever. Other endless waits may be long polls.
    pub(super) fn check_locks(
        &self,
        query: Query,
        options: ProgressOptions,
        result: &mut RoundResult,
        language: Language,
    ) {
        let first = self.start().engine().configuration().state_of(ProcessId(0));
        let has_locks =
            own::script_of(&first.process).is_some_and(|it| it.program().has_scheduler());
        // A wait that follows a crash or a loss is a matter for an `eventually_` property.
        if !has_locks || !self.can_judge_progress(query) || self.has_past_faults() {
            return;
        }

        let driver = self.clone().with_limits(options.limits);
        let note = match driver.check_waits(query.faults, options.max_presses, &|it| it.is_for_lock)
        {
            Check::Proved => return,
            Check::Refuted(Deadlock { actions, line }) => {
                let text = describe_deadlock(line, language);
                result.besides = language.gap().to_owned() + &text;
                result.stuck = Some(actions);
                result.stuck_cause =
                    Some(StuckCause { text: text.clone(), deadlock_line: Some(line) });
                text
            }
            Check::GaveUp(obstacle) => {
                result.gave_up |= obstacle == Obstacle::Resources;
                obstacle.phrase().say(language).to_owned()
            }
        };
        result.outcomes.push(PropertyRow {
            name: NO_DEADLOCK.to_owned(),
            title: say!(language, "deadlock freedom", "无死锁"),
            result: PropertyResult::NotProved,
            note,
        });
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
        let buttons = (self.buttons(), max_presses);
        ModelChecker::check_waits(self.start(), budget, buttons, self.limits, must_end)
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
    fn has_past_faults(&self) -> bool {
        let step = self.run.current_step();
        let mut past = self.run.scenario().interventions.iter().filter(|it| it.step <= step);
        let is_ordinary = |action: &Action<String>| {
            use Action::{Choose, Deliver, Fire, Input, SetSchedule};
            matches!(action, Deliver(_) | Fire(_) | Choose(..) | Input(..) | SetSchedule(_))
        };
        let may_have_lost = step > 0 && self.start().engine().network().quality.loss > 0;
        may_have_lost || !past.all(|it| is_ordinary(&it.action))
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
        let step = self.run.current_step();
        let past = self.run.scenario().interventions.iter().filter(|it| it.step <= step);
        let (mut faults, mut losses) = (Vec::new(), 0);
        for intervention in past.chain(&run.trace) {
            match intervention.action {
                Action::Crash(p) | Action::CrashDuring(p, _) => {
                    faults.push(self.run.with_names(say!(language, "{p} crashes", "{p} 崩溃")));
                }
                Action::Drop(_) => losses += 1,
                _ => {}
            }
        }
        if !self.start().engine().network().cuts.is_empty() {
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

fn leave_unproved(result: &mut RoundResult, property: &str, note: String) {
    let row = result.outcomes.iter_mut().find(|row| row.name == property);
    if let Some(row) = row.filter(|row| row.result != PropertyResult::Refuted) {
        (row.result, row.note) = (PropertyResult::NotProved, note);
    }
}
