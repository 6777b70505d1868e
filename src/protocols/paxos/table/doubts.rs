//! Refuses the lines that may or may not be rows of a table, if that matters.

use super::answer::Answer;
use super::names::{is_name, is_single_name};
use super::rows::Rows;
use super::{BUG, MAX_ACCEPTORS, TableError, syntax};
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
    pub has_text: bool,
    /// True if the line has the very form of a row. To drop it would be wrong whatever the result is.
    pub is_row: bool,
}

impl Doubt<'_> {
    /// Returns the setting of which the label is a misspelling.
    fn setting(&self) -> Option<&'static str> {
        let setting = similar_name(self.label, own_keys().chain([BUG]))?;
        let looks_like_setting = self.has_text && self.label.starts_with(char::is_lowercase);
        (looks_like_setting && setting != self.label).then_some(setting)
    }
}

/// Fails with one error for all doubts, if any is a row or a misspelt setting, or if the result
/// changes when they are read as acceptors. `plain` is the normalized text.
pub fn check(plain: &str, rows: &Rows<'_>) -> Result<(), TableError> {
    let Rows { acceptors, doubts } = rows;
    if doubts.is_empty() {
        return Ok(());
    }
    let room = (MAX_ACCEPTORS as usize).saturating_sub(acceptors.len());
    if room == 0 || doubts.iter().any(|doubt| doubt.is_row || doubt.setting().is_some()) {
        return Err(refusal(doubts));
    }

    let written = Answer::of(syntax::parse(plain, acceptors, 0)?);
    let has_count = doubts.iter().all(|doubt| is_single_name(doubt.label));
    let most = if has_count { doubts.len().min(room) } else { room };
    for idle in 1..=most {
        if Answer::of(syntax::parse(plain, acceptors, idle)?) != written {
            return Err(refusal(doubts));
        }
    }
    Ok(())
}

/// Returns the error for some doubts, at the line of the first.
fn refusal(doubts: &[Doubt<'_>]) -> TableError {
    let first = &doubts[0];
    TableError::new(first.line, |language| {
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
    })
}

/// Says how to resolve some labels, which `which` lists.
fn acceptor_or_heading(labels: &[&Doubt<'_>], which: &str, language: Language) -> String {
    let name = clip(labels[0].label);
    let advice = match labels.iter().all(|it| is_name(it.label)) {
        true => say!(language, "write `{name}: -`", "请写成 `{name}: -`"),
        false => say!(
            language,
            "use a line of its own, a name of at most {MAX_NAME_CHARS} letters, digits, spaces and hyphens, and a dash if it has no entries",
            "请让它单独占一行，名字只能由字母、数字、空格和连字符组成，最多 {MAX_NAME_CHARS} 个字符，没有表项时写一个短横线"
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
