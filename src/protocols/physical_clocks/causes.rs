//! Finds the cause of a violation in a run of clock synchronization.

use super::messages::ClockAdjusted;
use super::process::{Bug, Node};
use bivalent_engine::run::{Cause, Trace};
use bivalent_engine::sim::Time;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub fn find(run: &Trace<'_, Node>, language: Language) -> Option<Cause> {
    let (.., node) = run.states.first()?;
    match (node.config.bug, run.property) {
        (Bug::SetBack, "forward") => set_back(run, language),
        (Bug::Silent, "together") => {
            let title = say!(language, "No process sent its time", "没有进程发送自己的时间");
            // The verdict has the skew and its bound, which a trace lacks.
            Some(Cause::new(title, String::new()))
        }
        _ => None,
    }
}

/// Blames the last step, if a message made its receiver set the clock back.
fn set_back(run: &Trace<'_, Node>, language: Language) -> Option<Cause> {
    let last = run.steps.last()?;
    let (sender, _) = last.received()?;
    let ClockAdjusted(change) = **last.outputs.first()?;
    if change >= 0 {
        return None;
    }

    let (p, by) = (last.process, Time(change.unsigned_abs()));
    let title = say!(language, "{p} set its clock back", "{p} 回拨了时钟");
    let explanation = say!(
        language,
        "It adopted an earlier time from {sender}, and went back by {by} ms. Its next events appear to happen earlier, so a clock may only be set forward.",
        "它采用了 {sender} 发来的较早的时间，回拨了 {by} 毫秒。此后的事件会显得发生得更早，所以时钟只能向前拨。"
    );
    let cause = Cause::new(title, explanation);
    let adopts = say!(language, "{p} adopts {sender}'s time", "{p} 采用 {sender} 的时间");
    Some(cause.blame(last.number, adopts))
}
