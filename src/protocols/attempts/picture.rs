//! The labels of the naive consensus algorithms in the diagram.

use super::messages::Message;
use super::process::NaiveProcess;
use crate::shared::picture::consensus_label;
use bivalent_engine::run::Step;
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub fn labels(step: &Step<'_, NaiveProcess>, language: Language) -> Vec<EventLabel> {
    if !step.outputs.is_empty() {
        return step.outputs.iter().map(|event| consensus_label(event, language)).collect();
    }
    match (step.received(), step.messages().next()) {
        // The process gives way, and sends the value back.
        (Some((_, Message::Value(_))), Some(Message::Value(value))) => {
            let label = EventLabel::new(say!(language, "adopts {value}", "改为 {value}"));
            vec![label.with_mark(value.0)]
        }
        (Some((from, _)), None) if from == step.process => Vec::new(),
        // These runs are short, and a process that waits forever should show what it has received.
        (Some(_), _) | (_, Some(_)) => vec![EventLabel::default()],
        (None, None) => Vec::new(),
    }
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    let (Message::Value(value) | Message::Accepted(value) | Message::Decision(value)) = message;
    ArrowLabel::new(value.to_string())
}
