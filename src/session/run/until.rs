//! The stop conditions of `Run::run_until`.

use super::Run;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{ProcessSummary, ProtocolText, StateEntry};
use bivalent_engine::sim::{Configuration, Event, ProcessId};
use bivalent_protocols::AnyProcess;
use bivalent_wire::StopCondition;
use bivalent_wire::words::Language;

impl Run {
    /// True if the stop condition was met in the current step.
    pub(super) fn is_stop_condition_met(&self, until: &StopCondition, language: Language) -> bool {
        let machine = self.machine();
        let log = machine.log();
        let step = machine.step();
        match until {
            StopCondition::Decision => {
                log.outputs(step).any(|(_, output)| self.protocol().values(output).0.is_some())
            }
            StopCondition::Violation => {
                let mut timelines = machine.verdict_timelines();
                timelines.any(|(_, timeline)| timeline.contains(&(step, VerdictStatus::Violated)))
            }
            StopCondition::Message { kind } => {
                let Some(Event::Deliver { origin, .. }) = log.event(step) else { return false };
                log.sent_message(*origin)
                    .is_some_and(|sent| self.protocol().kind(sent.message).0 == kind)
            }
            StopCondition::Field { process, field, value } => {
                self.field_became(ProcessId(*process), field, value.as_deref(), language)
            }
        }
    }

    fn field_became(
        &self,
        p: ProcessId,
        field: &str,
        value: Option<&str>,
        language: Language,
    ) -> bool {
        let now = self.engine().configuration();
        let Some(earlier) = &self.previous else { return false };
        let is_field = |entry: &StateEntry| {
            [entry.name, entry.title].iter().any(|label| label.say(language) == field)
        };
        // The field as it is shown, and in the notation of scripts.
        let read = |configuration: &Configuration<AnyProcess>| {
            let Some(slot) = configuration.get(p) else { return [None, None] };
            let n = configuration.process_count();
            let ProcessSummary { highlights, state, stable, .. } =
                self.protocol().process_summary(&slot.process, &slot.stable, n, language);
            let shown = highlights.into_iter().chain(state).chain(stable).find(is_field);
            let mut scripted = self.protocol().script_entries(&slot.process, language).into_iter();
            [shown, scripted.find(is_field)].map(|entry| Some(self.with_names(entry?.value)))
        };
        let [shown_before, scripted_before] = read(&earlier.configuration);
        let [shown, scripted] = read(now);
        let has_changed = match scripted.is_some() || scripted_before.is_some() {
            true => scripted != scripted_before,
            false => shown != shown_before,
        };
        has_changed && value.is_none_or(|it| [shown, scripted].contains(&Some(it.to_owned())))
    }
}
