//! The messages of a diagram in words, for screen readers.

use crate::diagram::layout::{ArrowEnd, DiagramInput};
use crate::scene::labels::message_kind_label;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, join_chinese};
use bivalent_wire::{EventMessage, RunView, say};
use std::collections::BTreeMap;

/// The maximum number of messages that are listed. The others are counted.
const MAX_LISTED: usize = 30;

/// An arrow in words, with its sender and receiver.
#[derive(Clone, Debug, PartialEq)]
pub struct DescribedArrow {
    /// The step that sends its message.
    pub step: u32,
    pub text: String,
}

/// Describes each arrow, in the order of sending.
pub fn describe_all(run: DiagramInput<'_>, language: Language) -> Vec<DescribedArrow> {
    // The last mention of a message has the content that arrived, even if that was forged.
    let mut messages = BTreeMap::new();
    for (_, event) in run.events.range(run.cache.planned_steps.clone()) {
        for message in event.sends.iter().chain(&event.received) {
            messages.insert(message.id.as_str(), message);
        }
    }

    let arrows = run.cache.plan.arrows.iter();
    let mut drawn: Vec<(&EventMessage, ArrowEnd)> =
        arrows.filter_map(|arrow| Some((*messages.get(arrow.id.as_str())?, arrow.end))).collect();
    drawn.compact_sort_by_key(|(message, _)| message.sent_step);

    let described = |(message, end): (&EventMessage, ArrowEnd)| DescribedArrow {
        step: message.sent_step,
        text: describe(run.view, message, end, language),
    };
    drawn.into_iter().map(described).collect()
}

/// Lists the first arrows, and counts the others.
pub fn list_arrows(arrows: &[DescribedArrow], language: Language) -> Vec<String> {
    let mut lines: Vec<String> = arrows.iter().take(MAX_LISTED).map(|it| it.text.clone()).collect();
    if let more @ 1.. = arrows.len() - lines.len() {
        lines.push(say!(language, "and {more} more", "另有 {more} 条消息"));
    }
    lines
}

fn describe(view: &RunView, message: &EventMessage, end: ArrowEnd, language: Language) -> String {
    let (from, to) = (view.name(message.from), view.name(message.to));
    let way = match end {
        ArrowEnd::Arrives => say!(language, "{from} to {to}", "{from} 发给 {to}"),
        ArrowEnd::LostAtReceiver | ArrowEnd::LostInTransit => {
            say!(language, "{from} to {to}, lost", "{from} 发给 {to}（丢失）")
        }
        ArrowEnd::InTransit(_) => {
            say!(language, "{from} to {to}, not delivered", "{from} 发给 {to}（尚未送达）")
        }
    };
    let way = join_chinese(&way);

    let content = match view.kinds.iter().find(|(kind, _)| *kind == message.kind) {
        // The kind of a trace's message is only a word of its text.
        Some((_, title)) if view.trace.is_none() => format!("{title} {}", message.text),
        _ => message.text.clone(),
    };
    let content = message_kind_label(language, content.trim(), message.forged);
    if content.is_empty() { way } else { say!(language, "{way}: {content}", "{way}：{content}") }
}
