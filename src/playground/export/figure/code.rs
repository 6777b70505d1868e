//! The source of a program, as the player's tab *Code* shows it.

use crate::session::packed_program;
use bivalent_protocols::python;
use bivalent_wire::link::fragment::unpack;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::Language;
use serde::Serialize;

#[derive(Serialize)]
pub struct CodeLine {
    text: String,
    role: LineRole,
}

impl CodeLine {
    pub fn is_marked(&self) -> bool {
        matches!(self.role, LineRole::Marked)
    }
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum LineRole {
    /// The line depends on a setting that the what-if changes.
    Marked,
    Plain,
    Folded,
}

/// Returns the lines of the link's program; none if it has no program.
pub fn lines(link: &str, what_if: Option<&WhatIf>, language: Language) -> Vec<CodeLine> {
    let Some(code) = packed_program(link) else { return Vec::new() };
    let changes = what_if.iter().flat_map(|what_if| &what_if.changes);
    let excerpt = python::excerpt(&code, &changes.map(|(key, _)| key.as_str()).collect::<Vec<_>>());
    let line = |(number, text): (u32, &str)| CodeLine {
        text: text.to_owned(),
        role: if excerpt.marked.contains(&number) {
            LineRole::Marked
        } else if excerpt.marked.is_empty() || excerpt.context.contains(&number) {
            LineRole::Plain
        } else {
            LineRole::Folded
        },
    };
    let source = python::source_in_language(&unpack(&code).unwrap_or_default(), language);
    (1..).zip(source.trim_end().lines()).map(line).collect()
}
