//! The rules of `rules.toml` that a step of PBFT uses.

use super::config::Config;
use super::messages::{Message, Output, Phase, View};
use super::process::PbftProcess;
use super::replica::Replica;
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// Returns the keys of the rules. `process` is the state after the step.
pub fn of_step(step: &Step<'_, PbftProcess>, process: &PbftProcess) -> Vec<&'static str> {
    let mut keys = Vec::new();
    if let Trigger::Message(_, message) = step.trigger {
        keys.extend(match process {
            PbftProcess::Replica(replica) => of_received(step, message, replica),
            PbftProcess::Client(_) => matches!(message, Message::Reply(_)).then_some("accept"),
        });

        // What a replica sends to help another catch up only repeats earlier steps.
        if step.is_ignored || matches!(message, Message::Status(_)) {
            return keys;
        }
    }

    keys.extend(step.outputs.iter().filter_map(|output| match output {
        Output::Prepared(..) => Some("commit"),
        Output::StartedViewChange(_) => Some("suspect"),
        _ => None,
    }));
    keys.extend(step.messages().filter_map(|message| match message {
        Message::Request(_) => Some("request"),
        Message::PrePrepare(..) => Some("order"),
        Message::Vote(vote) if vote.phase == Phase::Prepare => Some("prepare"),
        Message::Reply(_) => Some("execute"),
        Message::NewView(_) => Some("new-view"),
        _ => None,
    }));
    keys
}

fn of_received(
    step: &Step<'_, PbftProcess>,
    message: &Message,
    replica: &Replica,
) -> Option<&'static str> {
    let leads = |view: View| replica.config.primary(view) == step.process;
    let sends_reply = step.messages().any(|sent| matches!(sent, Message::Reply(_)));
    Some(match message {
        Message::PrePrepare(vote, _) | Message::Vote(vote)
            if has_stopped_voting(replica, vote.view) =>
        {
            "suspect"
        }
        Message::Request(_) if sends_reply => "execute",
        Message::Request(_) if leads(replica.state.view) => "order",
        Message::Request(_) => "request",
        Message::PrePrepare(..) => "prepare",
        Message::Vote(vote) if vote.phase == Phase::Prepare => "commit",
        Message::Vote(_) => "execute",
        Message::ViewChange(change) if leads(change.view) => "new-view",
        Message::ViewChange(_) => "suspect",
        Message::NewView(_) => "enter",
        _ => return None,
    })
}

/// True if a view change makes the replica ignore the votes of `view`.
fn has_stopped_voting(replica: &Replica, view: View) -> bool {
    let stays = view == replica.state.last_active && !replica.config.bug.leaves_old_view();
    !replica.state.active && !stays
}

/// Returns the run's values of the numbers that the rules mention.
pub fn note(config: &Config, language: Language) -> String {
    let Config { faults, quorum, replicas, .. } = *config;
    say!(
        language,
        "Here f = {faults}, and a quorum is {quorum} of {replicas}.",
        "这里 f = {faults}，法定人数是 {replicas} 个副本中的 {quorum} 个。"
    )
}
