//! The verdicts on the fixes of a program, as `explore` and `markdown` print them.

use bivalent_playground::export::fix_verdicts;
use bivalent_wire::link::block::BlockLines;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::JudgedFix;
use bivalent_wire::words::{Language, join_sentences};
use bivalent_wire::{VerdictStatus, say};
use serde::Serialize;

#[derive(Serialize)]
pub struct FixVerdict {
    pub label: String,
    pub line: usize,
    pub status: VerdictStatus,
    /// The result, with the assumptions of a tick or the reason for a question mark.
    #[serde(rename = "told")]
    pub description: String,
    /// The run that the fix's figure plays.
    pub link: Option<String>,
}

impl FixVerdict {
    /// Returns the verdicts in the link of a block that follows the line `offset` of its file.
    pub fn all(link: &str, lines: &BlockLines, offset: usize, language: Language) -> Vec<Self> {
        let what_ifs = Figure::of_link(link).what_ifs.unwrap_or_default();
        let link_of = |label: &str| {
            let what_if = what_ifs.iter().find(|what_if| what_if.question == label)?;
            Some(what_if.link(&LinkFragment::read(link).ok()?))
        };
        let verdict = |(label, fix): (String, JudgedFix)| {
            let detail = match fix.status {
                VerdictStatus::Holds => fix.bounds.as_str(),
                VerdictStatus::Violated => fix.broken.as_str(),
                _ => fix.text.as_str(),
            };
            let description = join_sentences(&[&fix.headline, detail, &fix.difference], language);
            Self {
                line: offset + lines.line_of(|key| key == label),
                link: link_of(&label),
                label,
                status: fix.status,
                description,
            }
        };
        fix_verdicts(link, language).into_iter().map(verdict).collect()
    }

    /// Formats the verdict as a line about the file `name`.
    pub fn format(&self, name: &str, language: Language) -> String {
        let Self { label, line, status, description, .. } = self;
        let mark = match status {
            VerdictStatus::Holds => '✓',
            VerdictStatus::Violated => '✗',
            _ => '?',
        };
        let verdict =
            say!(language, "{mark} {label}: {description}", "{mark} {label}：{description}");
        super::text::replace_controls(&format!("{name}:{line}: {verdict}")) + "\n"
    }
}
