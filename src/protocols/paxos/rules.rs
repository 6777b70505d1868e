//! The rules of `rules.toml` that a step of Paxos uses.

use super::messages::{Message, Timer};
use super::process::PaxosProcess;
use bivalent_engine::run::{Step, Trigger};

pub fn of_step(step: &Step<'_, PaxosProcess>) -> Vec<&'static str> {
    let mut keys = Vec::from_iter(match step.trigger {
        Trigger::Message(_, Message::Prepare(_)) => Some("promise"),
        Trigger::Message(_, Message::Promise(..)) => Some("propose"),
        Trigger::Message(_, Message::Accept(..)) => Some("vote"),
        Trigger::Message(_, Message::Accepted(..) | Message::Chosen(..)) => Some("learn"),
        Trigger::Timer(Timer::Retry) => Some("retry"),
        Trigger::Restart => Some("remember"),
        _ => None,
    });

    if step.messages().any(|message| matches!(message, Message::Prepare(_))) {
        keys.push("prepare");
    }
    keys
}
