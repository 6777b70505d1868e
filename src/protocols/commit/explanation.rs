//! Says why a process of two-phase commit acted as it did in a step, and what it still waits for.

use super::messages::{Message, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use crate::shared::tally::tally;
use bivalent_engine::run::{Transition, Trigger};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::list;
use bivalent_wire::{phrase, say};

const ABORTED: TransactionState = TransactionState::Decided(Outcome::Abort);

pub fn of_step(transition: &Transition<'_, CommitProcess>) -> Option<String> {
    let Transition { step, after, language, .. } = *transition;

    // The event line already has the reason for ignoring an event.
    if step.is_ignored {
        return None;
    }

    match step.trigger {
        Trigger::Message(_, message) => of_message(transition, *message),
        Trigger::Timer(_) => of_timeout(transition),
        Trigger::Restart if after.record.stage == TransactionState::Prepared => Some(say!(
            language,
            "Its log says that it voted yes, so it may not decide alone.",
            "日志表明它投过赞成票，所以它不能自行决定。"
        )),
        Trigger::Restart if step.outputs.is_empty() => {
            Some(say!(language, "Its log holds the decision.", "它的日志里记有决定。"))
        }
        _ => None,
    }
}

fn of_message(transition: &Transition<'_, CommitProcess>, message: Message) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;
    let (stage, n) = (after.record.stage, step.processes);
    let sentence = match message {
        Message::Prepare if before.record.stage == ABORTED => {
            phrase!("It has already aborted.", "它此前已经中止。")
        }
        Message::Prepare if stage == ABORTED => {
            phrase!("It cannot commit its part.", "它无法提交自己的那部分。")
        }
        Message::Prepare if step.has_persisted => phrase!(
            "It can commit its part, writes that to disk, and now waits for the decision.",
            "它能提交自己的那部分，已把这一点写入磁盘，现在等待决定。"
        ),
        Message::Prepare => phrase!(
            "It can commit its part, but does not write that to disk.",
            "它能提交自己的那部分，却没有把这一点写入磁盘。"
        ),
        Message::Yes if stage == TransactionState::Working => {
            let what = phrase!("yes votes", "张赞成票");
            return Some(tally((after.votes.len(), n), what, after.votes, language));
        }
        Message::Yes => phrase!("Every process has voted yes.", "所有进程都投了赞成票。"),
        Message::No => phrase!("One no is enough to abort.", "一张反对票就足以中止。"),
        Message::Outcome(_) if before.record.stage == TransactionState::Prepared => phrase!(
            "It voted yes, and was waiting for this decision.",
            "它投过赞成票，一直在等这个决定。"
        ),
        Message::Acknowledgement if after.acknowledged.len() + 1 < n => {
            let (what, senders) = (phrase!("acknowledgements", "个确认"), after.acknowledged);
            return Some(tally((senders.len(), n - 1), what, senders, language));
        }
        Message::Acknowledgement => {
            phrase!("Every participant has now acknowledged.", "至此所有参与者都已确认。")
        }
        Message::DecisionRequest if before.record.stage == stage => {
            phrase!("It knows the decision, so it passes it on.", "它知道决定，于是告知对方。")
        }
        Message::Outcome(_) | Message::DecisionRequest => return None,
    };
    Some(sentence.say(language).to_owned())
}

fn of_timeout(transition: &Transition<'_, CommitProcess>) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;
    let has_aborted = after.record.stage == ABORTED;
    Some(match before.record.stage {
        TransactionState::Working if step.process == COORDINATOR => {
            let silent = ProcessSet::from_count(step.processes).without(before.votes);
            let who = list(language, silent.iter());
            match has_aborted {
                true => {
                    say!(language, "No vote came in time from {who}.", "没有按时投票的是 {who}。")
                }
                false => say!(
                    language,
                    "No vote came from {who}, but it counts silence as yes.",
                    "没有按时投票的是 {who}，它却把沉默当作赞成。"
                ),
            }
        }
        TransactionState::Working => say!(
            language,
            "No prepare came in time, and it is free to abort until it votes.",
            "它没有按时收到准备消息，而投票之前它可以自行中止。"
        ),
        TransactionState::Prepared if has_aborted => say!(
            language,
            "It voted yes, but does not wait for the decision.",
            "它投过赞成票，却不再等待决定。"
        ),
        TransactionState::Prepared => say!(
            language,
            "It voted yes, so it may not decide alone.",
            "它投过赞成票，所以不能自行决定。"
        ),
        TransactionState::Decided(Outcome::Commit) if !step.sent.is_empty() => {
            let who = list(language, step.sent.iter().map(|(to, _)| *to));
            say!(
                language,
                "It still lacks an acknowledgement from {who}.",
                "尚未确认的还有 {who}。"
            )
        }
        TransactionState::Decided(_) => return None,
    })
}
