//! Builds the catalog: the algorithms in their groups, each with its lessons, bugs and exercises.

use super::glossary::GlossaryEntry;
use super::library::EXAMPLE_PROGRAMS;
use crate::Document;
use crate::exercises::exercises;
use bivalent_draw::stage::sentence_case;
use bivalent_wire::catalog::{Algorithm, Bug, Catalog, compact};
use bivalent_wire::fragment::LinkFragment;
use bivalent_wire::overlay::OverlayAnswer;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, ExerciseList, Gallery, LessonEntry, ParameterView, ScenarioView, VerdictStatus, phrase,
};

struct Listing {
    name: &'static str,
    /// Other names that an address may use, separated by spaces.
    aliases: &'static str,
    /// Lessons, most relevant first, separated by spaces.
    lessons: &'static str,
}

const fn listing(name: &'static str, aliases: &'static str, lessons: &'static str) -> Listing {
    Listing { name, aliases, lessons }
}

const GROUPS: [(Phrase, &[Listing]); 7] = [
    (
        phrase!("Consensus", "共识"),
        &[
            listing("attempts", "consensus naive", "consensus"),
            listing("paxos", "synod", "paxos failures adversary"),
            listing("multi-paxos", "", "paxos log"),
            listing("raft", "", "log"),
            listing("ben-or", "", "adversary"),
            listing("chandra-toueg", "failure-detector", "adversary"),
            listing("dls", "partial-synchrony", "adversary"),
            listing("initially-dead", "flp", "adversary"),
            listing("ring", "chang-roberts leader-election", ""),
        ],
    ),
    (
        phrase!("Replication", "复制"),
        &[
            listing("commit", "2pc", "adversary consensus"),
            listing("primary-backup", "", "registers"),
            listing("register", "abd", "registers"),
            listing("total-order", "atomic-broadcast", "mutex time"),
        ],
    ),
    (
        phrase!("Faults", "故障"),
        &[
            listing("pbft", "bft byzantine", "liars failures"),
            listing("memory", "ecc", "faults failures"),
        ],
    ),
    (
        phrase!("Consistency", "一致性模型"),
        &[listing("history", "linearizability sequential-consistency", "registers")],
    ),
    (
        phrase!("Time and order", "时间与顺序"),
        &[
            listing("lamport", "clocks lamport-clocks vector-clocks", "clocks snapshot"),
            listing("physical-clocks", "clock-synchronization", "time"),
            listing("mutex", "", "mutex"),
            listing("diagram", "", "clocks snapshot"),
        ],
    ),
    (
        phrase!("Overlays (DHTs)", "覆盖网络（DHT）"),
        &[
            listing("chord", "dht", "dht keys"),
            listing("pastry", "", "dht keys"),
            listing("kademlia", "", "dht keys"),
            listing("one-hop", "", "dht keys"),
        ],
    ),
    (phrase!("", ""), &[listing("own", "python", "own snapshot")]),
];

/// Algorithms whose page does not open with their first scenario.
const OPENING_LINKS: [(&str, &str); 2] = [
    // A leader has been elected and has committed two entries.
    ("raft", "#v1/raft?at=40"),
    // The first scenario is the home page's puzzle.
    ("attempts", "#v1/attempts?name=appointed"),
];

/// Titles for algorithms whose own title does not say what people look for.
const TITLES: [(&str, Phrase); 3] = [
    ("history", phrase!("Linearizability and weaker models", "线性一致性及更弱的模型")),
    ("initially-dead", phrase!("Initially dead processes (FLP)", "从未启动的进程（FLP）")),
    ("lamport", phrase!("Lamport and vector clocks", "Lamport 时钟与向量时钟")),
];

/// Exercises about an algorithm that run on another protocol: (exercise, algorithm).
const RELATED_EXERCISES: [(&str, &str); 9] = [
    ("write-the-acceptor", "paxos"),
    ("one-leader-a-term", "raft"),
    ("follow-the-message", "lamport"),
    ("money-from-nowhere", "lamport"),
    ("same-order-for-everybody", "total-order"),
    ("all-have-to-agree", "commit"),
    ("silence-after-yes", "commit"),
    ("new-coordinator", "commit"),
    ("outvoted", "commit"),
];

/// Returns the catalog in `language`, which must be the language of `gallery` and `lessons`.
pub fn catalog(
    gallery: &Gallery,
    lessons: Vec<LessonEntry>,
    glossary: &[GlossaryEntry],
    language: Language,
) -> Catalog {
    let exercises = exercises(language);
    let english = super::gallery(Language::English);
    let mut algorithms = Vec::new();
    for (group, listings) in GROUPS {
        for Listing { name, aliases, lessons } in listings {
            let Some(protocol) = gallery.all().find(|it| it.name == *name) else { continue };
            let title = english.all().find(|it| it.name == *name).map(|it| it.title.as_str());
            let aliases = aliases.split_whitespace().chain([*name]).chain(title);
            let special = TITLES.iter().find(|it| it.0 == *name).map(|it| it.1.say(language));
            let scenarios = gallery.scenarios(name);
            // The two links differ for an overlay: a small run and a large network.
            let mut links = vec![super::plain_link(name), format!("#v1/{name}")];
            links.dedup();
            algorithms.push(Algorithm {
                name: protocol.name.clone(),
                title: special.unwrap_or(&protocol.title).to_owned(),
                group: group.say(language).to_owned(),
                aliases: aliases.map(compact).collect(),
                link: opening_link(name, &scenarios),
                lessons: lessons.split_whitespace().map(str::to_owned).collect(),
                bugs: links.iter().flat_map(|link| bugs(link, &scenarios, language)).collect(),
                exercises: exercise_names(name, &exercises),
            });
        }
    }
    algorithms.extend(EXAMPLE_PROGRAMS.iter().map(|example| example.algorithm(language)));
    let marked = glossary.iter().filter(|entry| entry.is_marked);
    let terms = marked.map(|entry| entry.term(language)).collect();
    Catalog { algorithms, lessons, terms, lacks_examples: false }
}

fn opening_link(algorithm: &str, scenarios: &[&ScenarioView]) -> String {
    let special = OPENING_LINKS.iter().find(|(name, _)| *name == algorithm);
    let first = scenarios.first().map(|scenario| scenario.link.as_str());
    special.map(|(_, link)| *link).or(first).unwrap_or_default().to_owned()
}

fn exercise_names(algorithm: &str, exercises: &ExerciseList) -> Vec<String> {
    let all = exercises.topics.iter().flat_map(|topic| &topic.exercises);
    all.filter(|exercise| {
        LinkFragment::read(&exercise.link).is_ok_and(|link| link.name() == algorithm)
            || RELATED_EXERCISES.contains(&(exercise.name.as_str(), algorithm))
    })
    .map(|exercise| exercise.name.clone())
    .collect()
}

/// Returns every option of those parameters of `link` with which the scenarios inject bugs.
fn bugs(link: &str, scenarios: &[&ScenarioView], language: Language) -> Vec<Bug> {
    let opens_large = |link: &str| LinkFragment::read(link).is_ok_and(|it| it.is_large_overlay());
    let is_large = opens_large(link);
    let scenarios = || scenarios.iter().filter(|it| opens_large(&it.link) == is_large);
    let injected = || scenarios().flat_map(|scenario| &scenario.broken);
    let mut bugs = Vec::new();
    for ParameterView { name, options, usual, .. } in parameters(link, language) {
        if !injected().any(|(parameter, _)| *parameter == name) {
            continue;
        }
        for (value, title) in options.into_iter().filter(|(value, _)| *value != usual) {
            let (setting, title) = ((name.clone(), value), sentence_case(&title));
            let with_bug = scenarios().filter(|it| it.broken.contains(&setting));
            let scenario = with_bug.min_by_key(|it| all_hold(it)).map(|it| it.name.clone());
            bugs.push(Bug { parameter: setting.0, value: setting.1, title, scenario, is_large });
        }
    }
    bugs
}

fn all_hold(scenario: &ScenarioView) -> bool {
    scenario.expect.iter().all(|expected| expected.verdict == VerdictStatus::Holds)
}

fn parameters(link: &str, language: Language) -> Vec<ParameterView> {
    match Document::open(link).map(|mut document| document.look(language)) {
        Ok(Answer::View(view)) => view.parameters,
        Ok(Answer::Overlay(OverlayAnswer::View(view))) => view.parameters,
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    fn lesson_ids() -> Vec<String> {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
        let entries = folder.read_dir().unwrap();
        entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
    }

    fn english() -> (Gallery, Catalog) {
        let gallery = crate::gallery(Language::English);
        let entry = |id| LessonEntry { id, ..LessonEntry::default() };
        let lessons = lesson_ids().into_iter().map(entry).collect();
        let catalog = catalog(&gallery, lessons, &[], Language::English);
        (gallery, catalog)
    }

    #[test]
    fn every_protocol_lesson_bug_and_exercise_is_on_an_algorithm_page() {
        let (gallery, catalog) = english();
        for protocol in gallery.all() {
            let algorithm = catalog.algorithm(&protocol.name).expect(&protocol.name);
            assert!(Document::open(&algorithm.link).is_ok(), "{}", algorithm.link);
            for (_, value) in gallery.scenarios(&protocol.name).iter().flat_map(|it| &it.broken) {
                let bug = algorithm.bugs.iter().find(|bug| bug.value == *value);
                assert!(bug.is_some_and(|bug| bug.scenario.is_some()), "{value}");
            }
        }
        let lessons: Vec<_> = catalog.algorithms.iter().flat_map(|it| &it.lessons).collect();
        assert!(lessons.iter().all(|id| lesson_ids().contains(id)), "{lessons:?}");
        assert!(lesson_ids().iter().all(|id| lessons.contains(&id)), "{lessons:?}");
        let exercises = exercises(Language::English);
        for exercise in exercises.topics.iter().flat_map(|topic| &topic.exercises) {
            let is_listed =
                catalog.algorithms.iter().any(|it| it.exercises.contains(&exercise.name));
            assert!(is_listed, "{}", exercise.name);
        }
        assert!(RELATED_EXERCISES.iter().all(|(name, _)| exercises.named(name).is_some()));
    }

    #[test]
    fn natural_guesses_name_algorithms_and_lessons() {
        let (_, catalog) = english();
        for (guess, algorithm, lesson) in [
            ("Raft", "raft", "log"),
            ("pbft", "pbft", "liars"),
            ("2PC", "commit", "adversary"),
            ("two-phase-commit", "commit", "adversary"),
            ("multipaxos", "multi-paxos", "paxos"),
            ("flp", "initially-dead", "adversary"),
            ("linearizability", "history", "registers"),
            ("clocks", "lamport", "clocks"),
        ] {
            assert_eq!(catalog.algorithm(guess).unwrap().name, algorithm);
            assert_eq!(catalog.lesson(guess).unwrap().id, lesson);
        }
        assert!(catalog.algorithm("zab").is_none() && catalog.algorithm("").is_none());
    }

    #[test]
    fn overlays_open_as_small_runs_and_have_bugs_of_both_sizes() {
        let (_, catalog) = english();
        for name in ["chord", "one-hop"] {
            let algorithm = catalog.algorithm(name).unwrap();
            assert!(crate::Link::read(&algorithm.link).is_ok(), "{}", algorithm.link);
            assert!(!algorithm.bugs[0].is_large && algorithm.bugs.last().unwrap().is_large);
        }
    }

    #[test]
    fn raft_opens_with_a_leader_that_can_crash_and_restart() {
        let (_, catalog) = english();
        let link = crate::Link::read(&catalog.algorithm("raft").unwrap().link).unwrap();
        let mut run = crate::open_at_link_step(link).unwrap();
        let log = run.view(Language::English).ledger.unwrap();
        assert!(!log.rows.is_empty());
        let leader = log.holders.iter().find(|holder| holder.leads).unwrap().process;
        run.act(&format!("crash.{leader};recover.{leader}")).unwrap();
    }
}
