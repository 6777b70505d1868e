//! The format of the home page's puzzles.

use crate::file::{Content, Text};
use crate::rust::{option, slice};
use serde::Deserialize;

/// The file of puzzles. It becomes a `&[Rung]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ladder {
    #[serde(rename = "rung")]
    all: Vec<Rung>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Rung {
    label: Text,
    link: String,
    #[serde(default)]
    goal: Vec<Goal>,
    #[serde(default)]
    one_crash: bool,
    #[serde(default)]
    solutions: Vec<String>,
    open: RungText,
    solved: Option<RungText>,
    next: Text,
}

/// The variants of `OutcomeKind` that can solve a puzzle.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Goal {
    Violated,
    Blocked,
    Partial,
    Survived,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct RungText {
    title: Text,
    accent: Text,
    text: Text,
}

impl RungText {
    fn to_rust(&self) -> String {
        let Self { title, accent, text } = self;
        format!("RungText {{ title: {title}, accent: {accent}, text: {text} }}")
    }
}

impl Content for Ladder {
    fn validate(&self) -> Result<(), String> {
        let mut puzzles = self.all.iter().filter(|rung| !rung.goal.is_empty());
        match puzzles.find(|rung| rung.solutions.is_empty() || rung.solved.is_none()) {
            Some(rung) => Err(format!("`{}` needs `solutions` and `solved`", rung.label.en.0)),
            None => Ok(()),
        }
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|rung| {
            let Rung { label, link, one_crash, solutions, next, .. } = rung;
            let goal = slice(rung.goal.iter().map(|kind| format!("OutcomeKind::{kind:?}")));
            let open = rung.open.to_rust();
            let solved = option(rung.solved.as_ref().map(RungText::to_rust));
            format!(
                "Rung {{ label: {label}, link: {link:?}, goal: {goal}, needs_one_crash: {one_crash}, \
                 solutions: &{solutions:?}, open: {open}, solved: {solved}, next: {next} }}"
            )
        }))
    }
}
