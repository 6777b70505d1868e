//! Ends the check of every property once a process stops at a limit of the interpreter.
//!
//! In Python that process would have gone on. The rest of the run is therefore none of the program's,
//! and neither a violation nor a missed goal in it is a counterexample. The warning about the limit
//! withholds the tick.

use super::messages::Output;
use super::process::{Global, Local, ScriptProcess};
use super::properties::describe_diagnostic;
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits, VerdictClaim, VerdictStatus};
use bivalent_engine::sim::{MessageId, ProcessId, ProcessSet, SearchRequest};
use bivalent_python::Diagnostic;
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{DiagnosticView, OperationView, say};

/// The digest of every step and every state at a limit.
const LIMIT_DIGEST: u128 = u128::MAX;

/// The stop of a process at a limit of the interpreter.
#[derive(Clone)]
pub struct LimitReached {
    pub step: u32,
    pub process: ProcessId,
    pub error: Diagnostic,
}

impl LimitReached {
    /// Says where the run has stopped, and why.
    pub fn describe(&self, language: Language) -> String {
        let Self { step, process, error } = self;
        let description = describe_diagnostic(error, language);
        say!(
            language,
            "At step {step}, {process} reached a limit of the interpreter on {description}",
            "{process} 在第 {step} 步达到了解释器的限制，位置在{description}"
        )
    }
}

/// A monitor that sees a run only up to the first limit.
#[derive(Clone)]
pub struct UpToLimit {
    monitor: Box<dyn Monitor<ScriptProcess>>,
    limit: Option<LimitReached>,
}

impl UpToLimit {
    pub fn wrap(monitor: Box<dyn Monitor<ScriptProcess>>) -> Box<dyn Monitor<ScriptProcess>> {
        Box::new(Self { monitor, limit: None })
    }

    fn watch(&mut self, step: u32, process: ProcessId, error: &Diagnostic) {
        if error.limit.is_none() || self.limit.is_some() {
            return;
        }
        // An earlier violation stands. In step 0, a monitor may not have seen every process yet.
        if step == 0 || self.monitor.is_violated() != Some(true) {
            self.limit = Some(LimitReached { step, process, error: error.clone() });
        }
    }

    fn active(&self) -> Option<&dyn Monitor<ScriptProcess>> {
        self.limit.is_none().then_some(&*self.monitor)
    }

    fn notify(&mut self, notify: impl FnOnce(&mut dyn Monitor<ScriptProcess>)) {
        if self.limit.is_none() {
            notify(&mut *self.monitor);
        }
    }
}

impl Monitor<ScriptProcess> for UpToLimit {
    fn property(&self) -> (&'static str, Phrase) {
        self.monitor.property()
    }

    fn on_step_start(&mut self, p: Option<ProcessId>) {
        self.notify(|it| it.on_step_start(p));
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        if let Output::Failed(error) = output {
            self.watch(step, p, error);
        }
        self.notify(|it| it.on_output(step, p, output));
    }

    fn on_send(&mut self, step: u32, id: MessageId) {
        self.notify(|it| it.on_send(step, id));
    }

    fn on_deliver(&mut self, step: u32, id: MessageId, to: ProcessId) {
        self.notify(|it| it.on_deliver(step, id, to));
    }

    fn on_byzantine(&mut self, step: u32, p: ProcessId) {
        self.notify(|it| it.on_byzantine(step, p));
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: Local<'_>) {
        // An error at the top level has no output.
        if let Some(error) = state.process.limit() {
            self.watch(step, p, error);
        }
        self.notify(|it| it.on_state(step, p, state));
    }

    fn on_step_end(&mut self, engine: Global<'_>) {
        self.notify(|it| it.on_step_end(engine));
    }

    fn input_digest(&self, outputs: &[Output], state: Local<'_>) -> Option<u128> {
        match state.process.limit() {
            Some(_) => Some(LIMIT_DIGEST),
            None => self.monitor.input_digest(outputs, state),
        }
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.monitor.is_violated()? && self.limit.is_none())
    }

    fn is_goal_reached(&self) -> Option<bool> {
        Some(self.monitor.is_goal_reached()? || self.limit.is_some())
    }

    fn waiting_processes(&self) -> ProcessSet {
        self.active().map_or_default(|it| it.waiting_processes())
    }

    fn conflicting_processes(&self) -> ProcessSet {
        self.monitor.conflicting_processes()
    }

    fn must_hold_eventually(&self) -> bool {
        self.monitor.must_hold_eventually()
    }

    fn search_traits(&self) -> SearchTraits {
        self.monitor.search_traits()
    }

    fn select(&mut self) {
        self.monitor.select();
    }

    fn search_requests(&self, process: &ScriptProcess) -> Vec<SearchRequest> {
        self.monitor.search_requests(process)
    }

    fn status(&self, engine: Global<'_>) -> VerdictStatus {
        match self.monitor.status(engine) {
            status if self.limit.is_none() => status,
            // Such a monitor could not tell `watch` of its violation.
            VerdictStatus::Violated if self.is_violated().is_none() => VerdictStatus::Violated,
            _ => VerdictStatus::Unknown,
        }
    }

    fn verdict(&self, engine: Global<'_>, language: Language) -> PropertyVerdict {
        match &self.limit {
            Some(limit) if self.status(engine) == VerdictStatus::Unknown => {
                let cause = limit.describe(language);
                let why = say!(language, "No longer checked. {cause}", "不再检查。{cause}");
                PropertyVerdict::new(VerdictStatus::Unknown, why, &[limit.step])
            }
            _ => self.monitor.verdict(engine, language),
        }
    }

    fn depends_on_algorithm(&self) -> bool {
        self.monitor.depends_on_algorithm()
    }

    fn failed_assertion(&self) -> Option<u32> {
        self.monitor.failed_assertion()
    }

    fn goal_error(&self, language: Language) -> Option<DiagnosticView> {
        self.active()?.goal_error(language)
    }

    fn claims(&self, engine: Global<'_>) -> Vec<VerdictClaim> {
        self.active().map_or_default(|it| it.claims(engine))
    }

    fn history(&self) -> Vec<OperationView> {
        self.monitor.history()
    }

    fn broken_assumption(&self, engine: Global<'_>, language: Language) -> Option<Clause> {
        self.active()?.broken_assumption(engine, language)
    }

    fn summary(&self, engine: Global<'_>, language: Language) -> Option<(Clause, String)> {
        self.active()?.summary(engine, language)
    }

    fn fingerprint(&self) -> u128 {
        self.active().map_or(LIMIT_DIGEST, |it| it.fingerprint())
    }
}
