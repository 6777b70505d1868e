//! Keyword search in the gallery. It uses no browser APIs.

use bivalent_wire::{Gallery, LessonEntry, ProtocolView, ScenarioView, SearchTopic};

#[derive(Debug, Default, PartialEq)]
pub struct GalleryMatches<'a> {
    /// A notice that the gallery does not cover the searched topic, so that the results are only
    /// related to it.
    pub missing: Option<&'a str>,
    pub lessons: Vec<&'a LessonEntry>,
    /// The matching scenarios, grouped by protocol.
    pub runs: Vec<(&'a ProtocolView, Vec<&'a ScenarioView>)>,
}

/// Returns the lessons and scenarios whose text contains every word of `query`, and those listed
/// under a topic that `query` names. Returns `None` if the query is blank.
pub fn search_gallery<'a>(
    gallery: &'a Gallery,
    lessons: &'a [LessonEntry],
    query: &str,
) -> Option<GalleryMatches<'a>> {
    let query = normalize(query);
    if query.is_empty() {
        return None;
    }
    let occurs = |texts: &[&str]| {
        let texts = normalize(&texts.join(" "));
        query.split(' ').all(|word| texts.contains(word))
    };
    let subjects: Vec<&SearchTopic> = gallery
        .subjects
        .iter()
        .filter(|subject| subject.names.iter().any(|name| matches_name(&normalize(name), &query)))
        .collect();
    let leads_to = |protocol: &ProtocolView, scenario: &ScenarioView| {
        let run = format!("{}/{}", protocol.name, scenario.name);
        subjects.iter().flat_map(|it| &it.runs).any(|it| *it == protocol.name || *it == run)
    };
    let of = |protocol: &'a ProtocolView| {
        let fits = |scenario: &&ScenarioView| {
            let ScenarioView { title, about, idea, .. } = scenario;
            occurs(&[&protocol.title, &protocol.paper, title, about, idea])
                || leads_to(protocol, scenario)
        };
        let scenarios: Vec<_> = protocol.scenarios.iter().filter(fits).collect();
        (!scenarios.is_empty()).then_some((protocol, scenarios))
    };
    let is_read = |lesson: &&LessonEntry| {
        occurs(&[&lesson.title, &lesson.about])
            || subjects.iter().any(|subject| subject.lessons.contains(&lesson.id))
    };
    Some(GalleryMatches {
        missing: subjects.iter().find_map(|subject| subject.missing.as_deref()),
        lessons: lessons.iter().filter(is_read).collect(),
        runs: gallery.all().filter_map(of).collect(),
    })
}

/// Converts to lower case, replaces hyphens with spaces and collapses whitespace.
fn normalize(text: &str) -> String {
    let text = text.to_lowercase().replace(['-', '‑'], " ");
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns true if the query equals `name`, is a prefix of it, or contains it as whole words.
/// Chinese has no spaces, so it is matched by substring.
fn matches_name(name: &str, sought: &str) -> bool {
    const MIN_PREFIX_LEN: usize = 3;
    if !name.is_ascii() {
        let is_part = sought.chars().count() > 1 && name.contains(sought);
        return is_part || sought.contains(name);
    }
    let has = || format!(" {sought} ").contains(&format!(" {name} "));
    name == sought || has() || (sought.len() >= MIN_PREFIX_LEN && name.starts_with(sought))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::words::Language::{Chinese, English};

    /// Searches the real gallery. Returns whether the subject is reported missing, and the matching
    /// lessons and runs.
    fn found(language: bivalent_wire::words::Language, sought: &str) -> (bool, Vec<String>) {
        let gallery = bivalent_playground::gallery(language);
        let lessons =
            ["paxos", "log", "liars", "adversary", "registers", "keys", "clocks", "failures"];
        let lessons = lessons.map(|id| LessonEntry { id: id.to_owned(), ..LessonEntry::default() });
        let found = search_gallery(&gallery, &lessons, sought).expect("something is sought");
        let runs = found.runs.iter().flat_map(|(protocol, scenarios)| {
            scenarios.iter().map(|scenario| format!("{}/{}", protocol.name, scenario.name))
        });
        let lessons = found.lessons.iter().map(|lesson| lesson.id.clone());
        (found.missing.is_some(), lessons.chain(runs).collect())
    }

    #[test]
    fn syllabus_terms_find_lessons_and_runs_in_both_languages() {
        for (sought, lesson, run) in [
            ("2pc", "adversary", "commit/blocked"),
            ("Two-phase commit", "adversary", "commit/blocked"),
            ("FLP", "adversary", "paxos/undecided"),
            ("DHT", "keys", "chord/one-route"),
            ("linearizable", "registers", "history/stale-read"),
            ("amnesia", "paxos", "paxos/vote-amnesia"),
            ("split brain", "failures", "paxos/partition"),
            ("Byzantine", "liars", "pbft/three-replicas"),
            ("byzantine generals problem", "liars", "pbft/three-replicas"),
            ("leader election", "paxos", "paxos/distinguished"),
            ("Raft leader election", "log", "raft/first-leader"),
            ("etcd", "log", "raft/figure-8"),
            ("Lamport", "clocks", "lamport/happened-before"),
            ("neighbour", "keys", "pastry/half-the-leaf-set"),
            ("拜占庭", "liars", "pbft/three-replicas"),
            ("拜占庭将军问题", "liars", "pbft/three-replicas"),
            ("脑裂", "failures", "paxos/partition"),
            ("选主", "paxos", "paxos/distinguished"),
            ("两阶段提交", "adversary", "commit/blocked"),
        ] {
            for language in [English, Chinese] {
                let (is_missing, all) = found(language, sought);
                assert!(!is_missing, "{sought}");
                assert!(all.iter().any(|it| it == lesson), "{sought}: {all:?}");
                assert!(all.iter().any(|it| it == run), "{sought}: {all:?}");
            }
        }
    }

    #[test]
    fn missing_subject_is_reported_with_closest_matches() {
        for (sought, closest) in
            [("Redis", "primary-backup"), ("哨兵", "primary-backup"), ("gossip", "primary-backup")]
        {
            for language in [English, Chinese] {
                let (is_missing, all) = found(language, sought);
                assert!(is_missing, "{sought}");
                assert!(all.iter().any(|run| run.starts_with(closest)), "{sought}: {all:?}");
            }
        }
    }

    #[test]
    fn search_requires_all_words() {
        assert_eq!(found(English, "forgotten VOTE").1, found(English, "vote forgotten").1);
        assert!(!found(English, "forgotten vote").1.is_empty());
        assert_eq!(found(English, "vote xyzzy"), (false, Vec::new()));
        assert_eq!(found(Chinese, "前缀路由").1, ["pastry/one-route"]);
        let nothing = bivalent_playground::gallery(English);
        assert_eq!(search_gallery(&nothing, &[], "  "), None, "nothing is sought");
    }
}
