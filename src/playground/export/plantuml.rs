//! Exports a run as a PlantUML sequence diagram.
//!
//! These diagrams have a single top-to-bottom order and instantaneous arrows, so a message is drawn
//! at the step where it is delivered or lost. Messages still in transit are drawn at the end.

use super::{RunReport, single_line};
use bivalent_protocols::diagram::trace::Fate;
use bivalent_wire::say;
use bivalent_wire::view::trace::{SectionKind, TraceSection};
use bivalent_wire::{EventMessage, EventView};
use std::fmt::Write;

/// An element of a sequence diagram.
enum DiagramItem {
    Arrow {
        from: u32,
        to: u32,
        outcome: Fate,
        is_dashed: bool,
        text: String,
    },
    /// A note over one process, or over all if `at` is `None`.
    Note {
        at: Option<u32>,
        text: String,
    },
    /// A block, a note or a mark of a trace.
    Section(TraceSection),
}

/// Returns the run as a PlantUML sequence diagram.
pub fn render_plantuml(report: &RunReport) -> String {
    let mut text = format!("@startuml\n' {}\n", report.view.link);
    put(&mut text, format_args!("title {}\n", escape_plantuml(&report.heading())));
    let is_plain =
        report.view.processes.iter().all(|it| it.name.chars().all(char::is_alphanumeric));
    let id = |p: u32| if is_plain { report.view.name(p) } else { format!("p{p}") };
    for process in &report.view.processes {
        let alias = if is_plain {
            String::new()
        } else {
            format!("\"{}\" as ", escape_plantuml(&process.name))
        };
        put(&mut text, format_args!("participant {alias}{}\n", id(process.id)));
    }
    let mut open_blocks = 0_usize;
    for part in items(report) {
        match part {
            DiagramItem::Arrow { from, to, outcome, is_dashed, text: what } => {
                let arrow = match outcome {
                    Fate::Delivered if is_dashed => "-->",
                    Fate::Delivered => "->",
                    Fate::Lost => "->x",
                    Fate::InFlight => "-->",
                };
                let from = id(from);
                let to = id(to);
                put(&mut text, format_args!("{from} {arrow} {to} : {}\n", escape_plantuml(&what)));
            }
            DiagramItem::Section(TraceSection { kind, text: what, .. }) => {
                let what = escape_plantuml(&what);
                let line = match kind {
                    SectionKind::Open | SectionKind::Shade(_) => {
                        open_blocks += 1;
                        format!("group {what}")
                    }
                    SectionKind::Branch => format!("else {what}"),
                    SectionKind::Close => {
                        open_blocks -= 1;
                        "end".to_owned()
                    }
                    SectionKind::Note(first, last) => {
                        format!("note over {}, {} : {what}", id(first), id(last))
                    }
                    // PlantUML restricts where these may stand.
                    SectionKind::Activate(_)
                    | SectionKind::Deactivate(_)
                    | SectionKind::Create(_)
                    | SectionKind::Destroy(_) => continue,
                };
                text.extend([line.trim_end(), "\n"]);
            }
            DiagramItem::Note { at, text: what } => {
                let index = at.map_or_else(|| "across".to_owned(), |p| format!("over {}", id(p)));
                put(&mut text, format_args!("note {index} : {}\n", escape_plantuml(&what)));
            }
        }
    }
    text + &"end\n".repeat(open_blocks) + "@enduml\n"
}

fn items(report: &RunReport) -> Vec<DiagramItem> {
    let mut parts = Vec::new();
    let mut sections = report.view.outline.sections.iter().peekable();
    for event in &report.events {
        parts.extend(event_items(report, event));
        while let Some(section) = sections.next_if(|section| section.after <= event.step) {
            parts.push(DiagramItem::Section(section.clone()));
        }
    }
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
            outcome: Fate::InFlight,
            is_dashed: true,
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
    let lost = event.sends.iter().filter_map(|message| arrow(report, step, message, true));
    let arrived = event.received.iter().filter_map(|message| arrow(report, step, message, false));
    let mut parts: Vec<DiagramItem> = arrived.collect();
    let note = |text| DiagramItem::Note { at: event.process, text };
    parts.extend(report.remarks(event).into_iter().map(note).chain(lost));
    if let Some(text) = report.note(step) {
        parts.push(DiagramItem::Note { at: None, text: report.numbered(step, text) });
    }
    parts
}

/// Returns the arrow of a message that was delivered or lost in this step. With `only_lost`,
/// returns `None` unless the message was lost.
fn arrow(
    report: &RunReport,
    step: u32,
    message: &EventMessage,
    only_lost: bool,
) -> Option<DiagramItem> {
    let EventMessage { from, to, lost, .. } = message;
    if only_lost && lost.is_none() {
        return None;
    }
    let text = report.describe_message(step, message);
    let outcome = if lost.is_some() { Fate::Lost } else { Fate::Delivered };
    let is_dashed = report.view.outline.arrow(&message.id).is_some_and(|style| style.is_dashed);
    Some(DiagramItem::Arrow { from: *from, to: *to, outcome, is_dashed, text })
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
