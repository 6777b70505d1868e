//! Exports a run as a Mermaid or PlantUML sequence diagram.
//!
//! These diagrams have a single top-to-bottom order and instantaneous arrows, so a message is drawn
//! at the step where it is delivered or lost. Messages still in transit are drawn at the end.

use super::{RunReport, single_line};
use bivalent_wire::say;
use bivalent_wire::{EventMessage, EventView};
use std::fmt::Write;

/// Whether the message that an arrow represents was delivered, was lost or is still in transit.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ArrowOutcome {
    Delivered,
    Lost,
    InTransit,
}

/// An element of a sequence diagram.
enum DiagramItem {
    Arrow {
        from: u32,
        to: u32,
        outcome: ArrowOutcome,
        text: String,
    },
    /// A note over one process, or over all if `at` is `None`.
    Note {
        at: Option<u32>,
        text: String,
    },
}

/// Returns the run as a Mermaid sequence diagram.
pub fn render_mermaid(report: &RunReport) -> String {
    let mut text = format!("%% {}\nsequenceDiagram\n", report.view.link);
    put(&mut text, format_args!("  title {}\n", escape_mermaid(&report.heading())));
    for process in &report.view.processes {
        put(&mut text, format_args!("  participant {}\n", process.name));
    }
    for part in items(report) {
        match part {
            DiagramItem::Arrow { from, to, outcome, text: what } => {
                let arrow = match outcome {
                    ArrowOutcome::Delivered => "->>",
                    ArrowOutcome::Lost => "-x",
                    ArrowOutcome::InTransit => "--)",
                };
                let from = report.view.name(from);
                let to = report.view.name(to);
                put(&mut text, format_args!("  {from}{arrow}{to}: {}\n", escape_mermaid(&what)));
            }
            DiagramItem::Note { at, text: what } => {
                let over = at.map_or_else(|| span_of_all(report), |p| report.view.name(p));
                put(&mut text, format_args!("  Note over {over}: {}\n", escape_mermaid(&what)));
            }
        }
    }
    text
}

/// Returns the run as a PlantUML sequence diagram.
pub fn render_plantuml(report: &RunReport) -> String {
    let mut text = format!("@startuml\n' {}\n", report.view.link);
    put(&mut text, format_args!("title {}\n", escape_plantuml(&report.heading())));
    for process in &report.view.processes {
        put(&mut text, format_args!("participant {}\n", process.name));
    }
    for part in items(report) {
        match part {
            DiagramItem::Arrow { from, to, outcome, text: what } => {
                let arrow = match outcome {
                    ArrowOutcome::Delivered => "->",
                    ArrowOutcome::Lost => "->x",
                    ArrowOutcome::InTransit => "-->",
                };
                let from = report.view.name(from);
                let to = report.view.name(to);
                put(&mut text, format_args!("{from} {arrow} {to} : {}\n", escape_plantuml(&what)));
            }
            DiagramItem::Note { at, text: what } => {
                let index = at.map_or_else(
                    || "across".to_owned(),
                    |p| format!("over {}", report.view.name(p)),
                );
                put(&mut text, format_args!("note {index} : {}\n", escape_plantuml(&what)));
            }
        }
    }
    text + "@enduml\n"
}

fn items(report: &RunReport) -> Vec<DiagramItem> {
    let mut parts: Vec<DiagramItem> =
        report.events.iter().flat_map(|event| event_items(report, event)).collect();
    parts.extend(report.view.messages.iter().map(|message| {
        let title = &message.title;
        let text = &message.text;
        let text = say!(
            report.language,
            "{title} ({text}), still in flight",
            "{title}（{text}），仍在途中",
        );
        DiagramItem::Arrow {
            from: message.from,
            to: message.to,
            outcome: ArrowOutcome::InTransit,
            text,
        }
    }));
    let more = report.view.unlisted();
    if more > 0 {
        let text = say!(report.language, "{more} more in flight", "另有 {more} 条在途中");
        parts.push(DiagramItem::Note { at: None, text });
    }
    parts
}

fn event_items(report: &RunReport, event: &EventView) -> Vec<DiagramItem> {
    let step = event.step;
    let lost = event.sends.iter().filter_map(|passage| arrow(report, step, passage, true));
    let arrived = event.received.iter().filter_map(|passage| arrow(report, step, passage, false));
    let mut parts: Vec<DiagramItem> = arrived.collect();
    if event.received.is_none() {
        parts.push(DiagramItem::Note {
            at: event.process,
            text: numbered(report, step, &event.text),
        });
    }
    parts.extend(lost);
    let note = |text| DiagramItem::Note { at: event.process, text };
    if let (Some(value), true) = (event.decided, event.received.is_some()) {
        let value = report.view.value_name(value);
        parts.push(note(say!(report.language, "{step}: decides {value}", "{step}：决定 {value}")));
    }
    if let (Some(why), true) = (&event.ignored, event.received.is_some()) {
        parts.push(note(say!(report.language, "{step}: ignored, {why}", "{step}：忽略，{why}")));
    }
    if let Some(text) = report.note(step) {
        parts.push(DiagramItem::Note { at: None, text: numbered(report, step, text) });
    }
    parts
}

/// Prefixes a text with its step number.
fn numbered(report: &RunReport, step: u32, text: &str) -> String {
    say!(report.language, "{step}: {text}", "{step}：{text}")
}

/// Returns the arrow of a message that was delivered or lost in this step. With `only_lost`,
/// returns `None` unless the message was lost.
fn arrow(
    report: &RunReport,
    step: u32,
    passage: &EventMessage,
    only_lost: bool,
) -> Option<DiagramItem> {
    let EventMessage { from, to, kind, text, lost, .. } = passage;
    if only_lost && lost.is_none() {
        return None;
    }
    let kind = report.kind_title(kind);
    let mut text = say!(report.language, "{step}: {kind} ({text})", "{step}：{kind}（{text}）");
    if let Some(why) = lost {
        text += &say!(report.language, ", {why}", "，{why}");
    }
    let outcome = if lost.is_some() { ArrowOutcome::Lost } else { ArrowOutcome::Delivered };
    Some(DiagramItem::Arrow { from: *from, to: *to, outcome, text })
}

/// Returns the names of the first and the last process, for a note that spans all of them.
fn span_of_all(report: &RunReport) -> String {
    let processes = &report.view.processes;
    let names: Vec<&str> =
        processes.first().into_iter().chain(processes.last()).map(|p| p.name.as_str()).collect();
    if processes.len() < 2 { names[..1.min(names.len())].concat() } else { names.join(",") }
}

/// Escapes text for Mermaid, replacing terminators and markup characters with numeric codes.
fn escape_mermaid(text: &str) -> String {
    // After these words and a colon, Mermaid treats `;` as the end of a style and drops it.
    let is_style = text.contains("style") || text.contains("classDef");
    let special = |c| {
        matches!(c, '#' | ';' | '%' | '<' | '>' | '&' | '"' | '`' | '\\') || is_style && c == ':'
    };
    escape_with(text, special, |code| format!("#{code};"))
}

/// Escapes text for PlantUML, replacing markup and variable characters with numeric codes.
fn escape_plantuml(text: &str) -> String {
    let special = |c| {
        matches!(
            c,
            '<' | '>'
                | '~'
                | '\\'
                | '%'
                | '&'
                | '*'
                | '_'
                | '/'
                | '"'
                | '$'
                | '!'
                | '='
                | '|'
                | '['
                | ']'
                | '\''
                | '#'
        )
    };
    // Two hyphens would strike out what follows.
    escape_with(text, special, |code| format!("<U+{code:04X}>")).replace("--", "-<U+002D>")
}

fn escape_with(text: &str, special: impl Fn(char) -> bool, code: impl Fn(u32) -> String) -> String {
    let mut coded = String::with_capacity(text.len());
    for c in single_line(text).chars() {
        if special(c) { coded += &code(c.into()) } else { coded.push(c) }
    }
    coded
}

/// Appends formatted text to a string, which cannot fail.
fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}
