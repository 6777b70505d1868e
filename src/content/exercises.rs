//! The format of `exercises.toml`: the quizzes, tasks and challenges about an algorithm.

use crate::file::{Content, Error, LinkText, Text, check_names, read};
use crate::rust::{option, slice};
use serde::Deserialize;
use std::path::Path;

/// A file of exercises. Those with a group become a `&[Exercise]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Exercises {
    #[serde(rename = "exercise")]
    all: Vec<Exercise>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Exercise {
    name: String,
    /// Absent from a challenge, like `position` and `minutes`.
    group: Option<String>,
    position: Option<u32>,
    minutes: Option<u32>,
    title: Text,
    text: Option<Text>,
    start: LinkText,
    quiz: Option<Quiz>,
    task: Option<Task>,
    program: Option<Program>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Quiz {
    #[serde(default)]
    typed: bool,
    until: Option<u32>,
    #[serde(rename = "do")]
    interventions: Option<LinkText>,
    check: String,
    #[serde(rename = "answer")]
    answers: Vec<Answer>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Answer {
    #[serde(default)]
    correct: bool,
    text: Text,
    feedback: Text,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Task {
    condition: String,
    #[serde(default)]
    only_timing: bool,
    max_crashes: Option<u32>,
    max_interventions: Option<u32>,
    #[serde(default)]
    setup: bool,
    hint: Text,
    solution: Option<LinkText>,

    // The rest belongs to challenges.
    #[serde(default)]
    waits: bool,
    lead: Option<Text>,
    #[serde(default)]
    moves: Vec<Move>,
    solved: Option<Solved>,
    #[serde(default)]
    unmet: Vec<Unmet>,
}

/// The variants of `MoveSpec`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Move {
    #[serde(rename = "do")]
    Gesture(String),
    Button(String),
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Solved {
    headline: Text,
    text: Text,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Unmet {
    #[serde(rename = "if")]
    condition: String,
    text: Text,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Program {
    condition: String,
    #[serde(default)]
    timeouts: u8,
    #[serde(default)]
    crashes: u8,
    #[serde(default)]
    duplicates: u8,
    hint: Text,
    solution: String,
}

impl Quiz {
    fn to_rust(&self) -> String {
        let Self { typed, until, check, .. } = self;
        let interventions = self.interventions.as_ref().map(|it| &it.0);
        let answers = slice(self.answers.iter().map(|Answer { correct, text, feedback }| {
            format!("QuizAnswer {{ text: {text}, is_correct: {correct}, feedback: {feedback} }}")
        }));
        format!(
            "ExerciseKind::Quiz {{ answers: {answers}, is_typed: {typed}, until: {until:?}, \
             interventions: {interventions:?}, expected: {check:?} }}"
        )
    }
}

impl Task {
    fn to_rust(&self) -> String {
        let Self { condition, hint, .. } = self;
        let solution = self.solution.as_ref().map_or("", |link| &link.0);
        let allowed = self.restrictions();
        format!(
            "ExerciseKind::Task {{ condition: {condition:?}, hint: {hint}, \
             solution: {solution:?}, allowed: {allowed} }}"
        )
    }

    fn restrictions(&self) -> String {
        let Self { only_timing, max_crashes, max_interventions, setup, .. } = self;
        format!(
            "TaskRestrictions {{ only_timing: {only_timing}, crashes: {max_crashes:?}, \
             acts: {max_interventions:?}, setup: {setup}, search: false, program: None }}"
        )
    }
}

impl Move {
    fn to_rust(&self) -> String {
        match self {
            Self::Gesture(actions) => format!("MoveSpec::Gesture({actions:?})"),
            Self::Button(name) => format!("MoveSpec::Button({name:?})"),
        }
    }
}

impl Program {
    fn to_rust(&self) -> String {
        let Self { condition, timeouts, crashes, duplicates, hint, solution } = self;
        format!(
            "ExerciseKind::Program {{ condition: {condition:?}, hint: {hint}, \
             solution: {solution:?}, faults: FaultBudget {{ timeouts: {timeouts}, \
             crashes: {crashes}, duplicates: {duplicates}, lies: 0 }} }}"
        )
    }
}

impl Exercise {
    /// Returns the `ExerciseKind` of each of the tables `quiz`, `task` and `program` that is present.
    fn kinds(&self) -> Vec<String> {
        let quiz = self.quiz.iter().map(Quiz::to_rust);
        let task = self.task.iter().map(Task::to_rust);
        quiz.chain(task).chain(self.program.iter().map(Program::to_rust)).collect()
    }

    /// Returns the `Exercise`, if it has all that the list of exercises needs.
    fn listed(&self) -> Option<String> {
        let Self { name, title, .. } = self;
        let (group, text) = (self.group.as_ref()?, self.text.as_ref()?);
        let (position, minutes) = (self.position?, self.minutes?);
        if self.task.as_ref().is_some_and(|task| task.solution.is_none()) {
            return None;
        }

        let (start, kind) = (&self.start.0, self.kinds().concat());
        Some(format!(
            "Exercise {{ name: {name:?}, group: {group:?}, position: {position}, \
             minutes: {minutes}, title: {title}, text: {text}, start: {start:?}, kind: {kind} }}"
        ))
    }

    /// Returns the `ChallengeSpec`, if it has all that a challenge needs.
    fn challenge(&self) -> Option<String> {
        let task = self.task.as_ref().filter(|task| !task.moves.is_empty())?;
        let Solved { headline, text } = task.solved.as_ref()?;
        let Task { condition, waits, hint, .. } = task;
        let (name, title, start) = (&self.name, &self.title, &self.start.0);

        let (premise, lead) = (option(self.text.as_ref()), option(task.lead.as_ref()));
        let allowed = task.restrictions();
        let moves = slice(task.moves.iter().map(Move::to_rust));
        let unmet = slice(task.unmet.iter().map(|it| format!("({:?}, {})", it.condition, it.text)));
        Some(format!(
            "ChallengeSpec {{ name: {name:?}, premise: {premise}, title: {title}, lead: {lead}, \
             start: {start:?}, waits: {waits}, condition: {condition:?}, allowed: {allowed}, \
             hint: {hint}, moves: {moves}, solved: ({headline}, {text}), unmet: {unmet} }}"
        ))
    }
}

impl Exercises {
    /// Reads the `exercises.toml` of a folder, which is optional.
    ///
    /// # Errors
    /// Returns the first fault in the file.
    pub fn of_folder(folder: &Path) -> Result<Self, Error> {
        let path = folder.join("exercises.toml");
        if path.exists() { read(&path) } else { Ok(Self::default()) }
    }

    /// Returns the challenges as a `&[ChallengeSpec]`.
    pub fn challenges_to_rust(&self) -> String {
        slice(self.all.iter().filter_map(Exercise::challenge))
    }
}

impl Content for Exercises {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|exercise| &exercise.name))?;
        for exercise @ Exercise { name, quiz, .. } in &self.all {
            if exercise.kinds().len() != 1 {
                return Err(format!("exercise `{name}` needs one of `quiz`, `task` and `program`"));
            }
            if quiz.as_ref().is_some_and(|quiz| !quiz.answers.iter().any(|it| it.correct)) {
                return Err(format!("exercise `{name}` has no answer with `correct = true`"));
            }
            if exercise.group.is_some() && exercise.listed().is_none() {
                return Err(format!(
                    "exercise `{name}` needs `position`, `minutes`, `text` and, in a task, `solution`"
                ));
            }
            if exercise.group.is_none() && exercise.challenge().is_none() {
                return Err(format!(
                    "exercise `{name}` needs a `group`, or a task with `moves` and `solved`"
                ));
            }
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().filter_map(Exercise::listed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    const FILE: &str = r##"
[[exercise]]
name = "how-many"
group = "paxos"
position = 10
minutes = 5
title = { en = "Quorums", zh = "多数派" }
text = { en = "How many accept?", zh = "有几个接受？" }
start = "#v1/paxos?n=3"

[exercise.quiz]
check = "decided = 3"
answer = [{ correct = true, text = { en = "3", zh = "3" }, feedback = { en = "All.", zh = "全部。" } }]
"##;

    #[test]
    fn an_exercise_has_one_kind_and_a_quiz_has_a_correct_answer() {
        assert!(parse::<Exercises>(FILE).is_ok());
        let task = r#"[exercise.task]
            condition = "decided = 1"
            hint = { en = "Wait.", zh = "等待。" }
            solution = """#;
        for (text, fault) in [
            (&*FILE.replace("correct = true, ", ""), "`how-many` has no answer"),
            (&FILE[..FILE.find("[exercise.quiz]").unwrap()], "`how-many` needs one of"),
            (&format!("{FILE}{task}"), "`how-many` needs one of"),
            (&FILE.replace("minutes = 5", ""), "`how-many` needs `position`, `minutes`"),
            (&FILE.replace("group = \"paxos\"", ""), "`how-many` needs a `group`, or a task"),
            (&FILE.replace("correct", "right"), "unknown field `right`"),
        ] {
            let error = parse::<Exercises>(text).unwrap_err();
            assert!(error.contains(fault), "{error}");
        }
    }
}
