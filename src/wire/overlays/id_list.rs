//! Lists of identifiers or keys as people copy them from a course page, and the notation that they
//! imply.

use crate::overlays::identifiers::IdFormat;

/// The maximum length of the name of a node or key, in characters.
pub const MAX_NAME_CHARS: usize = 64;

/// The signs that can stand between an identifier and its name.
const BINDERS: [char; 2] = [':', '='];

/// An identifier or key, in a base that is not known yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListEntry {
    /// The digits, in lower case.
    pub digits: String,
    /// True if the digits followed `0x`.
    pub is_hexadecimal: bool,
    /// The name, with underscores for spaces. It may be empty.
    pub name: String,
}

impl ListEntry {
    /// Parses an identifier such as `8`, `N8`, `K8` or `0x08`.
    fn new(id: &str, name: &str) -> Option<Self> {
        let id = id.trim().trim_matches(['(', ')']).to_ascii_lowercase();
        let digits = ["n", "k", "0x"].iter().find_map(|it| id.strip_prefix(it)).unwrap_or(&id);
        let is_number = (1..=u32::BITS as usize).contains(&digits.len())
            && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
        is_number.then(|| Self {
            digits: digits.to_owned(),
            is_hexadecimal: id.starts_with("0x"),
            name: clean_name(name),
        })
    }

    /// Parses `8`, `8:Alice`, `Alice=8` or `Alice:8`.
    fn parse(text: &str) -> Option<Self> {
        let name_first =
            |binder| text.rsplit_once(binder).and_then(|(name, id)| Self::new(id, name));
        let id_first = || text.split_once(BINDERS).and_then(|(id, name)| Self::new(id, name));
        Self::new(text, "")
            .or_else(|| name_first('='))
            .or_else(id_first)
            .or_else(|| name_first(':'))
    }

    /// Parses a row of a table: `Alice 8` or `8 Alice`.
    fn parse_row(words: &[&str]) -> Option<Self> {
        let entry = |(id, name): (&&str, &[&str])| {
            let has_number = name.iter().any(|word| word.parse::<u32>().is_ok());
            Self::new(id, &name.join(" ")).filter(|_| !has_number)
        };
        entry(words.split_last()?).or_else(|| entry(words.split_first()?))
    }

    /// True if a link can carry the name.
    pub fn has_valid_name(&self) -> bool {
        let is_allowed = |c: char| c.is_alphanumeric() || "-_.:/@'".contains(c);
        self.name.chars().count() <= MAX_NAME_CHARS && self.name.chars().all(is_allowed)
    }
}

/// Reduces `hash("my song")` to `my_song`.
fn clean_name(text: &str) -> String {
    let argument = text.strip_suffix(')').and_then(|call| call.split_once('('));
    let name = argument.map_or(text, |(_, argument)| argument);
    let name = name.trim_matches(['"', '\'', '“', '”', '‘', '’']);
    name.split_whitespace().collect::<Vec<_>>().join("_")
}

/// Replaces full-width forms and other separators by their ASCII equivalents.
fn to_ascii(c: char) -> char {
    const FULL_WIDTH_OFFSET: u32 = '！' as u32 - '!' as u32;
    match c {
        '！'..='～' => char::from_u32(c as u32 - FULL_WIDTH_OFFSET).unwrap_or(c),
        '、' | '\n' => ',',
        '→' => '=',
        '{' | '}' | '[' | ']' | '\u{feff}' => ' ',
        _ => c,
    }
}

/// Parses entries that are separated by commas, lines or spaces.
pub fn parse_list(text: &str) -> Option<Vec<ListEntry>> {
    let mut text = text.chars().map(to_ascii).collect::<String>().replace("->", "=");
    for binder in [":", "="] {
        text = text.split(binder).map(str::trim).collect::<Vec<_>>().join(binder);
    }
    let mut entries = Vec::new();
    for part in text.split(',') {
        let is_filler =
            |word: &str| ["and", "node", "key"].iter().any(|it| word.eq_ignore_ascii_case(it));
        let words: Vec<&str> = part.split_whitespace().filter(|word| !is_filler(word)).collect();
        match words.iter().map(|word| ListEntry::parse(word)).collect::<Option<Vec<_>>>() {
            Some(several) => entries.extend(several),
            None => entries
                .push(ListEntry::parse(part.trim()).or_else(|| ListEntry::parse_row(&words))?),
        }
    }
    Some(entries)
}

/// Returns the most likely of the ascending `bases` in which the entries are written.
pub fn infer_radix(entries: &[ListEntry], bases: &[u32], prefers_binary: bool) -> u32 {
    let length = entries.first().map_or(0, |first| first.digits.len());
    let is_padded = entries.iter().any(|it| it.digits.len() > 1 && it.digits.starts_with('0'));
    let is_aligned =
        entries.len() > 1 && length > 2 && entries.iter().all(|it| it.digits.len() == length);
    // 1, 10 and 11 are more likely decimal.
    let may_be_binary = prefers_binary || is_padded || is_aligned;
    let fits = |radix: &u32| {
        let has_digits = |it: &ListEntry| it.digits.chars().all(|digit| digit.is_digit(*radix));
        (*radix > 2 || may_be_binary)
            && entries.iter().all(|it| has_digits(it) && !it.is_hexadecimal)
    };
    bases.iter().copied().find(fits).unwrap_or(16)
}

/// Returns the width that the entries imply: in base 10 that of the largest, and otherwise that of
/// the longest. With a `usual` width that fits them all, returns that.
pub fn infer_bits(entries: &[ListEntry], radix: u32, usual: Option<u32>) -> u32 {
    let widest = IdFormat { bits: u32::BITS, radix };
    let largest = entries.iter().filter_map(|entry| widest.parse(&entry.digits)).max();
    let needed = largest.unwrap_or(0).max(1).ilog2() + 1;
    let longest = entries.iter().map(|entry| entry.digits.len() as u32).max().unwrap_or(1);
    match usual {
        Some(bits) if bits >= needed => bits,
        _ if radix == 10 => needed,
        _ => longest.min(u32::BITS / radix.ilog2()) * radix.ilog2(),
    }
}
