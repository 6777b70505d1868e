//! The values in a program's diagram: what its bands and arrows say, and in which colours.
//!
//! Nothing here is geometry. `subject` chooses the variables and `rows` their fields, `writing` turns
//! values into tokens, `segments` and `arrows` apply that to a run, and `colours` assigns the
//! palette.

mod arrows;
mod colours;
mod rows;
mod segments;
mod subject;
mod writing;

use super::messages::Message;
use super::process::ScriptProcess;
use bivalent_python::{Process, Value};
use bivalent_wire::words::Language;
use bivalent_wire::{BandFailure, ProcessStatus, TimerMark, ValueBands};
use colours::Palette;
use subject::Subject;
use writing::Writer;

/// The steps of a run so far, as far as its bands depend on them.
#[derive(Clone, Default)]
pub struct Recording {
    /// The last step that is recorded.
    pub last: u32,
    /// The state of every process after step 0, then that of the process of each later step.
    pub states: Vec<RecordedState>,
    pub messages: Vec<RecordedMessage>,
    pub timers: Vec<TimerMark>,
}

/// The state of a process after a step.
#[derive(Clone)]
pub struct RecordedState {
    pub step: u32,
    pub process: u32,
    pub script: ScriptProcess,
    /// The state with which the process would restart, if it is down.
    pub on_disk: Option<Process>,
    pub status: ProcessStatus,
    pub is_byzantine: bool,
    /// The list of the broadcast messages that the process has delivered.
    pub delivered: Value,
}

/// A message in the step that sent, duplicated or forged it.
#[derive(Clone)]
pub struct RecordedMessage {
    pub step: u32,
    pub id: String,
    pub to: u32,
    pub message: Message,
    /// The time that the message takes in milliseconds, if it has been delayed.
    pub latency: Option<u32>,
}

/// A property that is violated at a step, or that is false when the run ends there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Failure {
    pub property: &'static str,
    pub step: u32,
    pub is_liveness: bool,
}

impl Recording {
    /// Returns the state of a process after a step.
    pub fn state_after(&self, step: u32, process: u32) -> Option<&RecordedState> {
        let earlier = &self.states[..self.states.partition_point(|it| it.step <= step)];
        earlier.iter().rfind(|it| it.process == process)
    }

    /// Returns the list of the messages that a process has delivered, with some new ones.
    pub fn deliveries(&self, process: u32, new: &[Value]) -> Value {
        match self.state_after(self.last, process).map(|state| &state.delivered) {
            Some(earlier) if new.is_empty() => earlier.clone(),
            Some(Value::List(earlier)) => Value::list([&earlier[..], new].concat()),
            _ => Value::list(new.to_vec()),
        }
    }

    /// Returns the state of each process after a step.
    fn states_after(&self, step: u32) -> Vec<&RecordedState> {
        (0..).map_while(|process| self.state_after(step, process)).collect()
    }

    /// Returns the bands of the run, or `None` if nothing is recorded.
    pub fn bands(&self, failure: Option<Failure>, language: Language) -> Option<ValueBands> {
        let first = self.states.first()?;
        let subject = Subject::new(self, first, failure);
        let writer = Writer { subject: &subject, language };
        let segments = segments::of_run(self, writer, failure);
        let labels = arrows::of_run(self, writer);
        let palette = Palette::new(&subject, &segments, &labels);
        let culprits = &subject.culprits;
        let is_short = self.messages.len() <= ValueBands::FEW_MESSAGES;
        let messages = labels.into_iter().map(|it| palette.message(it, culprits, is_short));
        Some(ValueBands {
            last: self.last,
            segments: segments.into_iter().map(|it| palette.segment(it)).collect(),
            messages: messages.collect(),
            timers: self.timers.clone(),
            failure: failure.map(|Failure { property, step, is_liveness }| BandFailure {
                step,
                property: property.to_owned(),
                is_liveness,
                processes: culprits.iter().copied().collect(),
            }),
        })
    }
}
