//! Undoes the changes that other programs make to a link on its way to the reader.

use super::fragment::without_final_punctuation;
use super::seal;
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// The beginnings of the parameters with which sites track their visitors.
const TRACKING: [&str; 4] = ["utm_", "fbclid=", "gclid=", "spm="];

/// The fields that often end a link, and whose values never end in punctuation. That of a title may,
/// and a list of actions that does was truncated.
const PLAIN_FIELDS: [&str; 7] = ["at=", "d=", "fig-view=", "n=", "seed=", "name=", "bug="];

/// Chinese puts no space after these, so a link detector takes the following words too.
const CHINESE_PUNCTUATION: [char; 9] = ['。', '，', '：', '；', '！', '？', '、', '”', '）'];

/// The forms of the sign that stands for the middle of a shortened link.
const ELLIPSES: [&str; 3] = ["…", "%E2%80%A6", "..."];

/// Returns a link as its sender's app wrote it, before it was [sealed](seal::seal). A truncated
/// link keeps its first mark.
pub fn as_written(link: &str) -> String {
    let link = repaired(link);
    seal::without_marks(&link).unwrap_or(link)
}

/// Like [`as_written`], but only changes a sealed link that is whole, and one that was cut just
/// before its first mark. Any other link may be a storage key as it stands.
pub fn unseal(link: &str) -> String {
    let whole = seal::without_marks(&repaired(link));
    whole.or_else(|| seal::without_query_mark(link)).unwrap_or_else(|| seal::with_lost_mark(link))
}

fn repaired(link: &str) -> String {
    // The words after a link may contain `#`, and the mark itself may be percent-encoded.
    let link = link.trim().replace("&amp;", "&");
    let link = percent_decoded(seal::until_last_mark(&link)).replace("&amp;", "&");
    let link = seal::without_query_mark(&link).unwrap_or(link);
    let link = seal::until_last_mark(&link);
    let (page, fragment) = link.split_at(link.rfind('#').map_or(0, |hash| hash + 1));
    let mut fragment = with_separators(fragment);

    // A link without marks may have been written by hand, and then means what it says.
    if seal::has_first_mark(&fragment) {
        fragment = until_ellipsis(&fragment).to_owned();
    }
    if seal::is_encoded_as_form(&fragment) {
        fragment = with_spaces(&fragment);
    }
    [page, without_sentence(without_tracking(&fragment))].concat()
}

/// Returns the fragment up to the place at which a chat program has shortened it for display.
fn until_ellipsis(fragment: &str) -> &str {
    let mut start = 0;
    for field in fragment.split('&') {
        let ellipsis = ELLIPSES.iter().filter_map(|sign| field.find(sign)).min();
        if let Some(at) = ellipsis.filter(|at| !may_be_text(&field[..*at])) {
            return &fragment[..start + at];
        }
        start += field.len() + 1;
    }
    fragment
}

/// True if a field that begins with `start` may continue with a user's own words.
fn may_be_text(start: &str) -> bool {
    match start.split_once('=') {
        None => false,
        Some(("do", actions)) => actions.rsplit(';').next().is_some_and(|it| it.contains("ask.")),
        Some(_) => !PLAIN_FIELDS.iter().any(|key| start.starts_with(key)),
    }
}

/// Undoes the encoding of forms, which writes every space of a text as `+`. Bivalent itself encodes
/// a plus sign.
fn with_spaces(fragment: &str) -> String {
    let restore = |field: &str| match field.starts_with("fig-") || field.starts_with("notes=") {
        true => field.replace('+', "%20"),
        false => field.to_owned(),
    };
    fragment.split('&').map(restore).collect::<Vec<_>>().join("&")
}

/// Undoes the percent-encoding that some programs apply only to `=`, `;` and `:`. Inside a text
/// these are always encoded, and stay so.
fn with_separators(fragment: &str) -> String {
    let start = fragment.find(['?', '&']).map_or(fragment.len(), |separator| separator + 1);
    let (name, fields) = fragment.split_at(start);
    let fields: Vec<String> = fields.split('&').map(field_with_separators).collect();
    [name, &fields.join("&")].concat()
}

fn field_with_separators(field: &str) -> String {
    let Some((key, value)) = ["=", "%3D", "%3d"].into_iter().find_map(|it| field.split_once(it))
    else {
        return field.to_owned();
    };

    let in_upper_case = || value.replace("%3a", "%3A").replace("%3b", "%3B");
    let value = match key {
        "do" | "ops" => in_upper_case().replace("%3A", ":").replace("%3B", ";"),
        "notes" => notes_with_separators(&in_upper_case()),
        "fig-if" if let Some((question, changes)) = value.split_once('/') => {
            let changes: Vec<String> = changes.split('/').map(field_with_separators).collect();
            format!("{question}/{}", changes.join("/"))
        }
        _ => value.to_owned(),
    };
    format!("{key}={value}")
}

/// Restores `STEP:TEXT;STEP:TEXT`. A semicolon belongs to the text unless a step follows it.
fn notes_with_separators(notes: &str) -> String {
    let colon = if notes.contains(':') { ":" } else { "%3A" };
    let semicolon = if notes.contains(';') { ";" } else { "%3B" };
    let is_step = |text: &str| text == "end" || text.parse::<u32>().is_ok();

    let mut restored = String::new();
    for (index, part) in notes.split(semicolon).enumerate() {
        let note = part.split_once(colon).filter(|(step, _)| is_step(step));
        if index > 0 {
            restored += if note.is_some() { ";" } else { semicolon };
        }
        match note {
            Some((step, text)) => restored.extend([step, ":", text]),
            None => restored += part,
        }
    }
    restored
}

/// Undoes the percent-encoding that some programs apply to the `/`, `?` and `=` of a URL.
pub(super) fn percent_decoded(link: &str) -> Cow<'_, str> {
    let fragment = link.rsplit('#').next().unwrap_or_default();
    match fragment.contains('/') {
        true => Cow::Borrowed(link),
        false => percent_decode_str(link).decode_utf8().unwrap_or(Cow::Borrowed(link)),
    }
}

fn without_tracking(mut fragment: &str) -> &str {
    while let Some((rest, last)) = fragment.rsplit_once(['&', '?'])
        && TRACKING.iter().any(|start| last.starts_with(start))
    {
        fragment = rest;
    }
    fragment
}

/// Removes the rest of the sentence in which a link stood, if that cannot belong to the link.
fn without_sentence(fragment: &str) -> &str {
    let start = fragment.rfind('&').or(fragment.find('?')).map_or(0, |separator| separator + 1);
    let last = &fragment[start..];
    let has_no_fields = start == 0 && last.starts_with("v1");
    if !has_no_fields && !PLAIN_FIELDS.iter().any(|key| last.starts_with(key)) {
        return fragment;
    }

    // A browser has percent-encoded whatever is not ASCII.
    let end = start + last.find(|c: char| c == '%' || !c.is_ascii()).unwrap_or(last.len());
    let rest = percent_decode_str(&fragment[end..]).decode_utf8_lossy();
    let is_sentence = rest.is_empty() || rest.starts_with(CHINESE_PUNCTUATION);
    if is_sentence { without_final_punctuation(&fragment[..end]) } else { fragment }
}
