//! Validates the exercises: each quiz's run must show its answer, and each task must be solvable.

use super::{Exercise, Kind, TOPICS, program_link, question};
use crate::task::judge;
use crate::{Condition, Opened};
use bivalent_wire::words::Language;
use bivalent_wire::{Asks, Attempt};
use rayon::prelude::*;

/// Runs every exercise and returns one message for each that is faulty.
pub fn check() -> Vec<String> {
    let all: Vec<&Exercise> = TOPICS.iter().flat_map(|(_, all)| *all).collect();
    let wrong = all.par_iter().filter_map(|exercise| {
        let what = play(exercise).err()?;
        Some(format!("{}: {what}", exercise.name))
    });
    wrong.collect()
}

fn play(exercise: &Exercise) -> Result<(), String> {
    let language = Language::English;
    let begins = exercise.begins(language);
    let mut opened = open(&begins)?;
    let solution = match exercise.asks {
        Kind::Quiz { until, does, shows, .. } => {
            if let (Opened::Run(run), Some(step)) = (&mut opened, until) {
                run.seek(step);
                if run.at() != step {
                    return Err(format!("ends at step {}, before step {step}", run.at()));
                }
            }
            for act in does.iter().flat_map(|acts| acts.split(';')) {
                opened.act(act, language)?;
                finish(&mut opened);
            }
            let condition: Condition = shows.parse().map_err(|error| format!("{error}"))?;
            let facts = opened.facts(language);
            return match facts.warning() {
                Some(warning) => Err(warning.to_owned()),
                None if condition.holds(&facts) => Ok(()),
                None => Err(format!("once it has gone on does not hold: {shows}")),
            };
        }
        Kind::Task { solution, .. } => solution.to_owned(),
        Kind::Program { solution, .. } => program_link(solution, language),
    };
    let Asks::Task(set) = question(exercise, language).asks else { return Ok(()) };
    if judge(&set, &begins, &mut opened, language)?.solved {
        return Err("the task is met before it is begun".to_owned());
    }
    let Attempt { solved, refused, .. } = judge(&set, &begins, &mut open(&solution)?, language)?;
    let why = refused.unwrap_or_default();
    if solved { Ok(()) } else { Err(format!("the solution does not meet the task. {why}")) }
}

/// Opens a link and completes any pending work.
fn open(link: &str) -> Result<Opened, String> {
    let mut opened = Opened::open(link).map_err(|error| format!("{link}: {error}"))?;
    finish(&mut opened);
    Ok(opened)
}

fn finish(opened: &mut Opened) {
    if let Opened::Overlay(overlay) = opened {
        while !overlay.is_idle() {
            overlay.advance(100_000);
        }
    }
}
