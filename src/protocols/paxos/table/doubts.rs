//! Words the error for the lines that may or may not be rows of a table.

use super::{BUG, TableError};
use bivalent_python::similar_name;
use bivalent_wire::link::block::own_keys;
use bivalent_wire::notation::MAX_NAME_CHARS;
use bivalent_wire::say;
use bivalent_wire::words::{Language, agreeing, clip, list};

/// A label whose meaning is unclear.
pub struct Doubt<'a> {
    /// The line, counted from 1.
    pub line: usize,
    pub label: &'a str,
    /// True if text follows the label, as it does in a setting.
    pub has_value: bool,
}

impl Doubt<'_> {
    /// Returns the setting of which the label is a misspelling.
    fn setting(&self) -> Option<&'static str> {
        let setting = similar_name(self.label, own_keys().chain([BUG]))?;
        let looks_like_setting = self.has_value && self.label.starts_with(char::is_lowercase);
        (looks_like_setting && setting != self.label).then_some(setting)
    }
}

/// True if an acceptor can have this name.
pub fn is_name(text: &str) -> bool {
    text.chars().count() <= MAX_NAME_CHARS
        && text.chars().all(|c| c.is_alphanumeric() || " _-".contains(c))
}

/// Fails with one error for all doubts, at the line of the first.
pub fn check(doubts: &[Doubt<'_>]) -> Result<(), TableError> {
    let Some(first) = doubts.first() else { return Ok(()) };

    Err(TableError::new(first.line, |language| {
        let quoted = |doubt: &Doubt| {
            let (line, label) = (doubt.line, clip(doubt.label));
            match line == first.line {
                true => format!("`{label}`"),
                false => say!(language, "`{label}` (line {line})", "`{label}`（第 {line} 行）"),
            }
        };

        let misspelling = |doubt: &Doubt| {
            let (label, setting) = (quoted(doubt), doubt.setting()?);
            Some(say!(
                language,
                "{label} is a misspelt setting: write `{setting}`",
                "{label} 是拼错的设置项，应写成 `{setting}`"
            ))
        };
        let mut sentences: Vec<String> = doubts.iter().filter_map(misspelling).collect();

        let labels: Vec<&Doubt> = doubts.iter().filter(|it| it.setting().is_none()).collect();
        if !labels.is_empty() {
            let which = list(language, labels.iter().map(|it| quoted(it)));
            sentences.push(acceptor_or_heading(&labels, &which, language));
        }
        sentences.join(&say!(language, ". ", "。"))
    }))
}

/// Says how to resolve some labels, which `which` lists.
fn acceptor_or_heading(labels: &[&Doubt<'_>], which: &str, language: Language) -> String {
    let name = clip(labels[0].label);
    let advice = match labels.iter().all(|it| is_name(it.label)) {
        true => say!(language, "write `{name}: -`", "请写成 `{name}: -`"),
        false => say!(
            language,
            "use a name of at most {MAX_NAME_CHARS} letters, digits, spaces and hyphens, and a dash if it has no entries",
            "名字只能由字母、数字、空格和连字符组成，最多 {MAX_NAME_CHARS} 个字符，没有表项时写一个短横线"
        ),
    };

    let count = labels.len() as u32;
    let kinds = agreeing(count, "an idle acceptor or a heading", "idle acceptors or headings");
    say!(
        language,
        "{which} may be {kinds}. For an acceptor, {advice}. For a heading, begin the line with `#`",
        "{which} 可能是没有表项的接受者，也可能是标题。如果是接受者，{advice}；如果是标题，请在行首加 `#`"
    )
}
