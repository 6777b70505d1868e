//! The labels of totally ordered multicast in the diagram.

use super::messages::{Body, Message, ReplicaOutput};
use super::process::Replica;
use crate::shared::picture::operation_label;
use bivalent_engine::run::Step;
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, MessageLabel, say};

pub fn labels(step: &Step<'_, Replica>, language: Language) -> Vec<EventLabel> {
    let mut labels: Vec<EventLabel> = Vec::new();
    for output in &step.outputs {
        match (**output, labels.last_mut()) {
            (ReplicaOutput::Client(output), _) => labels.push(operation_label(output, language)),
            (ReplicaOutput::Issued { stamp, .. }, Some(invoked)) => {
                invoked.note = Some(say!(language, "timestamp {stamp}", "时间戳 {stamp}"));
            }
            _ => {}
        }
    }
    labels
}

pub fn message_label(message: &Message) -> MessageLabel {
    match message.body {
        Body::Ack => MessageLabel::acknowledgement(),
        _ => MessageLabel::default(),
    }
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match message.body {
        Body::Command(_) => ArrowLabel::default(),
        Body::Ack => ArrowLabel::default().in_instance("ack").minor(),
    }
}
