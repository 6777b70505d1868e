//! The labels of Multi-Paxos in the diagram.

use super::messages::{Input, Message, Timer};
use super::process::Server;
use crate::shared::picture::{command_label, describe_timeout, server_label};
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub fn labels(step: &Step<'_, Server>, language: Language) -> Vec<EventLabel> {
    let p = step.process;
    let command = match step.trigger {
        Trigger::Input(Input::Command(value)) if !step.is_ignored => {
            Some(command_label(*value, language))
        }
        _ => None,
    };
    let sent = step.messages().find_map(|message| match *message {
        Message::Prepare { ballot, .. } => {
            let label = EventLabel::start(say!(language, "ballot {ballot}", "轮次 {ballot}"))
                .with_term(ballot);
            Some(match step.trigger {
                Trigger::Timer(Timer::Election) => {
                    label.with_milestone(describe_timeout(p, language))
                }
                _ => label.repeating(),
            })
        }
        Message::Promise { ballot, .. } => {
            Some(EventLabel::new(say!(language, "promise", "承诺")).with_term(ballot).repeating())
        }
        Message::Accepted { ballot, index } => {
            Some(EventLabel::new(format!("#{index}")).with_term(ballot).repeating())
        }
        _ => None,
    });
    // A server that is alone commits without a reply.
    let commits =
        step.processes == 1 || matches!(step.received(), Some((_, Message::Accepted { .. })));
    let outputs = step.outputs.iter().filter_map(|it| server_label(p, **it, commits, language));
    command.into_iter().chain(sent).chain(outputs).collect()
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    match message {
        Message::Prepare { ballot, .. } | Message::Promise { ballot, .. } => {
            ArrowLabel::default().in_instance(ballot)
        }
        Message::Accept { ballot, index, .. } => {
            ArrowLabel::default().in_instance(format!("{ballot} {index}"))
        }
        Message::Accepted { ballot, index } => {
            ArrowLabel::default().in_instance(format!("{ballot} {index}")).minor()
        }
        Message::Heartbeat { .. } => ArrowLabel::new(say!(language, "heartbeat", "心跳")).minor(),
        Message::Rejected { .. } => ArrowLabel::new(say!(language, "rejected", "拒绝")),
        _ => ArrowLabel::default(),
    }
}
