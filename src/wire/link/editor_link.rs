//! The link that opens the editor: `#v1/write?text=…&fix=…`. It holds a text, and no verdict.

use crate::link::figure::{MAX_TITLE_CHARS, decode, encode};
use crate::link::fragment::{self, FragmentError, LinkEncoding, LinkFragment};
use crate::phrase;
use crate::words::Phrase;

const NAME: &str = "write";
const TEXT: &str = "text";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EditorLink {
    /// The text, or `None` for the reader's latest draft.
    pub text: Option<String>,
    /// The [key](crate::worker::check::CheckedTrack::key) of the selected fix.
    pub fix: Option<String>,
}

impl EditorLink {
    /// The error for a link without a text, where no draft can stand in for it.
    pub const NO_TEXT: Phrase = phrase!(
        "this link has no text: copy it again with Share",
        "这个链接不含文本：请用“分享”重新复制"
    );

    /// Reads a link, or returns `None` if it opens something else. Punctuation after it is ignored.
    ///
    /// # Errors
    /// Returns an error if the text is damaged or too long.
    pub fn read(link: &str) -> Option<Result<Self, FragmentError>> {
        let is_editors = |fragment: &LinkFragment| fragment.name() == NAME;
        let fragment = match LinkFragment::read(link) {
            Ok(fragment) => Some(fragment).filter(is_editors)?,
            Err(error) => {
                return LinkFragment::read_leniently(link).filter(is_editors).map(|_| Err(error));
            }
        };

        let fix = fragment.field("fix").and_then(|fix| decode(fix, MAX_TITLE_CHARS));
        let fix = fix.map(|fix| leading_word(&fix).trim_end_matches('-').to_owned());

        // A link that was cut inside the field's name must not open the reader's own draft.
        let packed = fragment.fields().find(|(key, _)| !key.is_empty() && TEXT.starts_with(key));
        let text = packed.map(|(_, packed)| unpack_text(packed)).transpose();
        Some(text.map(|text| Self { text, fix }))
    }

    /// Returns the fragment that opens `text`.
    pub fn write(text: &str, fix: Option<&str>) -> String {
        let mut fields = vec![format!("{TEXT}={}", fragment::pack(text))];
        fields.extend(fix.map(|fix| format!("fix={}", encode(fix).replace("%5F", "_"))));
        fragment::write(LinkEncoding::Readable, NAME, &fields)
    }
}

/// Returns the text up to the first character that neither a name nor base64url has.
fn leading_word(text: &str) -> &str {
    let is_outside = |c: char| !c.is_alphanumeric() && !matches!(c, '_' | '-');
    text.split(is_outside).next().unwrap_or_default()
}

fn unpack_text(field: &str) -> Result<String, FragmentError> {
    let packed = leading_word(field);
    // These two are also Markdown's emphasis and a dash.
    let without_marks = || fragment::unpack(packed.trim_end_matches(['_', '-']));
    fragment::unpack(packed).or_else(|_| without_marks())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn punctuation_after_a_link_is_ignored() {
        for length in 1..=54 {
            let text = "count = count + 1\n".repeat(3)[..length].to_owned();
            for fix in [None, Some("use_lock-retries")] {
                let whole = EditorLink { text: Some(text.clone()), fix: fix.map(str::to_owned) };
                for end in [").", ",", ">", "!\"", "。请看", "%E3%80%82", "--"] {
                    let link = EditorLink::write(&text, fix) + end;
                    assert_eq!(EditorLink::read(&link), Some(Ok(whole.clone())), "{link}");
                }
            }
        }
    }

    #[test]
    fn every_truncated_link_is_damaged() {
        let link = EditorLink::write("async def shop():\n    stock = stock - 1\n", None);
        let link = link.trim_end_matches(['&', '_']);
        for end in "#v1/write?t".len()..link.len() {
            let cut = &link[..end];
            assert_eq!(EditorLink::read(cut), Some(Err(FragmentError::Damaged)), "{cut}");
        }
    }
}
