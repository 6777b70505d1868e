//! Explains why a transaction is blocked or aborts.

use super::messages::{Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use super::properties::{can_report_outcome, logged_outcome};
use bivalent_engine::check::can_hear_from;
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

/// Says that the waiting participants are in doubt, if they reach no process that could tell them.
pub(super) fn explain_blocking(
    all: &dyn GlobalState<CommitProcess>,
    waiting: ProcessSet,
    language: Language,
) -> Option<String> {
    let is_in_doubt = |p: ProcessId| {
        let can_tell =
            |q| can_report_outcome(q, all.state_of(q)) && can_hear_from(all, p, q, false);
        all.state_of(p).process.record.stage == TransactionState::Prepared
            && !all.ids().any(can_tell)
    };
    let who = list(language, waiting.iter());
    waiting.iter().all(is_in_doubt).then(|| {
        say!(
            language,
            "{who} voted yes and cannot decide without {COORDINATOR}.",
            "{who} 投了赞成票，没有 {COORDINATOR} 就无法决定。"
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
    let lacks_vote = |p: &ProcessId| *p != COORDINATOR && !coordinator.process.votes.contains(*p);
    let missing: Vec<ProcessId> = all.ids().filter(lacks_vote).collect();
    let who = list(language, &missing);
    let has_aborted = logged_outcome(coordinator.stable) == Some(Outcome::Abort);
    (has_aborted && !missing.is_empty()).then(|| {
        say!(
            language,
            "A commit needs every vote, and {COORDINATOR} has no yes from {who}.",
            "提交需要全票赞成，而 {COORDINATOR} 没有拿到 {who} 的赞成票。"
        )
    })
}
