//! A figure as readable lines: the content of a fenced block of the language `bivalent`.
//!
//! ```text
//! block   = *( link / file / search / setting / caption / point / what-if ) [ trace / program ]  ; one item per line
//! file    = path ".py"
//! search  = "run: counterexample"
//! setting = word ":" value     ; a field of the figure without `fig-`, an attribute, or a field of the link
//! caption = ( step / "end" / words / quoted-text ) ":" text
//! point   = "point at" caption  ; a note at an event of the diagram
//! what-if = "what if:" question *( indent ( "after:" step / "link:" link / field ":" value / ( step / "end" ) ":" text ) )
//! trace   = a Mermaid sequence diagram
//! program = "program:" newline source
//! ```
//!
//! The engine rewrites a block with any other notation to this form before it is parsed.

mod bare;
mod parse;
mod pending;
mod settings;
mod write;

pub use bare::{FixComment, Subject, first_comment, is_bare_program, starts_function};
pub use parse::{own_keys, unknown_setting};
pub use pending::{CaptionLine, FieldLine, Pending, ProgramLine, ProgramSource, StepName};
pub use settings::{
    is_key, is_numbered, is_setting, key_and_value, leading_settings, mark_items, plain_key,
    starts_with_settings,
};
pub use write::{fenced, what_if_lines};

use crate::link::figure::Figure;
use crate::link::fragment::{self, LinkEncoding, LinkFragment};
use crate::words::{Language, LocalizedError};
use crate::{ColourTheme, without_question};

/// The key and the value of the line with which steps without a written caption keep their
/// generated one.
pub const KEEP_CAPTIONS: (&str, &str) = ("other captions", "generated");
/// The words before the step of a note at an event.
pub const POINT_AT: &str = "point at";
const WHAT_IF: &str = "what if";
/// The key of the line that makes the figure a comparison.
const COMPARE: &str = "compare";
/// The key of a what-if's fork.
const AFTER: &str = "after";
/// The key of the caption of the last step.
const END: &str = "end";
/// The key of the line after which the block is a program.
const PROGRAM: &str = "program";
/// The protocol that replays a trace, and the parameter that holds it.
const TRACE: (&str, &str) = ("diagram", "text");
/// The separators in a list. An item percent-encodes them.
const SEPARATORS: [char; 3] = [',', '，', '、'];

/// An attribute of the element `<bivalent-run>`. A flag has an empty value.
pub type Attribute = (&'static str, String);

/// The content of a block. `Display` writes the text that [`Block::parse`] reads, except for the
/// pending lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// The address before the link's fragment; empty if there is none.
    pub address: String,
    pub figure: Figure,
    pub attributes: Vec<Attribute>,
    pub trace: Option<String>,
    pub pending: Pending,
    protocol: String,
    is_packed: bool,
    /// The link's fields without the figure and the trace, as `key=value`.
    fields: Vec<String>,
    /// The link's encoded question, with its separator.
    question: String,
}

/// The positions of a block's parts, as lines counted from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BlockLines {
    pub link: Option<usize>,
    pub trace: Option<usize>,
    /// The key of each setting, the step of each caption and the question of each what-if.
    pub items: Vec<(String, usize)>,
}

impl BlockLines {
    /// Returns the line of the first matching item, or else that of the link or the trace.
    pub fn line_of(&self, matches: impl Fn(&str) -> bool) -> usize {
        let item = self.items.iter().find(|(key, _)| matches(key));
        item.map(|(_, line)| *line).or(self.link).or(self.trace).unwrap_or(0)
    }
}

/// An error in a block. Line 0 stands for the whole block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockError {
    pub line: usize,
    pub message: String,
}

impl Block {
    /// Returns the block of a link.
    ///
    /// # Errors
    /// Returns the reason why the link or a field of its figure cannot be read.
    pub fn of_link(link: &str, language: Language) -> Result<Self, String> {
        let fragment = LinkFragment::read(link).map_err(|error| error.explain(language))?;
        let mut block = Self {
            address: fragment::unseal(link).split_once('#').unwrap_or_default().0.to_owned(),
            protocol: fragment.name().to_owned(),
            is_packed: fragment.form == LinkEncoding::Packed,
            question: link[without_question(link).len()..].replacen('?', "&", 1),
            ..Self::default()
        };
        for (key, value) in fragment.fields() {
            let trace = ((fragment.name(), key) == TRACE).then(|| fragment::unpack(value).ok());
            if Figure::has_field(key) {
                block.figure.set(key, value).map_err(|error| error.explain(language))?;
            } else if let Some(trace) = trace.flatten().filter(|text| starts_trace(text)) {
                block.trace = Some(trace.trim().to_owned());
            } else {
                block.fields.push(format!("{key}={value}"));
            }
        }
        if block.trace.is_some() {
            // Digests would report each edit of the trace as a different replay.
            block.fields.retain(|field| !field.starts_with("d="));
        }
        Ok(block)
    }

    /// Returns the fragment of the link that opens the figure.
    pub fn link(&self) -> String {
        let trace = self.trace.iter().map(|text| format!("{}={}", TRACE.1, fragment::pack(text)));
        let fields = trace.chain(self.fields.iter().cloned()).chain(self.figure.fields());
        self.fragment(&fields.collect::<Vec<_>>())
    }

    /// Replaces the run by that of another link. The figure stays.
    ///
    /// # Errors
    /// Returns the reason why the link cannot be read.
    pub fn set_run(&mut self, link: &str, language: Language) -> Result<(), String> {
        let Self { protocol, is_packed, fields, trace, .. } = Self::of_link(link, language)?;
        (self.protocol, self.is_packed, self.fields, self.trace) =
            (protocol, is_packed, fields, trace);
        Ok(())
    }

    /// Sets a field of the link, or removes it if `value` is empty. The digests no longer apply.
    pub fn set_link_field(&mut self, key: &str, value: &str) {
        let prefix = format!("{key}=");
        self.fields.retain(|field| !field.starts_with("d="));
        // The order stays, because a program's code must precede its settings.
        match self.fields.iter().position(|field| field.starts_with(&prefix)) {
            Some(index) if value.is_empty() => drop(self.fields.remove(index)),
            Some(index) => self.fields[index] = prefix + value,
            None if value.is_empty() => {}
            None => self.fields.push(prefix + value),
        }
    }

    /// True if the link is compressed, and so abbreviates its interventions.
    pub fn is_packed(&self) -> bool {
        self.is_packed
    }

    /// True if the link asks a question or sets a task.
    pub fn has_question(&self) -> bool {
        !self.question.is_empty()
    }

    /// Returns the step at which the link opens, if it names one. An appended field counts.
    pub fn at(&self) -> Option<u32> {
        self.fields.iter().rev().find_map(|field| field.strip_prefix("at=")?.parse().ok())
    }

    /// Removes the step at which the link opens, so that the figure lasts as long as its script.
    pub fn remove_at(&mut self) {
        self.fields.retain(|field| !field.starts_with("at="));
    }

    /// Returns the value of an attribute.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }

    /// Returns the theme that the block names, or else `default`.
    pub fn theme_or(&self, default: ColourTheme) -> ColourTheme {
        match self.attribute("theme") {
            Some("dark") => ColourTheme::Dark,
            Some("light") => ColourTheme::Light,
            _ => default,
        }
    }

    /// Returns the language that the block names, or else `default`.
    pub fn language_or(&self, default: Language) -> Language {
        match self.attribute("lang") {
            Some("en") => Language::English,
            Some(_) => Language::Chinese,
            None => default,
        }
    }

    fn fragment(&self, fields: &[String]) -> String {
        let form = if self.is_packed { LinkEncoding::Packed } else { LinkEncoding::Readable };
        fragment::write(form, &self.protocol, fields) + &self.question
    }
}

/// Returns the link in a trimmed line that is one.
pub fn link_in(line: &str) -> Option<&str> {
    let text = line.trim_prefix("link:").trim_start();
    let starts = ["#v1", "v1/", "v1z/", "http://", "https://", "file://"];
    let has_other_version = text.starts_with("#v") && text.contains('/');
    (has_other_version || starts.iter().any(|start| text.starts_with(start))).then_some(text)
}

/// True for the line `program:`.
pub fn starts_program(line: &str) -> bool {
    let key = line.trim().strip_suffix([':', '：']);
    key.is_some_and(|key| key.trim_end().eq_ignore_ascii_case(PROGRAM))
}

/// Returns the path in a line that names a program's file, with or without `program:`.
pub fn program_file(line: &str) -> Option<&str> {
    let path = match line.split_once([':', '：']) {
        Some((key, path)) if key.trim().eq_ignore_ascii_case(PROGRAM) => path.trim(),
        Some(_) => return None,
        None => line.trim(),
    };
    path.rsplit_once('.').is_some_and(|(_, end)| end.eq_ignore_ascii_case("py")).then_some(path)
}

/// True if `text` starts like a Mermaid diagram: with its keyword, front matter or a comment.
fn starts_trace(text: &str) -> bool {
    let beginning = |start: &str| text.trim_start().get(..start.len());
    let starts_with = |start| beginning(start).is_some_and(|it| it.eq_ignore_ascii_case(start));
    ["sequenceDiagram", "---", "%%"].into_iter().any(starts_with)
}
