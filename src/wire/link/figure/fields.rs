//! Reads and writes the fields of a figure in a link. `settings.rs` declares them.

use super::settings::{CAPTIONS, PREFIX, SETTINGS, Setting};
use super::{Figure, MAX_ENTRIES};
use crate::link::fragment::LinkFragment;
use crate::view::trace::TEXT_FIELD;
use crate::words::{LocalizedError, Phrase, clip};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// An invalid field of a figure.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FigureError {
    #[error("`{field}` must be {}, not `{text}`", .expected.en)]
    Value { field: &'static str, text: String, expected: &'static Phrase },
    #[error("`{PREFIX}…` must be {}, not `{name}`", known_names(", "))]
    Unknown { name: String },
}

impl LocalizedError for FigureError {
    fn chinese(&self) -> String {
        match self {
            Self::Value { field, text, expected } => {
                format!("`{field}` 必须是{}，而不是 `{text}`", expected.zh)
            }
            Self::Unknown { name } => {
                format!("`{PREFIX}…` 必须是以下之一：{}，而不是 `{name}`", known_names("、"))
            }
        }
    }
}

fn known_names(separator: &str) -> String {
    let names = SETTINGS.iter().filter_map(|setting| setting.field.strip_prefix(PREFIX));
    names.collect::<Vec<_>>().join(separator)
}

impl Figure {
    /// The parameter of the `set` command that replaces the figure. Its value is [`Self::fields`],
    /// joined by `&`.
    pub const PARAMETER: &'static str = "figure-fields";

    /// True if `key` is a field of a figure.
    pub fn has_field(key: &str) -> bool {
        key.starts_with(PREFIX) || key == CAPTIONS
    }

    /// Returns the figure of a link, skipping invalid fields. Opening the link reports them.
    pub fn of_link(link: &str) -> Self {
        let mut figure = Self::default();
        if let Some(fragment) = LinkFragment::read_leniently(link) {
            for (key, value) in fragment.fields().filter(|(key, _)| Self::has_field(key)) {
                figure.set(key, value).ok();
            }
        }
        figure
    }

    /// Parses the value of [`Self::PARAMETER`].
    ///
    /// # Errors
    /// Returns the first invalid field.
    pub fn parse(fields: &str) -> Result<Self, FigureError> {
        let mut figure = Self::default();
        for field in fields.split('&').filter(|field| !field.is_empty()) {
            let (key, value) = field.split_once('=').unwrap_or((field, ""));
            figure.set(key, value)?;
        }
        Ok(figure)
    }

    /// Sets a field from its text in a link.
    ///
    /// # Errors
    /// Returns an error that says what the field accepts. The figure is then unchanged.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), FigureError> {
        let Some(Setting { field, read, expected, .. }) = Setting::of_field(key) else {
            return Err(FigureError::Unknown { name: clip(key.trim_start_matches(PREFIX)) });
        };
        read(self, text).ok_or_else(|| FigureError::Value { field, text: clip(text), expected })
    }

    /// Returns the figure as `key=value` fields of a link. The default figure has none.
    pub fn fields(&self) -> Vec<String> {
        let mut fields = Vec::new();
        for Setting { field, write, .. } in &SETTINGS {
            // A setting with several values repeats its field.
            if let Some(values) = write(self) {
                fields.extend(values.split('&').map(|value| format!("{field}={value}")));
            }
        }
        fields
    }
}

/// True if a link may hold words that its figure does not show. Only the engine can remove them.
pub fn may_exceed_figure(link: &str) -> bool {
    let may_exceed = |(key, _): (&str, &str)| {
        key == TEXT_FIELD || Setting::of_field(key).is_some_and(|setting| setting.can_hide_text)
    };
    LinkFragment::read_leniently(link).is_some_and(|fragment| fragment.fields().any(may_exceed))
}

pub(crate) fn encode(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
}

/// Decodes one line of at most `most` characters.
pub(crate) fn decode(text: &str, most: usize) -> Option<String> {
    let text = percent_decode_str(text).decode_utf8().ok()?;
    (text.chars().count() <= most).then(|| text.replace(char::is_control, " ").trim().to_owned())
}

pub(crate) fn parse_number(text: &str, most: u32) -> Option<u32> {
    text.parse().ok().filter(|number| *number <= most)
}

/// Parses percent-encoded items that are separated by commas.
pub fn parse_list(text: &str, most_chars: usize) -> Option<Vec<String>> {
    let mut items = Vec::new();
    for item in text.split_terminator(',') {
        items.push(decode(item, most_chars).filter(|_| items.len() < MAX_ENTRIES)?);
    }
    Some(items)
}

/// Writes the items as [`parse_list`] reads them.
pub fn format_list(items: &[String]) -> String {
    items.iter().map(|item| encode(item)).collect::<Vec<_>>().join(",")
}
