//! The rules of `rules.toml` that a step of two-phase commit uses.

use super::messages::{AbortCause, CommitOutput, Message};
use super::process::{COORDINATOR, CommitProcess};
use bivalent_engine::run::{Step, Trigger};

pub fn of_step(step: &Step<'_, CommitProcess>) -> Vec<&'static str> {
    let is_coordinator = step.process == COORDINATOR;
    let has_decided = step.outputs.iter().any(|it| matches!(it, CommitOutput::Decided(_)));
    let has_timed_out = step.outputs.contains(&&CommitOutput::UnilateralAbort(AbortCause::Timeout));
    let mut keys = Vec::from_iter(match step.trigger {
        Trigger::Message(_, Message::Prepare) => Some("vote"),
        Trigger::Message(_, Message::Yes | Message::No) => Some("decide"),
        Trigger::Message(_, Message::Outcome(_)) => Some("obey"),
        Trigger::Message(_, Message::Acknowledgement) => Some("announce"),
        // The answer to a query is no announcement.
        Trigger::Message(_, Message::DecisionRequest) => return vec!["help"],
        // No rule covers an operator's decision.
        Trigger::Input(_) => return Vec::new(),
        Trigger::Restart => Some("recover"),
        Trigger::Start | Trigger::Timer(_) if is_coordinator && has_decided => Some("decide"),
        Trigger::Timer(_) if has_timed_out => Some("wait"),
        _ => None,
    });

    keys.extend(step.messages().filter_map(|message| match message {
        Message::Prepare => Some("prepare"),
        Message::Outcome(_) => Some("announce"),
        Message::DecisionRequest => Some("wait"),
        _ => None,
    }));
    keys
}
