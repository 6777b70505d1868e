//! The phrases for the outcome of totally ordered multicast.

use bivalent_engine::run::{Answer, GoalText};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{phrase, say};

/// The commands of every process execute.
pub(super) struct Commands;

impl GoalText for Commands {
    fn answer(&self, answer: &Answer, anyway: &str, language: Language) -> Clause {
        let p = answer.process;
        let command = match answer.is_test {
            true => say!(language, "a new command from {p}", "{p} 的新命令"),
            false => say!(language, "{p}'s command", "{p} 的命令"),
        };
        Clause::new(say!(language, "{command} executes{anyway}", "{command}{anyway}得到了执行"))
    }

    fn answers(&self, _: ProcessSet, anyway: &str, language: Language) -> Clause {
        Clause::new(say!(
            language,
            "the pending commands execute{anyway}",
            "等待中的命令{anyway}得到了执行"
        ))
    }

    fn rule(&self) -> Option<Phrase> {
        Some(phrase!(
            "Commands take their turns in the order of their timestamps.",
            "命令按时间戳的顺序依次执行。"
        ))
    }
}
