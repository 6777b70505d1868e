//! The phrases for the outcome of an election.

use bivalent_engine::run::{Decision, GoalText};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language};

/// Every process learns the leader.
pub(super) struct Election;

impl GoalText for Election {
    fn decision(&self, decision: &Decision, anyway: &str, language: Language) -> Clause {
        let name = &decision.name;
        match decision.leader {
            Some(p) => Clause::about(p, say!(language, "is elected{anyway}", "{anyway}当选")),
            None => Clause::new(say!(language, "ID {name} is elected", "编号 {name} 当选")),
        }
    }

    fn names_value(&self) -> bool {
        false
    }

    fn deciders(&self, who: &str, Decision { name, .. }: &Decision, language: Language) -> String {
        say!(language, "{who} accepted ID {name} as leader", "{who} 承认编号 {name} 是领导者")
    }

    fn progress(&self, decided: usize, n: usize, language: Language) -> String {
        say!(language, "{decided} of {n} know the leader", "{decided}/{n} 已知道领导者")
    }

    fn finality(&self, _: &Decision, language: Language) -> String {
        say!(language, "The leader was already elected.", "领导者已经选出。")
    }

    fn retry(&self, who: &str, language: Language) -> String {
        say!(language, "let {who} start an election", "让 {who} 发起选举")
    }
}
