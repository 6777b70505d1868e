//! The format of `exercises.toml`: the quizzes and tasks about an algorithm.

use crate::file::{Content, LinkText, Text, check_names};
use crate::rust::slice;
use serde::Deserialize;

/// A file of exercises. It becomes a `&[Exercise]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Exercises {
    #[serde(rename = "exercise")]
    all: Vec<Exercise>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Exercise {
    /// The name in addresses, which is unique among all exercises.
    name: String,
    /// A group of `src/playground/course/exercises/groups.toml`.
    group: String,
    /// The place in the group. Lower positions come first.
    position: u32,
    minutes: u32,
    title: Text,
    text: Text,
    /// The link at which the exercise opens. With `program`, the name of a scenario of `own`.
    start: LinkText,
    quiz: Option<Quiz>,
    task: Option<Task>,
    program: Option<Program>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Quiz {
    /// True if students type the answer instead of choosing it.
    #[serde(default)]
    typed: bool,
    /// The step of a run that shows the answer.
    until: Option<u32>,
    /// The operations that show the answer in a large overlay.
    #[serde(rename = "do")]
    interventions: Option<LinkText>,
    /// A condition that holds when the answer is shown.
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
    /// The goal.
    condition: String,
    /// True if students may only delay, pause and reorder.
    #[serde(default)]
    only_timing: bool,
    max_crashes: Option<u32>,
    max_interventions: Option<u32>,
    /// True if students may change the settings.
    #[serde(default)]
    setup: bool,
    hint: Text,
    /// A link that solves the task.
    solution: LinkText,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Program {
    condition: String,
    /// The number of timeouts that the program must tolerate, along with the crashes and
    /// duplicates.
    #[serde(default)]
    timeouts: u8,
    #[serde(default)]
    crashes: u8,
    #[serde(default)]
    duplicates: u8,
    /// The worlds in which a solution is also run, named as in links: `"down.0 down.1"`.
    worlds: String,
    hint: Text,
    /// The name of a scenario of `own`.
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
        let Self { condition, only_timing, max_crashes, max_interventions, setup, hint, .. } = self;
        let solution = &self.solution.0;
        let allowed = format!(
            "TaskRestrictions {{ only_timing: {only_timing}, crashes: {max_crashes:?}, \
             acts: {max_interventions:?}, setup: {setup}, search: false, program: None, \
             worlds: bivalent_wire::TaskWorlds::NONE }}"
        );
        format!(
            "ExerciseKind::Task {{ condition: {condition:?}, hint: {hint}, \
             solution: {solution:?}, allowed: {allowed} }}"
        )
    }
}

impl Program {
    fn to_rust(&self) -> String {
        let Self { condition, timeouts, crashes, duplicates, worlds, hint, solution } = self;
        format!(
            "ExerciseKind::Program {{ condition: {condition:?}, hint: {hint}, worlds: {worlds:?}, \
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

    fn to_rust(&self) -> String {
        let Self { name, group, position, minutes, title, text, .. } = self;
        let (start, kind) = (&self.start.0, self.kinds().concat());
        format!(
            "Exercise {{ name: {name:?}, group: {group:?}, position: {position}, \
             minutes: {minutes}, title: {title}, text: {text}, start: {start:?}, kind: {kind} }}"
        )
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
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(Exercise::to_rust))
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
            (&FILE.replace("minutes = 5", ""), "missing field `minutes`"),
            (&FILE.replace("correct", "right"), "unknown field `right`"),
        ] {
            let error = parse::<Exercises>(text).unwrap_err();
            assert!(error.contains(fault), "{error}");
        }
    }
}
