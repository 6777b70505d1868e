//! The monitor of a property that a program defines as a function.

use super::explanation::headline;
use super::messages::{InternedName, Output};
use super::process::{Global, Local, ScriptProcess};
use super::{diagnostic_view, truncated};
use bivalent_engine::check::{GoalKind, Monitor, PropertyVerdict, SearchTraits, VerdictStatus};
use bivalent_engine::sim::{LocalState, ProcessId, ProcessSet, digest_of};
use bivalent_python::{
    Diagnostic, Difference, Faults, FlowGraph, Process, Program, ProgramProperty, TemporalOperator,
    TruthValues, Value, translation,
};
use bivalent_wire::words::{Language, Phrase, list, verbatim};
use bivalent_wire::{DiagnosticView, say};
use std::sync::{Arc, OnceLock};

/// The maximum length of a property's title, in characters.
const MAX_TITLE_CHARS: usize = 120;

/// Formats a diagnostic as `line 12: ...`.
pub fn describe_diagnostic(diagnostic: &Diagnostic, language: Language) -> String {
    let line = diagnostic.at.line;
    let sentence = verbatim(diagnostic.message(language));
    say!(language, "line {line}: {sentence}", "第 {line} 行：{sentence}")
}

/// Returns an author's title for a property. It is in quotes, because it appears in sentences such as
/// `You broke agreement`.
pub fn quoted_title(title: &str) -> Phrase {
    super::program::title(|language| {
        let text = translation(title, language);
        let text = text.trim_end_matches(['.', '。']).replace(char::is_control, " ");
        format!("“{}”", truncated(&text, MAX_TITLE_CHARS))
    })
}

/// True if a process has a fault that the property does not test for. A crashed process still counts
/// for safety.
pub fn is_exempt(program: &Program, property: &ProgramProperty, faults: Faults) -> bool {
    let reads = property.scope.reads;
    let is_unhandled = faults.byzantine && !reads.byzantine
        || faults.crashed && !reads.crashed && property.operator.is_liveness();
    is_unhandled && !program.declarations.is_empty()
}

/// The processes that a property sees, by number.
type Views = Vec<(u32, Value)>;

/// Monitors a user-defined property: a predicate over all processes.
#[derive(Clone)]
pub struct UserProperty {
    pub program: Arc<Program>,
    pub property: Arc<ProgramProperty>,
    /// The docstring, or else the words of the name.
    title: Phrase,
    /// The variables of each process that the property reads; `None` for one that is left out.
    seen: Vec<Value>,
    /// The faulty processes that the property reaches but does not test for with `p.crashed` or
    /// `p.byzantine`. Always empty in a program without declarations.
    unhandled: ProcessSet,
    /// Any one of the processes. The property reads the protocol settings from it.
    any_process: Option<Arc<Process>>,
    /// The result for `seen` and `unhandled`. Most steps change neither.
    result: OnceLock<Result<TruthValues, Diagnostic>>,
    /// The goals that are still owed, as bits: those of a leads-to property whose condition was
    /// true, or that of a reachability property.
    owed: u128,
    /// The number of pairs that a leads-to property has returned, or 0. It must not change, because a
    /// position is all that connects a goal to its condition.
    pairs: u32,
    /// The first limit of the interpreter at which the property could not be evaluated.
    first_limit: Option<Diagnostic>,
    /// The last step after which the property was true.
    last_true: Option<u32>,
    /// The step of the violation, with the views that violate the property or with its error.
    violation: Option<(u32, Result<Views, Diagnostic>)>,
}

impl UserProperty {
    pub fn new(program: Arc<Program>, property: ProgramProperty) -> Self {
        let words = property.name.replace('_', " ");
        Self {
            program,
            title: quoted_title(property.title.as_ref().unwrap_or(&words)),
            owed: (property.operator == TemporalOperator::Reachable).into(),
            pairs: 0,
            first_limit: None,
            last_true: None,
            property: Arc::new(property),
            seen: Vec::new(),
            unhandled: ProcessSet::default(),
            any_process: None,
            result: OnceLock::new(),
            violation: None,
        }
    }

    /// Returns the value of the property in the current state.
    fn holds(&self) -> Result<bool, Diagnostic> {
        if self.is_suspended() && self.property.operator != TemporalOperator::Reachable {
            return Ok(true);
        }
        if self.limit().is_some() {
            return Ok(true);
        }
        let is_true = self.pending_error().is_none() && self.truth_values()?.goals != 0;
        Ok(match self.property.operator {
            TemporalOperator::LeadsTo | TemporalOperator::Reachable => self.owed == 0,
            TemporalOperator::Never => !is_true,
            _ => is_true || self.any_process.is_none(),
        })
    }

    /// Returns the error of a goal that cannot be evaluated, and so is not reached yet.
    ///
    /// The error of a leads-to property violates it at once. It hides the condition too, so going on
    /// could miss a goal that is owed.
    fn pending_error(&self) -> Option<Diagnostic> {
        match self.property.operator {
            TemporalOperator::Eventually | TemporalOperator::EventuallyAlways => {
                self.truth_values().err().filter(|error| error.limit.is_none())
            }
            _ => None,
        }
    }

    /// Returns the limit of the interpreter that hides the value of the property in this state.
    fn limit(&self) -> Option<Diagnostic> {
        self.truth_values().err().filter(|error| error.limit.is_some())
    }

    fn truth_values(&self) -> Result<TruthValues, Diagnostic> {
        self.result.get_or_init(|| self.evaluate()).clone()
    }

    fn evaluate(&self) -> Result<TruthValues, Diagnostic> {
        let Some(one) = self.any_process.as_ref().filter(|_| !self.is_suspended()) else {
            return Ok(TruthValues::default());
        };
        let values =
            one.evaluate_property(&self.property, self.views().map(|(_, view)| view).collect())?;
        if self.pairs > 0 && values.pairs != self.pairs {
            return Err(one.reject_property(&self.property));
        }
        Ok(values)
    }

    fn views(&self) -> impl Iterator<Item = (u32, Value)> {
        (0..).zip(self.seen.iter().cloned()).filter(|(_, view)| !matches!(view, Value::None))
    }

    /// Names the values on which the property's result for `views` depends, as a clause.
    fn describe_values(&self, views: &Views, language: Language) -> Option<String> {
        let one = self.any_process.as_ref()?;
        headline(&FlowGraph::new(&self.program).explain(&self.property, one, views)?, language)
    }

    /// Explains the status of a property that has a goal.
    fn describe_goal(&self, is_reached: bool, is_quiescent: bool, language: Language) -> String {
        match (self.property.operator, self.last_true) {
            (TemporalOperator::Reachable, _) if is_reached => {
                say!(language, "This run has reached it.", "这次运行已经达到过该状态。")
            }
            (TemporalOperator::Reachable, _) => say!(
                language,
                "This run has not reached it. Another run may.",
                "这次运行还没有达到，其他运行也许可以。"
            ),
            _ if is_reached => say!(language, "It holds now.", "现在成立。"),
            (TemporalOperator::LeadsTo, _) => say!(
                language,
                "Its condition was true, and its goal has not followed yet.",
                "条件已经成立过，但目标还没有随之成立。"
            ),
            (_, Some(step)) => say!(
                language,
                "It was true at step {step}, and must become true again.",
                "它在第 {step} 步成立过，但还需要再次成立。"
            ),
            _ if is_quiescent => say!(
                language,
                "Not yet, and no more events are scheduled.",
                "尚未成立，而且已没有待发生的事件。"
            ),
            _ => say!(language, "Not yet.", "尚未成立。"),
        }
    }

    /// True if the property is not checked because of a faulty process. Leaving that process out of
    /// the list would shift the others, or demand progress that may have depended on it.
    fn is_suspended(&self) -> bool {
        !self.unhandled.is_empty() && (self.is_eventual() || self.property.scope.is_positional)
    }

    /// Returns the faults of a process, and whether it has one that the property does not test for.
    fn faults(&self, local_state: Local<'_>) -> (Faults, bool) {
        let LocalState { status, is_byzantine: byzantine, .. } = local_state;
        let faults = Faults { crashed: status.is_down(), byzantine };
        (faults, is_exempt(&self.program, &self.property, faults))
    }

    fn is_eventual(&self) -> bool {
        self.property.operator.is_liveness()
    }

    fn is_safety(&self) -> bool {
        self.property.operator.is_safety()
    }
}

impl Monitor<ScriptProcess> for UserProperty {
    fn property(&self) -> (&'static str, Phrase) {
        (InternedName::new(&self.property.name).0, self.title)
    }

    fn on_state(&mut self, _: u32, p: ProcessId, local_state: Local<'_>) {
        let index = p.0 as usize;
        self.seen.resize(self.seen.len().max(index + 1), Value::None);
        let process = &local_state.process.inner;
        let (faults, is_unhandled) = self.faults(local_state);
        // A task's goal must not hold by the initial values of a process that never ran.
        let is_left_out = local_state.process.circumstances.is_absent
            && self.is_eventual()
            && !self.property.scope.is_positional;
        if is_left_out {
            self.seen[index] = Value::None;
        } else if is_unhandled && self.property.scope.covers(p.0, process) {
            self.unhandled.insert(p);
            self.seen[index] = Value::None;
        } else if process.has_view(&self.property, faults, &self.seen[index]) {
            return;
        } else {
            self.unhandled.remove(p);
            self.seen[index] = process.view_with_faults(&self.property, faults);
        }
        self.result.take();
        self.any_process.get_or_insert_with(|| Arc::new(process.clone()));
        // All processes start in one step, and the function must not see only the first few.
        if matches!(self.property.operator, TemporalOperator::LeadsTo | TemporalOperator::Reachable)
            && self.seen.len() == process.process_count() as usize
        {
            match self.truth_values() {
                Ok(TruthValues { conditions, goals, pairs }) => {
                    self.owed = (self.owed | conditions) & !goals;
                    self.pairs = self.pairs.max(pairs);
                }
                // Any goal may hold in a state that cannot be evaluated.
                Err(error) if error.limit.is_some() => self.owed = 0,
                Err(_) => {}
            }
        }
    }

    fn on_step_end(&mut self, engine: Global<'_>) {
        if self.violation.is_some() {
            return;
        }
        self.first_limit = self.first_limit.take().or_else(|| self.limit());
        if self.holds() == Ok(true) && !self.is_suspended() {
            self.last_true = Some(engine.step_count());
        }
        self.violation = match self.holds() {
            Err(diagnostic) => Some((engine.step_count(), Err(diagnostic))),
            Ok(false) if self.is_safety() => {
                Some((engine.step_count(), Ok(self.views().collect())))
            }
            Ok(_) => None,
        };
    }

    fn input_digest(&self, _: &[Output], local_state: Local<'_>) -> Option<u128> {
        let (faults, is_unhandled) = self.faults(local_state);
        let view = local_state.process.inner.view_with_faults(&self.property, faults);
        Some(if is_unhandled { digest_of(&(view, true)) } else { digest_of(&view) })
    }

    fn is_violated(&self) -> Option<bool> {
        let breaks = || match self.holds() {
            Ok(is_kept) => !is_kept && self.is_safety(),
            Err(_) => true,
        };
        Some(self.violation.is_some() || breaks())
    }

    fn is_goal_reached(&self) -> Option<bool> {
        (!self.is_safety()).then(|| self.holds() == Ok(true))
    }

    fn waiting_processes(&self) -> ProcessSet {
        let has_pair_per_process = self.pairs as usize == self.seen.len();
        let is_waiting = has_pair_per_process && !self.is_suspended();
        let processes = (0..self.seen.len() as u32).map(ProcessId);
        processes.filter(|p| is_waiting && self.owed >> p.0 & 1 == 1).collect()
    }

    fn search_traits(&self) -> SearchTraits {
        let (scope, correct) = (&self.property.scope, &self.program.declarations.correct);
        let reaches_faulty = self.any_process.as_ref().is_some_and(|any| {
            (0..self.seen.len() as u32).any(|p| scope.covers(p, any) && !correct.contains(&p))
        });
        SearchTraits {
            goal: match self.property.operator {
                TemporalOperator::EventuallyAlways => GoalKind::Stable,
                TemporalOperator::Reachable => GoalKind::Reachable,
                _ => GoalKind::Recurring,
            },
            reads_crashes: scope.reads.crashed && !self.is_eventual(),
            is_suspended_by_crashes: reaches_faulty && !scope.reads.crashed && self.is_eventual(),
            is_suspended_by_byzantine: reaches_faulty
                && !scope.reads.byzantine
                && (self.is_eventual() || scope.is_positional),
            ..SearchTraits::default()
        }
    }

    fn goal_error(&self, language: Language) -> Option<DiagnosticView> {
        self.pending_error().map(|error| diagnostic_view(&error, language))
    }

    fn must_hold_eventually(&self) -> bool {
        self.is_eventual()
    }

    fn status(&self, _: Global<'_>) -> VerdictStatus {
        match (&self.violation, !self.is_safety()) {
            (Some(_), _) => VerdictStatus::Violated,
            _ if self.is_suspended() || self.first_limit.is_some() => VerdictStatus::Unknown,
            (None, true) if self.holds() != Ok(true) => VerdictStatus::Pending,
            _ => VerdictStatus::Holds,
        }
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        let status = self.status(engine);
        let why = match (&self.violation, status) {
            (Some((_, Err(diagnostic))), _) => describe_diagnostic(diagnostic, language),
            (Some((step, Ok(views))), _) => match self.describe_values(views, language) {
                Some(values) => {
                    say!(language, "At step {step}, {values}.", "在第 {step} 步，{values}。")
                }
                None => {
                    say!(
                        language,
                        "It was violated at step {step}.",
                        "该性质在第 {step} 步不成立。"
                    )
                }
            },
            (None, _)
                if let Some(error) = &self.first_limit
                    && error.limit == Some(Difference::MalformedProperty) =>
            {
                let description = describe_diagnostic(error, language);
                say!(
                    language,
                    "Not checked, because of an error on {description}",
                    "没有检查，因为有错误，位置在{description}"
                )
            }
            (None, _) if let Some(error) = &self.first_limit => {
                let description = describe_diagnostic(error, language);
                say!(
                    language,
                    "Not checked, because it reaches a limit of the interpreter on {description}",
                    "没有检查，因为它的求值达到了解释器的限制，位置在{description}"
                )
            }
            (None, VerdictStatus::Unknown) => {
                let faulty = list(language, self.unhandled.iter());
                say!(
                    language,
                    "Not checked, because it reads a faulty process ({faulty}). To check it, exempt such processes with p.crashed or p.byzantine.",
                    "没有检查，因为它读取了发生故障的进程（{faulty}）。要检查它，请用 p.crashed 或 p.byzantine 排除这类进程。"
                )
            }
            (None, _) if let Some(error) = self.pending_error() => {
                let description = describe_diagnostic(&error, language);
                if engine.is_quiescent() {
                    say!(
                        language,
                        "It still cannot be evaluated, and no more events are scheduled. {description}",
                        "它仍然无法求值，而且已没有待发生的事件。{description}"
                    )
                } else {
                    say!(
                        language,
                        "It cannot be evaluated yet. {description}",
                        "它暂时还无法求值。{description}"
                    )
                }
            }
            (None, VerdictStatus::Pending) if self.is_eventual() => {
                let text = self.describe_goal(false, engine.is_quiescent(), language);
                match self.describe_values(&self.views().collect(), language) {
                    Some(values) => say!(language, "{text} Now {values}.", "{text}目前 {values}。"),
                    None => text,
                }
            }
            (None, _) if !self.is_safety() => {
                self.describe_goal(status == VerdictStatus::Holds, engine.is_quiescent(), language)
            }
            (None, _) => say!(language, "It has held at every step.", "到目前为止，每一步都成立。"),
        };
        let witness = self.violation.iter().map(|(step, _)| *step).collect();
        PropertyVerdict { status, why, witness }
    }

    fn fingerprint(&self) -> u128 {
        let state = (&self.seen, self.violation.is_some());
        if self.unhandled.is_empty() && self.owed == 0 && self.pairs == 0 {
            digest_of(&state)
        } else {
            digest_of(&(state, self.unhandled, self.owed, self.pairs))
        }
    }
}
