//! The words in which a protocol says that its goal is reached, or what it lacks.

use super::goal::Quorum;
use crate::check::Value;
use crate::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Clause, Language, Phrase, agreeing, list, spell_count};
use bivalent_wire::{phrase, say};

/// A decided value.
pub struct Decision {
    pub value: Value,
    /// The value as the run writes it.
    pub name: String,
    /// The process that leads, if any does.
    pub leader: Option<ProcessId>,
}

impl Decision {
    /// Returns a clause that begins with the value. A number would be an odd start of a sentence.
    pub fn clause(&self, predicate: &str) -> Clause {
        let name = &self.name;
        match *name == self.value.0.to_string() {
            true => Clause::new(format!("the value {name} {predicate}")),
            false => Clause::starting_with_name(format!("{name} {predicate}")),
        }
    }
}

/// The answer to one request.
pub struct Answer {
    pub process: ProcessId,
    /// The value that was read.
    pub value: Option<Value>,
    /// The value that was written, if it is known.
    pub written: Option<String>,
    /// True if the app has added the request to test the service.
    pub is_test: bool,
}

/// A protocol's phrases for its outcomes. The defaults suit consensus on a value, and a register.
///
/// `anyway` is a word for "despite the fault", with its space, or empty.
pub trait GoalText: Sync {
    /// Says that a decision was made: `X is decided`.
    fn decision(&self, decision: &Decision, anyway: &str, language: Language) -> Clause {
        let name = &decision.name;
        match language {
            Language::English => decision.clause(&format!("is decided{anyway}")),
            Language::Chinese => Clause::new(format!("{anyway}决定了 {name}")),
        }
    }

    /// True if [`Self::decision`] names the value, so that "instead of Y" can follow it.
    fn names_value(&self) -> bool {
        true
    }

    /// Says that some processes know a decision.
    fn deciders(&self, who: &str, decision: &Decision, language: Language) -> String {
        let name = &decision.name;
        say!(language, "{who} decided {name}", "{who} 决定了 {name}")
    }

    /// Counts the processes that know the decision.
    fn progress(&self, decided: usize, n: usize, language: Language) -> String {
        say!(language, "{decided} of {n} decided", "{decided}/{n} 已决定")
    }

    /// Says in a sentence that the decision was final before an action.
    fn finality(&self, decision: &Decision, language: Language) -> String {
        let name = &decision.name;
        say!(language, "{name} was already decided.", "此前已经决定了 {name}。")
    }

    /// Says in a sentence what became of the value `wanted`, which `p` proposed although another was
    /// under way. `was_final` is true if no other value could be decided by then.
    fn rival(
        &self,
        _p: ProcessId,
        _wanted: &Decision,
        _decision: &Decision,
        _was_final: bool,
        _: Language,
    ) -> Option<String> {
        None
    }

    /// Says that one request has got its answer.
    fn answer(&self, answer: &Answer, anyway: &str, language: Language) -> Clause {
        let p = answer.process;
        let written = answer.written.as_ref().map(|it| say!(language, " of {it}", "（写入 {it}）"));
        let written = written.unwrap_or_default();
        match (answer.value, answer.is_test) {
            (Some(value), false) => {
                Clause::about(p, say!(language, "reads {value}", "读到了 {value}"))
            }
            (Some(value), true) => Clause::new(say!(
                language,
                "a new read at {p} returns {value}",
                "{p} 新发起的读操作读到了 {value}"
            )),
            (None, false) => Clause::new(say!(
                language,
                "{p}'s write{written} completes{anyway}",
                "{p} 的写操作{written}{anyway}完成了"
            )),
            (None, true) => Clause::new(say!(
                language,
                "a new write{written} at {p} completes{anyway}",
                "{p} 新发起的写操作{written}{anyway}完成了"
            )),
        }
    }

    /// Says that the requests which were pending have got their answers.
    fn answers(&self, served: ProcessSet, anyway: &str, language: Language) -> Clause {
        let (who, gets) = (list(language, served.iter()), agreeing(served.len(), "gets", "get"));
        Clause::new(say!(language, "{who} {gets} an answer{anyway}", "{who} {anyway}得到了应答"))
    }

    /// Returns a sentence about the rule by which the correct algorithm serves every request.
    fn rule(&self) -> Option<Phrase> {
        None
    }

    /// Returns a sentence about the way in which the correct algorithm outlasts delays by changing
    /// its leader.
    fn backoff(&self) -> Option<Phrase> {
        None
    }

    /// Returns the clause that replaces "blocked" where the protocol explains the obstacle itself.
    fn blockage(&self, _is_partitioned: bool) -> Option<Phrase> {
        None
    }

    /// Returns the name of a quorum.
    fn quorum(&self, Quorum { servers, size }: Quorum) -> Phrase {
        match size == servers.len() / 2 + 1 {
            true => phrase!("majority", "多数派"),
            false => phrase!("quorum", "法定人数"),
        }
    }

    /// Returns the work that needs a quorum, as the start of a sentence.
    fn task(&self) -> Option<Phrase> {
        None
    }

    /// Says in a sentence that a `task` has only `up` of the servers that it needs.
    fn shortage(&self, task: &str, quorum: Quorum, up: u32, language: Language) -> String {
        let (only, is) = (if up == 0 { "" } else { "only " }, agreeing(up, "is", "are"));
        let [size, n, up] =
            [quorum.size, quorum.servers.len(), up].map(|count| spell_count(count, language));
        say!(
            language,
            "{task} needs {size} of {n}, but {only}{up} {is} running.",
            "{task}需要 {n} 个进程中的 {size} 个，而只有 {up} 个在运行。"
        )
    }

    /// Words the goal's request to some processes as an instruction.
    fn retry(&self, who: &str, language: Language) -> String {
        say!(language, "let {who} resend", "让 {who} 重发")
    }
}

/// The phrases of a protocol that has none of its own.
pub struct UsualText;

impl GoalText for UsualText {}
