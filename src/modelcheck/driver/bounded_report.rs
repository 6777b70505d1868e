//! The result of a search with explicit bounds: its text, its table and its checks of progress.

use super::Driver;
use super::exhaustive::{ExhaustiveSearch, Outcome};
use super::passes::Snapshot;
use super::progress::ProgressCheck;
use super::properties::Evidence;
use super::query::Query;
use super::report::describe_counterexample;
use crate::explore::{CounterexampleTrace, Limits, ModelChecker, Reductions};
use bivalent_engine::check::{Value, VerdictClaim};
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{FailureModel, Recovery};
use bivalent_portfolio::tuning::{MAX_EXHAUSTIVE_BUTTON_PRESSES, MAX_STANDALONE_BYTES};
use bivalent_portfolio::{describe_omitted_runs, describe_unchecked_properties};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::PropertyResult::{self, Refuted};
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{
    Coverage, ExplorationStatus, FaultBudget, PropertyRow, ResultTable, RoundResult, SearchTarget,
    describe_unreached_handlers, phrase, say,
};

impl Driver<'_> {
    /// Describes the result of an exhaustive search that has ended or was interrupted.
    pub(super) fn describe_progress(
        &self,
        search: &ExhaustiveSearch,
        progress: &Snapshot,
        table: Option<&ResultTable>,
        language: Language,
    ) -> String {
        let target = search.query.target;
        let text = match &progress.outcome {
            Outcome::Found(counterexample) => {
                let min_steps = progress.min_steps.filter(|_| search.checker.depth_counts_steps());
                describe_counterexample(self.run, target, counterexample, min_steps, language)
                    + &self.describe_context(counterexample, language)
            }
            Outcome::Exhausted => self.describe_exhausted(search, table, language),
            Outcome::Running | Outcome::OutOfMemory => {
                self.describe_early_stop(search, progress, language)
            }
            Outcome::NeedsStillClocks => say!(
                language,
                "The search stopped at a run that needs a clock to stand still while a timer runs out. That is no counterexample, and no proof.",
                "搜索找到的运行要求时钟在定时器计时期间保持不动，因此就此停止。这不是反例，也不是证明。"
            ),
        };
        let violations = self.describe_existing_violations(language);
        match violations.filter(|_| target == SearchTarget::Violation) {
            Some(start) => start + language.gap() + &text,
            None => text,
        }
    }

    /// Describes the first decision on a value other than `value` before the search, if there is one.
    pub fn describe_other_decision(&self, value: u32, language: Language) -> Option<String> {
        let log = self.run.log();
        let other_decision = |(p, output)| {
            let (decided, _) = self.run.protocol().values(output);
            Some((p, decided.filter(|it| it.0 != value)?))
        };
        let (step, (p, other)) = (0..=self.run.current_step())
            .find_map(|step| Some((step, log.outputs(step).find_map(other_decision)?)))?;

        let (p, other) =
            (self.run.with_names(p.to_string()), self.run.value_name(other.0, language));
        Some(say!(
            language,
            "Found: {p} has already decided {other}, at step {step}.",
            "找到了：{p} 在第 {step} 步就已经决定了 {other}。"
        ))
    }

    /// True if `value` is chosen, and no crash that a search injects can undo that.
    pub fn is_final(&self, value: u32) -> bool {
        let engine = self.start().engine();
        let forgets = |p| engine.crash_semantics_of(p).recovery == Recovery::Amnesia;
        let mut claims = self.start().monitors().iter().flat_map(|it| it.claims(engine));
        claims.any(|claim| claim == VerdictClaim::ValueLocked { value: Value(value) })
            && !engine.configuration().process_ids().any(forgets)
    }

    fn describe_exhausted(
        &self,
        search: &ExhaustiveSearch,
        table: Option<&ResultTable>,
        language: Language,
    ) -> String {
        // The states before a restart are among these, so they are not added.
        let configurations = group_digits(search.checker.visited_count() as u64);
        let or_lost = phrase!(", or get lost", "或丢失");
        let loss = if self.is_lossless() { "" } else { or_lost.say(language) };
        let result = match search.query.target {
            SearchTarget::Violation => {
                let proved = table
                    .map(|it| PropertyRow::titles(&it.properties, PropertyResult::Holds, language));
                match proved.filter(|titles| !titles.is_empty()) {
                    Some(titles) => {
                        say!(language, "No run violates {titles}.", "没有运行违反{titles}。")
                    }
                    None => say!(
                        language,
                        "The search found no counterexample, but proves no property.",
                        "没有发现反例，但也没有证明任何性质。"
                    ),
                }
            }
            SearchTarget::DecisionOtherThan(value) if self.is_final(value) => {
                let value = self.run.value_name(value, language);
                say!(language, "Only {value} can be decided now.", "现在只可能决定 {value}。")
            }
            SearchTarget::DecisionOtherThan(value) => {
                let value = self.run.value_name(value, language);
                say!(
                    language,
                    "No run within these bounds decides a value other than {value}.",
                    "在这些限制内，没有运行会决定 {value} 以外的值。"
                )
            }
        };
        let covered = self.describe_bounds(search, language);
        let mut text = match self.system_model().is_declared() {
            true => say!(
                language,
                "{result} All {configurations} states were visited: every order of events that the assumptions allow",
                "{result}全部 {configurations} 个状态都已检查，涵盖假设所允许的每一种事件顺序",
            ),
            false => say!(
                language,
                "{result} All {configurations} states were visited: every order in which messages can arrive{loss}",
                "{result}全部 {configurations} 个状态都已检查，涵盖消息到达{loss}的每一种顺序",
            ),
        };
        text += &say!(language, "{covered}.", "{covered}。");
        text += &describe_reductions(search.checker.reductions(), language);
        text + &self.describe_omissions(&search.checker, language)
    }

    /// Says what a search has covered before its memory was full or it was interrupted.
    fn describe_early_stop(
        &self,
        search: &ExhaustiveSearch,
        progress: &Snapshot,
        language: Language,
    ) -> String {
        let configurations = group_digits(progress.states);
        let covered = self.describe_bounds(search, language);
        let mut text = say!(
            language,
            "No counterexample in {configurations} states{covered}. The search was not exhaustive.",
            "在 {configurations} 个状态中没有发现反例{covered}。搜索没有穷尽所有状态。",
        );
        text += &describe_reductions(search.checker.reductions(), language);
        if !search.checker.is_depth_first() {
            let steps = progress.depth;
            text += &say!(
                language,
                " Runs of more than {steps} steps from here were not searched.",
                "从这里起超过 {steps} 步的运行没有搜索。",
            );
        }
        text + &self.describe_omissions(&search.checker, language)
    }

    /// Describes the fault budget and workload that a search covers. Each clause starts with a comma.
    fn describe_bounds(&self, search: &ExhaustiveSearch, language: Language) -> String {
        let faults = search.covered_faults().describe_limits_in(&self.scope(language), language);
        let faults = Some(faults).filter(|it| !it.is_empty());
        let engine = self.start().engine();
        let mut models = engine.configuration().process_ids().map(|p| engine.failure_model_of(p));
        let models = models.any(|model| model != FailureModel::Any).then(|| {
            say!(
                language,
                "each process failing only as its failure model allows",
                "每个进程只会按各自的故障模型出错"
            )
        });
        let requests = (!self.inputs().is_empty()).then(|| match self.program() {
            Some(_) => say!(
                language,
                "with at most one button press at each process",
                "每个进程最多按一次按钮"
            ),
            None => {
                say!(language, "as long as no further request is made", "且不再有新的请求")
            }
        });
        let clauses = [faults, models, requests].into_iter().flatten();
        clauses.map(|it| say!(language, ", {it}", "，{it}")).collect()
    }

    /// Names the runs, properties and handlers that a search left out. Each sentence starts with
    /// the language's sentence separator.
    fn describe_omissions(&self, search: &ModelChecker<AnyProtocol>, language: Language) -> String {
        let scope = self.scope(language);
        let handlers = self.unreached_handlers(&search.reached_handlers());
        let notes = [
            describe_omitted_runs(&scope, language),
            describe_unreached_handlers(&handlers, language),
            describe_unchecked_properties(&scope, language),
        ];
        notes.iter().filter(|it| !it.is_empty()).flat_map(|it| [language.gap(), it]).collect()
    }

    /// Describes a counterexample's ending, assumptions and undeclared faults, as text to append.
    pub(super) fn describe_context(
        &self,
        counterexample: &CounterexampleTrace,
        language: Language,
    ) -> String {
        let assumptions = Some(self.describe_assumptions(language)).filter(|it| !it.is_empty());
        let sentences =
            self.describe_ending(counterexample, language).into_iter().chain(assumptions);
        let suggestions = self.suggest_assumptions(counterexample, language);
        let suggestions = suggestions.iter().map(|it| it.describe(language));
        sentences.chain(suggestions).map(|it| language.gap().to_owned() + &it).collect()
    }

    /// Returns a table with one column of bounds.
    pub(super) fn table_of(
        &self,
        evidence: Evidence,
        column: (Coverage, FaultBudget),
        found: Option<&CounterexampleTrace>,
        language: Language,
    ) -> ResultTable {
        let mut rows = self.property_rows(evidence, language);
        if let Some((name, title)) = found.map(|found| found.property)
            && let Some(row) = rows.iter_mut().find(|row| row.name == name)
        {
            (row.result, row.note) = (Refuted, String::new());
            // The title of *no errors* depends on what has failed.
            title.say(language).clone_into(&mut row.title);
        }

        let observed = self.observations(language);
        observed.qualify(&mut rows, language);
        ResultTable {
            observed,
            ..ResultTable::new(&self.scope(language), rows, &[column], language)
        }
    }

    /// Returns the table of a search with explicit bounds, if it looks for a violation.
    pub(super) fn result_table(
        &self,
        search: &ExhaustiveSearch,
        outcome: &Outcome,
        language: Language,
    ) -> Option<Box<ResultTable>> {
        if search.query.target != SearchTarget::Violation {
            return None;
        }

        let partial = || (Coverage::Partial, self.possible_faults(&search.checker, search.query));
        let mut table = match outcome {
            Outcome::Exhausted => {
                let evidence = Evidence::Exhausted(search, MAX_EXHAUSTIVE_BUTTON_PRESSES);
                let column = (Coverage::Exhaustive, search.covered_faults());
                self.table_of(evidence, column, None, language)
            }
            Outcome::Found(found) => {
                self.table_of(Evidence::None, partial(), Some(found), language)
            }
            _ => self.table_of(Evidence::None, partial(), None, language),
        };
        table.unreached = self.unreached_handlers(&search.checker.reached_handlers());
        let requests = match self.buttons() {
            [] => phrase!("further requests", "新的请求"),
            _ => phrase!("a second button press at a process", "在同一进程上第二次按下按钮"),
        };
        if !self.inputs().is_empty() {
            table.omissions.push(requests.say(language).to_owned());
        }
        Some(Box::new(table))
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
        let limits = Limits { states: usize::MAX, bytes, operations: u64::MAX };
        let max_presses = MAX_EXHAUSTIVE_BUTTON_PRESSES;
        let check = ProgressCheck { query, limits, max_presses, needs_whole_runs: false, language };
        let outcomes = std::mem::take(&mut table.properties);
        let mut result = RoundResult { outcomes, ..RoundResult::default() };
        self.check_progress(check, &mut result);
        self.clone().with_limits(limits).add_failure_with_stopped_clock(&mut result, |stopped| {
            let query = stopped.query(query.target, query.faults);
            stopped.proof_round(&mut None, query, u64::MAX, language)
        });

        table.properties = result.outcomes;
        if self.has_read_clock() {
            table.observed.has_read_clock = true;
            table.observed.qualify(&mut table.properties, language);
        }
        table.observed.unanswered_call_line =
            result.observed.and_then(|it| it.unanswered_call_line);
        table.record(None, result.finding.as_ref(), language);
        *status.description.get_or_insert_default() += &result.besides;
        status.trace = result.finding.as_ref().map(|found| found.trace.clone()).or(result.stuck);
        status.is_stuck = status.trace.is_some();
        (status.finding, status.stuck_cause) = (result.finding.map(Box::new), result.stuck_cause);
    }
}

/// Adds the result of a built-in protocol's liveness check to that of the search for a safety violation.
pub(super) fn append_liveness(
    status: &mut ExplorationStatus,
    RoundResult { besides, finding, simulated, .. }: RoundResult,
    language: Language,
) {
    let result = finding.as_ref().map(|it| it.full_description(language));
    let result = result.or(simulated.as_ref().map(|it| it.describe(language)));
    let result = result.map_or_default(|it| language.gap().to_owned() + &it);
    *status.description.get_or_insert_default() += &(besides + &result);

    let finding = finding.or_else(|| simulated.as_ref()?.stall.clone());
    if let Some(table) = &mut status.table {
        table.record(simulated.as_ref(), finding.as_ref(), language);
    }
    status.trace = finding.as_ref().map(|it| it.trace.clone());
    status.is_stuck = status.trace.is_some();
    (status.finding, status.simulated) = (finding.map(Box::new), simulated.map(Box::new));
}

/// Describes the state-space reductions in use.
fn describe_reductions(reductions: Reductions, language: Language) -> String {
    let mut text = String::new();
    if reductions.merging {
        text += &say!(
            language,
            " Indistinguishable states were counted as one.",
            "无法区分的状态只算作一个。",
        );
    }
    if reductions.symmetry {
        text += &say!(
            language,
            " Symmetry reduction: states that differ only by a permutation of processes were counted as one.",
            "对称约简：仅仅是进程互换的状态只算作一个。",
        );
    }
    if reductions.order {
        text += &say!(
            language,
            " Partial-order reduction: independent steps were explored in one order only.",
            "偏序约简：相互独立的步骤只按一种顺序执行。",
        );
    }
    text
}
