//! The lies that a click tells, and the plain words in which challenges show their effects.

use super::digest::{Digest, display_value};
use super::messages::{Message, Output, ReplyResult};
use super::monitors::ReplicationEvent;
use super::process::PbftProcess;
use bivalent_engine::check::{KeyValueOperation, Value};
use bivalent_engine::run::Sketch;
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

/// The result in a false reply.
const FALSE_RESULT: u32 = 99;

/// Returns the forgery that proposes another waiting client's request, or reports a false result.
pub(super) fn lie(sender: &PbftProcess, message: &Message) -> Option<(&'static str, u32)> {
    match message {
        Message::PrePrepare(_, Some(request)) => {
            let mut clients = sender.as_replica()?.state.waiting.iter().map(|(id, _)| id.client);
            let other = clients.find(|client| *client != request.signer())?;
            Some(("request", other.0))
        }
        Message::Reply(reply) if reply.outcome != ReplyResult::Full(FALSE_RESULT) => {
            Some(("result", FALSE_RESULT))
        }
        _ => None,
    }
}

pub(super) fn claim(message: &Message, language: Language) -> Option<String> {
    match message {
        Message::PrePrepare(vote, _) => Some(match vote.sequence {
            1 => say!(language, "first", "在前"),
            2 => say!(language, "second", "在后"),
            sequence => say!(language, "at {sequence}", "排第 {sequence}"),
        }),
        Message::Reply(reply) => reply.outcome.full().map(|result| result.to_string()),
        _ => None,
    }
}

pub(super) fn sketch(process: &PbftProcess, outputs: &[&Output]) -> Option<Sketch> {
    let PbftProcess::Client(client) = process else {
        return first_execution(outputs).or_else(|| preparation(process));
    };
    let Some(pending) = &client.state.pending else {
        return outputs.iter().rev().find_map(|output| acceptance(output));
    };

    // A write is known by its letter, and any other request by its result.
    let (caption, value) = match pending.request.operation {
        KeyValueOperation::Put(..) => (
            phrase!("wants {value}", "想要 {value}"),
            display_value(Digest::of_request(&pending.request)),
        ),
        _ => (phrase!("waiting", "等待结果"), None),
    };
    Some(Sketch { caption, value, is_final: false })
}

/// Says that a replica is prepared, in its current view, for the next request to execute.
fn preparation(process: &PbftProcess) -> Option<Sketch> {
    let state = &process.as_replica()?.state;
    let prepared = state.log.get(&(state.last_executed + 1))?.prepared.as_ref()?;
    let caption = phrase!("prepared", "已准备");
    (prepared.view == state.view).then_some(Sketch { caption, value: None, is_final: false })
}

fn acceptance(output: &Output) -> Option<Sketch> {
    let Output::Event(ReplicationEvent::Accepted { operation, result, .. }) = output else {
        return None;
    };

    let (caption, value) = match operation {
        KeyValueOperation::Put(..) => (phrase!("has its answer", "已得到应答"), None),
        _ => (phrase!("believes {value}", "相信 {value}"), Some(Value(*result))),
    };
    Some(Sketch { caption, value, is_final: true })
}

/// Names the request that a replica has executed first, if that is a write. The log cannot tell,
/// because a stable checkpoint discards it.
fn first_execution(outputs: &[&Output]) -> Option<Sketch> {
    let mut prepared = None;
    for output in outputs {
        match output {
            Output::Prepared(_, 1, digest) => prepared = display_value(*digest),
            Output::Event(ReplicationEvent::Executed {
                sequence: 1,
                operation: Some(KeyValueOperation::Put(..)),
                ..
            }) => {
                let caption = phrase!("executed {value} first", "先执行了 {value}");
                return Some(Sketch { caption, value: Some(prepared?), is_final: true });
            }
            _ => {}
        }
    }
    None
}
