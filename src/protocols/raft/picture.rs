//! The labels of Raft in the diagram.

use super::messages::{Input, Message, Timer};
use super::process::Server;
use crate::shared::picture::{command_label, describe_timeout, server_label};
use bivalent_engine::run::{Step, Trigger};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub fn labels(step: &Step<'_, Server>, language: Language) -> Vec<EventLabel> {
    // A server that is alone commits without a reply.
    let commits = step.processes == 1
        || matches!(step.received(), Some((_, Message::AppendEntriesReply { .. })));
    let outputs =
        step.outputs.iter().filter_map(|it| server_label(step.process, **it, commits, language));
    let own = [cause(step, language), election(step, language)];
    own.into_iter().flatten().chain(outputs).collect()
}

/// Labels an input or a message that the server has acted on.
fn cause(step: &Step<'_, Server>, language: Language) -> Option<EventLabel> {
    if step.is_ignored || step.is_rejected {
        return None;
    }
    Some(match step.trigger {
        Trigger::Input(Input::Command(value)) => command_label(*value, language),
        Trigger::Input(Input::Transfer(p)) => {
            EventLabel::start(say!(language, "transfer {p}", "移交 {p}"))
        }
        Trigger::Input(Input::Add(p)) => EventLabel::start(say!(language, "add {p}", "加入 {p}")),
        Trigger::Input(Input::Remove(p)) => {
            EventLabel::start(say!(language, "remove {p}", "移除 {p}"))
        }
        Trigger::Input(Input::Replace(p)) => {
            EventLabel::start(say!(language, "replace {p}", "替换 {p}"))
        }
        Trigger::Message(_, Message::AppendEntries { term, prev_log, entries, .. })
            if !entries.is_empty() && (step.has_persisted || !step.sent.is_empty()) =>
        {
            let (first, last) = (prev_log.index + 1, prev_log.index + entries.len() as u32);
            let text =
                if first == last { format!("#{first}") } else { format!("#{first}–{last}") };
            let meaning = say!(language, "stores these log entries", "保存这些日志条目");
            EventLabel::new(text).with_term(*term).with_meaning(meaning).repeating()
        }
        Trigger::Message(_, Message::InstallSnapshot { .. }) if step.has_persisted => {
            EventLabel::new(say!(language, "snapshot", "快照"))
        }
        _ => return None,
    })
}

/// Labels the start of an election, or a vote.
fn election(step: &Step<'_, Server>, language: Language) -> Option<EventLabel> {
    let label = step.messages().find_map(|message| match *message {
        Message::RequestVote { term, .. } | Message::RequestTransferVote { term, .. } => {
            Some(EventLabel::start(say!(language, "term {term}", "任期 {term}")).with_term(term))
        }
        Message::PreVote { .. } => Some(EventLabel::start(say!(language, "timeout", "超时"))),
        Message::RequestVoteReply { term, granted: true } => {
            Some(EventLabel::new(say!(language, "vote", "投票")).with_term(term))
        }
        Message::RequestVoteReply { granted: false, .. } => {
            Some(EventLabel::new(say!(language, "no vote", "拒绝")))
        }
        _ => None,
    })?;
    Some(match step.trigger {
        Trigger::Timer(Timer::Election) => {
            label.with_milestone(describe_timeout(step.process, language))
        }
        Trigger::Timer(_) => label.repeating(),
        _ => label,
    })
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    let label = match message {
        Message::AppendEntries { entries, .. } if entries.is_empty() => {
            ArrowLabel::new(say!(language, "heartbeat", "心跳")).minor()
        }
        Message::PreVote { .. } => ArrowLabel::new(say!(language, "pre-vote", "预投票")),
        Message::AppendEntriesReply { .. } | Message::ConfirmLeaderReply { .. } => {
            ArrowLabel::default().minor()
        }
        _ => ArrowLabel::default(),
    };
    ArrowLabel { instance: message.term().map(|term| term.to_string()), ..label }
}
