//! Built-in exercises for courses: quizzes and tasks about a run, with feedback for each common
//! misconception.
//!
//! The CLI lists them and writes them to a file that the page fetches on demand.

mod agreement;
mod check;
mod keys;
mod liars;
mod logs;
mod paxos;
mod programs;
mod stores;
mod time;
mod versions;

pub use check::check;
pub use versions::{name_of, sheet_of_address};

use crate::Link;
use bivalent_engine::run::{Protocol, Scenario};
use bivalent_protocols::{AnyProtocol, own};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answers, Asks, Assignment, Choice, ExerciseView, Exercises, Faults, Means, Question, Topic,
};

/// An exercise in both languages.
#[derive(Clone, Copy)]
pub struct Exercise {
    /// The identifier used in URLs.
    pub name: &'static str,
    pub minutes: u32,
    pub title: Phrase,
    pub text: Phrase,
    /// The starting link. For a programming exercise, the name of the built-in starter program.
    pub opens: &'static str,
    pub asks: Kind,
}

#[derive(Clone, Copy)]
pub enum Kind {
    /// A multiple-choice or free-text question whose answer the run demonstrates.
    Quiz {
        answers: &'static [Reply],
        is_typed: bool,
        until: Option<u32>,
        does: Option<&'static str>,
        /// A condition that holds once the run has continued.
        shows: &'static str,
    },
    Task {
        condition: &'static str,
        means: Means,
        hint: Phrase,
        solution: &'static str,
    },
    /// A programming exercise. `solution` names a built-in program.
    Program {
        condition: &'static str,
        faults: Faults,
        hint: Phrase,
        solution: &'static str,
    },
}

/// A possible answer, with the feedback shown to those who choose it.
#[derive(Clone, Copy)]
pub struct Reply {
    text: Phrase,
    is_right: bool,
    remark: Phrase,
}

impl Exercise {
    /// Returns the link at which the exercise starts.
    pub fn begins(&self, language: Language) -> String {
        match self.asks {
            Kind::Program { .. } => program_link(self.opens, language),
            _ => self.opens.to_owned(),
        }
    }
}

/// Returns the link of a built-in program, positioned after the interventions of its scenario.
fn program_link(name: &str, language: Language) -> String {
    let built_in =
        AnyProtocol::named(own::ABOUT.name).map(|own| own.scenarios()).unwrap_or_default();
    let found = built_in.into_iter().find(|one| one.name == name);
    let Some(found) = found else { return String::new() };
    let scenario = own::in_language(&found.scenario, language);
    let at = scenario.interventions.len() as u32;
    Link { scenario: Scenario { name: None, at, ..scenario }, checks: Vec::new() }.write()
}

/// Allows everything except changing parameters and using the model checker.
const FREE: Means = Means {
    only_timing: false,
    crashes: None,
    acts: None,
    setup: false,
    search: false,
    program: None,
};
const TIMING: Means = Means { only_timing: true, ..FREE };

const fn right(text: Phrase, remark: Phrase) -> Reply {
    Reply { text, is_right: true, remark }
}

const fn wrong(text: Phrase, remark: Phrase) -> Reply {
    Reply { text, is_right: false, remark }
}

/// Creates a multiple-choice quiz whose answer the run shows at step `until`.
const fn quiz(until: u32, shows: &'static str, answers: &'static [Reply]) -> Kind {
    Kind::Quiz { answers, is_typed: false, until: Some(until), does: None, shows }
}

/// Like `quiz`, but the answer is typed.
const fn typed(until: u32, shows: &'static str, answers: &'static [Reply]) -> Kind {
    Kind::Quiz { answers, is_typed: true, until: Some(until), does: None, shows }
}

/// Creates a quiz about a history, which has no steps to run.
const fn history(shows: &'static str, answers: &'static [Reply]) -> Kind {
    Kind::Quiz { answers, is_typed: false, until: None, does: None, shows }
}

/// Creates a quiz whose answer shows after the interventions `does` are applied to an overlay.
const fn overlay(does: &'static str, shows: &'static str, answers: &'static [Reply]) -> Kind {
    Kind::Quiz { answers, is_typed: false, until: None, does: Some(does), shows }
}

const fn task(condition: &'static str, means: Means, hint: Phrase, solution: &'static str) -> Kind {
    Kind::Task { condition, means, hint, solution }
}

/// Creates a programming exercise whose condition must hold within a fault budget of timeouts,
/// crashes and duplicates.
const fn program(
    condition: &'static str,
    [timeouts, crashes, duplicates]: [u8; 3],
    hint: Phrase,
    solution: &'static str,
) -> Kind {
    Kind::Program {
        condition,
        faults: Faults { timeouts, crashes, duplicates, lies: 0 },
        hint,
        solution,
    }
}

const TOPICS: [(Phrase, &[Exercise]); 8] = [
    (phrase!("Time and order", "时间与顺序"), time::ALL),
    (phrase!("Agreement, and why it is hard", "达成一致，以及为什么难"), agreement::ALL),
    (phrase!("Paxos", "Paxos"), paxos::ALL),
    (phrase!("Traitors", "叛徒"), liars::ALL),
    (phrase!("What readers may see", "读者可能看到什么"), stores::ALL),
    (phrase!("Finding a key", "查找键"), keys::ALL),
    (phrase!("Logs", "日志"), logs::ALL),
    (phrase!("Programs to write", "自己写程序"), programs::ALL),
];

/// All exercises, by topic.
pub fn exercises(language: Language) -> Exercises {
    let topic = |(title, all): &(Phrase, &[Exercise])| Topic {
        title: title.say(language).to_owned(),
        exercises: all.iter().map(|one| view(one, language)).collect(),
    };
    Exercises { topics: TOPICS.iter().map(topic).collect() }
}

fn view(exercise: &Exercise, language: Language) -> ExerciseView {
    let Exercise { name, minutes, title, text, .. } = exercise;
    let opens = exercise.begins(language);
    let link = question(exercise, language).in_link(&opens);
    debug_assert!(link.is_some(), "{name} is not complete");
    ExerciseView {
        name: (*name).to_owned(),
        title: title.say(language).to_owned(),
        text: text.say(language).to_owned(),
        minutes: *minutes,
        is_task: matches!(exercise.asks, Kind::Task { .. } | Kind::Program { .. }),
        previous_link: versions::previous_link(exercise, &opens, language),
        link: link.unwrap_or(opens),
    }
}

fn question(exercise: &Exercise, language: Language) -> Question {
    let owned = |phrase: &Phrase| phrase.say(language).to_owned();
    let asks = match exercise.asks {
        Kind::Quiz { answers, is_typed, until, does, .. } => Asks::Answers(Answers {
            options: answers
                .iter()
                .map(|Reply { text, is_right, remark }| Choice {
                    text: owned(text),
                    right: *is_right,
                    reveal: owned(remark),
                })
                .collect(),
            is_typed,
            until,
            does: does.map(str::to_owned),
        }),
        Kind::Task { condition, means, hint, .. } => Asks::Task(Assignment {
            condition: condition.to_owned(),
            means,
            hint: Some(owned(&hint)),
        }),
        Kind::Program { condition, faults, hint, .. } => Asks::Task(Assignment {
            condition: condition.to_owned(),
            means: Means { program: Some(faults), ..FREE },
            hint: Some(owned(&hint)),
        }),
    };
    Question::new(exercise.text.say(language), asks)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_right_answer_holds_and_every_task_can_be_done() {
        assert_eq!(check(), Vec::<String>::new());
    }

    #[test]
    fn every_exercise_has_a_name_of_its_own_and_a_whole_link_in_both_languages() {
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
