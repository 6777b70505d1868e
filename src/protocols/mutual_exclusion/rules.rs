//! The rules of `rules.toml` that a step of Lamport's mutual exclusion uses.

use super::messages::{MessageKind, MutexOutput};
use super::process::MutexProcess;
use bivalent_engine::run::Step;

pub fn of_step(step: &Step<'_, MutexProcess>) -> Vec<&'static str> {
    let received = step.received().map(|(_, message)| message.body.kind);
    let mut keys = Vec::from_iter(match received {
        Some(MessageKind::Request) => Some("queue"),
        Some(MessageKind::Ack) => Some("enter"),
        Some(MessageKind::Release) => Some("remove"),
        Some(MessageKind::Grant) | None => None,
    });

    for output in &step.outputs {
        match output {
            MutexOutput::Requests(_) => keys.extend(["request", "stamp"]),
            MutexOutput::Enters => keys.push("enter"),
            MutexOutput::Leaves | MutexOutput::GivesUp => keys.push("release"),
            // A buffered message reaches no other rule yet.
            MutexOutput::Buffered => return vec!["order"],
        }
    }
    keys
}
