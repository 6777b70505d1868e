//! Builds the search index. Each entry can be found in both languages.

use super::examples::example_programs;
use super::glossary::GlossaryEntry;
use crate::course::challenge::history_challenges;
use crate::course::exercises::exercises;
use crate::course::lesson::plain_text;
use bivalent_history::lab;
use bivalent_protocols::cases::{CASES, Case};
use bivalent_protocols::shared::challenge::LADDERS;
use bivalent_wire::navigation::catalog::{
    Algorithm, Catalog, EntryKind, PAPERS_ABOUT, PAPERS_TITLE, SearchEntry, SearchIndex, normalize,
};
use bivalent_wire::words::Language;
use bivalent_wire::{Gallery, Ladder, Lesson, LessonSection, Prediction, SearchTopic};

/// Returns the English and the Chinese index, given the galleries, catalogs and lessons in that
/// order.
pub fn search_indexes(
    sources: &[(Gallery, Catalog); 2],
    lessons: &[[&Lesson; 2]],
    glossary: &[GlossaryEntry],
) -> [SearchIndex; 2] {
    let [mut english, mut chinese] =
        [(&sources[0], Language::English), (&sources[1], Language::Chinese)]
            .map(|((gallery, catalog), language)| index(gallery, catalog, glossary, language));
    for (english, chinese) in english.entries.iter_mut().zip(&mut chinese.entries) {
        english.names = format!("{}|{}", english.names, chinese.names);
        english.text = format!("{} {}", english.text, chinese.text);
        chinese.names.clone_from(&english.names);
        chinese.text.clone_from(&english.text);
    }
    for [one, other] in lessons {
        english.entries.extend(part_entries(one, other));
        chinese.entries.extend(part_entries(other, one));
    }
    [english, chinese]
}

/// Returns the entries of a lesson's parts. Of the `translation` they have only the titles, because
/// the lessons are most of the index.
fn part_entries(lesson: &Lesson, translation: &Lesson) -> Vec<SearchEntry> {
    let part = |(part, translated): (&LessonSection, &LessonSection)| {
        let target = format!("{}/{}", lesson.id, part.id);
        let mut entry = entry(EntryKind::LessonPart, &target, &part.title, &lesson.title, "");
        entry.names += &format!("|{}", normalize(&translated.title));
        let mut texts = vec![&part.text];
        if let Some(Prediction { question, options }) = &part.prediction {
            texts.push(question);
            texts.extend(options.iter().flat_map(|option| [&option.text, &option.reveal]));
        }
        texts.extend(part.then.iter().chain(&part.yours));
        texts.extend(part.task.iter().map(|it| &it.text));
        let words = |html: &String| format!(" {}", normalize(&plain_text(html)));
        entry.text.extend(texts.into_iter().map(words));
        entry
    };
    lesson.sections.iter().zip(&translation.sections).map(part).collect()
}

/// Returns an index with the texts of one language. The order of its entries is the same in both.
fn index(
    gallery: &Gallery,
    catalog: &Catalog,
    glossary: &[GlossaryEntry],
    language: Language,
) -> SearchIndex {
    let mut entries = protocol_entries(gallery, catalog);
    for example in example_programs() {
        let Some(algorithm) = catalog.algorithm(example.case.name) else { continue };
        let Algorithm { name, title, group, link, .. } = algorithm;
        // The algorithm's entry replaces the scenario that opens the same link.
        entries.retain(|entry| entry.target != *link);
        let about = example.listing.about.say(language);
        let own = entry(EntryKind::Algorithm, name, title, group, about);
        entries.push(with_names_of(example.case, own));
    }
    // An example program that is listed as an algorithm has its entry already.
    for case in CASES.iter().filter(|case| case.is_in_gallery || case.algorithm.is_none()) {
        let (title, symptom) = (case.title.say(language), case.symptom.say(language));
        entries.push(with_names_of(case, entry(EntryKind::Case, case.name, title, "", symptom)));
    }
    if let Some(page) = catalog.algorithm(bivalent_wire::FLP_NAME) {
        let lesson = catalog.lesson(&page.name).map_or("", |it| &it.about);
        entries.push(page_entry(page, lesson));
    }
    for ladder in &catalog.ladders {
        let Some(page) = catalog.algorithm(&ladder.name) else { continue };
        let is_listed =
            |it: &SearchEntry| it.kind == EntryKind::Algorithm && it.target == page.name;
        if !entries.iter().any(is_listed) {
            entries.push(page_entry(page, &ladder_summary(ladder)));
        }
    }
    for term in glossary.iter().map(|entry| entry.term(language)) {
        let entry = entry(EntryKind::Term, "", &term.title, &term.translation, &term.meaning);
        entries.push(SearchEntry { names: join(&term.names), text: String::new(), ..entry });
    }
    for lesson in &catalog.lessons {
        let mut entry = entry(EntryKind::Lesson, &lesson.id, &lesson.title, "", &lesson.about);
        entry.keywords = keywords(gallery, |topic| topic.lessons.contains(&lesson.id));
        let lists_it = |it: &&Algorithm| it.lesson_ids().any(|id| id == lesson.id);
        for algorithm in catalog.algorithms.iter().filter(lists_it) {
            entry.text += &format!(" {}", normalize(&algorithm.title));
        }
        entries.push(entry);
    }
    for exercise in exercises(language).all() {
        let algorithm = catalog.algorithms.iter().find(|it| it.exercises.contains(&exercise.name));
        let context = algorithm.map_or("", |it| &it.title);
        let (name, title) = (&exercise.name, &exercise.title);
        entries.push(entry(EntryKind::Exercise, name, title, context, &exercise.text));
    }
    entries.extend(challenge_entries(catalog, language));
    let (title, about) = (PAPERS_TITLE.say(language), PAPERS_ABOUT.say(language));
    entries.push(entry(EntryKind::Papers, "", title, "", about));

    let missing = |topic: &SearchTopic| Some((join(&topic.names), topic.missing.clone()?));
    SearchIndex { entries, missing: gallery.subjects.iter().filter_map(missing).collect() }
}

/// Returns the entries of all algorithms, scenarios and bugs.
fn protocol_entries(gallery: &Gallery, catalog: &Catalog) -> Vec<SearchEntry> {
    let mut entries = Vec::new();
    for algorithm in &catalog.algorithms {
        let (name, title) = (&algorithm.name, &algorithm.title);
        let Some(protocol) = gallery.all().find(|it| it.name == *name) else { continue };
        let mut own = entry(EntryKind::Algorithm, name, title, &algorithm.group, &protocol.about);
        own.names += &format!("|{}|{}", normalize(&protocol.title), join(&algorithm.aliases));
        own.keywords = keywords(gallery, |topic| topic.runs.contains(name));
        own.text += &format!(" {}", normalize(&protocol.paper));
        entries.push(own);
        let scenarios = gallery.scenarios(name);
        for scenario in &scenarios {
            let run = format!("{name}/{}", scenario.name);
            let mut entry =
                entry(EntryKind::Scenario, &scenario.link, &scenario.title, title, &scenario.about);
            entry.keywords = keywords(gallery, |topic| topic.runs.contains(&run));
            entry.text += &format!(" {}", normalize(&scenario.idea));
            entries.push(entry);
        }
        for bug in &algorithm.bugs {
            let shown = scenarios.iter().find(|it| Some(&it.name) == bug.scenario.as_ref());
            let plain = format!("#v1/{name}?{}={}", bug.parameter, bug.value);
            let (link, about) = shown.map_or((&plain, ""), |it| (&it.link, &it.about));
            let mut entry = entry(EntryKind::Bug, link, &bug.title, title, about);
            entry.names += &format!("|{}", normalize(&bug.value));
            entries.push(entry);
        }
    }
    entries
}

/// Returns the entry of a page that belongs to no protocol.
fn page_entry(page: &Algorithm, about: &str) -> SearchEntry {
    let mut own = entry(EntryKind::Algorithm, &page.name, &page.title, &page.group, about);
    own.names += &format!("|{}", join(&page.aliases));
    own
}

/// Lists a ladder's challenges by their failure models, or else by their goals.
fn ladder_summary(ladder: &Ladder) -> String {
    let steps = ladder.steps.iter();
    let names = steps
        .map(|step| if step.failure_model.is_empty() { &step.title } else { &step.failure_model });
    names.map(String::as_str).collect::<Vec<_>>().join(" · ")
}

/// Returns the entries of the algorithms' challenges.
fn challenge_entries(catalog: &Catalog, language: Language) -> Vec<SearchEntry> {
    let mut entries = Vec::new();
    for ladder in LADDERS {
        // The home page's ladder belongs to no algorithm.
        let Some(algorithm) = catalog.algorithm(ladder.name) else { continue };
        let specs = if ladder.name == lab::NAME { history_challenges() } else { ladder.resolve() };

        for spec in specs.unwrap_or_default() {
            let title = spec.title.say(language);
            let premise = spec.premise.map_or("", |it| it.say(language));
            let mut own = entry(EntryKind::Challenge, spec.name, title, &algorithm.title, premise);
            if let Some(model) = spec.failure_model {
                own.names += &format!("|{}", normalize(model.say(language)));
            }

            // A title sets a task, and only these texts name what it teaches.
            own.text += &format!(" {}", normalize(spec.name));
            let (headline, lesson) = spec.solved;
            for text in spec.lead.into_iter().chain([headline, lesson]) {
                own.text += &format!(" {}", normalize(text.say(language)));
            }
            entries.push(own);
        }
    }
    entries
}

fn entry(kind: EntryKind, target: &str, title: &str, context: &str, about: &str) -> SearchEntry {
    SearchEntry {
        kind,
        target: target.to_owned(),
        title: title.to_owned(),
        context: context.to_owned(),
        about: about.to_owned(),
        names: normalize(title),
        keywords: String::new(),
        text: normalize(&format!("{context} {about}")),
    }
}

fn with_names_of(case: &Case, mut entry: SearchEntry) -> SearchEntry {
    let names = case.terms.iter().chain([&case.name]);
    entry.names.extend(names.map(|name| format!("|{}", normalize(name))));
    entry
}

fn keywords(gallery: &Gallery, is_related: impl Fn(&SearchTopic) -> bool) -> String {
    join(gallery.subjects.iter().filter(|topic| is_related(topic)).flat_map(|topic| &topic.names))
}

fn join<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    names.into_iter().map(|name| normalize(name)).collect::<Vec<_>>().join("|")
}
