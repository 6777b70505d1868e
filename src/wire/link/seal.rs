//! Marks both ends of a link that leaves the app, so that its reader notices a truncation.
//!
//! ```text
//! sealed  = "v1/" name "?begin&" fields ( "&.end" / question )
//!         / "v1z/begin&" packed question
//! address = page "?begin" [ "&" query ] "#" sealed
//! ```
//!
//! A link with `begin` is whole only if it has `.end` or a question with its own terminator.
//! Unlike a length or a checksum, the marks let people edit and append fields by hand. An address
//! repeats the first mark in its query, which reveals a cut before the link's fields.
//!
//! Every link that leaves Bivalent is sealed, and the marks are removed on arrival. Storage keys
//! and editions therefore never contain them.

use super::transit::percent_decoded;
use crate::course::question::has_whole_question;

const BEGIN: &str = "begin";
/// The last field. No key starts with a dot, so no truncated field looks like it.
const END: &str = ".end";
const QUESTION: &str = "&ask=";
/// The fields whose value is packed, and so reveals its own truncation.
const PACKED_FIELDS: [&str; 2] = ["text=", "of="];

/// Returns a link or an address with its marks. One that has the first mark stays as it is, so a
/// truncated link never becomes a whole one.
pub fn seal(link: &str) -> String {
    let Some((head, fields)) = split_before_fields(link) else { return link.to_owned() };
    if has_first_mark(link) {
        return link.to_owned();
    }
    if fields.contains(QUESTION) {
        return format!("{head}{BEGIN}&{fields}");
    }

    let has_one_field = !fields.trim_end_matches('&').contains('&');
    let is_packed = is_packed_head(head)
        || has_one_field && PACKED_FIELDS.iter().any(|key| fields.starts_with(key));
    if is_packed || fields.is_empty() {
        return link.to_owned();
    }
    format!("{head}{BEGIN}&{fields}&{END}")
}

/// Returns the address of a page with the marks of its link, and with the first mark in its query.
pub fn seal_address(address: &str) -> String {
    let sealed = seal(address);
    let has_fields = has_fields(&sealed);
    let Some((page, link)) = sealed.split_once('#').filter(|_| has_fields) else { return sealed };

    let (path, mut query) = split_query(page);
    query.retain(|parameter| !is_first_mark(parameter));
    query.insert(0, BEGIN);
    format!("{path}?{}#{link}", query.join("&"))
}

/// Returns an address without the mark in its query, or `None` if it has none. A link that has lost
/// all its fields gets that mark instead, and so stays truncated.
pub fn without_query_mark(address: &str) -> Option<String> {
    let (page, link) = address.split_once('#').unwrap_or((address, ""));
    let is_address = page.contains("://") && !page.contains(char::is_whitespace);
    let (path, mut query) = split_query(page);
    if !is_address || !query.iter().any(|parameter| is_first_mark(parameter)) {
        return None;
    }

    query.retain(|parameter| !is_first_mark(parameter));
    let page = match query.is_empty() {
        true => path.to_owned(),
        false => format!("{path}?{}", query.join("&")),
    };

    let link = percent_decoded(link);
    if has_fields(&link) {
        return Some(format!("{page}#{link}"));
    }
    let name = link.strip_prefix("v1/").unwrap_or_default().trim_end_matches('?');
    Some(format!("{page}#v1/{name}?{BEGIN}"))
}

/// Splits an address without a fragment into its path and the parameters of its query.
fn split_query(page: &str) -> (&str, Vec<&str>) {
    let (path, query) = page.split_once('?').unwrap_or((page, ""));
    (path, query.split('&').filter(|parameter| !parameter.is_empty()).collect())
}

/// True for the first mark. A program that rewrites a query gives it an empty value.
fn is_first_mark(field: &str) -> bool {
    field.trim_end_matches('=') == BEGIN
}

/// True if a program has rewritten the link's fields as those of a form.
pub(super) fn is_encoded_as_form(link: &str) -> bool {
    let first = split_before_fields(link).and_then(|(_, fields)| fields.split_once('&'));
    first.is_some_and(|(first, _)| first.strip_suffix('=') == Some(BEGIN))
}

fn has_fields(link: &str) -> bool {
    split_before_fields(link).is_some_and(|(_, fields)| !fields.is_empty())
}

/// Returns a link without its marks, or `None` if it lacks one of them.
pub(super) fn without_marks(link: &str) -> Option<String> {
    let (head, fields) = split_before_fields(link)?;
    let fields = after_first_mark(fields)?;

    let is_whole = fields.split('&').any(|field| field == END) || has_whole_question(link);
    let kept: Vec<&str> = fields.split('&').filter(|field| *field != END).collect();
    is_whole.then(|| [head, &kept.join("&")].concat())
}

/// Gives the first mark back to a link that ends at its question mark, where no whole link ends.
pub(super) fn with_lost_mark(link: &str) -> String {
    let is_cut = link.ends_with('?') && split_before_fields(link) == Some((link, ""));
    if is_cut { format!("{link}{BEGIN}") } else { link.to_owned() }
}

/// Removes whatever follows the last mark, unless it is a field that was appended by hand. Link
/// detectors include the following words in languages that have no spaces.
pub(super) fn until_last_mark(link: &str) -> &str {
    let Some((before, after)) = link.split_once(&format!("&{END}")) else { return link };
    let is_key = |c: char| c.is_ascii_alphanumeric() || "&-_".contains(c);
    let after_key = after.strip_prefix('&').map(|field| field.trim_start_matches(is_key));
    let has_field = after_key.is_some_and(|rest| rest.starts_with('=') || rest.starts_with("%3"));
    // A file that quotes a link is not that link.
    if has_field || after.contains('\n') { link } else { &link[..before.len() + 1 + END.len()] }
}

/// True if a link has the first mark, or ends inside it.
pub(super) fn has_first_mark(link: &str) -> bool {
    split_before_fields(link).is_some_and(|(_, fields)| {
        after_first_mark(fields).is_some() || !fields.is_empty() && BEGIN.starts_with(fields)
    })
}

/// Returns a truncated link without its first mark, and without the field or the intervention in
/// which it ends. Returns `None` if it has no such mark.
pub(super) fn intact_part(link: &str) -> Option<String> {
    let (head, fields) = split_before_fields(link).filter(|_| has_first_mark(link))?;
    let fields = after_first_mark(fields).unwrap_or_default();

    // A packed link is shortened when it is unpacked.
    if is_packed_head(head) {
        return Some([head, fields].concat());
    }
    let end = fields.rfind(['&', ';']).unwrap_or(0);
    Some([head, &fields[..end]].concat())
}

fn after_first_mark(fields: &str) -> Option<&str> {
    let (first, rest) = fields.split_once('&')?;
    is_first_mark(first).then_some(rest)
}

fn is_packed_head(head: &str) -> bool {
    head.ends_with("v1z/")
}

/// Splits a link at the place of the first mark. Returns `None` if it has no fields.
fn split_before_fields(link: &str) -> Option<(&str, &str)> {
    let start = link.rfind('#').map_or(0, |hash| hash + 1);
    let (version, rest) = link[start..].split_once('/')?;
    let name_length = match version {
        "v1" => rest.find('?')? + 1,
        "v1z" => 0,
        _ => return None,
    };
    Some(link.split_at(start + version.len() + 1 + name_length))
}
