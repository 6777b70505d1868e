//! Exports a run as a Mermaid or PlantUML sequence diagram.
//!
//! These diagrams have a single top-to-bottom order and instantaneous arrows, so a message is drawn
//! at the step where it is delivered or lost. Messages still in transit are drawn at the end.

use super::{Told, line};
use bivalent_wire::say;
use bivalent_wire::{EventView, Passage};
use std::fmt::Write;

/// The outcome of the message that an arrow stands for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Arrives,
    Lost,
    UnderWay,
}

/// An element of a sequence diagram.
enum Part {
    Arrow {
        from: u32,
        to: u32,
        fate: Fate,
        text: String,
    },
    /// A note over one process, or over all if `at` is `None`.
    Note {
        at: Option<u32>,
        text: String,
    },
}

/// Returns the run as a Mermaid sequence diagram.
pub fn mermaid(told: &Told) -> String {
    let mut text = format!("%% {}\nsequenceDiagram\n", told.view.link);
    put(&mut text, format_args!("  title {}\n", plain(&told.heading())));
    for process in &told.view.processes {
        put(&mut text, format_args!("  participant {}\n", process.name));
    }
    for part in parts(told) {
        match part {
            Part::Arrow { from, to, fate, text: what } => {
                let arrow = match fate {
                    Fate::Arrives => "->>",
                    Fate::Lost => "-x",
                    Fate::UnderWay => "--)",
                };
                let (from, to) = (told.view.name(from), told.view.name(to));
                put(&mut text, format_args!("  {from}{arrow}{to}: {}\n", plain(&what)));
            }
            Part::Note { at, text: what } => {
                let over = at.map_or_else(|| all(told), |p| told.view.name(p));
                put(&mut text, format_args!("  Note over {over}: {}\n", plain(&what)));
            }
        }
    }
    text
}

/// Returns the run as a PlantUML sequence diagram.
pub fn plantuml(told: &Told) -> String {
    let mut text = format!("@startuml\n' {}\n", told.view.link);
    put(&mut text, format_args!("title {}\n", coded(&told.heading())));
    for process in &told.view.processes {
        put(&mut text, format_args!("participant {}\n", process.name));
    }
    for part in parts(told) {
        match part {
            Part::Arrow { from, to, fate, text: what } => {
                let arrow = match fate {
                    Fate::Arrives => "->",
                    Fate::Lost => "->x",
                    Fate::UnderWay => "-->",
                };
                let (from, to) = (told.view.name(from), told.view.name(to));
                put(&mut text, format_args!("{from} {arrow} {to} : {}\n", coded(&what)));
            }
            Part::Note { at, text: what } => {
                let place = at
                    .map_or_else(|| "across".to_owned(), |p| format!("over {}", told.view.name(p)));
                put(&mut text, format_args!("note {place} : {}\n", coded(&what)));
            }
        }
    }
    text + "@enduml\n"
}

fn parts(told: &Told) -> Vec<Part> {
    let mut parts: Vec<Part> = told.events.iter().flat_map(|event| of_event(told, event)).collect();
    parts.extend(told.view.messages.iter().map(|message| {
        let (title, text) = (&message.title, &message.text);
        let text = say!(
            told.language,
            "{title} ({text}), still in flight",
            "{title}（{text}），仍在途中",
        );
        Part::Arrow { from: message.from, to: message.to, fate: Fate::UnderWay, text }
    }));
    let more = told.view.unlisted();
    if more > 0 {
        let text = say!(told.language, "{more} more in flight", "另有 {more} 条在途中");
        parts.push(Part::Note { at: None, text });
    }
    parts
}

fn of_event(told: &Told, event: &EventView) -> Vec<Part> {
    let step = event.step;
    let lost = event.sends.iter().filter_map(|passage| arrow(told, step, passage, true));
    let arrived = event.received.iter().filter_map(|passage| arrow(told, step, passage, false));
    let mut parts: Vec<Part> = arrived.collect();
    if event.received.is_none() {
        parts.push(Part::Note { at: event.process, text: numbered(told, step, &event.text) });
    }
    parts.extend(lost);
    let note = |text| Part::Note { at: event.process, text };
    if let (Some(value), true) = (event.decided, event.received.is_some()) {
        parts.push(note(say!(told.language, "{step}: decides {value}", "{step}：决定 {value}")));
    }
    if let (Some(why), true) = (&event.ignored, event.received.is_some()) {
        parts.push(note(say!(told.language, "{step}: ignored, {why}", "{step}：忽略，{why}")));
    }
    if let Some(text) = told.note(step) {
        parts.push(Part::Note { at: None, text: numbered(told, step, text) });
    }
    parts
}

/// Prefixes a text with its step number.
fn numbered(told: &Told, step: u32, text: &str) -> String {
    say!(told.language, "{step}: {text}", "{step}：{text}")
}

/// Returns the arrow of a message that was delivered or lost in this step. With `only_lost`,
/// returns `None` unless the message was lost.
fn arrow(told: &Told, step: u32, passage: &Passage, only_lost: bool) -> Option<Part> {
    let Passage { from, to, kind, text, lost, .. } = passage;
    if only_lost && lost.is_none() {
        return None;
    }
    let kind = told.kind(kind);
    let mut text = say!(told.language, "{step}: {kind} ({text})", "{step}：{kind}（{text}）");
    if let Some(why) = lost {
        text += &say!(told.language, ", {why}", "，{why}");
    }
    let fate = if lost.is_some() { Fate::Lost } else { Fate::Arrives };
    Some(Part::Arrow { from: *from, to: *to, fate, text })
}

/// Returns the names of the first and the last process, for a note that spans all of them.
fn all(told: &Told) -> String {
    let processes = &told.view.processes;
    let names: Vec<&str> =
        processes.first().into_iter().chain(processes.last()).map(|p| p.name.as_str()).collect();
    if processes.len() < 2 { names[..1.min(names.len())].concat() } else { names.join(",") }
}

/// Escapes text for Mermaid, replacing terminators and markup characters with numeric codes.
fn plain(text: &str) -> String {
    // After these words and a colon, Mermaid treats `;` as the end of a style and drops it.
    let is_style = text.contains("style") || text.contains("classDef");
    let special = |c| {
        matches!(c, '#' | ';' | '%' | '<' | '>' | '&' | '"' | '`' | '\\') || is_style && c == ':'
    };
    coded_with(text, special, |code| format!("#{code};"))
}

/// Escapes text for PlantUML, replacing markup and variable characters with numeric codes.
fn coded(text: &str) -> String {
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
    coded_with(text, special, |code| format!("<U+{code:04X}>")).replace("--", "-<U+002D>")
}

fn coded_with(text: &str, special: impl Fn(char) -> bool, code: impl Fn(u32) -> String) -> String {
    let mut coded = String::with_capacity(text.len());
    for c in line(text).chars() {
        if special(c) { coded += &code(c.into()) } else { coded.push(c) }
    }
    coded
}

/// Appends formatted text to a string, which cannot fail.
fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}
