//! Undoes the changes that other programs make to a link on its way to the reader.

use super::fragment::without_final_punctuation;
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// The beginnings of the parameters with which sites track their visitors.
const TRACKING: [&str; 4] = ["utm_", "fbclid=", "gclid=", "spm="];

/// The fields that often end a link, and whose values never end in punctuation. That of a title may,
/// and a list of actions that does was truncated.
const PLAIN_FIELDS: [&str; 7] = ["at=", "d=", "fig-view=", "n=", "seed=", "name=", "bug="];

/// Chinese puts no space after these, so a link detector takes the following words too.
const CHINESE_PUNCTUATION: [char; 9] = ['。', '，', '：', '；', '！', '？', '、', '”', '）'];

/// Returns a link as its sender wrote it.
pub(crate) fn as_written(link: &str) -> String {
    let link = percent_decoded(link).replace("&amp;", "&");
    let (page, fragment) = link.split_at(link.rfind('#').map_or(0, |hash| hash + 1));
    [page, without_sentence(without_tracking(fragment))].concat()
}

/// Undoes the percent-encoding that some programs apply to the `/`, `?` and `=` of a URL.
fn percent_decoded(link: &str) -> Cow<'_, str> {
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
