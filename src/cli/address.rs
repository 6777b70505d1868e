//! Turns the other addresses that the app opens into links: an algorithm's name, and a link at the
//! end of a sentence.

use bivalent_playground::{Document, Link, LinkError, catalog, gallery};
use bivalent_wire::fragment::without_final_punctuation;
use bivalent_wire::words::Language::English;

/// Returns the link that an address stands for. Any other text is returned unchanged.
pub fn link_of_address(address: String) -> String {
    let trimmed = without_final_punctuation(address.trim());
    if let Some(link) = algorithm_name(trimmed).and_then(opening_link) {
        return link;
    }

    // Punctuation can also be the end of a title or a note.
    let is_in_sentence = trimmed != address.trim() && Document::open(&address).is_err();
    if is_in_sentence && !trimmed.is_empty() && Document::open(trimmed).is_ok() {
        return trimmed.to_owned();
    }
    address
}

/// Returns the name in `#raft`, `#v1/2pc` or `?algorithm=raft`.
fn algorithm_name(address: &str) -> Option<&str> {
    let (page, fragment) = address.split_once('#').unwrap_or((address, ""));
    if fragment.is_empty() {
        let (_, query) = page.split_once('?')?;
        let value = |key| query.split('&').find_map(|field| field.strip_prefix(key));
        // Beside a lesson or an exercise, the name only selects the header.
        let has_other_subject = value("lesson=").or(value("exercise=")).is_some();
        return value("algorithm=").filter(|_| !has_other_subject);
    }

    let name = fragment.strip_prefix("v1/").unwrap_or(fragment).trim_matches('/');
    if name.contains(['?', '/']) {
        return None;
    }

    // `#v1/raft` is a link of its own, whose run is not the algorithm's opening.
    let is_no_link =
        matches!(Link::read(address), Err(LinkError::Protocol { .. } | LinkError::Fragment(_)));
    is_no_link.then_some(name)
}

fn opening_link(name: &str) -> Option<String> {
    let catalog = catalog(&gallery(English), Vec::new(), &[], English);
    Some(catalog.algorithm(name)?.link.clone())
}
