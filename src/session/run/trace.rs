//! Edits a trace: a run that is written as a sequence diagram, or read from a log.

use super::Run;
use bivalent_engine::run::{MAX_STEPS, RunError, ScenarioError, SettingError};
use bivalent_engine::sim::{Action, MessageId};
use bivalent_protocols::diagram::trace::{Trace, TraceError};
use bivalent_protocols::{AnyProtocol, diagram, parts};
use bivalent_wire::view::trace::PART_PARAMETER;
use bivalent_wire::words::clip;
use std::sync::Arc;

/// One of the diagrams or executions in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracePart {
    pub title: String,
    pub source: String,
    /// The number of lines that precede `source` in the file.
    pub offset: u32,
}

impl TracePart {
    /// Checks the diagram, and returns it as the value of a link's `text`.
    ///
    /// # Errors
    /// Returns the first error, with its line in the file.
    pub fn pack(&self) -> Result<String, TraceError> {
        Trace::pack(&self.source).map_err(|mut error| {
            error.line = error.line.map(|line| line + self.offset);
            error
        })
    }
}

fn run_error(error: impl Into<SettingError>) -> RunError {
    ScenarioError::Setting(error.into()).into()
}

impl Run {
    /// Returns the trace, if the run is one. Inlining removes traces from engines that lack them.
    #[inline(always)]
    pub fn trace(&self) -> Option<Arc<Trace>> {
        match parts::diagram::PART.is_linked() && *self.protocol() == AnyProtocol::Diagram {
            true => diagram::trace_of(&self.scenario().settings),
            false => None,
        }
    }

    /// Offers the other diagrams or executions of the file that the trace comes from.
    pub fn offer_parts(&mut self, parts: Vec<TracePart>) {
        self.parts = parts;
    }

    /// Logs all steps of a trace, so that its diagram is whole at any step.
    pub(crate) fn with_whole_trace(mut self) -> Self {
        if self.trace().is_some() {
            let step = self.current_step();
            self.seek(MAX_STEPS);
            self.seek(step);
        }
        self
    }

    /// Sets a parameter of a trace, and stays at the same step or at the end.
    pub(crate) fn set_trace_parameter(&mut self, name: &str, value: &str) -> Result<(), RunError> {
        if name == PART_PARAMETER {
            let part = value.parse().ok().and_then(|it: usize| self.parts.get(it.checked_sub(1)?));
            let (name, text, high) = (name.to_owned(), clip(value), self.parts.len() as u64);
            let part = part
                .ok_or_else(|| run_error(SettingError::NotInRange { name, text, low: 1, high }))?;
            return self.set_trace_parameter(diagram::TEXT.name, &part.pack().map_err(run_error)?);
        }
        let is_unplayed = self.current_step() == 0 && name == diagram::TEXT.name;
        let step =
            if is_unplayed || self.machine().is_over() { MAX_STEPS } else { self.current_step() };
        self.tree.set_parameter(name, value)?;
        self.seek(MAX_STEPS);
        self.seek(step);
        Ok(())
    }

    pub(crate) fn move_arrival(
        &mut self,
        trace: &Trace,
        id: MessageId,
        step: u32,
    ) -> Result<(), RunError> {
        match self.log().send_step(id) {
            Some(sent) if step <= sent => return Err(RunError::BeforeSent { sent }),
            _ if trace.step(step).is_some_and(|it| it.action == Action::Deliver(id)) => {
                return Ok(());
            }
            _ => {}
        }
        let packed = trace.with_arrival(id, step).and_then(|source| Trace::pack(&source));
        self.set_trace_parameter(diagram::TEXT.name, &packed.map_err(run_error)?)
    }
}
