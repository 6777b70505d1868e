//! The labels that several protocols share in the diagram, and the hooks that reach a `picture.rs`.

use super::access::Output;
use super::service::ServerOutput;
use bivalent_engine::check::{ConsensusEvent, ReadWriteEvent, Value};
use bivalent_engine::run::Step;
use bivalent_engine::sim::{Process, ProcessId};
use bivalent_wire::words::Language;
use bivalent_wire::{BarTone, EventLabel, say};

/// Implements the named hooks of `ProtocolText` with the functions of the protocol's `picture`
/// module, which must be in scope.
macro_rules! picture_hooks {
    (labels) => {
        fn labels(
            &self,
            step: &bivalent_engine::run::Step<'_, Self::Process>,
            language: Language,
        ) -> Vec<bivalent_wire::EventLabel> {
            picture::labels(step, language)
        }
    };
    (labels_in_run) => {
        fn labels_in_run<'a>(
            &self,
            step: &bivalent_engine::run::Step<'a, Self::Process>,
            earlier: impl Iterator<Item = bivalent_engine::run::Step<'a, Self::Process>>,
            all: &dyn bivalent_engine::sim::GlobalState<Self::Process>,
            language: Language,
        ) -> Vec<bivalent_wire::EventLabel> {
            picture::labels(step, earlier, all, language)
        }
    };
    (arrow_label) => {
        fn arrow_label(&self, message: &Message, language: Language) -> bivalent_wire::ArrowLabel {
            picture::arrow_label(message, language)
        }
    };
    (message_label) => {
        fn message_label(&self, message: &Message, _: Language) -> bivalent_wire::MessageLabel {
            picture::message_label(message)
        }
    };
    (grid) => {
        fn grid<'a>(
            &self,
            steps: impl FnOnce() -> Vec<bivalent_engine::run::Step<'a, Self::Process>>,
            all: &dyn bivalent_engine::sim::GlobalState<Self::Process>,
            language: Language,
        ) -> Option<bivalent_wire::GridView> {
            Some(picture::grid(steps, all, language))
        }
    };
    ($($hook:ident),+) => { $(picture_hooks!($hook);)+ };
}
pub(crate) use picture_hooks;

/// Labels a proposal, a vote or a decision.
pub fn consensus_label(event: &ConsensusEvent, language: Language) -> EventLabel {
    match *event {
        ConsensusEvent::Proposed(value) => proposal_label(value, language),
        ConsensusEvent::Voted { value, .. } => {
            EventLabel::new(say!(language, "votes {value}", "投给 {value}")).with_mark(value.0)
        }
        ConsensusEvent::Decided { value, .. } => {
            EventLabel::result(say!(language, "decides {value}", "决定 {value}")).with_mark(value.0)
        }
    }
}

pub fn proposal_label(value: Value, language: Language) -> EventLabel {
    EventLabel::start(say!(language, "proposes {value}", "提议 {value}")).with_mark(value.0)
}

/// Returns the value that the process decided in this step.
pub fn decided<P: Process<Output = ConsensusEvent>>(step: &Step<'_, P>) -> Option<Value> {
    step.outputs.iter().find_map(|event| event.values().0)
}

/// Returns the value that the process proposed in this step.
pub fn proposed<P: Process<Output = ConsensusEvent>>(step: &Step<'_, P>) -> Option<Value> {
    step.outputs.iter().find_map(|event| event.values().1)
}

pub fn describe_decision(p: ProcessId, value: Value, language: Language) -> String {
    say!(language, "{p} decides {value}", "{p} 决定 {value}")
}

/// Labels the decision of a step. It is a milestone, unless it was learned from another process.
pub fn decision_label<P: Process<Output = ConsensusEvent>>(
    step: &Step<'_, P>,
    is_learned: bool,
    language: Language,
) -> Option<EventLabel> {
    let event = step.outputs.iter().find(|event| event.values().0.is_some())?;
    let milestone = decided(step).filter(|_| !is_learned);
    let milestone = milestone.map(|value| describe_decision(step.process, value, language));
    Some(EventLabel { milestone, ..consensus_label(event, language) })
}

pub fn describe_timeout(p: ProcessId, language: Language) -> String {
    say!(language, "{p} times out", "{p} 超时")
}

/// Labels the invocation or the response of a client's operation. A bar joins the two.
pub fn operation_label(Output(key, event): Output, language: Language) -> EventLabel {
    let read = say!(language, "read{key}", "读{key}");
    let write = |value: Value| {
        let text = key.format_briefly(value);
        say!(language, "write {text}", "写 {text}")
    };
    let (invoked, returned) = (EventLabel::start(""), EventLabel::result(""));
    match event {
        ReadWriteEvent::InvokeRead => invoked.opening(BarTone::Operation, read),
        ReadWriteEvent::InvokeWrite(value) => {
            invoked.with_mark(value.0).opening(BarTone::Operation, write(value))
        }
        ReadWriteEvent::ReadReturned(value) => {
            returned.with_mark(value.0).returning(format!("{read} → {value}"))
        }
        ReadWriteEvent::WriteReturned(value) => returned.with_mark(value.0).returning(write(value)),
    }
}

/// Labels an output of a server of a replicated log. `commits` is true if the server has just
/// counted the acknowledgement that lets it apply more of its log.
pub fn server_label(
    p: ProcessId,
    output: ServerOutput,
    commits: bool,
    language: Language,
) -> Option<EventLabel> {
    Some(match output {
        ServerOutput::BecameLeader(epoch) => EventLabel::result(say!(language, "leader", "当选"))
            .with_term(epoch)
            .with_milestone(say!(language, "{p} becomes leader", "{p} 成为领导者")),
        ServerOutput::Applied(index, command) => {
            // Conflicting entries have the same index, so only their commands tell them apart.
            let entry = match command {
                Some(value) => command_label(value, language).text,
                None => say!(language, "entry {index}", "条目 {index}"),
            };
            if !commits {
                let text = say!(language, "apply {entry}", "执行{entry}");
                return Some(EventLabel::result(text).minor());
            }
            EventLabel::result(say!(language, "commit {entry}", "提交{entry}")).with_milestone(
                say!(language, "{p} commits index {index}", "{p} 提交到索引 {index}"),
            )
        }
        ServerOutput::Client(output) => operation_label(output, language),
        ServerOutput::Corrected => return None,
    })
}

/// Labels a command that a server of a replicated log takes from the user.
pub fn command_label(value: Value, language: Language) -> EventLabel {
    EventLabel::start(say!(language, "cmd {value}", "命令 {value}"))
}
