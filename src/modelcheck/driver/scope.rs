//! The scope of a search from the current step: its assumptions, and what it leaves out.

use super::Driver;
use super::properties::Evidence;
use crate::explore::ModelChecker;
use bivalent_engine::run::{InputSpec, Protocol};
use bivalent_engine::sim::{Action, Timing};
use bivalent_portfolio::tuning::MAX_INVENTED_MESSAGES;
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::Language;
use bivalent_wire::{
    DiagnosticView, LossBound, Observations, PropertyResult, PropertyRow, RunWarning, SearchScope,
};
use std::collections::BTreeSet;
use std::sync::Arc;

impl Driver<'_> {
    /// True if a search from the current step can make any process Byzantine.
    pub fn has_byzantine_candidate(&self) -> bool {
        ModelChecker::has_byzantine_candidate(self.start())
    }

    /// Returns the warnings about the user's program, if the run has one: those of the compiler, and
    /// those that the run and its searches have met.
    pub fn program_warnings(&self, language: Language) -> Vec<DiagnosticView> {
        let mut all =
            self.program().map_or_default(|code| python::compile_warnings(code, language));
        all.extend(self.observations(language).warnings.iter().map(RunWarning::view));
        all
    }

    /// Returns what the run's program has observed, in the run and in all searches from it.
    pub fn observations(&self, language: Language) -> Observations {
        python::observe(&python::scripts(self.start().engine()), language)
    }

    /// True if the run's program has called `now()`, in the run or in a search from it.
    pub(super) fn has_read_clock(&self) -> bool {
        python::has_read_clock(&python::scripts(self.start().engine()))
    }

    /// The source of the user's program as encoded in the URL, if the run has one.
    pub(super) fn program(&self) -> Option<&str> {
        let scenario = self.run.scenario();
        python::is_user_program(scenario).then(|| scenario.settings.text_value(&python::CODE))
    }

    /// The user's program, if the run has one and it compiles.
    pub(super) fn compiled_program(&self) -> Option<Arc<python::Program>> {
        python::compiled(self.program()?)
    }

    /// The requests that clients can make.
    pub(super) fn inputs(&self) -> &'static [InputSpec] {
        self.run.protocol().inputs(&self.run.scenario().settings)
    }

    /// The inputs of a user-written program, which the page shows as buttons. Empty for built-in
    /// protocols.
    pub(super) fn buttons(&self) -> &'static [InputSpec] {
        if self.program().is_some() { self.inputs() } else { &[] }
    }

    /// The requests without which little may happen: the proposals of a run that gets them from its
    /// script, or that is idle and undecided from its start.
    pub(super) fn needed_requests(&self) -> Vec<InputSpec> {
        let proposals = self.run.protocol().info().inputs.iter().filter(|it| it.name == "propose");
        let is_idle = self.run.current_step() == 0
            && self.start().engine().is_quiescent()
            && self.start().monitors().iter().any(|it| it.is_goal_reached() == Some(false));
        let is_scripted = |input: &InputSpec| {
            let mut actions = self.run.scenario().interventions.iter().map(|it| &it.action);
            actions.any(|it| matches!(it, Action::Input(_, text) if text.starts_with(input.name)))
        };
        // Small values have names.
        let high = self.run.scenario().processes;
        proposals
            .filter(|it| is_idle || is_scripted(it))
            .map(|it| InputSpec { high: high.min(it.high), ..*it })
            .collect()
    }

    pub(super) fn is_lossless(&self) -> bool {
        let network = self.run.engine().network();
        let mut qualities = network.links.values().chain([&network.quality]);
        self.assumed.lossless_fifo
            && network.fifo
            && qualities.all(|it| it.loss == 0)
            && self.system_model().loss.is_none()
    }

    /// Applies the assumptions of this run to a search that has not begun.
    pub(super) fn apply_assumptions(
        &self,
        search: ModelChecker<AnyProtocol>,
    ) -> ModelChecker<AnyProtocol> {
        let search = if self.buttons().is_empty() { search } else { search.expecting_requests() };
        if self.is_lossless() { search.with_lossless_links() } else { search }
    }

    /// Returns the runs and properties that a search covers, besides its fault budget.
    pub fn scope(&self, language: Language) -> SearchScope {
        let is_program = self.program().is_some();
        let (model, properties) =
            (self.system_model(), self.property_rows(Evidence::None, language));
        let listed = if is_program { &properties[..] } else { &[] };
        SearchScope {
            values: self.run.value_names(language),
            is_program,
            has_buttons: !self.buttons().is_empty(),
            is_lossless: self.is_lossless(),
            unchecked: PropertyRow::titles(listed, PropertyResult::NotChecked, language),
            properties,
            loss: match model.timing {
                _ if model.loss == Some(false) || self.is_lossless() => LossBound::None,
                Timing::OnTime => LossBound::Timeouts,
                _ => LossBound::Any,
            },
            crash_title: self.crash_title().say(language).to_owned(),
            omissions: self.omissions().map(|it| it.say(language).to_owned()).collect(),
            needs_requests: !self.needed_requests().is_empty(),
            assumptions: self.describe_assumptions(language),
            max_faults: self.max_faults(),
            model_bounds: self.describe_model_bounds(language),
            rounds: model.rounds,
            made_up_messages: if model.byzantine > 0 { MAX_INVENTED_MESSAGES } else { 0 },
            first_step: self.run.current_step(),
            changed_settings: self.changed_settings(),
            has_liveness_assumptions: self.has_liveness_assumptions(),
            processes: self.run.scenario().processes,
            clients: self.client_count(),
            omits_commands: !is_program && self.run.goal().purpose.is_service(),
            tolerated: self.tolerated_faults(),
            has_cuts: self.has_cuts(),
            leader_change_timeouts: self.run.goal().leader_change_timeouts,
            has_bug: self.run.scenario().settings.has_bug(),
            has_assertions: self.start().has_assertions(),
            reads_clocks: model.reads_clocks,
            breach: self.describe_breach(language),
        }
    }

    /// Returns the assignments of the program's settings that the run has changed.
    fn changed_settings(&self) -> Vec<String> {
        let scripts = python::scripts(self.start().engine());
        let Some(script) = scripts.first() else { return Vec::new() };
        let values = script.program().variables.iter().zip(script.inner.variables());

        let mut all = Vec::new();
        for (setting, written) in script.program().settings() {
            let current = values.clone().find(|(variable, _)| variable.name == setting.name);
            if let Some((_, value)) = current.filter(|(_, value)| **value != written) {
                all.push(format!("{} = {}", setting.name, value.to_literal()));
            }
        }
        all
    }

    /// The names of the program's handlers that never ran. `reached` holds the first line of each
    /// handler that did.
    pub(super) fn unreached_handlers(&self, reached: &BTreeSet<u32>) -> Vec<String> {
        let handlers = self.program().map_or_default(python::event_handlers).into_iter();
        handlers.filter(|(line, _)| !reached.contains(line)).map(|(_, name)| name).collect()
    }
}
