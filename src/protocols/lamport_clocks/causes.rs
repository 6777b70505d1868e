//! Finds the cause of a violation of the clock condition.

use super::messages::TimestampedEvent;
use super::process::LamportProcess;
use bivalent_engine::run::{Cause, Trace};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// Blames the last step, if it stamps a receive event no later than the message.
pub fn find(run: &Trace<'_, LamportProcess>, language: Language) -> Option<Cause> {
    let last = run.steps.last()?;
    let (p, message) = last.received()?;
    let TimestampedEvent(receipt) = last.outputs.first()?;
    let (q, sent, received) = (last.process, message.timestamp, receipt.clock);
    if received > sent {
        return None;
    }

    let send = run.sent.iter().rfind(|it| (it.from, it.to, it.message) == (p, q, message))?;
    let title = say!(
        language,
        "{q} did not advance its clock past {sent}",
        "{q} 没有把时钟推进到 {sent} 之后"
    );
    let explanation = say!(
        language,
        "{p} sent it a message with timestamp {sent}, and {q} stamped the receive event {received}. A receive must have a greater timestamp than its send.",
        "{p} 发来的消息时间戳为 {sent}，{q} 却把接收事件的时间戳记为 {received}。接收事件的时间戳必须大于对应的发送事件。"
    );
    let cause = Cause::new(title, explanation);
    let sends = say!(language, "{p} sends at {sent}", "{p} 发送，时间戳为 {sent}");
    let receives = say!(language, "{q} receives at {received}", "{q} 接收，时间戳为 {received}");
    Some(cause.show(send.step, sends).blame(last.number, receives))
}
