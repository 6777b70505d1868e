//! The output and the exit code of `explore`.

use super::{Arguments, result_table};
use crate::program::ProgramText;
use crate::text::{format_json, replace_controls};
use crate::{CommandResult, Report, VIOLATED, cause};
use bivalent_playground::{Session, open_at_link_step};
use bivalent_portfolio::tuning::MAX_EXHAUSTIVE_BUTTON_PRESSES;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::property::{as_noun, describe_difference};
use bivalent_wire::words::{Language, first_sentence};
use bivalent_wire::{
    CheckedCause, Conclusion, DiagnosticView, ExplorationStatus, ScriptView, SearchEvidence,
    SearchScope, SearchSummary, SearchTarget, VerdictStatus, ViolationView, say,
};
use serde_json::{Value, json};
use std::error::Error;

/// The number of causes that are sought for a counterexample.
const MAX_CAUSES: usize = 2;

/// The result of a search, ready to be printed.
pub struct SearchReport {
    pub status: ExplorationStatus,
    pub target: SearchTarget,
    /// The two lines of the result. `None` derives them from `status`.
    pub summary: Option<SearchSummary>,
    /// The paragraph that `--details` adds after the table.
    pub notes: String,
    /// Further keys of the JSON form.
    pub keys: Value,
    pub is_inconclusive: bool,
    pub is_interrupted: bool,
}

/// The run that a result refers to.
struct Evidence {
    fails: bool,
    summary: SearchSummary,
    /// The description of the violations that preceded the search.
    prior: Option<String>,
    link: Option<String>,
    violation: Option<ViolationView>,
    missed_goal: Option<ViolationView>,
    causes: Vec<CheckedCause>,
}

impl SearchReport {
    pub fn new(status: ExplorationStatus, target: SearchTarget) -> Self {
        let notes = status.description.clone().unwrap_or_default();
        Self {
            status,
            target,
            summary: None,
            notes,
            keys: json!({}),
            is_inconclusive: false,
            is_interrupted: false,
        }
    }

    /// Formats the result of a search that started at the current step of `run`, and the verdicts on
    /// the fixes of `program`.
    pub fn print(
        &self,
        run: &mut Session,
        program: Option<&ProgramText>,
        arguments: &Arguments,
        language: Language,
    ) -> CommandResult {
        let ExplorationStatus { trace: way, is_stuck, .. } = &self.status;
        let seeks_violation = self.target == SearchTarget::Violation;
        // A violation after a fault that the program rules out is no counterexample.
        let counts_prior = seeks_violation && run.driver().describe_breach(language).is_none();
        let prior = run.driver().describe_existing_violations(language).filter(|_| counts_prior);
        // The run is about to move to the end of the counterexample.
        let scope = run.driver().scope(language);
        let link = match way {
            Some(trace) => Some(counterexample_link(run, trace)?),
            None => prior.as_ref().map(|_| run.link().text()),
        };
        let is_failure = link.is_some() && seeks_violation && !is_stuck;
        let causes = if is_failure { find_causes(run, language) } else { Vec::new() };
        let script = match causes.first() {
            Some(cause) => script_with_marks(run, cause, language)?,
            None if link.is_some() => run.view(language).script,
            None => ScriptView::default(),
        };
        let violation = script.violation.filter(|_| !is_stuck);

        let summary = self.summarize(run, &scope, language).with_start(&scope, language);
        let fails = seeks_violation && summary.conclusion == Conclusion::Refuted || prior.is_some();
        let cause = self.status.stuck_cause.as_ref();
        let has_deadlock = cause.is_some_and(|it| it.deadlock_line.is_some());
        let code = if fails || has_deadlock { VIOLATED } else { 0 };
        let lacks_proof = arguments.require_proof && summary.conclusion != Conclusion::Verified;

        let missed_goal = script.missed_goal;
        let evidence = Evidence { fails, summary, prior, link, violation, missed_goal, causes };
        // Every fix would fail for the same error, or hide it.
        let judged = program.filter(|_| !run.has_runtime_error());
        let fixes = judged.map_or_default(|it| it.judge_fixes(language));
        let text = if arguments.format.json {
            let mut all = self.json(&evidence);
            if !fixes.is_empty() {
                all["fixes"] = json!(fixes);
            }
            format_json(&all)?
        } else {
            let name = program.map_or("", |it| &it.name);
            let fixes: String = fixes.iter().map(|fix| fix.format(name, language)).collect();
            self.text(run, &evidence, &fixes, arguments, language)
        };

        let report = Report { text, notices: Vec::new(), code };
        Ok(report
            .inconclusive(self.is_inconclusive || lacks_proof)
            .interrupted(self.is_interrupted))
    }

    fn json(&self, evidence: &Evidence) -> Value {
        let (status, mut all) = (&self.status, self.keys.clone());
        let finding = status.finding.as_deref();
        let refutation = finding.filter(|_| self.target == SearchTarget::Violation);
        all["configurations"] = json!(status.configurations);
        all["steps"] =
            json!(finding.filter(|_| status.is_stuck).map_or(status.steps, |found| found.steps));
        all["told"] = json!(status.description.as_deref().unwrap_or_default());
        all["link"] = json!(evidence.link);
        all["stuck"] = json!(status.is_stuck);
        all["deadlock_line"] = json!(status.stuck_cause.as_ref().map(|cause| cause.deadlock_line));
        all["kind"] = json!(refutation.map(|found| found.kind));
        all["proved"] = json!(refutation.map(|found| found.kind.is_proof()));
        all["property"] = json!(refutation.map(|found| &found.property));
        all["broken_assumption"] = json!(finding.map(|found| &found.broken_assumption));
        all["loop_steps"] = json!(finding.map(|found| found.loop_steps));
        all["simulated_runs"] =
            json!(status.simulated.as_ref().map_or(0, |simulated| simulated.runs));
        all["violation"] = json!(evidence.violation);
        all["missed_goal"] = json!(evidence.missed_goal);
        all["causes"] = json!(evidence.causes);
        all["table"] = json!(status.table);
        all["already_violated"] = json!(evidence.prior.is_some());
        all
    }

    fn text(
        &self,
        run: &mut Session,
        evidence: &Evidence,
        fixes: &str,
        arguments: &Arguments,
        language: Language,
    ) -> String {
        let line = |text: &str| replace_controls(text) + "\n";
        let finding = self.status.finding.as_deref();
        let mut text = evidence.prior.as_deref().map_or_default(line);
        if self.target != SearchTarget::Violation {
            let told = self.status.description.as_deref().unwrap_or_default();
            let (first, rest) = told.split_at(first_sentence(told).len());
            text.extend([first, rest.trim()].into_iter().filter(|it| !it.is_empty()).map(line));
        } else if evidence.prior.is_none() || finding.is_some() {
            text += &result_table::format_summary(&evidence.summary);
        }
        if evidence.fails {
            text += &format_difference(run, language);
        }
        text += &cause::format_causes(&evidence.causes);
        let failure = evidence.violation.as_ref().or(evidence.missed_goal.as_ref());
        text += &cause::format_key_lines(failure, language);
        if let Some(table) = self.status.table.as_ref().filter(|_| arguments.details) {
            text += &result_table::format(table, language);
        }
        // The notes say whether a counterexample is the shortest.
        if !self.notes.is_empty() && (arguments.details || arguments.shortest && finding.is_some())
        {
            text += &format!("\n{}", line(&self.notes));
        }
        if !fixes.is_empty() {
            text.extend(["\n", fixes]);
        }
        // Scripts take the counterexample's link from the last line.
        text.extend(evidence.causes.first().map(|it| cause::format_safe_run(it, language)));
        if let Some(link) = &evidence.link {
            let found = finding.filter(|found| found.last_step == run.current_step());
            let link = found.map_or_else(|| link.clone(), |found| found.shared_link(link));
            let link = seal(&link);
            text += &format!("\n{}{link}\n", line(&self.introduce_link(run, language)));
        }
        text
    }

    fn summarize(
        &self,
        run: &mut Session,
        scope: &SearchScope,
        language: Language,
    ) -> SearchSummary {
        if let Some(summary) = &self.summary {
            return summary.clone();
        }
        let ExplorationStatus { finding, table, simulated, is_stuck, stuck_cause, .. } =
            &self.status;
        if finding.is_none() && table.is_none() && !is_stuck {
            return SearchSummary::unproved(self.notes.clone(), language);
        }

        let finding = finding.clone().map(|it| it.explained_by(&run.view(language), language));
        let evidence = SearchEvidence {
            finding: finding.as_ref(),
            is_stuck: *is_stuck,
            stuck_cause: stuck_cause.as_ref(),
            table: table.as_deref(),
            scope,
            simulated: simulated.as_deref(),
            samples: 0,
            presses: MAX_EXHAUSTIVE_BUTTON_PRESSES,
            awaits_samples: false,
        };
        evidence.summarize(language)
    }

    /// Names the step of the link, and the property that fails there.
    fn introduce_link(&self, run: &mut Session, language: Language) -> String {
        let (step, properties) = (run.current_step(), run.view(language).properties);
        let found = self.status.finding.as_ref();
        let Some(property) =
            properties.iter().find(|one| found.is_some_and(|found| found.property == one.name))
        else {
            return say!(language, "The run, up to step {step}:", "到第 {step} 步为止的运行：");
        };
        let title = as_noun(&property.name, &property.title, language);
        match property.verdict {
            VerdictStatus::Violated => say!(
                language,
                "The run, in which {title} is violated by step {step}:",
                "这次运行到第 {step} 步已违反{title}："
            ),
            _ => say!(
                language,
                "The run, which has not satisfied {title} by step {step}:",
                "这次运行到第 {step} 步仍未满足{title}："
            ),
        }
    }
}

/// Returns the causes of the failure at the current step, with links to hand out.
fn find_causes(run: &Session, language: Language) -> Vec<CheckedCause> {
    let causes = run.driver().find_causes(MAX_CAUSES, language).into_iter();
    causes.map(|cause| CheckedCause { link: seal(&cause.link), ..cause }).collect()
}

/// Returns the script of a run, with the steps of a cause among its key steps.
fn script_with_marks(
    run: &Session,
    cause: &CheckedCause,
    language: Language,
) -> Result<ScriptView, Box<dyn Error>> {
    let mut link = run.link();
    link.scenario.figure.points.clone_from(&cause.marks);
    Ok(open_at_link_step(link)?.view(language).script)
}

/// Returns the line about a goal that still cannot be evaluated at the end of the run, if any.
pub fn format_goal_error(run: &Session, language: Language) -> String {
    let Some(DiagnosticView { line, text, .. }) = run.goal_error(language) else {
        return String::new();
    };
    let text = replace_controls(&text);
    say!(
        language,
        "The property still has an error when the run ends. Line {line}: {text}\n",
        "直到运行结束，性质的求值仍然出错。第 {line} 行：{text}\n"
    )
}

/// Returns the line that qualifies a counterexample, if a warning about its program may affect it.
pub fn format_difference(run: &Session, language: Language) -> String {
    run.difference_line().map_or_default(|line| describe_difference(line, language) + "\n")
}

/// Applies the actions in `trace` to the run and returns the run's scenario URL.
pub fn counterexample_link(run: &mut Session, trace: &str) -> Result<String, Box<dyn Error>> {
    if !trace.is_empty() {
        run.act(trace)?;
    }
    Ok(seal(&run.link().text()))
}
