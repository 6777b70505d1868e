//! Built-in exercises for courses: quizzes and tasks about a run, with feedback for each common
//! misconception.
//!
//! They are written in the algorithms' `exercises.toml` files. The CLI lists them and writes them to
//! a file that the page fetches on demand.

#[cfg(feature = "cli")]
mod check;
mod versions;

#[cfg(feature = "cli")]
pub use check::check;
pub use versions::{edition_of, name_of, sheet_of_address, unknown_name_in};

use crate::Link;
use crate::gallery::algorithms::algorithms;
use bivalent_engine::run::{Protocol, Scenario};
use bivalent_protocols::shared::content::{Exercise, ExerciseKind, QuizAnswer};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    AnswerKey, AnswerOption, ExerciseList, ExerciseTopic, ExerciseView, Question, QuestionKind,
    TaskRestrictions, TaskSpec, World,
};

/// The groups of `groups.toml`: (name, title).
const GROUPS: &[(&str, Phrase)] = include!(concat!(env!("OUT_DIR"), "/exercise_groups.rs"));

/// Returns the link at which an exercise starts.
fn start_link(exercise: &Exercise, language: Language) -> String {
    match exercise.kind {
        ExerciseKind::Program { .. } => program_link(exercise.start, language),
        _ => exercise.start.to_owned(),
    }
}

/// Returns the link of a built-in program, positioned after the interventions of its scenario.
fn program_link(name: &str, language: Language) -> String {
    let built_in = AnyProtocol::from_name(python::ABOUT.name).map_or_default(|own| own.scenarios());
    let found = built_in.into_iter().find(|one| one.name == name);
    let Some(found) = found else { return String::new() };
    let scenario = python::in_language(&found.scenario, language);
    let at = scenario.interventions.len() as u32;
    Link { scenario: Scenario { name: None, at, ..scenario }, checks: Vec::new() }.write()
}

/// All exercises, by topic.
pub fn exercises(language: Language) -> ExerciseList {
    let topic = |(group, title): &(&str, Phrase)| {
        let all = algorithms().flat_map(|(_, content)| content.exercises);
        let mut members: Vec<_> = all.filter(|exercise| exercise.group == *group).collect();
        members.sort_by_key(|exercise| exercise.position);
        ExerciseTopic {
            title: title.say(language).to_owned(),
            exercises: members.into_iter().map(|one| exercise_view(one, language)).collect(),
        }
    };
    ExerciseList { topics: GROUPS.iter().map(topic).collect() }
}

fn exercise_view(exercise: &Exercise, language: Language) -> ExerciseView {
    let Exercise { name, minutes, title, text, .. } = exercise;
    let opens = start_link(exercise, language);
    let link = question(exercise, language).in_link(&opens);
    debug_assert!(link.is_some(), "{name} is not complete");
    ExerciseView {
        name: (*name).to_owned(),
        title: title.say(language).to_owned(),
        text: text.say(language).to_owned(),
        minutes: *minutes,
        is_task: matches!(exercise.kind, ExerciseKind::Task { .. } | ExerciseKind::Program { .. }),
        previous_link: versions::first_edition_link(name, language).map(str::to_owned),
        superseded_links: versions::superseded_links(name),
        link: link.unwrap_or(opens),
    }
}

fn question(exercise: &Exercise, language: Language) -> Question {
    let owned = |phrase: &Phrase| phrase.say(language).to_owned();
    let asks =
        match exercise.kind {
            ExerciseKind::Quiz { answers, is_typed, until, interventions, .. } => {
                let option = |QuizAnswer { text, is_correct, feedback }: &QuizAnswer| {
                    AnswerOption { text: owned(text), right: *is_correct, reveal: owned(feedback) }
                };
                let options = answers.iter().map(option).collect();
                let does = interventions.map(str::to_owned);
                QuestionKind::Answers(AnswerKey { options, is_typed, until, does })
            }
            ExerciseKind::Task { condition, allowed, hint, .. } => QuestionKind::Task(TaskSpec {
                condition: condition.to_owned(),
                means: allowed,
                hint: Some(owned(&hint)),
            }),
            ExerciseKind::Program { condition, faults, worlds, hint, .. } => {
                let mut means =
                    TaskRestrictions { program: Some(faults), ..TaskRestrictions::default() };
                for name in worlds.split_whitespace() {
                    let world = World::from_name(name);
                    debug_assert!(world.is_some(), "{}: there is no world `{name}`", exercise.name);
                    world.into_iter().for_each(|world| means.worlds.insert(world));
                }
                let (condition, hint) = (condition.to_owned(), Some(owned(&hint)));
                QuestionKind::Task(TaskSpec { condition, means, hint })
            }
        };
    Question::new(exercise.text.say(language), asks)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn all_answers_hold_and_all_tasks_are_solvable() {
        assert_eq!(check(), Vec::<String>::new());
    }

    #[test]
    fn exercises_have_unique_names_and_complete_links_in_both_languages() {
        for language in [Language::English, Language::Chinese] {
            let all = exercises(language);
            let all: Vec<&ExerciseView> = all.topics.iter().flat_map(|it| &it.exercises).collect();
            let names: std::collections::BTreeSet<&str> = all.iter().map(|it| &*it.name).collect();
            assert_eq!(names.len(), all.len());
            for ExerciseView { name, text, link, .. } in all {
                let asked = Question::of_link(link).ok().flatten();
                assert_eq!(asked.as_ref().map(|it| &it.text), Some(text), "{name} is cut");
            }
        }
    }
}
