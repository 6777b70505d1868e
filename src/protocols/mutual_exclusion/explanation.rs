//! Says why a process of Lamport's mutual exclusion takes the resource, or what it still waits for.

use super::messages::{MessageKind, MutexOutput};
use super::process::{Bug, MutexProcess, Phase};
use crate::shared::ordering::Timestamp;
use bivalent_engine::run::Transition;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

pub fn of_step(transition: &Transition<'_, MutexProcess>) -> Vec<String> {
    let Transition { step, after, language, .. } = *transition;

    // The event line already says why a message is not handled.
    let is_unhandled = step.is_ignored || step.outputs.contains(&&MutexOutput::Buffered);
    // A central scheduler uses neither the queues nor the timestamps.
    if is_unhandled || after.config.bug == Bug::CentralScheduler {
        return Vec::new();
    }

    let has_entered = step.outputs.contains(&&MutexOutput::Enters);
    let own_request = match &after.phase {
        Phase::Waiting(request) => of_waiting(request.stamp, after, step.processes, language),
        Phase::Holding(request) if has_entered => Some(of_entering(request.stamp, after, language)),
        Phase::Holding(_) | Phase::Idle => None,
    };
    of_message(transition).into_iter().chain(own_request).collect()
}

/// Says how a message changes the queue, or that the clock stays behind it.
fn of_message(transition: &Transition<'_, MutexProcess>) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;
    let (from, message) = step.received()?;
    let (clock, sent) = (after.peer.clock, message.timestamp);
    if clock <= sent {
        return Some(say!(
            language,
            "Its clock is at {clock}, and does not move past {sent}.",
            "它的时钟是 {clock}，没有调到 {sent} 之后。"
        ));
    }

    match message.body.kind {
        MessageKind::Request => {
            let stamp = Timestamp { clock: sent, process: from };
            let place = after.queue.iter().position(|queued| *queued == stamp)? + 1;
            // With this bug, the queue's order is not the one that the process follows.
            (after.config.bug != Bug::OwnFirst).then(|| {
                say!(
                    language,
                    "Request {stamp} is number {place} in its queue.",
                    "请求 {stamp} 在它的队列中排第 {place}。"
                )
            })
        }
        MessageKind::Release => {
            let owner = before.queue.difference(&after.queue).next()?.process;
            Some(match owner == from {
                true => say!(language, "It removes {from}'s request.", "它移除了 {from} 的请求。"),
                false => say!(
                    language,
                    "It removes {owner}'s request, although the release is from {from}.",
                    "释放消息来自 {from}，它移除的却是 {owner} 的请求。"
                ),
            })
        }
        MessageKind::Ack | MessageKind::Grant => None,
    }
}

/// Says what keeps the request `own` from being granted.
fn of_waiting(
    own: Timestamp,
    process: &MutexProcess,
    n: u32,
    language: Language,
) -> Option<String> {
    if let Some(earlier) = process.queue.iter().find(|other| process.is_before(**other, own)) {
        let owner = earlier.process;
        return Some(say!(
            language,
            "Its own request {own} waits behind {owner}'s {earlier}.",
            "它自己的请求 {own} 排在 {owner} 的 {earlier} 之后，还要等待。"
        ));
    }

    let others = (0..n).map(ProcessId).filter(|q| *q != own.process);
    let unheard: ProcessSet = others.filter(|q| !process.peer.has_heard_past(*q, own)).collect();
    if unheard.is_empty() {
        return None;
    }
    let who = list(language, unheard.iter());
    Some(say!(
        language,
        "It still needs a timestamp later than {own} from {who}.",
        "它还要等 {who} 发来晚于 {own} 的时间戳。"
    ))
}

fn of_entering(own: Timestamp, process: &MutexProcess, language: Language) -> String {
    // Only a wrong tie-break lets a process pass an earlier request.
    if let Some(earlier) = process.queue.first().filter(|first| **first < own) {
        let owner = earlier.process;
        return say!(
            language,
            "It puts its request {own} before {owner}'s {earlier}, which has the same clock value.",
            "它的请求 {own} 与 {owner} 的 {earlier} 时钟值相同，它把自己排在了前面。"
        );
    }
    say!(
        language,
        "Its queue has no request before its own {own}, and all others have sent later timestamps.",
        "队列中没有比它的 {own} 更早的请求，其他进程也都发来了更晚的时间戳。"
    )
}
