//! The labels of the protocol for initially dead processes in the diagram.

use super::messages::Message;
use super::process::InitiallyDeadProcess;
use crate::shared::picture::{decision_label, proposed};
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub fn labels(step: &Step<'_, InitiallyDeadProcess>, language: Language) -> Vec<EventLabel> {
    let start = proposed(step).map(|value| EventLabel::start(value.to_string()).with_mark(value.0));
    let is_resent = matches!(step.trigger, Trigger::Message(_, Message::Resend));
    let report = step.messages().filter(|_| !is_resent).find_map(|message| match message {
        Message::Report(report) if !report.heard.is_empty() => {
            let heard = list(language, report.heard.iter());
            let note = say!(language, "heard {heard}", "听到 {heard}");
            Some(EventLabel::new(say!(language, "reports", "报告")).with_note(note))
        }
        _ => None,
    });
    [start, report, decision_label(step, false, language)].into_iter().flatten().collect()
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    match message {
        Message::Alive => ArrowLabel::default().in_instance(1),
        Message::Report(_) => ArrowLabel::default().in_instance(2),
        Message::Resend => ArrowLabel::new(say!(language, "retry", "重试")).minor(),
    }
}
