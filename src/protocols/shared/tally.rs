//! The sentence with which an event line counts the replies that a process is collecting.

use bivalent_engine::sim::ProcessSet;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, list};

/// Says that a process has `have` of the replies that it needs, from `senders`. `what` is a plural,
/// and in Chinese begins with its measure word.
pub fn tally(
    (have, need): (u32, u32),
    what: Phrase,
    senders: ProcessSet,
    language: Language,
) -> String {
    let (what, who) = (what.say(language), list(language, senders.iter()));
    if senders.is_empty() {
        return say!(
            language,
            "It has none of the {need} {what} it needs.",
            "它需要 {need} {what}，目前还没有收到。"
        );
    }
    say!(
        language,
        "It has {have} of the {need} {what} it needs, from {who}.",
        "它需要 {need} {what}，已收到 {who} 的 {have} {what}。"
    )
}
