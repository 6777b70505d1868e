//! Words the outcome of a transaction, and explains why it is blocked or aborts.

use super::messages::{Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use super::properties::{can_report_outcome, logged_outcome};
use bivalent_engine::check::{Value, can_hear_from};
use bivalent_engine::run::{Decision, GoalText};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, list, one_of};

const ABORT: Value = Value(0);

/// Every process commits or aborts.
pub(super) struct Transaction;

impl GoalText for Transaction {
    fn decision(&self, decision: &Decision, anyway: &str, language: Language) -> Clause {
        Clause::new(match decision.value {
            ABORT => say!(language, "the transaction aborts", "事务中止了"),
            _ => say!(language, "the transaction commits{anyway}", "事务{anyway}提交了"),
        })
    }

    fn names_value(&self) -> bool {
        false
    }

    fn deciders(&self, who: &str, decision: &Decision, language: Language) -> String {
        match decision.value {
            ABORT => say!(language, "{who} aborted", "{who} 已中止"),
            _ => say!(language, "{who} committed", "{who} 已提交"),
        }
    }

    fn finality(&self, _: &Decision, language: Language) -> String {
        say!(language, "The decision was already made.", "决定已经做出。")
    }
}

/// Says that the waiting participants are in doubt, if they reach no process that could tell them.
pub(super) fn explain_blocking(
    all: &dyn GlobalState<CommitProcess>,
    waiting: ProcessSet,
    language: Language,
) -> Option<String> {
    let helpers: ProcessSet =
        all.ids().filter(|q| can_report_outcome(*q, all.state_of(*q))).collect();
    let is_in_doubt = |p: ProcessId| {
        all.state_of(p).process.record.stage == TransactionState::Prepared
            && !helpers.iter().any(|q| can_hear_from(all, p, q, false))
    };

    let (who, whom) = (list(language, waiting.iter()), one_of(language, helpers.iter()));
    waiting.iter().all(is_in_doubt).then(|| {
        say!(
            language,
            "{who} voted yes and cannot decide without {whom}.",
            "{who} 投了赞成票，没有 {whom} 就无法决定。"
        )
    })
}

/// Says why the coordinator has aborted.
pub(super) fn explain_decision(
    all: &dyn GlobalState<CommitProcess>,
    language: Language,
) -> Option<String> {
    let coordinator = all.state_of(COORDINATOR);
    let has_commit =
        all.ids().any(|p| logged_outcome(all.state_of(p).stable) == Some(Outcome::Commit));
    if has_commit || coordinator.status.is_down() || coordinator.stable.is_heuristic {
        return None;
    }
    if logged_outcome(coordinator.stable) != Some(Outcome::Abort) {
        return None;
    }

    // The coordinator counts its own yes first. Without it, it has voted no or has restarted, and
    // the other votes say nothing about its reason.
    if !coordinator.process.votes.contains(COORDINATOR) {
        return coordinator.process.config.can_commit.then(|| {
            say!(
                language,
                "{COORDINATOR} restarted, and found no commit in its log.",
                "{COORDINATOR} 重启后，在日志里没有找到提交记录。"
            )
        });
    }

    let missing: Vec<_> = all.ids().filter(|p| !coordinator.process.votes.contains(*p)).collect();
    let who = list(language, &missing);
    (!missing.is_empty()).then(|| {
        say!(
            language,
            "A commit needs every vote, and {COORDINATOR} has no yes from {who}.",
            "提交需要全票赞成，而 {COORDINATOR} 没有拿到 {who} 的赞成票。"
        )
    })
}
