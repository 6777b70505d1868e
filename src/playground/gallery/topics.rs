//! The gallery's search index: maps the terms used in textbooks and products to protocols,
//! scenarios and lessons.
//!
//! Topics that are not covered have an entry too, which says so and points to the closest match.

use bivalent_wire::SearchTopic;
use bivalent_wire::words::{Language, Phrase};

struct Topic {
    /// Lower-case names and abbreviations in both languages.
    names: &'static [&'static str],
    /// Protocols, or scenarios as `protocol/scenario`.
    runs: &'static [&'static str],
    lessons: &'static [&'static str],
    /// The message to show if the topic is not covered.
    missing: Option<Phrase>,
}

/// The entries of `topics.toml`.
const TOPICS: &[Topic] = include!(concat!(env!("OUT_DIR"), "/topics.rs"));

/// Returns the searchable topics with their alternative names.
pub(super) fn search_topics(language: Language) -> Vec<SearchTopic> {
    let owned = |list: &[&str]| list.iter().map(|&one| one.to_owned()).collect();
    let subject = |topic: &Topic| SearchTopic {
        names: owned(topic.names),
        runs: owned(topic.runs),
        lessons: owned(topic.lessons),
        missing: topic.missing.map(|missing| missing.say(language).to_owned()),
    };
    TOPICS.iter().map(subject).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery;
    use std::path::Path;

    #[test]
    fn topic_targets_exist_and_missing_topics_are_absent() {
        let gallery = gallery(Language::English);
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
        for Topic { names, runs, lessons: read, missing } in TOPICS {
            let topic = format!("gallery/topics.toml: {names:?}");
            for run in *runs {
                let (protocol, scenario) = run.split_once('/').unwrap_or((run, ""));
                let found = gallery.all().find(|one| one.name == protocol);
                assert!(found.is_some(), "{topic}: no protocol {protocol}");
                let has = gallery.scenarios(protocol).iter().any(|one| one.name == scenario);
                assert!(scenario.is_empty() || has, "{topic}: no scenario {run}");
            }
            assert!(read.iter().all(|lesson| lessons.join(lesson).is_dir()), "{topic}: {read:?}");
            for &name in names.iter().filter(|_| missing.is_some()) {
                let is_there =
                    |title: &str| title.to_lowercase().split(' ').any(|word| word == name);
                let protocol = gallery.all().find(|one| one.name == name || is_there(&one.title));
                assert_eq!(protocol.map(|one| &one.name), None, "{topic}: {name} is not missing");
            }
        }
    }
}
