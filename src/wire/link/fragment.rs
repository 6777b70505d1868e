//! The fragment of a scenario URL (a link): a version, the name of a protocol or overlay network,
//! and fields.
//!
//! ```text
//! link      = [ anything "#" ] ( "v1/" body / "v1z/" base64url( deflate( body ) ) ) [ question ]
//! body      = name [ "?" field *( "&" field ) ]
//! field     = key "=" value
//! ```
//!
//! The fields are interpreted by the code that opens a run (`session/link/`) or an overlay
//! network (`overlay/open/link.rs`). Only the page reads the question (`question/`). A link is
//! untrusted input: its size is limited, it is never evaluated, and parsing never panics.

pub use super::seal::{seal, seal_address, without_query_mark};
pub use super::transit::{as_written, unseal};

use super::seal::{has_first_mark, intact_part};
use crate::course::question::without_question;
use crate::link::figure::FigureError;
use crate::overlays::size::MAX_SMALL_NODES;
use crate::words::{Language, LocalizedError, Phrase, clip};
use crate::{phrase, say};
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// The warning shown when only part of a scenario URL could be read. The command line reports the
/// exact error instead.
pub const PARTIAL_LINK_WARNING: Phrase = phrase!(
    "Part of this link could not be read; a chat app may have truncated it. The rest is shown.",
    "链接有一部分无法读取，可能被聊天软件截断了。这里显示的是其余部分。"
);
/// The warning shown for a scenario URL that a newer version of Bivalent created.
pub const NEWER_VERSION_WARNING: Phrase = phrase!(
    "This link was made by a newer version. Only the parts that this version supports are shown.",
    "这个链接由更新的版本生成。这里显示的是当前版本能读懂的部分。"
);

/// The maximum length of a scenario URL in bytes, before and after decompression. The largest run
/// that the other limits allow (5,000 user actions and 100 notes of 500 characters) needs less.
const MAX_LENGTH: usize = 2 * 1024 * 1024;
/// Scenario URLs longer than this many bytes are shared in compressed form.
const MAX_READABLE_LENGTH: usize = 2000;
/// The maximum length of a built-in scenario's name.
const MAX_NAME: usize = 40;
/// The characters that Markdown's autolinks or chat programs drop from the end of a URL.
pub(crate) const DROPPED_AT_END: [char; 14] =
    ['_', '-', '.', ',', ':', ';', '!', '?', '*', '~', '\'', '"', ')', ']'];

/// The encoding of a scenario URL: readable or compressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkEncoding {
    Readable,
    Packed,
}

/// The decompressed fragment (the part after `#`) of a scenario URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkFragment {
    pub form: LinkEncoding,
    body: String,
}

/// An error from parsing the fragment of a scenario URL.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FragmentError {
    #[error("this is not a link: expected #v1/PROTOCOL?..., as in #v1/paxos?n=5")]
    NotALink,
    /// The address names a challenge, a lesson or an exercise, and holds no run.
    #[error(
        "only the app can open a challenge, a lesson or an exercise, so files cannot hold one: put its address in an iframe, or share one of its runs"
    )]
    NeedsApp,
    #[error("the link is too long: at most {MAX_LENGTH} characters, even when unpacked")]
    TooLong,
    /// The URL has a format version that this build does not know.
    #[error(
        "this link has version `{0}`; this page reads v1: reload it, or open the link where it was made"
    )]
    Version(String),
    #[error("the packed link is damaged: it was truncated or changed in transit")]
    Damaged,
    #[error("this link is incomplete; a chat app may have truncated it, so ask for it again")]
    CutOff,
    #[error("`name`: expected letters, digits and hyphens, at most {MAX_NAME}")]
    Name,
    #[error(transparent)]
    Figure(#[from] FigureError),
    #[error("`{0}` needs a small overlay; remove it, or choose at most {MAX_SMALL_NODES} nodes")]
    NeedsSmallOverlay(String),
    #[error(
        "`{0}` needs a large overlay; remove it, or the fields of small overlays, such as `n` and `ids`"
    )]
    NeedsLargeOverlay(String),
}

impl LinkFragment {
    /// Parses a whole scenario URL or its fragment.
    ///
    /// # Errors
    /// Returns an error if the text is not a scenario URL, is too long, is truncated, has an
    /// unknown version or cannot be decompressed.
    pub fn read(text: &str) -> Result<Self, FragmentError> {
        if text.len() > MAX_LENGTH {
            return Err(FragmentError::TooLong);
        }
        if names_assignment(text) {
            return Err(FragmentError::NeedsApp);
        }
        let link = as_written(text);
        if has_first_mark(&link) {
            return Err(FragmentError::CutOff);
        }
        let (version, rest) = after_hash(&link).split_once('/').ok_or(FragmentError::NotALink)?;
        match version {
            "v1" => Ok(Self::readable(rest)),
            "v1z" => {
                let body = unpack(without_following_words(rest))?;
                Ok(Self { form: LinkEncoding::Packed, body })
            }
            _ if version.starts_with('v') && version.len() <= 8 => {
                Err(FragmentError::Version(clip(version)))
            }
            _ => Err(FragmentError::NotALink),
        }
    }

    /// Parses the readable part of a truncated or damaged scenario URL.
    pub fn read_leniently(text: &str) -> Option<Self> {
        if text.len() > MAX_LENGTH {
            return None;
        }
        let link = as_written(text);
        let link = intact_part(&link).unwrap_or(link);
        let (version, rest) = after_hash(&link).split_once('/')?;
        // A link from a future version may still begin with fields that this version understands.
        version.strip_prefix('v')?;
        match version.ends_with('z') {
            true => Some(Self { form: LinkEncoding::Packed, body: unpack_prefix(rest)? }),
            false => Some(Self::readable(rest)),
        }
    }

    fn readable(body: &str) -> Self {
        Self { form: LinkEncoding::Readable, body: body.to_owned() }
    }

    /// Returns the name of the protocol or overlay network that the URL opens.
    pub fn name(&self) -> &str {
        self.body.split('?').next().unwrap_or_default()
    }

    /// Returns the fragment with other `key=value` fields.
    pub(crate) fn with_fields(&self, fields: &[String]) -> Self {
        Self { form: self.form, body: format!("{}?{}", self.name(), fields.join("&")) }
    }

    /// Returns the value of a field.
    pub fn field(&self, key: &str) -> Option<&str> {
        self.fields().find(|field| field.0 == key).map(|field| field.1)
    }

    /// Returns the fields as (key, value) pairs.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        let (_, fields) = self.body.split_once('?').unwrap_or_default();
        let fields = fields.split('&').filter(|field| !field.is_empty());
        fields.map(|field| field.split_once('=').unwrap_or((field, "")))
    }
}

/// Builds a URL fragment, including the `#`, from a protocol's name and `key=value` fields.
pub fn write(form: LinkEncoding, name: &str, fields: &[String]) -> String {
    let body = match fields.is_empty() {
        true => name.to_owned(),
        false => format!("{name}?{}", fields.join("&")),
    };
    match form {
        // An empty field is ignored, and protects the character before it.
        LinkEncoding::Readable if !fields.is_empty() && body.ends_with(DROPPED_AT_END) => {
            format!("#v1/{body}&")
        }
        LinkEncoding::Readable => format!("#v1/{body}"),
        LinkEncoding::Packed => format!("#v1z/{}", pack_for_url(body)),
    }
}

/// Compresses a text and encodes it as base64url.
pub fn pack(body: &str) -> String {
    Base64UrlUnpadded::encode_string(&compress_to_vec(body.as_bytes(), 10))
}

/// Compresses a body so that the result ends in a letter or digit, because programs that detect
/// URLs in text drop trailing punctuation.
fn pack_for_url(mut body: String) -> String {
    loop {
        let packed = pack(&body);
        if !packed.ends_with(DROPPED_AT_END) {
            return packed;
        }
        // An empty field is ignored, but changes the compressed text.
        body.push(if body.contains('?') { '&' } else { '?' });
    }
}

/// Returns the URL to share: the readable form that `write` produces, or the compressed form if the
/// readable one is too long.
pub fn shareable_link(write: impl Fn(LinkEncoding) -> String) -> String {
    let readable = write(LinkEncoding::Readable);
    if readable.len() <= MAX_READABLE_LENGTH { readable } else { write(LinkEncoding::Packed) }
}

/// Validates the name of a built-in scenario.
///
/// # Errors
/// Returns an error if the name is empty, too long, or has characters other than letters, digits
/// and hyphens.
pub fn scenario_name(text: &str) -> Result<String, FragmentError> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let is_name = (1..=MAX_NAME).contains(&text.len()) && text.chars().all(is_plain);
    if is_name { Ok(text.to_owned()) } else { Err(FragmentError::Name) }
}

/// Removes the last field or user action of an uncompressed scenario URL. Truncation damages only
/// that part.
pub fn without_last_part(text: &str) -> &str {
    text.rfind([';', '&', '?']).map_or("", |end| &text[..end])
}

/// Removes the punctuation of the sentence from which a link was copied.
pub fn without_final_punctuation(text: &str) -> &str {
    text.trim_end_matches(|c| ".,:;!?'\")]>。，：；！？、”）".contains(c))
}

/// Removes the words after a packed text. Its last letter shows its end, so it needs no mark.
pub(crate) fn without_following_words(packed: &str) -> &str {
    let is_outside = |c: char| !c.is_ascii_alphanumeric() && !"-_&".contains(c);
    packed.split(is_outside).next().unwrap_or_default()
}

/// True if a link lacks its last mark, or the end of its packed text.
pub fn is_cut(link: &str) -> bool {
    matches!(LinkFragment::read(link), Err(FragmentError::CutOff | FragmentError::Damaged))
}

/// True if a scenario URL ends before the value of its last field or user action.
pub fn ends_abruptly(text: &str) -> bool {
    let last = text.rsplit([';', '&', '?']).next().unwrap_or_default();
    last.ends_with(['=', '.', ':']) || !last.contains(['=', '.'])
}

/// Returns the warning for a scenario URL that is complete, but has an invalid field.
pub fn invalid_field_warning(reason: &str, language: Language) -> String {
    say!(
        language,
        "Part of this link could not be read: {reason}. The rest is shown.",
        "链接有一部分无法读取：{reason}。这里显示的是其余部分。"
    )
}

/// True for the address of a challenge, a lesson or an exercise, without a run.
fn names_assignment(text: &str) -> bool {
    let names_one = ["exercise", "lesson"].iter().any(|name| query_value(text, name).is_some());
    text.contains("://") && !text.contains('#') && names_one
}

/// Returns the decoded value of a parameter in the query of a page's address.
pub fn query_value(address: &str, name: &str) -> Option<String> {
    let page = address.trim().split('#').next()?;
    let (_, query) = page.split_once('?')?;
    let (_, value) = form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name)?;
    Some(value.into_owned())
}

fn after_hash(text: &str) -> &str {
    without_question(text.trim().rsplit('#').next().unwrap_or_default())
}

/// Decodes and decompresses the output of [`pack`].
///
/// # Errors
/// Returns an error if the text is truncated, damaged or too long.
pub fn unpack(text: &str) -> Result<String, FragmentError> {
    unpack_whole(text).or_else(|damage| unpack_restoring_underscores(text).ok_or(damage))
}

/// Decompresses a URL fragment that lost its trailing `_`. The repair is accepted only if the
/// result ends like a field and compresses to the same text again.
fn unpack_restoring_underscores(text: &str) -> Option<String> {
    ["_", "__", "___"].into_iter().find_map(|lost| {
        let whole = format!("{text}{lost}");
        let body = unpack_whole(&whole).ok()?;
        let is_whole = body.ends_with(|c: char| c.is_ascii_alphanumeric()) && pack(&body) == whole;
        is_whole.then_some(body)
    })
}

fn unpack_whole(text: &str) -> Result<String, FragmentError> {
    let packed = Base64UrlUnpadded::decode_vec(text).map_err(|_| FragmentError::Damaged)?;
    let plain = decompress_to_vec_with_limit(&packed, MAX_LENGTH);
    let plain = plain.map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => FragmentError::TooLong,
        _ => FragmentError::Damaged,
    })?;
    String::from_utf8(plain).map_err(|_| FragmentError::Damaged)
}

/// Decompresses the intact prefix of a damaged URL fragment, dropping the last user action or
/// field, which may be incomplete.
fn unpack_prefix(text: &str) -> Option<String> {
    let good = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let mut letters: String = text.chars().take_while(good).collect();
    let packed = loop {
        // Truncated base64 may end in a character that does not complete a byte.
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

impl LocalizedError for FragmentError {
    fn chinese(&self) -> String {
        match self {
            Self::NotALink => "这不是链接：应形如 #v1/协议?...，例如 #v1/paxos?n=5".to_owned(),
            Self::NeedsApp => "挑战、课程和练习只能在应用中打开，无法保存为文件：请把它的地址放进 iframe，或分享其中的一次运行".to_owned(),
            Self::TooLong => format!("链接过长：最多 {MAX_LENGTH} 个字符，解压后也是如此"),
            Self::Version(version) => format!(
                "此链接的版本是 `{version}`，而本页面读取 v1：请重新加载页面，或在生成它的地方打开"
            ),
            Self::Damaged => "压缩的链接已损坏：它在途中被截断或改动".to_owned(),
            Self::Figure(error) => error.chinese(),
            Self::NeedsSmallOverlay(field) => format!(
                "`{field}` 只适用于小规模覆盖网络；请删去它，或把节点数减到 {MAX_SMALL_NODES} 以内"
            ),
            Self::NeedsLargeOverlay(field) => format!(
                "`{field}` 只适用于大规模覆盖网络；请删去它，或删去 `n`、`ids` 等小规模网络的字段"
            ),
            Self::CutOff => "链接不完整，可能被聊天软件截断了，请让对方重新发送".to_owned(),
            Self::Name => format!("`name` 只能由字母、数字和连字符组成，最多 {MAX_NAME} 个字符"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns link bodies of many different lengths.
    fn bodies() -> impl Iterator<Item = String> {
        let acts = |count: u32| (0..count).map(|i| format!("{}c{}", 1 + i * i % 7, i * 31 % 9));
        (1..600).map(move |count| {
            let acts: Vec<String> = acts(count).collect();
            format!("paxos?n=9&do={}&at={count}&d=5f3c", acts.join(";"))
        })
    }

    fn fields(fragment: &LinkFragment) -> Vec<(&str, &str)> {
        fragment.fields().collect()
    }

    #[test]
    fn packed_links_end_alphanumeric_and_round_trip() {
        let mut others = 0;
        for body in bodies() {
            let (name, rest) = body.split_once('?').expect("it has fields");
            let link = write(LinkEncoding::Packed, name, &[rest.to_owned()]);
            assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
            others += u32::from(!pack(&body).ends_with(|c: char| c.is_ascii_alphanumeric()));
            let read = LinkFragment::read(&link).expect("it was written here");
            assert_eq!(fields(&read), fields(&LinkFragment::readable(&body)));
        }
        assert!(others > 5, "hardly any had ended otherwise: {others}");
    }

    #[test]
    fn packed_link_survives_loss_of_trailing_underscores() {
        let mut lost = 0;
        for body in bodies() {
            let packed = pack(&body);
            let shown = packed.trim_end_matches('_');
            lost += u32::from(shown != packed);
            let read =
                LinkFragment::read(&format!("#v1z/{shown}")).expect("nothing else is missing");
            assert_eq!(read.body, body);
            // Any other truncation is reported as damage.
            for end in (shown.len().saturating_sub(40)..shown.len()).filter(|end| *end > 0) {
                let cut = LinkFragment::read(&format!("#v1z/{}", &packed[..end]));
                assert_eq!(cut, Err(FragmentError::Damaged), "{} of {packed}", end);
            }
        }
        assert!(lost > 5, "hardly any had such an end: {lost}");
    }
}
