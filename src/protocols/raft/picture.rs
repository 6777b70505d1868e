//! The labels of Raft in the diagram.

use super::messages::{AppendResult, Input, Message, Timer};
use super::process::Server;
use crate::shared::picture::{command_label, describe_timeout, server_label};
use bivalent_engine::run::{LogEnd, Standing, Step, Trigger};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, RoleKind, say};

pub fn labels(step: &Step<'_, Server>, language: Language) -> Vec<EventLabel> {
    // A server that is alone commits without a reply.
    let commits = step.processes == 1
        || matches!(step.received(), Some((_, Message::AppendEntriesReply { .. })));
    let outputs =
        step.outputs.iter().filter_map(|it| server_label(step.process, **it, commits, language));
    let own = [overwrite, cause, election, repair].map(|label| label(step, language));
    own.into_iter().flatten().chain(outputs).collect()
}

/// True if the step changed the server's log, and no crash came before the write.
fn has_written_log(step: &Step<'_, Server>) -> bool {
    step.change.is_some_and(|change| change.before.log_end != change.after.log_end)
        && (step.has_persisted || !step.sent.is_empty())
}

pub fn entry_range(first: u32, last: u32, language: Language) -> String {
    match first == last {
        true => say!(language, "entry {first}", "条目 {first}"),
        false => say!(language, "entries {first}–{last}", "条目 {first}–{last}"),
    }
}

/// Labels a step in which the leader's entries replace the end of the server's log.
fn overwrite(step: &Step<'_, Server>, language: Language) -> Option<EventLabel> {
    let (_, Message::AppendEntries { prev_log, entries, .. }) = step.received()? else {
        return None;
    };
    let change = step.change.filter(|_| has_written_log(step))?;
    let LogEnd { index: last, term } = change.before.log_end;
    let first = prev_log.index + 1;
    let replacement = entries.get(last.checked_sub(first)? as usize).or(entries.last())?;
    if step.is_rejected || replacement.term == term {
        return None;
    }
    // The message may begin with entries that the server keeps, unless they are newer than its log.
    let lost = match first == last || entries[0].term > term {
        true => entry_range(first, last, language),
        false => say!(language, "entries", "条目"),
    };
    Some(EventLabel::fault(say!(language, "overwrites {lost}", "覆盖{lost}")))
}

/// Labels the steps by which a leader learns that it is deposed, or that a follower's log differs.
fn repair(step: &Step<'_, Server>, language: Language) -> Option<EventLabel> {
    let Trigger::Message(_, message) = step.trigger else { return None };
    let leads =
        |standing: Standing| standing.role.is_some_and(|role| role.kind == RoleKind::Leader);
    if step.change.is_some_and(|change| leads(change.before) && !leads(change.after)) {
        return Some(EventLabel::new(say!(language, "steps down", "卸任")));
    }
    let note = match (message, step.messages().next()?) {
        (Message::AppendEntries { term, .. }, reply) if step.is_rejected => {
            match reply.term() == Some(*term) {
                true => say!(language, "log differs", "日志不匹配"),
                false => say!(language, "old term", "任期已过"),
            }
        }
        (Message::AppendEntriesReply { result: AppendResult::Success(_), .. }, _) => return None,
        (Message::AppendEntriesReply { .. }, _) => say!(language, "retries", "重试"),
        _ => return None,
    };
    Some(EventLabel::default().with_note(note).minor())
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
            if !entries.is_empty() && has_written_log(step) =>
        {
            let (first, last) = (prev_log.index + 1, prev_log.index + entries.len() as u32);
            EventLabel::new(entry_range(first, last, language)).with_term(*term)
        }
        Trigger::Message(_, Message::InstallSnapshot { .. }) if step.has_persisted => {
            EventLabel::new(say!(language, "snapshot", "快照"))
        }
        _ => return None,
    })
}

/// Labels the start of an election, or a vote.
fn election(step: &Step<'_, Server>, language: Language) -> Option<EventLabel> {
    let candidate = step.received().map(|(sender, _)| sender);
    let label = step.messages().find_map(|message| match *message {
        Message::RequestVote { term, .. } | Message::RequestTransferVote { term, .. } => {
            Some(EventLabel::start(say!(language, "term {term}", "任期 {term}")).with_term(term))
        }
        Message::PreVote { .. } => Some(EventLabel::start(say!(language, "timeout", "超时"))),
        Message::RequestVoteReply { term, granted: true } => {
            let p = candidate?;
            Some(EventLabel::new(say!(language, "vote {p}", "投给 {p}")).with_term(term))
        }
        Message::RequestVoteReply { granted: false, .. } => {
            // A refusal changes nothing, and would tangle the votes that elect the leader.
            let p = candidate?;
            Some(EventLabel::new(say!(language, "refuses {p}", "拒绝 {p}")).minor())
        }
        _ => None,
    })?;

    let p = step.process;
    let role = step.change.and_then(|change| change.before.role);
    let was_candidate = role.is_some_and(|role| role.kind == RoleKind::Candidate);
    let refuses =
        step.messages().any(|it| matches!(it, Message::RequestVoteReply { granted: false, .. }));
    Some(match step.trigger {
        Trigger::Timer(Timer::Election) if was_candidate => label.with_milestone(say!(
            language,
            "{p} is not elected, and tries again",
            "{p} 未能当选，再次竞选"
        )),
        Trigger::Timer(Timer::Election) => label.with_milestone(describe_timeout(p, language)),
        Trigger::Message(candidate, _) if refuses => label.with_milestone(say!(
            language,
            "{p} refuses to vote for {candidate}",
            "{p} 拒绝投票给 {candidate}"
        )),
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
        // Only the replies about one index make up its quorum.
        Message::AppendEntriesReply { term, result: AppendResult::Success(index) } => {
            return ArrowLabel::default().in_instance(format!("{term} {index}")).minor();
        }
        Message::AppendEntriesReply { .. } | Message::ConfirmLeaderReply { .. } => {
            ArrowLabel::default().minor()
        }
        _ => ArrowLabel::default(),
    };
    ArrowLabel { instance: message.term().map(|term| term.to_string()), ..label }
}
