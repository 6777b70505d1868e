//! Says how a process arrives at the timestamp of a step.

use super::process::LamportProcess;
use bivalent_engine::check::LogicalClock;
use bivalent_engine::run::{Transition, Trigger};
use bivalent_wire::say;

pub fn of_step(transition: &Transition<'_, LamportProcess>) -> Option<String> {
    let Transition { step, before, language, .. } = *transition;

    if matches!(step.trigger, Trigger::Timer(_)) {
        return Some(say!(
            language,
            "It will pick that event at random.",
            "它将随机选择这个事件。"
        ));
    }

    let (own, stamp) = (before.clock(), step.outputs.first()?.0.clock);
    match step.trigger {
        // The clock comes from the disk, and not from the state before the restart.
        Trigger::Restart => None,
        Trigger::Message(_, message) if stamp == own.max(message.timestamp) + 1 => {
            let sent = message.timestamp;
            Some(say!(
                language,
                "It was at {own}, and max({own}, {sent}) + 1 = {stamp}.",
                "它的时钟原为 {own}，max({own}, {sent}) + 1 = {stamp}。"
            ))
        }
        // An injected bug computes something else.
        Trigger::Message(..) => Some(say!(
            language,
            "It was at {own}, and does not add 1 to the larger number.",
            "它的时钟原为 {own}，这次没有在较大的数上加 1。"
        )),
        _ if stamp > own => Some(say!(
            language,
            "Its clock ticks from {own} to {stamp}.",
            "它的时钟从 {own} 增加到 {stamp}。"
        )),
        _ => Some(say!(language, "Its clock does not tick.", "它的时钟没有增加。")),
    }
}
