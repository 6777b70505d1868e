//! Writes a block.

use super::{AFTER, Block, LISTS, SEPARATORS, WHAT_IF};
use crate::figure::{decode, encode};
use std::fmt;

impl Block {
    /// Returns the block with its fences, as Markdown.
    pub fn fenced(&self) -> String {
        let text = self.to_string();
        let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
        let fence = "`".repeat(longest.max(2) + 1);
        format!("{fence}bivalent\n{text}{fence}\n")
    }
}

impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}{}", self.address, self.fragment(&self.fields))?;
        let fields = self.figure.fields();
        let settings = fields.iter().filter_map(|it| it.strip_prefix("fig-")?.split_once('='));
        let (heading, others): (Vec<_>, Vec<_>) =
            settings.partition(|(key, _)| ["title", "about"].contains(key));
        for (key, value) in heading.into_iter().chain(others) {
            match key {
                "if" if value.is_empty() => item(f, "", WHAT_IF, "")?,
                "if" => {}
                "loop" => item(f, "", key, "yes")?,
                _ if LISTS.contains(&key) => item(f, "", key, &list(value))?,
                _ => item(f, "", key, &plain(value))?,
            }
        }
        for (name, value) in &self.attributes {
            item(f, "", name, if value.is_empty() { "yes" } else { value })?;
        }
        for caption in &self.figure.captions {
            item(f, "", &caption.step.to_string(), &caption.text)?;
        }
        for what_if in self.figure.what_ifs.iter().flatten() {
            item(f, "", WHAT_IF, &what_if.question)?;
            item(f, "  ", AFTER, &what_if.fork.to_string())?;
            for (key, value) in &what_if.changes {
                if key != "notes" {
                    item(f, "  ", key, value)?;
                    continue;
                }
                for (step, text) in value.split(';').filter_map(|note| note.split_once(':')) {
                    item(f, "  ", step, &plain(text))?;
                }
            }
        }
        self.trace.iter().try_for_each(|trace| writeln!(f, "{trace}"))
    }
}

fn item(f: &mut fmt::Formatter<'_>, indent: &str, key: &str, value: &str) -> fmt::Result {
    writeln!(f, "{indent}{key}:{}{value}", if value.is_empty() { "" } else { " " })
}

fn plain(encoded: &str) -> String {
    decode(encoded, usize::MAX).unwrap_or_default()
}

/// Decodes a list, except for the characters that would be misread.
fn list(encoded: &str) -> String {
    let escape = |c: char| match ['%', '：'].contains(&c) || SEPARATORS.contains(&c) {
        true => encode(&c.to_string()),
        false => c.to_string(),
    };
    let items = encoded.split(',').map(|item| plain(item).chars().map(escape).collect());
    items.collect::<Vec<String>>().join(", ")
}
