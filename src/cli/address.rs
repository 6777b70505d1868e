//! Turns other addresses into links: the name of a protocol or an algorithm, and a link at the end
//! of a sentence.

use bivalent_playground::{Document, Link, LinkError, catalog, gallery};
use bivalent_wire::link::fragment::{query_value, unseal, without_final_punctuation};
use bivalent_wire::words::Language::English;

/// Returns the link that an address stands for. Any other text is returned unchanged.
pub fn link_of_address(address: String) -> String {
    let name = address.split('?').next().unwrap_or_default();
    let lacks_version = is_bare_name(name) && names_protocol(&format!("#v1/{name}"));
    let address = if lacks_version { format!("#v1/{address}") } else { address };
    let address = unseal(&address);

    let trimmed = without_final_punctuation(address.trim());
    if let Some(link) = algorithm_name(trimmed).and_then(|name| opening_link(&name)) {
        return link;
    }

    // Punctuation can also be the end of a title or a note.
    let is_in_sentence = trimmed != address.trim() && Document::open(&address).is_err();
    if is_in_sentence && !trimmed.is_empty() && Document::open(trimmed).is_ok() {
        return trimmed.to_owned();
    }
    address
}

/// Returns whether an address is a single word, such as `paxos` or `2pc`.
pub fn is_bare_name(address: &str) -> bool {
    !address.is_empty() && address.chars().all(|c| c.is_alphanumeric() || c == '-')
}

fn names_protocol(link: &str) -> bool {
    !matches!(Link::read(link), Err(LinkError::Protocol { .. } | LinkError::Fragment(_)))
}

/// Returns the name in `bully`, `#raft`, `#v1/2pc` or `?algorithm=raft`.
fn algorithm_name(address: &str) -> Option<String> {
    if is_bare_name(address) {
        return Some(address.to_owned());
    }

    let fragment = address.split_once('#').map_or("", |(_, fragment)| fragment);
    if fragment.is_empty() {
        let value = |name| query_value(address, name);
        // Beside a lesson or an exercise, the name only selects the header.
        let has_other_subject = value("lesson").or(value("exercise")).is_some();
        return value("algorithm").filter(|_| !has_other_subject);
    }

    let name = fragment.trim_prefix("v1/").trim_matches('/');
    if name.contains(['?', '/']) {
        return None;
    }

    // `#v1/raft` is a link of its own, whose run is not the algorithm's opening.
    (!names_protocol(address)).then(|| name.to_owned())
}

fn opening_link(name: &str) -> Option<String> {
    let catalog = catalog(&gallery(English), Vec::new(), &[], English);
    Some(catalog.algorithm(name)?.link.clone())
}
