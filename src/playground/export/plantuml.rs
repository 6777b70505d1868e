//! Exports a run as a PlantUML sequence diagram.
//!
//! These diagrams have a single top-to-bottom order and instantaneous arrows, so a message is drawn
//! at the step where it is delivered or lost. Messages still in transit are drawn at the end.

use super::{RunReport, single_line};
use bivalent_wire::say;
use bivalent_wire::view::trace::{SectionKind, TraceSection};
use bivalent_wire::{EventMessage, EventView};

/// The characters of PlantUML's markup and variables.
const SPECIAL_CHARS: &str = r##"<>~\%&*_/"$!=|[]'#"##;

/// Returns the run as a PlantUML sequence diagram.
pub fn render_plantuml(report: &RunReport) -> String {
    let RunReport { view, events, language, .. } = report;
    let mut diagram = Diagram::new(report);
    diagram.add_participants();

    let mut sections = view.outline.sections.iter().peekable();
    for event in events {
        diagram.add_event(event);
        while let Some(section) = sections.next_if(|section| section.after <= event.step) {
            diagram.add_section(section);
        }
    }

    for message in &view.messages {
        let (title, text) = (&message.title, &message.text);
        let label =
            say!(*language, "{title} ({text}), still in flight", "{title}（{text}），仍在途中");
        diagram.add_arrow(message.from, "-->", message.to, &label);
    }
    let more = view.unlisted();
    if more > 0 {
        diagram.add_note(None, &say!(*language, "{more} more in flight", "另有 {more} 条在途中"));
    }

    diagram.text + &"end\n".repeat(diagram.open_blocks) + "@enduml\n"
}

/// A diagram that is being written.
struct Diagram<'a> {
    report: &'a RunReport,
    /// True if the names of all processes can serve as identifiers.
    has_plain_names: bool,
    open_blocks: usize,
    text: String,
}

impl<'a> Diagram<'a> {
    fn new(report: &'a RunReport) -> Self {
        let has_plain_names =
            report.view.processes.iter().all(|it| it.name.chars().all(char::is_alphanumeric));
        let (link, title) = (&report.view.link, escape(&report.heading()));
        let text = format!("@startuml\n' {link}\ntitle {title}\n");
        Self { report, has_plain_names, open_blocks: 0, text }
    }

    fn id(&self, p: u32) -> String {
        if self.has_plain_names { self.report.view.name(p) } else { format!("p{p}") }
    }

    fn add_participants(&mut self) {
        for process in &self.report.view.processes {
            let id = self.id(process.id);
            self.text += &match self.has_plain_names {
                true => format!("participant {id}\n"),
                false => format!("participant \"{}\" as {id}\n", escape(&process.name)),
            };
        }
    }

    fn add_event(&mut self, event: &EventView) {
        let (report, step) = (self.report, event.step);
        if let Some(message) = &event.received {
            self.add_message(step, message);
        }
        for remark in report.remarks(event) {
            self.add_note(event.process, &remark);
        }
        for message in event.sends.iter().filter(|message| message.lost.is_some()) {
            self.add_message(step, message);
        }
        if let Some(note) = report.note(step) {
            self.add_note(None, &report.numbered(step, note));
        }
    }

    /// Adds the arrow of a message that is delivered or lost in `step`.
    fn add_message(&mut self, step: u32, message: &EventMessage) {
        let arrow = match self.report.view.outline.arrow(&message.id) {
            _ if message.lost.is_some() => "->x",
            Some(style) if style.is_dashed => "-->",
            _ => "->",
        };
        let label = self.report.describe_message(step, message);
        self.add_arrow(message.from, arrow, message.to, &label);
    }

    fn add_arrow(&mut self, from: u32, arrow: &str, to: u32, label: &str) {
        self.text += &format!("{} {arrow} {} : {}\n", self.id(from), self.id(to), escape(label));
    }

    /// Adds a note over one process, or over all if `at` is `None`.
    fn add_note(&mut self, at: Option<u32>, text: &str) {
        let place = at.map_or_else(|| "across".to_owned(), |p| format!("over {}", self.id(p)));
        self.text += &format!("note {place} : {}\n", escape(text));
    }

    /// Adds a block, a note or a mark of a trace.
    fn add_section(&mut self, section: &TraceSection) {
        let text = escape(&section.text);
        let line = match section.kind {
            SectionKind::Open | SectionKind::Shade(_) => {
                self.open_blocks += 1;
                format!("group {text}")
            }
            SectionKind::Branch => format!("else {text}"),
            SectionKind::Close => {
                self.open_blocks -= 1;
                "end".to_owned()
            }
            SectionKind::Note(first, last) => {
                format!("note over {}, {} : {text}", self.id(first), self.id(last))
            }
            // PlantUML restricts where these may stand.
            SectionKind::Activate(_)
            | SectionKind::Deactivate(_)
            | SectionKind::Create(_)
            | SectionKind::Destroy(_) => return,
        };
        self.text.extend([line.trim_end(), "\n"]);
    }
}

/// Escapes text for PlantUML, replacing markup and variable characters with numeric codes.
fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in single_line(text).chars() {
        match SPECIAL_CHARS.contains(c) {
            true => escaped += &format!("<U+{:04X}>", u32::from(c)),
            false => escaped.push(c),
        }
    }
    // Two hyphens would strike out what follows.
    escaped.replace("--", "-<U+002D>")
}
