//! The labels of the ring election in the diagram.

use super::messages::{Message, RingOutput};
use super::process::RingProcess;
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub fn labels(step: &Step<'_, RingProcess>, language: Language) -> Vec<EventLabel> {
    let p = step.process;
    let label = match (step.outputs.first(), &step.trigger, step.messages().next()) {
        (Some(RingOutput::Elected(id)), ..) => EventLabel::result(say!(language, "leader", "当选"))
            .with_mark(*id)
            .with_milestone(say!(language, "{p} becomes leader", "{p} 成为领导者")),
        (Some(RingOutput::Follows(id)), ..) => {
            EventLabel::result(say!(language, "follows {id}", "跟随 {id}")).with_mark(*id)
        }
        (_, Trigger::Message(_, received), Some(sent)) if *received == sent => {
            EventLabel::default()
        }
        (.., Some(Message::Election(id))) => {
            EventLabel::start(say!(language, "ID {id}", "编号 {id}")).with_mark(*id)
        }
        (_, Trigger::Message(_, Message::Election(id)), None) if step.is_ignored => {
            EventLabel::new(say!(language, "drops {id}", "丢弃 {id}"))
        }
        _ => return Vec::new(),
    };
    vec![label]
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match message {
        Message::Election(id) => ArrowLabel::new(id.to_string()),
        Message::Elected(_) => ArrowLabel::default(),
    }
}
