//! Builds the catalog: the algorithms in their groups, each with its lessons, rules, bugs and exercises.

use super::algorithms::algorithms;
use super::examples::example_programs;
use super::glossary::GlossaryEntry;
use super::rules::rule_list;
use crate::Document;
use crate::course::challenge::HistoryChallenge;
use crate::course::exercises::exercises;
use bivalent_draw::sentence_case;
use bivalent_history::lab;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::challenge::{LADDERS, LadderSpec};
use bivalent_protocols::shared::content::{AlgorithmContent, Exercise};
use bivalent_session::built_in_link_at;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::navigation::catalog::{Algorithm, Bug, Catalog, compact};
use bivalent_wire::overlays::overlay::OverlayAnswer;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, ExerciseList, ExerciseView, FLP_LESSON, FLP_LINK, FLP_NAME, FLP_TITLE, Gallery,
    LessonEntry, ParameterView, ScenarioView, VerdictStatus,
};

/// The groups of `groups.toml`: (name, title).
const GROUPS: &[(&str, Phrase)] = include!(concat!(env!("OUT_DIR"), "/catalog_groups.rs"));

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
    for (group, group_title) in GROUPS {
        for (name, AlgorithmContent { listing, exercises: own, rules, .. }) in members(group) {
            let Some(protocol) = gallery.all().find(|it| it.name == name) else { continue };
            let title = english.all().find(|it| it.name == name).map(|it| it.title.as_str());
            let aliases = listing.aliases.iter().copied().chain([name]).chain(title);
            let special = listing.title.map(|title| title.say(language));
            let scenarios = gallery.scenarios(name);
            let first = scenarios.first().map(|scenario| scenario.link.as_str());
            // The two links differ for an overlay: a small run and a large network.
            let mut links = vec![super::plain_link(name), format!("#v1/{name}")];
            links.dedup();
            let bugs: Vec<Bug> =
                links.iter().flat_map(|link| bugs(link, &scenarios, language)).collect();
            algorithms.push(Algorithm {
                name: protocol.name.clone(),
                title: special.unwrap_or(&protocol.title).to_owned(),
                group: group_title.say(language).to_owned(),
                aliases: aliases.map(compact).collect(),
                link: opening_link(name).unwrap_or_else(|| first.unwrap_or_default().to_owned()),
                lessons: listing.lessons.iter().map(|&id| id.to_owned()).collect(),
                rules: rule_list(rules, &bugs, language),
                bugs,
                exercises: exercise_names(name, own, &exercises),
            });
        }
    }
    insert_flp(&mut algorithms, language);
    algorithms.extend(example_programs().map(|example| example.algorithm(language)));
    for ladder in LADDERS {
        insert_ladder_page(&mut algorithms, ladder, language);
    }
    let marked = glossary.iter().filter(|entry| entry.is_marked);
    let terms = marked.map(|entry| entry.term(language)).collect();
    let ladder = |spec: &LadderSpec| match spec.name {
        lab::NAME => HistoryChallenge::ladder(language),
        _ => spec.view(language),
    };
    let ladders = LADDERS.iter().filter_map(ladder).collect();
    Catalog { algorithms, ladders, lessons, terms, lacks_examples: false }
}

/// The first four moves of the game, after which there is a way into each lane of the graph.
const FLP_OPENING: &str = ";next.0-3;next.0-2;next.2-1;next.0-5;next.0-8;next.0-6;next.1-3;next.0-7\
    ;next.2-2;next.1-6;next.1-8&at=17";

/// Adds the page of the FLP result, after the protocol that the user plays against there.
fn insert_flp(algorithms: &mut Vec<Algorithm>, language: Language) {
    let opponent = LinkFragment::read(FLP_LINK).map(|link| link.name().to_owned());
    let is_opponent = |it: &Algorithm| opponent.as_ref().is_ok_and(|name| *name == it.name);
    let Some(index) = algorithms.iter().position(is_opponent) else { return };
    let page = Algorithm {
        name: FLP_NAME.to_owned(),
        title: FLP_TITLE.say(language).to_owned(),
        group: algorithms[index].group.clone(),
        aliases: vec![FLP_NAME.to_owned(), compact(FLP_TITLE.en)],
        link: FLP_LINK.replace("&at=6", FLP_OPENING),
        lessons: vec![FLP_LESSON.to_owned()],
        ..Algorithm::default()
    };
    algorithms.insert(index + 1, page);
}

/// Adds the page of a ladder at the end of its group, if it has one. It replaces an example program
/// of the same name, whose link and aliases it keeps.
fn insert_ladder_page(
    algorithms: &mut Vec<Algorithm>,
    ladder: &LadderSpec,
    language: Language,
) -> Option<()> {
    let page = ladder.page.as_ref()?;
    let (_, group) = GROUPS.iter().find(|(name, _)| *name == page.group)?;
    let group = group.say(language);

    let mut entry = match algorithms.iter().position(|it| it.name == ladder.name) {
        Some(index) => algorithms.remove(index),
        None => Algorithm {
            name: ladder.name.to_owned(),
            link: ladder.resolve()?.first()?.start_link(),
            ..Algorithm::default()
        },
    };
    let aliases = page.aliases.iter().copied().chain([ladder.name, page.title.en]);
    entry.aliases.extend(aliases.map(compact));

    let entry = Algorithm {
        title: page.title.say(language).to_owned(),
        group: group.to_owned(),
        lessons: page.lessons.iter().map(|&id| id.to_owned()).collect(),
        ..entry
    };
    let last = algorithms.iter().rposition(|it| it.group == group)?;
    algorithms.insert(last + 1, entry);
    Some(())
}

/// Returns the algorithms of a group, in order.
fn members(group: &str) -> Vec<(&'static str, &'static AlgorithmContent)> {
    let mut members: Vec<_> = algorithms().filter(|(_, it)| it.listing.group == group).collect();
    members.sort_by_key(|(_, it)| it.listing.position);
    members
}

/// Returns the names of an algorithm's `own` exercises and of the others that run on it.
fn exercise_names(algorithm: &str, own: &[Exercise], exercises: &ExerciseList) -> Vec<String> {
    let belongs = |exercise: &&ExerciseView| {
        LinkFragment::read(&exercise.link).is_ok_and(|link| link.name() == algorithm)
            || own.iter().any(|it| it.name == exercise.name)
    };
    exercises.all().filter(belongs).map(|exercise| exercise.name.clone()).collect()
}

/// Returns the link of an algorithm's opening run. The editors have none.
fn opening_link(algorithm: &str) -> Option<String> {
    Some(built_in_link_at(&AnyProtocol::from_name(algorithm)?.opening()?, 0))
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
    match Document::open(link).map(|mut document| document.view(language)) {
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
    fn entries_name_groups_lessons_and_links_that_exist() {
        let lessons = lesson_ids();
        let (_, catalog) = english();
        for (name, AlgorithmContent { folder, listing, .. }) in algorithms() {
            let (file, group) = (format!("{folder}/catalog.toml"), listing.group);
            assert!(GROUPS.iter().any(|it| it.0 == group), "{file}: there is no group `{group}`");
            for id in catalog.algorithm(name).unwrap().lesson_ids() {
                assert!(lessons.iter().any(|it| it == id), "{file}: there is no lesson `{id}`");
            }
            if let Err(error) = Document::open(&catalog.algorithm(name).unwrap().link) {
                panic!("{folder}: the opening run: {error}");
            }
        }
        for example in example_programs() {
            for id in example.algorithm(Language::English).lesson_ids() {
                let name = example.case.name;
                assert!(lessons.iter().any(|it| it == id), "{name}: there is no lesson `{id}`");
            }
        }
    }

    #[test]
    fn every_protocol_lesson_bug_and_exercise_is_on_an_algorithm_page() {
        let (gallery, catalog) = english();
        for protocol in gallery.all() {
            let algorithm = catalog.algorithm(&protocol.name).expect(&protocol.name);
            assert!(Document::open(&algorithm.link).is_ok(), "{}", algorithm.link);
            for bug in &algorithm.bugs {
                assert!(bug.scenario.is_some(), "{}: no run shows {}", protocol.name, bug.value);
            }
            for (_, value) in gallery.scenarios(&protocol.name).iter().flat_map(|it| &it.broken) {
                let bug = algorithm.bugs.iter().find(|bug| bug.value == *value);
                assert!(bug.is_some_and(|bug| bug.scenario.is_some()), "{value}");
            }
        }
        for id in lesson_ids() {
            assert!(catalog.subject_of(&id).is_some(), "no algorithm lists the lesson `{id}`");
        }
        let exercises = exercises(Language::English);
        for exercise in exercises.topics.iter().flat_map(|topic| &topic.exercises) {
            let is_listed =
                catalog.algorithms.iter().any(|it| it.exercises.contains(&exercise.name));
            assert!(is_listed, "{}", exercise.name);
        }
    }

    #[test]
    fn natural_guesses_name_algorithms_and_lessons() {
        let (_, catalog) = english();
        for (guess, algorithm, lesson) in [
            ("Raft", "raft", "log"),
            ("pbft", "pbft", "liars"),
            ("2PC", "commit", "adversary"),
            ("two-phase-commit", "commit", "adversary"),
            ("multipaxos", "multi-paxos", "log"),
            ("FLP", "flp", "adversary"),
            ("initially-dead", "initially-dead", "adversary"),
            ("linearizability", "history", "registers"),
            ("clocks", "lamport", "clocks"),
        ] {
            assert_eq!(catalog.algorithm(guess).unwrap().name, algorithm);
            assert_eq!(catalog.lesson(guess).unwrap().id, lesson);
        }
        assert!(catalog.algorithm("zab").is_none() && catalog.algorithm("").is_none());
    }

    #[test]
    fn lessons_have_their_own_subjects() {
        let (_, catalog) = english();
        for (lesson, subject) in [
            ("adversary", "flp"),
            ("failures", "failures"),
            ("log", "raft"),
            ("clocks", "lamport"),
            ("keys", "pastry"),
            ("slices", "one-hop"),
        ] {
            assert_eq!(catalog.subject_of(lesson).unwrap().name, subject);
        }
    }

    #[test]
    fn sections_that_algorithms_name_exist() {
        let (_, catalog) = english();
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
        for algorithm in &catalog.algorithms {
            for id in algorithm.lesson_ids() {
                let Some(section) = algorithm.section_in(id) else { continue };
                let text = std::fs::read_to_string(folder.join(id).join("en.md")).unwrap();
                let heading = format!(" {{#{section}}}");
                assert!(text.contains(&heading), "{}: `{id}` has no `{section}`", algorithm.name);
            }
        }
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
    fn raft_opening_elects_a_leader_that_can_crash_and_restart() {
        let (_, catalog) = english();
        let link = crate::Link::read(&catalog.algorithm("raft").unwrap().link).unwrap();
        let mut run = crate::open_at_link_step(link).unwrap();
        run.seek(40);
        let log = run.view(Language::English).log.unwrap();
        assert!(!log.rows.is_empty());
        let leader = log.holders.iter().find(|holder| holder.leads).unwrap().process;
        run.act(&format!("crash.{leader};recover.{leader}")).unwrap();
    }
}
