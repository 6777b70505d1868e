//! The phrases for the outcome of mutual exclusion.

use bivalent_engine::run::{Answer, GoalText};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::{Clause, Language, Phrase, agreeing, list};
use bivalent_wire::{phrase, say};

/// A process that requests the resource gets it.
pub(super) struct Lock;

impl GoalText for Lock {
    fn answer(&self, answer: &Answer, anyway: &str, language: Language) -> Clause {
        let p = answer.process;
        match answer.is_test {
            true => Clause::new(say!(
                language,
                "a new request gets {p} the resource{anyway}",
                "{p} 的新请求{anyway}获得了资源"
            )),
            false => {
                Clause::about(p, say!(language, "gets the resource{anyway}", "{anyway}获得了资源"))
            }
        }
    }

    fn answers(&self, served: ProcessSet, anyway: &str, language: Language) -> Clause {
        let (who, gets) = (list(language, served.iter()), agreeing(served.len(), "gets", "get"));
        Clause::new(say!(language, "{who} {gets} the resource{anyway}", "{who} {anyway}获得了资源"))
    }

    fn rule(&self) -> Option<Phrase> {
        Some(phrase!(
            "Requests take their turns in the order of their timestamps.",
            "请求按时间戳的顺序依次处理。"
        ))
    }
}
