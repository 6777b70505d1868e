//! Matches a query against the search index. It uses no browser APIs.

use bivalent_wire::compact::CompactSort;
use bivalent_wire::navigation::catalog::{EntryKind, SearchEntry, SearchIndex, normalize};
use std::cmp::Reverse;

/// The ways in which an entry can match, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    /// The query is one of an algorithm's names.
    AlgorithmName,
    /// The query is one of the entry's names.
    Name,
    /// The entry's names contain the query as whole words.
    ExactInName,
    /// The entry's descriptions contain a query of several words as it is.
    ExactInText,
    /// The entry's names contain every word.
    PartOfName,
    /// The query names a topic that the entry illustrates.
    Topic,
    /// The entry's names and descriptions contain every word.
    Text,
    /// The query names the scenario's algorithm, or a topic of it.
    Algorithm,
}

/// Words that need not occur in a result, unless the query has no others.
const STOP_WORDS: &str =
    "a after an and are can do does for how if in is of the to what when why with";

/// Words that say only what kind of thing a name is, as in "outbox pattern" and "Paxos算法", or
/// that make a question of it.
const KIND_WORDS: &str = "algorithm protocol pattern problem theorem explained";
const CHINESE_KIND_WORDS: &str =
    "算法 协议 定理 问题 模式 机制 原理 处理 为什么 什么是 是什么 怎么办 怎么 如何";

/// Removes an English inflection, so that the rest begins the other forms of the word.
fn stem(word: &str) -> &str {
    let stem = |(ending, least): (&str, usize)| {
        word.strip_suffix(ending).filter(|stem| stem.len() >= least)
    };
    [("ing", 3), ("ed", 4), ("es", 4), ("s", 4)].into_iter().find_map(stem).unwrap_or(word)
}

/// Returns true if a normalized text contains `phrase`, and not as part of longer words.
fn has_phrase(text: &str, phrase: &str) -> bool {
    let is_letter = |it: char| it.is_ascii_alphanumeric();
    text.match_indices(phrase).any(|(at, _)| {
        !text[..at].ends_with(is_letter) && !text[at + phrase.len()..].starts_with(is_letter)
    })
}

/// Returns true if `word` begins a word of a normalized text. A Chinese word may begin anywhere.
fn has_word(text: &str, word: &str) -> bool {
    let is_start = |at: usize| !text[..at].ends_with(|it: char| it.is_ascii_alphabetic());
    text.match_indices(word).any(|(at, _)| !word.is_ascii() || is_start(at))
}

/// Returns how much a term says about an entry, given where it occurs. Returns 0 if it does not.
fn weight(term: &str, entry: &SearchEntry) -> u32 {
    let fields = [(&entry.names, 4), (&entry.keywords, 3), (&entry.text, 2)];
    fields.into_iter().find(|(text, _)| has_word(text, term)).map_or(0, |(_, weight)| weight)
}

/// The results of a search.
pub struct Found<'a> {
    /// The entries, best first.
    pub entries: Vec<&'a SearchEntry>,
    /// True if no entry matches every word, so that these are only the closest.
    pub is_partial: bool,
}

pub struct Query(String);

impl Query {
    /// Returns `None` if `text` has no words.
    pub fn new(text: &str) -> Option<Self> {
        Some(Self(normalize(text))).filter(|query| !query.0.is_empty())
    }

    pub fn search<'a>(&self, index: &'a SearchIndex) -> Found<'a> {
        // A kind word may belong to the term: 一致性算法 is consensus, and 一致性 is not.
        let is_term = |entry: &SearchEntry| entry.keywords.split('|').any(|name| name == self.0);
        let name = self.name().filter(|_| !index.entries.iter().any(is_term));

        let queries: Vec<&Self> = [self].into_iter().chain(&name).collect();
        let entries = Self::full_matches(&queries, &index.entries);
        if !entries.is_empty() {
            return Found { entries, is_partial: false };
        }

        let query = name.as_ref().unwrap_or(self);
        Found { entries: query.partial_matches(&index.entries), is_partial: true }
    }

    /// Returns the entries that match every word of one of the `queries`, best first.
    fn full_matches<'a>(queries: &[&Self], entries: &'a [SearchEntry]) -> Vec<&'a SearchEntry> {
        // An algorithm precedes its scenarios in the index.
        let mut is_algorithm_named = false;
        let mut matches = Vec::new();
        for entry in entries {
            let found = queries.iter().filter_map(|query| query.classify(entry)).min();
            if entry.kind == EntryKind::Algorithm {
                is_algorithm_named =
                    found.is_some_and(|it| !matches!(it, Match::Text | Match::ExactInText));
            }
            let inherits = is_algorithm_named && entry.kind == EntryKind::Scenario;
            matches.extend(found.or(inherits.then_some(Match::Algorithm)).map(|it| (it, entry)));
        }

        matches.compact_sort_by_key(|(found, _)| *found);
        matches.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns the entries that match the most terms, best first. A rare term counts for more than a
    /// common one.
    fn partial_matches<'a>(&self, entries: &'a [SearchEntry]) -> Vec<&'a SearchEntry> {
        let mut scored: Vec<(u32, &SearchEntry)> = entries.iter().map(|entry| (0, entry)).collect();
        for term in self.terms() {
            let weights: Vec<u32> = entries.iter().map(|entry| weight(term, entry)).collect();
            let count = weights.iter().filter(|weight| **weight > 0).count();
            let Some(ratio) = entries.len().checked_div(count) else { continue };

            let rarity = ratio.ilog2() + 1;
            for ((score, _), weight) in scored.iter_mut().zip(weights) {
                *score += rarity * weight;
            }
        }

        // Most entries share some common word with a long query.
        let best = scored.iter().map(|(score, _)| *score).max().unwrap_or(0);
        scored.retain(|(score, _)| 2 * score > best);

        // In a tie, "raft tutorial" is closer to "Raft" than to "Raft with a bug".
        let is_named = |entry: &SearchEntry| {
            entry.names.split('|').any(|name| !name.is_empty() && has_phrase(&self.0, name))
        };
        scored.compact_sort_by_key(|(score, entry)| Reverse((*score, is_named(entry))));
        scored.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns the stems of the words that a result must have.
    fn words(&self) -> impl Iterator<Item = &str> {
        let is_stop_word = |word: &str| STOP_WORDS.split(' ').any(|it| it == word);
        let has_others = !self.0.split(' ').all(is_stop_word);
        self.0.split(' ').filter(move |word| !(has_others && is_stop_word(word))).map(stem)
    }

    /// Returns the distinct words. Chinese has no spaces, so each pair of adjacent characters counts
    /// as a word.
    fn terms(&self) -> Vec<&str> {
        let mut terms = Vec::new();
        for word in self.words() {
            let bounds: Vec<usize> =
                word.char_indices().map(|(at, _)| at).chain([word.len()]).collect();
            if word.is_ascii() || word.chars().count() == 1 {
                terms.push(word);
            } else {
                terms.extend(bounds.array_windows().map(|&[start, _, end]| &word[start..end]));
            }
        }

        terms.compact_sort();
        terms.dedup();
        terms
    }

    /// Returns the query without its kind words, if it has both these and others.
    fn name(&self) -> Option<Self> {
        let is_kind = |word: &&str| KIND_WORDS.split(' ').any(|kind| kind == *word);
        let words: Vec<&str> = self.0.split(' ').filter(|word| !is_kind(word)).collect();
        let name =
            CHINESE_KIND_WORDS.split(' ').fold(words.join(" "), |it, kind| it.replace(kind, " "));
        Self::new(&name).filter(|name| name.0 != self.0)
    }

    /// Returns a note if the query names a topic that is not covered.
    pub fn missing_topic<'a>(&self, index: &'a SearchIndex) -> Option<&'a str> {
        index.missing.iter().find(|(names, _)| self.names_topic(names)).map(|(_, note)| &**note)
    }

    fn classify(&self, entry: &SearchEntry) -> Option<Match> {
        let SearchEntry { names, keywords, text, .. } = entry;
        let is_name = names.split('|').any(|name| name == self.0);
        let is_topic = || self.names_topic(keywords) && self.occurs_in(&[names, keywords, text]);
        // As a topic, the query also finds the algorithm's scenarios.
        let is_algorithm_topic = || entry.kind == EntryKind::Algorithm && is_topic();
        Some(match () {
            () if entry.kind == EntryKind::Algorithm && (is_name || self.is_alias(names)) => {
                Match::AlgorithmName
            }
            () if is_name => Match::Name,
            () if has_phrase(names, &self.0) => Match::ExactInName,
            () if self.0.contains(' ') && has_phrase(text, &self.0) && !is_algorithm_topic() => {
                Match::ExactInText
            }
            () if self.occurs_in(&[names]) => Match::PartOfName,
            () if is_topic() => Match::Topic,
            () if self.occurs_in(&[names, text]) => Match::Text,
            () => return None,
        })
    }

    /// Returns true if the query or its plural is one of an algorithm's aliases, which have no spaces.
    fn is_alias(&self, names: &str) -> bool {
        let query = self.0.replace(' ', "");
        names.split('|').any(|name| name == query || name.strip_suffix('s') == Some(&query))
    }

    /// Returns true if every word of the query begins a word in one of the normalized `texts`.
    pub fn occurs_in(&self, texts: &[&str]) -> bool {
        self.words().all(|word| texts.iter().any(|text| has_word(text, word)))
    }

    /// Returns true if the query begins one of `names`, or contains one as whole words. Chinese has
    /// no spaces, so it is matched by substring.
    fn names_topic(&self, names: &str) -> bool {
        const MIN_PREFIX_LEN: usize = 3;
        let query = &self.0;
        let padded = format!(" {query} ");
        names.split('|').filter(|name| !name.is_empty()).any(|name| match name.is_ascii() {
            true => {
                padded.contains(&format!(" {name} "))
                    || (query.len() >= MIN_PREFIX_LEN && name.starts_with(query))
            }
            false => query.contains(name) || (query.chars().count() > 1 && name.contains(query)),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_playground::{catalog, course::lesson, gallery, read_glossary, search_indexes};
    use bivalent_wire::LessonEntry;
    use bivalent_wire::link::fragment::LinkFragment;
    use bivalent_wire::words::Language::{Chinese, English};
    use std::sync::LazyLock;

    static INDEXES: LazyLock<[SearchIndex; 2]> = LazyLock::new(|| {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/glossary.md");
        let glossary = read_glossary(&std::fs::read_to_string(path).unwrap());
        let ids = [
            "paxos",
            "log",
            "liars",
            "adversary",
            "registers",
            "keys",
            "clocks",
            "failures",
            "consensus",
        ];
        let lessons = ids.map(|id| LessonEntry { id: id.to_owned(), ..LessonEntry::default() });
        let sources = [English, Chinese].map(|language| {
            let gallery = gallery(language);
            let catalog = catalog(&gallery, lessons.to_vec(), &glossary, language);
            (gallery, catalog)
        });
        let read = |id: &str, language: &str| {
            let path =
                format!("{}/../../www/lessons/{id}/{language}.md", env!("CARGO_MANIFEST_DIR"));
            lesson::read(id, &std::fs::read_to_string(path).unwrap()).unwrap().lesson
        };
        let texts = ids.map(|id| [read(id, "en"), read(id, "zh-Hans")]);
        search_indexes(&sources, &texts.each_ref().map(<[_; 2]>::each_ref), &glossary)
    });

    /// Returns the results as `Kind name`. A term is named by both its titles.
    fn found(index: &SearchIndex, query: &str) -> Vec<String> {
        let describe = |entry: &SearchEntry| {
            let name = match LinkFragment::read(&entry.target) {
                Ok(link) => {
                    let name = link.fields().find(|(key, _)| *key == "name").unwrap_or_default();
                    format!("{}/{}", link.name(), name.1)
                }
                Err(_) if entry.kind == EntryKind::Term => entry.names.clone(),
                Err(_) => entry.target.clone(),
            };
            format!("{:?} {name}", entry.kind)
        };
        Query::new(query).unwrap().search(index).entries.into_iter().map(describe).collect()
    }

    #[test]
    fn standard_names_find_lessons_and_scenarios_in_both_languages() {
        for (query, lesson, scenario) in [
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
            ("AppendEntries", "log", "raft/lab-backup"),
            ("ABD", "registers", "register/majority"),
            ("liveness", "adversary", "paxos/duel"),
            ("partition", "failures", "raft/old-leader"),
            ("split vote", "log", "raft/split-votes"),
            ("view change", "liars", "pbft/gap"),
            ("fail-stop", "failures", "raft/too-few"),
            ("健忘", "failures", "paxos/vote-amnesia"),
            ("遗漏", "failures", "mutex/lost-message"),
            ("拜占庭", "liars", "pbft/three-replicas"),
            ("拜占庭将军问题", "liars", "pbft/three-replicas"),
            ("脑裂", "failures", "paxos/partition"),
            ("选主", "paxos", "paxos/distinguished"),
            ("两阶段提交", "adversary", "commit/blocked"),
        ] {
            for index in &*INDEXES {
                let all = found(index, query);
                assert_eq!(Query::new(query).unwrap().missing_topic(index), None, "{query}");
                assert!(all.contains(&format!("Lesson {lesson}")), "{query}: {all:?}");
                assert!(all.contains(&format!("Scenario {scenario}")), "{query}: {all:?}");
            }
        }
    }

    #[test]
    fn an_exact_name_comes_first_whatever_its_kind() {
        for (query, first) in [
            ("raft", "Algorithm raft"),
            ("2PC", "Algorithm commit"),
            ("两阶段提交", "Algorithm commit"),
            ("Lamport 时钟", "Algorithm lamport"),
            ("AppendEntries", "Term appendentries"),
            ("健忘", "Term amnesia"),
            ("membership change", "Term membership change"),
            ("forget-vote", "Bug raft/forget-vote"),
            ("write the acceptor", "Exercise write-the-acceptor"),
        ] {
            for index in &*INDEXES {
                let all = found(index, query);
                assert!(all[0].starts_with(first), "{query}: {all:?}");
            }
        }
    }

    #[test]
    fn usual_queries_have_a_fitting_first_result() {
        let rows = include_str!("queries.tsv").lines().filter(|line| !line.starts_with('#'));
        let mut misses = Vec::new();
        for (query, fitting) in rows.filter_map(|row| row.split_once('\t')) {
            let first = found(&INDEXES[usize::from(!query.is_ascii())], query).into_iter().next();
            let fits = |first: &String| fitting.split(", ").any(|it| first.starts_with(it));
            if !first.as_ref().is_some_and(fits) {
                misses.push(format!("{query}: {first:?}"));
            }
        }
        assert_eq!(misses, [""; 0]);
    }

    #[test]
    fn keywords_of_a_question_find_the_lesson_part_that_answers_it() {
        for (language, query, lesson) in [
            (0, "highest-numbered proposal", "paxos"),
            (0, "delayed prepare", "paxos"),
            (0, "partitioned follower higher term", "log"),
            (0, "participant crashes after voting yes", "adversary"),
            (0, "atomic broadcast", "log"),
            (1, "原子广播", "log"),
            (1, "状态机复制", "consensus"),
        ] {
            let all = found(&INDEXES[language], query);
            let part = format!("LessonPart {lesson}/");
            assert!(all.iter().any(|it| it.starts_with(&part)), "{query}: {all:?}");
        }
    }

    #[test]
    fn challenges_their_pages_and_the_papers_are_found_in_both_languages() {
        for (queries, result) in [
            (["failure models", "故障模型"], "Algorithm failures"),
            (["bit flip", "比特翻转"], "Challenge failures-flip"),
            (["crash-stop", "崩溃-停止"], "Challenge failures-crash"),
            (["omission", "遗漏"], "Challenge failures-omission"),
            (["amnesia", "健忘"], "Challenge failures-restart"),
            (["Byzantine", "拜占庭"], "Challenge failures-lie"),
            (["replicated log", "复制日志"], "Algorithm log"),
            (["atomic broadcast", "原子广播"], "Challenge log-local-read"),
            (["self-stabilization", "自稳定"], "Algorithm self-stabilizing-ring"),
            (["synchronous network", "同步网络"], "LessonPart failures/order"),
            (["history of the field", "历史发展"], "Papers "),
        ] {
            for (index, query) in INDEXES.iter().zip(queries) {
                let all = found(index, query);
                assert!(all.contains(&result.to_owned()), "{query}: {all:?}");
            }
        }
    }

    #[test]
    fn the_exact_term_precedes_words_that_begin_like_it() {
        let all = Query::new("pre-vote").unwrap().search(&INDEXES[0]).entries;
        let is_exact = |it: &&SearchEntry| format!("{} {}", it.names, it.text).contains("pre vote");
        assert!(is_exact(&all[0]), "{}", all[0].title);
        assert!(all.is_sorted_by_key(|it| !is_exact(it)));
    }

    #[test]
    fn a_missing_topic_is_reported_with_the_closest_matches() {
        for query in ["Redis", "哨兵"] {
            for index in &*INDEXES {
                assert!(Query::new(query).unwrap().missing_topic(index).is_some(), "{query}");
                assert!(found(index, query).contains(&"Algorithm primary-backup".to_owned()));
            }
        }
    }

    #[test]
    fn a_word_must_begin_a_word_of_the_entry() {
        let index = &INDEXES[0];
        let set = |query| std::collections::BTreeSet::from_iter(found(index, query));
        assert_eq!(set("forgotten VOTES"), set("vote forgotten"));
        assert!(!found(index, "forgotten vote").is_empty());
        assert!(found(index, "xyzzy").is_empty() && found(index, "axos").is_empty());
        assert!(Query::new(" ? ").is_none());
    }

    #[test]
    fn without_a_full_match_the_closest_entries_are_found() {
        for (query, first) in [
            ("raft xyzzy", "Algorithm raft"),
            ("paxos tutorial for beginners", "Algorithm paxos"),
            ("kafka acks=all", "Case kafka"),
            ("stripe webhook duplicate", "Case webhooks"),
            ("库存扣减", "Case oversell"),
            ("三阶段提交的缺点", "Algorithm three-phase-commit"),
        ] {
            for index in &*INDEXES {
                assert!(Query::new(query).unwrap().search(index).is_partial, "{query}");
                let all = found(index, query);
                assert!(all[0].starts_with(first), "{query}: {all:?}");
            }
        }
        assert!(!Query::new("forgotten vote").unwrap().search(&INDEXES[0]).is_partial);
    }

    #[test]
    fn chinese_is_split_into_pairs_of_characters() {
        let query = Query::new("the votes 锁 库存扣减 vote").unwrap();
        assert_eq!(query.terms(), ["vote", "存扣", "库存", "扣减", "锁"]);
    }
}
