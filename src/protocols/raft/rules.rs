//! The rules of `rules.toml` that a step of Raft uses.

use super::messages::{AppendResult, Message, ServerOutput};
use super::process::Server;
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::RoleKind;

/// Returns the keys of the rules. `server` is the state after the step.
pub fn of_step(step: &Step<'_, Server>, server: &Server) -> Vec<&'static str> {
    let mut keys = Vec::new();
    match step.trigger {
        Trigger::Message(_, message) => {
            // A message that is turned down for its term reaches no other rule.
            let is_old = message.term().is_some_and(|term| term < server.disk.current_term);
            if is_old && (step.is_ignored || step.is_rejected) {
                return vec!["term"];
            }

            keys.extend(of_received(message));
            let has_new_term = step.change.is_some_and(|it| it.after.epoch > it.before.epoch);
            let is_current = message.term() == Some(server.disk.current_term);
            if has_new_term && is_current || concedes(step) {
                keys.push("term");
            }
        }
        Trigger::Restart => keys.push("remember"),
        _ => {}
    }

    keys.extend(step.messages().filter_map(|message| match message {
        Message::RequestVote { .. } | Message::RequestTransferVote { .. } => Some("campaign"),
        Message::AppendEntries { .. } => Some("replicate"),
        _ => None,
    }));
    if step.outputs.iter().any(|output| matches!(output, ServerOutput::Applied(..))) {
        keys.push("apply");
    }
    keys
}

/// True if a candidate becomes a follower, because it hears from the leader of its own term.
pub(super) fn concedes(step: &Step<'_, Server>) -> bool {
    let is_from_leader = matches!(step.trigger, Trigger::Message(_, it) if it.carries_log());
    let Some(change) = step.change.filter(|_| is_from_leader) else { return false };

    let roles = [change.before, change.after].map(|it| it.role.map(|role| role.kind));
    roles == [Some(RoleKind::Candidate), Some(RoleKind::Follower)]
        && change.before.epoch == change.after.epoch
}

fn of_received(message: &Message) -> Option<&'static str> {
    match message {
        Message::RequestVote { .. } | Message::RequestTransferVote { .. } => Some("vote"),
        Message::RequestVoteReply { .. } => Some("win"),
        Message::AppendEntries { .. } => Some("append"),
        Message::AppendEntriesReply { result: AppendResult::Success(_), .. } => Some("commit"),
        _ => None,
    }
}
