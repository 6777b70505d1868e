//! The rules of `rules.toml` that a step of Raft uses.

use super::messages::{AppendResult, Message, ServerOutput};
use super::process::Server;
use bivalent_engine::run::{Step, Trigger};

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
            if has_new_term && message.term() == Some(server.disk.current_term) {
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

fn of_received(message: &Message) -> Option<&'static str> {
    match message {
        Message::RequestVote { .. } | Message::RequestTransferVote { .. } => Some("vote"),
        Message::RequestVoteReply { .. } => Some("win"),
        Message::AppendEntries { .. } => Some("append"),
        Message::AppendEntriesReply { result: AppendResult::Success(_), .. } => Some("commit"),
        _ => None,
    }
}
