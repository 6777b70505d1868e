//! The labels of Multi-Paxos in the diagram.

use super::messages::{Input, Message, ServerOutput, SlotValue, Timer};
use super::process::Server;
use super::text::describe_value;
use crate::shared::picture::{command_label, describe_timeout, server_label};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::GlobalState;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{ArrowLabel, EventLabel, say};

/// The maximum number of slots that a new leader's line describes one by one.
const MAX_DESCRIBED_SLOTS: usize = 4;

pub fn labels<'a>(
    step: &Step<'a, Server>,
    _: impl Iterator<Item = Step<'a, Server>>,
    all: &dyn GlobalState<Server>,
    language: Language,
) -> Vec<EventLabel> {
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
            let slot = say!(language, "slot {index}", "槽位 {index}");
            Some(EventLabel::new(slot).with_term(ballot).repeating())
        }
        _ => None,
    });
    // A server that is alone commits without a reply.
    let commits =
        step.processes == 1 || matches!(step.received(), Some((_, Message::Accepted { .. })));
    let outputs = step.outputs.iter().filter_map(|it| server_label(p, **it, commits, language));
    let mut labels: Vec<_> = command.into_iter().chain(sent).chain(outputs).collect();
    if let Some(label) = labels.first_mut() {
        label.sentence = describe_takeover(step, all.state_of(p).process.config.commands, language);
    }
    labels
}

/// Says what a new leader proposes in the slots of its predecessors. Its last `commands` proposals
/// are its own.
fn describe_takeover(step: &Step<'_, Server>, commands: u32, language: Language) -> Option<String> {
    step.outputs.iter().find(|output| matches!(output, ServerOutput::BecameLeader(_)))?;
    let proposal = |message: &Message| match *message {
        Message::Accept { index, content, .. } => Some((index, content)),
        _ => None,
    };
    let mut slots: Vec<_> = step.messages().filter_map(proposal).collect();
    slots.dedup();
    slots.truncate(slots.len().saturating_sub(commands as usize));
    let describe = |&(slot, content): &(u32, SlotValue)| match content {
        SlotValue::NoOp => {
            say!(language, "fills slot {slot} with a no-op", "用空操作填补槽位 {slot}")
        }
        _ => {
            let value = describe_value(content, language);
            say!(language, "adopts {value} in slot {slot}", "在槽位 {slot} 沿用 {value}")
        }
    };
    let mut clauses: Vec<_> = slots.iter().take(MAX_DESCRIBED_SLOTS).map(describe).collect();
    let (last, _) = slots.last()?;
    if slots.len() > MAX_DESCRIBED_SLOTS {
        clauses.push(say!(
            language,
            "goes on likewise up to slot {last}",
            "依此类推直到槽位 {last}"
        ));
    }
    let clauses = match language {
        Language::English => list(language, clauses),
        Language::Chinese => clauses.join("，"),
    };
    Some(say!(language, "It {clauses}.", "它{clauses}。"))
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
