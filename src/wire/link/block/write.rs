//! Writes a block.

use super::{AFTER, Block, POINT_AT, PROGRAM, SEPARATORS, WHAT_IF};
use crate::link::figure::{LineForm, SETTINGS, decode, encode};
use crate::link::what_if::{OWN_LINK, WhatIf};
use std::fmt;

/// Puts the text of a block between fences, as Markdown.
pub fn fenced(text: &str) -> String {
    let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    format!("{fence}bivalent\n{}\n{fence}\n", text.trim_end())
}

impl Block {
    /// Returns the text of a block whose link runs the program `source`, with that program at its
    /// end and the link's other fields as lines. The link must be readable.
    pub fn with_program(&self, source: &str) -> String {
        let fields = self.fields.iter().filter_map(|field| field.split_once('='));
        let settings = fields.filter(|(key, _)| !["code", "name", "d"].contains(key));
        let settings: String = settings.map(|(key, value)| item("", key, value)).collect();
        format!("{settings}{}{PROGRAM}:\n{source}", self.items())
    }

    /// Returns the text of the block, without a link that says nothing more than its trace.
    pub fn without_needless_link(&self) -> String {
        match &self.trace {
            Some(trace) if self.fields.is_empty() => format!("{}{trace}\n", self.items()),
            _ => self.to_string(),
        }
    }

    /// Returns the lines of the figure, its attributes, its captions and its what-ifs.
    fn items(&self) -> String {
        let (mut text, mut settings) = (String::new(), String::new());
        for setting in &SETTINGS {
            let Some((key, value)) = setting.key().zip((setting.write)(&self.figure)) else {
                continue;
            };
            match setting.line {
                LineForm::Heading => text += &item("", key, &plain(&value)),
                LineForm::Flag => settings += &item("", key, "yes"),
                LineForm::List | LineForm::Pairs => settings += &item("", key, &list(&value)),
                LineForm::Text | LineForm::Word | LineForm::Several => {
                    settings += &item("", key, &plain(&value));
                }
            }
        }
        text += &settings;
        if self.figure.what_ifs.as_ref().is_some_and(Vec::is_empty) {
            text += &item("", WHAT_IF, "");
        }
        for (name, value) in &self.attributes {
            text += &item("", name, if value.is_empty() { "yes" } else { value });
        }
        for caption in &self.figure.captions {
            text += &item("", &caption.step.to_string(), &caption.text);
        }
        for point in &self.figure.points {
            text += &item("", &format!("{POINT_AT} {}", point.step), &point.text);
        }
        text.extend(self.figure.what_ifs.iter().flatten().map(what_if_lines));
        text
    }
}

impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}{}", self.address, self.fragment(&self.fields))?;
        f.write_str(&self.items())?;
        self.trace.iter().try_for_each(|trace| writeln!(f, "{trace}"))
    }
}

/// Returns the line `what if:` with its indented lines.
pub fn what_if_lines(what_if: &WhatIf) -> String {
    let mut text = item("", WHAT_IF, &what_if.question);
    let own_link = what_if.own_link();
    if let Some(link) = &own_link {
        text += &item("  ", OWN_LINK, link);
    } else if what_if.fork > 0 || !what_if.changes_settings() {
        text += &item("  ", AFTER, &what_if.fork.to_string());
    }
    for (key, value) in what_if.changes.iter().filter(|it| own_link.is_none() || it.0 != OWN_LINK) {
        if key != "notes" {
            text += &item("  ", key, value);
            continue;
        }
        for (step, caption) in value.split(';').filter_map(|note| note.split_once(':')) {
            text += &item("  ", step, &plain(caption));
        }
    }
    text
}

fn item(indent: &str, key: &str, value: &str) -> String {
    format!("{indent}{key}:{}{value}\n", if value.is_empty() { "" } else { " " })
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
