//! The phrases for the outcome of a run of Paxos.

use bivalent_engine::run::{Decision, GoalText};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{phrase, say};

/// A value is chosen, and every process learns it.
pub(super) struct Choice;

impl GoalText for Choice {
    fn decision(&self, decision: &Decision, anyway: &str, language: Language) -> Clause {
        let name = &decision.name;
        match language {
            Language::English => decision.clause(&format!("is chosen{anyway}")),
            Language::Chinese => Clause::new(format!("{anyway}选定了 {name}")),
        }
    }

    fn finality(&self, Decision { name, .. }: &Decision, language: Language) -> String {
        say!(
            language,
            "{name} was already chosen, and that is final.",
            "{name} 已经选定，不会再改变。"
        )
    }

    fn rival(
        &self,
        p: ProcessId,
        wanted: &Decision,
        decision: &Decision,
        was_final: bool,
        language: Language,
    ) -> Option<String> {
        let (theirs, winner) = (&wanted.name, &decision.name);
        match (wanted.value == decision.value, was_final) {
            (true, true) => None,
            (true, false) => Some(say!(
                language,
                "No value was chosen yet, so {p} could still win with {theirs}.",
                "当时还没有值被选定，所以 {p} 的 {theirs} 还能胜出。"
            )),
            (false, true) => Some(say!(
                language,
                "{p} wanted {theirs}, but a majority had already voted for {winner}.",
                "{p} 想提议 {theirs}，但多数派已经投给了 {winner}。"
            )),
            (false, false) => Some(say!(
                language,
                "{p} wanted {theirs}, but only one value can be chosen.",
                "{p} 想提议 {theirs}，但只能选定一个值。"
            )),
        }
    }

    /// Paxos itself is not stuck: it would choose any value that it was given.
    fn blockage(&self, is_partitioned: bool) -> Option<Phrase> {
        Some(match is_partitioned {
            true => phrase!(
                "no process in the majority has a value to propose",
                "多数派中的进程都没有可提议的值"
            ),
            false => phrase!("no process has a value to propose", "各进程都没有可提议的值"),
        })
    }

    fn task(&self) -> Option<Phrase> {
        Some(phrase!("A ballot", "每一轮"))
    }

    fn retry(&self, who: &str, language: Language) -> String {
        say!(language, "let {who} propose", "让 {who} 提议")
    }
}
