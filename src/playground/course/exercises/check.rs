//! Validates the exercises: each quiz's run must show its answer, and each task must be solvable.

use super::{Exercise, ExerciseKind, GROUPS, program_link, question, start_link};
use crate::course::task::grade;
use crate::gallery::algorithms::algorithms;
use crate::{Condition, Document};
use bivalent_wire::words::Language;
use bivalent_wire::{QuestionKind, TaskAttempt};
use rayon::prelude::*;

/// Runs every exercise and returns one message for each that is faulty.
pub fn check() -> Vec<String> {
    let all: Vec<(&str, &Exercise)> = algorithms()
        .flat_map(|(_, content)| content.exercises.iter().map(|it| (content.folder, it)))
        .collect();
    let wrong = all.par_iter().filter_map(|(folder, exercise)| {
        let is_repeated = all.iter().filter(|(_, it)| it.name == exercise.name).count() > 1;
        let fault = match is_repeated {
            true => "another exercise has this name".to_owned(),
            false => check_exercise(exercise).err()?,
        };
        Some(format!("{folder}/exercises.toml: exercise `{}`: {fault}", exercise.name))
    });
    wrong.collect()
}

fn check_exercise(exercise: &Exercise) -> Result<(), String> {
    if GROUPS.iter().all(|(name, _)| *name != exercise.group) {
        return Err(format!("there is no group `{}`", exercise.group));
    }
    let language = Language::English;
    let start = start_link(exercise, language);
    let mut opened = open(&start)?;
    let solution = match exercise.kind {
        ExerciseKind::Quiz { until, interventions, expected, .. } => {
            if let (Document::Run(run), Some(step)) = (&mut opened, until) {
                run.seek(step);
                if run.current_step() != step {
                    return Err(format!("ends at step {}, before step {step}", run.current_step()));
                }
            }
            for act in interventions.iter().flat_map(|acts| acts.split(';')) {
                opened.act(act, language)?;
                opened.run_until_idle();
            }
            let condition: Condition = expected.parse().map_err(|error| format!("{error}"))?;
            let facts = opened.facts(language);
            return match facts.warning() {
                Some(warning) => Err(warning.to_owned()),
                None if condition.holds(&facts) => Ok(()),
                None => Err(format!("`check` is false after the run has continued: {expected}")),
            };
        }
        ExerciseKind::Task { solution, .. } => solution.to_owned(),
        ExerciseKind::Program { solution, .. } => program_link(solution, language),
    };
    let QuestionKind::Task(set) = question(exercise, language).asks else { return Ok(()) };
    if grade(&set, &start, &mut opened, language)?.solved {
        return Err("the task is met before it is begun".to_owned());
    }
    let TaskAttempt { solved, refused, .. } = grade(&set, &start, &mut open(&solution)?, language)?;
    let why = refused.unwrap_or_default();
    solved.ok_or_else(|| format!("the solution does not meet the task. {why}"))
}

/// Opens a link and completes any pending work.
fn open(link: &str) -> Result<Document, String> {
    let mut opened = Document::open(link).map_err(|error| format!("{link}: {error}"))?;
    opened.run_until_idle();
    Ok(opened)
}
