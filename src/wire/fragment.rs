//! The text of a link: a version, the name of what it opens, and fields.
//!
//! ```text
//! link      = [ anything "#" ] ( "v1/" body / "v1z/" base64url( deflate( body ) ) ) [ question ]
//! body      = name [ "?" field *( "&" field ) ]
//! field     = key "=" value
//! ```
//!
//! What the fields mean is for whoever opens it: a run (`session/link.rs`) or an overlay
//! (`overlay/open/link.rs`). A question (`question.rs`) is for the page alone. A link is hostile input: it
//! is bounded, never evaluated, and never panics.

use super::question::{unescaped, without_question};
use crate::phrase;
use crate::words::{Explain, Phrase, clip};
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// What is said of a link that could be read only in part, to somebody who did not write it. What exactly is
/// wrong with it, those learn who hand it to the command line.
pub const READ_IN_PART: Phrase = phrase!(
    "Part of this link could not be read; a chat program may have cut it off. The rest is shown.",
    "链接有一部分无法读取，可能被聊天软件截断了。这里显示的是其余部分。"
);
/// The same of a link that a later version made.
pub const FROM_LATER: Phrase = phrase!(
    "This link was made by a newer version. What this version understands of it is shown.",
    "这个链接由更新的版本生成。这里显示的是当前版本能读懂的部分。"
);

/// The longest link that is read, in bytes, as it stands and unpacked. The largest run that the other limits
/// allow needs less: 5,000 interventions, and 100 notes of 500 characters.
const MAX_LENGTH: usize = 2 * 1024 * 1024;
/// A readable link is offered up to this length; a longer one is packed.
const LONG: usize = 2000;
/// The longest name of a built-in scenario.
const MAX_NAME: usize = 40;

/// How a link is written: to be read by people, or short.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Readable,
    Packed,
}

/// The text of a link, unpacked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fragment {
    pub form: Form,
    body: String,
}

/// A text that is no link.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadFragment {
    #[error("this is not a link: expected #v1/PROTOCOL?..., as in #v1/paxos?n=5")]
    NotALink,
    #[error("the link is too long: at most {MAX_LENGTH} characters, also when it is unpacked")]
    TooLong,
    /// It was made by a version that this one does not know.
    #[error(
        "this link has version `{0}`; this page reads v1: reload it, or open the link where it was made"
    )]
    Version(String),
    #[error("the packed link is damaged: it was cut off or changed on its way")]
    Damaged,
    #[error("its end is missing, perhaps cut off by a chat program")]
    CutOff,
    #[error("`name`: expected letters, digits and hyphens, at most {MAX_NAME}")]
    Name,
}

impl Fragment {
    /// Reads a whole URL or its fragment.
    ///
    /// # Errors
    /// What is wrong, and what is expected.
    pub fn read(text: &str) -> Result<Self, BadFragment> {
        if text.len() > MAX_LENGTH {
            return Err(BadFragment::TooLong);
        }
        let fragment = unescaped(text);
        let fragment = after_hash(&fragment);
        let (version, rest) = fragment.split_once('/').ok_or(BadFragment::NotALink)?;
        match version {
            "v1" => Ok(Self::readable(rest)),
            "v1z" => Ok(Self { form: Form::Packed, body: unpack(rest)? }),
            _ if version.starts_with('v') && version.len() <= 8 => {
                Err(BadFragment::Version(clip(version)))
            }
            _ => Err(BadFragment::NotALink),
        }
    }

    /// What can be read of a link that was cut off or changed.
    pub fn mend(text: &str) -> Option<Self> {
        if text.len() > MAX_LENGTH {
            return None;
        }
        let fragment = unescaped(text);
        let fragment = after_hash(&fragment);
        let (version, rest) = fragment.split_once('/')?;
        // A link of a version to come may still say in the old words what it begins with.
        version.strip_prefix('v')?;
        match version.ends_with('z') {
            true => Some(Self { form: Form::Packed, body: unpack_beginning(rest)? }),
            false => Some(Self::readable(rest)),
        }
    }

    fn readable(body: &str) -> Self {
        Self { form: Form::Readable, body: body.to_owned() }
    }

    /// The name of the protocol or the overlay.
    pub fn name(&self) -> &str {
        self.body.split('?').next().unwrap_or_default()
    }

    /// The fields, each its key and its value.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        let (_, fields) = self.body.split_once('?').unwrap_or_default();
        let fields = fields.split('&').filter(|field| !field.is_empty());
        fields.map(|field| field.split_once('=').unwrap_or((field, "")))
    }
}

/// A link of this name and these fields, `#` included.
pub fn write(form: Form, name: &str, fields: &[String]) -> String {
    let body = match fields.is_empty() {
        true => name.to_owned(),
        false => format!("{name}?{}", fields.join("&")),
    };
    match form {
        Form::Readable => format!("#v1/{body}"),
        Form::Packed => format!("#v1z/{}", pack_for_addresses(body)),
    }
}

/// Packs a text to letters, digits, `-` and `_`.
pub fn pack(body: &str) -> String {
    Base64UrlUnpadded::encode_string(&compress_to_vec(body.as_bytes(), 10))
}

/// Packs a body to text that ends in a letter or a digit: programs that find addresses in a text leave out
/// punctuation at their end.
fn pack_for_addresses(mut body: String) -> String {
    loop {
        let packed = pack(&body);
        if !packed.ends_with(['_', '-']) {
            return packed;
        }
        // An empty field means nothing.
        body.push('&');
    }
}

/// The form to give to somebody: readable, unless that is long.
pub fn offer(write: impl Fn(Form) -> String) -> String {
    let readable = write(Form::Readable);
    if readable.len() <= LONG { readable } else { write(Form::Packed) }
}

/// Reads the name of a built-in scenario.
///
/// # Errors
/// If it has other characters than letters, digits and hyphens, or too many.
pub fn scenario_name(text: &str) -> Result<String, BadFragment> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let is_name = (1..=MAX_NAME).contains(&text.len()) && text.chars().all(is_plain);
    if is_name { Ok(text.to_owned()) } else { Err(BadFragment::Name) }
}

/// A readable link without its last piece, which is all that is damaged of one that was cut off.
pub fn without_end(text: &str) -> &str {
    text.rfind([';', '&', '?']).map_or("", |end| &text[..end])
}

fn after_hash(text: &str) -> &str {
    without_question(text.trim().rsplit('#').next().unwrap_or_default())
}

/// Unpacks what [`pack`] gave.
///
/// # Errors
/// If it was cut off or changed, or is too long.
pub fn unpack(text: &str) -> Result<String, BadFragment> {
    unpack_whole(text).or_else(|damage| unpack_without_end(text).ok_or(damage))
}

/// Unpacks a link that lost the `_` at its end. That it did is no guess: what comes out ends as a field does, and
/// packs to the same text again.
fn unpack_without_end(text: &str) -> Option<String> {
    ["_", "__", "___"].into_iter().find_map(|lost| {
        let whole = format!("{text}{lost}");
        let body = unpack_whole(&whole).ok()?;
        let is_whole = body.ends_with(|c: char| c.is_ascii_alphanumeric()) && pack(&body) == whole;
        is_whole.then_some(body)
    })
}

fn unpack_whole(text: &str) -> Result<String, BadFragment> {
    let packed = Base64UrlUnpadded::decode_vec(text).map_err(|_| BadFragment::Damaged)?;
    let plain = decompress_to_vec_with_limit(&packed, MAX_LENGTH);
    let plain = plain.map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => BadFragment::TooLong,
        _ => BadFragment::Damaged,
    })?;
    String::from_utf8(plain).map_err(|_| BadFragment::Damaged)
}

/// The beginning of a packed body, without what may be only the beginning of an act.
fn unpack_beginning(text: &str) -> Option<String> {
    let good = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let mut letters: String = text.chars().take_while(good).collect();
    let packed = loop {
        // The last letter of some lengths stands for no whole byte.
        match Base64UrlUnpadded::decode_vec(&letters) {
            Ok(packed) => break packed,
            Err(_) => letters.pop()?,
        };
    };
    let plain = match decompress_to_vec_with_limit(&packed, MAX_LENGTH) {
        Ok(plain) => return String::from_utf8(plain).ok(),
        Err(error) => error.output,
    };
    let good = plain.iter().take_while(|byte| byte.is_ascii_graphic()).count();
    let end = plain[..good].iter().rposition(|byte| matches!(byte, b';' | b'&'))?;
    String::from_utf8(plain[..end].to_vec()).ok()
}

impl Explain for BadFragment {
    fn chinese(&self) -> String {
        match self {
            Self::NotALink => "这不是链接：应形如 #v1/协议?...，例如 #v1/paxos?n=5".to_owned(),
            Self::TooLong => format!("链接过长：最多 {MAX_LENGTH} 个字符，解压后也是如此"),
            Self::Version(version) => format!(
                "此链接的版本是 `{version}`，而本页面读取 v1：请重新加载页面，或在生成它的地方打开"
            ),
            Self::Damaged => "压缩的链接已损坏：它在途中被截断或改动".to_owned(),
            Self::CutOff => "末尾缺失，可能被聊天软件截断了".to_owned(),
            Self::Name => format!("`name` 只能由字母、数字和连字符组成，最多 {MAX_NAME} 个字符"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Bodies of many lengths.
    fn bodies() -> impl Iterator<Item = String> {
        let acts = |count: u32| (0..count).map(|i| format!("{}c{}", 1 + i * i % 7, i * 31 % 9));
        (1..600).map(move |count| {
            let acts: Vec<String> = acts(count).collect();
            format!("paxos?n=9&do={}&at={count}&d=5f3c", acts.join(";"))
        })
    }

    fn fields(fragment: &Fragment) -> Vec<(&str, &str)> {
        fragment.fields().collect()
    }

    #[test]
    fn packed_links_end_in_a_letter_or_a_digit_and_say_the_same() {
        let mut others = 0;
        for body in bodies() {
            let (name, rest) = body.split_once('?').expect("it has fields");
            let link = write(Form::Packed, name, &[rest.to_owned()]);
            assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
            others += u32::from(!pack(&body).ends_with(|c: char| c.is_ascii_alphanumeric()));
            let read = Fragment::read(&link).expect("it was written here");
            assert_eq!(fields(&read), fields(&Fragment::readable(&body)));
        }
        assert!(others > 5, "hardly any had ended otherwise: {others}");
    }

    #[test]
    fn a_packed_link_that_lost_the_end_that_programs_leave_out_is_whole() {
        let mut lost = 0;
        for body in bodies() {
            let packed = pack(&body);
            let shown = packed.trim_end_matches('_');
            lost += u32::from(shown != packed);
            let read = Fragment::read(&format!("#v1z/{shown}")).expect("nothing else is missing");
            assert_eq!(read.body, body);
            // Whatever else is missing is damage.
            for end in (shown.len().saturating_sub(40)..shown.len()).filter(|end| *end > 0) {
                let cut = Fragment::read(&format!("#v1z/{}", &packed[..end]));
                assert_eq!(cut, Err(BadFragment::Damaged), "{} of {packed}", end);
            }
        }
        assert!(lost > 5, "hardly any had such an end: {lost}");
    }
}
