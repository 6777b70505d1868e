//! Finds the cause of a violation in a run of PBFT.

use super::Pbft;
use super::messages::{Message, Output, View};
use super::monitors::{ReplicationEvent, SequenceNumber};
use bivalent_engine::run::{Cause, Protocol, Trace};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::Language;

type Run<'a> = Trace<'a, <Pbft as Protocol>::Process>;

/// An event at a correct process, with its step.
type Report = (u32, ProcessId, ReplicationEvent);

pub fn find(run: &Run, language: Language) -> Option<Cause> {
    let report = |&(step, p, output): &(u32, ProcessId, &Output)| match output {
        Output::Event(event) if !run.byzantine.contains(p) => Some((step, p, *event)),
        _ => None,
    };
    let reports: Vec<Report> = run.outputs.iter().filter_map(report).collect();
    let (end, ..) = *reports.last()?;
    let mut last = reports.iter().filter(|(step, ..)| *step == end);
    last.find_map(|second| match second.2 {
        ReplicationEvent::Accepted { .. } => byzantine_reply(run, end, second.1, language),
        _ => reports.iter().find_map(|first| conflict(run, *first, *second, language)),
    })
}

/// Explains why two replicas committed or executed different requests, if they did.
fn conflict(run: &Run, first: Report, second: Report, language: Language) -> Option<Cause> {
    use ReplicationEvent::{Committed, Executed};
    let ((early, p, one), (late, q, other)) = (first, second);
    let (sequence, views) = match (one, other) {
        (Committed { sequence, view, digest }, Committed { sequence: s, view: v, digest: d })
            if sequence == s && digest != d =>
        {
            (sequence, Some((view, v)))
        }
        (Executed { sequence, request, .. }, Executed { sequence: s, request: r, .. })
            if sequence == s && request != r =>
        {
            (sequence, None)
        }
        _ => return None,
    };
    let cause = match views {
        Some((one, other)) if one != other => {
            lost_in_view_change(run, sequence, one.min(other), one.max(other), language)
        }
        _ => equivocation(run, sequence, [p, q], language),
    };
    let cause = cause?.show(early, say!(language, "{p} commits a request", "{p} 提交一个请求"));
    Some(cause.show(late, say!(language, "{q} commits another", "{q} 提交另一个请求")))
}

/// Finds conflicting PRE-PREPAREs of one view that the two replicas received.
fn equivocation(
    run: &Run,
    sequence: SequenceNumber,
    [p, q]: [ProcessId; 2],
    language: Language,
) -> Option<Cause> {
    let proposals = |to: ProcessId| {
        run.received.iter().filter_map(move |it| match it.message {
            Message::PrePrepare(vote, request) if it.to == to && vote.sequence == sequence => {
                Some((it.step, vote, request))
            }
            _ => None,
        })
    };
    proposals(p).find_map(|(first, vote, request)| {
        let (second, ..) = proposals(q).find(|(_, other, attached)| {
            let differs = other.digest != vote.digest
                || request.is_some() && attached.is_some() && *attached != request;
            other.view == vote.view && differs
        })?;
        let primary = vote.signer();
        let cause = Cause::new(
            say!(language, "The primary {primary} equivocated", "主节点 {primary} 发出了矛盾的消息"),
            say!(
                language,
                "It sent {p} and {q} different requests for sequence number {sequence}, and each of them collected enough votes for its own.",
                "它就序号 {sequence} 给 {p} 和 {q} 发送了不同的请求，两者各自都凑够了票数。"
            ),
        );
        let cause = cause.blame(first, say!(language, "{p} gets one request", "{p} 收到一个请求"));
        Some(cause.blame(second, say!(language, "{q} gets another", "{q} 收到另一个请求")))
    })
}

fn lost_in_view_change(
    run: &Run,
    sequence: SequenceNumber,
    old: View,
    new: View,
    language: Language,
) -> Option<Cause> {
    let start =
        run.sent.iter().find(|it| matches!(it.message, Message::NewView(it) if it.view == new))?;
    let primary = start.from;
    let cause = Cause::new(
        say!(language, "A view change lost a committed request", "视图更换丢失了已提交的请求"),
        say!(
            language,
            "A request was committed at sequence number {sequence} in view {old}. View {new} had to keep it, but assigned the number anew.",
            "一个请求在视图 {old} 以序号 {sequence} 提交。视图 {new} 本应保留它，却重新分配了这个序号。"
        ),
    );
    let starts = say!(language, "{primary} starts view {new}", "{primary} 开始视图 {new}");
    Some(cause.blame(start.step, starts))
}

/// Finds a Byzantine replica's reply among those on which a client accepted a wrong result.
fn byzantine_reply(run: &Run, end: u32, client: ProcessId, language: Language) -> Option<Cause> {
    let replies = || {
        run.received.iter().filter_map(|it| match it.message {
            Message::Reply(reply) if it.to == client => Some((it.step, reply)),
            _ => None,
        })
    };
    let (_, last) = replies().find(|(step, _)| *step == end && run.property == "replies")?;
    let (step, reply) = replies().find(|(_, it)| {
        (it.timestamp, it.outcome) == (last.timestamp, last.outcome)
            && run.byzantine.contains(it.signer())
    })?;
    let p = reply.signer();
    let cause = Cause::new(
        say!(language, "{client} trusted a Byzantine reply", "{client} 相信了拜占庭节点的应答"),
        say!(
            language,
            "It accepted a wrong result from too few correct replicas, counting the reply of {p}.",
            "支持这个错误结果的正确副本太少，它却算上 {p} 的应答接受了结果。"
        ),
    );
    let cause =
        cause.blame(step, say!(language, "{client} gets {p}'s reply", "{client} 收到 {p} 的应答"));
    Some(cause.show(end, say!(language, "{client} accepts the result", "{client} 接受结果")))
}
