//! The labels of PBFT in the diagram.

use super::digest::{Digest, display_value};
use super::messages::{Message, Output, Phase, SignedRequest, Timer};
use super::monitors::ReplicationEvent;
use super::process::PbftProcess;
use bivalent_engine::check::KeyValueOperation;
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

pub(super) fn slot(view: u32, sequence: u32, language: Language) -> String {
    say!(language, "View {view}, sequence number {sequence}", "视图 {view}，序号 {sequence}")
}

pub(super) fn view_change(view: u32, language: Language) -> String {
    say!(language, "View change to view {view}", "切换到视图 {view}")
}

fn request_name(client: ProcessId, timestamp: u32, language: Language) -> String {
    say!(language, "Request {timestamp} of {client}", "{client} 的请求 {timestamp}")
}

pub(super) fn name_of(request: &SignedRequest, language: Language) -> String {
    request_name(request.signer(), request.timestamp, language)
}

/// Adds a note that tells the sequence numbers after the first apart.
fn numbered(label: EventLabel, sequence: u32, language: Language) -> EventLabel {
    let note = (sequence > 1).then(|| say!(language, "seq {sequence}", "序号 {sequence}"));
    EventLabel { note, ..label }
}

fn colour(digest: Digest) -> Option<u32> {
    display_value(digest).map(|value| value.0)
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    let plain = ArrowLabel::default();
    match message {
        Message::Request(request) => plain.in_instance(name_of(request, language)),
        Message::PrePrepare(vote, _) | Message::Vote(vote) => {
            plain.in_instance(slot(vote.view, vote.sequence, language))
        }
        Message::Reply(reply) => {
            plain.in_instance(request_name(reply.client, reply.timestamp, language))
        }
        Message::ViewChange(it) => ArrowLabel::new(say!(language, "view-change", "视图切换"))
            .in_instance(view_change(it.view, language)),
        Message::NewView(it) => ArrowLabel::new(say!(language, "new-view", "新视图"))
            .in_instance(view_change(it.view, language)),
        Message::Checkpoint(_) | Message::Status(_) | Message::Fetch(_) | Message::Body(_) => {
            plain.minor()
        }
        Message::State(..) => ArrowLabel::new(say!(language, "state", "状态")),
    }
}

pub fn labels(step: &Step<'_, PbftProcess>, language: Language) -> Vec<EventLabel> {
    let mut labels = Vec::new();
    if let Some((_, Message::PrePrepare(vote, request))) =
        step.received().filter(|_| !step.is_rejected)
    {
        let agrees = |it: &Message| matches!(it, Message::Vote(own) if own.phase == Phase::Prepare && own.sequence == vote.sequence);
        let text =
            request.as_ref().map_or_else(|| vote.digest.to_string(), |it| it.operation.to_string());
        let label = EventLabel::new(text).with_mark(colour(vote.digest));
        let label = numbered(label, vote.sequence, language);
        labels.extend(step.messages().any(agrees).then_some(label));
    }
    labels.extend(step.outputs.iter().filter_map(|output| label(step, output, language)));
    labels.extend(delay(step, language));
    labels
}

/// Labels a message that takes effect in a later step.
fn delay(step: &Step<'_, PbftProcess>, language: Language) -> Option<EventLabel> {
    let Trigger::Message(_, message) = step.trigger else { return None };
    match (message, step.messages().next()) {
        (Message::Request(request), Some(Message::Request(_))) => {
            let meaning = say!(
                language,
                "forwards the request to the primary, and awaits its execution",
                "把请求转发给主节点，并等待它被执行"
            );
            let label = EventLabel::new(say!(language, "waits", "等待")).with_meaning(meaning);
            Some(label.with_mark(colour(Digest::of_request(request))).repeating())
        }
        // A pre-prepare that overtakes its new-view is used once the view begins.
        (Message::PrePrepare(..), _) if step.is_ignored => Some(EventLabel::default().repeating()),
        _ => None,
    }
}

fn label(step: &Step<'_, PbftProcess>, output: &Output, language: Language) -> Option<EventLabel> {
    let p = step.process;
    let vote = match step.received() {
        Some((_, Message::Vote(vote) | Message::PrePrepare(vote, _))) => Some(vote),
        _ => None,
    };
    Some(match *output {
        Output::Event(ReplicationEvent::Issued { .. }) => {
            let sent = step.messages().find_map(|message| match message {
                Message::Request(request) => Some(request),
                _ => None,
            })?;
            let label = match step.trigger {
                Trigger::Timer(Timer::Retry) => {
                    EventLabel::start(say!(language, "resends", "重发"))
                }
                _ => EventLabel::start(sent.operation.to_string()).with_meaning(say!(
                    language,
                    "a client's request",
                    "客户端的请求"
                )),
            };
            label.with_mark(colour(Digest::of_request(sent))).repeating()
        }
        Output::Prepared(_, sequence, digest) => {
            let label = EventLabel::new(say!(language, "prepared", "已准备"))
                .with_mark(colour(digest))
                .with_meaning(say!(language, "a quorum agrees on the order", "法定人数认可此顺序"));
            numbered(label, sequence, language)
        }
        Output::Event(ReplicationEvent::Executed { sequence, .. }) => {
            let label = EventLabel::result(say!(language, "executed", "已执行"))
                .with_meaning(say!(language, "a quorum has committed", "法定人数已提交"));
            let own = vote.filter(|vote| vote.sequence == sequence);
            let label = label.with_mark(own.and_then(|vote| colour(vote.digest)));
            numbered(label, sequence, language)
        }
        Output::Event(ReplicationEvent::Accepted { operation, result, .. }) => {
            let label = match operation {
                KeyValueOperation::Put(key, _) => {
                    EventLabel::result(say!(language, "done", "完成")).with_note(say!(
                        language,
                        "{key} was {result}",
                        "{key} 原为 {result}"
                    ))
                }
                _ => EventLabel::result(say!(language, "result {result}", "结果 {result}")),
            };
            label.with_milestone(say!(language, "{p} accepts a result", "{p} 接受结果"))
        }
        Output::Event(ReplicationEvent::Restored { .. }) => {
            EventLabel::new(say!(language, "catches up", "已追上"))
        }
        Output::StartedViewChange(view) => {
            let label = match step.trigger {
                Trigger::Timer(_) => EventLabel::start(say!(language, "timeout", "超时"))
                    .with_milestone(say!(
                        language,
                        "{p} times out and asks for view {view}",
                        "{p} 超时，要求切换到视图 {view}"
                    )),
                _ => EventLabel::start(say!(language, "view {view}?", "视图 {view}？")),
            };
            label.with_meaning(say!(language, "asks to replace the primary", "要求更换主节点"))
        }
        Output::EnteredView(view) => {
            match step.messages().any(|message| matches!(message, Message::NewView(_))) {
                true => EventLabel::result(say!(language, "leads view {view}", "接管视图 {view}"))
                    .with_milestone(say!(language, "{p} becomes primary", "{p} 成为主节点")),
                false => EventLabel::result(say!(language, "view {view}", "视图 {view}")),
            }
        }
        Output::RolledBack(_) => EventLabel::new(say!(language, "rolls back", "回滚")),
        Output::Event(_) | Output::Tentative(_) | Output::CheckpointStable(_) => return None,
    })
}
